//! The output of `hatui undo --list`.

use serde_json::{Value, json};

use super::JsonError;
use crate::pages::changes::{closing_note, result_suffix, undo_line};
use crate::session::Session;
use crate::session::undo_list::{ListedChange, UndoWay};
use crate::text::clock::{date, rfc3339, time};
use crate::text::{Line, Tone};
use crate::wire::Argv;

/// The version of the format; it rises when a key is removed or changes its meaning.
const VERSION: u32 = 1;

/// `hatui`: the program with the options that select this cluster.
pub fn change_lines(session: &Session, hatui: &Argv) -> Vec<Line> {
    let offset = session.utc_offset_s();
    let mut lines = Vec::new();
    for row in &session.undo_list().rows {
        let start = Line::of(Tone::Dim, format!("{} {}  ", date(row.at, offset), time(row.at, offset)));
        lines.push(start.then(row.title.as_str()).joined(result_suffix(row.result)));
        lines.push(Line::plain("  ").joined(undo_line(row, |command| call(hatui, command).to_string())));
    }
    lines.extend(closing_note(session));
    lines
}

pub fn changes_json(session: &Session, hatui: &Argv, error: Option<JsonError<'_>>) -> String {
    let rows = session.undo_list().rows.iter().map(|row| change_json(row, hatui));
    let json = json!({
        "hatui_changes": VERSION,
        "title": session.title(),
        "simulated": session.is_simulated(),
        "changes": error.is_none().then(|| rows.collect::<Value>()),
        "error": error,
    });
    format!("{json:#}\n")
}

fn change_json(row: &ListedChange, hatui: &Argv) -> Value {
    let mut json = json!({
        "at": rfc3339(row.at), "title": row.title, "result": row.result, "undo": null, "by_hand": null, "no_undo": null,
    });
    match &row.undo {
        UndoWay::Command(command) => json["undo"] = json!(call(hatui, command).as_slice()),
        UndoWay::Advice(advice) => json["by_hand"] = json!(advice),
        UndoWay::No(why) => json["no_undo"] = json!(why),
    }
    json
}

fn call(hatui: &Argv, command: &str) -> Argv {
    hatui.clone().args(command.split(' '))
}
