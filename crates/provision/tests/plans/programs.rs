//! The programs that read facts and do steps, run for real.

use std::net::IpAddr;
use std::thread::sleep;
use std::time::Duration;

use hatui_base::wire::{Argv, Stamp, sha256_hex};
use hatui_provision::spec::{Service, Spec, Value};
use hatui_provision::{
    ExpectedDisk, Facts, FileRights, Input, Job, Machine, MachineId, Probe, Unit, facts_argv, host_argv, plan,
    read_host, read_machine,
};
use hatui_test_harness::{Sandbox, require_command};
use ipnet::IpNet;

use crate::support::fixtures::{blank, existing, facts, libvirt_spec};
use crate::support::in_sandbox::{InSandbox as _, NONCE, argv_with_input_size};

fn run(args: &[&str]) -> Job {
    let (program, arguments) = args.split_first().unwrap();
    Job::Run(Argv::new(program).args(arguments.iter().copied()), Input::Empty)
}

fn write(path: &str, mode: u32) -> Job {
    Job::Write { path: path.to_owned(), mode, content: Input::Empty }
}

const DONE: (Option<i32>, String) = (Some(0), String::new());

#[test]
fn files_are_recorded_as_long_as_they_exist() {
    let Some(sandbox) = Sandbox::start() else { return };
    let (open, secret) = ("/etc/hatui/a/open.conf", "/etc/hatui/a/open.conf2");
    assert_eq!(sandbox.step(&write(open, 0o644), "a b\n\tc\n"), DONE);
    assert_eq!(sandbox.step(&write(secret, 0o600), "first"), DONE);
    assert_eq!(sandbox.step(&write(secret, 0o600), "second"), DONE);
    assert_eq!(sandbox.shell(&format!("stat -c %a {open} {secret} /etc/hatui/files")), "644\n600\n600\n");

    let files = sandbox.facts().files;
    assert_eq!(files[open].text.as_deref(), Some("a b\n\tc\n"));
    assert_eq!(files[secret].text, None);
    for path in [open, secret] {
        assert_eq!(files[path].written.as_ref(), Some(&files[path].sum), "{path}");
    }
    sandbox.shell(&format!("echo more >>{open}"));
    let files = sandbox.facts().files;
    let file = &files[open];
    assert_ne!(file.written.as_ref(), Some(&file.sum));

    // The connection was lost in the middle of the input.
    let (code, output) = sandbox.run(&argv_with_input_size(&write(secret, 0o600), 100), b"half of it");
    assert_eq!((code, output.as_str()), (Some(74), "the input is incomplete\n"));
    assert_eq!(sandbox.shell(&format!("cat {secret}")), "second");

    assert_eq!(sandbox.step(&Job::Remove(vec![open.to_owned()]), ""), DONE);
    assert!(sandbox.facts().files.contains_key(secret));
    assert_eq!(sandbox.step(&Job::Remove(vec![secret.to_owned()]), ""), DONE);
    assert_eq!(sandbox.shell("ls /etc/hatui"), "a\n");
}

#[test]
fn amended_file_keeps_its_other_lines_its_mode_and_its_original() {
    let Some(sandbox) = Sandbox::start() else { return };
    let original = "a\\n\n\n  secret\nb\n-n\nc";
    sandbox.shell(&format!("cd /etc; printf %s '{original}' >own; chmod 640 own; ln -s own link"));
    let sum = sandbox.shell("sha256sum </etc/own | head -c 64");
    let amend = |check| {
        sandbox.step(&run(&["amend", "/etc/link", &sum, check]), "@@ -3,2 +3,3 @@\n (hidden)\n-b\n+\t$x\n+\n").0
    };

    assert_eq!(amend("false"), Some(1));
    assert_eq!(sandbox.shell("cat /etc/own"), original);
    assert_eq!(amend("true"), Some(0));
    assert_eq!(sandbox.shell("cat /etc/own"), "a\\n\n\n  secret\n\t$x\n\n-n\nc\n");
    assert_eq!(amend("true"), Some(76));
    assert_eq!(sandbox.shell("cat /etc/link.before-hatui"), original);
    assert_eq!(
        sandbox.shell("cd /etc; stat -c '%a %n' own* link link.*"),
        "640 own\n777 link\n640 link.before-hatui\n"
    );
}

#[test]
fn carried_file_must_have_its_checksum() {
    let Some(sandbox) = Sandbox::start() else { return };
    let rights = FileRights { mode: 0o600, owner: "root:root".to_owned() };
    let (from, path, sum) = (MachineId::Node(0), "/etc/key".to_owned(), sha256_hex("right"));
    let job = Job::Carry { from, path, sum: sum.clone(), rights: rights.clone(), folder_rights: rights };
    sandbox.shell("printf old >/etc/key");

    assert_eq!(sandbox.step(&job, &format!("{sum}\nwrong")).0, Some(76));
    assert_eq!(sandbox.shell("cat /etc/key*"), "old");
    assert_eq!(sandbox.step(&job, &format!("{sum}\nright")), DONE);
    assert_eq!(sandbox.shell("cat /etc/key /etc/key.before-hatui"), "rightold");
}

