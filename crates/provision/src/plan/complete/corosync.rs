//! The quorum of two nodes, and the restart for knet with a key or for a third vote.

use super::text::with_corosync_value;
use super::{Completer, vote};
use crate::action::full_stop::Daemon;
use crate::adopt::describe::is_same_node;
use crate::completion::Part;
use crate::inventory::{COROSYNC_CONF, CorosyncConf, Inventory};
use crate::model::Version;
use crate::model::cluster::findings::setup::{LoneQuorum, Voting};
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::units::joined;
use crate::observe::setup::with_agent;
use crate::plan::cluster::{self, AUTHKEY, JOIN_TIMEOUT};
use crate::plan::downtime::DowntimeCause;
use crate::plan::files::marker_path;
use crate::plan::reload::{ReloadScope, reload};
use crate::plan::{Level, cib, qdevice, restart};
use crate::wire::Argv;
use crate::{Input, Job, Machine, MachineId};

/// The marker from the stop of the daemons until they run with the new transport. A third vote has its own.
const TRANSPORT: &str = "transport";
const RELOAD: &str = "corosync-reload";

/// What a completion puts in force by a reload.
const QUORUM_KEYS: [&str; 3] = ["quorum.two_node", "quorum.wait_for_all", "quorum.expected_votes"];

/// Corosync's own check of its file.
const CHECK: [&str; 2] = ["corosync", "-t"];

/// Succeeds if all copies of a resource are connected and UpToDate.
const IS_IN_SYNC: &str = r#"states=$(drbdsetup events2 --now "$1" | grep -oE '(connection|disk):\S+') &&
! echo "$states" | grep -vE ':(Connected|UpToDate|Diskless)'"#;

/// Whether a run has stopped the cluster to change Corosync, and was interrupted. A marker alone does not tell: the owner may
/// have started the cluster since.
pub(crate) fn is_stopped_midway(inventory: &Inventory<'_>) -> bool {
    if inventory.cib().has_services() {
        return has_marker(inventory, restart::MARKER) && inventory.cib().stop_marks().stops_all;
    }
    (has_marker(inventory, TRANSPORT) || has_marker(inventory, vote::MARKER)) && !are_all_online(inventory)
}

pub(super) fn are_all_online(inventory: &Inventory<'_>) -> bool {
    inventory.nodes().all(|node| node.report.online.len() >= inventory.nodes().count())
}

pub(super) fn has_marker(inventory: &Inventory<'_>, name: &str) -> bool {
    inventory.nodes().any(|node| node.report.files.contains_key(&marker_path(name)))
}

/// What a restart changes in `corosync.conf`.
#[derive(Clone, Copy)]
struct CorosyncChange {
    knet: bool,
    vote: bool,
}

impl CorosyncChange {
    fn purpose(self) -> &'static str {
        match (self.knet, self.vote) {
            (true, true) => "set knet with a key, and add the qdevice",
            (true, false) => "set knet with a key",
            (false, _) => "add the qdevice",
        }
    }
}

impl Completer<'_, '_> {
    fn corosync_text(&self, index: usize) -> String {
        self.planner.machines[index].text(COROSYNC_CONF).unwrap_or_default().to_owned()
    }

    /// Runs a job on all nodes at once, after all earlier steps and before all later ones.
    pub(super) fn on_all_nodes(&mut self, description: &str, job: &Job) {
        self.planner.barrier();
        for index in self.planner.spec.node_indexes() {
            self.planner.step(MachineId::Node(index), description, job.clone(), 3);
        }
        self.planner.barrier();
    }

    fn await_status(&mut self, description: &str, pattern: &str) {
        self.on_all_nodes(description, &cluster::await_status(pattern));
    }

    fn mark(&mut self, name: &str) {
        self.planner.barrier();
        self.planner.mark_due(0, name);
        self.planner.barrier();
    }

    pub(super) fn clear(&mut self, name: &str) {
        self.planner.barrier();
        for index in self.planner.spec.node_indexes() {
            self.planner.clear_marker(index, name);
        }
        self.planner.barrier();
    }

    /// What differs between the nodes' files, apart from the values of an unfinished change.
    pub(super) fn corosync_difference(&self) -> Option<String> {
        let mut files: Vec<CorosyncConf> = self.planner.machines.iter().filter_map(Machine::corosync_conf).collect();
        for file in &mut files {
            file.forget(&["two_node", "wait_for_all", "expected_votes"]);
        }
        let part = files.iter().find_map(|file| file.difference(&files[0], true))?;
        Some(format!("{part} differs between the nodes"))
    }

