//! The configuration as people read it: the text of `hatui config`, of its page, and of the preview of an edit.
//!
//! An attribute or element without a wording of its own is listed as it is written, so that nothing is left out.
//!
//! | file | answers |
//! |---|---|
//! | `entries` | which entries does a configuration have? |
//! | `values` | which values does an entry have? |
//! | `force` | is a value or a rule in force, and on which nodes? |
//! | `sentences` | what does a constraint say? |
//! | `conditions` | what does a rule say? |
//! | `difference` | how do two configurations differ? |
//! | `needs` | what does a resource need, and what needs it? |

mod conditions;
mod difference;
mod entries;
mod force;
mod needs;
mod sentences;
mod values;

pub use conditions::condition;
pub use difference::{ConfigDifference, DifferenceKind, differences};
pub use entries::entries;
pub use force::{RuleScope, ValueForce};
pub use needs::{NeedDirection, NeedGraph, NeedRow, ResourceNeed};
pub use values::ConfigValue;
pub use values::ValueKind;

use std::collections::BTreeMap;

use crate::model::values::state_macros::states;
use crate::model::values::text::Text;

states! {
    /// The headings, in the order in which they are listed.
    ConfigHeading {
        Resources = "resources",
        Constraints = "constraints",
        Fencing = "fencing",
        Properties = "properties",
        Defaults = "defaults",
        Nodes = "nodes",
        Templates = "templates",
        Tags = "tags",
        Alerts = "alerts",
        Acls = "acls",
        Other = "other",
    }
}

states! {
    /// What an entry is.
    ConfigKind {
        Primitive = "resource",
        Group = "group",
        Clone = "clone",
        Bundle = "bundle",
        Template = "template",
        FenceDevice = "device",
        FenceLevel = "level",
        Location = "location",
        Colocation = "colocation",
        Order = "order",
        Ticket = "ticket",
        Properties = "cluster properties",
        ResourceDefaults = "resource defaults",
        OperationDefaults = "operation defaults",
        Node = "node",
        Tag = "tag",
        Alert = "alert",
        Recipient = "recipient",
        AclRole = "role",
        AclUser = "user",
        AclGroup = "user group",
        Other = "element",
    }
}

/// Identifies an entry. The id alone does not: a Remote node has the name of its resource.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct EntryKey {
    pub kind: ConfigKind,
    /// Of a node its name, and of the properties and defaults the name of their section.
    pub id: Text,
}

/// A resource, a constraint, a node, or another part of the configuration that has a name.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ConfigEntry {
    pub key: EntryKey,
    pub heading: ConfigHeading,
    /// The group, clone, bundle or alert around it.
    pub parent: Option<EntryKey>,
    /// The number of entries around it.
    pub depth: usize,
    /// The agent of a resource, the members of a group, the sentence of a constraint.
    pub summary: Text,
    /// The full name of the agent of a primitive or template.
    pub agent: Option<Text>,
    /// Its XML attributes that are not secret.
    pub attributes: BTreeMap<Text, Text>,
    /// Where the rules of a location constraint hold.
    pub force: Option<ValueForce>,
    pub values: Vec<ConfigValue>,
    /// The resources, tags, templates, roles and nodes that it names.
    pub references: Vec<Text>,
}

impl ConfigHeading {
    pub fn title(self) -> &'static str {
        match self {
            Self::Resources => "Resources",
            Self::Constraints => "Constraints",
            Self::Fencing => "Fencing",
            Self::Properties => "Properties",
            Self::Defaults => "Defaults",
            Self::Nodes => "Nodes",
            Self::Templates => "Templates",
            Self::Tags => "Tags",
            Self::Alerts => "Alerts",
            Self::Acls => "ACLs",
            Self::Other => "Other elements",
        }
    }
}

impl ConfigKind {
    pub fn is_resource(self) -> bool {
        matches!(self, Self::Primitive | Self::FenceDevice | Self::Group | Self::Clone | Self::Bundle)
    }

    pub fn is_constraint(self) -> bool {
        matches!(self, Self::Location | Self::Colocation | Self::Order | Self::Ticket)
    }

    /// Whether a configuration has exactly one such entry, which then needs no name.
    pub fn is_single(self) -> bool {
        matches!(self, Self::Properties | Self::ResourceDefaults | Self::OperationDefaults)
    }
}

impl EntryKey {
    /// `group web`, `cluster properties`.
    pub fn title(&self) -> String {
        if self.kind.is_single() { self.kind.word().to_owned() } else { format!("{} {}", self.kind, self.id) }
    }
}

impl ConfigEntry {
    /// The entry in one line, without its values.
    pub(crate) fn description(&self) -> String {
        if self.summary.is_empty() { self.key.title() } else { format!("{}: {}", self.key.title(), self.summary) }
    }

    /// The values that are not inherited.
    pub fn own_values(&self) -> impl Iterator<Item = &ConfigValue> {
        self.values.iter().filter(|value| value.inherited_from.is_none())
    }
}