#[test]
fn node_reports_the_key_and_the_names_that_a_reload_would_read() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell("mkdir -p /etc/corosync; cd /etc/corosync; printf usual >authkey; printf named >'my key'");
    for (lines, key) in
        [("", "usual"), ("key: inline", "inline"), ("key: inline\\r\\n  keyfile: /etc/corosync/my key", "named")]
    {
        let text = format!("totem {{\\r\\n  {lines}\\r\\n}}\\r\\nnode {{\\r\\n  ring1_addr: localhost\\r\\n}}\\r\\n");
        sandbox.shell(&format!("printf '{text}' >/etc/corosync/corosync.conf"));
        let machine = sandbox.facts();
        assert_eq!(machine.corosync_key, Some(sha256_hex(key)), "{lines}");
        assert!(machine.names["localhost"].iter().any(IpAddr::is_loopback));
        assert_eq!(sandbox.step(&run(&["has_corosync_key"]), &sha256_hex(key)), DONE);
        assert_eq!(sandbox.step(&run(&["has_corosync_key"]), &sha256_hex("other")).0, Some(76));
    }
}

#[test]
fn step_passes_arguments_and_returns_exit_code() {
    let Some(sandbox) = Sandbox::start() else { return };
    let (code, output) = sandbox.step(&run(&["printf", "%s|", "a  b", "it's", "$(id)", "*", ""]), "");
    assert_eq!((code, output.as_str()), (Some(0), "a  b|it's|$(id)|*||"));
    let job = run(&["sh", "-c", "cat; echo error >&2; exit 7"]);
    assert_eq!(sandbox.step(&job, "input\n"), (Some(7), "input\nerror\n".to_owned()));
    let job = |command: &str| Job::Await(Duration::from_secs(2), Argv::new(command));
    assert_eq!(sandbox.step(&job("true"), ""), DONE);
    assert_eq!(sandbox.step(&job("false"), "").0, Some(1));
    // A daemon keeps the output open.
    assert_eq!(sandbox.step(&run(&["sh", "-c", "sleep 5 & echo started"]), ""), (Some(0), "started\n".to_owned()));
}

#[test]
fn a_step_continues_without_its_connection_and_the_next_one_waits() {
    let Some(sandbox) = Sandbox::start() else { return };
    let script = "echo begins; until [ -e /run/go ]; do sleep 0.1; done; echo ends; sleep 1; echo first >>/run/order";
    let mut first = sandbox.spawn(&argv_with_input_size(&run(&["sh", "-c", script]), 0), b"");
    drop((first.stdout.take(), first.stderr.take()));
    let busy = (0..100).find_map(|_| {
        sleep(Duration::from_millis(100));
        sandbox.facts().busy
    });
    assert_eq!(busy.as_deref(), Some("a step"));
    sandbox.shell("touch /run/go");
    assert_eq!(sandbox.step(&run(&["sh", "-c", "echo second >>/run/order"]), ""), DONE);
    assert_eq!(sandbox.shell("cat /run/order"), "first\nsecond\n");
    assert_eq!(first.wait().unwrap().code(), Some(0));
    assert_eq!(sandbox.facts().busy, None);
}

#[test]
fn wait_for_a_resync_keeps_no_step_from_its_machine() {
    let Some(sandbox) = Sandbox::start() else { return };
    let resync = &Job::resync_wait("store", Duration::from_mins(5));
    sandbox.shell(
        "cd /usr/sbin; rm -f drbdadm; echo '#!/bin/sh\ntouch /run/asked; cat /run/state' >drbdadm; chmod 755 drbdadm; echo Inconsistent >/run/state",
    );
    let mut waiting = sandbox.spawn(&argv_with_input_size(resync, 0), b"");
    hatui_test_harness::wait_until("the wait has begun", || sandbox.shell("ls /run").contains("asked"));

    assert_eq!(sandbox.facts().busy, None);
    assert_eq!(sandbox.step(&write("/run/state", 0o644), "UpToDate/UpToDate\n"), DONE);
    assert!(waiting.wait().unwrap().success());
}

