<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="17" num_updates="6" admin_epoch="0" cib-last-written="Wed Dec 30 13:15:12 2026" update-origin="ha-node-1" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="hatui-lab"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-last-lrm-refresh" name="last-lrm-refresh" value="1798636477"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1"/>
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
        <meta_attributes id="batch-meta_attributes">
          <nvpair id="batch-meta_attributes-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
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
        <meta_attributes id="slow-meta_attributes">
          <nvpair id="slow-meta_attributes-migration-threshold" name="migration-threshold" value="5"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="web-with-store" rsc="web" with-rsc="store-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="store-then-web" first="store-clone" first-action="promote" then="web" then-action="start" kind="Mandatory"/>
      <rsc_location id="hatui-move-slow" rsc="slow">
        <rule id="hatui-move-slow-rule" score="INFINITY" boolean-op="and">
          <expression id="hatui-move-slow-node" attribute="#uname" operation="eq" value="ha-node-2"/>
          <date_expression id="hatui-move-slow-until" operation="lt" end="2026-12-30 14:15:10Z"/>
        </rule>
      </rsc_location>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="10"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-master-store" name="master-store" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:0:7:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:7;10:0:7:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798636446" exec-time="7" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
          </lrm_resource>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:7:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;14:7:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="63" rc-code="0" op-status="0" interval="0" last-rc-change="1798636465" exec-time="0" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="22:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;22:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="28" rc-code="0" op-status="0" interval="60000" last-rc-change="1798636447" exec-time="674" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;16:3:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="59" rc-code="0" op-status="0" interval="0" last-rc-change="1798636460" exec-time="21" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-fs_monitor_10000" operation_key="web-fs_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;11:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="48" rc-code="0" op-status="0" interval="10000" last-rc-change="1798636449" exec-time="71" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="19:3:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;19:3:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="57" rc-code="0" op-status="0" interval="0" last-rc-change="1798636460" exec-time="164" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="web-ip_monitor_5000" operation_key="web-ip_monitor_5000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;13:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="50" rc-code="0" op-status="0" interval="5000" last-rc-change="1798636449" exec-time="179" queue-time="0" op-digest="97fced2ad54ecfcdff370d8ebde59c07"/>
          </lrm_resource>
          <lrm_resource id="web-app" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-app_last_0" operation_key="web-app_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="22:3:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;22:3:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="54" rc-code="0" op-status="0" interval="0" last-rc-change="1798636460" exec-time="53" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-app_monitor_3000" operation_key="web-app_monitor_3000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;15:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="52" rc-code="0" op-status="0" interval="3000" last-rc-change="1798636449" exec-time="44" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="store" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="store_last_0" operation_key="store_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="28:9:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;28:9:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="69" rc-code="0" op-status="0" interval="0" last-rc-change="1798636468" exec-time="68" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="store_monitor_4000" operation_key="store_monitor_4000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="27:10:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;27:10:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="71" rc-code="0" op-status="0" interval="4000" last-rc-change="1798636468" exec-time="35" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="40:9:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;40:9:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="68" rc-code="0" op-status="0" interval="0" last-rc-change="1798636468" exec-time="42" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="41:9:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;41:9:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="70" rc-code="0" op-status="0" interval="10000" last-rc-change="1798636468" exec-time="36" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="batch" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="batch_last_0" operation_key="batch_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:0:7:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:7;17:0:7:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="37" rc-code="7" op-status="0" interval="0" last-rc-change="1798636448" exec-time="69" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="slow" type="Delay" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="48:17:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;48:17:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="77" rc-code="0" op-status="0" interval="0" last-rc-change="1798636514" exec-time="2077" queue-time="0" op-digest="f134f1a19cb1ef8e0cbab4e25fbbe566"/>
            <lrm_rsc_op id="slow_monitor_10000" operation_key="slow_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="49:17:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;49:17:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-2" call-id="78" rc-code="0" op-status="0" interval="10000" last-rc-change="1798636516" exec-time="116" queue-time="0" op-digest="7249f014d25c6e40c13523cbfd6159b3"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="19:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;19:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1798636447" exec-time="476" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="20:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;20:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="19" rc-code="0" op-status="0" interval="60000" last-rc-change="1798636447" exec-time="708" queue-time="0" op-digest="8d0220666376db934a4a7cd7ed71720b" op-secure-params="  passwd  " op-secure-digest="a5095b6129aa27badb9cf20f268e18e2"/>
          </lrm_resource>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:7:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;15:7:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="59" rc-code="0" op-status="0" interval="0" last-rc-change="1798636465" exec-time="126" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:8:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;13:8:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="60" rc-code="0" op-status="0" interval="60000" last-rc-change="1798636465" exec-time="104" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:5:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;12:5:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="53" rc-code="0" op-status="0" interval="0" last-rc-change="1798636461" exec-time="20" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-fs_monitor_10000" operation_key="web-fs_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:5:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;13:5:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="54" rc-code="0" op-status="0" interval="10000" last-rc-change="1798636461" exec-time="25" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;11:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="82" rc-code="0" op-status="0" interval="0" last-rc-change="1798636480" exec-time="260" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="web-ip_monitor_5000" operation_key="web-ip_monitor_5000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;6:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="83" rc-code="0" op-status="0" interval="5000" last-rc-change="1798636481" exec-time="181" queue-time="1" op-digest="97fced2ad54ecfcdff370d8ebde59c07"/>
          </lrm_resource>
          <lrm_resource id="web-app" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-app_last_0" operation_key="web-app_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="20:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;20:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="84" rc-code="0" op-status="0" interval="0" last-rc-change="1798636481" exec-time="79" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-app_monitor_3000" operation_key="web-app_monitor_3000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;7:15:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="85" rc-code="0" op-status="0" interval="3000" last-rc-change="1798636481" exec-time="40" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="store" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="store_last_0" operation_key="store_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="26:4:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;26:4:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="51" rc-code="0" op-status="0" interval="0" last-rc-change="1798636461" exec-time="84" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="store_monitor_3000" operation_key="store_monitor_3000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="28:5:8:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:8;28:5:8:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="52" rc-code="8" op-status="0" interval="3000" last-rc-change="1798636461" exec-time="32" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="39:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;39:0:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="35" rc-code="0" op-status="0" interval="0" last-rc-change="1798636448" exec-time="123" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="40:1:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;40:1:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="37" rc-code="0" op-status="0" interval="10000" last-rc-change="1798636448" exec-time="121" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="batch" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="batch_last_0" operation_key="batch_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="48:11:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;48:11:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="62" rc-code="0" op-status="0" interval="0" last-rc-change="1798636470" exec-time="42" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="batch_monitor_3000" operation_key="batch_monitor_3000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="45:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;45:2:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="47" rc-code="0" op-status="0" interval="3000" last-rc-change="1798636449" exec-time="91" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="slow" type="Delay" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="47:17:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;47:17:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="87" rc-code="0" op-status="0" interval="0" last-rc-change="1798636512" exec-time="2071" queue-time="0" op-digest="f134f1a19cb1ef8e0cbab4e25fbbe566"/>
            <lrm_rsc_op id="slow_last_failure_0" operation_key="slow_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:13:7:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;10:13:7:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="76" rc-code="0" op-status="0" interval="0" last-rc-change="1798636477" exec-time="73" queue-time="0" op-digest="f134f1a19cb1ef8e0cbab4e25fbbe566"/>
            <lrm_rsc_op id="slow_monitor_10000" operation_key="slow_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="48:14:0:921818ec-f933-4855-a9b9-57a7a3f56492" transition-magic="0:0;48:14:0:921818ec-f933-4855-a9b9-57a7a3f56492" exit-reason="" on_node="ha-node-1" call-id="77" rc-code="0" op-status="0" interval="10000" last-rc-change="1798636477" exec-time="82" queue-time="0" op-digest="7249f014d25c6e40c13523cbfd6159b3"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-master-store" name="master-store" value="10"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
