//! What the scheduler's inputs tell, each compared with the one before.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::history::{Input, NodeState, Operation};

use super::SavedCib;
use super::changes::{SettingValues, configuration_changes, differences, values};
use super::occurrence::{AgentCall, CallResult, CallTask, NodeNews, Occurrence, OccurrenceKind, end_of_second};
use super::uptime::PastService;
use crate::model::cib::CibDocument;
use crate::model::{NodeName, Text};
use crate::observe::read_cib;
use crate::wire::Stamp;

/// Attributes that follow from what the story has anyway.
const INTERNAL: [&str; 6] = ["#", "fail-count-", "last-failure-", "master-", "shutdown", "probe_complete"];

#[derive(Default)]
pub(super) struct InputReader {
    pub(super) occurrences: Vec<Occurrence>,
    /// The services from a time on.
    pub(super) services: Vec<(Stamp, Vec<PastService>)>,
    pub(super) cluster: Option<Text>,
    /// Whether the current configuration is in no input.
    pub(super) misses_change: bool,
    epoch: Option<[u64; 2]>,
    had_quorum: Option<bool>,
    configuration: Option<CibDocument>,
    nodes: BTreeMap<NodeName, InputNode>,
}

#[derive(Default)]
struct InputNode {
    news: Option<NodeNews>,
    attributes: SettingValues,
    /// The operations that were seen, by time and number.
    calls: BTreeSet<(u64, i64)>,
}

impl InputReader {
    /// `input` is parsed from `text`. The configuration in it is read only if its epoch is another one.
    pub(super) fn read(&mut self, cib: &SavedCib, input: &Input<'_>, text: &str) {
        let mut calls = Vec::new();
        for node in &input.nodes {
            let seen_calls = &mut self.nodes.entry(NodeName::new(&node.name)).or_default().calls;
            // A failure has two entries, and that of the recurring operation can be older.
            let is_new =
                |entry: &&Operation<'_>| !matches!(entry.status, -1 | 1) && seen_calls.insert((entry.at, entry.call));
            calls.extend(node.operations.iter().filter(is_new).filter_map(|entry| operation(cib, &node.name, entry)));
        }
        calls.sort_by_key(|(task, _)| *task);
        self.occurrences.extend(calls.into_iter().map(|(_, occurrence)| occurrence));
        let at = cib.at.filter(|_| cib.is_input);
        self.read_configuration(cib, input, text, at);
        let had_quorum = core::mem::replace(&mut self.had_quorum, input.has_quorum);
        if let (Some(at), Some(true), Some(false)) = (at, had_quorum, input.has_quorum) {
            self.add_cause(at, OccurrenceKind::Node(cib.source.node.clone(), NodeNews::QuorumLost), cib);
        }
        // A partition without quorum decides nothing, and sees all others as lost.
        if let Some(at) = at.filter(|_| input.has_quorum != Some(false)) {
            for node in &input.nodes {
                self.read_node(cib, node, at);
            }
        }
    }

    /// A cause comes before all that happens in its second.
    fn add_cause(&mut self, at: Stamp, what: OccurrenceKind, cib: &SavedCib) {
        self.occurrences.push(Occurrence { at, earliest: None, what, source: cib.source.clone() });
    }

