//! Adapts a recorded CIB to the tools of this host, which can be older than the cluster's.

use core::ops::Range;

use crate::model::units::joined;

/// The `crm_feature_set` of a CIB, or the newest one that a tool supports.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FeatureSet(Vec<u32>);

impl FeatureSet {
    pub(crate) fn of(cib: &str) -> Option<Self> {
        let numbers = cib.get(feature_set_position(cib)?)?.split('.');
        numbers.map(|number| number.parse().ok()).collect::<Option<_>>().map(Self)
    }
}

/// Where the element `cib` has the value. Each operation has an attribute of the same name.
fn feature_set_position(cib: &str) -> Option<Range<usize>> {
    const NAME: &str = "crm_feature_set=";
    let tag_start = cib.find("<cib")?;
    let tag = cib.get(tag_start..)?.split('>').next()?;
    let start = tag_start + tag.find(NAME)? + NAME.len() + 1;
    Some(start..start + cib.get(start..)?.find(['"', '\''])?)
}

/// The tools refuse a CIB with a newer feature set than their own, so it is lowered. It is never removed or raised, because it
/// decides under which names the scheduler looks for fail counts.
pub(super) fn adapt(cib: &str, tools: Option<&FeatureSet>) -> String {
    let mut cib: String = cib.split_inclusive('>').map(with_membership_as_words).collect();
    if let Some(tools) = tools
        && FeatureSet::of(&cib).is_some_and(|recorded| recorded > *tools)
        && let Some(position) = feature_set_position(&cib)
    {
        cib.replace_range(position, &joined(tools.0.iter().map(u32::to_string), "."));
    }
    cib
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
    fn only_a_newer_feature_set_is_changed() {
        let tools = FeatureSet::of("<cib crm_feature_set='3.16.1'/>");
        for (recorded, adapted) in [("3.0.9", "3.0.9"), ("3.2.0", "3.2.0"), ("3.20.0", "3.16.1"), ("x", "x")] {
            let cib = adapt(&format!("<cib crm_feature_set='{recorded}'/>"), tools.as_ref());
            assert_eq!(cib, format!("<cib crm_feature_set='{adapted}'/>"));
        }
    }
}
