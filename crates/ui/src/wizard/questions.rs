//! The way through the pages with questions: answers, reading the machines, next and back.

use core::mem::{discriminant, replace, take};
use core::net::IpAddr;
use std::collections::BTreeSet;

use super::answers::{describe_demo_servers, with_other_kind};
use super::event::{Discovery, WizardEffect};
use super::fields::Field;
use super::{AfterRead, Wizard, WizardPage};
use crate::app::form::FormAction;
use crate::provision::draft::{Draft, DrbdDraft};
use crate::provision::spec::Spec;
use crate::provision::survey::{PoolMedium, Survey};
use crate::provision::{Check, Erasure, Level, Section};
use crate::text::Key;

const STILL_READING: &str = "still reading the host: press Enter again when the page is filled in";

/// The answers for the kind of machines that is not chosen. They return with that choice.
pub(super) struct ShelvedAnswers {
    draft: Draft,
    answered: BTreeSet<WizardPage>,
    typed: BTreeSet<Field>,
}

impl Wizard {
    /// Handles a key on a page with questions.
    pub(super) fn question_key(&mut self, key: Key) {
        // A key press cancels the pending move to the next page.
        self.goal = AfterRead::Stay;
        if self.awaits_list(key) {
            return;
        }
        if matches!(key, Key::Char(' ' | ',') | Key::Ctrl('j')) && self.separate_addresses() {
            return;
        }
        if matches!(key, Key::Enter | Key::Tab | Key::Up | Key::Down) {
            self.add_prefix_length();
        }
        let fields = self.form_fields();
        match self.form.press(key, &fields) {
            None => {}
            Some(FormAction::Change(value)) => self.answer(&value),
            Some(FormAction::Refuse(why)) => self.notice = why,
            Some(FormAction::Submit) => self.advance(),
            Some(FormAction::Leave) => self.go_back(),
        }
    }

    /// Completes the address of the service, if the first node is in its network.
    fn add_prefix_length(&mut self) {
        let Ok(address) = Field::ServiceAddress.get(&self.draft).parse::<IpAddr>() else { return };
        let cards = self.machine(0).into_iter().flat_map(|machine| &machine.addresses);
        if let Some(net) =
            self.network().into_iter().chain(cards.map(|card| card.net)).find(|net| net.contains(&address))
        {
            Field::ServiceAddress.set(&mut self.draft, &format!("{address}/{}", net.prefix_len()));
        }
    }

    /// Keeps a key that is meant for a list which the host has not reported yet. Returns whether it did.
    fn awaits_list(&mut self, key: Key) -> bool {
        let is_listed = matches!(self.fields().get(self.form.selected()), Some(Field::System | Field::Pool));
        let is_reading = is_listed && self.requested.is_some() && self.found.is_none() && !self.form.is_typing();
        let has_begun = key == Key::Char(' ') || !self.early_search.is_empty();
        match key {
            Key::Char(typed) if is_reading && has_begun => self.early_search.push(typed),
            // Nobody has seen what it would pick.
            Key::Enter if is_reading && has_begun => {}
            _ => {
                self.early_search.clear();
                return false;
            }
        }
        "the list opens when the host has answered".clone_into(&mut self.notice);
        true
    }

    pub(super) fn open_awaited_list(&mut self) {
        let search = take(&mut self.early_search);
        if search.is_empty() {
            return;
        }
        self.notice.clear();
        if self.form_fields().get(self.form.selected()).is_some_and(|field| !field.choices.is_empty()) {
            search.chars().for_each(|typed| self.question_key(Key::Char(typed)));
        }
    }

    /// Goes on to the field of the next node, so that a list of addresses can be pasted. Returns whether it did.
    fn separate_addresses(&mut self) -> bool {
        let fields = self.fields();
        let Some([field, next, ..]) = fields.get(self.form.selected()..) else { return false };
        let moves = !matches!(field, Field::DeviceOptions(_) | Field::Plug(_))
            && self.form.is_typing()
            && discriminant(field) == discriminant(next)
            && !field.get(&self.draft).is_empty();
        if moves {
            self.form.select(self.form.selected() + 1);
        }
        moves
    }

