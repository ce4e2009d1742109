//! The inputs of the classic tutorial, typed into the wizard: Ubuntu 24.10 from its ISO, and DRBD from git.

use std::time::{Duration, Instant};

use hatui_test_harness::terminal::Terminal;

use super::{Host, NODES, host_script, ubuntu_iso};

pub(super) const REVIEW: &str = "Type yes to start";
const NEW_PLAN: &str = "this is the new plan";
pub(super) const TESTING: &str = "Testing the failover";
pub(super) const DONE: &str = "open the monitor";

/// What the wizard shows when it cannot continue.
const FAILURES: [&str; 4] = ["Build stopped", "Run stopped", "Solve what is refused", "failover test failed"];

#[test]
#[ignore = "takes a quarter of an hour"]
fn wizard_builds_a_cluster_from_an_ended_release_with_drbd_from_git() {
    Host::up("bookworm", "ready", "").play(&[("servers", start_servers), ("build", build), ("result", check_result)]);
}

/// The part that needs no machine.
#[test]
#[ignore = "builds an ISO"]
fn first_plan_of_the_wizard_names_the_ended_release_and_the_build() {
    Host::up("bookworm", "ready", "").play(&[("servers", start_servers), ("questions", |host| drop(answer(host)))]);
}

fn start_servers(host: &Host) {
    let mut command = std::process::Command::new(host_script().with_file_name("ubuntu-mirror"));
    assert!(command.arg(&host.directory).arg(ubuntu_iso("24.10")).status().unwrap().success());
}

/// Answers the questions, and returns the wizard at its plan.
fn answer(host: &Host) -> Terminal {
    let _ = std::fs::remove_file(host.file());
    let mut wizard = host.open(&["provision"]);
    for (question, keys) in [
        ("Where will the cluster run?", "n\r"),
        ("Which machines?", ""),
        ("Space list", " ubuntu-24.10\r\r"),
        ("Which name and network?", "\r"),
        ("Where is the data?", "400 MiB\t\t\t git\r\t8.4.99\thttp://linbit.test/drbd\t"),
        ("spaas.drbd.io", "y\r"),
        ("What will the cluster run?", "o\t192.168.122.230/24\r"),
    ] {
        wizard.wait_for(question, 120);
        wizard.keys(keys);
    }
    follow(&wizard, &[REVIEW], Duration::from_mins(2));
    for text in ["Ubuntu 24.10 has ended", "24.04 LTS", "DRBD 8.4.99, built from source", "with the failover test"] {
        wizard.wait_for(text, 10);
    }
    wizard
}

/// Waits for one of the texts, and prints the screen every minute.
pub(super) fn follow(wizard: &Terminal, texts: &[&str], limit: Duration) {
    let start = Instant::now();
    let mut next_print = Duration::from_mins(1);
    loop {
        let screen = wizard.screen();
        assert!(!FAILURES.iter().any(|text| screen.contains(text)) && start.elapsed() < limit, "waited for {texts:?}");
        let is_reached = texts.iter().any(|text| screen.contains(text));
        if is_reached || start.elapsed() > next_print {
            let lines: Vec<_> = screen.lines().filter(|line| line.contains(char::is_alphanumeric)).collect();
            eprintln!("after {} s:\n{}", start.elapsed().as_secs(), lines.join("\n"));
            next_print += Duration::from_mins(1);
        }
        if is_reached {
            return;
        }
        std::thread::sleep(Duration::from_millis(300));
    }
}

/// Builds the cluster. The failover test ends after its first part, the move: each other part waits for a boot.
fn build(host: &Host) {
    let mut wizard =
        if host.file().metadata().is_ok_and(|file| file.len() > 0) { host.open(&["provision"]) } else { answer(host) };
    follow(&wizard, &[REVIEW, "The cluster is as described"], Duration::from_mins(5));
    wizard.deliberate_keys("yes\r");
    follow(&wizard, &["Building the cluster", NEW_PLAN, DONE], Duration::from_mins(3));
    if wizard.screen().contains(NEW_PLAN) {
        wizard.deliberate_keys("yes\r");
    }
    follow(&wizard, &[TESTING, DONE], Duration::from_mins(45));
    // A build that was resumed does not start the test by itself.
    if wizard.screen().contains(DONE) {
        wizard.keys("t");
        wizard.wait_for("to start", 60);
        wizard.deliberate_keys("my_cluster\r");
    }
    follow(&wizard, &["move the service to ha-node"], Duration::from_mins(10));
    wizard.keys("\x03");
    follow(&wizard, &[DONE], Duration::from_mins(10));
    wizard.wait("the downtime of the move", Duration::from_secs(10), |screen| {
        screen.lines().any(|line| line.contains("move the service") && line.contains("down "))
    });
    wizard.deliberate_keys("q");
    assert_eq!(wizard.wait_for_exit(60), 0);
}

fn check_result(host: &Host) {
    let requests = std::fs::read_to_string(host.directory.join("servers.log")).unwrap();
    assert!(requests.contains("404 archive.ubuntu.com/ubuntu/dists/oracular/"), "{requests}");
    for (index, (_, address)) in NODES.iter().enumerate().take(2) {
        for file in ["old-releases.ubuntu.com/ubuntu/pool/fence-agents-virsh", "linbit.test/compat.patch"] {
            assert!(requests.contains(&format!("{address} 200 {file}")), "{file}: {requests}");
        }
        assert_eq!(host.on(index, "cat /sys/module/drbd/version; drbdadm dstate store"), "8.4.99\nUpToDate/UpToDate\n");
    }
    let restart = "systemctl restart systemd-networkd && /lib/systemd/systemd-networkd-wait-online";
    host.on(host.primary(), &format!("findmnt /srv/store && {restart} && ip address | grep 192.168.122.230/"));
}
