//! Systems other than Debian, the versions of DRBD, and what a libvirt host needs.

use std::fmt::Write as _;

use hatui_provision::spec::Spec;
use hatui_provision::{Check, Input, Job, Level, Machine, MachineId, facts_argv, host_argv, plan, untested_routes};
use hatui_test_harness::{Sandbox, require_command};

use crate::support::fixtures::{EXISTING, existing, golden, libvirt_spec};
use crate::support::in_sandbox::{InSandbox as _, NONCE};
use crate::support::reports::{checks, nodes, on_host, texts, with_drbd, with_installer};

#[test]
fn missing_programs_are_refused_with_the_commands_of_the_system() {
    let parts = "corosync pacemakerd cibadmin ocf:heartbeat:IPaddr2 drbdadm ocf:linbit:drbd fence_ipmilan ipmitool sbd";
    let frames: Vec<_> = parts.split(' ').map(|name| format!("missing name={name}")).collect();
    let frames: Vec<_> = frames.iter().map(String::as_str).collect();
    let (spec, mut text) = (existing(), String::new());
    for system in ["almalinux 9.6", "rhel 10.0", "sles 15.7", "fedora 42", "rocky 8.10"] {
        let plan = plan(&spec, &nodes(&spec, system, &frames, |machine| machine.drbd.module.clear()));
        let _ = write!(text, "# {system}\n{}", checks(&plan, Level::Refused));
    }
    golden("systems-missing", text);
}

#[test]
fn complete_system_gets_a_plan_without_packages_and_with_its_own_paths() {
    let more = "packages = ['nginx']\n[sbd]\nsoftdog = true\ndevices = ['/dev/vdc']\n[fencing]";
    let spec = Spec::parse(&EXISTING.replace("[fencing]", more)).unwrap();
    let with_disk = |machine: &mut Machine| {
        let mut shared = machine.disks[1].clone();
        (shared.path, shared.link, shared.serial) = ("/dev/vdc".to_owned(), String::new(), "shared".to_owned());
        machine.disks.push(shared);
    };
    for (system, log) in [("almalinux 9.6", Some("/var/log/cluster/")), ("arch rolling", None)] {
        let plan = plan(&spec, &nodes(&spec, system, &[], with_disk));
        assert!(!plan.is_refused(), "{}", checks(&plan, Level::Refused));
        assert!(!plan.steps.iter().any(|step| matches!(step.job, Job::Install(_))), "{system}");
        let texts = texts(&plan);
        assert!(texts.contains("write /etc/sysconfig/sbd\n") && !texts.contains("/var/log/corosync"), "{texts}");
        assert_eq!(texts.split_once("\tlogfile: ").map(|(_, path)| &path[..17]), log);
    }
}

#[test]
fn routes_that_have_run_only_on_stand_ins_are_named() {
    let routes = |spec: &Spec, system| untested_routes(spec, &nodes(spec, system, &[], |_| {}));
    let with = |tables: &str| Spec::parse(&EXISTING.replace("[fencing]", &format!("{tables}\n[fencing]"))).unwrap();
    let ipmi = "fencing with fence_ipmilan";
    assert_eq!(routes(&libvirt_spec(), "debian 12"), [""; 0]);
    assert_eq!(routes(&existing(), "ubuntu 24.04"), ["Ubuntu 24.04", ipmi]);
    assert_eq!(routes(&with("[sbd]\nsoftdog = true\ndevices = ['/dev/vdc']"), "debian 13"), [ipmi]);
    assert_eq!(routes(&with("[sbd]\ndevices = ['/dev/vdc']"), "debian 13"), [ipmi, "a hardware watchdog"]);
    let tarball = format!("[drbd]\nversion = '9.2.12'\ntarball = '/srv/a.tar.gz'\nsha256 = '{}'", "0".repeat(64));
    assert_eq!(routes(&with(&tarball), "debian 12"), [ipmi, "DRBD from a tarball"]);
}

