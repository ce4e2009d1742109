//! The first failure of an open incident, on a pair whose second node lacks the web server.

use std::time::Duration;

use hatui_app::session::CheckScope;
use hatui_base::wire::{Argv, Stamp};
use hatui_sim::{Scenario, Sim};

use crate::drill::{text, until_shown};
use crate::support::key_session::Session;

async fn run(session: &mut Session, node: usize, line: &str) {
    let mut words = line.split(' ');
    session.run_on(node, Argv::new(words.next().unwrap()).args(words));
    for _ in 0..30 {
        session.pass(Duration::from_secs(1)).await;
    }
}

async fn after_failed_start() -> Session {
    let scenario = Scenario::named("not-ready").unwrap();
    let with_records = |sim: &mut Sim| *sim = Sim::with_records(&scenario, 1, Stamp::from_secs(1_767_621_600));
    let mut session = Session::start_in(&scenario, with_records).await;
    session.app = session.app.checking(CheckScope::Failover);
    run(&mut session, 0, "crm_attribute -N ha-node-1 -n standby -v on").await;
    until_shown(&mut session, "web down").await;
    session
}

#[tokio::test(start_paused = true)]
async fn first_failure_survives_a_stop_of_all_nodes() {
    let session = &mut after_failed_start().await;
    for node in [0, 1] {
        run(session, node, "systemctl stop corosync").await;
    }
    assert!(session.finding("cluster-down").is_some() && !text(session).contains("first failure"));
    session.answer_history().await;
    let screen = until_shown(session, "first failure: the start of web-app failed on ha-node-2").await;
    assert!(screen.contains("CRITICAL"), "{screen}");
}

#[tokio::test(start_paused = true)]
async fn incident_that_is_over_does_not_lead() {
    let session = &mut after_failed_start().await;
    session.answer_history().await;
    session.pass(Duration::from_secs(1)).await;
    assert!(session.finding("first-failure").unwrap().title.starts_with("first failure: the start of web-app"));
    run(session, 0, "crm_attribute -N ha-node-1 -n standby -v off").await;
    run(session, 0, "crm_resource --cleanup").await;
    run(session, 1, "systemctl stop corosync").await;
    session.answer_history().await;
    session.pass(Duration::from_secs(1)).await;
    assert!(session.finding("node-offline").is_some() && session.finding("first-failure").is_none());
}
