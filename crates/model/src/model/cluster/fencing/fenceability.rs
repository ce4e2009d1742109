//! Whether a lost node can be fenced. Findings, what-if, previews and the fencing board all ask here.
//!
//! The fencer of each node decides which devices it can use (`stonith_admin --list`). For a node that was not asked, the
//! configuration stands in.
//!
//! The fencing levels and the failures of the devices count too, and so does a fencing that has failed.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::cluster::equipment::MissingProgram;
use crate::model::cluster::findings::ADD_FENCE_DEVICE;
use crate::model::cluster::readiness::{FencePair, Readiness};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::fencing::evidence::NodeDevice;
use crate::model::tools::fencing::fence_setup::{FenceDevice, FenceSetup, switches_nothing};
use crate::model::tools::fencing::sbd::SbdObstacle;
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::tools::pacemaker::resource::Primitive;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::fixes::{Fix, Remedy, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::without_domain;

/// Whether the other nodes can fence a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Fenceability {
    /// The cluster recovers resources without fencing.
    Disabled,
    Possible {
        /// The nodes that can use its devices.
        users: Vec<NodeName>,
        /// Whether it resets itself if they fail.
        has_watchdog: bool,
    },
    Impossible(FenceObstacle),
    /// The configuration was not read, or a device was not asked for its nodes.
    Unknown,
}

/// Why a node cannot be fenced.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum FenceObstacle {
    /// No other node is online.
    NoNode,
    /// None is configured.
    NoDevice,
    /// No device lists the node. One may list it under a similar name.
    NotListed(Option<SimilarTarget>),
    Disabled(ResourceId),
    /// No other node may use this device.
    Banned(ResourceId),
    Failed {
        device: ResourceId,
        user: NodeName,
    },
    /// A node that would use the device lacks its agent, or a tool of it.
    Program(Box<MissingProgram>),
    /// The first of its levels. Each names a device that cannot fence the node.
    Level(u8),
    /// Each way to fence the node has only devices like this one.
    SwitchesNothing(ResourceId),
    Sbd(SbdObstacle),
    /// All looks well, but the last real attempt has failed.
    LastFailed,
    /// Pacemaker would rely on this device, or has no other.
    Refuted(Box<NodeDevice>),
}

/// A device with a short name for a long one, or the reverse.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SimilarTarget {
    device: ResourceId,
    name: NodeName,
}

/// Whether a node can use a device for a target, from good to bad.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Usability {
    Usable,
    Unknown,
    Failed,
    NotListed,
}

impl Fenceability {
    /// What is wrong with the devices of the node. The lack of all devices, or of other nodes, is a problem of the whole cluster.
    pub fn device_obstacle(self) -> Option<FenceObstacle> {
        match self {
            Self::Impossible(FenceObstacle::NoNode | FenceObstacle::NoDevice) => None,
            Self::Impossible(obstacle) => Some(obstacle),
            Self::Disabled | Self::Possible { .. } | Self::Unknown => None,
        }
    }
}

impl FenceObstacle {
    /// Whether Pacemaker would count the node as fenced anyway.
    pub fn reports_success(&self) -> bool {
        matches!(self, Self::Refuted(device) if !device.target.is_disabled)
    }

    pub fn description(&self, target: &NodeName) -> String {
        match self {
            Self::NoNode => "no other node is online".to_owned(),
            Self::NoDevice => "no fence device".to_owned(),
            Self::NotListed(None) => format!("no fence device lists {target}"),
            Self::NotListed(Some(SimilarTarget { device, name })) => {
                format!("no fence device lists {target}; {device} lists {name}")
            }
            Self::Disabled(device) => format!("fence device {device} disabled"),
            Self::Banned(device) => format!("fence device {device} banned from the other nodes"),
            Self::Failed { device, user } => format!("fence device {device} failed on {user}"),
            Self::Program(missing) => missing.description(),
            Self::Level(index) => format!("fencing level {index} names a device that cannot fence {target}"),
            Self::SwitchesNothing(device) => {
                format!("only {device} is set to fence {target}, and it cannot switch a node off")
            }
            Self::Sbd(obstacle) => obstacle.description(),
            Self::LastFailed => "its last fencing failed, and none has succeeded since".to_owned(),
            Self::Refuted(device) if device.target.is_disabled => {
                format!("{} is refuted and disabled", device.target.id)
            }
            Self::Refuted(device) => format!("{target} may stay on, because {} is refuted", device.target.id),
        }
    }

