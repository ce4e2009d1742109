//! A cluster to simulate, read from TOML: its CIB, nodes, links, agents' durations, fencing, DRBD.

use core::fmt;
use std::collections::BTreeMap;

use serde::Deserialize;
use serde::de::{Deserializer, Error as _};

use super::drbd::quorum::QuorumSize;
use super::pacemaker::xml::Element;

const TWO_NODES: &str = include_str!("scenarios/two-nodes.toml");
const OUTAGE: &str = include_str!("scenarios/outage.toml");
const POSTGRESQL: &str = include_str!("scenarios/postgresql.toml");
const THREE_NODES: &str = include_str!("scenarios/three-nodes.toml");

/// A scenario; made by [`Scenario::from_toml`] or [`Scenario::named`], which check it.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
#[expect(clippy::struct_excessive_bools, reason = "independent switches of a file")]
pub struct Scenario {
    about: String,
    /// `two_node` of votequorum: one node alone has quorum after it has seen the other.
    #[serde(default)]
    pub(super) two_node: bool,
    /// `wait_for_all` without `two_node`, and `expected_votes` with the vote of a qdevice.
    #[serde(default)]
    pub(super) wait_for_all: bool,
    /// Whether a broken fence device still obeys a direct `off` or `on`.
    #[serde(default)]
    pub(super) only_reboot_breaks: bool,
    /// A qdevice with one vote.
    #[serde(default)]
    pub(super) qdevice: bool,
    /// SBD with a shared disk fences the nodes that have no working power device. The CIB needs a `fence_sbd` resource.
    #[serde(default)]
    pub(super) sbd: bool,
    /// Whether Corosync and Pacemaker are enabled.
    #[serde(default = "enabled")]
    pub(super) starts_at_boot: bool,
    pub(super) token_ms: u64,
    pub(super) consensus_ms: u64,
    /// From power-on to the start of Corosync.
    pub(super) boot_seconds: u64,
    /// Between a failed attempt to fence and the next.
    pub(super) fence_retry_seconds: u64,
    /// The configuration half of the CIB that the cluster starts with.
    #[serde(deserialize_with = "xml")]
    pub(super) configuration: Element,
    /// The error message of a resource's agent when its monitor fails.
    pub(super) fails_with: BTreeMap<String, String>,
    /// The duration of each task of an agent, in milliseconds.
    pub(super) takes_ms: BTreeMap<String, BTreeMap<String, u64>>,
    pub(super) node: Vec<NodeSpec>,
    pub(super) fence: Vec<FenceSpec>,
    pub(super) drbd: Vec<DrbdSpec>,
    pub(super) postgresql: Option<PostgresqlSpec>,
    /// `events2` is that of DRBD 8.4: state changes only, peers without names. The progress of a resync is not reported.
    #[serde(default)]
    pub(super) drbd_84: bool,
    /// The first DRBD resource begins with a split brain: the KiB that only one copy has, for each copy.
    #[serde(skip)]
    pub(super) split_kib: Option<[u64; 2]>,
    /// The night with incidents that comes before the start.
    #[serde(skip)]
    pub(super) past_night: Option<PastNight>,
    /// Whether the menu has the faults of an outage.
    #[serde(default)]
    pub(super) rehearses_outage: bool,
}

/// What the operator has done about the failure in the night.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum PastNight {
    FailureLeft,
    CleanedUp,
}

const fn enabled() -> bool {
    true
}

fn xml<'de, D: Deserializer<'de>>(text: D) -> Result<Element, D::Error> {
    Element::parse(&String::deserialize(text)?).map_err(D::Error::custom)
}

/// A node; its Corosync node id is its position, from 1.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct NodeSpec {
    pub(super) name: String,
    /// One address per knet link.
    pub(super) addresses: Vec<String>,
    /// The address that DRBD uses.
    pub(super) replication: String,
    /// The programs, files and units that it does not have.
    #[serde(default)]
    pub(super) lacks: Vec<String>,
    /// That of its `corosync.conf`.
    pub(super) config_version: Option<u64>,
    /// That of SMBIOS.
    pub(super) uuid: Option<String>,
}

