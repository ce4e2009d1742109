//! An outage has one story, also if the statuses are late, or come from both sides of a split.

use std::time::Duration;

use hatui_action::action::{OutagePhase, Stopwatch};
use hatui_model::model::{CompletedOperation, NodeKind, NodeName, ResourceId, Task};

use super::stopwatch::{advance, seconds};
use crate::support::world::World;

const PAIR: &str = "two nodes with DRBD 9, healthy";
const THREE: &str = "three nodes, healthy";

struct Story {
    world: World,
    stopwatch: Stopwatch,
}

impl Story {
    fn of(situation: &str) -> Self {
        let mut story = Self { world: World::named(situation), stopwatch: Stopwatch::default() };
        story.report("web-ip", Task::Start, "ha-node-1", 600);
        story.play("", 1);
        story
    }

    fn play(&mut self, change: &str, seconds: u64) -> &mut Self {
        self.world.apply(change);
        advance(&mut self.stopwatch, &mut self.world, seconds);
        self
    }

    fn report(&mut self, resource: &str, task: Task, node: &str, seconds_ago: u64) -> &mut Self {
        let (resource, node) = (ResourceId::new(resource), NodeName::new(node));
        let began_epoch = self.world.now.secs() - seconds_ago;
        let operation = CompletedOperation { resource, node, task, began_epoch, took: Duration::ZERO };
        self.world.status(|status| status.operations.push(operation.clone()));
        self
    }

    /// The events of all outages.
    fn events(&self) -> Vec<String> {
        let marks = self.stopwatch.over().iter().chain(self.stopwatch.running()).flat_map(|outage| &outage.marks);
        marks.map(|mark| format!("{} {}", mark.phase.word(), mark.of)).collect()
    }

    fn downtime(&self) -> Option<String> {
        Some(seconds(self.stopwatch.latest()?.longest(self.world.now)?.1))
    }

    fn fencing(&self, node: &str) -> String {
        format!("fencing = ['reboot {node} success by ha-node-2 at {}']", self.world.now.secs())
    }
}

const FIRST_IS_SILENT: &str = "by = ['ha-node-1']\nsilent = true";
const SECOND_IS_ALONE: &str = "by = ['ha-node-2']\nquorum = { ring = '2.50', members = ['ha-node-2'] }";
const SECOND_ACCUSES: &str = "by = ['ha-node-2']\ndc = 'ha-node-2'\nupdates = 31\nnodes = { ha-node-1 = 'unclean' }";

#[test]
fn outage_begins_when_the_node_falls_silent_although_pacemaker_is_slow() {
    let mut story = Story::of(PAIR);
    story.play(FIRST_IS_SILENT, 5).play(SECOND_IS_ALONE, 35);
    assert_eq!(story.events(), ["lost ha-node-1"]);
    assert_eq!(story.downtime().unwrap(), "38–40 s");
    assert_eq!(story.world.situation().services_down().unwrap().len(), 2);

    story.play(SECOND_ACCUSES, 5);
    assert_eq!(story.events(), ["lost ha-node-1"]);
    assert_eq!(story.downtime().unwrap(), "43–45 s");
}

#[test]
fn takeover_that_is_reported_late_has_the_times_of_its_records() {
    let mut story = Story::of(PAIR);
    story.play(FIRST_IS_SILENT, 5).play(SECOND_IS_ALONE, 0).play(SECOND_ACCUSES, 5);
    let fencing = story.fencing("ha-node-1");
    story.play("", 20).report("web-ip", Task::Start, "ha-node-2", 15);
    story.play(
        &format!(
            "{fencing}\nnodes = {{ ha-node-1 = 'offline' }}\nresources = {{ 'web/web-ip' = 'Started ha-node-2' }}"
        ),
        1,
    );

    let outage = story.stopwatch.running().unwrap();
    assert_eq!(seconds(outage.down[&ResourceId::new("web-ip")].span(story.world.now)), "13–18 s");
    assert_eq!(story.events(), ["lost ha-node-1", "fenced ha-node-1", "started web-ip"]);
    assert_eq!(outage.marks.iter().map(|mark| mark.at.since(outage.began).as_secs()).collect::<Vec<_>>(), [0, 11, 16]);
}

