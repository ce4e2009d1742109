//! `hatui check`, `hatui metrics` and `hatui status --all`, on the simulator and on ports of this host that never answer.

use std::fmt::Write as _;
use std::net::TcpListener;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use hatui_test_harness::terminal::Terminal;
use hatui_test_harness::{require_command, wait_until};

use super::scripts::{Home, hatui};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");

/// A node that accepts the connection and then hangs, with its address.
fn silent_node() -> (TcpListener, String) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let address = listener.local_addr().unwrap().to_string();
    (listener, address)
}

fn configure(home: &Home, text: &str) -> PathBuf {
    let path = home.0.join("clusters.toml");
    std::fs::write(&path, text).unwrap();
    path
}

#[test]
fn check_prints_state_text_and_performance_data() {
    let home = Home::new("check");
    let form = regex::Regex::new(r"^HATUI [A-Z]+: [^|\n]+ \|( [a-z_]+=(U|[0-9.]+s?)(;[0-9]*){3,4})+\n[^|]*$").unwrap();
    for (scenario, code, parts) in [
        ("two-nodes", 0, ["HATUI OK: SIMULATED", " nodes_online=2;", " no_failover=0;"]),
        ("split-brain", 2, ["HATUI CRITICAL: ", "[drbd-split-brain:store", " drbd_degraded=1;"]),
    ] {
        let output = hatui(&home, &format!("check|-v|-t|60|--demo|{scenario}"));
        assert_eq!((output.code, output.err.as_str()), (code, ""), "{}", output.out);
        assert!(form.is_match(&output.out) && parts.iter().all(|part| output.out.contains(part)), "{}", output.out);
    }
}

#[test]
fn each_mistake_of_a_check_is_unknown_on_standard_output() {
    let home = Home::new("check-mistakes");
    for (call, part) in [
        ("check|--bogus", "HATUI UNKNOWN: unknown option: --bogus"),
        ("--bogus|check", "HATUI UNKNOWN: "),
        ("check|-t|0", "HATUI UNKNOWN: invalid value"),
        ("-c|status|check", "HATUI UNKNOWN: no such cluster: status"),
        ("check|--config|/nonexistent", "HATUI UNKNOWN: cannot read"),
        ("check|--demo|two-nodes|--ignore|node-stanby", "write node-standby"),
        ("check|--demo|two-nodes|--ignore|blind", "cannot be ignored"),
        ("check|--help", "Usage: hatui check"),
        ("check|-V", env!("CARGO_PKG_VERSION")),
    ] {
        let output = hatui(&home, call);
        assert!(output.code == 3 && output.out.contains(part) && output.err.is_empty(), "{call}: {}", output.out);
    }
    assert_eq!(hatui(&home, "-c|check|status").code, 64);
}

#[test]
fn ignored_finding_stays_visible_and_does_not_count() {
    let home = Home::new("ignore");
    let check = |ignored: &str| hatui(&home, &format!("check|-t|60|--demo|split-brain|--ignore|{ignored}"));
    assert_eq!(check("drbd-split-brain:another").code, 2);
    let output = check("drbd-split-brain");
    assert!(output.code < 2 && output.out.contains("\ncritical: ignored: "), "{}", output.out);
    assert!(output.out.contains(" critical=0;") && output.out.contains(" ignored=1;"), "{}", output.out);
    assert_eq!(check("drbd-split-brain,no-failover").code, 0);
}

#[test]
fn node_that_hangs_gives_a_result_without_figures() {
    if !hatui_test_harness::require_ssh() {
        return;
    }
    let (home, (_node, address)) = (Home::new("silent"), silent_node());
    let output = hatui(&home, &format!("check|-t|2|-H|{address}"));
    assert!(
        output.out.starts_with("HATUI CRITICAL: cluster status unknown: no node answers | nodes_online=U;"),
        "{}",
        output.out
    );
    assert_eq!([output.code, hatui(&home, &format!("check|-t|2|-H|{address}|--unreachable|unknown")).code], [2, 3]);
    let metrics = hatui(&home, &format!("metrics|-t|2|-n|{address}")).out;
    assert!(metrics.contains(&format!("hatui_up{{cluster=\"{address}\"}} 0\n")), "{metrics}");
    assert!(!metrics.contains("ha_cluster_pacemaker") && !metrics.contains("hatui_service"), "{metrics}");
}

