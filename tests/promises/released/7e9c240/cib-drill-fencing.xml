<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="13" num_updates="0" admin_epoch="0" cib-last-written="Sun Jan 10 09:30:57 2027" update-origin="ha-node-2" update-client="root" update-user="root" have-quorum="1" dc-uuid="2">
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
        <nvpair id="hatui-run-664b3d80b999f-1799573449499194" name="hatui-run" value="version=1 kind=drill id=664b3d80b999f-1799573449499194 by=uid_0@vm since=1799573449 nodes=ha-node-2 state=running turn=1799573457 expects=fencing fails=pgsqld"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-master-pgsqld" name="master-pgsqld" value="1001"/>
        </instance_attributes>
      </node>
      <node id="2" uname="ha-node-2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-master-pgsqld" name="master-pgsqld" value="1000"/>
        </instance_attributes>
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
      <clone id="pgsqld-clone">
        <meta_attributes id="pgsqld-clone-meta_attributes">
          <nvpair id="pgsqld-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="pgsqld-clone-meta_attributes-promoted-max" name="promoted-max" value="1"/>
          <nvpair id="pgsqld-clone-meta_attributes-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms">
          <instance_attributes id="pgsqld-instance_attributes">
            <nvpair id="pgsqld-instance_attributes-bindir" name="bindir" value="/usr/lib/postgresql/17/bin"/>
            <nvpair id="pgsqld-instance_attributes-pgdata" name="pgdata" value="/etc/lab-postgresql"/>
            <nvpair id="pgsqld-instance_attributes-datadir" name="datadir" value="/var/lib/postgresql/lab"/>
            <nvpair id="pgsqld-instance_attributes-pghost" name="pghost" value="/tmp"/>
          </instance_attributes>
          <operations>
            <op id="pgsqld-start" name="start" interval="0" timeout="60s"/>
            <op id="pgsqld-stop" name="stop" interval="0" timeout="60s"/>
            <op id="pgsqld-promote" name="promote" interval="0" timeout="30s"/>
            <op id="pgsqld-demote" name="demote" interval="0" timeout="120s"/>
            <op id="pgsqld-notify" name="notify" interval="0" timeout="60s"/>
            <op id="pgsqld-monitor-promoted" name="monitor" interval="5s" timeout="20s" role="Promoted"/>
            <op id="pgsqld-monitor-unpromoted" name="monitor" interval="6s" timeout="20s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="db-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="db-ip-instance_attributes">
          <nvpair id="db-ip-instance_attributes-ip" name="ip" value="10.77.0.100"/>
          <nvpair id="db-ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          <nvpair id="db-ip-instance_attributes-nic" name="nic" value="mgmt"/>
        </instance_attributes>
        <operations>
          <op id="db-ip-monitor-5s" name="monitor" interval="5s" timeout="20s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="db-ip-with-pgsqld" rsc="db-ip" with-rsc="pgsqld-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="promote-then-db-ip" first="pgsqld-clone" first-action="promote" then="db-ip" then-action="start" kind="Mandatory" symmetrical="false"/>
      <rsc_order id="demote-then-db-ip" first="pgsqld-clone" first-action="demote" then="db-ip" then-action="stop" kind="Mandatory" symmetrical="false"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-options-meta_attributes">
        <nvpair id="rsc-options-meta_attributes-resource-stickiness" name="resource-stickiness" value="10"/>
        <nvpair id="rsc-options-meta_attributes-migration-threshold" name="migration-threshold" value="5"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="1799573317" crmd="1799573317" crm-debug-origin="controld_update_resource_history" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.20.0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-1" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="5:3:7:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:7;5:3:7:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1799573327" exec-time="7" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
          </lrm_resource>
          <lrm_resource id="fence-2" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="11:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;11:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-2" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1799573327" exec-time="299" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="12:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;12:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-2" call-id="15" rc-code="0" op-status="0" interval="60000" last-rc-change="1799573328" exec-time="418" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms">
            <lrm_rsc_op id="pgsqld_last_0" operation_key="pgsqld_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="16:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;16:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-2" call-id="21" rc-code="0" op-status="0" interval="0" last-rc-change="1799573330" exec-time="1928" queue-time="0" op-digest="f2e2114fa9f9551784cc72d1fca6296b" op-force-restart="  recovery_template datadir pgdata  " op-restart-digest="6ddae1d960926ef220fda42f95d412d3"/>
            <lrm_rsc_op id="pgsqld_monitor_6000" operation_key="pgsqld_monitor_6000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="17:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;17:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-2" call-id="25" rc-code="0" op-status="0" interval="6000" last-rc-change="1799573338" exec-time="944" queue-time="0" op-digest="de02a11aa81ab8c18c6ad6855f7ec4bd"/>
          </lrm_resource>
          <lrm_resource id="db-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="db-ip_last_0" operation_key="db-ip_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="8:3:7:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:7;8:3:7:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-2" call-id="20" rc-code="7" op-status="0" interval="0" last-rc-change="1799573328" exec-time="664" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" in_ccm="1799573319" crmd="1799573319" crm-debug-origin="controld_update_resource_history" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-1" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="9:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;9:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1799573327" exec-time="402" queue-time="0" op-digest="619ddfc1f356af176cc4db9517e43de0" op-secure-params="  passwd  " op-secure-digest="faed452cea040d1f63bb670321103add"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="10:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;10:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="15" rc-code="0" op-status="0" interval="60000" last-rc-change="1799573328" exec-time="394" queue-time="0" op-digest="8d0220666376db934a4a7cd7ed71720b" op-secure-params="  passwd  " op-secure-digest="a5095b6129aa27badb9cf20f268e18e2"/>
          </lrm_resource>
          <lrm_resource id="fence-2" class="stonith" type="fence_hatuilab">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_monitor_0" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="2:3:7:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:7;2:3:7:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1799573327" exec-time="0" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
          </lrm_resource>
          <lrm_resource id="pgsqld" class="ocf" provider="heartbeat" type="pgsqlms">
            <lrm_rsc_op id="pgsqld_last_0" operation_key="pgsqld_promote_0" operation="promote" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="14:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;14:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="24" rc-code="0" op-status="0" interval="0" last-rc-change="1799573335" exec-time="1910" queue-time="0" op-digest="f2e2114fa9f9551784cc72d1fca6296b" op-force-restart="  recovery_template datadir pgdata  " op-restart-digest="6ddae1d960926ef220fda42f95d412d3"/>
            <lrm_rsc_op id="pgsqld_monitor_5000" operation_key="pgsqld_monitor_5000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="15:3:8:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:8;15:3:8:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="26" rc-code="8" op-status="0" interval="5000" last-rc-change="1799573341" exec-time="2517" queue-time="0" op-digest="de02a11aa81ab8c18c6ad6855f7ec4bd"/>
          </lrm_resource>
          <lrm_resource id="db-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="db-ip_last_0" operation_key="db-ip_start_0" operation="start" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="42:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;42:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="27" rc-code="0" op-status="0" interval="0" last-rc-change="1799573338" exec-time="917" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="db-ip_monitor_5000" operation_key="db-ip_monitor_5000" operation="monitor" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="43:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" transition-magic="0:0;43:3:0:550ba9d8-dc69-4810-9d47-47a1d5d37902" exit-reason="" on_node="ha-node-1" call-id="28" rc-code="0" op-status="0" interval="5000" last-rc-change="1799573339" exec-time="642" queue-time="0" op-digest="97fced2ad54ecfcdff370d8ebde59c07"/>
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
