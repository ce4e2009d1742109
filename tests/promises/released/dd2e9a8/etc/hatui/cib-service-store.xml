<configuration>
<resources>
<clone id="store-clone">
<meta_attributes id="store-clone-meta_attributes">
<nvpair id="store-clone-meta_attributes-promotable" name="promotable" value="true"/>
<nvpair id="store-clone-meta_attributes-notify" name="notify" value="true"/>
<nvpair id="store-clone-meta_attributes-clone-max" name="clone-max" value="3"/>
<nvpair id="store-clone-meta_attributes-interleave" name="interleave" value="true"/>
</meta_attributes>
<meta_attributes id="store-clone.failover">
<nvpair id="store-clone.failover-failure-timeout" name="failure-timeout" value="900s"/>
</meta_attributes>
<primitive id="store-drbd" class="ocf" provider="linbit" type="drbd">
<instance_attributes id="store-drbd-instance_attributes">
<nvpair id="store-drbd-instance_attributes-drbd_resource" name="drbd_resource" value="store"/>
<nvpair id="store-drbd-instance_attributes-require_drbd_module_version_ge" name="require_drbd_module_version_ge" value="9.0.0"/>
</instance_attributes>
<operations>
<op id="store-drbd-start-0s" name="start" interval="0s" timeout="240s"/>
<op id="store-drbd-stop-0s" name="stop" interval="0s" timeout="100s"/>
<op id="store-drbd-promote-0s" name="promote" interval="0s" timeout="120s"/>
<op id="store-drbd-demote-0s" name="demote" interval="0s" timeout="90s"/>
<op id="store-drbd-notify-0s" name="notify" interval="0s" timeout="90s"/>
<op id="store-drbd-monitor-10s" name="monitor" interval="10s" timeout="60s" role="Promoted"/>
<op id="store-drbd-monitor-20s" name="monitor" interval="20s" timeout="60s" role="Unpromoted"/>
</operations>
</primitive>
</clone>
<group id="store-group">
<meta_attributes id="store-group.failover">
<nvpair id="store-group.failover-migration-threshold" name="migration-threshold" value="3"/>
<nvpair id="store-group.failover-failure-timeout" name="failure-timeout" value="900s"/>
</meta_attributes>
<primitive id="store-fs" class="ocf" provider="heartbeat" type="Filesystem">
<instance_attributes id="store-fs-instance_attributes">
<nvpair id="store-fs-instance_attributes-device" name="device" value="/dev/drbd0"/>
<nvpair id="store-fs-instance_attributes-directory" name="directory" value="/srv/store"/>
<nvpair id="store-fs-instance_attributes-fstype" name="fstype" value="ext4"/>
</instance_attributes>
<operations>
<op id="store-fs-start-0s" name="start" interval="0s" timeout="180s"/>
<op id="store-fs-stop-0s" name="stop" interval="0s" timeout="180s"/>
<op id="store-fs-monitor-20s" name="monitor" interval="20s" timeout="40s"/>
<op id="store-fs.write" name="monitor" interval="60s" timeout="150s">
<instance_attributes id="store-fs.write-level">
<nvpair id="store-fs.write-level-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="20"/>
</instance_attributes>
</op>
</operations>
</primitive>
<primitive id="store-ip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="store-ip-instance_attributes">
<nvpair id="store-ip-instance_attributes-ip" name="ip" value="192.168.122.230"/>
<nvpair id="store-ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
</instance_attributes>
<operations>
<op id="store-ip-start-0s" name="start" interval="0s" timeout="180s"/>
<op id="store-ip-stop-0s" name="stop" interval="0s" timeout="180s"/>
<op id="store-ip-monitor-10s" name="monitor" interval="10s" timeout="60s"/>
</operations>
</primitive>
</group>
</resources>
<constraints>
<rsc_colocation id="store-with-promoted" rsc="store-group" with-rsc="store-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="store-after-promote" first="store-clone" first-action="promote" then="store-group" then-action="start"/>
</constraints>
</configuration>
