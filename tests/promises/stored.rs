//! The files that the releases wrote open whole. Those of a later release are refused by name, and stay as they are.

use std::path::Path;
use std::time::Duration;

use hatui::config::file::Config;
use hatui::runtime::state::StateDir;
use hatui_action::action::journal::JournalEntry;
use hatui_app::session::{Audit, ClusterEvent, DurationRecord};
use hatui_base::wire::{Argv, Exit, NodeKey, Stamp};
use hatui_model::model::Text;
use hatui_model::model::tools::outage::downtime::Downtime;
use hatui_provision::draft::Draft;
use hatui_provision::spec::Spec;
use hatui_provision::{
    Facts, Job, Level, Probe, destroy, plan, read_host, read_machine, record_failover_test, replace,
};
use serde_json::{Value, json};

use crate::{
    EARLIER_RELEASE, Home, RELEASE_0_1, RELEASE_0_2, RELEASE_0_3, RELEASE_0_4, RELEASE_0_5, RELEASE_0_6, RELEASE_0_7,
    RELEASE_0_8, RELEASE_0_9, RELEASE_0_10, released, released_path, shape,
};

const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];

/// A state directory with the files of a release.
fn state_of(release: &str, test: &str) -> (Home, StateDir) {
    let home = Home::new(&format!("{test}-{release}"));
    for name in ["times.jsonl", "audit.jsonl", "journal.jsonl"] {
        std::fs::write(home.0.join(name), released(release, name)).unwrap();
    }
    let state = StateDir::within(&home.0, "admin", "desk").unwrap();
    (home, state)
}

fn read(state: &StateDir) -> (Vec<JournalEntry>, Vec<DurationRecord>) {
    let Some(ClusterEvent::Past { left, times }) = state.read_past() else { panic!("no state") };
    (left, times)
}

fn json_lines(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
}

/// The lines of a file, without the keys that are about the line itself.
fn records(release: &str, name: &str) -> Vec<Value> {
    let mut lines = json_lines(&released(release, name));
    for line in lines.iter_mut().filter_map(Value::as_object_mut) {
        line.remove("version");
        line.remove("session");
    }
    lines
}

#[test]
fn times_of_the_releases_open_whole() {
    for (release, replaced) in [
        (RELEASE_0_1, &[0][..]),
        (RELEASE_0_2, &[0]),
        (RELEASE_0_3, &[2]),
        (RELEASE_0_4, &[8, 5, 0]),
        (RELEASE_0_5, &[4]),
        (RELEASE_0_6, &[8, 3, 0]),
        (RELEASE_0_7, &[6, 0]),
        (RELEASE_0_8, &[2, 0]),
        (RELEASE_0_9, &[0]),
        (RELEASE_0_10, &[7, 0]),
    ] {
        let (_home, state) = state_of(release, "times");
        let mut expected = records(release, "times.jsonl");
        // The next line replaces each of these.
        for line in replaced {
            expected.remove(*line);
        }
        assert_eq!(json!(read(&state).1), json!(expected));
    }
}

#[test]
fn times_of_the_earlier_release_open_whole() {
    let (_home, state) = state_of(EARLIER_RELEASE, "times");
    let mut expected = json_lines(&released(EARLIER_RELEASE, "times.jsonl")).split_off(1);
    for line in expected.iter_mut().filter_map(Value::as_object_mut) {
        if let Some(Value::Number(milliseconds)) = line.remove("away_ms") {
            line.insert("down".to_owned(), json!({ "least_ms": milliseconds, "most_ms": milliseconds }));
        }
    }
    expected[3]["outcome"] = json!("failed");
    let times = read(&state).1;
    assert_eq!(json!(times), json!(expected));
    assert_eq!(times[0].down.map(Downtime::most), Some(Duration::from_millis(4057)));
    // That release wrote this key only while a service was still down.
    let line = r#"{"cluster":"shop","at":1,"title":"web stopped","kind":"","took_ms":9,"away_ms":9,"still_away":true}"#;
    assert!(serde_json::from_str::<DurationRecord>(line).unwrap().still_down);
}

