//! Drills on real clusters. An independent probe judges their figures.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use hatui_test_harness::lab::{self, Kind, Lab, NODES, POLL};
use serde_json::Value;

use crate::own_lab::{configure, hatui, shell, try_all, wait_until_idle};

/// Installs a web server as `/usr/sbin/site`.
const INSTALL_SITE: &str = r#"cat >/usr/sbin/site <<'END'
#!/usr/bin/perl
use IO::Socket::INET;
$SIG{PIPE} = 'IGNORE';
my $server = IO::Socket::INET->new(LocalPort => 80, Listen => 64, ReuseAddr => 1) or die;
while (my $client = $server->accept) { sysread $client, $_, 4096; print $client "HTTP/1.0 200 OK\r\n\r\n" }
END
chmod +x /usr/sbin/site"#;

const SITE: &str = r#"<primitive id="site" class="ocf" provider="heartbeat" type="anything"><instance_attributes id="site-a">
<nvpair id="site-b" name="binfile" value="/usr/sbin/site"/></instance_attributes></primitive>"#;

const ADDRESS: &str = r#"<primitive id="web-ip" class="ocf" provider="heartbeat" type="IPaddr2"><instance_attributes id="ip-a">
<nvpair id="ip-b" name="ip" value="10.77.0.100"/><nvpair id="ip-c" name="cidr_netmask" value="24"/></instance_attributes></primitive>"#;

/// Prints the time of each answer. It asks ten times a second, one request after the other, until its reader is gone.
const PROBE: &str = "
import socket, time
while True:
    try:
        with socket.create_connection(('10.77.0.100', 80), 0.2) as connection:
            connection.sendall(b'GET /\\r\\n\\r\\n')
            is_answered = bool(connection.recv(9))
    except OSError:
        is_answered = False
    print(time.time() if is_answered else '', flush=True)
    time.sleep(0.1)
";

#[derive(Clone, Copy)]
struct Cluster {
    name: &'static str,
    kind: Kind,
    /// The service, and the client.
    arguments: &'static [&'static str],
}

const WITH_DRBD: Cluster =
    Cluster { name: "drbd", kind: lab::RECORDS_PAIR, arguments: &["--client", "http://10.77.0.100/"] };
const THREE_NODES: Cluster =
    Cluster { name: "three-nodes", kind: lab::EMPTY_TRIO, arguments: &["--client", "10.77.0.100:80"] };
const PROMOTABLE: Cluster = Cluster {
    name: "promotable",
    kind: lab::NAMESPACES,
    arguments: &["store-clone", "--", "curl", "--fail", "--silent", "--noproxy", "*", "http://10.77.0.100/"],
};

impl Cluster {
    fn start(self) -> Lab {
        let lab = Lab::up(self.kind, env!("CARGO_BIN_EXE_hatui"));
        for node in lab.nodes {
            lab.run(&["exec", node, "sh", "-c", INSTALL_SITE]);
        }
        let address = if self.name == THREE_NODES.name { ADDRESS } else { "" };
        configure(
            &lab,
            &format!(
                r#"<configuration><resources><group id="web">{address}{SITE}</group></resources></configuration>"#
            ),
        );
        shell(&lab, "crm_attribute -t rsc_defaults -n resource-stickiness -v 100");
        if lab.nodes.len() == 2 {
            shell(&lab, "crm_resource -r fence-1 -p pcmk_delay_base -v 5s");
        }
        wait_until_idle(&lab, None);
        lab.expect_gaps();
        lab
    }
}

/// hatui with these arguments after `drill`, in the process of the child.
fn start_drill(lab: &Lab, arguments: &[&str]) -> Child {
    let (state, config, nodes) =
        (format!("XDG_STATE_HOME={}/state", lab.home().display()), lab.ssh_config(), lab.nodes.join(","));
    let program = ["enter", "env", &state, env!("CARGO_BIN_EXE_hatui"), "--ssh-config", &config, "-n", &nodes];
    lab.start(
        &[&program[..], &["drill", "--json", "--wait", "60", "--confirm", "hatui-lab"], arguments].concat(),
        Stdio::piped(),
    )
}

fn journal(lab: &Lab) -> Vec<Value> {
    let text = std::fs::read_to_string(lab.home().join("state/hatui/journal.jsonl")).unwrap_or_default();
    text.lines().filter_map(|line| serde_json::from_str(line).ok()).collect()
}

fn policies(lab: &Lab) -> String {
    lab.nodes
        .iter()
        .map(|node| String::from_utf8(lab.output(&["exec", node, "ip", "xfrm", "policy"]).stdout).unwrap())
        .collect()
}

fn configuration(lab: &Lab) -> String {
    shell(lab, "cibadmin -Q -o configuration")
}

fn wait(what: &str, seconds: u64, mut is_so: impl FnMut() -> bool) {
    let start = Instant::now();
    while !is_so() {
        assert!(start.elapsed() < Duration::from_secs(seconds), "waited {seconds} s for {what}");
        std::thread::sleep(POLL / 2);
    }
}

