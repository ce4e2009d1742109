//! The settings and failures that keep a primitive from starting on any node.

use super::cause::{Cause, Reason, reason};
use super::context::WhyContext;
use crate::model::{Item, NodeState, Primitive, ResourceId, Restriction, RestrictionOrigin, Role, Text};

impl WhyContext<'_> {
    /// Whether a setting keeps a primitive from starting on any node.
    pub(super) fn is_kept_down(&self, root: &Item, id: &ResourceId) -> bool {
        !self.settings(root, id).is_empty()
    }

    /// The reasons in the settings of the resource, for all nodes.
    pub(super) fn settings(&self, root: &Item, id: &ResourceId) -> Vec<Reason> {
        let parts = self.index.parts(id);
        let mut found = Vec::new();
        if self.situation.status().is_some_and(|status| status.options.stop_all_resources == Some(true)) {
            found.push(reason(id, Cause::StopAll));
        }
        if self.situation.cluster.lacks_fence_device() && self.is_nowhere(id) {
            found.push(reason(id, Cause::NoFenceDevice));
        }
        found.extend(parts.iter().find_map(|part| part.locked_to.clone()).map(|node| reason(id, Cause::Locked(node))));
        found.extend(
            (!parts.is_empty() && parts.iter().all(|part| part.orphaned == Some(true)))
                .then(|| reason(id, Cause::Orphaned)),
        );
        // Until its cleanup, a blocked resource follows no target role.
        let blocked = parts.iter().find(|part| part.blocked == Some(true));
        let blocks = blocked.map(|part| self.blocked(root, part));
        if blocks.as_ref().is_none_or(Vec::is_empty) {
            found.extend(self.disabled(root, id, parts));
        }
        found.extend(self.zero_limit(root, &["clone-node-max"]));
        if let Some(on_fail) = self.on_fail(root, id).or_else(|| self.reconnect_wait(root, id)) {
            found.push(on_fail);
        } else if let Some(blocks) = blocks {
            found.extend(blocks);
        } else if parts.iter().any(|part| part.managed == Some(false)) {
            found.push(self.unmanaged(id));
        } else if matches!(root, Item::Group(group) if group.managed == Some(false)) && self.is_nowhere(id) {
            // A member waits for the start of its group, even if it is managed itself.
            found.push(self.unmanaged(root.id()));
        }
        found
    }

    /// A restriction of a primitive as a reason of the resource that sets it; `None`: the configuration shows none.
    pub(super) fn restricted(&self, id: &ResourceId, restriction: Restriction) -> Option<Reason> {
        let meta = self.situation.cluster.meta()?;
        // The parts that Pacemaker makes for a bundle have its meta attributes.
        let id = &match self.situation.cluster.configured_resource(id) {
            Some(configured) => ResourceId::new(configured.id()),
            None => self.index.root(id)?.id().clone(),
        };
        Some(match (meta.origin(id, restriction)?, restriction) {
            (RestrictionOrigin::Resource(owner), Restriction::Stopped) => reason(&owner, Cause::Stopped),
            (RestrictionOrigin::Resource(owner), Restriction::Unpromoted) => reason(&owner, Cause::NotToPromote),
            (RestrictionOrigin::Resource(owner), Restriction::Unmanaged) => reason(&owner, Cause::Unmanaged),
            (RestrictionOrigin::Resource(owner), Restriction::Maintenance) => reason(&owner, Cause::Maintenance),
            (RestrictionOrigin::OverDefault(owner) | RestrictionOrigin::Contested { resource: owner, .. }, _) => {
                let (name, value) = meta.own.get(&owner)?.get_key_value(restriction.attribute())?;
                let cause = match self.situation.cluster.contested_lifting(id, restriction) {
                    Some(lifting) => Cause::Contested { name: name.clone(), value: value.clone(), lifting },
                    None => Cause::Override { name: name.clone(), value: value.clone() },
                };
                reason(&owner, cause)
            }
            (RestrictionOrigin::Defaults(root), _) => {
                let (name, value) = meta.defaults.get_key_value(restriction.attribute())?;
                reason(&root, Cause::Default { name: name.clone(), value: value.clone() })
            }
        })
    }

    /// The first of these limits of a clone that is 0.
    pub(super) fn zero_limit(&self, root: &Item, names: &[&str]) -> Option<Reason> {
        let name = names.iter().find(|name| self.clone_limit(root.id(), name) == Some(0))?;
        Some(reason(root.id(), Cause::ZeroLimit(Text::new(name))))
    }

    pub(super) fn clone_limit(&self, clone: &ResourceId, name: &str) -> Option<usize> {
        self.meta(clone, name)?.parse().ok()
    }

    fn disabled(&self, root: &Item, id: &ResourceId, parts: &[&Primitive]) -> Option<Reason> {
        let instances = if let Item::Clone(set) = root { set.instances.as_slice() } else { &[] };
        // The status also shows a clone as disabled if only its promotion is.
        let may_run = |item: &Item| matches!(item, Item::Clone(set) if set.target == Some(Role::Unpromoted));
        let set = core::iter::once(root).chain(instances).find(|item| item.is_disabled() && !may_run(item));
        let is_stopped = parts.iter().any(|part| part.target == Some(Role::Stopped));
        let shown = set.map(Item::id).or(is_stopped.then_some(id))?;
        Some(self.restricted(id, Restriction::Stopped).unwrap_or_else(|| reason(shown, Cause::Stopped)))
    }

    pub(super) fn unmanaged(&self, id: &ResourceId) -> Reason {
        if self.situation.status().is_some_and(|status| status.options.maintenance_mode == Some(true)) {
            return reason(id, Cause::MaintenanceMode);
        }
        let set = self.restricted(id, Restriction::Maintenance).or_else(|| self.restricted(id, Restriction::Unmanaged));
        let mut nodes = self.index.parts(id).iter().flat_map(|part| &part.on);
        let holder = nodes.find(|node| self.situation.state(node) == Some(NodeState::Maintenance));
        set.unwrap_or_else(|| reason(id, holder.cloned().map_or(Cause::Unmanaged, Cause::HeldByMaintenance)))
    }

    /// A failure after which the cluster must not recover the primitive. A stop blocks by default.
    fn on_fail(&self, root: &Item, id: &ResourceId) -> Option<Reason> {
        let rules = self.rules()?;
        self.index.ties(root).failures.iter().copied().filter(|failure| failure.is_of(id)).find_map(|failure| {
            let policy = rules.on_fail_of(id, failure.task.as_deref().filter(|task| *task != "stop")?)?.clone();
            let is_final = matches!(policy.as_str(), "stop" | "block");
            is_final.then(|| reason(id, Cause::OnFail { failure: Box::new(failure.clone()), policy }))
        })
    }

    fn blocked(&self, root: &Item, part: &Primitive) -> Vec<Reason> {
        let twice = self.situation.status().and_then(|status| status.part_active_twice(&part.id));
        let policy = twice.and_then(|twice| self.situation.cluster.meta()?.value(&twice.id, "multiple-active"));
        if let Some(twice) = twice.filter(|_| policy.is_some_and(|policy| policy == "block")) {
            return vec![reason(&twice.id, Cause::ActiveTwice { nodes: twice.on.clone(), is_mount: twice.is_mount() })];
        }
        // The ticket is a reason of its own, and a cleanup would not help.
        if self.situation.cluster.freeze_of(&part.id).is_some() {
            return Vec::new();
        }
        let mut failures = self.index.ties(root).failures.iter().copied();
        let stop = failures.find(|failure| failure.is_of(&part.id) && failure.task.as_deref() == Some("stop"));
        let causes = [Some(Cause::Blocked), stop.map(|stop| Cause::Failed(Box::new(stop.clone())))];
        causes.into_iter().flatten().map(|cause| reason(&part.id, cause)).collect()
    }
}
