//! The start of a PostgreSQL that replicates itself. The simulator keeps no data, so each test says what the disks have.

use hatui_action::action::Outcome;
use hatui_app::session::actions::Stage;
use hatui_base::wire::Argv;
use hatui_sim::{Fault, FaultTarget, Scenario};

use super::outage::{assert_in_order, faults};
use super::{complete, enter, pass, shown};
use crate::support::key_session::{Session, stage};

const SCENARIO: &str = include_str!("../../../crates/sim/src/scenarios/postgresql.toml");
const NODES: [&str; 3] = ["ha-node-1", "ha-node-2", "ha-node-3"];

const CRASHED: &str = "in production";
const CRASHED_STANDBY: &str = "in archive recovery";
const STOPPED: &str = "shut down in recovery";
const STOPPED_PRIMARY: &str = "shut down";
/// A replica, beside which the lock file of `pgsql` is there.
const LOCKED_STANDBY: &str = "locked";
/// The same state as after a crash, with a server.
const RUNNING: &str = "running";
const UNREADABLE: &str = "";

/// What a node has: the agent's attribute, and the state and the timeline of `pg_controldata`.
#[derive(Clone, Copy)]
struct Disk(&'static str, &'static str, u32);

async fn running(agent: &str, disks: [Disk; 3]) -> Session {
    let text = format!("rehearses_outage = true\nstarts_at_boot = false\n{}", SCENARIO.replace("pgsqlms", agent));
    let scenario = Scenario::from_toml(&text).unwrap();
    let mut session = Session::start_in(&scenario, |_| ()).await;
    let attribute = if agent == "pgsql" { "db-data-status" } else { "master-db" };
    for (node, Disk(value, ..)) in NODES.into_iter().zip(disks).filter(|(_, disk)| !disk.0.is_empty()) {
        session.run_on_first_node(Argv::new("crm_attribute").args(["-N", node, "-n", attribute, "-v", value]));
    }
    pass(&mut session, 5).await;
    session
}

fn answer_with(session: &mut Session, disks: [Disk; 3]) {
    session.own_answer = Box::new(move |node, argv| {
        argv.arguments().iter().find(|word| *word == "controldata")?;
        let Disk(value, state, timeline) = disks[NODES.iter().position(|name| *name == node.as_str())?];
        let lock = if value == "LATEST" || state == LOCKED_STANDBY { "locked:yes\n" } else { "" };
        let state = if state == LOCKED_STANDBY { STOPPED } else { state };
        let (running, state) = if state == RUNNING { ("running:yes\n", CRASHED) } else { ("", state) };
        let text = format!(
            "{lock}{running}Database cluster state: {state}\nLatest checkpoint's TimeLineID: {timeline}\nMin recovery ending loc's timeline: 0\n"
        );
        Some(if state == UNREADABLE { String::new() } else { text })
    });
}

async fn stopped(disks: [Disk; 3]) -> Session {
    let mut session = running("pgsqlms", disks).await;
    complete(&mut session, "cluster stop").await;
    answer_with(&mut session, disks);
    session
}

/// Cuts the power, and boots these nodes without their stack.
async fn after_power_cut(agent: &str, disks: [Disk; 3], booted: &str) -> Session {
    let mut session = running(agent, disks).await;
    faults(&mut session, &format!("K{booted}")).await;
    answer_with(&mut session, disks);
    session
}

/// The preview of a command, and the names that confirm it.
async fn preview(session: &mut Session, command: &str) -> (String, String) {
    enter(session, command).await;
    // Pings and fence devices take their time.
    pass(session, 15).await;
    let text = shown(&session.app);
    let Some(Stage::Ready { plan, .. }) = stage(&session.app) else { panic!("{text}") };
    let is_named = plan.confirmation.danger > hatui_action::action::Danger::Confirm;
    let names = if is_named { plan.confirmation.name.clone() } else { String::new() };
    (text, names)
}

const AFTER_FAILOVER: [Disk; 3] = [Disk("1001", CRASHED, 2), Disk("1001", STOPPED, 3), Disk("1000", STOPPED, 3)];

