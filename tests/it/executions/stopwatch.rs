//! The stopwatch in simulated situations.

use std::time::Duration;

use hatui_action::action::{OutagePhase, OutageTimeline, Stopwatch};
use hatui_model::model::tools::outage::downtime::Downtime;
use hatui_model::model::{CompletedOperation, Item, NodeName, PacemakerStatus, ResourceId, Role, Task};

use crate::support::world::World;

/// Advances the time, with one observation per second; returns whether an interruption ended.
pub(super) fn advance(stopwatch: &mut Stopwatch, world: &mut World, seconds: u64) -> bool {
    for _ in 0..seconds {
        world.advance(1);
        stopwatch.observe(world.situation());
    }
    !stopwatch.take_news().is_empty()
}

fn set_monitored(status: &mut PacemakerStatus, ids: &[&str], node: &str) {
    for id in ids {
        status.monitored.retain(|(resource, _)| resource.as_str() != *id);
        status.monitored.insert((ResourceId::new(id), NodeName::new(node)));
    }
}

/// The bounds of a downtime in whole seconds.
pub(super) fn seconds(downtime: Downtime) -> String {
    let (least, most) = (downtime.least().as_secs(), downtime.most().as_millis().div_ceil(1000));
    if downtime.least() == downtime.most() { format!("{least} s") } else { format!("{least}–{most} s") }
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
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("move web to ha-node-2", world.now);
    advance(&mut stopwatch, &mut world, 1);
    world.apply("resources = { \"web/web-ip\" = \"Stopped\" }");
    advance(&mut stopwatch, &mut world, 1);
    world.apply("resources = { \"web/web-fs\" = \"Stopped\" }");
    advance(&mut stopwatch, &mut world, 2);
    world.apply("resources = { \"web/web-fs\" = \"Started ha-node-2\" }");
    advance(&mut stopwatch, &mut world, 1);
    world.apply(WEB_ON_2);
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.settle(world.now);
    assert!(stopwatch.running().is_none(), "nothing is down");
    assert_eq!(stopwatch.take_news().len(), 1, "it is over");
    assert!(!advance(&mut stopwatch, &mut world, 1), "nothing more is seen");
    // A monitor after the verdict still counts: the interruption is reported again, exactly once.
    world.status(|status| set_monitored(status, &["web-fs", "web-ip"], "ha-node-2"));
    assert!(advance(&mut stopwatch, &mut world, 1));
    assert!(!advance(&mut stopwatch, &mut world, 1));
    assert_eq!(
        timeline(stopwatch.latest().expect("a course")),
        "move web to ha-node-2: 0 command move web to ha-node-2, 1 stopped web-ip, 2 stopped web-fs, \
         4 started web-fs, 5 started web-ip, 7 healthy web-ip; down: web-fs 2 s, web-ip 4 s; took 6 s"
    );
}

#[test]
fn abandoned_action_records_no_outage() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("move web to ha-node-2", world.now);
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.abandon();
    assert!(stopwatch.take_news().is_empty());
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
    // Services that went down meanwhile get their own interruption.
    stopwatch.begin("move web to ha-node-2", world.now);
    world.apply("resources = { \"web/web-ip\" = \"Stopped\" }");
    advance(&mut stopwatch, &mut world, 2);
    stopwatch.abandon();
    world.apply("resources = { \"web/web-ip\" = \"Started ha-node-1\" }");
    advance(&mut stopwatch, &mut world, 1);
    world.status(|status| set_monitored(status, &["web-ip"], "ha-node-1"));
    advance(&mut stopwatch, &mut world, 1);
    let outage = stopwatch.latest().expect("a course");
    assert!(!outage.by_action, "{outage:?}");
    assert!(timeline(outage).starts_with("web-ip stopped: 0 stopped web-ip, 2 started web-ip"), "{}", timeline(outage));
}

