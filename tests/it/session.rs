//! Whole sessions on the simulator, in paused time: connections, faults, repeated inputs.

use std::time::Duration;

use hatui::runtime::effects::carry_out;
use hatui::runtime::node_task::MonitoredNode;
use hatui::runtime::once;
use hatui::runtime::state::StateDir;
use hatui::runtime::{Clock, NodePool, fault_offers};
use hatui::transport::{Finished, Lane, SimulatedCluster, Transport};
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::effect::{Effect, NodeJob};
use hatui_app::session::{ClusterEvent, ClusterKind};
use hatui_app::text::Key;
use hatui_base::wire::{Argv, Exit, NodeKey, RunId, Stamp};
use hatui_model::model::Progress;
use hatui_model::model::{ConnectionErrorKind, Contact, Freshness, NodeConnection};
use hatui_model::observe::FeedOptions;
use hatui_sim::{Scenario, Sim};
use hatui_ui::ui::{Appearance, Symbols, Theme, draw};
use ratatui::Terminal;
use ratatui::backend::TestBackend;
use tokio::sync::mpsc::Receiver;
use tokio::sync::oneshot;
use tokio::time::{Instant, timeout_at};

/// A session whose time is tokio's paused time.
struct Session {
    app: App,
    pool: NodePool,
    events: Receiver<ClusterEvent>,
    demo: SimulatedCluster,
    clock: Clock,
    /// All events of the app, with their times.
    inputs: Vec<(Stamp, Event)>,
}

fn nodes(demo: &SimulatedCluster) -> Vec<NodeKey> {
    demo.nodes()
}

impl Session {
    fn start(scenario: &str) -> Self {
        Self::with_scenario(scenario, &Scenario::named(scenario).unwrap())
    }

    fn with_scenario(name: &str, scenario: &Scenario) -> Self {
        let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
        let sim = Sim::new(scenario, 7, clock.now());
        let demo = SimulatedCluster::new(sim, move || clock.now());
        let watched = nodes(&demo)
            .into_iter()
            .map(|key| MonitoredNode {
                transport: Transport::Simulated(demo.clone(), key.clone()),
                key,
                options: FeedOptions::default(),
            })
            .collect();
        let app = App::new(ClusterKind::Simulated(name.to_owned()), Some("test"), &nodes(&demo), clock.now());
        let (pool, _, events) = NodePool::connect(watched, clock);
        Self { app, pool, events, demo, clock, inputs: Vec::new() }
    }

    fn handle(&mut self, event: impl Into<Event>) {
        let at = self.clock.now();
        let event = event.into();
        self.inputs.push((at, event.clone()));
        for effect in self.app.handle(event, at) {
            if let Effect::Inject(key) = effect {
                self.demo.inject(key).unwrap();
            }
        }
    }

    fn keys(&mut self, keys: &str) {
        for key in keys.chars() {
            self.handle(Event::Faults(fault_offers(&self.demo.faults())));
            self.handle(Event::ScriptedKey(Key::Char(key)));
        }
    }

    /// Lets time pass until the app is in the wanted state; a timeout prints what was missing.
    async fn until(&mut self, what: &str, limit: Duration, wanted: impl Fn(&App) -> bool) -> Duration {
        let start = Instant::now();
        let mut tick = start;
        while !wanted(&self.app) {
            assert!(start.elapsed() < limit, "waited {limit:?} for: {what}\n{}", screen(&self.app, 120, 40));
            if let Ok(event) = timeout_at(tick, self.events.recv()).await {
                self.handle(event.unwrap());
            } else {
                tick += Duration::from_millis(500);
                self.handle(ClusterEvent::Tick);
            }
        }
        start.elapsed()
    }

    async fn all_live(&mut self) {
        self.until("all nodes live", Duration::from_secs(10), |app| {
            app.session
                .live()
                .state()
                .nodes
                .iter()
                .all(|row| matches!(row.sight, NodeConnection::Connected(Freshness::Live, _)))
                && app.session.live().state().status.is_some()
        })
        .await;
    }
}

fn screen(app: &App, columns: u16, rows: u16) -> String {
    let appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
    let mut terminal = Terminal::new(TestBackend::new(columns, rows)).unwrap();
    terminal.draw(|frame| draw(frame, app, &appearance)).unwrap();
    format!("{:?}", terminal.backend().buffer())
}

fn connection_of<'a>(app: &'a App, node: &str) -> &'a NodeConnection {
    let rows = &app.session.live().state().nodes;
    &rows.iter().find(|row| row.key.as_ref().is_some_and(|key| key.as_str() == node)).unwrap().sight
}

