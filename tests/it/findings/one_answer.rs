//! A command that answers once finds what the monitor finds, also with the rules that have a delay.

use std::collections::BTreeSet;

use crate::support::cases::play::{Order, Outcome, Player};

/// Longer than any delay that is waited for.
const MONITOR_S: u64 = 20;

/// A long stop takes its start from the status, so no command waits for it.
fn rules(outcome: &Outcome) -> BTreeSet<&'static str> {
    let waited_for = outcome.raw.iter().filter(|finding| !finding.title.contains("DOWN: web-fs Stopping"));
    waited_for.map(|finding| finding.rule.id()).collect()
}

/// A command waits for the data of each node before it waits for findings.
fn has_all_data(outcome: &Outcome) -> bool {
    rules(outcome).is_disjoint(&BTreeSet::from(["blind", "node-silent", "data-stale"]))
}

#[test]
fn each_delayed_finding_is_waited_for() {
    let mut delayed = BTreeSet::new();
    for (file, case) in super::cases() {
        let start = case.step.iter().map(|step| step.at).max().unwrap_or(0);
        let mut player = Player::new(&case, Order::Named);
        let first = player.until(start);
        let monitor = player.clone().until(start + MONITOR_S);
        let late = &rules(&monitor) - &rules(&first);
        if late.is_empty() || !has_all_data(&monitor) {
            continue;
        }

        let mut moments = (start..=start + MONITOR_S).map(|second| player.until(second));
        let answer = moments.find(|outcome| !outcome.cluster.needs_more_time(first.now, outcome.now)).unwrap();
        assert!(late.is_subset(&rules(&answer)), "{file}.toml: {}: {late:?} in {:?}", case.name, answer.findings);
        delayed.extend(late);
    }
    // A new rule with a delay needs a case, and then appears here.
    assert_eq!(
        Vec::from_iter(delayed),
        [
            "drbd-copies-missing",
            "drbd-differs",
            "drbd-disconnected",
            "drbd-not-promoted",
            "drbd-not-up-to-date",
            "drbd-resync-stalled",
            "drbd-split-brain",
            "fence-device-stopped",
            "handler-constraint",
            "left-over",
            "link-disputed",
            "nameless",
            "no-dc",
            "no-pacemaker",
            "node-pending",
            "quorum-disputed",
            "resource-down",
            "service-down",
            "split-cluster",
            "timers-differ",
            "tool-failed",
            "views-differ"
        ]
    );
}

#[test]
fn healthy_cluster_is_not_waited_for() {
    let cases = super::cases().into_iter().filter(|(file, case)| *file == "well" && case.step.is_empty());
    let healthy: Vec<_> = cases
        .map(|(_, case)| Player::new(&case, Order::Named).until(0))
        .filter(|outcome| outcome.verdict == "HEALTHY")
        .collect();
    assert!(!healthy.is_empty());
    assert!(healthy.iter().all(|outcome| !outcome.cluster.needs_more_time(outcome.now, outcome.now)));
}
