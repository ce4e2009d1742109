//! Tabs, the menu and the first screen, on the simulated cluster.

use std::collections::BTreeSet;
use std::time::Duration;

use hatui_app::app::command::{Command, HelpGroup, KEYS, KeyPage};
use hatui_app::app::{App, Pane};
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_ui::ui::{self, Appearance};

use crate::config_pages::{expect, type_keys};
use crate::failover::checked;
use crate::support::golden::assert_golden;
use crate::support::key_session::{Session, stage};
use crate::support::paint::{golden, painted, place_of, row};

pub(crate) async fn first_screen() -> Session {
    let mut session = checked("two-nodes").await;
    session.app = session.app.on_service();
    session
}

pub(crate) fn rows(session: &mut Session) -> Vec<String> {
    let buffer = painted(&mut session.app, Appearance::default(), 80, 24);
    (0..24).map(|y| row(&buffer, y)).collect()
}

/// The words in the tabs and the footer, and the keys in an open menu.
fn hints(session: &mut Session) -> BTreeSet<String> {
    let screen = rows(session);
    let header = usize::from(session.app.screen().header_height());
    let tokens = (1..header).chain([23]).flat_map(|y| screen[y].split([' ', '[', '/']));
    let mut hints: BTreeSet<String> = tokens.map(str::to_owned).collect();

    if screen[header].contains(" menu ") {
        // Each entry has a space, so this search finds them all.
        type_keys(session, "/ ");
        let mut shown = Vec::new();
        while shown != rows(session) {
            shown = rows(session);
            let keys = shown.iter().filter_map(|row| row.split([' ', '┃', '▸']).find(|word| !word.is_empty()));
            hints.extend(keys.map(str::to_owned));
            session.press(&[Key::Down; 8]);
        }
        session.press(&[Key::Esc]);
    }
    hints
}

pub(crate) fn click(session: &mut Session, text: &str) {
    let (column, row) = place_of(&rows(session).join("\n"), text);
    session.click(column, row);
}

/// The keys that lead from the first screen to a page; `None`: no key of a demo does.
fn way_to(page: KeyPage) -> Option<&'static [&'static str]> {
    Some(match page {
        KeyPage::Any => &[],
        KeyPage::Configuration => &["o"],
        KeyPage::Form => &["o", "E"],
        KeyPage::History => &["H"],
        KeyPage::Logs => &["H", "L"],
        KeyPage::Changes => &["H", "Z"],
        KeyPage::PerNode => &["v"],
        KeyPage::Raw => &["v", "y"],
        KeyPage::Why => &["w"],
        KeyPage::Matrix => &["W"],
        KeyPage::Reboots => &["W", "b"],
        KeyPage::Fencing => &["W", "B"],
        KeyPage::Menu => &["M"],
        KeyPage::Copies => &["M", "D"],
        KeyPage::Drill => &["M", "V", "Enter"],
        KeyPage::Rolling => &["M", "R"],
        KeyPage::Palette => &["M", ":"],
        KeyPage::Faults => &["!"],
        KeyPage::Choice => &["F"],
        KeyPage::PreviewWithName => &["F", "Enter"],
        KeyPage::Preview => &["f"],
        KeyPage::RunningAction | KeyPage::ActionResult => &["f", "Tab", "Enter"],
        KeyPage::AllInput | KeyPage::Clusters | KeyPage::Failure => return None,
    })
}

/// A new session on a page, reached by its hints.
pub(crate) async fn on_page(page: KeyPage) -> Option<Session> {
    let way = way_to(page)?;
    let mut session = first_screen().await;
    for label in way {
        assert!(hints(&mut session).contains(*label), "no hint for {label}: {:#?}", rows(&mut session));
        let named = [Key::Enter, Key::Tab].into_iter().find(|key| key.label() == *label);
        session.press(&[named.unwrap_or(Key::Char(label.chars().next().unwrap()))]);
        session.pass(Duration::from_secs(2)).await;
    }
    if page == KeyPage::ActionResult {
        let is_over = |app: &App| matches!(stage(app), Some(Stage::Over { .. }));
        session.until("the verdict", Duration::from_secs(30), is_over).await;
        session.pass(Duration::from_secs(2)).await;
    }
    if page == KeyPage::Drill {
        expect(&mut session, "", "to confirm").await;
    }
    Some(session)
}

