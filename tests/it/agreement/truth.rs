//! What was so in the simulator at each step of a play.

use std::collections::BTreeMap;
use std::time::Duration;

use hatui_base::wire::Stamp;
use hatui_sim::{NodeTruth, RingTruth, Sim};

#[derive(Debug, Clone)]
pub(super) struct Moment {
    pub(super) at: Stamp,
    pub(super) rings: Vec<RingTruth>,
    pub(super) nodes: Vec<NodeTruth>,
    /// Whether each service really serves.
    pub(super) serves: BTreeMap<String, bool>,
    /// The nodes on which a tool hangs, and those whose ssh server does.
    pub(super) hung_tools: Vec<usize>,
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
    pub(super) fn of(sim: &Sim, at: Stamp, hung_tools: Vec<usize>, hung_logins: Vec<usize>) -> Self {
        let nodes = (0..sim.nodes().len()).map(|node| sim.node_truth(node)).collect();
        Self { at, rings: sim.ring_truths(), nodes, serves: sim.service_truths(), hung_tools, hung_logins }
    }

    /// Whether nothing keeps this node from reporting the state of a ring with a DC.
    fn can_report(&self, node: usize) -> bool {
        self.nodes[node].answers_ssh
            && self.nodes[node].runs_pacemaker
            && self.rings.iter().any(|ring| ring.members.contains(&node) && ring.dc.is_some())
            && !self.hung_tools.contains(&node)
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
        let since = self.now().at.before(time);
        &self.moments[self.moments.partition_point(|moment| moment.at <= since).saturating_sub(1)..]
    }

    /// Whether a fault has kept each node from reporting, within the time that a new connection can take.
    pub(super) fn is_withheld(&self) -> bool {
        let recent = self.of_last(Duration::from_secs(25));
        !(0..self.now().nodes.len()).any(|node| recent.iter().all(|moment| moment.can_report(node)))
    }

    pub(super) fn has_hung_tool(&self) -> bool {
        self.of_last(Duration::from_secs(5)).iter().any(|moment| !moment.hung_tools.is_empty())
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
