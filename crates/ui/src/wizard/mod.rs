//! The wizard of `hatui provision`: questions, plan, run, failover test. One event in, effects out; no I/O and no clock.
//!
//! From the first page on, the answers are a cluster file. At the end of each page the machines are read: their report fills in
//! the next pages, and what cannot work is refused on its own page.
//!
//! The `Draft` is saved after each page; from the review on, the wizard draws a `ProvisionSession`. In the demo,
//! `transport/machines.rs` stands for the connections, so that the rest is the code for real machines. Its failover
//! test runs on the simulated cluster of the monitor.
//!
//! - **A form stores no value and no question** (`app/form`). Its owner describes the fields for each key, and applies
//!   the changes.
//! - **A survey only suggests** (`provision/survey.rs`): it fills the lists, and the plan checks whatever is picked.
//! - **There is one picture** (`picture`). The answers give its parts; the run and the failover test only set their
//!   states.

mod acts;
mod answers;
mod choices;
mod completion;
pub mod event;
mod failover_test;
mod fencing;
mod fields;
mod pages;
mod picture;
mod questions;
mod review;
mod run;
mod suggest;

use std::collections::BTreeSet;

pub(crate) use failover_test::DowntimeCounter;
pub use failover_test::TestFrame;
pub(crate) use pages::{MAX_WIDTH, WizardScreen};
pub(crate) use picture::{ClusterPicture, PartState, PictureNode, PicturePart, PictureSize};

use crate::app::event::{FaultOffer, Hit, Mouse};
use crate::app::form::Form;
use crate::model::states;
use crate::provision::draft::Draft;
use crate::provision::spec::{Spec, SpecError};
use crate::provision::survey::Survey;
use crate::provision::{Erasure, Plan, ProvisionSession, SessionEvent, SessionStage};
use crate::text::{ActKind, Key, LineEdit};
use crate::wire::Stamp;
use acts::{WizardAct, WizardGuard};
use answers::{complete, local_machines};
use failover_test::{TestPageState, TestProgress};
use fencing::FencingPage;
use fields::Field;
use questions::ShelvedAnswers;
use run::RunOutput;

/// How many times as fast as real time the simulated machines run.
pub const DEMO_SPEED: u32 = 4;

states! {
    /// A page.
    WizardPage {
        /// Machines that exist, or new ones.
        Machines = "machines",
        /// Their addresses.
        Network = "network",
        /// The replicated volume.
        Storage = "storage",
        /// What runs on it.
        Service = "service",
        /// The fence devices.
        Fencing = "fencing",
        /// The plan, before anything is changed.
        Review = "review",
        /// The run.
        Run = "run",
        /// The test of the failover.
        Proof = "proof",
    }
}

/// What happens when the machines were read.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
enum AfterRead {
    /// Show what was found.
    #[default]
    Stay,
    /// Go to the next page, if nothing is refused on this one.
    Next,
}

/// A box over the page.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Dialog {
    /// Whether to overwrite the cluster file.
    Overwrite,
    /// The faults of the demo.
    Faults,
}

/// The state of the wizard.
pub struct Wizard {
    draft: Draft,
    /// The pages that were answered: only their parts are saved.
    answered: BTreeSet<WizardPage>,
    /// The fields with a value from the user, also if it is empty. No report of the machines replaces it.
    typed: BTreeSet<Field>,
    shelved: Option<ShelvedAnswers>,
    /// `None`: it builds a cluster.
    completion: Option<completion::CompletionState>,
    fencing: FencingPage,
    /// What was typed for a list that is still being read, from the Space that opens it.
    early_search: String,
    planner: event::WizardPlanFn,
    /// The name of the cluster file; `None`: simulated machines, and nothing is saved.
    file: Option<String>,
    /// What was saved last; `None`: the user keeps the file as it is.
    saved: Option<String>,
    page: WizardPage,
    /// Whether the page of the machines shows its first question: new machines, or servers that exist.
    asks_for_kind: bool,
    form: Form,
    /// The text that confirms the run or the failover test.
    line: LineEdit,
    dialog: Option<Dialog>,
    notice: String,
    /// The first visible line of a long page, and whether the plan contains commands and files.
    scroll: usize,
    details: bool,
    /// The description whose machines are being read.
    requested: Option<Spec>,
    goal: AfterRead,
    found: Option<event::Discovery>,
    survey: Survey,
    /// The plan for the present answers; `None`: they changed since the machines were read.
    plan: Option<Plan>,
    erase: Vec<Erasure>,
    /// The change of the machines, from the review page on.
    session: Option<ProvisionSession>,
    output: RunOutput,
    failover_test: TestProgress,
    faults: Vec<FaultOffer>,
    guard: WizardGuard,
    /// Whether the loop reports its frames. If not, a frame follows each event.
    has_frame_reports: bool,
    size: (u16, u16),
    now: Stamp,
    effects: Vec<event::WizardEffect>,
}

