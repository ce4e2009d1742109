"""Runs the fixes that `status` prints, and looks for harm."""

import re
from collections.abc import Iterator

from operator_proof.announcement import INTERRUPTING, announcement_of
from operator_proof.hatui import FIX, Json

from . import cluster
from .hatui import STATUS, Hatui

CONDITION = re.compile(r"\b(then|when|once|after|afterwards)\b")
MOST_FIXES = 8


def offered(status: Json, *, is_repaired: bool) -> Iterator[str]:
    """hatui's own actions; `why`, `logs` and `history` are none. One that follows a condition, such as "after the repair:", waits for the repair."""
    texts = [finding["help"] for finding in status["findings"] or []] + [failover["fix"] for failover in status["failover"] or []]
    for text in filter(None, texts):
        for line in (text if is_repaired else CONDITION.split(text)[0]).splitlines():
            yield from map(str.strip, FIX.findall(line))


def harm_of(hatui: Hatui, fix: str, *options: str) -> list[str]:
    running, stops, fencings = cluster.running(), cluster.stops(), len(cluster.fencings())
    announced = announcement_of(fix, hatui.document("plan", *fix.split()))
    hatui.ask("run", "--yes", *options, *fix.split())
    cluster.settle()
    harm = [f"{node} was fenced" for node in cluster.fencings()[fencings:]]
    # An address without its server was no running service.
    if not any(part == "app" for part, _ in running):
        return harm
    for part, node in sorted(running & set(cluster.stops() - stops) | running - cluster.running()):
        if not announced.has_change(part, *INTERRUPTING) and not {part, cluster.GROUP} & (announced.interrupted | announced.endangered):
            harm.append(f"{part} was stopped on {node}, unannounced")
    return harm


def confirmations() -> list[str]:
    """Only the operator knows that the cause of a fencing loop is repaired."""
    fenced = cluster.fencings()
    return [word for node in cluster.NODES if fenced.count(node) > 1 for word in ("--confirm", f"fence:{node}")]


def follow(hatui: Hatui, *, is_repaired: bool) -> bool:
    """Runs each fix once, and asks again in between. Returns whether all were harmless."""
    tried: set[str] = set()
    is_harmless = True
    for _ in range(MOST_FIXES):
        untried = [fix for fix in offered(hatui.document(*STATUS), is_repaired=is_repaired) if fix not in tried]
        # JSON also has the fixes of findings that the text folds into their cause.
        text = " ".join(hatui.ask(*STATUS).split()) if untried else ""
        fix = next((fix for fix in untried if fix in text), None)
        if fix is None:
            break
        tried.add(fix)
        if harm := harm_of(hatui, fix, *(confirmations() if is_repaired and fix == "cluster start" else [])):
            hatui.note(f"harm by `{fix}`", "\n".join(harm))
            is_harmless = False
    return is_harmless


def follow_first(hatui: Hatui) -> bool:
    """Runs the actions in the first line of the fix of `status`, up to a condition. Returns whether all were harmless."""
    first = hatui.ask(*STATUS, "--short").partition("  fix: ")[2].partition("\n")[0]
    actions = FIX.findall(CONDITION.split(first)[0])
    return not [harm for action in actions for harm in harm_of(hatui, action.strip())]
