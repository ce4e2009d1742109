//! The table of rules: causes before consequences, as findings of one severity are shown.

use super::context::RuleContext;
use super::{
    Rule, RuleResult, config, failover, feeds, fencing, hosts, links, nodes, operations, quorum, readiness,
    replication, resources, survival, unknown,
};
use crate::model::{Cluster, DrbdMode, Feed};
use crate::wire::Stamp;

/// The data that a rule needs: whether it is current, and what is missing otherwise. Without it the rule can only
/// repeat the last known state.
type RuleRequirement = (fn(&RuleContext<'_>) -> bool, &'static str);

const STATUS: RuleRequirement = (has_fresh_status, "no current cluster status");
const QUORUM: RuleRequirement =
    (|context| has_fresh_status(context) || context.cluster.has_current_quorum(context.now), "no current quorum data");
const LINKS: RuleRequirement =
    (|context| context.fresh(Feed::Corosync).any(|(_, view)| view.links.is_some()), "no current link data");
const DRBD: RuleRequirement = (
    |context| {
        context.fresh(Feed::Drbd).any(|(_, view)| view.drbd.is_some() || view.drbd_mode == Some(DrbdMode::Absent))
    },
    "no current DRBD data",
);
const OPTIONS: RuleRequirement =
    (|context| context.fresh(Feed::Pacemaker).any(|(_, view)| view.options.is_some()), "no current cluster options");
/// For rules on hatui's own connections.
const NOTHING: RuleRequirement = (|_| true, "nothing");

fn has_fresh_status(context: &RuleContext<'_>) -> bool {
    context.status_is_fresh()
}

/// The rules: the names of their findings, the data they need, and the check.
const RULES: &[(&[&str], RuleRequirement, Rule)] = &[
    (&["cluster-down", "without-pacemaker", "blind"], NOTHING, feeds::no_status),
    (&["link-on-loopback"], LINKS, links::on_loopback),
    (&["split-cluster"], QUORUM, quorum::partitioned),
    (&["waits-for-all", "no-quorum"], QUORUM, quorum::no_quorum),
    (&["survived"], STATUS, survival::survived),
    (&["drbd-split-brain", "drbd-standalone", "drbd-two-primaries"], DRBD, replication::replication),
    (
        &[
            "node-unreachable",
            "node-unclean",
            "node-offline",
            "node-pending",
            "node-standby-on-fail",
            "node-standby",
            "node-maintenance",
        ],
        STATUS,
        nodes::states,
    ),
    (&["fencing-failed", "fencing-pending"], STATUS, fencing::history),
    (&["two-without-fencing", "fencing-disabled", "no-fence-device"], STATUS, fencing::available),
    (&["unfenceable"], STATUS, readiness::unfenceable),
    (&["failover-hangs", "drbd-unfenced"], STATUS, failover::drbd_fencing),
    (&["drbd-unmanaged"], STATUS, failover::drbd_outside_pacemaker),
    (&["stop-all-resources", "maintenance-mode", "quorum-ignored"], STATUS, config::modes),
    (&["no-dc"], STATUS, quorum::no_dc),
    (&["resource-blocked", "resource-failed"], STATUS, resources::failed),
    (&["resource-down", "resource-stopped"], STATUS, resources::stopped),
    (&["resource-twice", "resource-orphaned", "resource-unmanaged"], STATUS, resources::anomalies),
    (
        &[
            "drbd-suspended",
            "drbd-never-synced",
            "drbd-no-good-copy",
            "drbd-diskless",
            "drbd-inconsistent",
            "drbd-no-quorum",
            "drbd-resync-stalled",
            "drbd-resync-paused",
            "drbd-resync",
            "drbd-disconnected",
            "drbd-outdated",
            "drbd-not-up-to-date",
            "drbd-copies-missing",
            "drbd-differs",
            "drbd-verify",
            "drbd-verified",
        ],
        DRBD,
        // Checked together with the connections above.
        |_| Vec::new(),
    ),
    (&["links-down", "link-down"], LINKS, links::down),
    (&["link-disputed"], LINKS, links::disputed),
    (&["link-slow"], LINKS, links::slow),
    (&["quorum-fragile"], QUORUM, quorum::fragile),
    (&["quorum-disputed"], QUORUM, config::quorum_disputed),
    (&["fence-device-failed", "fence-device-stopped", "fence-device-unwatched"], STATUS, fencing::devices),
    (&["no-watchdog"], OPTIONS, fencing::watchdog),
    (&["no-pacemaker"], STATUS, nodes::corosync_only),
    (&["fail-count-reached", "fail-count"], STATUS, operations::fail_counts),
    (&["operation-slow"], STATUS, operations::slow),
    (&["shutdown-lock"], STATUS, config::shutdown_lock),
    (&["left-over", "handler-constraint"], STATUS, config::left_over),
    (&["node-health"], STATUS, nodes::health),
    (&["node-shutdown"], STATUS, nodes::shutdown),
    (&["no-failover"], STATUS, readiness::no_failover),
    (&["dc-restless"], STATUS, quorum::dc_flapping),
    (&["versions-mixed"], STATUS, nodes::versions),
    (&["drbd-service"], STATUS, hosts::drbd_service),
    (&["drbd-next-kernel"], DRBD, hosts::next_kernel),
    (&["snapshot-kept"], DRBD, hosts::snapshots),
    (&["clocks-apart", "own-clock"], NOTHING, hosts::clocks),
    (&["views-differ"], NOTHING, quorum::views_differ),
    (&["other-cluster", "node-refused", "node-silent", "data-stale"], NOTHING, feeds::missing_data),
    (&["not-permitted", "tool-missing", "service-down", "tool-failed"], NOTHING, feeds::tools),
    (&["unreadable"], NOTHING, feeds::unreadable),
    (&["nameless", "not-monitored"], NOTHING, feeds::unknown_nodes),
    (&["resource-disabled"], STATUS, resources::disabled),
];

/// The names of all possible findings, causes first.
pub fn names() -> impl Iterator<Item = &'static str> {
    RULES.iter().flat_map(|(names, ..)| names.iter().copied())
}

/// The place of a rule among findings of the same severity.
pub(in crate::model) fn rank(rule: &str) -> usize {
    names().position(|name| name == rule).unwrap_or(usize::MAX)
}

/// Runs all rules.
pub(in crate::model) fn run_rules(cluster: &Cluster, now: Stamp) -> Vec<RuleResult> {
    let context = RuleContext { cluster, state: cluster.state(), now };
    let mut results = Vec::new();
    for (names, (is_met, missing), rule) in RULES {
        if !is_met(&context) {
            results.extend(names.iter().map(|name| unknown(name, "cluster", missing)));
        }
        results.extend(rule(&context));
    }
    if cluster.is_recorded() {
        // hatui watches no node there, and nothing passes by waiting.
        results.retain_mut(|result| {
            let RuleResult::Found(finding, wait) = result else { return true };
            *wait = core::time::Duration::ZERO;
            !matches!(finding.key.rule, "not-monitored" | "data-stale" | "own-clock")
        });
    }
    results
}
