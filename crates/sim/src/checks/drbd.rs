//! Tests of DRBD in outages: its handlers, its quorum, its agent, and the data on the copies.

use super::world::{Bench, NODE_1, NODE_2, NODE_3};
use crate::{CopyTruth, Scenario, Sim};

/// The volumes of the scenario `outage`.
const STORE: usize = 0;
const FILES: usize = 1;

fn name(node: usize) -> String {
    format!("ha-node-{}", node + 1)
}

fn outage() -> Bench {
    Bench::new("outage", 1)
}

fn two_nodes(fencing: &str, version: u8) -> Bench {
    let nodes = include_str!("../scenarios/two-nodes.toml");
    let text = format!("starts_at_boot = false\ndrbd_84 = {}\n{nodes}fencing = \"{fencing}\"\n", version == 8);
    let mut bench = Bench::new("two-nodes", 1);
    bench.sim = Sim::new(&Scenario::from_toml(&text).unwrap(), 1, bench.now);
    bench
}

impl Bench {
    fn copy(&self, volume: usize, node: usize) -> CopyTruth {
        self.sim.copies(volume).remove(node)
    }

    fn primary(&self, volume: usize) -> usize {
        self.sim.copies(volume).iter().find(|copy| copy.is_primary).unwrap().node
    }

    fn has_handler_constraint(&mut self, node: usize) -> bool {
        self.run(&name(node), &["cibadmin", "-Q"]).0.contains("drbd-fence-by-handler-store-store-clone")
    }

    fn cycle_power(&mut self) {
        let nodes = 0..self.sim.nodes().len();
        nodes.clone().for_each(|node| self.sim.power_off(node));
        nodes.for_each(|node| self.sim.power_on(node));
        self.wait(30_000);
    }

    fn start_stacks(&mut self, nodes: &[usize]) {
        for node in nodes {
            self.sim.world.start_stack(*node);
        }
        self.wait(120_000);
    }

    fn assert_all_copies_have(&self, volume: usize, record: u64) {
        let copies = self.sim.copies(volume);
        assert!(copies.iter().all(|copy| copy.disk == "UpToDate" && copy.records.contains(&record)), "{copies:#?}");
    }
}

#[test]
fn handler_excludes_a_lost_peer_until_its_resync() {
    for version in [8, 9] {
        for lost in [NODE_1, NODE_2] {
            let mut bench = two_nodes("resource-and-stonith", version);
            let survivor = 1 - lost;
            bench.sim.power_off(lost);
            bench.wait(5000);
            assert_eq!(bench.sim.write_everywhere(), [], "no write before the fencing");
            bench.wait(40_000);
            let record = bench.sim.write(STORE, survivor).unwrap();
            assert!(bench.has_handler_constraint(survivor));
            assert!(bench.copy(STORE, lost).records.is_empty());
            bench.start_stacks(&[lost]);
            bench.assert_all_copies_have(STORE, record);
            assert!(!bench.has_handler_constraint(survivor));
        }
    }
}

#[test]
fn lone_disk_is_trusted_only_without_fencing_or_with_an_outdated_peer() {
    for (fencing, peer_left, disk) in [
        ("resource-and-stonith", false, "Consistent"),
        ("resource-and-stonith", true, "UpToDate"),
        ("dont-care", false, "UpToDate"),
    ] {
        let mut bench = two_nodes(fencing, 9);
        let primary = bench.primary(STORE);
        if peer_left {
            assert!(bench.succeeds(1 - primary, "drbdadm down store"));
        }
        bench.cycle_power();
        assert_eq!(bench.sim.mount_by_hand(STORE, primary), disk == "UpToDate");
        assert_eq!(bench.copy(STORE, primary).disk, disk);
    }
}

#[test]
fn copy_is_outdated_while_it_is_down() {
    let mut bench = two_nodes("dont-care", 9);
    bench.cycle_power();
    assert!(bench.succeeds(NODE_1, "drbdadm outdate store"));
    assert!(!bench.sim.mount_by_hand(STORE, NODE_1));
}

