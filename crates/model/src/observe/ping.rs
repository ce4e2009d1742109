//! One ping from a node, without privileges.

use super::node_program;
use crate::model::Text;
use crate::wire::Argv;

const PROGRAM: &str = "ping -n -q -c 1 -W 1 -- \"$1\" 2>&1 >/dev/null </dev/null; echo \"$?\"\n";

pub fn ping_argv(host: &str) -> Argv {
    node_program("hatui-ping", PROGRAM).arg(host)
}

/// Whether an answer came, or why no ping was sent; `None`: the program has not run to its end.
pub fn read_ping(output: &[u8]) -> Option<Result<bool, Text>> {
    let output = String::from_utf8_lossy(output);
    let mut lines = output.lines().rev();
    Some(match lines.next()?.parse::<u8>().ok()? {
        0 => Ok(true),
        1 => Ok(false),
        127 => Err(Text::new("ping is not installed")),
        _ => Err(super::messages::public_message(lines.next().unwrap_or("ping has failed"))),
    })
}
