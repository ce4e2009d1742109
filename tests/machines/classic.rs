//! The cluster of the classic tutorial, as it is written: udpu, nodes without names, no `two_node`, no fence device, and DRBD
//! mounted by hand. The findings lead from there to a cluster that fails over.

use std::time::Duration;

use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::screen::row_contains;
use hatui_test_harness::terminal::Terminal;

use super::{active_node, shell, until};

const COROSYNC: &str = "totem {
  version: 2
  cluster_name: my_cluster
  transport: udpu
}
nodelist {
  node {
    ring0_addr: 10.77.1.11
    nodeid: 1
  }
  node {
    ring0_addr: 10.77.1.12
    nodeid: 2
  }
}
quorum {
  provider: corosync_votequorum
}
logging {
  to_logfile: yes
  logfile: /var/log/corosync/corosync.log
  to_syslog: yes
}";

/// The parts of the lab's configuration that the operator adds later: their ids and sections.
const DEVICES: [(&str, &str); 2] = [("fence-1", "resources"), ("fence-2", "resources")];
const SERVICE: [(&str, &str); 4] = [
    ("store-clone", "resources"),
    ("web", "resources"),
    ("web-with-store", "constraints"),
    ("store-then-web", "constraints"),
];

const PATIENCE: Duration = Duration::from_mins(4);

pub(super) fn findings_lead_to_a_sound_cluster(lab: &Lab) {
    build_by_hand(lab);
    let terminal = lab.start_monitor();
    terminal.wait("all panes", PATIENCE, |screen| {
        let has_copies = screen.contains("ha-node-1 Primary") && screen.contains("2 of 2 copies UpToDate");
        let has_votes = screen.contains("votes 2  expected 2") && screen.contains("ha-node-1 ⇔ ha-node-2  connected");
        NODES[..2].iter().all(|node| row_contains(screen, node, "online")) && has_copies && has_votes
    });
    eprintln!("{}", terminal.screen());
    assert!(!terminal.screen().contains("failed"), "{}", terminal.screen());

    follow(&terminal, "no fence device", || add(lab, &DEVICES));
    follow(&terminal, "quorum at risk", || {
        on_each_node(lab, "sed -i '/provider:/a two_node: 1' /etc/corosync/corosync.conf");
        shell(lab, NODES[0], "corosync-cfgtool -R");
    });
    follow(&terminal, "outside Pacemaker", || {
        shell(lab, NODES[0], "umount /srv/store; drbdadm secondary store");
        add(lab, &SERVICE);
    });
    follow(&terminal, "fencing not configured", || {
        on_each_node(lab, "cp /root/store.res /etc/drbd.d; drbdadm adjust store");
    });
    terminal.wait("a failover", PATIENCE, |screen| screen.contains("HEALTHY") && screen.contains("spare: "));

    let lost = active_node(lab);
    let other = super::other_node(lab, lost);
    lab.run(&["fence-fault", lost, "noboot"]);
    lab.run(&["power", "off", lost]);
    until("the file on the other node", PATIENCE, || {
        lab.output(&["exec", other, "cat", "/srv/store/by-hand"]).stdout == b"written\n"
    });
}

/// Waits for a finding, does what its fix says, and waits until it is gone.
fn follow(terminal: &Terminal, finding: &str, fix: impl FnOnce()) {
    terminal.wait(finding, PATIENCE, |screen| findings(screen).contains(finding));
    fix();
    terminal.wait(&format!("the end of: {finding}"), PATIENCE, |screen| !findings(screen).contains(finding));
}

/// The last pane. The events above it keep the titles of findings that have ended.
fn findings(screen: &str) -> &str {
    screen.split_once("6 Findings").map_or("", |(_, pane)| pane)
}

fn on_each_node(lab: &Lab, commands: &str) {
    for node in lab.nodes {
        shell(lab, node, commands);
    }
}

/// Adds parts of the configuration in one change.
fn add(lab: &Lab, parts: &[(&str, &str)]) {
    let add_one = |(id, section): &(&str, &str)| {
        format!("CIB_file=/root/new.xml cibadmin --create -o {section} -x /root/{id}.xml")
    };
    let additions = parts.iter().map(add_one).collect::<Vec<_>>().join("; ");
    shell(
        lab,
        NODES[0],
        &format!("cibadmin -Q >/root/new.xml; {additions}; cibadmin --replace -o configuration -x /root/new.xml"),
    );
}

/// Takes the lab's cluster apart, and keeps its parts in /root.
fn build_by_hand(lab: &Lab) {
    for (id, _) in DEVICES.iter().chain(&SERVICE) {
        shell(lab, NODES[0], &format!("cibadmin -Q --xpath \"/cib/configuration/*/*[@id='{id}']\" >/root/{id}.xml"));
    }
    shell(lab, NODES[0], "crm_attribute -n stop-all-resources -v true; crm_resource --wait");
    on_each_node(lab, "systemctl stop pacemaker corosync; rm /var/lib/pacemaker/cib/*");
    on_each_node(lab, "cp /etc/drbd.d/store.res /root; sed -i '/fenc/d' /etc/drbd.d/store.res; drbdadm up store");
    shell(lab, NODES[0], "drbdadm wait-connect store");
    // DRBD's actions need no Pacemaker.
    let promote = [
        "run",
        "--yes",
        "--confirm",
        NODES[0],
        "-n",
        NODES[0],
        "-n",
        NODES[1],
        "--wait",
        "60",
        "drbd primary store ha-node-1",
    ];
    let (code, output) = lab.run_hatui(&promote);
    assert_eq!(code, 0, "{output}");
    shell(lab, NODES[0], "mkdir -p /srv/store; mount /dev/drbd0 /srv/store; echo written >/srv/store/by-hand; sync");
    on_each_node(lab, &format!("echo '{COROSYNC}' >/etc/corosync/corosync.conf; systemctl start corosync pacemaker"));
}
