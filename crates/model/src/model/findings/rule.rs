//! The kinds of findings, with their ids.

use core::fmt;

macro_rules! rules {
    ($($variant:ident = $id:literal,)+) => {
        /// A kind of finding. Causes come before their consequences, as findings of one severity are shown.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Rule {
            $($variant,)+
        }

        impl Rule {
            /// The id, which stays the same in later releases.
            pub fn id(self) -> &'static str {
                match self {
                    $(Self::$variant => $id,)+
                }
            }
        }
    };
}

rules! {
    ClusterDown = "cluster-down",
    WithoutPacemaker = "without-pacemaker",
    Blind = "blind",
    NotReset = "not-reset",
    FenceRefuted = "fence-refuted",
    LinkOnLoopback = "link-on-loopback",
    CorosyncConfDiffers = "corosync-conf-differs",
    SplitCluster = "split-cluster",
    WaitsForAll = "waits-for-all",
    NoQuorum = "no-quorum",
    Survived = "survived",
    RunInProgress = "run-in-progress",
    CompletionUnfinished = "completion-unfinished",
    DrbdSplitBrain = "drbd-split-brain",
    DrbdStandalone = "drbd-standalone",
    DrbdTwoPrimaries = "drbd-two-primaries",
    CommitsHang = "commits-hang",
    CopyAwaited = "copy-awaited",
    OldPrimary = "old-primary",
    StrayPart = "stray-part",
    NodeUnreachable = "node-unreachable",
    NodeUnclean = "node-unclean",
    NodeOffline = "node-offline",
    NodePending = "node-pending",
    NodeStandbyOnFail = "node-standby-on-fail",
    NodeStandby = "node-standby",
    NodeMaintenance = "node-maintenance",
    FencingFailed = "fencing-failed",
    FencingPending = "fencing-pending",
    Unfencing = "unfencing",
    TwoWithoutFencing = "two-without-fencing",
    FencingDisabled = "fencing-disabled",
    NoFenceDevice = "no-fence-device",
    SbdDisk = "sbd-disk",
    SbdSlot = "sbd-slot",
    Unfenceable = "unfenceable",
    FailoverHangs = "failover-hangs",
    DrbdUnfenced = "drbd-unfenced",
    DrbdUnmanaged = "drbd-unmanaged",
    DrbdNotPromoted = "drbd-not-promoted",
    StopAllResources = "stop-all-resources",
    MaintenanceMode = "maintenance-mode",
    QuorumIgnored = "quorum-ignored",
    NoDc = "no-dc",
    CardDown = "card-down",
    ResourceBlocked = "resource-blocked",
    ResourceFailed = "resource-failed",
    ResourceDown = "resource-down",
    ResourceStopped = "resource-stopped",
    PartMissing = "part-missing",
    ServiceUnreachable = "service-unreachable",
    ResourceTwice = "resource-twice",
    ResourceOrphaned = "resource-orphaned",
    ResourceUnmanaged = "resource-unmanaged",
    DrbdSuspended = "drbd-suspended",
    DrbdNeverSynced = "drbd-never-synced",
    DrbdNoGoodCopy = "drbd-no-good-copy",
    DrbdDiskless = "drbd-diskless",
    DrbdInconsistent = "drbd-inconsistent",
    DrbdNoQuorum = "drbd-no-quorum",
    DrbdResyncStalled = "drbd-resync-stalled",
    DrbdResyncPaused = "drbd-resync-paused",
    DrbdBehind = "drbd-behind",
    DrbdResync = "drbd-resync",
    DrbdDisconnected = "drbd-disconnected",
    DrbdOutdated = "drbd-outdated",
    DrbdNotUpToDate = "drbd-not-up-to-date",
    DrbdCopiesMissing = "drbd-copies-missing",
    DrbdDiffers = "drbd-differs",
    DrbdVerify = "drbd-verify",
    DrbdVerified = "drbd-verified",
    CopyBehind = "copy-behind",
    LinksDown = "links-down",
    LinkDown = "link-down",
    LinkDisputed = "link-disputed",
    LinkSlow = "link-slow",
    LinkTimers = "link-timers",
    QdeviceNoVote = "qdevice-no-vote",
    QuorumFragile = "quorum-fragile",
    QuorumDisputed = "quorum-disputed",
    FenceCallFailed = "fence-call-failed",
    FenceDeviceFailed = "fence-device-failed",
    FenceDeviceStopped = "fence-device-stopped",
    FenceDeviceUnwatched = "fence-device-unwatched",
    NoWatchdog = "no-watchdog",
    NoPacemaker = "no-pacemaker",
    FailCountReached = "fail-count-reached",
    FailCount = "fail-count",
    OperationSlow = "operation-slow",
    ShutdownLock = "shutdown-lock",
    LeftOver = "left-over",
    HandlerConstraint = "handler-constraint",
    NodeHealth = "node-health",
    NodeShutdown = "node-shutdown",
    NoFailover = "no-failover",
    DcRestless = "dc-restless",
    NameUnresolved = "name-unresolved",
    CannotRejoin = "cannot-rejoin",
    VersionsMixed = "versions-mixed",
    DrbdService = "drbd-service",
    DrbdNextKernel = "drbd-next-kernel",
    SnapshotKept = "snapshot-kept",
    ClocksApart = "clocks-apart",
    OwnClock = "own-clock",
    UnsoundState = "unsound-state",
    ViewsDiffer = "views-differ",
    OtherCluster = "other-cluster",
    NodeRefused = "node-refused",
    NodeSilent = "node-silent",
    DataStale = "data-stale",
    NotPermitted = "not-permitted",
    ToolMissing = "tool-missing",
    ServiceDown = "service-down",
    ToolFailed = "tool-failed",
    Unreadable = "unreadable",
    Nameless = "nameless",
    NotMonitored = "not-monitored",
    TicketMissing = "ticket-missing",
    ResourceDisabled = "resource-disabled",
    ResourceUnlisted = "resource-unlisted",
    SbdStopped = "sbd-stopped",
    FenceLevelBroken = "fence-level-broken",
    FenceWrongNode = "fence-wrong-node",
    FenceAddressShared = "fence-address-shared",
    FenceCutsDisksOnly = "fence-cuts-disks-only",
    FenceAgentMissing = "fence-agent-missing",
    FenceRace = "fence-race",
    FenceLoop = "fence-loop",
    WatchdogTwoVotes = "watchdog-two-votes",
    NodeStray = "node-stray",
    CorosyncWithoutKey = "corosync-without-key",
    UnitEnabled = "unit-enabled",
    UnitMissing = "unit-missing",
    PacemakerNotAtBoot = "pacemaker-not-at-boot",
    DrbdFileDiffers = "drbd-file-differs",
    DrbdQuorumOfTwo = "drbd-quorum-of-two",
    DrbdWrongHandler = "drbd-wrong-handler",
    DrbdNoUnfence = "drbd-no-unfence",
    DrbdAsynchronous = "drbd-asynchronous",
    DrbdDiscards = "drbd-discards",
    DrbdDiskName = "drbd-disk-name",
    MountInFstab = "mount-in-fstab",
    CopyBanned = "copy-banned",
    NoColocation = "no-colocation",
    NoOrder = "no-order",
    NoMonitor = "no-monitor",
    ConstraintOptional = "constraint-optional",
    AddressOfNode = "address-of-node",
    UnitOfNode = "unit-of-node",
    MountCloned = "mount-cloned",
    DataNotReplicated = "data-not-replicated",
    DataOutsideVolume = "data-outside-volume",
    UnitUmbrella = "unit-umbrella",
    AgentRefuses = "agent-refuses",
    PathUntied = "path-untied",
    ManagedTwice = "managed-twice",
    StopFailureIgnored = "stop-failure-ignored",
    NoStartupFencing = "no-startup-fencing",
    StandbyDiffers = "standby-differs",
    SbdTimeout = "sbd-timeout",
    ConfigMistake = "config-mistake",
    ConfigRefused = "config-refused",
    DiskFull = "disk-full",
    MemoryLow = "memory-low",
    CorosyncStalled = "corosync-stalled",
    LoadHigh = "load-high",
    LoggedError = "logged-error",
    FirstFailure = "first-failure",
    // Only in the plan of an adopted cluster. The monitor has the state of each copy, and lists a missing file as not checked.
    DrbdFileMissing = "drbd-file-missing",
    DrbdNotReady = "drbd-not-ready",
}

