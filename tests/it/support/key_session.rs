//! A session controlled by keys on the simulator, in paused time, with its state in a folder.

use std::time::Duration;

use hatui::runtime::effects::carry_out;
use hatui::runtime::node_task::MonitoredNode;
use hatui::runtime::state::StateDir;
use hatui::runtime::{Clock, NodePool};
use hatui::transport::{Lane, SimulatedCluster, Transport};
use hatui_action::action::Danger;
use hatui_app::app::App;
use hatui_app::app::event::{Event, Mouse};
use hatui_app::app::screen::KeyTarget;
use hatui_app::session::actions::Stage;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::Key;
use hatui_base::wire::{Argv, Exit, NodeKey, RunId, Stamp};
use hatui_model::model::{Freshness, NodeConnection};
use hatui_model::observe::FeedOptions;
use hatui_sim::{Scenario, Sim};
use hatui_ui::ui::Appearance;
use hatui_ui::ui::hits::hit;
use tokio::sync::mpsc::Receiver;
use tokio::time::{Instant, timeout_at};

/// The output of a query that the test answers in place of the simulator.
type OwnAnswer = Box<dyn Fn(&NodeKey, &Argv) -> Option<String>>;

/// hatui on a simulated cluster, in tokio's paused time.
pub(crate) struct Session {
    pub(crate) app: App,
    pub(crate) demo: SimulatedCluster,
    pool: NodePool,
    events: Receiver<ClusterEvent>,
    pub(crate) clock: Clock,
    pub(crate) options: FeedOptions,
    pub(crate) state: StateDir,
    /// Whether hatui has quit.
    pub(crate) quit: bool,
    /// How many changes hatui has asked for.
    pub(crate) changes: usize,
    pub(crate) last_change: Option<Argv>,
    pub(crate) own_answer: OwnAnswer,
    /// After this many runs, the preview program fails.
    pub(crate) previews_left: usize,
    /// While it is `Some`, runs of the preview program wait here, as on an overloaded node.
    pub(crate) held_previews: Option<Vec<Effect>>,
    /// The whole CIB, in place of that of the simulator.
    pub(crate) own_cib: Option<String>,
    /// Whether hatui waits for [`Self::answer_history`].
    pub(crate) wants_history: bool,
    /// Whether the client sends requests now.
    pub(crate) sends_requests: bool,
    corosync_nonces: std::collections::BTreeMap<NodeKey, String>,
}

pub(crate) fn monitored_nodes(demo: &SimulatedCluster, options: FeedOptions) -> Vec<MonitoredNode> {
    let nodes = demo.nodes().into_iter().map(|key| MonitoredNode {
        transport: Transport::Simulated(demo.clone(), key.clone()),
        key,
        options,
    });
    nodes.collect()
}

/// The time at which a session on a new cluster starts.
pub(crate) const START: Stamp = Stamp::from_secs(1_767_621_600);

impl Session {
    /// Starts a session on a new cluster. Returns when all nodes have sent data.
    pub(crate) async fn start(scenario: &str) -> Self {
        Self::start_in(&Scenario::named(scenario).unwrap(), |_| ()).await
    }

    /// The same, after a change of the simulator.
    pub(crate) async fn start_in(scenario: &Scenario, prepare: impl FnOnce(&mut Sim)) -> Self {
        let clock = Clock::starting_at(START);
        let mut sim = Sim::new(scenario, 7, clock.now());
        prepare(&mut sim);
        let demo = SimulatedCluster::new(sim, move || clock.now());
        let mut session = Self::on(demo, clock, StateDir::nowhere());
        session.until_live().await;
        session
    }

    /// The same under the rules of `hatui sudoers --act`.
    pub(crate) async fn start_with_sudo(scenario: &str) -> Self {
        let Self { demo, clock, .. } = Self::start(scenario).await;
        demo.with_sim(Sim::use_sudo_rules_for_actions);
        // The status is polled, and would miss a quick stop.
        demo.with_sim(|sim| sim.slow_down_operation("web-app", "stop", Duration::from_secs(3)));
        let options = FeedOptions { sudo: true, ..FeedOptions::default() };
        let mut session = Self::with_options(demo, clock, StateDir::nowhere(), options);
        session.until_live().await;
        session
    }

