//! The replicated volumes and their file systems.
//!
//! A disk is written to only by [`Job::Erase`]. A copy with data is never overwritten, and an empty copy is added only beside a
//! complete one.

mod checks;
mod start;

use core::time::Duration;

use super::disks::{choose, gib};
use super::{Level, Planner, erase, machines, module, resource_file, survival};
use crate::spec::Volume;
use crate::wire::Argv;
use crate::{Disk, DrbdCopy, ExpectedDisk, Filesystem, Job, MachineId};

/// The fence-peer handler: it calls that of drbd-utils, which does not understand Pacemaker 2.1.7 and later.
pub(super) const HANDLER: &str = include_str!("fence-peer.sh");

/// The expected rate of a resync in bytes per second: half of DRBD's default limit.
const RESYNC_RATE: u64 = 50 << 20;

/// Succeeds if the local copy is UpToDate, and prints the progress.
const IS_SYNCED: &str = r#"drbdadm status "$1" | grep -o "done:.*"; drbdadm dstate "$1" | grep -q ^UpToDate"#;

/// The copy of one node.
struct NodeCopy {
    node_index: usize,
    disk: Disk,
    /// As DRBD reports it; the default if the resource is not configured there.
    replica: DrbdCopy,
}

impl NodeCopy {
    fn of(planner: &Planner<'_>, volume: &Volume, node_index: usize) -> Result<Self, (String, String)> {
        let machine = &planner.machines[node_index];
        Ok(Self {
            node_index,
            disk: choose(planner, volume, node_index)?.clone(),
            replica: machine.replica(&volume.name),
        })
    }

    /// Whether it may have data. Metadata of unknown age counts as data.
    fn has_data(&self) -> bool {
        self.disk.has_metadata() && !self.replica.is_new
    }

    /// The file system on it. With internal metadata it is also found on the disk itself.
    fn filesystem(&self) -> Option<&str> {
        let on_disk = self.disk.signatures.iter().find(|signature| *signature != "drbd");
        let own = Some(&self.replica.filesystem).filter(|found| !found.is_empty() && self.disk.has_metadata());
        own.or(on_disk).map(String::as_str)
    }
}

/// Whether a volume has DRBD 9.
pub(super) fn uses_drbd9(planner: &Planner<'_>, volume: &Volume) -> bool {
    volume.nodes.iter().any(|node_index| planner.machines[*node_index].drbd.module.starts_with('9'))
}

pub(super) fn steps(planner: &mut Planner<'_>, volumes: &[&Volume]) {
    for volume in volumes {
        let mut copies = Vec::new();
        for &node_index in &volume.nodes {
            match NodeCopy::of(planner, volume, node_index) {
                Ok(copy) => copies.push(copy),
                Err((what, fix)) => planner.refuse(node_index, what, fix),
            }
        }
        if copies.len() == volume.nodes.len() {
            volume_steps(planner, volume, &copies);
        }
    }
}

fn volume_steps(planner: &mut Planner<'_>, volume: &Volume, copies: &[NodeCopy]) {
    let (spec, steps) = (planner.spec, planner.plan().steps.len());
    if let Some((node_index, what, fix)) = checks::obstacle(planner, volume, copies) {
        return planner.check(
            Level::Refused,
            node_index.map(|node_index| spec.nodes[node_index].name.as_str()),
            what,
            fix,
        );
    }
    note_choices(planner, volume, copies);
    start::check_network(planner, volume);
    let storage = resource_file::Storage {
        disks: copies.iter().map(|copy| name_in_file(planner, volume, copy)).collect(),
        is_drbd9: uses_drbd9(planner, volume),
        has_two_complete_copies: has_two_complete(copies),
    };
    let text = resource_file::text(planner, volume, &storage);
    for node_index in volume.members() {
        let text = match planner.machines[node_index].text(&resource_file::path(&volume.name)) {
            Some(current) if survival::suspends_quorum(planner, node_index, &volume.name) => {
                resource_file::with_quorum_of(current, &text)
            }
            _ => text.clone(),
        };
        prepare(planner, volume, node_index, copies.iter().find(|copy| copy.node_index == node_index), &text);
    }
    // The quorum was turned off by hand: `drbdadm adjust` puts that of the file into force again.
    let is_adjusted = planner.active_node(&volume.name).is_some_and(|active| {
        planner.is_due(active, &start::marker(&volume.name))
            && !survival::suspends_quorum(planner, active, &volume.name)
    });
    let complete = copies.iter().filter(|copy| copy.replica.is_up_to_date()).count();
    if is_adjusted && copies.len() > 2 && complete < 2 && resource_file::has_redundancy(planner, volume) {
        let what = format!("{} down until a second copy is UpToDate: its DRBD quorum is in force again", volume.name);
        planner.check(Level::Downtime, None, what, "");
    }
    start::steps(planner, volume);
    if !planner.manages(&volume.name) {
        initialize(planner, volume, copies);
    } else if planner.plan().steps.len() == steps
        && copies.iter().any(|copy| copy.replica.is_up() && !copy.replica.is_connected())
    {
        let what = format!("{} is not connected: not all copies get new writes", volume.name);
        planner.check(Level::Warning, None, what, "hatui status");
    }
}

