//! The step runner on two simulated machines, with faults at each step: it reaches the same result, or stops with a reason.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_base::steps::{Checks, Gate, JobResult, JournalRecord, Run, RunOrder, RunStep, RunTag};
use hatui_base::wire::{Argv, Exit, NodeKey, Stamp};
use hatui_provision::Input;

const START: Stamp = Stamp::from_secs(1_800_000_000);

/// A fault of a job.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Fault {
    /// It fails without effect.
    Fails,
    /// It times out without effect.
    TimesOut,
    /// The connection is lost before it took effect.
    LostBefore,
    /// The connection is lost after it took effect.
    LostAfter,
    /// The connection is lost, and the job continues.
    GoesOn,
    /// The first start fails.
    NotStarted,
    /// The run is cancelled while it runs.
    Cancelled,
    /// hatui is killed before it took effect.
    KilledBefore,
    /// hatui is killed after it took effect.
    KilledAfter,
    /// hatui is killed, and the job continues.
    KilledGoesOn,
}

const FAULTS: [Fault; 10] = [
    Fault::Fails,
    Fault::TimesOut,
    Fault::LostBefore,
    Fault::LostAfter,
    Fault::GoesOn,
    Fault::NotStarted,
    Fault::Cancelled,
    Fault::KilledBefore,
    Fault::KilledAfter,
    Fault::KilledGoesOn,
];

/// A job of the tests.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Job {
    Run { argv: Argv },
    Write { path: String, content: Input },
}

fn run(program: &str, args: &[&str]) -> Job {
    Job::Run { argv: Argv::new(program).args(args.iter().copied()) }
}

fn write(path: &str, content: &str) -> Job {
    Job::Write { path: path.to_owned(), content: Input::Hidden(content.as_bytes().to_vec()) }
}

/// Packages, a key and a service on two machines. Services are blocked during the set-up, and must be released at the end.
fn steps() -> Vec<RunStep<Job>> {
    let step = |description: &str, on: &str, job: Job, after: &[usize]| RunStep {
        description: format!("{description} on {on}"),
        job,
        after: after.to_vec(),
        deadline: Duration::from_secs(20),
        lingers: false,
        undoes: None,
    };
    let hold = || write("/usr/sbin/policy-rc.d", "exit 101");
    let install = || run("apt-get", &["install", "-y", "corosync"]);
    let release = || run("rm", &["/usr/sbin/policy-rc.d"]);
    let key = || write("/etc/corosync/authkey", "a secret");
    let start = || run("systemctl", &["start", "corosync"]);
    let mut steps = vec![
        step("hold services back", "a", hold(), &[]),
        step("hold services back", "b", hold(), &[]),
        step("install packages", "a", install(), &[0]),
        step("install packages", "b", install(), &[1]),
        step("let services start", "a", release(), &[2]),
        step("let services start", "b", release(), &[3]),
        step("write the key", "a", key(), &[2]),
        step("write the key", "b", key(), &[3]),
        step("start the service", "a", start(), &[4, 5, 6, 7]),
        step("start the service", "b", start(), &[8]),
    ];
    for at in [2, 3] {
        (steps[at].deadline, steps[at].lingers) = (Duration::from_mins(10), true);
    }
    for at in [4, 5] {
        steps[at].undoes = Some(at - 4);
    }
    steps
}

/// The steps that must be in effect at the end.
const WANTED: [usize; 6] = [2, 3, 6, 7, 8, 9];

/// A job on a machine.
struct PendingJob {
    until: Stamp,
    tag: RunTag,
    step: usize,
    takes_effect: bool,
    exit: Option<Exit>,
}

struct World {
    now: Stamp,
    steps: Vec<RunStep<Job>>,
    /// The steps in effect.
    in_effect: BTreeSet<usize>,
    /// How often each step took effect.
    times: Vec<u32>,
    running: Vec<PendingJob>,
    journal: Vec<String>,
    /// The faults, each at the first run of its step.
    faults: Vec<(Fault, usize)>,
    cancelled: bool,
    killed: bool,
}

impl Checks<Job> for World {
    fn now(&self) -> Stamp {
        self.now
    }

    fn node(&mut self, step: usize, _tries: u32) -> Option<NodeKey> {
        self.steps[step].description.split(' ').next_back().map(NodeKey::new)
    }

    fn holds(&mut self, step: usize) -> Option<bool> {
        Some(match self.steps[step].undoes {
            Some(undone) => !self.in_effect.contains(&undone),
            None => self.in_effect.contains(&step),
        })
    }

    fn stays(&mut self, _step: usize, why: &str) -> (String, bool) {
        (format!("not undone: {why}"), true)
    }

    fn may_begin(&mut self, step: usize) -> Gate<Job> {
        if WANTED.contains(&step) && self.in_effect.contains(&step) { Gate::Skip(None) } else { Gate::Open }
    }
}

