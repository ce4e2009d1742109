//! The fencing board: who can fence whom, checks of the devices, and a fencing test.

use std::time::Duration;

use crate::support::golden::assert_golden;
use crate::support::key_session::Session;
use crate::support::paint;
use hatui_action::action::OutagePhase;
use hatui_app::app::App;
use hatui_app::app::pages::page;
use hatui_app::text::{Key, Line};
use hatui_model::model::NodeName;
use hatui_model::observe::read_fence_setup;
use hatui_ui::ui::{Appearance, Symbols, Theme};

fn page_text(app: &App) -> String {
    let page = app.screen().overlays.last().and_then(|top| page(app, top, 200)).unwrap_or_default();
    page.lines.iter().map(Line::text).collect()
}

/// Presses a key, waits for a text, and compares the screen with its golden file.
async fn golden(session: &mut Session, key: char, text: &str, name: &str) {
    session.press(&[Key::Char(key)]);
    session
        .until(name, Duration::from_mins(3), |app| page_text(app).contains(text) && !page_text(app).contains("running"))
        .await;
    let appearance = Appearance { theme: Theme::NoColor, symbols: Symbols::Unicode, clock: 0 };
    let screen = paint::screen_text(&paint::painted(&mut session.app, appearance, 80, 24));
    let screen = regex::Regex::new(r"\d\d:\d\d:\d\d").unwrap().replace_all(&screen, "hh:mm:ss");
    // The header counts seconds.
    let screen = screen.lines().skip(2).collect::<Vec<_>>().join("\n");
    assert_golden("fencing", name, screen);
}

#[tokio::test(start_paused = true)]
async fn a_check_finds_a_broken_device_before_the_cluster_does() {
    let mut session = Session::start("two-nodes").await;
    golden(&mut session, 'B', "race risk", "board").await;
    let fault = session.demo.faults().into_iter().find(|fault| fault.description.contains("fence device of ha-node-1"));
    session.demo.inject(fault.unwrap().key).unwrap();
    golden(&mut session, 'r', "failed at", "broken-device").await;
}

#[tokio::test(start_paused = true)]
async fn a_fencing_test_is_previewed_timed_and_shown_as_the_last_success() {
    let mut session = Session::start("two-nodes").await;
    session.press(&[Key::Char('B'), Key::Char('F'), Key::Enter]);
    session.run_until_verdict("the fencing test").await;
    assert!(page_text(&session.app).contains("fenced"), "{}", page_text(&session.app));
    let interruption = session.app.session.actions().stopwatch().latest().unwrap();
    let fenced = interruption.marks.iter().find(|mark| mark.phase == OutagePhase::Fenced).unwrap().at;
    assert!(
        !interruption.down.is_empty() && interruption.down.values().all(|outage| outage.from.latest <= fenced),
        "{interruption:#?}"
    );
    session.press(&[Key::Esc]);
    session
        .until("the board", Duration::from_mins(1), |app| page_text(app).contains("reboot done by ha-node-2, "))
        .await;
}

#[test]
fn levels_bans_and_delays_decide_who_can_fence_and_who_wins() {
    let (a, b) = (NodeName::new("a"), NodeName::new("b"));
    let setup = |pair: (&str, &str), more: &str| {
        let device = |id: &str, (name, value): (&str, &str), (key, targets): (&str, &str)| {
            let set = if name == "target-role" { "meta_attributes" } else { "instance_attributes" };
            format!(
                "<primitive id='{id}' class='stonith'><{set}><nvpair name='{name}' value='{value}'/></{set}>\
                 <instance_attributes><nvpair name='pcmk_host_{key}' value='{targets}'/></instance_attributes></primitive>"
            )
        };
        let devices = device("bmc", pair, ("list", "a")) + &device("pdu", ("ip", "x"), ("map", "a:1,2;b:3"));
        read_fence_setup(format!("<configuration><resources>{devices}</resources>{more}</configuration>").as_bytes())
            .unwrap()
    };
    let (both, stopped) = ("<fencing-level target='a' index='1' devices='bmc,pdu'/>", ("target-role", "Stopped"));
    assert!(setup(stopped, "").can_fence(&b, &a) && !setup(stopped, both).can_fence(&b, &a));
    let ban = "<constraints><rsc_location id='ban' rsc='pdu' node='b' score='-INFINITY'/></constraints>";
    assert!(!setup(stopped, ban).can_fence(&b, &a));
    assert!(!setup(("", ""), &both.replace("pdu", "gone")).can_fence(&b, &a));
    let fixes = [("delay", "0"), ("delay", "9")].map(|pair| setup(pair, "").race_fix([&a, &b]));
    assert_eq!(fixes, [Some("crm_resource -r bmc -p pcmk_delay_max -v 15s".to_owned()), None]);
    let guards =
        [("delay", "0"), ("delay", "9"), ("pcmk_delay_max", "5s")].map(|pair| setup(pair, "").race_guard([&a, &b]));
    assert_eq!(guards, [None, Some("a fixed delay selects the winner"), Some("a random delay selects the winner")]);
}

#[test]
fn levels_hide_the_watchdog_unless_one_names_it() {
    let node = NodeName::new("a");
    let setup = |levels: &[&str]| {
        let level = |(index, id)| format!("<fencing-level target='a' index='{index}' devices='{id}'/>");
        let levels: String = (1..).zip(levels).map(level).collect();
        let option = "<nvpair name='stonith-watchdog-timeout' value='10s'/>";
        let option = format!("<crm_config><cluster_property_set>{option}</cluster_property_set></crm_config>");
        let cib = format!("<configuration>{option}<primitive id='bmc' class='stonith'/>{levels}</configuration>");
        read_fence_setup(cib.as_bytes()).unwrap()
    };
    let all = [&[][..], &["bmc"], &["bmc", "watchdog"]].map(setup);
    assert_eq!(all.each_ref().map(|setup| setup.relies_on_watchdog(&node)), [true, false, true]);
    assert!(all.iter().all(|setup| setup.broken_levels(&node).is_empty()));
}