#[test]
fn file_of_metrics_is_kept_current_and_emptied_at_the_end() {
    let home = Home::new("metrics");
    let path = home.0.join("demo.prom");
    let mut command = Command::new(HATUI);
    let mut child =
        command.args(["metrics", "--demo", "two-nodes", "--interval", "1", "--file"]).arg(&path).spawn().unwrap();
    let read = || std::fs::read_to_string(&path).unwrap_or_default();
    wait_until("the answer for web", || read().contains(r#"service="web",node="ha-node-1"} 1"#));
    let first = read();
    wait_until("a second file", || read() != first);
    assert!(hatui_test_harness::kill_command().arg(child.id().to_string()).status().unwrap().success());
    assert!(child.wait().unwrap().success());
    assert!(read().ends_with("\"} 0\n") && !read().contains("ha_cluster"), "{}", read());
    assert_eq!(std::fs::read_dir(&home.0).unwrap().count(), 1);
}

#[test]
fn file_of_another_program_is_not_replaced() {
    let home = Home::new("foreign");
    let path = home.0.join("apt.prom");
    std::fs::write(&path, "apt_upgrades_pending 3\n").unwrap();
    let code = |path: PathBuf| hatui(&home, &format!("metrics|--demo|two-nodes|--once|--file|{}", path.display())).code;
    assert_eq!([path.clone(), home.0.join("a.txt"), home.0.join("missing/a.prom")].map(code), [64, 64, 69]);
    assert_eq!(std::fs::read_to_string(path).unwrap(), "apt_upgrades_pending 3\n");
}

#[test]
fn promtool_accepts_metrics_and_alerts() {
    if !require_command(&["promtool", "--version"]) {
        return;
    }
    let script = r#""$0" metrics --demo split-brain | promtool check metrics 2>&1"#;
    let lint = String::from_utf8(Command::new("sh").args(["-c", script, HATUI]).output().unwrap().stdout).unwrap();
    assert!(lint.starts_with("ha_cluster_pacemaker_fail_count ") && lint.lines().count() == 1, "{lint}");
    let tests = concat!(env!("CARGO_MANIFEST_DIR"), "/monitoring/alerts.test.yml");
    let output = Command::new("promtool").args(["test", "rules", tests]).output().unwrap();
    assert!(output.status.success(), "{output:?}");
}

#[test]
fn manual_lists_each_metric_and_alert() {
    let table = hatui_ui::report::metrics::table();
    assert!(include_str!("../../docs/reference/metrics.md").contains(&format!("|---|\n{table}\n")), "{table}");
    let rules = include_str!("../../monitoring/alerts.yml");
    for name in regex::Regex::new("hatui_[a-z_]+").unwrap().find_iter(rules) {
        assert!(table.contains(&format!("`{}`", name.as_str())), "{name:?}");
    }
    for alert in rules.lines().filter_map(|line| line.trim().strip_prefix("- alert: ")) {
        let places =
            [include_str!("../../docs/reference/monitoring.md"), include_str!("../../monitoring/alerts.test.yml")];
        assert!(places.iter().all(|text| text.contains(alert)), "{alert}");
    }
}

/// More clusters hang than are read at a time. The last one is reached while they still do.
#[test]
fn clusters_that_hang_make_room_for_the_next() {
    if !hatui_test_harness::require_ssh() {
        return;
    }
    let home = Home::new("fleet");
    let (node, address) = silent_node();
    let text = (0..14).fold(String::new(), |mut text, number| {
        let _ = writeln!(text, "[cluster.c{number}]\nnodes = ['{address}']\nssh-options.ConnectTimeout = 600");
        text
    });
    let config = configure(&home, &format!("{text}[cluster.wrong]\nnodes = ['{address}']\nignore = ['nothing']"));
    std::thread::scope(|scope| {
        let run =
            scope.spawn(|| hatui(&home, &format!("status|--all|--json|--wait|120|--config|{}", config.display())));
        node.set_nonblocking(true).unwrap();
        let mut connections = Vec::new();
        wait_until("a login to each cluster", || {
            connections.extend(node.accept());
            connections.len() == 14
        });
        drop(connections);
        let output = run.join().unwrap();
        let clusters = output.json()["clusters"].as_array().unwrap().clone();
        assert_eq!((output.code, clusters.len()), (3, 15));
        assert!(clusters[0]["figures"]["nodes"].is_null());
        assert!(clusters[14]["headline"].as_str().unwrap().contains("no such finding"), "{}", clusters[14]);
    });
    assert_eq!(hatui(&home, &format!("-c|c1|status|--all|--config|{}", config.display())).code, 64);
}

#[test]
fn monitor_switches_to_another_cluster_and_obeys_its_entry() {
    let (home, (_node, address)) = (Home::new("switch"), silent_node());
    let text =
        format!("[cluster.first]\nnodes = ['{address}']\n[cluster.second]\nnodes = ['{address}']\nread-only = true");
    let (config, folder) = (configure(&home, &text), home.0.to_str().unwrap());
    let program = [HATUI, "--config", config.to_str().unwrap(), "-c", "first"];
    let mut terminal = Terminal::start(&program, 80, 24, &[("HOME", folder), ("XDG_STATE_HOME", folder)]);
    terminal.wait_for("first", 30);
    terminal.keys("Cj");
    terminal.wait_for(">  second", 30);
    terminal.deliberate_keys("\r");
    terminal.wait("the other cluster", Duration::from_secs(30), |screen| {
        screen.starts_with(" second") && screen.contains("READ-ONLY")
    });
    terminal.keys("q");
    assert_eq!(terminal.wait_for_exit(30), 0);
}
