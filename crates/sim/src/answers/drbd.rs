//! `drbdsetup events2` and `drbdadm --version` of DRBD 9.2.18 with utils 9.22.

use core::fmt::Write as _;

use super::super::drbd::replication::{SimConnectionState, SimCopy, SimDiskState, SimDrbd, SimPeer, SimResync};
use super::super::pacemaker::status::Ix;
use super::super::world::World;

/// `drbdadm --version`.
pub(in super::super) const VERSION: &str = "DRBDADM_BUILDTAG=GIT-hash:\\ 409097fe02187f83790b88ac3e0d94f3c167adab\\ reproducible\\ build\\,\\ 2023-01-09\\ 14:51:18\n\
     DRBDADM_API_VERSION=2\n\
     DRBD_KERNEL_VERSION_CODE=0x090212\n\
     DRBD_KERNEL_VERSION=9.2.18\n\
     DRBDADM_VERSION_CODE=0x091600\n\
     DRBDADM_VERSION=9.22.0\n";

/// An object of events2: its kind with its key fields, and the parts of its line.
///
/// All parts are printed on `exists` and `create`. The first character of each is for `change`: `~` is printed
/// if it changed, `%` always, `+` never.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in super::super) struct Object {
    head: String,
    parts: Vec<String>,
    /// Its statistics change all the time, and are printed without `--statistics`.
    syncing: bool,
}

fn line<'a>(verb: &str, head: &str, parts: impl Iterator<Item = &'a String>) -> String {
    let parts: String = parts.filter(|part| part.len() > 1).flat_map(|part| [" ", &part[1..]]).collect();
    format!("{verb} {head}{parts}\n")
}

impl Object {
    fn change(&self, before: &Self, with_statistics: bool) -> Option<String> {
        let pairs = || self.parts.iter().zip(&before.parts);
        let differs = |sign: char| pairs().any(|(now, then)| now.starts_with(sign) && now != then);
        if !differs('~') && !(differs('%') && (with_statistics || self.syncing)) {
            return None;
        }
        let shown = pairs().filter(|(now, then)| now.starts_with('%') || (now.starts_with('~') && now != then));
        Some(line("change", &self.head, shown.map(|(now, _)| now)))
    }
}

/// The keys that `events2` does not print with DRBD 8.4.
const SINCE_9: [&str; 12] = [
    "force-io-failures",
    "may_promote",
    "promotion_score",
    "ap-in-flight",
    "rs-in-flight",
    "backing_dev",
    "client",
    "quorum",
    "peer-client",
    "done",
    "dbdt1",
    "eta",
];

/// A part of an object's line, as with DRBD 8.4.
fn part_for_84(part: &str) -> String {
    let (sign, fields) = part.split_at(1);
    let known = |word: &&str| word.split(':').next().is_none_or(|key| !SINCE_9.contains(&key));
    format!("{sign}{}", fields.split(' ').filter(known).collect::<Vec<_>>().join(" "))
}

/// The key fields of the connection to a peer.
fn connection_key(disk: &SimDrbd, peer: usize) -> String {
    let name = &disk.spec.name;
    if disk.is_84 {
        return format!("name:{name} peer-node-id:0 conn-name:peer");
    }
    format!("name:{name} peer-node-id:{peer} conn-name:{}", disk.spec.nodes[peer])
}

/// The replication state on one end.
pub(in super::super) fn replication(disk: &SimDrbd, end: usize, peer: usize) -> &'static str {
    let Some(resync) = disk.resync(end, peer) else {
        // An end reports a dead peer as it was, until it notices the loss.
        let is_established = disk.connected(end, peer) || (disk.sees(end, peer) && !disk.copies[peer].up);
        return if is_established { "Established" } else { "Off" };
    };
    let states = match resync {
        SimResync { verify: true, .. } => ["VerifyS", "VerifyT"],
        SimResync { exchanging: true, .. } => ["WFBitMapS", "WFBitMapT"],
        _ if disk.progresses(resync) => ["SyncSource", "SyncTarget"],
        _ => ["PausedSyncS", "PausedSyncT"],
    };
    states[usize::from(resync.target == end)]
}

