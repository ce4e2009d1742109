<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-batch-limit" name="batch-limit" value="10"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="1"/>
        </instance_attributes>
      </node>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3"/>
    </nodes>
    <resources>
      <template id="base" class="ocf" provider="heartbeat" type="server">
        <instance_attributes id="base-params">
          <nvpair id="base-params-ip" name="ip" value="192.0.2.9"/>
          <nvpair id="base-params-port" name="port" value="80"/>
        </instance_attributes>
        <operations>
          <op id="base-monitor" name="monitor" interval="10s" timeout="30s"/>
          <op id="base-deep" name="monitor" interval="60s" timeout="90s"/>
        </operations>
      </template>
      <primitive id="t1" template="base"/>
      <primitive id="t2" template="base"/>
      <primitive id="lender" class="ocf" provider="heartbeat" type="server">
        <instance_attributes id="shared">
          <nvpair id="shared-ip" name="ip" value="192.0.2.8"/>
          <nvpair id="shared-port" name="port" value="81"/>
        </instance_attributes>
        <operations id="shared-ops">
          <op id="shared-monitor" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="borrower" class="ocf" provider="heartbeat" type="server">
        <instance_attributes id-ref="shared"/>
        <operations id-ref="shared-ops"/>
      </primitive>
      <primitive id="picker" class="ocf" provider="heartbeat" type="server">
        <instance_attributes id="picker-params">
          <nvpair id-ref="shared-port"/>
        </instance_attributes>
      </primitive>
      <primitive id="scored" class="ocf" provider="heartbeat" type="server">
        <instance_attributes id="strong" score="9">
          <nvpair id="strong-port" name="port" value="1"/>
        </instance_attributes>
        <instance_attributes id="weak">
          <nvpair id="weak-port" name="port" value="2"/>
          <nvpair id="weak-ip" name="ip" value="192.0.2.7"/>
          <nvpair id="weak-password" name="password" value="hunter2"/>
        </instance_attributes>
      </primitive>
      <primitive id="ruled" class="ocf" provider="heartbeat" type="server">
        <instance_attributes id="on-n1">
          <rule id="is-n1" score="0">
            <expression id="is-n1-expr" attribute="#uname" operation="eq" value="n1"/>
          </rule>
          <nvpair id="on-n1-port" name="port" value="3"/>
        </instance_attributes>
      </primitive>
      <group id="g">
        <primitive id="a" class="ocf" provider="heartbeat" type="server"/>
        <primitive id="b" class="ocf" provider="heartbeat" type="server">
          <operations>
            <op id="b-fast" name="monitor" interval="10s" timeout="40s"/>
          </operations>
        </primitive>
      </group>
      <clone id="c-clone">
        <primitive id="c" class="ocf" provider="heartbeat" type="server"/>
      </clone>
      <primitive id="f1" class="stonith" type="fence_power"/>
      <primitive id="f2" class="stonith" type="fence_power"/>
    </resources>
    <constraints>
      <rsc_location id="c-n1" rsc="c-clone" node="n1" score="5"/>
      <rsc_order id="after-tag" first="web" then="t1"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-n1-1" index="1" target="n1" devices="f1"/>
      <fencing-level id="fl-n1-2" index="2" target="n1" devices="f1,f2"/>
    </fencing-topology>
    <tags>
      <tag id="web">
        <obj_ref id="c-clone"/>
      </tag>
    </tags>
    <acls>
      <acl_role id="reader">
        <acl_permission id="reads-c" kind="read" reference="c"/>
      </acl_role>
    </acls>
  </configuration>
  <status/>
</cib>