    /// Stores the value of the selected field, and adapts what depends on it.
    fn answer(&mut self, value: &str) {
        let Some(field) = self.fields().get(self.form.selected()).copied() else { return };
        field.set(&mut self.draft, value);
        match field {
            Field::Kind if value != field.get(&self.draft) => self.switch_kind(),
            Field::Host => self.forget_machines(),
            Field::Server(_) => self.forget_servers(),
            Field::Disk(index) => self.permit_erasing(index),
            Field::Drbd if value != self.drbd_title() => {
                if let Some(way) = self.drbd_ways().into_iter().find(|way| way.title == value) {
                    // The consent is a question of its own.
                    self.draft.drbd = way.draft.map(|drbd| DrbdDraft { patch_server: None, ..drbd });
                }
            }
            _ => self.follow_fencing_answer(field, value),
        }
        if self.is_demo() && matches!(field, Field::Kind | Field::NodeCount | Field::FenceWay) {
            describe_demo_servers(&mut self.draft);
        }
        self.typed.insert(field);
        self.plan = None;
        self.suggest();
        // The answer may have added or removed a field above this one.
        if let Some(index) =
            self.fields().iter().position(|own| *own == field).filter(|index| *index != self.form.selected())
        {
            self.form.select(index);
        }
    }

    fn switch_kind(&mut self) {
        let other = self.shelved.take().unwrap_or_else(|| ShelvedAnswers {
            draft: with_other_kind(&self.draft),
            answered: BTreeSet::new(),
            typed: BTreeSet::new(),
        });
        self.shelved = Some(ShelvedAnswers {
            draft: replace(&mut self.draft, other.draft),
            answered: replace(&mut self.answered, other.answered),
            typed: replace(&mut self.typed, other.typed),
        });
        self.forget_machines();
    }

    /// Drops what was read and allowed, because the answers now name other machines.
    fn forget_machines(&mut self) {
        self.requested = None;
        self.found = None;
        self.survey = Survey::default();
        self.erase.clear();
    }

    fn forget_servers(&mut self) {
        self.forget_machine_list();
        self.forget_machines();
        // Servers that reported the same name would keep the description invalid, and so from being read again.
        let names: BTreeSet<_> = self.draft.nodes.iter().map(|node| &node.name).collect();
        if names.len() < self.draft.nodes.len() {
            for (index, node) in self.draft.nodes.iter_mut().enumerate() {
                node.name = format!("ha-node-{}", index + 1);
            }
        }
    }

    /// Allows erasing the disk that was picked for a node, and no other disk of that node.
    fn permit_erasing(&mut self, index: usize) {
        let Some(node) = self.draft.nodes.get(index) else { return };
        let erasure =
            self.disk(index).filter(|disk| !disk.signatures.is_empty()).map(|disk| Erasure::of(&node.name, disk));
        self.erase.retain(|old| old.node != node.name);
        self.erase.extend(erasure);
    }

    /// Goes to the next page, unless a check of the machines refuses the answers of this one.
    fn advance(&mut self) {
        if take(&mut self.asks_for_kind) {
            self.open(WizardPage::Machines);
            if self.draft.machines.is_some() {
                self.request_facts(AfterRead::Stay);
            }
            return;
        }
        // No machine objects to a choice of parts.
        if self.is_completing() && self.page == WizardPage::Machines {
            return self.next();
        }
        let spec = self.checked_spec();
        let is_known = self.plan.is_some() && self.found.as_ref().map(|found| &found.spec) == spec.as_ref();
        if self.found.is_none() && self.draft.machines.is_some() && spec.is_some() && self.requested == spec {
            // The answer fills in this page, which would be skipped unseen.
            STILL_READING.clone_into(&mut self.notice);
        } else if spec.is_some()
            && (!is_known || self.needs_machine_list() || self.checks_here().any(|check| check.level <= Level::Refused))
        {
            self.request_facts(AfterRead::Next);
        } else {
            self.next();
        }
    }