    fn read_configuration(&mut self, cib: &SavedCib, input: &Input<'_>, text: &str, at: Option<Stamp>) {
        let [admin_epoch, epoch, _] = input.version;
        let before = self.epoch.replace([admin_epoch, epoch]);
        if before == self.epoch {
            return;
        }
        let Ok(document) = read_cib(text.as_bytes()) else { return };
        let configuration = document.configuration();
        self.cluster = configuration.option("cluster-name").map(Text::new);
        let changed =
            self.configuration.as_ref().and_then(|old| configuration_changes(old.configuration(), configuration));
        match (before, at) {
            (None, _) => {}
            (Some(_), None) => return self.misses_change = changed.is_some(),
            (Some([_, old]), Some(at)) => {
                let what = changed.unwrap_or_else(|| "changed a secret, or an order".to_owned());
                let [user, client, origin] =
                    [&input.user, &input.client, &input.origin].map(|name| name.as_deref().unwrap_or("unknown"));
                // Pacemaker 3.0 has the user in place of the program.
                let author = if client == user {
                    format!("{user} on {origin}")
                } else {
                    format!("{user} with {client} on {origin}")
                };
                let text = match epoch.checked_sub(old) {
                    Some(changes @ 2..) => format!("{what}; {changes} changes, the last by {author}"),
                    Some(_) => format!("{what}; by {author}"),
                    None => format!("the DC had an older configuration: {what}"),
                };
                self.add_cause(at, OccurrenceKind::Configured(text.into()), cib);
            }
        }
        let services = PastService::all_in(configuration);
        self.configuration = Some(document);
        if self.services.last().is_none_or(|(_, last)| *last != services) {
            self.services.push((before.and(at).unwrap_or(Stamp::from_secs(0)), services));
        }
    }

    fn read_node(&mut self, cib: &SavedCib, node: &NodeState<'_>, at: Stamp) {
        let name = NodeName::new(&node.name);
        let is_leaving =
            node.attributes.iter().any(|pair| pair.name == "shutdown" && pair.value.as_deref() != Some("0"));
        let news = match node.is_online {
            Some(true) if is_leaving => NodeNews::Shutdown,
            Some(true) => NodeNews::Joined,
            Some(false) => NodeNews::Lost,
            None => return,
        };
        let attributes =
            values(node.attributes.iter().filter(|pair| !INTERNAL.iter().any(|start| pair.name.starts_with(start))));
        let known = self.nodes.entry(name.clone()).or_default();
        let before = known.news.replace(news.clone());
        let changed = differences(&known.attributes, &attributes);
        known.attributes = attributes;
        let is_news = match (&before, &news) {
            (Some(NodeNews::Joined), NodeNews::Joined) => {
                if let Some(what) = changed {
                    self.add_cause(at, OccurrenceKind::Attribute(format!("attributes of {name}: {what}").into()), cib);
                }
                false
            }
            (None, NodeNews::Lost) => node.is_expected,
            // Each side of a split cluster has itself as a member.
            (_, NodeNews::Joined) => before.is_some() && name != cib.source.node,
            _ => before.as_ref() != Some(&news),
        };
        if is_news {
            self.occurrences.push(Occurrence::in_second(at, OccurrenceKind::Node(name, news), cib.source.clone()));
        }
    }
}

fn operation(cib: &SavedCib, node: &str, entry: &Operation<'_>) -> Option<(CallTask, Occurrence)> {
    let reason = entry.reason.as_ref().map(|reason| format!(" ({reason})")).unwrap_or_default();
    let result = match (entry.status, entry.rc) {
        (0, 0 | 190) => CallResult::Ok,
        (0, 8 | 191) => CallResult::Promoted,
        (0, 7) => CallResult::NotRunning,
        (2, _) => CallResult::Failed(Text::new("timed out")),
        (_, rc) => CallResult::failed(&format!("exit code {rc}{reason}")),
    };
    let task = if entry.task == "monitor" && entry.interval_ms == 0 { "probe" } else { &entry.task };
    let call = AgentCall::new(task, &entry.resource, node, result)?;
    let (second, took) = (Stamp::from_secs(entry.at), Duration::from_millis(entry.exec_ms));
    let (earliest, at) = match call.task {
        CallTask::Probe => (second, second),
        // The run before was good, and may have taken as long.
        CallTask::Monitor if call.is_failure() => {
            (second.before(Duration::from_millis(entry.interval_ms) + took * 2), end_of_second(second))
        }
        CallTask::Monitor => (second, end_of_second(second)),
        _ => (second, end_of_second(second + took)),
    };
    Some((
        call.task,
        Occurrence { at, earliest: Some(earliest), what: OccurrenceKind::Operation(call), source: cib.source.clone() },
    ))
}
