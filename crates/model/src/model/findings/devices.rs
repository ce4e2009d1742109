//! What fence devices were seen to do: refutations, and calls that have failed.

use super::context::RuleContext;
use super::{RuleOutcome, critical, raise, raise_after, warning};
use crate::model::fencing::evidence::{DeviceTarget, FailedCall, REFUTED, Refutation, Sighting, VERIFIED};
use crate::model::reports::machine::NodeMachine;
use crate::model::{Fix, Freshness, NodeName, Problem, ResourceId, Rule, Topic, argv, fix, own, shell};

/// The nodes that have kept running through a fencing.
pub(super) fn not_reset(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let mut results = Vec::new();
    for NodeMachine { key, name, .. } in context.cluster.machines(context.now) {
        let Some(at) = context.cluster.survived_fencing(name) else { continue };
        let mut finding =
            critical(Rule::NotReset, name, format!("{name} was reported as fenced, but has not rebooted"));
        let is_member = context.node_state(name).is_up();
        finding = if is_member {
            finding.meaning("After its next fencing, its resources can run twice")
        } else {
            finding
                .meaning("The cluster counts it as off, but it can still serve and write")
                .help(Fix::advice(format!("turn {name} off by hand, now")))
        };
        for device in context.cluster.unverified_devices(name).unwrap_or_default() {
            if device.state.is_refuted() && (!device.target.was_refuted || device.target.is_recorded()) {
                let keep = device.target.refutation_by_hand(Refutation::NotReset);
                finding = finding.help(fix!["store this finding, which a reboot would end: ", keep]);
            }
        }
        finding =
            finding.help(Fix::advice("find out what its fence device has switched, and correct its plug or address"));
        if is_member {
            finding = finding.help(fix!["then: ", argv!["stonith_admin", "--cleanup", "--history", name]]);
        }
        // After a sleep, reports from before the fencing arrive late. The node's data is old before this delay ends. A later
        // connection has no such reports.
        let is_later = context.cluster.views().get(key).is_some_and(|view| view.contact.since > at);
        let delay = if is_later { 0 } else { Freshness::SILENT.as_secs() + 2 };
        results.push(raise_after(finding.evidence(key, at, "no restart at its fencing"), delay));
    }
    results
}

/// What runs have stored.
pub(super) fn stored(context: &RuleContext<'_>) -> Vec<RuleOutcome> {
    let Some(configuration) = &context.cluster.readiness().configuration else { return without_configuration(context) };
    let mut results = Vec::new();
    for target in configuration.fence_targets.values().flatten() {
        results.extend(problem(target).map(raise));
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

/// The worst that is stored about a device.
pub(super) fn problem(target: &DeviceTarget) -> Option<Problem> {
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
    let call = target.stored.failed_call?;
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
