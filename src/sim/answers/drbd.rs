//! `drbdsetup events2` and `show`, `drbdadm dump` and `--version` of DRBD 9.2.18 with utils 9.22.

use core::fmt::Write as _;

use super::super::replication::{SimConnectionState, SimCopy, SimDiskState, SimDrbd, SimResync};
use super::super::status::Ix;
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

/// The key fields of the connection of an end.
fn connection_key(world: &World, disk: &SimDrbd, end: usize) -> String {
    let name = &disk.spec.name;
    if world.scenario.drbd_84 {
        return format!("name:{name} peer-node-id:0 conn-name:peer");
    }
    format!("name:{name} peer-node-id:{} conn-name:{}", 1 - end, world.name(disk.copies[1 - end].node))
}

/// The replication state on one end.
fn replication(disk: &SimDrbd, end: usize) -> &'static str {
    let [source, target] = match &disk.resync {
        _ if !disk.connected() => return "Off",
        None => return "Established",
        Some(resync) if resync.verify => ["VerifyS", "VerifyT"],
        Some(resync) if resync.exchanging => ["WFBitMapS", "WFBitMapT"],
        Some(_) if disk.is_paused() => ["PausedSyncS", "PausedSyncT"],
        Some(_) => ["SyncSource", "SyncTarget"],
    };
    if disk.resync.as_ref().is_some_and(|resync| resync.source == end) { source } else { target }
}

/// Which end paused the resync, as one end reports it.
fn suspended(disk: &SimDrbd, end: usize) -> &'static str {
    match (disk.paused[end], disk.paused[1 - end]) {
        (false, false) => "no",
        (true, false) => "user",
        (false, true) => "peer",
        (true, true) => "user,peer",
    }
}

/// Whether an end may be promoted, and its promotion score. The flag is set while DRBD counts the peer as connected.
fn promotion(disk: &SimDrbd, end: usize, peer_connected: bool) -> (bool, u32) {
    let [own, peer] = [&disk.copies[end], &disk.copies[1 - end]];
    let own_good = own.data == SimDiskState::UpToDate;
    let good = u32::from(own_good) + u32::from(peer_connected && peer.data == SimDiskState::UpToDate);
    let score = match (own_good || own.data == SimDiskState::Inconsistent, good) {
        (_, 0) => 0,
        (true, good) => 10_000 + 100 * u32::from(own_good) + good,
        (false, good) => good,
    };
    let primary = own.primary || (peer_connected && peer.primary);
    (!primary && good > 0 && (own_good || peer_connected), score)
}

/// The data out of sync in KiB, as one end reports it.
fn out_of_sync(disk: &SimDrbd, end: usize) -> u64 {
    match &disk.resync {
        Some(resync) if disk.connected() && resync.verify => 0,
        Some(resync) if disk.connected() => resync.left,
        _ if disk.copies[end].connection == SimConnectionState::Connected => 0,
        _ => disk.copies[end].ahead,
    }
}

const fn role(primary: bool) -> &'static str {
    if primary { "Primary" } else { "Secondary" }
}

