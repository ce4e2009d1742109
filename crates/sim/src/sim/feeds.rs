//! The frames of a watcher, by feed. Only changed ones are sent.

use super::answers::{self, drbd};
use super::pacemaker::status::Ix;
use super::watcher::{FeedKind, STARTUP_DELAY, Watch};
use super::world::World;
use crate::wire::{Argv, Stamp};

impl FeedKind {
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Pacemaker => "pacemaker",
            Self::Corosync => "corosync",
            Self::Drbd => "drbd",
        }
    }
}

/// A document without the lines that always differ.
fn without_volatile_lines(payload: &[u8]) -> Vec<u8> {
    let is_stable = |line: &&[u8]| {
        let rest = line.trim_ascii_start();
        !rest.starts_with(b"<last_update") && !rest.starts_with(b"<pacemakerd") && !rest.starts_with(b"Date:")
    };
    payload.split_inclusive(|byte| *byte == b'\n').filter(is_stable).collect::<Vec<_>>().concat()
}

impl Watch {
    /// The watcher that a command starts; `None` if it is another command.
    pub(super) fn from_argv(argv: &Argv, now: Stamp) -> Option<Self> {
        let mut args = argv.as_slice().iter().skip_while(|word| *word != "hatui-watch").skip(1);
        let (nonce, feed) = (args.next()?.clone(), args.next()?);
        let feeds = [FeedKind::Pacemaker, FeedKind::Corosync, FeedKind::Drbd];
        let feed = feeds.into_iter().find(|known| known.name() == feed)?;
        let headers_only = args.nth(1).is_some_and(|pace| pace == "header");
        Some(Self { nonce, feed, headers_only, last_input_at: now, ready: now + STARTUP_DELAY, ..Self::default() })
    }

    pub(super) fn frame(&self, kind: &str, keys: &str, payload: Option<&[u8]>) -> Vec<u8> {
        let space = if keys.is_empty() { "" } else { " " };
        let head = format!("@hatui {} {kind}{space}{keys}", self.nonce);
        match payload {
            None => format!("{head}\n").into_bytes(),
            Some(payload) => [format!("{head} bytes={}\n", payload.len()).as_bytes(), payload, b"\n"].concat(),
        }
    }

    /// A frame with the output of a tool, if it changed. A tool that fails without output is reported as
    /// `fail`, once, and as `ok` when it works again.
    fn report(&mut self, (world, node): (&World, Ix), kind: &'static str, tool: &str, args: &[&str]) -> Vec<u8> {
        let answer = answers::answer(world, node, tool, args);
        if answer.code != 0 && answer.out.is_empty() {
            self.sent.remove(kind);
            if self.failing.insert(kind, answer.code) == Some(answer.code) {
                return Vec::new();
            }
            return self.frame("fail", &format!("tool={tool} kind={kind} rc={}", answer.code), Some(&answer.err));
        }
        let mut text = Vec::new();
        if self.failing.remove(kind).is_some() {
            text = self.frame("ok", &format!("tool={tool} kind={kind}"), None);
        }
        let mut stable = without_volatile_lines(&answer.out);
        stable.push(answer.code);
        if self.sent.get(kind) != Some(&stable) {
            self.sent.insert(kind, stable);
            let spent = if kind == "document" { format!(" ms={}", answer.ms) } else { String::new() };
            text.extend(self.frame(kind, &format!("rc={}{spent}", answer.code), Some(&answer.out)));
        }
        text
    }

    pub(super) fn poll_pacemaker(&mut self, world: &World, node: Ix) -> Vec<u8> {
        let (source, machine) = ((world, node), &world.machines[node]);
        let (epoch, updates) =
            world.partition_of(node).map_or((0, 0), |partition| (partition.loads, partition.updates));
        let state = Some((machine.partition, epoch, updates, machine.pacemaker));
        // `crm_mon` prints the first change at once, and the next ones 2 s later.
        let is_resting = self.listens && self.printed_at.is_some_and(|at| world.now.since(at).as_secs() < 2);
        if is_resting || core::mem::replace(&mut self.last_state, state) == state {
            return Vec::new();
        }
        self.printed_at = Some(world.now);
        let mut text = self.report(source, "cib", "cibadmin", &["-Q", "-n"]);
        if !self.headers_only {
            text.extend(self.last_cib(world, node).unwrap_or_default());
            let args = ["-1", "--output-as=xml", "-r", "-R", "--fence-history=3"];
            text.extend(self.report(source, "document", "crm_mon", &args));
        }
        let epoch = Some((machine.partition.filter(|_| machine.pacemaker), epoch));
        if core::mem::replace(&mut self.epoch, epoch) != epoch {
            for (kind, scope) in [("constraints", "constraints"), ("options", "crm_config"), ("attributes", "nodes")] {
                text.extend(self.report(source, kind, "cibadmin", &["-Q", "-o", scope]));
            }
        }
        text
    }

