//! The table of rules. `rule.rs` explains its columns.
//!
//! Each row needs a value in each column; `-` says that none applies. A rule belongs before those that can follow from it.

use super::rule::RuleCheck::{AfterAll, InPlanOnly, Own, With};
use super::rule::{
    CanCause, Counts, Delay, Harms, LoggedBy, Needs, NodeIs, OpensIncident, RuleCheck, RuleKind, RuleRow, RunCause,
};
use super::{
    config, databases, devices, discarded_cib, errors, failover, feeds, fencing, first_failure, hosts, inspection,
    instances, links, machines, network, nodes, operations, placement, programs, quorum, readiness, replication,
    resources, runs, sbd, survival, tables, tickets, values,
};
use crate::model::values::claim::ClaimCondition;

macro_rules! rules {
    (@cell $column:ident -) => { None };
    (@cell $column:ident $value:ident) => { Some($column::$value) };
    (@delay case) => { Delay::ByCase };
    (@delay $seconds:literal) => { Delay::Seconds($seconds) };
    ($($rule:ident $id:literal $needs:tt $delay:tt $kind:tt $node:tt $harms:tt $run:tt $log:tt $counts:tt $refutes:tt $incident:tt $causes:tt $check:expr;)+) => {
        /// A kind of finding. Causes come before their consequences, as findings of one severity are shown.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Rule {
            $($rule,)+
        }

        /// The rows, in the order of the variants.
        pub(super) static RULES: &[RuleRow] = &[$(
            RuleRow {
                rule: Rule::$rule,
                id: $id,
                needs: rules!(@cell Needs $needs),
                delay: rules!(@delay $delay),
                kind: rules!(@cell RuleKind $kind),
                node: rules!(@cell NodeIs $node),
                harms: rules!(@cell Harms $harms),
                run: rules!(@cell RunCause $run),
                log: rules!(@cell LoggedBy $log),
                counts: rules!(@cell Counts $counts),
                refutes: rules!(@cell ClaimCondition $refutes),
                incident: rules!(@cell OpensIncident $incident),
                causes: rules!(@cell CanCause $causes),
                check: $check,
            },
        )+];
    };
}

/// The check of the rules that the monitor takes from `setup`, because the cluster status does not show their faults.
pub(super) const SETUP: RuleCheck = With(Rule::SbdStopped);

