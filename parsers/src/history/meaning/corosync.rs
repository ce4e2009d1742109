//! The messages of Corosync 2 and 3, of knet, and of the arbiters: the quorum device and Booth.

use core::time::Duration;

use super::Meaning;
use super::TroubleTopic::{Network, Stall, Watchdog};
use super::wording::{Wording, echo, gives_up, means, notable, parts, routine, trouble};

/// For how long Corosync has stood still, if this is its message about that.
pub fn stall_length(message: &str) -> Option<Duration> {
    let (_, rest) = message.split_once("Corosync main process was not scheduled ")?;
    let (length, _) = rest.split_once("for ")?.1.split_once(" ms")?;
    Some(Duration::from_millis(length.split('.').next()?.parse().ok()?))
}

pub(super) const COROSYNC: &[Wording] = &[
    means("A processor failed~", |[rest, ..]| {
        let timeout_ms = parts("~token timed out (%ms)", rest).and_then(|[_, timeout, ..]| timeout.parse().ok());
        Some(Meaning::TokenLost { timeout_ms })
    }),
    means("A new membership (%)~", |[id, changes, ..]| {
        let (others, left) = changes.split_once(" left: ").unwrap_or((changes, ""));
        Some(Meaning::Membership { id, joined: others.split_once(" joined: ").unwrap_or_default().1, left })
    }),
    // Pacemaker's plugin for Corosync 1.
    means("~Stable membership event on ring %:", |[_, id, ..]| Some(Meaning::Membership { id, joined: "", left: "" })),
    means("Failed to receive the leave message. failed: ~", |[ids, ..]| Some(Meaning::NoLeaveMessage(ids))),
    means("This node is within the % component", |[component, ..]| {
        Some(Meaning::CorosyncQuorum { is_quorate: component == "primary" })
    }),
    means("Node was shut down by a signal", |_| Some(Meaning::CorosyncShutdown)),
    means("Node % was shut down by sysadmin", |[id, ..]| Some(Meaning::CorosyncShutdownOf(id))),
    gives_up("Killed by node "),
    routine("Corosync Cluster Engine exiting with status 0"),
    gives_up("Corosync Cluster Engine exiting with status "),
    trouble(Stall, "Corosync main process was not scheduled"),
    trouble(Stall, "Process pause detected"),
    means("link: host: % link: % is down", |[id, link, ..]| Some(Meaning::LinkDown { id, link })),
    trouble(Network, "Marking ~ FAULTY"),
    trouble(Network, "Retransmit List"),
    trouble(Network, "FAILED TO RECEIVE"),
    trouble(Network, "The network interface is down"),
    trouble(Network, "Totem is unable to form a cluster"),
    trouble(Watchdog, "NOT tickling the watchdog"),
    notable("lost contact with quorum device"),
    echo("Token has not been received in "),
    // Each start logs these. For a link that was up, knet also logs "is down".
    routine("host: host: % has no active links"),
    routine("Watchdog not enabled by configuration"),
    routine("Watchdog disabled by configuration"),
    routine("No watchdog "),
    routine("resource % missing a recovery key"),
    routine("Denied connection, is not ready"),
    routine("downlist left_list: "),
    routine("Could not increase RLIMIT_MEMLOCK"),
    routine("interface section bindnetaddr is used together"),
    routine("Please migrate config file to nodelist"),
];

pub(super) const ARBITERS: &[Wording] = &[
    trouble(Network, "Server didn't send echo reply"),
    trouble(Network, "Can't connect to qnetd host"),
    trouble(Network, "Connect timeout"),
    trouble(Network, "Client % doesn't sent any message"),
];

/// Whether a line without a level has one of the terms that the warnings of these programs use.
pub(super) fn reads_like_a_warning(text: &str) -> bool {
    const TERMS: &str = "fail|error|unable|cannot|can't|could not|couldn't|invalid|not valid|ignoring|discard|reject|\
        denied|refused|mismatch|misconfig|incorrect|corrupt|too long|too big|too short|too late|timed out|lost|expired|\
        not compatible|not work|already running|disabling|please fix";
    let text = text.to_ascii_lowercase();
    TERMS.split('|').any(|term| text.contains(term))
}
