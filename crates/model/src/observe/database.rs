//! The question to an instance of a database, and its output → the model's types.

use std::collections::BTreeMap;

use super::is_denied;
use crate::model::Text;
use crate::model::tools::copies::CommitWait;
use crate::model::tools::copies::answers::{GroupMember, InstanceAnswer, ReplayHold, RunningInstance};
use crate::model::tools::outage::stored::{ControlData, ControlState};
use crate::wire::{Argv, Exit};

/// The exit code for missing rights and for a refused login.
const REFUSED: u8 = 77;

/// The exit codes of `timeout`.
const TIMED_OUT: [u8; 2] = [124, 137];

/// How Redis and `MariaDB` begin the refusal of a login or of a command. The exit codes of their clients do not tell.
const REFUSALS: [&str; 6] = ["NOAUTH", "WRONGPASS", "NOPERM", "AUTH failed", "ERROR 1045", "ERROR 1698"];

/// Parts of the messages of PostgreSQL for a failed connection that is no refused login.
const PASSING: [&str; 5] =
    ["too many clients", "connection slots", "database system is", "closed the connection", "terminating connection"];

const CLUSTER_STATE: &str = "Database cluster state";

/// The value of that line. `database.sh` adds `backup`.
fn control_state(value: &str) -> Option<ControlState> {
    match value {
        "in production" | "in crash recovery" | "shutting down" => Some(ControlState::OpenPrimary),
        "shut down" => Some(ControlState::ShutDownPrimary),
        "in archive recovery" => Some(ControlState::OpenReplica),
        "shut down in recovery" => Some(ControlState::ShutDownReplica),
        "backup" => Some(ControlState::Backup),
        _ => None,
    }
}

/// `wanted`: the position of the primary, which a replica gets a moment to reach.
pub fn argv(question: Vec<String>, wanted: u64) -> Argv {
    let shell = Argv::new("env").args(["bash", "--norc", "-s", "hatui-database"]);
    shell.arg(wanted.to_string()).args(question).with_payload(concat!("shift\n", include_str!("database.sh")))
}

pub fn read(exit: &Exit, stdout: &[u8], stderr: &[u8]) -> InstanceAnswer {
    let (output, errors) = (String::from_utf8_lossy(stdout), String::from_utf8_lossy(stderr));
    let mut lines = errors.lines().chain(output.lines()).map(str::trim).filter(|line| !line.is_empty());
    let first = lines.clone().next().unwrap_or("no output");
    // psql names the socket before the cause.
    let message = Text::new(first.rsplit("failed: ").next().unwrap_or(first).trim_start_matches("FATAL:").trim());
    let answer = exit.success().then(|| instance(&output)).flatten();
    match exit {
        _ if lines.any(|line| REFUSALS.iter().any(|start| line.starts_with(start))) => InstanceAnswer::Refused(message),
        Exit::Code(REFUSED) if PASSING.iter().any(|part| errors.contains(part)) => InstanceAnswer::Failed(message),
        Exit::Code(REFUSED) => InstanceAnswer::Refused(message),
        Exit::Code(code) if TIMED_OUT.contains(code) => InstanceAnswer::Failed("no answer in time".into()),
        Exit::Code(1) if errors.starts_with("sudo") && is_denied(stderr) => {
            InstanceAnswer::Refused("that needs root".into())
        }
        Exit::Code(_) => answer.unwrap_or(InstanceAnswer::Failed(message)),
        _ => InstanceAnswer::Failed(exit.to_string().into()),
    }
}

/// The answer to the question `controldata`, which has succeeded.
pub fn read_control(stdout: &[u8]) -> Result<ControlData, Text> {
    let output = String::from_utf8_lossy(stdout);
    let value = |key: &str| output.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(':')).map(str::trim);
    let number = |key: &str| value(key)?.parse::<u32>().ok();
    // A promotion sets only the second one. The checkpoint follows minutes later.
    let timelines = number("Latest checkpoint's TimeLineID").zip(number("Min recovery ending loc's timeline"));
    let timeline = timelines.map(|(checkpoint, recovery)| checkpoint.max(recovery));
    let state = value(CLUSTER_STATE).and_then(control_state);
    let state = state.filter(|state| *state == ControlState::Backup || timeline.is_some());
    // With a wrong checksum, it prints a warning before the values, and succeeds.
    let state = state.filter(|_| value("WARNING").is_none()).ok_or("no valid answer from pg_controldata")?;
    Ok(ControlData {
        state,
        is_running: value("running") == Some("yes"),
        timeline,
        is_locked: value("locked") == Some("yes"),
    })
}

