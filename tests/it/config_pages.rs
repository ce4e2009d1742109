//! The page of the configuration and its forms, by keys on the simulated cluster.

use std::time::Duration;

use hatui_app::app::event::Event;
use hatui_app::session::ClusterEvent;
use hatui_app::session::actions::Stage;
use hatui_app::session::effect::Effect;
use hatui_app::text::Key;
use hatui_base::wire::Exit;
use hatui_model::model::tools::listing::differences;
use hatui_model::observe::read_cib;
use hatui_ui::ui::{Appearance, Symbols, Theme};

use crate::failover::checked;
use crate::support::golden::assert_golden;
use crate::support::key_session::{Session, stage};
use crate::support::paint::{golden, painted, screen_text};

const DARK: Appearance = Appearance { theme: Theme::Dark, symbols: Symbols::Unicode, clock: 0 };
const ASCII: Appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Ascii, clock: 0 };
const EACH_ELEMENT: &str = include_str!("../processes/config/handmade.xml");

/// Types a text. `⎋` is Esc, `↓` is Down, and `^` is Ctrl with the next letter.
pub(crate) fn type_keys(session: &mut Session, text: &str) {
    let mut rest = text.chars();
    while let Some(c) = rest.next() {
        session.press(&[match c {
            '\n' => Key::Enter,
            '⎋' => Key::Esc,
            '↓' => Key::Down,
            '^' => Key::Ctrl(rest.next().unwrap()),
            _ => Key::Char(c),
        }]);
    }
}

fn screen(session: &mut Session) -> String {
    screen_text(&painted(&mut session.app, DARK, 120, 35))
}

/// Types a text, and waits until the screen shows another one.
pub(crate) async fn expect(session: &mut Session, keys: &str, wanted: &str) {
    type_keys(session, keys);
    for _ in 0..20 {
        if screen(session).contains(wanted) {
            return;
        }
        let before = session.app.session.now();
        session
            .until("a moment", Duration::from_secs(5), |app| app.session.now().since(before).as_millis() >= 400)
            .await;
    }
    panic!("after {keys:?}, never shown: {wanted}\n{}", screen(session));
}

async fn on_config() -> Session {
    let mut session = checked("two-nodes").await;
    expect(&mut session, "o", "ocf:heartbeat:IPaddr2").await;
    session
}

fn snapshot(session: &mut Session, name: &str) {
    // The smallest screen must not panic.
    painted(&mut session.app, DARK, 60, 16);
    let small = painted(&mut session.app, ASCII, 80, 24);
    let large = painted(&mut session.app, DARK, 120, 35);
    assert_golden("config", format!("{name}-120x35"), golden(&large));
    assert_golden("config", format!("{name}-80x24-ascii"), screen_text(&small));
}

#[tokio::test(start_paused = true)]
async fn a_value_is_found_changed_and_restored() {
    let session = &mut on_config().await;
    snapshot(session, "page");
    expect(session, "/web-ip\n\n", "Needed by").await;
    snapshot(session, "entry");
    expect(session, "E", "Optional parameters").await;
    expect(session, "10.0.0.9", "command: resource update web-ip ip=10.0.0.9").await;
    snapshot(session, "form");
    expect(session, "\n", "web-ip: parameter ip = 10.0.0.9 (was ").await;
    expect(session, "⎋", "command: resource update web-ip ip=10.0.0.9").await;
    type_keys(session, "\n");
    session.run_action("the edit").await;
    expect(session, "", "parameter   ip = 10.0.0.9").await;
    expect(session, "Z", "undo: revert this edit").await;
    type_keys(session, "\n");
    session.run_action("the undo").await;
    expect(session, "⎋", "parameter   ip = 10.10.0.100").await;
}

