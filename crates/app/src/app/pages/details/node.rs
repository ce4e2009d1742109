//! Details of a node: state, connection, resources, fencing, links, DRBD, attributes.

use super::{Line, PageBuilder, PageContext, Tone, findings_about, flags, reported_by_nodes};
use crate::model::reports::observation::DrbdMode;
use crate::model::{
    DrbdRole, FactKey, Feed, Freshness, Health, LinkState, NodeConnection, NodeKind, NodeName, NodeRow, NodeState,
    PacemakerStatus, ResourceId, View, units,
};
use crate::pages::failures::{failures, fence};
use crate::text::clock::span;
use crate::text::labels::{self, or_unknown, yes_no};

/// Writes the details of a node.
pub(super) fn write(context: &PageContext<'_>, name: &NodeName, page: &mut PageBuilder) {
    let cluster_state = context.cluster.state();
    let Some(row) = cluster_state.node(name) else {
        super::put_missing(&format!("node {name}"), page);
        return;
    };
    let view = row.key.as_ref().and_then(|key| context.cluster.views().get(key));
    state(context, row, page);
    findings_about(context, |subject| subject.involves(name), page);
    reported_by_nodes(context, &[FactKey::Node(name.clone()), FactKey::Fencing(name.clone())], page);
    super::machine::write(context, name, page);
    identity(row, view, page);
    if let Some(view) = view {
        feeds(context, view, page);
    }
    if let Some(status) = cluster_state.status.as_deref() {
        resources(context, status, name, page);
        let label_of = |id: &ResourceId, node: &NodeName| (node == name).then(|| id.to_string());
        failures("Failures on this node:", status, label_of, page);
        fencing(status, name, page);
    }
    links(context, name, page);
    copies(context, name, page);
    attributes(context, view, name, page);
}

fn state(context: &PageContext<'_>, row: &NodeRow, page: &mut PageBuilder) {
    let old = !context.status_is_fresh() && row.state != NodeState::Unknown;
    let mut line = if old {
        Line::of(Tone::Warn, format!("was {}", row.state.word()))
    } else {
        Line::of(labels::node_tone(row.state), row.state.word())
    };
    if row.is_dc {
        line = line.and(Tone::Accent, ", DC");
    }
    page.put(line);
    if old {
        page.note("last known state: no current cluster status");
    }
    page.note(labels::explain_node(row.state));
    if let Some(member) = &row.member {
        let set = [
            (member.standby, true, "standby"),
            (member.maintenance, true, "maintenance"),
            (member.shutdown, true, "shutting down"),
        ];
        flags(set, page);
        // Pacemaker reports green also for a dead node, and for one without health attributes.
        if let Some(health) = member.health.filter(|health| *health != Health::Green && row.state.is_up()) {
            page.item(2, Line::plain(format!("node health {}", format!("{health:?}").to_lowercase())));
        }
    }
    let (tone, text, fix) = labels::node_connection(&row.sight, context.now, context.utc_offset_s);
    let is_live = matches!(row.sight, NodeConnection::Connected(Freshness::Live, _));
    page.field("connection", if is_live { Line::plain("live") } else { Line::of(tone, text) });
    if let Some(fix) = fix {
        page.field("fix", Line::of(Tone::Accent, fix));
    }
}

fn identity(row: &NodeRow, view: Option<&View>, page: &mut PageBuilder) {
    page.heading("Identity:");
    let address = row.key.as_ref().map_or("not monitored", |key| key.as_str());
    page.field("address", Line::plain(address));
    let identity = view.and_then(|view| view.identity.as_ref());
    page.field("host", Line::plain(or_unknown(identity.map(|identity| identity.host.as_str()))));
    let named = identity.and_then(|identity| identity.name.as_ref()).map(NodeName::as_str);
    page.field("node name", Line::plain(named.unwrap_or("unknown").to_owned()));
    let user = match identity.and_then(|identity| identity.uid) {
        Some(0) => "root (0)".to_owned(),
        user => or_unknown(user),
    };
    page.field("tools run as", Line::plain(format!("user {user}")));
    page.field("corosync id", Line::plain(or_unknown(row.id)));
    if let Some(member) = &row.member {
        let kind = match &member.kind {
            NodeKind::Member => "cluster node".to_owned(),
            NodeKind::Remote => "remote node".to_owned(),
            NodeKind::Guest(resource) => format!("guest node of resource {resource}"),
            NodeKind::Other(word) => word.to_string(),
        };
        page.field("kind", Line::plain(kind));
        page.field("feature set", Line::plain(or_unknown(member.feature_set.as_ref())));
    }
    let versions = view.map_or_default(|view| view.versions.as_slice());
    let text = units::joined(versions.iter().map(|(tool, version)| format!("{tool} {version}")), ", ");
    page.field("versions", Line::plain(if text.is_empty() { "unknown".to_owned() } else { text }));
}

