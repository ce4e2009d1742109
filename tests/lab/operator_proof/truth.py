"""What a step has really done."""

from dataclasses import dataclass

from .journal import Operation
from .state import State


@dataclass
class Truth:
    before: State
    after: State
    is_settled: bool
    is_edited: bool
    operations: list[Operation]
    # Those that ended after hatui had exited.
    late_operations: list[Operation]
    failures: list[Operation]
    # Also those of a transition that was aborted before them.
    planned_restarts: set[str]
    fenced: set[str]
    lost_records: set[str]

    @property
    def is_change(self) -> bool:
        return self.is_edited or bool(self.operations) or self.before != self.after

    @property
    def primitives(self) -> list[str]:
        return sorted(self.before.primitives | self.after.primitives)

    def names_of(self, primitive: str) -> set[str]:
        """The primitive and its service, which an edit can change."""
        states = (state for state in (self.before, self.after) if primitive in state.primitives)
        return {primitive} | {state.primitives[primitive].service for state in states}

    @property
    def lost(self) -> set[str]:
        """The nodes that were fenced, or have left the cluster or lost their power."""
        left = set(self.before.online) - set(self.after.online) if self.after.dc else set(self.before.online)
        return self.fenced | left | set(self.before.powered) - set(self.after.powered)

    def was_interrupted(self, primitive: str) -> bool:
        """Whether no instance has served throughout. One that has migrated has."""
        own = [operation for operation in self.operations if operation.resource == primitive]
        ended = {operation.node for operation in own if operation.task in ("stop", "demote")}
        migrated = {operation.node for operation in own if operation.task == "migrate_from"}
        kept = self.after.serving(primitive) & (self.before.serving(primitive) | migrated) - ended
        return bool(self.before.serving(primitive)) and not kept
