//! The start at boot of the nodes that have the CIB of `cluster survive`, or of a start without some nodes.
//!
//! That CIB outranks all others. If the absent nodes can get quorum, they may run the services while these nodes are down in turn,
//! and one that then joined at its boot would roll their configuration and data back. So the stack is disabled for as long as that
//! can happen. Corosync is disabled too: alone, it would give its vote to a node with an old configuration.
//!
//! The record lists a unit before it is disabled, and until it is enabled again, so that any later plan can finish the work.

use super::lineup::Lineup;
use super::votes::OwnQuorum;
use super::{PlanDraft, RemarkLevel, list, names, native};
use crate::model::tools::outage::stored::StoredCib;
use crate::model::tools::outage::survival::{
    BOOT_OPTION, DisabledUnits, SURVIVAL_OPTION, StackUnits, Survival, format_disabled_units,
};
use crate::model::{NodeName, fix, own};
use crate::wire::Argv;

const RECORDING: &str = "record which nodes do not start at boot";

impl Lineup<'_> {
    /// Whether the absent nodes can form a cluster of their own.
    pub(super) fn can_be_outlived(&self) -> bool {
        !self.absent.is_empty() && self.quorum_of(self.absent.len()) != OwnQuorum::No
    }

    /// The units that only a node's own CIB lists as disabled: the cluster has never got that record.
    fn disabled_by_own_record(&self, node: &NodeName) -> StackUnits {
        let own = self.nodes.get(node).and_then(|member| member.stored.cib.as_ref());
        &own.map_or_default(|cib| recorded_units(cib, node)) - &recorded_units(self.cib(), node)
    }

    /// The units that hatui has disabled on a node, and that [`after_setting_aside`] does not enable.
    fn disabled_units(&self, node: &NodeName) -> StackUnits {
        let mut units = recorded_units(self.cib(), node);
        if !self.outranking.contains(&node) {
            units.extend(self.disabled_by_own_record(node));
        }
        units
    }

    /// The units that start at boot on a node once its Corosync runs.
    fn enabled_units(&self, node: &NodeName) -> StackUnits {
        let mut units = self.nodes.get(node).map_or_default(|member| member.stored.enabled_units.clone());
        if self.outranking.contains(&node) {
            units.extend(self.disabled_by_own_record(node));
        }
        units
    }
}

fn recorded_units(cib: &StoredCib, node: &NodeName) -> StackUnits {
    let mut units = cib.disabled_units.get(node).cloned().unwrap_or_default();
    units.extend(cib.survival.iter().filter_map(|record| record.disabled_units.get(node)).flatten());
    units
}

/// The record goes with the CIB that is set aside, and so does the danger. No later plan could enable these units.
pub(super) fn after_setting_aside(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, node: &NodeName) {
    enable_on(draft, node, &lineup.disabled_by_own_record(node));
}

fn enable_on(draft: &mut PlanDraft<'_>, node: &NodeName, units: &StackUnits) {
    if !units.is_empty() {
        draft.run_on_named(node, format!("start the cluster at boot again on {node}"), switch_units("enable", units));
    }
}

pub(super) fn record_command(record: &Survival) -> Argv {
    set_option(SURVIVAL_OPTION, &record.to_string())
}

fn set_option(name: &str, value: &str) -> Argv {
    Argv::new("crm_attribute").args(["-t", "crm_config", "-n", name, "-v", value])
}

/// Adds to a record what is disabled on these nodes once [`disable`] has run.
pub(super) fn add_to_record(record: &mut DisabledUnits, lineup: &Lineup<'_>) {
    for &node in lineup.nodes.keys() {
        let mut units = lineup.disabled_units(node);
        if lineup.can_be_outlived() {
            units.extend(lineup.enabled_units(node));
        }
        if !units.is_empty() {
            record.insert(node.clone(), units);
        }
    }
}

/// Keeps these nodes from joining by themselves, if the absent ones can run without them.
pub(super) fn disable(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let mut disabled = Vec::new();
    for &node in lineup.nodes.keys() {
        let units = lineup.enabled_units(node);
        if lineup.can_be_outlived() && !units.is_empty() {
            let description = format!("do not start the cluster at boot on {node}");
            draft.run_on_named(node, description, switch_units("disable", &units));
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

/// The first part of a start without some nodes. It precedes the higher rank, so that an interrupted plan leaves no danger.
pub(super) fn before_outranking(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    if lineup.can_be_outlived() {
        record_and_disable(draft, lineup);
    }
}

/// The last part of a start: the nodes that join are disabled too while the danger lasts, and all are enabled again when it has ended.
pub(super) fn follow_return(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    if lineup.is_partial() && lineup.can_be_outlived() {
        return;
    }
    let first = draft.steps.len();
    let outranks = lineup.cib().survival.is_some() || !lineup.cib().disabled_units.is_empty();
    if outranks && lineup.can_be_outlived() {
        record_and_disable(draft, lineup);
    } else {
        enable(draft, lineup);
    }
    draft.guard_from(first, &lineup.membership());
}

fn record_and_disable(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    let add = |record: &mut DisabledUnits| add_to_record(record, lineup);
    if lineup.cib().survival.is_some() {
        update_survival(draft, lineup, add);
    } else {
        update_boot_option(draft, lineup, add);
    }
    disable(draft, lineup);
}

fn enable(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>) {
    for &node in lineup.nodes.keys() {
        enable_on(draft, node, &lineup.disabled_units(node));
    }
    let keep_others = |record: &mut DisabledUnits| {
        record.retain(|node, _| lineup.absent.contains(&node) || lineup.kept_out.contains_key(node));
    };
    update_survival(draft, lineup, keep_others);
    update_boot_option(draft, lineup, keep_others);
}

fn update_survival(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, change: impl FnOnce(&mut DisabledUnits)) {
    let Some(earlier) = &lineup.cib().survival else { return };
    let mut record = earlier.clone();
    change(&mut record.disabled_units);
    if record != *earlier {
        draft.run_on(lineup.leader.node, RECORDING, record_command(&record));
    }
}

fn update_boot_option(draft: &mut PlanDraft<'_>, lineup: &Lineup<'_>, change: impl FnOnce(&mut DisabledUnits)) {
    let mut record = lineup.cib().disabled_units.clone();
    change(&mut record);
    if record == lineup.cib().disabled_units {
        return;
    }
    if record.is_empty() {
        let argv = native::cluster_switch(BOOT_OPTION, false);
        draft.run_on(lineup.leader.node, "remove the record of the disabled units", argv);
    } else {
        draft.run_on(lineup.leader.node, RECORDING, set_option(BOOT_OPTION, &format_disabled_units(&record)));
    }
}

/// Debian's packages also have init scripts. systemd ignores them beside a unit, but an error in one would fail the command.
fn switch_units(verb: &str, units: &StackUnits) -> Argv {
    Argv::new("env").args(["SYSTEMCTL_SKIP_SYSV=1", "systemctl", verb]).args(units.iter().copied())
}
