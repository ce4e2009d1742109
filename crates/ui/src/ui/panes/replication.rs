//! Replication: the copies of DRBD and of databases, resyncs and connections.

use super::{folded, widest};
use crate::app::Subject;
use crate::model::tools::copies::{CopyState, DataCopy};
use crate::model::{
    ConnectionState, DiskState, DrbdConnection, DrbdName, DrbdRole, Equality, NodeName, ReplicaSet, ReplicaVolume,
    Resync, VolumeCopy, units,
};
use crate::text::{Line, Tone, copy_lines, cut, first_fitting, labels};
use crate::ui::scene::Scene;
use crate::ui::symbols;
use crate::ui::widgets::chart::{bar, usage_tone};
use crate::ui::widgets::line::width;

/// The widest name of a DRBD resource on the frame.
const MAX_NAME_WIDTH: usize = 20;

/// From this width on, a resync is on one line.
pub(super) const ONE_LINE: usize = 109;

/// The bar of a resync that has to do with one line of a narrower pane.
const SHORT_BAR: usize = 10;

/// The least widths of a database's columns, which are those of its usual values: role, state and lag.
const DATABASE_CELLS: [usize; 5] = [0, 7, 15, 8, 0];

/// The widths of the columns.
pub(super) struct ReplicationColumns {
    node: usize,
    role: usize,
    bar: usize,
    /// Those of a database.
    cells: [usize; 5],
}

impl ReplicationColumns {
    pub(super) fn of(scene: &Scene<'_>, room: usize) -> Self {
        let copies = scene.state.replicas.iter().flat_map(|replica| &replica.volumes).flat_map(|row| &row.copies);
        let of_databases = scene.cluster.databases().sets.iter().flat_map(|set| &set.copies);
        let node = widest(copies.map(|copy| copy.node.as_str()), room / 3);
        let mut cells: [usize; 5] = core::array::from_fn(|at| copy_lines::HEADS[at].len().max(DATABASE_CELLS[at]));
        for row in of_databases.map(copy_lines::cells) {
            cells.iter_mut().zip(row).for_each(|(most, (_, text))| *most = width(&text).min(room / 3).max(*most));
        }
        Self {
            node,
            role: 9,
            bar: room.saturating_sub(2 * node + 15).clamp(8, if room < ONE_LINE { 60 } else { 30 }),
            cells,
        }
    }

    fn database_line(&self, start: Line, cells: [(Tone, String); 5]) -> Line {
        cells
            .into_iter()
            .zip(self.cells)
            .fold(start, |line, ((tone, text), width)| line.cell(width, tone, &text).space(1))
    }

    pub(super) fn heads(&self, scene: &Scene<'_>) -> Line {
        if scene.state.replicas.is_empty() {
            return self
                .database_line(Line::default().space(3), copy_lines::HEADS.map(|head| (Tone::Dim, head.to_owned())));
        }
        // The numbers of the volumes shift the columns.
        if self.node < 4 || scene.state.replicas.iter().any(|replica| replica.volumes.len() > 1) {
            return Line::default();
        }
        let line = Line::default().space(3).cell(self.node + 1, Tone::Dim, "COPY");
        line.cell(self.role + 1, Tone::Dim, "ROLE").and(Tone::Dim, "DISK")
    }
}

/// The lines of a row.
pub(super) fn lines(
    subject: &Subject,
    columns: &ReplicationColumns,
    room: usize,
    max_lines: usize,
    scene: &Scene<'_>,
) -> Vec<Line> {
    if let Some(set) = subject.database(scene.cluster) {
        let line = match subject {
            Subject::Copy(.., node) => set.copy(node).map(|copy| database_copy(copy, columns, room)),
            _ => Some(copy_lines::head(set)),
        };
        let aged = |line: Line| if scene.status_is_fresh() { line } else { Line::of(Tone::Dim, line.text()) };
        return line.map(aged).into_iter().collect();
    }
    let replica = |name: &DrbdName| scene.state.replicas.iter().find(|replica| replica.name == *name);
    let volume = |name: &DrbdName, number: u32| {
        let replica = replica(name)?;
        Some((replica, replica.volumes.iter().find(|row| row.number == number)?))
    };
    match subject {
        Subject::Replica(name) => replica(name).map(|replica| vec![fitting_head(replica, room)]),
        Subject::Copy(name, number, node) => volume(name, *number).and_then(|(replica, volume)| {
            let volume_copy = volume.copies.iter().find(|volume_copy| volume_copy.node == *node)?;
            let line = copy(replica, volume, volume_copy, scene.is_silent(node), columns);
            let notes = scene.cluster.copy_notes(name, *number, node, scene.now);
            if !notes.is_empty() {
                return Some(vec![line.space(1).and(Tone::Warn, notes.join(", "))]);
            }
            let is_mounted = replica.is_primary(node) && replica.volumes.len() == 1 && !scene.is_silent(node);
            Some(vec![if is_mounted { with_fill_level(line, name, room, scene) } else { line }])
        }),
        Subject::Sync(name, number, from, to) => volume(name, *number).and_then(|(replica, volume)| {
            let found = volume.syncs.iter().find(|resync| resync.source == *from && resync.target == *to)?;
            Some(resync_lines(found, (replica.volumes.len() > 1).then_some(*number), columns, room, max_lines, scene))
        }),
        Subject::Tie(name, a, b) => replica(name).and_then(|replica| {
            let found = replica.ties.iter().find(|connection| connection.a == *a && connection.b == *b)?;
            Some(vec![connection_line(replica, found, room, scene)])
        }),
        _ => None,
    }
    .unwrap_or_default()
}

