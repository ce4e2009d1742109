//! The real tools accept what a plan writes for DRBD and Pacemaker, and the fence-peer handler works with every Pacemaker.

use std::path::PathBuf;
use std::process::Command;

use hatui_provision::spec::Spec;
use hatui_provision::{Input, Job, MachineId, Plan, plan};
use hatui_test_harness::{TempFolder, require_file, write_executable};

use super::service::configuration;
use crate::support::fixtures::{EXISTING, blank, existing, facts};

/// A temporary folder, removed after the test.
struct Folder(TempFolder);

impl Folder {
    fn new(name: &str) -> Self {
        let path = TempFolder::new(&format!("storage-{name}"));
        Self(path)
    }

    fn write(&self, name: &str, text: &str) -> PathBuf {
        let path = self.0.join(name);
        write_executable(&path, text);
        path
    }
}

/// The plan for two bare machines with this DRBD.
fn planned(module: &str) -> Plan {
    let mut spec = existing();
    spec.volumes[0].service.units = vec!["nginx.service".to_owned()];
    let machines = [0, 1].map(|at| {
        let mut machine = blank(&spec, at);
        module.clone_into(&mut machine.drbd.module);
        machine
    });
    plan(&spec, &facts(machines))
}

/// The text that a plan writes to a file of the first node.
fn file<'a>(plan: &'a Plan, path: &str) -> &'a str {
    let text = plan.steps.iter().find_map(|step| match &step.job {
        Job::Write { path: own, content: Input::Text(text), .. } if own == path && step.place == MachineId::Node(0) => {
            Some(text.as_str())
        }
        _ => None,
    });
    text.unwrap_or_else(|| panic!("{path} is not written"))
}

#[test]
fn volume_name_is_refused_exactly_if_drbdadm_rejects_it() {
    if !require_file("/usr/sbin/drbdadm") {
        return;
    }
    let folder = Folder::new("keywords");
    let lists = include_str!("../../src/spec/reserved.rs").split('"').skip(1).step_by(2).take(3);
    let keywords = lists.flat_map(str::split_whitespace).filter(|word| *word != "\\");
    let names: Vec<&str> = keywords.chain(["data", "none", "drbd0", "quorum"]).collect();
    assert!(names.len() > 100);
    for module in ["8.4.11", "9.2.18"] {
        let text = file(&planned(module), "/etc/drbd.d/store.res").replace(" 192.168.122.220:", " 127.0.0.1:");
        for name in &names {
            let is_planned = Spec::parse(&EXISTING.replace("\"store\"", &format!("\"{name}\""))).is_ok_and(|spec| {
                let mut machines = [blank(&spec, 0), blank(&spec, 1)];
                for machine in &mut machines {
                    module.clone_into(&mut machine.drbd.module);
                }
                !plan(&spec, &facts(machines)).is_refused()
            });
            let path = folder.write("named.res", &text.replace("resource store", &format!("resource {name}")));
            let mut drbdadm = Command::new("/usr/sbin/drbdadm");
            drbdadm.arg("-c").arg(path).args(["dump", name]);
            drbdadm.env("__DRBD_NODE__", "ha-node-1").env("DRBD_DRIVER_VERSION_OVERRIDE", module);
            assert_eq!(is_planned, drbdadm.output().unwrap().status.success(), "{name} with DRBD {module}");
        }
    }
}

#[test]
fn drbdadm_accepts_the_resource_file() {
    if !require_file("/usr/sbin/drbdadm") {
        return;
    }
    let folder = Folder::new("drbdadm");
    for (module, expected) in [("8.4.11", "after-resync-target"), ("9.2.18", "node-id 1;")] {
        let plan = planned(module);
        let text = file(&plan, "/etc/drbd.d/store.res");
        for node in &existing().nodes {
            // drbdadm refuses an address that this host does not have.
            let path = folder.write("store.res", &text.replace(&format!(" {}:", node.address), " 127.0.0.1:"));
            let mut drbdadm = Command::new("/usr/sbin/drbdadm");
            drbdadm.arg("-c").arg(path).args(["dump", "store"]);
            drbdadm.env("__DRBD_NODE__", &node.name).env("DRBD_DRIVER_VERSION_OVERRIDE", module);
            let output = drbdadm.output().unwrap();
            let (dump, errors) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
            assert!(output.status.success() && dump.contains(expected), "DRBD {module}: {errors}{dump}");
        }
    }
}

