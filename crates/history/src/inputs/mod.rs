//! What the scheduler's inputs tell, each compared with the one before.

mod deadlines;
mod operations;
mod status;

use std::collections::{BTreeMap, BTreeSet};

use operations::NewCalls;
pub(super) use status::{attribute_change, failure_expired};

use super::SavedCib;
use super::changes::{ConfigurationNews, HIDDEN_CHANGE, InputChange};
use super::maintenance::MaintenanceScope;
use super::occurrence::{NodeNews, Occurrence, OccurrenceKind, RecordName};
use super::planned::PastTurns;
use super::runs::{InputComparison, SchedulerRuns};
use super::uptime::PastService;
use crate::model::cluster::open_incident::PastChange;
use crate::model::tools::cib::{CibChange, CibDocument, CibElement, changes, parse_bool};
use crate::model::tools::run_mark::{RUN_MARK, RunMark};
use crate::model::{NodeName, Text};
use crate::wire::{Stamp, Stepwise};

#[derive(Default)]
pub(super) struct InputReader {
    pub(super) occurrences: Vec<Occurrence>,
    /// The services from a time on.
    pub(super) services: Vec<(Stamp, Vec<PastService>)>,
    pub(super) cluster: Option<Text>,
    pub(super) changes: Vec<PastChange>,
    /// What was changed in the configuration after the last input.
    pub(super) unsaved_change: Option<String>,
    /// What was in maintenance from a time on.
    pub(super) maintenance: BTreeMap<Stamp, MaintenanceScope>,
    pub(super) turns: PastTurns,
    /// The nodes that were stopped when an input first had them, with the time of that input.
    pub(super) stopped_at_first: BTreeMap<NodeName, Stamp>,
    previous: Option<ReadInput>,
    /// The last state of each node: joined, shutting down or lost.
    membership: BTreeMap<NodeName, NodeNews>,
    /// The name under which each node id was last a member.
    names: BTreeMap<String, NodeName>,
    seen_calls: BTreeSet<operations::CallIdentity>,
}

struct ReadInput {
    document: CibDocument,
    source: RecordName,
    /// On the common clock; `None`: it is no scheduler input.
    at: Option<Stamp>,
}

impl ReadInput {
    fn header(&self, name: &str) -> &str {
        self.document.root().attribute(name).unwrap_or("unknown")
    }

    fn number(&self, name: &str) -> u64 {
        self.header(name).parse().unwrap_or(0)
    }

    fn has_epoch_of(&self, other: &Self) -> bool {
        ["admin_epoch", "epoch"].iter().all(|name| self.number(name) == other.number(name))
    }

    fn has_quorum(&self) -> Option<bool> {
        parse_bool(self.header("have-quorum"))
    }

    fn status(&self) -> Option<CibElement<'_>> {
        self.document.root().child("status")
    }

    fn nodes(&self) -> impl Iterator<Item = CibElement<'_>> {
        Stepwise(self.status().into_iter().flat_map(|status| status.each("node_state")))
    }

    /// A change comes before all that happens in its second.
    fn change(&self, at: Stamp, change: InputChange) -> Occurrence {
        Occurrence::new(None, at, OccurrenceKind::Changed(change), &self.source)
    }

    fn author(&self) -> String {
        let user = self.header("update-user");
        let client = self.header("update-client");
        let origin = self.header("update-origin");
        // Pacemaker 3.0 has the user in place of the program.
        if client == user { format!("{user} on {origin}") } else { format!("{user} with {client} on {origin}") }
    }

    /// The status is kept only in memory. It is empty when no node has survived.
    fn has_lost_status_of(&self, old: &Self) -> bool {
        let has_operations = self.nodes().flat_map(CibElement::tree).any(|entry| entry.name() == "lrm_rsc_op");
        let is_count_reset = self.has_epoch_of(old) && self.number("num_updates") < old.number("num_updates");
        let lacks_old_dc = self.nodes().all(|node| node.get("uname") != old.source.node.as_str());
        !has_operations && (is_count_reset || lacks_old_dc) && old.nodes().next().is_some()
    }
}

impl InputReader {
    pub(super) fn read(&mut self, cib: &SavedCib, document: CibDocument, runs: &mut SchedulerRuns) {
        let new = ReadInput { document, source: cib.source.clone(), at: cib.at.filter(|_| cib.is_input) };
        let previous = self.previous.take();
        let old = previous.as_ref();
        let in_status = match (old.and_then(ReadInput::status), new.status()) {
            (Some(before), Some(after)) => changes(before, after),
            (_, after) => after.into_iter().map(CibChange::Added).collect(),
        };
        let NewCalls { calls, transitions } = operations::new_calls(&in_status, &new.source, &mut self.seen_calls);
        let expired = old.map_or_default(|old| deadlines::follow(old, new.at, &calls, runs));
        let mut differences = self.read_configuration(old, &new);
        differences.extend(self.read_membership(old, &new));
        self.occurrences.extend(calls.iter().chain(&differences).cloned());
        if let Some(at) = new.at {
            let found = status::changes_in(&in_status, &new).into_iter().chain(expired);
            let surprises = calls.iter().filter_map(|call| operations::surprise(call, &new));
            differences.extend(found.map(|change| new.change(at, change)).chain(surprises));
            let faults = differences
                .iter()
                .filter(|found| matches!(&found.what, OccurrenceKind::Changed(change) if change.kind.is_fault()));
            self.occurrences.extend(faults.cloned());
            let comparison = old.map(|old| InputComparison { with: old.source.clone(), differences, transitions });
            runs.add_input(at, &new.source, comparison);
        }
        self.previous = Some(new);
    }

