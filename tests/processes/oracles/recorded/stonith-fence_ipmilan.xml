<resource-agent name="fence_ipmilan" shortdesc="Fence agent for IPMI">
<symlink name="fence_ilo3" shortdesc="Fence agent for HP iLO3"/>
<symlink name="fence_ilo4" shortdesc="Fence agent for HP iLO4"/>
<symlink name="fence_ilo5" shortdesc="Fence agent for HP iLO5"/>
<symlink name="fence_ipmilanplus" shortdesc="Fence agent for IPMIv2 lanplus"/>
<symlink name="fence_imm" shortdesc="Fence agent for IBM Integrated Management Module"/>
<symlink name="fence_idrac" shortdesc="Fence agent for Dell iDRAC"/>
<vendor-url/>
<parameters>
<parameter name="action" unique="0" required="0">
<getopt mixed="-o, --action=[action]"/><content type="string" default="reboot"/></parameter>
<parameter name="auth" unique="0" required="0">
<getopt mixed="-A, --auth=[auth]"/><content type="select">
<option value="md5"/>
<option value="password"/>
<option value="none"/>
</content></parameter>
<parameter name="cipher" unique="0" required="0">
<getopt mixed="-C, --cipher=[cipher]"/><content type="string"/></parameter>
<parameter name="hexadecimal_kg" unique="0" required="0">
<getopt mixed="--hexadecimal-kg=[key]"/><content type="string"/></parameter>
<parameter name="ip" unique="0" required="0" obsoletes="ipaddr">
<getopt mixed="-a, --ip=[ip]"/><content type="string"/></parameter>
<parameter name="ipaddr" unique="0" required="0" deprecated="1">
<getopt mixed="-a, --ip=[ip]"/><content type="string"/></parameter>
<parameter name="ipport" unique="0" required="0">
<getopt mixed="-u, --ipport=[port]"/><content type="integer" default="623"/></parameter>
<parameter name="lanplus" unique="0" required="0">
<getopt mixed="-P, --lanplus"/><content type="boolean" default="0"/></parameter>
<parameter name="login" unique="0" required="0" deprecated="1">
<getopt mixed="-l, --username=[name]"/><content type="string"/></parameter>
<parameter name="method" unique="0" required="0">
<getopt mixed="-m, --method=[method]"/><content type="select" default="onoff">
<option value="onoff"/>
<option value="cycle"/>
</content></parameter>
<parameter name="passwd" unique="0" required="0" deprecated="1">
<getopt mixed="-p, --password=[password]"/><content type="string"/></parameter>
<parameter name="passwd_script" unique="0" required="0" deprecated="1">
<getopt mixed="-S, --password-script=[script]"/><content type="string"/></parameter>
<parameter name="password" unique="0" required="0" obsoletes="passwd">
<getopt mixed="-p, --password=[password]"/><content type="string"/></parameter>
<parameter name="password_script" unique="0" required="0" obsoletes="passwd_script">
<getopt mixed="-S, --password-script=[script]"/><content type="string"/></parameter>
<parameter name="plug" unique="0" required="0" obsoletes="port">
<getopt mixed="-n, --plug=[ip]"/><content type="string"/></parameter>
<parameter name="port" unique="0" required="0" deprecated="1">
<getopt mixed="-n, --plug=[ip]"/><content type="string"/></parameter>
<parameter name="privlvl" unique="0" required="0">
<getopt mixed="-L, --privlvl=[level]"/><content type="select" default="administrator">
<option value="callback"/>
<option value="user"/>
<option value="operator"/>
<option value="administrator"/>
</content></parameter>
<parameter name="target" unique="0" required="0">
<getopt mixed="--target=[targetaddress]"/><content type="string"/></parameter>
<parameter name="username" unique="0" required="0" obsoletes="login">
<getopt mixed="-l, --username=[name]"/><content type="string"/></parameter>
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
<parameter name="ipmitool_path" unique="0" required="0">
<getopt mixed="--ipmitool-path=[path]"/><content type="string" default="/usr/bin/ipmitool"/></parameter>
<parameter name="login_timeout" unique="0" required="0">
<getopt mixed="--login-timeout=[seconds]"/><content type="second" default="5"/></parameter>
<parameter name="port_as_ip" unique="0" required="0">
<getopt mixed="--port-as-ip"/><content type="boolean"/></parameter>
<parameter name="power_timeout" unique="0" required="0">
<getopt mixed="--power-timeout=[seconds]"/><content type="second" default="20"/></parameter>
<parameter name="power_wait" unique="0" required="0">
<getopt mixed="--power-wait=[seconds]"/><content type="second" default="2"/></parameter>
<parameter name="shell_timeout" unique="0" required="0">
<getopt mixed="--shell-timeout=[seconds]"/><content type="second" default="3"/></parameter>
<parameter name="stonith_status_sleep" unique="0" required="0">
<getopt mixed="--stonith-status-sleep=[seconds]"/><content type="second" default="1"/></parameter>
<parameter name="ipmitool_timeout" unique="0" required="0">
<getopt mixed="--ipmitool-timeout=[timeout]"/><content type="string" default="2"/></parameter>
<parameter name="retry_on" unique="0" required="0">
<getopt mixed="--retry-on=[attempts]"/><content type="integer" default="1"/></parameter>
<parameter name="sudo" unique="0" required="0" deprecated="1">
<getopt mixed="--use-sudo"/><content type="boolean"/></parameter>
<parameter name="use_sudo" unique="0" required="0" obsoletes="sudo">
<getopt mixed="--use-sudo"/><content type="boolean"/></parameter>
<parameter name="sudo_path" unique="0" required="0">
<getopt mixed="--sudo-path=[path]"/><content type="string" default="/usr/bin/sudo"/></parameter>
</parameters>
<actions>
<action name="on" automatic="0"/>
<action name="off"/>
<action name="reboot"/>
<action name="status"/>
<action name="monitor"/>
<action name="metadata"/>
<action name="manpage"/>
<action name="validate-all"/>
<action name="diag"/>
<action name="stop" timeout="20s"/>
<action name="start" timeout="20s"/>
</actions>
</resource-agent>
