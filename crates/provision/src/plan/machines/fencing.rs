//! Fencing over the libvirt host: the nodes have a key for it that can turn their machines on and off, and nothing else.

use std::collections::BTreeSet;

use super::{Guest, Planner, checks};
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::plan::Level;
use crate::plan::fencing::{KEY, PUBLIC_KEY};
use crate::wire::Argv;
use crate::{Host, Input, Job, MachineId, Probe};

/// The program on the host that answers `fence_virsh`, and that adds and removes keys.
const PROGRAM: &str = include_str!("fence.sh");

/// Makes the key on the first node if none exists, and returns its public part.
fn ensure_key(planner: &mut Planner<'_>, booted: &[usize]) -> String {
    let facts = planner.facts;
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
    public
}

/// Lets the only host accept the key for the machines with these UUIDs, which someone else has made. Returns the command that ends that.
pub(in crate::plan) fn allow_guests(planner: &mut Planner<'_>, host: &Host, uuids: &[&String]) -> Argv {
    let spec = planner.spec;
    super::login::check(planner, 0, host);
    super::host::check_login(planner, &spec.nodes[0], host);
    let public = ensure_key(planner, &[]);
    planner.barrier();
    install(planner, 0, host);
    if uuids.iter().any(|uuid| host.keys.get(*uuid) != Some(&public)) {
        accept_key(planner, 0, host, &public, uuids);
    }
    Argv::new(&host.fence_program()).args(["forbid", &spec.name]).args(uuids.iter().copied())
}

fn accept_key(planner: &mut Planner<'_>, host_index: usize, host: &Host, public: &str, machines: &[&String]) {
    let argv = Argv::new(&host.fence_program()).args(["allow", &planner.spec.name]).args(machines.iter().copied());
    let job = Job::Run(argv, Input::Text(format!("{public}\n")));
    planner.step(MachineId::Host(host_index), "allow the nodes to fence each other, and nothing else", job, 1);
}

/// Lets each host accept the key. `booted`: the steps that complete the first boot of machines.
pub(super) fn allow(planner: &mut Planner<'_>, guests: &[Guest<'_>], booted: &[usize]) {
    let (spec, facts) = (planner.spec, planner.facts);
    let public = ensure_key(planner, booted);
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
            continue;
        }
        install(planner, host_index, host);
        if wanted != host.keys.iter().filter(|(_, key)| **key == public).map(|(name, _)| name).collect() {
            if let Some(former) = former_user(planner, host_index, host) {
                let what = format!("fencing will log in to the libvirt host as {}, not as {former}", host.user());
                let fix = format!(
                    "run hatui as {former}; else delete the line hatui:{} in that user's authorized_keys afterwards",
                    spec.name
                );
                planner.check(Level::Warning, checks::label(spec, host_index), what, fix);
                if let Some(guest) = guests.iter().find(|guest| guest.node.host == host_index) {
                    super::host::check_login(planner, guest.node, host);
                }
            }
            accept_key(planner, host_index, host, &public, &Vec::from_iter(wanted));
        }
    }
}

/// The user as whom the nodes log in to a host, if hatui is another one there now.
fn former_user<'a>(planner: &Planner<'a>, host_index: usize, host: &Host) -> Option<&'a str> {
    let nodes = planner.spec.nodes.iter().filter(|node| planner.spec.fences_by_host() && node.host == host_index);
    let devices = nodes.filter_map(|node| planner.cib().find(&format!("fence-{}", node.name)));
    let over_libvirt = devices.filter(|device| device.agent() == KnownFenceAgent::Virsh.name());
    over_libvirt.filter_map(|device| device.parameter("username")).find(|user| *user != host.user())
}

/// Removes what [`allow`] left on a host.
pub(super) fn forbid(planner: &mut Planner<'_>, host_index: usize, host: &Host) {
    let spec = planner.spec;
    if let Some(former) = former_user(planner, host_index, host) {
        let what = format!("the key for fencing stays in the authorized_keys of {former}");
        planner.check(
            Level::Warning,
            checks::label(spec, host_index),
            what,
            format!("repeat this command as {former}"),
        );
    }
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
        let argv = Argv::new(&host.fence_program()).args(["forbid", &spec.name]).args(names.clone());
        planner.step(MachineId::Host(host_index), "remove the key for fencing", Job::Run(argv, Input::Empty), 1);
    } else if !host.machine.files.contains_key(&host.fence_program()) {
        return;
    }
    // Other clusters on this host need the program too.
    if host.keys.keys().all(|name| names.contains(name)) {
        planner.step(
            MachineId::Host(host_index),
            "remove the fencing script",
            Job::Remove(vec![host.fence_program()]),
            1,
        );
    }
}

pub(in crate::plan) fn has_current_program(host: &Host) -> bool {
    host.machine.text(&host.fence_program()).is_some_and(|installed| installed.trim_end() == PROGRAM.trim_end())
}

/// The file is replaced in one step, so a fencing that is under way ends with the old program.
pub(in crate::plan) fn install(planner: &mut Planner<'_>, host_index: usize, host: &Host) {
    if !has_current_program(host) {
        let job = Job::Write { path: host.fence_program(), mode: 0o755, content: Input::Text(PROGRAM.to_owned()) };
        planner.step(MachineId::Host(host_index), "write the fencing script", job, 1);
    }
}
