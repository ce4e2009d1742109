//! The machines below the nodes and the errors in their logs, in the text of `hatui status`.

use crate::model::units;
use crate::pages::failures::put_errors;
use crate::text::{Line, PageBuilder, PageContext, Tone};

const MOST_ERRORS: usize = 6;
const MOST_THINGS: usize = 8;

/// The errors that no finding quotes.
pub(super) fn errors(context: &PageContext<'_>, page: &mut PageBuilder) {
    let errors = context.cluster.other_errors(context.now);
    if errors.is_empty() {
        return;
    }
    page.heading("RECENT ERRORS IN THE LOGS");
    let (shown, rest) = errors.split_at(errors.len().min(MOST_ERRORS));
    put_errors(context, shown, page);
    if !rest.is_empty() {
        page.item(2, Line::plain(format!("{} more (all with --json)", rest.len())));
    }
}

/// A large cluster shows only its findings about them.
pub(super) fn text(context: &PageContext<'_>, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let machines = cluster.machines(context.now).filter(|_| !cluster.has_many_nodes());
    let mut machines = machines.filter_map(|machine| Some((machine, machine.report.usage?))).peekable();
    if machines.peek().is_some() {
        page.heading("MACHINES");
    }
    for (machine, usage) in machines {
        page.item(2, Line::plain(format!("{}: {}", machine.name, usage.phrases().join(", "))));
        if let Some(things) = cluster.things_on(machine.name).filter(|things| !things.is_empty()) {
            let more = if things.len() > MOST_THINGS { ", … (all with --json)" } else { "" };
            page.item(4, Line::plain(format!("has {}{more}", units::joined(things.iter().take(MOST_THINGS), ", "))));
        }
        let levels = cluster.fill_levels(machine).map(|level| format!("{} {} %", level.mount_point, level.percent()));
        let levels = units::joined(levels, ", ");
        if !levels.is_empty() {
            page.item(4, Line::of(Tone::Dim, format!("disk use: {levels}")));
        }
    }
}
