//! The states that a tool reports, that are not sound, and for which the model has no field and no rule of their own.

use core::fmt;

use crate::model::{Cluster, DrbdName, Feed, NodeName, ResourceId, Text};
use crate::wire::Stamp;

/// The field for a `ping` attribute below the value that `crm_mon` expects.
pub const CONNECTIVITY: &str = "connectivity";

/// What the word of a state means for the health of a cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Soundness {
    Sound,
    /// Normal under load or during a change: it is shown, and leaves the verdict alone.
    Passing,
    /// It is shown, and is the finding `unsound-state`.
    Trouble,
    /// The model has it, and its rules judge it with its circumstances.
    Ruled,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ToolValue {
    pub subject: ValueSubject,
    pub field: &'static str,
    pub word: Text,
    pub soundness: Soundness,
    /// `None`: hatui does not know the word.
    pub meaning: Option<&'static str>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ValueSubject {
    /// `peer` is the host name of the other end, where DRBD prints one.
    Drbd {
        name: DrbdName,
        volume: Option<u32>,
        peer: Option<NodeName>,
    },
    Node(NodeName),
    Resource(ResourceId),
}

impl ToolValue {
    /// Whether DRBD accepts no new I/O on a device. `blocked:lower` is only a busy disk.
    pub(in crate::model) fn blocks_applications(&self) -> bool {
        self.field == "blocked" && self.word.split(',').any(|side| side == "upper")
    }
}

impl fmt::Display for ToolValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.field, self.word)?;
        match &self.subject {
            ValueSubject::Drbd { peer: Some(peer), .. } => write!(f, " to {peer}"),
            _ => Ok(()),
        }
    }
}

impl Cluster {
    /// The current values, each with the node that reports it. Those of Pacemaker come from the source of the status.
    pub fn tool_values(&self, now: Stamp) -> Vec<(&NodeName, &ToolValue)> {
        let of_drbd = self.views().values().filter(|view| view.drbd.is_some()).map(|view| (view, Feed::Drbd));
        let mut all = Vec::new();
        for (view, feed) in of_drbd.chain(self.source().map(|view| (view, Feed::Pacemaker))) {
            if let (Some(values), Some(node), true) = (view.values.get(&feed), view.name(), view.is_fresh(feed, now)) {
                all.extend(values.iter().filter(|value| !self.is_miscounted(value)).map(|value| (node, value)));
            }
        }
        all
    }

    /// Whether the configuration shows that a node with poor connectivity reaches all its hosts. `crm_mon` counts each space in
    /// `host_list` as the start of a host, and so can expect more than the agent ever sets.
    fn is_miscounted(&self, value: &ToolValue) -> bool {
        let (ValueSubject::Node(node), CONNECTIVITY) = (&value.subject, value.field) else { return false };
        let (Some(cib), Some(status)) = (self.whole_cib(), &self.state().status) else { return false };
        let mut is_measured = false;
        for primitive in cib.root().all("primitive") {
            let Some((name, full)) = primitive.full_ping_attribute() else { continue };
            for (.., measured) in status.attributes.iter().filter(|(on, key, _)| on == node && key.as_str() == name) {
                if !measured.parse().is_ok_and(|measured: usize| measured > 0 && measured >= full) {
                    return false;
                }
                is_measured = true;
            }
        }
        is_measured
    }

    /// What the line of a DRBD copy must show beside its role and its disk.
    pub fn copy_notes(&self, name: &DrbdName, volume: u32, node: &NodeName, now: Stamp) -> Vec<String> {
        let mut notes = Vec::new();
        if self.volumes_without_quorum(name, node, now).contains(&volume) {
            notes.push("quorum:no".to_owned());
        }
        for (reporter, value) in self.tool_values(now) {
            if let ValueSubject::Drbd { name: own, volume: number, .. } = &value.subject
                && (reporter, own) == (node, name)
                && number.is_none_or(|number| number == volume)
            {
                notes.push(value.to_string());
            }
        }
        notes
    }

    /// The volumes for which a node itself reports that it has no DRBD quorum.
    pub fn volumes_without_quorum(&self, name: &DrbdName, node: &NodeName, now: Stamp) -> Vec<u32> {
        let view = self.views().values().find(|view| view.name() == Some(node) && view.is_fresh(Feed::Drbd, now));
        let Some(resource) = view.and_then(|view| view.drbd.as_ref()?.value.resources.get(name)) else {
            return Vec::new();
        };
        resource.volumes.iter().filter(|(_, volume)| volume.quorum == Some(false)).map(|(number, _)| *number).collect()
    }
}