/// A fence device and the node that it can fence.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct FenceSpec {
    pub(super) device: String,
    pub(super) target: String,
    /// The duration of fencing, in milliseconds.
    pub(super) takes_ms: u64,
    /// `pcmk_delay_base`: the head start of this target in a fence race, milliseconds.
    #[serde(default)]
    pub(super) delay_ms: u64,
    /// Whether its plug is that of a machine outside the cluster, which stays on.
    #[serde(default)]
    pub(super) is_miswired: bool,
}

/// A DRBD resource with one volume.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct DrbdSpec {
    pub(super) name: String,
    /// The nodes with a copy, in the order of their DRBD node ids.
    pub(super) nodes: Vec<String>,
    /// Without it the resource is lenient: it has two copies, no handler runs, a lone disk is trusted, and the agent
    /// neither probes nor waits. That is enough to show a failover, but not an outage.
    pub(super) fencing: Option<DrbdFencing>,
    #[serde(default)]
    pub(super) quorum: QuorumSize,
    #[serde(default)]
    pub(super) quorum_minimum_redundancy: QuorumSize,
    pub(super) minor: u32,
    pub(super) port: u16,
    pub(super) backing: String,
    pub(super) size_kib: u64,
    /// Resync rate, KiB/s.
    pub(super) rate_kib: u64,
    /// The write rate of the Primary, in KiB/s.
    pub(super) writes_kib: u64,
    /// The minimum resync after the loss of a Primary: its activity log.
    pub(super) activity_log_kib: u64,
}

/// A PostgreSQL with streaming replication.
#[derive(Debug, Clone, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct PostgresqlSpec {
    pub(super) resource: String,
    /// How far each node is behind while it is a replica.
    pub(super) lag_kib: BTreeMap<String, u64>,
}

/// The fencing policy of DRBD.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum DrbdFencing {
    DontCare,
    /// With the handlers `crm-fence-peer` and `crm-unfence-peer`.
    ResourceAndStonith,
}

impl DrbdSpec {
    pub(super) const fn has_handlers(&self) -> bool {
        matches!(self.fencing, Some(DrbdFencing::ResourceAndStonith))
    }

    pub(super) fn file(&self) -> String {
        format!("/etc/drbd.d/{}.res", self.name)
    }

    fn check(&self, scenario: &Scenario) -> Result<(), ScenarioError> {
        let is_plain_pair = self.nodes.len() == 2 && self.quorum == QuorumSize::Off;
        let mistake = if self.nodes.len() < 2 {
            "fewer than two copies"
        } else if !is_plain_pair && (scenario.drbd_84 || self.fencing.is_none()) {
            "quorum and a third copy need DRBD 9 and the key `fencing`"
        } else {
            return Ok(());
        };
        Err(ScenarioError(format!("{}: {mistake}", self.name)))
    }
}

/// Why a scenario cannot be used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ScenarioError(String);

impl fmt::Display for ScenarioError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl core::error::Error for ScenarioError {}

impl Scenario {
    /// The scenario of `hatui demo` without a name.
    pub const DEFAULT: &str = "recovered";

