//! Forms that no fixture has, made by hand after the documentation and schemas of other releases of Pacemaker.

use hatui_parsers::cib;
use hatui_parsers::crm_mon::{Document, Resource, Status, parse};

fn read(document: &str) -> Document<'_> {
    parse(document.as_bytes()).unwrap_or_else(|error| panic!("{error}\n{document}"))
}

fn status<'a, 'd>(document: &'d Document<'a>) -> &'d Status<'a> {
    document.cluster().expect("a summary and no failure")
}

/// The resources without members, in order.
fn primitives<'d>(resources: &'d [Resource<'d>]) -> Vec<&'d Resource<'d>> {
    let leaves = |resource: &'d Resource<'d>| {
        if resource.element == "resource" { vec![resource] } else { primitives(&resource.members) }
    };
    resources.iter().flat_map(leaves).collect()
}

const LEGACY_1_1: &str = r#"<?xml version="1.0"?>
<crm_mon version="1.1.24">
    <summary>
        <last_update time="Tue May  5 12:04:36 2020" />
        <last_change time="Tue May  5 11:00:00 2020" user="" client="" origin="" />
        <stack type="corosync" />
        <current_dc present="true" version="1.1.24" name="a" id="1" with_quorum="true" />
        <nodes_configured number="2" expected_votes="unknown" />
        <resources_configured number="3" disabled="0" blocked="1" />
        <cluster_options stonith-enabled="true" symmetric-cluster="true" no-quorum-policy="suicide" maintenance-mode="false" />
    </summary>
    <nodes>
        <node name="a" id="1" online="true" standby="false" standby_onfail="false" maintenance="false" pending="false" unclean="false" shutdown="false" expected_up="true" is_dc="true" resources_running="2" type="member" />
        <node name="g" id="g" online="true" type="remote" container_id="vm" />
    </nodes>
    <resources>
        <clone id="ms" multi_state="true" unique="false" managed="true" failed="false" failure_ignored="false" >
            <resource id="db" resource_agent="ocf::linbit:drbd" role="Master" target_role="Master" active="true" orphaned="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="1" >
                <node name="a" id="1" cached="false"/>
            </resource>
            <resource id="db" resource_agent="ocf::linbit:drbd" role="Slave" active="true" orphaned="false" managed="true" failed="false" failure_ignored="false" nodes_running_on="0" pending="Promoting" />
        </clone>
    </resources>
    <node_attributes>
        <node name="a"><attribute name="x" value="(null)" /><attribute name="pingd" value="0" expected="-100" /></node>
    </node_attributes>
    <failures>
        <failure op_key="db_monitor_0" node="a" exitstatus="unknown error" exitreason="a &amp;lt;b&amp;gt;\nc" exitcode="1" call="7" status="Timed Out" last-rc-change="Tue May  5 12:00:00 2020" queued="(null)" exec="12" interval="0" task="monitor" />
    </failures>
    <fence_history>
        <fence_event target="b" action="reboot" state="pending" origin="a" client="stonith_admin.1" />
    </fence_history>
    <tickets><ticket id="t" status="granted" standby="false" last-granted="Tue May  5 12:00:00 2020" /></tickets>
    <bans><ban id="cli-ban-db-on-a" resource="db" node="a" weight="-1000000" master_only="true" /></bans>
</crm_mon>
"#;

