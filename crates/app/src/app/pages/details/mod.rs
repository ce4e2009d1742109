//! Details pages: all data on one subject, with source and age.

use crate::app::{App, Subject};
use crate::model::{FactKey, Finding, Freshness, Topic};
use crate::text::labels::severity_tone;
use crate::text::{Line, Page, PageBuilder, PageContext, Tone, labels};

mod finding;
mod link;
mod log_event;
mod machine;
mod node;
mod quorum;
mod replication;
mod resource;

/// The keys on the page of a subject.
pub(super) fn keys(app: &App, subject: &Subject) -> &'static [(&'static str, &'static str)] {
    match subject {
        Subject::Resource(_) | Subject::Node(_) if app.session.is_read_only() => &[("L", "logs"), ("o", "config")],
        Subject::Resource(_) => &[("L", "logs"), ("o", "config"), ("E", "edit"), ("+", "add"), ("-", "delete")],
        Subject::Node(_) => &[("L", "logs"), ("o", "config"), ("E", "edit")],
        _ if !app.session.is_read_only() && app.fix_of(subject).is_some() => &[("E", "fix")],
        _ => &[],
    }
}

/// The page of a subject: for a resource with its parameters, for replication with its configuration, once they are read.
pub(super) fn page(app: &App, context: &PageContext<'_>, subject: &Subject, width: usize) -> Page {
    let cib = app.session.live().cib();
    let drbd = subject.replica().and_then(|name| app.session.drbd_settings(name));
    let mut page = PageBuilder::new(width);
    if let Some(set) = subject.database(context.cluster) {
        replication::write_database(context, set, &mut page);
        return Page { title: format!("replication {}", set.name), lines: page.into_lines(), fixed: 0, keys: &[] };
    }
    match subject {
        Subject::Node(name) => node::write(context, name, &mut page),
        Subject::Resource(path) => resource::write(context, path, cib, &mut page),
        Subject::Replica(name) | Subject::Copy(name, ..) | Subject::Sync(name, ..) | Subject::Tie(name, ..) => {
            replication::write(context, name, subject, drbd, &mut page);
        }
        Subject::Quorum => quorum::write(context, &mut page),
        Subject::Partition(at) => quorum::partition(context, *at, &mut page),
        Subject::Link(number, a, b) => link::write(context, *number, a, b, &mut page),
        Subject::Happening(at) => log_event::write(context, *at, &mut page),
        Subject::Finding(key) => finding::write(app, context, key, &mut page),
    }
    Page { title: title(subject), lines: page.into_lines(), fixed: 0, keys: &[] }
}

fn title(subject: &Subject) -> String {
    match subject {
        Subject::Node(name) => format!("node {name}"),
        Subject::Resource(path) => format!("resource {}", path.id),
        Subject::Replica(name) => format!("replication {name}"),
        Subject::Copy(name, volume, node) => format!("replication {name}/{volume} on {node}"),
        Subject::Sync(name, volume, from, to) => format!("replication {name}/{volume} from {from} to {to}"),
        Subject::Tie(name, a, b) => format!("replication {name} between {a} and {b}"),
        Subject::Quorum => "quorum".to_owned(),
        Subject::Partition(at) => format!("partition {}", at + 1),
        Subject::Link(number, a, b) => format!("link {number} between {a} and {b}"),
        Subject::Happening(_) => "event".to_owned(),
        Subject::Finding(key) => format!("finding {}", key.subject),
    }
}

/// Facts as each node reports them: one line per node; nothing if no node reports any.
fn reported_by_nodes(context: &PageContext<'_>, keys: &[FactKey], page: &mut PageBuilder) {
    let per_node = context.cluster.per_node_of(keys, context.now);
    if per_node.rows.is_empty() {
        return;
    }
    page.heading("Reported by each node:");
    for row in &per_node.rows {
        if row.differs {
            page.item(2, Line::of(Tone::Differs, format!("{}: nodes disagree", row.key)));
        } else if keys.len() > 1 {
            page.item(2, Line::of(Tone::Dim, row.key.to_string()));
        }
        let mut lines = Vec::new();
        for (cell, (key, fresh)) in row.cells.iter().zip(&per_node.nodes) {
            let view = context.cluster.views().get(key);
            let (age_tone, age) = view.map_or((Tone::Dim, "no data yet".to_owned()), |view| {
                labels::feed_age(view, row.key.feed(), context.now)
            });
            let (tone, text) = match cell {
                None => (Tone::Dim, "not reported".to_owned()),
                Some(fact) if *fresh > Freshness::Late => (Tone::Dim, fact.to_string()),
                Some(fact) if row.differs => (Tone::Differs, fact.to_string()),
                Some(fact) => (Tone::Plain, fact.to_string()),
            };
            lines.push(vec![
                (Tone::Accent, format!("{} reports:", context.node_name(key))),
                (tone, text),
                (age_tone, age),
            ]);
        }
        page.table(4, lines);
    }
}

/// The findings on a subject, if any.
fn findings_about(context: &PageContext<'_>, about: impl Fn(&Topic) -> bool, page: &mut PageBuilder) {
    let findings = context.cluster.findings_about(about);
    if findings.is_empty() {
        return;
    }
    page.heading("Findings:");
    for finding in findings {
        page.item(2, finding_line(context, finding));
        page.fix(4, &finding.fix());
    }
}

/// A finding with its severity and since when it is there.
fn finding_line(context: &PageContext<'_>, finding: &Finding) -> Line {
    Line::of(severity_tone(finding.severity), format!("{}: ", finding.severity.word()))
        .then(format!("{},", finding.description()))
        .and(Tone::Dim, format!(" {}", context.since(finding.since)))
}

/// A line for each flag that has the given value.
fn flags<const N: usize>(flags: [(Option<bool>, bool, &str); N], page: &mut PageBuilder) {
    for (_, _, label) in flags.into_iter().filter(|(flag, value, _)| *flag == Some(*value)) {
        page.item(2, Line::of(Tone::Warn, label));
    }
}

/// The message for a subject that no longer exists.
fn put_missing(what: &str, page: &mut PageBuilder) {
    page.put(Line::of(Tone::Dim, format!("{what} no longer exists, or is not reported")));
}
