//! Tests the failover on the machines: performs the orders of [`FailoverTest`], shows the progress, and handles Ctrl-C.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use futures_util::future::join_all;
use tokio::sync::mpsc::{UnboundedSender, unbounded_channel};
use tokio::task::JoinHandle;

use super::connections::Connections;
use super::log::Log;
use super::records::{use_service, write};
use super::step;
use super::test_view::TestView;
use crate::action::plan::ActionPlan;
use crate::app::App;
use crate::model::Text;
use crate::model::units::format_seconds;
use crate::observe::tool_path;
use crate::provision::failover_test::order::TestOrder;
use crate::provision::failover_test::{FailoverTest, TestEvent};
use crate::provision::{MachineId, Step};
use crate::runtime::headless::HeadlessSession;
use crate::runtime::{Clock, headless};
use crate::sequence::follower::{ActionFollower, OrderEnd};
use crate::sequence::surprise::Surprise;
use crate::situation::remark::{Remark, RemarkLevel};
use crate::steps::Cancel;
use crate::transport::spawn_task;
use crate::wire::Stamp;

/// The timeout of a short query.
pub(super) const QUERY_TIMEOUT: Duration = Duration::from_secs(10);

/// The timeout of the wait for an idle scheduler: `crm_resource --wait` itself waits for 20 s.
const IDLE_TIMEOUT: Duration = Duration::from_secs(40);

/// The timeout of a step.
const STEP_TIMEOUT: Duration = Duration::from_mins(2);

type StampedEvent = (TestEvent, Stamp);

/// Runs a failover test to its end. Without an outcome afterwards, the user left during a test.
pub(super) async fn test_failover(
    failover_test: &mut FailoverTest,
    session: &mut HeadlessSession<App>,
    connections: &Arc<Connections>,
    clock: Clock,
    log: Option<&Log>,
    view: &mut TestView,
) {
    let (events, mut receiver) = unbounded_channel();
    let mut writer: Option<JoinHandle<()>> = None;
    let (client_events, mut client_receiver) = unbounded_channel();
    let mut clients: BTreeMap<usize, JoinHandle<()>> = BTreeMap::new();
    let mut follower: Option<ActionFollower> = None;
    let mut shown = [String::new(), String::new()];
    session.inner.session.context.wanted.is_failover_tested = true;
    session.inner.session.context.check_scope = crate::session::CheckScope::Equipment;
    while failover_test.outcome().is_none() {
        match session.step().await {
            headless::StepResult::Handled => {}
            headless::StepResult::Ended => break,
            headless::StepResult::Interrupted(interrupt) => view.on_signal(interrupt),
        }
        match view.cancel() {
            Cancel::No => {}
            Cancel::Waiting => failover_test.cancel(),
            Cancel::Leaving => break,
        }
        while let Ok((event, at)) = receiver.try_recv() {
            failover_test.handle(event, at);
        }
        while let Ok((volume, event, at)) = client_receiver.try_recv() {
            failover_test.handle_client(volume, event, at);
        }
        if let Some(ended) = follower.as_mut().and_then(|follower| advance(session, follower)) {
            follower = None;
            failover_test.handle(TestEvent::Ended(ended), clock.now());
        }
        match failover_test.next_order(session.inner.session.situation(), session.inner.session.actions().stopwatch()) {
            Some(TestOrder::Act(intent)) => follower = Some(ActionFollower::new(intent, Duration::ZERO, clock.now())),
            Some(TestOrder::Write(at)) => {
                let task =
                    write(Arc::clone(connections), at, failover_test.volume().mount.clone(), events.clone(), clock);
                if let Some(old) = writer.replace(spawn_task(task)) {
                    old.abort();
                }
            }
            Some(TestOrder::Client(order)) => {
                let volume = order.volume;
                let task = use_service(Arc::clone(connections), order, client_events.clone(), clock);
                if let Some(old) = clients.insert(volume, spawn_task(task)) {
                    old.abort();
                }
            }
            Some(order) => perform(order, connections, clock, events.clone()),
            None => {}
        }
        while let Some(step) = failover_test.next_evidence(session.inner.session.situation()) {
            if let Err(why) = run(connections, &step).await {
                failover_test.evidence_failed(&step, &why);
            }
        }
        view.show_cluster(failover_test, &session.inner);
        if failover_test.outcome().is_none() {
            show(failover_test, &mut shown, clock.now(), log, view);
        }
    }
    for task in writer.into_iter().chain(clients.into_values()) {
        task.abort();
    }
}

