<resource-agent name="server">
  <version>1.1</version>
  <parameters>
    <parameter name="ip" required="1" unique="1"><content type="string"/></parameter>
    <parameter name="port"><content type="integer" default="80"/></parameter>
    <parameter name="mode"><content type="select"><option value="active"/><option value="passive"/></content></parameter>
    <parameter name="url"><content type="string"/></parameter>
    <parameter name="password"><content type="string"/></parameter>
    <parameter name="phrase" private="1"><content type="string"/></parameter>
  </parameters>
  <actions>
    <action name="stop" timeout="100s"/>
    <action name="monitor" interval="10s" timeout="30s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