fn database_copy(copy: &DataCopy, columns: &ReplicationColumns, room: usize) -> Line {
    let sign = match (copy_lines::tone(copy), copy.state) {
        (Tone::Good, _) => symbols::GOOD,
        (_, CopyState::Stopped) => symbols::INACTIVE,
        (_, CopyState::NotChecked) => symbols::UNKNOWN,
        _ => symbols::WARN,
    };
    let start = Line::default().space(1).and(copy_lines::tone(copy), format!("{sign} "));
    let (line, note) = (columns.database_line(start, copy_lines::cells(copy)), copy_lines::note(copy));
    if line.columns() + width(&note) <= room { line.and(Tone::Dim, note) } else { line }
}

/// A figure without a bar, which would read as the progress of a resync.
fn with_fill_level(line: Line, name: &DrbdName, room: usize, scene: &Scene<'_>) -> Line {
    let Some(level) = scene.cluster.fill_level_of(name, scene.now) else { return line };
    let percent = level.percent();
    let forms = [format!("file system {percent} % full"), format!("{percent} % full")];
    match first_fitting(forms, room.saturating_sub(line.columns() + 2)) {
        Some(figure) => line.space(2).and(usage_tone(percent), figure),
        None => line,
    }
}

/// The DRBD resource whose copies have not been equal for the longest time, and the number of others.
pub(super) fn divergence(scene: &Scene<'_>) -> Line {
    let diverged = scene.state.longest_unequal().map(|(name, _)| name);
    let Some(replica) = scene.state.replicas.iter().find(|replica| Some(&replica.name) == diverged) else {
        return Line::default();
    };
    let others = scene.state.replicas.iter().filter(|other| other.equality() != Equality::Equal).count() - 1;
    let others = if others > 0 { format!(" (+{others} more)") } else { String::new() };
    let text = labels::divergence(replica, scene.now).unwrap_or_default();
    Line::of(Tone::Dim, format!(" {}: ", cut(&replica.name, MAX_NAME_WIDTH)))
        .and(Tone::Warn, format!("{text}{others} "))
}

/// The name of a DRBD resource, with its size.
fn name_and_size(replica: &ReplicaSet) -> Line {
    let mut line = Line::of(Tone::Title, replica.name.as_str());
    let known: Option<u64> = replica.volumes.iter().map(|volume| volume.size_kib).sum();
    if let Some(kib) = known.filter(|_| !replica.volumes.is_empty()) {
        line = line.and(Tone::Dim, format!("  {}", units::size(kib)));
    }
    if replica.volumes.len() > 1 {
        line = line.and(Tone::Dim, format!("  {} volumes", replica.volumes.len()));
    }
    line
}

/// The width of [`head`] while all copies are UpToDate.
pub(super) fn sound_head_width(replica: &ReplicaSet) -> usize {
    let wanted = replica.volumes.iter().map(ReplicaVolume::wanted).max().unwrap_or(0);
    name_and_size(replica).columns() + width(&copy_count(wanted, wanted))
}

fn copy_count(up_to_date: usize, wanted: usize) -> String {
    format!("  {up_to_date} of {wanted} copies UpToDate")
}

/// The line of a DRBD resource: name, size, copies that are UpToDate, suspended I/O.
pub(in crate::ui) fn head(replica: &ReplicaSet) -> Line {
    with_state(name_and_size(replica), replica)
}

/// The size gives way to the state.
fn fitting_head(replica: &ReplicaSet, room: usize) -> Line {
    let whole = head(replica);
    if whole.columns() <= room { whole } else { with_state(Line::of(Tone::Title, replica.name.as_str()), replica) }
}