    /// Corosync reads these settings when it starts, as a fenced node does. So they need no reload, and come before the fencing.
    pub(super) fn make_lone_node_wait(&mut self) {
        let has_lone_quorum = self.setup.lone_quorum.is_some() || self.two_node_obstacle().is_none();
        if !self.has_fencing || self.setup.pair().is_none() || self.vote.is_some() || !has_lone_quorum {
            return;
        }
        let mut changed: Vec<LoneQuorum> = Vec::new();
        for index in self.planner.spec.node_indexes() {
            let mut text = self.corosync_text(index);
            let settings = CorosyncConf::read(&text).settings_against_waiting();
            if settings.is_empty() || !self.offer(Part::Quorum) {
                continue;
            }
            for setting in settings {
                text = with_corosync_value(&text, "quorum", 0, setting.key, setting.safe_value).unwrap_or(text);
                changed.extend(Some(setting).filter(|setting| !changed.contains(setting)));
            }
            self.planner.amend(index, COROSYNC_CONF, &text, "make a lone node wait for its peer", &CHECK);
        }
        if !changed.is_empty() {
            let new = joined(changed.iter().map(|one| format!("{}: {}", one.key, one.safe_value)), " and ");
            let old = joined(changed.iter().map(|one| format!("{}: {}", one.key, one.value)), " and ");
            self.record(Part::Quorum, format!("set {new}"), format!("in each corosync.conf: {old}"));
            let what = "after both nodes were down, one that starts alone will wait for the other";
            self.planner.check(Level::Note, None, what, "if the other is lost for good: hatui cluster survive");
            self.planner.barrier();
        }
    }

    pub(super) fn set_quorum(&mut self) {
        let inventory = self.planner.inventory;
        let has_two_votes = self.setup.pair().is_some();
        let is_pair = has_two_votes && self.vote.is_none();
        let lacks_two_node = is_pair && inventory.corosync_files().any(|file| file.voting() == Voting::Majority);
        let needs_reload = lacks_two_node || has_marker(inventory, RELOAD);
        if !needs_reload && !self.setup.ignores_quorum {
            return;
        }
        if lacks_two_node && let Some(why) = self.two_node_obstacle() {
            return self.leave_out(Part::Quorum, &why, "");
        }
        let is_wanted = if has_two_votes { self.offer_with_fencing(Part::Quorum) } else { self.offer(Part::Quorum) };
        if !is_wanted {
            return;
        }
        if needs_reload && self.vote.is_none() {
            self.mark(RELOAD);
            for index in self.planner.spec.node_indexes() {
                if let Some(text) = with_corosync_value(&self.corosync_text(index), "quorum", 0, "two_node", "1") {
                    self.planner.amend(index, COROSYNC_CONF, &text, "set two_node", &CHECK);
                }
            }
            let undo = "in each corosync.conf: two_node: 0; if `hatui corosync show` names no difference between the nodes, on one of them: corosync-cfgtool -R";
            self.record(Part::Quorum, "set two_node: 1", undo);
        }
        // The owner may have written `two_node` without a reload.
        if is_pair {
            let scope = if self.has_restarted { ReloadScope::WholeFile } else { ReloadScope::Keys(&QUORUM_KEYS) };
            reload(self.planner, 0, scope);
            self.await_status("wait until two_node is in force", "^Flags:.*2Node");
        }
        self.clear(RELOAD);
        self.begin_change();
        if self.setup.ignores_quorum {
            self.change_option(Part::Quorum, "no-quorum-policy", "stop");
        }
    }

    fn two_node_obstacle(&self) -> Option<String> {
        let mut files = self.planner.inventory.corosync_files();
        if files.any(|file| file.option("auto_tie_breaker") == "1" || file.votes().is_weighted) {
            return Some("corosync.conf prefers one node, by auto_tie_breaker or quorum_votes".to_owned());
        }
        if self.setup.fencing.has_watchdog {
            return Some("diskless SBD needs a third vote".to_owned());
        }
        self.corosync_difference()
    }

