//! Makes a freshly installed machine the partner of a node that serves alone.
//!
//! - **Only the target changes.** The survivor gets bans in its CIB, and nothing else.
//! - **A half-built node cannot join.** Its stack is disabled first, and enabled last.
//! - **Fencing is proved before the join** (`fencing.rs`).
//! - **It serves last.** The bans end when its copies are UpToDate, and only if that stops no service.
//!
//! A test of the fencing that has passed is stored until the rebuild ends (`passed_test.rs`).

mod checks;
mod fencing;
mod files;
mod passed_test;
mod sighting;

pub use sighting::DeviceSighting;

use super::disk::{self, TargetCopy};
use crate::inventory::{COROSYNC_CONF, ConfiguredResource, MachineInventory, UnknownFact};
use crate::model::tools::cib::{CibElement, CibXml};
use crate::model::{REBUILD_BAN_PREFIX, Version, argv};
use crate::plan::cluster::{self, JOIN_TIMEOUT};
use crate::plan::complete::owned_units;
use crate::plan::edits::RECONFIGURE;
use crate::plan::{Level, Phase, Planner, Section, cib};
use crate::spec::Spec;
use crate::wire::{Argv, without_domain};
use crate::{Facts, Input, Job, Machine, MachineId, Probe};

/// The units with which a node joins at its boot.
const STACK: [&str; 3] = ["pacemaker", "corosync", "drbd"];

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NodeRebuild {
    pub node: String,
    /// Whether the operator has stated that the old machine is gone for good.
    pub is_old_machine_gone: bool,
    pub accepts_untested_fencing: bool,
}

/// The two machines.
struct Pair<'a> {
    survivor: &'a MachineInventory<'a>,
    target: &'a MachineInventory<'a>,
    survivor_index: usize,
    target_index: usize,
    survivor_name: &'a str,
    target_name: &'a str,
    /// That of the survivor.
    cib: CibElement<'a>,
}

impl NodeRebuild {
    /// The name of the confirmation for fence devices that hatui cannot test.
    pub const UNTESTED_FENCING: &str = "untested-fencing";

    /// The name of the confirmation that the old machine is gone.
    pub fn gone(node: &str) -> String {
        format!("gone:{node}")
    }

    fn is_target(&self, machine: &Machine) -> bool {
        without_domain(&machine.name) == without_domain(&self.node)
    }

    /// The two machines as a cluster, with what to ask them. The error is a refusal and its fix.
    pub fn describe(&self, facts: &Facts) -> Result<Spec, (String, String)> {
        let machines: Vec<&Machine> = facts.nodes.iter().filter_map(Probe::read).collect();
        let (targets, others): (Vec<&Machine>, Vec<_>) = machines.iter().partition(|machine| self.is_target(machine));
        let (&[_], &[survivor]) = (targets.as_slice(), others.as_slice()) else {
            let names: Vec<&str> = machines.iter().map(|machine| machine.name.as_str()).collect();
            let what = format!(
                "needs two machines, one with the host name {}; these were read: {}",
                self.node,
                names.join(", ")
            );
            return Err((
                what,
                "give the new machine the old name and addresses, and name both with --node".to_owned(),
            ));
        };
        let (Some(file), Some(_)) = (survivor.files.get(COROSYNC_CONF), &survivor.cib) else {
            let what = format!("{} has no corosync.conf or CIB, so it cannot be the survivor", survivor.name);
            return Err((what, "name the new machine as NODE, and connect as root".to_owned()));
        };

        let mut planned = facts.clone();
        for node in &mut planned.nodes {
            if let Probe::Read(machine) = node {
                machine.files.insert(COROSYNC_CONF.to_owned(), file.clone());
                machine.cib.clone_from(&survivor.cib);
            }
        }
        let mut spec = Spec::of(&super::describe_for_repair(&planned)).map_err(|errors| {
            (crate::model::units::joined(&errors, "; "), "correct the name and addresses of the new machine".to_owned())
        })?;
        let cib = crate::inventory::Cib::parse(survivor.cib.as_deref());
        spec.origin.carried = files::carried_paths(survivor, cib.root());
        spec.origin.mount_points = files::mount_points(survivor, cib.root());
        spec.origin.units = cib.root().map_or_default(owned_units);
        Ok(spec)
    }
}

