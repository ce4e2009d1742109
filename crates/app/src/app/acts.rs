//! All that a key can change, cancel or end. A handler only requests it, and the guard of the keys decides (`text/key_guard.rs`).

use core::mem::discriminant;

use super::App;
use super::command::{Command, KeyPage};
use super::navigate::delta;
use super::screen::Overlay;
use crate::action::Execution;
use crate::sequence::drill::script::Drill;
use crate::sequence::rolling::run::PatchPhase;
use crate::session::actions::Stage;
use crate::session::effect::Effect;
use crate::text::{ActKind, DeliberateAct, Key, KeyGuard, KeyRole, KeyRuling};
use crate::wire::Stamp;

pub(super) type MonitorGuard = KeyGuard<OpenQuestion, Act>;

/// What only a deliberate key does.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Act {
    /// `y` on a preview.
    SayYes,
    RunAction,
    CancelAction,
    RunDrill,
    CancelDrill,
    RunPatching,
    CancelRolling,
    SkipNode,
    SwitchCluster,
    OpenCompletion,
    /// The rest of a text would go to the prompt as a password, and sudo reports a user without the right.
    LogIn,
    Quit,
}

impl DeliberateAct for Act {
    fn not_done(self) -> &'static str {
        match self {
            Self::SayYes | Self::RunAction | Self::RunDrill | Self::RunPatching => "nothing was run",
            Self::CancelAction | Self::CancelDrill | Self::CancelRolling => "not cancelled",
            Self::SkipNode => "node not skipped",
            Self::SwitchCluster => "not switched",
            Self::OpenCompletion => "wizard not opened",
            Self::LogIn => "not logged in",
            Self::Quit => "did not quit",
        }
    }
}

/// The page on top, if it can be confirmed now or soon. When this value changes, the page must be seen again.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum OpenQuestion {
    /// Its preview is running.
    Coming,
    /// The number of the plan.
    Action(u64),
    Run,
}

impl App {
    /// Handles a key of the keyboard.
    pub(super) fn type_key(&mut self, key: Key) {
        if let Some(ruling) = self.guard.absorb(key, self.session.now()) {
            return self.follow_ruling(ruling);
        }
        // A command of the palette or a form was meant for hatui.
        let can_open = self.open_question().is_none() && !self.is_in_field();
        let role = self.press_for_role(key);
        let ruling = self.guard.judge_key(key, role);
        if can_open && self.open_question().is_some() {
            self.guard.note_opening();
        }
        self.follow_ruling(ruling);
    }

    /// Presses a key, and tells by its effect what it was.
    fn press_for_role(&mut self, key: Key) -> KeyRole {
        let is_stray = self.is_stray(key);
        let was_in_field = self.is_in_field();
        let depth = self.screen.overlays.len();
        let top = self.screen.overlays.last().map(discriminant);
        self.press(key);
        self.follow_news();

        let overlays = &self.screen.overlays;
        let is_other_page = overlays.last().map(discriminant) != top;
        let offers_action = self.open_question().is_some() || matches!(overlays.last(), Some(Overlay::Choose { .. }));
        // Any letter of the menu closes it.
        let is_page_key = overlays.len() >= depth || matches!(key, Key::Esc | Key::Enter | Key::Char('q' | 'n'));
        if was_in_field || self.is_in_field() {
            KeyRole::Field
        } else if is_stray && overlays.len() == depth {
            KeyRole::Stray
        } else if Command::of_key(key).is_some_and(only_moves) {
            KeyRole::Move
        } else if is_other_page && is_page_key && !offers_action {
            KeyRole::Page
        } else {
            KeyRole::Command
        }
    }

    fn follow_ruling(&mut self, ruling: KeyRuling<Act>) {
        match ruling {
            KeyRuling::Nothing => {}
            KeyRuling::Notice(notice) => self.session.context.notify(notice),
            KeyRuling::Perform(act) => self.perform(act),
        }
    }

    /// Handles a key of a program, which acts at once.
    pub(super) fn take_scripted_key(&mut self, key: Key) {
        self.press(key);
        match self.guard.take_unjudged() {
            // A program with its own loop may pass on what a person types.
            Some(Act::SayYes) if !self.guard.is_drawn() => {
                self.session.context.notify("nothing was run: y was typed before the preview appeared");
            }
            Some(act) => self.perform(act),
            None => {}
        }
    }

    /// Does what the click that was just handled has requested.
    pub(super) fn finish_click(&mut self) {
        let ruling = self.guard.judge_click(self.session.now());
        self.follow_ruling(ruling);
    }

    /// When the app needs a tick, because a key takes effect or a text ends then.
    pub fn wake_at(&self) -> Option<Stamp> {
        self.guard.due_at()
    }

    pub(super) fn perform_due_act(&mut self) {
        if let Some(act) = self.guard.take_due(self.session.now()) {
            self.screen.notice = None;
            self.perform(act);
        }
    }

