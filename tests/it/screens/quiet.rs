//! Colour and room go to what needs attention.

use std::time::Duration;

use hatui_app::app::{App, Pane};
use hatui_app::text::Key;
use hatui_model::model::claim::Verdict;
use hatui_model::model::units;
use hatui_ui::ui::{self, Appearance, Theme};
use ratatui::style::{Color, Modifier};

use super::DARK;
use crate::failover::checked;
use crate::support::key_session::Session;
use crate::support::paint::{painted, place_of, row, screen_text};
use crate::support::scenes::{SCENES, demo, press};

const SIZES: [(u16, u16); 3] = [(80, 24), (120, 35), (200, 55)];

#[tokio::test(start_paused = true)]
async fn a_healthy_overview_is_green_only_in_its_verdict() {
    let mut session = checked("two-nodes").await;
    for (theme, green) in [(Theme::Dark, 114), (Theme::Light, 28)] {
        for (columns, rows) in SIZES {
            let buffer = painted(&mut session.app, Appearance { theme, ..DARK }, columns, rows);
            let screen = screen_text(&buffer);
            assert!(row(&buffer, 0).contains("HEALTHY") && row(&buffer, 2).contains("1 Nodes"), "{screen}");
            assert!(buffer.content.iter().all(|cell| cell.fg != Color::Indexed(green)), "{screen}");
            for constant in ["live", "ring id", "2Node", "pacemaker 2", "fence devices"] {
                assert!(!screen.contains(constant), "{constant}: {screen}");
            }
        }
    }
}

#[test]
fn trouble_colours_only_the_frame_of_the_findings() {
    let mut app = demo("a lost node is UNCLEAN");
    let buffer = painted(&mut app, DARK, 120, 35);
    let is_coloured = |pane: &&ui::PaneArea| buffer[(pane.area.x, pane.area.y)].fg != Color::Indexed(240);
    let regions = ui::layout((120, 35), &app);
    let coloured: Vec<Pane> = regions.panes.iter().filter(is_coloured).map(|pane| pane.pane).collect();
    assert_eq!(coloured, [app.screen().focus, Pane::Findings]);
}

#[test]
fn missing_data_shows_on_every_page_at_every_width() {
    for keys in [&[][..], &[Key::Enter], &[Key::Char('e')]] {
        let mut app = demo("a node that the cluster holds for well");
        press(&mut app, keys);
        for columns in [60, 70, 80, 120] {
            let line = row(&painted(&mut app, DARK, columns, 24), 1);
            assert!(line.contains("○ monitoring 2/3"), "{line}");
        }
    }
}

#[test]
fn a_split_shows_on_every_page_at_every_width() {
    for keys in [&[][..], &[Key::Enter], &[Key::Char('e')]] {
        let mut app = demo("a split that both sides tell of");
        press(&mut app, keys);
        for columns in [60, 70, 80, 120] {
            let line = row(&painted(&mut app, DARK, columns, 24), 1);
            assert!(line.contains("SPLIT in 2"), "{line}");
        }
    }
}

#[test]
fn no_name_becomes_another_name() {
    for (_, situation) in SCENES {
        for columns in [60, 80, 100, 120] {
            let screen = screen_text(&painted(&mut demo(situation), DARK, columns, 24));
            assert!(!screen.contains(" node-"), "{screen}");
        }
    }
}

fn is_resyncing(app: &App) -> bool {
    app.cluster().state().replicas.iter().any(|replica| replica.resyncs().any(|resync| resync.done.is_some()))
}

#[tokio::test(start_paused = true)]
async fn resources_of_a_pair_stay_in_view_through_a_failover() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('k').unwrap();
    let mut has_resynced = false;
    for _ in 0..300 {
        session.pass(Duration::from_secs(1)).await;
        let screen = screen_text(&painted(&mut session.app, DARK, 80, 24));
        let regions = ui::layout((80, 24), &session.app);
        let resources = regions.panes.iter().find(|pane| pane.pane == Pane::Resources).unwrap();
        assert_eq!(resources.shown, (0, 9), "{screen}");
        if is_resyncing(&session.app) {
            assert!(screen.contains('⇒') && screen.contains(['▓', '░']), "{screen}");
            has_resynced = true;
        } else if has_resynced && session.app.cluster().verdict() == Verdict::Healthy {
            return;
        }
    }
    panic!("the cluster has not recovered");
}

fn type_command(session: &mut Session, command: &str) {
    session.press(&format!(":{command}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
}

#[tokio::test(start_paused = true)]
async fn a_resync_has_the_only_bar_and_a_chart_of_its_own_rate() {
    let mut session = checked("two-nodes").await;
    session.demo.inject('w').unwrap();
    type_command(&mut session, "drbd invalidate store ha-node-2");
    session.run_action("the invalidation").await;
    for _ in 0..20 {
        session.pass(Duration::from_secs(1)).await;
    }
    let buffer = painted(&mut session.app, DARK, 200, 55);
    let screen = screen_text(&buffer);
    let cluster = session.app.cluster();
    let replica = &cluster.state().replicas[0];
    let resync = replica.resyncs().next().unwrap();
    let (rates, rate) = (cluster.resync_rates(&replica.name, &resync.target), resync.rate_kib_s.unwrap());
    assert!(rates.len() < 20 && rates.iter().all(|point| *point < rate * 3 / 2), "{rates:?} at {rate}");
    let title = format!("resync of store to ha-node-2  {}", units::rate(*rates.last().unwrap()));
    assert!(screen.contains(&title), "{screen}");

    assert!(buffer[place_of(&screen, "↻ ha-node-1")].modifier.contains(Modifier::BOLD));
    let fill = screen.lines().find_map(|line| line.split_once("Primary")?.1.split_once("% full")).unwrap().0;
    assert!(fill.contains("file system") && !fill.contains('■'), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn an_old_success_leaves_the_screen_with_the_next_outage() {
    let mut session = checked("two-nodes").await;
    type_command(&mut session, "resource restart web");
    session.confirm("the restart").await;
    let is_done = |app: &App| app.action_rows(80).first().is_some_and(|row| row.text().starts_with("● restarted web"));
    session.until("its result", Duration::from_mins(1), is_done).await;
    session.pass(Duration::from_secs(5)).await;
    assert!(is_done(&session.app));
    session.demo.inject('k').unwrap();
    session.until("no result", Duration::from_secs(10), |app| app.action_rows(80).is_empty()).await;
}