#[test]
fn journals_open_whole_and_their_entries_can_be_removed() {
    for release in [
        EARLIER_RELEASE,
        RELEASE_0_1,
        RELEASE_0_2,
        RELEASE_0_3,
        RELEASE_0_4,
        RELEASE_0_7,
        RELEASE_0_8,
        RELEASE_0_9,
        RELEASE_0_10,
    ] {
        let (home, state) = state_of(release, "journal");
        let stored = records(release, "journal.jsonl");
        let entries = read(&state).0;
        assert_eq!(json!(entries), json!(stored));
        state.remove_from_journal(&entries[0]).unwrap();
        assert_eq!(std::fs::read_to_string(home.0.join("journal.jsonl")).unwrap(), "");
    }
}

/// The released `JournalEntry` has no field for the nodes of a drill.
#[test]
fn journal_of_a_drill_opens_whole_and_its_entry_can_be_removed() {
    for (release, node) in [(RELEASE_0_5, "ha-node-2"), (RELEASE_0_6, "ha-node-1")] {
        let (home, state) = state_of(release, "journal");
        let Some(hatui_app::session::ClusterEvent::Past { left, .. }) = state.read_past() else { panic!("no state") };
        assert_eq!(json!(left), json!(records(release, "journal.jsonl")));
        assert_eq!(left[0].nodes_off, [node]);
        state.remove_from_journal(&left[0]).unwrap();
        assert_eq!(std::fs::read_to_string(home.0.join("journal.jsonl")).unwrap(), "");
    }
}

#[test]
fn audit_logs_stay_whole_and_new_lines_have_all_their_keys() {
    for release in [
        EARLIER_RELEASE,
        RELEASE_0_1,
        RELEASE_0_2,
        RELEASE_0_3,
        RELEASE_0_4,
        RELEASE_0_5,
        RELEASE_0_6,
        RELEASE_0_7,
        RELEASE_0_8,
        RELEASE_0_9,
        RELEASE_0_10,
    ] {
        let (home, state) = state_of(release, "audit");
        let audit = Audit {
            at: Stamp::from_secs(1_800_000_000),
            cluster: "shop".to_owned(),
            node: NodeKey::new("ha-node-1"),
            argv: Argv::new("crm_standby"),
            exit: Some(Exit::Code(1)),
            stderr: Text::new("no such node"),
            took: Duration::from_millis(42),
            plan: "6-1".to_owned(),
            title: "standby ha-node-2".to_owned(),
        };
        state.audit(&audit).unwrap();
        let stored = released(release, "audit.jsonl");
        let text = std::fs::read_to_string(home.0.join("audit.jsonl")).unwrap();
        let added = &json_lines(text.strip_prefix(&stored).unwrap())[0];
        for mut line in json_lines(&stored) {
            // `stderr` has taken its place.
            line.as_object_mut().unwrap().remove("said");
            assert!(shape(&line).is_subset(&shape(added)), "{added}");
        }
        assert_eq!(added["version"], 2);
    }
}

#[test]
fn lines_of_a_later_release_are_named_and_kept() {
    let home = Home::new("later-lines");
    let directory = home.0.join(".local/state/hatui");
    let state = StateDir::within(&directory, "admin", "desk").unwrap();
    let later = |name: &str| released(RELEASE_0_1, name).replace("{\"cluster\"", "{\"version\":9,\"cluster\"");
    for name in ["times.jsonl", "journal.jsonl"] {
        std::fs::write(directory.join(name), later(name)).unwrap();
    }
    assert_eq!(read(&state), (Vec::new(), Vec::new()));
    state.remove_from_journal(&serde_json::from_str(&released(RELEASE_0_1, "journal.jsonl")).unwrap()).unwrap();
    let stderr = String::from_utf8(home.hatui("run --node 127.0.0.1:1 --wait 1 resource cleanup").stderr).unwrap();
    for name in ["times.jsonl", "journal.jsonl"] {
        assert!(stderr.contains(&format!("{name} not read: format version 9 is from a later release")), "{stderr}");
        assert_eq!(std::fs::read_to_string(directory.join(name)).unwrap(), later(name));
    }
}