fn instance(output: &str) -> Option<InstanceAnswer> {
    let values = |key: &'static str| output.lines().filter_map(move |line| line.strip_prefix(key)?.strip_prefix(':'));
    let value = |key: &'static str| values(key).next().map(str::trim);
    if let Some(state) = value(CLUSTER_STATE) {
        return Some(match control_state(state)? {
            ControlState::OpenPrimary => InstanceAnswer::Stopped { flaw: Some("it has crashed as the primary") },
            // Somebody may have started it by hand after its crash.
            ControlState::ShutDownPrimary => InstanceAnswer::Failed("it was shut down as a primary".into()),
            ControlState::OpenReplica | ControlState::ShutDownReplica | ControlState::Backup => {
                InstanceAnswer::Stopped { flaw: None }
            }
        });
    }
    if let Some(locked) = value("locked") {
        return Some(InstanceAnswer::Stopped { flaw: (locked == "yes").then_some("its lock file is there") });
    }
    if let Some(state) = value("wsrep_local_state_comment") {
        let queue = value("wsrep_local_recv_queue").unwrap_or("some");
        return Some(InstanceAnswer::Member(GroupMember {
            has_majority: value("wsrep_cluster_status")? == "Primary",
            group_size: value("wsrep_cluster_size")?.parse().ok()?,
            delay: (state != "Synced").then(|| format!("{state}, {queue} writes not applied").into()),
        }));
    }

    let mut own = RunningInstance { is_primary: value("role")? == "master", ..RunningInstance::default() };
    if let Some(offset) = value("master_repl_offset") {
        own.position = offset.parse().ok()?;
        own.is_linked = value("master_link_status") == Some("up");
        own.is_resyncing = value("master_sync_in_progress") == Some("1");
        own.history = value("master_replid").map(Text::new);
        // Redis names no replica, but counts them.
        own.replicas = (value("connected_slaves") == Some("0")).then(BTreeMap::new);
        own.needed = value("needed").unwrap_or("0").parse().ok();
        own.saves = value("saves").map(|saves| saves == "yes");
        own.present = value("min_slaves_good_slaves").unwrap_or("0").parse().ok()?;
        return Some(InstanceAnswer::Running(own));
    }

    own.position = value("position")?.parse().ok()?;
    own.is_linked = value("receiver") == Some("streaming");
    own.unapplied = own.position.saturating_sub(value("replayed").and_then(|at| at.parse().ok()).unwrap_or(u64::MAX));
    if value("paused") == Some("true") {
        own.replay_hold = Some(ReplayHold::Paused);
    } else if value("delay").is_some_and(|delay| delay != "0") {
        own.replay_hold = Some(ReplayHold::Delayed);
    }
    own.awaits_replay = value("synchronous_commit") == Some("remote_apply");
    let needed = match value("synchronous_commit") {
        None | Some("off" | "local") => 0,
        Some(_) => needed_replicas(value("awaited").unwrap_or_default()),
    };
    let (replicas, present) = replicas(values("sender"), needed);
    let needed = (own.is_primary || value("synchronous_commit").is_some()).then_some(needed);
    Some(InstanceAnswer::Running(RunningInstance { replicas: Some(replicas), needed, present, ..own }))
}

/// The number in `synchronous_standby_names`: `ANY 2 (a, b)`, `2 (a, b)`; a plain list needs one.
fn needed_replicas(names: &str) -> usize {
    let number = names.split_once('(').and_then(|(head, _)| head.split_whitespace().last()?.parse().ok());
    number.unwrap_or(usize::from(!names.is_empty()))
}

