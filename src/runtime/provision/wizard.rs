//! Performs the effects of the wizard on real or simulated machines, and turns their reports into its events.

use core::cell::Cell;
use core::future::pending;
use core::pin::Pin;
use core::time::Duration;
use std::path::PathBuf;
use std::rc::Rc;
use std::sync::Arc;

use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::watch;
use tokio::task::JoinHandle;
use tokio::time::{Interval, MissedTickBehavior, interval};

use super::completion::{RunningCluster, as_adopted};
use super::demo::Demo;
use super::driver::{self, log_output, log_start, perform};
use super::local_host::set_typed_password;
use super::repair_run::completion_undo;
use super::survey::{list_machines, survey};
use super::{
    Access, Connections, LocalHost, Log, Purpose, RepairEnd, RepairOperator, RepairRun, TestRun, TestView,
    TestedCluster,
};
use crate::app::event::FaultOffer;
use crate::cli::Options;
use crate::edit::action_record::RecordedUndo;
use crate::error::UserError;
use crate::model::tools::run_mark::RunKind;
use crate::provision::draft::Draft;
use crate::provision::failover_test::TestPart;
use crate::provision::first_login::ListFailure;
use crate::provision::platforms::ListedMachine;
use crate::provision::spec::Spec;
use crate::provision::survey::Survey;
use crate::provision::{ApplyOrder, PlanState, Request, SessionStage, Task, plan_erasing};
use crate::report::failover_test::failover_test_text;
use crate::report::overview_text;
use crate::runtime::select::HostPaths;
use crate::runtime::state::StateDir;
use crate::runtime::stream::print_notice;
use crate::runtime::{Clock, user_file};
use crate::secrets::{Exception, Outgoing};
use crate::steps::Cancel;
use crate::transport::{SharedMachines, spawn_task};
use crate::wire::Exit;
use crate::wizard::event::{Discovery, WizardEffect, WizardEvent};
use crate::wizard::{TestFrame, Wizard, WizardPage};

/// The time between two frames without an event.
const TICK: Duration = Duration::from_millis(250);

/// A failover test that runs, and ends with its report.
type RunningTest = Pin<Box<dyn Future<Output = String>>>;

/// Real machines, and the files on this host.
#[derive(Debug)]
pub(crate) struct WizardFiles {
    /// The options of the command line.
    pub(crate) options: Options,
    /// Paths and host name.
    pub(crate) paths: HostPaths,
    /// The directory for host keys and logs.
    pub(crate) folder: PathBuf,
    /// Where a failover test records its actions.
    pub(crate) state: StateDir,
    /// The cluster file.
    pub(crate) file: PathBuf,
    /// The content of the cluster file that may be overwritten: what the wizard read or wrote.
    pub(crate) known_content: Option<String>,
}

/// The machines of the wizard: real or simulated.
enum Backend {
    Real(Box<WizardFiles>),
    /// `None`: not described yet.
    Simulated(Option<Demo>),
}

/// An event that the event loop waits for.
enum LoopEvent {
    Wizard(WizardEvent),
    Surveyed(Box<Discovery>, Survey),
    Listed(Box<Discovery>, Result<Vec<ListedMachine>, ListFailure>),
    Machines(driver::DriverEvent),
}

impl From<driver::DriverEvent> for LoopEvent {
    fn from(event: driver::DriverEvent) -> Self {
        Self::Machines(event)
    }
}

/// How the user has left the wizard.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum WizardEnding {
    Quit,
    Monitor,
}

/// Performs the effects of the wizard.
pub struct EffectRunner {
    backend: Backend,
    clock: Clock,
    connections: Option<Arc<Connections>>,
    log: Option<Arc<Log>>,
    /// `None`: the wizard completes no real cluster.
    operator: Option<RepairOperator>,
    /// The run of that completion, and the tasks that end its earlier runs.
    repair: Option<Arc<RepairRun>>,
    repair_ends: Vec<JoinHandle<RepairEnd>>,
    faults: Vec<FaultOffer>,
    events: UnboundedSender<LoopEvent>,
    receiver: UnboundedReceiver<LoopEvent>,
    tick: Interval,
    running_test: Option<RunningTest>,
    /// The latest state of that test, until the wizard gets it.
    test_frame: watch::Sender<Option<TestFrame>>,
    test_cancel: watch::Sender<Cancel>,
    /// Where the test of the demo leaves its cluster.
    tested: Rc<Cell<Option<TestedCluster>>>,
}

