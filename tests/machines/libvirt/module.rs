//! DRBD from a tarball and from git. The source is that of a small module that has only the name and the version.

use super::{CLUSTER, Host, NODES, host_script, parse_draft};

#[test]
#[ignore = "takes half an hour"]
fn a_module_from_git_is_loaded_also_after_a_kernel_update() {
    let host = Host::up("bookworm", "build", CLUSTER);
    host.play(&[
        ("two machines", Host::with_machines),
        ("DRBD from a tarball", build_release),
        ("DRBD from git with headers and coccinelle", build),
        ("a kernel update and a reboot", update),
    ]);
}

fn build_release(host: &Host) {
    host.run(&["rm", "-rf", "/root/source"]);
    host.run(&[host_script().with_file_name("drbd-sources").to_str().unwrap(), "/root/source"]);
    for (at, (_, address)) in NODES.iter().enumerate().take(2) {
        host.run(&["scp", "-qr", "/root/source", &format!("{address}:/srv/")]);
        host.on(at, "modprobe drbd");
    }
    let sum = host.run(&["sha256sum", "/root/source/drbd-9.98.0.tar.gz"]);
    let source =
        format!("[drbd]\nversion = '9.98.0'\ntarball = '/srv/source/drbd-9.98.0.tar.gz'\nsha256 = '{sum:.64}'");
    host.edit(|file| file.drbd = parse_draft(&source).drbd);
    host.apply_killed(|text| text.matches("load DRBD 9.98.0 …").count() == 2);
    let loaded = [0, 1].map(|at| host.on(at, "flock /run/hatui/lock modinfo -F version drbd"));
    assert_eq!(loaded, ["9.98.0\n"; 2]);
}

fn build(host: &Host) {
    host.edit(|file| file.drbd = parse_draft("[drbd]\nversion = '9.99.0'\ngit = '/srv/source/drbd'").drbd);
    // This module can replicate nothing.
    host.apply_killed(|text| {
        text.matches("load DRBD 9.99.0 …").count() == 2 && text.matches("start Corosync …").count() == 2
    });
    for at in [0, 1] {
        host.on(at, "grep -x 9.99.0 /sys/module/drbd/version && test -e /sys/module/drbd_transport_tcp");
    }
}

fn update(host: &Host) {
    // Any other kernel does: the image has the newest one.
    let other =
        "apt-cache pkgnames linux-headers-6.1.0- | grep 'cloud-amd64$' | grep -v $(uname -r) | sort -V | tail -n 1";
    let kernel = host.on(0, other).trim().replace("linux-headers-", "");
    let links = format!("ln -sf boot/vmlinuz-{kernel} /vmlinuz && ln -sf boot/initrd.img-{kernel} /initrd.img");
    host.on(0, &format!("apt-get -qy install linux-image-{kernel} linux-headers-{kernel} && {links} && sync"));
    host.run(&["virsh", "reset", NODES[0].0]);
    host.run(&["timeout", "600", "sh", "-c", "until ssh -o ConnectTimeout=20 192.168.122.220 true; do sleep 3; done"]);
    assert_eq!(host.on(0, "uname -r && modprobe drbd && cat /sys/module/drbd/version"), format!("{kernel}\n9.99.0\n"));
    // Pacemaker on the rebooted node may still be starting.
    let (code, text) = (0..5).map(|_| host.provision(&["plan"])).find(|(code, _)| *code != 3).unwrap();
    assert!(code == 1 && !text.contains("DRBD 9.99.0"), "{text}");
}
