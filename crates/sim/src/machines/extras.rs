//! Optional parts of a cluster: a qdevice, SBD, a DRBD module from source.

use super::machine::SimMachine;
use super::{CommandOutput, SimulatedMachines};

const CLIENT: &str = "/etc/corosync/qdevice/net/nssdb";

impl SimMachine {
    /// `corosync-qdevice-net-certutil` and `corosync-qnetd-certutil`. A certificate fits only the request that it was made for.
    pub(super) fn certutil(&mut self, args: &[&str]) -> CommandOutput {
        let (database, request) = (format!("{CLIENT}/cert9.db"), format!("{CLIENT}/qdevice-net-node.crq"));
        let exists = self.files.contains_key(&database);
        let (path, text) = match args {
            ["-i", "-c", file] if !exists && self.text(file) == "authority" => (database, String::new()),
            ["-r", "-n", _] if exists => (request, format!("request of {}", self.name)),
            ["-s", "-c", file, "-n", name] => {
                (format!("/etc/corosync/qnetd/nssdb/cluster-{name}.crt"), format!("signed {}", self.text(file)))
            }
            ["-M", "-c", file] if self.text(file) == format!("signed {}", self.text(&request)) => {
                (database, "signed".to_owned())
            }
            _ => return CommandOutput::failed(1, "certutil: wrong certificate, or wrong state of the database\n"),
        };
        self.put(&path, 0o640, text.as_bytes());
        CommandOutput::ok("", 1)
    }
}

impl SimulatedMachines {
    /// Whether the qdevice of a machine has a vote.
    pub(super) fn has_vote(&self, at: usize) -> bool {
        let machine = &self.machines[at];
        machine.runs("corosync-qdevice.service")
            && machine.text(&format!("{CLIENT}/cert9.db")) == "signed"
            && self.machines.iter().any(|server| server.runs("corosync-qnetd.service"))
    }

    /// `sbd -d DISK create`.
    pub(super) fn create_sbd(&mut self, at: usize, path: &str) -> CommandOutput {
        let Some(index) = self.machines[at].disk(path) else {
            return CommandOutput::failed(1, "sbd: Opening device failed\n");
        };
        self.overwrite(at, index);
        for disk in self.machines.iter_mut().flat_map(|machine| &mut machine.disks).filter(|disk| disk.link == path) {
            disk.signatures = vec!["sbd".to_owned()];
        }
        CommandOutput::ok("", 1)
    }

    /// `/etc/hatui/drbd-module`.
    pub(super) fn module(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        if let [verb @ ("convert" | "check"), path] = *args {
            let machine = &self.machines[at];
            let data = machine.disk(path).and_then(|disk| machine.disks[disk].data.as_ref());
            let is_ahead = data.is_some_and(|data| self.is_ahead(data));
            if verb == "check" {
                return CommandOutput::failed(u8::from(is_ahead), "");
            }
            self.check_erasing(at, path);
            if is_ahead {
                self.record_violation(5, format!("{path}: the conversion loses the record of what another copy lacks"));
            }
        }
        let machine = &mut self.machines[at];
        let has = |package: &str| machine.packages.contains(package);
        match *args {
            ["git" | "tarball", version, ..] if has("git") || has("curl") => {
                machine.folders.insert(version.to_owned());
            }
            ["download", "9.2.12", "drbd-dkms"] => {}
            ["build", ..] if !has("libc6-dev") => {
                return CommandOutput::failed(1, "fatal error: stdio.h: No such file or directory\n");
            }
            ["build", version, kernel]
                if has("dkms") && has(&format!("linux-headers-{kernel}")) && machine.folders.contains(version) =>
            {
                machine.folders.insert(format!("{version}/{kernel}"));
            }
            ["install", version, kernel] if machine.folders.contains(&format!("{version}/{kernel}")) => {
                version.clone_into(&mut machine.built);
            }
            ["load", _] if machine.replicas.is_empty() => machine.module.clone_from(&machine.built),
            ["convert", path] => {
                let data = machine.disk(path).and_then(|disk| machine.disks[disk].data.as_mut());
                let Some(data) = data.filter(|data| !data.is_drbd_9) else {
                    return CommandOutput::failed(255, "No valid meta data found\n");
                };
                data.is_drbd_9 = true;
            }
            _ => {
                return CommandOutput::failed(
                    1,
                    format!("drbd-module {}: a tool is missing, or the module is in use\n", args.join(" ")),
                );
            }
        }
        CommandOutput::ok("", 5)
    }
}
