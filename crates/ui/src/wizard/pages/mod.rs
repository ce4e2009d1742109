//! The pages as lines with tones. They change nothing.
//!
//! A page shares the screen with the picture of the cluster, which gets the largest form that leaves the page its rows.

mod failover_test;
mod questions;
mod review;
mod run;

use core::cmp::Ordering;

use super::failover_test::TestPageState;
use super::{Dialog, DowntimeCounter, PictureSize, Wizard, WizardPage};
use crate::app::event::LineHit;
use crate::text::{Line, LineEdit, PageBuilder, Tone};

/// The most columns of the picture and the page. Longer lines are hard to read.
pub(crate) const MAX_WIDTH: u16 = 108;

/// The rows of the header, the steps, the frame and the footer.
const FIXED_ROWS: u16 = 5;

/// The rows that each page gets, so that the picture keeps its form from page to page.
const USUAL_ROWS: usize = 11;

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

/// A page with its layout.
#[derive(Debug, Default)]
pub(crate) struct WizardScreen {
    pub(crate) view: WizardView,
    /// `None`: the page needs all rows.
    pub(crate) picture: Option<PictureSize>,
    /// The rows inside the frame.
    pub(crate) rows: usize,
    pub(crate) selected_row: Option<usize>,
    pub(crate) hits: Vec<LineHit>,
    /// Drawn below the lines.
    pub(crate) counter: Option<DowntimeCounter>,
    /// The largest scroll position.
    pub(super) last_scroll: usize,
}

/// Wraps lines, which keep their indent.
fn wrapped(lines: impl IntoIterator<Item = Line>, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    for mut line in lines {
        let text = line.text();
        if line.has_label() {
            let body = Line(line.0.split_off(1));
            page.hanging(line, body);
        } else if text.starts_with(['+', '-']) && line.columns() <= width {
            // A line of a diff has its indent after the sign.
            page.verbatim(line);
        } else {
            page.item(text.len() - text.trim_start().len(), line);
        }
    }
    page.into_lines()
}

fn paragraph(tone: Tone, text: &str, width: usize) -> Vec<Line> {
    let mut page = PageBuilder::new(width);
    page.put(Line::of(tone, text));
    page.into_lines()
}

fn rule(width: usize) -> Line {
    Line::of(Tone::Dim, "─".repeat(width))
}

/// Steps in a row, with the longest connection between them that fits.
fn chain(steps: &[Line], width: usize) -> Line {
    let spare = width.saturating_sub(steps.iter().map(Line::columns).sum());
    let connection = match spare / steps.len().saturating_sub(1).max(1) {
        0 | 1 => " ",
        2 => "  ",
        3 => " ─ ",
        _ => " ── ",
    };
    steps.iter().cloned().reduce(|line, step| line.and(Tone::Dim, connection).joined(step)).unwrap_or_default()
}

impl WizardPage {
    fn label(self, wizard: &Wizard) -> &'static str {
        match self {
            Self::Machines if wizard.is_completing() => "Changes",
            Self::Run if wizard.is_completing() => "Run",
            Self::Machines => "Machines",
            Self::Network => "Network",
            Self::Storage => "Storage",
            Self::Service => "Service",
            Self::Fencing => "Fencing",
            Self::Review => "Review",
            Self::Run => "Build",
            Self::Proof => "Test",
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
        let width = usize::from(self.size.0.saturating_sub(2));
        let mut steps: Vec<Line> = (self.pages())
            .map(|page| match page.cmp(&self.page) {
                Ordering::Less => Line::of(Tone::Good, "● ").then(page.label(self)),
                Ordering::Equal => Line::of(Tone::Key, format!("▸ {}", page.label(self))),
                Ordering::Greater => Line::of(Tone::Dim, "○ ").and(Tone::Dim, page.label(self)),
            })
            .collect();
        if chain(&steps, width).columns() > width {
            // Only the present page keeps its label.
            for step in &mut steps {
                step.0.truncate(1);
            }
        }
        chain(&steps, width)
    }

    /// A message or question in place of the keys; empty: none.
    pub fn notice(&self) -> String {
        if self.dialog == Some(Dialog::Overwrite) {
            let file = self.file.as_deref().unwrap_or_default();
            let question = format!("{file} has other content. Overwrite it? y: yes, other keys: no");
            return if self.notice.is_empty() { question } else { format!("{question} ({})", self.notice) };
        }
        self.notice.clone()
    }

    /// The page, or the box over it.
    pub fn view(&self) -> WizardView {
        self.screen().view
    }

    pub(crate) fn screen(&self) -> WizardScreen {
        match self.page {
            _ if self.dialog == Some(Dialog::Faults) => self.faults_screen(),
            WizardPage::Review => self.review_screen(),
            WizardPage::Run => self.run_screen(),
            WizardPage::Proof => match self.failover_test.state {
                TestPageState::Running => self.running_test_screen(),
                TestPageState::Confirming => self.test_question_screen(),
                TestPageState::Offered | TestPageState::Over => self.result_screen(),
            },
            _ => self.questions_screen(),
        }
    }

    /// The columns inside the frame.
    fn width(&self) -> usize {
        usize::from(self.size.0.min(MAX_WIDTH).saturating_sub(4))
    }

    /// An empty page, with the largest picture that leaves it `wanted_rows`.
    fn empty_screen(&self, title: &str, wanted_rows: usize) -> WizardScreen {
        let room = usize::from(self.size.1.saturating_sub(FIXED_ROWS));
        let picture = [PictureSize::Large, PictureSize::Compact]
            .into_iter()
            .find(|size| self.has_picture() && usize::from(size.rows()) + wanted_rows.max(USUAL_ROWS) <= room);
        WizardScreen {
            view: WizardView { title: title.to_owned(), ..WizardView::default() },
            picture,
            rows: room - usize::from(picture.map_or(0, PictureSize::rows)),
            ..WizardScreen::default()
        }
    }

    /// Fills a page with lines that scroll, above a line that stays.
    fn put_scrolled(&self, screen: &mut WizardScreen, lines: Vec<Line>, last_line: Line) {
        let room = screen.rows.saturating_sub(2);
        screen.last_scroll = lines.len().saturating_sub(room);
        let first = self.scroll.min(screen.last_scroll);
        if screen.last_scroll > 0 {
            screen.view.place = format!(" lines {}-{} of {} ", first + 1, first + room, lines.len());
            screen.view.keys.push(("Up Down", "scroll"));
        }
        screen.view.lines = lines.into_iter().skip(first).take(room).collect();
        screen.view.lines.resize(room, Line::default());
        screen.view.lines.extend([rule(self.width()), last_line]);
    }

    /// Puts the text field after the last line of a page.
    fn put_prompt(&self, screen: &mut WizardScreen) {
        let lines = &screen.view.lines;
        screen.view.input = lines.last().map(|last| (last.columns() + 1, lines.len() - 1, self.line.clone()));
    }

    fn faults_screen(&self) -> WizardScreen {
        let mut screen = self.empty_screen("Break or repair the simulated machines", 0);
        for offer in &self.faults {
            screen.view.lines.push(Line::of(Tone::Key, format!("  {}  ", offer.key)).then(offer.description.as_str()));
        }
        if self.faults.is_empty() {
            screen.view.lines.push(Line::of(Tone::Dim, "no faults available now"));
        }
        screen.view.keys = vec![("letter", "run"), ("Esc", "back")];
        screen
    }
}
