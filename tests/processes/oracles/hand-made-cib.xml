<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0">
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
      <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="ip-params">
          <nvpair id="ip-params-ip" name="ip" value="192.0.2.1"/>
          <nvpair id="ip-params-cidr_netmask" name="cidr_netmask" value="24"/>
        </instance_attributes>
        <meta_attributes id="ip-meta">
          <nvpair id="ip-meta-priority" name="priority" value="5"/>
        </meta_attributes>
        <operations>
          <op id="ip-monitor" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="a" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="b" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="c" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="d" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="s" class="ocf" provider="pacemaker" type="Stateful"/>
      <group id="g">
        <primitive id="g1" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="g2" class="ocf" provider="pacemaker" type="Dummy"/>
        <primitive id="g3" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <group id="h">
        <primitive id="h1" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="e-clone">
        <primitive id="e" class="ocf" provider="pacemaker" type="Dummy"/>
      </clone>
      <clone id="db-clone">
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-promoted" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-unpromoted" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
        <meta_attributes id="db-meta">
          <nvpair id="db-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <primitive id="f1" class="stonith" type="fence_ipmilan">
        <instance_attributes id="f1-params">
          <nvpair id="f1-params-ip" name="ip" value="127.0.0.1"/>
          <nvpair id="f1-params-pcmk_host_list" name="pcmk_host_list" value="n1"/>
        </instance_attributes>
      </primitive>
      <primitive id="f2" class="stonith" type="fence_ipmilan">
        <instance_attributes id="f2-params">
          <nvpair id="f2-params-ip" name="ip" value="127.0.0.1"/>
          <nvpair id="f2-params-pcmk_host_list" name="pcmk_host_list" value="n1"/>
        </instance_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="ip-n1" rsc="ip" node="n1" score="50"/>
      <rsc_colocation id="ip-with-g" rsc="ip" with-rsc="g" score="INFINITY"/>
      <rsc_order id="e-before-ip" first="e-clone" then="ip"/>
      <rsc_order id="chain">
        <resource_set id="chain-1">
          <resource_ref id="d"/>
          <resource_ref id="h"/>
          <resource_ref id="g"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-n1-1" index="1" target="n1" devices="f1"/>
      <fencing-level id="fl-n1-2" index="2" target="n1" devices="f1,f2"/>
    </fencing-topology>
  </configuration>
  <status/>
</cib>
