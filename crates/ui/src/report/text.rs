//! The cluster status as text.

use super::findings::StatusForm;
use super::status_filter::StatusFilter;
use super::{current, failover, findings, folded, lines};
use crate::model::cluster::headline::headline;
use crate::model::phrases::FIX;
use crate::model::tools::pacemaker::tree::Branch;
use crate::model::{
    Attention, Cluster, ClusterState, ConnectionError, ConnectionErrorKind, ConnectionState, DrbdName, Feed, Freshness,
    NodeConnection, NodeName, NodeState, Primitive, ReplicaSet, ReplicaVolume, Resync, Rule, units,
};
use crate::text::clock::{date, moment, span, time, zone};
use crate::text::{CommandLayout, Importance, Line, PageBuilder, PageContext, RankedRow, Tone, copy_lines, labels};
use crate::wire::Stamp;
use core::time::Duration;
use std::collections::BTreeMap;

/// With more DRBD resources, those that are in sync share a line.
const MANY_REPLICAS: usize = 8;

/// The format of the text.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct TextOptions {
    /// Whether other characters are replaced by ASCII ones.
    pub ascii: bool,
    /// The time zone: seconds ahead of UTC.
    pub utc_offset_s: i32,
    /// The longest line, in columns, at least 20.
    pub width: usize,
    /// Whether to mark the cluster as simulated.
    pub simulated: bool,
}

impl Default for TextOptions {
    fn default() -> Self {
        Self { ascii: false, utc_offset_s: 0, width: 80, simulated: false }
    }
}

/// The status of `cluster`, called `title`, at `now`.
pub fn text(cluster: &Cluster, title: Option<&str>, now: Stamp, options: &TextOptions) -> String {
    lines::plain(status_lines(cluster, title, now, options, CommandLayout::Folded), options.ascii)
}

pub fn status_lines(
    cluster: &Cluster,
    title: Option<&str>,
    now: Stamp,
    options: &TextOptions,
    layout: CommandLayout,
) -> Vec<Line> {
    let context = PageContext { cluster, now, utc_offset_s: options.utc_offset_s, filter: "" };
    let mut page = PageBuilder::with_layout(options.width.max(20), layout);
    let all = StatusFilter::default();
    first_line(&context, title, options, &mut page);
    findings::first_cause(&context, StatusForm::Full, &mut page);
    source(&context, options, &mut page);
    findings::text(&context, &mut page);
    if cluster.is_unread() {
        return page.into_lines();
    }
    super::machines::errors(&context, &mut page);
    nodes(&context, &all, &mut page);
    super::machines::text(&context, &mut page);
    resources(&context, &mut page);
    failover::text(cluster, &mut page);
    replication(&context, &all, &mut page);
    quorum(&context, &mut page);
    missing_data(&context, true, &mut page);
    page.into_lines()
}

/// A table row with a state between plain cells.
fn row(importance: Importance, before: &[&str], tone: Tone, state: &str, after: &[&str]) -> RankedRow {
    let cells = before
        .iter()
        .copied()
        .map(plain_cell)
        .chain([(tone, state.to_owned())])
        .chain(after.iter().copied().map(plain_cell))
        .collect();
    RankedRow { importance, cells }
}

fn trouble_unless(is_sound: bool, importance: Importance) -> Importance {
    if is_sound { importance } else { Importance::Trouble }
}

fn plain_cell(text: &str) -> (Tone, String) {
    (Tone::Plain, text.to_owned())
}

pub(super) fn head(context: &PageContext<'_>, title: Option<&str>, options: &TextOptions, page: &mut PageBuilder) {
    first_line(context, title, options, page);
    source(context, options, page);
}

/// The drill or rolling run that explains the rest.
pub(super) fn run_line(context: &PageContext<'_>, page: &mut PageBuilder) {
    let Some(mark) = context.cluster.run_mark() else { return };
    let label = if context.cluster.planned_turn().is_some() { "PLANNED WORK:" } else { "RUN:" };
    page.put(Line::of(Tone::Title, label).then(format!(" {}", context.cluster.describe_run(&mark, context.now))));
}

pub(super) fn first_line(
    context: &PageContext<'_>,
    title: Option<&str>,
    options: &TextOptions,
    page: &mut PageBuilder,
) {
    run_line(context, page);
    let cluster = context.cluster;
    let simulated = if options.simulated { " (SIMULATED)" } else { "" };
    let name = title.unwrap_or("cluster");
    let verdict = Line::of(labels::verdict_tone(cluster.verdict()), format!("{}:", cluster.verdict()));
    page.put(verdict.then(format!(" {name}{simulated}: {}", headline(cluster, context.now))));
}

