//! What a plan needs on the host of hatui: that it is no node of the cluster, and the secrets that the cluster file names.

use std::collections::{BTreeMap, BTreeSet};

use super::{Level, Planner, Section, Task};
use crate::Input;
use crate::spec::Secret;

/// The host on which hatui runs.
#[derive(Debug, Clone, Default)]
pub struct Workstation {
    /// The nodes that have its name.
    pub namesakes: Vec<String>,
    /// Its machine id; `None`: unknown.
    pub machine_id: Option<String>,
    /// What the id of each lock begins with that a repair takes from here.
    pub lock_name: String,
    /// The secrets of the cluster file that cannot be read here, each with the reason.
    pub unreadable_secrets: BTreeMap<Secret, String>,
}

/// Adds the checks of this host, after all steps.
pub(super) fn check(planner: &mut Planner<'_>) {
    let (spec, facts) = (planner.spec, planner.facts);
    // A completion restarts no node, so it can run on one.
    if let (Some(_), Some(workstation)) = (spec.completion(), &planner.request.workstation) {
        return planner.section(Section::Fencing, |planner| check_secrets(planner, workstation));
    }
    // An adopted cluster is only read, except by its failover test.
    let is_only_read = spec.is_adopted && planner.request.task != Task::Test;
    let Some(workstation) = planner.request.workstation.as_ref().filter(|_| !is_only_read) else { return };
    for (index, (node, probe)) in spec.nodes.iter().zip(&facts.nodes).enumerate() {
        let has_same_id = probe.read().is_some_and(|machine| workstation.machine_id.as_ref() == Some(&machine.id));
        if has_same_id || workstation.namesakes.contains(&node.name) {
            let what = "this host is a node of the cluster, which can be restarted or fenced";
            planner.refuse(index, what, "run hatui provision on another host");
        }
    }
    planner.section(Section::Fencing, |planner| check_secrets(planner, workstation));
}

fn check_secrets(planner: &mut Planner<'_>, workstation: &Workstation) {
    let steps = &planner.plan().steps;
    // Without steps, it is unknown whether the secrets will be needed.
    let is_undecided = steps.is_empty() && planner.is_refused();
    let is_needed =
        |secret: &Secret| steps.iter().any(|step| matches!(step.job.input(), Input::Secret(own) if own == secret));
    let unreadable = workstation.unreadable_secrets.iter().filter(|(secret, _)| is_undecided || is_needed(secret));
    let level = if is_undecided { Level::Warning } else { Level::Refused };
    for why in unreadable.map(|(_, why)| why).collect::<BTreeSet<_>>() {
        planner.check(level, None, why, format!("put the secret there, or change {}", planner.spec.source()));
    }
}
