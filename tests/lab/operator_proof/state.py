"""The state of the cluster, from crm_mon, the CIB and /proc/drbd."""

import re
from dataclasses import dataclass, field
from xml.etree import ElementTree

from . import nodes

COPY = re.compile(r"cs:(\w+) ro:(\w+)/\w+ ds:(\w+)/\w+ . (\w)")
FULL_SCORE = "10000"
# The role of a primitive on each node on which it is active.
Placement = dict[str, str]


def serving(placement: Placement) -> set[str]:
    return {node for node, role in placement.items() if role != "Unpromoted"}


@dataclass(frozen=True)
class Copy:
    connection: str
    role: str
    disk: str
    is_suspended: bool


@dataclass
class Primitive:
    service: str
    is_cloned: bool
    is_drbd: bool
    placement: Placement = field(default_factory=dict)


@dataclass
class State:
    powered: list[str]
    with_pacemaker: list[str]
    copies: dict[str, Copy]
    mounts: dict[str, list[str]]
    with_job: list[str]
    dc: str | None = None
    online: list[str] = field(default_factory=list)
    # Without the fence devices, and without the connection of a Remote node, which `online` tells.
    primitives: dict[str, Primitive] = field(default_factory=dict)
    scores: list[str] = field(default_factory=list)
    has_failures: bool = False
    is_pending: bool = False
    waits_for_quorum: bool = False

    def placement(self, primitive: str) -> Placement:
        return self.primitives[primitive].placement if primitive in self.primitives else {}

    def serving(self, primitive: str) -> set[str]:
        return serving(self.placement(primitive))

    def members(self, service: str) -> list[str]:
        return [name for name, primitive in self.primitives.items() if service in (name, primitive.service)]

    @property
    def is_replicated(self) -> bool:
        states = [(copy.connection, copy.disk) for copy in self.copies.values()]
        return states == [("Connected", "UpToDate")] * 2 and self.scores == [FULL_SCORE] * 2


def read_copies() -> dict[str, Copy]:
    lines = {node: COPY.search(nodes.proc_file(node, "root/run/proc-drbd")) for node in nodes.WITH_COPY}
    return {node: Copy(line[1], line[2], line[3], line[4] == "s") for node, line in lines.items() if line}


def read_state() -> State:
    powered = nodes.powered()
    mounts = {node: points for node in powered if (points := nodes.mount_points(node))}
    with_job = list(filter(nodes.runs_job, powered))
    state = State(powered, list(filter(nodes.runs_pacemaker, powered)), read_copies(), mounts, with_job)
    status = ElementTree.fromstring(nodes.ask_cluster("crm_mon -1 --inactive --output-as=xml") or "<none/>")
    state.dc = next((dc.get("name") for dc in status.iter("current_dc")), None)
    state.waits_for_quorum = bool(status.findall(".//current_dc[@with_quorum='false']"))
    state.online = sorted(node.attrib["name"] for node in status.findall("nodes/node[@online='true']"))
    state.scores = [score.attrib["value"] for score in status.findall(".//attribute[@name='master-store']")]
    state.has_failures = bool(status.findall("failures/*") or status.findall(".//*[@fail-count]"))
    unfinished = ("nodes/node[@unclean='true']", "nodes/node[@pending='true']", ".//resource[@pending]")
    state.is_pending = any(map(status.findall, unfinished))
    for service in status.findall("resources/*"):
        for instance in service.iter("resource"):
            add_instance(state, service, instance)
    return state


def add_instance(state: State, service: ElementTree.Element, instance: ElementTree.Element) -> None:
    if re.search("^stonith:|:remote$", instance.attrib["resource_agent"]):
        return
    name = instance.attrib["id"].partition(":")[0]
    is_drbd = instance.attrib["resource_agent"].endswith(":drbd")
    primitive = state.primitives.setdefault(name, Primitive(service.attrib["id"], service.tag == "clone", is_drbd))
    for node in instance.findall("node"):
        # Pacemaker keeps the last role of an unmanaged resource, also on a node without power.
        if node.attrib["name"] in state.powered and instance.attrib["role"] != "Stopped":
            primitive.placement[node.attrib["name"]] = instance.attrib["role"]


def read_configuration() -> str:
    return nodes.ask_cluster("cibadmin -Q -o configuration") or ""
