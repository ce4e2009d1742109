//! A restore: the present configuration with parts of a backup. From there on it is a change like any other.
//!
//! The backup's parts replace the present ones. `kept.rs` then puts back what is state and no configuration.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::kept::{self, KeptState, NAMED_STATES};
use super::record::is_same_cluster;
use super::transplant::{counterpart, is_equal, plant};
use crate::edit::apply::{self, ConfigEdit, EditCommand, EditError, EditedCib, dangling_entries, is_constraint};
use crate::model::tools::cib::{CibBranch, CibDocument, CibElement, CibRevision, SECTIONS};
use crate::model::tools::pacemaker::agents::{AgentFailure, AgentQuestion, Agents};
use crate::model::units::joined;
use crate::model::{Fix, ResourceId, Text, fix, shell};
use crate::situation::operands::list;
use crate::situation::remark::{Consequence, Remark, RemarkLevel, RemarkMessage, no_such};

/// The names of `hatui config` for the sections, except for that of the nodes.
const NAMED_SECTIONS: [(&str, &[&str]); 8] = [
    ("resources", &["resources"]),
    ("constraints", &["constraints"]),
    ("fencing", &["fencing-topology"]),
    ("properties", &["crm_config"]),
    ("defaults", &["rsc_defaults", "op_defaults"]),
    ("tags", &["tags"]),
    ("alerts", &["alerts"]),
    ("acls", &["acls"]),
];

/// The sections that each CIB has.
const REQUIRED_SECTIONS: [&str; 4] = ["crm_config", "nodes", "resources", "constraints"];

const NODES: &str = "nodes";
const ALL: &str = "all";

#[derive(Debug, Clone)]
pub struct RestoreRequest {
    pub(crate) title: String,
    pub path: String,
    pub(crate) scope: RestoreScope,
    /// `None`: the file is not read yet.
    pub(crate) backup: Option<Arc<CibDocument>>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum RestoreScope {
    /// `config restore`: these parts become those of the file. Without a name, all do.
    Parts(Vec<String>),
    /// `configure load update`: each entry of the file is written, and the others stay.
    Update,
    /// `configure load update` with a file of commands: the backup is the configuration that they give.
    Commands,
}

/// A restore in progress.
struct Restore<'a> {
    present: &'a CibDocument,
    backup: &'a CibDocument,
    result: CibDocument,
    named_states: Vec<KeptState>,
}

fn refusal(message: impl Into<RemarkMessage>, fix: impl Into<Fix>) -> EditError {
    EditError::Refused(vec![Remark::new(RemarkLevel::Refuse, message).help(fix)])
}

/// The configuration after a restore. It is refused if the backup differs only in what is kept.
pub(super) fn restored(
    scope: &RestoreScope,
    backup: &CibDocument,
    present: &CibDocument,
    agents: &Agents,
) -> Result<EditedCib, EditError> {
    // Only their metadata shows which parameters the preview must hide.
    require_metadata(backup.unfamiliar_agents(), agents)?;
    let mut backup = backup.clone();
    backup.hide_private_parameters(agents);
    let (backup, masked) = with_present_secrets(&backup, present);

    let mut restore = Restore { present, backup: &backup, result: present.clone(), named_states: Vec::new() };
    match scope {
        RestoreScope::Update => restore.update(),
        RestoreScope::Commands => restore.replace_all()?,
        RestoreScope::Parts(names) if names.is_empty() => restore.replace_all()?,
        RestoreScope::Parts(names) => names.iter().try_for_each(|name| restore.part(name))?,
    }
    restore.remove_empty_containers();
    let mut notes = Vec::from_iter(other_cluster(&backup, present));
    let document = kept::with_present_state(&restore.result, present, &backup, &restore.named_states, agents)?;
    require_consistent(&document, present, &backup)?;
    require_unmasked(&document, present)?;

    if let Some(kept) = kept::note(&document, &backup, scope) {
        if is_equal(present.configuration(), document.configuration()) {
            let message = joined([kept.text].into_iter().chain(kept.fix.map(|fix| fix.to_string())), "; ");
            return Err(EditError::Refused(vec![Remark::needless(&message)]));
        }
        notes.push(kept);
    }
    notes.extend(lost_secrets(&document, present));
    if !masked.is_empty() {
        let message = format!("the file has masks in place of secrets, which keep their values: {}", list(&masked));
        notes.push(Remark::new(RemarkLevel::Note, message));
    }
    notes.extend(missing_agents(&document, present, agents)?);
    let configured = reconfigured(&document, present);
    Ok(apply::completed(EditedCib { document, notes, deleted: Vec::new(), configured }, present, agents))
}

