//! The last log lines of a node, or about a resource, read on demand, and again and again while their page follows them.
//!
//! `observe/logs.sh` prints the latest lines of the journal or the log files; hatui selects those about a resource.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::{ModelChange, NodeQuery, Queries, ShownAnswer};
use crate::model::phrases::FIX;
use crate::model::tools::logs::{LogLine, mentions};
use crate::model::tools::pacemaker::tree::ResourcePath;
use crate::model::{DrbdName, NodeConnection, NodeName, NodeRow, ResourceId, Text};
use crate::observe::{LOGS_LIMIT, read_logs};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::{Effect, NodeJob};
use crate::session::runs::CommandResult;
use crate::wire::{RunId, Stamp};

/// How many lines are kept, over all nodes.
const MAX_LINES: usize = 1000;

/// The pause before the logs are read again, as a multiple of the time that a node took for them, and its bounds.
const PAUSE_FACTOR: u32 = 10;
const LEAST_PAUSE: Duration = Duration::from_secs(5);
const MOST_PAUSE: Duration = Duration::from_secs(30);

/// Why the logs are read.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LogReading {
    Requested,
    /// Their page follows them.
    Repeated,
}

/// What to show the log lines of.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct LogSubject {
    /// The name of the node or resource.
    pub name: Text,
    /// The names of the resource and its parts in logs; empty for a node: all its lines are shown.
    pub(crate) names: BTreeSet<String>,
}

/// The log lines that were read last.
#[derive(Debug, Clone)]
pub struct Logs {
    /// The node or resource.
    pub of: LogSubject,
    /// When they were requested.
    pub since: Stamp,
    /// The lines and their nodes, oldest first, by hatui's clock.
    pub lines: Vec<(NodeName, LogLine)>,
    /// The nodes whose logs could not be read completely, and why.
    pub missing: Vec<(NodeName, Text)>,
    /// Whether a node has answered.
    pub answered: bool,
    waiting: BTreeMap<RunId, NodeName>,
    pub(crate) reading: LogReading,
    /// When they may be read again.
    next_at: Stamp,
}

impl Logs {
    /// The nodes that have not answered yet.
    pub fn waiting(&self) -> impl Iterator<Item = &NodeName> {
        self.waiting.values()
    }

    /// Asks the nodes. What is known of a node stays until its answer arrives.
    fn read(&mut self, reading: LogReading, context: &mut SessionContext) {
        let wanted = |row: &&NodeRow| {
            if self.of.names.is_empty() {
                row.name.as_str() == self.of.name.as_str()
            } else {
                row.sight != NodeConnection::ModelOnly
            }
        };
        // A silent node would hold up each repetition until its timeout.
        let key_of =
            |row: &NodeRow| row.key.clone().filter(|_| reading == LogReading::Requested || row.sight.is_fresh());
        let rows = context.cluster.state().nodes.iter().filter(wanted);
        let nodes: Vec<_> = rows.map(|row| (key_of(row), row.name.clone())).collect();
        for (key, name) in nodes {
            if let Some(key) = key {
                self.waiting.insert(context.run_query(key, NodeJob::Logs, LOGS_LIMIT), name);
            } else {
                self.missing.retain(|(node, _)| *node != name);
                self.missing.push((name, Text::new("not connected")));
            }
        }
        (self.reading, self.since, self.next_at) = (reading, context.now, context.now + LEAST_PAUSE);
    }
}

impl Queries {
    /// Reads the logs of one node, or those of all nodes for a resource. Earlier lines of the same subject stay until the answer
    /// arrives.
    pub(crate) fn query_logs(&mut self, of: LogSubject, context: &mut SessionContext) {
        // A repeated key must not use up the command slots of the nodes.
        if self.logs.as_ref().is_some_and(|logs| logs.of == of && !logs.waiting.is_empty()) {
            return;
        }
        let before = self.logs.take().filter(|before| before.of == of);
        let lines = before.map_or_default(|before| before.lines);
        let logs = self.logs.insert(Logs {
            of,
            since: context.now,
            lines,
            missing: Vec::new(),
            answered: false,
            waiting: BTreeMap::new(),
            reading: LogReading::Requested,
            next_at: context.now,
        });
        logs.read(LogReading::Requested, context);
    }
}