/// A fenced node, as Pacemaker 2.1.7 and later write it.
const FENCED: &str = r#"<cib have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options">
        <nvpair id="fencing" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha-node-1"/>
      <node id="2" uname="ha-node-2"/>
    </nodes>
    <resources>
      <clone id="store-clone">
        <primitive id="store-drbd" class="ocf" provider="linbit" type="drbd">
          <instance_attributes id="store">
            <nvpair id="resource" name="drbd_resource" value="store"/>
          </instance_attributes>
        </primitive>
      </clone>
    </resources>
  </configuration>
  <status>
    <node_state id="1" uname="ha-node-1" in_ccm="1766000000" crmd="1766000001" join="member" expected="member"/>
    <node_state id="2" uname="ha-node-2" in_ccm="0" crmd="0" join="down" expected="down"/>
  </status>
</cib>
"#;

#[test]
fn fence_peer_handler_detects_fenced_peer() {
    for (module, name) in [("8.4.11", "crm-fence-peer.sh"), ("9.2.18", "crm-fence-peer.9.sh")] {
        if !require_file(&format!("/usr/lib/drbd/{name}")) {
            return;
        }
        let folder = Folder::new(name);
        let handler = folder.write(name, file(&planned(module), &format!("/etc/hatui/{name}")));
        folder.write("cib.xml", FENCED);
        folder.write("cibadmin", "#!/bin/sh\ncd \"${0%/*}\"\necho \"$*\" >>calls\ncat cib.xml\n");
        folder.write("uname", "#!/bin/sh\necho ha-node-1\n");
        folder.write("logger", "#!/bin/sh\ncat >/dev/null\n");
        folder.write("crmadmin", "#!/bin/sh\n");
        let path = format!("{}:/usr/sbin:/usr/bin:/sbin:/bin", folder.0.display());
        let mut bash = Command::new("bash");
        bash.arg(handler).args(["--timeout", "6", "--lock-file", "NONE"]).env("PATH", path);
        for (key, value) in [
            ("DRBD_RESOURCE", "store"),
            ("DRBD_PEER", "ha-node-2"),
            ("DRBD_MINOR", "0"),
            ("DRBD_MY_NODE_ID", "0"),
            ("DRBD_PEER_NODE_ID", "1"),
            ("DRBD_NODE_ID_0", "ha-node-1"),
            ("DRBD_NODE_ID_1", "ha-node-2"),
            ("UP_TO_DATE_NODES", "0x1"),
        ] {
            bash.env(key, value);
        }
        bash.output().unwrap();
        // The unpatched handler repeats the query until its timeout.
        let calls = std::fs::read_to_string(folder.0.join("calls")).unwrap();
        assert_eq!(calls.lines().filter(|call| call.starts_with("-Q -t")).count(), 1, "{name}: {calls}");
    }
}

#[test]
fn pacemaker_starts_the_service_where_the_volume_is_promoted() {
    if !require_file("/usr/sbin/cibadmin") || !require_file("/usr/sbin/crm_simulate") {
        return;
    }
    let folder = Folder::new("pacemaker");
    let empty = Command::new("/usr/sbin/cibadmin").arg("--empty").output().unwrap().stdout;
    let cib = folder.write("cib.xml", &String::from_utf8(empty).unwrap());
    let run = |program: &str, arguments: &[&str]| {
        let output = Command::new(program).args(arguments).env("CIB_file", &cib).output().unwrap();
        let (text, errors) = (String::from_utf8_lossy(&output.stdout), String::from_utf8_lossy(&output.stderr));
        assert!(output.status.success(), "{program} {arguments:?}: {errors}{text}");
        text.into_owned()
    };
    // The score is that of the DRBD agent, which does not run here.
    let rest = r#"<configuration>
        <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="ha-node-1"/><node id="2" uname="ha-node-2"/></nodes>
        <constraints><rsc_location id="score" rsc="store-clone" role="Promoted" node="ha-node-2" score="10"/></constraints>
        </configuration>"#;
    for change in [configuration(&planned("8.4.11")).as_str(), rest] {
        run("/usr/sbin/cibadmin", &["--modify", "--allow-create", "--xml-text", change]);
    }
    let file = cib.to_str().unwrap();
    run("/usr/sbin/crm_verify", &["--xml-file", file]);
    let nodes = ["--node-up", "ha-node-1", "--node-up", "ha-node-2"];
    let arguments = [["--simulate", "--quorum=true", "--xml-file", file], nodes].concat();
    let text = run("/usr/sbin/crm_simulate", &arguments);
    let (_, end) = text.split_once("Revised Cluster Status").unwrap();
    for expected in ["Promoted: [ ha-node-2 ]", "store-fs", "store-ip", "store-nginx"] {
        let line = end.lines().find(|line| line.contains(expected)).unwrap_or_default();
        assert!(line.contains("ha-node-2"), "{expected}: {text}");
    }
}
