//! `pcs resource` and `pcs stonith`.

use super::settings::{set, stopped};
use super::{Operands, Parsed, ParsedEdits};
use crate::edit::apply::{
    AdvisedOperations, Assignment, ConfigEdit, DeletionScope, GroupPosition, NewResource, OperationChange,
    OperationSpec, SettingTarget,
};

/// The words that begin a part of `resource create`.
const KEYWORDS: &[&str] = &["op", "meta", "clone", "promotable", "group", "bundle", "master"];

/// The parts `op` and `meta`, which can be repeated in any order.
#[derive(Default)]
struct ResourceClauses {
    operations: Vec<OperationSpec>,
    meta: Vec<Assignment>,
}

impl ResourceClauses {
    fn read(&mut self, operands: &mut Operands<'_>) -> Parsed<()> {
        loop {
            if operands.accept("meta") {
                self.meta.extend(operands.some_settings()?);
            } else if operands.accept("op") {
                self.operations.push(operation(operands)?);
                while let Some(name) = operands.optional_name(KEYWORDS) {
                    self.operations.push(OperationSpec { name, properties: operands.attributes() });
                }
            } else {
                return Ok(());
            }
        }
    }
}

pub(super) fn operation(operands: &mut Operands<'_>) -> Parsed<OperationSpec> {
    Ok(OperationSpec { name: operands.name("OPERATION")?, properties: operands.attributes() })
}

pub(super) fn create(operands: &mut Operands<'_>) -> ParsedEdits {
    let id = operands.name("ID")?;
    let agent = operands.name("AGENT")?;
    create_with(&id, agent, operands)
}

pub(super) fn create_device(operands: &mut Operands<'_>) -> ParsedEdits {
    let id = operands.name("ID")?;
    let agent = operands.name("FENCE-AGENT")?;
    create_with(&id, format!("stonith:{}", agent.trim_start_matches("stonith:")), operands)
}

fn create_with(id: &str, agent: String, operands: &mut Operands<'_>) -> ParsedEdits {
    let parameters = operands.settings()?;
    let mut clauses = ResourceClauses::default();
    clauses.read(operands)?;
    let mut parent = parent(id, operands)?;
    clauses.read(operands)?;
    if operands.flag("--disabled") {
        match &mut parent {
            Some(ConfigEdit::Clone { meta, .. }) => meta.push(stopped()),
            _ => clauses.meta.push(stopped()),
        }
    }
    let advised =
        if operands.flag("--no-default-ops") { AdvisedOperations::OnlyMonitor } else { AdvisedOperations::All };
    let operations = clauses.operations;
    let resource = NewResource { id: id.to_owned(), agent, description: None, parameters, operations, advised };
    let meta = set(SettingTarget::Meta(id.to_owned()), clauses.meta);
    Ok([ConfigEdit::Create(resource)].into_iter().chain(meta).chain(parent).collect())
}

/// The group or clone of a new resource.
fn parent(id: &str, operands: &mut Operands<'_>) -> Parsed<Option<ConfigEdit>> {
    let group = match operands.take_one_of(KEYWORDS) {
        Some("clone") => return clone_of(id.to_owned(), Vec::new(), operands).map(Some),
        Some("promotable") => return clone_of(id.to_owned(), promotable_meta(), operands).map(Some),
        Some("master") => return master_of(id.to_owned(), None, operands).map(Some),
        Some("group") => Some(operands.name("GROUP")?),
        Some(other) => return Err(format!("`{other}` is not supported")),
        None => operands.option("--group"),
    };
    let Some(group) = group else { return Ok(None) };
    Ok(Some(ConfigEdit::Group { group, members: vec![id.to_owned()], position: position(operands)? }))
}

pub(super) fn position(operands: &mut Operands<'_>) -> Parsed<GroupPosition> {
    Ok(if operands.accept("before") {
        GroupPosition::Before(operands.name("RESOURCE")?)
    } else if operands.accept("after") {
        GroupPosition::After(operands.name("RESOURCE")?)
    } else if let Some(neighbour) = operands.option("--before") {
        GroupPosition::Before(neighbour)
    } else {
        operands.option("--after").map_or(GroupPosition::Last, GroupPosition::After)
    })
}