impl Wizard {
    /// A new cluster. `libvirt`: whether new virtual machines on this host are proposed. `file`: the name of the cluster file;
    /// `None`: the machines are simulated, and nothing is saved.
    pub fn blank(libvirt: bool, file: Option<String>, planner: event::WizardPlanFn) -> Self {
        let machines = libvirt.then(local_machines);
        Self::with(Draft { machines, ..Draft::default() }, BTreeSet::new(), file, planner)
    }

    /// Continues with a cluster file, at the first page without an answer.
    pub fn resume(draft: Draft, file: String, planner: event::WizardPlanFn) -> Self {
        let creates_machines = draft.machines.is_some();
        let answered = [
            (WizardPage::Machines, creates_machines || draft.nodes.iter().any(|node| !node.address.is_empty())),
            (WizardPage::Network, !draft.name.is_empty()),
            (WizardPage::Storage, !draft.volumes.is_empty()),
            (WizardPage::Service, !draft.services.is_empty()),
            (WizardPage::Fencing, draft.fencing.is_some()),
        ];
        let answered = answered.into_iter().filter(|(_, is_answered)| *is_answered).map(|(page, _)| page).collect();
        let saved = Some(draft.text());
        let mut wizard = Self { saved, ..Self::with(draft, answered, Some(file), planner) };
        let open = wizard.pages().find(|page| !wizard.answered.contains(page));
        wizard.open(open.unwrap_or(WizardPage::Review));
        if wizard.page != WizardPage::Machines {
            wizard.asks_for_kind = false;
            wizard.request_facts(AfterRead::Stay);
        }
        wizard
    }

    fn with(
        mut draft: Draft,
        answered: BTreeSet<WizardPage>,
        file: Option<String>,
        planner: event::WizardPlanFn,
    ) -> Self {
        let saved = Some(draft.text());
        complete(&mut draft);
        let guard = WizardGuard::new(if file.is_none() { DEMO_SPEED } else { 1 });
        Self {
            fencing: FencingPage::of(&draft),
            draft,
            answered,
            typed: BTreeSet::new(),
            shelved: None,
            completion: None,
            early_search: String::new(),
            planner,
            file,
            saved,
            page: WizardPage::Machines,
            asks_for_kind: true,
            form: Form::default(),
            line: LineEdit::default(),
            dialog: None,
            notice: String::new(),
            scroll: 0,
            details: false,
            requested: None,
            goal: AfterRead::Stay,
            found: None,
            survey: Survey::default(),
            plan: None,
            erase: Vec::new(),
            session: None,
            output: RunOutput::default(),
            failover_test: TestProgress::default(),
            faults: Vec::new(),
            guard,
            has_frame_reports: false,
            size: (80, 24),
            now: Stamp::default(),
            effects: Vec::new(),
        }
    }

    /// The page.
    pub fn page(&self) -> WizardPage {
        self.page
    }

    /// The description of the cluster, if it is complete.
    pub fn checked_spec(&self) -> Option<Spec> {
        Spec::of(&self.draft).ok()
    }

    /// Whether the machines are simulated.
    pub fn is_demo(&self) -> bool {
        self.file.is_none()
    }

