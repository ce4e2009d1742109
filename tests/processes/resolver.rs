//! The resolver of the configuration, compared with Pacemaker on random CIBs with templates, scores, rules and `id-ref`.
//!
//! The transition of `crm_simulate` has the parameters and timeouts of each start, and a cluster option. `crm_mon` prints a meta
//! attribute. `HATUI_SEEDS` sets the number of CIBs.

use std::fmt::Write as _;
use std::path::Path;
use std::process::Command;

use hatui_model::model::tools::cib::{CibElement, SetKind};
use hatui_model::observe::read_cib;
use hatui_test_harness::random_cib::Rng;
use hatui_test_harness::{require_command, seeds};
use roxmltree::Document;

use super::scripts::Home;

const AGENT: &str = r#"class="ocf" provider="pacemaker" type="Dummy""#;

/// Here a clone has `#default`, and a member still inherits the value of its group.
const RESET_IN_CLONE: u64 = 366_598_599;

/// The ids of the sets and pairs that have a name.
#[derive(Default)]
struct Written {
    sets: Vec<usize>,
    pairs: Vec<usize>,
}

struct Generator {
    rng: Rng,
    count: usize,
    written: std::collections::BTreeMap<&'static str, Written>,
}

/// Sometimes one of these ids.
fn earlier(rng: &mut Rng, ids: &[usize]) -> Option<usize> {
    ids.get(rng.below(ids.len())).copied().filter(|_| rng.once_in(5))
}

/// `started` in one of its 128 spellings, by which the pair is recognised.
fn spelling(number: usize) -> String {
    "started".char_indices().map(|(at, c)| if number & (1 << at) == 0 { c } else { c.to_ascii_uppercase() }).collect()
}

impl Generator {
    fn number(&mut self) -> usize {
        self.count += 1;
        self.count
    }

