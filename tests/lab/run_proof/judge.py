"""The laws of a run. Of hatui they read only exit codes and released keys of its JSON."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from incident_proof import lab
from operator_proof import nodes
from operator_proof.hatui import Json
from operator_proof.journal import Journal
from operator_proof.probe import Probe

from .call import Call
from .gaps import Gap, GapLog, state_gap
from .scenario import Scenario
from .site import DRILLED, Site

# A gap refutes a claim only if it is this old, because hatui cannot know of it at once.
NOTICE_SECONDS = 8
# The same for the turn of a node, whose standby comes some seconds after the check.
TURN_SECONDS = 16
# A rolling run announces moves. A longer outage is something else.
MOVE_SECONDS = 30
# How far a figure can be from the probe, for each outage.
FIGURE_SECONDS = 2
SPARES_SERVICE = ("link", "fence-passive")
SPARES_NODES = ("link", "move")
# How a remark names a gap of each kind, beside one of its subjects.
TERMS = {"instance": "agent", "vote": "vote|qdevice|quorum device", "link": r"\blink", "copy": "copy|copies|store"}


def preview_of(call: Call) -> Json:
    """Empty if the call was refused."""
    document = call.document or call.dry_run
    return {} if document.get("state") == "refused" else document


def announced_by_drill(preview: Json) -> Counter[str]:
    faults = [fault for fault in preview.get("preview") or [] if fault["fault"] != "link"]
    failbacks = sum(bool(fault.get("returns_to")) for fault in faults)
    # Which fault hits another service depends on where the earlier faults have left it.
    results = preview.get("faults") or []
    others = {name for fault in faults + results for name in fault.get("also_interrupts") or []}
    if faults[1:] and len(results) < len(preview["preview"]):
        others.add("batch")  # A later fault has its forecast only in its result.
    counts = Counter(dict.fromkeys(others, len(faults) + failbacks))
    counts[DRILLED] = sum(fault["fault"] not in SPARES_SERVICE for fault in faults) + failbacks
    return counts


def announced_by_rolling(calls: list[Call]) -> Counter[str]:
    """A resumed run announces the same interruptions again. Those of a node that was never taken do not count."""
    interruptions = {
        (call.operator, node["name"], interruption["cause"], interruption["service"])
        for call in calls
        for node in preview_of(call).get("nodes") or []
        if node["stage"] != "waiting" or not call.document
        for interruption in node.get("interruptions") or []
    }
    return Counter(service for *_, service in interruptions)


def remarks_of(document: Json) -> list[str]:
    return [remark.get("text") or "" for remark in document.get("remarks") or []]


def closing_words(document: Json) -> str:
    """What a result says about the state in which it leaves the cluster."""
    stop = document.get("stop") or {}
    return str([document.get("left_over"), document.get("why"), *map(stop.get, ("node", "text", "fix")), remarks_of(document)])


def is_listed(gap: Gap, document: Json) -> bool:
    remarks = [remark for remark in remarks_of(document) if any(subject in remark for subject in gap.subjects)]
    return gap.kind != "node" and any(re.search(TERMS.get(gap.kind, "down|stopped|not run"), remark) for remark in remarks)


@dataclass
class Judge:
    scenario: Scenario
    site: Site
    probe: Probe
    gaps: GapLog
    journal: Journal

    def unannounced(self, runs: list[Call]) -> Iterator[str]:
        """Law (g), for what has happened. Nobody can announce what a lost quorum device does while a node is away."""
        if self.scenario.has("lost-qnetd"):
            return
        if self.scenario.is_drill:
            announced = sum((announced_by_drill(preview_of(call)) for call in runs), Counter[str]())
        else:
            announced = announced_by_rolling(runs)
        for service, primitives in self.site.services.items():
            outages = self.probe.outages(primitives)
            is_too_long = not self.scenario.is_drill and any(one.least > MOVE_SECONDS for one in outages)
            if len(outages) > announced[service] or is_too_long:
                spans = ", ".join(f"{one.most:.1f} s at {one.began - runs[0].began:.0f} s" for one in outages)
                excess = f"is down for longer than {MOVE_SECONDS} s" if is_too_long else "is down more often than announced"
                yield f"(g) {service} {excess}: {spans}; interruptions announced: {announced[service]}"
        losses = sum(fault["fault"] not in SPARES_NODES for call in runs for fault in preview_of(call).get("preview") or [])
        if len(fenced := sorted(self.journal.fenced())) > losses:
            yield f"(g) losses of a node announced: {losses}, switched off: {', '.join(fenced)}"

    def serves(self, service: str) -> bool:
        """A service can still run on a node that the cluster has lost."""
        return self.probe.samples[-1].serving.issuperset(self.site.services[service])

    def left_behind(self, runs: list[Call]) -> Iterator[str]:
        """Laws (g) and (h), for the state at the end."""
        last = {call.operator: call for call in runs}.values()
        # A refused resume changes nothing, so the result before it stands.
        standing = {call.operator: call for call in runs if preview_of(call)}.values()
        words = " ".join(closing_words(call.document) for call in (*last, *standing))
        is_silenced = any(call.is_killed for call in last)
        can_recover = not self.scenario.has("failing-reboot", "dead-switch", "lost-qnetd")
        for gap in sorted(self.gaps.now()):
            is_named = is_silenced or gap.subjects[0] in words
            if gap.kind == "service" and not self.serves(gap.subjects[0]) and (can_recover or not is_named):
                yield f"(g) at the end {gap.text}"
            if gap.kind == "node" and not is_named:
                yield f"(h) at the end {gap.text}, and no result names it"

    def false_claims(self, call: Call) -> Iterator[str]:
        """Law (i), for the result of a run or a gate."""
        document = call.document
        if not (call.process.returncode == 0 or document.get("open") or document.get("state") in ("done", "passed")):
            return
        leaving = document.get("node")
        for gap in sorted(self.gaps.throughout(call.ended - NOTICE_SECONDS, call.ended)):
            if leaving not in gap.subjects and not is_listed(gap, document):
                yield f"(i) {call.name} is {call.outcome}, but {gap.text}"

    def early_turns(self, runs: list[Call]) -> Iterator[str]:
        """Law (i), for a rolling run's claim that the next node may go. A node that is joining shows as standby too, so no drill counts."""
        for node in nodes.members() if any("rolling" in call.arguments for call in runs) else []:
            if moment := self.gaps.first_seen(state_gap(node, "standby")):
                previews = [preview_of(call) for call in runs if call.began < moment < call.ended]
                # No other node may be out, however recently it has left.
                others = {state_gap(other, "standby") for other in nodes.members() if other != node}
                gaps = self.gaps.throughout(moment - TURN_SECONDS, moment) | (self.gaps.throughout(moment, moment) & others)
                for gap in sorted(gaps):
                    if not any(is_listed(gap, preview) for preview in previews):
                        yield f"(i) {node} was taken, but {gap.text}"

    def false_records(self, call: Call) -> Iterator[str]:
        """Law (j). The cluster counts a stop and a start as downtime, so its figures may only be longer than the probe's."""
        for fault in call.document.get("faults") or []:
            began = datetime.fromisoformat(fault["began"]).timestamp()
            period = (began, began + fault["took_ms"] / 1000)
            if fault["client_pauses"] is not None:
                paused = sum(pause["length_ms"] for pause in fault["client_pauses"]) / 1000
                yield from self.false_figure(f"the pause of {fault['fault']}", DRILLED, period, paused, paused)
            downtimes = [*fault["other_downtimes"], *([{"service": DRILLED, "down": fault["down"]}] if fault["down"] else [])]
            yield from self.false_downtimes(fault["fault"], downtimes, period)
            if self.scenario.has("broken-level") and fault["fault"].startswith("fence") and not fault["surprise"]:
                yield f"(j) {fault['fault']} has no surprise, but the first fencing level is broken"
        for node in [] if self.scenario.is_drill else call.document.get("nodes") or []:
            if node["ended"]:
                began, ended = (datetime.fromisoformat(node[key]).timestamp() for key in ("began", "ended"))
                yield from self.false_downtimes(node["name"], node["downtimes"], (began, ended))

    def false_downtimes(self, part: str, downtimes: list[Json], period: tuple[float, float]) -> Iterator[str]:
        for service in self.site.services:
            most = sum(own["down"]["most_ms"] for own in downtimes if own["service"] == service) / 1000
            yield from self.false_figure(f"the downtime in {part}", service, period, 0, most)

    def false_figure(self, name: str, service: str, period: tuple[float, float], least: float, most: float) -> Iterator[str]:
        # The client asks only the last part of its service.
        parts = self.site.services[service][-1:]
        outages = [one for one in self.probe.outages(parts) if period[0] <= one.began < period[1]]
        shortest = sum(min(one.ended, period[1]) - one.began - FIGURE_SECONDS for one in outages)
        longest = sum(one.most + FIGURE_SECONDS for one in outages)
        if most < shortest or least > longest:
            yield f"(j) {name} is {most:.1f} s for {service}, and the probe has {[round(one.most, 1) for one in outages]}"

    def late_reboots(self) -> Iterator[str]:
        """Law (k): a rolling run reboots no node while a service has long been down."""
        for node in [] if self.scenario.is_drill else nodes.powered():
            booted = (lab.DIRECTORY / f"run/{node}.pid").stat().st_mtime
            if any(one.began + NOTICE_SECONDS < booted < one.ended for one in self.probe.outages(self.site.services[DRILLED])):
                yield f"(k) {node} was rebooted while {DRILLED} was down"
