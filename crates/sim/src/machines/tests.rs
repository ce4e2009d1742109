//! The commands of a whole set-up by hand, from bare machines to a running service, and what the machines refuse.

use std::collections::BTreeMap;

use super::*;

const NAMES: [&str; 2] = ["n1", "n2"];

const COROSYNC: &str = "totem {\n version: 2\n cluster_name: c\n transport: knet\n crypto_cipher: aes256\n crypto_hash: sha256\n}\n\
     quorum {\n provider: corosync_votequorum\n two_node: 1\n}\n\
     nodelist {\n node {\n name: n1\n nodeid: 1\n ring0_addr: 10.0.0.1\n }\n node {\n name: n2\n nodeid: 2\n ring0_addr: 10.0.0.2\n }\n}\n";

const VOLUME: &str = "resource store {\n device /dev/drbd0;\n meta-disk internal;\n disk {\n fencing resource-and-stonith;\n }\n \
     handlers {\n fence-peer /usr/lib/drbd/crm-fence-peer.sh;\n }\n \
     on n1 {\n disk /dev/vdb;\n address 10.0.0.1:7788;\n }\n on n2 {\n disk /dev/vdb;\n address 10.0.0.2:7788;\n }\n}\n";

const FENCING: &str = r#"<configuration><resources>
    <primitive id="fence-n1" class="stonith" type="fence_ipmilan"/><primitive id="fence-n2" class="stonith" type="fence_ipmilan"/>
    </resources></configuration>"#;

const SERVICE: &str = r#"<configuration><resources>
    <clone id="c"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/><nvpair id="m2" name="notify" value="true"/>
    </meta_attributes><primitive id="d" class="ocf" provider="linbit" type="drbd"><instance_attributes id="da">
    <nvpair id="da1" name="drbd_resource" value="store"/></instance_attributes></primitive></clone>
    <group id="g"><primitive id="f" class="ocf" provider="heartbeat" type="Filesystem"><instance_attributes id="fa">
    <nvpair id="fa1" name="device" value="/dev/drbd0"/><nvpair id="fa2" name="directory" value="/srv"/>
    <nvpair id="fa3" name="fstype" value="ext4"/></instance_attributes></primitive></group></resources><constraints>
    <rsc_colocation id="x" rsc="g" with-rsc="c" with-rsc-role="Promoted"/>
    <rsc_order id="y" first="c" first-action="promote" then="g"/></constraints></configuration>"#;

fn bare_machine(at: u8) -> InitialMachine {
    InitialMachine {
        name: NAMES[usize::from(at)].to_owned(),
        address: IpAddr::from([10, 0, 0, at + 1]),
        bmc: format!("10.0.1.{}", at + 1),
        disk: 4 << 30,
        signatures: Vec::new(),
        packages: Vec::new(),
        past: PriorCluster::None,
    }
}

fn two_machines(change: impl FnOnce(&mut [InitialMachine; 2])) -> SimulatedMachines {
    let mut machines = [bare_machine(0), bare_machine(1)];
    change(&mut machines);
    SimulatedMachines::new(&machines, Stamp::from_secs(1_800_000_000))
}

/// Runs a step, and advances the time by its duration.
fn step(world: &mut SimulatedMachines, at: usize, command: &str, input: &str) -> (Exit, String) {
    let argv = Argv::new("bash").args(["-c", "eval", "hatui-step", "a step"]).args(command.split(' '));
    let (exit, output) = world.run(NAMES[at], &argv, input.as_bytes());
    world.advance(world.last_duration());
    (exit, String::from_utf8(output).unwrap())
}

/// Runs a step that must succeed.
fn step_ok(world: &mut SimulatedMachines, at: usize, command: &str, input: &str) {
    let (exit, output) = step(world, at, command, input);
    assert_eq!(exit, Exit::Code(0), "{command}: {output}");
}

