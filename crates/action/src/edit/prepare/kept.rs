//! The state that Pacemaker stores within its configuration. That of a backup is out of date, so a restore keeps the present one.

use core::iter::successors;

use super::restore::RestoreScope;
use super::transplant::{counterpart, is_equal, is_owner, plant};
use crate::edit::apply::{self, Assignment, ConfigEdit, EditCommand, EditError, SettingTarget};
use crate::model::tools::cib::{CibDocument, CibElement, CibRevision, parse_bool};
use crate::model::tools::outage::stored::{STOP_MARK, STOP_OPTION};
use crate::model::tools::outage::survival::{BOOT_OPTION, SURVIVAL_OPTION};
use crate::model::tools::pacemaker::agents::Agents;
use crate::model::tools::run_mark::RUN_MARK;
use crate::model::{Fix, LeftoverKind, fix, shell};
use crate::situation::command::native::TARGET_ROLE;
use crate::situation::remark::{Remark, RemarkLevel};

/// The cluster options that Pacemaker and hatui set for themselves.
const OWN_OPTIONS: [&str; 10] = [
    "cluster-infrastructure",
    "cluster-name",
    "dc-version",
    "have-watchdog",
    "last-lrm-refresh",
    BOOT_OPTION,
    RUN_MARK,
    STOP_MARK,
    STOP_OPTION,
    SURVIVAL_OPTION,
];

/// Ends the cluster options in which the agents of databases record their primary.
const REPLICATION_OPTION: &str = "_REPL_INFO";

const MAINTENANCE_OPTION: &str = "maintenance-mode";

/// The states that a restore takes from the file if they are named.
pub(super) const NAMED_STATES: [(&str, KeptState); 2] =
    [("target-roles", KeptState::TargetRole), ("maintenance", KeptState::Maintenance)];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum KeptState {
    TargetRole,
    /// That of the cluster and of resources, including the unmanaged ones.
    Maintenance,
    /// DRBD's fence constraint, the temporary constraint of a move, and what stop, survive and Pacemaker record.
    Mark,
}

impl KeptState {
    fn meta_attributes(self) -> &'static [&'static str] {
        match self {
            Self::TargetRole => &[TARGET_ROLE],
            Self::Maintenance => &["maintenance", "is-managed"],
            Self::Mark => &[],
        }
    }

    pub(super) fn contains(self, element: CibElement<'_>) -> bool {
        let name = element.get("name");
        match (element.name(), element.parent().map_or("", CibElement::name)) {
            ("nvpair", "meta_attributes") => self.meta_attributes().contains(&name),
            ("nvpair", "cluster_property_set") if name == MAINTENANCE_OPTION => self == Self::Maintenance,
            ("nvpair", "cluster_property_set") => {
                self == Self::Mark && (OWN_OPTIONS.contains(&name) || name.ends_with(REPLICATION_OPTION))
            }
            ("rsc_location", _) if self == Self::Mark => match LeftoverKind::of(element.id()) {
                Some(LeftoverKind::DrbdHandler) => true,
                Some(LeftoverKind::Lease) => !element.all("date_expression").is_empty(),
                _ => element.id().starts_with(crate::model::BAN_PREFIX),
            },
            _ => false,
        }
    }
}

/// Whether a cluster option or meta attribute of this name begins or ends a maintenance.
pub(crate) fn is_maintenance_setting(name: &str) -> bool {
    name == MAINTENANCE_OPTION || KeptState::Maintenance.meta_attributes().contains(&name)
}

/// Pacemaker's tools leave such a set when they remove a target role.
fn is_empty_set(element: CibElement<'_>) -> bool {
    element.name() == "meta_attributes" && !element.id().is_empty() && element.children().next().is_none()
}

fn is_node_maintenance(element: CibElement<'_>) -> bool {
    element.get("name") == "maintenance" && owner_of(element).is_some_and(|owner| owner.name() == "node")
}

