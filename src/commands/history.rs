//! `hatui history`: the incidents of a period.

use std::process::ExitCode;

use super::output::{prose_width, terminal_width};
use super::period::AskedPeriod;
use super::send;
use super::{Context, from_files};
use crate::cli::HistoryArgs;
use crate::error::UserError;
use crate::history::History;
use crate::report;
use crate::runtime::Clock;
use crate::runtime::history::read_history;
use crate::runtime::interrupts::Interrupts;
use crate::runtime::provision::ProgressLines;
use crate::runtime::state::stored_times;
use crate::runtime::state_folder;
use crate::session::effect::ReportFormat;
use crate::session::ledger::OutageLedger;
use crate::text::Line;

pub(super) async fn history(context: &Context, args: &HistoryArgs) -> Result<ExitCode, UserError> {
    let history =
        if context.files.paths.is_empty() { from_nodes(context, args).await? } else { from_paths(context, args)? };
    let format = match (args.query.json, args.markdown) {
        (true, _) => ReportFormat::Json,
        (_, true) => ReportFormat::Markdown,
        _ => ReportFormat::Text,
    };
    send(&match format {
        ReportFormat::Text => {
            let mut lines = report::history::lines(&history, &history.incidents, prose_width(), terminal_width());
            lines.extend(open_incidents(context, args, &history).await);
            context.render(lines)
        }
        _ => report::history::report(&history, &history.incidents, format, context.is_ascii()).into(),
    })?;
    Ok(ExitCode::SUCCESS)
}

/// The explanation of what is wrong now, if the period ends now. The report does not depend on it.
async fn open_incidents(context: &Context, args: &HistoryArgs, history: &History) -> Vec<Line> {
    if !context.files.paths.is_empty() || args.until.is_some() || history.incidents.is_empty() {
        return Vec::new();
    }
    let explain = async {
        let mut session = context.single_reading(&args.query).await.ok()?;
        session.settle().await;
        let scope = super::why::full_scope(&session);
        session.check(scope).await;
        session.inner.take_history(Ok(history));
        session.check(scope).await;
        let lines = report::open_incident_lines(&session.inner, Some("STILL OPEN"), prose_width());
        session.stop().await;
        Some(lines)
    };
    let Ok(mut interrupts) = Interrupts::listen() else { return Vec::new() };
    let lines = tokio::select! {
        lines = explain => lines.unwrap_or_default(),
        _ = interrupts.next() => Vec::new(),
    };
    if lines.is_empty() { lines } else { [vec![Line::default()], lines].concat() }
}

/// Shows the number of scheduler inputs that are read, in steps.
fn show_count(progress: &mut ProgressLines) -> impl FnMut(usize) {
    let mut shown = None;
    progress.status("reading the records");
    move |count| {
        if count > 0 && shown.replace(count / 25) != Some(count / 25) {
            progress.status(&format!("reading the records; scheduler inputs so far: {count}"));
        }
    }
}

fn from_paths(context: &Context, args: &HistoryArgs) -> Result<History, UserError> {
    let asked = AskedPeriod::parse(args, Clock::start().now())?;
    let mut records = from_files::read(context, &[&context.files.paths[..], &args.more_files].concat())?;
    let period = asked.within(&mut records)?;
    Ok(from_files::evaluate(context, records, period))
}

async fn from_nodes(context: &Context, args: &HistoryArgs) -> Result<History, UserError> {
    let cluster = context.cluster_or_scenario(&args.query).await?;
    let now = cluster.clock.now();
    let period = AskedPeriod::parse(args, now)?.of_nodes()?;
    let (mut progress, mut interrupts) = (context.progress_lines(), Interrupts::listen()?);
    let wait = args.query.wait.duration();
    let history = tokio::select! {
        history = read_history(&cluster.selection.nodes, period, cluster.clock, wait, None, show_count(&mut progress)) => history,
        _ = interrupts.next() => Err(UserError::unknown("interrupted", "", "a shorter period is read faster: --since 2h")),
    };
    progress.refresh(&[]);
    history.map(|history| with_stored_times(history, cluster.selection.title.as_deref()))
}

/// Uses the downtimes that earlier sessions have measured. They are stored under the name of the cluster, or under its
/// `title` in `clusters.toml`.
pub(super) fn with_stored_times(mut history: History, title: Option<&str>) -> History {
    let Some(folder) = state_folder().filter(|_| !history.is_simulated) else { return history };
    let mut times = stored_times(&folder);
    times.retain(|time| [title, history.cluster.as_deref()].contains(&Some(&time.cluster)));
    OutageLedger::of_stored(times).show_in(&mut history);
    history
}
