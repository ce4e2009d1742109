//! What a line of a log means.
//!
//! Each program has a table of the wordings of its versions. A warning that fits no wording is kept as a
//! [`LogWarning`], unless a row calls it routine. The filter on the nodes is made from the same tables.

mod corosync;
mod daemons;
mod fencing;
mod system;
mod transitions;
mod wording;

use crate::drbd_log::{DrbdLine, Relevance, drbd_line};
use crate::log::Entry;
pub use corosync::stall_length;
use wording::{Verdict, Wording};

/// The resource in a reason for a fencing such as `db failed there`.
pub fn resource_in_fence_reason(reason: &str) -> Option<&str> {
    reason.strip_suffix(" failed there")
}

/// The meaning of a line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the fields are the parts of the message")]
pub enum Meaning<'a> {
    /// An operation begins.
    Requested { task: &'a str, resource: &'a str, node: &'a str },
    /// An operation has ended.
    Result { task: &'a str, resource: &'a str, node: &'a str, result: &'a str },
    /// An operation has ended on this node, which early versions of 1.1 do not name.
    LocalResult { task: &'a str, resource: &'a str, result: &'a str },
    /// An agent tells why it fails. Before 2.1, the line of the result lacks that.
    ExitReason { resource: &'a str, reason: &'a str },
    /// The executor has ended an operation of this node after its timeout.
    TimedOut { task: &'a str, resource: &'a str },
    /// The DC asks a node for an operation.
    Initiated { task: &'a str, resource: &'a str, node: &'a str },
    /// The DC has received the failure of an operation that it had asked for.
    ActionFailed { task: &'a str, resource: &'a str, node: &'a str, result: &'a str },
    /// The scheduler has found a failure in the status. It can be an old one; see [`date_of_failure`].
    FailureRecorded { task: &'a str, resource: &'a str, node: &'a str, result: &'a str, is_recent: bool },
    /// The DC waits for no further result.
    TransitionEnded,
    /// A node has left the membership, with or without a shutdown.
    Lost(&'a str),
    /// A node has joined the membership.
    Member(&'a str),
    /// The daemons of Pacemaker on this peer have started.
    PeerStarted(&'a str),
    /// This node has no quorum. Before 2.1, Pacemaker also logs that when it starts.
    QuorumLost,
    /// This node has quorum.
    QuorumGained,
    /// Pacemaker begins to stop, on request or after a fatal failure.
    Shutdown,
    /// The named node has asked the cluster to let it leave.
    ShutdownOf(&'a str),
    /// Pacemaker has stopped.
    ShutdownComplete,
    /// Pacemaker starts.
    Start,
    /// A daemon has ended without a request.
    DaemonEnded { daemon: &'a str, end: DaemonEnd<'a> },
    /// SBD or Pacemaker resets this node.
    ResetsItself { program: &'a str, reason: &'a str },
    /// The scheduler has decided to fence.
    WillBeFenced { target: &'a str, reason: &'a str },
    /// A later step of a fencing that the scheduler has decided.
    FencingPlanned { target: &'a str, reason: Option<&'a str> },
    /// The controller repeats the result of a fencing.
    FencingReported { target: &'a str, delegate: Option<&'a str>, client: &'a str, is_done: bool },
    /// A program asks the fencer.
    FenceAsked { target: &'a str, client: &'a str },
    /// The fencer names one of its devices.
    FenceDevice(&'a str),
    /// A fence agent has ended.
    FenceAgent { target: &'a str, device: &'a str, failure: Option<&'a str> },
    /// A fencing has ended.
    Fenced { target: &'a str, delegate: Option<&'a str>, client: &'a str, failure: Option<&'a str> },
    /// The controller wants a new transition.
    Aborted { trigger: AbortTrigger, reason: &'a str, change: Option<&'a str> },
    /// The recheck timer wakes the scheduler.
    RecheckTimer,
    /// A node attribute has changed.
    AttributeSet { name: &'a str, node: &'a str, from: Option<&'a str>, to: Option<&'a str> },
    /// The `failure-timeout` of a failure has passed.
    FailureExpired { resource: &'a str, node: &'a str },
    /// A tool erases the history of this resource on this node.
    HistoryErased(&'a str),
    /// A fail count has reached `migration-threshold`.
    ThresholdReached { resource: &'a str, node: &'a str },
    /// This resource runs on more than one node.
    ActiveTwice(&'a str),
    /// A line of the scheduler's plan.
    Planned(PlanLine<'a>),
    /// The scheduler has saved its input.
    Saved { transition: Option<u32>, file: &'a str },
    /// Corosync misses the token. Versions before 3.1 do not print the timeout.
    TokenLost { timeout_ms: Option<u32> },
    /// Corosync has formed a membership. The nodes are ids with spaces between them.
    Membership { id: &'a str, joined: &'a str, left: &'a str },
    /// The nodes with these ids have left without a leave message.
    NoLeaveMessage(&'a str),
    /// Corosync has gained or lost quorum.
    CorosyncQuorum { is_quorate: bool },
    /// knet has lost a link to the node with this id.
    LinkDown { id: &'a str, link: &'a str },
    /// Corosync was asked to stop.
    CorosyncShutdown,
    /// Corosync on the node with this id was asked to stop, as each member logs.
    CorosyncShutdownOf(&'a str),
    /// The kernel has started.
    Booted,
    /// Someone has asked for a reboot or a power-off.
    RebootAsked(&'a str),
    /// A change of DRBD's state.
    Drbd(DrbdLine<'a>),
    /// Any other warning or error.
    Warning(LogWarning<'a>),
}

impl Meaning<'_> {
    /// Whether a cluster can log this for weeks while nothing starts, stops or fails.
    pub fn is_background(self) -> bool {
        match self {
            Self::Result { task, result, .. } | Self::LocalResult { task, result, .. } => {
                let is_good = ["ok", "promoted", "master"].iter().any(|good| result.eq_ignore_ascii_case(good));
                task == "probe" || task == "monitor" && is_good
            }
            Self::Initiated { task, .. } => task == "monitor",
            Self::Planned(line) => line.is_blocked,
            Self::Requested { .. }
            | Self::FailureRecorded { .. }
            | Self::TransitionEnded
            | Self::FenceDevice(_)
            | Self::Aborted { .. }
            | Self::RecheckTimer
            | Self::AttributeSet { .. }
            | Self::FailureExpired { .. }
            | Self::HistoryErased(_)
            | Self::ThresholdReached { .. }
            | Self::Saved { .. }
            | Self::Warning(_) => true,
            _ => false,
        }
    }
}

/// How a daemon has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum DaemonEnd<'a> {
    /// By this signal.
    Signal(&'a str),
    /// With this exit status.
    Status(&'a str),
    /// `pacemakerd` kills it, because it does not answer.
    Unresponsive,
    /// It ends itself for this reason, and the rest of Pacemaker follows.
    GaveUp(&'a str),
    /// `pacemakerd` stops all daemons because of its exit status.
    Fatal,
    /// Pacemaker has lost its connection to it.
    Disconnected,
}

/// The kind of news that aborts a transition.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum AbortTrigger {
    Configuration,
    Attribute,
    Ticket,
    HistoryErased,
    OperationResult,
    Membership,
    Quorum,
    Fencing,
    Shutdown,
    Timer,
    Other,
}

/// What the scheduler plans for a resource.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names are Pacemaker's")]
pub enum PlannedVerb {
    Start,
    Stop,
    Move,
    Migrate,
    Recover,
    Restart,
    Reload,
    Promote,
    Demote,
}

/// `Move web ( a -> b ) due to node availability`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PlanLine<'a> {
    /// The action.
    pub verb: PlannedVerb,
    /// The resource, with the number of its instance.
    pub resource: &'a str,
    /// Where it runs.
    pub from: Option<&'a str>,
    /// Where it is to run.
    pub to: Option<&'a str>,
    /// The text after "due to".
    pub reason: Option<&'a str>,
    /// Whether the action cannot run.
    pub is_blocked: bool,
    /// Whether the resource is promoted before the action.
    pub is_promoted: bool,
}

/// A warning or an error that is no step of a story.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct LogWarning<'a> {
    /// The program that logged it.
    pub program: &'a str,
    /// Whether its level is `error` or worse.
    pub is_error: bool,
    /// What is known about it.
    pub kind: WarningKind,
    /// The message. It can contain secrets.
    pub text: &'a str,
    /// How many lines it stands for.
    pub count: u32,
}

/// What is known about a warning.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WarningKind {
    /// It fits no wording.
    Unknown,
    /// It accompanies each failure of its kind, so it adds nothing to an incident that was found.
    Echo,
    /// A trouble below the cluster.
    Trouble(TroubleTopic),
}

/// What a trouble is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum TroubleTopic {
    Memory,
    Disk,
    Network,
    Stall,
    Load,
    Hardware,
    Crash,
    Clock,
    Watchdog,
}

/// The programs that share a grammar.
struct Grammar {
    programs: &'static [&'static str],
    tables: &'static [&'static [Wording]],
    other_lines: OtherLines,
}

/// Which of the lines that fit no wording are warnings.
#[derive(Clone, Copy)]
enum OtherLines {
    None,
    ByLevel,
    /// The program prints no level into syslog, so there the text decides.
    ByLevelOrText,
}

const fn pacemaker(programs: &'static [&'static str], tables: &'static [&'static [Wording]]) -> Grammar {
    Grammar { programs, tables, other_lines: OtherLines::ByLevel }
}

static GRAMMARS: &[Grammar] = &[
    pacemaker(
        &["pacemaker-controld", "crmd"],
        &[transitions::CONTROLLER, fencing::CONTROLLER, daemons::MEMBERSHIP, daemons::EACH],
    ),
    pacemaker(&["pacemaker-schedulerd", "pengine"], &[transitions::SCHEDULER, daemons::EACH]),
    pacemaker(&["pacemaker-fenced", "stonith-ng"], &[fencing::FENCER, daemons::EACH]),
    pacemaker(&["pacemaker-attrd", "attrd"], &[transitions::ATTRIBUTES, daemons::EACH]),
    pacemaker(&["pacemakerd"], &[daemons::SUPERVISOR, daemons::EACH]),
    pacemaker(&["pacemaker-execd", "lrmd"], &[transitions::EXECUTOR, daemons::EACH]),
    pacemaker(&["pacemaker-based", "cib", "pacemaker-remoted", "pacemaker_remoted"], &[daemons::EACH]),
    Grammar { programs: &["sbd"], tables: &[fencing::SBD], other_lines: OtherLines::ByLevel },
    Grammar { programs: &["corosync"], tables: &[corosync::COROSYNC], other_lines: OtherLines::ByLevelOrText },
    Grammar {
        programs: &["corosync-qdevice", "corosync-qnetd", "booth", "boothd-site", "boothd-arbitrator"],
        tables: &[corosync::ARBITERS],
        other_lines: OtherLines::ByLevelOrText,
    },
    Grammar { programs: &["kernel"], tables: &[system::KERNEL], other_lines: OtherLines::None },
    Grammar {
        programs: &[
            "systemd",
            "systemd-logind",
            "systemd-oomd",
            "systemd-journald",
            "systemd-networkd",
            "NetworkManager",
            "shutdown",
            "qemu-ga",
            "multipathd",
            "chronyd",
            "ntpd",
            "ntpdate",
        ],
        tables: &[system::SERVICES],
        other_lines: OtherLines::None,
    },
];

/// A resource agent logs as `Filesystem(web-fs)`.
static AGENTS: Grammar = Grammar { programs: &[], tables: &[], other_lines: OtherLines::ByLevel };

const ERROR_LEVEL: u8 = 3;
const WARNING_LEVEL: u8 = 4;
const DEBUG_LEVEL: u8 = 7;

/// The meaning of a log entry; `None`: it is routine, or belongs to another program.
pub fn meaning<'a>(entry: &Entry<'a>) -> Option<Meaning<'a>> {
    let program = entry.program;
    let is_agent = program.ends_with(')') && !program.starts_with('(');
    let grammar = GRAMMARS.iter().find(|grammar| grammar.programs.contains(&program));
    let grammar = grammar.or(is_agent.then_some(&AGENTS))?;
    let line = Repeated::of(entry.text);
    let text = if is_agent { line.text } else { crate::log::without_details(line.text) }.trim();
    let level = entry.level.or_else(|| level_within(text));
    if level == Some(DEBUG_LEVEL) && program != "kernel" {
        return None;
    }
    let is_error = level.is_some_and(|level| level <= ERROR_LEVEL);
    let warning = LogWarning { program, is_error, kind: WarningKind::Unknown, text, count: line.count };
    if let Some(line) = drbd_line(text).filter(|_| program == "kernel") {
        return match line.relevance() {
            Relevance::Understood => Some(Meaning::Drbd(line)),
            Relevance::Warning => Some(Meaning::Warning(warning)),
            Relevance::Routine if text.contains("did not arrive in time") => {
                Some(Meaning::Warning(LogWarning { kind: WarningKind::Echo, ..warning }))
            }
            Relevance::Routine => None,
        };
    }
    let message = if program == "kernel" { text } else { without_origin(text) };
    match grammar.tables.iter().copied().flatten().find_map(|wording| wording.read(program, message)) {
        Some(Verdict::Means(meaning)) => Some(meaning),
        Some(Verdict::Warns(kind)) => Some(Meaning::Warning(LogWarning { kind, ..warning })),
        Some(Verdict::Routine) => None,
        None => grammar.other_lines.include(level, text).then_some(Meaning::Warning(warning)),
    }
}

/// The date in the text of a [`Meaning::FailureRecorded`]. A caller that has the time of the line sets `is_recent` by it.
pub fn date_of_failure(text: &str) -> Option<super::WrittenTime> {
    super::take_time(&mut text.rsplit_once(" at ")?.1)
}

/// The programs whose lines can have a meaning, beside the resource agents.
pub fn programs() -> Vec<&'static str> {
    GRAMMARS.iter().flat_map(|grammar| grammar.programs).copied().collect()
}

/// Texts of which each line with a meaning contains at least one.
pub fn phrases() -> Vec<&'static str> {
    const LEVELS: [&str; 8] = ["warning:", "error:", "crit:", "alert:", "emerg:", "WARN", "ERROR:", "CRIT"];
    const COROSYNC_LEVELS: [&str; 4] = ["corosync warning", "corosync error", "corosync crit", "corosync alert"];
    const WITHOUT_LEVELS: [&str; 4] = [" corosync[", " corosync:", " corosync-q", " booth"];
    const DRBD: [&str; 4] = [": drbd ", "] drbd ", "block drbd", "d-con "];
    let wordings = GRAMMARS.iter().flat_map(|grammar| grammar.tables).copied().flatten();
    let mut phrases: Vec<_> = wordings.filter_map(Wording::phrase).collect();
    phrases.extend(LEVELS.into_iter().chain(COROSYNC_LEVELS).chain(WITHOUT_LEVELS).chain(DRBD));
    phrases.sort_unstable();
    phrases.dedup();
    phrases
}

impl OtherLines {
    fn include(self, level: Option<u8>, text: &str) -> bool {
        match (self, level) {
            (Self::None, _) | (Self::ByLevel, None) => false,
            (_, Some(level)) => level <= WARNING_LEVEL,
            (Self::ByLevelOrText, None) => corosync::reads_like_a_warning(text),
        }
    }
}

/// A line that can stand for several.
struct Repeated<'a> {
    text: &'a str,
    count: u32,
}

impl<'a> Repeated<'a> {
    fn of(text: &'a str) -> Self {
        Self::by_rsyslog(text).or_else(|| Self::by_collector(text)).unwrap_or(Self { text, count: 1 })
    }

    fn by_rsyslog(text: &'a str) -> Option<Self> {
        let (count, text) = text.strip_prefix("message repeated ")?.split_once(" times: [")?;
        Some(Self { text: text.strip_suffix(']')?, count: count.parse().ok()? })
    }

    fn by_collector(text: &'a str) -> Option<Self> {
        let (text, count) = text.strip_suffix(" such lines]")?.rsplit_once(" [")?;
        Some(Self { text, count: count.parse().ok()? })
    }
}

/// The level after a prefix, such as the name of an SBD servant: `cluster: warning: …`.
fn level_within(text: &str) -> Option<u8> {
    text.split_ascii_whitespace().take(3).find_map(|word| match word {
        "emerg:" | "crit:" | "error:" | "ERROR:" | "[error]" => Some(ERROR_LEVEL),
        "warning:" | "WARNING:" | "[warning]" => Some(WARNING_LEVEL),
        "notice:" | "info:" | "[info]" => Some(WARNING_LEVEL + 1),
        _ => None,
    })
}

/// The message without Corosync's `[TOTEM ]`, or the name of the function that older versions of Pacemaker print.
fn without_origin(text: &str) -> &str {
    if text.starts_with('[') {
        return text.split_once(']').map_or(text, |(_, message)| message.trim_start());
    }
    let rest = text.trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || letter == '_');
    let name = text.strip_suffix(rest).unwrap_or_default();
    let is_function = name.contains('_') || name.starts_with("Log") || matches!(name, "main" | "stage6");
    // A paste can lose the tab. Only a number follows the colon in the name of an instance.
    let is_message =
        |rest: &&str| rest.starts_with(|next: char| next.is_ascii_alphabetic() || matches!(next, ' ' | '\t'));
    rest.strip_prefix(':').filter(|rest| is_function && is_message(rest)).map_or(text, str::trim_start)
}