#[test]
fn only_the_planned_disk_is_written() {
    let Some(sandbox) = Sandbox::start() else { return };
    let Some(path) = sandbox.disk() else { return };
    let erase = |size, serial: &str, signatures: &[&str], args: &[&str]| {
        let signatures = signatures.iter().copied().map(str::to_owned).collect();
        let blank = ExpectedDisk { path: path.clone(), size, serial: serial.to_owned(), signatures, is_kept: false };
        let Job::Run(argv, _) = run(args) else { unreachable!() };
        sandbox.step(&Job::Erase(blank, argv), "")
    };
    let size = 32 << 20;
    let refused = |(code, output): (Option<i32>, String), why: &str| {
        assert_eq!(code, Some(76), "{output}");
        assert!(output.contains("is not as it was planned") && output.contains(why), "{output}");
    };
    refused(erase(size + 512, "", &[], &["echo", "written"]), "size 33554432,");
    refused(erase(size, "other", &[], &["echo", "written"]), "serial -,");
    refused(erase(size, "", &["xfs"], &["echo", "written"]), "signatures -,");
    assert_eq!(erase(size, "", &[], &["mkfs.ext4", "-q", &path]), DONE);
    refused(erase(size, "", &[], &["echo", "written"]), "signatures ext4,");
    refused(erase(0, "", &[], &["echo", "written"]), "signatures ext4,");
    assert_eq!(erase(size, "", &["ext4"], &["echo", "written"]).1, "written\n");
    let content = format!("ext4={}", sandbox.shell(&format!("blkid -p -o value -s UUID {path}")).trim());
    assert_eq!(erase(size, "", &[&content], &["mkfs.ext4", "-q", "-F", &path]), DONE);
    refused(erase(size, "", &[&content], &["echo", "written"]), "signatures ext4=");
    // A mount in another namespace is in no list here.
    let container = Sandbox::start().unwrap();
    container.shell(&format!("mount {path} /mnt"));
    refused(erase(size, "", &["ext4"], &["echo", "written"]), "used by unknown");
    container.shell("umount /mnt");
    sandbox.shell(&format!("mkdir /run/mounted && mount {path} /run/mounted"));
    refused(erase(size, "", &["ext4"], &["echo", "written"]), "used by /run/mounted");
}

#[test]
fn packages_are_installed_without_starting_daemons() {
    let Some(sandbox) = Sandbox::start() else { return };
    let policy = "cat /usr/sbin/policy-rc.d 2>/dev/null; ls /usr/sbin | grep -c policy-rc.d; true";
    let before = sandbox.shell(policy);
    // As if the lists of packages were missing.
    sandbox.shell(
        r#"cat >/usr/sbin/apt-get <<'END'
#!/bin/sh
/usr/sbin/policy-rc.d corosync start
echo "policy $?: $*" >>/run/apt
case $* in *update) touch /run/updated ;; *) [ -e /run/updated ] ;; esac
END
printf '#!/bin/sh\n' >/usr/sbin/dpkg
chmod 755 /usr/sbin/apt-get /usr/sbin/dpkg"#,
    );
    assert_eq!(sandbox.step(&Job::Install(vec!["corosync".to_owned(), "pacemaker".to_owned()]), ""), DONE);
    let output = sandbox.shell("cat /run/apt");
    assert_eq!(output.lines().filter(|line| line.starts_with("policy 101")).count(), 3, "{output}");
    assert_eq!(output.lines().filter(|line| line.ends_with("corosync pacemaker")).count(), 2, "{output}");
    assert_eq!(sandbox.shell(policy), before);
}

/// Tools that print what the real ones printed on a node with DRBD 8.4.
const TOOLS: &str = r#"
fixtures=$1
tool() { rm -f "/usr/sbin/$1"; { echo '#!/bin/sh'; cat; } >"/usr/sbin/$1"; chmod 755 "/usr/sbin/$1"; }
echo cat $fixtures/pacemaker-2.1.5/healthy/ha-node-1/corosync-quorumtool-s.txt | tool corosync-quorumtool
echo cat $fixtures/pacemaker-2.1.5/node-standby/ha-node-1/crm_mon.xml | tool crm_mon
echo cat $fixtures/drbd-8.4.11/s17-established-uptodate-primary-mounted/node-1/events2-now.out | tool drbdsetup
cp $fixtures/drbd-8.4.11/s17-established-uptodate-primary-mounted/node-1/proc-drbd.out /run/_drbd
echo "echo '<configuration/>'" | tool cibadmin
echo 'echo 8.4.11' | tool modinfo
echo 'exit 1' | tool chronyc
tool timedatectl <<'END'
echo yes
END
tool systemctl <<'END'
cat <<'TEXT'
Names=corosync.service
WantedBy=multi-user.target
LoadState=loaded
ActiveState=active
UnitFileState=enabled

Names=drbd.service
WantedBy=
LoadState=not-found
ActiveState=inactive
UnitFileState=

Names=sshd.service ssh.service
WantedBy=
LoadState=loaded
ActiveState=failed
UnitFileState=disabled
TEXT
END
tool drbdadm <<END
case \$1 in sh-resources) echo store ;; sh-ll-dev) echo $2 ;; sh-md-idx) echo internal ;; esac
END
mkdir -p /etc/drbd.d
echo '# a resource' >/etc/drbd.d/store.res
mkfs.ext4 -q "$2" 31M
# The metadata that drbdmeta creates: the first generation identifier, and the magic number of 8.4.
printf '\000\000\000\000\000\000\000\004' | dd of="$2" bs=1 seek=$((32 * 1048576 - 4096 + 8)) conv=notrunc status=none
printf '\000\000\000\200\203\164\002\153' | dd of="$2" bs=1 seek=$((32 * 1048576 - 4096 + 56)) conv=notrunc status=none
"#;