/// `/proc/drbd` of DRBD 8.4: the only place with the progress of a resync.
pub(in super::super) fn proc_drbd(world: &World, node: Ix) -> String {
    let mut text = "version: 8.4.11 (api:1/proto:86-101)\nsrcversion: F73C670A7EC572DB9CF3E5B \n".to_owned();
    for (disk, end) in world.disks.iter().filter_map(|disk| Some((disk, disk.end_up(node)?))) {
        let (own, peer) = (&disk.copies[end], &disk.copies[1 - end]);
        let (state, peer_role, peer_data) = match (own.connection, replication(disk, end)) {
            (SimConnectionState::StandAlone, _) => ("StandAlone", "Unknown", "DUnknown"),
            (SimConnectionState::Connecting, _) => ("WFConnection", "Unknown", "DUnknown"),
            (_, "Established" | "Off") => ("Connected", role(peer.primary), peer.data.name()),
            (_, state) => (state, role(peer.primary), peer.data.name()),
        };
        let (minor, own_role, data, missing) =
            (disk.spec.minor, role(own.primary), own.data.name(), out_of_sync(disk, end));
        let SimCopy { sent, received, written, read, .. } = own;
        let _ = writeln!(
            text,
            "{minor:2}: cs:{state} ro:{own_role}/{peer_role} ds:{data}/{peer_data} C r-----\n    ns:{sent} nr:{received} \
             dw:{written} dr:{read} al:8 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:{missing}"
        );
        let running = disk.resync.as_ref().filter(|resync| !resync.exchanging && disk.connected() && !disk.is_paused());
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

fn disk_objects(world: &World, disk: &SimDrbd, end: usize) -> Vec<Object> {
    let (own, peer, spec) = (&disk.copies[end], &disk.copies[1 - end], &disk.spec);
    // A frozen peer counts as connected until the next check of the connection.
    let peer_connected = own.connection == SimConnectionState::Connected;
    let yes = |flag| if flag { "yes" } else { "no" };
    let (may, score) = promotion(disk, end, peer_connected);
    let name = format!("name:{}", spec.name);
    let (key, old) = (connection_key(world, disk, end), world.scenario.drbd_84);
    let syncing = disk.resync.as_ref().filter(|resync| !resync.exchanging && disk.connected());
    let missing = out_of_sync(disk, end);
    let done = syncing.map(|resync| 100.0 * (resync.total - resync.left) as f64 / resync.total.max(1) as f64);
    let done = done.map(|done| format!("done:{done:.2}")).unwrap_or_default();
    let speed = syncing.map(|resync| match (resync.left < resync.total, resync.rate) {
        (true, rate) if rate > 0 => format!("dbdt1:{:.2} eta:{}", rate as f64 / 1024.0, resync.left / rate),
        _ => "dbdt1:0.00 eta:nan".to_owned(),
    });
    let speed = speed.unwrap_or_default();
    let (may, established, own_role) = (yes(may), yes(peer_connected), role(own.primary));
    let (peer_role, peer_data) =
        if peer_connected { (role(peer.primary), peer.data.name()) } else { ("Unknown", "DUnknown") };
    let (connection, data, replication) = (own.connection.name(), own.data.name(), replication(disk, end));
    let (suspended, minor, backing, size) = (suspended(disk, end), spec.minor, &spec.backing, spec.size_kib);
    let (read, written, received, sent) = (own.read, own.written, own.received, own.sent);
    let (log_writes, bitmap_writes) = (21 + written / 262_144, 43 + received / 65_536);
    let [from, to] = [own, peer].map(|copy| &world.scenario.node[copy.node].replication);
    let lines = [
        format!(
            "resource {name}|~role:{own_role}|~suspended:no|+force-io-failures:no write-ordering:flush|\
             ~may_promote:{may} promotion_score:{score}"
        ),
        format!(
            "connection {key}|~connection:{connection}|~role:{peer_role}|+congested:no ap-in-flight:0 rs-in-flight:0"
        ),
        format!(
            "device {name} volume:0|%minor:{minor}|~backing_dev:{backing} disk:{data} client:no quorum:yes|\
             %size:{size} read:{read} written:{written} al-writes:{log_writes} bm-writes:{bitmap_writes} \
             upper-pending:0 lower-pending:0|+al-suspended:no blocked:no"
        ),
        format!(
            "peer-device {key} volume:0|~replication:{replication}|~peer-disk:{peer_data} peer-client:no|\
             ~resync-suspended:{suspended}|%{done}|%received:{received} sent:{sent} out-of-sync:{missing} pending:0 \
             unacked:0|%{speed}"
        ),
        format!(
            "path {key} local:ipv4:{from}:{port} peer:ipv4:{to}:{port}|~established:{established}",
            port = spec.port
        ),
    ];
    let object = |line: &String| {
        let mut parts = line.split('|');
        let head = parts.next().unwrap_or_default().to_owned();
        let parts = parts.map(|part| if old { part_for_84(part) } else { part.to_owned() }).collect();
        Object { syncing: !old && syncing.is_some() && head.starts_with("peer-device"), head, parts }
    };
    // DRBD 8.4 has no paths.
    lines.iter().filter(|line| !old || !line.starts_with("path")).map(object).collect()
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

/// The parts of `drbdadm -d dump` that the watcher sends.
pub(in super::super) fn policies(world: &World, node: Ix) -> String {
    let local_disks = world.disks.iter().filter(|disk| disk.end(node).is_some());
    let lines = "fencing          resource-and-stonith;\nfence-peer       /usr/lib/drbd/crm-fence-peer.9.sh;\n";
    local_disks.flat_map(|disk| ["resource ", &disk.spec.name, " {\n", lines]).collect()
}

/// A resource as `drbdsetup show` prints it.
const IN_FORCE: &str = r#"resource "NAME" {
    _this_host {
        node-id			OWN_ID;
        volume 0 {
            device			minor MINOR;
            disk			"DISK";
            meta-disk			internal;
        }
    }
    connection {
        _peer_node_id PEER_ID;
        path {
            _this_host ipv4 OWN_ADDRESS:PORT;
            _remote_host ipv4 PEER_ADDRESS:PORT;
        }
        net {
            fencing         	resource-and-stonith;
            cram-hmac-alg   	"sha1";
            shared-secret   	"known to the nodes only";
            _name           	"PEER";
        }
    }
}

"#;

/// A resource as `drbdadm dump` prints it.
const FILE: &str = r#"# resource NAME on OWN: not ignored, not stacked
# defined at /etc/drbd.d/NAME.res:1
resource NAME {
    device               /dev/drbdMINOR minor MINOR;
    disk                 DISK;
    meta-disk            internal;
    on OWN {
        node-id OWN_ID;
        address          ipv4 OWN_ADDRESS:PORT;
    }
    on PEER {
        node-id PEER_ID;
        address          ipv4 PEER_ADDRESS:PORT;
    }
    net {
        fencing          resource-and-stonith;
        cram-hmac-alg    sha1;
        shared-secret    "known to the nodes only";
    }
    handlers {
        fence-peer       /usr/lib/drbd/crm-fence-peer.9.sh;
    }
}

"#;

/// `drbdsetup show`, without the defaults that `--show-defaults` adds.
pub(in super::super) fn in_force(world: &World, node: Ix) -> String {
    let local_disks = world.disks.iter().filter_map(|disk| Some((disk, disk.end_up(node)?)));
    let text: String = local_disks.map(|(disk, end)| filled(IN_FORCE, world, disk, end)).collect();
    if text.is_empty() { "# No currently configured DRBD found.\n".to_owned() } else { text }
}

/// `drbdadm dump`.
pub(in super::super) fn file(world: &World, node: Ix) -> String {
    let local_disks = world.disks.iter().filter_map(|disk| Some((disk, disk.end(node)?)));
    let text: String = local_disks.map(|(disk, end)| filled(FILE, world, disk, end)).collect();
    format!("# /etc/drbd.conf\nglobal {{\n    usage-count no;\n}}\n\ncommon {{\n}}\n\n{text}")
}

/// Replaces the placeholders of a text for one end of a disk, the longest first: some begin with another one.
fn filled(text: &str, world: &World, disk: &SimDrbd, end: usize) -> String {
    let [own, peer] = [end, 1 - end].map(|end| disk.copies[end].node);
    let address = |node: Ix| world.scenario.node[node].replication.as_str();
    text.replace("OWN_ADDRESS", address(own))
        .replace("PEER_ADDRESS", address(peer))
        .replace("OWN_ID", &end.to_string())
        .replace("PEER_ID", &(1 - end).to_string())
        .replace("OWN", world.name(own))
        .replace("PEER", world.name(peer))
        .replace("MINOR", &disk.spec.minor.to_string())
        .replace("PORT", &disk.spec.port.to_string())
        .replace("DISK", &disk.spec.backing)
        .replace("NAME", &disk.spec.name)
}

/// The events2 lines when the kernel calls a helper on this end.
pub(in super::super) fn helper_lines(world: &World, disk: &SimDrbd, node: Ix, name: &str) -> String {
    let Some(end) = disk.end_up(node) else { return String::new() };
    let source = disk.resync.as_ref().is_some_and(|resync| resync.source == end);
    let helper = match name {
        "before-resync" if source => "before-resync-source",
        "before-resync" => "before-resync-target",
        "after-resync" if disk.copies[end].primary => return String::new(),
        "after-resync" => "after-resync-target",
        "disconnected" if world.scenario.drbd_84 => return String::new(),
        other => other,
    };
    let mut key = connection_key(world, disk, end);
    if name.ends_with("-resync") {
        let _ = write!(key, " volume:0 minor:{}", disk.spec.minor);
    }
    format!("call helper {key} helper:{helper}\nresponse helper {key} helper:{helper} status:0\n")
}
