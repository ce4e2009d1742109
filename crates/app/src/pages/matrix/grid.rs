//! The table of the matrix: a column for each service, or else a summary of each case.

use crate::forecast::whatif::{Answer, Matrix, MatrixRow, Question, ResourceOutcome};
use crate::model::ResourceId;
use crate::model::claim::ClaimWord;
use crate::model::claim::Verdict;
use crate::model::units::{count, joined};
use crate::situation::Situation;
use crate::text::builder::{columns, cut_middle};
use crate::text::{Line, Shortener, Tone, first_fitting, padded};

/// The width of the result: a sign and the longest word.
const VERDICT_WIDTH: usize = 11;

/// The smallest width of a service column.
const MIN_COLUMN_WIDTH: usize = 4;

/// The width to which the name of a service is cut if the table does not fit.
const CUT_HEADING_WIDTH: usize = 14;

/// The forms of the table, the widest first. Each also has the savings of those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum GridForm {
    Full,
    CutHeadings,
    BriefCells,
    ShortNames,
    Summaries,
}

struct ServiceColumn<'a> {
    id: &'a ResourceId,
    width: usize,
}

/// The form of the table, and the widths of its columns.
pub(super) struct Grid<'a> {
    matrix: &'a Matrix,
    form: GridForm,
    shortener: Shortener<'a>,
    width: usize,
    title_width: usize,
    services: Vec<ServiceColumn<'a>>,
}

impl<'a> Grid<'a> {
    pub(super) fn fitting(matrix: &'a Matrix, shortener: Shortener<'a>, width: usize) -> Self {
        [GridForm::Full, GridForm::CutHeadings, GridForm::BriefCells, GridForm::ShortNames]
            .into_iter()
            .map(|form| Self::new(form, matrix, shortener, width))
            .find(Self::fits)
            .unwrap_or_else(|| Self::new(GridForm::Summaries, matrix, shortener, width))
    }

    fn new(form: GridForm, matrix: &'a Matrix, shortener: Shortener<'a>, width: usize) -> Self {
        let shortener = if form >= GridForm::ShortNames { shortener } else { Shortener::default() };
        let mut grid = Self { matrix, form, shortener, width, title_width: 0, services: Vec::new() };
        grid.title_width = matrix.rows().iter().map(|row| columns(&grid.title(&row.question))).max().unwrap_or(0);
        if form == GridForm::Summaries {
            grid.title_width = grid.title_width.min(width / 2);
            return grid;
        }
        let answers = matrix.answers();
        let max_heading = if form == GridForm::Full { usize::MAX } else { CUT_HEADING_WIDTH };
        for service in answers.clone().flat_map(|answer| &answer.services).filter(|service| !service.fence_device) {
            if !grid.fits() {
                break;
            }
            let id = &service.id;
            if grid.services.iter().all(|column| column.id != id) {
                let cells = answers.clone().map(|answer| grid.cell(answer, id).columns());
                let width = cells.fold(columns(id.as_str()).clamp(MIN_COLUMN_WIDTH, max_heading), usize::max);
                grid.services.push(ServiceColumn { id, width });
            }
        }
        grid
    }

    fn fits(&self) -> bool {
        let services: usize = self.services.iter().map(|column| 1 + column.width).sum();
        2 + self.title_width + 2 + VERDICT_WIDTH + services <= self.width
    }

    pub(super) fn head(&self) -> Line {
        let line = Line::plain("  ").and(Tone::Title, padded("what if", self.title_width)).then("  ");
        let mut line = line.and(Tone::Title, padded("", VERDICT_WIDTH));
        if self.services.is_empty() {
            return line.and(Tone::Title, " result");
        }
        for column in &self.services {
            line = line.then(" ").and(Tone::Title, padded(&cut_middle(column.id.as_str(), column.width), column.width));
        }
        line
    }

    pub(super) fn line(&self, row: &MatrixRow, chosen: bool, running: bool, situation: Situation<'_>) -> Line {
        let cursor = if chosen { "▸ " } else { "  " };
        let tone = if chosen { Tone::Title } else { Tone::Plain };
        let title = padded(&cut_middle(&self.title(&row.question), self.title_width), self.title_width);
        let line = Line::of(Tone::Accent, cursor).and(tone, title).then("  ");
        let Some(answer) = &row.answer else {
            return line.and(Tone::Accent, if running { "running …" } else { "" });
        };
        let claim = self.matrix.claims(&row.question).whole(situation);
        let result = super::result_label(answer.outlook, &claim, ClaimWord::Recovers, objection(answer));
        let mut line = line.joined(Line::of_claim(&claim, &padded(&result, VERDICT_WIDTH - 2)));
        if self.services.is_empty() {
            let summary = self.summary(answer, self.width.saturating_sub(line.columns() + 1));
            return line.then(" ").then(summary);
        }
        for column in &self.services {
            let cell = self.cell(answer, column.id);
            let gap = " ".repeat(column.width.saturating_sub(cell.columns()));
            line = line.then(" ").joined(cell).then(gap);
        }
        line
    }

