//! What a node has on its disks: the program that reads it there, and its output → the model's types.

mod cib;
mod copy;
mod layout;
pub mod power;
use std::collections::BTreeMap;

#[cfg(test)]
mod tests;

use core::time::Duration;
use std::collections::BTreeSet;

use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};

pub use cib::{agent_attribute, stop_marks};
pub use power::{SwitchAnswer, knows_power, read_power, switch_command};

use self::layout::{Layout, SetKey};
use super::policies::policies;
use super::read_cib_piece;
use super::setup::CorosyncConf;
use super::sources::root_program;
use crate::model::tools::cib::CibDocument;
use crate::model::tools::outage::stored::{PeerSigns, StoredState};
use crate::model::tools::outage::survival::stack_unit;
use crate::model::{DrbdName, NodeName, Text};
use crate::secrets::errors_without_secrets;
use crate::wire::{Argv, Stamp};

/// The timeout of the program.
pub const LIMIT: Duration = Duration::from_secs(90);

pub fn argv(nonce: &str, sudo: bool, with_peers: bool) -> Argv {
    root_program("hatui-stored", concat!(include_str!("prelude.sh"), include_str!("stored.sh")), sudo)
        .arg(nonce)
        .args(with_peers.then_some("peers"))
}

pub struct StoredOutput {
    /// It lacks the power of the other nodes, for which the devices in the CIB must be asked.
    pub state: StoredState,
    pub cib: Option<CibDocument>,
}

/// The output still has its secrets.
pub fn read(nonce: &str, output: &[u8], with_peers: bool) -> Result<StoredOutput, Text> {
    let mut frames = WatchFrames::new(&Nonce::new(nonce).map_err(|_| "not started")?, Bounds::default());
    frames.push(output);
    let mut report = PartialReport::default();
    while let Some(item) = frames.next() {
        match item {
            Item::Frame(frame) if frame.kind.as_str() == "bye" => {
                for (resource, _) in report.missing.into_iter().filter(|(_, sets)| !sets.is_empty()) {
                    report.state.unread.entry(resource).or_insert_with(|| Text::new("no answer from drbdadm get-gi"));
                }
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
    /// The generation identifiers that count, and have not come yet.
    missing: BTreeMap<DrbdName, BTreeSet<SetKey>>,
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
                state.corosync_conf = String::from_utf8_lossy(payload).into_owned();
                state.authkey_sum = frame.text("sum").map(Text::new);
                state.votes = CorosyncConf::read(&state.corosync_conf).votes();
                state.enabled_units = text(frame, "at_boot").split(',').filter_map(stack_unit).collect();
            }
            "drbd" => {
                for (name, policies) in policies(payload) {
                    state.files.entry(name).or_default().policies = policies;
                }
            }
            "layout" => self.add_layout(resource, frame, payload),
            "file" => {
                let file = state.files.entry(resource).or_default();
                file.editable_path = Some(Text::from_bytes(payload)).filter(|path| path.starts_with('/'));
                file.is_quorum_suspended = is_yes(frame, "suspended");
            }
            "gi" => self.add_generations(resource, frame, payload)?,
            "unread" => drop(state.unread.insert(resource, Text::from_bytes(payload))),
            "mounted" => drop(state.copies.entry(resource).and_modify(|copy| copy.is_mounted = true)),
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

    fn add_layout(&mut self, resource: DrbdName, frame: &Frame, xml: &[u8]) {
        let Some(layout) = Layout::read(xml, text(frame, "own"), is_yes(frame, "disk")) else {
            self.state.unread.insert(resource, Text::new("no readable answer from drbdadm dump-xml"));
            return;
        };
        let file = self.state.files.entry(resource.clone()).or_default();
        file.holders = layout.holders;
        file.diskless = layout.diskless;
        self.missing.insert(resource, layout.sets);
    }

    fn add_generations(&mut self, resource: DrbdName, frame: &Frame, answer: &[u8]) -> Result<(), Text> {
        const UNREADABLE: &str = "unreadable DRBD metadata";
        let volume = text(frame, "volume").parse().map_err(|_| UNREADABLE)?;
        let key = SetKey { volume, peer: frame.text("peer").map(NodeName::new) };
        if !self.missing.get_mut(&resource).is_some_and(|sets| sets.remove(&key)) {
            return Ok(());
        }

        let output = String::from_utf8_lossy(answer);
        let sets = output.split_ascii_whitespace().filter(|word| copy::is_set(word));
        let sets: Vec<_> =
            sets.map(|set| copy::volume(set, key.peer.clone())).collect::<Option<_>>().ok_or(UNREADABLE)?;
        if sets.is_empty() {
            self.state.unread.insert(resource, Text::from_bytes(&errors_without_secrets(answer.to_vec())));
        } else {
            self.state.copies.entry(resource).or_default().volumes.entry(volume).or_default().extend(sets);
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
