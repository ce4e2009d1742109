//! The copies of a DRBD resource after a split brain, read on request.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::{ModelChange, NodeQuery, Queries, ShownAnswer};
use crate::action::intent::Intent;
use crate::model::reports::observation::{Observation, Observed};
use crate::model::{DrbdName, NewFile, NodeName, Text, View, proposal};
use crate::observe::{COPIES_LIMIT, FILES_LIMIT, LOGS_LIMIT, read_copies, read_files, read_logs};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::Exit;
use crate::wire::{NodeKey, RunId, Stamp};

/// How long copies that were read need not be read again.
const RECENT: Duration = Duration::from_mins(1);

/// The shortest time between two automatic readings.
const MIN_INTERVAL: Duration = Duration::from_secs(10);

/// The reading of the copies of a DRBD resource. What was read is part of the cluster.
#[derive(Debug, Clone)]
pub struct CopiesQuery {
    /// The DRBD resource.
    pub name: DrbdName,
    /// When it was requested.
    pub since: Stamp,
    /// The nodes that could not be read, and why.
    pub missing: Vec<(NodeName, Text)>,
    /// When the nodes last lost a connection of this resource, by their kernel logs.
    pub lost: BTreeMap<NodeName, Stamp>,
    /// The newest files of each copy, or why they are unknown; `None`: they are being read.
    pub files: BTreeMap<NodeName, Option<Result<Vec<NewFile>, Text>>>,
    waiting: BTreeMap<RunId, (NodeKey, NodeName, ReadKind)>,
}

/// What a command reads.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ReadKind {
    Copies,
    Log,
    Files,
}

impl CopiesQuery {
    /// Whether a node has not answered yet.
    pub fn is_running(&self) -> bool {
        self.waiting.values().any(|(.., kind)| *kind == ReadKind::Copies)
    }

    /// Whether files are being read: their snapshots take free space meanwhile.
    fn reads_files(&self) -> bool {
        self.files.values().any(Option::is_none)
    }
}

/// Reads the copies on all nodes with a disk for the resource.
fn query_copies(last: &mut Option<CopiesQuery>, name: &DrbdName, context: &mut SessionContext) {
    // A repeated key must not use up the command slots of the nodes.
    if last.as_ref().is_some_and(|copies| copies.name == *name && copies.is_running() || copies.reads_files()) {
        return;
    }
    let state = context.cluster.state();
    let Some(replica) = state.replicas.iter().find(|replica| replica.name == *name) else { return };
    let key = |node: &NodeName| state.node(node).and_then(|row| row.key.clone());
    let nodes: Vec<_> = replica.holders().into_iter().map(|node| (node.clone(), key(node))).collect();
    let lost = last.take().filter(|before| before.name == *name).map(|before| before.lost);
    let (mut missing, mut waiting) = (Vec::new(), BTreeMap::new());
    for (node, key) in nodes {
        let Some(key) = key else {
            missing.push((node, Text::new("not connected")));
            continue;
        };
        for (job, limit, kind) in [
            (NodeJob::Copies(name.clone()), COPIES_LIMIT, ReadKind::Copies),
            (NodeJob::Logs, LOGS_LIMIT, ReadKind::Log),
        ] {
            waiting.insert(context.run_query(key.clone(), job, limit), (key.clone(), node.clone(), kind));
        }
    }
    *last = Some(CopiesQuery {
        name: name.clone(),
        since: context.now,
        missing,
        lost: lost.unwrap_or_default(),
        files: BTreeMap::new(),
        waiting,
    });
}

impl Queries {
    /// Reads the newest files of the copies that were read, where LVM can make a snapshot.
    pub(crate) fn query_files(&mut self, context: &mut SessionContext) {
        let Some(copies) = &mut self.copies else { return };
        if context.read_only {
            return context.notify("refused: read-only, and the files are read from a temporary snapshot");
        }
        if copies.is_running() || copies.reads_files() {
            return context.notify("still reading the copies");
        }
        for row in context.cluster.state().nodes.clone() {
            let (Some(key), Some(report)) = (row.key, context.cluster.copy_report(&row.name, &copies.name)) else {
                continue;
            };
            let lvm_paths =
                report.uses.values().map(|used| used.lvm.as_ref().map(|lvm| format!("{}/{}", lvm.group, lvm.name)));
            let Some(volumes) = lvm_paths.collect::<Option<Vec<_>>>() else {
                copies.files.insert(row.name, Some(Err(Text::new("no LVM below DRBD for a snapshot"))));
                continue;
            };
            copies.files.insert(row.name.clone(), None);
            copies.waiting.insert(
                context.run_query(key.clone(), NodeJob::Files(volumes), FILES_LIMIT),
                (key, row.name, ReadKind::Files),
            );
        }
    }
}

