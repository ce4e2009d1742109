//! The text of a preview.

use super::operations::{put_commands, put_operations};
use super::sections::{put_places, put_undo, undo_on};
use crate::action::journal::TemporaryChange;
use crate::action::plan::{ActionPlan, PreviewRequest};
use crate::action::review::SummaryLevel;
use crate::forecast::preview::Preview;
use crate::model::claim::ClaimStanding;
use crate::model::phrases::DATA_LOSS;
use crate::model::{Fix, shell};
use crate::pages::action_edit::put_differences;
use crate::session::Session;
use crate::session::actions::{CurrentAction, Stage};
use crate::situation::{Detail, WorstFirst};
use crate::text::clock::span;
use crate::text::labels::severity_tone;
use crate::text::{CommandLayout, Line, PageBuilder, Tone};

/// The others are shown with the commands.
const MOST_FOLDED_FINDINGS: usize = 3;

#[derive(Clone, Copy)]
pub(super) struct PreviewPage<'a> {
    pub(super) session: &'a Session,
    pub(super) current: &'a CurrentAction,
    pub(super) plan: &'a ActionPlan,
    pub(super) preview: &'a Preview,
}

/// The current preview for a shell, without its commands.
pub fn short_preview_lines(session: &Session, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::with_layout(width, CommandLayout::Whole);
    if let Some(current) = session.actions().current()
        && let Stage::Ready { plan, preview } = &current.stage
    {
        page.heading(&format!("Preview: {}", plan.title));
        PreviewPage { session, current, plan, preview }.put_overview(&mut page, false);
        page.blank();
        let command = Fix::from(shell!["plan", "ACTION"]);
        page.put(Line::of(Tone::Dim, format!("`{command}` shows the exact commands.")));
    }
    page.into_lines()
}

