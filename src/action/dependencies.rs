//! The constraints between resources that decide about a start: those of two resources, and the pairs in resource sets.

use super::situation::Situation;
use crate::model::{Colocation, Dependencies, ResourceId, StartOrder, Text};

impl<'a> Situation<'a> {
    fn of_sets(&self) -> Option<&'a Dependencies> {
        self.cluster.readiness().rules().map(|rules| &rules.of_sets)
    }

    pub(super) fn colocations(&self) -> impl Iterator<Item = &'a Colocation> + use<'a> {
        let of_pairs = self.relations().into_iter().flat_map(|relations| &relations.colocations);
        of_pairs.chain(self.of_sets().into_iter().flat_map(|sets| &sets.colocations))
    }

    /// Of each list, one order is enough.
    pub(super) fn orders(&self) -> impl Iterator<Item = &'a [StartOrder]> + use<'a> {
        let of_pairs = self.relations().into_iter().flat_map(|relations| &relations.orders).map(core::slice::from_ref);
        of_pairs.chain(self.of_sets().into_iter().flat_map(|sets| &sets.orders).map(Vec::as_slice))
    }

    /// The constraints that are in neither, with their resources.
    pub(super) fn other_constraints(&self) -> Vec<&'a (Text, Vec<ResourceId>)> {
        let of_sets = self.of_sets().map(|sets| &sets.constraints);
        let others = self.relations().into_iter().flat_map(|relations| &relations.others);
        others.filter(|(id, _)| of_sets.is_none_or(|known| !known.contains(id))).collect()
    }
}
