//! The mark of a drill or a rolling run: a cluster option that every workstation sees, and that never expires.
//!
//! Its value is `version=1 kind=rolling id=… by=root@desk since=1767621600 nodes=ha-node-2 state=running turn=1767621660`. A drill
//! adds `expects=fencing,cut` and `fails=nginx`, or some of these. It can gain keys.

use core::fmt;
use core::time::Duration;

use crate::model::values::fixes::{Fix, fix, own, shell};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::model::values::units::joined;
use crate::wire::Stamp;

/// The name of the option, and the id of the set that has nothing else.
pub const RUN_MARK: &str = "hatui-run";

/// For so long at most, the work of one turn counts as planned.
pub const TURN_LIMIT: Duration = Duration::from_mins(30);

/// From this length on, a service stays down, and its turn is no longer planned. The alert rule for a service waits as long.
pub const LONGEST_PAUSE: Duration = Duration::from_mins(1);

const VERSION: &str = "1";
const FENCING: &str = "fencing";
const CUT: &str = "cut";

states! {
    /// What runs.
    RunKind {
        /// `hatui drill`.
        Drill = "drill",
        /// `hatui cluster rolling`.
        Rolling = "rolling",
    }
}

impl RunKind {
    pub fn noun(self) -> &'static str {
        match self {
            Self::Drill => "drill",
            Self::Rolling => "rolling run",
        }
    }
}

/// The work on one node of a rolling run, or one fault of a drill.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct RunTurn {
    /// By the clock of the run's workstation, in whole seconds.
    pub began: Stamp,
    /// Whether the nodes of the mark are meant to be fenced.
    pub has_fencing: bool,
    /// The primitives that are meant to fail.
    pub failing: Vec<ResourceId>,
    /// Whether links of Corosync are meant to be down.
    pub has_cut: bool,
}

impl RunTurn {
    /// A turn in which nothing is meant to fail.
    pub fn new(began: Stamp) -> Self {
        Self { began: Stamp::from_secs(began.secs()), has_fencing: false, failing: Vec::new(), has_cut: false }
    }

    pub fn expects_failure_of(&self, resource: &ResourceId) -> bool {
        self.failing.iter().any(|own| own.without_instance() == resource.without_instance())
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
    /// `None`: none has begun, or the mark does not say.
    pub turn: Option<RunTurn>,
}

impl RunMark {
    pub fn new(kind: RunKind, id: &str, by: &str, since: Stamp) -> Self {
        let (id, by) = (Text::new(id), Text::new(&by.replace(char::is_whitespace, "_")));
        let since = Stamp::from_secs(since.secs());
        Self { kind: Some(kind), id, by, since, nodes: Vec::new(), has_stopped: false, turn: None }
    }

    pub fn parse(value: &str) -> Self {
        let get = |key: &str| value.split(' ').find_map(|field| field.strip_prefix(key)?.strip_prefix('='));
        // The id becomes part of an XPath.
        let is_plain = |id: &&str| !id.is_empty() && id.chars().all(|c| c.is_ascii_alphanumeric() || c == '-');
        let id = get("id").filter(is_plain);
        let items = |key: &str| get(key).unwrap_or_default().split(',').filter(|item| !item.is_empty());
        let time = |key: &str| Some(Stamp::from_secs(get(key)?.parse::<u32>().ok()?.into()));
        let expects = |word: &str| items("expects").any(|own| own == word);
        Self {
            kind: get("kind").filter(|_| get("version") == Some(VERSION) && id.is_some()).and_then(RunKind::named),
            id: Text::new(id.unwrap_or_default()),
            by: Text::new(get("by").unwrap_or("unknown")),
            since: time("since").unwrap_or(Stamp::from_secs(0)),
            nodes: items("nodes").map(NodeName::new).collect(),
            has_stopped: get("state") == Some("stopped"),
            turn: time("turn").map(|began| RunTurn {
                began,
                has_fencing: expects(FENCING),
                failing: items("fails").map(ResourceId::new).collect(),
                has_cut: expects(CUT),
            }),
        }
    }

    pub(crate) fn noun(&self) -> &'static str {
        self.kind.map_or("run of another hatui version", RunKind::noun)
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
        let Self { kind, id, by, since, nodes, has_stopped, turn } = self;
        let (kind, since, nodes) = (kind.map_or("", RunKind::word), since.secs(), joined(nodes, ","));
        let state = if *has_stopped { "stopped" } else { "running" };
        write!(f, "version={VERSION} kind={kind} id={id} by={by} since={since} nodes={nodes} state={state}")?;
        let Some(turn) = turn else { return Ok(()) };
        write!(f, " turn={}", turn.began.secs())?;
        let expected = joined(turn.has_fencing.then_some(FENCING).into_iter().chain(turn.has_cut.then_some(CUT)), ",");
        for (key, list) in [("expects", expected), ("fails", joined(&turn.failing, ","))] {
            if !list.is_empty() {
                write!(f, " {key}={list}")?;
            }
        }
        Ok(())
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
    fn stored_turn_is_read_whole() {
        let stored =
            "version=1 kind=drill id=5f-1 by=root@desk since=60 nodes=a state=running turn=90 expects=fencing fails=db";
        let mark = RunMark::parse(stored);
        assert_eq!(
            mark.turn,
            Some(RunTurn {
                has_fencing: true,
                failing: vec![ResourceId::new("db")],
                ..RunTurn::new(Stamp::from_secs(90))
            })
        );
        assert_eq!(mark.to_string(), stored);
    }

    #[test]
    fn newer_or_hostile_mark_is_of_no_known_kind() {
        for value in ["version=2 kind=drill id=1", "version=1 kind=drill id=']|//*", "", "true"] {
            assert_eq!(RunMark::parse(value).kind, None, "{value}");
        }
    }
}