#[tokio::test(start_paused = true)]
async fn a_resource_and_its_constraint_are_applied_as_one_change() {
    let session = &mut on_config().await;
    type_keys(session, "+");
    snapshot(session, "add");
    expect(session, "\naddress", "ocf:heartbeat:IPaddr2").await;
    expect(session, "\n", "Required parameters").await;
    expect(session, "web\n10.0.0.7\n", "refused: ").await;
    expect(session, "^fid\nvip^s", "1 change collected").await;
    expect(session, "+coloc\nweb\n", "command: constraint colocation add vip with web INFINITY").await;
    expect(session, "\n", "vip must run with web").await;
    snapshot(session, "collected");
    assert!(stage(&session.app).is_none());
    type_keys(session, "A");
    session.run_action("both changes").await;
    expect(session, "", "vip must run with web").await;
    assert!(!screen(session).contains("collected"));
}

#[tokio::test(start_paused = true)]
async fn a_form_proposes_the_selected_group_and_asks_for_the_start_timeout() {
    let session = &mut on_config().await;
    expect(session, "/web-app\n+\naddress", "virtual IP address").await;
    expect(session, "\n", "Required parameters").await;
    expect(session, "vip↓10.10.0.7^fstart timeout\n90s", "ip=10.10.0.7 op start timeout=90s --group web").await;

    expect(session, "^s:config web-app\nE", "stop timeout").await;
    expect(session, "^fstart timeout\n5min^s", "start interval=0s timeout=5min").await;
}

#[tokio::test(start_paused = true)]
async fn a_paste_that_opens_the_list_of_a_field_picks_nothing() {
    let session = &mut on_config().await;
    expect(session, ":config properties\nE", "Ctrl-U clear").await;
    expect(session, "^fno-quorum\n", "Space list").await;

    session.app.paste(" freeze ");
    expect(session, "", "paste ignored").await;
    expect(session, "⎋\n", "no value has changed").await;
}

#[tokio::test(start_paused = true)]
async fn the_neighbour_of_a_deleted_entry_is_selected() {
    let session = &mut on_config().await;
    type_keys(session, "/web-ip\n-");
    session.run_action("the deletion").await;
    expect(session, "", "▸    web-app").await;
}

/// Each row has the entry to open, the keys that open a form, the keys in it, and the line of the page that results.
#[tokio::test(start_paused = true)]
async fn each_form_makes_its_change() {
    let session = &mut on_config().await;
    for [id, opening, input, result] in [
        ["web", "+loc\n", "2\n↓50", "web prefers ha-node-2 (score 50)"],
        ["location-web-ha-node-2", "E", "↓ ↓site eq west", "web prefers nodes where site eq west (score 50)"],
        ["location-web-ha-node-2", "E", "↓↓↓-INFINITY", "web must not run on nodes where site eq west"],
        ["web-with-store", "E", "↓↓↓100", "web prefers to run with store-clone (Promoted) (score 100)"],
        ["web-app", "+order\n", "store\n↓ ↓↓↓ ", "promote store-clone, then start web-app (Optional"],
        ["web-ip", "+operation\n", "↓↓↓77s", "start interval=0s timeout=77s"],
        ["web-ip", "/timeout=\nE", "45s", "start interval=0s timeout=45s"],
        ["web", "E", "web-ip\n↓store-fs\n↓^u", "group web  web-ip, store-fs  "],
        ["web-app", "+group\n", "apps", "group apps  web-app"],
        ["apps", "+clone\n", "", "clone apps-clone  apps"],
        ["properties", "E", "^fno-quorum\nfreeze", "no-quorum-policy = freeze"],
        ["defaults", "+operation defaults\n", "99s", "timeout = 99s"],
        ["ha-node-1", "E", "site↓west", "site = west"],
        ["fence-ha-node-1", "+level\n", "1\n↓↓fence-ha-node-1", "level 1, fence ha-node-1 with fence-ha-node-1"],
    ] {
        expect(session, &format!(":config {id}\n{opening}"), "Ctrl-U clear").await;
        expect(session, &format!("{input}^s"), result).await;
    }
    for [id, keys, command] in [
        ["apps-clone", "-\n", "resource unclone apps-clone"],
        ["apps", "-↓\n", "resource delete apps"],
        ["web-ip", "/cidr\n-", "resource update web-ip cidr_netmask="],
        ["fencing", "G-", "stonith level delete 1 target ha-node-1"],
    ] {
        expect(session, &format!(":config {id}\n{keys}"), command).await;
    }
    expect(session, "Z", "dropped: stonith level delete").await;
    expect(session, ":config web-with-store\nE↓↓↓7\n", "(score 7)").await;
    expect(session, "Z", "(score 100)").await;
    expect(session, "1q", "collected changes not applied").await;
}

