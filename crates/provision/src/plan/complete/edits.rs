//! The steps that edit the owner's files and CIB. `steps.sh` runs them.

use core::fmt::Write as _;

use similar::{ChangeTag, TextDiff};

use super::Completer;
use crate::completion::Part;
use crate::model::argv;
use crate::model::tools::cib::{CibElement, CibXml, SetKind};
use crate::observe::read_cib;
use crate::plan::{Level, cib};
use crate::wire::{Argv, sha256_hex};
use crate::{Input, Job, MachineId, Step};

const AMEND: &str = "amend";
const RECONFIGURE: &str = "reconfigure";

/// How the files of DRBD and Corosync, and the options of a network mount, introduce a secret.
const SECRET_SIGNS: [&str; 7] = ["shared-secret", "key:", "secret=", "pass=", "passwd=", "password=", "password2="];

/// The change of a file.
#[derive(PartialEq, Eq)]
pub struct FileEdit<'s> {
    pub path: &'s str,
    pub diff: &'s str,
}

impl Step {
    /// Whether it changes a file or the CIB of a cluster that hatui did not make.
    pub(crate) fn edits_for_owner(&self) -> bool {
        matches!(&self.job, Job::Run(argv, _) if [AMEND, RECONFIGURE].contains(&argv.program()))
    }

    pub fn asks_fence_device(&self) -> bool {
        matches!(&self.job, Job::Run(argv, _) if argv.program() == "is_powered" || argv.program().starts_with("fence_"))
    }

    pub fn file_edit(&self) -> Option<FileEdit<'_>> {
        match &self.job {
            Job::Run(argv, Input::Text(diff)) if argv.program() == AMEND => {
                Some(FileEdit { path: argv.arguments().first()?, diff })
            }
            _ => None,
        }
    }
}

impl Completer<'_, '_> {
    /// Gives a file a new text. `check`: a command that must accept it.
    pub(super) fn amend(&mut self, index: usize, path: &str, text: &str, purpose: &str, check: &[&str]) {
        let file = self.planner.machines[index].files.get(path).cloned().unwrap_or_default();
        let old = file.text.unwrap_or_default();
        let Some(diff) = unified_diff(&old, text) else {
            let what = format!("cannot {purpose} in {path}: a line that must change has a secret, or is not UTF-8");
            return self.planner.refuse(index, what, "put that on a line of its own");
        };
        if diff.is_empty() {
            return;
        }
        // An earlier step of this plan may change the file too.
        let sum = if file.sum.is_empty() { sha256_hex(&old) } else { file.sum };
        self.planner.machines.write_file(index, path, Some(text));
        let job = Job::Run(Argv::new(AMEND).args([path, &sum]).args(check.iter().copied()), Input::Text(diff));
        self.planner.step(MachineId::Node(index), format!("{purpose} in {path}"), job, 1);
    }

    /// Merges sections into the CIB, after all earlier steps and before all later ones.
    pub(super) fn reconfigure(&mut self, description: &str, sections: Vec<CibXml>) {
        let update = cib::part(sections);
        let planned = read_cib(update.as_bytes()).and_then(|update| {
            read_cib(merged(self.planned_cib(), Some(update.configuration())).into_text().as_bytes())
        });
        match planned {
            Ok(document) => self.changed_cib = Some(document),
            Err(error) => self.planner.check(Level::Refused, None, format!("cannot {description}: {error}"), ""),
        }
        let job = Job::Run(Argv::new(RECONFIGURE), Input::Text(update));
        self.planner.barrier();
        self.planner.step(self.planner.leader_place(), description, job, 5);
        self.planner.barrier();
    }

    /// Adds elements.
    pub(super) fn create(&mut self, description: &str, resources: Vec<CibXml>, constraints: Vec<CibXml>) {
        let sections =
            vec![CibXml::new("resources").children(resources), CibXml::new("constraints").children(constraints)];
        self.refuse_known_ids(description, sections.clone());
        self.reconfigure(description, sections);
    }

