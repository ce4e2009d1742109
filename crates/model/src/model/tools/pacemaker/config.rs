//! The parts of the configuration (CIB) that hatui needs.

use core::fmt;
use core::time::Duration;

use serde::Serialize;

use super::resource::Role;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// The prefix of the ids of temporary constraints, which hatui creates for moves.
pub const LEASE_PREFIX: &str = "hatui-move-";

/// The prefix of the ids of the bans that hatui creates for a restart or a rolling run. Each expires.
pub const BAN_PREFIX: &str = "hatui-ban-";

/// The start of the ids of the bans that keep the services off a node until it is rebuilt.
pub const REBUILD_BAN_PREFIX: &str = "hatui-ban-until-rebuilt-";

/// The target role of a resource that hatui stops only for a restart or a deletion, and without a ban. Pacemaker ignores the case, so the spelling is
/// the mark: it is written and removed with the stop itself, the status shows it, and the stop of any other tool replaces it.
pub const TEMPORARY_STOP: &str = "STOPPED";

/// The prefix of the ids of the constraints that DRBD's fence handler creates.
pub const HANDLER_PREFIX: &str = "drbd-fence-by-handler-";

/// The lifetime of a temporary constraint that hatui cannot remove.
pub const LEASE_LIFETIME: Duration = Duration::from_hours(1);

/// How long the move of a temporary constraint counts as running.
const MOVE_WINDOW: Duration = Duration::from_mins(10);

/// A location constraint.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Location {
    /// Its id.
    pub id: Text,
    /// The resource; `None`: a pattern or a set.
    pub resource: Option<ResourceId>,
    /// The node; `None`: set by a rule.
    pub node: Option<NodeName>,
    /// The score; `None`: unknown, or set by a rule.
    pub score: Option<Score>,
    /// The role it is limited to, as text.
    pub role: Option<Text>,
    /// When it expires, as text (ISO 8601); `None`: never, or unknown.
    pub ends: Option<Text>,
}

impl Location {
    /// The DRBD resource that this constraint of DRBD's handler protects. Its id ends with that name and the id of the clone.
    pub fn fenced_drbd(&self) -> Option<&str> {
        let names = self.id.strip_prefix(HANDLER_PREFIX)?;
        Some(names.strip_suffix(&format!("-{}", self.resource.as_ref()?)).unwrap_or(names))
    }

    /// When a temporary constraint expires; `None`: another constraint, one that was kept, or an unreadable time.
    pub fn lease_ends(&self) -> Option<Stamp> {
        let ends = self.ends.as_ref().filter(|_| self.left_by_move() == Some(LeftoverKind::Lease))?;
        Stamp::from_utc(ends)
    }

    /// When a temporary constraint was created.
    pub fn lease_began(&self) -> Option<Stamp> {
        Some(self.lease_ends()?.before(LEASE_LIFETIME))
    }

    /// Whether it is a temporary constraint that has expired.
    pub fn is_over(&self, now: Stamp) -> bool {
        self.lease_ends().is_some_and(|ends| ends <= now)
    }

    /// Whether its time is over, whoever has created it.
    pub fn has_ended(&self, now: Stamp) -> bool {
        self.ends.as_deref().and_then(crate::model::tools::cib::printed_time).is_some_and(|end| end <= now.secs())
    }

    /// Whether it is a temporary constraint whose move may still be running.
    pub fn is_under_way(&self, now: Stamp) -> bool {
        self.lease_began().is_some_and(|began| now.since(began) < MOVE_WINDOW)
    }

    /// Whether it is left over from a move, a ban or a DRBD handler.
    pub fn is_left_over(&self, now: Stamp) -> bool {
        self.left_by_move().is_some() && !self.is_under_way(now)
    }

    /// The program that created it, by its id; `None`: an administrator.
    pub fn left_by_move(&self) -> Option<LeftoverKind> {
        LeftoverKind::of(&self.id)
    }
}

/// The programs that leave constraints over.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum LeftoverKind {
    /// `crm_resource --ban`, or a move without a node.
    Ban,
    /// `crm_resource --move`.
    Prefer,
    /// DRBD's fence-peer handler: set until the peer is UpToDate again.
    DrbdHandler,
    /// A move by hatui: temporary, unless it was kept.
    Lease,
}

