//! Details of a DRBD resource, the worst first: its problems, the volumes by node, the connections, the fixes, the traffic, the
//! last hour, and the configuration.

use core::time::Duration;

use super::{Line, PageBuilder, PageContext, Tone, finding_line, reported_by_nodes};
use crate::app::Subject;
use crate::model::tools::copies::CopySet;
use crate::model::{
    ConnectionState, DrbdName, DrbdSettings, FactKey, Finding, Remedy, ReplicaSet, ReplicaVolume, units,
};
use crate::text::builder::{columns, padded};
use crate::text::{copy_lines, labels};

mod configuration;
mod connections;
mod traffic;
mod volumes;

/// The time span of the events.
const HISTORY: Duration = Duration::from_hours(1);

/// The number of events shown.
const EVENTS: usize = 12;

/// Writes the page; the selected part comes first. `settings`: the configuration, once it is read.
pub(super) fn write(
    context: &PageContext<'_>,
    name: &DrbdName,
    part: &Subject,
    settings: Option<&DrbdSettings>,
    page: &mut PageBuilder,
) {
    let Some(replica) = context.cluster.state().replicas.iter().find(|replica| replica.name == *name) else {
        super::put_missing(&format!("replication {name}"), page);
        return;
    };
    focus(context, replica, part, page);
    let findings = context.cluster.findings_about(|subject| {
        subject.drbd() == Some(name)
            || subject.resource().is_some_and(|id| context.cluster.volume_agents().agent_of(name) == Some(id))
    });
    for finding in &findings {
        page.item(0, finding_line(context, finding));
    }
    if findings.is_empty() {
        page.put(summary(replica));
    }
    if let Some(text) = labels::divergence(replica, context.now) {
        page.put(Line::of(Tone::Warn, text));
    }
    for (node, why) in &replica.suspended {
        let text = format!("I/O suspended on {node}: {}", units::joined(why, ", "));
        page.put(Line::of(Tone::Bad, text));
    }
    volumes::write(replica, page);
    connections::write(context, replica, page);
    fixes(&findings, page);
    traffic::write(context, replica, page);
    history(context, name, page);
    if let Some(settings) = settings {
        configuration::write(replica, settings, page);
    }
    disagreements(context, replica, page);
}

pub(super) fn write_database(context: &PageContext<'_>, set: &CopySet, page: &mut PageBuilder) {
    copy_lines::write(set, 0, page);
    let asked = set.asked_at.map(|at| format!(", and its instances {} ago", units::span(context.now.since(at), 0)));
    page.note(&format!("{}; from the CIB{}", set.profile.program, asked.unwrap_or_default()));
    let findings = context.cluster.findings_about(|subject| subject.resource() == Some(&set.name));
    page.blank();
    for finding in &findings {
        page.item(0, finding_line(context, finding));
    }
    fixes(&findings, page);
}

/// The selected part, with an explanation of its state.
fn focus(context: &PageContext<'_>, replica: &ReplicaSet, part: &Subject, page: &mut PageBuilder) {
    let volume = |number: &u32| replica.volumes.iter().find(|volume| volume.number == *number);
    match part {
        Subject::Copy(_, number, node) => match volume(number).and_then(|row| row.copy(node)) {
            Some(copy) => {
                let (tone, word) = labels::copy_state(replica, copy);
                page.put(Line::plain(format!("copy on {node}: ")).and(tone, word));
                page.note(volumes::explain_copy(replica, copy));
                page.note(if copy.self_reported {
                    "reported by this node"
                } else {
                    "reported by a peer, not by this node"
                });
            }
            None => super::put_missing("the copy", page),
        },
        Subject::Sync(_, number, from, to) => {
            let mut resyncs = volume(number).into_iter().flat_map(|row| &row.syncs);
            match resyncs.find(|resync| resync.source == *from && resync.target == *to) {
                Some(resync) => {
                    page.put(connections::progress(context, *number, resync));
                    page.note(&format!("{}: {}", resync.state.word(), labels::explain_replication(&resync.state)));
                    page.note(&format!("source: {}", resync.reported_by));
                }
                None => page.put(Line::of(Tone::Dim, "resync or verify ended, or not reported")),
            }
        }
        Subject::Tie(_, a, b) => {
            match replica.ties.iter().find(|connection| connection.a == *a && connection.b == *b) {
                Some(connection) => {
                    let (tone, word) =
                        labels::state(connection.state(), labels::connection_tone, ConnectionState::word);
                    page.put(Line::of(tone, word));
                    if let Some(state) = connection.state() {
                        page.note(labels::explain_connection(state));
                    }
                }
                None => super::put_missing("the connection", page),
            }
        }
        _ => return,
    }
    page.blank();
}

