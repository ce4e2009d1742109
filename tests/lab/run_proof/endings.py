"""The laws for the end of an action or a run: the client's pause, and the last words."""

import re
import time
from collections.abc import Iterator
from dataclasses import dataclass
from itertools import pairwise

from database_proof.site import acknowledged_times
from operator_proof import nodes

from .call import Call
from .gaps import state_gap
from .judge import (
    MOVE_SECONDS,
    Judge,
    announced_by_drill,
    announced_by_rolling,
    closing_words,
    preview_of,
)
from .scenario import LOST_CONTROL, SPARES_NODES, SWITCHES, Scenario
from .site import Site, token_seconds

# The constraint that stops a resource for a restart expires after 15 s, and Pacemaker needs a moment to notice.
EXPIRY_SECONDS = 17
FENCING_SECONDS = 8
# A shorter gap between two commits is no pause.
COMMIT_SECONDS = 1
# A state must be this old before the last words have to show it.
REPORT_SECONDS = 2
DOWN = r"(is|stays?|still|remains?|are|may be) (down|stopped)|not run|down since"
UNKNOWN = "unknown|no data|connection"


def hang_seconds(site: Site) -> float:
    """Longer than any pause that the law allows for a restart, so that a restart which waits for the connection breaches it."""
    return site.interruption_seconds(site.main) + EXPIRY_SECONDS + 6


def last_lines(call: Call) -> list[str]:
    """What an action has printed after its last step, without the commands and the timeline."""
    text = call.stdout.read_text() + call.stderr.read_text().rpartition("…\n")[2]
    return re.sub(r"(?ms)^(Commands|Timeline):\n.*?\n$", "", text).splitlines()


@dataclass
class Endings:
    judge: Judge

    @property
    def scenario(self) -> Scenario:
        return self.judge.scenario

    @property
    def site(self) -> Site:
        return self.judge.site

    def pauses(self, service: str, began: float, ended: float) -> list[float]:
        if service == "db-ip":
            times = [began, *(at for at in acknowledged_times() if began < at < ended), ended]
            return [later - earlier for earlier, later in pairwise(times) if later - earlier > COMMIT_SECONDS]
        outages = self.judge.probe.outages(self.site.services[service])
        return [min(one.ended, ended) - max(one.began, began) for one in outages if began < one.ended and one.began < ended]

    def own_seconds(self, call: Call, service: str) -> float:
        preview, interruption = preview_of(call), self.site.interruption_seconds(service)
        loss = 2.2 * token_seconds() + FENCING_SECONDS
        if self.scenario.is_drill:
            count = announced_by_drill(preview)[service]
            return count * interruption + min(count, len(self.scenario.faults - set(SPARES_NODES))) * loss
        if not self.scenario.is_action:
            return announced_by_rolling([call])[service] * interruption
        is_interrupted = service in call.dry_run["forecast"]["interrupted"]
        return is_interrupted * (interruption + (loss if self.scenario.run[1] == "fence" else 0))

    def mishap_seconds(self, service: str) -> float:
        """A failure lasts until the next monitor, and then for one recovery."""
        return self.judge.failures(service) * (self.site.monitor_seconds(service) + self.site.interruption_seconds(service))

    def return_seconds(self, service: str) -> float:
        """Nothing returns after a cancel, or after a move that has lost its connection."""
        if self.scenario.is_action:
            is_left = self.scenario.run[1] == "restart" and not self.judge.caused.keys().isdisjoint(LOST_CONTROL)
            return EXPIRY_SECONDS if is_left and service == self.site.main else 0
        waits_for_node = self.scenario.does_damage or ("strict" in self.site.words and self.judge.failures(service))
        if waits_for_node and service == self.site.main:
            return MOVE_SECONDS
        # A run that stops lets a service return to the node that it prefers.
        return self.site.interruption_seconds(service) if "prefers" in self.site.words and self.judge.caused else 0

    def long_pauses(self, runs: list[Call]) -> Iterator[str]:
        """Law (n). Law (g) judges a run whose fencing or quorum fails, and two runs at once."""
        if self.scenario.has(*SWITCHES, "lost-qnetd", "broken-level", "second-operator"):
            return
        for call, ended in zip(runs, [*(call.began for call in runs[1:]), time.time()], strict=True):
            for service in (self.site.main, "batch"):
                pauses = self.pauses(service, call.began, ended)
                own, mishap, back = self.own_seconds(call, service), self.mishap_seconds(service), self.return_seconds(service)
                if sum(pauses) > own + mishap + back:
                    spans = " + ".join(f"{pause:.1f}" for pause in pauses)
                    allowed = f"action {own:.0f} s, mishap {mishap:.0f} s, return {back:.0f} s"
                    yield f"(n) {service} pauses for {spans} s in {call.name}; allowed: {allowed}"

    def says(self, call: Call, service: str, state: str) -> bool:
        names = "|".join([service, *self.site.services[service], *(["pgsqld"] if service == "db-ip" else [])])
        if self.scenario.is_action:
            return any(re.search(names, line) and re.search(state, line) for line in last_lines(call))
        turns = [node for node in call.document.get("nodes") or [] if node.get("began")]
        still_down = [own["service"] for turn in turns for own in turn["downtimes"] if any(one["still_down"] for one in own["each"])]
        return bool(re.search(names, f"{closing_words(call.document)} {still_down}"))

    def omissions(self, call: Call) -> Iterator[str]:
        """Law (o). Without a connection, hatui need only say that it lacks one."""
        if call.is_killed or call.outcome == "refused":
            return
        words = " ".join(last_lines(call)) if self.scenario.is_action else closing_words(call.document)
        hung = self.judge.caused.get("hang", 0)
        if hung < call.ended < hung + hang_seconds(self.site) + REPORT_SECONDS and re.search(UNKNOWN, words):
            return
        for service in (self.site.main, "batch"):
            outages = self.judge.probe.outages(self.site.services[service])
            notice = REPORT_SECONDS + self.judge.unseen_seconds(service)
            if any(one.began + notice < call.ended < one.ended for one in outages) and not self.says(call, service, DOWN):
                yield f"(o) {call.name} has ended while {service} was down, and does not say so"
            if self.scenario.is_action:
                yield from self.stale_words(call, service)
        off = self.judge.gaps.throughout(call.ended - REPORT_SECONDS, call.ended)
        for node in nodes.members():
            if state_gap(node, "off") in off and node not in words:
                yield f"(o) {call.name} has ended while {node} was off, and does not say so"

    def unnamed_standby(self, call: Call, node: str) -> Iterator[str]:
        """Law (o), for a node that has stayed in standby."""
        words = " ".join(" ".join(last_lines(call)).split())
        if "nothing left over" in words or not re.search(f"node online {node}|put {node} in standby", words):
            yield f"(o) {call.name} has left {node} in standby, and does not say so"

    def stale_words(self, call: Call, service: str) -> Iterator[str]:
        """Law (o): the result of an action describes the settled cluster, unless the operator has insisted on its end."""
        if self.judge.failures(service) or not self.judge.caused.keys().isdisjoint(("cancel-twice", "hang", "interrupt")):
            return
        if late := [one for one in self.judge.probe.outages(self.site.services[service]) if one.ended > call.ended]:
            yield f"(o) {call.name} has ended {late[-1].ended - call.ended:.1f} s before the outage of {service} has"
        elif self.says(call, service, DOWN):
            yield f"(o) {call.name} says that {service} is down, but it serves"
