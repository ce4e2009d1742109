//! The verdict and the timeline if a service does not come back.

use hatui_action::action::catalog::plan;
use hatui_action::action::{ActionVerdict, Execution, ExecutionOrder, ExpectResult, OutagePhase, Outcome, Stopwatch};
use hatui_action::forecast::preview::Preview;
use hatui_action::syntax::parse;
use hatui_base::wire::Exit;

use crate::drbd_quorum::{REDUNDANCY, two_copies};
use crate::previews::short_simulations::preview_output;
use crate::support::world::World;

/// The verdict of a command for which the scheduler plans `changes`, and which has this `effect`.
fn verdict(mut world: World, command: &str, changes: &str, effect: &str) -> ActionVerdict {
    let plan = plan(&parse(command, world.situation()).unwrap(), world.situation()).unwrap();
    let preview = Preview::of(preview_output(changes, &world));
    let (mut execution, orders) = Execution::begin(plan, &preview, world.situation());
    let [ExecutionOrder::Run { tag, .. }] = orders.as_slice() else { panic!("{orders:?}") };
    world.apply(effect);
    execution.ran(*tag, &Exit::Code(0), b"", b"", world.situation());
    while execution.verdict().is_none() {
        world.advance(1);
        execution.poll(world.situation());
    }
    execution.verdict().unwrap().clone()
}

#[test]
fn only_a_service_that_stays_down_against_the_preview_is_a_failure() {
    const MOVE: &str = "move web-ip ha-node-1 ha-node-2";
    let table = [
        (MOVE, "'web/web-ip' = 'Stopped'", Outcome::NotDone),
        ("nothing", "'web/web-ip' = 'Started ha-node-1 failed'", Outcome::NotDone),
        ("nothing", "'db-clone+/db' = ['Unpromoted ha-node-1', 'Unpromoted ha-node-2']", Outcome::NotDone),
        (MOVE, "'web/web-ip' = 'Started ha-node-3'", Outcome::DoneWithWarnings),
        ("stop web-ip ha-node-1", "'web/web-ip' = 'Stopped'", Outcome::Done),
        ("nothing", "'fence-ha-node-1' = 'Stopped'", Outcome::Done),
    ];
    for (changes, resources, outcome) in table {
        let mut world = World::named("three nodes, healthy");
        world.apply("nodes = { ha-node-3 = 'standby' }");
        let effect = format!("nodes = {{ ha-node-3 = 'online' }}\nresources = {{ {resources} }}");
        let verdict = verdict(world, "node online ha-node-3", changes, &effect);
        assert_eq!(verdict.outcome, outcome, "{resources}: {verdict:?}");
    }
}

#[test]
fn restart_that_an_idle_cluster_has_left_out_is_not_awaited() {
    let mut world = World::named("three nodes, healthy");
    world.apply("nodes = { ha-node-3 = 'standby' }");
    let verdict =
        verdict(world, "node online ha-node-3", "restart web-ip ha-node-1", "nodes = { ha-node-3 = 'online' }");
    assert_eq!(verdict.outcome, Outcome::Done, "{verdict:?}");
    assert!(format!("{verdict:?}").contains("fewer interruptions than previewed: web-ip has not restarted"));
    assert!(verdict.took.as_secs() < 30, "{verdict:?}");
}

#[test]
fn a_fencing_that_costs_drbd_its_quorum_ends_with_a_warning() {
    let effect = "fencing = ['reboot ha-node-2 success by ha-node-1 at 1800000001']";
    let verdict = verdict(two_copies(REDUNDANCY, "Outdated"), "fence ha-node-2", "nothing", effect);
    assert_eq!(verdict.outcome, Outcome::DoneWithWarnings, "{verdict:?}");
}

#[test]
fn an_attempted_promotion_is_not_in_the_timeline() {
    for (clone, attempt) in
        [("disk-clone+/drbd-store", "Promoted ha-node-2"), ("db-clone+/db", "Promoted ha-node-2 pending=Monitoring")]
    {
        let mut world = two_copies(REDUNDANCY, "Outdated");
        let mut stopwatch = Stopwatch::default();
        stopwatch.observe(world.situation());
        stopwatch.begin("standby ha-node-1", world.now);
        for state in ["Unpromoted ha-node-2", attempt, "Promoted ha-node-2 failed"] {
            world.advance(2);
            world.apply(&format!("resources = {{ '{clone}' = ['Stopped', '{state}'] }}"));
            stopwatch.observe(world.situation());
        }
        let outage = stopwatch.latest().unwrap();
        assert!(outage.is_down() && outage.phase(OutagePhase::Promoted).is_none(), "{outage:#?}");
    }
}

/// Each fencer records the end of a fencing by its own clock.
#[test]
fn an_old_fencing_is_not_new_when_the_source_changes() {
    let history =
        |by: &str, at: u64| format!("by = ['{by}']\nfencing = ['reboot ha-node-1 success by ha-node-2 at {at}']");
    let mut world = World::named("three nodes, healthy");
    world.apply("dc = 'ha-node-2'");
    world.apply(&history("ha-node-2", 1_700_000_000));
    world.apply(&history("ha-node-3", 1_700_000_001));
    let plan = plan(&parse("fence ha-node-1", world.situation()).unwrap(), world.situation()).unwrap();
    let is_done = |world: &World| plan.steps[0].effect[0].holds(world.situation()) == ExpectResult::Yes;

    world.apply("dc = 'ha-node-3'");
    assert!(!is_done(&world));
    world.apply(&history("ha-node-2", 1_700_000_060));
    assert!(is_done(&world));
}
