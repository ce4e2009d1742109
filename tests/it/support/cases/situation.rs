//! The TOML format of the situations.
//!
//! A case starts from a healthy cluster (`base`) in which every node sends data each second. A step changes the data of
//! some nodes (`by`, default: all) or the connection to them, at a time in seconds after the start.

use std::collections::BTreeMap;

use serde::Deserialize;

/// A file of cases.
#[derive(Debug, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct File {
    /// The cases.
    pub(crate) case: Vec<Case>,
}

/// A case: steps and expected results.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Case {
    /// Its name: what it shows. Other tests refer to it by the start of the name.
    pub(crate) name: String,
    /// The cluster it starts from.
    #[serde(default)]
    pub(crate) base: Base,
    /// Nodes that are not monitored.
    #[serde(default)]
    pub(crate) unwatched: Vec<String>,
    /// Nodes that do not report their cluster node name.
    #[serde(default)]
    pub(crate) nameless: Vec<String>,
    /// Monitored nodes that have not sent any data.
    #[serde(default)]
    pub(crate) mute: Vec<String>,
    /// Whether the constraints and options of the CIB are unknown.
    #[serde(default)]
    pub(crate) untold: bool,
    /// When the results are checked, in seconds after the start; default: after the last step.
    pub(crate) at: Option<u64>,
    /// The steps.
    #[serde(default)]
    pub(crate) step: Vec<Step>,
    /// The findings, worst first: `severity rule subject: title`.
    pub(crate) findings: Vec<String>,
    /// A line that must be in the fix of one of the findings.
    pub(crate) fix: Option<String>,
    /// The verdict.
    pub(crate) verdict: Option<String>,
    /// The line beside the verdict.
    pub(crate) headline: Option<String>,
    /// Rules without enough data: `rule: missing data`.
    pub(crate) unknown: Option<Vec<String>>,
    /// The event log, oldest first: `severity subject: event`.
    pub(crate) log: Option<Vec<String>>,
}

/// The healthy clusters to start from.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(crate) enum Base {
    /// Three nodes, two links, no DRBD.
    #[default]
    Three,
    /// Two nodes, two links, DRBD 9.
    Two,
    /// Two nodes, two links, DRBD 8.4, which reports no names of peers.
    Two84,
    /// Three nodes that have not sent any data.
    Unheard,
}

/// A change at one moment.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Step {
    /// When, in seconds after the start.
    pub(crate) at: u64,
    /// The nodes whose data changes; empty: all.
    pub(crate) by: Vec<String>,
    /// Node states by name.
    pub(crate) nodes: BTreeMap<String, String>,
    /// Resources by path (`group/member`, `clone*/member`, `clone+/member` if promotable).
    pub(crate) resources: BTreeMap<String, OneOrMany>,
    /// Failed operations: `resource node task code words…`.
    pub(crate) failures: Option<Vec<String>>,
    /// Fail counts: `resource node count/threshold`.
    pub(crate) fail_counts: Option<Vec<String>>,
    /// Fencing, newest first: `action target status [by node] [at seconds] [because words…]`; `?` alone: unknown.
    pub(crate) fencing: Option<Vec<String>>,
    /// Bans in the status: `id resource node`.
    pub(crate) bans: Option<Vec<String>>,
    /// The DC, or `none`.
    pub(crate) dc: Option<String>,
    /// Whether the DC reports quorum.
    pub(crate) with_quorum: Option<bool>,
    /// `admin_epoch` of the CIB.
    pub(crate) admin_epoch: Option<u64>,
    /// `num_updates` of the CIB.
    pub(crate) updates: Option<u64>,
    /// Whether the Pacemaker versions differ.
    pub(crate) mixed: Option<bool>,
    /// Cluster options in the status; `?`: unknown.
    pub(crate) cluster: BTreeMap<String, String>,
    /// Cluster options in the CIB.
    pub(crate) options: BTreeMap<String, String>,
    /// Location constraints: `id resource node score [role] [until=time]`; `-`: the node is set by a rule.
    pub(crate) locations: Option<Vec<String>>,
    /// Order constraints: `first start|promote then`.
    pub(crate) orders: Option<Vec<String>>,
    /// Quorum.
    pub(crate) quorum: Option<Quorum>,
    /// Links of the reporting nodes: `number peer state`, or `number whole state`.
    pub(crate) links: Vec<String>,
    /// Latency: `number peer microseconds`.
    pub(crate) latency: Vec<String>,
    /// Token timeout in milliseconds.
    pub(crate) token_ms: Option<u64>,
    pub(crate) ping_timeout_ms: Option<u64>,
    /// DRBD by resource.
    pub(crate) drbd: BTreeMap<String, Drbd>,
    /// `connected`, `lost KIND`, `refused KIND`.
    pub(crate) contact: Option<String>,
    /// Whether the feeds restart and have sent no data yet.
    pub(crate) greets: bool,
    /// Whether the nodes stop sending data.
    pub(crate) silent: Option<bool>,
    /// Feeds that stop sending data.
    pub(crate) silent_feeds: Option<Vec<String>>,
    /// Failing tools: `feed tool` → kind of error, or `works`.
    pub(crate) tools: BTreeMap<String, String>,
    /// Feeds that end, with the reason.
    pub(crate) ended: BTreeMap<String, String>,
    /// Feeds with unreadable output.
    pub(crate) unreadable: BTreeMap<String, String>,
    /// Why there is no Pacemaker status: the kind of error.
    pub(crate) no_status: Option<String>,
    /// Versions of components.
    pub(crate) versions: BTreeMap<String, String>,
    /// How far the clock is ahead of hatui's, in milliseconds.
    pub(crate) ahead_ms: Option<i64>,
    /// The state of drbd.service in systemd.
    pub(crate) drbd_service: Option<String>,
    /// The LVM snapshots of a discarded copy.
    pub(crate) snapshots: Option<Vec<String>>,
    /// The newest kernel, the loaded version of DRBD, and that of this kernel if it has one. Empty: they match.
    pub(crate) kernel: Option<Vec<String>>,
    /// The configuration of the DRBD resource `store`.
    pub(crate) policies: Option<BTreeMap<String, String>>,
    /// The copies of DRBD resources, read on request.
    pub(crate) copies: BTreeMap<String, Report>,
}

