//! Keys in, screen or effects out: one line for each case.

use std::sync::Arc;
use std::time::Duration;

use crate::support::paint::{painted, screen_text};
use crate::support::scenes::{demo, scene};
use crate::support::situations::named;
use hatui_app::app::command::Command;
use hatui_app::app::event::{Event, FaultOffer, Hit, Mouse};
use hatui_app::app::screen::Overlay;
use hatui_app::app::{App, Pane, Subject};
use hatui_app::session::ClusterEvent;
use hatui_app::session::effect::Effect;
use hatui_app::text::Key;
use hatui_base::wire::NodeKey;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{Cluster, Contact};
use hatui_ui::ui::{Appearance, Symbols, Theme};

const APPEARANCE: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };
const LOST: &str = "a lost node is UNCLEAN";
const HEALTHY: &str = "two nodes with DRBD 9, healthy";
const SPLIT: &str = "a split that both";
const STANDALONE: &str = "Pacemaker is all green while both ends";

/// Parses keys: `<enter>` and the like by name, any other character as itself.
fn keys(written: &str) -> Vec<Key> {
    let mut keys = Vec::new();
    let mut rest = written;
    while let Some(first) = rest.chars().next() {
        if let Some((name, after)) = rest.strip_prefix('<').and_then(|rest| rest.split_once('>')) {
            keys.push(match name {
                "enter" => Key::Enter,
                "esc" => Key::Esc,
                "tab" => Key::Tab,
                "backtab" => Key::BackTab,
                "back" => Key::Backspace,
                "up" => Key::Up,
                "down" => Key::Down,
                "left" => Key::Left,
                "right" => Key::Right,
                "pgdn" => Key::PageDown,
                "pgup" => Key::PageUp,
                "c-c" => Key::Ctrl('c'),
                "c-l" => Key::Ctrl('l'),
                "c-z" => Key::Ctrl('z'),
                "c-u" => Key::Ctrl('u'),
                other => panic!("unknown key {other}"),
            });
            rest = after;
        } else {
            keys.push(Key::Char(first));
            rest = rest.get(first.len_utf8()..).unwrap_or_default();
        }
    }
    keys
}