fn seconds_of(time: &Value) -> f64 {
    time.as_str().unwrap().parse::<jiff::Timestamp>().unwrap().as_duration().as_secs_f64()
}

/// Runs the faults, and compares each pause with the longest gap of the probe in its time.
fn run_whole(cluster: Cluster, only: &[&str], tolerance: f64) {
    let lab = cluster.start();
    let before = configuration(&lab);
    let mut probe = lab.start(&["enter", "python3", "-c", PROBE], Stdio::piped());
    let lines = BufReader::new(probe.stdout.take().unwrap()).lines();
    let answers = std::thread::spawn(move || lines.filter_map(|line| line.ok()?.parse().ok()).collect::<Vec<f64>>());
    let output =
        start_drill(&lab, &[&["--only", &only.join(",")], cluster.arguments].concat()).wait_with_output().unwrap();
    probe.kill().unwrap();
    probe.wait().unwrap();
    let (answers, report) = (answers.join().unwrap(), serde_json::from_slice::<Value>(&output.stdout).unwrap());
    assert_eq!((output.status.code(), report["state"].as_str()), (Some(0), Some("passed")), "{report:#}");

    let faults = report["faults"].as_array().unwrap();
    assert_eq!(faults.iter().map(|fault| fault["fault"].as_str().unwrap()).collect::<Vec<_>>(), only);
    let ends = faults.iter().skip(1).map(|fault| seconds_of(&fault["began"])).chain([f64::MAX]);
    for (fault, end) in faults.iter().zip(ends) {
        let gaps = answers.windows(2).filter(|pair| (seconds_of(&fault["began"])..end).contains(&pair[1]));
        let probed = gaps.map(|pair| pair[1] - pair[0]).fold(0.0, f64::max);
        let (name, pause) = (&fault["fault"], fault["client_pause_ms"].as_f64().unwrap() / 1000.0);
        eprintln!(
            "{} {name}: forecast {} ms, client {pause:.1} s, probe {probed:.1} s",
            cluster.name, fault["forecast_ms"]
        );
        assert!((pause - probed).abs() < tolerance, "probe: {probed} s\n{fault:#}");
    }
    assert_eq!((journal(&lab), policies(&lab), configuration(&lab)), (Vec::new(), String::new(), before));
}

const ALL_FAULTS: [&str; 7] = ["move", "fence-passive", "fence-active", "power", "corosync", "link", "split"];

/// Other labs run beside this one, and delay both clients.
pub(super) fn some_faults_are_measured() {
    run_whole(WITH_DRBD, &["fence-passive", "power", "split"], 3.0);
}

pub(super) fn all_faults_are_measured() {
    try_all(
        vec![WITH_DRBD, THREE_NODES, PROMOTABLE],
        1,
        |own| own.name.to_owned(),
        |own| run_whole(*own, &ALL_FAULTS, 1.0),
    );
}

pub(super) fn guards_refuse() {
    let lab = THREE_NODES.start();
    let active = shell(&lab, "crm_resource --locate -r web --quiet").trim().to_owned();
    let reasons = |report: &Value| report["not_tested"].to_string();

    // A dry run sends no request, and a command does not run before the confirmation.
    let (file, mark) = (lab.home().join("clusters.toml"), lab.home().join("has-run"));
    let preview = |client: &str| {
        std::fs::write(&file, format!("[cluster.lab]\nnodes = {:?}\n{client}\n", lab.nodes)).unwrap();
        lab.run_hatui(&[
            "drill",
            "--dry-run",
            "--only",
            "move",
            "--wait",
            "60",
            "-c",
            "lab",
            "--config",
            file.to_str().unwrap(),
        ])
        .1
    };
    let text = preview("client = '10.77.0.100:81'");
    assert!(text.contains("asks 10.77.0.100:81") && text.contains("MariaDB") && !text.contains("that fails"), "{text}");
    let text = preview(&format!("client-command = ['touch', '{}']", mark.display()));
    assert!(text.contains("runs touch") && !mark.exists(), "{text}");

    assert_eq!(lab.run_hatui(&["drill", "--dry-run", "-n", NODES[0], "--", "no-such-client"]).0, 64);

    // A policy of the owner is not replaced.
    let selector = "src 10.77.1.1N dst 10.77.1.1P proto udp dport 5405 dir out";
    let (own, peer) = (&active[8..], if active == NODES[0] { "2" } else { "1" });
    lab.run(&[
        "exec",
        &active,
        "sh",
        "-c",
        &format!("ip xfrm policy add {}", selector.replace('N', own).replace('P', peer)),
    ]);
    let before = policies(&lab);
    let (code, report) = hatui(&lab, &["drill", "--only", "link", "--confirm", "hatui-lab", "--wait", "60"]);
    assert!(code == 2 && reasons(&report).contains("an IPsec policy exists already"), "{report:#}");
    assert_eq!(policies(&lab), before);

    assert_eq!(lab.run_hatui(&["drill", "--read-only", "--confirm", "hatui-lab", "-n", NODES[0]]).0, 64);
    let users = lab.nodes.iter().map(|node| format!("{node}.sudoer")).collect::<Vec<_>>().join(",");
    let refused = lab.hatui_output(&lab.ssh_config(), &["drill", "--dry-run", "--sudo", "-n", &users, "--wait", "60"]);
    assert!(String::from_utf8_lossy(&refused.stderr).contains("a drill needs root"), "{refused:?}");

    for node in lab.nodes.iter().filter(|node| **node != active) {
        lab.run(&["exec", node, "rm", "/usr/sbin/site"]);
    }
    let (code, report) = hatui(&lab, &["drill", "--confirm", "hatui-lab", "--wait", "60"]);
    assert!(code == 2 && report["why"].as_str().unwrap().contains("/usr/sbin/site"), "{report:#}");
    assert_eq!(lab.fencings(), 0);
}

