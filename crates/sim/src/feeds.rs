//! The frames of a watcher, by feed. Only changed ones are sent.

use core::time::Duration;

use super::answers::{self, drbd};
use super::pacemaker::status::Ix;
use super::watcher::{FeedKind, HungQuery, STARTUP_DELAY, Watch};
use super::world::World;
use crate::wire::{Argv, Stamp};

/// The time after which a tool is killed, and its exit code then.
const TOOL_LIMIT: Duration = Duration::from_secs(15);
const TIMED_OUT: u8 = 124;

const STATUS_ARGS: [&str; 5] = ["-1", "--output-as=xml", "-r", "-R", "--fence-history=3"];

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
        let uses_sudo = args.next().is_some_and(|sudo| sudo == "sudo");
        let headers_only = args.next().is_some_and(|pace| pace == "header");
        let ready = now + STARTUP_DELAY;
        Some(Self { nonce, feed, uses_sudo, headers_only, last_input_at: now, ready, ..Self::default() })
    }

    pub(super) fn has_no_trigger(&self, world: &World) -> bool {
        self.uses_sudo && world.hardships.has_sudo_rules
    }

    /// Ends the hung query if its tool answers again, or has reached the limit. The query is then repeated.
    pub(super) fn await_tool(&mut self, world: &World, node: Ix) -> Vec<u8> {
        let Some(HungQuery { kind, tool, began }) = self.hung_query else { return Vec::new() };
        let is_hung = world.hardships.is_hung(node, tool);
        if is_hung && world.now.since(began) < TOOL_LIMIT {
            return Vec::new();
        }
        (self.hung_query, self.last_state) = (None, None);
        if !is_hung || self.failing.insert(kind, TIMED_OUT) == Some(TIMED_OUT) {
            return Vec::new();
        }
        self.sent.remove(kind);
        self.frame("fail", &format!("tool={tool} kind={kind} rc={TIMED_OUT}"), Some(b""))
    }

    /// The beat which says that a query has been answered, also if its answer is the same as before.
    fn confirm(&self, kind: &str) -> Vec<u8> {
        if self.hung_query.is_some() || self.failing.contains_key(kind) {
            return Vec::new();
        }
        self.frame("beat", &format!("answered={kind} ms=20"), None)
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
    fn report(
        &mut self,
        (world, node): (&World, Ix),
        kind: &'static str,
        tool: &'static str,
        args: &[&str],
    ) -> Vec<u8> {
        if self.hung_query.is_some() || world.hardships.is_hung(node, tool) {
            self.hung_query.get_or_insert(HungQuery { kind, tool, began: world.now });
            return Vec::new();
        }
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
        let is_due = self.last_state.is_none() || self.query_at.is_some_and(|at| world.now >= at);
        let is_changed = self.last_state != state;
        if self.has_no_trigger(world) {
            if !is_due {
                return Vec::new();
            }
            self.query_at = Some(world.now + Duration::from_secs(2));
            self.last_state = state;
            return if is_changed { [self.query_status(source), self.sections(source)].concat() } else { Vec::new() };
        }
        // A daemon that hangs prints nothing, so only the query that vouches for it shows that.
        let is_silent = world.hardships.is_hung(node, "crm_mon");
        // `crm_mon` prints the first change at once, and the next ones 2 s later.
        let is_resting = self.listens && self.printed_at.is_some_and(|at| world.now.since(at).as_secs() < 2);
        let is_late = self.listens && !self.headers_only && world.hardships.late_nodes.contains(&node);
        let has_news = is_changed && !is_silent && !is_resting;
        if is_late && has_news && self.last_state.is_some() {
            (self.last_state, self.printed_at) = (state, Some(world.now));
            self.query_at = Some(world.now + Duration::from_secs(3));
            return self.report(source, "document", "crm_mon", &STATUS_ARGS);
        }
        if has_news || (is_due && !is_resting && (is_late || is_silent)) {
            (self.last_state, self.printed_at) = (state, Some(world.now));
            self.query_at = Some(world.now + Duration::from_mins(1));
            if !is_late || self.epoch.is_none() {
                return [self.query_status(source), self.sections(source)].concat();
            }
            self.sections_at = Some(world.now + Duration::from_secs(1));
            return self.query_status(source);
        }
        if self.sections_at.take_if(|at| world.now >= *at).is_some() { self.sections(source) } else { Vec::new() }
    }

    fn query_status(&mut self, (world, node): (&World, Ix)) -> Vec<u8> {
        let mut text = self.report((world, node), "cib", "cibadmin", &["-Q", "-n"]);
        if !self.headers_only {
            text.extend(self.last_cib(world, node).unwrap_or_default());
            text.extend(self.report((world, node), "document", "crm_mon", &STATUS_ARGS));
            text.extend(self.confirm("document"));
        }
        text
    }

    /// The sections of the configuration, once for each epoch.
    fn sections(&mut self, (world, node): (&World, Ix)) -> Vec<u8> {
        let machine = &world.machines[node];
        let loads = world.partition_of(node).map_or(0, |partition| partition.loads);
        let epoch = Some((machine.partition.filter(|_| machine.pacemaker), loads));
        if self.hung_query.is_some() || core::mem::replace(&mut self.epoch, epoch) == epoch {
            return Vec::new();
        }
        let mut text = Vec::new();
        for (kind, scope) in [("constraints", "constraints"), ("options", "crm_config"), ("attributes", "nodes")] {
            text.extend(self.report((world, node), kind, "cibadmin", &["-Q", "-o", scope]));
        }
        text.extend(self.confirm("attributes"));
        text
    }

    /// Whether Corosync is asked now. Without a trigger that is only on request, or after an interval.
    fn asks_corosync(&mut self, world: &World, node: Ix) -> bool {
        let machine = &world.machines[node];
        let state = Some((machine.partition, world.corosync_changes, 0, machine.corosync));
        let before = core::mem::replace(&mut self.last_state, state);
        let is_due = before.is_none() || self.query_at.is_some_and(|at| world.now >= at);
        let is_hung = world.hardships.is_hung(node, "corosync-quorumtool");
        let is_triggered = before != state && !self.has_no_trigger(world);
        if !(is_triggered || (is_due && (before.is_none() || is_hung || self.has_no_trigger(world)))) {
            return false;
        }
        let has_all_votes = world.partition_of(node).is_some_and(|ring| ring.members.len() == world.machines.len());
        // A request can come a moment before the change, so one more query follows it.
        let was_requested = before.is_none() && self.query_at.is_some();
        let is_soon = was_requested || !has_all_votes || world.scenario.qdevice;
        self.query_at = Some(world.now + Duration::from_secs(if is_soon { 5 } else { 60 }));
        true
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
        let source = (world, node);
        let mut text = Vec::new();
        if self.asks_corosync(world, node) {
            text.extend(self.report(source, "links", "corosync-cfgtool", &["-s"]));
            text.extend(self.report(source, "reach", "corosync-cfgtool", &["-n"]));
            let votes = [self.report(source, "quorum", "corosync-quorumtool", &["-s"]), self.confirm("quorum")];
            text.splice(..0, votes.concat());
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
