//! Whether a value or a rule is in force.

use std::collections::BTreeMap;

use crate::model::tools::cib::{CibElement, MissingInput, NodeAttributes, RuleInputs};
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::ids::NodeName;
use crate::model::values::text::Text;
use crate::wire::Stamp;

#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ValueForce {
    InForce,
    OnNodes(Vec<NodeName>),
    /// With the reason.
    NotInForce(Text),
    Depends(MissingInput),
}

/// The nodes and the time for which rules are evaluated.
#[derive(Default)]
pub struct RuleScope {
    nodes: BTreeMap<NodeName, NodeAttributes>,
    /// `None`: the time of the document.
    now: Option<Stamp>,
}

impl ValueForce {
    pub fn description(&self) -> String {
        match self {
            Self::InForce => "in force".to_owned(),
            Self::OnNodes(nodes) => {
                format!("in force on {}", nodes.iter().map(NodeName::as_str).collect::<Vec<_>>().join(", "))
            }
            Self::NotInForce(reason) => format!("not in force: {reason}"),
            Self::Depends(input) => format!("depends on {input}"),
        }
    }
}

impl RuleScope {
    pub fn new(cib: CibElement<'_>, status: Option<&PacemakerStatus>, now: Option<Stamp>) -> Self {
        let names: Vec<NodeName> = match status {
            Some(status) => status.members.iter().map(|member| member.name.clone()).collect(),
            None => cib.in_section("nodes", "node").map(|node| NodeName::new(node.get("uname"))).collect(),
        };
        let nodes = names.into_iter().map(|name| (name.clone(), NodeAttributes::of(cib, &name, status))).collect();
        Self { nodes, now }
    }

    /// Where a test holds for an element; `None`: nowhere.
    pub(super) fn force(
        &self,
        element: CibElement<'_>,
        holds: impl Fn(&RuleInputs<'_>) -> Result<bool, MissingInput>,
    ) -> Option<ValueForce> {
        let of_element = RuleInputs::of(element);
        let inputs = self.now.map_or(of_element, |now| of_element.at(now));
        match holds(&inputs) {
            Ok(everywhere) => return everywhere.then_some(ValueForce::InForce),
            Err(MissingInput::Node) if !self.nodes.is_empty() => {}
            Err(missing) => return Some(ValueForce::Depends(missing)),
        }
        let mut selected = Vec::new();
        for (name, attributes) in &self.nodes {
            match holds(&inputs.on(attributes)) {
                Ok(is_selected) => selected.extend(is_selected.then(|| name.clone())),
                Err(missing) => return Some(ValueForce::Depends(missing)),
            }
        }
        (!selected.is_empty()).then_some(ValueForce::OnNodes(selected))
    }

    /// Where the rules of a location constraint hold; `None`: it has no rule.
    pub(super) fn force_of_location(&self, constraint: CibElement<'_>) -> Option<ValueForce> {
        constraint.child("rule")?;
        if constraint.tree().any(|test| test.get("attribute").contains('%')) {
            return Some(ValueForce::Depends(MissingInput::Resource));
        }
        let force = self.force(constraint, |inputs| {
            constraint.each("rule").try_fold(false, |any, rule| Ok(any || rule.evaluate(inputs)?))
        });
        Some(force.unwrap_or_else(|| ValueForce::NotInForce(Text::new("its rule selects no node now"))))
    }
}
