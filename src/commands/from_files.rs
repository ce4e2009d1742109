//! The files of `--from`, for each command that takes them: whether they can answer its question, and what is needed if not.

use core::time::Duration;
use std::io::IsTerminal as _;
use std::path::PathBuf;
use std::sync::Arc;

use jiff::tz::TimeZone;

use super::{Context, print_json_error};
use crate::cli::RecordsNeed;
use crate::cli::query::QueryArgs;
use crate::error::{UserError, UserErrorKind};
use crate::history::{History, IntakeSummary, Period, Records, SavedCib, UnreadState};
use crate::model::Text;
use crate::model::units::joined;
use crate::report::JsonError;
use crate::runtime::Clock;
use crate::runtime::history::{PastCluster, files};
use crate::runtime::stream::print_notice;
use crate::session::{ClusterKind, Session};

const WHOLE_CIB: &str = "give the output of `cibadmin -Q`, or a file from /var/lib/pacemaker/pengine";

fn note(text: &str) {
    print_notice(&format!("hatui: {text}"));
}

fn labels(paths: &[PathBuf]) -> String {
    joined(paths.iter().map(|path| files::label(path)), ", ")
}

fn contents(summary: &IntakeSummary, unread: &[Text]) -> String {
    let found = summary.found.iter().map(|text| format!("found {text}"));
    joined(found.chain(unread.iter().rev().take(3).chain(&summary.passed_over).map(Text::to_string)), "; ")
}

fn newest_unread(unread: &UnreadState) -> UserError {
    UserError::unknown(
        "cannot read a file that may be the newest record",
        unread.cause.as_str(),
        "get a complete copy of that file; to see an older state, give only its file; `hatui history` reads all others",
    )
}

/// Whether an error means that the files of `--from` give no status. The command then still prints its verdict: unknown.
pub(super) fn leaves_status_unknown(context: &Context, error: &UserError) -> bool {
    !context.files.paths.is_empty() && error.kind == UserErrorKind::Unknown
}

/// A session that has read nothing, for the output of an unknown verdict.
pub(super) fn empty_session() -> Session {
    Session::new(ClusterKind::Real, None, &[], Clock::start().now())
}

