//! A vote from outside the cluster: `corosync-qnetd` on another machine, `corosync-qdevice` on the nodes, and their certificates.

use core::net::IpAddr;
use core::time::Duration;

use super::{Level, Planner, cluster, prerequisites, survival};
use crate::os::QNETD_PACKAGE;
use crate::wire::Argv;
use crate::{Job, MachineId, Probe};

const SERVER: &str = "/etc/corosync/qnetd/nssdb";
/// The certificates of a node. The package does not bring this directory.
const CLIENT: &str = "/etc/corosync/qdevice/net/nssdb";
/// The certificate of the server that has signed that of the node. It is written last.
const SIGNER: &str = "/etc/hatui/qnetd-cacert.crt";
/// The copy of a certificate or request from the other machine.
const TRANSFER_FILE: &str = "/etc/hatui/qdevice-certificate";
pub(super) const UNIT: &str = "corosync-qdevice";
pub(super) const PORT: u32 = 5403;

/// Succeeds when the qdevice gives its vote to this node.
const HAS_VOTE: &str = r#"corosync-quorumtool -s | grep -q " A,V,.*(local)""#;

/// Fails if qnetd serves a cluster of this name. It would take the nodes of both for those of one, and give the new ones no vote.
const IS_NAME_FREE: &str =
    r#"! corosync-qnetd-tool -l -c "$1" | grep "Node ID" || { echo "another cluster is called $1"; false; }"#;

const SET_ASIDE: &str = r#"[ ! -e "$1" ] || mv -T --backup=numbered "$1" "$1.before-hatui""#;

pub(super) fn name_price(planner: &mut Planner<'_>) {
    let Some(address) = planner.spec.corosync.qdevice else { return };
    let what = format!(
        "with the third vote from {address}, a split can move the service. A lone node that loses qnetd stops until its peer is back. \
                After both were down, the cluster waits for both, and for qnetd"
    );
    planner.check(
        Level::Note,
        None,
        what,
        "without qnetd: hatui cluster start; without the peer: hatui cluster survive NODE",
    );
}

/// Refuses a vote that would be lost together with a node. Returns whether it comes from outside the cluster.
pub(super) fn check_outside(planner: &mut Planner<'_>, address: IpAddr) -> bool {
    // Clones share their machine id. The boot id is that of one running kernel, under any address.
    let boot = planner.facts.machine(MachineId::Qnetd).map(|server| &server.boot).filter(|boot| !boot.is_empty());
    let mut nodes = planner.spec.nodes.iter().zip(planner.machines.iter());
    let node = nodes.find(|(_, machine)| machine.has(address) || Some(&machine.boot) == boot);
    let resource = planner.cib().resource_of_address(address).map(|resource| format!("the resource {}", resource.id()));
    let Some(owner) = resource.or_else(|| node.map(|(node, _)| format!("the node {}", node.name))) else { return true };
    let what = format!("no third vote: {address} belongs to {owner}, so one failure would take two votes");
    planner.check(Level::Refused, None, what, "name a machine outside the cluster, or no qdevice");
    false
}