    fn title(&self, question: &Question) -> String {
        self.shortener.with_short_names(&match question {
            Question::NodesDown(nodes) => format!("{} lost", joined(nodes, " + ")),
            Question::LinkDown(number) => format!("link {number} down"),
            Question::ResourceFails(id, node) => format!("{id} fails on {node}"),
            Question::Reboot(node) => format!("{node} rebooted"),
        })
    }

    /// The result for a service: the nodes where it recovers or is promoted, the remaining instances, `down`, `pauses`, or `·` if unchanged.
    fn cell(&self, answer: &Answer, id: &ResourceId) -> Line {
        let is_brief = self.form >= GridForm::BriefCells;
        match answer.services.iter().find(|service| service.id == *id).map(|service| &service.fate) {
            Some(ResourceOutcome::Unchanged)
                if let Some(pause) = self.matrix.claims(&answer.question).stay_of(id).write_pause() =>
            {
                Line::of(Tone::Warn, if pause.is_certain { "pauses" } else { "may pause" })
            }
            Some(ResourceOutcome::Unchanged) => Line::of(Tone::Dim, "·"),
            Some(ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes)) if is_brief => {
                Line::of(Tone::Accent, format!("on {}", self.shortener.with_short_names(&joined(nodes, "+"))))
            }
            Some(fate @ (ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes))) => {
                let nodes = joined(nodes, "+");
                let is_promoted = matches!(fate, ResourceOutcome::Promoted(_));
                let word = if is_promoted { ClaimWord::PromotedOn(&nodes) } else { ClaimWord::RecoversOn(&nodes) };
                let label = self.matrix.claims(&answer.question).recovery_of(id).label(word);
                Line::of(Tone::Accent, label.unwrap_or_else(|| format!("planned on {nodes}")))
            }
            Some(ResourceOutcome::Fewer(nodes, before)) => {
                Line::of(Tone::Dim, format!("{} of {before} {}", nodes.len(), if is_brief { "run" } else { "running" }))
            }
            // The cluster would not detect the failure, and change nothing.
            Some(ResourceOutcome::Down)
                if matches!(answer.question, Question::ResourceFails(..)) && answer.changes.is_empty() =>
            {
                Line::of(Tone::Bad, "no monitor")
            }
            Some(ResourceOutcome::Down) => Line::of(Tone::Bad, "down"),
            Some(ResourceOutcome::Unknown) | None => Line::of(Tone::Dim, "?"),
        }
    }

    /// The services that stay down, or else those that recover; their number if the names do not fit. Fence devices are left out.
    fn summary(&self, answer: &Answer, room: usize) -> String {
        let mut down = Vec::new();
        let mut recovered = Vec::new();
        for service in answer.services.iter().filter(|service| !service.fence_device) {
            match &service.fate {
                ResourceOutcome::Down => down.push(&service.id),
                ResourceOutcome::Recovered(nodes) | ResourceOutcome::Promoted(nodes) => {
                    recovered.push(format!(
                        "{} on {}",
                        service.id,
                        self.shortener.with_short_names(&joined(nodes, "+"))
                    ));
                }
                _ => {}
            }
        }
        if !down.is_empty() {
            let named = first_fitting([format!("down: {}", joined(&down, ", "))], room);
            return named.unwrap_or_else(|| format!("{} down", count(down.len(), "service")));
        }
        match recovered.first() {
            _ if let Some(objection) = answer.objection() => self.shortener.fit(objection, room),
            None => "no service moves".to_owned(),
            Some(first) => first_fitting([recovered.join(", "), format!("{first} (+{})", recovered.len() - 1)], room)
                .unwrap_or_else(|| count(recovered.len(), "service")),
        }
    }
}

/// What speaks against a case, in a word or two.
fn objection(answer: &Answer) -> &'static str {
    match answer.outlook {
        Verdict::Critical if answer.quorum == Some(false) => "no quorum",
        Verdict::Critical
            if answer.services.iter().all(|one| one.fence_device || one.fate != ResourceOutcome::Down) =>
        {
            "not safe"
        }
        outlook => outlook.outlook(),
    }
}
