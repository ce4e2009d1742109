//! DRBD: what `drbdadm` does and refuses, and which copy has which data.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::data::SimData;
use super::machine::{NO_DISK, SimMachine};
use super::{CommandOutput, SimulatedMachines};
use crate::wire::Stamp;

/// The time until two nodes are connected, and until a copy is synchronized.
const CONNECT: Duration = Duration::from_secs(2);
const RESYNC: Duration = Duration::from_secs(20);

/// One copy of a volume: DRBD's metadata, and what was written.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct CopyData {
    /// Whether its metadata was just created, and it never had data.
    pub(super) is_new: bool,
    /// Whether DRBD takes it for a complete copy. Otherwise it is Inconsistent.
    pub(super) is_complete: bool,
    pub(super) filesystem: Option<String>,
    /// The UUID of the file system; 0: it is that of someone else.
    pub(super) uuid: u64,
    /// The writes of the service that reached it.
    pub(super) writes: BTreeSet<usize>,
    /// The directories of services, by their paths when it is mounted.
    pub(super) directories: BTreeMap<String, SimData>,
    /// Whether its metadata has the format of DRBD 9.
    pub(super) is_drbd_9: bool,
    /// The bitmaps that it has beyond the first.
    pub(super) further_peers: u8,
    /// Where its metadata ends on the disk, the size of the replicated device, and that of the file system; in bytes.
    pub(super) end: u64,
    pub(super) size: u64,
    pub(super) filled: u64,
}

impl CopyData {
    pub(super) fn peers(&self) -> u8 {
        1 + self.further_peers
    }

    /// Whether it has everything that another copy has.
    fn covers(&self, other: &Self) -> bool {
        self.writes.is_superset(&other.writes) && (self.filesystem.is_some() || other.filesystem.is_none())
    }
}

/// A resource that is up, with the configuration that it read then.
#[derive(Debug, Clone)]
pub(super) struct ActiveResource {
    since: Stamp,
    /// The addresses of its nodes, by name.
    hosts: BTreeMap<String, String>,
    pub(super) disk: usize,
    pub(super) device: String,
    pub(super) is_primary: bool,
    /// Whether the connection is StandAlone, because both copies have writes that the other lacks.
    is_standalone: bool,
    /// With the quorum of DRBD 9: whether it may be Primary.
    pub(super) has_quorum: bool,
}

impl SimMachine {
    /// The copy of a resource that is up.
    pub(super) fn copy(&self, name: &str) -> Option<&CopyData> {
        self.disks.get(self.replicas.get(name)?.disk)?.data.as_ref()
    }

    pub(super) fn copy_mut(&mut self, name: &str) -> Option<&mut CopyData> {
        self.disks.get_mut(self.replicas.get(name)?.disk)?.data.as_mut()
    }

    /// Whether a resource has the quorum of DRBD 9 instead of fence handlers.
    pub(super) fn uses_quorum(&self, name: &str) -> bool {
        self.text(&format!("/etc/drbd.d/{name}.res")).contains("majority;")
    }

    /// A keyword of DRBD 9 in the configuration that the loaded DRBD 8.4 cannot parse.
    fn unsupported_keyword(&self, name: &str) -> Option<&'static str> {
        let (resource, host) = self.resource(name).filter(|_| !self.has_drbd_9())?;
        let newer =
            [("net", "fencing"), ("handlers", "unfence-peer"), ("options", "auto-promote"), ("options", "quorum")];
        let is_set = |(section, key): &(&str, &str)| resource.all(section).any(|section| !section.get(key).is_empty());
        let is_numbered = !host.get("node-id").is_empty();
        newer.iter().find(|word| is_set(word)).map(|(_, key)| *key).or(is_numbered.then_some("node-id"))
    }
}

