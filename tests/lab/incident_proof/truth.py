"""The file `truth.json`: what was done to the cluster, and the measured downtime."""

import json
from collections.abc import Sequence
from dataclasses import asdict, dataclass
from pathlib import Path


@dataclass(frozen=True)
class Truth:
    """One incident. Times are Unix seconds; `ended` is before the repair."""

    name: str
    cause: str
    subject: str | None
    began: float
    ended: float
    service: str
    down_least_s: float
    down_most_s: float
    mentions: Sequence[str] = ()


def save(out: Path, truths: list[Truth]) -> None:
    (out / "truth.json").write_text(json.dumps([asdict(truth) for truth in truths], indent=2) + "\n")


def load(out: Path) -> list[Truth]:
    return [Truth(**fields) for fields in json.loads((out / "truth.json").read_text())]
