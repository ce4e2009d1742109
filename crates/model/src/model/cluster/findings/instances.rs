//! Clones and bundles that lack instances or are promoted nowhere, and where the status lists more or less than can run.

use std::collections::{BTreeMap, BTreeSet};

use super::context::RuleContext;
use super::failures::with_failed_probe;
use super::finding::Finding;
use super::resources::{down_delay, is_down, should_run};
use super::rules::Rule;
use super::{RuleOutcome, Severity, critical, info, raise_after, warning};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::cib::CibElement;
use crate::model::tools::pacemaker::config::{Colocation, Score};
use crate::model::tools::pacemaker::member::{Member, NodeKind, NodeState};
use crate::model::tools::pacemaker::resource::{Bundle, CloneSet, Item, Primitive, Role};
use crate::model::tools::pacemaker::status::{Failure, PacemakerStatus};
use crate::model::values::fixes::{Fix, argv, fix, own};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::wire::Stamp;

/// A clone, with what decides about its nodes.
struct CloneScope<'c, 'a> {
    context: &'c RuleContext<'a>,
    status: &'a PacemakerStatus,
    clone: &'c CloneSet,
    /// The primitives of one instance that should run.
    parts: &'c [&'c Primitive],
}

/// How many instances a clone should have.
struct InstanceCount {
    with_all_nodes: usize,
    with_online_nodes: usize,
}

pub(super) fn bundle_stopped(context: &RuleContext<'_>, item: &Item, bundle: &Bundle) -> Option<Finding> {
    let id = &bundle.id;
    let lacks_promoted = item.has_roles() && bundle.payloads().all(|part| part.role != Role::Promoted);
    if lacks_promoted && bundle.payloads().any(should_run) && !item.is_kept_unpromoted() {
        let finding = critical(Rule::ResourceStopped, id, format!("{id}: no instance promoted")).help(Fix::ask_why(id));
        return Some(context.with_status_evidence(finding, "0 promoted"));
    }
    let enabled = bundle.replicas.iter().filter(|replica| replica.container().is_some_and(should_run));
    let stopped =
        enabled.filter(|replica| replica.members.iter().any(|part| should_run(part) && is_down(context, part))).count();
    let title = format!("{id}: {stopped} of {} replicas stopped", bundle.replicas.len());
    let severity = if stopped == bundle.replicas.len() { Severity::Critical } else { Severity::Warning };
    let finding = Finding::new(Rule::ResourceStopped, id, severity, title).help(Fix::ask_why(id));
    (stopped > 0).then(|| context.with_status_evidence(finding, "Stopped"))
}

pub(super) fn clone_stopped(context: &RuleContext<'_>, item: &Item, clone: &CloneSet) -> Option<RuleOutcome> {
    // The status also shows a clone as disabled if only its promotion is.
    if item.is_disabled() && !item.is_kept_unpromoted() {
        return None;
    }
    let enabled = clone.instances.iter().map(|instance| instance.primitives().filter(|part| should_run(part)));
    let instances: Vec<Vec<_>> = enabled.map(Vec::from_iter).filter(|parts| !parts.is_empty()).collect();
    let scope = CloneScope { context, status: context.status()?, clone, parts: instances.first()? };
    let running = instances.iter().filter(|parts| parts.iter().all(|part| part.role != Role::Stopped)).count();
    let promoted = instances.iter().filter(|parts| parts.iter().any(|part| part.role == Role::Promoted)).count();
    let lacks_promoted = clone.promotable && promoted == 0 && !item.is_kept_unpromoted() && scope.may_promote();
    if running == instances.len() && !lacks_promoted {
        return None;
    }
    let id = &clone.id;
    let wanted = scope.wanted(instances.len());
    let all = wanted.with_all_nodes.max(running);
    // A failure on a node whose instance runs again does not explain a missing one.
    let is_over =
        |failure: &Failure| item.primitives().any(|part| failure.is_of(&part.id) && part.on.contains(&failure.node));
    let is_open = |part: &Primitive| {
        [part.failed, part.blocked].contains(&Some(true))
            || context.failures_of(&part.id).iter().any(|failure| !is_over(failure))
    };
    let has_finding = item.primitives().any(|part| is_open(part) || part.is_fence_device());
    let finding = if running == 0 && !has_finding {
        critical(Rule::ResourceStopped, id, format!("{id}: 0 of {all} instances running"))
    } else if lacks_promoted && running > 0 {
        critical(Rule::ResourceStopped, id, format!("{id}: no instance promoted"))
    } else if running < wanted.with_online_nodes && !has_finding {
        warning(Rule::ResourceStopped, id, format!("{id}: {running} of {all} instances running"))
    } else {
        return None;
    };
    let finding = with_failed_probe(context, finding, |probed| scope.contains(probed));
    let delay = if finding.severity == Severity::Critical { down_delay(context) } else { context.delay(&finding, 3) };
    let evidence = format!("{running} of {all} running, {promoted} promoted");
    Some(raise_after(context.with_status_evidence(finding.help(Fix::ask_why(id)), evidence), delay))
}

