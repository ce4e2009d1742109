//! The machine below a node, and the errors in its logs.

use super::{Line, PageBuilder, PageContext, Tone};
use crate::model::{NodeName, units};
use crate::pages::failures::put_errors;
use crate::text::clock::moment;

const MOST_ERRORS: usize = 12;

pub(super) fn write(context: &PageContext<'_>, name: &NodeName, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let Some(machine) = cluster.machine(name, context.now) else { return };
    let Some(usage) = machine.report.usage else { return };
    page.heading("Machine:");
    page.item(2, Line::plain(usage.phrases().join(", ")));
    let levels = cluster.fill_levels(machine);
    page.table(
        2,
        levels
            .map(|level| vec![(Tone::Plain, level.mount_point.to_string()), (Tone::Plain, level.description())])
            .collect(),
    );
    for stall in &machine.report.stalls {
        let at = moment(cluster.by_clock_of(name, stall.epoch), context.now, context.utc_offset_s);
        page.item(2, Line::plain(format!("Corosync stalled at {at}: a delay of {}", units::span(stall.delay, 60))));
    }
    for (path, header) in machine.report.sbd.headers() {
        page.item(
            2,
            Line::plain(format!("SBD disk {path}: watchdog {} s, msgwait {} s", header.watchdog_s, header.msgwait_s)),
        );
    }
    let errors: Vec<_> =
        cluster.logged_errors(context.now).into_iter().filter(|error| error.node == name).take(MOST_ERRORS).collect();
    if !errors.is_empty() {
        page.heading("Logged in the last hour:");
    }
    put_errors(context, &errors, page);
}
