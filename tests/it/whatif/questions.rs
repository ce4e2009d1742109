//! Questions and their answers.

use hatui_action::forecast::whatif::{self, Answer, Question, ResourceOutcome};
use std::time::Duration;

use hatui_app::app::App;
use hatui_app::session::{ClusterEvent, QueryKind};
use hatui_model::model::claim::Verdict;
use hatui_model::model::reports::observation::Observed;
use hatui_model::model::{ConnectionError, ConnectionErrorKind, Feed, NodeName, Text};

use super::stub_scheduler::{NONCE, answer_all, answer_with, finish_run, frame, preview_run};
use crate::support::situations::{Situation, named};

const THREE: &str = "three nodes, healthy";
const TWO: &str = "two nodes with DRBD 9, healthy";

fn node(name: &str) -> NodeName {
    NodeName::new(name)
}

fn lost(nodes: &[&str]) -> Question {
    Question::NodesDown(nodes.iter().map(|name| node(name)).collect())
}

fn answer_to(app: &mut App, question: Question) -> Answer {
    let effects = app.session.simulate(QueryKind::Matrix, vec![question]);
    answer_all(app, effects);
    app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().expect("an answer")
}

fn outcome<'a>(answer: &'a Answer, id: &str) -> &'a ResourceOutcome {
    &answer.services.iter().find(|service| service.id.as_str() == id).expect("the service").fate
}

fn has_reason(answer: &Answer, text: &str) -> bool {
    answer.reasons.iter().any(|reason| reason.description.contains(text))
}

#[test]
fn a_lost_node_is_fenced_and_its_services_are_recovered() {
    let mut app = named(THREE).app();
    let effects = app.session.simulate(QueryKind::Matrix, vec![lost(&["ha-node-1"])]);
    let queries = answer_all(&mut app, effects);
    assert_eq!(queries[0], ["plan", "0"], "first what it does anyway");
    assert_eq!(queries[1], ["plan", "5", "--node-fail", "ha-node-1", "--quorum", "1", "--show-scores"]);
    assert_eq!(queries.len(), 2);
    let query = app.session.queries().of(QueryKind::Matrix).unwrap();
    let answer = query.matrix.rows()[0].answer.as_ref().unwrap();
    assert_eq!(answer.outlook, Verdict::Healthy, "{:?}", answer.reasons);
    assert_eq!(*outcome(answer, "web"), ResourceOutcome::Recovered([node("ha-node-2")].into()));
    assert_eq!(*outcome(answer, "db-clone"), ResourceOutcome::Promoted([node("ha-node-2")].into()));
    assert_eq!(answer.quorum, Some(true));
    assert_eq!(answer.fences[0].0, node("ha-node-1"));
    assert!(has_reason(answer, "quorum kept (2 votes left, 2 needed)"), "{:?}", answer.reasons);
    assert!(answer.budget.unwrap().as_secs() >= 60, "the fencing counts: {:?}", answer.budget);
}

#[test]
fn losing_two_of_three_nodes_loses_quorum_and_services() {
    let mut app = named(THREE).app();
    let effects = app.session.simulate(QueryKind::Matrix, vec![lost(&["ha-node-1", "ha-node-2"])]);
    let queries = answer_all(&mut app, effects);
    assert_eq!(
        queries[1],
        ["plan", "7", "--node-fail", "ha-node-1", "--node-fail", "ha-node-2", "--quorum", "0", "--show-scores"]
    );
    let answer = app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!((answer.outlook, answer.quorum), (Verdict::Critical, Some(false)));
    // Resources that still appear on an unfenced node do not count.
    assert_eq!(*outcome(&answer, "web"), ResourceOutcome::Down);
    assert!(has_reason(&answer, "quorum would be lost (1 vote left, 2 needed)"), "{:?}", answer.reasons);
}

