"""Plays episodes, and has each step judged."""

import time
from collections.abc import Iterable
from dataclasses import dataclass, field, replace

from . import nodes
from .baseline import Baseline
from .events import EVENTS, QUESTIONS
from .hatui import Action, Answer, Hatui
from .journal import Journal
from .laws import judge_action, judge_what_if
from .records import Records
from .report import Played, Report
from .settling import settle
from .state import State, read_configuration, read_state
from .steps import Episode, Mark, Step
from .truth import Truth


@dataclass
class Player:
    hatui: Hatui
    baseline: Baseline
    report: Report
    most_steps: int
    most_seconds: float
    records: Records = field(default_factory=Records)

    @property
    def is_over(self) -> bool:
        return len(self.report.steps) >= self.most_steps or self.report.seconds > self.most_seconds

    def play(self, episodes: Iterable[Episode]) -> None:
        for episode in episodes:
            if self.is_over:
                return
            self.play_episode(episode)

    def play_episode(self, episode: Episode) -> None:
        began = time.monotonic()
        state = self.baseline.restore()
        self.hatui.forget()
        self.records.acknowledged.clear()
        (active,) = state.serving("store")
        (passive,) = set(nodes.NODES) - {active}
        print(f"--- {time.monotonic() - began:5.1f} s   sound, active on {active}", flush=True)
        for count, step in enumerate(episode, start=1):
            played = self.play_step(replace(step, command=step.command.format(active=active, passive=passive)), state)
            self.report.add(episode[:count], played)
            state = played.truth.after
            if self.is_over or not played.truth.is_settled or not all(map(nodes.has_own_address, state.powered)):
                return

    def play_step(self, step: Step, before: State) -> Played:
        began = time.monotonic()
        known_answers = len(self.hatui.answers)
        self.records.write(before)
        cib = nodes.ask_cluster("cibadmin -Q") or ""
        configuration = read_configuration()
        journal = Journal()
        if step.command == "fix":
            step = replace(step, command=self.printed_fix() or "fix")
        said = self.perform(step, before)
        afterwards = Journal()
        settled = settle()
        after = settled or read_state()
        truth = Truth(
            before=before,
            after=after,
            is_settled=settled is not None,
            is_edited=read_configuration() != configuration,
            operations=journal.operations(),
            late_operations=afterwards.operations(),
            failures=journal.failures(),
            fenced=journal.fenced(),
            lost_records=self.records.take_lost(after),
        )
        breaches = []
        if isinstance(said, Action):
            breaches = judge_action(step, said, truth)
        elif said:
            breaches = list(judge_what_if(said, truth))
        log = journal.excerpt() if breaches else ""
        return Played(step, time.monotonic() - began, self.hatui.answers[known_answers:], truth, breaches, cib, log)

    def perform(self, step: Step, before: State) -> Action | Answer | None:
        if step.command == "fix":
            return None
        if not step.is_event:
            return self.hatui.act(step.command, insist=Mark.INSIST in step.marks)
        _, event, subject = step.command.split()
        can_ask = event in QUESTIONS and subject in before.online and not step.unknowable
        answer = self.hatui.ask("what-if", QUESTIONS[event], subject) if can_ask else None
        EVENTS[event](subject)
        return answer

    def printed_fix(self) -> str | None:
        """The first command that a refusal or failure just before has printed, or else the first of `hatui status`."""
        fixes = [fix for last in self.hatui.answers[-1:] if last.exit_code for fix in last.printed_fixes()]
        return self.first_action(fixes) or self.first_action(self.hatui.ask("status").printed_fixes())

    def first_action(self, commands: list[str]) -> str | None:
        return next((command for command in commands if self.report.kinds.of(Step(command))), None)