/// The report of a node whose `crm_mon` prints a fixture, changed by a script of `sed`.
fn with_status(sandbox: &Sandbox, fixture: &str, edit: &str) -> Machine {
    let status = format!("{}/../../parsers/fixtures/{fixture}/crm_mon.xml", env!("CARGO_MANIFEST_DIR"));
    let tools = format!("echo \"echo '<configuration/>'\" >cibadmin && echo \"sed '{edit}' {status}\" >crm_mon");
    sandbox.shell(&format!(
        "cd /usr/sbin && rm -f cibadmin corosync-quorumtool
         {tools} && sed -i '1i#!/bin/sh' cibadmin crm_mon && chmod 755 cibadmin crm_mon"
    ));
    sandbox.facts()
}

#[test]
fn a_failed_start_is_reported_unless_the_resource_runs() {
    let Some(sandbox) = Sandbox::start() else { return };
    let failed = |edit: &str| with_status(&sandbox, "pacemaker-2.1.5/resource-failed/ha-node-1", edit).failed;
    let (start, stopped) = ("s/monitor_3000/start_0/", "s/ active=.true./ /");
    assert_eq!([failed(start), failed(stopped)].concat(), [""; 0]);
    assert_eq!(failed(&format!("{start};{stopped}")), ["batch"]);
}

#[test]
fn only_a_fencing_that_is_new_is_told() {
    let Some(sandbox) = Sandbox::start() else { return };
    let report = |edit: &str| {
        let machine = with_status(&sandbox, "pacemaker-2.1.5-namespaces/drbd-crash-recovered/node-1", edit);
        Facts { nodes: vec![Probe::Read(Box::new(machine))], ..Facts::default() }
    };
    let (before, after) = (report("/07:22:55Z/d"), report(""));
    assert_eq!(after.fencings_since(&before), ["node-2 was fenced during this command"]);
    assert!(after.fencings_since(&after).is_empty());
    assert!(report("/07:22:55Z/s/reboot/on/").fencings_since(&before).is_empty(), "an unfencing is none");
}

#[test]
fn joining_node_is_not_reported_as_standby() {
    let Some(sandbox) = Sandbox::start() else { return };
    let standby = |fixture| with_status(&sandbox, fixture, "").standby;
    assert_eq!(standby("pacemaker-2.1.5/node-standby/ha-node-1"), ["ha-node-2"]);
    assert_eq!(standby("pacemaker-2.1.5/corosync-without-pacemaker/ha-node-1"), [""; 0]);
}

#[test]
fn a_node_reports_an_added_vote_and_its_admin_epoch() {
    let Some(sandbox) = Sandbox::start() else { return };
    let cib = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/promises/released/dd2e9a8/cib-after-survive.xml");
    sandbox.shell(&format!(
        "install -D '{cib}' /var/lib/pacemaker/cib/cib.xml
         cd /usr/sbin && echo '#!/bin/sh\nexit 102' >cibadmin && echo '#!/bin/sh\ncat /run/votes' >corosync-quorumtool
         chmod 755 cibadmin corosync-quorumtool"
    ));
    for (votes, expected) in [(1, " added=no\n"), (2, " added=yes\n")] {
        sandbox.shell(&format!("echo '  1  {votes}  A,NV,NMW ha-node-1 (local)' >/run/votes"));
        let report = sandbox.run(&facts_argv(NONCE, None), b"").1;
        assert!(report.contains(expected) && report.contains(" revision admin_epoch=2997"), "{report}");
    }
}