#[test]
fn a_service_that_stops_again_at_once_counts_as_down_all_the_time() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| set_monitored(status, &["web-fs", "web-ip"], "ha-node-1"));
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("move web to ha-node-2", world.now);
    let began = world.now;
    // One node reports it as stopped, then another node reports the earlier state.
    for resources in
        ["\"web/web-ip\" = \"Stopped\"", "\"web/web-ip\" = \"Started ha-node-1\"", "\"web/web-ip\" = \"Stopped\""]
    {
        world.apply(&format!("resources = {{ {resources} }}"));
        advance(&mut stopwatch, &mut world, 1);
    }
    world.apply("resources = { \"web/web-ip\" = \"Started ha-node-2\" }");
    world.status(|status| set_monitored(status, &["web-ip"], "ha-node-2"));
    advance(&mut stopwatch, &mut world, 1);
    assert_eq!((stopwatch.over().len(), stopwatch.running()), (1, None), "one course, and it is over");
    assert_eq!(
        timeline(stopwatch.of_action(began).expect("the action's")),
        "move web to ha-node-2: 0 command move web to ha-node-2, 0 stopped web-ip, \
         3 started web-ip, 3 healthy web-ip; down: web-ip 3 s; took 3 s"
    );
}

/// The second node reports the first one as lost.
const LOST: &str = "by = [\"ha-node-2\"]\ndc = \"ha-node-2\"\nupdates = 31\nnodes = { ha-node-1 = \"unclean\" }\n\
                    fencing = [\"reboot ha-node-1 pending from ha-node-2\"]";
const FENCED: &str = "nodes = { ha-node-1 = \"offline\" }\n\
                      fencing = [\"reboot ha-node-1 success by ha-node-2 at 1800000100\"]";
const STORE_ON_2: &str = "resources = { \"store-clone+/store\" = [\"Stopped\", \"Promoted ha-node-2\"] }";
const PRIMARY_ON_2: &str = "by = ['ha-node-2']\ndrbd.store = { role = 'Primary' }";
const SILENT: &str = "by = [\"ha-node-1\"]\nsilent = true";

#[test]
fn a_power_cut_counts_from_the_last_report_of_the_node() {
    let (mut world, mut stopwatch) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    // The power fails within 1 s after the last report. The cluster shows it 4 s later.
    world.apply(SILENT);
    advance(&mut stopwatch, &mut world, 4);
    world.apply(LOST);
    advance(&mut stopwatch, &mut world, 4);
    world.apply(FENCED);
    advance(&mut stopwatch, &mut world, 1);
    world.apply(PRIMARY_ON_2);
    world.apply(STORE_ON_2);
    advance(&mut stopwatch, &mut world, 2);
    world.apply(WEB_ON_2);
    assert!(!advance(&mut stopwatch, &mut world, 3), "it is not over before a monitor found it well");
    world.status(|status| set_monitored(status, &["web-fs", "web-ip", "store"], "ha-node-2"));
    assert!(advance(&mut stopwatch, &mut world, 1));
    assert_eq!(
        timeline(&stopwatch.over()[0]),
        "ha-node-1 lost: 0 lost ha-node-1, 6 fenced ha-node-1, 7 promoted store, 9 started web-fs, 9 started web-ip, \
         12 healthy web-ip; down: store 6–9 s, web-fs 8–11 s, web-ip 8–11 s; took 12 s"
    );
    assert!(!stopwatch.over()[0].by_action);
    // The return of the node interrupts nothing.
    world.apply("nodes = { ha-node-1 = \"online\" }\nresources = { \"store-clone+/store\" = [\"Unpromoted ha-node-1\", \"Promoted ha-node-2\"] }");
    advance(&mut stopwatch, &mut world, 5);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 1));
}

#[test]
fn a_start_that_ends_during_a_slow_query_is_not_dated_before_it() {
    let (mut world, mut stopwatch) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    for (event, seconds) in [(SILENT, 4), (LOST, 4), (FENCED, 1), (PRIMARY_ON_2, 0), (STORE_ON_2, 2), (WEB_ON_2, 0)] {
        world.apply(event);
        advance(&mut stopwatch, &mut world, seconds);
    }
    // The query begins now and takes a second.
    let (began_epoch, took) = (world.situation().now.secs() - 1, Duration::from_millis(1600));
    world.status(|status| {
        let (resource, node) = (ResourceId::new("web-ip"), NodeName::new("ha-node-2"));
        status.operations.push(CompletedOperation { resource, node, task: Task::Start, began_epoch, took });
    });
    advance(&mut stopwatch, &mut world, 1);
    let down = |id: &str| seconds(stopwatch.running().unwrap().down[&ResourceId::new(id)].span(world.situation().now));
    assert_eq!([down("web-fs"), down("web-ip")], ["8–11 s", "9–12 s"]);
}