/// Whether the Primary reaches two complete copies. Those of a new volume are complete at once, unless one is imported.
fn has_two_complete(copies: &[NodeCopy]) -> bool {
    let is_new = !copies.iter().any(|copy| copy.has_data() || copy.disk.is_imported);
    let complete = copies.iter().filter(|copy| copy.replica.is_up_to_date()).count();
    // Otherwise the Primary may be connected only to that one.
    let is_one_filled_apart = copies.iter().any(|copy| copy.replica.is_inconsistent() && !copy.replica.is_connected());
    is_new || (complete >= 2 && !is_one_filled_apart)
}

/// The name of a disk for the resource file. One that is in use stays: for another name, DRBD would detach the disk.
fn name_in_file(planner: &mut Planner<'_>, volume: &Volume, copy: &NodeCopy) -> String {
    let (node, disk) = (&planner.spec.nodes[copy.node_index], &copy.disk);
    let configured = planner.inventory.resource(copy.node_index, &volume.name).and_then(|file| file.disk(&node.name));
    let configured =
        configured.filter(|name| disk.is_named(name) && (copy.replica.is_up() || !disk.is_kernel_name(name)));
    let named = node.disks.get(&volume.name).filter(|name| disk.link.is_empty() && !disk.is_kernel_name(name));
    let name = configured.or(named.map(String::as_str)).unwrap_or(disk.lasting_name());
    if disk.is_kernel_name(name) {
        let what = format!("{} is on {name}, a name that a reboot can give to another disk", volume.name);
        let fix = if disk.lasting_name() == name {
            "give the disk a serial number, or use a partition or an LVM volume".to_owned()
        } else {
            format!("hatui node standby {0}; hatui provision apply; hatui node online {0}", node.name)
        };
        planner.check(Level::Warning, Some(&node.name), what, fix);
    }
    name.to_owned()
}

/// Waits until each new copy of a volume in use has all data. Only then an old disk that was set aside is deleted.
pub(super) fn wait_for_resync(planner: &mut Planner<'_>, volume: &Volume) {
    if planner.is_refused() || !planner.manages(&volume.name) {
        return;
    }
    for &node_index in &volume.nodes {
        let Ok(copy) = NodeCopy::of(planner, volume, node_index) else { continue };
        if !copy.has_data() || (copy.replica.is_inconsistent() && copy.replica.is_connected()) {
            let synced = await_resync(planner, node_index, &volume.name, copy.disk.size);
            machines::delete_set_aside(planner, node_index, &volume.name, &[synced]);
        } else if copy.replica.is_up_to_date() && copy.replica.is_connected() {
            machines::delete_set_aside(planner, node_index, &volume.name, &[]);
        }
    }
}

/// Adds the step that waits until a copy of this many bytes is UpToDate.
pub(super) fn await_resync(planner: &mut Planner<'_>, node_index: usize, name: &str, size: u64) -> usize {
    let seconds = 10 + size / RESYNC_RATE;
    let job = Job::resync_wait(name, Duration::from_secs(seconds * 30));
    planner.step(MachineId::Node(node_index), format!("wait for the resync of {name}"), job, seconds)
}

impl Job {
    /// Waits until the local copy of a DRBD resource is UpToDate.
    pub fn resync_wait(name: &str, limit: Duration) -> Self {
        Self::Await(limit, Argv::new("sh").args(["-c", IS_SYNCED, "synced", name]))
    }

    /// Whether it is a [`Self::resync_wait`].
    pub fn awaits_resync(&self) -> bool {
        matches!(self, Self::Await(_, argv) if argv.arguments().iter().any(|argument| argument == IS_SYNCED))
    }
}

