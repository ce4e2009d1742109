//! The page of the plan, with the question that starts the run.

use super::{WizardScreen, wrapped};
use crate::provision::untested_routes;
use crate::report::overview_with_machines;
use crate::report::provision::step_lines;
use crate::text::{Line, Tone};
use crate::wizard::Wizard;

impl Wizard {
    pub(super) fn review_screen(&self) -> WizardScreen {
        let lines = wrapped(self.plan_lines(), self.width());
        let mut screen = self.empty_screen("Review the plan", lines.len() + 2);
        self.put_scrolled(&mut screen, lines, self.next_step());
        let is_due = self
            .session
            .as_ref()
            .is_some_and(|session| !session.plan().is_refused() && !session.plan().steps.is_empty());
        if is_due && self.requested.is_none() {
            self.put_prompt(&mut screen);
            screen.view.keys.push(("Tab", if self.details { "summary" } else { "all commands and files" }));
        }
        screen.view.keys.extend([("Esc", "back"), ("Ctrl-C", "quit")]);
        screen
    }

    /// The plan, or the values without which there is none.
    fn plan_lines(&self) -> Vec<Line> {
        let Some(session) = &self.session else {
            return self.errors().iter().map(|error| Line::of(Tone::Bad, error.to_string())).collect();
        };
        let mut lines = overview_with_machines(
            session.spec(),
            session.facts(),
            session.plan(),
            session.tests_failover(),
            self.listed_machines(),
        );
        let untested = untested_routes(session.spec(), session.facts());
        if !untested.is_empty() && !session.plan().is_refused() && !session.plan().steps.is_empty() {
            // In the empty line below the headline, it pushes no warning off a small screen.
            let line = Line::of(Tone::Warn, format!("Never tested on a real system: {}", untested.join(", ")));
            let end = if lines.get(1) == Some(&Line::default()) { 2 } else { 1 };
            lines.splice(1..end, [line]);
        }
        if self.details && !session.plan().is_refused() {
            lines.extend(step_lines(session.spec(), session.facts(), session.plan(), true));
        }
        lines
    }

    fn next_step(&self) -> Line {
        match &self.session {
            _ if self.requested.is_some() => Line::of(Tone::Dim, "↻ reading the machines"),
            None if self.errors().is_empty() => Line::plain("Press Enter: the machines are read again."),
            None => Line::of(Tone::Warn, "Correct these values first: Esc goes back."),
            Some(session) if session.plan().is_refused() => {
                Line::of(Tone::Warn, "Solve what is refused. Then press Enter: the machines are read again.")
            }
            Some(session) if session.plan().steps.is_empty() => Line::plain(if self.is_completing() {
                "Nothing is to be changed. Press Enter."
            } else {
                "The cluster is as described. Press Enter."
            }),
            Some(session) => {
                let danger = if session.plan().destroys() { "Data is destroyed. " } else { "" };
                Line::of(Tone::Bad, danger).and(Tone::Title, format!("Type {} to start:", session.confirmation()))
            }
        }
    }
}
