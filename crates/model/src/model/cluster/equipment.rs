//! Whether a node has what a service needs: its agent, programs, files, accounts and network.
//!
//! `needs` derives the questions from the configuration, each node answers them with its [`Equipment`], and `comparison` compares
//! the other nodes with the one that runs the service. A guess about a parameter can be wrong, so a thing counts as missing
//! only if that node has it. `data` judges from the same answers whether a service keeps its data on its volume.
//! `programs` looks in them for what the cluster stack itself runs.
//! `trouble` extends the comparison for a node on which something has failed.

mod comparison;
mod data;
mod needs;
mod programs;
mod trouble;

use core::fmt;
use std::collections::{BTreeMap, BTreeSet};

use super::findings::{Finding, Rule};
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;

pub use comparison::{Lack, SpareComparison, compare, have_same_accounts, unread_members};
use data::DataReport;
pub use data::{DataCheck, LocalData};
pub(crate) use data::{DataTrace, TraceKind};
pub use needs::ServiceNeeds;
pub(crate) use programs::NamedProgram;
pub use programs::ProgramCheck;
pub(crate) use programs::{MissingProgram, ProgramUse};
use trouble::NodeInventory;
pub(crate) use trouble::{ChangedFile, NamedAsset};
pub use trouble::{TroubleComparison, TroubledNode};

#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct AssetNeed {
    pub(crate) asset: Asset,
    /// Whether the start fails without it.
    pub(crate) is_required: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum AssetState {
    Present,
    /// A unit that also starts at boot.
    Enabled,
    Missing,
    /// A masked unit, a program that is not executable, or a file in the place of a mount point.
    Unusable,
    /// A script that is empty, or whose interpreter is missing.
    Broken,
    /// The user may not read it.
    Hidden,
}

/// What one node has.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Equipment {
    pub(crate) states: BTreeMap<Asset, AssetState>,
    /// Where the symbolic links in a path lead.
    pub(crate) link_targets: BTreeMap<Text, Text>,
    pub(crate) checksums: BTreeMap<Text, Text>,
    /// For each user, whether this user may read each path that exists. Only root can tell.
    pub(crate) may_read: BTreeMap<Text, BTreeMap<Text, bool>>,
    /// Whether the file system of each path has room left.
    pub(crate) has_room: BTreeMap<Text, bool>,
    /// What each unit needs, by its files on this node, and what each configuration file includes.
    pub(crate) unit_needs: BTreeMap<Text, BTreeSet<AssetNeed>>,
    /// The ids of users and groups.
    pub(crate) accounts: BTreeMap<Asset, u32>,
    /// The users and groups that own files, by mount point.
    pub(crate) owners: BTreeMap<Text, BTreeSet<Asset>>,
    /// The users of the processes of each unit.
    pub(crate) unit_users: BTreeMap<Text, BTreeSet<Asset>>,
    pub(crate) umbrellas: Vec<UmbrellaUnit>,
    pub(crate) data: DataReport,
    /// What its files of DRBD and Corosync name.
    pub(crate) stack_programs: Vec<NamedProgram>,
    /// The DRBD resources in those files.
    pub(crate) read_volumes: BTreeSet<DrbdName>,
    pub tables: crate::model::cluster::tables::NodeTables,
    pub(crate) details: NodeInventory,
    pub(crate) identity: crate::model::tools::fencing::identity::MachineIdentity,
}

/// A unit that runs no program itself, and only starts and stops other units.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UmbrellaUnit {
    pub name: Text,
    pub members: Vec<Text>,
}

/// The equipment of each node that was asked, or why it is unknown.
pub type Equipments<'a> = BTreeMap<&'a NodeName, Result<&'a Equipment, &'a Text>>;

/// Why there is no report of a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MissingReport {
    /// It was not connected when the nodes were last read.
    NotAsked,
    Failed(Text),
}

impl fmt::Display for MissingReport {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotAsked => "no data from it",
            Self::Failed(why) => why,
        })
    }
}

/// What follows from the configuration and from the files of the nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Inspection {
    pub problems: Vec<Finding>,
    /// The checks that lack their data, each with what is missing.
    pub(crate) unchecked: Vec<(Rule, Text)>,
    /// Only those with something to report.
    pub spares: Vec<SpareComparison>,
    pub programs: ProgramCheck,
    pub troubles: Vec<TroubleComparison>,
    /// Of all nodes, the most frequent first.
    pub(crate) repeated_lines: Vec<RepeatedLine>,
    /// Whether the spares were compared at all.
    pub is_compared: bool,
    /// The members that are online and have sent no report, each with the reason.
    pub unread: BTreeMap<NodeName, MissingReport>,
    /// The resource agents that are not executable.
    pub(crate) unusable_agents: BTreeMap<NodeName, Vec<Asset>>,
    pub(crate) has_qdevice: bool,
    pub(crate) reload: super::reload::ReloadInputs,
    /// Of all nodes. They are read only while the cluster has no resource.
    pub(crate) saved_cibs: Vec<super::saved_cibs::SavedCib>,
    /// The names in the node lists of all `corosync.conf`; `None`: a file is unread, or has a node without a name.
    pub(crate) corosync_nodes: Option<BTreeSet<NodeName>>,
    /// Where the resources mount their file systems.
    pub mount_points: BTreeSet<Text>,
    pub hosts: crate::model::tools::chain::HostFacts,
    pub chains: crate::model::tools::chain::Chains,
    pub data: DataCheck,
    /// Also of the nodes that have been lost since their report.
    pub identities: BTreeMap<NodeName, crate::model::tools::fencing::identity::MachineIdentity>,
    /// The primitives whose unit is one.
    pub(crate) umbrellas: BTreeMap<ResourceId, UmbrellaUnit>,
}

/// A line that Corosync keeps logging on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct RepeatedLine {
    pub(crate) node: NodeName,
    pub(crate) text: Text,
    pub(crate) count: usize,
}

impl RepeatedLine {
    pub(crate) fn description(&self) -> String {
        format!("Corosync on {} has logged {} times: {}", self.node, self.count, self.text)
    }
}

impl UmbrellaUnit {
    pub fn description(&self) -> String {
        format!(
            "{} is only an umbrella unit for {}",
            self.name,
            crate::model::values::units::joined(&self.members, ", ")
        )
    }
}

impl Equipment {
    pub fn umbrella(&self, unit: &Asset) -> Option<&UmbrellaUnit> {
        self.umbrellas.iter().find(|umbrella| unit.kind == AssetKind::Unit && umbrella.name == unit.name)
    }

    pub(crate) fn state(&self, asset: &Asset) -> Option<AssetState> {
        self.states.get(asset).copied()
    }

    pub(crate) fn account_with_id(&self, kind: AssetKind, id: u32) -> Option<Asset> {
        let found = self.accounts.iter().find(|(account, own)| account.kind == kind && **own == id);
        found.map(|(account, _)| account.clone())
    }
}
