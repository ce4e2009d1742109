//! Tests of the votes, of the CIBs on the disks, and of fencing at a start.

use super::world::{Bench, NODE_1, NODE_2, NODE_3};
use crate::Sim;
use crate::truth::FencingTruth;

const MINUTE: u64 = 60_000;
const NOTE: &str = "cib-bootstrap-options-note";

impl Bench {
    fn with_qdevice() -> Self {
        let mut bench = Self::new("two-nodes", 1);
        let mut scenario = bench.sim.world.scenario.clone();
        scenario.two_node = false;
        scenario.qdevice = true;
        bench.sim = Sim::new(&scenario, 1, bench.now);
        bench
    }

    pub(crate) fn succeeds(&mut self, node: usize, command: &str) -> bool {
        let name = self.sim.world.name(node).to_owned();
        self.run(&name, &command.split(' ').collect::<Vec<_>>()).1.success()
    }

    fn boot_nodes(&mut self, nodes: &[usize]) {
        for node in nodes {
            self.sim.repair_node(*node);
            self.sim.world.power_on(*node);
        }
        self.wait(2 * MINUTE);
    }

    fn kill_nodes(&mut self, nodes: &[usize]) {
        for node in nodes {
            self.sim.kill_node(*node);
        }
        self.wait(MINUTE);
    }
}

#[test]
fn joiner_with_a_higher_admin_epoch_replaces_the_cib_unless_it_is_set_aside() {
    for is_set_aside in [false, true] {
        let mut bench = Bench::new("three-nodes", 1);
        bench.sim.world.scenario.starts_at_boot = false;
        bench.kill_nodes(&[NODE_3]);
        assert!(bench.succeeds(NODE_1, "crm_attribute -t crm_config -n note -v 1"));
        bench.boot_nodes(&[NODE_3]);
        let raise = "env CIB_file=/var/lib/pacemaker/cib/cib.xml cibadmin --modify --xml-text <cib\tadmin_epoch='7'/>";
        assert!(bench.succeeds(NODE_3, raise));
        assert!(!is_set_aside || bench.succeeds(NODE_3, "mv /var/lib/pacemaker/cib elsewhere"));
        assert!(bench.sim.is_configured(NODE_2, NOTE) && !bench.sim.is_configured(NODE_3, NOTE));
        assert!(bench.succeeds(NODE_3, "systemctl start pacemaker"));
        bench.wait(MINUTE);
        assert_eq!([NODE_2, NODE_3].map(|node| bench.sim.is_configured(node, NOTE)), [is_set_aside; 2]);
    }
}

#[test]
fn lowered_expected_votes_rise_with_each_join() {
    let mut bench = Bench::new("three-nodes", 1);
    bench.kill_nodes(&[NODE_2, NODE_3]);
    assert!(!bench.sim.node_truth(NODE_1).has_quorum);
    assert!(bench.succeeds(NODE_1, "corosync-quorumtool -e 1") && bench.sim.node_truth(NODE_1).has_quorum);
    assert!(!bench.succeeds(NODE_1, "corosync-quorumtool -e 3"));
    bench.wait(MINUTE);
    bench.boot_nodes(&[NODE_2]);
    assert!(bench.run("ha-node-2", &["corosync-quorumtool", "-s"]).0.contains("Expected votes:   2"));
    bench.kill_nodes(&[NODE_2]);
    assert!(!bench.sim.node_truth(NODE_1).has_quorum);
}

#[test]
fn without_qnetd_lower_expected_votes_alone_give_no_quorum() {
    let mut bench = Bench::with_qdevice();
    bench.kill_nodes(&[NODE_1]);
    assert!(bench.sim.node_truth(NODE_2).has_quorum && !bench.succeeds(NODE_2, "corosync-quorumtool -e 1"));
    bench.sim.set_qnetd(false);
    bench.wait(MINUTE);
    assert!(bench.succeeds(NODE_2, "corosync-quorumtool -e 1") && !bench.sim.node_truth(NODE_2).has_quorum);
    assert!(bench.succeeds(NODE_2, "corosync-quorumtool -v 2") && bench.sim.node_truth(NODE_2).has_quorum);
    assert!(!bench.succeeds(NODE_2, "corosync-quorumtool -v 1"));
    assert!(bench.succeeds(NODE_2, "corosync-cfgtool -R") && !bench.sim.node_truth(NODE_2).has_quorum);
    assert!(bench.succeeds(NODE_2, "corosync-cmapctl -s quorum.device.votes u32 0"));
    assert!(bench.succeeds(NODE_2, "corosync-quorumtool -e 1") && bench.sim.node_truth(NODE_2).has_quorum);
    assert!(bench.succeeds(NODE_2, "corosync-cmapctl -s quorum.cancel_wait_for_all u8 1"));
    assert!(!bench.sim.node_truth(NODE_2).has_quorum);
}

#[test]
fn first_quorum_fences_an_unseen_node_and_a_dead_one_stays_off() {
    let mut bench = Bench::new("three-nodes", 1);
    bench.kill_nodes(&[NODE_1, NODE_2, NODE_3]);
    bench.boot_nodes(&[NODE_1, NODE_2]);
    assert_eq!(bench.sim.fencings(), [FencingTruth { target: NODE_3, was_powered: false }]);
    assert!(!bench.sim.node_truth(NODE_3).is_powered);
}

#[test]
fn sbd_fences_where_the_device_fails_and_powers_nothing_on() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.sim.world.scenario.sbd = true;
    bench.sim.world.fence_broken.insert(NODE_1);
    bench.sim.world.power_off(NODE_1);
    bench.wait(2 * MINUTE);
    assert!(bench.sim.node_truth(NODE_2).serves.contains(&"web-app".to_owned()));
    assert!(!bench.sim.node_truth(NODE_1).is_powered);
}
