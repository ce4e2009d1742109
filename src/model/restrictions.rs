//! The meta attributes with which an administrator holds a resource back, where they are set, and how they are lifted.

use std::collections::BTreeMap;

use super::{Cluster, Item, ResourceId, Role, Text};

/// A meta attribute with a value that holds a resource back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Restriction {
    Stopped,
    Unpromoted,
    Unmanaged,
    Maintenance,
}

/// Meta attributes by their names.
pub(crate) type Meta = BTreeMap<Text, Text>;

/// The meta attributes that decide about placement.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct MetaAttributes {
    pub(crate) own: BTreeMap<ResourceId, Meta>,
    /// The group, clone or bundle directly around each resource.
    pub(crate) parents: BTreeMap<ResourceId, ResourceId>,
    /// Those of `rsc_defaults`.
    pub(crate) defaults: Meta,
}

/// Where a restriction comes from.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum RestrictionOrigin {
    Resource(ResourceId),
    /// `rsc_defaults`, for this top-level resource.
    Defaults(ResourceId),
    /// This resource; without its value, a default would hold it back.
    OverDefault(ResourceId),
}

impl Restriction {
    pub(crate) const ALL: [Self; 4] = [Self::Stopped, Self::Unpromoted, Self::Unmanaged, Self::Maintenance];

    pub(crate) fn attribute(self) -> &'static str {
        match self {
            Self::Stopped | Self::Unpromoted => "target-role",
            Self::Unmanaged => "is-managed",
            Self::Maintenance => "maintenance",
        }
    }

    /// The value of the attribute that holds nothing back.
    pub(crate) fn normal_value(self) -> &'static str {
        match self {
            Self::Stopped | Self::Unpromoted => "Started",
            Self::Unmanaged => "true",
            Self::Maintenance => "false",
        }
    }

    fn is_in(self, meta: &Meta) -> bool {
        let Some(value) = meta.get(self.attribute()) else { return false };
        let is_one_of = |words: &[&str]| words.iter().any(|word| value.eq_ignore_ascii_case(word));
        match self {
            Self::Stopped => is_one_of(&[Role::Stopped.word()]),
            Self::Unpromoted => is_one_of(&[Role::Unpromoted.word(), "Slave"]),
            Self::Unmanaged => is_one_of(&["false", "no", "off", "n", "0"]),
            Self::Maintenance => is_one_of(&["true", "yes", "on", "y", "1"]),
        }
    }

    /// The command that lifts it. A default stays: without it, other resources would start too.
    pub(crate) fn fix(self, origin: &RestrictionOrigin) -> String {
        let name = self.attribute();
        match origin {
            RestrictionOrigin::Resource(id) => format!("crm_resource -r {id} --meta -d {name}"),
            RestrictionOrigin::Defaults(id) | RestrictionOrigin::OverDefault(id) => {
                format!("crm_resource -r {id} --meta -p {name} -v {}", self.normal_value())
            }
        }
    }
}

impl MetaAttributes {
    /// A resource, and those around it from the inside out.
    fn outwards<'a>(&'a self, id: &'a ResourceId) -> impl Iterator<Item = &'a ResourceId> {
        // A clone of a group is the deepest nesting.
        core::iter::successors(Some(id), |id| self.parents.get(*id)).take(3)
    }

    /// The value that is in force for a resource.
    pub(crate) fn value<'a>(&'a self, id: &'a ResourceId, name: &str) -> Option<&'a Text> {
        self.outwards(id).find_map(|id| self.own.get(id)?.get(name)).or_else(|| self.defaults.get(name))
    }

    pub(crate) fn is_default(&self, restriction: Restriction) -> bool {
        restriction.is_in(&self.defaults)
    }

    /// Where a restriction of a primitive is set.
    pub(crate) fn origin(&self, id: &ResourceId, restriction: Restriction) -> Option<RestrictionOrigin> {
        let own = || self.outwards(id).filter_map(|id| Some((id, self.own.get(id)?)));
        if let Some((owner, _)) = own().find(|(_, meta)| restriction.is_in(meta)) {
            let has_default = Restriction::ALL
                .iter()
                .any(|other| other.attribute() == restriction.attribute() && self.is_default(*other));
            let origin = if has_default { RestrictionOrigin::OverDefault } else { RestrictionOrigin::Resource };
            return Some(origin(owner.clone()));
        }
        let is_overridden = own().any(|(_, meta)| meta.contains_key(restriction.attribute()));
        let root = self.outwards(id).last()?.clone();
        (self.is_default(restriction) && !is_overridden).then_some(RestrictionOrigin::Defaults(root))
    }
}

impl Cluster {
    /// The meta attributes; `None`: the configuration is not read.
    pub(crate) fn meta(&self) -> Option<&MetaAttributes> {
        self.readiness().rules().map(|rules| &rules.meta)
    }

    /// The value that lifts a restriction from a resource; `None`: removing the attribute does that.
    pub(crate) fn value_against(&self, restriction: Restriction) -> Option<&'static str> {
        self.meta()?.is_default(restriction).then(|| restriction.normal_value())
    }

    /// The commands that lift a restriction from all parts of a resource. Without the configuration, the one for the resource itself.
    pub(crate) fn lifting(&self, item: &Item, restriction: Restriction) -> Vec<String> {
        let mut origins: Vec<_> =
            item.primitives().filter_map(|part| self.meta()?.origin(&part.id, restriction)).collect();
        origins.sort();
        origins.dedup();
        if origins.is_empty() {
            origins.push(RestrictionOrigin::Resource(item.id().clone()));
        }
        origins.iter().map(|origin| restriction.fix(origin)).collect()
    }
}