#[test]
fn single_survivor_keeps_quorum_only_with_two_node() {
    let mut app = named(TWO).app();
    let answer = answer_to(&mut app, lost(&["ha-node-1"]));
    assert_eq!(answer.outlook, Verdict::Healthy, "{:?}", answer.reasons);
    assert!(has_reason(&answer, "two_node") && has_reason(&answer, "1 UpToDate copy of store left: ha-node-2"));
    assert_eq!(*outcome(&answer, "store-clone"), ResourceOutcome::Promoted([node("ha-node-2")].into()));
    let mut app = named("two nodes without two_node lose quorum with either").app();
    let answer = answer_to(&mut app, lost(&["ha-node-2"]));
    assert_eq!((answer.outlook, answer.quorum), (Verdict::Critical, Some(false)), "{:?}", answer.reasons);
    let mut app = named(TWO).app();
    let answer = answer_to(&mut app, lost(&["ha-node-1", "ha-node-2"]));
    assert!(
        has_reason(&answer, "no other node is online") && has_reason(&answer, "no copy of store would be left"),
        "{:?}",
        answer.reasons
    );
    assert_eq!(answer.outlook, Verdict::Critical);
}

#[test]
fn quorum_accounts_for_qdevice_and_tie_breaker() {
    let with = |change: &dyn Fn(&mut hatui_model::model::QuorumStatus)| {
        let mut situation = named(THREE);
        let mut quorum = situation.cluster.state().quorum.clone().unwrap();
        change(&mut quorum);
        for name in ["ha-node-1", "ha-node-2", "ha-node-3"] {
            situation.observe(name, [Observed::Quorum(quorum.clone())]);
        }
        situation
    };
    let two_lost = |situation: &Situation| answer_to(&mut situation.app(), lost(&["ha-node-1", "ha-node-2"]));
    let device = with(&|quorum| {
        (quorum.total_votes, quorum.quorum, quorum.qdevice_votes) = (Some(5), Some(3), Some(2));
    });
    let answer = two_lost(&device);
    assert_eq!(answer.quorum, Some(true), "{:?}", answer.reasons);
    assert!(has_reason(&answer, "quorum device"), "{:?}", answer.reasons);
    let heavy = with(&|quorum| {
        (quorum.total_votes, quorum.quorum) = (Some(4), Some(3));
        quorum.members[2].votes = Some(2);
        quorum.flags.push("AutoTieBreaker".into());
    });
    let answer = two_lost(&heavy);
    assert_eq!((answer.quorum, answer.outlook), (None, Verdict::Critical), "{:?}", answer.reasons);
    assert!(has_reason(&answer, "auto_tie_breaker decides"), "{:?}", answer.reasons);
}

#[test]
fn the_loss_of_the_last_up_to_date_copy_is_reported() {
    let mut app = named("a resync with the time to redundancy").app();
    let nodes: Vec<NodeName> = whatif::members(app.session.situation());
    let outlooks: Vec<(NodeName, Answer)> =
        nodes.iter().map(|name| (name.clone(), answer_to(&mut app, Question::NodesDown(vec![name.clone()])))).collect();
    let bad: Vec<_> =
        outlooks.iter().filter(|(_, answer)| has_reason(answer, "no UpToDate copy of store would be left")).collect();
    assert_eq!(bad.len(), 1, "{outlooks:?}");
    assert_eq!(bad[0].1.outlook, Verdict::Critical);
    let mut cut = named("the connection is lost and being tried").app();
    let answer = answer_to(&mut cut, lost(&["ha-node-1"]));
    assert!(
        has_reason(&answer, "may be outdated: ha-node-2") && answer.outlook == Verdict::Critical,
        "{:?}",
        answer.reasons
    );
    let other = outlooks.iter().find(|(name, _)| *name != bad[0].0).unwrap();
    assert!(has_reason(&other.1, "would stop"), "the resync: {:?}", other.1.reasons);
}

#[test]
fn resource_failure_uses_monitor_of_its_role() {
    let mut app = named(THREE).app();
    let questions = whatif::failures(app.session.situation(), &"db-clone".into(), None).unwrap();
    assert_eq!(questions.len(), 3, "each copy");
    let effects = app.session.simulate(QueryKind::Matrix, questions);
    let queries = answer_all(&mut app, effects);
    let specs: Vec<&str> = queries.iter().filter_map(|args| args.get(3)).map(String::as_str).collect();
    assert_eq!(
        specs,
        ["db_monitor_10000@ha-node-1=7", "db_monitor_11000@ha-node-2=7", "db_monitor_11000@ha-node-3=7"],
        "the promoted copy by the monitor of that role"
    );
    let matrix = &app.session.queries().of(QueryKind::Matrix).unwrap().matrix;
    assert_eq!(matrix.outlook(), Verdict::Healthy, "{matrix:?}");
    let answer = matrix.rows()[1].answer.as_ref().unwrap();
    assert_eq!(
        *outcome(answer, "db-clone"),
        ResourceOutcome::Recovered([node("ha-node-2")].into()),
        "mended where it is"
    );
}

