//! The files with the record of a drill or a rolling run. They are written after each step, so that a killed run leaves one.

use core::time::Duration;
use std::os::unix::fs::DirBuilderExt as _;
use std::path::{Path, PathBuf};

use super::start_folder;
use super::{state_folder, user_file};
use crate::error::UserError;
use crate::model::Item;
use crate::model::tools::run_mark::RunKind;
use crate::report::drill::{DrillReport, measurements};
use crate::report::rolling::{rolling_json, rolling_record};
use crate::report::run_record::RecordContext;
use crate::secrets::Outgoing;
use crate::sequence::drill::script::DrillTerms;
use crate::session::Session;
use crate::text::clock::rfc3339;
use crate::text::{Line, PageBuilder, Tone};

/// How many of the last records are read for their times.
const RECORDS_READ: usize = 50;

#[derive(Debug)]
pub(crate) struct RecordFiles {
    /// The file of `--report`.
    report: Option<PathBuf>,
    /// The two files in the state directory, without their endings.
    stem: Option<PathBuf>,
    kind: RunKind,
    context: RecordContext,
    written: Option<RunProgress>,
}

/// The record is written when this changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct RunProgress {
    steps: usize,
    surprises: usize,
}

fn folder() -> Option<PathBuf> {
    Some(state_folder()?.join("records"))
}

fn cannot_write(path: &Path, error: &std::io::Error) -> UserError {
    UserError::outside(
        format!("cannot write {}", path.display()),
        error.to_string(),
        "choose another file with --report",
    )
}

/// The record of an earlier run is not replaced.
pub(crate) fn check_report_file(path: &Path) -> Result<(), UserError> {
    let path = &start_folder::resolve(path);
    let probe = std::fs::File::create_new(path).and_then(|_| std::fs::remove_file(path));
    probe.map_err(|error| cannot_write(path, &error))
}

/// Gives the next drill its limit, and the times that earlier drills of its service have recorded.
pub(crate) fn load_drill_terms(session: &mut Session, max_pause: Option<Duration>) {
    let of_client = session.client().map(|client| &client.service);
    let Some(service) = of_client.or(session.wanted_service().ok().map(Item::id)) else { return };
    let measured = measurements(&last_drills(session), session, service);
    session.set_drill_terms(DrillTerms { max_pause, measured });
}

/// The JSON of the last drills from this machine, oldest first.
fn last_drills(session: &Session) -> Vec<String> {
    let entries = folder().filter(|_| !session.is_simulated()).and_then(|folder| std::fs::read_dir(folder).ok());
    let mut paths: Vec<PathBuf> = entries.into_iter().flatten().filter_map(|entry| Some(entry.ok()?.path())).collect();
    paths.retain(|path| path.to_string_lossy().ends_with("-drill.json"));
    paths.sort();
    let last = paths.iter().skip(paths.len().saturating_sub(RECORDS_READ));
    last.filter_map(|path| user_file::read_text(path).ok()).collect()
}

impl RecordFiles {
    /// A simulated run is kept only in the file of `--report`.
    pub(crate) fn new(kind: RunKind, report: Option<&Path>, context: RecordContext, session: &Session) -> Self {
        let name = format!("{}-{}", rfc3339(session.now()).replace([':', '.'], ""), kind.word());
        let is_made = |folder: &PathBuf| std::fs::DirBuilder::new().recursive(true).mode(0o700).create(folder).is_ok();
        let stem = folder().filter(|_| !session.is_simulated()).filter(is_made).map(|folder| folder.join(name));
        Self { report: report.map(Path::to_owned), stem, kind, context, written: None }
    }

    fn progress(&self, session: &Session) -> Option<RunProgress> {
        let (steps, guard) = if self.kind == RunKind::Drill {
            let (drill, running) = session.drill().map(|drill| (drill, drill.course.current.as_ref()))?;
            (drill.results.len() * 2 + usize::from(running.is_some()), running.map(|own| &own.fault.guard))
        } else {
            session.patching().filter(|own| !own.turns.is_empty()).map(|own| (own.taken.len(), Some(&own.guard)))?
        };
        (steps > 0).then(|| RunProgress { steps, surprises: guard.map_or(0, |guard| guard.surprises.len()) })
    }

    /// Call it after each event. A run does not stop for its record, so only the last write is checked.
    pub(crate) fn follow(&mut self, session: &Session) {
        if let Some(progress) = self.progress(session)
            && self.written.replace(progress) != Some(progress)
        {
            let _ = self.keep(session);
        }
    }

    pub(crate) fn has_record(&self, session: &Session) -> bool {
        self.written.or(self.progress(session)).is_some()
    }

    /// Writes the record of a run that is over, and puts it on the page. Returns whether a file has it.
    pub(crate) fn finish(&self, session: &Session, page: &mut PageBuilder) -> Result<bool, UserError> {
        let place = self.keep(session);
        self.put_record(session, place.as_ref().ok().and_then(Option::as_deref), page);
        Ok(place?.is_some())
    }

    /// Returns where the record is. A run that has touched nothing leaves no file.
    fn keep(&self, session: &Session) -> Result<Option<PathBuf>, UserError> {
        let context = &self.context;
        match (self.kind, DrillReport::of(session, context), session.patching()) {
            _ if !self.has_record(session) => Ok(None),
            (RunKind::Drill, Some(report), _) => self.write(&report.markdown(), &report.json()),
            (RunKind::Rolling, _, Some(patching)) => self
                .write(&rolling_record(session, patching, context).markdown(), &rolling_json(session, context, None)),
            _ => Ok(None),
        }
    }

    /// The record as text. `place`: where it is kept.
    fn put_record(&self, session: &Session, place: Option<&Path>, page: &mut PageBuilder) {
        let drill = DrillReport::of(session, &self.context).filter(|_| self.kind == RunKind::Drill);
        let rolling = || Some(rolling_record(session, session.patching()?, &self.context));
        if let Some(record) = drill.as_ref().map(DrillReport::record).or_else(rolling) {
            record.put_text(page);
        }
        if let Some(path) = place {
            page.blank();
            page.unwrapped(Line::of(Tone::Dim, format!("This record is in {}", path.display())));
        }
        if let Some(drill) = drill {
            drill.put_leftovers(page);
        }
    }

    fn write(&self, markdown: &str, json: &str) -> Result<Option<PathBuf>, UserError> {
        let (markdown, json) = (&Outgoing::of(markdown), &Outgoing::of(json));
        let write_own = |stem: &PathBuf| {
            let path = stem.with_added_extension("md");
            user_file::replace(&stem.with_added_extension("json"), json)
                .and_then(|()| user_file::replace(&path, markdown))
                .ok()?;
            Some(path)
        };
        let own = self.stem.as_ref().and_then(write_own);
        let Some(report) = &self.report else { return Ok(own) };
        user_file::replace(report, markdown)
            .map(|()| Some(report.clone()))
            .map_err(|error| cannot_write(report, &error))
    }
}
