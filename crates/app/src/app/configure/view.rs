//! The page on top as lines, with its keys.

use core::ops::Range;

use super::changes::deletion;
use super::{ConfigPage, ListPage};
use crate::app::App;
use crate::app::command::{Command, KeyLabel, KeyPage};
use crate::app::event::LineHit;
use crate::app::form::{Form, FormField, FormView};
use crate::model::tools::cib::CibFailure;
use crate::model::tools::cib::CibReading;
use crate::model::tools::listing::{ConfigHeading, ConfigKind};
use crate::model::units::count;
use crate::text::{Line, LineEdit, Page, PageBuilder, Tone, cut};

/// The room inside the frame.
#[derive(Clone, Copy)]
pub(super) struct PageSize {
    pub(super) width: usize,
    pub(super) height: usize,
}

#[derive(Default)]
pub struct ConfigView {
    pub title: String,
    /// Where the selection is in a page that scrolls.
    pub place: String,
    pub lines: Vec<Line>,
    /// The lines of the selection.
    pub selected: Range<usize>,
    pub input: Option<ViewInput>,
    pub details: Option<ViewDetails>,
    pub keys: Vec<KeyLabel>,
    pub hits: Vec<LineHit>,
}

/// The lines beside a list.
pub struct ViewDetails {
    pub row: usize,
    pub column: usize,
    pub lines: Vec<Line>,
}

/// A text field, which is drawn over its line.
pub struct ViewInput {
    pub row: usize,
    pub column: usize,
    pub line: LineEdit,
}

impl ConfigView {
    /// Adds a text in at most `most` lines.
    pub(super) fn put_text(&mut self, tone: Tone, text: &str, width: usize, most: usize) {
        if text.is_empty() {
            return;
        }
        let mut page = PageBuilder::new(width);
        page.put(Line::of(tone, text));
        let mut lines = page.into_lines();
        if lines.len() > most {
            let rest: Vec<String> = lines.drain(most.saturating_sub(1)..).map(|line| line.text()).collect();
            lines.push(Line::of(tone, cut(&rest.join(" "), width)));
        }
        self.lines.extend(lines);
    }

    pub(super) fn set_keys(&mut self, form: &Form, fields: &[FormField]) {
        self.keys = form.keys(fields).into_iter().map(KeyLabel::from).collect();
    }

    pub(super) fn put_form(&mut self, form: FormView) {
        let top = self.lines.len();
        let cursor = top + form.cursor_row;
        self.selected = cursor..cursor + 1;
        self.input = form.input.map(|line| ViewInput { row: top + form.input_row, column: form.value_column, line });
        self.hits.extend(form.hits.into_iter().map(|hit| hit.below(top)));
        self.lines.extend(form.lines);
    }
}

impl App {
    /// The page on top; `None`: the configuration is not open.
    pub fn config_view(&self) -> Option<ConfigView> {
        let page = self.config.pages.last()?;
        let mut view = self.config_banner();
        let size = self.list_size();
        view.title = match page {
            ConfigPage::List(list) => list.title(),
            ConfigPage::Menu(menu) => menu.title.clone(),
            ConfigPage::Form(form) => form.subject.title(),
            ConfigPage::Run(form) => return Some(form.view(self.page_size())),
        };
        let Some(listing) = &self.config.listing else {
            view.keys = vec![Command::Back.label("back")];
            return Some(view);
        };
        match page {
            ConfigPage::List(list) => {
                view.details = list.details(listing, view.lines.len(), size);
                list.put(&mut view, size);
                view.keys = self.list_keys(list);
            }
            ConfigPage::Menu(menu) => menu.put(&mut view, size, self.session.live().agents()),
            ConfigPage::Form(form) => {
                let keys = match self.session.collected_edits() {
                    [] => vec![Command::Open.label("preview"), KeyPage::Form.label(&[Command::Collect], "apply later")],
                    _ => vec![Command::Open.label("collect")],
                };
                form.put(&mut view, size, listing, self.session.live(), keys);
            }
            ConfigPage::Run(_) => {}
        }
        Some(view)
    }