#[test]
fn a_failure_without_a_monitor_is_not_detected() {
    let mut app = named(THREE).app();
    let questions = whatif::failures(app.session.situation(), &"web-ip".into(), None).unwrap();
    let effects = app.session.simulate(QueryKind::Matrix, questions);
    let queries = answer_all(&mut app, effects);
    assert_eq!(queries.len(), 1, "only what is configured was asked for");
    let answer = app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!(answer.outlook, Verdict::Critical);
    assert!(has_reason(&answer, "failure not detected"), "{:?}", answer.reasons);
}

#[test]
fn a_failure_that_the_scheduler_ignores_is_unknown() {
    let mut app = named(THREE).app();
    let questions = whatif::failures(app.session.situation(), &"web-fs".into(), None).unwrap();
    let effects = app.session.simulate(QueryKind::Matrix, questions);
    // The scheduler's output ignores the failure.
    answer_with(&mut app, effects, |app, _| super::stub_scheduler::reply(app, &["plan".into(), "0".into()]));
    let answer = app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!(answer.outlook, Verdict::Unknown, "{:?}", answer.reasons);
}

#[test]
fn link_question_is_answered_without_simulation() {
    let mut app = named(THREE).app();
    let effects = app.session.simulate(QueryKind::Matrix, vec![Question::LinkDown(0)]);
    assert!(effects.is_empty());
    let answer = app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!((answer.outlook, answer.quorum), (Verdict::Healthy, Some(true)));
    assert!(has_reason(&answer, "ha-node-1 and ha-node-2: only link 1 left"), "{:?}", answer.reasons);
    assert!(whatif::link_down(app.session.situation(), 7).is_err());
    // Link 0 of ha-node-3 is already down.
    let mut app = named("the cable of one node").app();
    let links = |app: &App| {
        let rows = &app.session.live().state().links;
        let down = rows.iter().filter(|row| row.state().is_some_and(|state| state.word() != "connected"));
        down.map(|row| row.number).collect::<std::collections::BTreeSet<u32>>()
    };
    let out = *links(&app).first().expect("a link that is down");
    let other = 1 - out;
    app.session.simulate(QueryKind::Matrix, vec![Question::LinkDown(other)]);
    let answer = app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!((answer.outlook, answer.quorum), (Verdict::Degraded, Some(true)), "{:?}", answer.reasons);
    assert!(
        has_reason(&answer, "would be a partition without quorum")
            && has_reason(&answer, "ha-node-1, ha-node-2 would fence ha-node-3"),
        "{:?}",
        answer.reasons
    );
}

#[test]
fn the_matrix_has_every_node_every_pair_and_every_resource() {
    let app = named(THREE).app();
    let questions: Vec<String> = whatif::everything(app.session.situation()).iter().map(Question::title).collect();
    assert_eq!(
        questions,
        [
            "ha-node-1 is lost",
            "ha-node-2 is lost",
            "ha-node-3 is lost",
            "ha-node-1, ha-node-2 are lost",
            "ha-node-1, ha-node-3 are lost",
            "ha-node-2, ha-node-3 are lost",
            "fence-ha-node-1 fails on ha-node-2",
            "fence-ha-node-2 fails on ha-node-3",
            "fence-ha-node-3 fails on ha-node-1",
            "web-fs fails on ha-node-1",
            "web-ip fails on ha-node-1",
            "db fails on ha-node-1",
            "db fails on ha-node-2",
            "db fails on ha-node-3",
        ]
    );
    let two = whatif::everything(named(TWO).app().session.situation());
    let lost = two.iter().filter(|question| matches!(question, Question::NodesDown(_))).count();
    assert_eq!(lost, 2, "both of two is no question");
}