/// Prints such an error as the JSON of its command too, if JSON was requested.
pub(super) fn print_unknown_json(
    context: &Context,
    args: &QueryArgs,
    error: &UserError,
    json: impl FnOnce(&Session, JsonError<'_>) -> String,
) {
    if leaves_status_unknown(context, error) {
        print_json_error(args, error, |failed| json(&empty_session(), failed));
    }
}

pub(super) fn read(context: &Context, paths: &[PathBuf]) -> Result<Records, UserError> {
    let mut progress = context.progress_lines();
    if paths.iter().any(|path| files::is_stdin(path)) && std::io::stdin().is_terminal() {
        note("paste the text, then press Ctrl-D");
    } else {
        progress.status("reading the records");
    }
    let records = files::read(paths, Clock::start().now(), &mut |mib| {
        progress.status(&format!("reading the records: {mib} MiB"));
    });
    progress.refresh(&[]);
    let records = records?;
    let cause = contents(records.summary(), records.gaps());
    let wants_past = matches!(context.files.need, RecordsNeed::Past | RecordsNeed::Screen);
    let gives_verdict = matches!(context.files.need, RecordsNeed::Status | RecordsNeed::WholeCib);
    if let Some(unread) = records.unread_states().last().filter(|_| gives_verdict && records.summary().found.is_empty())
    {
        return Err(newest_unread(unread));
    }
    if records.summary().found.is_empty() && !records.gaps().is_empty() {
        let fix = "give a complete copy; of a log that is too large, give a part";
        return Err(UserError { cause, ..UserError::usage(format!("cannot read {}", labels(paths)), fix) });
    }
    if records.summary().found.is_empty() {
        let what = format!("no {} in {}", if wants_past { "records of a cluster" } else { "CIB" }, labels(paths));
        let fix = if wants_past {
            "give logs, a CIB, scheduler inputs, or a report of crm_report, pcs, crmsh, sos or supportconfig"
        } else {
            WHOLE_CIB
        };
        return Err(UserError { cause, ..UserError::usage(what, fix) });
    }
    if context.files.need == RecordsNeed::Past && !records.has_past() {
        let fix = "give the logs of the nodes, or their folders /var/lib/pacemaker/pengine";
        return Err(UserError::unknown(format!("{} has no history", labels(paths)), cause, fix));
    }
    Ok(records)
}

pub(super) fn evaluate(context: &Context, records: Records, period: Period) -> History {
    let mut progress = context.progress_lines();
    progress.status("finding the incidents");
    let history = History::of(records, period, TimeZone::system());
    progress.refresh(&[]);
    super::history::with_stored_times(history, None)
}

fn answers(state: &SavedCib, need: RecordsNeed) -> bool {
    match need {
        RecordsNeed::Configuration => state.has_configuration,
        RecordsNeed::WholeCib => state.has_configuration && state.has_status,
        RecordsNeed::Status | RecordsNeed::Screen | RecordsNeed::Past => state.has_status,
    }
}

fn refusal(history: &History, paths: &[PathBuf]) -> UserError {
    let name = labels(paths);
    let cause = contents(&history.intake, &history.unread);
    match history.states.last() {
        None => {
            UserError::unknown(format!("no CIB in {name}"), cause, format!("{WHOLE_CIB}; `hatui history` reads logs"))
        }
        Some(state) if state.has_status => UserError::unknown(
            format!("{name} has no whole CIB"),
            cause,
            format!("{WHOLE_CIB}; `hatui status` reads this file"),
        ),
        Some(_) => UserError::unknown(
            format!("{name} has no status"),
            cause,
            format!("{WHOLE_CIB}; `hatui config` reads this file"),
        ),
    }
}

/// The newest state that can answer the command.
pub(super) struct RecordedState {
    pub(super) history: Arc<History>,
    /// After the last state if the monitor has only logs, or the newest state cannot be read.
    pub(super) position: usize,
}

impl RecordedState {
    pub(super) fn read(context: &Context) -> Result<Self, UserError> {
        let paths = &context.files.paths;
        let need = context.files.need;
        let mut records = read(context, paths)?;
        if need != RecordsNeed::Screen {
            records.drop_logs();
        }
        let shows_logs = need == RecordsNeed::Screen && records.has_past();
        let history = Arc::new(evaluate(context, records, Period::default()));
        let mut position = history.states.iter().rposition(|state| answers(state, need));
        // An older state could be healthy where the newest is not. `config` gives no verdict, and names the file that it lists.
        if let Some(unread) = history.unread_after(position.map(|position| &history.states[position]))
            && need != RecordsNeed::Configuration
        {
            if !shows_logs {
                return Err(newest_unread(unread));
            }
            note(&newest_unread(unread).what);
            position = None;
        }
        let position =
            position.or(shows_logs.then_some(history.states.len())).ok_or_else(|| refusal(&history, paths))?;
        if history.intake.found.len() + history.intake.passed_over.len() > 1 {
            note(&format!("read: {}", joined(&history.intake.found, "; ")));
            history.intake.passed_over.iter().for_each(|text| note(&format!("skipped: {text}")));
        }
        history.unread.iter().for_each(|text| note(text));
        if let Some(state) = history.states.get(position) {
            let at = state.at.map_or_else(|| "time unknown".to_owned(), |at| history.moment(at));
            note(&format!("recorded state: {}, {at}", state.source.file));
            if !state.has_configuration {
                note("the XML of crm_mon has no configuration: constraints and failover are not checked");
            }
        }
        if need == RecordsNeed::Screen && paths.iter().any(|path| files::is_stdin(path)) {
            take_keys_from_terminal();
        }
        Ok(Self { history, position })
    }

    pub(super) async fn open(&self, wait: Option<Duration>) -> Result<PastCluster, UserError> {
        if self.position < self.history.states.len() {
            PastCluster::open(&self.history, self.position, None, wait).await
        } else {
            PastCluster::without_state(&self.history)
        }
    }
}

/// As a pager does when its input is used up. Without a terminal, the monitor says that it needs one.
fn take_keys_from_terminal() {
    if let Ok(terminal) = std::fs::File::options().read(true).write(true).open("/dev/tty") {
        let _ = rustix::stdio::dup2_stdin(terminal);
    }
}
