//! `hatui provision apply` on simulated machines: reads them, plans, runs the first phase, and reads them again.

use std::fmt::Write as _;
use std::time::Duration;

use hatui_base::wire::{Argv, Exit, sha256_hex};
use hatui_provision::spec::{Node, Spec};
use hatui_provision::{
    Check, EndedStep, Erasure, Facts, Host, Input, Job, Level, Machine, MachineId, NewKeys, Phase, Plan, Probe,
    Request, Step, destroy, facts_argv, host_argv, plan_erasing, read_host, read_machine, replace, step_argv,
};
use hatui_sim::machines::{HOST, SimulatedMachines, StepFault};
use hatui_ui::report::provision::provision_text;

const NONCE: &str = "0123456789abcdef";
/// The libvirt hosts of the first nodes, if each has its own.
pub(crate) const HOSTS: [&str; 3] = [HOST, "root@kvm-2", "root@kvm-3"];

/// How a run ended.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum End {
    /// Nothing is left to do.
    Done,
    /// The plan was refused.
    Refused(Vec<Check>),
    /// The run was interrupted.
    Interrupted,
    /// A step failed without a reason, or the plan does not become empty.
    Failed(String),
}

/// The cause of an interrupted run.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Interruption {
    /// hatui is killed before a step.
    Killed,
    /// A fault occurs on the machine during a step.
    Fault(StepFault),
}

/// The command.
#[derive(Debug, Clone, Default)]
pub(crate) enum Task {
    #[default]
    Apply,
    /// `apply --replace` with this node.
    Replace(usize),
    /// `destroy`, which keeps the data.
    Destroy,
    Repair(hatui_provision::repair::Repair),
}

/// The machines of a cluster, and everything that was done there.
pub(crate) struct Deployment {
    pub spec: Spec,
    pub world: SimulatedMachines,
    pub allowed: Vec<Erasure>,
    pub task: Task,
    /// The value of each secret in the file.
    pub secret: &'static [u8],
    /// Whether a virtual machine that runs and does not answer counts as booting, as in `apply` and `destroy`.
    pub waits_for_boot: bool,
    new_keys: NewKeys,
    /// Decides which step runs first where several can.
    order: u64,
    /// Whether a fault was injected on a machine in this run.
    had_fault: bool,
    /// The machine of the step before which hatui was killed.
    next_place: Option<String>,
    rounds: Vec<Round>,
    pub ended_steps: Vec<EndedStep>,
}

/// One round of a run: its facts, its plan, and the steps that ran.
struct Round {
    facts: Facts,
    plan: Plan,
    ran: String,
    steps: usize,
}

impl Deployment {
    pub(crate) fn new(spec: Spec, world: SimulatedMachines, new_keys: NewKeys, order: u64) -> Self {
        Self {
            spec,
            world,
            allowed: Vec::new(),
            task: Task::Apply,
            secret: b"a secret",
            waits_for_boot: false,
            new_keys,
            order,
            had_fault: false,
            next_place: None,
            rounds: Vec::new(),
            ended_steps: Vec::new(),
        }
    }

    /// Runs until nothing is left to do. The interruption comes at the step with its number.
    pub(crate) fn apply(&mut self, mut interruption: Option<(usize, Interruption)>) -> End {
        self.had_fault = false;
        let mut done = Vec::new();
        let mut announced = None;
        for _ in 0..20 {
            let facts = self.wait();
            let first = match self.task {
                Task::Apply => None,
                Task::Replace(at) => replace(&self.spec, &facts, &self.spec.nodes[at].name),
                Task::Destroy => Some(destroy(&self.spec, &facts, &[])),
                Task::Repair(ref repair) => {
                    let task = hatui_provision::Task::Repair(repair.clone());
                    Some(
                        Request { task, permissions: self.allowed.clone(), ..Request::default() }
                            .plan(&self.spec, &facts),
                    )
                }
            };
            let plan = first.unwrap_or_else(|| plan_erasing(&self.spec, &facts, &self.allowed));
            let descriptions: std::collections::BTreeSet<_> = plan.steps.iter().map(|step| &step.description).collect();
            assert!(
                plan.is_refused() || descriptions.len() == plan.steps.len(),
                "{}",
                provision_text(&self.spec, &facts, &plan)
            );
            let (phase, steps) = (plan.steps.iter().map(|step| step.phase).min(), plan.steps.clone());
            let downtimes: Vec<_> =
                plan.checks.iter().filter(|check| check.level == Level::Downtime).cloned().collect();
            let refused = plan.is_refused().then(|| plan.checks.clone());
            self.rounds.push(Round { facts, plan, ran: String::new(), steps: 0 });
            if let Some(checks) = refused {
                return End::Refused(checks);
            }
            // Like `Apply`, stops before a downtime that the first plan did not name.
            let announced: &Vec<_> = announced.get_or_insert_with(|| downtimes.clone());
            if let Some(new) = downtimes.iter().find(|check| !announced.contains(check)) {
                return End::Refused(vec![new.clone()]);
            }
            let Some(phase) = phase else { return End::Done };
            // Like `Apply`, fails if a completed step is planned again.
            for step in steps.iter().filter(|step| step.phase == phase) {
                if done.contains(&(step.description.clone(), step.job.clone())) && !self.had_fault {
                    return End::Failed(format!("planned again: {}", step.description));
                }
                done.push((step.description.clone(), step.job.clone()));
            }
            if let Err(end) = self.run_phase(&steps, phase, &mut interruption) {
                return end;
            }
        }
        End::Failed("the plan does not become empty".to_owned())
    }

