//! The options of a DRBD resource on its nodes: read while its details are open.
//!
//! Only nodes that report the resource are asked: elsewhere `drbdsetup` would load the kernel module.

use core::time::Duration;
use std::collections::BTreeMap;

use super::{ModelChange, NodeQuery, ShownAnswer};
use crate::model::{DrbdName, DrbdOption, DrbdSetting, DrbdSettings, Feed, NodeName, Text};
use crate::observe::{read_drbd_options, read_permission_hint};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::situation::native;
use crate::wire::{Argv, NodeKey, RunId, Stamp};

/// The timeout of a query.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The time between two readings.
const INTERVAL: Duration = Duration::from_secs(30);

/// The queries for each node, in the order of the arguments of [`DrbdSetting::all`].
fn queries() -> [Argv; 3] {
    [native::drbd_file(), native::drbd_in_force(true), native::drbd_in_force(false)]
}

/// The options of one resource.
#[derive(Debug)]
pub(super) struct DrbdOptionsQuery {
    resource: DrbdName,
    since: Stamp,
    /// The running queries: the node, and the index in [`queries`].
    waiting: BTreeMap<RunId, (NodeName, usize)>,
    /// The answers of nodes whose other answers are missing.
    parts: BTreeMap<(NodeName, usize), Result<Vec<DrbdOption>, Text>>,
    settings: DrbdSettings,
}

impl DrbdOptionsQuery {
    /// Whether to read the options again.
    fn is_old(&self, now: Stamp) -> bool {
        self.waiting.is_empty() && now.since(self.since) >= INTERVAL
    }
}

impl NodeQuery for Option<DrbdOptionsQuery> {
    /// Reads the options that are shown, on every node that has the resource. The old ones stay until the new ones arrive.
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let ShownAnswer::Replica(name) = context.wanted.shown.clone() else { return ModelChange::None };
        let mut settings = DrbdSettings::new();
        if let Some(options) = self.take_if(|options| options.resource != name || options.is_old(context.now)) {
            if options.resource == name {
                settings = options.settings;
            }
        } else if self.is_some() {
            return ModelChange::None;
        }
        let views = context.cluster.views().iter().filter(|(_, view)| view.is_fresh(Feed::Drbd, context.now));
        let with_resource =
            views.filter(|(_, view)| view.drbd.as_ref().is_some_and(|drbd| drbd.value.resources.contains_key(&name)));
        let nodes: Vec<(NodeKey, NodeName)> =
            with_resource.filter_map(|(key, view)| Some((key.clone(), view.name()?.clone()))).collect();
        settings.retain(|known, _| nodes.iter().any(|(_, node)| node == known));
        let mut waiting = BTreeMap::new();
        for (key, node) in nodes {
            for (index, query) in queries().into_iter().enumerate() {
                waiting.insert(context.run_query(key.clone(), NodeJob::Ask(query), TIMEOUT), (node.clone(), index));
            }
        }
        *self =
            Some(DrbdOptionsQuery { resource: name, since: context.now, waiting, parts: BTreeMap::new(), settings });
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let Some(options) = self else { return ModelChange::None };
        let Some((node, index)) = options.waiting.remove(&run) else { return ModelChange::None };
        let part = if ended.exit.success() {
            let view = context.cluster.views().values().find(|view| view.name() == Some(&node));
            let host = view.and_then(|view| view.identity.as_ref()).map_or("", |identity| identity.host.as_str());
            read_drbd_options(&ended.stdout, &options.resource, host)
        } else {
            Err(Text::from(ended.error_message() + read_permission_hint(&ended.stderr)))
        };
        options.parts.insert((node.clone(), index), part);
        if options.waiting.values().any(|(other, _)| *other == node) {
            return ModelChange::None;
        }
        let [file, in_force, changed] =
            [0, 1, 2].map(|index| options.parts.remove(&(node.clone(), index)).unwrap_or_else(|| Ok(Vec::new())));
        let settings = file.and_then(|file| Ok(DrbdSetting::all(&file, &in_force?, &changed?)));
        options.settings.insert(node, settings);
        ModelChange::None
    }
}

impl Session {
    /// The options of a DRBD resource; `None`: not read.
    pub(crate) fn drbd_settings(&self, resource: &DrbdName) -> Option<&DrbdSettings> {
        self.queries.drbd.as_ref().filter(|options| options.resource == *resource).map(|options| &options.settings)
    }
}