fn source(context: &PageContext<'_>, options: &TextOptions, page: &mut PageBuilder) {
    time_and_source(context, options, page);
    age_warning(context, page);
    if let Some(status) = &context.cluster.state().status {
        let dc = status.dc.name().map_or("none or unknown", NodeName::as_str);
        let version = status.version.as_ref().map_or("unknown", |version| version.as_str());
        let fencing = labels::yes_no(status.options.fencing_enabled);
        page.put(Line::plain(format!("DC {dc}, Pacemaker {version}, fencing enabled: {fencing}")));
    }
}

pub(super) fn time_and_source(context: &PageContext<'_>, options: &TextOptions, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let now = cluster.first_status().filter(|_| cluster.is_recorded()).unwrap_or(context.now);
    let moment = format!(
        "{} {} {}",
        date(now, options.utc_offset_s),
        time(now, options.utc_offset_s),
        zone(options.utc_offset_s)
    );
    let source = match &cluster.state().source {
        Some((key, _)) if cluster.is_recorded() => format!("{} (RECORDED)", context.node_name(key)),
        Some((key, freshness)) => format!("{} ({})", context.node_name(key), freshness.word()),
        None => "none".to_owned(),
    };
    page.put(Line::plain(format!("{moment}, source: {source}")));
}

pub(super) fn age_warning(context: &PageContext<'_>, page: &mut PageBuilder) {
    let cluster = context.cluster;
    if let Some((key, _)) = cluster.state().source.as_ref().filter(|(_, freshness)| *freshness > Freshness::Late) {
        let last_update = cluster.views().get(key).and_then(|view| view.last_answer(Feed::Pacemaker));
        let ago = last_update.map_or_else(
            || "at an unknown time".to_owned(),
            |last_update| format!("{} ago", span(context.now.since(last_update))),
        );
        let node_name = context.node_name(key);
        page.put(Line::of(Tone::Bad, format!("NO CURRENT STATUS: last update from {node_name} {ago}")));
    }
}

pub(super) fn nodes(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    page.heading("NODES");
    let mut shown = context.cluster.nodes_by_attention();
    shown.retain(|row| filter.has_node(&row.name));
    let may_fold = filter.is_empty() && context.cluster.has_many_nodes() && context.status_is_fresh();
    let online: Vec<_> = shown.extract_if(.., |row| may_fold && row.state == NodeState::Online && !row.is_dc).collect();
    let rows = shown.iter().map(|row| {
        let connection = match &row.sight {
            _ if context.cluster.is_recorded() => String::new(),
            NodeConnection::Refused(error) => error.word().to_owned(),
            other => labels::node_connection(other, context.now, context.utc_offset_s).1,
        };
        let running =
            row.running.map_or_else(|| "? resources".to_owned(), |number| units::count(number as usize, "resource"));
        let dc = if row.is_dc { "DC" } else { "" };
        // An old state must not look healthy.
        let tone = if context.status_is_fresh() { labels::node_tone(row.state) } else { Tone::Dim };
        let is_unreachable = matches!(row.sight, NodeConnection::Refused(_) | NodeConnection::Lost { .. });
        let importance = trouble_unless(row.state == NodeState::Online && !is_unreachable, Importance::Summary);
        self::row(importance, &[row.name.as_str()], tone, row.state.word(), &[dc, &running, &connection])
    });
    let rows: Vec<_> = rows.collect();
    if rows.is_empty() && online.is_empty() {
        page.item(2, Line::plain("none known"));
    }
    page.ranked_table(2, rows);
    page.rank(Importance::Summary);
    folded::names(Line::of(Tone::Good, "online"), &online.iter().map(|row| &row.name).collect::<Vec<_>>(), page);
    for row in shown.iter().chain(&online) {
        last_fencing(context, &row.name, page);
    }
}

