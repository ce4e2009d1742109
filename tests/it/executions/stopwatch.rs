//! The stopwatch in simulated situations.

use std::time::Duration;

use hatui::action::{Downtime, OutagePhase, OutageTimeline, Stopwatch};
use hatui::model::{CompletedOperation, Item, NodeName, PacemakerStatus, ResourceId, Role, Task};

use crate::support::world::World;

/// Advances the time, with one observation per second; returns whether an interruption ended.
fn watch(watch: &mut Stopwatch, world: &mut World, seconds: u64) -> bool {
    for _ in 0..seconds {
        world.pass(1);
        watch.observe(world.situation());
    }
    !watch.take_news().is_empty()
}

fn monitored(status: &mut PacemakerStatus, ids: &[&str], node: &str) {
    for id in ids {
        status.monitored.retain(|(of, _)| of.as_str() != *id);
        status.monitored.insert((ResourceId::new(id), NodeName::new(node)));
    }
}

/// A downtime in whole seconds, if it is one number.
fn seconds(downtime: Downtime) -> String {
    if downtime.least() == downtime.most() { format!("{} s", downtime.most().as_secs()) } else { downtime.to_string() }
}

/// The interruption as text: each event with its second, and the downtimes.
fn timeline(interruption: &OutageTimeline) -> String {
    let mut marks: Vec<String> = Vec::new();
    for mark in &interruption.marks {
        marks.push(format!("{} {} {}", mark.at.since(interruption.began).as_secs(), mark.phase.word(), mark.of));
    }
    let end = interruption.ended.expect("a course that is over");
    let down = interruption.down.iter().map(|(id, outage)| format!("{id} {}", seconds(outage.span(end))));
    let down: Vec<String> = down.collect();
    let took = end.since(interruption.began).as_secs();
    format!("{}: {}; down: {}; took {took} s", interruption.title, marks.join(", "), down.join(", "))
}

const WEB_ON_2: &str = "resources = { \"web/web-fs\" = \"Started ha-node-2\", \"web/web-ip\" = \"Started ha-node-2\" }";

#[test]
fn a_move_is_timed_from_the_command_to_the_first_healthy_monitor() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    it.begin("move web to ha-node-2", world.now);
    watch(&mut it, &mut world, 1);
    world.happens("resources = { \"web/web-ip\" = \"Stopped\" }");
    watch(&mut it, &mut world, 1);
    world.happens("resources = { \"web/web-fs\" = \"Stopped\" }");
    watch(&mut it, &mut world, 2);
    world.happens("resources = { \"web/web-fs\" = \"Started ha-node-2\" }");
    watch(&mut it, &mut world, 1);
    world.happens(WEB_ON_2);
    watch(&mut it, &mut world, 1);
    it.settle(world.now);
    assert!(it.running().is_none(), "nothing is down");
    assert_eq!(it.take_news().len(), 1, "it is over");
    assert!(!watch(&mut it, &mut world, 1), "nothing more is seen");
    // A monitor after the verdict still counts: the interruption is reported again, exactly once.
    world.status(|status| monitored(status, &["web-fs", "web-ip"], "ha-node-2"));
    assert!(watch(&mut it, &mut world, 1));
    assert!(!watch(&mut it, &mut world, 1));
    assert_eq!(
        timeline(it.latest().expect("a course")),
        "move web to ha-node-2: 0 command move web to ha-node-2, 1 stopped web-ip, 2 stopped web-fs, \
         4 started web-fs, 5 started web-ip, 7 healthy web-ip; down: web-fs 2 s, web-ip 4 s; took 6 s"
    );
}

#[test]
fn an_action_that_is_not_started_has_no_course() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    it.begin("move web to ha-node-2", world.now);
    watch(&mut it, &mut world, 1);
    it.abandon();
    assert!(it.take_news().is_empty());
    assert_eq!((it.running(), it.over().len()), (None, 0));
    // Services that went down meanwhile get their own interruption.
    it.begin("move web to ha-node-2", world.now);
    world.happens("resources = { \"web/web-ip\" = \"Stopped\" }");
    watch(&mut it, &mut world, 2);
    it.abandon();
    world.happens("resources = { \"web/web-ip\" = \"Started ha-node-1\" }");
    watch(&mut it, &mut world, 1);
    world.status(|status| monitored(status, &["web-ip"], "ha-node-1"));
    watch(&mut it, &mut world, 1);
    let outage = it.latest().expect("a course");
    assert!(!outage.by_action, "{outage:?}");
    assert!(timeline(outage).starts_with("web-ip stopped: 0 stopped web-ip, 2 started web-ip"), "{}", timeline(outage));
}

