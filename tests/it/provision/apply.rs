//! [`Apply`] on two small machines: with any fault, the same command has the same result, or prints the reason.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use hatui_base::steps::RunTag;
use hatui_base::wire::{Argv, Exit, Stamp};
use hatui_provision::{
    Apply, ApplyOrder, ApplyOutcome, Check, Erasure, ExpectedDisk, Facts, Input, Job, Level, Machine, MachineId, Phase,
    Plan, PlanFn, Probe, Section, Step, plan_erasing,
};
use hatui_ui::report::applying::{applied_text, progress_lines};
use hatui_ui::report::provision::{provision_json, provision_text};

use crate::support::provision_fixtures::{blank, existing, facts, golden, libvirt_spec};

const START: Stamp = Stamp::from_secs(1_800_000_000);

/// The phase, node and file of each step, and the steps before it.
const STEPS: [(Phase, usize, &str, &[usize]); 8] = [
    (Phase::System, 0, "/packages", &[]),
    (Phase::System, 1, "/packages", &[]),
    (Phase::Cluster, 0, "/key", &[]),
    (Phase::Cluster, 1, "/key", &[2]),
    (Phase::Cluster, 0, "/config", &[2]),
    (Phase::Storage, 0, "/volume", &[]),
    (Phase::Storage, 1, "/volume", &[5]),
    (Phase::Service, 0, "/service", &[]),
];

/// A fault of a step.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fault {
    /// The step fails without effect.
    Fails,
    /// The step times out, and continues.
    TimesOut,
    /// The connection is lost before the step took effect.
    LostBefore,
    /// The connection is lost after the step took effect.
    LostAfter,
    /// The connection is lost, and the step continues.
    GoesOn,
    /// The step is not started.
    NotStarted,
    /// The machine of the step loses power.
    PowerCut,
    /// The user presses Ctrl-C while the step runs.
    Cancelled,
    /// hatui is killed before the step took effect.
    KilledBefore,
    /// hatui is killed after the step took effect.
    KilledAfter,
    /// hatui is killed, and the step continues.
    KilledGoesOn,
    /// The step reports success without effect.
    Lies,
}

const FAULTS: [Fault; 11] = [
    Fault::Fails,
    Fault::TimesOut,
    Fault::LostBefore,
    Fault::LostAfter,
    Fault::GoesOn,
    Fault::NotStarted,
    Fault::PowerCut,
    Fault::Cancelled,
    Fault::KilledBefore,
    Fault::KilledAfter,
    Fault::KilledGoesOn,
];

/// Plans the steps whose files are missing.
fn planner() -> PlanFn {
    Arc::new(|facts: &Facts| {
        let is_missing = |at: &usize| {
            let (_, node, file, _) = STEPS[*at];
            facts.nodes[node].read().is_none_or(|machine| !machine.files.contains_key(file))
        };
        let missing: Vec<usize> = (0..STEPS.len()).filter(is_missing).collect();
        let step = |at: &usize| {
            let (phase, node, file, after) = STEPS[*at];
            let after = after.iter().filter_map(|before| missing.iter().position(|at| at == before));
            Step {
                phase,
                place: MachineId::Node(node),
                description: format!("node-{node}: write {file}"),
                work: format!("node-{node}: write {file}"),
                job: Job::Write { path: file.to_owned(), mode: 0o644, content: Input::Text("text\n".to_owned()) },
                after: after.collect(),
                lasts: Duration::from_secs(20),
            }
        };
        Plan { steps: missing.iter().map(step).collect(), ..Plan::default() }
    })
}

/// A running step, or the end of one.
struct PendingStep {
    until: Stamp,
    step: usize,
    takes_effect: bool,
    report: Option<(RunTag, Exit)>,
}

struct World {
    now: Stamp,
    /// The steps in effect.
    applied: BTreeSet<usize>,
    /// How often each step took effect.
    times: [u32; STEPS.len()],
    pending: Vec<PendingStep>,
    /// The times at which pending reads of the facts finish.
    reads: Vec<Stamp>,
    boots: [u32; 2],
    /// Until when each machine is off.
    off: [Stamp; 2],
    /// The pending faults; each occurs at the first run of its step.
    faults: Vec<(Fault, usize)>,
    cancelled: bool,
    killed: bool,
}

