//! Previews that follow the cluster until it settles, and verdicts that are judged by them. On the simulator.

mod departures;
mod losses;
mod moves;
mod own_host;
mod pasted;
mod present_state;
mod previews;
mod returns;
mod timing;
mod verdicts;
mod volumes;

use std::time::Duration;

use crate::support::reports::{plan_text, what_if_text};
use hatui::runtime::Clock;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_action::forecast::whatif::Question;
use hatui_app::session::actions::Stage;
use hatui_app::session::{CheckScope, QueryKind};
use hatui_app::text::Key;
use hatui_base::wire::Stamp;
use hatui_sim::{Scenario, Sim};
use hatui_ui::report::plan_json;
use serde_json::Value;

use crate::support::key_session::{Session, is_page_stable, stage};

const MINUTE: Duration = Duration::from_mins(1);
const WITH_FENCING: &str = "resource-and-stonith";
const WITHOUT_FENCING: &str = "dont-care";

/// Two nodes with a DRBD that refuses what the real one does. `web` runs on ha-node-1.
struct Pair(Session);

impl Pair {
    async fn start(drbd_fencing: &str) -> Self {
        Self::changed(drbd_fencing, &[]).await
    }

    async fn changed(drbd_fencing: &str, replacements: &[[&str; 2]]) -> Self {
        let text =
            format!("{}fencing = '{drbd_fencing}'\n", include_str!("../../crates/sim/src/scenarios/two-nodes.toml"));
        Self::of_scenario(text, replacements).await
    }

    async fn of_scenario(mut text: String, replacements: &[[&str; 2]]) -> Self {
        for [old, new] in replacements {
            assert!(text.contains(old), "{old}");
            text = text.replace(old, new);
        }

        let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
        let sim = Sim::new(&Scenario::from_toml(&text).unwrap(), 7, clock.now());
        let mut session = Session::on(SimulatedCluster::new(sim, move || clock.now()), clock, StateDir::nowhere());
        session.app = session.app.checking(CheckScope::Fencing);
        session.until_live().await;
        Self(session)
    }

    fn page(&self) -> String {
        plan_text(&self.0.app, 300, false)
    }

    fn json(&self) -> Value {
        serde_json::from_str(&plan_json(&self.0.app.session, None)).unwrap()
    }

    /// `ROLE on NODE` for each instance at the end of the forecast.
    fn places(&self, id: &str) -> Vec<String> {
        let plan = self.json();
        let own = plan["forecast"]["placements"].as_array().unwrap().iter().filter(|place| place["resource"] == id);
        own.map(|place| format!("{} on {}", place["role"].as_str().unwrap(), place["node"].as_str().unwrap())).collect()
    }

    fn serves(&self, node: usize) -> bool {
        self.0.demo.with_sim(|sim| sim.node_truth(node).serves.iter().any(|id| id == "web-app"))
    }

    fn fenced(&self) -> Vec<usize> {
        self.0.demo.with_sim(|sim| sim.fencings().iter().map(|fencing| fencing.target).collect())
    }

    async fn preview(&mut self, command: &str) -> String {
        let typed = format!(":{command}");
        self.0
            .press(&[Key::Esc].into_iter().chain(typed.chars().map(Key::Char)).chain([Key::Enter]).collect::<Vec<_>>());
        self.0.pass(Duration::from_secs(3)).await;
        let is_shown = |stage: &Stage| matches!(stage, Stage::Ready { .. } | Stage::Refused { .. });
        self.0.until(command, MINUTE, |app| is_page_stable(app) && stage(app).is_some_and(is_shown)).await;
        self.page()
    }

    async fn verdict(&mut self) -> String {
        let is_over = |stage: &Stage| matches!(stage, Stage::Over { .. });
        self.0.until("the verdict", 10 * MINUTE, |app| is_page_stable(app) && stage(app).is_some_and(is_over)).await;
        self.page()
    }

    async fn confirm(&mut self) -> String {
        self.0.confirm("the action").await;
        self.verdict().await
    }

    async fn run(&mut self, command: &str) -> String {
        self.preview(command).await;
        let verdict = self.confirm().await;
        self.assert_outcome("done");
        verdict
    }

    async fn what_if(&mut self, question: Question) -> String {
        for effect in self.0.app.session.simulate(QueryKind::Matrix, vec![question]) {
            self.0.perform(effect);
        }
        self.0.pass(Duration::from_secs(10)).await;
        what_if_text(&self.0.app, QueryKind::Matrix, 300, false)
    }

    #[track_caller]
    fn assert_outcome(&self, outcome: &str) {
        assert_eq!(self.json()["verdict"]["outcome"], outcome, "{}", self.page());
    }
}

#[track_caller]
fn assert_has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "no `{part}` in:\n{text}");
    }
}
