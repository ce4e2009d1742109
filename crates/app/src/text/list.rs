//! Tables with exactly one line for each row, of which one can be selected.

use super::builder::{columns, cut, padded};
use super::{Line, Tone};

/// The lines of these rows, cut at `width`.
pub fn list_lines(rows: Vec<Vec<(Tone, String)>>, width: usize) -> Vec<Line> {
    let widest = |at: usize| rows.iter().filter_map(|row| row.get(at)).map(|(_, text)| columns(text)).max();
    let widths: Vec<usize> = (0..).map_while(widest).collect();
    let line = |row: Vec<(Tone, String)>| {
        let last = row.len().saturating_sub(1);
        row.into_iter().zip(&widths).enumerate().fold(Line::default(), |line, (at, ((tone, text), column))| {
            let cell = if at == last { text } else { padded(&text, column + 2) };
            let room = width.saturating_sub(line.columns());
            if room == 0 { line } else { line.and(tone, cut(&cell, room)) }
        })
    };
    rows.into_iter().map(line).collect()
}

/// The first cell of a row.
pub(crate) fn pointer(is_selected: bool) -> (Tone, String) {
    (Tone::Key, if is_selected { ">" } else { " " }.to_owned())
}