    /// The pages of this cluster. Machines that libvirt fences need no answer about fencing.
    pub(super) fn pages(&self) -> impl DoubleEndedIterator<Item = WizardPage> {
        WizardPage::ALL.into_iter().filter(|page| {
            if self.is_completing() {
                return *page >= WizardPage::Review || !self.completion_fields(*page).is_empty();
            }
            *page != WizardPage::Fencing || self.draft.fencing.is_some()
        })
    }

    fn next(&mut self) {
        self.answered.insert(self.page);
        let next = self.pages().find(|page| *page > self.page).unwrap_or(WizardPage::Review);
        self.open(next);
        self.save(false);
        if next == WizardPage::Review {
            self.request_facts(AfterRead::Stay);
        }
    }

    pub(super) fn go_back(&mut self) {
        let before = self.pages().rfind(|page| *page < self.page);
        if before.is_none() && self.is_completing() {
            return;
        }
        self.asks_for_kind = before.is_none();
        self.open(before.unwrap_or(WizardPage::Machines));
    }

    /// Requests the facts of the machines.
    pub(super) fn request_facts(&mut self, goal: AfterRead) {
        let Some(spec) = self.checked_spec() else { return };
        self.goal = goal;
        if self.requested.as_ref() != Some(&spec) {
            self.effects
                .push(WizardEffect::Read { spec: Box::new(spec.clone()), is_final: self.page == WizardPage::Review });
            self.requested = Some(spec);
        }
    }

    /// Whether the next reading of the machines should include a survey.
    pub fn needs_survey(&self) -> bool {
        !self.is_completing() && (self.page == WizardPage::Machines || self.found.is_none())
    }

    /// Takes the survey of the machines of a description. Their report follows.
    pub fn take_survey(&mut self, spec: &Spec, survey: Survey) {
        if self.requested.as_ref() == Some(spec) {
            self.survey = survey;
        }
    }

    /// Handles the report of the machines.
    pub(super) fn on_found(&mut self, found: &Discovery) {
        if self.requested.take_if(|spec| *spec == found.spec).is_none() {
            return;
        }
        if self.notice == STILL_READING {
            self.notice.clear();
        }
        let goal = take(&mut self.goal);
        let was_edited = self.checked_spec().as_ref() != Some(&found.spec);
        if self.survey.pools.is_empty() {
            let pool = Field::Pool.get(&self.draft);
            self.survey.media = (found.images.iter())
                .map(|name| PoolMedium { pool: pool.clone(), name: name.clone(), path: name.clone() })
                .collect();
        }
        self.found = Some(found.clone());
        self.plan = None;
        self.suggest();
        let Some(spec) = self.checked_spec().filter(|_| !was_edited) else { return };
        if spec.machines.is_some() && (spec.machines != found.spec.machines || spec.nodes != found.spec.nodes) {
            // The host has reported only on the image, the network and the addresses that it was asked about.
            return self.request_facts(goal);
        }
        if self.page == WizardPage::Review {
            return self.review(found);
        }
        self.plan = Some((self.planner)(&spec, &found.facts, &self.erase));
        if goal == AfterRead::Next && !self.checks_here().any(holds_page) {
            self.next();
        }
    }

    /// The checks about the answers of the open page.
    pub(super) fn checks_here(&self) -> impl Iterator<Item = &Check> {
        let section = match self.page {
            WizardPage::Machines => (!self.asks_for_kind).then_some(Section::Machines),
            WizardPage::Network => Some(Section::Network),
            WizardPage::Storage => Some(Section::Storage),
            WizardPage::Service => Some(Section::Service),
            WizardPage::Fencing => Some(Section::Fencing),
            WizardPage::Review | WizardPage::Run | WizardPage::Proof => None,
        };
        self.plan.iter().flat_map(|plan| &plan.checks).filter(move |check| Some(check.section) == section)
    }
}

/// Whether a check keeps its page open after the machines were read. A warning about the service stops the run much later,
/// so it is shown first; the next Enter continues.
pub(super) fn holds_page(check: &Check) -> bool {
    check.level <= Level::Refused || (check.level == Level::Warning && check.section == Section::Service)
}