/// Which end paused the resync, as one end reports it.
fn suspended(disk: &SimDrbd, end: usize, peer: usize) -> &'static str {
    match (disk.copies[end].peers[peer].paused, disk.copies[peer].peers[end].paused) {
        (false, false) => "no",
        (true, false) => "user",
        (false, true) => "peer",
        (true, true) => "user,peer",
    }
}

/// The fields that say whether an end may be promoted, and with which score.
fn promotion(disk: &SimDrbd, end: usize) -> String {
    let visible: Vec<&SimCopy> = disk.seen_by(end).chain([end]).map(|copy| &disk.copies[copy]).collect();
    let good = visible.iter().filter(|copy| copy.data == SimDiskState::UpToDate).count();
    let score = match disk.copies[end].data {
        _ if good == 0 || !disk.has_quorum(end) => 0,
        SimDiskState::UpToDate => 10_100 + good,
        SimDiskState::Inconsistent => 10_000 + good,
        SimDiskState::Outdated | SimDiskState::Consistent => good,
    };
    format!("may_promote:{} promotion_score:{score}", yes(score > 0 && visible.iter().all(|copy| !copy.primary)))
}

/// The data out of sync in KiB, as one end reports it.
fn out_of_sync(disk: &SimDrbd, end: usize, peer: usize) -> u64 {
    match disk.resync(end, peer) {
        Some(resync) if !resync.verify => resync.left,
        _ if disk.sees(end, peer) => 0,
        _ => disk.copies[end].peers[peer].ahead,
    }
}

pub(in super::super) fn peer_role(disk: &SimDrbd, end: usize, peer: usize) -> &'static str {
    let copy = &disk.copies[peer];
    if disk.sees(end, peer) { role(copy.primary || (copy.crashed && !copy.up)) } else { "Unknown" }
}

pub(in super::super) fn peer_disk(disk: &SimDrbd, end: usize, peer: usize) -> &'static str {
    if disk.sees(end, peer) {
        disk.copies[peer].data.name()
    } else if disk.copies[end].peers[peer].is_outdated && !disk.is_lenient() {
        "Outdated"
    } else {
        "DUnknown"
    }
}

pub(super) const fn yes(flag: bool) -> &'static str {
    if flag { "yes" } else { "no" }
}

pub(in super::super) const fn role(primary: bool) -> &'static str {
    if primary { "Primary" } else { "Secondary" }
}

/// `/proc/drbd` of DRBD 8.4: the only place with the progress of a resync.
pub(in super::super) fn proc_drbd(world: &World, node: Ix) -> String {
    let mut text = "version: 8.4.11 (api:1/proto:86-101)\nsrcversion: F73C670A7EC572DB9CF3E5B \n".to_owned();
    for (disk, end) in world.disks.iter().filter_map(|disk| Some((disk, disk.end_up(node)?))) {
        let own = &disk.copies[end];
        let peer = 1 - end;
        let state = match (own.peers[peer].connection, replication(disk, end, peer)) {
            (SimConnectionState::StandAlone, _) => "StandAlone",
            (SimConnectionState::Connecting, _) => "WFConnection",
            (_, "Established" | "Off") => "Connected",
            (_, state) => state,
        };
        let SimCopy { written, read, .. } = own;
        let SimPeer { sent, received, .. } = own.peers[peer];
        let _ = writeln!(
            text,
            "{minor:2}: cs:{state} ro:{own_role}/{peer_role} ds:{data}/{peer_data} C {io}-----\n    ns:{sent} nr:{received} \
             dw:{written} dr:{read} al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:{missing}",
            minor = disk.spec.minor,
            own_role = role(own.primary),
            peer_role = peer_role(disk, end, peer),
            data = own.data.name(),
            peer_data = peer_disk(disk, end, peer),
            io = if disk.is_suspended(end) { 's' } else { 'r' },
            missing = out_of_sync(disk, end, peer),
        );
        let running = disk.resync(end, peer).filter(|resync| !resync.exchanging && disk.progresses(resync));
        let Some(&SimResync { verify, total, left, rate, .. }) = running else { continue };
        // The kernel counts in steps of 4 MiB: a small resync is shown as further than it is.
        let done = 1000 - (left >> 12) * 1000 / ((total >> 12) + 1);
        let (bar, what) = ("=".repeat(done as usize / 50) + ">", if verify { "verified" } else { "sync'ed" });
        let _ = writeln!(text, "\t[{bar:.<21}] {what}:{:3}.{}% ({left}/{total})K", done / 10, done % 10);
        let (time, speed) = (left / rate.max(1), format!("{},{:03}", rate / 1000, rate % 1000));
        let (hours, minutes, seconds) = (time / 3600, time / 60 % 60, time % 60);
        let _ = writeln!(text, "\tfinish: {hours}:{minutes:02}:{seconds:02} speed: {speed} ({speed}) K/sec");
    }
    text
}

