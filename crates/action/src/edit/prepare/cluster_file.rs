//! The parts of the configuration that belong to the cluster file, on a cluster that hatui has built.
//!
//! Provisioning keeps what it has configured in `/etc/hatui` on each node, and its next run restores exactly that.

use core::iter::successors;
use std::collections::BTreeMap;

use crate::model::tools::cib::{CibChange, CibElement};
use crate::model::tools::known_agents::KnownAgent;
use crate::model::units::joined;
use crate::model::{Fix, Text};
use crate::observe::{node_program, read_cib};
use crate::situation::remark::{Remark, RemarkLevel};
use crate::wire::Argv;

/// An element that a change modifies, moves or deletes. Provisioning leaves additions alone.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct OverwrittenElement {
    id: String,
    /// The names of the attributes that lose their values; none: it is moved or deleted.
    attributes: Vec<String>,
}

impl OverwrittenElement {
    pub(super) fn of(change: CibChange<'_>) -> Option<Self> {
        let attributes = match change {
            CibChange::Added(_) => return None,
            CibChange::Modified { old, new } if new.has_attributes_of(old) => return None,
            CibChange::Modified { old, new } => old
                .attributes()
                .filter(|(name, value)| new.get(name) != *value)
                .map(|(name, _)| name.to_owned())
                .collect(),
            CibChange::Removed(_) | CibChange::Moved(_) => Vec::new(),
        };
        let id = change.element().tree().find_map(|element| element.attribute("id"))?;
        Some(Self { id: id.to_owned(), attributes })
    }

    fn differs_from(&self, recorded: CibElement<'_>) -> bool {
        self.attributes.is_empty() || self.attributes.iter().any(|name| recorded.attribute(name).is_some())
    }

    /// Where the cluster file sets it; `None`: hatui chooses its value.
    fn key(&self, recorded: CibElement<'_>) -> Option<String> {
        let resource = successors(Some(recorded), |inner| inner.parent()).find(|element| element.is_resource());
        let key = match (recorded.name(), recorded.get("name"), resource.and_then(CibElement::known_agent)) {
            ("nvpair", name @ ("migration-threshold" | "failure-timeout"), _) => &format!("`{name}` of [failover]"),
            ("nvpair", name, _) if resource.is_some_and(CibElement::is_fence_device) => {
                &format!("`{}` of [fencing], or of `fence` of [[node]]", Text::new(name))
            }
            ("nvpair", "stonith-timeout" | "stonith-watchdog-timeout", _) => "`timeout` of [sbd]",
            ("fencing-level", ..) => "`level` of [[fence]]",
            ("op", ..) if resource.is_some_and(CibElement::is_fence_device) => return None,
            ("op", _, Some(KnownAgent::Drbd | KnownAgent::Ethmonitor)) => return None,
            ("op", "start" | "stop", _) if self.attributes == ["timeout"] => "`timeout` of [[service]]",
            ("op", ..) if self.attributes.is_empty() && recorded.child("instance_attributes").is_some() => {
                "`write-check` of [failover]"
            }
            ("nvpair" | "primitive", _, Some(KnownAgent::IpAddr2)) => "`address` of [[service]]",
            ("nvpair", "directory", _) | ("primitive", _, Some(KnownAgent::Filesystem)) => "`mount` of [[volume]]",
            ("nvpair", "fstype", _) => "`filesystem` of [[volume]]",
            ("nvpair", "clone-max", _) => "`nodes` of [[volume]]",
            ("rsc_location", ..) if self.id.contains("-not-on-") => "`nodes` of [[volume]]",
            ("primitive", ..) if recorded.is_fence_device() => "[fencing] or [[fence]]",
            ("primitive", ..) if recorded.class() == "systemd" => "`units` of [[service]]",
            ("group" | "clone", ..) => "`remove` of [[volume]]",
            _ => return None,
        };
        Some(key.to_owned())
    }
}

/// The command that prints what provisioning has configured. Each user may read these files.
pub fn query() -> Argv {
    node_program("hatui-provisioned", "cat /etc/hatui/cib-*.xml")
}

/// The warnings about elements that are in the output of [`query`], one for each key.
pub fn warnings(overwritten: &[OverwrittenElement], output: &[u8]) -> Vec<Remark> {
    let text = String::from_utf8_lossy(output);
    let parts = text.split_inclusive("</configuration>").filter_map(|part| read_cib(part.trim().as_bytes()).ok());
    let mut by_key: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for part in parts {
        for element in overwritten {
            if let Some(recorded) = part.root().find(&element.id).filter(|recorded| element.differs_from(*recorded)) {
                by_key.entry(element.key(recorded)).or_default().push(Text::new(&element.id));
            }
        }
    }
    by_key.into_iter().rev().map(|(key, ids)| warning(key, &ids)).collect()
}

fn warning(key: Option<String>, ids: &[Text]) -> Remark {
    let message =
        format!("set by the cluster file, so `hatui provision apply` would restore it: {}", joined(ids, ", "));
    Remark::new(RemarkLevel::Warn, message).help(Fix::advice(match key {
        Some(key) => format!("change {key} in the cluster file instead, and apply it"),
        None => "the cluster file has no key for it: repeat this change after each apply".to_owned(),
    }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::tools::cib::changes;

    const PART: &str = r#"<configuration><resources><primitive id="vip" class="ocf" type="IPaddr2">
        <instance_attributes id="set"><nvpair id="vip-ip" name="ip" value="10.0.0.8"/></instance_attributes>
        <operations><op id="start" name="start" timeout="60s"/><op id="check" name="monitor" interval="10s"/></operations>
        </primitive></resources></configuration>"#;

    fn fixes(from: &str, to: &str, recorded: &str) -> String {
        let old = read_cib(PART.as_bytes()).unwrap();
        let new = read_cib(PART.replace(from, to).as_bytes()).unwrap();
        let overwritten: Vec<_> =
            changes(old.root(), new.root()).into_iter().filter_map(OverwrittenElement::of).collect();
        let output = format!("<configuration>\n</configuration>\n{recorded}\n");
        warnings(&overwritten, output.as_bytes())
            .into_iter()
            .filter_map(|warning| Some(warning.fix?.to_string()))
            .collect()
    }

    #[test]
    fn change_of_a_provisioned_value_names_its_key() {
        assert!(fixes("10.0.0.8", "10.0.0.9", PART).contains("`address` of [[service]]"));
        assert!(fixes("60s", "90s", PART).contains("`timeout` of [[service]]"));
        assert!(fixes("10s", "20s", PART).contains("no key"));
        assert_eq!(fixes("interval=", "on-fail='restart' interval=", PART), "");
        assert_eq!(fixes("10.0.0.8", "10.0.0.9", ""), "");
    }
}