impl EffectRunner {
    /// A performer for real machines.
    pub(crate) fn real(files: WizardFiles, clock: Clock) -> Self {
        Self::on(Backend::Real(Box::new(files)), clock)
    }

    /// A performer for simulated machines, which run by `clock`.
    pub fn simulated(clock: Clock) -> Self {
        Self::on(Backend::Simulated(None), clock)
    }

    /// Gives it the nodes of a cluster that is to be completed.
    pub(crate) fn connected(self, connections: Arc<Connections>) -> Self {
        Self { connections: Some(connections), ..self }
    }

    /// Lets it take the lock of that cluster, and record its changes.
    pub(crate) fn operated_by(self, operator: RepairOperator) -> Self {
        Self { operator: Some(operator), ..self }
    }

    /// The wizard that completes the simulated cluster of the classic tutorial, and its performer.
    pub async fn completing_demo(clock: Clock) -> Result<(Wizard, Self), UserError> {
        let (demo, connections) = Demo::made_by_hand(clock);
        let mut cluster = RunningCluster::describe(&connections, &connections.read().await);
        cluster.find_host().await?;
        let (connections, found) = cluster.read(Purpose::Change).await?;
        let wizard = Wizard::completing(cluster.draft, found, true, Arc::new(plan_erasing));
        Ok((wizard, Self::on(Backend::Simulated(Some(demo)), clock).connected(connections)))
    }

    fn on(backend: Backend, clock: Clock) -> Self {
        let (events, receiver) = unbounded_channel();
        let mut tick = interval(TICK);
        tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
        Self {
            backend,
            clock,
            connections: None,
            log: None,
            operator: None,
            repair: None,
            repair_ends: Vec::new(),
            faults: Vec::new(),
            events,
            receiver,
            tick,
            running_test: None,
            test_frame: watch::Sender::new(None),
            test_cancel: watch::Sender::new(Cancel::No),
            tested: Rc::default(),
        }
    }

    /// Passes an event to the wizard, and then all reports that have arrived, so that they lead to one frame.
    pub fn handle(&mut self, wizard: &mut Wizard, first: WizardEvent) -> Option<WizardEnding> {
        if let Some(frame) = self.test_frame.send_replace(None) {
            wizard.take_test_frame(frame);
        }
        let mut next = Some(first);
        while let Some(event) = next {
            let effects = wizard.handle(event, self.clock.now());
            self.end_repair(wizard);
            for effect in effects {
                if let Some(ending) = self.perform(effect, wizard) {
                    return Some(ending);
                }
            }
            next = self.receiver.try_recv().ok().map(|loop_event| self.event(loop_event, wizard));
        }
        self.test_cancel.send_replace(wizard.cancel());
        None
    }

    /// Waits for a report or a tick, and meanwhile runs the failover test. No event is lost if the wait is given up.
    pub async fn next_event(&mut self, wizard: &mut Wizard) -> WizardEvent {
        tokio::select! {
            biased;
            report = report(&mut self.running_test) => {
                self.running_test = None;
                WizardEvent::Proof { lines: report.lines().map(str::to_owned).collect(), is_over: true }
            }
            Some(loop_event) = self.receiver.recv() => self.event(loop_event, wizard),
            _ = self.tick.tick() => self.new_faults().unwrap_or(WizardEvent::Tick),
        }
    }

    /// Lets a failover test end after its running part, so that it leaves a healthy cluster.
    pub(super) async fn finish_test(&mut self) {
        self.test_cancel.send_replace(Cancel::Waiting);
        if let Some(test) = self.running_test.take() {
            test.await;
        }
    }

    /// The machines of the demo.
    pub fn simulated_machines(&self) -> Option<&SharedMachines> {
        if let Backend::Simulated(Some(demo)) = &self.backend { Some(&demo.machines) } else { None }
    }

    /// The machines, if one of them waits for an answer on the terminal.
    pub(super) fn awaiting_answer(&self) -> Option<Arc<Connections>> {
        self.connections.clone().filter(|connections| connections.awaits_answer())
    }

    pub(crate) fn into_tested_cluster(self) -> Option<TestedCluster> {
        self.tested.take()
    }