    /// Stops the whole cluster, changes all files, and starts it.
    pub(super) fn restart_corosync(&mut self) {
        let inventory = self.planner.inventory;
        let is_stopped = is_stopped_midway(inventory);
        let lacks_key = inventory.corosync_files().any(CorosyncConf::lacks_key);
        let knet_has_begun = is_stopped && has_marker(inventory, TRANSPORT);
        let vote_has_begun = is_stopped && has_marker(inventory, vote::MARKER);
        let knet_begins =
            lacks_key && !knet_has_begun && (!vote_has_begun || are_all_online(inventory)) && self.offer_transport();
        let change = CorosyncChange { knet: knet_begins || knet_has_begun, vote: self.lacks_vote() };
        if knet_begins {
            self.share_key();
        }
        let begins = knet_begins || (change.vote && !vote_has_begun);
        if begins {
            self.stop_for(change);
        }
        let is_unfinished = (knet_has_begun && lacks_key) || change.vote || !are_all_online(inventory);
        if begins || ((knet_has_begun || vote_has_begun) && is_unfinished) {
            self.restart_with(change);
        }
        self.clear(TRANSPORT);
        if restart::resume(self.planner) {
            self.planner.barrier();
            cib::wait(self.planner, "the services run again", 30);
            for file in inventory.distinct_resources() {
                let host = self.planner.machines.iter().position(|machine| file.disk(&machine.name).is_some());
                if let Some(index) = host
                    && self.planner.manages(&file.name)
                {
                    let job = Job::Await(JOIN_TIMEOUT, Argv::new("sh").args(["-c", IS_IN_SYNC, "in-sync", &file.name]));
                    self.planner.step(MachineId::Node(index), format!("wait until {} is in sync", file.name), job, 5);
                }
            }
        }
        self.planner.barrier();
    }

    fn offer_transport(&mut self) -> bool {
        let Some(why) = self.transport_obstacle() else { return self.offer(Part::Corosync) };
        self.leave_out(Part::Corosync, &why, "");
        false
    }

    fn transport_obstacle(&self) -> Option<String> {
        let inventory = self.planner.inventory;
        for (index, machine) in self.planner.machines.iter().enumerate() {
            let version = machine.packages.get("corosync").and_then(|version| Version::parse(version));
            if version.is_none_or(|version| version.0 < 3) {
                return Some(format!("knet needs Corosync 3 on {}", machine.name));
            }
            if machine.unit("sbd").active
                || machine.unit("sbd").enabled
                || self.cib.option("have-watchdog") == Some("true")
            {
                return Some("SBD can reset a node while the cluster stops".to_owned());
            }
            if self.node_id(index).is_none() {
                return Some(format!(
                    "knet needs a nodeid below 65536, and another id would make {} a new node",
                    machine.name
                ));
            }
        }
        if inventory.corosync_files().any(|file| !file.option("keyfile").is_empty() || !file.option("key").is_empty()) {
            return Some("corosync.conf names a key of its own".to_owned());
        }
        self.stop_obstacle()
    }

    /// Why the cluster cannot be stopped, and started with new files.
    pub(super) fn stop_obstacle(&self) -> Option<String> {
        let inventory = self.planner.inventory;
        if !with_agent(self.cib, KnownAgent::Controld).is_empty()
            || self.planner.machines.iter().any(|node| node.unit("dlm").active)
        {
            return Some("DLM runs on this cluster".to_owned());
        }
        // A demotion fails below a mount or a volume group that Pacemaker does not stop.
        for volume in &self.setup.chains.volumes {
            if volume.holders.is_empty() || inventory.cib().has_unmanaged() {
                return Some(format!(
                    "Pacemaker does not yet manage what uses {}, so it could not stop that",
                    volume.clone
                ));
            }
        }
        self.corosync_difference()
    }

    /// The number that a node has now; `None`: knet cannot use it, as with a number that Corosync derives from an address.
    fn node_id(&self, index: usize) -> Option<u16> {
        let machine = &self.planner.machines[index];
        machine.corosync_conf()?.nodes.iter().find(|entry| is_same_node(entry, machine))?.get("nodeid")?.parse().ok()
    }

    fn share_key(&mut self) {
        self.begin_change();
        // A key that exists is used. The nodes that get another one keep theirs.
        let sums: Vec<Option<String>> = self
            .planner
            .machines
            .iter()
            .map(|machine| machine.files.get(AUTHKEY).map(|file| file.sum.clone()))
            .collect();
        for (index, sum) in sums.iter().enumerate() {
            if sum.is_some() && sums.iter().flatten().any(|other| Some(other) != sum.as_ref()) {
                self.planner.step(
                    MachineId::Node(index),
                    format!("keep a copy of {AUTHKEY}"),
                    Job::run("keep_original", &[AUTHKEY]),
                    1,
                );
            }
        }
        if !self.planner.share(AUTHKEY, 0o400, &self.planner.facts.fresh.authkey).is_empty() {
            let undo =
                format!("while Corosync uses no key: remove {AUTHKEY}, or restore it from {AUTHKEY}.before-hatui");
            self.record(Part::Corosync, "give all nodes the same key for Corosync", undo);
        }
        for index in self.planner.spec.node_indexes() {
            self.planner.machines.write_file(index, AUTHKEY, None);
        }
    }

