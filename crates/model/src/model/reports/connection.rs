//! The connection to a node, its feeds, and the age of their data.

use core::time::Duration;

use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::wire::{Stamp, SudoRefusal};

/// The cause of a failure if a watcher stopped a tool at `most_output` of `watch/common.sh`.
pub(crate) const OUTPUT_CUT: &str = "output cut at 16 MiB";

states! {
    /// A stream of data from a node.
    #[derive(serde::Deserialize)]
    Feed {
        /// Status and configuration (`crm_mon`, `cibadmin`).
        Pacemaker = "pacemaker",
        /// DRBD (`drbdsetup events2`).
        Drbd = "drbd",
        /// Quorum, links and latency (`corosync-quorumtool`, `corosync-cfgtool`, `corosync-cmapctl`).
        Corosync = "corosync",
    }
}

/// The state of the connection to a node.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Contact {
    /// Not monitored: hatui does not connect to this node.
    #[default]
    NotMonitored,
    /// The first attempt is running.
    Connecting,
    /// Connected.
    Connected,
    /// Refused, by the node or on the way to it. Another attempt soon would not help.
    Refused(ConnectionError),
    /// The connection failed or broke. The state stays until the next attempt succeeds.
    Lost {
        /// Why.
        trouble: ConnectionError,
        /// When the next attempt starts; in the past: it is running.
        retry_at: Stamp,
    },
}

/// A problem with a connection or a tool.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConnectionError {
    /// The kind of problem.
    pub kind: ConnectionErrorKind,
    /// The cause, in the words of the program that reported it.
    pub cause: Text,
    /// The fix.
    pub hint: Text,
    pub obstacle: Option<AccessObstacle>,
}

/// What keeps hatui from a node or its data, where logic needs more than the kind.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AccessObstacle {
    LoginNeeded,
    NoFreeSession,
    UnknownHost,
    Sudo(SudoRefusal),
    /// The host has answered with a refusal, so it has power.
    Refusal,
    /// A watcher has stopped a tool that printed too much.
    OutputCut,
}

impl ConnectionError {
    /// Whether only the user can log in.
    pub fn needs_login(&self) -> bool {
        self.obstacle == Some(AccessObstacle::LoginNeeded)
    }

    /// Whether ssh would ask the user to confirm the host key.
    pub fn is_unknown_host(&self) -> bool {
        self.obstacle == Some(AccessObstacle::UnknownHost)
    }

    /// Whether the node or its jump host was reached, and the login has not passed.
    pub fn is_refused_login(&self) -> bool {
        matches!(self.kind, ConnectionErrorKind::HostKey | ConnectionErrorKind::Login)
    }

    /// The problem in a few words.
    pub fn word(&self) -> &'static str {
        match self.obstacle {
            Some(AccessObstacle::LoginNeeded) => "login needed",
            Some(AccessObstacle::NoFreeSession) => "no free ssh session",
            Some(AccessObstacle::UnknownHost) => "host key unknown",
            Some(AccessObstacle::Sudo(refusal)) => refusal.cause(),
            Some(AccessObstacle::Refusal | AccessObstacle::OutputCut) | None => self.kind.word(),
        }
    }

    /// Why sudo does not start the tools.
    pub fn sudo_refusal(&self) -> Option<SudoRefusal> {
        if let Some(AccessObstacle::Sudo(refusal)) = self.obstacle { Some(refusal) } else { None }
    }

    /// The problem as that of a tool: `crm_mon timed out`.
    pub fn of_tool(&self, tool: &str) -> String {
        match self.kind {
            ConnectionErrorKind::NotRunning => format!("{tool} cannot reach its daemon"),
            kind => format!("{tool} {}", kind.word()),
        }
    }
}

/// The fix for all missing permissions of the login user.
pub(crate) const PERMIT: &str =
    "start hatui with --sudo on a terminal; a script needs the rules of `hatui sudoers --user USER`";

states! {
    /// The kinds of problems with a connection or a tool.
    ConnectionErrorKind {
        /// The host key is unknown or has changed.
        HostKey = "host key rejected",
        /// The login was refused.
        Login = "login refused",
        /// The host name cannot be resolved.
        Name = "host name unknown",
        /// The host does not answer.
        Unreachable = "unreachable",
        /// The connection broke.
        Broken = "connection lost",
        /// A jump host failed.
        Jump = "jump host failed",
        /// The node belongs to another cluster.
        OtherCluster = "other cluster",
        /// This user has no permission to run the tool.
        Denied = "not permitted",
        /// The tool is not installed.
        Missing = "not installed",
        /// The service behind the tool is not running.
        NotRunning = "not running",
        /// Pacemaker is starting: no DC is elected yet, and the cluster status is unknown.
        Starting = "starting",
        /// The tool did not answer in time.
        TimedOut = "timed out",
        /// The tool failed for another reason.
        Failed = "failed",
    }
}

states! {
    /// The freshness of the data from a node or feed.
    Freshness {
        /// The last update is less than 3 s old.
        Live = "live",
        /// The last update is 3 to 6 s old.
        Late = "late",
        /// No data for 6 s or more.
        Silent = "old",
        /// No data yet.
        Never = "no data",
    }
}

impl Freshness {
    /// The age at which data counts as late.
    pub const LATE: Duration = Duration::from_secs(3);
    /// The age at which data counts as old.
    pub const SILENT: Duration = Duration::from_secs(6);

    /// The freshness at `now` of data that was last confirmed at `confirmed`.
    pub fn of(confirmed: Option<Stamp>, now: Stamp) -> Self {
        match confirmed.map(|at| now.since(at)) {
            None => Self::Never,
            Some(age) if age >= Self::SILENT => Self::Silent,
            Some(age) if age >= Self::LATE => Self::Late,
            Some(_) => Self::Live,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn data_is_late_after_3_s_and_silent_after_6_s() {
        let last_update = Some(Stamp::from_secs(100));
        let at = |ms: u64| Freshness::of(last_update, Stamp::from_micros(100_000_000 + ms * 1000));
        assert_eq!(
            [at(0), at(2999), at(3000), at(5999), at(6000)],
            [Freshness::Live, Freshness::Live, Freshness::Late, Freshness::Late, Freshness::Silent]
        );
        assert_eq!(Freshness::of(None, Stamp::from_secs(1)), Freshness::Never);
    }
}