impl World {
    fn new(faults: &[(Fault, usize)]) -> Self {
        Self {
            now: START,
            applied: BTreeSet::new(),
            times: [0; STEPS.len()],
            pending: Vec::new(),
            reads: Vec::new(),
            boots: [1; 2],
            off: [START; 2],
            faults: faults.to_vec(),
            cancelled: false,
            killed: false,
        }
    }

    /// The step that runs on a machine.
    fn busy(&self, node: usize) -> Option<usize> {
        self.pending.iter().find(|out| STEPS[out.step].1 == node && out.takes_effect).map(|out| out.step)
    }

    fn facts(&self) -> Facts {
        let machine = |node: usize| {
            if self.now < self.off[node] {
                return Probe::Unread("timed out".to_owned());
            }
            let files = self.applied.iter().filter(|step| STEPS[**step].1 == node);
            Probe::Read(Box::new(Machine {
                boot: self.boots[node].to_string(),
                busy: self.busy(node).map(|step| STEPS[step].2.to_owned()),
                files: files.map(|step| (STEPS[*step].2.to_owned(), hatui_provision::File::default())).collect(),
                ..Machine::default()
            }))
        };
        Facts { nodes: vec![machine(0), machine(1)], ..Facts::default() }
    }

    fn execute(&mut self, orders: Vec<ApplyOrder>) {
        for order in orders {
            match order {
                _ if self.killed => {}
                ApplyOrder::Read => self.reads.push(self.now + Duration::from_secs(2)),
                ApplyOrder::Run { tag, step, .. } => self.start_step(tag, &step),
            }
        }
    }

    fn start_step(&mut self, tag: RunTag, step: &Step) {
        let is_this_step = |(_, node, file, _): &(Phase, usize, &str, &[usize])| {
            step.description == format!("node-{node}: write {file}")
        };
        let at = STEPS.iter().position(is_this_step).unwrap();
        let node = STEPS[at].1;
        assert_eq!(self.busy(node), None, "{} was started while another step ran", step.description);
        assert!(
            STEPS[at].3.iter().all(|before| self.applied.contains(before)),
            "{} ran before its turn",
            step.description
        );
        let fault =
            self.faults.iter().position(|(_, step_index)| *step_index == at).map(|found| self.faults.remove(found).0);
        // For each end of the step: the duration in seconds, whether it takes effect, and the reported result.
        let ends: Vec<(u64, bool, Option<Exit>)> = match fault {
            None | Some(Fault::Cancelled) => vec![(20, true, Some(Exit::Code(0)))],
            Some(Fault::Fails) => vec![(5, false, Some(Exit::Code(1)))],
            Some(Fault::TimesOut) => vec![(600, false, Some(Exit::TimedOut)), (700, true, None)],
            Some(Fault::LostBefore | Fault::PowerCut) => vec![(1, false, Some(Exit::Lost))],
            Some(Fault::LostAfter) => vec![(20, true, Some(Exit::Lost))],
            Some(Fault::GoesOn) => vec![(1, false, Some(Exit::Lost)), (60, true, None)],
            Some(Fault::NotStarted) => vec![(1, false, Some(Exit::NotStarted("no connection".into())))],
            Some(Fault::KilledBefore) => vec![],
            Some(Fault::KilledAfter) => vec![(0, true, None)],
            Some(Fault::KilledGoesOn) => vec![(60, true, None)],
            Some(Fault::Lies) => vec![(20, false, Some(Exit::Code(0)))],
        };
        for (after, takes_effect, exit) in ends {
            let until = self.now + Duration::from_secs(after);
            self.pending.push(PendingStep { until, step: at, takes_effect, report: exit.map(|exit| (tag, exit)) });
        }
        if fault == Some(Fault::PowerCut) {
            self.boots[node] += 1;
            self.off[node] = self.now + Duration::from_mins(1);
        }
        self.cancelled |= fault == Some(Fault::Cancelled);
        self.killed |= matches!(fault, Some(Fault::KilledBefore | Fault::KilledAfter | Fault::KilledGoesOn));
    }

    /// `hatui provision apply`: it first reads the machines.
    fn begin(&mut self) -> Apply {
        self.reads = vec![self.now + Duration::from_secs(2)];
        Apply::new(vec!["node-0".to_owned(), "node-1".to_owned()], planner())
    }