#[tokio::test(start_paused = true)]
async fn frozen_node_goes_late_silent_lost_while_others_stay_live() {
    let mut session = Session::start("three-nodes");
    session.all_live().await;
    session.keys("!z");
    let frozen = ["ha-node-1", "ha-node-2", "ha-node-3"];
    let any_node =
        |app: &App, wanted: fn(&NodeConnection) -> bool| frozen.iter().any(|node| wanted(connection_of(app, node)));
    let late = session
        .until("a node late", Duration::from_secs(5), |app| {
            any_node(app, |connection| matches!(connection, NodeConnection::Connected(Freshness::Late, _)))
        })
        .await;
    let silent = session
        .until("a node silent", Duration::from_secs(5), |app| {
            any_node(app, |connection| matches!(connection, NodeConnection::Connected(Freshness::Silent, _)))
        })
        .await;
    assert!(late <= Duration::from_secs(4) && late + silent <= Duration::from_secs(7), "{late:?} {silent:?}");
    session
        .until("the connection torn down", Duration::from_secs(20), |app| {
            any_node(app, |connection| matches!(connection, NodeConnection::Lost { .. }))
        })
        .await;
    let live = frozen.iter().filter(|node| connection_of(&session.app, node).is_fresh()).count();
    assert_eq!(live, 2, "{}", screen(&session.app, 120, 40));
}

#[tokio::test(start_paused = true)]
async fn a_dead_node_is_lost_with_a_reason_and_returns() {
    let mut session = Session::start("two-nodes");
    session.all_live().await;
    session.keys("!k");
    session
        .until("the connection lost", Duration::from_secs(40), |app| {
            let contact = &app.session.live().views()[&NodeKey::new("ha-node-1")].contact.value;
            matches!(contact, Contact::Lost { trouble: error, .. } if error.kind == ConnectionErrorKind::Unreachable)
        })
        .await;
    // During later attempts the screen still shows the reason; "connecting" is for the first attempt only.
    session
        .until("an attempt that runs", Duration::from_secs(30), |app| screen(app, 120, 40).contains("retrying"))
        .await;
    session
        .until("the attempt ended", Duration::from_secs(30), |app| {
            let shown = screen(app, 120, 40);
            assert!(
                matches!(connection_of(app, "ha-node-1"), NodeConnection::Lost { .. }) && !shown.contains("connecting"),
                "{shown}"
            );
            assert!(shown.contains("unreachable, "), "{shown}");
            !shown.contains("retrying")
        })
        .await;
    // The node's data from before the fencing does not count. Alone in its ring, it is not a second partition.
    let assert_not_split = |app: &App| {
        let rules: Vec<_> = app.session.live().findings().iter().map(|finding| finding.rule.id()).collect();
        let forbidden = ["split-cluster", "drbd-two-primaries", "links-down"];
        assert!(!rules.iter().any(|rule| forbidden.contains(rule)), "{rules:?}");
        assert!(!app.session.live().state().is_partitioned(), "{:?}", app.session.live().state().partitions);
    };
    let back = |app: &App| {
        assert_not_split(app);
        connection_of(app, "ha-node-1").is_fresh()
    };
    session.until("the node back and live", Duration::from_mins(2), back).await;
    let resync = |app: &App| {
        assert_not_split(app);
        app.session
            .live()
            .findings()
            .iter()
            .find(|finding| finding.rule.id() == "drbd-resync")
            .map(|it| it.title.to_string())
    };
    session.until("the resync", Duration::from_mins(1), |app| resync(app).is_some()).await;
    let begins = resync(&session.app).unwrap();
    assert!(begins.contains("resync, ") || begins.contains("resync 0.0 %"), "{begins}");
    let healthy = |app: &App| {
        assert_not_split(app);
        app.session.live().verdict() == hatui_model::model::claim::Verdict::Healthy
    };
    session.until("healthy again", Duration::from_secs(200), healthy).await;
    let log: Vec<String> = session
        .app
        .session
        .live()
        .log()
        .newest_first()
        .map(|event| format!("{} {}", event.subject, event.description))
        .collect();
    for expected in ["ha-node-1 UNCLEAN (offline)", "store Promoted on ha-node-2", "ha-node-1 online"] {
        assert!(log.iter().any(|line| line == expected), "{expected} is not in {log:#?}");
    }
}

