//! The text of an empty pane: no rows, no data, not permitted, or no match.

use std::collections::BTreeSet;

use crate::app::Pane;
use crate::model::claim::Verdict;
use crate::model::reports::observation::DrbdMode;
use crate::model::{ConnectionError, ConnectionErrorKind, Contact, Feed, Freshness, NodeName, View, units};
use crate::text::{Line, Tone};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::line::wrap;
use crate::wire::NodeKey;

/// The largest number of lines for each text.
const MAX_LINES: usize = 6;

/// The tool with the best error messages on Pacemaker.
const STATUS_TOOL: &str = "crm_mon";

/// A text with its tone.
type TonedText = (Tone, String);

/// The lines of an empty pane with `room` columns: the reason, and a fix.
pub(super) fn lines(pane: Pane, room: usize, scene: &Scene<'_>) -> Vec<Line> {
    let wrapped =
        |(tone, text): TonedText| wrap(&text, room, MAX_LINES).into_iter().map(move |line| Line::of(tone, line));
    why(pane, scene).into_iter().flat_map(wrapped).collect()
}

fn why(pane: Pane, scene: &Scene<'_>) -> Vec<TonedText> {
    let filter = &scene.app.screen().filter;
    if !filter.is_empty() && has_any(pane, scene) {
        return vec![(Tone::Dim, format!("no match for \"{filter}\""))];
    }
    match pane {
        Pane::Replication | Pane::Quorum if scene.cluster.is_recorded() => vec![(Tone::Dim, "not recorded".to_owned())],
        Pane::Events if scene.cluster.is_recorded() => vec![(Tone::Dim, "H tells what happened".to_owned())],
        Pane::Nodes => vec![(Tone::Warn, "no nodes".to_owned())],
        Pane::Resources => no_data(Feed::Pacemaker, scene).unwrap_or_else(|| {
            vec![if scene.state.status.is_some() {
                (Tone::Dim, "no resources configured".to_owned())
            } else {
                (Tone::Warn, "no cluster status".to_owned())
            }]
        }),
        Pane::Replication => no_data(Feed::Drbd, scene).unwrap_or_else(|| vec![replication(scene)]),
        Pane::Quorum => {
            no_data(Feed::Corosync, scene).unwrap_or_else(|| vec![(Tone::Warn, "no quorum or link data".to_owned())])
        }
        Pane::Events => vec![(Tone::Dim, "no events since hatui started".to_owned())],
        Pane::Findings => vec![findings(scene)],
    }
}

/// Whether the pane has rows without the filter.
fn has_any(pane: Pane, scene: &Scene<'_>) -> bool {
    let state = scene.state;
    match pane {
        Pane::Nodes => !state.nodes.is_empty(),
        Pane::Resources => state.status.as_ref().is_some_and(|status| !status.resources.is_empty()),
        Pane::Replication => !state.replicas.is_empty() || !scene.cluster.databases().sets.is_empty(),
        Pane::Quorum => state.quorum.is_some() || !state.links.is_empty(),
        Pane::Events => !scene.cluster.log().is_empty(),
        Pane::Findings => !scene.cluster.findings().is_empty(),
    }
}

/// The text without findings: OK only if there is enough data for the checks.
fn findings(scene: &Scene<'_>) -> TonedText {
    if !scene.cluster.moving_services().is_empty() {
        return (Tone::Accent, format!("{} {}", symbols::MOVING, scene.app.headline()));
    }
    if scene.cluster.verdict() == Verdict::Healthy {
        let unknown = scene.cluster.unknown().len();
        if unknown == 0 {
            return (Tone::Good, format!("{} no problems found", symbols::GOOD));
        }
        let things = if unknown == 1 { "check" } else { "checks" };
        return (Tone::Plain, format!("no problems found; {unknown} {things} not possible: {}", missing(scene)));
    }
    if scene.cluster.views().values().all(|view| view.last_update().is_none()) {
        return (Tone::Dim, "waiting for first data".to_owned());
    }
    (Tone::Warn, format!("{} not enough data to check the cluster: {}", symbols::UNKNOWN, missing(scene)))
}

/// The missing data, each item once.
fn missing(scene: &Scene<'_>) -> String {
    let mut missing: Vec<&str> = Vec::new();
    for (_, what) in scene.cluster.unknown() {
        if !missing.contains(&what.as_str()) {
            missing.push(what.as_str());
        }
    }
    if missing.is_empty() { "some nodes have not sent all data yet".to_owned() } else { missing.join("; ") }
}

