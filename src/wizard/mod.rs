//! The wizard of `hatui provision`: questions, plan, run, failover test. One event in, effects out; no I/O and no clock.
//!
//! From the first page on, the answers are a cluster file. At the end of each page the machines are read: their report fills in
//! the next pages, and what cannot work is refused on its own page.
//!
//! The `Draft` is saved after each page; from the review on, the wizard draws a `Session`. In the demo,
//! `transport/machines.rs` stands for the connections, so that the rest is the code for real machines. Its failover
//! test runs on the simulated cluster of the monitor.

mod event;
mod fields;
mod pages;
mod review;
mod run;
mod suggest;

use std::collections::BTreeSet;
use std::sync::Arc;

pub use event::{Discovery, WizardEffect, WizardEvent};
pub use pages::WizardView;

use crate::app::{FaultOffer, Key, LineEdit};
use crate::model::states;
use crate::provision::{
    Draft, Erasure, Facts, Level, MachinesDraft, Plan, Section, Session, SessionEvent, SessionStage, Spec, SpecError,
};
use crate::wire::Stamp;
use fields::{Field, FieldChoice, complete};
use run::RunOutput;

pub use crate::compat::wizard::*;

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

/// Makes plans; the permissions to erase disks come last.
pub type WizardPlanFn = Arc<dyn Fn(&Spec, &Facts, &[Erasure]) -> Plan + Send + Sync>;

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

/// The test of the failover.
#[derive(Debug, Default)]
struct TestProgress {
    lines: Vec<String>,
    is_over: bool,
}

/// The state of the wizard.
pub struct Wizard {
    draft: Draft,
    /// The pages that were answered: only their parts are saved.
    answered: BTreeSet<WizardPage>,
    /// The fields with a value from the user, also if it is empty. No report of the machines replaces it.
    typed: BTreeSet<Field>,
    planner: WizardPlanFn,
    /// The name of the cluster file; `None`: simulated machines, and nothing is saved.
    file: Option<String>,
    /// What was saved last; `None`: the user keeps the file as it is.
    saved: Option<String>,
    page: WizardPage,
    /// The index of the selected field, and its text. On the review page, the text that starts the run.
    field: usize,
    line: LineEdit,
    /// What was typed into a field with choices.
    prefix: String,
    /// Whether the selected field is explained.
    shows_help: bool,
    dialog: Option<Dialog>,
    notice: String,
    /// The first visible line of the plan, and whether it contains commands and files.
    scroll: usize,
    details: bool,
    /// The description whose machines are being read.
    requested: Option<Spec>,
    goal: AfterRead,
    found: Option<Discovery>,
    /// The plan for the present answers; `None`: they changed since the machines were read.
    plan: Option<Plan>,
    erase: Vec<Erasure>,
    /// The change of the machines, from the review page on.
    session: Option<Session>,
    output: RunOutput,
    failover_test: TestProgress,
    faults: Vec<FaultOffer>,
    size: (u16, u16),
    now: Stamp,
    effects: Vec<WizardEffect>,
}

impl Wizard {
    /// A new cluster. `libvirt`: whether new virtual machines on this host are proposed. `file`: the name of the cluster file;
    /// `None`: the machines are simulated, and nothing is saved.
    pub fn new(libvirt: bool, file: Option<String>, planner: WizardPlanFn) -> Self {
        let machines =
            libvirt.then(|| MachinesDraft { libvirt: "qemu:///system".to_owned(), ..MachinesDraft::default() });
        Self::with(Draft { machines, ..Draft::default() }, BTreeSet::new(), file, planner)
    }

    /// Continues with a cluster file, at the first page without an answer.
    pub fn resume(draft: Draft, file: String, planner: WizardPlanFn) -> Self {
        let creates_machines = draft.machines.is_some();
        let answered = [
            (WizardPage::Machines, creates_machines || draft.nodes.iter().any(|node| !node.address.is_empty())),
            (WizardPage::Network, !draft.name.is_empty()),
            (WizardPage::Storage, !draft.volumes.is_empty()),
            (WizardPage::Service, !draft.services.is_empty()),
            (WizardPage::Fencing, draft.fencing.is_some() || (creates_machines && !draft.services.is_empty())),
        ];
        let answered = answered.into_iter().filter(|(_, is_answered)| *is_answered).map(|(page, _)| page).collect();
        let mut wizard = Self::with(draft, answered, Some(file), planner);
        let open = WizardPage::ALL.into_iter().find(|page| !wizard.answered.contains(page));
        wizard.open(open.unwrap_or(WizardPage::Review));
        if wizard.page != WizardPage::Machines {
            wizard.request_facts(AfterRead::Stay);
        }
        wizard
    }

