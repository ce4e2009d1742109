//! Causes in small CIBs that the real tools of Pacemaker read: what stands under which finding, and where `why` ends.

use std::collections::BTreeMap;

use serde::Deserialize;

use super::recorded::{has_tools, lrm, operations, run_on};
use super::scripts::Home;

#[derive(Deserialize)]
struct Cases {
    case: Vec<Case>,
}

/// A cluster of the nodes a and b. `causes.toml` explains the keys.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
struct Case {
    name: String,
    resources: String,
    constraints: String,
    operations: Vec<Operation>,
    replace: BTreeMap<String, String>,
    outputs: BTreeMap<String, Vec<String>>,
}

#[derive(Deserialize)]
struct Operation {
    resource: String,
    agent: String,
    task: String,
    code: u32,
}

impl Case {
    fn cib(&self) -> String {
        let results = self.operations.iter().map(|one| operations(&one.resource, &one.agent, &[(&one.task, one.code)]));
        let resources = self.resources.replace("DUMMY", r#"class="ocf" provider="pacemaker" type="Dummy""#);
        let cib = super::recorded::cib(&resources, [&lrm(&results.collect::<String>()), ""]);
        let cib = cib.replace("<constraints/>", &format!("<constraints>{}</constraints>", self.constraints));
        self.replace.iter().fold(cib, |cib, (old, new)| cib.replacen(old, new, 1))
    }
}

/// The first text that is missing or out of order, or that is there although it begins with `!`.
fn first_mismatch<'t>(output: &str, texts: &'t [String]) -> Option<&'t String> {
    let output = output.split_whitespace().collect::<Vec<_>>().join(" ");
    let mut rest = output.as_str();
    for text in texts {
        match (text.strip_prefix('!'), rest.split_once(text.as_str())) {
            (Some(forbidden), _) if !output.contains(forbidden) => {}
            (None, Some((_, after))) => rest = after,
            _ => return Some(text),
        }
    }
    None
}

#[test]
fn status_and_why_name_the_first_cause() {
    if !has_tools() {
        return;
    }
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/processes/causes.toml");
    let cases: Cases = toml::from_str(&std::fs::read_to_string(file).unwrap()).unwrap();
    let home = Home::new("causes");
    let mut wrong = Vec::new();
    for case in &cases.case {
        for (command, texts) in &case.outputs {
            let output = run_on(&home, &case.cib(), &command.replace(' ', "|"));
            if let Some(text) = first_mismatch(&output.out, texts) {
                wrong.push(format!("{}: {command}: {text}\n{}{}", case.name, output.out, output.err));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}
