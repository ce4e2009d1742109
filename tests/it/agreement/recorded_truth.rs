//! What was so on two real machines, from the lines of their kernels, their Pacemaker and their power switch. No parser of hatui reads them.

use std::collections::{BTreeMap, BTreeSet};

use hatui_base::wire::Stamp;
use hatui_sim::{CopyTruth, NodeTruth, RecordedService, RingTruth, RoleTruth};
use regex::Regex;

use super::truth::{Moment, Truth};

pub(super) const NODES: [&str; 2] = ["ha-node-1", "ha-node-2"];

const SERVICE: &str = "web";
const PARTS: [&str; 2] = ["web-fs", "web-ip"];
const DISKS: [&str; 7] = ["Diskless", "Attaching", "Negotiating", "Inconsistent", "Outdated", "Consistent", "UpToDate"];

/// What a line of a node changes, by the groups of its pattern.
type Effect = fn(&mut Moment, usize, &[&str]);

const MEANINGS: [(&str, Effect); 12] = [
    ("^power on", |now, node, _| now.nodes[node] = machine(true)),
    ("^power off", |now, node, _| {
        (now.nodes[node], now.copies[node]) = (machine(false), copy_that_is_down(node));
        now.roles.retain(|own| own.node != node);
    }),
    ("drbd store: Starting worker thread", |now, node, _| now.copies[node].is_up = true),
    (r"drbd store: role\( \w+ -> (\w+) \)", |now, node, new| now.copies[node].is_primary = new[0] == "Primary"),
    (r" disk\( \w+ -> (\w+) \)", |now, node, new| {
        now.copies[node].disk = DISKS.into_iter().find(|disk| *disk == new[0]).unwrap();
    }),
    (r" conn\( \w+ -> (\w+) \)", |now, node, new| {
        now.copies[node].sees = (new[0] == "Connected").then_some(1 - node).into_iter().collect();
    }),
    (r" repl\( \w+ -> (\w+) \)", |now, node, new| {
        now.copies[node].is_resyncing = !matches!(new[0], "Off" | "Established");
    }),
    (r"Requesting local execution of (start|stop|promote|demote) operation for (\S+)", |now, node, call| {
        let role = match call[0] {
            "start" => "Starting",
            "stop" => "Stopping",
            "promote" => "Promoting",
            _ => "Demoting",
        };
        set_role(now, node, call[1], Some(role));
    }),
    (r"Result of (start|stop|promote|demote) operation for (\S+) on \S+: ok", |now, node, call| {
        let role = match call {
            ["stop", _] => None,
            ["promote", _] => Some("Promoted"),
            [_, "store"] => Some("Unpromoted"),
            _ => Some("Started"),
        };
        set_role(now, node, call[1], role);
    }),
    (r"Node (\S+) state is now (lost|member)", |now, _, news| {
        let (node, ring) = (index(news[0]), &mut now.rings[0]);
        if news[1] == "member" {
            ring.members.insert(node);
            now.fenced.remove(&node);
        } else if ring.members.remove(&node) && !now.fenced.contains(&node) {
            ring.unclean.insert(node);
        }
    }),
    (r"Requesting peer fencing \(\w+\) targeting (\S+)", |now, _, target| {
        now.rings[0].unclean.insert(index(target[0]));
    }),
    (r"Operation 'reboot' targeting (\S+) by .*: OK", |now, _, target| {
        now.rings[0].unclean.remove(&index(target[0]));
        now.fenced.insert(index(target[0]));
    }),
];

pub(super) fn stamp(milliseconds: &str) -> Stamp {
    Stamp::from_micros(milliseconds.parse::<u64>().unwrap() * 1000)
}

fn index(name: &str) -> usize {
    NODES.iter().position(|node| *node == name).unwrap()
}

fn machine(runs: bool) -> NodeTruth {
    NodeTruth {
        is_powered: runs,
        is_dead: false,
        answers_ssh: runs,
        runs_corosync: runs,
        runs_pacemaker: runs,
        has_quorum: runs,
        votes_as_configured: true,
        serves: Vec::new(),
    }
}

fn copy_that_is_down(node: usize) -> CopyTruth {
    CopyTruth { node, disk: "Diskless", ..CopyTruth::default() }
}

fn set_role(now: &mut Moment, node: usize, resource: &str, role: Option<&'static str>) {
    now.roles.retain(|own| own.node != node || own.resource != resource);
    now.roles.extend(role.map(|role| RoleTruth { node, resource: resource.to_owned(), role }));
}

fn note_service(now: &mut Moment) {
    let parts: Vec<_> = now.roles.iter().filter(|own| PARTS.contains(&own.resource.as_str())).collect();
    let serves = parts.iter().filter(|own| own.role == "Started").count() == PARTS.len();
    let ring = &mut now.rings[0];
    let mut places: BTreeSet<_> = parts.iter().map(|own| NODES[own.node].to_owned()).collect();
    // The cluster has a service on a dead node until it has fenced that.
    let earlier = ring.services.get(SERVICE).into_iter().flat_map(|own| &own.places);
    places.extend(
        earlier.filter(|name| !now.nodes[index(name)].is_powered && !now.fenced.contains(&index(name))).cloned(),
    );
    ring.services.insert(SERVICE.to_owned(), RecordedService { places, is_down: !serves, stopping_since: None });
    now.serves.insert(SERVICE.to_owned(), serves);
}

pub(super) fn read_logs(logs: &str) -> Truth {
    let meanings = MEANINGS.map(|(pattern, effect)| (Regex::new(pattern).unwrap(), effect));
    let ring = RingTruth {
        members: BTreeSet::new(),
        dc: None,
        has_quorum: true,
        unclean: BTreeSet::new(),
        locations: BTreeSet::new(),
        services: BTreeMap::new(),
    };
    let mut now = Moment {
        at: Stamp::default(),
        rings: vec![ring],
        nodes: vec![machine(false); NODES.len()],
        serves: BTreeMap::new(),
        roles: BTreeSet::new(),
        copies: (0..NODES.len()).map(copy_that_is_down).collect(),
        is_split: false,
        fenced: BTreeSet::new(),
        hung_tools: Vec::new(),
        hung_logins: Vec::new(),
    };
    let mut truth = Truth::default();
    for line in logs.lines() {
        let [at, node, text] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        now.at = stamp(at);
        for (pattern, effect) in &meanings {
            if let Some(found) = pattern.captures(text) {
                let groups: Vec<_> = found.iter().skip(1).flatten().map(|group| group.as_str()).collect();
                effect(&mut now, index(node), &groups);
            }
        }
        note_service(&mut now);
        truth.moments.push(now.clone());
    }
    truth
}