#[test]
fn a_node_reports_its_cluster() {
    let Some(sandbox) = Sandbox::start() else { return };
    let Some(disk) = sandbox.disk() else { return };
    let fixtures = concat!(env!("CARGO_MANIFEST_DIR"), "/../../parsers/fixtures");
    let (code, output) = sandbox.run(&Argv::new("sh").args(["-c", TOOLS, "sh", fixtures, &disk]), b"");
    assert_eq!(code, Some(0), "{output}");

    let mut spec = Spec { fencing: None, ..existing() };
    (spec.nodes[0].name, spec.nodes[1].name) = ("localhost".to_owned(), "no-such-name.invalid".to_owned());
    spec.volumes[0].service = Service {
        address: "127.0.0.1/8".parse::<IpNet>().ok(),
        packages: vec!["bash".to_owned(), "libstdc++6".to_owned()],
        ..Service::default()
    };
    let argv = facts_argv(NONCE, Some(&spec));
    // This host may have no DRBD. The other path is as long.
    let program = argv.input().replace("/proc/drbd", "/run/_drbd");
    let bare = Argv::new(argv.program()).args(argv.arguments().iter().cloned());
    let (code, output) = sandbox.run(&bare, program.as_bytes());
    assert_eq!(code, Some(0), "{output}");
    let node = read_machine(NONCE, output.as_bytes(), Stamp::from_secs(0), Stamp::from_secs(1)).unwrap();

    assert_eq!(node.name, sandbox.shell("uname -n").trim());
    assert_eq!(node.kernel, sandbox.shell("uname -r").trim());
    assert!(node.is_root && !node.boot.is_empty() && node.clock.is_some(), "{node:?}");
    assert_eq!(node.is_synchronised, Some(true));
    assert!(node.names["localhost"].iter().all(IpAddr::is_loopback), "{:?}", node.names);
    assert!(node.taken.is_empty() && node.busy.is_none(), "{node:?}");
    assert_eq!((node.members, node.quorate), (vec![1, 2, 3], true));
    assert_eq!(node.online, ["ha-node-1", "ha-node-2", "ha-node-3"]);
    assert_eq!(node.cib.as_deref(), Some("<configuration/>"));
    assert_eq!(node.units["corosync.service"], Unit { enabled: true, active: true });
    assert_eq!(node.units["ssh.service"], Unit::default());
    assert_eq!(node.units.len(), 2);
    assert!(node.packages.contains_key("bash") && node.packages.contains_key("libstdc++6"), "{:?}", node.packages);
    assert_eq!(node.files["/etc/drbd.d/store.res"].text.as_deref(), Some("# a resource\n"));
    let replica = &node.drbd.replicas["store"];
    assert!(replica.format == 8 && replica.is_new, "{replica:?}");
    let fields = [&replica.role, &replica.disk, &replica.connection, &replica.filesystem];
    assert_eq!(fields, ["Primary", "UpToDate", "Connected", "ext4"]);
}

/// What `lsblk` and `wipefs` print on a machine from a cloud image, with more disks.
const DISKS: &str = r#"
cat >/usr/sbin/lsblk <<'END'
#!/bin/sh
cat <<'TEXT'
KNAME="vda" PKNAME="" PATH="/dev/vda" TYPE="disk" SIZE="21474836480" RO="0" SERIAL="" PARTTYPE="" MOUNTPOINTS=""
KNAME="vda1" PKNAME="vda" PATH="/dev/vda1" TYPE="part" SIZE="21338504704" RO="0" SERIAL="" PARTTYPE="0fc63daf-8483-4772-8e79-3d69d8477de4" MOUNTPOINTS="/run/netns\x0a/"
KNAME="vda14" PKNAME="vda" PATH="/dev/vda14" TYPE="part" SIZE="3145728" RO="0" SERIAL="" PARTTYPE="21686148-6449-6e6f-744e-656564454649" MOUNTPOINTS=""
KNAME="vdb" PKNAME="" PATH="/dev/vdb" TYPE="disk" SIZE="4294967296" RO="0" SERIAL="disk one" PARTTYPE="" MOUNTPOINTS=""
KNAME="drbd0" PKNAME="vdb" PATH="/dev/drbd0" TYPE="disk" SIZE="4294799360" RO="0" SERIAL="" PARTTYPE="" MOUNTPOINTS="/srv/store"
KNAME="vdc" PKNAME="" PATH="/dev/vdc" TYPE="disk" SIZE="376832" RO="1" SERIAL="" PARTTYPE="" MOUNTPOINTS=""
KNAME="vdd" PKNAME="" PATH="/dev/vdd" TYPE="disk" SIZE="4294967296" RO="0" SERIAL="" PARTTYPE="" MOUNTPOINTS=""
KNAME="dm-0" PKNAME="vdd" PATH="/dev/mapper/vg-store" TYPE="lvm" SIZE="8581545984" RO="0" SERIAL="" PARTTYPE="" MOUNTPOINTS=""
KNAME="vde" PKNAME="" PATH="/dev/vde" TYPE="disk" SIZE="4294967296" RO="0" SERIAL="" PARTTYPE="" MOUNTPOINTS=""
KNAME="dm-0" PKNAME="vde" PATH="/dev/mapper/vg-store" TYPE="lvm" SIZE="8581545984" RO="0" SERIAL="" PARTTYPE="" MOUNTPOINTS=""
KNAME="sr0" PKNAME="" PATH="/dev/sr0" TYPE="rom" SIZE="1073741312" RO="0" SERIAL="QM00001" PARTTYPE="" MOUNTPOINTS=""
TEXT
END
cat >/usr/sbin/wipefs <<'END'
#!/bin/sh
printf '%s\n' 'vda   gpt' 'vda   gpt' 'vda   PMBR' 'vda1  ext4' 'vdb   drbd' 'vdc   iso9660' 'vdd   LVM2_member' 'vde   LVM2_member'
END
printf '#!/bin/sh\necho $* >>/run/flushed\n' >/usr/sbin/blockdev
chmod 755 /usr/sbin/lsblk /usr/sbin/wipefs /usr/sbin/blockdev"#;