    /// Closes the preview that a text has opened, once that text has ended.
    pub(super) fn close_preview_of_text(&mut self) {
        if self.guard.take_closing(self.session.now()) && !self.screen.is_too_small() {
            self.press(Key::Esc);
            self.session.context.notify("this is not a shell: the preview was closed, and nothing was run");
        }
    }

    /// Notes that the present state is on the terminal.
    pub fn frame_drawn(&mut self) {
        self.frame_sent();
        self.frame_taken(self.session.now());
    }

    /// Notes that the present state was sent to the terminal.
    pub fn frame_sent(&mut self) {
        self.guard.mark_sent();
    }

    /// Notes that the terminal has taken all frames.
    pub fn frame_taken(&mut self, at: Stamp) {
        self.guard.mark_taken(at);
    }

    /// Tells the guard which question is open.
    pub(super) fn follow_question(&mut self) {
        if let Some(notice) = self.guard.follow(self.open_question()) {
            self.screen.notice = Some(notice);
        }
    }

    pub(super) fn open_question(&self) -> Option<OpenQuestion> {
        let screen = self.screen();
        let of_drill = |drill: &Drill| if drill.is_ready() { OpenQuestion::Run } else { OpenQuestion::Coming };
        let question = match screen.overlays.last()? {
            Overlay::Action { .. } => match self.session.actions().current()?.stage {
                Stage::Ready { .. } => OpenQuestion::Action(self.session.actions().plan_number()),
                Stage::Previewing { .. } | Stage::Refused { .. } => OpenQuestion::Coming,
                Stage::Running { .. } | Stage::Over { .. } => return None,
            },
            Overlay::Rolling { .. } => match self.session.patching()?.phase {
                PatchPhase::Ready => OpenQuestion::Run,
                PatchPhase::Reading | PatchPhase::Previewing => OpenQuestion::Coming,
                _ => return None,
            },
            Overlay::Drill { .. } => of_drill(self.session.drill().filter(|drill| !drill.is_confirmed)?),
            Overlay::Faults if self.session.is_drill_on_stage() => of_drill(self.session.unconfirmed_drill()?),
            _ => return None,
        };
        Some(if screen.is_too_small() { OpenQuestion::Coming } else { question })
    }

    /// Whether letters are no commands now. In the list of a form, they find a choice.
    fn is_in_field(&self) -> bool {
        let has_form = matches!(self.screen().overlays.last(), Some(Overlay::Config | Overlay::Drill { .. }));
        self.is_typing() || (has_form && !self.can_navigate())
    }

    /// Whether a question is open, and this is a character that it has no use for.
    fn is_stray(&self, key: Key) -> bool {
        let Key::Char(letter) = key else { return false };
        let page = match (self.open_question(), self.screen().overlays.last()) {
            (None, _) => return false,
            (_, Some(Overlay::Action { .. })) => KeyPage::Preview,
            (_, Some(Overlay::Rolling { .. })) => KeyPage::Rolling,
            (Some(OpenQuestion::Run | OpenQuestion::Coming), _) if letter == 'y' => return false,
            _ => KeyPage::Faults,
        };
        let only_looks = Command::of_key(key).is_some_and(|command| {
            delta(command, 1).is_some() || matches!(command, Command::Copy | Command::Help | Command::Quit)
        });
        page.command(key).is_none() && !only_looks
    }

    /// Requests an act that cancels or ends something.
    pub(super) fn request_stop(&mut self, act: Act) {
        self.guard.request(act, ActKind::Stop);
    }

    fn perform(&mut self, act: Act) {
        match act {
            Act::SayYes => self.say_yes(),
            Act::RunAction => self.run_confirmed(),
            Act::CancelAction => self.session.actions.advance(&mut self.session.context, Execution::cancel),
            Act::RunDrill if self.session.is_drill_on_stage() => {
                self.screen.overlays.pop();
                self.session.confirm_drill();
                self.announce_fault("Checking the cluster once more".to_owned(), false);
            }
            Act::RunDrill => {
                self.paused = None;
                self.session.confirm_drill();
                self.screen.open(Overlay::Drill { scroll: 0 });
            }
            Act::CancelDrill => self.session.cancel_drill(),
            Act::RunPatching => self.session.confirm_patching(),
            Act::CancelRolling => self.cancel_rolling(),
            Act::SkipNode => self.skip_node(),
            Act::SwitchCluster => self.switch_cluster(),
            Act::OpenCompletion => self.open_completion(),
            Act::LogIn => self.session.context.effects.extend(self.login_effect()),
            Act::Quit => self.request_quit(),
        }
    }

    /// A fault of the demo harms nothing, so it needs no guard.
    pub(super) fn inject(&mut self, key: char) {
        self.screen.overlays.pop();
        self.session.context.effects.push(Effect::Inject(key));
        if let Some(offer) = self.faults.iter().find(|offer| offer.key == key) {
            self.announce_fault(crate::model::units::capitalized(&offer.description), offer.repairs);
        }
    }
}

fn only_moves(command: Command) -> bool {
    delta(command, 1).is_some()
        || matches!(
            command,
            Command::Focus(_) | Command::Overview | Command::NextTab | Command::PreviousTab | Command::Mark
        )
}