    /// Follows the last input to the end of the logs.
    pub(super) fn finish(&mut self, runs: &mut SchedulerRuns) {
        if let Some(last) = self.previous.take() {
            deadlines::follow(&last, None, &[], runs);
        }
    }

    fn read_configuration(&mut self, old: Option<&ReadInput>, new: &ReadInput) -> Vec<Occurrence> {
        if old.is_some_and(|old| new.has_epoch_of(old)) {
            return Vec::new();
        }
        let configuration = new.document.configuration();
        let Some(old) = old else {
            self.note_configuration(configuration, Stamp::from_secs(0));
            return Vec::new();
        };
        let news = ConfigurationNews::between(old.document.configuration(), configuration);
        let Some(at) = new.at else {
            self.unsaved_change = news.edits.filter(|_| new.number("epoch") > old.number("epoch"));
            return Vec::new();
        };
        self.note_configuration(configuration, at);
        let steps = new.number("epoch").checked_sub(old.number("epoch"));
        // A secret that was hidden on the node changes nothing but the epoch. Several changes can have undone each other.
        let hidden = (news.is_identical && steps == Some(1)).then(|| HIDDEN_CHANGE.to_owned());
        let edits = news.edits.or(hidden).map(|what| match steps {
            Some(changes @ 2..) => format!("{what} ({changes} changes, the last by {})", new.author()),
            Some(_) => format!("{what} (by {})", new.author()),
            None => format!("the DC had an older configuration: {what}"),
        });
        self.changes.extend(edits.as_ref().map(|text| PastChange {
            at,
            description: Text::new(text),
            things: news.things,
        }));
        let limits = news.promotion_limits.into_iter().map(|text| InputChange::of_configuration(text).by_cluster());
        let all = edits.map(InputChange::of_configuration).into_iter().chain(limits);
        all.map(|change| new.change(at, change)).collect()
    }

    fn note_configuration(&mut self, configuration: CibElement<'_>, since: Stamp) {
        self.cluster = configuration.option("cluster-name").map(Text::new);
        self.maintenance.insert(since, MaintenanceScope::of(configuration));
        self.turns.note(configuration.option(RUN_MARK).map(RunMark::parse), since);
        let services = PastService::all_in(configuration);
        if self.services.last().is_none_or(|(_, last)| *last != services) {
            self.services.push((since, services));
        }
    }

    fn read_membership(&mut self, old: Option<&ReadInput>, new: &ReadInput) -> Vec<Occurrence> {
        let Some(at) = new.at else { return Vec::new() };
        let mut found = Vec::new();
        if old.is_some_and(|old| new.has_lost_status_of(old)) {
            let online = new.nodes().filter(|node| status::membership(*node) == Some(NodeNews::Joined));
            found.extend(online.map(|node| OccurrenceKind::Node(NodeName::new(node.get("uname")), NodeNews::Started)));
        } else if old.and_then(ReadInput::has_quorum) == Some(true) && new.has_quorum() == Some(false) {
            found.push(OccurrenceKind::Node(new.source.node.clone(), NodeNews::QuorumLost));
        }
        found.extend(new.nodes().filter_map(|node| self.read_name(node)));
        let first = found.into_iter().map(|what| Occurrence::new(None, at, what, &new.source));
        let news = new.nodes().filter_map(|node| self.read_node(node, new));
        first.chain(news.map(|what| Occurrence::in_second(at, what, &new.source))).collect()
    }

    fn read_name(&mut self, node: CibElement<'_>) -> Option<OccurrenceKind> {
        status::membership(node).filter(|news| *news != NodeNews::Lost)?;
        let name = NodeName::new(node.attribute("uname")?);
        let former = self.names.insert(node.attribute("id")?.to_owned(), name.clone())?;
        (former != name).then_some(OccurrenceKind::Node(former, NodeNews::Renamed { to: name }))
    }

    fn read_node(&mut self, node: CibElement<'_>, input: &ReadInput) -> Option<OccurrenceKind> {
        let name = NodeName::new(node.attribute("uname")?);
        // A partition without quorum sees all others as lost.
        let news =
            status::membership(node).filter(|news| *news != NodeNews::Lost || input.has_quorum() != Some(false))?;
        let is_news = match (self.membership.insert(name.clone(), news.clone()), &news) {
            (None, NodeNews::Lost) if node.get("expected") != "member" => {
                self.stopped_at_first.insert(name.clone(), input.at?);
                false
            }
            (None, NodeNews::Joined) => !self.occurrences.is_empty() && name != input.source.node,
            // Each side of a split cluster has itself as a member.
            (Some(NodeNews::Lost), NodeNews::Joined) => name != input.source.node,
            (before, _) => before.as_ref() != Some(&news),
        };
        is_news.then_some(OccurrenceKind::Node(name, news))
    }
}

/// The nearest element with this name that an element is in.
fn enclosing<'c>(element: CibElement<'c>, name: &str) -> Option<CibElement<'c>> {
    core::iter::successors(element.parent(), |inner| inner.parent()).find(|outer| outer.name() == name)
}
