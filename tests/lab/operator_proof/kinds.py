"""The kinds of steps. Those of actions come from the help of the binary, so that a new one is noticed."""

import re
import subprocess
from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path

from .events import EVENTS
from .steps import Step

USAGE = re.compile(r"^  ([a-z][a-z_=-]*(?: [a-z][a-z_=-]*(?= |$))*)", re.MULTILINE)
EXCUSED = {
    "drbd verify": "the stand-in for DRBD does not compare copies",
    "drbd attach": "the stand-in for DRBD cannot detach",
    "drbd resize": "the disks of the stand-in for DRBD have one size",
    "drbd pause-sync": "a resync of the stand-in for DRBD takes one second",
    "drbd resume-sync": "a resync of the stand-in for DRBD cannot be paused",
    "drbd first-sync": "the lab's only volume has had its initial sync",
    "config restore": "the steps write no files, and it needs a backup",
    "configure load update": "a form of `config restore`",
    "configure delete": "a form of `resource delete` and `constraint remove`",
    "configure modgroup": "a form of `resource group add` and `resource ungroup`",
    "constraint colocation set": "a form of `constraint colocation add`",
    "constraint location add": "a form of `constraint location`",
    "constraint order set": "a form of `constraint order`",
    "resource param": "a form of `resource update`",
    "stonith level clear": "a form of `stonith level delete`",
}


@dataclass(frozen=True)
class Kinds:
    names: frozenset[str]

    @staticmethod
    def listed_by(program: Path) -> "Kinds":
        text = subprocess.run([program, "plan", "--help"], capture_output=True, text=True, check=True).stdout
        verbs = USAGE.findall(text.partition("Actions:")[2])
        if not verbs:
            raise SystemExit("`hatui plan --help` lists no actions")
        return Kinds(frozenset([*verbs, "fix", *(f"event {name}" for name in EVENTS)]))

    def of(self, step: Step) -> str | None:
        return max((name for name in self.names if f"{step.command} ".startswith(f"{name} ")), key=len, default=None)

    def missing_in(self, steps: Iterable[Step]) -> set[str]:
        return set(self.names - EXCUSED.keys() - {self.of(step) for step in steps})
