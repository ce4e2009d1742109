//! The review page and the run: the wizard passes keys and reports to a session, and carries out its orders.

use std::sync::Arc;

use super::acts::WizardAct;
use super::event::{Discovery, WizardEffect};
use super::{AfterRead, TestPageState, TestProgress, Wizard, WizardPage};
use crate::provision::spec::Spec;
use crate::provision::{
    ApplyOutcome, Facts, PlanFn, ProvisionSession, SessionEvent, SessionGoal, SessionOrder, SessionStage,
};
use crate::steps::Cancel;
use crate::text::{ActKind, Key, LineEdit};

impl Wizard {
    /// Handles a key on the review page.
    pub(super) fn review_key(&mut self, key: Key) {
        let is_refused = self.session.as_ref().is_none_or(|session| session.plan().is_refused());
        let is_right = self.session.as_ref().is_some_and(|session| session.confirmation() == self.line.text().trim());
        match key {
            Key::Esc => self.go_back(),
            Key::Tab => {
                self.details = !self.details;
                self.scroll = 0;
            }
            Key::Enter if self.requested.is_some() => {}
            Key::Enter if is_refused => self.request_facts(AfterRead::Stay),
            Key::Enter if is_right => {
                let kind = if self.line.text().trim() == self.draft.name { ActKind::Name } else { ActKind::Word };
                self.guard.request(WizardAct::Build, kind);
            }
            Key::Enter => self.update_session(SessionEvent::Typed(self.line.text().to_owned())),
            key => {
                self.line.press(key);
            }
        }
    }

    /// Handles the report of the machines on the review page: the second reading of a session, or the first of a new one.
    pub(super) fn review(&mut self, found: &Discovery) {
        if self.session.as_ref().is_some_and(|session| session.stage() == SessionStage::Rechecking) {
            return self.update_session(SessionEvent::Read(Box::new(found.facts.clone())));
        }
        self.line = LineEdit::default();
        self.session = self.checked_spec().map(|spec| {
            let spec = Arc::new(spec);
            let planner = self.planner_for(Arc::clone(&spec));
            ProvisionSession::new(spec, planner, SessionGoal::ApplyAndTest, found.facts.clone())
        });
    }

    /// Makes the plans for a description, with the permissions that the user has given.
    pub fn planner_for(&self, spec: Arc<Spec>) -> PlanFn {
        let planner = Arc::clone(&self.planner);
        let erase = self.erase.clone();
        Arc::new(move |facts: &Facts| planner(&spec, facts, &erase))
    }

    /// Passes an event to the session, carries out its orders, and opens the page for its stage.
    pub(super) fn update_session(&mut self, event: SessionEvent) {
        let Some(session) = &mut self.session else { return };
        let before = session.stage();
        for order in session.handle(event, self.now) {
            self.obey(order);
        }
        self.note_begun_changes();
        let Some(session) = self.session.as_ref().filter(|session| session.stage() != before) else { return };
        self.scroll = 0;
        if before == SessionStage::Applying {
            // The notice was about the running steps.
            self.notice.clear();
        }
        match (session.stage(), session.apply().outcome()) {
            (SessionStage::Testing, _) | (SessionStage::Done, Some(ApplyOutcome::Done)) => {
                self.page = WizardPage::Proof;
            }
            (SessionStage::Applying | SessionStage::Done, _) if before == SessionStage::Rechecking => {
                self.page = WizardPage::Run;
                self.note_planned_changes();
            }
            _ => {}
        }
    }

    pub(super) fn obey(&mut self, order: SessionOrder) {
        let Some(session) = &self.session else { return };
        match order {
            SessionOrder::Recheck => self.request_facts(AfterRead::Stay),
            SessionOrder::ShowNewPlan => {
                self.line = LineEdit::default();
                "the machines changed meanwhile: this is the new plan".clone_into(&mut self.notice);
            }
            SessionOrder::AskAgain => self.notice = format!("type {} to start", session.confirmation()),
            SessionOrder::Apply(order) => {
                self.output.track(&order, session.spec());
                self.effects.push(WizardEffect::Run(order));
            }
            SessionOrder::Test => {
                self.failover_test = TestProgress { state: TestPageState::Running, ..TestProgress::default() };
                self.effects.push(WizardEffect::Prove);
            }
            SessionOrder::AnnounceWait => {
                "waiting for the running steps; Ctrl-C leaves now, and they run to their end"
                    .clone_into(&mut self.notice);
            }
            SessionOrder::Leave => self.effects.push(WizardEffect::Quit),
        }
    }

    /// The change of the machines; `None`: the review has not begun.
    pub fn session(&self) -> Option<&ProvisionSession> {
        self.session.as_ref()
    }

    /// How far the user has cancelled the run or its failover test.
    pub fn cancel(&self) -> Cancel {
        self.session.as_ref().map_or(Cancel::No, ProvisionSession::cancel)
    }
}
