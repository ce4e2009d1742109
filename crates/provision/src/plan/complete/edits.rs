//! The steps that edit the owner's CIB. `steps.sh` runs them.

use super::Completer;
use crate::completion::Part;
use crate::model::argv;
use crate::model::tools::cib::{CibElement, CibXml, SetKind};
use crate::observe::read_cib;
use crate::plan::edits::RECONFIGURE;
use crate::plan::{Level, cib};
use crate::wire::Argv;
use crate::{Input, Job};

impl Completer<'_, '_> {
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
