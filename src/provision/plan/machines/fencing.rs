//! Fencing over the libvirt host: the nodes have a key for it that can turn their machines on and off, and nothing else.

use super::Guest;
use std::collections::BTreeSet;

use super::Planner;
use crate::provision::plan::fencing::{KEY, PUBLIC_KEY};
use crate::provision::{Host, Input, Job, MachineId, Probe};
use crate::wire::Argv;

/// The program on the host that answers `fence_virsh`, and that adds and removes keys.
const PROGRAM: &str = include_str!("fence.sh");
const PATH: &str = "/usr/local/sbin/hatui-fence";

/// Makes the key on the first node if none exists, and lets the host accept it. `booted`: the steps that complete the first
/// boot of machines.
pub(super) fn allow(planner: &mut Planner<'_>, booted: &[usize]) {
    let (spec, facts) = (planner.spec, planner.facts);
    let known = facts.nodes.iter().filter_map(Probe::read).find_map(|node| node.files.get(PUBLIC_KEY)?.text.as_deref());
    // The host reports keys without their comments.
    let public =
        known.unwrap_or(&facts.fresh.fence_key.public).split_whitespace().take(2).collect::<Vec<_>>().join(" ");
    if known.is_none() {
        let write = |path: &str, mode, content| Job::Write { path: path.to_owned(), mode, content };
        let private = write(KEY, 0o600, facts.fresh.fence_key.private.clone());
        let first = planner.step(MachineId::Node(0), "write the key for fencing", private, 1);
        planner.after(first, booted);
        let content = Input::Text(format!("{public}\n"));
        planner.step(MachineId::Node(0), "write its public key", write(PUBLIC_KEY, 0o644, content), 1);
        // The later phases copy them to the other nodes.
        for path in [KEY, PUBLIC_KEY] {
            planner.machines.write_file(0, path, None);
        }
    }
    for (host_index, host) in
        (0..facts.hosts.len()).filter_map(|host_index| Some((host_index, facts.host(host_index)?)))
    {
        // A removed node can be fenced until its machine is gone.
        let leaving = spec.leaving.iter().filter(|node| {
            host.domains.get(&node.name).is_some_and(|domain| domain.cluster.as_ref() == Some(&spec.name))
        });
        let wanted: BTreeSet<_> =
            spec.nodes.iter().filter(|node| node.host == host_index).chain(leaving).map(|node| &node.name).collect();
        if wanted.is_empty() {
            forbid(planner, host_index, host);
        } else if wanted != host.keys.iter().filter(|(_, key)| **key == public).map(|(name, _)| name).collect() {
            install(planner, host_index, host);
            let argv = Argv::new(PATH).args(["allow", &spec.name]).args(wanted.into_iter().cloned());
            let job = Job::Run(argv, Input::Text(format!("{public}\n")));
            planner.step(MachineId::Host(host_index), "allow the nodes to fence each other, and nothing else", job, 1);
        }
    }
}

/// Removes what [`allow`] left on a host.
pub(super) fn forbid(planner: &mut Planner<'_>, host_index: usize, host: &Host) {
    let spec = planner.spec;
    let is_foreign =
        |guest: Guest<'_>| guest.found.is_some() && (guest.domain.is_none() || guest.has_other_id(planner));
    let own = spec
        .nodes
        .iter()
        .chain(&spec.leaving)
        .filter(|node| !Guest::of(spec, planner.facts, node).is_some_and(is_foreign));
    let names: Vec<_> = own.map(|node| node.name.clone()).collect();
    if names.iter().any(|name| host.keys.contains_key(name)) {
        install(planner, host_index, host);
        let argv = Argv::new(PATH).args(["forbid", &spec.name]).args(names.clone());
        planner.step(MachineId::Host(host_index), "remove the key for fencing", Job::Run(argv, Input::Empty), 1);
    } else if !host.machine.files.contains_key(PATH) {
        return;
    }
    // Other clusters on this host need the program too.
    if host.keys.keys().all(|name| names.contains(name)) {
        planner.step(
            MachineId::Host(host_index),
            "remove the program for fencing",
            Job::Remove(vec![PATH.to_owned()]),
            1,
        );
    }
}

fn install(planner: &mut Planner<'_>, host_index: usize, host: &Host) {
    if host.machine.text(PATH).is_none_or(|installed| installed.trim_end() != PROGRAM.trim_end()) {
        let job = Job::Write { path: PATH.to_owned(), mode: 0o755, content: Input::Text(PROGRAM.to_owned()) };
        planner.step(MachineId::Host(host_index), "write the program for fencing", job, 1);
    }
}
