//! `hatui status`: the cluster status, printed once.

use std::process::ExitCode;

use super::output::{terminal_size, terminal_width};
use super::{Context, from_files, print, send};
use crate::cli::query::QueryArgs;
use crate::cli::{PartArgs, StatusPart};
use crate::error::UserError;
use crate::model::Text;
use crate::model::claim::Verdict;
use crate::report::{self, StatusSection, TextOptions};
use crate::runtime::demo_commands;
use crate::runtime::stream::Stream;
use crate::session::{CheckScope, ClusterSummary};
use crate::text::{CommandLayout, Line, TerminalSize};

/// Prints the status as text, as JSON or, with `line`, as one line. The verdict determines the exit code.
pub(super) async fn status(
    context: &Context,
    args: &QueryArgs,
    line: bool,
    validate: bool,
    selection: &PartArgs,
) -> Result<ExitCode, UserError> {
    let mut session = match context.single_reading(args).await {
        Err(error) if from_files::leaves_status_unknown(context, &error) => {
            print_unknown(args, &error)?;
            return Err(error);
        }
        session => session?,
    };
    session.settle().await;
    if !args.json && !line && selection.part.is_none() {
        session.check_with_open_incident(CheckScope::Failover).await;
    } else {
        session.check(CheckScope::Failover).await;
    }
    if validate {
        if session.inner.is_read_only() {
            session.stop().await;
            let message = "--validate refused: read-only, and an agent's check can create files";
            return Err(UserError::usage(message, "leave out --validate, or --read-only and --from"));
        }
        let effects = session.inner.validate_spares();
        session.perform(effects);
        session.check(CheckScope::Failover).await;
    }
    let (inner, cluster) = (&session.inner, session.inner.live());
    let title = inner.title().map(Text::as_str);
    let simulated = args.demo.is_some();
    let (ascii, utc_offset_s) = (context.is_ascii(), inner.utc_offset_s());
    let options = TextOptions { ascii, utc_offset_s, simulated, ..TextOptions::default() };
    let text = if args.json {
        Ok(report::json(cluster, title, simulated, inner.now()).into())
    } else if line {
        Ok(report::line(inner.situation(), title, &options).into())
    } else {
        let options = TextOptions { width: terminal_width().unwrap_or(options.width), ..options };
        let lines = match selection.part.map(section) {
            Some(section) => {
                section.lines(inner, &selection.names, &options).map_err(|error| UserError::usage(error, section.fix))
            }
            None if selection.short || (!selection.full && Stream::Output.is_terminal()) => Ok(match terminal_size() {
                Some(size) => fit_as_printed(size, |room| {
                    report::fitted_status_lines(cluster, title, inner.now(), &options, room)
                }),
                None => report::short_status_lines(cluster, title, inner.now(), &options),
            }),
            None => Ok(report::status_lines(cluster, title, inner.now(), &options, CommandLayout::Whole)),
        };
        lines.map(|lines| context.render(lines))
    };
    let code = if cluster.views().is_empty() { Verdict::Unknown } else { cluster.verdict() }.exit_code();
    session.stop().await;
    send(&text?)?;
    Ok(ExitCode::from(code))
}

/// In the demo, commands get longer when they are printed, so fewer lines fit.
fn fit_as_printed(terminal: TerminalSize, fit: impl Fn(TerminalSize) -> Vec<Line>) -> Vec<Line> {
    let mut room = terminal;
    loop {
        let lines = fit(room);
        let rows = terminal.rows.saturating_sub(demo_commands::added_rows(&lines, terminal.columns));
        if rows >= room.rows {
            return lines;
        }
        room.rows = rows;
    }
}

/// Prints the verdict for files that give no status. The error follows on standard error, with its fix.
fn print_unknown(args: &QueryArgs, error: &UserError) -> Result<bool, UserError> {
    if args.json {
        let session = from_files::empty_session();
        print(&report::unknown_json(session.live(), &format!("{}: {}", error.what, error.cause), session.now()))
    } else {
        print(&format!("{}: {:.180}\n", Verdict::Unknown, Text::new(&error.what).as_str()))
    }
}

fn section(part: StatusPart) -> StatusSection {
    match part {
        StatusPart::Nodes => StatusSection::NODES,
        StatusPart::Resources => StatusSection::RESOURCES,
        StatusPart::Failures => StatusSection::FAILURES,
        StatusPart::Drbd => StatusSection::DRBD,
        StatusPart::Quorum => StatusSection::QUORUM,
        StatusPart::FenceDevices => StatusSection::FENCE_DEVICES,
        StatusPart::FenceHistory => StatusSection::FENCE_HISTORY,
    }
}

/// Prints a line for each cluster of `clusters.toml`. The worst verdict determines the exit code.
pub(super) async fn all(context: &Context, args: &QueryArgs) -> Result<ExitCode, UserError> {
    let fleet = context.fleet(args.wait)?;
    let total = fleet.names().len();
    if total == 0 {
        let path = context.options.config.as_ref().or(context.paths.clusters_file.as_ref());
        let file = path.map_or_else(|| "a file for --config".to_owned(), |path| path.display().to_string());
        let fix = format!("add one to {file}: see CLUSTERS.TOML in `hatui man`");
        return Err(UserError::usage("clusters.toml has no cluster", fix));
    }
    let mut progress = context.progress_lines();
    let mut summaries = Vec::new();
    progress.status(&format!("0 of {total} clusters read"));
    fleet
        .read(|summary| {
            summaries.push(summary);
            progress.status(&format!("{} of {total} clusters read", summaries.len()));
        })
        .await;
    progress.refresh(&[]);
    summaries.sort_by(ClusterSummary::worst_first);
    send(&if args.json {
        report::fleet::json(&summaries).into()
    } else {
        context.render(report::fleet::lines(&summaries))
    })?;
    Ok(ExitCode::from(report::fleet::worst(&summaries).exit_code()))
}
