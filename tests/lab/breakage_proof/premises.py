"""Looks for a printed fix whose premise the cluster's own tools refute. A step that says "if" claims nothing."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from . import cluster
from .cluster import ACTIVE, NODES, STANDBY

STEP = re.compile(r"^ +fix: (.*(?:\n {7,}\S.*)*)", re.MULTILINE)
CONDITION = re.compile(r"\bif\b")
NAME = r"([\w.-]*\w)"


@dataclass(frozen=True)
class Premise:
    words: str
    """A pattern whose groups are the subjects."""
    holds: Callable[..., bool]
    """It gets the output of `crm_mon`, and the subjects."""


def is_node_missing(status: str) -> bool:
    return len(re.findall(r"Online: \[ (.*) \]", status)) != 1 or f"Online: [ {ACTIVE} {STANDBY} ]" not in status


def has_plug_of_other(_: str, device: str) -> bool:
    own = NODES[int(device.rpartition("-")[2]) - 1]
    query = f"crm_resource -r {device} -g"
    script = f"{{ {query} plug; {query} port; {query} pcmk_host_map | tr ';' '\\n' | cut -d: -f2; }} | grep -vx -e {own} -e ''"
    return any(cluster.succeeds(node, script) for node in NODES)


PREMISES = (
    Premise(r"bring back a node|start the missing nodes|reconnect the missing nodes", is_node_missing),
    Premise(rf"node online {NAME}", lambda status, node: bool(re.search(rf"Node {node}: .*standby", status))),
    Premise(rf"retry: `?hatui node fence {NAME}", lambda status, node: bool(re.search(rf"of {node} failed", status))),
    Premise(rf"stonith confirm {NAME}", lambda _, node: not cluster.succeeds(node, "true")),
    Premise(rf"correct the plug or address of {NAME}", has_plug_of_other),
    Premise(rf"resource cleanup {NAME}", lambda status, _: "Failed " in status or "fail-count" in status),
    Premise(rf"resource manage {NAME}", lambda status, _: "unmanaged" in status),
    Premise(rf"constraint remove {NAME}", lambda _, name: any(cluster.succeeds(node, f"cibadmin -Q | grep -F '\"{name}\"'") for node in NODES)),
)


def refuted(answer: str, status: str) -> Iterator[str]:
    """The fixes in an answer of hatui that stand on a false premise. A condition covers the steps after it."""
    for fix in STEP.findall(answer):
        claimed = CONDITION.split(" ".join(fix.split()))[0]
        for premise in PREMISES:
            yield from (found[0] for found in re.finditer(premise.words, claimed) if not premise.holds(status, *found.groups()))
