"""Reads the interrupted services and the fencings from a transition graph.

A service is a top-level resource, and serves while one of its instances does. It is interrupted if the graph allows a moment
without such an instance.

| shape | an instance is |
|---|---|
| primitive, group | all its running primitives |
| clone | its running primitives on one node |
| promotable clone | the same, on a node where it is promoted |
| bundle | the resource of a replica, or else its container; only a promoted one, if the bundle has any |
"""

import re
import xml.etree.ElementTree as ET
from collections import defaultdict
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from .cib import Plan

# Fence devices, and the agents that measure their node.
NO_SERVICE = re.compile(r"^stonith:|^ocf::?pacemaker:(ping|pingd|SysInfo|Health.*)$")


class Part(NamedTuple):
    """A primitive on a node."""

    id: str
    node: str


class Service(NamedTuple):
    id: str
    shape: str
    is_promoted: bool
    """Whether only a promoted instance serves."""
    primitives: frozenset[str]
    """Those that a new instance must start or promote."""
    instances: list[list[Part]]
    is_disk: bool


class Outcome(NamedTuple):
    interrupted: frozenset[str]
    fenced: frozenset[str]
    implied: frozenset[str] = frozenset()
    """The guest nodes that go down with a fenced host. They need not be named."""
    disks: frozenset[str] = frozenset()
    """The interrupted clones of DRBD. A service on top of them can stand for them."""

    def __str__(self) -> str:
        return f"interrupted {sorted(self.interrupted)}, fenced {sorted(self.fenced)}"


def is_set(element: ET.Element, name: str) -> bool:
    return element.get(name) == "true"


def base_name(name: str) -> str:
    return name.partition(":")[0]


def nodes_that_are_up(status: ET.Element) -> list[ET.Element]:
    return [node for node in status.findall("nodes/node") if is_set(node, "online") and not is_set(node, "unclean")]


def guests(status: ET.Element, hosts: set[str]) -> set[str]:
    """The guest nodes whose machine or container runs on one of these nodes."""
    running = [part for part in status.iter("resource") if any(node.get("name") in hosts for node in part)]
    names = {part.get("id") for part in running}
    return {node.attrib["name"] for node in status.findall("nodes/node") if node.get("id_as_resource") in names}


def candidates(root: ET.Element) -> list[list[ET.Element]]:
    """The primitives of each instance of a service, whether it runs or not."""
    if root.tag == "bundle":
        # The order in a replica is: address, resource, container, connection.
        inner = [[part for part in replica if not part.attrib["id"].startswith(f"{root.get('id')}-ip-")] for replica in root]
        return [parts[:1] for parts in inner]
    return [list(instance.iter("resource")) for instance in (root if root.tag == "clone" else [root])]


def services(status: ET.Element) -> Iterator[Service]:
    up = {node.attrib["name"] for node in nodes_that_are_up(status)}
    for root in status.findall("resources/*"):
        primitives = list(root.iter("resource"))
        if all(NO_SERVICE.search(part.get("resource_agent", "")) for part in primitives):
            continue
        roles = {part.get("role") for part in primitives}
        is_promoted = is_set(root, "multi_state") or bool(roles & {"Promoted", "Unpromoted"})
        instances = []
        for members in candidates(root):
            serving = [part for part in members if part.get("role") == "Promoted" or not is_promoted]
            parts = [
                Part(part.attrib["id"] if is_set(root, "unique") else base_name(part.attrib["id"]), node.attrib["name"])
                for part in serving
                if not is_set(part, "failed") or is_set(part, "failure_ignored")
                for node in part.findall("node")
                if node.attrib["name"] in up
            ]
            instances += [parts] if parts else []
        names = frozenset(base_name(part.attrib["id"]) for members in candidates(root) for part in members)
        is_disk = all(part.get("resource_agent", "").endswith(":drbd") for part in primitives)
        yield Service(root.attrib["id"], root.tag, is_promoted, names, instances, is_disk)


class Graph:
    """The actions of a transition by their numbers, and their order."""

    def __init__(self, graph: ET.Element) -> None:
        self.inputs: dict[str, list[str]] = {}
        self.operations: dict[tuple[str, Part], str] = {}
        self.fencings: dict[str, str] = {}
        for synapse in graph:
            action = synapse.findall("action_set/*")[0]
            number, task, node = action.attrib["id"], action.attrib["operation"], action.get("on_node", "")
            self.inputs[number] = [trigger.attrib["id"] for trigger in synapse.findall("inputs/trigger/*")]
            if task == "stonith" and action.find("attributes[@CRM_meta_stonith_action='on']") is None:
                self.fencings[node] = number
            for primitive in action.findall("primitive"):
                for name in (primitive.attrib["id"], base_name(primitive.attrib["id"])):
                    self.operations[task, Part(name, node)] = number

    def up_to(self, numbers: Iterable[str]) -> set[str]:
        """These actions, and all that they wait for."""
        found, pending = set(), list(numbers)
        while pending:
            if (number := pending.pop()) not in found:
                found.add(number)
                pending += self.inputs.get(number, [])
        return found

    def is_stuck(self) -> bool:
        """Whether an action waits for itself, or for one that is not planned."""
        return any(number in self.up_to(inputs) or set(inputs) - self.inputs.keys() for number, inputs in self.inputs.items())

    def ends(self, part: Part) -> list[str]:
        """The actions after which a primitive no longer serves. The stop after a live migration only cleans up."""
        if ("migrate_to", part) in self.operations:
            return []
        numbers = [self.operations.get((task, part)) for task in ("demote", "stop")] + [self.fencings.get(part.node)]
        return [number for number in numbers if number is not None]

    def interrupts(self, service: Service, lost: set[str]) -> bool:
        """Ends each instance as early as the graph allows, and looks whether another one must have begun by then."""
        done: set[str] = set()
        for instance in service.instances:
            if not any(part.node in lost for part in instance):
                ways = [self.up_to([number]) for part in instance for number in self.ends(part)]
                if not ways:
                    return False
                done |= min(ways, key=len)
        # In a circle, a stop can wait for its own start.
        if self.is_stuck():
            return True
        begun = defaultdict(set)
        for (task, part), number in self.operations.items():
            if number in done and task == ("promote" if service.is_promoted else "start"):
                begun[part.node].add(part.id)
        return service.shape in ("resource", "group") or not any(service.primitives <= ids for ids in begun.values())


def judge(status: ET.Element, plan: Plan, victims: set[str]) -> Outcome:
    """What a plan does to the services that serve in this status. The victims lose their power before it begins."""
    graph = Graph(plan.graph)
    lost = victims | guests(status, victims)
    interrupted = [service for service in services(status) if service.instances and graph.interrupts(service, lost)]
    disks = frozenset(service.id for service in interrupted if service.is_disk)
    fenced = victims | set(graph.fencings)
    implied = guests(status, fenced)
    return Outcome(frozenset(service.id for service in interrupted), frozenset(fenced - implied), frozenset(implied), disks)


def placements(status: ET.Element, fenced: frozenset[str]) -> frozenset[str]:
    """Each primitive that runs, as `ID ROLE on NODE`. A lost node keeps its resources until it is fenced."""
    off = fenced - {node.attrib["name"] for node in nodes_that_are_up(status)}
    return frozenset(
        f"{base_name(part.attrib['id'])} {part.attrib['role']} on {node.attrib['name']}"
        for part in status.findall("resources//resource")
        for node in part.findall("node")
        if node.attrib["name"] not in off
    )
