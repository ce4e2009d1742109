//! Completes a cluster that was made by hand: each change ends a finding, or follows from an answer.
//!
//! - **The order is the safety.** Devices answer before fencing is enabled. The transport changes before that too, because a mixed
//!   cluster splits. `two_node`, DRBD's handlers and the handover come after it, because they rely on it.
//! - **The cluster stays its owner's.** Its files are patched line by line, and are not recorded as hatui's. Its CIB only gains
//!   elements, or other values in the pairs that are in force (`edits.rs`).
//! - **The monitor's findings judge the planned cluster** (`review.rs`). A part that would bring harm is left out.
//! - **The scheduler judges each change of the CIB on the node**, just before it is made (`steps.sh`). A forecast at the time of the
//!   plan would lack the results of the probes.
//! - **No step writes to a volume**, or changes which node is Primary.

mod boot;
mod corosync;
mod edits;
mod fencing;
mod handlers;
mod handover;
mod preconditions;
mod review;
mod servers;
pub(super) mod text;
mod vote;

use core::net::IpAddr;
use std::collections::BTreeSet;

pub(crate) use boot::owned_units;
pub(crate) use corosync::is_stopped_midway;
use review::BarredPart;

use super::{Level, Phase, Planner, Request, Section, adopted, remove};
use crate::completion::Part;
use crate::model::NodeName;
use crate::model::cluster::findings::setup::ClusterSetup;
use crate::model::tools::cib::{CibDocument, CibElement};
use crate::os::{Need, parts};
use crate::spec::Spec;
use crate::{Apply, Facts, Job, MachineId};

/// The fix of a part that is left out for a reason which the user can remove.
const REPAIR_FIRST: &str = "repair that, then run this command again";

/// What a completion asks and does, for people.
#[derive(Debug, Clone, Default)]
pub struct Outline {
    /// The parts that the cluster lacks, whether or not they are wanted.
    pub open: BTreeSet<Part>,
    /// Whether a node has no fence device.
    pub needs_devices: bool,
    /// Whether it is a pair without a qdevice.
    pub may_add_vote: bool,
    /// Whether an earlier completion has set up fencing over a libvirt host.
    pub has_fence_key: bool,
    /// The volumes whose mounts Pacemaker does not manage yet.
    pub new_mounts: Vec<String>,
    /// In the order in which they are made.
    pub changes: Vec<PlannedChange>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PlannedChange {
    pub part: Part,
    pub what: String,
    pub undo: String,
    /// The descriptions of its steps.
    steps: Vec<String>,
}

impl PlannedChange {
    pub fn has_begun(&self, apply: &Apply) -> bool {
        self.steps.iter().any(|step| apply.has_begun(step))
    }
}

impl Outline {
    pub fn of(spec: &Spec, facts: &Facts) -> Self {
        let mut outline = Self::default();
        Planner::run(&Request::default(), spec, facts, |planner| outline = steps(planner));
        outline
    }
}

/// A completion in the making.
struct Completer<'p, 'a> {
    planner: &'p mut Planner<'a>,
    cib: CibElement<'a>,
    setup: &'p ClusterSetup<'p>,
    outline: Outline,
    /// Whether each node can be fenced when the plan has run.
    has_fencing: bool,
    /// The machine of the third vote that the cluster shall get.
    vote: Option<IpAddr>,
    /// Whether the plan so far restarts Corosync.
    has_restarted: bool,
    /// The configuration after the steps so far; `None`: they leave it as it is.
    changed_cib: Option<CibDocument>,
    barred: &'p [BarredPart],
    /// The parts that are left out for a reason other than the answers.
    left_out: BTreeSet<Part>,
    /// The first step that belongs to no change yet, and is no test.
    next_change: usize,
}

pub(super) fn steps(planner: &mut Planner<'_>) -> Outline {
    match preconditions::check(planner) {
        Some(cib) => review::plan_without_harm(planner, cib),
        None => Outline::default(),
    }
}

impl Completer<'_, '_> {
    fn plan(&mut self) {
        let strays = adopted::setup::stray_nodes(self.planner, self.cib);
        let keeps_strays = !strays.is_empty() && !self.offer(Part::StrayNodes);

        // What can fail, and changes nothing in the cluster, comes first.
        self.planner.begin(Phase::System);
        self.section(Section::Storage, Self::restore_handlers);
        self.vote = self.wanted_vote();
        let fencing = self.section(Section::Fencing, |completer| completer.prepare_fencing(keeps_strays));
        self.prepare_vote();
        let handovers = self.section(Section::Service, Self::prepare_handovers);

        self.planner.begin(Phase::Cluster);
        let is_stopped = is_stopped_midway(self.planner.inventory);
        if is_stopped {
            self.planner.check(
                Level::Note,
                None,
                "an earlier run ended while it restarted the cluster; this one continues",
                "",
            );
            self.restart_corosync();
        }
        self.test_devices(&fencing);
        if !keeps_strays {
            self.remove_strays(&strays);
        }
        // The first device starts the resources that wait for one.
        self.add_missing_constraints();
        self.make_lone_node_wait();
        // Where the quorum needs no new fencing, it comes first: without it, a node that starts alone would fence the others.
        if fencing.works_already {
            self.enable_fencing(&fencing);
        }
        let has_quorum_first = fencing.works_already || self.setup.pair().is_none();
        if has_quorum_first {
            self.set_quorum();
        }
        if !is_stopped {
            self.restart_corosync();
        }
        // With a third vote, the new devices have no delay, so only the quorum decides a split.
        let has_vote = self.vote.is_some();
        if !has_quorum_first && has_vote {
            self.set_quorum();
        }
        if !fencing.works_already {
            self.enable_fencing(&fencing);
        }
        if !has_quorum_first && !has_vote {
            self.set_quorum();
        }

        self.planner.begin(Phase::Storage);
        self.add_unmanaged(&handovers);
        self.add_handlers(&handovers);

        self.planner.begin(Phase::Service);
        self.leave_boot_to_cluster(&handovers);
        self.manage(&handovers);
        self.start_at_boot();
        self.finish_vote();
        self.complete_servers(keeps_strays);
    }

