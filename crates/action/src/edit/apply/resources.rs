//! New and deleted resources, groups and clones.

use super::agents::with_agent;
use super::editor::{Editor, find, find_resource, is_clone, refusal, see_config};
use super::references::{RESOURCE_ATTRIBUTES, is_constraint};
use super::values::{cib_value, element};
use super::{AdvisedOperations, Assignment, Checked, DeletionScope, GroupPosition, NewResource};
use crate::model::Fix;
use crate::model::tools::cib::{CibBranch, CibDocument, CibElement, CibRevision};
use crate::situation::remark::no_such;
use crate::spelling::closest;

/// Among so many, a similar name is no sign of a mistake, and each new group would be compared with all.
const MANY_GROUPS: usize = 100;

fn members_of(outer: CibElement<'_>) -> Vec<CibElement<'_>> {
    outer.children().filter(|child| child.is_resource()).collect()
}

fn find_group<'c>(document: &'c CibDocument, id: &str) -> Checked<CibElement<'c>> {
    find(document, "group", id, |element| element.name() == "group")
}

fn find_member<'c>(group: CibElement<'c>, id: &str) -> Checked<CibElement<'c>> {
    group.each("primitive").find(|member| member.id() == id).ok_or_else(|| {
        refusal(
            no_such(&format!("member of {}", group.id()), id, group.each("primitive").map(CibElement::id)),
            see_config(),
        )
    })
}

pub(super) fn require_each_once(ids: &[String]) -> Checked {
    let mut seen = std::collections::BTreeSet::new();
    ids.iter()
        .find(|id| !seen.insert(*id))
        .map_or(Ok(()), |id| Err(refusal(format!("{id} is named twice"), Fix::advice("name it once"))))
}

/// The section of the resources, as seen from one of them.
fn top(resource: CibElement<'_>) -> CibElement<'_> {
    resource.top_resource().parent().unwrap_or(resource)
}

fn find_deletable<'c>(document: &'c CibDocument, scope: DeletionScope, id: &str) -> Checked<CibElement<'c>> {
    match scope {
        DeletionScope::Resource => find_resource(document, id),
        DeletionScope::FenceDevice => find_device(document, id),
        DeletionScope::Operation => find(document, "operation", id, |element| element.name() == "op"),
        DeletionScope::Constraint => find(document, "constraint", id, |element| {
            is_constraint(element) || (element.name() == "rule" && element.parent().is_some_and(is_constraint))
        }),
        DeletionScope::Object => {
            find(document, "resource or constraint", id, |element| element.is_resource() || is_constraint(element))
        }
    }
}

pub(super) fn find_device<'c>(document: &'c CibDocument, id: &str) -> Checked<CibElement<'c>> {
    find(document, "fence device", id, |element| element.name() == "primitive" && element.is_fence_device())
}

