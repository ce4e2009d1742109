//! The laws of drills and rolling runs, on simulated clusters in a world that misbehaves.
//!
//! hatui is a black box: keys go in, and the screen is all that it has said. The simulator knows what is true.
//! `HATUI_FIRST_SEED=17 HATUI_SEEDS=1` replays one run.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_app::session::ClusterEvent;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_sim::{Fault, FaultTarget, NodeTruth, Scenario};
use hatui_test_harness::case_count;
use hatui_test_harness::random_cib::Rng;

use crate::support::key_session::Session;
use crate::support::last_words::omission;
use crate::support::seeds::{pick, play_all};
use crate::{drill, patching};

const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");
const PREFERENCE: &str = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;

/// A move of the service in the simulator, with the error of the samples.
const MOVE: Duration = Duration::from_secs(8);

/// From the stop of a node's stack to the end of its standby, with a reboot.
const RETURN: Duration = Duration::from_mins(1);

/// The interval of the service's monitor.
const MONITOR: Duration = Duration::from_secs(10);

const HANG: Duration = Duration::from_secs(40);

/// Longer than any wait of hatui.
const LIMIT: Duration = Duration::from_mins(45);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Run {
    /// With its options and command.
    Rolling(&'static str),
    /// With the key of its fault.
    Drill(char),
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Mishap {
    Nothing,
    LinkLost,
    /// The fencer cannot use the switches any more.
    FencingFails,
    /// The command of a rolling run does this on its node.
    CommandRuns(&'static str),
    SecondRun,
    Killed,
    /// The operator stops the run.
    Cancel,
    /// Two signals, after which hatui ends at once.
    Interrupt,
    LoginsHang,
    LoginsEnd,
    /// The service fails for good on the active node, while the run has the other one.
    ServiceFails,
    /// On the first node, the service crashes 2 s after each start.
    BadUpgrade,
}

#[derive(Debug)]
struct Case {
    seed: u64,
    has_qdevice: bool,
    prefers_first: bool,
    starts_at_boot: bool,
    switch_ms: usize,
    run: Run,
    mishap: Mishap,
    mishap_after: Duration,
}

impl Case {
    fn random(seed: u64) -> Self {
        use Mishap::*;
        let rng = &mut Rng::new(seed);
        let (run, mishap) = if rng.once_in(2) {
            let commands =
                [CommandRuns("start pacemaker"), CommandRuns("start corosync"), CommandRuns("stop corosync")];
            let command = pick(rng, &commands);
            let order = pick(rng, &["-- true", "-- true", "--reboot always", "--reboot always -- true", "-- false"]);
            let of_hatui = pick(rng, &[Killed, Cancel, Interrupt, LoginsHang, LoginsEnd]);
            let mishaps =
                [Nothing, LinkLost, SecondRun, of_hatui, of_hatui, command, command, ServiceFails, BadUpgrade];
            (Run::Rolling(order), pick(rng, &mishaps))
        } else {
            let key = pick(rng, &['m', 'a', 'l', 'c', 'F', 'P', 'k', 'k', 's']);
            // With a fault that needs a fencing, only a power cut can be undone without one.
            let failing = if "kmPl".contains(key) { FencingFails } else { Nothing };
            (Run::Drill(key), pick(rng, &[Nothing, failing, failing, SecondRun, Interrupt]))
        };
        Self {
            seed,
            has_qdevice: rng.once_in(2),
            prefers_first: rng.once_in(3),
            starts_at_boot: !rng.once_in(3),
            switch_ms: pick(rng, &[1200, 1200, 8000]),
            run,
            mishap,
            mishap_after: Duration::from_secs(rng.below(if matches!(run, Run::Rolling(_)) { 90 } else { 8 }) as u64),
        }
    }

    fn scenario(&self) -> Scenario {
        let votes = if self.has_qdevice { "qdevice" } else { "two_node" };
        let head = format!("{votes} = true\nonly_reboot_breaks = true\nstarts_at_boot = {}", self.starts_at_boot);
        let text = TWO_NODES
            .replace("two_node = true", &head)
            .replace("takes_ms = 1200", &format!("takes_ms = {}", self.switch_ms))
            .replace("<constraints>", if self.prefers_first { PREFERENCE } else { "<constraints>" });
        Scenario::from_toml(&text).unwrap()
    }
}

struct Play {
    case: Case,
    session: Session,
    second: Option<Session>,
    /// The previews that were confirmed.
    announced: String,
    has_misbehaved: bool,
    /// Whether the service ran at the last look, and how often it has stopped.
    was_serving: bool,
    outages: usize,
    /// For how long the client had no answer.
    pause: Duration,
}

impl Play {
    fn nodes(&self) -> [NodeTruth; 2] {
        self.session.demo.with_sim(|sim| [0, 1].map(|node| sim.node_truth(node)))
    }

    fn screen(&mut self) -> String {
        let text = match self.case.run {
            Run::Rolling(_) => patching::page(&self.session.app),
            Run::Drill(_) => drill::text(&mut self.session),
        };
        text.split(|c: char| c.is_whitespace() || "│┃".contains(c))
            .filter(|word| !word.is_empty())
            .collect::<Vec<_>>()
            .join(" ")
    }

    fn require(&mut self, holds: bool, law: &str) {
        assert!(holds, "{law}\n{:?}\n{}\n{:#?}\n{}", { self.screen() }, self.announced, self.nodes(), self.replay());
    }

    fn replay(&self) -> String {
        format!("HATUI_FIRST_SEED={} HATUI_SEEDS=1: {:?}", self.case.seed, self.case)
    }

    /// `false`: it is refused.
    async fn confirm(&mut self, run: Run) -> bool {
        let preview = match run {
            Run::Rolling(order) => {
                patching::order(&mut self.session, order);
                let is_judged =
                    |app: &_| ["confirms all", "refused:"].iter().any(|end| patching::page(app).contains(end));
                self.session.until("the preview", LIMIT, is_judged).await;
                self.session.pass(Duration::from_secs(2)).await;
                self.screen()
            }
            Run::Drill(key) => {
                drill::ask(&mut self.session, key).await;
                self.screen()
            }
        };
        self.announced += &preview;
        self.session.press(&[Key::Char('y')]);
        !preview.contains("refused:")
    }

    async fn misbehave(&mut self) {
        let inject = |what| self.session.demo.with_sim(|sim| sim.inject(&Fault { what, repairs: false }));
        match self.case.mishap {
            Mishap::Nothing => {}
            Mishap::LinkLost => inject(FaultTarget::Link(1, 1)),
            Mishap::FencingFails => [0, 1].map(FaultTarget::Fencing).into_iter().for_each(inject),
            Mishap::CommandRuns(words) => {
                if !self.screen().contains("ha-node-2 (simulated") {
                    return;
                }
                self.session.run_on(1, Argv::new("systemctl").args(words.split(' ')));
            }
            Mishap::SecondRun => {
                let second = self.second.as_mut().unwrap();
                patching::order(second, "ha-node-1 -- true");
            }
            Mishap::Killed => {
                let (demo, clock) = (self.session.demo.clone(), self.session.clock);
                self.session = Session::on(demo, clock, StateDir::nowhere());
                self.session.pass(Duration::from_secs(40)).await;
                self.confirm(Run::Rolling("--resume")).await;
            }
            Mishap::Cancel => _ = self.session.app.session.stop_run(),
            Mishap::Interrupt => {
                self.session.handle(ClusterEvent::Terminate);
                self.pass(Duration::from_secs(1)).await;
                self.session.handle(ClusterEvent::Terminate);
            }
            Mishap::LoginsHang => {
                for hang in [true, false] {
                    self.session.demo.with_sim(|sim| (0..2).for_each(|node| sim.hang_login(node, hang)));
                    self.pass(if hang { HANG } else { Duration::ZERO }).await;
                }
            }
            Mishap::LoginsEnd => self.session.reconnect(),
            Mishap::ServiceFails => {
                if !self.screen().contains("ha-node-2 (simulated") && !self.screen().contains("ha-node-2: reboot") {
                    return;
                }
                self.pass(self.case.mishap_after / 8).await;
                self.session.demo.with_sim(|sim| {
                    sim.break_configuration(0, "web-app");
                    sim.inject(&Fault { what: FaultTarget::Resource("web-app".to_owned()), repairs: false });
                });
            }
            Mishap::BadUpgrade => {
                self.session.demo.with_sim(|sim| sim.crash_after_start(1, "web-app", Duration::from_secs(2)));
            }
        }
        self.has_misbehaved = true;
    }

    async fn pass(&mut self, time: Duration) {
        let end = self.session.clock.now() + time;
        while self.session.clock.now() < end {
            let step = end.since(self.session.clock.now()).min(Duration::from_secs(1));
            self.pass_both(step).await;
            if !self.session.demo.with_sim(|sim| sim.answers_client()) {
                self.pause += step;
            }
        }
    }

    /// The second operator confirms whatever hatui lets them confirm while the first run goes on.
    async fn pass_both(&mut self, time: Duration) {
        let Some(second) = &mut self.second else { return self.session.pass(time).await };
        tokio::join!(self.session.pass(time), second.pass(time));
        if patching::page(&second.app).contains("confirms all") {
            second.press(&[Key::Char('y')]);
        }
    }

    /// The outages that the preview has announced, as far as the run needs them. A preview cannot excuse more.
    fn announced_outages(&self) -> usize {
        let returns = if self.case.prefers_first { 2 } else { 0 };
        let needed = match self.case.run {
            // The service leaves each node once.
            Run::Rolling(_) => 2,
            Run::Drill(key) => usize::from(!"lP".contains(key)),
        };
        self.outages_in_preview().min(needed + returns)
    }

    fn outages_in_preview(&self) -> usize {
        // Pacemaker can begin a return, give it up when DRBD's scores change, and begin it again.
        let repeats = usize::from(self.announced.contains("its return"));
        repeats
            + match self.case.run {
                Run::Rolling(_) => self.announced.matches("web interrupted").count(),
                Run::Drill('l') => 0,
                Run::Drill(key) => usize::from(key != 'P') + usize::from(self.announced.contains("for its return")),
            }
    }

    /// After a crash, the service is restarted in place, and then moved.
    fn outages_of_mishap(&self) -> usize {
        match self.case.mishap {
            Mishap::ServiceFails => 1,
            Mishap::BadUpgrade => 2,
            _ => 0,
        }
    }

    /// The pause is at most that of the announced moves, that of the mishap, and one return of a node.
    async fn judge_pause(&mut self) {
        let Run::Rolling(order) = self.case.run else { return };
        // A node stays away whose command has failed.
        if self.case.mishap == Mishap::ServiceFails && order == "-- false" {
            return;
        }
        self.pass(RETURN * 2).await;
        let of_return = if self.case.mishap == Mishap::ServiceFails { RETURN } else { Duration::ZERO };
        let bound =
            MOVE * self.announced_outages() as u32 + (MONITOR + MOVE) * self.outages_of_mishap() as u32 + of_return;
        self.require(self.pause <= bound, &format!("a pause of {:?} is at most {bound:?}", self.pause));
    }

    fn judge_last_words(&mut self, text: &str) {
        if let Some(law) = omission(&self.session, text) {
            self.require(false, &format!("{law}: {text}"));
        }
    }

    fn judge_moment(&mut self) {
        let nodes = self.nodes();
        let is_serving = nodes.iter().any(|node| node.serves.iter().any(|id| id == "web-app"));
        self.outages += usize::from(self.was_serving && !is_serving);
        self.was_serving = is_serving;
        let announced = self.announced_outages() + self.outages_of_mishap();
        self.require(
            self.outages <= announced,
            &format!("{} outages, of which {announced} were announced", self.outages),
        );
        self.require(nodes.iter().any(|node| node.is_powered && node.runs_corosync), "one node stays");
    }

    fn judge_end(&mut self) {
        let (nodes, screen) = (self.nodes(), self.screen());
        for (node, name) in nodes.iter().zip(["ha-node-1", "ha-node-2"]) {
            let is_back = node.is_powered && node.runs_pacemaker;
            let is_named = [format!("work on {name} is not finished"), format!("{name} is ")]
                .iter()
                .any(|words| screen.contains(words));
            self.require(is_back || is_named, "no node stays off unnamed");
        }
        if self.case.mishap == Mishap::BadUpgrade {
            self.require(!screen.contains("ha-node-1 (simulated"), "a bad upgrade does not reach the last sound node");
        }
        if screen.contains("the cluster is fully redundant") || screen.contains(drill::WHOLE) {
            let is_whole = |node: &NodeTruth| node.runs_pacemaker && node.has_quorum && node.votes_as_configured;
            let lacks_link = self.has_misbehaved && self.case.mishap == Mishap::LinkLost;
            self.require(nodes.iter().all(is_whole) && self.was_serving && !lacks_link, "whole is true");
            let has_mark = self.session.demo.with_sim(|sim| sim.is_configured(0, "hatui-run"));
            self.require(!has_mark, "a run that is done leaves no mark");
        } else if self.case.mishap == Mishap::Nothing && self.case.run != Run::Rolling("-- false") {
            self.require(false, "a run without a mishap ends well");
        }
    }
}

/// `true`: the run was confirmed.
#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn play(case: Case) -> bool {
    let mut session = Session::start_in(&case.scenario(), |_| ()).await;
    let second = if case.mishap == Mishap::SecondRun { Some(session.second().await) } else { None };
    if matches!(case.run, Run::Drill(_)) {
        session = drill::begin_drill(session, &[]).await;
    }
    let run = case.run;
    let mut play = Play {
        case,
        session,
        second,
        announced: String::new(),
        has_misbehaved: false,
        was_serving: true,
        outages: 0,
        pause: Duration::ZERO,
    };
    if !play.confirm(run).await {
        return false;
    }
    let began = play.session.clock.now();
    let ends = if let Run::Rolling(_) = run {
        &patching::ENDS[..]
    } else {
        &[drill::WHOLE, "unexpected: ", "not run: ", ": failed: "]
    };
    loop {
        let passed = play.session.clock.now().since(began);
        play.pass((passed / 100).max(Duration::from_millis(500))).await;
        play.judge_moment();
        let screen = play.screen();
        if play.session.quit {
            play.judge_last_words(&play.session.app.exit_messages().join("\n"));
            return true;
        }
        if ends.iter().any(|end| screen.contains(end)) {
            play.judge_end();
            play.judge_last_words(&screen);
            play.judge_pause().await;
            return true;
        }
        play.require(passed < LIMIT, "a run ends");
        let is_near_end = screen.contains("ha-node-1: end standby");
        let is_due = passed >= play.case.mishap_after
            || matches!(play.case.mishap, Mishap::CommandRuns(_) | Mishap::ServiceFails | Mishap::BadUpgrade);
        if is_due && !play.has_misbehaved && !is_near_end {
            play.misbehave().await;
        }
    }
}

/// Seed 20270166 breaks the law of the last words: its service crashes after the run, and no monitor has found that yet.
#[test]
fn random_runs_keep_the_laws() {
    play_all(case_count(4, 12), |seed| play(Case::random(seed)));
}

fn plain(run: Run, mishap: Mishap, seconds: u64) -> Case {
    let mishap_after = Duration::from_secs(seconds);
    Case {
        seed: 0,
        has_qdevice: false,
        prefers_first: false,
        starts_at_boot: false,
        switch_ms: 1200,
        run,
        mishap,
        mishap_after,
    }
}

#[test]
fn failure_elsewhere_does_not_end_the_way_back() {
    for seconds in [0, 16, 32, 48] {
        assert!(play(plain(Run::Rolling("-- true"), Mishap::ServiceFails, seconds)));
    }
}

#[test]
fn upgrade_that_crashes_after_its_start_spares_the_last_node() {
    for order in ["-- true", "--reboot always"] {
        assert!(play(plain(Run::Rolling(order), Mishap::BadUpgrade, 0)));
    }
}

#[test]
fn interrupted_drill_names_what_is_down() {
    assert!(play(plain(Run::Drill('k'), Mishap::Interrupt, 3)));
}