fn owner_of(element: CibElement<'_>) -> Option<CibElement<'_>> {
    successors(element.parent(), |inner| inner.parent()).find(|outer| is_owner(*outer))
}

/// A restored configuration with the present state, and with those states of the backup that are named.
pub(super) fn with_present_state(
    restored: &CibDocument,
    present: &CibDocument,
    backup: &CibDocument,
    named: &[KeptState],
    agents: &Agents,
) -> Result<CibDocument, EditError> {
    let mut kept = vec![KeptState::Mark, KeptState::TargetRole, KeptState::Maintenance];
    kept.retain(|state| !named.contains(state));

    let result = with_state_of(restored, backup, |element| {
        named.iter().any(|state| state.contains(element))
            || (named.contains(&KeptState::Maintenance) && is_node_maintenance(element))
    });
    let result = with_state_of(&result, present, |element| {
        is_empty_set(element) || kept.iter().any(|state| state.contains(element))
    });
    with_inherited_state(&result, present, &kept, agents)
}

/// Makes the selected elements those of `source`. A resource of which `source` has no part keeps its own.
fn with_state_of(
    document: &CibDocument,
    source: &CibDocument,
    is_selected: impl Fn(CibElement<'_>) -> bool,
) -> CibDocument {
    let is_stale = |element: CibElement<'_>| {
        is_selected(element)
            && !counterpart(source, element).is_some_and(|other| is_equal(element, other))
            && owner_of(element)
                .is_none_or(|owner| owner.resources().chain([owner]).any(|part| counterpart(source, part).is_some()))
    };
    let is_emptied = |set: CibElement<'_>| {
        (set.name().ends_with("_attributes") || set.name() == "cluster_property_set")
            && set.children().next().is_some()
            && set.children().all(is_stale)
    };
    let stale = document.configuration().tree().filter(|element| is_stale(*element) || is_emptied(*element));
    let mut result = CibRevision::default().remove(stale).apply(document);

    for element in source.configuration().tree().filter(|element| is_selected(*element)) {
        if counterpart(&result, element).is_none()
            && let Some(planted) = plant(&result, element)
        {
            result = planted;
        }
    }
    result
}

/// Whether a meta attribute keeps the cluster from starting a resource.
fn holds_back(resource: CibElement<'_>, name: &str) -> bool {
    resource.meta(name).is_some_and(|value| match name {
        TARGET_ROLE => value.eq_ignore_ascii_case("Stopped"),
        _ => parse_bool(value) == Some(name == "maintenance"),
    })
}

/// A resource that leaves a stopped or unmanaged group gets that state as its own. One that returns to it inherits it.
fn with_inherited_state(
    document: &CibDocument,
    present: &CibDocument,
    kept: &[KeptState],
    agents: &Agents,
) -> Result<CibDocument, EditError> {
    let mut edits = Vec::new();
    for primitive in document.configuration().all("primitive") {
        let Some(before) = primitive.outwards().find_map(|outer| counterpart(present, outer)) else { continue };
        let names = kept.iter().flat_map(|state| state.meta_attributes());
        let lost = names.filter(|name| primitive.meta(name) != before.meta(name));
        let values: Vec<_> = if before.name() == "primitive" {
            lost.filter_map(|name| Some(Assignment::plain(name, before.meta(name)?))).collect()
        } else {
            lost.filter(|name| holds_back(before, name)).map(|name| Assignment::plain(name, "")).collect()
        };
        if !values.is_empty() {
            edits.push(ConfigEdit::Set { target: SettingTarget::Meta(primitive.id().to_owned()), values });
        }
    }
    let command = EditCommand { text: String::new(), line: None, forced: true, edits };
    Ok(apply::apply(&[command], document, agents)?.document)
}

/// Names the states that differ in the backup, and stay as they are.
pub(super) fn note(result: &CibDocument, backup: &CibDocument, scope: &RestoreScope) -> Option<Remark> {
    let differs = |is_selected: &dyn Fn(CibElement<'_>) -> bool| {
        [(result, backup), (backup, result)].into_iter().any(|(one, other)| {
            let mut selected = one.configuration().tree().filter(|element| is_selected(*element));
            selected.any(|element| {
                owner_of(element).is_none_or(|owner| counterpart(other, owner).is_some())
                    && !counterpart(other, element).is_some_and(|theirs| is_equal(element, theirs))
            })
        })
    };
    let states = NAMED_STATES.iter().filter(|(_, state)| differs(&|element| state.contains(element)));
    let mut words: Vec<_> = states.map(|(word, _)| *word).collect();
    if differs(&|element| element.name() == "nvpair" && owner_of(element).is_some_and(|owner| owner.name() == "node")) {
        words.push("nodes");
    }
    let fix = match scope {
        _ if words.is_empty() => Fix::advice("a restore never changes that"),
        RestoreScope::Commands => fix!["to run all lines as they are: ", shell!["edit", "FILE"]],
        _ => Fix::advice(format!("to restore them, name them: config restore FILE {}", words.join(" "))),
    };
    if differs(&|element| LeftoverKind::of(element.id()) == Some(LeftoverKind::DrbdHandler)) {
        words.push("DRBD's fence constraint");
    }
    if differs(&|element| element.get("name") == STOP_OPTION) {
        words.push(STOP_OPTION);
    }

    let message = format!("kept as they are now, although the file differs: {}", words.join(", "));
    (!words.is_empty()).then(|| Remark::new(RemarkLevel::Note, message).help(fix))
}
