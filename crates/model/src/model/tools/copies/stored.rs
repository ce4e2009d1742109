//! What the CIB on a disk tells about a database, without any status.

use std::collections::{BTreeMap, BTreeSet};

use super::profiles::{self, CopyProfile, Marks, SignSource, SignTest, fill};
use crate::model::tools::cib::CibElement;
use crate::model::tools::outage::stored::{CopyMarks, StoredDatabase, VetoAttribute};
use crate::model::values::ids::{NodeName, ResourceId};

/// The databases that replicate themselves, by their primitives.
pub(crate) fn stored_databases(configuration: CibElement<'_>) -> BTreeMap<ResourceId, StoredDatabase> {
    let mut databases = BTreeMap::new();
    let services = configuration.section("resources").into_iter().flat_map(CibElement::children);
    for service in services.filter(|service| has_roles(*service)) {
        let parts = service.all("primitive");
        let agents: Vec<_> = parts.iter().map(|part| part.agent_name()).collect();
        let known = parts.iter().zip(&agents).find_map(|(part, agent)| Some((part, CopyProfile::known(agent)?)));
        let has_only_data = agents.iter().all(|agent| CopyProfile::may_keep_data(agent));
        let found = known.or(parts.first().filter(|_| has_only_data).map(|part| (part, &profiles::UNKNOWN)));
        let has_drbd = parts.iter().any(|part| part.parameter("drbd_resource").is_some());
        let Some((&primitive, profile)) = found.filter(|_| !has_drbd) else { continue };

        // The paths of a bundle are those within its container.
        let is_readable = !profile.control_question.is_empty() && service.name() != "bundle";
        let database = ConfiguredDatabase { configuration, primitive, profile };
        let stored = StoredDatabase {
            service: service.id().into(),
            last_primaries: database.nodes(|node| database.shows(node, profile.last_primary)),
            marks: is_readable.then(|| database.marks()),
        };
        databases.insert(primitive.id().into(), stored);
    }
    databases
}

fn has_roles(service: CibElement<'_>) -> bool {
    let promotes = |runtime: CibElement<'_>| {
        runtime.attribute("promoted-max").or(runtime.attribute("masters")).is_some_and(|most| most != "0")
    };
    service.is_promotable() || (service.name() == "bundle" && service.children().any(promotes))
}

#[derive(Clone, Copy)]
struct ConfiguredDatabase<'c> {
    configuration: CibElement<'c>,
    primitive: CibElement<'c>,
    profile: &'static CopyProfile,
}

impl<'c> ConfiguredDatabase<'c> {
    fn marks(self) -> CopyMarks {
        let profile = self.profile;
        let has_value = |node| profile.last_primary.iter().any(|(source, _)| self.value(node, *source).is_some());
        CopyMarks {
            question: profile.control_question.iter().map(|text| self.filled(text)).collect(),
            lock_file: profile.lock_file.map(|path| self.filled(path)),
            fails_after_crash: profile.fails_after_crash,
            need: profile.repair.map_or("repaired", |repair| repair.need),
            holders: self.nodes(has_value),
            last_primaries: self.nodes(|node| self.shows(node, profile.last_primary)),
            vetoed: self.nodes(|node| self.shows(node, profile.no_first_promotion)),
            veto: match profile.no_first_promotion {
                [(SignSource::Attribute(name), SignTest::Is(value))] => {
                    Some(VetoAttribute { name: self.filled(name), value })
                }
                _ => None,
            },
        }
    }

    fn nodes(self, is_meant: impl Fn(CibElement<'c>) -> bool) -> BTreeSet<NodeName> {
        let nodes = self.configuration.in_section("nodes", "node").filter(|node| is_meant(*node));
        nodes.map(|node| NodeName::new(node.get("uname"))).collect()
    }

    fn shows(self, node: CibElement<'c>, marks: Marks) -> bool {
        let filled = |text: &str| if text == "{node}" { node.get("uname").to_owned() } else { self.filled(text) };
        let passes = |(source, test): &(SignSource, SignTest)| test.passes(self.value(node, *source), filled);
        !marks.is_empty() && marks.iter().all(passes)
    }

    /// Only permanent attributes outlast a stop.
    fn value(self, node: CibElement<'c>, source: SignSource) -> Option<&'c str> {
        match source {
            SignSource::Score => node.parameter(&self.filled("master-{id}")),
            SignSource::Attribute(name) => node.parameter(&self.filled(name)),
            SignSource::Property(name) => self.configuration.option(&self.filled(name)),
            _ => None,
        }
    }

    fn filled(self, text: &str) -> String {
        fill(text, |name| match self.primitive.parameter(name).filter(|value| !value.is_empty()) {
            _ if name == "id" => self.primitive.id().to_owned(),
            Some(value) => value.to_owned(),
            None => self.profile.default_of(name).map_or_default(|text| self.filled(text)),
        })
    }
}
