//! Stop, start and survive with DRBD. No acknowledged record is lost, unless the plan has said so.

use std::process::{Child, Stdio};
use std::time::Duration;

use hatui_test_harness::lab::Lab;

use super::{active_node, other_node, shell, until};

const BOTH: &str = "ha-node-1,ha-node-2";

/// Prints each number when it is on the disks.
const WRITE: &str = "file=/srv/store/records; mountpoint -q /srv/store && touch $file && n=$(tail -n 1 $file) &&
    while n=$((n + 1)) && echo $n | dd of=$file oflag=append conv=nocreat,notrunc,fsync status=none; do echo $n; sleep 0.5; done";

struct Writer<'a> {
    lab: &'a Lab,
    process: Child,
}

impl<'a> Writer<'a> {
    fn start(lab: &'a Lab, node: &str) -> Self {
        let output = std::fs::File::create(lab.home().join("acknowledged")).unwrap();
        let writer = Self { lab, process: lab.start(&["exec", node, "sh", "-c", WRITE], Stdio::from(output)) };
        until("a record", Duration::from_mins(1), || writer.last() > 0);
        writer
    }

    fn last(&self) -> u32 {
        let text = std::fs::read_to_string(self.lab.home().join("acknowledged")).unwrap();
        text.lines().last().map_or(0, |line| line.parse().unwrap())
    }

    /// The last acknowledged record.
    fn end(mut self) -> u32 {
        self.process.kill().unwrap();
        self.process.wait().unwrap();
        self.last()
    }
}

fn stored_record(lab: &Lab, node: &str) -> u32 {
    shell(lab, node, "tail -n 1 /srv/store/records").trim().parse().unwrap()
}

pub(super) fn hatui(lab: &Lab, code: i32, words: &[&str]) -> String {
    let start = std::time::Instant::now();
    let (found, text) = lab.run_hatui(&[words, &["--wait", "60", "-n", BOTH]].concat());
    eprintln!("       {}: {:.0} s", words.join(" "), start.elapsed().as_secs_f32());
    assert_eq!(found, code, "{text}");
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Switches machines at the same time.
fn power(lab: &Lab, state: &str, nodes: &[&str]) {
    let switches: Vec<_> = nodes.iter().map(|node| lab.start(&["power", state, node], Stdio::null())).collect();
    for mut switch in switches {
        assert!(switch.wait().unwrap().success());
    }
}

/// Lets `cluster start` undo what `cluster survive` has set.
fn end_survival(lab: &Lab) {
    hatui(lab, 0, &["run", "--yes", "cluster start"]);
    let cib = shell(lab, lab.nodes[0], "cibadmin -Q -o configuration");
    assert!(!cib.contains("hatui-survived") && !cib.contains("-forced"), "{cib}");
    until("both copies UpToDate", Duration::from_mins(4), || {
        shell(lab, lab.nodes[0], "drbdadm dstate store || true") == "UpToDate/UpToDate\n"
    });
    lab.run(&["settle", "60"]);
}

pub(super) fn stop_power_off_start(lab: &Lab) {
    let writer = Writer::start(lab, active_node(lab));
    let text = hatui(lab, 0, &["run", "--yes", "--confirm", BOTH, "cluster stop"]);
    assert!(text.contains("the copies of store are equal") && text.contains("safe to power off"), "{text}");
    let acknowledged = writer.end();
    for node in lab.nodes {
        // The stack starts at boot, as on the machines of `hatui provision`.
        shell(lab, node, "drbdadm dstate store | grep -v Outdated; sync");
        assert_eq!(shell(lab, node, "systemctl is-enabled corosync pacemaker"), "enabled\nenabled\n");
    }
    power(lab, "off", lab.nodes);
    power(lab, "on", lab.nodes);
    hatui(lab, 0, &["run", "--yes", "cluster start"]);
    assert!(stored_record(lab, active_node(lab)) >= acknowledged);
    assert!(!std::fs::read_to_string(lab.directory.join("log/power.log")).unwrap().contains(": asked"));
}

/// Both nodes lose power at once. `was`: the last role of the survivor.
fn survive_and_return(lab: &Lab, survivor: &str, was: &str) {
    let (writer, dead) = (Writer::start(lab, active_node(lab)), other_node(lab, survivor));
    power(lab, "off", lab.nodes);
    let acknowledged = writer.end();
    power(lab, "on", &[survivor]);
    let preview = hatui(lab, 64, &["run", "--yes", "cluster survive", survivor]);
    assert!(preview.contains(&format!("is possibly old: it was {was}")), "{preview}");
    hatui(lab, 0, &["run", "--yes", "--confirm", dead, "--i-know-what-this-does", "cluster survive", survivor]);
    assert!(stored_record(lab, survivor) >= acknowledged);

    shell(lab, survivor, &format!("echo {} >>/srv/store/records; sync", acknowledged + 100));
    power(lab, "on", &[dead]);
    end_survival(lab);
    assert_eq!(stored_record(lab, active_node(lab)), acknowledged + 100);
}

pub(super) fn primary_survives(lab: &Lab) {
    survive_and_return(lab, active_node(lab), "Primary");
}

pub(super) fn secondary_survives(lab: &Lab) {
    survive_and_return(lab, other_node(lab, active_node(lab)), "Secondary");
}

/// The Primary runs longer. It returns with newer data, a newer CIB and its own constraint, and must not take the service.
pub(super) fn old_copy_survives(lab: &Lab) {
    let dead = active_node(lab);
    let survivor = other_node(lab, dead);
    lab.run(&["fence-fault", survivor, "noboot"]);
    power(lab, "off", &[survivor]);
    shell(
        lab,
        dead,
        "echo 7000 >>/srv/store/records; sync; cibadmin -M -X '<cib epoch=\"9000\"/>'
        crm_attribute -n cluster-recheck-interval -v 14min # only a change is written to the disk
        until grep -q 'epoch=\"9' /var/lib/pacemaker/cib/cib.xml; do sleep 1; done; sync",
    );
    power(lab, "off", &[dead]);
    lab.run(&["fence-fault", survivor, "ok"]);
    power(lab, "on", &[survivor]);
    let preview = hatui(lab, 0, &["plan", "cluster survive", survivor]);
    assert!(preview.contains(&format!("Lost: anything that {dead} may have written since")), "{preview}");
    hatui(lab, 0, &["run", "--yes", "--confirm", dead, "--i-know-what-this-does", "cluster survive", survivor]);
    shell(lab, survivor, "echo 8000 >>/srv/store/records; sync");

    power(lab, "on", &[dead]);
    until("the split brain", Duration::from_mins(4), || {
        !shell(lab, dead, "dmesg | grep Split-Brain || true").is_empty()
    });
    lab.run(&["settle", "60"]);
    assert_eq!(stored_record(lab, survivor), 8000);
    hatui(
        lab,
        0,
        &[
            "run",
            "--yes",
            "--confirm",
            dead,
            "--i-know-what-this-does",
            "drbd resolve store --no-snapshot --keep",
            survivor,
        ],
    );
    end_survival(lab);
    assert_eq!(stored_record(lab, active_node(lab)), 8000);

    let history = hatui(lab, 0, &["history"]);
    assert!(!history.contains("the disk of DRBD"), "{history}");
    for part in ["Cause: DRBD found a split brain", "the resync of DRBD", "without a shutdown"] {
        assert!(history.contains(part), "{part}: {history}");
    }
}
