//! The cause of an error and the next step, from exit codes and messages of the tools and of ssh.

use crate::model::{
    AccessObstacle, ConnectionError, ConnectionErrorKind, Fix, OUTPUT_CUT, PERMIT, Remedy, Text, argv, fix, shell,
};
use crate::wire::{SudoRefusal, TransportError, UNKNOWN_HOST_KEY};

/// The exit code that a watcher reports for a tool whose output it cut: that of SIGXFSZ.
const OUTPUT_CUT_CODE: i64 = 153;

/// Classifies the failure of a tool by its exit code and error output.
///
/// Exit codes: Pacemaker 2.1 (4 and 77 privileges, 102 not connected), shells and `timeout` (124, 127, 137). Messages:
/// Corosync's `API error 11` (access) and `2` (no daemon).
pub fn tool_error(tool: &str, code: Option<i64>, stderr: &[u8]) -> ConnectionError {
    let message = Text::from_bytes(stderr.trim_ascii());
    let lowercase = message.to_ascii_lowercase();
    let any = |parts: &[&str]| parts.iter().any(|part| lowercase.contains(part));
    let refusals = ["permission denied", "insufficient privileges", "api error 11", "cs_err_access"];
    let denied = matches!(code, Some(4 | 77))
        || any(&refusals)
        || lowercase.contains("operation not permitted")
        || sudo_refused(stderr);
    let kind = match code {
        Some(124 | 137) => ConnectionErrorKind::TimedOut,
        Some(127) => ConnectionErrorKind::Missing,
        _ if denied => ConnectionErrorKind::Denied,
        Some(102) => ConnectionErrorKind::NotRunning,
        _ if any(&[
            "api error 2",
            "cannot initialize cmap",
            "cs_err_library",
            "connection refused",
            "not connected",
        ]) =>
        {
            ConnectionErrorKind::NotRunning
        }
        _ if lowercase.contains("not found") && lowercase.contains("command") => ConnectionErrorKind::Missing,
        _ => ConnectionErrorKind::Failed,
    };
    let is_cut = code == Some(OUTPUT_CUT_CODE);
    let obstacle =
        if is_cut { Some(AccessObstacle::OutputCut) } else { SudoRefusal::of(&message).map(AccessObstacle::Sudo) };
    let cause = if is_cut {
        Text::new(OUTPUT_CUT)
    } else if message.is_empty() {
        Text::from(code.map_or_else(|| format!("{tool} failed"), |code| format!("{tool} failed with exit code {code}")))
    } else {
        message
    };
    ConnectionError { kind, cause, hint: Text::from(tool_hint(tool, kind).to_string()), obstacle }
}

/// Whether this error output is a refusal by sudo, which then did not start the tool.
pub fn sudo_refused(stderr: &[u8]) -> bool {
    SudoRefusal::of(&Text::from_bytes(stderr)).is_some()
}

fn tool_hint(tool: &str, kind: ConnectionErrorKind) -> Fix {
    let pacemaker = tool.starts_with("crm") || tool.starts_with("cib") || tool.starts_with("stonith");
    match kind {
        ConnectionErrorKind::Denied => Fix::advice(PERMIT),
        ConnectionErrorKind::Missing if pacemaker => Fix::advice("install the command line tools of Pacemaker there"),
        ConnectionErrorKind::Missing => Fix::advice("install its package there"),
        ConnectionErrorKind::NotRunning if pacemaker => {
            fix!["if Pacemaker is stopped: ", Remedy::StartCluster, ", or there: `systemctl start pacemaker`"]
        }
        ConnectionErrorKind::NotRunning => fix![Remedy::StartCluster, ", or there: `systemctl start corosync`"],
        ConnectionErrorKind::TimedOut => {
            Fix::advice("check the load and logs of the node: it is overloaded, or a daemon hangs")
        }
        _ => Fix::advice("run the command there by hand"),
    }
}

/// Whether this error output of a tool means that the user may not run it.
pub fn is_denied(stderr: &[u8]) -> bool {
    tool_error("", None, stderr).kind == ConnectionErrorKind::Denied
}