    fn send(&self, event: WizardEvent) {
        // Sending cannot fail: the performer owns the receiver too.
        let _ = self.events.send(LoopEvent::Wizard(event));
    }

    fn perform(&mut self, effect: WizardEffect, wizard: &Wizard) -> Option<WizardEnding> {
        match effect {
            WizardEffect::Read { spec, is_final } => {
                // No run is under way, and another hatui may begin one.
                self.log = None;
                if matches!(self.backend, Backend::Real(_)) {
                    set_typed_password(wizard.typed_password());
                }
                match self.connections_for(&Arc::new(*spec), is_final) {
                    Ok(connections) => self.read(connections, wizard),
                    Err(error) => self.send(failed(&error)),
                }
            }
            WizardEffect::Run(order) => self.run(order, wizard),
            WizardEffect::Save { text, overwrite } => {
                if let Backend::Real(files) = &mut self.backend
                    && let Some(event) = save(files, text, overwrite)
                {
                    self.send(event);
                }
            }
            WizardEffect::Inject(key) => {
                if let Backend::Simulated(Some(demo)) = &mut self.backend {
                    demo.inject(key);
                }
            }
            WizardEffect::Prove => self.running_test = self.test_failover(),
            WizardEffect::Monitor => return Some(WizardEnding::Monitor),
            WizardEffect::Quit => return Some(WizardEnding::Quit),
        }
        None
    }

    /// The machines of a description, with the connections that exist already.
    fn connections_for(&mut self, spec: &Arc<Spec>, is_final: bool) -> Result<Arc<Connections>, UserError> {
        let connections = match &mut self.backend {
            _ if let (Some(_), Some(nodes)) = (spec.completion(), &self.connections) => {
                nodes.described_by(spec, Purpose::Change)?
            }
            Backend::Simulated(demo) => {
                if demo.as_ref().is_none_or(|demo| !demo.is_used) {
                    *demo = None;
                }
                let demo = demo.get_or_insert_with(|| Demo::new(spec, self.clock));
                Connections::simulated(spec, &demo.machines, self.clock)
            }
            Backend::Real(files) => {
                // Until the description is final, its name and its nodes may be those of another cluster.
                let purpose = if is_final { Purpose::Change } else { Purpose::Read };
                let access = Access::request(purpose, spec, &files.options, &files.paths)?;
                let name = if is_final { spec.name.as_str() } else { ".new" };
                let known_hosts = files.folder.join(format!("{name}.known_hosts"));
                let connections = if let Some(connections) =
                    self.connections.as_ref().and_then(|connections| connections.with_spec(spec, &access, &known_hosts))
                {
                    connections
                } else {
                    let old = self.connections.take();
                    let new = Connections::of(spec, &access, known_hosts, &files.paths, self.clock, old.as_deref());
                    if let Some(old) = old {
                        spawn_task(async move { old.close().await });
                    }
                    new?
                };
                connections.with_logins(true)
            }
        };
        let connections = Arc::new(connections);
        self.connections = Some(Arc::clone(&connections));
        Ok(connections)
    }

    /// Reads the machines of a description in a task of its own.
    fn read(&self, connections: Arc<Connections>, wizard: &Wizard) {
        let events = self.events.clone();
        let needs_survey = wizard.needs_survey();
        let needs_list = wizard.needs_machine_list();
        let reviewed = connections.spec().filter(|_| wizard.page() == WizardPage::Review);
        let planner = reviewed.map(|spec| wizard.planner_for(Arc::clone(spec)));
        spawn_task(async move {
            let Some(spec) = connections.spec() else { return };
            let mut facts = connections.read().await;
            let survey = if needs_survey { survey(&connections, &facts).await } else { None };
            let keys = connections.add_new_keys(&mut facts).await;
            if let Some(plan) = planner.map(|planner| planner(&facts)) {
                connections.add_forecast(&mut facts, &plan).await;
            }
            let list = match spec.fencing.as_ref().filter(|_| needs_list) {
                Some(agent) => Some(list_machines(&connections, &facts, agent).await),
                None => None,
            };
            let found = Box::new(Discovery { spec: Spec::clone(spec), facts, images: Vec::new() });
            let _ = events.send(match (keys, survey) {
                (Err(error), _) => LoopEvent::Wizard(failed(&error)),
                (Ok(()), _) if let Some(list) = list => LoopEvent::Listed(found, list),
                (Ok(()), Some(survey)) => LoopEvent::Surveyed(found, survey),
                (Ok(()), None) => LoopEvent::Wizard(WizardEvent::Found(found)),
            });
        });
    }

