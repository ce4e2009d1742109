//! One's own changes, newest first, each with its undo.

use crate::edit::action_record::ChangeResult;
use crate::session::Session;
use crate::session::actions::StoreReading;
use crate::session::undo_list::{ListedChange, MOST_CHANGES, UndoStart, UndoWay};
use crate::text::clock::moment;
use crate::text::list::pointer;
use crate::text::{Line, Page, PageBuilder, Tone, columns, cut, padded};

/// The lines of a change: what was done, and its undo.
pub(crate) const ROW_HEIGHT: usize = 2;

pub(crate) fn page(session: &Session, width: usize) -> Page {
    let list = session.undo_list();
    let mut head = PageBuilder::new(width);
    if let StoreReading::Failed(why) = &list.reading {
        head.put(Line::of(Tone::Bad, why));
    }
    let mut lines = head.into_lines();
    let fixed = lines.len();

    let times: Vec<_> = list.rows.iter().map(|row| moment(row.at, session.now(), session.utc_offset_s())).collect();
    let time_width = times.iter().map(|time| columns(time)).max().unwrap_or(0) + 2;
    let mut page = PageBuilder::new(width);
    for (position, (row, time)) in list.rows.iter().zip(&times).enumerate() {
        let is_selected = position == list.selected;
        let (tone, sign) = pointer(is_selected);
        let start = Line::of(tone, sign).then(" ").and(Tone::Dim, padded(time, time_width));
        let indent = start.columns();
        let result = result_suffix(row.result);
        let title = cut(&row.title, width.saturating_sub(indent + result.columns()));
        page.verbatim(start.and(if is_selected { Tone::Title } else { Tone::Plain }, title).joined(result));
        page.verbatim(Line::plain(" ".repeat(indent)).joined(undo_line(row, |command| undo_title(row, command))));
    }
    if let Some(note) = closing_note(session) {
        page.put(note);
    }
    lines.extend(page.into_lines());

    let can_preview = !session.is_read_only() && list.rows.get(list.selected).is_some_and(|row| row.start.is_some());
    let keys: &[_] = if can_preview { &[("Enter", "preview the undo"), ("r", "refresh")] } else { &[("r", "refresh")] };
    Page { title: "changes".to_owned(), lines, fixed, keys }
}

fn undo_title(row: &ListedChange, command: &str) -> String {
    match &row.start {
        Some(UndoStart::Action(intent)) => intent.title(),
        Some(UndoStart::Edit) => "revert this edit".to_owned(),
        None => format!("in a shell: hatui {command}"),
    }
}

pub fn result_suffix(result: ChangeResult) -> Line {
    let tone = match result {
        ChangeResult::Done => Tone::Good,
        ChangeResult::Sent => Tone::Plain,
        ChangeResult::Failed => Tone::Bad,
        _ => Tone::Warn,
    };
    Line::plain(": ").and(tone, result.word())
}

/// How a change is undone, or why not. `describe` gives the text for the arguments of a command.
pub fn undo_line(row: &ListedChange, describe: impl Fn(&str) -> String) -> Line {
    match &row.undo {
        UndoWay::Command(command) => Line::of(Tone::Dim, "undo: ").and(Tone::Accent, describe(command)),
        UndoWay::Advice(advice) => Line::of(Tone::Dim, format!("undo by hand: {advice}")),
        UndoWay::No(why) => Line::of(Tone::Dim, format!("no undo: {why}")),
    }
}

/// What the list lacks.
pub fn closing_note(session: &Session) -> Option<Line> {
    let list = session.undo_list();
    let text = match list.reading {
        StoreReading::Pending => "reading the earlier changes",
        StoreReading::Complete if list.rows.is_empty() => "no action or edit yet by this user on this machine",
        _ if list.rows.len() >= MOST_CHANGES => "older changes are in audit.jsonl",
        _ => return None,
    };
    Some(Line::of(Tone::Dim, text))
}