#[test]
fn disk_report_lists_signatures_and_users() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(DISKS);
    let disks = sandbox.facts().disks;
    let shown = disks.iter().map(|disk| {
        let name = disk.path.trim_start_matches("/dev/");
        format!("{name} {}: {}; {}", disk.kind, disk.signatures.join(" "), disk.used.join(" "))
    });
    let expected = [
        "vda disk: gpt PMBR; /dev/vda1 /dev/vda14",
        "vda1 part: ext4; /run/netns /",
        "vda14 part: ; boot-loader",
        "vdb disk: drbd; /dev/drbd0",
        "vdc disk: iso9660; read-only",
        "vdd disk: LVM2_member; /dev/mapper/vg-store",
        // There is no such device here, so that its first block cannot be read.
        "mapper/vg-store lvm: unreadable; ",
        "vde disk: LVM2_member; /dev/mapper/vg-store",
    ];
    assert_eq!(shown.collect::<Vec<_>>(), expected);
    assert_eq!(disks[3].serial, "disk_one");
    // The buffers are flushed: the cached content of the disk would be stale.
    assert!(sandbox.shell("cat /run/flushed").contains("--flushbufs /dev/vdb\n"));
}

#[test]
fn a_tool_that_hangs_does_not_stop_the_report() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(
        "for tool in systemctl corosync-quorumtool fence_ipmilan; do
           printf '#!/bin/sh\necho a warning >&2; exec sleep 60\n' >/usr/sbin/$tool; chmod 755 /usr/sbin/$tool
         done",
    );
    let unread = sandbox.facts_within(Some(&Spec { nodes: Vec::new(), volumes: Vec::new(), ..existing() }), 3).unread;
    for (what, tool) in [("units", "systemctl"), ("corosync", "corosync-quorumtool"), ("agent", "fence_ipmilan")] {
        let why = format!("{tool}: no answer within 3 s");
        assert!(unread.contains(&(what.to_owned(), why)), "{unread:?}");
    }
}

/// A stub with the output of the real `virsh` for the queries of the program.
const VIRSH: &str = r#"mkdir -p /run/home/.ssh
cat >/run/home/.ssh/authorized_keys <<'END'
ssh-ed25519 AAAAlogin admin@desk
restrict,pty,command="/usr/local/sbin/hatui-fence serve ha-node-1 ha-node-2" ssh-ed25519 AAAAfence hatui:my_cluster
END
cat >/usr/sbin/virsh <<'END'
#!/bin/sh
echo "$3" >>/run/asked
cat <<'TEXT'
@libvirt
qemu:///system

<domainCapabilities>
  <path>/usr/bin/qemu-system-x86_64</path>
  <domain>kvm</domain>
</domainCapabilities>

@network
Name:           default
UUID:           4657a5c9-5031-4669-9a24-c6cc8f76469a
Active:         yes
Persistent:     yes
Autostart:      no
Bridge:         lo

@pool
Name:           default
State:          running
Capacity:       100.00 GiB

<pool type='dir'>
  <name>default</name>
  <source>
  </source>
  <target>
    <path>/var/lib/libvirt/images</path>
  </target>
</pool>

@volume debian-12-genericcloud-amd64.qcow2
Name:           debian-12-genericcloud-amd64.qcow2
Type:           file
Capacity:       3221225472 bytes
Allocation:     3221225472 bytes

@volume ha-node-1.qcow2

@domain ha-node-1
running

<machine cluster="my_cluster" node="ha-node-1" host-key="ssh-ed25519 AAAAhost0"/>

@domain ha-node-2


@domain other
shut off


@end
TEXT
END
chmod 755 /usr/sbin/virsh"#;

#[test]
fn missing_default_pool_is_answered_with_the_one_at_the_usual_folder() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(
        r"cat >/usr/sbin/virsh <<'END'
#!/bin/sh
case $* in
  *pool-list*) printf 'Downloads\nimages\n' ;;
  *'pool-dumpxml images'*) printf '@pool Downloads\n<path>/home/a/Downloads</path>\n@pool images\n  <path>/var/lib/libvirt/images</path>\n' ;;
  *) printf '@libvirt\nqemu:///system\n@end\n' ;;
esac
END
chmod 755 /usr/sbin/virsh",
    );
    let spec = libvirt_spec();
    let (_, output) = sandbox.run(&host_argv(NONCE, &spec), b"");
    let host = read_host(NONCE, output.as_bytes(), Stamp::from_secs(0), Stamp::from_secs(1)).unwrap();
    let facts = Facts { nodes: vec![Probe::Absent; 2], hosts: vec![Probe::Read(Box::new(host))], ..Facts::default() };
    let checks = hatui_provision::plan(&spec, &facts).checks;
    assert!(checks.iter().any(|check| check.fix.starts_with("use the pool images")), "{checks:?}");
}

