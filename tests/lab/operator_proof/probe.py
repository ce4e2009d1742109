"""Samples what the agents have done on the nodes, without Pacemaker."""

import re
import threading
import time
from dataclasses import dataclass, field
from itertools import groupby
from pathlib import Path
from xml.etree import ElementTree

from . import nodes

INTERVAL_SECONDS = 0.1
# By agent: a file below the node's folder in /proc, and what it contains while the resource serves there.
SIGNS = {
    "Dummy": ("root{state}", ""),
    "Guest": ("root{state}", ""),
    "Stateful": ("root{state}", "Promoted"),
    "IPaddr2": ("net/fib_trie", " {ip}\n"),
    "Filesystem": ("mounts", " {directory} "),
    "drbd": ("root/run/proc-drbd", "ro:Primary/"),
}
Sign = tuple[str, str]


def signs_of(configuration: str) -> dict[str, Sign]:
    signs = {}
    for primitive in ElementTree.fromstring(configuration or "<none/>").iter("primitive"):
        parameters = {pair.get("name"): pair.get("value") for pair in primitive.findall("instance_attributes/nvpair")}
        sign = SIGNS.get(primitive.attrib["type"])
        if sign and all(name in parameters for name in re.findall(r"{(\w+)}", "".join(sign))):
            signs[primitive.attrib["id"]] = (sign[0].format_map(parameters), sign[1].format_map(parameters))
    return signs


def shows(process: Path, sign: Sign) -> bool:
    try:
        return sign[1] in (process / sign[0]).read_text()
    except OSError:
        return False


@dataclass(frozen=True)
class Sample:
    """The primitives that served on some node, at a moment between two times."""

    began: float
    ended: float
    serving: frozenset[str]


@dataclass(frozen=True)
class Outage:
    """It began and ended at the given times or up to one sample outside them."""

    began: float
    ended: float
    most: float
    is_over: bool

    @property
    def least(self) -> float:
        return max(0.0, self.ended - self.began)


@dataclass
class Probe:
    signs: dict[str, Sign]
    # A server serves only on the node that has this other primitive, its address.
    addresses: dict[str, str] = field(default_factory=dict)
    samples: list[Sample] = field(default_factory=list)
    is_closed: threading.Event = field(default_factory=threading.Event)

    def sample(self) -> None:
        began = time.time()
        processes = [process for node in nodes.names() if (process := nodes.process_of(node))]
        serving: set[str] = set()
        for process in processes:
            running = {name for name, sign in self.signs.items() if shows(process, sign)}
            serving |= {name for name in running if self.addresses.get(name, name) in running}
        self.samples.append(Sample(began, time.time(), frozenset(serving)))

    def run(self) -> None:
        while not self.is_closed.wait(INTERVAL_SECONDS):
            self.sample()

    def forget_changed(self, configuration: str) -> None:
        """A primitive with other parameters leaves other signs."""
        if configuration:
            current = signs_of(configuration)
            self.signs = {name: sign for name, sign in self.signs.items() if current.get(name) == sign}

    def outages(self, primitives: list[str]) -> list[Outage]:
        """The times in which one of them served nowhere."""
        samples = list(self.samples)
        seen = [sample.serving.issuperset(primitives) for sample in samples]
        if any(name in self.addresses for name in primitives):
            # Before a start, the agent runs `nginx -t`, which listens for a moment and answers nothing.
            seen = [serves and not (0 < at < len(seen) - 1 and not seen[at - 1] and not seen[at + 1]) for at, serves in enumerate(seen)]
        outages = []
        for serves, run in groupby(range(len(samples)), lambda at: seen[at]):
            positions = list(run)
            first, last = positions[0], positions[-1]
            if not serves:
                is_over = last + 1 < len(samples)
                most = (samples[last + 1].ended if is_over else time.time()) - samples[max(first - 1, 0)].began
                outages.append(Outage(samples[first].ended, samples[last].began, most, is_over))
        return outages