#[test]
fn status_that_lists_a_dead_node_again_is_no_recovery() {
    let mut story = Story::of(PAIR);
    story.play("failures = ['web-ip ha-node-1 monitor 7 not running']", 1);
    let failed_at = |story: &mut Story| {
        story.world.status(|status| status.failures[0].last_change = Some("Fri Jan 15 07:58:00 2027".into()));
    };
    failed_at(&mut story);
    story.play(FIRST_IS_SILENT, 5).play(SECOND_IS_ALONE, 0).play(SECOND_ACCUSES, 5).play("failures = []", 1);
    story.world.apply("failures = ['web-ip ha-node-1 monitor 7 not running']\nnodes = { ha-node-1 = 'online' }");
    failed_at(&mut story);
    story.play("", 10).play(SECOND_ACCUSES, 5);
    assert_eq!(story.events(), ["lost ha-node-1"]);
    assert!(story.stopwatch.running().unwrap().is_down());
}

#[test]
fn story_of_the_losing_side_is_withdrawn() {
    let mut story = Story::of(PAIR);
    story.play(SECOND_ACCUSES, 2);
    assert_eq!(story.events(), ["lost ha-node-1"]);

    story.world.apply("by = ['ha-node-2']\nsilent = true");
    let fencing = story.fencing("ha-node-2");
    story.play(&format!("by = ['ha-node-1']\nnodes = {{ ha-node-2 = 'offline' }}\n{fencing}"), 10);
    assert_eq!(story.events(), ["lost ha-node-2", "fenced ha-node-2"]);
    assert_eq!(story.downtime(), None);
}

#[test]
fn fenced_node_is_lost_before_the_status_shows_that() {
    let mut story = Story::of(PAIR);
    story.stopwatch.begin("fence", story.world.now);
    story.world.apply(FIRST_IS_SILENT);
    let fencing = story.fencing("ha-node-1");
    story.play(&format!("dc = 'ha-node-2'\nupdates = 31\n{fencing}"), 2);
    story.play("resources = { 'web/web-ip' = 'Started ha-node-2' }", 2).play("nodes = { ha-node-1 = 'offline' }", 2);
    assert_eq!(story.events(), ["command fence", "lost ha-node-1", "fenced ha-node-1", "started web-ip"]);
}

#[test]
fn late_status_with_the_old_start_is_no_start() {
    let mut story = Story::of(THREE);
    for state in ["Stopping ha-node-1", "Started ha-node-1", "Stopped"] {
        story.play(&format!("resources = {{ 'web/web-ip' = '{state}' }}"), 1);
    }
    story.report("web-ip", Task::Start, "ha-node-2", 0).play("resources = { 'web/web-ip' = 'Started ha-node-2' }", 1);
    assert_eq!(story.events(), ["stopped web-ip", "started web-ip"]);
}

#[test]
fn service_that_a_probe_finds_after_a_refresh_was_not_down() {
    let mut story = Story::of(THREE);
    story.stopwatch.begin("refresh", story.world.now);
    story
        .play("resources = { 'web/web-fs' = 'Stopped' }", 2)
        .play("resources = { 'web/web-fs' = 'Started ha-node-1' }", 1);
    assert_eq!((story.events(), story.downtime()), (vec!["command refresh".to_owned()], None));
}

#[test]
fn live_migration_is_no_downtime() {
    let mut story = Story::of(THREE);
    story.stopwatch.begin("move", story.world.now);
    story.play("resources = { 'web/web-ip' = 'Migrating ha-node-1' }", 4).report(
        "web-ip",
        Task::MigrateFrom,
        "ha-node-2",
        0,
    );
    story.play("resources = { 'web/web-ip' = 'Started ha-node-2' }", 1);
    assert_eq!((story.events(), story.downtime()), (vec!["command move".to_owned()], None));
}

#[test]
fn stop_on_the_source_of_a_live_migration_is_no_downtime() {
    let mut story = Story::of(THREE);
    story.stopwatch.begin("move", story.world.now);
    story.report("web-ip", Task::MigrateTo, "ha-node-1", 0);
    story.report("web-ip", Task::MigrateFrom, "ha-node-2", 0);
    story.play("resources = { 'web/web-ip' = 'Stopping ha-node-2' }", 1);
    story.play("resources = { 'web/web-ip' = 'Started ha-node-2' }", 1);
    assert_eq!((story.events(), story.downtime()), (vec!["command move".to_owned()], None));
}