    pub fn fix(&self, target: &NodeName) -> Fix {
        let check = fix!["; check on another node: ", argv!["stonith_admin", "--list", target]];
        match self {
            Self::NoNode => Fix::advice("start another node"),
            Self::NoDevice => Fix::advice(ADD_FENCE_DEVICE),
            Self::NotListed(None) => {
                fix![format!("add {target} to pcmk_host_list or pcmk_host_map of its device"), check]
            }
            Self::NotListed(Some(SimilarTarget { device, .. })) => {
                fix![format!("write {target} in pcmk_host_list or pcmk_host_map of {device}"), check]
            }
            Self::Disabled(device) => {
                let command = argv!["crm_resource", "-r", device, "--meta", "-d", "target-role"];
                Fix::either(Remedy::Start(device.clone()), command).without_keys()
            }
            Self::Banned(device) => {
                fix![
                    "allow it on another node; its constraints: ",
                    argv!["crm_resource", "--constraints", "-r", device]
                ]
            }
            Self::Failed { device, .. } => {
                fix!["repair it; check it again on the fencing board; then ", Fix::cleanup(device)].without_keys()
            }
            Self::Program(missing) => missing.fix(),
            Self::Level(_) => Fix::advice("correct the levels; check with: cibadmin -Q -o fencing-topology"),
            Self::SwitchesNothing(device) => Fix::advice(format!(
                "give {target} a fencing level after that of {device}, with a device that cuts the power"
            )),
            Self::Sbd(obstacle) => obstacle.fix(),
            Self::Refuted(device) => device.fix(),
            Self::LastFailed => {
                let retry = Fix::either(Remedy::Fence(target.clone()), argv!["stonith_admin", "--reboot", target]);
                fix![format!("repair the fence device, then prove it when {target} may be restarted: "), retry]
                    .without_keys()
            }
        }
    }
}

impl Cluster {
    /// Whether `target` can be fenced if it is lost together with the nodes in `lost`.
    pub fn fenceability(&self, target: &NodeName, lost: &[NodeName]) -> Fenceability {
        let Some(status) = self.state().status.as_deref() else { return Fenceability::Unknown };
        if status.options.fencing_enabled == Some(false) {
            return Fenceability::Disabled;
        }
        let members = status.members.iter().filter(|member| member.kind == NodeKind::Member && member.state().is_up());
        let users: Vec<_> =
            members.map(|member| &member.name).filter(|name| *name != target && !lost.contains(name)).collect();
        if users.is_empty() {
            return Fenceability::Impossible(FenceObstacle::NoNode);
        }
        if self.lacks_fence_device() {
            return Fenceability::Impossible(FenceObstacle::NoDevice);
        }
        let is_member = status.member(target).is_some_and(|member| member.state().is_up());
        let mut refuted = self.device_states(target).unwrap_or_default();
        refuted.retain(|device| device.state.is_refuted());
        let question =
            FenceQuestion { cluster: self, status, readiness: self.readiness(), target, users, refuted: &refuted };
        let answer = question.answer();
        // After its success, Pacemaker tries no other device.
        let has_other_way = matches!(answer, Fenceability::Possible { .. });
        if let Some(device) = refuted.into_iter().find(|device| device.target.is_tried_first || !has_other_way) {
            return Fenceability::Impossible(FenceObstacle::Refuted(Box::new(device)));
        }
        match answer {
            Fenceability::Possible { .. } | Fenceability::Unknown
                if is_member && self.standing_fence_failure(target).is_some() =>
            {
                Fenceability::Impossible(FenceObstacle::LastFailed)
            }
            answer => answer,
        }
    }

    /// Whether fencing is enabled without any means for it. The scheduler then starts nothing.
    pub fn lacks_fence_device(&self) -> bool {
        let Some(status) = self.state().status.as_deref() else { return false };
        status.options.fencing_enabled == Some(true)
            && !status.primitives().any(Primitive::is_fence_device)
            && self.unlisted_resources() == 0
            && !self.has_watchdog_fencing()
    }

