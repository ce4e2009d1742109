"""Builds the cluster of a scenario in a new lab."""

import os
from dataclasses import dataclass
from xml.etree import ElementTree

from breakage_proof.services import DATA, NGINX, PORT
from database_proof import site as database
from incident_proof import lab
from operator_proof import nodes
from operator_proof.baseline import TOKEN_MS
from operator_proof.cluster import (
    Cluster,
    clone,
    location,
    monitor,
    pairs,
    primitive,
    section_of,
)
from operator_proof.probe import Sign, signs_of
from operator_proof.settling import settle
from operator_proof.state import read_configuration

DRILLED = "web"
SERVICE_ADDRESS = "10.77.0.100"
FRAGILE = "agent-clone"
# Made by hand, and so gone after a boot. The fragile clone cannot start without it.
FRAGILE_FOLDER = "/run/agent"
LISTENER: Sign = ("net/tcp", f":{PORT:04X} 00000000:0000 0A")
# The agent of the first fencing level. With its file `.broken`, it still passes its monitor, and fails each fencing.
FIRST_AGENT = "/usr/sbin/fence_hatuifirst"
FIRST_PROGRAM = b"""#!/bin/sh
input=$([ $# != 0 ] || cat)
case $input in *action=off* | *action=reboot*) [ ! -e "$0.broken" ] || exit 1 ;; esac
echo "$input" | exec /usr/sbin/fence_hatuilab "$@"
"""
# The upgrade `crash-service` installs this as nginx. The server starts, and ends 2 s later.
CRASHING_NGINX = b"""#!/bin/bash
case " $* " in
  *" -t "* | *" -v "* | *" -V "*) ;;
  *) setsid sh -c 'sleep 2; kill -QUIT $(cat /run/app.pid)' </dev/null >/dev/null 2>&1 & ;;
esac
exec -a /usr/sbin/nginx /usr/lib/nginx.old "$@"
"""
# What the scheduler and the agents need for one move or restart, beside the sleep of a dummy.
TRANSITION_SECONDS = 3
SHORTEST_SOAK_SECONDS = 30
PROMOTION_SECONDS = {"drbd": 4, "paf": 6}


@dataclass(frozen=True)
class Site:
    words: tuple[str, ...]
    # The primitives of each service. DRBD is no service.
    services: dict[str, list[str]]
    signs: dict[str, Sign]
    configuration: str

    @property
    def main(self) -> str:
        """The service that the clients use."""
        return "db-ip" if "paf" in self.words else DRILLED

    def interruption_seconds(self, service: str) -> int:
        """The longest pause of one undisturbed move or restart."""
        promotion = sum(PROMOTION_SECONDS.get(word, 0) for word in self.words)
        return TRANSITION_SECONDS + 2 * operation_seconds(self.words, self.services[service][-1]) + promotion

    def monitor_seconds(self, service: str) -> int:
        path = f".//primitive[@id='{self.services[service][-1]}']//op[@name='monitor']"
        return int(ElementTree.fromstring(self.configuration).findall(path)[0].attrib["interval"].removesuffix("s"))

    @property
    def soak_seconds(self) -> int:
        """How long a rolling run may try the services before a further node: until the slowest monitor has found a hang."""
        primitives = [own for own in ElementTree.fromstring(self.configuration).iter("primitive") if own.get("class") != "stonith"]
        monitors = [operation for own in primitives for operation in own.findall(".//op[@name='monitor']")]
        times = [sum(int(own.get(name, "20s").removesuffix("s")) for name in ("interval", "timeout")) for own in monitors]
        return max([SHORTEST_SOAK_SECONDS, *times])

    @property
    def addresses(self) -> dict[str, str]:
        return {"web-app": "web-ip"} if "nginx" in self.words else {}

    @property
    def client(self) -> list[str]:
        """A program that succeeds while the drilled service runs on some node."""
        script = 'for file in "$0"/run/ha-node-?.pid; do read -r pid _ <"$file" && [ -e "/proc/$pid/$1" ] && exit; done; exit 1'
        if "graceful" in self.words:
            # A stand-in for a server that finishes its last requests while it stops.
            script = f"({script}) || exit; sleep 0.3; ({script}) || sleep 3"
        return ["sh", "-c", script, str(lab.DIRECTORY), self.signs["web-app"][0]]


def token_seconds() -> float:
    return int(os.environ["TOKEN"]) / 1000


def operation_seconds(words: tuple[str, ...], name: str) -> int:
    """How long the agent of a primitive sleeps in a start or a stop, so that the probe sees each interruption."""
    return 7 if "graceful" in words and name == "web-app" else 1


def real_primitive(name: str, agent: str, **parameters: str) -> ElementTree.Element:
    inner = f"{pairs(name, 'instance', parameters)}<operations>{monitor(name, '10s')}</operations>"
    return ElementTree.fromstring(f"<primitive id='{name}' class='ocf' provider='heartbeat' type='{agent}'>{inner}</primitive>")


