"""The cluster of a trial, as its own tools and the lab's logs show it."""

import re
from collections import Counter
from contextlib import suppress

from incident_proof import lab

from .services import ADDRESS, BACKUP, DATA, PORT, Service

NODES = lab.NODES[:2]
ACTIVE, STANDBY = NODES
GROUP = "site"
IS_IDLE = """pgrep -fx corosync && pgrep -fx pacemakerd || exit 0
state=$(timeout 5 crmadmin -S "$(uname -n)")
case $state in *S_NOT_DC*) exit 0 ;; *S_IDLE*) ;; *) exit 1 ;; esac
plan=$(crm_simulate -LS || true)
# The scheduler keeps planning starts in an unmanaged group, which never run.
case $plan in *'(unmanaged)'*) ;; *'Resource action:'* | *'* Fencing '*) exit 1 ;; esac
"""


def build(service: Service) -> None:
    lab.run("up", "--suite", "trixie", "--nodes", "2", "--set", "empty")
    equip(service)
    configure(f"""
primitive address IPaddr2 params ip={ADDRESS} cidr_netmask=24 nic=service op monitor interval=5s
primitive app {service.agent} op start timeout=30s op stop timeout=40s op monitor interval=3s timeout=30s
group {GROUP} address app
location home {GROUP} 100: {ACTIVE}
""")
    wait_running(ACTIVE)
    settle()


def equip(service: Service) -> None:
    """Adds the card and the data on each node that lacks them. Neither survives a reboot."""
    card = "ip link add service type veth peer name switch; ip link set switch up; ip link set service up"
    disk = f"mkdir -p {DATA}; mount -t tmpfs -o size=96m,mode=755 app {DATA}"
    backup = f"cp -p {service.configuration} {BACKUP}" if service.configuration else ""
    on_both(f"! mountpoint -q {DATA} || exit 0; {card}; {disk}; cd /\n{service.set_up}\n{backup}")


def configure(text: str) -> None:
    lab.shell(ACTIVE, "cat >/tmp/site.crm; crm -F configure load update /tmp/site.crm", stdin=text.encode())


def on_both(script: str) -> None:
    for node in NODES:
        lab.shell(node, script)


def succeeds(node: str, script: str) -> bool:
    with suppress(lab.LabError):
        lab.shell(node, script)
        return True
    return False


def status() -> str:
    """From the first node that answers, because one can be fenced."""
    for node in NODES:
        with suppress(lab.LabError):
            return lab.shell(node, "pgrep -fx corosync >/dev/null; timeout 10 crm_mon -1rf --include=fencing").decode()
    return ""


def running() -> set[tuple[str, str]]:
    """The started parts of the service, each with its node."""
    return set(re.findall(r" (address|app)\t.*Started (\S+)", status()))


def runs_on(node: str) -> bool:
    return ("app", node) in running()


def wait_running(node: str) -> None:
    lab.wait_for(f"the server on {node}", lambda: runs_on(node))


def serves(node: str) -> bool:
    return succeeds(node, f"socat /dev/null TCP:{ADDRESS}:{PORT},connect-timeout=1")


def has_failed() -> bool:
    return "Failed " in status()


def failures() -> list[tuple[str, ...]]:
    """The resource and the node of each failed operation. Without one, the target of each fencing that has begun."""
    text = status()
    operations = re.findall(r"\* (\S+?)(?:_\w+_\d+| \S+(?: monitor)?) on (\S+) ", text.partition("Failed Resource Actions:")[2].split("\n\n")[0])
    return operations or [(node,) for node in re.findall(r"\* (?:reboot|turning off) of (\S+) ", text) + fencings()]


def fencings() -> list[str]:
    """The fenced nodes, in the order of time."""
    log = lab.DIRECTORY / "log/power.log"
    return re.findall(r" (?:reboot|off) (\S+): ok", log.read_text()) if log.exists() else []


def log_of(node: str) -> str:
    return (lab.DIRECTORY / f"log/{node}/pacemaker/pacemaker.log").read_text(errors="replace")


def stays_failed(node: str) -> bool:
    """Whether an operation has failed on the node, and the first resource with a failure has not started there since."""
    first, is_failed = None, False
    for operation, resource, result in re.findall(rf"Result of (\w+) operation for (\S+) on {node}: (.*)", log_of(node)):
        is_ok = result.lower().startswith(("ok", "cancelled", "not running") if operation == "probe" else ("ok", "cancelled"))
        if not is_ok:
            first = first or resource
        if resource == first and (not is_ok or operation == "start"):
            is_failed = not is_ok
    return is_failed


def stops() -> Counter[tuple[str, str]]:
    """How often each resource was stopped on each node."""
    logs = "".join(map(log_of, NODES))
    return Counter(re.findall(r"Result of stop operation for (\S+) on ([\w-]+)", logs))


def is_idle(node: str) -> bool:
    """Whether the node has booted, and its controller, if it has one, has no work."""
    with suppress(FileNotFoundError):
        return bool((lab.DIRECTORY / f"run/{node}.booted").read_text()) and succeeds(node, IS_IDLE)
    return False


def settle() -> None:
    """Unlike `lab settle`, it waits for each partition, and for a node that boots or joins. A join gives the DC new work, hence two rounds."""
    lab.wait_for("an idle cluster", lambda: all(map(is_idle, NODES * 2)), 180)


def stop_all() -> None:
    """The node with the server stops last, so that nothing moves."""
    for node in sorted(NODES, key=runs_on):
        lab.run("stack", "stop", node)


def start_all() -> None:
    """The stop has erased the failures. A fault that is still there fails again."""
    fenced = fencings()
    on_both("lab-stack start")
    lab.wait_for("both nodes, or a fencing", lambda: f"Online: [ {ACTIVE} {STANDBY} ]" in status() or fencings() != fenced)
    settle()
