//! The forms for resources, fence devices, operations, groups and clones.

use super::explanations::{OF_CLONES, OF_FENCE_DEVICES, OF_OPERATIONS, OF_RESOURCES};
use super::settings::{SettingQuestions, ask_all, ask_another, of_metadata, setting_verb, values_of};
use super::sheet::{FormQuestion, FormSheet};
use crate::app::form::FieldInput;
use crate::model::tools::cib::CibElement;
use crate::model::tools::listing::{ConfigEntry, ConfigKind, ConfigValue, ValueKind};
use crate::model::tools::pacemaker::agents::AgentQuestion;

/// The parameters that the fencer gives to a fence agent, although its metadata can require them.
const FROM_FENCER: [&str; 4] = ["action", "plug", "port", "nodename"];

/// The parameters of fence agents that only mean something on a command line.
const FOR_SHELL: [&str; 3] = ["action", "help", "version"];

/// Most fence devices need these, although their agents list them among dozens of optional ones.
const FOR_LOGIN: [&str; 3] = ["ip", "username", "password"];

fn parameters(agent: &str, values: &[&ConfigValue], sheet: &mut FormSheet<'_>) -> SettingQuestions {
    let mut offered = Vec::new();
    if let Some(metadata) = sheet.metadata(AgentQuestion::Metadata(agent.to_owned())) {
        sheet.note =
            if metadata.summary.is_empty() { agent.to_owned() } else { format!("{agent}: {}", metadata.summary) };
        offered = of_metadata(metadata, values);
    }
    if agent.starts_with("stonith:") {
        offered.retain(|question| !FOR_SHELL.contains(&question.field.label.as_str()));
        for question in offered.iter_mut().filter(|question| FROM_FENCER.contains(&question.field.label.as_str())) {
            question.is_required = false;
            question.field.placeholder.clear();
        }
        offered.splice(..0, OF_FENCE_DEVICES.questions());
        offered.sort_by_key(|question| !FOR_LOGIN.contains(&question.field.label.as_str()));
    }
    SettingQuestions::new(offered, values)
}

/// Asks for the parameters that are neither required nor set. Pacemaker has more for fence devices than are offered.
fn ask_optional(agent: &str, questions: Vec<FormQuestion>, sheet: &mut FormSheet<'_>) -> Vec<String> {
    sheet.section = "Optional parameters";
    let lacks_fields = agent.starts_with("stonith:") || (agent.starts_with("ocf:") && questions.is_empty());
    let mut assignments = sheet.ask_settings(questions);
    if lacks_fields {
        assignments.extend(ask_another(sheet));
    }
    assignments
}

fn id_question() -> FormQuestion {
    FormQuestion::new("id", "The name in the cluster. It begins with a letter, and has no spaces.").required()
}

fn group_question(sheet: &FormSheet<'_>) -> FormQuestion {
    let explanation = "The members of a group run on one node, and start in their order. A new name creates a group.";
    let groups = sheet.entry_choices(|entry| entry.key.kind == ConfigKind::Group);
    FormQuestion::new("group", explanation).placeholder("none").choices(FieldInput::Text, groups)
}

/// Asks for the place of a new member, if the group has others.
fn ask_position(group: &str, sheet: &mut FormSheet<'_>) -> Vec<String> {
    let members = sheet.entry_choices(|entry| entry.parent.as_ref().is_some_and(|parent| parent.id == group));
    if members.is_empty() {
        return Vec::new();
    }
    let question = FormQuestion::new("before", "The member that starts next. It and all later members restart.");
    let next = sheet.ask_change(question.placeholder("at the end").search(members));
    next.map_or_default(|next| vec!["--before".to_owned(), next])
}

