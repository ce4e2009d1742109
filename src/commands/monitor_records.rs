//! The records of the drills and rolling runs that begin in the monitor. They are the files that the shell writes.

use std::path::Path;

use super::record_files::{self, RecordFiles};
use crate::app::App;
use crate::model::Item;
use crate::model::run_mark::RunKind;
use crate::report::drill::{DrillReport, measurements};
use crate::report::rolling::{RollingContext, rolling_json, rolling_record};
use crate::report::run_record::{ClusterDescription, RunRecord};
use crate::sequence::drill::script::DrillTerms;
use crate::text::{Line, PageBuilder, Tone};

/// Writes a record after each step of a run, and shows it at the end.
#[derive(Debug)]
pub(crate) struct RunRecorder {
    /// How hatui is called for this cluster.
    hatui: String,
    operator: Option<String>,
    has_read_drills: bool,
    drill: Option<RecordedRun>,
    rolling: Option<RecordedRun>,
}

#[derive(Debug)]
struct RecordedRun {
    files: RecordFiles,
    /// With the cluster as it was before the run.
    context: RollingContext,
    written: Option<RunProgress>,
}

/// The record is written when this changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
struct RunProgress {
    begun: usize,
    ended: usize,
    is_over: bool,
}

impl RunRecorder {
    pub(super) fn new(hatui: String, operator: Option<String>) -> Self {
        Self { hatui, operator, has_read_drills: false, drill: None, rolling: None }
    }

    /// Call it after each event.
    pub(crate) fn follow(&mut self, app: &mut App) {
        if app.awaits_drill()
            && !self.has_read_drills
            && let Some(service) =
                app.client().map(|client| &client.service).or(app.wanted_service().ok().map(Item::id))
        {
            let measured = measurements(&record_files::last_drills(app), app, service);
            app.set_drill_terms(DrillTerms { max_pause: None, measured });
        }
        self.has_read_drills = app.awaits_drill();
        if let Some(lines) = self.follow_drill(app).or(self.follow_rolling(app)) {
            app.show_record(lines);
        }
    }

    /// Returns the record once the drill is over.
    fn follow_drill(&mut self, app: &App) -> Option<Vec<Line>> {
        let confirmed = app.drill().filter(|drill| drill.is_confirmed && !app.is_drill_on_stage());
        self.drill.take_if(|_| confirmed.is_none());
        let (drill, service) = (confirmed?, &app.client()?.service);
        let run = self.drill.get_or_insert_with(|| {
            RecordedRun::new(RunKind::Drill, ClusterDescription::of(app, |item| item.id() == service), None, app)
        });
        let ended = drill.results.len();
        let step = RunProgress {
            begun: ended + usize::from(drill.course.current.is_some()),
            ended,
            is_over: !app.is_drilling(),
        };
        (run.written.replace(step) != Some(step)).then_some(())?;
        let report = DrillReport::of(app, self.hatui.clone(), self.operator.clone(), &run.context.cluster)?;
        let mut page = run.write(&report.record(), &report.json(), app)?;
        report.put_leftovers(&mut page);
        Some(page.into_lines())
    }

    fn follow_rolling(&mut self, app: &App) -> Option<Vec<Line>> {
        let confirmed = app.patching().filter(|patching| patching.confirmed_at.is_some());
        self.rolling.take_if(|_| confirmed.is_none());
        let patching = confirmed?;
        let run = self.rolling.get_or_insert_with(|| {
            RecordedRun::new(RunKind::Rolling, ClusterDescription::of(app, |_| true), self.operator.clone(), app)
        });
        let ended = patching.turns.values().filter(|turn| turn.ended.is_some()).count();
        let step = RunProgress { begun: patching.turns.len(), ended, is_over: !patching.is_running() };
        (run.written.replace(step) != Some(step)).then_some(())?;
        let json = rolling_json(app, &run.context, None);
        run.write(&rolling_record(app, patching, &run.context), &json, app).map(PageBuilder::into_lines)
    }
}

impl RecordedRun {
    fn new(kind: RunKind, cluster: ClusterDescription, operator: Option<String>, app: &App) -> Self {
        Self { files: RecordFiles::new(kind, None, app), context: RollingContext { operator, cluster }, written: None }
    }

    /// Returns its text if the run is over. A run that has not begun its first step leaves no file.
    fn write(&self, record: &RunRecord, json: &str, app: &App) -> Option<PageBuilder> {
        let step = self.written?;
        let place = (step.begun > 0).then(|| self.files.write(&record.markdown(), json).ok().flatten());
        let mut page = step.is_over.then(|| PageBuilder::new(app.record_width()))?;
        record.put_text(&mut page);
        if place == Some(None) && !app.is_simulated() {
            page.put(Line::of(Tone::Warn, "This record could not be written to the state directory: copy it with Y"));
        }
        record_files::put_place(place.as_ref().and_then(Option::as_ref).map(Path::new), &mut page);
        Some(page)
    }
}
