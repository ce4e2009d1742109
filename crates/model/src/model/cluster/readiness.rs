//! Whether the next failover will work: what hatui has asked the nodes, and the answer for each service.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use crate::model::cluster::equipment::Inspection;
use crate::model::tools::copies::CopyLoss;
use crate::model::tools::fencing::evidence::DeviceTarget;
use crate::model::tools::fencing::fence_setup::FenceSetup;
use crate::model::tools::pacemaker::placement_rules::PlacementRules;
use crate::model::tools::pacemaker::resource::Item;
use crate::model::values::claim::{Claim, ClaimCondition, ClaimKind, ClaimStanding, ClaimWord};
use crate::model::values::fixes::Fix;
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::phrases::NOT_CHECKED;
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::wire::Stepwise;

/// The results of the queries about the next failover.
#[derive(Debug, Clone, Default)]
pub struct Readiness {
    /// `None`: not read, or not permitted.
    pub configuration: Option<Arc<Configuration>>,
    /// The devices that the fencer of one node lists for another node.
    pub listed: BTreeMap<FencePair, BTreeSet<ResourceId>>,
    /// The devices and nodes for which hatui's last check has failed.
    pub failed_checks: BTreeSet<(ResourceId, NodeName)>,
    /// By the node that has logged them.
    pub fence_attempts: BTreeMap<NodeName, Vec<crate::model::cluster::fencing::attempts::DeviceAttempt>>,
    pub inspection: Arc<Inspection>,
    pub failovers: Failovers,
    /// For the stopped resources that no other finding explains.
    pub placement_causes: Vec<crate::model::cluster::findings::placement::PlacementCause>,
    /// What `crm_verify` has against the present configuration.
    pub verify_errors: Vec<Text>,
    /// Why it has not judged the present configuration.
    pub verify_failure: Option<Text>,
    /// The tool that gave the last check no usable answer.
    pub unusable_tool: Option<UnusableTool>,
}

/// A tool that has failed, or whose answer hatui does not understand.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct UnusableTool {
    pub name: &'static str,
    pub version: Option<Text>,
}

impl core::fmt::Display for UnusableTool {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(self.name)?;
        self.version.iter().try_for_each(|version| write!(f, " {version}"))
    }
}

impl UnusableTool {
    pub fn description(&self) -> String {
        format!("{NOT_CHECKED}: no usable answer from {self}")
    }
}

/// What only the whole CIB contains.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Configuration {
    pub(crate) fencing: FenceSetup,
    /// The devices that can cut the power of each node.
    pub(crate) fence_targets: BTreeMap<NodeName, Vec<DeviceTarget>>,
    pub(crate) rules: PlacementRules,
    pub(crate) timeouts: ConfiguredTimes,
}

/// The times in the configuration that findings compute with. One that is missing is not set, or no valid time.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct ConfiguredTimes {
    /// The `failure-timeout` of each primitive.
    pub(crate) failures: BTreeMap<ResourceId, Duration>,
    /// How long each fence device may take for a fencing.
    pub(crate) fencings: BTreeMap<ResourceId, Duration>,
    /// `stonith-watchdog-timeout`. For a negative one, Pacemaker computes the value.
    pub(crate) watchdog: Option<Duration>,
    /// The intervals of the monitors with `role=Stopped`, which run where their resource does not.
    pub(crate) stopped_monitors: Vec<(ResourceId, Duration)>,
}

impl ConfiguredTimes {
    /// The parameter of a fence device that limits a fencing with this `stonith-action`.
    pub(crate) fn fencing_parameter(action: Option<&str>) -> &'static str {
        if crate::model::tools::fencing::platforms::is_off_action(action) {
            "pcmk_off_timeout"
        } else {
            "pcmk_reboot_timeout"
        }
    }
}

/// A node that would fence another one.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct FencePair {
    pub user: NodeName,
    pub target: NodeName,
}

