//! Meta attributes, defaults, properties, utilization and the attributes of nodes.

use super::editor::{Editor, find, find_resource, find_with_agent, is_clone, node_names, refusal, see_config};
use super::known::{KnownNames, META, OPERATION, PROPERTIES};
use super::pairs::SetOwner;
use super::values::{ValueType, element, require_distinct};
use super::{Assignment, Checked, EditError, EditValue, SettingTarget, assigned};
use crate::model::tools::cib::{CibDocument, CibElement, SetKind, is_true};
use crate::model::tools::pacemaker::agents::{AgentParameter, AgentQuestion};
use crate::model::{Fix, old_option_name, option_names};
use crate::situation::remark::no_such;

/// Pacemaker sets these properties itself.
const READ_ONLY: [&str; 3] = ["dc-version", "cluster-infrastructure", "have-watchdog"];
/// The schema forbids these meta attributes.
const FORBIDDEN_META: [&str; 4] = ["isolation", "isolation-host", "isolation-instance", "isolation-wrapper"];

fn resource_or_template<'c>(document: &'c CibDocument, id: &str) -> Checked<CibElement<'c>> {
    find(document, "resource", id, |element| element.is_resource() || element.name() == "template")
}

impl<'a> Editor<'a> {
    pub(super) fn set(&mut self, target: &SettingTarget, values: &[Assignment]) -> Checked {
        require_distinct(values)?;
        let document = self.document();
        match target {
            SettingTarget::Parameters(id) if is_clone(resource_or_template(&document, id)?) => {
                self.set_meta(id, values)
            }
            SettingTarget::Parameters(id) => self.set_parameters(id, values),
            SettingTarget::Meta(id) => self.set_meta(id, values),
            SettingTarget::Utilization(id) => {
                self.set_utilization(SetOwner::of(find_with_agent(&document, id)?), values)
            }
            SettingTarget::NodeAttributes(node) => {
                let id = self.node_id(node)?;
                for value in values.iter().filter(|value| matches!(value.name.as_str(), "standby" | "maintenance")) {
                    self.check_type(ValueType::Boolean, value);
                }
                self.write_pairs(SetOwner::Element { name: "node", id: &id }, SetKind::Instance, values)
            }
            SettingTarget::NodeUtilization(node) => {
                let id = self.node_id(node)?;
                self.set_utilization(SetOwner::Element { name: "node", id: &id }, values)
            }
            SettingTarget::ResourceDefaults => self.set_known(SetOwner::Section("rsc_defaults"), META, values),
            SettingTarget::OperationDefaults => self.set_known(SetOwner::Section("op_defaults"), OPERATION, values),
            SettingTarget::Properties => values.iter().try_for_each(|value| self.set_property(value)),
        }
    }

    pub(super) fn set_meta(&mut self, id: &str, values: &[Assignment]) -> Checked {
        let document = self.document();
        let resource = resource_or_template(&document, id)?;
        if let Some(name) = FORBIDDEN_META.into_iter().find(|name| assigned(values, name).is_some()) {
            return Err(refusal(format!("the schema forbids the meta attribute {name}"), Fix::advice("use a bundle")));
        }
        if is_true(assigned(values, "promotable")) {
            self.check_promotable(resource)?;
        }
        self.set_known(SetOwner::of(resource), META, values)
    }

    pub(super) fn check_promotable(&mut self, resource: CibElement<'_>) -> Checked {
        if !is_clone(resource) {
            let id = resource.id();
            self.object(
                format!("promotable has no effect: {id} is no clone"),
                Fix::advice(format!("use `resource promotable {id}`")),
            );
        }
        for agent in resource.all("primitive").into_iter().map(CibElement::agent_name) {
            if self.answer(&agent)?.is_ok_and(|metadata| metadata.actions.iter().all(|action| action.name != "promote"))
            {
                self.object(format!("{agent} has no action promote"), Fix::advice("make a plain clone"));
            }
        }
        Ok(())
    }