impl<'a> Pair<'a> {
    fn of(planner: &Planner<'a>, rebuild: &NodeRebuild) -> Option<Self> {
        let (spec, inventory) = (planner.spec, planner.inventory);
        let target_index = inventory.nodes().position(|node| rebuild.is_target(node.report))?;
        let survivor_index = usize::from(target_index == 0);
        let survivor = inventory.node(survivor_index)?;
        Some(Self {
            survivor,
            target: inventory.node(target_index)?,
            survivor_index,
            target_index,
            survivor_name: &spec.nodes[survivor_index].name,
            target_name: &spec.nodes[target_index].name,
            cib: survivor.cib.root()?,
        })
    }

    fn on_target(&self) -> MachineId {
        MachineId::Node(self.target_index)
    }

    fn on_survivor(&self) -> MachineId {
        MachineId::Node(self.survivor_index)
    }

    /// Whether the two machines are the members of one Corosync.
    fn has_joined(&self) -> bool {
        self.survivor.report.members.len() == 2 && self.target.report.members == self.survivor.report.members
    }

    /// The DRBD resources with a copy on the target.
    fn resources(&self) -> impl Iterator<Item = &'a ConfiguredResource> {
        self.survivor.resources.iter().filter(|file| file.disk(&self.target.report.name).is_some())
    }

    /// All resources of the top level, except fence devices.
    fn services(&self) -> impl Iterator<Item = CibElement<'a>> {
        let all = self.cib.section("resources").into_iter().flat_map(CibElement::children);
        all.filter(|one| {
            one.is_resource() && one.tree().any(|part| part.name() == "primitive" && !part.is_fence_device())
        })
    }

    fn has_all_bans(&self) -> bool {
        self.bans().len() >= self.services().count()
    }

    /// Whether an earlier attempt has worked on this installation of the target.
    fn has_begun(&self) -> bool {
        let sum = |node: &MachineInventory<'a>| node.report.files.get(COROSYNC_CONF).map(|file| &file.sum);
        self.has_all_bans() && sum(self.target) == sum(self.survivor)
    }

    fn bans(&self) -> Vec<&'a str> {
        let all = self.cib.all("rsc_location").into_iter();
        all.filter(|ban| ban.id().starts_with(REBUILD_BAN_PREFIX) && ban.get("node") == self.target_name)
            .map(CibElement::id)
            .collect()
    }
}

fn is_drbd(resource: CibElement<'_>) -> bool {
    resource.tree().any(|part| part.name() == "primitive" && part.parameter("drbd_resource").is_some())
}

pub(super) fn rebuild(planner: &mut Planner<'_>, rebuild: &NodeRebuild) {
    planner.name_purpose(format!("rebuild {}", rebuild.node));
    let is_needed = |about: &UnknownFact| {
        !matches!(
            about,
            UnknownFact::Surroundings | UnknownFact::Name | UnknownFact::DrbdConfiguration | UnknownFact::Copy(_)
        )
    };
    if !crate::plan::checks::check_readable(planner) || !super::check_gaps(planner, is_needed) {
        return;
    }
    let Some(pair) = Pair::of(planner, rebuild) else {
        return planner.check(
            Level::Refused,
            None,
            format!("no machine is called {}, or its peer has no CIB", rebuild.node),
            "hatui status",
        );
    };
    if !checks::check(planner, &pair, rebuild)
        || !super::check_gaps(planner, |about| matches!(about, UnknownFact::Copy(_)))
    {
        return;
    }
    let lacks = checks::service_lacks(&pair);
    let copies = target_copies(planner, &pair);
    if planner.is_refused() {
        return;
    }

    let mut bans: Vec<String> = pair.bans().into_iter().map(str::to_owned).collect();
    if !pair.has_joined() {
        planner.begin(Phase::System);
        if !pair.has_begun() {
            fencing::forget_old_machine(planner, &pair);
        }
        bans = write_bans(planner, &pair);
        stop_stack(planner, &pair);
        files::copy(planner, &pair);
        planner.begin(Phase::Cluster);
        planner.section(Section::Fencing, |planner| fencing::prove(planner, &pair, rebuild));
    }
    planner.begin(Phase::Cluster);
    planner.enter(Section::Storage);
    if !join(planner, &pair, &copies) {
        return;
    }
    planner.begin(Phase::Service);
    planner.enter(Section::Service);
    finish(planner, &pair, &bans, &lacks);
}

