//! Adapts a recorded CIB to the tools of this host, which can be older or newer than the cluster's.

use core::ops::Range;

use hatui_parsers::xml;
use roxmltree::Node;

use crate::model::units::joined;
use crate::model::{old_option_name, option_name_in_force};

const FEATURE_SET: &str = "crm_feature_set";
const SCHEMA: &str = "validate-with";
const SCHEMA_PREFIX: &str = "pacemaker-";

/// The versions of a CIB, or the newest ones that the tools support. The default is unknown.
#[derive(Debug, Clone, Default)]
pub struct CibVersions {
    feature_set: Option<Vec<u32>>,
    schema: Option<Vec<u32>>,
}

impl CibVersions {
    pub fn of(cib: &str) -> Self {
        xml::tree(cib).map_or_default(|tree| Self::of_root(tree.root_element()))
    }

    fn of_root(cib: Node<'_, '_>) -> Self {
        Self { feature_set: version(cib, FEATURE_SET), schema: version(cib, SCHEMA) }
    }

    pub fn is_newer_than(&self, tools: &Self) -> bool {
        self.schema > tools.schema || self.feature_set > tools.feature_set
    }
}

fn version(cib: Node<'_, '_>, attribute: &str) -> Option<Vec<u32>> {
    let numbers = cib.attribute(attribute)?.trim_start_matches(SCHEMA_PREFIX);
    numbers.split('.').map(|number| number.parse().ok()).collect()
}

/// A new text for a part of a document. The rest stays as it was recorded.
struct Replacement {
    part: Range<usize>,
    text: String,
}

impl Replacement {
    fn of_value(element: Node<'_, '_>, attribute: &str, text: String) -> Option<Self> {
        Some(Self { part: element.attribute_node(attribute)?.range_value(), text })
    }

    fn before(position: usize, text: String) -> Self {
        Self { part: position..position, text }
    }
}

/// The tools refuse a CIB with a newer schema or feature set than their own, so both are lowered. The feature set is never removed
/// or raised, because it decides under which names the scheduler looks for fail counts.
pub(super) fn adapt(cib: &str, tools: &CibVersions) -> String {
    let Some(tree) = xml::tree(cib) else { return cib.to_owned() };
    let root = tree.root_element();
    let is_newer = CibVersions::of_root(root).is_newer_than(tools);
    let is_pacemaker_3 = tools.schema.as_ref().and_then(|schema| schema.first()) >= Some(&4);
    let mut replacements = Vec::new();
    replacements.extend(lowered(root, FEATURE_SET, "", tools.feature_set.as_deref()));
    replacements.extend(lowered(root, SCHEMA, SCHEMA_PREFIX, tools.schema.as_deref()));
    for element in root.descendants() {
        match element.tag_name().name() {
            "crm_config" if is_newer => replacements.extend(old_option_names(element)),
            "node_state" => replacements.extend(membership_as_words(element)),
            "lrm_rsc_op" if is_pacemaker_3 => replacements.extend(node_of_operation(element)),
            _ => {}
        }
    }
    replacements.sort_by_key(|replacement| replacement.part.start);
    let mut adapted = String::with_capacity(cib.len());
    let mut position = 0;
    for Replacement { part, text } in replacements {
        adapted.push_str(cib.get(position..part.start).unwrap_or_default());
        adapted.push_str(&text);
        position = part.end;
    }
    adapted + cib.get(position..).unwrap_or_default()
}

fn lowered(cib: Node<'_, '_>, attribute: &str, prefix: &str, newest: Option<&[u32]>) -> Option<Replacement> {
    let newest = newest?;
    if *version(cib, attribute)? <= *newest {
        return None;
    }
    Replacement::of_value(cib, attribute, format!("{prefix}{}", joined(newest, ".")))
}

/// The value of an attribute as it can stand between double quotes.
fn quoted_value(element: Node<'_, '_>, attribute: &str) -> String {
    let Some(attribute) = element.attribute_node(attribute) else { return String::new() };
    element.document().input_text().get(attribute.range_value()).unwrap_or_default().replace('"', "&quot;")
}

