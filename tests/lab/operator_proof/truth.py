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

    def was_interrupted(self, primitive: str) -> bool:
        ends = (one for one in self.operations if one.resource == primitive and one.task in ("stop", "demote"))
        kept = self.after.serving(primitive) - {operation.node for operation in ends}
        return bool(self.before.serving(primitive) - kept)
