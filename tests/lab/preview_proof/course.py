"""Follows the scheduler from plan to plan, until it has nothing left to do."""

from enum import Enum

from .cib import Cib, NoAnswerError, Plan
from .judge import Graph, Outcome, Service, judge, services

# Twice as many as hatui follows, so that a forecast that gives up too early differs.
MOST_PLANS = 10


class Ending(Enum):
    SETTLED = "settles"
    ENDLESS = "never settles"
    CYCLIC = "has a plan that cannot run"


class Course:
    """What becomes of the services of a CIB through one or more changes."""

    def __init__(self, cib: Cib) -> None:
        self.cib = cib
        self.status = cib.plan().status
        self.serving = frozenset(service.id for service in services(self.status) if service.instances)
        self.outcome = Outcome(frozenset(), frozenset())
        self.ending = Ending.SETTLED
        # Whether crm_simulate has shown the end. If not, the judge has inferred it.
        self.is_confirmed = True

    def follow(self, changed: Cib, *events: str, victims: frozenset[str] = frozenset()) -> "Course":
        """Goes on from a changed CIB. The victims lose their power first."""
        if self.ending is Ending.CYCLIC:
            return self
        self.cib = changed
        plan = changed.plan(*events)
        for _ in range(MOST_PLANS):
            self.add(judge(self.status, plan, set(victims)))
            if plan.after is None:
                if not Graph(plan.graph).is_stuck():
                    raise NoAnswerError("crm_simulate cannot run a sound plan")
                self.ending = Ending.CYCLIC
                return self
            self.cib = with_new_scores(plan.after, plan)
            plan, victims = self.cib.plan(), frozenset()
            self.status = plan.status
            if self.is_at_rest(plan):
                self.is_confirmed &= plan.after is not None and not plan.is_echo and not Graph(plan.graph).fencings
                return self
        self.ending = Ending.ENDLESS
        return self

    def add(self, new: Outcome) -> None:
        old = self.outcome
        interrupted = old.interrupted | new.interrupted & self.serving
        self.outcome = Outcome(interrupted, old.fenced | new.fenced, old.implied | new.implied, old.disks | new.disks)

    def is_at_rest(self, plan: Plan) -> bool:
        """crm_simulate records neither the fencing of a Remote or guest node, nor an unfencing, nor new parameters. It plans them again."""
        graph = Graph(plan.graph)
        if graph.fencings.keys() - self.outcome.fenced - self.outcome.implied:
            return False
        return plan.is_echo or not any(task in ("start", "stop", "promote", "demote") for task, _ in graph.operations)

    def serves_on(self, service: Service, node: str) -> bool:
        instances = [instance for own in services(self.status) if own.id == service.id for instance in own.instances]
        return any(part.node == node for instance in instances for part in instance)


def with_new_scores(cib: Cib, plan: Plan) -> Cib:
    """The promotion scores after the starts and switchovers of a plan."""
    operations = Graph(plan.graph).operations
    disks = {name for service in services(plan.status) if service.is_disk for name in service.primitives}
    clones = [service for service in services(plan.status) if service.shape == "clone" and service.is_promoted]
    for task, part in operations:
        is_new = task == "start" and ("stop", part) not in operations
        if is_new and part.id not in disks and any(part.id in clone.primitives for clone in clones):
            cib = cib.with_first_score(part.id, part.node)
    promoted = [part for task, part in sorted(operations) if task == "promote" and ("demote", part) not in operations]
    for task, old in sorted(operations):
        if task == "demote" and old.id not in disks and ("stop", old) not in operations and ("promote", old) not in operations:
            for new in promoted:
                if new.id == old.id:
                    cib = cib.with_higher_score(old.id, new.node, old.node)
    return cib
