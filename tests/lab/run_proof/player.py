"""Plays one scenario: the run, its troubles, a resume, and the gates."""

import math
import re
import threading
import time
from pathlib import Path

from incident_proof import lab
from operator_proof import nodes
from operator_proof.journal import Journal
from operator_proof.probe import Probe

from .call import Call, release_together
from .gaps import GapLog, read_gaps
from .judge import Judge
from .scenario import COMMANDS, STEPS, SWITCHES, Scenario, Trouble
from .site import DRILLED, FIRST_AGENT, Site, token_seconds

FIRST, SECOND = "first-operator", "second-operator"
POLL_SECONDS = 0.2
LIMIT_SECONDS = 180
# A call is cut short once neither its output nor the gaps have changed for this long. A drill also gets three token timeouts.
STALL_SECONDS = 20
GATE_SECONDS = 8
RESUMES = 2
# The time that the cluster gets to recover by itself after the last run.
RECOVERY_SECONDS = 45


class Player:
    def __init__(self, scenario: Scenario, site: Site, program: Path, folder: Path) -> None:
        self.scenario, self.site, self.program, self.folder = scenario, site, program, folder
        self.calls: list[Call] = []
        self.runs: list[Call] = []
        self.gates: list[Call] = []
        self.probe, self.gaps, self.journal = Probe(site.signs, site.addresses), GapLog(site), Journal()
        # The troubles that have happened, with their times.
        self.caused: dict[str, float] = {}
        self.unavoidable = 0

    def play(self) -> list[str]:
        """Returns the breaches."""
        lab.wait_for("a new lab is whole", lambda: not read_gaps(self.site))
        watchers = [threading.Thread(target=watcher.run) for watcher in (self.probe, self.gaps)]
        for watcher in watchers:
            watcher.start()
        try:
            self.operate()
            return self.judge()
        finally:
            for call in self.calls:
                call.kill()
            self.probe.is_closed.set()
            self.gaps.is_closed.set()
            for watcher in watchers:
                watcher.join()
            self.save()

    def operate(self) -> None:
        dry_run = self.wait(self.start(FIRST, "preview", self.arguments(FIRST, "--dry-run"))) if self.scenario.has("kill") else None
        first = self.begin_run(FIRST)
        first.dry_run = dry_run.document if dry_run else {}
        self.follow_with_troubles(first)
        self.ask_gates()
        if self.scenario.is_drill and first.is_killed:
            self.wait(self.start(FIRST, "abandon", ["drill", "--abandon", "--confirm", "hatui-lab"]))
        elif not self.scenario.is_drill and any(call.document.get("state") not in ("done", "refused") for call in self.runs):
            self.resume()
            self.ask_gates()

    def resume(self) -> None:
        """Like an operator who repairs nothing."""
        for _ in range(RESUMES):
            self.runs.append(self.wait(self.start(FIRST, "resume", ["cluster", "rolling", "--resume", "--yes", "--json"])))
            if self.runs[-1].outcome != "stopped":
                break

    def arguments(self, operator: str, *confirmation: str) -> list[str]:
        if self.scenario.is_drill:
            options = confirmation or ("--confirm", "hatui-lab")
            return ["drill", DRILLED, "--only", ",".join(self.scenario.run[1:]), *options, "--json", "--", *self.site.client]
        _, command, reboot = self.scenario.run
        own = [nodes.members()[-2 if operator == FIRST else -1]] if self.scenario.has("second-operator") else []
        options = confirmation or ("--yes",)
        return ["cluster", "rolling", *own, "--reboot", reboot, *options, "--json", "--", "sh", "-c", COMMANDS[command]]

    def start(self, operator: str, name: str, arguments: list[str]) -> Call:
        self.calls.append(Call(self.program, operator, arguments, self.folder / f"{len(self.calls) + 1}-{name}"))
        return self.calls[-1]

    def begin_run(self, operator: str) -> Call:
        self.runs.append(self.start(operator, self.scenario.run[0], self.arguments(operator)))
        return self.runs[-1]

    def follow_with_troubles(self, first: Call) -> None:
        """A trouble that is due after the end of the run does not happen."""
        waiting = list(self.scenario.troubles)
        begun: dict[str, float] = {}
        while self.tend():
            output = first.stderr.read_text()
            steps = [step for step, text in STEPS.items() if re.search(f"^ha-node-.*{text}", output, re.MULTILINE)]
            for step in ["", *steps] if output else []:
                begun.setdefault(step, time.time())
            for trouble in list(waiting):
                if first.is_running() and (trouble.delay is None or time.time() - begun.get(trouble.step, math.inf) >= trouble.delay):
                    waiting.remove(trouble)
                    self.cause(trouble, first)
            time.sleep(POLL_SECONDS)

    def cause(self, trouble: Trouble, first: Call) -> None:
        self.caused[trouble.name] = time.time()
        if trouble.name in SWITCHES:
            for node in nodes.members():
                lab.run("fence-fault", node, SWITCHES[trouble.name])
        elif trouble.name == "lost-qnetd":
            lab.run("qnetd", "off")
        elif trouble.name == "broken-level":
            for node in nodes.members():
                lab.shell(node, f"touch {FIRST_AGENT}.broken")
        elif trouble.name == "lost-link":
            # DRBD uses link 1. A drill cuts link 0 too, so the two together are no split.
            lab.run("link", "down", nodes.members()[0], "0")
        elif trouble.name == "second-operator":
            second = self.begin_run(SECOND)
            if trouble.delay is None:
                release_together([first, second])
        elif trouble.name == "kill":
            first.kill()
        else:
            first.process.terminate()

    def tend(self) -> bool:
        """Stops the calls that take too long. Returns whether any still runs."""
        running = [call for call in self.calls if call.is_running()]
        patience = STALL_SECONDS + (3 * token_seconds() if self.scenario.is_drill else 0)
        for call in running:
            is_stalled = time.time() - max(call.began, call.last_output, self.gaps.changed) > patience
            if call.stops or is_stalled or time.time() - call.began > LIMIT_SECONDS:
                call.stop()
        return bool(running)

    def wait(self, call: Call) -> Call:
        while self.tend():
            time.sleep(POLL_SECONDS)
        return call

    def ask_gates(self) -> None:
        gaps = self.gaps.now()
        # The cluster can least spare its soundest node.
        node = min(nodes.members(), key=lambda node: sum(node in gap.subjects for gap in gaps))
        options = ["--timeout", str(GATE_SECONDS), "--json"]
        self.gates.append(self.start(FIRST, "wait", ["cluster", "wait", *options]))
        self.gates.append(self.wait(self.start(FIRST, f"may-go-{node}", ["node", "may-go", node, *options])))

    def judge(self) -> list[str]:
        judge = Judge(self.scenario, self.site, self.probe, self.gaps, self.journal, self.caused)
        claims = [breach for call in self.runs + self.gates for breach in judge.false_claims(call)]
        records = [breach for call in self.runs for breach in judge.false_records(call)]
        deadline = max(call.ended for call in self.runs) + RECOVERY_SECONDS
        while (left := list(judge.left_behind(self.runs))) and time.time() < deadline:
            pass  # Each round waits for a new reading.
        self.unavoidable = sum(judge.unavoidable(self.probe.outages(parts)) is not None for parts in self.site.services.values())
        steps = [*judge.early_turns(self.runs), *judge.late_reboots(), *judge.spread_damage(), *judge.needless_stops(self.runs)]
        return [*judge.unannounced(self.runs), *left, *claims, *records, *steps]

    def save(self) -> None:
        began = self.runs[0].began if self.runs else 0
        events = [(call.began, f"{call.name} begins: {' '.join(call.arguments)}") for call in self.calls]
        events += [(call.ended, f"{call.name} ends: {call.outcome}") for call in self.calls if call.ended]
        for (_, before), (moment, gaps) in zip(self.gaps.readings, self.gaps.readings[1:], strict=False):
            events += [(moment, f"{'+' if gap in gaps else '-'} {gap.text}") for gap in before ^ gaps]
        for service, primitives in self.site.services.items():
            events += [(one.began, f"probe: {service} is down for {one.most:.1f} s") for one in self.probe.outages(primitives)]
        (self.folder / "timeline").write_text("".join(f"{moment - began:6.1f} s  {text}\n" for moment, text in sorted(events)))
        (self.folder / "logs").write_text(self.journal.excerpt())
