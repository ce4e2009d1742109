//! What `hatui provision complete` of a release has read, and what it has left on the nodes when it was killed.

use hatui::provision::completion::describe_for_completion;
use hatui::provision::plan::plan;
use hatui::provision::spec::Spec;
use hatui::provision::{Facts, Job, Plan, Probe, read_machine};
use hatui::wire::Stamp;
use serde_json::Value;

use crate::{Home, RELEASE_0_7, released};

/// The plan for the nodes as a killed run has left them.
fn continued(moment: &str) -> Plan {
    let file = |name: &str| released(RELEASE_0_7, &format!("completion/{moment}/{name}"));
    let nodes = ["ha-node-1.report", "ha-node-2.report"]
        .map(|name| read_machine("00000000", file(name).as_bytes(), Stamp::default(), Stamp::default()).unwrap());
    for line in file("etc/hatui/files").lines() {
        let (sum, path) = line.split_once("  ").unwrap();
        assert_eq!(nodes[0].files[path].written.as_deref(), Some(sum), "{path}");
    }
    let facts = Facts { nodes: nodes.map(|node| Probe::Read(Box::new(node))).into(), ..Facts::default() };
    let mut draft = describe_for_completion(&facts);
    draft.fencing = Some(toml::from_str("agent = 'fence_hatuilab'").unwrap());
    plan(&Spec::from_draft(&draft).unwrap(), &facts)
}

#[test]
fn killed_completions_of_release_0_7_are_continued() {
    for (moment, marker, due) in [
        ("transport", "/etc/hatui/due-transport", ["start Corosync", "add the fence devices"]),
        (
            "handover",
            "/etc/hatui/due-fencing-of-store",
            ["load the fencing policy of store", "manage the new resources"],
        ),
    ] {
        let plan = continued(moment);
        assert!(!plan.is_refused(), "{plan:?}");
        assert!(plan.steps.iter().any(|step| step.job == Job::Remove(vec![marker.to_owned()])), "{plan:?}");
        for words in due {
            assert!(plan.steps.iter().any(|step| step.words.ends_with(words)), "{words}: {plan:?}");
        }
    }
}

/// The answers are read before the first login, so an unreachable node shows that they were accepted.
#[test]
fn answers_of_release_0_7_are_read_and_those_of_a_later_release_are_refused() {
    let home = Home::new("answers");
    let answers = released(RELEASE_0_7, "completion/answers-handmade.toml");
    let error = |text: &str| {
        std::fs::write(home.0.join("answers.toml"), text).unwrap();
        let output = home.hatui("provision complete --answers answers.toml --dry-run --json --node 127.0.0.1:1");
        serde_json::from_slice::<Value>(&output.stdout).unwrap()["error"].to_string()
    };
    let accepted = error(&answers);
    assert!(accepted.contains("127.0.0.1") && !accepted.contains("answers.toml"), "{accepted}");
    assert!(error(&answers.replace("version = 1", "version = 2")).contains("from a later release"));
}