/// Older tools ignore the new name of a cluster option, so its value is also given under the old one.
fn old_option_names(options: Node<'_, '_>) -> Vec<Replacement> {
    let pairs: Vec<_> = options.descendants().filter(|element| element.has_tag_name("nvpair")).collect();
    let is_set = |name: &str| pairs.iter().any(|pair| pair.attribute("name") == Some(name));
    let mut replacements = Vec::new();
    for pair in &pairs {
        let name = pair.attribute("name").unwrap_or_default();
        let old = old_option_name(name);
        if old != name {
            let [id, value] = ["id", "value"].map(|attribute| quoted_value(*pair, attribute));
            let copy = format!(r#"<nvpair id="old-name-{id}" name="{old}" value="{value}"/>"#);
            replacements.push(Replacement::before(pair.range().start, copy));
        }
        if option_name_in_force(old, is_set) != name {
            replacements.push(Replacement { part: pair.range(), text: String::new() });
        }
    }
    replacements
}

/// Old records lack `on_node`. Pacemaker 3 then cannot order their operations and the simulated ones, and a started resource
/// stays stopped.
fn node_of_operation(operation: Node<'_, '_>) -> Option<Replacement> {
    if operation.has_attribute("on_node") {
        return None;
    }
    let node =
        operation.ancestors().find(|parent| parent.has_tag_name("node_state") && parent.has_attribute("uname"))?;
    let first = operation.attributes().next()?.range().start;
    Some(Replacement::before(first, format!(r#"on_node="{}" "#, quoted_value(node, "uname"))))
}

/// From 2.1.7, Pacemaker writes the time at which a node joined. Older tools take that for "no member".
fn membership_as_words(node: Node<'_, '_>) -> Vec<Replacement> {
    let mut replacements = Vec::new();
    for (attribute, no, yes) in [("in_ccm", "false", "true"), ("crmd", "offline", "online")] {
        let word = match node.attribute(attribute).map(str::parse::<u64>) {
            Some(Ok(0)) => no,
            Some(Ok(_)) => yes,
            _ => continue,
        };
        replacements.extend(Replacement::of_value(node, attribute, word.to_owned()));
    }
    replacements
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn option_under_its_new_name_decides_for_older_tools() {
        let pair = |id: &str, name: &str, value: &str| format!(r#"<nvpair id="{id}" name="{name}" value="{value}"/>"#);
        let cib = |set: &str, pairs: &[String]| {
            format!(r#"<cib crm_feature_set="{set}"><crm_config>{}</crm_config></cib>"#, pairs.concat())
        };
        let (new, other) = (pair("b", "fencing-enabled", "false"), pair("c", "stonith-action", "off"));
        let recorded = cib("3.20.5", &[pair("a", "stonith-enabled", "true"), new.clone(), other.clone()]);
        let adapted = cib("3.16.1", &[pair("old-name-b", "stonith-enabled", "false"), new, other]);
        assert_eq!(adapt(&recorded, &CibVersions::of(&adapted)), adapted);
        assert_eq!(adapt(&recorded, &CibVersions::of(&recorded)), recorded);
    }

    #[test]
    fn status_is_adapted_however_it_is_quoted() {
        let tools = CibVersions::of("<cib validate-with='pacemaker-4.0'/>");
        let cib = |schema: &str, member: &str, node: &str| {
            let state = format!("<node_state uname='a' in_ccm = '{member}'><lrm_rsc_op\n{node}id='x'/></node_state>");
            format!("<!-- <cib> --><cib validate-with='pacemaker-{schema}'>{state}</cib>")
        };
        assert_eq!(adapt(&cib("4.1", "1700000000", ""), &tools), cib("4.0", "true", r#"on_node="a" "#));
    }

    #[test]
    fn only_a_newer_feature_set_is_changed() {
        let tools = CibVersions::of("<cib crm_feature_set='3.16.1'/>");
        for (recorded, adapted) in [("3.0.9", "3.0.9"), ("3.2.0", "3.2.0"), ("3.20.0", "3.16.1"), ("x", "x")] {
            let cib = adapt(&format!("<cib crm_feature_set='{recorded}'/>"), &tools);
            assert_eq!(cib, format!("<cib crm_feature_set='{adapted}'/>"));
        }
    }
}