#[test]
fn a_service_that_stops_again_at_once_counts_as_down_all_the_time() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| monitored(status, &["web-fs", "web-ip"], "ha-node-1"));
    watch(&mut it, &mut world, 1);
    it.begin("move web to ha-node-2", world.now);
    let began = world.now;
    // One node reports it as stopped, then another node reports the earlier state.
    for resources in
        ["\"web/web-ip\" = \"Stopped\"", "\"web/web-ip\" = \"Started ha-node-1\"", "\"web/web-ip\" = \"Stopped\""]
    {
        world.happens(&format!("resources = {{ {resources} }}"));
        watch(&mut it, &mut world, 1);
    }
    world.happens("resources = { \"web/web-ip\" = \"Started ha-node-2\" }");
    world.status(|status| monitored(status, &["web-ip"], "ha-node-2"));
    watch(&mut it, &mut world, 1);
    assert_eq!((it.over().len(), it.running()), (1, None), "one course, and it is over");
    assert_eq!(
        timeline(it.of_action(began).expect("the action's")),
        "move web to ha-node-2: 0 command move web to ha-node-2, 0 stopped web-ip, 1 started web-ip, 2 stopped web-ip, \
         3 started web-ip, 3 healthy web-ip; down: web-ip 3 s; took 3 s"
    );
}

/// The second node reports the first one as lost.
const LOST: &str = "by = [\"ha-node-2\"]\ndc = \"ha-node-2\"\nupdates = 31\nnodes = { ha-node-1 = \"unclean\" }\n\
                    fencing = [\"reboot ha-node-1 pending from ha-node-2\"]";
const FENCED: &str = "nodes = { ha-node-1 = \"offline\" }\n\
                      fencing = [\"reboot ha-node-1 success by ha-node-2 at 1800000005\"]";
const STORE_ON_2: &str = "resources = { \"store-clone+/store\" = [\"Stopped\", \"Promoted ha-node-2\"] }";
const SILENT: &str = "by = [\"ha-node-1\"]\nsilent = true";

#[test]
fn a_power_cut_counts_from_the_last_report_of_the_node() {
    let (mut world, mut it) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    // The power fails within 1 s after the last report. The cluster shows it 4 s later.
    world.happens(SILENT);
    watch(&mut it, &mut world, 4);
    world.happens(LOST);
    watch(&mut it, &mut world, 4);
    world.happens(FENCED);
    watch(&mut it, &mut world, 1);
    world.happens(STORE_ON_2);
    watch(&mut it, &mut world, 2);
    world.happens(WEB_ON_2);
    assert!(!watch(&mut it, &mut world, 3), "it is not over before a monitor found it well");
    world.status(|status| monitored(status, &["web-fs", "web-ip", "store"], "ha-node-2"));
    assert!(watch(&mut it, &mut world, 1));
    assert_eq!(
        timeline(&it.over()[0]),
        "ha-node-1 lost: 2 lost ha-node-1, 6 fenced ha-node-1, 7 promoted store, 9 started web-fs, 9 started web-ip, \
         12 healthy web-ip; down: store 6–9 s, web-fs 8–11 s, web-ip 8–11 s; took 12 s"
    );
    assert!(!it.over()[0].by_action);
    // The return of the node interrupts nothing.
    world.happens("nodes = { ha-node-1 = \"online\" }\nresources = { \"store-clone+/store\" = [\"Unpromoted ha-node-1\", \"Promoted ha-node-2\"] }");
    watch(&mut it, &mut world, 5);
    assert_eq!((it.running(), it.over().len()), (None, 1));
}

