//! A libvirt host on which hatui is not root, and root cannot log in.

use super::{Host, assert_success};

/// hatui as the user `operator`.
pub(super) const HATUI: &[&str] = &["runuser", "-u", "operator", "--", "/usr/local/bin/hatui"];

/// Gives `operator` the program and the key. The test reaches the nodes as root, with the same key and known hosts.
const PREPARE: &str = r#"set -e
install "$0" /usr/local/bin/hatui
install -o operator -m 600 /root/.ssh/id_ed25519* ~operator/.ssh/
chmod 755 .
chmod 711 /var/lib/libvirt/images
usermod -p '!' root
mkdir -p /root/.local/state
rm -rf /root/.local/state/hatui
ln -s ~operator/.local/state/hatui /root/.local/state/hatui"#;

impl Host {
    pub(super) fn for_member(mut self) -> Self {
        self.run(&["sh", "-c", PREPARE, env!("CARGO_BIN_EXE_hatui")]);
        self.is_member = true;
        self
    }
}

/// Another machine is built on a data disk. The member learns that from libvirt, or learns that it is unknown.
pub(super) fn destroy(host: &Host) {
    let destroy = ["destroy", "--confirm", "my_cluster", "--delete-data", "store"];
    let other = r#"cd /var/lib/libvirt/images && umask 077 &&
        qemu-img create -q -u -f qcow2 -F qcow2 -b "$PWD/ha-node-1-store.qcow2" other.qcow2 400M &&
        echo "<domain type='qemu'><name>other</name><memory>65536</memory><os><type>hvm</type></os><devices>
          <disk type='file'><driver type='qcow2'/><source file='$PWD/other.qcow2'/><target dev='vda'/></disk>
        </devices></domain>" | virsh define /dev/stdin"#;
    host.run(&["sh", "-c", other]);
    for refusal in ["the machine other may use it: only root can read", "other needs the volume ha-node-1-store"] {
        let (code, text) = host.provision(&destroy);
        assert!(code == 2 && text.contains(refusal), "exit {code}\n{text}");
        host.run(&["virsh", "pool-refresh", "default"]);
    }
    host.run(&["virsh", "undefine", "--remove-all-storage", "other"]);
    assert_success(host.provision(&destroy));
    host.assert_clean();
    let left = "cd ~operator && find .ssh .config .local/bin -type f -size +0 ! -name 'id_*'";
    assert_eq!(host.run(&["sh", "-c", left]), "");
}

/// No machine starts here.
#[test]
fn volumes_are_copied_and_set_aside_through_libvirt() {
    let host = Host::up("bookworm", "ready", super::CLUSTER).for_member();
    std::fs::write(
        host.directory.join("volumes.sh"),
        include_str!("../../../crates/provision/src/plan/machines/volumes.sh"),
    )
    .unwrap();
    let script = r#"set -ex
        volumes() { runuser -u operator -- bash volumes.sh "$@" default; }
        pool=/var/lib/libvirt/images
        head -c 1M /dev/urandom >data.raw
        volumes copy-image "$PWD/data.raw" raw $pool/uploaded.qcow2 2097152
        volumes copy-image $pool/uploaded.qcow2 qcow2 $pool/disk.qcow2 4194304
        qemu-img info $pool/disk.qcow2 | grep '4194304 bytes'

        # A volume that exists is never overwritten, and a failed copy leaves nothing.
        volumes set-aside $pool/disk.qcow2 $pool/uploaded.qcow2 && exit 1
        volumes set-aside $pool/disk.qcow2 $pool/uploaded.qcow2 2>&1 | grep 'vol-delete --pool default uploaded.qcow2$'
        volumes copy-image "$PWD/data.raw" qcow2 $pool/failed.qcow2 2097152 && exit 1

        # The host crashed during an earlier copy.
        for name in aside.qcow2 aside.qcow2.hatui-new; do virsh vol-create-as default $name 0; done
        volumes set-aside $pool/disk.qcow2 $pool/aside.qcow2
        qemu-img compare data.raw $pool/aside.qcow2
        for name in uploaded aside aside; do volumes delete $pool/$name.qcow2; done"#;
    host.run(&["sh", "-c", script]);
    host.assert_clean();

    host.run(&["sh", "-c", "echo 'AllowGroups adm' >/etc/ssh/sshd_config && rm -rf /etc/ssh/sshd_config.d"]);
    let (code, text) = host.provision(&["plan"]);
    assert!(code == 2 && text.contains("add a group of operator to AllowGroups"), "exit {code}\n{text}");
}