fn with_state(mut line: Line, replica: &ReplicaSet) -> Line {
    let up_to_date = replica.volumes.iter().map(ReplicaVolume::up_to_date).min().unwrap_or(0);
    let wanted = replica.volumes.iter().map(ReplicaVolume::wanted).max().unwrap_or(0);
    let tone = match up_to_date {
        0 => Tone::Bad,
        up_to_date if up_to_date < wanted => Tone::Warn,
        _ => Tone::Good,
    };
    let disconnected = replica
        .ties
        .iter()
        .any(|connection| connection.state().is_some_and(|state| *state != ConnectionState::Connected));
    // Copies that are not connected can both be UpToDate and still differ.
    let copies = if up_to_date < wanted {
        format!(", {up_to_date} of {wanted} UpToDate")
    } else if replica.ties.iter().any(|connection| connection.split_reported) {
        ": copies differ".to_owned()
    } else {
        ": copies may differ".to_owned()
    };
    line = if replica.ties.iter().any(DrbdConnection::is_standalone) {
        line.and(Tone::Bad, format!("  StandAlone{copies}"))
    } else if disconnected {
        line.and(Tone::Warn, format!("  not connected{copies}"))
    } else {
        line.and(tone, copy_count(up_to_date, wanted))
    };
    for (node, why) in &replica.suspended {
        let text = format!("  {} I/O suspended on {node}: {}", symbols::BAD, units::joined(why, ", "));
        line = line.and(Tone::Bad, text);
    }
    line
}

fn copy(
    replica: &ReplicaSet,
    volume: &ReplicaVolume,
    copy: &VolumeCopy,
    is_silent: bool,
    columns: &ReplicationColumns,
) -> Line {
    let (tone, sign, word) = match &copy.disk {
        None => (Tone::Warn, symbols::UNKNOWN, "unknown"),
        Some(disk) if is_silent => (Tone::Warn, symbols::UNKNOWN, disk.word()),
        Some(disk @ (DiskState::Attaching | DiskState::Detaching | DiskState::Negotiating)) => {
            (Tone::Accent, symbols::MOVING, disk.word())
        }
        Some(disk @ (DiskState::DUnknown | DiskState::Other(_))) => (Tone::Warn, symbols::UNKNOWN, disk.word()),
        Some(disk) => {
            let (tone, _) = labels::copy_state(replica, copy);
            let sign = match tone {
                Tone::Good => symbols::GOOD,
                Tone::Bad => symbols::BAD,
                Tone::Dim => symbols::INACTIVE,
                _ => symbols::WARN,
            };
            (tone, sign, disk.word())
        }
    };
    let (role_tone, role) = match replica.roles.get(&copy.node) {
        Some(DrbdRole::Primary) => (Tone::Accent, "Primary"),
        // An unknown role adds nothing to an unknown disk state.
        Some(DrbdRole::Unknown) | None => (Tone::Dim, if copy.disk.is_none() { "" } else { "Unknown" }),
        Some(role) => (Tone::Plain, role.word()),
    };
    let mut cells = Line::default().space(1).and(tone, format!("{sign} "));
    if replica.volumes.len() > 1 {
        cells = cells.and(Tone::Dim, format!("/{:<3}", volume.number));
    }
    cells = cells
        .cell(columns.node, Tone::Plain, copy.node.as_str())
        .space(1)
        .cell(columns.role, role_tone, role)
        .space(1)
        .and(tone, word);
    if copy.client {
        cells = cells.and(Tone::Dim, " (by configuration)");
    } else if replica.lost_primaries.contains(&copy.node) {
        cells = cells.and(Tone::Dim, " (was Primary)");
    } else if is_silent && copy.disk.is_some() {
        cells = cells.and(Tone::Dim, " (last known)");
    } else if !copy.self_reported && copy.disk.is_some() {
        cells = cells.and(Tone::Dim, " (reported by peer)");
    }
    cells
}

