//! The wizard on a cluster that was made by hand: only the questions that are open. The cluster itself shows what an
//! interrupted run has left to do, so only the answers are kept for the next start.

use super::event::{Discovery, WizardPlanFn};
use super::fencing::{FencingPage, default_fencing};
use super::fields::Field;
use super::{AfterRead, ClusterPicture, PartState, Wizard, WizardPage};
use crate::provision::complete::{Outline, PlannedChange};
use crate::provision::completion::{Answers, Part};
use crate::provision::draft::{Draft, ServiceDraft};
use crate::provision::platforms::{Platform, platform_of_machine};
use crate::provision::{ApplyOutcome, MachineId};

/// What the wizard knows of a completion.
pub(super) struct CompletionState {
    /// What the cluster lacked when the wizard opened.
    outline: Outline,
    /// The description with the answers that the wizard has proposed.
    proposed: Draft,
    /// The changes of the last run that it has not begun.
    waiting: Vec<PlannedChange>,
    /// The changes that all runs have begun.
    begun: Vec<PlannedChange>,
}

impl Wizard {
    /// `found`: the report for that description.
    pub fn completing(mut draft: Draft, found: Discovery, is_demo: bool, planner: WizardPlanFn) -> Self {
        let outline = Outline::of(&found.spec, &found.facts);
        if let Some(name) = outline.new_mounts.first() {
            draft.volumes.sort_by_key(|volume| volume.name != *name);
            draft.services.push(ServiceDraft { volume: Some(name.clone()), ..ServiceDraft::default() });
        }
        if outline.needs_devices && found.spec.hosts().is_empty() {
            draft.fencing = Some(default_fencing(
                found.facts.machine(MachineId::Node(0)).map_or(Platform::ipmi(), platform_of_machine),
            ));
        }
        let mut wizard = Self {
            draft: draft.clone(),
            saved: None,
            asks_for_kind: false,
            found: Some(found),
            completion: Some(CompletionState { outline, proposed: draft, waiting: Vec::new(), begun: Vec::new() }),
            ..Self::with(
                Draft::default(),
                [WizardPage::Network, WizardPage::Storage].into(),
                (!is_demo).then(String::new),
                planner,
            )
        };
        let first = wizard.pages().next().unwrap_or(WizardPage::Review);
        wizard.open(first);
        if first == WizardPage::Review {
            wizard.request_facts(AfterRead::Stay);
        }
        wizard
    }

    /// The text of an answers file for the next start; `None`: nothing was answered, or the run has reached its end.
    pub fn answers_to_keep(&self) -> Option<String> {
        let proposed = &self.completion.as_ref()?.proposed;
        (self.draft != *proposed && self.page != WizardPage::Proof).then(|| Answers::of(&self.draft, proposed).text())
    }

    /// Takes the answers of an earlier start, as far as their questions are still open.
    pub fn restore_answers(&mut self, text: &str) {
        let (Some(state), Ok(answers)) = (&self.completion, Answers::read(text)) else { return };
        let mut kept = self.draft.clone();
        if self.page == WizardPage::Review || answers.put_into(&mut kept).is_err() {
            return;
        }
        if !state.outline.needs_devices {
            kept.fencing = None;
            kept.nodes.clone_from(&self.draft.nodes);
            kept.completion.get_or_insert_default().libvirt =
                self.draft.completion.as_ref().and_then(|own| own.libvirt.clone());
        } else if kept.fencing.is_none() && kept.completion.as_ref().is_none_or(|own| own.libvirt.is_none()) {
            kept.fencing.clone_from(&self.draft.fencing);
        }
        if !state.outline.may_add_vote {
            kept.set_qdevice(None);
        }
        if !kept.services.iter().map(|one| &one.volume).eq(self.draft.services.iter().map(|one| &one.volume)) {
            kept.services.clone_from(&self.draft.services);
        }
        self.fencing = FencingPage::of(&kept);
        self.draft = kept;
        "your last answers are filled in, except for a typed password".clone_into(&mut self.notice);
    }

    pub(super) fn is_completing(&self) -> bool {
        self.completion.is_some()
    }

    /// The fields of a page; none: the page is left out. The page of the machines has the parts.
    pub(super) fn completion_fields(&self, page: WizardPage) -> Vec<Field> {
        let (Some(state), Some(answers)) = (&self.completion, &self.draft.completion) else { return Vec::new() };
        let mut fields: Vec<Field> = Vec::new();
        match page {
            WizardPage::Machines => {
                fields.extend(state.outline.open.iter().copied().map(Field::Part));
                fields.extend(state.outline.may_add_vote.then_some(Field::ThirdVote));
            }
            _ if !answers.wants(Part::Fencing) => {}
            WizardPage::Service if answers.wants(Part::Drbd) && !self.draft.services.is_empty() => {
                fields.extend([Field::ServiceAddress, Field::Units]);
            }
            WizardPage::Fencing if state.outline.needs_devices => fields = self.fencing_fields(),
            _ => {}
        }
        fields
    }

