//! The failover test on the real machines. It runs at the end of the `apply` that created a cluster, and with
//! `hatui provision test`.
#![expect(clippy::disallowed_methods, reason = "this writes the report")]

use std::path::Path;
use std::process::ExitCode;
use std::sync::Arc;

use color_eyre::eyre;

use super::super::{Context, print};
use super::ProvisionContext;
use super::prompt::{ask, check_name, not_confirmed};
use crate::cli::ClusterFile;
use crate::error::UserError;
use crate::provision::failover_test::TestPart;
use crate::provision::{Facts, Level, PlanState, Request, Task};
use crate::report::failover_test::{failover_test_json, failover_test_text, outages_text};
use crate::report::overview_text;
use crate::report::provision::checks_text;
use crate::runtime::provision::{EndedTest, Purpose, TestRun, TestView};
use crate::runtime::stream::{Stream, print_notice};
use crate::secrets::Outgoing;
use crate::sequence::drill::engine::DrillOutcome;
use crate::steps::Cancel;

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
    if plan.state() != PlanState::Done {
        Stream::Error.show(&overview_text(&provisioning.spec, &facts, &plan, false).into());
        print_notice("\nnot started: `hatui provision plan` must find nothing to do");
        return Ok(ExitCode::from(plan.exit_code().max(2)));
    }
    let is_wanted =
        |part: &TestPart| options.only.is_empty() || options.only.iter().any(|word| part.word().starts_with(word));
    let parts: Vec<TestPart> = TestPart::ALL.into_iter().filter(is_wanted).collect();
    let critical: Vec<_> = plan.checks.into_iter().filter(|check| check.level == Level::Critical).collect();
    Stream::Error.show(&format!("{}{}", checks_text(&critical), outages_text(&provisioning.spec, &parts)).into());
    let name = &provisioning.spec.name;
    if !check_name(confirm, name)? && ask(name)?.trim() != name {
        return Err(not_confirmed(&format!("--confirm {name}")).into());
    }
    Ok(Box::pin(run(context, provisioning, &facts, &parts, options)).await?)
}

/// Runs the failover test at the end of the `apply` that made the cluster. Returns the exit code.
pub(super) async fn after_apply(context: &Context, provisioning: &ProvisionContext) -> Result<ExitCode, UserError> {
    Stream::Error.show(&outages_text(&provisioning.spec, &TestPart::ALL).into());
    let (facts, options) =
        (provisioning.connections.read().await, TestOptions { only: &[], report: None, json: false });
    Box::pin(run(context, provisioning, &facts, &TestPart::ALL, &options)).await
}

async fn run(
    context: &Context,
    provisioning: &ProvisionContext,
    facts: &Facts,
    parts: &[TestPart],
    options: &TestOptions<'_>,
) -> Result<ExitCode, UserError> {
    let ProvisionContext { spec, connections, clock, folder, .. } = provisioning;
    crate::runtime::output_queue::begin();
    let view = TestView::Terminal { lines: context.progress_lines(), cancel: Cancel::No };
    let run = TestRun { spec: Arc::clone(spec), facts: facts.clone(), clock: *clock, view };
    let EndedTest { test: failover_test, state, errors } =
        Box::pin(run.on_machines(connections, parts, folder, context.state(false)?)).await?;
    for why in errors {
        print_notice(&why);
    }
    let now = provisioning.clock.now();
    if failover_test.outcome() != Some(&DrillOutcome::Proved) {
        print_notice(&format!("{} is {state}", spec.name));
    }
    print(&if options.json {
        failover_test_json(spec, &failover_test, now)
    } else {
        failover_test_text(spec, &failover_test, now, false)
    })?;
    if let Some(path) = options.report {
        let report = Outgoing::from(failover_test_text(spec, &failover_test, now, true));
        std::fs::write(path, report.as_bytes()).map_err(|error| {
            let what = format!("cannot write {}", path.display());
            UserError::outside(what, error.to_string(), "choose another file with --report")
        })?;
    }
    Ok(ExitCode::from(failover_test.exit_code()))
}
