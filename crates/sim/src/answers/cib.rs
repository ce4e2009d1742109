//! Output of `cibadmin -Q` of Pacemaker 2.1.5: everything, the header, or one section.

use core::fmt::Write as _;

use super::super::pacemaker::edit::value;
use super::super::pacemaker::status::{AgentTask, FinishedOperation, INFINITY, Ix, Join, NodeStatus};
use super::super::pacemaker::xml::Element;
use super::super::world::{SimPartition, World};
use super::time::ctime;
use super::{ToolOutput, pacemaker, quoted};
use crate::wire::Stamp;

/// The output of `cibadmin -Q …`.
pub(super) fn answer(world: &World, node: Ix, args: &[&str]) -> ToolOutput {
    let Some(partition) = pacemaker(world, node) else {
        let err = "Could not connect to the CIB: Transport endpoint is not connected\n\
                   Init failed, could not perform requested operations\n";
        return ToolOutput::error(err, 102, 14);
    };
    if let Some(path) = value(args, &["--xpath"]) {
        return primitives(partition, path);
    }
    let found = match value(args, &["-o"]) {
        None if args.contains(&"-n") => header(world, partition),
        None => document(world, partition),
        Some(scope) => match partition.configuration.child(scope) {
            Some(section) => section.clone(),
            None => return ToolOutput::error(format!("cibadmin: Invalid value {scope} for -o\n"), 64, 12),
        },
    };
    ToolOutput::text(found.to_string(), 14)
}

/// `--xpath "//primitive[@type='…']"`: one element, or several in a common parent.
fn primitives(partition: &SimPartition, path: &str) -> ToolOutput {
    let kind = path.strip_prefix("//primitive[@type='").and_then(|rest| rest.strip_suffix("']"));
    let found = partition.configuration.primitives().filter(|(_, primitive)| primitive.get("type") == kind);
    let found: Vec<Element> = found.map(|(_, primitive)| primitive.clone()).collect();
    match found.as_slice() {
        [] => ToolOutput::error("Call cib_query failed: No such device or address\n", 105, 14),
        [primitive] => ToolOutput::text(primitive.to_string(), 14),
        _ => ToolOutput::text(Element { children: found, ..Element::new("xpath-query", &[]) }.to_string(), 14),
    }
}

/// The whole CIB of a partition.
pub(in super::super) fn document(world: &World, partition: &SimPartition) -> Element {
    header(world, partition).with(partition.configuration.clone()).with(status(world, partition))
}

pub(in super::super) fn header(world: &World, partition: &SimPartition) -> Element {
    let (epoch, updates, quorum) = (partition.epoch, partition.updates, u8::from(partition.quorate));
    let (at, client, origin) =
        (ctime(partition.change.at), &partition.change.client, world.name(partition.change.origin));
    let admin_epoch = partition.admin_epoch;
    let dc = partition.dc.map_or_default(|dc| format!(" dc-uuid='{}'", dc + 1));
    let text = format!(
        "<cib validate-with='pacemaker-3.9' admin_epoch='{admin_epoch}' epoch='{epoch}' num_updates='{updates}' \
         cib-last-written='{at}' update-origin='{origin}' update-client='{client}' update-user='root' \
         crm_feature_set='3.16.1' have-quorum='{quorum}'{dc}/>"
    );
    Element::parse(&text).unwrap_or_default()
}