/// For each clone, the positions of the stopped instances beyond those that its nodes may run.
pub(in crate::model) fn surplus_instances(cluster: &Cluster, now: Stamp) -> BTreeMap<ResourceId, Vec<usize>> {
    let mut surplus = BTreeMap::new();
    let Some(status) = cluster.state().status.as_deref() else { return surplus };
    // Each instance of a unique clone has a number, and is configured for itself.
    let is_spare = |part: &Primitive| {
        part.role == Role::Stopped && ![part.failed, part.blocked].contains(&Some(true)) && !part.id.contains(':')
    };
    let is_idle = |instance: &Item| instance.primitives().all(is_spare);
    let mut context = None;
    for item in &status.resources {
        let Item::Clone(clone) = item else { continue };
        let Some(idle) = clone.instances.iter().find(|instance| is_idle(instance)) else { continue };
        let context = context.get_or_insert_with(|| RuleContext::new(cluster, now));
        let parts: Vec<&Primitive> = idle.primitives().collect();
        let listed = clone.instances.len();
        let wanted = CloneScope { context, status, clone, parts: &parts }.wanted(listed).with_all_nodes;
        let positions = (0..listed).rev().filter(|position| is_idle(&clone.instances[*position]));
        surplus.insert(clone.id.clone(), positions.take(listed - wanted).collect());
    }
    surplus
}

/// The configured resources that the status leaves out.
pub(super) fn unlisted(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    let (Some(status), Some(Ok(cib))) = (context.status(), context.cluster.current_cib()) else { return results };
    let listed: BTreeSet<&str> = status.resources.iter().map(|item| item.id().as_str()).collect();
    for resource in cib.root().section("resources").into_iter().flat_map(CibElement::children) {
        // Some versions list such a clone, as if it had an instance.
        let zero = (resource.meta("clone-max") == Some("0")).then_some("clone-max=0");
        if !resource.is_resource() || (listed.contains(resource.id()) && zero.is_none()) {
            continue;
        }
        let id = ResourceId::new(resource.id());
        let is_empty = resource.name() != "bundle" && resource.all("primitive").is_empty();
        let cause = zero.or(is_empty.then_some("no members"));
        let finding = match cause {
            Some(cause) => info(Rule::ResourceUnlisted, &id, format!("{id} has no instance: {cause}"))
                .help(fix!["see its configuration: ", own!["config", &id]]),
            None => warning(Rule::ResourceUnlisted, &id, format!("{id}: state unknown, crm_mon does not list it"))
                .meaning("It can run unmanaged on an offline node, or its configuration is invalid")
                .help(fix!["where it runs: ", argv!["crm_resource", "--locate", "-r", &id]])
                .help(fix!["errors in the configuration: ", argv!["crm_verify", "--live-check", "-V"]]),
        };
        // The status of a new resource comes after its configuration. A status that counts more than it lists is not merely late.
        let delay = if cause.is_some() || context.cluster.unlisted_resources() > 0 { 0 } else { 3 };
        results.push(raise_after(
            context.with_status_evidence(finding, "configured, but has no instance in the status"),
            delay,
        ));
    }
    results
}