    fn section<T>(&mut self, section: Section, part: impl FnOnce(&mut Self) -> T) -> T {
        let outer = self.planner.enter(section);
        let result = part(self);
        self.planner.enter(outer);
        result
    }

    fn wants(&self, part: Part) -> bool {
        self.planner.spec.completion().is_some_and(|completion| completion.wants(part))
            && self.barred.iter().all(|barred| barred.part != part)
    }

    fn planned_cib(&self) -> CibElement<'_> {
        self.changed_cib.as_ref().map_or(self.cib, CibDocument::configuration)
    }

    /// Whether quorum is still ignored after the steps so far.
    fn still_ignores_quorum(&self) -> bool {
        self.planned_cib().option("no-quorum-policy") == Some("ignore")
    }

    /// Notes that the cluster lacks a part, and returns whether it is wanted.
    fn offer(&mut self, part: Part) -> bool {
        if self.outline.open.insert(part) && !self.wants(part) {
            match self.barred.iter().find(|barred| barred.part == part) {
                Some(BarredPart { harm, .. }) => {
                    self.leave_out(part, &format!("of this finding: {}", harm.title), &review::way_by_hand(harm));
                }
                None => {
                    self.planner.check(Level::Note, None, format!("{part}: left out, because it is not selected"), "");
                }
            }
        }
        self.wants(part)
    }

    /// [`Self::offer`] for a part that is safe only with fencing.
    fn offer_with_fencing(&mut self, part: Part) -> bool {
        let is_wanted = self.offer(part);
        if is_wanted && !self.has_fencing {
            self.leave_out(part, "it is safe only with fencing", "");
        }
        is_wanted && self.has_fencing
    }

    /// Names what cannot be completed, with the way by hand.
    fn leave_out(&mut self, part: Part, why: &str, fix: &str) {
        self.left_out.insert(part);
        let what = format!("{part}: left out, because {why}");
        // Beside a refusal, it would only repeat its consequence.
        if !self.planner.is_refused() && self.planner.plan().checks.iter().all(|check| check.what != what) {
            self.section(Section::Storage, |completer| completer.planner.check(Level::Warning, None, what, fix));
        }
    }

    /// Names the change that the steps since the last one make.
    fn record(&mut self, part: Part, what: impl Into<String>, undo: impl Into<String>) {
        let steps = self.planner.plan().steps[self.next_change..].iter().map(|step| step.description.clone()).collect();
        self.outline.changes.push(PlannedChange { part, what: what.into(), undo: undo.into(), steps });
        self.begin_change();
    }

    /// The steps so far are no part of the next change.
    fn begin_change(&mut self) {
        self.next_change = self.planner.plan().steps.len();
    }

    fn node_names(&self, indexes: &[usize]) -> String {
        let names: Vec<&str> = indexes.iter().map(|index| self.planner.spec.nodes[*index].name.as_str()).collect();
        names.join(", ")
    }

    /// Installs the packages of what a node lacks.
    fn install(&mut self, part: Part, need: Need<'_>, nodes: &[usize]) {
        let mut installed: BTreeSet<String> = BTreeSet::new();
        for &index in nodes {
            let machine = &self.planner.machines[index];
            let mut missing = parts(need);
            missing.retain(|name| machine.missing.contains(*name));
            let mut packages = machine.os().packages(need);
            packages.retain(|name| !machine.packages.contains_key(name));
            if missing.is_empty() {
                continue;
            }
            if !machine.os().installs() || packages.is_empty() {
                let fix = machine.os().install_commands(&missing);
                self.planner.refuse(index, format!("not installed: {}", missing.join(", ")), fix);
                continue;
            }
            installed.extend(packages.clone());
            self.planner.step(
                MachineId::Node(index),
                format!("install {}", packages.join(", ")),
                Job::Install(packages),
                60,
            );
        }
        if !installed.is_empty() {
            let names = Vec::from_iter(installed).join(" ");
            self.record(part, format!("install {names}"), format!("apt-get remove {names}"));
        }
    }

    fn remove_strays(&mut self, strays: &[NodeName]) {
        for name in strays {
            remove::forget(self.planner, name);
            let what = format!("remove {name}, which only the CIB has");
            self.record(Part::StrayNodes, what, "none is needed: a node returns when it joins Corosync");
        }
    }
}
