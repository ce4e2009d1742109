//! An operator's workstation at a simulated pair: what hatui says of the fence devices, and the drills that test them.

use std::time::Duration;

use crate::support::reports::what_if_text;
use hatui::runtime::state::StateDir;
use hatui_action::forecast::whatif::Question;
use hatui_action::sequence::drill::engine::DrillOutcome;
use hatui_action::sequence::drill::script::Drill;
use hatui_app::app::pages::page;
use hatui_app::session::actions::Stage;
use hatui_app::session::{CheckScope, QueryKind};
use hatui_app::text::{Key, Line};
use hatui_base::wire::Argv;
use hatui_model::model::NodeName;
use hatui_model::model::claim::Verdict;
use hatui_model::model::tools::fencing::evidence::{DeviceState, NodeDevice};
use hatui_sim::{FencePlatform, Scenario, Sim};

use crate::config_pages::type_keys;
use crate::support::key_session::{Session, stage};

pub(crate) const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];

/// No line is folded at this width.
const WIDTH: usize = 1000;

/// Longer than any drill of these tests.
const LIMIT: Duration = Duration::from_mins(45);

/// The state of a node's only device.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Standing {
    Verified,
    Refuted,
    NotVerified,
}

/// The end of a drill.
#[derive(Debug)]
pub(crate) struct DrillEnd {
    /// Whether each fault was run, and was as predicted.
    pub(crate) has_passed: bool,
    /// Its last page, and the reasons for what it has left out.
    pub(crate) text: String,
}

pub(crate) struct Workstation {
    pub(crate) session: Session,
    /// For how long the owner leaves a node off during a drill, before starting its machine by hand.
    pub(crate) owners_patience: Duration,
}

impl Workstation {
    pub(crate) async fn at(scenario: &Scenario, platform: FencePlatform) -> Self {
        let session = Session::start_in(scenario, |sim| *sim.platform() = platform).await;
        let mut workstation = Self { session, owners_patience: Duration::from_mins(7) };
        workstation.check().await;
        workstation
    }

    /// A new call of hatui without local state, as on another workstation: only what the cluster stores is left.
    pub(crate) async fn restart(&mut self) {
        self.session = Session::on(self.session.demo.clone(), self.session.clock, StateDir::nowhere());
        self.session.pass(Duration::from_secs(2)).await;
        self.check().await;
    }

    /// Waits until the checks are done, and the findings that have a delay are due.
    async fn check(&mut self) {
        for effect in self.session.app.session.check(CheckScope::Failover) {
            self.session.perform(effect);
        }
        self.wait(Duration::from_secs(20)).await;
    }

    pub(crate) async fn wait(&mut self, time: Duration) {
        for _ in 0..time.as_secs().div_ceil(2) {
            self.session.pass(Duration::from_secs(2)).await;
        }
    }

    pub(crate) fn sim<T>(&self, work: impl FnOnce(&mut Sim) -> T) -> T {
        self.session.demo.with_sim(work)
    }

    /// `None`: the configuration is unread.
    pub(crate) fn device(&self, node: usize) -> Option<NodeDevice> {
        self.session.app.session.live().device_states(&NodeName::new(NODES[node]))?.pop()
    }

    pub(crate) fn standing(&self, node: usize) -> Option<Standing> {
        Some(match self.device(node)?.state {
            DeviceState::Verified => Standing::Verified,
            DeviceState::Refuted(_) => Standing::Refuted,
            DeviceState::NotVerified => Standing::NotVerified,
        })
    }

    pub(crate) fn is_healthy(&self) -> bool {
        self.session.app.session.live().verdict() == Verdict::Healthy
    }

    pub(crate) fn status(&self) -> String {
        crate::causes::status(&self.session.app)
    }

    /// The text of the page that is open.
    pub(crate) fn page(&self) -> String {
        let app = &self.session.app;
        let page = app.screen().overlays.last().and_then(|top| page(app, top, WIDTH)).unwrap_or_default();
        page.lines.iter().map(Line::text).collect::<Vec<_>>().join("\n")
    }

    pub(crate) async fn what_if_down(&mut self, node: usize) -> String {
        self.what_if_each_down(&[node]).await
    }