/// The fix to append to an error of `cibadmin` that read the whole configuration; empty if no permission is missing.
pub fn read_permission_hint(output: &[u8]) -> &'static str {
    if is_denied(output) { "; fix: install the rules of `hatui sudoers --preview` on each node" } else { "" }
}

/// What a failed connection to `host` means.
pub fn transport_error(host: &str, error: &TransportError) -> ConnectionError {
    let with = |kind, obstacle, hint: String| ConnectionError {
        kind,
        cause: error.to_string().into(),
        hint: hint.into(),
        obstacle: Some(obstacle),
    };
    match error {
        TransportError::LoginNeeded => with(ConnectionErrorKind::Login, AccessObstacle::LoginNeeded, load_key(host)),
        TransportError::NoFreeSession => {
            let hint = format!("close some of your sessions, or {}", keep_login(host));
            with(ConnectionErrorKind::Login, AccessObstacle::NoFreeSession, hint)
        }
        TransportError::Sudo(refusal) => {
            with(ConnectionErrorKind::Denied, AccessObstacle::Sudo(*refusal), PERMIT.to_owned())
        }
        TransportError::Other(message) => connection_error(host, message),
    }
}

/// Classifies the error of ssh for a failed or lost connection to `host`.
pub fn connection_error(host: &str, stderr: &str) -> ConnectionError {
    let lowercase = stderr.to_ascii_lowercase();
    let any = |parts: &[&str]| parts.iter().any(|part| lowercase.contains(part));
    let log_in = fix!["log in with `", shell!["connect", host], "`"].to_string();
    // First, because the name of the option can contain any of the words below.
    let (kind, hint) = if any(&["bad configuration option"]) {
        (ConnectionErrorKind::Failed, bad_option_hint(&lowercase))
    } else if let Some(name) = changed_host(stderr) {
        let hint = format!("if it was reinstalled, run `{}`, and {log_in}", argv!["ssh-keygen", "-R", name]);
        let cause = format!("the host key of {name} has changed").into();
        return ConnectionError { kind: ConnectionErrorKind::HostKey, cause, hint: hint.into(), obstacle: None };
    } else if any(&["host key", "remote host identification"]) {
        (ConnectionErrorKind::HostKey, log_in)
    } else if any(&["permission denied ("]) {
        (ConnectionErrorKind::Login, load_key(host))
    } else if any(&["closed by unknown port 65535", "proxy", "jump", "stdio forwarding"]) {
        (ConnectionErrorKind::Jump, format!("check the jump host, or {log_in}"))
    } else if any(&["permission denied", "too many authentication", "authentication", "passphrase"]) {
        (ConnectionErrorKind::Login, format!("load the key into ssh-agent, or {log_in}"))
    } else if any(&["could not resolve", "name or service not known", "temporary failure in name"]) {
        (ConnectionErrorKind::Name, "check the name, or add a Host entry to ~/.ssh/config".to_owned())
    } else if any(&["connection refused"]) {
        (ConnectionErrorKind::Unreachable, "check the port: the host is up, but sshd does not answer".to_owned())
    } else if any(&["timed out", "no route", "unreachable", "timeout", "host is down"]) {
        (ConnectionErrorKind::Unreachable, "check the host and the network".to_owned())
    } else if any(&["broken", "closed", "reset", "end of file", "lost", "silent"]) {
        (ConnectionErrorKind::Broken, "hatui connects again automatically".to_owned())
    } else {
        (ConnectionErrorKind::Failed, log_in)
    };
    let obstacle = if kind == ConnectionErrorKind::HostKey && stderr.contains(UNKNOWN_HOST_KEY) {
        Some(AccessObstacle::UnknownHost)
    } else if let Some(refusal) = SudoRefusal::of(stderr) {
        Some(AccessObstacle::Sudo(refusal))
    } else {
        stderr.contains("refused").then_some(AccessObstacle::Refusal)
    };
    ConnectionError { kind, cause: Text::new(stderr.trim()), hint: Text::from(hint), obstacle }
}

/// The name in `known_hosts`, from the end of ssh's long warning.
fn changed_host(stderr: &str) -> Option<&str> {
    let (before, _) = stderr.rsplit_once(" has changed and you have requested strict checking")?;
    before.rsplit(' ').next()
}

