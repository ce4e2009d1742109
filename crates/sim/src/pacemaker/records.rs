//! The logs and scheduler inputs of the simulated nodes, and a night with something to tell.

use core::fmt::Write as _;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::status::Ix;
use crate::answers::logs::{self, SimLogLine};
use crate::answers::{ToolOutput, cib};
use crate::drbd::log::{LoggedCopy, split_brain_lines};
use crate::scenario::PastNight;
use crate::wire::{Argv, RunId, Stamp};
use crate::world::{SimNode, SimPartition, World};
use crate::{Scenario, Sim};

/// The most inputs, like `pe-input-series-max`.
const MOST_INPUTS: usize = 1000;

/// The longest time from a change to the next event, after which it is logged.
const LOG_DELAY: Duration = Duration::from_secs(5);

/// Why the web server crashes in the night.
const OUT_OF_MEMORY: &str = "Out of memory: Killed process 2817 (nginx) total-vm:1893204kB, anon-rss:1642880kB, \
    file-rss:0kB, shmem-rss:0kB, UID:0 pgtables:3412kB oom_score_adj:0";

#[derive(Debug, Default)]
pub(crate) struct SimRecords {
    pub(crate) logs: BTreeMap<Ix, BTreeSet<SimLogLine>>,
    inputs: BTreeMap<usize, SimInput>,
    /// The members that each node has last seen.
    members: BTreeMap<Ix, BTreeSet<Ix>>,
    leaving: BTreeSet<Ix>,
    /// When each node last froze.
    frozen_at: BTreeMap<Ix, Stamp>,
    /// How often the scheduler of each node has run since its start.
    transitions: BTreeMap<Ix, usize>,
    /// By disk and end.
    copies: BTreeMap<(usize, usize), LoggedCopy>,
}

#[derive(Debug, Clone)]
struct SimInput {
    at: Stamp,
    id: u64,
    partition: SimPartition,
    machines: Vec<SimNode>,
}

fn input_name(number: usize) -> String {
    format!("pe-input-{number}.bz2")
}

impl World {
    fn input(&self, id: u64) -> Option<SimInput> {
        Some(SimInput {
            at: self.now,
            id,
            partition: self.partitions.get(&id)?.clone(),
            machines: self.machines.clone(),
        })
    }

    pub(crate) fn save_input(&mut self, id: u64) {
        let input = self.records.as_ref().and_then(|_| self.input(id));
        let Some((records, input)) = self.records.as_mut().zip(input) else { return };
        let version = |input: &SimInput| (input.id, input.partition.epoch, input.partition.updates);
        let last = records.inputs.last_key_value();
        if last.is_some_and(|(_, last)| version(last) == version(&input)) {
            return;
        }
        let number = last.map_or(0, |(number, _)| number + 1);
        let dc = input.partition.dc;
        records.inputs.insert(number, input);
        if records.inputs.len() > MOST_INPUTS {
            records.inputs.pop_first();
        }
        if let Some(dc) = dc {
            let path = format!("/var/lib/pacemaker/pengine/{}", input_name(number));
            let transition = records.transitions.entry(dc).or_default();
            let text = format!("notice: Calculated transition {transition}, saving inputs in {path}");
            *transition += 1;
            self.write_line(dc, "pacemaker-schedulerd", text);
        }
    }

    /// Appends a line to the journal of a node, after the other lines of this moment.
    pub(crate) fn write_line(&mut self, node: Ix, program: &'static str, text: String) {
        let Some(log) = self.records.as_mut().and_then(|records| records.logs.get_mut(&node)) else { return };
        let at = log.last().map_or(self.now, |last| self.now.max(last.at + Duration::from_micros(1)));
        log.insert(SimLogLine { at, program, level: 5, text });
    }

    /// Notes that a node freezes or thaws. Corosync logs a pause of most of its token timeout.
    pub(crate) fn log_freeze(&mut self, node: Ix, is_frozen: bool) {
        let Some(records) = &mut self.records else { return };
        if is_frozen {
            records.frozen_at.insert(node, self.now);
            return;
        }
        let pause = records.frozen_at.remove(&node).map_or(0, |since| self.now.since(since).as_millis());
        let threshold = self.scenario.token_ms * 4 / 5;
        if self.machines[node].corosync && pause > u128::from(threshold) {
            let text = format!(
                "[MAIN  ] Corosync main process was not scheduled (@{}) for {pause}.0000 ms (threshold is {threshold}.0000 ms). \
                 Consider token timeout increase.",
                self.now.micros() / 1000
            );
            self.write_line(node, "corosync", text);
        }
    }

