//! Whether the other node is ready, and the checks of the set-up in the monitor. The cluster is simulated, but the real program
//! reads the files of each node, in a mount namespace.

use std::collections::BTreeMap;
use std::time::Duration;

use hatui::runtime::Clock;
use hatui::runtime::state::StateDir;
use hatui::transport::SimulatedCluster;
use hatui_app::app::App;
use hatui_app::session::CheckScope;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::{Argv, NodeKey, Stamp};
use hatui_model::model::Text;
use hatui_sim::{Scenario, Sim};
use serde::Deserialize;
use serde_json::Value;

use crate::failover::{checked, status, with_check};
use crate::node_programs::output_after;
use crate::support::key_session::{Session, stage};

const TWO_NODES: &str = include_str!("../../crates/sim/src/scenarios/two-nodes.toml");

#[derive(Deserialize)]
struct Cases {
    /// The script that sets up each node.
    sound: String,
    case: Vec<Case>,
}

#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Case {
    name: String,
    /// Replacements in the scenario.
    configuration: BTreeMap<String, String>,
    /// Further parameters for a member of `web`.
    parameters: BTreeMap<String, String>,
    /// Scripts for the nodes.
    both: String,
    active: String,
    standby: String,
    without_root: bool,
    /// Why `web` would stay down; `None`: it recovers.
    cause: Option<String>,
    /// The ids of all findings.
    findings: Vec<String>,
    /// Parts of the JSON.
    shows: Vec<String>,
}

fn cases() -> Cases {
    toml::from_str(include_str!("standby/cases.toml")).unwrap()
}

/// The ids of the findings that these cases show.
pub(crate) fn shown_rules() -> impl Iterator<Item = String> {
    cases().case.into_iter().flat_map(|case| case.findings)
}