fn load_key(address: &str) -> String {
    format!("load the key into ssh-agent, or {}", keep_login(address))
}

fn keep_login(address: &str) -> String {
    fix!["log in on a terminal with `", shell!["connect", address, "--keep", "8h"], "`"].to_string()
}

/// The fix for an option that ssh refuses. ssh names hatui's temporary file, which the user cannot edit.
fn bad_option_hint(stderr: &str) -> String {
    let name = stderr.split_once("bad configuration option: ").and_then(|(_, rest)| rest.split_whitespace().next());
    let option = name.map_or_else(|| "the option".to_owned(), |name| format!("`{name}`"));
    format!("correct {option} under `ssh-options` in the configuration, or in ssh's own (~/.ssh/config)")
}

#[cfg(test)]
mod tests {
    use super::*;

    fn tool(tool: &str, code: i64, stderr: &str) -> ConnectionErrorKind {
        tool_error(tool, Some(code), stderr.as_bytes()).kind
    }

    #[test]
    fn tool_errors_are_classified() {
        assert_eq!(tool("crm_mon", 4, "crm_mon: Permission denied"), ConnectionErrorKind::Denied);
        assert_eq!(tool("crm_mon", 102, "Connection refused"), ConnectionErrorKind::NotRunning);
        assert_eq!(tool("corosync-quorumtool", 1, "Cannot initialize CMAP service"), ConnectionErrorKind::NotRunning);
        let denied = "Could not initialize corosync configuration API error 11";
        assert_eq!(tool("corosync-cfgtool", 1, denied), ConnectionErrorKind::Denied);
        assert_eq!(tool("drbdsetup", 127, ""), ConnectionErrorKind::Missing);
        assert_eq!(tool("crm_mon", 124, ""), ConnectionErrorKind::TimedOut);
        assert_eq!(tool("drbdsetup", 1, "sudo: a password is required"), ConnectionErrorKind::Denied);
        assert!(sudo_refused(b"Sorry, user ops is not allowed to execute '/usr/sbin/stonith_admin' as root on a."));
        assert!(sudo_refused(b"sudo: sorry, you must have a tty to run sudo"));
        // sudo runs the tool after this warning.
        assert!(!sudo_refused(b"sudo: unable to resolve host a: Name or service not known\nPermission denied"));
        assert_eq!(tool("drbdsetup", 20, "something"), ConnectionErrorKind::Failed);
    }

    #[test]
    fn denied_cib_read_suggests_sudoers_rules() {
        assert!(read_permission_hint(b"sudo: a password is required\n").contains("`hatui sudoers --preview`"));
        assert_eq!(read_permission_hint(b"Could not connect: Connection refused"), "");
    }

    #[test]
    fn ssh_errors_are_classified_with_hint() {
        let kind = |stderr| connection_error("alpha", stderr).kind;
        assert_eq!(kind("Host key verification failed."), ConnectionErrorKind::HostKey);
        assert_eq!(
            kind("No ED25519 host key is known for alpha and you have requested strict checking."),
            ConnectionErrorKind::HostKey
        );
        assert_eq!(kind("root@alpha: Permission denied (publickey)."), ConnectionErrorKind::Login);
        assert_eq!(kind("ssh: Could not resolve hostname alpha: Name or service not known"), ConnectionErrorKind::Name);
        assert_eq!(kind("connect to host alpha port 22: Connection refused"), ConnectionErrorKind::Unreachable);
        assert_eq!(kind("connect to host alpha port 22: No route to host"), ConnectionErrorKind::Unreachable);
        assert_eq!(kind("Connection closed by UNKNOWN port 65535"), ConnectionErrorKind::Jump);
        let changed = "@@@\nWARNING: REMOTE HOST IDENTIFICATION HAS CHANGED!\n\
            Host key for [alpha]:23 has changed and you have requested strict checking.\nHost key verification failed.";
        let changed = connection_error("alpha:23", changed);
        assert!(changed.hint.contains("ssh-keygen -R '[alpha]:23'") && !changed.is_unknown_host(), "{changed:?}");
        assert!(connection_error("alpha", "Host key verification failed.").hint.contains("hatui connect alpha"));
    }
}