    /// Whether only a majority of the votes can fence; `None`: unknown.
    pub fn fencing_needs_majority(&self) -> Option<bool> {
        let quorum = self.state().quorum.as_ref()?;
        Some(quorum.quorum? > quorum.expected_votes? / 2 && !self.ignores_quorum())
    }

    /// Whether a partition without quorum goes on as if it had it.
    pub fn ignores_quorum(&self) -> bool {
        self.quorum_policy() == QuorumPolicy::Ignore
    }

    pub fn quorum_policy(&self) -> QuorumPolicy {
        match self.state().status.as_ref().and_then(|status| status.options.no_quorum_policy.as_deref()) {
            Some("ignore") => QuorumPolicy::Ignore,
            Some("freeze") => QuorumPolicy::Freeze,
            Some("suicide" | "fence") => QuorumPolicy::Fence,
            _ => QuorumPolicy::Stop,
        }
    }
}

/// What a partition without quorum does: `no-quorum-policy`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum QuorumPolicy {
    Ignore,
    /// What runs keeps running, and nothing is recovered.
    Freeze,
    /// All services stop. With `demote`, unpromoted instances stay.
    Stop,
    /// Its nodes are fenced.
    Fence,
}

impl PacemakerStatus {
    /// Whether a fence device has failed on a node, and does not run there again.
    pub fn has_device_failed(&self, device: &ResourceId, user: &NodeName) -> bool {
        let runs = |part: &Primitive| part.id == *device && part.on.contains(user) && part.failed != Some(true);
        self.failures.iter().any(|failure| failure.resource == *device && failure.node == *user)
            && !self.primitives().any(runs)
    }
}

struct FenceQuestion<'a> {
    cluster: &'a Cluster,
    status: &'a PacemakerStatus,
    readiness: &'a Readiness,
    target: &'a NodeName,
    /// The nodes that remain.
    users: Vec<&'a NodeName>,
    refuted: &'a [NodeDevice],
}

impl<'a> FenceQuestion<'a> {
    fn answer(&self) -> Fenceability {
        let setup = self.readiness.fence_setup();
        if setup.is_none() && self.users.iter().any(|user| self.listed(user).is_none()) {
            return Fenceability::Unknown;
        }
        let relies_on_watchdog =
            setup.map_or(self.cluster.has_watchdog_fencing(), |setup| setup.relies_on_watchdog(self.target));
        // A node resets itself only after it has lost its quorum.
        let has_watchdog = relies_on_watchdog && self.cluster.fencing_needs_majority() != Some(false);
        let methods = self.methods();
        let best = methods.iter().map(|devices| self.usability_of_all(devices)).min();
        // Levels that are unknown can make a listed device useless.
        let knows_levels = setup.is_some_and(|setup| setup.levels.iter().all(|level| level.target.is_some()));
        if best == Some(Usability::Usable) || has_watchdog {
            let users = self.able_users(&methods);
            return if knows_levels { Fenceability::Possible { users, has_watchdog } } else { Fenceability::Unknown };
        }
        if best == Some(Usability::Unknown) {
            Fenceability::Unknown
        } else {
            Fenceability::Impossible(self.obstacle(&methods))
        }
    }

