//! Whether fence devices switch their nodes: refutations, calls that have failed, and calls with two plugs.

use super::context::RuleContext;
use super::finding::Finding;
use super::rules::Rule;
use super::topic::Topic;
use super::{RuleOutcome, critical, raise, raise_after, warning};
use crate::model::cluster::fencing::reset::SurvivedFencing;
use crate::model::reports::connection::Freshness;
use crate::model::reports::machine::NodeMachine;
use crate::model::tools::fencing::call::CallFlaw;
use crate::model::tools::fencing::evidence::{DeviceTarget, FailedCall, REFUTED, Refutation, Sighting, VERIFIED};
use crate::model::values::fixes::{Fix, argv, fix, own, shell};
use crate::model::values::ids::{NodeName, ResourceId};

/// The nodes that have kept running through a fencing.
pub(super) fn not_reset(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for NodeMachine { key, name, .. } in context.cluster.machines(context.now) {
        let Some(at) = context.cluster.survived_fencing(name) else { continue };
        let mut finding =
            critical(Rule::NotReset, name, format!("{name} was reported as fenced, but has not rebooted"));
        for device in context.cluster.unverified_devices(name).unwrap_or_default() {
            if device.state.is_refuted() && context.cluster.may_have_fenced_with(&device.target, at) {
                let keep = device.target.refutation_by_hand(Refutation::NotReset);
                finding = finding.help(fix!["store this finding, because a reboot erases its evidence: ", keep]);
            }
        }
        let is_member = context.node_state(name).is_up();
        finding = if is_member {
            finding.meaning("After its next fencing, its resources can run twice")
        } else {
            finding
                .meaning(format!("The cluster counts {name} as off, but it can still serve and write: turn it off"))
                .help(Fix::advice(format!("turn {name} off by hand, now")))
        };
        finding = finding.help(Fix::advice("find out what its fence device has switched"));
        for device in context.cluster.device_states(name).unwrap_or_default() {
            if device.target.is_tried_first {
                finding = finding.help(device.target.correction());
            }
        }
        if is_member {
            finding = finding.help(fix!["then: ", argv!["stonith_admin", "--cleanup", "--history", name]]);
        }
        // After a sleep, reports from before the fencing arrive late. The node's data is old before this delay ends. A later
        // connection has no such reports.
        let is_later = context.cluster.views().get(key).is_some_and(|view| view.contact.since > at);
        let delay = if is_later { 0 } else { Freshness::SILENT.as_secs() + 2 };
        results.push(raise_after(finding.evidence(key, at, "no restart at its fencing"), delay));
    }
    for of_node in context.cluster.survived_fencings().chunk_by(|one, other| one.device.node == other.device.node) {
        if context.cluster.survived_fencing(&of_node[0].device.node).is_none() {
            results.push(raise_after(past_survival(context, of_node), 0));
        }
    }
    results
}

/// The node has rebooted or stopped since. The finding is a warning once its devices select another machine.
fn past_survival(context: &RuleContext<'_>, survivals: &[SurvivedFencing]) -> Finding {
    let node = &survivals[0].device.node;
    let title = format!("{node} was reported as fenced, but kept running");
    let mut finding = if context.cluster.refuted_devices().iter().any(|device| device.target.node == *node) {
        critical(Rule::NotReset, node, title).meaning("After its next fencing, its resources can run twice")
    } else {
        warning(Rule::NotReset, node, title).meaning("Its device was changed since, and is not verified")
    };
    for SurvivedFencing { device } in survivals {
        let keep = device.refutation_by_hand(Refutation::NotReset);
        finding = finding.help(fix!["store this finding, which only this monitor has: ", keep]);
    }
    finding.steps(survivals[0].device.steps_after_refutation())
}

/// What runs have stored.
pub(super) fn stored(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(configuration) = &context.cluster.readiness().configuration else { return without_configuration(context) };
    let mut results = Vec::new();
    for target in configuration.fence_targets.values().flatten() {
        results.extend(problems(target).map(raise));
    }
    results
}

