//! All metrics. Those with `ha_cluster_` have the names and labels of `ha_cluster_exporter`.

use super::exposition::Family;

macro_rules! families {
    ($($constant:ident = $name:literal [$($label:ident)*] $help:literal;)+) => {
        $(pub(super) const $constant: Family<{ <[&str]>::len(&[$(stringify!($label)),*]) }> =
            Family { name: $name, labels: [$(stringify!($label)),*], help: $help };)+

        /// The rows of the table in `docs/reference/metrics.md`.
        pub fn table() -> String {
            [$(format!("| `{}` | {} | {} |\n", $name, $constant.labels.join(", "), $help)),+].concat()
        }
    };
}

families! {
    UP = "hatui_up" []
        "Whether hatui has current data of the cluster";
    TIMESTAMP = "hatui_data_timestamp_seconds" []
        "When these metrics were written";
    VERDICT = "hatui_verdict" [verdict]
        "1 for the verdict of hatui status, 0 for the others";
    FINDING = "hatui_finding" [id subject severity ignored]
        "1 for each finding";
    FINDINGS = "hatui_findings" [severity]
        "Findings that are not ignored";
    PLANNED_WORK = "hatui_planned_work" [kind node]
        "1 for each node of a drill or rolling run whose turn goes as planned";
    FINDING_PLANNED = "hatui_finding_planned" [id subject]
        "1 for each finding that is only the work of that turn";
    CONNECTED = "hatui_node_connected" [host]
        "Whether hatui is connected to this host";
    SOURCE_AGE = "hatui_source_age_seconds" [host source]
        "Time since the last data of Pacemaker, Corosync or DRBD; +Inf without any";
    SERVICE_DOWN = "hatui_service_down" [service]
        "Whether a part of the service should run and does not";
    FAILOVER_CHECKED = "hatui_failover_checked" []
        "Whether each answer about the next failover is known";
    CAN_FAIL_OVER = "hatui_service_can_fail_over" [service node]
        "Whether the service recovers if this node is lost";
    CONFINED = "hatui_service_confined" [service node]
        "1 for a service that is allowed only on this node";
    DEVICE_VERIFIED = "hatui_fence_device_verified" [device node]
        "Whether the power device is verified for this node";
    DOWNTIME = "hatui_last_downtime_seconds" [service bound]
        "Lower and upper bound of the last downtime that hatui measured";
    DOWNTIME_AT = "hatui_last_downtime_timestamp_seconds" [service]
        "When that outage began";
    DOWNTIME_PLANNED = "hatui_last_downtime_planned" [service]
        "Whether that outage was planned work";
    LINK = "hatui_link_up" [reporter peer number]
        "Whether the Corosync link to the peer is connected";
    LATENCY = "hatui_link_latency_seconds" [node peer number]
        "Average latency of the link";
    COPY_FOLLOWS = "hatui_copy_follows" [resource node]
        "Whether a copy of DRBD or of a database takes or follows the writes; absent if not checked";
    COPY_PRIMARY = "hatui_copy_primary" [resource node]
        "Whether the copy takes the writes";
    COPY_LAG = "hatui_copy_lag_bytes" [resource node]
        "What the copy lacks";
    COPY_SYNCHRONOUS = "hatui_copy_synchronous" [resource node]
        "Whether each commit of the database waits for the copy";
    IN_SYNC = "hatui_drbd_in_sync" [resource]
        "Whether all copies are connected and UpToDate";
    UP_TO_DATE = "hatui_drbd_up_to_date_copies" [resource volume]
        "Copies that are UpToDate";
    OUT_OF_SYNC = "hatui_drbd_out_of_sync_bytes" [resource volume]
        "Data that a resync has to copy";
    LOAD = "hatui_node_load" [node]
        "Load average of one minute";
    CPUS = "hatui_node_cpus" [node]
        "Number of CPUs";
    MEMORY = "hatui_node_memory_bytes" [node type]
        "Total and available memory";
    UPTIME = "hatui_node_uptime_seconds" [node]
        "Time since the boot";
    FILE_SYSTEM = "hatui_file_system_bytes" [node mount_point type]
        "Size and free room of a volume, or of a file system that the stack writes to";
    STALL = "hatui_corosync_last_stall_timestamp_seconds" [node]
        "When Corosync last recorded a stall";
    SBD_DISK = "hatui_sbd_disk_readable" [node path]
        "Whether SBD can read the header of the disk";
    NODES = "ha_cluster_pacemaker_nodes" [node type status]
        "Whether the node has this status";
    ATTRIBUTES = "ha_cluster_pacemaker_node_attributes" [node name value]
        "1 for each node attribute";
    RESOURCES = "ha_cluster_pacemaker_resources" [node resource role managed status agent group clone]
        "Whether the resource has this status";
    FAIL_COUNT = "ha_cluster_pacemaker_fail_count" [node resource]
        "Fail count";
    THRESHOLD = "ha_cluster_pacemaker_migration_threshold" [node resource]
        "Migration threshold of a resource that has a fail count";
    LOCATIONS = "ha_cluster_pacemaker_location_constraints" [constraint node resource role]
        "Score of the constraint; NaN if a rule sets it";
    STONITH = "ha_cluster_pacemaker_stonith_enabled" []
        "Whether fencing is enabled";
    MAINTENANCE = "ha_cluster_pacemaker_maintenance_mode_enabled" []
        "Whether the cluster is in maintenance mode";
    LAST_CHANGE = "ha_cluster_pacemaker_config_last_change" []
        "Last change of the configuration: local time of the node, read as UTC";
    QUORATE = "ha_cluster_corosync_quorate" [reporter]
        "Whether the node has quorum";
    VOTES = "ha_cluster_corosync_quorum_votes" [reporter type]
        "Expected, present and needed votes";
    MEMBER_VOTES = "ha_cluster_corosync_member_votes" [reporter node_id node local]
        "Votes of each member";
    RINGS = "ha_cluster_corosync_rings" [reporter ring_id node_id number address]
        "Whether the link is connected to all peers";
    RING_ERRORS = "ha_cluster_corosync_ring_errors" [reporter]
        "Links that are not connected to all peers";
    DRBD_RESOURCES = "ha_cluster_drbd_resources" [reporter resource role volume disk_state]
        "1 for each DRBD volume";
    WRITTEN = "ha_cluster_drbd_written" [reporter resource volume]
        "KiB written to the disk";
    READ = "ha_cluster_drbd_read" [reporter resource volume]
        "KiB read from the disk";
    DRBD_QUORUM = "ha_cluster_drbd_quorum" [reporter resource volume]
        "Whether the volume has DRBD quorum";
    SPLIT_BRAIN = "ha_cluster_drbd_split_brain" [resource volume]
        "1 during a split brain";
    CONNECTIONS = "ha_cluster_drbd_connections" [reporter resource peer_node_id peer_role volume peer_disk_state]
        "1 for each peer of a volume";
    SYNC = "ha_cluster_drbd_connections_sync" [reporter resource peer_node_id volume]
        "Percent in sync";
    RECEIVED = "ha_cluster_drbd_connections_received" [reporter resource peer_node_id volume]
        "KiB received from the peer";
    SENT = "ha_cluster_drbd_connections_sent" [reporter resource peer_node_id volume]
        "KiB sent to the peer";
    PENDING = "ha_cluster_drbd_connections_pending" [reporter resource peer_node_id volume]
        "Requests that the peer has not answered";
    UNACKED = "ha_cluster_drbd_connections_unacked" [reporter resource peer_node_id volume]
        "Requests of the peer that are not answered";
    SCRAPE = "ha_cluster_scrape_success" [collector]
        "Whether any node reports current data of this part";
}