impl Restore<'_> {
    /// An id comes before a word with the same spelling, as in `hatui config`.
    fn part(&mut self, name: &str) -> Result<(), EditError> {
        let backup = self.backup;
        if let Some(entry) = entries(backup).find(|entry| entry.id() == name) {
            self.entry_with_its_rules(entry);
        } else if let Some(node) = nodes(backup).find(|node| node.get("uname") == name) {
            self.node(node)?;
        } else if let Some((_, state)) = NAMED_STATES.iter().find(|(word, _)| *word == name) {
            self.named_states.push(*state);
        } else if let Some((_, sections)) = NAMED_SECTIONS.iter().find(|(word, _)| *word == name) {
            sections.iter().try_for_each(|section| self.replace_section(section))?;
            let devices = backup.root().resources().filter(|one| name == "fencing" && one.is_fence_device());
            devices.for_each(|device| self.entry_with_its_rules(device));
        } else if name == NODES {
            let present = self.present;
            nodes(backup).filter(|node| counterpart(present, *node).is_some()).try_for_each(|node| self.node(node))?;
        } else if name == ALL {
            self.replace_all()?;
        } else {
            let words = NAMED_SECTIONS.iter().map(|(word, _)| *word).chain(NAMED_STATES.map(|(word, _)| word));
            let words: Vec<_> = words.chain([NODES, ALL]).collect();
            let known = entries(backup).map(CibElement::id).chain(nodes(backup).map(|node| node.get("uname")));
            let message = no_such("part in the file", name, known.chain(words.iter().copied()));
            return Err(refusal(
                message,
                Fix::advice(format!("name an id or a node of the file, or: {}", words.join(", "))),
            ));
        }
        Ok(())
    }

    fn replace_all(&mut self) -> Result<(), EditError> {
        SECTIONS.iter().filter(|name| **name != NODES).try_for_each(|name| self.replace_section(name))
    }

    fn replace_section(&mut self, name: &str) -> Result<(), EditError> {
        let revision = CibRevision::default();
        let revision = match (self.result.root().section(name), self.backup.root().section(name)) {
            (_, None) if REQUIRED_SECTIONS.contains(&name) => {
                let fix = "use a whole backup, or `configure load update`, which deletes nothing";
                return Err(refusal(format!("the file has no section {name}"), Fix::advice(fix)));
            }
            (Some(own), saved) => revision.replace(own, saved.map(CibBranch::of)),
            (None, saved) => revision.append(self.result.configuration(), saved.map(CibBranch::of)),
        };
        self.result = revision.apply(&self.result);
        Ok(())
    }

    /// The attributes and the utilization of a node. The list of the nodes is that of Corosync, and stays.
    fn node(&mut self, saved: CibElement<'_>) -> Result<(), EditError> {
        let own = counterpart(&self.result, saved).ok_or_else(|| {
            refusal(
                format!("{} is no node of this cluster", Text::new(saved.get("uname"))),
                fix!["see `", shell!["config", "nodes"], "`"],
            )
        })?;
        let node = CibBranch::without_content(own).with_children(saved.children().map(CibBranch::of));
        self.result = CibRevision::default().replace(own, [node]).apply(&self.result);
        Ok(())
    }

    /// A resource must not come back without its constraints, nor a fence device without its levels.
    fn entry_with_its_rules(&mut self, saved: CibElement<'_>) {
        // A member needs its group or clone.
        let is_missing = |outer: &CibElement<'_>| counterpart(&self.result, *outer).is_none();
        let saved = saved.outwards().skip(1).take_while(is_missing).last().unwrap_or(saved);
        self.entry(saved);

        let ids: BTreeSet<_> = saved.resources().map(CibElement::id).collect();
        let rules = entries(self.backup).filter(|entry| is_constraint(*entry) || entry.name() == "fencing-level");
        for rule in rules.filter(|rule| named_resources(*rule).any(|id| ids.contains(id))) {
            self.entry(rule);
        }
    }

    /// Puts an entry into the place that it has in the backup. Its members leave the places that they have now.
    fn entry(&mut self, saved: CibElement<'_>) {
        let result = &self.result;
        let parent = saved.parent().and_then(|parent| counterpart(result, parent));
        let in_place =
            counterpart(result, saved).filter(|own| own.parent().zip(parent).is_some_and(|(a, b)| a.is_same(b)));
        if in_place.is_some_and(|own| is_equal(own, saved)) {
            return;
        }

        let moved = saved.resources().filter_map(|member| result.root().lookup(member.name(), member.id()));
        let revision = CibRevision::default().remove(moved);
        self.result = if let Some(own) = in_place {
            revision.replace(own, [CibBranch::of(saved)]).apply(result)
        } else {
            let freed = revision.apply(result);
            plant(&freed, saved).unwrap_or(freed)
        };
    }

    /// As in crmsh, nothing is deleted: a resource that its group lacks in the file leaves the group, and later settings stay.
    fn update(&mut self) {
        let sections = self.backup.configuration().children().filter(|section| section.name() != NODES);
        sections.flat_map(CibElement::children).for_each(|entry| self.entry(entry));

        let result = &self.result;
        let primitives = self.present.root().resources().filter(|resource| resource.name() == "primitive");
        let left = primitives.filter(|primitive| counterpart(result, *primitive).is_none()).map(CibBranch::of);
        if let Some(resources) = result.root().section("resources") {
            self.result = CibRevision::default().append(resources, left).apply(result);
        }

        for name in ["crm_config", "rsc_defaults", "op_defaults"] {
            for pair in self.present.root().section(name).into_iter().flat_map(|section| section.all("nvpair")) {
                let set = pair.parent().and_then(|set| counterpart(&self.result, set));
                if set.is_some_and(|set| set.children().all(|other| other.get("name") != pair.get("name")))
                    && let Some(planted) = plant(&self.result, pair)
                {
                    self.result = planted;
                }
            }
        }
    }

    /// Removes the groups and clones whose members have all moved back to their places in the backup.
    fn remove_empty_containers(&mut self) {
        let has_primitive = |outer: CibElement<'_>| outer.resources().any(|inner| inner.name() == "primitive");
        let emptied = self.result.root().resources().filter(|outer| {
            !has_primitive(*outer)
                && outer.name() != "bundle"
                && counterpart(self.present, *outer).is_some_and(has_primitive)
        });
        self.result = CibRevision::default().remove(emptied).apply(&self.result);
    }
}