impl Editor<'_> {
    pub(super) fn create(&mut self, new: &NewResource) -> Checked {
        let id = self.chosen_id(&new.id)?;
        let agent = self.agent_named(&new.agent)?;
        let metadata = self.metadata(&agent)?;
        let description = cib_value(&Assignment::plain("description", new.description.as_deref().unwrap_or("")))?;
        self.append_to(
            "resources",
            [with_agent(element("primitive", &id, &[]), &agent).with_value("description", description)],
        );
        self.set_parameters(&id, &new.parameters)?;
        if let Some(metadata) = metadata {
            self.require_parameters(find_resource(&self.document(), &id)?, metadata, &[]);
            let unfences = metadata.actions.iter().any(|action| action.name == "on" && action.is_automatic);
            if unfences && new.advised == AdvisedOperations::None {
                self.note(format!("{id} lets a node back in only with `meta provides=unfencing`"));
            } else if unfences {
                self.set_meta(&id, &[Assignment::plain("provides", "unfencing")])?;
            }
        }
        self.add_first_operations(new, metadata)
    }

    /// An id may name something that an earlier one takes with it.
    pub(super) fn delete(&mut self, scope: DeletionScope, ids: &[String]) -> Checked {
        let before = self.document();
        for id in ids {
            find_deletable(&before, scope, id)?;
            let document = self.document();
            let Ok(doomed) = find_deletable(&document, scope, id) else { continue };
            if let Some(owner) = doomed.parent().and_then(CibElement::parent).filter(|_| doomed.name() == "op") {
                self.check_unshared(owner, doomed, "the list of operations");
            }
            match doomed.name() {
                "group" if scope == DeletionScope::Object => {
                    self.hand_down_constraints(doomed);
                    self.ungroup(id, &[])?;
                }
                "clone" | "master" if scope == DeletionScope::Object => {
                    self.hand_down_constraints(doomed);
                    self.unclone(id)?;
                }
                _ => self.commit_removal(CibRevision::default().remove([doomed])),
            }
        }
        Ok(())
    }

    pub(super) fn group(&mut self, id: &str, members: &[String], position: &GroupPosition) -> Checked {
        require_each_once(members)?;
        let document = self.document();
        let moved = members.iter().map(|member| groupable(&document, member)).collect::<Checked<Vec<_>>>()?;
        if matches!(position, GroupPosition::Last | GroupPosition::InExistingGroup) {
            for member in moved.iter().filter(|member| member.parent().is_some_and(|group| group.id() == id)) {
                self.object(
                    format!("{} is already in {id}", member.id()),
                    Fix::advice("move it with --before or --after"),
                );
            }
        }
        let mut copies: Vec<_> = moved.iter().copied().map(CibBranch::of).collect();
        let revision = CibRevision::default().remove(moved.iter().copied());
        let revision = match position {
            GroupPosition::Before(neighbour) | GroupPosition::After(neighbour) => {
                if members.contains(neighbour) {
                    return Err(refusal(
                        format!("{neighbour} cannot be placed beside itself"),
                        Fix::advice("name another member"),
                    ));
                }
                let neighbour = find_member(find_group(&document, id)?, neighbour)?;
                let place = if matches!(position, GroupPosition::After(_)) { 0 } else { copies.len() };
                copies.insert(place, CibBranch::of(neighbour));
                revision.replace(neighbour, copies)
            }
            GroupPosition::InExistingGroup => revision.append(find_group(&document, id)?, copies),
            GroupPosition::Last if document.root().find(id).is_some() => {
                revision.append(find_group(&document, id)?, copies)
            }
            GroupPosition::Last | GroupPosition::InNewGroup => {
                let Some(first) = moved.first() else { return Ok(()) };
                let groups = document.configuration().all("group").into_iter().map(CibElement::id);
                let groups: Vec<_> = groups.chain(self.set_aside.groups()).take(MANY_GROUPS).collect();
                let may_be_misspelled = *position == GroupPosition::Last && groups.len() < MANY_GROUPS;
                if let Some(meant) = may_be_misspelled.then(|| closest(id, groups)).flatten() {
                    self.warn(format!("{id} is a new group; did you mean {meant}?"), see_config());
                }
                revision.append(top(*first), [element("group", &self.chosen_id(id)?, &[]).with_children(copies)])
            }
        };
        self.commit_move(revision, &moved);
        if *position == GroupPosition::InNewGroup {
            let document = self.document();
            let referrers = document.root().section("constraints").into_iter().flat_map(CibElement::tree);
            self.commit_removal(redirected(CibRevision::default(), referrers, members, id));
        }
        Ok(())
    }

    /// As in crmsh, the first member of a dissolved group or clone gets its constraints, except for those with sets.
    fn hand_down_constraints(&mut self, outer: CibElement<'_>) {
        let Some(heir) = members_of(outer).first().map(|member| member.id()) else { return };
        let constraints = outer.section("constraints").into_iter().flat_map(CibElement::children);
        self.commit(redirected(CibRevision::default(), constraints, &[outer.id().to_owned()], heir));
    }

    /// A group that loses its last member is removed, but a move must not take the constraints of that group by surprise.
    fn commit_move(&mut self, revision: CibRevision, moved: &[CibElement<'_>]) {
        self.commit_removal(revision);
        let document = self.document();
        for outer in moved.iter().flat_map(|resource| resource.outwards()) {
            let id = outer.id();
            let mut referrers = outer.section("constraints").into_iter().flat_map(CibElement::tree);
            if document.root().find(id).is_none()
                && referrers.any(|one| one.id() == id || RESOURCE_ATTRIBUTES.iter().any(|name| one.get(name) == id))
            {
                self.object(
                    format!("{id} would be empty, and be deleted with its constraints"),
                    Fix::advice("delete them first"),
                );
            }
        }
    }

    pub(super) fn ungroup(&mut self, id: &str, members: &[String]) -> Checked {
        require_each_once(members)?;
        let document = self.document();
        let group = find_group(&document, id)?;
        let all = members_of(group);
        let named = members.iter().map(|member| find_member(group, member)).collect::<Checked<Vec<_>>>()?;
        let moved = if named.is_empty() { &all } else { &named };
        let copies = moved.iter().copied().map(CibBranch::of);
        self.commit_removal(if moved.len() < all.len() {
            CibRevision::default().remove(moved.iter().copied()).append(top(group), copies)
        } else if all.len() > 1 && group.parent().is_some_and(is_clone) {
            return Err(refusal(
                format!("{id} is cloned, and a clone has one resource"),
                Fix::advice(format!("use `resource unclone {id}` first")),
            ));
        } else {
            CibRevision::default().replace(group, copies)
        });
        Ok(())
    }

    pub(super) fn make_clone(&mut self, inner: &str, id: Option<&str>, meta: &[Assignment]) -> Checked {
        let document = self.document();
        let resource = find_resource(&document, inner)?;
        let outer = resource.top_resource();
        if !matches!(outer.name(), "primitive" | "group") {
            return Err(refusal(format!("{inner} already runs as the {} {}", outer.name(), outer.id()), see_config()));
        }
        if resource.is_fence_device() {
            self.object(
                format!("a clone of {inner} has no effect: each node can use a fence device"),
                Fix::advice("leave it as it is"),
            );
        }
        let id = self.id_or(id, &format!("{inner}-clone"))?;
        let clone = element("clone", &id, &[]).with_children([CibBranch::of(resource)]);
        let revision = CibRevision::default().remove([resource]).append(top(resource), [clone]);
        // A constraint must name the clone, and not the resource in it.
        let referrers = resource.section("constraints").into_iter().flat_map(CibElement::tree);
        self.commit_move(redirected(revision, referrers, &[inner.to_owned()], &id), &[resource]);
        self.set_meta(&id, meta)
    }

    /// As in pcs, a member of a cloned group leaves that group, and the others stay cloned.
    pub(super) fn unclone(&mut self, id: &str) -> Checked {
        let document = self.document();
        let resource = find_resource(&document, id)?;
        let clone = resource.top_resource();
        if !is_clone(clone) {
            return Err(refusal(format!("{id} is not cloned"), see_config()));
        }
        let freed = if resource.is_same(clone) { members_of(clone) } else { vec![resource] };
        let copies = freed.into_iter().map(CibBranch::of);
        self.commit_removal(CibRevision::default().remove([resource]).append(top(clone), copies));
        Ok(())
    }
}