#[test]
fn a_lost_node_that_still_reports_may_run_services_until_it_is_fenced() {
    let (mut world, mut stopwatch) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply(LOST);
    advance(&mut stopwatch, &mut world, 3);
    world.apply(SILENT);
    world.apply(FENCED);
    advance(&mut stopwatch, &mut world, 2);
    world.apply(PRIMARY_ON_2);
    world.apply(STORE_ON_2);
    world.apply(WEB_ON_2);
    advance(&mut stopwatch, &mut world, 1);
    // Lost at 0, last report at 3, recovered at 5.
    let (id, downtime) = stopwatch.latest().and_then(|outage| outage.longest(world.now)).expect("a downtime");
    assert_eq!((id.as_str(), seconds(downtime)), ("web-ip", "1–5 s".to_owned()));
}

#[test]
fn a_service_that_returns_with_its_old_start_was_not_down() {
    for (age, is_down) in [(600, false), (1, true)] {
        let mut world = World::named("three nodes, healthy");
        let mut stopwatch = Stopwatch::default();
        advance(&mut stopwatch, &mut world, 1);
        let began = world.now;
        stopwatch.begin("fence ha-node-2", began);
        world.apply("resources = { 'web/web-ip' = 'Stopped' }");
        advance(&mut stopwatch, &mut world, 11);
        world.apply("resources = { 'web/web-ip' = 'Started ha-node-1' }");
        let start = CompletedOperation {
            resource: ResourceId::new("web-ip"),
            node: NodeName::new("ha-node-1"),
            task: Task::Start,
            began_epoch: world.now.secs() - age,
            took: Duration::ZERO,
        };
        world.status(|status| status.operations.push(start.clone()));
        advance(&mut stopwatch, &mut world, 1);
        assert_eq!(stopwatch.down_since(began, world.now).is_some(), is_down);
    }
}

#[test]
fn a_service_that_vanishes_from_a_silent_node_counts_from_its_last_report() {
    let mut world = World::named("two nodes with DRBD 9, healthy");
    let mut stopwatch = Stopwatch::default();
    advance(&mut stopwatch, &mut world, 1);
    world.apply(SILENT);
    advance(&mut stopwatch, &mut world, 18);
    world.apply("by = ['ha-node-2']\ndc = 'ha-node-2'\nupdates = 31\nresources = { 'web/web-ip' = 'Stopped' }");
    advance(&mut stopwatch, &mut world, 2);
    let (_, downtime) = stopwatch.latest().and_then(|outage| outage.longest(world.now)).expect("a downtime");
    assert_eq!(seconds(downtime), "18–20 s");
}

#[test]
fn a_status_that_is_held_back_does_not_shorten_the_downtime_of_a_fenced_node() {
    let mut world = World::named("two nodes with DRBD 9, healthy");
    let mut stopwatch = Stopwatch::default();
    let start = CompletedOperation {
        resource: ResourceId::new("web-ip"),
        node: NodeName::new("ha-node-1"),
        task: Task::Start,
        began_epoch: world.now.secs() - 600,
        took: Duration::ZERO,
    };
    world.status(|status| status.operations.push(start.clone()));
    advance(&mut stopwatch, &mut world, 1);
    world.apply(SILENT);
    advance(&mut stopwatch, &mut world, 18);
    world.apply("by = ['ha-node-2']\ndc = 'ha-node-2'\nupdates = 31");
    advance(&mut stopwatch, &mut world, 1);
    let mut stopped = World::named("two nodes with DRBD 9, healthy");
    stopped.apply("resources = { 'web/web-ip' = 'Stopped' }");
    world.status(|status| {
        status.operations.clear();
        status.resources.clone_from(&stopped.situation().cluster.state().status.as_ref().expect("a status").resources);
    });
    assert!(world.situation().cluster.source().is_some_and(|view| view.collected_since().is_some()));
    advance(&mut stopwatch, &mut world, 10);
    let (_, downtime) = stopwatch.latest().and_then(|outage| outage.longest(world.now)).expect("a downtime");
    assert_eq!(seconds(downtime), "27–29 s");
}

#[test]
fn second_node_loss_starts_new_outage() {
    let (mut world, mut stopwatch) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    for state in ["unclean", "offline", "online"] {
        world.apply(&format!("nodes = {{ ha-node-2 = '{state}' }}"));
        advance(&mut stopwatch, &mut world, 10);
    }
    assert_eq!(stopwatch.running().expect("a course").title, "ha-node-2 lost");
    for event in [LOST, SILENT, FENCED] {
        world.apply(event);
        advance(&mut stopwatch, &mut world, 2);
    }
    assert_eq!(stopwatch.running().expect("a course").title, "ha-node-1 lost");
}