    fn with(mut draft: Draft, answered: BTreeSet<WizardPage>, file: Option<String>, planner: WizardPlanFn) -> Self {
        let saved = Some(draft.text());
        complete(&mut draft);
        let mut wizard = Self {
            draft,
            answered,
            typed: BTreeSet::new(),
            planner,
            file,
            saved,
            page: WizardPage::Machines,
            field: 0,
            line: LineEdit::default(),
            prefix: String::new(),
            shows_help: false,
            dialog: None,
            notice: String::new(),
            scroll: 0,
            details: false,
            requested: None,
            goal: AfterRead::Stay,
            found: None,
            plan: None,
            erase: Vec::new(),
            session: None,
            output: RunOutput::default(),
            failover_test: TestProgress::default(),
            faults: Vec::new(),
            size: (80, 24),
            now: Stamp::default(),
            effects: Vec::new(),
        };
        wizard.open(WizardPage::Machines);
        wizard
    }

    /// The page.
    pub fn page(&self) -> WizardPage {
        self.page
    }

    /// The description of the cluster, if it is complete.
    pub fn spec(&self) -> Option<Spec> {
        Spec::of(&self.draft).ok()
    }

    /// Whether the machines are simulated.
    pub fn is_demo(&self) -> bool {
        self.file.is_none()
    }

    /// Takes an event at the time `now`, and returns the effects.
    pub fn update(&mut self, event: WizardEvent, now: Stamp) -> Vec<WizardEffect> {
        self.now = now;
        match event {
            WizardEvent::Key(key) => self.press(key),
            WizardEvent::Resize { columns, rows } => self.size = (columns, rows),
            WizardEvent::Found(found) => self.on_found(*found),
            WizardEvent::Proof { lines, is_over } => {
                self.failover_test = TestProgress { lines, is_over };
                if is_over {
                    self.update_session(SessionEvent::Tested);
                }
            }
            WizardEvent::Differs => self.dialog = Some(Dialog::Overwrite),
            WizardEvent::Faults(faults) => self.faults = faults,
            WizardEvent::Failed(why) => {
                (self.requested, self.goal) = (None, AfterRead::Stay);
                self.session.take_if(|session| session.stage() == SessionStage::Rechecking);
                self.notice = why;
            }
            WizardEvent::Tick => self.update_session(SessionEvent::Tick),
            WizardEvent::Read(facts) => self.update_session(SessionEvent::Read(facts)),
            WizardEvent::Said(tag, bytes) => {
                self.output.push(tag, &bytes);
                self.update_session(SessionEvent::Output(tag, bytes));
            }
            WizardEvent::Ended { tag, exit, result, last } => {
                self.output.end(tag, &exit, &result);
                self.update_session(SessionEvent::Ended { tag, exit, last });
            }
        }
        core::mem::take(&mut self.effects)
    }

    fn press(&mut self, key: Key) {
        self.notice.clear();
        match (self.dialog.take(), key) {
            (_, Key::Ctrl('c')) => self.quit(),
            (Some(Dialog::Overwrite), Key::Char('y')) => self.save(true),
            (Some(Dialog::Overwrite), _) => {
                self.saved = None;
                self.notice =
                    format!("{} stays as it is: the answers are not saved", self.file.as_deref().unwrap_or_default());
            }
            (Some(Dialog::Faults), Key::Char(key)) if self.faults.iter().any(|fault| fault.key == key) => {
                self.effects.push(WizardEffect::Inject(key));
            }
            (Some(Dialog::Faults), _) => {}
            (None, Key::Char('!')) if self.is_demo() => self.dialog = Some(Dialog::Faults),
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
            self.effects.push(WizardEffect::Quit);
        }
    }