    /// The names of the scenarios that come with hatui.
    pub const fn names() -> &'static [&'static str] {
        &["two-nodes", "three-nodes", "split-brain", "last-night", "outage", "not-ready", "postgresql", Self::DEFAULT]
    }

    /// A scenario that comes with hatui; `None`: unknown name.
    pub fn named(name: &str) -> Option<Self> {
        let text = match name {
            "two-nodes" => TWO_NODES,
            "three-nodes" => THREE_NODES,
            "outage" => OUTAGE,
            "postgresql" => POSTGRESQL,
            "split-brain" => {
                let about = "The two nodes after a split brain: both copies have changed, Pacemaker shows no problem"
                    .to_owned();
                let split_kib = Some([48 * 1024, 12 * 1024]);
                return Self::from_toml(TWO_NODES).ok().map(|scenario| Self { about, split_kib, ..scenario });
            }
            "not-ready" => {
                let mut scenario = Self::from_toml(TWO_NODES).ok()?;
                "Two nodes; the second lacks the web server's program, Pacemaker shows no problem"
                    .clone_into(&mut scenario.about);
                scenario.node.last_mut()?.lacks.push("/usr/sbin/nginx".to_owned());
                return Some(scenario);
            }
            "last-night" => {
                let about = "Two nodes after a night with a crash and a power loss: H tells what happened".to_owned();
                return Self::from_toml(TWO_NODES).ok().map(|scenario| Self {
                    about,
                    past_night: Some(PastNight::FailureLeft),
                    ..scenario
                });
            }
            Self::DEFAULT => {
                let about =
                    "The default: two healthy nodes, with the incidents of the last night in the history".to_owned();
                return Some(Self {
                    about,
                    past_night: Some(PastNight::CleanedUp),
                    ..Self::from_toml(TWO_NODES).ok()?
                });
            }
            _ => return None,
        };
        Self::from_toml(text).ok()
    }

    /// The two nodes as a cluster with other names, service address and mount point. `None` keeps the address.
    pub fn two_nodes(
        cluster: &str,
        nodes: [&str; 2],
        address: Option<&str>,
        mount: &str,
    ) -> Result<Self, ScenarioError> {
        let old = ["my_cluster", "ha-node-1", "ha-node-2", "10.10.0.100", "/srv/store"];
        let new = [cluster, nodes[0], nodes[1], address.unwrap_or(old[3]), mount];
        // A new name can be an old one.
        let mark = |at: usize| format!("<<{at}>>");
        let text = (0..old.len()).fold(TWO_NODES.to_owned(), |text, at| text.replace(old[at], &mark(at)));
        Self::from_toml(&(0..new.len()).fold(text, |text, at| text.replace(&mark(at), new[at])))
    }

    /// A scenario from TOML. Unknown keys and names of unknown nodes are errors.
    pub fn from_toml(text: &str) -> Result<Self, ScenarioError> {
        let scenario: Self = toml::from_str(text).map_err(|error| ScenarioError(error.to_string()))?;
        scenario.drbd.iter().try_for_each(|drbd| drbd.check(&scenario))?;
        let copies = scenario.drbd.iter().flat_map(|drbd| &drbd.nodes);
        let mut referenced = scenario.fence.iter().map(|device| &device.target).chain(copies);
        match referenced.find(|name| scenario.node.iter().all(|node| node.name != **name)) {
            Some(name) => Err(ScenarioError(format!("no such node: {name}"))),
            None => Ok(scenario),
        }
    }

    /// A short description.
    pub fn about(&self) -> &str {
        &self.about
    }

    /// The name of the cluster.
    pub fn cluster(&self) -> &str {
        self.configuration.option("cluster-name").unwrap_or_default()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn builtin_scenarios_parse() {
        for name in Scenario::names() {
            assert!(Scenario::named(name).is_some(), "{name}");
        }
        assert!(Scenario::named("no-such").is_none());
    }

    #[test]
    fn two_nodes_scenario_accepts_custom_names() {
        let scenario = Scenario::two_nodes("shop", ["ha-node-2", "db"], Some("192.168.122.9"), "/data").unwrap();
        let names: Vec<_> = scenario.node.iter().map(|node| node.name.as_str()).collect();
        assert_eq!((scenario.cluster(), names.as_slice()), ("shop", ["ha-node-2", "db"].as_slice()));
        let configuration = scenario.configuration.to_string();
        assert!(configuration.contains("\"192.168.122.9\"") && configuration.contains("\"/data\""), "{configuration}");
    }

    #[test]
    fn an_unknown_key_is_refused() {
        let text = format!("colour = \"red\"\n{TWO_NODES}");
        assert!(Scenario::from_toml(&text).unwrap_err().to_string().contains("colour"));
    }

    #[test]
    fn drbd_84_with_three_copies_is_refused() {
        let error = Scenario::from_toml(&format!("drbd_84 = true\n{OUTAGE}")).unwrap_err();
        assert!(error.to_string().contains("need DRBD 9"), "{error}");
    }

    #[test]
    fn fence_device_for_unknown_node_is_refused() {
        let text = TWO_NODES.replace("target = \"ha-node-2\"", "target = \"ha-node-9\"");
        assert_eq!(Scenario::from_toml(&text).unwrap_err().to_string(), "no such node: ha-node-9");
    }
}
