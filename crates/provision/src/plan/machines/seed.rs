//! The identity of a machine for its first boot: a disk for cloud-init, in the format of its data source `NoCloud`.

use std::borrow::Cow;

use ipnet::IpNet;
use serde_json::json;

use super::{Guest, domain, iso};
use crate::spec::with_prefix;
use crate::{Input, NewKeys};

/// The size of a seed in bytes. It is constant, so that an unfinished one can be written again.
pub(super) const SIZE: usize = 256 << 10;

/// This file exists when the first boot is complete. It also keeps cloud-init from making new host keys later, without the seed.
pub(super) const DONE: &str = "/etc/cloud/cloud-init.disabled";

/// The seed of a node. It contains the private host key.
pub(super) fn seed(guest: &Guest<'_>, network: IpNet, new_keys: &NewKeys) -> Vec<u8> {
    let Guest { spec, node, name, machines, .. } = *guest;
    let host_key = new_keys.host_keys.get(name).cloned().unwrap_or_default();
    let gateway = machines.gateway.unwrap_or(network.addr()).to_string();
    let private: Cow<'_, str> = match &host_key.private {
        Input::Text(text) => text.into(),
        Input::Hidden(bytes) => String::from_utf8_lossy(bytes),
        Input::Empty | Input::Secret(_) => "".into(),
    };
    // JSON is YAML, and quotes everything.
    let user_data = json!({
        "hostname": name,
        // Without the default user of the image.
        "users": [{ "name": "root" }],
        "disable_root": false,
        "ssh_authorized_keys": new_keys.logins,
        "ssh_pwauth": false,
        "ssh_deletekeys": true,
        "ssh_keys": { "ed25519_private": private, "ed25519_public": host_key.public },
        // The packages for it are not in all images. Older versions accept only a text.
        "locale": "false",
        "package_update": false,
        "package_upgrade": false,
        "growpart": { "mode": "auto", "devices": ["/"] },
        "resize_rootfs": true,
        // A power cut must not leave an empty host key.
        "runcmd": [["sync"], ["touch", DONE], ["sync"]],
    });
    let metadata = json!({ "instance-id": format!("hatui-{}-{name}", spec.name), "local-hostname": name });
    let address = with_prefix(node.address, network.prefix_len());
    let everywhere = if address.addr().is_ipv4() { "0.0.0.0/0" } else { "::/0" };
    // The card keeps its name: cloud-init cannot rename a card that the initrd has brought up, as that of Ubuntu 26.04 does.
    let network = json!({
        "version": 2,
        "ethernets": { "eth0": {
            "match": { "macaddress": domain::mac(spec, node) },
            "dhcp4": false,
            "addresses": [address.to_string()],
            "routes": [{ "to": everywhere, "via": gateway }],
            "nameservers": { "addresses": [gateway] },
        } },
    });
    let files = [
        ("META-DATA", format!("{metadata:#}\n").into_bytes()),
        ("NETWORK-CONFIG", format!("{network:#}\n").into_bytes()),
        ("USER-DATA", format!("#cloud-config\n{user_data:#}\n").into_bytes()),
    ];
    iso::image("CIDATA", &files, SIZE)
}
