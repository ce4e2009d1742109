"""The actions to preview on a CIB, each with the judge's answer."""

from collections.abc import Callable
from random import Random
from typing import NamedTuple

from .cib import Cib
from .judge import (
    Graph,
    Outcome,
    Part,
    is_set,
    judge,
    judge_both,
    nodes_that_are_up,
    services,
)


class Case(NamedTuple):
    cib: Cib
    action: list[str]
    expected: Outcome
    voters: tuple[list[str], list[str]] | None = None
    """If the action costs the quorum: all nodes, and those that are up. hatui is connected to the first of these."""
    first_plan: Outcome | None = None
    """The answer without the second transition, where a documented limit lets hatui miss that."""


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
        plan = self.cib.with_standby(node, "on").plan()
        return Case(self.cib, ["node", "standby", node], judge(self.status, plan, set()))

    def online(self) -> Case:
        """A bundle that starts on the node can be promoted only in the second transition."""
        node = self.random.choice(self.active)
        cib = self.cib.with_standby(node, "on").after_transition()
        online: Cib = cib.with_standby(node, "off")
        plan = online.plan()
        both: Outcome = judge_both(plan.status, plan, online.after_transition().plan())
        return Case(cib, ["node", "online", node], both, first_plan=judge(plan.status, plan, set()))

    def fence(self) -> Case | None:
        """Two nodes are taken to have `two_node`."""
        if len(self.up) < 2 or (len(self.members) > 2 and 2 * (len(self.up) - 1) <= len(self.members)):
            return None
        # A CIB stands for a connection to its DC, and hatui fences a node only from another one.
        dc, node = self.random.sample(self.up, 2)
        cib = self.cib.with_dc(self.ids[dc])
        plan = cib.plan(f"--node-fail={node}")
        return Case(cib, ["node", "fence", node], judge(self.status, plan, {node}))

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
        plan = cib.without_node(node).without_quorum().plan()
        # If the DC notices the loss before it learns of the fencing, it also fences the Remote nodes that it cannot connect again.
        early: Graph = Graph(cib.without_quorum().plan(f"--node-fail={node}").graph)
        victims: set[str] = {node} | (set(early.fencings) - set(self.members))
        return Case(cib, ["node", "fence", node], judge(cib.plan().status, plan, victims), (self.members, up))

    def move(self) -> Case | None:
        """A move has two transitions: with its constraint, and after the removal of that."""
        moves = [
            (service, node)
            for service in self.services
            if service.shape in ("resource", "group") or (service.shape == "clone" and service.is_promoted)
            # No constraint can name the connection of a guest node, which is not in the configuration.
            if self.cib.root.find(f"configuration/resources/*[@id='{service.id}']") is not None
            for node in self.active
            if all(part.node != node for instance in service.instances for part in instance)
        ]
        if not moves:
            return None
        service, node = self.random.choice(moves)
        role = {"role": "Master"} if service.is_promoted else {}
        cib = self.cib.with_location({"id": "judge-move", "rsc": service.id, "node": node, "score": "INFINITY", **role})
        plan = cib.plan()
        cib = cib.after_transition().without_location("judge-move")
        operations: set[tuple[str, Part]] = set(Graph(plan.graph).operations)
        for task, part in sorted(operations):
            is_switchover: bool = task == "demote" and ("stop", part) not in operations and ("promote", Part(part.id, node)) in operations
            if is_switchover and not service.is_disk:
                cib = cib.with_higher_score(part.id, node, part.node)
        return Case(self.cib, ["resource", "move", service.id, node], judge_both(self.status, plan, cib.plan()))

    def stop(self) -> Case | None:
        if not self.services:
            return None
        service = self.random.choice(self.services).id
        return Case(self.cib, ["resource", "stop", service], judge(self.status, self.cib.with_stop(service).plan(), set()))