    /// Starts a session on an existing cluster, with the state of earlier sessions. No node has sent data yet.
    pub(crate) fn on(demo: SimulatedCluster, clock: Clock, state: StateDir) -> Self {
        Self::with_options(demo, clock, state, FeedOptions::default())
    }

    /// The same, with other options for the watchers.
    pub(crate) fn with_options(demo: SimulatedCluster, clock: Clock, state: StateDir, options: FeedOptions) -> Self {
        let source = ClusterKind::Simulated("a test's".to_owned());
        let app = App::new(source, Some("test"), &demo.nodes(), clock.now());
        let (pool, _, events) = NodePool::connect(monitored_nodes(&demo, options), clock);
        let past = state.read_past();
        let mut session = Self {
            app,
            demo,
            pool,
            events,
            clock,
            options,
            state,
            quit: false,
            changes: 0,
            last_change: None,
            own_answer: Box::new(|_, _| None),
            previews_left: usize::MAX,
            held_previews: None,
            own_cib: None,
            wants_history: false,
            sends_requests: false,
            corosync_nonces: std::collections::BTreeMap::new(),
        };
        if let Some(past) = past {
            session.handle(past);
        }
        session
    }

    /// Another operator's session on the same cluster, once it has data.
    pub(crate) async fn second(&self) -> Self {
        let mut second = Self::on(self.demo.clone(), self.clock, StateDir::nowhere());
        second.pass(Duration::from_secs(10)).await;
        second
    }

    pub(crate) fn finding(&self, id: &str) -> Option<&hatui_model::model::Finding> {
        self.app.session.live().findings().iter().find(|finding| finding.rule.id() == id)
    }

    /// A new session on the same cluster; this one ends as by SIGKILL.
    pub(crate) fn kill_and_restart(self, state: StateDir) -> Self {
        let Self { demo, clock, pool, state: own, .. } = self;
        drop((pool, own));
        Self::on(demo, clock, state)
    }

    pub(crate) async fn until_live(&mut self) {
        let live = |app: &App| {
            let state = app.session.live().state();
            let is_live =
                |connection: &NodeConnection| matches!(connection, NodeConnection::Connected(Freshness::Live, _));
            let has_no_drbd = |view: &hatui_model::model::View| {
                view.drbd_mode == Some(hatui_model::model::reports::observation::DrbdMode::Absent)
            };
            state.status.is_some()
                && state.quorum.is_some()
                && (!state.replicas.is_empty() || app.session.live().views().values().all(has_no_drbd))
                && state.nodes.iter().all(|row| is_live(&row.sight))
        };
        self.until("all nodes live", Duration::from_secs(20), live).await;
    }

    /// Adds a frame to the feed `corosync` of a node.
    pub(crate) fn send_frame(&mut self, node: usize, head: &str, payload: &str) {
        let node = self.demo.nodes()[node].clone();
        let bytes = format!("@hatui {} {head} bytes={}\n{payload}\n", self.corosync_nonces[&node], payload.len());
        self.handle(ClusterEvent::FeedBytes {
            node,
            feed: hatui_model::model::Feed::Corosync,
            bytes: bytes.into_bytes(),
        });
    }

    pub(crate) fn handle(&mut self, event: impl Into<Event>) {
        let event = event.into();
        if let Event::Session(ClusterEvent::FeedStarted { node, feed: hatui_model::model::Feed::Corosync, nonce }) =
            &event
        {
            self.corosync_nonces.insert(node.clone(), nonce.clone());
        }
        for effect in self.app.handle(event, self.clock.now()) {
            self.perform(effect);
        }
    }

    fn own_output(&self, node: &NodeKey, job: &NodeJob) -> Option<String> {
        match job {
            NodeJob::Ask(argv) | NodeJob::Agents(argv) => (self.own_answer)(node, argv),
            NodeJob::WholeCib => self.own_cib.clone(),
            _ => None,
        }
    }

