//! `drbdadm` on a node: roles, connections, resync and verify, with the errors of DRBD.

use super::answers::ToolOutput;
use super::replication::{SimConnectionState, SimDiskState, SimResync};
use super::status::{Ix, SimRole};
use super::world::{SimEvent, World};

/// Why DRBD refuses something, and its exit code.
type DrbdError = (&'static str, u8);

const NO_GOOD_DATA: DrbdError = ("(-2) Need access to UpToDate data", 17);

impl World {
    /// Runs `drbdadm VERB RESOURCE`; `None`: it is a query.
    pub(super) fn drbdadm(&mut self, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let verbs = [
            "connect",
            "disconnect",
            "primary",
            "secondary",
            "pause-sync",
            "resume-sync",
            "verify",
            "invalidate",
            "attach",
            "resize",
            "adjust",
            "outdate",
        ];
        let verb = args.iter().copied().find(|word| verbs.contains(word))?;
        let name = args.iter().copied().rfind(|word| !word.starts_with('-') && *word != verb)?;
        let found = self.disk_named(name).and_then(|index| Some((index, self.disks[index].end(node)?)));
        let Some((index, end)) = found else {
            return Some(ToolOutput::error(format!("'{name}' not defined in your config (for this host).\n"), 1, 8));
        };
        if args.iter().any(|word| matches!(*word, "-d" | "--dry-run")) {
            let discards = if args.contains(&"--discard-my-data") { " --discard-my-data" } else { "" };
            let out = self.dry_run(index, end, verb, name);
            return Some(ToolOutput::text(format!("{}{discards}\n", out.trim_end()), 8));
        }
        self.disk(index);
        let refusal = match verb {
            "connect" => {
                self.connect(index, end, args.contains(&"--discard-my-data"));
                None
            }
            "disconnect" => {
                self.disconnect(index, end);
                None
            }
            "adjust" | "outdate" | "primary" => {
                let copy = &mut self.disks[index].copies[end];
                copy.up |= verb == "adjust";
                copy.data = match copy.data {
                    SimDiskState::UpToDate if verb == "outdate" => SimDiskState::Outdated,
                    SimDiskState::Outdated if args.contains(&"--force") => SimDiskState::UpToDate,
                    unchanged => unchanged,
                };
                if verb == "primary" { self.promote(index, end) } else { None }
            }
            "secondary" => self.demote(index, end),
            "pause-sync" | "resume-sync" => {
                self.pause(index, end, verb == "pause-sync");
                None
            }
            "verify" => self.verify(index, end),
            "attach" => {
                let why = "0: Failure: (124) Device is attached to a disk (use detach first)\n";
                return Some(ToolOutput::error(why, 10, 30));
            }
            // The simulated disks have a fixed size.
            "resize" => None,
            _ => self.invalidate(index, end),
        };
        self.drbd_changed(index);
        let Some((why, code)) = refusal else { return Some(ToolOutput::text("", 45)) };
        let failed = format!("Command 'drbdsetup {verb} {name}' terminated with exit code {code}\n");
        Some(ToolOutput::error(format!("{name}: State change failed: {why}\n{failed}"), code, 30))
    }

    /// The output of `drbdadm -d`: the commands that it would run.
    fn dry_run(&self, index: usize, end: usize, verb: &str, name: &str) -> String {
        match verb {
            "primary" | "secondary" => format!("drbdsetup {verb} {name}\n"),
            "connect" | "disconnect" => format!("drbdsetup {verb} {name} {}\n", 1 - end),
            "invalidate" | "attach" | "resize" => format!("drbdsetup {verb} {}\n", self.disks[index].spec.minor),
            _ => format!("drbdsetup {verb} {name} {} 0\n", 1 - end),
        }
    }

    fn connect(&mut self, index: usize, end: usize, discards: bool) {
        let copy = &mut self.disks[index].copies[end];
        if copy.connection == SimConnectionState::StandAlone {
            copy.connection = SimConnectionState::Connecting;
            copy.discards = discards;
            self.soon(900, SimEvent::DrbdConnect(index));
        }
    }

    fn promote(&mut self, index: usize, end: usize) -> Option<DrbdError> {
        let generation = self.next_id();
        let disk = &mut self.disks[index];
        let connected = disk.connected();
        if connected && disk.copies[1 - end].primary {
            return Some(("(-1) Multiple primaries not allowed by config", 11));
        }
        if disk.copies[end].data != SimDiskState::UpToDate {
            return Some(NO_GOOD_DATA);
        }
        if !disk.copies[end].primary && !connected {
            disk.diverge(end, generation);
        }
        disk.copies[end].primary = true;
        None
    }

    /// Demotes one end. Fails if a file system on the device is mounted.
    fn demote(&mut self, index: usize, end: usize) -> Option<DrbdError> {
        let device = format!("/dev/drbd{}", self.disks[index].spec.minor);
        let copy = &mut self.disks[index].copies[end];
        let running = &self.machines[copy.node].lrm;
        let mut mounts =
            self.scenario.configuration.primitives().filter(|(_, primitive)| primitive.pair("device") == Some(&device));
        if mounts.any(|(_, mount)| running.get(mount.id()).is_some_and(|instance| instance.role != SimRole::Stopped)) {
            return Some(("(-12) Device is held open by someone", 11));
        }
        copy.primary = false;
        None
    }

    fn pause(&mut self, index: usize, end: usize, on: bool) {
        let disk = &mut self.disks[index];
        disk.paused[end] = on;
        if let Some(resync) = disk.resync.as_mut() {
            resync.rate = 0;
        }
        self.soon(120, SimEvent::Resync(index));
    }

    fn verify(&mut self, index: usize, end: usize) -> Option<DrbdError> {
        let disk = &mut self.disks[index];
        if !disk.connected() || disk.resync.is_some() {
            return Some(("(-15) Need a connection to start verify or resync", 11));
        }
        let total = disk.spec.size_kib;
        disk.resync = Some(SimResync { source: end, exchanging: false, verify: true, total, left: total, rate: 0 });
        self.soon(120, SimEvent::Resync(index));
        None
    }

    fn invalidate(&mut self, index: usize, end: usize) -> Option<DrbdError> {
        let disk = &mut self.disks[index];
        if disk.copies[end].primary || !disk.connected() || disk.copies[1 - end].data != SimDiskState::UpToDate {
            return Some(NO_GOOD_DATA);
        }
        disk.copies[end].data = SimDiskState::Outdated;
        self.begin_resync(index, 1 - end, u64::MAX);
        None
    }
}

#[cfg(test)]
mod tests {
    use crate::sim::FaultTarget;
    use crate::sim::tests::Bench;

    /// The states on a node, without the counters.
    fn status(bench: &mut Bench) -> String {
        let text = bench.run("ha-node-1", &["drbdsetup", "events2", "--now"]).0;
        text.split(' ').filter(|word| !word.contains(|c: char| c.is_ascii_digit())).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn discard_my_data_resolves_split_brain() {
        let mut bench = Bench::new("two-nodes", 1);
        bench.wait(20_000);
        bench.inject_fault(FaultTarget::Data(0));
        bench.wait(2000);
        // Without `--discard-my-data`, the connection becomes StandAlone again.
        for node in ["ha-node-2", "ha-node-1"] {
            bench.run(node, &["drbdadm", "connect", "store"]);
        }
        bench.wait(3000);
        let text = status(&mut bench);
        assert!(text.contains("StandAlone"), "{text}");
        bench.run("ha-node-2", &["drbdadm", "secondary", "store"]);
        bench.run("ha-node-2", &["drbdadm", "connect", "--discard-my-data", "store"]);
        bench.run("ha-node-1", &["drbdadm", "connect", "store"]);
        bench.wait(3000);
        let text = status(&mut bench);
        assert!(!text.contains("StandAlone") && !text.contains("Connecting"), "{text}");
    }

    #[test]
    fn dry_run_prints_command_and_changes_nothing() {
        let mut bench = Bench::new("two-nodes", 1);
        bench.wait(20_000);
        let before = status(&mut bench);
        assert!(before.contains("UpToDate"), "{before}");
        for (verb, expected) in [
            ("invalidate", "drbdsetup invalidate "),
            ("disconnect", "drbdsetup disconnect store 1\n"),
            ("verify", "drbdsetup verify store 1 0\n"),
            ("pause-sync", "drbdsetup pause-sync store 1 0\n"),
            ("secondary", "drbdsetup secondary store\n"),
        ] {
            let (output, _) = bench.run("ha-node-1", &["drbdadm", "-d", verb, "store"]);
            assert!(output.starts_with(expected), "{verb}: {output}");
            assert_eq!(status(&mut bench), before, "{verb}");
        }
    }
}