#[test]
fn legacy_1_1_xml_is_parsed() {
    let document = read(LEGACY_1_1);
    let cluster = status(&document);
    assert_eq!(cluster.cluster_options.as_ref().unwrap().no_quorum_policy.as_deref(), Some("suicide"));
    let nodes = cluster.nodes.as_ref().unwrap();
    assert_eq!(nodes[1].id_as_resource.as_deref(), Some("vm"));
    assert_eq!(nodes[1].unclean, None);
    let db = primitives(cluster.resources.as_ref().unwrap());
    assert_eq!((db[0].role.as_deref(), db[0].target_role.as_deref()), (Some("Master"), Some("Master")));
    assert_eq!((db[1].role.as_deref(), db[1].pending.as_deref()), (Some("Slave"), Some("Promoting")));
    assert_eq!(db[0].blocked, None);
    let attributes = cluster.node_attributes.as_ref().unwrap();
    assert_eq!(attributes[0].value, None, "(null) is not a value");
    let failure = &cluster.failures.as_ref().unwrap()[0];
    assert_eq!(failure.exit_reason.as_deref(), Some("a <b>\nc"));
    assert_eq!(failure.exec_ms, Some(12));
    assert_eq!(failure.status.as_deref(), Some("Timed Out"));
    assert_eq!(cluster.fence_history.as_ref().unwrap()[0].status.as_deref(), Some("pending"));
    let ban = &cluster.bans.as_ref().unwrap()[0];
    assert_eq!((ban.weight, ban.promoted_only), (Some(-1_000_000), Some(true)));
}

#[test]
fn null_is_plain_value_outside_legacy_xml() {
    let document = read("<pacemaker-result><summary/><nodes><node name='(null)'/></nodes></pacemaker-result>");
    assert_eq!(status(&document).nodes.as_ref().unwrap()[0].name.as_deref(), Some("(null)"));
}

#[test]
fn unescaped_legacy_value_is_error_with_position() {
    let error = parse(b"<crm_mon version=\"1.1.24\">\n  <node name=\"a&b\"/>\n</crm_mon>").unwrap_err();
    assert_eq!((error.line, error.column), (2, 16));
    assert_eq!(error.format, "crm_mon");
}

#[test]
fn attributes_of_3_0_2_override_deprecated_ones() {
    let document = read(
        r#"<pacemaker-result api-version="2.42"><summary>
        <stack type="corosync" pacemakerd-state="running"/><current_dc present="false"/>
        <last_update time="Tue May  5 12:04:36 2020" origin="a"/>
        <cluster_options fencing-enabled="true" stonith-enabled="false" no-quorum-policy="fence" fencing-timeout-ms="70000" stonith-timeout-ms="60000"/>
        </summary><resources><resource id="r" orphaned="false" removed="true" role="Promoted" maintenance="true" locked_to="b" description="d"/></resources>
        <bans><ban id="x" weight="-10000" promoted-only="true" master_only="false"/></bans>
        <status code="0" message="OK"/></pacemaker-result>"#,
    );
    let cluster = status(&document);
    assert_eq!(cluster.current_dc.as_ref().unwrap().present, Some(false));
    let options = cluster.cluster_options.as_ref().unwrap();
    assert_eq!(options.fencing_enabled, Some(true));
    assert_eq!(options.no_quorum_policy.as_deref(), Some("fence"));
    assert_eq!(cluster.resources.as_ref().unwrap()[0].orphaned, Some(true));
    let ban = &cluster.bans.as_ref().unwrap()[0];
    assert_eq!((ban.weight, ban.promoted_only), (Some(-10_000), Some(true)));
}

#[test]
fn document_without_summary_has_no_cluster() {
    let errors = "<status code='0' message='OK'><errors><error>Could not connect</error></errors></status>";
    let document = format!("<pacemaker-result><nodes/>{errors}</pacemaker-result>");
    let document = read(&document);
    assert!(document.cluster().is_none());
    assert_eq!(document.status.unwrap().errors, ["Could not connect"]);
}

#[test]
fn document_of_failed_tool_has_no_cluster() {
    let document = read("<pacemaker-result><summary/><status code='102'/></pacemaker-result>");
    assert!(document.cluster().is_none());
}

#[test]
fn disconnected_document_has_status_message_and_no_cluster() {
    let document = read(
        "<pacemaker-result><crm-mon-disconnected description='d' pacemakerd-state='shutting_down'/>\
         <status code='102' message='Not connected'/></pacemaker-result>",
    );
    assert!(document.cluster().is_none());
    assert_eq!(document.status.unwrap().message.as_deref(), Some("Not connected"));
}

