//! Resources: failed, blocked, down, disabled, unmanaged, orphaned, active twice, or stopped without proof.

use core::time::Duration;
use std::collections::BTreeMap;

use super::context::{RuleContext, count, in_maintenance, list, on};
use super::down_title::DownState;
use super::failures::{with_failed_probe, with_failures};
use super::fencing::ADD_FENCE_DEVICE;
use super::finding::Finding;
use super::instances::{bundle_stopped, clone_stopped};
use super::needs::waits_for;
use super::operations::running_since;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, Severity, critical, info, raise, raise_after, warning};
use crate::model::cluster::obstacles::StartObstacle;
use crate::model::cluster::unproven_stops::UnprovenStop;
use crate::model::tools::pacemaker::member::NodeState;
use crate::model::tools::pacemaker::resource::{Item, Primitive, Role};
use crate::model::tools::pacemaker::restrictions::{Restriction, RestrictionOrigin};
use crate::model::tools::pacemaker::status::{Failure, Task};
use crate::model::values::fixes::{Fix, argv, fix, own};
use crate::model::values::ids::{NodeName, ResourceId};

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
    nodes.sort();
    nodes.dedup();
    nodes
}

/// Whether a resource has a finding about a failure.
pub(super) fn has_failure(context: &RuleContext<'_>, part: &Primitive) -> bool {
    is_set(part.failed) || is_set(part.blocked) || !context.failures_of(&part.id).is_empty()
}

/// Whether the last monitor of an instance has failed under `on-fail=ignore`. `crm_mon` does not mark it as failed.
fn still_fails_ignored(context: &RuleContext<'_>, instance: &Primitive) -> bool {
    let Some(status) = context.status() else { return false };
    if !is_set(instance.failure_ignored) || is_set(instance.failed) {
        return false;
    }
    let mut monitors = context.failures_of(&instance.id).iter().filter(|failure| failure.interval_ms > Some(0));
    monitors.any(|failure| {
        instance.on.contains(&failure.node) && !status.monitored.contains(&(instance.id.clone(), failure.node.clone()))
    })
}

