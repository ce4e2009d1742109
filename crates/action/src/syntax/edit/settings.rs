//! The commands that set names to values.

use super::{Operands, ParsedEdits};
use crate::edit::apply::{Assignment, ConfigEdit, EditValue, SettingTarget};
use crate::model::Score;
use crate::model::units::joined;

/// The properties in a listing that nobody has set, and that do not suit another cluster.
const OF_PACEMAKER: [&str; 6] = [
    "cluster-infrastructure",
    "cluster-name",
    "dc-version",
    "expected-quorum-votes",
    "have-watchdog",
    "last-lrm-refresh",
];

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
    accept_id(operands);
    Ok(vec![ConfigEdit::Set { target: SettingTarget::ResourceDefaults, values: operands.some_settings()? }])
}

pub(super) fn operation_defaults(operands: &mut Operands<'_>) -> ParsedEdits {
    accept_id(operands);
    Ok(vec![ConfigEdit::Set { target: SettingTarget::OperationDefaults, values: operands.some_settings()? }])
}

pub(super) fn properties(operands: &mut Operands<'_>) -> ParsedEdits {
    let is_listing = accept_id(operands);
    let mut values = operands.some_settings()?;
    let own: Vec<_> =
        values.extract_if(.., |value| is_listing && OF_PACEMAKER.contains(&value.name.as_str())).collect();
    let passed = (!own.is_empty()).then(|| ConfigEdit::PassOver {
        text: format!("skipped, set by Pacemaker itself: {}", joined(own.iter().map(|value| &value.name), ", ")),
        fix: None,
    });
    let cluster = own.into_iter().find_map(|own| match own.value {
        EditValue::Plain(name) if own.name == "cluster-name" => Some(ConfigEdit::ListingOf { cluster: name }),
        _ => None,
    });
    Ok(set(SettingTarget::Properties, values).into_iter().chain(passed).chain(cluster).collect())
}

/// Takes the id that `crm configure show` prints before the values of a set. They are written where they are in force.
pub(super) fn accept_id(operands: &mut Operands<'_>) -> bool {
    let is_id = |id: &str| !id.contains('=') && !id.eq_ignore_ascii_case("inf") && Score::parse(id).is_none();
    operands.take_if(|token| token.starts_with("$id=") || token.strip_suffix(':').is_some_and(is_id)).is_some()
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
