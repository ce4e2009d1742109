//! The program that runs the steps on a machine, `hatui-step WORDS VERB ARGUMENT…`, and its injected faults.

use core::fmt::Write as _;
use core::time::Duration;

use super::machine::{Power, SECRET_FILE, SECRET_MARK, is_resource, sum};
use super::tools::strip_wrappers;
use super::{CommandOutput, SimulatedMachines, StepCompletion, StepFault, packages};
use crate::wire::{Exit, Stamp};

/// How long a step keeps running after its connection was lost.
const DETACHED_DURATION: Duration = Duration::from_secs(30);

/// A step that keeps running without a connection.
#[derive(Debug, Clone)]
pub(super) struct DetachedStep {
    pub(super) args: Vec<String>,
    input: Vec<u8>,
    until: Stamp,
}

impl SimulatedMachines {
    /// Runs a step, or the part of it that an injected fault allows.
    pub(super) fn step(&mut self, at: usize, args: &[String], input: &[u8]) -> (Exit, CommandOutput) {
        if let Some(detached) = &self.machines[at].detached_step {
            let output = format!("another step runs: {}\n", detached.args.first().map_or("", String::as_str));
            return (
                Exit::Code(75),
                CommandOutput { duration: Duration::from_secs(10), ..CommandOutput::failed(75, output) },
            );
        }
        let command = args.get(1..).unwrap_or_default();
        let lost = (Exit::Lost, CommandOutput::default());
        match self.machines[at].fault.take() {
            Some(StepFault::PowerCut(done)) => {
                match done {
                    StepCompletion::No => {}
                    StepCompletion::Half => self.run_partially(at, command),
                    StepCompletion::Yes => drop(self.run_verb(at, command, input)),
                }
                self.power_off(at);
                return lost;
            }
            Some(StepFault::ConnectionLost) => {
                let detached =
                    DetachedStep { args: args.to_vec(), input: input.to_vec(), until: self.now + DETACHED_DURATION };
                self.machines[at].detached_step = Some(detached);
                return lost;
            }
            Some(StepFault::Fails) => return (Exit::Code(1), CommandOutput::failed(1, "Killed\n")),
            Some(StepFault::Hangs) => {
                self.machines[at].power = Power::Hung;
                return (Exit::TimedOut, CommandOutput::default());
            }
            Some(StepFault::FullDisk) => self.machines[at].is_full = true,
            None => {}
        }
        let output = self.run_verb(at, command, input);
        (Exit::Code(output.code), output)
    }

    /// Finishes the steps that kept running without a connection.
    pub(super) fn finish_detached_steps(&mut self) {
        for at in 0..self.machines.len() {
            if let Some(detached) = self.machines[at].detached_step.take_if(|detached| detached.until <= self.now) {
                self.run_verb(at, detached.args.get(1..).unwrap_or_default(), &detached.input);
            }
        }
    }

    fn run_verb(&mut self, at: usize, args: &[String], input: &[u8]) -> CommandOutput {
        let Some((verb, args)) = args.split_first() else { return CommandOutput::failed(64, "") };
        if self.machines[at].is_foreign && !["await", "watch"].contains(&verb.as_str()) {
            let what = format!("{}: `{verb} {}` in a cluster of someone else", self.machines[at].name, args.join(" "));
            self.record_violation(4, what);
        }
        match (verb.as_str(), args) {
            ("run", _) => self.run_tool(at, args, input),
            ("erase", [path, size, serial, signatures, command @ ..]) => {
                self.erase(at, [path, size, serial, signatures], command)
            }
            ("install", _) => self.install(at, args),
            ("write", [mode, path]) => self.write(at, mode, path, input),
            ("carry", [..]) if self.machines[at].is_full => CommandOutput::failed(1, "No space left on device\n"),
            ("carry", [mode, _, path, _, _]) => {
                let (expected, content) = input.split_at(input.len().min(65));
                if expected.trim_ascii() != sum(content).as_bytes() {
                    return CommandOutput::failed(76, format!("the copy does not have the checksum of {path}\n"));
                }
                self.machines[at].put(path, u32::from_str_radix(mode, 8).unwrap_or_default(), content);
                CommandOutput::ok("", 1)
            }
            ("remove", _) => {
                for path in args {
                    self.machines[at].files.remove(path);
                    self.machines[at].record.remove(path);
                }
                CommandOutput::ok("", 1)
            }
            ("await" | "watch", [limit, command @ ..]) => self.repeat(at, limit, command),
            _ => CommandOutput::failed(64, format!("hatui-step: {verb} with {} arguments\n", args.len())),
        }
    }