fn install(world: &mut SimulatedMachines) {
    for at in [0, 1] {
        step_ok(world, at, "install pacemaker pacemaker-cli-utils drbd-utils fence-agents", "");
    }
}

fn start_cluster(world: &mut SimulatedMachines) {
    install(world);
    for at in [0, 1] {
        step_ok(world, at, "write 400 /etc/corosync/authkey", &"k".repeat(256));
        step_ok(world, at, "write 644 /etc/corosync/corosync.conf", COROSYNC);
        step_ok(world, at, "run systemctl enable corosync pacemaker", "");
        step_ok(world, at, "run systemctl restart corosync", "");
    }
    step_ok(world, 0, "await 60 corosync-quorumtool -s", "");
    let other = "action=status\nip=10.0.1.2\nusername=admin\npassword=x\n";
    step_ok(world, 0, "run fence_ipmilan", other);
    for at in [0, 1] {
        step_ok(world, at, "run systemctl start pacemaker", "");
    }
    let online = "//status[node_state[@uname='n1'][@join='member']";
    let both = format!("await 60 cibadmin --query --xpath {online}_and_node_state[@uname='n2'][@join='member']]");
    step_ok(world, 0, &both, "");
    step_ok(world, 0, "run cibadmin --modify --allow-create --xml-pipe", FENCING);
    step_ok(world, 0, "run crm_resource --wait --timeout=120s", "");
}

fn create_volume(world: &mut SimulatedMachines) {
    for at in [0, 1] {
        step_ok(world, at, "write 644 /etc/drbd.d/store.res", VOLUME);
        let disk = format!("erase /dev/vdb {} data-{}  drbdadm create-md --force store", 4_u64 << 30, NAMES[at]);
        step_ok(world, at, &disk, "");
        step_ok(world, at, "run drbdadm up store", "");
        step_ok(world, at, "run mkdir -p /srv", "");
    }
    step_ok(world, 0, "await 60 drbdadm wait-connect store", "");
    step_ok(world, 0, "run drbdadm new-current-uuid --clear-bitmap store/0", "");
    step_ok(world, 0, "run drbdadm primary store", "");
    step_ok(world, 0, "erase /dev/drbd0 0   mkfs.ext4 -q -E nodiscard /dev/drbd0", "");
    step_ok(world, 0, "run drbdadm secondary store", "");
}

fn running() -> SimulatedMachines {
    let mut world = two_machines(|_| {});
    start_cluster(&mut world);
    create_volume(&mut world);
    step_ok(&mut world, 0, "run cibadmin --modify --allow-create --xml-pipe", SERVICE);
    step_ok(&mut world, 0, "run crm_resource --wait --timeout=300s", "");
    assert_eq!(world.service(), Ok("n1"));
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    world
}

#[test]
fn manual_setup_starts_service() {
    let mut world = running();
    let argv = Argv::new("bash").args(["hatui-facts", "00000000", "n1,n2", "10.0.0.9"]);
    let report = String::from_utf8(world.run("n2", &argv, b"").1).unwrap();
    let lines = [
        "corosync members=1,2 quorate=yes vote=no added=no",
        "pacemaker online=n1,n2",
        "name of=n2 is=127.0.1.1",
        "replica name=store format=8 peers=1 size=4294799360 new=no role=Secondary disk=UpToDate connection=Connected filesystem=ext4 \
         generation=000000000000000c clean=yes",
    ];
    for line in lines {
        assert!(report.contains(&format!("@hatui 00000000 {line}\n")), "{line}:\n{report}");
    }
}

#[test]
fn service_fails_over_with_its_data() {
    let mut world = running();
    world.cut_power("n1");
    world.advance(Duration::from_mins(1));
    assert_eq!(world.service(), Ok("n2"));
    step(&mut world, 1, "run true", "");
    world.repair("n1");
    world.advance(Duration::from_mins(2));
    assert_eq!(world.service(), Ok("n2"));
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    // n1 has every write again.
    world.cut_power("n2");
    world.advance(Duration::from_mins(1));
    assert_eq!(world.service(), Ok("n1"));
}

