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
fn cib_secrets_appear_in_no_error() {
    for broken in
        ["<cib epoch='S3cret'/>", "<cib><nvpair value='S3cret' value='S3cret'/></cib>", "<cib>S3cret<S3cret</cib>"]
    {
        let error = cib::parse_header(broken.as_bytes()).unwrap_err();
        assert!(!format!("{error:?} {error}").contains("S3cret"), "{error:?}");
    }
}
