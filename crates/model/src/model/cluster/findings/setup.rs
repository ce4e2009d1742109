//! Checks of how a cluster is set up: what will break its next failover.
//!
//! They read the configuration, and the files and units of the nodes. The monitor, the preview of an edit and the plan of an adopted
//! cluster all run them. Where the cluster status shows the same fault, its rule creates the problem with the same function, so that
//! a fault has one id, one severity and one fix.

mod chain;
mod data;
mod fencing;
mod manual;
mod nodes;
mod placement;
mod volumes;

use super::rule::Harms;
use super::topic::Topic;
use super::{Finding, Rule, Severity, config, critical, info, quorum, warning};
use crate::model::tools::chain::Chains;
use crate::model::tools::fencing::fence_setup::FenceSetup;
use crate::model::values::fixes::{Fix, Remedy, argv, fix, own};
use crate::model::values::ids::{NodeName, ResourceId};

pub use manual::ManualChange;
pub use nodes::{BootState, CorosyncDifference, NodeFault, NodeSetup};
pub(crate) use nodes::{RingAddress, lacks_ring_addresses};
pub(crate) use nodes::{WrongPlug, missing_unit};
pub(crate) use placement::{VolumePlacement, confined};
pub use volumes::{CopyReadiness, CopySetup, VolumeFile, VolumeSetup};

/// The facts that the checks read.
pub struct ClusterSetup<'a> {
    pub fencing: &'a FenceSetup,
    /// The name under which `stonith-enabled` is in force.
    pub fencing_option: &'a str,
    /// The name under which `stonith-watchdog-timeout` is in force.
    pub watchdog_option: &'a str,
    pub ignores_quorum: bool,
    pub voting: Voting,
    /// Whether a corosync.conf was read, and has no knet with a key.
    pub lacks_corosync_key: bool,
    /// What gives quorum to one of two nodes that starts alone.
    pub lone_quorum: Option<LoneQuorum>,
    pub nodes: Vec<NodeSetup>,
    pub volumes: Vec<VolumeSetup>,
    pub chains: Chains,
}

/// How corosync.conf decides about the quorum.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Voting {
    Majority,
    TwoNode,
    Qdevice,
    Unknown,
}

/// A setting of corosync.conf with which a node does not wait for its peer.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LoneQuorum {
    pub key: &'static str,
    pub value: &'static str,
    pub safe_value: &'static str,
}

/// Only information: the cluster works until Corosync is upgraded. A cluster with two transports splits, so all nodes change at once.
fn without_corosync_key() -> Finding {
    info(Rule::CorosyncWithoutKey, Topic::Cluster, "Corosync does not use knet with a key")
        .meaning("After 3.1.10, the default build of Corosync refuses that. The change needs a stop of all services")
        .help(own!["cluster", "stop"])
        .help(Fix::advice("on one node: corosync-keygen; then copy /etc/corosync/authkey to the others"))
        .help(Fix::advice("in each corosync.conf: a name and a nodeid for each node; under totem, transport: knet, crypto_cipher: aes256, crypto_hash: sha256"))
        .help(Remedy::StartCluster).completable()
}

