<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="20" num_updates="0" admin_epoch="0" cib-last-written="Mon Jan  4 15:40:59 2027" update-origin="ha-node-2" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="2">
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
      <node id="1" uname="ha-node-1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-hatui-verified-fence-ha-node-1" name="hatui-verified-fence-ha-node-1" value="10.77.0.1/101"/>
        </instance_attributes>
      </node>
      <node id="2" uname="ha-node-2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-hatui-verified-fence-ha-node-2" name="hatui-verified-fence-ha-node-2" value="10.77.0.1/102"/>
        </instance_attributes>
      </node>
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
      <primitive id="fence-ha-node-1" class="stonith" type="fence_pve">
        <instance_attributes id="fence-ha-node-1-instance_attributes">
          <nvpair id="fence-ha-node-1-instance_attributes-ip" name="ip" value="10.77.0.1"/>
          <nvpair id="fence-ha-node-1-instance_attributes-password_script" name="password_script" value="cat /etc/hatui/fence-ha-node-1.password"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-ha-node-1-instance_attributes-plug" name="plug" value="101"/>
          <nvpair id="fence-ha-node-1-instance_attributes-pve_node_auto" name="pve_node_auto" value="1"/>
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
          <nvpair id="fence-ha-node-2-instance_attributes-ip" name="ip" value="10.77.0.1"/>
          <nvpair id="fence-ha-node-2-instance_attributes-password_script" name="password_script" value="cat /etc/hatui/fence-ha-node-2.password"/>
          <nvpair id="fence-ha-node-2-instance_attributes-plug" name="plug" value="102"/>
          <nvpair id="fence-ha-node-2-instance_attributes-pve_node_auto" name="pve_node_auto" value="1"/>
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
    <node_state id="1" uname="ha-node-1" in_ccm="true" crmd="online" crm-debug-origin="do_update_resource" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:2:7:a72bac47-f88d-478d-8999-541d7dd9b6d8" transition-magic="0:7;3:2:7:a72bac47-f88d-478d-8999-541d7dd9b6d8" exit-reason="" on_node="ha-node-1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1799077251" exec-time="170" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-1" type="fence_pve" class="stonith">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:2:7:a72bac47-f88d-478d-8999-541d7dd9b6d8" transition-magic="0:7;4:2:7:a72bac47-f88d-478d-8999-541d7dd9b6d8" exit-reason="" on_node="ha-node-1" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1799077251" exec-time="8" queue-time="0" op-digest="43e78b8464a3f1fcf343dcf27a1fc09f" op-secure-params="  password passwd  " op-secure-digest="43e78b8464a3f1fcf343dcf27a1fc09f"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" type="fence_pve" class="stonith">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:2:0:a72bac47-f88d-478d-8999-541d7dd9b6d8" transition-magic="0:0;10:2:0:a72bac47-f88d-478d-8999-541d7dd9b6d8" exit-reason="" on_node="ha-node-1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1799077252" exec-time="755" queue-time="0" op-digest="ac9ea583c5a5ef3af0f892b6b8ab9345" op-secure-params="  password passwd  " op-secure-digest="ac9ea583c5a5ef3af0f892b6b8ab9345"/>
            <lrm_rsc_op id="fence-ha-node-2_monitor_120000" operation_key="fence-ha-node-2_monitor_120000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:2:0:a72bac47-f88d-478d-8999-541d7dd9b6d8" transition-magic="0:0;11:2:0:a72bac47-f88d-478d-8999-541d7dd9b6d8" exit-reason="" on_node="ha-node-1" call-id="15" rc-code="0" op-status="0" interval="120000" last-rc-change="1799077252" exec-time="1024" queue-time="0" op-digest="a00284ee0dfbc3a3928308f32647853a" op-secure-params="  password passwd  " op-secure-digest="a00284ee0dfbc3a3928308f32647853a"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="ha-node-2" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-ha-node-1" type="fence_pve" class="stonith">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="5:2:0:95d2b62a-83bd-486c-b97e-e992682f52f3" transition-magic="0:0;5:2:0:95d2b62a-83bd-486c-b97e-e992682f52f3" exit-reason="" on_node="ha-node-2" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1799077216" exec-time="680" queue-time="0" op-digest="43e78b8464a3f1fcf343dcf27a1fc09f" op-secure-params="  password passwd  " op-secure-digest="43e78b8464a3f1fcf343dcf27a1fc09f"/>
            <lrm_rsc_op id="fence-ha-node-1_monitor_120000" operation_key="fence-ha-node-1_monitor_120000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="6:2:0:95d2b62a-83bd-486c-b97e-e992682f52f3" transition-magic="0:0;6:2:0:95d2b62a-83bd-486c-b97e-e992682f52f3" exit-reason="" on_node="ha-node-2" call-id="15" rc-code="0" op-status="0" interval="120000" last-rc-change="1799077217" exec-time="780" queue-time="0" op-digest="4ca9eb9664bb77c027fe762a25d89cb4" op-secure-params="  password passwd  " op-secure-digest="4ca9eb9664bb77c027fe762a25d89cb4"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" type="fence_pve" class="stonith">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="5:1:7:95d2b62a-83bd-486c-b97e-e992682f52f3" transition-magic="0:7;5:1:7:95d2b62a-83bd-486c-b97e-e992682f52f3" exit-reason="" on_node="ha-node-2" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1799077216" exec-time="0" queue-time="0" op-digest="ac9ea583c5a5ef3af0f892b6b8ab9345" op-secure-params="  password passwd  " op-secure-digest="ac9ea583c5a5ef3af0f892b6b8ab9345"/>
          </lrm_resource>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="5:4:0:95d2b62a-83bd-486c-b97e-e992682f52f3" transition-magic="0:0;5:4:0:95d2b62a-83bd-486c-b97e-e992682f52f3" exit-reason="" on_node="ha-node-2" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1799077225" exec-time="131" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="6:4:0:95d2b62a-83bd-486c-b97e-e992682f52f3" transition-magic="0:0;6:4:0:95d2b62a-83bd-486c-b97e-e992682f52f3" exit-reason="" on_node="ha-node-2" call-id="17" rc-code="0" op-status="0" interval="10000" last-rc-change="1799077225" exec-time="125" queue-time="0" op-digest="8ee40fb50c9bd4bdfdd9cbaddf196889"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
