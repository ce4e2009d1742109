<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="9" num_updates="0" admin_epoch="29974632" cib-last-written="Mon Dec 28 17:12:10 2026" update-origin="ha-node-1" update-client="cibadmin" update-user="root" have-quorum="0" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="hatui-lab"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-hatui-survived" name="hatui-survived" value="at=1798477927 nodes=ha-node-1 dead=ha-node-2 copies=store:possibly-old"/>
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
      <clone id="store-clone">
        <meta_attributes id="store-clone-meta_attributes">
          <nvpair id="store-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="store-clone-meta_attributes-promoted-max" name="promoted-max" value="1"/>
          <nvpair id="store-clone-meta_attributes-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="store" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="store-instance_attributes">
            <nvpair id="store-instance_attributes-drbd_resource" name="drbd_resource" value="store"/>
          </instance_attributes>
          <operations>
            <op id="store-start" name="start" interval="0" timeout="240s"/>
            <op id="store-stop" name="stop" interval="0" timeout="100s"/>
            <op id="store-promote" name="promote" interval="0" timeout="90s"/>
            <op id="store-demote" name="demote" interval="0" timeout="90s"/>
            <op id="store-monitor-promoted" name="monitor" interval="45s" timeout="90s" role="Promoted"/>
            <op id="store-monitor-unpromoted" name="monitor" interval="30s" timeout="90s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="web">
        <primitive id="web-fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="web-fs-instance_attributes">
            <nvpair id="web-fs-instance_attributes-device" name="device" value="/dev/drbd0"/>
            <nvpair id="web-fs-instance_attributes-directory" name="directory" value="/srv/store"/>
            <nvpair id="web-fs-instance_attributes-fstype" name="fstype" value="tmpfs"/>
          </instance_attributes>
          <operations>
            <op id="web-fs-monitor-20s" name="monitor" interval="20s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="web-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="web-ip-instance_attributes">
            <nvpair id="web-ip-instance_attributes-ip" name="ip" value="10.77.0.100"/>
            <nvpair id="web-ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
            <nvpair id="web-ip-instance_attributes-nic" name="nic" value="mgmt"/>
          </instance_attributes>
          <operations>
            <op id="web-ip-monitor-20s" name="monitor" interval="20s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="web-with-store" rsc="web" with-rsc="store-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="store-then-web" first="store-clone" first-action="promote" then="web" then-action="start" kind="Mandatory"/>
      <rsc_location rsc="store-clone" id="drbd-fence-by-handler-store-store-clone">
        <rule role="Master" score="-INFINITY" id="drbd-fence-by-handler-store-rule-store-clone-forced">
          <expression attribute="#uname" operation="ne" value="ha-node-1" id="drbd-fence-by-handler-store-expr-store-clone"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
</cib>
