//! The parameters of a resource, checked against the metadata of its agent.

use super::editor::{Editor, find_with_agent, refusal};
use super::known::{FENCING, META};
use super::pairs::SetOwner;
use super::values::{ValueType, invalid_value};
use super::{Assignment, Checked, EditValue};
use crate::model::tools::cib::{CibElement, SetKind};
use crate::model::tools::pacemaker::agents::{AgentMetadata, AgentParameter, ParameterKind};
use crate::model::units::joined;
use crate::model::{Fix, Text};
use crate::situation::remark::no_such;

/// The shell library of the OCF agents reads these, and no metadata lists them.
const TRACING: [&str; 3] = ["trace_ra", "trace_file", "trace_dir"];
/// Pacemaker passes these to a fence agent.
const SET_BY_FENCER: [&str; 3] = ["action", "port", "plug"];

impl Editor<'_> {
    pub(super) fn set_parameters(&mut self, id: &str, values: &[Assignment]) -> Checked {
        let before = self.document();
        let old = find_with_agent(&before, id)?;
        let metadata = self.metadata(&old.agent_name())?;
        self.write_pairs(SetOwner::of(old), SetKind::Instance, values)?;
        self.configured.extend(old.resources_named(id).into_iter().map(str::to_owned));
        let Some(metadata) = metadata else { return Ok(()) };
        let after = self.document();
        let new = find_with_agent(&after, id)?;
        for value in values {
            self.check_parameter(old, metadata, value)?;
            self.check_unique(new, metadata, &value.name);
        }
        // A parameter that was missing before does not hinder another change.
        self.require_parameters(new, metadata, &missing(old, metadata));
        Ok(())
    }

    pub(super) fn require_parameters(&mut self, resource: CibElement<'_>, metadata: &AgentMetadata, except: &[&Text]) {
        for name in missing(resource, metadata).into_iter().filter(|name| !except.contains(name)) {
            self.object(
                format!("missing parameter of {}: {name}", resource.id()),
                Fix::advice(format!("give {name}=VALUE")),
            );
        }
    }

    pub(super) fn check_parameter(
        &mut self,
        resource: CibElement<'_>,
        metadata: &AgentMetadata,
        value: &Assignment,
    ) -> Checked {
        let name = value.name.as_str();
        let is_device = resource.is_fence_device();
        if let Some(kind) = FENCING.kind(name).filter(|_| is_device) {
            self.check_type(kind, value);
        } else if is_device && name == "action" && value.value != EditValue::Unset {
            let message = "the parameter action would override the action that Pacemaker requests".to_owned();
            self.object(message, Fix::advice("use pcmk_reboot_action or pcmk_off_action"));
        } else if let Some(parameter) = metadata.parameter(name) {
            self.check_described(parameter, value)?;
        } else if !is_set(resource, name) {
            self.check_undescribed(resource, metadata, name);
        }
        Ok(())
    }

    /// A parameter that the metadata does not have.
    pub(super) fn check_undescribed(&mut self, resource: CibElement<'_>, metadata: &AgentMetadata, name: &str) {
        let is_device = resource.is_fence_device();
        if !(is_device && FENCING.kind(name).is_some() || resource.class() == "ocf" && TRACING.contains(&name)) {
            let agent = resource.agent_name();
            let own = metadata.parameters.iter().map(|parameter| parameter.name.as_str());
            let message =
                no_such(&format!("parameter of {agent}"), name, own.chain(FENCING.names().filter(|_| is_device)));
            if META.kind(name).is_some() {
                self.object(message, Fix::advice(format!("write `meta` before {name}")));
            } else if matches!(name, "timeout" | "interval" | "on-fail") {
                self.object(message, Fix::advice(format!("write its operation before {name}, such as `op monitor`")));
            } else {
                self.object(message, Fix::advice(format!("see `crm_resource --show-metadata {agent}`")));
            }
        }
    }

    pub(super) fn check_described(&mut self, parameter: &AgentParameter, value: &Assignment) -> Checked {
        let name = &value.name;
        if parameter.is_deprecated && value.value != EditValue::Unset {
            let newer = parameter.replaced_with.first().map(|newer| format!(": its new name is {newer}"));
            self.note(format!("the parameter {name} is deprecated{}", newer.unwrap_or_default()));
        }
        let Some(text) = value.text() else { return Ok(()) };
        if parameter.is_secret {
            return Err(refusal(
                format!("{name} is a secret"),
                Fix::advice(format!("write {name}=prompt: or {name}=env:VARIABLE")),
            ));
        }
        let kind = match parameter.kind {
            ParameterKind::Boolean => ValueType::Boolean,
            ParameterKind::Integer => ValueType::Integer,
            // An agent reads a time itself, and can allow fractions.
            ParameterKind::Duration if text.parse::<f64>().is_err() => ValueType::Duration,
            ParameterKind::Select if !parameter.choices.iter().any(|choice| choice.eq_ignore_ascii_case(text)) => {
                let message = invalid_value(name, text, parameter.choices.iter().map(Text::as_str));
                self.object(message, Fix::advice(format!("give one of {}", joined(&parameter.choices, ", "))));
                return Ok(());
            }
            _ => return Ok(()),
        };
        // Some agents state a type that their own default does not have, such as an integer that is `5s`.
        let default = parameter.default.as_deref().filter(|default| !default.is_empty());
        if default.is_none_or(|default| kind.spelling(default, self.schema).is_some()) {
            self.check_type(kind, value);
        }
        Ok(())
    }

    fn check_unique(&mut self, resource: CibElement<'_>, metadata: &AgentMetadata, name: &str) {
        let Some(group) = metadata.parameter(name).and_then(|parameter| parameter.unique_group.as_ref()) else {
            return;
        };
        let grouped = metadata.parameters.iter().filter(|parameter| parameter.unique_group.as_ref() == Some(group));
        let names: Vec<_> = grouped.map(|parameter| parameter.name.as_str()).collect();
        let agent = resource.agent_name();
        let twin = resource.section("resources").into_iter().flat_map(|all| all.all("primitive")).find(|other| {
            other.id() != resource.id()
                && other.agent_name() == agent
                && other.parameter(name).is_some()
                && names.iter().all(|name| other.parameter(name) == resource.parameter(name))
        });
        if let Some(twin) = twin.filter(|_| resource.name() == "primitive") {
            let message = format!("{} has the same {} as {}", resource.id(), names.join(" and "), twin.id());
            self.object(message, Fix::advice("give another value"));
        }
    }
}

fn is_set(resource: CibElement<'_>, name: &str) -> bool {
    let resolution = resource.resolve(SetKind::Instance, name);
    resolution.unconditional.is_some() || !resolution.conditional.is_empty()
}

/// The required parameters that are set under none of their names.
fn missing<'m>(resource: CibElement<'_>, metadata: &'m AgentMetadata) -> Vec<&'m Text> {
    let given: Vec<_> = metadata.parameters.iter().filter(|parameter| is_set(resource, &parameter.name)).collect();
    let required = metadata.parameters.iter().filter(|parameter| parameter.is_required && !parameter.is_deprecated);
    required
        .map(|parameter| &parameter.name)
        .filter(|name| !(resource.is_fence_device() && SET_BY_FENCER.contains(&name.as_str())))
        .filter(|name| !given.iter().any(|given| given.name == **name || given.replaced_with.contains(name)))
        .collect()
}
