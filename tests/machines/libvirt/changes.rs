//! A running cluster is changed by its file, and at the end adopted as if someone else had made it.

use hatui_provision::draft::Draft;

use super::{CLUSTER, Host, KNOWN_HOSTS, THIRD, assert_passed, assert_success, parse_draft};

#[test]
#[ignore = "takes up to an hour"]
fn a_running_cluster_is_changed_and_adopted() {
    let host = Host::up("bookworm", "ready", &CLUSTER.replace("4 GiB", "400 MiB"));
    host.play(&[
        ("two nodes", build),
        ("a second service, a larger volume, a second link, other timeouts", enlarge),
        ("each service moves", |host| host.test_failover(&["test", "--only", "move", "--confirm", "my_cluster"], 2)),
        // Three emulated nodes with two services need more than two cores: fence agents time out.
        ("the second service is removed", remove_service),
        ("a third node, without the link", add_third_node),
        ("two nodes are fenced", fence),
        ("the node is removed", remove_node),
        ("a node gets another address", readdress),
        ("adopt", adopt),
    ]);
}

fn build(host: &Host) {
    host.build();
    host.on(host.primary(), "cd /srv/store && head -c 5M /dev/urandom >data && sha256sum data >sum && sync");
}

/// Applies a change whose plan contains `downtime`. The data stays. Returns whether `store` was mounted all the time.
fn change(host: &Host, downtime: &str, edit: impl FnOnce(&mut Draft)) -> bool {
    let mounts = || {
        let command = "cd /srv/store && sha256sum --check sum && dumpe2fs -h /dev/drbd0 | grep '^Mount count'";
        host.on(host.primary(), command)
    };
    let before = mounts();
    host.edit(edit);
    let text = assert_success(host.provision(&["apply", "--yes"]));
    assert!(text.contains(downtime), "{text}");
    let status = host.on(0, "crm_mon -1");
    assert!(!status.contains("Failed") && !status.contains("OFFLINE"), "{status}");
    mounts() == before
}

fn enlarge(host: &Host) {
    let links = ["10.0.1.1", "10.0.1.2"];
    for (at, link) in links.iter().enumerate() {
        host.add_address(at, link);
    }
    assert!(change(host, "note: no downtime", |file| {
        let more = parse_draft(
            "[[volume]]\nname = 'db'\nsize = '100 MiB'\nmount = '/srv/db'\n[[service]]\nvolume = 'db'\naddress = '192.168.122.231/24'",
        );
        file.volumes.splice(1.., more.volumes);
        file.services.splice(1.., more.services);
        (file.volumes[0].size, file.services[0].timeout) = (Some("480 MiB".to_owned()), Some(200));
        file.corosync.get_or_insert_default().token = Some(8000);
        file.nodes.iter_mut().zip(links).for_each(|(node, link)| node.link = Some(link.to_owned()));
    }));
    host.on(host.primary(), "test $(df -m --output=size /srv/store | tail -n 1) -gt 410");
    host.on(0, "corosync-cmapctl runtime.config.totem.token | grep -w 8000 && corosync-cfgtool -n | grep '10.0.1.2.* connected'");
    host.run(&["ping", "-c", "1", "192.168.122.231"]);
}

fn add_third_node(host: &Host) {
    assert!(change(host, "note: no downtime", |file| {
        file.nodes.iter_mut().for_each(|node| node.link = None);
        file.nodes.splice(2.., parse_draft(THIRD).nodes);
    }));
    for at in 0..3 {
        host.on(at, "corosync-quorumtool -s | grep 'Quorum: *2' && ! corosync-cfgtool -s | grep 10.0.1");
    }
    host.run(&["grep", "root@192.168.122.224", "/root/.config/hatui/clusters.toml"]);
}

