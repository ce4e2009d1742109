//! A page with questions: its form, what the machines object to, and the explanation of the selected field.

use super::{USUAL_ROWS, WizardScreen, paragraph, rule, wrapped};
use crate::model::units::count;
use crate::provision::{Check, Level};
use crate::report::check_lines;
use crate::text::{Line, Tone};
use crate::wizard::questions::holds_page;
use crate::wizard::{Wizard, WizardPage};

/// The rows of a page on a large screen. With more, the explanation would be far from its field.
const AMPLE_ROWS: usize = 16;

/// The rows that the form keeps beside long refusals.
const MIN_FORM_ROWS: usize = 3;

impl Wizard {
    fn question(&self) -> &'static str {
        match self.page {
            WizardPage::Machines if self.is_completing() => "Choose what to add",
            WizardPage::Service if self.is_completing() => "What moves with the volume?",
            WizardPage::Machines if self.asks_for_kind => "Where will the cluster run?",
            WizardPage::Machines if self.draft.machines.is_some() => "Which machines?",
            WizardPage::Machines => "Which servers?",
            WizardPage::Network => "Which name and network?",
            WizardPage::Storage => "Where is the data?",
            WizardPage::Service => "What will the cluster run?",
            _ => "How is a failed node turned off?",
        }
    }

    fn introduction(&self) -> &'static str {
        match self.page {
            WizardPage::Machines if self.is_completing() => {
                "The cluster lacks these parts. Nothing changes before you confirm the plan."
            }
            WizardPage::Service if self.is_completing() => {
                "Both are optional. What runs beside the mount already keeps running."
            }
            WizardPage::Machines if self.asks_for_kind => {
                "This wizard builds a cluster whose service survives the loss of a node."
            }
            WizardPage::Machines if self.draft.fencing.is_none() => {
                "libvirt runs the nodes, and turns a failed one off (fencing)."
            }
            WizardPage::Machines => "These machines become the nodes of the cluster.",
            WizardPage::Network => "The nodes watch each other and replicate the data over the network.",
            WizardPage::Storage => "DRBD writes each block to the disks of two nodes.",
            WizardPage::Service => "The service runs on one node. If that node fails, the other takes over.",
            _ => "Fencing makes sure that two nodes never write to the volume at once.",
        }
    }

    pub(super) fn questions_screen(&self) -> WizardScreen {
        let width = self.width();
        let fields = self.form_fields();
        let mut explanation = paragraph(Tone::Plain, self.form.explanation(&fields), width);
        explanation.resize(explanation.len().max(2), Line::default());
        explanation.insert(0, rule(width));
        // The plan would object to an answer that is still missing, with a fix for the cluster file instead of this page.
        let is_complete = fields.iter().all(|field| field.problem.is_none());
        let mut obstacles = if is_complete { self.obstacle_lines() } else { Vec::new() };
        obstacles.extend(wrapped(self.list_failure().map(|why| Line::of(Tone::Warn, format!("▲ {why}"))), width));
        let wanted_rows =
            if obstacles.is_empty() { USUAL_ROWS } else { fields.len() + obstacles.len() + explanation.len() };
        let mut screen = self.empty_screen(self.question(), wanted_rows);
        screen.rows = screen.rows.min(wanted_rows.max(AMPLE_ROWS));

        let room = screen.rows.saturating_sub(explanation.len());
        let form_rows = if self.form.is_picking() { room } else { room.saturating_sub(obstacles.len()) };
        let form = self.form.view(&fields, width, form_rows.max(MIN_FORM_ROWS));
        let remarks =
            if obstacles.is_empty() { self.warning_lines(room.saturating_sub(form.lines.len())) } else { obstacles };
        let mut lines = paragraph(Tone::Dim, self.introduction(), width);
        lines.push(Line::default());
        if lines.len() + form.lines.len() + remarks.len() > room {
            lines.clear();
        }
        let cursor_row = lines.len() + form.cursor_row;
        // The text that narrows a list stands beside its field, and not at the cursor of the list.
        let input_row = lines.len() + form.input_row;
        screen.hits = form.hits.into_iter().map(|hit| hit.below(lines.len())).collect();
        lines.extend(form.lines.into_iter().chain(remarks));
        lines.resize(room, Line::default());
        lines.extend(explanation);

        screen.selected_row = Some(cursor_row);
        let view = &mut screen.view;
        view.lines = lines;
        view.input = form.input.map(|line| (form.value_column, input_row, line));
        if self.requested.is_some() {
            " ↻ reading the machines ".clone_into(&mut view.place);
        } else if form.is_cut && !self.form.is_picking() {
            view.place = format!(" field {} of {} ", self.form.selected() + 1, fields.len());
        }
        view.keys = self.form.keys(&fields);
        if !self.form.is_picking() {
            view.keys.insert(0, ("Enter", "next page"));
            let is_first = self.asks_for_kind || (self.is_completing() && self.page == WizardPage::Machines);
            view.keys.extend((!is_first).then_some(("Esc", "back")));
        }
        view.keys.push(("Ctrl-C", "quit"));
        screen
    }

    /// What keeps the page open, after an empty line.
    fn obstacle_lines(&self) -> Vec<Line> {
        let checks: Vec<Check> = self.checks_here().filter(|check| holds_page(check)).cloned().collect();
        let mut lines = wrapped(check_lines(&checks), self.width());
        if !lines.is_empty() {
            lines.insert(0, Line::default());
        }
        lines
    }

    /// The warnings about this page if they fit into `rows`, or else their number. Notes are left to the review.
    fn warning_lines(&self, rows: usize) -> Vec<Line> {
        let mut checks: Vec<Check> =
            self.checks_here().filter(|check| check.level < Level::Note && !holds_page(check)).cloned().collect();
        let mut lines = wrapped(check_lines(&checks), self.width());
        if lines.len() >= rows && !checks.is_empty() {
            checks.sort_by(|first, second| first.what.cmp(&second.what));
            checks.dedup_by(|first, second| first.what == second.what);
            lines = vec![Line::of(Tone::Warn, format!("▲ {}: see the review", count(checks.len(), "warning")))];
        }
        if let Some(why) = self.survey.failure.as_ref().filter(|_| self.page <= WizardPage::Network) {
            lines.push(Line::of(Tone::Warn, format!("▲ lists incomplete: {why}")));
        }
        if (1..rows).contains(&lines.len()) {
            lines.insert(0, Line::default());
        }
        lines
    }
}
