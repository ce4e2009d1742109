//! The copies of a DRBD resource on a node: the program that reads them there, and its output → the model's types.

use core::time::Duration;

use hatui_parsers::events2::{Line, parse_line};
use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};

use super::drbd;
use super::policies::policies;
use super::sources::{program, tool_path};
use crate::model::tools::drbd::generations::Generations;
use crate::model::{CopyReport, DrbdName, DrbdResource, DrbdStatus, LogicalVolume, Text, VolumeUse};
use crate::wire::{Argv, Stamp};

/// The timeout for reading the copies on a node.
pub const COPIES_LIMIT: Duration = Duration::from_secs(20);

/// The program on the node. It only reads, and contains only constants.
const PROGRAM: &str = concat!(include_str!("prelude.sh"), include_str!("copies.sh"));

/// The most volumes, and the most names in a list.
const MAX_ENTRIES: usize = 64;

/// The command that reads the copies of a DRBD resource on a node.
pub fn copies_argv(nonce: &str, sudo: bool, name: &str) -> Argv {
    let limit = COPIES_LIMIT.as_secs().to_string();
    let sudo = if sudo { "sudo" } else { "-" };
    program(tool_path("timeout").arg(limit).arg("sh"), "hatui-copies", PROGRAM.len(), PROGRAM).args([nonce, sudo, name])
}

/// Reads the output of the program, which began `at` this time.
///
/// # Errors
///
/// The status of the resource is unknown; the reason.
pub fn read_copies(nonce: &str, output: &[u8], name: &DrbdName, at: Stamp) -> Result<CopyReport, Text> {
    let nonce = Nonce::new(nonce).map_err(|_| Text::new("not started"))?;
    let mut report = CopyReport { at, ..CopyReport::default() };
    let mut status = Err(Text::new("no output from drbdsetup"));
    let mut frames = WatchFrames::new(&nonce, Bounds::default());
    frames.push(output);
    while let Some(item) = frames.next() {
        let Item::Frame(frame) = item else { continue };
        let payload = frame.payload.as_deref().unwrap_or_default();
        let number = |key: &str| frame.number(key).and_then(|number| u32::try_from(number).ok());
        match (frame.kind.as_str(), number("volume")) {
            ("events", _) => status = resource(&frame, payload, name),
            ("policies", _) => {
                report.after_split = Some(policies(payload).remove(name).unwrap_or_default().after_split);
            }
            ("gi", Some(volume)) if report.generations.len() < MAX_ENTRIES => {
                let set = frame.text("set").and_then(generations);
                report.generations.extend(number("peer").zip(set).map(|(peer, set)| ((peer, volume), set)));
            }
            ("mount" | "holder" | "program" | "writes" | "lvm", Some(volume))
                if report.uses.len() < MAX_ENTRIES || report.uses.contains_key(&volume) =>
            {
                add_use(report.uses.entry(volume).or_default(), &frame);
            }
            _ => {}
        }
    }
    report.status = status?;
    Ok(report)
}

/// The status of the resource in the output of `drbdsetup events2 --now --statistics`.
fn resource(frame: &Frame, payload: &[u8], name: &DrbdName) -> Result<DrbdResource, Text> {
    if frame.number("rc") != Some(0) {
        return Err(Text::from_bytes(payload.trim_ascii()));
    }
    let mut status = DrbdStatus::default();
    for line in payload.split(|byte| *byte == b'\n') {
        if let Ok(Line::Event(event)) = parse_line(line) {
            drbd::apply(&mut status, &event);
        }
    }
    status.resources.remove(name).ok_or_else(|| Text::from(format!("DRBD resource {name} is down")))
}

/// A set of `drbdadm get-gi`: four hexadecimal numbers, then flags.
pub(super) fn generations(set: &str) -> Option<Generations> {
    let mut numbers = set.split(':').map(|part| u64::from_str_radix(part, 16).ok());
    let mut next = || numbers.next().flatten();
    Some(Generations { current: next()?, bitmap: next()?, history: [next()?, next()?] })
}

