//! The event loop of the wizard: keys and reports of machines in, effects out, a new frame after each.

use core::future::{pending, poll_fn};
use core::pin::Pin;
use core::time::Duration;
use std::io;
use std::path::PathBuf;
use std::sync::Arc;

use crossterm::event::{Event as Raw, EventStream};
use futures_util::Stream;
use tokio::sync::mpsc::{UnboundedReceiver, UnboundedSender, unbounded_channel};
use tokio::sync::watch;
use tokio::time::{MissedTickBehavior, interval};

use super::demo::Demo;
use super::driver::{self, log_output, log_start, perform};
use super::{Access, Connections, Log, Purpose, TestRun, TestView};
use crate::app::{FaultOffer, Key};
use crate::cli::Options;
use crate::error::UserError;
use crate::provision::{ApplyOrder, Draft, Spec, TestPart};
use crate::report::failover_test_text;
use crate::runtime::interrupts::{Interrupt, Interrupts};
use crate::runtime::select::HostPaths;
use crate::runtime::state::StateDir;
use crate::runtime::terminal::TerminalGuard;
use crate::runtime::{Clock, input, user_file};
use crate::steps::Cancel;
use crate::ui::{Appearance, draw_wizard};
use crate::wire::Exit;
use crate::wizard::{Discovery, Wizard, WizardEffect, WizardEvent};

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
    Machines(driver::DriverEvent),
}

impl From<driver::DriverEvent> for LoopEvent {
    fn from(event: driver::DriverEvent) -> Self {
        Self::Machines(event)
    }
}

/// Performs the effects of the wizard.
pub(crate) struct EffectRunner {
    backend: Backend,
    clock: Clock,
    connections: Option<Arc<Connections>>,
    log: Option<Log>,
    faults: Vec<FaultOffer>,
    events: UnboundedSender<LoopEvent>,
    receiver: UnboundedReceiver<LoopEvent>,
}

impl EffectRunner {
    /// A performer for real machines.
    pub(crate) fn real(files: WizardFiles, clock: Clock) -> Self {
        Self::on(Backend::Real(Box::new(files)), clock)
    }

    /// A performer for simulated machines, which run by `clock`.
    pub(crate) fn simulated(clock: Clock) -> Self {
        Self::on(Backend::Simulated(None), clock)
    }

    fn on(backend: Backend, clock: Clock) -> Self {
        let (events, receiver) = unbounded_channel();
        Self { backend, clock, connections: None, log: None, faults: Vec::new(), events, receiver }
    }

    fn send(&self, event: WizardEvent) {
        // Sending cannot fail: the performer owns the receiver too.
        let _ = self.events.send(LoopEvent::Wizard(event));
    }

    fn perform(&mut self, effect: WizardEffect) {
        match effect {
            WizardEffect::Read { spec, is_final } => {
                // No run is under way, and another hatui may begin one.
                self.log = None;
                match self.connections_for(&Arc::new(*spec), is_final) {
                    Ok(connections) => self.read(connections),
                    Err(error) => self.send(failed(&error)),
                }
            }
            WizardEffect::Run(order) => self.run(order),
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
            // The event loop handles these effects.
            WizardEffect::Prove | WizardEffect::Monitor | WizardEffect::Quit => {}
        }
    }

