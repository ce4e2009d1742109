//! A simulated cluster with an open monitor, which is judged at each step.

use std::time::Duration;

use hatui::runtime::Clock;
use hatui::runtime::once::read_once;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::actions::Stage;
use hatui_app::session::{CheckScope, ClusterKind};
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::claim::Verdict;
use hatui_model::model::cluster::headline::verdict_word;
use hatui_model::observe::FeedOptions;
use hatui_sim::{Scenario, Sim};
use hatui_ui::ui::Appearance;

use super::frames::{Frame, FrameReader};
use super::mishaps::Mishap;
use super::statements::{Progress, Statement};
use super::truth::{HungTool, Moment, Truth};
use crate::support::key_session::{Session, monitored_nodes, stage};
use crate::support::paint::{painted, screen_text};

pub(super) const START: Stamp = Stamp::from_secs(1_767_621_600);

/// The statement of the monitor is judged at this interval, which is that of its ticks. Its frames are judged after each event.
const STEP: Duration = Duration::from_millis(500);

/// The simulator is read after each of its events, so that no state is missed. A command of the monitor can add an earlier one.
pub(super) const LONGEST_SAMPLE: Duration = Duration::from_millis(50);

#[derive(Debug, Clone, Copy)]
pub(super) struct Setting {
    pub(super) scenario: &'static str,
    pub(super) has_sudo_rules: bool,
    pub(super) has_late_nodes: bool,
}

#[derive(Debug)]
pub(super) struct Complaint {
    pub(super) at: Stamp,
    /// The view, and what is wrong with it.
    pub(super) text: String,
}

pub(super) struct Play {
    pub(super) setting: Setting,
    pub(super) nodes: Vec<NodeKey>,
    pub(super) open: Session,
    pub(super) truth: Truth,
    pub(super) story: Vec<(Stamp, Mishap)>,
    pub(super) hung_tools: Vec<HungTool>,
    pub(super) hung_logins: Vec<usize>,
    pub(super) commands_by_hand: u64,
    pub(super) compared_costs: usize,
    /// When the monitor has asked for the history by itself.
    pub(super) history_readings: Vec<Stamp>,
    /// All frames of the open monitor that differ from the one before.
    pub(super) frames: Vec<Frame>,
    frame_reader: FrameReader,
    progress: Progress,
    pub(super) complaints: Vec<Complaint>,
    is_traced: bool,
    traced: String,
}

fn monitor(demo: SimulatedCluster, clock: Clock, options: FeedOptions) -> Session {
    let mut session = Session::with_options(demo, clock, StateDir::nowhere(), options);
    session.handle(Event::Resize { columns: 150, rows: 40 });
    for effect in session.app.session.check(CheckScope::Failover) {
        session.perform(effect);
    }
    session
}

impl Play {
    pub(super) async fn start(setting: Setting, seed: u64) -> Self {
        Self::start_in(&Scenario::named(setting.scenario).unwrap(), setting, seed).await
    }

    /// The same in a variant of the setting's scenario.
    pub(super) async fn start_in(scenario: &Scenario, setting: Setting, seed: u64) -> Self {
        let clock = Clock::starting_at(START);
        let mut sim = Sim::with_records(scenario, seed, START);
        let nodes = sim.nodes();
        if setting.has_sudo_rules {
            sim.use_sudo_rules();
        }
        if setting.has_late_nodes {
            (0..nodes.len()).for_each(|node| sim.make_late(node));
        }
        let demo = SimulatedCluster::new(sim, move || clock.now());
        let mut open = monitor(demo, clock, FeedOptions { sudo: setting.has_sudo_rules, ..FeedOptions::default() });
        open.until_live().await;
        let mut play = Self {
            setting,
            frames: Vec::new(),
            frame_reader: FrameReader::new(&open.app, &nodes),
            nodes,
            open,
            truth: Truth::default(),
            story: Vec::new(),
            hung_tools: Vec::new(),
            hung_logins: Vec::new(),
            commands_by_hand: 0,
            compared_costs: 0,
            history_readings: Vec::new(),
            progress: Progress::default(),
            complaints: Vec::new(),
            is_traced: std::env::var_os("HATUI_TRACE").is_some(),
            traced: String::new(),
        };
        play.note_truth();
        play.watch_ms(3_000).await;
        play
    }