#[test]
fn selinux_is_refused_until_it_allows_drbd() {
    let spec = existing();
    let refused = |frame| checks(&plan(&spec, &nodes(&spec, "rocky 9.5", &[frame], |_| {})), Level::Refused);
    assert!(refused("selinux drbd=no").ends_with("policycoreutils-python-utils && semanage permissive -a drbd_t\n"));
    assert_eq!(refused("selinux drbd=yes"), "");
}

#[test]
fn firewalld_is_refused_only_if_it_is_known_to_block() {
    let spec = existing();
    let result = |public: &str, trusted: &str| {
        let frame = format!(
            "firewalld default=public|public (active)\n  target: default\n  interfaces: eth0\n{public}\n\n\
             trusted\n  target: ACCEPT\n  sources: {trusted}\n  rich rules: \n"
        );
        let runs =
            |machine: &mut Machine| machine.units.entry("firewalld.service".to_owned()).or_default().active = true;
        let plan = plan(&spec, &nodes(&spec, "almalinux 9.6", &[&frame], runs));
        (checks(&plan, Level::Refused), checks(&plan, Level::Warning).contains("firewalld"))
    };
    let open = "firewall-cmd --permanent --zone=public --add-port";
    let fix = format!("  fix: {open}=5405/udp && {open}=7788/tcp && firewall-cmd --reload\n");
    assert_eq!(
        result("  services: ssh", ""),
        (format!("firewalld blocks Corosync or DRBD: 5405/udp, 7788/tcp\n{fix}"), false)
    );
    assert!(result("  services: ssh high-availability", "10.0.0.0/8").0.contains("DRBD: 7788/tcp\n"));
    assert_eq!(result("  services: high-availability\n  ports: 7700-7799/tcp", ""), (String::new(), false));
    assert_eq!(result("  services: ssh", "192.168.122.0/24"), (String::new(), false));
    for (public, trusted) in
        [("  services: ours", ""), ("  rich rules: \n\trule family=\"ipv4\" accept", ""), ("", "ipset:a")]
    {
        assert_eq!(result(public, trusted), (String::new(), true), "{public}{trusted}");
    }
}

#[test]
fn ubuntu_gets_the_module_of_its_kernels() {
    let spec = existing();
    let cloud =
        |machine: &mut Machine| (machine.kernel, machine.drbd.module) = ("6.8.0-51-generic".to_owned(), String::new());
    // With the tools installed, the missing module is no refusal either.
    let plan = plan(&spec, &nodes(&spec, "ubuntu 24.04", &["package name=drbd-utils version=9.22.0-1"], cloud));
    assert!(!plan.is_refused(), "{}", checks(&plan, Level::Refused));
    let wanted = ["linux-modules-extra-6.8.0-51-generic", "linux-image-extra-virtual"].map(str::to_owned);
    let installs =
        plan.steps.iter().filter(|step| matches!(&step.job, Job::Install(names) if names.ends_with(&wanted)));
    assert_eq!(installs.count(), 2);
}

#[test]
fn monitor_that_writes_is_left_out_where_dd_would_fail_in_it() {
    let mut spec = existing();
    spec.failover.write_check = true;
    let of = |frames: &[&str]| plan(&spec, &nodes(&spec, "ubuntu 26.04", frames, |_| {}));
    let (gnu, rust) = (of(&[]), of(&["missing name=direct-dd"]));
    assert_eq!([&gnu, &rust].map(|plan| texts(plan).contains("OCF_CHECK_LEVEL")), [true, false]);
    assert!(checks(&rust, Level::Warning).contains("Rust coreutils"));
}