/// The copies that are not UpToDate yet. The target may still lack their files, so those of the survivor count.
fn target_copies<'a>(planner: &mut Planner<'a>, pair: &Pair<'a>) -> Vec<TargetCopy<'a>> {
    let (machine, mut copies) = (pair.target.report, Vec::new());
    for file in pair.resources() {
        let (path, copy) = (file.disk(&machine.name).unwrap_or_default(), machine.replica(&file.name));
        match machine.disk(path) {
            _ if pair.has_joined() && copy.is_up_to_date() => {}
            _ if !pair.has_joined() && copy.is_up() => {
                planner.refuse(
                    pair.target_index,
                    format!("DRBD {} runs here", file.name),
                    argv!["drbdadm", "down", file.name].to_string(),
                );
            }
            Some(disk) => copies.push(TargetCopy {
                index: pair.target_index,
                machine,
                files: &pair.survivor.resources,
                file,
                disk,
                copy,
            }),
            None => planner.refuse(
                pair.target_index,
                format!("has no disk {path}, which the file of {} names", file.name),
                "add that disk, or correct the file on the survivor",
            ),
        }
    }
    copies
}

/// Returns the ids of all bans. A failed probe on the target could stop a service on the survivor, so there is none.
fn write_bans(planner: &mut Planner<'_>, pair: &Pair<'_>) -> Vec<String> {
    let role =
        if pair.survivor.report.schema.is_some_and(|schema| schema < Version(3, 7, 0)) { "Master" } else { "Promoted" };
    let (mut ids, mut new) = (Vec::new(), Vec::new());
    for service in pair.services() {
        let id = format!("{REBUILD_BAN_PREFIX}{}-on-{}", service.id(), pair.target_name);
        if pair.cib.find(&id).is_none() {
            new.push(if is_drbd(service) {
                cib::ban(&id, service.id(), pair.target_name).attribute("role", role)
            } else {
                cib::ban_without_probe(&id, service.id(), pair.target_name)
            });
        }
        ids.push(id);
    }
    if !new.is_empty() {
        let job = Job::Run(Argv::new(RECONFIGURE), Input::Text(cib::part([CibXml::new("constraints").children(new)])));
        planner.step(pair.on_survivor(), format!("ban the services from {}", pair.target_name), job, 5);
        planner.barrier();
    }
    ids
}

fn stop_stack(planner: &mut Planner<'_>, pair: &Pair<'_>) {
    let machine = pair.target.report;
    let enabled: Vec<&str> = STACK.into_iter().filter(|unit| machine.unit(unit).enabled).collect();
    if !enabled.is_empty() {
        let job = Job::run("env", &[&["SYSTEMCTL_SKIP_SYSV=1", "systemctl", "disable"], &enabled[..]].concat());
        planner.step(pair.on_target(), "keep the cluster stack from starting at boot", job, 2);
    }
    let active: Vec<&str> = STACK.into_iter().filter(|unit| machine.unit(unit).active).collect();
    if !active.is_empty() {
        planner.step(
            pair.on_target(),
            "stop the cluster stack",
            Job::run("systemctl", &[&["stop"], &active[..]].concat()),
            5,
        );
    }
    // The CIB with the highest version wins a join.
    if machine.cib.is_some() || machine.unit("pacemaker").active {
        planner.step(pair.on_target(), "set its CIB aside", Job::run("set_cib_aside", &[]), 1);
    }
}

