//! The mark of a drill or a rolling run: a cluster option that every workstation sees, and that never expires.
//!
//! Its value is `version=1 kind=rolling id=… by=root@desk since=1767621600 nodes=ha-node-2 state=running`. It can gain keys.

use core::fmt;

use crate::model::values::fixes::{Fix, fix, own, shell};
use crate::model::values::ids::NodeName;
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::model::values::units::joined;
use crate::wire::Stamp;

/// The name of the option, and the id of the set that has nothing else.
pub const RUN_MARK: &str = "hatui-run";

const VERSION: &str = "1";

states! {
    /// What runs.
    RunKind {
        /// `hatui drill`.
        Drill = "drill",
        /// `hatui cluster rolling`.
        Rolling = "rolling",
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunMark {
    /// `None`: the mark is from a newer hatui, or damaged.
    pub kind: Option<RunKind>,
    pub id: Text,
    /// `USER@HOST`.
    pub by: Text,
    pub since: Stamp,
    /// The nodes that the run is working on.
    pub nodes: Vec<NodeName>,
    /// Whether its hatui has stopped it. A killed one cannot say so.
    pub has_stopped: bool,
}

impl RunMark {
    pub fn new(kind: RunKind, id: &str, by: &str, since: Stamp) -> Self {
        let (id, by) = (Text::new(id), Text::new(&by.replace(char::is_whitespace, "_")));
        Self { kind: Some(kind), id, by, since: Stamp::from_secs(since.secs()), nodes: Vec::new(), has_stopped: false }
    }

    pub(crate) fn parse(value: &str) -> Self {
        let get = |key: &str| value.split(' ').find_map(|field| field.strip_prefix(key)?.strip_prefix('='));
        // The id becomes part of an XPath.
        let is_plain = |id: &&str| !id.is_empty() && id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        let id = get("id").filter(is_plain);
        let nodes = get("nodes").unwrap_or_default().split(',').filter(|node| !node.is_empty());
        Self {
            kind: get("kind").filter(|_| get("version") == Some(VERSION) && id.is_some()).and_then(RunKind::named),
            id: Text::new(id.unwrap_or_default()),
            by: Text::new(get("by").unwrap_or("unknown")),
            since: Stamp::from_secs(get("since").and_then(|secs| secs.parse::<u32>().ok()).unwrap_or(0).into()),
            nodes: nodes.map(NodeName::new).collect(),
            has_stopped: get("state") == Some("stopped"),
        }
    }

    pub(crate) fn noun(&self) -> &'static str {
        match self.kind {
            Some(RunKind::Drill) => "drill",
            Some(RunKind::Rolling) => "rolling run",
            None => "run of another hatui version",
        }
    }

    /// How to go on without the hatui that has set it.
    pub fn way_on(&self) -> Fix {
        let condition = if self.has_stopped { "" } else { "wait for its end; if its hatui has died, " };
        match self.kind {
            Some(RunKind::Drill) => fix![condition, "end it: ", shell!["drill", "--abandon"]],
            Some(RunKind::Rolling) => fix![
                condition,
                "resume it: ",
                own!["cluster", "rolling", "--resume"],
                ", or end it: ",
                own!["cluster", "rolling", "--abandon"]
            ],
            None => fix!["end it with that version, or: ", Fix::deletion("cluster_property_set", RUN_MARK)],
        }
    }
}

impl fmt::Display for RunMark {
    /// The value of the option.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { kind, id, by, since, nodes, has_stopped } = self;
        let (kind, since, nodes) = (kind.map_or("", RunKind::word), since.secs(), joined(nodes, ","));
        let state = if *has_stopped { "stopped" } else { "running" };
        write!(f, "version={VERSION} kind={kind} id={id} by={by} since={since} nodes={nodes} state={state}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stored_mark_is_read_whole_and_may_gain_keys() {
        let stored = "version=1 kind=rolling id=5f-1 by=root@desk since=1767621600 nodes=a,b state=stopped";
        let mark = RunMark::parse(&format!("{stored} later=key"));
        assert_eq!((mark.kind, mark.nodes.len(), mark.has_stopped), (Some(RunKind::Rolling), 2, true));
        assert_eq!(mark.to_string(), stored);
    }

    #[test]
    fn newer_or_hostile_mark_is_of_no_known_kind() {
        for value in ["version=2 kind=drill id=1", "version=1 kind=drill id=']|//*", "", "true"] {
            assert_eq!(RunMark::parse(value).kind, None, "{value}");
        }
    }
}
