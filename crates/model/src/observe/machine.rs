//! The frames about the machine below a node (`watch/machine.sh`) → the model's types.

use core::net::IpAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::frame::Frame;
use hatui_parsers::history::meaning::{Meaning, WarningKind, meaning};
use hatui_parsers::log::{self, Entry, When};
use hatui_parsers::machine;

use super::logs::QueryClock;
use super::messages::{public_message, shape};
use crate::model::reports::errors::LoggedError;
use crate::model::reports::machine::{FillLevel, MachineFact, MachineUsage, Stall, percent_of};
use crate::model::tools::fencing::sbd::{DEFAULT_WATCHDOG_S, SbdDisk, SbdHeader, SbdReport};
use crate::model::{NodeName, Text};

/// The folders that the stack writes to, as `fill_levels` asks for them.
const STACK_FOLDERS: [&str; 4] = ["/var/lib/pacemaker", "/var/log", "/dev/shm", "/run"];

const ERRORS_COUNT_FOR: Duration = Duration::from_hours(1);

/// The most lines that are read of one frame. A watcher sends fewer.
const MOST_LINES: usize = 500;

/// `None`: the frame is unreadable.
pub(super) fn read(frame: &Frame) -> Option<MachineFact> {
    let text = String::from_utf8_lossy(frame.payload.as_deref().unwrap_or_default());
    Some(match (frame.kind.as_str(), frame.number("rc")) {
        ("machine", _) => MachineFact::Usage(usage(frame)?),
        ("fill", Some(0)) => MachineFact::FileSystems(fill_levels(&text)),
        ("fill", _) => MachineFact::FileSystems(Err(Text::new("df hangs on a file system"))),
        ("stalls", _) => MachineFact::Stalls(stalls(&text)),
        ("errors", Some(0 | 1)) => MachineFact::Errors(Ok(errors(frame, &text))),
        ("errors", Some(13)) => MachineFact::Errors(Err(Text::new("no log that this user may read"))),
        ("errors", _) => MachineFact::Errors(Err(Text::new("reading the logs failed"))),
        ("objection", _) => MachineFact::DrbdObjection(drbd_objection(&text)),
        ("refusal", _) => MachineFact::CorosyncObjection(corosync_objection(&text)),
        ("cards", _) => MachineFact::DownCards(down_cards(&text)),
        ("sbd", _) => MachineFact::Sbd(sbd(&text)),
        _ => return None,
    })
}

fn usage(frame: &Frame) -> Option<MachineUsage> {
    let number = |key: &str| frame.text(key)?.parse::<u64>().ok();
    let hundredths = |key: &str| frame.text(key)?.replace('.', "").parse().ok();
    Some(MachineUsage {
        load: hundredths("load")?,
        lasting_load: hundredths("load5")?,
        cpus: number("cpus")?.try_into().ok().filter(|cpus| *cpus > 0)?,
        memory_kib: number("memory")?,
        available_kib: number("available")?,
        uptime: Duration::from_secs(number("up")?),
        init_start: Duration::from_secs(number("init").unwrap_or(0)),
    })
}

fn fill_levels(output: &str) -> Result<Vec<FillLevel>, Text> {
    let mut levels: BTreeMap<&str, FillLevel> = BTreeMap::new();
    for found in machine::file_systems(output).take(MOST_LINES) {
        let level = levels.entry(found.mount_point).or_insert_with(|| FillLevel {
            mount_point: Text::new(found.mount_point),
            device: Text::new(found.device),
            size_kib: found.size_kib,
            used_kib: found.used_kib,
            free_kib: found.free_kib,
            inode_percent: (found.inodes > 0)
                .then(|| percent_of(found.inodes.saturating_sub(found.free_inodes), found.inodes)),
            stack_folders: Vec::new(),
        });
        let folder = Text::new(found.path);
        if STACK_FOLDERS.contains(&found.path) && !level.stack_folders.contains(&folder) {
            level.stack_folders.push(folder);
        }
    }
    if levels.is_empty() {
        return Err(format!("df failed: {}", public_message(output)).into());
    }
    Ok(levels.into_values().collect())
}

fn stalls(output: &str) -> Vec<Stall> {
    let stalls = machine::stalls(output).into_iter();
    stalls.map(|stall| Stall { epoch: stall.at_ms / 1000, delay: Duration::from_millis(stall.delay_ms) }).collect()
}

/// What tells something that no status does. The lines that accompany each failure of their kind are left out.
fn news<'a>(entry: &Entry<'a>) -> Option<&'a str> {
    if entry.text.split_once(" stderr: [").is_some_and(|(_, rest)| rest.trim() == "]") {
        return None;
    }
    match meaning(entry)? {
        Meaning::Warning(warning) if warning.kind == WarningKind::Echo => None,
        Meaning::Warning(warning) if entry.program != "kernel" || warning.text.contains("drbd") => Some(warning.text),
        Meaning::DaemonEnded { .. }
        | Meaning::ResetsItself { .. }
        | Meaning::Fenced { failure: Some(_), .. }
        | Meaning::FenceAgent { failure: Some(_), .. } => Some(log::without_details(entry.text)),
        _ => None,
    }
}