/// A recent fencing with its reason, unless the finding about its node quotes that.
fn last_fencing(context: &PageContext<'_>, node: &NodeName, page: &mut PageBuilder) {
    let cluster = context.cluster;
    let Some(event) = cluster.fencing_to_explain(node, context.now) else { return };
    let decision = cluster.fence_decision(event);
    let is_offline = cluster.findings().iter().any(|problem| problem.is(Rule::NodeOffline, &node.into()));
    if decision.is_some() && is_offline && cluster.standing_fencing(node).is_some() {
        return;
    }
    let at = moment(cluster.time_of_fencing(event).unwrap_or(context.now), context.now, context.utc_offset_s);
    let reason = cluster.fence_reason(event).unwrap_or_else(|| "see hatui history".to_owned());
    page.item(2, Line::plain(format!("{node} was fenced at {at}: {reason}")));
}

pub(super) fn resources(context: &PageContext<'_>, page: &mut PageBuilder) {
    page.heading("RESOURCES");
    let Some(status) = &context.cluster.state().status else {
        page.item(2, Line::plain("unknown: no data"));
        return;
    };
    let mut rows = Vec::new();
    let mut shown: Vec<_> = status.resources.iter().collect();
    let mut summed_up = Vec::new();
    if let Some(attention) = Attention::of(context.cluster) {
        shown.sort_by_cached_key(|item| attention.rank(item).unwrap_or(usize::MAX));
        summed_up.extend(shown.extract_if(.., |item| !attention.shows_parts(item)));
    }
    for item in shown {
        branch(context, Branch::Item(item), &StatusFilter::default(), 0, &mut rows);
    }
    if status.resources.is_empty() {
        page.item(2, Line::plain("none"));
    }
    page.ranked_table(2, rows);
    folded::resources(context, &summed_up, page);
    findings::further_failures(context, &status.failures, page);
}

pub(super) fn branch(
    context: &PageContext<'_>,
    branch: Branch<'_>,
    filter: &StatusFilter,
    depth: usize,
    rows: &mut Vec<RankedRow>,
) {
    if !filter.has_branch(branch) {
        return;
    }
    let id = format!("{}{}", "  ".repeat(depth), branch.id());
    if let Some(primitive) = branch.primitive() {
        let mut notes: Vec<String> = primitive.on.iter().map(ToString::to_string).collect();
        notes.extend(primitive.problems().map(str::to_owned));
        if let Some(target) = &primitive.target {
            notes.push(format!("target-role {target}"));
        }
        notes.extend(primitive.is_arriving().then(|| "Migrating".to_owned()));
        let tone = if primitive.has_failed() { Tone::Bad } else { context.role(primitive).0 };
        rows.push(row(context.importance(primitive), &[&id], tone, primitive.role.word(), &[&notes.join("  ")]));
    } else {
        let kind = if branch.kind() == "promotable" { "promotable clone" } else { branch.kind() };
        rows.push(row(Importance::Heading, &[&id], Tone::Dim, kind, &[""]));
    }
    for child in branch.children() {
        self::branch(context, child, filter, depth + 1, rows);
    }
}

pub(super) fn replication(context: &PageContext<'_>, filter: &StatusFilter, page: &mut PageBuilder) {
    for set in context.cluster.databases().sets.iter().filter(|set| filter.has_replica(&DrbdName::new(&set.name))) {
        page.heading(&format!("REPLICATION ({})", set.profile.program));
        copy_lines::write(set, 2, page);
    }
    let replicas = &context.cluster.state().replicas;
    let is_current = current::replication(context.cluster, context.now);
    let mut parts = context.cluster.state().status.iter().flat_map(|status| status.primitives());
    let has_only_databases = !context.cluster.databases().sets.is_empty() && !parts.any(Primitive::is_drbd);
    if replicas.is_empty() && (is_current || has_only_databases) {
        return;
    }
    page.heading("REPLICATION (DRBD)");
    if !is_current {
        page.rank(Importance::Trouble);
        page.item(2, Line::plain("unknown: no current data"));
    }
    let mut shown: Vec<_> = replicas.iter().filter(|replica| filter.has_replica(&replica.name)).collect();
    let may_fold = is_current && shown.len() > MANY_REPLICAS;
    let in_sync: Vec<_> =
        shown.extract_if(.., |replica| may_fold && replica.is_in_sync()).map(|one| &one.name).collect();
    for replica in shown {
        for volume in &replica.volumes {
            let size = volume.size_kib.map_or_else(|| "size unknown".to_owned(), units::size);
            let caveat = if replica.split().is_some() { ", but they differ" } else { "" };
            let copies = format!("{} of {} copies UpToDate{caveat}", volume.up_to_date(), volume.wanted());
            let has_all_copies = volume.up_to_date() >= volume.wanted() && replica.split().is_none();
            page.rank(trouble_unless(has_all_copies, Importance::Sound));
            page.item(2, Line::plain(format!("{}/{}, {size}: {copies}", replica.name, volume.number)));
            self::copies(context, replica, volume, page);
            for resync in &volume.syncs {
                page.rank(trouble_unless(resync.verify, Importance::Summary));
                page.item(4, Line::plain(self::resync(resync)));
            }
        }
        for connection in &replica.ties {
            let state_label =
                |state: &Option<ConnectionState>| labels::or_unknown(state.as_ref().map(ConnectionState::word));
            let split = if replica.is_split(connection) { "; split brain likely" } else { "" };
            let line = format!(
                "connection: {} {}, {} {}{split}",
                connection.a,
                state_label(&connection.a_report),
                connection.b,
                state_label(&connection.b_report)
            );
            page.rank(trouble_unless(connection.is_connected(), Importance::Detail));
            page.item(4, Line::of(if replica.is_split(connection) { Tone::Bad } else { Tone::Plain }, line));
        }
    }
    page.rank(Importance::Sound);
    folded::names(Line::of(Tone::Good, "all copies UpToDate"), &in_sync, page);
}

