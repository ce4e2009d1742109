"""Steps, and their files: one step on a line, and an empty line between episodes. A line `lab …` sets their cluster."""

import re
from dataclasses import dataclass
from enum import Enum
from pathlib import Path

from .cluster import Cluster

SCRIPTS = Path(__file__).parent / "scripts"
LINE = re.compile(r"(?P<command>.*?)(?: +\[(?P<marks>.*)\])?")
UNKNOWABLE = "unknowable="
FIRST_CLUSTER = "lab drbd"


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

    @property
    def commands(self) -> list[str]:
        """One for each operator."""
        return self.command.split(" & ")

    def __str__(self) -> str:
        words = sorted(mark.value for mark in self.marks) + ([UNKNOWABLE + self.unknowable] if self.unknowable else [])
        return f"{self.command} [{' '.join(words)}]" if words else self.command


@dataclass(frozen=True)
class Episode:
    """Steps that begin on a sound cluster."""

    cluster: Cluster
    steps: list[Step]


def read_episodes(path: Path) -> list[Episode]:
    cluster = Cluster.parse(FIRST_CLUSTER)
    episodes = []
    for block in path.read_text().split("\n\n"):
        lines = [line for line in block.splitlines() if line and not line.startswith("#")]
        if lines and lines[0].split()[0] == "lab":
            cluster = Cluster.parse(lines.pop(0))
        if lines:
            episodes.append(Episode(cluster, list(map(Step.parse, lines))))
    return episodes


def read_script(name: str) -> list[Episode]:
    """Reads a file, or the fixed script of that name."""
    return read_episodes(Path(name) if Path(name).is_file() else SCRIPTS / f"{name}.steps")