    pub(crate) fn perform(&mut self, effect: Effect) {
        if let Effect::Run { job: NodeJob::Change(argv), .. } = &effect {
            self.changes += 1;
            self.last_change = Some(argv.clone());
        }
        if matches!(effect, Effect::StartClient(_) | Effect::StopClient) {
            self.sends_requests = matches!(effect, Effect::StartClient(_));
        }
        self.wants_history |= matches!(effect, Effect::ReadHistory(..));
        if let Effect::Run { run, node, job, .. } = &effect
            && let Some(output) = self.own_output(node, job)
        {
            let stdout = output.into_bytes();
            return self.handle(ClusterEvent::Ran {
                run: *run,
                exit: Exit::Code(0),
                stdout,
                stderr: Vec::new(),
                nonce: None,
            });
        }
        if let Effect::Run { run, job: NodeJob::Preview { .. }, .. } = effect {
            if let Some(held) = &mut self.held_previews {
                return held.push(effect);
            }
            let Some(left) = self.previews_left.checked_sub(1) else {
                return self.handle(ClusterEvent::Ran {
                    run,
                    exit: Exit::Code(1),
                    stdout: Vec::new(),
                    stderr: Vec::new(),
                    nonce: None,
                });
            };
            self.previews_left = left;
        }
        match carry_out(effect, &mut self.pool, &self.state) {
            Ok(Some(event)) => self.handle(event),
            Ok(None) => {}
            Err(effect) => self.quit |= matches!(*effect, Effect::Quit),
        }
    }

    /// Replaces all connections. What the nodes have sent over the old ones is lost.
    pub(crate) fn reconnect(&mut self) {
        (self.pool, _, self.events) = NodePool::connect(monitored_nodes(&self.demo, self.options), self.clock);
    }

    pub(crate) async fn answer_history(&mut self) {
        self.wants_history = false;
        hatui::runtime::answer_history_from_nodes(&mut self.app, &self.pool, self.clock).await;
    }

    /// The answer for `Event::History`. The session can go on while it is read.
    pub(crate) fn read_history(&mut self) -> impl Future<Output = hatui_app::app::HistoryState> + use<> {
        self.wants_history = false;
        hatui::runtime::read_last_day(monitored_nodes(&self.demo, self.options), self.clock)
    }

    /// Starts a command that hatui knows nothing of.
    pub(crate) fn run_on_first_node(&mut self, argv: Argv) {
        self.run_on(0, argv);
    }

    pub(crate) fn run_on(&mut self, node: usize, argv: Argv) {
        let (run, node, job) = (RunId(u64::MAX), self.demo.nodes().remove(node), NodeJob::Ask(argv));
        self.perform(Effect::Run { run, node, job, deadline: Duration::from_secs(10), for_action: false, first: None });
    }

    /// The output of a command, with its secrets.
    pub(crate) async fn output_on_first_node(&self, argv: Argv) -> String {
        let run = self.pool.start_run(&self.demo.nodes()[0], argv, Lane::Command, Duration::from_secs(10));
        String::from_utf8(run.await.unwrap().stdout).unwrap()
    }

    /// Keys that act at once. `text_is_harmless.rs` types as people do.
    pub(crate) fn press(&mut self, keys: &[Key]) {
        for key in keys {
            self.handle(Event::ScriptedKey(*key));
        }
    }

    /// A click on a place of the last frame.
    pub(crate) fn click(&mut self, column: u16, row: u16) {
        self.handle(Event::Mouse(Mouse::Click(hit(&self.app, &Appearance::default(), column, row))));
    }

    /// Lets time pass, with one tick at its end.
    pub(crate) async fn pass(&mut self, time: Duration) {
        let end = Instant::now() + time;
        while let Ok(event) = timeout_at(end, self.events.recv()).await {
            self.handle(event.unwrap());
        }
        self.handle(ClusterEvent::Tick);
    }

    /// The same, and calls `draw` whenever the screen would get a frame.
    pub(crate) async fn pass_with_frames(&mut self, time: Duration, mut draw: impl FnMut(&mut App)) {
        let end = Instant::now() + time;
        let mut is_over = false;
        while !is_over {
            let event = timeout_at(end, self.events.recv()).await;
            is_over = event.is_err();
            self.handle(event.map_or(ClusterEvent::Tick, Option::unwrap));
            if self.app.session.take_changed() {
                draw(&mut self.app);
            }
        }
    }

