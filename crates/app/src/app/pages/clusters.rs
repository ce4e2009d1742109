//! All clusters of `clusters.toml`, worst first.

use crate::app::App;
use crate::model::Text;
use crate::text::list::{list_lines, pointer};
use crate::text::{Page, PageContext, Tone};

pub(super) fn page(app: &App, context: &PageContext<'_>, width: usize) -> Page {
    let list = &app.clusters;
    let row = |name: &String, cells: Vec<_>| [vec![pointer(list.selected.as_ref() == Some(name))], cells].concat();
    let read = list.read.iter().map(|summary| row(&summary.name, summary.cells()));
    let unread = list
        .unread()
        .map(|name| row(name, vec![(Tone::Title, Text::new(name).to_string()), (Tone::Dim, "reading".to_owned())]));
    let oldest = list.read.iter().filter_map(|summary| summary.at).min();
    let title = oldest.map_or_else(|| "clusters".to_owned(), |at| format!("clusters, as of {}", context.time(at)));
    Page {
        title,
        lines: list_lines(read.chain(unread).collect(), width),
        fixed: 0,
        keys: &[("Enter", "switch"), ("r", "refresh")],
    }
}