#[test]
fn a_host_reports_the_machines_of_the_cluster() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(VIRSH);
    let argv = host_argv(NONCE, &libvirt_spec());
    let argv = Argv::new("env").arg("HOME=/run/home").args(argv.as_slice().iter().cloned()).with_input(argv.input());
    let read = || {
        let (code, output) = sandbox.run(&argv, b"");
        assert_eq!(code, Some(0), "{output}");
        read_host(NONCE, output.as_bytes(), Stamp::from_secs(0), Stamp::from_secs(1))
    };
    let host = read().unwrap();
    let features = sandbox.shell("uname -m | grep -v x86_64 || grep -owE 'vmx|svm' /proc/cpuinfo || :");
    assert!(host.kvm != features.is_empty() && host.machine.is_root);
    assert_eq!(host.pool, "/var/lib/libvirt/images");
    assert_eq!(
        host.volumes.into_iter().collect::<Vec<_>>(),
        [("debian-12-genericcloud-amd64.qcow2".to_owned(), 3 << 30)]
    );
    assert_eq!(host.domains.keys().collect::<Vec<_>>(), ["ha-node-1", "other"]);
    let (ours, other) = (&host.domains["ha-node-1"], &host.domains["other"]);
    assert!(ours.running && !other.running);
    assert_eq!((ours.cluster.as_deref(), ours.host_key.as_str()), (Some("my_cluster"), "ssh-ed25519 AAAAhost0"));
    assert_eq!(other.cluster, None);
    assert!(host.network.iter().any(|net| net.to_string() == "127.0.0.1/8"), "{:?}", host.network);
    assert_eq!(
        host.keys.into_iter().collect::<Vec<_>>(),
        ["ha-node-1", "ha-node-2"].map(|name| { (name.to_owned(), "ssh-ed25519 AAAAfence".to_owned()) })
    );
    let calls = sandbox.shell("cat /run/asked");
    assert_eq!(calls.lines().count(), 1, "{calls}");
    for command in
        ["vol-info --bytes ha-node-2-store.qcow2 --pool default;", "domstate ha-node-2;", "net-info default;"]
    {
        assert!(calls.contains(command), "{calls}");
    }

    // The disks of machines that exist cannot be seen.
    // The metadata as the releases wrote it, and as a later one might.
    let stored = include_str!("../../../../tests/promises/released/0473c7f/ha-node-1.metadata.xml").trim();
    let with_metadata = |line: &str| sandbox.shell(&format!("sed -i 's|^<machine .*|{line}|' /usr/sbin/virsh"));
    with_metadata(&stored.replace("<machine ", r#"<machine version="2" "#));
    assert!(read().unwrap_err().contains("metadata of ha-node-1: format version 2 is from a later release"));
    // `virsh metadata` prints this element of the definition without its namespace.
    let definition = include_str!("../../../../tests/promises/released/dd2e9a8/ha-node-1.xml");
    let attributes = definition.lines().find_map(|line| line.split("hatui.dev/provision\"").nth(1)).unwrap();
    for stored in [stored, &format!("<machine{attributes}")] {
        with_metadata(stored);
        let machine = &read().unwrap().domains["ha-node-1"];
        assert!(
            machine.cluster.as_deref() == Some("my_cluster") && stored.contains(&format!("\"{}\"", machine.host_key))
        );
    }

    sandbox.shell("sed -i 's/^State: .*/State:          inactive/' /usr/sbin/virsh");
    let why = "libvirt: the storage pool default is off or missing: virsh pool-start default";
    assert_eq!(read().unwrap_err(), why);

    // Without libvirt, the machines may exist.
    sandbox.shell("printf '#!/bin/sh\necho error: no socket >&2; exit 1\n' >/usr/sbin/virsh");
    assert_eq!(read().unwrap_err(), "libvirt: error: no socket");
}

#[test]
fn machine_report_is_parsed() {
    let at = |micros: u64| Stamp::from_micros(1_000_000_000 + micros);
    // The read took 3 s, of which 2 s on the machine, whose clock is 10 s ahead.
    let report = format!(
        "Welcome!\r\n\
         @hatui {NONCE} system id=debian version=12 root=no now=1010500000\n\
         @hatui {NONCE} disk path=/dev/vdb link= serial=a\u{1b}[2Jb size=4294967296 kind=disk signatures= used=\n\
         @hatui {NONCE} unread what=units bytes=38\nFailed to connect to bus:\nHost is down\n\
         @hatui {NONCE} later what=1\n"
    );
    let end = format!("@hatui {NONCE} bye now=1012500000\n");
    let read = |text: &str| read_machine(NONCE, text.as_bytes(), at(0), at(3_000_000));
    assert_eq!(read(&report).unwrap_err(), "the report is incomplete");
    let machine = read(&(report + &end)).unwrap();
    assert_eq!(machine.clock, Some((Duration::from_secs(10), Duration::from_millis(500))));
    assert_eq!((machine.disks[0].serial.as_str(), machine.disks[0].is_free()), ("a[2Jb", true));
    assert_eq!(machine.unread, [("units".to_owned(), "Failed to connect to bus:; Host is down".to_owned())]);
    assert_eq!(machine.is_synchronised, None);
    // The names of the file reach the program as they are.
    let mut spec = existing();
    (spec.volumes[0].service.units, spec.volumes[0].service.packages) =
        (vec!["nginx.service".to_owned()], vec!["nginx".to_owned()]);
    let argv = facts_argv(NONCE, Some(&spec));
    let args = [NONCE, "ha-node-1,ha-node-2", "192.168.122.230", "nginx.service", "nginx", "fence_ipmilan"];
    assert!(argv.as_slice().windows(args.len()).any(|words| words == args));
    assert_eq!(argv.as_slice().last(), Some(&spec.volumes[0].mount));
}

#[test]
fn the_parameters_of_a_fence_device_are_checked_by_the_metadata_of_its_agent() {
    let Some(sandbox) = Sandbox::start().filter(|_| require_command(&["fence_apc", "-o", "metadata"])) else { return };
    let refusals = |agent: &str, more: Option<&str>, less: &str| {
        let mut spec = existing();
        let fencing = spec.fencing.as_mut().unwrap();
        fencing.name = agent.to_owned();
        fencing.parameters.remove(less);
        fencing.parameters.extend(more.map(|name| (name.to_owned(), Value::Plain("x".to_owned()))));
        let (_, report) = sandbox
            .run(&facts_argv(NONCE, Some(&Spec { nodes: Vec::new(), volumes: Vec::new(), ..spec.clone() })), b"");
        let mut machines = [blank(&spec, 0), blank(&spec, 1)];
        machines[0].agents = read_machine(NONCE, report.as_bytes(), Stamp::default(), Stamp::default()).unwrap().agents;
        let checks =
            plan(&spec, &facts(machines)).checks.into_iter().filter(|check| check.node.as_deref() == Some("ha-node-2"));
        checks.map(|check| check.what).filter(|what| what.starts_with(agent)).collect::<Vec<_>>()
    };
    assert!(refusals("fence_ipmilan", None, "").is_empty());
    let unknown = "fence_apc has no parameter `lanplus`";
    assert_eq!(refusals("fence_apc", None, "username"), [unknown, "fence_apc needs the parameter `username`"]);
    assert_eq!(refusals("fence_apc", Some("login"), "username"), [unknown], "its old name");
}

#[test]
fn secret_of_drbd_is_added_on_the_node_and_never_read_back() {
    let Some(sandbox) = Sandbox::start() else { return };
    let (path, text) = ("/etc/drbd.d/store.res", "net { shared-secret \"(in /etc/hatui/drbd-secret)\"; }\n");
    assert_ne!(sandbox.step(&write(path, 0o600), text).0, Some(0), "there is no secret yet");
    assert_eq!(sandbox.step(&write("/etc/hatui/drbd-secret", 0o600), "0123abcd\n"), DONE);
    assert_eq!(sandbox.step(&write(path, 0o600), text), DONE);
    assert_eq!(sandbox.shell(&format!("cat {path}")), "net { shared-secret \"0123abcd\"; }\n");
    let file = sandbox.facts().files.remove(path).unwrap();
    assert_eq!((file.text.as_deref(), file.written), (Some(text), Some(file.sum)));

    sandbox.shell(&format!("sed -i s/0123abcd/by-hand/ {path}"));
    assert_eq!(sandbox.facts().files[path].text.as_deref(), Some("net { shared-secret \"***\"; }\n"));
}

#[test]
fn mount_point_is_refused_unless_it_is_missing_or_empty() {
    let Some(sandbox) = Sandbox::start() else { return };
    let mut spec = existing();
    "/run/point".clone_into(&mut spec.volumes[0].mount);
    for (change, refusal) in [
        ("true", None),
        ("mkdir -p /run/point/lost+found", None),
        ("touch /run/point/.hidden", Some("is not empty")),
        ("mount -t tmpfs none /run/point", Some("has a file system mounted")),
        ("mount -o remount,ro /run/point", Some("has a file system mounted")),
        ("umount /run/point; rm -r /run/point; touch /run/point", Some("is a file")),
    ] {
        sandbox.shell(change);
        let mut machines = [blank(&spec, 0), blank(&spec, 1)];
        let read = sandbox.facts_within(Some(&spec), 10);
        (machines[0].paths, machines[0].directories) = (read.paths, read.directories);
        let checks = plan(&spec, &facts(machines)).checks;
        let found = checks.iter().find_map(|check| check.what.strip_prefix("/run/point ")?.split(':').next());
        assert_eq!(found, refusal, "{change}");
    }
}

#[test]
fn disk_whose_first_block_cannot_be_read_is_not_blank() {
    let Some(sandbox) = Sandbox::start() else { return };
    let Some(path) = sandbox.disk() else { return };
    sandbox.shell("printf '#!/bin/sh\\necho Input/output error >&2; exit 1\\n' >/run/dd; chmod 755 /run/dd; mount --bind /run/dd $(command -v dd)");
    let blank = ExpectedDisk { path, size: 32 << 20, serial: String::new(), signatures: Vec::new(), is_kept: false };
    let (code, output) = sandbox.step(&Job::Erase(blank, Argv::new("true")), "");
    assert!(code == Some(76) && output.contains("signatures unreadable"), "{output}");
}
