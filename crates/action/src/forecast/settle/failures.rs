//! The operations of a transition that must fail, by what is known of their agents. Of other agents hatui assumes success.

use std::collections::{BTreeMap, BTreeSet};

use super::transition::{PlacedPrimitive, Transition, nodes_of};
use super::{FailingTask, ForecastInputs, ForeseenFailure};
use crate::model::tools::chain::agents::NOT_CONFIGURED;
use crate::model::tools::chain::{AgentFault, Chains, DeviceHolder, Hazard, Holding, LinkFlaw, VolumeChain};
use crate::model::tools::drbd::openers::{Opener, OpenerKind};
use crate::model::{Finding, Fix, NodeName, Placement, ResourceId, Text, argv, fix, own};
use crate::situation::Situation;

/// One transition, with all that decides about its operations.
pub(super) struct Operations<'a> {
    pub(super) transition: &'a Transition,
    pub(super) before: &'a Placement,
    /// The failures of the rounds before.
    pub(super) earlier: &'a [ForeseenFailure],
    /// The nodes that the rounds before have fenced.
    pub(super) fenced: &'a BTreeSet<NodeName>,
    pub(super) chains: &'a Chains,
    /// The chains before an edit, which explain what is mounted now.
    pub(super) present: &'a Chains,
    pub(super) inputs: &'a ForecastInputs,
    pub(super) situation: Situation<'a>,
}

pub(super) struct FailedStart {
    pub(super) failure: ForeseenFailure,
    pub(super) elsewhere: Elsewhere,
    /// The DRBD agent whose promotion waits for this start, by a reversed order.
    pub(super) unpromoted: Option<ResourceId>,
}

/// What becomes of a start on the other nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Elsewhere {
    MayWork,
    FailsToo,
    NotTried,
}

struct FailureCause {
    reason: Text,
    fix: Fix,
}

impl FailureCause {
    fn of_problem(problem: &Finding) -> Self {
        let reason = Text::from(format!("{} [{}]", problem.title, problem.rule));
        Self { reason, fix: problem.steps.first().cloned().unwrap_or_default() }
    }

    fn of_fault(fault: &AgentFault) -> Self {
        Self { reason: fault.reason.clone(), fix: fault.fix.clone() }
    }

    fn failing(self, task: FailingTask, instance: PlacedPrimitive) -> ForeseenFailure {
        let PlacedPrimitive { resource, node } = instance;
        ForeseenFailure { resource, task, node, reason: self.reason, fix: self.fix.without_keys() }
    }
}