#[test]
fn sanitised_empty_attributes_are_none() {
    let document = read(
        "<pacemaker-result api-version=\"X\"><summary><current_dc present=\"true\" version=\"\"/><last_change time=\"\"/>\
         <nodes_configured number=\"\"/></summary><nodes><node name=\"a\" online=\"\"/></nodes></pacemaker-result>",
    );
    let cluster = status(&document);
    assert_eq!(cluster.nodes.as_ref().unwrap()[0].online, None);
    assert_eq!(cluster.last_change.as_ref().unwrap().time.as_ref().unwrap().at, None);
}

#[test]
fn invalid_boolean_or_number_is_error_with_position() {
    let wrap = |attribute: &str| {
        format!("<pacemaker-result><summary/>\n<nodes><node {attribute}/></nodes></pacemaker-result>")
    };
    for (attribute, expected) in [
        ("online=\"maybe\"", "true or false"),
        ("resources_running=\"-1\"", "a number in range"),
        ("resources_running=\"many\"", "a number in range"),
    ] {
        let error = parse(wrap(attribute).as_bytes()).unwrap_err();
        assert_eq!(error.expected, expected, "{attribute}");
        assert_eq!(error.line, 2);
        assert!(error.excerpt.starts_with(&attribute[attribute.find('"').unwrap() + 1..]), "{error}");
    }
}

#[test]
fn unknown_elements_and_attributes_are_skipped() {
    let document = read(
        "<pacemaker-result new='1'><summary/><future><deep/></future><nodes>text<node odd='1' name='a'/><n/></nodes></pacemaker-result>",
    );
    let names: Vec<_> = status(&document).nodes.iter().flatten().map(|node| node.name.as_deref()).collect();
    assert_eq!(names, [Some("a")]);
}

#[test]
fn cib_secrets_appear_in_neither_facts_nor_errors() {
    let document = r#"<crm_config><cluster_property_set id="s"><nvpair id="a" name="my-password" value="S3cret"/>
        <nvpair id="b" value="S3cret"/><nvpair id="c" value="S3cret" name="API_KEY"/><nvpair id="d" name="plain" value="v"/></cluster_property_set></crm_config>"#;
    let parsed = cib::parse(document.as_bytes()).unwrap();
    assert!(!format!("{parsed:?}").contains("S3cret"));
    let values: Vec<Option<&str>> =
        parsed.crm_config.iter().flatten().map(|property| property.value.as_ref()?.plain()).collect();
    assert_eq!(values, [None, None, None, Some("v")]);

    for broken in
        ["<cib epoch='S3cret'/>", "<cib><nvpair value='S3cret' value='S3cret'/></cib>", "<cib>S3cret<S3cret</cib>"]
    {
        let error = cib::parse(broken.as_bytes()).unwrap_err();
        assert!(!format!("{error:?} {error}").contains("S3cret"), "{error:?}");
    }
}

