//! The answers of Pacemaker versions that no Debian has, as `tests/lab/record-previews` has recorded them.

use hatui_action::forecast::preview::phrase;
use hatui_model::model::{ResourceId, Simulation};
use hatui_model::observe::read_preview;

const VERSIONS: [&str; 4] = ["1.1.23", "2.1.6", "2.1.8", "2.1.11"];
const NONCE: &str = "0123456789abcdef";

fn recorded(version: &str, case: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/parsers/fixtures/previews");
    std::fs::read_to_string(format!("{folder}/{version}/{case}.out")).unwrap()
}

fn simulations(version: &str, case: &str) -> Vec<Simulation> {
    let output = read_preview(NONCE, recorded(version, case).as_bytes(), None);
    assert_eq!(output.failed, None, "{version} {case}");
    output.simulations
}

fn changes(simulation: &Simulation) -> Vec<String> {
    simulation.changes.iter().flatten().map(phrase).collect()
}

fn nodes_of_app(simulation: &Simulation) -> Vec<String> {
    let placements = simulation.after.as_ref().unwrap().placements();
    placements[&ResourceId::new("app")].iter().map(|(node, _)| node.to_string()).collect()
}

#[test]
fn each_version_gives_plan_steps_scores_and_result() {
    for version in VERSIONS {
        let lost = &simulations(version, "node-lost")[0];
        assert!(changes(lost).contains(&"promote store on b".to_owned()), "{version}: {lost:?}");
        assert_eq!(lost.nodes[0].1.as_str(), "fencing (reboot)", "{version}");
        assert!(lost.scores.as_ref().unwrap().iter().any(|score| score.promotion), "{version}");
        assert!(lost.steps.as_ref().unwrap().len() >= 5, "{version}");
        assert_eq!(nodes_of_app(lost), ["b"], "{version}");

        let failed = &simulations(version, "monitor-fails")[0];
        assert_eq!(changes(failed), ["recover app on a"], "{version}");
        assert_eq!(nodes_of_app(failed), ["a"], "{version}");

        let stages: Vec<_> = simulations(version, "restart").iter().map(nodes_of_app).collect();
        assert_eq!(stages, [vec![], vec!["a"]], "{version}");
    }
}

#[test]
fn plan_with_an_unknown_line_is_no_answer() {
    let garbled = recorded("1.1.23", "node-lost").replace("* Promote", "* Elevate");
    let output = read_preview(NONCE, garbled.as_bytes(), None);
    assert!(output.simulations.is_empty() && output.failed.unwrap().contains("Elevate"));
}