#[test]
fn down_since_finds_downtime_in_earlier_outage() {
    let (mut world, mut stopwatch) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    stopwatch.begin("earlier", world.now);
    advance(&mut stopwatch, &mut world, 10);
    let since = world.now;
    for event in [LOST, SILENT, FENCED, STORE_ON_2, WEB_ON_2] {
        world.apply(event);
        advance(&mut stopwatch, &mut world, 2);
    }
    let outage = stopwatch.latest().expect("a course");
    assert!(outage.began < since);
    assert_eq!(stopwatch.down_since(since, world.now), Some(outage.longest(world.now).expect("a downtime").1));
    assert_eq!(stopwatch.down_since(world.now, world.now), None);
}

#[test]
fn a_failed_resource_counts_as_down_since_its_last_successful_monitor() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply(
        "resources = { \"web/web-ip\" = \"Started ha-node-1 failed\" }\nfailures = [\"web-ip ha-node-1 monitor 7 not running\"]",
    );
    world.status(|status| {
        for failure in &mut status.failures {
            (failure.interval_ms, failure.exec_ms) = (Some(10_000), Some(40));
        }
    });
    advance(&mut stopwatch, &mut world, 2);
    world.apply("resources = { \"web/web-ip\" = \"Started ha-node-1\" }");
    world.status(|status| set_monitored(status, &["web-ip"], "ha-node-1"));
    assert!(advance(&mut stopwatch, &mut world, 1));
    assert_eq!(
        timeline(&stopwatch.over()[0]),
        "web-ip failed: 0 failed web-ip, 0 stopped web-ip, 2 started web-ip, 2 healthy web-ip; down: web-ip 2–13 s; took 2 s"
    );
}

#[test]
fn a_start_that_the_history_dates_after_the_present_has_ended_by_now() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    let known = world.now.secs();
    world.silence();
    world.apply(WEB_ON_2);
    world.status(|status| {
        status.operations.push(CompletedOperation {
            resource: ResourceId::new("web-ip"),
            node: NodeName::new("ha-node-2"),
            task: Task::Start,
            began_epoch: known + 34,
            took: Duration::ZERO,
        });
    });
    advance(&mut stopwatch, &mut world, 30);
    world.resume();
    advance(&mut stopwatch, &mut world, 1);
    let service = &stopwatch.latest().unwrap().down[&ResourceId::new("web-ip")];
    assert!(service.back.unwrap().latest <= world.now, "{service:?}");
}

#[test]
fn the_cluster_history_gives_the_times_of_a_gap_without_data() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    let known = world.now.secs();
    world.silence();
    world.apply(WEB_ON_2);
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
        set_monitored(status, &["web-fs", "web-ip"], "ha-node-2");
    });
    advance(&mut stopwatch, &mut world, 30);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
    world.resume();
    assert!(advance(&mut stopwatch, &mut world, 1));
    assert_eq!(
        timeline(&stopwatch.over()[0]),
        "web-ip stopped: 19 stopped web-ip, 19 stopped web-fs, 19 started web-fs, 19 started web-ip, 19 healthy web-ip; \
         down: web-fs 5–7 s, web-ip 5–7 s; took 19 s"
    );
    assert!(!advance(&mut stopwatch, &mut world, 30), "it is told once");
}

/// Adds an operation of each member of the group `web` on ha-node-1 to the history.
fn add_operations(status: &mut PacemakerStatus, task: Task) {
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
fn history_refresh_is_no_interruption() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| add_operations(status, Task::Start));
    let healthy = world.nodes["ha-node-1"].status.clone();
    advance(&mut stopwatch, &mut world, 1);
    let events = world.cluster.log().len();
    world.status(without_history);
    advance(&mut stopwatch, &mut world, 2);
    assert_eq!(world.situation().services_down(), Some(Vec::new()));
    world.status(|status| *status = healthy.clone());
    advance(&mut stopwatch, &mut world, 2);
    assert_eq!((stopwatch.running(), stopwatch.over().len(), world.cluster.log().len()), (None, 0, events));
}