    /// Logs how the copies of a disk have changed since the last call.
    pub(crate) fn write_drbd_log(&mut self, index: usize) {
        for end in self.disks[index].ends() {
            let Some(mut records) = self.records.take() else { return };
            let disk = &self.disks[index];
            let node = disk.copies[end].node;
            let logged = records.copies.entry((index, end)).or_insert_with(|| LoggedCopy::down(disk));
            let mut lines = Vec::new();
            if self.machines[node].runs() {
                lines = logged.catch_up(self, disk, end);
            } else if !self.machines[node].frozen {
                *logged = LoggedCopy::down(disk);
            }
            self.records = Some(records);
            for text in lines {
                self.write_line(node, "kernel", text);
            }
        }
    }

    /// Logs the split brain with which a scenario begins.
    fn write_first_split_brain(&mut self) {
        let Some((records, disk)) = self.records.as_mut().zip(self.disks.first()) else { return };
        let at = self.now.before(Duration::from_secs(1));
        for end in disk.ends() {
            let lines = split_brain_lines(disk, end);
            let log = records.logs.entry(disk.copies[end].node).or_default();
            log.extend(lines.into_iter().map(|text| SimLogLine { at, program: "kernel", level: 1, text }));
        }
    }

    /// Logs what has changed since the last call.
    pub(crate) fn write_logs(&mut self) {
        // At the first call no node has a journal yet, so the state in which a scenario begins is not logged.
        for index in 0..self.disks.len() {
            self.write_drbd_log(index);
        }
        let Some(mut records) = self.records.take() else { return };
        for node in 0..self.machines.len() {
            let members = self
                .partition_of(node)
                .filter(|_| self.machines[node].runs_corosync() && self.machines[node].pacemaker)
                .map(|own| &own.members);
            let Some(members) = members else {
                if !self.machines[node].frozen {
                    records.members.remove(&node);
                }
                continue;
            };
            let log = records.logs.entry(node).or_default();
            // A node logs nothing about the time in which it was off.
            let is_first = log.is_empty();
            let of_pacemaker = logs::entries(self, node).into_iter().filter(|line| line.program != "kernel");
            log.extend(of_pacemaker.filter(|line| is_first || self.now.since(line.at) < LOG_DELAY));
            let mut write = |at, program, text: String| log.insert(SimLogLine { at, program, level: 5, text });
            let seen = records.members.insert(node, members.clone()).unwrap_or_else(|| {
                if is_first {
                    return members.clone();
                }
                write(
                    self.now.before(Duration::from_millis(1)),
                    "pacemakerd",
                    "notice: Starting Pacemaker 2.1.5".to_owned(),
                );
                records.transitions.remove(&node);
                BTreeSet::from([node])
            });
            for other in seen.symmetric_difference(members) {
                let state = if members.contains(other) { "member" } else { "lost" };
                if state == "lost" && !records.leaving.contains(other) {
                    let (token, consensus) = (self.scenario.token_ms, self.scenario.consensus_ms);
                    let text = format!(
                        "[TOTEM ] A processor failed, forming new configuration: token timed out ({token}ms), waiting {consensus}ms for consensus."
                    );
                    write(self.now.before(Duration::from_millis(consensus)), "corosync", text);
                }
                write(
                    self.now,
                    "pacemaker-controld",
                    format!("notice: Node {} state is now {state}", self.name(*other)),
                );
            }
            if self.machines[node].leaving && records.leaving.insert(node) {
                write(self.now, "pacemakerd", "notice: Shutting down Pacemaker".to_owned());
            } else if self.machines[node].pacemaker && !self.machines[node].leaving {
                records.leaving.remove(&node);
            }
        }
        self.records = Some(records);
    }