    /// Advances the time by one second.
    fn advance(&mut self, apply: &mut Apply) {
        self.now = self.now + Duration::from_secs(1);
        let now = self.now;
        let (over, out): (Vec<PendingStep>, Vec<PendingStep>) =
            core::mem::take(&mut self.pending).into_iter().partition(|out| out.until <= now);
        self.pending = out;
        for PendingStep { step, takes_effect, report, .. } in over {
            if takes_effect {
                self.times[step] += 1;
                self.applied.insert(step);
            }
            if let Some((tag, exit)) = report {
                let orders = apply.ended(tag, &exit, "", now);
                self.execute(orders);
            }
        }
        let reads = self.reads.len();
        self.reads.retain(|read| *read > now);
        if self.reads.len() < reads {
            let orders = apply.read(&self.facts(), now);
            self.execute(orders);
        }
        let orders = apply.tick(now);
        self.execute(orders);
    }

    /// Runs the command once, and again after it was killed.
    fn run_to_end(&mut self) -> ApplyOutcome {
        let mut apply = self.begin();
        while apply.outcome().is_none() {
            assert!(self.now.since(START) < Duration::from_hours(2), "no end");
            self.advance(&mut apply);
            if core::mem::take(&mut self.killed) {
                for out in &mut self.pending {
                    out.report = None;
                }
                apply = self.begin();
            }
            if core::mem::take(&mut self.cancelled) {
                let orders = apply.cancel(self.now);
                assert!(orders.is_empty(), "a step was started after Ctrl-C: {orders:?}");
            }
        }
        apply.outcome().unwrap().clone()
    }
}

/// With any faults, the same command leads to the same end. Only a failure and Ctrl-C stop it before.
fn assert_converges(faults: &[(Fault, usize)]) {
    let mut world = World::new(faults);
    let stops = faults.iter().filter(|(fault, _)| matches!(fault, Fault::Fails | Fault::Cancelled)).count();
    for stopped in 0.. {
        match world.run_to_end() {
            ApplyOutcome::Done => break,
            ApplyOutcome::Cancelled => {}
            ApplyOutcome::Failed(why) if why.ends_with("exit 1") => {}
            other => panic!("{faults:?}: {other:?}"),
        }
        assert!(stopped < stops, "{faults:?}: stopped without a reason");
    }
    assert!(world.times.iter().all(|times| *times == 1), "{faults:?}: {:?}", world.times);
}

fn all_faults() -> Vec<(Fault, usize)> {
    FAULTS.iter().flat_map(|fault| (0..STEPS.len()).map(|step| (*fault, step))).collect()
}

#[test]
fn apply_converges_after_any_single_fault() {
    for fault in all_faults() {
        assert_converges(&[fault]);
    }
}

#[test]
fn apply_converges_after_any_pair_of_faults() {
    for one in all_faults() {
        for other in all_faults() {
            assert_converges(&[one, other]);
        }
    }
}

#[test]
fn step_without_effect_fails_with_missing_fact() {
    let outcome = World::new(&[(Fault::Lies, 3)]).run_to_end();
    let why = "node-1: write /key: succeeded, but /key does not have the new content";
    assert_eq!(outcome, ApplyOutcome::Failed(why.to_owned()));
}

#[test]
fn unreachable_machine_ends_apply_as_unknown() {
    let mut world = World::new(&[]);
    world.off[1] = START + Duration::from_hours(1);
    assert_eq!(world.run_to_end(), ApplyOutcome::Unknown("node-1: cannot be read: timed out".to_owned()));
    assert!(world.now.since(START) < Duration::from_mins(6), "{:?}", world.now);
}

#[test]
fn progress_has_one_line_per_machine() {
    let spec = libvirt_spec();
    let (mut world, mut text) = (World::new(&[(Fault::GoesOn, 4)]), String::new());
    let mut apply = world.begin();
    while apply.outcome().is_none() {
        world.advance(&mut apply);
        if apply.running().len() == 2 {
            apply.push_output(RunTag(1), b"Get:1 corosync\nUnpacking \x1b[2Jcorosync\n");
        }
        if world.now.secs().is_multiple_of(10) {
            let lines = progress_lines(&spec, &apply, world.now, 60);
            text = format!("{text}{} s\n{}\n", world.now.since(START).as_secs(), lines.join("\n"));
        }
    }
    text.push_str(&applied_text(&apply, world.now));
    golden("apply-progress", text);
}

