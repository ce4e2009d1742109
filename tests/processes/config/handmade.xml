<cib crm_feature_set="3.15.0" validate-with="pacemaker-3.7" admin_epoch="0" epoch="7" num_updates="0" have-quorum="1" dc-uuid="1" execution-date="1767621600">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="options-quorum" name="no-quorum-policy" value="freeze"/>
      </cluster_property_set>
      <cluster_property_set id="old-options">
        <nvpair id="old-quorum" name="no-quorum-policy" value="ignore"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="a">
        <instance_attributes id="a-attributes"><nvpair id="a-site" name="site" value="west"/></instance_attributes>
        <utilization id="a-capacity"><nvpair id="a-cpu" name="cpu" value="8"/></utilization>
      </node>
      <node id="2" uname="b"/>
    </nodes>
    <resources>
      <!-- The password was hunter2. -->
      <template id="base" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="base-meta"><nvpair id="base-priority" name="priority" value="5"/></meta_attributes>
        <operations><op id="base-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
      </template>
      <group id="shop" description="the web shop">
        <meta_attributes id="shop-meta"><nvpair id="shop-sticky" name="resource-stickiness" value="200"/></meta_attributes>
        <primitive id="mount" template="base"/>
        <primitive id="db" template="base">
          <instance_attributes id="db-west" score="2">
            <rule id="west" score="0"><expression id="west-site" attribute="site" operation="eq" value="west"/></rule>
            <nvpair id="db-west-state" name="state" value="/run/west"/>
          </instance_attributes>
          <instance_attributes id="db-all">
            <nvpair id="db-state" name="state" value="/run/db"/>
            <nvpair id="db-passwd" name="passwd" value="hunter2"/>
            <nvpair id="db-fake" name="fake" value="https://admin:hunter2@db.example/"/>
          </instance_attributes>
          <operations>
            <op id="db-start" name="start" interval="0" enabled="false">
              <instance_attributes id="db-start-set"><nvpair id="db-start-passwd" name="passwd" value="hunter2"/></instance_attributes>
            </op>
          </operations>
        </primitive>
      </group>
      <primitive id="report" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id-ref="db-all"/>
      </primitive>
      <primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="disk-clone">
        <meta_attributes id="disk-meta"><nvpair id="disk-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="disk" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <bundle id="proxy">
        <podman image="localhost/proxy" replicas="2" options="-e PASSWORD=hunter2"/>
        <network control-port="3121"><port-mapping id="proxy-port" port="80"/></network>
        <storage><storage-mapping id="proxy-logs" source-dir="/srv/log" target-dir="/var/log"/></storage>
      </bundle>
      <primitive id="bmc" class="stonith" type="fence_ipmilan">
        <instance_attributes id="bmc-set"><nvpair id="bmc-password" name="password" value="hunter2"/></instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="shop-on-a" rsc="shop" node="a" score="50" resource-discovery="always"/>
      <rsc_location id="by-pattern" rsc-pattern="^(shop|mail)$">
        <rule id="by-pattern-rule" score="-INFINITY" boolean-op="or">
          <expression id="no-site" attribute="site" operation="not_defined"/>
          <expression id="east" attribute="site" operation="eq" value="east"/>
        </rule>
      </rsc_location>
      <rsc_location id="expired" rsc="mail">
        <rule id="expired-rule" score="-100"><date_expression id="expired-end" operation="lt" end="2020-01-01"/></rule>
      </rsc_location>
      <rsc_colocation id="shop-with-disk" rsc="shop" with-rsc="disk-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_colocation id="apart" score="-10">
        <resource_set id="apart-set"><resource_ref id="mail"/><resource_ref id="report"/></resource_set>
      </rsc_colocation>
      <rsc_order id="disk-first" first="disk-clone" first-action="promote" then="shop" then-action="start"/>
      <rsc_order id="clients-last">
        <resource_set id="servers"><resource_ref id="db"/></resource_set>
        <resource_set id="clients" sequential="false"><resource_ref id="mail"/><resource_ref id="report"/></resource_set>
      </rsc_order>
      <rsc_ticket id="site-ticket" rsc="disk-clone" rsc-role="Promoted" ticket="main" loss-policy="demote"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults"><nvpair id="default-sticky" name="resource-stickiness" value="1"/></meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="stop-defaults">
        <rule id="stops" score="0"><op_expression id="stops-name" name="stop"/></rule>
        <nvpair id="stop-timeout" name="timeout" value="90s"/>
      </meta_attributes>
    </op_defaults>
    <fencing-topology><fencing-level id="first" index="1" target-pattern=".*" devices="bmc"/></fencing-topology>
    <tags><tag id="nightly"><obj_ref id="db"/><obj_ref id="report"/></tag></tags>
    <alerts>
      <alert id="chat" path="/usr/local/bin/chat">
        <select><select_fencing/></select>
        <recipient id="chat-room" value="https://chat.example/hunter2"/>
      </alert>
    </alerts>
    <acls>
      <acl_role id="viewer"><acl_permission id="viewer-read" kind="read" xpath="/cib"/></acl_role>
      <acl_target id="monitoring"><role id="viewer"/></acl_target>
    </acls>
  </configuration>
  <status>
    <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
    <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