/// The bytes of a disk that internal metadata leaves: it has 36 KiB, and for each peer a bit for each 4 KiB, in words of 64 bits.
pub(super) fn capacity(disk_size: u64, peers: u8) -> u64 {
    const BLOCK: u64 = 4096;
    let bitmaps = disk_size.div_ceil(BLOCK).next_multiple_of(64) / 8 * u64::from(peers);
    (disk_size / BLOCK * BLOCK).saturating_sub(bitmaps.next_multiple_of(BLOCK) + (36 << 10))
}

/// For how many peers new metadata gets room. More than the other copies have would not fit a disk of their size.
fn peers_of_new_copy(planner: &Planner<'_>, volume: &Volume) -> u8 {
    let copies = volume.nodes.iter().map(|index| planner.machines[*index].replica(&volume.name));
    let known = copies.filter(|copy| !copy.is_new).map(|copy| copy.peers).max().filter(|peers| *peers > 0);
    // Room for more copies would cost a downtime later.
    known.unwrap_or(if uses_drbd9(planner, volume) { 3 } else { 1 })
}

/// Adds notes about the choices made for a new volume.
fn note_choices(planner: &mut Planner<'_>, volume: &Volume, copies: &[NodeCopy]) {
    let name = &volume.name;
    let least = copies.iter().map(|copy| copy.disk.size).min().unwrap_or_default();
    if copies.iter().any(|copy| copy.disk.size != least) && copies.iter().any(|copy| !copy.disk.has_metadata()) {
        planner.check(Level::Note, None, format!("{name} gets {}, the size of the smallest disk", gib(least)), "");
    }
    // New virtual disks are equal.
    if planner.spec.machines.is_none() && !copies.iter().any(|copy| copy.has_data() || copy.disk.is_imported) {
        let what = format!("first resync of {name} skipped: all copies are empty");
        let fix = "drbdadm verify reports differences in blocks that were never written; they are harmless";
        planner.check(Level::Note, None, what, fix);
    }
    if let Some(what) = untested_on_drbd9(volume, copies).filter(|_| uses_drbd9(planner, volume)) {
        let fix = "test it before you rely on it: hatui provision test";
        planner.check(Level::Note, None, format!("{name}: {what} is not tested on real DRBD 9"), fix);
    }
}

/// What has run only on simulated machines. New volumes with two and with three copies have run on the real module.
fn untested_on_drbd9(volume: &Volume, copies: &[NodeCopy]) -> Option<&'static str> {
    if copies.iter().any(|copy| copy.replica.format == 8) {
        Some("the conversion")
    } else if volume.members().len() > copies.len() {
        Some("a tiebreaker")
    } else if copies.len() > 3 {
        Some("a fourth copy")
    } else {
        (copies.iter().any(NodeCopy::has_data) && !copies.iter().all(NodeCopy::has_data)).then_some("adding a copy")
    }
}

/// Configures a volume on a node, and creates its metadata. The tiebreaker has no `copy`.
fn prepare(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, copy: Option<&NodeCopy>, text: &str) {
    let (place, name) = (MachineId::Node(node_index), volume.name.as_str());
    let (is_drbd9, replica) = (uses_drbd9(planner, volume), planner.machines[node_index].replica(name));
    let (path, marker) = (resource_file::path(name), start::marker(name));
    // With a resource file, old metadata would look like a copy of this cluster.
    if let Some(copy) = copy {
        erase::wipe_if_permitted(planner, node_index, &copy.disk.path);
    }
    if volume.members().len() == 2 {
        planner.ensure_file(
            node_index,
            if is_drbd9 { "/etc/hatui/crm-fence-peer.9.sh" } else { "/etc/hatui/crm-fence-peer.sh" },
            HANDLER,
        );
    }
    let disk = copy.map(|copy| &copy.disk);
    let is_blank = disk.is_some_and(|disk| !disk.has_metadata());
    let is_old = is_drbd9 && replica.format == 8;
    let is_changed = is_blank || is_old || planner.machines[node_index].text(&path) != Some(text);
    let is_managed = planner.manages(name);
    let is_online = is_managed && !planner.machines[node_index].online.is_empty();
    if is_changed && (replica.is_up() || is_online) {
        planner.mark_due(node_index, &marker);
    }
    if replica.is_up() {
        forget_peers(planner, name, node_index);
    }
    planner.ensure_file_with_mode(node_index, &path, text, resource_file::mode(text));
    if let Some(disk) = disk.filter(|_| is_blank) {
        let peers = is_drbd9.then(|| format!("--max-peers={}", peers_of_new_copy(planner, volume)));
        let argv = Argv::new("drbdadm").args(["create-md", "--force"]).args(peers).arg(name);
        let job = Job::Erase(ExpectedDisk { is_kept: disk.is_imported, ..ExpectedDisk::of(disk) }, argv);
        planner.step(place, format!("create DRBD metadata on {}", disk.path), job, 2);
    } else if let Some(disk) = disk.filter(|_| is_old) {
        let argv = module::command(planner, node_index, &["convert", disk.lasting_name()]);
        let job = Job::Erase(ExpectedDisk { is_kept: true, ..ExpectedDisk::of(disk) }, argv);
        // One copy at a time.
        planner.barrier();
        planner.step(place, format!("convert the metadata of {name} for DRBD 9"), job, 2);
    }
}

