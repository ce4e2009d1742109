//! A cluster that release 0.1.0 built is upgraded, and then meets a careless operator. `HATUI_RELEASED` is the program of that
//! release; `.ci/run --long mistakes` builds it.

use super::{CLUSTER, Host, NODES, assert_success};

const DESTROY: [&str; 5] = ["destroy", "--confirm", "my_cluster", "--delete-data", "store"];

#[test]
#[ignore = "takes half an hour"]
fn cluster_of_the_release_is_upgraded_and_survives_mistakes() {
    let host = Host::up("bookworm", "ready", &CLUSTER.replace("4 GiB", "400 MiB"));
    host.play(&[
        ("the release builds a cluster", build_with_the_release),
        ("read-only, and a second file", destroy_nothing),
        ("the upgrade", upgrade),
        ("a second file again", destroy_nothing),
        ("the disks get independent of the image", pull_the_image),
        ("a snapshot", take_a_snapshot),
        ("a mount point with files", mount_over_files),
        ("a second network card", add_second_card),
        ("the first card loses its carrier", lose_first_card),
        ("the test of the links", |host| {
            host.test_failover(&["test", "--only", "links", "--confirm", "my_cluster"], 2);
        }),
        ("a read-only file system", remount_read_only),
        ("destroy", destroy),
    ]);
}

/// Asserts that a command is refused. Returns what it prints.
fn refusal(host: &Host, args: &[&str], why: &str) -> String {
    let (code, text) = host.provision(args);
    assert!(matches!(code, 2 | 3 | 64) && text.contains(why), "exit {code}\n{text}");
    text
}

/// Runs the `virsh` commands in the fix lines of a text, as they are printed.
fn run_fixes(host: &Host, text: &str) {
    let fixes = text.lines().filter_map(|line| line.strip_prefix("  fix: "));
    let commands: Vec<_> = fixes.flat_map(|fix| fix.split("virsh ").skip(1)).collect();
    assert!(!commands.is_empty(), "{text}");
    for command in commands {
        let words = command.trim_end_matches("; ").split(' ');
        host.run(&["virsh"].into_iter().chain(words).collect::<Vec<_>>());
    }
}

/// Waits until a command succeeds on a node.
fn wait_on(host: &Host, at: usize, command: &str) {
    host.on(at, &format!("timeout 300 sh -c 'until {command}; do sleep 2; done'"));
}

/// Checks the data. Returns how often its file system was mounted.
fn mounts(host: &Host) -> String {
    host.on(host.primary(), "cd /srv/store && sha256sum --check sum && dumpe2fs -h /dev/drbd0 | grep '^Mount count'")
}

fn build_with_the_release(host: &Host) {
    let Ok(released) = std::env::var("HATUI_RELEASED") else {
        panic!("HATUI_RELEASED must name the program of release 0.1.0")
    };
    host.run(&[&released, "provision", "apply", "--yes", "--no-proof"]);
    host.on(host.primary(), "cd /srv/store && head -c 5M /dev/urandom >data && sha256sum data >sum && sync");
}

fn destroy_nothing(host: &Host) {
    refusal(host, &[&DESTROY[..], &["--read-only"]].concat(), "read-only");
    std::fs::write(host.directory.join("second.toml"), CLUSTER.replace("122.22", "122.12").replace(".230", ".130"))
        .unwrap();
    refusal(host, &[&DESTROY[..], &["second.toml"]].concat(), "192.168.122.120");
    mounts(host);
}

fn upgrade(host: &Host) {
    let before = mounts(host);
    let text = assert_success(host.provision(&["apply", "--yes"]));
    assert!(text.contains("destroys:    nothing") && text.contains("interrupts:  nothing"), "{text}");
    assert_success(host.provision(&["plan"]));
    assert_eq!(mounts(host), before);
    for at in [0, 1] {
        host.on(at, "drbdsetup show | grep cram-hmac-alg && drbdadm cstate store | grep Connected && grep '\"id\"' /etc/hatui/cluster.json");
    }
    let secret = host.on(0, "cat /etc/hatui/drbd-secret");
    let log = host.run(&["cat", "/root/.local/state/hatui/provision/my_cluster.log"]);
    assert!(secret.len() > 30 && !(text + &log).contains(secret.trim()));
}