pub(super) fn create(agent: &str, group: &str, sheet: &mut FormSheet<'_>) {
    let questions = parameters(agent, &[], sheet);
    let fence_agent = agent.strip_prefix("stonith:");
    let id = sheet.ask(id_question());
    sheet.section = "Required parameters";
    let mut arguments = sheet.ask_settings(questions.main);
    let placement = if fence_agent.is_some() { Vec::new() } else { ask_placement(group, sheet) };
    sheet.section = "Operations";
    let timeouts = ask_new_timeouts(&[], "as the agent advises", sheet);
    arguments.extend(ask_optional(agent, questions.optional, sheet));
    arguments.extend(timeouts);
    sheet.section = "Meta attributes";
    let meta = sheet.ask_settings(OF_RESOURCES.questions());
    arguments.extend((!meta.is_empty()).then(|| "meta".to_owned()).into_iter().chain(meta).chain(placement));
    let subject = if fence_agent.is_some() { "stonith" } else { "resource" };
    sheet.write(&[subject, "create", &id, fence_agent.unwrap_or(agent)], arguments);
}

/// Asks for the timeouts of the start and the stop, unless they are among the present operations.
fn ask_new_timeouts(present: &[CibElement<'_>], placeholder: &str, sheet: &mut FormSheet<'_>) -> Vec<String> {
    let mut arguments = Vec::new();
    for name in ["start", "stop"].into_iter().filter(|name| present.iter().all(|own| own.get("name") != *name)) {
        for mut question in OF_OPERATIONS.questions().into_iter().filter(|question| question.field.label == "timeout") {
            question.field.label = format!("{name} timeout");
            if let Some(timeout) = sheet.ask_option("timeout", question.placeholder(placeholder)) {
                arguments.extend(["op".to_owned(), name.to_owned(), timeout]);
            }
        }
    }
    arguments
}

fn ask_placement(proposed_group: &str, sheet: &mut FormSheet<'_>) -> Vec<String> {
    sheet.section = "Placement";
    let group = sheet.ask(group_question(sheet).preselect(proposed_group));
    if !group.is_empty() {
        let position = ask_position(&group, sheet);
        return [vec!["--group".to_owned(), group], position].concat();
    }
    let question = FormQuestion::new("instances", "A clone runs on several nodes at once.");
    let Some(keyword) = sheet.ask_change(question.switch(&["one", "clone", "promotable"])) else { return Vec::new() };
    let options = OF_CLONES.questions().into_iter().filter(|question| question.field.label != "promotable");
    [vec![keyword], sheet.ask_settings(options)].concat()
}

pub(super) fn update(entry: &ConfigEntry, sheet: &mut FormSheet<'_>) {
    let mut meta = OF_RESOURCES.questions();
    match &entry.agent {
        Some(agent) => update_primitive(entry, agent, sheet),
        None if entry.key.kind == ConfigKind::Group => update_members(entry, sheet),
        None if entry.key.kind == ConfigKind::Clone => meta = OF_CLONES.questions().into_iter().chain(meta).collect(),
        None => {}
    }
    sheet.section = "Meta attributes";
    ask_all(&entry.key, ValueKind::Meta, meta, sheet);
    sheet.section = "Utilization";
    ask_all(&entry.key, ValueKind::Utilization, Vec::new(), sheet);
}

fn update_primitive(entry: &ConfigEntry, agent: &str, sheet: &mut FormSheet<'_>) {
    let questions = parameters(agent, &values_of(&entry.key, ValueKind::Parameter, sheet), sheet);
    sheet.section = "Parameters";
    let mut assignments = sheet.ask_settings(questions.main);
    sheet.section = "Operations";
    for value in entry.own_values().filter(|value| value.kind == ValueKind::Operation && value.shared_with.is_none()) {
        if let Ok(operation) = sheet.element(&value.id) {
            update_times(&entry.key.id, operation, sheet);
        }
    }
    let present = sheet.element(&entry.key.id).map_or_default(CibElement::operations);
    let timeouts = ask_new_timeouts(&present, "default", sheet);
    sheet.write_changes(&["resource", "update", &entry.key.id], timeouts);
    if entry.key.kind == ConfigKind::Primitive
        && entry.parent.as_ref().is_none_or(|outer| outer.kind == ConfigKind::Group)
    {
        sheet.section = "Placement";
        update_group(entry, sheet);
    }
    assignments.extend(ask_optional(agent, questions.optional, sheet));
    sheet.write_changes(&setting_verb(&entry.key, ValueKind::Parameter).unwrap_or_default(), assignments);
}

/// Asks for the timeout of an operation, and for the interval of a monitor.
fn update_times(resource: &str, operation: CibElement<'_>, sheet: &mut FormSheet<'_>) {
    let name = operation.get("name");
    let siblings = operation.parent().into_iter().flat_map(CibElement::children);
    let has_twin = siblings.filter(|other| other.get("name") == name).count() > 1;
    let prefix = if has_twin { format!("{name} {}", operation.get("interval")) } else { name.to_owned() };
    let mut assignments = Vec::new();
    for mut question in operation_questions(Some(operation), sheet) {
        let property = question.field.label.clone();
        if property == "timeout" || (property == "interval" && name == "monitor") {
            question.field.label = format!("{prefix} {property}");
            assignments.extend(sheet.ask_change(question).map(|value| format!("{property}={value}")));
        }
    }
    write_operation(resource, operation, assignments, sheet);
}

fn write_operation(resource: &str, operation: CibElement<'_>, assignments: Vec<String>, sheet: &mut FormSheet<'_>) {
    let id = format!("id={}", operation.id());
    sheet.write_changes(&["resource", "update", resource, "op", operation.get("name"), &id], assignments);
}

fn operation_questions(operation: Option<CibElement<'_>>, sheet: &FormSheet<'_>) -> Vec<FormQuestion> {
    let mut questions = OF_OPERATIONS.questions();
    for FormQuestion { field, .. } in &mut questions {
        field.value.extend(operation.and_then(|operation| operation.operation_property(&field.label)));
        if let Some(default) = operation.unwrap_or(sheet.listing.document.root()).operation_default(&field.label) {
            field.placeholder = format!("{default} (from operation defaults)");
        }
    }
    questions
}

fn update_group(entry: &ConfigEntry, sheet: &mut FormSheet<'_>) {
    let present = entry.parent.as_ref().map_or("", |group| group.id.as_str());
    match sheet.ask_change(group_question(sheet).value(present)).as_deref() {
        None => {}
        Some("") => sheet.write(&["resource", "group", "remove", present, &entry.key.id], Vec::new()),
        Some(group) => {
            let position = ask_position(group, sheet);
            sheet.write(&["resource", "group", "add", group, &entry.key.id], position);
        }
    }
}

/// Asks for each member, and for one more.
fn ask_members(present: &[&str], sheet: &mut FormSheet<'_>) -> Vec<String> {
    sheet.section = "Members, in the order of their start";
    let primitives = sheet.entry_choices(|entry| {
        entry.key.kind == ConfigKind::Primitive
            && entry.parent.as_ref().is_none_or(|outer| outer.kind == ConfigKind::Group)
    });
    let mut members = Vec::new();
    for index in 0..=primitives.len().max(present.len()) {
        let question = FormQuestion::new(
            &format!("member {}", index + 1),
            "It starts after the members above it. Backspace takes it out of the group.",
        );
        let member =
            sheet.ask(question.value(present.get(index).unwrap_or(&"")).placeholder("none").search(primitives.clone()));
        if !member.is_empty() {
            members.push(member);
        } else if index >= present.len() {
            break;
        }
    }
    members
}

fn update_members(group: &ConfigEntry, sheet: &mut FormSheet<'_>) {
    let present: Vec<&str> = sheet.listing.with_members(group).skip(1).map(|member| member.key.id.as_str()).collect();
    let wanted = ask_members(&present, sheet);
    let mut kept: Vec<String> = present.into_iter().map(str::to_owned).collect();
    let removed: Vec<String> = kept.extract_if(.., |member| !wanted.contains(member)).collect();
    let add = ["resource", "group", "add", group.key.id.as_str()];
    if let Some(appended) = wanted.strip_prefix(kept.as_slice()) {
        sheet.write_changes(&add, appended.to_vec());
    } else if let Some((first, others)) = wanted.split_first() {
        // pcs moves a member only beside another one.
        if !kept.contains(first) {
            sheet.write(&add, vec![first.clone()]);
        }
        sheet.write(&add, others.iter().cloned().chain(["--after".to_owned(), first.clone()]).collect());
    }
    // Members are removed last, because a group vanishes with its last one.
    sheet.write_changes(&["resource", "group", "remove", &group.key.id], removed);
}

pub(super) fn new_group(resource: &str, sheet: &mut FormSheet<'_>) {
    let id = sheet.ask(id_question());
    let is_free = sheet
        .listing
        .resource(resource)
        .is_some_and(|entry| entry.key.kind == ConfigKind::Primitive && entry.depth == 0);
    let members = ask_members(is_free.then_some(resource).as_slice(), sheet);
    sheet.write(&["resource", "group", "add", &id], members);
}

pub(super) fn new_clone(resource: &str, sheet: &mut FormSheet<'_>) {
    let question = FormQuestion::new("resource", "The resource or group that is to run on several nodes.");
    let choices = sheet
        .entry_choices(|entry| entry.depth == 0 && matches!(entry.key.kind, ConfigKind::Primitive | ConfigKind::Group));
    let resource = sheet.ask(question.required().search(choices).preselect(resource));
    let id = sheet.ask(FormQuestion { is_required: false, ..id_question() }.placeholder(&format!("{resource}-clone")));
    sheet.section = "Meta attributes";
    let meta = sheet.ask_settings(OF_CLONES.questions());
    sheet.write(&["resource", "clone", &resource, &id], meta);
}

pub(super) fn operation(resource: &str, id: Option<&str>, sheet: &mut FormSheet<'_>) -> Result<(), String> {
    let Some(id) = id else {
        new_operation(resource, sheet);
        return Ok(());
    };
    let operation = sheet.element(id)?;
    sheet.note = format!("{} ({id})", operation.get("name"));
    let mut questions = operation_questions(Some(operation), sheet);
    // The timeout is changed most often.
    questions.sort_by_key(|question| question.field.label != "timeout");
    let mut assignments = sheet.ask_settings(questions);
    assignments.extend(ask_another(sheet));
    write_operation(resource, operation, assignments, sheet);
    Ok(())
}

/// It begins with the times that the agent advises.
fn new_operation(resource: &str, sheet: &mut FormSheet<'_>) {
    let choices = sheet.entry_choices(|entry| entry.key.kind.is_resource() && entry.agent.is_some());
    let question = FormQuestion::new("resource", "The resource or fence device that gets the operation.");
    let resource = sheet.ask(question.required().search(choices).preselect(resource));
    let agent = sheet.listing.resource(&resource).and_then(|entry| entry.agent.as_ref());
    let metadata = agent.and_then(|agent| sheet.metadata(AgentQuestion::Metadata(agent.to_string())));
    let advised = metadata.map_or_default(|metadata| metadata.actions.as_slice());
    let mut names: Vec<&str> = advised.iter().map(|action| action.name.as_str()).collect();
    names.retain(|name| !matches!(*name, "meta-data" | "metadata" | "validate-all" | "status"));
    names.dedup();
    let present = sheet.element(&resource).map_or_default(CibElement::operations);
    let missing =
        ["monitor", "start", "stop"].into_iter().find(|name| present.iter().all(|own| own.get("name") != *name));
    let name = sheet.ask(
        FormQuestion::new("operation", "An action of the agent.")
            .required()
            .value(missing.unwrap_or(""))
            .suggest(names),
    );
    let advice = advised.iter().find(|action| action.name == name.as_str());
    let mut assignments = Vec::new();
    for question in operation_questions(None, sheet) {
        let property = question.field.label.clone();
        let value = advice.and_then(|advice| match property.as_str() {
            "interval" => advice.interval.as_deref(),
            "timeout" => advice.timeout.as_deref(),
            _ => None,
        });
        assignments.extend(sheet.ask_option(&property, question.value(value.unwrap_or(""))));
    }
    assignments.extend(ask_another(sheet));
    sheet.write(&["resource", "op", "add", &resource, &name], assignments);
}
