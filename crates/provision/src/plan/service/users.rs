//! The users who own the data of a service have the same ids on each node, because a file system stores only the numbers.

use std::collections::BTreeSet;

use crate::facts::{Account, Ownership};
use crate::kinds::{self, Kind};
use crate::plan::{Level, Planner};
use crate::spec::Volume;
use crate::{Job, Machine, MachineId};

/// The ids that hatui gives. Packages take theirs from 100 upwards, and systemd from 999 downwards.
const OWN_IDS: core::ops::Range<u32> = 700..900;

/// The ids below this one are those of packages. hatui gives no person another id for the sake of a single file.
const FIRST_PERSON: u32 = 1000;

/// The names of the users of a service: that of its kind, the owners of its directories, and the system users with entries there.
fn names(planner: &Planner<'_>, volume: &Volume) -> BTreeSet<String> {
    let of_kind = volume.service.ready().and_then(Kind::user).map(|user| user.name.to_owned());
    let machines = volume.nodes.iter().map(|index| &planner.machines[*index]);
    let mut names = BTreeSet::from_iter(of_kind);
    for machine in machines {
        let inner = ownerships(machine, volume).filter_map(|found| account_with_id(machine, found.uid));
        let owners = volume.service.data.iter().filter_map(|path| owner(machine, path));
        names.extend(owners.chain(inner.filter(|user| user.uid < FIRST_PERSON)).map(|user| user.name.clone()));
    }
    names
}

/// Who has entries in the directories of a service on a machine.
fn ownerships<'m>(machine: &'m Machine, volume: &'m Volume) -> impl Iterator<Item = &'m Ownership> {
    let found = volume.service.data.iter().filter_map(|path| machine.directories.get(path));
    found.flat_map(|directory| &directory.owners)
}

/// Warns of a group with files in the data that has other ids on the nodes, and follows no user: `postdrop`.
fn check_groups(planner: &mut Planner<'_>, volume: &Volume) {
    let users = names(planner, volume);
    let machines = || volume.nodes.iter().map(|index| &planner.machines[*index]);
    let used =
        machines().flat_map(|machine| ownerships(machine, volume).filter_map(|found| machine.groups.get(&found.gid)));
    let differs = |name: &&String| {
        let ids = machines().filter_map(|machine| machine.groups.iter().find(|(_, own)| own == name));
        ids.collect::<BTreeSet<_>>().len() > 1
    };
    let groups: BTreeSet<String> = used.filter(|name| !users.contains(*name)).filter(differs).cloned().collect();
    for name in groups {
        let what =
            format!("the group {name} has files in the data of {}, but not the same id on each node", volume.name);
        let fix = format!("on the passive node: groupmod --gid ID {name}; then reinstall the package that made it");
        planner.check(Level::Warning, None, what, fix);
    }
}

/// The owner of a directory, unless that is root.
pub(super) fn owner<'m>(machine: &'m Machine, path: &str) -> Option<&'m Account> {
    account_with_id(machine, machine.directories.get(path)?.owner?)
}

fn account_with_id(machine: &Machine, uid: u32) -> Option<&Account> {
    machine.users.iter().find(|account| uid != 0 && account.uid == uid && !account.name.is_empty())
}

pub(super) fn account<'m>(machine: &'m Machine, name: &str) -> Option<&'m Account> {
    machine.users.iter().find(|account| account.name == name)
}

/// Whether no other user or group of a machine has these ids. `group`: the name that the group may have.
fn is_free(machine: &Machine, wanted: &Account, group: &str) -> bool {
    machine.users.iter().all(|other| other.uid != wanted.uid || other.name == wanted.name)
        && machine.groups.get(&wanted.gid).is_none_or(|name| name == group)
}

