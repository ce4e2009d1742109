//! The resources as a tree, and the place of one in it.

use super::resource::{Item, Primitive, Role};
use crate::model::values::ids::ResourceId;

/// The place of a resource in the tree: indexes from the root down, and its id.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ResourcePath {
    /// Indexes from the root down.
    pub place: Vec<usize>,
    /// Its id.
    pub id: ResourceId,
}

impl ResourcePath {
    /// Finds the resource at its place, or by its id if it moved in the tree; returns its current place too. `None`: it no
    /// longer exists.
    pub fn find<'a>(&self, resources: &'a [Item]) -> Option<(Vec<usize>, Branch<'a>)> {
        fn search<'a>(branch: Branch<'a>, id: &ResourceId, place: &mut Vec<usize>) -> Option<Branch<'a>> {
            if branch.id() == id {
                return Some(branch);
            }
            for (at, child) in branch.children().into_iter().enumerate() {
                place.push(at);
                if let Some(found) = search(child, id, place) {
                    return Some(found);
                }
                place.pop();
            }
            None
        }
        if let Some(branch) = Branch::at(resources, &self.place).filter(|branch| *branch.id() == self.id) {
            return Some((self.place.clone(), branch));
        }
        resources.iter().enumerate().find_map(|(at, item)| {
            let mut place = vec![at];
            search(Branch::Item(item), &self.id, &mut place).map(|branch| (place, branch))
        })
    }
}

/// A resource at a place in the tree.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Branch<'a> {
    /// A primitive, group, clone or bundle.
    Item(&'a Item),
    /// A member of a group or bundle.
    Member(&'a Primitive),
}

impl<'a> Branch<'a> {
    /// Its children, in order.
    pub fn children(self) -> Vec<Branch<'a>> {
        match self {
            Self::Member(_) | Self::Item(Item::Primitive(_)) => Vec::new(),
            Self::Item(Item::Group(group)) => group.members.iter().map(Branch::Member).collect(),
            Self::Item(Item::Clone(clone)) => clone.instances.iter().map(Branch::Item).collect(),
            Self::Item(Item::Bundle(bundle)) => {
                bundle.replicas.iter().flat_map(|replica| &replica.members).map(Branch::Member).collect()
            }
        }
    }

    /// Its id.
    pub fn id(self) -> &'a ResourceId {
        match self {
            Self::Item(item) => item.id(),
            Self::Member(primitive) => &primitive.id,
        }
    }

    /// The primitive, if it is one.
    pub fn primitive(self) -> Option<&'a Primitive> {
        match self {
            Self::Member(primitive) | Self::Item(Item::Primitive(primitive)) => Some(primitive),
            Self::Item(_) => None,
        }
    }

    /// The resource at `place` in `resources`.
    pub fn at(resources: &'a [Item], place: &[usize]) -> Option<Self> {
        let (first, rest) = place.split_first()?;
        let mut branch = Self::Item(resources.get(*first)?);
        for index in rest {
            branch = *branch.children().get(*index)?;
        }
        Some(branch)
    }
}

impl<'a> Branch<'a> {
    /// The kind of set: group, clone, promotable or bundle; empty for a primitive.
    pub fn kind(self) -> &'static str {
        match self {
            Self::Member(_) | Self::Item(Item::Primitive(_)) => "",
            Self::Item(Item::Group(_)) => "group",
            Self::Item(Item::Clone(clone)) if clone.promotable => "promotable",
            Self::Item(Item::Clone(_)) => "clone",
            Self::Item(Item::Bundle(_)) => "bundle",
        }
    }

    /// Whether the resource is managed, disabled, in maintenance; `None`: unknown.
    pub fn flags(self) -> [Option<bool>; 3] {
        match self {
            Self::Member(primitive) | Self::Item(Item::Primitive(primitive)) => [
                primitive.managed,
                primitive.target.as_ref().map(|target| *target == Role::Stopped),
                primitive.maintenance,
            ],
            Self::Item(Item::Group(set)) => [set.managed, set.disabled, set.maintenance],
            Self::Item(Item::Clone(set)) => [set.managed, set.disabled, set.maintenance],
            Self::Item(Item::Bundle(set)) => [set.managed, None, set.maintenance],
        }
    }

    /// The primitives of the resource, in order.
    pub fn primitives(self) -> Vec<&'a Primitive> {
        let mut found = Vec::new();
        match self {
            Self::Member(primitive) => found.push(primitive),
            Self::Item(item) => item.each_primitive(&mut |primitive| found.push(primitive)),
        }
        found
    }
}
