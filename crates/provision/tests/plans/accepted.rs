//! The real tools accept what a plan writes.

use std::process::{Command, Output};

use hatui_provision::spec::Spec;
use hatui_provision::{Facts, Input, Job, Plan, Probe, plan};
use hatui_test_harness::{Sandbox, TempFolder, require_command};

use crate::support::fixtures::{blank, existing, facts, host, libvirt_spec};

fn assert_accepted(output: &Output, what: &str) {
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "{what}\n{errors}{}", String::from_utf8_lossy(&output.stdout));
}

fn bare(spec: &Spec) -> Facts {
    facts([blank(spec, 0), blank(spec, 1)])
}

/// The text that a plan writes to a file.
fn written(plan: &Plan, path: &str) -> String {
    let text = plan.steps.iter().find_map(|step| match &step.job {
        Job::Write { path: other, content: Input::Text(text), .. } if other == path => Some(text.clone()),
        _ => None,
    });
    text.unwrap()
}

/// The commands with this program, and their inputs.
fn inputs(plan: &Plan, program: &str) -> Vec<(String, String)> {
    let input = |job: &Job| match job {
        Job::Run(argv, Input::Text(input)) if argv.program().starts_with(program) => {
            Some((argv.program().to_owned(), input.clone()))
        }
        _ => None,
    };
    plan.steps.iter().filter_map(|step| input(&step.job)).collect()
}

/// Checks a file for Corosync on a host with the addresses and the key of a node.
const COROSYNC: &str = r#"
ip link set lo up
ip address add 192.168.122.220/24 dev lo
ip address add 10.0.0.1/24 dev lo
mount -t tmpfs none /etc/corosync
printf %s "$1" >/etc/corosync/corosync.conf
(umask 377; head -c 256 /dev/urandom >/etc/corosync/authkey)
exec corosync -t
"#;

#[test]
fn corosync_accepts_its_configuration() {
    let has_tools = || require_command(&["unshare", "--net", "ip", "link"]) && require_command(&["corosync", "-v"]);
    let Some(sandbox) = Sandbox::start().filter(|_| has_tools()) else { return };
    let (encrypted, mut old, mut two_links) = (existing(), existing(), existing());
    old.corosync.udpu = true;
    two_links.nodes[0].link = Some("10.0.0.1".parse().unwrap());
    two_links.nodes[1].link = Some("10.0.0.2".parse().unwrap());
    for spec in [encrypted, old, two_links] {
        let text = written(&plan(&spec, &bare(&spec)), "/etc/corosync/corosync.conf");
        let output = sandbox.command("unshare").args(["--net", "sh", "-c", COROSYNC, "sh", &text]).output().unwrap();
        assert_accepted(&output, &text);
    }
}

#[test]
fn pacemaker_accepts_its_configuration() {
    if !require_command(&["crm_verify", "--version"]) || !require_command(&["cibadmin", "--version"]) {
        return;
    }
    let folder = TempFolder::new("pacemaker");
    let (cib, change) = (folder.join("cib.xml"), folder.join("change.xml"));
    std::fs::write(&cib, Command::new("cibadmin").arg("--empty").output().unwrap().stdout).unwrap();
    let spec = existing();
    let changes = inputs(&plan(&spec, &bare(&spec)), "cibadmin");
    assert!(!changes.is_empty());
    for (_, xml) in changes {
        std::fs::write(&change, &xml).unwrap();
        let mut cibadmin = Command::new("cibadmin");
        cibadmin.args(["--modify", "--allow-create", "--xml-file"]).arg(&change).env("CIB_file", &cib);
        assert_accepted(&cibadmin.output().unwrap(), &xml);
    }
    let output = Command::new("crm_verify").arg("-V").arg("--xml-file").arg(&cib).output().unwrap();
    assert_accepted(&output, &std::fs::read_to_string(&cib).unwrap());
    assert!(output.stderr.is_empty(), "{}", String::from_utf8_lossy(&output.stderr));
}

#[test]
fn fence_agent_metadata_has_planned_parameters() {
    if !require_command(&["fence_virsh", "-o", "metadata"]) {
        return;
    }
    let (existing, made) = (existing(), libvirt_spec());
    let on_libvirt = Facts { hosts: vec![Probe::Read(Box::new(host()))], ..bare(&made) };
    let mut tests = inputs(&plan(&existing, &bare(&existing)), "fence_");
    tests.extend(inputs(&plan(&made, &on_libvirt), "fence_"));
    assert_eq!(tests.len(), 4);
    for (agent, input) in tests {
        let metadata = Command::new(&agent).args(["-o", "metadata"]).output().unwrap().stdout;
        let metadata = String::from_utf8(metadata).unwrap();
        // The fencer passes `nodename` to every agent.
        for line in input.lines().filter(|line| !line.starts_with("nodename=")) {
            let (name, _) = line.split_once('=').unwrap();
            assert!(metadata.contains(&format!("<parameter name=\"{name}\"")), "{agent}: {name}");
        }
    }
}

#[test]
fn apt_and_needrestart_accept_their_files() {
    if !require_command(&["apt-config", "dump"]) || !require_command(&["perl", "-v"]) {
        return;
    }
    let (mut spec, folder) = (existing(), TempFolder::new("restarts"));
    spec.volumes[0].service.units.push("mariadb.service".to_owned());
    let mut machines = [blank(&spec, 0), blank(&spec, 1)];
    for package in ["needrestart", "unattended-upgrades"] {
        machines[0].packages.insert(package.to_owned(), "1-1".to_owned());
    }
    let plan = plan(&spec, &facts(machines));
    let file = folder.join("file");
    std::fs::write(&file, written(&plan, "/etc/apt/apt.conf.d/52hatui")).unwrap();
    let output = Command::new("apt-config").arg("-c").arg(&file).arg("dump").output().unwrap();
    assert_accepted(&output, "apt.conf");
    for package in ["corosync", "mariadb"] {
        assert!(String::from_utf8_lossy(&output.stdout).contains(&format!("Package-Blacklist:: \"{package}\"")));
    }
    // As needrestart reads its files.
    std::fs::write(&file, written(&plan, "/etc/needrestart/conf.d/hatui.conf")).unwrap();
    let program = "our %nrconf; eval do { local (@ARGV, $/) = shift; <> }; die $@ if $@; \
                   exit !grep { 'corosync.service' =~ /$_/ } keys %{$nrconf{override_rc}}";
    assert_accepted(&Command::new("perl").args(["-e", program]).arg(&file).output().unwrap(), "needrestart");
}
