# Written by hatui.
resource store {
    device    /dev/drbd0;
    meta-disk internal;
    startup {
        wfc-timeout          10;
        degr-wfc-timeout     10;
        outdated-wfc-timeout 10;
    }
    options {
        auto-promote no;
        quorum       majority;
        on-no-quorum io-error;
        quorum-minimum-redundancy 2;
    }
    net {
        protocol   C;
        verify-alg sha256;
        cram-hmac-alg sha256;
        shared-secret "REMOVED";
    }
    on ha-node-1 {
        node-id 0;
        disk    /dev/disk/by-id/virtio-store;
        address 192.168.122.221:7788;
    }
    on ha-node-2 {
        node-id 1;
        disk    /dev/disk/by-id/virtio-store;
        address 192.168.122.222:7788;
    }
    on ha-node-3 {
        node-id 2;
        disk    /dev/disk/by-id/virtio-store;
        address 192.168.122.223:7788;
    }
    connection-mesh {
        hosts ha-node-1 ha-node-2 ha-node-3;
    }
}
