//! Runs on the nodes: single commands, and the watcher's three feeds as its protocol describes them.

use core::time::Duration;
use std::collections::BTreeMap;

use super::answers::{self, drbd::Object};
use super::pacemaker::status::Ix;
use super::world::{SimEvent, World};
use crate::wire::{Argv, Exit, NodeKey, Output, RunId, Stamp};

/// What a feed reports.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(super) enum FeedKind {
    #[default]
    Pacemaker,
    Corosync,
    Drbd,
}

/// A watcher that runs.
#[derive(Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "settings that are independent of each other")]
pub(super) struct Watch {
    pub(super) nonce: String,
    pub(super) feed: FeedKind,
    pub(super) headers_only: bool,
    /// Whether its budget lets it only listen to `crm_mon`, and when that has last printed.
    pub(super) listens: bool,
    pub(super) printed_at: Option<Stamp>,
    pub(super) last_input_at: Stamp,
    /// The time of its first frame.
    pub(super) ready: Stamp,
    /// The frames sent last, by kind, without what always differs.
    pub(super) sent: BTreeMap<&'static str, Vec<u8>>,
    /// The kinds whose tools fail, with their exit codes.
    pub(super) failing: BTreeMap<&'static str, u8>,
    /// The state at the last check; without a change no frame is created.
    pub(super) last_state: Option<(Option<u64>, u64, u64, bool)>,
    pub(super) epoch: Option<(Option<u64>, u64)>,
    pub(super) latency_at: Option<Stamp>,
    pub(super) clock_at: Option<Stamp>,
    pub(super) objects: Option<Vec<Object>>,
    /// Whether it requests statistics.
    pub(super) wants_statistics: bool,
    pub(super) line: Vec<u8>,
    pub(super) uses_sudo: bool,
    /// When it asks next without a trigger.
    pub(super) query_at: Option<Stamp>,
    /// When a listener that is late reads the sections of the configuration.
    pub(super) sections_at: Option<Stamp>,
    pub(super) hung_query: Option<HungQuery>,
}

/// A query whose tool does not answer. The watcher does nothing else meanwhile.
#[derive(Debug, Clone, Copy)]
pub(super) struct HungQuery {
    pub(super) kind: &'static str,
    pub(super) tool: &'static str,
    pub(super) began: Stamp,
}

/// The time from the start of a watcher to its first frame.
pub(super) const STARTUP_DELAY: Duration = Duration::from_millis(75);

/// A run on a node.
#[derive(Debug)]
pub(super) struct SimRun {
    pub(super) node: Ix,
    boot: u64,
    pub(super) watch: Option<Watch>,
}

impl SimRun {
    pub(super) fn wants_cib(&self) -> bool {
        self.watch.as_ref().is_some_and(|watch| watch.feed == FeedKind::Pacemaker)
    }
}

/// The state of the node of a run.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Liveness {
    Alive,
    Frozen,
    Gone,
}

const KEEPALIVE: Duration = Duration::from_secs(20);
/// An SSH client with `ServerAliveInterval=3`, `ServerAliveCountMax=3` gives up after this.
const SERVER_ALIVE: Duration = Duration::from_secs(9);

impl World {
    fn liveness(&self, run: RunId) -> Liveness {
        let Some(run) = self.runs.get(&run) else { return Liveness::Gone };
        let machine = &self.machines[run.node];
        if !machine.powered || machine.boot != run.boot {
            Liveness::Gone
        } else if machine.frozen || self.hardships.hung_logins.contains(&run.node) {
            Liveness::Frozen
        } else {
            Liveness::Alive
        }
    }

    /// The watcher of a run, if it can do something now; on a frozen machine, `event` comes again.
    fn active_watch(&mut self, id: RunId, event: SimEvent) -> Option<&Watch> {
        match self.liveness(id) {
            Liveness::Alive => self.runs.get(&id)?.watch.as_ref(),
            Liveness::Frozen => {
                self.after(Duration::from_secs(1), event);
                None
            }
            Liveness::Gone => None,
        }
    }

    pub(super) fn start(&mut self, id: RunId, key: &NodeKey, argv: &Argv) {
        let Some(node) = self.find(key.as_str()) else {
            let why = format!("Could not resolve hostname {key}: Name or service not known");
            self.outputs.push((self.now, id, Output::Exit(Exit::NotStarted(why.into()))));
            return;
        };
        let machine = &self.machines[node];
        let refused = if !machine.powered || !machine.ssh {
            Some((3070, "No route to host"))
        } else {
            (machine.frozen || self.hardships.hung_logins.contains(&node)).then_some((10_000, "Connection timed out"))
        };
        let watch = Watch::from_argv(argv, self.now).filter(|_| refused.is_none());
        let watches = watch.is_some();
        self.runs.insert(id, SimRun { node, boot: machine.boot, watch });
        if let Some((wait, why)) = refused {
            let why = format!("connect to host {key} port 22: {why}");
            self.soon(wait, SimEvent::Output(id, Output::Exit(Exit::NotStarted(why.into()))));
            return;
        }
        if watches {
            self.send_hello(id, node);
            return;
        }
        if self.preview(id, node, argv) {
            return;
        }
        if self.hardships.is_hung(node, answers::split_command(argv).0) {
            return;
        }
        let Some(answer) = self.sudo_refusal(argv).or_else(|| self.execute(id, node, argv)) else { return };
        let wait = self.rng.about(answer.ms + 4);
        if !answer.out.is_empty() {
            self.after(wait, SimEvent::Output(id, Output::Stdout(answer.out)));
        }
        if !answer.err.is_empty() {
            self.after(wait, SimEvent::Output(id, Output::Stderr(answer.err)));
        }
        self.after(wait + Duration::from_millis(1), SimEvent::Output(id, Output::Exit(Exit::Code(answer.code))));
    }

