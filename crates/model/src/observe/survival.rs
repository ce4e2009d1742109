//! The configuration of Pacemaker → what `cluster survive` has left in it.

use crate::model::NodeName;
use crate::model::tools::cib::CibElement;
use crate::model::tools::outage::survival::{SURVIVAL_OPTION, Survival};

/// `root` is the element `configuration`. An unknown `admin_epoch` counts as raised.
pub fn read(root: CibElement<'_>, admin_epoch: Option<u64>) -> Option<Survival> {
    root.option(SURVIVAL_OPTION).map(Survival::parse).or_else(|| unrecorded(root, admin_epoch))
}

fn unrecorded(root: CibElement<'_>, admin_epoch: Option<u64>) -> Option<Survival> {
    root.all("rule").into_iter().find_map(|rule| {
        let allowed = rule.all("expression").iter().map(|test| NodeName::new(test.get("value"))).collect();
        Survival::unrecorded(admin_epoch, rule.id(), allowed)
    })
}