fn fence(host: &Host) {
    let (code, text) = host.provision(&["test", "--only", "fence-secondary", "--confirm", "my_cluster"]);
    // While a third emulated node boots, Pacemaker can need minutes to start a fence device elsewhere. hatui must report it.
    let is_late = |line: &&str| line.contains("not as previewed: fence-ha-node-") && line.ends_with(" is stopped");
    let warnings: Vec<_> = text.lines().filter(|line| line.starts_with("warning: ")).collect();
    assert!(warnings.iter().all(is_late) && code == i32::from(!warnings.is_empty()), "exit {code}\n{text}");
    assert_passed(&text, 2);
}

fn remove_service(host: &Host) {
    assert!(change(host, "interrupts:  db and", |file| file.volumes[1].remove = true));
    host.on(1, "! cibadmin -Q -o configuration | grep '\"db' && wipefs /dev/disk/by-id/virtio-db | grep ext4");
}

fn remove_node(host: &Host) {
    assert!(change(host, "note: no downtime", |file| file.nodes[2].remove = true));
    host.on(1, "corosync-quorumtool -s | grep 'Quorum: *1' && ! (crm_node --list; cibadmin -Q -o configuration) | grep ha-node-3");
    host.run(&["sh", "-c", "! (virsh list --all; cat /root/.ssh/authorized_keys) | grep ha-node-3"]);
}

fn readdress(host: &Host) {
    host.add_address(1, "192.168.122.122");
    // hatui will write only the new address to its own file.
    host.run(&["sh", "-c", &format!("cat {KNOWN_HOSTS} >>/etc/ssh/ssh_known_hosts")]);
    change(host, "interrupts:  store down for", |file| {
        file.nodes.truncate(2);
        file.volumes.truncate(1);
        file.services.truncate(1);
        "192.168.122.122".clone_into(&mut file.nodes[1].address);
    });
    host.on(0, "corosync-cfgtool -n | grep '122.122.* connected' && drbdsetup show | grep 122.122 && drbdadm cstate store | grep Connected");
}

fn adopt(host: &Host) {
    // The mistakes of the classic tutorial, and one of an operator.
    for at in [0, 1] {
        host.on(at, "rm -f /etc/hatui/files /etc/hatui/cluster.json; sed -i '/two_node/d; /fencing/d' /etc/corosync/corosync.conf /etc/drbd.d/store.res");
    }
    host.on(0, "cibadmin --delete --xml-text '<rsc_order id=\"store-after-promote\"/>'");
    assert_eq!(host.provision(&["apply", "--yes"]).0, 2);
    let first = ["adopt", "adopted.toml", "-n", "root@192.168.122.220"];
    let (code, text) = host.provision(&first);
    assert!(code == 2 && text.contains("ha-node-2 was not read"), "{text}");
    let (code, text) = host.provision(&[&first[..], &["-n", "root@192.168.122.222"]].concat());
    assert_eq!(code, 1, "{text}");
    eprintln!("{text}");
    let critical: Vec<_> = text.lines().filter(|line| line.starts_with("critical: ")).collect();
    let expected = ["no order", "because of: drbd-unfenced, quorum-fragile"];
    assert!(critical.len() == 2 && critical.iter().zip(expected).all(|(line, part)| line.contains(part)));
    let fix =
        text.lines().find_map(|line| line.strip_prefix("  fix: ").filter(|fix| fix.contains("rsc_order"))).unwrap();
    host.on(0, &format!("{fix} && crm_resource -r store-ip -p ip -v 192.168.122.240 && crm_resource -r store-ip --meta -p target-role -v Stopped"));
    let (code, text) = host.provision(&["plan", "adopted.toml"]);
    assert!(code == 1 && !text.contains("no order") && text.contains("store-ip has target-role=Stopped"), "{text}");
    assert!(text.contains("drift: service address of store: 192.168.122.240/24 in the cluster"), "{text}");
    assert_eq!(host.provision(&["destroy", "adopted.toml", "--confirm", "my_cluster"]).0, 2);
}
