"""Builds the cluster of a scenario in a new lab."""

import os
from dataclasses import dataclass
from xml.etree import ElementTree

from incident_proof import lab
from operator_proof import nodes
from operator_proof.baseline import TOKEN_MS
from operator_proof.cluster import Cluster, clone, location, primitive, section_of
from operator_proof.probe import Sign, signs_of
from operator_proof.settling import settle
from operator_proof.state import read_configuration

DRILLED = "web"
FRAGILE = "agent-clone"
# Made by hand, and so gone after a boot. The fragile clone cannot start without it.
FRAGILE_FOLDER = "/run/agent"


@dataclass(frozen=True)
class Site:
    words: tuple[str, ...]
    # The primitives of each service. DRBD is no service.
    services: dict[str, list[str]]
    signs: dict[str, Sign]

    @property
    def client(self) -> list[str]:
        """A program that succeeds while the drilled service runs on some node."""
        script = 'for file in "$0"/run/ha-node-?.pid; do read -r pid _ <"$file" && [ -e "/proc/$pid/$1" ] && exit; done; exit 1'
        return ["sh", "-c", script, str(lab.DIRECTORY), self.signs["web-app"][0]]


def token_seconds() -> float:
    return int(os.environ["TOKEN"]) / 1000


def build(words: tuple[str, ...], suite: str) -> Site:
    cluster = Cluster(frozenset(words))
    lab.run("down")
    os.environ.setdefault("TOKEN", str(TOKEN_MS))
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
        # A start takes a second, so that the probe sees each interruption.
        parameters = root.findall(f".//primitive[@id='{name}']/instance_attributes")[0]
        ElementTree.SubElement(parameters, "nvpair", id=f"{name}-sleep", name="op_sleep", value="1")
    configuration = ElementTree.tostring(root, encoding="unicode")
    lab.shell(nodes.members()[0], "cibadmin --replace -o configuration --xml-pipe", configuration.encode())
    settle()
    services = {
        service.attrib["id"]: [member.attrib["id"] for member in service.iter("primitive")]
        for service in root.findall("resources/*")
        if service.attrib["id"] in (DRILLED, "batch", FRAGILE)
    }
    return Site(words, services, signs_of(configuration))
