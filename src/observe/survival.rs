//! The configuration of Pacemaker → what `cluster survive` has left in it.

use hatui_parsers::cib::Entry;

use crate::model::stored::{FORCED_MARK, HELD};
use crate::model::survival::{SURVIVAL_OPTION, Survival};
use crate::model::{CibVersion, LeftoverKind, NodeName};

/// `root` is the element `configuration`. An unknown `admin_epoch` counts as raised.
pub(crate) fn read(root: &Entry<'_>, admin_epoch: Option<u64>) -> Option<Survival> {
    root.option(SURVIVAL_OPTION).map(Survival::parse).or_else(|| unrecorded(root, admin_epoch))
}

/// Release 0.2.0 wrote no record: it left a raised `admin_epoch`, and its rule in the constraint of DRBD's fence handler.
fn unrecorded(root: &Entry<'_>, admin_epoch: Option<u64>) -> Option<Survival> {
    let rule = root
        .all("rule")
        .into_iter()
        .find(|rule| is_forced(rule.get("id")) && rule.children.iter().all(|test| test.get("value") != HELD))?;
    let at = match admin_epoch {
        Some(admin_epoch) => Some(CibVersion { admin_epoch, epoch: 0, num_updates: 0 }.raised_at()?),
        None => None,
    };
    let nodes = rule.all("expression").iter().map(|test| NodeName::new(test.get("value"))).collect();
    Some(Survival { at, nodes, ..Survival::default() })
}

fn is_forced(rule_id: &str) -> bool {
    LeftoverKind::of(rule_id) == Some(LeftoverKind::DrbdHandler) && rule_id.ends_with(FORCED_MARK)
}
