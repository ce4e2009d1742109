//! The hosts and volumes of a DRBD resource → who has a copy, and which of the collected generation identifiers count.

use std::collections::BTreeSet;

use hatui_parsers::drbd_xml::{self, Host};

use crate::model::NodeName;

/// One question to `drbdadm get-gi`.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct SetKey {
    pub(super) volume: u32,
    /// `None`: no peer is named.
    pub(super) peer: Option<NodeName>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) struct Layout {
    pub(super) holders: BTreeSet<NodeName>,
    pub(super) diskless: BTreeSet<NodeName>,
    /// The answers that together are the metadata of this node.
    pub(super) sets: BTreeSet<SetKey>,
}

impl Layout {
    /// Reads the XML of the node `own`. `has_disk` is drbdadm's answer for that node, which a `floating` resource does not name.
    pub(super) fn read(xml: &[u8], own: &str, has_disk: bool) -> Option<Self> {
        let xml = String::from_utf8_lossy(xml);
        let resource = drbd_xml::parse(xml.as_bytes()).ok()?;
        let holders = names(&resource.hosts, true);

        let own_hosts = resource.hosts.iter().filter(|host| host.name.as_deref() == Some(own));
        let mut volumes: Vec<_> = own_hosts.flat_map(|host| &host.volumes).filter(|volume| volume.has_disk).collect();
        if volumes.is_empty() && has_disk {
            volumes.extend(resource.hosts.iter().flat_map(|host| &host.volumes));
        }

        // Only DRBD 9 has more than two hosts, and can be asked for one peer.
        let mut peers: Vec<_> = holders.iter().filter(|holder| holder.as_str() != own).map(Some).collect();
        if peers.is_empty() || resource.connections < 2 {
            peers = vec![None];
        }

        let sets = volumes
            .iter()
            .flat_map(|volume| peers.iter().map(|peer| SetKey { volume: volume.number, peer: peer.cloned() }))
            .collect();
        Some(Self { holders, diskless: names(&resource.hosts, false), sets })
    }
}

fn names(hosts: &[Host<'_>], with_disk: bool) -> BTreeSet<NodeName> {
    let hosts = hosts.iter().filter(|host| host.volumes.iter().any(|volume| volume.has_disk) == with_disk);
    hosts.filter_map(|host| host.name.as_deref().map(NodeName::new)).collect()
}
