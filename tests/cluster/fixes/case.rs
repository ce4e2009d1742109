//! A cluster with one problem, as `causes.toml` and `findings.toml` describe it.

use std::collections::BTreeMap;

use serde::Deserialize;

use crate::own_lab::Nodes;

type Pairs = BTreeMap<String, String>;

/// What hatui must say about the problem.
#[derive(Clone, Deserialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Subject {
    /// A part of the first reason of `hatui why`.
    Why(String),
    /// The rule of a finding.
    Finding(String),
}

/// What `app` is a part of.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
enum Shape {
    /// It stands alone, beside `base`.
    #[default]
    Primitive,
    /// The group `all`, after `base`.
    Group,
    /// The clone `all`.
    Clone,
    Promotable,
}

#[derive(Deserialize)]
#[serde(default, deny_unknown_fields, rename_all = "kebab-case")]
pub(super) struct Case {
    name: String,
    pub subject: Subject,
    /// Whether each run of CI tries it.
    pub quick: bool,
    pub nodes: Nodes,
    /// The resource to ask about, and where it must run after the fix.
    pub resource: String,
    pub node: String,
    pub promoted: bool,
    /// Whether nothing can remove the cause.
    pub is_final: bool,
    /// Shell commands on the second node: before the resources are configured, and when they run.
    pub before: String,
    pub after: String,
    /// Commands of the lab, after these.
    pub lab: Vec<String>,
    /// The shell command for what the fix says in prose: "repair the cause".
    pub repair: String,
    /// A part of the one line to run, of a fix with alternatives.
    pub step: Option<String>,
    /// How long each state may take, in seconds.
    pub patience: u64,
    shape: Shape,
    options: Pairs,
    /// Meta attributes, by resource; `defaults` for those of all.
    meta: BTreeMap<String, Pairs>,
    /// XML: in `app`, more resources, constraints, and other sections.
    inside: String,
    resources: String,
    constraints: String,
    sections: String,
}

impl Default for Case {
    fn default() -> Self {
        let text = String::new;
        Self {
            name: text(),
            subject: Subject::Why(text()),
            quick: false,
            nodes: Nodes::Two,
            resource: "app".to_owned(),
            node: "ha-node-2".to_owned(),
            promoted: false,
            is_final: false,
            before: text(),
            after: text(),
            lab: Vec::new(),
            repair: text(),
            step: None,
            patience: 30,
            shape: Shape::Primitive,
            options: Pairs::new(),
            meta: BTreeMap::new(),
            inside: text(),
            resources: text(),
            constraints: text(),
            sections: text(),
        }
    }
}

pub(super) fn all() -> Vec<Case> {
    let read = |file: &str| {
        let path = format!("{}/tests/cluster/fixes/{file}", env!("CARGO_MANIFEST_DIR"));
        let mut tables: BTreeMap<String, Vec<Case>> = toml::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
        tables.remove("case").unwrap()
    };
    ["causes.toml", "findings.toml"].into_iter().flat_map(read).collect()
}

impl Case {
    pub(super) fn title(&self) -> String {
        match &self.subject {
            Subject::Why(_) => format!("why: {}", self.name),
            Subject::Finding(rule) => format!("{rule}: {}", self.name),
        }
    }

    pub(super) fn node_count(&self) -> usize {
        if matches!(self.nodes, Nodes::Two) { 2 } else { 3 }
    }

    pub(super) fn configuration(&self) -> String {
        let Self { resources, constraints, sections, .. } = self;
        let (app, base) = (self.primitive("app", &self.inside), self.primitive("base", ""));
        let meta = self.meta_of("all");
        let promotable = pairs("meta_attributes", "roles", &Pairs::from([("promotable".into(), "true".into())]));
        let (root, own) = match self.shape {
            Shape::Primitive => ("app", app + &base),
            Shape::Group => ("all", format!("<group id='all'>{meta}{base}{app}</group>")),
            Shape::Clone => ("all", format!("<clone id='all'>{meta}{app}</clone>{base}")),
            Shape::Promotable => ("all", format!("<clone id='all'>{meta}{promotable}{app}</clone>{base}")),
        };
        let role = if matches!(self.shape, Shape::Promotable) { "role='Promoted'" } else { "" };
        let start = format!("<rsc_location id='start' rsc='{root}' node='ha-node-2' score='5000' {role}/>");
        let options = pairs("cluster_property_set", "cib-bootstrap-options", &self.options);
        let defaults = self.meta_of("defaults");
        format!(
            "<configuration><crm_config>{options}</crm_config><resources>{own}{resources}</resources>\
             <constraints>{start}{constraints}</constraints><rsc_defaults>{defaults}</rsc_defaults>{sections}</configuration>"
        )
    }

    fn primitive(&self, id: &str, inside: &str) -> String {
        format!(
            "<primitive id='{id}' class='ocf' provider='lab' type='Faulty'>{}{inside}</primitive>",
            self.meta_of(id)
        )
    }

    fn meta_of(&self, id: &str) -> String {
        self.meta.get(id).map(|meta| pairs("meta_attributes", &format!("{id}-meta"), meta)).unwrap_or_default()
    }
}

fn pairs(element: &str, id: &str, pairs: &Pairs) -> String {
    let pair = |(name, value)| format!("<nvpair id='{id}-{name}' name='{name}' value='{value}'/>");
    format!("<{element} id='{id}'>{}</{element}>", pairs.iter().map(pair).collect::<Vec<_>>().concat())
}