impl CloneScope<'_, '_> {
    fn number(&self, name: &str) -> Option<usize> {
        self.context.cluster.configured_resource(&self.clone.id)?.meta(name)?.parse().ok()
    }

    fn may_promote(&self) -> bool {
        self.number("promoted-max").or_else(|| self.number("master-max")) != Some(0)
    }

    fn contains(&self, id: &ResourceId) -> bool {
        *id == self.clone.id || self.parts.iter().any(|part| part.id.without_instance() == id.without_instance())
    }

    /// Without `clone-max`, the status lists an instance for each node, also for those that may not run the clone.
    fn wanted(&self, listed: usize) -> InstanceCount {
        let is_numbered = self.parts.iter().any(|part| part.id.contains(':'));
        let per_node = self.number("clone-node-max").filter(|_| is_numbered).unwrap_or(1);
        let nodes: Vec<_> = self.status.members.iter().filter(|member| self.is_meant_for(member)).collect();
        let online = nodes.iter().filter(|member| member.state() == NodeState::Online && member.shutdown != Some(true));
        let usable = online.filter(|member| !self.is_kept_off(&member.name) && !self.is_cut_off(member)).count();
        InstanceCount {
            with_all_nodes: if nodes.is_empty() { listed } else { listed.min(nodes.len().saturating_mul(per_node)) },
            with_online_nodes: listed.min(usable.saturating_mul(per_node)),
        }
    }

    fn is_meant_for(&self, member: &Member) -> bool {
        let node = &member.name;
        if matches!(member.kind, NodeKind::Guest(_)) && self.status.bundle_of(node).is_some() {
            return false;
        }
        self.parts.iter().all(|part| {
            let allowed = self.context.cluster.locations_allow(&part.id, node, self.context.now);
            allowed.unwrap_or_else(|| !self.is_banned(node))
        })
    }

    /// A Remote node counts as online while its connection is on a lost node, but nothing can start there.
    fn is_cut_off(&self, member: &Member) -> bool {
        let connections = self.status.primitives().filter(|part| part.id.as_str() == member.name.as_str());
        member.kind == NodeKind::Remote
            && connections.flat_map(|part| &part.on).any(|host| self.context.node_state(host).is_unclean())
    }

    fn is_banned(&self, node: &NodeName) -> bool {
        self.status.bans.iter().any(|ban| !ban.promoted_only && ban.node == *node && self.contains(&ban.resource))
    }

    /// Whether a colocation keeps the clone off a node. If the other resource is missing there, that one has the finding.
    fn is_kept_off(&self, node: &NodeName) -> bool {
        let pairs = self.context.configured(|view| Some(&view.relations.as_ref()?.value.colocations));
        let of_sets = self.context.cluster.readiness().rules().map(|rules| &rules.of_sets.colocations);
        let all = pairs.map(|(_, pairs)| pairs).into_iter().chain(of_sets).flatten();
        all.filter(|rule| self.contains(&rule.resource)).any(|rule| match rule.score {
            Score::Infinity => self.has_partner(rule, node) == Some(false),
            Score::MinusInfinity => self.has_partner(rule, node) == Some(true),
            Score::Of(_) => false,
        })
    }

    /// `None`: the partner is no resource, but a tag or a template.
    fn has_partner(&self, rule: &Colocation, node: &NodeName) -> Option<bool> {
        let parts = self
            .status
            .resources
            .iter()
            .flat_map(|item| item.primitives().filter(move |part| *item.id() == rule.with || part.id == rule.with));
        let needs_promoted = rule.with_role == Some(Role::Promoted);
        parts.map(|part| part.on.contains(node) && (!needs_promoted || part.role == Role::Promoted)).max()
    }
}
