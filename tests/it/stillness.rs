//! The screen holds still: each frame of a failover on the simulated pair, at three sizes. `HATUI_TRACE=1` prints the frames.

use std::collections::BTreeMap;
use std::time::Duration;

use hatui_app::app::event::Event;
use hatui_app::app::{App, Pane};
use hatui_app::text::Key;
use hatui_model::model::claim::Verdict;
use hatui_ui::ui::{self, Appearance};
use ratatui::style::{Color, Modifier};

use crate::config_pages::type_keys;
use crate::failover::checked;
use crate::support::key_session::Session;
use crate::support::paint::{painted, screen_text};
use crate::support::positions::{Border, Moves, Positions};
use crate::support::scenes::demo;

const SMALL: (u16, u16) = (80, 24);
const SIZES: [(u16, u16); 3] = [SMALL, (120, 35), (200, 55)];

/// A small terminal makes room for findings, then for wide rows, and gives both back at the end.
const MOST_MOVES_WHEN_SMALL: usize = 3;

#[derive(Debug, Clone, Copy)]
enum Incident {
    Move,
    Fence,
    PowerCut,
    Split,
    Freeze,
    SplitBrain,
}

/// What the frames of one size have shown.
#[derive(Default)]
struct Watch {
    moves: Moves,
    /// The frames in which something has moved.
    evidence: Vec<String>,
    /// Whether the cluster was healthy in the last frame that moved a border.
    was_healthy_at_last_move: bool,
    has_seen_trouble: bool,
    last: String,
}

impl Watch {
    fn add_frame(&mut self, app: &mut App, (columns, rows): (u16, u16)) {
        if !app.screen().overlays.is_empty() {
            return;
        }
        let screen = screen_text(&painted(app, Appearance::default(), columns, rows));
        // Painting sends a new size, which is no reason for another frame.
        app.session.take_changed();
        if screen == self.last {
            return;
        }
        if std::env::var_os("HATUI_TRACE").is_some() {
            eprintln!("{screen}");
        }
        for line in screen.lines().skip(2) {
            let signs: Vec<char> = line.chars().collect();
            let touches = |pair: &[char]| pair[0].is_alphanumeric() && matches!(pair[1], '│' | '┃');
            assert!(!signs.windows(2).any(touches), "text touches a border:\n{screen}");
        }
        let count = |moves: &Moves| (moves.layouts.len(), moves.columns.len() + moves.header.len());
        let before = count(&self.moves);
        self.moves.add(Positions::of(&screen));
        let is_healthy = app.cluster().verdict() == Verdict::Healthy;
        if count(&self.moves).0 != before.0 {
            self.was_healthy_at_last_move = is_healthy;
        }
        if count(&self.moves) != before && self.evidence.len() < 6 {
            self.evidence.push(screen.clone());
        }
        self.has_seen_trouble |= !screen.lines().next().unwrap().contains("HEALTHY");
        self.last = screen;
    }
}

async fn pair((columns, rows): (u16, u16)) -> Session {
    let mut session = checked("two-nodes").await;
    session.app = session.app.on_service();
    session.handle(Event::Resize { columns, rows });
    session.pass(Duration::from_secs(20)).await;
    session
}

/// Plays an incident until the cluster has been healthy for ten seconds. A split brain is never over.
async fn play(incident: Incident, size: (u16, u16)) -> Watch {
    let mut session = pair(size).await;
    let mut watch = Watch::default();
    watch.add_frame(&mut session.app, size);
    match incident {
        Incident::Move | Incident::Fence => {
            type_keys(&mut session, if matches!(incident, Incident::Move) { "f" } else { "F1" });
            session.confirm("the action").await;
        }
        Incident::PowerCut => _ = session.demo.inject('k').unwrap(),
        Incident::Split => _ = session.demo.inject('s').unwrap(),
        Incident::Freeze => _ = session.demo.inject('z').unwrap(),
        Incident::SplitBrain => _ = session.demo.inject('b').unwrap(),
    }
    let mut healthy_ticks = 0;
    for tick in 0..600 {
        if !session.app.screen().overlays.is_empty() {
            session.press(&[Key::Esc]);
        }
        session.pass_with_frames(Duration::from_millis(500), |app| watch.add_frame(app, size)).await;
        match (incident, tick) {
            (Incident::Split, 40) => _ = session.demo.inject('h').unwrap(),
            (Incident::SplitBrain, 40) => return watch,
            _ => {}
        }
        let is_over = watch.has_seen_trouble && session.app.cluster().verdict() == Verdict::Healthy;
        healthy_ticks = if is_over { healthy_ticks + 1 } else { 0 };
        if healthy_ticks == 20 {
            return watch;
        }
    }
    panic!("{incident:?} is not over:\n{}", watch.last);
}

