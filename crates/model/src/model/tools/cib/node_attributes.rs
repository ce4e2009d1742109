//! The attributes of a node as a rule sees them: built-in, permanent and transient.

use std::collections::BTreeMap;

use super::{CibElement, MissingInput, SetKind};
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::secrets::has_hidden_part;

/// The transient attributes that `crm_mon` does not show begin like this.
const HIDDEN: [&str; 6] = ["#", "fail-count-", "last-failure-", "shutdown", "terminate", "standby"];

#[derive(Debug, Clone, Default)]
pub struct NodeAttributes {
    /// `None`: the value is secret.
    values: BTreeMap<String, Option<String>>,
    has_transient: bool,
}

impl NodeAttributes {
    /// Without the status, an attribute that the configuration lacks is unknown.
    pub fn of(cib: CibElement<'_>, node: &NodeName, status: Option<&PacemakerStatus>) -> Self {
        let mut attributes = Self { values: BTreeMap::new(), has_transient: status.is_some() };
        let entry = cib.in_section("nodes", "node").find(|entry| entry.get("uname").eq_ignore_ascii_case(node));
        for setting in entry.into_iter().flat_map(|entry| entry.usual_settings(SetKind::Instance)) {
            attributes.values.insert(setting.name.to_owned(), setting.text().map(str::to_owned));
        }
        attributes.set("#uname", node);
        attributes.set("#id", entry.map_or(node.as_str(), CibElement::id));
        if entry.is_some_and(|entry| entry.get("type") != "remote") {
            attributes.set("#kind", "cluster");
        }
        if let Some(status) = status {
            attributes.add_status(node, status);
        }
        if let Some(cluster) = cib.option("cluster-name") {
            attributes.set("#cluster-name", cluster);
            attributes.set("#site-name", cluster);
        }
        if let Some(Some(site)) = attributes.values.get("site-name").cloned() {
            attributes.set("#site-name", &site);
        }
        attributes
    }

    /// All but its name is unknown.
    pub(crate) fn of_name(node: &NodeName) -> Self {
        let mut attributes = Self { values: BTreeMap::new(), has_transient: false };
        attributes.set("#uname", node);
        attributes
    }

    /// `None`: the node does not have the attribute.
    pub fn get(&self, name: &str) -> Result<Option<&str>, MissingInput> {
        match self.values.get(name) {
            Some(value) => value.as_deref().map(Some).ok_or(MissingInput::Secret),
            None if matches!(name, "#cluster-name" | "#site-name") => Ok(None),
            None if self.has_transient && !HIDDEN.iter().any(|start| name.starts_with(start)) => Ok(None),
            None => Err(MissingInput::NodeAttribute(Text::new(name))),
        }
    }

    fn add_status(&mut self, node: &NodeName, status: &PacemakerStatus) {
        for (_, name, value) in status.attributes.iter().filter(|(owner, ..)| owner == node) {
            self.values.insert(name.to_string(), (!has_hidden_part(value)).then(|| value.to_string()));
        }
        self.set("#is_dc", if status.dc.name() == Some(node) { "true" } else { "false" });
        match status.member(node).map(|member| &member.kind) {
            Some(NodeKind::Remote) => self.set("#kind", "remote"),
            Some(NodeKind::Guest(_)) => self.set("#kind", "container"),
            Some(NodeKind::Member | NodeKind::Other(_)) | None => {}
        }
    }

    fn set(&mut self, name: &str, value: &str) {
        self.values.insert(name.to_owned(), Some(value.to_owned()));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hidden_value_of_the_status_is_unknown() {
        let node = NodeName::new("a");
        let attribute = |name, value| (node.clone(), Text::new(name), Text::new(value));
        let attributes = vec![attribute("auth_role", "****"), attribute("site", "north")];
        let mut found = NodeAttributes::default();
        found.add_status(&node, &PacemakerStatus { attributes, ..PacemakerStatus::default() });
        assert!(matches!(found.get("auth_role"), Err(MissingInput::Secret)));
        assert!(matches!(found.get("site"), Ok(Some("north"))));
    }
}