impl PreviewPage<'_> {
    pub(super) fn put(self, page: &mut PageBuilder) {
        self.put_overview(page, self.current.is_unfolded || page.layout() == CommandLayout::Whole);
        if page.layout() == CommandLayout::Whole {
            self.put_forecast(page);
            self.put_commands_and_time(page);
        } else if self.current.is_unfolded {
            self.put_forecast(page);
            let claim = self.preview.undisturbed(self.plan, self.session.situation());
            if claim.standing() != ClaimStanding::Refuted {
                page.conditions("Checked for interruptions:", &claim);
            }
        }
    }

    /// The summary. If an outage or worse has a fix, lesser fixes are left out: after that fix, the preview is another one. The remarks on
    /// a start of the cluster are about separate volumes and nodes, so each keeps its fix.
    fn summary(self) -> Vec<Detail<SummaryLevel>> {
        let mut lines = self.session.preview_summary(self.plan, self.preview).into_lines();
        let worst = lines.iter().find(|line| line.helps.is_some()).map(|line| line.level);
        let worst = worst.filter(|level| {
            *level >= SummaryLevel::Outage && !self.plan.intent.starts_stack() && !self.current.is_unfolded
        });
        for line in lines.iter_mut().filter(|line| Some(line.level) < worst) {
            line.helps = None;
        }
        lines
    }

    fn put_overview(self, page: &mut PageBuilder, do_operations_follow: bool) {
        let Self { session, current, plan, preview } = self;
        for line in self.summary() {
            put_summary_line(page, &line);
        }
        if plan.refused() {
            return put_differences(page, session);
        }
        if let Some(reason) = &current.refreshed {
            page.hanging(Line::of(Tone::Warn, "  ▲ "), Line::of(Tone::Warn, reason.as_str()));
        }
        if let PreviewRequest::None(source) = &plan.request {
            put_summary_line(page, &Detail::new(SummaryLevel::Note, source));
        }

        put_differences(page, session);
        if current.is_unfolded && page.layout() == CommandLayout::Folded {
            self.put_commands_and_time(page);
        }
        let places = preview.place_changes(plan, session.situation());
        put_places(page, "Now → after:", places.as_deref().unwrap_or_default());
        // Where the table cannot be trusted, the scheduler's own words are not folded.
        let is_doubtful = preview.simulation.as_ref().is_some_and(|own| places.is_none() || !own.troubles.is_empty());
        if is_doubtful && !do_operations_follow {
            self.put_forecast(page);
        }
        put_undo(page, &undo_on(page, plan).unwrap_or_else(|| plan.undo.clone()), false);
        self.put_findings(page);
    }

    /// They have no fixes here, because the action itself is often the fix.
    fn put_findings(self, page: &mut PageBuilder) {
        let findings = self.plan.findings_of_target(self.session.situation());
        if findings.is_empty() {
            return;
        }
        page.heading("Findings about the target:");
        let is_folded = page.layout() == CommandLayout::Folded && !self.current.is_unfolded;
        let shown = if is_folded { findings.len().min(MOST_FOLDED_FINDINGS) } else { findings.len() };
        for finding in &findings[..shown] {
            let severity = Line::of(severity_tone(finding.severity), format!("  {}: ", finding.severity.word()));
            page.hanging(severity, Line::plain(format!("{} [{}]", finding.title, finding.rule)));
        }
        if shown < findings.len() {
            page.item(2, Line::of(Tone::Dim, format!("and {} more", findings.len() - shown)));
        }
    }

    fn put_forecast(self, page: &mut PageBuilder) {
        let Self { plan, preview, .. } = self;
        match &plan.request {
            PreviewRequest::Copy(_) => put_operations(page, "The cluster would:", preview.simulation.as_ref()),
            PreviewRequest::DryRun(_) => {
                page.heading("drbdadm would run:");
                for line in &preview.dry_run {
                    page.note(line);
                }
            }
            PreviewRequest::None(_) => {}
        }

        let heading = match plan.steps.iter().find_map(|step| step.leaves.as_ref()) {
            _ if plan.intent.is_edit() => "After the deletion:".to_owned(),
            Some(TemporaryChange::Constraint { id }) => format!("After temporary constraint {id} is removed:"),
            _ => "The cluster would then:".to_owned(),
        };
        put_operations(page, &heading, preview.cleared.as_ref());
        if let Some(deferred) = plan.forecast.as_ref().and_then(|forecast| forecast.deferred.as_ref()) {
            put_operations(page, &format!("Then, {}:", deferred.condition), Some(&deferred.simulation));
        }
    }

    fn put_commands_and_time(self, page: &mut PageBuilder) {
        let Self { session, plan, preview, .. } = self;
        if plan.refused() {
            return;
        }
        put_commands(page, plan, None);
        if let Some(budget) = preview.budget(session.situation()).filter(|budget| !budget.is_zero()) {
            page.heading("Time:");
            page.item(2, Line::plain(format!("operation timeouts on this path: {}", span(budget))));
            // The downtime of an earlier standby does not apply to an idle node.
            let is_harmless = plan.forecast.as_ref().is_some_and(|forecast| forecast.interrupted.is_empty());
            if let Some(last) = session.last_duration(&plan.intent).filter(|last| !is_harmless || last.down.is_none()) {
                let took = span(core::time::Duration::from_millis(last.took_ms));
                let mut text = format!("last time: {took}");
                if let (Some(downtime), Some(service)) = (last.down, &last.service) {
                    text = format!("{text}, {} down {downtime}", session.service_name(service));
                }
                page.item(2, Line::plain(text));
            }
        }
    }
}

impl Session {
    /// The lines at the top of a preview, with the downtimes expected from the last moves.
    pub fn preview_summary(&self, plan: &ActionPlan, preview: &Preview) -> WorstFirst<SummaryLevel> {
        preview.summary(plan, self.situation(), |parts| self.last_downtime(parts))
    }
}

/// What clients notice is coloured as a whole; of the other remarks only the sign.
fn put_summary_line(page: &mut PageBuilder, line: &Detail<SummaryLevel>) {
    let (sign, tone) = match line.level {
        SummaryLevel::Refusal => (Line::of(Tone::Bad, "✗ refused:"), Tone::Plain),
        SummaryLevel::LostData => (Line::of(Tone::Differs, DATA_LOSS), Tone::Bad),
        SummaryLevel::Consequence | SummaryLevel::Outage => (Line::of(Tone::Bad, "✗"), Tone::Bad),
        SummaryLevel::Danger => (Line::of(Tone::Bad, "✗"), Tone::Title),
        SummaryLevel::Interruption => (Line::of(Tone::Warn, "▲"), Tone::Warn),
        SummaryLevel::Warning => (Line::of(Tone::Warn, "▲"), Tone::Plain),
        SummaryLevel::NoInterruption => (Line::of(Tone::Good, "●"), Tone::Good),
        SummaryLevel::Note => (Line::of(Tone::Dim, "·"), Tone::Plain),
    };
    page.hanging(Line::plain("  ").joined(sign).then(" "), Line::of(tone, line.description.as_str()));
    if let Some(fix) = &line.helps {
        page.hanging(Line::plain("    "), Line::fix(fix));
    }
}