    /// The output of the program that reads the records of a node.
    pub(crate) fn print_records(&self, node: Ix, nonce: &str) -> ToolOutput {
        let name = self.name(node);
        let mut out = format!("@hatui {nonce} hello {} UTC0\n@hatui {nonce} node {name}\n", self.now.secs());
        let is_hidden = self.hardships.without_records.contains(&node);
        if is_hidden {
            let _ = writeln!(out, "@hatui {nonce} gap no permission for /var/log/pacemaker/pacemaker.log");
        }
        let records = self.records.as_ref().filter(|_| !is_hidden);
        let inputs =
            records.iter().flat_map(|records| &records.inputs).filter(|(_, input)| input.partition.dc == Some(node));
        let inputs = inputs.map(|(number, input)| (input_name(*number), &input.partition, Some(input.at)));
        for (file, partition, at) in inputs.chain(self.partition_of(node).map(|own| ("CIB".to_owned(), own, None))) {
            let mut document = cib::document(self, partition);
            if let Some(at) = at {
                document.set("execution-date", &at.secs().to_string());
            }
            let _ = writeln!(out, "@hatui {nonce} cib {file}\n+{}", document.to_string().replace('\n', "\n+"));
        }
        let _ = writeln!(out, "@hatui {nonce} log journal");
        for SimLogLine { at, program, text, .. } in
            records.iter().filter_map(|records| records.logs.get(&node)).flatten()
        {
            let _ = writeln!(
                out,
                "{:.19}.{:06}+0000 {name} {program}: {text}",
                at.utc().replace(' ', "T"),
                at.micros() % 1_000_000
            );
        }
        let _ = writeln!(out, "@hatui {nonce} bye");
        ToolOutput::text(out, 300)
    }
}

impl Sim {
    /// How long [`Self::play_night`] takes.
    const NIGHT: Duration = Duration::from_hours(12);

    /// Like [`Self::new`], with logs and scheduler inputs, and after the past of the scenario.
    pub fn with_records(scenario: &Scenario, seed: u64, start: Stamp) -> Self {
        let mut sim =
            Self::new(scenario, seed, if scenario.past_night.is_some() { start.before(Self::NIGHT) } else { start });
        sim.keep_records();
        if scenario.past_night.is_some() {
            sim.play_night();
        }
        sim
    }

    /// From now on the nodes keep logs and scheduler inputs.
    fn keep_records(&mut self) {
        self.world.records = Some(SimRecords::default());
        self.world.write_logs();
        if self.world.scenario.split_kib.is_some() {
            self.world.write_first_split_brain();
        }
        for id in self.world.partitions.keys().copied().collect::<Vec<_>>() {
            self.world.save_input(id);
        }
    }

    /// A node loses its power, a service crashes, and in the morning an operator moves the services back.
    fn play_night(&mut self) {
        let evening = self.world.now;
        let after = |seconds| evening + Duration::from_secs(seconds);
        for (seconds, key) in [(2_533, 'k'), (5_647, 'a')] {
            self.advance(after(seconds));
            if let Some(offer) = self.faults().into_iter().find(|offer| offer.key == key) {
                self.inject(&offer.fault);
            }
        }
        self.world.write_line(self.world.machines.len().saturating_sub(1), "kernel", OUT_OF_MEMORY.to_owned());
        let Some(node) = self.nodes().pop() else { return };
        for (seconds, value) in [(21_080, "on"), (21_500, "off")] {
            self.advance(after(seconds));
            self.start(
                RunId(u64::MAX - seconds),
                &node,
                &Argv::new("crm_standby").args(["-N", node.as_str(), "-v", value]),
            );
        }
        if self.world.scenario.past_night == Some(PastNight::CleanedUp) {
            self.advance(after(21_900));
            self.start(RunId(u64::MAX), &node, &Argv::new("crm_resource").arg("--cleanup"));
        }
        self.advance(evening + Self::NIGHT);
    }

    /// The cluster as a scheduler input has it, or the current CIB; nothing happens in it.
    pub fn at_input(&self, file: &str) -> Option<Self> {
        let saved = self.world.records.as_ref()?.inputs.iter().find(|(number, _)| input_name(**number) == file);
        let current =
            || self.world.input(self.world.machines.iter().filter(|node| node.runs()).find_map(|node| node.partition)?);
        let input = saved.map(|(_, input)| input.clone()).or_else(|| current().filter(|_| file == "CIB"))?;
        let mut world = World::new(&self.world.scenario, 1, Stamp::from_secs(input.at.secs()));
        (world.machines, world.partitions) = (input.machines, BTreeMap::from([(input.id, input.partition)]));
        world.drop_events();
        Some(Self { world })
    }
}