fn status(world: &World, partition: &SimPartition) -> Element {
    let mut xml = String::from("<status>");
    for (index, state) in &partition.status.nodes {
        // A node that never joined has no state.
        if state.unclean && !state.expected_up && state.instances.is_empty() {
            continue;
        }
        let (id, node, in_ccm) = (index + 1, world.name(*index), partition.members.contains(index));
        let (crmd, join) = if state.join == Join::Member { ("online", "member") } else { ("offline", "down") };
        let expected = if state.expected_up { "member" } else { "down" };
        let _ = write!(
            xml,
            "<node_state id='{id}' uname='{node}' in_ccm='{in_ccm}' crmd='{crmd}' \
             crm-debug-origin='do_update_resource' join='{join}' expected='{expected}'><lrm id='{id}'><lrm_resources>"
        );
        for (_, member) in partition.configuration.primitives() {
            let (rsc, part) = (member.id(), |name: &str| member.get(name).unwrap_or_default());
            let Some(instance) = state.instances.get(rsc) else { continue };
            let _ = write!(xml, "<lrm_resource id='{rsc}' type='{}' class='{}'", part("type"), part("class"));
            if let Some(provider) = member.get("provider") {
                let _ = write!(xml, " provider='{provider}'");
            }
            if let Some(digest) = &instance.digest {
                let _ = write!(xml, " sim-digest='{digest}'");
            }
            xml.push('>');
            instance.last.iter().for_each(|finished| operation(&mut xml, rsc, node, finished, "last"));
            instance.failure.iter().for_each(|finished| operation(&mut xml, rsc, node, finished, "last_failure"));
            instance.monitor.iter().for_each(|finished| operation(&mut xml, rsc, node, finished, "monitor"));
            xml.push_str("</lrm_resource>");
        }
        xml.push_str("</lrm_resources></lrm>");
        let pairs = transient(state);
        if !pairs.is_empty() {
            let _ = write!(xml, "<transient_attributes id='{id}'><instance_attributes id='status-{id}'>");
            for (name, value) in pairs {
                let _ = write!(xml, "<nvpair id='status-{id}-{name}' name='{name}' value='{value}'/>");
            }
            xml.push_str("</instance_attributes></transient_attributes>");
        }
        xml.push_str("</node_state>");
    }
    xml.push_str("</status>");
    Element::parse(&xml).unwrap_or_default()
}

/// The transient attributes, including fail counts and `shutdown`.
fn transient(state: &NodeStatus) -> Vec<(String, String)> {
    let mut pairs: Vec<(String, String)> = state.attributes.clone().into_iter().collect();
    for (rsc, instance) in state.instances.iter().filter(|(_, instance)| instance.fail_count > 0) {
        let count =
            if instance.fail_count >= INFINITY { "INFINITY".to_owned() } else { instance.fail_count.to_string() };
        let (task, interval) =
            instance.failure.as_ref().map_or(("monitor", 10_000), |f| (f.task.name(), f.interval_ms));
        let at = instance.last_failure.map_or(0, Stamp::secs);
        pairs.push((format!("fail-count-{rsc}#{task}_{interval}"), count));
        pairs.push((format!("last-failure-{rsc}#{task}_{interval}"), at.to_string()));
    }
    if state.shutdown {
        pairs.push(("shutdown".to_owned(), "1".to_owned()));
    }
    if state.join == Join::Member {
        pairs.push(("#feature-set".to_owned(), "3.16.1".to_owned()));
    }
    pairs
}

fn operation(xml: &mut String, rsc: &str, node: &str, finished: &FinishedOperation, kind: &str) {
    let FinishedOperation { call, rc, interval_ms, exec_ms, queue_ms, .. } = finished;
    let (task, at, reason) = (finished.task.name(), finished.at.secs(), quoted(&finished.reason));
    // Pacemaker stores a failure without its interval.
    let suffix = if kind == "monitor" { *interval_ms } else { 0 };
    // The expected exit code: 8 for the monitor of a promoted instance, and 7 for a probe.
    let is_expected = finished.task == AgentTask::Monitor && (*rc == 8 || (*rc == 7 && *interval_ms == 0));
    let expected = if is_expected { *rc } else { 0 };
    let transition = format!("1:1:{expected}:1b33b4ed-77a7-4618-aba1-893113ed2973");
    let _ = write!(
        xml,
        "<lrm_rsc_op id='{rsc}_{kind}_{suffix}' operation_key='{rsc}_{task}_{interval_ms}' operation='{task}' \
         crm_feature_set='3.16.1' transition-key='{transition}' transition-magic='0:{rc};{transition}' \
         exit-reason='{reason}' on_node='{node}' call-id='{call}' rc-code='{rc}' op-status='0' \
         interval='{interval_ms}' last-rc-change='{at}' exec-time='{exec_ms}' queue-time='{queue_ms}'/>"
    );
}
