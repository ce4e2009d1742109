//! The forms. Each is a function that asks its questions on a [`FormSheet`], and writes the commands of pcs that follow from the
//! answers. So a form can do nothing that a typed command cannot, and passes the same checks.

mod constraints;
mod explanations;
mod resources;
mod settings;
mod sheet;

pub(super) use constraints::level_deletion;
pub(super) use settings::setting_verb;
pub(super) use sheet::{FieldKey, FormAnswers, FormSheet};

use crate::model::tools::listing::{ConfigKind, EntryKey};

/// What a form changes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum FormSubject {
    Existing(EntryKey),
    /// A constraint, a group, a clone or a fencing level. It begins with the resource that was selected, if there is one.
    New {
        kind: ConfigKind,
        resource: String,
    },
    NewResource {
        agent: String,
        /// The group that is proposed; empty: none.
        group: String,
    },
    /// Without an id, a new one.
    Operation {
        resource: String,
        id: Option<String>,
    },
}

impl FormSubject {
    pub(super) fn title(&self) -> String {
        match self {
            Self::Existing(key) => format!("edit {}", key.title()),
            Self::New { kind, .. } if kind.is_constraint() => format!("add {kind} constraint"),
            Self::New { kind: ConfigKind::FenceLevel, .. } => "add fencing level".to_owned(),
            Self::New { kind, .. } => format!("add {kind}"),
            Self::NewResource { agent, .. } => format!("add {agent}"),
            Self::Operation { resource, id: Some(_) } => format!("edit operation of {resource}"),
            Self::Operation { id: None, .. } => "add operation".to_owned(),
        }
    }

    /// The error says why there is no form.
    pub(super) fn fill(&self, sheet: &mut FormSheet<'_>) -> Result<(), String> {
        match self {
            Self::Existing(key) => return existing(key, sheet),
            Self::Operation { resource, id } => return resources::operation(resource, id.as_deref(), sheet),
            Self::NewResource { agent, group } => resources::create(agent, group, sheet),
            Self::New { kind: ConfigKind::Group, resource } => resources::new_group(resource, sheet),
            Self::New { kind: ConfigKind::Clone, resource } => resources::new_clone(resource, sheet),
            Self::New { kind: ConfigKind::FenceLevel, .. } => constraints::level(None, sheet),
            Self::New { kind, resource } => constraints::create(*kind, resource, sheet),
        }
        Ok(())
    }
}

fn existing(key: &EntryKey, sheet: &mut FormSheet<'_>) -> Result<(), String> {
    let entry = sheet.listing.entry(key);
    match key.kind {
        ConfigKind::Properties => settings::properties(key, sheet),
        ConfigKind::ResourceDefaults | ConfigKind::OperationDefaults => settings::defaults(key, sheet),
        ConfigKind::Node => settings::node(key, sheet),
        ConfigKind::Location | ConfigKind::Colocation | ConfigKind::Order => {
            return constraints::replace(key.kind, sheet.element(&key.id)?, sheet);
        }
        ConfigKind::FenceLevel => constraints::level(Some(sheet.element(&key.id)?), sheet),
        kind if kind.is_resource() => resources::update(entry.ok_or_else(|| gone(&key.id))?, sheet),
        _ => return Err(unsupported(key)),
    }
    Ok(())
}

fn gone(id: &str) -> String {
    format!("{id} is not in the configuration")
}

pub(super) fn unsupported(key: &EntryKey) -> String {
    format!("hatui cannot change {}: use pcs or crmsh", key.title())
}
