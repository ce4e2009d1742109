"""What a cluster lacks to be whole, by crm_mon, each node's own Corosync, and /proc/drbd."""

import re
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from xml.etree import ElementTree

from operator_proof import nodes
from operator_proof.state import read_copies

from .site import FRAGILE, Site

INTERVAL_SECONDS = 1.5
ABSENT = "not online in a partition with quorum"
PEER = re.compile(r"nodeid:?\s+(\d):\s+(\w+)")


@dataclass(frozen=True, order=True)
class Gap:
    text: str
    # `node`, `service`, `instance`, `vote`, `link` or `copy`
    kind: str
    # The nodes that it concerns, or the service.
    subjects: tuple[str, ...]


def state_gap(node: str, state: str) -> Gap:
    return Gap(f"{node} is {state}", "node", (node,))


def read_gaps(site: Site) -> frozenset[Gap]:
    """No gap hides another, so each one lasts from its cause to its repair."""
    gaps = {*pacemaker_gaps(site), *(gap for node in nodes.members() for gap in corosync_gaps(node))}
    gaps |= {state_gap(node, "off") for node in nodes.members() if node not in nodes.powered()}
    if "drbd" in site.words:
        sound = [node for node, copy in read_copies().items() if (copy.connection, copy.disk) == ("Connected", "UpToDate")]
        gaps |= {Gap(f"no connected UpToDate copy on {node}", "copy", (node,)) for node in nodes.WITH_COPY if node not in sound}
    return frozenset(gaps)


def pacemaker_gaps(site: Site) -> Iterator[Gap]:
    views = (nodes.attempt(node, "timeout 5 crm_mon -1 --output-as=xml") for node in filter(nodes.runs_pacemaker, nodes.members()))
    statuses = (ElementTree.fromstring(view) for view in views if view)
    # A node that is joining, or is cut off, does not know the cluster's state.
    quorate = (status for status in statuses if status.findall(".//current_dc[@with_quorum='true']"))
    status = next(quorate, ElementTree.Element("none"))
    started = {
        (resource.attrib["id"].partition(":")[0], node.attrib["name"])
        for resource in status.findall("resources//resource[@role='Started'][@failed='false']")
        for node in resource.findall("node")
        # Until its fencing, a lost node keeps its resources in the status.
        if status.findall(f"nodes/node[@name='{node.attrib['name']}'][@unclean='false']")
    }
    for node in nodes.members():
        row = f"nodes/node[@name='{node}']"
        if not status.findall(f"{row}[@online='true']"):
            yield state_gap(node, ABSENT)
        for state in ("standby", "unclean"):
            if status.findall(f"{row}[@{state}='true']"):
                yield state_gap(node, state)
        if FRAGILE in site.services and (site.services[FRAGILE][0], node) not in started:
            yield Gap(f"{FRAGILE} has no instance on {node}", "instance", (node,))
    for service, primitives in site.services.items():
        if not {name for name, _ in started}.issuperset(primitives):
            yield Gap(f"{service} is down", "service", (service,))


def corosync_gaps(node: str) -> Iterator[Gap]:
    output = nodes.attempt(node, "timeout 5 corosync-quorumtool -s || true; timeout 5 corosync-cfgtool -s || true") or ""
    votes = dict(re.findall(r"(Expected|Total) votes:\s+(\d+)", output))
    if not votes or votes["Total"] != votes["Expected"]:
        yield Gap(f"{node} counts fewer votes than expected", "vote", (node,))
    for number, link in enumerate(output.split("LINK ID")[1:]):
        for peer, state in PEER.findall(link):
            if state not in ("localhost", "connected"):
                ends = tuple(sorted((node, f"ha-node-{peer}")))
                yield Gap(f"link {number} between {' and '.join(ends)} is down", "link", ends)


@dataclass
class GapLog:
    site: Site
    # With the time at which each reading began.
    readings: list[tuple[float, frozenset[Gap]]] = field(default_factory=list)
    changed: float = 0
    is_closed: threading.Event = field(default_factory=threading.Event)

    def run(self) -> None:
        try:
            while not self.is_closed.is_set():
                began, gaps = time.time(), read_gaps(self.site)
                if not self.readings or gaps != self.readings[-1][1]:
                    self.changed = began
                self.readings.append((began, gaps))
                self.is_closed.wait(INTERVAL_SECONDS)
        finally:
            self.is_closed.set()

    def throughout(self, began: float, ended: float) -> frozenset[Gap]:
        """The gaps of all readings from the last one before a period to the first one after it, for which it waits."""
        while not self.readings or self.readings[-1][0] < ended:
            if self.is_closed.wait(0.2):
                raise RuntimeError("the gaps are not read any more")
        readings = list(self.readings)
        first = max((at for at, (moment, _) in enumerate(readings) if moment <= began), default=0)
        last = min(at for at, (moment, _) in enumerate(readings) if moment >= ended)
        return frozenset.intersection(*(gaps for _, gaps in readings[first : last + 1]))

    def absences(self, count: int) -> list[float]:
        """The moments at which at least this many nodes were in no partition with quorum."""
        absent = {state_gap(node, ABSENT) for node in nodes.members()}
        return [moment for moment, gaps in self.readings if len(gaps & absent) >= count]

    def without_quorum(self) -> list[float]:
        return self.absences(len(nodes.members()))

    def first_seen(self, gap: Gap) -> float | None:
        return next((moment for moment, gaps in self.readings if gap in gaps), None)

    def now(self) -> frozenset[Gap]:
        moment = time.time()
        self.throughout(moment, moment)
        return self.readings[-1][1]
