//! Services and nodes as the lanes of a timeline.

use core::ops::Range;

use crate::history::{AwayReason, History, LaneState, ServiceTotal, TimeAway, length_text};
use crate::model::NodeName;
use crate::pages::history::worst_first;
use crate::wire::Stamp;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum LaneKind {
    Service,
    Node,
}

/// What a lane shows at a time. Where several share a column, the last of these counts.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum LaneMark {
    Up,
    Unknown,
    Stopped,
    Frozen,
    Down,
}

impl LaneMark {
    pub(super) fn label(self) -> &'static str {
        match self {
            Self::Up => "up",
            Self::Unknown => "unknown",
            Self::Stopped => "shut down",
            Self::Frozen => "writes frozen",
            Self::Down => "down",
        }
    }
}

#[derive(Debug)]
pub(super) struct MarkedTime {
    pub(super) time: Range<Stamp>,
    pub(super) state: LaneMark,
}

#[derive(Debug)]
pub(super) struct TimeLane {
    pub(super) name: String,
    pub(super) kind: LaneKind,
    /// Outside of these it is up.
    pub(super) spans: Vec<MarkedTime>,
    pub(super) downtime: String,
    pub(super) availability: String,
}

impl TimeLane {
    /// The services, the longest downtime first, and then the nodes.
    pub(super) fn all(history: &History) -> Vec<Self> {
        let nodes = history.absences.iter().map(|(name, absences)| Self::of_node(history, name, absences));
        worst_first(history).into_iter().map(Self::of_service).chain(nodes).collect()
    }

    fn of_service(total: &ServiceTotal) -> Self {
        let spans = total.lane.iter().map(|part| MarkedTime {
            time: part.span.from..part.span.to,
            state: match part.state {
                LaneState::Up => LaneMark::Up,
                LaneState::Down => LaneMark::Down,
                LaneState::Frozen => LaneMark::Frozen,
                LaneState::Unknown => LaneMark::Unknown,
            },
        });
        Self {
            name: total.service.to_string(),
            kind: LaneKind::Service,
            spans: spans.collect(),
            downtime: match total.down + total.frozen {
                length if length.is_zero() => if total.outages > 0 { "unknown" } else { "-" }.to_owned(),
                length => length_text(length),
            },
            availability: total.availability_text(),
        }
    }

    fn of_node(history: &History, name: &NodeName, absences: &[TimeAway]) -> Self {
        let away = absences.iter().map(|away| MarkedTime {
            time: away.time.clone(),
            state: match away.reason {
                AwayReason::Lost => LaneMark::Down,
                AwayReason::Shutdown => LaneMark::Stopped,
                AwayReason::Unknown => LaneMark::Unknown,
            },
        });
        let missing = history.coverage.missing.iter();
        let unknown = missing.map(|span| MarkedTime { time: span.from..span.to, state: LaneMark::Unknown });
        Self {
            name: name.to_string(),
            kind: LaneKind::Node,
            spans: away.chain(unknown).collect(),
            downtime: String::new(),
            availability: String::new(),
        }
    }

    pub(super) fn has_trouble(&self, time: &Range<Stamp>) -> bool {
        let mut troubles = self.spans.iter().filter(|span| span.state > LaneMark::Unknown);
        troubles.any(|span| span.time.start <= time.end && time.start <= span.time.end)
    }
}