#[test]
fn outage_during_history_refresh_is_backdated() {
    let down = |stopwatch: &Stopwatch, world: &World| {
        let (_, downtime) = stopwatch.running()?.longest(world.now)?;
        Some(seconds(downtime))
    };
    // The history stays empty for longer than it takes to collect it.
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| add_operations(status, Task::Start));
    advance(&mut stopwatch, &mut world, 1);
    world.status(without_history);
    advance(&mut stopwatch, &mut world, 4);
    assert_eq!(down(&stopwatch, &world), None);
    advance(&mut stopwatch, &mut world, 1);
    assert_eq!(down(&stopwatch, &world).as_deref(), Some("5 s"));
    // The next status has the stop in its history: it happened at some time in between.
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    world.status(|status| add_operations(status, Task::Start));
    advance(&mut stopwatch, &mut world, 1);
    world.status(without_history);
    advance(&mut stopwatch, &mut world, 2);
    world.status(|status| add_operations(status, Task::Stop));
    advance(&mut stopwatch, &mut world, 1);
    assert_eq!(down(&stopwatch, &world).as_deref(), Some("1–3 s"));
}

#[test]
fn node_loss_before_history_refresh_counts_from_last_report() {
    let (mut world, mut stopwatch) = (World::named("two nodes with DRBD 9, healthy"), Stopwatch::default());
    let store = |status: &mut PacemakerStatus| {
        let (resource, node) = (ResourceId::new("store"), NodeName::new("ha-node-2"));
        let (began_epoch, took) = (1_700_000_000, Duration::ZERO);
        status.operations = vec![CompletedOperation { resource, node, task: Task::Start, began_epoch, took }];
    };
    world.apply("dc = \"ha-node-2\"");
    world.status(store);
    advance(&mut stopwatch, &mut world, 1);
    world.apply(SILENT);
    advance(&mut stopwatch, &mut world, 4);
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
    advance(&mut stopwatch, &mut world, 2);
    assert_eq!(stopwatch.running(), None);
    world.status(store);
    world.apply(LOST);
    advance(&mut stopwatch, &mut world, 1);
    let (id, downtime) = stopwatch.latest().and_then(|outage| outage.longest(world.now)).expect("a downtime");
    assert_eq!((id.as_str(), seconds(downtime)), ("web-ip", "5–7 s".to_owned()));
}

#[test]
fn a_resource_that_was_stopped_and_started_does_not_stay_down() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("stop web-fs", world.now);
    // Dependent resources stop too, without a target role.
    world.apply("resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped\" }");
    advance(&mut stopwatch, &mut world, 2);
    stopwatch.settle(world.now);
    advance(&mut stopwatch, &mut world, 10);
    stopwatch.begin("start web-fs", world.now);
    assert!(stopwatch.over()[0].is_down(), "it is down");
    stopwatch.take_news();
    world.apply("resources = { \"web/web-fs\" = \"Started ha-node-1\", \"web/web-ip\" = \"Started ha-node-1\" }");
    assert!(advance(&mut stopwatch, &mut world, 1), "its end is news");
    assert!(!stopwatch.over()[0].is_down());
    assert_eq!(stopwatch.over()[0].longest(world.now).map(|(_, downtime)| seconds(downtime)).as_deref(), Some("12 s"));
}

#[test]
fn a_failure_that_is_recovered_in_place_counts_from_the_failure() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply(
        "resources = { \"web/web-ip\" = \"Started ha-node-1 failed\" }\nfailures = [\"web-ip ha-node-1 monitor 7 not running\"]",
    );
    advance(&mut stopwatch, &mut world, 1);
    world.apply("resources = { \"web/web-ip\" = \"Stopped\" }");
    advance(&mut stopwatch, &mut world, 1);
    world.apply("resources = { \"web/web-ip\" = \"Started ha-node-1\" }");
    world.status(|status| set_monitored(status, &["web-ip"], "ha-node-1"));
    assert!(advance(&mut stopwatch, &mut world, 1));
    assert_eq!(
        timeline(&stopwatch.over()[0]),
        "web-ip failed: 0 failed web-ip, 0 stopped web-ip, 2 started web-ip, 2 healthy web-ip; down: web-ip 2 s; took 2 s"
    );
}