/// The DRBD objects of a node.
pub(in super::super) fn objects(world: &World, node: Ix) -> Vec<Object> {
    let local_disks = world.disks.iter().filter_map(|disk| Some((disk, disk.end_up(node)?)));
    local_disks.flat_map(|(disk, end)| disk_objects(world, disk, end)).collect()
}

/// An object from its head and its parts, with `|` between them.
fn object(disk: &SimDrbd, line: &str) -> Object {
    let mut parts = line.split('|');
    let head = parts.next().unwrap_or_default().to_owned();
    let parts = parts.map(|part| if disk.is_84 { part_for_84(part) } else { part.to_owned() }).collect();
    Object { head, parts, syncing: false }
}

fn disk_objects(world: &World, disk: &SimDrbd, end: usize) -> Vec<Object> {
    let mut objects = vec![resource(disk, end)];
    objects.extend(disk.others(end).map(|peer| connection(disk, end, peer)));
    objects.push(device(disk, end));
    objects.extend(disk.others(end).map(|peer| peer_device(disk, end, peer)));
    // DRBD 8.4 has no paths.
    objects.extend(disk.others(end).filter(|_| !disk.is_84).map(|peer| path(world, disk, end, peer)));
    objects
}

fn resource(disk: &SimDrbd, end: usize) -> Object {
    let line = format!(
        "resource name:{}|~role:{}|~suspended:{}|+force-io-failures:no write-ordering:flush|~{}",
        disk.spec.name,
        role(disk.copies[end].primary),
        if disk.is_suspended(end) { "fencing" } else { "no" },
        promotion(disk, end),
    );
    object(disk, &line)
}

fn connection(disk: &SimDrbd, end: usize, peer: usize) -> Object {
    let line = format!(
        "connection {}|~connection:{}|~role:{}|+congested:no ap-in-flight:0 rs-in-flight:0",
        connection_key(disk, peer),
        disk.copies[end].peers[peer].connection.name(),
        peer_role(disk, end, peer),
    );
    object(disk, &line)
}

fn device(disk: &SimDrbd, end: usize) -> Object {
    let own = &disk.copies[end];
    let line = format!(
        "device name:{name} volume:0|%minor:{minor}|~backing_dev:{backing} disk:{data} client:no quorum:{quorum}|\
         %size:{size} read:{read} written:{written} al-writes:{log_writes} bm-writes:{bitmap_writes} \
         upper-pending:0 lower-pending:0|+al-suspended:no blocked:no",
        name = disk.spec.name,
        minor = disk.spec.minor,
        backing = disk.spec.backing,
        data = own.data.name(),
        quorum = yes(disk.has_quorum(end)),
        size = disk.spec.size_kib,
        read = own.read,
        written = own.written,
        log_writes = 21 + own.written / 262_144,
        bitmap_writes = 43 + own.peers.iter().map(|peer| peer.received).sum::<u64>() / 65_536,
    );
    object(disk, &line)
}

