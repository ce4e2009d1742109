//! DRBD 9 with many nodes and volumes, diskless nodes, and ends that disagree.

use core::fmt::Write as _;

use hatui_model::model::{Cluster, DiskState, Equality, Feed, NodeName, Replication};

use super::{cluster, frame, hello};

/// The feed of node `me` of `nodes`, which has `volumes`. The last node is diskless on purpose.
fn feed(me: usize, nodes: usize, volumes: u32) -> Vec<u8> {
    let disk = |node: usize| if node == nodes { ("Diskless", "yes") } else { ("UpToDate", "no") };
    let mut lines = String::from("exists resource name:store role:Secondary suspended:no\n");
    let (own, client) = disk(me);
    for volume in 0..volumes {
        writeln!(lines, "exists device name:store volume:{volume} minor:{volume} disk:{own} client:{client} size:1024")
            .unwrap();
    }
    for peer in (1..=nodes).filter(|peer| *peer != me) {
        let (key, (disk, client)) = (format!("name:store peer-node-id:{peer} conn-name:n{peer:02}"), disk(peer));
        writeln!(lines, "exists connection {key} connection:Connected role:Secondary").unwrap();
        for volume in 0..volumes {
            let state = format!("replication:Established peer-disk:{disk} peer-client:{client} out-of-sync:0");
            writeln!(lines, "exists peer-device {key} volume:{volume} {state}").unwrap();
        }
    }
    lines.push_str("exists -\n");
    [hello(Feed::Drbd, &format!("n{me:02}")), frame("mode", "mode=poll", Some(b"")), lines.into_bytes()].concat()
}

/// The cluster as these nodes report it, with more lines from the first one.
fn mesh(reporting: &[usize], nodes: usize, volumes: u32, more: &str) -> Cluster {
    let names: Vec<String> = reporting.iter().map(|node| format!("n{node:02}")).collect();
    let mut feeds: Vec<Vec<u8>> = reporting.iter().map(|node| feed(*node, nodes, volumes)).collect();
    feeds[0].extend_from_slice(more.as_bytes());
    let outputs = names.iter().zip(feeds).map(|(name, bytes)| (name.as_str(), vec![(Feed::Drbd, bytes)]));
    cluster(&outputs.collect::<Vec<_>>())
}

#[test]
fn sixteen_node_mesh_is_complete_from_all_nodes_or_one() {
    let everyone: Vec<usize> = (1..=16).collect();
    for (reporting, pairs) in [(&everyone[..], 120), (&[3][..], 15), (&[16][..], 15)] {
        let cluster = mesh(reporting, 16, 16, "");
        let replica = &cluster.state().replicas[0];
        assert_eq!(replica.volumes.len(), 16);
        for volume in &replica.volumes {
            let counts = (volume.copies.len(), volume.wanted(), volume.up_to_date(), volume.pairs.len());
            assert_eq!(counts, (16, 15, 15, pairs), "{reporting:?}");
        }
        assert!(replica.is_in_sync() && replica.equality() == Equality::Equal);
        assert_eq!(cluster.state().longest_unequal(), None);
    }
}

#[test]
fn the_reports_of_both_ends_are_kept_where_they_differ() {
    let key = "name:store peer-node-id:2 conn-name:n02";
    let more =
        format!("change peer-device {key} volume:1 replication:SyncSource peer-disk:Inconsistent out-of-sync:512\n");
    let cluster = mesh(&[1, 2, 3], 3, 2, &more);
    let replica = &cluster.state().replicas[0];
    let volume = &replica.volumes[1];
    let pair = volume.pairs.iter().find(|pair| (pair.a.as_str(), pair.b.as_str()) == ("n01", "n02")).unwrap();
    let reports: Vec<_> = pair.reports().map(|(node, _, report)| (node.as_str(), report.replication.clone())).collect();
    assert_eq!(reports, [("n01", Some(Replication::SyncSource)), ("n02", Some(Replication::Established))]);
    // The report of the node itself counts.
    let copy = volume.copy(&NodeName::new("n02")).unwrap();
    assert_eq!((copy.disk.as_ref(), copy.self_reported), (Some(&DiskState::UpToDate), true));
    assert_eq!((pair.equality, volume.syncs.len()), (Equality::NotSeen, 1));
    let differing =
        replica.volumes.iter().flat_map(|volume| &volume.pairs).filter(|pair| pair.equality != Equality::Equal);
    // The tiebreaker has no copy, so that it is never equal, and does not count.
    assert_eq!(differing.filter(|pair| pair.b.as_str() != "n03").count(), 1);
}

#[test]
fn without_the_module_a_node_has_no_resource_and_its_copy_is_unknown() {
    let absent = [hello(Feed::Drbd, "n02"), frame("mode", "mode=absent", Some(b""))].concat();
    let lost = "change connection name:store peer-node-id:2 conn-name:n02 connection:Connecting role:Unknown\n\
        change peer-device name:store peer-node-id:2 conn-name:n02 volume:0 replication:Off peer-disk:DUnknown\n";
    let first = [feed(1, 3, 1), lost.as_bytes().to_vec()].concat();
    let cluster = cluster(&[("n01", vec![(Feed::Drbd, first)]), ("n02", vec![(Feed::Drbd, absent)])]);
    let replica = &cluster.state().replicas[0];
    let copy = replica.volumes[0].copy(&NodeName::new("n02")).unwrap();
    assert_eq!((copy.disk.as_ref(), copy.self_reported, replica.split()), (None, false, None));
    assert_eq!(cluster.state().longest_unequal().unwrap().0.as_str(), "store");
}