fn needs_hint(page: KeyPage, command: Command) -> bool {
    // The way does not reach their state: the past, a long form, a statement, a move that needs a name, a running drill.
    let is_absent = matches!(
        (page, command),
        (_, Command::Earlier | Command::Later | Command::FindField)
            | (KeyPage::Drill, Command::Cancel)
            | (KeyPage::PreviewWithName, Command::Toggle | Command::KeepConstraint)
    );
    let is_second_way = matches!(
        (page, command),
        (_, Command::ChooseRun | Command::Pick | Command::ClearField)
            | (KeyPage::Choice | KeyPage::RunningAction, Command::Quit | Command::Stage | Command::Action)
            | (KeyPage::ActionResult, Command::Open)
    );
    let only_moves = command.entry().is_some_and(|entry| entry.group == HelpGroup::Move)
        && !matches!(command, Command::Overview | Command::NextTab | Command::PreviousTab | Command::Mark);

    !(is_absent || is_second_way || only_moves)
}

#[tokio::test(start_paused = true)]
async fn each_command_is_reached_from_the_first_screen_by_visible_hints() {
    let mut hidden = Vec::new();
    for page in KEYS.iter().map(|section| section.page) {
        let Some(session) = &mut on_page(page).await else { continue };
        let mut shown = hints(session);
        if rows(session)[23].contains("M menu") {
            type_keys(session, "M");
            shown.extend(hints(session));
        }
        let commands = page.entries().iter().map(|entry| entry.command).filter(|command| needs_hint(page, *command));
        let lacking = commands.filter(|command| !page.keys(*command).iter().any(|key| shown.contains(&key.label())));
        hidden.extend(lacking.map(|command| (page, command)));
    }
    assert_eq!(hidden, []);
}

#[tokio::test(start_paused = true)]
async fn the_first_screen_has_five_panes_the_service_and_its_keys() {
    let session = &mut first_screen().await;
    let screen = rows(session);

    let open: Vec<Pane> = ui::layout((80, 24), &session.app).panes.iter().map(|area| area.pane).collect();
    assert_eq!(open, [Pane::Nodes, Pane::Resources, Pane::Replication, Pane::Quorum, Pane::Findings]);
    assert!(screen[0].contains("web on ha-node-1, spare: ha-node-2"), "{screen:#?}");
    assert!(screen[23].contains("f fail over web  p promote  F fence"), "{screen:#?}");

    type_keys(session, "f");
    session.run_action("the move").await;
    expect(session, "", "web runs on ha-node-2; ha-node-1 can take over").await;
    let wide = painted(&mut session.app, Appearance::default(), 120, 35);
    assert!(crate::support::paint::row(&wide, 1).contains("last downtime"));

    for (name, keys) in [("overview", ""), ("menu", "M")] {
        type_keys(session, keys);
        for (columns, rows) in [(80, 24), (120, 35)] {
            let buffer = painted(&mut session.app, Appearance::default(), columns, rows);
            assert_golden("navigation", format!("{name}-{columns}x{rows}"), golden(&buffer));
        }
    }
}

#[tokio::test(start_paused = true)]
async fn tabs_change_by_key_and_by_mouse() {
    let session = &mut first_screen().await;
    // The stage has the tabs only with its details.
    type_keys(session, "Si0");
    for tab in ["[S Stage]", "[W What if]", "[o Config]", "[H History]", "[v More]", "[0 Overview]"] {
        expect(session, ">", tab).await;
    }
    expect(session, "<", "[v More]").await;

    for view in ["y raw output", "S Stage", "S Stage", "H History", "T times"] {
        click(session, view);
        expect(session, "", &format!("[{view}]")).await;
    }
    expect(session, "⎋", "[0 Overview]").await;
}