/// The rows of `pg_stat_replication`: state, `sync_state` and name. A base backup is no replica. Also returns how many confirm commits,
/// because several can have one name.
fn replicas<'a>(rows: impl Iterator<Item = &'a str>, needed: usize) -> (BTreeMap<String, CommitWait>, usize) {
    let fields = rows.filter_map(|row| <[&str; 3]>::try_from(row.splitn(3, ' ').collect::<Vec<_>>()).ok());
    let senders: Vec<[&str; 3]> = fields.filter(|[state, ..]| matches!(*state, "streaming" | "catchup")).collect();
    let voters = senders.iter().filter(|[_, mode, _]| *mode != "async").count();
    let wait_of = |mode: &str| match mode {
        _ if needed == 0 => CommitWait::No,
        "sync" => CommitWait::Yes,
        "quorum" if voters <= needed => CommitWait::Yes,
        "quorum" | "potential" => CommitWait::Perhaps,
        _ => CommitWait::No,
    };
    (senders.iter().map(|[_, mode, name]| (name.to_lowercase(), wait_of(mode))).collect(), voters)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn answer(code: u8, stdout: &str, stderr: &str) -> InstanceAnswer {
        read(&Exit::Code(code), stdout.as_bytes(), stderr.as_bytes())
    }

    fn waits(commit: &str, senders: &str) -> Vec<CommitWait> {
        let answer =
            answer(0, &format!("role:master\nposition:7\nsynchronous_commit:{commit}\nawaited:*\n{senders}"), "");
        answer.as_primary().unwrap().replicas.clone().unwrap().into_values().collect()
    }

    #[test]
    fn commits_wait_only_for_a_copy_that_no_other_can_replace() {
        use CommitWait::{No, Perhaps, Yes};
        assert_eq!(waits("on", "sender:streaming sync a\nsender:streaming potential b\n"), [Yes, Perhaps]);
        assert_eq!(waits("on", "sender:streaming quorum a\nsender:streaming quorum b\n"), [Perhaps, Perhaps]);
        assert_eq!(waits("on", "sender:streaming quorum a\nsender:backup async b\n"), [Yes]);
        assert_eq!(waits("local", "sender:streaming sync a\n"), [No]);
    }

    #[test]
    fn number_of_needed_replicas_is_read_from_each_form() {
        let forms = ["", "*", "a, b", "2 (a, b)", "ANY 2 (*)", "first 3(a,b,c)", "\"odd(name\""];
        assert_eq!(forms.map(needed_replicas), [0, 1, 1, 2, 2, 3, 1]);
    }

    #[test]
    fn timeline_of_a_promotion_counts_before_its_first_checkpoint() {
        let promoted = "Database cluster state:               in production\n\
                        Latest checkpoint's TimeLineID:       2\n\
                        Latest checkpoint's PrevTimeLineID:   1\n\
                        Min recovery ending loc's timeline:   3\n";
        let read = |text: &str| read_control(text.as_bytes()).ok();
        assert_eq!(
            read(promoted),
            Some(ControlData {
                state: ControlState::OpenPrimary,
                is_running: false,
                timeline: Some(3),
                is_locked: false
            })
        );
        let backup = ControlData { state: ControlState::Backup, is_running: false, timeline: None, is_locked: true };
        assert_eq!(read("locked:yes\nDatabase cluster state: backup\n"), Some(backup));
        assert_eq!(read("Database cluster state: in production\n"), None);
        assert_eq!(read(&promoted.replace("in production", "unrecognized status code")), None);
        assert_eq!(
            read(&format!("WARNING: Calculated CRC checksum does not match value stored in file.\n{promoted}")),
            None
        );
    }

    #[test]
    fn refused_login_is_told_from_a_failure() {
        let is_refused = |answer| matches!(answer, InstanceAnswer::Refused(_));
        assert!(is_refused(answer(0, "NOAUTH Authentication required.\n", "")));
        assert!(is_refused(answer(1, "", "sudo: a password is required\n")));
        let peer = "psql: error: connection to server on socket \"/tmp/.s\" failed: FATAL:  Peer authentication failed";
        assert_eq!(answer(77, "", peer), InstanceAnswer::Refused("Peer authentication failed".into()));
        assert!(!is_refused(answer(1, "", "Could not connect to Redis at /run/r.sock: Connection refused\n")));
        assert_eq!(answer(0, "role:slave\n", ""), InstanceAnswer::Failed("role:slave".into()));
    }
}
