//! The XML documents of Pacemaker → the model's types.

use core::time::Duration;

use hatui_parsers::cib::is_secret;
use hatui_parsers::{cib, crm_mon};

use super::migration::with_migrations;
use super::secrecy::shown_value;
use crate::model::reports::observation::CibHeader;
use crate::model::{
    Ban, Bundle, BundleReplica, CibVersion, CloneSet, ClusterOptions, CompletedOperation, ConnectionError,
    ConnectionErrorKind, Count, Dc, FailCount, Failure, FenceEvent, Group, Health, Item, LastChange, Member,
    NodeAttribute, NodeId, NodeKind, NodeName, PacemakerStatus, Primitive, ResourceId, Role, RunningOperation, Task,
    Text,
};

type RawText<'a> = hatui_parsers::xml::Text<'a>;

/// The exit code of an operation that still runs.
const NO_RESULT: i32 = 193;

fn text(text: Option<&RawText<'_>>) -> Option<Text> {
    text.filter(|text| !text.is_empty()).map(|text| Text::new(text))
}

fn name(text: Option<&RawText<'_>>) -> Option<NodeName> {
    text.filter(|text| !text.is_empty()).map(|text| NodeName::new(text))
}

/// The status in a document of `crm_mon`.
pub(super) fn status(status: &crm_mon::Status<'_>) -> PacemakerStatus {
    let current = status.current_dc.as_ref();
    let histories = status.node_history.as_deref().unwrap_or_default();
    let items = status.resources.iter().flatten().filter_map(item);
    let resources: Vec<Item> = items.map(|item| with_promotions(with_migrations(item, histories), histories)).collect();
    let attributes = status.node_attributes.iter().flatten().filter_map(|pair| attribute(pair, &resources)).collect();
    let members: Vec<Member> = status.nodes.iter().flatten().filter_map(member).collect();
    PacemakerStatus {
        dc: match current.map(|dc| (dc.present, name(dc.name.as_ref()))) {
            Some((Some(true), Some(name))) => Dc::Node { name, with_quorum: current.and_then(|dc| dc.with_quorum) },
            Some((Some(false), _)) => Dc::None,
            _ => Dc::Unknown,
        },
        version: current.and_then(|dc| text(dc.version.as_ref())),
        mixed_version: current.and_then(|dc| dc.mixed_version).map(|mixed| mixed && versions_differ(&members)),
        last_change: status.last_change.as_ref().map(|change| LastChange {
            time: change.time.as_ref().and_then(|time| text(Some(&time.text))),
            user: text(change.user.as_ref()),
            client: text(change.client.as_ref()),
            origin: text(change.origin.as_ref()),
        }),
        options: status.cluster_options.as_ref().map_or_else(ClusterOptions::default, options),
        members,
        resources,
        failures: status.failures.iter().flatten().filter_map(failure).collect(),
        failed_probes: histories.iter().filter_map(failed_probe).collect(),
        fail_counts: histories.iter().filter_map(fail_count).collect(),
        fencing: Some(status.fence_history.iter().flatten().filter_map(fence_event).collect()),
        bans: status.bans.iter().flatten().filter_map(ban).collect(),
        attributes,
        monitored: histories.iter().filter_map(monitored).collect(),
        operations: histories.iter().flat_map(operations).collect(),
        running_operations: running_operations(status),
        temporary_stops: temporary_stops(status),
        ..PacemakerStatus::default()
    }
}

/// Marks the instances whose promotion has no result yet as `Promoting`.
///
/// Pacemaker sets the role when a promotion begins, and `crm_mon` names only one pending operation, which can be a monitor.
fn with_promotions(mut item: Item, histories: &[crm_mon::ResourceHistory<'_>]) -> Item {
    let Item::Clone(set) = &mut item else { return item };
    for instance in &mut set.instances {
        let parts = match instance {
            Item::Primitive(part) => core::slice::from_mut(part),
            Item::Group(group) => group.members.as_mut_slice(),
            Item::Clone(_) | Item::Bundle(_) => continue,
        };
        for part in parts.iter_mut().filter(|part| part.role == Role::Promoted) {
            let is_own = |history: &&crm_mon::ResourceHistory<'_>| {
                history.id.as_deref() == Some(part.id.as_str())
                    && part.on.iter().any(|node| history.node.as_deref() == Some(node.as_str()))
            };
            let mut operations = histories.iter().filter(is_own).flat_map(|history| &history.operations);
            if operations.any(|own| own.task.as_deref() == Some("promote") && own.rc == Some(NO_RESULT)) {
                part.role = Role::Promoting;
            }
        }
    }
    item
}

