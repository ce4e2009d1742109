//! The page of the run: its phases, the time that is left, the step of each machine, and the latest output.

use core::time::Duration;

use super::{WizardScreen, chain, rule, wrapped};
use crate::model::units::format_seconds;
use crate::provision::{ApplyOutcome, Phase, ProvisionSession};
use crate::report::check_lines;
use crate::text::{Line, Tone, padded};
use crate::wizard::{PartState, Wizard};

/// The lines of output that are shown at least after a failure.
const FAILURE_ROWS: usize = 4;

/// The columns of the times beside the bar and the steps.
const TIME_WIDTH: usize = 24;

impl Wizard {
    pub(super) fn run_screen(&self) -> WizardScreen {
        let Some(session) = &self.session else { return WizardScreen::default() };
        if let Some(outcome) = session.apply().outcome() {
            return self.stopped_screen(session, outcome);
        }
        let mut screen =
            self.empty_screen(if self.is_completing() { "Completing the cluster" } else { "Building the cluster" }, 0);
        let elapsed: Duration = session.apply().times(self.now).iter().map(|(_, took)| *took).sum();
        let mut lines = vec![self.phase_line(session), self.bar_line(session, elapsed), Line::default()];
        lines.extend(self.step_rows(session));
        lines.push(rule(self.width()));
        lines.extend(self.output.latest(screen.rows.saturating_sub(lines.len())));
        screen.view.lines = lines;
        screen.view.place = format!(" {} so far ", format_seconds(elapsed.as_secs()));
        screen.view.keys = vec![("Esc", "cancel")];
        screen.view.keys.extend(self.is_demo().then_some(("!", "break or repair")));
        screen
    }

    fn phase_line(&self, session: &ProvisionSession) -> Line {
        let phases: Vec<Line> = (Phase::ALL.into_iter())
            .filter(|phase| *phase != Phase::Machines || session.spec().machines.is_some())
            .map(|phase| match PartState::of_phase(phase, session.apply(), self.now) {
                PartState::Ready => Line::of(Tone::Good, "● ").then(phase.word()),
                PartState::Changing => Line::of(Tone::Warn, "↻ ").and(Tone::Title, phase.word()),
                PartState::Failed => Line::of(Tone::Bad, format!("✗ {}", phase.word())),
                _ => Line::of(Tone::Dim, format!("○ {}", phase.word())),
            })
            .collect();
        chain(&phases, self.width())
    }

    fn bar_line(&self, session: &ProvisionSession, elapsed: Duration) -> Line {
        let left = session.apply().remaining(self.now).max(Duration::from_secs(1));
        let columns = self.width().saturating_sub(TIME_WIDTH);
        let full = (elapsed.div_duration_f64(elapsed + left) * columns as f64) as usize;
        let time = format!("about {} left", format_seconds(left.as_secs()));
        Line::of(Tone::Accent, "▓".repeat(full))
            .and(Tone::Dim, "░".repeat(columns.saturating_sub(full)))
            .and(Tone::Title, format!("{time:>TIME_WIDTH$}"))
    }

    /// One row for each machine, and one for what the run waits for.
    fn step_rows(&self, session: &ProvisionSession) -> Vec<Line> {
        let spec = session.spec();
        let apply = session.apply();
        let running = apply.running();
        let name_width = spec.machine_ids().iter().map(|machine| machine.name(spec).len() + 2).max().unwrap_or(0);
        let idle = if running.is_empty() && apply.held().is_none() { "checking the result" } else { "waiting" };
        let mut rows = Vec::new();
        for machine in spec.machine_ids() {
            let name = machine.name(spec);
            let Some(current) = running.iter().find(|current| current.step.place == machine) else {
                rows.push(Line::of(Tone::Dim, padded(name, name_width) + idle));
                continue;
            };
            let description = current.step.work.as_str();
            let took = format_seconds(self.now.since(current.since).as_secs());
            let time = format!("  {took} (usually {})", format_seconds(apply.expected(current.step).as_secs().max(1)));
            let description = padded(description, self.width().saturating_sub(name_width + time.len()));
            rows.push(Line::of(Tone::Title, padded(name, name_width)).then(description).and(Tone::Dim, time));
        }
        if let Some((why, since)) = apply.held() {
            let waited = format_seconds(self.now.since(since).as_secs());
            rows.extend(wrapped([Line::of(Tone::Warn, format!("waiting for {waited}: {why}"))], self.width()));
        }
        rows
    }

    fn stopped_screen(&self, session: &ProvisionSession, outcome: &ApplyOutcome) -> WizardScreen {
        let cause = match outcome {
            ApplyOutcome::Done => Vec::new(),
            ApplyOutcome::Refused(checks) => check_lines(checks),
            ApplyOutcome::Failed(why) => {
                let fix = session.apply().failure_fix().map(|fix| Line::plain(format!("fix: {fix}")));
                [Line::of(Tone::Bad, format!("failed: {why}"))].into_iter().chain(fix).collect()
            }
            ApplyOutcome::Unknown(why) => vec![Line::of(Tone::Bad, format!("stopped: {why}"))],
            ApplyOutcome::Cancelled => vec![Line::of(Tone::Warn, "cancelled")],
        };
        let mut lines = vec![self.phase_line(session)];
        lines.extend(wrapped(cause, self.width()));
        lines.push(Line::default());
        let mut screen = self.empty_screen(
            if self.is_completing() { "Run stopped" } else { "Build stopped" },
            lines.len() + FAILURE_ROWS + 2,
        );
        lines.extend(self.output.latest(screen.rows.saturating_sub(lines.len() + 2).max(FAILURE_ROWS)));
        screen.view.keys = vec![("Enter", "continue"), ("q", "quit")];
        screen.view.keys.extend(self.is_demo().then_some(("!", "break or repair")));
        self.put_scrolled(&mut screen, lines, Line::plain("What is done stays. Enter shows what is left to do."));
        screen
    }
}
