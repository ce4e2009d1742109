//! All that a key of the wizard can start, overwrite or end. A handler only requests it, and the guard of the keys decides.

use super::event::WizardEffect;
use super::failover_test::TestPageState;
use super::{Dialog, Wizard, WizardPage};
use crate::app::FaultOffer;
use crate::provision::{ProvisionSession, SessionEvent, SessionStage};
use crate::text::{Key, KeyGuard, KeyRole};

pub(super) type WizardGuard = KeyGuard<WizardQuestion, WizardAct>;

/// What only a deliberate key does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WizardAct {
    Overwrite,
    Build,
    Test,
    /// The fault of the demo that has this key.
    Inject(char),
    /// Stops a run or its test; without one, quits.
    Stop,
    Monitor,
    Quit,
}

/// What can be confirmed now. When this value changes, the page must be seen again.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum WizardQuestion {
    Overwrite,
    Plan,
    Test,
    Faults(Vec<FaultOffer>),
}

impl Wizard {
    /// Handles a key of the keyboard.
    pub(super) fn type_key(&mut self, key: Key) {
        if self.guard.absorbs(key, self.now) {
            return self.notice.clear();
        }
        let has_field = match self.page {
            WizardPage::Run => false,
            WizardPage::Proof => self.failover_test.state == TestPageState::Confirming,
            _ => true,
        };
        let role = if has_field && self.dialog.is_none() { KeyRole::Field } else { KeyRole::Command };
        self.press(key);
        if let Some(notice) = self.guard.judge_key(key, role, self.now) {
            self.notice = notice;
        }
    }

    /// Handles an Esc that can also be Alt and a key.
    pub(super) fn type_joined_esc(&mut self) {
        self.type_key(Key::Esc);
        if let Some(notice) = self.guard.note_joined_key() {
            self.notice = notice;
        }
    }

    /// Handles a key of a program, which acts at once.
    pub(super) fn take_scripted_key(&mut self, key: Key) {
        self.press(key);
        if let Some(act) = self.guard.take_unjudged() {
            self.perform(act);
        }
    }

    /// Does what the click that was just handled has requested.
    pub(super) fn finish_click(&mut self) {
        match self.guard.judge_click(self.now) {
            Ok(Some(act)) => self.perform(act),
            Ok(None) => {}
            Err(notice) => self.notice = notice,
        }
    }

    pub(super) fn perform_due_act(&mut self) {
        if let Some(act) = self.guard.take_due(self.now) {
            self.notice.clear();
            self.perform(act);
        }
    }

    /// Tells the guard which question is open. A frame follows each event.
    pub(super) fn follow_question(&mut self) {
        if let Some(notice) = self.guard.follow(self.open_question()) {
            self.notice = notice;
        }
        self.guard.mark_drawn(self.now);
    }

    fn open_question(&self) -> Option<WizardQuestion> {
        let has_plan = self.session.as_ref().is_some_and(|session| session.stage() == SessionStage::Review);
        match (self.dialog, self.page) {
            (Some(Dialog::Overwrite), _) => Some(WizardQuestion::Overwrite),
            (Some(Dialog::Faults), _) => Some(WizardQuestion::Faults(self.faults.clone())),
            (None, WizardPage::Review) if has_plan && self.requested.is_none() => Some(WizardQuestion::Plan),
            (None, WizardPage::Proof) if self.failover_test.state == TestPageState::Confirming => {
                Some(WizardQuestion::Test)
            }
            _ => None,
        }
    }

    fn perform(&mut self, act: WizardAct) {
        match act {
            WizardAct::Overwrite => {
                self.dialog = None;
                self.save(true);
            }
            WizardAct::Build => self.update_session(SessionEvent::Typed(self.line.text().to_owned())),
            WizardAct::Test => {
                if let Some(order) = self.session.as_mut().and_then(ProvisionSession::start_test) {
                    self.obey(order);
                }
            }
            WizardAct::Inject(key) => {
                self.dialog = None;
                self.effects.push(WizardEffect::Inject(key));
            }
            WizardAct::Stop => self.quit(),
            WizardAct::Monitor => self.effects.push(WizardEffect::Monitor),
            WizardAct::Quit => self.effects.push(WizardEffect::Quit),
        }
    }
}
