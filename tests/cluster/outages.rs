//! `cluster stop`, `start` and `survive` with data: DRBD's real agent and tools, on the lab's stand-in for its kernel module.

mod site;

use hatui_test_harness::lab::{Kind, RECORDS_PAIR, RECORDS_PAIR_WITH_QDEVICE, RECORDS_TRIO};
use hatui_test_harness::wait_until;

use crate::own_lab::try_all;
use site::{FIRST, SECOND, Site, THIRD};

struct Outage {
    name: &'static str,
    lab: Kind,
    play: fn(&Site),
}

/// Part of each `cargo test`.
const USUAL: &[Outage] = &[
    Outage { name: "an abandoned survivor returns", lab: RECORDS_TRIO, play: abandoned_survivor },
    Outage { name: "a volume is mounted by hand", lab: RECORDS_PAIR, play: mounted_by_hand },
];

const FURTHER: &[Outage] = &[
    Outage { name: "a survivor without qnetd", lab: RECORDS_PAIR_WITH_QDEVICE, play: qnetd_is_down },
    Outage { name: "two survivors with one copy", lab: RECORDS_TRIO, play: two_survivors },
    Outage { name: "a survivor with the vote of qnetd", lab: RECORDS_PAIR_WITH_QDEVICE, play: qnetd_votes },
    Outage { name: "a survivor in standby", lab: RECORDS_PAIR, play: survivor_in_standby },
    Outage { name: "a survivor in maintenance-mode", lab: RECORDS_PAIR, play: survivor_in_maintenance },
    Outage { name: "a stop drops a ticket", lab: RECORDS_PAIR, play: ticket },
    Outage { name: "Pacemaker exits after its start", lab: RECORDS_PAIR, play: daemon_exits },
];

pub(super) fn some_end_well() {
    play(USUAL.iter().collect(), 1);
}

pub(super) fn all_end_well() {
    play(USUAL.iter().chain(FURTHER).collect(), 3);
}

fn play(outages: Vec<&Outage>, labs: usize) {
    try_all(outages, labs, |outage| outage.name.to_owned(), |outage| (outage.play)(&Site::new(outage.lab)));
}

/// The survivor has the highest `admin_epoch`, and a constraint for its own copy. But the others have served since it died.
fn abandoned_survivor(site: &Site) {
    site.lab.run(&["stack", "stop", FIRST]);
    assert_eq!(site.wait_for_service(), SECOND);
    site.lose_power(&[FIRST]);
    site.insist("cluster survive ha-node-1", &[SECOND, THIRD]).succeeds();
    site.write(FIRST, "abandoned");

    site.lose_power(&[SECOND, THIRD]);
    for unit in ["corosync", "pacemaker"] {
        for node in [SECOND, THIRD] {
            site.lab.run(&["stack", "start", node, unit]);
        }
    }
    site.write(site.wait_for_service(), "since");
    let newer = r#"<primitive id="newer" class="ocf" provider="pacemaker" type="Dummy"/>"#;
    site.shell(SECOND, &format!("cibadmin --create -o resources -X '{newer}'"));
    site.lab.run(&["settle"]);

    site.power_on(FIRST);
    let fencings = site.lab.fencings();
    site.insist("cluster start", &[FIRST]).refuses("the CIB of ha-node-1").says("cluster start ha-node-1");
    site.insist("cluster start ha-node-1", &[FIRST]).exits_with(&[1]).says("drbd resolve store --keep ha-node-2");
    site.lab.run(&["settle"]);
    assert_eq!(site.server(), Some(SECOND));
    site.shell(FIRST, "crm_resource -W -r newer; grep -q hatui-survived /var/lib/pacemaker/cib.set-aside/cib.xml");
    assert_eq!(site.records(SECOND), ["before", "since"]);
    assert_eq!(site.records(FIRST), ["before", "abandoned"]);
    assert_eq!(site.lab.fencings(), fencings);
}

/// The agent cannot demote a volume that is held open, and a failed stop gets the node fenced.
fn mounted_by_hand(site: &Site) {
    const REASON: &str = "store is Primary on ha-node-1 outside Pacemaker";
    site.stop().succeeds();
    site.shell(SECOND, "drbdadm up store");
    site.shell(FIRST, "drbdadm up store; drbdadm wait-connect store; drbdadm primary store");
    site.shell(FIRST, "mount -t tmpfs /dev/drbd0 /mnt");
    site.run("cluster start").refuses(REASON).says("drbdadm secondary store");
    site.stop().refuses(REASON);
    site.write(FIRST, "restored");

    site.shell(SECOND, "drbdadm down store");
    site.lab.run(&["power", "off", SECOND]);
    site.insist("cluster survive ha-node-1", &[SECOND]).refuses(REASON);
    site.write(FIRST, "alone");

    site.power_on(SECOND);
    site.shell(FIRST, "umount /mnt; drbdadm secondary store");
    site.run("cluster start").succeeds();
    wait_until("the resync", || site.records(SECOND) == site.records(FIRST));
    site.assert_whole(&["before", "restored", "alone"]);
    assert_eq!(site.lab.fencings(), 0);
}