    fn fields(&self) -> &'static [Field] {
        self.page.fields(&self.draft)
    }

    fn errors(&self) -> Vec<SpecError> {
        Spec::of(&self.draft).err().unwrap_or_default()
    }

    /// Handles a key on a page with questions.
    fn question_key(&mut self, key: Key) {
        // A key press cancels the pending move to the next page.
        self.goal = AfterRead::Stay;
        let fields = self.fields();
        let count = fields.len().max(1);
        match key {
            Key::Char('?') => self.shows_help = !self.shows_help,
            Key::Enter => self.advance(),
            Key::Esc => self.go_back(),
            Key::Tab | Key::Down => self.select((self.field + 1) % count),
            Key::BackTab | Key::Up => self.select((self.field + count - 1) % count),
            key => {
                if let Some(field) = fields.get(self.field) {
                    self.edit(*field, key);
                }
            }
        }
    }

    fn select(&mut self, field: usize) {
        self.field = field;
        self.prefix.clear();
        self.line = match self.fields().get(field) {
            Some(field) if self.is_unanswered(self.page, *field) => LineEdit::proposed(&field.get(&self.draft)),
            Some(field) => LineEdit::new(&field.get(&self.draft)),
            None => LineEdit::default(),
        };
    }

    /// Types into a field, or chooses its next value.
    fn edit(&mut self, field: Field, key: Key) {
        let choices = field.choices(&self.draft, self.found.as_ref());
        let created_machines = self.draft.machines.is_some();
        if choices.is_empty() {
            let before = self.line.text().to_owned();
            self.line.press(key);
            if self.line.text() == before {
                return;
            }
            field.set(&mut self.draft, self.line.text());
        } else {
            let current = field.chosen(&self.draft, &choices);
            let next = match key {
                Key::Right | Key::Char(' ') => current.map_or(0, |current| (current + 1) % choices.len()),
                Key::Left => current.unwrap_or(choices.len()).checked_sub(1).unwrap_or(choices.len() - 1),
                Key::Char(c) => match self.type_ahead(c, &choices) {
                    Some(found) => found,
                    None => return "no such choice: Space shows the next one".clone_into(&mut self.notice),
                },
                _ => return self.prefix.clear(),
            };
            let Some(choice) = choices.into_iter().nth(next) else { return };
            field.set(&mut self.draft, &choice.value);
            if let Field::Disk(index) = field {
                let node = self.draft.nodes.get(index).map_or("", |node| node.name.as_str());
                self.erase.retain(|old| old.node != node);
                self.erase.extend(choice.erasure);
            }
        }
        if created_machines != self.draft.machines.is_some() {
            // The nodes are other machines now.
            self.typed.retain(|field| *field == Field::Address);
        }
        self.typed.insert(field);
        self.plan = None;
    }

    /// The first choice that begins with what was typed, or else with its last character. Typing never chooses to erase a disk.
    fn type_ahead(&mut self, typed: char, choices: &[FieldChoice]) -> Option<usize> {
        let find = |prefix: &str| {
            choices
                .iter()
                .position(|choice| choice.erasure.is_none() && choice.label.to_lowercase().starts_with(prefix))
        };
        self.prefix.extend(typed.to_lowercase());
        if find(&self.prefix).is_none() {
            self.prefix = typed.to_lowercase().collect();
        }
        find(&self.prefix)
    }

    /// Whether a field of a page is unanswered, so that the report of the machines may fill it in.
    fn is_unanswered(&self, page: WizardPage, field: Field) -> bool {
        !self.answered.contains(&page) && !self.typed.contains(&field)
    }

    /// Goes to the next page if the values of this one are valid, and no check of the machines refuses them.
    fn advance(&mut self) {
        let mut errors = self.errors();
        let is_proposed = self.page < WizardPage::Service && self.is_unanswered(WizardPage::Service, Field::Address);
        if is_proposed && Field::Address.problem(&self.draft, &errors).is_some() {
            // A node got the address that was proposed for the service.
            Field::Address.set(&mut self.draft, "");
            errors = self.errors();
        }
        let is_invalid = |field: &Field| field.problem(&self.draft, &errors).is_some();
        if let Some(first) = self.fields().iter().position(is_invalid) {
            if first != self.field {
                self.select(first);
            }
            return;
        }
        let spec = self.spec();
        let is_known = self.plan.is_some() && self.found.as_ref().map(|found| &found.spec) == spec.as_ref();
        if spec.is_some() && (!is_known || self.is_refused_here()) {
            self.request_facts(AfterRead::Next);
        } else {
            self.next();
        }
    }

    fn next(&mut self) {
        self.answered.insert(self.page);
        let next = WizardPage::ALL.into_iter().find(|page| *page > self.page).unwrap_or(WizardPage::Review);
        self.open(next);
        self.save(false);
        if next == WizardPage::Review {
            self.request_facts(AfterRead::Stay);
        }
    }

    fn go_back(&mut self) {
        if let Some(before) = WizardPage::ALL.into_iter().rev().find(|page| *page < self.page) {
            self.open(before);
        }
    }

    fn open(&mut self, page: WizardPage) {
        (self.page, self.scroll, self.goal) = (page, 0, AfterRead::Stay);
        self.session = None;
        self.select(0);
    }

    /// The description, once every question is answered.
    pub(crate) fn final_spec(&self) -> Option<Spec> {
        self.spec().filter(|_| self.page == WizardPage::Review)
    }

    /// Requests the facts of the machines.
    fn request_facts(&mut self, goal: AfterRead) {
        let Some(spec) = self.spec() else { return };
        self.goal = goal;
        if self.requested.as_ref() != Some(&spec) {
            self.effects
                .push(WizardEffect::Read { spec: Box::new(spec.clone()), is_final: self.page == WizardPage::Review });
            self.requested = Some(spec);
        }
    }

    /// Handles the report of the machines.
    fn on_found(&mut self, found: Discovery) {
        if self.requested.as_ref() != Some(&found.spec) {
            return;
        }
        self.requested = None;
        let goal = core::mem::take(&mut self.goal);
        self.fill(&found);
        let plan = self.spec().map(|spec| (self.planner)(&spec, &found.facts, &self.erase));
        self.plan = plan;
        if self.page == WizardPage::Review {
            self.review(&found);
        }
        self.found = Some(found);
        if goal == AfterRead::Next && !self.is_held_here() {
            self.next();
        }
        // Shows a filled-in value in the selected field too.
        if self.fields().get(self.field).is_some_and(|field| field.get(&self.draft) != self.line.text().trim()) {
            self.select(self.field);
        }
    }

    /// Whether a check refuses something of this page.
    fn is_refused_here(&self) -> bool {
        let section = self.section();
        let mut checks = self.plan.iter().flat_map(|plan| &plan.checks);
        checks.any(|check| check.level <= Level::Refused && Some(check.section) == section)
    }

    /// Whether this page stays open after its machines were read. A warning about the service stops the run much later, so it
    /// is shown first; the next Enter goes on.
    fn is_held_here(&self) -> bool {
        let mut checks = self.plan.iter().flat_map(|plan| &plan.checks);
        let has_warning = checks.any(|check| check.level == Level::Warning && check.section == Section::Service);
        self.is_refused_here() || (self.page == WizardPage::Service && has_warning)
    }

    /// The part of the cluster file on this page.
    fn section(&self) -> Option<Section> {
        Some(match self.page {
            WizardPage::Machines => Section::Machines,
            WizardPage::Network => Section::Network,
            WizardPage::Storage => Section::Storage,
            WizardPage::Service => Section::Service,
            WizardPage::Fencing => Section::Fencing,
            WizardPage::Review | WizardPage::Run | WizardPage::Proof => return None,
        })
    }

    /// Saves the answers so far. The parts of later pages are missing in the file, so that the next session continues here.
    fn save(&mut self, overwrite: bool) {
        let (Some(saved), Some(_)) = (&mut self.saved, &self.file) else { return };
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
            self.effects.push(WizardEffect::Save { text, overwrite });
        }
    }

    /// Handles a key on the page of the run.
    fn run_key(&mut self, key: Key) {
        let is_over = self.session.as_ref().is_none_or(|session| session.stage() == SessionStage::Done);
        match key {
            Key::Enter | Key::Esc if is_over => {
                (self.plan, self.output) = (None, RunOutput::default());
                self.open(WizardPage::Review);
                self.request_facts(AfterRead::Stay);
            }
            Key::Esc | Key::Char('q') => self.quit(),
            _ => {}
        }
    }

    /// Handles a key on the page of the failover test.
    fn test_key(&mut self, key: Key) {
        match key {
            Key::Enter if self.failover_test.is_over => self.effects.push(WizardEffect::Monitor),
            Key::Esc | Key::Char('q') if self.failover_test.is_over => self.effects.push(WizardEffect::Quit),
            _ => {}
        }
    }
}
