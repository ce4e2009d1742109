//! The table of rules that the monitor checks.

use super::context::RuleContext;
use super::{
    RuleOutcome, config, databases, devices, errors, failover, feeds, fencing, hosts, inspection, instances, links,
    machines, network, nodes, operations, quorum, readiness, replication, resources, runs, sbd, survival, tables,
    tickets, unknown, values,
};
use crate::model::{Cluster, DrbdMode, Feed, Rule, Topic};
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
const MACHINES: RuleRequirement = (|context| context.fresh(Feed::Corosync).next().is_some(), "no data of the machines");
/// For rules on hatui's own connections.
const NOTHING: RuleRequirement = (|_| true, "nothing");

fn has_fresh_status(context: &RuleContext<'_>) -> bool {
    context.status_is_fresh()
}

/// A check. A subject without a result has no problem.
type RuleCheck = fn(&RuleContext<'_>) -> Vec<RuleOutcome>;

/// The rules: the kinds of their findings, the data they need, and the check.
const RULES: &[(&[Rule], RuleRequirement, RuleCheck)] = &[
    (&[Rule::ClusterDown, Rule::WithoutPacemaker, Rule::Blind], NOTHING, feeds::no_status),
    (&[Rule::NotReset], STATUS, devices::not_reset),
    (&[Rule::FenceRefuted], STATUS, devices::stored),
    (&[Rule::LinkOnLoopback], LINKS, links::on_loopback),
    (&[Rule::SplitCluster], QUORUM, quorum::partitioned),
    (&[Rule::WaitsForAll, Rule::NoQuorum], QUORUM, quorum::no_quorum),
    (&[Rule::Survived], STATUS, survival::survived),
    (&[Rule::RunInProgress], STATUS, runs::marked),
    (&[Rule::DrbdSplitBrain, Rule::DrbdStandalone, Rule::DrbdTwoPrimaries], DRBD, replication::replication),
    (&[Rule::CommitsHang, Rule::CopyAwaited, Rule::OldPrimary], STATUS, databases::copies),
    (
        &[
            Rule::NodeUnreachable,
            Rule::NodeUnclean,
            Rule::NodeOffline,
            Rule::NodePending,
            Rule::NodeStandbyOnFail,
            Rule::NodeStandby,
            Rule::NodeMaintenance,
        ],
        STATUS,
        nodes::states,
    ),
    (&[Rule::FencingFailed, Rule::FencingPending, Rule::Unfencing], STATUS, fencing::history),
    (&[Rule::TwoWithoutFencing, Rule::FencingDisabled, Rule::NoFenceDevice], STATUS, fencing::available),
    (&[Rule::SbdDisk, Rule::SbdSlot, Rule::SbdTimeout], STATUS, sbd::check),
    (&[Rule::Unfenceable], STATUS, readiness::unfenceable),
    (&[Rule::FailoverHangs, Rule::DrbdUnfenced], STATUS, failover::drbd_fencing),
    (&[Rule::DrbdUnmanaged], STATUS, failover::drbd_outside_pacemaker),
    (&[Rule::DrbdNotPromoted], STATUS, failover::promoted_by_hand),
    (&[Rule::StopAllResources, Rule::MaintenanceMode, Rule::QuorumIgnored], STATUS, config::modes),
    (&[Rule::NoDc], STATUS, quorum::no_dc),
    (&[Rule::CardDown], MACHINES, machines::cards),
    (&[Rule::ResourceBlocked, Rule::ResourceFailed], STATUS, resources::failed),
    (&[Rule::ResourceDown, Rule::ResourceStopped], STATUS, resources::stopped),
    (&[Rule::StrayPart, Rule::PartMissing, Rule::ServiceUnreachable], STATUS, tables::differences),
    (&[Rule::ResourceTwice, Rule::ResourceOrphaned, Rule::ResourceUnmanaged], STATUS, resources::anomalies),
    (
        &[
            Rule::DrbdSuspended,
            Rule::DrbdNeverSynced,
            Rule::DrbdNoGoodCopy,
            Rule::DrbdDiskless,
            Rule::DrbdInconsistent,
            Rule::DrbdNoQuorum,
            Rule::DrbdResyncStalled,
            Rule::DrbdResyncPaused,
            Rule::DrbdBehind,
            Rule::DrbdResync,
            Rule::DrbdDisconnected,
            Rule::DrbdOutdated,
            Rule::DrbdNotUpToDate,
            Rule::DrbdCopiesMissing,
            Rule::DrbdDiffers,
            Rule::DrbdVerify,
            Rule::DrbdVerified,
        ],
        DRBD,
        // Checked together with the connections above.
        |_| Vec::new(),
    ),
    // Checked together with the old primaries above.
    (&[Rule::CopyBehind], STATUS, |_| Vec::new()),
    (&[Rule::LinksDown, Rule::LinkDown], LINKS, links::down),
    (&[Rule::LinkDisputed], LINKS, links::disputed),
    (&[Rule::LinkSlow], LINKS, links::slow),
    (&[Rule::LinkTimers], LINKS, links::timers),
    (&[Rule::QdeviceNoVote], QUORUM, quorum::silent_qdevice),
    (&[Rule::QuorumFragile], QUORUM, quorum::fragile),
    (&[Rule::QuorumDisputed], QUORUM, config::quorum_disputed),
    // Checked together with the refuted devices above.
    (&[Rule::FenceCallFailed], STATUS, |_| Vec::new()),
    (&[Rule::FenceDeviceFailed, Rule::FenceDeviceStopped, Rule::FenceDeviceUnwatched], STATUS, fencing::devices),
    (&[Rule::NoWatchdog], OPTIONS, fencing::watchdog),
    (&[Rule::NoPacemaker], STATUS, nodes::corosync_only),
    (&[Rule::FailCountReached, Rule::FailCount], STATUS, operations::fail_counts),
    (&[Rule::OperationSlow], STATUS, operations::slow),
    (&[Rule::ShutdownLock], STATUS, config::shutdown_lock),
    (&[Rule::LeftOver, Rule::HandlerConstraint], STATUS, config::left_over),
    (&[Rule::NodeHealth], STATUS, nodes::health),
    (&[Rule::NodeShutdown], STATUS, nodes::shutdown),
    (&[Rule::NoFailover], STATUS, readiness::no_failover),
    (&[Rule::DcRestless], STATUS, quorum::dc_flapping),
    (&[Rule::NameUnresolved], MACHINES, network::names),
    (&[Rule::CannotRejoin], STATUS, nodes::cannot_rejoin),
    (&[Rule::VersionsMixed], STATUS, nodes::versions),
    (&[Rule::DrbdService], STATUS, hosts::drbd_service),
    (&[Rule::DrbdNextKernel], DRBD, hosts::next_kernel),
    (&[Rule::SnapshotKept], DRBD, hosts::snapshots),
    (&[Rule::ClocksApart, Rule::OwnClock], NOTHING, hosts::clocks),
    (&[Rule::UnsoundState], STATUS, values::unsound),
    (&[Rule::ViewsDiffer], NOTHING, quorum::views_differ),
    (&[Rule::OtherCluster, Rule::NodeRefused, Rule::NodeSilent, Rule::DataStale], NOTHING, feeds::missing_data),
    (&[Rule::NotPermitted, Rule::ToolMissing, Rule::ServiceDown, Rule::ToolFailed], NOTHING, feeds::tools),
    (&[Rule::Unreadable], NOTHING, feeds::unreadable),
    (&[Rule::Nameless, Rule::NotMonitored], NOTHING, feeds::unknown_nodes),
    (&[Rule::TicketMissing], STATUS, tickets::missing),
    (&[Rule::ResourceDisabled], STATUS, resources::disabled),
    (&[Rule::ResourceUnlisted], STATUS, instances::unlisted),
    (Rule::OF_SETUP, STATUS, inspection::setup),
    (&[Rule::UnitMissing, Rule::StandbyDiffers], STATUS, inspection::standbys),
    (&[Rule::ConfigRefused], STATUS, errors::objections),
    (&[Rule::DiskFull, Rule::MemoryLow, Rule::CorosyncStalled, Rule::LoadHigh], MACHINES, machines::check),
    // It needs the results of all other rules.
    (&[Rule::LoggedError], MACHINES, |_| Vec::new()),
    (&[Rule::FirstFailure], MACHINES, super::first_failure::check),
];

/// The names of all possible findings, causes first.
pub fn names() -> impl Iterator<Item = &'static str> {
    monitored().map(Rule::id)
}

