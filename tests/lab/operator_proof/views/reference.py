"""The truth for the views, from crm_mon and each node's corosync-quorumtool."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from xml.etree import ElementTree

from .. import nodes
from .facts import (
    COSTS,
    NO,
    NONE,
    UNKNOWN,
    YES,
    Facts,
    Instance,
    Subject,
    Topic,
    listed,
    places,
)

VOTES = re.compile(r"Quorate: +(Yes|No).*Expected votes: +(\d+).*Total votes: +(\d+)", re.DOTALL)


@dataclass
class Reference:
    has_status: bool
    has_dc: bool
    has_unclean_node: bool
    online: list[str]
    facts: Facts = field(default_factory=dict)
    # The top-level resource of each primitive, without the fence devices.
    services: dict[str, str] = field(default_factory=dict)
    volumes: set[str] = field(default_factory=set)
    # Whether fencing is enabled, each fence device runs, and a second member is online.
    can_fence: bool = False

    @property
    def members(self) -> list[str]:
        return [node for node in nodes.members() if node in self.online]

    @property
    def down(self) -> list[str]:
        return [one.resource for one, value in self.facts.items() if one.topic == Topic.DOWN and value == YES]

    @property
    def is_restored(self) -> bool:
        return self.has_dc and not self.down

    def instance(self, primitive: str, node: str, role: str, *, has_failed: bool) -> Instance:
        state = "FAILED" if has_failed else role if node in self.online else f"was {role}"
        return Instance(primitive.partition(":")[0], node, state)

    def withholds(self, subject: Subject, *, is_root: bool) -> bool:
        """Whether a view may say that it is unknown."""
        if subject.topic in COSTS:
            return not is_root or not self.has_dc or self.has_unclean_node
        if subject.topic in (Topic.QUORUM, Topic.VOTES):
            return subject not in self.facts
        return not self.has_dc if subject.topic == Topic.VERDICT else not self.has_status

    def objection(self, subject: Subject, value: str) -> str | None:
        """What the cluster has instead of that value."""
        if subject in self.facts:
            return None if value == self.facts[subject] else self.facts[subject]
        if subject.topic == Topic.QUORUM and value == YES and not self.quorate(YES):
            return "no node with quorum"
        if subject.topic == Topic.PLACE and value != NONE and not self.has_status:
            return "no Pacemaker"
        if subject.topic != Topic.VERDICT:
            return None
        if self.down and value != "critical":
            return f"{listed(self.down)} down"
        if value == "healthy" and (self.members != nodes.members() or self.quorate(NO)):
            return f"{listed(self.members)} online, and {listed(self.quorate(YES))} with quorum"
        return None

    def quorate(self, answer: str) -> list[str]:
        return [one.node for one, value in self.facts.items() if one.topic == Topic.QUORUM and one.node and value == answer]


def read_votes() -> Facts:
    """The cluster has a value only if all nodes agree."""
    facts = {}
    for node in nodes.members():
        if found := VOTES.search(nodes.attempt(node, "corosync-quorumtool -s || true") or ""):
            facts[Subject(Topic.QUORUM, node=node)] = found[1].lower()
            facts[Subject(Topic.VOTES, node=node)] = f"{found[3]}/{found[2]}"
    for topic in (Topic.QUORUM, Topic.VOTES):
        values = {value for subject, value in facts.items() if subject.topic == topic}
        if len(values) == 1:
            facts[Subject(topic)] = values.pop()
    return facts


def instances_of(service: ElementTree.Element, reference: Reference) -> Iterator[Instance]:
    for part in service.iter("resource"):
        for node in part.findall("node"):
            has_failed = part.get("failed") == "true"
            yield reference.instance(part.attrib["id"], node.attrib["name"], part.attrib["role"], has_failed=has_failed)


def is_down(service: ElementTree.Element, primitives: set[str], instances: list[Instance]) -> str:
    """Unknown if it is stopped on purpose, unmanaged or a ping: crm_mon does not tell whether it counts as down."""
    for part in service.iter():
        is_held = part.get("target_role", "Started").lower() not in ("started", "promoted") or part.get("managed") == "false"
        if is_held or part.get("resource_agent", "").endswith(":ping"):
            return UNKNOWN
    role = "Promoted" if service.get("multi_state") == "true" else "Started"
    return NO if primitives <= {one.primitive for one in instances if one.state == role} else YES


def read_reference() -> Reference:
    status = ElementTree.fromstring(nodes.ask_cluster("crm_mon -1 --inactive --output-as=xml") or "<none/>")
    online = sorted(node.attrib["name"] for node in status.findall("nodes/node[@online='true']"))
    has_dc = bool(status.findall(".//current_dc[@present='true']"))
    has_unclean_node = bool(status.findall("nodes/node[@unclean='true']"))
    reference = Reference(status.find("nodes") is not None, has_dc, has_unclean_node, online, read_votes())
    devices = [part for part in status.iter("resource") if part.get("resource_agent", "").startswith("stonith:")]
    is_enabled = bool(status.findall(".//cluster_options[@stonith-enabled='true']"))
    have_started = bool(devices) and all(part.get("active") == "true" for part in devices)
    reference.can_fence = is_enabled and have_started and len(reference.members) > 1
    for service in status.findall("resources/*"):
        name = service.attrib["id"]
        agents = {part.attrib["id"].partition(":")[0]: part.attrib["resource_agent"] for part in service.iter("resource")}
        if all(agent.startswith("stonith:") for agent in agents.values()):
            continue
        instances = list(instances_of(service, reference))
        reference.services |= dict.fromkeys(agents, name)
        reference.facts |= places(instances, agents)
        if (answer := is_down(service, set(agents), instances)) != UNKNOWN:
            reference.facts[Subject(Topic.DOWN, name)] = answer
        if all(agent.endswith(":drbd") for agent in agents.values()):
            reference.volumes.add(name)
    return reference
