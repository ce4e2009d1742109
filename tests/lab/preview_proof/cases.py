"""The actions to preview on a CIB, each with the judge's answer."""

from collections.abc import Callable
from itertools import chain
from random import Random
from typing import NamedTuple

from .cib import Cib
from .course import Course
from .judge import Graph, is_set, nodes_that_are_up, services


class Case(NamedTuple):
    cib: Cib
    action: list[str]
    course: Course | None
    """`None`: Pacemaker cannot take the action."""
    is_futile: bool = False
    """Whether it is a move that does not end on its target."""
    after_reboot: Course | None = None
    """The return of a fenced node."""
    voters: tuple[list[str], list[str]] | None = None
    """If the action costs the quorum: all nodes, and those that are up. hatui is connected to the first of these."""


class Cases:
    """Each method draws one action; `None`: the CIB has nothing for it."""

    def __init__(self, cib: Cib, random: Random) -> None:
        self.cib, self.random = cib, random
        plan = cib.plan()
        self.status = plan.status
        # A lost ticket can doom a node. Only `crm_mon` shows it as unclean then.
        for node in self.status.findall("nodes/node"):
            if node.attrib["name"] in Graph(plan.graph).fencings:
                node.set("unclean", "true")
        self.members = [node.attrib["name"] for node in self.status.findall("nodes/node[@type='member']")]
        up = [node for node in nodes_that_are_up(self.status) if node.get("type") == "member"]
        self.ids = {node.attrib["name"]: node.attrib["id"] for node in up}
        self.up = list(self.ids)
        # A CIB without a DC has no preview.
        if up and cib.root.get("dc-uuid") not in self.ids.values():
            self.cib = cib.with_dc(self.ids[self.up[0]])
        self.active = [node.attrib["name"] for node in up if not is_set(node, "standby")]
        self.services = [service for service in services(self.status) if service.instances]

    def all(self) -> list[Callable[[], Case | None]]:
        switch = self.cib.root.find("configuration/crm_config//nvpair[@name='stonith-enabled']")
        can_fence = switch is None or switch.get("value", "").lower() not in ("false", "no", "off", "0")
        fencings: list[Callable[[], Case | None]] = [self.fence, self.fence_last_vote] if can_fence else []
        return [self.standby, self.online, *fencings, self.move, self.stop] if self.active else []

    def standby(self) -> Case:
        node = self.random.choice(self.active)
        return Case(self.cib, ["node", "standby", node], Course(self.cib).follow(self.cib.with_standby(node, "on")))

    def online(self) -> Case:
        node = self.random.choice(self.active)
        cib = self.cib.with_standby(node, "on").after_transition()
        return Case(cib, ["node", "online", node], Course(cib).follow(cib.with_standby(node, "off")))

    def fence(self) -> Case | None:
        """Two nodes are taken to have `two_node`."""
        if len(self.up) < 2 or (len(self.members) > 2 and 2 * (len(self.up) - 1) <= len(self.members)):
            return None
        # A CIB stands for a connection to its DC, and hatui fences a node only from another one.
        dc, node = self.random.sample(self.up, 2)
        cib = self.cib.with_dc(self.ids[dc])
        course = Course(self.cib).follow(cib, f"--node-fail={node}", victims=frozenset({node}))
        without = course.cib.without_node(node)
        # An agent offers an old primary last.
        for service in self.services:
            for part in chain.from_iterable(service.instances):
                if service.is_promoted and not service.is_disk and part.node == node:
                    without = without.with_least_score(part.id, node)
        return Case(cib, ["node", "fence", node], course, after_reboot=Course(without).follow(without.with_node(node)))

    def fence_last_vote(self) -> Case | None:
        """Shuts nodes down until the quorum needs each of the others, and fences one more."""
        needed = len(self.members) // 2 + 1
        if len(self.members) < 3 or len(self.up) < needed or self.cib.root.get("have-quorum") not in ("1", "true"):
            return None
        up = self.random.sample(self.up, needed)
        cib = self.cib.with_dc(self.ids[up[0]])
        for leaving in sorted(set(self.up) - set(up)):
            cib = cib.with_standby(leaving, "on").after_transition().without_node(leaving)
        node = up[1]
        # If the DC notices the loss before it learns of the fencing, it also fences the Remote nodes that it cannot connect again.
        early = cib.without_quorum().plan(f"--node-fail={node}")
        victims = frozenset({node} | (set(Graph(early.graph).fencings) - set(self.members)))
        course = Course(cib).follow(cib.without_node(node).without_quorum(), victims=victims)
        course.is_confirmed &= early.after is not None
        return Case(cib, ["node", "fence", node, "--off"], course, voters=(self.members, up))

    def move(self) -> Case | None:
        """A move has two stages: with its constraint, and after the removal of that."""
        moves = [
            (service, node)
            for service in self.services
            if service.shape in ("resource", "group") or (service.shape == "clone" and service.is_promoted)
            for node in self.active
            if all(part.node != node for instance in service.instances for part in instance)
        ]
        if not moves:
            return None
        service, node = self.random.choice(moves)
        action = ["resource", "move", service.id, node]
        if not self.is_configured(service.id):
            return Case(self.cib, action, None)
        role = {"role": "Master"} if service.is_promoted else {}
        cib = self.cib.with_location({"id": "judge-move", "rsc": service.id, "node": node, "score": "INFINITY", **role})
        course = Course(self.cib).follow(cib)
        course.follow(course.cib.without_location("judge-move"))
        return Case(self.cib, action, course, is_futile=not course.serves_on(service, node))

    def stop(self) -> Case | None:
        if not self.services:
            return None
        service = self.random.choice(self.services).id
        course = Course(self.cib).follow(self.cib.with_stop(service)) if self.is_configured(service) else None
        return Case(self.cib, ["resource", "stop", service], course)

    def is_configured(self, service: str) -> bool:
        """The connection of a guest node is not in the configuration, so neither a constraint nor a target role can name it."""
        return self.cib.root.find(f"configuration/resources/*[@id='{service}']") is not None