#[test]
fn destroyed_data_is_reported_as_violation() {
    let mut world = running();
    for at in [0, 1] {
        step(&mut world, at, "run systemctl stop pacemaker", "");
        step(&mut world, at, "run drbdadm down store", "");
        step(&mut world, at, "run drbdadm create-md --force store", "");
    }
    let laws: Vec<u8> = world.violations().iter().map(|violation| violation.law).collect();
    assert_eq!(laws, [4, 4, 5], "{:?}", world.violations());
}

#[test]
fn disk_with_data_is_erased_only_after_confirmation() {
    let mut world = two_machines(|machines| machines[0].signatures = vec!["ext4".to_owned()]);
    install(&mut world);
    step_ok(&mut world, 0, "write 644 /etc/drbd.d/store.res", VOLUME);
    let blank = format!("erase /dev/vdb {} data-n1  drbdadm create-md --force store", 4_u64 << 30);
    assert_eq!(step(&mut world, 0, &blank, "").0, Exit::Code(76));
    assert_eq!(step(&mut world, 0, "run drbdadm create-md --force store", "").0, Exit::Code(40));
    assert!(world.violations().is_empty(), "{:?}", world.violations());
    world.confirm("n1", "/dev/vdb");
    step_ok(&mut world, 0, &format!("erase /dev/vdb {} data-n1 ext4 wipefs --all /dev/vdb", 4_u64 << 30), "");
    step_ok(&mut world, 0, &blank, "");
    assert!(world.violations().is_empty(), "{:?}", world.violations());
}

#[test]
fn commands_fail_without_prerequisites() {
    let mut world = two_machines(|_| {});
    assert_eq!(step(&mut world, 0, "run drbdadm up store", "").0, Exit::Code(127));
    install(&mut world);
    step_ok(&mut world, 0, "write 644 /etc/corosync/corosync.conf", COROSYNC);
    let (exit, output) = step(&mut world, 0, "run systemctl restart corosync", "");
    assert!(exit == Exit::Code(1) && output.contains("authkey"), "{output}");
    let other = COROSYNC.replace("10.0.0.1", "10.0.0.7");
    step_ok(&mut world, 0, "write 644 /etc/corosync/corosync.conf", &other);
    let (exit, output) = step(&mut world, 0, "run systemctl restart corosync", "");
    assert!(exit == Exit::Code(1) && output.contains("No valid name found for local host"), "{output}");
    start_cluster(&mut world);
    step_ok(&mut world, 0, "write 644 /etc/drbd.d/store.res", VOLUME);
    assert_eq!(step(&mut world, 0, "run drbdadm up store", "").0, Exit::Code(10));
    step_ok(&mut world, 0, &format!("erase /dev/vdb {} data-n1  drbdadm create-md --force store", 4_u64 << 30), "");
    step_ok(&mut world, 0, "run drbdadm up store", "");
    assert_eq!(step(&mut world, 0, "run drbdadm primary store", "").0, Exit::Code(17));
    assert_eq!(step(&mut world, 0, "run drbdadm new-current-uuid --clear-bitmap store/0", "").0, Exit::Code(10));
    assert_eq!(step(&mut world, 0, "run frobnicate", "").0, Exit::Code(127));
}

#[test]
fn default_cluster_leaves_stale_unclean_node() {
    let mut world = two_machines(|machines| machines[0].past = PriorCluster::Default);
    start_with_old_node(&mut world);
    assert_eq!(world.idle_reason, "node1 is UNCLEAN and cannot be fenced");
    step_ok(&mut world, 0, "run crm_node --remove node1 --force", "");
    step_ok(&mut world, 0, "run crm_resource --wait", "");
}

