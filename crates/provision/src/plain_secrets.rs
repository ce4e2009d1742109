//! The secrets that a cluster file may have as plain text, because release 0.2.0 accepted them so.
//!
//! They are parameters of fence devices: the nodes get them in the CIB and as input of the agent, but no output shows them.

use crate::input::{is_secret, needs_reference};

const HIDDEN: &str = "****";

/// A part of the CIB, its diff, or the input of a fence agent, without these secrets. Each has one parameter in a line.
pub fn without_plain_secrets(text: &str) -> String {
    let lines = text
        .split('\n')
        .map(|line| masked_pair(line).or_else(|| masked_assignment(line)).unwrap_or_else(|| line.to_owned()));
    lines.collect::<Vec<_>>().join("\n")
}

fn is_plain_secret(name: &str) -> bool {
    name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_' || c == '-') && is_secret(name) && !needs_reference(name)
}

/// `<nvpair … name="NAME" value="VALUE"/>`.
fn masked_pair(line: &str) -> Option<String> {
    let (head, rest) = line.split_once("\" value=\"")?;
    let name = head.rsplit_once(" name=\"")?.1;
    let tail = rest.split_once('"').unwrap_or_default().1;
    is_plain_secret(name).then(|| format!("{head}\" value=\"{HIDDEN}\"{tail}"))
}

/// `NAME=VALUE`.
fn masked_assignment(line: &str) -> Option<String> {
    let name = line.split_once('=')?.0;
    is_plain_secret(name).then(|| format!("{name}={HIDDEN}"))
}
