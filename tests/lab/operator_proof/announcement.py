"""What hatui has said before an action, from its JSON."""

import json
import re
from dataclasses import dataclass, field

from .hatui import Json
from .nodes import JOB
from .state import Placement

INTERRUPTING = ("stop", "demote", "move", "migrate", "restart", "recover", "re-promote")
EITHER_NODE = re.compile(r"would run on \S+ or ")
LOSS = re.compile(r"\b(lost|loses?|discard\w*|old|given up)\b")


@dataclass(frozen=True)
class Change:
    action: str
    resource: str
    target: str | None


@dataclass
class Announcement:
    changes: list[Change] = field(default_factory=list)
    deferred: set[str] = field(default_factory=set)
    interrupted: set[str] = field(default_factory=set)
    down: set[str] = field(default_factory=set)
    fenced: set[str] = field(default_factory=set)
    failing: set[str] = field(default_factory=set)
    endangered: set[str] = field(default_factory=set)
    # `None`: no end state was announced.
    placements: dict[str, Placement] | None = None
    is_certain: bool = True
    leaves_node_open: bool = False
    loses_data: bool = False
    ends_pacemaker: bool = False
    names_job: bool = False

    def has_change(self, resource: str, *actions: str) -> bool:
        return any(change.resource == resource and change.action in actions for change in self.changes)


def changes_of(*lists: list[Json] | None) -> list[Change]:
    changes = (change for changes in lists for change in changes or [] if not change["blocked"])
    return [Change(change["action"], change["resource"].partition(":")[0], change["to"]) for change in changes]


def objections(plan: Json) -> list[str]:
    remarks = [remark for remark in plan.get("remarks", []) if remark["level"] != "note"] + plan.get("refused", [])
    texts = [remark["words"] for remark in remarks] + (plan.get("consequences") or [])
    return [text for text in texts if not text.startswith("nothing to do")]


def announcement_of(command: str, plan: Json) -> Announcement:
    preview = plan.get("preview") or {}
    consequences = plan.get("consequences") or []
    remarks = " ".join(remark["words"] for remark in plan.get("remarks", []))
    announced = Announcement(
        changes=changes_of(preview.get("changes"), preview.get("then")),
        down=set(preview.get("stays_down", [])),
        fenced={node for node, task in preview.get("nodes", []) if "shut" not in task.lower()},
        leaves_node_open=bool(EITHER_NODE.search(remarks)),
        loses_data=any(name.startswith("data-loss:") for name in consequences),
        ends_pacemaker="cluster-exit" in consequences or command.startswith("cluster stop"),
        names_job=JOB in json.dumps(plan),
    )
    announced.fenced.update(re.findall(r"^(?:node|stonith) fence (\S+)", command))
    announced.loses_data |= bool(plan.get("confirm") and LOSS.search(remarks))
    if forecast := plan.get("forecast"):
        add_forecast(announced, forecast)
    for remark in plan.get("remarks", []):
        if remark["words"].startswith("can restart during the probes"):
            announced.endangered.update(re.split(r", | and ", remark["words"].rpartition(": ")[2]))
    return announced


def add_forecast(announced: Announcement, forecast: Json) -> None:
    announced.changes += changes_of(forecast["later"], forecast["deferred"])
    announced.deferred = {change.resource for change in changes_of(forecast["deferred"])}
    announced.interrupted = set(forecast["interrupted"])
    announced.down = set(forecast["down"])
    announced.fenced.update(forecast["fenced"])
    announced.failing = {failure["resource"] for failure in forecast["failures"]}
    announced.endangered = set(forecast["endangered"])
    announced.loses_data |= bool(forecast["old_copies"])
    announced.is_certain = forecast["settled"]
    announced.placements = {}
    for place in forecast["placements"]:
        announced.placements.setdefault(place["resource"], {})[place["node"]] = place["role"]