#[tokio::test(start_paused = true)]
async fn a_disconnect_of_drbd_8_4_is_in_the_event_log_at_once_and_its_resync_has_progress() {
    let scenario = format!("drbd_84 = true\n{}", include_str!("../../crates/sim/src/scenarios/two-nodes.toml"));
    let mut session = Session::with_scenario("two-nodes", &Scenario::from_toml(&scenario).unwrap());
    session.all_live().await;
    let live = |app: &App| app.session.live().verdict() == hatui_model::model::claim::Verdict::Healthy;
    session.until("healthy", Duration::from_secs(10), live).await;
    session.keys("!d");
    let logged = |app: &App| {
        app.session.live().log().newest_first().any(|event| event.description == "ha-node-2 to ha-node-1 StandAlone")
    };
    let took = session.until("the event", Duration::from_secs(10), logged).await;
    assert!(took <= Duration::from_millis(300), "{took:?}");
    // Only /proc/drbd has these numbers.
    let volume = |app: &App| app.session.live().state().replicas[0].volumes[0].clone();
    session.until("changes", Duration::from_mins(30), |app| volume(app).out_of_sync_kib > Some(100_000)).await;
    session.keys("!w!c");
    let is_halfway = |app: &App| {
        volume(app).syncs.iter().any(|sync| sync.done > Some(Progress::from_percent(30.0)) && sync.eta_s.is_some())
    };
    session.until("progress", Duration::from_mins(1), is_halfway).await;
}

/// Processes events until a command has ended.
async fn wait_for_exit(session: &mut Session, mut receiver: oneshot::Receiver<Finished>) -> (Exit, Duration) {
    let start = Instant::now();
    loop {
        tokio::select! {
            biased;
            finished = &mut receiver => return (finished.unwrap().exit, start.elapsed()),
            event = session.events.recv() => session.handle(event.unwrap()),
        }
    }
}

#[tokio::test(start_paused = true)]
async fn on_demand_command_always_gets_exit_status() {
    let mut session = Session::start("two-nodes");
    let (first, other) = (NodeKey::new("ha-node-1"), NodeKey::new("ha-node-2"));
    let start_query = |session: &Session, node: &NodeKey, limit: u64| {
        let name = Argv::new("crm_node").arg("-n");
        session.pool.start_run(node, name, Lane::Command, Duration::from_secs(limit))
    };
    let not_connected = Exit::NotStarted("not connected".into());
    // While the first attempt to connect runs.
    let receiver = start_query(&session, &first, 5);
    assert_eq!(wait_for_exit(&mut session, receiver).await, (not_connected.clone(), Duration::ZERO));
    session.all_live().await;
    let receiver = start_query(&session, &first, 5);
    let (exit, took) = wait_for_exit(&mut session, receiver).await;
    assert!(exit == Exit::Code(0) && took < Duration::from_secs(1), "{exit} {took:?}");
    let receiver = session.pool.start_run(&NodeKey::new("x"), Argv::new("true"), Lane::Action, Duration::from_secs(1));
    assert_eq!(wait_for_exit(&mut session, receiver).await.0, Exit::NotStarted("node not monitored".into()));
    // The promoted node freezes: nothing answers there any more.
    session.keys("!z");
    let (late, dropped, lost) =
        (start_query(&session, &first, 2), start_query(&session, &first, 60), start_query(&session, &first, 60));
    drop(dropped);
    assert_eq!(wait_for_exit(&mut session, late).await, (Exit::TimedOut, Duration::from_secs(2)));
    // A connection without data for 15 s is closed: a running command is reported as lost by then.
    let (exit, took) = wait_for_exit(&mut session, lost).await;
    assert!(exit == Exit::Lost && (1..=15).contains(&took.as_secs()), "{exit} {took:?}");
    assert!(matches!(session.app.session.live().views()[&other].contact.value, Contact::Connected));
    session
        .until("the loss told", Duration::from_secs(15), |app| {
            matches!(connection_of(app, "ha-node-1"), NodeConnection::Lost { .. })
        })
        .await;
    let receiver = start_query(&session, &first, 5);
    assert_eq!(wait_for_exit(&mut session, receiver).await, (not_connected, Duration::ZERO));
    let receiver = start_query(&session, &other, 5);
    assert_eq!(wait_for_exit(&mut session, receiver).await.0, Exit::Code(0));
}

#[tokio::test(start_paused = true)]
async fn pool_stops_within_3_s() {
    let mut session = Session::start("three-nodes");
    session.all_live().await;
    let start = Instant::now();
    session.pool.close(session.events).await;
    assert!(start.elapsed() <= Duration::from_secs(3));
}

