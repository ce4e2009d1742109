//! The pages as lines with tones. They change nothing.

use core::cmp::Ordering;

use super::fields::Field;
use super::{DEMO_SPEED, Dialog, Wizard, WizardPage};
use crate::app::{Line, LineEdit, PageBuilder, Tone, padded};
use crate::provision::{Probe, SpecError};
use crate::report::{applied_text, check_lines, overview_lines, step_lines};

/// The columns of a label.
const LABEL: usize = 16;

/// What is on the screen between header and footer.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct WizardView {
    /// Its title.
    pub title: String,
    /// The visible part, if it scrolls.
    pub place: String,
    /// Its lines.
    pub lines: Vec<Line>,
    /// The text field, with its column and its row in these lines.
    pub input: Option<(usize, usize, LineEdit)>,
    /// Its keys, with their labels.
    pub keys: Vec<(&'static str, &'static str)>,
}

/// Adds lines that wrap, and keep their indent.
fn wrap(page: &mut PageBuilder, lines: Vec<Line>) {
    for mut line in lines {
        let text = line.text();
        // A row of the overview: its text wraps beside the label.
        if matches!(&line.0[..], [(Tone::Accent, label), _] if label.ends_with(' ')) {
            let body = Line(line.0.split_off(1));
            page.hanging(line, body);
        } else {
            page.item(text.len() - text.trim_start().len(), line);
        }
    }
}

/// Whether a password is a reference, or the start of one. Any other text is not shown.
fn is_reference(text: &str) -> bool {
    ["file:", "env:"].iter().any(|start| text.starts_with(start) || start.starts_with(text))
}

impl WizardPage {
    /// What the page is about.
    fn about(self, creates_machines: bool) -> &'static str {
        match self {
            Self::Machines => "Two machines become the nodes of the cluster.",
            Self::Network if creates_machines => "The new machines get fixed addresses in the libvirt network.",
            Self::Network => "With a second network, the nodes stay connected if the first one fails.",
            Self::Storage => "DRBD keeps a copy of the data of the service on each node.",
            Self::Service => "The service runs on one node. If that node fails, it starts on the other one.",
            Self::Fencing if creates_machines => {
                "A failed node is turned off by libvirt before its service starts elsewhere. No settings are needed."
            }
            Self::Fencing => "A failed node is turned off by its fence device before its service starts elsewhere.",
            Self::Review | Self::Run | Self::Proof => "",
        }
    }
}

impl Wizard {
    /// The name of the cluster.
    pub fn title(&self) -> &str {
        &self.draft.name
    }

    /// All pages, with the present one.
    pub fn steps(&self) -> Line {
        WizardPage::ALL.into_iter().fold(Line::default(), |line, page| {
            let (sign, tone) = match page.cmp(&self.page) {
                Ordering::Less => ("●", Tone::Good),
                Ordering::Equal => ("▸", Tone::Title),
                Ordering::Greater => ("○", Tone::Dim),
            };
            line.and(tone, format!(" {sign} {page}"))
        })
    }

    /// A message or question in place of the keys; empty: none.
    pub fn notice(&self) -> String {
        if self.dialog == Some(Dialog::Overwrite) {
            let file = self.file.as_deref().unwrap_or_default();
            return format!("{file} has other content. Overwrite it? y: yes, other keys: no");
        }
        self.notice.clone()
    }

    /// The columns and rows inside the frame.
    fn inner_size(&self) -> (usize, usize) {
        (usize::from(self.size.0.saturating_sub(4)), usize::from(self.size.1.saturating_sub(5)))
    }

    /// The page, or the box over it.
    pub fn view(&self) -> WizardView {
        if self.dialog == Some(Dialog::Faults) {
            return self.faults_view();
        }
        let view = match self.page {
            WizardPage::Review => self.review_view(),
            WizardPage::Run => self.run_view(),
            WizardPage::Proof => self.failover_test_view(),
            _ => self.questions_view(),
        };
        WizardView { title: self.page.word().to_owned(), ..view }
    }