fn peer_device(disk: &SimDrbd, end: usize, peer: usize) -> Object {
    let known = &disk.copies[end].peers[peer];
    let syncing = disk.resync(end, peer).filter(|resync| !resync.exchanging);
    let done = syncing.map(|resync| 100.0 * (resync.total - resync.left) as f64 / resync.total.max(1) as f64);
    let speed = syncing.map(|resync| match (resync.left < resync.total, resync.rate) {
        (true, rate) if rate > 0 => format!("dbdt1:{:.2} eta:{}", rate as f64 / 1024.0, resync.left / rate),
        _ => "dbdt1:0.00 eta:nan".to_owned(),
    });
    let line = format!(
        "peer-device {key} volume:0|~replication:{replication}|~peer-disk:{data} peer-client:no|\
         ~resync-suspended:{suspended}|%{done}|%received:{received} sent:{sent} out-of-sync:{missing} pending:0 \
         unacked:0|%{speed}",
        key = connection_key(disk, peer),
        replication = replication(disk, end, peer),
        data = peer_disk(disk, end, peer),
        suspended = suspended(disk, end, peer),
        done = done.map_or_default(|done| format!("done:{done:.2}")),
        received = known.received,
        sent = known.sent,
        missing = out_of_sync(disk, end, peer),
        speed = speed.unwrap_or_default(),
    );
    Object { syncing: !disk.is_84 && syncing.is_some(), ..object(disk, &line) }
}

fn path(world: &World, disk: &SimDrbd, end: usize, peer: usize) -> Object {
    let line = format!(
        "path {key} local:ipv4:{from}:{port} peer:ipv4:{to}:{port}|~established:{established}",
        key = connection_key(disk, peer),
        from = world.scenario.node[disk.copies[end].node].replication,
        to = world.scenario.node[disk.copies[peer].node].replication,
        port = disk.spec.port,
        established = yes(disk.sees(end, peer)),
    );
    object(disk, &line)
}

/// The `exists` lines of all objects, and the end of the dump.
pub(in super::super) fn dump(objects: &[Object]) -> String {
    let lines: String = objects.iter().map(|object| line("exists", &object.head, object.parts.iter())).collect();
    lines + "exists -\n"
}

/// The lines for changes. Changed statistics alone are printed only with `--statistics`, or during a resync.
pub(in super::super) fn changes(before: &[Object], now: &[Object], with_statistics: bool) -> String {
    let mut out = String::new();
    for object in now {
        match before.iter().find(|old| old.head == object.head) {
            None => out.push_str(&line("create", &object.head, object.parts.iter())),
            Some(old) => out.push_str(&object.change(old, with_statistics).unwrap_or_default()),
        }
    }
    // DRBD 8.4 destroys a connection that becomes StandAlone.
    let standalone =
        out.lines().filter_map(|line| line.strip_prefix("change connection ")?.split_once(" connection:StandAlone"));
    let keys: Vec<String> =
        standalone.map(|(key, _)| key.to_owned()).filter(|key| key.ends_with("conn-name:peer")).collect();
    for key in keys {
        let _ = writeln!(out, "destroy peer-device {key} volume:0\ndestroy connection {key}");
    }
    for old in before.iter().rev().filter(|old| now.iter().all(|object| object.head != old.head)) {
        let _ = writeln!(out, "destroy {}", old.head);
    }
    out
}

/// The events2 lines on a node when the kernel calls a helper for a connection. The source of a resync is its first end.
pub(in super::super) fn helper_lines(disk: &SimDrbd, pair: [usize; 2], node: Ix, name: &str) -> String {
    let Some(end) = disk.end_up(node).filter(|end| pair.contains(end)) else { return String::new() };
    let source = pair[0] == end;
    let helper = match name {
        "before-resync" if source => "before-resync-source",
        "before-resync" => "before-resync-target",
        "after-resync" if disk.copies[end].primary => return String::new(),
        "after-resync" => "after-resync-target",
        "disconnected" if disk.is_84 => return String::new(),
        other => other,
    };
    let mut key = connection_key(disk, pair[usize::from(source)]);
    if name.ends_with("-resync") {
        let _ = write!(key, " volume:0 minor:{}", disk.spec.minor);
    }
    format!("call helper {key} helper:{helper}\nresponse helper {key} helper:{helper} status:0\n")
}