#[tokio::test(start_paused = true)]
async fn the_same_inputs_give_the_same_screen() {
    let mut session = Session::start("two-nodes");
    session.handle(Event::Resize { columns: 120, rows: 40 });
    session.all_live().await;
    session.keys("2jj!k");
    session
        .until("the promotion elsewhere", Duration::from_mins(1), |app| {
            app.session.live().log().newest_first().any(|entry| entry.description == "Promoted on ha-node-2")
        })
        .await;
    session.keys("v");
    session.handle(ClusterEvent::Tick);
    let nodes = nodes(&session.demo);
    let (end, shown) =
        (session.clock.now(), [(120, 40), (80, 24)].map(|(columns, rows)| screen(&session.app, columns, rows)));
    let source = ClusterKind::Simulated("two-nodes".to_owned());
    let mut again = App::new(source, Some("test"), &nodes, Stamp::from_secs(1_767_621_600));
    let inputs = session.inputs;
    assert!(inputs.len() > 100 && inputs.last().unwrap().0 <= end, "{} inputs", inputs.len());
    for (at, event) in inputs {
        again.handle(event, at);
    }
    assert_eq!([(120, 40), (80, 24)].map(|(columns, rows)| screen(&again, columns, rows)), shown);
}

/// DRBD 8.4 prints the secret in its errors. The screen, the audit log and verdicts get output only through this event.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn command_output_has_secrets_masked() {
    let node = NodeKey::new("here");
    let watched = MonitoredNode { key: node.clone(), transport: Transport::Local, options: FeedOptions::default() };
    let (mut pool, _, mut events) = NodePool::connect(vec![watched], Clock::start());
    while !matches!(events.recv().await.unwrap(), ClusterEvent::Contact(_, Contact::Connected)) {}
    let line = "Command 'drbdsetup-84 connect r0 --shared-secret=hunter2 --protocol=C' terminated with exit code 10";
    let script = format!("echo \"{line}\"; echo \"{line}\" >&2; exit 10");
    let job = NodeJob::Change(Argv::new("sh").args(["-c", &script]));
    let run =
        Effect::Run { run: RunId(1), node, job, deadline: Duration::from_secs(20), for_action: true, first: None };
    carry_out(run, &mut pool, &StateDir::nowhere()).unwrap();
    let (exit, stdout, stderr) = loop {
        if let ClusterEvent::Ran { exit, stdout, stderr, .. } = events.recv().await.unwrap() {
            break (exit, stdout, stderr);
        }
    };
    assert_eq!(exit, Exit::Code(10));
    for output in [stdout, stderr] {
        assert_eq!(String::from_utf8(output).unwrap().trim_end(), line.replace("hunter2", "*******"));
    }
    pool.close(events).await;
}

#[tokio::test(start_paused = true)]
async fn one_shot_gather_emits_pace_effects() {
    let template = "<primitive id=\"many-N\" class=\"ocf\" provider=\"heartbeat\" type=\"IPaddr2\"><operations>\
        <op name=\"monitor\" interval=\"10s\" id=\"many-N-monitor-10s\"/></operations></primitive>";
    let many: String = (0..120).map(|number| template.replace('N', &number.to_string())).collect();
    let scenario = include_str!("../../crates/sim/src/scenarios/three-nodes.toml");
    let scenario = scenario.replace("</resources>", &(many + "</resources>"));
    let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
    let sim = Sim::new(&Scenario::from_toml(&scenario).unwrap(), 7, clock.now());
    let demo = SimulatedCluster::new(sim, move || clock.now());
    let watched = nodes(&demo).into_iter().map(|key| MonitoredNode {
        transport: Transport::Simulated(demo.clone(), key.clone()),
        key,
        options: FeedOptions::default(),
    });
    let mut app = App::new(ClusterKind::Real, None, &nodes(&demo), clock.now());
    let (pool, _, mut events) = NodePool::connect(watched.collect(), clock);
    let (mut paced, start) = (Vec::new(), Instant::now());
    once::gather_data(&mut app, &mut events, clock, Duration::from_mins(1), |effect| {
        if let Effect::Pace { node, headers_only } = effect {
            paced.push((node, headers_only));
        }
        None
    })
    .await;
    assert!(start.elapsed() < Duration::from_secs(10), "who sends no status of its own is not waited for");
    assert_eq!(paced.iter().filter(|(_, headers_only)| *headers_only).count(), 2, "{paced:?}");
    pool.close(events).await;
}
