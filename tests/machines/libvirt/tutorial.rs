//! The steps of the classic tutorial, each by its name. DRBD from git is in `module.rs`.

use super::{CLUSTER, Host, assert_success, parse_draft};

/// The files of the package `debian-installer-12-netboot-amd64`.
const INSTALLER: &str = "/usr/lib/debian-installer/images/12/amd64/text/debian-installer/amd64";

#[test]
#[ignore = "takes most of an hour"]
fn provisioning_covers_each_tutorial_step() {
    let host = Host::up("bookworm", "ready", CLUSTER);
    host.play(&[
        ("virt-install from an installer ISO, unattended", install),
        ("packages", |host| run_on_both_nodes(host, "dpkg --status pacemaker corosync drbd-utils")),
        ("virt-clone with an identity of its own", identities),
        ("corosync.conf with udpu", |host| run_on_both_nodes(host, "corosync-cfgtool -s | grep 'transport udpu'")),
        ("qemu-img create and attach-disk", |host| {
            run_on_both_nodes(host, "blockdev --getsize64 /dev/disk/by-id/virtio-store | grep -x 4294967296");
        }),
        ("store.res", |host| run_on_both_nodes(host, "drbdadm dump store | grep resource-and-stonith")),
        ("create-md, up, primary --force", |host| {
            run_on_both_nodes(host, "drbdadm dstate store | grep -x UpToDate/UpToDate");
        }),
        ("mkfs", |host| run_on_both_nodes(host, "wipefs /dev/disk/by-id/virtio-store | grep ext4")),
        ("mount", |host| drop(host.on(host.primary(), "findmnt --source /dev/drbd0 --mountpoint /srv/store"))),
        ("destroy", |host| {
            assert_success(host.provision(&["destroy", "--confirm", "my_cluster", "--delete-data", "store"]));
            host.assert_clean();
        }),
    ]);
}

fn run_on_both_nodes(host: &Host, command: &str) {
    for at in [0, 1] {
        host.on(at, command);
    }
}

fn install(host: &Host) {
    // The files are where Debian's own images have them.
    let files =
        [format!("install.amd/vmlinuz={INSTALLER}/linux"), format!("install.amd/initrd.gz={INSTALLER}/initrd.gz")];
    host.run(&[
        "genisoimage",
        "-quiet",
        "-J",
        "-r",
        "-o",
        "/root/debian-12.iso",
        "-graft-points",
        &files[0],
        &files[1],
    ]);
    let more = parse_draft(
        "corosync.transport = 'udpu'\n[machines]\nlibvirt = 'qemu:///system'\ninstaller = '/root/debian-12.iso'",
    );
    host.edit(|file| (file.corosync, file.machines) = (more.corosync, more.machines));
    let (code, text) = host.provision(&["apply", "--yes", "--no-proof"]);
    if code == 0 {
        return run_on_both_nodes(host, "test -s /var/log/installer/syslog");
    }
    // Some mirrors and proxies have no .udeb files. hatui must then stop at the question of the installer, and leave no machine.
    let log = host.run(&["cat", "/root/.local/state/hatui/provision/my_cluster.log"]);
    assert!(text.contains("the installer asks") && log.contains("Download installer components"), "{text}{log}");
    eprintln!(
        "skipped: the rest of the installation, because the mirror has no installer components; a cloud image is used"
    );
    assert_success(host.provision(&["destroy", "--confirm", "my_cluster"]));
    host.assert_clean();
    host.edit(|file| file.machines = parse_draft(CLUSTER).machines);
    host.build();
}

fn identities(host: &Host) {
    let files = "cat /etc/machine-id /etc/hostname /sys/class/net/e*/address /etc/ssh/ssh_host_*.pub";
    let [first, second] = [0, 1].map(|at| host.on(at, files));
    assert!(first.lines().count() >= 4 && first.lines().all(|line| !second.contains(line)), "{first}{second}");
}