impl<'a> ClusterSetup<'a> {
    /// The set-up of a cluster whose configuration may not be read.
    pub(crate) fn of_nodes<'n>(fencing: &'a FenceSetup, nodes: impl Iterator<Item = &'n NodeName>) -> Self {
        Self {
            fencing,
            fencing_option: "stonith-enabled",
            watchdog_option: "stonith-watchdog-timeout",
            ignores_quorum: false,
            voting: Voting::Unknown,
            lacks_corosync_key: false,
            lone_quorum: None,
            nodes: nodes.cloned().map(NodeSetup::named).collect(),
            volumes: Vec::new(),
            chains: Chains::default(),
        }
    }

    /// The problems: first those that lose data, then those that keep a service down.
    pub fn problems(&self) -> Vec<Finding> {
        let mut problems = fencing::check(self);
        // DRBD's handler waits for a fencing, so it comes after that.
        let of_volumes = self.volumes.iter().flat_map(volumes::check);
        problems.extend(of_volumes.filter(|problem| self.fencing.is_enabled || problem.rule != Rule::DrbdUnfenced));
        problems.extend(chain::check(&self.chains));
        let fences_first = self.fencing.is_enabled && !self.fencing.devices.is_empty() && !self.fencing.has_watchdog;
        let needs_two_node = self.pair().is_some() && self.voting != Voting::TwoNode && !self.fencing.has_watchdog;
        problems.extend(
            self.ignores_quorum.then(|| config::quorum_ignored(self.nodes.len(), fences_first, needs_two_node)),
        );
        problems.extend(self.two_votes());
        problems.extend(self.lacks_corosync_key.then(without_corosync_key));
        problems.extend(self.nodes.iter().flat_map(nodes::check));
        nodes::merge_boot_policy(&mut problems, &self.nodes);
        problems.into_iter().map(behind_node).collect()
    }

    /// A problem with which the fencing does harm.
    pub fn fencing_harm(&self) -> Option<Finding> {
        fencing::check(self).into_iter().map(behind_node).find(is_harm)
    }

    /// Whether a problem that has not stopped a service yet will do so, or will lose data, when a node fails.
    pub fn is_latent_failure(&self, problem: &Finding) -> bool {
        match problem.rule {
            _ if problem.severity == Severity::Critical => false,
            Rule::FenceLoop => is_harm(problem),
            // With two votes, that option does what `two_node` does.
            Rule::QuorumIgnored => self.pair().is_none(),
            rule => rule.row().harms == Some(Harms::Failover),
        }
    }

    /// The nodes of a cluster that has only two votes.
    pub fn pair(&self) -> Option<[&NodeName; 2]> {
        let [one, other] = self.nodes.as_slice() else { return None };
        (self.voting != Voting::Qdevice).then_some([&one.name, &other.name])
    }

    fn two_votes(&self) -> Vec<Finding> {
        let Some(pair) = self.pair() else { return Vec::new() };
        let mut problems = Vec::new();
        if self.voting == Voting::Majority && !self.ignores_quorum {
            problems.push(quorum::without_two_node(self.fencing.has_watchdog));
        } else if let Some(fix) = self.fencing.race_repair(pair).filter(|_| self.fencing.is_enabled) {
            let title = "no fencing delay: after a lost link, both nodes can fence each other";
            problems.push(warning(Rule::FenceRace, Topic::Cluster, title).help(fix));
        }
        problems.extend(self.fence_loop());
        if self.fencing.is_enabled && self.fencing.has_watchdog && self.voting != Voting::Unknown {
            let title = if self.voting == Voting::TwoNode || self.ignores_quorum {
                "diskless SBD with two votes: a node that is cut off keeps its quorum, but counts as reset"
            } else {
                "diskless SBD with two votes: the loss of one node can reset the other"
            };
            let fix = fix!["add a qdevice; or add fence devices, then: ", Fix::unset_option(self.watchdog_option)];
            problems.push(critical(Rule::WatchdogTwoVotes, Topic::Cluster, title).help(fix));
        }
        problems
    }

    /// Only information if no node starts the cluster by itself: some operators want a lone node to start, and decide when.
    fn fence_loop(&self) -> Option<Finding> {
        let can_fence = self.fencing.is_enabled && !self.fencing.devices.is_empty();
        let LoneQuorum { key, value, safe_value } = self.lone_quorum.filter(|_| can_fence)?;
        let problem = if self.nodes.iter().all(|node| node.has(NodeFault::NoPacemakerAtBoot)) {
            info(
                Rule::FenceLoop,
                Topic::Cluster,
                format!("a node that you start alone fences its peer ({key}: {value})"),
            )
        } else {
            warning(
                Rule::FenceLoop,
                Topic::Cluster,
                format!("after a split, the nodes fence each other in turn ({key}: {value})"),
            )
        };
        let problem = problem.meaning("A fenced node has quorum alone when it starts, and fences the node that serves");
        Some(
            problem
                .help(Fix::advice(format!("in each corosync.conf, under quorum: {key}: {safe_value}")))
                .completable(),
        )
    }
}

/// Whether a problem can turn off a sound node, lose data, or stop the next failover.
pub fn is_harm(problem: &Finding) -> bool {
    problem.severity == Severity::Critical
        || (matches!(problem.rule, Rule::FenceLoop | Rule::DrbdWrongHandler) && problem.severity == Severity::Warning)
}

/// A run of `provision complete` has left something that only its next run finishes.
pub(crate) fn unfinished_completion() -> Finding {
    warning(Rule::CompletionUnfinished, Topic::Cluster, "a run of provision complete has not finished")
        .meaning("Unless it still runs, it was interrupted, and some of its changes are half made")
        .help(Remedy::Complete)
}

/// Begins the title with the node that the problem is about.
fn behind_node(mut problem: Finding) -> Finding {
    // The monitor has these findings too, so their titles name the node already.
    let names_node = matches!(problem.rule, Rule::DrbdNextKernel | Rule::UnitMissing);
    if !names_node && let Some(node) = problem.subject.host() {
        problem.title = format!("{node}: {}", problem.title).into();
    }
    problem
}

/// A resource whose start has failed everywhere. Pacemaker is idle then, as after a successful start.
pub fn failed_start(id: &ResourceId) -> Finding {
    critical(Rule::ResourceFailed, id, format!("{id} Stopped: its start failed")).help(fix![
        "see ",
        Remedy::Logs(id.clone()),
        "; ",
        Fix::cleanup_after_repair(id)
    ])
}

/// What an edit would be refused for. It is a warning if it keeps a resource from running.
pub fn mistake(subject: Topic, severity: Severity, objection: &str, advice: &str) -> Finding {
    let title = match &subject {
        Topic::Constraint(id) => format!("constraint {id}: {objection}"),
        Topic::Resource(id) if !objection.contains(id.as_str()) => format!("{id}: {objection}"),
        _ => objection.to_owned(),
    };
    Finding::new(Rule::ConfigMistake, subject, severity, title).help(Fix::advice(advice))
}

/// A node that was removed from Corosync only.
pub fn stray_node(node: &NodeName) -> Finding {
    let title = format!(
        "{node}: in Pacemaker, but not in corosync.conf: after a cluster restart, all resources wait for its fencing"
    );
    let remove = argv!["crm_node", "--force", "--remove", node];
    critical(Rule::NodeStray, node, title).help(fix![remove, "; repeat it while crm_node --list shows the node"])
}
