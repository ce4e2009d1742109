//! What only some sites have: other kinds of fencing, a host for each node, DRBD 9, a file system to import. The real tools read
//! what is written for them.

use hatui_base::wire::Argv;
use hatui_provision::spec::Spec;
use hatui_provision::{Erasure, Facts, Input, Job, Level, Machine, MachineId, Plan, Probe, plan, plan_erasing};
use hatui_test_harness::{Sandbox, require_command};
use hatui_ui::report::provision::checks_text;
use ipnet::IpNet;

use crate::support::provision_fixtures::{EXISTING, blank, facts, golden, host};
use crate::support::provisioning::in_sandbox::InSandbox as _;

const MODULE: &str = include_str!("../../../crates/provision/src/plan/module.sh");
const THIRD: &str = "[[node]]\nname = 'ha-node-3'\naddress = '192.168.122.224'\nfence.ip = '10.0.0.13'\n";
const NINE: &str = "[drbd]\nversion = '9.2.12'\npackages = ['drbd-dkms']\n";
const PDUS: &str = "[[fence]]\nname = 'a'\nagent = 'fence_apc'\nip = 'pdu-a'\n[[fence]]\nname = 'b'\nagent = 'fence_apc'\nip = 'pdu-b'\n";

/// The usual file with more lines for its volume and at its end.
fn file(volume: &str, more: &str) -> Spec {
    Spec::parse(&(EXISTING.replace("[[volume]]", &format!("[[volume]]\n{volume}")) + more)).unwrap()
}

fn bare(spec: &Spec) -> Facts {
    let mut facts =
        facts(spec.node_indexes().map(|at| Machine { watchdog: Some("iTCO_wdt".to_owned()), ..blank(spec, at) }));
    facts.add(MachineId::Qnetd, Probe::Read(Box::default()));
    facts
}

fn refusals(mut plan: Plan) -> String {
    plan.checks.retain(|check| check.level <= Level::Refused);
    checks_text(&plan.checks)
}

