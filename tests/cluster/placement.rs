//! The nodes of all resources, from `crm_mon`; and the expected ones, from `hatui plan`.

use std::collections::{BTreeMap, BTreeSet};

use super::leftovers::running_node;
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::operator::Operator;

/// Each resource, with its nodes and roles.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Placement(BTreeMap<String, BTreeSet<(String, String)>>);

impl Placement {
    /// The current state, once the cluster is idle.
    pub(super) fn settled(lab: &Lab) -> Self {
        lab.run(&["settle", "60"]);
        Self::now(lab)
    }

    pub(super) fn now(lab: &Lab) -> Self {
        let text = lab.run(&["exec", running_node(lab), "crm_mon", "-1", "--output-as=xml", "-r"]);
        let document = roxmltree::Document::parse(&text).unwrap();
        let mut placement: BTreeMap<String, BTreeSet<(String, String)>> = BTreeMap::new();
        for resource in document.descendants().filter(|node| node.has_tag_name("resource")) {
            let place = placement.entry(resource.attribute("id").unwrap().to_owned()).or_default();
            let role = match resource.attribute("role").unwrap() {
                "Master" => "Promoted",
                "Slave" => "Unpromoted",
                role => role,
            };
            // A failed resource does not run, even if it is still reported on a node.
            let runs = role != "Stopped" && resource.attribute("failed") != Some("true");
            let on = resource.children().filter_map(|node| node.attribute("name"));
            place.extend(on.filter(|_| runs).map(|node| (node.to_owned(), role.to_owned())));
        }
        Self(placement)
    }

    /// The node where a resource runs; for a promotable one, where it is promoted.
    pub(super) fn active_node(&self, id: &str) -> &str {
        let served = self.0[id].iter().find(|(_, role)| role == "Started" || role == "Promoted");
        served.map(|(node, _)| node.as_str()).unwrap_or_default()
    }

    /// All nodes where a resource runs; for a promotable one, where it is promoted.
    pub(super) fn active_nodes(&self, id: &str) -> Vec<&str> {
        let promotable = self.promotable(id);
        let serving = self.0[id].iter().filter(|(_, role)| !promotable || role == "Promoted");
        serving.map(|(node, _)| node.as_str()).collect()
    }

    /// Whether anything runs on a node.
    pub(super) fn any_on(&self, node: &str) -> bool {
        self.0.values().flatten().any(|(on, _)| on == node)
    }

    /// A node where the resource does not run.
    pub(super) fn other_node(&self, id: &str) -> &'static str {
        NODES.into_iter().find(|node| *node != self.active_node(id)).unwrap()
    }

    fn promotable(&self, id: &str) -> bool {
        self.0[id].iter().any(|(_, role)| role == "Promoted" || role == "Unpromoted")
    }

    fn apply(&mut self, change: &serde_json::Value) {
        let field = |key: &str| change[key].as_str().unwrap_or_default().to_owned();
        let (id, from, to) = (field("resource"), field("from"), field("to"));
        let started = if self.promotable(&id) { "Unpromoted" } else { "Started" };
        let place = self.0.get_mut(&id).unwrap();
        let (leaves, role) = match field("action").as_str() {
            _ if change["blocked"].as_bool() == Some(true) => return,
            "start" => (&to, Some(started)),
            "stop" => (&from, None),
            "promote" => (&to, Some("Promoted")),
            "demote" => (&from, Some("Unpromoted")),
            "move" | "migrate" | "recover" => (&from, Some(started)),
            "restart" | "reload" => return,
            other => panic!("what is {other}? {change}"),
        };
        place.retain(|(node, _)| node != leaves);
        let at = if role.is_none() || !to.is_empty() { to } else { from };
        if let Some(role) = role {
            place.insert((at, role.to_owned()));
        }
    }
}

/// The preview of an action.
pub(super) struct Prediction {
    /// The expected nodes of all resources.
    pub(super) placement: Placement,
    /// The text of each operation, as on the screen.
    pub(super) operations: Vec<String>,
    pub(super) plan: serde_json::Value,
}

/// The preview of `hatui plan` for the current state.
pub(super) fn predict(lab: &Lab, args: &[&str]) -> Prediction {
    let mut placement = Placement::settled(lab);
    let nodes = ["-n", &lab.nodes.join(",")];
    let (code, text) = lab.run_hatui(&[&["plan", "--json"], args, &nodes].concat());
    assert_eq!(code, 0, "{args:?}: {text}");
    let plan: serde_json::Value = serde_json::from_str(&text).unwrap();
    let preview = &plan["preview"];
    assert!(preview["missing"].is_null(), "{text}");
    let mut operations: Vec<String> =
        preview["order"].as_array().into_iter().flatten().map(|one| one.as_str().unwrap().to_owned()).collect();
    let in_order = !operations.is_empty();
    for part in ["changes", "then"] {
        for change in preview[part].as_array().into_iter().flatten() {
            placement.apply(change);
            operations.extend((!in_order).then(|| change["words"].as_str().unwrap().to_owned()));
        }
    }
    Prediction { placement, operations, plan }
}

impl Prediction {
    /// Checks that the screen has the same operations behind the fold of its preview.
    pub(super) fn assert_shown(&self, operator: &mut Operator) {
        operator.press("@", &format!("the operations {:?}", self.operations), |screen| {
            screen.contains("Commands:") && self.operations.iter().all(|operation| screen.contains(operation.as_str()))
        });
        operator.press("@", "the folded preview", |screen| !screen.contains("Commands:"));
    }

    /// Checks that the result is as in the preview.
    pub(super) fn assert_result(&self, lab: &Lab) {
        assert_eq!(Placement::settled(lab), self.placement, "not as in the preview: {:#?}", self.operations);
    }
}

/// An attribute in the output of `crm_mon`: of the element with this kind and name.
pub(super) fn crm_mon_attribute(lab: &Lab, kind: &str, name: &str, attribute: &str) -> Option<String> {
    let text = lab.run(&["exec", running_node(lab), "crm_mon", "-1", "--output-as=xml", "-r"]);
    let document = roxmltree::Document::parse(&text).unwrap();
    let mut all = document.descendants().filter(|node| node.has_tag_name(kind));
    let has_name = |node: &roxmltree::Node<'_, '_>| {
        name.is_empty() || node.attribute("id") == Some(name) || node.attribute("name") == Some(name)
    };
    all.find(|node| has_name(node) && node.attribute(attribute).is_some())?.attribute(attribute).map(str::to_owned)
}
