//! The state while commands are applied, and what all kinds of changes need of it.

use std::collections::BTreeSet;
use std::rc::Rc;

use super::dependencies::OrderingCommands;
use super::scope::SetAside;
use super::values::{Schema, is_id};
use super::{Checked, ConfigEdit, EditCommand, EditError, EditedCib};
use crate::model::tools::cib::{CibBranch, CibDocument, CibElement, CibRevision};
use crate::model::tools::known_agents::KnownAgent;
use crate::model::tools::pacemaker::agents::Agents;
use crate::model::{Fix, ResourceId, fix, shell};
use crate::situation::remark::{Remark, RemarkKind, RemarkLevel, RemarkMessage, no_such};

pub(super) struct Editor<'a> {
    /// What the present change needs. It is shared, so that a step can read one revision while it makes the next.
    document: Rc<CibDocument>,
    pub(super) set_aside: SetAside,
    pub(super) ordering: OrderingCommands<'a>,
    pub(super) agents: &'a Agents,
    pub(super) schema: Schema,
    is_forced: bool,
    /// The line of the present command in its file.
    line: Option<usize>,
    /// The ids of the new elements that are not in the document yet.
    reserved: BTreeSet<String>,
    remarks: Vec<Remark>,
    /// Those of the commands so far.
    refusals: Vec<Remark>,
    pub(super) configured: BTreeSet<String>,
}

/// A refusal after which the command cannot continue.
pub(super) fn refusal(message: impl Into<RemarkMessage>, fix: impl Into<Fix>) -> EditError {
    EditError::Refused(vec![Remark::new(RemarkLevel::Refuse, message).help(fix)])
}

pub(super) fn see_config() -> Fix {
    fix!["see `", shell!["config"], "`"]
}

impl<'a> Editor<'a> {
    pub(super) fn new(document: &CibDocument, agents: &'a Agents) -> Self {
        Self {
            document: Rc::new(document.clone()),
            set_aside: SetAside::all_of(document),
            ordering: OrderingCommands::default(),
            agents,
            schema: Schema::of(document),
            is_forced: false,
            line: None,
            reserved: BTreeSet::new(),
            remarks: Vec::new(),
            refusals: Vec::new(),
            configured: BTreeSet::new(),
        }
    }

    /// Applies one command. An objection does not end the work, so that one answer has those of all commands.
    pub(super) fn run(&mut self, command: &'a EditCommand) -> Checked {
        (self.is_forced, self.line) = (command.forced, command.line);
        let result = command.edits.iter().try_for_each(|edit| self.apply_in_scope(edit, command));
        match result {
            Err(EditError::Refused(reasons)) => {
                self.remarks.extend(reasons);
                self.collect_refusals(command);
                self.require_no_refusal()
            }
            other => other.inspect(|()| self.collect_refusals(command)),
        }
    }

    fn collect_refusals(&mut self, command: &EditCommand) {
        let reasons = self.remarks.extract_if(.., |remark| remark.level == RemarkLevel::Refuse);
        self.refusals.extend(reasons.map(|reason| with_line(reason, command.line)));
    }

    fn require_no_refusal(&mut self) -> Checked {
        if self.refusals.is_empty() { Ok(()) } else { Err(EditError::Refused(core::mem::take(&mut self.refusals))) }
    }

    fn apply_in_scope(&mut self, edit: &ConfigEdit, command: &'a EditCommand) -> Checked {
        let needed = Rc::new(self.set_aside.take_for(edit, self.agents));
        let earlier_remarks = self.remarks.len();
        self.document = Rc::clone(&needed);
        let mut result = self.apply(edit);
        // The refusal of a name suggests a similar one, which can be anywhere.
        if matches!(result, Err(EditError::Refused(_))) {
            self.remarks.truncate(earlier_remarks);
            self.reserved.clear();
            self.set_aside.put_back(&needed);
            self.document = Rc::new(self.set_aside.take_all());
            result = self.apply(edit);
        }
        self.ordering.add(edit, command, &self.document);
        self.set_aside.put_back(&self.document);
        result
    }