#[test]
fn a_start_that_ends_during_a_slow_query_is_not_dated_before_it() {
    let (mut world, mut it) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    for (event, seconds) in [(SILENT, 4), (LOST, 4), (FENCED, 1), (STORE_ON_2, 2), (WEB_ON_2, 0)] {
        world.happens(event);
        watch(&mut it, &mut world, seconds);
    }
    // The query begins now and takes a second.
    let (began_epoch, took) = (world.situation().now.secs() - 1, Duration::from_millis(1600));
    world.status(|status| {
        let (resource, node) = (ResourceId::new("web-ip"), NodeName::new("ha-node-2"));
        status.operations.push(CompletedOperation { resource, node, task: Task::Start, began_epoch, took });
    });
    watch(&mut it, &mut world, 1);
    let down = |id: &str| seconds(it.running().unwrap().down[&ResourceId::new(id)].span(world.situation().now));
    assert_eq!([down("web-fs"), down("web-ip")], ["8–11 s", "9–12 s"]);
}

#[test]
fn a_lost_node_that_still_reports_may_run_services_until_it_is_fenced() {
    let (mut world, mut it) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens(LOST);
    watch(&mut it, &mut world, 3);
    world.happens(SILENT);
    world.happens(FENCED);
    watch(&mut it, &mut world, 2);
    world.happens(STORE_ON_2);
    world.happens(WEB_ON_2);
    watch(&mut it, &mut world, 1);
    // Lost at 0, last report at 3, recovered at 5.
    let (id, downtime) = it.latest().and_then(|outage| outage.longest(world.now)).expect("a downtime");
    assert_eq!((id.as_str(), seconds(downtime)), ("web-ip", "1–5 s".to_owned()));
}

#[test]
fn a_loss_is_not_part_of_the_earlier_loss_of_a_node_without_services() {
    let (mut world, mut it) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    for event in ["nodes = { ha-node-2 = \"unclean\" }", "nodes = { ha-node-2 = \"online\" }"] {
        world.happens(event);
        watch(&mut it, &mut world, 10);
    }
    assert_eq!(it.running().expect("a course").title, "ha-node-2 lost");
    for event in [LOST, SILENT, FENCED] {
        world.happens(event);
        watch(&mut it, &mut world, 2);
    }
    assert_eq!(it.running().expect("a course").title, "ha-node-1 lost");
}

#[test]
fn a_downtime_is_found_in_a_course_that_began_before_it() {
    let (mut world, mut it) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    it.begin("earlier", world.now);
    watch(&mut it, &mut world, 10);
    let since = world.now;
    for event in [LOST, SILENT, FENCED, STORE_ON_2, WEB_ON_2] {
        world.happens(event);
        watch(&mut it, &mut world, 2);
    }
    let outage = it.latest().expect("a course");
    assert!(outage.began < since);
    assert_eq!(it.down_since(since, world.now), Some(outage.longest(world.now).expect("a downtime").1));
    assert_eq!(it.down_since(world.now, world.now), None);
}

#[test]
fn a_failed_resource_counts_as_down_since_its_last_successful_monitor() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens(
        "resources = { \"web/web-ip\" = \"Started ha-node-1 failed\" }\nfailures = [\"web-ip ha-node-1 monitor 7 not running\"]",
    );
    world.status(|status| {
        for failure in &mut status.failures {
            (failure.interval_ms, failure.exec_ms) = (Some(10_000), Some(40));
        }
    });
    watch(&mut it, &mut world, 2);
    world.happens("resources = { \"web/web-ip\" = \"Started ha-node-1\" }");
    world.status(|status| monitored(status, &["web-ip"], "ha-node-1"));
    assert!(watch(&mut it, &mut world, 1));
    assert_eq!(
        timeline(&it.over()[0]),
        "web-ip failed: 0 failed web-ip, 0 stopped web-ip, 2 started web-ip, 2 healthy web-ip; down: web-ip 2–13 s; took 2 s"
    );
}

