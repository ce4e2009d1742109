//! Resources: failed, blocked, down, disabled, unmanaged, orphaned or active twice.

use std::collections::BTreeMap;

use super::context::{RuleContext, count, in_maintenance, list, on};
use super::fencing::ADD_FENCE_DEVICE;
use super::{RuleOutcome, Severity, critical, info, raise, raise_after, warning};
use crate::model::{
    Bundle, CloneSet, Failure, Fix, Item, NodeName, NodeState, Primitive, Problem, ResourceId, Restriction,
    RestrictionOrigin, Role, Rule, Topic, argv, fix,
};

/// All instances of each resource, without fence devices.
pub(super) fn instances<'a>(context: &RuleContext<'a>) -> BTreeMap<&'a ResourceId, Vec<&'a Primitive>> {
    let mut by_id: BTreeMap<&ResourceId, Vec<&Primitive>> = BTreeMap::new();
    for primitive in context.primitives().filter(|primitive| !primitive.is_fence_device()) {
        by_id.entry(&primitive.id).or_default().push(primitive);
    }
    by_id
}

fn is_set(flag: Option<bool>) -> bool {
    flag == Some(true)
}

/// The nodes where instances are active, without UNCLEAN nodes.
fn active_nodes<'a>(context: &RuleContext<'_>, instances: &[&'a Primitive]) -> Vec<&'a NodeName> {
    let mut nodes: Vec<&NodeName> = instances
        .iter()
        .filter(|instance| instance.role != Role::Stopped)
        .flat_map(|instance| &instance.on)
        .filter(|node| !context.node_state(node).is_unclean())
        .collect();
    nodes.sort_unstable();
    nodes.dedup();
    nodes
}

/// Whether a resource has a finding about a failure.
fn has_failure(context: &RuleContext<'_>, part: &Primitive) -> bool {
    is_set(part.failed) || is_set(part.blocked) || context.failures().iter().any(|failure| failure.is_of(&part.id))
}

/// Failed and blocked resources.
pub(super) fn failed(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let failures = context.failures();
    let mut results = Vec::new();
    let instances = instances(context);
    let devices = context.fence_devices();
    let listed = |failure: &Failure| {
        instances.keys().any(|id| failure.is_of(id)) || devices.iter().any(|device| failure.is_of(&device.id))
    };
    for failure in failures.iter().filter(|failure| !listed(failure)) {
        let id = &failure.resource;
        let title = format!("{id} failed on {} ({})", failure.node, failure.description());
        let finding = warning(Rule::ResourceFailed, id, title).help(Fix::cleanup(id));
        results.push(raise(context.with_status_evidence(finding, "failure not cleaned up")));
    }
    for (id, instances) in instances {
        let own_failures: Vec<&Failure> = failures.iter().filter(|failure| failure.is_of(id)).collect();
        let what = own_failures
            .first()
            .map_or_else(String::new, |failure| format!(" on {} ({})", failure.node, failure.description()));
        // A restarting resource does not run yet.
        let mut running = instances.clone();
        running.retain(|instance| !matches!(instance.role, Role::Starting | Role::Stopping));
        let nodes = active_nodes(context, &running);
        let blocked = instances.iter().find(|instance| is_set(instance.blocked));
        let failed = instances.iter().any(|instance| is_set(instance.failed));
        let ignored = instances.iter().all(|instance| is_set(instance.failure_ignored) || !is_set(instance.failed));
        let (finding, evidence) = if let Some(blocked) = blocked {
            let on = if what.is_empty() { on(&blocked.on) } else { what };
            let meaning =
                "A stop failed and the node was not fenced: the cluster leaves the resource alone until a cleanup";
            (critical(Rule::ResourceBlocked, id, format!("{id} blocked{on}")).meaning(meaning), "blocked")
        } else if failed && ignored {
            (info(Rule::ResourceFailed, id, format!("{id} failed{what}, failure ignored")), "failure ignored")
        } else if failed {
            let elsewhere = instances.iter().any(|instance| !is_set(instance.failed) && instance.role != Role::Stopped);
            let severity = if elsewhere { Severity::Warning } else { Severity::Critical };
            (Problem::new(Rule::ResourceFailed, id, severity, format!("{id} FAILED{what}")), "failed")
        } else if own_failures.is_empty() {
            continue;
        } else if nodes.is_empty()
            && running.iter().flat_map(|instance| &instance.on).any(|node| context.node_state(node).is_unclean())
        {
            let title = format!("{id} on a lost node; failed earlier{what}");
            (warning(Rule::ResourceFailed, id, title), "failure not cleaned up")
        } else if nodes.is_empty() {
            let title = format!("{id} down: failed{what}");
            (critical(Rule::ResourceFailed, id, title), "failure not cleaned up")
        } else {
            let title = format!("{id} runs on {}, failed{what}", list(&nodes));
            (warning(Rule::ResourceFailed, id, title), "failure not cleaned up")
        };
        let help = Fix::cleanup(id).after_repair();
        let mut finding = context.with_status_evidence(finding.help(help), evidence);
        for failure in own_failures {
            finding = context.with_status_evidence(finding, format!("{} on {}", failure.description(), failure.node));
        }
        results.push(raise(finding));
    }
    results
}

/// Seconds that a service may be down before it is a finding: a move takes a moment.
///
/// No pause after a critical finding, such as a lost node: the cluster stays critical until the service runs. No pause
/// at the first status either: it may be the only one.
fn down_delay(context: &RuleContext<'_>) -> u64 {
    const MOVE: u64 = 3;
    // The findings of the previous refresh.
    let critical = context.cluster.findings().iter().any(|finding| finding.severity == Severity::Critical);
    let first = context.cluster.first_status().is_none_or(|since| context.now.since(since).as_secs() < MOVE);
    if critical || first { 0 } else { MOVE }
}

/// Resources that should run but are stopped.
pub(super) fn stopped(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(options) = context.status_options() else { return Vec::new() };
    // The findings about these causes are enough.
    if options.stop_all_resources == Some(true) || context.has_quorum() == Some(false) {
        return Vec::new();
    }
    let items = context.status().into_iter().flat_map(|status| &status.resources);
    let stopped: Vec<RuleOutcome> = items.filter_map(|item| item_stopped(context, item)).collect();
    // One finding if no node can run resources.
    let nowhere = !context.state.nodes.iter().any(|row| matches!(row.state, NodeState::Online | NodeState::Unknown));
    if nowhere && stopped.len() > 1 {
        let title = format!("no node can run resources: {} stopped", count(stopped.len(), "service"));
        let standby = context.state.nodes.iter().find(|row| row.state == NodeState::Standby);
        let help = standby.map_or_else(
            || "start a node, or end its standby or maintenance".into(),
            |row| Fix::end_standby(&row.name).without_keys(),
        );
        let finding = critical(Rule::ResourceStopped, Topic::Cluster, title).help(help);
        return vec![raise_after(context.with_status_evidence(finding, "no node online"), down_delay(context))];
    }
    stopped
}

fn item_stopped(context: &RuleContext<'_>, item: &Item) -> Option<RuleOutcome> {
    let finding = match item {
        Item::Primitive(primitive) if primitive.is_fence_device() => return None,
        Item::Primitive(primitive) => (should_run(primitive) && is_down(context, primitive))
            .then(|| down_finding(context, &primitive.id, primitive))?,
        Item::Group(group) if is_set(group.disabled) => return None,
        Item::Group(group) => {
            // Later members wait for the first stopped one. If that one failed, its failure is the finding.
            let member = group.members.iter().find(|member| should_run(member) && !has_started(member))?;
            if !is_down(context, member) {
                return None;
            }
            down_finding(context, &group.id, member)
        }
        Item::Clone(clone) => return clone_stopped(context, clone),
        Item::Bundle(bundle) => bundle_unpromoted(context, item).or_else(|| replicas_stopped(context, bundle))?,
    };
    Some(raise_after(finding, down_delay(context)))
}

/// The status does not say whether a bundle is promotable, but only then do its instances have these roles.
fn bundle_unpromoted(context: &RuleContext<'_>, bundle: &Item) -> Option<Problem> {
    let instance =
        bundle.primitives().find(|part| matches!(part.role, Role::Unpromoted | Role::Promoting | Role::Demoting))?;
    let is_promoted = bundle.primitives().any(|part| part.role == Role::Promoted);
    if is_promoted || !should_run(instance) || is_kept_unpromoted(bundle) {
        return None;
    }
    let id = bundle.id();
    let finding = critical(Rule::ResourceStopped, id, format!("{id}: no instance promoted")).help(Fix::ask_why(id));
    Some(context.with_status_evidence(finding, "0 promoted"))
}

/// Whether the `target-role` of a clone or bundle forbids its promotion.
fn is_kept_unpromoted(item: &Item) -> bool {
    match item {
        Item::Clone(set) => set.target == Some(Role::Unpromoted),
        Item::Bundle(_) => item.primitives().any(|part| part.target == Some(Role::Unpromoted)),
        Item::Primitive(_) | Item::Group(_) => false,
    }
}

fn replicas_stopped(context: &RuleContext<'_>, bundle: &Bundle) -> Option<Problem> {
    let stopped: Vec<_> = bundle
        .replicas
        .iter()
        .filter(|replica| replica.members.iter().any(|member| should_run(member) && is_down(context, member)))
        .collect();
    let first = stopped.first()?.members.iter().find(|member| is_down(context, member))?;
    let title = format!("{}: {} of {} replicas stopped", bundle.id, stopped.len(), bundle.replicas.len());
    let severity = if stopped.len() == bundle.replicas.len() { Severity::Critical } else { Severity::Warning };
    let finding = Problem::new(Rule::ResourceStopped, &bundle.id, severity, title).help(Fix::ask_why(&first.id));
    Some(context.with_status_evidence(finding, "Stopped"))
}

/// A service that is down, with the state of its first stopped resource.
fn down_finding(context: &RuleContext<'_>, service: &ResourceId, primitive: &Primitive) -> Problem {
    let id = &primitive.id;
    let part = if service == id { String::new() } else { format!("{id} ") };
    let starting = primitive.role == Role::Starting || primitive.pending.as_deref() == Some("Starting");
    let state = match primitive.on.first().filter(|_| starting) {
        Some(node) => format!("Starting on {node}"),
        None if starting => "Starting".to_owned(),
        None => "Stopped".to_owned(),
    };
    if context.cluster.lacks_fence_device() && !starting {
        let finding =
            critical(Rule::ResourceDown, service, format!("{service} DOWN: nothing starts without a fence device"));
        return context.with_status_evidence(finding.help(ADD_FENCE_DEVICE), state);
    }
    let title = match waits_for(context, service, id).filter(|_| !starting) {
        Some(first) => format!("{service} DOWN: waits for {first}"),
        None => format!("{service} DOWN: {part}{state}"),
    };
    let finding = critical(Rule::ResourceDown, service, title).help(Fix::ask_why(id));
    context.with_status_evidence(finding, state)
}

/// The resource that must be started or promoted before a stopped service, with its state: `store (Promoting on a)`.
fn waits_for(context: &RuleContext<'_>, service: &ResourceId, member: &ResourceId) -> Option<String> {
    let (_, relations) = context.configured(|view| view.relations.as_ref())?;
    let mut orders = relations.value.orders.iter().filter(|order| order.then == *service || order.then == *member);
    orders.find_map(|order| {
        let items = context.status().into_iter().flat_map(|status| &status.resources);
        let is_first = |item: &Item, part: &Primitive| *item.id() == order.first || part.id == order.first;
        let first: Vec<&Primitive> =
            items.flat_map(|item| item.primitives().filter(move |part| is_first(item, part))).collect();
        let is_done = |part: &&Primitive| {
            if order.promoted { part.role == Role::Promoted } else { has_started(part) }
        };
        if first.iter().any(is_done) {
            return None;
        }
        let part = first.into_iter().max_by_key(|part| (part.role.is_moving(), !part.on.is_empty()))?;
        Some(format!("{} ({}{})", part.id, part.role, on(&part.on)))
    })
}

fn has_started(primitive: &Primitive) -> bool {
    !matches!(primitive.role, Role::Stopped | Role::Starting)
}

fn should_run(primitive: &Primitive) -> bool {
    primitive.is_enabled() && !is_set(primitive.orphaned)
}

/// Whether an instance is stopped without another finding about it.
fn is_down(context: &RuleContext<'_>, primitive: &Primitive) -> bool {
    // The shutdown lock has a finding of its own.
    !has_started(primitive) && primitive.locked_to.is_none() && !has_failure(context, primitive)
}

fn clone_stopped(context: &RuleContext<'_>, clone: &CloneSet) -> Option<RuleOutcome> {
    if is_set(clone.disabled) || clone.target == Some(Role::Stopped) {
        return None;
    }
    let instances: Vec<Vec<&Primitive>> = clone.instances.iter().map(|item| item.primitives().collect()).collect();
    let parts = || instances.iter().flatten();
    if instances.is_empty() || parts().any(|part| !should_run(part) || part.target == Some(Role::Unpromoted)) {
        return None;
    }
    let (id, all) = (&clone.id, instances.len());
    let runs = |parts: &&Vec<&Primitive>| !parts.is_empty() && parts.iter().all(|part| part.role != Role::Stopped);
    let running = instances.iter().filter(runs).count();
    let promoted = instances.iter().filter(|parts| parts.iter().any(|part| part.role == Role::Promoted)).count();
    let up = context.state.nodes.iter().filter(|row| row.state == NodeState::Online).count();
    let is_part = |resource: &ResourceId| resource == id || parts().any(|part| part.id == *resource);
    let mut bans = context.status().into_iter().flat_map(|status| &status.bans);
    let banned = bans.any(|ban| !ban.promoted_only && is_part(&ban.resource));
    let has_finding = parts().any(|part| has_failure(context, part));
    let (severity, title) = if running == 0 && !has_finding {
        (Severity::Critical, format!("{id}: 0 of {all} instances running"))
    } else if clone.promotable && promoted == 0 && running > 0 && clone.target != Some(Role::Unpromoted) {
        (Severity::Critical, format!("{id}: no instance promoted"))
    } else if running < all.min(up) && !banned && !has_finding {
        let mut probes = context.status().into_iter().flat_map(|status| &status.failed_probes);
        let probe = probes.find(|probe| parts().any(|part| probe.is_of(&part.id)));
        let cause = probe.map_or_else(String::new, |probe| format!("; {}", probe.summary()));
        (Severity::Warning, format!("{id}: {running} of {all} instances running{cause}"))
    } else {
        return None;
    };
    let finding = Problem::new(Rule::ResourceStopped, id, severity, title).help(Fix::ask_why(id));
    let delay = if severity == Severity::Critical { down_delay(context) } else { context.delay(&finding, 3) };
    Some(raise_after(
        context.with_status_evidence(finding, format!("{running} of {all} running, {promoted} promoted")),
        delay,
    ))
}

/// Disabled resources.
pub(super) fn disabled(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let stopped = |part: &Primitive| part.target == Some(Role::Stopped);
    let items = context.status().into_iter().flat_map(|status| &status.resources);
    let disabled_items = items.filter(|item| match item {
        Item::Primitive(primitive) => !primitive.is_fence_device() && stopped(primitive),
        Item::Group(group) => is_set(group.disabled) || group.members.iter().all(stopped),
        Item::Clone(_) | Item::Bundle(_) => {
            item.is_disabled() || is_kept_unpromoted(item) || item.primitives().map(stopped).min() == Some(true)
        }
    });
    let results = disabled_items.map(|item| {
        let id = item.id();
        // The status also shows a clone as disabled if only its promotion is.
        let (restriction, state, role) = if is_kept_unpromoted(item) {
            (Restriction::Unpromoted, "not promoted", Role::Unpromoted)
        } else {
            (Restriction::Stopped, "disabled", Role::Stopped)
        };
        let finding = info(Rule::ResourceDisabled, id, format!("{id} {state} (target-role={role})"));
        raise(context.with_status_evidence(
            finding.steps(context.cluster.lifting(item, restriction)),
            format!("target-role {role}"),
        ))
    });
    results.collect()
}

/// Resources that are orphaned, unmanaged, or active on several nodes.
pub(super) fn anomalies(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    // Until an UNCLEAN node is fenced, a device can be shown there and on another node.
    for device in context.fence_devices().into_iter().filter(|device| device.on.len() > 1 && !context.any_unclean()) {
        let (id, on) = (&device.id, &device.on);
        let title = format!("fence device {id} active on {} nodes: {}", on.len(), list(on));
        let finding = warning(Rule::ResourceTwice, id, title).help(argv!["crm_resource", "--refresh", "-r", id]);
        results.push(raise(context.with_status_evidence(finding, format!("active on {} nodes", on.len()))));
    }
    let all_unmanaged = context.status_options().and_then(|options| options.maintenance_mode) == Some(true);
    for (id, instances) in instances(context) {
        let nodes = active_nodes(context, &instances);
        if instances.iter().any(|instance| is_set(instance.orphaned)) {
            let title = format!("{id} orphaned{}: no longer configured", on(&nodes));
            let finding = warning(Rule::ResourceOrphaned, id, title).help(fix![
                format!("stop it by hand{}, then: ", on(&nodes)),
                argv!["crm_resource", "--refresh", "-r", id]
            ]);
            results.push(raise(context.with_status_evidence(finding, "orphaned")));
        }
        let unmanaged = instances.iter().any(|instance| {
            instance.managed == Some(false)
                && !is_set(instance.orphaned)
                && !is_set(instance.blocked)
                && !in_maintenance(context, &instance.on)
        });
        if unmanaged && !all_unmanaged {
            results.push(raise(unmanaged_finding(context, id, &instances)));
        }
        results.extend(instances.iter().filter_map(|instance| active_twice(context, instance)));
    }
    results
}

fn unmanaged_finding(context: &RuleContext<'_>, id: &ResourceId, instances: &[&Primitive]) -> Problem {
    let kinds = [Restriction::Maintenance, Restriction::Unmanaged];
    let configured = kinds.into_iter().find_map(|kind| Some((kind, context.cluster.meta()?.origin(id, kind)?)));
    // Before 2.1.6 the status does not contain the maintenance of resources.
    let is_certain = configured.is_some() || instances.iter().any(|instance| instance.maintenance.is_some());
    let (restriction, origin) = configured.unwrap_or_else(|| {
        let in_maintenance = instances.iter().any(|instance| is_set(instance.maintenance));
        let owner = RestrictionOrigin::Resource(unmanaged_group(context, id).unwrap_or(id).clone());
        (if in_maintenance { Restriction::Maintenance } else { Restriction::Unmanaged }, owner)
    });
    let (RestrictionOrigin::Resource(owner)
    | RestrictionOrigin::Defaults(owner)
    | RestrictionOrigin::OverDefault(owner)) = &origin;
    let state = if restriction == Restriction::Maintenance { "in maintenance" } else { "unmanaged" };
    let title = format!("{owner} {state}: the cluster does not start, stop or recover it");
    let other = (!is_certain).then(|| fix!["if it stays unmanaged: ", Restriction::Maintenance.fix(&origin)]);
    let finding = warning(Rule::ResourceUnmanaged, owner, title).help(restriction.fix(&origin)).steps(other);
    context.with_status_evidence(finding, state)
}

/// The group of a resource, if the whole group is unmanaged: then the setting is not on the resource.
fn unmanaged_group<'a>(context: &RuleContext<'a>, id: &ResourceId) -> Option<&'a ResourceId> {
    let items = context.status().into_iter().flat_map(|status| &status.resources);
    let mut groups = items.filter_map(|item| if let Item::Group(group) = item { Some(group) } else { None });
    let group = groups.find(|group| group.members.iter().any(|member| member.id == *id))?;
    (group.managed == Some(false)).then_some(&group.id)
}

/// A resource that is active on several nodes, but must run once.
fn active_twice(context: &RuleContext<'_>, instance: &Primitive) -> Option<RuleOutcome> {
    let (id, on) = (&instance.id, context.state.active_twice(instance));
    let [keep, others @ ..] = on.as_slice() else { return None };
    let risk = if instance.agent.ends_with(":Filesystem") { ", data corruption possible" } else { "" };
    let title = format!("{id} active on {} nodes: {}{risk}", on.len(), list(&on));
    let finding = critical(Rule::ResourceTwice, id, title)
        .meaning("A resource that must run only once can destroy data when it runs twice")
        .help(format!("to keep it on {keep} (or swap the nodes):"))
        .steps(others.iter().map(|node| Fix::at_prompt(node, argv!["crm_resource", "--force-stop", "-r", id])))
        .help(fix!["then: ", argv!["crm_resource", "--refresh", "-r", id]]);
    Some(raise(context.with_status_evidence(finding, format!("active on {} nodes", on.len()))))
}
