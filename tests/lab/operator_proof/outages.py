"""Law (f): compares the outages that hatui shows and stores with the power log and the probe."""

import re
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from pathlib import Path

from .laws import Breach, Law
from .monitor import FOLDER, INTERVAL_SECONDS, Monitor, Stored, shown_on, stored_in
from .probe import Outage
from .steps import Step
from .truth import Truth

# An agent acts before Pacemaker records the result, and hatui reads that still later.
TOLERANCE_SECONDS = 3
# The time that the monitor gets to catch up with a settled cluster.
CATCH_UP_SECONDS = 20
LOSS = re.compile(r"(ha-node-\d) (?:lost|fenced)")


@dataclass
class OutageJudge:
    """It judges one episode, because an outage can last for several steps."""

    monitor: Monitor
    operator_folder: Path
    truths: list[Truth] = field(default_factory=list)
    reported: set[str] = field(default_factory=set)

    def judge(self, step: Step, began: float, truth: Truth) -> list[Breach]:
        self.truths.append(truth)
        deadline = time.monotonic() + CATCH_UP_SECONDS
        while True:
            found = dict([*self.false_claims(), *self.omissions(step, began, truth)])
            new = {subject: text for subject, text in found.items() if subject not in self.reported}
            if not new or time.monotonic() > deadline:
                self.reported.update(new)
                return [Breach(Law.MEASURED, f"{subject} {text}") for subject, text in new.items()]
            time.sleep(INTERVAL_SECONDS)

    def members(self, service: str) -> list[str]:
        """Empty unless the probe knows all of them."""
        members = {name for truth in self.truths for state in (truth.before, truth.after) for name in state.members(service)}
        return sorted(members) if members <= self.monitor.probe.signs.keys() else []

    def outages(self, service: str) -> list[Outage]:
        return self.monitor.probe.outages(self.members(service))

    def false_claims(self) -> Iterator[tuple[str, str]]:
        screen = self.monitor.look()
        if not screen:
            yield "the monitor", "has ended"
        stored = stored_in(FOLDER) + stored_in(self.operator_folder)
        lost = {node for truth in self.truths for node in truth.lost}
        for source, texts in (("shown", [screen]), ("stored", [record.title for record in stored])):
            for node in set(LOSS.findall("\n".join(texts))) - lost:
                yield f"{node} is {source} as lost", f"in place of {sorted(lost) or 'no node'}"
        for record in stored:
            if record.service:
                outages = [outage for outage in self.outages(record.service) if overlaps(outage, record)]
                yield from self.exaggerations("stored", {record.service: outages}, record.least)
        for shown in shown_on(screen):
            yield from self.exaggerations("shown", {name: self.outages(name) for name in shown.services}, shown.least)
            if not shown.is_recovered and self.is_restored and all(map(self.members, shown.services)):
                yield f"{', '.join(shown.services)} is shown as down", "although all serves"
        for shown, at in self.monitor.recoveries.items():
            for name in shown.services:
                if any(one.began + TOLERANCE_SECONDS < at < one.ended - TOLERANCE_SECONDS for one in self.outages(name)):
                    yield f"{name} was shown as recovered", "in the middle of its outage"

    @property
    def is_restored(self) -> bool:
        """Whether all serves again. Until then an outage need not be over for hatui."""
        after = self.truths[-1].after
        return all(map(after.serving, self.truths[0].before.primitives | after.primitives))

    def exaggerations(self, source: str, outages: dict[str, list[Outage]], least: float) -> Iterator[tuple[str, str]]:
        """`least` is hatui's lower bound for the longest downtime of these services."""
        for service, own in outages.items():
            members = self.members(service)
            # A restart can be shorter than the interval of the probe.
            if members and not own and not any(truth.was_interrupted(name) for truth in self.truths for name in members):
                yield f"{service} is {source} as interrupted", "although it served throughout"
        most = max(sum(outage.most for outage in own) for own in outages.values())
        if all(map(self.members, outages)) and least > most + TOLERANCE_SECONDS:
            yield f"the downtime of {', '.join(outages)} is {source}", f"as at least {least:.1f} s, but was at most {most:.1f} s"

    def omissions(self, step: Step, began: float, truth: Truth) -> Iterator[tuple[str, str]]:
        """Only of outages within the step: no monitor of Pacemaker need have seen the start of a longer one."""
        outages = {name: outage for name in truth.primitives for outage in self.longest(name, began)}
        if not outages or not self.is_restored or not truth.is_settled:
            return
        name = max(outages, key=lambda name: outages[name].least)
        outage = outages[name]
        stored = [record for record in stored_in(FOLDER) if record.service and overlaps(outage, record)]
        subject = f"the outage of {name} in step {len(self.truths)}"
        if outage.least > sum(record.most for record in stored) + TOLERANCE_SECONDS:
            figures = ", ".join(f"at most {record.most:.1f} s" for record in stored)
            yield subject, f"took {outage.least:.1f} s; stored: {figures or 'nothing'}"
        elif stored and step.is_event and truth.lost and not any(LOSS.search(record.title) for record in stored):
            yield subject, f"came from the loss of {sorted(truth.lost)}; stored: {[record.title for record in stored]}"

    def longest(self, primitive: str, since: float) -> list[Outage]:
        outages = [outage for outage in self.outages(primitive) if outage.began > since and outage.is_over]
        return sorted(outages, key=lambda outage: outage.least)[-1:]


def overlaps(outage: Outage, record: Stored) -> bool:
    return outage.began - TOLERANCE_SECONDS < record.ended and record.began < outage.ended + TOLERANCE_SECONDS
