//! Writes the file of a DRBD resource.

use core::fmt::Write as _;
use core::net::{IpAddr, SocketAddr};
use std::collections::BTreeMap;

use super::corosync_conf::assign_numbers;
use super::{Level, Planner};
use crate::inventory::ConfiguredResource;
use crate::model::DrbdName;
use crate::spec::{Node, Volume};

/// The TCP port of the volume with the minor 0.
const PORT: u32 = 7788;

/// The secret of the cluster for DRBD, on each node.
const SECRET_FILE: &str = "/etc/hatui/drbd-secret";

/// What stands for the secret in the text of a resource file. The programs on the node put it in, and take it out again.
const SECRET_MARK: &str = "(in /etc/hatui/drbd-secret)";

/// The option of DRBD 9 for the least number of complete copies that a Primary needs.
const REDUNDANCY: &str = "quorum-minimum-redundancy";

/// What the file depends on, besides the cluster file.
pub(super) struct Storage {
    /// The disks of the copies, in their order.
    pub(super) disks: Vec<String>,
    pub(super) is_drbd9: bool,
    /// Whether two copies are complete when the file takes effect.
    pub(super) has_two_complete_copies: bool,
}

/// The path of the file that hatui writes for a volume.
pub(super) fn path(volume: &str) -> String {
    format!("/etc/drbd.d/{volume}.res")
}

fn minor(planner: &Planner<'_>, volume: &Volume) -> u32 {
    planner.minors.get_or_init(|| minors(planner)).get(&volume.name).copied().unwrap_or_default()
}

/// The minor of each volume. It keeps the one that it has; a new one gets one whose device and port are free.
fn minors(planner: &Planner<'_>) -> BTreeMap<String, u32> {
    let volumes = &planner.spec.volumes;
    let (mut known, mut taken) = (vec![None; volumes.len()], Vec::new());
    for node in planner.inventory.nodes() {
        let machine = node.report;
        for resource in &node.resources {
            let minor = resource.number(&machine.name, "device").filter(|minor| *minor < 50_000);
            let port = resource.number(&machine.name, "address").and_then(|port| port.checked_sub(PORT));
            match volumes.iter().position(|volume| volume.name == resource.name) {
                Some(index) => known[index] = known[index].or(minor),
                None => taken.extend(minor.into_iter().chain(port)),
            }
        }
    }
    taken.extend(known.iter().flatten());
    let mut minors = BTreeMap::new();
    for (volume, known) in volumes.iter().zip(known) {
        let minor = known.unwrap_or_else(|| new_minor(&taken));
        minors.insert(volume.name.clone(), minor);
        taken.push(minor);
    }
    minors
}

/// Before version 4.17, the agent `Filesystem` also unmounts `/dev/drbd10` when it stops `/dev/drbd1`.
fn hides(minor: u32, other: u32) -> bool {
    let mut shortened = core::iter::successors(Some(other / 10), |rest| Some(rest / 10));
    minor > 0 && shortened.find(|rest| *rest <= minor) == Some(minor)
}

/// A free minor, if possible one that neither hides another nor is hidden. The digit 9 is kept for the longer numbers.
fn new_minor(taken: &[u32]) -> u32 {
    let is_apart =
        |minor: &u32| taken.iter().all(|other| other != minor && !hides(*minor, *other) && !hides(*other, *minor));
    let apart = (0..9).chain(90..99).chain(990..999).chain(9990..9999).find(is_apart);
    apart.or_else(|| (0..u32::MAX).find(|minor| !taken.contains(minor))).unwrap_or_default()
}

/// Warns if the stop of a volume can unmount another one.
pub(super) fn check_device(planner: &mut Planner<'_>, volume: &Volume) {
    let own = minor(planner, volume);
    if let Some(other) = planner.spec.volumes.iter().find(|other| hides(own, minor(planner, other))) {
        let (name, other, hidden) = (&volume.name, &other.name, device(planner, other));
        let what = format!("the stop of {name} can also unmount {other}: Filesystem takes {hidden} for /dev/drbd{own}");
        planner.check(
            Level::Warning,
            None,
            what,
            "install resource-agents 4.17 or later, or keep the two on different nodes",
        );
    }
}