    /// Applies the partial effect of a step that a power cut interrupts.
    fn run_partially(&mut self, at: usize, args: &[String]) {
        let Some((verb, args)) = args.split_first() else { return };
        let machine = &mut self.machines[at];
        match (verb.as_str(), args) {
            ("install", _) => {
                for package in args.iter().take(args.len().div_ceil(2)) {
                    machine.install(package);
                }
                machine.is_broken = true;
            }
            ("remove", [path, ..]) => drop(machine.files.remove(path)),
            ("run", _) => {
                let tool: Vec<&str> = strip_wrappers(args).iter().map(String::as_str).collect();
                match tool.as_slice() {
                    ["systemctl", "restart", unit] => self.stop_unit(at, &format!("{unit}.service")),
                    ["systemctl", verb, first, _, ..] => drop(self.systemctl(at, &[*verb, *first])),
                    _ => {}
                }
            }
            _ => {}
        }
    }

    /// Runs a command that writes to a disk, if the disk is as it was planned.
    fn erase(
        &mut self,
        at: usize,
        [path, size, serial, signatures]: [&String; 4],
        command: &[String],
    ) -> CommandOutput {
        let machine = &self.machines[at];
        let device = machine.replicas.iter().find(|(_, up)| up.device == *path);
        let actual = match (device, machine.disk(path)) {
            (Some((name, _)), _) => {
                let found = machine.copy(name).and_then(|data| data.filesystem.clone()).unwrap_or_default();
                (size.clone(), String::new(), found, if self.serves(at, name) { "mounted" } else { "" }.to_owned())
            }
            (None, Some(disk)) => {
                let used = self.disk_users(at, disk).join(",");
                let disk = &machine.disks[disk];
                let found = if signatures.contains('=') { disk.content() } else { disk.detected_signatures() };
                (disk.size.to_string(), disk.serial.clone(), found.join(","), used)
            }
            (None, None) => return CommandOutput::failed(76, format!("{path}: no such device\n")),
        };
        let is_size = size == "0" || *size == actual.0;
        if !is_size || (serial, signatures) != (&actual.1, &actual.2) || !actual.3.is_empty() {
            let actual = format!("{} {} {} {}", actual.0, actual.1, actual.2, actual.3);
            return CommandOutput::failed(
                76,
                format!("{path} changed since the plan: size, serial, signatures, users are now: {actual}\n"),
            );
        }
        self.is_erasing = true;
        let output = self.run_tool(at, command, &[]);
        self.is_erasing = false;
        output
    }

    fn install(&mut self, at: usize, names: &[String]) -> CommandOutput {
        let machine = &mut self.machines[at];
        if machine.is_full {
            return CommandOutput::failed(100, "E: You don't have enough free space in /var/cache/apt/archives/.\n");
        }
        if let Some(name) = names.iter().find(|name| packages::find(name).is_none()) {
            return CommandOutput::failed(100, format!("E: Unable to locate package {name}\n"));
        }
        machine.is_broken = false;
        let before = machine.packages.clone();
        for name in names {
            machine.install(name);
        }
        let new: Vec<_> = machine.packages.difference(&before).collect();
        let mut output = "Reading package lists...\nBuilding dependency tree...\n".to_owned();
        for word in ["Unpacking", "Setting up"] {
            for name in &new {
                let version = packages::find(name).map_or("", |known| known.version);
                let _ = writeln!(output, "{word} {name} ({version}) ...");
            }
        }
        CommandOutput::ok(output, 10 + 5 * new.len() as u64)
    }

    fn write(&mut self, at: usize, mode: &str, path: &str, input: &[u8]) -> CommandOutput {
        let machine = &mut self.machines[at];
        if machine.is_full {
            return CommandOutput::failed(1, "cat: write error: No space left on device\n");
        }
        let mut input = input.to_vec();
        if is_resource(path) && String::from_utf8_lossy(&input).contains(SECRET_MARK) {
            let secret = machine.text(SECRET_FILE).trim();
            if secret.is_empty() {
                return CommandOutput::failed(1, format!("{SECRET_FILE}: No such file or directory\n"));
            }
            input = String::from_utf8_lossy(&input).replace(SECRET_MARK, secret).into_bytes();
        }
        machine.put(path, u32::from_str_radix(mode, 8).unwrap_or_default(), &input);
        machine.record.insert(path.to_owned(), sum(&input));
        CommandOutput::ok("", 1)
    }

    /// Repeats a query until it succeeds. Meanwhile the time passes for all machines.
    fn repeat(&mut self, at: usize, limit: &str, command: &[String]) -> CommandOutput {
        let (start, limit) = (self.now, limit.parse::<u64>().unwrap_or_default());
        let mut waited = 0;
        loop {
            self.now = start + Duration::from_secs(waited);
            self.settle();
            let output = self.run_tool(at, command, &[]);
            if matches!(output.code, 0 | 127) || waited >= limit {
                self.now = start;
                let out = if output.code == 0 { Vec::new() } else { output.out };
                return CommandOutput { code: output.code, out, duration: Duration::from_secs(waited) };
            }
            waited = limit.min(waited + 1 + waited / 4);
        }
    }
}