rules! {
    // rule              id                       needs    delay kind     node  harms    run     log      counts refutes  incident causes    check
    ClusterDown          "cluster-down"           -        0     NoStack  -     -        -       Stack    Always -        Always   -         Own(feeds::no_status);
    WithoutPacemaker     "without-pacemaker"      -        0     NoStack  -     -        -       Stack    -      -        -        -         With(Rule::ClusterDown);
    Blind                "blind"                  -        case  -        -     -        -       Mute     Always -        -        -         With(Rule::ClusterDown);
    CibDiscarded         "cib-discarded"          Status   0     -        -     -        -       -        -      Services Always   -         Own(discarded_cib::check);
    NotReset             "not-reset"              Status   case  -        -     -        -       -        -      -        -        -         Own(devices::not_reset);
    FenceRefuted         "fence-refuted"          Status   0     Standing -     -        -       -        -      -        -        Fencing   Own(devices::stored);
    LinkOnLoopback       "link-on-loopback"       Links    0     -        -     -        -       -        -      -        -        NoJoin    Own(links::on_loopback);
    CorosyncConfDiffers  "corosync-conf-differs"  Status   0     -        -     Return   -       -        -      -        -        Split     SETUP;
    RingAddressMissing   "ring-address-missing"   Status   0     -        -     Return   -       -        -      -        -        Split     SETUP;
    SplitCluster         "split-cluster"          Quorum   case  -        -     -        -       Corosync -      Status   -        -         Own(quorum::partitioned);
    WaitsForAll          "waits-for-all"          Quorum   0     -        -     -        -       Corosync -      -        -        -         Own(quorum::no_quorum);
    NoQuorum             "no-quorum"              Quorum   0     -        -     -        -       Corosync -      -        -        -         With(Rule::WaitsForAll);
    Survived             "survived"               Status   0     -        -     -        -       -        -      -        -        -         Own(survival::survived);
    RunInProgress        "run-in-progress"        Status   0     -        -     -        -       -        -      -        -        -         Own(runs::marked);
    CompletionUnfinished "completion-unfinished"  Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    DrbdSplitBrain       "drbd-split-brain"       Drbd     case  -        -     -        -       -        -      -        Always   -         Own(replication::replication);
    DrbdStandalone       "drbd-standalone"        Drbd     case  -        -     -        -       -        -      -        Always   -         With(Rule::DrbdSplitBrain);
    DrbdTwoPrimaries     "drbd-two-primaries"     Drbd     0     -        -     -        -       -        -      -        Always   -         With(Rule::DrbdSplitBrain);
    DrbdLastPrimary      "drbd-last-primary"      Drbd     0     -        -     -        Passing -        -      -        -        -         With(Rule::DrbdSplitBrain);
    CommitsHang          "commits-hang"           Status   0     -        -     -        -       -        -      Services -        -         Own(databases::copies);
    CopyAwaited          "copy-awaited"           Status   0     -        -     -        -       -        -      Copies   -        -         With(Rule::CommitsHang);
    OldPrimary           "old-primary"            Status   0     -        -     -        -       -        -      Copies   -        -         With(Rule::CommitsHang);
    StrayPart            "stray-part"             Status   0     Tables   -     -        -       -        -      Services -        -         With(Rule::PartMissing);
    StopUnproven         "stop-unproven"          Status   0     -        -     -        -       -        -      Services -        -         Own(resources::unproven_stops);
    NodeUnreachable      "node-unreachable"       Status   0     -        Lost  -        Passing -        -      -        Always   -         Own(nodes::states);
    NodeUnclean          "node-unclean"           Status   0     -        Lost  -        Passing -        -      -        Always   -         With(Rule::NodeUnreachable);
    NodeOffline          "node-offline"           Status   0     NoStack  Out   Failover Node    Stack    -      -        Always   -         With(Rule::NodeUnreachable);
    NodePending          "node-pending"           Status   case  -        Out   -        Node    Stack    -      -        -        -         With(Rule::NodeUnreachable);
    NodeStandbyOnFail    "node-standby-on-fail"   Status   0     -        Out   -        -       -        -      -        Always   -         With(Rule::NodeUnreachable);
    NodeStandby          "node-standby"           Status   0     -        Out   -        Node    -        -      -        -        -         With(Rule::NodeUnreachable);
    NodeMaintenance      "node-maintenance"       Status   0     -        Out   -        -       -        -      -        -        -         With(Rule::NodeUnreachable);
    FencingFailed        "fencing-failed"         Status   0     -        Other -        -       Fencer   -      Failover Always   -         Own(fencing::history);
    FencingPending       "fencing-pending"        Status   0     -        Other -        Passing Fencer   -      -        -        -         With(Rule::FencingFailed);
    FencingRepeats       "fencing-repeats"        Status   0     -        -     -        -       -        -      -        Always   -         With(Rule::FencingFailed);
    Unfencing            "unfencing"              Status   0     -        -     -        -       Fencer   -      -        -        -         With(Rule::FencingFailed);
    // rule              id                       needs    delay kind     node  harms    run     log      counts refutes  incident causes    check
    TwoWithoutFencing    "two-without-fencing"    Status   0     Standing -     Failover -       -        -      Failover -        -         Own(fencing::available);
    FencingDisabled      "fencing-disabled"       Status   0     Standing -     Failover -       -        -      Failover -        -         With(Rule::TwoWithoutFencing);
    NoFenceDevice        "no-fence-device"        Status   0     -        -     Failover -       -        -      Failover -        Fencing   With(Rule::TwoWithoutFencing);
    SbdDisk              "sbd-disk"               Status   0     -        -     -        -       Sbd      -      -        -        Fencing   Own(sbd::check);
    SbdSlot              "sbd-slot"               Status   0     -        -     -        -       Sbd      -      -        -        -         With(Rule::SbdDisk);
    Unfenceable          "unfenceable"            Status   0     Standing -     Failover -       -        -      Failover -        Fencing   Own(readiness::unfenceable);
    FailoverHangs        "failover-hangs"         Status   0     Standing -     -        -       -        -      Failover -        Promotion Own(failover::drbd_fencing);
    FenceHandlerMissing  "fence-handler-missing"  Status   0     Standing -     Failover -       -        -      Failover -        Promotion Own(programs::missing);
    DrbdUnfenced         "drbd-unfenced"          Status   0     Standing -     Failover -       -        -      -        -        -         With(Rule::FailoverHangs);
    DrbdUnmanaged        "drbd-unmanaged"         Status   0     Standing -     -        -       -        -      -        -        -         Own(failover::drbd_outside_pacemaker);
    DrbdNotPromoted      "drbd-not-promoted"      Status   5     -        -     -        -       -        -      -        -        -         Own(failover::promoted_by_hand);
    StopAllResources     "stop-all-resources"     Status   0     -        -     -        -       -        -      Services -        -         Own(config::modes);
    MaintenanceMode      "maintenance-mode"       Status   0     -        -     -        -       -        -      Failover -        -         With(Rule::StopAllResources);
    QuorumIgnored        "quorum-ignored"         Status   0     Standing -     Failover -       -        -      -        -        -         With(Rule::StopAllResources);
    NoDc                 "no-dc"                  Status   5     -        -     -        -       Stack    -      -        -        -         Own(quorum::no_dc);
    CardDown             "card-down"              Machines 0     -        -     -        -       -        -      Services -        -         Own(machines::cards);
    ResourceBlocked      "resource-blocked"       Status   0     Failure  -     -        -       -        -      Services Always   -         Own(resources::failed);
    ResourceFailed       "resource-failed"        Status   0     Failure  -     -        -       -        -      Services Always   -         With(Rule::ResourceBlocked);
    ResourceDown         "resource-down"          Status   case  Stop     -     -        -       -        -      Services Critical -         Own(resources::stopped);
    ResourceStopped      "resource-stopped"       Status   case  Stop     -     -        -       -        -      Services Critical -         With(Rule::ResourceDown);
    PartMissing          "part-missing"           Status   0     Tables   -     -        -       -        -      Services -        -         Own(tables::differences);
    ServiceUnreachable   "service-unreachable"    Status   0     Tables   -     -        -       -        -      Services -        -         With(Rule::PartMissing);
    ResourceTwice        "resource-twice"         Status   0     -        -     -        -       -        -      Services -        -         Own(resources::anomalies);
    ResourceOrphaned     "resource-orphaned"      Status   0     -        -     -        -       -        -      -        -        -         With(Rule::ResourceTwice);
    ResourceUnmanaged    "resource-unmanaged"     Status   0     -        -     -        -       -        -      -        -        -         With(Rule::ResourceTwice);
    DrbdSuspended        "drbd-suspended"         Drbd     case  -        -     -        Passing -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdNeverSynced      "drbd-never-synced"      Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdNoGoodCopy       "drbd-no-good-copy"      Drbd     case  -        -     -        -       -        -      -        Always   -         With(Rule::DrbdSplitBrain);
    DrbdDiskless         "drbd-diskless"          Drbd     case  -        -     -        -       -        -      -        Always   -         With(Rule::DrbdSplitBrain);
    DrbdInconsistent     "drbd-inconsistent"      Drbd     case  -        -     -        Passing -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdNoQuorum         "drbd-no-quorum"         Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    // rule              id                       needs    delay kind     node  harms    run     log      counts refutes  incident causes    check
    DrbdResyncStalled    "drbd-resync-stalled"    Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdResyncPaused     "drbd-resync-paused"     Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdBehind           "drbd-behind"            Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdResync           "drbd-resync"            Drbd     0     -        -     -        Passing -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdDisconnected     "drbd-disconnected"      Drbd     2     -        -     -        Node    -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdMayBeOld         "drbd-may-be-old"        Drbd     0     -        -     -        Passing -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdOutdated         "drbd-outdated"          Drbd     case  -        -     -        Node    -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdNotUpToDate      "drbd-not-up-to-date"    Drbd     case  -        -     -        Passing -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdCopiesMissing    "drbd-copies-missing"    Drbd     case  -        -     -        Node    -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdDiffers          "drbd-differs"           Drbd     10    -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdVerify           "drbd-verify"            Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    DrbdVerified         "drbd-verified"          Drbd     0     -        -     -        -       -        -      -        -        -         With(Rule::DrbdSplitBrain);
    CopyBehind           "copy-behind"            Status   0     -        -     -        Passing -        -      Copies   -        -         With(Rule::CommitsHang);
    LinksDown            "links-down"             Links    0     -        -     -        Passing Corosync -      -        -        NoJoin    Own(links::down);
    LinkDown             "link-down"              Links    0     -        -     -        Passing Corosync -      -        -        -         With(Rule::LinksDown);
    LinkDisputed         "link-disputed"          Links    3     -        -     -        -       -        -      -        -        -         Own(links::disputed);
    LinkSlow             "link-slow"              Links    0     -        -     -        -       -        -      -        -        NoJoin    Own(links::slow);
    TimersDiffer         "timers-differ"          Links    10    -        -     -        -       -        -      -        -        -         Own(links::timers_differ);
    LinkTimers           "link-timers"            Links    0     -        -     -        -       -        -      -        -        -         Own(links::timers);
    QdeviceNoVote        "qdevice-no-vote"        Quorum   case  -        -     Failover Node    Qdevice  -      -        -        -         Own(quorum::silent_qdevice);
    QuorumFragile        "quorum-fragile"         Quorum   0     -        -     Failover Count   -        -      -        -        -         Own(quorum::fragile);
    QuorumDisputed       "quorum-disputed"        Quorum   case  -        -     -        -       -        -      -        -        -         Own(config::quorum_disputed);
    FencePlugConflict    "fence-plug-conflict"    Status   0     Standing -     -        -       -        -      -        -        Fencing   With(Rule::FenceRefuted);
    FenceCallFailed      "fence-call-failed"      Status   0     Standing -     -        -       -        -      -        -        Fencing   With(Rule::FenceRefuted);
    FenceDeviceFailed    "fence-device-failed"    Status   0     Failure  -     -        -       -        -      -        Always   Fencing   Own(fencing::devices);
    FenceDeviceStopped   "fence-device-stopped"   Status   case  -        -     -        Passing -        -      -        -        Fencing   With(Rule::FenceDeviceFailed);
    FenceDeviceUnwatched "fence-device-unwatched" Status   0     -        -     -        -       -        -      -        -        -         With(Rule::FenceDeviceFailed);
    NoWatchdog           "no-watchdog"            Options  0     -        -     -        -       Sbd      -      -        -        Fencing   Own(fencing::watchdog);
    NoPacemaker          "no-pacemaker"           Status   case  NoStack  Out   -        Node    Stack    -      -        Always   -         Own(nodes::corosync_only);
    FailCountReached     "fail-count-reached"     Status   0     -        -     -        -       -        -      -        -        -         Own(operations::fail_counts);
    FailCount            "fail-count"             Status   0     -        -     -        -       -        -      -        -        -         With(Rule::FailCountReached);
    OperationSlow        "operation-slow"         Status   60    -        -     -        -       -        Live   -        Always   -         Own(operations::slow);
    ShutdownLock         "shutdown-lock"          Status   0     -        -     -        -       -        -      Services -        -         Own(config::shutdown_lock);
    // rule              id                       needs    delay kind     node  harms    run     log      counts refutes  incident causes    check
    LeftOver             "left-over"              Status   case  -        -     Failover -       -        -      -        -        -         Own(config::left_over);
    HandlerConstraint    "handler-constraint"     Status   case  -        -     Failover Passing -        -      -        -        -         With(Rule::LeftOver);
    NodeHealth           "node-health"            Status   0     -        Other -        -       -        -      -        -        Host      Own(nodes::health);
    NodeShutdown         "node-shutdown"          Status   0     -        Out   -        Passing -        -      -        -        -         Own(nodes::shutdown);
    NoFailover           "no-failover"            Status   case  -        -     -        Count   -        -      Failover -        -         Own(readiness::no_failover);
    DcRestless           "dc-restless"            Status   0     -        -     -        -       -        -      -        -        -         Own(quorum::dc_flapping);
    NameUnresolved       "name-unresolved"        Machines 0     -        -     Return   -       -        -      -        -        NoJoin    Own(network::names);
    CannotRejoin         "cannot-rejoin"          Status   case  -        -     Return   -       -        -      -        -        NoJoin    Own(nodes::cannot_rejoin);
    VersionsMixed        "versions-mixed"         Status   0     -        -     -        -       -        -      -        -        NoJoin    Own(nodes::versions);
    DrbdService          "drbd-service"           Status   0     -        -     Boot     -       -        -      -        -        Host      Own(hosts::drbd_service);
    DrbdNextKernel       "drbd-next-kernel"       Drbd     0     -        -     Return   -       -        -      -        -        -         Own(hosts::next_kernel);
    SnapshotKept         "snapshot-kept"          Drbd     0     -        -     -        -       -        -      -        -        -         Own(hosts::snapshots);
    ClocksApart          "clocks-apart"           -        0     -        -     -        -       -        -      -        -        -         Own(hosts::clocks);
    OwnClock             "own-clock"              -        0     -        -     -        -       -        Live   -        -        -         With(Rule::ClocksApart);
    UnsoundState         "unsound-state"          Status   case  -        -     -        -       -        -      -        -        -         Own(values::unsound);
    ViewsDiffer          "views-differ"           -        0     -        -     -        -       -        -      Status   -        -         Own(quorum::views_differ);
    OtherCluster         "other-cluster"          -        0     -        -     -        -       -        -      -        -        -         Own(feeds::missing_data);
    NodeRefused          "node-refused"           -        0     NoData   Other -        -       -        -      Status   -        -         With(Rule::OtherCluster);
    NodeSilent           "node-silent"            -        case  NoData   Other -        Passing -        -      Status   -        -         With(Rule::OtherCluster);
    DataStale            "data-stale"             -        case  NoData   -     -        -       -        Live   Status   -        -         With(Rule::OtherCluster);
    NotPermitted         "not-permitted"          -        0     NoData   -     -        -       -        -      Status   -        -         Own(feeds::tools);
    ToolMissing          "tool-missing"           -        0     NoData   -     -        -       -        -      Status   -        -         With(Rule::NotPermitted);
    ServiceDown          "service-down"           -        case  -        -     -        Node    -        -      -        -        -         With(Rule::NotPermitted);
    ToolFailed           "tool-failed"            -        case  NoData   -     -        -       -        -      Status   -        -         With(Rule::NotPermitted);
    Unreadable           "unreadable"             -        0     NoData   -     -        -       -        -      Status   -        -         Own(feeds::unreadable);
    Nameless             "nameless"               -        5     -        -     -        -       -        -      -        -        -         Own(feeds::unknown_nodes);
    NotMonitored         "not-monitored"          -        0     -        -     -        -       -        Live   -        -        -         With(Rule::Nameless);
    TicketMissing        "ticket-missing"         Status   0     -        -     -        -       -        -      -        -        -         Own(tickets::missing);
    ResourceDisabled     "resource-disabled"      Status   0     -        -     -        -       -        -      -        -        -         Own(resources::disabled);
    KeptOff              "kept-off"               Status   0     -        -     -        -       -        -      -        -        -         Own(placement::kept_off);
    ResourceUnlisted     "resource-unlisted"      Status   case  -        -     -        -       -        -      -        -        -         Own(instances::unlisted);
    // rule              id                       needs    delay kind     node  harms    run     log      counts refutes  incident causes    check
    SbdStopped           "sbd-stopped"            Status   0     -        -     -        -       Sbd      -      -        -        Fencing   Own(inspection::setup);
    FenceLevelBroken     "fence-level-broken"     Status   0     -        -     Failover -       -        -      -        -        Fencing   SETUP;
    FenceWrongNode       "fence-wrong-node"       Status   0     -        -     -        -       -        -      -        -        Fencing   SETUP;
    FenceAddressShared   "fence-address-shared"   Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    FenceCutsDisksOnly   "fence-cuts-disks-only"  Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    FenceAgentMissing    "fence-agent-missing"    Status   0     -        -     Failover -       -        -      -        -        Fencing   SETUP;
    FenceRace            "fence-race"             Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    FenceLoop            "fence-loop"             Status   0     -        -     Failover -       -        -      -        -        -         SETUP;
    WatchdogTwoVotes     "watchdog-two-votes"     Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    NodeStray            "node-stray"             Status   0     -        -     -        -       -        -      -        -        NoJoin    SETUP;
    CorosyncWithoutKey   "corosync-without-key"   Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    UnitEnabled          "unit-enabled"           Status   0     -        -     Boot     -       -        -      -        -        Host      SETUP;
    UnitMissing          "unit-missing"           Status   0     -        -     Failover -       -        -      -        -        Host      Own(inspection::spares);
    ProgramMissing       "program-missing"        Status   0     Standing -     -        -       -        -      -        -        -         With(Rule::FenceHandlerMissing);
    PacemakerNotAtBoot   "pacemaker-not-at-boot"  Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    DrbdFileDiffers      "drbd-file-differs"      Status   0     -        -     -        -       -        -      -        -        Host      SETUP;
    DrbdQuorumOfTwo      "drbd-quorum-of-two"     Status   0     -        -     Failover -       -        -      -        -        -         SETUP;
    DrbdWrongHandler     "drbd-wrong-handler"     Status   0     -        -     Failover -       -        -      -        -        Promotion SETUP;
    DrbdNoUnfence        "drbd-no-unfence"        Status   0     -        -     Failover -       -        -      -        -        -         SETUP;
    DrbdAsynchronous     "drbd-asynchronous"      Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    DrbdDiscards         "drbd-discards"          Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    DrbdDiskName         "drbd-disk-name"         Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    MountInFstab         "mount-in-fstab"         Status   0     -        -     Boot     -       -        -      -        -        Host      SETUP;
    CopyBanned           "copy-banned"            Status   0     -        -     Failover -       -        -      -        -        -         SETUP;
    NoColocation         "no-colocation"          Status   0     -        -     Failover -       -        -      -        -        Action    SETUP;
    NoOrder              "no-order"               Status   0     -        -     Failover -       -        -      -        -        Action    SETUP;
    NoMonitor            "no-monitor"             Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    ConstraintOptional   "constraint-optional"    Status   0     -        -     Failover -       -        -      -        -        -         SETUP;
    AddressOfNode        "address-of-node"        Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    UnitOfNode           "unit-of-node"           Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    MountCloned          "mount-cloned"           Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    // rule              id                       needs    delay kind     node  harms    run     log      counts refutes  incident causes    check
    DataNotReplicated    "data-not-replicated"    Status   0     -        -     Failover -       -        -      -        -        Action    SETUP;
    DataOutsideVolume    "data-outside-volume"    Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    UnitUmbrella         "unit-umbrella"          Status   0     -        -     -        -       -        -      -        -        Action    SETUP;
    AgentRefuses         "agent-refuses"          Status   0     -        -     Failover -       -        -      -        -        Action    SETUP;
    UnsafeSetting        "unsafe-setting"         Status   0     -        -     Failover -       -        -      -        -        -         SETUP;
    PathUntied           "path-untied"            Status   0     -        -     Failover -       -        -      -        -        Action    SETUP;
    ManagedTwice         "managed-twice"          Status   0     -        -     -        -       -        -      -        -        Action    SETUP;
    StopFailureIgnored   "stop-failure-ignored"   Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    NoStartupFencing     "no-startup-fencing"     Status   0     -        -     -        -       -        -      -        -        -         SETUP;
    SpareDiffers         "standby-differs"        Status   0     -        -     -        -       -        -      -        -        -         With(Rule::UnitMissing);
    SbdTimeout           "sbd-timeout"            Status   0     -        -     -        -       -        -      -        -        -         With(Rule::SbdDisk);
    ConfigMistake        "config-mistake"         Status   0     -        -     -        -       -        -      -        -        Action    SETUP;
    ConfigRefused        "config-refused"         Status   0     -        -     -        -       Verify   -      -        -        Volume    Own(errors::objections);
    DiskFull             "disk-full"              Machines 0     -        -     -        -       Disk     -      -        -        Host      Own(machines::check);
    MemoryLow            "memory-low"             Machines 0     -        -     -        -       -        -      -        -        Host      With(Rule::DiskFull);
    CorosyncStalled      "corosync-stalled"       Machines 0     -        -     -        -       Corosync -      -        -        NoJoin    With(Rule::DiskFull);
    LoadHigh             "load-high"              Machines 0     -        -     -        -       -        -      -        -        Host      With(Rule::DiskFull);
    LoggedError          "logged-error"           Machines 0     -        -     -        -       -        -      -        -        -         AfterAll;
    FirstFailure         "first-failure"          Machines 0     -        -     -        -       -        -      -        -        -         Own(first_failure::check);
    // The monitor has the state of each copy, and lists a missing file as not checked.
    DrbdFileMissing      "drbd-file-missing"      -        0     -        -     Return   -       -        -      -        -        -         InPlanOnly;
    DrbdNotReady         "drbd-not-ready"         -        0     -        -     -        -       -        -      -        -        -         InPlanOnly;
}
