//! The volumes of a DRBD resource: a row for each volume, a column for each node.

use std::collections::BTreeSet;

use super::grid;
use crate::model::{DiskState, DrbdRole, NodeName, ReplicaSet, ReplicaVolume, VolumeCopy, units};
use crate::text::builder::{columns, cut, cut_middle};
use crate::text::{PageBuilder, Tone, labels};

/// From this number of volumes on, those in the same state share a row.
const GROUP_FROM: usize = 7;

/// The widest column.
const MAX_COLUMN_WIDTH: usize = 20;

/// The first columns: the numbers of the volumes, their size, the data out of sync.
const FIXED_COLUMNS: usize = 3;

/// A row of the table.
type Cells = Vec<(Tone, String)>;

/// Volumes in the same state.
struct VolumeGroup {
    numbers: Vec<u32>,
    size_kib: Option<u64>,
    out_of_sync_kib: u64,
    copies: Cells,
}

/// Writes the table, the worst volumes first, and explains the states that need it.
pub(super) fn write(replica: &ReplicaSet, page: &mut PageBuilder) {
    let copies = || replica.volumes.iter().flat_map(|volume| &volume.copies);
    let nodes: BTreeSet<&NodeName> = copies().map(|copy| &copy.node).collect();
    if nodes.is_empty() {
        return;
    }
    page.heading("Volumes:");
    let rows = rows(replica, &nodes);
    let first = |text: [String; FIXED_COLUMNS]| text.map(|text| (Tone::Dim, text));
    let is_out_of_sync = rows.iter().any(|row| row.out_of_sync_kib > 0);
    let title = if is_out_of_sync { "out of sync" } else { "" };
    let names = nodes.iter().map(|node| (Tone::Accent, cut_middle(node, MAX_COLUMN_WIDTH)));
    let mut table: Vec<Cells> = vec![
        first([String::new(), String::new(), title.to_owned()]).into_iter().chain(names).collect(),
        first(<[String; FIXED_COLUMNS]>::default())
            .into_iter()
            .chain(nodes.iter().map(|node| role(replica, node)))
            .collect(),
    ];
    for row in rows {
        let size = row.size_kib.map_or_else(|| "size unknown".to_owned(), units::size);
        let out_of_sync = if row.out_of_sync_kib > 0 { units::size(row.out_of_sync_kib) } else { String::new() };
        table.push(first([ranges(&row.numbers), size, out_of_sync]).into_iter().chain(row.copies).collect());
    }
    let widest = |at: usize| table.iter().filter_map(|row| row.get(at)).map(|(_, text)| columns(text) + 2).max();
    let taken: usize = 2 + (0..FIXED_COLUMNS).filter_map(widest).sum::<usize>();
    let column = (FIXED_COLUMNS..).map_while(widest).max().unwrap_or(1);
    // Nodes without room go below.
    let nodes_per_table = (page.width().saturating_sub(taken) / column).max(1);
    for start in (FIXED_COLUMNS..FIXED_COLUMNS + nodes.len()).step_by(nodes_per_table) {
        let part = |row: &Cells| -> Cells {
            row.iter().take(FIXED_COLUMNS).chain(row.iter().skip(start).take(nodes_per_table)).cloned().collect()
        };
        grid(&table.iter().map(part).collect::<Vec<Cells>>(), page);
    }
    let notes: BTreeSet<String> = copies().filter_map(|copy| note(replica, copy)).collect();
    for note in notes {
        page.note(&note);
    }
    if copies().any(is_from_peer) {
        page.note("*: reported by a peer, not by this node");
    }
}

fn rows(replica: &ReplicaSet, nodes: &BTreeSet<&NodeName>) -> Vec<VolumeGroup> {
    let mut volumes: Vec<&ReplicaVolume> = replica.volumes.iter().collect();
    volumes.sort_by_key(|volume| (volume.up_to_date() >= volume.wanted(), volume.number));
    let mut rows: Vec<VolumeGroup> = Vec::new();
    for volume in volumes {
        let copies: Cells = nodes.iter().map(|node| cell(replica, volume.copy(node))).collect();
        let out_of_sync_kib = volume.out_of_sync_kib.unwrap_or(0);
        let is_alike = |row: &&mut VolumeGroup| row.copies == copies && row.out_of_sync_kib.max(out_of_sync_kib) == 0;
        match rows.iter_mut().find(is_alike).filter(|_| replica.volumes.len() >= GROUP_FROM) {
            Some(row) => {
                row.numbers.push(volume.number);
                row.size_kib = row.size_kib.zip(volume.size_kib).map(|(sum, size)| sum.saturating_add(size));
            }
            None => {
                rows.push(VolumeGroup {
                    numbers: vec![volume.number],
                    size_kib: volume.size_kib,
                    out_of_sync_kib,
                    copies,
                });
            }
        }
    }
    rows
}

/// Ascending numbers as text: `0-3, 5`.
fn ranges(numbers: &[u32]) -> String {
    let mut ranges: Vec<(u32, u32)> = Vec::new();
    for &number in numbers {
        match ranges.last_mut() {
            Some((_, end)) if end.checked_add(1) == Some(number) => *end = number,
            _ => ranges.push((number, number)),
        }
    }
    let text = |(start, end): (u32, u32)| if start == end { start.to_string() } else { format!("{start}-{end}") };
    cut(&units::joined(ranges.into_iter().map(text), ", "), MAX_COLUMN_WIDTH).into_owned()
}

fn role(replica: &ReplicaSet, node: &NodeName) -> (Tone, String) {
    let (tone, word) = labels::state(replica.roles.get(node), labels::drbd_role_tone, DrbdRole::word);
    (tone, cut(&word, MAX_COLUMN_WIDTH).into_owned())
}

/// Whether only a peer reports the state of a copy.
fn is_from_peer(copy: &VolumeCopy) -> bool {
    !copy.self_reported && copy.disk.is_some()
}

/// The state of a copy; `None`: there is none.
fn cell(replica: &ReplicaSet, copy: Option<&VolumeCopy>) -> (Tone, String) {
    let Some(copy) = copy else { return (Tone::Dim, "none".to_owned()) };
    let (tone, word) = labels::copy_state(replica, copy);
    (tone, cut(&word, MAX_COLUMN_WIDTH - 1).into_owned() + if is_from_peer(copy) { "*" } else { "" })
}

/// Explains the state of a copy. Without a connection, `UpToDate` does not mean that it is the newest copy.
pub(super) fn explain_copy(replica: &ReplicaSet, copy: &VolumeCopy) -> &'static str {
    match &copy.disk {
        Some(DiskState::Diskless) if copy.client => "by configuration, reads and writes over the network",
        Some(DiskState::UpToDate) if replica.may_be_old(&copy.node) => "may be older than the peer (not connected)",
        Some(disk) => labels::explain_disk(disk),
        None => "not reported",
    }
}

/// The line below the table that explains a state; `None`: it is normal.
fn note(replica: &ReplicaSet, copy: &VolumeCopy) -> Option<String> {
    let is_normal = copy.is_good() && !replica.may_be_old(&copy.node);
    let word = copy.disk.as_ref().map_or("unknown", DiskState::word);
    (!is_normal).then(|| format!("{word}: {}", explain_copy(replica, copy)))
}