    /// Takes an event at the time `now`, and returns the effects.
    pub fn handle(&mut self, event: event::WizardEvent, now: Stamp) -> Vec<event::WizardEffect> {
        use event::WizardEvent;

        self.now = now;
        match event {
            WizardEvent::Key(key) => self.type_key(key),
            WizardEvent::JoinedEsc => self.type_joined_esc(),
            WizardEvent::ScriptedKey(key) => self.take_scripted_key(key),
            WizardEvent::Mouse(mouse) => {
                self.mouse(mouse);
                self.finish_click();
            }
            WizardEvent::Resize { columns, rows } => self.size = (columns, rows),
            WizardEvent::Found(found) => {
                self.on_found(&found);
                self.open_awaited_list();
            }
            WizardEvent::Proof { lines, is_over } => {
                self.failover_test.report = lines;
                if is_over {
                    self.failover_test.state = TestPageState::Over;
                    self.scroll = 0;
                    self.update_session(SessionEvent::Tested);
                }
            }
            WizardEvent::FrameTaken => self.guard.mark_taken(now),
            WizardEvent::Differs => self.dialog = Some(Dialog::Overwrite),
            WizardEvent::Faults(faults) => self.faults = faults,
            WizardEvent::Failed(why) => {
                self.requested = None;
                self.goal = AfterRead::Stay;
                self.session.take_if(|session| session.stage() == SessionStage::Rechecking);
                self.notice = why;
            }
            WizardEvent::Tick => {
                self.perform_due_act();
                self.update_session(SessionEvent::Tick);
            }
            WizardEvent::Read(facts) => {
                self.output.remember(&facts);
                self.update_session(SessionEvent::Read(facts));
            }
            WizardEvent::Said(tag, bytes) => {
                self.output.push(tag, &bytes);
                self.update_session(SessionEvent::Output(tag, bytes));
            }
            WizardEvent::Ended { tag, exit, result, last } => {
                self.output.end(tag, &exit, &result);
                self.update_session(SessionEvent::Ended { tag, exit, last });
            }
        }
        self.follow_question();
        core::mem::take(&mut self.effects)
    }

    /// Puts pasted text into the open field. The end of a line separates values, and confirms nothing.
    pub fn paste(&mut self, text: &str) {
        self.guard.note_paste();
        let text = text.trim().replace("\r\n", "\n");
        for letter in text.chars() {
            let key = if letter.is_control() { Key::Ctrl('j') } else { Key::Char(letter) };
            match self.page {
                _ if self.dialog.is_some() => {}
                WizardPage::Run => {}
                WizardPage::Review | WizardPage::Proof => {
                    self.line.press(key);
                }
                _ if self.form.takes_text(&self.form_fields()) => self.question_key(key),
                _ => "paste ignored: this field takes no text".clone_into(&mut self.notice),
            }
        }
    }

    fn mouse(&mut self, mouse: Mouse) {
        match mouse {
            Mouse::Click(Hit::Key(key)) => self.press(key),
            _ if self.dialog.is_some() => {}
            Mouse::Click(Hit::Form(spot)) if self.page < WizardPage::Review => {
                self.notice.clear();
                self.goal = AfterRead::Stay;
                for key in self.form.point_at(spot) {
                    self.question_key(*key);
                }
            }
            Mouse::Wheel(_, rows) if self.page >= WizardPage::Review => {
                self.press(if rows < 0 { Key::Up } else { Key::Down });
            }
            _ => {}
        }
    }