    /// All rows of the list on top, for the clipboard.
    pub(in crate::app) fn config_page(&self, width: usize) -> Option<Page> {
        let list = self.config.list()?;
        Some(Page {
            title: list.title(),
            lines: list.all_lines(self.config.listing.as_ref()?, width),
            ..Page::default()
        })
    }

    fn page_size(&self) -> PageSize {
        PageSize { width: self.screen().page_width(), height: self.screen().page_height() }
    }

    /// The room below the banner.
    pub(super) fn list_size(&self) -> PageSize {
        let size = self.page_size();
        PageSize { height: size.height.saturating_sub(self.config_banner().lines.len()), ..size }
    }

    /// The lines that say why the page is not the present configuration of the cluster.
    fn config_banner(&self) -> ConfigView {
        let PageSize { width, height } = self.page_size();
        let mut view = ConfigView::default();
        let has_rows = self.config.listing.is_some();
        match self.session.live().cib() {
            CibReading::Failed(CibFailure { description: why, .. }) if has_rows => {
                view.put_text(Tone::Warn, &format!("last known configuration: {why}"), width, 2);
            }
            CibReading::Failed(CibFailure { description: why, .. }) => {
                view.put_text(Tone::Warn, &format!("cannot read the configuration: {why}"), width, height);
            }
            _ if !self.session.live().state().has_fresh_status() => {
                let state = if has_rows { "last known configuration" } else { "configuration unknown" };
                view.put_text(Tone::Warn, &format!("{state}: no current cluster status"), width, 1);
            }
            _ if !has_rows => view.put_text(Tone::Dim, "reading the configuration …", width, 1),
            _ => {}
        }
        let collected = self.session.collected_edits();
        if !collected.is_empty() && self.config.list().is_some() {
            let outlook = if self.session.are_collected_edits_refused() {
                "refused; A shows why"
            } else {
                "shown below, but not in the cluster yet"
            };
            let state = format!("◆ {} collected: {outlook}", count(collected.len(), "change"));
            view.put_text(Tone::Warn, &state, width, 1);
            for (index, command) in collected.iter().enumerate().skip(collected.len().saturating_sub(height / 6)) {
                view.put_text(Tone::Plain, &format!("{} {command}", index + 1), width, 1);
            }
            view.lines.push(Line::of(Tone::Dim, "─".repeat(width)));
        }
        view
    }

    fn list_keys(&self, list: &ListPage) -> Vec<KeyLabel> {
        if list.input.is_some() {
            return vec![
                Command::Open.label("keep"),
                KeyPage::Any.label(&[Command::Up, Command::Down], "move"),
                Command::Back.label("clear"),
            ];
        }
        let editable =
            self.config.listing.as_ref().filter(|listing| listing.denied.is_none() && !self.session.is_read_only());
        let is_collecting = !self.session.collected_edits().is_empty();
        let mut keys = if is_collecting {
            vec![Command::Apply.label("apply"), Command::Undo.label("drop last")]
        } else {
            Vec::new()
        };
        keys.extend(self.session.actions.is_running().then(|| Command::Action.label("show action")));
        keys.extend(self.linked_entry().map(|_| Command::Open.label("details")));
        if let Some(listing) = editable {
            let entry = list.target().and_then(|target| listing.entry(&target.entry));
            let has_form = entry
                .is_some_and(|entry| entry.heading <= ConfigHeading::Nodes && entry.key.kind != ConfigKind::Ticket);
            keys.extend(has_form.then(|| Command::Edit.label("edit")));
            keys.push(Command::Add.label("add"));
            keys.extend(
                list.target()
                    .filter(|target| deletion(target, listing).is_ok())
                    .map(|_| Command::Delete.label("delete")),
            );
        }
        keys.push(Command::Filter.label("search"));
        keys.extend(editable.filter(|_| !is_collecting).map(|_| Command::Undo.label("undo")));
        keys.push(Command::NextPane.label("section"));
        keys.push(if list.selection.is_outline {
            Command::Right.label("all values")
        } else {
            Command::Left.label("outline")
        });
        keys.push(Command::Help.label("help"));
        keys.push(Command::Back.label(if list.selection.search.is_empty() { "back" } else { "clear" }));
        keys
    }
}
