//! The entries of a configuration.

use super::conditions::{HIDDEN, spaced};
use super::sentences::{self, ElementSummary, members, sets};
use super::values::values;
use super::{ConfigEntry, ConfigHeading, ConfigKind, EntryKey, RuleScope};
use crate::model::tools::cib::CibElement;
use crate::model::values::text::Text;

/// The elements that only contain entries.
const CONTAINERS: [&str; 8] =
    ["configuration", "resources", "constraints", "nodes", "fencing-topology", "tags", "alerts", "acls"];

/// The entries of the element `configuration`, or of one section. They are ordered by heading, and each precedes its members.
pub fn entries(top: CibElement<'_>, scope: &RuleScope) -> Vec<ConfigEntry> {
    let mut all = Vec::new();
    collect(top, None, scope, &mut all);
    all.sort_by_key(|entry| entry.heading);
    all
}

/// `outer` is the index in `all` of the entry around the element.
fn collect(element: CibElement<'_>, outer: Option<usize>, scope: &RuleScope, all: &mut Vec<ConfigEntry>) {
    if CONTAINERS.contains(&element.name()) {
        element.children().for_each(|child| collect(child, None, scope, all));
        return;
    }
    let outer = outer.and_then(|index| all.get(index));
    let key = key_of(element);
    let sentence = summary(element, key.kind);
    let entry = ConfigEntry {
        heading: outer.map_or_else(|| heading_of(element, key.kind), |outer| outer.heading),
        parent: outer.map(|outer| outer.key.clone()),
        depth: outer.map_or(0, |outer| outer.depth + 1),
        values: values(element, key.kind, sentence.worded, scope),
        force: scope.force_of_location(element),
        agent: matches!(element.name(), "primitive" | "template").then(|| element.agent_name().into()),
        attributes: element.attributes().map(|(name, value)| (Text::new(name), Text::new(value))).collect(),
        summary: sentence.text.into(),
        references: references(element, key.kind).into_iter().map(Text::new).collect(),
        key,
    };
    let index = all.len();
    all.push(entry);
    element.children().filter(|child| is_member(*child)).for_each(|member| collect(member, Some(index), scope, all));
}

/// Whether an element within an entry is an entry itself.
pub(super) fn is_member(element: CibElement<'_>) -> bool {
    element.is_resource() || element.name() == "recipient"
}

pub(super) fn key_of(element: CibElement<'_>) -> EntryKey {
    let id = element.attribute("uname").or_else(|| element.attribute("id")).unwrap_or(element.name());
    EntryKey { kind: kind_of(element), id: Text::new(id) }
}

fn kind_of(element: CibElement<'_>) -> ConfigKind {
    match element.name() {
        "primitive" if element.is_fence_device() => ConfigKind::FenceDevice,
        "primitive" => ConfigKind::Primitive,
        "group" => ConfigKind::Group,
        "clone" | "master" => ConfigKind::Clone,
        "bundle" => ConfigKind::Bundle,
        "template" => ConfigKind::Template,
        "fencing-level" => ConfigKind::FenceLevel,
        "rsc_location" => ConfigKind::Location,
        "rsc_colocation" => ConfigKind::Colocation,
        "rsc_order" => ConfigKind::Order,
        "rsc_ticket" => ConfigKind::Ticket,
        "crm_config" => ConfigKind::Properties,
        "rsc_defaults" => ConfigKind::ResourceDefaults,
        "op_defaults" => ConfigKind::OperationDefaults,
        "node" => ConfigKind::Node,
        "tag" => ConfigKind::Tag,
        "alert" => ConfigKind::Alert,
        "recipient" => ConfigKind::Recipient,
        "acl_role" => ConfigKind::AclRole,
        "acl_target" | "acl_user" => ConfigKind::AclUser,
        "acl_group" => ConfigKind::AclGroup,
        _ => ConfigKind::Other,
    }
}

