//! What the screen shows of a cluster that does not run.

use std::time::Duration;

use hatui::runtime::state::StateDir;
use hatui_app::text::{Key, clock};
use hatui_base::wire::Argv;
use hatui_model::model::claim::Verdict;
use hatui_ui::ui::{Appearance, Symbols, Theme};

use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};

const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };

async fn pass(session: &mut Session, seconds: u64) {
    let end = session.clock.now() + Duration::from_secs(seconds);
    session.until("some time", Duration::from_mins(5), |app| app.session.now() >= end).await;
}

async fn run(session: &mut Session, command: &str) {
    session.press(&format!(":{command}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.run_action(command).await;
}

async fn screen(session: &mut Session) -> String {
    painted(&mut session.app, DARK, 160, 50);
    pass(session, 5).await;
    screen_text(&painted(&mut session.app, DARK, 160, 50))
}

#[tokio::test(start_paused = true)]
async fn a_stop_after_a_fencing_does_not_bring_back_the_view_of_the_dead_node() {
    let mut session = Session::start("two-nodes").await;
    run(&mut session, "fence ha-node-1 --off").await;
    pass(&mut session, 30).await;
    run(&mut session, "cluster stop").await;
    let screen = screen(&mut session).await;
    for old in ["quorum yes", "ha-node-1 pending", "was Promoted", "API error", "stack not running", "cmapctl"] {
        assert!(!screen.contains(old), "{old}\n{screen}");
    }
    assert!(
        screen.contains("UNKNOWN           stopped by hatui at 14:0") && screen.contains("; O starts it"),
        "{screen}"
    );
}

#[tokio::test(start_paused = true)]
async fn a_later_session_knows_the_stop_and_its_time_until_the_next_start() {
    let mut session = Session::start("two-nodes").await;
    run(&mut session, "cluster stop").await;
    let time = clock::time(session.app.session.now(), 7200);
    let (minute, _) = time.rsplit_once(':').unwrap();
    pass(&mut session, 70).await;
    let mut session = session.kill_and_restart(StateDir::nowhere());
    session.app = session.app.utc_offset(7200);
    pass(&mut session, 2).await;
    assert_eq!(session.app.headline(), format!("stopped by hatui at {minute}; `hatui cluster start` starts it"));
    assert_eq!(session.app.session.live().verdict(), Verdict::Critical);
    let shown = screen(&mut session).await;
    assert!(shown.contains("○ PLANNED") && !shown.contains('✗'), "{shown}");
    assert_eq!(shown.lines().filter(|line| line.contains("stopped by hatui")).count(), 1, "{shown}");

    // ha-node-2 stays down with the mark in its older CIB.
    session.run_on_first_node(Argv::new("systemctl").args(["start", "pacemaker"]));
    pass(&mut session, 40).await;
    for command in
        ["crm_attribute -t crm_config -n hatui-stopped -D", "systemctl stop pacemaker", "systemctl stop corosync"]
    {
        session.run_on_first_node(Argv::new("env").args(command.split(' ')));
        pass(&mut session, 10).await;
    }
    assert_eq!(session.app.headline(), "cluster down: Pacemaker not running on any node");
}

#[tokio::test(start_paused = true)]
async fn old_votes_are_not_current_because_a_stopped_node_answers() {
    let mut session = Session::start("two-nodes").await;
    run(&mut session, "cluster stop ha-node-2").await;
    session.demo.inject('k').unwrap();
    pass(&mut session, 10).await;
    let screen = screen(&mut session).await;
    assert!(
        screen.contains("was Promoted") && !screen.contains("quorum yes") && !screen.contains("stopped by"),
        "{screen}"
    );
}
