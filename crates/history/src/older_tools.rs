//! Adapts a recorded CIB to the tools of this host, which can be older or newer than the cluster's.

use core::ops::Range;

use crate::model::units::joined;
use crate::model::{old_option_name, option_name_in_force};

const FEATURE_SET: &str = "crm_feature_set=";
const SCHEMA: &str = "validate-with=";

/// The versions of a CIB, or the newest ones that the tools support. The default is unknown.
#[derive(Debug, Clone, Default)]
pub struct CibVersions {
    feature_set: Option<Vec<u32>>,
    schema: Option<Vec<u32>>,
}

impl CibVersions {
    pub fn of(cib: &str) -> Self {
        Self { feature_set: version(cib, FEATURE_SET), schema: version(cib, SCHEMA) }
    }

    pub fn is_newer_than(&self, tools: &Self) -> bool {
        self.schema > tools.schema || self.feature_set > tools.feature_set
    }
}

fn version(cib: &str, attribute: &str) -> Option<Vec<u32>> {
    cib.get(version_position(cib, attribute)?)?.split('.').map(|number| number.parse().ok()).collect()
}

/// Where the element `cib` has the numbers. Each operation has a feature set too.
fn version_position(cib: &str, attribute: &str) -> Option<Range<usize>> {
    let tag_start = cib.find("<cib")?;
    let tag = cib.get(tag_start..)?.split('>').next()?;
    let rest = cib.get(tag_start + tag.find(attribute)? + attribute.len() + 1..)?.trim_start_matches("pacemaker-");
    let start = cib.len() - rest.len();
    Some(start..start + rest.find(['"', '\''])?)
}

fn lower(cib: &mut String, attribute: &str, newest: Option<&Vec<u32>>) {
    if let Some(newest) = newest
        && version(cib, attribute).is_some_and(|recorded| recorded > *newest)
        && let Some(position) = version_position(cib, attribute)
    {
        cib.replace_range(position, &joined(newest, "."));
    }
}

/// The tools refuse a CIB with a newer schema or feature set than their own, so both are lowered. The feature set is never removed
/// or raised, because it decides under which names the scheduler looks for fail counts.
pub(super) fn adapt(cib: &str, tools: &CibVersions) -> String {
    let mut cib: String = cib.split_inclusive('>').map(with_membership_as_words).collect();
    if CibVersions::of(&cib).is_newer_than(tools) {
        cib = with_old_option_names(&cib);
    }
    lower(&mut cib, FEATURE_SET, tools.feature_set.as_ref());
    lower(&mut cib, SCHEMA, tools.schema.as_ref());
    let is_pacemaker_3 = tools.schema.as_ref().and_then(|schema| schema.first()) >= Some(&4);
    if is_pacemaker_3 { with_nodes_of_operations(&cib) } else { cib }
}

/// Older tools ignore the new name of a cluster option, so its value is also given under the old one.
fn with_old_option_names(cib: &str) -> String {
    let (Some(start), Some(end)) = (cib.find("<crm_config"), cib.find("</crm_config>")) else { return cib.to_owned() };
    let Some(options) = cib.get(start..end) else { return cib.to_owned() };
    let attribute = |name: &str| format!(" name=\"{name}\"");
    let mut adapted = String::new();
    for tag in options.split_inclusive('>') {
        let name = tag.split_once(" name=\"").and_then(|(_, rest)| rest.split('"').next());
        let Some(name) = name.filter(|_| tag.ends_with("/>")) else {
            adapted.push_str(tag);
            continue;
        };
        let old = old_option_name(name);
        if old != name {
            adapted.push_str(&tag.replace(&attribute(name), &attribute(old)).replace(" id=\"", " id=\"old-name-"));
        }
        if option_name_in_force(old, |name| options.contains(&attribute(name))) == name {
            adapted.push_str(tag);
        }
    }
    cib.replacen(options, &adapted, 1)
}

/// Old records lack `on_node`. Pacemaker 3 then cannot order their operations and the simulated ones, and a started resource
/// stays stopped.
fn with_nodes_of_operations(cib: &str) -> String {
    let mut completed = String::with_capacity(cib.len());
    let mut node = None;
    for tag in cib.split_inclusive('>') {
        if tag.contains("<node_state ") {
            node = tag.split_once(" uname=\"").and_then(|(_, rest)| rest.split('"').next());
        }
        match (tag.split_once("<lrm_rsc_op "), node) {
            (Some((before, rest)), Some(node)) if !rest.contains("on_node=") => {
                completed.extend([before, "<lrm_rsc_op on_node=\"", node, "\" ", rest]);
            }
            _ => completed.push_str(tag),
        }
    }
    completed
}

/// From 2.1.7, Pacemaker writes the time at which a node joined. Older tools take that for "no member".
fn with_membership_as_words(tag: &str) -> String {
    let mut tag = tag.to_owned();
    for (start, no, yes) in [(" in_ccm=\"", "false", "true"), (" crmd=\"", "offline", "online")] {
        let since = tag.split_once(start).and_then(|(_, rest)| rest.split('"').next()?.parse::<u64>().ok());
        if let Some(since) = since {
            tag = tag.replace(&format!("{start}{since}"), &format!("{start}{}", if since == 0 { no } else { yes }));
        }
    }
    tag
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
    fn only_a_newer_feature_set_is_changed() {
        let tools = CibVersions::of("<cib crm_feature_set='3.16.1'/>");
        for (recorded, adapted) in [("3.0.9", "3.0.9"), ("3.2.0", "3.2.0"), ("3.20.0", "3.16.1"), ("x", "x")] {
            let cib = adapt(&format!("<cib crm_feature_set='{recorded}'/>"), &tools);
            assert_eq!(cib, format!("<cib crm_feature_set='{adapted}'/>"));
        }
    }
}