/// Starts the server, and lets it sign a certificate for each node. No private key leaves its machine.
pub(super) fn prepare(planner: &mut Planner<'_>) {
    let (spec, facts) = (planner.spec, planner.facts);
    let Some(address) = spec.corosync.qdevice.filter(|address| check_outside(planner, *address)) else { return };
    let Some(server) = facts.machine(MachineId::Qnetd) else {
        let why = if let Some(Probe::Unread(why)) = facts.others.get(&MachineId::Qnetd) { why } else { "no data" };
        let fix = if facts.host_at(address).is_some() {
            "on the libvirt host, allow sudo for all commands; or name another machine".to_owned()
        } else {
            format!("make sure that this works: ssh root@{address} true")
        };
        return planner.check(Level::Unread, Some("qnetd"), format!("cannot be read: {why}"), fix);
    };
    if !planner.machines.iter().all(|machine| machine.has_vote) {
        prerequisites::check_qnetd_firewall(planner, server);
    }
    let (authority, name) = (format!("{SERVER}/qnetd-cacert.crt"), spec.name.as_str());
    // Its system does not matter otherwise.
    if server.missing.contains("apt-get") {
        if server.missing.contains(QNETD_PACKAGE) {
            let fix = server.os().install_commands(&[QNETD_PACKAGE]);
            return planner.check(Level::Refused, Some("qnetd"), format!("not installed: {QNETD_PACKAGE}"), fix);
        }
        // Only the package of Debian does this.
        if !server.files.contains_key(&authority) {
            planner.step(MachineId::Qnetd, "make its certificate", Job::run("corosync-qnetd-certutil", &["-i"]), 5);
        }
    } else if !server.packages.contains_key(QNETD_PACKAGE) || server.packages_broken {
        planner.step(MachineId::Qnetd, "install packages", Job::Install(vec![QNETD_PACKAGE.to_owned()]), 20);
    }
    let unit = server.unit("corosync-qnetd");
    if !(unit.active && unit.enabled) {
        planner.step(MachineId::Qnetd, "start corosync-qnetd", cluster::enable(&["--now", "corosync-qnetd"]), 2);
    }
    if unit.active && planner.machines.iter().all(|machine| !machine.files.contains_key(SIGNER)) {
        let job = Job::run("sh", &["-c", IS_NAME_FREE, "name-is-free", name]);
        planner.step(MachineId::Qnetd, format!("check that it serves no other cluster called {name}"), job, 1);
    }
    // The owner of a cluster that hatui has not made may need them again.
    let (earlier, clear) = if spec.completion().is_some() {
        ("set aside earlier certificates for the qdevice", Job::run("sh", &["-c", SET_ASIDE, "certificates", CLIENT]))
    } else {
        ("delete earlier certificates for the qdevice", delete_certificates())
    };
    for index in spec.node_indexes() {
        let signer = planner.machines[index].files.get(SIGNER);
        if signer.zip(server.files.get(&authority)).is_some_and(|(own, wanted)| own.sum == wanted.sum) {
            continue;
        }
        let (node_place, node) = (MachineId::Node(index), &spec.nodes[index].name);
        let tool = |args: &[&str]| Job::run("corosync-qdevice-net-certutil", args);
        let pass = |from, source: String| Job::copy(from, &source, TRANSFER_FILE, 0o644);
        let remove = || Job::Remove(vec![TRANSFER_FILE.to_owned()]);
        let probe = Argv::new("bash").args(["-c", r#"exec 3<>"/dev/tcp/$1/5403""#, "port", &address.to_string()]);
        for (place, args, job) in [
            (node_place, "connect to TCP 5403 of qnetd", Job::Await(Duration::from_secs(20), probe)),
            (node_place, "copy the certificate of qnetd", pass(MachineId::Qnetd, authority.clone())),
            (node_place, earlier, clear.clone()),
            (node_place, "trust the certificate of qnetd", tool(&["-i", "-c", TRANSFER_FILE])),
            (node_place, "request a certificate", tool(&["-r", "-n", name])),
            (
                MachineId::Qnetd,
                &format!("copy the request of {node}"),
                pass(node_place, format!("{CLIENT}/qdevice-net-node.crq")),
            ),
            (
                MachineId::Qnetd,
                &format!("sign the request of {node}"),
                Job::run("corosync-qnetd-certutil", &["-s", "-c", TRANSFER_FILE, "-n", name]),
            ),
            (MachineId::Qnetd, &format!("remove the request of {node}"), remove()),
            (node_place, "copy its certificate", pass(MachineId::Qnetd, format!("{SERVER}/cluster-{name}.crt"))),
            (node_place, "install its certificate", tool(&["-M", "-c", TRANSFER_FILE])),
            (node_place, "remove the copy of its certificate", remove()),
            (node_place, "record which qnetd signed it", Job::copy(MachineId::Qnetd, &authority, SIGNER, 0o644)),
        ] {
            planner.barrier();
            planner.step(place, args, job, 1);
        }
        if planner.machines[index].unit(UNIT).active {
            planner.step(node_place, "restart the qdevice", Job::run("systemctl", &["restart", UNIT]), 2);
        }
    }
}

/// Deletes the certificates of a node.
pub(super) fn delete_certificates() -> Job {
    Job::run("rm", &["-rf", CLIENT])
}

/// Starts the qdevice after Corosync, or disables one that is not wanted any more. `started`: the nodes whose Corosync starts.
pub(super) fn start(planner: &mut Planner<'_>, started: &[usize]) {
    let spec = planner.spec;
    for index in spec.node_indexes() {
        let (place, unit) = (MachineId::Node(index), planner.machines[index].unit(UNIT));
        if spec.corosync.qdevice.is_none() {
            if unit.enabled && planner.machines[index].files.contains_key(SIGNER) {
                planner.step(place, "disable the qdevice", Job::run("systemctl", &["disable", "--now", UNIT]), 2);
            }
        } else if started.contains(&index)
            || !((unit.active && unit.enabled) || survival::suspends_qdevice(planner, index))
        {
            planner.step(place, "start the qdevice", cluster::enable(&["--now", UNIT]), 2);
        }
    }
}

/// `wait_for_all` is there for the nodes, but also waits for the qdevice. So it is ended once both nodes have joined.
pub(super) fn spare_wait(planner: &mut Planner<'_>) {
    let (place, cancel) = (MachineId::Node(0), ["-s", "quorum.cancel_wait_for_all", "u8", "1"]);
    planner.step(place, "wait for both nodes in Corosync", cluster::await_status("^Nodes: +2$"), 3);
    planner.step(place, "let the quorum not wait for qnetd", Job::run("corosync-cmapctl", &cancel), 1);
}

pub(super) fn await_vote() -> Job {
    Job::Await(cluster::JOIN_TIMEOUT, Argv::new("sh").args(["-c", HAS_VOTE, "votes"]))
}

/// Waits for the vote of the qdevice. The services do not wait for it: all nodes together have quorum.
pub(super) fn wait(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let lacking: Vec<_> = spec
        .node_indexes()
        .filter(|index| spec.corosync.qdevice.is_some() && !planner.machines[*index].has_vote)
        .filter(|index| !survival::suspends_qdevice(planner, *index))
        .collect();
    for place in lacking.into_iter().map(MachineId::Node) {
        planner.step(place, "wait for the vote of the qdevice", await_vote(), 3);
    }
}