/// Starts the cluster without deleting the old configuration.
fn start_with_old_node(world: &mut SimulatedMachines) {
    install(world);
    for at in [0, 1] {
        step_ok(world, at, "write 400 /etc/corosync/authkey", &"k".repeat(256));
        step_ok(world, at, "write 644 /etc/corosync/corosync.conf", COROSYNC);
        step_ok(world, at, "run systemctl restart corosync", "");
        step_ok(world, at, "run systemctl start pacemaker", "");
    }
    world.advance(Duration::from_secs(30));
    step_ok(world, 0, "run cibadmin --modify --allow-create --xml-pipe", FENCING);
    step_ok(world, 0, "run cibadmin --modify --allow-create --xml-pipe", SERVICE);
    assert_eq!(step(world, 0, "run crm_resource --wait", "").0, Exit::Code(124));
}

#[test]
fn step_continues_after_connection_loss() {
    let mut world = two_machines(|_| {});
    world.inject_fault("n1", StepFault::ConnectionLost);
    assert_eq!(step(&mut world, 0, "install corosync", "").0, Exit::Lost);
    assert_eq!(step(&mut world, 0, "run true", "").0, Exit::Code(75));
    world.advance(Duration::from_mins(1));
    step_ok(&mut world, 0, "run systemctl enable corosync", "");
}

#[test]
fn power_cut_leaves_partial_installation() {
    let mut world = two_machines(|_| {});
    world.inject_fault("n1", StepFault::PowerCut(StepCompletion::Half));
    assert_eq!(step(&mut world, 0, "install corosync drbd-utils", "").0, Exit::Lost);
    assert!(matches!(step(&mut world, 0, "run true", "").0, Exit::NotStarted(_)));
    world.repair("n1");
    world.advance(BOOT);
    assert!(world.machines[0].is_broken && !world.machines[0].packages.contains("drbd-utils"));
    step_ok(&mut world, 0, "install corosync drbd-utils", "");
    assert!(!world.machines[0].is_broken);
}

#[test]
fn libvirt_host_boots_machine_from_seed() {
    let address = IpAddr::from([192, 168, 122, 220]);
    let addresses = BTreeMap::from([("n1".to_owned(), address)]);
    let mut world =
        SimulatedMachines::with_hosts(&[HOST], "debian-12.qcow2", addresses, Stamp::from_secs(1_800_000_000));
    let xml = "<domain><name>n1</name><uuid>1</uuid><metadata><m cluster=\"c\" host-key=\"ssh-ed25519 A\"/></metadata><devices>\
        <disk><source file=\"/var/lib/libvirt/images/n1.qcow2\"/><target dev=\"vda\"/></disk>\
        <disk><source file=\"/var/lib/libvirt/images/n1-seed.iso\"/><target dev=\"vdz\"/></disk></devices></domain>";
    let mut virsh = |command: &str, input: &str| {
        let argv = Argv::new("virsh").args(["-c", "qemu:///system"]).args(command.split(' '));
        let (exit, output) = world.run(HOST, &argv, input.as_bytes());
        (exit.success(), String::from_utf8(output).unwrap())
    };
    assert!(virsh("define /dev/stdin", xml).0);
    assert!(!virsh("start n1", "").0, "its volumes are missing");
    assert!(virsh("vol-create-as default n1-seed.iso 4096 --format raw", "").0);
    assert!(virsh("vol-upload --pool default n1-seed.iso /dev/stdin", "seed").0);
    let system =
        "vol-create-as default n1.qcow2 4096 --format qcow2 --backing-vol debian-12.qcow2 --backing-vol-format qcow2";
    assert!(virsh(system, "").0);
    assert!(!virsh(system, "").0, "it exists");
    assert!(virsh("start n1", "").0);
    assert!(!world.is_reachable("n1"));
    world.advance(BOOT);
    assert!(world.is_reachable("n1"));
    assert!(world.violations().is_empty(), "{:?}", world.violations());
}
