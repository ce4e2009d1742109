//! `cibadmin --patch`, after `apply_v2_patchset` of Pacemaker: all of a patch is applied, or nothing.
//!
//! Of the schema, only unique ids and the references of constraints are checked.

use core::cmp::Ordering;
use std::collections::BTreeSet;

use super::edit::EditResult;
use super::xml::Element;

const VERSION_FIELDS: [&str; 3] = ["admin_epoch", "epoch", "num_updates"];

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum PatchError {
    Outdated,
    Failed,
    Invalid,
}

pub(crate) fn apply(cib: &mut Element, text: &str) -> EditResult {
    let Ok(patch) = Element::parse(text) else { return EditResult::refused("Couldn't parse input from STDIN.\n", 78) };
    match patched(cib, &patch) {
        Ok(result) => {
            *cib = result;
            EditResult::changed(String::new())
        }
        Err(PatchError::Outdated) => EditResult::refused(
            "Call cib_apply_diff failed (-205): Update was older than existing configuration\n",
            103,
        ),
        Err(PatchError::Failed) => {
            EditResult::refused("Call cib_apply_diff failed (-206): Application of update diff failed\n", 1)
        }
        Err(PatchError::Invalid) => EditResult::refused(
            "Call cib_apply_diff failed (-203): Update does not conform to the configured schema\n",
            78,
        ),
    }
}

fn patched(cib: &Element, patch: &Element) -> Result<Element, PatchError> {
    if patch.get("format") != Some("2") {
        return Err(PatchError::Failed);
    }
    check_version(cib, patch)?;
    let mut result = cib.clone();
    let mut creations = Vec::new();
    for change in patch.all("change") {
        let path = change.get("path").unwrap_or_default();
        match change.get("operation") {
            Some("create") => creations.push(change),
            // An element that is gone already is no error.
            Some("delete") => drop(remove(&mut result, path)),
            Some("modify") => {
                let new =
                    change.child("change-result").and_then(|new| new.children.first()).ok_or(PatchError::Failed)?;
                follow(&mut result, path).ok_or(PatchError::Failed)?.attributes.clone_from(&new.attributes);
            }
            _ => return Err(PatchError::Failed),
        }
    }
    creations.sort_by_key(|change| number(change, "position"));
    for change in creations {
        let parent = follow(&mut result, change.get("path").unwrap_or_default()).ok_or(PatchError::Failed)?;
        let position = number(change, "position").unwrap_or(0).min(parent.children.len());
        parent.children.insert(position, change.children.first().ok_or(PatchError::Failed)?.clone());
    }
    if result.child("configuration").is_some_and(is_valid) { Ok(result) } else { Err(PatchError::Invalid) }
}

/// A source must be the present version, and a target must be higher in one field.
fn check_version(cib: &Element, patch: &Element) -> Result<(), PatchError> {
    let present = VERSION_FIELDS.map(|field| number(cib, field).unwrap_or(0));
    match version(patch, "source")?.map(|source| source.as_slice().cmp(&present)) {
        Some(Ordering::Less) => return Err(PatchError::Outdated),
        Some(Ordering::Greater) => return Err(PatchError::Failed),
        Some(Ordering::Equal) | None => {}
    }
    let target = version(patch, "target")?;
    let is_newer = target.is_none_or(|target| target.into_iter().zip(present).any(|(new, old)| new > old));
    if is_newer { Ok(()) } else { Err(PatchError::Outdated) }
}

/// As from Pacemaker 3.0.2 on, a version needs all its fields.
fn version(patch: &Element, end: &str) -> Result<Option<Vec<usize>>, PatchError> {
    let element = patch.child("version").and_then(|version| version.child(end));
    let fields = element.map(|element| VERSION_FIELDS.iter().map(|field| number(element, field)).collect());
    fields.map(|fields: Option<_>| fields.ok_or(PatchError::Failed)).transpose()
}

fn number(element: &Element, name: &str) -> Option<usize> {
    element.get(name)?.parse().ok()
}

fn follow<'a>(cib: &'a mut Element, path: &str) -> Option<&'a mut Element> {
    let mut steps = path.strip_prefix("/cib")?.split('/').skip(1);
    steps.try_fold(cib, |parent, step| parent.children.iter_mut().find(|child| is_named(child, step)))
}

fn remove(cib: &mut Element, path: &str) -> Option<Element> {
    let (parent, step) = path.rsplit_once('/')?;
    let parent = follow(cib, parent)?;
    let position = parent.children.iter().position(|child| is_named(child, step))?;
    Some(parent.children.remove(position))
}

fn is_named(element: &Element, step: &str) -> bool {
    step == element.name || step == format!("{}[@id='{}']", element.name, element.id())
}

fn is_valid(configuration: &Element) -> bool {
    let mut ids = BTreeSet::new();
    let mut references = Vec::new();
    let mut open = vec![configuration];
    while let Some(element) = open.pop() {
        open.extend(&element.children);
        references.extend(["rsc", "with-rsc", "first", "then", "id-ref"].iter().filter_map(|name| element.get(name)));
        match element.get("id") {
            Some(id) if element.name.ends_with("_ref") => references.push(id),
            Some(id) if !ids.insert(id) => return false,
            _ => {}
        }
    }
    references.iter().all(|id| ids.contains(id))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn exit_code(epoch: u32, change: &str) -> u8 {
        let text = "<cib epoch='5' num_updates='9'><configuration><resources><primitive id='a'/></resources>\
                    <constraints><rsc_location id='l' rsc='a'/></constraints></configuration></cib>";
        let mut cib = Element::parse(text).unwrap();
        let source = format!("<source admin_epoch='0' epoch='{epoch}' num_updates='9'/>");
        let result = apply(&mut cib, &format!("<diff format='2'><version>{source}</version>{change}</diff>"));
        assert_eq!(cib != Element::parse(text).unwrap(), result.code == 0);
        result.code
    }

    #[test]
    fn patch_needs_its_epoch_and_a_valid_result() {
        let constraint = "<change operation='delete' path='/cib/configuration/constraints/rsc_location'/>";
        assert_eq!([4, 5, 6].map(|epoch| exit_code(epoch, constraint)), [103, 0, 1]);
        assert_eq!(exit_code(5, "<change operation='delete' path='/cib/configuration/resources/primitive'/>"), 78);
        let twin = "<change operation='create' path='/cib/configuration/resources'><primitive id='a'/></change>";
        assert_eq!(exit_code(5, twin), 78);
    }
}
