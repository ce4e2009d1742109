//! The laws of an action that meets a mishap at any of its steps, on the simulator.
//!
//! The bound of the client's pause is measured: by the same action without the mishap, and the mishap without the action.
//! `HATUI_FIRST_SEED=17 HATUI_SEEDS=1` replays one action.

mod every_verb;
mod timed_stops;
mod verb_cases;

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_app::app::App;
use hatui_app::app::event::Event;
use hatui_app::app::screen::Overlay;
use hatui_app::session::ClusterEvent;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_sim::{Fault, FaultTarget, Scenario};
use hatui_test_harness::case_count;
use hatui_test_harness::random_cib::Rng;

use crate::support::key_session::{Session, stage};
use crate::support::last_words::omission;
use crate::support::seeds::{pick, play_all};

const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

const STEP: Duration = Duration::from_millis(250);

/// The simulator draws the length of each operation.
const SPREAD: Duration = Duration::from_secs(2);

/// A stop of a restart or a deletion that nobody renews ends after this time.
const STOP_LIFETIME: Duration = Duration::from_secs(17);

const RECONNECTION: Duration = Duration::from_secs(3);

const HANG: Duration = Duration::from_mins(1);

/// Longer than any wait of an action.
const LIMIT: Duration = Duration::from_mins(10);

const MOVE: &str = "resource move web ha-node-2";
const RESTART: &str = "resource restart web";
const DELETION: &str = "resource delete web-ip";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Mishap {
    Nothing,
    Cancel,
    SecondCancel,
    /// A signal, after which hatui ends.
    Interrupt,
    LinkHangs,
    LinkEnds,
    Killed,
    /// No start of the service works on the passive node any more.
    OtherNodeFails,
    /// The active node loses its power, and hatui is killed.
    KilledWithNode,
    /// The passive node loses its power for good.
    OtherNodeDies,
}

#[derive(Debug, Clone, Copy)]
struct Case {
    /// `None`: only the mishap.
    action: Option<&'static str>,
    stop_seconds: u64,
    mishap: Mishap,
    mishap_after: Duration,
}

struct Play {
    case: Case,
    session: Session,
    pause: Duration,
    is_killed: bool,
    has_misbehaved: bool,
    /// For how long the action ran.
    duration: Duration,
}

impl Case {
    fn random(seed: u64) -> Self {
        use Mishap::*;
        let rng = &mut Rng::new(seed);
        let others = ["resource restart web-ip", "resource restart store-clone", "node standby ha-node-1", DELETION];
        let other = pick(rng, &others);
        let mishaps = [
            Cancel,
            SecondCancel,
            Interrupt,
            LinkHangs,
            LinkEnds,
            Killed,
            OtherNodeFails,
            KilledWithNode,
            OtherNodeDies,
        ];
        let stop_seconds = pick(rng, &[0, 0, 6, 18]);
        Self {
            action: Some(pick(rng, &[MOVE, RESTART, other])),
            stop_seconds,
            mishap: pick(rng, &mishaps),
            mishap_after: STEP * rng.below(24 + 4 * stop_seconds as usize) as u32,
        }
    }

    /// What the mishap may add to the pause of the action, which is `plain`. `None`: the action has left no other node.
    async fn allowance(self, plain: Duration) -> Option<Duration> {
        let is_restart = self.action.is_some_and(|action| action.contains("restart"));
        let is_standby = self.action.is_some_and(|action| action.contains("standby"));
        let unattended = if is_restart || self.action == Some(DELETION) { STOP_LIFETIME } else { Duration::ZERO };
        let alone = async || Box::pin(play(Self { action: None, mishap_after: Duration::ZERO, ..self })).await.pause;
        match self.mishap {
            Mishap::Nothing | Mishap::Cancel | Mishap::Interrupt => Some(Duration::ZERO),
            Mishap::LinkEnds => Some(unattended.min(RECONNECTION)),
            Mishap::LinkHangs | Mishap::Killed => Some(unattended),
            Mishap::OtherNodeFails | Mishap::OtherNodeDies if is_standby => None,
            // The service goes back.
            Mishap::SecondCancel | Mishap::OtherNodeFails => Some(plain),
            Mishap::KilledWithNode => Some(unattended + alone().await),
            // Its fencing takes as long as that of the active node.
            Mishap::OtherNodeDies => {
                Some(plain + Box::pin(Self { mishap: Mishap::KilledWithNode, ..self }.allowance(plain)).await?)
            }
        }
    }
}

