//! Location, colocation and order constraints.

use std::collections::BTreeMap;

use super::editor::{Editor, find, is_clone, refusal, see_config};
use super::known::{self, KnownNames};
use super::resources::require_each_once;
use super::values::element;
use super::{Assignment, Checked, ConstraintType, NewConstraint, NewResourceSet, assigned};
use crate::model::tools::cib::{CibBranch, CibElement, CibRevision, is_true};
use crate::model::{Fix, Role};

/// The attributes of a constraint that name one resource, and what it does there.
pub(super) struct ConstraintSide {
    pub(super) resource: &'static str,
    pub(super) role_or_action: &'static str,
}

impl ConstraintType {
    pub(super) fn tag(self) -> &'static str {
        match self {
            Self::Location => "rsc_location",
            Self::Colocation => "rsc_colocation",
            Self::Order => "rsc_order",
        }
    }

    pub(super) fn sides(self) -> &'static [ConstraintSide] {
        match self {
            Self::Location => &[ConstraintSide { resource: "rsc", role_or_action: "role" }],
            Self::Colocation => &[
                ConstraintSide { resource: "rsc", role_or_action: "rsc-role" },
                ConstraintSide { resource: "with-rsc", role_or_action: "with-rsc-role" },
            ],
            Self::Order => &[
                ConstraintSide { resource: "first", role_or_action: "first-action" },
                ConstraintSide { resource: "then", role_or_action: "then-action" },
            ],
        }
    }
}

impl NewConstraint {
    fn known(&self) -> KnownNames {
        match self.kind {
            ConstraintType::Location => known::LOCATION,
            ConstraintType::Colocation if self.sets.is_empty() => known::COLOCATION,
            ConstraintType::Colocation => known::COLOCATION_OF_SETS,
            ConstraintType::Order if self.sets.is_empty() => known::ORDER,
            ConstraintType::Order => known::ORDER_OF_SETS,
        }
    }

    /// The id that pcs gives it, so that a later line of a script can name it. That of sets is more readable.
    fn usual_id(&self, attributes: &[Assignment]) -> String {
        let mut parts = vec![self.kind.tag().trim_start_matches("rsc_")];
        if self.sets.is_empty() {
            let named = ["rsc", "rsc-pattern", "with-rsc", "first", "then", "node", "score", "kind"];
            parts.extend(named.iter().filter_map(|name| assigned(attributes, name)));
            if self.kind == ConstraintType::Order
                && assigned(attributes, "score").or(assigned(attributes, "kind")).is_none()
            {
                parts.push("mandatory");
            }
        } else {
            parts.push("set");
            parts.extend(self.sets.iter().flat_map(|set| &set.resources).take(3).map(String::as_str));
        }
        parts.join("-")
    }

    /// Refuses the combinations of attributes that the schema or the scheduler does not allow.
    fn require_consistent(&self, attributes: &[Assignment]) -> Checked {
        let subjects = ["rsc", "rsc-pattern"].iter().filter_map(|name| assigned(attributes, name)).count();
        let kind = assigned(attributes, "kind");
        let conflict = if subjects + usize::from(!self.sets.is_empty()) > 1 {
            "a resource, a pattern and sets"
        } else if !self.rules.is_empty() && assigned(attributes, "node").or(assigned(attributes, "score")).is_some() {
            "a rule and a node with its score"
        } else if kind.and(assigned(attributes, "score")).is_some() {
            "kind and score"
        } else if kind == Some("Serialize") && is_true(assigned(attributes, "symmetrical")) {
            "kind=Serialize and symmetrical=true"
        } else {
            return Ok(());
        };
        Err(refusal(format!("{conflict} exclude each other"), Fix::advice("give one of them")))
    }
}

