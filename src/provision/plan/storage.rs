//! The replicated volume and its file system.
//!
//! A disk is written to only while it is blank, by [`Job::Erase`]. A copy with data is never overwritten, and an empty copy is
//! added only beside a complete one.

use core::time::Duration;

use super::disks::{choose, gib, has_metadata, lasting_name, resource_path};
use super::{Level, Planner, service};
use crate::provision::{Blank, Disk, Filesystem, Input, Job, Machine, Place, Replica, Spec};
use crate::wire::Argv;

/// The replicated device.
pub(super) const DEVICE: &str = "/dev/drbd0";

/// The fence-peer handler: it calls that of drbd-utils, which does not understand Pacemaker 2.1.7 and later.
const HANDLER: &str = include_str!("fence-peer.sh");

/// How the names of disks begin that are unique in the world. The serial numbers of virtual disks can be the same.
const WORLD_WIDE: [&str; 3] = ["/dev/disk/by-id/scsi-3", "/dev/disk/by-id/wwn-", "/dev/disk/by-id/nvme-eui."];

/// The expected rate of a resync in bytes per second: half of DRBD's default limit.
const RESYNC_RATE: u64 = 50 << 20;

/// Succeeds if the local copy is UpToDate, and prints the progress.
const IS_SYNCED: &str = r#"drbdadm status "$1" | grep -o "done:.*"; drbdadm dstate "$1" | grep -q ^UpToDate"#;

/// What DRBD 8.4 and 9 call differently.
const OPTIONS_8: &str = r#"    net {
        protocol   C;
        verify-alg sha256;
    }
    disk {
        fencing resource-and-stonith;
    }
    handlers {
        fence-peer          "bash /etc/hatui/crm-fence-peer.sh";
        after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
    }
"#;
const OPTIONS_9: &str = r#"    options {
        auto-promote no;
    }
    net {
        protocol   C;
        verify-alg sha256;
        fencing    resource-and-stonith;
    }
    handlers {
        fence-peer   "bash /etc/hatui/crm-fence-peer.9.sh";
        unfence-peer "/usr/lib/drbd/crm-unfence-peer.9.sh";
    }
"#;

/// The copy of one node.
struct NodeCopy<'a> {
    at: usize,
    disk: &'a Disk,
    /// As DRBD reports it; the default if the resource is not configured there.
    replica: Replica,
}

impl<'a> NodeCopy<'a> {
    fn of(spec: &Spec, at: usize, machine: &'a Machine, disk: &'a Disk) -> Self {
        let replica = machine.drbd.replicas.get(&spec.volume.name).cloned().unwrap_or_default();
        Self { at, disk, replica }
    }

    fn has_metadata(&self) -> bool {
        has_metadata(self.disk)
    }

    /// Whether it may have data. Metadata of unknown age counts as data.
    fn has_data(&self) -> bool {
        self.has_metadata() && !self.replica.is_new
    }

    fn is_up(&self) -> bool {
        !self.replica.disk.is_empty()
    }

    fn is_connected(&self) -> bool {
        !matches!(self.replica.connection.as_str(), "" | "StandAlone" | "Connecting" | "WFConnection")
    }

    /// The file system on it. With internal metadata it is also found on the disk itself.
    fn filesystem(&self) -> Option<&str> {
        let on_disk = self.disk.signatures.iter().find(|signature| *signature != "drbd" && self.has_metadata());
        Some(&self.replica.filesystem).filter(|found| !found.is_empty()).or(on_disk).map(String::as_str)
    }
}

