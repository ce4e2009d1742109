//! The pages of the failover test: its question, its progress and its result.

use core::time::Duration;

use super::{WizardScreen, chain, paragraph, wrapped};
use crate::model::units::format_seconds;
use crate::provision::failover_test::TestPart;
use crate::report::completion::undo_lines;
use crate::report::connection_lines;
use crate::report::failover_test::outages_text;
use crate::steps::Cancel;
use crate::text::{Line, Tone};
use crate::wizard::Wizard;
use crate::wizard::failover_test::TestPageState;

impl Wizard {
    pub(super) fn test_question_screen(&self) -> WizardScreen {
        let outages = self.session.as_ref().map_or_default(|session| outages_text(session.spec(), &TestPart::ALL));
        let lines = wrapped(outages.lines().map(Line::plain), self.width());
        let mut screen = self.empty_screen("Test the failover?", lines.len() + 2);
        self.put_scrolled(&mut screen, lines, Line::of(Tone::Title, format!("Type {} to start:", self.draft.name)));
        self.put_prompt(&mut screen);
        screen.view.keys.extend([("Esc", "back"), ("Ctrl-C", "quit")]);
        screen
    }

    pub(super) fn running_test_screen(&self) -> WizardScreen {
        let mut screen = self.empty_screen("Testing the failover", 0);
        let frame = self.failover_test.frame.as_ref();
        let passed = frame.map_or(&self.failover_test.report, |frame| &frame.passed);
        let mut lines: Vec<Line> = passed.iter().map(|test| Line::of(Tone::Good, "● ").then(test)).collect();
        let current = frame.map(|frame| frame.current.as_str()).filter(|current| !current.is_empty());
        lines.push(Line::of(Tone::Warn, "↻ ").and(Tone::Title, current.unwrap_or("wait for a healthy cluster")));
        if let Some(frame) = frame {
            // Both rows stay when they are empty, so that the counter keeps its place.
            lines.push(Line::plain("  ").joined(chain(&frame.phases, self.width().saturating_sub(2))));
            let waiting = (!frame.missing.is_empty()).then(|| format!("  waiting: {}", frame.missing));
            lines.push(Line::of(Tone::Dim, waiting.unwrap_or_default()));
            screen.counter.clone_from(&frame.counter);
        }
        // The last lines are the newest, and the counter needs at least one row.
        lines.drain(..(lines.len() + 1).saturating_sub(screen.rows.max(1)));
        screen.view.lines = lines;
        if self.cancel() == Cancel::No {
            screen.view.keys = vec![("Esc", "stop after this test")];
        } else {
            " stopping after this test ".clone_into(&mut screen.view.place);
            screen.view.keys = vec![("Ctrl-C", "stop now")];
        }
        screen
    }

    pub(super) fn result_screen(&self) -> WizardScreen {
        let is_tested = self.failover_test.state == TestPageState::Over;
        let has_passed = self.failover_test.frame.as_ref().is_some_and(|frame| frame.exit_code < 2);
        let title = match (is_tested, has_passed) {
            (false, _) if self.is_completing() && self.begun_changes().is_empty() => "Nothing was changed",
            (false, _) if self.is_completing() => "The changes are made",
            (false, _) => "The cluster is built",
            (true, true) => "The cluster is ready",
            (true, false) => "The failover is not proved",
        };
        let is_proved = is_tested && self.failover_test.frame.as_ref().is_some_and(|frame| frame.exit_code == 0);
        let needs_drill =
            !is_proved && self.session.as_ref().is_some_and(|session| session.spec().may_need_verification());
        let mut lines = if is_tested {
            self.report_lines()
        } else if needs_drill {
            let text = "Fencing is not proved yet, and the failover test leaves out each device that is not verified. The drill \
                        below shuts each node down in turn, and verifies that its device reports that. Test the failover afterwards.";
            paragraph(Tone::Plain, text, self.width())
        } else if self.draft.volumes.is_empty() {
            paragraph(
                Tone::Plain,
                "The failover is not tested yet. A drill does that: press V in the monitor.",
                self.width(),
            )
        } else {
            let offer = "The failover was not tested now. The test powers nodes off, and this cluster may be in use. Press t to \
                         read what the test does, and to start it.";
            paragraph(Tone::Plain, offer, self.width())
        };
        if self.is_completing() {
            lines.push(Line::default());
            lines.extend(wrapped(undo_lines(self.begun_changes(), false), self.width()));
        }
        let connections = self.session.iter().flat_map(|session| connection_lines(session.spec()));
        lines.splice(0..0, wrapped(connections.map(|text| Line::of(Tone::Title, text)), self.width()));
        let mut screen = self.empty_screen(title, 0);
        let times = self.session.iter().flat_map(|session| session.apply().times(self.now));
        let took: Duration = times.map(|(_, took)| took).sum();
        if !took.is_zero() {
            screen.view.place = format!(
                " {} in {} ",
                if self.is_completing() { "done" } else { "built" },
                format_seconds(took.as_secs())
            );
        }
        let next = if needs_drill && !self.is_demo() && !self.is_completing() {
            format!("Next is the monitor; then: hatui -c {} drill --only shutdown", self.draft.name)
        } else if needs_drill {
            "Next, verify the fence devices: hatui drill --only shutdown".to_owned()
        } else if self.is_demo() {
            "Next is the monitor. Press ! and then k there to cut the power of a node.".to_owned()
        } else if self.is_completing() {
            "Next is the monitor.".to_owned()
        } else {
            format!("Next is the monitor. After that, it opens with: hatui -c {}", self.draft.name)
        };
        screen.view.keys = vec![("Enter", "open the monitor")];
        if !self.draft.volumes.is_empty() {
            screen.view.keys.push(("t", if is_tested { "test again" } else { "test the failover" }));
        }
        self.put_scrolled(&mut screen, lines, Line::plain(next));
        screen.view.keys.push(("q", "quit"));
        screen
    }

    /// The report of `hatui provision test`, with tones.
    fn report_lines(&self) -> Vec<Line> {
        let frame = self.failover_test.frame.as_ref();
        let verdict = match frame.map(|frame| frame.exit_code) {
            Some(0) => Tone::Good,
            Some(1) => Tone::Warn,
            _ => Tone::Bad,
        };
        let lines = self.failover_test.report.iter().enumerate().map(|(index, text)| {
            let is_passed = frame.is_some_and(|frame| frame.passed.iter().any(|test| test == text.trim()));
            match index {
                0 => Line::of(verdict, text),
                _ if is_passed => Line::of(Tone::Good, "● ").then(text.trim()),
                _ if text.starts_with("warning:") => Line::of(Tone::Warn, text),
                _ => Line::plain(text),
            }
        });
        wrapped(lines, self.width())
    }
}