/// Whether nodes report different feature sets.
///
/// While a node joins or is being lost, or if it runs no Pacemaker, it reports none. `crm_mon` then shows `<3.15.1` for
/// it, and `mixed_version="true"` for the cluster.
fn versions_differ(members: &[Member]) -> bool {
    let mut sets = members.iter().filter_map(|member| member.feature_set.as_ref()).filter(|set| !set.starts_with('<'));
    let first = sets.next();
    sets.any(|set| Some(set) != first)
}

/// The error if a status is empty, because Pacemaker has just started and no DC is elected yet.
///
/// The CIB then contains only the configuration. `crm_mon` shows every node as UNCLEAN or OFFLINE, including its own, and
/// every resource as stopped. In a later election, active nodes stay online.
pub(super) fn starting(status: &PacemakerStatus) -> Option<ConnectionError> {
    let any_up = status.members.iter().any(|member| member.state().is_up());
    (status.dc == Dc::None && !any_up).then(|| ConnectionError {
        kind: ConnectionErrorKind::Starting,
        cause: Text::new("no DC elected yet"),
        obstacle: None,
        hint: Text::new("if it lasts: `journalctl -u pacemaker` there"),
    })
}

/// The successful operations of a resource on a node, with their times.
fn operations(history: &crm_mon::ResourceHistory<'_>) -> impl Iterator<Item = CompletedOperation> {
    history.operations.iter().filter(|operation| operation.rc == Some(0)).filter_map(move |operation| {
        Some(CompletedOperation {
            task: Task::named(operation.task.as_deref()?)?,
            resource: ResourceId::new(history.id.as_ref()?),
            node: name(history.node.as_ref())?,
            began_epoch: epoch(operation.last_rc_change.as_ref()?)?,
            took: Duration::from_millis(operation.exec_ms.unwrap_or_default()),
        })
    })
}

/// The starts, stops and other single operations that have no result yet.
fn running_operations(status: &crm_mon::Status<'_>) -> Vec<RunningOperation> {
    let running = status.node_history.iter().flatten().filter_map(|history| {
        let mut single = history.operations.iter().filter(|operation| operation.interval_ms.is_none());
        let operation = single.rfind(|operation| operation.rc == Some(NO_RESULT))?;
        Some(RunningOperation {
            resource: ResourceId::new(history.id.as_ref()?),
            node: name(history.node.as_ref())?,
            began_epoch: epoch(operation.last_rc_change.as_ref()?)?,
        })
    });
    running.collect()
}

/// The resources with the mark of a temporary stop. The members of a group or clone inherit it.
fn temporary_stops(status: &crm_mon::Status<'_>) -> Vec<ResourceId> {
    let mut marked = Vec::new();
    let mut open: Vec<_> = status.resources.iter().flatten().collect();
    while let Some(resource) = open.pop() {
        open.extend(&resource.members);
        if resource.target_role.as_deref() == Some(crate::model::TEMPORARY_STOP) {
            marked.extend(resource.id.as_ref().map(|id| ResourceId::new(id)));
        }
    }
    marked
}

/// A probe whose result keeps the resource off the node: an invalid parameter, or a missing agent.
fn failed_probe(history: &crm_mon::ResourceHistory<'_>) -> Option<Failure> {
    let mut probes = history.operations.iter().filter(|operation| operation.task.as_deref() == Some("probe"));
    let probe = probes.find(|probe| matches!(probe.rc, Some(2 | 5)))?;
    Some(Failure {
        resource: ResourceId::new(history.id.as_ref()?),
        task: text(probe.task.as_ref()),
        interval_ms: Some(0),
        node: name(history.node.as_ref())?,
        code: probe.rc.and_then(|code| u32::try_from(code).ok()),
        code_words: None,
        status: None,
        reason: None,
        last_change: probe.last_rc_change.as_ref().and_then(|time| text(Some(&time.text))),
        exec_ms: probe.exec_ms,
    })
}

