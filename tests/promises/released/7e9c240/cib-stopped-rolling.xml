<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="19" num_updates="0" admin_epoch="0" cib-last-written="Sun Jan 10 09:25:20 2027" update-origin="ha-node-2" update-client="root" update-user="root" have-quorum="1" dc-uuid="2">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.0-3.0.0"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="hatui-lab"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
      </cluster_property_set>
      <cluster_property_set id="hatui-run">
        <nvpair id="hatui-run-664b3bd678aab-1799573001800868" name="hatui-run" value="version=1 kind=rolling id=664b3bd678aab-1799573001800868 by=uid_0@vm since=1799573001 nodes=ha-node-1 state=stopped turn=1799573080"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="2" uname="ha-node-2">
        <instance_attributes id="nodes-2"/>
      </node>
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
        <meta_attributes id="web-meta_attributes">
          <nvpair id="web-meta_attributes-migration-threshold" name="migration-threshold" value="5"/>
        </meta_attributes>
      </group>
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
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="1799573050" crmd="1799573050" crm-debug-origin="post_cache_update" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.0"/>
          <nvpair id="status-2-master-store" name="master-store" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="11:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;11:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1799573108" exec-time="453" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="12:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;12:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="40" rc-code="0" op-status="0" interval="60000" last-rc-change="1799573108" exec-time="620" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="44:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;44:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="33" rc-code="0" op-status="0" interval="0" last-rc-change="1799573088" exec-time="866" queue-time="7" op-digest="7fbeac397da551472b7cbd2ce97e8200"/>
            <lrm_rsc_op id="web-fs_monitor_20000" operation_key="web-fs_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="45:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;45:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="34" rc-code="0" op-status="0" interval="20000" last-rc-change="1799573089" exec-time="746" queue-time="4" op-digest="198b24313d55d8be016b351cf5e1a65b"/>
          </lrm_resource>
          <lrm_resource id="store" type="drbd" class="ocf" provider="linbit">
            <lrm_rsc_op id="store_last_0" operation_key="store_promote_0" operation="promote" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="13:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;13:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="30" rc-code="0" op-status="0" interval="0" last-rc-change="1799573087" exec-time="379" queue-time="0" op-digest="dec102c894e581f03677b72d220e2699" op-force-restart="  drbd_resource  " op-restart-digest="dec102c894e581f03677b72d220e2699"/>
            <lrm_rsc_op id="store_monitor_45000" operation_key="store_monitor_45000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="14:17:8:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:8;14:17:8:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="32" rc-code="8" op-status="0" interval="45000" last-rc-change="1799573088" exec-time="533" queue-time="0" op-digest="55bee6d47ef2cb5c66907d4b34f9312c"/>
          </lrm_resource>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="8:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;8:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="38" rc-code="0" op-status="0" interval="0" last-rc-change="1799573108" exec-time="551" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="9:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;9:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="41" rc-code="0" op-status="0" interval="60000" last-rc-change="1799573109" exec-time="378" queue-time="0" op-digest="8d0220666376db934a4a7cd7ed71720b" op-secure-params="  passwd  " op-secure-digest="a5095b6129aa27badb9cf20f268e18e2"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="47:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;47:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1799573089" exec-time="1005" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="web-ip_monitor_20000" operation_key="web-ip_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="48:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;48:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-2" call-id="36" rc-code="0" op-status="0" interval="20000" last-rc-change="1799573090" exec-time="604" queue-time="0" op-digest="97fced2ad54ecfcdff370d8ebde59c07"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" in_ccm="0" crmd="0" crm-debug-origin="post_cache_update" join="down" expected="down">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="10:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;10:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="61" rc-code="0" op-status="0" interval="0" last-rc-change="1799573108" exec-time="0" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="11:9:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;11:9:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="43" rc-code="0" op-status="0" interval="60000" last-rc-change="1799573026" exec-time="357" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="43:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;43:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="52" rc-code="0" op-status="0" interval="0" last-rc-change="1799573085" exec-time="746" queue-time="0" op-digest="7fbeac397da551472b7cbd2ce97e8200"/>
            <lrm_rsc_op id="web-fs_monitor_20000" operation_key="web-fs_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="45:4:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;45:4:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="38" rc-code="0" op-status="0" interval="20000" last-rc-change="1799572973" exec-time="765" queue-time="0" op-digest="198b24313d55d8be016b351cf5e1a65b"/>
          </lrm_resource>
          <lrm_resource id="store" type="drbd" class="ocf" provider="linbit">
            <lrm_rsc_op id="store_last_0" operation_key="store_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="17:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;17:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="64" rc-code="0" op-status="0" interval="0" last-rc-change="1799573108" exec-time="1040" queue-time="0" op-digest="dec102c894e581f03677b72d220e2699" op-force-restart="  drbd_resource  " op-restart-digest="dec102c894e581f03677b72d220e2699"/>
            <lrm_rsc_op id="store_monitor_30000" operation_key="store_monitor_30000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="18:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;18:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="57" rc-code="0" op-status="0" interval="30000" last-rc-change="1799573088" exec-time="431" queue-time="0" op-digest="55bee6d47ef2cb5c66907d4b34f9312c"/>
          </lrm_resource>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="7:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;7:18:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="59" rc-code="0" op-status="0" interval="0" last-rc-change="1799573108" exec-time="0" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="12:2:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;12:2:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="16" rc-code="0" op-status="0" interval="60000" last-rc-change="1799572928" exec-time="314" queue-time="4" op-digest="8d0220666376db934a4a7cd7ed71720b" op-secure-params="  passwd  " op-secure-digest="a5095b6129aa27badb9cf20f268e18e2"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="46:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;46:17:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="49" rc-code="0" op-status="0" interval="0" last-rc-change="1799573084" exec-time="856" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="web-ip_monitor_20000" operation_key="web-ip_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="48:4:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" transition-magic="0:0;48:4:0:8406fe9f-70c4-460d-a0ca-914b1b458b0a" exit-reason="" on_node="ha-node-1" call-id="40" rc-code="0" op-status="0" interval="20000" last-rc-change="1799572974" exec-time="576" queue-time="0" op-digest="97fced2ad54ecfcdff370d8ebde59c07"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