impl Editor<'_> {
    pub(super) fn constrain(&mut self, new: &NewConstraint) -> Checked {
        let mut attributes = self.attributes(new.known(), &new.attributes)?;
        new.require_consistent(&attributes)?;
        if new.kind != ConstraintType::Order && new.rules.is_empty() && assigned(&attributes, "score").is_none() {
            attributes.push(Assignment::plain("score", "INFINITY"));
        }
        let mut named: Vec<String> = Vec::new();
        for side in new.kind.sides() {
            if let Some(id) = assigned(&attributes, side.resource) {
                self.check_constrained(id, assigned(&attributes, side.role_or_action))?;
                named.push(id.to_owned());
            }
        }
        require_each_once(&named)?;
        if let Some(node) = assigned(&attributes, "node") {
            self.check_node(node);
            if assigned(&attributes, "id").is_none() && self.keep_or_remove_preference(&attributes) {
                return Ok(());
            }
        }
        let id = self.id_or(assigned(&attributes, "id"), &new.usual_id(&attributes))?;
        let sets = new.sets.iter().map(|set| self.resource_set(&id, set)).collect::<Checked<Vec<_>>>()?;
        let rules = self.rules(&id, &new.rules)?;
        self.append_to(
            "constraints",
            [element(new.kind.tag(), &id, &attributes).with_children(sets).with_children(rules)],
        );
        self.check_new(new.kind);
        Ok(())
    }

    /// As in pcs, a new preference for a node replaces the old one. Returns whether the old one already has this score.
    fn keep_or_remove_preference(&mut self, attributes: &[Assignment]) -> bool {
        let document = self.document();
        let old: Vec<_> = document
            .root()
            .in_section("constraints", "rsc_location")
            .filter(|old| {
                ["rsc", "rsc-pattern", "node"].iter().all(|name| old.attribute(name) == assigned(attributes, name))
            })
            .filter(|old| old.attribute("role").is_none_or(|role| role == "Started"))
            .collect();
        if matches!(old[..], [only] if only.attribute("score") == assigned(attributes, "score")) {
            return true;
        }
        self.commit_removal(CibRevision::default().remove(old));
        false
    }

    fn check_constrained(&mut self, id: &str, role_or_action: Option<&str>) -> Checked {
        let document = self.document();
        let resource = find(&document, "resource", id, |element| {
            element.is_resource() || matches!(element.name(), "tag" | "template")
        })?;
        self.check_outermost(resource);
        self.check_role(resource, role_or_action);
        Ok(())
    }

    fn check_outermost(&mut self, resource: CibElement<'_>) {
        let (id, outer) = (resource.id(), resource.top_resource());
        if !outer.is_same(resource) && (is_clone(outer) || outer.name() == "bundle") {
            self.object(
                format!("{id} is in the {} {}", outer.name(), outer.id()),
                Fix::advice(format!("name {}", outer.id())),
            );
        }
    }

    pub(super) fn check_role(&mut self, resource: CibElement<'_>, role_or_action: Option<&str>) {
        let (id, outer) = (resource.id(), resource.top_resource());
        let may_have_roles = outer.is_promotable() || matches!(outer.name(), "bundle" | "tag" | "template");
        if let Some(word @ ("Promoted" | "Unpromoted" | "Master" | "Slave" | "promote" | "demote")) = role_or_action
            && !may_have_roles
        {
            self.object(
                format!("{id} is not promotable"),
                Fix::advice(format!("make it promotable, or leave out {word}")),
            );
        }
    }

    fn resource_set(&mut self, constraint: &str, set: &NewResourceSet) -> Checked<CibBranch> {
        require_each_once(&set.resources)?;
        let attributes = self.attributes(known::RESOURCE_SET, &set.attributes)?;
        for id in &set.resources {
            self.check_constrained(id, assigned(&attributes, "role").or(assigned(&attributes, "action")))?;
        }
        let references = set.resources.iter().map(|id| element("resource_ref", id, &[]));
        Ok(element("resource_set", &self.free_id(&format!("{constraint}-set")), &attributes).with_children(references))
    }

    /// Compares the last constraint with the others, and with the groups.
    fn check_new(&mut self, kind: ConstraintType) {
        let document = self.document();
        let mut others: Vec<_> = document.root().in_section("constraints", kind.tag()).collect();
        let Some(new) = others.pop() else { return };
        if let Some(same) = others.iter().find(|other| other.tree().map(subject).eq(new.tree().map(subject))) {
            let fix = format!("use `constraint delete {}` first", same.id());
            self.object(format!("such a constraint already exists: {}", same.id()), Fix::advice(fix));
        }
        let parents = ["first", "then"].map(|side| new.lookup("primitive", new.get(side))?.parent());
        if let [Some(one), Some(other)] = parents
            && one.is_same(other)
            && one.name() == "group"
        {
            self.object(
                format!("the group {} already orders its members", one.id()),
                Fix::advice("move them with `resource group add`"),
            );
        }
    }

    pub(super) fn delete_colocation(&mut self, resource: &str, with: &str) -> Checked {
        let document = self.document();
        let all = document.root().in_section("constraints", "rsc_colocation");
        let matching =
            all.filter(|one| [[resource, with], [with, resource]].contains(&[one.get("rsc"), one.get("with-rsc")]));
        let revision = CibRevision::default().remove(matching);
        if revision.is_empty() {
            return Err(refusal(format!("no colocation constraint of {resource} with {with}"), see_config()));
        }
        self.commit_removal(revision);
        Ok(())
    }

    pub(super) fn delete_orders(&mut self, resources: &[String]) -> Checked {
        let document = self.document();
        let parts = document.root().in_section("constraints", "rsc_order").flat_map(CibElement::tree);
        let matching: Vec<_> = parts.filter(|part| resources.iter().any(|id| orders(*part, id))).collect();
        if let Some(id) = resources.iter().find(|id| !matching.iter().any(|part| orders(*part, id))) {
            return Err(refusal(format!("no order constraint of {id}"), see_config()));
        }
        self.commit_removal(CibRevision::default().remove(matching));
        Ok(())
    }
}

/// Whether an order constraint, or a member of one of its sets, names a resource.
fn orders(part: CibElement<'_>, id: &str) -> bool {
    part.get("first") == id || part.get("then") == id || (part.name() == "resource_ref" && part.id() == id)
}

/// What a part of a constraint is about: its attributes without its own id, its strength and the defaults.
fn subject(part: CibElement<'_>) -> BTreeMap<&str, String> {
    let implied = part.attribute("first-action").map(|action| ("then-action", action));
    let mut attributes: BTreeMap<_, _> = implied.into_iter().chain(part.attributes()).collect();
    attributes.retain(|name, value| match *name {
        "id" => part.name() == "resource_ref",
        "score" | "kind" | "symmetrical" | "influence" | "resource-discovery" => false,
        _ => !matches!(*value, "Started" | "start"),
    });
    let spelled = attributes.into_iter().map(|(name, value)| {
        (name, if name.ends_with("role") { Role::from(value).to_string() } else { value.to_owned() })
    });
    spelled.collect()
}