/// The moment at which hatui is killed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Moment {
    Journalled,
    Caused,
    /// The victim stays off.
    Fenced,
    Returning,
}

fn is_on(lab: &Lab, node: &str) -> bool {
    lab.output(&["exec", node, "true"]).status.success()
}

fn kill_during(&(fault, moment): &(&str, Moment)) {
    let lab = WITH_DRBD.start();
    let before = configuration(&lab);
    if fault == "split" {
        let timing = start_drill(&lab, &[&["--only", "fence-passive"], WITH_DRBD.arguments].concat());
        assert!(timing.wait_with_output().unwrap().status.success());
    }
    let timings = lab.fencings();
    for node in lab.nodes.iter().filter(|_| moment == Moment::Fenced) {
        lab.run(&["fence-fault", node, "noboot"]);
    }
    let mut drill = start_drill(&lab, &[&["--only", fault], WITH_DRBD.arguments].concat());
    let off = || lab.nodes.iter().copied().find(|node| !is_on(&lab, node));
    wait("the journal", 120, || !journal(&lab).is_empty());
    match moment {
        Moment::Journalled => {}
        Moment::Caused => wait("the fault", 60, || off().is_some() || !policies(&lab).is_empty()),
        Moment::Fenced | Moment::Returning => wait("a node without power", 60, || off().is_some()),
    }
    let survivor = *lab.nodes.iter().find(|node| Some(**node) != off()).unwrap();
    match moment {
        Moment::Fenced => wait("the fencing", 60, || lab.run(&["exec", survivor, "crm_mon", "-1"]).contains("OFFLINE")),
        Moment::Returning => wait("its boot", 90, || off().is_none()),
        Moment::Journalled | Moment::Caused => {}
    }
    drill.kill().unwrap();
    drill.wait().unwrap();

    let [entry] = &journal(&lab)[..] else { panic!("{:?}", journal(&lab)) };
    let named: BTreeSet<_> = entry["nodes_off"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
    assert!(off().is_none_or(|node| named.contains(node)), "{entry}");
    if let Some(node) = off().filter(|_| moment == Moment::Fenced) {
        lab.run(&["fence-fault", node, "ok"]);
        let (_, list) = hatui(&lab, &["undo", "--list"]);
        assert!(list.to_string().contains(&format!(r#""fence","{node}","on""#)), "{list:#}");
        let (code, result) = hatui(&lab, &["node", "fence", node, "on", "--yes", "--confirm", node]);
        assert!(code < 2, "{result:#}");
    }
    // A command that was already sent arrives within the first wait.
    for _ in 0..2 {
        wait("a whole cluster", 300, || {
            policies(&lab).is_empty() && hatui(&lab, &["cluster", "wait", "--timeout", "5"]).0 == 0
        });
        lab.run(&["settle"]);
        lab.wait_no_strays(Duration::from_secs(30));
    }
    assert!(
        lab.fencings() <= timings + 2 + usize::from(moment == Moment::Fenced),
        "at most a power cut, a fencing and a power-on"
    );
    let (code, report) = hatui(&lab, &["drill", "--only", "move", "--confirm", "hatui-lab", "--wait", "60"]);
    assert!(code == 2 && report.to_string().contains("drill --abandon"), "{report:#}");
    assert_eq!(hatui(&lab, &["drill", "--abandon", "--confirm", "hatui-lab"]).0, 0);
    assert_eq!(configuration(&lab), before);
}

pub(super) fn nothing_stays_after_a_kill() {
    let moments = [Moment::Journalled, Moment::Caused, Moment::Fenced, Moment::Returning];
    let cases = ["power", "split"].into_iter().flat_map(|fault| moments.map(|moment| (fault, moment)));
    try_all(cases.collect(), 3, |case| format!("{case:?}"), kill_during);
}