impl NodeQuery for Option<Logs> {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        if let Some(logs) = self
            && context.wanted.shown == ShownAnswer::Logs
            && logs.waiting.is_empty()
            && context.now >= logs.next_at
            && !context.defers_checks()
        {
            logs.read(LogReading::Repeated, context);
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(logs) = self else { return ModelChange::None };
        let Some(node) = logs.waiting.remove(&run) else { return ModelChange::None };
        let output = read_logs(ended.nonce.as_deref().unwrap_or_default(), &ended.stdout);
        logs.missing.retain(|(owner, _)| *owner != node);
        if ended.exit.success() {
            logs.answered = true;
            let pause = (context.now.since(logs.since) * PAUSE_FACTOR).clamp(LEAST_PAUSE, MOST_PAUSE);
            logs.next_at = context.now + pause;
        } else {
            logs.missing.push((node.clone(), Text::from(ended.error_message())));
        }
        if !output.denied.is_empty() {
            let units: Vec<&str> = output.denied.iter().map(Text::as_str).collect();
            let units = units.join(", ");
            let why = format!("no permission to read the log of {units}; {FIX} join the group systemd-journal");
            logs.missing.push((node.clone(), Text::from(why)));
        }
        // The last lines of a node that has died are those that one looks for.
        if ended.exit.success() || !output.lines.is_empty() {
            logs.lines.retain(|(owner, _)| *owner != node);
        }
        let names = &logs.of.names;
        for mut line in output.lines {
            let text = format!("{} {}", line.program, line.text);
            if names.is_empty() || names.iter().any(|name| mentions(&text, name)) {
                let rest = Duration::from_micros(line.at.micros() % 1_000_000);
                line.at = context.cluster.by_clock_of(&node, line.at.secs()) + rest;
                logs.lines.push((node.clone(), line));
            }
        }
        logs.lines.sort_by_key(|(_, line)| line.at);
        let old = logs.lines.len().saturating_sub(MAX_LINES);
        logs.lines.drain(..old);
        ModelChange::None
    }
}

impl Session {
    /// The log lines that were read last.
    pub fn logs(&self) -> Option<&Logs> {
        self.queries.logs.as_ref()
    }

    /// The first resource or node named in `text`.
    pub fn logs_of(&self, text: &str) -> Option<LogSubject> {
        text.split([' ', ',', '/']).find_map(|word| {
            let names = self.names_in_logs(word);
            if !names.is_empty() {
                return Some(LogSubject { name: Text::new(word), names });
            }
            let mut rows = self.live().state().nodes.iter();
            let matches_word = |name: &str| name == word;
            let row = rows.find(|row| {
                matches_word(&row.name) || row.key.as_ref().is_some_and(|key| matches_word(key.as_str()))
            })?;
            Some(LogSubject { name: Text::new(&row.name), names })
        })
    }

    /// The names of a Pacemaker or DRBD resource and of its parts in logs; empty: no such resource.
    fn names_in_logs(&self, name: &str) -> BTreeSet<String> {
        let (cluster, mut names) = (self.live(), BTreeSet::new());
        let own = cluster.state().replicas.iter().map(|replica| &replica.name).find(|own| own.as_str() == name);
        let mut replicas: BTreeSet<&DrbdName> = own.into_iter().collect();
        let path = ResourcePath { place: Vec::new(), id: ResourceId::new(name) };
        let status = cluster.state().status.as_deref();
        if let Some((_, branch)) = status.and_then(|status| path.find(&status.resources)) {
            names.insert(name.to_owned());
            for primitive in branch.primitives() {
                names.insert(primitive.id.to_string());
                replicas.extend(self.situation().replica_of(primitive).map(|replica| &replica.name));
            }
        }
        for name in replicas {
            let resources = cluster.views().values().filter_map(|view| view.drbd.as_ref()?.value.resources.get(name));
            let minors = resources.flat_map(|resource| resource.volumes.values()).filter_map(|volume| volume.minor);
            names.extend(minors.map(|minor| format!("drbd{minor}")));
            names.insert(name.to_string());
        }
        names
    }

    /// Reads the logs of one node, or those of all nodes for a resource.
    pub fn read_logs(&mut self, of: LogSubject) -> Vec<Effect> {
        self.queries.query_logs(of, &mut self.context);
        self.take_effects()
    }
}
