//! The real `fence_virsh` and `provision destroy` against a machine that keeps its memory. The machine has no system.

use super::{CLUSTER, Host, assert_success};

const NAME: &str = "ha-node-1";
const PROGRAM: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/crates/provision/src/plan/machines/fence.sh");

const SET_UP: &str = r#"install "$0" /usr/local/sbin/hatui-fence
hatui-fence allow my_cluster ha-node-1 </root/.ssh/id_ed25519.pub
ssh-keyscan 127.0.0.1 >/root/.ssh/known_hosts
virsh define /dev/stdin <<END
<domain type='qemu'>
  <name>ha-node-1</name>
  <metadata>
    <hatui:machine xmlns:hatui='https://hatui.dev/provision' version='1' cluster='my_cluster' node='ha-node-1' address='192.168.122.220'/>
  </metadata>
  <memory unit='MiB'>16</memory>
  <os><type arch='x86_64'>hvm</type></os>
  <features><acpi/></features>
</domain>
END"#;

fn fence(host: &Host, action: &str) {
    let login = ["--ip=127.0.0.1", "--username=root", "--identity-file=/root/.ssh/id_ed25519"];
    let timeouts = ["--login-timeout=60", "--shell-timeout=60", "--power-timeout=60"];
    host.run(&[&["fence_virsh", "--plug", NAME, "--action", action][..], &login, &timeouts].concat());
}

#[test]
fn saved_or_paused_machine_boots_afresh_after_each_fencing_and_is_destroyed() {
    let host = &Host::up("bookworm", "none", CLUSTER);
    let virsh = |verb: &str| host.run(&["virsh", verb, NAME]);
    let state = || host.run(&["virsh", "domstate", "--reason", NAME]).trim().to_owned();
    host.run(&["sh", "-ec", SET_UP, PROGRAM]);
    virsh("start");

    virsh("managedsave");
    fence(host, "status");
    virsh("start");
    assert_eq!(state(), "running (restored)", "a question must discard nothing");

    for verb in ["managedsave", "suspend"] {
        virsh(verb);
        fence(host, "reboot");
        assert_eq!(state(), "running (booted)", "{verb}, reboot");
        virsh(verb);
        fence(host, "off");
        virsh("start");
        assert_eq!(state(), "running (booted)", "{verb}, off");
    }

    virsh("managedsave");
    let (_, plan) = host.provision(&["plan"]);
    assert!(plan.contains("its saved memory is discarded"), "{plan}");
    assert_success(host.provision(&["destroy", "--confirm", "my_cluster"]));
    assert_eq!(host.run(&["virsh", "list", "--all", "--name"]).trim(), "");
}
