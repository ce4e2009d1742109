//! All that a key of the wizard can start, overwrite or end. A handler only requests it, and the guard of the keys decides.

use super::event::WizardEffect;
use super::failover_test::TestPageState;
use super::{Dialog, Wizard, WizardPage};
use crate::provision::{ProvisionSession, SessionEvent, SessionStage};
use crate::text::{DeliberateAct, Key, KeyGuard, KeyRole, KeyRuling};

pub(super) type WizardGuard = KeyGuard<WizardQuestion, WizardAct>;

/// What only a deliberate key does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum WizardAct {
    Overwrite,
    Build,
    Test,
    /// Stops a run or its test; without one, quits.
    Stop,
    Monitor,
    Quit,
}

impl DeliberateAct for WizardAct {
    fn not_done(self) -> &'static str {
        match self {
            Self::Overwrite => "not saved",
            Self::Build | Self::Test => "nothing was run",
            Self::Stop => "not stopped",
            Self::Monitor => "monitor not opened",
            Self::Quit => "did not quit",
        }
    }
}

/// What can be confirmed now. When this value changes, the page must be seen again.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum WizardQuestion {
    Overwrite,
    Plan,
    Test,
}

impl Wizard {
    /// Handles a key of the keyboard.
    pub(super) fn type_key(&mut self, key: Key) {
        if let Some(ruling) = self.guard.absorb(key, self.now) {
            return self.follow_ruling(ruling);
        }
        let has_field = match self.page {
            WizardPage::Run => false,
            WizardPage::Proof => self.failover_test.state == TestPageState::Confirming,
            _ => true,
        };
        let had_dialog = self.dialog.is_some();
        let was_asking = self.dialog == Some(Dialog::Overwrite);
        self.press(key);
        let role = if was_asking && self.dialog.is_none() {
            KeyRole::Page
        } else if has_field && !had_dialog {
            KeyRole::Field
        } else {
            KeyRole::Command
        };
        let ruling = self.guard.judge_key(key, role);
        self.follow_ruling(ruling);
    }

    fn follow_ruling(&mut self, ruling: KeyRuling<WizardAct>) {
        match ruling {
            KeyRuling::Nothing => {}
            KeyRuling::Notice(notice) => self.notice = notice,
            KeyRuling::Perform(act) => self.perform(act),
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
        let ruling = self.guard.judge_click(self.now);
        self.follow_ruling(ruling);
    }

    pub(super) fn perform_due_act(&mut self) {
        if let Some(act) = self.guard.take_due(self.now) {
            self.notice.clear();
            self.perform(act);
        }
    }

    /// Tells the guard which question is open.
    pub(super) fn follow_question(&mut self) {
        if let Some(notice) = self.guard.follow(self.open_question()) {
            self.notice = notice;
        }
        if !self.has_frame_reports {
            self.guard.mark_sent();
            self.guard.mark_taken(self.now);
        }
    }

    /// Notes that the present state was sent to the terminal.
    pub fn frame_sent(&mut self) {
        self.has_frame_reports = true;
        self.guard.mark_sent();
    }

    fn open_question(&self) -> Option<WizardQuestion> {
        let has_plan = self.session.as_ref().is_some_and(|session| session.stage() == SessionStage::Review);
        match (self.dialog, self.page) {
            (Some(Dialog::Overwrite), _) => Some(WizardQuestion::Overwrite),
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
            WizardAct::Stop => self.quit(),
            WizardAct::Monitor => self.effects.push(WizardEffect::Monitor),
            WizardAct::Quit => self.effects.push(WizardEffect::Quit),
        }
    }
}
