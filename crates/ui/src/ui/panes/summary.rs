//! The summary of a hidden pane.

use super::empty;
use crate::app::Pane;
use crate::model::reports::observation::DrbdMode;
use crate::model::tools::copies::CopySet;
use crate::model::{DrbdConnection, Feed, LinkRow, ReplicaSet, ReplicaVolume};
use crate::text::copy_lines::CopiesState;
use crate::text::{Tone, copy_lines, first_fitting};
use crate::ui::scene::Scene;
use crate::ui::symbols;

/// Whether all that a pane shows is known to be in order.
fn is_sound(pane: Pane, scene: &Scene<'_>) -> bool {
    let state = scene.state;
    match pane {
        Pane::Nodes => state.nodes.iter().all(|row| row.state.is_up()) && scene.status_is_fresh(),
        Pane::Replication => match shown_database(scene) {
            Some(set) => scene.status_is_fresh() && CopiesState::of(set) == CopiesState::Sound,
            None => are_volumes_sound(&state.replicas),
        },
        Pane::Quorum => {
            let are_links_up = !state.links.is_empty() && state.links.iter().all(LinkRow::is_up);
            are_links_up && !scene.cluster.is_split() && !has_lost_quorum(scene)
        }
        Pane::Resources | Pane::Findings | Pane::Events => false,
    }
}

/// Copies that are not connected can all be `UpToDate`, and still differ.
fn are_volumes_sound(replicas: &[ReplicaSet]) -> bool {
    let volumes = || replicas.iter().flat_map(|replica| &replica.volumes);
    let wanted: usize = volumes().map(ReplicaVolume::wanted).sum();
    let up_to_date: usize = volumes().map(ReplicaVolume::up_to_date).sum();
    wanted > 0 && up_to_date == wanted && !has_standalone(replicas) && replicas.iter().all(ReplicaSet::is_in_sync)
}

fn has_standalone(replicas: &[ReplicaSet]) -> bool {
    replicas.iter().flat_map(|replica| &replica.ties).any(DrbdConnection::is_standalone)
}

fn has_lost_quorum(scene: &Scene<'_>) -> bool {
    scene.cluster.has_quorum(scene.now) == Some(false)
}

/// The summary of a pane, with its tone. An event is shortened to `room` columns.
pub(in crate::ui) fn summarize(pane: Pane, room: usize, scene: &Scene<'_>) -> (Tone, String) {
    let tone = || if is_sound(pane, scene) { Tone::Good } else { Tone::Warn };
    match pane {
        Pane::Nodes => {
            let nodes = &scene.state.nodes;
            let up = nodes.iter().filter(|row| row.state.is_up()).count();
            (tone(), format!("{up}/{} up", nodes.len()))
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
        Pane::Replication if let Some(set) = shown_database(scene) => {
            if scene.status_is_fresh() {
                copy_lines::summary(set)
            } else {
                unknown(Feed::Pacemaker, scene)
            }
        }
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
            if has_standalone(&scene.state.replicas) {
                return (Tone::Bad, format!("{} StandAlone", symbols::BAD));
            }
            (tone(), format!("{up_to_date}/{all} UpToDate{}", if resyncs { ", resync" } else { "" }))
        }
        Pane::Quorum => {
            if scene.cluster.is_split() {
                return (Tone::Bad, format!("{} SPLIT", symbols::BAD));
            }
            if has_lost_quorum(scene) {
                return (Tone::Bad, format!("{} NO QUORUM", symbols::BAD));
            }
            let links = &scene.state.links;
            if links.is_empty() {
                return unknown(Feed::Corosync, scene);
            }
            let up = links.iter().filter(|row| row.is_up()).count();
            (tone(), format!("{up}/{} up", links.len()))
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
fn shown_database<'a>(scene: &Scene<'a>) -> Option<&'a CopySet> {
    let (sets, replicas) = (&scene.cluster.databases().sets, &scene.state.replicas);
    if replicas.iter().all(ReplicaSet::is_in_sync)
        && let Some(troubled) = sets.iter().find(|set| CopiesState::of(set) == CopiesState::Degraded)
    {
        return Some(troubled);
    }
    if replicas.is_empty() { sets.first() } else { None }
}