    /// Waits until hatui quits.
    pub(crate) async fn until_quit(&mut self, limit: Duration) {
        let start = Instant::now();
        while !self.quit {
            assert!(
                start.elapsed() < limit,
                "waited {limit:?} for its end\n{:#?}",
                self.app.session.actions().current()
            );
            if let Ok(event) = timeout_at(Instant::now() + Duration::from_millis(500), self.events.recv()).await {
                self.handle(event.unwrap());
            } else {
                self.handle(ClusterEvent::Tick);
            }
        }
        self.state.finish().await;
    }

    /// Waits for the wanted state of the app, and until its files are written.
    pub(crate) async fn until(&mut self, what: &str, limit: Duration, wanted: impl Fn(&App) -> bool) {
        let start = Instant::now();
        let mut tick = start;
        while !wanted(&self.app) {
            let rolling_phase = || self.app.rolling().map(|rolling| (rolling.node().cloned(), rolling.phase().clone()));
            let current = || self.app.session.actions().current();
            assert!(start.elapsed() < limit, "waited {limit:?} for: {what}\n{:?}\n{:#?}", rolling_phase(), current());
            if let Ok(event) = timeout_at(tick, self.events.recv()).await {
                self.handle(event.unwrap());
            } else {
                // Each tick rebuilds the state of the cluster, so a long wait gets fewer.
                let is_long = start.elapsed() > Duration::from_secs(35);
                tick += if is_long { start.elapsed() / 20 } else { Duration::from_millis(500) };
                self.handle(ClusterEvent::Tick);
            }
        }
        self.state.finish().await;
    }

    /// Confirms the previewed action, and waits for its verdict.
    pub(crate) async fn run_action(&mut self, what: &str) {
        self.run_until_verdict(what).await;
        self.press(&[Key::Esc]);
    }

    /// Confirms the previewed action, and waits for its verdict, which stays on the screen.
    pub(crate) async fn run_until_verdict(&mut self, what: &str) {
        self.confirm(what).await;
        let minutes = Duration::from_mins(5);
        let over = |app: &App| is_page_stable(app) && matches!(stage(app), Some(Stage::Over { .. }));
        self.until(&format!("the verdict of {what}"), minutes, over).await;
        self.open_action();
    }

    /// Opens the page of the action, if it has only its rows.
    pub(crate) fn open_action(&mut self) {
        if !self.app.action_rows(80).is_empty() {
            self.press(&[Key::Char('a')]);
        }
    }

    /// Confirms the previewed action, again after each refresh of the preview.
    pub(crate) async fn confirm(&mut self, what: &str) {
        let minute = Duration::from_mins(1);
        let ready = |app: &App| is_page_stable(app) && matches!(stage(app), Some(Stage::Ready { .. }));
        for _ in 0..10 {
            self.until(&format!("the preview of {what}"), minute, ready).await;
            let Some(Stage::Ready { plan, .. }) = stage(&self.app) else { panic!("no plan") };
            let (danger, name) = (plan.confirmation.danger, plan.confirmation.name.clone());
            if danger == Danger::Confirm {
                self.press(&[Key::Tab, Key::Enter]);
            } else {
                let typed: Vec<Key> = name.chars().map(Key::Char).collect();
                self.press(&typed);
                self.press(if danger == Danger::Statement { &[Key::Tab, Key::Enter] } else { &[Key::Enter] });
            }
            let checked = |app: &App| match stage(app) {
                Some(Stage::Running { execution, .. }) => execution.has_begun(),
                _ => true,
            };
            self.until(&format!("the check before {what}"), minute, checked).await;
            if !matches!(stage(&self.app), Some(Stage::Previewing { .. } | Stage::Ready { .. })) {
                return;
            }
        }
        panic!("something moves all the time: {what} never began");
    }
}

/// Whether the page of the action accepts keys again after its last change.
pub(crate) fn is_page_stable(app: &App) -> bool {
    app.session.actions().current().is_some() && app.screen().is_stable(KeyTarget::Action, app.session.now())
}

/// The stage of the action on the screen.
pub(crate) fn stage(app: &App) -> Option<&Stage> {
    app.session.actions().current().map(|current| &current.stage)
}