def use_nginx(group: ElementTree.Element) -> None:
    """Replaces the last member of the group by a real server with an address."""
    for node in nodes.members():
        lab.shell(node, f"mkdir -p {DATA}\n{NGINX.set_up}")
        lab.shell(node, "install /dev/stdin /root/nginx.new", CRASHING_NGINX)
    group.remove(group[-1])
    if group.find("*[@id='web-ip']") is None:
        group.append(real_primitive("web-ip", "IPaddr2", ip=SERVICE_ADDRESS, cidr_netmask="24", nic="mgmt"))
    group.append(real_primitive("web-app", "nginx", configfile=NGINX.configuration, httpd="/usr/sbin/nginx"))


def add_levels(root: ElementTree.Element) -> None:
    topology = ElementTree.SubElement(root, "fencing-topology")
    for number, node in enumerate(nodes.members(), 1):
        lab.shell(node, f"install /dev/stdin {FIRST_AGENT}", FIRST_PROGRAM)
        second = ElementTree.tostring(root.findall(f".//primitive[@id='fence-{number}']")[0], encoding="unicode")
        first = second.replace('"fence-', '"first-').replace("fence_hatuilab", "fence_hatuifirst")
        root.findall("resources")[0].append(ElementTree.fromstring(first))
        for index, device in enumerate((f"first-{number}", f"fence-{number}"), 1):
            ElementTree.SubElement(topology, "fencing-level", id=f"level-{device}", target=node, index=str(index), devices=device)


def make_strict(member: ElementTree.Element) -> None:
    """One failure keeps the primitive off its node, and the monitor finds it at once."""
    member.append(ElementTree.fromstring(pairs("strict", "meta", {"migration-threshold": "1"})))
    member.findall(".//op[@name='monitor']")[0].set("interval", "1s")


def load(configuration: str) -> None:
    lab.shell(nodes.members()[0], "cibadmin --replace -o configuration --xml-pipe", configuration.encode())
    settle()


def await_replicas(site: Site) -> None:
    """PAF gives a replica its score in the primary's next monitor."""
    if "paf" in site.words:
        query = "cibadmin -Q --xpath \"//nvpair[@name='master-pgsqld'][@value>1]\""
        lab.wait_for("each instance has a score", lambda: (nodes.ask_cluster(query) or "").count("<nvpair") == len(nodes.members()), 30)
        settle()


def build_paf(words: tuple[str, ...], suite: str) -> Site:
    database.Site("paf", Cluster(frozenset(words)).member_count, 0).start(suite)
    root = ElementTree.fromstring(read_configuration())
    root.findall("resources")[0].append(ElementTree.fromstring(primitive("batch")))
    ElementTree.SubElement(root.findall(".//*[@id='batch-instance']")[0], "nvpair", id="batch-sleep", name="op_sleep", value="1")
    if "strict" in words:
        make_strict(root.findall("resources/primitive[@id='db-ip']")[0])
    configuration = ElementTree.tostring(root, encoding="unicode")
    load(configuration)
    site = Site(words, {"db-ip": ["db-ip"], "batch": ["batch"]}, signs_of(configuration), configuration)
    await_replicas(site)
    return site


def build(words: tuple[str, ...], suite: str) -> Site:
    cluster = Cluster(frozenset(words))
    lab.run("down")
    os.environ.setdefault("TOKEN", str(TOKEN_MS))
    if "paf" in words:
        return build_paf(words, suite)
    lab.run("up", *cluster.lab_options, "--suite", suite)
    root = ElementTree.fromstring(cluster.configuration(read_configuration()))
    parts = [] if "drbd" in words else [f"<group id='{DRILLED}'>{primitive('web-app')}</group>"]
    if "prefers" in words:
        parts += [location(service, nodes.members()[0], "1000") for service in (DRILLED, "batch")]
    if "fragile" in words:
        parts.append(clone("agent", primitive("agent", state=f"{FRAGILE_FOLDER}/state"), interleave="true"))
        for node in nodes.members():
            lab.shell(node, f"mkdir {FRAGILE_FOLDER}")
    for part in map(ElementTree.fromstring, parts):
        section_of(root, part).append(part)
    for name in ("web-app", "batch"):
        parameters = root.findall(f".//primitive[@id='{name}']/instance_attributes")[0]
        seconds = str(operation_seconds(words, name))
        ElementTree.SubElement(parameters, "nvpair", id=f"{name}-sleep", name="op_sleep", value=seconds)
    if "nginx" in words:
        use_nginx(root.findall(f"resources/group[@id='{DRILLED}']")[0])
    if "strict" in words:
        make_strict(root.findall(".//primitive[@id='web-app']")[0])
    if "shutdown-lock" in words:
        ElementTree.SubElement(root.findall("crm_config/*")[0], "nvpair", id="lock", name="shutdown-lock", value="true")
    if "levels" in words:
        add_levels(root)
    configuration = ElementTree.tostring(root, encoding="unicode")
    load(configuration)
    services = {
        service.attrib["id"]: [member.attrib["id"] for member in service.iter("primitive")]
        for service in root.findall("resources/*")
        if service.attrib["id"] in (DRILLED, "batch", FRAGILE)
    }
    return Site(words, services, signs_of(configuration) | ({"web-app": LISTENER} if "nginx" in words else {}), configuration)