#[test]
fn configurations_open_whole() {
    let parse = |text: &str| Config::parse(text, Path::new("clusters.toml"));
    let earlier = parse(&released(EARLIER_RELEASE, "clusters.toml")).unwrap();
    let shop = earlier.cluster("shop").unwrap();
    assert_eq!(shop.nodes, ["ha-node-1", "admin@ha-node-2:2222"]);
    assert!(shop.sudo && shop.read_only && shop.user.is_some() && shop.ssh_options["ProxyJump"] == "bastion");
    let text = released(RELEASE_0_1, "clusters.toml");
    let config = parse(&text).unwrap();
    let cluster = config.cluster("my_cluster").unwrap();
    assert_eq!(cluster.nodes, ["root@192.168.122.220", "root@192.168.122.222"]);
    assert!(cluster.ssh_options["UserKnownHostsFile"].ends_with("provision/my_cluster.known_hosts\""));
    assert_eq!(parse(&format!("version = 1\n{text}")).unwrap(), config);
    let later = parse(&format!("version = 2\nnew-key = true\n{text}")).unwrap_err();
    assert!(later.cause.starts_with("format version 2 is from a later release") && later.exit_code() == 78, "{later}");
}

/// The released `Config` accepts a client, but has no field for it.
#[test]
fn clients_of_release_0_5_are_read() {
    let (text, path) = (released(RELEASE_0_5, "clusters-handmade.toml"), Path::new("clusters.toml"));
    let config = hatui::config::file::Config::parse(&text, path).unwrap();
    assert_eq!(config.clusters["lab"].client.as_deref(), Some("10.77.0.100:22"));
    assert_eq!(config.clusters["database"].client_command, ["pg_isready", "--host", "db"]);
    assert_eq!(Config::parse(&text, path).unwrap().cluster("lab").unwrap().nodes, config.clusters["lab"].nodes);
}

#[test]
fn switch_for_databases_of_release_0_6_is_read() {
    let (text, path) = (released(RELEASE_0_6, "clusters-handmade.toml"), Path::new("clusters.toml"));
    assert_eq!(hatui::config::file::Config::parse(&text, path).unwrap().clusters["lab"].ask_databases, Some(false));
}

#[test]
fn cluster_files_open_whole() {
    for (release, name) in [
        (RELEASE_0_1, "cluster.toml"),
        (RELEASE_0_1, "adopted.toml"),
        (RELEASE_0_2, "init.toml"),
        (RELEASE_0_3, "init.toml"),
        (RELEASE_0_4, "init.toml"),
    ] {
        let text = released(release, name);
        let draft = Draft::parse(&text).unwrap();
        assert_eq!(draft.text().parse::<toml::Table>(), text.parse::<toml::Table>(), "{name}");
        Spec::of(&draft).unwrap();
        assert_eq!(Draft::parse(&format!("version = 1\n{text}")).unwrap(), draft);
        let later = Draft::parse(&format!("version = 2\nnew-key = true\n{text}")).unwrap_err();
        assert!(later.why.starts_with("format version 2 is from a later release"), "{later}");
    }
}

#[test]
fn mirror_and_proxy_of_release_0_3_are_read() {
    let spec =
        |line: &str| Spec::parse(&format!("{}\n[packages]\n{line}", released(RELEASE_0_3, "init.toml"))).unwrap();
    for key in ["mirror", "proxy"] {
        assert_ne!(spec(&format!("{key} = 'http://a.example.org'")), spec(&format!("{key} = 'http://b.example.org'")));
    }
}

#[test]
fn cluster_file_of_a_later_release_asks_for_an_upgrade() {
    let home = Home::new("later-file");
    std::fs::write(home.0.join("cluster.toml"), "version = 2").unwrap();
    let output = home.hatui("provision plan");
    assert!(String::from_utf8(output.stderr).unwrap().ends_with("fix:   upgrade hatui\n"));
    assert_eq!(output.status.code(), Some(64));
}

/// The cluster that a release built, with a change to the text of each report.
fn built_cluster(release: &str, change: impl Fn(String) -> String) -> (Spec, Facts) {
    let report = |name: &str| change(released(release, &format!("{name}.report"))).into_bytes();
    // The clocks differ, as they did for the recorded plan: that is a warning.
    let now = Stamp::default();
    let node = |name: &str| Probe::Read(Box::new(read_machine("00000000", &report(name), now, now).unwrap()));
    let host = read_host("00000000", &report("host"), now, now);
    let host = host.map_or_else(Probe::Unread, |host| Probe::Read(Box::new(host)));
    let spec = Spec::parse(&released(release, "cluster.toml")).unwrap();
    let nodes = spec.nodes.iter().map(|own| node(&own.name)).collect();
    (spec, Facts { hosts: vec![host], nodes, ..Facts::default() })
}

