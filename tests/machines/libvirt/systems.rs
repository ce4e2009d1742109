//! Imitations of other systems: `tests/libvirt/README.md` says what they imitate.

use super::{CLUSTER, Host, NODES, assert_passed, assert_success, member, parse_draft, ubuntu_iso};

/// Starts a host whose machines get this flavour of the image.
fn up(flavour: &str, image: &str) -> Host {
    let file = CLUSTER.replace("debian-12-genericcloud-amd64.qcow2", image).replace("4 GiB", "400 MiB");
    Host::up("bookworm", flavour, &file)
}

fn test_fencing(host: &Host) {
    host.test_failover(&["test", "--only", "fence-primary", "--confirm", "my_cluster"], 1);
}

#[test]
#[ignore = "takes half an hour"]
fn ubuntu_node_returns_with_drbd_after_a_kernel_update() {
    let host = up("ubuntu-24.04", "noble-server-cloudimg-amd64.img").for_member();
    host.play(&[
        ("one apply", |host| assert_passed(&assert_success(host.provision(&["apply", "--yes"])), 6)),
        ("the ways of Ubuntu", check_ubuntu),
        ("a kernel update and a fencing", update_and_fence),
        ("destroy", member::destroy),
    ]);
}

fn check_ubuntu(host: &Host) {
    host.assert_independent_of_image();
    assert!(!assert_success(host.provision(&["plan"])).contains("ufw"));
    host.on(0, "perl -c /etc/needrestart/conf.d/hatui.conf && ! getent hosts ha-node-1 | grep 127.0.1.1");
}

fn update_and_fence(host: &Host) {
    let at = host.primary();
    let old = host.on(at, "uname -r");
    host.on(
        at,
        "lab-publish-kernel && apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -qy dist-upgrade && sync",
    );
    test_fencing(host);
    assert_ne!(host.on(at, "uname -r"), old);
    assert_eq!(host.on(at, "drbdadm dstate store"), "UpToDate/UpToDate\n");
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn ubuntu_with_rust_tools_is_provisioned_by_a_user_with_sudo() {
    let host = up("ubuntu-26.04", "resolute-server-cloudimg-amd64.img");
    let as_user = |host: &Host| {
        host.edit(|file| file.nodes.iter_mut().for_each(|node| node.user = Some("ubuntu".to_owned())));
        host.build();
    };
    host.play(&[("two machines", Host::with_machines), ("as a user", as_user), ("a fencing", test_fencing)]);
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn enterprise_linux_is_provisioned_after_the_printed_commands() {
    let host = up("el", "AlmaLinux-9-GenericCloud-latest.x86_64.qcow2");
    host.play(&[
        ("the owner installs", run_the_fixes),
        ("the cluster", Host::build),
        ("a fencing", test_fencing),
        ("adopt", adopt),
    ]);
}

fn run_the_fixes(host: &Host) {
    let (code, text) = host.provision(&["apply", "--yes", "--no-proof"]);
    assert!(code == 2 && text.contains("not installed: corosync"), "exit {code}\n{text}");
    let plan = host.output(&[env!("CARGO_BIN_EXE_hatui"), "provision", "plan", "--json"]).stdout;
    let plan: serde_json::Value = serde_json::from_slice(&plan).unwrap();
    let refused = plan["checks"].as_array().unwrap().iter().filter(|check| check["level"] == "refused");
    // Programs, SELinux and firewalld on each node.
    assert_eq!(refused.clone().count(), 6, "{plan:#}");
    for check in refused {
        let at = NODES.iter().position(|(name, _)| check["node"] == *name).unwrap();
        host.on(at, check["helps"].as_str().unwrap());
    }
}

fn adopt(host: &Host) {
    host.run(&["sh", "-c", &format!("cp {} /root/.ssh/known_hosts", super::KNOWN_HOSTS)]);
    let (code, text) = host.provision(&["adopt", "adopted.toml", "--node", NODES[0].1, "--node", NODES[1].1]);
    assert!(code == 0 && host.run(&["cat", "adopted.toml"]).contains("/srv/store"), "exit {code}\n{text}");
}

#[test]
#[ignore = "takes a quarter of an hour"]
fn ubuntu_is_installed_from_its_iso() {
    let host = Host::up("bookworm", "ready", &CLUSTER.replace("4 GiB", "400 MiB"));
    host.play(&[
        ("a failed installation", fail_to_install),
        ("from the ISO to a cluster", install),
        ("a kernel update and a fencing", update_and_fence),
    ]);
}

fn with_iso(host: &Host, disk: &str) {
    let iso = ubuntu_iso("24.04");
    let file = format!("[machines]\nlibvirt = 'qemu:///system'\ninstaller = '{iso}'\ndisk = '{disk}'");
    host.edit(|draft| draft.machines = parse_draft(&file).machines);
}

fn fail_to_install(host: &Host) {
    with_iso(host, "2 GiB");
    let (code, text) = host.provision(&["apply", "--yes", "--no-proof"]);
    assert!(code != 0 && text.contains("no space left on the disk"), "exit {code}\n{text}");
    assert_success(host.provision(&["destroy", "--confirm", "my_cluster"]));
    host.assert_clean();
}

fn install(host: &Host) {
    with_iso(host, "10 GiB");
    host.build();
    check_ubuntu(host);
    host.on(1, "cloud-init schema --config-file /var/lib/cloud/instance/user-data.txt");
    let [first, second] = [0, 1].map(|at| host.on(at, "cat /etc/machine-id"));
    assert_ne!(first, second);
}
