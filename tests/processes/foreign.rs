//! Clusters with all elements of Pacemaker's schema, read through `--from`.
//!
//! `random` compares hatui with `crm_mon` and `crm_simulate`; `HATUI_SEEDS` sets the number of CIBs. `kinds` has a small CIB for each kind
//! of element. In both, the scheduler itself writes the status.

mod databases;
mod generator;
mod kinds;
mod plans;
mod random;

use std::path::PathBuf;
use std::process::{Command, Output};

use hatui_test_harness::require_command;
use serde_json::Value;

use super::scripts::{Home, hatui};

/// Tuesday, 2023-11-14 22:13:20 UTC.
const RECORDED: u64 = 1_700_000_000;
const DUMMY: &str = r#"class="ocf" provider="pacemaker" type="Dummy""#;
const MONITOR: &str = r#"name="monitor" interval="10s""#;

/// What a CIB has beside the nodes a, b and c and their fence device.
#[derive(Default)]
struct Sections {
    options: String,
    resources: String,
    constraints: String,
    /// Whole sections, such as `tags`.
    others: String,
    /// Further permanent attributes of a, b and c.
    attributes: [String; 3],
}

/// A CIB in a file.
struct Record {
    home: Home,
    file: PathBuf,
}

/// Pairs from `name=value name=value`.
fn pairs(owner: &str, values: &str) -> String {
    let values = values.split(' ').filter_map(|pair| pair.split_once('='));
    let pairs = values.map(|(name, value)| format!(r#"<nvpair id="{owner}-{name}" name="{name}" value="{value}"/>"#));
    pairs.collect::<Vec<_>>().concat()
}

fn meta(owner: &str, values: &str) -> String {
    format!(r#"<meta_attributes id="{owner}-meta">{}</meta_attributes>"#, pairs(owner, values))
}

fn primitive(id: &str, values: &str) -> String {
    let monitor = format!(r#"<operations><op id="{id}-monitor" {MONITOR}/></operations>"#);
    format!(r#"<primitive id="{id}" {DUMMY}>{}{monitor}</primitive>"#, meta(id, values))
}

fn clone(id: &str, values: &str) -> String {
    format!(r#"<clone id="{id}">{}{}</clone>"#, meta(id, values), primitive(&format!("in-{id}"), ""))
}

fn bundle(id: &str, replicas: usize, promoted: usize) -> String {
    let service = primitive(&format!("in-{id}"), "container-attribute-target=host");
    format!(
        r#"<bundle id="{id}"><podman image="db" replicas="{replicas}" promoted-max="{promoted}"/>
<network control-port="3123"/>{service}</bundle>"#
    )
}

fn location(resource: &str, node: &str, score: &str) -> String {
    format!(r#"<rsc_location id="{resource}-on-{node}" rsc="{resource}" node="{node}" score="{score}"/>"#)
}

impl Sections {
    /// The resources `db` and `box` can be promoted on each node, best on a.
    fn cib(&self) -> String {
        let Self { options, resources, constraints, others, attributes } = self;
        let options = pairs("option", options);
        let mut nodes = Vec::new();
        let mut states = Vec::new();
        for (id, name, permanent) in [(1, "a", "site=west size=9"), (2, "b", "site=East size=10.5"), (3, "c", "")] {
            let further = &attributes[nodes.len()];
            let permanent =
                pairs(name, &format!("{permanent} {further} master-in-db={0} master-in-box={0}", 40 - 10 * id));
            let transient = pairs(name, &format!("ping={}", 100 * id - 200));
            nodes.push(format!(
                r#"<node id="{id}" uname="{name}"><instance_attributes id="nodes-{id}">{permanent}</instance_attributes></node>"#
            ));
            states.push(format!(
                r#"<node_state id="{id}" uname="{name}" in_ccm="true" crmd="online" join="member" expected="member">
<transient_attributes id="{id}"><instance_attributes id="status-{id}">{transient}</instance_attributes></transient_attributes></node_state>"#
            ));
        }
        // `crm_simulate` would add a node that has no state as a full member.
        for name in ["far", "guest", "guest-node", "box-0", "box-1", "box-2"] {
            states.push(format!(r#"<node_state id="{name}" uname="{name}" remote_node="true"/>"#));
        }
        format!(
            r#"<cib crm_feature_set="3.7.0" validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="1" have-quorum="1"
dc-uuid="1" execution-date="{RECORDED}"><configuration>
<crm_config><cluster_property_set id="options">{options}</cluster_property_set></crm_config><nodes>{}</nodes>
<resources><primitive id="fence" class="stonith" type="fence_ipmilan">
<instance_attributes id="hosts">{}</instance_attributes></primitive>{resources}</resources>
<constraints>{constraints}</constraints>{others}</configuration><status>{}</status></cib>"#,
            nodes.concat(),
            pairs("fence", "pcmk_host_list=a,b,c,far"),
            states.concat()
        )
    }
}

impl Record {
    /// A cluster in which nothing has started; `None`: Pacemaker's tools are missing.
    fn new(name: &str, sections: &Sections) -> Option<Self> {
        require_command(&["crm_simulate", "--version"]).then_some(())?;
        let home = Home::new(&format!("foreign-{name}"));
        let file = home.0.join("cib.xml");
        std::fs::write(&file, sections.cib()).unwrap();
        Some(Self { home, file })
    }

    /// The cluster after two transitions: a bundle is promoted only once its guest nodes are online.
    fn running(name: &str, sections: &Sections) -> Option<Self> {
        let record = Self::new(name, sections)?;
        record.advance(&[]);
        record.advance(&[]);
        Some(record)
    }

    fn output(&self, program: &str, arguments: &[&str]) -> Output {
        let mut command = Command::new(program);
        command.args(arguments).arg("--output-as=xml").env("TZ", "UTC");
        command.env("CIB_file", &self.file).env("CIB_shadow_dir", &self.home.0).output().unwrap()
    }

    fn tool(&self, program: &str, arguments: &[&str]) -> String {
        let output = self.output(program, arguments);
        let text = String::from_utf8(output.stdout).unwrap();
        assert!(output.status.success(), "{program} {arguments:?}: {text}\n{}", self.text());
        text
    }

    fn simulate(&self, arguments: &[&str]) -> String {
        self.tool("crm_simulate", &[&["--simulate", "--xml-file", self.file.to_str().unwrap()], arguments].concat())
    }

    fn advance(&self, arguments: &[&str]) {
        self.simulate(&[&["--save-output", self.file.to_str().unwrap()], arguments].concat());
    }

    fn text(&self) -> String {
        std::fs::read_to_string(&self.file).unwrap()
    }

    fn replace(&self, pattern: &str, replacement: &str) {
        let pattern = regex::Regex::new(pattern).unwrap();
        assert!(pattern.is_match(&self.text()), "{pattern}");
        std::fs::write(&self.file, pattern.replace_all(&self.text(), replacement).as_ref()).unwrap();
    }

    fn ask(&self, command: &str) -> Value {
        let output = hatui(&self.home, &format!("{command}|--json|--wait|120|--from|{}", self.file.display()));
        serde_json::from_str(&output.out).unwrap_or_else(|_| panic!("{command}: {}{}", output.out, output.err))
    }
}

fn items(list: &Value) -> &[Value] {
    list.as_array().map_or_default(Vec::as_slice)
}

/// The titles of the findings about a subject.
fn findings<'s>(status: &'s Value, subject: &str) -> Vec<&'s str> {
    let about = items(&status["findings"]).iter().filter(|finding| finding["subject"] == subject);
    about.filter_map(|finding| finding["words"].as_str()).collect()
}

fn service<'a>(answer: &'a Value, id: &str) -> &'a Value {
    let found = items(&answer["answers"][0]["services"]).iter().find(|service| service["id"] == id);
    found.unwrap_or_else(|| panic!("no {id} in {answer}"))
}
