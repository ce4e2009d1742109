<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="12" num_updates="81" admin_epoch="0" cib-last-written="Fri Jan  1 10:23:01 2027" update-origin="ha-node-1" update-client="cibadmin" update-user="root" have-quorum="1" dc-uuid="3">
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
      <cluster_property_set id="hatui-run">
        <nvpair id="hatui-run-663ff84e3317d-1798798961567977" name="hatui-run" value="version=1 kind=drill id=663ff84e3317d-1798798961567977 by=uid_0@vm since=1798798961 nodes=ha-node-1 state=running"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1"/>
      <node id="2" uname="ha-node-2"/>
      <node id="3" uname="ha-node-3"/>
    </nodes>
    <resources>
      <primitive id="fence-1" class="stonith" type="fence_hatuilab">
        <instance_attributes id="fence-1-instance_attributes">
          <nvpair id="fence-1-instance_attributes-plug" name="plug" value="ha-node-1"/>
          <nvpair id="fence-1-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-1"/>
          <nvpair id="fence-1-instance_attributes-passwd" name="passwd" value="lab-fence-password"/>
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
      <primitive id="fence-3" class="stonith" type="fence_hatuilab">
        <instance_attributes id="fence-3-instance_attributes">
          <nvpair id="fence-3-instance_attributes-plug" name="plug" value="ha-node-3"/>
          <nvpair id="fence-3-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-3"/>
          <nvpair id="fence-3-instance_attributes-passwd" name="passwd" value="lab-fence-password"/>
        </instance_attributes>
        <meta_attributes id="fence-3-meta_attributes">
          <nvpair id="fence-3-meta_attributes-target-role" name="target-role" value="Started"/>
        </meta_attributes>
        <operations>
          <op id="fence-3-monitor-60s" name="monitor" interval="60s" timeout="20s"/>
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
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="true" crmd="online" crm-debug-origin="do_state_transition" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-2-master-store" name="master-store" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="2:0:7:43de74f5-155b-42d1-a944-40b50688466d" transition-magic="0:7;2:0:7:43de74f5-155b-42d1-a944-40b50688466d" exit-reason="" on_node="ha-node-2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1798798934" exec-time="0" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
          </lrm_resource>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="10:1:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;10:1:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="49" rc-code="0" op-status="0" interval="0" last-rc-change="1798799002" exec-time="435" queue-time="0" op-digest="b52dc148c5c77775585c3ef3aee9da4e" op-secure-params="  passwd  " op-secure-digest="a80641a540f1d2fbc9b713f54521e3bb"/>
            <lrm_rsc_op id="fence-1_monitor_60000" operation_key="fence-1_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="9:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;9:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="51" rc-code="0" op-status="0" interval="60000" last-rc-change="1798799002" exec-time="245" queue-time="0" op-digest="b6bdc5bec3f47b537a0a8508fa69f291" op-secure-params="  passwd  " op-secure-digest="e2b8513411be4395cf45350b05842063"/>
          </lrm_resource>
          <lrm_resource id="batch" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="batch_last_0" operation_key="batch_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="19:2:7:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:7;19:2:7:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-2" call-id="39" rc-code="7" op-status="0" interval="0" last-rc-change="1798798938" exec-time="182" queue-time="1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web-app" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-app_last_0" operation_key="web-app_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="18:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;18:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="57" rc-code="0" op-status="0" interval="0" last-rc-change="1798799003" exec-time="53" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-app_monitor_3000" operation_key="web-app_monitor_3000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="19:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;19:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="58" rc-code="0" op-status="0" interval="3000" last-rc-change="1798799003" exec-time="35" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="store" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="store_last_0" operation_key="store_promote_0" operation="promote" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="31:1:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;31:1:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="50" rc-code="0" op-status="0" interval="0" last-rc-change="1798799002" exec-time="102" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="store_monitor_3000" operation_key="store_monitor_3000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="28:2:8:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:8;28:2:8:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="52" rc-code="8" op-status="0" interval="3000" last-rc-change="1798799002" exec-time="71" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="slow" type="Delay" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="20:2:7:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:7;20:2:7:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-2" call-id="44" rc-code="7" op-status="0" interval="0" last-rc-change="1798798938" exec-time="487" queue-time="0" op-digest="f134f1a19cb1ef8e0cbab4e25fbbe566"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="14:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;14:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="53" rc-code="0" op-status="0" interval="0" last-rc-change="1798799002" exec-time="54" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web-fs_monitor_10000" operation_key="web-fs_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="15:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;15:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="54" rc-code="0" op-status="0" interval="10000" last-rc-change="1798799002" exec-time="31" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="16:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;16:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="55" rc-code="0" op-status="0" interval="0" last-rc-change="1798799002" exec-time="239" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
            <lrm_rsc_op id="web-ip_monitor_5000" operation_key="web-ip_monitor_5000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="17:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;17:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-2" call-id="56" rc-code="0" op-status="0" interval="5000" last-rc-change="1798799003" exec-time="179" queue-time="0" op-digest="97fced2ad54ecfcdff370d8ebde59c07"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="57:2:0:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:0;57:2:0:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-2" call-id="45" rc-code="0" op-status="0" interval="0" last-rc-change="1798798939" exec-time="221" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="58:2:0:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:0;58:2:0:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-2" call-id="46" rc-code="0" op-status="0" interval="10000" last-rc-change="1798798939" exec-time="136" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="fence-3" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-3_last_0" operation_key="fence-3_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="13:2:7:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:7;13:2:7:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-2" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1798798938" exec-time="0" queue-time="0" op-digest="00468fbbaf88fb861b07a2bb313f10f5" op-secure-params="  passwd  " op-secure-digest="7b1a5ec9b5f1b4e15fb27424ad609778"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" crmd="online" crm-debug-origin="do_update_resource" in_ccm="true" expected="member" join="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-1-master-store" name="master-store" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="2:0:7:30f12ecd-14b1-49fc-8701-cdc5fdc59153" transition-magic="0:7;2:0:7:30f12ecd-14b1-49fc-8701-cdc5fdc59153" exit-reason="" on_node="ha-node-1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1798799010" exec-time="0" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
          </lrm_resource>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="1:0:7:30f12ecd-14b1-49fc-8701-cdc5fdc59153" transition-magic="0:7;1:0:7:30f12ecd-14b1-49fc-8701-cdc5fdc59153" exit-reason="" on_node="ha-node-1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798799010" exec-time="7" queue-time="0" op-digest="b52dc148c5c77775585c3ef3aee9da4e" op-secure-params="  passwd  " op-secure-digest="a80641a540f1d2fbc9b713f54521e3bb"/>
          </lrm_resource>
          <lrm_resource id="fence-3" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-3_last_0" operation_key="fence-3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:7;13:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1798799011" exec-time="0" queue-time="0" op-digest="00468fbbaf88fb861b07a2bb313f10f5" op-secure-params="  passwd  " op-secure-digest="7b1a5ec9b5f1b4e15fb27424ad609778"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:7;15:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1798799011" exec-time="394" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
          </lrm_resource>
          <lrm_resource id="web-app" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-app_last_0" operation_key="web-app_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:7;16:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="28" rc-code="7" op-status="0" interval="0" last-rc-change="1798799011" exec-time="96" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:7;14:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="29" rc-code="7" op-status="0" interval="0" last-rc-change="1798799011" exec-time="66" queue-time="13" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="store" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="store_last_0" operation_key="store_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="43:3:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;43:3:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="44" rc-code="0" op-status="0" interval="0" last-rc-change="1798799011" exec-time="228" queue-time="1" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="store_monitor_4000" operation_key="store_monitor_4000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="36:4:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;36:4:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="47" rc-code="0" op-status="0" interval="4000" last-rc-change="1798799011" exec-time="37" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="57:3:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;57:3:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="45" rc-code="0" op-status="0" interval="0" last-rc-change="1798799011" exec-time="61" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="58:3:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;58:3:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="46" rc-code="0" op-status="0" interval="10000" last-rc-change="1798799011" exec-time="32" queue-time="1" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="batch" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="batch_last_0" operation_key="batch_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="19:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:7;19:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="39" rc-code="7" op-status="0" interval="0" last-rc-change="1798799011" exec-time="135" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="slow" type="Delay" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="20:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:7;20:3:7:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-1" call-id="43" rc-code="7" op-status="0" interval="0" last-rc-change="1798799011" exec-time="162" queue-time="0" op-digest="f134f1a19cb1ef8e0cbab4e25fbbe566"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="3" uname="ha-node-3" in_ccm="true" crmd="online" expected="member" crm-debug-origin="do_state_transition" join="member">
      <transient_attributes id="3">
        <instance_attributes id="status-3">
          <nvpair id="status-3-.feature-set" name="#feature-set" value="3.16.1"/>
          <nvpair id="status-3-master-store" name="master-store" value="5"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="3">
        <lrm_resources>
          <lrm_resource id="fence-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-2_last_0" operation_key="fence-2_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="14:1:0:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:0;14:1:0:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-3" call-id="52" rc-code="0" op-status="0" interval="0" last-rc-change="1798798927" exec-time="315" queue-time="0" op-digest="9bd2fe4cee3067d32b4b74c33b1da27e" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-2_monitor_60000" operation_key="fence-2_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="15:1:0:55842140-ba99-4697-a316-1d3ebfda5e9e" transition-magic="0:0;15:1:0:55842140-ba99-4697-a316-1d3ebfda5e9e" exit-reason="" on_node="ha-node-3" call-id="53" rc-code="0" op-status="0" interval="60000" last-rc-change="1798798927" exec-time="349" queue-time="0" op-digest="11c64902b926279fdcb7b7d0a1cde8fd" op-secure-params="  passwd  " op-secure-digest="a1ea50903cda9f7a8f0face4100dfa8a"/>
          </lrm_resource>
          <lrm_resource id="fence-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-1_last_0" operation_key="fence-1_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="21:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:7;21:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1798798343" exec-time="67" queue-time="0" op-digest="b52dc148c5c77775585c3ef3aee9da4e" op-secure-params="  passwd  " op-secure-digest="a80641a540f1d2fbc9b713f54521e3bb"/>
          </lrm_resource>
          <lrm_resource id="web-app" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-app_last_0" operation_key="web-app_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="26:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:7;26:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="27" rc-code="7" op-status="0" interval="0" last-rc-change="1798798344" exec-time="79" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="batch" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="batch_last_0" operation_key="batch_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="55:1:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;55:1:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-3" call-id="54" rc-code="0" op-status="0" interval="0" last-rc-change="1798799002" exec-time="82" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="batch_monitor_3000" operation_key="batch_monitor_3000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="49:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" transition-magic="0:0;49:2:0:1f24810e-e061-492c-8f5f-7499751dbf07" exit-reason="" on_node="ha-node-3" call-id="55" rc-code="0" op-status="0" interval="3000" last-rc-change="1798799002" exec-time="35" queue-time="5" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="store" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="store_last_0" operation_key="store_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="45:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;45:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="38" rc-code="0" op-status="0" interval="0" last-rc-change="1798798345" exec-time="385" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="store_monitor_4000" operation_key="store_monitor_4000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="35:2:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;35:2:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="40" rc-code="0" op-status="0" interval="4000" last-rc-change="1798798345" exec-time="159" queue-time="5" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="slow" type="Delay" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="slow_last_0" operation_key="slow_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="55:3:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;55:3:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="50" rc-code="0" op-status="0" interval="0" last-rc-change="1798798346" exec-time="2099" queue-time="0" op-digest="f134f1a19cb1ef8e0cbab4e25fbbe566"/>
            <lrm_rsc_op id="slow_monitor_10000" operation_key="slow_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="56:3:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;56:3:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="51" rc-code="0" op-status="0" interval="10000" last-rc-change="1798798348" exec-time="88" queue-time="0" op-digest="7249f014d25c6e40c13523cbfd6159b3"/>
          </lrm_resource>
          <lrm_resource id="web-fs" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="web-fs_last_0" operation_key="web-fs_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="24:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:7;24:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="18" rc-code="7" op-status="0" interval="0" last-rc-change="1798798344" exec-time="80" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="web-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="web-ip_last_0" operation_key="web-ip_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="25:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:7;25:1:7:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="22" rc-code="7" op-status="0" interval="0" last-rc-change="1798798344" exec-time="373" queue-time="0" op-digest="a89349943cb7c040d5326dafbc464b1d"/>
          </lrm_resource>
          <lrm_resource id="ping" type="Dummy" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="59:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;59:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1798798345" exec-time="115" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-force-restart="  state  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8" op-secure-params="  passwd  " op-secure-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ping_monitor_10000" operation_key="ping_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="51:2:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;51:2:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="41" rc-code="0" op-status="0" interval="10000" last-rc-change="1798798345" exec-time="120" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd" op-secure-params="  passwd  " op-secure-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="fence-3" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-3_last_0" operation_key="fence-3_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="35:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;35:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1798798344" exec-time="485" queue-time="0" op-digest="00468fbbaf88fb861b07a2bb313f10f5" op-secure-params="  passwd  " op-secure-digest="7b1a5ec9b5f1b4e15fb27424ad609778"/>
            <lrm_rsc_op id="fence-3_monitor_60000" operation_key="fence-3_monitor_60000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.16.1" transition-key="36:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" transition-magic="0:0;36:1:0:5993bccc-e204-43bb-8829-ba1ece436b1a" exit-reason="" on_node="ha-node-3" call-id="23" rc-code="0" op-status="0" interval="60000" last-rc-change="1798798344" exec-time="582" queue-time="0" op-digest="fd3428da0c9860df6fa4413ef09bf7f8" op-secure-params="  passwd  " op-secure-digest="45d51a28c2f246ac1f00e04d772470d5"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