    pub(super) fn note_truth(&mut self) {
        let (at, tools, logins) = (self.open.clock.now(), self.hung_tools.clone(), self.hung_logins.clone());
        self.truth.moments.push(self.open.demo.with_sim(|sim| Moment::of(sim, at, tools, logins)));
    }

    /// Only the first complaint of a kind is kept.
    pub(super) fn complain(&mut self, view: &str, complaint: &str) {
        let text = format!("{view}: {complaint}");
        if self.complaints.iter().all(|known| known.text != text) {
            self.complaints.push(Complaint { at: self.open.clock.now(), text });
        }
    }

    pub(super) fn report(&self) -> Option<String> {
        let story: Vec<_> =
            self.story.iter().map(|(at, mishap)| format!("{:.1?} {mishap:?}", at.since(START))).collect();
        let complaints: Vec<_> =
            self.complaints.iter().map(|own| format!("{:.1?} {}", own.at.since(START), own.text)).collect();
        let text = format!("{:?} {story:?}\n  {}", self.setting, complaints.join("\n  "));
        (!self.complaints.is_empty()).then_some(text)
    }

    pub(super) fn assert_agreement(&self) {
        assert!(self.complaints.is_empty(), "{}", self.report().unwrap());
    }

    pub(super) fn screen(&mut self) -> String {
        screen_text(&painted(&mut self.open.app, Appearance::default(), 150, 40))
    }

    pub(super) fn header(&mut self) -> String {
        self.screen().lines().next().unwrap().to_owned()
    }

    async fn step(&mut self) {
        let Self { open, truth, hung_tools, hung_logins, frame_reader, .. } = self;
        let (demo, clock) = (open.demo.clone(), open.clock);
        let sample = async {
            let end = clock.now() + STEP;
            while clock.now() < end {
                let next = demo.with_sim(|sim| sim.next_event()).unwrap_or(end).min(end);
                tokio::time::sleep(next.since(clock.now()).clamp(Duration::from_millis(1), LONGEST_SAMPLE)).await;
                let (tools, logins) = (hung_tools.clone(), hung_logins.clone());
                truth.moments.push(demo.with_sim(|sim| Moment::of(sim, clock.now(), tools, logins)));
            }
        };
        let mut frames = Vec::new();
        tokio::join!(open.pass_with_frames(STEP, |app| frames.push(frame_reader.read(app))), sample);
        if self.is_traced {
            self.trace();
        }
        for frame in frames {
            self.judge_frame(frame);
        }
        let mut progress = core::mem::take(&mut self.progress);
        for fault in self.faults_of_monitor(&self.open.app, &mut progress) {
            self.complain("open monitor", &fault);
        }
        self.progress = progress;
    }

    fn judge_frame(&mut self, frame: Frame) {
        for fault in self.frame_reader.faults(&frame, &self.truth) {
            self.complain("frame", &fault);
        }
        if self.frames.last().is_none_or(|last| last.differs_from(&frame)) {
            self.say(&format!("frame of {:.2?}: {frame}", frame.at.since(START)));
            self.frames.push(frame);
        }
    }

    pub(super) fn say(&self, line: &str) {
        if self.is_traced {
            eprintln!("{:.1?} {line}", self.open.clock.now().since(START));
        }
    }

    /// Prints the truth and what the monitor shows, if either has changed.
    fn trace(&mut self) {
        let (truth, state) = (self.truth.now(), self.open.app.session.live().state());
        let serving: Vec<_> = truth.serves.iter().filter(|(_, serves)| **serves).map(|(service, _)| service).collect();
        let rings: Vec<_> = truth.rings.iter().map(|ring| (&ring.members, ring.dc)).collect();
        let parts = state.status.iter().flat_map(|status| status.primitives()).filter(|part| !part.on.is_empty());
        let parts: Vec<_> = parts.map(|part| format!("{} {} {}", part.id, part.role, part.on[0])).collect();
        let nodes: Vec<_> = state.nodes.iter().map(|row| (row.state.word(), row.is_dc)).collect();
        let line = format!("{rings:?} {serving:?}\n    {:?} {nodes:?} {parts:?}", state.source);
        if core::mem::replace(&mut self.traced, line) != self.traced {
            self.say(&self.traced);
        }
    }

    fn faults_of_monitor(&self, app: &App, progress: &mut Progress) -> Vec<String> {
        let statement = Statement::of_monitor(&app.session);
        let mut faults = statement.faults(&self.truth, progress);
        if statement.has_down_service() && verdict_word(app.session.live()) == Verdict::Healthy.word() {
            faults.push("HEALTHY beside a service that is down".to_owned());
        }
        faults
    }

