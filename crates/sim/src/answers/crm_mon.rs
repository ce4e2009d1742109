//! `crm_mon -1 --output-as=xml` of Pacemaker 2.1.5 (API schema 2.25).

use core::cmp::Reverse;
use core::fmt::Write as _;

use super::super::pacemaker::status::{FenceState, FinishedOperation, Instance, Ix, Join, NodeStatus};
use super::super::pacemaker::xml::{Element, escaped};
use super::super::world::{SimPartition, World};
use super::time::ctime;
use super::{ToolOutput, document, failed, quoted, shown_partition};

/// The document, or the error if the cluster is not running.
pub(super) fn answer(world: &World, node: Ix, args: &[&str]) -> ToolOutput {
    let request = format!("crm_mon {}", args.join(" "));
    let Some(partition) = shown_partition(world, node) else {
        let errors = [
            "error: Could not connect to launcher: Connection refused",
            "crm_mon: Connection to cluster failed: Connection refused",
        ];
        return failed(&request, 102, "Not connected", &errors);
    };
    let shown = StatusDocument { world, partition: &partition };
    let updated = world.now.utc();
    let mut body = format!("<pacemakerd sys_from='pacemakerd' state='running' last_updated='{updated}'/>");
    let sections = [
        ("summary", shown.summary()),
        ("nodes", shown.nodes()),
        ("resources", shown.resources()),
        ("node_attributes", shown.attributes()),
        ("node_history", shown.history()),
        ("failures", shown.failures()),
        ("fence_history", shown.fences(node)),
        ("bans", shown.bans()),
    ];
    for (name, section) in sections.iter().filter(|(_, section)| !section.is_empty()) {
        let _ = write!(body, "<{name}>{section}</{name}>");
    }
    ToolOutput::text(document(&request, &body), 20)
}

pub(super) fn rc_text(rc: u8) -> &'static str {
    match rc {
        0 => "ok",
        1 => "error",
        5 => "not installed",
        6 => "not configured",
        7 => "not running",
        8 => "promoted",
        _ => "unknown",
    }
}

/// The `target-role` of a resource, if it is set.
fn target_role(top: &Element, member: &Element) -> String {
    let role = member.pair("target-role").or_else(|| top.pair("target-role"));
    role.map_or_default(|role| format!(" target_role='{role}'"))
}

/// The sections of the document for a partition.
struct StatusDocument<'a> {
    world: &'a World,
    partition: &'a SimPartition,
}