#[test]
fn one_question_is_pending_at_a_time_and_a_cancel_ends_the_list() {
    let mut app = named(THREE).app();
    let questions = whatif::everything(app.session.situation());
    let total = questions.len();
    let first = app.session.simulate(QueryKind::Matrix, questions);
    let (run, args) = preview_run(&first).unwrap();
    assert_eq!(args, ["plan", "0"]);
    // Another query waits for the pending one.
    let reboots = whatif::reboots(app.session.situation(), None).unwrap();
    assert_eq!(app.session.simulate(QueryKind::Reboots, reboots), [], "one at a time");
    let stdout = super::stub_scheduler::reply(&app, &args);
    let next = finish_run(&mut app, run, stdout);
    let (run, args) = preview_run(&next).unwrap();
    app.session.cancel_query(QueryKind::Matrix);
    app.session.cancel_query(QueryKind::Reboots);
    assert!(!app.session.queries().is_over(QueryKind::Matrix) || args == ["plan", "0"]);
    let stdout = super::stub_scheduler::reply(&app, &args);
    assert_eq!(finish_run(&mut app, run, stdout), [], "nothing more");
    let matrix = &app.session.queries().of(QueryKind::Matrix).unwrap().matrix;
    assert!(matrix.is_over() && matrix.is_cancelled());
    assert!(matrix.progress().0 < total && matrix.outlook() == Verdict::Unknown);
}

#[test]
fn an_answer_to_an_earlier_question_is_ignored() {
    let mut app = named(THREE).app();
    let old = app.session.simulate(QueryKind::Matrix, vec![lost(&["ha-node-1"])]);
    let (run, args) = preview_run(&old).unwrap();
    assert_eq!(app.session.simulate(QueryKind::Matrix, vec![lost(&["ha-node-2"])]), []);
    let stdout = super::stub_scheduler::reply(&app, &args);
    let next = finish_run(&mut app, run, stdout);
    assert_eq!(preview_run(&next).unwrap().1, ["plan", "0"], "asked from the start");
}

#[test]
fn without_a_simulation_the_answer_is_unknown_but_has_the_votes() {
    let mut app = named(THREE).app();
    let effects = app
        .session
        .simulate(QueryKind::Matrix, vec![lost(&["ha-node-1"]), lost(&["ha-node-2"]), Question::LinkDown(0)]);
    let queries = answer_with(&mut app, effects, |_, _| {
        let mut out = format!("@hatui {NONCE} hello v=1 node=ha-node-1\n");
        out += &frame("cib rc=77", "cibadmin: permission denied");
        out.push_str(&["@hatui ", NONCE, " bye why=failed\n"].concat());
        out.into_bytes()
    });
    assert_eq!(queries.len(), 1, "not asked again and again");
    let matrix = &app.session.queries().of(QueryKind::Matrix).unwrap().matrix;
    let answer = matrix.rows()[0].answer.as_ref().unwrap();
    assert_eq!((answer.outlook, answer.quorum), (Verdict::Unknown, Some(true)));
    assert!(has_reason(answer, "permission denied") && has_reason(answer, "quorum kept"), "{:?}", answer.reasons);
    assert_eq!(matrix.rows()[2].answer.as_ref().unwrap().outlook, Verdict::Healthy, "a link needs nobody");
}

#[test]
fn without_current_data_no_question_is_asked() {
    let mut app = named("all nodes fall silent").app();
    let effects = app.session.simulate(QueryKind::Matrix, vec![lost(&["ha-node-1"])]);
    assert_eq!(effects, []);
    let is_over = |app: &App| app.session.queries().of(QueryKind::Matrix).unwrap().matrix.is_over();
    assert!(!is_over(&app), "one may be about to connect");
    let later = |seconds: u64| app.session.now() + Duration::from_secs(seconds);
    let (soon, late) = (later(4), later(5));
    assert_eq!(app.handle(ClusterEvent::Tick, soon), []);
    assert!(!is_over(&app));
    assert_eq!(app.handle(ClusterEvent::Tick, late), []);
    let matrix = &app.session.queries().of(QueryKind::Matrix).unwrap().matrix;
    assert!(matrix.is_over() && matrix.outlook() == Verdict::Unknown);
}