/// The resource and node, if the last recurring monitor was successful: exit code 0, or 8 for a promoted instance.
fn monitored(history: &crm_mon::ResourceHistory<'_>) -> Option<(ResourceId, NodeName)> {
    let is_finished_monitor = |operation: &&crm_mon::Operation<'_>| {
        operation.task.as_deref() == Some("monitor")
            && operation.interval_ms > Some(0)
            && operation.rc != Some(NO_RESULT)
    };
    // The history is in the order of the calls, and keeps the monitor of an earlier run.
    let newest_first = history.operations.iter().rev();
    let of_this_run = newest_first.take_while(|own| !matches!(own.task.as_deref(), Some("start" | "promote")));
    // The last success and the last failure of one monitor have an entry each.
    let last = of_this_run.filter(is_finished_monitor).max_by_key(|own| own.last_rc_change.as_ref().and_then(epoch))?;
    if !matches!(last.rc, Some(0 | 8)) {
        return None;
    }
    Some((ResourceId::new(history.id.as_ref()?), name(history.node.as_ref())?))
}

fn options(options: &crm_mon::ClusterOptions<'_>) -> ClusterOptions {
    ClusterOptions {
        fencing_enabled: options.fencing_enabled,
        symmetric: options.symmetric_cluster,
        // `suicide` is the name before Pacemaker 3.0.
        no_quorum_policy: text(options.no_quorum_policy.as_ref())
            .map(|policy| if policy == "suicide" { Text::new("fence") } else { policy }),
        maintenance_mode: options.maintenance_mode,
        stop_all_resources: options.stop_all_resources,
    }
}

pub(super) fn member(node: &crm_mon::Node<'_>) -> Option<Member> {
    let name = name(node.name.as_ref())?;
    let guest = node.id_as_resource.as_ref().filter(|id| !id.is_empty());
    let kind = match (node.kind.as_deref(), guest) {
        (_, Some(resource)) => NodeKind::Guest(ResourceId::new(resource)),
        (Some("remote"), None) => NodeKind::Remote,
        (Some("member") | None, None) => NodeKind::Member,
        (Some(other), None) => NodeKind::Other(Text::new(other)),
    };
    Some(Member {
        id: node.id.as_ref().and_then(|id| id.parse().ok()).map(NodeId),
        online: node.online,
        standby: node.standby,
        standby_on_fail: node.standby_onfail,
        maintenance: node.maintenance,
        pending: node.pending,
        unclean: node.unclean,
        health: node.health.as_deref().and_then(Health::named),
        shutdown: node.shutdown,
        // Pacemaker does not keep `expected_up` for remote nodes.
        expected_up: node.expected_up.filter(|_| kind == NodeKind::Member),
        resources_running: node.resources_running,
        feature_set: text(node.feature_set.as_ref()),
        kind,
        name,
    })
}

pub(super) fn item(resource: &crm_mon::Resource<'_>) -> Option<Item> {
    let id = ResourceId::new(resource.id.as_ref()?);
    let crm_mon::Resource { managed, disabled, failed, maintenance, .. } = *resource;
    Some(match resource.element {
        "group" => Item::Group(Group { id, members: primitives(resource), managed, disabled, maintenance }),
        "clone" => Item::Clone(CloneSet {
            id,
            promotable: resource.multi_state.unwrap_or_default(),
            instances: resource.members.iter().filter(|instance| !is_spare(instance)).filter_map(item).collect(),
            managed,
            disabled,
            failed,
            maintenance,
            target: resource.target_role.as_deref().map(Role::from),
        }),
        "bundle" => Item::Bundle(Bundle {
            id,
            kind: text(resource.technology.as_ref()).unwrap_or_else(|| Text::new("container")),
            image: text(resource.image.as_ref()).unwrap_or_else(|| Text::new("")),
            replicas: resource.members.iter().zip(0..).map(replica).collect(),
            managed,
            failed,
            maintenance,
        }),
        _ => Item::Primitive(primitive(resource)?),
    })
}