/// The cluster file of a release, with what was the default up to 0.9.0.
fn with_write_check(release: &str) -> Spec {
    Spec::parse(&format!("{}\n[failover]\nwrite-check = true\n", released(release, "cluster.toml"))).unwrap()
}

#[test]
fn monitor_that_writes_is_removed_without_downtime() {
    let (spec, facts) = built_cluster(RELEASE_0_2, |report| report);
    let removal = plan(&spec, &facts);
    assert!(removal.steps.len() > plan(&with_write_check(RELEASE_0_2), &facts).steps.len(), "{removal:?}");
    assert!(removal.checks.iter().all(|check| check.level != Level::Downtime), "{removal:?}");
}

#[test]
fn cluster_of_release_0_1_is_upgraded_without_downtime() {
    let (spec, facts) = built_cluster(RELEASE_0_1, |report| report);
    let plan = plan(&spec, &facts);
    // The overview is no released function.
    let working = hatui_provision::spec::Spec::parse(&released(RELEASE_0_1, "cluster.toml")).unwrap();
    let overview = hatui_ui::report::overview_text(&working, &facts, &plan, plan.is_new);
    let is_harmless = overview.contains("destroys:    nothing") && overview.contains("interrupts:  nothing");
    assert!(plan.exit_code() == 1 && is_harmless && !overview.contains("formats:"), "{overview}");
}