impl SimulatedMachines {
    /// The other machines that a resource is connected to.
    pub(super) fn peers(&self, at: usize, name: &str) -> Vec<usize> {
        let Some(own) = self.machines[at].replicas.get(name) else { return Vec::new() };
        let is_ready = |up: &ActiveResource| !up.is_standalone && self.now >= up.since + CONNECT;
        (0..self.machines.len())
            .filter(|other| {
                let names = [at, *other].map(|at| &self.machines[at].name);
                let up = self.machines[*other].replicas.get(name);
                *other != at
                    && self.is_up(*other)
                    && up.is_some_and(|up| {
                        is_ready(up)
                            && is_ready(own)
                            && names.iter().all(|name| up.hosts.get(*name) == own.hosts.get(*name))
                    })
            })
            .collect()
    }

    /// Changes a copy, and those that are connected to it.
    pub(super) fn replicate(&mut self, at: usize, name: &str, change: impl Fn(&mut CopyData)) {
        for at in self.peers(at, name).into_iter().chain([at]) {
            self.machines[at].copy_mut(name).into_iter().for_each(&change);
        }
    }

    /// `drbdadm resize`: the metadata moves to the end of each disk.
    fn resize(&mut self, at: usize, name: &str) -> CommandOutput {
        if self.connection(at, name) != "Connected" {
            return CommandOutput::failed(10, "0: Failure: (129) Need to be Connected\n");
        }
        let mut least = u64::MAX;
        for at in self.peers(at, name).into_iter().chain([at]) {
            let index = self.machines[at].replicas[name].disk;
            let Some(disk) = self.machines[at].disks.get_mut(index) else { continue };
            least = least.min(disk.size);
            disk.data.iter_mut().for_each(|data| data.end = disk.size);
        }
        self.replicate(at, name, |data| data.size = usable(least, data.peers()));
        CommandOutput::ok("", 1)
    }

    /// `resize2fs` on a mounted device.
    pub(super) fn grow_filesystem(&mut self, at: usize, device: &str) -> CommandOutput {
        let found = self.machines[at].replicas.iter().find(|(_, up)| up.device == device && up.is_primary);
        let Some(name) = found.map(|(name, _)| name.clone()) else {
            return CommandOutput::failed(1, "Wrong medium type\n");
        };
        self.replicate(at, &name, |data| data.filled = data.size);
        CommandOutput::ok("", 1)
    }