#[test]
fn the_cluster_history_gives_the_times_of_a_gap_without_data() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    let known = world.now.secs();
    world.silence();
    world.happens(WEB_ON_2);
    world.status(|status| {
        for id in ["web-fs", "web-ip"] {
            let done = |task: Task, node: &str, second: u64, took: u64| CompletedOperation {
                resource: ResourceId::new(id),
                node: NodeName::new(node),
                task,
                began_epoch: known + second,
                took: Duration::from_secs(took),
            };
            status.operations.push(done(Task::Stop, "ha-node-1", 10, 1));
            status.operations.push(done(Task::Start, "ha-node-2", 14, 2));
        }
        monitored(status, &["web-fs", "web-ip"], "ha-node-2");
    });
    watch(&mut it, &mut world, 30);
    assert_eq!((it.running(), it.over().len()), (None, 0));
    world.speak();
    assert!(watch(&mut it, &mut world, 1));
    assert_eq!(
        timeline(&it.over()[0]),
        "web-fs stopped: 19 stopped web-fs, 19 stopped web-ip, 19 started web-fs, 19 started web-ip, 19 healthy web-ip; \
         down: web-fs 5–7 s, web-ip 5–7 s; took 19 s"
    );
    assert!(!watch(&mut it, &mut world, 30), "it is told once");
}

/// Adds an operation of each member of the group `web` on ha-node-1 to the history.
fn did(status: &mut PacemakerStatus, task: Task) {
    for id in ["web-fs", "web-ip"] {
        let (resource, node) = (ResourceId::new(id), NodeName::new("ha-node-1"));
        status.operations.push(CompletedOperation {
            resource,
            node,
            task,
            began_epoch: 1_700_000_000,
            took: Duration::ZERO,
        });
    }
}

/// Makes the group `web` appear as it does while the cluster collects the history again.
fn without_history(status: &mut PacemakerStatus) {
    status.operations.clear();
    for item in &mut status.resources {
        if let Item::Group(group) = item {
            group.members.iter_mut().for_each(|part| (part.role, part.on) = (Role::Stopped, Vec::new()));
        }
    }
}

#[test]
fn a_status_that_is_being_collected_is_no_interruption() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| did(status, Task::Start));
    let healthy = world.voices["ha-node-1"].status.clone();
    watch(&mut it, &mut world, 1);
    let events = world.cluster.log().len();
    world.status(without_history);
    watch(&mut it, &mut world, 2);
    assert_eq!(world.situation().services_down(), Some(Vec::new()));
    world.status(|status| *status = healthy.clone());
    watch(&mut it, &mut world, 2);
    assert_eq!((it.running(), it.over().len(), world.cluster.log().len()), (None, 0, events));
}

#[test]
fn an_outage_while_the_status_is_collected_is_shown_late_with_its_start() {
    let down = |it: &Stopwatch, world: &World| {
        let (_, downtime) = it.running()?.longest(world.now)?;
        Some(seconds(downtime))
    };
    // The history stays empty for longer than it takes to collect it.
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| did(status, Task::Start));
    watch(&mut it, &mut world, 1);
    world.status(without_history);
    watch(&mut it, &mut world, 4);
    assert_eq!(down(&it, &world), None);
    watch(&mut it, &mut world, 1);
    assert_eq!(down(&it, &world).as_deref(), Some("5 s"));
    // The next status has the stop in its history: it happened at some time in between.
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| did(status, Task::Start));
    watch(&mut it, &mut world, 1);
    world.status(without_history);
    watch(&mut it, &mut world, 2);
    world.status(|status| did(status, Task::Stop));
    watch(&mut it, &mut world, 1);
    assert_eq!(down(&it, &world).as_deref(), Some("1–3 s"));
}

#[test]
fn a_node_that_was_lost_before_the_status_is_collected_counts_from_its_last_report() {
    let (mut world, mut it) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    let store = |status: &mut PacemakerStatus| {
        let (resource, node) = (ResourceId::new("store"), NodeName::new("ha-node-2"));
        let (began_epoch, took) = (1_700_000_000, Duration::ZERO);
        status.operations = vec![CompletedOperation { resource, node, task: Task::Start, began_epoch, took }];
    };
    world.happens("dc = \"ha-node-2\"");
    world.status(store);
    watch(&mut it, &mut world, 1);
    world.happens(SILENT);
    watch(&mut it, &mut world, 4);
    // The DC collects the history of its node.
    world.status(|status| {
        status.operations.clear();
        for item in &mut status.resources {
            let Item::Clone(set) = item else { continue };
            for instance in &mut set.instances {
                if let Item::Primitive(part) = instance {
                    part.on.retain(|node| node.as_str() != "ha-node-2");
                }
            }
        }
    });
    watch(&mut it, &mut world, 2);
    assert_eq!(it.running(), None);
    world.status(store);
    world.happens(LOST);
    watch(&mut it, &mut world, 1);
    let (id, downtime) = it.latest().and_then(|outage| outage.longest(world.now)).expect("a downtime");
    assert_eq!((id.as_str(), seconds(downtime)), ("web-ip", "5–7 s".to_owned()));
}

