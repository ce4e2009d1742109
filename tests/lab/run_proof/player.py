"""Plays one scenario: the run, its troubles, a resume, and the gates."""

import math
import re
import shutil
import threading
import time
from collections.abc import Callable
from pathlib import Path

from breakage_proof.services import PORT
from database_proof.site import comes_true, commits_return, lost_rows
from incident_proof import lab
from operator_proof import nodes
from operator_proof.journal import Journal
from operator_proof.probe import Probe
from operator_proof.settling import settle
from operator_proof.state import read_configuration, read_state

from . import mishaps
from .call import Call, release_together
from .endings import Endings, hang_seconds
from .gaps import GapLog, read_gaps, state_gap
from .judge import Judge
from .scenario import COMMANDS, STEPS, SWITCHES, Scenario, Trouble
from .site import DRILLED, FIRST_AGENT, SERVICE_ADDRESS, Site, token_seconds

FIRST, SECOND = "first-operator", "second-operator"
POLL_SECONDS = 0.05
LIMIT_SECONDS = 180
# A call is cut short once neither its output nor the gaps have changed for this long. A drill also gets three token timeouts.
STALL_SECONDS = 20
SECOND_CANCEL_SECONDS = 0.5
LATE_CRASH_SECONDS = 2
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
        self.crashed: list[str] = []
        # The second parts of troubles, with the times at which they are due.
        self.pending: list[tuple[float, Callable[[], None]]] = []
        self.awaits_start = False
        # No call counts as stalled before this time.
        self.excused = 0.0
        self.soaking = 0.0

    def play(self) -> list[str]:
        """Returns the breaches."""
        shutil.rmtree(lab.DIRECTORY / FIRST, ignore_errors=True)
        lab.wait_for("a new lab is whole", lambda: not read_gaps(self.site))
        watchers = [threading.Thread(target=watcher.run) for watcher in (self.probe, self.gaps)]
        for watcher in watchers:
            watcher.start()
        try:
            if self.scenario.is_action:
                return self.play_action()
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

    def action_words(self) -> list[str]:
        subject = "pgsqld-clone" if "paf" in self.site.words else DRILLED
        (active,) = read_state().serving(self.site.services[self.site.main][-1])
        passive = next(node for node in nodes.members() if node != active)
        action = self.scenario.run[1]
        on_resource = {"restart": ["resource", action, subject], "move": ["resource", action, subject, passive]}
        return on_resource.get(action, ["node", action, active])

    def play_action(self) -> list[str]:
        """hatui prints the steps of an action only without `--json`, so the laws read its text."""
        words = self.action_words()
        plan = self.wait(self.start(FIRST, "plan", ["plan", *words, "--json"])).document
        if plan.get("state") != "ready":
            self.runs.append(self.calls[-1])
            return [f"(l) the action is refused on a sound cluster: {plan.get('headline')}"]
        options = ["--confirm", plan["confirm"]] if plan.get("confirm") else []
        self.runs.append(call := self.start(FIRST, "action", ["run", "--yes", *options, *words]))
        call.dry_run = plan
        self.follow_with_troubles(call)
        judge = self.new_judge()
        deadline = time.time() + RECOVERY_SECONDS
        while True:
            settle(RECOVERY_SECONDS)
            self.tend()
            down = [service for service in self.site.services if not judge.serves(service)]
            down += ["the database"] if "paf" in self.site.words and not commits_return() else []
            if not (down or self.pending) or time.time() > deadline:
                break
        breaches = [f"(g) at the end {service} is down" for service in down]
        breaches += [f"(g) {node} was fenced" for node in self.journal.fenced() if words != ["node", "fence", node]]
        if words[1] == "standby" and not call.is_killed and state_gap(words[2], "standby") in self.gaps.now():
            breaches += Endings(judge).unnamed_standby(call, words[2])
        if call.stops:
            breaches.append("(l) the action has not ended by itself")
        if "paf" in self.site.words and not down and words[1] != "fence" and (lost := lost_rows()):
            breaches.append(f"(g) {len(lost)} acknowledged rows are lost")
        return [*breaches, *Endings(judge).long_pauses(self.runs), *Endings(judge).omissions(call)]

    def operate(self) -> None:
        can_end_unheard = self.scenario.has("kill", "cancel-twice")
        dry_run = self.wait(self.start(FIRST, "preview", self.arguments(FIRST, "--dry-run"))) if can_end_unheard else None
        first = self.begin_run(FIRST)
        first.dry_run = dry_run.document if dry_run else {}
        self.follow_with_troubles(first)
        if self.crashed and not can_end_unheard:
            # A quick resume would hide that the run has left the service down.
            comes_true(lambda: self.new_judge().serves(self.site.main), RECOVERY_SECONDS)
        self.ask_gates()
        if self.scenario.is_drill and first.is_killed:
            self.wait(self.start(FIRST, "abandon", ["drill", "--abandon", "--confirm", "hatui-lab"]))
        elif not self.scenario.is_drill and any(call.document.get("state") not in ("done", "refused") for call in self.runs):
            self.resume()
            self.ask_gates()

    def resume(self) -> None:
        """Like an operator who repairs nothing, but who gives up once a resume has failed its soak time."""
        resume = ["cluster", "rolling", "--resume", "--yes", "--json", *self.client_options()]
        for _ in range(RESUMES):
            self.runs.append(self.wait(self.start(FIRST, "resume", resume)))
            if self.runs[-1].outcome != "stopped" or self.runs[-1].document["stop"]["step"] == "soak time":
                break

    def client_options(self) -> list[str]:
        """The server is not on its usual port, so in all other runs the default client gets no answer."""
        return ["--client", f"http://{SERVICE_ADDRESS}:{PORT}/"] if "fail-requests" in self.scenario.run else []

    def arguments(self, operator: str, *confirmation: str) -> list[str]:
        if self.scenario.is_drill:
            options = confirmation or ("--confirm", "hatui-lab")
            return ["drill", DRILLED, "--only", ",".join(self.scenario.run[1:]), *options, "--json", "--", *self.site.client]
        _, command, reboot = self.scenario.run
        own = [nodes.members()[-2 if operator == FIRST else -1]] if self.scenario.has("second-operator") else []
        options = confirmation or ("--yes",)
        return ["cluster", "rolling", *own, "--reboot", reboot, *options, *self.client_options(), "--json", "--", "sh", "-c", COMMANDS[command]]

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
            steps += [str(number) for number, _ in enumerate(re.findall("^ha-node-.: |…$", output, re.MULTILINE), 1)]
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
        elif trouble.name in ("cancel", "cancel-twice"):
            first.cancel()
            self.pending += [(time.time() + SECOND_CANCEL_SECONDS, first.cancel)] if trouble.name == "cancel-twice" else []
        elif trouble.name == "hang":
            mishaps.signal_sshd("hang-sshd")
            self.excused = time.time() + hang_seconds(self.site)
            self.pending.append((self.excused, lambda: mishaps.signal_sshd("unhang-sshd")))
        elif trouble.name == "hangup":
            mishaps.end_connections()
        elif trouble.name == "crash":
            # An action and a drill are busy with the main service, and a rolling run with a node.
            self.crash(self.site.main if self.scenario.run[0] == "rolling" else "batch")
        elif trouble.name == "late-crash":
            self.awaits_start = True
        else:
            first.process.terminate()

    def crash(self, service: str) -> None:
        if mishaps.crash(self.site, service):
            self.crashed.append(service)

    def continue_troubles(self) -> None:
        if self.awaits_start:
            outages = self.probe.outages(self.site.services[self.site.main])
            if starts := [one.ended for one in outages if one.is_over and one.ended > self.caused["late-crash"]]:
                self.awaits_start = False
                self.pending.append((starts[0] + LATE_CRASH_SECONDS, lambda: self.crash(self.site.main)))
        for due, continuation in list(self.pending):
            if due <= time.time():
                self.pending.remove((due, continuation))
                continuation()

    def is_soaking(self, since: float) -> bool:
        """A rolling run bans the services from the next node, and may then be silent for that long."""
        if time.time() - self.soaking > 1 and "hatui-ban-" in read_configuration():
            self.soaking = time.time()
        return time.time() - self.soaking <= 1 and time.time() - since < self.site.soak_seconds + STALL_SECONDS

    def tend(self) -> bool:
        """Stops the calls that take too long. Returns whether any still runs, or a trouble lasts."""
        self.continue_troubles()
        running = [call for call in self.calls if call.is_running()]
        patience = STALL_SECONDS + (3 * token_seconds() if self.scenario.is_drill else 0)
        soaks = self.site.soak_seconds * (len(nodes.members()) - 1) if running else 0
        for call in running:
            since = max(call.began, call.last_output, self.gaps.changed, self.excused)
            is_stalled = time.time() - since > patience and not self.is_soaking(since)
            limit = LIMIT_SECONDS + soaks + bool(self.excused) * hang_seconds(self.site)
            if call.stops or is_stalled or time.time() - call.began > limit:
                call.stop()
        return bool(running or self.pending)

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

    def new_judge(self) -> Judge:
        return Judge(self.scenario, self.site, self.probe, self.gaps, self.journal, self.caused, self.crashed)

    def judge(self) -> list[str]:
        judge = self.new_judge()
        claims = [breach for call in self.runs + self.gates for breach in judge.false_claims(call)]
        records = [breach for call in self.runs for breach in judge.false_records(call)]
        deadline = max(call.ended for call in self.runs) + RECOVERY_SECONDS
        while (left := list(judge.left_behind(self.runs))) and time.time() < deadline:
            pass  # Each round waits for a new reading.
        self.unavoidable = sum(judge.unavoidable(self.probe.outages(parts)) is not None for parts in self.site.services.values())
        steps = [*judge.early_turns(self.runs), *judge.late_reboots(), *judge.spread_damage(), *judge.needless_stops(self.runs)]
        endings = [*Endings(judge).long_pauses(self.runs), *(breach for call in self.runs for breach in Endings(judge).omissions(call))]
        return [*judge.unannounced(self.runs), *left, *claims, *records, *steps, *endings]

    def save(self) -> None:
        began = self.runs[0].began if self.runs else 0
        events = [(call.began, f"{call.name} begins: {' '.join(call.arguments)}") for call in self.calls]
        events += [(call.ended, f"{call.name} ends: {call.outcome}") for call in self.calls if call.ended]
        events += [(moment, f"trouble: {name}") for name, moment in self.caused.items()]
        for (_, before), (moment, gaps) in zip(self.gaps.readings, self.gaps.readings[1:], strict=False):
            events += [(moment, f"{'+' if gap in gaps else '-'} {gap.text}") for gap in before ^ gaps]
        for service, primitives in self.site.services.items():
            events += [(one.began, f"probe: {service} is down for {one.most:.1f} s") for one in self.probe.outages(primitives)]
        (self.folder / "timeline").write_text("".join(f"{moment - began:6.1f} s  {text}\n" for moment, text in sorted(events)))
        (self.folder / "logs").write_text(self.journal.excerpt())