    /// The state of a connection; empty: the resource is down.
    pub(super) fn connection(&self, at: usize, name: &str) -> &'static str {
        match self.machines[at].replicas.get(name) {
            None => "",
            Some(up) if up.is_standalone => "StandAlone",
            Some(up) if self.peers(at, name).len() + 1 == up.hosts.len() => "Connected",
            Some(_) => "Connecting",
        }
    }

    /// The state of a copy; empty: the resource is down.
    pub(super) fn disk_state(&self, at: usize, name: &str) -> &'static str {
        let machine = &self.machines[at];
        let is_primary = machine.replicas.get(name).is_some_and(|up| up.is_primary);
        match machine.copy(name) {
            None if machine.replicas.contains_key(name) => "Diskless",
            None => "",
            Some(data) if !data.is_complete => "Inconsistent",
            Some(_) if is_primary || !self.peers(at, name).is_empty() => "UpToDate",
            // Without a fencing policy, DRBD has no doubt about a copy.
            Some(_) if machine.uses_quorum(name) => "UpToDate",
            // This copy may be older than that of the unreachable peer.
            Some(_) => "Consistent",
        }
    }

    /// Whether enough copies that are UpToDate are connected for `quorum-minimum-redundancy`.
    fn has_redundancy(&self, at: usize, name: &str, connected: &[usize]) -> bool {
        let resource = self.machines[at].resource(name);
        let mut options = resource.iter().flat_map(|(resource, _)| resource.all("options"));
        let least = options.find_map(|options| options.get("quorum-minimum-redundancy").parse().ok());
        let complete =
            || connected.iter().filter_map(|at| self.machines[*at].copy(name)).filter(|data| data.is_complete);
        complete().filter(|data| complete().all(|other| data.covers(other))).count() >= least.unwrap_or(0)
    }

    /// Gives the quorum to each majority of the disks, complete or not. A node without a disk can only keep it for one half.
    pub(super) fn count_votes(&mut self) {
        for at in 0..self.machines.len() {
            let machine = &self.machines[at];
            for name in machine.replicas.keys().filter(|name| machine.uses_quorum(name)).cloned().collect::<Vec<_>>() {
                let has_disk = |at: &usize| self.machines[*at].copy(&name).is_some();
                let (copies, tiebreakers): (Vec<_>, Vec<_>) =
                    self.peers(at, &name).into_iter().chain([at]).partition(has_disk);
                let diskless = self.machines[at].text(&format!("/etc/drbd.d/{name}.res")).matches(" none;").count();
                let has_redundancy = self.has_redundancy(at, &name, &copies);
                let Some(up) = self.machines[at].replicas.get_mut(&name) else { continue };
                let all = up.hosts.len().saturating_sub(diskless);
                let has_votes =
                    2 * copies.len() > all || (2 * copies.len() == all && up.has_quorum && !tiebreakers.is_empty());
                up.has_quorum = has_votes && has_redundancy;
            }
        }
    }

    /// Whether the copy on a disk has writes that another copy of its file system lacks. Only its bitmap records which.
    pub(super) fn is_ahead(&self, data: &CopyData) -> bool {
        let mut copies = self.machines.iter().flat_map(|machine| &machine.disks).filter_map(|disk| disk.data.as_ref());
        copies.any(|other| other.uuid == data.uuid && !other.writes.is_superset(&data.writes))
    }

    /// Synchronizes connected copies, and disconnects those that both have writes of their own.
    pub(super) fn resync(&mut self) {
        for at in 0..self.machines.len() {
            let names = self.machines[at].replicas.keys();
            let connections: Vec<_> =
                names.flat_map(|name| self.peers(at, name).into_iter().map(|peer| (name.clone(), peer))).collect();
            for (name, peer) in connections {
                let (Some(own), Some(other)) = (self.machines[at].copy(&name), self.machines[peer].copy(&name)) else {
                    continue;
                };
                if own == other || !own.is_complete {
                    continue;
                }
                // DRBD drops the connection to a disk that is too small.
                let fits = usable(other.end, other.peers()) >= own.size || !other.is_new;
                if fits && (!other.is_complete || own.covers(other)) {
                    let own = own.clone();
                    let since = |at: usize| self.machines[at].replicas.get(&name).map(|up| up.since);
                    let is_done = since(at).max(since(peer)).is_some_and(|began| self.now >= began + RESYNC);
                    if is_done && let Some(data) = self.machines[peer].copy_mut(&name) {
                        *data = CopyData {
                            end: data.end,
                            is_drbd_9: data.is_drbd_9,
                            further_peers: data.further_peers,
                            ..own
                        };
                    }
                } else if !fits || !other.covers(own) {
                    for at in [at, peer] {
                        if let Some(up) = self.machines[at].replicas.get_mut(&name) {
                            up.is_standalone = true;
                        }
                    }
                }
            }
        }
    }

    /// `drbdadm VERB RESOURCE`.
    pub(super) fn drbdadm(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        let mut plain = args.iter().filter(|word| !word.starts_with('-'));
        let (Some(&verb), Some(&name)) = (plain.next(), plain.next()) else {
            return CommandOutput::failed(1, "drbdadm: a command and a resource are missing\n");
        };
        let name = name.split('/').next().unwrap_or(name);
        if let Some(word) = self.machines[at].unsupported_keyword(name) {
            return CommandOutput::failed(
                10,
                format!("/etc/drbd.d/{name}.res: Parse error: '{word}' is unknown to DRBD 8.4\n"),
            );
        }
        let Some((disk, device)) = self.machines[at].backing(name) else {
            return CommandOutput::failed(1, format!("'{name}' not defined in your config (for this host).\n"));
        };
        let has = |option: &str| args.contains(&option);
        match verb {
            "create-md" => {
                let peers = args.iter().find_map(|word| word.strip_prefix("--max-peers=")?.parse().ok());
                self.create_metadata(at, disk, has("--force"), peers.unwrap_or(1))
            }
            "attach" => self.attach(at, name, disk),
            "wipe-md" if self.machines[at].replicas.contains_key(name) => {
                CommandOutput::failed(20, "Device is configured!\n")
            }
            "wipe-md" => {
                self.overwrite(at, disk);
                self.machines[at].disks[disk].data = None;
                CommandOutput::ok("Wiping meta data...\nDRBD meta data block successfully wiped out.\n", 1)
            }
            "up" | "adjust" => self.bring_up(at, name, verb == "up", (disk, device)),
            "disk-options" if has("--fencing=resource-and-stonith") => CommandOutput::ok("", 1),
            "resize" => self.resize(at, name),
            "down" if self.serves(at, name) => refused(verb, name, "(-12) Device is held open by someone", 11),
            "down" => {
                self.machines[at].replicas.remove(name);
                CommandOutput::ok("", 1)
            }
            "new-current-uuid" => self.skip_first_sync(at, name, has("--clear-bitmap")),
            "primary" => self.promote(at, name, has("--force")),
            "secondary" if self.serves(at, name) => refused(verb, name, "(-12) Device is held open by someone", 11),
            "secondary" => {
                self.set_role(at, name, false);
                CommandOutput::ok("", 1)
            }
            "cstate" => CommandOutput::ok(format!("{}\n", self.connection(at, name)), 1),
            "dstate" => CommandOutput::ok(format!("{}\n", self.disk_state(at, name)), 1),
            // These commands wait by themselves, for the configured time.
            "wait-connect" | "wait-con-int" if self.connection(at, name) != "Connected" => CommandOutput::failed(5, ""),
            "wait-connect" | "wait-con-int" | "dump" | "sh-resources" => CommandOutput::ok("", 1),
            _ => CommandOutput::unknown("drbdadm", args),
        }
    }

    fn create_metadata(&mut self, at: usize, index: usize, force: bool, peers: u8) -> CommandOutput {
        let disk = &self.machines[at].disks[index];
        if self.machines[at].replicas.values().any(|up| up.disk == index) {
            return CommandOutput::failed(
                20,
                format!("{} is configured!\nCommand 'drbdmeta create-md' refused\n", disk.path),
            );
        }
        // Partition tables are not noticed.
        if let Some(found) =
            disk.signatures.iter().find(|found| disk.filled == 0 && !matches!(found.as_str(), "drbd" | "gpt" | "dos"))
        {
            let why = format!("Found {found} filesystem\nDevice size would be truncated, which\nwould corrupt data\n");
            return CommandOutput::failed(
                40,
                format!("{why}Operation refused.\nCommand 'drbdmeta' terminated with exit code 40\n"),
            );
        }
        if !force && (disk.has_old_bytes || !disk.detected_signatures().is_empty()) {
            return CommandOutput::failed(
                1,
                "Do you really want to overwrite the existing meta-data?\nOperation canceled.\n",
            );
        }
        self.overwrite(at, index);
        let is_nine = self.machines[at].has_drbd_9();
        let disk = &mut self.machines[at].disks[index];
        // A file system that was there stays where it is.
        let imported = core::mem::take(&mut disk.signatures).pop().filter(|_| disk.filled > 0);
        let (writes, end, size, filled) =
            (imported.iter().map(|_| 0).collect(), disk.size, usable(disk.size, peers), disk.filled);
        let uuid = disk.data.as_ref().map_or(0, |data| data.uuid);
        let filesystem = disk.data.take().and_then(|data| data.filesystem).or(imported);
        disk.data = Some(CopyData {
            directories: BTreeMap::new(),
            is_new: true,
            is_complete: false,
            filesystem,
            uuid,
            writes,
            is_drbd_9: is_nine,
            further_peers: peers.saturating_sub(1),
            end,
            size,
            filled,
        });
        CommandOutput::ok(
            "initializing activity log\nWriting meta data...\nNew drbd meta data block successfully created.\n",
            2,
        )
    }

    pub(super) fn bring_up(
        &mut self,
        at: usize,
        name: &str,
        is_strict: bool,
        (disk, device): (usize, String),
    ) -> CommandOutput {
        let machine = &mut self.machines[at];
        let hosts = machine.resource(name).iter().flat_map(|(resource, _)| resource.hosts()).collect();
        if let Some(up) = machine.replicas.get_mut(name) {
            if is_strict {
                return CommandOutput::failed(
                    10,
                    "0: Failure: (124) Device is attached to a disk (use detach first)\n",
                );
            }
            up.hosts = hosts;
            return CommandOutput::ok("", 1);
        }
        if machine.replicas.values().any(|up| up.device == device) {
            return CommandOutput::failed(10, "Minor or volume exists already\n");
        }
        if disk != NO_DISK {
            let (is_nine, disk) = (machine.has_drbd_9(), &mut machine.disks[disk]);
            let Some(data) = disk.data.as_mut().filter(|data| data.is_drbd_9 == is_nine) else {
                return CommandOutput::failed(10, "0: Failure: (119) No valid meta-data signature found.\n");
            };
            // drbdadm moves the metadata on a disk that has grown.
            data.end = disk.size;
        }
        let up = ActiveResource {
            since: self.now,
            hosts,
            disk,
            device,
            is_primary: false,
            is_standalone: false,
            has_quorum: false,
        };
        self.machines[at].replicas.insert(name.to_owned(), up);
        CommandOutput::ok("", 1)
    }

    /// Gives a resource that runs without a disk its disk.
    fn attach(&mut self, at: usize, name: &str, disk: usize) -> CommandOutput {
        let (now, machine) = (self.now, &mut self.machines[at]);
        let has_metadata = machine.disks.get(disk).is_some_and(|disk| disk.data.is_some());
        match machine.replicas.get_mut(name) {
            None => CommandOutput::failed(10, "0: Failure: (127) Device minor not allocated\n"),
            Some(up) if up.disk != NO_DISK => {
                CommandOutput::failed(10, "0: Failure: (124) Device is attached to a disk\n")
            }
            Some(_) if !has_metadata => CommandOutput::failed(255, "No valid meta data found\n"),
            Some(up) => {
                // The connection stays, and the resync begins now.
                (up.disk, up.since) = (disk, now.before(CONNECT));
                CommandOutput::ok("", 1)
            }
        }
    }

    /// Declares two new copies equal. Both must be connected, and never have had data.
    fn skip_first_sync(&mut self, at: usize, name: &str, is_clearing: bool) -> CommandOutput {
        let is_new = |at: usize| self.machines[at].copy(name).is_none_or(|data| data.is_new);
        if !is_clearing
            || self.connection(at, name) != "Connected"
            || !self.peers(at, name).into_iter().chain([at]).all(is_new)
        {
            return CommandOutput::failed(10, "0: Failure: (151) Need to be StandAlone\n");
        }
        // The copies differ for ever if one had files.
        self.replicate(at, name, |data| (data.is_new, data.is_complete, data.writes) = (false, true, BTreeSet::new()));
        CommandOutput::ok("", 1)
    }

    fn promote(&mut self, at: usize, name: &str, force: bool) -> CommandOutput {
        let is_other = self
            .peers(at, name)
            .into_iter()
            .any(|peer| self.machines[peer].replicas.get(name).is_some_and(|up| up.is_primary));
        let state = self.disk_state(at, name);
        let has_data = self.machines[at].copy(name).is_some_and(|data| data.is_complete);
        match state {
            "" => return CommandOutput::failed(10, format!("{name}: no such resource\n")),
            _ if is_other => return refused("primary", name, "(-1) Multiple primaries not allowed by config", 11),
            _ if !has_data && !force => return refused("primary", name, "(-2) Need access to UpToDate data", 17),
            "Consistent" if !force => {
                return refused("primary", name, "(-7) Refusing to be Primary while peer is not outdated", 17);
            }
            _ => {}
        }
        if let Some(data) = self.machines[at].copy_mut(name) {
            (data.is_new, data.is_complete) = (false, true);
        }
        self.set_role(at, name, true);
        CommandOutput::ok("", 1)
    }

    pub(super) fn set_role(&mut self, at: usize, name: &str, is_primary: bool) {
        if let Some(up) = self.machines[at].replicas.get_mut(name) {
            up.is_primary = is_primary;
        }
    }

    /// `mkfs.ext4` and `mkfs.xfs` on a replicated device.
    pub(super) fn mkfs(&mut self, at: usize, kind: &str, args: &[&str]) -> CommandOutput {
        let device = args.last().copied().unwrap_or_default();
        let found = self.machines[at].replicas.iter().find(|(_, up)| up.device == device);
        let Some((name, up)) = found.map(|(name, up)| (name.clone(), up.clone())) else {
            return CommandOutput::failed(1, format!("mkfs.{kind}: {device} is not a replicated device that is up\n"));
        };
        if !up.is_primary {
            return CommandOutput::failed(1, format!("mkfs.{kind}: Wrong medium type while trying to open {device}\n"));
        }
        // mkfs.ext4 asks only at a terminal.
        let old = self.machines[at].copy(&name).and_then(|data| data.filesystem.clone());
        if let (Some(old), "xfs", false) = (&old, kind, args.contains(&"-f")) {
            let why = "Use the -f option to force overwrite.\n";
            return CommandOutput::failed(
                1,
                format!("mkfs.xfs: {device} appears to contain an existing filesystem ({old}).\n{why}"),
            );
        }
        if let Some(old) = old {
            self.record_violation(4, format!("{}: mkfs on {device}, which has {old}", self.machines[at].name));
        }
        self.check_erasing(at, device);
        let uuid = self.now.micros();
        self.replicate(at, &name, |data| {
            data.uuid = uuid;
            (data.filesystem, data.filled, data.writes) = (Some(kind.to_owned()), data.size, BTreeSet::new());
        });
        CommandOutput::ok("", 3)
    }

    /// Checks a disk before metadata is written to it, and records a violation if it must not be overwritten.
    pub(super) fn overwrite(&mut self, at: usize, index: usize) {
        let machine = &self.machines[at];
        let disk = &machine.disks[index];
        let (path, found) = (disk.path.clone(), disk.signatures.join(","));
        let is_confirmed = self.confirmed.contains(&(machine.name.clone(), path.clone()));
        self.check_erasing(at, &path);
        if !found.is_empty() && !is_confirmed {
            self.record_violation(4, format!("{}: {path} is overwritten, which has {found}", self.machines[at].name));
        }
    }
}

/// The size of a disk without the metadata.
pub(super) fn usable(size: u64, peers: u8) -> u64 {
    (size - (size.div_ceil(32768) * u64::from(peers)).next_multiple_of(4096) - (36 << 10)) / 4096 * 4096
}

/// The error output of DRBD for a refused state change.
fn refused(verb: &str, name: &str, why: &str, code: u8) -> CommandOutput {
    let failed = format!("Command 'drbdsetup {verb} {name}' terminated with exit code {code}\n");
    CommandOutput::failed(code, format!("{name}: State change failed: {why}\n{failed}"))
}