#[tokio::test(start_paused = true)]
async fn crashed_old_primary_gets_only_corosync_and_is_not_fenced() {
    let mut session = stopped(AFTER_FAILOVER).await;
    let (text, names) = preview(&mut session, "cluster start").await;
    assert_eq!(names, "", "{text}");
    assert_in_order(&text, &["db-clone would run on ha-node-2", "newest copy of db is on ha-node-2"]);
    assert_in_order(&text, &["start Corosync on ha-node-1", "stop Corosync on ha-node-1", "let the services start"]);
    assert!(!text.contains("start Pacemaker on ha-node-1"), "{text}");

    session.run_until_verdict("the start").await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { unreachable!() };
    assert_eq!(verdict.outcome, Outcome::DoneWithWarnings, "{}", shown(&session.app));
    assert_in_order(&verdict.notes[0], &["Pacemaker stays stopped on ha-node-1", "rewound or rebuilt"]);
    assert_eq!(session.app.session.situation().services_down(), Some(Vec::new()));
    assert_eq!(session.app.session.live().state().status.as_ref().unwrap().fencing.iter().flatten().count(), 0);
}

#[tokio::test(start_paused = true)]
async fn start_after_a_clean_stop_needs_no_confirmation() {
    let sound = [Disk("1000", STOPPED, 2), Disk("990", STOPPED, 2), Disk("1001", STOPPED, 2)];
    let with_witness = [Disk("1000", STOPPED, 2), Disk("", UNREADABLE, 0), Disk("1001", STOPPED, 2)];
    for (disks, command) in
        [(sound, "cluster start"), (with_witness, "cluster start"), (sound, "cluster start ha-node-1 ha-node-3")]
    {
        let mut session = stopped(disks).await;
        let (text, names) = preview(&mut session, command).await;
        assert_in_order(&text, &["db-clone would run on ha-node-3"]);
        // A node that is left out is fenced.
        assert_eq!(names, if command == "cluster start" { "" } else { "ha-node-2" }, "{text}");
        assert!(!text.contains("stays stopped") && !text.contains("from a promotion"), "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn start_after_a_power_cut_without_a_failover_needs_no_confirmation() {
    let disks = [Disk("1000", CRASHED_STANDBY, 1), Disk("1001", CRASHED, 2), Disk("990", CRASHED_STANDBY, 2)];
    let (text, names) = preview(&mut after_power_cut("pgsqlms", disks, "abc").await, "cluster start").await;
    assert_eq!(names, "", "{text}");
    assert_in_order(&text, &["db-clone would run on ha-node-2", "start Pacemaker on ha-node-2"]);
}

#[tokio::test(start_paused = true)]
async fn primary_that_left_in_a_switchover_joins_without_its_old_score() {
    let disks = [Disk("1001", STOPPED, 2), Disk("1001", STOPPED, 3), Disk("1000", STOPPED, 3)];
    let (text, names) = preview(&mut stopped(disks).await, "cluster start").await;
    assert_eq!(names, "", "{text}");
    assert_in_order(&text, &["start Pacemaker on ha-node-1", "-N ha-node-1 -n master-db -D", "let the services start"]);
}

#[tokio::test(start_paused = true)]
async fn start_that_may_promote_an_old_copy_needs_its_confirmation() {
    let standby = Disk("1000", STOPPED, 2);
    for (disks, command, cause) in [
        ([Disk("1001", CRASHED, 2), Disk("1000", CRASHED, 3), standby], "cluster start", "3 on ha-node-2"),
        ([Disk("1001", CRASHED, 3), Disk("1001", STOPPED, 3), standby], "cluster start", "on the same timeline"),
        ([Disk("1001", STOPPED, 2), Disk("1000", CRASHED, 2), standby], "cluster start", "on the same timeline"),
        ([Disk("1001", UNREADABLE, 0), standby, standby], "cluster start", "ha-node-1 may be newer, and was not read"),
        ([Disk("1001", STOPPED, 2), Disk("1000", UNREADABLE, 0), standby], "cluster start", "ha-node-2 may be newer"),
        ([Disk("", CRASHED, 2), standby, standby], "cluster start", "names no last primary"),
        ([Disk("1001", RUNNING, 2), AFTER_FAILOVER[1], standby], "cluster start", "runs as a primary on ha-node-1"),
        (AFTER_FAILOVER, "cluster start ha-node-1 ha-node-3", "the newest one is on ha-node-2"),
    ] {
        let (text, names) = preview(&mut stopped(disks).await, command).await;
        assert_eq!(names, "data-loss:db", "{text}");
        assert_in_order(&text, &[cause]);
    }
}

#[tokio::test(start_paused = true)]
async fn higher_timeline_of_a_node_that_left_earlier_needs_the_confirmation() {
    let disks = [Disk("1001", CRASHED, 3), Disk("1001", CRASHED, 4), Disk("1000", CRASHED_STANDBY, 3)];
    let mut session = running("pgsqlms", disks).await;
    session.demo.with_sim(|sim| sim.kill_node(1));
    pass(&mut session, 40).await;
    session.run_on_first_node(Argv::new("crm_attribute").args(["-N", NODES[0], "-n", "later", "-v", "yes"]));
    pass(&mut session, 5).await;
    session.demo.with_sim(|sim| sim.repair_node(1));
    faults(&mut session, "Kabc").await;
    answer_with(&mut session, disks);
    let (text, names) = preview(&mut session, "cluster start").await;
    assert!(names.contains("data-loss:db") && text.contains("ha-node-1 has a newer CIB"), "{text}");
}

#[tokio::test(start_paused = true)]
async fn newest_copy_on_a_node_in_standby_needs_the_confirmation() {
    let disks = [Disk("1000", STOPPED, 2), Disk("1000", STOPPED, 2), Disk("1001", STOPPED, 2)];
    let mut session = running("pgsqlms", disks).await;
    session.run_on_first_node(Argv::new("crm_attribute").args(["-N", NODES[2], "-n", "standby", "-v", "on"]));
    pass(&mut session, 20).await;
    complete(&mut session, "cluster stop").await;
    answer_with(&mut session, disks);
    let (text, names) = preview(&mut session, "cluster start").await;
    assert_eq!(names, "data-loss:db", "{text}");
    assert_in_order(&text, &["but its newest copy is on ha-node-3"]);
}

#[tokio::test(start_paused = true)]
async fn survivors_need_the_confirmation_only_if_a_dead_node_can_have_a_newer_copy() {
    let disks = [Disk("1001", CRASHED, 2), Disk("1000", CRASHED_STANDBY, 2), Disk("990", CRASHED_STANDBY, 2)];
    let after_failover = [Disk("1001", CRASHED, 2), Disk("1001", CRASHED, 3), Disk("1000", CRASHED_STANDBY, 2)];
    for (disks, booted, survivor, expected) in [
        (disks, "ab", NODES[0], "ha-node-3"),
        (disks, "bc", NODES[1], "data-loss:db ha-node-1"),
        // The other two have quorum.
        (disks, "a", NODES[0], "data-loss:db ha-node-2 ha-node-3"),
        // A crashed copy can have got its CIB after a later primary.
        (after_failover, "bc", NODES[1], "data-loss:db ha-node-1"),
    ] {
        let mut session = after_power_cut("pgsqlms", disks, booted).await;
        let (text, names) = preview(&mut session, &format!("cluster survive {survivor}")).await;
        assert_eq!(names, expected, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn crashed_copy_of_paf_does_not_start_on_the_vote_of_an_old_primary() {
    let after_failover = |state| [Disk("1001", CRASHED, 2), Disk("1001", state, 3), Disk("1000", CRASHED_STANDBY, 2)];
    let mut session = after_power_cut("pgsqlms", after_failover(STOPPED), "ab").await;
    let (text, names) = preview(&mut session, "cluster survive ha-node-2").await;
    assert_eq!(names, "ha-node-3", "{text}");
    assert_in_order(&text, &["stop Corosync on ha-node-1", "expect only the votes of ha-node-2"]);

    let mut session = after_power_cut("pgsqlms", after_failover(CRASHED), "ab").await;
    enter(&mut session, "cluster survive ha-node-2").await;
    pass(&mut session, 15).await;
    assert_in_order(&shown(&session.app), &["no quorum without ha-node-1", "power ha-node-1 off"]);
}

#[tokio::test(start_paused = true)]
async fn primary_that_has_lost_its_quorum_gets_the_other_nodes_as_its_fix() {
    let disks = [Disk("1001", STOPPED, 2), Disk("1000", STOPPED, 2), Disk("990", STOPPED, 2)];
    let mut session = running("pgsqlms", disks).await;
    for node in [1, 2] {
        session.demo.with_sim(|sim| sim.inject(&Fault { what: FaultTarget::Stack(node), repairs: false }));
        pass(&mut session, 30).await;
    }
    let finding = session.finding("no-quorum").unwrap();
    assert!(finding.fix().iter().any(|step| step.contains("cluster start")), "{finding:?}");
}

#[tokio::test(start_paused = true)]
async fn start_in_standby_needs_the_confirmation_if_the_newest_copy_is_unknown() {
    for (timeline, expected) in [(2, ""), (3, "data-loss:db")] {
        let disks = [Disk("1001", STOPPED, 2), Disk("1000", STOPPED, timeline), Disk("990", STOPPED, 2)];
        let mut session = running("pgsqlms", disks).await;
        for node in NODES {
            session.run_on_first_node(Argv::new("crm_standby").args(["-N", node, "-v", "on"]));
        }
        pass(&mut session, 20).await;
        complete(&mut session, "cluster stop").await;
        answer_with(&mut session, disks);
        let (text, names) = preview(&mut session, "cluster start").await;
        assert_eq!(names, expected, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn survivor_gets_quorum_before_pacemaker_only_for_a_crashed_copy_of_paf() {
    const QUORUM: &str = "expect only the votes of ha-node-1";
    const PACEMAKER: &str = "start Pacemaker on ha-node-1";
    let standby = Disk("990", CRASHED_STANDBY, 2);
    for (agent, own, order) in [
        ("pgsqlms", Disk("1001", CRASHED, 2), [QUORUM, PACEMAKER]),
        ("pgsqlms", Disk("1000", CRASHED_STANDBY, 2), [QUORUM, PACEMAKER]),
        ("pgsqlms", Disk("1001", STOPPED, 2), [PACEMAKER, QUORUM]),
        ("pgsql", Disk("LATEST", CRASHED, 2), [PACEMAKER, QUORUM]),
    ] {
        let mut session = after_power_cut(agent, [own, standby, standby], "a").await;
        let (text, _) = preview(&mut session, "cluster survive ha-node-1").await;
        assert_in_order(&text, &order);
        assert_in_order(&text, &["record who has survived", "let this CIB outrank", QUORUM]);
        assert_eq!(text.contains("as soon as Pacemaker runs"), order[0] == QUORUM, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn lock_of_pgsql_is_removed_only_on_the_copy_that_is_known_to_be_the_newest() {
    const REMOVAL: &str = "rm -f -- /var/lib/pgsql/tmp/PGSQL.lock";
    let standby = Disk("STREAMING|ASYNC", CRASHED_STANDBY, 2);
    let disks = [standby, Disk("LATEST", CRASHED, 2), standby];
    let (text, names) = preview(&mut after_power_cut("pgsql", disks, "abc").await, "cluster start").await;
    assert_eq!(names, "", "{text}");
    assert_in_order(&text, &["newest copy of db on ha-node-2", REMOVAL, "start Pacemaker"]);
    assert_in_order(&text, &["-N ha-node-1 -n db-data-status -v DISCONNECT", "-N ha-node-3 -n db-data-status -v"]);
    assert!(!text.contains("-N ha-node-2"), "{text}");

    let disks = [Disk("STREAMING|ASYNC", CRASHED, 3), disks[1], standby];
    let (text, names) = preview(&mut after_power_cut("pgsql", disks, "abc").await, "cluster start").await;
    assert!(names == "data-loss:db" && !text.contains(REMOVAL) && !text.contains("DISCONNECT"), "{text}");
}

#[tokio::test(start_paused = true)]
async fn copy_with_a_trace_of_a_primary_on_the_same_timeline_needs_the_confirmation() {
    for (agent, [primary, replica], state, cause) in [
        ("pgsql", ["LATEST", "STREAMING|ASYNC"], STOPPED_PRIMARY, "ha-node-2 was shut down as a primary"),
        ("pgsql", ["LATEST", "STREAMING|ASYNC"], LOCKED_STANDBY, "ha-node-2 has the lock of a primary"),
        ("pgsqlms", ["1001", "1000"], STOPPED_PRIMARY, "ha-node-2 was shut down as a primary"),
    ] {
        let disks = [Disk(primary, CRASHED, 2), Disk(replica, state, 2), Disk(replica, CRASHED_STANDBY, 2)];
        for (booted, command) in [("abc", "cluster start"), ("ab", "cluster survive ha-node-1")] {
            let (text, names) = preview(&mut after_power_cut(agent, disks, booted).await, command).await;
            assert!(names.contains("data-loss:db") && !text.contains("PGSQL.lock"), "{text}");
            assert_in_order(&text, &[cause]);
        }
    }
}

/// ha-node-2 leaves as the primary, and the other nodes then get a CIB that names ha-node-1.
async fn with_an_older_cib_that_names_another_primary(agent: &str, timelines: [u32; 3]) -> Session {
    let (attribute, primary, replica) =
        if agent == "pgsql" { ("db-data-status", "LATEST", "STREAMING|ASYNC") } else { ("master-db", "1001", "1000") };
    let mut session = running(agent, [replica, primary, replica].map(|value| Disk(value, STOPPED, 0))).await;
    session.demo.with_sim(|sim| sim.kill_node(1));
    pass(&mut session, 40).await;
    for (node, value) in [(NODES[0], primary), (NODES[1], replica)] {
        session.run_on_first_node(Argv::new("crm_attribute").args(["-N", node, "-n", attribute, "-v", value]));
        pass(&mut session, 5).await;
    }
    session.demo.with_sim(|sim| sim.repair_node(1));
    faults(&mut session, "Kabc").await;
    let [first, second, third] = timelines;
    answer_with(
        &mut session,
        [Disk(primary, CRASHED, first), Disk(replica, STOPPED, second), Disk(replica, CRASHED_STANDBY, third)],
    );
    session
}

#[tokio::test(start_paused = true)]
async fn older_cib_that_names_another_primary_counts_unless_the_timelines_decide() {
    for agent in ["pgsql", "pgsqlms"] {
        let mut session = with_an_older_cib_that_names_another_primary(agent, [2, 2, 2]).await;
        let (text, names) = preview(&mut session, "cluster start").await;
        assert!(names == "data-loss:db" && !text.contains("PGSQL.lock"), "{text}");
        assert_in_order(&text, &["the CIB of ha-node-2 names ha-node-2 as the primary"]);

        let mut session = with_an_older_cib_that_names_another_primary(agent, [3, 2, 3]).await;
        let (text, names) = preview(&mut session, "cluster start").await;
        assert_eq!(names, "", "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn start_of_pgsql_after_a_clean_stop_needs_no_confirmation() {
    let standby = Disk("STREAMING|ASYNC", STOPPED, 2);
    let disks = [Disk("LATEST", STOPPED_PRIMARY, 2), standby, standby];
    let mut session = running("pgsql", disks).await;
    complete(&mut session, "cluster stop").await;
    answer_with(&mut session, disks);
    let (text, names) = preview(&mut session, "cluster start").await;
    assert_eq!(names, "", "{text}");
    assert_in_order(&text, &["newest copy of db is on ha-node-1"]);
}

#[tokio::test(start_paused = true)]
async fn first_start_needs_the_confirmation_only_if_several_copies_were_primaries() {
    for (second, expected) in [(STOPPED, ""), (STOPPED_PRIMARY, "data-loss:db")] {
        let disks = [Disk("", STOPPED_PRIMARY, 1), Disk("", second, 1), Disk("", STOPPED, 1)];
        let (text, names) = preview(&mut stopped(disks).await, "cluster start").await;
        assert_eq!(names, expected, "{text}");
    }
}

#[tokio::test(start_paused = true)]
async fn stop_of_the_whole_cluster_leaves_no_old_primary_of_pgsql() {
    let standby = Disk("STREAMING|ASYNC", STOPPED, 2);
    let mut session = running("pgsql", [Disk("LATEST", STOPPED, 2), standby, standby]).await;
    assert_eq!(preview(&mut session, "cluster stop").await.1, NODES.join(" "));
    assert!(preview(&mut session, "resource stop db-clone").await.1.starts_with("old-primary:"));
}

#[tokio::test(start_paused = true)]
async fn copies_of_another_database_are_named_as_not_checked() {
    let mut session = after_power_cut("redis", [Disk("", UNREADABLE, 0); 3], "abc").await;
    let (text, names) = preview(&mut session, "cluster start").await;
    assert_eq!(names, "", "{text}");
    assert_in_order(&text, &["which copy of db is the newest is not checked"]);
}

#[tokio::test(start_paused = true)]
async fn redis_needs_the_confirmation_only_to_run_without_its_last_primary() {
    for (booted, command, is_needed) in [
        ("bc", "cluster survive ha-node-2", true),
        ("ab", "cluster survive ha-node-2", false),
        ("abc", "cluster start", false),
    ] {
        let mut session = running("redis", [Disk("", UNREADABLE, 0); 3]).await;
        let mark = ["-t", "crm_config", "-n", "db_REPL_INFO", "-v", NODES[0]];
        session.run_on_first_node(Argv::new("crm_attribute").args(mark));
        pass(&mut session, 5).await;
        faults(&mut session, &format!("K{booted}")).await;
        let (text, names) = preview(&mut session, command).await;
        assert_eq!(names.contains("data-loss:db"), is_needed, "{text}");
    }
}