/// What becomes of the services if a node is lost, by their top-level resources. Those that keep running are left out.
pub type Takeovers = BTreeMap<ResourceId, Takeover>;

/// The answers for all nodes.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum Failovers {
    /// This session does not check them.
    #[default]
    NotWanted,
    /// No answers for the present state yet: the check runs, or waits until the cluster is idle.
    Pending,
    /// No answers, with the reason.
    Unchecked(Text),
    Checked(BTreeMap<NodeName, Takeovers>),
}

/// The answer for one service and one lost node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Takeover {
    /// The scheduler has another place for it, and nothing is known against that.
    On(NextPlace),
    /// It stays down, because the configuration allows it no other node.
    Confined,
    Impossible(FailoverObstacle),
    /// Unknown, with what is missing.
    NotChecked(Text),
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NextPlace {
    pub nodes: BTreeSet<NodeName>,
    /// `None`: no database keeps its data.
    pub loss: Option<CopyLoss>,
    pub claim: Claim,
}

impl NextPlace {
    pub fn names(&self) -> String {
        crate::model::values::units::joined(&self.nodes, ", ")
    }

    /// The claim. For a database, it is also worth saying if no commit is lost.
    pub fn statement(&self, word: ClaimWord<'_>) -> String {
        let kept = self.loss.filter(|loss| *loss == CopyLoss::Nothing).map(|loss| format!("; {loss}"));
        self.claim.statement_with(word, &kept.unwrap_or_default())
    }
}

/// Why a service would stay down, or lose data.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FailoverObstacle {
    pub kind: ObstacleKind,
    pub description: Text,
    pub fix: Option<Fix>,
    /// The resource, if the obstacle is that it is disabled.
    pub disabled: Option<ResourceId>,
    /// The primitive, if the obstacle is that it must fail.
    pub failing: Option<ResourceId>,
}

states! {
    /// The part of the cluster that prevents a failover.
    ObstacleKind {
        /// The lost node cannot be fenced.
        Fencing = "fencing",
        /// The service recovers after a fencing that may leave the lost node running.
        FalseFencing = "false-fencing",
        /// The remaining nodes have no quorum.
        Quorum = "quorum",
        /// No DRBD copy can be promoted.
        Copies = "copies",
        /// The service recovers, but on a copy that lacks writes.
        OldCopy = "old-copy",
        /// The service recovers, but its data is on a disk of the lost node.
        LocalData = "local-data",
        /// The fence-peer handler of DRBD hangs, or is missing.
        Handler = "handler",
        /// No other node is online.
        Nodes = "nodes",
        /// The scheduler allows no other node.
        Placement = "placement",
        /// The next node lacks something that the service needs.
        Equipment = "equipment",
    }
}

impl ObstacleKind {
    pub fn condition(self) -> ClaimCondition {
        match self {
            Self::Fencing | Self::FalseFencing => ClaimCondition::Fencing,
            Self::Quorum => ClaimCondition::Quorum,
            Self::Copies | Self::OldCopy | Self::LocalData | Self::Handler => ClaimCondition::Copies,
            Self::Nodes | Self::Placement => ClaimCondition::Services,
            Self::Equipment => ClaimCondition::Equipment,
        }
    }
}

impl FailoverObstacle {
    /// The value in JSON, which has one word for all obstacles in the data, and one for the fencing.
    pub fn word(&self) -> &'static str {
        match self.kind {
            ObstacleKind::FalseFencing => ObstacleKind::Fencing.word(),
            _ if self.loses_data() => ObstacleKind::Copies.word(),
            kind => kind.word(),
        }
    }

    pub fn loses_data(&self) -> bool {
        matches!(self.kind, ObstacleKind::OldCopy | ObstacleKind::LocalData | ObstacleKind::FalseFencing)
    }
}