    /// Carries out an order of the run.
    fn run(&mut self, order: ApplyOrder, wizard: &Wizard) {
        let Some(connections) = self.connections.clone() else { return };
        if let Backend::Simulated(Some(demo)) = &mut self.backend {
            demo.is_used = true;
        }
        if let ApplyOrder::Run { tag, step, .. } = &order {
            if let Err(error) = self.begin_run(&connections, wizard) {
                let output = format!("{}; {}", error.what, error.hint).into_bytes();
                let (tag, description) = (*tag, step.description.clone());
                let (took, exit) = (Duration::ZERO, Exit::Code(1));
                let ended = driver::DriverEvent::Ended { tag, description, took, exit, output };
                let _ = self.events.send(ended.into());
                return;
            }
            if let Some(log) = &self.log {
                log_start(step, log);
            }
        }
        perform(order, &connections, self.repair.clone(), self.clock, self.events.clone());
    }

    /// Opens the log before the first step on real machines.
    fn begin_run(&mut self, connections: &Arc<Connections>, wizard: &Wizard) -> Result<(), UserError> {
        let (Backend::Real(files), None, Some(session)) = (&self.backend, &self.log, wizard.session()) else {
            return Ok(());
        };
        let Some(operator) = self.operator.clone() else {
            self.log = Some(Arc::new(Log::of(&session.spec().name, &files.folder, self.clock)?));
            return Ok(());
        };
        let repair = RepairRun::new(operator, RunKind::Completion, None, session, Arc::clone(connections), self.clock)?;
        self.log = Some(repair.log());
        self.repair = Some(Arc::new(repair));
        Ok(())
    }

    /// Gives up the lock as soon as the steps of a completion have ended: the page with the result can stay open for hours.
    fn end_repair(&mut self, wizard: &Wizard) {
        let session = wizard.session();
        if session.is_some_and(|session| session.stage() == SessionStage::Applying) {
            return;
        }
        let Some(repair) = self.repair.take() else { return };
        self.log = None;
        let outcome = session.and_then(|session| session.apply().outcome()).cloned();
        let undo = completion_undo(wizard.begun_changes());
        self.repair_ends.push(spawn_task(async move { repair.finish(outcome.as_ref(), undo).await }));
    }

    /// Starts the failover test of the cluster that was made.
    fn test_failover(&mut self) -> Option<RunningTest> {
        let view = TestView::Page { frame: self.test_frame.clone(), cancel: self.test_cancel.subscribe() };
        // The test opens and locks the log itself.
        self.log = None;
        let mut connections = self.connections.clone()?;
        let clock = self.clock;
        let mut spec = Arc::clone(connections.spec()?);
        let real = match &self.backend {
            Backend::Real(files) => {
                Some((files.folder.clone(), files.state.clone(), LocalHost::read(files.paths.host.clone())))
            }
            Backend::Simulated(_) => None,
        };
        let tested = Rc::clone(&self.tested);
        let repair_ends = core::mem::take(&mut self.repair_ends);
        Some(Box::pin(async move {
            let last_words = last_words(repair_ends).await;
            if !last_words.is_empty() {
                return format!("not started, because of the completion:\n{}", last_words.join("\n"));
            }
            if spec.completion().is_some() {
                match as_adopted(&connections).await {
                    Some(adopted) => (spec, connections) = adopted,
                    None => {
                        return "not started: Pacemaker mounts no volume with ext4 or XFS\n  fix: hatui drill"
                            .to_owned();
                    }
                }
            }
            let mut run = TestRun { spec: Arc::clone(&spec), facts: connections.read().await, clock, view };
            let ended = match real {
                Some((folder, state, local_host)) => {
                    if let Err(error) = connections.add_new_keys(&mut run.facts).await {
                        return error.to_string();
                    }
                    // Some states refuse only a test, so the plan of the review does not show them.
                    let plan = local_host.plan(&Request { task: Task::Test, ..Request::default() }, &spec, &run.facts);
                    if plan.state() != PlanState::Done {
                        let overview = overview_text(&spec, &run.facts, &plan, false);
                        return format!("not started: `hatui provision plan` must find nothing to do\n\n{overview}");
                    }
                    Box::pin(run.on_machines(&connections, &TestPart::ALL, &folder, state)).await
                }
                None => Box::pin(run.simulated(&tested)).await,
            };
            match ended {
                Ok(ended) => failover_test_text(&spec, &ended.test, clock.now(), false) + &ended.errors.join("\n"),
                Err(error) => error.to_string(),
            }
        }))
    }