/// Lets these parts of constraints name `new` in place of the `old` resources. What then names it twice is removed.
fn redirected<'c>(
    mut revision: CibRevision,
    referrers: impl Iterator<Item = CibElement<'c>>,
    old: &[String],
    new: &str,
) -> CibRevision {
    let is_old = |id: &str| old.iter().any(|own| own == id);
    for referrer in referrers {
        let names: &[&str] = if referrer.name() == "resource_ref" { &["id"] } else { &RESOURCE_ATTRIBUTES };
        let stale: Vec<_> = names.iter().filter(|name| is_old(referrer.get(name))).collect();
        let constraint = referrer.parent().and_then(CibElement::parent).filter(|outer| is_constraint(*outer));
        let members = constraint.map_or_default(|constraint| constraint.all("resource_ref"));
        let is_repeated =
            members.iter().find(|first| is_old(first.id())).is_some_and(|first| first.id() != referrer.id());
        revision = match stale[..] {
            [] => revision,
            [name] if !is_repeated && names.iter().all(|other| referrer.get(other) != new) => {
                revision.replace(referrer, [CibBranch::of(referrer).with(name, new)])
            }
            _ => revision.remove([referrer]),
        };
    }
    revision
}

fn groupable<'c>(document: &'c CibDocument, id: &str) -> Checked<CibElement<'c>> {
    let resource = find_resource(document, id)?;
    match resource.outwards().nth(1).filter(|outer| outer.name() != "group") {
        _ if resource.name() != "primitive" => Err(refusal(
            format!("{id} is a {}, and a group has only primitives", resource.name()),
            Fix::advice("use constraints"),
        )),
        Some(outer) => {
            Err(refusal(format!("{id} is in the {} {}", outer.name(), outer.id()), Fix::advice("use constraints")))
        }
        None => Ok(resource),
    }
}
