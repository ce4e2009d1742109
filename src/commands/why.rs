//! `hatui why`: explains where a resource runs.

use std::process::ExitCode;

use super::output::prose_width;
use super::send;
use super::{Context, print_json_error, require_status};
use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::forecast::why::answer::can_explain;
use crate::model::{ResourceId, Rule};
use crate::report;
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::session::CheckScope;
use crate::text::CommandLayout;

/// Prints why a resource runs on its node, and why not on the others.
pub(super) async fn why(
    context: &Context,
    resource: &str,
    diff: bool,
    args: &QueryArgs,
) -> Result<ExitCode, UserError> {
    let mut session = context.single_reading(args).await?;
    let outcome = if diff {
        print_diffs(&mut session, context).await
    } else {
        print_explanation(&mut session, context, &ResourceId::new(resource), args).await
    };
    session.stop().await;
    outcome
}

async fn read_trouble(session: &mut HeadlessSession, context: &Context) {
    session.settle().await;
    session.check(CheckScope::Equipment).await;
    context.read_open_incident(session, CheckScope::Equipment).await;
}

async fn print_diffs(session: &mut HeadlessSession, context: &Context) -> Result<ExitCode, UserError> {
    if session.inner.live().connected().next().is_none() {
        require_status(session)?;
    }
    session.inner.want_file_texts();
    read_trouble(session, context).await;
    send(&context.render(report::file_diff_lines(session.inner.live(), session.inner.now())))?;
    Ok(ExitCode::SUCCESS)
}

async fn print_explanation(
    session: &mut HeadlessSession,
    context: &Context,
    resource: &ResourceId,
    args: &QueryArgs,
) -> Result<ExitCode, UserError> {
    let known = require_status(session).and_then(|()| {
        if can_explain(session.inner.situation(), resource) {
            return Ok(());
        }
        Err(UserError::usage(
            session.inner.situation().no_such_resource(resource),
            "`hatui status` lists the resources",
        ))
    });
    if let Err(error) = known {
        if !args.json && session.inner.live().has_problem(Rule::ClusterDown) {
            read_trouble(session, context).await;
            send(&context.render(report::trouble_lines(&session.inner, resource, prose_width())))?;
        }
        print_json_error(args, &error, |failed| report::explanation_json(&session.inner, resource, Some(failed)));
        return Err(error);
    }
    session.settle().await;
    session.inner.ask_databases();
    session.check(CheckScope::Fencing).await;
    if !args.json {
        context.read_open_incident(session, CheckScope::Fencing).await;
    }
    session.catch_up().await;
    let effects = session.inner.explain(resource);
    session.perform(effects);
    while session.inner.explanation().is_some_and(|explanation| !explanation.is_over())
        && session.step().await == StepResult::Handled
    {}
    let text = if args.json {
        report::explanation_json(&session.inner, resource, None).into()
    } else {
        context.render(report::why_lines(&session.inner, prose_width(), CommandLayout::Whole))
    };
    send(&text)?;
    let why = session.inner.explanation().and_then(|explanation| explanation.why.as_ref());
    let is_explained = why.is_some_and(|why| why.missing.is_none());
    Ok(ExitCode::from(if is_explained { 0 } else { 3 }))
}
