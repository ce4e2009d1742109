//! What a cluster records about its past: the scheduler's inputs, the fence history, and messages in the logs.

mod head;
mod input;
pub mod meaning;
mod time;

pub use head::{LogLine, log_line};
pub use input::{Input, input};
pub use time::{CalendarTime, WrittenTime, month_number, take_time, zone_offset};

use crate::ParseError;
use crate::xml::{self, Text};

/// An entry of the fence history that has ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Fencing<'a> {
    /// `reboot`, `off` or `on`.
    pub action: Text<'a>,
    /// The node to be fenced.
    pub target: Text<'a>,
    /// The node that ran the agent.
    pub delegate: Option<Text<'a>>,
    /// The program that asked.
    pub client: Text<'a>,
    /// Whether it succeeded.
    pub is_done: bool,
    /// Its end: `2026-12-27 04:40:17Z`.
    pub completed: Text<'a>,
}

/// Parses the output of `stonith_admin --history '*' --verbose --output-as=xml`.
pub fn fencings(document: &[u8]) -> Result<Vec<Fencing<'_>>, ParseError> {
    xml::read("fence history", &["pacemaker-result"], document, |root| {
        let events = root.children().flat_map(|list| list.each("fence_event"));
        let ended = events.filter_map(|event| {
            Some(Fencing {
                action: event.text("action")?,
                target: event.text("target")?,
                delegate: event.text("delegate"),
                client: event.text("client")?,
                is_done: event.text("status")? == "success",
                completed: event.text("completed")?,
            })
        });
        Ok(ended.collect())
    })
}

/// An extended regular expression for the words that a secret follows after a space.
pub const SECRET_KEYWORDS: &str = "requirepass|masterauth|auth[-_]pass|shared-secret|identified by|bearer";

/// An extended regular expression for the start of a secret within a text in lower case: `passwd=`, `"password" :`,
/// `--password `, `-p`, `-u user:`, a URL with a user. A name before a space counts only where it is no prose: `requirepass `.
pub fn secret_pattern() -> String {
    let names = crate::cib::SECRET_WORDS.join("|");
    let named =
        format!(r#"({names})[a-z_-]*("|&quot;|[[][^ ]*[]])? *(=|:[^/])|--[a-z-]*({names})|({SECRET_KEYWORDS}) "#);
    let programs = r#"(redis-cli|snmp(get|walk|set|trap|bulk))[^"]* -[acx]|sqlplus |://[^ ]*hook| sent: "#;
    // A path after `-p` is no password, as in `mkdir -p /srv`.
    format!(r#"{named}|{programs}|[ "(]-(p[^ ]|p +[^ /]|u *[^ ]*:)|(sshpass|ipmitool|fence_)[^"]* -p |://[^ ]*@"#)
}
