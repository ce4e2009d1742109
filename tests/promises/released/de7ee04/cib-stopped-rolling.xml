<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="14" num_updates="0" admin_epoch="0" cib-last-written="Tue Jan  5 17:38:54 2027" update-origin="ha-node-2" update-client="root" update-user="root" have-quorum="1" dc-uuid="2">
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
        <nvpair id="hatui-run-664561387fb9f-1799170719217379" name="hatui-run" value="version=1 kind=rolling id=664561387fb9f-1799170719217379 by=uid_0@vm since=1799170719 nodes=ha-node-1 state=stopped"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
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
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance_attributes">
            <nvpair name="ip" value="10.77.0.100" id="vip-instance_attributes-ip"/>
            <nvpair name="cidr_netmask" value="24" id="vip-instance_attributes-cidr_netmask"/>
            <nvpair name="nic" value="mgmt" id="vip-instance_attributes-nic"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="10s" timeout="60s" id="vip-monitor-10s"/>
          </operations>
        </primitive>
        <primitive id="app" class="ocf" provider="heartbeat" type="Delay">
          <instance_attributes id="app-instance_attributes">
            <nvpair name="startdelay" value="0" id="app-instance_attributes-startdelay"/>
            <nvpair name="mondelay" value="0" id="app-instance_attributes-mondelay"/>
            <nvpair name="stopdelay" value="8" id="app-instance_attributes-stopdelay"/>
          </instance_attributes>
          <operations>
            <op name="monitor" interval="20s" timeout="40s" id="app-monitor-20s"/>
            <op name="stop" timeout="60s" interval="0s" id="app-stop-0s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="100" id="rsc-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="1799170692" crmd="1799170692" crm-debug-origin="post_cache_update" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-1" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="6:9:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;6:9:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="24" rc-code="0" op-status="0" interval="0" last-rc-change="1799170732" exec-time="89" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="7:9:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;7:9:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="25" rc-code="0" op-status="0" interval="60000" last-rc-change="1799170732" exec-time="125" queue-time="0" op-digest="8d0220666376db934a4a7cd7ed71720b" op-secure-params="  passwd  " op-secure-digest="a5095b6129aa27badb9cf20f268e18e2"/>
          </lrm_resource>
          <lrm_resource id="fence-2" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="7:3:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;7:3:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1799170697" exec-time="314" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="8:3:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;8:3:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="11" rc-code="0" op-status="0" interval="60000" last-rc-change="1799170697" exec-time="262" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="10:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;10:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1799170715" exec-time="364" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="11:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;11:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="21" rc-code="0" op-status="0" interval="10000" last-rc-change="1799170715" exec-time="373" queue-time="0" op-digest="2067807067983e4def5a336b6768eb4c"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="heartbeat" type="Delay">
            <lrm_rsc_op id="app_last_0" operation_key="app_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="13:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;13:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="22" rc-code="0" op-status="0" interval="0" last-rc-change="1799170715" exec-time="166" queue-time="0" op-digest="9f1555d07e3d0b2f3b905229b798ab0b"/>
            <lrm_rsc_op id="app_monitor_20000" operation_key="app_monitor_20000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="14:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;14:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="23" rc-code="0" op-status="0" interval="20000" last-rc-change="1799170715" exec-time="147" queue-time="0" op-digest="331a3af7f611269718ee34898b9dfafc"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" in_ccm="0" crmd="0" expected="down" crm-debug-origin="post_cache_update" join="down">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-1" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="5:9:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;5:9:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1799170732" exec-time="0" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="6:3:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;6:3:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="11" rc-code="0" op-status="0" interval="60000" last-rc-change="1799170697" exec-time="432" queue-time="0" op-digest="8d0220666376db934a4a7cd7ed71720b" op-secure-params="  passwd  " op-secure-digest="a5095b6129aa27badb9cf20f268e18e2"/>
          </lrm_resource>
          <lrm_resource id="fence-2" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="2:3:7:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:7;2:3:7:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1799170697" exec-time="0" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="9:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;9:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1799170714" exec-time="300" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="12:4:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;12:4:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="21" rc-code="0" op-status="0" interval="10000" last-rc-change="1799170702" exec-time="363" queue-time="0" op-digest="2067807067983e4def5a336b6768eb4c"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="heartbeat" type="Delay">
            <lrm_rsc_op id="app_last_0" operation_key="app_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="12:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;12:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="25" rc-code="0" op-status="0" interval="0" last-rc-change="1799170706" exec-time="8064" queue-time="0" op-digest="9f1555d07e3d0b2f3b905229b798ab0b"/>
            <lrm_rsc_op id="app_monitor_20000" operation_key="app_monitor_20000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="14:4:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;14:4:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="23" rc-code="0" op-status="0" interval="20000" last-rc-change="1799170703" exec-time="116" queue-time="1" op-digest="331a3af7f611269718ee34898b9dfafc"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