#[test]
fn versions_that_do_not_work_together_are_named() {
    let source = format!("tarball = '/srv/drbd.tar.gz'\nsha256 = '{}'\npatch-server = true", "0".repeat(64));
    let of = |version: &str, kernel: &str, tools: &str| {
        let spec = with_drbd(&format!("version = '{version}'\n{source}"));
        let frame = format!("package name=drbd-utils version={tools}");
        plan(&spec, &nodes(&spec, "ubuntu 22.04", &[&frame], |machine| kernel.clone_into(&mut machine.kernel)))
    };
    let (old, new) = (of("9.2.12", "6.14.0-8-generic", "9.15.0-1build2"), of("9.2.13", "6.13.9-1-generic", "9.28.0-1"));
    golden("systems-versions", checks(&old, Level::Warning));
    assert_eq!(checks(&new, Level::Warning), "");
    let allows = |plan| texts(plan).contains(r#"name="require_drbd_module_version_lt" value="10.0.0""#);
    assert_eq!([allows(&old), allows(&new)], [true, false]);
}

#[test]
fn build_asks_no_server_unless_the_file_allows_it() {
    let forbids = |lines: &str| {
        let spec = with_drbd(&format!("version = '9.3.3'\n{lines}"));
        texts(&plan(&spec, &nodes(&spec, "debian 12", &[], |_| {}))).contains("SPAAS=false")
    };
    let files = ["git = '/srv/drbd'", "packages = ['drbd-dkms']", "git = '/srv/drbd'\npatch-server = true"];
    assert_eq!(files.map(forbids), [true, true, false]);
}

#[test]
fn wrong_medium_or_pool_is_found_in_the_first_plan() {
    let file = include_str!("../../../../tests/libvirt/cluster.toml");
    let with_image = |path: &str| Spec::parse(&file.replace("debian-12-genericcloud-amd64.qcow2", path)).unwrap();
    let (iso, image) = (with_installer("/srv/ubuntu.iso"), with_image("/srv/noble-server-cloudimg-amd64.img"));
    let ubuntu = "installer kind=ubuntu";
    for (spec, frames, level, part) in [
        (&iso, &[ubuntu, "iso label=Ubuntu_24.04.3_LTS_amd64"][..], Level::Refused, "installs a desktop"),
        (&iso, &[ubuntu, "iso label=Ubuntu-Server_24.04.3_LTS_arm64"], Level::Refused, "is for arm64"),
        (&with_image("/srv/noble-server-cloudimg-arm64.img"), &[], Level::Refused, "is for arm64"),
        (&image, &["source capacity=99000000000 readable=yes|/srv/x"], Level::Refused, "smaller than the image"),
        (&image, &["manual-network"], Level::Warning, "virsh net-autostart"),
        (&image, &["missing name=curl"], Level::Warning, "has no curl"),
    ] {
        let checks = on_host(spec, frames).checks;
        let names_it = |check: &Check| check.level == level && format!("{} {}", check.what, check.fix).contains(part);
        assert!(checks.iter().any(names_it), "{part}: {checks:?}");
    }
    assert!(!on_host(&iso, &[ubuntu, "iso label=Ubuntu-Server_24.04.3_LTS_amd64"]).is_refused());
    assert!(!on_host(&image, &["source capacity=3758096384 readable=yes|/srv/x"]).is_refused());
}

#[test]
fn what_the_host_lacks_is_refused_in_the_first_plan() {
    let (spec, mut text) = (libvirt_spec(), String::new());
    for frame in [
        "kvm works=yes architecture=aarch64",
        "listeners at=127.0.0.1:22,127.0.0.53%lo:53,*:2222",
        "sshd obstacles=permitrootlogin,allowusers",
        "closed user=qemu|/home/admin",
        "missing name=qemu-img",
        "user name=admin libvirt=no|/home/admin",
    ] {
        text += &checks(&on_host(&spec, &[frame]), Level::Refused);
    }
    for frame in ["path kind=missing|/srv/a.iso", "installer kind=other", "missing name=virt-install"] {
        text += &checks(&on_host(&with_installer("/srv/a.iso"), &[frame]), Level::Refused);
    }
    golden("systems-host", text);
    for at in ["*:22", "[::]:22", "0.0.0.0:22", "192.168.122.1:22"] {
        assert!(!on_host(&spec, &[&format!("listeners at={at}")]).is_refused(), "{at}");
    }
}

const MEMBER: &str = "user name=admin libvirt=yes|/home/admin";

#[test]
fn member_of_the_group_libvirt_needs_no_path_and_no_login_of_root() {
    for spec in [libvirt_spec(), with_installer("/srv/a.iso")] {
        let plan = on_host(&spec, &[MEMBER]);
        assert_eq!(checks(&plan, Level::Refused), "");
        assert!(texts(&plan).contains(r#"name="username" value="admin""#));
        for step in plan.steps.iter().filter(|step| matches!(step.place, MachineId::Host(_))) {
            let is_allowed = match &step.job {
                Job::Write { path, .. } => path.starts_with("/home/admin/"),
                Job::Remove(paths) => paths[0].starts_with("/home/admin/"),
                Job::Run(argv, _) => ["virsh", "bash", "/home/admin/.local/bin/hatui-fence"].contains(&argv.program()),
                _ => false,
            };
            assert!(is_allowed, "{step:?}");
        }
    }
    let plan = on_host(&with_installer("/srv/a.iso"), &[MEMBER, "source size=1 readable=no|/srv/a.iso"]);
    assert!(checks(&plan, Level::Refused).ends_with("fix: setfacl -m u:admin:r /srv/a.iso\n"));
}

#[test]
fn room_in_the_pool_includes_the_system_disks() {
    let is_refused = |free: u64| {
        let pool = format!("pool free={}|/var/lib/libvirt/images", free << 30);
        on_host(&libvirt_spec(), &[&pool, "source size=1073741824 readable=yes|/srv/image"]).is_refused()
    };
    assert_eq!([9, 10].map(is_refused), [true, false]);
}

#[test]
fn image_whose_copy_was_interrupted_is_not_used() {
    let image = "hatui_my_cluster_ha-node-1.qcow2";
    let frames = [format!("volume name={image} size=1"), format!("unfinished name={image}.new")];
    let refusals = checks(&on_host(&with_installer("/srv/a.iso"), &[&frames[0], &frames[1]]), Level::Refused);
    assert!(refusals.starts_with(&format!("volume {image} is incomplete")), "{refusals}");
}

#[test]
fn source_is_fetched_from_a_path_with_its_submodule() {
    let Some(sandbox) = Sandbox::start().filter(|_| require_command(&["git", "--version"])) else { return };
    let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
    let header = sandbox.shell(&format!(
        "{root}/tests/libvirt/drbd-sources /run/source >&2 && mount -t tmpfs source /usr/src &&
        bash {root}/crates/provision/src/plan/module.sh git 9.99.0 /run/source/drbd drbd-9.99.0 >&2 &&
        cat /usr/src/drbd-9.99.0/src/drbd/drbd-headers/version.h"
    ));
    assert!(header.contains("#define VERSION \"9.99.0\""), "{header}");
}

#[test]
fn installer_gets_the_answers_for_its_content_whatever_its_name() {
    let answers = |path: &str, kind: &str| {
        let plan = on_host(&with_installer(path), &[&format!("installer kind={kind}")]);
        match plan.steps.iter().find(|step| step.description.contains("with virt-install")).unwrap().job.input() {
            Input::Text(text) => text.clone(),
            Input::Hidden(disk) => String::from_utf8_lossy(disk).into_owned(),
            other => panic!("{other:?}"),
        }
    };
    assert!(answers("/home/ubuntu/a.iso", "debian").starts_with("d-i netcfg/get_ipaddress string 192.168.122.220"));
    let disk = answers("/srv/debian.iso", "ubuntu");
    let file = disk.split_once("#cloud-config\n").unwrap().1.trim_end_matches('\0');
    let answers = &serde_json::from_str::<serde_json::Value>(file).unwrap()["autoinstall"];
    assert_eq!((&answers["version"], &answers["shutdown"]), (&1.into(), &"poweroff".into()));
    assert_eq!(answers["network"]["ethernets"]["card"]["addresses"][0], "192.168.122.220/24");
}

#[test]
fn host_reads_the_kind_of_an_iso_and_the_options_of_its_sshd() {
    let Some(sandbox) = Sandbox::start().filter(|_| require_command(&["genisoimage", "--version"])) else { return };
    sandbox.shell(
        r#"tool() { printf '#!/bin/sh\nprintf "%s"\n' "$2" >/usr/sbin/$1; chmod 755 /usr/sbin/$1; }
        tool virsh "@libvirt\nqemu:///system\n<baselabel type='qemu'>+65534:+65534</baselabel>\n@end\n"
        tool sshd 'permitrootlogin no\nallowusers admin\nauthorizedkeysfile .ssh/authorized_keys\n'
        rm -rf /etc/ssh/sshd_config*
        cd /run && mkdir -m 700 private && echo text >text.iso
        genisoimage -quiet -J -r -o private/1.iso -graft-points install.amd/vmlinuz=text.iso
        genisoimage -quiet -J -r -o private/2.iso -graft-points casper/vmlinuz=text.iso
        genisoimage -quiet -J -r -o 3.iso -graft-points images/vmlinuz=text.iso"#,
    );
    let report = |path: &str| sandbox.run(&host_argv(NONCE, &with_installer(path)), b"").1;
    let debian = report("/run/private/1.iso");
    for frame in [
        "installer kind=debian\n",
        "closed user=nobody bytes=12\n/run/private\n",
        "obstacles=permitrootlogin,allowusers\n",
    ] {
        assert!(debian.contains(frame), "{frame}{debian}");
    }
    for (path, kind) in [("/run/private/2.iso", "ubuntu"), ("/run/3.iso", "other"), ("/run/text.iso", "other")] {
        let report = report(path);
        assert!(report.contains(&format!("installer kind={kind}\n")) && !report.contains(" closed user="), "{path}");
    }
}

#[test]
fn versions_are_read_from_the_programs_without_dpkg() {
    let Some(sandbox) = Sandbox::start()
        .filter(|_| require_command(&["pacemakerd", "--version"]) && require_command(&["drbdadm", "--version"]))
    else {
        return;
    };
    let with_dpkg = sandbox.facts().packages;
    sandbox.shell("rm /etc/debian_version");
    let without = sandbox.facts();
    for name in ["corosync", "pacemaker", "drbd-utils"] {
        assert!(with_dpkg[name].starts_with(&format!("{}-", without.packages[name])), "{name}: {:?}", without.unread);
    }
}

#[test]
fn build_prints_its_progress_and_its_first_error() {
    let Some(sandbox) = Sandbox::start() else { return };
    // It fails only after its first line was passed on.
    sandbox.shell(
        r"mkdir -p /var/lib/dkms/drbd/9.3.3/build && cat >/usr/sbin/dkms <<'END' && chmod 755 /usr/sbin/dkms
#!/bin/sh
echo 'COMPAT have_a_feature' >/var/lib/dkms/drbd/9.3.3/build/make.log
timeout 60 sh -c 'until grep -q COMPAT /run/output; do sleep 0.1; done' || exit 0
echo 'drbd.c:1: error: no such type' >>/var/lib/dkms/drbd/9.3.3/build/make.log
exit 10
END",
    );
    let program = concat!(env!("CARGO_MANIFEST_DIR"), "/src/plan/module.sh");
    let output = sandbox.shell(&format!("! bash {program} build 9.3.3 6.1.0 >/run/output 2>&1 && cat /run/output"));
    assert!(output.starts_with("COMPAT have_a_feature\n"), "{output}");
    assert!(output.ends_with("build failed: drbd.c:1: error: no such type\n"), "{output}");
}

#[test]
fn package_of_an_old_kernel_that_the_mirror_dropped_is_named() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(
        r#"cd /usr/sbin && printf '#!/bin/sh\n[ "$2" = update ]\n' >apt-get && printf '#!/bin/sh\n' | tee dpkg >apt-cache &&
        chmod 755 apt-get dpkg apt-cache"#,
    );
    let install = |name: &str| sandbox.step(&Job::Install(vec![name.to_owned()]), "");
    let (code, output) = install("linux-headers-6.1.0-9-amd64");
    assert!(
        code == Some(1) && output.starts_with("apt has no linux-headers-6.1.0-9-amd64: install a current"),
        "{output}"
    );
    assert_eq!(install("corosync"), (Some(1), String::new()));
}

#[test]
fn missing_program_is_reported_even_if_a_function_of_the_report_has_its_name() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell("rm -f /etc/debian_version /usr/sbin/corosync");
    let report = sandbox.run(&facts_argv(NONCE, None), b"").1;
    assert!(report.contains(" missing name=corosync\n") && !report.contains(" unread what=packages"), "{report}");
}
