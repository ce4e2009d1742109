//! The ssh configuration for hatui: required options first, then those of the user.

use core::time::Duration;
use std::fmt::Write as _;
use std::path::Path;

use jiff::{Span, SpanRelativeTo};

/// The options that nothing overrides: no questions on the terminal, no unknown host keys (also on jump hosts), no
/// forwarding.
const REQUIRED: [(&str, &str); 8] = [
    ("BatchMode", "yes"),
    ("StrictHostKeyChecking", "yes"),
    ("UpdateHostKeys", "no"),
    ("ForwardAgent", "no"),
    ("ForwardX11", "no"),
    ("ClearAllForwardings", "yes"),
    ("PermitLocalCommand", "no"),
    ("RequestTTY", "no"),
];

/// The options that the command line of the master sets. A `ControlPath` still names a connection to borrow.
const OF_MASTER: [&str; 2] = ["ControlMaster", "ControlPersist"];

/// The detection of dead connections. Only `ssh-options` overrides it.
const TIMEOUTS: [(&str, &str); 3] =
    [("ConnectTimeout", "10"), ("ServerAliveInterval", "3"), ("ServerAliveCountMax", "3")];

/// What counts as `ConnectTimeout` if that is off: longer than the timeout of TCP.
const NO_CONNECT_TIMEOUT: Duration = Duration::from_mins(10);

/// The text of the configuration for `ssh -F`. The first value of an option wins, so the order is: the required options,
/// `options`, hatui's timeouts, the files of the user and the system.
///
/// All options are known to ssh 7.4 (EL 7), because ssh exits on an unknown one. `IgnoreUnknown` would override that of the
/// user. `RemoteCommand` is not needed: a master started with `-N` runs no command.
///
/// `options`: from `clusters.toml`. `user`: the user's configuration (`~/.ssh/config`, or another file), which `-F` would
/// replace.
pub(crate) fn ssh_config(user: Option<&Path>, options: &[(String, String)]) -> String {
    let mut text = String::new();
    let configured = options.iter().map(|(name, value)| (name.as_str(), value.as_str()));
    for (name, value) in REQUIRED.into_iter().chain(configured).chain(TIMEOUTS) {
        if !name.contains(char::is_whitespace) && !value.contains('\n') {
            let _ = writeln!(text, "{name} {value}");
        }
    }
    for path in user.into_iter().chain([Path::new("/etc/ssh/ssh_config")]) {
        // A path in quotes may contain anything but a quote.
        let path = path.to_string_lossy();
        if !path.contains(['"', '\n']) {
            let _ = writeln!(text, "Include \"{path}\"");
        }
    }
    text
}

/// That configuration for a login that asks once for each secret. The user's own `BatchMode` counts then. `host_keys` is the value of
/// `StrictHostKeyChecking`; `None`: the user's own.
pub(super) fn with_prompts(config: &str, host_keys: Option<&str>) -> String {
    let checking = host_keys.map_or_default(|value| format!("StrictHostKeyChecking {value}\n"));
    let config = config.replacen("BatchMode yes\n", "NumberOfPasswordPrompts 1\n", 1);
    config.replacen("StrictHostKeyChecking yes\n", &checking, 1)
}

/// Whether hatui overrides this entry of `ssh-options` with another value.
pub(crate) fn is_overridden(name: &str, value: &str) -> bool {
    let differs =
        |(required, own): &(&str, &str)| name.eq_ignore_ascii_case(required) && !value.eq_ignore_ascii_case(own);
    REQUIRED.iter().any(differs) || OF_MASTER.iter().any(|own| name.eq_ignore_ascii_case(own))
}

/// The `ConnectTimeout` in `options`; `None`: it has none that is a time.
pub(super) fn connect_timeout(options: &[(String, String)]) -> Option<Duration> {
    let (_, value) = options.iter().find(|(name, _)| name.eq_ignore_ascii_case("ConnectTimeout"))?;
    let seconds = seconds(value.trim().trim_matches('"'))?;
    Some(if seconds == 0 { NO_CONNECT_TIMEOUT } else { Duration::from_secs(seconds) })
}

/// Parses a time of `sshd_config(5)`, such as `90` or `1m30s`.
fn seconds(time: &str) -> Option<u64> {
    let last_unit = if time.ends_with(char::is_numeric) { "s" } else { "" };
    let span: Span = format!("{}{last_unit}", time.to_ascii_lowercase()).parse().ok()?;
    span.to_duration(SpanRelativeTo::days_are_24_hours()).ok()?.as_secs().try_into().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn required_options_precede_user_options() {
        let text =
            ssh_config(Some(Path::new("/home/me/.ssh/config")), &[("ProxyJump".to_owned(), "bastion".to_owned())]);
        let batch = text.find("BatchMode yes");
        let include = text.find("Include \"/home/me/.ssh/config\"");
        assert!(batch < include && batch.is_some(), "{text}");
        assert!(text.contains("StrictHostKeyChecking yes"));
        assert!(batch < text.find("ProxyJump bastion\n") && text.find("ProxyJump bastion\n") < include, "{text}");
    }

    #[test]
    fn config_omits_newer_options_and_ignore_unknown() {
        let text = ssh_config(None, &[]);
        for newer in ["RemoteCommand", "SessionType", "StdinNull", "ForkAfterAuthentication", "IgnoreUnknown"] {
            assert!(!text.contains(newer), "{text}");
        }
    }

    #[test]
    fn times_of_ssh_are_read_in_each_form() {
        assert_eq!(["90", "90s", "1m30s", "1M30"].map(seconds), [Some(90); 4]);
        assert_eq!(["1h30m", "1d", "1w"].map(seconds), [5400, 86_400, 604_800].map(Some));
        assert_eq!(["none", "-1"].map(seconds), [None; 2]);
    }

    #[test]
    fn a_path_cannot_add_lines() {
        let text = ssh_config(Some(Path::new("/x\nProxyCommand evil")), &[]);
        assert!(!text.contains("evil"), "{text}");
    }
}
