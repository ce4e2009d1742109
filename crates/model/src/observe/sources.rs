//! The watchers: their commands on the node, and their keepalives.
//!
//! `watch/PROTOCOL.md` describes what they do. The reasons:
//!
//! Programs for a node are sent over standard input (`Argv::with_input`), so that hatui is at most twelve short lines in
//! `ps`. A watcher kills everything it started, which needs its own process group. Tools run without a `timeout` of
//! their own, which would cost 1.6 ms of CPU per call.
//!
//! `crm_mon` runs as a daemon, which is as fast as the interactive one. Pacemaker reports the first change at once and
//! later ones up to two seconds late, so a query follows when its log says that the work is done.
//!
//! Corosync's tools run after a message in its log, because polling is expensive: `corosync-cfgtool -s` costs Corosync
//! more CPU than `crm_mon -1` costs Pacemaker.
//!
//! `events2 --full --poll` needs drbd-utils 9.17. Before that `status --json` is polled, or without JSON
//! `events2 --now`. DRBD 8.4 streams with `events2 --statistics`; its counters and the progress of a resync come from
//! `/proc/drbd`.

use core::time::Duration;

use hatui_parsers::frame::Nonce;

use crate::model::Feed;
use crate::wire::Argv;

/// The maximum interval between two keepalives.
pub(crate) const KEEPALIVE: Duration = Duration::from_secs(5);

/// The time without data after which a connection is closed and opened again.
pub const STREAM_DEADLINE: Duration = Duration::from_secs(15);

/// The folders of the tools. The `PATH` of normal users often lacks the `sbin` folders.
const PATH: &str = "PATH=/usr/sbin:/sbin:/usr/local/sbin:/usr/bin:/bin:/usr/local/bin";

/// The first part of each watcher. It starts the shell that reads the rest.
const START: &str = include_str!("watch/start.sh");

/// The text of a watcher.
macro_rules! watcher {
    ($($feed:literal),+) => {
        concat!(include_str!("watch/start.sh"), include_str!("watch/common.sh"), $(include_str!($feed)),+)
    };
}

/// The options for the watchers of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct FeedOptions {
    /// Whether to run privileged tools with `sudo -n`.
    pub sudo: bool,
    /// Whether to send only CIB headers, because another node of the partition sends the documents.
    pub headers_only: bool,
    /// The query interval for slow data, in seconds; `None`: 10 s.
    pub slow_s: Option<u16>,
    /// The timeout of a tool, in seconds; `None`: 15 s.
    pub limit_s: Option<u16>,
}

/// The command that runs a watcher.
pub fn watch_argv(feed: Feed, nonce: &Nonce, options: FeedOptions) -> Argv {
    let script = match feed {
        Feed::Pacemaker => watcher!("watch/status.sh", "watch/trigger.sh", "watch/pacemaker.sh"),
        Feed::Drbd => watcher!("watch/drbd.sh"),
        Feed::Corosync => watcher!("watch/kernel.sh", "watch/machine.sh", "watch/corosync.sh"),
    };
    feed_program(script, feed.word(), nonce, options)
}

/// The command for a text that begins with `start.sh`.
pub(super) fn feed_program(script: &'static str, feed: &str, nonce: &Nonce, options: FeedOptions) -> Argv {
    let sudo = if options.sudo { "sudo" } else { "-" };
    let mode = if options.headers_only { "header" } else { "document" };
    let intervals = format!("20,{},{}", options.limit_s.unwrap_or(15), options.slow_s.unwrap_or(10));
    let rest = (script.len() - START.len()).to_string();
    let args = [nonce.as_str(), feed, sudo, mode, &intervals, &rest];
    program(tool_path("sh"), "hatui-watch", START.len(), script).args(args)
}

/// A shell program for a node: `shell` reads the first `length` bytes of `text` from its standard input and runs them as
/// `name`. As an argument, the whole text would appear in `ps`.
pub(super) fn program(shell: Argv, name: &str, length: usize, text: &'static str) -> Argv {
    shell.arg("-c").arg(format!("eval \"$(head -c {length})\"")).arg(name).with_input(text)
}

/// A bash program for a node, read from standard input as a whole. Its arguments and its own input follow.
pub fn node_program(name: &str, text: &'static str) -> Argv {
    // Below sshd, bash would read ~/.bashrc again, and print its text as output of the program.
    program(tool_path("bash").arg("--norc"), name, text.len(), text)
}

/// A [`node_program`] that needs root. With `sudo`, that takes a rule for all commands.
pub fn root_program(name: &str, text: &'static str, sudo: bool) -> Argv {
    let program = node_program(name, text);
    if sudo { tool_path("sudo").arg("-n").args(program.as_slice()).with_input(text) } else { program }
}

/// A tool with an environment for uniform output.
pub fn tool_path(tool: &str) -> Argv {
    Argv::new("env").args(["LC_ALL=C", "TZ=UTC", PATH, tool])
}

/// A tool as it runs on a node: with that environment, and with `sudo -n` if needed.
pub fn tool_argv(tool: &Argv, sudo: bool) -> Argv {
    let arguments = tool.arguments().iter().cloned();
    if sudo {
        let folder = if ["systemctl", "env", "mv", "sed", "sh"].contains(&tool.program()) { "" } else { "/usr/sbin/" };
        return tool_path("sudo")
            .arg("-n")
            .arg(format!("{folder}{}", tool.program()))
            .args(arguments)
            .with_payload(tool.payload());
    }
    tool_path(tool.program()).args(arguments).with_payload(tool.payload())
}

/// The keepalive for a watcher, and its interval.
///
/// For DRBD it also requests new statistics, which DRBD does not send by itself.
pub fn keepalive(feed: Feed) -> (&'static [u8], Duration) {
    match feed {
        Feed::Pacemaker | Feed::Corosync => (b"k\n", KEEPALIVE),
        Feed::Drbd => (b"n\n", Duration::from_secs(2)),
    }
}

/// What the watchers of a node may spend. `session/budget.rs` decides it. Its line replaces their keepalive, so a new watcher gets it too.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct WatcherBudget {
    /// The least time between two queries for the status, and between two for the version of the CIB.
    pub pause: Duration,
    /// While the daemon prints documents, a query waits until nothing has changed for this long.
    pub settle: Duration,
    /// The factor for the intervals of what can wait, such as latencies and logs. With 0 it waits.
    pub stretch: u8,
    /// Whether the daemon may run.
    pub may_stream: bool,
}

impl WatcherBudget {
    /// That of a watcher which has got none.
    pub const FIRST: Self =
        Self { pause: Duration::from_secs(1), settle: Duration::from_secs(3), stretch: 1, may_stream: true };

    pub fn line(self) -> String {
        let [pause, settle] = [self.pause, self.settle].map(|time| time.as_millis() / 10);
        format!("budget {pause} {settle} {} {}\n", self.stretch, u8::from(self.may_stream))
    }
}
