"""Steps, and their files: one step on a line, and an empty line between episodes."""

import re
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

SCRIPTS = Path(__file__).parent / "scripts"
LINE = re.compile(r"(?P<command>.*?)(?: +\[(?P<marks>.*)\])?")
UNKNOWABLE = "unknowable="


class Mark(Enum):
    HARMLESS = "harmless"
    CARELESS = "careless"
    RESTORES = "restores"
    INSIST = "insist"


@dataclass(frozen=True)
class Step:
    command: str
    marks: frozenset[Mark] = frozenset()
    # The resource whose failure hatui cannot foresee.
    unknowable: str | None = None

    @staticmethod
    def parse(line: str) -> "Step":
        parts = LINE.fullmatch(line.strip())
        assert parts
        words = (parts["marks"] or "").split()
        marks = frozenset(Mark(word) for word in words if not word.startswith(UNKNOWABLE))
        unknowable = next((word.removeprefix(UNKNOWABLE) for word in words if word.startswith(UNKNOWABLE)), None)
        return Step(parts["command"], marks, unknowable)

    @property
    def is_event(self) -> bool:
        return self.command.startswith("event ")

    def __str__(self) -> str:
        words = sorted(mark.value for mark in self.marks) + ([UNKNOWABLE + self.unknowable] if self.unknowable else [])
        return f"{self.command} [{' '.join(words)}]" if words else self.command


# Steps that begin on a sound cluster.
Episode = list[Step]


def read_episodes(path: Path) -> list[Episode]:
    blocks = (block.splitlines() for block in path.read_text().split("\n\n"))
    episodes = ([Step.parse(line) for line in block if line and not line.startswith("#")] for block in blocks)
    return [episode for episode in episodes if episode]


def read_script(name: str) -> list[Episode]:
    """Reads a file, or the fixed script of that name."""
    return read_episodes(Path(name) if Path(name).is_file() else SCRIPTS / f"{name}.steps")