/// The expected result of a row.
#[expect(clippy::large_enum_variant, reason = "a table of constants")]
enum Expected {
    /// The screen shows this text; several spaces count as one.
    Shows(&'static str),
    /// The screen does not show this text.
    Hides(&'static str),
    /// The last key has exactly this effect.
    Asks(Effect),
}
use Expected::{Asks, Hides, Shows};
use hatui_model::model::Relations;

const TABLE: &[(&str, &str, Expected)] = &[
    // Views.
    (HEALTHY, "", Shows(">1 Nodes")),
    (HEALTHY, "?", Shows("/ search them")),
    (HEALTHY, "?<esc>", Shows(">1 Nodes")),
    (HEALTHY, "?q", Shows(">1 Nodes")),
    (HEALTHY, "<enter>", Shows("node ha-node-1")),
    (HEALTHY, "j<enter>", Shows("node ha-node-2")),
    (HEALTHY, "<down><enter>", Shows("node ha-node-2")),
    (HEALTHY, "jk<enter>", Shows("node ha-node-1")),
    (HEALTHY, "2j<enter>", Shows("resource web-fs")),
    (HEALTHY, "v", Shows("no differences")),
    (SPLIT, "v", Shows("7 facts differ")),
    (SPLIT, "wd", Hides("CIB version")),
    (SPLIT, "vdd", Shows("CIB version")),
    (HEALTHY, "e", Shows("no events since hatui started")),
    (LOST, "e", Shows("ha-node-1 UNCLEAN (offline)")),
    (HEALTHY, "@", Shows("no commands yet")),
    (HEALTHY, "y", Shows("no output yet")),
    (HEALTHY, "L", Shows("reading the logs of ha-node-1")),
    (HEALTHY, "jL", Shows("logs: ha-node-2")),
    (HEALTHY, "2L", Shows("logs: web")),
    (HEALTHY, "2<enter>L", Shows("logs: web")),
    (HEALTHY, "3L", Shows("logs: store")),
    (HEALTHY, "4L", Shows("select a node or a resource first")),
    (HEALTHY, "4eL", Shows("select a node or a resource first")),
    (HEALTHY, ":logs web-ip<enter>", Shows("logs: web-ip")),
    (LOST, "6L", Shows("logs: ha-node-1")),
    (HEALTHY, "P", Shows("PAUSED")),
    (HEALTHY, "PP", Hides("PAUSED")),
    // A key that a fix names acts on the subject of that fix.
    (LOST, "6F", Shows("reboot ha-node-1")),
    (LOST, "6<enter>F", Shows("power off ha-node-1")),
    (HEALTHY, "2wt", Shows("restart web")),
    (HEALTHY, ":pcs resource bundle create web<enter>", Shows("`resource bundle` is not supported")),
    (HEALTHY, ":property set no-quo<tab>fr", Shows("property set no-quorum-policy=freeze")),
    (HEALTHY, ":resource meta Web is-m<tab>", Shows("resource meta Web is-managed=false")),
    // Navigation.
    (HEALTHY, "2", Shows(">2 Resources")),
    (HEALTHY, "3", Shows(">3 Replication")),
    (HEALTHY, "4", Shows(">4 Quorum & links")),
    (HEALTHY, "5", Shows(">5 Events")),
    (HEALTHY, "6", Shows(">6 Findings")),
    (HEALTHY, "<tab>", Shows(">2 Resources")),
    (HEALTHY, "<tab><backtab>", Shows(">1 Nodes")),
    (HEALTHY, "<backtab><tab>", Shows(">1 Nodes")),
    (HEALTHY, "?2", Shows(">2 Resources")),
    (HEALTHY, "2z", Hides("Nodes")),
    (HEALTHY, "2zz", Shows("1 Nodes")),
    (HEALTHY, "2z<esc>", Shows("1 Nodes")),
    (HEALTHY, "2h", Hides("* web-ip")),
    (HEALTHY, "2h", Shows("web group 2/2 started ha-node-1")),
    (HEALTHY, "2hl", Shows("* web-ip")),
    (HEALTHY, "2jh<enter>", Shows("resource web =")),
    (HEALTHY, "2G<enter>", Shows("resource fence-ha-node-2")),
    (HEALTHY, "2Gg<enter>", Shows("resource web =")),
    (HEALTHY, "2<pgdn><pgup><enter>", Shows("resource web =")),
    // The filter.
    (HEALTHY, "/web", Hides("fence-ha-node-1 Started")),
    (HEALTHY, "/web<enter>", Shows("web-ip Started")),
    (HEALTHY, "/WEB-I<enter>", Hides("web-fs")),
    (HEALTHY, "/web<esc>", Shows("fence-ha-node-1 Started")),
    (HEALTHY, "/web<enter><esc>", Shows("fence-ha-node-1 Started")),
    (HEALTHY, "/webx<back><enter>", Shows("web-ip Started")),
    (HEALTHY, "/no-such-thing<enter>", Shows("no match for \"no-such-thing\"")),
    (HEALTHY, "/web<c-u><enter>", Shows("fence-ha-node-1 Started")),
    (LOST, "e/left<enter>", Shows("1 event, newest first, filter \"left\"")),
    (LOST, "e/left<enter>", Hides("disconnected")),
    // The filter of a page ends with the page.
    (LOST, "e/left<enter><esc>e", Shows("disconnected")),
    (HEALTHY, "e/web<enter><esc>", Shows("fence-ha-node-1 Started")),
    (SPLIT, "e/web<enter>v", Shows("CIB version")),
    (LOST, "/left<enter>e", Shows("disconnected")),
    (HEALTHY, "L/x<enter>r", Shows("filter \"x\"")),
    (HEALTHY, "L/x<enter>:logs web-ip<enter>", Hides("filter \"x\"")),
    (HEALTHY, "/web<enter>e<esc>", Hides("fence-ha-node-1 Started")),
    (HEALTHY, "w/quorate", Hides("CIB version")),
    (HEALTHY, "w/no-such-thing", Shows("no match for \"no-such-thing\"")),
    (HEALTHY, "?/web", Shows("no match for \"web\"")),
    (HEALTHY, "?/LATENCY<enter>", Shows("latency of a link")),
    (HEALTHY, "?/latency<enter>", Hides("show details of the selection")),
    (HEALTHY, "?/failover", Shows("f move the selected resources")),
    (HEALTHY, "?G/e", Shows("Four things")),
    (HEALTHY, "?/latency<enter><esc>?", Shows("Four things")),
    (HEALTHY, "?/signs", Shows("latency of a link")),
    (HEALTHY, "?/standby", Hides("Actions")),
    (HEALTHY, "2M", Shows("Selection: web")),
    (HEALTHY, "v?", Shows("d show only differences")),
    (HEALTHY, "SM", Shows("move web to")),
    (HEALTHY, "s?", Shows("Four things")),
    (HEALTHY, "v/ring<enter>?", Shows("d show only differences")),
    (HEALTHY, "v/ring<enter>?/x<enter><esc>", Shows("filter \"ring\"")),
    (HEALTHY, "1/dc<enter>", Hides("* ha-node-2 online")),
    (HEALTHY, "2/promotable<enter>", Shows("store-clone")),
    (HEALTHY, "3/connected<enter>", Shows("Connected")),
    (LOST, "1/connection lost<enter>", Hides("* ha-node-2 online")),
    (HEALTHY, "2<enter>h<esc>", Shows("* web-ip")),
    (HEALTHY, "ez<esc>", Shows("1 Nodes")),
    (HEALTHY, "e<tab>", Shows(">2 Resources")),
    (HEALTHY, "n", Shows("no filter set (press /)")),
    (HEALTHY, "2/web-<enter>n<enter>", Shows("resource web-fs")),
    (HEALTHY, "2/web-<enter>nn<enter>", Shows("resource web-ip")),
    (HEALTHY, "2/web-<enter>N<enter>", Shows("resource web-ip")),
    // The palette.
    (HEALTHY, ":fen", Shows("show fence-ha-node-1")),
    (HEALTHY, ":fen<down><enter>", Shows("reboot ha-node-1")),
    (HEALTHY, ":fen<down><up><enter>", Shows("unknown command `fen`")),
    (HEALTHY, ":fen<down><down><enter>", Shows("fence ha-node-1 fence a node")),
    (HEALTHY, ":fen<tab><enter>", Shows("reboot ha-node-1")),
    (HEALTHY, ":resource mo<tab>w<tab>", Shows(": resource move web")),
    (HEALTHY, ":fen<enter>", Shows("unknown command `fen`; nearest: fence-node, fence")),
    (HEALTHY, ":fen<enter>", Hides("reboot ha-node-1")),
    (HEALTHY, ":pcs config<enter>", Shows("reading the configuration")),
    (HEALTHY, ":restart<enter>", Shows("unknown command `restart`; nearest: re")),
    (HEALTHY, ":move web<enter>", Shows("move web to ha-node-2")),
    (HEALTHY, ":theme", Hides("stonith remove")),
    (HEALTHY, ":theme<enter>", Shows("hatui --theme")),
    (HEALTHY, "x", Shows("nothing to cancel")),
    (HEALTHY, ":pcs resourc move web ha-node-2<enter>", Shows("nearest: pcs resource move")),
    (HEALTHY, ":replication stor", Shows("unknown command")),
    (HEALTHY, ":show web-ip<enter>", Shows("part of web")),
    (HEALTHY, ":per-node<enter>", Shows("no differences")),
    (HEALTHY, ":crm status<enter>", Shows(">1 Nodes")),
    (HEALTHY, ":pcs quorum status<enter>", Shows(">4 Quorum & links")),
    (HEALTHY, "2e:crm_mon<enter>", Shows(">1 Nodes")),
    (HEALTHY, "2e:crm_mon -1 -rf<enter>", Shows(">1 Nodes")),
    (HEALTHY, "e:drbdadm status<enter>", Shows(">3 Replication")),
    (HEALTHY, ":drbdadm  status store<enter>", Shows(">3 Replication")),
    (HEALTHY, ":drbdsetup status --verbose<enter>", Shows(">3 Replication")),
    (HEALTHY, ":drbdadm down store<enter>", Hides(">3 Replication")),
    (HEALTHY, ":crm_monitor<enter>", Shows("unknown command `crm_monitor`")),
    (HEALTHY, ":q now<enter>", Shows("unknown command `q now`")),
    (HEALTHY, ":xyzzy<enter>", Shows("unknown command `xyzzy`")),
    (HEALTHY, ":q<esc>", Shows(">1 Nodes")),
    (HEALTHY, ":quit<enter>", Asks(Effect::Quit)),
    (HEALTHY, ":q<enter>", Asks(Effect::Quit)),
    (HEALTHY, "w:q<enter>", Asks(Effect::Quit)),
    // The demo's faults.
    (LOST, "!", Shows("Break or repair the simulated cluster")),
    (LOST, "!k", Asks(Effect::Inject('k'))),
    (LOST, "!h", Asks(Effect::Inject('h'))),
    (LOST, "!?", Shows("no such key in this menu: ?")),
    (LOST, "!<esc>", Hides("Break or repair")),
    (LOST, "!q", Hides("Break or repair")),
    // Action keys.
    (HEALTHY, "f", Shows("standby ha-node-1")),
    (HEALTHY, "2f", Shows("move web to ha-node-2")),
    (HEALTHY, "jp", Shows("store-clone to ha-node-2")),
    (HEALTHY, "F", Shows("power off ha-node-1")),
    (HEALTHY, "s", Shows("standby ha-node-1")),
    (HEALTHY, "m", Shows("maintenance of the whole cluster")),
    (HEALTHY, "2m", Shows("maintenance of web")),
    (HEALTHY, "c", Shows("clean up ha-node-1")),
    ("fail counts: reached", "6c", Shows("clean up web-fs")),
    (HEALTHY, "2t", Shows("restart web")),
    (HEALTHY, "2Gkt", Shows("stop fence-ha-node-1")),
    (HEALTHY, "u", Shows("[Z changes and undo]")),
    ("constraints that moves left behind", "u", Shows("remove constraint cli-ban-web-on-ha-node-2")),
    ("constraints that moves left behind", "u", Shows("remove all")),
    ("a move of hatui's was cut off", "u", Shows("remove constraint hatui-move-web")),
    ("a move of hatui's is under way", "u", Shows("[Z changes and undo]")),
    (HEALTHY, "3d", Shows("disconnect store on ha-node-1")),
    (HEALTHY, "d", Shows("disconnect store on ha-node-1")),
    (HEALTHY, "2r", Shows("restart web")),
    (HEALTHY, "r", Shows("restart store-clone")),
    (HEALTHY, "4F", Shows("power off ha-node-2")),
    (HEALTHY, ":constraints<enter>", Shows("reading the configuration")),
    (HEALTHY, "3d", Shows("resize store")),
    // A split brain: the copies first, then the commands.
    (STANDALONE, "6", Shows("D end split brain")),
    (STANDALONE, "6d", Shows("split brain of store")),
    (STANDALONE, "6d", Shows("reading the copies of store")),
    (STANDALONE, "3d", Shows("split brain of store")),
    (STANDALONE, "6d<enter>", Shows("select the node to keep first")),
    (STANDALONE, "6d<tab><enter>", Shows("the copy on ha-node-1 has not been read yet")),
    (STANDALONE, "6dd", Shows("connect store")),
    (STANDALONE, "6d<esc>", Shows(">6 Findings")),
    (STANDALONE, ":drbd resolve store --keep ha-node-1<enter>", Shows("refused: end the split brain of store")),
    (HEALTHY, "a", Shows("no action running")),
    (HEALTHY, "U", Shows("nothing left over")),
    (HEALTHY, "m<esc>", Hides("maintenance of the whole cluster")),
    (HEALTHY, "mq", Hides("maintenance of the whole cluster")),
    (HEALTHY, "s<esc>", Shows(">1 Nodes")),
    // The target of an action: the marked rows, else the selected one; the footer shows it.
    (HEALTHY, "", Shows("f fail over ha-node-1")),
    (HEALTHY, "j", Shows("f fail over ha-node-2")),
    (HEALTHY, " ", Shows("f fail over ha-node-1")),
    (HEALTHY, "  ", Shows("f fail over 2 marked")),
    // The footer offers fencing for a lost node only; the key always works.
    (HEALTHY, "", Shows("F fence")),
    (LOST, "", Shows("F fence ha-node-1")),
    (LOST, "j", Hides("F fence")),
    // The footer does not offer actions that are of no use for the selected row.
    (STANDALONE, "3", Shows("D end split brain")),
    (STANDALONE, "3", Hides("f fail over")),
    (STANDALONE, "3", Hides("p promote")),
    (HEALTHY, "4", Hides("w why")),
    (LOST, "6", Hides("w why")),
    (HEALTHY, "F", Shows("reboot ha-node-1")),
    (HEALTHY, " F", Shows("reboot ha-node-1")),
    (HEALTHY, " F", Hides("reboot ha-node-2")),
    (HEALTHY, " f", Shows("standby ha-node-1")),
    (HEALTHY, " p", Shows("not possible here")),
    (HEALTHY, "  F", Shows("reboot ha-node-1")),
    (HEALTHY, "  F", Shows("reboot ha-node-2")),
    (HEALTHY, " s", Shows("standby ha-node-1")),
    (HEALTHY, "  s", Shows("standby ha-node-1, ha-node-2")),
    (HEALTHY, "  f", Shows("standby ha-node-1, ha-node-2")),
    (HEALTHY, "  m", Shows("maintenance, 2 marked")),
    (HEALTHY, "m", Hides("marked")),
    (HEALTHY, "  <enter>F", Shows("reboot ha-node-2")),
    (HEALTHY, "  <enter>s", Hides("standby ha-node-1, ha-node-2")),
    (HEALTHY, "2 t", Shows("stop web stays stopped until started")),
    (HEALTHY, "j<enter>F", Shows("reboot ha-node-2")),
    (HEALTHY, "es", Shows("2 standby ha-node-2")),
    (HEALTHY, "vF", Shows("4 reboot ha-node-2")),
    (HEALTHY, "?t", Shows("stop store-clone")),
    (HEALTHY, "bF", Shows("4 reboot ha-node-2")),
    (HEALTHY, "WF", Shows("reboot ha-node-1")),
    (HEALTHY, "WjF", Shows("reboot ha-node-2")),
    (HEALTHY, "jWF", Shows("reboot ha-node-1")),
    (HEALTHY, "W<enter>F", Shows("reboot ha-node-1")),
    (HEALTHY, "WGF", Shows("4 reboot ha-node-2")),
    (HEALTHY, "?:fence-node<enter>", Shows("4 reboot ha-node-2")),
    // The program.
    (HEALTHY, "q", Asks(Effect::Quit)),
    (HEALTHY, "<c-c>", Asks(Effect::Quit)),
    (HEALTHY, "?<c-c>", Asks(Effect::Quit)),
    (HEALTHY, ":fen<c-c>", Asks(Effect::Quit)),
    (HEALTHY, "<c-l>", Asks(Effect::Redraw)),
    (HEALTHY, "<c-z>", Asks(Effect::Suspend)),
];

/// The screen after the keys, with single spaces, and the effects of the last key.
fn press_keys(app: &mut App, pressed: &str) -> (String, Vec<Effect>) {
    let mut effects = Vec::new();
    for key in keys(pressed) {
        let now = app.session.now();
        effects = app.handle(Event::ScriptedKey(key), now);
    }
    let screen = screen_text(&painted(app, APPEARANCE, 120, 40));
    (screen.split_whitespace().collect::<Vec<_>>().join(" "), effects)
}

#[test]
fn keys_match_table_of_screens_and_effects() {
    let mut failures = Vec::new();
    for (start, pressed, expected) in TABLE {
        let (screen, effects) = press_keys(&mut demo(start), pressed);
        let (right, wanted) = match expected {
            Shows(text) => (screen.contains(text), format!("shows `{text}`")),
            Hides(text) => (!screen.contains(text), format!("does not show `{text}`")),
            Asks(effect) => (effects == [effect.clone()], format!("has the effect {effect:?}")),
        };
        if !right {
            failures.push(format!(
                "{start:?}, keys {pressed:?}: expected: {wanted}; effects: {effects:?}; screen:\n{screen}"
            ));
        }
    }
    assert!(failures.is_empty(), "{} of {} rows:\n{}", failures.len(), TABLE.len(), failures.join("\n"));
}

#[test]
fn a_terminal_that_is_too_small_takes_only_quit() {
    for (columns, rows) in [(59, 24), (80, 15)] {
        let mut app = scene(HEALTHY);
        press_keys(&mut app, "F");
        let now = app.session.now();
        app.handle(Event::Resize { columns, rows }, now);
        let before = app.screen().clone();
        let clicks = [Hit::Footer(Command::Fence), Hit::Pane(Pane::Events, None)].map(Mouse::Click).map(Event::Mouse);
        for event in keys("j2<enter>1<esc>:<tab>").into_iter().map(Event::ScriptedKey).chain(clicks) {
            let effects = app.handle(event.clone(), now);
            assert!(effects.is_empty() && *app.screen() == before, "{event:?}: {effects:?}, {:?}", app.screen());
        }
        assert_eq!(app.handle(Event::ScriptedKey(Key::Char('q')), now), [Effect::Quit]);
    }
}

#[test]
fn every_page_can_be_copied_without_folds_and_trailing_spaces() {
    for (pressed, begins) in [
        ("Y", "node ha-node-1\n"),
        ("2Y", "resource web\n"),
        ("j<enter>Y", "node ha-node-2\n"),
        ("vY", "per-node view: "),
        ("v:copy<enter>", "per-node view: "),
        ("?Y", "help\n"),
        ("eY", ""),
        ("@Y", ""),
        ("TY", ""),
        ("WY", ""),
        ("bY", ""),
        ("RY", ""),
    ] {
        let (screen, effects) = press_keys(&mut scene(HEALTHY), pressed);
        let [Effect::Copy(text)] = effects.as_slice() else { panic!("{pressed}: {effects:?}\n{screen}") };
        assert!(text.starts_with(begins) && text.lines().all(|line| line == line.trim_end()), "{pressed}: {text}");
        assert!(screen.contains("clipboard"), "{pressed}: {screen}");
    }
}

#[test]
fn rolling_maintenance_takes_only_the_marked_nodes() {
    for (pressed, nodes) in
        [("R", "ha-node-2 ha-node-1"), (" R", "ha-node-1"), ("  R", "ha-node-2 ha-node-1"), ("R<esc>j R", "ha-node-2")]
    {
        let mut app = scene(HEALTHY);
        press_keys(&mut app, pressed);
        let stops = app.rolling().expect("a maintenance").stops();
        let names: Vec<&str> = stops.iter().map(|stop| stop.node.as_str()).collect();
        assert_eq!(names.join(" "), nodes, "{pressed}");
    }
}

#[test]
fn faults_are_only_for_the_demo_and_a_drill() {
    let (screen, effects) = press_keys(&mut scene(HEALTHY), "!k");
    assert!(effects.is_empty() && !screen.contains("Break or repair"), "{screen}");
    let (screen, _) = press_keys(&mut scene(HEALTHY), "!");
    assert!(screen.contains("only `hatui demo` and `hatui drill --stage` can break things"), "{screen}");
}

#[test]
fn a_paused_display_does_not_change() {
    let mut app = demo(HEALTHY);
    let (before, _) = press_keys(&mut app, "P");
    let later = app.session.now() + core::time::Duration::from_secs(20);
    app.handle(ClusterEvent::Tick, later);
    let (screen, _) = press_keys(&mut app, "");
    assert!(before.contains("HEALTHY") && screen.contains("HEALTHY"), "{screen}");
    let (screen, _) = press_keys(&mut app, "P");
    assert!(!screen.contains("HEALTHY"), "{screen}");
}

/// The cluster of a situation without its first resource.
fn without_first_resource(start: &str) -> Cluster {
    let mut situation = named(start);
    let mut status = situation.cluster.state().status.as_deref().expect("a status").clone();
    status.resources.remove(0);
    for node in ["ha-node-1", "ha-node-2"] {
        situation.observe(node, [Observed::Pacemaker(Arc::new(status.clone()))]);
    }
    situation.cluster
}

#[test]
fn actions_on_an_open_page_keep_their_target_when_the_tree_changes() {
    let moved = without_first_resource(HEALTHY);
    for (opened, key, shown) in [
        ("2<enter>", "f", "move web to ha-node-2"),
        ("2<enter>", "t", "restart web"),
        ("2<enter>", "m", "maintenance of web"),
        ("2jjjjj<enter>", "m", "maintenance of store-clone"),
        ("2Gk<enter>", "t", "fence-ha-node-1 no longer exists"),
        ("2Gk<enter>", "m", "fence-ha-node-1 no longer exists"),
    ] {
        let mut app = scene(HEALTHY);
        press_keys(&mut app, opened);
        let mut app = app.with_cluster(moved.clone());
        let (screen, effects) = press_keys(&mut app, key);
        assert!(screen.contains(shown), "{opened} {key}: {shown}\n{screen}");
        assert!(!shown.contains("no longer") || effects.is_empty(), "{effects:?}");
    }
}

#[test]
fn an_action_key_does_nothing_if_its_target_is_gone() {
    let start = "constraints that moves left behind";
    let mut situation = named(start);
    let (locations, source) = {
        let view = situation.cluster.source().expect("a source");
        (view.locations.as_ref().expect("locations").value.clone(), "ha-node-1")
    };
    assert!(locations.len() > 1, "{locations:?}");
    let mut app = scene(start);
    let (page, _) = press_keys(&mut app, "6<enter>");
    let removed =
        locations.iter().find(|location| page.contains(location.id.as_str())).expect("one of them").id.clone();
    for node in [source, "ha-node-2", "ha-node-3"] {
        let rest = locations.iter().filter(|location| location.id != removed).cloned().collect();
        if situation.cluster.views().keys().any(|key| key.as_str() == node) {
            situation.observe(node, [Observed::Constraints { locations: rest, relations: Relations::default() }]);
        }
    }
    let mut app = app.with_cluster(situation.cluster);
    let (screen, effects) = press_keys(&mut app, "u");
    assert!(screen.contains("no longer exists") && effects.is_empty(), "{screen}");
}

#[test]
fn an_action_on_the_whole_cluster_always_needs_a_choice() {
    let mut app = scene(HEALTHY);
    let (screen, effects) = press_keys(&mut app, "4m");
    assert!(screen.contains("maintenance of the whole cluster") && effects.is_empty(), "{effects:?}\n{screen}");
    assert!(matches!(app.screen().overlays.last(), Some(Overlay::Choose { .. })), "{:?}", app.screen().overlays);
}

#[test]
fn an_action_key_resumes_a_paused_display_first() {
    let mut app = scene(HEALTHY);
    let (screen, effects) = press_keys(&mut app, "Ps");
    assert!(screen.contains("display resumed") && effects.is_empty(), "{screen}");
    let (screen, _) = press_keys(&mut app, "s");
    assert!(screen.contains("standby ha-node-1"), "{screen}");
}

#[test]
fn action_key_is_ignored_for_1_s_after_row_change() {
    let mut app = scene(LOST);
    // The row no longer matches the filter.
    press_keys(&mut app, "1/connection lost<enter>");
    assert_eq!(app.selected(), Some(Subject::Node("ha-node-1".into())));
    let now = app.session.now();
    app.handle(ClusterEvent::Contact(NodeKey::new("ha-node-1"), Contact::Connected), now);
    assert_eq!(app.selected(), None);
    let (screen, effects) = press_keys(&mut app, "m");
    assert!(screen.contains("the selected row just changed") && effects.is_empty(), "{screen}");
    let (screen, _) = press_keys(&mut app, " ");
    assert!(screen.contains("the selected row just changed"), "{screen}");
    // The keys of the footer have moved too: a click may be meant for another one.
    let click = Event::Mouse(Mouse::Click(Hit::Footer(Command::Quit)));
    assert_eq!(app.handle(click.clone(), now), []);
    app.handle(ClusterEvent::Tick, now + Duration::from_secs(1));
    assert_eq!(app.handle(click, now), [Effect::Quit]);
    let (screen, _) = press_keys(&mut app, "m");
    assert!(!screen.contains("the selected row just changed"), "{screen}");
}

#[test]
fn action_key_is_ignored_for_1_s_after_marked_rows_vanish() {
    let mut app = scene(LOST);
    // The filter matches all nodes: one with a lost connection, two with live data. The first one is marked.
    press_keys(&mut app, "1/ l<enter> ");
    assert_eq!(app.selected(), Some(Subject::Node("ha-node-2".into())));
    let now = app.session.now();
    app.handle(ClusterEvent::Contact(NodeKey::new("ha-node-1"), Contact::Connected), now);
    assert_eq!(app.selected(), Some(Subject::Node("ha-node-2".into())));
    let (screen, effects) = press_keys(&mut app, "s");
    assert!(screen.contains("just changed") && effects.is_empty(), "{screen}");
    app.handle(ClusterEvent::Tick, now + Duration::from_secs(1));
    let (screen, _) = press_keys(&mut app, "s");
    assert!(screen.contains("standby ha-node-2"), "{screen}");
}

#[test]
fn palette_keeps_chosen_entry_after_cluster_change() {
    let mut app = scene(HEALTHY);
    let (screen, _) = press_keys(&mut app, ":show fence-<down>");
    assert!(screen.contains("show fence-ha-node-1"), "{screen}");
    let mut app = app.with_cluster(without_first_resource(HEALTHY));
    let (screen, _) = press_keys(&mut app, "<enter>");
    assert!(screen.contains("unknown command `show fence-ha-node-1`"), "{screen}");
}

#[test]
fn fault_of_the_demo_acts_at_once() {
    let mut app = demo(LOST);
    let offer = FaultOffer { key: 'k', description: "power off ha-node-2".into(), repairs: false };
    app.handle(Event::Faults(vec![offer]), app.session.now());
    app.handle(Event::Key(Key::Char('!')), app.session.now());
    assert_eq!(app.handle(Event::Key(Key::Char('k')), app.session.now()), [Effect::Inject('k')]);
}

#[test]
fn an_error_box_can_be_closed_after_a_second() {
    let mut app = scene(HEALTHY);
    let now = app.session.now();
    press_keys(&mut app, ":sh");
    app.handle(ClusterEvent::Failed("the audit cannot be written: no space".into()), now);
    for pressed in ["o", "1", "<enter>", "q", "<esc>"] {
        let (screen, _) = press_keys(&mut app, pressed);
        assert!(screen.contains("no space"), "{pressed}: {screen}");
    }
    app.handle(ClusterEvent::Tick, now + Duration::from_secs(1));
    let (screen, _) = press_keys(&mut app, "1");
    assert!(screen.contains("no space"), "other keys do not close it: {screen}");
    // Each error has its own box.
    app.handle(ClusterEvent::Failed("the times cannot be kept".into()), now + Duration::from_secs(1));
    app.handle(ClusterEvent::Tick, now + Duration::from_secs(2));
    let (screen, _) = press_keys(&mut app, "<enter>");
    assert!(!screen.contains("cannot be kept") && screen.contains("no space"), "{screen}");
    let (screen, _) = press_keys(&mut app, "<enter>");
    assert!(!screen.contains("no space"), "{screen}");
    assert!(screen.contains(": sh "), "the typed text is still there: {screen}");
}

#[test]
fn a_repeated_error_has_one_box() {
    let mut app = scene(HEALTHY);
    let now = app.session.now();
    for second in 0..3 {
        app.handle(ClusterEvent::Failed("no space left".into()), now + Duration::from_secs(second));
    }
    app.handle(ClusterEvent::Tick, now + Duration::from_secs(4));
    let (screen, _) = press_keys(&mut app, "<enter>");
    assert!(!screen.contains("no space left"), "{screen}");
}