fn errors(frame: &Frame, lines: &str) -> Vec<LoggedError> {
    let clock = QueryClock::from_hello(frame);
    let entries = if frame.text("how") == Some("journal") { log::journal(lines) } else { log::file(lines) };
    let dated = entries.iter().take(MOST_LINES).filter_map(|entry| Some((clock.time_of(entry)?, entry, news(entry)?)));
    let mut recent: Vec<_> = dated.filter(|(at, ..)| clock.now.since(*at) < ERRORS_COUNT_FOR).collect();
    recent.sort_by_key(|(at, ..)| *at);
    // In the order of their newest lines, which whole seconds could not keep.
    let mut folded: Vec<(String, LoggedError)> = Vec::new();
    for (at, entry, text) in recent.into_iter().rev() {
        let shape = shape(entry.program, text);
        if let Some((_, known)) = folded.iter_mut().find(|(known, _)| *known == shape) {
            known.epochs.insert(0, at.secs());
            continue;
        }
        let error = LoggedError {
            program: Text::new(entry.program),
            is_error: entry.level.is_some_and(|level| level <= 3),
            text: public_message(text),
            epochs: vec![at.secs()],
            silence: clock.now.since(at),
        };
        folded.push((shape, error));
    }
    folded.into_iter().rev().map(|(_, error)| error).collect()
}

/// The errors in the output of `crm_verify -V`, without those that are about the status or have a finding of their own.
pub fn read_verify_errors(output: &[u8]) -> Vec<Text> {
    let output = String::from_utf8_lossy(output);
    // Pacemaker 3.0 ends each list of errors with this line, also about a valid CIB.
    let mut seen = BTreeSet::from([shape("", "CIB did not pass schema validation")]);
    let mut errors = Vec::new();
    for (_, text) in output.lines().take(MOST_LINES).filter_map(|line| line.split_once("error: ")) {
        let entry = Entry { when: When::Epoch(0), program: "pacemaker-schedulerd", level: Some(3), text };
        errors.extend(news(&entry).filter(|text| seen.insert(shape("", text))).map(public_message));
    }
    errors
}

/// A parse error quotes the word that follows, which can be a secret.
fn drbd_objection(errors: &str) -> Option<Text> {
    let message = errors.split("but got").next()?.split(">>>").next()?.trim_end().trim_end_matches(',');
    (!message.is_empty() && !message.contains("no resources defined")).then(|| public_message(message))
}

/// Corosync has read the file from a pipe, and names that.
fn corosync_objection(output: &str) -> Option<Text> {
    let line = output.lines().find(|line| line.contains("error"))?;
    let message = line.rsplit_once("] ").map_or(line, |(_, message)| message);
    Some(match message.split_once("/dev/fd/") {
        Some((before, after)) => {
            let after = after.trim_start_matches(|letter: char| letter.is_ascii_digit());
            public_message(&format!("{before}/etc/corosync/corosync.conf{after}"))
        }
        None => public_message(message),
    })
}

/// From the lines of `ip -o address`: `3: eth1    inet 10.0.0.5/24 …`.
fn down_cards(output: &str) -> BTreeMap<IpAddr, Text> {
    let entry = |line: &str| {
        let mut columns = line.split_whitespace();
        let (card, address) = (columns.nth(1)?, columns.nth(1)?);
        Some((address.split('/').next()?.parse().ok()?, Text::new(card)))
    };
    output.lines().take(MOST_LINES).filter_map(entry).collect()
}

/// The settings, and then the output of each query after a line `@QUERY DEVICE`.
fn sbd(text: &str) -> SbdReport {
    let mut parts = text.split("\n@");
    let settings = parts.next().unwrap_or_default();
    let outputs: BTreeMap<_, _> = parts.map(|part| part.split_once('\n').unwrap_or((part, ""))).collect();
    let output = |query: &str, path: &str| outputs.get(format!("{query} {path}").as_str()).copied();
    let paths = machine::sbd_setting(settings, "SBD_DEVICE").unwrap_or_default().split([';', ' ']);
    let disks = paths.filter(|path| path.starts_with('/')).take(3).map(|path| SbdDisk {
        path: Text::new(path),
        header: output("dump", path).map(|dump| sbd_header(dump, output("list", path).unwrap_or_default())),
    });
    // Pacemaker reads it as a time, which can have a unit.
    let watchdog_ms = machine::sbd_setting(settings, "SBD_WATCHDOG_TIMEOUT").and_then(super::read_milliseconds);
    let watchdog_s = watchdog_ms.and_then(|ms| ms.div_ceil(1000).try_into().ok());
    SbdReport {
        watchdog_s: (!settings.is_empty()).then(|| watchdog_s.unwrap_or(DEFAULT_WATCHDOG_S)),
        needs_clear_slot: machine::sbd_setting(settings, "SBD_STARTMODE") == Some("clean"),
        disks: disks.collect(),
    }
}

fn sbd_header(dump: &str, list: &str) -> Result<SbdHeader, Text> {
    let lines = dump.lines().filter(|line| !line.starts_with("==Dumping") && !line.starts_with("sbd failed"));
    let failure = || public_message(lines.clone().next().unwrap_or("no output").trim_matches(['=', ' ']));
    let header = machine::sbd_header(dump).ok_or_else(failure)?;
    let fenced = machine::sbd_slots(list).filter(|slot| matches!(slot.message, "reset" | "off" | "crashdump"));
    Ok(SbdHeader {
        uuid: header.uuid.map(Text::new),
        watchdog_s: header.watchdog_s,
        msgwait_s: header.msgwait_s,
        fenced: fenced.map(|slot| NodeName::new(slot.node)).collect(),
    })
}