/// A step of each kind.
fn every_job() -> Plan {
    let argv = |args: &str| Argv::new("tool").args(args.split(' '));
    let disk = |signatures: &[&str]| ExpectedDisk {
        is_kept: false,
        path: "/dev/vdb".to_owned(),
        size: 4 << 30,
        serial: "vdb0".to_owned(),
        signatures: signatures.iter().map(|&word| word.to_owned()).collect(),
    };
    let write = |path: &str, content| Job::Write { path: path.to_owned(), mode: 0o600, content };
    let jobs = [
        (Phase::Machines, MachineId::Host(0), "start ha-node-1", Job::Run(argv("start ha-node-1"), Input::Empty)),
        (Phase::Machines, MachineId::Node(0), "wait for ssh", Job::Connect),
        (
            Phase::System,
            MachineId::Node(0),
            "install packages",
            Job::Install(vec!["corosync".to_owned(), "pacemaker".to_owned()]),
        ),
        (
            Phase::System,
            MachineId::Node(0),
            "write names",
            write("/etc/hosts", Input::Text("127.0.0.1 localhost\n10.0.0.1 a\n".to_owned())),
        ),
        (Phase::System, MachineId::Node(1), "remove a file", Job::Remove(vec!["/etc/old".to_owned()])),
        (
            Phase::Cluster,
            MachineId::Node(0),
            "write the key",
            write("/etc/corosync/authkey", Input::Hidden(vec![7; 256])),
        ),
        (
            Phase::Cluster,
            MachineId::Node(1),
            "copy the key",
            Job::Fetch {
                from: MachineId::Node(0),
                argv: argv("key"),
                path: "/etc/corosync/authkey".to_owned(),
                mode: 0o400,
            },
        ),
        (Phase::Cluster, MachineId::Node(0), "wait for quorum", Job::Await(Duration::from_mins(1), argv("-s"))),
        (
            Phase::Cluster,
            MachineId::Node(0),
            "change the CIB",
            Job::Run(argv("--xml-pipe"), Input::Text("<a/>\n<b/>\n".to_owned())),
        ),
        (Phase::Storage, MachineId::Node(0), "erase the disk", Job::Erase(disk(&["ext4"]), argv("--all"))),
        (Phase::Storage, MachineId::Node(0), "create metadata", Job::Erase(disk(&[]), argv("create-md"))),
    ];
    let names = ["ha-node-1", "ha-node-2"];
    let step = |(at, (phase, place, args, job)): (usize, (Phase, MachineId, &str, Job))| Step {
        phase,
        place,
        description: if let MachineId::Node(node) = place {
            format!("{}: {args}", names[node])
        } else {
            args.to_owned()
        },
        work: args.to_owned(),
        job,
        after: if matches!(at, 3 | 10) { vec![at - 1] } else { Vec::new() },
        lasts: Duration::from_secs(10),
    };
    let check = |level, what: &str| Check {
        level,
        section: Section::Storage,
        node: None,
        what: what.to_owned(),
        fix: "add more".to_owned(),
    };
    Plan {
        checks: vec![check(Level::Warning, "one link"), check(Level::Note, "ext4 \x1b[2J")],
        steps: jobs.into_iter().enumerate().map(step).collect(),
        ..Plan::default()
    }
}

#[test]
fn a_plan_shows_commands_and_files_and_no_secrets() {
    let spec = libvirt_spec();
    let mut machine = blank(&spec, 0);
    let hosts =
        hatui_provision::File { text: Some("127.0.0.1 localhost\n10.0.0.9 a\n".to_owned()), ..Default::default() };
    machine.files.insert("/etc/hosts".to_owned(), hosts);
    let (facts, plan) = (facts([machine, blank(&spec, 1)]), every_job());
    // Steps on one machine are parallel here unless they are after each other.
    assert_eq!(plan.estimate(), Duration::from_mins(1));
    golden("apply-plan", provision_text(&spec, &facts, &plan));
    golden("apply-plan-json", provision_json(&spec, &facts, &plan));
    let done = provision_text(&spec, &facts, &Plan::default());
    assert_eq!(done, "my_cluster: nothing to do\n");
}

