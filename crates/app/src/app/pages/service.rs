//! The summary of a service in the spare rows of the overview: its place, its chain, and its last outages.

use crate::app::App;
use crate::model::claim::ClaimWord;
use crate::model::tools::chain::VolumeChain;
use crate::model::units::joined;
use crate::model::{Item, NodeName, Primitive, ReplicaVolume, Takeover};
use crate::session::ledger::OutageEntry;
use crate::text::clock::moment;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone, list_lines};
use crate::wire::Stamp;

const MAX_OUTAGES: usize = 10;

/// The most parts that the chain lists.
const MAX_PARTS: usize = 12;

pub fn page(app: &App, service: &Item, width: usize) -> Page {
    let context = PageContext {
        cluster: app.cluster(),
        now: app.shown_at(),
        utc_offset_s: app.session.utc_offset_s(),
        filter: "",
    };
    let mut page = PageBuilder::new(width);

    page.put(place(app, &context, service));
    if let Some((node, takeover)) = service.only_node().zip(context.cluster.readiness().failovers.of_service(service)) {
        page.put(takeover_line(node, takeover));
    }

    page.heading("Start order");
    let volumes: Vec<&VolumeChain> = app.volumes_of(service).collect();
    let mut rows: Vec<_> = volumes.iter().map(|volume| volume_row(&context, volume)).collect();
    let mut parts: Vec<&Primitive> = service.primitives().collect();
    parts.dedup_by_key(|part| &part.id);
    rows.extend(parts.iter().take(MAX_PARTS).map(|part| part_row(app, part, &volumes)));
    for line in list_lines(rows, width) {
        page.verbatim(line);
    }
    if parts.len() > MAX_PARTS {
        page.note(&format!("{} more", parts.len() - MAX_PARTS));
    }

    page.heading("Recent outages");
    put_outages(app, &context, service, &mut page);
    Page { title: format!("service {}", service.id()), lines: page.into_lines(), ..Page::default() }
}

fn place(app: &App, context: &PageContext<'_>, service: &Item) -> Line {
    if let Some(doubt) = service.primitives().find_map(|part| context.uncertainty(part)) {
        return Line::of(Tone::Warn, format!("? {doubt}"));
    }

    let nodes: std::collections::BTreeSet<_> = service.primitives().flat_map(|part| &part.on).collect();
    if let Some(node) = nodes.iter().find(|node| app.is_lost(node)) {
        return Line::of(Tone::Warn, format!("? last seen on {node}, which does not answer"));
    }
    let lacking = service.primitives().find(|part| {
        part.has_failed() || part.role.is_moving() || (part.on.is_empty() && matches!(service, Item::Group(_)))
    });
    match lacking {
        _ if nodes.is_empty() => Line::of(Tone::Warn, "▲ not running").and(Tone::Dim, " (w: why)"),
        Some(part) if part.has_failed() => Line::of(Tone::Bad, format!("✗ {} FAILED", part.id)),
        Some(part) => Line::of(Tone::Warn, format!("▲ {} {}", part.id, part.role)),
        None => Line::of(Tone::Good, format!("● runs on {}", joined(nodes, ", "))),
    }
}

pub(super) fn takeover_line(node: &NodeName, takeover: &Takeover) -> Line {
    match takeover {
        Takeover::On(next) => Line::of_claim(&next.claim, &next.statement(ClaimWord::CanTakeOver(&next.names()))),
        Takeover::Confined => Line::of(Tone::Dim, "· no other node may run it"),
        Takeover::Impossible(obstacle) => {
            let state = if obstacle.loses_data() { format!("if {node} fails") } else { "no failover".to_owned() };
            Line::of(Tone::Warn, format!("▲ {state}: {}", obstacle.description))
        }
        Takeover::NotChecked(why) => Line::of(Tone::Dim, format!("? failover not checked: {why}")),
    }
}

fn volume_row(context: &PageContext<'_>, volume: &VolumeChain) -> Vec<(Tone, String)> {
    let replica = context.cluster.state().replicas.iter().find(|replica| Some(&replica.name) == volume.name.as_ref());
    let copies = replica.and_then(|replica| replica.volumes.iter().map(ReplicaVolume::wanted).max());
    let detail = copies.map_or_default(|copies| format!("{copies} copies"));
    vec![(Tone::Plain, format!("  {}", volume.primitive)), (Tone::Dim, "DRBD".to_owned()), (Tone::Plain, detail)]
}

fn part_row(app: &App, part: &Primitive, volumes: &[&VolumeChain]) -> Vec<(Tone, String)> {
    let holder = volumes.iter().flat_map(|volume| &volume.holders).find(|holder| holder.primitive == part.id);
    let detail = holder.and_then(|holder| holder.directory.as_ref()).or_else(|| app.session.address_of(&part.id));
    let agent = part.agent.strip_prefix("ocf:heartbeat:").unwrap_or(&part.agent);
    vec![
        (Tone::Plain, format!("  {}", part.id)),
        (Tone::Dim, agent.to_owned()),
        (Tone::Plain, detail.map_or_default(ToString::to_string)),
    ]
}

fn put_outages(app: &App, context: &PageContext<'_>, service: &Item, page: &mut PageBuilder) {
    let outages: Vec<_> = app.ledger().outages_of(service.id()).take(MAX_OUTAGES).collect();
    if outages.is_empty() {
        page.note("none measured; press H to read the nodes' records");
    }

    let row = |entry: &OutageEntry| {
        let (record, figure) = (&entry.record, entry.figure()?);
        let at = moment(Stamp::from_micros(record.at), context.now, context.utc_offset_s);
        let downtime = format!("down {}{}", if figure.is_running { "at least " } else { "" }, figure.length);
        Some(vec![(Tone::Dim, at), (Tone::Accent, downtime), (Tone::Plain, record.title.clone())])
    };
    page.table(2, outages.into_iter().filter_map(row).collect());
}