    fn apply(&mut self, edit: &ConfigEdit) -> Checked {
        match edit {
            ConfigEdit::Set { target, values } => self.set(target, values),
            ConfigEdit::Enable { resource } => self.enable(resource),
            ConfigEdit::Operation { resource, change, operation } => {
                self.change_operation(resource, *change, operation)
            }
            ConfigEdit::Create(resource) => self.create(resource),
            ConfigEdit::Delete { scope, ids } => self.delete(*scope, ids),
            ConfigEdit::Group { group, members, position } => self.group(group, members, position),
            ConfigEdit::Ungroup { group, members } => self.ungroup(group, members),
            ConfigEdit::Clone { resource, id, meta } => self.make_clone(resource, id.as_deref(), meta),
            ConfigEdit::Unclone { resource } => self.unclone(resource),
            ConfigEdit::Constrain(constraint) => self.constrain(constraint),
            ConfigEdit::DeleteColocation { resource, with } => self.delete_colocation(resource, with),
            ConfigEdit::DeleteOrders { resources } => self.delete_orders(resources),
            ConfigEdit::AddLevel { index, target, devices } => self.add_level(*index, target, devices),
            ConfigEdit::DeleteLevels { index, target, devices } => self.delete_levels(*index, target.as_ref(), devices),
            ConfigEdit::AddTopology(targets) => self.add_topology(targets),
            ConfigEdit::ListingOf { .. } => Ok(()),
            ConfigEdit::SkipMaintenance { text } => {
                let message = RemarkMessage { kind: RemarkKind::SkippedMaintenance, text: text.clone() };
                let fix = Fix::advice("run these two lines apart from the others");
                self.remark(Remark::new(RemarkLevel::Warn, message).help(fix));
                Ok(())
            }
            ConfigEdit::PassOver { text, fix } => {
                match fix {
                    Some(fix) => self.warn(text.clone(), Fix::advice(*fix)),
                    None => self.note(text.clone()),
                }
                Ok(())
            }
        }
    }

    pub(super) fn finish(mut self, old: &CibDocument) -> Checked<EditedCib> {
        self.document = Rc::new(self.set_aside.take_all());
        for (message, command) in self.ordering.new_cycles(old, &self.document) {
            self.is_forced = command.forced;
            self.object(message, Fix::advice("delete one of these orders first"));
            self.collect_refusals(command);
        }
        self.require_no_refusal()?;

        let document = Rc::unwrap_or_clone(self.document);
        let remaining = self.configured.iter().filter(|id| document.root().lookup("primitive", id).is_some());
        let configured = remaining.map(|id| ResourceId::new(id)).collect();
        Ok(EditedCib { document, notes: self.remarks, deleted: Vec::new(), configured })
    }

    pub(super) fn document(&self) -> Rc<CibDocument> {
        Rc::clone(&self.document)
    }

    /// `revision` names elements of the present [document](Self::document).
    pub(super) fn commit(&mut self, revision: CibRevision) {
        if !revision.is_empty() {
            self.document = Rc::new(revision.apply(&self.document));
        }
        self.reserved.clear();
    }

    /// Adds elements at the end of a section, and the section if it is missing.
    pub(super) fn append_to(&mut self, section: &str, elements: impl IntoIterator<Item = CibBranch>) {
        let document = self.document();
        self.commit(match document.root().section(section) {
            Some(section) => CibRevision::default().append(section, elements),
            None => CibRevision::default()
                .append(document.configuration(), [CibBranch::named(section).with_children(elements)]),
        });
    }

    pub(super) fn note(&mut self, message: String) {
        self.remark(Remark::new(RemarkLevel::Note, message));
    }

    pub(super) fn warn(&mut self, message: String, fix: impl Into<Fix>) {
        self.remark(Remark::new(RemarkLevel::Warn, message).help(fix));
    }

    /// Refuses something that Pacemaker would accept. With `--force` it is a warning.
    pub(super) fn object(&mut self, message: impl Into<RemarkMessage>, fix: impl Into<Fix>) {
        let fix: Fix = fix.into();
        if self.is_forced {
            self.warn(message.into().text, fix);
        } else {
            let place = self.line.map_or_default(|line| format!(" to line {line}"));
            self.remark(Remark::new(RemarkLevel::Refuse, message).help(fix![fix, format!(", or add --force{place}")]));
        }
    }

    /// Runs a check as with `--force`, and returns its objections. A refusal is about what was typed, and ends the check.
    pub(super) fn objections(&mut self, check: impl FnOnce(&mut Self) -> Checked) -> Vec<Remark> {
        self.is_forced = true;
        let _ = check(self);
        let remarks = core::mem::take(&mut self.remarks);
        remarks.into_iter().filter(|remark| remark.level == RemarkLevel::Warn).collect()
    }

    pub(super) fn remarks(&self) -> &[Remark] {
        &self.remarks
    }

