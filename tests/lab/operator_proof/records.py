"""The writes that DRBD has acknowledged, and those that are lost."""

from dataclasses import dataclass, field

from incident_proof import lab

from . import nodes
from .state import State

RECORD_BYTES = 65536


def on_disk(node: str) -> set[str]:
    with open(f"{nodes.process_of('switch')}/root{lab.DIRECTORY}/fs/{node}/upper/var/lib/store.img", "rb") as disk:
        return set(disk.read(RECORD_BYTES).rstrip(b"\0").decode().split())


@dataclass
class Records:
    acknowledged: set[str] = field(default_factory=set)
    count: int = 0

    def write(self, state: State) -> None:
        for node, copy in state.copies.items():
            self.count += 1
            record = f"record-{self.count}"
            can_write = node in state.mounts and not copy.is_suspended
            if can_write and nodes.attempt(node, f"drbdsetup lab-write 0 {record}") is not None:
                self.acknowledged.add(record)

    def take_lost(self, state: State) -> set[str]:
        """The records that a Primary lacks, or that no disk has. Each is reported once."""
        if not self.acknowledged:
            return set()
        lost = self.acknowledged.difference(*map(on_disk, nodes.WITH_COPY))
        for node, copy in state.copies.items():
            if copy.role == "Primary" and copy.disk == "UpToDate":
                lost |= self.acknowledged - on_disk(node)
        self.acknowledged -= lost
        return lost