#[test]
fn location_rules_yield_node_and_expiry() {
    let document = r##"<constraints>
      <rsc_location id="cli-prefer-x" rsc="x" role="Started"><rule id="r" score="INFINITY" boolean-op="and">
        <expression id="e" attribute="#uname" operation="eq" value="n1" type="string"/>
        <date_expression id="d" operation="lt" end="2026-11-23 09:36:35Z"/></rule></rsc_location>
      <rsc_location id="old" rsc="x" node="n2" score="5"><lifetime><rule id="l"><date_expression id="d2" end="2026-11-24"/></rule></lifetime></rsc_location>
      <rsc_location id="either" rsc="x"><rule id="o" boolean-op="or" score="1"><expression id="f" attribute="#uname" operation="eq" value="n1"/>
        <date_expression id="d3" operation="lt" end="2026-11-23"/></rule></rsc_location>
      <rsc_location id="starts" rsc="x"><rule id="p" score="#red"><date_expression id="d4" operation="gt" start="2026-11-23" end="2026-11-24"/></rule></rsc_location>
    </constraints>"##;
    let parsed = cib::parse(document.as_bytes()).unwrap();
    let locations = parsed.constraints.unwrap().locations;
    let found: Vec<_> = locations
        .iter()
        .map(|location| (location.node.as_deref(), location.ends.as_ref().and_then(|end| end.at)))
        .collect();
    assert_eq!(
        found,
        [(Some("n1"), Some(1_795_426_595)), (Some("n2"), Some(1_795_478_400)), (None, None), (None, None)]
    );
    assert_eq!(locations[0].score.as_deref(), Some("INFINITY"));
    assert_eq!(locations[3].score.as_deref(), Some("#red"));
}

/// The expected roles are those that `crm_simulate` applies.
#[test]
fn location_role_comes_from_rule_if_present() {
    let node = r##"<expression id="e" attribute="#uname" operation="eq" value="n1"/>"##;
    let document = format!(
        r#"<constraints><rsc_location id="a" rsc="x"><rule id="r" role="master" score="-INFINITY">{node}</rule></rsc_location>
        <rsc_location id="b" rsc="x" role="Promoted"><rule id="s" score="-INFINITY">{node}</rule></rsc_location>
        <rsc_location id="c" rsc="x" role="Promoted" node="n1" score="-INFINITY"/>
        <rsc_location id="d" rsc="x" role="Started" node="n1" score="-INFINITY"/></constraints>"#
    );
    let parsed = cib::parse(document.as_bytes()).unwrap();
    let locations = parsed.constraints.unwrap().locations;
    let roles: Vec<_> = locations.iter().map(|location| location.role.as_deref()).collect();
    assert_eq!(roles, [Some("master"), None, Some("Promoted"), None]);
}

#[test]
fn temporary_constraint_has_resource_node_score_and_expiry() {
    let path = "fixtures/pacemaker-2.1.5-namespaces/leases/copy/cibadmin-constraints.xml";
    let document = std::fs::read(super::fixtures::crate_root().join(path)).unwrap();
    let parsed = cib::parse(&document).unwrap();
    let locations = parsed.constraints.unwrap().locations;
    let leases: Vec<_> = locations
        .iter()
        .filter(|location| location.id.as_deref().is_some_and(|id| id.starts_with("hatui-move-")))
        .map(|location| {
            assert_eq!(location.score.as_deref(), Some("INFINITY"));
            (location.rsc.as_deref(), location.node.as_deref(), location.ends.as_ref().and_then(|end| end.at))
        })
        .collect();
    let end = Some(1_795_644_000);
    assert_eq!(leases, [(Some("slow"), Some("node-2"), end), (Some("ms-db"), Some("node-1"), end)]);
}

#[test]
fn full_cib_yields_permanent_node_attributes() {
    let document = r#"<cib admin_epoch="0" epoch="9" num_updates="3"><configuration><nodes><node id="1" uname="a">
        <instance_attributes id="i"><nvpair id="n" name="standby" value="on"/></instance_attributes></node></nodes></configuration>
        <status><node_state id="2" uname="b" in_ccm="true"><transient_attributes id="2"><instance_attributes id="s">
        <nvpair id="m" name="standby" value="on"/></instance_attributes></transient_attributes><lrm id="2"/></node_state></status></cib>"#;
    let parsed = cib::parse(document.as_bytes()).unwrap();
    assert_eq!(parsed.header.unwrap().version, Some([0, 9, 3]));
    let nodes = parsed.nodes.unwrap();
    assert_eq!((nodes.len(), nodes[0].name.as_deref()), (1, Some("a")));
    assert_eq!(nodes[0].attributes[0].name.as_deref(), Some("standby"));
}
