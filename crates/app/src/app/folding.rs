//! Which branches of the panes are open: those that the user has opened, and those that show what is wrong.

use std::collections::BTreeMap;

use super::screen::Screen;
use super::subject::{Pane, Subject};
use crate::model::FindingKey;
use crate::model::tools::pacemaker::tree::ResourcePath;

/// A finding with more under it is closed at first, so that the next cause stays in view.
const FEW_MEMBERS: usize = 3;

/// The branches that the user has opened (`true`) or closed. The closed resources are in [`Screen::closed`].
pub(super) type FoldChoices = BTreeMap<Subject, bool>;

#[derive(Clone, Copy)]
pub(super) struct Folding<'a> {
    pub(super) screen: &'a Screen,
    pub(super) choices: &'a FoldChoices,
}

impl Folding<'_> {
    /// Whether the user has closed a branch of the resources. A filter searches all rows.
    pub(super) fn is_closed(self, path: &ResourcePath) -> bool {
        self.screen.filter.is_empty() && self.screen.closed.contains(path)
    }

    /// Whether a top-level resource stays open although it is healthy. No selected row disappears by itself.
    pub(super) fn keeps_open(self, path: &ResourcePath) -> bool {
        let mut chosen = self.screen.selected.get(&Pane::Resources).into_iter().chain(&self.screen.marked);
        !self.screen.filter.is_empty()
            || self.choices.get(&Subject::Resource(path.clone())) == Some(&true)
            || chosen.any(|subject| {
                matches!(subject, Subject::Resource(inner) if inner.place.len() > 1 && inner.place.starts_with(&path.place))
            })
    }

    pub(super) fn is_group_open(self, lead: &FindingKey, members: &[Subject]) -> bool {
        let choice = self.choices.get(&Subject::Finding(lead.clone())).copied();
        !self.screen.filter.is_empty()
            || self.screen.selected.get(&Pane::Findings).is_some_and(|selected| members.contains(selected))
            || choice.unwrap_or(members.len() <= FEW_MEMBERS)
    }
}
