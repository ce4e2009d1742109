<configuration>
<crm_config>
<cluster_property_set id="cib-bootstrap-options">
<nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="true"/>
<nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="stop"/>
</cluster_property_set>
</crm_config>
<rsc_defaults>
<meta_attributes id="rsc-options">
<nvpair id="rsc-options-priority" name="priority" value="1"/>
<nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="100"/>
</meta_attributes>
</rsc_defaults>
<resources>
<primitive id="fence-ha-node-1" class="stonith" type="fence_virsh">
<instance_attributes id="fence-ha-node-1-instance_attributes">
<nvpair id="fence-ha-node-1-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
<nvpair id="fence-ha-node-1-instance_attributes-identity_file" name="identity_file" value="/etc/hatui/fence_key"/>
<nvpair id="fence-ha-node-1-instance_attributes-ip" name="ip" value="192.168.122.1"/>
<nvpair id="fence-ha-node-1-instance_attributes-login_timeout" name="login_timeout" value="60"/>
<nvpair id="fence-ha-node-1-instance_attributes-plug" name="plug" value="ha-node-1"/>
<nvpair id="fence-ha-node-1-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
<nvpair id="fence-ha-node-1-instance_attributes-username" name="username" value="root"/>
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
<primitive id="fence-ha-node-2" class="stonith" type="fence_virsh">
<instance_attributes id="fence-ha-node-2-instance_attributes">
<nvpair id="fence-ha-node-2-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
<nvpair id="fence-ha-node-2-instance_attributes-identity_file" name="identity_file" value="/etc/hatui/fence_key"/>
<nvpair id="fence-ha-node-2-instance_attributes-ip" name="ip" value="192.168.122.1"/>
<nvpair id="fence-ha-node-2-instance_attributes-login_timeout" name="login_timeout" value="60"/>
<nvpair id="fence-ha-node-2-instance_attributes-plug" name="plug" value="ha-node-2"/>
<nvpair id="fence-ha-node-2-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
<nvpair id="fence-ha-node-2-instance_attributes-username" name="username" value="root"/>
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
<primitive id="fence-ha-node-3" class="stonith" type="fence_virsh">
<instance_attributes id="fence-ha-node-3-instance_attributes">
<nvpair id="fence-ha-node-3-instance_attributes-disable_timeout" name="disable_timeout" value="0"/>
<nvpair id="fence-ha-node-3-instance_attributes-identity_file" name="identity_file" value="/etc/hatui/fence_key"/>
<nvpair id="fence-ha-node-3-instance_attributes-ip" name="ip" value="192.168.122.1"/>
<nvpair id="fence-ha-node-3-instance_attributes-login_timeout" name="login_timeout" value="60"/>
<nvpair id="fence-ha-node-3-instance_attributes-plug" name="plug" value="ha-node-3"/>
<nvpair id="fence-ha-node-3-instance_attributes-shell_timeout" name="shell_timeout" value="60"/>
<nvpair id="fence-ha-node-3-instance_attributes-username" name="username" value="root"/>
<nvpair id="fence-ha-node-3-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="ha-node-3"/>
</instance_attributes>
<meta_attributes id="fence-ha-node-3.failover">
<nvpair id="fence-ha-node-3.failover-failure-timeout" name="failure-timeout" value="900s"/>
</meta_attributes>
<operations>
<op id="fence-ha-node-3-start-0" name="start" interval="0" timeout="120s"/>
<op id="fence-ha-node-3-monitor-120s" name="monitor" interval="120s" timeout="120s"/>
</operations>
</primitive>
</resources>
<constraints>
<rsc_location id="fence-ha-node-1-elsewhere" rsc="fence-ha-node-1" node="ha-node-1" score="-INFINITY"/>
<rsc_location id="fence-ha-node-2-elsewhere" rsc="fence-ha-node-2" node="ha-node-2" score="-INFINITY"/>
<rsc_location id="fence-ha-node-3-elsewhere" rsc="fence-ha-node-3" node="ha-node-3" score="-INFINITY"/>
</constraints>
</configuration>