fn pull_the_image(host: &Host) {
    let text = assert_success(host.provision(&["plan"]));
    assert!(text.contains("a new download would corrupt it"), "{text}");
    run_fixes(host, &text);
    let text = assert_success(host.provision(&["plan"]));
    assert!(!text.contains("system disk"), "{text}");
    host.assert_independent_of_image();
}

fn take_a_snapshot(host: &Host) {
    host.run(&["virsh", "snapshot-create-as", "ha-node-1", "before-update", "--disk-only"]);
    let planned = assert_success(host.provision(&["plan"]));
    let refused = refusal(host, &DESTROY, "it has snapshots");
    assert!(!(planned + &refused).contains("vol-delete"), "{refused}");
    run_fixes(host, &refused);
    host.run(&["sh", "-c", "rm -f /var/lib/libvirt/images/*.before-update && virsh pool-refresh default"]);
    assert_success(host.provision(&["plan"]));
    mounts(host);
}

fn mount_over_files(host: &Host) {
    host.on(1, "mkdir -p /var/lib/mysql && touch /var/lib/mysql/ibdata1");
    let volume = "[[volume]]\nname = 'db'\nsize = '100 MiB'\nmount = '/var/lib/mysql'\n";
    let file = std::fs::read_to_string(host.file()).unwrap();
    std::fs::write(host.directory.join("database.toml"), file + volume).unwrap();
    refusal(host, &["apply", "--yes", "database.toml"], "ha-node-2: /var/lib/mysql is not empty");
}

fn add_second_card(host: &Host) {
    std::fs::write(host.directory.join("cross.xml"), "<network><name>cross</name></network>").unwrap();
    host.run(&["virsh", "net-create", "cross.xml"]);
    for (at, (name, _)) in NODES[..2].iter().enumerate() {
        let (mac, address) = (format!("52:54:00:00:01:0{at}"), format!("10.0.1.{}", at + 1));
        let file = format!("[Match]\\nMACAddress={mac}\\n[Network]\\nAddress={address}/24\\n");
        host.on(at, &format!("printf '{file}' >/etc/systemd/network/20-cross.network && sync && networkctl reload"));
        host.run(&[
            "virsh",
            "attach-interface",
            name,
            "network",
            "cross",
            "--model",
            "virtio",
            "--mac",
            &mac,
            "--persistent",
        ]);
        wait_on(host, at, &format!("ip address | grep -q {address}/"));
    }
    let before = mounts(host);
    host.edit(|file| file.nodes.iter_mut().zip(1..).for_each(|(node, n)| node.link = Some(format!("10.0.1.{n}"))));
    assert_success(host.provision(&["apply", "--yes"]));
    assert_eq!(mounts(host), before);
}

fn lose_first_card(host: &Host) {
    let (lost, other) = (host.primary(), 1 - host.primary());
    let mac = host.on(lost, &format!("cat /sys/class/net/{}/address", super::CARD));
    host.run(&["virsh", "domif-setlink", NODES[lost].0, mac.trim(), "down"]);
    wait_on(host, other, "ip address | grep -q 122.230/");
    host.run(&["ping", "-c", "1", "-w", "20", "192.168.122.230"]);
    host.run(&["virsh", "domif-setlink", NODES[lost].0, mac.trim(), "up"]);
    wait_on(host, other, &format!("attrd_updater -Q -n store.card -N {} | grep -q value=.1", NODES[lost].0));
    host.on(other, "cd /srv/store && sha256sum --check sum && crm_resource --cleanup && crm_resource --wait");
}

fn remount_read_only(host: &Host) {
    let before = mounts(host);
    host.on(host.primary(), "mount -o remount,ro /srv/store");
    wait_on(host, 0, "crm_mon -1 | grep -q \"store-fs.* on .*error\"");
    host.on(0, "crm_resource --wait");
    assert_ne!(mounts(host), before);
    host.on(host.primary(), "touch /srv/store/new");
}

fn destroy(host: &Host) {
    assert_success(host.provision(&DESTROY));
    host.assert_clean();
}