impl StatusDocument<'_> {
    /// How many instances a top-level resource can have: all members, or the instances of a clone.
    fn max_instances(&self, top: &Element) -> usize {
        let most = top.pair("clone-max").and_then(|max| max.parse().ok()).unwrap_or(self.world.machines.len());
        if top.name == "clone" { most } else { 1 }
    }

    fn summary(&self) -> String {
        let (partition, configuration) = (self.partition, &self.partition.configuration);
        // A joining node has no feature set yet: `crm_mon` reports mixed versions.
        let mixed = partition.status.nodes.values().any(|status| status.join == Join::Pending);
        let dc = partition.dc.map_or("<current_dc present='false'/>".to_owned(), |dc| {
            let (id, name, quorum) = (dc + 1, self.world.name(dc), partition.quorate);
            format!(
                "<current_dc present='true' version='2.1.5-a3f44794f94' name='{name}' id='{id}' with_quorum='{quorum}' \
                 mixed_version='{mixed}'/>"
            )
        });
        let instances = |top: &Element| self.max_instances(top) * top.members().count();
        let number: usize = configuration.resources().iter().map(instances).sum();
        let disabled: usize = configuration.resources().iter().filter(|top| top.is_disabled()).map(instances).sum();
        let (now, at, client) = (ctime(self.world.now), ctime(partition.change.at), &partition.change.client);
        let (origin, nodes) = (self.world.name(partition.change.origin), self.world.machines.len());
        let [fencing, quorum, maintenance, timeout] =
            ["stonith-enabled", "no-quorum-policy", "maintenance-mode", "stonith-timeout"]
                .map(|name| configuration.option(name).unwrap_or("false"));
        let stops_all = configuration.option("stop-all-resources").unwrap_or("false");
        let timeout = timeout.trim_end_matches('s');
        let priority = configuration
            .option("priority-fencing-delay")
            .and_then(|delay| delay.trim_end_matches('s').parse::<u64>().ok());
        let priority = priority.unwrap_or(0) * 1000;
        format!(
            "<stack type='corosync'/>{dc}<last_update time='{now}'/>\
             <last_change time='{at}' user='root' client='{client}' origin='{origin}'/>\
             <nodes_configured number='{nodes}'/>\
             <resources_configured number='{number}' disabled='{disabled}' blocked='0'/>\
             <cluster_options stonith-enabled='{fencing}' symmetric-cluster='true' no-quorum-policy='{quorum}' \
             maintenance-mode='{maintenance}' stop-all-resources='{stops_all}' stonith-timeout-ms='{timeout}000' \
             priority-fencing-delay-ms='{priority}'/>"
        )
    }

    fn nodes(&self) -> String {
        let mut xml = String::new();
        for index in 0..self.world.machines.len() {
            let status = self.partition.status.nodes.get(&index).cloned().unwrap_or_default();
            let (id, name, dc, running) =
                (index + 1, self.world.name(index), self.partition.dc == Some(index), status.active());
            let NodeStatus { join, unclean, shutdown, expected_up, .. } = status;
            let (online, pending) = (join != Join::Down, join == Join::Pending);
            let standby = pending || self.partition.configuration.node_is(name, "standby");
            let maintenance = self.partition.configuration.node_is(name, "maintenance");
            let features = match join {
                Join::Member => " feature_set='3.16.1'",
                Join::Pending => " feature_set='&lt;3.15.1'",
                Join::Down => "",
            };
            let _ = write!(
                xml,
                "<node name='{name}' id='{id}' online='{online}' standby='{standby}' standby_onfail='false' \
                 maintenance='{maintenance}' pending='{pending}' unclean='{unclean}' health='green'{features} \
                 shutdown='{shutdown}' expected_up='{expected_up}' is_dc='{dc}' resources_running='{running}' \
                 type='member'/>"
            );
        }
        xml
    }

    /// The nodes where a primitive is active, with its state there.
    fn active(&self, id: &str) -> Vec<(Ix, &Instance)> {
        let nodes = self.partition.status.nodes.iter();
        let instances = nodes.filter_map(|(node, status)| Some((*node, status.instances.get(id)?)));
        instances.filter(|(_, instance)| instance.is_active()).collect()
    }

    /// Whether a resource is managed, by its configuration.
    fn managed(&self, top: &Element, member: &Element) -> bool {
        let is = |name: &str, value: &str| member.pair(name).or_else(|| top.pair(name)) == Some(value);
        let maintenance = self.partition.configuration.option("maintenance-mode") == Some("true");
        !maintenance && !is("is-managed", "false") && !is("maintenance", "true")
    }

    fn resources(&self) -> String {
        let mut xml = String::new();
        for top in self.partition.configuration.resources() {
            let (id, managed, disabled) = (top.id(), self.managed(top, top), top.is_disabled());
            if top.name == "clone" {
                let (promotable, target) = (top.is_on("promotable"), target_role(top, top));
                let disabled = disabled || (promotable && top.pair("target-role") == Some("Unpromoted"));
                let _ = write!(
                    xml,
                    "<clone id='{id}' multi_state='{promotable}' unique='false' managed='{managed}' \
                     disabled='{disabled}' failed='false' failure_ignored='false'{target}>"
                );
                for member in top.members() {
                    let mut running = self.active(member.id());
                    running.sort_by_key(|(node, instance)| (Reverse(instance.role), *node));
                    running.chunks(1).for_each(|one| self.primitive(&mut xml, top, member, one));
                    (running.len()..self.max_instances(top)).for_each(|_| self.primitive(&mut xml, top, member, &[]));
                }
                xml.push_str("</clone>");
                continue;
            }
            let group = top.name == "group";
            if group {
                let count = top.members().count();
                let _ = write!(
                    xml,
                    "<group id='{id}' number_resources='{count}' managed='{managed}' disabled='{disabled}'>"
                );
            }
            top.members().for_each(|member| self.primitive(&mut xml, top, member, &self.active(member.id())));
            xml.push_str(if group { "</group>" } else { "" });
        }
        xml
    }

    fn primitive(&self, xml: &mut String, top: &Element, member: &Element, running: &[(Ix, &Instance)]) {
        let pending = running.iter().find_map(|(_, instance)| instance.pending?.pending_role());
        let role = running.iter().map(|(_, instance)| instance.role).max().unwrap_or_default();
        let (role, target) = (pending.unwrap_or(role.name()), target_role(top, member));
        let failed = running.iter().any(|(_, instance)| instance.failed);
        let in_maintenance = |node: Ix| self.partition.configuration.node_is(self.world.name(node), "maintenance");
        let managed = self.managed(top, member) && !running.iter().any(|(node, _)| in_maintenance(*node));
        let (id, agent, active, count) = (member.id(), member.agent(), !running.is_empty(), running.len());
        let _ = write!(
            xml,
            "<resource id='{id}' resource_agent='{agent}' role='{role}'{target} active='{active}' orphaned='false' \
             blocked='false' managed='{managed}' failed='{failed}' failure_ignored='false' nodes_running_on='{count}'>"
        );
        for (node, _) in running {
            let online = self.partition.status.nodes.get(node).is_some_and(|status| status.join != Join::Down);
            let _ = write!(xml, "<node name='{}' id='{}' cached='{online}'/>", self.world.name(*node), node + 1);
        }
        xml.push_str("</resource>");
    }

    fn attributes(&self) -> String {
        let mut xml = String::new();
        let nodes = self.partition.status.nodes.iter();
        for (node, status) in nodes.filter(|(_, status)| status.join != Join::Down && !status.attributes.is_empty()) {
            let _ = write!(xml, "<node name='{}'>", self.world.name(*node));
            for (key, value) in &status.attributes {
                let expected = if key == "pingd" { " expected='100'" } else { "" };
                let _ = write!(xml, "<attribute name='{key}' value='{value}'{expected}/>");
            }
            xml.push_str("</node>");
        }
        xml
    }

    fn history(&self) -> String {
        let mut xml = String::new();
        for (node, status) in self.partition.status.nodes.iter().filter(|(_, status)| !status.instances.is_empty()) {
            let _ = write!(xml, "<node name='{}'>", self.world.name(*node));
            for (_, member) in self.partition.configuration.primitives() {
                let Some(instance) = status.instances.get(member.id()) else { continue };
                let mut finished: Vec<&FinishedOperation> =
                    [&instance.failure, &instance.last, &instance.monitor].into_iter().flatten().collect();
                finished.sort_by_key(|finished| finished.call);
                finished.dedup_by_key(|finished| finished.call);
                if finished.is_empty() && instance.pending.is_none() {
                    continue;
                }
                let (id, threshold) = (member.id(), member.pair("migration-threshold").unwrap_or("1000000"));
                let _ = write!(xml, "<resource_history id='{id}' orphan='false' migration-threshold='{threshold}'");
                if let Some(at) = instance.last_failure.filter(|_| instance.fail_count > 0) {
                    let _ = write!(xml, " fail-count='{}' last-failure='{}'", instance.fail_count, ctime(at));
                }
                xml.push('>');
                for finished in finished {
                    operation(&mut xml, finished);
                }
                if let Some(task) = instance.pending {
                    let (task, at) = (task.name(), ctime(instance.pending_since));
                    let _ = write!(
                        xml,
                        "<operation_history call='-1' task='{task}' rc='193' rc_text='unknown' last-rc-change='{at}' \
                         exec-time='0ms' queue-time='0ms'/>"
                    );
                }
                xml.push_str("</resource_history>");
            }
            xml.push_str("</node>");
        }
        xml
    }

    fn failures(&self) -> String {
        let mut xml = String::new();
        for (node, status) in &self.partition.status.nodes {
            for (id, instance) in &status.instances {
                let Some(finished) = &instance.failure else { continue };
                let FinishedOperation { call, rc, interval_ms, exec_ms, queue_ms, .. } = finished;
                let (node, text, task) = (self.world.name(*node), rc_text(*rc), finished.task.name());
                // Pacemaker and libxml2 both escape the reason.
                let (reason, at) = (quoted(&escaped(&finished.reason)), finished.at.utc());
                let _ = write!(
                    xml,
                    "<failure op_key='{id}_{task}_{interval_ms}' node='{node}' exitstatus='{text}' \
                     exitreason='{reason}' exitcode='{rc}' call='{call}' status='complete' \
                     last-rc-change='{at}' queued='{queue_ms}' exec='{exec_ms}' interval='{interval_ms}' task='{task}'/>"
                );
            }
        }
        xml
    }

    /// The fence events, the newest first.
    fn fences(&self, local_node: Ix) -> String {
        let mut events: Vec<_> = self.partition.fences.iter().collect();
        events.sort_by_key(|event| (event.state != FenceState::Pending, Reverse(event.at)));
        let mut xml = String::new();
        for event in events {
            let (target, origin) = (self.world.name(event.target), self.world.name(event.origin));
            let (action, client, state) = (event.action, &event.client, event.state.name());
            let _ = write!(
                xml,
                "<fence_event action='{action}' target='{target}' client='{client}' origin='{origin}' status='{state}'"
            );
            let _ = match (event.state, event.delegate.map(|delegate| self.world.name(delegate))) {
                // Only the node that requested the fencing reports that the device is running.
                (FenceState::Pending, _) => {
                    write!(xml, " extended-status='{}'/>", u8::from(event.origin == local_node))
                }
                (_, Some(delegate)) => write!(xml, " delegate='{delegate}' completed='{}'/>", event.at.utc()),
                (_, None) => write!(xml, " completed='{}'/>", event.at.utc()),
            };
        }
        xml
    }

    fn bans(&self) -> String {
        let mut xml = String::new();
        let constraints = self.partition.configuration.child("constraints").map_or(&[][..], |all| &all.children);
        for rule in constraints.iter().rev() {
            let (Some(node), Some(score)) =
                (rule.get("node"), rule.get("score").filter(|score| score.starts_with('-')))
            else {
                continue;
            };
            let (id, rsc, weight) =
                (rule.id(), rule.get("rsc").unwrap_or_default(), score.replace("INFINITY", "1000000"));
            let promoted = matches!(rule.get("role"), Some("Promoted" | "Master"));
            let _ = write!(
                xml,
                "<ban id='{id}' resource='{rsc}' node='{node}' weight='{weight}' promoted-only='{promoted}' \
                 master_only='{promoted}'/>"
            );
        }
        xml
    }
}

fn operation(xml: &mut String, finished: &FinishedOperation) {
    let FinishedOperation { call, rc, interval_ms, exec_ms, queue_ms, .. } = finished;
    let (task, text, at) = (finished.task.name(), rc_text(*rc), ctime(finished.at));
    let interval = if *interval_ms > 0 { format!(" interval='{interval_ms}ms'") } else { String::new() };
    let _ = write!(
        xml,
        "<operation_history call='{call}' task='{task}' rc='{rc}' rc_text='{text}'{interval} last-rc-change='{at}' \
         exec-time='{exec_ms}ms' queue-time='{queue_ms}ms'/>"
    );
}