/// The number of UpToDate copies, of the volume with the fewest.
fn summary(replica: &ReplicaSet) -> Line {
    let missing = |volume: &&ReplicaVolume| volume.wanted().saturating_sub(volume.up_to_date());
    let Some(worst) = replica.volumes.iter().max_by_key(missing) else { return Line::of(Tone::Dim, "no volumes") };
    let volumes = match replica.volumes.len() {
        1 => String::new(),
        _ if missing(&worst) > 0 => format!("volume {}: ", worst.number),
        many => format!("{many} volumes, each with "),
    };
    let tone = if missing(&worst) > 0 { Tone::Warn } else { Tone::Good };
    Line::of(tone, format!("{volumes}{} of {} copies UpToDate", worst.up_to_date(), worst.wanted()))
}

/// The fixes of the findings, each with its finding if there are several.
fn fixes(findings: &[&Finding], page: &mut PageBuilder) {
    for finding in findings.iter().filter(|finding| !finding.steps.is_empty()) {
        page.blank();
        if findings.len() > 1 {
            page.put(Line::of(Tone::Dim, format!("{}:", finding.description())));
        }
        page.fix(0, &finding.fix_with_keys(|remedy| matches!(remedy, Remedy::Resolve(_))));
    }
}

/// The events of the last hour: which node was Primary, and when a connection was lost.
fn history(context: &PageContext<'_>, name: &DrbdName, page: &mut PageBuilder) {
    page.heading("Last hour:");
    let log = context.cluster.log().newest_first();
    let mut events = log.filter(|event| event.subject == name.as_str() && context.now.since(event.at) < HISTORY);
    let mut shown = 0;
    for event in events.by_ref().take(EVENTS) {
        shown += 1;
        let start = Line::of(Tone::Dim, format!("  {} ", context.time(event.at)));
        page.hanging(start, Line::of(labels::severity_tone(event.severity), event.description.as_str()));
    }
    match events.count() {
        0 if shown == 0 => page.note("no events"),
        0 => {}
        more => page.note(&units::count(more, "earlier event")),
    }
}

/// The facts on which nodes disagree.
fn disagreements(context: &PageContext<'_>, replica: &ReplicaSet, page: &mut PageBuilder) {
    let per_node = context.cluster.per_node(context.now);
    let about = |key: &FactKey| match key {
        FactKey::DrbdRole(name, _) | FactKey::Disk(name, _, _) => *name == replica.name,
        _ => false,
    };
    let keys: Vec<FactKey> =
        per_node.rows.iter().filter(|row| row.differs && about(&row.key)).map(|row| row.key.clone()).collect();
    if !keys.is_empty() {
        reported_by_nodes(context, &keys, page);
    }
}

/// Puts rows with aligned columns, cut at the right edge.
fn grid(rows: &[Vec<(Tone, String)>], page: &mut PageBuilder) {
    let width = |at: usize| rows.iter().filter_map(|row| row.get(at)).map(|(_, text)| columns(text)).max();
    let widths: Vec<usize> = (0..).map_while(width).collect();
    for row in rows {
        let last = row.iter().rposition(|(_, text)| !text.is_empty()).unwrap_or(0);
        let mut line = Line::plain("  ");
        for (at, ((tone, text), width)) in row.iter().zip(&widths).enumerate().take(last + 1) {
            line = match width {
                0 => line,
                _ if at == last => line.and(*tone, text.as_str()),
                width => line.and(*tone, padded(text, *width)).then("  "),
            };
        }
        page.verbatim(line);
    }
}
