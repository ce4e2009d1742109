//! A secret that a cluster file may have as plain text.

use hatui_provision::spec::Spec;
use hatui_provision::{Input, plan};
use hatui_ui::report::provision::{provision_json, provision_text};

use crate::support::provision_fixtures::{EXISTING, blank, facts};

#[test]
fn plain_key_of_a_fence_device_reaches_the_nodes_and_no_output() {
    let spec = Spec::parse(&format!("{EXISTING}hexadecimal_kg = 'C0FFEE42'")).unwrap();
    let facts = facts([blank(&spec, 0), blank(&spec, 1)]);
    let plan = plan(&spec, &facts);
    assert!(plan.steps.iter().any(|step| matches!(step.job.input(), Input::Text(text) if text.contains("C0FFEE42"))));
    for output in [provision_text(&spec, &facts, &plan), provision_json(&spec, &facts, &plan)] {
        assert!(output.contains("hexadecimal_kg=****") && !output.contains("C0FFEE42"), "{output}");
    }
}
