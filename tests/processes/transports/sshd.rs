//! A temporary sshd on loopback.

use std::net::TcpListener;
use std::process::{Child, Command, Stdio};
use std::sync::Arc;

use hatui::transport::{SshOptions, SshTarget, Transport};
use hatui_test_harness::TempFolder;

use super::LIMIT;

/// A temporary sshd with its own keys; stopped on drop.
pub(crate) struct Sshd {
    pub(crate) folder: TempFolder,
    pub(crate) port: u16,
    daemon: Child,
}

pub(crate) fn command(program: &str, arguments: &[&str]) {
    let output = Command::new(program).args(arguments).output().unwrap();
    assert!(output.status.success(), "{program} {arguments:?}: {}", String::from_utf8_lossy(&output.stderr));
}

impl Sshd {
    /// Starts an sshd. `None`: sshd is not installed, and the test is reported as skipped.
    pub(crate) fn start(name: &str) -> Option<Self> {
        Self::start_with(name, "")
    }

    /// Starts an sshd with more lines of configuration, which come first and take precedence.
    pub(crate) fn start_with(name: &str, more: &str) -> Option<Self> {
        if !hatui_test_harness::require_file("/usr/sbin/sshd") {
            return None;
        }
        let folder = TempFolder::new(&format!("sshd-{name}"));
        std::fs::create_dir_all("/run/sshd").unwrap_or_default();
        let at = |file: &str| folder.join(file).to_str().unwrap().to_owned();
        for key in ["host", "user", "stranger"] {
            command("ssh-keygen", &["-q", "-t", "ed25519", "-N", "", "-f", &at(key)]);
        }
        std::fs::copy(at("user.pub"), at("authorized")).unwrap();
        let port = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap().port();
        let config = format!(
            "{more}Port {port}\nListenAddress 127.0.0.1\nHostKey {}\nAuthorizedKeysFile {}\nPidFile none\nUsePAM no\n\
             StrictModes no\nPasswordAuthentication no\nPermitRootLogin yes\nSetEnv SHLVL=5 HATUI_SSHD={}\n",
            at("host"),
            at("authorized"),
            folder.display()
        );
        std::fs::write(at("sshd_config"), config).unwrap();
        let host_key = std::fs::read_to_string(at("host.pub")).unwrap();
        std::fs::write(at("known"), format!("[127.0.0.1]:{port} {host_key}")).unwrap();
        std::fs::write(at("empty"), "").unwrap();
        let daemon = Command::new("/usr/sbin/sshd")
            .args(["-D", "-e", "-f", &at("sshd_config")])
            .stdin(Stdio::null())
            .stdout(Stdio::null())
            .stderr(std::fs::File::create(at("log")).unwrap())
            .spawn()
            .unwrap();
        let sshd = Self { folder, port, daemon };
        let start = std::time::Instant::now();
        while std::net::TcpStream::connect(("127.0.0.1", port)).is_err() {
            assert!(start.elapsed() < LIMIT, "waited {LIMIT:?} for sshd to listen");
        }
        Some(sshd)
    }

    pub(crate) fn transport(&self, key: &str, known: &str) -> Transport {
        self.transport_with(key, known, &[])
    }

    pub(crate) fn transport_with(&self, key: &str, known: &str, options: &[(String, String)]) -> Transport {
        let at = |file: &str| self.folder.join(file).display().to_string();
        let user_config = self.folder.join(format!("config-{key}-{known}"));
        let text = format!("IdentityFile {}\nIdentitiesOnly yes\nUserKnownHostsFile {}\n", at(key), at(known));
        std::fs::write(&user_config, text).unwrap();
        let options =
            SshOptions::prepare(&self.folder.join(format!("c-{key}-{known}")), Some(&user_config), options).unwrap();
        Transport::Ssh(SshTarget {
            host: "127.0.0.1".to_owned(),
            user: None,
            port: Some(self.port),
            options: Arc::new(options),
        })
    }

    /// The sshd with all it started, and their command lines.
    pub(crate) fn processes(&self) -> Vec<(u32, String)> {
        let mut found = vec![(self.daemon.id(), "sshd".to_owned())];
        let mut at = 0;
        while let Some((parent, _)) = found.get(at) {
            let children = std::fs::read_to_string(format!("/proc/{parent}/task/{parent}/children"));
            for child in children.unwrap_or_default().split_whitespace().map(|child| child.parse().unwrap()) {
                let line = std::fs::read(format!("/proc/{child}/cmdline")).unwrap_or_default();
                found.push((child, String::from_utf8_lossy(&line).replace('\0', " ")));
            }
            at += 1;
        }
        found
    }

    pub(crate) fn signal(&self, signal: &str) {
        let pids = self.processes().into_iter().map(|(pid, _)| pid.to_string());
        let _ = hatui_test_harness::kill_command().arg(signal).args(pids).stderr(Stdio::null()).status();
    }

    pub(crate) fn signal_daemon(&self, signal: &str) {
        command("kill", &[signal, &self.daemon.id().to_string()]);
    }

    /// Ends every session, not the daemon.
    pub(crate) fn break_connections(&self) {
        let sessions =
            self.processes().into_iter().filter(|(pid, line)| *pid != self.daemon.id() && line.starts_with("sshd"));
        let _ = hatui_test_harness::kill_command().arg("-KILL").args(sessions.map(|(pid, _)| pid.to_string())).status();
    }

    /// The running programs that were started over this sshd, also orphaned ones.
    pub(crate) fn programs(&self) -> usize {
        started_with(&format!("HATUI_SSHD={}\0", self.folder.display()))
    }

    /// The running ssh masters of this test.
    pub(crate) fn masters(&self) -> usize {
        processes_with(self.folder.to_str().unwrap())
            .iter()
            .filter(|line| line.starts_with("ssh") && !line.starts_with("sshd"))
            .count()
    }
}

impl Drop for Sshd {
    fn drop(&mut self) {
        self.signal("-KILL");
        let _ = self.daemon.wait();
    }
}

/// The number of running processes with `marker` in their environment.
pub(crate) fn started_with(marker: &str) -> usize {
    let environments = std::fs::read_dir("/proc").unwrap().flatten().map(|entry| entry.path().join("environ"));
    let found = environments.filter_map(|path| std::fs::read(path).ok());
    found.filter(|all| String::from_utf8_lossy(all).contains(marker)).count()
}

/// The command lines of running processes with `marker`; zombies have none.
pub(crate) fn processes_with(marker: &str) -> Vec<String> {
    let mut found = Vec::new();
    for entry in std::fs::read_dir("/proc").unwrap().flatten() {
        let line = std::fs::read(entry.path().join("cmdline")).unwrap_or_default();
        let line = String::from_utf8_lossy(&line).replace('\0', " ");
        if line.contains(marker) {
            found.push(line);
        }
    }
    found
}