/// Failed and blocked resources.
pub(super) fn failed(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    let instances = &context.instances;
    let devices = &context.fence_devices;
    let listed = |failure: &Failure| {
        instances.contains_key(&failure.resource)
            || instances.contains_key(&ResourceId::new(failure.resource.without_instance()))
            || devices.iter().any(|device| failure.is_of(&device.id))
    };
    let is_any_moving = instances.values().flatten().chain(devices).any(|part| part.role.is_moving());
    for failure in context.failures().iter().filter(|failure| !listed(failure)) {
        let id = &failure.resource;
        let title = format!("{id} failed on {} ({})", failure.node, failure.description());
        let finding = warning(Rule::ResourceFailed, id, title).help(Fix::cleanup(id));
        results.push(raise(with_failures(context, finding, "failure not cleaned up", &[failure])));
    }
    for (&id, instances) in instances {
        if !instances.iter().any(|instance| has_failure(context, instance)) {
            continue;
        }
        let mut own_failures = context.failures_of(id).to_vec();
        own_failures.sort_by_cached_key(|failure| {
            !instances.iter().any(|one| is_set(one.failed) && one.on.contains(&failure.node))
        });
        let what = own_failures
            .first()
            .map_or_else(String::new, |failure| format!(" on {} ({})", failure.node, failure.description()));
        // A restarting resource does not run yet.
        let mut running = instances.clone();
        running.retain(|instance| !matches!(instance.role, Role::Starting | Role::Stopping));
        let nodes = active_nodes(context, &running);
        let blocked = instances.iter().find(|instance| is_set(instance.blocked));
        if let Some(finding) = blocked.and_then(|blocked| frozen(context, blocked)) {
            results.push(raise(finding));
            continue;
        }
        if let Some(finding) = blocked.filter(|_| own_failures.is_empty()).and_then(|part| held_by_twin(context, part))
        {
            results.push(raise(finding));
            continue;
        }
        let failed = instances.iter().any(|instance| is_set(instance.failed));
        let ignored = instances.iter().all(|instance| is_set(instance.failure_ignored) || !is_set(instance.failed));
        let (finding, evidence) = if let Some(blocked) = blocked {
            let on = if what.is_empty() { on(&blocked.on) } else { what };
            let meaning = format!(
                "{}: the cluster leaves the resource alone until a cleanup",
                block_cause(blocked, &own_failures)
            );
            (critical(Rule::ResourceBlocked, id, format!("{id} blocked{on}")).meaning(meaning), "blocked")
        } else if instances.iter().any(|instance| still_fails_ignored(context, instance)) {
            let finding = warning(Rule::ResourceFailed, id, format!("{id} failed{what}, failure ignored"))
                .meaning("No monitor has succeeded since. The cluster shows it as Started, and does not restart it");
            (finding, "failure ignored")
        } else if failed && ignored {
            (info(Rule::ResourceFailed, id, format!("{id} failed{what}, failure ignored")), "failure ignored")
        } else if failed {
            let elsewhere = instances.iter().any(|instance| !is_set(instance.failed) && instance.role != Role::Stopped);
            let severity = if elsewhere { Severity::Warning } else { Severity::Critical };
            let what = if what.is_empty() || instances.len() > 1 {
                failed_place(context, instances, &own_failures)
            } else {
                what
            };
            let wait = if is_any_moving { context.cluster.awaited_operation(id) } else { None };
            let wait = wait.map_or_else(String::new, |wait| format!("; {wait}"));
            (Finding::new(Rule::ResourceFailed, id, severity, format!("{id} FAILED{what}{wait}")), "failed")
        } else if nodes.is_empty()
            && running.iter().flat_map(|instance| &instance.on).any(|node| context.node_state(node).is_unclean())
        {
            let title = format!("{id} on UNCLEAN node; had failed{what}");
            (warning(Rule::ResourceFailed, id, title), "failure not cleaned up")
        } else if nodes.is_empty() && !instances.iter().any(|instance| should_run(instance)) {
            let title = format!("{id} stopped on purpose; failed earlier{what}");
            (warning(Rule::ResourceFailed, id, title), "failure not cleaned up")
        } else if nodes.is_empty() {
            let cause = format!("failed{what}");
            (Finding::of_down(Rule::ResourceFailed, id, DownState::Failed, cause), "failure not cleaned up")
        } else if !own_failures.is_empty() && own_failures.iter().all(|failure| failure.is_degraded()) {
            let finding = warning(Rule::ResourceFailed, id, format!("{id} runs; reported as degraded{what}"))
                .meaning("Its agent expects failures. The cluster does not restart it for that");
            (finding, "degraded result not cleaned up")
        } else {
            let title = if nodes.len() == 1 && own_failures.iter().all(|failure| nodes.contains(&&failure.node)) {
                format!("{id} runs again; it failed{what}")
            } else {
                format!("{id} runs on {}; had failed{what}", list(&nodes))
            };
            (warning(Rule::ResourceFailed, id, title), "failure not cleaned up")
        };
        let help = Fix::cleanup_after_repair(id);
        results.push(raise(with_failures(context, finding.help(help), evidence, &own_failures)));
    }
    results
}

/// Resources that may still run where the cluster counts them as stopped.
pub(super) fn unproven_stops(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for UnprovenStop { failure, also_on } in context.cluster.unproven_stops() {
        let (id, node) = (&failure.resource, &failure.node);
        let title = match also_on {
            Some(other) => format!("{id} runs on {other}, and may still run on {node}"),
            None => format!("{id} may still run on {node}"),
        };
        let meaning = format!(
            "Its agent has answered \"not installed\" on {node}, so its stop there proves nothing. \
             A resource that runs twice can destroy data"
        );
        let by_hand = format!("on {node}, look for {id} without its agent; if it runs there, stop it by hand");
        let finding = critical(Rule::StopUnproven, Topic::from(id).on(node), title)
            .meaning(meaning)
            .help(Fix::advice(by_hand))
            .help(fix![format!("only then, once {node} is repaired: "), Fix::cleanup_on(id, node)]);
        results.push(raise(context.with_status_evidence(finding, format!("failed ({})", failure.description()))));
    }
    results
}