#[test]
fn a_resource_that_was_stopped_and_started_does_not_stay_down() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    it.begin("stop web-fs", world.now);
    // Dependent resources stop too, without a target role.
    world.happens("resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped\" }");
    watch(&mut it, &mut world, 2);
    it.settle(world.now);
    watch(&mut it, &mut world, 10);
    it.begin("start web-fs", world.now);
    assert!(it.over()[0].is_down(), "it is down");
    it.take_news();
    world.happens("resources = { \"web/web-fs\" = \"Started ha-node-1\", \"web/web-ip\" = \"Started ha-node-1\" }");
    assert!(watch(&mut it, &mut world, 1), "its end is news");
    assert!(!it.over()[0].is_down());
    assert_eq!(it.over()[0].longest(world.now).map(|(_, downtime)| seconds(downtime)).as_deref(), Some("12 s"));
}

#[test]
fn a_failure_that_is_recovered_in_place_counts_from_the_failure() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens(
        "resources = { \"web/web-ip\" = \"Started ha-node-1 failed\" }\nfailures = [\"web-ip ha-node-1 monitor 7 not running\"]",
    );
    watch(&mut it, &mut world, 1);
    world.happens("resources = { \"web/web-ip\" = \"Stopped\" }");
    watch(&mut it, &mut world, 1);
    world.happens("resources = { \"web/web-ip\" = \"Started ha-node-1\" }");
    world.status(|status| monitored(status, &["web-ip"], "ha-node-1"));
    assert!(watch(&mut it, &mut world, 1));
    assert_eq!(
        timeline(&it.over()[0]),
        "web-ip failed: 0 failed web-ip, 0 stopped web-ip, 2 started web-ip, 2 healthy web-ip; down: web-ip 2 s; took 2 s"
    );
}

#[test]
fn two_downtimes_of_a_service_are_added_without_the_time_between() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    let stopped = "resources = { \"web/web-ip\" = \"Stopped\" }";
    let started = "resources = { \"web/web-ip\" = \"Started ha-node-1\" }";
    watch(&mut it, &mut world, 1);
    for (toml, seconds) in [(stopped, 2), (started, 60), (stopped, 3), (started, 1)] {
        world.happens(toml);
        watch(&mut it, &mut world, seconds);
    }
    world.status(|status| monitored(status, &["web-ip"], "ha-node-1"));
    assert!(watch(&mut it, &mut world, 1));
    assert_eq!(
        timeline(it.latest().expect("a course")),
        "web-ip stopped: 0 stopped web-ip, 2 started web-ip, 62 stopped web-ip, 65 started web-ip, 66 healthy web-ip; \
         down: web-ip 5 s; took 66 s"
    );
}

#[test]
fn an_interruption_ends_after_a_long_time_even_if_a_service_stays_down() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens(
        "resources = { \"web/web-ip\" = \"Stopped\" }\nfailures = [\"web-ip ha-node-1 start 1 no such address\"]",
    );
    assert!(!watch(&mut it, &mut world, 30 * 60), "it is down");
    assert!(watch(&mut it, &mut world, 2 * 60), "it is down for good");
    assert!(it.running().is_none() && it.over()[0].is_down());
    // The next event starts a new interruption with its own title.
    world.happens("resources = { fence-ha-node-1 = \"Stopped\", \"web/web-fs\" = \"Stopped\" }");
    watch(&mut it, &mut world, 1);
    assert_eq!(it.running().map(|outage| outage.title.to_string()).as_deref(), Some("web-fs stopped"));
}

#[test]
fn a_long_course_keeps_its_first_events_and_counts_the_others() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens("resources = { \"web/web-fs\" = \"Stopped\" }");
    for _ in 0..150 {
        for toml in ["Stopped", "Started ha-node-1"] {
            world.happens(&format!("resources = {{ \"web/web-ip\" = \"{toml}\" }}"));
            watch(&mut it, &mut world, 1);
        }
    }
    let outage = it.running().expect("a course");
    assert_eq!((outage.marks.len(), outage.more), (200, 101));
}

