//! The start at boot of the nodes that have the CIB of `cluster survive`.
//!
//! That CIB outranks all others. If the absent nodes can get quorum, they may run the services while these nodes are down in turn,
//! and one that then joined at its boot would roll their configuration and data back. So the stack is disabled for as long as that
//! can happen. Corosync is disabled too: alone, it would give its vote to a node with an old configuration.
//!
//! The record lists a unit before it is disabled, and until it is enabled again, so that any later plan can finish the work.

use super::lineup::Lineup;
use super::votes::OwnQuorum;
use super::{PlanDraft, RemarkLevel, list, names};
use crate::model::tools::outage::survival::{SURVIVAL_OPTION, StackUnits, Survival};
use crate::model::{NodeName, fix, own};
use crate::wire::Argv;

impl Lineup<'_> {
    /// Whether the absent nodes can form a cluster of their own.
    pub(super) fn can_be_outlived(&self) -> bool {
        !self.absent.is_empty() && self.quorum_of(self.absent.len()) != OwnQuorum::No
    }

    /// The units that hatui has disabled on a node. Its own CIB can have a record that the cluster has never got.
    fn disabled_units(&self, node: &NodeName) -> StackUnits {
        let own = self.nodes.get(node).and_then(|member| member.stored.cib.as_ref());
        let mut units = StackUnits::new();
        for record in [self.cib()].into_iter().chain(own).filter_map(|cib| cib.survival.as_ref()) {
            units.extend(record.disabled_units.get(node).into_iter().flatten());
        }
        units
    }
}

pub(super) fn record_command(record: &Survival) -> Argv {
    Argv::new("crm_attribute").args(["-t", "crm_config", "-n", SURVIVAL_OPTION, "-v", &record.to_string()])
}

/// Adds to a record what is disabled on these nodes once [`disable`] has run.
pub(super) fn add_to_record(record: &mut Survival, lineup: &Lineup<'_>) {
    for (&node, member) in &lineup.nodes {
        let mut units = lineup.disabled_units(node);
        if lineup.can_be_outlived() {
            units.extend(&member.stored.enabled_units);
        }
        if !units.is_empty() {
            record.disabled_units.insert(node.clone(), units);
        }
    }
}

/// Keeps these nodes from joining by themselves, if the absent ones can run without them.
pub(super) fn disable(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let mut disabled = Vec::new();
    for (&node, member) in &lineup.nodes {
        if lineup.can_be_outlived() && !member.stored.enabled_units.is_empty() {
            let description = format!("do not start the cluster at boot on {node}");
            draft.run_on_named(node, description, switch_units("disable", &member.stored.enabled_units));
            disabled.push(node);
        }
    }
    if !disabled.is_empty() {
        let message = format!(
            "the cluster would no longer start at boot on {}, because that could undo newer changes on {}",
            names(disabled),
            list(&lineup.absent)
        );
        let fix = fix![own!["cluster", "start"], " enables it again when enough nodes are back"];
        draft.remark(RemarkLevel::Warn, message, fix);
    }
}

/// The part of a start: the nodes that join are disabled too while the danger lasts, and all are enabled again when it has ended.
pub(super) fn follow_return(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let first = draft.steps.len();
    let earlier = lineup.cib().survival.as_ref();
    let mut record = earlier.cloned().unwrap_or_default();
    if earlier.is_some() && lineup.can_be_outlived() {
        add_to_record(&mut record, lineup);
        update_record(draft, lineup, &record);
        disable(draft, lineup);
    } else {
        for &node in lineup.nodes.keys() {
            let units = lineup.disabled_units(node);
            if !units.is_empty() {
                let description = format!("start the cluster at boot again on {node}");
                draft.run_on_named(node, description, switch_units("enable", &units));
                record.disabled_units.remove(node);
            }
        }
        update_record(draft, lineup, &record);
    }
    draft.guard_from(first, &lineup.membership());
}

fn update_record(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, record: &Survival) {
    if lineup.cib().survival.as_ref().is_some_and(|earlier| earlier != record) {
        draft.run_on(lineup.leader.node, "record which nodes do not start at boot", record_command(record));
    }
}

/// Debian's packages also have init scripts. systemd ignores them beside a unit, but an error in one would fail the command.
fn switch_units(verb: &str, units: &StackUnits) -> Argv {
    Argv::new("env").args(["SYSTEMCTL_SKIP_SYSV=1", "systemctl", verb]).args(units.iter().copied())
}
