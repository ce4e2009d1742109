//! The mark of a drill, a rolling run or a repair: a cluster option that every workstation sees, and that never expires.
//!
//! Its value is `version=1 kind=rolling id=… by=root@desk since=1767621600 nodes=ha-node-2 state=running turn=1767621660`. A drill
//! adds `expects=fencing,cut` and `fails=nginx`, or some of these. A repair has no turn, so it silences nothing. It can gain keys.

use core::fmt;
use core::time::Duration;

use crate::model::tools::cib::CibXml;
use crate::model::values::fixes::{Fix, Remedy, argv, fix, own, shell};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::model::values::units::joined;
use crate::wire::{Argv, Stamp};

/// The name of the option, and the id of the set that has nothing else.
pub const RUN_MARK: &str = "hatui-run";

/// For so long at most, the work of one turn counts as planned.
pub const TURN_LIMIT: Duration = Duration::from_mins(30);

/// From this length on, a service stays down, and its turn is no longer planned. The alert rule for a service waits as long.
pub const LONGEST_PAUSE: Duration = Duration::from_mins(1);

/// The exit codes of `cibadmin` for a write of the mark.
pub const NO_SUCH_ELEMENT: u8 = 105;
pub const EXISTS: u8 = 108;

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
        /// `hatui corosync token`.
        Token = "token",
        /// `hatui drbd replace-disk`.
        Disk = "replace-disk",
        /// `hatui node rebuild`.
        Rebuild = "rebuild",
        /// `hatui provision complete`.
        Completion = "complete",
    }
}

impl RunKind {
    pub fn noun(self) -> &'static str {
        match self {
            Self::Drill => "drill",
            Self::Rolling => "rolling run",
            Self::Token => "change of the token",
            Self::Disk => "disk replacement",
            Self::Rebuild => "rebuild",
            Self::Completion => "completion",
        }
    }

    /// Whether it restores redundancy, so that no lock may keep it from running.
    pub fn is_urgent(self) -> bool {
        matches!(self, Self::Disk | Self::Rebuild)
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

    /// Whether it is that of a repair, which takes no node away on purpose, and needs no mark to be continued.
    pub fn is_repair(&self) -> bool {
        self.kind.is_some_and(|kind| !matches!(kind, RunKind::Drill | RunKind::Rolling))
    }

    /// `a drill by root@desk, begun at 14:02, is working on ha-node-1`. `begun`: `at 14:02`.
    pub fn describe(&self, begun: Option<&str>) -> String {
        let begun = begun.map_or_default(|moment| format!(", begun {moment},"));
        let state = match (self.has_stopped, joined(&self.nodes, ", ")) {
            (true, nodes) if nodes.is_empty() => "has stopped".to_owned(),
            (true, nodes) => format!("has stopped at {nodes}"),
            (false, nodes) if nodes.is_empty() => "has not ended".to_owned(),
            (false, nodes) => format!("is working on {nodes}"),
        };
        format!("a {} by {}{begun} {state}", self.noun(), self.by)
    }

    /// The command that sets it. Pacemaker creates the set of the mark only once, so of two runs one gets [`EXISTS`].
    pub fn creation(&self) -> Argv {
        write("--create", CibXml::with_id("cluster_property_set", RUN_MARK).child(self.pair()))
    }

    /// The command that updates it. It gets [`NO_SUCH_ELEMENT`] if the run was taken over or ended elsewhere.
    pub fn modification(&self) -> Argv {
        write("--modify", self.pair())
    }

    /// The command that deletes the mark with this id, and no other.
    pub fn deletion(id: &str) -> Argv {
        delete(&format!("nvpair/@id='{RUN_MARK}-{id}'"))
    }

    /// The command that deletes the set which is left if someone has deleted the mark as an option.
    pub fn sweep() -> Argv {
        delete(&format!("@id='{RUN_MARK}' and not(nvpair)"))
    }

    fn pair(&self) -> CibXml {
        let pair = CibXml::with_id("nvpair", &format!("{RUN_MARK}-{}", self.id));
        pair.attribute("name", RUN_MARK).attribute("value", &self.to_string())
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
            Some(RunKind::Token | RunKind::Disk | RunKind::Rebuild | RunKind::Completion) => fix![
                condition,
                "run its command again on that workstation, or remove its lock: ",
                Remedy::Edit(argv!["property", "unset", RUN_MARK])
            ],
            None => fix!["end it with that version, or: ", Fix::deletion("cluster_property_set", RUN_MARK)],
        }
    }
}

fn write(verb: &str, xml: CibXml) -> Argv {
    Argv::new("cibadmin").args([verb, "--scope", "crm_config", "--xml-text", &xml.into_line()])
}

fn delete(test: &str) -> Argv {
    Argv::new("cibadmin").args(["--delete", "--xpath", &format!("//cluster_property_set[{test}]")])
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