/// Converts a replica of a bundle. Its position is its number if it has no numeric id.
fn replica((replica, position): (&crm_mon::Resource<'_>, u32)) -> BundleReplica {
    let number = replica.id.as_ref().and_then(|id| id.parse().ok()).unwrap_or(position);
    BundleReplica { number, members: primitives(replica) }
}

/// Whether an instance is above `clone-max`. `crm_mon` can show it as orphaned and stopped, in a healthy cluster too.
fn is_spare(instance: &crm_mon::Resource<'_>) -> bool {
    let parts = if instance.element == "group" { instance.members.as_slice() } else { core::slice::from_ref(instance) };
    !parts.is_empty() && parts.iter().all(|part| part.orphaned == Some(true) && part.nodes.is_empty())
}

fn primitives(within: &crm_mon::Resource<'_>) -> Vec<Primitive> {
    within.members.iter().filter_map(primitive).collect()
}

fn primitive(resource: &crm_mon::Resource<'_>) -> Option<Primitive> {
    // Pacemaker 1.1 and 2.0 print a double colon after `ocf`.
    let agent = resource.agent.as_ref().map_or_else(String::new, |agent| agent.replace("::", ":"));
    Some(Primitive {
        id: ResourceId::new(resource.id.as_ref()?),
        agent: Text::new(&agent),
        role: resource.role.as_deref().map_or(Role::Unknown, Role::from),
        target: resource.target_role.as_deref().map(Role::from),
        on: resource.nodes.iter().filter_map(|node| name(Some(node))).collect(),
        pending: text(resource.pending.as_ref()),
        managed: resource.managed,
        blocked: resource.blocked,
        failed: resource.failed,
        failure_ignored: resource.failure_ignored,
        orphaned: resource.orphaned,
        maintenance: resource.maintenance,
        locked_to: name(resource.locked_to.as_ref()),
    })
}

/// Resource, task and interval of an operation key such as `web-app_monitor_10000`.
fn operation_key(key: &str) -> Option<(&str, &str, u64)> {
    let (rest, interval) = key.rsplit_once('_')?;
    let interval = interval.parse().ok()?;
    let tasks = ["migrate_to", "migrate_from"];
    if let Some(task) = tasks.iter().find(|task| rest.ends_with(&format!("_{task}"))) {
        return Some((rest.strip_suffix(task)?.strip_suffix('_')?, task, interval));
    }
    let (resource, task) = rest.rsplit_once('_')?;
    Some((resource, task, interval))
}

fn failure(failure: &crm_mon::Failure<'_>) -> Option<Failure> {
    let key = failure.op_key.as_ref().or(failure.id.as_ref())?;
    let parts = operation_key(key);
    let resource = parts.map_or(key.as_ref(), |(resource, ..)| resource);
    Some(Failure {
        resource: ResourceId::new(resource),
        task: text(failure.task.as_ref()).or_else(|| parts.map(|(_, task, _)| Text::new(task))),
        interval_ms: failure.interval_ms.or_else(|| parts.map(|(.., interval)| interval)),
        node: name(failure.node.as_ref())?,
        code: failure.exit_code.and_then(|code| u32::try_from(code).ok()),
        code_words: text(failure.exit_status.as_ref()),
        status: text(failure.status.as_ref()),
        // `crm_mon` prints `none` if the agent gave no reason.
        reason: text(failure.exit_reason.as_ref()).filter(|reason| *reason != "none"),
        last_change: failure.last_rc_change.as_ref().and_then(|time| text(Some(&time.text))),
        exec_ms: failure.exec_ms,
    })
}

fn epoch(time: &crm_mon::Time<'_>) -> Option<u64> {
    u64::try_from(time.at?).ok()
}

fn count(number: i64) -> Count {
    Count::new(u64::try_from(number).unwrap_or_default())
}

fn fail_count(history: &crm_mon::ResourceHistory<'_>) -> Option<FailCount> {
    Some(FailCount {
        resource: ResourceId::new(history.id.as_ref()?),
        node: name(history.node.as_ref())?,
        count: count(history.fail_count?),
        threshold: history.migration_threshold.map(count),
        last_failure: history.last_failure.as_ref().and_then(|time| text(Some(&time.text))),
    })
}

fn fence_event(event: &crm_mon::FenceEvent<'_>) -> Option<FenceEvent> {
    Some(FenceEvent {
        target: name(event.target.as_ref())?,
        action: text(event.action.as_ref()).unwrap_or_else(|| Text::new("fencing")),
        status: event.status.as_deref().unwrap_or("unknown").into(),
        delegate: name(event.delegate.as_ref()),
        client: text(event.client.as_ref()),
        origin: name(event.origin.as_ref()),
        completed: event.completed.as_ref().and_then(|time| text(Some(&time.text))),
        completed_epoch: event.completed.as_ref().and_then(epoch),
        reason: text(event.exit_reason.as_ref()),
    })
}

fn ban(ban: &crm_mon::Ban<'_>) -> Option<Ban> {
    Some(Ban {
        id: text(ban.id.as_ref())?,
        resource: ResourceId::new(ban.resource.as_ref()?),
        node: name(ban.node.as_ref())?,
        weight: ban.weight?,
        promoted_only: ban.promoted_only.unwrap_or_default(),
    })
}

/// The header of a CIB; `None`: it has no version.
pub(super) fn cib_header(header: &cib::Header) -> Option<CibHeader> {
    let [admin_epoch, epoch, num_updates] = header.version?;
    Some(CibHeader { version: CibVersion { admin_epoch, epoch, num_updates }, have_quorum: header.have_quorum })
}

/// A node attribute without its secrets.
fn attribute(attribute: &crm_mon::NodeAttribute<'_>, resources: &[Item]) -> Option<NodeAttribute> {
    let key: &str = attribute.name.as_ref()?;
    // Agents put the id of their resource into the name, and `master-auth-db` is no secret.
    let after_role = ["master-", "promotable-"].iter().find_map(|role| key.strip_prefix(role)).unwrap_or(key);
    let parts = resources.iter().filter(|_| is_secret(key)).flat_map(Item::primitives);
    let rests = parts.filter_map(|part| after_role.strip_prefix(part.id.without_instance()));
    let meaning = rests.filter(|rest| !rest.starts_with(char::is_alphanumeric)).min_by_key(|rest| rest.len());
    let value = shown_value(meaning.unwrap_or(key), attribute.value.as_ref().map_or("", |value| value));
    Some((name(attribute.node.as_ref())?, Text::new(key), value))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operation_key_is_parsed() {
        assert_eq!(operation_key("web-app_monitor_10000"), Some(("web-app", "monitor", 10_000)));
        assert_eq!(operation_key("a_b_start_0"), Some(("a_b", "start", 0)));
        assert_eq!(operation_key("vm_migrate_to_0"), Some(("vm", "migrate_to", 0)));
        assert_eq!(operation_key("nothing"), None);
    }

    #[test]
    fn attribute_is_secret_by_its_name_without_the_id_of_a_resource() {
        let names = ["api_token", "master-auth-db", "auth-db-data-status", "auth-db_password", "master-key"];
        let pairs = names.map(|name| format!("<attribute name='{name}' value='10'/>")).concat();
        let document = format!(
            "<crm_mon><summary/><resources><resource id='auth-db' resource_agent='ocf:heartbeat:pgsql' role='Started'/></resources>\
             <node_attributes><node name='a'>{pairs}</node></node_attributes></crm_mon>"
        );
        let document = crm_mon::parse(document.as_bytes()).unwrap();
        let values: Vec<Text> =
            status(document.cluster().unwrap()).attributes.into_iter().map(|(_, _, value)| value).collect();
        assert_eq!(values, ["****", "10", "10", "****", "****"]);
    }

    #[test]
    fn exit_reason_none_counts_as_missing() {
        let document = "<crm_mon><summary/><failures><failure op_key=\"web_monitor_0\" node=\"a\" exitreason=\"none\"/>\
                        </failures></crm_mon>";
        let document = crm_mon::parse(document.as_bytes()).unwrap();
        assert_eq!(status(document.cluster().unwrap()).failures[0].reason, None);
    }
}