    fn send_hello(&mut self, id: RunId, node: Ix) {
        let pid = 20_000 + self.next_id() % 9000;
        let name = self.name(node);
        let cluster = if self.machines[node].pacemaker { name } else { "" };
        let Some(watch) = self.runs.get(&id).and_then(|run| run.watch.as_ref()) else { return };
        let feed = watch.feed;
        let (uid, sudo) = if watch.has_no_trigger(self) { (1000, "sudo") } else { (0, "-") };
        let keys = format!("v=1 feed={} uid={uid} host={name} node={cluster} pid={pid} sudo={sudo}", feed.name());
        let mut text = watch.frame("hello", &keys, None);
        match feed {
            FeedKind::Pacemaker => {}
            FeedKind::Corosync => {
                text.extend(watch.frame("units", "rc=0", Some(answers::units(self).as_bytes())));
                let policies = answers::drbd_config::policies(self, node);
                if !policies.is_empty() {
                    text.extend(watch.frame("policies", "rc=0", Some(policies.as_bytes())));
                }
            }
            FeedKind::Drbd => {
                let has_disk = self.disks.iter().any(|disk| disk.end(node).is_some());
                let (mode, version) = match (has_disk, self.scenario.drbd_84) {
                    (true, false) => ("mode=poll", answers::drbd::VERSION),
                    (true, true) => ("mode=events", answers::drbd::VERSION),
                    (false, _) => ("mode=absent", ""),
                };
                text.extend(watch.frame("mode", mode, Some(version.as_bytes())));
            }
        }
        self.after(Duration::from_millis(38), SimEvent::Output(id, Output::Stdout(text)));
        self.after(STARTUP_DELAY, SimEvent::Poll(id));
        if feed != FeedKind::Drbd {
            self.after(Duration::from_millis(1040), SimEvent::Beat(id));
        }
        self.after(KEEPALIVE, SimEvent::Keepalive(id));
    }

    pub(super) fn stdin(&mut self, id: RunId, bytes: &[u8]) {
        if self.liveness(id) != Liveness::Alive {
            return;
        }
        let now = self.now;
        let Some(watch) = self.runs.get_mut(&id).and_then(|run| run.watch.as_mut()) else { return };
        let mut lines = Vec::new();
        for byte in bytes {
            if *byte == b'\n' {
                lines.push(core::mem::take(&mut watch.line));
            } else if watch.line.len() < 64 {
                watch.line.push(*byte);
            }
        }
        let (mut should_poll, mut beats) = (false, 0);
        for line in lines {
            watch.last_input_at = now;
            match (line.as_slice(), watch.feed) {
                (b"d", FeedKind::Pacemaker) => (watch.headers_only, watch.last_state) = (false, None),
                (b"h", FeedKind::Pacemaker) => watch.headers_only = true,
                ([b'b', ..], _) => watch.listens = line.split(|byte| *byte == b' ').nth(2) != Some(b"0"),
                (b"w", _) => watch.last_state = None,
                (b"n", FeedKind::Drbd) => watch.wants_statistics = true,
                _ => {}
            }
            should_poll |= matches!(line.as_slice(), b"w" | b"d") || watch.wants_statistics;
            beats += usize::from(watch.feed == FeedKind::Drbd);
        }
        let beat = watch.frame("beat", "", None);
        let now = now.max(watch.ready);
        for _ in 0..beats {
            self.queue_at(now + Duration::from_millis(5), SimEvent::Output(id, Output::Stdout(beat.clone())));
        }
        if should_poll {
            self.queue_at(now + Duration::from_millis(9), SimEvent::Poll(id));
        }
    }

    pub(super) fn close_stdin(&mut self, id: RunId) {
        if self.liveness(id) == Liveness::Alive {
            self.end_watch(id, "input");
        }
    }

    pub(super) fn cancel(&mut self, id: RunId) {
        if self.runs.remove(&id).is_some() {
            self.outputs.push((self.now, id, Output::Exit(Exit::Cancelled)));
        }
    }