pub(super) fn steps(planner: &mut Planner<'_>) {
    let (spec, machines) = (planner.spec, planner.machines.clone());
    let mut copies = Vec::new();
    for (at, machine) in machines.iter().enumerate() {
        match choose(spec, at, machine) {
            Ok(disk) => copies.push(NodeCopy::of(spec, at, machine, disk)),
            Err((what, fix)) => planner.check(Level::Refused, Some(&spec.nodes[at].name), what, fix),
        }
    }
    let Ok(copies) = <[NodeCopy<'_>; 2]>::try_from(copies) else { return };
    if let Some((at, what, fix)) = obstacle(spec, &machines, &copies) {
        return planner.check(Level::Refused, at.map(|at| spec.nodes[at].name.as_str()), what, fix);
    }
    tell_choices(planner, &copies);
    let is_managed = is_managed(planner);
    let ready = copies.each_ref().map(|copy| prepare(planner, copy, &copies, is_managed));
    if is_managed {
        if !copies.iter().all(NodeCopy::is_connected) && ready == [None; 2] {
            let what = format!("{} is not connected: only one copy gets new writes", spec.volume.name);
            planner.check(Level::Warning, None, what, "hatui status");
        }
        return;
    }
    fill(planner, &copies, ready);
}

/// Whether Pacemaker manages the volume.
fn is_managed(planner: &Planner<'_>) -> bool {
    planner.machines.iter().any(|machine| service::manages(machine, &planner.spec.volume.name))
}

/// Whether a node without a copy is about to join a cluster that uses the volume.
pub(super) fn is_joined(planner: &Planner<'_>) -> bool {
    let has_copy = |machine: &Machine| machine.disks.iter().any(has_metadata);
    is_managed(planner) && planner.machines.iter().any(|machine| machine.online.is_empty() && !has_copy(machine))
}

/// Waits until a new copy of a volume in use has all data.
pub(super) fn wait_for_resync(planner: &mut Planner<'_>) {
    let (spec, machines) = (planner.spec, planner.machines.clone());
    if planner.plan.is_refused() || !is_managed(planner) {
        return;
    }
    for (at, machine) in machines.iter().enumerate() {
        let Ok(disk) = choose(spec, at, machine) else { continue };
        let copy = NodeCopy::of(spec, at, machine, disk);
        if !copy.has_data() || (copy.replica.disk == "Inconsistent" && copy.is_connected()) {
            let seconds = 10 + disk.size / RESYNC_RATE;
            let argv = Argv::new("sh").args(["-c", IS_SYNCED, "synced", &spec.volume.name]);
            let job = Job::Await(Duration::from_secs(seconds * 30), argv);
            planner.step(Place::Node(at), format!("wait for the resync of {}", spec.volume.name), job, seconds);
        }
    }
}

/// Why nothing may be written: the node, what is wrong, and what helps.
fn obstacle(
    spec: &Spec,
    machines: &[Machine; 2],
    copies: &[NodeCopy<'_>; 2],
) -> Option<(Option<usize>, String, String)> {
    let volume = &spec.volume.name;
    for (at, machine) in machines.iter().enumerate() {
        let is_of_copy = |what: &str| ["drbd", "disk", "replica"].iter().any(|word| what.starts_with(*word));
        if let Some((what, why)) = machine.unread.iter().find(|(what, _)| is_of_copy(what)) {
            let what = format!("{what} cannot be read ({why}): its copy of {volume} may be the newest");
            return Some((Some(at), what, "repair it, then try again".to_owned()));
        }
        if machine.drbd.module.is_empty() && machine.packages.contains_key("drbd-utils") {
            let what = format!("the kernel {} has no DRBD module", machine.kernel);
            let fix = format!("on Ubuntu: apt-get install linux-modules-extra-{}", machine.kernel);
            return Some((Some(at), what, fix));
        }
        if let Some(other) = machine.drbd.replicas.keys().find(|name| *name != volume) {
            let what = format!("DRBD resource {other} exists: hatui provision sets up one volume");
            return Some((Some(at), what, format!("in the cluster file: name = \"{other}\", or remove the resource")));
        }
    }
    let link = &copies[0].disk.link;
    if *link == copies[1].disk.link && WORLD_WIDE.iter().any(|start| link.starts_with(start)) {
        let what = format!("{link} is one disk for both nodes: DRBD needs a disk in each node");
        return Some((None, what, "name another disk in the cluster file: disk = \"/dev/disk/by-id/...\"".to_owned()));
    }
    let with_data = || copies.iter().filter(|copy| copy.has_data());
    if copies.iter().any(|copy| !copy.has_metadata())
        && let Some(copy) = with_data().find(|copy| copy.replica.disk != "UpToDate")
    {
        let state = if copy.is_up() { copy.replica.disk.as_str() } else { "down" };
        let what = format!("{volume} is {state}: it may lack the latest writes, and the other disk is blank");
        return Some((Some(copy.at), what, format!("make this copy UpToDate first: drbdadm status {volume}")));
    }
    // The metadata needs a bit for each 4 KiB.
    let needed = with_data().map(|copy| copy.replica.size.saturating_add(copy.replica.size >> 15)).max().unwrap_or(0);
    if let Some(copy) = copies.iter().find(|copy| !copy.has_metadata() && copy.disk.size < needed) {
        let what = format!("{} is too small for {volume}: {} of {needed} bytes", copy.disk.path, copy.disk.size);
        return Some((Some(copy.at), what, "use a larger disk".to_owned()));
    }
    if let Some(copy) = copies.iter().find(|copy| copy.replica.connection == "StandAlone") {
        let what = format!("{volume} is StandAlone: split brain, or disconnected by hand");
        return Some((Some(copy.at), what, "hatui status".to_owned()));
    }
    let is_incomplete = |copy: &NodeCopy<'_>| copy.replica.disk != "UpToDate" && copy.is_connected();
    if with_data().next().is_some() && copies.iter().all(is_incomplete) {
        let what = format!("{volume} has no complete copy: {}, {}", copies[0].replica.disk, copies[1].replica.disk);
        return Some((None, what, format!("find the copy with the latest data: drbdadm status {volume}")));
    }
    let found = copies.iter().find_map(|copy| Some((copy.at, copy.filesystem()?)));
    let wanted = spec.volume.filesystem.word();
    match found {
        Some((at, found)) if with_data().next().is_none() => {
            let what = format!("{volume} has {found}, but its copies were never synchronized");
            let fix = format!("if nobody needs its data: drbdadm down {volume}; wipefs --all {}", copies[at].disk.path);
            Some((Some(at), what, fix))
        }
        Some((at, found)) if found != wanted => {
            let fix = format!("in the cluster file: filesystem = \"{found}\"");
            Some((Some(at), format!("{volume} has {found}, not {wanted}"), fix))
        }
        _ => None,
    }
}

/// Tells what was chosen for a new volume.
fn tell_choices(planner: &mut Planner<'_>, copies: &[NodeCopy<'_>; 2]) {
    let spec = planner.spec;
    let volume = &spec.volume.name;
    let [first, second] = copies.each_ref().map(|copy| copy.disk.size);
    if first != second && copies.iter().any(|copy| !copy.has_metadata()) {
        let what = format!("{volume} gets {}, the size of the smaller disk", gib(first.min(second)));
        planner.check(Level::Note, None, what, "");
    }
    // New virtual disks are equal.
    if spec.machines.is_none() && !copies.iter().any(NodeCopy::has_data) {
        let what = format!("first resync of {volume} skipped: both copies are empty");
        let fix = "drbdadm verify reports differences in blocks that were never written; they are harmless";
        planner.check(Level::Note, None, what, fix);
    }
    if planner.machines.iter().any(is_nine) {
        planner.check(Level::Note, None, "DRBD 9: not tested with hatui provision", "");
    }
}

fn is_nine(machine: &Machine) -> bool {
    machine.drbd.module.starts_with('9')
}

/// Configures a copy, creates its metadata and starts it. Returns the last step.
fn prepare(
    planner: &mut Planner<'_>,
    copy: &NodeCopy<'_>,
    copies: &[NodeCopy<'_>; 2],
    is_managed: bool,
) -> Option<usize> {
    let (spec, place) = (planner.spec, Place::Node(copy.at));
    let volume = &spec.volume.name;
    let is_nine = is_nine(&planner.machines[copy.at]);
    let handler = if is_nine { "/etc/hatui/crm-fence-peer.9.sh" } else { "/etc/hatui/crm-fence-peer.sh" };
    planner.file(copy.at, handler, HANDLER);
    let written = planner.file(copy.at, &resource_path(volume), &resource(spec, copies, is_nine));
    let drbdadm = |verb: &str| Argv::new("drbdadm").args([verb, volume]);
    let is_blank = !copy.has_metadata();
    if is_blank {
        let disk = copy.disk;
        let (path, serial) = (lasting_name(disk).to_owned(), disk.serial.clone());
        let blank = Blank { path, size: disk.size, serial, signatures: Vec::new() };
        let argv = Argv::new("drbdadm").args(["create-md", "--force", volume]);
        planner.step(place, format!("create DRBD metadata on {}", disk.path), Job::Erase(blank, argv), 2);
    }
    let (words, argv) = match (copy.is_up(), is_managed) {
        (true, _) if is_blank || written.is_some() => ("apply the configuration of", drbdadm("adjust")),
        (false, false) => ("start", drbdadm("up")),
        // Pacemaker gave up while there was no metadata.
        (false, true) if !copy.has_data() && !planner.machines[copy.at].online.is_empty() => {
            let (id, node) = (service::drbd_id(spec), &spec.nodes[copy.at].name);
            let argv = Argv::new("crm_resource").args(["--refresh", "--resource", &id, "--node", node]);
            ("let Pacemaker start", argv)
        }
        _ => return written,
    };
    Some(planner.step(place, format!("{words} {volume}"), Job::Run(argv, Input::Empty), 2))
}

/// The resource file. It is the same on both nodes.
fn resource(spec: &Spec, copies: &[NodeCopy<'_>; 2], is_nine: bool) -> String {
    let options = if is_nine { OPTIONS_9 } else { OPTIONS_8 };
    let hosts = copies.each_ref().map(|copy| {
        let node = &spec.nodes[copy.at];
        // Without it DRBD 9 derives the number from the addresses.
        let number = if is_nine { format!("        node-id {};\n", copy.at) } else { String::new() };
        let family = if node.address.is_ipv6() { "ipv6 " } else { "" };
        let address = core::net::SocketAddr::new(node.address, 7788);
        let disk = lasting_name(copy.disk);
        format!(
            "    on {} {{\n{number}        disk    {disk};\n        address {family}{address};\n    }}\n",
            node.name
        )
    });
    format!(
        "# Written by hatui.\nresource {} {{\n    device    {DEVICE};\n    meta-disk internal;\n    startup {{\n        \
         wfc-timeout          10;\n        degr-wfc-timeout     10;\n        outdated-wfc-timeout 10;\n    }}\n{options}{}}}\n",
        spec.volume.name,
        hosts.concat()
    )
}

/// Connects the copies, and creates the file system.
fn fill(planner: &mut Planner<'_>, copies: &[NodeCopy<'_>; 2], ready: [Option<usize>; 2]) {
    let volume = &planner.spec.volume.name;
    let drbdadm = |verb: &str| Argv::new("drbdadm").args([verb, volume]);
    let run = |argv| Job::Run(argv, Input::Empty);
    let is_new = !copies.iter().any(NodeCopy::has_data);
    let has_filesystem = copies.iter().any(|copy| copy.filesystem().is_some());
    // The file system is created on a node with a complete copy.
    let is_primary = |copy: &NodeCopy<'_>| copy.replica.role == "Primary";
    let complete = || copies.iter().position(|copy| copy.replica.disk == "UpToDate");
    let at = copies.iter().position(is_primary).or_else(complete).unwrap_or(0);
    let place = Place::Node(at);
    if is_new || !has_filesystem || !copies.iter().all(NodeCopy::is_connected) {
        let job = Job::Await(Duration::from_mins(1), drbdadm("wait-connect"));
        let connected = planner.step(place, format!("wait until {volume} is connected"), job, 5);
        planner.after(connected, ready[1 - at].as_slice());
    }
    if is_new {
        let argv = Argv::new("drbdadm").args(["new-current-uuid", "--clear-bitmap", &format!("{volume}/0")]);
        planner.step(place, format!("skip the first resync of {volume}"), run(argv), 1);
    }
    if !has_filesystem {
        let filesystem = planner.spec.volume.filesystem;
        let argv = match filesystem {
            // A discard would end a running resync of DRBD 8.4.
            Filesystem::Ext4 => Argv::new("mkfs.ext4").args(["-q", "-E", "nodiscard", DEVICE]),
            Filesystem::Xfs => Argv::new("mkfs.xfs").args(["-K", DEVICE]),
        };
        let blank = Blank { path: DEVICE.to_owned(), size: 0, serial: String::new(), signatures: Vec::new() };
        planner.step(place, format!("make {volume} Primary"), run(drbdadm("primary")), 1);
        planner.step(place, format!("create {} on {volume}", filesystem.word()), Job::Erase(blank, argv), 10);
    }
    // Also after an interrupted run. Pacemaker decides from now on.
    for copy in copies.iter().filter(|copy| is_primary(copy) || (copy.at == at && !has_filesystem)) {
        // For a moment udev reads the new file system.
        let job = Job::Await(Duration::from_secs(20), drbdadm("secondary"));
        planner.step(Place::Node(copy.at), format!("make {volume} Secondary"), job, 1);
    }
}
