"""What the logs of Pacemaker and of the power switch have gained since a moment."""

import re
from dataclasses import dataclass
from pathlib import Path

from incident_proof import lab

from . import nodes

RESULT = re.compile(r"Result of (\S+) operation for ([^\s:]+)\S* on (\S+): ([^|\n]*)")
FAILURE = re.compile(r"Updating failcount for ([^\s:]+)\S* on (\S+) after failed (\w+)")
RESTART = re.compile(r"Actions: Restart +([^\s:]+)")
FENCING = re.compile(r"(?:reboot|off) (\S+): ok")
NOTICE = re.compile(r"^.*\b(?:notice|warning|error|crit|emerg|ERROR|WARNING): .*$", re.MULTILINE)
CHANGING_TASKS = ("start", "stop", "promote", "demote", "migrate_from")
POWER_LOG = lab.DIRECTORY / "log/power.log"
DRBD_LOG = lab.DIRECTORY / "log/drbd.log"


@dataclass(frozen=True)
class Operation:
    task: str
    resource: str
    node: str

    def __str__(self) -> str:
        return f"{self.task} {self.resource} on {self.node}"


class Journal:
    def __init__(self) -> None:
        self.pacemaker_logs = [lab.DIRECTORY / f"log/{node}/pacemaker/pacemaker.log" for node in nodes.members()]
        self.offsets = {path: path.stat().st_size for path in (POWER_LOG, DRBD_LOG, *self.pacemaker_logs) if path.exists()}

    def read(self, path: Path) -> str:
        if path not in self.offsets:
            return ""
        with path.open("rb") as file:
            file.seek(self.offsets[path])
            return file.read().decode(errors="replace")

    def pacemaker(self) -> str:
        return "".join(map(self.read, self.pacemaker_logs))

    def operations(self) -> list[Operation]:
        results = RESULT.findall(self.pacemaker())
        return [Operation(task, resource, node) for task, resource, node, _ in results if task in CHANGING_TASKS]

    def failures(self) -> list[Operation]:
        """Without those of the connection to a Remote node, which fails whenever that node is off."""
        failures = FAILURE.findall(self.pacemaker())
        return [Operation(task, resource, node) for resource, node, task in failures if resource not in nodes.names()]

    def planned_restarts(self) -> set[str]:
        return set(RESTART.findall(self.pacemaker()))

    def fenced(self) -> set[str]:
        return set(FENCING.findall(self.read(POWER_LOG)))

    def transitions(self) -> int:
        return self.pacemaker().count("State transition")

    def excerpt(self) -> str:
        return "\n".join([*sorted(NOTICE.findall(self.pacemaker())), self.read(DRBD_LOG), self.read(POWER_LOG)])