fn replication(scene: &Scene<'_>) -> TonedText {
    let views = scene.cluster.views();
    let modes: Vec<DrbdMode> = views.values().filter_map(|view| view.drbd_mode).collect();
    if !modes.is_empty() && modes.iter().all(|mode| *mode == DrbdMode::Absent) {
        let where_ = if modes.len() == views.len() { "on these nodes" } else { "on the connected nodes" };
        return (Tone::Dim, format!("no DRBD {where_}"));
    }
    if views.values().any(|view| view.drbd.is_some()) {
        return (Tone::Dim, "DRBD installed, no resource up".to_owned());
    }
    (Tone::Dim, "no data yet".to_owned())
}

/// Why there is no current data of a feed; `None`: there is.
fn no_data(feed: Feed, scene: &Scene<'_>) -> Option<Vec<TonedText>> {
    let views = scene.cluster.views();
    if let Some(why) = refusal(feed, scene) {
        return Some(why);
    }
    if scene.cluster.is_fresh(feed, scene.now) {
        return None;
    }
    if let Some(since) = scene.old_since(feed) {
        let span = units::format_seconds(scene.now.since(since).as_secs());
        return Some(vec![(Tone::Warn, format!("no data for {span}"))]);
    }
    if let Some((name, view, error)) = views.iter().find_map(|(key, view)| match &view.contact.value {
        Contact::Refused(error) | Contact::Lost { trouble: error, .. } => Some((node_name(key, view), view, error)),
        Contact::NotMonitored | Contact::Connecting | Contact::Connected => None,
    }) {
        let mut lines = vec![(Tone::Warn, format!("no data: {name}: {}", error.word()))];
        lines.extend(fix(&scene.cluster.render(&view.access_fix(error))));
        return Some(lines);
    }
    Some(vec![(Tone::Dim, "no data yet".to_owned())])
}

fn fix(hint: &str) -> Option<TonedText> {
    (!hint.is_empty()).then(|| (Tone::Accent, format!("fix: {hint}")))
}

/// Failing tools of a feed, if no other node has the data: missing rights of the login user first, else the error of the most
/// useful tool.
fn refusal(feed: Feed, scene: &Scene<'_>) -> Option<Vec<TonedText>> {
    let mut failing: Vec<(&str, &str, &ConnectionError)> = Vec::new();
    for (key, view) in scene.cluster.views() {
        if view.feed_freshness(feed, scene.now) > Freshness::Late {
            continue;
        }
        let name = node_name(key, view);
        let tools = view.failing.iter().filter(|((field, _), _)| *field == feed);
        failing.extend(tools.map(|((_, tool), report)| (name, tool.as_str(), &report.value)));
        let status = view.pacemaker.as_ref().filter(|_| feed == Feed::Pacemaker);
        failing.extend(status.and_then(|report| report.value.as_ref().err()).map(|error| (name, STATUS_TOOL, error)));
    }
    let denied = |(_, _, error): &&(&str, &str, &ConnectionError)| error.kind == ConnectionErrorKind::Denied;
    if failing.iter().any(|entry| denied(&entry)) {
        let each = |field: fn(&(&str, &str, &ConnectionError)) -> String| {
            units::joined(failing.iter().filter(denied).map(field).collect::<BTreeSet<String>>(), ", ")
        };
        let (nodes, tools) = (each(|(name, ..)| (*name).to_owned()), each(|(_, tool, _)| (*tool).to_owned()));
        let stack = match feed {
            Feed::Pacemaker => "Pacemaker",
            Feed::Corosync => "Corosync",
            Feed::Drbd => "DRBD",
        };
        let text = format!("not permitted on {nodes}: the login user cannot query {stack} ({tools})");
        let help = scene.cluster.views().values().find_map(|view| Some(view.access_fix(view.denial(&[feed])?)));
        return Some(
            [(Tone::Warn, text)].into_iter().chain(fix(&scene.cluster.render(&help.unwrap_or_default()))).collect(),
        );
    }
    let (name, tool, error) =
        failing.iter().find(|(_, tool, _)| *tool == STATUS_TOOL).or_else(|| failing.first()).copied()?;
    if scene.cluster.is_due_to_stop(error) {
        return Some(vec![(Tone::Dim, "stopped".to_owned())]);
    }
    let mut report = vec![(Tone::Warn, format!("{} on {name}: {tool}: {}", error.kind.word(), error.cause))];
    report.extend(fix(&error.hint));
    Some(report)
}

/// Whether a feed has no data because the login user lacks rights.
pub(super) fn is_denied(feed: Feed, scene: &Scene<'_>) -> bool {
    let denied = |view: &View| {
        let tools = view.failing.iter().filter(|((tool_feed, _), _)| *tool_feed == feed);
        tools.into_iter().any(|(_, report)| report.value.kind == ConnectionErrorKind::Denied)
    };
    scene.cluster.views().values().any(denied)
}

fn node_name<'a>(key: &'a NodeKey, view: &'a View) -> &'a str {
    view.name().map_or(key.as_str(), NodeName::as_str)
}