#[test]
fn unknown_names_are_refused() {
    let app = named(THREE).app();
    let situation = app.session.situation();
    assert_eq!(whatif::nodes_down(situation, &[node("x")]), Err("no such node: x".to_owned()));
    assert_eq!(whatif::failures(situation, &"x".into(), None), Err("no such resource: x".to_owned()));
    assert_eq!(
        whatif::failures(situation, &"web".into(), Some(&node("ha-node-2"))),
        Err("web does not run on ha-node-2".to_owned())
    );
    assert!(whatif::reboots(situation, Some(&node("x"))).is_err());
    let offline = named("a node that left cleanly").app();
    let names = offline.session.live().state().nodes.iter().find(|row| !row.state.is_up()).unwrap().name.clone();
    assert!(whatif::nodes_down(offline.session.situation(), &[names]).unwrap_err().contains("OFFLINE"));
}

#[test]
fn without_data_from_corosync_quorum_is_unknown() {
    let mut situation = named(THREE);
    let denied =
        ConnectionError { kind: ConnectionErrorKind::Denied, cause: "no".into(), hint: Text::new(""), obstacle: None };
    for name in ["ha-node-1", "ha-node-2", "ha-node-3"] {
        situation.observe(
            name,
            [Observed::ToolFailed(Feed::Corosync, "corosync-quorumtool".into(), "quorum".into(), denied.clone())],
        );
    }
    let mut app = situation.app();
    let effects = app.session.simulate(QueryKind::Matrix, vec![lost(&["ha-node-1"])]);
    let queries = answer_all(&mut app, effects);
    assert_eq!(queries[1], ["plan", "3", "--node-fail", "ha-node-1", "--show-scores"], "no claim about unknown quorum");
    let answer = app.session.queries().of(QueryKind::Matrix).unwrap().matrix.rows()[0].answer.clone().unwrap();
    assert_eq!((answer.quorum, answer.outlook >= Verdict::Unknown), (None, true), "{:?}", answer.reasons);
    let answer = reboot_answer(&mut app, "ha-node-1");
    assert_eq!((answer.quorum, answer.outlook), (None, Verdict::Unknown), "{:?}", answer.reasons);
    assert!(has_reason(&answer, "quorum unknown"), "{:?}", answer.reasons);
}

fn reboot_answer_in(start: &str, name: &str) -> Answer {
    reboot_answer(&mut named(start).app(), name)
}

fn reboot_answer(app: &mut App, name: &str) -> Answer {
    let questions = whatif::reboots(app.session.situation(), Some(&node(name))).unwrap();
    let effects = app.session.simulate(QueryKind::Reboots, questions);
    answer_all(app, effects);
    app.session.queries().of(QueryKind::Reboots).unwrap().matrix.rows()[0].answer.clone().unwrap()
}

#[test]
fn reboot_answer_has_expected_outlook_and_reason() {
    let answer = reboot_answer_in(THREE, "ha-node-1");
    assert_eq!(answer.outlook, Verdict::Healthy, "{:?}", answer.reasons);
    assert!(has_reason(&answer, "move web, db-clone away, in 5 steps"), "what would move: {:?}", answer.reasons);
    let table: &[(&str, &str, Verdict, &str)] = &[
        (TWO, "ha-node-2", Verdict::Healthy, "1 UpToDate copy of store left: ha-node-1"),
        ("two nodes without two_node lose quorum with either", "ha-node-2", Verdict::Critical, "quorum would be lost"),
        ("a lost node is UNCLEAN", "ha-node-2", Verdict::Critical, "it must be fenced first"),
        ("a lost node is UNCLEAN", "ha-node-1", Verdict::Critical, "the cluster waits for its fencing"),
        ("a node that left cleanly", "ha-node-1", Verdict::Degraded, "redundancy already reduced"),
        ("maintenance mode: everything is unmanaged", "ha-node-1", Verdict::Critical, "go down and are not recovered"),
        ("a node in maintenance", "ha-node-1", Verdict::Critical, "ha-node-1 is in maintenance"),
        ("Pacemaker is all green while both ends", "ha-node-1", Verdict::Critical, "split brain"),
        ("a resync with the time", "ha-node-1", Verdict::Critical, "no UpToDate copy of store would be left"),
        ("no quorum anywhere", "ha-node-1", Verdict::Critical, "no quorum even now"),
    ];
    let mut failures = Vec::new();
    for (start, name, outlook, reason) in table {
        let answer = reboot_answer_in(start, name);
        if answer.outlook != *outlook || !has_reason(&answer, reason) {
            failures.push(format!("{start}, {name}: {:?}\n  {:#?}", answer.outlook, answer.reasons));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