    /// The frame with the CIB file of a node on which Pacemaker does not run.
    fn last_cib(&self, world: &World, node: Ix) -> Option<Vec<u8>> {
        let file = world.cib_files[node].as_ref().filter(|_| !world.machines[node].pacemaker)?;
        let cib = world.stored_cib(node)?;
        let mark = if file.configuration.option("hatui-stopped").is_some() { "yes" } else { "no" };
        let version = format!("admin_epoch={} epoch={}", cib.get("admin_epoch")?, cib.get("epoch")?);
        Some(self.frame("stopped", &format!("{version} mark={mark} written={}", file.change.at.secs()), None))
    }

    pub(super) fn poll_corosync(&mut self, world: &World, node: Ix) -> Vec<u8> {
        let (source, machine) = ((world, node), &world.machines[node]);
        let mut text = Vec::new();
        let state = Some((machine.partition, world.corosync_changes, 0, machine.corosync));
        if core::mem::replace(&mut self.last_state, state) != state {
            text.extend(self.report(source, "quorum", "corosync-quorumtool", &["-s"]));
            text.extend(self.report(source, "links", "corosync-cfgtool", &["-s"]));
            text.extend(self.report(source, "reach", "corosync-cfgtool", &["-n"]));
        }
        let due = |last: Option<Stamp>, ms| last.is_none_or(|at| world.now.since(at).as_millis() >= ms);
        if due(self.latency_at, 4990) {
            self.latency_at = Some(world.now);
            text.extend(self.report(source, "latency", "corosync-cmapctl", &["-m", "stats", "stats.knet."]));
        }
        let disks = answers::machine::disks(world, node).into_bytes();
        if self.sent.insert("fill", disks.clone()) != Some(disks.clone()) {
            text.extend(self.frame("fill", "rc=0", Some(&disks)));
        }
        let usage = answers::machine::usage(world, node);
        if self.sent.insert("machine", usage.clone().into_bytes()) != Some(usage.clone().into_bytes()) {
            text.extend(self.frame("machine", &usage, None));
        }
        if due(self.clock_at, 59_990) {
            self.clock_at = Some(world.now);
            // The first ones are sent with `hello`.
            let policies = answers::drbd_config::policies(world, node).into_bytes();
            if self.sent.insert("policies", policies.clone()).is_some_and(|sent| sent != policies) {
                text.extend(self.frame("policies", "rc=0", Some(&policies)));
            }
            text.extend(self.frame("clock", &format!("s={}", world.now.secs()), None));
            let snapshots =
                world.disks.iter().filter_map(|disk| Some(&disk.copies[disk.end(node)?].snapshots)).flatten();
            let snapshots = snapshots.cloned().collect::<Vec<_>>().join("\n").into_bytes();
            if self.sent.insert("snapshots", snapshots.clone()).unwrap_or_default() != snapshots {
                text.extend(self.frame("snapshots", "rc=0", Some(&snapshots)));
            }
        }
        text
    }

    pub(super) fn poll_drbd(&mut self, world: &mut World, node: Ix) -> Vec<u8> {
        (0..world.disks.len()).for_each(|index| world.disks[index].account(world.now));
        let objects = drbd::objects(world, node);
        let has_disk = world.disks.iter().any(|disk| disk.end(node).is_some());
        let is_due = core::mem::take(&mut self.wants_statistics);
        let with_statistics = is_due && !world.scenario.drbd_84;
        let text = match &self.objects {
            _ if !has_disk => String::new(),
            None => drbd::dump(&objects),
            Some(before) => drbd::changes(before, &objects, with_statistics),
        };
        if with_statistics || !text.is_empty() || self.objects.is_none() {
            self.objects = Some(objects);
        }
        let mut text = text.into_bytes();
        if is_due && has_disk && world.scenario.drbd_84 {
            text.extend(self.frame("proc", "rc=0", Some(drbd::proc_drbd(world, node).as_bytes())));
        }
        text
    }
}