#[test]
fn a_disk_is_erased_only_with_the_permission_for_its_signatures() {
    let mut spec = existing();
    spec.nodes[0].disks = [("store".to_owned(), "/dev/vdb".to_owned())].into();
    let mut first = blank(&spec, 0);
    let disk = first.disks.iter_mut().find(|disk| disk.path == "/dev/vdb").unwrap();
    disk.signatures = vec!["ext4".to_owned(), "gpt".to_owned()];
    let facts = facts([first, blank(&spec, 1)]);
    let erased = |permission: &str| {
        let plan = plan_erasing(&spec, &facts, &[Erasure::parse(permission).unwrap()]);
        let is_wipe = |step: &Step| matches!(&step.job, Job::Erase(_, argv) if argv.program() == "wipefs");
        let wipe = plan.steps.iter().position(is_wipe)?;
        let Job::Erase(blank, _) = &plan.steps[wipe].job else { return None };
        assert!(plan.steps[wipe + 1].after.contains(&wipe), "{plan:?}");
        assert!(
            plan.steps.iter().enumerate().all(|(at, step)| step.after.iter().all(|before| *before < at)),
            "{plan:?}"
        );
        Some(blank.signatures.join(","))
    };
    assert_eq!(erased("ha-node-1:vdb0:ext4,gpt").as_deref(), Some("ext4,gpt"));
    for other in ["ha-node-1:vdb0:ext4", "ha-node-1:vdb1:ext4,gpt", "ha-node-2:vdb0:ext4,gpt"] {
        assert_eq!(erased(other), None, "{other}");
    }
    for invalid in ["", "ha-node-1", "ha-node-1:vdb0", "ha-node-1:vdb0:", ":vdb0:ext4", "ha-node-1::ext4"] {
        assert_eq!(Erasure::parse(invalid), None, "{invalid}");
    }
}

#[test]
fn the_example_is_a_valid_file_with_all_its_options() {
    use hatui_provision::EXAMPLE;
    use hatui_provision::spec::Spec;
    assert_eq!(Spec::parse(EXAMPLE).unwrap(), libvirt_spec());
    let all: Vec<&str> = EXAMPLE
        .lines()
        .map(|line| line.strip_prefix('#').filter(|line| !line.starts_with(' ')).unwrap_or(line))
        .collect();
    let spec = Spec::parse(&all.join("\n")).unwrap();
    assert_eq!((spec.fencing.unwrap().name.as_str(), spec.nodes[1].link.is_some()), ("fence_ipmilan", true));
}

#[test]
fn a_downtime_that_was_not_confirmed_stops_the_run() {
    use hatui_provision::{Check, Level, Section};
    let plan = |facts: &Facts| {
        let (level, section) = (Level::Downtime, Section::Service);
        let check = Check { level, section, node: None, what: "store down".to_owned(), fix: String::new() };
        let step = Step {
            phase: Phase::Machines,
            place: MachineId::Node(0),
            description: facts.nodes.len().to_string(),
            work: String::new(),
            job: Job::Connect,
            after: Vec::new(),
            lasts: Duration::ZERO,
        };
        Plan { checks: vec![check; facts.nodes.len()], steps: vec![step], ..Plan::default() }
    };
    for is_confirmed in [false, true] {
        let (mut apply, now) = (Apply::new(Vec::new(), Arc::new(plan)), Stamp::default());
        let with = |downtimes| Facts { nodes: vec![Probe::Absent; downtimes], ..Facts::default() };
        let [ApplyOrder::Run { tag, .. }] = apply.read(&with(usize::from(is_confirmed)), now)[..] else {
            panic!("no step")
        };
        apply.ended(tag, &Exit::Code(0), "", now);
        apply.read(&with(2), now);
        assert_eq!(matches!(apply.outcome(), Some(ApplyOutcome::Refused(_))), !is_confirmed);
    }
}

#[test]
fn single_unreadable_report_does_not_end_wait_for_step() {
    let mut apply = Apply::new(vec!["a".to_owned()], Arc::new(|_| Plan::default()));
    let mut read = |minutes, probe| {
        let now = START + Duration::from_mins(minutes);
        apply.tick(now);
        apply.read(&Facts { nodes: vec![probe], ..Facts::default() }, now);
        apply.outcome().is_some()
    };
    let busy = Probe::Read(Box::new(Machine { busy: Some("install packages".to_owned()), ..Machine::default() }));
    let unread = Probe::Unread("timed out".to_owned());
    assert_eq!([read(0, busy), read(20, unread.clone()), read(26, unread)], [false, false, true]);
}