fn feeds(context: &PageContext<'_>, view: &View, page: &mut PageBuilder) {
    page.heading("Data from this node:");
    let rows = Feed::ALL.map(|feed| {
        let (tone, age) = labels::feed_age(view, feed, context.now);
        let mode = match view.drbd_mode.filter(|_| feed == Feed::Drbd) {
            Some(DrbdMode::Events) => ", by events",
            Some(DrbdMode::Polled) => ", polled: this DRBD version has no live events",
            Some(DrbdMode::Absent) => ", no DRBD",
            None => "",
        };
        vec![(Tone::Plain, feed.word().to_owned()), (tone, format!("{age}{mode}"))]
    });
    page.table(2, rows.into());
    for (feed, report) in &view.ended {
        let age = format!("{feed} not running: {}, {}", report.value, context.since(report.since));
        page.item(2, Line::of(Tone::Bad, age));
    }
    for ((_, tool), report) in
        view.failing.iter().filter(|(_, failure)| !context.cluster.is_due_to_stop(&failure.value))
    {
        let age = format!("{}: ", report.value.of_tool(tool));
        let line = Line::of(Tone::Bad, age)
            .then(format!("{},", report.value.cause))
            .and(Tone::Dim, format!(" {}", context.since(report.since)));
        page.item(2, line);
        if !report.value.hint.is_empty() {
            page.item(4, Line::fix(report.value.hint.to_string()));
        }
    }
    if context.cluster.planned_stop().is_some() && view.runs_pacemaker() == Some(false) {
        page.item(2, Line::of(Tone::Dim, "Pacemaker stopped"));
    } else if let Some(Err(error)) = view.pacemaker.as_ref().map(|report| report.value.as_ref()) {
        let age = format!("no Pacemaker status: {}", error.cause);
        page.item(2, Line::of(Tone::Bad, age));
    }
    for (feed, report) in &view.unreadable {
        let age = format!("invalid data from {feed}: {}, {}", report.value, context.since(report.since));
        page.item(2, Line::of(Tone::Warn, age));
    }
}

fn resources(context: &PageContext<'_>, status: &PacemakerStatus, name: &NodeName, page: &mut PageBuilder) {
    let mut rows = Vec::new();
    let mut caveat = None;
    for item in &status.resources {
        item.each_primitive(&mut |primitive| {
            if primitive.on.contains(name) {
                let failed = if primitive.failed == Some(true) { "FAILED  " } else { "" };
                caveat = caveat.take().or_else(|| context.uncertainty(primitive));
                rows.push(vec![
                    (Tone::Plain, primitive.id.to_string()),
                    context.role(primitive),
                    (Tone::Dim, format!("{failed}{}", primitive.agent)),
                ]);
            }
        });
    }
    let source = context.cluster.state().source.as_ref();
    let source = source.map_or_else(String::new, |(key, _)| format!(" (source: {})", context.node_name(key)));
    page.heading(&format!("{} on this node{source}:", units::count(rows.len(), "resource")));
    if let Some(caveat) = caveat {
        page.item(2, Line::of(Tone::Warn, caveat));
    }
    page.table(2, rows);
}

fn fencing(status: &PacemakerStatus, name: &NodeName, page: &mut PageBuilder) {
    let Some(events) = &status.fencing else {
        page.heading("Fencing history:");
        page.note("unknown");
        return;
    };
    let events: Vec<_> = events.iter().filter(|event| event.target == *name).collect();
    if events.is_empty() {
        return;
    }
    page.heading("Fencing history, newest first:");
    for event in events {
        let (tone, text) = fence(event);
        page.item(2, Line::of(tone, text));
    }
}