#[test]
fn a_failure_that_is_ignored_interrupts_nothing() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens(
        "resources = { \"web/web-ip\" = \"Started ha-node-1 failed ignored\" }\nfailures = [\"web-ip ha-node-1 monitor 7 not running\"]",
    );
    watch(&mut it, &mut world, 3);
    assert_eq!((it.running(), it.over().len()), (None, 0));
}

#[test]
fn the_loss_of_a_clone_instance_is_no_interruption() {
    let (mut world, mut it) = (World::named("plans: a plain clone"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens("resources = { \"dlm-clone*/dlm\" = [\"Started ha-node-1\", \"Started ha-node-2\", \"Stopped\"], \"db-clone+/db\" = [\"Promoted ha-node-1\", \"Unpromoted ha-node-2\", \"Stopped\"] }");
    watch(&mut it, &mut world, 3);
    assert_eq!((it.running(), it.over().len()), (None, 0));
    // The loss of the instance's node is no interruption either: its record is dropped after some time.
    world.happens("nodes = { ha-node-3 = \"unclean\" }");
    watch(&mut it, &mut world, 1);
    assert_eq!(it.running().map(|outage| outage.title.as_str().to_owned()).as_deref(), Some("ha-node-3 lost"));
    world.happens("nodes = { ha-node-3 = \"offline\" }");
    watch(&mut it, &mut world, 150);
    assert_eq!((it.running(), it.over().len()), (None, 0));
}

#[test]
fn a_gap_without_data_is_no_interruption() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.silence();
    watch(&mut it, &mut world, 30);
    world.speak();
    watch(&mut it, &mut world, 3);
    assert_eq!((it.running(), it.over().len()), (None, 0));
}

#[test]
fn standby_stops_and_starts_and_loses_nothing() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    it.begin("standby ha-node-1", world.now);
    world.happens("nodes = { ha-node-1 = \"standby\" }");
    world.happens("resources = { \"web/web-fs\" = \"Stopped\", \"web/web-ip\" = \"Stopped\", \"db-clone+/db\" = [\"Stopped\", \"Promoted ha-node-2\", \"Unpromoted ha-node-3\"] }");
    watch(&mut it, &mut world, 2);
    world.happens(WEB_ON_2);
    world.status(|status| monitored(status, &["web-fs", "web-ip", "db"], "ha-node-2"));
    assert!(watch(&mut it, &mut world, 1));
    let outage = &it.over()[0];
    assert_eq!(outage.phase(OutagePhase::Lost), None, "a node in standby is not lost");
    assert_eq!(
        timeline(outage),
        "standby ha-node-1: 0 command standby ha-node-1, 0 stopped db, 0 stopped web-fs, 0 stopped web-ip, 0 promoted db, \
         2 started web-fs, 2 started web-ip, 2 healthy web-ip; down: web-fs 2 s, web-ip 2 s; took 2 s"
    );
}

#[test]
fn a_resource_that_is_stopped_on_purpose_is_not_down() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    it.begin("stop web", world.now);
    world.happens(
        "resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped target=Stopped\" }",
    );
    watch(&mut it, &mut world, 2);
    it.settle(world.now);
    assert_eq!(it.running(), None);
    assert!(it.over()[0].down.is_empty());
    // A stop by someone else first counts as an interruption, and is then dropped.
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    world.happens(
        "resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped target=Stopped\" }",
    );
    watch(&mut it, &mut world, 150);
    assert_eq!((it.running(), it.over().len()), (None, 0));
}

#[test]
fn a_restart_counts_as_downtime_although_the_resource_is_disabled() {
    let (mut world, mut it) = (World::named("three nodes, healthy"), Stopwatch::default());
    watch(&mut it, &mut world, 1);
    it.begin("restart web", world.now);
    world.happens(
        "resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped target=Stopped\" }",
    );
    watch(&mut it, &mut world, 3);
    world.happens("resources = { \"web/web-fs\" = \"Started ha-node-1\", \"web/web-ip\" = \"Started ha-node-1\" }");
    watch(&mut it, &mut world, 1);
    it.settle(world.now);
    assert_eq!(it.over()[0].longest(world.now).map(|(_, downtime)| seconds(downtime)).as_deref(), Some("3 s"));
}