#[tokio::test(start_paused = true)]
async fn a_click_on_a_tab_closes_no_form_and_no_preview() {
    let session = &mut first_screen().await;
    for (keys, page) in [("E", "edit group web"), ("⎋0f", "Run it")] {
        expect(session, keys, page).await;
        click(session, "H History");
        expect(session, "", page).await;
    }
}

#[tokio::test(start_paused = true)]
async fn the_menu_previews_an_action_and_gives_the_reason_against_another() {
    let session = &mut first_screen().await;
    type_keys(session, "M");
    click(session, "ban web from ha-node-2");
    session.run_action("the ban").await;

    expect(session, "M/move web to", "○ banned from ha-node-2").await;
    expect(session, "\n", "constraint remove cli-ban-web-on-ha-node-2").await;
}

#[tokio::test(start_paused = true)]
async fn the_menu_is_searched_and_typed_letters_run_nothing() {
    let session = &mut first_screen().await;
    expect(session, "M/fFq", "no match").await;
    expect(session, "\n", "search: fFq").await;
    assert!(stage(&session.app).is_none());

    session.press(&[Key::Esc]);
    expect(session, "", "Selection: web").await;
    expect(session, "/Node reports", "1 of 1").await;
    expect(session, "\n", "only differences").await;
}

#[tokio::test(start_paused = true)]
async fn the_fence_history_has_only_fencings_and_a_row_without_branch_names_its_keys() {
    let session = &mut first_screen().await;
    expect(session, ":pcs stonith history\n", "filter \"fencing\"").await;
    expect(session, "01l", "L the logs").await;
    expect(session, "\n", "L logs").await;
}

#[tokio::test(start_paused = true)]
async fn the_menu_starts_nothing_on_a_paused_or_read_only_screen() {
    let mut session = first_screen().await;
    expect(&mut session, "PM\n", "display resumed").await;

    session.app = session.app.read_only(true);
    expect(&mut session, "Mf", "read-only: nothing can be changed").await;
    assert!(stage(&session.app).is_none());
}

#[tokio::test(start_paused = true)]
async fn the_end_of_maintenance_mode_is_first_and_preselected() {
    let session = &mut first_screen().await;
    type_keys(session, "m2");
    session.run_action("maintenance mode").await;
    expect(session, "m", "▸1 end maintenance of").await;
}

#[tokio::test(start_paused = true)]
async fn the_list_of_changes_drops_nothing_and_undoes_nothing_when_read_only() {
    let mut session = first_screen().await;
    type_keys(&mut session, ":resource meta web priority=3\n");
    session.run_action("the edit").await;
    expect(&mut session, ":config web-ip\nE", "Optional parameters").await;
    expect(&mut session, "10.10.0.9^s", "1 change collected").await;

    expect(&mut session, "eZ", "priority=3: done").await;
    expect(&mut session, "o", "1 change collected").await;
    expect(&mut session, "0:undo\n", "dropped: resource update web-ip").await;
    session.app = session.app.read_only(true);
    expect(&mut session, "0Z", "priority=3: done").await;
    expect(&mut session, "\n", "read-only: nothing can be changed").await;
}

#[tokio::test(start_paused = true)]
async fn a_running_fencing_does_not_show_the_recovery_of_the_move_before() {
    let session = &mut first_screen().await;
    type_keys(session, "f");
    session.run_action("the move").await;
    session.pass(Duration::from_secs(30)).await;

    type_keys(session, "F\n");
    session.confirm("the fencing").await;
    expect(session, "S", "link 0").await;
    assert!(!rows(session).concat().contains("recovered in"));
}
