//! The commands that set names to values.

use super::{Operands, ParsedEdits};
use crate::action::edit::apply::{Assignment, ConfigEdit, SettingTarget};

pub(super) fn parameters(operands: &mut Operands<'_>) -> ParsedEdits {
    of_element(SettingTarget::Parameters(operands.name("RESOURCE")?), operands)
}

pub(super) fn meta(operands: &mut Operands<'_>) -> ParsedEdits {
    of_element(SettingTarget::Meta(operands.name("RESOURCE")?), operands)
}

pub(super) fn utilization(operands: &mut Operands<'_>) -> ParsedEdits {
    of_element(SettingTarget::Utilization(operands.name("RESOURCE")?), operands)
}

pub(super) fn node_attributes(operands: &mut Operands<'_>) -> ParsedEdits {
    of_element(SettingTarget::NodeAttributes(operands.name("NODE")?), operands)
}

pub(super) fn node_utilization(operands: &mut Operands<'_>) -> ParsedEdits {
    of_element(SettingTarget::NodeUtilization(operands.name("NODE")?), operands)
}

/// `NAME=VALUE...` of pcs, or `set NAME VALUE` and `delete NAME` of crmsh.
fn of_element(target: SettingTarget, operands: &mut Operands<'_>) -> ParsedEdits {
    let values = if operands.accept("set") {
        let name = operands.name("NAME")?;
        let value = operands.any("VALUE")?;
        vec![operands.setting(&name, value)?]
    } else if operands.accept("delete") {
        vec![Assignment::plain(&operands.name("NAME")?, "")]
    } else {
        operands.some_settings()?
    };
    Ok(vec![ConfigEdit::Set { target, values }])
}

pub(super) fn resource_defaults(operands: &mut Operands<'_>) -> ParsedEdits {
    of_section(SettingTarget::ResourceDefaults, "rsc-options:", operands)
}

pub(super) fn operation_defaults(operands: &mut Operands<'_>) -> ParsedEdits {
    of_section(SettingTarget::OperationDefaults, "op-options:", operands)
}

pub(super) fn properties(operands: &mut Operands<'_>) -> ParsedEdits {
    of_section(SettingTarget::Properties, "cib-bootstrap-options:", operands)
}

/// `crm configure show` prints the id of the usual set before the values.
fn of_section(target: SettingTarget, usual_set: &str, operands: &mut Operands<'_>) -> ParsedEdits {
    operands.accept(usual_set);
    Ok(vec![ConfigEdit::Set { target, values: operands.some_settings()? }])
}

pub(super) fn unset_properties(operands: &mut Operands<'_>) -> ParsedEdits {
    let values = operands.names("PROPERTY", &[])?.iter().map(|name| Assignment::plain(name, "")).collect();
    Ok(vec![ConfigEdit::Set { target: SettingTarget::Properties, values }])
}

pub(super) fn enable(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(operands.names("RESOURCE", &[])?.into_iter().map(|resource| ConfigEdit::Enable { resource }).collect())
}

pub(super) fn disable(operands: &mut Operands<'_>) -> ParsedEdits {
    let resources = operands.names("RESOURCE", &[])?;
    Ok(resources.into_iter().filter_map(|id| set(SettingTarget::Meta(id), vec![stopped()])).collect())
}

pub(super) fn stopped() -> Assignment {
    Assignment::plain("target-role", "Stopped")
}

/// The edit that sets the values; `None`: there are none.
pub(super) fn set(target: SettingTarget, values: Vec<Assignment>) -> Option<ConfigEdit> {
    (!values.is_empty()).then_some(ConfigEdit::Set { target, values })
}
