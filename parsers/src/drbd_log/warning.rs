//! Which messages of DRBD are warnings. A log file does not keep the level of a kernel message, so the text decides.

/// Parts of the messages that DRBD logs as a warning or worse, in lower case, separated by `|`.
const TROUBLES: &str = "!|fail|error|err=|cannot|can not|can only|could not|couldn't|unable|unexpected|expect|invalid|\
    assert|bug|fixme|refus|reject|wrong|incompatible|unsupported|not supported|not allowed|not found|mismatch|not match|\
    differen|too small|too big|too large|too long|too high|timeout|timed out|expired|ko-count|broken|violating|ignor|\
    concurrent writes|discard younger|discarding network|held open|unclean|negdreply|negrsdreply|bogus|full sync|\
    more recent data|outdating myself|presented|without access|revers|truncat|clipped|abort|forced|overflow|unhandled|\
    unknown|not fencing|not sending|to resolve this|corrupt|declined|have no access";

/// The beginnings of messages that have such a part, but accompany a change of a state or another warning.
const COMPANIONS: [&str; 9] = [
    "Preparing ",
    "Aborting remote state change",
    "Aborting cluster-wide state change",
    "Failed: ",
    "Failed to initiate connection",
    "connect failed",
    "Forced to consider peers",
    "uuid_compare()",
    "Writing the whole bitmap",
];

pub(super) fn is_warning(message: &str) -> bool {
    if let Some(command) = message.strip_prefix("helper command: ") {
        let is_emergency = [" pri-", " local-io-error"].iter().any(|handler| command.contains(handler));
        return has_handler_failed(command) || is_emergency && !command.contains(" exit code ");
    }
    let lower = message.to_ascii_lowercase();
    TROUBLES.split('|').any(|part| lower.contains(part)) && !COMPANIONS.iter().any(|start| message.starts_with(start))
}

/// The handler `fence-peer` answers with its exit code, and DRBD logs a bad one itself. `unfence-peer` fails at each first
/// connection outside a cluster.
fn has_handler_failed(command: &str) -> bool {
    let code = command.split_once(" exit code ").map(|(_, code)| code);
    code.is_some_and(|code| !code.starts_with('0')) && !command.contains("fence-peer")
}