#[test]
fn the_real_tools_accept_each_kind_of_cluster() {
    let Some(sandbox) = Sandbox::start()
        .filter(|_| require_command(&["crm_verify", "--version"]) && require_command(&["drbdadm", "--version"]))
    else {
        return;
    };
    let (three, scsi) =
        (format!("{THIRD}{NINE}"), "[[fence]]\nname = 'san'\nlevel = 1\nagent = 'fence_scsi'\ndevices = '/dev/sdx'\n");
    let xvm = "[[fence]]\nname = 'xvm'\nagent = 'fence_xvm'\nkey_file = 'file:/etc/cluster/fence_xvm.key'\n";
    for (volume, more, expected) in [
        (
            "nodes = ['ha-node-1', 'ha-node-2', 'ha-node-3']",
            three.as_str(),
            &["majority;", "node-id 2;", "store-drbd:2"][..],
        ),
        ("tiebreaker = 'ha-node-1'", &three, &["none;", "Promoted: [ ha-node-2 ]"]),
        ("nodes = ['ha-node-2', 'ha-node-3']", THIRD, &["Promoted: [ ha-node-2 ]", "Unpromoted: [ ha-node-3 ]"]),
        ("", PDUS, &[r#"index="2" devices="fence-ha-node-1_a,fence-ha-node-1_b""#]),
        ("", scsi, &["Fence (on) ha-node-1"]),
        ("", xvm, &[r#"value="/etc/hatui/fence-ha-node-1_xvm.key_file""#]),
        ("", &format!("{THIRD}{PDUS}[sbd]\n"), &[r#"target="ha-node-3" index="9" devices="watchdog""#]),
        ("", "[corosync]\nqdevice = '10.0.0.9'\n[sbd]\n", &[r#"watchdog-timeout" value="70s""#]),
    ] {
        let spec = file(volume, more);
        let plan = plan(&spec, &bare(&spec));
        assert!(!plan.is_refused(), "{}", refusals(plan));
        sandbox.shell("cibadmin --empty >/run/cib.xml; head -c 256 /dev/urandom >/etc/corosync/authkey");
        sandbox.shell("mkdir -p /etc/hatui; echo 0123456789abcdef >/etc/hatui/drbd-secret");
        for step in &plan.steps {
            let (job, Input::Text(text)) = (&step.job, step.job.input()) else { continue };
            let (code, output) = match job {
                Job::Write { path, .. } if path.contains("corosync.conf") || path.contains("drbd.d") => {
                    sandbox.step(job, text)
                }
                Job::Run(argv, _) if argv.program() == "cibadmin" => sandbox.run(
                    &Argv::new("env").arg("CIB_file=/run/cib.xml").args(argv.as_slice().iter().cloned()),
                    text.as_bytes(),
                ),
                _ => continue,
            };
            assert_eq!(code, Some(0), "{output}");
        }
        // The first node has the best copy, if it has one.
        let (nodes, module) = (spec.nodes.len(), if spec.module.is_some() { "9.2.12" } else { "8.4.11" });
        let output = sandbox.shell(&format!(
            r#"set -e; export CIB_file=/run/cib.xml __DRBD_NODE__=ha-node-2 DRBD_DRIVER_VERSION_OVERRIDE={module}
            unshare -n sh -ec 'ip link set lo up; ip address add 192.168.122.222/24 dev lo; corosync -t; drbdadm dump store'
            for n in $(seq {nodes}); do
              cibadmin --create -o nodes --xml-text "<node id='$n' uname='ha-node-$n'/>"
              crm_attribute -N ha-node-$n -n master-store-drbd -v $((10000 - n * 1000)); up="$up -u ha-node-$n"
            done
            crm_simulate -S -q true $up -x $CIB_file -O /run/after.xml; crm_verify -VV -x /run/after.xml; cat $CIB_file"#
        ));
        assert!(expected.iter().all(|part| output.contains(part)), "{expected:?}\n{output}");
    }
}

#[test]
fn each_node_is_fenced_via_own_host_and_needs_fallback() {
    let text = include_str!("../../libvirt/cluster.toml")
        .replace("[machines]", "[machines]\nnetwork = 'lan'\ngateway = '192.168.122.254'");
    let text = text.replace("122.222\"", "122.222\"\nlibvirt = 'qemu+ssh://root@kvm-2/system'");
    let planned = |more: &str| {
        let spec = Spec::parse(&format!("{text}{more}")).unwrap();
        let mut hosts = [host(), host()];
        hosts[spec.nodes[1].host].network = vec!["192.168.122.2/24".parse::<IpNet>().unwrap()];
        plan(
            &spec,
            &Facts {
                hosts: hosts.map(|host| Probe::Read(Box::new(host))).into(),
                nodes: vec![Probe::Absent; 2],
                ..facts([])
            },
        )
    };
    assert!(refusals(planned("")).contains("whose libvirt host has failed"));
    let plan = planned(PDUS);
    let job = |description: &str| {
        format!("{:?}", plan.steps.iter().find(|step| step.description.starts_with(description)).unwrap().job)
    };
    assert!(job("root@kvm-2: ha-node-2: define").contains("<name>ha-node-2<"));
    assert!(job("root@kvm-2: allow").contains(r#""my_cluster", "ha-node-2"]"#));
    assert!(job("ha-node-1: test the fence device fence-ha-node-2").contains("ip=192.168.122.2\\n"));
    assert!(job("ha-node-2: test the fence device fence-ha-node-1").contains("ip=192.168.122.1\\n"));
}

#[test]
fn unsafe_fencing_and_imports_are_refused() {
    let mut text = String::new();
    for more in ["[[fence]]\nname = 'san'\nagent = 'fence_scsi'\n", "[sbd]\ndevices = ['/dev/vda', '/dev/sdx']\n"] {
        let spec = file("", more);
        text += &refusals(plan(&spec, &bare(&spec)));
    }
    // The sizes of the file systems on both disks in GiB, and which are imported.
    for (sizes, imported) in [([0, 4], &[1][..]), ([1, 1], &[0, 1]), ([1, 1], &[0])] {
        let mut spec = file("", "");
        let machines = [0, 1].map(|at| {
            spec.nodes[at].disks.insert("store".to_owned(), "/dev/vdb".to_owned());
            let mut machine = blank(&spec, at);
            machine.disks[1].filled = sizes[at] << 30;
            machine.disks[1].signatures.extend((sizes[at] > 0).then(|| "ext4".to_owned()));
            machine
        });
        let import = |at: &usize| Erasure { keeps: true, ..Erasure::of(&machines[*at].name, &machines[*at].disks[1]) };
        let allowed: Vec<_> = imported.iter().map(import).collect();
        text += &refusals(plan_erasing(&spec, &facts(machines), &allowed));
    }
    golden("sites-refused", text);
}

#[test]
fn metadata_is_converted_once_and_keeps_its_generation() {
    let Some(sandbox) = Sandbox::start().filter(|_| require_command(&["drbdadm", "--version"])) else { return };
    let Some(disk) = sandbox.disk() else { return };
    let meta =
        |version: &str, args: &str| sandbox.shell(&format!("drbdmeta --force 9 {version} {disk} internal {args}"));
    sandbox.shell(&format!("mkdir -p /run/lock && mkfs.ext4 -q {disk} 16M"));
    meta("v08", "create-md");
    let check = || sandbox.run(&Argv::new("bash").args(["-c", MODULE, "module", "check", &disk]), b"");
    // Changes for the peer, and a Primary that crashed.
    for generations in ["00000000000ABCD0:00000000000ABCC0:0:0:1:1:0", "00000000000ABCD0:0:0:0:1:1:1"] {
        meta("v08", &format!("set-gi {generations}"));
        assert!(check().1.contains("is not equal to the other copy"), "{generations}");
    }
    meta("v08", "set-gi 00000000000ABCD0:0:0:0:1:1:0");
    assert_eq!(check(), (Some(0), String::new()));
    let convert = || sandbox.run(&Argv::new("bash").args(["-c", MODULE, "module", "convert", &disk]), b"");
    let (code, output) = convert();
    assert_eq!(code, Some(0), "{output}");
    assert_ne!(convert().0, Some(0));
    assert!(meta("v09", "get-gi --node-id 1").contains("00000000000ABCD0"));
    sandbox.shell(&format!(
        "e2fsck -fn {disk} && echo \"resource r {{ device minor 9; disk {disk}; meta-disk internal; disk {{ fencing resource-only; }} \
         on $(uname -n) {{ address 192.0.2.1:1; }} on b {{ address 10.0.0.2:1; }} }}\" >/etc/drbd.d/r.res"
    ));
    // The file is still that for DRBD 8.4, and has an old address.
    let copy = sandbox.facts().replica("r");
    assert_eq!((copy.format, copy.peers, copy.is_new), (9, 1, false));
}

#[test]
fn source_from_git_and_from_a_tarball_is_laid_out_for_dkms() {
    let Some(sandbox) = Sandbox::start().filter(|_| require_command(&["git", "--version"])) else { return };
    let sum = sandbox.shell(&format!(
        "cp -r {}/tests/libvirt/drbd /run/drbd-9 && mount -t tmpfs none /usr/src && cd /run && tar czf drbd.tgz drbd-9 && \
         cd drbd-9 && git init -q && git add . && git -c user.name=a -c user.email=a@b commit -qm a && git tag v9 && \
         mkdir /usr/src/drbd-9.3 && sha256sum </run/drbd.tgz",
        env!("CARGO_MANIFEST_DIR")
    ));
    let fetch = |args: [&str; 4]| sandbox.run(&Argv::new("bash").args(["-c", MODULE, "module"]).args(args), b"").1;
    fetch(["git", "9.1", "/run/drbd-9", "v9"]);
    assert!(fetch(["tarball", "9.2", "/run/drbd.tgz", &"0".repeat(64)]).contains("has another SHA-256 sum"));
    fetch(["tarball", "9.2", "/run/drbd.tgz", &sum[..64]]);
    assert!(fetch(["git", "9.3", "/run/drbd-9", "v9"]).contains("hatui did not make it"));
    let found = sandbox
        .shell("cd /usr/src && test -s drbd-9.1/src/drbd/.drbd_git_revision && ls -A && grep -h VERSION */dkms.conf");
    assert_eq!(found, "drbd-9.1\ndrbd-9.2\ndrbd-9.3\nPACKAGE_VERSION=\"9.1\"\nPACKAGE_VERSION=\"9.2\"\n");
}

#[test]
fn failed_build_ends_with_the_first_error_of_its_log() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(
        "mount -t tmpfs none /var/lib && mkdir -p /var/lib/dkms/drbd/9.2/build && ln -sf /bin/false /usr/sbin/dkms && \
         printf '%s\\n' 'CC a.o' 'a.c:1: fatal error: stdio.h: No such file' 'make: *** Error 1' >/var/lib/dkms/drbd/9.2/build/make.log",
    );
    let (code, output) = sandbox.run(&Argv::new("bash").args(["-c", MODULE, "module", "build", "9.2", "6.1"]), b"");
    assert!(
        code != Some(0) && output.ends_with("build failed: a.c:1: fatal error: stdio.h: No such file\n"),
        "{output}"
    );
}