/// Lets DRBD 9 forget the removed nodes, while the file still has their numbers. They would count in its quorum for ever.
fn forget_peers(planner: &mut Planner<'_>, name: &str, node_index: usize) {
    let Some(file) = planner.inventory.resource(node_index, name) else { return };
    for (node, id) in
        planner.spec.leaving.iter().filter_map(|node| Some((&node.name, file.number(&node.name, "node-id")?)))
    {
        for (verb, label) in [("del-peer", "disconnect"), ("forget-peer", "forget")] {
            planner.step(
                MachineId::Node(node_index),
                format!("let {name} {label} {node}"),
                Job::run("drbdsetup", &[verb, name, &id.to_string()]),
                1,
            );
        }
    }
}

/// Connects the copies, and gives them a file system: a new one, or the imported one.
fn initialize(planner: &mut Planner<'_>, volume: &Volume, copies: &[NodeCopy]) {
    let name = volume.name.as_str();
    let drbdadm = |verb: &str| Argv::new("drbdadm").args([verb, name]);
    let is_new = !copies.iter().any(NodeCopy::has_data);
    let has_filesystem = copies.iter().any(|copy| copy.filesystem().is_some());
    let rank = |copy: &&NodeCopy| (copy.disk.is_imported, copy.replica.is_primary(), copy.replica.is_up_to_date());
    let node_index = copies.iter().rev().max_by_key(rank).map_or(0, |copy| copy.node_index);
    let (place, is_promoted) = (MachineId::Node(node_index), is_new || !has_filesystem);
    if is_promoted || !copies.iter().all(|copy| copy.replica.is_connected()) {
        planner.barrier();
        planner.step(
            place,
            format!("wait until {name} is connected"),
            Job::Await(Duration::from_mins(1), drbdadm("wait-connect")),
            5,
        );
    }
    if is_new && has_filesystem {
        let job = Job::run("drbdadm", &["primary", "--force", name]);
        planner.step(place, format!("start the first resync of {name} from this copy"), job, 1);
    } else if is_new {
        let job = Job::run("drbdadm", &["new-current-uuid", "--clear-bitmap", &format!("{name}/0")]);
        planner.step(place, format!("skip the first resync of {name}"), job, 1);
    }
    if !has_filesystem {
        let path = resource_file::device(planner, volume);
        let argv = match volume.filesystem {
            // A discard would end a running resync of DRBD 8.4.
            Filesystem::Ext4 => Argv::new("mkfs.ext4").args(["-q", "-E", "nodiscard", &path]),
            Filesystem::Xfs => Argv::new("mkfs.xfs").args(["-K", &path]),
        };
        planner.step(place, format!("make {name} Primary"), Job::run("drbdadm", &["primary", name]), 1);
        let job = Job::Erase(ExpectedDisk { path, ..ExpectedDisk::default() }, argv);
        planner.step(place, format!("create {} on {name}", volume.filesystem.word()), job, 10);
    }
    // Also after an interrupted run. Pacemaker decides from now on.
    for copy in copies.iter().filter(|copy| copy.replica.is_primary() || (copy.node_index == node_index && is_promoted))
    {
        // For a moment udev reads the new file system.
        let job = Job::Await(Duration::from_secs(20), drbdadm("secondary"));
        planner.step(MachineId::Node(copy.node_index), format!("make {name} Secondary"), job, 1);
    }
}