    /// The event for the wizard. The output of steps is logged, and the wizard gets a survey directly.
    fn event(&self, loop_event: LoopEvent, wizard: &mut Wizard) -> WizardEvent {
        match loop_event {
            LoopEvent::Wizard(event) => event,
            LoopEvent::Surveyed(found, survey) => {
                wizard.take_survey(&found.spec, survey);
                WizardEvent::Found(found)
            }
            LoopEvent::Listed(found, list) => {
                wizard.take_machine_list(&found.spec, list);
                WizardEvent::Found(found)
            }
            LoopEvent::Machines(driver::DriverEvent::Read(facts)) => WizardEvent::Read(facts),
            LoopEvent::Machines(driver::DriverEvent::Output(tag, bytes)) => WizardEvent::Said(tag, bytes),
            LoopEvent::Machines(driver::DriverEvent::Ended { tag, description, took, exit, output }) => {
                let result = driver::result_line(&description, took, &exit);
                let last = log_output(&output, &result, self.log.as_deref()).to_string();
                WizardEvent::Ended { tag, exit, result, last }
            }
        }
    }

    /// The faults of the demo as an event, if they changed.
    fn new_faults(&mut self) -> Option<WizardEvent> {
        let Backend::Simulated(Some(demo)) = &self.backend else { return None };
        let faults = demo.faults();
        if faults == self.faults {
            return None;
        }
        self.faults.clone_from(&faults);
        Some(WizardEvent::Faults(faults))
    }

    pub(super) async fn close(&mut self) {
        let mut words = last_words(core::mem::take(&mut self.repair_ends)).await;
        if let Some(repair) = self.repair.take() {
            let undo = RecordedUndo::Impossible("hatui ended while its steps were running".to_owned());
            words.extend(repair.finish(None, undo).await.last_words);
        }
        for line in words {
            print_notice(&line);
        }
        if let Some(connections) = self.connections.take() {
            connections.close().await;
        }
    }
}

/// Waits until the runs of a completion have ended.
async fn last_words(ends: Vec<JoinHandle<RepairEnd>>) -> Vec<String> {
    let mut words = Vec::new();
    for end in ends {
        words.extend(end.await.unwrap_or_default().last_words);
    }
    words
}

/// An error in one line.
fn failed(error: &UserError) -> WizardEvent {
    let parts = [&error.what, &error.cause, &error.hint].map(|parts| parts.trim().replace('\n', "; "));
    WizardEvent::Failed(parts.into_iter().filter(|parts| !parts.is_empty()).collect::<Vec<_>>().join("; "))
}

/// Writes the answers into the cluster file, unless someone else changed it. Its comments stay.
fn save(files: &mut WizardFiles, text: String, overwrite: bool) -> Option<WizardEvent> {
    let failed = |cause: String| Some(WizardEvent::Failed(format!("cannot save {}: {cause}", files.file.display())));
    let text = match user_file::read_text(&files.file) {
        Err(error) if error.is_missing => text,
        Err(error) => return failed(error.cause),
        Ok(now) => match Draft::parse(&text).ok().and_then(|draft| draft.written_into(&now)) {
            Some(edited) if overwrite || files.known_content.as_ref() == Some(&now) => edited,
            None if overwrite => text,
            _ => return Some(WizardEvent::Differs),
        },
    };
    if let Err(error) = user_file::replace(&files.file, &Outgoing::whole(text.as_str(), Exception::Configuration)) {
        return failed(error.to_string());
    }
    files.known_content = Some(text);
    None
}

/// Waits for the report of a failover test.
async fn report(running_test: &mut Option<RunningTest>) -> String {
    match running_test {
        Some(running_test) => running_test.await,
        None => pending().await,
    }
}
