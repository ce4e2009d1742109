//! The objections to an edit, made against a configuration that a cluster has already.
//!
//! Other programs keep their own meta attributes and properties, so a name that hatui does not know is no mistake there.

use std::collections::BTreeMap;

use super::editor::Editor;
use super::known::{KnownNames, META, OPERATION, PROPERTIES};
use super::{Assignment, Checked, ConstraintType, dependencies};
use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::setup::mistake;
use crate::model::tools::cib::{CibDocument, CibElement, SetKind, SettingOrigin, is_true};
use crate::model::tools::pacemaker::agents::Agents;
use crate::model::{Finding, ResourceId, Text, Topic};
use crate::situation::remark::Remark;

/// The checks against the metadata cover only the agents that were read anyway.
pub fn mistakes(document: &CibDocument, agents: &Agents) -> Vec<Finding> {
    let cib = document.configuration();
    let mut editor = Editor::new(document, agents);
    let cycles = dependencies::cycles(document).into_iter();
    let mut problems: Vec<_> =
        cycles.map(|cycle| mistake(Topic::Cluster, Severity::Warning, &cycle, "delete one of these orders")).collect();
    let mut add = |subject: Topic, severity: Severity, objections: Vec<Remark>| {
        let advice = |remark: &Remark| remark.fix.clone().unwrap_or_default().to_string();
        problems.extend(objections.iter().map(|one| mistake(subject.clone(), severity, &one.text, &advice(one))));
    };

    let resources: BTreeMap<_, _> = cib.resources().map(|resource| (resource.id(), resource)).collect();
    for kind in [ConstraintType::Location, ConstraintType::Colocation, ConstraintType::Order] {
        for constraint in cib.in_section("constraints", kind.tag()) {
            let subject = Topic::Constraint(Text::new(constraint.id()));
            for ConstrainedResource { id, role_or_action } in constrained(kind, constraint) {
                let Some(&resource) = resources.get(id) else { continue };
                add(
                    subject.clone(),
                    Severity::Warning,
                    editor.objections(|editor| editor.review_role(resource, role_or_action)),
                );
            }
        }
    }
    for resource in resources.into_values() {
        let subject = Topic::Resource(ResourceId::new(resource.id()));
        add(subject.clone(), Severity::Info, editor.objections(|editor| editor.review_settings(resource)));
        add(subject, Severity::Info, editor.objections(|editor| editor.review_parameters(resource)));
    }
    add(
        Topic::Cluster,
        Severity::Info,
        editor.objections(|editor| editor.review_types(PROPERTIES, &own(cib, SetKind::Options))),
    );
    problems
}

struct ConstrainedResource<'c> {
    id: &'c str,
    role_or_action: Option<&'c str>,
}

fn constrained(kind: ConstraintType, constraint: CibElement<'_>) -> Vec<ConstrainedResource<'_>> {
    let sides = kind.sides().iter().filter_map(|side| {
        Some(ConstrainedResource {
            id: constraint.attribute(side.resource)?,
            role_or_action: constraint.attribute(side.role_or_action),
        })
    });
    let of_sets = constraint.each("resource_set").flat_map(|set| {
        let role_or_action = set.attribute("role").or(set.attribute("action"));
        set.each("resource_ref").map(move |reference| ConstrainedResource { id: reference.id(), role_or_action })
    });
    sides.chain(of_sets).collect()
}

/// The values that an element sets itself. A secret has no text, and is left out.
fn own(element: CibElement<'_>, kind: SetKind) -> Vec<Assignment> {
    let settings = element.usual_settings(kind).into_iter().filter(|setting| setting.origin == SettingOrigin::Own);
    let plain = settings.filter(|setting| !setting.pair.has_secret_value());
    plain.filter_map(|setting| Some(Assignment::plain(setting.name, setting.text()?))).collect()
}

#[expect(clippy::unnecessary_wraps, reason = "the form of a check")]
impl Editor<'_> {
    fn review_role(&mut self, resource: CibElement<'_>, role_or_action: Option<&str>) -> Checked {
        self.check_role(resource, role_or_action);
        Ok(())
    }

    fn review_types(&mut self, known: KnownNames, values: &[Assignment]) -> Checked {
        for value in values {
            if let Some(kind) = known.kind(&value.name) {
                self.check_type(kind, value);
            }
        }
        Ok(())
    }

    fn review_settings(&mut self, resource: CibElement<'_>) -> Checked {
        let meta = own(resource, SetKind::Meta);
        self.review_types(META, &meta)?;
        for operation in resource.each("operations").flat_map(|all| all.each("op")) {
            let properties: Vec<_> =
                operation.attributes().map(|(name, value)| Assignment::plain(name, value)).collect();
            self.review_types(OPERATION, &properties)?;
            self.check_interval(operation.get("name"), operation.attribute("interval").unwrap_or("0"));
        }
        if is_true(super::assigned(&meta, "promotable")) { self.check_promotable(resource) } else { Ok(()) }
    }

    fn review_parameters(&mut self, resource: CibElement<'_>) -> Checked {
        let answer = self.agents.metadata(&resource.agent_name()).filter(|_| resource.name() == "primitive");
        let Some(Ok(metadata)) = answer else { return Ok(()) };
        self.require_parameters(resource, metadata, &[]);
        for value in own(resource, SetKind::Instance) {
            match metadata.parameter(&value.name) {
                Some(described) if described.is_secret => {}
                Some(_) => self.check_parameter(resource, metadata, &value)?,
                None => self.check_undescribed(resource, metadata, &value.name),
            }
        }
        Ok(())
    }
}
