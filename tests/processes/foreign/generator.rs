//! Random configurations.

use std::fmt::Write as _;

use hatui_test_harness::random_cib::Rng;

use super::{DUMMY, Sections, bundle, clone, location, meta, primitive};

/// Around the time of the record, in each notation.
const DATES: [&str; 8] = [
    "2023-11-14",
    "2023-11-15",
    "2023-11-14 22:13:20Z",
    "2023-11-14T22:14:00",
    "2023-11-14 23:00:00 +02:00",
    "2023-11-14 20:00:00 -03:00",
    "2023-319",
    "2023-W46-2",
];

const ACLS: &str = r#"<acls><acl_role id="reader"><acl_permission id="all" kind="read" xpath="/cib"/></acl_role>
<acl_target id="guest"><role id="reader"/></acl_target></acls>"#;

pub(super) struct Generator {
    rng: Rng,
    count: usize,
    /// The rules of locations, which an `id-ref` can name.
    rules: Vec<String>,
}

impl Generator {
    pub(super) fn new(seed: u64) -> Self {
        Self { rng: Rng::new(seed), count: 0, rules: Vec::new() }
    }

    pub(super) fn pick<'a>(&mut self, choices: &[&'a str]) -> &'a str {
        choices[self.rng.below(choices.len())]
    }

    fn id(&mut self) -> String {
        self.count += 1;
        format!("i{}", self.count)
    }

    fn date_expression(&mut self) -> String {
        let id = self.id();
        let date = self.pick(&DATES);
        let fields = [r#"hours="9-16""#, r#"weekdays="1-5""#, r#"months="11" weeks="46""#, r#"years="2024""#];
        let rest = match self.rng.below(4) {
            0 => format!(r#""gt" start="{date}">"#),
            1 => format!(r#""lt" end="{date}">"#),
            2 => format!(r#""in_range" start="{date}"><duration id="{id}-d" hours="{}"/>"#, self.pick(&["1", "23"])),
            _ => format!(r#""date_spec"><date_spec id="{id}-d" {}/>"#, self.pick(&fields)),
        };
        format!(r#"<date_expression id="{id}" operation={rest}</date_expression>"#)
    }

    fn expression(&mut self) -> String {
        let operation = self.pick(&["eq", "ne", "lt", "lte", "gt", "gte", "defined", "not_defined"]);
        let test = self.pick(&[
            r##""#uname" value="b""##,
            r##""#kind" value="cluster""##,
            r#""site" value="east""#,
            r#""site" value="home" value-source="meta""#,
            r#""size" value="10""#,
            r#""size" value="10" type="integer""#,
            r#""size" value="10" type="string""#,
            r#""size" value="10.10" type="version""#,
            r#""ping" value="0""#,
        ]);
        format!(r#"<expression id="{}" operation="{operation}" attribute={test}/>"#, self.id())
    }

    fn rule(&mut self, id: &str, score: &str) -> String {
        let mut rule = format!(r#"<rule id="{id}" {score} boolean-op="{}">"#, self.pick(&["and", "or"]));
        for number in 0..=self.rng.below(2) {
            rule += &match self.rng.below(8) {
                0 => self.rule(&format!("{id}-{number}"), r#"score="0""#),
                1 | 2 => self.date_expression(),
                _ => self.expression(),
            };
        }
        rule + "</rule>"
    }

    /// A location of a resource, which also has a tag of its own.
    fn location(&mut self, resource: &str) -> String {
        let id = self.id();
        let discovery = self.pick(&["always", "always", "always", "exclusive"]);
        let target = match self.rng.below(4) {
            0 => format!(r#"rsc-pattern="^{resource}$">"#),
            1 => format!(r#"rsc="tag-{resource}">"#),
            2 => format!(">{}", self.set(&[resource])),
            _ => format!(r#"rsc="{resource}">"#),
        };
        let start = format!(r#"<rsc_location id="{id}" resource-discovery="{discovery}""#);
        let score = self.pick(&[r#"score="-INFINITY""#, r#"score="-50""#, r#"score="0""#, r#"score="70""#]);
        if self.rng.once_in(4) {
            return format!(r#"{start} {score} node="{}" {target}</rsc_location>"#, self.pick(&["a", "b", "c"]));
        }
        if let Some(earlier) = self.rules.last().filter(|_| self.rng.once_in(6)) {
            return format!(r#"{start} {target}<rule id-ref="{earlier}"/></rsc_location>"#);
        }
        let score = self.pick(&[score, score, score, r#"score-attribute="ping""#]);
        self.rules.push(format!("{id}-rule"));
        format!("{start} {target}{}</rsc_location>", self.rule(&format!("{id}-rule"), score))
    }

    fn set(&mut self, members: &[&str]) -> String {
        let members: Vec<_> = members.iter().map(|id| format!(r#"<resource_ref id="{id}"/>"#)).collect();
        let sequential = self.pick(&["true", "false"]);
        format!(r#"<resource_set id="{}" sequential="{sequential}">{}</resource_set>"#, self.id(), members.concat())
    }

    /// Clones that only their locations limit. They have more instances than there are nodes.
    pub(super) fn located_clones(&mut self, ids: &[&str]) -> Sections {
        let options = self.pick(&["", "", "symmetric-cluster=false"]).to_owned();
        let mut sections = Sections { options, others: tags(ids), ..Sections::default() };
        for id in ids {
            sections.resources += &clone(id, "clone-max=4 home=west");
            for _ in 0..=self.rng.below(2) {
                sections.constraints += &self.location(id);
            }
        }
        sections
    }

    /// Two sets that contradict each other, of which the score and a date select one.
    fn contested_role(&mut self) -> String {
        let rule = format!(r#"<rule id="when" score="0">{}</rule><nvpair"#, self.date_expression());
        let score = format!(r#"-meta" score="{}""#, self.pick(&["-1", "1"]));
        meta("off", "target-role=Stopped").replace("<nvpair", &rule).replace(r#"-meta""#, &score)
            + &meta("on", "target-role=Started")
    }

    fn resources(&mut self) -> String {
        [
            format!(r#"<template id="base" {DUMMY}>{}</template>"#, self.contested_role()),
            r#"<primitive id="derived" template="base"/>"#.to_owned(),
            format!(r#"<primitive id="shared" {DUMMY}><meta_attributes id-ref="off-meta"/></primitive>"#),
            format!(r#"<group id="web">{}{}</group>"#, primitive("address", ""), primitive("server", "")),
            primitive("movable", "allow-migrate=true"),
            primitive("vm", "remote-node=guest-node"),
            primitive("far", "").replace("Dummy", "remote"),
            clone("plain", self.pick(&["", "clone-max=2", "globally-unique=true clone-max=2"])),
            clone("db", "promotable=true"),
            bundle("box", 1 + self.rng.below(3), self.rng.below(2)),
        ]
        .concat()
    }

    /// A cluster with each kind of resource. Constraints only point to earlier resources, and so form no circle.
    pub(super) fn cluster(&mut self) -> Sections {
        let ids = ["vm", "far", "box", "db", "plain", "web", "movable", "shared", "derived"];
        let mut constraints = location("movable", self.pick(&["a", "far", "guest-node"]), "100");
        for id in ids {
            if self.rng.once_in(2) {
                constraints += &self.location(id);
            }
        }
        let first = self.pick(&["box", "db", "tag-plain"]);
        let then = self.pick(&["tag-web", "base", "shared"]);
        let colocated = self.set(&["web", "shared", "base"]);
        let ticketed = self.pick(&["movable", "tag-web", "base"]);
        for constraint in [
            format!(r#"<rsc_order id="order" first="{first}" then="{then}"/>"#),
            format!(r#"<rsc_colocation id="together" score="INFINITY">{colocated}</rsc_colocation>"#),
            r#"<rsc_colocation id="near" score="INFINITY" rsc="web" with-rsc="db" with-rsc-role="Promoted"/>"#
                .to_owned(),
            format!(r#"<rsc_ticket id="ticket" ticket="{}" rsc="{ticketed}"/>"#, self.pick(&["granted", "other"])),
        ] {
            constraints += self.pick(&["", &constraint]);
        }
        let options = "enable-acl=true".to_owned();
        Sections {
            attributes: Default::default(),
            options,
            resources: self.resources(),
            constraints,
            others: tags(&ids) + ACLS,
        }
    }
}

fn tags(ids: &[&str]) -> String {
    let mut section = "<tags>".to_owned();
    for id in ids {
        write!(section, r#"<tag id="tag-{id}"><obj_ref id="{id}"/></tag>"#).unwrap();
    }
    section + "</tags>"
}
