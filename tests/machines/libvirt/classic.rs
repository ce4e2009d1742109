//! The cluster of the classic tutorial, made by hand by an administrator whose sudo asks for a password, and then completed by keys.

use std::time::Duration;

use super::wizard::{DONE, REVIEW, TESTING, follow};
use super::{Host, NODES, assert_success, host_script};
use crate::until;

const AS_ROOT: [&str; 2] = ["--node", "root@ha-node-1,root@ha-node-2"];

#[test]
#[ignore = "takes twenty minutes"]
fn the_classic_tutorial_is_completed_and_survives_its_test_and_reboots() {
    Host::up("trixie", "ready", "").play(&[
        ("by hand", |host| classic(host, &[])),
        ("wizard", complete_and_test),
        ("reboots", reboot_each_node),
        ("result", check_result),
    ]);
}

#[test]
#[ignore = "takes twenty-five minutes"]
fn the_classic_tutorial_gets_a_new_token_a_new_disk_and_a_new_machine() {
    Host::up("trixie", "ready", "").play(&[
        ("by hand", |host| classic(host, &[])),
        ("completion", complete_by_answers),
        ("token", |host| assert!(hatui(host, "corosync token 5000 --yes").1.contains("undo: "))),
        ("disk", replace_disk),
        ("machine", replace_machine),
        ("power cut", cut_power_of_survivor),
    ]);
}

fn classic(host: &Host, arguments: &[&str]) {
    host.run(&[&[host_script().with_file_name("classic").to_str().unwrap()], arguments].concat());
}

