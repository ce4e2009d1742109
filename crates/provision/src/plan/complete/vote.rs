//! A third vote for a pair. Quorum then decides a split, so the fencing delays can go.
//!
//! The certificates come first, because they change nothing in the cluster. The restart is that of `corosync.rs`. The delays go last.

use core::net::IpAddr;

use super::Completer;
use super::corosync::{are_all_online, has_marker};
use super::edits::with_value;
use super::text::{with_corosync_section, with_corosync_value};
use crate::completion::Part;
use crate::inventory::CorosyncConf;
use crate::model::cluster::findings::setup::Voting;
use crate::model::tools::cib::{CibElement, SetKind};
use crate::model::{argv, is_nonzero};
use crate::os::Need;
use crate::plan::{Level, cluster, corosync_conf, qdevice};
use crate::spec::Sbd;
use crate::{Job, Machine, MachineId};

/// The marker from the stop of the cluster until the delays are gone. A later run then needs no answer.
pub(super) const MARKER: &str = "third-vote";

const AT_BOOT: &str = "start the qdevice at boot";

const DELAYS: [&str; 3] = ["pcmk_delay_base", "pcmk_delay_max", "delay"];

impl Completer<'_, '_> {
    /// The address in the files; `None`: no file has a qdevice.
    fn configured_qnetd(&self) -> Option<&str> {
        let mut files = self.planner.inventory.corosync_files();
        files.find(|file| file.voting() == Voting::Qdevice).map(|file| file.option("host"))
    }

    /// The machine whose vote the cluster shall have when the plan has run.
    pub(super) fn wanted_vote(&mut self) -> Option<IpAddr> {
        let configured = self.configured_qnetd().map(str::parse::<IpAddr>);
        self.outline.may_add_vote = self.setup.nodes.len() == 2 && configured.is_none();
        if has_marker(self.planner.inventory, MARKER)
            && let Some(Ok(address)) = configured
        {
            return Some(address);
        }
        let address =
            self.planner.spec.corosync.qdevice.filter(|address| qdevice::check_outside(self.planner, *address))?;
        let obstacle = match configured {
            _ if self.setup.nodes.len() != 2 => Some("it is only for two nodes".to_owned()),
            Some(other) if other != Ok(address) => Some("the cluster has another qdevice".to_owned()),
            Some(_) => self.corosync_difference(),
            None if !are_all_online(self.planner.inventory) && !has_marker(self.planner.inventory, MARKER) => {
                Some("an earlier restart has not ended".to_owned())
            }
            None => self.vote_obstacle(),
        };
        let Some(why) = obstacle else { return Some(address) };
        self.planner.check(Level::Refused, None, format!("no third vote: {why}"), "change that, or name no qdevice");
        None
    }

    fn vote_obstacle(&self) -> Option<String> {
        for file in self.planner.inventory.corosync_files() {
            let is_on = |key: &str| !["", "0"].contains(&file.option(key));
            if let Some(key) =
                ["auto_tie_breaker", "last_man_standing", "allow_downscale"].into_iter().find(|key| is_on(key))
            {
                return Some(format!("corosync.conf has {key}"));
            }
            if file.votes().is_weighted {
                return Some("corosync.conf gives a node several votes".to_owned());
            }
            // qnetd compares it with the certificate.
            if file.option("cluster_name") != self.planner.spec.name {
                return Some("corosync.conf has no plain cluster_name".to_owned());
            }
        }
        self.planner.machines.iter().find_map(sbd_obstacle).or_else(|| self.stop_obstacle())
    }

    pub(super) fn lacks_vote(&self) -> bool {
        self.vote.is_some() && self.planner.inventory.corosync_files().any(|file| file.voting() != Voting::Qdevice)
    }

