//! The description of a machine for libvirt.

use super::{DataDisk, Guest};
use crate::Machines;
use crate::format::MACHINE_METADATA;
use crate::pool::{data, seed, system};
use crate::spec::{Node, Spec};

/// The XML namespace of hatui's metadata.
pub(super) const NAMESPACE: &str = "https://hatui.dev/provision";

/// A hash that identifies a machine: the same in each run, different in each cluster (FNV-1a).
fn machine_hash(spec: &Spec, node: &Node) -> String {
    let name = format!("{}/{}", spec.name, node.name);
    let hash = name.bytes().fold(0x6c62_272e_07bb_0142_62b8_2175_6295_c58d_u128, |hash, byte| {
        (hash ^ u128::from(byte)).wrapping_mul(0x0100_0000_0000_0000_0000_013b)
    });
    format!("{hash:032x}")
}

/// The UUID. libvirt needs it to replace the description of a machine.
pub(super) fn uuid(spec: &Spec, node: &Node) -> String {
    let hash = machine_hash(spec, node);
    [&hash[..8], &hash[8..12], &hash[12..16], &hash[16..20], &hash[20..]].join("-")
}

/// The hardware address of the network card.
pub(super) fn mac(spec: &Spec, node: &Node) -> String {
    let hash = machine_hash(spec, node);
    format!("52:54:00:{}:{}:{}", &hash[26..28], &hash[28..30], &hash[30..])
}

/// The serial number of the data disk. virtio has room for 20 characters.
pub(in crate::plan) fn serial(volume: &str) -> String {
    volume.chars().take(20).collect()
}

/// The log of the serial console, on the host.
pub(super) fn console(node: &str) -> String {
    format!("/var/log/libvirt/qemu/{node}-console.log")
}

/// The attributes of hatui's metadata. `id`: that of the cluster.
pub(super) fn metadata(Guest { spec, node, host_key, .. }: &Guest<'_>, id: &str) -> String {
    // A key that the host reports can contain anything.
    let host_key: String = host_key.chars().filter(|c| c.is_ascii_alphanumeric() || " -+/=".contains(*c)).collect();
    let (version, cluster, Node { name, address, .. }) = (MACHINE_METADATA.version, &spec.name, node);
    format!(
        r#"version="{version}" cluster="{cluster}" id="{id}" node="{name}" address="{address}" host-key="{host_key}""#
    )
}

/// The description. The seed is left out after the first boot. The disks are named by their files: `AppArmor`, which protects the
/// hosts of Debian and Ubuntu, does not find volumes of a pool, and the machine would not start. Some boot loaders need a
/// video card. A `q35` machine would have room for only one more disk while it runs.
pub(super) fn xml(guest: &Guest<'_>, id: &str, with_seed: bool) -> String {
    let Guest { spec, machines, host, name: node, .. } = *guest;
    let Machines { memory, cpus, network, .. } = machines;
    let folder: String = host.pool.chars().filter(|c| !"\"<>".contains(*c)).collect();
    let (kind, cpu) = if host.kvm { ("kvm", "host-passthrough") } else { ("qemu", "maximum") };
    // Emulated, a second processor adds a third to the CPU time of each program.
    let cpus = cpus.unwrap_or(if host.kvm { 2 } else { 1 });
    let disk = |volume: &str, format: &str, target: &str, more: &str| {
        format!(
            r#"    <disk type="file" device="disk">
      <driver name="qemu" type="{format}"/>
      <source file="{folder}/{volume}"/>
      <target dev="{target}" bus="virtio"/>{more}
    </disk>
"#
        )
    };
    let mut disks = disk(&system(node), "qcow2", "vda", "");
    for DataDisk { volume, device, .. } in guest.disks() {
        disks += &disk(
            &data(node, &volume.name),
            "qcow2",
            &device,
            &format!("\n      <serial>{}</serial>", serial(&volume.name)),
        );
    }
    if with_seed {
        disks += &disk(&seed(node), "raw", "vdz", "\n      <readonly/>");
    }
    format!(
        r#"<domain type="{kind}">
  <name>{node}</name>
  <uuid>{uuid}</uuid>
  <metadata>
    <hatui:machine xmlns:hatui="{NAMESPACE}" {metadata}/>
  </metadata>
  <memory unit="b">{memory}</memory>
  <vcpu>{cpus}</vcpu>
  <os>
    <type machine="pc">hvm</type>
    <boot dev="hd"/>
  </os>
  <features>
    <acpi/>
    <apic/>
  </features>
  <cpu mode="{cpu}"/>
  <devices>
{disks}    <interface type="network">
      <mac address="{mac}"/>
      <source network="{network}"/>
      <model type="virtio"/>
    </interface>
    <serial type="pty">
      <log file="{console}" append="on"/>
    </serial>
    <video>
      <model type="vga"/>
    </video>
    <watchdog model="i6300esb" action="reset"/>
    <rng model="virtio">
      <backend model="random">/dev/urandom</backend>
    </rng>
  </devices>
</domain>
"#,
        uuid = uuid(spec, guest.node),
        metadata = metadata(guest, id),
        mac = mac(spec, guest.node),
        console = console(node),
    )
}