impl Rule {
    /// The rules that the monitor takes from `setup`, because the cluster status does not show their faults.
    pub(crate) const OF_SETUP: &[Self] = &[
        Self::CompletionUnfinished,
        Self::SbdStopped,
        Self::FenceLevelBroken,
        Self::FenceWrongNode,
        Self::FenceAddressShared,
        Self::FenceCutsDisksOnly,
        Self::FenceAgentMissing,
        Self::FenceRace,
        Self::FenceLoop,
        Self::WatchdogTwoVotes,
        Self::NodeStray,
        Self::CorosyncConfDiffers,
        Self::CorosyncWithoutKey,
        Self::UnitEnabled,
        Self::PacemakerNotAtBoot,
        Self::DrbdFileDiffers,
        Self::DrbdQuorumOfTwo,
        Self::DrbdWrongHandler,
        Self::DrbdNoUnfence,
        Self::DrbdAsynchronous,
        Self::DrbdDiscards,
        Self::DrbdDiskName,
        Self::MountInFstab,
        Self::CopyBanned,
        Self::NoColocation,
        Self::NoOrder,
        Self::NoMonitor,
        Self::ConstraintOptional,
        Self::AddressOfNode,
        Self::UnitOfNode,
        Self::MountCloned,
        Self::DataNotReplicated,
        Self::DataOutsideVolume,
        Self::UnitUmbrella,
        Self::AgentRefuses,
        Self::PathUntied,
        Self::ManagedTwice,
        Self::StopFailureIgnored,
        Self::NoStartupFencing,
        Self::ConfigMistake,
    ];

