//! What an answer about the next failover leaves open stands in its line, and no figure says more than that line.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui::runtime::Clock;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_app::app::App;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_model::model::claim::Verdict;
use hatui_sim::{FencePlatform, Scenario, Sim};
use hatui_ui::report::check::CheckOptions;
use hatui_ui::report::{check, metrics};
use hatui_ui::ui::Appearance;
use serde_json::Value;

use crate::failover::{checked, status};
use crate::fence_evidence::workstation::Workstation;
use crate::support::key_session::{START, Session};
use crate::support::paint::{painted, screen_text};

const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

/// The first line of `hatui check`.
fn check_line(app: &App) -> String {
    let options = CheckOptions {
        if_unreachable: Verdict::Critical,
        with_fixes: false,
        ascii: true,
        took: Duration::ZERO,
        timeout: Duration::from_secs(10),
    };
    check::result(&app.session, &options).text.lines().next().unwrap().to_owned()
}

/// The values of one metric.
fn samples(app: &App, name: &str) -> Vec<String> {
    let text = metrics::text(&app.session, "test");
    let lines = text.lines().filter(|line| line.starts_with(&format!("{name}{{")));
    lines.map(|line| line.rsplit(' ').next().unwrap().to_owned()).collect()
}

fn state_of<'a>(claim: &'a Value, condition: &str) -> &'a Value {
    &claim["conditions"].as_array().unwrap().iter().find(|own| own["condition"] == condition).unwrap()["state"]
}