/// What can be named by its id: the entries of the sections, and the members of groups and clones.
fn entries(document: &CibDocument) -> impl Iterator<Item = CibElement<'_>> {
    let sections = document.configuration().children().filter(|section| section.name() != NODES);
    let members = document.root().resources().filter(|resource| resource.outwards().nth(1).is_some());
    sections.flat_map(CibElement::children).chain(members)
}

fn nodes(document: &CibDocument) -> impl Iterator<Item = CibElement<'_>> {
    document.root().in_section(NODES, "node")
}

/// The ids that a constraint or a fencing level refers to.
fn named_resources(rule: CibElement<'_>) -> impl Iterator<Item = &str> {
    let direct = apply::RESOURCE_ATTRIBUTES.into_iter().map(move |name| rule.get(name));
    direct.chain(rule.get("devices").split(',')).chain(rule.all("resource_ref").into_iter().map(CibElement::id))
}

/// Replaces masked values, as a report has them, by the present ones; and names those.
fn with_present_secrets(backup: &CibDocument, present: &CibDocument) -> (CibDocument, Vec<Text>) {
    let mut revision = CibRevision::default();
    let mut masked = Vec::new();
    for saved in backup.configuration().tree().filter(|element| element.has_withheld_value()) {
        if let Some(own) = counterpart(present, saved).filter(|own| own.get("name") == saved.get("name")) {
            revision = revision.replace(saved, [CibBranch::of(saved).with_withheld_values_of(own)]);
            masked.push(Text::new(saved.id()));
        }
    }
    (revision.apply(backup), masked)
}

fn require_unmasked(result: &CibDocument, present: &CibDocument) -> Result<(), EditError> {
    let mut masked = result.configuration().tree().filter(|element| element.has_withheld_value());
    let new = masked.find(|element| !counterpart(present, *element).is_some_and(|own| is_equal(own, *element)));
    new.map_or(Ok(()), |element| {
        let message = format!("the file has a mask in place of the secret {}", Text::new(element.id()));
        Err(refusal(message, Fix::advice("write the real value into the file, or restore other parts")))
    })
}

fn other_cluster(backup: &CibDocument, present: &CibDocument) -> Option<Remark> {
    if is_same_cluster(backup, present) {
        return None;
    }
    let name = Text::new(backup.root().option("cluster-name").unwrap_or("unnamed"));
    let members: Vec<_> = nodes(backup).map(|node| Text::new(node.get("uname"))).collect();
    let members = if members.is_empty() { "no nodes".to_owned() } else { list(&members) };
    Some(from_other_cluster(name, &members))
}

pub(super) fn listing_of_other_cluster(commands: &[EditCommand], present: &CibDocument) -> Option<Remark> {
    commands.iter().flat_map(|command| &command.edits).find_map(|edit| match edit {
        ConfigEdit::ListingOf { cluster } if Some(cluster.as_str()) != present.root().option("cluster-name") => {
            Some(from_other_cluster(Text::new(cluster), "by its cluster-name"))
        }
        _ => None,
    })
}