/// Returns whether the copies will be UpToDate.
fn join(planner: &mut Planner<'_>, pair: &Pair<'_>, copies: &[TargetCopy<'_>]) -> bool {
    let (place, is_online) = (pair.on_target(), pair.has_joined() && pair.target.report.online.len() == 2);
    let waiting: Vec<_> = copies.iter().filter(|target| !target.copy.is_inconsistent()).collect();
    if !waiting.is_empty() {
        planner.step(place, "load DRBD", Job::run("modprobe", &["drbd"]), 1);
    }
    for target in &waiting {
        if let Err(refusal) = disk::ensure_metadata(planner, target, &pair.survivor.report.replica(&target.file.name)) {
            planner.refuse(pair.target_index, refusal.what, refusal.fix);
        }
    }
    if !pair.has_joined() {
        planner.step(place, "start Corosync", Job::run("systemctl", &["start", "corosync"]), 3);
        // Alone, its Pacemaker would have no configuration, and later a wrong one.
        planner.step(
            place,
            format!("wait for {} in Corosync", pair.survivor_name),
            cluster::await_status("^Nodes: +2$"),
            5,
        );
    }
    if !is_online {
        planner.step(place, "start Pacemaker", Job::run("systemctl", &["start", "pacemaker"]), 3);
        planner.step(
            place,
            "wait until both nodes are online",
            Job::Await(JOIN_TIMEOUT, cluster::online_query(planner.spec)),
            25,
        );
    }
    // A rolling run that has lost the node in its turn leaves it in standby.
    let is_in_standby = pair.survivor.report.standby.iter().any(|node| node == pair.target_name);
    if is_in_standby && waiting.iter().any(|target| pair.survivor.cib.manages(&target.file.name)) {
        let fix = format!("{}; then run this command again", argv!["hatui", "node", "online", pair.target_name]);
        planner.check(Level::Critical, Some(pair.target_name), "is in standby, so its resync cannot begin", fix);
        return false;
    }
    for target in waiting {
        // A node that has just joined starts what Pacemaker manages.
        if is_online || !pair.survivor.cib.manages(&target.file.name) {
            disk::start(planner, target);
        }
    }
    for target in copies {
        disk::await_copy(planner, target);
    }
    true
}

fn finish(planner: &mut Planner<'_>, pair: &Pair<'_>, bans: &[String], lacks: &[String]) {
    let (target, survivor) = (pair.target.report, pair.survivor.report);
    let units: Vec<&str> = STACK
        .into_iter()
        .filter(|unit| survivor.unit(unit).enabled && !(pair.has_joined() && target.unit(unit).enabled))
        .collect();
    if !units.is_empty() {
        planner.step(pair.on_target(), format!("start {} at boot", units.join(", ")), cluster::enable(&units), 2);
    }
    if lacks.is_empty() {
        planner.barrier();
        passed_test::delete_all(planner, pair, "remove the note about the test of");
    }
    if bans.is_empty() {
        return;
    }
    if !lacks.is_empty() {
        let what = format!("the services stay banned from it, because it lacks {}", lacks.join(", "));
        return planner.check(
            Level::Critical,
            Some(pair.target_name),
            what,
            "install that, then run this command again",
        );
    }

    let probed = pair.services().filter(|service| !is_drbd(*service)).flat_map(CibElement::tree);
    for primitive in probed.filter(|part| part.name() == "primitive") {
        let job = match (primitive.class(), files::agent_path(primitive)) {
            ("ocf", _) => Job::run("is_probed_as_stopped", &[primitive.id()]),
            ("lsb", Some(script)) => Job::run("is_probed_as_stopped", &[primitive.id(), &script]),
            _ => continue,
        };
        planner.step(pair.on_target(), format!("check that {} is stopped here", primitive.id()), job, 2);
    }
    planner.barrier();
    planner.step(
        pair.on_survivor(),
        "wait until the cluster is idle",
        Job::run("crm_resource", &["--wait", "--timeout=300s"]),
        5,
    );
    let agents = pair.cib.all("primitive").into_iter().filter(|part| is_drbd(*part)).map(CibElement::id);
    let argv = Argv::new("lift_bans").args([pair.target_name, &agents.collect::<Vec<_>>().join(" ")]).args(bans);
    let job = Job::Run(argv, Input::Empty);
    planner.step(pair.on_survivor(), "end the bans, unless that would stop a service", job, 5);
}