impl Case {
    fn scenario(&self) -> Scenario {
        let set = r#"<instance_attributes id="web-ip-instance_attributes">"#;
        let mut text = TWO_NODES.to_owned();
        for (name, value) in &self.parameters {
            text = text.replace(set, &format!(r#"{set}<nvpair id="own-{name}" name="{name}" value="{value}"/>"#));
        }
        for (old, new) in &self.configuration {
            assert!(text.contains(old), "{}: no {old}", self.name);
            text = text.replace(old, new);
        }
        Scenario::from_toml(&text).unwrap()
    }

    fn report(&self, sound: &str, node: &NodeKey, argv: &Argv) -> Option<String> {
        argv.arguments().iter().find(|argument| *argument == "hatui-equipment")?;
        let own = if node.as_str() == "ha-node-1" { &self.active } else { &self.standby };
        let user =
            if self.without_root { r#"set -- setpriv --reuid 65534 --regid 65534 --clear-groups "$@""# } else { "" };
        let report = output_after(&[sound, &self.both, own, user].join("\n"), argv)?;
        assert!(!report.contains("hunter2") && !argv.to_string().contains("hunter2"), "{argv}\n{report}");
        Some(report)
    }

    async fn checked(self, sound: String) -> Session {
        let clock = Clock::starting_at(Stamp::from_secs(1_767_621_600));
        let demo = SimulatedCluster::new(Sim::new(&self.scenario(), 7, clock.now()), move || clock.now());
        let mut session = Session::on(demo, clock, StateDir::nowhere());
        session.own_answer = Box::new(move |node, argv| self.report(&sound, node, argv));
        session.until_live().await;
        for effect in session.app.session.check(CheckScope::Failover) {
            session.perform(effect);
        }
        let start = session.app.session.now();
        // The DC is still busy at the first reading, so a difference counts only with the second one.
        let is_over = |app: &App| app.session.now().since(start) > Duration::from_secs(13);
        session.until("the answers", Duration::from_mins(1), is_over).await;
        session
    }
}

fn answer_for_web(status: &Value) -> &Value {
    status["failover"].as_array().unwrap().iter().find(|answer| answer["service"] == "web").unwrap()
}

// In one test, the cases would run on alone after all other tests.
#[tokio::test(start_paused = true)]
async fn each_even_case_has_its_answer_and_its_findings() {
    Box::pin(assert_every_second_case(0)).await;
}

#[tokio::test(start_paused = true)]
async fn each_odd_case_has_its_answer_and_its_findings() {
    Box::pin(assert_every_second_case(1)).await;
}

async fn assert_every_second_case(first: usize) {
    let Cases { sound, case: all } = cases();
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let mut failures = Vec::new();
    for case in all.into_iter().skip(first).step_by(2) {
        let status = status(&case.clone().checked(sound.clone()).await.app);
        let cause = answer_for_web(&status)["cause"].as_str();
        let findings = status["findings"].as_array().unwrap();
        let mut rules: Vec<_> = findings.iter().map(|finding| finding["rule"].as_str().unwrap()).collect();
        rules.sort_unstable();
        rules.dedup();
        let json = status.to_string();
        let missing: Vec<_> = case.shows.iter().filter(|text| !json.contains(*text)).collect();
        if cause != case.cause.as_deref() || rules != case.findings || !missing.is_empty() {
            failures
                .push(format!("{}\n  cause: {cause:?}\n  findings: {rules:?}\n  not shown: {missing:?}", case.name));
        }
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

#[tokio::test(start_paused = true)]
async fn reload_is_advised_as_far_as_its_premise_is_checked() {
    const FILE: &str = "sed -i '/key:/d; s/two_node: 1//' /etc/corosync/corosync.conf
printf 'nodelist {\\nnode {\\nring0_addr: ring-a\\n}\\n}\\n' >>/etc/corosync/corosync.conf
stub getent 'echo 10.10.1.11 STREAM'
add() { sed -i \"s|mcastport.*|&\\n$1|\" /etc/corosync/corosync.conf; }";
    const ADVISED: &str = "on both nodes, then: corosync-cfgtool -R";
    const WITH_CONDITION: &str = "and resolve its names: corosync-cfgtool -R";
    const OTHER_KEY: &str = "echo other >/etc/corosync/authkey";
    const KEY_DIFFERS: &str = "do not reload Corosync: authkey differs between ha-node-1 and ha-node-2";
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    for [both, standby, expected] in [
        ["", "", ADVISED],
        ["add 'crypto_hash: none'", OTHER_KEY, ADVISED],
        ["", OTHER_KEY, KEY_DIFFERS],
        ["add 'keyfile: /etc/own'; echo a >/etc/own", "echo b >/etc/own", KEY_DIFFERS],
        ["", "add 'token: 9000'", "do not reload Corosync: corosync.conf (totem.token) differs"],
        ["", "stub getent 'exit 2'", "do not reload Corosync: ha-node-2 cannot resolve ring-a"],
        ["", "stub getent 'exit 124'", WITH_CONDITION],
        ["add 'key: hunter2'", "", WITH_CONDITION],
    ] {
        let case = Case {
            configuration: [("two_node = true".to_owned(), "two_node = false".to_owned())].into(),
            both: format!("{FILE}\n{both}"),
            standby: standby.to_owned(),
            ..Case::default()
        };
        let session = case.checked(cases().sound).await;
        let fix: String = session.finding("quorum-fragile").unwrap().fix().iter().map(Text::as_str).collect();
        assert!(fix.contains(expected), "{both} {standby}: {fix}");
        assert_eq!(fix.contains("cfgtool -R"), expected.contains("cfgtool -R"), "{fix}");
    }
}

#[tokio::test(start_paused = true)]
async fn move_to_a_node_without_the_program_of_pgsql_is_a_fencing() {
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    let case = Case {
        configuration: [(r#"type="IPaddr2""#.to_owned(), r#"type="pgsql""#.to_owned())].into(),
        parameters: [("pgctl".to_owned(), "/usr/sbin/pg_ctl".to_owned())].into(),
        active: "cp /usr/sbin/nginx /usr/sbin/pg_ctl".to_owned(),
        ..Case::default()
    };
    let mut session = case.checked(cases().sound).await;
    session.press(&":node standby ha-node-1".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    let warns = |app: &App| {
        format!("{:?}", app.session.actions().current()).contains("fails to stop too, and ha-node-2 is fenced")
    };
    session.until("the warning", Duration::from_mins(1), warns).await;
}

#[tokio::test(start_paused = true)]
async fn move_away_from_the_data_is_confirmed_by_its_name() {
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    for (active, is_outside) in
        [("fill /var/lib/mysql", true), ("ln -s /srv/store/db /var/lib/mysql; fill /srv/store/db", false)]
    {
        let configuration = [(r#"type="nginx""#.to_owned(), r#"type="mariadb""#.to_owned())].into();
        let case = Case { configuration, active: format!("volume 0; {active}"), ..Case::default() };
        let mut session = case.checked(cases().sound).await;
        session.press(&":resource move web".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
        session
            .until("the preview", Duration::from_mins(1), |app| matches!(stage(app), Some(Stage::Ready { .. })))
            .await;
        let Some(Stage::Ready { plan, .. }) = stage(&session.app) else { unreachable!() };
        assert_eq!(plan.consequences().contains("data-loss:web-app"), is_outside, "{:#?}", plan.remarks);
    }
}

#[tokio::test(start_paused = true)]
async fn start_of_a_node_whose_agent_is_not_executable_is_a_fencing_and_no_fix() {
    if output_after("", &Argv::new("true")).is_none() {
        return;
    }
    // A fence agent cannot fail a stop, so its repair must not come first.
    let active = "chmod -x /usr/sbin/fence_virsh
        mount -t tmpfs tmpfs /usr/lib/ocf; install -D -m 644 /dev/null /usr/lib/ocf/resource.d/heartbeat/IPaddr2";
    if !std::path::Path::new("/usr/lib/ocf").is_dir() {
        return;
    }
    let mut session = Case { active: active.to_owned(), ..Case::default() }.checked(cases().sound).await;
    session.run_on_first_node(Argv::new("systemctl").args(["stop", "pacemaker"]));
    let is_told = |app: &App| {
        app.session
            .live()
            .findings()
            .iter()
            .any(|own| own.rule.id() == "node-offline" && own.fix()[0].contains("chmod +x"))
    };
    session.until("the fix", Duration::from_mins(2), is_told).await;
    session.press(&":cluster start".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    let warns = |app: &App| {
        format!("{:?}", app.session.actions().current()).contains("would be interrupted, and ha-node-1 fenced")
    };
    session.until("the warning", Duration::from_mins(1), warns).await;
}

#[tokio::test(start_paused = true)]
async fn answer_and_preview_of_the_demo_come_true() {
    let mut session = checked("not-ready").await;
    assert_eq!(answer_for_web(&status(&session.app))["cause"], "ha-node-2 lacks /usr/sbin/nginx");
    let keys: Vec<_> = ":node standby ha-node-1".chars().map(Key::Char).chain([Key::Enter]).collect();
    session.press(&keys);
    let warns =
        |app: &App| format!("{:?}", app.session.actions().current()).contains("web would not start: ha-node-2 lacks");
    session.until("the warning", Duration::from_mins(1), warns).await;
    session.run_on_first_node(Argv::new("crm_standby").args(["-N", "ha-node-1", "-v", "on"]));
    let has_failed =
        |app: &App| app.session.live().findings().iter().any(|finding| finding.rule.id() == "resource-failed");
    session.until("the failed start", Duration::from_mins(1), has_failed).await;
}

/// A checked session on `two-nodes`, in which one node lacks the fence-peer handler.
async fn without_handler_on(node: &str) -> Session {
    let name = format!("name = \"{node}\"\n");
    let lacks = "lacks = ['/usr/lib/drbd/crm-fence-peer.sh', '/usr/lib/drbd/crm-fence-peer.9.sh']\n";
    let text = TWO_NODES.replace("[[drbd]]\n", "[[drbd]]\nfencing = 'resource-and-stonith'\n");
    let scenario = Scenario::from_toml(&text.replace(&name, &format!("{name}{lacks}"))).unwrap();
    let mut session = with_check(Session::start_in(&scenario, |_| ()).await).await;
    session.pass(Duration::from_secs(5)).await;
    session
}

#[tokio::test(start_paused = true)]
async fn missing_handler_on_the_passive_node_refutes_the_failover_and_allows_a_move() {
    let mut session = without_handler_on("ha-node-2").await;
    let status = status(&session.app);
    assert_eq!((&status["exit_code"], &answer_for_web(&status)["answer"]), (&1.into(), &"no".into()), "{status:#}");
    session.press(&":resource move web ha-node-2".chars().map(Key::Char).chain([Key::Enter]).collect::<Vec<_>>());
    session.pass(Duration::from_secs(10)).await;
    session.run_until_verdict("the move").await;
    assert!(session.demo.with_sim(|sim| sim.node_truth(1).serves.contains(&"web-ip".to_owned())));

    let mut session = without_handler_on("ha-node-2").await;
    session.demo.with_sim(|sim| sim.power_off(0));
    session.pass(Duration::from_secs(20)).await;
    assert!(session.demo.with_sim(|sim| !sim.node_truth(1).serves.contains(&"web-ip".to_owned())));
}

#[tokio::test(start_paused = true)]
async fn missing_handler_on_the_primary_stops_the_writes_after_the_loss_of_its_peer() {
    let status = status(&without_handler_on("ha-node-1").await.app);
    let of_web = status["failover"].as_array().unwrap().iter().filter(|answer| answer["service"] == "web");
    let answers: Vec<_> = of_web.map(|own| format!("{} {}", own["node"], own["answer"]).replace('"', "")).collect();
    assert_eq!(answers, ["ha-node-1 yes", "ha-node-2 no"], "{status:#}");
}