#[test]
fn two_downtimes_of_a_service_are_added_without_the_time_between() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    let stopped = "resources = { \"web/web-ip\" = \"Stopped\" }";
    let started = "resources = { \"web/web-ip\" = \"Started ha-node-1\" }";
    advance(&mut stopwatch, &mut world, 1);
    for (toml, seconds) in [(stopped, 2), (started, 60), (stopped, 3), (started, 1)] {
        world.apply(toml);
        advance(&mut stopwatch, &mut world, seconds);
    }
    world.status(|status| set_monitored(status, &["web-ip"], "ha-node-1"));
    assert!(advance(&mut stopwatch, &mut world, 1));
    assert_eq!(
        timeline(stopwatch.latest().expect("a course")),
        "web-ip stopped: 0 stopped web-ip, 2 started web-ip, 62 stopped web-ip, 65 started web-ip, 66 healthy web-ip; \
         down: web-ip 5 s; took 66 s"
    );
}

#[test]
fn an_interruption_ends_after_a_long_time_even_if_a_service_stays_down() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply(
        "resources = { \"web/web-ip\" = \"Stopped\" }\nfailures = [\"web-ip ha-node-1 start 1 no such address\"]",
    );
    assert!(!advance(&mut stopwatch, &mut world, 30 * 60), "it is down");
    assert!(advance(&mut stopwatch, &mut world, 2 * 60), "it is down for good");
    assert!(stopwatch.running().is_none() && stopwatch.over()[0].is_down());
    // The next event starts a new interruption with its own title.
    world.apply("resources = { fence-ha-node-1 = \"Stopped\", \"web/web-fs\" = \"Stopped\" }");
    advance(&mut stopwatch, &mut world, 1);
    assert_eq!(stopwatch.running().map(|outage| outage.title.to_string()).as_deref(), Some("web-fs stopped"));
}

#[test]
fn long_outage_keeps_first_events_and_counts_rest() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply("resources = { \"web/web-fs\" = \"Stopped\" }");
    for _ in 0..150 {
        for toml in ["Stopped", "Started ha-node-1"] {
            world.apply(&format!("resources = {{ \"web/web-ip\" = \"{toml}\" }}"));
            advance(&mut stopwatch, &mut world, 2);
        }
    }
    let outage = stopwatch.running().expect("a course");
    assert_eq!((outage.marks.len(), outage.more), (200, 101));
}

#[test]
fn a_failure_that_is_ignored_interrupts_nothing() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply(
        "resources = { \"web/web-ip\" = \"Started ha-node-1 failed ignored\" }\nfailures = [\"web-ip ha-node-1 monitor 7 not running\"]",
    );
    advance(&mut stopwatch, &mut world, 3);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
}

#[test]
fn the_loss_of_a_clone_instance_is_no_interruption() {
    let (mut world, mut stopwatch) = (World::named("plans: a plain clone"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply("resources = { \"dlm-clone*/dlm\" = [\"Started ha-node-1\", \"Started ha-node-2\", \"Stopped\"], \"db-clone+/db\" = [\"Promoted ha-node-1\", \"Unpromoted ha-node-2\", \"Stopped\"] }");
    advance(&mut stopwatch, &mut world, 3);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
    // The loss of the instance's node is no interruption either: its record is dropped after some time.
    world.apply("nodes = { ha-node-3 = \"unclean\" }");
    advance(&mut stopwatch, &mut world, 1);
    assert_eq!(stopwatch.running().map(|outage| outage.title.as_str().to_owned()).as_deref(), Some("ha-node-3 lost"));
    world.apply("nodes = { ha-node-3 = \"offline\" }");
    advance(&mut stopwatch, &mut world, 150);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
}

#[test]
fn a_gap_without_data_is_no_interruption() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.silence();
    advance(&mut stopwatch, &mut world, 30);
    world.resume();
    advance(&mut stopwatch, &mut world, 3);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
}

#[test]
fn standby_outage_has_no_lost_phase() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("standby ha-node-1", world.now);
    world.apply("nodes = { ha-node-1 = \"standby\" }");
    world.apply("resources = { \"web/web-fs\" = \"Stopped\", \"web/web-ip\" = \"Stopped\", \"db-clone+/db\" = [\"Stopped\", \"Promoted ha-node-2\", \"Unpromoted ha-node-3\"] }");
    advance(&mut stopwatch, &mut world, 2);
    world.apply(WEB_ON_2);
    world.status(|status| set_monitored(status, &["web-fs", "web-ip", "db"], "ha-node-2"));
    assert!(advance(&mut stopwatch, &mut world, 1));
    let outage = &stopwatch.over()[0];
    assert_eq!(outage.phase(OutagePhase::Lost), None, "a node in standby is not lost");
    assert_eq!(
        timeline(outage),
        "standby ha-node-1: 0 command standby ha-node-1, 0 stopped web-ip, 0 stopped web-fs, 0 stopped db, 0 promoted db, \
         2 started web-fs, 2 started web-ip, 2 healthy web-ip; down: web-fs 2 s, web-ip 2 s; took 2 s"
    );
}

