//! The summary of a hidden pane.

use super::empty;
use crate::app::Pane;
use crate::model::reports::observation::DrbdMode;
use crate::model::{Feed, ReplicaSet, ReplicaVolume};
use crate::text::{Tone, copy_lines, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::symbols;

/// The summary of a pane, with its tone. An event is shortened to `room` columns.
pub(in crate::ui) fn summarize(pane: Pane, room: usize, scene: &Scene<'_>) -> (Tone, String) {
    match pane {
        Pane::Nodes => {
            let nodes = &scene.state.nodes;
            let up = nodes.iter().filter(|row| row.state.is_up()).count();
            let tone = if up == nodes.len() && scene.status_is_fresh() { Tone::Good } else { Tone::Warn };
            (tone, format!("{up}/{} up", nodes.len()))
        }
        Pane::Resources => {
            let mut all = 0;
            for item in scene.state.status.iter().flat_map(|status| &status.resources) {
                item.each_primitive(&mut |_| all += 1);
            }
            (Tone::Plain, format!("{all}"))
        }
        Pane::Findings => {
            let findings = scene.cluster.findings();
            let tone = findings
                .iter()
                .find(|finding| !scene.cluster.is_planned(finding))
                .map_or(Tone::Dim, |finding| symbols::severity(finding.severity).0);
            (tone, if findings.is_empty() { "none".to_owned() } else { findings.len().to_string() })
        }
        Pane::Replication if let Some(summary) = of_databases(scene) => summary,
        Pane::Replication => {
            let volumes = || scene.state.replicas.iter().flat_map(|replica| &replica.volumes);
            let all: usize = volumes().map(ReplicaVolume::wanted).sum();
            let up_to_date: usize = volumes().map(ReplicaVolume::up_to_date).sum();
            if all == 0 {
                let absent = |view: &crate::model::View| view.drbd_mode == Some(DrbdMode::Absent);
                let none = scene.cluster.views().values().all(absent);
                return if none { (Tone::Dim, "no DRBD".to_owned()) } else { unknown(Feed::Drbd, scene) };
            }
            let resyncs = volumes().any(|volume| !volume.syncs.is_empty());
            let standalone = scene
                .state
                .replicas
                .iter()
                .flat_map(|replica| &replica.ties)
                .any(crate::model::DrbdConnection::is_standalone);
            if standalone {
                return (Tone::Bad, format!("{} StandAlone", symbols::BAD));
            }
            // Copies that are not connected can all be UpToDate, and still differ.
            let is_in_sync = scene.state.replicas.iter().all(ReplicaSet::is_in_sync);
            let tone = if up_to_date == all && is_in_sync { Tone::Good } else { Tone::Warn };
            (tone, format!("{up_to_date}/{all} UpToDate{}", if resyncs { ", resync" } else { "" }))
        }
        Pane::Quorum => {
            if scene.cluster.is_split() {
                return (Tone::Bad, format!("{} SPLIT", symbols::BAD));
            }
            let is_lost = scene.state.quorum.as_ref().is_some_and(|quorum| quorum.quorate == Some(false));
            if is_lost && scene.cluster.has_current_quorum(scene.now) {
                return (Tone::Bad, format!("{} NO QUORUM", symbols::BAD));
            }
            let links = &scene.state.links;
            if links.is_empty() {
                return unknown(Feed::Corosync, scene);
            }
            let up = links.iter().filter(|row| row.is_up()).count();
            let tone = if up == links.len() { Tone::Good } else { Tone::Warn };
            (tone, format!("{up}/{} up", links.len()))
        }
        Pane::Events => match scene.cluster.log().newest_first().next() {
            None => (Tone::Dim, "none".to_owned()),
            Some(event) => {
                let at = scene.event_time(event.at);
                let tone = symbols::severity(event.severity).0;
                let text = format!("{} {}", event.subject, event.description);
                let short = scene.shortener().with_short_names(&text);
                let whole = first_fitting([format!("{at} {text}"), format!("{at} {short}"), short], room);
                (tone, whole.unwrap_or_else(|| format!("last at {at}")))
            }
        },
    }
}

/// The summary of a pane without data.
fn unknown(feed: Feed, scene: &Scene<'_>) -> (Tone, String) {
    if empty::is_denied(feed, scene) {
        return (Tone::Warn, "not permitted".to_owned());
    }
    (Tone::Dim, "unknown".to_owned())
}

/// The first database with a problem, unless DRBD has one. Without DRBD, else the first one.
fn of_databases(scene: &Scene<'_>) -> Option<(Tone, String)> {
    let mut all = scene.cluster.databases().sets.iter().map(copy_lines::summary);
    let troubled = all.clone().find(|(tone, _)| *tone == Tone::Warn);
    let replicas = &scene.state.replicas;
    troubled
        .filter(|_| replicas.iter().all(ReplicaSet::is_in_sync))
        .or_else(|| all.next().filter(|_| replicas.is_empty()))
        .map(|summary| if scene.status_is_fresh() { summary } else { unknown(Feed::Pacemaker, scene) })
}