fn copies(context: &PageContext<'_>, replica: &ReplicaSet, volume: &ReplicaVolume, page: &mut PageBuilder) {
    let rows = volume.copies.iter().map(|copy| {
        let role = replica.roles.get(&copy.node).map_or("role unknown", |role| role.word());
        let disk = copy.disk.as_ref().map_or("disk unknown", |disk| disk.word());
        let notes = context.cluster.copy_notes(&replica.name, volume.number, &copy.node, context.now).join(", ");
        let note = if copy.self_reported || copy.disk.is_none() { &notes } else { "(reported by a peer)" };
        let importance =
            trouble_unless(copy.is_good(), if replica.is_in_sync() { Importance::Detail } else { Importance::Summary });
        row(importance, &[copy.node.as_str(), role], labels::copy_state(replica, copy).0, disk, &[note])
    });
    page.ranked_table(4, rows);
}

fn resync(resync: &Resync) -> String {
    let what = if resync.verify { "verify" } else { "resync" };
    let done = resync.done.map_or_else(|| "progress unknown".to_owned(), |done| done.to_string());
    let left =
        resync.left_kib.map_or_else(|| "amount left unknown".to_owned(), |left| format!("{} left", units::size(left)));
    let rate = resync.rate_kib_s.map_or_else(|| "rate unknown".to_owned(), units::rate);
    let end = resync
        .eta_s
        .map_or_else(|| "end unknown".to_owned(), |eta| format!("ends in {}", span(Duration::from_secs(eta))));
    let pause = if resync.is_paused() { format!("; {}", resync.pause()) } else { String::new() };
    format!(
        "{what} from {} to {} ({} on {}): {done}, {left}, {rate}, {end}{pause}",
        resync.source,
        resync.target,
        resync.state.word(),
        resync.reported_by
    )
}

