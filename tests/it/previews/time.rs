//! The maximum duration of an action.

use std::time::Duration;

use hatui_action::forecast::preview::Preview;
use hatui_model::model::ResourceId;

use super::short_simulations::preview_output;
use crate::support::world::World;

fn budget(world: &World, stages: &str, timeouts: &[(&str, &str, u64)]) -> u64 {
    let mut previewed = preview_output(stages, world);
    for (id, task, seconds) in timeouts {
        let configured = previewed.skeleton.resources.entry(ResourceId::new(id)).or_default();
        configured.timeouts.insert((*task).into(), Duration::from_secs(*seconds));
    }
    Preview::of(previewed).budget(world.situation()).unwrap().as_secs()
}

#[test]
fn a_restart_includes_the_timeout_of_its_start() {
    let world = World::named("three nodes, healthy");
    let slow = [("web-ip", "stop", 20), ("web-ip", "start", 300)];
    let stop = "stop web-ip ha-node-1";
    assert_eq!(budget(&world, stop, &slow), 20);
    assert_eq!(budget(&world, &format!("{stop} | start web-ip ha-node-1"), &slow), 320);
    // Without a second simulation, stopped resources are assumed to start again. A promotion has 20 s by default.
    assert_eq!(budget(&world, &format!("only {stop} | only nothing"), &slow), 340);
}

#[test]
fn a_move_that_returns_includes_both_directions() {
    let world = World::named("three nodes, healthy");
    let slow = [("web-ip", "stop", 10), ("web-ip", "start", 100)];
    assert_eq!(budget(&world, "move web-ip ha-node-1 ha-node-2 | nothing", &slow), 110);
    assert_eq!(budget(&world, "move web-ip ha-node-1 ha-node-2 | move web-ip ha-node-2 ha-node-1", &slow), 220);
}

#[test]
fn fencing_has_the_timeout_of_the_cluster() {
    let mut world = World::named("three nodes, healthy");
    assert_eq!(budget(&world, "fence ha-node-3", &[]), 60);
    world.apply("options = { stonith-timeout = \"5min\" }");
    assert_eq!(budget(&world, "fence ha-node-3", &[]), 300);
    world.apply("options = { stonith-timeout = \"10s\" }");
    assert_eq!(budget(&world, "fence ha-node-3", &[]), 60, "a minute at least");
}

#[test]
fn huge_timeouts_do_not_overflow() {
    let world = World::named("three nodes, healthy");
    let endless = [("web-ip", "stop", u64::MAX / 1000), ("web-fs", "stop", u64::MAX / 1000)];
    let stops = "stop web-ip ha-node-1; stop web-fs ha-node-1; ".repeat(1000) + "nothing";
    assert_eq!(budget(&world, &stops, &endless), 2000 * 24 * 3600);
}