    fn stop_for(&mut self, change: CorosyncChange) {
        // Corosync must accept each new file before anything stops.
        for index in self.planner.spec.node_indexes() {
            let job = Job::Run(
                Argv::new("corosync").args(["-t", "-c", "/dev/stdin"]),
                Input::Text(self.changed_text(index, change).unwrap_or_default()),
            );
            self.planner.step(MachineId::Node(index), "check the new corosync.conf", job, 1);
        }
        self.begin_change();
        if self.planner.cib().has_services() {
            let all = self.cib.section("resources").into_iter().flat_map(CibElement::children);
            let mut subjects: Vec<&str> = all.filter(|one| !one.is_fence_device()).map(CibElement::id).collect();
            let services = subjects.join(", ");
            let purpose = if change.vote { change.purpose() } else { "change its transport" };
            let seconds =
                restart::DOWNTIME + self.planner.machines.iter().map(vote::sbd_start_delay).max().unwrap_or(0);
            let what = format!("{services} down for about {seconds} s: the cluster stops to {purpose}");
            subjects.extend(change.knet.then_some("the transport"));
            subjects.extend(change.vote.then_some("the qdevice"));
            self.planner.announce(DowntimeCause::ClusterStop { seconds }, &subjects, what);
            restart::stop_resources(self.planner);
        }
        if change.vote {
            self.mark(vote::MARKER);
        }
        if change.knet {
            self.mark(TRANSPORT);
        }
    }

    fn restart_with(&mut self, change: CorosyncChange) {
        let all: Vec<usize> = self.planner.spec.node_indexes().collect();
        self.has_restarted = true;
        self.enable_qdevice();
        for daemon in Daemon::STOP_ORDER {
            self.on_all_nodes(&format!("stop {}", daemon.name()), &Job::Run(daemon.stop(), Input::Empty));
        }
        for &index in &all {
            match self.changed_text(index, change) {
                Some(text) => self.planner.amend(index, COROSYNC_CONF, &text, change.purpose(), &CHECK),
                None => {
                    self.planner.refuse(index, "corosync.conf has a node that was not read", "compare their files");
                }
            }
        }
        self.on_all_nodes("start Corosync", &Job::run("systemctl", &["start", "corosync"]));
        // Pacemaker would fence a node that comes late.
        self.await_status("wait for all nodes in Corosync", &format!("^Nodes: +{}$", all.len()));
        if self.setup.voting == Voting::Qdevice || self.vote.is_some() {
            self.on_all_nodes("start corosync-qdevice", &Job::run("systemctl", &["start", qdevice::UNIT]));
        }
        if self.vote.is_some() {
            qdevice::spare_wait(self.planner);
        }
        cluster::start_pacemaker(self.planner, &all);
        // Both changes have the same steps.
        let first_step = self.next_change;
        if change.vote {
            self.record_vote();
        }
        if !change.knet {
            return;
        }
        self.next_change = first_step;
        let undo = "hatui cluster stop; give each corosync.conf the section totem of corosync.conf.before-hatui; hatui cluster start";
        self.record(Part::Corosync, "restart the cluster with knet and a key", undo);
    }

    fn changed_text(&self, index: usize, change: CorosyncChange) -> Option<String> {
        self.with_vote(if change.knet { self.with_knet(index)? } else { self.corosync_text(index) })
    }

    fn with_knet(&self, index: usize) -> Option<String> {
        let mut text = self.corosync_text(index);
        let file = CorosyncConf::read(&text);
        let mut values = vec![("transport", "knet"), ("crypto_cipher", "aes256"), ("crypto_hash", "sha256")];
        if !file.option("secauth").is_empty() {
            values.push(("secauth", "on"));
        }
        for (key, value) in values {
            text = with_corosync_value(&text, "totem", 0, key, value)?;
        }
        // knet needs names as soon as it has a second link.
        for (nth, entry) in file.nodes.iter().enumerate() {
            let node = self.planner.machines.iter().position(|machine| is_same_node(entry, machine))?;
            text = with_corosync_value(&text, "node", nth, "name", &self.planner.spec.nodes[node].name)?;
        }
        Some(text)
    }
}