impl Takeover {
    /// The value in JSON.
    pub fn word(&self) -> &'static str {
        match self {
            Self::On(next) if next.claim.holds() => "yes",
            Self::Confined => "confined",
            Self::Impossible(_) => "no",
            Self::On(_) | Self::NotChecked(_) => "not-checked",
        }
    }

    pub fn claim(&self) -> Claim {
        let evidence = match self {
            Self::On(next) => return next.claim.clone(),
            Self::Confined => ClaimCondition::Services.refuted("allowed on no other node"),
            Self::NotChecked(why) => {
                ClaimCondition::Services.is(ClaimStanding::Unknown, "not checked").because(why.as_str())
            }
            Self::Impossible(obstacle) => obstacle.kind.condition().refuted(obstacle.description.to_string()),
        };
        Claim::of(ClaimKind::Takeover, vec![evidence])
    }

    pub fn obstacle(&self) -> Option<&FailoverObstacle> {
        if let Self::Impossible(obstacle) = self { Some(obstacle) } else { None }
    }
}

impl Failovers {
    /// Each answer, with the lost node and the service.
    pub fn answers(&self) -> impl Iterator<Item = (&NodeName, &ResourceId, &Takeover)> {
        let by_node = if let Self::Checked(by_node) = self { Some(by_node) } else { None };
        let nodes = by_node.into_iter().flatten();
        Stepwise(
            nodes.flat_map(|(node, takeovers)| {
                takeovers.iter().map(move |(service, takeover)| (node, service, takeover))
            }),
        )
    }

    /// The answer for a service if the one node on which it runs is lost.
    pub fn of_service(&self, service: &Item) -> Option<&Takeover> {
        self.after_loss(service.only_node()?, service.id())
    }

    pub fn after_loss(&self, node: &NodeName, service: &ResourceId) -> Option<&Takeover> {
        let Self::Checked(by_node) = self else { return None };
        by_node.get(node)?.get(service)
    }

    /// Why some answers are missing for longer than a moment.
    pub fn missing(&self) -> Option<&str> {
        if let Self::Unchecked(why) = self {
            return Some(why);
        }
        self.answers().find_map(|(.., takeover)| match takeover {
            Takeover::NotChecked(why) => Some(why.as_str()),
            Takeover::On(next) => Some(&*next.claim.objection()?.text),
            Takeover::Confined | Takeover::Impossible(_) => None,
        })
    }
}

impl Readiness {
    pub fn fence_setup(&self) -> Option<&FenceSetup> {
        self.configuration.as_deref().map(|configuration| &configuration.fencing)
    }

    /// Whether a fencer would only repeat another one: the configuration gives both the same devices for the target, and both have
    /// so far listed what it says.
    pub fn is_list_known(&self, pair: &FencePair) -> bool {
        let configured = |pair: &FencePair| self.fence_setup()?.devices_for(&pair.user, &pair.target);
        let answers = |is_related: &dyn Fn(&FencePair) -> bool| -> Vec<(&FencePair, &BTreeSet<ResourceId>)> {
            self.listed.iter().filter(|(asked, _)| is_related(asked)).collect()
        };
        let (of_user, of_target) =
            (answers(&|asked| asked.user == pair.user), answers(&|asked| asked.target == pair.target));
        let expected = configured(pair);
        !of_user.is_empty()
            && of_target.iter().any(|(_, devices)| Some(*devices) == expected.as_ref())
            && of_user.iter().chain(&of_target).all(|(asked, devices)| Some(*devices) == configured(asked).as_ref())
    }

    pub(in crate::model) fn timeouts(&self) -> Option<&ConfiguredTimes> {
        self.configuration.as_deref().map(|configuration| &configuration.timeouts)
    }

    /// The longest time that a device may take for a fencing.
    pub fn longest_fencing(&self) -> Option<Duration> {
        self.timeouts()?.fencings.values().copied().max()
    }

    pub fn rules(&self) -> Option<&PlacementRules> {
        self.configuration.as_deref().map(|configuration| &configuration.rules)
    }
}