fn monitored() -> impl Iterator<Item = Rule> {
    RULES.iter().flat_map(|(rules, ..)| rules.iter().copied())
}

/// The rule with an id that comes from outside.
pub(in crate::model) fn named(id: &str) -> Option<Rule> {
    monitored().find(|rule| rule.id().eq_ignore_ascii_case(id))
}

/// Runs all rules.
pub(in crate::model) fn run_rules(cluster: &Cluster, now: Stamp) -> Vec<RuleOutcome> {
    let context = RuleContext::new(cluster, now);
    let mut results = Vec::new();
    for (rules, (is_met, missing), check) in RULES {
        if !is_met(&context) {
            results.extend(rules.iter().map(|rule| unknown(*rule, Topic::Cluster, missing)));
        }
        results.extend(check(&context));
    }
    network::explain(&context, &mut results);
    super::stranded::correct_fixes(&context, &mut results);
    runs::correct_fixes(&context, &mut results);
    errors::quote(&context, &mut results);
    databases::correct_fixes(&context, &mut results);
    super::returns::correct_fixes(&context, &mut results);
    super::returns::offer_ways_back(&context, &mut results);
    for result in &mut results {
        if let RuleOutcome::Found(_, delay) = result {
            *delay = super::delays::in_force(*delay, cluster);
        }
    }
    if cluster.is_recorded() {
        // hatui watches no node there.
        results.retain(|result| {
            let RuleOutcome::Found(finding, _) = result else { return true };
            !matches!(finding.rule, Rule::NotMonitored | Rule::DataStale | Rule::OwnClock | Rule::OperationSlow)
        });
    }
    results
}
