<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="26" num_updates="0" admin_epoch="0" cib-last-written="Tue Jan  5 17:40:18 2027" update-origin="ha-node-2" update-client="root" update-user="root" have-quorum="1" dc-uuid="2">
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
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-hatui-failed-fence-ha-node-1" name="hatui-failed-fence-ha-node-1" value="status:10.77.0.1/109"/>
        </instance_attributes>
      </node>
      <node id="2" uname="ha-node-2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-hatui-refuted-fence-ha-node-2" name="hatui-refuted-fence-ha-node-2" value="off-while-running:10.77.0.1/103"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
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
      <primitive id="fence-ha-node-1" class="stonith" type="fence_pve">
        <instance_attributes id="fence-ha-node-1-instance_attributes">
          <nvpair id="fence-ha-node-1-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
          <nvpair id="fence-ha-node-1-instance_attributes-ip" name="ip" value="10.77.0.1"/>
          <nvpair id="fence-ha-node-1-instance_attributes-password_script" name="password_script" value="cat /etc/hatui/fence-ha-node-1.password"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_off_timeout" name="pcmk_off_timeout" value="120"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="120"/>
          <nvpair id="fence-ha-node-1-instance_attributes-plug" name="plug" value="109"/>
          <nvpair id="fence-ha-node-1-instance_attributes-power_timeout" name="power_timeout" value="35"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pve_node_auto" name="pve_node_auto" value="1"/>
          <nvpair id="fence-ha-node-1-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
          <nvpair id="fence-ha-node-1-instance_attributes-ssl_insecure" name="ssl_insecure" value="1"/>
          <nvpair id="fence-ha-node-1-instance_attributes-username" name="username" value="root@pam"/>
          <nvpair id="fence-ha-node-1-instance_attributes-vmtype" name="vmtype" value="qemu"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-1"/>
        </instance_attributes>
        <meta_attributes id="fence-ha-node-1.failover">
          <nvpair id="fence-ha-node-1.failover-failure-timeout" name="failure-timeout" value="900s"/>
        </meta_attributes>
        <operations>
          <op id="fence-ha-node-1-start-0" name="start" interval="0" timeout="120s"/>
          <op id="fence-ha-node-1-monitor-120s" name="monitor" interval="120s" timeout="120s"/>
        </operations>
      </primitive>
      <primitive id="fence-ha-node-2" class="stonith" type="fence_pve">
        <instance_attributes id="fence-ha-node-2-instance_attributes">
          <nvpair id="fence-ha-node-2-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
          <nvpair id="fence-ha-node-2-instance_attributes-ip" name="ip" value="10.77.0.1"/>
          <nvpair id="fence-ha-node-2-instance_attributes-password_script" name="password_script" value="cat /etc/hatui/fence-ha-node-2.password"/>
          <nvpair id="fence-ha-node-2-instance_attributes-pcmk_off_timeout" name="pcmk_off_timeout" value="120"/>
          <nvpair id="fence-ha-node-2-instance_attributes-pcmk_reboot_timeout" name="pcmk_reboot_timeout" value="120"/>
          <nvpair id="fence-ha-node-2-instance_attributes-plug" name="plug" value="103"/>
          <nvpair id="fence-ha-node-2-instance_attributes-power_timeout" name="power_timeout" value="35"/>
          <nvpair id="fence-ha-node-2-instance_attributes-pve_node_auto" name="pve_node_auto" value="1"/>
          <nvpair id="fence-ha-node-2-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
          <nvpair id="fence-ha-node-2-instance_attributes-ssl_insecure" name="ssl_insecure" value="1"/>
          <nvpair id="fence-ha-node-2-instance_attributes-username" name="username" value="root@pam"/>
          <nvpair id="fence-ha-node-2-instance_attributes-vmtype" name="vmtype" value="qemu"/>
          <nvpair id="fence-ha-node-2-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-2"/>
        </instance_attributes>
        <meta_attributes id="fence-ha-node-2.failover">
          <nvpair id="fence-ha-node-2.failover-failure-timeout" name="failure-timeout" value="900s"/>
        </meta_attributes>
        <operations>
          <op id="fence-ha-node-2-start-0" name="start" interval="0" timeout="120s"/>
          <op id="fence-ha-node-2-monitor-120s" name="monitor" interval="120s" timeout="120s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="fence-ha-node-1-elsewhere" rsc="fence-ha-node-1" node="ha-node-1" score="-INFINITY"/>
      <rsc_location id="fence-ha-node-2-elsewhere" rsc="fence-ha-node-2" node="ha-node-2" score="-INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options">
        <nvpair name="resource-stickiness" value="100" id="rsc-options-resource-stickiness"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="1799170692" crmd="1799170692" crm-debug-origin="controld_update_resource_history" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="app" type="Delay" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="app_last_0" operation_key="app_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="10:15:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;10:15:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1799170762" exec-time="8053" queue-time="0" op-digest="9f1555d07e3d0b2f3b905229b798ab0b"/>
            <lrm_rsc_op id="app_monitor_20000" operation_key="app_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="14:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;14:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="23" rc-code="0" op-status="0" interval="20000" last-rc-change="1799170715" exec-time="147" queue-time="0" op-digest="331a3af7f611269718ee34898b9dfafc"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="9:15:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;9:15:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="29" rc-code="0" op-status="0" interval="0" last-rc-change="1799170770" exec-time="252" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="11:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;11:5:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="21" rc-code="0" op-status="0" interval="10000" last-rc-change="1799170715" exec-time="373" queue-time="0" op-digest="2067807067983e4def5a336b6768eb4c"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-1" class="stonith" type="fence_pve">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="4:25:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;4:25:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="48" rc-code="0" op-status="0" interval="0" last-rc-change="1799170804" exec-time="1377" queue-time="0" op-digest="279aad15b8769c9cd85c070b0f665ebe" op-secure-params="  password passwd  " op-secure-digest="279aad15b8769c9cd85c070b0f665ebe"/>
            <lrm_rsc_op id="fence-ha-node-1_monitor_120000" operation_key="fence-ha-node-1_monitor_120000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="1:25:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;1:25:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="49" rc-code="0" op-status="0" interval="120000" last-rc-change="1799170806" exec-time="1383" queue-time="0" op-digest="1366cdd48ee505c5a17b55c9ec5b4add" op-secure-params="  password passwd  " op-secure-digest="1366cdd48ee505c5a17b55c9ec5b4add"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" class="stonith" type="fence_pve">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="6:22:7:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:7;6:22:7:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-2" call-id="43" rc-code="7" op-status="0" interval="0" last-rc-change="1799170793" exec-time="0" queue-time="0" op-digest="f78ccc0cfb3b431ba6d419347f3b4d29" op-secure-params="  password passwd  " op-secure-digest="f78ccc0cfb3b431ba6d419347f3b4d29"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" in_ccm="1799170752" crmd="1799170753" expected="member" crm-debug-origin="controld_update_resource_history" join="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="7:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;7:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1799170777" exec-time="461" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="8:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;8:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="19" rc-code="0" op-status="0" interval="10000" last-rc-change="1799170778" exec-time="447" queue-time="0" op-digest="2067807067983e4def5a336b6768eb4c"/>
          </lrm_resource>
          <lrm_resource id="app" class="ocf" provider="heartbeat" type="Delay">
            <lrm_rsc_op id="app_last_0" operation_key="app_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="9:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;9:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1799170778" exec-time="194" queue-time="0" op-digest="9f1555d07e3d0b2f3b905229b798ab0b"/>
            <lrm_rsc_op id="app_monitor_20000" operation_key="app_monitor_20000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="10:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;10:16:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="21" rc-code="0" op-status="0" interval="20000" last-rc-change="1799170778" exec-time="199" queue-time="0" op-digest="331a3af7f611269718ee34898b9dfafc"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-1" class="stonith" type="fence_pve">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="3:22:7:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:7;3:22:7:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="31" rc-code="7" op-status="0" interval="0" last-rc-change="1799170793" exec-time="0" queue-time="0" op-digest="95329b37343f1f16d9222ed299b772ae" op-secure-params="  password passwd  " op-secure-digest="95329b37343f1f16d9222ed299b772ae"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" class="stonith" type="fence_pve">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="5:24:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;5:24:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1799170803" exec-time="875" queue-time="0" op-digest="a3cc5ab791d607af5e3d9f37aff69409" op-secure-params="  password passwd  " op-secure-digest="a3cc5ab791d607af5e3d9f37aff69409"/>
            <lrm_rsc_op id="fence-ha-node-2_monitor_120000" operation_key="fence-ha-node-2_monitor_120000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="16:25:0:8be38868-02a3-46d8-98f1-4ad82024940a" transition-magic="0:0;16:25:0:8be38868-02a3-46d8-98f1-4ad82024940a" exit-reason="" on_node="ha-node-1" call-id="38" rc-code="0" op-status="0" interval="120000" last-rc-change="1799170804" exec-time="1310" queue-time="0" op-digest="adc11b40d2ce54fdbcf90639f9a63de4" op-secure-params="  password passwd  " op-secure-digest="adc11b40d2ce54fdbcf90639f9a63de4"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.0"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