pub(super) fn promotable_meta() -> Vec<Assignment> {
    vec![Assignment::plain("promotable", "true")]
}

fn clone_of(resource: String, mut meta: Vec<Assignment>, operands: &mut Operands<'_>) -> Parsed<ConfigEdit> {
    let id = operands.optional_name(KEYWORDS);
    operands.accept("meta");
    meta.extend(operands.settings()?);
    Ok(ConfigEdit::Clone { resource, id, meta })
}

/// The promotable clone of pcs 0.9, with the id that later lines expect.
fn master_of(resource: String, id: Option<String>, operands: &mut Operands<'_>) -> Parsed<ConfigEdit> {
    let id = id.unwrap_or_else(|| format!("{resource}-master"));
    operands.accept("meta");
    let meta = promotable_meta().into_iter().chain(operands.settings()?).collect();
    Ok(ConfigEdit::Clone { resource, id: Some(id), meta })
}

/// `[ID] RESOURCE`.
pub(super) fn master(operands: &mut Operands<'_>) -> ParsedEdits {
    let first = operands.name("RESOURCE")?;
    Ok(vec![match operands.optional_name(KEYWORDS) {
        Some(resource) => master_of(resource, Some(first), operands)?,
        None => master_of(first, None, operands)?,
    }])
}

pub(super) fn update(operands: &mut Operands<'_>) -> ParsedEdits {
    let id = operands.name("RESOURCE")?;
    let mut edits = Vec::from_iter(set(SettingTarget::Parameters(id.clone()), operands.settings()?));
    let mut clauses = ResourceClauses::default();
    clauses.read(operands)?;
    for operation in clauses.operations {
        if operation.properties.is_empty() {
            return Err(format!("missing argument: OPTION=VALUE after {}", operation.name));
        }
        edits.push(ConfigEdit::Operation { resource: id.clone(), change: OperationChange::Update, operation });
    }
    edits.extend(set(SettingTarget::Meta(id), clauses.meta));
    if edits.is_empty() { Err(operands.expected("PARAMETER=VALUE")) } else { Ok(edits) }
}

pub(super) fn delete(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::Delete { scope: DeletionScope::Resource, ids: operands.names("RESOURCE", &[])? }])
}

pub(super) fn delete_device(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::Delete { scope: DeletionScope::FenceDevice, ids: operands.names("DEVICE", &[])? }])
}

pub(super) fn add_operation(operands: &mut Operands<'_>) -> ParsedEdits {
    let resource = operands.name("RESOURCE")?;
    Ok(vec![ConfigEdit::Operation { resource, change: OperationChange::Add, operation: operation(operands)? }])
}

/// A single operand is the id of the operation.
pub(super) fn delete_operation(operands: &mut Operands<'_>) -> ParsedEdits {
    let id = operands.name("RESOURCE")?;
    if operands.peek().is_none() {
        return Ok(vec![ConfigEdit::Delete { scope: DeletionScope::Operation, ids: vec![id] }]);
    }
    Ok(vec![ConfigEdit::Operation { resource: id, change: OperationChange::Remove, operation: operation(operands)? }])
}

pub(super) fn group(operands: &mut Operands<'_>) -> ParsedEdits {
    let group = operands.name("GROUP")?;
    let members = operands.names("RESOURCE", &["before", "after"])?;
    Ok(vec![ConfigEdit::Group { group, members, position: position(operands)? }])
}

pub(super) fn ungroup(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::Ungroup { group: operands.name("GROUP")?, members: operands.optional_names(&[]) }])
}

pub(super) fn clone(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![clone_of(operands.name("RESOURCE")?, Vec::new(), operands)?])
}

pub(super) fn promotable(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![clone_of(operands.name("RESOURCE")?, promotable_meta(), operands)?])
}

pub(super) fn unclone(operands: &mut Operands<'_>) -> ParsedEdits {
    Ok(vec![ConfigEdit::Unclone { resource: operands.name("RESOURCE")? }])
}
