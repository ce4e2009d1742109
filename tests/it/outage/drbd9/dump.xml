<resource name="store" conf-file-line="/etc/drbd.d/store.res:2">
    <host name="ha-node-1">
        <volume vnr="0">
            <device minor="0">/dev/drbd0</device>
            <disk>/dev/disk/by-id/virtio-store</disk>
            <meta-disk>internal</meta-disk>
        </volume>
        <address family="ipv4" port="7788">192.168.122.221</address>
    </host>
    <host name="ha-node-2">
        <volume vnr="0">
            <device minor="0">/dev/drbd0</device>
            <disk>/dev/disk/by-id/virtio-store</disk>
            <meta-disk>internal</meta-disk>
        </volume>
        <address family="ipv4" port="7788">192.168.122.222</address>
    </host>
    <host name="ha-node-3">
        <volume vnr="0">
            <device minor="0">/dev/drbd0</device>
            <disk>/dev/disk/by-id/virtio-store</disk>
            <meta-disk>internal</meta-disk>
        </volume>
        <address family="ipv4" port="7788">192.168.122.223</address>
    </host>
    <connection>
        <host name="ha-node-1"><address family="ipv4" port="7788">192.168.122.221</address></host>
        <host name="ha-node-2"><address family="ipv4" port="7788">192.168.122.222</address></host>
        <section name="net">
            <option name="_name" value="ha-node-1"/>
        </section>
    </connection>
    <connection>
        <host name="ha-node-1"><address family="ipv4" port="7788">192.168.122.221</address></host>
        <host name="ha-node-3"><address family="ipv4" port="7788">192.168.122.223</address></host>
    </connection>
    <connection>
        <host name="ha-node-2"><address family="ipv4" port="7788">192.168.122.222</address></host>
        <host name="ha-node-3"><address family="ipv4" port="7788">192.168.122.223</address></host>
        <section name="net">
            <option name="_name" value="ha-node-3"/>
        </section>
    </connection>
    <section name="options">
        <option name="auto-promote" value="no"/>
        <option name="quorum" value="majority"/>
        <option name="on-no-quorum" value="io-error"/>
        <option name="quorum-minimum-redundancy" value="2"/>
    </section>
    <section name="net">
        <option name="protocol" value="C"/>
        <option name="verify-alg" value="sha256"/>
        <option name="cram-hmac-alg" value="sha256"/>
        <option name="shared-secret" value="REMOVED"/>
    </section>
    <section name="startup">
        <option name="wfc-timeout" value="10"/>
        <option name="degr-wfc-timeout" value="10"/>
        <option name="outdated-wfc-timeout" value="10"/>
    </section>
</resource>
