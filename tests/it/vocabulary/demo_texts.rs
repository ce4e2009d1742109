//! The texts that the demo's scenarios and faults produce: status, why, what-if, previews and results.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_action::forecast::whatif::Question;
use hatui_app::app::App;
use hatui_app::session::actions::Stage;
use hatui_app::session::{CheckScope, Explanation, QueryKind};
use hatui_app::text::Key;
use hatui_model::model::ResourceId;
use hatui_sim::FaultMenuEntry;
use hatui_ui::report::{self, TextOptions};

use crate::support::key_session::{Session, is_page_stable, stage};

/// No line is folded at this width.
const WIDTH: usize = 2000;
const LIMIT: Duration = Duration::from_mins(3);

/// The seconds between two looks at the status after a fault: its first sign, its recovery, and what remains.
const PAUSES: [u64; 6] = [1, 3, 4, 6, 10, 25];

const PREVIEWED: [&str; 3] = ["node standby ha-node-1", "node fence ha-node-2", "resource move SERVICE ha-node-2"];

struct Collector<'a> {
    session: Session,
    service: String,
    lines: &'a mut BTreeSet<String>,
}

/// The lines of all texts of one scenario, as it begins and after each of its faults.
pub(super) async fn collect(scenario: &str, lines: &mut BTreeSet<String>) {
    let mut first = Collector::start(scenario, lines).await;
    let faults: Vec<FaultMenuEntry> = first.session.demo.with_sim(|sim| sim.faults());
    first.ask_all().await;
    for command in PREVIEWED {
        first.act(command).await;
    }
    for entry in faults {
        let mut collector = Collector::start(scenario, lines).await;
        collector.session.demo.with_sim(|sim| sim.inject(&entry.fault));
        for seconds in PAUSES {
            collector.session.pass(Duration::from_secs(seconds)).await;
            collector.add_status();
        }
        collector.ask_all().await;
    }
}

impl<'a> Collector<'a> {
    async fn start(scenario: &str, lines: &'a mut BTreeSet<String>) -> Self {
        let mut session = Session::start(scenario).await;
        for effect in session.app.session.check(CheckScope::Failover) {
            session.perform(effect);
        }
        session.pass(Duration::from_secs(5)).await;
        let status = crate::failover::status(&session.app);
        let service = status["failover"].as_array().and_then(|all| all.last()?["service"].as_str()).unwrap_or("web");
        Self { service: service.to_owned(), session, lines }
    }

    fn add(&mut self, text: &str) {
        self.lines.extend(text.lines().map(|line| line.trim().to_owned()));
    }

    fn add_status(&mut self) {
        let app = &self.session.app;
        let options = TextOptions { width: WIDTH, ..TextOptions::default() };
        let texts = [app.headline(), report::text(app.session.live(), None, app.session.now(), &options)];
        self.add(&texts.join("\n"));
    }

    async fn ask_all(&mut self) {
        self.add_status();
        for effect in self.session.app.session.explain(&ResourceId::new(&self.service)) {
            self.session.perform(effect);
        }
        self.session.until("why", LIMIT, |app| app.session.explanation().is_none_or(Explanation::is_over)).await;
        self.add(&crate::support::reports::why_text(&self.session.app, WIDTH, false));

        let losses = ["ha-node-1", "ha-node-2"].map(|node| Question::NodesDown(vec![node.into()]));
        for effect in self.session.app.session.simulate(QueryKind::Matrix, losses.into()) {
            self.session.perform(effect);
        }
        self.session.until("what-if", LIMIT, |app| app.session.queries().is_over(QueryKind::Matrix)).await;
        self.add(&crate::support::reports::what_if_text(&self.session.app, QueryKind::Matrix, WIDTH, false));

        for command in PREVIEWED {
            self.preview(command).await;
        }
    }

    /// Returns whether the action could be confirmed.
    async fn preview(&mut self, command: &str) -> bool {
        self.session.press(&[Key::Esc, Key::Esc]);
        let command = command.replace("SERVICE", &self.service);
        let Ok(intent) = hatui_action::syntax::parse(&command, self.session.app.session.situation()) else {
            return false;
        };
        for effect in self.session.app.preview_action(&intent) {
            self.session.perform(effect);
        }
        let is_shown =
            |app: &App| is_page_stable(app) && matches!(stage(app), Some(Stage::Ready { .. } | Stage::Refused { .. }));
        self.session.until(&command, LIMIT, is_shown).await;
        self.add(&crate::support::reports::plan_text(&self.session.app, WIDTH, false));
        matches!(stage(&self.session.app), Some(Stage::Ready { .. }))
    }

    async fn act(&mut self, command: &str) {
        if self.preview(command).await {
            self.session.run_until_verdict(command).await;
            self.add(&crate::support::reports::plan_text(&self.session.app, WIDTH, false));
            self.add_status();
        }
    }
}
