//! The state that a plan was made for. If any of it has changed when a step is due, the step does not run.
//!
//! Steps of DRBD rely on states (`Guard::Holds`), not on the version of the configuration: DRBD's handlers change it
//! meanwhile.

use std::collections::BTreeMap;

use crate::model::{CibVersion, Fact, FactKey, Text};
use crate::situation::Situation;

/// The version of the configuration, and the facts that the plan relies on.
///
/// Both are needed: the loss of a node changes only `num_updates`, not the epoch.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Basis {
    /// `admin_epoch` and `epoch` of the previewed CIB; `None`: no preview.
    pub revision: Option<(u64, u64)>,
    /// The facts at that time; `None`: no node reported the fact.
    pub facts: BTreeMap<FactKey, Option<Fact>>,
}

/// A change since the plan was made.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct BasisChange {
    /// What changed: the configuration, or a fact.
    pub what: Text,
    /// The old value.
    pub before: Text,
    /// The new value.
    pub after: Text,
}

impl core::fmt::Display for BasisChange {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        write!(f, "{}: {} → {}", self.what, self.before, self.after)
    }
}

impl Basis {
    /// The facts that changed, among those that a step relies on.
    pub fn changed_facts(&self, relies_on: &[FactKey], situation: Situation<'_>) -> Vec<BasisChange> {
        let now = situation.facts(relies_on);
        let describe = |fact: Option<&Fact>| Text::from(fact.map_or_else(|| "unknown".to_owned(), ToString::to_string));
        relies_on
            .iter()
            .filter_map(|key| {
                let (before, after) = (self.facts.get(key)?.as_ref(), now.get(key).and_then(Option::as_ref));
                (before != after).then(|| BasisChange {
                    what: Text::from(key.to_string()),
                    before: describe(before),
                    after: describe(after),
                })
            })
            .collect()
    }

    /// The change of the configuration by others, if there was one. The plan itself made at most `own` changes: some of its
    /// commands change only the status, such as the end of a standby until reboot.
    pub(super) fn foreign_change(&self, found: CibVersion, own: u64) -> Option<BasisChange> {
        let (admin_epoch, epoch) = self.revision?;
        let expected = epoch..=epoch + own;
        (found.admin_epoch != admin_epoch || !expected.contains(&found.epoch)).then(|| BasisChange {
            what: Text::new("configuration changed"),
            before: Text::from(format!("CIB {admin_epoch}.{}", epoch + own)),
            after: Text::from(format!("CIB {}.{}", found.admin_epoch, found.epoch)),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_foreign_changes_outdate_basis() {
        let basis = Basis { revision: Some((0, 7)), facts: BTreeMap::new() };
        let version = |epoch| CibVersion { admin_epoch: 0, epoch, num_updates: 3 };
        assert_eq!(basis.foreign_change(version(7), 0), None);
        assert_eq!(basis.foreign_change(version(8), 1), None);
        assert_eq!(basis.foreign_change(version(7), 1), None, "a write that changed nothing");
        assert!(basis.foreign_change(version(8), 0).is_some() && basis.foreign_change(version(9), 1).is_some());
        assert!(basis.foreign_change(version(6), 1).is_some());
        let reloaded = CibVersion { admin_epoch: 1, epoch: 7, num_updates: 0 };
        assert!(basis.foreign_change(reloaded, 0).is_some());
    }
}
