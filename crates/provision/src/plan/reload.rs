//! The reload of Corosync, and the one check that stands before it.
//!
//! A reload makes each member read its whole file and its key again, and resolve each name again. Members that get different results
//! stop hearing each other, and one of them is fenced. `corosync-cfgtool -R` reports only the result of its own node.

use core::net::IpAddr;
use std::collections::BTreeSet;

use super::cluster::AUTHKEY;
use super::in_force::{NodeCorosync, RUNNING_TOKEN};
use super::{Check, Level, Planner, Section};
use crate::inventory::CorosyncConf;
use crate::model::units::{joined, list};
use crate::wire::Argv;
use crate::{Facts, Input, Job, Machine, MachineId};

/// What a reload is meant to change.
#[derive(Clone, Copy)]
pub(super) enum ReloadScope {
    /// The values of these keys, as `corosync-cmapctl` names them.
    Keys(&'static [&'static str]),
    /// Anything, because the plan has written the whole file, or has started Corosync with it.
    WholeFile,
}

/// A node on which Corosync runs.
struct Member<'a> {
    index: usize,
    name: &'a str,
    machine: &'a Machine,
    /// `None`: it cannot be read.
    file: Option<CorosyncConf>,
}

/// Reloads Corosync from a node, with the files as the steps so far leave them. Returns `false` if the plan is refused instead.
pub(super) fn reload(planner: &mut Planner<'_>, from: usize, scope: ReloadScope) -> bool {
    let names = planner.spec.names();
    let members = members(&names, planner.machines.iter().enumerate());
    let mut obstacles = differences(&members);
    // A member that the file lacks has its own refusal, with another fix.
    if !planner.is_refused() {
        obstacles.extend(unread_member(&members, planner.spec.leaving.len()));
    }
    if let ReloadScope::Keys(keys) = scope {
        obstacles.extend(members.iter().filter_map(|member| member.unintended_change(keys)));
    }
    let keys: Vec<(usize, String)> =
        members.iter().filter_map(|member| Some((member.index, member.key_sum()?.to_owned()))).collect();
    if !obstacles.is_empty() {
        for Check { level, node, what, fix, .. } in obstacles {
            planner.check(level, node.as_deref(), what, fix);
        }
        return false;
    }

    // Minutes can pass between a plan and its reload. The sum of a key that this plan writes is still unknown.
    planner.barrier();
    for (index, sum) in keys.into_iter().filter(|(_, sum)| !sum.is_empty()) {
        let job = Job::Run(Argv::new("has_corosync_key"), Input::Hidden(sum.into_bytes()));
        planner.step(MachineId::Node(index), "check that the key of Corosync has not changed", job, 1);
    }
    planner.barrier();
    planner.step(MachineId::Node(from), "reload the Corosync configuration", command(), 1);
    true
}

/// Follows [`reload`] after a change of the token. Through 3.1.10, Corosync derives knet's timers from the token before a reload.
pub(super) fn reload_timers(planner: &mut Planner<'_>, from: usize) {
    planner.step(MachineId::Node(from), "reload it again, so that knet's timers follow the token", command(), 1);
}

fn command() -> Job {
    Job::run("corosync-cfgtool", &["-R"])
}

impl Facts {
    /// What the members of Corosync would read differently in a reload. `names`: the nodes.
    pub fn corosync_differences(&self, names: &[String]) -> Vec<Check> {
        let read = self.nodes.iter().enumerate().filter_map(|(index, node)| Some((index, node.read()?)));
        differences(&members(names, read))
    }
}