/// Where instances are failed now: another one can have an older failure. Those on a guest node fail with the node.
fn failed_place(context: &RuleContext<'_>, instances: &[&Primitive], failures: &[&Failure]) -> String {
    let failed = instances.iter().filter(|instance| is_set(instance.failed));
    let nodes: Vec<&NodeName> = failed.flat_map(|instance| &instance.on).collect();
    if let Some(failure) = failures.iter().find(|failure| nodes.is_empty() || nodes.contains(&&failure.node)) {
        return format!(" on {} ({})", failure.node, failure.description());
    }
    let lost = nodes.iter().filter(|node| context.node_state(node).is_gone());
    let guests: Vec<&ResourceId> = lost.filter_map(|node| context.status()?.resource_of_guest(node)).collect();
    if guests.is_empty() { on(&nodes) } else { format!("{}: lost with {}", on(&nodes), list(&guests)) }
}

fn frozen(context: &RuleContext<'_>, blocked: &Primitive) -> Option<Finding> {
    let id = &blocked.id;
    let freeze = context.cluster.freeze_of(id)?;
    let finding = critical(Rule::ResourceBlocked, id, format!("{id} blocked{} (loss-policy=freeze)", on(&blocked.on)))
        .meaning(format!("The cluster does not stop or recover it: {}", freeze.cause))
        .help(freeze.fix);
    Some(context.with_status_evidence(finding, "blocked"))
}

/// With `multiple-active=block`, one part that runs twice blocks its whole group. No cleanup ends that.
fn held_by_twin(context: &RuleContext<'_>, blocked: &Primitive) -> Option<Finding> {
    let (id, twice) = (&blocked.id, &context.status()?.part_active_twice(&blocked.id)?.id);
    let finding = critical(Rule::ResourceBlocked, id, format!("{id} blocked{}", on(&blocked.on)))
        .meaning(format!("{twice} is active on several nodes, and multiple-active is block"));
    Some(context.with_status_evidence(finding, "blocked"))
}

fn block_cause(blocked: &Primitive, failures: &[&Failure]) -> &'static str {
    if failures.iter().any(|failure| failure.task.as_deref() == Some("stop")) {
        "A stop failed and the node was not fenced"
    } else if blocked.on.len() > 1 {
        "It is active on several nodes, and multiple-active is block"
    } else if failures.is_empty() {
        "A resource that it belongs to is blocked"
    } else {
        "An operation with on-fail=block failed"
    }
}

/// Seconds that a service may be down before it is a finding: a move takes a moment.
const MOVE: u64 = 3;

/// No pause after a critical finding, such as a lost node: the cluster stays critical until the service runs. No pause
/// at the first status either: it may be the only one.
pub(super) fn down_delay(context: &RuleContext<'_>) -> u64 {
    // The findings of the previous refresh.
    let critical = context.cluster.findings().iter().any(|finding| finding.severity == Severity::Critical);
    if critical || is_first_status(context) { 0 } else { MOVE }
}

fn is_first_status(context: &RuleContext<'_>) -> bool {
    context.cluster.first_status().is_none_or(|since| context.now.since(since).as_secs() < MOVE)
}

/// Dates the finding of a service that was down before hatui connected: at its last stop, or at a later fencing, which erases
/// the operations of its node.
fn since_last_stop(context: &RuleContext<'_>, finding: Finding, item: &Item) -> Finding {
    let Some(status) = context.status().filter(|_| is_first_status(context)) else { return finding };
    let cluster = context.cluster;
    let gone = status.gone_nodes();
    let down: Vec<_> =
        item.service_parts().into_iter().filter(|part| part.is_down(&gone)).map(|part| part.id).collect();
    let own =
        status.operations.iter().filter(|done| down.iter().any(|id| done.resource.without_instance() == id.as_str()));
    let stop = match own.max_by_key(|done| (done.began_epoch, matches!(done.task, Task::Stop | Task::Demote))) {
        Some(last) if !matches!(last.task, Task::Stop | Task::Demote) => return finding,
        last => last.map(|stop| cluster.by_clock_of(&stop.node, stop.began_epoch)),
    };
    let fencings = status.fencing.iter().flatten().filter(|event| event.has_fenced());
    match fencings.filter_map(|event| cluster.time_of_fencing(event)).chain(stop).max() {
        Some(since) if stop.is_some() || !gone.is_empty() => finding.since(since),
        _ => finding,
    }
}