pub(super) fn quorum(context: &PageContext<'_>, page: &mut PageBuilder) {
    let cluster_state: &ClusterState = context.cluster.state();
    page.heading("QUORUM AND LINKS");
    let has_all_votes = cluster_state.quorum.as_ref().is_some_and(|quorum| {
        quorum.quorate == Some(true) && quorum.total_votes.is_some() && quorum.total_votes == quorum.expected_votes
    });
    page.rank(trouble_unless(has_all_votes && context.cluster.has_current_quorum(context.now), Importance::Summary));
    match &cluster_state.quorum {
        Some(quorum) => {
            let flags = units::joined(&quorum.flags, " ");
            let old =
                if context.cluster.has_current_quorum(context.now) { "" } else { "no current data, last known: " };
            let line = format!(
                "{old}quorum {}: votes {}, needed {}, expected {}; ring {}; flags {}",
                labels::yes_no(quorum.quorate),
                labels::or_unknown(quorum.total_votes),
                labels::or_unknown(quorum.quorum),
                labels::or_unknown(quorum.expected_votes),
                labels::or_unknown(quorum.ring.as_ref()),
                if flags.is_empty() { "none" } else { &flags },
            );
            page.item(2, Line::plain(line));
        }
        None => page.item(2, Line::plain("quorum unknown: no data")),
    }
    page.rank(Importance::Trouble);
    if cluster_state.is_partitioned() {
        for partition in &cluster_state.partitions {
            let line = format!(
                "partition {}: ring {}, quorum {}, DC {}",
                units::joined(&partition.members, " "),
                labels::or_unknown(partition.ring.as_ref()),
                labels::yes_no(partition.quorate),
                labels::or_unknown(partition.dc.as_ref())
            );
            page.item(2, Line::plain(line));
        }
    }
    if !current::links(context.cluster, context.now) {
        page.item(2, Line::plain("links unknown: no current data"));
    }
    let mut shown: Vec<_> = cluster_state.links.iter().collect();
    if shown.len() > folded::MANY_ROWS && current::links(context.cluster, context.now) {
        shown.retain(|row| !row.is_up());
        page.rank(Importance::Summary);
        let all = cluster_state.links.len();
        page.item(2, Line::plain(format!("{} of {all} links connected", all - shown.len())));
    }
    let rows = shown.iter().map(|row| {
        let state = row.state().map_or("unknown", |state| state.word());
        let average = row.latency.and_then(|latency| latency.average_us);
        let latency = average.map_or_else(|| "latency unknown".to_owned(), units::latency);
        let disputed = if row.disputed() { "  the two ends disagree" } else { "" };
        let (number, ends) = (format!("link {}", row.number), format!("{} to {}", row.a, row.b));
        let tone = row.state().map_or(Tone::Dim, labels::link_tone);
        self::row(
            trouble_unless(row.is_up(), Importance::Detail),
            &[&number, &ends],
            tone,
            state,
            &[&format!("{latency}{disputed}")],
        )
    });
    page.ranked_table(2, rows);
}

/// Nodes, tools and checks without data, with the cause. Rules that lack the same data share a line.
/// `has_findings`: the text has the findings too, and they say where access is refused.
pub(super) fn missing_data(context: &PageContext<'_>, has_findings: bool, page: &mut PageBuilder) {
    let mut lines = Vec::new();
    for row in &context.cluster.state().nodes {
        let is_listed = has_findings && matches!(row.sight, NodeConnection::Refused(_));
        if !row.sight.is_fresh() && !is_listed && !context.cluster.is_recorded() {
            let (_, description, help) = labels::node_connection(&row.sight, context.now, context.utc_offset_s);
            let help = help.map_or_else(String::new, |help| format!("; {FIX} {help}"));
            lines.push(format!("{}  {description}{help}", row.name));
        }
    }
    for (key, view) in context.cluster.views() {
        // The finding about a node that has left says that its stack does not run.
        let has_left =
            view.name().and_then(|name| context.cluster.state().node(name)).is_some_and(|row| row.state.is_gone());
        let is_expected = |error: &ConnectionError| {
            (has_findings && error.kind == ConnectionErrorKind::Denied)
                || context.cluster.is_due_to_stop(error)
                || (has_left && error.kind == ConnectionErrorKind::NotRunning)
        };
        for ((_, tool), observed) in view.failing.iter().filter(|(_, failure)| !is_expected(&failure.value)) {
            let error = &observed.value;
            let line = format!("{}: {}: {}", context.node_name(key), error.of_tool(tool), error.cause);
            let help = if error.hint.is_empty() { String::new() } else { format!("; {FIX} {}", error.hint) };
            lines.push(format!("{line}{help}"));
        }
        for (feed, observed) in &view.ended {
            lines.push(format!("no {feed} watcher runs on {}: {}", context.node_name(key), observed.value));
        }
        for (feed, observed) in &view.unreadable {
            lines.push(format!("{}: unreadable {feed} output: {}", context.node_name(key), observed.value));
        }
    }
    let mut missing: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (key, what) in context.cluster.unknown() {
        let rules = missing.entry(what.as_str()).or_default();
        if !rules.contains(&key.rule.id()) {
            rules.push(key.rule.id());
        }
    }
    lines.extend(missing.into_iter().map(|(what, rules)| {
        let some: Vec<_> = rules.iter().take(3).copied().collect();
        let more = rules.len().saturating_sub(some.len());
        let more = if more == 0 { String::new() } else { format!(" and {more} more") };
        format!("{what}; not checked: {}{more}", some.join(", "))
    }));
    if !lines.is_empty() {
        page.heading("MISSING DATA");
        for line in lines {
            page.item(2, Line::plain(line));
        }
    }
}