    /// A name that is already set is known, because other programs keep their own meta attributes.
    fn set_known(&mut self, owner: SetOwner<'_>, known: KnownNames, values: &[Assignment]) -> Checked {
        let document = self.document();
        let present = owner.find(&document).map_or_default(|owner| owner.resolve_all(SetKind::Meta));
        let mut values = values.to_vec();
        for value in &mut values {
            match known.kind(&value.name) {
                // Pacemaker 2.0 knows only the old names of the roles.
                Some(ValueType::Role) => *value = self.attribute(known, value)?,
                Some(kind) => self.check_type(kind, value),
                None if present.contains_key(value.name.as_str()) => {}
                None => {
                    let names = known.names().chain(present.keys().copied());
                    self.object(no_such(known.subject, &value.name, names), Fix::advice("check the name"));
                }
            }
        }
        self.write_pairs(owner, SetKind::Meta, &values)
    }

    fn set_utilization(&mut self, owner: SetOwner<'_>, values: &[Assignment]) -> Checked {
        for value in values {
            self.check_type(ValueType::Integer, value);
        }
        self.write_pairs(owner, SetKind::Utilization, values)
    }

    /// The id of the element of a node. A remote node has none until it gets an attribute.
    fn node_id(&mut self, name: &str) -> Checked<String> {
        let document = self.document();
        if let Some(node) = document.root().in_section("nodes", "node").find(|node| node.get("uname") == name) {
            return Ok(node.id().to_owned());
        }
        let nodes = node_names(&document);
        if !nodes.contains(name) {
            return Err(refusal(no_such("node", name, nodes), see_config()));
        }
        self.append_to("nodes", [element("node", name, &[]).with("uname", name).with("type", "remote")]);
        Ok(name.to_owned())
    }

    /// A renamed property is written under each name that is set, or else under one that the cluster knows.
    fn set_property(&mut self, value: &Assignment) -> Checked {
        let document = self.document();
        let present = document.root().resolve_all(SetKind::Options);
        let typed = value.name.as_str();
        let old_name = old_option_name(typed);
        let mut names: Vec<_> = option_names(old_name).filter(|name| present.contains_key(name)).collect();
        match PROPERTIES.kind(old_name) {
            _ if READ_ONLY.contains(&typed) => {
                self.object(format!("Pacemaker sets {typed} itself"), Fix::advice("leave it out"));
            }
            Some(kind) => self.check_property(kind, value)?,
            None => match self.described_property(typed)? {
                Some(described) => self.check_described(described, value)?,
                None if !names.is_empty() => {}
                None => {
                    let known = PROPERTIES.names().flat_map(option_names).chain(present.keys().copied());
                    self.object(no_such("property", typed, known), Fix::advice("check the name"));
                }
            },
        }
        if names.is_empty() {
            names.push(if typed == old_name || self.described_property(typed)?.is_some() { typed } else { old_name });
        }
        if !names.contains(&typed) && value.value != EditValue::Unset {
            self.note(format!("on this cluster, {typed} is named {}", names.join(", ")));
        }
        let values: Vec<_> =
            names.into_iter().map(|name| Assignment { name: name.to_owned(), ..value.clone() }).collect();
        self.write_pairs(SetOwner::Section("crm_config"), SetKind::Options, &values)
    }

    /// A newer Pacemaker can have more choices.
    fn check_property(&mut self, kind: ValueType, value: &Assignment) -> Checked {
        let Some(text) = value.text().filter(|text| kind.spelling(text, self.schema).is_none()) else { return Ok(()) };
        let described = self.described_property(&value.name)?;
        if !described.is_some_and(|described| described.choices.iter().any(|choice| *choice == text)) {
            self.check_type(kind, value);
        }
        Ok(())
    }

    fn described_property(&self, name: &str) -> Checked<Option<&'a AgentParameter>> {
        let answer =
            self.agents.cluster_options().ok_or_else(|| EditError::Needs(vec![AgentQuestion::ClusterOptions]))?;
        Ok(answer.ok().and_then(|options| options.parameter(name)))
    }

    /// As in pcs, a clone and the resource in it are enabled together.
    pub(super) fn enable(&mut self, id: &str) -> Checked {
        let document = self.document();
        let resource = find_resource(&document, id)?;
        let outer = resource.parent().filter(|parent| is_clone(*parent)).unwrap_or(resource);
        for part in outer.resources().take(if is_clone(outer) { 2 } else { 1 }) {
            self.set_meta(part.id(), &[Assignment::plain("target-role", "")])?;
        }
        Ok(())
    }
}
