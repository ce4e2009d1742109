"""Measures downtime from the agents' state files and the service address, without Pacemaker."""

import threading
import time
from dataclasses import dataclass
from itertools import pairwise
from pathlib import Path

from . import lab

INTERVAL_S = 0.02
DUMMIES = {"web": ("web-fs", "web-app"), "db": ("db",)}
WEB_ADDRESS = "10.77.0.100"


def runs_on(service: str, node: str) -> bool:
    try:
        init = Path("/proc", (lab.DIRECTORY / "run" / f"{node}.pid").read_text().split()[0])
        if not all((init / f"root/run/Dummy-{name}.state").exists() for name in DUMMIES[service]):
            return False
        return service != "web" or WEB_ADDRESS in (init / "net/fib_trie").read_text()
    except OSError:  # the node is off
        return False


def runs(service: str) -> bool:
    return any(runs_on(service, node) for node in lab.NODES)


def node_of(service: str) -> str:
    for node in lab.NODES:
        if runs_on(service, node):
            return node
    raise lab.LabError(f"{service} is not running")


@dataclass(frozen=True)
class Sample:
    """The state of a service at some moment between `before` and `after`."""

    before: float
    up: bool
    after: float


class Meter:
    """Samples one service for the duration of a `with` block."""

    def __init__(self, service: str) -> None:
        self._service = service
        self._samples: list[Sample] = []
        self._stop = threading.Event()
        self._thread = threading.Thread(target=self._poll)

    def __enter__(self) -> None:
        self._sample()
        self._thread.start()

    def __exit__(self, *_: object) -> None:
        self._stop.set()
        self._thread.join()

    def _sample(self) -> None:
        before = time.monotonic()
        up = runs(self._service)
        self._samples.append(Sample(before, up, time.monotonic()))

    def _poll(self) -> None:
        while not self._stop.wait(INTERVAL_S):
            self._sample()

    def recovered(self) -> bool:
        return not all(sample.up for sample in self._samples) and self._samples[-1].up

    def bounds(self) -> tuple[float, float]:
        """The least and the most seconds of all outages together. A late sample widens the range."""
        if not (self._samples[0].up and self._samples[-1].up):
            raise lab.LabError(f"{self._service} down at the start or the end of the measurement")
        changes = [(old.before, new.after) for old, new in pairwise(self._samples) if old.up != new.up]
        least = most = 0.0
        for (earliest_stop, latest_stop), (earliest_start, latest_start) in zip(changes[::2], changes[1::2], strict=True):
            least += max(0.0, earliest_start - latest_stop)
            most += latest_start - earliest_stop
        return least, most
