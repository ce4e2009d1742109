//! The times of earlier faults on the same service. A time that was not measured for that kind of fault is not forecast.

use core::ops::RangeInclusive;
use core::time::Duration;

use super::DrillFault;
use crate::model::NodeName;

/// Older faults say little about today's cluster.
const LATEST: usize = 5;

/// From the shortest to the longest measurement.
pub type TimeSpan = RangeInclusive<Duration>;

/// A fault that went as forecast.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MeasuredFault {
    pub fault: DrillFault,
    /// The client's longest pause, or else the bounds of the cluster's downtime; `None`: the service kept running.
    pub down: Option<TimeSpan>,
    /// Until the cluster was whole again.
    pub took: Duration,
    pub switched: Option<SwitchTime>,
}

/// How long a fence device took to switch a node, without any configured delay.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SwitchTime {
    pub node: NodeName,
    pub took: Duration,
}

/// Oldest first.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Measurements(pub Vec<MeasuredFault>);

impl Measurements {
    fn span(&self, fault: DrillFault, time: impl Fn(&MeasuredFault) -> Option<TimeSpan>) -> Option<TimeSpan> {
        let times = self.0.iter().rev().filter(|own| own.fault == fault).filter_map(time).take(LATEST);
        times.reduce(|all, one| *all.start().min(one.start())..=*all.end().max(one.end()))
    }

    pub(super) fn downtime(&self, fault: DrillFault) -> Option<TimeSpan> {
        self.span(fault, |own| own.down.clone())
    }

    pub(super) fn length(&self, fault: DrillFault) -> Option<TimeSpan> {
        self.span(fault, |own| Some(own.took..=own.took))
    }

    /// The longest time that the device of a node has needed.
    pub(super) fn switch_time(&self, node: &NodeName) -> Option<Duration> {
        let times = self.0.iter().rev().filter_map(|own| own.switched.as_ref()).filter(|own| own.node == *node);
        times.take(LATEST).map(|own| own.took).max()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forecast_spans_the_faults_of_its_own_kind_only() {
        let seconds = Duration::from_secs;
        let of = |fault, down| MeasuredFault {
            fault,
            down: Some(seconds(down)..=seconds(down)),
            took: seconds(60),
            switched: None,
        };
        let past = Measurements(vec![of(DrillFault::Power, 36), of(DrillFault::Power, 40), of(DrillFault::Split, 7)]);
        assert_eq!(past.downtime(DrillFault::Power), Some(seconds(36)..=seconds(40)));
        assert_eq!(past.downtime(DrillFault::Corosync), None);
    }
}