/// The account that each node shall have. `model`: the node whose ids stay if possible. `None`: they are taken elsewhere.
fn wanted(planner: &Planner<'_>, volume: &Volume, name: &str, model: Option<usize>) -> Option<Account> {
    let fits = |wanted: &Account, group: &str| {
        volume.nodes.iter().all(|index| is_free(&planner.machines[*index], wanted, group))
    };
    let mut machines = model.iter().chain(&volume.nodes).map(|index| &planner.machines[*index]);
    let template = if let Some((machine, found)) = machines.find_map(|one| Some((one, account(one, name)?))) {
        if fits(found, machine.groups.get(&found.gid).map_or(name, String::as_str)) {
            return Some(found.clone());
        }
        found.clone()
    } else {
        let user = volume.service.ready()?.user()?;
        Account { name: name.to_owned(), uid: 0, gid: 0, home: user.home.to_owned(), shell: user.shell.to_owned() }
    };
    let mut candidates = OWN_IDS.map(|id| Account { uid: id, gid: id, ..template.clone() });
    candidates.find(|wanted| fits(wanted, name)).filter(|_| !super::data::is_in_use(planner, volume))
}

fn job(wanted: &Account, directories: &[String]) -> Job {
    let (uid, gid) = (wanted.uid.to_string(), wanted.gid.to_string());
    let arguments = ["user", &wanted.name, &uid, &gid, &wanted.home, &wanted.shell];
    kinds::job(None, &arguments.into_iter().chain(directories.iter().map(String::as_str)).collect::<Vec<_>>())
}

/// Creates the users that a node lacks, before a package can give them any free id.
pub(super) fn create(planner: &mut Planner<'_>, volume: &Volume, node_index: usize) {
    for name in names(planner, volume) {
        let wanted = wanted(planner, volume, &name, planner.active_node(&volume.name));
        let Some(wanted) = wanted.filter(|_| account(&planner.machines[node_index], &name).is_none()) else { continue };
        let description = format!("create the user {name} with the id {}", wanted.uid);
        planner.step(MachineId::Node(node_index), description, job(&wanted, &[]), 1);
        planner.machines.add_user(node_index, wanted);
    }
}

/// Changes the ids that differ, on nodes where the service does not run. `source`: the node whose data is copied.
pub(super) fn align(planner: &mut Planner<'_>, volume: &Volume, source: Option<usize>) {
    check_groups(planner, volume);
    let active = planner.active_node(&volume.name);
    let is_in_use = super::data::is_in_use(planner, volume);
    // Only a node on which the service runs shows which ids the volume has.
    if is_in_use && active.is_none() {
        return;
    }
    for name in names(planner, volume) {
        let Some(wanted) = wanted(planner, volume, &name, source.filter(|_| !is_in_use).or(active)) else {
            let what = format!("the ids of the user {name} belong to another user or group on one of the nodes");
            let fix =
                format!("compare `id {name}` on the nodes; give that other one new ids with usermod and groupmod");
            planner.check(Level::Refused, None, what, fix);
            continue;
        };
        for &index in &volume.nodes {
            let differs = |own: &&Account| (own.uid, own.gid) != (wanted.uid, wanted.gid);
            let Some(own) = account(&planner.machines[index], &name).filter(differs) else { continue };
            let what =
                format!("the user {name} gets the ids {}:{} for {}:{}", wanted.uid, wanted.gid, own.uid, own.gid);
            let directories = volume.data_directories(planner.os(index)).into_iter();
            let directories =
                directories.flat_map(|directory| directory.local.into_iter().chain([directory.on_volume]));
            let home = Some(own.home.clone()).filter(|home| home.starts_with("/var/lib/"));
            let job = job(&wanted, &directories.chain(home).collect::<Vec<_>>());
            let fix = "its files in its data directories, /etc, /run, /usr/lib and /var/log follow; others do not";
            planner.check(Level::Warning, Some(&planner.spec.nodes[index].name), what, fix);
            planner.step(MachineId::Node(index), format!("give the user {name} the id {}", wanted.uid), job, 5);
        }
    }
}
