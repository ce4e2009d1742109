//! What a node has on its disks: the program that reads it there, and its output → the model's types.

mod cib;
mod copy;
mod power;

use core::time::Duration;
use std::collections::BTreeMap;

use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};

pub(crate) use cib::stop_marks;
pub use power::power_command;
pub(crate) use power::read_power;

use super::policies::policies;
use super::sources::root_program;
use super::{errors_without_secrets, read_cib_piece};
use crate::model::cib::CibDocument;
use crate::model::stored::{PeerSigns, StoredState, StoredVotes, TieRule};
use crate::model::{DrbdName, NodeName, Text};
use crate::wire::{Argv, Stamp};

/// The timeout of the program.
pub(crate) const LIMIT: Duration = Duration::from_secs(90);

pub(crate) fn argv(nonce: &str, sudo: bool, with_peers: bool) -> Argv {
    root_program("hatui-stored", concat!(include_str!("prelude.sh"), include_str!("stored.sh")), sudo)
        .arg(nonce)
        .args(with_peers.then_some("peers"))
}

pub(crate) struct StoredOutput {
    /// It lacks the power of the other nodes, for which the devices in the CIB must be asked.
    pub(crate) state: StoredState,
    pub(crate) cib: Option<CibDocument>,
}

/// The output still has its secrets.
pub(crate) fn read(nonce: &str, output: &[u8], with_peers: bool) -> Result<StoredOutput, Text> {
    let mut frames = WatchFrames::new(&Nonce::new(nonce).map_err(|_| "not started")?, Bounds::default());
    frames.push(output);
    let mut report = PartialReport::default();
    while let Some(item) = frames.next() {
        match item {
            Item::Frame(frame) if frame.kind.as_str() == "bye" => {
                let state = StoredState { peers: with_peers.then_some(report.peers), ..report.state };
                return Ok(StoredOutput { state, cib: report.cib });
            }
            Item::Frame(frame) => report.add(&frame)?,
            Item::Raw(_) => {}
            Item::Error(error) => return Err(Text::from(format!("unreadable report: {error}"))),
        }
    }
    Err(Text::new("the report is incomplete"))
}

#[derive(Default)]
struct PartialReport {
    state: StoredState,
    cib: Option<CibDocument>,
    peers: PeerSigns,
    /// The first device of each resource: `drbd0`.
    devices: BTreeMap<DrbdName, String>,
}

impl PartialReport {
    fn add(&mut self, frame: &Frame) -> Result<(), Text> {
        let state = &mut self.state;
        let payload = frame.payload.as_deref().unwrap_or_default();
        let resource = DrbdName::new(text(frame, "resource"));
        match frame.kind.as_str() {
            "cib" => {
                let written = seconds(text(frame, "written"));
                self.cib = read_cib_piece(payload, &["cib"]).ok();
                state.cib = Some(
                    self.cib
                        .as_ref()
                        .and_then(|document| cib::read(document, written))
                        .ok_or("its CIB is unreadable")?,
                );
            }
            "corosync" => {
                state.votes = votes(frame);
                state.starts_at_boot = is_yes(frame, "at_boot");
            }
            "drbd" => {
                for (name, policies) in policies(payload) {
                    state.files.entry(name).or_default().policies = policies;
                }
            }
            "host" => {
                let file = state.files.entry(resource).or_default();
                let nodes = if is_yes(frame, "disk") { &mut file.holders } else { &mut file.diskless };
                nodes.insert(NodeName::new(text(frame, "node")));
            }
            "file" => {
                let file = state.files.entry(resource).or_default();
                file.editable_path = Some(Text::from_bytes(payload)).filter(|path| path.starts_with('/'));
                file.is_quorum_suspended = is_yes(frame, "suspended");
            }
            "gi" => {
                let volume = copy::volume(text(frame, "set"), frame.text("peer").map(NodeName::new));
                let (number, volume) =
                    text(frame, "volume").parse().ok().zip(volume).ok_or("unreadable DRBD metadata")?;
                state.copies.entry(resource).or_default().volumes.entry(number).or_default().push(volume);
            }
            "unread" => {
                drop(state.unread.insert(resource, Text::from_bytes(&errors_without_secrets(payload.to_vec()))));
            }
            "mounted" => drop(state.copies.entry(resource).and_modify(|copy| copy.is_mounted = true)),
            "mount" => {
                drop(state.copies.entry(resource).and_modify(|copy| copy.mounts.push(Text::from_bytes(payload))));
            }
            "minor" => drop(self.devices.insert(resource, format!("drbd{}", text(frame, "number")))),
            "boot" => {
                let log = String::from_utf8_lossy(payload);
                for (name, copy) in state.copies.iter_mut().filter(|(_, copy)| copy.replicated_until.is_none()) {
                    let names = [name.as_str(), self.devices.get(name).map_or("", String::as_str)];
                    copy.replicated_until = copy::replicated_until(&log, names, seconds(text(frame, "ended")));
                }
            }
            "own" => self.peers.own_addresses.push(Text::new(text(frame, "address"))),
            "answers" => self.peers.answering.push(Text::new(text(frame, "address"))),
            _ => {}
        }
        Ok(())
    }
}

fn text<'a>(frame: &'a Frame, key: &str) -> &'a str {
    frame.text(key).unwrap_or_default()
}

fn is_yes(frame: &Frame, key: &str) -> bool {
    text(frame, key) == "yes"
}

fn seconds(text: &str) -> Option<Stamp> {
    text.parse::<u32>().ok().map(|seconds| Stamp::from_secs(seconds.into()))
}

fn votes(frame: &Frame) -> StoredVotes {
    let tie = if is_yes(frame, "tie_breaker") {
        TieRule::OneHalf
    } else if is_yes(frame, "two_node") {
        TieRule::BothHalves
    } else {
        TieRule::Never
    };
    StoredVotes {
        qdevice: is_yes(frame, "qdevice").then(|| text(frame, "device_votes").parse::<u8>().map_or(1, usize::from)),
        tie,
        waits_for_all: is_yes(frame, "wait_for_all"),
        is_weighted: is_yes(frame, "weighted"),
    }
}
