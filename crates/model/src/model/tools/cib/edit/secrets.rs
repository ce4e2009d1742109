//! The secrets that an edit writes. A stored edit has none, so they come from the cluster or from the operator.

use std::collections::{BTreeMap, BTreeSet};

use super::CibEdit;
use super::branch::{CibBranch, ElementKey};
use crate::model::tools::cib::tree::CibDocument;
use crate::model::tools::cib::value::CibValue;
use crate::model::values::text::Text;

/// A secret that only the operator knows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MissingSecret {
    /// The id of the resource, or of another element that has it.
    pub owner: Text,
    /// The name of the parameter.
    pub name: Text,
}

/// The place of a value that is not plain.
struct SecretPlace<'a> {
    owner: &'a str,
    /// The id of the element.
    element: &'a str,
    attribute: &'a str,
    /// The name of the parameter, or else of the attribute.
    name: &'a str,
}

impl SecretPlace<'_> {
    fn value_in<'c>(&self, document: &'c CibDocument) -> Option<&'c CibValue> {
        document.root().find(self.element)?.value(self.attribute)
    }
}

impl CibEdit {
    /// The first secret that it lacks.
    pub fn missing_secret(&self) -> Option<MissingSecret> {
        let mut missing = None;
        self.clone().visit_secrets(&mut |place, value| {
            if missing.is_none() && value.exact().is_none() && !self.kept_secrets.contains(place.element) {
                missing = Some(MissingSecret { owner: Text::new(place.owner), name: Text::new(place.name) });
            }
        });
        missing
    }

    /// Sets the [first secret that it lacks](Self::missing_secret).
    pub fn provide_secret(&mut self, text: String) {
        let kept = self.kept_secrets.clone();
        let mut text = Some(text);
        self.visit_secrets(&mut |place, value| {
            if let Some(text) = text.take_if(|_| value.exact().is_none() && !kept.contains(place.element)) {
                *value = CibValue::secret(text, None);
            }
        });
    }

    /// Makes secrets of the values of pairs, which are given by their ids. Of the `written` ones, another old value stays plain.
    pub fn hide_pairs(&mut self, written: &BTreeSet<String>, earlier: &BTreeSet<String>) {
        let (mut old, mut new) = (BTreeMap::new(), BTreeMap::new());
        let created = self.created.iter_mut().map(|placed| &mut placed.element);
        for branch in created.chain(self.modified.iter_mut().map(|modified| &mut modified.new)) {
            hide_in(branch, &|id, _| written.contains(id) || earlier.contains(id), &mut new);
        }
        let deleted = self.deleted.iter_mut().map(|placed| &mut placed.element);
        for branch in deleted.chain(self.modified.iter_mut().map(|modified| &mut modified.old)) {
            hide_in(branch, &|id, text| earlier.contains(id) || new.get(id) == Some(text), &mut old);
        }
        self.kept_secrets.extend(new.into_iter().filter(|(id, text)| old.get(id) == Some(text)).map(|(id, _)| id));
    }

    pub(super) fn note_kept_secrets(&mut self, old: &CibDocument) {
        let mut kept = BTreeSet::new();
        self.visit_secrets(&mut |place, value| {
            if place.value_in(old) == Some(&*value) {
                kept.insert(place.element.to_owned());
            }
        });
        self.kept_secrets = kept;
    }

    /// Whether it changes no secret in this element.
    pub(super) fn keeps_secrets_of(&self, element: &CibBranch) -> bool {
        let is_plain = element.attributes.iter().all(|one| matches!(one.value, CibValue::Plain(_)));
        (is_plain || self.kept_secrets.contains(element.get("id")))
            && element.children().all(|child| self.keeps_secrets_of(child))
    }

    pub(super) fn with_kept_secrets(&self, document: &CibDocument) -> Self {
        self.clone().with_secrets_of(document, |id| self.kept_secrets.contains(id))
    }

    /// Takes the withheld values of the selected elements from a document.
    pub(super) fn with_secrets_of(mut self, document: &CibDocument, is_selected: impl Fn(&str) -> bool) -> Self {
        self.visit_secrets(&mut |place, value| {
            if let Some(present) =
                place.value_in(document).filter(|_| value.exact().is_none() && is_selected(place.element))
            {
                *value = present.clone();
            }
        });
        self
    }

    fn visit_secrets(&mut self, visit: &mut impl FnMut(&SecretPlace<'_>, &mut CibValue)) {
        for modified in &mut self.modified {
            visit_branch(&mut modified.new, owner_in(&modified.path), visit);
        }
        for created in &mut self.created {
            visit_branch(&mut created.element, owner_in(&created.parent), visit);
        }
    }
}

/// Adds the values that it hides to `hidden`, by the ids of their pairs.
fn hide_in(
    branch: &mut CibBranch,
    is_secret: &dyn Fn(&String, &String) -> bool,
    hidden: &mut BTreeMap<String, String>,
) {
    let id = branch.get("id").to_owned();
    if branch.name == "nvpair"
        && let Some(attribute) = branch.attributes.iter_mut().find(|attribute| attribute.name == "value")
        && let CibValue::Plain(text) = &attribute.value
        && is_secret(&id, text)
    {
        hidden.insert(id, text.clone());
        attribute.value = CibValue::secret(text.clone(), None);
    }
    for child in branch.children_mut() {
        hide_in(child, is_secret, hidden);
    }
}

fn visit_branch(branch: &mut CibBranch, outer: &str, visit: &mut impl FnMut(&SecretPlace<'_>, &mut CibValue)) {
    let key = branch.key();
    let owner = if is_owner(&key) { &key.id } else { outer };
    let parameter = (branch.name == "nvpair").then(|| branch.get("name").to_owned());
    for attribute in branch.attributes.iter_mut().filter(|one| !matches!(one.value, CibValue::Plain(_))) {
        let name = parameter.as_deref().unwrap_or(&attribute.name);
        visit(&SecretPlace { owner, element: &key.id, attribute: &attribute.name, name }, &mut attribute.value);
    }
    for child in branch.children_mut() {
        visit_branch(child, owner, visit);
    }
}

fn owner_in(path: &[ElementKey]) -> &str {
    path.iter().rfind(|key| is_owner(key)).map_or("the cluster", |key| &key.id)
}

fn is_owner(key: &ElementKey) -> bool {
    !key.id.is_empty() && key.name != "nvpair" && !key.name.ends_with("_attributes")
}