/// `volume` is given if the resource has several.
fn resync_lines(
    resync: &Resync,
    volume: Option<u32>,
    columns: &ReplicationColumns,
    room: usize,
    max_lines: usize,
    scene: &Scene<'_>,
) -> Vec<Line> {
    let is_short = max_lines < 2 && room < ONE_LINE;
    let (stalled, paused) = (resync.stalled(scene.now), resync.is_paused());
    // The tone of the keys is the only bold colour that is no alarm.
    let tone = if stalled.is_some() || paused { Tone::Warn } else { Tone::Key };
    let cells = Line::default()
        .space(1)
        .and(tone, format!("{} ", symbols::MOVING))
        .cell(columns.node, Tone::Plain, resync.source.as_str())
        .and(Tone::Plain, format!(" {} ", symbols::TO))
        .cell(columns.node, Tone::Plain, resync.target.as_str())
        .space(1);
    let first = match resync.done {
        Some(done) => {
            let (full, empty) = bar(done, if is_short { SHORT_BAR } else { columns.bar });
            cells.and(tone, full).and(Tone::Dim, empty).space(1).and(tone, done.to_string())
        }
        None if resync.state.is_congested() => cells.and(tone, "falls behind"),
        None => cells.and(tone, "progress unknown"),
    };
    let mut parts: Vec<(Tone, String)> = Vec::new();
    if paused {
        parts.push((Tone::Warn, resync.pause()));
    } else if let Some(stalled) = stalled {
        parts.push((Tone::Warn, format!("no progress for {}", units::format_seconds(stalled.as_secs()))));
    }
    if let Some(rate) = resync.rate_kib_s.filter(|_| !is_short && !paused && stalled.is_none()) {
        parts.push((Tone::Plain, units::rate(rate)));
    }
    if let Some(left) = resync.left_kib {
        parts.push((Tone::Plain, format!("{} left", units::size(left))));
    }
    if let Some(eta) = resync.eta_s.filter(|_| !paused && stalled.is_none()) {
        parts.push((Tone::Accent, format!("done in {}", units::format_seconds(eta))));
    }
    if let Some(found) = resync.found_kib.filter(|found| *found > 0) {
        parts.insert(0, (Tone::Warn, format!("{} differ", units::size(found))));
    }
    if is_short {
        return vec![with_fitting(first, parts, room)];
    }
    let volume = volume.map_or_else(String::new, |number| format!("/{number} "));
    let state = Line::of(Tone::Dim, format!("{volume}{}", resync.state.word()));
    let is_one_line = room >= ONE_LINE;
    let rest = room.saturating_sub(if is_one_line { first.columns() + 2 } else { 3 });
    folded(first, with_fitting(state, parts, rest), is_one_line, 3)
}

/// The line with those parts after it that fit whole into `room` columns.
fn with_fitting(mut line: Line, parts: Vec<(Tone, String)>, room: usize) -> Line {
    for (tone, text) in parts {
        if line.columns() + 2 + width(&text) <= room {
            line = line.space(2).and(tone, text);
        }
    }
    line
}

fn connection_line(replica: &ReplicaSet, connection: &DrbdConnection, room: usize, scene: &Scene<'_>) -> Line {
    let is_ok = |report: Option<&ConnectionState>| report.is_none_or(|state| *state == ConnectionState::Connected);
    let both_silent = connection.a_report.is_none() && connection.b_report.is_none();
    let (tone, sign) = if both_silent {
        (Tone::Warn, symbols::UNKNOWN)
    } else if connection.is_standalone() {
        (Tone::Bad, symbols::BAD)
    } else if is_ok(connection.a_report.as_ref()) && is_ok(connection.b_report.as_ref()) {
        (Tone::Good, symbols::GOOD)
    } else {
        (Tone::Warn, symbols::WARN)
    };
    let line = Line::of(Tone::Plain, " ").and(tone, format!("{sign} "));
    if tone == Tone::Good {
        return line
            .and(Tone::Plain, format!("{} {} {}  ", connection.a, symbols::PAIR, connection.b))
            .and(Tone::Good, "Connected");
    }
    let end = |line: Line, name: &NodeName, report: Option<&ConnectionState>| {
        let (word_tone, word) = match report {
            None => (Tone::Dim, "unknown"),
            Some(ConnectionState::Connected) if scene.is_silent(name) => (Tone::Dim, "was Connected"),
            Some(ConnectionState::Connected) => (Tone::Good, "Connected"),
            Some(ConnectionState::StandAlone) => (Tone::Bad, "StandAlone"),
            Some(state) => (Tone::Warn, state.word()),
        };
        line.and(Tone::Plain, format!("{name} ")).and(word_tone, word)
    };
    let line = end(line, &connection.a, connection.a_report.as_ref()).and(Tone::Plain, format!(" {} ", symbols::PAIR));
    let line = end(line, &connection.b, connection.b_report.as_ref());
    let warning = if connection.split_reported { "  split brain" } else { "  split brain?" };
    if replica.is_split(connection) && line.columns() + width(warning) <= room {
        line.and(Tone::Bad, warning)
    } else {
        line
    }
}