    fn pair(&mut self, name: &'static str, may_reset: bool) -> String {
        let id = self.number();
        let pairs = &mut self.written.entry(name).or_default().pairs;
        if let Some(other) = earlier(&mut self.rng, pairs) {
            return format!(r#"<nvpair id-ref="i{other}"/>"#);
        }
        if may_reset && self.rng.once_in(20) {
            return format!(r##"<nvpair id="i{id}" name="{name}" value="#default"/>"##);
        }
        pairs.push(id);
        let value = if name == "target-role" { spelling(id) } else { id.to_string() };
        format!(r#"<nvpair id="i{id}" name="{name}" value="{value}"/>"#)
    }

    fn set(&mut self, tag: &str, name: &'static str) -> String {
        let id = self.number();
        let sets = &mut self.written.entry(name).or_default().sets;
        if let Some(other) = earlier(&mut self.rng, sets) {
            return format!(r#"<{tag} id-ref="i{other}"/>"#);
        }
        sets.push(id);
        let scores = ["0", "5", "-5", "INFINITY"];
        let score = scores.get(self.rng.below(8)).map_or_default(|score| format!(r#" score="{score}""#));
        let mut xml = format!(r#"<{tag} id="i{id}"{score}>"#);
        let has_rule = name != "timeout" && self.rng.once_in(4);
        if has_rule {
            let test = if self.rng.once_in(2) { r#"operation="gt" start"# } else { r#"operation="lt" end"# };
            write!(xml, r#"<rule id="r{id}" score="0"><date_expression id="d{id}" {test}="2000-01-01"/></rule>"#)
                .unwrap();
        }
        for _ in 0..self.rng.below(3) {
            xml += &self.pair(name, !has_rule && name != "timeout");
        }
        format!("{xml}</{tag}>\n")
    }

    fn sets(&mut self, tag: &str, name: &'static str) -> String {
        (0..self.rng.below(4)).map(|_| self.set(tag, name)).collect()
    }

    fn settings(&mut self) -> String {
        self.sets("instance_attributes", "fake") + &self.sets("meta_attributes", "target-role")
    }

    /// The content of a primitive or a template.
    fn content(&mut self) -> String {
        let settings = self.settings();
        if self.rng.once_in(2) {
            return settings;
        }
        let id = self.number();
        let timeout = if self.rng.once_in(2) { format!(r#"timeout="{id}""#) } else { String::new() };
        // One value at most: of several in an operation, Pacemaker 2.1.5 takes the weakest, and hatui does not imitate that.
        let pair = if self.rng.once_in(2) { self.pair("timeout", false) } else { String::new() };
        let meta = format!(r#"<meta_attributes id="m{id}">{pair}</meta_attributes>"#);
        format!(r#"{settings}<operations><op id="i{id}" name="start" interval="0" {timeout}>{meta}</op></operations>"#)
    }

    /// A primitive, which may be within each of these kinds of resources.
    fn resource(&mut self, around: &[&str]) -> String {
        let id = self.number();
        match around {
            [] => {
                let agent = [AGENT, r#"template="t0""#, r#"template="t1""#][self.rng.below(3)];
                format!(r#"<primitive id="i{id}" {agent}>{}</primitive>"#, self.content())
            }
            [_, inner @ ..] if self.rng.once_in(2) => self.resource(inner),
            [tag, inner @ ..] => format!(r#"<{tag} id="i{id}">{}{}</{tag}>"#, self.settings(), self.resource(inner)),
        }
    }

    fn cib(&mut self) -> String {
        let first = if self.rng.once_in(2) { self.pair("cluster-delay", false) } else { String::new() };
        let options = self.sets("cluster_property_set", "cluster-delay");
        let mut resources = String::new();
        for number in 0..2 {
            write!(resources, r#"<template id="t{number}" {AGENT}>{}</template>"#, self.content()).unwrap();
        }
        resources.extend((0..12).map(|_| self.resource(&["clone", "group"])));
        let defaults = self.sets("meta_attributes", "target-role");
        let timeouts = self.sets("meta_attributes", "timeout");
        format!(
            r#"<cib crm_feature_set="3.2.0" validate-with="pacemaker-3.2" admin_epoch="0" epoch="1" num_updates="1" have-quorum="1">
<configuration><crm_config><cluster_property_set id="cib-bootstrap-options">{first}
<nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set>{options}</crm_config>
<nodes><node id="1" uname="a"/></nodes><resources>{resources}</resources><constraints/>
<rsc_defaults>{defaults}</rsc_defaults><op_defaults>{timeouts}</op_defaults></configuration>
<status><node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/></status></cib>"#
        )
    }
}

/// The value that is in force today: the rules that hold are those about the time after 2000.
fn in_force<'c>(element: CibElement<'c>, kind: SetKind, name: &str) -> Option<&'c str> {
    let resolution = element.resolve(kind, name);
    let mut conditional = resolution.conditional.into_iter();
    let by_rule = conditional.find(|setting| setting.rule.unwrap().all("date_expression")[0].get("operation") == "gt");
    by_rule.or(resolution.unconditional)?.text()
}

fn run(folder: &Path, tool: &str, args: &[&str]) -> String {
    let output = Command::new(tool).args(args).current_dir(folder).env("CIB_file", "cib.xml").output().unwrap();
    assert!(output.status.success(), "{tool}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).unwrap()
}

/// Whether an element of a tool's output is about a primitive, or an instance of it.
fn is_about(node: roxmltree::Node<'_, '_>, primitive: CibElement<'_>) -> bool {
    node.attribute("id").and_then(|id| id.split(':').next()) == Some(primitive.id())
}

fn compare(seed: u64, folder: &Path) {
    let xml = Generator { rng: Rng::new(seed), count: 0, written: [].into() }.cib();
    std::fs::write(folder.join("cib.xml"), &xml).unwrap();
    run(folder, "crm_simulate", &["--xml-file", "cib.xml", "--run", "--save-graph", "graph.xml"]);
    let graph = std::fs::read_to_string(folder.join("graph.xml")).unwrap();
    let graph = Document::parse(&graph).unwrap();
    let status = run(folder, "crm_mon", &["--one-shot", "--inactive", "--output-as=xml"]);
    let status = Document::parse(&status).unwrap();
    let document = read_cib(xml.as_bytes()).unwrap();
    let cib = document.configuration();
    let delay = in_force(cib, SetKind::Options, "cluster-delay").unwrap_or("60s");
    assert_eq!(Some(delay), graph.root_element().attribute("cluster-delay"), "seed {seed}:\n{xml}");
    for primitive in cib.all("primitive") {
        let starts = graph.descendants().filter(|node| node.attribute("operation") == Some("start"));
        let start = starts.flat_map(|start| start.children()).find(|node| is_about(*node, primitive)).unwrap();
        let passed = start.next_sibling_element().unwrap();
        let shown = status.descendants().find(|node| is_about(*node, primitive)).unwrap();
        let timeout = primitive.operations().first().and_then(|start| start.operation_property("timeout"));
        let timeout = format!("{}000", timeout.or(cib.operation_default("timeout")).unwrap_or("20"));
        assert_eq!(
            [
                in_force(primitive, SetKind::Instance, "fake"),
                in_force(primitive, SetKind::Meta, "target-role"),
                Some(timeout.as_str())
            ],
            [passed.attribute("fake"), shown.attribute("target_role"), passed.attribute("CRM_meta_timeout")],
            "seed {seed}, {primitive:?}:\n{xml}"
        );
    }
}

#[test]
fn resolver_agrees_with_pacemaker() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let home = Home::new("resolver");
    for seed in seeds(hatui_test_harness::case_count(3, 12).into()).chain([RESET_IN_CLONE]) {
        compare(seed, &home.0);
    }
}