/// Nothing shows that the plugs 101 and 102 are the machines of the nodes.
async fn with_numbered_plugs() -> Workstation {
    let text = TWO_NODES
        .replace("fence_virsh", "fence_pve")
        .replace(r#"name="plug" value="ha-node-"#, r#"name="port" value="10"#);
    Workstation::at(&Scenario::from_toml(&text).unwrap(), FencePlatform::default()).await
}

/// A session that gets no report of the programs and files of one node.
async fn without_report_of(scenario: &str, unread: &'static str) -> Session {
    let clock = Clock::starting_at(START);
    let sim = Sim::new(&Scenario::named(scenario).unwrap(), 7, clock.now());
    let mut session = Session::on(SimulatedCluster::new(sim, move || clock.now()), clock, StateDir::nowhere());
    session.own_answer = Box::new(move |node, argv| {
        (node.as_str() == unread && argv.arguments().iter().any(|word| word == "hatui-equipment")).then(String::new)
    });
    session.until_live().await;
    for effect in session.app.session.check(hatui_app::session::CheckScope::Failover) {
        session.perform(effect);
    }
    session.pass(Duration::from_secs(20)).await;
    session
}

async fn preview(session: &mut Session, edit: &str) -> String {
    session.press(&format!(":{edit}").chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.pass(Duration::from_secs(10)).await;
    let text = plan_text(&session.app, 400, false);
    session.press(&[Key::Esc]);
    session.pass(Duration::from_secs(2)).await;
    text
}

#[tokio::test(start_paused = true)]
async fn device_that_is_not_verified_is_named_in_each_line_and_is_no_gap() {
    const LIMIT: &str = "; fence device not verified (fence-ha-node-1)";
    let mut workstation = with_numbered_plugs().await;
    let screen = screen_text(&painted(&mut workstation.session.app, Appearance::default(), 160, 40));
    assert!(screen.lines().next().unwrap().contains(&format!("ha-node-2 can take over{LIMIT}")), "{screen}");
    let what_if = workstation.what_if_down(0).await;
    assert!(what_if.contains(&format!("recovers on ha-node-2{LIMIT}")), "{what_if}");

    let app = &workstation.session.app;
    let (line, json) = (check_line(app), status(app));
    assert!(line.contains("; fence devices not verified (fence-ha-node-1 and fence-ha-node-2) |"), "{line}");
    assert!(line.starts_with("HATUI OK") && line.contains(" no_failover=0;"), "{line}");
    assert_eq!((&json["exit_code"], &json["failover"][0]["answer"]), (&0.into(), &"yes".into()));
    assert_eq!(state_of(&json["failover"][0]["claim"], "fencing"), "not-checked");
    assert_eq!(state_of(&json["claim"], "failover"), "not-checked");
    assert_eq!(samples(app, "hatui_fence_device_verified"), ["0", "0"]);
    assert_eq!(samples(app, "hatui_service_can_fail_over"), ["1", "1"]);
    assert_eq!(samples(app, "hatui_failover_checked"), ["1"]);

    assert!(workstation.drill("shutdown", |_| ()).await.has_passed);
    let app = &workstation.session.app;
    assert_eq!(samples(app, "hatui_fence_device_verified"), ["1", "1"]);
    assert_eq!(state_of(&status(app)["failover"][0]["claim"], "fencing"), "shown");
    assert!(!check_line(app).contains("verified"), "{}", check_line(app));
}

#[tokio::test(start_paused = true)]
async fn member_that_was_not_read_leaves_the_failover_unknown() {
    for unread in ["ha-node-1", "ha-node-2"] {
        let app = &without_report_of("two-nodes", unread).await.app;
        let (line, json) = (check_line(app), status(app));
        assert!(line.starts_with("HATUI OK") && line.contains("failover not checked"), "{line}");
        assert!(line.contains(" no_failover=U;"), "{line}");
        let web = json["failover"].as_array().unwrap().iter().find(|answer| answer["service"] == "web").unwrap();
        assert_eq!(web["answer"], "not-checked");
        assert_eq!(samples(app, "hatui_failover_checked"), ["0"]);
        assert!(samples(app, "hatui_service_can_fail_over").len() < 2);
    }
    for unread in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        let app = &without_report_of("three-nodes", unread).await.app;
        assert_eq!(samples(app, "hatui_failover_checked"), ["0"], "{unread}");
    }
    let app = &without_report_of("three-nodes", "none").await.app;
    assert_eq!(samples(app, "hatui_failover_checked"), ["1"]);
}

#[tokio::test(start_paused = true)]
async fn check_names_the_service_that_it_counts_as_down_and_stays_ok_in_a_short_move() {
    let mut session = checked("two-nodes").await;
    let home = r#"<rsc_location id="home" rsc="web" node="ha-node-2" score="INFINITY"/>"#;
    session.run_on_first_node(Argv::new("cibadmin").args(["--create", "--scope", "constraints", "--xml-text", home]));
    let mut moments = 0;
    for _ in 0..100 {
        session.pass(Duration::from_millis(200)).await;
        let line = check_line(&session.app);
        if session.app.session.live().verdict() == Verdict::Healthy && !line.contains("services_down=0") {
            assert!(line.contains("not running") && !line.contains("resources running"), "{line}");
            moments += 1;
        }
    }
    assert!(moments > 0);
    assert!(check_line(&session.app).contains("resources running"), "{}", check_line(&session.app));
}

#[tokio::test(start_paused = true)]
async fn only_an_edit_that_ends_a_verification_warns() {
    const WARNING: &str = "after this change, fence-ha-node-1 is not verified";
    let mut session = checked("two-nodes").await;
    let text = preview(&mut session, "stonith update fence-ha-node-1 plug=mail pcmk_host_argument=plug").await;
    assert!(text.contains(WARNING) && text.contains("drill --only shutdown"), "{text}");
    let text = preview(&mut session, "stonith update fence-ha-node-1 pcmk_delay_base=5s").await;
    assert!(text.contains("pcmk_delay_base") && !text.contains("verified"), "{text}");

    let mut session = with_numbered_plugs().await.session;
    let text = preview(&mut session, "stonith update fence-ha-node-1 port=103").await;
    assert!(text.contains("103") && !text.contains(WARNING), "{text}");
}
