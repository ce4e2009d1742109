//! Plays the tables of `docs/start/tour.md` on the demo, in paused time.
//!
//! The first column of a row has the keys, each in backticks. All that the second column has in backticks must then appear on
//! the screen.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui::runtime::{Clock, fault_offers};
use hatui::transport::SimulatedCluster;
use hatui_action::sequence::drill::client::ClientChoice;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::session::effect::Effect;
use hatui_app::session::{CheckScope, ClusterEvent, ClusterKind, WantedClient};
use hatui_app::text::Key;
use hatui_base::wire::Stamp;
use hatui_sim::{Scenario, Sim};
use hatui_ui::ui::{Appearance, Symbols, Theme};

use super::read;
use super::tables::assert_generated;
use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

const PAGE: &str = "docs/start/tour.md";

/// The time that a reader needs for a screen. It is longer than the second in which a changed page refuses keys.
const GLANCE: Duration = Duration::from_millis(1500);

/// The longest time that one row may make the reader wait.
const PATIENCE: Duration = Duration::from_secs(90);

/// The monitor as `hatui demo` opens it, on a terminal of 80×24.
struct Monitor(Session);

impl Monitor {
    async fn open() -> Self {
        let scenario = Scenario::named("recovered").unwrap();
        let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
        let demo = SimulatedCluster::new(Sim::with_records(&scenario, 1, clock.now()), move || clock.now());
        let kind = ClusterKind::Simulated("recovered".to_owned());
        let app = App::new(kind, Some(scenario.cluster()), &demo.nodes(), clock.now());
        let mut monitor = Self(Session::on(demo, clock, StateDir::nowhere()));
        monitor.0.app = app.checking(CheckScope::Failover).on_service();
        monitor.0.app.session.want_client(WantedClient { service: None, choice: ClientChoice::Proposed, writes: true });
        monitor.wait_for(&["HEALTHY"]).await;
        monitor
    }

    fn screen(&mut self) -> String {
        let appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
        screen_text(&painted(&mut self.0.app, appearance, 80, 24))
    }

    /// Sends the tick that the last key waits for.
    async fn wake(&mut self) {
        if let Some(at) = self.0.app.wake_at() {
            tokio::time::sleep(at.since(self.0.clock.now())).await;
            self.send(ClusterEvent::Tick).await;
        }
    }

    async fn send(&mut self, event: impl Into<Event>) {
        for effect in self.0.app.handle(event, self.0.clock.now()) {
            match effect {
                Effect::Inject(fault) => drop(self.0.demo.inject(fault).unwrap()),
                Effect::ReadHistory(..) => self.0.answer_history().await,
                effect => self.0.perform(effect),
            }
        }
    }

    async fn glance(&mut self) {
        self.0.handle(Event::Faults(fault_offers(&self.0.demo.faults())));
        let end = self.0.clock.now() + GLANCE;
        self.0.until("the end of a glance", PATIENCE, |app| app.session.now() >= end).await;
    }

    async fn wait_for(&mut self, texts: &[&str]) {
        let end = self.0.clock.now() + PATIENCE;
        while !contains_all(&self.screen(), texts) {
            assert!(self.0.clock.now() < end, "{PAGE} promises {texts:?}, but the screen is:\n{}", self.screen());
            self.glance().await;
        }
        self.glance().await;
    }
}

/// Whether the screen has these texts. The gap between two columns counts as one space.
fn contains_all(screen: &str, texts: &[&str]) -> bool {
    let screen = screen.split_whitespace().collect::<Vec<_>>().join(" ");
    texts.iter().all(|text| screen.contains(text))
}

fn in_backticks(cell: &str) -> Vec<&str> {
    cell.split('`').skip(1).step_by(2).collect()
}

/// The key of this name, or the keys that type this text.
fn keys(name: &str) -> Vec<Key> {
    let named = [Key::Enter, Key::Esc, Key::Tab, Key::Down].into_iter().find(|key| key.label() == name);
    named.map_or_else(|| name.chars().map(Key::Char).collect(), |key| vec![key])
}

#[tokio::test(start_paused = true)]
async fn each_step_of_the_tour_shows_what_it_promises() {
    let mut monitor = Monitor::open().await;
    assert_generated(PAGE, &[("monitor", format!("```text\n$ hatui demo\n{}```\n", monitor.screen()))]);
    for row in read(PAGE).lines().filter(|line| line.starts_with("| ") && line.contains('`')) {
        assert!(!monitor.0.quit, "hatui has quit before: {row}");
        let cells: Vec<_> = row.split('|').collect();
        let mut pressed = in_backticks(cells[1]).into_iter().flat_map(keys);
        while let Some(key) = pressed.next() {
            // tmux joins an Esc with the next key.
            let joined = if key == Key::Esc { pressed.next() } else { None };
            monitor.send(joined.map_or(Event::Key(key), Event::JoinedKey)).await;
        }
        monitor.wake().await;
        monitor.wait_for(&in_backticks(cells[2])).await;
    }
    assert!(monitor.0.quit, "the tour does not end in the shell:\n{}", monitor.screen());
}