/// The TCP port of a volume.
pub(super) fn port(planner: &Planner<'_>, volume: &Volume) -> u32 {
    PORT + minor(planner, volume)
}

/// The replicated device of a volume.
pub(super) fn device(planner: &Planner<'_>, volume: &Volume) -> String {
    format!("/dev/drbd{}", minor(planner, volume))
}

/// Gives all nodes the same secret.
pub(super) fn share_secret(planner: &mut Planner<'_>) {
    if planner.upgrades() {
        planner.share(SECRET_FILE, 0o600, &planner.facts.fresh.drbd_secret());
    }
}

/// Whether the file of a volume may get what release 0.1.0 did not write. `drbdadm adjust all` would change other resources.
fn is_upgraded(planner: &Planner<'_>, volume: &Volume) -> bool {
    planner.upgrades() && DrbdName::other_meaning(&volume.name).is_none()
}

/// The permissions of the file.
pub(super) fn mode(text: &str) -> u32 {
    if text.contains(SECRET_MARK) { 0o600 } else { 0o644 }
}

/// The address at which a node replicates a volume. With two links it is the second: the copies stay equal if the card for the
/// clients fails, so that the service can move.
fn address(planner: &Planner<'_>, volume: &Volume, node: &Node) -> IpAddr {
    let (spec, file) = (planner.spec, planner.inventory.resources(&volume.name).next());
    let is_on_first =
        file.is_some_and(|file| spec.nodes.iter().any(|own| file.address(&own.name) == Some(own.address)));
    // With a quorum, the loss of the first network moves the service anyway, and changing the addresses would cost the quorum.
    let stays = is_on_first && (volume.members().len() > 2 || file.is_some_and(|file| file.hosts().count() > 2));
    let uses_link = spec.failover.replicates_over_link && is_upgraded(planner, volume) && !stays;
    node.link.filter(|_| uses_link).unwrap_or(node.address)
}

/// The address and the port at which a node replicates a volume.
pub(super) fn endpoint(planner: &Planner<'_>, volume: &Volume, node: &Node) -> SocketAddr {
    SocketAddr::new(address(planner, volume, node), u16::try_from(PORT + minor(planner, volume)).unwrap_or_default())
}

/// Whether a volume that exists gets other addresses.
pub(super) fn changes_network(planner: &Planner<'_>, volume: &Volume) -> bool {
    let differs = |file: &ConfiguredResource, node: &Node| {
        file.address(&node.name).is_some_and(|old| old != address(planner, volume, node))
    };
    planner.inventory.resources(&volume.name).any(|file| planner.spec.nodes.iter().any(|node| differs(file, node)))
}

/// A section with these lines; empty if there are none.
fn section(name: &str, lines: &[String]) -> String {
    let body: String = lines.iter().flat_map(|line| ["        ", line, ";\n"]).collect();
    if lines.is_empty() { String::new() } else { format!("    {name} {{\n{body}    }}\n") }
}

/// Whether the file on the nodes lets the Primary write only with two complete copies.
pub(super) fn has_redundancy(planner: &Planner<'_>, volume: &Volume) -> bool {
    planner.inventory.resources(&volume.name).any(|file| file.option(REDUNDANCY).is_some())
}

/// Whether each write must reach two complete copies. DRBD's quorum also counts a copy that is being filled: with its vote, one
/// complete copy could take writes and fail, and then an older one could take over.
fn requires_redundancy(planner: &Planner<'_>, volume: &Volume, storage: &Storage) -> bool {
    let is_set = has_redundancy(planner, volume);
    volume.nodes.len() > 2 && (is_set || (storage.has_two_complete_copies && is_upgraded(planner, volume)))
}

