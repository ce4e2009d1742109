//! The start and the end of a node and of its daemons.

use core::time::Duration;

use hatui_parsers::history::meaning::{DaemonEnd, LogWarning, Meaning, TroubleTopic, WarningKind};

use super::super::occurrence::{NodeNews, is_daemon};
use super::LogReader;
use crate::model::Text;
use crate::observe::messages::public_message;
use crate::wire::Stamp;

/// A daemon that fails takes others with it within this time.
const CASCADE: Duration = Duration::from_secs(10);

/// The longest time from a fatal failure to the shutdown that it forces.
const FORCED_SHUTDOWN: Duration = Duration::from_secs(30);

/// When each of these last happened since the node booted.
#[derive(Default)]
pub(super) struct DaemonTimes {
    pub(super) booted: Option<Stamp>,
    failed: Option<Stamp>,
    gave_up: Option<Stamp>,
    stopped: Option<Stamp>,
    pub(super) reboot_asked: Option<Stamp>,
    reset: Option<Stamp>,
}

impl LogReader<'_> {
    pub(super) fn read_daemon(&mut self, meaning: Meaning<'_>) {
        let own = self.own_node();
        match meaning {
            Meaning::Booted => {
                self.daemons = DaemonTimes { booted: Some(self.at), ..DaemonTimes::default() };
                self.add_news(own, NodeNews::Booted);
            }
            Meaning::Start => {
                self.daemons = DaemonTimes { booted: self.daemons.booted, ..DaemonTimes::default() };
                self.add_news(own, NodeNews::Started);
            }
            Meaning::ShutdownComplete => self.daemons.stopped = Some(self.at),
            Meaning::RebootAsked(detail) if !self.is_within(CASCADE, self.daemons.reboot_asked) => {
                self.daemons.reboot_asked = Some(self.at);
                self.add_news(own, NodeNews::RebootAsked { detail: Text::foreign(detail) });
            }
            Meaning::ResetsItself { program, reason } if !self.is_within(CASCADE, self.daemons.reset) => {
                self.daemons.reset = Some(self.at);
                self.add_news(own, NodeNews::ResetsItself { reason: Text::foreign(&format!("{program}: {reason}")) });
            }
            Meaning::DaemonEnded { daemon, end } => self.read_end(daemon, end),
            _ => {}
        }
    }

    /// If the kernel kills a daemon of the cluster, its line can be the only one about that.
    pub(super) fn read_victim(&mut self, warning: LogWarning<'_>) {
        if warning.kind != WarningKind::Trouble(TroubleTopic::Memory) {
            return;
        }
        let victim = warning.text.split_once("Killed process ").and_then(|(_, rest)| rest.split(['(', ')']).nth(1));
        let daemon = victim.filter(|name| is_daemon(name) || matches!(*name, "corosync" | "pacemakerd" | "sbd"));
        if let Some(daemon) = daemon
            && !self.around(CASCADE).any(|line| ends_by(line, DaemonEnd::Signal("9")))
        {
            self.read_end(daemon, DaemonEnd::Signal("9"));
        }
    }

    /// Whether a shutdown at this line is the result of a failure.
    pub(super) fn has_just_given_up(&self) -> bool {
        self.is_within(FORCED_SHUTDOWN, self.daemons.gave_up) || self.is_within(FORCED_SHUTDOWN, self.daemons.reset)
    }

    fn read_end(&mut self, daemon: &str, end: DaemonEnd<'_>) {
        if matches!(end, DaemonEnd::GaveUp(_) | DaemonEnd::Fatal) || daemon == "corosync" {
            self.daemons.gave_up = Some(self.at);
        }
        let reason = self.reason_of(daemon, end);
        if self.is_within(CASCADE, self.daemons.failed) || self.is_within(CASCADE, self.daemons.stopped) {
            // A second reason is news, but a second exit is not.
            let is_news = matches!(end, DaemonEnd::GaveUp(_) | DaemonEnd::Fatal)
                && !self.before(CASCADE).any(|line| ends_by(line, end));
            return self.add_remark(daemon, if is_news { WarningKind::Unknown } else { WarningKind::Echo }, &reason);
        }
        self.daemons.failed = Some(self.at);
        let news = NodeNews::DaemonFailed { daemon: Text::new(daemon), reason: Text::foreign(&reason) };
        self.add_news(self.own_node(), news);
    }

    fn reason_of(&self, daemon: &str, end: DaemonEnd<'_>) -> String {
        match end {
            DaemonEnd::Signal("9") if self.was_out_of_memory(daemon) => {
                "killed by the kernel, out of memory".to_owned()
            }
            DaemonEnd::Signal(signal @ ("4" | "6" | "7" | "8" | "11")) => format!("crashed with signal {signal}"),
            DaemonEnd::Signal(signal) => format!("killed by signal {signal}"),
            DaemonEnd::Status(status) => format!("exit status {status}{}", self.first_error_of(daemon)),
            DaemonEnd::Fatal => format!("fatal failure that stops Pacemaker{}", self.first_error_of(daemon)),
            DaemonEnd::Unresponsive => "no answer, so pacemakerd killed it".to_owned(),
            DaemonEnd::GaveUp(reason) => reason.to_owned(),
            DaemonEnd::Disconnected => self
                .around(CASCADE)
                .find_map(|line| self.end_of_corosync(line))
                .unwrap_or_else(|| "Pacemaker lost its connection to Corosync".to_owned()),
        }
    }

    /// Pacemaker can notice the end of Corosync before systemd logs the reason.
    fn end_of_corosync(&self, line: Meaning<'_>) -> Option<String> {
        match line {
            Meaning::CorosyncShutdown => Some("stopped while Pacemaker was running".to_owned()),
            Meaning::DaemonEnded { daemon: "corosync", end } if end != DaemonEnd::Disconnected => {
                Some(self.reason_of("corosync", end))
            }
            _ => None,
        }
    }

    fn was_out_of_memory(&self, daemon: &str) -> bool {
        // The kernel cuts the name of a process.
        let name = format!("({daemon:.15})");
        self.around(CASCADE).chain(self.lines[self.position].message).any(|line| {
            matches!(line, Meaning::Warning(warning) if warning.text.contains("Kill") && warning.text.contains(&name))
        })
    }

    /// A clause with the error that the daemon logged before its end, or nothing.
    fn first_error_of(&self, daemon: &str) -> String {
        let errors = self.before(CASCADE).filter_map(|line| match line {
            Meaning::Warning(warning) if warning.program == daemon && warning.is_error => Some(warning.text),
            _ => None,
        });
        errors.last().map_or_default(|error| format!(", after the error: {}", public_message(error)))
    }
}

fn ends_by(line: Meaning<'_>, wanted: DaemonEnd<'_>) -> bool {
    matches!(line, Meaning::DaemonEnded { end, .. } if end == wanted)
}