/// Resources that should run but are stopped.
pub(super) fn stopped(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(options) = context.status_options() else { return Vec::new() };
    // The findings about these causes are enough.
    let lacks_quorum = context.has_quorum() == Some(false) && !context.cluster.ignores_quorum();
    if options.stop_all_resources == Some(true) || lacks_quorum {
        return Vec::new();
    }
    let items = context.status().into_iter().flat_map(|status| &status.resources);
    let stopped: Vec<RuleOutcome> =
        items.filter_map(|item| item_stopped(context, item).or_else(|| stop_hangs(context, item))).collect();
    // One finding if no node can run resources.
    let nowhere = !context.state.nodes.iter().any(|row| matches!(row.state, NodeState::Online | NodeState::Unknown));
    if nowhere && stopped.len() > 1 {
        let title = format!("no node can run resources: {} stopped", count(stopped.len(), "service"));
        let standby = context.state.nodes.iter().find(|row| row.state == NodeState::Standby);
        let help = standby.map_or_else(
            || Fix::advice("start a node, or end its standby or maintenance"),
            |row| Fix::end_standby(&row.name).without_keys(),
        );
        let finding = critical(Rule::ResourceStopped, Topic::Cluster, title).help(help);
        return vec![raise_after(context.with_status_evidence(finding, "no node online"), down_delay(context))];
    }
    stopped
}

fn item_stopped(context: &RuleContext<'_>, item: &Item) -> Option<RuleOutcome> {
    let finding = match item {
        _ if let Some(id) = context.cluster.left_stopped(item) => left_stopped(context, item.id(), id),
        Item::Primitive(primitive) if primitive.is_fence_device() => return None,
        // The guest node has the finding.
        Item::Primitive(part) if part.is_remote_connection() && context.status()?.creator_of(&part.id).is_some() => {
            return None;
        }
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
        Item::Clone(clone) => return clone_stopped(context, item, clone),
        Item::Bundle(bundle) => bundle_stopped(context, item, bundle)?,
    };
    Some(raise_after(since_last_stop(context, finding, item), down_delay(context)))
}

/// After this time, a service that is still stopping counts as down.
const LONG_STOP: Duration = Duration::from_secs(15);

/// A service that waits for a stop or a demotion. Before that is long, it is no problem at all, so that no command waits for it.
fn stop_hangs(context: &RuleContext<'_>, item: &Item) -> Option<RuleOutcome> {
    let is_ending = |part: &&Primitive| matches!(part.role, Role::Stopping | Role::Demoting);
    let part = item.primitives().filter(is_ending).find(|part| !has_failure(context, part))?;
    let began = running_since(context, part).filter(|began| context.now.since(*began) >= LONG_STOP)?;
    let absent = context.cluster.absent_nodes(context.now);
    let is_restart = context.cluster.is_stopped_temporarily(&part.id)
        && item.service_parts().iter().any(|own| own.serving_nodes(&absent).is_empty());
    if !item.is_down(&absent) && !is_restart {
        return None;
    }
    let name = if *item.id() == part.id { String::new() } else { format!("{} ", part.id) };
    let state = format!("{}{}", part.role, on(&part.on));
    let task = if part.role == Role::Stopping { "stop" } else { "demotion" };
    let finding = Finding::of_down(Rule::ResourceDown, item.id(), DownState::Stopped, format!("{name}{state}"))
        .help(Fix::advice(format!("wait for the {task} to finish; log{}: journalctl -u pacemaker", on(&part.on))));
    Some(raise_after(context.with_status_evidence(finding.since(began), state), 0))
}

/// A service that hatui has stopped only for a moment. `stopped`: the resource that has the mark.
fn left_stopped(context: &RuleContext<'_>, service: &ResourceId, stopped: &ResourceId) -> Finding {
    let cause = "stopped by an unfinished restart or deletion";
    let finding = Finding::of_down(Rule::ResourceDown, service, DownState::Stopped, cause)
        .help(own!["resource", "start", stopped])
        .help(fix!["to keep it stopped: ", own!["resource", "stop", stopped]]);
    context.with_status_evidence(
        finding,
        format!("target-role {}", crate::model::tools::pacemaker::config::TEMPORARY_STOP),
    )
}

