//! What goes with a removed element: the references to it, and the containers that it leaves empty.

use std::collections::{BTreeMap, BTreeSet};

use super::editor::{Editor, remote_nodes};
use super::levels::devices_of;
use crate::model::Fix;
use crate::model::tools::cib::{CibBranch, CibDocument, CibElement, CibRevision};

/// The attributes in which a constraint names a resource.
pub(crate) const RESOURCE_ATTRIBUTES: [&str; 4] = ["rsc", "with-rsc", "first", "then"];

pub(crate) fn is_constraint(element: CibElement<'_>) -> bool {
    matches!(element.name(), "rsc_location" | "rsc_colocation" | "rsc_order" | "rsc_ticket")
}

/// Whether its id is its own. A reference and a remote node have that of something else.
pub(crate) fn is_definition(element: CibElement<'_>) -> bool {
    !matches!(element.name(), "resource_ref" | "obj_ref" | "role" | "node")
}

/// The elements that others can refer to, by their ids.
fn definitions(document: &CibDocument) -> BTreeMap<&str, CibElement<'_>> {
    let all = document.configuration().tree();
    all.filter(|element| is_definition(*element))
        .filter_map(|element| Some((element.attribute("id")?, element)))
        .collect()
}

/// The number of the kinds of children without which an element means nothing, and which it has.
fn essential_parts(element: CibElement<'_>) -> usize {
    let parts: &[&'static str] = match element.name() {
        "group" | "clone" | "master" => return usize::from(element.children().any(CibElement::is_resource)),
        "resource_set" => &["resource_ref"],
        "tag" => &["obj_ref"],
        "tags" => &["tag"],
        "fencing-topology" => &["fencing-level"],
        _ if is_constraint(element) => &["resource_set", "rule"],
        _ => &[],
    };
    parts.iter().filter(|name| element.child(name).is_some()).count()
}

/// What a document has lost.
struct Losses<'c> {
    old: &'c CibDocument,
    elements: BTreeMap<&'c str, CibElement<'c>>,
    nodes: BTreeSet<&'c str>,
}

impl<'c> Losses<'c> {
    fn between(old: &'c CibDocument, new: &CibDocument) -> Self {
        let remaining = definitions(new);
        let remaining_nodes: BTreeSet<_> = remote_nodes(new).collect();
        let mut elements = definitions(old);
        elements.retain(|id, _| !remaining.contains_key(id));
        Self { old, elements, nodes: remote_nodes(old).filter(|node| !remaining_nodes.contains(node)).collect() }
    }

    fn has(&self, id: &str) -> bool {
        self.elements.contains_key(id)
    }

    fn is_about_a_loss(&self, element: CibElement<'_>) -> bool {
        match element.name() {
            "resource_ref" | "obj_ref" => self.has(element.id()),
            "acl_permission" => self.has(element.get("reference")),
            _ => is_constraint(element) && RESOURCE_ATTRIBUTES.iter().any(|name| self.has(element.get(name))),
        }
    }

    /// Whether the schema refuses the element now. It checks neither nodes nor the devices of a fencing level.
    fn breaks_reference(&self, element: CibElement<'_>) -> bool {
        self.is_about_a_loss(element) || ["id-ref", "template"].iter().any(|name| self.has(element.get(name)))
    }

    fn is_void(&self, element: CibElement<'_>) -> bool {
        let names_a_loss = match element.name() {
            "fencing-level" => devices_of(element).all(|device| self.has(device)),
            _ => self.is_about_a_loss(element) || (is_constraint(element) && self.nodes.contains(element.get("node"))),
        };
        let root = self.old.root();
        let old = root.section(element.name()).or_else(|| root.lookup(element.name(), element.attribute("id")?));
        names_a_loss || old.is_some_and(|old| essential_parts(element) < essential_parts(old))
    }

    /// Moves one lost definition to an element that refers to it, so that those keep their values.
    fn handed_over(&self, new: &CibDocument) -> Option<CibRevision> {
        let referrers = new.configuration().tree();
        let pairs =
            referrers.filter_map(|referrer| Some((referrer, *self.elements.get(referrer.attribute("id-ref")?)?)));
        // A set comes before the pairs in it, which move with it. A reference that renames a pair comes last.
        let (heir, definition) = pairs
            .max_by_key(|(referrer, definition)| (definition.tree().count(), referrer.attribute("name").is_none()))?;
        let copy =
            heir.attribute("name").into_iter().fold(CibBranch::of(definition), |copy, name| copy.with("name", name));
        Some(CibRevision::default().replace(heir, [copy]))
    }
}

/// The entries of `new` that still refer to something that only `old` has, such as a constraint of a deleted resource.
pub(crate) fn dangling_entries<'c>(old: &CibDocument, new: &'c CibDocument) -> Vec<CibElement<'c>> {
    let losses = Losses::between(old, new);
    let entries = new.configuration().children().flat_map(CibElement::children);
    entries.filter(|entry| entry.tree().any(|element| losses.breaks_reference(element))).collect()
}

/// A constraint, with the resource that it names and that the configuration lacks. The schema refuses such a CIB.
pub fn dangling_constraint(document: &CibDocument) -> Option<(&str, &str)> {
    let configuration = document.configuration();
    let ids: BTreeSet<&str> =
        configuration.tree().filter(|own| own.name() != "resource_ref").map(CibElement::id).collect();
    configuration.tree().filter(|own| is_constraint(*own)).find_map(|constraint| {
        let of_sets = constraint.all("resource_ref").into_iter().map(CibElement::id);
        let mut named = RESOURCE_ATTRIBUTES.iter().filter_map(|name| constraint.attribute(name)).chain(of_sets);
        Some((constraint.id(), named.find(|id| !ids.contains(id))?))
    })
}

impl Editor<'_> {
    /// Commits a revision that can remove elements, and repairs the document until nothing refers to them.
    pub(super) fn commit_removal(&mut self, mut revision: CibRevision) {
        let old = self.document();
        // Each round removes an element or resolves a reference. The limit ends the references that form a circle.
        for _ in old.root().tree() {
            self.commit(revision);
            let new = self.document();
            let losses = Losses::between(&old, &new);
            revision = self.without_lost_devices(&losses, &new);
            revision = revision.remove(new.configuration().tree().filter(|element| losses.is_void(*element)));
            if revision.is_empty() {
                let Some(next) = losses.handed_over(&new) else { return };
                revision = next;
            }
        }
    }

    fn without_lost_devices(&mut self, losses: &Losses<'_>, document: &CibDocument) -> CibRevision {
        let mut revision = CibRevision::default();
        for level in document.root().in_section("fencing-topology", "fencing-level") {
            let remaining = devices_of(level).filter(|device| !losses.has(device)).collect::<Vec<_>>().join(",");
            if !remaining.is_empty() && devices_of(level).any(|device| losses.has(device)) {
                let message = format!("the fencing level {} then succeeds with {remaining} alone", level.id());
                self.warn(message, Fix::advice("check that this cuts all power of the node"));
                revision = revision.replace(level, [CibBranch::of(level).with("devices", &remaining)]);
            }
        }
        revision
    }
}