    /// Installs the qdevice and its certificates. Without fencing there is no vote: the winner of a split would not wait for the loser.
    pub(super) fn prepare_vote(&mut self) {
        if self.vote.is_some() && !self.has_fencing && !has_marker(self.planner.inventory, MARKER) {
            self.vote = None;
            self.leave_out(Part::ThirdVote, "it is safe only with fencing", "");
        }
        if self.vote.is_none() || self.configured_qnetd().is_some() {
            return;
        }
        let all: Vec<usize> = self.planner.spec.node_indexes().collect();
        self.install(Part::ThirdVote, Need::Qdevice, &all);
        qdevice::prepare(self.planner);
        if let Some(address) = self.vote {
            let undo = format!("on {address}, unless other clusters use it: systemctl disable --now corosync-qnetd");
            self.record(Part::ThirdVote, format!("run corosync-qnetd on {address}, and install it if necessary"), undo);
        }
        qdevice::name_price(self.planner);
    }

    /// corosync.conf with the qdevice, if the cluster shall have one.
    pub(super) fn with_vote(&self, mut text: String) -> Option<String> {
        let file = CorosyncConf::read(&text);
        let Some(address) = self.vote.filter(|_| file.voting() != Voting::Qdevice) else { return Some(text) };
        for (key, value) in corosync_conf::WAITING {
            text = with_corosync_value(&text, "quorum", 0, key, value)?;
        }
        if !file.option("two_node").is_empty() {
            text = with_corosync_value(&text, "quorum", 0, "two_node", "0")?;
        }
        with_corosync_section(&text, "quorum", &corosync_conf::device(address))
    }

    pub(super) fn record_vote(&mut self) {
        let before = self.planner.inventory.corosync_files().find(|file| file.voting() != Voting::Qdevice);
        let old = |key: &str| match before.map_or("", |file| file.option(key)) {
            "" => format!("delete {key}"),
            value => format!("set {key}: {value}"),
        };
        let undo = format!(
            "hatui cluster stop; in each corosync.conf, delete the section device, {}, {} and {}; \
             on each node: systemctl disable corosync-qdevice; hatui cluster start",
            old("expected_votes"),
            old("wait_for_all"),
            old("two_node")
        );
        self.record(Part::ThirdVote, "restart the cluster with a qdevice", undo);
    }

    /// Whether a node without quorum still fences its peer when the plan has run.
    pub(super) fn keeps_ignoring_quorum(&self) -> bool {
        self.setup.ignores_quorum && !self.wants(Part::Quorum)
    }

    /// Only where the cluster starts at boot, because the unit of the qdevice starts Corosync.
    pub(super) fn enable_qdevice(&mut self) {
        for index in self.planner.spec.node_indexes().filter(|_| self.vote.is_some()) {
            let machine = &self.planner.machines[index];
            if starts_at_boot(machine) && !machine.unit(qdevice::UNIT).enabled {
                self.planner.step(MachineId::Node(index), AT_BOOT, cluster::enable(&[qdevice::UNIT]), 1);
                self.planner.machines.set_enabled(index, qdevice::UNIT, true);
            }
        }
    }

    /// Removes the delays once both nodes have the vote.
    pub(super) fn finish_vote(&mut self) {
        if self.vote.is_none() {
            return self.clear(MARKER);
        }
        self.planner.barrier();
        for index in self.planner.spec.node_indexes() {
            let (machine, place) = (&self.planner.machines[index], MachineId::Node(index));
            let unit = machine.unit(qdevice::UNIT);
            if !starts_at_boot(machine) {
                let what =
                    "after a boot, the cluster needs corosync-qdevice too, which a start of Pacemaker leaves out";
                self.planner.check(
                    Level::Note,
                    Some(&self.planner.spec.nodes[index].name),
                    what,
                    "hatui cluster start",
                );
            } else if !unit.enabled {
                self.planner.step(place, AT_BOOT, cluster::enable(&[qdevice::UNIT]), 1);
            }
            if !unit.active && !self.has_restarted {
                self.planner.step(place, "start corosync-qdevice", Job::run("systemctl", &["start", qdevice::UNIT]), 2);
            }
        }
        if self.has_restarted || !self.planner.machines.iter().all(|machine| machine.has_vote) {
            self.on_all_nodes("wait for the vote of the qdevice", &qdevice::await_vote());
        }
        for index in self.planner.spec.node_indexes() {
            self.planner.machines.give_vote(index);
        }
        self.begin_change();
        if self.still_ignores_quorum() {
            let what = "the fencing delays stay, because a node without quorum would still fence the other";
            self.planner.check(Level::Warning, None, what, "select the part quorum");
        } else {
            self.remove_delays();
        }
        self.clear(MARKER);
    }

