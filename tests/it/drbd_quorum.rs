//! Actions that take a DRBD copy away while the volume needs it for its quorum.

use std::time::Duration;

use crate::support::reports::plan_text;
use hatui_action::action::catalog::plan;
use hatui_action::forecast::preview::Preview;
use hatui_action::forecast::whatif::{Answer, Question, ResourceOutcome};
use hatui_action::situation::remark::{Remark, RemarkLevel};
use hatui_action::syntax::parse;
use hatui_app::session::QueryKind;
use hatui_model::model::NodeName;
use hatui_model::model::claim::Verdict;

use crate::previews::short_simulations::preview_output;
use crate::support::key_session::Session;
use crate::support::world::World;
use crate::whatif::stub_scheduler::answer_all;

pub(crate) const REDUNDANCY: &str = "quorum = 'majority', quorum-minimum-redundancy = '2'";
const MAJORITY: &str = "quorum = 'majority'";

/// Three connected copies of `store` with these options. The first one is Primary.
fn three_copies(options: &str) -> World {
    let mut world = World::named("three nodes, healthy");
    for (me, peer) in [(1, 2), (1, 3), (2, 1), (2, 3), (3, 1), (3, 2)] {
        let role = if me == 1 { "Primary" } else { "Secondary" };
        let policies = if options.is_empty() { String::new() } else { format!("policies = {{ {options} }}") };
        world.apply(&format!(
            "by = ['ha-node-{me}']\n{policies}\n\
             drbd.store = {{ role = '{role}', disk = 'UpToDate', peer = {peer}, connection = 'Connected', \
             peer_disk = 'UpToDate', replication = 'Established' }}"
        ));
    }
    world.apply(
        "resources = { 'disk-clone+/drbd-store' = ['Promoted ha-node-1', 'Unpromoted ha-node-2', 'Unpromoted ha-node-3'] }",
    );
    world
}

/// The same without the third copy, which the others know in the state `absent`.
pub(crate) fn two_copies(options: &str, absent: &str) -> World {
    let mut world = three_copies(options);
    world.apply("by = ['ha-node-3']\ndrbd.store = { gone = true }");
    world.apply(&format!(
        "by = ['ha-node-1', 'ha-node-2']\n\
         drbd.store = {{ peer = 3, connection = 'Connecting', peer_disk = '{absent}', replication = 'Off' }}"
    ));
    world.apply("resources = { 'disk-clone+/drbd-store' = ['Promoted ha-node-1', 'Unpromoted ha-node-2', 'Stopped'] }");
    world
}

/// The remarks on a command for which the scheduler plans these changes, or the reasons of its refusal.
fn remarks(world: &World, command: &str, changes: &str) -> Vec<Remark> {
    let situation = world.situation();
    match plan(&parse(command, situation).unwrap(), situation) {
        Ok(plan) => plan.previewed(&Preview::of(preview_output(changes, world)), situation).remarks,
        Err(refusal) => refusal.reasons,
    }
}

fn is_refused(world: &World, command: &str, changes: &str) -> bool {
    let remarks = remarks(world, command, changes);
    let refusal = remarks.iter().find(|remark| remark.level == RemarkLevel::Refuse);
    refusal.inspect(|refusal| assert!(refusal.text.contains("store needs"), "{command}: {refusal:?}")).is_some()
}

fn answer(world: &World, question: Question) -> Answer {
    let mut app = world.app();
    let effects = app.session.simulate(QueryKind::Matrix, vec![question]);
    answer_all(&mut app, effects);
    app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap()
}

#[test]
fn a_needed_copy_may_leave_only_after_the_demotion() {
    let complete = three_copies(REDUNDANCY);
    let reduced = two_copies(REDUNDANCY, "Outdated");
    let mut demoted = reduced.clone();
    demoted.apply("by = ['ha-node-1']\ndrbd.store = { role = 'Secondary' }");
    for command in [
        "node standby ha-node-1",
        "node standby ha-node-2",
        "resource ban disk-clone ha-node-1",
        "resource ban disk-clone ha-node-2",
        "drbd disconnect store ha-node-2",
    ] {
        assert!(is_refused(&reduced, command, "nothing"), "{command}");
        let fix = remarks(&reduced, command, "nothing").remove(0).fix.unwrap().to_string();
        assert!(fix.contains("ha-node-3") && fix.ends_with(": hatui resource demote disk-clone"), "{fix}");
        assert!(!is_refused(&complete, command, "nothing") && !is_refused(&demoted, command, "nothing"), "{command}");
    }
}

