//! Plays a case, second by second.

use std::collections::BTreeMap;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::cluster::headline::headline;
use hatui_model::model::reports::observation::Observation;
use hatui_model::model::{Cluster, Finding};

use super::cluster::{NodeData, healthy_nodes, node_ids};
use super::situation::{Base, Case};
use super::{Cache, FINDINGS};

/// The order of the nodes that send data at the same moment.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Order {
    /// By name.
    Named,
    /// By name, in reverse.
    Reversed,
    /// By name, but the last node first.
    Rotated,
    /// By name, everything twice.
    Twice,
}

/// The results of a case.
#[derive(Debug)]
pub(crate) struct Outcome {
    pub(crate) name: String,
    pub(crate) findings: Vec<String>,
    pub(crate) since: Vec<Stamp>,
    pub(crate) raw: Vec<Finding>,
    pub(crate) unknown: Vec<String>,
    pub(crate) verdict: String,
    pub(crate) headline: String,
    pub(crate) log: Vec<String>,
    pub(crate) cluster: Cluster,
    pub(crate) now: Stamp,
}

/// The outcomes of [`FINDINGS`], with the nodes in the order of their names.
pub(crate) static OUTCOMES: LazyLock<Cache<Arc<Outcome>>> = LazyLock::new(|| {
    Cache::new(FINDINGS.iter().map(|(_, case)| case.clone()), |case| Arc::new(play(case, Order::Named)))
});

const START: u64 = 1_800_000_000;

fn moment(second: u64) -> Stamp {
    Stamp::from_secs(START + second)
}

fn apply_all(cluster: &mut Cluster, mut batches: Vec<Vec<Observation>>, order: Order, now: Stamp) {
    match order {
        Order::Named | Order::Twice => {}
        Order::Reversed => batches.reverse(),
        Order::Rotated if batches.is_empty() => {}
        Order::Rotated => batches.rotate_right(1),
    }
    for observation in batches.iter().flatten() {
        cluster.observe(observation);
    }
    if order == Order::Twice {
        cluster.refresh(now);
        for observation in batches.iter().flatten() {
            cluster.observe(observation);
        }
    }
    cluster.refresh(now);
}

/// Plays a case to its end.
pub(crate) fn play(case: &Case, order: Order) -> Outcome {
    let end = case.at.unwrap_or_else(|| case.step.iter().map(|step| step.at).max().unwrap_or(0));
    Player::new(case, order).until(end)
}

/// A case that has been played up to some second.
#[derive(Clone)]
pub(crate) struct Player<'a> {
    case: &'a Case,
    order: Order,
    nodes: BTreeMap<String, NodeData>,
    cluster: Cluster,
    next_second: u64,
}

impl<'a> Player<'a> {
    pub(crate) fn new(case: &'a Case, order: Order) -> Self {
        let nodes = healthy_nodes(case);
        let watched =
            node_ids(case.base).into_iter().filter(|(_, name)| !case.unwatched.iter().any(|node| node == name));
        let mut cluster = Cluster::new(watched.map(|(_, name)| NodeKey::new(name)), moment(0));
        cluster.refresh(moment(0));

        if case.base != Base::Unheard {
            let senders = nodes.values().filter(|data| data.silent.is_empty());
            apply_all(
                &mut cluster,
                senders.map(|data| data.initial_observations(moment(0))).collect(),
                order,
                moment(0),
            );
        }
        Self { case, order, nodes, cluster, next_second: 0 }
    }

    /// Plays on, up to and including the second `end`.
    pub(crate) fn until(&mut self, end: u64) -> Outcome {
        let (case, order) = (self.case, self.order);
        // Long idle times are skipped, which is a gap in the data; the nodes send data again well before the next step.
        let soon = |second: u64| {
            case.step.iter().any(|step| step.at <= second + 20 && second < step.at + 70)
                || second + 20 >= end
                || end <= 60
        };
        for second in (self.next_second..=end).filter(|second| soon(*second)) {
            let now = moment(second);
            let beats = self.nodes.values().filter(|_| case.base != Base::Unheard).map(|data| data.beat(now)).collect();
            apply_all(&mut self.cluster, beats, order, now);
            for step in case.step.iter().filter(|step| step.at == second) {
                let is_sender = |name: &String| step.by.is_empty() || step.by.contains(name);
                let senders = self.nodes.iter_mut().filter(|(name, _)| is_sender(name));
                let batches = senders.map(|(_, data)| data.step(step, case.base, now)).collect();
                apply_all(&mut self.cluster, batches, order, now);
            }
        }

        self.next_second = end + 1;
        outcome(&case.name, self.cluster.clone(), moment(end))
    }
}

fn outcome(name: &str, mut cluster: Cluster, now: Stamp) -> Outcome {
    cluster.refresh(now + Duration::from_millis(1));
    let findings = cluster.findings();
    let line = |finding: &Finding| {
        format!("{} {} {}: {}", finding.severity.word(), finding.rule.id(), finding.key.subject, finding.description())
    };
    let mut log: Vec<String> = cluster
        .log()
        .newest_first()
        .map(|it| format!("{} {}: {}", it.severity.word(), it.subject, it.description))
        .collect();
    log.reverse();
    Outcome {
        name: name.to_owned(),
        findings: findings.iter().map(line).collect(),
        since: findings.iter().map(|finding| finding.since).collect(),
        raw: findings.to_vec(),
        unknown: cluster.unknown().iter().map(|(key, missing)| format!("{}: {missing}", key.rule.id())).collect(),
        verdict: cluster.verdict().to_string(),
        headline: headline(&cluster, now).to_string(),
        log,
        cluster,
        now,
    }
}
