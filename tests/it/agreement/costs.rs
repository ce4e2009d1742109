//! The cost of a node's loss: by the monitor, `status`, what-if and the preview of its fencing, and then in the simulator.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_action::forecast::whatif::Question;
use hatui_app::session::QueryKind;
use hatui_app::text::Key;
use hatui_model::model::{Failovers, NodeName};
use hatui_ui::report;
use serde_json::Value;

use super::mishaps::Mishap;
use super::play::Play;
use super::statements::{items, texts};

/// The services for which a status has this answer about the loss of a node.
fn answered(session: &hatui_app::session::Session, node: &str, answer: &str) -> BTreeSet<String> {
    let status: Value = serde_json::from_str(&report::json(session.live(), None, true, session.now())).unwrap();
    let rows = items(&status["failover"]).iter().filter(|row| row["node"] == node && row["answer"] == answer);
    rows.map(|row| row["service"].as_str().unwrap().to_owned()).collect()
}

impl Play {
    async fn what_if_lost(&mut self, node: &NodeName) -> Value {
        for effect in self.open.app.session.simulate(QueryKind::Matrix, vec![Question::NodesDown(vec![node.clone()])]) {
            self.open.perform(effect);
        }
        self.watch_for(|app| app.session.queries().is_over(QueryKind::Matrix)).await;
        let json = report::what_if_json(&self.open.app.session, Ok(QueryKind::Matrix));
        serde_json::from_str::<Value>(&json).unwrap()["answers"][0].take()
    }

    pub(super) async fn compare_cost_of_loss(&mut self, index: usize) {
        // The rules for watching withhold the scheduler's answers.
        let is_in_sync =
            self.open.app.session.live().state().replicas.iter().all(hatui_model::model::ReplicaSet::is_in_sync);
        if self.setting.has_sudo_rules || !self.truth.now().is_sound() || !is_in_sync {
            return;
        }
        let (node, began) = (NodeName::new(self.nodes[index].as_str()), self.open.clock.now());
        if !self.watch_for(|app| matches!(app.session.live().readiness().failovers, Failovers::Checked(_))).await {
            return self.complain("open monitor", "the next failover of a sound cluster stays unchecked");
        }
        let once = self.read_once().await;
        let what_if = self.what_if_lost(&node).await;
        let has_preview = self.preview(&format!("node fence {node}")).await;
        let preview: Value = serde_json::from_str(&hatui_ui::report::plan_json(&self.open.app.session, None)).unwrap();
        self.open.press(&[Key::Esc]);
        if !self.truth.is_quiet_for(self.open.clock.now().since(began) + Duration::from_secs(5)) {
            return;
        }
        self.compared_costs += 1;

        let recovering = answered(&self.open.app.session, &node, "yes");
        for answer in ["yes", "no", "confined"] {
            let [of_monitor, of_status] = [&self.open.app.session, &*once].map(|view| answered(view, &node, answer));
            if of_monitor != of_status {
                self.complain(&node, &format!("{answer}: {of_monitor:?} in the monitor, {of_status:?} in status"));
            }
        }
        let stay_down = texts(&what_if["stays_down"]);
        if !recovering.is_disjoint(&stay_down) {
            self.complain(&node, &format!("{recovering:?} can fail over, and what-if keeps {stay_down:?} down"));
        }
        let writes_pause = !items(&what_if["time"]["writes_pause"]).is_empty();
        let costs_something = writes_pause || !items(&what_if["interrupted"]).is_empty();
        if has_preview && writes_pause == preview["preview"]["write_pause"].is_null() {
            self.complain(&node, "what-if and the preview of the fencing differ in the pause of writes");
        }
        if costs_something && has_preview && preview["preview"]["claim"]["holds"] == true {
            self.complain(&node, "what-if names a cost, and the preview of the fencing none");
        }
        if costs_something && self.open.app.session.live().undisturbed_without(&node).holds() {
            self.complain(&node, "what-if names a cost, and the next failovers none");
        }

        let outages_before = self.truth.outages().len();
        self.cause(Mishap::PowerCut(index)).await;
        self.watch_ms(24_000).await;
        for outage in self.truth.outages().split_off(outages_before) {
            if recovering.contains(&outage.service) && outage.back.is_none() {
                self.complain(&node, &format!("{} was to fail over, and is down", outage.service));
            }
            if !items(&what_if["services"]).iter().any(|own| own["id"] == *outage.service && own["fate"] != "unchanged")
            {
                self.complain(&node, &format!("{} was interrupted, and what-if has not said so", outage.service));
            }
        }
    }
}