/// Shows the running test, and what it waits for. The second argument: both as they were shown before.
fn show(
    failover_test: &FailoverTest,
    [last_test, last_missing]: &mut [String; 2],
    now: Stamp,
    log: Option<&Log>,
    view: &mut TestView,
) {
    let (test, since, missing) = failover_test.progress();
    let test = if test.is_empty() { "wait for a healthy cluster" } else { test };
    let test = &failover_test.surprise().map_or_else(|| test.to_owned(), |why| format!("{test}: UNEXPECTED: {why}"));
    let waited = format_seconds(now.since(since).as_secs());
    let waiting = (!missing.is_empty()).then(|| format!("  waiting for {waited}: {missing}"));
    view.show(test, waiting, test != last_test.as_str());
    if let Some(log) = log.filter(|_| test != last_test || !missing.is_empty() && missing != last_missing) {
        log.write(&if test == last_test { format!("  waiting: {missing}") } else { test.to_owned() });
        missing.clone_into(last_missing);
    }
    if test != last_test.as_str() {
        test.clone_into(last_test);
    }
}

/// Performs an order in a task of its own, which reports the result.
fn perform(order: TestOrder, connections: &Arc<Connections>, clock: Clock, events: UnboundedSender<StampedEvent>) {
    let connections = Arc::clone(connections);
    spawn_task(async move {
        let event = match order {
            TestOrder::Run(step) => TestEvent::Ended(run(&connections, &step).await.map(|()| String::new())),
            TestOrder::Check => TestEvent::Checked(check(&connections).await),
            TestOrder::Act(_) | TestOrder::Write(_) | TestOrder::Client(_) => return,
        };
        // The receiver is closed after the user left.
        let _ = events.send((event, clock.now()));
    });
}

/// Runs steps one after the other, until one fails.
pub(super) async fn run_all(connections: &Connections, steps: impl IntoIterator<Item = Step>) -> Result<(), String> {
    for step in steps {
        run(connections, &step).await.map_err(|why| format!("{}: {why}", step.description))?;
    }
    Ok(())
}

async fn run(connections: &Connections, step: &Step) -> Result<(), String> {
    let (exit, output) = step::run(connections, step, STEP_TIMEOUT, &|_: &[u8]| ()).await;
    if exit.success() {
        return Ok(());
    }
    let message = Text::from_bytes(output.trim_ascii());
    Err(if message.is_empty() { exit.to_string() } else { format!("{exit}: {message}") })
}

fn objection(plan: &ActionPlan) -> Option<Surprise> {
    let is_harm = |remark: &&Remark| remark.level == RemarkLevel::Refuse || remark.consequence().is_some();
    plan.remarks.iter().find(is_harm).map(|remark| Surprise::new(&remark.text))
}

/// Takes the action a step further. Returns its result once it has ended.
fn advance(session: &mut HeadlessSession<App>, follower: &mut ActionFollower) -> Option<Result<String, String>> {
    let end = session.inner.session.follow(follower, &|plan, _| objection(plan));
    let effects = session.inner.take_effects();
    session.perform(effects);
    Some(match end? {
        OrderEnd::Done(warning) => Ok(warning.unwrap_or_default()),
        OrderEnd::Refused(why) | OrderEnd::Failed(why) | OrderEnd::Cancelled(why) => Err(why.to_string()),
    })
}

/// The boot ids of the nodes, if the scheduler plans nothing; else what is missing.
async fn check(connections: &Connections) -> Result<Vec<String>, String> {
    let boot = |at| async move {
        let argv = tool_path("cat").arg("/proc/sys/kernel/random/boot_id");
        let output = connections.query(MachineId::Node(at), &argv, QUERY_TIMEOUT).await;
        if output.is_err() {
            // A connection from before a power cut is dead, but looks open.
            connections.forget(MachineId::Node(at));
        }
        output.map(|id| Text::from_bytes(id.trim_ascii()).to_string())
    };
    let boots = join_all((0..connections.node_count()).map(boot)).await.into_iter().collect::<Result<_, _>>()?;
    let argv = tool_path("crm_resource").args(["--wait", "--timeout=20s"]);
    connections
        .query(MachineId::Node(0), &argv, IDLE_TIMEOUT)
        .await
        .map_err(|why| format!("the cluster is still working: {why}"))?;
    Ok(boots)
}
