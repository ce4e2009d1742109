<!-- Written by `hatui config backup`. This file contains 2 secrets in plain text. -->
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="85" admin_epoch="0" cib-last-written="Wed Dec 30 13:14:05 2026" update-origin="ha-node-1" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="1">
<configuration>
<crm_config>
<cluster_property_set id="cib-bootstrap-options">
<nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
<nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
<nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
<nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
<nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="hatui-lab"/>
<nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
</cluster_property_set>
</crm_config>
<nodes>
<node id="1" uname="ha-node-1"/>
<node id="2" uname="ha-node-2"/>
</nodes>
<resources>
<primitive id="fence-1" class="stonith" type="fence_hatuilab">
<instance_attributes id="fence-1-instance_attributes">
<nvpair id="fence-1-instance_attributes-plug" name="plug" value="ha-node-1"/>
<nvpair id="fence-1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-1"/>
<nvpair id="fence-1-instance_attributes-passwd" name="passwd" value="lab-fence-password"/>
<nvpair id="fence-1-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="2s"/>
</instance_attributes>
<meta_attributes id="fence-1-meta_attributes">
<nvpair id="fence-1-meta_attributes-target-role" name="target-role" value="Started"/>
</meta_attributes>
<operations>
<op id="fence-1-monitor-60s" name="monitor" interval="60s" timeout="20s"/>
</operations>
</primitive>
<primitive id="fence-2" class="stonith" type="fence_hatuilab">
<instance_attributes id="fence-2-instance_attributes">
<nvpair id="fence-2-instance_attributes-plug" name="plug" value="ha-node-2"/>
<nvpair id="fence-2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-2"/>
<nvpair id="fence-2-instance_attributes-passwd" name="passwd" value="lab-fence-password"/>
</instance_attributes>
<meta_attributes id="fence-2-meta_attributes">
<nvpair id="fence-2-meta_attributes-target-role" name="target-role" value="Started"/>
</meta_attributes>
<operations>
<op id="fence-2-monitor-60s" name="monitor" interval="60s" timeout="20s"/>
</operations>
</primitive>
<group id="web">
<primitive id="web-fs" class="ocf" provider="pacemaker" type="Dummy">
<operations>
<op id="web-fs-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
</operations>
</primitive>
<primitive id="web-ip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="web-ip-instance_attributes">
<nvpair id="web-ip-instance_attributes-ip" name="ip" value="10.77.0.100"/>
<nvpair id="web-ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
<nvpair id="web-ip-instance_attributes-nic" name="nic" value="mgmt"/>
</instance_attributes>
<operations>
<op id="web-ip-monitor-5s" name="monitor" interval="5s" timeout="20s"/>
</operations>
</primitive>
<primitive id="web-app" class="ocf" provider="pacemaker" type="Dummy">
<operations>
<op id="web-app-monitor-3s" name="monitor" interval="3s" timeout="20s"/>
</operations>
</primitive>
</group>
<clone id="store-clone">
<meta_attributes id="store-clone-meta_attributes">
<nvpair id="store-clone-meta_attributes-promotable" name="promotable" value="true"/>
<nvpair id="store-clone-meta_attributes-promoted-max" name="promoted-max" value="1"/>
</meta_attributes>
<primitive id="store" class="ocf" provider="pacemaker" type="Stateful">
<operations>
<op id="store-monitor-promoted" name="monitor" interval="3s" timeout="20s" role="Promoted"/>
<op id="store-monitor-unpromoted" name="monitor" interval="4s" timeout="20s" role="Unpromoted"/>
</operations>
</primitive>
</clone>
<clone id="ping-clone">
<primitive id="ping" class="ocf" provider="pacemaker" type="Dummy">
<operations>
<op id="ping-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
</operations>
</primitive>
</clone>
<primitive id="batch" class="ocf" provider="pacemaker" type="Dummy">
<operations>
<op id="batch-monitor-3s" name="monitor" interval="3s" timeout="20s"/>
</operations>
</primitive>
<primitive id="slow" class="ocf" provider="heartbeat" type="Delay">
<instance_attributes id="slow-instance_attributes">
<nvpair id="slow-instance_attributes-startdelay" name="startdelay" value="2"/>
<nvpair id="slow-instance_attributes-stopdelay" name="stopdelay" value="2"/>
<nvpair id="slow-instance_attributes-mondelay" name="mondelay" value="0"/>
</instance_attributes>
<operations>
<op id="slow-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
</operations>
</primitive>
</resources>
<constraints>
<rsc_colocation id="web-with-store" rsc="web" with-rsc="store-clone" with-rsc-role="Promoted" score="INFINITY"/>
<rsc_order id="store-then-web" first="store-clone" first-action="promote" then="web" then-action="start" kind="Mandatory"/>
</constraints>
<rsc_defaults>
<meta_attributes id="rsc-options">
<nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="10"/>
</meta_attributes>
</rsc_defaults>
</configuration>
<status/>
</cib>
