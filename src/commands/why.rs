//! `hatui why`: explains the open incidents, and where a resource runs.

use std::process::ExitCode;

use super::from_files::print_unknown_json;
use super::output::{prose_width, terminal_size};
use super::send;
use super::{Context, print_json_error, require_status};
use crate::cli::query::QueryArgs;
use crate::error::UserError;
use crate::forecast::why::answer::can_explain;
use crate::model::claim::Verdict;
use crate::model::cluster::findings::explanation::ExplanationScope;
use crate::model::{NodeName, ResourceId, Rule};
use crate::report;
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::session::CheckScope;
use crate::session::Explanation;

/// Prints the explanations for a resource, a node or the cluster.
pub(super) async fn why(
    context: &Context,
    name: Option<&str>,
    diff: bool,
    args: &QueryArgs,
) -> Result<ExitCode, UserError> {
    let mut session = context.single_reading(args).await.inspect_err(|error| {
        let scope = name.map(ResourceId::new).map_or_default(ExplanationScope::Resource);
        print_unknown_json(context, args, error, |session, failed| report::why_json(session, &scope, Some(failed)));
    })?;
    let outcome = if diff {
        print_diffs(&mut session, context).await
    } else {
        print_explanation(&mut session, context, name, args).await
    };
    session.stop().await;
    outcome
}

async fn read_trouble(session: &mut HeadlessSession) {
    session.settle().await;
    session.check_with_open_incident(CheckScope::Equipment).await;
    session.show_progress(None);
}

async fn print_diffs(session: &mut HeadlessSession, context: &Context) -> Result<ExitCode, UserError> {
    if session.inner.live().connected().next().is_none() {
        require_status(session)?;
    }
    session.inner.want_file_texts();
    read_trouble(session).await;
    send(&context.render(report::file_diff_lines(session.inner.live(), session.inner.now())))?;
    Ok(ExitCode::SUCCESS)
}

/// A Remote node has the name of its resource, which tells more.
fn scope_of(session: &HeadlessSession, name: Option<&str>) -> Result<ExplanationScope, UserError> {
    require_status(session)?;
    let Some(name) = name else { return Ok(ExplanationScope::Cluster) };
    let (situation, resource, node) = (session.inner.situation(), ResourceId::new(name), NodeName::new(name));
    if can_explain(situation, &resource) {
        Ok(ExplanationScope::Resource(resource))
    } else if session.inner.live().state().node(&node).is_some() {
        Ok(ExplanationScope::Node(node))
    } else {
        Err(UserError::usage(situation.no_such_resource(&resource), "`hatui status` lists the resources and the nodes"))
    }
}

/// What `status` checks. Unlike that, it does not give way to a cluster that is at work.
pub(super) fn full_scope(session: &HeadlessSession) -> CheckScope {
    if session.inner.live().is_making_progress(session.inner.now()) {
        CheckScope::Fencing
    } else {
        CheckScope::Failover
    }
}

async fn print_explanation(
    session: &mut HeadlessSession,
    context: &Context,
    name: Option<&str>,
    args: &QueryArgs,
) -> Result<ExitCode, UserError> {
    let scope = match scope_of(session, name) {
        Ok(scope) => scope,
        Err(error) => {
            if !args.json && session.inner.live().has_finding(Rule::ClusterDown) {
                read_trouble(session).await;
                send(&context.render(report::open_incident_lines(&session.inner, None, prose_width())))?;
            }
            session.show_progress(None);
            let scope = name.map(ResourceId::new).map_or_default(ExplanationScope::Resource);
            print_json_error(args, &error, |failed| report::why_json(&session.inner, &scope, Some(failed)));
            return Err(error);
        }
    };
    session.settle().await;
    session.inner.ask_databases();
    let checks = full_scope(session);
    session.check_with_open_incident(checks).await;
    session.catch_up().await;
    if let ExplanationScope::Resource(resource) = &scope {
        let effects = session.inner.explain(resource);
        session.perform(effects);
    } else {
        session.inner.explain_scope(scope.clone());
    }
    while session.inner.explanation().is_some_and(|explanation| !explanation.is_over())
        && session.step().await == StepResult::Handled
    {}
    session.show_progress(None);
    let text = if args.json {
        report::why_json(&session.inner, &scope, None).into()
    } else {
        context.render(report::incident_lines(&session.inner, prose_width(), terminal_size().map(|size| size.rows)))
    };
    send(&text)?;
    let lacks_scores = |explanation: &Explanation| explanation.answer.as_ref().is_none_or(|why| why.missing.is_some());
    let is_unknown =
        session.inner.explanation().map_or(session.inner.live().verdict() == Verdict::Unknown, lacks_scores);
    Ok(ExitCode::from(if is_unknown { 3 } else { 0 }))
}
