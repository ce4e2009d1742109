//! The failover test on the real machines. It runs at the end of the `apply` that created a cluster, and with
//! `hatui provision test`.
#![expect(clippy::disallowed_methods, reason = "this writes the report")]

use std::io::{Write as _, stderr};
use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::super::{Context, print};
use super::ProvisionContext;
use super::apply::{PlanConfirmation, confirm_or_prompt};
use crate::app::clock::rfc3339;
use crate::app::{App, ClusterKind};
use crate::cli::ClusterFile;
use crate::error::UserError;
use crate::model::{headline, verdict_word};
use crate::provision::{Facts, FailoverTest, Level, Request, Spec, Task, TestOutcome, TestPart, record_failover_test};
use crate::report::{checks_text, failover_test_json, failover_test_text, outages_text, provision_summary};
use crate::runtime::Clock;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::provision::{Connections, Log, ProgressLines, Purpose, run_all, test_failover};
use crate::runtime::state::StateDir;
use crate::sim::{Scenario, Sim};
use crate::transport::SimulatedCluster;

/// What `hatui provision test` does, and how it reports the result.
pub(super) struct TestOptions<'a> {
    /// The names of the parts to run; empty: all.
    pub(super) only: &'a [String],
    /// The file for the report as Markdown.
    pub(super) report: Option<&'a Path>,
    /// Whether the result is printed as JSON.
    pub(super) json: bool,
}

/// `hatui provision test`: lists the outages, and tests the failover once the name of the cluster was given.
pub(super) async fn test(
    context: &Context,
    file: &ClusterFile,
    confirm: Option<&str>,
    options: &TestOptions<'_>,
) -> eyre::Result<ExitCode> {
    let provisioning = ProvisionContext::open(context, file, Purpose::Change)?;
    let outcome = Box::pin(test_on(context, &provisioning, confirm, options)).await;
    provisioning.connections.close().await;
    outcome
}

async fn test_on(
    context: &Context,
    provisioning: &ProvisionContext,
    confirm: Option<&str>,
    options: &TestOptions<'_>,
) -> eyre::Result<ExitCode> {
    let planner = provisioning.planner(Request { task: Task::Test, ..Request::default() });
    let (facts, plan) = provisioning.read_and_plan_when_idle(&planner).await?;
    if plan.state() != crate::provision::PlanState::Done {
        let _ = write!(stderr(), "{}", provision_summary(&provisioning.spec, &facts, &plan));
        let _ = writeln!(stderr(), "\nnot started: `hatui provision plan` must find nothing to do");
        return Ok(ExitCode::from(plan.exit_code().max(2)));
    }
    let is_wanted =
        |part: &TestPart| options.only.is_empty() || options.only.iter().any(|word| part.word().starts_with(word));
    let parts: Vec<TestPart> = TestPart::ALL.into_iter().filter(is_wanted).collect();
    let critical: Vec<_> = plan.checks.into_iter().filter(|check| check.level == Level::Critical).collect();
    let _ = write!(stderr(), "{}{}", checks_text(&critical), outages_text(&provisioning.spec, &parts));
    confirm_or_prompt(&PlanConfirmation::Name(confirm), &provisioning.spec.name)?;
    Ok(Box::pin(run(context, provisioning, &facts, &parts, options)).await?)
}

/// Runs the failover test at the end of the `apply` that made the cluster. Returns the exit code.
pub(super) async fn after_apply(context: &Context, provisioning: &ProvisionContext) -> Result<ExitCode, UserError> {
    let _ = write!(stderr(), "{}", outages_text(&provisioning.spec, &TestPart::ALL));
    let (facts, options) =
        (provisioning.connections.read().await, TestOptions { only: &[], report: None, json: false });
    Box::pin(run(context, provisioning, &facts, &TestPart::ALL, &options)).await
}