fn from_other_cluster(name: Text, detail: &str) -> Remark {
    let message = format!("the file is from another cluster: {name} ({detail})");
    let fix = "check its addresses, devices and node names: its fence devices can power off the nodes of that cluster";
    Remark::of_consequence(Consequence::OtherCluster(name), message).help(Fix::advice(fix))
}

/// The operator has not named these secrets, and hatui stores none for an undo.
fn lost_secrets(result: &CibDocument, present: &CibDocument) -> Option<Remark> {
    let secrets = present.configuration().tree().filter(|own| own.has_secret_value());
    let lost = secrets.filter(|own| !counterpart(result, *own).is_some_and(|new| is_equal(*own, new)));
    let ids: Vec<_> = lost.map(|own| Text::new(own.id())).collect();
    let message = format!("replaces or deletes secrets, which an undo may ask you for: {}", list(&ids));
    (!ids.is_empty()).then(|| {
        Remark::new(RemarkLevel::Warn, message).help(fix!["save them first: ", shell!["config", "backup", "FILE"]])
    })
}

/// A part can need another one, and can have an id that something else has now.
fn require_consistent(result: &CibDocument, present: &CibDocument, backup: &CibDocument) -> Result<(), EditError> {
    if let Some(entry) = dangling_entries(present, result).first() {
        let id = Text::new(entry.id());
        let message = format!("{id} still refers to what the restore would delete");
        return Err(if KeptState::Mark.contains(*entry) {
            refusal(
                message,
                Fix::advice(format!("a restore never removes {id}: wait until it is gone, or restore other parts")),
            )
        } else {
            refusal(message, Fix::advice(format!("restore its section too, or first remove {id}")))
        });
    }
    if let Some(entry) = dangling_entries(backup, result).first() {
        let missing = named_resources(*entry).filter(|id| !id.is_empty() && result.root().find(id).is_none());
        let missing: Vec<_> = missing.map(Text::new).collect();
        let needed = if missing.is_empty() { "another part of the file".to_owned() } else { list(&missing) };
        let message = format!("{} needs {needed}, which the cluster does not have", Text::new(entry.id()));
        return Err(refusal(message, Fix::advice("name that too, or restore the whole file")));
    }

    let mut ids = BTreeSet::new();
    let definitions = result.configuration().tree().filter(|element| apply::is_definition(*element));
    match definitions.filter_map(|element| element.attribute("id")).find(|id| !ids.insert(*id)) {
        Some(id) => Err(refusal(
            format!("id already in use: {}", Text::new(id)),
            Fix::advice("restore the whole file, or delete it first"),
        )),
        None => Ok(()),
    }
}

fn require_metadata(names: impl IntoIterator<Item = String>, agents: &Agents) -> Result<(), EditError> {
    let open = names.into_iter().filter(|name| agents.metadata(name).is_none());
    let open: Vec<_> = open.map(AgentQuestion::Metadata).collect();
    if open.is_empty() { Ok(()) } else { Err(EditError::Needs(open)) }
}

/// A danger for each agent that comes into use, and that the node no longer has.
fn missing_agents(result: &CibDocument, present: &CibDocument, agents: &Agents) -> Result<Vec<Remark>, EditError> {
    let in_use = |document: &CibDocument| -> BTreeSet<String> {
        document.configuration().all("primitive").into_iter().map(CibElement::agent_name).collect()
    };
    let new = &in_use(result) - &in_use(present);
    require_metadata(new.iter().cloned(), agents)?;

    let missing = new.iter().filter(|name| agents.metadata(name) == Some(Err(&AgentFailure::NotInstalled)));
    let remarks =
        missing.map(|name| Remark::new(RemarkLevel::Raise, format!("agent not installed: {}", Text::new(name))));
    Ok(remarks.map(|remark| remark.help(Fix::advice("install it on all nodes first"))).collect())
}

/// The primitives that are new, or have other parameters.
fn reconfigured(result: &CibDocument, present: &CibDocument) -> Vec<ResourceId> {
    let parameters = |primitive: CibElement<'_>| -> BTreeSet<u64> {
        primitive.each("instance_attributes").flat_map(CibElement::children).map(CibElement::fingerprint).collect()
    };
    let primitives = result.configuration().all("primitive").into_iter();
    let changed = primitives.filter(|new| counterpart(present, *new).map(parameters) != Some(parameters(*new)));
    changed.map(|primitive| ResourceId::new(primitive.id())).collect()
}

#[cfg(test)]
mod tests;