    /// A new element with an id of the owner's would be merged into that.
    pub(super) fn refuse_known_ids(&mut self, description: &str, elements: Vec<CibXml>) {
        if let Some(id) = cib::ids(&cib::part(elements)).iter().find(|id| self.cib.find(id).is_some()) {
            let what = format!("cannot {description}: the CIB has something else with the id {id}");
            self.planner.check(Level::Refused, None, what, format!("repair, rename or delete {id}"));
        }
    }

    /// Changes the pair that is in force for an option of the cluster.
    pub(super) fn change_option(&mut self, part: Part, name: &str, value: &str) {
        let Some(setting) = self.cib.resolve(SetKind::Options, name).usual() else { return };
        let what = format!("set {}={value}", setting.name);
        self.reconfigure(&what, vec![with_value(setting.pair, value)]);
        let old = format!("{}={}", setting.name, setting.text().unwrap_or_default());
        self.record(part, what, argv!["hatui", "property", "set", old].to_string());
    }
}

/// An element after `cibadmin --modify --allow-create`. It is only read, so a hidden value may stay hidden.
fn merged(old: CibElement<'_>, update: Option<CibElement<'_>>) -> CibXml {
    let is_same = |own: CibElement<'_>, new: CibElement<'_>| own.name() == new.name() && own.id() == new.id();
    let kept = old.attributes().filter(|(name, _)| update.is_none_or(|update| update.attribute(name).is_none()));
    let mut xml = CibXml::new(old.name());
    for (name, value) in kept.chain(update.into_iter().flat_map(CibElement::attributes)) {
        xml = xml.attribute(name, value);
    }
    let updates: Vec<CibElement<'_>> = update.into_iter().flat_map(CibElement::children).collect();
    for own in old.children() {
        xml = xml.child(merged(own, updates.iter().copied().find(|new| is_same(own, *new))));
    }
    for new in updates.into_iter().filter(|new| !old.children().any(|own| is_same(own, *new))) {
        xml = xml.child(merged(new, None));
    }
    xml
}

/// An element with only its id.
pub(super) fn outline(element: CibElement<'_>) -> CibXml {
    if element.id().is_empty() { CibXml::new(element.name()) } else { CibXml::with_id(element.name(), element.id()) }
}

/// The section that gives a pair another value. Without its name, the value would be read as a secret.
pub(super) fn with_value(pair: CibElement<'_>, value: &str) -> CibXml {
    in_place(pair, outline(pair).attribute("name", pair.get("name")).attribute("value", value))
}

/// The section that has `xml` at the place of an element.
pub(super) fn in_place(element: CibElement<'_>, xml: CibXml) -> CibXml {
    match element.parent() {
        Some(parent) if parent.name() != "configuration" => in_place(parent, outline(parent).child(xml)),
        _ => xml,
    }
}

/// `None`: a changed line may have a secret, which hatui neither shows nor always knows, or has bytes that would be lost.
fn unified_diff(old: &str, new: &str) -> Option<String> {
    let old: Vec<&str> = old.split_terminator('\n').collect();
    let new: Vec<&str> = new.split_terminator('\n').collect();
    let mut text = String::new();
    for hunk in TextDiff::from_slices(&old, &new).unified_diff().context_radius(2).iter_hunks() {
        let _ = writeln!(text, "{}", hunk.header());
        for change in hunk.iter_changes() {
            let line: &str = change.value();
            let has_secret = SECRET_SIGNS.iter().any(|sign| line.contains(sign));
            if (has_secret || line.contains(char::REPLACEMENT_CHARACTER)) && change.tag() != ChangeTag::Equal {
                return None;
            }
            let _ = writeln!(text, "{}{}", change.tag(), if has_secret { "(a line with a secret)" } else { line });
        }
    }
    Some(text)
}