fn links(context: &PageContext<'_>, name: &NodeName, page: &mut PageBuilder) {
    let links = &context.cluster.state().links;
    let mut rows = Vec::new();
    for row in links.iter().filter(|row| row.a == *name || row.b == *name) {
        let other = if row.a == *name { &row.b } else { &row.a };
        let (tone, word) = labels::state(row.state(), labels::link_tone, LinkState::word);
        let average = row.latency.and_then(|latency| latency.average_us);
        let latency = match row.state() {
            Some(LinkState::Connected) => average.map_or_else(|| "latency unknown".to_owned(), units::latency),
            _ => String::new(),
        };
        let disputed = if row.disputed() { "  nodes disagree" } else { "" };
        rows.push(vec![
            (Tone::Plain, format!("link {}", row.number)),
            (Tone::Plain, format!("to {other}")),
            (tone, word),
            (Tone::Dim, format!("{latency}{disputed}")),
        ]);
    }
    if !rows.is_empty() {
        page.heading("Links:");
        page.table(2, rows);
    }
}

fn copies(context: &PageContext<'_>, name: &NodeName, page: &mut PageBuilder) {
    let mut rows = Vec::new();
    for replica in &context.cluster.state().replicas {
        let role = replica.roles.get(name);
        for volume in &replica.volumes {
            for copy in volume.copies.iter().filter(|copy| copy.node == *name) {
                let word = if copy.self_reported { "" } else { "reported by a peer" };
                rows.push(vec![
                    (Tone::Plain, format!("{}/{}", replica.name, volume.number)),
                    labels::state(role, labels::drbd_role_tone, DrbdRole::word),
                    labels::copy_state(replica, copy),
                    (Tone::Dim, word.to_owned()),
                ]);
            }
        }
    }
    if !rows.is_empty() {
        page.heading("DRBD volumes:");
        page.table(2, rows);
    }
}

fn attributes(context: &PageContext<'_>, view: Option<&View>, name: &NodeName, page: &mut PageBuilder) {
    let status = context.cluster.state().status.as_deref();
    let transient = status.into_iter().flat_map(|status| &status.attributes).map(|transient| (transient, "status"));
    let permanent = view.and_then(|view| view.node_attributes.as_ref()).map(|report| report.value.as_slice());
    let permanent = permanent.unwrap_or_default().iter().map(|permanent| (permanent, "configuration"));
    let rows: Vec<_> = transient
        .chain(permanent)
        .filter(|((node, _, _), _)| node == name)
        .map(|((_, attribute, value), from)| {
            vec![
                (Tone::Plain, attribute.to_string()),
                (Tone::Plain, value.to_string()),
                (Tone::Dim, format!("({from})")),
            ]
        })
        .collect();
    if !rows.is_empty() {
        page.heading("Node attributes:");
        page.table(2, rows);
    }
    if let Some((view, report)) = view.and_then(|view| Some((view, view.cib.as_ref()?))) {
        let (version, ago) = (report.value.version, span(context.now.since(report.since)));
        page.heading("Configuration (CIB) on this node:");
        if view.feed_freshness(Feed::Pacemaker, context.now) > Freshness::Late {
            let (tone, age) = labels::feed_age(view, Feed::Pacemaker, context.now);
            page.item(2, Line::of(tone, age));
        }
        page.field("version", Line::plain(version.to_string()).and(Tone::Dim, format!(" for {ago}")));
        page.field("quorum", Line::plain(yes_no(report.value.have_quorum)));
        let source = context.cluster.state().source.as_ref().map(|(key, _)| key);
        if view.headers_only
            && let Some(source) = source
        {
            let theirs = context.cluster.views().get(source).and_then(|view| view.cib.as_ref());
            let same = theirs.is_some_and(|report| report.value.version == version);
            let word = if same { "same CIB version" } else { "different CIB version" };
            page.field("status", Line::plain(format!("sent by {source} ({word})")));
        }
    }
}