    pub(super) fn check_keepalive(&mut self, id: RunId) {
        let Some(watch) = self.active_watch(id, SimEvent::Keepalive(id)) else { return };
        let due = watch.last_input_at + KEEPALIVE;
        if self.now >= due {
            self.end_watch(id, "keepalive");
        } else {
            self.queue_at(due, SimEvent::Keepalive(id));
        }
    }

    fn end_watch(&mut self, id: RunId, why: &str) {
        let Some(watch) = self.runs.get(&id).and_then(|run| run.watch.as_ref()) else { return };
        let bye = watch.frame("bye", &format!("why={why}"), None);
        self.emit(id, Output::Stdout(bye));
        self.emit(id, Output::Exit(Exit::Code(0)));
    }

    /// A machine lost its power: the SSH client on this side notices after a while.
    pub(super) fn lose_streams(&mut self, node: Ix) {
        let lost: Vec<RunId> = self.runs.iter().filter(|(_, run)| run.node == node).map(|(id, _)| *id).collect();
        for id in lost {
            self.after(SERVER_ALIVE, SimEvent::Output(id, Output::Exit(Exit::Lost)));
        }
    }

    pub(super) fn emit(&mut self, id: RunId, output: Output) {
        let is_from_client = matches!(output, Output::Exit(Exit::Lost | Exit::NotStarted(_)));
        match self.liveness(id) {
            _ if !self.runs.contains_key(&id) => return,
            _ if is_from_client => {}
            Liveness::Alive => {}
            Liveness::Frozen => return self.after(Duration::from_millis(500), SimEvent::Output(id, output)),
            Liveness::Gone => return,
        }
        if matches!(output, Output::Exit(_)) {
            self.runs.remove(&id);
        }
        self.outputs.push((self.now, id, output));
    }

    pub(super) fn beat(&mut self, id: RunId) {
        let now = self.now;
        let Some(watch) = self.active_watch(id, SimEvent::Beat(id)) else { return };
        let waits = |query: HungQuery| format!("waits={} ms={}", query.kind, now.since(query.began).as_millis());
        let beat = watch.frame("beat", &watch.hung_query.map_or_default(waits), None);
        self.emit(id, Output::Stdout(beat));
        self.after(Duration::from_secs(1), SimEvent::Beat(id));
        self.poll(id);
    }

    pub(super) fn poll(&mut self, id: RunId) {
        // Nothing comes before `hello`.
        let is_starting =
            self.runs.get(&id).and_then(|run| run.watch.as_ref()).is_some_and(|watch| self.now < watch.ready);
        if is_starting || self.liveness(id) != Liveness::Alive {
            return;
        }
        let Some(mut run) = self.runs.remove(&id) else { return };
        let text = match run.watch.as_mut().map(|watch| (watch.feed, watch)) {
            Some((_, watch)) if watch.hung_query.is_some() => watch.await_tool(self, run.node),
            Some((FeedKind::Pacemaker, watch)) => watch.poll_pacemaker(self, run.node),
            Some((FeedKind::Corosync, watch)) => watch.poll_corosync(self, run.node),
            Some((FeedKind::Drbd, watch)) => watch.poll_drbd(self, run.node),
            None => Vec::new(),
        };
        self.runs.insert(id, run);
        if !text.is_empty() {
            self.emit(id, Output::Stdout(text));
        }
    }

    /// What has changed while the ssh server of a node hung arrives as soon as that works again.
    pub(super) fn send_backlog(&mut self, node: Ix) {
        let own = self.runs.iter().filter(|(_, run)| run.node == node && run.watch.is_some());
        for id in Vec::from_iter(own.map(|(id, _)| *id)) {
            self.after(Duration::from_millis(1), SimEvent::Poll(id));
        }
    }

    fn drbd_watchers(&self, index: usize) -> Vec<(RunId, Ix)> {
        let is_watcher = |run: &SimRun| run.watch.as_ref().is_some_and(|watch| watch.feed == FeedKind::Drbd);
        let is_watcher = |run: &SimRun| is_watcher(run) && self.disks[index].end(run.node).is_some();
        self.runs.iter().filter(|(_, run)| is_watcher(run)).map(|(id, run)| (*id, run.node)).collect()
    }

    /// Updates the watchers of a disk after a change.
    pub(super) fn wake_drbd_watchers(&mut self, index: usize) {
        for (id, _) in self.drbd_watchers(index) {
            self.after(Duration::from_millis(12), SimEvent::Poll(id));
        }
    }

    /// DRBD calls a helper program on both ends, which its watchers report.
    pub(super) fn report_helper(&mut self, index: usize, pair: [usize; 2], name: &str) {
        for (id, node) in self.drbd_watchers(index) {
            let text = answers::drbd::helper_lines(&self.disks[index], pair, node, name);
            if !text.is_empty() {
                self.after(Duration::from_millis(10), SimEvent::Output(id, Output::Stdout(text.into_bytes())));
            }
        }
    }
}