    /// Runs the steps of a phase in any order that the plan allows.
    fn run_phase(
        &mut self,
        steps: &[Step],
        phase: Phase,
        interruption: &mut Option<(usize, Interruption)>,
    ) -> Result<(), End> {
        let mut open: Vec<usize> = (0..steps.len()).filter(|at| steps[*at].phase == phase).collect();
        // Await steps whose condition depends on other open steps.
        let mut waiting = Vec::new();
        while !open.is_empty() {
            let is_ready = |at: &usize| !waiting.contains(at) && !steps[*at].after.iter().any(|one| open.contains(one));
            let ready: Vec<usize> = open.iter().copied().filter(is_ready).collect();
            let Some(at) = self.choose(&ready) else {
                return Err(End::Failed(format!("it waits in vain: {}", steps[open[0]].description)));
            };
            let step = &steps[at];
            match interruption {
                Some((0, Interruption::Killed)) => {
                    self.next_place = Some(self.machine_name(step.place));
                    return Err(End::Interrupted);
                }
                Some((0, Interruption::Fault(fault))) if step.job != Job::Connect => {
                    self.world.inject_fault(&self.machine_name(step.place), *fault);
                    self.had_fault = true;
                    *interruption = None;
                }
                Some((left, _)) => *left = left.saturating_sub(1),
                None => {}
            }
            let (exit, output) = self.run(step);
            self.ended_steps.push(EndedStep { step: step.clone(), exit: exit.clone() });
            if let Some(round) = self.rounds.last_mut() {
                round.steps += 1;
                let _ = writeln!(round.ran, "  {}: {exit}: {}", step.description, output.trim_end());
            }
            match exit {
                Exit::Code(0) => {
                    open.retain(|other| *other != at);
                    waiting.clear();
                }
                _ if self.had_fault => return Err(End::Interrupted),
                Exit::Code(1..=126) if matches!(step.job, Job::Await(..)) => waiting.push(at),
                exit => return Err(End::Failed(format!("{}: {exit}: {output}", step.description))),
            }
        }
        Ok(())
    }

    fn choose(&mut self, ready: &[usize]) -> Option<usize> {
        self.order = self.order.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        let number = usize::try_from(self.order >> 33).unwrap_or_default();
        ready.get(number.checked_rem(ready.len())?).copied()
    }

    pub(crate) fn run(&mut self, step: &Step) -> (Exit, String) {
        let place = self.machine_name(step.place);
        let Some(argv) = step_argv(&step.description, &step.job) else { return (self.connect(&place), String::new()) };
        let input = match &step.job {
            Job::Run(_, input) | Job::Write { content: input, .. } => bytes(input, self.secret),
            Job::Fetch { from, argv, .. } => match self.world.run(&self.machine_name(*from), argv, b"") {
                (Exit::Code(0), output) => output,
                (exit, output) => return (exit, String::from_utf8_lossy(&output).into_owned()),
            },
            Job::Carry { from, path, sum, .. } => {
                match self.world.run(&self.machine_name(*from), &Argv::new("cat").arg(path), b"") {
                    (Exit::Code(0), output) => [sum.as_bytes(), b"\n", &output].concat(),
                    (exit, output) => return (exit, String::from_utf8_lossy(&output).into_owned()),
                }
            }
            _ => Vec::new(),
        };
        let (exit, output) = self.world.run(&place, &argv, &input);
        // A failed await takes no time: other steps run while it waits.
        if exit.success() || !matches!(step.job, Job::Await(..)) {
            self.world.advance(self.world.last_duration());
        }
        (exit, String::from_utf8_lossy(&output).into_owned())
    }

    fn connect(&mut self, place: &str) -> Exit {
        for _ in 0..20 {
            if self.world.is_reachable(place) {
                return Exit::Code(0);
            }
            self.world.advance(Duration::from_secs(15));
        }
        Exit::TimedOut
    }