#[test]
fn forced_old_copy_is_a_split_brain_and_a_resync_overwrites_the_loser() {
    let mut bench = two_nodes("resource-and-stonith", 9);
    bench.sim.power_off(NODE_2);
    bench.wait(40_000);
    let lost = bench.sim.write(STORE, NODE_1).unwrap();
    bench.cycle_power();
    assert!(bench.succeeds(NODE_2, "drbdadm up store"));
    assert!(bench.succeeds(NODE_2, "drbdadm primary --force store"));
    assert!(bench.succeeds(NODE_1, "drbdadm up store"));
    bench.wait(3000);
    assert!(bench.copy(STORE, NODE_1).is_standalone);
    assert!(bench.copy(STORE, NODE_1).records.contains(&lost));
    assert!(bench.succeeds(NODE_1, "drbdadm connect --discard-my-data store"));
    assert!(bench.succeeds(NODE_2, "drbdadm connect store"));
    bench.wait(60_000);
    assert!(bench.copy(STORE, NODE_1).records.is_empty());
}

#[test]
fn crashed_secondary_of_drbd_9_has_the_flags_of_a_real_one() {
    let mut bench = two_nodes("resource-and-stonith", 9);
    let secondary = 1 - bench.primary(STORE);
    bench.cycle_power();
    let report = bench.run(&name(secondary), &["bash", "hatui-stored", "0123456789abcdef"]).0;
    assert!(report.contains("0000:1:1:1:0:0:0:0:1:0:1:0:1\n"), "{report}");
}

#[test]
fn all_data_returns_after_a_power_cut_also_to_a_blank_disk() {
    let mut bench = outage();
    let written = bench.sim.write_everywhere();
    assert_eq!(written.len(), 2);
    bench.cycle_power();
    bench.sim.blank_disks(NODE_2);
    bench.start_stacks(&[NODE_1, NODE_2, NODE_3]);
    for write in written {
        bench.assert_all_copies_have(write.volume, write.record);
    }
    assert_eq!(bench.sim.write_everywhere().len(), 2);
}

#[test]
fn without_a_dead_node_only_the_volume_with_quorum_starts() {
    let mut bench = outage();
    "KAbc".chars().for_each(|key| bench.fault(key));
    bench.wait(15_000);
    bench.start_stacks(&[NODE_2, NODE_3]);
    assert_eq!(bench.sim.write_everywhere().iter().map(|write| write.volume).collect::<Vec<_>>(), [FILES]);
    assert_eq!(bench.copy(STORE, NODE_2).disk, "Consistent");
}

#[test]
fn primary_vetoes_the_stop_of_its_last_peer_which_is_then_fenced() {
    let mut bench = outage();
    let primary = bench.primary(FILES);
    let peers: Vec<usize> = (0..3).filter(|node| *node != primary).collect();
    for peer in &peers {
        assert!(bench.sim.write(FILES, primary).is_some());
        assert!(bench.succeeds(primary, &format!("crm_standby -N {} -v on", name(*peer))));
        bench.wait(60_000);
    }
    assert_eq!(bench.sim.world.fencings.iter().map(|fencing| fencing.target).collect::<Vec<_>>(), [peers[1]]);
    assert_eq!(bench.sim.write(FILES, primary), None);
}

#[test]
fn minimum_redundancy_resists_force_until_the_edited_file_is_in_force() {
    let mut bench = outage();
    bench.cycle_power();
    assert!(bench.succeeds(NODE_3, "drbdadm up files"));
    bench.run("ha-node-3", &["sed", "-i", r"s/(.*);/off; # hatui-survive: was \1/", "/etc/drbd.d/files.res"]);
    assert!(!bench.succeeds(NODE_3, "drbdadm primary --force files"));
    assert!(bench.succeeds(NODE_3, "drbdadm adjust files"));
    assert!(bench.succeeds(NODE_3, "drbdadm primary files"));
}

#[test]
fn start_over_a_mount_by_hand_gets_the_node_fenced() {
    for (keys, fenced) in [("m", vec![NODE_1]), ("mu", vec![])] {
        let mut bench = outage();
        assert!(bench.succeeds(NODE_1, "crm_attribute -t crm_config -n stop-all-resources -v true"));
        bench.wait(30_000);
        bench.cycle_power();
        keys.chars().for_each(|key| bench.fault(key));
        bench.start_stacks(&[NODE_1, NODE_2, NODE_3]);
        assert_eq!(bench.sim.world.fencings.iter().map(|fencing| fencing.target).collect::<Vec<_>>(), fenced);
    }
}