#[test]
fn refusals_follow_the_count_of_drbd() {
    let mut inconsistent = three_copies(REDUNDANCY);
    inconsistent.apply("by = ['ha-node-3']\ndrbd.store = { disk = 'Inconsistent' }");
    let mut tiebreaker = three_copies(MAJORITY);
    tiebreaker.apply("by = ['ha-node-3']\ndrbd.store = { disk = 'Diskless', client = true }");
    // DRBD's node ids begin with 0.
    let unreadable = three_copies(&format!("{MAJORITY}, unreadable-peer = '2'"));
    let mut without_vote = three_copies(&format!("{MAJORITY}, no-tiebreaker = '2'"));
    let with_disk = without_vote.clone();
    without_vote.apply("by = ['ha-node-3']\ndrbd.store = { disk = 'Diskless', client = true }");
    without_vote.apply("by = ['ha-node-1', 'ha-node-2']\ndrbd.store = { peer = 3, peer_client = true }");
    let table = vec![
        (three_copies(MAJORITY), "node standby ha-node-1", false),
        (with_disk, "node standby ha-node-1", false),
        (without_vote, "node standby ha-node-1", true),
        (unreadable, "node standby ha-node-3", false),
        (three_copies("quorum = '2'"), "node standby ha-node-2", false),
        (three_copies("quorum = '2', unreadable-peer = '2'"), "node standby ha-node-2", true),
        (three_copies(REDUNDANCY), "node standby ha-node-2 ha-node-3", true),
        (three_copies(REDUNDANCY), "node standby ha-node-3 ha-node-2 ha-node-1", true),
        (three_copies(REDUNDANCY), "drbd disconnect store ha-node-1", true),
        (three_copies(REDUNDANCY), "drbd invalidate store ha-node-2", false),
        (three_copies("quorum = '3'"), "node standby ha-node-2", true),
        (inconsistent.clone(), "drbd invalidate store ha-node-2", true),
        (inconsistent, "node standby ha-node-3", false),
        (two_copies(REDUNDANCY, "Outdated"), "node standby ha-node-3", false),
        (two_copies(REDUNDANCY, "Outdated"), "resource ban disk-clone ha-node-1 --promoted", false),
        (two_copies(MAJORITY, "Outdated"), "node standby ha-node-2", false),
        (two_copies(MAJORITY, "Outdated"), "node standby ha-node-1", true),
        (two_copies(MAJORITY, "DUnknown"), "node standby ha-node-2", true),
        (two_copies("quorum = 'off', quorum-minimum-redundancy = '2'", "DUnknown"), "node standby ha-node-2", false),
        (tiebreaker.clone(), "node standby ha-node-1", false),
        (tiebreaker, "node standby ha-node-3 ha-node-1", true),
    ];
    for (row, (world, command, expected)) in table.iter().enumerate() {
        assert_eq!(is_refused(world, command, "nothing"), *expected, "row {row}: {command}");
    }
}

#[test]
fn unknown_quorum_options_are_a_danger() {
    let first = remarks(&two_copies("", "Outdated"), "node standby ha-node-2", "nothing").remove(0);
    assert!(first.level == RemarkLevel::Raise && first.text.contains("quorum of store unknown"), "{first:?}");
}

#[test]
fn the_scheduler_may_stop_a_needed_copy_only_with_a_demotion() {
    const BOTH: &str = "stop drbd-store ha-node-1; stop drbd-store ha-node-2";
    let mut world = two_copies(REDUNDANCY, "Outdated");
    assert!(!is_refused(&world, "resource stop disk-clone", BOTH));
    assert!(is_refused(&world, "resource ban db-clone ha-node-2", "stop drbd-store ha-node-2"));
    // Pacemaker does not demote a copy that was made Primary by hand.
    world.apply("resources = { 'disk-clone+/drbd-store' = ['Unpromoted ha-node-1', 'Unpromoted ha-node-2'] }");
    assert!(is_refused(&world, "resource stop disk-clone", BOTH));
}

