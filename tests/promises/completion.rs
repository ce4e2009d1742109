//! What `hatui provision complete` of a release has read, and what it has left on the nodes when it was killed.

use hatui_base::wire::Stamp;
use hatui_provision::completion::describe_for_completion;
use hatui_provision::spec::Spec;
use hatui_provision::{Facts, Job, Plan, Probe, plan, read_machine};
use serde_json::Value;

use crate::{Home, RELEASE_0_7, RELEASE_0_8, released};

/// The plan for the nodes as a killed run has left them.
fn continued(release: &str, moment: &str, fencing: Option<&str>) -> Plan {
    let file = |name: &str| released(release, &format!("completion/{moment}/{name}"));
    let nodes = ["ha-node-1.report", "ha-node-2.report"].map(file).map(|report| {
        let nonce = report.split(' ').nth(1).unwrap();
        read_machine(nonce, report.as_bytes(), Stamp::default(), Stamp::default()).unwrap()
    });
    for line in file("etc/hatui/files").lines() {
        let (sum, path) = line.split_once("  ").unwrap();
        assert_eq!(nodes[0].files[path].written.as_deref(), Some(sum), "{path}");
    }
    let facts = Facts { nodes: nodes.map(|node| Probe::Read(Box::new(node))).into(), ..Facts::default() };
    let mut draft = describe_for_completion(&facts);
    draft.fencing = fencing.map(|answer| toml::from_str(answer).unwrap());
    plan(&Spec::of(&draft).unwrap(), &facts)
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
        let plan = continued(RELEASE_0_7, moment, Some("agent = 'fence_hatuilab'"));
        assert!(!plan.is_refused(), "{plan:?}");
        assert!(plan.steps.iter().any(|step| step.job == Job::Remove(vec![marker.to_owned()])), "{plan:?}");
        for words in due {
            assert!(plan.steps.iter().any(|step| step.description.ends_with(words)), "{words}: {plan:?}");
        }
    }
}

/// No answer names qnetd, so only the marker says that the fencing delay must still go.
#[test]
fn third_vote_of_release_0_8_is_finished_without_an_answer() {
    let last = ["set pcmk_delay_base=0 for fence-1", "remove /etc/hatui/due-third-vote"];
    let restart =
        ["start Corosync", "start corosync-qdevice", "let the services start", "wait for the vote of the qdevice"];
    for (moment, is_stopped) in [("stopped", true), ("delays", false)] {
        let plan = continued(RELEASE_0_8, moment, None);
        assert!(!plan.is_refused(), "{plan:?}");
        let position = |words: &&str| plan.steps.iter().position(|step| step.description.ends_with(words));
        assert!(restart.iter().all(|words| position(words).is_some() == is_stopped), "{moment}: {plan:?}");
        assert!(last.iter().all(|words| position(words).is_some()), "{moment}: {plan:?}");
        assert!(restart.iter().chain(&last).filter_map(position).is_sorted(), "{moment}: {plan:?}");
    }
}

/// The answers are read before the first login, so an unreachable node shows that they were accepted.
#[test]
fn answers_of_the_releases_are_read_and_those_of_a_later_release_are_refused() {
    let home = Home::new("answers");
    let answers = released(RELEASE_0_7, "completion/answers-handmade.toml");
    let error = |text: &str| {
        std::fs::write(home.0.join("answers.toml"), text).unwrap();
        let output = home.hatui("provision complete --answers answers.toml --dry-run --json --node 127.0.0.1:1");
        serde_json::from_slice::<Value>(&output.stdout).unwrap()["error"].to_string()
    };
    let later = ["completion", "fencing/pve", "fencing/vbox"]
        .map(|folder| released(RELEASE_0_8, &format!("{folder}/answers-handmade.toml")));
    for text in later.iter().chain([&answers]) {
        let accepted = error(text);
        assert!(accepted.contains("127.0.0.1") && !accepted.contains("answers.toml"), "{accepted}");
    }
    assert!(error(&answers.replace("version = 1", "version = 2")).contains("from a later release"));
}