fn members<'a>(names: &'a [String], machines: impl Iterator<Item = (usize, &'a Machine)>) -> Vec<Member<'a>> {
    let mut members = Vec::new();
    for (index, machine) in machines.filter(|(_, machine)| !machine.members.is_empty()) {
        members.push(Member { index, name: &names[index], machine, file: machine.corosync_conf() });
    }
    members
}

/// `leaving`: the number of nodes that the plan stops before its reload.
fn unread_member(members: &[Member<'_>], leaving: usize) -> Option<Check> {
    let member = members.iter().find(|member| member.machine.members.len() > members.len() + leaving)?;
    let what = "sees a member of Corosync that cannot be read, and a reload would change that member too";
    Some(member.obstacle(Level::Refused, what, "restore the login to that node"))
}

/// Compares each member with the first one.
fn differences(members: &[Member<'_>]) -> Vec<Check> {
    let mut found = Vec::new();
    let Some(first) = members.first() else { return found };
    for member in members {
        let Some(file) = &member.file else {
            found.push(member.obstacle(Level::Unread, "corosync.conf cannot be read", "connect as root"));
            continue;
        };
        if let Some(part) = first.file.as_ref().and_then(|other| file.difference(other, true)) {
            let what =
                format!("{part} differs from that of {}, so a reload would give them different values", first.name);
            found.push(member.obstacle(Level::Refused, what, "make the files equal; hatui corosync show prints them"));
        }
        found.extend(member.key_difference(first));
        for name in link_names(file) {
            found.extend(member.name_difference(name, first));
        }
    }
    found
}

/// The addresses of the links that are names.
fn link_names(file: &CorosyncConf) -> BTreeSet<&str> {
    let mut names = BTreeSet::new();
    for (key, value) in file.nodes.iter().flatten() {
        let is_address = value.parse::<IpAddr>().is_ok() || value.contains(':');
        if key.starts_with("ring") && key.ends_with("_addr") && !is_address {
            names.insert(value.as_str());
        }
    }
    names
}

impl Member<'_> {
    fn obstacle(&self, level: Level, what: impl Into<String>, fix: impl Into<String>) -> Check {
        Check { level, section: Section::Network, node: Some(self.name.to_owned()), what: what.into(), fix: fix.into() }
    }

    /// Where its key is; `None`: it uses none.
    fn key_place(&self) -> Option<&str> {
        let file = self.file.as_ref().filter(|file| file.uses_key())?;
        Some(match (file.option("keyfile"), file.option("key")) {
            ("", "") => AUTHKEY,
            ("", _) => "the key in corosync.conf",
            (path, _) => path,
        })
    }

    /// `None`: it uses no key, or that cannot be read.
    fn key_sum(&self) -> Option<&str> {
        if self.key_place()? == AUTHKEY {
            // A step of this plan can have replaced that file.
            return self.machine.files.get(AUTHKEY).map(|file| file.sum.as_str());
        }
        self.machine.corosync_key.as_deref()
    }

    fn key_difference(&self, first: &Self) -> Option<Check> {
        let place = self.key_place()?;
        let Some(sum) = self.key_sum() else {
            let what = format!("{place} is missing or cannot be read, and a reload reads it again");
            return Some(self.obstacle(Level::Unread, what, "copy it from another node, or connect as root"));
        };
        if sum == first.key_sum()? {
            return None;
        }
        let what = format!("{place} differs from that of {}, so a reload would split the cluster", first.name);
        Some(self.obstacle(
            Level::Refused,
            what,
            "put the key that is in force on all nodes; it is usually the older one",
        ))
    }

    fn name_difference(&self, name: &str, first: &Self) -> Option<Check> {
        let fix = format!("give {name} its address in /etc/hosts there");
        let Some(addresses) = self.machine.names.get(name) else {
            return Some(self.obstacle(
                Level::Unread,
                format!("the address of {name} is unknown, and a reload needs it"),
                fix,
            ));
        };
        if addresses.is_empty() {
            return Some(self.obstacle(
                Level::Refused,
                format!("cannot resolve {name}, so its reload would fail"),
                fix,
            ));
        }
        let others = first.machine.names.get(name).filter(|others| !others.is_empty())?;
        if addresses.iter().any(|address| others.contains(address)) {
            return None;
        }
        let (addresses, others) = (joined(addresses, ", "), joined(others, ", "));
        let what =
            format!("resolves {name} to {addresses}, and {} to {others}, so a reload would fail on one", first.name);
        Some(self.obstacle(Level::Refused, what, format!("give {name} the same address on all nodes")))
    }

    /// What its file has beside `keys` that is not in force.
    fn unintended_change(&self, keys: &[&str]) -> Option<Check> {
        self.file.as_ref()?;
        let Some(corosync) = NodeCorosync::of(self.machine) else {
            let fix = format!("on {}: corosync-cmapctl {RUNNING_TOKEN}", self.name);
            return Some(self.obstacle(Level::Unread, "the values with which Corosync runs cannot be read", fix));
        };
        let mut others = corosync.differing_keys();
        others.retain(|key| !keys.contains(key));
        let (what, fix) = describe_unintended(&others)?;
        Some(self.obstacle(Level::Refused, what, fix))
    }
}

/// The refusal and its fix for keys whose values in a file are not in force; `None`: there is no such key.
pub(super) fn describe_unintended(keys: &[&str]) -> Option<(String, String)> {
    let fix = format!("put the file back; this prints the value in force there: corosync-cmapctl {}", keys.first()?);
    Some((format!("corosync.conf differs from the values in force, and a reload would change {}", list(keys)), fix))
}
