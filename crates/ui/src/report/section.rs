//! One part of the status, under the verdict of the whole cluster.

use super::status_filter::StatusFilter;
use super::{TextOptions, current, text};
use crate::model::tools::pacemaker::tree::Branch;
use crate::model::{Item, Primitive, Text};
use crate::pages::failures;
use crate::session::Session;
use crate::situation::names::OperandKind;
use crate::text::{CommandLayout, Line, PageBuilder, PageContext, Tone};

const NONE: &str = "none";
const UNKNOWN: &str = "unknown: no data";

/// A part of the status that can be printed alone.
pub struct StatusSection {
    write: fn(&PageContext<'_>, &StatusFilter, &mut PageBuilder),
    narrowed_by: &'static [OperandKind],
    /// The fix for a wrong name.
    pub fix: &'static str,
}

const RESOURCE_OR_NODE: &[OperandKind] = &[OperandKind::Resource, OperandKind::Node];

impl StatusSection {
    pub const NODES: Self = Self { write: text::nodes, narrowed_by: &[OperandKind::Node], fix: "hatui node status" };
    pub const RESOURCES: Self = Self { write: resources, narrowed_by: RESOURCE_OR_NODE, fix: "hatui resource status" };
    pub const FAILURES: Self = Self {
        write: failures,
        narrowed_by: RESOURCE_OR_NODE,
        fix: "`hatui resource failcount` prints all; `hatui resource cleanup` resets them",
    };
    pub const DRBD: Self = Self { write: replication, narrowed_by: &[OperandKind::Drbd], fix: "hatui drbd status" };
    pub const QUORUM: Self =
        Self { write: |context, _, page| text::quorum(context, page), narrowed_by: &[], fix: "hatui quorum status" };
    pub const FENCE_DEVICES: Self =
        Self { write: fence_devices, narrowed_by: RESOURCE_OR_NODE, fix: "hatui stonith status" };
    pub const FENCE_HISTORY: Self =
        Self { write: fence_history, narrowed_by: &[OperandKind::Node], fix: "hatui stonith history" };

    /// The text for these resources and nodes, or for all. The error is the message for a wrong name.
    pub fn lines(&self, session: &Session, names: &[String], options: &TextOptions) -> Result<Vec<Line>, String> {
        let filter = StatusFilter::of(names, self.narrowed_by, session.situation())?;
        let context =
            PageContext { cluster: session.live(), now: session.now(), utc_offset_s: options.utc_offset_s, filter: "" };
        let mut page = PageBuilder::with_layout(options.width, CommandLayout::Whole);

        text::head(&context, session.title().map(Text::as_str), options, &mut page);
        (self.write)(&context, &filter, &mut page);
        text::missing_data(&context, false, &mut page);
        if !context.cluster.findings().is_empty() {
            page.blank();
            page.put(Line::of(Tone::Dim, "Findings and their fixes: hatui status"));
        }
        Ok(page.into_lines())
    }
}

fn resources(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    if filter.is_empty() {
        return text::resources(context, page);
    }
    page.heading("RESOURCES");
    tree(context, filter, |_| true, page);
}

fn fence_devices(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    page.heading("FENCE DEVICES");
    tree(context, filter, |item| item.primitives().any(Primitive::is_fence_device), page);
}

fn tree(context: &PageContext<'_>, filter: &StatusFilter, is_wanted: fn(&Item) -> bool, page: &mut PageBuilder) {
    let Some(status) = &context.cluster.state().status else { return page.item(2, Line::plain(UNKNOWN)) };
    let mut rows = Vec::new();
    for item in status.resources.iter().filter(|item| is_wanted(item)) {
        text::branch(context, Branch::Item(item), filter, 0, &mut rows);
    }
    table_or_none(rows.into_iter().map(|row| row.cells).collect(), page);
}

fn failures(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    const HEADING: &str = "FAILED OPERATIONS AND FAIL COUNTS";
    let Some(status) = &context.cluster.state().status else { return without_rows(HEADING, UNKNOWN, page) };
    let has_any = status.failures.iter().any(|failure| filter.has_resource_on(&failure.resource, &failure.node))
        || status.fail_counts.iter().any(|count| filter.has_resource_on(&count.resource, &count.node));
    if !has_any {
        return without_rows(HEADING, NONE, page);
    }
    failures::failures(
        HEADING,
        status,
        |id, node| filter.has_resource_on(id, node).then(|| format!("{id} on {node}")),
        page,
    );
}

fn replication(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    if context.cluster.copy_sets().is_empty() && current::replication(context.cluster, context.now) {
        return without_rows("REPLICATION (DRBD)", NONE, page);
    }
    text::replication(context, filter, page);
}

fn fence_history(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    page.heading("FENCE HISTORY, NEWEST FIRST");
    let Some(events) = context.cluster.state().status.as_ref().and_then(|status| status.fencing.as_ref()) else {
        return page.item(2, Line::plain(UNKNOWN));
    };
    let selected = events.iter().filter(|event| filter.has_node(&event.target));
    table_or_none(
        selected.map(|event| vec![(Tone::Plain, event.target.to_string()), failures::fence(event)]).collect(),
        page,
    );
}

fn table_or_none(rows: Vec<Vec<(Tone, String)>>, page: &mut PageBuilder) {
    if rows.is_empty() {
        page.item(2, Line::plain(NONE));
    }
    page.table(2, rows);
}

fn without_rows(heading: &str, reason: &str, page: &mut PageBuilder) {
    page.heading(heading);
    page.item(2, Line::plain(reason));
}