impl World {
    fn new(faults: &[(Fault, usize)]) -> Self {
        let steps = steps();
        Self {
            now: START,
            in_effect: BTreeSet::new(),
            times: vec![0; steps.len()],
            steps,
            running: Vec::new(),
            journal: Vec::new(),
            faults: faults.to_vec(),
            cancelled: false,
            killed: false,
        }
    }

    /// Applies the effect of a job.
    fn apply_effect(&mut self, step: usize) {
        self.times[step] += 1;
        if let Some(undone) = self.steps[step].undoes {
            self.in_effect.remove(&undone);
            return;
        }
        let mut before = self.steps[step].after.iter().filter(|before| WANTED.contains(before));
        assert!(before.all(|before| self.in_effect.contains(before)), "{step} ran before its turn");
        self.in_effect.insert(step);
    }

    fn apply_orders(&mut self, orders: Vec<RunOrder<Job>>) {
        for order in orders {
            match order {
                RunOrder::Write(record) => self.journal.push(serde_json::to_string(&record).unwrap()),
                RunOrder::Run { tag, node, job, .. } => self.start_job(tag, &node, &job),
            }
        }
    }

    fn start_job(&mut self, tag: RunTag, node: &NodeKey, job: &Job) {
        let mut steps = self.steps.iter();
        let step = steps.position(|step| step.job == *job && step.description.ends_with(node.as_str())).unwrap();
        let seconds = if self.steps[step].lingers { 60 } else { 2 };
        let fault = self.faults.iter().position(|(_, at)| *at == step).map(|at| self.faults.remove(at).0);
        let not_started = || Exit::NotStarted("no connection".into());
        // The job's duration in seconds, whether it takes effect, and its reported result.
        let ends: Vec<(u64, bool, Option<Exit>)> = match fault {
            None | Some(Fault::Cancelled) => vec![(seconds, true, Some(Exit::Code(0)))],
            Some(Fault::Fails) => vec![(1, false, Some(Exit::Code(1)))],
            Some(Fault::TimesOut) => vec![(1, false, Some(Exit::TimedOut))],
            Some(Fault::LostBefore) => vec![(1, false, Some(Exit::Lost))],
            Some(Fault::LostAfter) => vec![(1, true, Some(Exit::Lost))],
            Some(Fault::GoesOn) => vec![(1, false, Some(Exit::Lost)), (seconds, true, None)],
            Some(Fault::NotStarted) => vec![(1, false, Some(not_started()))],
            Some(Fault::KilledBefore) => vec![],
            Some(Fault::KilledAfter) => vec![(0, true, None)],
            Some(Fault::KilledGoesOn) => vec![(seconds, true, None)],
        };
        for (after, takes_effect, exit) in ends {
            let until = self.now + Duration::from_secs(after);
            self.running.push(PendingJob { until, tag, step, takes_effect, exit });
        }
        self.cancelled |= fault == Some(Fault::Cancelled);
        self.killed |= matches!(fault, Some(Fault::KilledBefore | Fault::KilledAfter | Fault::KilledGoesOn));
    }

    /// Ends jobs, and reports them while hatui is running.
    fn end_jobs(&mut self, run: &mut Run<Job>) {
        let now = self.now;
        let (over, out): (Vec<PendingJob>, Vec<PendingJob>) =
            core::mem::take(&mut self.running).into_iter().partition(|out| out.until <= now);
        self.running = out;
        for PendingJob { tag, step, takes_effect, exit, .. } in over {
            if takes_effect {
                self.apply_effect(step);
            }
            if let Some(exit) = exit.filter(|_| !self.killed) {
                let orders = run.ended(tag, &JobResult { exit: &exit, stdout: b"", message: "" }, self);
                self.apply_orders(orders);
            }
        }
    }

    /// Runs the steps to the end, across restarts of hatui.
    fn run_to_end(&mut self) -> Run<Job> {
        self.journal.clear();
        let mut run = Run::new(self.steps.clone());
        let orders = run.poll(self);
        self.apply_orders(orders);
        while !run.is_over() {
            if core::mem::take(&mut self.cancelled) {
                let orders = run.cancel("completed steps stay in effect".to_owned(), self);
                self.apply_orders(orders);
            }
            if core::mem::take(&mut self.killed) {
                for out in &mut self.running {
                    out.exit = None;
                }
                let journal: Vec<JournalRecord> =
                    self.journal.iter().map(|line| serde_json::from_str(line).unwrap()).collect();
                run = Run::resume(self.steps.clone(), &journal, self.now);
            }
            self.now = self.now + Duration::from_secs(1);
            assert!(self.now.since(START) < Duration::from_hours(2), "no end: {run:?}");
            self.end_jobs(&mut run);
            if !self.killed {
                let orders = run.poll(self);
                self.apply_orders(orders);
            }
        }
        run
    }
}

