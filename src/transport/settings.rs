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
}