    /// Answers the monitor's own wish for the history, while time goes on.
    pub(super) async fn answer_history(&mut self) {
        self.history_readings.push(self.open.clock.now());
        let reading = self.open.read_history();
        let state = self.watch_during(reading).await;
        self.open.handle(Event::History(state));
    }

    pub(super) async fn watch_ms(&mut self, milliseconds: u64) {
        let end = self.open.clock.now() + Duration::from_millis(milliseconds);
        while self.open.clock.now() < end {
            self.step().await;
            if self.open.wants_history {
                self.answer_history().await;
            }
        }
    }

    /// Until this long after the last mishap.
    pub(super) async fn watch_until_ms(&mut self, milliseconds: u64) {
        let passed = self.open.clock.now().since(self.story.last().unwrap().0);
        self.watch_ms(milliseconds.saturating_sub(passed.as_millis() as u64)).await;
    }

    /// Returns whether the state has come within a minute.
    pub(super) async fn watch_for(&mut self, is_wanted: impl Fn(&App) -> bool) -> bool {
        for _ in 0..120 {
            if is_wanted(&self.open.app) {
                return true;
            }
            self.watch_ms(500).await;
        }
        false
    }

    /// Goes on watching while something else runs.
    async fn watch_during<T>(&mut self, work: impl Future<Output = T>) -> T {
        let is_done = core::cell::Cell::new(false);
        let work = async {
            let result = work.await;
            is_done.set(true);
            result
        };
        let watch = async {
            while !is_done.get() {
                self.step().await;
            }
        };
        tokio::join!(work, watch).0
    }

    /// Returns whether the action can be confirmed.
    pub(super) async fn preview(&mut self, action: &str) -> bool {
        let Ok(intent) = hatui_action::syntax::parse(action, self.open.app.session.situation()) else { return false };
        for effect in self.open.app.preview_action(&intent) {
            self.open.perform(effect);
        }
        self.watch_for(|app| !matches!(stage(app), Some(Stage::Previewing { .. }))).await;
        matches!(stage(&self.open.app), Some(Stage::Ready { .. }))
    }

    /// A command with one answer, as it is at its end.
    pub(super) async fn read_once(&mut self) -> Box<hatui_app::session::Session> {
        let (clock, nodes) = (self.open.clock, monitored_nodes(&self.open.demo, self.open.options));
        let session = hatui_app::session::Session::new(ClusterKind::Real, Some("test"), &self.nodes, clock.now());
        self.watch_during(Box::pin(read_once(session, nodes, clock, Duration::from_secs(12)))).await.unwrap()
    }

    /// Asks `status`, `check`, the metrics and a new monitor. In a quiet cluster, all have the verdict of the open monitor.
    pub(super) async fn ask_new_views(&mut self) {
        let is_in_sync =
            self.open.app.session.live().state().replicas.iter().all(hatui_model::model::ReplicaSet::is_in_sync);
        let was_quiet = is_in_sync && self.truth.is_quiet_for(Duration::from_secs(11));
        let began = self.open.clock.now();
        let once = self.read_once().await;
        let (commands, mut faults) = Statement::of_commands(&once);
        faults.extend(commands.faults(&self.truth, &mut Progress::default()));
        for fault in faults {
            self.complain("status, check and metrics", &fault);
        }

        let mut new = monitor(self.open.demo.clone(), self.open.clock, self.open.options);
        // Some findings need ten seconds, and only a quiet cluster is compared by its findings.
        let steps = if was_quiet { 22 } else { 3 };
        let new = self
            .watch_during(async move {
                for _ in 0..steps {
                    new.pass(STEP).await;
                }
                new
            })
            .await;
        for fault in self.faults_of_monitor(&new.app, &mut Progress::default()) {
            self.complain("new monitor", &fault);
        }

        if was_quiet && self.truth.is_quiet_for(self.open.clock.now().since(began)) {
            let views = [self.open.app.session.live(), new.app.session.live(), once.live()];
            if views.iter().any(|cluster| cluster.verdict() != views[0].verdict()) {
                let headlines = views.map(|cluster| {
                    (cluster.verdict(), hatui_model::model::cluster::headline::headline(cluster, began))
                });
                self.complain("open monitor, new monitor and status", &format!("{headlines:?}"));
            }
        }
    }
}