fn qnetd_is_down(site: &Site) {
    site.lose_power(&[FIRST]);
    site.lab.run(&["qnetd", "off"]);
    survive_and_reunite(site, "cluster survive ha-node-1");
    site.lab.run(&["qnetd", "on"]);
    wait_for_three_votes(site);
}

fn qnetd_votes(site: &Site) {
    site.lose_power(&[FIRST]);
    survive_and_reunite(site, "cluster survive ha-node-1");
    wait_for_three_votes(site);
}

fn wait_for_three_votes(site: &Site) {
    for node in [FIRST, SECOND] {
        wait_until("one vote of each node, and one of the qdevice", || {
            let votes = site.shell(node, "corosync-quorumtool -s | tr -s ' '");
            ["Expected votes: 3", "Total votes: 3", "Quorum: 2"].iter().all(|line| votes.contains(line))
        });
    }
}

/// The two have quorum, but DRBD does not promote a copy that may be old.
fn two_survivors(site: &Site) {
    const SURVIVE: &str = "cluster survive ha-node-1 ha-node-3";
    site.lose_power(&[FIRST, THIRD]);
    site.plan("cluster start ha-node-1 ha-node-3").refuses("web would not run").says(SURVIVE);
    survive_and_reunite(site, SURVIVE);
}

/// The first node serves while the second is dead. Its return interrupts nothing.
fn survive_and_reunite(site: &Site, survive: &str) {
    site.insist(survive, &[SECOND]).succeeds().says("the copy of store on ha-node-1 is");
    assert_eq!(site.server(), Some(FIRST));
    site.write(FIRST, "survived");
    // The lab's file system forgets its files when it is unmounted.
    site.shell(FIRST, "touch /srv/store/uninterrupted");

    site.power_on(SECOND);
    let fencings = site.lab.fencings();
    site.run("cluster start").succeeds();
    site.assert_whole(&["before", "survived"]);
    site.shell(FIRST, "test -e /srv/store/uninterrupted");
    assert_eq!(site.lab.fencings(), fencings);
}

fn survivor_in_standby(site: &Site) {
    survive_despite(site, "crm_attribute -N ha-node-1", "standby");
}

fn survivor_in_maintenance(site: &Site) {
    survive_despite(site, "crm_attribute -t crm_config", "maintenance-mode");
}

/// Nothing is forced while an attribute keeps the services down, and the printed fix helps.
fn survive_despite(site: &Site, tool: &str, attribute: &str) {
    const STORED: &str = "drbdadm get-gi store; cat /var/lib/pacemaker/cib/cib.xml";
    site.shell(FIRST, &format!("{tool} -n {attribute} -v true"));
    site.wait_until_stored(FIRST, attribute);
    site.lab.run(&["settle"]);
    site.lose_power(&[FIRST]);

    let before = site.shell(FIRST, STORED);
    let fix = format!("env CIB_file=/var/lib/pacemaker/cib/cib.xml {tool} -n {attribute} -D");
    site.plan("cluster survive ha-node-1").refuses("web would not run").says(&fix);
    site.insist("cluster survive ha-node-1", &[SECOND]).refuses("web would not run");
    assert_eq!(site.shell(FIRST, STORED), before);

    site.shell(FIRST, &fix);
    site.insist("cluster survive ha-node-1", &[SECOND]).succeeds();
    assert_eq!(site.server(), Some(FIRST));
}

fn ticket(site: &Site) {
    let constraint = r#"<rsc_ticket id="web-site" rsc="web" ticket="site-a" loss-policy="stop"/>"#;
    site.shell(FIRST, "crm_ticket --ticket site-a --grant --force");
    site.shell(FIRST, &format!("cibadmin --create -o constraints -X '{constraint}'"));
    site.lab.run(&["settle"]);
    site.plan("cluster stop").says("the stop drops the ticket site-a");
    site.stop().succeeds();
    site.run("cluster start").exits_with(&[1]).says("web would not run").says("site-a");
    assert_eq!(site.server(), None);
}

/// `systemctl start` succeeds, since it does not wait for Pacemaker.
fn daemon_exits(site: &Site) {
    site.lose_power(&[FIRST, SECOND]);
    site.shell(SECOND, "sed -i '/^hacluster:/d' /etc/passwd");
    site.run("cluster start").exits_with(&[2]).says("hacluster");
}
