<resource-agent name="fence_scsi" shortdesc="Fence agent for SCSI persistent reservation">
<vendor-url/>
<parameters>
<parameter name="action" unique="0" required="0">
<getopt mixed="-o, --action=[action]"/><content type="string" default="off"/></parameter>
<parameter name="aptpl" unique="0" required="0">
<getopt mixed="-a, --aptpl"/><content type="boolean"/></parameter>
<parameter name="devices" unique="0" required="0">
<getopt mixed="-d, --devices=[devices]"/><content type="string"/></parameter>
<parameter name="key" unique="0" required="0">
<getopt mixed="-k, --key=[key]"/><content type="string"/></parameter>
<parameter name="plug" unique="0" required="0" obsoletes="port">
<getopt mixed="-n, --plug=[nodename]"/><content type="string"/></parameter>
<parameter name="port" unique="0" required="0" deprecated="1">
<getopt mixed="-n, --plug=[nodename]"/><content type="string"/></parameter>
<parameter name="readonly" unique="0" required="0">
<getopt mixed="--readonly"/><content type="boolean"/></parameter>
<parameter name="suppress-errors" unique="0" required="0" deprecated="1">
<getopt mixed="--suppress-errors"/><content type="boolean"/></parameter>
<parameter name="suppress_errors" unique="0" required="0" obsoletes="suppress-errors">
<getopt mixed="--suppress-errors"/><content type="boolean"/></parameter>
<parameter name="logfile" unique="0" required="0">
<getopt mixed="-f, --logfile"/><content type="string"/></parameter>
<parameter name="quiet" unique="0" required="0">
<getopt mixed="-q, --quiet"/><content type="boolean"/></parameter>
<parameter name="verbose" unique="0" required="0">
<getopt mixed="-v, --verbose"/><content type="boolean"/></parameter>
<parameter name="verbose_level" unique="0" required="0">
<getopt mixed="--verbose-level"/><content type="integer"/></parameter>
<parameter name="debug" unique="0" required="0" deprecated="1">
<getopt mixed="-D, --debug-file=[debugfile]"/><content type="string"/></parameter>
<parameter name="debug_file" unique="0" required="0" obsoletes="debug">
<getopt mixed="-D, --debug-file=[debugfile]"/><content type="string"/></parameter>
<parameter name="version" unique="0" required="0">
<getopt mixed="-V, --version"/><content type="boolean"/></parameter>
<parameter name="help" unique="0" required="0">
<getopt mixed="-h, --help"/><content type="boolean"/></parameter>
<parameter name="plug_separator" unique="0" required="0">
<getopt mixed="--plug-separator=[char]"/><content type="string" default=","/></parameter>
<parameter name="delay" unique="0" required="0">
<getopt mixed="--delay=[seconds]"/><content type="second" default="0"/></parameter>
<parameter name="disable_timeout" unique="0" required="0">
<getopt mixed="--disable-timeout=[true/false]"/><content type="string"/></parameter>
<parameter name="login_timeout" unique="0" required="0">
<getopt mixed="--login-timeout=[seconds]"/><content type="second" default="5"/></parameter>
<parameter name="power_timeout" unique="0" required="0">
<getopt mixed="--power-timeout=[seconds]"/><content type="second" default="20"/></parameter>
<parameter name="power_wait" unique="0" required="0">
<getopt mixed="--power-wait=[seconds]"/><content type="second" default="0"/></parameter>
<parameter name="shell_timeout" unique="0" required="0">
<getopt mixed="--shell-timeout=[seconds]"/><content type="second" default="3"/></parameter>
<parameter name="stonith_status_sleep" unique="0" required="0">
<getopt mixed="--stonith-status-sleep=[seconds]"/><content type="second" default="1"/></parameter>
<parameter name="retry_on" unique="0" required="0">
<getopt mixed="--retry-on=[attempts]"/><content type="integer" default="1"/></parameter>
<parameter name="corosync_cmap_path" unique="0" required="0">
<getopt mixed="--corosync-cmap-path=[path]"/><content type="string" default="/usr/sbin/corosync-cmapctl"/></parameter>
<parameter name="key_value" unique="0" required="0">
<getopt mixed="--key-value=&lt;id|hash&gt;"/><content type="string" default="id"/></parameter>
<parameter name="sg_persist_path" unique="0" required="0">
<getopt mixed="--sg_persist-path=[path]"/><content type="string" default="/usr/bin/sg_persist"/></parameter>
<parameter name="sg_turs_path" unique="0" required="0">
<getopt mixed="--sg_turs-path=[path]"/><content type="string" default="/usr/bin/sg_turs"/></parameter>
<parameter name="vgs_path" unique="0" required="0">
<getopt mixed="--vgs-path=[path]"/><content type="string" default="/sbin/vgs"/></parameter>
</parameters>
<actions>
<action name="on" on_target="1" automatic="1"/>
<action name="off"/>
<action name="status"/>
<action name="monitor"/>
<action name="metadata"/>
<action name="manpage"/>
<action name="validate-all"/>
<action name="stop" timeout="20s"/>
<action name="start" timeout="20s"/>
</actions>
</resource-agent>