    fn remove_delays(&mut self) {
        let has_priority_delay = self.cib.option("priority-fencing-delay").is_some_and(is_nonzero);
        let mut delays: Vec<(&str, CibElement<'_>)> = Vec::new();
        for device in
            self.cib.resources().filter(|resource| resource.name() == "primitive" && resource.is_fence_device())
        {
            let settings = DELAYS.iter().filter_map(|name| device.resolve(SetKind::Instance, name).usual());
            delays.extend(settings.filter(|one| one.text().is_some_and(is_nonzero)).map(|one| (device.id(), one.pair)));
        }
        if has_priority_delay {
            self.change_option(Part::ThirdVote, "priority-fencing-delay", "0");
        }
        for (device, pair) in delays {
            let what = format!("set {}=0 for {device}", pair.get("name"));
            self.reconfigure(&what, vec![with_value(pair, "0")]);
            let old = format!("{}={}", pair.get("name"), pair.get("value"));
            self.record(Part::ThirdVote, what, argv!["hatui", "stonith", "update", device, old].to_string());
        }
    }
}

fn starts_at_boot(machine: &Machine) -> bool {
    machine.unit("corosync").enabled || machine.unit("pacemaker").enabled
}

fn has_sbd(machine: &Machine) -> bool {
    machine.unit("sbd").active || machine.unit("sbd").enabled
}

fn sbd_setting<'m>(machine: &'m Machine, key: &str) -> Option<&'m str> {
    let mut lines = machine.text(machine.sbd_config())?.lines().rev();
    let value = lines.find_map(|line| line.trim().strip_prefix(key)?.strip_prefix('='))?;
    Some(value.trim_matches(['"', '\'']))
}

fn watchdog_timeout(machine: &Machine) -> Option<u32> {
    sbd_setting(machine, "SBD_WATCHDOG_TIMEOUT")?.parse::<u16>().ok().map(u32::from)
}

/// How long SBD delays the start of the cluster, in seconds.
pub(super) fn sbd_start_delay(machine: &Machine) -> u32 {
    match sbd_setting(machine, "SBD_DELAY_START").filter(|_| has_sbd(machine)) {
        Some("yes" | "true" | "on" | "1") => 2 * watchdog_timeout(machine).unwrap_or(0),
        other => other.and_then(|seconds| seconds.trim_end_matches('s').parse::<u16>().ok()).map_or(0, u32::from),
    }
}

/// Corosync blocks while it waits for the qdevice, and a shorter watchdog would reset both nodes then. With a disk, the timeout in its
/// header counts, which hatui does not read here.
fn sbd_obstacle(machine: &Machine) -> Option<String> {
    let (name, least) = (&machine.name, Sbd::LEAST_WITH_QDEVICE);
    if !has_sbd(machine) {
        None
    } else if sbd_setting(machine, "SBD_DEVICE").is_some_and(|devices| !devices.is_empty()) {
        Some(format!("SBD on {name} needs a watchdog timeout of {least} s, and that of its disk is unknown"))
    } else {
        (watchdog_timeout(machine) < Some(least))
            .then(|| format!("SBD on {name} needs an SBD_WATCHDOG_TIMEOUT of at least {least} s"))
    }
}