    /// The machines of a description, with the connections that exist already.
    fn connections_for(&mut self, spec: &Arc<Spec>, is_final: bool) -> Result<Arc<Connections>, UserError> {
        let connections = match &mut self.backend {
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
                if let Some(connections) =
                    self.connections.as_ref().and_then(|connections| connections.with_spec(spec, &access, &known_hosts))
                {
                    connections
                } else {
                    if let Some(old) = self.connections.take() {
                        tokio::spawn(async move { old.close().await });
                    }
                    Connections::of(spec, &access, known_hosts, &files.paths, self.clock)?
                }
            }
        };
        let connections = Arc::new(connections);
        self.connections = Some(Arc::clone(&connections));
        Ok(connections)
    }

    /// Reads the machines of a description in a task of its own.
    fn read(&self, connections: Arc<Connections>) {
        let events = self.events.clone();
        tokio::spawn(async move {
            let Some(spec) = connections.spec() else { return };
            let (mut facts, images) = (connections.read().await, connections.images().await);
            let event = match connections.add_new_keys(&mut facts).await {
                Ok(()) => WizardEvent::Found(Box::new(Discovery { spec: Spec::clone(spec), facts, images })),
                Err(error) => failed(&error),
            };
            let _ = events.send(LoopEvent::Wizard(event));
        });
    }

    /// Carries out an order of the run.
    fn run(&mut self, order: ApplyOrder) {
        let Some(connections) = &self.connections else { return };
        match &mut self.backend {
            Backend::Simulated(Some(demo)) => demo.is_used = true,
            Backend::Simulated(None) => {}
            Backend::Real(files) => {
                if self.log.is_none()
                    && let (ApplyOrder::Run { tag, step, .. }, Some(spec)) = (&order, connections.spec())
                {
                    match Log::of(&spec.name, &files.folder, self.clock) {
                        Ok(log) => self.log = Some(log),
                        Err(error) => {
                            let output = format!("{}; {}", error.what, error.hint).into_bytes();
                            let (tag, description) = (*tag, step.words.clone());
                            let (took, exit) = (Duration::ZERO, Exit::Code(1));
                            let ended = driver::DriverEvent::Ended { tag, description, took, exit, output };
                            let _ = self.events.send(ended.into());
                            return;
                        }
                    }
                }
            }
        }
        if let (ApplyOrder::Run { step, .. }, Some(log)) = (&order, &self.log) {
            log_start(step, log);
        }
        perform(order, connections, self.clock, self.events.clone());
    }

    /// Starts the failover test of the cluster that was made.
    fn test_failover(&mut self, view: TestView) -> Option<RunningTest> {
        // The test opens and locks the log itself.
        self.log = None;
        let (connections, clock) = (self.connections.clone()?, self.clock);
        let spec = Arc::clone(connections.spec()?);
        let real = match &self.backend {
            Backend::Real(files) => Some((files.folder.clone(), files.state.clone())),
            Backend::Simulated(_) => None,
        };
        Some(Box::pin(async move {
            let run = TestRun { spec: Arc::clone(&spec), facts: connections.read().await, clock, view };
            let ended = match real {
                Some((folder, state)) => Box::pin(run.on_machines(&connections, &TestPart::ALL, &folder, state)).await,
                None => Box::pin(run.simulated()).await,
            };
            match ended {
                Ok(ended) => failover_test_text(&spec, &ended.test, clock.now(), false) + &ended.errors.join("\n"),
                Err(error) => error.to_string(),
            }
        }))
    }

    /// The event for the wizard. The output of steps is logged.
    fn event(&self, loop_event: LoopEvent) -> WizardEvent {
        match loop_event {
            LoopEvent::Wizard(event) => event,
            LoopEvent::Machines(driver::DriverEvent::Read(facts)) => WizardEvent::Read(facts),
            LoopEvent::Machines(driver::DriverEvent::Output(tag, bytes)) => WizardEvent::Said(tag, bytes),
            LoopEvent::Machines(driver::DriverEvent::Ended { tag, description, took, exit, output }) => {
                let result = driver::result_line(&description, took, &exit);
                let last = log_output(&output, &result, self.log.as_ref()).to_string();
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

    async fn close(self) {
        if let Some(connections) = self.connections {
            connections.close().await;
        }
    }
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
    if let Err(error) = user_file::replace(&files.file, &text) {
        return failed(error.to_string());
    }
    files.known_content = Some(text);
    None
}

/// Runs the wizard until the user leaves it. Returns whether the monitor is next.
pub(crate) async fn run(wizard: &mut Wizard, mut performer: EffectRunner, appearance: Appearance) -> io::Result<bool> {
    let mut guard = TerminalGuard::take(false)?;
    let outcome = event_loop(wizard, &mut performer, appearance, &mut guard).await;
    drop(guard);
    performer.close().await;
    outcome
}

async fn event_loop(
    wizard: &mut Wizard,
    performer: &mut EffectRunner,
    appearance: Appearance,
    guard: &mut TerminalGuard,
) -> io::Result<bool> {
    let mut keys = EventStream::new();
    let mut interrupts = Interrupts::listen()?;
    let mut tick = interval(TICK);
    tick.set_missed_tick_behavior(MissedTickBehavior::Skip);
    let size = guard.terminal.size()?;
    let mut event = Some(WizardEvent::Resize { columns: size.width, rows: size.height });
    let (page, mut progress) = unbounded_channel();
    let mut running_test: Option<RunningTest> = None;
    let (cancel, _) = watch::channel(Cancel::No);
    // Whether hatui has to end. A failover test leaves a healthy cluster first.
    let mut must_quit = false;
    while !must_quit || running_test.is_some() {
        // All output that has arrived leads to one frame.
        while let Some(now) = event.take() {
            for effect in wizard.update(now, performer.clock.now()) {
                match effect {
                    WizardEffect::Quit => return Ok(false),
                    WizardEffect::Monitor => return Ok(true),
                    WizardEffect::Prove => {
                        running_test =
                            performer.test_failover(TestView::Page { lines: page.clone(), cancel: cancel.subscribe() });
                    }
                    effect => performer.perform(effect),
                }
            }
            event = performer.receiver.try_recv().ok().map(|loop_event| performer.event(loop_event));
        }
        cancel.send_replace(if must_quit { Cancel::Waiting } else { wizard.cancel() });
        if !must_quit {
            must_quit = guard.terminal.draw(|frame| draw_wizard(frame, wizard, &appearance)).is_err();
        }
        event = tokio::select! {
            biased;
            interrupt = interrupts.next() => {
                // Steps run to their end on their machines.
                must_quit |= interrupt != Interrupt::Key;
                (interrupt == Interrupt::Key).then_some(WizardEvent::Key(Key::Ctrl('c')))
            }
            raw = poll_fn(|context| Pin::new(&mut keys).poll_next(context)), if !must_quit => match raw {
                Some(Ok(Raw::Resize(columns, rows))) => Some(WizardEvent::Resize { columns, rows }),
                Some(Ok(raw)) => input::key(&raw).map(WizardEvent::Key),
                Some(Err(_)) | None => {
                    must_quit = true;
                    None
                }
            },
            report = report(&mut running_test) => {
                running_test = None;
                Some(WizardEvent::Proof { lines: report.lines().map(str::to_owned).collect(), is_over: true })
            }
            lines = progress.recv() => lines.map(|lines| WizardEvent::Proof { lines, is_over: false }),
            loop_event = performer.receiver.recv() => loop_event.map(|loop_event| performer.event(loop_event)),
            _ = tick.tick() => Some(performer.new_faults().unwrap_or(WizardEvent::Tick)),
        };
    }
    Ok(false)
}

/// Waits for the report of a failover test.
async fn report(running_test: &mut Option<RunningTest>) -> String {
    match running_test {
        Some(running_test) => running_test.await,
        None => pending().await,
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::sleep;

    use super::*;
    use crate::provision::plan_erasing;
    use crate::wire::Stamp;
    use crate::wizard::{DEMO_SPEED, WizardPage};

    /// The demo without a terminal, in paused time.
    struct DemoSession {
        wizard: Wizard,
        performer: EffectRunner,
        is_monitor: bool,
    }

    impl DemoSession {
        fn start() -> Self {
            let clock = Clock::starting_at(Stamp::from_secs(1_800_000_000)).faster(DEMO_SPEED);
            let wizard = Wizard::new(true, None, Arc::new(plan_erasing));
            let mut session = Self { wizard, performer: EffectRunner::simulated(clock), is_monitor: false };
            session.handle(WizardEvent::Resize { columns: 120, rows: 60 });
            session
        }

        fn handle(&mut self, event: WizardEvent) {
            for effect in self.wizard.update(event, self.performer.clock.now()) {
                self.is_monitor |= effect == WizardEffect::Monitor;
                if effect == WizardEffect::Prove {
                    self.performer.send(WizardEvent::Proof { lines: Vec::new(), is_over: true });
                }
                self.performer.perform(effect);
            }
        }

        fn screen(&self) -> String {
            self.wizard.view().lines.iter().map(|line| line.text() + "\n").collect()
        }

        /// Lets time pass until the wizard is as wanted.
        async fn wait(&mut self, wanted: impl Fn(&Wizard, &str) -> bool) {
            for _ in 0..20_000 {
                if wanted(&self.wizard, &self.screen()) {
                    return;
                }
                let loop_event = tokio::select! {
                    biased;
                    loop_event = self.performer.receiver.recv() => loop_event,
                    () = sleep(TICK) => None,
                };
                let event = match loop_event {
                    Some(loop_event) => self.performer.event(loop_event),
                    None => self.performer.new_faults().unwrap_or(WizardEvent::Tick),
                };
                self.handle(event);
            }
            panic!("waited in vain on the page {}:\n{}", self.wizard.page(), self.screen());
        }

        /// Answers all questions with Enter, and starts the run.
        async fn begin(&mut self) {
            for page in
                [WizardPage::Network, WizardPage::Storage, WizardPage::Service, WizardPage::Fencing, WizardPage::Review]
            {
                self.handle(WizardEvent::Key(Key::Enter));
                self.wait(|wizard, _| wizard.page() == page).await;
            }
            self.wait(|_, screen| screen.contains("Type yes to start")).await;
            for key in ['y', 'e', 's'].map(Key::Char).into_iter().chain([Key::Enter]) {
                self.handle(WizardEvent::Key(key));
            }
            self.wait(|wizard, _| wizard.page() == WizardPage::Run).await;
        }

        /// Waits for the end of the run: the service runs, and nothing was lost.
        async fn finish(mut self) {
            self.wait(|wizard, screen| wizard.page() == WizardPage::Proof && screen.contains("Next is the monitor"))
                .await;
            let Backend::Simulated(Some(demo)) = &self.performer.backend else { panic!("no machines") };
            demo.machines.at_now(|machines| {
                assert!(machines.service().is_ok(), "{:?}", machines.service());
                assert!(machines.violations().is_empty(), "{:?}", machines.violations());
            });
            self.handle(WizardEvent::Key(Key::Enter));
            assert!(self.is_monitor);
        }
    }

    #[tokio::test(start_paused = true)]
    async fn demo_ends_with_running_service() {
        let mut session = DemoSession::start();
        session.begin().await;
        session.finish().await;
    }

    #[tokio::test(start_paused = true)]
    async fn demo_survives_power_cut_and_lost_connection() {
        for fault in ['k', 'c'] {
            let mut session = DemoSession::start();
            session.begin().await;
            session.wait(|_, screen| screen.contains("install packages")).await;
            session.handle(WizardEvent::Key(Key::Char('!')));
            session.handle(WizardEvent::Key(Key::Char(fault)));
            session.finish().await;
        }
    }
}