    fn press(&mut self, key: Key) {
        self.notice.clear();
        match (self.dialog, key) {
            (_, Key::Ctrl('c')) => {
                self.dialog = None;
                self.quit();
            }
            (Some(Dialog::Overwrite), Key::Char('y')) => self.guard.request(WizardAct::Overwrite, ActKind::Answer),
            (Some(Dialog::Overwrite), _) => {
                self.dialog = None;
                self.saved = None;
                self.notice =
                    format!("{} stays as it is: the answers are not saved", self.file.as_deref().unwrap_or_default());
            }
            (Some(Dialog::Faults), Key::Char(key)) if self.faults.iter().any(|fault| fault.key == key) => {
                self.dialog = None;
                self.effects.push(event::WizardEffect::Inject(key));
            }
            (Some(Dialog::Faults), _) => self.dialog = None,
            (None, Key::Char('!')) if self.is_demo() => self.dialog = Some(Dialog::Faults),
            (None, Key::Up | Key::Down | Key::PageUp | Key::PageDown) if self.page >= WizardPage::Review => {
                self.scroll_by(key);
            }
            (None, key) => match self.page {
                WizardPage::Review => self.review_key(key),
                WizardPage::Run => self.run_key(key),
                WizardPage::Proof => self.test_key(key),
                _ => self.question_key(key),
            },
        }
    }

    /// Quits. During a run or its failover test, the session decides when.
    fn quit(&mut self) {
        if self.session.is_some() {
            self.update_session(SessionEvent::Interrupt { is_key: true });
        } else {
            self.effects.push(event::WizardEffect::Quit);
        }
    }

    fn scroll_by(&mut self, key: Key) {
        let rows = match key {
            Key::Up => -1,
            Key::PageUp => -10,
            Key::PageDown => 10,
            _ => 1,
        };
        let last = self.screen().last_scroll;
        self.scroll = self.scroll.min(last).saturating_add_signed(rows).min(last);
    }

    fn errors(&self) -> Vec<SpecError> {
        Spec::of(&self.draft).map_or_else(|errors| errors, |spec| spec.fencing_objections())
    }

    fn open(&mut self, page: WizardPage) {
        self.page = page;
        self.scroll = 0;
        self.goal = AfterRead::Stay;
        self.session = None;
        self.form = Form::default();
        // The way to fence is proposed, and its address has no default.
        if page == WizardPage::Fencing && !self.is_completing() {
            self.form.select(1);
        }
    }

    /// The description, once every question is answered.
    pub fn final_spec(&self) -> Option<Spec> {
        self.checked_spec().filter(|_| self.page == WizardPage::Review)
    }

    /// Saves the answers so far. The parts of later pages are missing in the file, so that the next session continues here.
    fn save(&mut self, overwrite: bool) {
        // A refused answer on another page must not replace a line that works.
        if self.checked_spec().is_none() {
            return;
        }
        let (Some(saved), Some(_)) = (&mut self.saved, &self.file) else { return };
        // With the other kind of machines, the questions begin again, and the file would lose its later answers.
        let loses_answers = Draft::parse(saved).is_ok_and(|old| {
            old.machines.is_some() != self.draft.machines.is_some() && !(old.name.is_empty() && old.volumes.is_empty())
        });
        if loses_answers && !overwrite {
            self.dialog = Some(Dialog::Overwrite);
            return;
        }
        let mut draft = self.draft.clone();
        let is_unanswered = |page| !self.answered.contains(&page);
        if is_unanswered(WizardPage::Network) {
            draft.name.clear();
        }
        if is_unanswered(WizardPage::Storage) {
            draft.volumes.clear();
        }
        if is_unanswered(WizardPage::Service) {
            draft.services.clear();
        }
        if is_unanswered(WizardPage::Fencing) {
            draft.fencing = None;
        }
        let text = draft.text();
        if overwrite || text != *saved {
            saved.clone_from(&text);
            self.effects.push(event::WizardEffect::Save { text, overwrite });
        }
    }

    /// Handles a key on the page of the run.
    fn run_key(&mut self, key: Key) {
        let is_over = self.session.as_ref().is_none_or(|session| session.stage() == SessionStage::Done);
        match key {
            Key::Enter | Key::Esc if is_over => {
                self.output = RunOutput::default();
                self.open(WizardPage::Review);
                self.request_facts(AfterRead::Stay);
            }
            Key::Esc | Key::Char('q') => self.guard.request(WizardAct::Stop, ActKind::Stop),
            _ => {}
        }
    }
}
