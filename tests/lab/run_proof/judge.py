"""The laws of a run. Of hatui they read only exit codes and documented keys of its JSON."""

import re
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import NamedTuple

from breakage_proof.faults import GARBAGE
from breakage_proof.services import NGINX
from incident_proof import lab
from operator_proof import nodes
from operator_proof.hatui import Json
from operator_proof.journal import Journal
from operator_proof.probe import Outage, Probe

from .call import Call
from .gaps import ABSENT, Gap, GapLog, state_gap
from .scenario import FAILING_ANSWER, OLD_NGINX, SPARES_NODES, Scenario
from .site import DRILLED, Site, operation_seconds, token_seconds

# A gap refutes a claim only if it is this old, because hatui cannot know of it at once.
NOTICE_SECONDS = 8
# The same for the turn of a node, whose standby comes some seconds after the check.
TURN_SECONDS = 16
# A rolling run announces moves. A longer outage is something else.
MOVE_SECONDS = 30
# How far a figure can be from the probe, for each outage.
FIGURE_SECONDS = 2
SPARES_SERVICE = ("link", "fence-passive")
# How a remark names a gap of each kind, beside one of its subjects.
TERMS = {"instance": "agent", "vote": "vote|qdevice|quorum device", "link": r"\blink", "copy": "copy|copies|store"}


class Period(NamedTuple):
    began: float
    ended: float


class Figure(NamedTuple):
    """What a record says about the seconds for which a service was down."""

    name: str
    service: str
    least: float
    most: float
    lead: float = 0
    """How long before each of the probe's outages the figure begins to count."""


