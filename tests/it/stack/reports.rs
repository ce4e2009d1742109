//! What hatui says before, during and after an action for the stack.

use std::cell::RefCell;
use std::time::Duration;

use crate::support::reports::plan_text;
use hatui_action::action::Outcome;
use hatui_app::session::actions::Stage;
use hatui_app::text::Key;
use hatui_base::wire::Argv;
use hatui_sim::Scenario;

use super::outage::{assert_in_order, faults};
use super::{MINUTES, complete, enter, pass, shown};
use crate::support::key_session::{Session, stage};
use crate::support::world::World;

#[tokio::test(start_paused = true)]
async fn start_of_a_node_warns_of_a_service_that_stays_down() {
    let mut session = Session::start("two-nodes").await;
    complete(&mut session, "cluster stop ha-node-2").await;
    session.run_on_first_node(Argv::new("crm_attribute").args([
        "-t",
        "crm_config",
        "-n",
        "stop-all-resources",
        "-v",
        "true",
    ]));
    pass(&mut session, 15).await;
    assert_in_order(&enter(&mut session, "cluster start ha-node-2").await, &["web would not run"]);
    session.run_until_verdict("the start").await;
    assert_in_order(&shown(&session.app), &["done, with warnings", "still down:", "web"]);
}

#[tokio::test(start_paused = true)]
async fn headline_follows_the_stop() {
    let mut session = Session::start("two-nodes").await;
    enter(&mut session, "cluster stop").await;
    session.confirm("the stop").await;
    let headlines = RefCell::new(Vec::new());
    session
        .until("the stop", MINUTES, |app| {
            headlines.borrow_mut().push(app.headline());
            app.headline().starts_with("stopped by hatui")
        })
        .await;
    assert!(session.app.session.live().views().values().all(|view| view.quorum.is_none()), "Corosync still runs");
    let mut headlines = headlines.into_inner();
    headlines.dedup();
    assert_in_order(&headlines.join("\n"), &["is stopping the services", "services stopped by", "Corosync runs on"]);
}

#[tokio::test(start_paused = true)]
async fn cancelled_stop_says_that_the_services_stay_down_and_its_fix_works() {
    let mut session = Session::start("two-nodes").await;
    enter(&mut session, "cluster stop").await;
    session.confirm("the stop").await;
    session
        .until("a stopped service", MINUTES, |app| {
            app.session.situation().services_down().is_some_and(|down| !down.is_empty())
        })
        .await;
    session.press(&[Key::Char('x')]);
    pass(&mut session, 15).await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { unreachable!() };
    assert_eq!(verdict.outcome, Outcome::Cancelled);
    assert_in_order(&verdict.notes[0], &["stay down", "not safe to power off", "again: hatui cluster start"]);
    complete(&mut session, "cluster start").await;
    assert_eq!(session.app.session.situation().services_down(), Some(Vec::new()));
}

#[tokio::test(start_paused = true)]
async fn downtime_includes_the_time_in_which_nodes_answered_without_pacemaker() {
    let mut session = Session::start("outage").await;
    let cut = session.clock.now();
    faults(&mut session, "KBCa").await;
    complete(&mut session, "cluster survive ha-node-1").await;
    let now = session.clock.now();
    let downtime = session.app.session.actions().stopwatch().down_since(cut, now).unwrap();
    assert!(downtime.most() + Duration::from_secs(5) > now.since(cut), "{downtime} of {:?}", now.since(cut));
}

#[tokio::test(start_paused = true)]
async fn printed_step_names_its_node_once() {
    let mut session = Session::start("two-nodes").await;
    enter(&mut session, "cluster stop").await;
    assert_in_order(
        &plan_text(&session.app, 200, false),
        &["stop all services (via ha-node-", "· stop Pacemaker on ha-node-1:"],
    );
}

#[tokio::test(start_paused = true)]
async fn preview_of_a_power_off_shows_no_reboot() {
    let mut session = Session::start("two-nodes").await;
    let preview = enter(&mut session, "stonith fence ha-node-1 --off").await;
    assert_in_order(&preview, &["The cluster would:", "fence ha-node-1 (off)"]);
    assert!(!preview.contains("(reboot)"), "{preview}");
}

#[test]
fn survival_by_release_0_2_needs_its_rule_and_a_raised_admin_epoch() {
    const FORCED: &str = "drbd-fence-by-handler-store-rule-disk-clone-forced";
    const RAISED: u64 = 29_972_340;
    let found = "ha-node-1 survived without ha-node-2 at 2026-12-27 03:00:00Z";
    for (admin_epoch, rule, banned, expected) in [
        (RAISED, FORCED, &["ha-node-2"][..], Some(found)),
        (3, FORCED, &["ha-node-2"], None),
        (RAISED, "drbd-fence-by-handler-store-rule-disk-clone", &["ha-node-2"], None),
        (RAISED, "placement-forced", &["ha-node-2"], None),
        (RAISED, FORCED, &["ha-node-1", "ha-node-2"], None),
    ] {
        let bans: Vec<_> = banned.iter().map(|node| format!("{rule} disk-clone {node}")).collect();
        let mut world = World::named("two nodes with DRBD 9, healthy");
        world.apply(&format!("admin_epoch = {admin_epoch}\nbans = {bans:?}"));
        let finding = world.situation().cluster.findings().iter().find(|finding| finding.rule.id() == "survived");
        assert_eq!(finding.map(|finding| finding.title.as_str()), expected, "{admin_epoch} {bans:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn start_warns_of_an_older_corosync_conf() {
    let scenario = include_str!("../../../crates/sim/src/scenarios/two-nodes.toml")
        .replace("name = \"ha-node-1\"\n", "name = 'ha-node-1'\nconfig_version = 10\n")
        .replace("name = \"ha-node-2\"\n", "name = 'ha-node-2'\nconfig_version = 9\n");
    let mut session = Session::start_in(&Scenario::from_toml(&scenario).unwrap(), |_| ()).await;
    for (stop, start) in [("cluster stop ha-node-2", "cluster start ha-node-2"), ("cluster stop", "cluster start")] {
        complete(&mut session, stop).await;
        assert_in_order(
            &enter(&mut session, start).await,
            &["corosync.conf (totem.config_version) of ha-node-2 differs", "exits", "from ha-node-1 to ha-node-2"],
        );
    }
}