impl NodeQuery for Option<CopiesQuery> {
    /// Rereads the copies that are shown, if their data is no longer valid.
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let (ShownAnswer::Copies(name), Some(copies)) = (&context.wanted.shown, self.as_ref()) else {
            return ModelChange::None;
        };
        let read = context.cluster.views().values().filter(|view| view.copies.contains_key(name));
        let mut nodes =
            read.filter_map(View::name).filter(|node| copies.missing.iter().all(|(missing, _)| missing != *node));
        if context.now.since(copies.since) >= MIN_INTERVAL
            && nodes.any(|node| context.cluster.copy_report(node, name).is_none())
        {
            query_copies(self, &name.clone(), context);
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(copies) = self else { return ModelChange::None };
        let Some((key, node, kind)) = copies.waiting.remove(&run) else { return ModelChange::None };
        let nonce = ended.nonce.as_deref().unwrap_or_default();
        if kind == ReadKind::Files {
            let files = if ended.exit.success() {
                read_files(nonce, &ended.stdout).ok_or_else(|| Text::new("unreadable output"))
            } else {
                Err(Text::from(ended.error_message()))
            };
            copies.files.insert(node, Some(files));
            return ModelChange::None;
        }
        if kind == ReadKind::Log {
            let drbd = format!("drbd {}", copies.name);
            let lines = read_logs(nonce, &ended.stdout).lines.into_iter();
            let mut lost = lines.filter(|line| {
                let rest = line.text.strip_prefix(drbd.as_str());
                let rest = rest.filter(|rest| rest.starts_with([':', ' ', '/']));
                // DRBD 8.4 has other state names for Connected during a resync or verify.
                let was_connected = |from: &str| {
                    ["Connected", "Sync", "PausedSync", "Verify"].iter().any(|word| from.starts_with(word))
                };
                rest.and_then(|rest| rest.split_once("conn( ")).is_some_and(|(_, from)| was_connected(from))
            });
            if let Some(line) = lost.next_back() {
                copies.lost.insert(node.clone(), context.cluster.by_clock_of(&node, line.at.secs()));
            }
            return ModelChange::None;
        }
        let result = match read_copies(nonce, &ended.stdout, &copies.name, context.now) {
            Err(_) if let Exit::NotStarted(why) = &ended.exit => Err(Text::from(why.to_string())),
            Err(_) if !ended.exit.success() => Err(Text::from(ended.error_message())),
            result => result,
        };
        match result {
            Ok(report) => {
                let observed = Observed::Copies(copies.name.clone(), Arc::new(report));
                context.cluster.observe(&Observation { node: key, at: context.now, seen: observed });
            }
            Err(why) => copies.missing.push((node, why)),
        }
        ModelChange::Changed
    }
}

impl Session {
    pub(crate) fn read_copies(&mut self, name: &DrbdName) {
        query_copies(&mut self.queries.copies, name, &mut self.context);
    }

    /// The reading of the copies of a DRBD resource; `None`: none was read.
    pub fn copies(&self) -> Option<&CopiesQuery> {
        self.queries.copies.as_ref()
    }

    /// Plans an action. For the end of a split brain, the copies are read first.
    pub(crate) fn begin_action(&mut self, intent: &Intent) {
        if matches!(intent, Intent::Resolve { .. }) && self.copies().is_some_and(CopiesQuery::reads_files) {
            return self.context.notify("still reading the files");
        }
        if let Intent::Resolve { resource, .. } = intent
            && !self.context.read_only
            && !self.has_recent_copies(resource)
        {
            query_copies(&mut self.queries.copies, resource, &mut self.context);
        }
        if !self.actions.is_running() {
            self.forget_stored();
        }
        self.actions.start(intent, &mut self.context);
        self.poll_stored();
    }

    /// Whether all copies of a DRBD resource were read a moment ago.
    fn has_recent_copies(&self, name: &DrbdName) -> bool {
        let is_recent = |node: &&NodeName| {
            let report = self.live().copy_report(node, name);
            report.is_some_and(|report| self.now().since(report.at) < RECENT)
        };
        let mut replicas = self.live().state().replicas.iter();
        replicas.find(|replica| replica.name == *name).is_some_and(|replica| replica.holders().iter().all(is_recent))
    }

    /// The node whose data is to be kept: as selected, else as proposed.
    pub(crate) fn node_to_keep(&self, name: &DrbdName, selected: Option<&NodeName>) -> Option<NodeName> {
        let replica = self.live().state().replicas.iter().find(|replica| replica.name == *name)?;
        let choices = self.live().choices(replica);
        let selected = choices.iter().find(|choice| Some(&choice.keep) == selected);
        selected.or_else(|| proposal(&choices)).map(|choice| choice.keep.clone())
    }
}