    /// Whether it is a risk that the set-up has had all along, and not an event.
    pub(crate) fn is_standing(self) -> bool {
        matches!(
            self,
            Self::TwoWithoutFencing
                | Self::FencingDisabled
                | Self::FenceRefuted
                | Self::FenceCallFailed
                | Self::Unfenceable
                | Self::FailoverHangs
                | Self::DrbdUnfenced
                | Self::DrbdUnmanaged
                | Self::QuorumIgnored
        )
    }

    /// Whether it is about data that hatui does not get, and not about the cluster.
    pub(crate) fn is_missing_data(self) -> bool {
        matches!(
            self,
            Self::NodeRefused
                | Self::NodeSilent
                | Self::DataStale
                | Self::NotPermitted
                | Self::ToolMissing
                | Self::ToolFailed
                | Self::Unreadable
        )
    }

    /// Whether its node runs no resources, although it is not lost.
    pub(crate) fn is_node_unavailable(self) -> bool {
        matches!(
            self,
            Self::NodeOffline
                | Self::NodeStandby
                | Self::NodeStandbyOnFail
                | Self::NodeMaintenance
                | Self::NodePending
                | Self::NodeShutdown
                | Self::NoPacemaker
        )
    }

    /// Whether its node cannot take its place again after a reboot.
    pub fn bars_return(self) -> bool {
        matches!(
            self,
            Self::CannotRejoin
                | Self::NameUnresolved
                | Self::DrbdNextKernel
                | Self::DrbdFileMissing
                | Self::CorosyncConfDiffers
        )
    }

    /// Whether its fault takes effect when its node boots.
    pub(crate) fn shows_at_boot(self) -> bool {
        self.bars_return() || matches!(self, Self::MountInFstab | Self::UnitEnabled | Self::DrbdService)
    }

    /// Whether it reports that a service, or a part of it, does not run.
    pub fn is_stop(self) -> bool {
        matches!(self, Self::ResourceDown | Self::ResourceStopped)
    }

    /// Whether the tables of a node contradict the cluster status.
    pub fn is_of_tables(self) -> bool {
        matches!(self, Self::StrayPart | Self::PartMissing | Self::ServiceUnreachable)
    }

    pub fn is_node_lost(self) -> bool {
        matches!(self, Self::NodeUnreachable | Self::NodeUnclean)
    }

    /// Whether it is about the state of its node, which standby, maintenance or fencing would change.
    pub fn is_node_state(self) -> bool {
        self.is_node_unavailable()
            || self.is_node_lost()
            || matches!(
                self,
                Self::NodeHealth | Self::NodeRefused | Self::NodeSilent | Self::FencingFailed | Self::FencingPending
            )
    }
}

impl fmt::Display for Rule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self.id())
    }
}