fn heading_of(element: CibElement<'_>, kind: ConfigKind) -> ConfigHeading {
    match kind {
        ConfigKind::FenceDevice | ConfigKind::FenceLevel => ConfigHeading::Fencing,
        ConfigKind::Group | ConfigKind::Clone if has_only_fence_devices(element) => ConfigHeading::Fencing,
        ConfigKind::Primitive | ConfigKind::Group | ConfigKind::Clone | ConfigKind::Bundle => ConfigHeading::Resources,
        ConfigKind::Template => ConfigHeading::Templates,
        ConfigKind::Location | ConfigKind::Colocation | ConfigKind::Order | ConfigKind::Ticket => {
            ConfigHeading::Constraints
        }
        ConfigKind::Properties => ConfigHeading::Properties,
        ConfigKind::ResourceDefaults | ConfigKind::OperationDefaults => ConfigHeading::Defaults,
        ConfigKind::Node => ConfigHeading::Nodes,
        ConfigKind::Tag => ConfigHeading::Tags,
        ConfigKind::Alert | ConfigKind::Recipient => ConfigHeading::Alerts,
        ConfigKind::AclRole | ConfigKind::AclUser | ConfigKind::AclGroup => ConfigHeading::Acls,
        ConfigKind::Other => ConfigHeading::Other,
    }
}

fn has_only_fence_devices(resource: CibElement<'_>) -> bool {
    let primitives = resource.all("primitive");
    !primitives.is_empty() && primitives.into_iter().all(CibElement::is_fence_device)
}

fn summary(element: CibElement<'_>, kind: ConfigKind) -> ElementSummary {
    match kind {
        ConfigKind::Primitive | ConfigKind::FenceDevice | ConfigKind::Template => {
            let template = element.attribute("template").map_or_default(|id| format!("from template {id}"));
            ElementSummary {
                text: spaced([element.agent_name(), template]),
                worded: &["class", "provider", "type", "template"],
            }
        }
        ConfigKind::Group | ConfigKind::Clone | ConfigKind::Bundle => {
            let inner: Vec<&str> = element.children().filter(|child| child.is_resource()).map(CibElement::id).collect();
            let promotable = if element.is_promotable() { "(promotable)" } else { "" };
            ElementSummary { text: spaced([inner.join(", ").as_str(), promotable]), worded: &[] }
        }
        ConfigKind::Location => sentences::location(element),
        ConfigKind::Colocation => sentences::colocation(element),
        ConfigKind::Order => sentences::order(element),
        ConfigKind::Ticket => sentences::ticket(element),
        ConfigKind::FenceLevel => sentences::fence_level(element),
        ConfigKind::Node => {
            let node_type = element.attribute("type").map_or_default(|name| format!(", {name}"));
            ElementSummary { text: format!("id {}{node_type}", element.id()), worded: &["uname", "type"] }
        }
        ConfigKind::Tag => ElementSummary { text: members(element).join(", "), worded: &["obj_ref"] },
        ConfigKind::Alert => ElementSummary { text: format!("runs {}", element.get("path")), worded: &["path"] },
        ConfigKind::Recipient => {
            ElementSummary { text: element.attribute("value").unwrap_or(HIDDEN).to_owned(), worded: &["value"] }
        }
        ConfigKind::AclUser | ConfigKind::AclGroup => {
            let roles = references(element, kind).join(", ");
            let text = if roles.is_empty() { "no role".to_owned() } else { format!("has role {roles}") };
            ElementSummary { text, worded: &["role", "role_ref"] }
        }
        ConfigKind::Other if !element.id().is_empty() => {
            ElementSummary { text: element.name().to_owned(), worded: &[] }
        }
        _ => ElementSummary { text: String::new(), worded: &[] },
    }
}

fn references(element: CibElement<'_>, kind: ConfigKind) -> Vec<&str> {
    let direct = ["rsc", "with-rsc", "first", "then", "node", "target", "template"];
    let mut named: Vec<&str> = direct.into_iter().filter_map(|name| element.attribute(name)).collect();
    match kind {
        ConfigKind::Tag => named.extend(members(element)),
        ConfigKind::FenceLevel => named.extend(element.get("devices").split(',')),
        ConfigKind::AclRole => named.extend(element.children().filter_map(|right| right.attribute("reference"))),
        ConfigKind::AclUser | ConfigKind::AclGroup => {
            named.extend(element.each("role").chain(element.each("role_ref")).map(CibElement::id));
        }
        _ => named.extend(sets(element).into_iter().flat_map(members)),
    }
    named
}