pub(crate) fn dialog(app: &App) -> String {
    let page = hatui_app::app::pages::page(app, &Overlay::Action { scroll: 0 }, 300);
    page.into_iter().flat_map(|page| page.lines).map(|line| line.text() + "\n").collect()
}

fn type_command(session: &mut Session, command: &str) {
    session.press(&format!(":{command}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
}

impl Play {
    async fn pass(&mut self, time: Duration) {
        for _ in 0..time.as_millis() / STEP.as_millis() {
            if self.is_killed || self.session.quit {
                tokio::time::sleep(STEP).await;
            } else {
                self.session.pass(STEP).await;
            }
            if !self.session.demo.with_sim(|sim| sim.answers_client()) {
                self.pause += STEP;
            }
        }
    }

    fn is_running(&self) -> bool {
        !self.is_killed && !self.session.quit && stage(&self.session.app).is_some_and(Stage::is_running)
    }

    fn hang_logins(&self, hang: bool) {
        self.session.demo.with_sim(|sim| (0..2).for_each(|node| sim.hang_login(node, hang)));
    }

    fn kill(&mut self) {
        self.session = Session::on(self.session.demo.clone(), self.session.clock, StateDir::nowhere());
        self.is_killed = true;
    }

    async fn misbehave(&mut self) {
        match self.case.mishap {
            Mishap::Nothing => {}
            Mishap::Cancel => self.session.press(&[Key::Char('x')]),
            Mishap::SecondCancel => {
                self.session.press(&[Key::Char('x')]);
                self.pass(STEP).await;
                self.session.press(&[Key::Char('x')]);
            }
            Mishap::Interrupt => self.session.handle(ClusterEvent::Terminate),
            Mishap::LinkHangs => {
                self.hang_logins(true);
                self.pass(HANG).await;
                self.hang_logins(false);
            }
            Mishap::LinkEnds => self.session.reconnect(),
            Mishap::Killed => self.kill(),
            Mishap::OtherNodeFails => self.session.demo.with_sim(|sim| sim.break_configuration(1, "web-app")),
            Mishap::KilledWithNode => {
                self.session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Power(0), repairs: false }));
                self.kill();
            }
            Mishap::OtherNodeDies => self.session.demo.with_sim(|sim| sim.kill_node(1)),
        }
    }

    fn require(&self, holds: bool, law: &str) {
        assert!(holds, "{law}\n{:?}\n{}{:?}", self.case, dialog(&self.session.app), self.session.app.exit_messages());
    }

    /// Judges the result when it appears, and again later.
    async fn judge_last_words(&mut self) {
        let text = dialog(&self.session.app);
        let last_words = if self.session.quit { self.session.app.exit_messages().join("\n") } else { text.clone() };
        if let Some(law) = omission(&self.session, &last_words) {
            self.require(false, &law);
        }
        let pause = self.pause;
        self.pass(Duration::from_secs(30)).await;
        if self.session.quit || !self.session.demo.with_sim(|sim| sim.answers_client()) {
            return;
        }
        // A further cancel ends the wait, and the result says so.
        let is_cut_short = matches!(self.case.mishap, Mishap::SecondCancel) && text.contains("still at work");
        self.require(self.pause == pause || is_cut_short, "the result describes a settled cluster");
        let text = dialog(&self.session.app);
        self.require(!text.contains("is down") && !text.contains("still down"), "the result stays true");
        self.require(
            pause < SPREAD || text.contains(" down ") || text.contains("downtime"),
            "the result has the downtime",
        );
    }
}

