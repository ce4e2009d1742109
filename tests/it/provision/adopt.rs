//! Clusters that hatui did not make: described, and never changed.

use hatui_provision::spec::Spec;
use hatui_provision::{Facts, File, Level, Machine, PlanState, Probe, Unit, describe_cluster, destroy, plan};

use crate::findings::cases;
use crate::support::cases::play::{Order, play};
use crate::support::provision_fixtures::{blank, existing, facts, golden};
use crate::support::provisioning::volumes::set_copy;

const COROSYNC: &str = "totem {
    version: 2
    cluster_name: payroll
    token: 10000
    transport: udpu
}
quorum {
    two_node: 1
}
nodelist {
    node {
        ring0_addr: 192.168.122.220
        nodeid: 1
    }
    node {
        ring0_addr: 192.168.122.222
        nodeid: 2
    }
}
";

const RESOURCE: &str = "resource data {
    device /dev/drbd3;
    disk /dev/vg/data;
    disk { fencing resource-and-stonith; }
    net { protocol C; shared-secret hunter2; }
    handlers { fence-peer /usr/lib/drbd/crm-fence-peer.sh; after-resync-target /usr/lib/drbd/crm-unfence-peer.sh; }
    on ha-node-1 { address 192.168.122.220:7790; }
    on ha-node-2 { address 192.168.122.222:7790; }
}
";

/// Made with crmsh.
const CIB: &str = r#"<configuration>
  <crm_config><cluster_property_set id="o1"><nvpair id="o2" name="stonith-enabled" value="true"/></cluster_property_set></crm_config>
  <nodes><node id="2" uname="ha-node-2"><instance_attributes id="n1"><nvpair id="n2" name="standby" value="off"/></instance_attributes></node></nodes>
  <resources>
    <clone id="ms_drbd">
      <meta_attributes id="m1"><nvpair id="m2" name="promotable" value="true"/><nvpair id="m3" name="notify" value="true"/></meta_attributes>
      <primitive id="p_drbd" class="ocf" provider="linbit" type="drbd">
        <instance_attributes id="d1"><nvpair id="d2" name="drbd_resource" value="data"/></instance_attributes>
        <operations><op id="d3" name="monitor" interval="29s" role="Master"/></operations>
      </primitive>
    </clone>
    <group id="g_web">
      <primitive id="p_tmp" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="t1">
          <nvpair id="t2" name="device" value="tmpfs"/>
          <nvpair id="t3" name="directory" value="/srv/tmp"/>
        </instance_attributes>
      </primitive>
      <primitive id="p_fs" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="f1">
          <nvpair id="f2" name="device" value="/dev/drbd3"/>
          <nvpair id="f3" name="directory" value="/srv/data"/>
          <nvpair id="f4" name="fstype" value="xfs"/>
        </instance_attributes>
      </primitive>
      <primitive id="p_ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="i1"><nvpair id="i2" name="ip" value="192.168.122.230"/></instance_attributes>
      </primitive>
      <primitive id="p_web" class="systemd" type="nginx"><operations><op id="stop" name="stop" timeout="100s"/><op id="watch" name="monitor" interval="30s"/></operations></primitive>
    </group>FENCING
  </resources>
  <constraints>
    <rsc_colocation id="with" rsc="g_web" with-rsc="ms_drbd" with-rsc-role="Master" score="INFINITY"/>
    <rsc_order id="after" first="ms_drbd" first-action="promote" then="g_web" then-action="start"/>
  </constraints>
</configuration>"#;