    pub(crate) async fn what_if_each_down(&mut self, nodes: &[usize]) -> String {
        let questions = nodes.iter().map(|node| Question::NodesDown(vec![NodeName::new(NODES[*node])])).collect();
        for effect in self.session.app.session.simulate(QueryKind::Matrix, questions) {
            self.session.perform(effect);
        }
        self.session.until("the answer", LIMIT, |app| app.session.queries().is_over(QueryKind::Matrix)).await;
        what_if_text(&self.session.app, QueryKind::Matrix, WIDTH, false)
    }

    pub(crate) async fn board(&mut self) -> String {
        self.session.press(&[Key::Char('B')]);
        self.wait(Duration::from_secs(4)).await;
        let board = self.page();
        self.session.press(&[Key::Esc]);
        self.wait(Duration::from_secs(2)).await;
        board
    }

    /// Runs a tool on the first node, as an administrator would.
    pub(crate) async fn run_tool(&mut self, line: &str) {
        let mut arguments = line.split(' ');
        self.session.run_on_first_node(Argv::new(arguments.next().unwrap()).args(arguments));
        self.wait(Duration::from_secs(10)).await;
    }

    /// Runs a command of the palette to its verdict; further lines answer its prompts. `false`: it is refused, or has nothing to do.
    pub(crate) async fn run(&mut self, command: &str) -> bool {
        for line in format!(":{command}").lines() {
            type_keys(&mut self.session, &format!("{line}\n"));
            self.wait(Duration::from_secs(6)).await;
        }
        let is_offered = matches!(stage(&self.session.app), Some(Stage::Ready { .. } | Stage::Previewing { .. }));
        if is_offered {
            self.session.run_until_verdict(command).await;
        }
        self.session.press(&[Key::Esc]);
        self.wait(Duration::from_secs(2)).await;
        is_offered
    }

    /// Runs `drill --only FAULTS` to its end, and shows each moment to `watch`. Afterwards both nodes run, and hatui is new.
    pub(crate) async fn drill(&mut self, faults: &str, mut watch: impl FnMut(&Self)) -> DrillEnd {
        type_keys(&mut self.session, &format!(":drill --only {faults}\n"));
        self.session.until("the preview", LIMIT, |app| app.session.drill().is_some_and(Drill::is_previewed)).await;
        self.session.app.session.confirm_drill();

        let began = self.session.clock.now();
        let mut last_on = [began; 2];
        while self.session.app.session.is_drilling() {
            self.session.pass(Duration::from_secs(2)).await;
            let now = self.session.clock.now();
            assert!(now.since(began) < LIMIT, "the drill does not end\n{}", self.page());
            for (node, last_on) in last_on.iter_mut().enumerate() {
                if self.sim(|sim| sim.node_truth(node).is_powered) {
                    *last_on = now;
                } else if now.since(*last_on) >= self.owners_patience {
                    self.start_by_hand(node);
                }
            }
            watch(self);
        }

        let end = self.drill_end();
        (0..NODES.len()).for_each(|node| self.start_by_hand(node));
        self.until_both_run().await;
        self.restart().await;
        end
    }

    fn drill_end(&self) -> DrillEnd {
        let drill = self.session.app.session.drill().unwrap();
        let mut lines = vec![self.page()];
        lines.extend(drill.omitted.iter().map(|omitted| omitted.reason.clone()));
        if let Some(DrillOutcome::Failed(why) | DrillOutcome::Unknown(why)) = &drill.course.outcome {
            lines.push(why.clone());
        }
        let has_passed = drill.course.outcome == Some(DrillOutcome::Proved) && drill.omitted.is_empty();
        DrillEnd { has_passed, text: lines.join("\n") }
    }

    pub(crate) fn start_by_hand(&self, node: usize) {
        self.sim(|sim| sim.power_on(node));
    }

    /// Waits for the boots and the resync, but not for ever: what is still missing then is for the test to judge.
    async fn until_both_run(&mut self) {
        let is_whole = |sim: &mut Sim| {
            sim.copies(0).iter().all(|copy| !copy.connected.is_empty() && !copy.is_resyncing && copy.disk == "UpToDate")
        };
        for _ in 0..60 {
            if self.sim(is_whole) {
                return;
            }
            self.session.pass(Duration::from_secs(5)).await;
        }
    }
}
