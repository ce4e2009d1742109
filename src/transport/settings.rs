//! What ssh makes of a destination, by `ssh -G`.
#![expect(clippy::disallowed_methods, reason = "this starts ssh itself")]

use std::path::Path;
use std::process::Stdio;
use std::sync::Arc;

use super::SshTarget;

/// The settings of ssh for one destination. There are none if ssh refuses its configuration: the login then fails too, and says why.
#[derive(Debug, Clone)]
pub(crate) struct SshSettings(Arc<str>);

impl SshSettings {
    pub(super) async fn of(target: &SshTarget, config_file: &Path) -> Self {
        let mut command = tokio::process::Command::new("ssh");
        command.arg("-G").arg("-F").arg(config_file).args(target.destination());
        let output = command.stdin(Stdio::null()).stderr(Stdio::null()).kill_on_drop(true).output().await;
        Self(String::from_utf8_lossy(&output.map_or_default(|output| output.stdout)).into())
    }

    /// The value of an option, whose name is in lower case.
    pub(crate) fn get(&self, name: &str) -> Option<&str> {
        self.0.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix(' '))
    }

    /// The jump host or the proxy's command, as it is written.
    pub(crate) fn proxy(&self) -> Option<&str> {
        self.get("proxyjump").or_else(|| self.get("proxycommand"))
    }

    /// The jump hosts as they are written, in the form `[USER@]HOST[:PORT]`.
    fn jump_hosts(&self) -> Vec<&str> {
        match (self.get("proxyjump"), self.get("proxycommand")) {
            (Some(hosts), _) => hosts.split(',').collect(),
            (None, Some(command)) => destination_of_ssh(command).into_iter().collect(),
            (None, None) => Vec::new(),
        }
    }
}

/// The most jump hosts that are followed for one node. A configuration can make a host its own jump host.
const MOST_JUMP_HOSTS: usize = 8;

/// The options of ssh that take a value.
const WITH_VALUE: &str = "BbcDEeFIiJLlmOoPpQRSWw";

/// The host of a `ProxyCommand` such as `ssh -W %h:%p bastion`; `None`: it is another program.
fn destination_of_ssh(command: &str) -> Option<&str> {
    let mut words = command.split_whitespace().skip_while(|word| *word == "exec");
    words.next().filter(|program| program.rsplit('/').next() == Some("ssh"))?;
    while let Some(word) = words.next() {
        let Some(letters) = word.strip_prefix('-') else { return Some(word.trim_matches(['\'', '"'])) };
        if letters.find(|letter| WITH_VALUE.contains(letter)).is_some_and(|at| at + 1 == letters.len()) {
            words.next();
        }
    }
    None
}

impl SshTarget {
    /// The jump hosts on the way to this machine, also those of a jump host. No connection is made.
    pub(crate) async fn jump_hosts(&self) -> Vec<Self> {
        let mut found: Vec<Self> = Vec::new();
        let mut open = vec![self.clone()];
        while let Some(target) = open.pop() {
            for written in target.settings().await.jump_hosts() {
                let jump_host = self.with_destination(written);
                let is_known = found.iter().any(|known| known.host == jump_host.host && known.port == jump_host.port);
                if !is_known && found.len() < MOST_JUMP_HOSTS {
                    found.push(jump_host.clone());
                    open.push(jump_host);
                }
            }
        }
        found
    }

    fn with_destination(&self, written: &str) -> Self {
        let written = written.strip_prefix("ssh://").unwrap_or(written);
        let (user, place) = written.rsplit_once('@').map_or((None, written), |(user, place)| (Some(user), place));
        let (host, port) = match place.rsplit_once(':') {
            Some((host, port)) if !host.contains(':') || host.ends_with(']') => (host, port.parse().ok()),
            _ => (place, None),
        };
        let host = host.trim_matches(['[', ']']).to_owned();
        Self { host, user: user.map(str::to_owned), port, options: Arc::clone(&self.options) }
    }
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use super::*;
    use crate::transport::SshOptions;

    #[tokio::test]
    async fn jump_hosts_are_found_in_each_form_and_resolved() {
        let folder = TempFolder::new("jump");
        let config = "Host direct\n  HostName 192.0.2.9\n\
                      Host chain\n  ProxyJump admin@outer:2222,[2001:db8::1]:23\n\
                      Host nested\n  ProxyJump gate\n\
                      Host gate\n  HostName 192.0.2.1\n  ProxyCommand /usr/bin/ssh -q -o BatchMode=yes -W %h:%p root@outer\n\
                      Host other\n  ProxyCommand nc -x proxy:1080 %h %p\n";
        std::fs::write(folder.join("config"), config).unwrap();
        let options = Arc::new(SshOptions::prepare(&folder, Some(&folder.join("config")), &[]).unwrap());
        for (host, expected) in [
            ("direct", &[][..]),
            ("chain", &["outer 2222", "2001:db8::1 23"]),
            ("nested", &["192.0.2.1 22", "outer 22"]),
            ("other", &[]),
        ] {
            let target = SshTarget { host: host.to_owned(), user: None, port: None, options: Arc::clone(&options) };
            let mut found = Vec::new();
            for jump_host in target.jump_hosts().await {
                let settings = jump_host.settings().await;
                found.push(format!("{} {}", settings.get("hostname").unwrap(), settings.get("port").unwrap()));
            }
            assert_eq!(found, expected, "{host}");
        }
    }
}
