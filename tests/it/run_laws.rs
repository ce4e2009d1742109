//! The laws of drills and rolling runs, on simulated clusters in a world that misbehaves.
//!
//! hatui is a black box: keys go in, and the screen is all that it has said. The simulator knows what is true.
//! `HATUI_FIRST_SEED=17 HATUI_SEEDS=1` replays one run.

use std::time::Duration;

use hatui::app::Key;
use hatui::runtime::state::StateDir;
use hatui::sim::{Fault, FaultTarget, NodeTruth, Scenario};
use hatui::wire::Argv;
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{case_count, seeds};

use crate::support::key_session::Session;
use crate::{drill, patching};

const TWO_NODES: &str = include_str!("../../crates/sim/src/sim/scenarios/two-nodes.toml");
const PREFERENCE: &str = r#"<constraints><rsc_location id="home" rsc="web" node="ha-node-1" score="2000"/>"#;

/// Longer than any wait of hatui.
const LIMIT: Duration = Duration::from_mins(45);

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Run {
    /// With its options and command.
    Rolling(&'static str),
    /// With the key of its fault.
    Drill(char),
}

/// None of them takes a service down by itself.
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

fn pick<T: Copy>(rng: &mut Rng, choices: &[T]) -> T {
    choices[rng.below(choices.len())]
}

impl Case {
    fn random(seed: u64) -> Self {
        use Mishap::{CommandRuns, FencingFails, Killed, LinkLost, Nothing, SecondRun};
        let rng = &mut Rng::new(seed);
        let (run, mishap) = if rng.once_in(2) {
            let commands =
                [CommandRuns("start pacemaker"), CommandRuns("start corosync"), CommandRuns("stop corosync")];
            let command = pick(rng, &commands);
            let order = pick(rng, &["-- true", "-- true", "--reboot always", "--reboot always -- true", "-- false"]);
            (Run::Rolling(order), pick(rng, &[Nothing, LinkLost, SecondRun, Killed, command, command]))
        } else {
            let key = pick(rng, &['m', 'a', 'l', 'c', 'F', 'P', 'k', 'k', 's']);
            // With a fault that needs a fencing, only a power cut can be undone without one.
            let failing = if "kmPl".contains(key) { FencingFails } else { Nothing };
            (Run::Drill(key), pick(rng, &[Nothing, failing, failing, SecondRun]))
        };
        Self {
            seed,
            has_qdevice: rng.once_in(2),
            prefers_first: rng.once_in(3),
            starts_at_boot: !rng.once_in(3),
            switch_ms: pick(rng, &[1200, 1200, 8000]),
            run,
            mishap,
            mishap_after: Duration::from_secs(rng.below(if matches!(run, Run::Rolling(_)) { 60 } else { 8 }) as u64),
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
        }
        self.has_misbehaved = true;
    }

    /// The second operator confirms whatever hatui lets them confirm while the first run goes on.
    async fn pass(&mut self, time: Duration) {
        let Some(second) = &mut self.second else { return self.session.pass(time).await };
        tokio::join!(self.session.pass(time), second.pass(time));
        if patching::page(&second.app).contains("confirms all") {
            second.press(&[Key::Char('y')]);
        }
    }

    fn judge_moment(&mut self) {
        let nodes = self.nodes();
        let is_serving = nodes.iter().any(|node| node.serves.iter().any(|id| id == "web-app"));
        self.outages += usize::from(self.was_serving && !is_serving);
        self.was_serving = is_serving;
        // Pacemaker can begin a return, give it up when DRBD's scores change, and begin it again.
        let repeats = usize::from(self.announced.contains("its return"));
        let announced = repeats
            + match self.case.run {
                Run::Rolling(_) => self.announced.matches("web interrupted").count(),
                Run::Drill('l') => 0,
                Run::Drill(key) => usize::from(key != 'P') + usize::from(self.announced.contains("for its return")),
            };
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
    let mut play =
        Play { case, session, second, announced: String::new(), has_misbehaved: false, was_serving: true, outages: 0 };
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
        if ends.iter().any(|end| screen.contains(end)) {
            play.judge_end();
            return true;
        }
        play.require(passed < LIMIT, "a run ends");
        let is_near_end = screen.contains("ha-node-1: end standby");
        let is_due = passed >= play.case.mishap_after || matches!(play.case.mishap, Mishap::CommandRuns(_));
        if is_due && !play.has_misbehaved && !is_near_end {
            play.misbehave().await;
        }
    }
}

#[test]
fn random_runs_keep_the_laws() {
    let seeds = seeds(case_count(4, 12).into());
    let threads = std::thread::available_parallelism().map_or(1, usize::from);
    let results: Vec<_> = std::thread::scope(|scope| {
        let play_one = |seed| std::panic::catch_unwind(|| play(Case::random(seed))).map_err(|_| seed);
        let spawn = |first| {
            let own = seeds.clone().skip(first).step_by(threads);
            scope.spawn(move || own.map(play_one).collect::<Vec<_>>())
        };
        let players: Vec<_> = (0..threads).map(spawn).collect();
        players.into_iter().flat_map(|player| player.join().unwrap()).collect()
    });
    let broken: Vec<_> = results.iter().filter_map(|result| result.err()).collect();
    let confirmed = results.iter().filter(|result| **result == Ok(true)).count();
    println!("{} runs, {confirmed} confirmed", results.len());
    assert!(broken.is_empty(), "seeds that break a law: {broken:?}");
    assert!(results.len() < 4 || confirmed * 2 >= results.len(), "only {confirmed} runs were confirmed");
}
