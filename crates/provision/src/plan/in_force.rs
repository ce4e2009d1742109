//! The values with which Corosync runs on a node, beside those in its file.

use std::collections::{BTreeMap, BTreeSet};

use crate::Machine;
use crate::inventory::{COROSYNC_CONF, CorosyncConf};
use crate::plan::edits::without_secret_lines;

pub(super) const TOKEN: &str = "totem.token";
pub(super) const CONSENSUS: &str = "totem.consensus";
pub(super) const VERSION: &str = "totem.config_version";
pub(super) const RUNNING_TOKEN: &str = "runtime.config.totem.token";
const INTERFACE: &str = "totem.interface.";
const RUNNING_CONSENSUS: &str = "runtime.config.totem.consensus";

/// The sections with which a reload can part the nodes, or change their quorum.
const SECTIONS: [&str; 3] = ["totem.", "nodelist.", "quorum."];

/// The ends of the keys that Corosync or a tool sets without the file.
const DERIVED: [&str; 5] = [".local_node_pos", ".nodeid", ".mcastaddr", ".mcastport", ".cancel_wait_for_all"];

/// What Corosync adds to the token for each node beyond two, in milliseconds.
const TOKEN_COEFFICIENT: u64 = 650;

/// knet's ping timeout is the token, divided by this default of `knet_pong_count`.
const PONG_COUNT: u64 = 2;

/// The lines of `corosync.conf` that a change of the token sets. `None`: the file has no such line.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct TokenSettings {
    pub(super) token: Option<u64>,
    pub(super) consensus: Option<u64>,
    pub(super) version: Option<u64>,
    /// The token that follows from them, in milliseconds.
    pub(super) running_token: u64,
}

/// Corosync on one node.
pub(super) struct NodeCorosync<'a> {
    pub(super) text: &'a str,
    pub(super) file: BTreeMap<String, String>,
    pub(super) in_force: &'a BTreeMap<String, String>,
    /// What Corosync adds to the token of the file, in milliseconds.
    pub(super) addition: u64,
}

/// What `hatui corosync show` prints about a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CorosyncReport {
    /// Without secrets.
    pub text: String,
    /// Token and consensus in force, in milliseconds; `None`: Corosync does not run, or only root may ask it.
    pub timers: Option<[u64; 2]>,
    /// The keys whose values in the file are not those in force.
    pub differing_keys: Vec<String>,
}

pub(super) fn number(values: &BTreeMap<String, String>, key: &str) -> Option<u64> {
    values.get(key)?.parse::<u32>().ok().map(u64::from)
}

impl<'a> NodeCorosync<'a> {
    /// `None`: its file or its values in force are unknown.
    pub(super) fn of(machine: &'a Machine) -> Option<Self> {
        let (text, in_force) = (machine.text(COROSYNC_CONF)?, &machine.corosync_values);
        number(in_force, RUNNING_TOKEN)?;
        let file = CorosyncConf::read(text);
        let coefficient = number(in_force, "totem.token_coefficient").unwrap_or(TOKEN_COEFFICIENT);
        let addition = coefficient * file.nodes.len().saturating_sub(2) as u64;
        Some(Self { text, file: file.by_runtime_key(), in_force, addition })
    }

    pub(super) fn settings_in_force(&self) -> TokenSettings {
        let [token, consensus, version, running] =
            [TOKEN, CONSENSUS, VERSION, RUNNING_TOKEN].map(|key| number(self.in_force, key));
        TokenSettings { token, consensus, version, running_token: running.unwrap_or_default() }
    }

    pub(super) fn running_consensus(&self) -> u64 {
        number(self.in_force, RUNNING_CONSENSUS).unwrap_or_default()
    }

    /// The keys that a reload would change.
    pub(super) fn differing_keys(&self) -> Vec<&str> {
        let is_derived = |key: &&String| DERIVED.iter().any(|end| key.ends_with(end));
        let keys = self.file.keys().chain(self.in_force.keys().filter(|key| !is_derived(key)));
        let mut differing = Vec::new();
        for key in keys.collect::<BTreeSet<_>>() {
            // The key stays on its node, and Corosync numbers the members of an old interface itself.
            let is_compared =
                SECTIONS.iter().any(|start| key.starts_with(start)) && key != "totem.key" && !key.contains(".member.");
            let is_of_log = key.strip_prefix("logging.").is_some_and(|rest| !rest.contains('.'));
            if (is_compared || is_of_log)
                && !self.is_ignored_in_link(key)
                && self.file.get(key) != self.in_force.get(key)
            {
                differing.push(key.as_str());
            }
        }
        differing
    }

    /// Corosync 3 replaces the `bindnetaddr` of an `interface` by the node's own address. It keeps a key that it does not know, such as
    /// `ringnumber`, without the number of its link.
    fn is_ignored_in_link(&self, key: &str) -> bool {
        let Some(rest) = key.strip_prefix(INTERFACE) else { return false };
        let name = rest.split_once('.').map_or(rest, |(_, name)| name);
        name == "bindnetaddr" || self.in_force.contains_key(&format!("{INTERFACE}{name}"))
    }

    pub(super) fn has_in_file(&self, wanted: &TokenSettings) -> bool {
        wanted.lines().iter().all(|(key, value)| number(&self.file, key) == *value)
    }

    /// Whether Corosync runs with these settings, and knet's timers follow them.
    pub(super) fn has_in_force(&self, wanted: &TokenSettings) -> bool {
        self.settings_in_force() == *wanted && !self.has_old_timers()
    }

    fn has_old_timers(&self) -> bool {
        let token = self.settings_in_force().running_token;
        for key in self.in_force.keys() {
            let Some(setting) = key.strip_prefix("runtime.config.") else { continue };
            let Some(link) = setting.strip_suffix(".knet_ping_timeout") else { continue };
            let pongs = number(self.in_force, &format!("{link}.knet_pong_count")).unwrap_or(PONG_COUNT);
            if !self.in_force.contains_key(setting) && number(self.in_force, key) != token.checked_div(pongs) {
                return true;
            }
        }
        false
    }
}

impl TokenSettings {
    pub(super) fn lines(&self) -> [(&'static str, Option<u64>); 3] {
        [(TOKEN, self.token), (CONSENSUS, self.consensus), (VERSION, self.version)]
    }

    /// Whether both have the same lines in a file.
    pub(super) fn is_written_as(&self, other: &Self) -> bool {
        self.lines() == other.lines()
    }

    /// Those in the text of a file, which does not show the token in force.
    pub(super) fn in_file(text: &str) -> Self {
        let file = CorosyncConf::read(text).by_runtime_key();
        let [token, consensus, version] = [TOKEN, CONSENSUS, VERSION].map(|key| number(&file, key));
        Self { token, consensus, version, running_token: 0 }
    }
}

impl Machine {
    /// `None`: it has no readable `corosync.conf`.
    pub fn corosync_report(&self) -> Option<CorosyncReport> {
        let running = NodeCorosync::of(self);
        Some(CorosyncReport {
            text: without_secret_lines(self.text(COROSYNC_CONF)?),
            timers: running.as_ref().map(|node| [node.settings_in_force().running_token, node.running_consensus()]),
            differing_keys: running.iter().flat_map(NodeCorosync::differing_keys).map(str::to_owned).collect(),
        })
    }
}