fn device(node: &str, ip: &str) -> String {
    let pairs =
        [("ip", ip), ("lanplus", "1"), ("password", "hunter2"), ("pcmk_host_list", node), ("pcmk_delay_max", "9")];
    let pairs = pairs.map(|(name, value)| format!(r#"<nvpair id="{node}-{name}" name="{name}" value="{value}"/>"#));
    format!(
        r#"<primitive id="st-{node}" class="stonith" type="fence_ipmilan"><instance_attributes id="{node}">{}</instance_attributes></primitive>"#,
        pairs.concat()
    )
}

/// A running cluster that someone else made, with one text of its configuration replaced by another.
fn running(old: &str, new: &str) -> Facts {
    let spec = existing();
    let cib = CIB.replace("FENCING", &[device("ha-node-1", "10.0.0.11"), device("ha-node-2", "10.0.0.12")].concat());
    let file = |text: &str| File { text: Some(text.replace(old, new)), ..File::default() };
    facts([0, 1].map(|at| {
        let mut machine = Machine { cib: Some(cib.replace(old, new)), online: spec.names(), ..blank(&spec, at) };
        machine.files.insert("/etc/corosync/corosync.conf".to_owned(), file(COROSYNC));
        machine.files.insert("/etc/drbd.d/r0.res".to_owned(), file(RESOURCE));
        machine.agents.insert("fence_ipmilan".to_owned(), Vec::new());
        machine.packages.extend(
            [("pacemaker", "2.1.5-1"), ("drbd-utils", "9.22.0-1")]
                .map(|(name, version)| (name.to_owned(), version.replace(old, new))),
        );
        machine.units.extend(
            [("pacemaker", true), ("nginx", false)]
                .map(|(name, enabled)| (format!("{name}.service"), Unit { enabled, active: true })),
        );
        set_copy(&mut machine, &"xfs Secondary UpToDate Connected".replace(old, new));
        machine.drbd.replicas = machine.drbd.replicas.into_values().map(|copy| ("data".to_owned(), copy)).collect();
        machine
    }))
}

fn adopted() -> Spec {
    Spec::parse(&describe_cluster(&running("", "")).text()).unwrap()
}

#[test]
fn adopted_cluster_needs_no_change() {
    let facts = running("", "");
    let text = describe_cluster(&facts).text() + "\n" + &super::plan_text(&adopted(), &facts);
    assert!(!text.contains("hunter2"));
    golden("adopted", &text);
    let plan = plan(&adopted(), &facts);
    assert!(plan.steps.is_empty() && plan.checks.iter().all(|check| check.level == Level::Note), "{plan:?}");
}

#[test]
fn value_that_an_edit_has_hidden_is_not_in_the_file_and_is_no_drift() {
    let job = r#"<resources><primitive id="job" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="j1">
        <nvpair id="j2" name="fake" value="Zebra9"/><nvpair id="j3" name="state" value="/run/a"/></instance_attributes></primitive>"#;
    let facts = running("<resources>", job);
    let file = hatui_provision::describe_cluster_hiding(&facts, &["j2".to_owned()].into()).text();
    assert!(file.contains("fake=(hidden) state=/run/a") && !file.contains("Zebra9"), "{file}");
    for (facts, drift) in [(facts, 0), (running("<resources>", &job.replace("/run/a", "/run/b")), 1)] {
        let checks = plan(&Spec::parse(&file).unwrap(), &facts).checks;
        assert_eq!(checks.iter().filter(|check| check.level == Level::Drift).count(), drift, "{checks:?}");
    }
}

#[test]
fn file_without_the_values_of_a_template_has_no_drift() {
    let with_template = r#"<resources><template id="base" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="b1"><nvpair id="b2" name="fake" value="1"/></instance_attributes></template>
        <primitive id="job" template="base"/>"#;
    let facts = running("<resources>", with_template);
    let changed = running("<resources>", &with_template.replace(r#"value="1""#, r#"value="2""#));
    let file = describe_cluster(&facts).text();
    // Release 0.2.0 found neither an agent nor a parameter.
    let released = file.replace("ocf:pacemaker:Dummy fake=1", ":");
    assert_ne!(file, released);
    for (text, facts, drift) in [(&file, &facts, 0), (&released, &facts, 0), (&file, &changed, 1)] {
        let checks = plan(&Spec::parse(text).unwrap(), facts).checks;
        assert_eq!(checks.iter().filter(|check| check.level == Level::Drift).count(), drift, "{checks:?}");
    }
}

#[test]
fn adopted_file_has_no_secret_of_the_table() {
    let set = r#"<instance_attributes id="ha-node-1">"#;
    let device = running(set, &format!("{set}{}", hatui_test_harness::secrets::pairs()));
    let other = running("<resources>", &format!("<resources>{}", hatui_test_harness::secrets::primitive()));
    for facts in [device, other] {
        let file = describe_cluster(&facts).text();
        let text = super::plan_text(&adopted(), &facts) + &file;
        assert!(file.contains("dsn") && !text.contains("hunter"), "{text}");
    }
}

#[test]
fn a_secret_under_a_misspelled_name_is_not_copied() {
    let text = describe_cluster(&running(r#"name="password""#, r#"name="pasword""#)).text();
    assert!(!text.contains("hunter2") && Spec::parse(&text).is_ok(), "{text}");
}

/// Mistakes in the configuration: a text, and its replacement.
const MISTAKES: &[(&str, &str)] = &[
    (r#"enabled" value="true""#, r#"enabled" value="false""#),
    (r#"list" value="ha-node-2""#, r#"list" value="node-2""#),
    (
        "<constraints>",
        r#"<fencing-topology><fencing-level target="ha-node-2" index="1" devices="x"/></fencing-topology><constraints>"#,
    ),
    ("/srv/tmp", "/srv/scratch"),
    ("two_node: 1", ""),
    ("</nodes>", r#"<node id="3" uname="ha-node-3"/><node id="far" uname="far" type="remote"/></nodes>"#),
    ("resource-and-stonith", "dont-care"),
    ("crm-fence-peer.sh", "crm-fence-peer.9.sh"),
    ("2.1.5-1", "3.0.0-2"),
    ("after-resync-target", "out-of-sync"),
    ("protocol C;", "protocol A; after-sb-1pri discard-secondary;"),
    ("UpToDate Connected", "UpToDate StandAlone"),
    (r#" with-rsc-role="Master""#, ""),
    (r#"first-action="promote""#, ""),
    (r#"role="Master" score="INFINITY""#, r#"role="Master" score="100""#),
    (r#"first-action="promote""#, r#"kind="Optional" first-action="promote""#),
    ("disk { fencing resource-and-stonith; }", "options { quorum majority; }"),
    (r#""stonith-enabled" value="true""#, r#""stonith-watchdog-timeout" value="10s""#),
    ("<constraints>", r#"<constraints><rsc_location id="drbd-fence-by-handler-data-ms_drbd" rsc="ms_drbd"/>"#),
    (
        "<constraints>",
        r#"<constraints><rsc_location id="cli-ban-g_web" rsc="g_web" node="ha-node-2" score="-INFINITY"/>"#,
    ),
    (r#"value="9""#, r#"value="0""#),
    (r#"value="off""#, r#"value="on""#),
    ("stonith-enabled", "maintenance-mode"),
    ("/dev/vg/data", "/dev/vdb"),
    (r#"timeout="100s""#, r#"timeout="200s""#),
    ("token: 10000", "token: 3000"),
    ("/srv/data", "/srv/other"),
];

type Fault = (&'static str, fn(&mut Machine));

/// Faults on the second node.
const FAULTS: &[Fault] = &[
    ("unit missing", |node| node.units.retain(|name, _| name != "nginx.service")),
    ("units at boot", |node| node.units.values_mut().for_each(|unit| unit.enabled = !unit.enabled)),
    ("agent missing", |node| node.agents.clear()),
    ("standby until its restart", |node| node.standby.push(node.name.clone())),
    ("failed fencing", |node| node.unfenced.push(node.name.clone())),
    ("failed start", |node| node.failed.push("p_web".to_owned())),
    ("offline", |node| node.online.clear()),
    ("resource file missing", |node| drop(node.files.remove("/etc/drbd.d/r0.res"))),
    ("other key", |node| drop(node.files.insert("/etc/corosync/authkey".to_owned(), File::default()))),
    ("other module at boot", |node| drop(node.drbd.kernels.insert(node.kernel.clone(), "9.2.12".to_owned()))),
    ("LINSTOR", |node| drop(node.packages.insert("linstor-satellite".to_owned(), String::new()))),
    ("CIB unreadable", |node| node.unread.push(("cib".to_owned(), "no answer".to_owned()))),
];

#[test]
fn failover_risks_and_drift_are_reported_without_steps() {
    let mistakes = MISTAKES.iter().map(|(old, new)| (format!("{old} => {new}"), running(old, new)));
    let faults = FAULTS.iter().map(|(name, fault)| {
        let mut facts = running("", "");
        let Probe::Read(node) = &mut facts.nodes[1] else { panic!("it was read") };
        fault(node);
        ((*name).to_owned(), facts)
    });
    let texts = mistakes.chain(faults).map(|(name, facts)| {
        let mut plan = plan(&adopted(), &facts);
        plan.checks.retain(|check| check.level != Level::Note || !check.fix.is_empty());
        assert!(plan.steps.is_empty() && !plan.checks.is_empty(), "{name}");
        format!(
            "# {name}\n{}",
            hatui_ui::report::provision::provision_text(&adopted(), &facts, &plan).replace("\n\n", "\n")
        )
    });
    golden("adopted-mistakes", texts.collect::<Vec<_>>().join("\n"));
}

#[test]
fn plan_and_monitor_agree_on_id_severity_and_fix() {
    let cases = cases();
    for (rule, old, new) in [
        ("quorum-ignored", r#""stonith-enabled" value="true""#, r#""no-quorum-policy" value="ignore""#),
        ("quorum-fragile", "two_node: 1", ""),
        ("two-without-fencing", r#"enabled" value="true""#, r#"enabled" value="false""#),
        ("maintenance-mode", "stonith-enabled", "maintenance-mode"),
        ("node-standby", r#"value="off""#, r#"value="on""#),
        ("failover-hangs", "2.1.5-1", "3.0.0-2"),
    ] {
        let plan = plan(&adopted(), &running(old, new));
        let check = plan.checks.iter().find(|check| check.what.ends_with(&format!("[{rule}]"))).expect(rule);
        let with_rule = cases.iter().filter(|(_, case)| case.findings.iter().any(|line| line.contains(rule)));
        let monitored = with_rule.flat_map(|(_, case)| play(case, Order::Named).raw);
        let same_rule: Vec<_> = monitored.filter(|finding| finding.rule.id() == rule).collect();
        // The cases of the monitor have the handlers of DRBD 9.
        let agrees = same_rule.iter().any(|finding| {
            format!("{:?}", finding.severity).replace("Info", "Note") == format!("{:?}", check.level)
                && finding.fix().join("; ").replace(".9.sh", ".sh") == check.fix
        });
        assert!(agrees, "{check:?}\n{same_rule:?}");
    }
}

#[test]
fn a_warning_that_breaks_the_next_failover_keeps_the_exit_code() {
    let plan = plan(&adopted(), &running("two_node: 1", ""));
    assert!(plan.exit_code() == 1 && plan.checks[0].what.ends_with("because of: quorum-fragile"), "{plan:?}");
}

#[test]
fn a_fix_names_the_option_that_is_in_force() {
    let plan = plan(&adopted(), &running(r#""stonith-enabled" value="true""#, r#""fencing-enabled" value="false""#));
    assert_eq!(
        plan.checks[0].fix,
        "when all nodes are online, and each has a fence device that works: \
         `hatui property set fencing-enabled=true`, or: crm_attribute -n fencing-enabled -v true"
    );
}

#[test]
fn shared_bmc_is_critical() {
    let facts = running("10.0.0.12", "10.0.0.11");
    let plan = plan(&Spec::of(&describe_cluster(&facts)).unwrap(), &facts);
    assert!(plan.exit_code() == 1 && plan.checks[0].what.contains("the wrong node is fenced"), "{plan:?}");
}

#[test]
fn foreign_cluster_is_not_changed() {
    let mut facts = running("", "");
    for plan in [
        plan(&existing(), &facts),
        plan(&Spec { is_adopted: false, ..adopted() }, &facts),
        destroy(&adopted(), &facts, &[]),
    ] {
        assert!(plan.is_refused() && plan.steps.is_empty(), "{plan:?}");
    }
    facts.nodes[1] = Probe::Unread("no route".to_owned());
    assert_eq!(plan(&adopted(), &facts).state(), PlanState::Unknown);
}

#[test]
fn a_new_cluster_needs_fencing() {
    let mut spec = existing();
    spec.fencing = None;
    let plan = plan(&spec, &facts([blank(&spec, 0), blank(&spec, 1)]));
    assert!(plan.is_refused());
}
