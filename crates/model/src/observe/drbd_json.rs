//! `drbdsetup status --json` (drbd-utils 8.9.8 and later, DRBD 9) → the status of the node.
//!
//! Used if the tools do not support `events2 --full --poll`: unlike `events2 --now` of those versions, it has the speed and
//! time left of a resync. Missing keys are unknown; unknown keys are ignored.

use serde::Deserialize;

use super::drbd;
use crate::model::Progress;
use crate::model::{DrbdName, DrbdResource, DrbdStatus, DrbdVolume, Peer, PeerVolume, Text};

/// The value for an unknown time left.
const NO_ESTIMATE: u64 = 987_654_321;

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
#[expect(clippy::struct_excessive_bools, reason = "as the tool prints them")]
struct JsonResource {
    name: String,
    role: Option<String>,
    suspended: Option<bool>,
    #[serde(default)]
    suspended_user: bool,
    #[serde(default)]
    suspended_no_data: bool,
    #[serde(default)]
    suspended_fencing: bool,
    #[serde(default)]
    suspended_quorum: bool,
    #[serde(default)]
    devices: Vec<JsonDevice>,
    #[serde(default)]
    connections: Vec<JsonConnection>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct JsonDevice {
    volume: u32,
    minor: Option<u32>,
    disk_state: Option<String>,
    client: Option<bool>,
    quorum: Option<bool>,
    /// KiB.
    size: Option<u64>,
    /// KiB.
    read: Option<u64>,
    /// KiB.
    written: Option<u64>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct JsonConnection {
    peer_node_id: u32,
    name: Option<String>,
    #[serde(rename = "connection-state")]
    state: Option<String>,
    peer_role: Option<String>,
    /// Sectors of 512 bytes.
    ap_in_flight: Option<u64>,
    #[serde(default, rename = "peer_devices")]
    peer_devices: Vec<JsonPeerDevice>,
}

#[derive(Deserialize)]
#[serde(rename_all = "kebab-case")]
struct JsonPeerDevice {
    volume: u32,
    replication_state: Option<String>,
    peer_disk_state: Option<String>,
    peer_client: Option<bool>,
    /// `no` or a comma list.
    resync_suspended: Option<String>,
    /// KiB.
    out_of_sync: Option<u64>,
    /// KiB.
    sent: Option<u64>,
    /// KiB.
    received: Option<u64>,
    pending: Option<u64>,
    unacked: Option<u64>,
    /// Seconds.
    estimated_seconds_to_finish: Option<u64>,
    /// The recent speed, `dbdt1` in `events2`.
    #[serde(rename = "db1/dt1 [MiB/s]")]
    speed: Option<f64>,
    percent_resync_done: Option<f64>,
}

/// The status of the node.
///
/// # Errors
/// Invalid JSON, with line and column.
pub(super) fn status(text: &[u8]) -> Result<DrbdStatus, serde_json::Error> {
    let resources: Vec<JsonResource> = serde_json::from_slice(text)?;
    let resource = |parsed: &JsonResource| {
        let converted = DrbdResource {
            role: parsed.role.as_deref().map(Into::into),
            suspended: suspended(parsed),
            volumes: parsed.devices.iter().map(|device| (device.volume, volume(device))).collect(),
            peers: parsed.connections.iter().map(|connection| (connection.peer_node_id, peer(connection))).collect(),
        };
        (DrbdName::new(&parsed.name), converted)
    };
    Ok(DrbdStatus { resources: resources.iter().map(resource).collect(), values: Vec::new() })
}

fn suspended(resource: &JsonResource) -> Option<Vec<Text>> {
    let reasons = [
        (resource.suspended_user, "user"),
        (resource.suspended_no_data, "no-data"),
        (resource.suspended_fencing, "fencing"),
        (resource.suspended_quorum, "quorum"),
    ];
    let mut active: Vec<_> = reasons.iter().filter(|(is_set, _)| *is_set).map(|(_, word)| Text::new(word)).collect();
    if resource.suspended? && active.is_empty() {
        active.push(Text::new("another reason"));
    }
    Some(active)
}

fn volume(device: &JsonDevice) -> DrbdVolume {
    DrbdVolume {
        minor: device.minor,
        disk: device.disk_state.as_deref().map(Into::into),
        client: device.client,
        quorum: device.quorum,
        size_kib: device.size,
        read_kib: device.read,
        written_kib: device.written,
    }
}

fn peer(connection: &JsonConnection) -> Peer {
    Peer {
        name: drbd::peer_name(connection.name.as_deref()),
        connection: connection.state.as_deref().map(Into::into),
        role: connection.peer_role.as_deref().map(Into::into),
        in_flight_kib: connection.ap_in_flight.map(|sectors| sectors / 2),
        volumes: connection.peer_devices.iter().map(|device| (device.volume, peer_volume(device))).collect(),
        split: false,
    }
}

fn peer_volume(device: &JsonPeerDevice) -> PeerVolume {
    PeerVolume {
        replication: device.replication_state.as_deref().map(Into::into),
        disk: device.peer_disk_state.as_deref().map(Into::into),
        client: device.peer_client,
        resync_suspended: device.resync_suspended.as_deref().map(drbd::reasons),
        done: device.percent_resync_done.map(Progress::from_percent),
        out_of_sync_kib: device.out_of_sync,
        rate_kib_s: device.speed.map(kib),
        eta_s: device.estimated_seconds_to_finish.filter(|seconds| *seconds < NO_ESTIMATE),
        sent_kib: device.sent,
        received_kib: device.received,
        pending: device.pending,
        unacked: device.unacked,
    }
}

/// MiB/s in KiB/s.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "saturates; NaN becomes 0")]
fn kib(mib: f64) -> u64 {
    (mib * 1024.0).max(0.0) as u64
}
