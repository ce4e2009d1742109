//! Machines as a site has them: files on a partition, LVM, two links, a qdevice, and SBD behind IPMI.

use super::{CLUSTER, Host, NODES, THIRD, assert_success, parse_draft};

#[test]
#[ignore = "takes half an hour"]
fn filesystem_is_imported_and_second_fencing_level_works() {
    let host = Host::up("bookworm", "ready", &(CLUSTER.replace("4 GiB", "400 MiB") + THIRD));
    host.play(&[
        ("three machines", Host::with_machines),
        ("their disks and links", prepare),
        ("a file system without room is refused", refused),
        ("import", import),
        ("a changed password is tested", password),
        ("SBD fences the Primary, whose BMC fails", second_level),
        ("destroy", destroy),
    ]);
}

fn prepare(host: &Host) {
    host.run(&["virsh", "vol-create-as", "default", "shared", "16M", "--format", "raw"]);
    let links = ["10.0.1.1", "10.0.1.2"];
    for (at, link) in links.iter().enumerate() {
        host.add_address(at, link);
        let disk = "/var/lib/libvirt/images/shared";
        host.run(&[
            "virsh",
            "attach-disk",
            NODES[at].0,
            disk,
            "vdc",
            "--subdriver",
            "raw",
            "--serial",
            "shared",
            "--mode",
            "shareable",
            "--persistent",
        ]);
    }
    host.on(
        0,
        "apt-get -q update && apt-get -qy install lvm2 && vgcreate data /dev/vdb && lvcreate -n store -L 350m data",
    );
    host.on(1, "echo ,330M | sfdisk /dev/vdb && udevadm settle && mkdir /tmp/old && cd /tmp/old && head -c 5M /dev/urandom >data && sha256sum data >sum && mkfs.ext4 -d . /dev/vdb1");
    host.edit(|file| {
        for ((node, link), disk) in file.nodes.iter_mut().zip(links).zip(["/dev/data/store", "/dev/vdb1"]) {
            (node.link, node.disk) = (Some(link.to_owned()), Some(disk.to_owned()));
        }
        let more = parse_draft("corosync.qdevice = '192.168.122.224'\nsbd.devices = ['/dev/disk/by-id/virtio-shared']\nsbd.softdog = true\n[[service]]\naddress = '192.168.122.230/24'");
        (file.corosync, file.sbd, file.services, file.volumes[0].filesystem) = (more.corosync, more.sbd, more.services, None);
    });
}

const IMPORT: &str = "ha-node-2:/dev/vdb1:ext4";

fn refused(host: &Host) {
    let (code, text) = host.provision(&["plan"]);
    assert!(code == 2 && text.contains(&format!("--import {IMPORT}")), "{text}");
    let (code, text) = host.provision(&["plan", "--import", IMPORT]);
    assert!(code == 2 && text.contains("leaves no room"), "{text}");
    let fix = text.lines().find_map(|line| line.split_once(", or: ")).unwrap().1;
    host.on(1, &fix.replace("-f", "-fp"));
}

fn import(host: &Host) {
    assert_success(host.provision(&["apply", "--yes", "--no-proof", "--import", IMPORT]));
    assert_success(host.provision(&["plan"]));
    host.on(0, "corosync-quorumtool -s | grep 'Total votes: *3' && corosync-cfgtool -n | grep '10.0.1.2.* connected'");
}

fn password(host: &Host) {
    host.run(&["sh", "-c", "echo wrong >/root/ipmi"]);
    let (code, text) = host.provision(&["apply", "--yes"]);
    assert!(code == 2 && text.contains("failed: ha-node-"), "{text}");
    host.on(0, "grep -x ipmi-secret /etc/hatui/fence-ha-node-2.password");
    host.run(&["sh", "-c", "echo ipmi-secret >/root/ipmi"]);
    assert_success(host.provision(&["apply", "--yes"]));
}

fn second_level(host: &Host) {
    let (old, bmc) = (host.primary(), "/run/bmc-refuses");
    host.verify_devices();
    host.run(&["touch", bmc]);
    host.test_failover(&["test", "--only", "fence-primary", "--confirm", "my_cluster"], 1);
    host.on(1 - old, "cd /srv/store && sha256sum --check sum && grep -a 'using fence-ha-node-.-sbd returned 0' /var/log/pacemaker/pacemaker.log");
}

fn destroy(host: &Host) {
    assert_success(host.provision(&["destroy", "--confirm", "my_cluster"]));
    for (_, address) in NODES {
        assert_eq!(
            host.run(&[
                "ssh",
                address,
                "ls -d /etc/hatui/[!f]* /etc/corosync/qdevice/net/nssdb; pgrep -x 'sbd|corosync'; true"
            ]),
            ""
        );
    }
}
