//! The review page: it shows the plan, and the run starts when the user has typed the confirmation.

use std::sync::Arc;

use super::run::WizardRun;
use super::{AfterRead, Wizard, WizardPage};
use crate::app::Key;
use crate::provision::{Facts, Job};

impl Wizard {
    /// Handles a key on the review page.
    pub(super) fn review_key(&mut self, key: Key) {
        let last = self.last_scroll();
        match key {
            Key::Esc => self.go_back(),
            Key::Tab => (self.details, self.scroll) = (!self.details, 0),
            Key::Up => self.scroll = self.scroll.min(last).saturating_sub(1),
            Key::Down => self.scroll = (self.scroll + 1).min(last),
            Key::PageUp => self.scroll = self.scroll.min(last).saturating_sub(10),
            Key::PageDown => self.scroll = (self.scroll + 10).min(last),
            Key::Enter if self.requested.is_some() => {}
            Key::Enter => self.confirm(),
            key => {
                self.line.press(key);
            }
        }
    }

    /// Starts the run if the user typed the confirmation. The machines are read again: they may have changed meanwhile.
    fn confirm(&mut self) {
        let plan = self.plan.as_ref().filter(|plan| !plan.is_refused());
        let Some(plan) = plan else { return self.request_facts(AfterRead::Stay) };
        if plan.steps.is_empty() || self.line.text().trim() == self.confirmation_text() {
            self.request_facts(AfterRead::Start);
        } else {
            self.notice = format!("type {} to start", self.confirmation_text());
        }
    }

    /// Whether the plan destroys data.
    pub(super) fn destroys_data(&self) -> bool {
        let mut steps = self.plan.iter().flat_map(|plan| &plan.steps);
        steps.any(|step| if let Job::Erase(disk, _) = &step.job { !disk.signatures.is_empty() } else { false })
    }

    /// What has to be typed to start the run.
    pub(super) fn confirmation_text(&self) -> &str {
        if self.destroys_data() { &self.draft.name } else { "yes" }
    }

    /// Starts the run with the plan on the screen.
    pub(super) fn start(&mut self) {
        let (Some(found), Some(plan), Some(spec)) = (&self.found, &self.plan, self.spec()) else { return };
        let (planner, run_spec, erase) = (Arc::clone(&self.planner), spec.clone(), self.erase.clone());
        let replan = Arc::new(move |facts: &Facts| planner(&run_spec, facts, &erase));
        let (run, orders) = WizardRun::start(spec, plan, replan, &found.facts, self.now);
        (self.run, self.page) = (Some(run), WizardPage::Run);
        self.drive_run(|_| orders);
    }
}