/// A service that is down, with the state of its first stopped resource.
fn down_finding(context: &RuleContext<'_>, service: &ResourceId, primitive: &Primitive) -> Finding {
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
            Finding::of_down(Rule::ResourceDown, service, DownState::Stopped, "nothing starts without a fence device");
        return context.with_status_evidence(finding.help(Fix::advice(ADD_FENCE_DEVICE)), state);
    }
    let cause = match waits_for(context, context.index(), service).filter(|_| !starting) {
        Some(first) => format!("waits for {first}"),
        None => format!("{part}{state}"),
    };
    let help = if starting {
        Fix::advice(format!("wait for the start to finish; log{}: journalctl -u pacemaker", on(&primitive.on)))
    } else {
        Fix::ask_why(id)
    };
    let finding = Finding::of_down(Rule::ResourceDown, service, DownState::Stopped, cause);
    let finding = with_failed_probe(context, finding, |probed| probed == id && !starting).help(help);
    context.with_status_evidence(finding, state)
}

pub(super) fn has_started(primitive: &Primitive) -> bool {
    !matches!(primitive.role, Role::Stopped | Role::Starting)
}

pub(super) fn should_run(primitive: &Primitive) -> bool {
    primitive.is_enabled() && !is_set(primitive.orphaned)
}

/// Whether an instance is stopped without another finding about it.
pub(super) fn is_down(context: &RuleContext<'_>, primitive: &Primitive) -> bool {
    // The shutdown lock has a finding of its own.
    !has_started(primitive) && primitive.locked_to.is_none() && !has_failure(context, primitive)
}

/// Disabled resources, and disabled members of others.
pub(super) fn disabled(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for item in context.status().into_iter().flat_map(|status| &status.resources) {
        if context.cluster.left_stopped(item).is_some() {
            continue;
        }
        let is_whole =
            !matches!(item, Item::Primitive(_)) && item.primitives().map(Primitive::is_enabled).max() == Some(false);
        // The status also shows a clone as disabled if only its promotion is.
        if item.is_kept_unpromoted() {
            results.push(restricted(context, item, Restriction::Unpromoted));
        } else if is_whole || item.is_disabled() {
            results.push(restricted(context, item, Restriction::Stopped));
        } else {
            let parts = item.primitives().filter(|part| !part.is_enabled() && !part.is_fence_device());
            results.extend(parts.map(|part| restricted(context, &Item::Primitive(part.clone()), Restriction::Stopped)));
        }
    }
    results
}

fn restricted(context: &RuleContext<'_>, item: &Item, restriction: Restriction) -> RuleOutcome {
    let id = item.id();
    let role = if restriction == Restriction::Stopped { Role::Stopped } else { Role::Unpromoted };
    let state = if role == Role::Stopped { "disabled" } else { "not promoted" };
    let origins = context.cluster.origins(item, restriction).into_iter();
    let is_blocked = item.primitives().any(|part| is_set(part.blocked));
    let when = if is_blocked { "once it is no longer blocked: " } else { "" };
    let finding = info(Rule::ResourceDisabled, id, format!("{id} {state} (target-role={role})"))
        .steps(origins.map(|origin| fix![when, StartObstacle::Restricted { restriction, origin }.fix()]));
    raise(context.with_status_evidence(finding, format!("target-role {role}")))
}

/// Resources that are orphaned, unmanaged, or active on several nodes.
pub(super) fn anomalies(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    // Until an UNCLEAN node is fenced, a device can be shown there and on another node.
    for device in context.fence_devices.iter().filter(|device| device.on.len() > 1 && !context.any_unclean()) {
        let (id, on) = (&device.id, &device.on);
        let title = format!("fence device {id} active on {} nodes: {}", on.len(), list(on));
        let finding = warning(Rule::ResourceTwice, id, title).help(argv!["crm_resource", "--refresh", "-r", id]);
        results.push(raise(context.with_status_evidence(finding, format!("active on {} nodes", on.len()))));
    }
    let all_unmanaged = context.status_options().and_then(|options| options.maintenance_mode) == Some(true);
    let groups = unmanaged_groups(context);
    for (&id, instances) in &context.instances {
        results.extend(orphaned(context, id, instances).map(raise));
        let unmanaged = instances.iter().any(|instance| {
            (instance.managed == Some(false) || (instance.on.is_empty() && groups.contains_key(id)))
                && !is_set(instance.orphaned)
                && !is_set(instance.blocked)
                && !in_maintenance(context, &instance.on)
        });
        if unmanaged && !all_unmanaged {
            results.push(raise(unmanaged_finding(context, id, instances, &groups)));
        }
        results.extend(instances.iter().filter_map(|instance| active_twice(context, instance)));
    }
    results
}