#[test]
fn fencing_a_needed_copy_is_possible_and_announces_the_stop() {
    for node in ["ha-node-1", "ha-node-2"] {
        let first = remarks(&two_copies(REDUNDANCY, "Outdated"), &format!("fence {node}"), "nothing").remove(0);
        assert!(first.level == RemarkLevel::Raise && first.text.starts_with("disk-clone would stop: "), "{first:?}");
    }
}

#[test]
fn what_if_counts_the_quorum_of_drbd() {
    let node = NodeName::new("ha-node-2");
    let table = [
        (REDUNDANCY, Question::Reboot(node.clone()), true),
        (REDUNDANCY, Question::NodesDown(vec![node.clone()]), true),
        (MAJORITY, Question::Reboot(node.clone()), false),
        (MAJORITY, Question::NodesDown(vec![node]), true),
    ];
    for (options, question, stops) in table {
        let answer = answer(&two_copies(options, "Outdated"), question);
        let disk = answer.services.iter().find(|service| service.id.as_str() == "disk-clone").unwrap();
        assert_eq!(answer.outlook == Verdict::Critical, stops, "{answer:#?}");
        assert_eq!(disk.fate == ResourceOutcome::Down, stops, "{answer:#?}");
    }
}

#[test]
fn copy_that_reports_no_quorum_gets_no_promotion_score_in_a_forecast() {
    for has_quorum in [true, false] {
        let mut world = World::named("two nodes with DRBD 9, healthy");
        world.apply(&format!("by = ['ha-node-2']\ndrbd.store = {{ quorum = {has_quorum} }}"));
        world.status(|status| status.attributes = vec![("ha-node-1".into(), "master-store".into(), "10000".into())]);
        let question = Question::NodesDown(vec!["ha-node-1".into()]);
        let mut app = world.app();
        let effects = app.session.simulate(QueryKind::Matrix, vec![question]);
        let queries = answer_all(&mut app, effects).concat();
        assert_eq!(queries.iter().any(|word| word.contains("master-store")), has_quorum, "{queries:?}");
    }
}

async fn pass(session: &mut Session, seconds: u64) {
    let end = session.app.session.now() + Duration::from_secs(seconds);
    session.until("some time", Duration::from_mins(1), |app| app.session.now() >= end).await;
}

/// Plans a command on the simulator, and returns its page after the preview.
async fn enter(session: &mut Session, command: &str) -> String {
    pass(session, 20).await;
    for effect in session.app.preview_action(&parse(command, session.app.session.situation()).unwrap()) {
        session.perform(effect);
    }
    pass(session, 4).await;
    plan_text(&session.app, 200, false)
}

async fn complete(session: &mut Session, command: &str) {
    enter(session, command).await;
    session.run_until_verdict(command).await;
    let text = plan_text(&session.app, 200, false);
    assert!(text.contains(": done in "), "{text}");
}

#[tokio::test(start_paused = true)]
async fn the_fix_of_the_refusal_works_without_a_fencing() {
    let mut session = Session::start("outage").await;
    complete(&mut session, "node standby ha-node-3").await;
    for command in ["node standby ha-node-1", "node standby ha-node-2", "cluster stop ha-node-2"] {
        let text = enter(&mut session, command).await;
        assert!(text.starts_with("refused") && text.contains("nfs would stop: files needs 2"), "{text}");
        assert!(text.contains(": hatui resource demote files-clone\n"), "{text}");
    }
    let text = enter(&mut session, "fence ha-node-2").await;
    assert!(text.lines().nth(1).unwrap().contains("nfs would stop"), "{text}");
    for command in [
        "resource demote files-clone",
        "node standby ha-node-2",
        "node online ha-node-2",
        "resource promote files-clone",
        "resource stop files-clone",
    ] {
        complete(&mut session, command).await;
    }
    assert_eq!(session.app.session.live().state().status.as_ref().unwrap().fencing.iter().flatten().count(), 0);
}