/// The options: fencing with DRBD 8.4 or 9, or from three votes on the quorum that replaces it.
fn options(planner: &Planner<'_>, volume: &Volume, storage: &Storage) -> String {
    let lines = |texts: &[&str]| texts.iter().map(ToString::to_string).collect::<Vec<_>>();
    let mut net = lines(&["protocol   C", "verify-alg sha256"]);
    let (mut options, mut disk, mut handlers) = (Vec::new(), Vec::new(), Vec::new());
    if !storage.is_drbd9 {
        disk = lines(&["fencing resource-and-stonith"]);
        handlers = lines(&[
            r#"fence-peer          "bash /etc/hatui/crm-fence-peer.sh""#,
            r#"after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh""#,
        ]);
    } else if volume.members().len() == 2 {
        options = lines(&["auto-promote no"]);
        net.push("fencing    resource-and-stonith".to_owned());
        handlers = lines(&[
            r#"fence-peer   "bash /etc/hatui/crm-fence-peer.9.sh""#,
            r#"unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh""#,
        ]);
    } else {
        options = lines(&["auto-promote no", "quorum       majority", "on-no-quorum io-error"]);
        options.extend(requires_redundancy(planner, volume, storage).then(|| format!("{REDUNDANCY} 2")));
    }
    if is_upgraded(planner, volume) {
        net.extend(["cram-hmac-alg sha256".to_owned(), format!("shared-secret \"{SECRET_MARK}\"")]);
        handlers.extend(planner.spec.failover.alert.iter().map(|program| format!("split-brain \"{program}\"")));
    }
    [section("options", &options), section("net", &net), section("disk", &disk), section("handlers", &handlers)]
        .concat()
}

/// The file `wanted`, with the lines for the quorum options that the file `current` has.
pub(super) fn with_quorum_of(current: &str, wanted: &str) -> String {
    let lines = wanted.split_inclusive('\n').filter_map(|line| match line.split_whitespace().next() {
        option @ Some("quorum" | REDUNDANCY) => {
            current.split_inclusive('\n').find(|own| own.split_whitespace().next() == option)
        }
        _ => Some(line),
    });
    lines.collect()
}

/// The resource file, which is the same on all nodes.
pub(super) fn text(planner: &Planner<'_>, volume: &Volume, storage: &Storage) -> String {
    let files: Vec<_> = planner.inventory.resources(&volume.name).collect();
    let members = volume.members().into_iter().map(|index| &planner.spec.nodes[index]);
    let mut members: Vec<_> = members.zip(storage.disks.iter().map(String::as_str).chain(["none"])).collect();
    // The nodes keep their order, whatever that of the cluster file is.
    let position = |node: &Node| files.first()?.hosts().position(|host| host == node.name);
    members.sort_by_key(|(node, _)| position(node).unwrap_or(usize::MAX));
    let (nodes, disks): (Vec<&Node>, Vec<&str>) = members.into_iter().unzip();
    let options = options(planner, volume, storage);
    let minor = minor(planner, volume);
    let mut text = format!(
        "# Written by hatui.\nresource {} {{\n    device    /dev/drbd{minor};\n    meta-disk internal;\n    startup {{\n        \
         wfc-timeout          10;\n        degr-wfc-timeout     10;\n        outdated-wfc-timeout 10;\n    }}\n{options}",
        volume.name,
    );
    let ids: Vec<_> =
        nodes.iter().map(|node| files.iter().find_map(|file| file.number(&node.name, "node-id"))).collect();
    for ((node, id), disk) in nodes.iter().zip(assign_numbers(&ids, 0, &[])).zip(disks) {
        // Without it DRBD 9 derives the number from the addresses.
        let id = if storage.is_drbd9 { format!("        node-id {id};\n") } else { String::new() };
        let address = endpoint(planner, volume, node);
        let family = if address.is_ipv6() { "ipv6 " } else { "" };
        let _ = write!(
            text,
            "    on {} {{\n{id}        disk    {disk};\n        address {family}{address};\n    }}\n",
            node.name
        );
    }
    if nodes.len() > 2 {
        let names: Vec<_> = nodes.iter().map(|node| node.name.as_str()).collect();
        let _ = write!(text, "    connection-mesh {{\n        hosts {};\n    }}\n", names.join(" "));
    }
    text + "}\n"
}

#[cfg(test)]
mod tests {
    use super::{hides, new_minor};

    #[test]
    fn no_new_minor_is_the_start_of_another() {
        let mut taken = Vec::new();
        for _ in 0..30 {
            taken.push(new_minor(&taken));
        }
        assert_eq!(taken[..3], [0, 1, 2]);
        assert!(taken.iter().all(|one| taken.iter().all(|other| !hides(*one, *other))), "{taken:?}");
        assert_eq!(new_minor(&[0, 10]), 2);
        assert_eq!(new_minor(&(0..10).collect::<Vec<_>>()), 10);
    }
}