/// The status has the attributes too, but not the plugs.
fn without_configuration(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(status) = context.status().filter(|_| matches!(context.cluster.cib().whole(), Some(Err(_)))) else {
        return Vec::new();
    };
    let mut results = Vec::new();
    for (node, name, value) in &status.attributes {
        let Some(id) = name.strip_prefix(REFUTED).map(ResourceId::new) else { continue };
        let verified = format!("{VERIFIED}{id}");
        let is_verified = status.attributes.iter().any(|(own, name, _)| own == node && name.as_str() == verified);
        if !is_verified && context.fence_devices.iter().any(|device| device.id == id) {
            let finding =
                warning(Rule::FenceRefuted, topic(&id, node), format!("{id} was refuted, and is not verified since"))
                    .meaning("Whether its plug was corrected is unknown, because the configuration cannot be read")
                    .help(fix!["with the right to read it: ", shell!["status"]]);
            results.push(raise(context.with_status_evidence(finding, format!("{name}={value}"))));
        }
    }
    results
}

fn topic(device: &ResourceId, node: &NodeName) -> Topic {
    Topic::ResourceOn { resource: device.clone(), node: node.clone() }
}

pub(super) fn problems(target: &DeviceTarget) -> impl Iterator<Item = Finding> {
    stored_problem(target).into_iter().chain(flaw_problem(target))
}

fn flaw_problem(target: &DeviceTarget) -> Option<Finding> {
    let (id, node) = (&target.id, &target.node);
    // A drill enables a device that it has disabled.
    let clause = target.flaw_clause().filter(|_| !target.is_disabled || target.was_refuted)?;
    let title = format!("{id} {clause}");
    let problem = match target.flaw.as_ref()? {
        CallFlaw::AgainstMap { own, .. } => critical(Rule::FencePlugConflict, topic(id, node), title).meaning(format!(
            "Pacemaker passes {} to the agent, so a fencing of {node} can hit another machine",
            own.value
        )),
        CallFlaw::AnyNode { is_only_for_self: true, .. } => warning(Rule::FencePlugConflict, topic(id, node), title)
            .meaning(format!("If {node} has to fence itself, it can switch off another node instead")),
        CallFlaw::AnyNode { .. } => critical(Rule::FencePlugConflict, topic(id, node), title).meaning(format!(
            "A fencing of {node} can switch off another node, and {node} then counts as off while it runs"
        )),
        CallFlaw::Ambiguous { .. } => warning(Rule::FencePlugConflict, topic(id, node), title)
            .meaning("Pacemaker adds the node's name as a second plug, and the agent takes whichever comes last"),
        CallFlaw::Shared { .. } => warning(Rule::FencePlugConflict, topic(id, node), title)
            .meaning("Pacemaker passes the same plug for each of them"),
        CallFlaw::TwoPlugs { .. } => warning(Rule::FencePlugConflict, topic(id, node), title)
            .meaning("The agent reads both as one option, and takes whichever comes last"),
    };
    Some(problem.help(target.fix_of_flaw()?))
}

/// The worst that is stored about a device.
fn stored_problem(target: &DeviceTarget) -> Option<Finding> {
    let (id, node) = (&target.id, &target.node);
    if let Some(refutation) = target.refutation() {
        let problem = critical(Rule::FenceRefuted, topic(id, node), target.describe(Sighting::Refuted(refutation)))
            .steps(target.steps_after_refutation());
        let problem = if target.is_disabled {
            problem.meaning(format!("It is disabled, so it does not fence {node}"))
        } else {
            problem
                .meaning(format!("The cluster would count {node} as off while it runs, and start its services twice"))
                .help(fix![
                    "until then, to protect the data at the price of the failover: ",
                    own!["resource", "stop", id]
                ])
        };
        let word = format!("only if you have tested that {} is {node}: ", target.machine());
        return Some(problem.help(fix![word, target.verification_by_hand()]));
    }
    let Some(call) = target.stored.failed_call else {
        let doubt =
            warning(Rule::FenceRefuted, topic(id, node), format!("{id} was refuted, and is not verified since"))
                .meaning(format!("It was changed since, but nothing shows that it now switches {node}"));
        return target.is_doubted().then(|| doubt.help(target.way_to_verify()));
    };
    let retry = if call == FailedCall::Status {
        fix!["then let the preview of a drill ask it again, and do not confirm: ", shell!["drill"]]
    } else {
        fix!["then verify it: ", target.way_to_verify()]
    };
    Some(
        warning(Rule::FenceCallFailed, topic(id, node), target.describe(Sighting::Failed(call)))
            .meaning("Until a drill shows that the device works, expect that a fencing fails")
            .help(Fix::advice(call.repair()))
            .help(retry),
    )
}