impl LeftoverKind {
    /// The program that creates ids like this; `None`: an administrator.
    pub fn of(id: &str) -> Option<Self> {
        let prefixes = [
            ("cli-ban-", Self::Ban),
            (BAN_PREFIX, Self::Ban),
            ("cli-prefer-", Self::Prefer),
            (HANDLER_PREFIX, Self::DrbdHandler),
            (LEASE_PREFIX, Self::Lease),
        ];
        prefixes.into_iter().find(|(prefix, _)| id.starts_with(prefix)).map(|(_, kind)| kind)
    }
}

/// A Pacemaker score.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Score {
    /// `-INFINITY`: never.
    MinusInfinity,
    /// A finite score.
    Of(i32),
    /// `INFINITY`: always.
    Infinity,
}

impl Score {
    /// Converts a number from Pacemaker.
    pub fn new(number: i64) -> Self {
        match i32::try_from(number) {
            Ok(finite @ -999_999..=999_999) => Self::Of(finite),
            _ if number < 0 => Self::MinusInfinity,
            _ => Self::Infinity,
        }
    }

    /// Parses a score; `None`: not a score.
    pub fn parse(text: &str) -> Option<Self> {
        match text.trim().to_ascii_uppercase().as_str() {
            "INFINITY" | "+INFINITY" => Some(Self::Infinity),
            "-INFINITY" => Some(Self::MinusInfinity),
            number => number.parse().ok().map(Self::new),
        }
    }
}

impl fmt::Display for Score {
    /// As Pacemaker writes it.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Infinity => f.pad("INFINITY"),
            Self::MinusInfinity => f.pad("-INFINITY"),
            Self::Of(number) => fmt::Display::fmt(number, f),
        }
    }
}

/// Constraints between resources.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Relations {
    /// Colocation constraints of two resources.
    pub colocations: Vec<Colocation>,
    /// Mandatory order constraints of two resources that limit when the second starts.
    pub orders: Vec<StartOrder>,
    /// Other constraints with their resources: resource sets, tickets, colocation by a node attribute.
    pub others: Vec<(Text, Vec<ResourceId>)>,
}

/// A colocation constraint: a resource runs on the same node as another one, or on a different node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Colocation {
    /// Its id.
    pub id: Text,
    /// The resource that is placed.
    pub resource: ResourceId,
    /// The resource that is placed first.
    pub with: ResourceId,
    /// The role that the latter must have on the node; `None`: any.
    pub with_role: Option<Role>,
    /// The score; negative: on different nodes.
    pub score: Score,
}

/// A mandatory order constraint: a resource starts only after another was started or promoted.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StartOrder {
    /// Its id.
    pub id: Text,
    /// The resource that goes first.
    pub first: ResourceId,
    /// Whether it must be promoted, not only started.
    pub promoted: bool,
    /// The resource that starts after it.
    pub then: ResourceId,
}

/// A cluster option in the CIB: name and value.
pub(crate) type ClusterOption = (Text, Text);

/// A permanent node attribute in the CIB: node, name, value.
pub(crate) type NodeAttribute = (NodeName, Text, Text);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn temporary_constraint_is_in_use_then_left_over_then_expired() {
        let lease = |ends: Option<&str>| Location {
            id: Text::new("hatui-move-web"),
            resource: Some(ResourceId::new("web")),
            node: None,
            score: None,
            role: None,
            ends: ends.map(Text::new),
        };
        let began = Stamp::from_secs(1_800_000_000);
        let ends = (began + LEASE_LIFETIME).utc();
        let constraint = lease(Some(&ends));
        assert_eq!(constraint.lease_began(), Some(began));
        let at = |minutes: u64| began + Duration::from_mins(minutes);
        for (minutes, under_way, over) in [(0, true, false), (9, true, false), (10, false, false), (60, false, true)] {
            let now = at(minutes);
            assert_eq!((constraint.is_under_way(now), constraint.is_over(now)), (under_way, over), "{minutes} min");
            assert_eq!(constraint.is_left_over(now), !under_way, "{minutes} min");
        }
        for kept in [lease(None), lease(Some("some day"))] {
            assert!(kept.is_left_over(began) && !kept.is_over(at(600)));
        }
    }

    #[test]
    fn scores_are_read_as_pacemaker_does() {
        assert_eq!(Score::parse("INFINITY"), Some(Score::Infinity));
        assert_eq!(Score::parse("-1000000"), Some(Score::MinusInfinity));
        assert_eq!(Score::parse("+200"), Some(Score::Of(200)));
        assert_eq!(Score::parse("many"), None);
    }
}