/// The panes that have lost rows which they had gained in the same series of layouts.
fn shrunk_again(layouts: &[BTreeMap<String, Border>]) -> Vec<&String> {
    let mut shrunk = Vec::new();
    for title in layouts.iter().flat_map(BTreeMap::keys) {
        let heights: Vec<usize> = layouts.iter().map(|all| all.get(title).map_or(0, |border| border.height)).collect();
        if heights.windows(2).skip_while(|pair| pair[1] <= pair[0]).any(|pair| pair[1] < pair[0]) {
            shrunk.push(title);
        }
    }
    shrunk
}

async fn assert_still(incident: Incident) {
    for size in SIZES {
        let watch = play(incident, size).await;
        let moves = &watch.moves;
        let context = format!("{incident:?} at {size:?}:\n{}", watch.evidence.join("\n"));
        for field in
            ["Nodes state", "Nodes DC", "Resources role", "Resources node", "Resources note", "Replication disk"]
        {
            assert!(moves.last.columns.contains_key(field), "{field} was not measured: {context}");
        }
        assert!(moves.last.header.len() >= 5 && moves.layouts[0].len() >= 5, "too little was measured: {context}");
        assert!(moves.columns.is_empty(), "columns moved: {:#?}\n{context}", moves.columns);
        assert!(moves.header.is_empty(), "the header moved: {:#?}\n{context}", moves.header);

        let most = if size == SMALL && !matches!(incident, Incident::Move) { MOST_MOVES_WHEN_SMALL } else { 0 };
        assert!(moves.of_borders() <= most, "borders moved {} times: {context}", moves.of_borders());
        if moves.of_borders() > 0 {
            let (last, in_trouble) = moves.layouts.split_last().unwrap();
            assert!(shrunk_again(in_trouble).is_empty(), "{:?} shrank in trouble: {context}", shrunk_again(in_trouble));
            assert!(watch.was_healthy_at_last_move && *last == moves.layouts[0], "the end differs: {context}");
        }
    }
}

#[tokio::test(start_paused = true)]
async fn screen_holds_still_in_a_move() {
    assert_still(Incident::Move).await;
}

#[tokio::test(start_paused = true)]
async fn screen_holds_still_in_a_fencing() {
    assert_still(Incident::Fence).await;
}

#[tokio::test(start_paused = true)]
async fn screen_holds_still_in_a_power_cut() {
    assert_still(Incident::PowerCut).await;
}

#[tokio::test(start_paused = true)]
async fn screen_holds_still_in_a_split() {
    assert_still(Incident::Split).await;
}

#[tokio::test(start_paused = true)]
async fn screen_holds_still_in_a_freeze() {
    assert_still(Incident::Freeze).await;
}

#[tokio::test(start_paused = true)]
async fn fence_devices_fold_before_the_replication_is_cut() {
    let screen = play(Incident::SplitBrain, SMALL).await.last;
    assert!(screen.contains("● 2 fence devices  Started") && !screen.contains("fence-ha-node-1"), "{screen}");
    assert!(screen.contains("✗ ha-node-1 StandAlone ⇔") && !screen.contains("Replication 1-"), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn folded_fence_devices_open_for_the_selection() {
    let mut session = pair(SMALL).await;
    session.demo.inject('b').unwrap();
    session.pass(Duration::from_secs(20)).await;
    let mut frame = |keys: &[Key]| {
        session.press(keys);
        screen_text(&painted(&mut session.app, Appearance::default(), SMALL.0, SMALL.1))
    };
    let (folded, open) = (frame(&[]), frame(&[Key::Char('G')]));
    assert!(folded.contains("2 fence devices") && open.contains("▸● fence-ha-node-2"), "{folded}\n{open}");
    assert_eq!(Positions::of(&folded).borders, Positions::of(&open).borders);
}

#[test]
fn a_lost_node_is_one_bold_red_row_beside_its_findings_and_events() {
    let mut app = demo("a lost node is UNCLEAN");
    let buffer = painted(&mut app, Appearance::default(), 120, 35);
    let is_alarm = |place| {
        let cell: &ratatui::buffer::Cell = &buffer[place];
        cell.fg == Color::Indexed(210) && cell.modifier.contains(Modifier::BOLD)
    };
    let mut panes = ui::layout((120, 35), &app).panes;
    panes.retain(|pane| !matches!(pane.pane, Pane::Findings | Pane::Events));
    let rows = panes.iter().flat_map(|pane| pane.inner.rows()).filter(|row| row.positions().any(is_alarm));
    assert_eq!(rows.count(), 1, "{}", screen_text(&buffer));
}

#[test]
fn moves_are_counted() {
    let frame = |headline: &str, gap: &str, blank: &str| {
        let nodes = format!("─ 1 Nodes ───\n ● n1 {gap}online\n{blank}─ 2 Resources ───\n\n\n\n");
        Positions::of(&format!(" c  ● HEALTHY {headline}\n\n{nodes}"))
    };
    let mut moves = Moves::default();
    for frame in [frame("a", "", ""), frame("b", "", ""), frame(" b", "", ""), frame(" b", " ", "\n")] {
        moves.add(frame);
    }
    assert_eq!((moves.of_borders(), moves.columns.len(), moves.header.len()), (1, 1, 1), "{moves:#?}");
}