    fn questions_view(&self) -> WizardView {
        let (width, height) = self.inner_size();
        let mut page = PageBuilder::new(width);
        page.put(Line::plain(self.page.about(self.draft.machines.is_some())));
        page.blank();
        let mut view = WizardView { lines: page.into_lines(), keys: vec![("Enter", "next")], ..WizardView::default() };
        let errors = self.errors();
        let fields = self.fields();
        for (index, field) in fields.iter().enumerate() {
            self.put_field(*field, index == self.field, &errors, &mut view);
        }
        let mut page = PageBuilder::new(width);
        if let Some(field) = fields.get(self.field).filter(|_| self.shows_help) {
            page.put(Line::default());
            page.put(Line::of(Tone::Accent, field.explanation()));
        }
        page.put(Line::default());
        if self.requested.is_some() {
            page.put(Line::of(Tone::Dim, "reading the machines …"));
        } else {
            wrap(&mut page, self.reports());
        }
        view.lines.extend(page.into_lines());
        view.lines.truncate(height);
        let more = [
            (fields.len() > 1, ("Tab", "next field")),
            (self.page > WizardPage::Machines, ("Esc", "back")),
            (!fields.is_empty(), ("?", "explain")),
        ];
        view.keys.extend(more.into_iter().filter(|(is_offered, _)| *is_offered).map(|(_, key)| key));
        view.keys.push(("Ctrl-C", "quit"));
        view
    }

    /// Adds a field, with its error if the value is invalid.
    fn put_field(&self, field: Field, is_selected: bool, errors: &[SpecError], view: &mut WizardView) {
        let choices = field.choices(&self.draft, self.found.as_ref());
        let (sign, tone) = if is_selected { ("▸ ", Tone::Title) } else { ("  ", Tone::Plain) };
        let label = Line::of(Tone::Accent, sign).and(tone, padded(&field.label(&self.draft), LABEL));
        let value = field.get(&self.draft);
        let is_shown = field != Field::Password || is_reference(&value);
        let line = if !choices.is_empty() {
            let chosen = field.chosen(&self.draft, &choices).and_then(|index| choices.get(index));
            let text = chosen.map_or("-", |choice| choice.label.as_str());
            let tone = if chosen.is_some_and(|choice| choice.erasure.is_some()) { Tone::Bad } else { Tone::Plain };
            let more = if is_selected && choices.len() > 1 {
                format!("   Space: next of {}", choices.len())
            } else {
                String::new()
            };
            label.and(tone, text).and(Tone::Dim, more)
        } else if is_selected {
            let line = if is_shown { self.line.clone() } else { self.line.masked() };
            view.input = Some((LABEL + 2, view.lines.len(), line));
            label
        } else {
            label.then(if is_shown { value.clone() } else { "*".repeat(value.chars().count()) })
        };
        view.lines.push(line);
        if let Some(why) = field.problem(&self.draft, errors) {
            // An empty field is not wrong yet.
            let why =
                if value.is_empty() { Line::of(Tone::Dim, why) } else { Line::of(Tone::Warn, format!("▲ {why}")) };
            let mut page = PageBuilder::new(self.inner_size().0);
            page.hanging(Line::plain(" ".repeat(LABEL + 2)), why);
            view.lines.extend(page.into_lines());
        }
    }

    /// What the machines report about this page.
    fn reports(&self) -> Vec<Line> {
        let mut lines = Vec::new();
        let is_network = self.page == WizardPage::Network;
        let nodes = self.found.iter().filter(|_| is_network).flat_map(|found| &found.facts.nodes);
        for machine in nodes.filter_map(Probe::read) {
            let addresses: Vec<String> = machine.addresses.iter().map(|own| own.net.to_string()).collect();
            let summary = format!("{}: {} {}, {}", machine.name, machine.system, machine.version, addresses.join(", "));
            lines.push(Line::of(Tone::Good, "● ").then(summary));
        }
        let section = self.section();
        let checks = self.plan.iter().flat_map(|plan| &plan.checks);
        let checks: Vec<_> = checks.filter(|check| Some(check.section) == section).cloned().collect();
        lines.extend(check_lines(&checks));
        lines
    }

    /// The plan, or the values without which there is none.
    fn plan_lines(&self) -> Vec<Line> {
        let lines = match &self.session {
            Some(session) => {
                let (spec, facts, plan) = (session.spec(), session.facts(), session.plan());
                let mut lines = overview_lines(spec, facts, plan, session.tests_failover());
                if self.details && !plan.is_refused() {
                    lines.extend(step_lines(spec, facts, plan, true));
                }
                lines
            }
            None => self.errors().iter().map(|error| Line::of(Tone::Bad, error.to_string())).collect(),
        };
        let mut page = PageBuilder::new(self.inner_size().0);
        wrap(&mut page, lines);
        page.into_lines()
    }

