//! `drbdadm` on a node: roles, connections, resync and verify, with the errors of DRBD.

use super::quorum::QuorumOptions;
use super::replication::{SimConnectionState, SimCopy, SimResync};
use super::roles::{DrbdError, Promotion};
use crate::answers::ToolOutput;
use crate::pacemaker::status::Ix;
use crate::world::{SimEvent, World};

/// The commands that change something.
const VERBS: [&str; 15] = [
    "create-md",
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
    "up",
    "down",
];

impl World {
    /// Runs `drbdadm VERB RESOURCE[:PEER]`; `None`: it is a query.
    pub(crate) fn drbdadm(&mut self, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let verb = args.iter().copied().find(|word| VERBS.contains(word))?;
        let mut object = args.iter().copied().rfind(|word| !word.starts_with('-') && *word != verb)?.split(':');
        let name = object.next()?;
        let named_peer = object.next();
        let found = self.disk_named(name).and_then(|index| Some((index, self.disks[index].end(node)?)));
        let Some((index, end)) = found else {
            return Some(ToolOutput::error(format!("'{name}' not defined in your config (for this host).\n"), 1, 8));
        };
        let disk = &self.disks[index];
        let peers: Vec<usize> =
            disk.others(end).filter(|peer| named_peer.is_none_or(|named| disk.spec.nodes[*peer] == named)).collect();
        let discards = args.contains(&"--discard-my-data");
        if args.iter().any(|word| matches!(*word, "-d" | "--dry-run")) {
            let ending = if discards { " --discard-my-data\n" } else { "\n" };
            return Some(ToolOutput::text(self.dry_run(index, &peers, verb).join(ending) + ending, 8));
        }
        let is_up = self.disk(index).copies[end].up;
        let mut result = Ok(());
        match verb {
            "up" | "attach" if is_up => {
                let why = "0: Failure: (124) Device is attached to a disk (use detach first)\n";
                return Some(ToolOutput::error(why, 10, 30));
            }
            "create-md" if is_up => return Some(ToolOutput::error("Device '0' is configured!\n", 20, 30)),
            "create-md" => self.disks[index].copies[end] = SimCopy::blank(node, self.disks[index].copies.len()),
            "up" | "adjust" => self.adjust(index, end),
            "down" => result = self.take_down(index, end),
            "outdate" => result = self.outdate(index, end),
            _ if !is_up => result = Err(DrbdError::Down),
            "connect" => {
                for peer in &peers {
                    let known = &mut self.disks[index].copies[end].peers[*peer];
                    if known.connection == SimConnectionState::StandAlone {
                        known.discards = discards;
                    }
                }
                self.connect(index, end, &peers);
            }
            "disconnect" => result = self.disconnect(index, end, &peers),
            "primary" if args.contains(&"--force") => result = self.promote(index, end, Promotion::Forced),
            "primary" => result = self.promote(index, end, Promotion::ByHand),
            "secondary" => result = self.demote(index, end),
            "pause-sync" | "resume-sync" => self.pause(index, end, &peers, verb == "pause-sync"),
            "verify" => result = peers.iter().try_for_each(|peer| self.verify(index, end, *peer)),
            "invalidate" => result = self.invalidate(index, end),
            // `resize`: the simulated disks have a fixed size.
            _ => {}
        }
        self.drbd_changed(index);
        self.inspect_copies(node);
        let Err(error) = result else { return Some(ToolOutput::text("", 45)) };
        let failed = format!("Command 'drbdsetup {verb} {name}' terminated with exit code {}\n", error.code());
        Some(ToolOutput::error(format!("{name}: {}\n{failed}", error.message()), error.code(), 30))
    }

    /// `sed -i` on the file of a resource: it switches the quorum options off, or restores them.
    pub(crate) fn edit_resource_file(&mut self, node: Ix, args: &[&str]) -> Option<ToolOutput> {
        let [.., script, path] = args else { return None };
        let copies = self.disks.iter_mut().filter(|disk| disk.spec.file() == *path);
        let Some(copy) = copies.flat_map(|disk| &mut disk.copies).find(|copy| copy.node == node) else {
            return Some(ToolOutput::error(format!("sed: can't read {path}: No such file or directory\n"), 2, 5));
        };
        let switches_off = script.contains("off; # hatui-survive: was \\");
        copy.quorum_in_file = if switches_off { QuorumOptions::SwitchedOff } else { QuorumOptions::Configured };
        Some(ToolOutput::text("", 5))
    }

    /// The output of `drbdadm -d`: the commands that it would run.
    fn dry_run(&self, index: usize, peers: &[usize], verb: &str) -> Vec<String> {
        let spec = &self.disks[index].spec;
        let name = &spec.name;
        match verb {
            "primary" | "secondary" | "down" => vec![format!("drbdsetup {verb} {name}")],
            "connect" | "disconnect" => peers.iter().map(|peer| format!("drbdsetup {verb} {name} {peer}")).collect(),
            "invalidate" | "attach" | "resize" => vec![format!("drbdsetup {verb} {}", spec.minor)],
            _ => peers.iter().map(|peer| format!("drbdsetup {verb} {name} {peer} 0")).collect(),
        }
    }

    fn pause(&mut self, index: usize, end: usize, peers: &[usize], on: bool) {
        let disk = &mut self.disks[index];
        for peer in peers {
            disk.copies[end].peers[*peer].paused = on;
        }
        for resync in disk.resyncs.iter_mut().filter(|resync| resync.involves(end)) {
            resync.rate = 0;
        }
        self.soon(120, SimEvent::Resync(index));
    }

    fn verify(&mut self, index: usize, source: usize, target: usize) -> Result<(), DrbdError> {
        let disk = &mut self.disks[index];
        if !disk.connected(source, target) || disk.resync(source, target).is_some() {
            return Err(DrbdError::NeedsConnection);
        }
        let total = disk.spec.size_kib;
        disk.resyncs.push(SimResync { source, target, exchanging: false, verify: true, total, left: total, rate: 0 });
        self.soon(120, SimEvent::Resync(index));
        Ok(())
    }

    fn invalidate(&mut self, index: usize, end: usize) -> Result<(), DrbdError> {
        let disk = &self.disks[index];
        let source = disk.good_copies(end).find(|good| *good != end && !disk.copies[end].primary);
        self.begin_resync(index, source.ok_or(DrbdError::NoGoodData)?, end, u64::MAX);
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use crate::FaultTarget;
    use crate::checks::world::Bench;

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
