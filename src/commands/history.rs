//! `hatui history`: the incidents of a period. Also the file of `--from`, for each command that takes one.

use core::time::Duration;
use std::path::Path;
use std::process::ExitCode;

use jiff::tz::TimeZone;

use super::output::prose_width;
use super::{Context, print};
use crate::app::ReportFormat;
use crate::cli::HistoryArgs;
use crate::error::UserError;
use crate::history::{History, Period, parse_time};
use crate::report;
use crate::runtime::Clock;
use crate::runtime::history::{archive, read_history};
use crate::runtime::interrupts::Interrupts;
use crate::runtime::provision::ProgressLines;
use crate::wire::Stamp;

pub(super) async fn history(context: &Context, args: &HistoryArgs) -> Result<ExitCode, UserError> {
    let history = match &context.extras.from {
        Some(path) => from_file(context, path, period(args, Clock::start().now())?)?,
        None => from_nodes(context, args).await?,
    };
    let format = match (args.query.json, args.markdown) {
        (true, _) => ReportFormat::Json,
        (_, true) => ReportFormat::Markdown,
        _ => ReportFormat::Text,
    };
    print(&match format {
        ReportFormat::Text => context.render(report::history::lines(&history, &history.incidents, prose_width())),
        _ => report::history::report(&history, &history.incidents, format, context.is_ascii()),
    })?;
    Ok(ExitCode::SUCCESS)
}

fn period(args: &HistoryArgs, now: Stamp) -> Result<Period, UserError> {
    let time = |option: &str, text: &Option<String>| {
        let fix = "write it like 12h, 3d, 22:00, \"yesterday 18:00\" or \"2026-10-25 02:30\"";
        let parse = |text| {
            parse_time(text, now, &TimeZone::system())
                .ok_or_else(|| UserError::usage(format!("invalid time for {option}: {text}"), fix))
        };
        text.as_deref().map(parse).transpose()
    };
    let period = Period {
        since: time("--since", &args.since)?,
        until: time("--until", &args.until)?.map(|until| until.min(now)),
    };
    if period.since >= Some(period.until.unwrap_or(now)) {
        return Err(UserError::usage("the period is empty", "give a --since in the past, and before --until"));
    }
    Ok(period)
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

pub(super) fn from_file(context: &Context, path: &Path, period: Period) -> Result<History, UserError> {
    let mut progress = context.progress_lines();
    let records = archive::read(path, &mut show_count(&mut progress));
    let history = records.map(|records| History::of(records, period, TimeZone::system()));
    progress.refresh(&[]);
    history
}

async fn from_nodes(context: &Context, args: &HistoryArgs) -> Result<History, UserError> {
    let cluster = context.cluster_or_scenario(args.query.demo.as_deref()).await?;
    let now = cluster.clock.now();
    let asked = period(args, now)?;
    let day = Period::days_before(asked.until.unwrap_or(now), 1);
    let period = Period { since: asked.since.or(day.since), ..day };
    let (mut progress, mut interrupts) = (context.progress_lines(), Interrupts::listen()?);
    let wait = Duration::from_secs(args.query.wait);
    let history = tokio::select! {
        history = read_history(&cluster.selection.nodes, period, cluster.clock, wait, show_count(&mut progress)) => history,
        _ = interrupts.next() => Err(UserError::unknown("interrupted", "", "a shorter period is read faster: --since 2h")),
    };
    progress.refresh(&[]);
    history
}