    /// The machine that answers for a place: a node is reached by its address, whatever its name is.
    fn machine_name(&self, machine: MachineId) -> String {
        let at_address = |node: &Node| self.world.name_at(node.address).unwrap_or("nowhere");
        if machine == MachineId::Qnetd && self.spec.corosync.qdevice == Some([192, 168, 122, 1].into()) {
            return HOST.to_owned();
        }
        machine.node(&self.spec).map_or(machine.name(&self.spec), at_address).to_owned()
    }

    /// The names of all machines.
    pub(crate) fn machine_names(&self) -> Vec<String> {
        // A removed virtual machine may be gone.
        let exists = |place: &MachineId| self.spec.machines.is_none() || !matches!(place, MachineId::Leaving(_));
        self.spec.machine_ids().into_iter().filter(exists).map(|place| place.name(&self.spec).to_owned()).collect()
    }

    /// Reads all machines when no step runs any more. A machine that cannot be read may be starting.
    fn wait(&mut self) -> Facts {
        for _ in 0..8 {
            let facts = self.read();
            let is_busy = |node: &Probe<Machine>| match node {
                Probe::Read(machine) => machine.busy.is_some(),
                Probe::Unread(_) => true,
                Probe::Absent => false,
            };
            let is_host_busy = facts.hosts.iter().any(|host| match host {
                Probe::Read(host) => host.machine.busy.is_some(),
                Probe::Unread(_) | Probe::Absent => true,
            });
            if !is_host_busy && !facts.nodes.iter().chain(facts.others.values()).any(is_busy) {
                return facts;
            }
            self.world.advance(Duration::from_secs(15));
        }
        self.read()
    }

    /// Reads the current facts of all machines.
    pub(crate) fn read(&mut self) -> Facts {
        let sum = sha256_hex(self.secret);
        let secrets = self.spec.secrets().map(|secret| (secret.clone(), sum.clone())).collect();
        let mut facts = Facts { fresh: self.new_keys.clone(), secrets, ..Facts::default() };
        for at in 0..self.spec.hosts().len() {
            let (name, argv, now) =
                (self.machine_name(MachineId::Host(at)), host_argv(NONCE, &self.spec), self.world.now());
            facts.hosts.push(self.report(&name, &argv, |output| read_host(NONCE, output, now, now)));
        }
        let argv = facts_argv(NONCE, Some(&self.spec));
        for place in self.spec.machine_ids().into_iter().skip(facts.hosts.len()) {
            let (name, now) = (self.machine_name(place), self.world.now());
            let host = place.node(&self.spec).and_then(|node| facts.host(node.host));
            let runs = |host: &Host| host.domains.get(place.name(&self.spec)).is_some_and(|domain| domain.running);
            let is_off = self.spec.machines.is_some()
                && host.is_some_and(|host| !runs(host) || (self.waits_for_boot && !self.world.is_reachable(&name)));
            facts.add(
                place,
                if is_off {
                    Probe::Absent
                } else {
                    self.report(&name, &argv, |output| read_machine(NONCE, output, now, now))
                },
            );
        }
        facts
    }

    /// Another run of hatui has other random keys.
    pub(crate) fn renew_keys(&mut self) {
        self.new_keys.host_keys.values_mut().for_each(|pair| pair.public.push('x'));
        if let Input::Hidden(key) = &mut self.new_keys.authkey {
            key[0] = key[0].wrapping_add(1);
        }
    }

    pub(crate) fn next_place(&self) -> Option<&str> {
        self.next_place.as_deref()
    }

    /// The plan of each round so far.
    pub(crate) fn plans(&self) -> impl Iterator<Item = &Plan> {
        self.rounds.iter().map(|round| &round.plan)
    }

    /// The number of steps that were run.
    pub(crate) fn steps(&self) -> usize {
        self.rounds.iter().map(|round| round.steps).sum()
    }

    fn report<T>(&mut self, place: &str, argv: &Argv, read: impl FnOnce(&[u8]) -> Result<T, String>) -> Probe<T> {
        match self.world.run(place, argv, b"") {
            (Exit::Code(0), output) => read(&output).map_or_else(Probe::Unread, |report| Probe::Read(Box::new(report))),
            (exit, _) => Probe::Unread(exit.to_string()),
        }
    }

    /// Whether a plan was refused because of a machine that could not be read.
    pub(crate) fn is_refused_as_unreadable(end: &End, place: &str) -> bool {
        let End::Refused(checks) = end else { return false };
        checks.iter().any(|check| {
            let is_about = check.node.as_deref() == Some(place) || (place == HOST && check.node.is_none());
            is_about && check.level <= Level::Refused
        })
    }

