<cib crm_feature_set="3.20.0" validate-with="pacemaker-4.0" epoch="34" num_updates="0" admin_epoch="0" cib-last-written="Sun Jan  3 03:29:28 2027" update-origin="ha-node-1" update-client="root" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-dc-deadtime" name="dc-deadtime" value="2s"/>
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="3.0.0-3.0.0"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="hatui-lab"/>
      </cluster_property_set>
      <cluster_property_set id="hatui-run">
        <nvpair id="hatui-run-66421f7a95b16-1798946913583608" name="hatui-run" value="version=1 kind=rolling id=66421f7a95b16-1798946913583608 by=uid_0@vm since=1798946913 nodes=ha-node-2 state=stopped"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="2" uname="ha-node-2">
        <instance_attributes id="nodes-2">
          <nvpair id="nodes-2-standby" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="1" uname="ha-node-1">
        <instance_attributes id="nodes-1"/>
      </node>
    </nodes>
    <resources>
      <primitive id="fence-ha-node-1" class="stonith" type="fence_hatuilab">
        <instance_attributes id="fence-ha-node-1-instance_attributes">
          <nvpair id="fence-ha-node-1-instance_attributes-pcmk_delay_base" name="pcmk_delay_base" value="10s"/>
          <nvpair id="fence-ha-node-1-instance_attributes-plug" name="plug" value="ha-node-1"/>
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
      <primitive id="fence-ha-node-2" class="stonith" type="fence_hatuilab">
        <instance_attributes id="fence-ha-node-2-instance_attributes">
          <nvpair id="fence-ha-node-2-instance_attributes-plug" name="plug" value="ha-node-2"/>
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
      <clone id="store-clone">
        <meta_attributes id="store-clone-meta_attributes">
          <nvpair id="store-clone-meta_attributes-promotable" name="promotable" value="true"/>
          <nvpair id="store-clone-meta_attributes-notify" name="notify" value="true"/>
          <nvpair id="store-clone-meta_attributes-clone-max" name="clone-max" value="2"/>
          <nvpair id="store-clone-meta_attributes-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <meta_attributes id="store-clone.failover">
          <nvpair id="store-clone.failover-failure-timeout" name="failure-timeout" value="900s"/>
        </meta_attributes>
        <primitive id="store-drbd" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="store-drbd-instance_attributes">
            <nvpair id="store-drbd-instance_attributes-drbd_resource" name="drbd_resource" value="store"/>
          </instance_attributes>
          <operations>
            <op id="store-drbd-start-0s" name="start" interval="0s" timeout="240s"/>
            <op id="store-drbd-stop-0s" name="stop" interval="0s" timeout="100s"/>
            <op id="store-drbd-promote-0s" name="promote" interval="0s" timeout="120s"/>
            <op id="store-drbd-demote-0s" name="demote" interval="0s" timeout="90s"/>
            <op id="store-drbd-notify-0s" name="notify" interval="0s" timeout="90s"/>
            <op id="store-drbd-monitor-10s" name="monitor" interval="10s" timeout="60s" role="Promoted"/>
            <op id="store-drbd-monitor-20s" name="monitor" interval="20s" timeout="60s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="store-group">
        <meta_attributes id="store-group.failover">
          <nvpair id="store-group.failover-migration-threshold" name="migration-threshold" value="3"/>
          <nvpair id="store-group.failover-failure-timeout" name="failure-timeout" value="900s"/>
        </meta_attributes>
        <primitive id="store-fs" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="store-fs-instance_attributes">
            <nvpair id="store-fs-instance_attributes-device" name="device" value="/dev/drbd0"/>
            <nvpair id="store-fs-instance_attributes-directory" name="directory" value="/mnt/store"/>
            <nvpair id="store-fs-instance_attributes-fstype" name="fstype" value="tmpfs"/>
          </instance_attributes>
          <operations>
            <op id="store-fs-start-0s" name="start" interval="0s" timeout="120s"/>
            <op id="store-fs-stop-0s" name="stop" interval="0s" timeout="60s"/>
            <op id="store-fs-monitor-20s" name="monitor" interval="20s" timeout="40s"/>
          </operations>
        </primitive>
        <primitive id="store-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="store-ip-instance_attributes">
            <nvpair id="store-ip-instance_attributes-ip" name="ip" value="10.77.0.100"/>
            <nvpair id="store-ip-instance_attributes-cidr_netmask" name="cidr_netmask" value="24"/>
          </instance_attributes>
          <operations>
            <op id="store-ip-start-0s" name="start" interval="0s" timeout="60s"/>
            <op id="store-ip-stop-0s" name="stop" interval="0s" timeout="60s"/>
            <op id="store-ip-monitor-10s" name="monitor" interval="10s" timeout="60s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="fence-ha-node-1-elsewhere" rsc="fence-ha-node-1" node="ha-node-1" score="-INFINITY"/>
      <rsc_location id="fence-ha-node-2-elsewhere" rsc="fence-ha-node-2" node="ha-node-2" score="-INFINITY"/>
      <rsc_colocation id="store-group-with-store-clone" rsc="store-group" with-rsc="store-clone" score="INFINITY" with-rsc-role="Promoted"/>
      <rsc_order id="store-group-after-store-clone" first="store-clone" first-action="promote" then="store-group" then-action="start"/>
      <rsc_location rsc="store-clone" id="drbd-fence-by-handler-store-store-clone">
        <rule role="Master" score="-INFINITY" id="drbd-fence-by-handler-store-rule-store-clone">
          <expression attribute="#uname" operation="ne" value="ha-node-1" id="drbd-fence-by-handler-store-expr-store-clone"/>
        </rule>
      </rsc_location>
    </constraints>
  </configuration>
  <status>
    <node_state id="2" uname="ha-node-2" in_ccm="0" crmd="0" crm-debug-origin="post_cache_update" join="down" expected="down">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-ha-node-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="7:19:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;7:19:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="42" rc-code="0" op-status="0" interval="0" last-rc-change="1798946960" exec-time="0" queue-time="0" op-digest="b0e8e045bc23bd2e3d31970800500100" op-secure-params="  passwd  " op-secure-digest="b0e8e045bc23bd2e3d31970800500100"/>
            <lrm_rsc_op id="fence-ha-node-1_monitor_120000" operation_key="fence-ha-node-1_monitor_120000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="6:2:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;6:2:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="11" rc-code="0" op-status="0" interval="120000" last-rc-change="1798946881" exec-time="327" queue-time="0" op-digest="2106ce800a995f25cc3a064674faa790" op-secure-params="  passwd  " op-secure-digest="2106ce800a995f25cc3a064674faa790"/>
          </lrm_resource>
          <lrm_resource id="store-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="store-ip_last_0" operation_key="store-ip_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="43:19:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;43:19:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="44" rc-code="0" op-status="0" interval="0" last-rc-change="1798946960" exec-time="413" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
            <lrm_rsc_op id="store-ip_monitor_10000" operation_key="store-ip_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="48:8:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;48:8:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="36" rc-code="0" op-status="0" interval="10000" last-rc-change="1798946909" exec-time="249" queue-time="0" op-digest="6c88453dbdcfcc6a88accc0eaf62c487"/>
          </lrm_resource>
          <lrm_resource id="store-drbd" type="drbd" class="ocf" provider="linbit">
            <lrm_rsc_op id="store-drbd_last_failure_0" operation_key="store-drbd_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="6:3:7:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;6:3:7:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="19" rc-code="0" op-status="0" interval="0" last-rc-change="1798946888" exec-time="348" queue-time="0" op-digest="dec102c894e581f03677b72d220e2699"/>
            <lrm_rsc_op id="store-drbd_last_0" operation_key="store-drbd_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="4:20:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;4:20:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="52" rc-code="0" op-status="0" interval="0" last-rc-change="1798946962" exec-time="272" queue-time="0" op-digest="dec102c894e581f03677b72d220e2699" op-force-restart="  drbd_resource  " op-restart-digest="dec102c894e581f03677b72d220e2699"/>
            <lrm_rsc_op id="store-drbd_monitor_10000" operation_key="store-drbd_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="14:8:8:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:8;14:8:8:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="32" rc-code="8" op-status="0" interval="10000" last-rc-change="1798946909" exec-time="833" queue-time="0" op-digest="504af8217a915d2a11331c5de01ff81e"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="4:2:7:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:7;4:2:7:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1798946881" exec-time="0" queue-time="0" op-digest="5996e5aaa788656d54eb72f1dce54467" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
          </lrm_resource>
          <lrm_resource id="store-fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="store-fs_last_0" operation_key="store-fs_stop_0" operation="stop" crm-debug-origin="controld_update_resource_history" crm_feature_set="3.20.0" transition-key="40:19:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;40:19:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="47" rc-code="0" op-status="0" interval="0" last-rc-change="1798946961" exec-time="471" queue-time="0" op-digest="57c4f1ff0e840e8de9f004dc619192b9"/>
            <lrm_rsc_op id="store-fs_monitor_20000" operation_key="store-fs_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="45:8:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;45:8:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-2" call-id="34" rc-code="0" op-status="0" interval="20000" last-rc-change="1798946909" exec-time="328" queue-time="0" op-digest="2de070711b38a1a6c711a04f1443efeb"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="1" uname="ha-node-1" in_ccm="1798946942" crmd="1798946942" crm-debug-origin="post_cache_update" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-.feature-set" name="#feature-set" value="3.20.0"/>
          <nvpair id="status-1-master-store-drbd" name="master-store-drbd" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-ha-node-1" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-ha-node-1_last_0" operation_key="fence-ha-node-1_monitor_0" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="5:15:7:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:7;5:15:7:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="15" rc-code="7" op-status="0" interval="0" last-rc-change="1798946944" exec-time="1" queue-time="0" op-digest="b0e8e045bc23bd2e3d31970800500100" op-secure-params="  passwd  " op-secure-digest="b0e8e045bc23bd2e3d31970800500100"/>
          </lrm_resource>
          <lrm_resource id="store-ip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="store-ip_last_0" operation_key="store-ip_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="35:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;35:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="39" rc-code="0" op-status="0" interval="0" last-rc-change="1798946964" exec-time="680" queue-time="0" op-digest="a59c6e79e2426dd00cc16aa902157f52"/>
            <lrm_rsc_op id="store-ip_monitor_10000" operation_key="store-ip_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="36:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;36:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="40" rc-code="0" op-status="0" interval="10000" last-rc-change="1798946965" exec-time="187" queue-time="0" op-digest="6c88453dbdcfcc6a88accc0eaf62c487"/>
          </lrm_resource>
          <lrm_resource id="store-drbd" type="drbd" class="ocf" provider="linbit">
            <lrm_rsc_op id="store-drbd_last_0" operation_key="store-drbd_promote_0" operation="promote" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="6:21:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;6:21:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="34" rc-code="0" op-status="0" interval="0" last-rc-change="1798946962" exec-time="496" queue-time="0" op-digest="dec102c894e581f03677b72d220e2699" op-force-restart="  drbd_resource  " op-restart-digest="dec102c894e581f03677b72d220e2699"/>
            <lrm_rsc_op id="store-drbd_monitor_10000" operation_key="store-drbd_monitor_10000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="8:22:8:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:8;8:22:8:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="36" rc-code="8" op-status="0" interval="10000" last-rc-change="1798946964" exec-time="541" queue-time="0" op-digest="504af8217a915d2a11331c5de01ff81e"/>
          </lrm_resource>
          <lrm_resource id="fence-ha-node-2" type="fence_hatuilab" class="stonith">
            <lrm_rsc_op id="fence-ha-node-2_last_0" operation_key="fence-ha-node-2_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="7:16:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;7:16:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="23" rc-code="0" op-status="0" interval="0" last-rc-change="1798946947" exec-time="324" queue-time="0" op-digest="5996e5aaa788656d54eb72f1dce54467" op-secure-params="  passwd  " op-secure-digest="5996e5aaa788656d54eb72f1dce54467"/>
            <lrm_rsc_op id="fence-ha-node-2_monitor_120000" operation_key="fence-ha-node-2_monitor_120000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="8:16:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;8:16:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="24" rc-code="0" op-status="0" interval="120000" last-rc-change="1798946947" exec-time="354" queue-time="0" op-digest="4bab18e4cd79a8825d30c9a9bfb34bcc" op-secure-params="  passwd  " op-secure-digest="4bab18e4cd79a8825d30c9a9bfb34bcc"/>
          </lrm_resource>
          <lrm_resource id="store-fs" type="Filesystem" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="store-fs_last_0" operation_key="store-fs_start_0" operation="start" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="33:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;33:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="37" rc-code="0" op-status="0" interval="0" last-rc-change="1798946963" exec-time="557" queue-time="0" op-digest="57c4f1ff0e840e8de9f004dc619192b9"/>
            <lrm_rsc_op id="store-fs_monitor_20000" operation_key="store-fs_monitor_20000" operation="monitor" crm-debug-origin="build_active_RAs" crm_feature_set="3.20.0" transition-key="34:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" transition-magic="0:0;34:22:0:d3f61511-9506-42e2-8c9e-772cbe31115b" exit-reason="" on_node="ha-node-1" call-id="38" rc-code="0" op-status="0" interval="20000" last-rc-change="1798946964" exec-time="569" queue-time="0" op-digest="2de070711b38a1a6c711a04f1443efeb"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
