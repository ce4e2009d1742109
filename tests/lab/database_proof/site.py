"""A lab with a database, as its client and Pacemaker's own tools show it."""

import os
import re
import time
import xml.etree.ElementTree as ET
from collections.abc import Callable
from dataclasses import dataclass
from itertools import pairwise

from incident_proof import lab
from operator_proof import nodes

RETURN_SECONDS = 90
# A row within this time shows that commits return.
COMMIT_SECONDS = 3


@dataclass(frozen=True)
class Site:
    database: str
    node_count: int
    # The standbys that a commit waits for.
    synchronous: int

    @staticmethod
    def parse(text: str) -> "Site":
        database, node_count, synchronous = text.split(":")
        return Site(database, int(node_count), int(synchronous))

    def __str__(self) -> str:
        return f"{self.database}:{self.node_count}:{self.synchronous}"

    @property
    def primitive(self) -> str:
        return "pgsqld" if self.database == "paf" else self.database

    def start(self, suite: str) -> None:
        os.environ["LAB_SYNCHRONOUS"] = str(self.synchronous or "")
        lab.run("up", "--suite", suite, "--nodes", str(self.node_count), "--set", self.database)
        # As PAF's guide advises. So a fenced node returns only by a printed fix.
        for node in nodes.members():
            lab.run("exec", node, "systemctl", "disable", "corosync", "pacemaker")
        lab.run("client", "start")

    def roles(self) -> dict[str, str]:
        """The role of each instance that runs, by its node."""
        for node in filter(nodes.runs_pacemaker, nodes.members()):
            try:
                status = ET.fromstring(lab.run("exec", node, "crm_mon", "--output-as=xml"))
            except lab.LabError:
                continue
            instances = status.iterfind(f".//resources//resource[@id='{self.primitive}'][@failed='false']")
            return {on.attrib["name"]: instance.attrib["role"] for instance in instances for on in instance.iterfind("node")}
        return {}

    def score(self, node: str) -> float:
        return float(nodes.ask_cluster(f"crm_attribute -N {node} -l reboot -n master-{self.primitive} -G -q") or "-inf")

    def is_vetoed(self, node: str) -> bool:
        """Whether the agent has set a negative score. It stays until the next monitor, also if the replica follows again."""
        query = f"crm_attribute -N {node} -n master-{self.primitive} -G -q -l"
        return (nodes.ask_cluster(f"{query} reboot || {query} forever") or "").strip().startswith("-")

    def missing(self, expected: set[str]) -> set[str]:
        """Those of these nodes whose instance is neither a primary, nor follows one."""
        roles = self.roles()
        return {node for node in expected if roles.get(node) != "Promoted" and not (node in roles and follows(node))}


def comes_true(condition: Callable[[], bool], seconds: float = RETURN_SECONDS) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.5)
    return True


def follows(node: str) -> bool:
    try:
        lab.run("copy", node, "follows")
    except lab.LabError:
        return False
    return True


def acknowledged_times() -> list[float]:
    return [int(at) / 1000 for at in re.findall(r" (\d+)\n", nodes.text_of(lab.DIRECTORY / "run/client.rows"))]


def commits_return() -> bool:
    asked = time.time()
    return comes_true(lambda: acknowledged_times()[-1] > asked, COMMIT_SECONDS)


def longest_pause(since: float) -> float:
    times = [since, *(at for at in acknowledged_times() if at > since), time.time()]
    return max(later - earlier for earlier, later in pairwise(times))


def lost_rows() -> set[float]:
    """The times at which they were acknowledged."""
    lab.run("client", "count")
    stored = set((lab.DIRECTORY / "run/client.stored").read_text().split())
    rows = re.findall(r"(\d+) (\d+)\n", (lab.DIRECTORY / "run/client.counted").read_text())
    return {int(at) / 1000 for number, at in rows if number not in stored}