/// The copy of a DRBD resource of one volume and one peer, read on request.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Report {
    /// The data changed without the peer, in KiB.
    pub(crate) changed: Option<u64>,
    /// Where it is mounted.
    pub(crate) mounted: Option<String>,
    /// The free space of the volume group below, in KiB.
    pub(crate) free: Option<u64>,
    /// `after-sb-1pri` in force.
    pub(crate) policy: Option<String>,
}

/// One or several lines.
#[derive(Debug, Clone, Deserialize)]
#[serde(untagged)]
pub(crate) enum OneOrMany {
    /// One line.
    One(String),
    /// Several lines.
    Many(Vec<String>),
}

impl OneOrMany {
    /// All lines.
    pub(crate) fn lines(&self) -> Vec<&str> {
        match self {
            Self::One(line) => vec![line],
            Self::Many(lines) => lines.iter().map(String::as_str).collect(),
        }
    }
}

/// Changes of the quorum status.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Quorum {
    pub(crate) ring: Option<String>,
    pub(crate) members: Option<Vec<String>>,
    /// Votes by name; default: 1.
    pub(crate) votes: BTreeMap<String, u32>,
    pub(crate) expected: Option<u32>,
    pub(crate) needed: Option<u32>,
    pub(crate) qdevice: Option<u32>,
    pub(crate) quorate: Option<bool>,
    pub(crate) flags: Option<Vec<String>>,
    pub(crate) blocked: bool,
}

/// Changes of a DRBD resource of one volume and one peer.
#[derive(Debug, Clone, Default, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub(crate) struct Drbd {
    pub(crate) gone: bool,
    pub(crate) volume: u32,
    /// The number of the peer, from 1; default: the other one of two.
    pub(crate) peer: Option<u32>,
    pub(crate) role: Option<String>,
    pub(crate) disk: Option<String>,
    pub(crate) client: Option<bool>,
    pub(crate) quorum: Option<bool>,
    pub(crate) suspended: Option<Vec<String>>,
    pub(crate) no_peer: bool,
    pub(crate) connection: Option<String>,
    pub(crate) peer_role: Option<String>,
    pub(crate) peer_disk: Option<String>,
    pub(crate) peer_client: Option<bool>,
    pub(crate) replication: Option<String>,
    pub(crate) done: Option<u16>,
    pub(crate) out_of_sync: Option<u64>,
    pub(crate) rate: Option<u64>,
    pub(crate) eta: Option<u64>,
    pub(crate) held_by: Option<Vec<String>>,
    /// Requests that the peer has not answered.
    pub(crate) pending: Option<u64>,
    /// Whether DRBD reports a split brain.
    pub(crate) split: bool,
}
