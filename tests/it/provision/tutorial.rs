//! The inputs of the classic tutorial: an ISO, a release that has ended, and DRBD from source. Also the mirror of a site.

use hatui_provision::spec::Spec;
use hatui_provision::{Input, Job, Level, Machine, Plan, host_argv, is_image, plan};
use hatui_test_harness::{Sandbox, require_command};
use hatui_ui::report::overview_text;
use hatui_ui::report::provision::checks_text;

use crate::support::provision_fixtures::{EXISTING, blank, existing, facts, golden};
use crate::support::provisioning::in_sandbox::{InSandbox as _, NONCE};
use crate::support::provisioning::reports::{checks, nodes, on_host, texts, with_drbd, with_installer};

const GIT: &str = "[drbd]\nversion = '9.3.3'\ngit = 'https://git.example.org/drbd'\n";
const SITE: &str = "[packages]\nmirror = 'http://mirror.example.org/ubuntu/'\nproxy = 'proxy.example.org:3128'\n";
const ENDED: [&str; 3] =
    ["installer kind=ubuntu", "iso label=Ubuntu-Server_24.10_amd64___", "mirror state=ended supported=26.04"];

/// Stands in for curl. The mirror of Ubuntu has only 24.04, and every other server has all releases.
const CURL: &str = r#"cat >/usr/sbin/curl <<'END' && chmod 755 /usr/sbin/curl
#!/bin/sh
echo "$http_proxy" >/run/proxy
case $* in */noble/*) echo 200 ;; *//archive.ubuntu.com/*) echo 404 ;; *) echo 200 ;; esac
END"#;

fn new_machines(medium: &str, tables: &str) -> Spec {
    let file = include_str!("../../libvirt/cluster.toml");
    Spec::parse(&(file.replace("image = \"debian-12-genericcloud-amd64.qcow2\"", medium) + tables)).unwrap()
}

fn job<'p>(plan: &'p Plan, description: &str) -> &'p Job {
    let step = plan.steps.iter().find(|step| step.description.contains(description));
    &step.unwrap_or_else(|| panic!("no step `{description}`: {}", checks_text(&plan.checks))).job
}

/// The text on the disk that a step gets as its input.
fn disk_text(job: &Job) -> String {
    let Input::Hidden(disk) = job.input() else { panic!("{job:?}") };
    String::from_utf8_lossy(disk).into_owned()
}

#[test]
fn first_plan_has_the_release_the_build_and_each_warning_once() {
    let spec = new_machines("installer = '/srv/ubuntu-24.10.iso'", &format!("{GIT}patch-server = true"));
    let plan = on_host(&spec, &ENDED);
    golden("tutorial", overview_text(&spec, &facts([]), &plan, true));
    assert_eq!(
        disk_text(job(&plan, "install Ubuntu 24.10")).matches("http://old-releases.ubuntu.com/ubuntu").count(),
        2
    );
    let seed = disk_text(job(&plan, "write its name, address"));
    assert!(seed.contains("macaddress") && !seed.contains("set-name"));
}

#[test]
fn system_is_that_of_the_label_or_of_the_name_or_unknown() {
    job(&on_host(&with_installer("/srv/debian-12.iso"), &ENDED), "install Ubuntu 24.10");
    let debian = ["installer kind=debian", "iso label=Debian_13.1.0_amd64_n"];
    job(&on_host(&with_installer("/srv/a.iso"), &debian), "install Debian 13");
    for (image, expected) in [
        ("Rocky-9-GenericCloud-Base.latest.x86_64.qcow2", "no packages on Rocky Linux 9"),
        ("CentOS-Stream-GenericCloud-x86_64-10-latest.qcow2", "no packages on CentOS Stream 10"),
        ("focal-server-cloudimg-amd64.img", "Ubuntu 20.04 is not supported"),
        ("debian-12/base.qcow2", "base.qcow2 unknown"),
        ("debian-20250101.qcow2", "qcow2 unknown"),
    ] {
        let text = checks_text(&on_host(&new_machines(&format!("image = '/srv/{image}'"), ""), &[]).checks);
        assert!(text.contains(expected), "{image}: {text}");
    }
    assert_eq!(["ubuntu-24.04-server.img", "debian-12.5.0.iso", "a.qcow2"].map(is_image), [true, false, false]);
}

#[test]
fn patch_server_is_decided_before_a_machine_is_made() {
    for (answer, is_refused) in [("", true), ("patch-server = true", false), ("patch-server = false", false)] {
        let plan = on_host(&new_machines("installer = '/srv/a.iso'", &format!("{GIT}{answer}")), &ENDED);
        assert_eq!(checks(&plan, Level::Refused).contains("patch-server = true"), is_refused, "{answer}");
    }
    let old = new_machines("image = '/srv/resolute.img'", &GIT.replace("9.3.3", "9.2.14"));
    assert!(checks(&on_host(&old, &[]), Level::Warning).contains("its build for 7.0 may fail"));
}

#[test]
fn each_source_gets_a_tool_for_its_patch() {
    let tarball = format!("tarball = '/srv/drbd.tar.gz'\nsha256 = '{}'", "0".repeat(64));
    for (system, source, expected) in [
        ("debian 12", tarball.as_str(), [true, true]),
        ("debian 12", "git = '/srv/drbd'", [true, false]),
        ("ubuntu 24.10", "git = '/srv/drbd'\npatch-server = true", [false, true]),
    ] {
        let spec = with_drbd(&format!("version = '9.3.3'\n{source}"));
        let plan = plan(&spec, &nodes(&spec, system, &[], |_| {}));
        let Job::Install(names) = job(&plan, "install packages") else { panic!("{system}") };
        assert_eq!(["coccinelle", "curl"].map(|tool| names.iter().any(|name| name == tool)), expected, "{source}");
    }
}

#[test]
fn mirror_and_proxy_reach_the_installers_apt_git_and_dkms() {
    let spec = new_machines("installer = '/srv/a.iso'", &format!("{SITE}{GIT}patch-server = true"));
    let plan = on_host(&spec, &ENDED[..2]);
    let answers = disk_text(job(&plan, "virt-install"));
    assert!(answers.contains(r#""uri": "http://mirror.example.org/ubuntu""#), "{answers}");
    assert!(answers.contains(r#""proxy": "http://proxy.example.org:3128""#), "{answers}");
    for step in ["95hatui-proxy", "/etc/dkms/drbd.conf", "fetch the source"] {
        assert!(format!("{:?}", job(&plan, step)).contains("http://proxy.example.org:3128"), "{step}");
    }
    assert!(texts(&on_host(&spec, &["installer kind=debian"])).contains("http/hostname string mirror.example.org\n"));
    let refusals = checks(&on_host(&spec, &[ENDED[1], "mirror state=missing"]), Level::Refused);
    assert!(refusals.starts_with("http://mirror.example.org/ubuntu does not have Ubuntu 24.10"), "{refusals}");
}

#[test]
fn bad_url_is_refused_without_its_password_and_released_draft_loses_no_table() {
    for url in ["http://me:hunter2@proxy", "me:hunter2@proxy:3128", "ftp://a", "http://", "http://a/$(b)", "a\"; b"] {
        let errors = Spec::parse(&format!("{EXISTING}[packages]\nproxy = '{url}'")).unwrap_err();
        assert!(errors[0].key == "packages.proxy" && !errors[0].why.contains("hunter2"), "{errors:?}");
    }
}

#[test]
fn host_reads_the_release_of_an_iso_and_asks_its_mirror() {
    let Some(sandbox) = Sandbox::start().filter(|_| require_command(&["xorriso", "-version"])) else { return };
    sandbox.shell(CURL);
    sandbox.shell(
        r#"printf '#!/bin/sh\nprintf "@libvirt\nqemu:///system\n@end\n"\n' >/usr/sbin/virsh && chmod 755 /usr/sbin/virsh
        ln -sf /bin/false /usr/sbin/ip
        cd /run && echo 'Ubuntu-Server 24.10 "Oracular Oriole" - Release amd64' >info
        xorriso -as mkisofs -r -V 'Ubuntu-Server 24.10 amd64' -o noble.iso -graft-points casper/a=info .disk/info=info"#,
    );
    let report = sandbox.run(&host_argv(NONCE, &with_installer("/run/noble.iso")), b"").1;
    for frame in ["iso label=Ubuntu-Server_24.10_amd64", "mirror state=ended supported=24.04\n"] {
        assert!(report.contains(frame), "{frame}{report}");
    }
}

#[test]
fn sources_of_a_node_move_to_the_archive_and_then_to_the_mirror_of_the_site() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(CURL);
    sandbox.shell(
        r"rm -rf /etc/apt/sources.list* /etc/os-release && mkdir -p /etc/apt/sources.list.d && cd /etc/apt
        printf 'ID=ubuntu\nVERSION_ID=24.10\nVERSION_CODENAME=oracular\n' >/etc/os-release
        printf 'URIs: http://%s.ubuntu.com/ubuntu/\n' de.archive security >sources.list.d/ubuntu.sources
        echo 'deb http://vendor.example.org/ubuntu oracular main' >sources.list",
    );
    for (table, mirror) in [("", "old-releases.ubuntu.com"), (SITE, "mirror.example.org")] {
        let spec = Spec::parse(&format!("{EXISTING}{table}")).unwrap();
        // Without nodes and volumes, no address is probed.
        let read = sandbox.facts_within(Some(&Spec { nodes: Vec::new(), volumes: Vec::new(), ..spec.clone() }), 30);
        let machines = [0, 1].map(|index| Machine {
            apt_sources: read.apt_sources.clone(),
            mirror: read.mirror.clone(),
            ..blank(&spec, index)
        });
        for step in
            plan(&spec, &facts(machines)).steps.iter().filter(|step| step.description.starts_with("ha-node-1: use "))
        {
            assert_eq!(sandbox.step(&step.job, ""), (Some(0), String::new()));
        }
        let expected = format!("URIs: http://{mirror}/ubuntu\n").repeat(2)
            + "deb http://vendor.example.org/ubuntu oracular main\n";
        assert_eq!(sandbox.shell("cat /etc/apt/sources.list.d/*.sources /etc/apt/sources.list"), expected);
    }
    assert_eq!(sandbox.shell("cat /run/proxy"), "http://proxy.example.org:3128\n");
    assert!(sandbox.shell("cat /etc/apt/sources.list.d/ubuntu.sources.orig").contains("de.archive"));
}

#[test]
fn source_of_a_vendor_is_not_replaced_by_the_mirror() {
    let spec = Spec::parse(&format!("{EXISTING}{SITE}")).unwrap();
    for (folder, is_replaced) in [("tools", false), ("debian", true)] {
        let frame = format!("apt-source file=/etc/apt/sources.list url=http://apt.example.org/{folder}");
        let plan = plan(&spec, &nodes(&spec, "debian 12", &[&frame], |_| {}));
        assert_eq!(plan.steps.iter().any(|step| step.description.contains("sources.list")), is_replaced);
        assert_eq!(checks_text(&plan.checks).contains("`mirror` is not used"), !is_replaced);
    }
}

#[test]
fn installed_module_needs_no_tool_for_a_patch() {
    let spec = with_drbd("version = '9.3.3'\ngit = '/srv/drbd'");
    let plan = plan(&spec, &nodes(&spec, "debian 12", &[], |machine| machine.drbd.module = "9.3.3".into()));
    let Job::Install(names) = job(&plan, "install packages") else { panic!("{plan:?}") };
    assert!(!names.iter().any(|name| name == "coccinelle"), "{names:?}");
}

#[test]
fn failures_of_apt_and_of_the_build_end_with_their_reason() {
    let Some(sandbox) = Sandbox::start() else { return };
    sandbox.shell(
        r#"cd /usr/sbin && rm -f dkms && ln -s /bin/true dpkg && ln -s /bin/false dkms && mkdir -p /var/lib/dkms/drbd/9.3.3/build
        printf '#!/bin/sh\necho "E: The repository X does not have a Release file."; exit 100\n' >apt-get && chmod 755 apt-get
        printf '%s\n' 'No local spatch found.' 'INFO: spatch-as-a-service was disabled' 'make: *** Error 1' \
          >/var/lib/dkms/drbd/9.3.3/build/make.log"#,
    );
    let (_, output) = sandbox.step(&Job::Install(vec!["corosync".to_owned()]), "");
    assert!(output.ends_with("Release file. Correct that source, or set `mirror` under [packages]\n"), "{output}");
    let program = concat!(env!("CARGO_MANIFEST_DIR"), "/crates/provision/src/plan/module.sh");
    let output = sandbox.shell(&format!("! bash {program} build 9.3.3 6.1.0 2>&1"));
    assert!(output.ends_with("No local spatch found; fix: under [drbd]: patch-server = true\n"), "{output}");
}

#[test]
fn service_address_and_watchdog_driver_survive_restarts() {
    let spec = Spec::parse(&format!("{EXISTING}[sbd]\nsoftdog = true")).unwrap();
    let frames =
        ["networkd device=eth0 file=10-a.network", "networkd device=eth1 file=b.network", "watchdog-driver name=hpwdt"];
    let files = texts(&plan(&spec, &nodes(&spec, "ubuntu 24.04", &frames, |_| {})));
    for text in ["/etc/systemd/network/10-a.network.d/hatui.conf", "KeepConfiguration=static", "modprobe hpwdt\n"] {
        assert_eq!(files.matches(text).count(), 2, "{text}");
    }
    let hostile = ["networkd device=eth0 file=../../evil", "watchdog-driver name=a;evil"];
    assert!(!texts(&plan(&spec, &nodes(&spec, "ubuntu 24.04", &hostile, |_| {}))).contains("evil"));
}

#[test]
fn fencing_is_enabled_under_the_name_that_pacemaker_reads() {
    let spec = existing();
    for (version, expected) in [("3.0.1-1", [true, false]), ("3.0.2-1", [false, true])] {
        let frame = format!("package name=pacemaker version={version}");
        let cib = texts(&plan(&spec, &nodes(&spec, "debian 13", &[&frame], |_| {})));
        assert_eq!(["stonith-enabled", "fencing-enabled"].map(|name| cib.contains(name)), expected, "{version}");
    }
}