    fn remark(&mut self, remark: Remark) {
        if !self.remarks.contains(&remark) {
            self.remarks.push(remark);
        }
    }

    /// The id that the operator has chosen for a new element.
    pub(super) fn chosen_id(&mut self, id: &str) -> Checked<String> {
        if !is_id(id) {
            return Err(refusal(
                format!("invalid id: {id}"),
                Fix::advice("begin with a letter, and use letters, digits and - _ ."),
            ));
        }
        if !self.reserve(id) {
            return Err(refusal(format!("id already in use: {id}"), Fix::advice("choose another id")));
        }
        Ok(id.to_owned())
    }

    /// An unused id that is `base` or begins with it.
    pub(super) fn free_id(&mut self, base: &str) -> String {
        let base: String = base.chars().filter(|c| c.is_ascii_alphanumeric() || "-_.".contains(*c)).collect();
        let base = if is_id(&base) { base } else { format!("_{base}") };
        let mut id = base.clone();
        let mut number = 0;
        while !self.reserve(&id) {
            number += 1;
            id = format!("{base}-{number}");
        }
        id
    }

    pub(super) fn id_or(&mut self, chosen: Option<&str>, base: &str) -> Checked<String> {
        match chosen {
            Some(id) => self.chosen_id(id),
            None => Ok(self.free_id(base)),
        }
    }

    fn reserve(&mut self, id: &str) -> bool {
        self.document.configuration().find(id).is_none()
            && !self.set_aside.has_id(id)
            && self.reserved.insert(id.to_owned())
    }

    pub(super) fn check_node(&mut self, name: &str) {
        let document = self.document();
        let nodes = node_names(&document);
        if !nodes.contains(name) {
            self.object(no_such("node", name, nodes), see_config());
        }
    }
}

/// In a file, an unknown name is a refusal like any other, and no mistake of the command line.
fn with_line(remark: Remark, line: Option<usize>) -> Remark {
    match line {
        Some(line) => Remark { kind: RemarkKind::General, text: format!("line {line}: {}", remark.text), ..remark },
        None => remark,
    }
}

/// The element with this id among those that `is_candidate` accepts. `kind` names them in the refusal.
pub(super) fn find<'c>(
    document: &'c CibDocument,
    kind: &str,
    id: &str,
    is_candidate: impl Fn(CibElement<'c>) -> bool,
) -> Checked<CibElement<'c>> {
    let candidates: Vec<_> = document.configuration().tree().filter(|element| is_candidate(*element)).collect();
    candidates.iter().copied().find(|element| element.id() == id).ok_or_else(|| {
        let message = match document.configuration().find(id).filter(|other| other.is_resource()) {
            Some(other) => format!("{id} is a {}, not a {kind}", other.name()).into(),
            None => no_such(kind, id, candidates.iter().map(|element| element.id())),
        };
        refusal(message, see_config())
    })
}

pub(super) fn find_resource<'c>(document: &'c CibDocument, id: &str) -> Checked<CibElement<'c>> {
    find(document, "resource", id, CibElement::is_resource)
}

/// A primitive, or a template of primitives.
pub(super) fn find_with_agent<'c>(document: &'c CibDocument, id: &str) -> Checked<CibElement<'c>> {
    let found = document.root().lookup("template", id).map_or_else(|| find_resource(document, id), Ok)?;
    if matches!(found.name(), "primitive" | "template") {
        return Ok(found);
    }
    let members = found.all("primitive").into_iter().map(CibElement::id).collect::<Vec<_>>().join(", ");
    Err(refusal(
        format!("{id} is a {}, and has no agent", found.name()),
        Fix::advice(format!("name a resource in it: {members}")),
    ))
}

pub(super) fn is_clone(element: CibElement<'_>) -> bool {
    matches!(element.name(), "clone" | "master")
}

/// The names of the cluster nodes, remote nodes and guest nodes.
pub(crate) fn node_names(document: &CibDocument) -> BTreeSet<&str> {
    let members = document.root().in_section("nodes", "node").map(|node| node.get("uname"));
    members.chain(remote_nodes(document)).collect()
}

pub(super) fn remote_nodes(document: &CibDocument) -> impl Iterator<Item = &str> {
    document.configuration().all("primitive").into_iter().filter_map(remote_node_of)
}

pub(super) fn remote_node_of(primitive: CibElement<'_>) -> Option<&str> {
    let is_connection = primitive.original_agent() == Some(KnownAgent::Remote);
    if is_connection { Some(primitive.id()) } else { primitive.meta("remote-node") }
}