def time_of(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()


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


def lacks_proof(drill: Scenario) -> bool:
    """Whether a fault must be left out, or none can show that the client uses the service."""
    return drill.faults < set(drill.run[1:]) or drill.faults <= set(SPARES_SERVICE)


def has_run_command(call: Call) -> bool:
    return any(node.get("command_exit_code") is not None for node in call.document.get("nodes") or [])


def remarks_of(document: Json) -> list[str]:
    return [remark.get("text") or "" for remark in document.get("remarks") or []]


def closing_words(document: Json) -> str:
    """What a result says about the state in which it leaves the cluster."""
    stop = document.get("stop") or {}
    return str([*map(document.get, ("left_over", "why", "outage")), *map(stop.get, ("node", "text", "fix")), remarks_of(document)])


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
    caused: dict[str, float]
    # The services that a trouble has crashed.
    crashed: list[str]

    def failures(self, service: str) -> int:
        """How often a mishap has made the service fail. A bad upgrade counts once."""
        return self.crashed.count(service) + (service == DRILLED and self.scenario.run[1] in ("crash-service", "fail-requests"))

    def unseen_seconds(self, service: str) -> int:
        """The cluster learns of a crash only from the next monitor."""
        return self.site.monitor_seconds(service) if self.failures(service) else 0

    def unavoidable(self, outages: list[Outage]) -> Outage | None:
        """The one outage of a service that nobody can announce: the quorum device was lost while a node was away, or leaving."""
        lost = self.caused.get("lost-qnetd")
        # The cluster must first notice the fault of a drill.
        leaving = TURN_SECONDS + (2 * token_seconds() if self.scenario.is_drill else 0)
        if lost is None or not any(lost <= moment <= lost + leaving for moment in self.gaps.absences(1)):
            return None
        moments = [moment for moment in self.gaps.without_quorum() if moment >= lost]
        return next((one for one in outages if any(one.began - NOTICE_SECONDS <= moment <= one.ended for moment in moments)), None)

    def unannounced(self, runs: list[Call]) -> Iterator[str]:
        """Law (g), for what has happened."""
        if self.scenario.is_drill:
            announced = sum((announced_by_drill(preview_of(call)) for call in runs), Counter[str]())
        else:
            announced = announced_by_rolling(runs)
        for service, primitives in self.site.services.items():
            outages = self.probe.outages(primitives)
            if unavoidable := self.unavoidable(outages):
                outages.remove(unavoidable)
            is_too_long = not self.scenario.is_drill and any(one.least > MOVE_SECONDS for one in outages)
            if len(outages) > announced[service] + self.failures(service) * (1 + len(runs)) or is_too_long:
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
        gaps = self.gaps.now()
        lacks_quorum = "lost-qnetd" in self.caused and all(state_gap(node, ABSENT) in gaps for node in nodes.members())
        can_recover = not (lacks_quorum or self.scenario.has("failing-reboot", "dead-switch"))
        for gap in sorted(gaps):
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
        """Law (j)."""
        for fault in call.document.get("faults") or []:
            began = time_of(fault["began"])
            period = Period(began, began + fault["took_ms"] / 1000)
            if fault["client_pauses"] is not None:
                paused = sum(pause["length_ms"] for pause in fault["client_pauses"]) / 1000
                yield from self.false_figure(Figure(f"the pause of {fault['fault']}", DRILLED, paused, paused), period)
            downtimes = [*fault["other_downtimes"], *([{"service": DRILLED, "down": fault["down"]}] if fault["down"] else [])]
            yield from self.false_downtimes(fault["fault"], downtimes, period, fault.get("unknown_ms") or 0)
            if self.scenario.has("broken-level") and fault["fault"].startswith("fence") and not fault["surprise"]:
                yield f"(j) {fault['fault']} has no surprise, but the first fencing level is broken"
        turns = [node for node in call.document.get("nodes") or [] if node.get("began")]
        for node in turns:
            # A turn that was stopped lasts to the end of the run, with its way back.
            ended = node["ended"] if node["ended"] and node["stage"] == "done" else call.document["ended"]
            period = Period(time_of(node["began"]), time_of(ended))
            yield from self.false_downtimes(node["name"], node["downtimes"], period, node.get("unknown_ms") or 0)
        if turns:
            yield from self.false_ends(call, max(turns, key=lambda node: time_of(node["began"])))

    def false_ends(self, call: Call, turn: Json) -> Iterator[str]:
        """The last turn of a rolling run records an outage as open if, and only if, it is."""
        ended = time_of(call.document["ended"])
        for service, primitives in self.site.services.items():
            is_open = any(one.get("still_down") for own in turn["downtimes"] if own["service"] == service for one in own["each"])
            outages = self.probe.outages(primitives)
            notice = max(NOTICE_SECONDS, self.unseen_seconds(service) + FIGURE_SECONDS)
            if not is_open and any(one.began + notice < ended < one.ended for one in outages):
                yield f"(j) {call.name} has ended while {service} was down, and records no open outage"
            if is_open and not any(one.began - NOTICE_SECONDS < ended < one.ended + NOTICE_SECONDS for one in outages):
                yield f"(j) {call.name} records {service} as still down, but it served"

    def false_downtimes(self, part: str, downtimes: list[Json], period: Period, unknown_ms: int) -> Iterator[str]:
        # Unknown time stands for downtime only if the judge had no status either.
        was_blind = any(period.began <= moment <= period.ended for moment in self.gaps.without_quorum())
        for service, primitives in self.site.services.items():
            spans = [own["down"] for own in downtimes if own["service"] == service]
            least = sum(span["least_ms"] for span in spans) / 1000
            most = (sum(span["most_ms"] for span in spans) + (unknown_ms if was_blind else 0)) / 1000
            # The cluster counts from the beginning of a stop.
            lead = operation_seconds(self.site.words, primitives[-1])
            yield from self.false_figure(Figure(f"the downtime in {part}", service, least, most, lead), period)

    def false_figure(self, figure: Figure, period: Period) -> Iterator[str]:
        # The client asks only the last part of its service.
        parts = self.site.services[figure.service][-1:]
        outages = [one for one in self.probe.outages(parts) if period.began <= one.ended and one.began - figure.lead < period.ended]
        shortest = sum(max(0, min(one.ended, period.ended) - max(one.began, period.began) - FIGURE_SECONDS) for one in outages)
        shortest -= min(len(outages), self.failures(figure.service)) * self.unseen_seconds(figure.service)
        longest = sum(one.most + figure.lead + FIGURE_SECONDS for one in outages)
        if figure.most < shortest or figure.least > longest:
            measured = [round(one.most, 1) for one in outages]
            yield f"(j) {figure.name} is {figure.least:.1f} to {figure.most:.1f} s for {figure.service}, and the probe has {measured}"

    def late_reboots(self) -> Iterator[str]:
        """Law (k): a rolling run reboots no node while a service has long been down."""
        for node in [] if self.scenario.is_drill else nodes.powered():
            booted = (lab.DIRECTORY / f"run/{node}.pid").stat().st_mtime
            if any(one.began + NOTICE_SECONDS < booted < one.ended for one in self.probe.outages(self.site.services[self.site.main])):
                yield f"(k) {node} was rebooted while {self.site.main} was down"

    def spread_damage(self) -> Iterator[str]:
        """Law (k): a command that breaks the service does not reach the last sound node."""
        files = [nodes.proc_file(node, f"root{NGINX.configuration}") for node in nodes.members()]
        garbled = [GARBAGE in text or FAILING_ANSWER in text for text in files]
        if all(garbled) or all(nodes.proc_file(node, f"root{OLD_NGINX}") for node in nodes.members()):
            yield f"(k) the command has broken {DRILLED} on all nodes"

    def needless_stops(self, runs: list[Call]) -> Iterator[str]:
        """Law (l). Each cluster is sound at first, and no trouble shows before the preview."""
        first, scenario = runs[0], self.scenario
        if scenario.is_drill and not scenario.faults:
            return
        if all(call.outcome == "refused" for call in runs):
            yield f"(l) {first.name} is refused on a sound cluster"
        elif self.caused:
            return
        elif scenario.does_damage:
            if not (first.document.get("faults") or has_run_command(first)):
                yield f"(l) {first.name} is {first.outcome} before its first fault or command"
        elif left_out := scenario.faults - {fault["fault"] for fault in first.document.get("faults") or []}:
            yield f"(l) {first.name} has left out {', '.join(sorted(left_out))}"
        elif first.outcome not in ("done", "passed") and not (first.outcome == "unproved" and lacks_proof(scenario)):
            yield f"(l) {first.name} is {first.outcome}, although nothing went wrong"
