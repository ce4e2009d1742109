//! The ssh configuration for hatui: required options first, then those of the user.

use std::fmt::Write as _;
use std::path::Path;

/// The text of the configuration for `ssh -F`. The first value of an option wins, so the required ones come first: no
/// questions on the terminal, no unknown host keys (also on jump hosts), and detection of dead connections.
///
/// All options are known to ssh 7.4 (EL 7), because ssh exits on an unknown one. `IgnoreUnknown` would override that of the
/// user. `RemoteCommand` is not needed: a master started with `-N` runs no command.
///
/// `options`: from the clusters file. `user`: the user's configuration (`~/.ssh/config`, or another file), which `-F` would
/// replace.
pub fn ssh_config(user: Option<&Path>, options: &[(String, String)]) -> String {
    let mut text = String::from(
        "BatchMode yes\n\
         StrictHostKeyChecking yes\n\
         UpdateHostKeys no\n\
         ConnectTimeout 10\n\
         ServerAliveInterval 3\n\
         ServerAliveCountMax 3\n\
         ForwardAgent no\n\
         ForwardX11 no\n\
         ClearAllForwardings yes\n\
         PermitLocalCommand no\n\
         RequestTTY no\n",
    );
    for (name, value) in options {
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
    fn a_path_cannot_add_lines() {
        let text = ssh_config(Some(Path::new("/x\nProxyCommand evil")), &[]);
        assert!(!text.contains("evil"), "{text}");
    }
}
