//! Copies whose data a start or a survival could lose.

use hatui_action::action::Outcome;
use hatui_action::action::catalog::plan;
use hatui_action::situation::Situation;
use hatui_action::situation::remark::Remark;
use hatui_action::syntax::parse;
use hatui_app::app::command::Command;
use hatui_app::session::actions::Stage;
use hatui_base::wire::Argv;
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{DrbdName, DrbdPolicies, Text};

use super::outage::{assert_in_order, faults};
use super::{complete, enter, pass, shown};
use crate::support::key_session::{Session, stage};

/// Whether the previewed command would warn of a discarded copy, with these values of `after-sb-0pri` and `after-sb-1pri`.
fn warns_of_discard(session: &Session, command: &str, values: [&str; 2]) -> bool {
    let now = session.app.session.now();
    let after_split = [Some(Text::new(values[0])), Some(Text::new(values[1])), None];
    let policies = [(DrbdName::new("store"), DrbdPolicies { after_split, ..DrbdPolicies::default() })];
    let mut cluster = session.app.session.live().clone();
    cluster.observe(&Observation {
        node: session.demo.nodes().remove(0),
        at: now,
        seen: Observed::DrbdPolicies(policies.into()),
    });
    let situation = Situation { cluster: &cluster, now };
    let names_discard = |remark: &Remark| remark.text.contains("DRBD can discard");
    match plan(&parse(command, situation).unwrap(), situation) {
        Ok(plan) => plan.remarks.iter().any(|remark| remark.consequence().is_some() && names_discard(remark)),
        Err(refusal) => refusal.reasons.iter().any(names_discard),
    }
}

#[tokio::test(start_paused = true)]
async fn start_names_a_policy_that_discards_a_parted_copy() {
    for (stop, start) in [("cluster stop ha-node-2", "cluster start ha-node-2"), ("cluster stop", "cluster start")] {
        let mut session = Session::start("split-brain").await;
        complete(&mut session, stop).await;
        enter(&mut session, start).await;
        assert!(warns_of_discard(&session, start, ["discard-zero-changes", "discard-secondary"]), "{start}");
        assert!(warns_of_discard(&session, start, ["discard-least-changes", "consensus"]), "{start}");
        assert!(!warns_of_discard(&session, start, ["discard-zero-changes", "consensus"]), "{start}");
    }
}

#[tokio::test(start_paused = true)]
async fn start_of_a_node_ends_with_the_split_brain_that_stays() {
    let mut session = Session::start("split-brain").await;
    complete(&mut session, "cluster stop ha-node-2").await;
    enter(&mut session, "cluster start ha-node-2").await;
    session.run_until_verdict("the start").await;
    let Some(Stage::Over { verdict, .. }) = stage(&session.app) else { unreachable!() };
    assert_eq!(verdict.outcome, Outcome::DoneWithWarnings, "{}", shown(&session.app));
    assert_in_order(&verdict.notes[0], &["(split brain); fix: hatui drbd resolve store --keep ha-node-1"]);
}

/// ha-node-2 dies after it has marked ha-node-3 as Outdated. Then ha-node-1 resyncs that copy, and the service writes to it.
#[tokio::test(start_paused = true)]
async fn mark_of_an_outdated_peer_is_no_proof_beside_an_inconsistent_copy() {
    let mut session = Session::start("outage").await;
    complete(&mut session, "resource move nfs ha-node-1").await;
    complete(&mut session, "node standby ha-node-3").await;
    session.demo.inject('B').unwrap();
    session.run_on_first_node(Argv::new("crm_attribute").args(["-N", "ha-node-3", "-n", "standby", "-D"]));
    pass(&mut session, 60).await;
    complete(&mut session, "resource move nfs ha-node-3").await;
    session.run_on_first_node(Argv::new("drbdadm").args(["invalidate", "files"]));
    pass(&mut session, 2).await;
    faults(&mut session, "KCab").await;
    assert_in_order(&enter(&mut session, "cluster survive ha-node-1").await, &["files on ha-node-2 is possibly old"]);
}

#[tokio::test(start_paused = true)]
async fn stop_that_waits_for_a_resync_names_the_stop_that_does_not() {
    let mut session = Session::start("two-nodes").await;
    complete(&mut session, "resource move web ha-node-2").await;
    session.run_on_first_node(Argv::new("drbdadm").args(["invalidate", "store"]));
    pass(&mut session, 2).await;
    assert_in_order(&enter(&mut session, "cluster stop").await, &["until the resync", "cluster stop --no-wait"]);
    assert_eq!(session.app.offers(Command::Stack).last().unwrap().label, "stop the whole cluster at once");

    let result = complete(&mut session, "cluster stop --no-wait").await;
    assert_in_order(&result, &["the only complete copy of store is on ha-node-2", "safe to power off"]);
    let refusal = enter(&mut session, "cluster start ha-node-1").await;
    assert_in_order(&refusal, &["refused", "the newest copy of store is on ha-node-2"]);
    complete(&mut session, "cluster start").await;
}

#[tokio::test(start_paused = true)]
async fn start_of_a_running_node_with_a_split_brain_is_not_needless() {
    let mut survived = super::survivor_of_a_disconnection("ha-node-2").await;
    complete(&mut survived, "cluster survive ha-node-1").await;
    faults(&mut survived, "p").await;
    for mut session in [survived, Session::start("split-brain").await] {
        for start in ["cluster start ha-node-2", "cluster start"] {
            let refusal = enter(&mut session, start).await;
            assert_in_order(&refusal, &["refused", "split brain", "drbd resolve store --keep ha-node-1"]);
        }
    }
}

#[tokio::test(start_paused = true)]
async fn quorum_proves_a_copy_current_only_with_protocol_c() {
    for (protocol, is_current) in [("C", true), ("B", false)] {
        let mut session = Session::start("outage").await;
        faults(&mut session, "KAbc").await;
        let survive = "cluster survive ha-node-2 ha-node-3";
        enter(&mut session, survive).await;

        let (now, mut cluster) = (session.app.session.now(), session.app.session.live().clone());
        let policies = DrbdPolicies { protocol: Some(Text::new(protocol)), ..DrbdPolicies::default() };
        let seen = Observed::DrbdPolicies([(DrbdName::new("files"), policies)].into());
        cluster.observe(&Observation { node: session.demo.nodes().remove(1), at: now, seen });
        let situation = Situation { cluster: &cluster, now };
        let planned = format!("{:?}", plan(&parse(survive, situation).unwrap(), situation));
        assert_eq!(planned.contains("files on ha-node-2 is current"), is_current, "{planned}");
    }
}