    /// The final state, which must not depend on order or interruptions: one line for each fact.
    pub(crate) fn final_state(&mut self) -> Vec<String> {
        // A resync may still run.
        self.world.advance(Duration::from_mins(1));
        let facts = self.read();
        let mut lines = Vec::new();
        for machine in facts.nodes.iter().filter_map(Probe::read) {
            let mut add = |what: &str, value: String| lines.push(format!("{}: {what}: {value}", machine.name));
            for (path, file) in &machine.files {
                add(path, file.text.clone().unwrap_or_else(|| file.sum.clone()));
            }
            for (name, unit) in &machine.units {
                // After a boot in between, this one counts as active. It only has to be disabled.
                let active = unit.active && name != "drbd.service";
                add(name, format!("enabled: {}, active: {active}", unit.enabled));
            }
            for (name, copy) in &machine.drbd.replicas {
                add(name, format!("{} {} {}", copy.disk, copy.connection, copy.filesystem));
            }
            for line in machine.cib.iter().flat_map(|cib| cib.lines()) {
                add("cib", line.trim().to_owned());
            }
            add("packages", machine.packages.keys().cloned().collect::<Vec<_>>().join(" "));
            let online: std::collections::BTreeSet<_> = machine.online.iter().collect();
            add("members", format!("{:?} {online:?}", machine.members));
        }
        lines.sort_unstable();
        lines
    }

    /// A copy of the machines, without the history of rounds.
    pub(crate) fn copy(&self) -> Self {
        Self {
            allowed: self.allowed.clone(),
            secret: self.secret,
            ..Self::new(self.spec.clone(), self.world.clone(), self.new_keys.clone(), self.order)
        }
    }

    /// The history of all rounds, for the message of a failed test.
    pub(crate) fn history(&self, end: &End) -> String {
        let mut text = String::new();
        for (number, round) in self.rounds.iter().enumerate() {
            let _ = writeln!(text, "\n== round {number}: facts");
            for (name, node) in self.spec.nodes.iter().map(|node| &node.name).zip(&round.facts.nodes) {
                let description = match node {
                    Probe::Absent => format!("{name}: absent\n"),
                    Probe::Unread(why) => format!("{name}: unread: {why}\n"),
                    Probe::Read(machine) => describe(machine),
                };
                text.push_str(&description);
            }
            let _ = writeln!(text, "-- plan\n{}", hatui_ui::report::provision::checks_text(&round.plan.checks));
            let _ = writeln!(text, "-- steps that ran\n{}", round.ran);
        }
        let _ = writeln!(text, "== end: {end:?}\nservice: {:?}", self.world.service());
        for breach in self.world.violations() {
            let _ = writeln!(text, "law {}: {}", breach.law, breach.what);
        }
        text
    }
}

/// Describes the facts that affect a plan.
fn describe(machine: &Machine) -> String {
    let mut text = String::new();
    let packages = machine.packages.keys().cloned().collect::<Vec<_>>().join(" ");
    let _ = writeln!(text, "{}: boot {}, step {:?}", machine.name, machine.boot, machine.busy);
    let _ = writeln!(text, "  packages: {packages} (broken: {})", machine.packages_broken);
    for (name, unit) in &machine.units {
        let _ = writeln!(text, "  {name}: enabled {}, active {}", unit.enabled, unit.active);
    }
    for (path, file) in &machine.files {
        let state = match &file.written {
            None => "not written by hatui",
            Some(written) if *written == file.sum => "as hatui wrote it",
            Some(_) => "changed since hatui wrote it",
        };
        let _ = writeln!(text, "  {path}: {state}");
    }
    for disk in &machine.disks {
        let _ = writeln!(
            text,
            "  {} {}: {} (used: {})",
            disk.path,
            disk.serial,
            disk.signatures.join(" "),
            disk.used.join(" ")
        );
    }
    for (name, copy) in &machine.drbd.replicas {
        let _ = writeln!(text, "  {name}: {copy:?}");
    }
    let _ = writeln!(
        text,
        "  members {:?}, quorum {}, online {}, CIB: {}",
        machine.members,
        machine.quorate,
        machine.online.join(" "),
        machine.cib.as_ref().map_or_else(|| "none".to_owned(), |cib| format!("{} lines", cib.lines().count()))
    );
    text
}

fn bytes(input: &Input, secret: &[u8]) -> Vec<u8> {
    match input {
        Input::Empty => Vec::new(),
        Input::Text(text) => text.clone().into_bytes(),
        Input::Hidden(bytes) => bytes.clone(),
        Input::Secret(_) => secret.to_vec(),
    }
}