/// The exit code, and all output.
fn hatui(host: &Host, call: &str) -> (i32, String) {
    let call: Vec<&str> = [env!("CARGO_BIN_EXE_hatui")].into_iter().chain(call.split(' ')).chain(AS_ROOT).collect();
    let output = host.output(&call);
    (output.status.code().unwrap(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned())
}

fn complete_by_answers(host: &Host) {
    let answers = "[[service]]\nvolume = 'store'\naddress = '192.168.122.230/24'\nunits = ['journal-writer']\n";
    host.run(&["sh", "-c", r#"printf %s "$0" >/root/answers.toml"#, answers]);
    assert_success(hatui(host, "provision complete --answers /root/answers.toml --yes"));
}

fn replace_disk(host: &Host) {
    on(host, 1, "drbdadm detach store");
    let (code, refusal) = hatui(host, "drbd replace-disk store ha-node-2 --yes");
    assert!(code == 2 && refusal.contains("is not blank: drbd, ext4"), "{refusal}");
    on(host, 1, "wipefs -qa /dev/vdb");
    let (_, status) = hatui(host, "status --wait 60");
    assert!(status.contains("hatui drbd replace-disk store ha-node-2"), "{status}");
    assert_success(hatui(host, "drbd replace-disk store ha-node-2 --yes"));
}

fn replace_machine(host: &Host) {
    let writer = || on(host, 0, "systemctl show --property MainPID --value journal-writer");
    let before = writer();
    host.output(&["ssh", "ha-node-2", "systemctl poweroff"]);
    until("its shutdown", Duration::from_mins(5), || host.run(&["virsh", "domstate", "node-2"]).contains("off"));
    classic(host, &["reinstall", "2"]);

    let (code, text) = hatui(host, "node rebuild ha-node-2 --yes --confirm gone:ha-node-2");
    assert!(code == 2 && text.contains("my_cluster: stopped") && text.contains("the unit journal-writer"), "{text}");
    let (_, status) = hatui(host, "status --wait 60");
    assert!(status.contains("hatui node rebuild ha-node-2") && !status.contains("cibadmin --delete"), "{status}");
    classic(host, &["writer", "2"]);
    assert_success(hatui(host, "node rebuild ha-node-2 --yes"));
    assert!(before.trim() != "0" && writer() == before, "the service was interrupted");
}

fn cut_power_of_survivor(host: &Host) {
    wait_until_healthy(host);
    host.run(&["virsh", "destroy", "node-1"]);
    let succeeds =
        |node: &str, command| host.output(&["ssh", "-o", "ConnectTimeout=20", node, command]).status.success();
    until("the failover", Duration::from_mins(8), || succeeds("ha-node-2", "test -s /var/lib/acknowledged"));
    until("the fenced node", Duration::from_mins(8), || succeeds("ha-node-1", "true"));
    check_writes(host);
}

fn on(host: &Host, node: usize, command: &str) -> String {
    host.run(&["ssh", NODES[node].0, command])
}

fn complete_and_test(host: &Host) {
    let mount = "grep /mnt/store /proc/self/mountinfo; dmesg | grep -c 'EXT4-fs (drbd0): mounted'";
    let before = on(host, 0, mount);
    // hatui asks only in the foreground, so its process group must be one of the host's namespace.
    let hatui = ["setsid", "--ctty", "--wait", env!("CARGO_BIN_EXE_hatui")];
    let mut wizard = host.open_program(&[hatui, ["provision", "complete", "--node", "admin@ha-node-1"]].concat());
    for (question, keys) in [
        ("Connect to it too?", "y\r"),
        ("password", "admin-s3cret\r"),
        ("Choose what to add", "\r"),
        ("What moves with the volume?", "192.168.122.230/24\tjournal-writer\r"),
        ("qemu:///system", "\r"),
    ] {
        follow(&wizard, &[question], Duration::from_mins(3));
        wizard.deliberate_keys(keys);
    }
    follow(&wizard, &[REVIEW], Duration::from_mins(3));
    wizard.wait_for("node-1 (ha-node-1), node-2 (ha-node-2)", 10);
    wizard.deliberate_keys("yes\r");
    follow(&wizard, &[DONE], Duration::from_mins(20));
    assert_eq!(on(host, 0, mount), before, "the volume was unmounted");
    assert!(on(host, 0, "drbdsetup show").contains("resource-and-stonith"));

    wizard.deliberate_keys("t");
    wizard.wait_for("to start", 60);
    wizard.deliberate_keys("my_cluster\r");
    wizard.wait_for(TESTING, 60);
    follow(&wizard, &[DONE], Duration::from_mins(40));
    wizard.wait_for("The cluster is ready", 10);
    wizard.deliberate_keys("q");
    assert_eq!(wizard.wait_for_exit(60), 0);
}

fn wait_until_healthy(host: &Host) {
    let status = [&[env!("CARGO_BIN_EXE_hatui"), "status", "--wait", "60"], &AS_ROOT[..]].concat();
    until("a healthy cluster", Duration::from_mins(8), || host.output(&status).stdout.starts_with(b"HEALTHY"));
}

fn reboot_each_node(host: &Host) {
    for (name, _) in &NODES[..2] {
        let boot =
            || host.output(&["ssh", "-o", "ConnectTimeout=20", name, "cat /proc/sys/kernel/random/boot_id"]).stdout;
        wait_until_healthy(host);
        let before = boot();
        host.output(&["ssh", name, "systemctl reboot"]);
        until("the next boot", Duration::from_mins(8), || ![Vec::new(), before.clone()].contains(&boot()));
    }
    wait_until_healthy(host);
}

fn check_writes(host: &Host) {
    let acknowledged = [0, 1].map(|node| on(host, node, "cat /var/lib/acknowledged"));
    let primary = usize::from(!on(host, 0, "drbdadm role store || true").starts_with("Primary"));
    let numbers = on(host, primary, "cd /mnt/store && sha256sum --quiet -c SHA256SUMS && cat numbers");
    for lines in &acknowledged {
        // A power cut can leave zeros at the end of a file.
        let lost: Vec<_> = lines.lines().filter(|line| !numbers.contains(line.trim_matches('\0'))).collect();
        assert!(!lines.is_empty() && lost.is_empty(), "lost: {lost:?}");
    }
    eprintln!("       {} acknowledged writes", acknowledged.concat().lines().count());
}

fn check_result(host: &Host) {
    check_writes(host);
    let again = assert_success(host.provision(&[&["complete", "--dry-run"], &AS_ROOT[..]].concat()));
    assert!(again.starts_with("my_cluster: nothing to do\n"), "{again}");
}