#[tokio::test(start_paused = true)]
async fn a_password_is_typed_hidden_and_never_shown() {
    let session = &mut checked("two-nodes").await;
    expect(session, ":show fence-ha-node-1\nE", "(hidden: type to replace it)").await;
    for [keys, shown] in
        [["^fpassword\nhunter2", "password=prompt:"], ["\n", "password = (hidden) (was another secret)"]]
    {
        expect(session, keys, shown).await;
        assert!(!format!("{}{:?}", screen(session), session.app).contains("hunter2"));
    }
    expect(session, "⎋⎋", "Esc again discards").await;
    expect(session, "⎋", "o config  E edit").await;
}

#[tokio::test(start_paused = true)]
async fn a_finding_opens_the_edit_that_fixes_it() {
    let session = &mut checked("two-nodes").await;
    type_keys(session, ":property set stonith-enabled=false\n");
    session.run_action("the mistake").await;
    expect(session, "6\n", "E fix").await;
    expect(session, "E", "stonith-enabled = true (was false)").await;
    assert!(!matches!(stage(&session.app), Some(Stage::Running { .. })));
}

#[tokio::test(start_paused = true)]
async fn read_only_offers_no_change_and_no_key_acts_on_a_hidden_row() {
    let mut session = on_config().await;
    expect(&mut session, ":pcs property\nf", "2 move web to ha-node-2").await;
    session.press(&[Key::Esc]);
    session.app = session.app.read_only(true);
    assert!(!screen(&mut session).contains("E edit"));
    for key in ["E", "+", "-", "A"] {
        expect(&mut session, key, "read-only: nothing can be changed").await;
    }
}

#[tokio::test(start_paused = true)]
async fn denied_sections_are_named() {
    let session = &mut Session::start("two-nodes").await;
    for effect in session.app.handle(Event::ScriptedKey(Key::Char('o')), session.clock.now()) {
        let Effect::Run { run, .. } = effect else { continue };
        let stderr = b"sudo: a password is required\n".to_vec();
        session.handle(ClusterEvent::Ran { run, exit: Exit::Code(1), stdout: Vec::new(), stderr, nonce: None });
    }
    expect(session, "", "not read: resources, rsc_defaults").await;
    expect(session, "", "web must run with store-clone (Promoted)").await;
    expect(session, "E", "cannot read the configuration").await;
}

#[tokio::test(start_paused = true)]
async fn a_search_can_be_typed_before_the_configuration_has_arrived() {
    let session = &mut Session::start("two-nodes").await;
    expect(session, "o/quorum\n", "no-quorum-policy = stop").await;
}

#[test]
fn a_difference_names_only_what_is_written_differently() {
    let old = read_cib(EACH_ELEMENT.as_bytes()).unwrap();
    for [before, after, expected] in [
        ["value=\"200\"", "value=\"300\"", "~ shop: meta resource-stickiness = 300 (was 200)"],
        [
            "password\" value=\"hunter2",
            "password\" value=\"other",
            "~ bmc: parameter password = (hidden) (was another secret)",
        ],
        ["<node id=\"2\" uname=\"b\"/>", "", "- node b: id 2"],
        ["<tags>", "<future id=\"f\" size=\"3\"/><tags>", "+ element f: future\n  + option size = 3"],
        ["id=\"a-cpu\"", "id=\"other\"", "+ nvpair other\n- nvpair a-cpu"],
        ["", "", ""],
    ] {
        let new = read_cib(EACH_ELEMENT.replacen(before, after, 1).as_bytes()).unwrap();
        let lines: Vec<_> =
            differences(old.configuration(), new.configuration()).iter().map(ToString::to_string).collect();
        assert_eq!(lines.join("\n"), expected);
    }
}