/// Adds the use of a volume from a frame.
fn add_use(used: &mut VolumeUse, frame: &Frame) {
    let list = match frame.kind.as_str() {
        "mount" => &mut used.mounts,
        "holder" => &mut used.holders,
        "program" => &mut used.programs,
        "writes" => {
            let sectors = frame.number("sectors").and_then(|sectors| u64::try_from(sectors).ok());
            used.writes_kib_s = sectors.map(|sectors| sectors / 2);
            return;
        }
        _ => {
            used.lvm = frame.text("is").and_then(logical_volume);
            return;
        }
    };
    if list.len() < MAX_ENTRIES {
        list.extend(frame.text("of").map(|name| Text::from(name.replace("\\040", " "))));
    }
}

/// `vg0/store/4194304.00/10485760.00/`: group, name, size and free space in KiB, and the pool of a thin volume.
fn logical_volume(text: &str) -> Option<LogicalVolume> {
    let mut parts = text.split('/');
    let (group, name) = (parts.next()?, parts.next()?);
    let mut size = || parts.next()?.split('.').next()?.parse::<u64>().ok();
    let (size_kib, free_kib) = (size()?, size()?);
    let thin = parts.next().is_some_and(|pool| !pool.is_empty());
    // The names become arguments of a command.
    let is_plain = |name: &str| {
        let allowed = |c: char| c.is_ascii_alphanumeric() || "+_.-".contains(c);
        name.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '_') && name.chars().all(allowed)
    };
    if !is_plain(group) || !is_plain(name) {
        return None;
    }
    Some(LogicalVolume { group: Text::new(group), name: Text::new(name), size_kib, free_kib, thin })
}

#[cfg(test)]
mod tests {
    use super::*;

    const NONCE: &str = "0123456789abcdef";

    fn read(lines: &str) -> Result<CopyReport, Text> {
        let output = lines.replace('@', &format!("@hatui {NONCE} "));
        read_copies(NONCE, output.as_bytes(), &DrbdName::new("store"), Stamp::from_secs(9))
    }

    /// DRBD 8.4 after a split brain: it lists the connection without the name of the peer.
    const EVENTS: &str = "exists resource name:store role:Primary suspended:no write-ordering:flush
exists connection name:store peer-node-id:0 connection:StandAlone role:Unknown congested:no
exists device name:store volume:0 minor:0 disk:UpToDate size:524236 read:0 written:531421
exists peer-device name:store peer-node-id:0 volume:0 replication:Off peer-disk:DUnknown out-of-sync:3088
exists -";

    #[test]
    fn copy_report_contains_use_and_changes() {
        let report = read(&format!(
            "@hello v=1\n@events rc=0 bytes={}\n{EVENTS}\n@policies bytes=57\nresource store {{\n  after-sb-0pri   \tdiscard-zero-changes;\n\
             @gi peer=0 volume=0 set=852785405B458BE3:A2A5880687BED837:CB4E4A2A88210C39:CB4D4A2A88210C38:1:1:1\n\
             @lvm volume=0 is=vg0/store/524288.00/1048576.00/\n@mount volume=0 of=/srv/my\\040data\n@program volume=0 of=nginx\n\
             @writes volume=0 sectors=24\n@bye\n",
            EVENTS.len()
        ))
        .unwrap();
        let side = report.side(&crate::model::NodeName::new("ha-node-2"), 0);
        assert_eq!(side.changed_kib, Some(3088));
        assert_eq!(side.generations.map(|set| set.current), Some(0x8527_8540_5B45_8BE3));
        assert_eq!(report.after_split, Some([Some(Text::new("discard-zero-changes")), None, None]));
        let used = &report.uses[&0];
        assert_eq!((used.mounts[0].as_str(), used.programs[0].as_str()), ("/srv/my data", "nginx"));
        assert_eq!((used.writes_kib_s, used.lvm.as_ref().map(|lvm| lvm.free_kib)), (Some(12), Some(1_048_576)));
    }

    #[test]
    fn missing_status_reports_reason() {
        let denied = "You need to be root";
        let report = read(&format!("@hello v=1\n@events rc=20 bytes={}\n{denied}\n@bye\n", denied.len()));
        assert_eq!(report, Err(Text::new(denied)));
        assert_eq!(read("@hello v=1\n@events rc=0 bytes=8\nexists -\n"), Err(Text::new("DRBD resource store is down")));
        assert!(read("").is_err());
    }
}
