//! The DRBD resources and databases: a box for each copy, arrows in the direction of the data, and a line with the state of the replication.

use ratatui::buffer::Buffer;
use ratatui::layout::{Margin, Rect};

use super::{NodeLane, at_most, put_centred, put_centred_lines};
use crate::model::tools::copies::CopyRole;
use crate::model::{DiskState, DrbdConnection, NodeName, ReplicaSet, Resync, VolumeCopy, units};
use crate::text::{Line, Tone, copy_lines, labels};
use crate::ui::panes::{rates, replica_line};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::chart::bar;
use crate::ui::widgets::frame::frame;
use crate::wire::Stamp;

/// The frame, the role and the disk state.
const BOX_HEIGHT: u16 = 4;
const MAX_LINES: u16 = 3;
const BAR_WIDTH: usize = 20;
const DOT_DISTANCE: usize = 4;

pub(super) fn height(as_boxes: bool, scene: &Scene<'_>) -> u16 {
    let resources = scene.app.staged_replicas().len() + scene.cluster.databases().sets.len();
    if as_boxes { at_most(resources, u16::from(u8::MAX)) * (BOX_HEIGHT + 1) } else { at_most(resources, MAX_LINES) }
}

/// Without lanes there are no boxes, and the resources with a problem come first.
pub(super) fn draw(buffer: &mut Buffer, area: Rect, lanes: &[NodeLane<'_>], scene: &Scene<'_>) {
    let mut replicas: Vec<&ReplicaSet> = scene.app.staged_replicas();
    if lanes.is_empty() {
        replicas.sort_by_key(|replica| replica.is_in_sync());
        let of_databases = scene.cluster.databases().sets.iter().map(copy_lines::head);
        let lines: Vec<Line> =
            replicas.iter().map(|replica| summary(replica, area, scene)).chain(of_databases).collect();
        return put_centred_lines(buffer, area, &lines, scene);
    }
    let mut tops = (area.y..).step_by(usize::from(BOX_HEIGHT + 1));
    for (replica, y) in replicas.into_iter().zip(tops.by_ref()) {
        let boxes = Rect { y, height: BOX_HEIGHT, ..area }.intersection(area);
        let holders: Vec<&NodeLane<'_>> =
            lanes.iter().filter(|lane| replica.copies_on(&lane.node.name).next().is_some()).collect();
        for lane in &holders {
            draw_copy(buffer, lane.within(boxes), replica, &lane.node.name, scene);
        }
        for (left, right) in holders.iter().zip(holders.iter().skip(1)) {
            let x = left.x + left.width;
            let gap = Rect { x, width: right.x - x, ..boxes }.inner(Margin::new(0, 1));
            let lines = connection(replica, [&left.node.name, &right.node.name], usize::from(gap.width), scene);
            put_centred_lines(buffer, gap, &lines, scene);
        }
        let below = Rect { y: y + BOX_HEIGHT, height: 1, ..area }.intersection(area);
        put_centred(buffer, below, &summary(replica, area, scene), scene);
    }
    for (set, y) in scene.cluster.databases().sets.iter().zip(tops) {
        let boxes = Rect { y, height: BOX_HEIGHT, ..area }.intersection(area);
        for (lane, copy) in lanes.iter().filter_map(|lane| Some((lane, set.copy(&lane.node.name)?))) {
            let is_current = !scene.app.is_lost(&copy.node);
            let [_, role, (tone, state), (_, lag), _] = copy_lines::cells(copy);
            let state = if copy.state.is_bad() && !lag.is_empty() { format!("{lag} behind") } else { state };
            let texts =
                if is_current { [role, (tone, state)] } else { [0; 2].map(|_| (Tone::Dim, "unknown".to_owned())) };
            draw_box(buffer, lane.within(boxes), &set.name, is_current && copy.role == CopyRole::Primary, texts, scene);
        }
        let below = Rect { y: y + BOX_HEIGHT, height: 1, ..area }.intersection(area);
        put_centred(buffer, below, &copy_lines::head(set), scene);
    }
}

fn draw_copy(buffer: &mut Buffer, area: Rect, replica: &ReplicaSet, node: &NodeName, scene: &Scene<'_>) {
    let is_current = !scene.app.is_lost(node);
    // Of several volumes, the first that is not UpToDate.
    let copy = replica.copies_on(node).min_by_key(|copy| copy.is_good());
    let (disk_tone, disk) = match copy.filter(|_| is_current) {
        Some(copy) => labels::copy_state(replica, copy),
        None => (Tone::Dim, "unknown".to_owned()),
    };
    let role = replica.roles.get(node).filter(|_| is_current);
    let (role_tone, role) = labels::state(role, labels::drbd_role_tone, |role| role.word());
    let is_primary = is_current && replica.is_primary(node);
    let [role, disk] = match copy.filter(|_| is_current && !scene.app.has_stage_details()) {
        Some(copy) => [plain_role(replica, copy, scene), plain_state(replica, copy)].map(str::to_owned),
        None => [role, disk],
    };
    draw_box(buffer, area, &replica.name, is_primary, [(role_tone, role), (disk_tone, disk)], scene);
}

fn is_newest(replica: &ReplicaSet, copy: &VolumeCopy) -> bool {
    copy.disk == Some(DiskState::UpToDate) && !replica.may_be_old(&copy.node)
}

/// The role of a copy, for an audience. A copy is a spare only while another good one is in use.
fn plain_role(replica: &ReplicaSet, copy: &VolumeCopy, scene: &Scene<'_>) -> &'static str {
    match replica.primaries().find(|node| !scene.app.is_lost(node)) {
        _ if replica.is_primary(&copy.node) => "in use",
        Some(primary) if replica.copies_on(primary).all(VolumeCopy::is_good) => "spare copy",
        // A Primary without a good disk works on that of its peer.
        Some(_) if is_newest(replica, copy) => "in use",
        _ => "not in use",
    }
}

/// The state of a copy, for an audience.
fn plain_state(replica: &ReplicaSet, copy: &VolumeCopy) -> &'static str {
    match &copy.disk {
        _ if is_newest(replica, copy) => "current",
        Some(DiskState::UpToDate | DiskState::Consistent) => "maybe behind",
        Some(DiskState::Outdated) => "behind",
        Some(DiskState::Inconsistent) => "incomplete",
        Some(DiskState::Diskless | DiskState::Failed) => "no disk",
        _ => "unknown",
    }
}

/// How many copies are current.
fn plain_summary(replica: &ReplicaSet) -> Line {
    let holders = replica.holders();
    let is_current = |node: &&&NodeName| replica.copies_on(node).all(|copy| is_newest(replica, copy));
    let (current, all) = (holders.iter().filter(is_current).count(), holders.len());
    let name = Line::of(Tone::Title, replica.name.as_str());
    if replica.is_in_sync() {
        name.and(Tone::Good, format!("  {current} of {all} copies current"))
            .then(format!(", on {}", units::list(&Vec::from_iter(holders))))
    } else {
        name.and(Tone::Warn, "  a copy may be out of date")
    }
}

/// A copy with its role and its state.
fn draw_box(
    buffer: &mut Buffer,
    area: Rect,
    name: &str,
    is_primary: bool,
    texts: [(Tone, String); 2],
    scene: &Scene<'_>,
) {
    let [(role_tone, role), (disk_tone, disk)] = texts;
    let border =
        if is_primary { (symbols::FOCUS, scene.tone(Tone::Accent)) } else { (symbols::FRAME, scene.tone(Tone::Dim)) };
    frame(buffer, (area, true), border, (&Line::of(Tone::Title, format!(" {name} ")), &Line::default()), scene);
    let lines = if role.eq_ignore_ascii_case(&disk) {
        vec![Line::of(disk_tone, disk)]
    } else {
        vec![Line::of(role_tone, role), Line::of(disk_tone, disk)]
    };
    put_centred_lines(buffer, area.inner(Margin::new(1, 1)), &lines, scene);
}

/// The arrow between two copies in `room` columns, and its label if that fits.
fn connection(replica: &ReplicaSet, [left, right]: [&NodeName; 2], room: usize, scene: &Scene<'_>) -> Vec<Line> {
    let tie = replica.ends(left).find(|end| end.peer == right).map(|end| end.tie);
    let is_lost = scene.app.is_lost(left) || scene.app.is_lost(right);
    let is_connected = tie.is_some_and(DrbdConnection::is_connected) && !is_lost;
    let resync = replica.resyncs().find(|resync| resync.is_of(left) && resync.is_of(right)).filter(|_| is_connected);
    let state = tie.and_then(DrbdConnection::state).filter(|_| is_connected || !is_lost);
    let (tone, word) = match resync {
        Some(_) => (Tone::Accent, "resync".to_owned()),
        None => labels::state(state, labels::connection_tone, |state| state.word()),
    };
    let word = if scene.app.has_stage_details() {
        word
    } else {
        (if is_connected { "copying" } else { "no link" }).to_owned()
    };
    let sends = |node: &NodeName| resync.map_or_else(|| replica.is_primary(node), |resync| resync.source == *node);
    let (stroke, length) = (symbols::FOCUS.horizontal_top, if room > 4 { room - 2 } else { room });
    let arrow = if is_connected {
        let (start, end) = (if sends(right) { "<" } else { stroke }, if sends(left) { ">" } else { stroke });
        // A dot moves on each second while data flows.
        let is_sending = |node: &NodeName| sends(node) && (resync.is_some() || is_writing(replica, node, scene));
        let second = usize::try_from(scene.now.since(Stamp::default()).as_secs() % DOT_DISTANCE as u64).unwrap_or(0);
        let dot = [(left, second), (right, DOT_DISTANCE - 1 - second)].into_iter().find(|(node, _)| is_sending(node));
        let is_dot = |at: usize| dot.is_some_and(|(_, offset)| at % DOT_DISTANCE == offset);
        let shaft: String =
            (0..length.saturating_sub(2)).map(|at| if is_dot(at) { symbols::GOOD } else { stroke }).collect();
        format!("{start}{shaft}{end}")
    } else {
        let half = symbols::PAUSED.horizontal_top.repeat(length.saturating_sub(1) / 2);
        format!("{half}{}{half}", if tie.is_some() { symbols::BAD } else { symbols::UNKNOWN })
    };
    let label = (word.len() <= length && state.is_some()).then(|| Line::of(tone, word));
    [Line::of(if is_lost { Tone::Bad } else { tone }, arrow)].into_iter().chain(label).collect()
}

fn is_writing(replica: &ReplicaSet, node: &NodeName, scene: &Scene<'_>) -> bool {
    rates(replica, node, |traffic| traffic.written, scene).first().is_some_and(|newest| *newest > 0)
}

/// A running resync; else the line of the resource in the overview.
fn summary(replica: &ReplicaSet, area: Rect, scene: &Scene<'_>) -> Line {
    let Some(resync) = replica.resyncs().next() else {
        // The overview warns that the copies may differ. To an audience, that sounds like lost data.
        let mut lost = scene.state.nodes.iter().filter(|row| scene.app.is_lost(&row.name));
        let Some(lost) = lost.find(|row| replica.copies_on(&row.name).next().is_some()) else {
            return if scene.app.has_stage_details() { replica_line(replica) } else { plain_summary(replica) };
        };
        return Line::of(Tone::Title, replica.name.as_str())
            .and(Tone::Warn, format!("  no connection to the copy on {}", lost.name));
    };
    let start =
        Line::of(Tone::Title, replica.name.as_str()).and(Tone::Plain, format!("  copying to {}  ", resync.target));
    let end = progress(resync, scene);
    let room = usize::from(area.width).saturating_sub(start.columns() + end.columns()).min(BAR_WIDTH);
    let (full, empty) = bar(resync.done.unwrap_or_default(), if resync.done.is_some() { room } else { 0 });
    start.and(Tone::Accent, full).and(Tone::Dim, empty).joined(end)
}

fn progress(resync: &Resync, scene: &Scene<'_>) -> Line {
    let line =
        Line::of(Tone::Accent, resync.done.map_or_else(|| "progress unknown".to_owned(), |done| format!(" {done}")));
    match resync.eta_s {
        _ if resync.is_paused() => line.and(Tone::Warn, ", paused"),
        _ if resync.stalled(scene.now).is_some() => line.and(Tone::Warn, ", stalled"),
        Some(eta) => line.and(Tone::Plain, format!(", {} left", units::format_seconds(eta))),
        None => line,
    }
}
