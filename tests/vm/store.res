resource store {
    device    /dev/drbd0;
    disk      /dev/lab/store;
    meta-disk internal;
    disk {
        fencing resource-and-stonith;
    }
    handlers {
        fence-peer          "/usr/lib/drbd/crm-fence-peer.sh";
        after-resync-target "/usr/lib/drbd/crm-unfence-peer.sh";
    }
    on ha-node-1 {
        address   10.77.2.11:7788;
    }
    on ha-node-2 {
        address   10.77.2.12:7788;
    }
}
