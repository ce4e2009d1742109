//! What was so in the simulator at each step of a play.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use hatui_base::wire::Stamp;
use hatui_sim::{CopyTruth, NodeTruth, RingTruth, RoleTruth, Sim};

/// How late a fact may be.
pub(super) const LATE: Duration = Duration::from_secs(5);

/// The interval of the queries that vouch for the status and for the votes.
const QUERY_INTERVAL: Duration = Duration::from_mins(1);

pub(super) const STATUS_TOOL: &str = "crm_mon";
pub(super) const VOTES_TOOL: &str = "corosync-quorumtool";

#[derive(Debug, Clone, Copy)]
pub(super) struct HungTool {
    pub(super) node: usize,
    pub(super) tool: &'static str,
}

#[derive(Debug, Clone)]
pub(super) struct Moment {
    pub(super) at: Stamp,
    pub(super) rings: Vec<RingTruth>,
    pub(super) nodes: Vec<NodeTruth>,
    /// Whether each service really serves.
    pub(super) serves: BTreeMap<String, bool>,
    pub(super) roles: BTreeSet<RoleTruth>,
    /// The copies of the scenario's DRBD resource.
    pub(super) copies: Vec<CopyTruth>,
    pub(super) is_split: bool,
    /// The nodes that were fenced so far.
    pub(super) fenced: BTreeSet<usize>,
    pub(super) hung_tools: Vec<HungTool>,
    /// The nodes whose ssh server hangs.
    pub(super) hung_logins: Vec<usize>,
}

#[derive(Debug, Clone)]
pub(super) struct TrueOutage {
    pub(super) service: String,
    pub(super) from: Stamp,
    pub(super) back: Option<Stamp>,
    /// When the cluster has first recorded it. A crash shows at the next monitor, and a short freeze never.
    pub(super) noticed: Option<Stamp>,
}

#[derive(Default)]
pub(super) struct Truth {
    pub(super) moments: Vec<Moment>,
}

impl Moment {
    pub(super) fn of(sim: &Sim, at: Stamp, hung_tools: Vec<HungTool>, hung_logins: Vec<usize>) -> Self {
        Self {
            at,
            rings: sim.ring_truths(),
            nodes: (0..sim.nodes().len()).map(|node| sim.node_truth(node)).collect(),
            serves: sim.service_truths(),
            roles: sim.role_truths(),
            copies: sim.copies(0),
            is_split: sim.is_split(),
            fenced: sim.fencings().iter().map(|fencing| fencing.target).collect(),
            hung_tools,
            hung_logins,
        }
    }

    /// Whether a node has power, and is not frozen.
    pub(super) fn runs(&self, node: usize) -> bool {
        self.nodes[node].answers_ssh
    }

    /// The copy on a node, if its DRBD is up.
    pub(super) fn copy(&self, node: usize) -> Option<&CopyTruth> {
        self.copies.iter().find(|copy| copy.node == node && copy.is_up)
    }

    /// Whether nothing keeps this node from reporting the state of a ring with a DC.
    fn can_report(&self, node: usize) -> bool {
        self.nodes[node].answers_ssh
            && self.nodes[node].runs_pacemaker
            && self.rings.iter().any(|ring| ring.members.contains(&node) && ring.dc.is_some())
            && self.hung_tools.iter().all(|hung| hung.node != node)
            && !self.hung_logins.contains(&node)
    }

    /// Whether one ring has all nodes, and each service runs.
    pub(super) fn is_sound(&self) -> bool {
        let [ring] = self.rings.as_slice() else { return false };
        ring.has_quorum
            && ring.members.len() == self.nodes.len()
            && ring.services.values().all(|service| !service.is_down)
    }
}

impl Truth {
    pub(super) fn now(&self) -> &Moment {
        self.moments.last().unwrap()
    }

    /// The moments of this last time, with the one before it.
    pub(super) fn of_last(&self, time: Duration) -> &[Moment] {
        self.between(self.now().at.before(time), self.now().at)
    }

    /// The moments of a period, with the one before it.
    pub(super) fn between(&self, since: Stamp, until: Stamp) -> &[Moment] {
        let first = self.moments.partition_point(|moment| moment.at <= since).saturating_sub(1);
        &self.moments[first..self.moments.partition_point(|moment| moment.at <= until)]
    }

    /// Whether a fault has kept each node from reporting, within the time that a new connection can take.
    pub(super) fn is_withheld(&self) -> bool {
        let recent = self.of_last(Duration::from_secs(25));
        !(0..self.now().nodes.len()).any(|node| recent.iter().all(|moment| moment.can_report(node)))
    }

    /// How late a fact from this tool may be. A hang shows only at the tool's next query.
    pub(super) fn allowed_delay(&self, tool: &str) -> Duration {
        if self.has_hung(tool) { LATE + QUERY_INTERVAL } else { LATE }
    }

    pub(super) fn has_hung(&self, tool: &str) -> bool {
        self.of_last(LATE).iter().flat_map(|moment| &moment.hung_tools).any(|hung| hung.tool == tool)
    }

    /// Whether nothing has changed for this long, and each node has been able to report.
    pub(super) fn is_quiet_for(&self, time: Duration) -> bool {
        let now = self.now();
        let is_same =
            |moment: &Moment| moment.rings == now.rings && moment.nodes == now.nodes && moment.serves == now.serves;
        self.of_last(time)
            .iter()
            .all(|moment| is_same(moment) && (0..now.nodes.len()).all(|node| moment.can_report(node)))
    }

    pub(super) fn outages(&self) -> Vec<TrueOutage> {
        let mut outages: Vec<TrueOutage> = Vec::new();
        for moment in &self.moments {
            for (service, serves) in &moment.serves {
                let open = outages.iter_mut().find(|outage| outage.service == *service && outage.back.is_none());
                let is_recorded = |ring: &RingTruth| ring.services.get(service).is_some_and(|own| own.is_down);
                let noticed = moment.rings.iter().any(is_recorded).then_some(moment.at);
                match open {
                    Some(outage) if *serves => outage.back = Some(moment.at),
                    Some(outage) => outage.noticed = outage.noticed.or(noticed),
                    None if *serves => {}
                    None => {
                        outages.push(TrueOutage { service: service.clone(), from: moment.at, back: None, noticed });
                    }
                }
            }
        }
        outages
    }
}