    /// The sets of devices that Pacemaker tries: the levels of the target, or else each device alone.
    fn methods(&self) -> Vec<Vec<&'a ResourceId>> {
        let levels = self.readiness.fence_setup().into_iter().flat_map(|setup| setup.levels_of(self.target));
        let mut methods: Vec<Vec<_>> = levels.map(|level| level.devices.iter().collect()).collect();
        let devices = self.status.primitives().filter(|part| part.is_fence_device());
        let devices: BTreeMap<_, _> = devices.map(|part| (&part.id, &part.agent)).collect();
        if methods.is_empty() {
            methods.extend(devices.keys().map(|device| vec![*device]));
        }
        methods.retain(|method| !method.iter().all(|id| devices.get(id).is_some_and(|agent| switches_nothing(agent))));
        methods
    }

    /// Each device of a level can be used by another node.
    fn usability_of_all(&self, devices: &[&ResourceId]) -> Usability {
        let of_device = |device: &&ResourceId| self.users.iter().map(|user| self.usability(device, user)).min();
        devices.iter().filter_map(of_device).max().unwrap_or(Usability::NotListed)
    }

    fn able_users(&self, methods: &[Vec<&ResourceId>]) -> Vec<NodeName> {
        let working: Vec<_> =
            methods.iter().filter(|devices| self.usability_of_all(devices) == Usability::Usable).flatten().collect();
        let is_able = |user: &NodeName| working.iter().any(|device| self.usability(device, user) == Usability::Usable);
        self.users.iter().copied().filter(|user| is_able(user)).cloned().collect()
    }

    fn listed(&self, user: &NodeName) -> Option<&'a BTreeSet<ResourceId>> {
        self.readiness.listed.get(&FencePair { user: user.clone(), target: self.target.clone() })
    }

    fn configured_devices(&self) -> impl Iterator<Item = &'a FenceDevice> + use<'a> {
        self.readiness.fence_setup().into_iter().flat_map(|setup| &setup.devices)
    }

    fn usability(&self, device: &ResourceId, user: &NodeName) -> Usability {
        let by_configuration = || {
            let Some(device) = self.configured_devices().find(|own| own.id == *device) else {
                // A device from a template is only in the status.
                return (!self.status.primitives().any(|part| part.id == *device)).then_some(false);
            };
            if device.serves(user) { device.lists(self.target) } else { Some(false) }
        };
        let is_listed = self.listed(user).map(|devices| devices.contains(device)).or_else(by_configuration);
        let works = !self.readiness.failed_checks.contains(&(device.clone(), user.clone()))
            && !self.status.has_device_failed(device, user)
            && self.refuted.iter().all(|own| own.target.id != *device)
            && self.cluster.missing_fence_program(user, device).is_none()
            && self.cluster.sbd_obstacle(device, user).is_none();
        // A device that does not answer cannot be asked for its nodes.
        let is_asked =
            || self.configured_devices().any(|own| own.id == *device && own.targets.is_none() && own.serves(user));
        match is_listed {
            Some(false) if works || !is_asked() => Usability::NotListed,
            _ if !works => Usability::Failed,
            Some(_) => Usability::Usable,
            None => Usability::Unknown,
        }
    }

    fn obstacle(&self, methods: &[Vec<&ResourceId>]) -> FenceObstacle {
        for device in methods.iter().flatten() {
            if let Some(user) = self.users.iter().find(|user| self.usability(device, user) == Usability::Failed) {
                if let Some(missing) = self.cluster.missing_fence_program(user, device) {
                    return FenceObstacle::Program(Box::new(missing.clone()));
                }
                let failed = FenceObstacle::Failed { device: (*device).clone(), user: (*user).clone() };
                return self.cluster.sbd_obstacle(device, user).map_or(failed, FenceObstacle::Sbd);
            }
        }
        self.readiness
            .fence_setup()
            .map_or(FenceObstacle::NotListed(None), |setup| setup.obstacle(self.target, &self.users))
    }
}

impl FenceSetup {
    /// What in the configuration keeps `users` from fencing a node, given that they cannot.
    pub(in crate::model) fn obstacle(&self, target: &NodeName, users: &[&NodeName]) -> FenceObstacle {
        let levels: Vec<_> = self.levels_of(target).collect();
        let tried = self
            .devices
            .iter()
            .filter(|device| levels.is_empty() || levels.iter().any(|level| level.devices.contains(&device.id)));
        for device in tried.filter(|device| device.lists(target) != Some(false)) {
            if device.is_disabled {
                return FenceObstacle::Disabled(device.id.clone());
            }
            if !users.iter().any(|user| device.serves(user)) {
                return FenceObstacle::Banned(device.id.clone());
            }
        }
        if self.switching_methods(target).is_empty()
            && let Some(device) = self.fence_methods(target).into_iter().flat_map(|(_, devices)| devices).next()
        {
            return FenceObstacle::SwitchesNothing(device.id.clone());
        }
        levels.first().map_or_else(
            || FenceObstacle::NotListed(self.similar_target(target)),
            |level| FenceObstacle::Level(level.index),
        )
    }

    fn similar_target(&self, target: &NodeName) -> Option<SimilarTarget> {
        let host = |name: &NodeName| without_domain(name).to_ascii_lowercase().replace(['-', '_'], "");
        self.devices.iter().find_map(|device| {
            let name = device.targets.iter().flatten().find(|name| *name != target && host(name) == host(target))?;
            Some(SimilarTarget { device: device.id.clone(), name: name.clone() })
        })
    }
}