/// Pacemaker also calls an instance orphaned that runs beyond the number of its clone.
fn orphaned(context: &RuleContext<'_>, id: &ResourceId, instances: &[&Primitive]) -> Option<Finding> {
    let orphans: Vec<_> = instances.iter().copied().filter(|instance| is_set(instance.orphaned)).collect();
    let place = on(&active_nodes(context, &orphans));
    let finding = if orphans.is_empty() {
        return None;
    } else if orphans.len() < instances.len() || context.cluster.configured_resource(id).is_some() {
        warning(Rule::ResourceOrphaned, id, format!("{id} orphaned{place}: more instances than configured"))
            .help(Fix::advice("wait until the cluster has stopped it, or raise clone-max"))
    } else {
        warning(Rule::ResourceOrphaned, id, format!("{id} orphaned{place}: no longer configured")).help(fix![
            format!("unless the cluster stops it, stop it by hand{place}; then: "),
            argv!["crm_resource", "--refresh", "-r", id]
        ])
    };
    Some(context.with_status_evidence(finding, "orphaned"))
}

fn unmanaged_finding(
    context: &RuleContext<'_>,
    id: &ResourceId,
    instances: &[&Primitive],
    groups: &BTreeMap<&ResourceId, &ResourceId>,
) -> Finding {
    let id = context.status().and_then(|status| status.creator_of(id)).unwrap_or(id);
    let kinds = [Restriction::Maintenance, Restriction::Unmanaged];
    let configured = kinds.into_iter().find_map(|kind| Some((kind, context.cluster.meta()?.origin(id, kind)?)));
    // Before 2.1.6 the status does not contain the maintenance of resources.
    let is_certain = configured.is_some() || instances.iter().any(|instance| instance.maintenance.is_some());
    let (restriction, origin) = configured.unwrap_or_else(|| {
        let in_maintenance = instances.iter().any(|instance| is_set(instance.maintenance));
        let owner = RestrictionOrigin::Resource(groups.get(id).copied().unwrap_or(id).clone());
        (if in_maintenance { Restriction::Maintenance } else { Restriction::Unmanaged }, owner)
    });
    let owner = origin.resource();
    let state = if restriction == Restriction::Maintenance { "in maintenance" } else { "unmanaged" };
    let title = format!("{owner} {state}: the cluster does not start, stop or recover it");
    let other = (!is_certain).then(|| fix!["if it stays unmanaged: ", Restriction::Maintenance.fix(&origin)]);
    let obstacle = StartObstacle::Restricted { restriction, origin: origin.clone() };
    let finding = warning(Rule::ResourceUnmanaged, owner, title).help(obstacle.fix()).steps(other);
    context.with_status_evidence(finding, state)
}

/// The group of each resource whose whole group is unmanaged: then the setting is not on the resource.
fn unmanaged_groups<'a>(context: &RuleContext<'a>) -> BTreeMap<&'a ResourceId, &'a ResourceId> {
    let mut groups = BTreeMap::new();
    for item in context.status().into_iter().flat_map(|status| &status.resources) {
        if let Item::Group(group) = item
            && group.managed == Some(false)
        {
            groups.extend(group.members.iter().map(|member| (&member.id, &group.id)));
        }
    }
    groups
}

/// A resource that is active on several nodes, but must run once.
fn active_twice(context: &RuleContext<'_>, instance: &Primitive) -> Option<RuleOutcome> {
    let (id, on) = (&instance.id, context.state.active_twice(instance));
    let [keep, others @ ..] = on.as_slice() else { return None };
    let risk = if instance.is_mount() { ", data corruption possible" } else { "" };
    let otherwise = if instance.is_mount() { "otherwise, " } else { "" };
    let title = format!("{id} active on {} nodes: {}{risk}", on.len(), list(&on));
    let finding = critical(Rule::ResourceTwice, id, title)
        .meaning("A resource that must run only once can destroy data when it runs twice")
        .steps(instance.is_mount().then(Fix::check_double_mount))
        .help(Fix::advice(format!("{otherwise}to keep it on {keep} (or swap the nodes):")))
        .steps(others.iter().map(|node| Fix::at_prompt(node, argv!["crm_resource", "--force-stop", "-r", id])))
        .help(fix!["then: ", argv!["crm_resource", "--refresh", "-r", id]]);
    Some(raise(context.with_status_evidence(finding, format!("active on {} nodes", on.len()))))
}