/// Asserts that with these faults, starting again after each stop leads to the expected result.
fn assert_converges(faults: &[(Fault, usize)]) {
    let mut world = World::new(faults);
    for stops in 0.. {
        assert!(stops <= faults.len(), "{faults:?}: stopped without a reason");
        let run = world.run_to_end();
        let blocked = world.in_effect.contains(&0) || world.in_effect.contains(&1);
        let reported = run.notes.iter().any(|note| note.starts_with("not undone: "));
        assert!(!blocked || reported, "{faults:?}: services stay blocked without a note: {run:?}");
        if !run.is_stopped() {
            break;
        }
    }
    assert!(world.in_effect.iter().eq(&WANTED), "{faults:?}: {:?}", world.in_effect);
    assert!(WANTED.iter().all(|step| world.times[*step] == 1), "{faults:?}: took effect twice: {:?}", world.times);
}

/// Each fault at each possible step: only a long job continues without its connection.
fn all_faults() -> Vec<(Fault, usize)> {
    let steps = steps();
    let lingers = |fault| matches!(fault, Fault::GoesOn | Fault::KilledGoesOn);
    let at_each = |fault| (0..steps.len()).map(move |step| (fault, step));
    FAULTS.into_iter().flat_map(at_each).filter(|(fault, step)| !lingers(*fault) || steps[*step].lingers).collect()
}

#[test]
fn every_fault_at_every_step_leads_to_the_same_result_or_a_reason() {
    for fault in all_faults() {
        assert_converges(&[fault]);
    }
}

#[test]
fn every_fault_pair_leads_to_same_result_or_reason() {
    let faults = all_faults();
    for one in &faults {
        for other in &faults {
            assert_converges(&[*one, *other]);
        }
    }
}

#[test]
fn lost_undo_has_three_attempts() {
    for (losses, stays) in [(1, false), (2, false), (3, true)] {
        let mut world = World::new(&vec![(Fault::LostBefore, 4); losses]);
        let run = world.run_to_end();
        assert_eq!((world.in_effect.contains(&0), run.is_stopped()), (stays, stays), "{run:?}");
    }
}

#[test]
fn independent_steps_run_in_parallel() {
    let mut world = World::new(&[]);
    let run = world.run_to_end();
    assert!(!run.is_stopped() && run.notes.is_empty(), "{run:?}");
    let took = world.now.since(START);
    assert!(took < Duration::from_mins(2), "the packages were installed on one after the other: {took:?}");
}

/// A daemon that restarts refuses connections for a moment.
#[test]
fn a_step_that_could_not_start_is_tried_again_after_growing_pauses() {
    let mut world = World::new(&[]);
    let mut run = Run::new(vec![steps().swap_remove(0)]);
    let exit = Exit::NotStarted("connection refused".into());
    let refused = JobResult { exit: &exit, stdout: b"", message: "" };
    let mut starts = Vec::new();
    for second in 0..10 {
        world.now = START + Duration::from_secs(second);
        for order in run.poll(&mut world) {
            if let RunOrder::Run { tag, .. } = order {
                starts.push(second);
                let orders = run.ended(tag, &refused, &mut world);
                assert!(!orders.iter().any(|order| matches!(order, RunOrder::Run { .. })), "no pause: {orders:?}");
            }
        }
    }
    assert_eq!(starts, [0, 1, 3]);
    assert!(run.is_over() && !run.has_begun(), "{run:?}");
    assert_eq!(run.failed.as_deref(), Some("\"hold services back on a\" not started: connection refused"));
}

#[test]
fn a_long_job_shows_its_progress() {
    let mut world = World::new(&[]);
    let mut run = Run::new(vec![RunStep { after: Vec::new(), ..steps().swap_remove(2) }]);
    let orders = run.poll(&mut world);
    let Some(RunOrder::Run { tag, .. }) = orders.last() else { panic!("{orders:?}") };
    let line = |run: &Run<Job>| {
        run.stages().map(|stage| String::from_utf8_lossy(stage.last_line()).into_owned()).collect::<String>()
    };
    assert_eq!(line(&run), "");
    let (long, kept) = ("#".repeat(2000), "#".repeat(400));
    for (bytes, shown) in [
        ("Get:1 corosync\nUnpack", "Unpack"),
        ("ing corosync\n", "Unpacking corosync"),
        ("Progress: [ 40%]\r", "Progress: [ 40%]"),
        (long.as_str(), kept.as_str()),
    ] {
        run.output(*tag, bytes.as_bytes());
        assert_eq!(line(&run), shown);
    }
}

#[test]
fn a_secret_is_in_no_message_and_no_journal() {
    let mut world = World::new(&[]);
    let run = world.run_to_end();
    assert!(format!("{run:?}").contains("content: 8 secret bytes"));
    let lines = world.journal.join("\n");
    assert!(lines.contains(r#"{"record":"done","step":"write the key on a"}"#) && !lines.contains("secret"), "{lines}");
}