#[test]
fn cluster_of_release_0_2_needs_only_the_current_fencing_script_and_timeouts() {
    let (_, facts) = built_cluster(RELEASE_0_2, |report| report);
    let spec = with_write_check(RELEASE_0_2);
    let plan = plan(&spec, &facts);
    let [step, others @ ..] = &plan.steps[..] else { panic!("{plan:?}") };
    assert!(matches!(&step.job, Job::Write { path, .. } if path == "/usr/local/sbin/hatui-fence"), "{step:?}");
    assert!(others.iter().all(|step| step.description.contains("fenc")), "{others:?}");
    let json = hatui_ui::report::provision::provision_json(&spec, &facts, &plan);
    assert!(json.contains(r#"name=\"power_timeout\" value=\"35\""#), "{json}");
    assert!(plan.exit_code() == 1 && plan.checks.iter().all(|check| check.level != Level::Downtime), "{plan:?}");
}

#[test]
fn clusters_of_the_releases_are_known_as_own() {
    for release in [RELEASE_0_1, RELEASE_0_2] {
        let (spec, facts) = built_cluster(release, |report| report);
        let removal = destroy(&spec, &facts, &["store".to_owned()]);
        assert!(!removal.is_refused() && removal.steps.len() > 6, "{removal:?}");
        let json =
            serde_json::from_str(&hatui_ui::report::provision::provision_json(&spec, &facts, &plan(&spec, &facts)))
                .unwrap();
        assert!(
            shape(&serde_json::from_str(&released(release, "provision-plan.json")).unwrap()).is_subset(&shape(&json))
        );
        for (node, line) in spec.nodes.iter().zip(released(release, "provision/my_cluster.known_hosts").lines()) {
            let key = line.strip_prefix(&format!("{} ", node.address)).unwrap();
            assert!(hatui_provision::host_key(&spec, &facts, node).unwrap().starts_with(key));
        }
        let config = Config::parse(&released(release, "clusters.toml"), Path::new("clusters.toml")).unwrap();
        let logins: Vec<_> = spec.nodes.iter().map(|node| format!("root@{}", node.address)).collect();
        assert_eq!(config.cluster(&spec.name).unwrap().nodes, logins);
    }
}

/// The checks of the plan for two nodes that report a CIB of a release.
fn checks_with_cib(release: &str, name: &str, admin_epoch: u64) -> String {
    let cib = released(release, name);
    let configuration = &cib[cib.find("<configuration>").unwrap()..cib.find("</cib>").unwrap()];
    let frames = format!(
        "@hatui 00000000 revision admin_epoch={admin_epoch}\n@hatui 00000000 cib bytes={}\n{configuration}\n@hatui 00000000 bye",
        configuration.len()
    );
    let (spec, facts) = built_cluster(RELEASE_0_1, |report| report.replace("@hatui 00000000 bye", &frames));
    hatui_ui::report::provision::checks_text(&plan(&spec, &facts).checks)
}

#[test]
fn stop_of_release_0_2_is_recognised() {
    let checks = checks_with_cib(RELEASE_0_2, "cib-after-stop.xml", 0);
    assert!(checks.contains("the cluster was stopped"), "{checks}");
}

#[test]
fn survivor_of_release_0_2_is_recognised() {
    let checks = checks_with_cib(RELEASE_0_2, "cib-after-survive.xml", 29_973_301);
    assert!(checks.contains("ha-node-1 survived without the others at 2026-12-27"), "{checks}");
    // Its `drbd resolve` set the same constraint, but did not raise `admin_epoch`.
    assert!(!checks_with_cib(RELEASE_0_2, "cib-after-survive.xml", 0).contains("survived"));
}

#[test]
fn survival_record_of_release_0_3_is_read() {
    let checks = checks_with_cib(RELEASE_0_3, "cib-after-survive.xml", 29_974_632);
    assert!(checks.contains("ha-node-1 survived without ha-node-2 at 2026-12-28 17:12:07Z"), "{checks}");
}

#[test]
fn full_volume_of_the_release_gets_no_monitor_that_writes() {
    let writes = |kind: &str| {
        let path = format!("@hatui 00000000 path kind={kind} bytes=10\n/srv/store\n@hatui 00000000 bye");
        let (_, facts) = built_cluster(RELEASE_0_1, |report| report.replace("@hatui 00000000 bye", &path));
        let spec = with_write_check(RELEASE_0_1);
        hatui_ui::report::provision::provision_json(&spec, &facts, &plan(&spec, &facts)).contains("OCF_CHECK_LEVEL")
    };
    assert_eq!([writes("mounted"), writes("unwritable")], [true, false]);
}

#[test]
fn etc_hatui_of_the_releases_opens_whole() {
    for release in [RELEASE_0_1, RELEASE_0_2] {
        let (spec, facts) = built_cluster(release, |report| report);
        let machine = facts.nodes[0].read().unwrap();
        for line in released(release, "etc/hatui/files").lines() {
            let (sum, path) = line.split_once("  ").unwrap();
            assert_eq!(machine.files[path].written.as_deref(), Some(sum), "{path}");
            let stored = std::fs::read_to_string(released_path(release, &path[1..])).ok();
            assert!(stored.is_none() || machine.text(path) == stored.as_deref(), "{path}");
        }
        // The record is written again without a loss.
        let steps = record_failover_test(&spec, &facts, "due");
        let Job::Write { content, .. } = &steps[0].job else { panic!("{steps:?}") };
        assert_eq!(*content, hatui_provision::Input::Text(released(release, "etc/hatui/cluster.json")));
    }
}

#[test]
fn node_of_a_later_release_refuses_every_plan() {
    let (spec, facts) = built_cluster(RELEASE_0_1, |report| report.replace("\"version\": 1,", "\"version\": 2,"));
    for plan in [plan(&spec, &facts), destroy(&spec, &facts, &[]), replace(&spec, &facts, NODES[0]).unwrap()] {
        assert!(plan.steps.is_empty() && plan.checks.len() == NODES.len(), "{plan:?}");
        assert_eq!(plan.checks[0].level, Level::Refused);
        assert!(plan.checks[0].what.starts_with("/etc/hatui/cluster.json: format version 2 is from a later release"));
    }
    assert_eq!(record_failover_test(&spec, &facts, "due"), []);
}

#[test]
fn machine_of_a_later_release_is_not_changed() {
    let (spec, facts) = built_cluster(RELEASE_0_1, |report| report.replace(" domain name=", " domain version=2 name="));
    for plan in [plan(&spec, &facts), destroy(&spec, &facts, &[])] {
        assert_eq!((plan.state(), plan.exit_code()), (hatui_provision::PlanState::Unknown, 3));
        assert!(plan.checks[0].what.contains("metadata of ha-node-1: format version 2 is from a later"), "{plan:?}");
    }
}