async fn play(case: Case) -> Play {
    let scenario = Scenario::from_toml(&format!("{TWO_NODES}fencing = 'resource-and-stonith'\n")).unwrap();
    let stop = Duration::from_secs(case.stop_seconds);
    let mut session = Session::start_in(&scenario, |sim| sim.slow_down_operation("web-app", "stop", stop)).await;
    session.handle(Event::Resize { columns: 200, rows: 80 });
    if let Some(action) = case.action {
        type_command(&mut session, action);
        session.confirm(action).await;
    }
    let mut play = Play {
        case,
        session,
        pause: Duration::ZERO,
        is_killed: false,
        has_misbehaved: false,
        duration: Duration::ZERO,
    };
    let confirmed = play.session.clock.now();
    play.pass(case.mishap_after).await;
    if play.is_running() || case.action.is_none() {
        play.misbehave().await;
        play.has_misbehaved = true;
    }
    let began = play.session.clock.now();
    while play.is_running() {
        play.require(play.session.clock.now().since(began) < LIMIT, "an action ends");
        play.pass(STEP).await;
    }
    play.duration = play.session.clock.now().since(confirmed);
    if play.is_killed {
        play.pass(Duration::from_mins(3)).await;
    } else {
        play.judge_last_words().await;
    }
    play
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn judge(mut case: Case) -> bool {
    let plain = play(Case { mishap: Mishap::Nothing, mishap_after: Duration::ZERO, ..case }).await;
    plain.require(dialog(&plain.session.app).contains(": done in"), "an action without a mishap is done");
    // A mishap after the end of the action would test nothing.
    case.mishap_after = Duration::from_millis((case.mishap_after.as_millis() % plain.duration.as_millis()) as u64);
    let plain = plain.pause;
    let allowance = case.allowance(plain).await;
    let play = play(case).await;
    play.require(play.has_misbehaved, "the mishap comes while the action runs");
    if let Some(bound) = allowance.map(|allowance| plain + allowance + SPREAD) {
        play.require(play.pause <= bound, &format!("a pause of {:?} is at most {bound:?}", play.pause));
    }
    true
}

#[test]
fn random_actions_keep_the_laws() {
    play_all(case_count(4, 12), |seed| judge(Case::random(seed)));
}

#[test]
fn result_waits_for_the_recovery_after_the_loss_of_the_dc() {
    let action = Some("resource move web ha-node-2");
    judge(Case { action, stop_seconds: 0, mishap: Mishap::OtherNodeDies, mishap_after: STEP * 2 });
}

#[test]
fn restart_ends_without_hatui() {
    for mishap in [Mishap::LinkHangs, Mishap::KilledWithNode] {
        judge(Case { action: Some(RESTART), stop_seconds: 0, mishap, mishap_after: STEP * 2 });
    }
}

#[test]
fn deletion_that_restarts_the_service_ends_without_hatui() {
    judge(Case { action: Some(DELETION), stop_seconds: 0, mishap: Mishap::Killed, mishap_after: STEP * 2 });
}

#[test]
fn timed_stop_lasts_as_long_as_it_takes() {
    for action in [Some(RESTART), Some(DELETION)] {
        judge(Case { action, stop_seconds: 18, mishap: Mishap::Nothing, mishap_after: Duration::ZERO });
    }
}

#[test]
fn cancel_does_not_lengthen_a_move() {
    for mishap in [Mishap::Cancel, Mishap::Interrupt] {
        judge(Case { action: Some(MOVE), stop_seconds: 0, mishap, mishap_after: STEP * 10 });
    }
}

#[test]
fn result_of_a_cancel_waits_for_the_cluster() {
    judge(Case { action: Some(RESTART), stop_seconds: 6, mishap: Mishap::Cancel, mishap_after: STEP * 4 });
}