#[test]
fn a_resource_that_is_stopped_on_purpose_is_not_down() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("stop web", world.now);
    world.apply(
        "resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped target=Stopped\" }",
    );
    advance(&mut stopwatch, &mut world, 2);
    stopwatch.settle(world.now);
    assert_eq!(stopwatch.running(), None);
    assert!(stopwatch.over()[0].down.is_empty());
    // A stop by someone else first counts as an interruption, and is then dropped.
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    world.apply(
        "resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped target=Stopped\" }",
    );
    advance(&mut stopwatch, &mut world, 150);
    assert_eq!((stopwatch.running(), stopwatch.over().len()), (None, 0));
}

#[test]
fn a_restart_counts_as_downtime_although_the_resource_is_disabled() {
    let (mut world, mut stopwatch) = (World::named("three nodes, healthy"), Stopwatch::default());
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.begin("restart web", world.now);
    world.apply(
        "resources = { \"web/web-fs\" = \"Stopped target=Stopped\", \"web/web-ip\" = \"Stopped target=Stopped\" }",
    );
    advance(&mut stopwatch, &mut world, 3);
    world.apply("resources = { \"web/web-fs\" = \"Started ha-node-1\", \"web/web-ip\" = \"Started ha-node-1\" }");
    advance(&mut stopwatch, &mut world, 1);
    stopwatch.settle(world.now);
    assert_eq!(stopwatch.over()[0].longest(world.now).map(|(_, downtime)| seconds(downtime)).as_deref(), Some("3 s"));
}

/// The events of an action during which the cluster goes through these states. The first one is that before the action.
fn events_of_action(states: &[&str]) -> Vec<String> {
    let mut world = World::named("two nodes with DRBD 9, healthy");
    let mut stopwatch = Stopwatch::default();
    for (position, state) in states.iter().enumerate() {
        if position == 1 {
            stopwatch.begin("act", world.now);
        }
        world.apply(state);
        world.status(|status| set_monitored(status, &["web-fs", "web-ip", "store"], "ha-node-1"));
        advance(&mut stopwatch, &mut world, 2);
    }
    let marks = stopwatch.latest().unwrap().marks.iter().skip(1);
    marks.map(|mark| format!("{} {}", mark.phase.word(), mark.of)).collect()
}

#[test]
fn services_are_running_only_after_the_last_start_of_an_action() {
    let events = events_of_action(&[
        "resources = { 'web/web-ip' = 'Stopped' }",
        "resources = { 'web/web-fs' = 'Stopped' }",
        "resources = { 'web/web-fs' = 'Started ha-node-1' }",
        "resources = { 'web/web-ip' = 'Started ha-node-1' }",
    ]);
    assert_eq!(events, ["stopped web-fs", "started web-fs", "started web-ip", "healthy web-fs"]);
}

#[test]
fn failed_demotion_is_no_demotion() {
    let events = events_of_action(&[
        "failures = []",
        "resources = { 'store-clone+/store' = ['Stopping ha-node-1', 'Unpromoted ha-node-2'] }",
        "failures = ['store ha-node-1 demote 1 error']",
    ]);
    assert_eq!(events, ["failed store"]);
}

#[test]
fn each_fencing_of_an_action_is_one_event() {
    // An earlier one, the first one by the clocks of two nodes, and the second one in both orders.
    let histories: [&[i64]; 9] = [&[], &[-60], &[4], &[5], &[], &[4], &[12, 4], &[4, 12], &[12, 4]];
    let now = World::named("two nodes with DRBD 9, healthy").now.secs();
    let states = histories.map(|seconds| {
        let events = seconds
            .iter()
            .map(|at| format!("reboot ha-node-2 success by ha-node-1 at {}", now.saturating_add_signed(*at)));
        format!("fencing = {:?}", events.collect::<Vec<_>>())
    });
    assert_eq!(events_of_action(&states.each_ref().map(String::as_str)), ["fenced ha-node-2"; 2]);
}