impl Operations<'_> {
    /// DRBD cannot demote a device that is open. The cluster then tries to stop it, which fails for the same reason.
    pub(super) fn failed_stops(&self) -> Vec<ForeseenFailure> {
        let mut failures = Vec::new();
        for volume in &self.chains.volumes {
            for node in self.releasing_nodes(volume) {
                let cause = self.staying_holder(volume, node).or_else(|| self.use_by_hand(volume, node));
                failures.extend(
                    cause.map(|cause| cause.failing(FailingTask::Stop, PlacedPrimitive::new(&volume.primitive, node))),
                );
            }
        }

        for fault in self.chains.faults.iter().filter(|fault| fault.fails_stop) {
            for node in nodes_of(&self.transition.stopped, &fault.resource).filter(|node| applies_on(fault, node)) {
                failures.push(
                    FailureCause::of_fault(fault)
                        .failing(FailingTask::Stop, PlacedPrimitive::new(&fault.resource, node)),
                );
            }
        }
        failures
    }

    pub(super) fn failed_starts(&self) -> Vec<FailedStart> {
        let mut starts: Vec<_> = self.chains.faults.iter().flat_map(|fault| self.starts_with(fault)).collect();
        for volume in &self.chains.volumes {
            for holder in &volume.holders {
                let nodes = nodes_of(&self.transition.started, &holder.primitive);
                starts.extend(nodes.filter_map(|node| self.start_on_secondary(volume, holder, node)));
            }
        }
        if self.inputs.checks_equipment {
            starts.extend(self.transition.started.iter().filter_map(|instance| self.start_without_equipment(instance)));
        }
        starts.extend(self.transition.started.iter().filter_map(|instance| self.start_after_erased_failure(instance)));
        starts
    }

    /// `not configured` keeps a resource off all nodes. A fencing erases that result, but not its cause.
    fn start_after_erased_failure(&self, instance: &PlacedPrimitive) -> Option<FailedStart> {
        let failure = self.situation.status()?.failures.iter().find(|failure| {
            failure.is_of(&instance.resource)
                && failure.code == Some(NOT_CONFIGURED.into())
                && self.fenced.contains(&failure.node)
        })?;
        let reason = format!("it has failed on {} as not configured", failure.node).into();
        let cause = FailureCause { reason, fix: Fix::cleanup_after_repair(&instance.resource) };
        let failure = cause.failing(FailingTask::Start, instance.clone());
        Some(FailedStart { failure, elsewhere: Elsewhere::NotTried, unpromoted: None })
    }

    /// A lack is known for a whole service. Its last part is down, whichever one fails.
    fn start_without_equipment(&self, instance: &PlacedPrimitive) -> Option<FailedStart> {
        let service = self.situation.find(&instance.resource)?.root;
        let lack = self.situation.cluster.lack_on(&instance.node, service.id())?;
        service.primitives().last().filter(|last| last.id == instance.resource)?;
        let cause = FailureCause { reason: lack.description, fix: lack.fix.unwrap_or_default() };
        let failure = cause.failing(FailingTask::Start, instance.clone());
        Some(FailedStart { failure, elsewhere: Elsewhere::MayWork, unpromoted: None })
    }

    /// The nodes on which a mount by hand would matter, and is unknown.
    pub(super) fn unchecked(&self) -> impl Iterator<Item = String> {
        let nodes = self.chains.volumes.iter().flat_map(|volume| self.releasing_nodes(volume));
        nodes.filter_map(|node| {
            let why = match self.inputs.openers.get(node)? {
                Err(why) => why.as_str(),
                Ok(found) if self.inputs.cib.is_none() && self.exceed_file_systems(&found.devices, node) => {
                    "the configuration is not read"
                }
                Ok(_) => return None,
            };
            Some(format!("mounts on {node} not checked: {why}"))
        })
    }

    /// Whether a node has more openers than its running `Filesystem` resources explain.
    fn exceed_file_systems(&self, openers: &[Opener], node: &NodeName) -> bool {
        let running = self.situation.primitives().filter(|part| part.on.contains(node));
        openers.len() > running.filter(|part| part.is_mount()).count()
    }

    /// The primitives that may fail: they lose one of their paths, start without it, or are in a race.
    pub(super) fn endangered(&self) -> BTreeMap<ResourceId, Finding> {
        let Transition { started, stopped, after, .. } = self.transition;
        let untied = self.chains.hazards.iter().filter_map(|hazard| {
            let Hazard::Untied { user, provider, .. } = hazard else { return None };
            // A mount hides the files below it.
            let loses_path = nodes_of(stopped, provider)
                .chain(nodes_of(started, provider))
                .any(|node| PlacedPrimitive::new(user, node).role_in(after).is_some());
            let lacks_path = nodes_of(started, user)
                .map(|node| PlacedPrimitive::new(provider, node))
                .any(|mount| started.contains(&mount) || mount.role_in(after).is_none());
            (loses_path || lacks_path).then(|| (user.clone(), hazard.problem()))
        });
        untied
            .chain(self.chains.volumes.iter().filter_map(|volume| Some((volume.primitive.clone(), self.race(volume)?))))
            .collect()
    }

    /// A demotion beside the stop of a holder. The agent retries, but a busy node runs only one operation at a time.
    fn race(&self, volume: &VolumeChain) -> Option<Finding> {
        let released = self.releasing_nodes(volume);
        let holder = volume.holders.iter().find(|holder| {
            !holder.is_ordered
                && matches!(holder.order_flaw, None | Some(LinkFlaw::OnlyForStart))
                && nodes_of(&self.transition.stopped, &holder.primitive).any(|node| {
                    released.contains(node) && self.is_holding(&PlacedPrimitive::new(&holder.primitive, node))
                })
        })?;
        Some(volume.no_order(holder))
    }

    /// The mounts by hand that end, because the stop of a `Filesystem` unmounts each mount of its device.
    pub(super) fn ended_mounts(&self) -> Vec<String> {
        let holders: Vec<_> = self.present.volumes.iter().flat_map(|volume| &volume.holders).collect();
        let mut ended = Vec::new();
        for holder in &holders {
            for node in nodes_of(&self.transition.stopped, &holder.primitive) {
                let openers = self.inputs.openers.get(node).into_iter().flatten().flat_map(|found| &found.devices);
                let Some(own) = openers.clone().find(|opener| is_mount_of(opener, holder)) else { continue };
                let others = openers.filter(|opener| {
                    opener.minor == own.minor
                        && opener.kind != OpenerKind::Program
                        && !holders.iter().any(|holder| is_mount_of(opener, holder))
                        && !self.present.bind_mounts.contains(&opener.place)
                });
                ended.extend(others.map(|Opener { place, .. }| {
                    format!("the stop of {} also unmounts {place} on {node}, and kills what uses it", holder.primitive)
                }));
            }
        }
        ended
    }

    /// The primitives that keep running while the stop of another one removes what both hold.
    pub(super) fn deprived(&self) -> BTreeMap<PlacedPrimitive, String> {
        let Transition { stopped, after, .. } = self.transition;
        let mut deprived = BTreeMap::new();
        for holding @ Holding { primitive, claim, .. } in &self.present.holdings {
            for node in nodes_of(stopped, primitive) {
                let twins = self.present.twins(holding).map(|twin| PlacedPrimitive::new(twin, node));
                let staying = twins
                    .filter(|twin| self.is_holding(twin) && twin.role_in(after).is_some() && !stopped.contains(twin));
                deprived.extend(staying.map(|twin| (twin, format!("the stop of {primitive} removes its {claim}"))));
            }
        }
        deprived
    }

    fn releasing_nodes(&self, volume: &VolumeChain) -> BTreeSet<&NodeName> {
        let Transition { stopped, demoted, .. } = self.transition;
        nodes_of(stopped, &volume.primitive).chain(nodes_of(demoted, &volume.primitive)).collect()
    }

    fn starts_with(&self, fault: &AgentFault) -> Vec<FailedStart> {
        let Transition { started, promoted, monitored, .. } = self.transition;
        let id = &fault.resource;
        let monitored = nodes_of(monitored, id).filter(|_| fault.fails_monitor);
        let nodes: BTreeSet<_> = nodes_of(started, id).chain(nodes_of(promoted, id)).chain(monitored).collect();

        let elsewhere = match fault.node {
            _ if fault.exit_code == NOT_CONFIGURED => Elsewhere::NotTried,
            None => Elsewhere::FailsToo,
            Some(_) => Elsewhere::MayWork,
        };
        let starts = nodes.into_iter().filter(|node| applies_on(fault, node)).map(|node| {
            let instance = PlacedPrimitive::new(id, node);
            let is_promotion = promoted.contains(&instance) && !started.contains(&instance);
            let task = if is_promotion { FailingTask::Promote } else { FailingTask::Start };
            FailedStart { failure: FailureCause::of_fault(fault).failing(task, instance), elsewhere, unpromoted: None }
        });
        starts.collect()
    }

    fn start_on_secondary(&self, volume: &VolumeChain, holder: &DeviceHolder, node: &NodeName) -> Option<FailedStart> {
        let copy = PlacedPrimitive::new(&volume.primitive, node);
        let stays_secondary = !copy.is_promoted_in(&self.transition.after);
        // Within one transition, these orders hold too.
        let waits = matches!(holder.order_flaw, Some(LinkFlaw::Optional { .. } | LinkFlaw::OnlyForStart));
        let problem = if stays_secondary && !holder.is_colocated {
            volume.no_colocation(holder)
        } else if !holder.is_ordered && (stays_secondary || (!waits && self.transition.promoted.contains(&copy))) {
            volume.no_order(holder)
        } else {
            return None;
        };

        let failure = FailureCause::of_problem(&problem)
            .failing(FailingTask::Start, PlacedPrimitive::new(&holder.primitive, node));
        let unpromoted = matches!(holder.order_flaw, Some(LinkFlaw::Contrary(_))).then(|| volume.primitive.clone());
        Some(FailedStart { failure, elsewhere: Elsewhere::MayWork, unpromoted })
    }

    /// A resource on the device that does not stop in time.
    fn staying_holder(&self, volume: &VolumeChain, node: &NodeName) -> Option<FailureCause> {
        volume.holders.iter().find_map(|holder| {
            let instance = PlacedPrimitive::new(&holder.primitive, node);
            if !self.is_holding(&instance) {
                return None;
            }

            let problem = if self.transition.stopped.contains(&instance) {
                // With a reversed order, the stop waits for the demotion.
                matches!(holder.order_flaw, Some(LinkFlaw::Contrary(_))).then(|| volume.no_order(holder))?
            } else if !holder.is_colocated {
                volume.no_colocation(holder)
            } else if !holder.is_ordered {
                volume.no_order(holder)
            } else {
                return Some(self.tied_holder(holder));
            };
            Some(FailureCause::of_problem(&problem))
        })
    }

    /// In the copy of the CIB, a start that fails has succeeded at first.
    fn is_holding(&self, instance: &PlacedPrimitive) -> bool {
        let mut failed = self.earlier.iter().filter(|own| own.task == FailingTask::Start);
        instance.role_in(self.before).is_some()
            && !failed.any(|own| own.resource == instance.resource && own.node == instance.node)
    }

    /// A holder stays in spite of its constraints if it is unmanaged, or if they go with the clone that an edit removes.
    fn tied_holder(&self, holder: &DeviceHolder) -> FailureCause {
        let service = &holder.service;
        let parts = self.situation.find(service).map_or_default(|found| found.primitives());
        if parts.iter().all(|part| part.managed != Some(false)) {
            let reason = format!("{} does not stop first, and keeps the device open", holder.primitive);
            return FailureCause { reason: reason.into(), fix: fix!["first: ", own!["resource", "stop", service]] };
        }

        let is_in_maintenance =
            self.inputs.cib.as_ref().and_then(|cib| cib.root().find(service)).is_some_and(|own| {
                own.resources().any(|part| crate::model::tools::cib::is_true(part.meta("maintenance")))
            });

        let fix = if is_in_maintenance {
            fix!["first: ", own!["resource", "maintenance", service, "off"]]
        } else if parts.iter().any(|part| part.blocked == Some(true) && part.has_failed()) {
            Fix::cleanup_after_repair(service)
        } else {
            fix!["first: ", own!["resource", "manage", service]]
        };
        FailureCause { reason: format!("{} is unmanaged, and keeps the device open", holder.primitive).into(), fix }
    }

    fn use_by_hand(&self, volume: &VolumeChain, node: &NodeName) -> Option<FailureCause> {
        let name = volume.name.as_ref()?;
        let reported = self.inputs.openers.get(node)?.as_ref().ok()?;
        let openers: Vec<_> = reported.devices.iter().filter(|opener| opener.resource == *name).collect();
        let present = self.present.volumes.iter().find(|own| own.primitive == volume.primitive).unwrap_or(volume);
        let Opener { kind, place, .. } = self.unexplained(&openers, present, node)?;

        Some(match kind {
            OpenerKind::Mount => FailureCause {
                reason: format!("{name} is mounted at {place} outside Pacemaker").into(),
                fix: fix![format!("end that work; then on {node}: "), argv!["umount", place]],
            },
            OpenerKind::Program => FailureCause {
                reason: format!("{place} has the device of {name} open").into(),
                fix: Fix::advice(format!("end that program on {node}")),
            },
            OpenerKind::MappedDevice => FailureCause {
                reason: format!("{name} is in use by /dev/mapper/{place} outside Pacemaker").into(),
                fix: Fix::advice(format!("end that work; then deactivate that device on {node}")),
            },
        })
    }

    /// An opener that no running resource accounts for.
    fn unexplained<'o>(&self, openers: &[&'o Opener], volume: &VolumeChain, node: &NodeName) -> Option<&'o Opener> {
        let running: Vec<_> = self.situation.primitives().filter(|part| part.on.contains(node)).collect();
        if volume.holders.is_empty() {
            // An agent that hatui does not know may have opened it.
            let are_known = running.iter().all(|part| !part.has_clients() || part.has_address());
            return openers.first().copied().filter(|_| are_known);
        }

        if let Some(program) = openers.iter().find(|opener| opener.kind == OpenerKind::Program) {
            return Some(program);
        }
        let holders: Vec<_> =
            volume.holders.iter().filter(|holder| running.iter().any(|part| part.id == holder.primitive)).collect();
        // The number of devices decides, because a configured directory can be a symbolic link.
        let devices: BTreeSet<_> = openers.iter().map(|opener| opener.minor).collect();
        if devices.len() <= holders.len() || holders.iter().any(|holder| holder.directory.is_none()) {
            return None;
        }
        openers.iter().copied().find(|opener| !holders.iter().any(|holder| is_mount_of(opener, holder)))
    }
}

fn is_mount_of(opener: &Opener, holder: &DeviceHolder) -> bool {
    holder.directory.as_ref().is_some_and(|own| own.trim_end_matches('/') == opener.place.as_str())
}

fn applies_on(fault: &AgentFault, node: &NodeName) -> bool {
    fault.node.as_ref().is_none_or(|own| own == node)
}