    /// The largest scroll position of the plan. Two lines below it are for the question.
    pub(super) fn last_scroll(&self) -> usize {
        self.plan_lines().len().saturating_sub(self.inner_size().1.saturating_sub(2))
    }

    fn review_view(&self) -> WizardView {
        let room = self.inner_size().1.saturating_sub(2);
        let lines = self.plan_lines();
        let all = lines.len();
        let from = self.scroll.min(all.saturating_sub(room));
        let mut lines: Vec<Line> = lines.into_iter().skip(from).take(room).collect();
        let position =
            if all > room { format!(" lines {}-{} of {all} ", from + 1, from + lines.len()) } else { String::new() };
        lines.resize(room + 1, Line::default());
        let mut input = None;
        lines.push(match &self.session {
            _ if self.requested.is_some() => Line::of(Tone::Dim, "reading the machines …"),
            None if self.errors().is_empty() => Line::plain("Press Enter: the machines are read again."),
            None => Line::of(Tone::Warn, "Correct these values first: Esc goes back."),
            Some(session) if session.plan().is_refused() => {
                Line::of(Tone::Warn, "Solve what is refused. Then press Enter: the machines are read again.")
            }
            Some(session) if session.plan().steps.is_empty() => {
                Line::plain("The cluster is as described. Press Enter.")
            }
            Some(session) => {
                let danger = if session.plan().destroys() { "Data is destroyed. " } else { "" };
                let line =
                    Line::of(Tone::Bad, danger).and(Tone::Title, format!("Type {} to start:", session.confirmation()));
                input = Some((line.columns() + 1, room + 1, self.line.clone()));
                line
            }
        });
        let keys = vec![
            ("Up Down", "scroll"),
            ("Tab", if self.details { "summary" } else { "details" }),
            ("Esc", "back"),
            ("Ctrl-C", "quit"),
        ];
        WizardView { place: position, lines, input, keys, ..WizardView::default() }
    }

    fn run_view(&self) -> WizardView {
        let (width, rows) = self.inner_size();
        let Some(session) = &self.session else { return WizardView::default() };
        let mut keys = if session.apply().outcome().is_some() {
            vec![("Enter", "continue"), ("q", "quit")]
        } else {
            vec![("Esc", "cancel")]
        };
        keys.extend(self.is_demo().then_some(("!", "break or repair")));
        let position = if self.is_demo() { format!(" time runs {DEMO_SPEED} times as fast ") } else { String::new() };
        WizardView {
            place: position,
            lines: self.output.page(session, self.now, width, rows),
            keys,
            ..WizardView::default()
        }
    }

    fn failover_test_view(&self) -> WizardView {
        let (width, rows) = self.inner_size();
        let mut page = PageBuilder::new(width);
        if let Some(session) = &self.session {
            page.put(Line::of(Tone::Good, "● ").then(format!(
                "{}: done after {}",
                self.draft.name,
                applied_text(session.apply(), self.now)
            )));
        }
        page.blank();
        wrap(&mut page, self.failover_test.lines.iter().map(Line::plain).collect());
        let next = match (self.failover_test.is_over, self.is_demo()) {
            (false, _) => "testing the failover …",
            (true, true) => {
                "Next is the monitor with this cluster. Press ! and then k there: a node loses power, is fenced, and its service \
                 starts on the other node."
            }
            (true, false) => "",
        };
        page.blank();
        page.put(Line::plain(next));
        let mut lines = page.into_lines();
        // The last lines are the newest.
        lines.drain(..lines.len().saturating_sub(rows));
        let keys = if self.failover_test.is_over {
            vec![("Enter", "open the monitor"), ("q", "quit")]
        } else {
            vec![("Ctrl-C", "stop after this test; again: now")]
        };
        WizardView { lines, keys, ..WizardView::default() }
    }

    fn faults_view(&self) -> WizardView {
        let fault = |key: char, label: &str| Line::of(Tone::Key, format!("  {key}  ")).then(label);
        let mut lines: Vec<Line> = self.faults.iter().map(|offer| fault(offer.key, &offer.words)).collect();
        if lines.is_empty() {
            lines.push(Line::of(Tone::Dim, "no faults available now"));
        }
        let title = "Break or repair the simulated machines".to_owned();
        WizardView { title, lines, keys: vec![("letter", "run"), ("Esc", "back")], ..WizardView::default() }
    }
}