#[test]
fn live_migration_from_a_node_that_leaves_at_once_is_no_downtime() {
    let mut story = Story::of(THREE);
    story.report("web-ip", Task::MigrateFrom, "ha-node-2", 0);
    story.play("resources = { 'web/web-ip' = 'Started ha-node-2' }\nnodes = { ha-node-1 = 'offline' }", 1);
    assert!(!story.stopwatch.running().unwrap().down.contains_key(&ResourceId::new("web-ip")));
}

#[test]
fn stop_for_lack_of_quorum_keeps_its_time_when_the_lost_node_returns() {
    let mut story = Story::of(THREE);
    story.play("nodes = { ha-node-3 = 'unclean' }", 2).play("resources = { 'web/web-ip' = 'Stopped' }", 40);
    story.play("nodes = { ha-node-3 = 'online' }", 10);
    assert_eq!(story.downtime().unwrap(), "50 s");
}

#[test]
fn clone_is_down_while_no_instance_runs() {
    let mut story = Story::of("plans: a plain clone");
    story.play("resources = { 'dlm-clone*/dlm' = ['Started ha-node-1', 'Stopped', 'Stopped'] }", 2);
    story.report("dlm", Task::Stop, "ha-node-1", 0);
    story.play("resources = { 'dlm-clone*/dlm' = ['Stopped', 'Stopped', 'Stopped'] }", 3);
    assert_eq!(story.world.situation().services_down().unwrap(), [ResourceId::new("dlm-clone")]);
    story.play("resources = { 'dlm-clone*/dlm' = ['Stopped', 'Started ha-node-2', 'Stopped'] }", 1);
    story.play("resources = { 'dlm-clone*/dlm' = ['Started ha-node-1', 'Started ha-node-2', 'Stopped'] }", 1);
    assert_eq!(story.events(), ["stopped dlm", "started dlm"]);
    assert_eq!(story.downtime().unwrap(), "3 s");
}

#[test]
fn old_fencing_is_no_event_when_a_split_ends() {
    let mut story = Story::of(PAIR);
    let old = "'reboot ha-node-1 success by ha-node-2 at 1799990000'";
    for events in [old.to_owned(), format!("'reboot ha-node-1 pending from ha-node-2', {old}"), old.to_owned()] {
        story.play(&format!("fencing = [{events}]"), 1);
    }
    let fencings = story.world.cluster.log().newest_first().filter(|event| event.description.starts_with("fencing"));
    assert_eq!(fencings.map(|event| event.description.as_str()).collect::<Vec<_>>(), ["fencing: reboot pending"]);
}

#[test]
fn loss_of_a_remote_node_is_dated_by_the_monitor_of_its_connection() {
    let mut story = Story::of(THREE);
    story.play("resources = { 'web/web-ip' = 'Started ha-node-3' }", 200);
    story.world.apply("nodes = { ha-node-3 = 'unclean' }\nfailures = ['ha-node-3 ha-node-1 monitor 1 error']");
    story.world.status(|status| {
        status.members[2].kind = NodeKind::Remote;
        (status.failures[0].interval_ms, status.failures[0].exec_ms) = (Some(5000), None);
    });
    assert_eq!(story.play("", 1).downtime().unwrap(), "0–6 s");
}

#[test]
fn service_may_have_run_until_its_stop_has_failed() {
    let mut story = Story::of(THREE);
    story.play("resources = { 'web/web-ip' = 'Stopping ha-node-1' }", 1).play("", 19);
    story.play("failures = ['web-ip ha-node-1 stop 1 error']", 1);
    assert_eq!(story.downtime().unwrap(), "1–21 s");
}

#[test]
fn volume_that_is_still_primary_after_its_failed_demotion_was_not_down() {
    let mut story = Story::of(PAIR);
    story.play("resources = { 'store-clone+/store' = ['Demoting ha-node-1', 'Unpromoted ha-node-2'] }", 1).play("", 19);
    story.play("failures = ['store ha-node-1 demote 1 error']", 1);
    assert_eq!(story.downtime().unwrap(), "1 s");
}

#[test]
fn slow_stop_stands_at_its_end_and_its_downtime_at_its_beginning() {
    let mut story = Story::of(THREE);
    story.play("resources = { 'web/web-ip' = 'Stopping ha-node-1' }", 1).play("", 11);
    story.play("resources = { 'web/web-ip' = 'Stopped' }", 1);
    assert_eq!(story.stopwatch.running().unwrap().phase(OutagePhase::Stopped), Some(Duration::from_secs(12)));
    assert_eq!(story.downtime().unwrap(), "13 s");
}
