//! `check`, `metrics` and `status --all` beside the real Icinga 2, Prometheus and `ha_cluster_exporter`.
//! Their ports are in the namespaces of the lab.

use std::collections::{BTreeMap, BTreeSet};
use std::process::{Child, Command, Stdio};

use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::wait_until;

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");
const SHIPPED: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/monitoring");
const ALL_NODES: &str = "ha-node-1,ha-node-2,ha-node-3";

/// A program in the network of the lab, until this is dropped.
struct Daemon(Child);

impl Daemon {
    fn start(lab: &Lab, script: &str) -> Self {
        let script = format!("cd \"$0\" && export HOME=$PWD XDG_STATE_HOME=$PWD/state && exec {script} 2>>daemons.log");
        Self(lab.start(&["enter", "sh", "-c", &script, lab.home().to_str().unwrap()], Stdio::null()))
    }
}

impl Drop for Daemon {
    fn drop(&mut self) {
        let _ = hatui_test_harness::kill_command().arg(self.0.id().to_string()).status();
        let _ = self.0.wait();
    }
}

/// A name, and labels without those that only hatui has.
type Series = (String, BTreeSet<String>);

/// The series of the exporter's names that the first node reports.
fn samples(text: &str) -> BTreeMap<Series, f64> {
    let label = regex::Regex::new(r#"[a-z_]+="[^"]*""#).unwrap();
    let is_of_first = |line: &&str| !line.contains("reporter=") || line.contains(r#"reporter="ha-node-1""#);
    let sample = |line: &str| {
        let labels = label.find_iter(line).map(|found| found.as_str().to_owned());
        let common = labels.filter(|one| !one.starts_with("cluster=") && !one.starts_with("reporter="));
        let name = line.split(['{', ' ']).next().unwrap().to_owned();
        ((name, common.collect()), line.rsplit(' ').next().unwrap().parse().unwrap())
    };
    text.lines().filter_map(|line| line.strip_prefix("ha_cluster_")).filter(is_of_first).map(sample).collect()
}

pub(super) fn exporter_has_the_same_series(lab: &Lab) {
    let scrape = "ha_cluster_exporter --web.listen-address=127.0.0.1:9664 >/dev/null 2>&1 &
        curl -s --noproxy '*' --retry 30 --retry-delay 1 --retry-connrefused 127.0.0.1:9664/metrics; kill $!";
    let theirs = samples(&lab.run(&["exec", NODES[0], "sh", "-c", scrape]));
    let ours = samples(&lab.run_hatui(&["metrics", "-t", "60", "-n", ALL_NODES]).1);
    let mut compared = BTreeSet::new();
    for (series @ (name, _), value) in &theirs {
        let is_optional = name == "pacemaker_migration_threshold" || (name == "pacemaker_fail_count" && *value == 0.0);
        if !name.starts_with("scrape_") && (ours.contains_key(series) || !is_optional) {
            // Each node notes when it has written its own copy, and hatui can read another node than the exporter.
            let slack = if name == "pacemaker_config_last_change" { 5.0 } else { 0.0 };
            let own = ours.get(series);
            assert!(own.is_some_and(|own| (own - value).abs() <= slack), "{series:?}: {own:?}, not {value}");
            compared.insert(name);
        }
    }
    assert!(compared.len() >= 10, "{compared:?}");
}

pub(super) fn all_clusters_are_listed_worst_first(lab: &Lab) {
    let entry = |name: &str, more: &str| format!("[cluster.{name}]\nnodes = '{ALL_NODES}'\n{more}\n");
    let entries = [
        entry("accepted", "ignore = ['node-standby:ha-node-3']"),
        entry("degraded", ""),
        entry("unreachable", "ssh-options.ProxyJump = '127.0.0.1:1'"),
    ];
    let path = lab.home().join("fleet.toml");
    std::fs::write(&path, entries.concat()).unwrap();
    let standby = |value| {
        lab.run(&["exec", NODES[0], "crm_standby", "-N", NODES[2], "-v", value]);
        lab.run(&["settle"]);
    };
    standby("on");
    let (code, text) = lab.run_hatui(&["status", "--all", "--wait", "60", "--config", path.to_str().unwrap()]);
    standby("off");
    let rows: Vec<Vec<_>> = text.lines().map(|line| line.split_whitespace().take(2).collect()).collect();
    assert_eq!(rows, [["unreachable", "UNKNOWN"], ["degraded", "DEGRADED"], ["accepted", "HEALTHY"]], "{text}");
    assert!(code == 3 && text.contains("1 finding ignored"), "exit {code}\n{text}");
}

fn start_prometheus(lab: &Lab) -> [Daemon; 3] {
    let config = format!(
        "global: {{scrape_interval: 2s, evaluation_interval: 2s}}\nrule_files: [{SHIPPED}/alerts.yml]\n\
         scrape_configs: [{{job_name: node, static_configs: [{{targets: ['127.0.0.1:9100']}}]}}]\n"
    );
    std::fs::write(lab.home().join("prometheus.yml"), config).unwrap();
    [
        &format!("{HATUI} metrics --ssh-config {} -n {ALL_NODES} --interval 1 --file lab.prom", lab.ssh_config()),
        "prometheus-node-exporter --web.listen-address=127.0.0.1:9100 --collector.disable-defaults \
         --collector.textfile --collector.textfile.directory=.",
        "prometheus --web.listen-address=127.0.0.1:9090 --config.file=prometheus.yml --storage.tsdb.path=series",
    ]
    .map(|script| Daemon::start(lab, script))
}

/// Whether a query of Prometheus has a result.
fn has_series(lab: &Lab, query: &str) -> bool {
    let output = lab.output(&["enter", "promtool", "query", "instant", "http://127.0.0.1:9090", query]);
    String::from_utf8_lossy(&output.stdout).contains("=>")
}

pub(super) fn power_cut_fires_an_alert(lab: &Lab) {
    let _daemons = start_prometheus(lab);
    wait_until("the answer in Prometheus", || has_series(lab, r#"hatui_service_can_fail_over{service="web"} == 1"#));
    assert!(!has_series(lab, r#"ALERTS{alertname="ClusterNodeLost"}"#));
    let node = super::placement::Placement::settled(lab).active_node("web-app").to_owned();
    lab.run(&["fence-fault", &node, "noboot"]);
    lab.run(&["power", "off", &node]);
    let alert = format!(r#"ALERTS{{alertname="ClusterNodeLost", alertstate="firing", subject="{node}"}}"#);
    wait_until("the alert", || has_series(lab, &alert));
    wait_until("the downtime", || has_series(lab, r#"hatui_last_downtime_seconds{bound="upper"} > 1"#));
    let result = result_in_icinga(lab);
    assert!(result.starts_with("WARNING\tnodes_online=2;;;0;3 quorum=1;") && result.contains(&node), "{result}");
    lab.run(&["fence-fault", &node, "ok"]);
}

/// The state, the performance data and the text that Icinga 2 takes from one check.
fn result_in_icinga(lab: &Lab) -> String {
    let (home, ssh_config) = (lab.home(), lab.ssh_config());
    let config = format!(
        r#"include "{SHIPPED}/icinga2.conf"
        object CheckerComponent "checker" {{ }}
        object PerfdataWriter "results" {{
          service_temp_path = "{0}/results"; service_perfdata_path = "{0}/result"; rotation_interval = 1s
          host_temp_path = "{0}/hosts"; host_perfdata_path = "{0}/host"
          service_format_template = "$service.state$\t$service.perfdata$\t$service.output$"
        }}
        object Host "lab" {{ check_command = "hatui"; enable_active_checks = false }}
        object Service "cluster" {{
          host_name = "lab"; check_command = "hatui"; check_interval = 3s
          vars += {{ hatui_program = "{HATUI}", hatui_nodes = {NODES:?}, hatui_ssh_config = "{ssh_config}" }}
        }}"#,
        home.display()
    );
    std::fs::write(home.join("icinga2.conf"), config).unwrap();
    let folders =
        ["Data", "Log", "Cache", "Spool", "InitRun", "Zones"].map(|name| format!("-D{name}Dir=$PWD")).join(" ");
    let _icinga = Daemon::start(
        lab,
        &format!("icinga2 daemon -c icinga2.conf -DRunAsUser=root -DRunAsGroup=root {folders} >icinga2.log"),
    );
    let results = || Command::new("sh").args(["-c", "cat result.*"]).current_dir(&home).output().unwrap().stdout;
    wait_until("a result in Icinga", || !results().is_empty());
    String::from_utf8(results()).unwrap()
}
