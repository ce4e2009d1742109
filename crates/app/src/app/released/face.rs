//! The released methods of `App` that only ask its session.

use crate::app::App;
use crate::model::{Cluster, ResourceId, Simulation, Text};
use crate::observe::RawOutput;
use crate::session::{
    Actions, ClusterKind, CommandLine, CopiesQuery, Explanation, LogSubject, Logs, Queries, QueryKind,
};
use crate::situation::Situation;
use crate::wire::{NodeKey, Stamp};

macro_rules! of_session {
    ($($doc:literal $name:ident($($argument:ident: $kind:ty),*) -> $result:ty;)*) => {
        $(#[doc = $doc] pub fn $name(&self, $($argument: $kind),*) -> $result { self.session.$name($($argument),*) })*
    };
}

impl App {
    of_session! {
        "How far local time is ahead of UTC, in seconds." utc_offset_s() -> i32;
        "Whether read-only mode is on." is_read_only() -> bool;
        "The live cluster, also while the display is paused." live() -> &Cluster;
        "The time of the last event." now() -> Stamp;
        "The kind of cluster." source() -> &ClusterKind;
        "Whether the cluster is simulated." is_simulated() -> bool;
        "The commands that hatui ran, newest first." commands() -> impl Iterator<Item = &(Stamp, CommandLine)>;
        "The nodes with stored tool output, in order." raw_nodes() -> Vec<&NodeKey>;
        "The state of actions." actions() -> &Actions;
        "The cluster for actions: live, also while the display is paused." situation() -> Situation<'_>;
        "The state of all queries." queries() -> &Queries;
        "The reading of the copies of a DRBD resource; `None`: none was read." copies() -> Option<&CopiesQuery>;
        "The last explanation." explanation() -> Option<&Explanation>;
        "The log lines that were read last." logs() -> Option<&Logs>;
        "The first resource or node named in `text`." logs_of(text: &str) -> Option<LogSubject>;
        "The address that a resource provides." address_of(resource: &ResourceId) -> Option<&Text>;
        "The preview of removing a constraint; `None`: not started, or still running."
            clear_preview(id: &Text) -> Option<&Result<Simulation, Text>>;
        "The last downtime of one of these services during a move; `None`: unknown."
            last_downtime(services: &[ResourceId]) -> Option<crate::action::Downtime>;
    }

    /// The stored tool outputs of a node, in order.
    pub fn raw_of<'a>(&'a self, node: &'a NodeKey) -> impl Iterator<Item = &'a RawOutput> {
        self.session.raw_of(node)
    }

    /// Whether the screen may have changed since the last call.
    pub fn take_changed(&mut self) -> bool {
        self.session.take_changed()
    }

    /// Stops a series; the running simulation ends by itself.
    pub fn cancel_query(&mut self, kind: QueryKind) {
        self.session.cancel_query(kind);
    }
}