/// Runs the failover test on a page of the wizard. Returns the report.
pub(super) async fn in_wizard(context: &Context, provisioning: &ProvisionContext, mut lines: ProgressLines) -> String {
    let facts = provisioning.connections.read().await;
    match Box::pin(run_and_record(context, provisioning, &facts, &TestPart::ALL, &mut lines)).await {
        Ok((failover_test, _)) => {
            failover_test_text(&provisioning.spec, &failover_test, provisioning.clock.now(), false)
        }
        Err(error) => error.to_string(),
    }
}

/// Runs the failover test of the demo: a move and two fencings on a simulated cluster, in faster time.
pub(super) async fn simulated(
    spec: Arc<Spec>,
    facts: Facts,
    scenario: &Scenario,
    clock: Clock,
    mut lines: ProgressLines,
) -> String {
    let cluster = SimulatedCluster::new(Sim::new(scenario, 1, clock.now()), move || clock.now());
    let connections = Arc::new(Connections::simulated_cluster(&cluster, spec.names(), clock));
    let app = App::new(ClusterKind::Simulated(spec.name.clone()), None, &cluster.nodes(), clock.now());
    let mut session = HeadlessSession::start(app, connections.watched(), clock, StateDir::nowhere());
    let mut failover_test = FailoverTest::new(
        Arc::clone(&spec),
        facts,
        &[TestPart::Move, TestPart::FenceSecondary, TestPart::FencePrimary],
        clock.now(),
    );
    Box::pin(test_failover(&mut failover_test, &mut session, &connections, clock, None, &mut lines)).await;
    session.stop().await;
    failover_test_text(&spec, &failover_test, clock.now(), false)
}

async fn run(
    context: &Context,
    provisioning: &ProvisionContext,
    facts: &Facts,
    parts: &[TestPart],
    options: &TestOptions<'_>,
) -> Result<ExitCode, UserError> {
    let (spec, mut lines) = (&provisioning.spec, ProgressLines::new(&context.environment.term, context.is_ascii()));
    let (failover_test, state) = Box::pin(run_and_record(context, provisioning, facts, parts, &mut lines)).await?;
    let now = provisioning.clock.now();
    if failover_test.outcome() != Some(&TestOutcome::Proved) {
        let _ = writeln!(stderr(), "{} is {state}", spec.name);
    }
    print(&if options.json {
        failover_test_json(spec, &failover_test, now)
    } else {
        failover_test_text(spec, &failover_test, now, false)
    })?;
    if let Some(path) = options.report {
        std::fs::write(path, failover_test_text(spec, &failover_test, now, true)).map_err(|error| {
            let what = format!("cannot write {}", path.display());
            UserError::outside(what, error.to_string(), "choose another file with --report")
        })?;
    }
    Ok(ExitCode::from(failover_test.exit_code()))
}

/// Tests the failover. Returns the finished test, and the state of the cluster afterwards.
async fn run_and_record(
    context: &Context,
    provisioning: &ProvisionContext,
    facts: &Facts,
    parts: &[TestPart],
    lines: &mut ProgressLines,
) -> Result<(FailoverTest, String), UserError> {
    let (spec, clock) = (&provisioning.spec, provisioning.clock);
    let log = Log::open(&provisioning.folder.join(format!("{}.log", spec.name)), clock)?;
    let mut session = provisioning.watch(context.state(false)?).await;
    let mut failover_test = FailoverTest::new(Arc::clone(spec), facts.clone(), parts, clock.now());
    Box::pin(test_failover(&mut failover_test, &mut session, &provisioning.connections, clock, Some(&log), lines))
        .await;
    let cluster = session.app.live();
    let state = format!("{}: {}", verdict_word(cluster), headline(cluster, session.app.now()));
    session.stop().await;
    let mut done = Vec::new();
    for step in failover_test.cleaning() {
        done.push(run_all(&provisioning.connections, [step]).await);
    }
    if failover_test.has_failed_over() {
        done.push(run_all(&provisioning.connections, record_failover_test(spec, facts, &rfc3339(clock.now()))).await);
    }
    for why in done.into_iter().filter_map(Result::err) {
        lines.print(&why);
    }
    Ok((failover_test, state))
}
