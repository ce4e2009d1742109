//! The records of the drills and rolling runs that begin in the monitor. They are the files that the shell writes.

use super::record_files::{RecordFiles, load_drill_terms};
use crate::app::App;
use crate::model::tools::run_mark::RunKind;
use crate::report::run_record::{ClusterDescription, RecordContext};
use crate::text::{Line, PageBuilder, Tone};

/// Writes a record after each step of a run, and shows it at the end.
#[derive(Debug)]
pub(crate) struct RunRecorder {
    context: RecordContext,
    has_read_drills: bool,
    drill: RecordedRun,
    rolling: RecordedRun,
}

#[derive(Debug)]
enum RecordedRun {
    NotConfirmed,
    Running(RecordFiles),
    Shown,
}

impl RunRecorder {
    pub(crate) fn new(context: RecordContext) -> Self {
        Self { context, has_read_drills: false, drill: RecordedRun::NotConfirmed, rolling: RecordedRun::NotConfirmed }
    }

    /// Call it after each event.
    pub(crate) fn follow(&mut self, app: &mut App) {
        if app.awaits_drill() && !self.has_read_drills {
            load_drill_terms(&mut app.session, None);
        }
        self.has_read_drills = app.awaits_drill();
        let of_drill = self.drill.follow(RunKind::Drill, &self.context, app);
        if let Some(lines) = of_drill.or(self.rolling.follow(RunKind::Rolling, &self.context, app)) {
            app.show_record(lines);
        }
    }
}

impl RecordedRun {
    /// Returns the record once the run is over.
    fn follow(&mut self, kind: RunKind, context: &RecordContext, app: &App) -> Option<Vec<Line>> {
        let (is_confirmed, is_running) = if kind == RunKind::Drill {
            let is_confirmed = app.session.drill().is_some_and(|own| own.is_confirmed);
            (is_confirmed && !app.session.is_drill_on_stage(), app.session.is_drilling())
        } else {
            (app.session.patching().is_some_and(|own| own.confirmed_at.is_some()), app.session.is_patching())
        };
        if !is_confirmed {
            *self = Self::NotConfirmed;
        } else if matches!(self, Self::NotConfirmed) {
            let cluster = ClusterDescription::of(&app.session, kind);
            *self =
                Self::Running(RecordFiles::new(kind, None, RecordContext { cluster, ..context.clone() }, &app.session));
        }
        let Self::Running(files) = self else { return None };
        if is_running {
            files.follow(&app.session);
            return None;
        }
        let mut page = PageBuilder::new(app.record_width());
        let is_kept = files.finish(&app.session, &mut page).unwrap_or(false);
        if !is_kept && files.has_record(&app.session) && !app.session.is_simulated() {
            page.put(Line::of(Tone::Warn, "This record could not be written to the state directory: copy it with Y"));
        }
        *self = Self::Shown;
        Some(page.into_lines())
    }
}