    /// Remembers the changes of the run that begins.
    pub(super) fn note_planned_changes(&mut self) {
        let (Some(state), Some(session)) = (&mut self.completion, &self.session) else { return };
        state.waiting = Outline::of(session.spec(), session.facts()).changes;
        self.note_begun_changes();
    }

    pub(super) fn note_begun_changes(&mut self) {
        let (Some(state), Some(session)) = (&mut self.completion, &self.session) else { return };
        let is_done = session.apply().outcome() == Some(&ApplyOutcome::Done);
        for change in state.waiting.extract_if(.., |change| is_done || change.has_begun(session.apply())) {
            if state.begun.iter().all(|known| known.what != change.what) {
                state.begun.push(change);
            }
        }
    }

    pub fn begun_changes(&self) -> &[PlannedChange] {
        self.completion.as_ref().map_or(&[], |state| &state.begun)
    }

    /// Whether a run has begun, and has not reached its end.
    pub fn is_unfinished(&self) -> bool {
        let outcome = self.session.as_ref().and_then(|session| session.apply().outcome());
        let has_run =
            self.completion.as_ref().is_some_and(|state| !state.waiting.is_empty() || !state.begun.is_empty());
        has_run && outcome != Some(&ApplyOutcome::Done)
    }

    /// Whether the picture fits the cluster. The phases of a completion do not tell which of its parts work.
    pub(super) fn has_picture(&self) -> bool {
        let has_states = self.page < WizardPage::Review || self.failover_test.frame.is_some();
        !self.is_completing() || (has_states && !self.draft.volumes.is_empty() && self.draft.nodes.len() <= 3)
    }

    /// Shows the cluster as it was read.
    pub(super) fn fill_in_present_state(&self, picture: &mut ClusterPicture) {
        let Some(state) = &self.completion else { return };
        for (index, node) in picture.nodes.iter_mut().enumerate() {
            let copy = self.machine(index).map_or_default(|machine| machine.replica(&picture.volume));
            node.machine.state = PartState::Answered;
            node.address.state = PartState::Answered;
            node.is_primary = copy.is_primary();
            node.service = copy.is_primary().then_some(PartState::Pending);
            if let Some(part) = &mut node.copy {
                *part = PartState::Answered.with(format!("{} {}", copy.role, copy.disk));
            }
            node.fencing = match self.page {
                _ if !state.outline.needs_devices => PartState::Answered.with("configured"),
                page if page < WizardPage::Fencing => PartState::Failed.with("none"),
                _ => PartState::Asked.with(self.fence_way()),
            };
        }
    }
}

pub(super) fn part_label(part: Part) -> &'static str {
    match part {
        Part::StrayNodes => "Remove stray nodes",
        Part::Fencing => "Fencing",
        Part::Quorum => "Quorum",
        Part::Corosync => "Corosync with a key",
        Part::Drbd => "DRBD failover",
        Part::Servers => "Monitors and orders",
        Part::Boot => "Do not mount or start these at boot",
        Part::StartAtBoot => "Cluster at boot",
        Part::ThirdVote => "Third vote",
    }
}

/// It fits into two lines of 76 columns.
pub(super) fn part_explanation(part: Part) -> &'static str {
    match part {
        Part::StrayNodes => {
            "The CIB has a node that corosync.conf lacks, such as Debian's node1. With fencing, all services would wait for it."
        }
        Part::Fencing => {
            "The cluster turns a lost node off before another one takes over. Quorum for two nodes and the DRBD failover are safe only with it."
        }
        Part::Quorum => "With two_node, one of two nodes can continue alone. It replaces no-quorum-policy=ignore.",
        Part::Corosync => {
            "knet with a key, which Corosync demands after 3.1.10. The cluster restarts for it, so the services that Pacemaker runs are interrupted."
        }
        Part::Drbd => {
            "Pacemaker promotes and mounts the volume, and DRBD's fence handlers keep an old copy from taking over. The volume stays mounted."
        }
        Part::Servers => {
            "Pacemaker notices when a server has crashed, and starts it only after its volume is mounted. Nothing is restarted."
        }
        Part::Boot => {
            "Disables the units and the lines of /etc/fstab that start at boot what Pacemaker manages. Nothing is stopped."
        }
        Part::StartAtBoot => "A fenced node joins again by itself. Answer no if you want to examine it first.",
        Part::ThirdVote => {
            "A qdevice on a third machine about halves the pause after a power cut. But a split can move the service, and a lone node needs that machine."
        }
    }
}
