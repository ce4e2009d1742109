//! Each fix is a promise: on a real cluster with the problem, hatui names the cause, and the printed command removes it.
//!
//! The cases are in `fixes/*.toml`. The resource `app` prefers the second node.

mod case;

use std::time::{Duration, Instant};

use case::{Case, Subject};
use hatui_test_harness::lab::{Lab, NODES};
use serde_json::Value;

use crate::own_lab::{configure, hatui, shell, try_all, wait_until_idle};

/// The programs with which the command in a fix begins.
const TOOLS: [&str; 5] = ["crm_", "cibadmin ", "stonith_admin ", "corosync-c", "systemctl "];

/// The nodes have no systemd. This stands in for the commands that start and restart the cluster stack.
const SYSTEMCTL: &str = r#"systemctl() { [ "$1" != restart ] || lab-stack stop; lab-stack start; }"#;

/// The cases that each run of CI tries.
pub(super) fn some_work() {
    try_all(case::all().into_iter().filter(|case| case.quick).collect(), 1, Case::title, prove);
}

pub(super) fn all_work() {
    try_all(case::all(), 4, Case::title, prove);
}

fn prove(case: &Case) {
    let lab = case.nodes.start();
    shell(&lab, &case.before);
    configure(&lab, &case.configuration());
    wait_until_idle(&lab, None);
    if !case.after.is_empty() {
        shell(&lab, &case.after);
        wait_until_idle(&lab, None);
    }
    for command in &case.lab {
        lab.run(&command.split(' ').collect::<Vec<_>>());
    }
    match &case.subject {
        Subject::Why(cause) => prove_cause(&lab, case, cause),
        Subject::Finding(rule) => prove_finding(&lab, case, rule),
    }
}

fn prove_cause(lab: &Lab, case: &Case, cause: &str) {
    let reason = wait_for(case, || first_reason(lab, &case.resource, &case.node, cause));
    if case.is_final {
        return;
    }
    let fix = final_fix(lab, case, &reason["fix"]);
    run_fix(lab, case, &fix);
    wait_for(case, || {
        let located = shell(lab, &format!("crm_resource --locate -r {} 2>&1", case.resource));
        let is_there = |line: &str| line.contains(&case.node) && (!case.promoted || line.ends_with("Promoted"));
        if located.lines().any(is_there) { Ok(()) } else { Err(format!("after {fix}: {located}")) }
    });
}

/// Follows a fix that names the next question to the one that has a command.
fn final_fix(lab: &Lab, case: &Case, fix: &Value) -> String {
    let fix = fix.as_str().unwrap_or_else(|| panic!("{}: no fix", case.title()));
    let Some((_, other)) = fix.split_once("hatui why ") else { return fix.to_owned() };
    // The connection of a Remote node runs on a member.
    let node = if other == case.node { NODES[1] } else { &case.node };
    final_fix(lab, case, &wait_for(case, || first_reason(lab, other, node, ""))["fix"])
}

/// The first reason for a node. It must contain `cause`, and no node may be unexplained.
fn first_reason(lab: &Lab, resource: &str, name: &str, cause: &str) -> Result<Value, String> {
    let (_, why) = hatui(lab, &["why", resource]);
    let node = list(&why["nodes"]).find(|node| node["node"] == name).unwrap_or(&Value::Null);
    let reason = list(&node["reasons"]).chain(list(&node["unpromoted"])).next().unwrap_or(&Value::Null);
    let is_named = reason["words"].as_str().is_some_and(|words| words.contains(cause));
    if is_named && !why.to_string().contains("\"unexplained\"") {
        return Ok(reason.clone());
    }
    let words = |node: &Value| {
        let reasons = list(&node["reasons"]).chain(list(&node["unpromoted"])).map(|reason| reason["words"].to_string());
        format!("{} {} {}: {}", node["node"], node["standing"], node["score"], reasons.collect::<Vec<_>>().join(", "))
    };
    Err(list(&why["nodes"]).map(words).collect::<Vec<_>>().join("\n"))
}

fn prove_finding(lab: &Lab, case: &Case, rule: &str) {
    let find = |subject: Option<&Value>| {
        let (_, status) = hatui(lab, &["status"]);
        let title = |found: &Value| format!("{} {}", found["rule"], found["words"]);
        let titles: Vec<_> = list(&status["findings"]).map(title).collect();
        let is_wanted =
            |found: &&Value| found["rule"] == rule && subject.is_none_or(|subject| found["subject"] == *subject);
        list(&status["findings"]).find(is_wanted).cloned().ok_or_else(|| titles.join("\n"))
    };
    let finding = wait_for(case, || find(None));
    run_fix(lab, case, &final_fix(lab, case, &finding["help"]));
    wait_for(case, || match find(Some(&finding["subject"])) {
        Ok(still) => Err(format!("after {}: {}", finding["help"], still["words"])),
        Err(_) => Ok(()),
    });
}

/// Does what the prose of a fix asks for, then runs its commands as printed, on the nodes that it names.
fn run_fix(lab: &Lab, case: &Case, fix: &str) {
    shell(lab, &case.repair);
    let lines = fix.lines().filter(|line| case.step.as_ref().is_none_or(|step| line.contains(step)));
    let mut count = 0;
    for line in lines {
        if let Some((_, action)) = line.split_once("hatui cluster ").filter(|_| case.step.is_some()) {
            let (code, text) = lab.run_hatui(&[
                "run",
                "--yes",
                "--confirm",
                NODES[0],
                "-n",
                NODES[1],
                &format!("cluster {}", action.replace("NODE", NODES[1])),
            ]);
            assert_eq!(code, 0, "{}: {text}", case.title());
            count += 1;
        }
        let Some(start) = TOOLS.iter().filter_map(|tool| line.find(tool)).min() else { continue };
        let (prose, command) = line.split_at(start);
        let is_named = |node: &&str| {
            prose.contains("on each") || prose.ends_with(&format!("{node}# ")) || prose.contains(&format!("on {node}:"))
        };
        let mut nodes: Vec<&str> = NODES.into_iter().take(case.node_count()).filter(is_named).collect();
        nodes.extend(nodes.is_empty().then_some(NODES[1]));
        for node in nodes {
            let output = lab.output(&["exec", node, "sh", "-c", &format!("{SYSTEMCTL}; {command}")]);
            assert!(output.status.success(), "{}: {line}: {}", case.title(), String::from_utf8_lossy(&output.stderr));
        }
        count += 1;
    }
    assert!(count > 0 || !case.repair.is_empty(), "{}: no command in: {fix}", case.title());
}

/// Asks until there is an answer. Each question takes a login, so no pause is needed.
fn wait_for<T>(case: &Case, mut ask: impl FnMut() -> Result<T, String>) -> T {
    let began = Instant::now();
    loop {
        match ask() {
            Ok(answer) => return answer,
            Err(last) => assert!(began.elapsed() < Duration::from_secs(case.patience), "{}:\n{last}", case.title()),
        }
    }
}

fn list(array: &Value) -> impl Iterator<Item = &Value> {
    array.as_array().into_iter().flatten()
}
