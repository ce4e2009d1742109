<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="13" num_updates="0" admin_epoch="0" cib-last-written="Mon Jan  4 15:39:46 2027" update-origin="ha-node-1" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="2">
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
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="vip-instance_attributes">
          <nvpair name="ip" value="10.77.0.100" id="vip-instance_attributes-ip"/>
          <nvpair name="cidr_netmask" value="24" id="vip-instance_attributes-cidr_netmask"/>
        </instance_attributes>
        <operations>
          <op name="monitor" interval="10s" timeout="40s" id="vip-monitor-10s"/>
        </operations>
      </primitive>
      <primitive id="fence-ha-node-1" class="stonith" type="fence_vbox">
        <instance_attributes id="fence-ha-node-1-instance_attributes">
          <nvpair id="fence-ha-node-1-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
          <nvpair id="fence-ha-node-1-instance_attributes-ip" name="ip" value="10.77.0.1"/>
          <nvpair id="fence-ha-node-1-instance_attributes-login_timeout" name="login_timeout" value="20"/>
          <nvpair id="fence-ha-node-1-instance_attributes-password_script" name="password_script" value="cat /etc/hatui/fence-ha-node-1.password"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-ha-node-1-instance_attributes-plug" name="plug" value="6f1c52e0-7d3a-4b8e-9c41-000000000101"/>
          <nvpair id="fence-ha-node-1-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
          <nvpair id="fence-ha-node-1-instance_attributes-username" name="username" value="vbox"/>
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
      <primitive id="fence-ha-node-2" class="stonith" type="fence_vbox">
        <instance_attributes id="fence-ha-node-2-instance_attributes">
          <nvpair id="fence-ha-node-2-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
          <nvpair id="fence-ha-node-2-instance_attributes-ip" name="ip" value="10.77.0.1"/>
          <nvpair id="fence-ha-node-2-instance_attributes-login_timeout" name="login_timeout" value="20"/>
          <nvpair id="fence-ha-node-2-instance_attributes-password_script" name="password_script" value="cat /etc/hatui/fence-ha-node-2.password"/>
          <nvpair id="fence-ha-node-2-instance_attributes-plug" name="plug" value="6f1c52e0-7d3a-4b8e-9c41-000000000102"/>
          <nvpair id="fence-ha-node-2-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
          <nvpair id="fence-ha-node-2-instance_attributes-username" name="username" value="vbox"/>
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
    <node_state id="1" uname="ha-node-1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:5:0:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:0;3:5:0:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-1" call-id="20" rc-code="0" op-status="0" interval="0" last-rc-change="1799077169" exec-time="333" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:5:0:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:0;4:5:0:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-1" call-id="21" rc-code="0" op-status="0" interval="10000" last-rc-change="1799077169" exec-time="167" queue-time="1" op-digest="8ee40fb50c9bd4bdfdd9cbaddf196889"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-1" type="fence_vbox" class="stonith">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:7:7:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:7;2:7:7:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-1" call-id="28" rc-code="7" op-status="0" interval="0" last-rc-change="1799077180" exec-time="0" queue-time="0" op-digest="41a94f9e1b5337de5720c4acddcb3f97" op-secure-params="  password passwd  " op-secure-digest="41a94f9e1b5337de5720c4acddcb3f97"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" type="fence_vbox" class="stonith">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:0;10:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-1" call-id="30" rc-code="0" op-status="0" interval="0" last-rc-change="1799077180" exec-time="1187" queue-time="0" op-digest="1b30cc5eab3bc34f963b8a87820ee750" op-secure-params="  password passwd  " op-secure-digest="1b30cc5eab3bc34f963b8a87820ee750"/>
            <lrm_rsc_op id="fence-ha-node-2_monitor_120000" operation_key="fence-ha-node-2_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:0;11:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-1" call-id="31" rc-code="0" op-status="0" interval="120000" last-rc-change="1799077181" exec-time="920" queue-time="0" op-digest="2b3eed942a65de987bbd324b4952d169" op-secure-params="  password passwd  " op-secure-digest="2b3eed942a65de987bbd324b4952d169"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha-node-2" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="2:5:7:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:7;2:5:7:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-2" call-id="19" rc-code="7" op-status="0" interval="0" last-rc-change="1799077168" exec-time="241" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-1" type="fence_vbox" class="stonith">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:0;8:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-2" call-id="28" rc-code="0" op-status="0" interval="0" last-rc-change="1799077180" exec-time="1183" queue-time="0" op-digest="41a94f9e1b5337de5720c4acddcb3f97" op-secure-params="  password passwd  " op-secure-digest="41a94f9e1b5337de5720c4acddcb3f97"/>
            <lrm_rsc_op id="fence-ha-node-1_monitor_120000" operation_key="fence-ha-node-1_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:0;9:7:0:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-2" call-id="29" rc-code="0" op-status="0" interval="120000" last-rc-change="1799077181" exec-time="910" queue-time="0" op-digest="ab6a0d299774ef77d3174d91eb3d2bba" op-secure-params="  password passwd  " op-secure-digest="ab6a0d299774ef77d3174d91eb3d2bba"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" type="fence_vbox" class="stonith">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:7:7:71f30328-855f-42eb-a2a0-bea17ff201a2" transition-magic="0:7;5:7:7:71f30328-855f-42eb-a2a0-bea17ff201a2" exit-reason="" on_node="ha-node-2" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1799077180" exec-time="0" queue-time="0" op-digest="1b30cc5eab3bc34f963b8a87820ee750" op-secure-params="  password passwd  " op-secure-digest="1b30cc5eab3bc34f963b8a87820ee750"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
