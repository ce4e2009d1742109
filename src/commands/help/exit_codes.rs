//! The exit codes of the subcommands, for `--help` and the manual page.

/// An exit code, and what it means for one command.
#[derive(Debug, Clone, Copy)]
pub struct ExitMeaning {
    pub code: u8,
    pub meaning: &'static str,
}

const fn exit(code: u8, meaning: &'static str) -> ExitMeaning {
    ExitMeaning { code, meaning }
}

const DONE: ExitMeaning = exit(0, "Done");
const DONE_OR_NEEDLESS: ExitMeaning = exit(0, "Done, or nothing to do");
const FAILED: ExitMeaning = exit(2, "Refused, failed or cancelled");
const TIMED_OUT: ExitMeaning = exit(2, "The time ran out");
const NO_STATUS: ExitMeaning = exit(3, "The cluster status is unknown");
const NO_RESULT: ExitMeaning = exit(3, "The result or the cluster status is unknown");
const UNREADABLE: ExitMeaning = exit(3, "A machine cannot be read");
const UNCONFIRMED: ExitMeaning = exit(64, "Not confirmed");

/// The exit codes of a subcommand, such as `status` or `provision plan`, without those that all commands have.
pub fn exit_codes(name: &str) -> Vec<ExitMeaning> {
    match name {
        "status" => vec![exit(0, "Healthy"), exit(1, "Degraded"), exit(2, "Critical"), exit(3, "Unknown")],
        "check" => {
            vec![exit(0, "OK"), exit(1, "Warning"), exit(2, "Critical"), exit(3, "Unknown, or any error of hatui")]
        }
        "notify" => vec![
            exit(0, "Ended by a signal, or the test message was delivered"),
            exit(69, "The test message was not delivered"),
        ],
        "plan" => vec![exit(0, "Possible, or nothing to do"), exit(2, "Refused"), NO_STATUS],
        "run" => vec![
            DONE_OR_NEEDLESS,
            exit(1, "Done with warnings"),
            FAILED,
            NO_RESULT,
            exit(4, "Not started, because the cluster changed after the preview"),
            UNCONFIRMED,
        ],
        "what-if" => vec![
            exit(0, "All services keep running; for `reboot`, the answer is yes"),
            exit(1, "Services run or recover, but redundancy is reduced"),
            exit(2, "A service stays down or loses data; for `reboot`, the answer is no"),
            exit(3, "Unknown or interrupted"),
        ],
        "why" => vec![exit(0, "Explained"), exit(3, "The cluster status or the scores are unknown")],
        "logs" => vec![DONE, exit(3, "No node is connected")],
        "history" => vec![DONE, exit(3, "Nothing was found to read, or hatui was interrupted")],
        "config" => vec![DONE, exit(3, "The configuration or a part of it cannot be read")],
        "agents" => vec![DONE, exit(3, "The node does not answer"), exit(64, "No such agent")],
        "rolling" => vec![DONE, exit(2, "Refused or stopped"), exit(3, "The result is unknown"), UNCONFIRMED],
        "wait" => vec![exit(0, "Redundancy is complete"), TIMED_OUT, NO_STATUS],
        "may-go" => vec![exit(0, "The node may leave"), TIMED_OUT, NO_STATUS],
        "drill" => vec![
            exit(0, "Passed"),
            exit(1, "A fault was skipped, or the client could not prove the result"),
            exit(2, "Refused, cancelled, or stopped by an unexpected event"),
            NO_RESULT,
            UNCONFIRMED,
        ],
        "provision plan" | "provision adopt" => vec![
            exit(0, "Nothing to do"),
            exit(1, "The plan has steps, drift or a critical finding"),
            exit(2, "Refused"),
            UNREADABLE,
            exit(64, "The file or the command line is invalid"),
        ],
        "corosync-conf" => vec![DONE, UNREADABLE],
        "provision complete" | "token" | "replace-disk" | "rebuild" => {
            vec![DONE_OR_NEEDLESS, exit(1, "The dry run has steps"), FAILED, UNREADABLE, UNCONFIRMED]
        }
        "provision apply" => vec![
            DONE_OR_NEEDLESS,
            exit(2, "Refused, failed or cancelled, or a critical finding remains"),
            UNREADABLE,
            UNCONFIRMED,
        ],
        "provision test" => vec![
            exit(0, "Passed"),
            exit(1, "Passed with warnings"),
            exit(2, "Failed or cancelled"),
            NO_STATUS,
            UNCONFIRMED,
        ],
        "provision destroy" => vec![DONE_OR_NEEDLESS, FAILED, UNREADABLE, UNCONFIRMED],
        _ => Vec::new(),
    }
}
