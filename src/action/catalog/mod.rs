//! The plans of all actions: commands, facts they rely on, expected results and reasons to refuse.

mod cleanup;
mod constraints;
mod drbd;
mod edit;
mod fence;
mod maintenance;
mod moving;
mod nodes;
mod resolve;
mod running;
mod stack;

use core::time::Duration;
use std::collections::BTreeMap;

pub(super) use stack::{AFTERWARDS, SPLIT_BRAIN, cancel_result, closing_notes, shortfalls};

use super::basis::Basis;
use super::change::{ConfigChange, PreviewStep};
use super::danger::{Confirmation, Danger, Statement};
use super::drbd_quorum::{Departure, LeavingCopies, agents};
use super::expect::Expect;
use super::intent::Intent;
use super::plan::{ActionPlan, ActionStep, Guard, PreviewRequest, StepNode, Undo, Wait};
use super::remark::{Refusal, Remark, RemarkLevel, RemarkMessage};
use super::situation::{FoundResource, Situation};
use super::whatif::Votes;
use crate::model::{
    Dc, FactKey, Fix, Item as Resource, NodeName, NodeState, Remedy, ReplicaSet, ResourceId, Restriction, Rule, Score,
    Text, Topic, fix,
};
use crate::wire::Argv;

/// The timeout of a command that only changes the CIB.
pub(super) const QUICK: Duration = Duration::from_secs(20);

/// The timeout of a wait without a preview.
const WAIT: Duration = Duration::from_mins(3);

/// The plan for an action, or why it is not possible now.
///
/// # Errors
///
/// A [`Refusal`] with all reasons, each with the next step.
pub fn plan(intent: &Intent, situation: Situation<'_>) -> Result<ActionPlan, Refusal> {
    let title = intent.title();
    if situation.status().is_none()
        && drbd_node(intent, situation).is_none()
        && !intent.is_of_stack()
        && !intent.is_edit()
    {
        let fix = situation.cluster.render(&fix!["wait until a node reports, or see ", Remedy::Pane("nodes")]);
        return Err(Refusal::because(title, "cluster state unknown", fix));
    }
    let draft = PlanDraft::new(intent, situation);
    match intent {
        Intent::Move { resource, to, keep } => moving::plan(draft, resource, to, *keep),
        Intent::Ban { resource, node, promoted_only } => moving::ban(draft, resource, node, *promoted_only),
        Intent::Standby(nodes, on) => nodes::standby(draft, nodes, *on),
        Intent::Fence(node, how) => fence::plan(draft, node, *how),
        Intent::Maintenance(of, on) => maintenance::plan(draft, of, *on),
        Intent::Manage(resource, on) => maintenance::manage(draft, resource, *on),
        Intent::Cleanup(of) => cleanup::cleanup(draft, of),
        Intent::Refresh(of) => cleanup::refresh(draft, of),
        Intent::Start(resource) => running::start(draft, resource),
        Intent::Stop(resource) => running::stop(draft, resource),
        Intent::Restart(resource) => running::restart(draft, resource),
        Intent::Demote(resource) => running::demote(draft, resource),
        Intent::PutBack { resource, role } => running::restore_target_role(draft, resource, role.as_ref()),
        Intent::Stack(task) => stack::plan(draft, task),
        Intent::Clear(ids) => constraints::clear(draft, ids),
        Intent::Drbd { resource, node, task } => drbd::plan(draft, resource, node, *task),
        Intent::Resolve { resource, keep, snapshot } => resolve::plan(draft, resource, keep, *snapshot),
        Intent::Edit(edit) => edit::plan(draft, edit),
    }
}

/// The node of an action on DRBD alone, where no Pacemaker runs.
fn drbd_node<'i>(intent: &'i Intent, situation: Situation<'_>) -> Option<&'i NodeName> {
    let (Intent::Drbd { node, .. } | Intent::Resolve { keep: node, .. }) = intent else { return None };
    situation.cluster.is_without_pacemaker().then_some(node)
}

impl ActionStep {
    /// A short command on the best connected node, which does not change the configuration.
    fn new(description: impl Into<String>, argv: Argv, guard: Guard, effect: Vec<Expect>) -> Self {
        Self {
            words: description.into(),
            argv,
            at: StepNode::Asked,
            deadline: QUICK,
            guard,
            bumps: 0,
            effect,
            wait: None,
            leaves: None,
            releases: false,
        }
    }
}

/// An unfinished plan.
#[derive(Debug)]
pub(super) struct PlanDraft<'a> {
    situation: Situation<'a>,
    intent: Intent,
    steps: Vec<ActionStep>,
    expected: Vec<Expect>,
    about: Vec<ResourceId>,
    remarks: Vec<Remark>,
    danger: Danger,
    name: String,
    statement: Statement,
    keys: Vec<FactKey>,
    /// The facts that earlier steps change: later steps do not rely on them.
    changed_keys: Vec<FactKey>,
    /// The changes so far, for a copy of the CIB.
    on_copy: Vec<PreviewStep>,
    request: PreviewRequest,
    excluded_nodes: Vec<NodeName>,
}

impl<'a> PlanDraft<'a> {
    fn new(intent: &Intent, situation: Situation<'a>) -> Self {
        Self {
            situation,
            intent: intent.clone(),
            steps: Vec::new(),
            expected: Vec::new(),
            about: Vec::new(),
            remarks: Vec::new(),
            danger: Danger::Confirm,
            name: String::new(),
            statement: Statement::KnowWhatThisDoes,
            keys: situation.keys(&[]),
            changed_keys: Vec::new(),
            on_copy: Vec::new(),
            request: PreviewRequest::Copy(Vec::new()),
            excluded_nodes: Vec::new(),
        }
    }

    fn remark(&mut self, level: RemarkLevel, message: impl Into<RemarkMessage>, fix: impl Into<Fix>) {
        let mut remark = Remark::new(level, message);
        let fix = self.situation.cluster.render(&fix.into());
        if !fix.is_empty() {
            remark = remark.help(fix);
        }
        self.remarks.push(remark);
    }

    /// Gives the last remark the id and the fix of the finding about the same fault.
    fn cite(&mut self, rules: &[Rule], subject: &Topic) {
        let cluster = self.situation.cluster;
        let mut problems = cluster.problems().iter();
        if let Some(problem) = problems.find(|problem| rules.contains(&problem.rule) && problem.subject == *subject)
            && let Some(remark) = self.remarks.pop()
        {
            self.remarks.push(remark.citing(problem, cluster));
        }
    }

    /// The value with which `crm_resource` lifts a restriction; `None`: it removes the attribute. Refuses where neither would work.
    fn value_against(&mut self, id: &ResourceId, restriction: Restriction) -> Option<&'static str> {
        if let Some(command) = self.situation.cluster.contested_lifting(id, restriction) {
            self.refuse(
                format!("{} of {id} is in several sets, or in one that is shared", restriction.attribute()),
                command,
            );
        }
        self.situation.cluster.value_against(id, restriction)
    }

    fn refuse(&mut self, message: impl Into<RemarkMessage>, fix: impl Into<Fix>) {
        self.remark(RemarkLevel::Refuse, message, fix);
    }

    /// Refuses an action without effect: its target state is already reached.
    fn refuse_needless(&mut self, message: &str) {
        self.remarks.push(Remark::needless(message));
    }

    /// Refuses an action on a node that does not exist.
    fn no_such_node(&mut self, node: &NodeName) {
        let (message, fix) = no_such_node(self.situation, node);
        self.refuse(message, fix);
    }

    fn warn(&mut self, message: impl Into<String>) {
        self.remark(RemarkLevel::Warn, message, "");
    }

    fn note(&mut self, message: impl Into<String>) {
        self.remark(RemarkLevel::Note, message, "");
    }

    /// The resource, or a refusal if it does not exist.
    fn find(&self, id: &ResourceId) -> Result<FoundResource<'a>, Refusal> {
        self.situation.find(id).ok_or_else(|| {
            Refusal::because(
                self.intent.title(),
                RemarkMessage::unknown_name(self.situation.no_such_resource(id)),
                self.situation.cluster.render(&fix!["see ", Remedy::Pane("resources")]),
            )
        })
    }

    /// Refuses any change that moves resources without current data, without quorum or in maintenance mode.
    fn require_working_cluster(&mut self) {
        let situation = self.situation;
        if !situation.is_fresh() {
            self.refuse("no current Pacemaker status", "wait until a node reports");
        }
        let options = situation.status().map(|status| &status.options);
        let ignored = options.and_then(|options| options.no_quorum_policy.as_deref()) == Some("ignore");
        match situation.has_quorum() {
            Some(true) => {}
            Some(false) if ignored => self.remark(
                RemarkLevel::Raise,
                "no quorum (no-quorum-policy=ignore): the other partition may run the services too",
                fix!["first compare the nodes: ", Remedy::PerNodeView],
            ),
            Some(false) => {
                self.refuse(
                    "no quorum: the cluster starts and moves nothing",
                    Fix::start_missing_nodes().without_keys(),
                );
                self.cite(&[Rule::NoQuorum, Rule::WaitsForAll], &Topic::Cluster);
            }
            None => self.warn("quorum unknown"),
        }
        self.require_dc();
        if options.and_then(|options| options.maintenance_mode) == Some(true) {
            self.refuse("the cluster is in maintenance mode: it moves nothing", Fix::end_cluster_maintenance());
            self.cite(&[Rule::MaintenanceMode], &Topic::Cluster);
        }
        if options.and_then(|options| options.stop_all_resources) == Some(true) {
            self.refuse("all resources are stopped (stop-all-resources=true)", "set stop-all-resources=false first");
            self.cite(&[Rule::StopAllResources], &Topic::Cluster);
        }
        if options.and_then(|options| options.fencing_enabled) == Some(false) {
            self.warn("fencing disabled: after a failed stop, a service may run twice");
            self.cite(&[Rule::FencingDisabled, Rule::TwoWithoutFencing], &Topic::Cluster);
        }
        for node in situation.unclean() {
            let fix = format!("fence {node}, or check why its fencing does not finish");
            self.remark(RemarkLevel::Warn, format!("{node} is UNCLEAN: recovery waits for its fencing"), fix);
            self.cite(&[Rule::NodeUnclean], &node.into());
        }
        if situation.cluster.state().is_partitioned() {
            self.remark(
                RemarkLevel::Warn,
                "the cluster is partitioned",
                fix!["first compare the nodes: ", Remedy::PerNodeView],
            );
            self.cite(&[Rule::SplitCluster], &Topic::Cluster);
        }
        if Votes::any_node_is_critical(situation) && situation.has_quorum() != Some(false) {
            self.warn("quorum lost if one more node fails");
            self.cite(&[Rule::QuorumFragile], &Topic::Cluster);
        }
    }

    /// Refuses any change of the configuration if there is no DC.
    fn require_dc(&mut self) {
        if matches!(self.situation.status().map(|status| &status.dc), Some(Dc::None)) {
            self.refuse("no DC elected: the cluster accepts no changes", "wait for the election");
        }
    }

    /// The facts that a step relies on: all facts of the plan, except those that earlier steps change.
    fn relied_on(&self) -> Vec<FactKey> {
        let reacts = |key: &FactKey| {
            matches!(key, FactKey::Resource(_) | FactKey::Disk(..) | FactKey::DrbdRole(..) | FactKey::Connection(..))
        };
        let mut keys = self.keys.clone();
        if !self.steps.is_empty() {
            keys.retain(|key| !reacts(key) && !self.changed_keys.contains(key));
        }
        keys.sort();
        keys.dedup();
        keys
    }

    /// Adds a step that changes the CIB. It runs only if the facts of the plan have not changed.
    fn change(&mut self, description: impl Into<String>, change: ConfigChange, effect: Vec<Expect>) {
        let keys = self.relied_on();
        self.changed_keys.extend(effect.iter().filter_map(|expect| match expect {
            Expect::Standby(node, _) | Expect::NodeMaintenance(node, _) => Some(FactKey::Node(node.clone())),
            Expect::ClusterMaintenance(_) => Some(FactKey::Maintenance),
            _ => None,
        }));
        self.on_copy.push(change.on_copy);
        self.steps
            .push(ActionStep { bumps: 1, ..ActionStep::new(description, change.argv, Guard::Unchanged(keys), effect) });
    }

    /// Sets what to wait for after the last step.
    fn wait(&mut self, description: impl Into<String>, until: Vec<Expect>, cancel_leaves: impl Into<String>) {
        if let Some(step) = self.steps.last_mut() {
            let (description, cancel_leaves) = (description.into(), cancel_leaves.into());
            step.wait =
                Some(Wait { words: description, until, at_least: Duration::ZERO, at_most: WAIT, cancel_leaves });
        }
    }

    /// The preview of all changes so far.
    fn preview_request(&self) -> PreviewRequest {
        let mut items = self.on_copy.clone();
        items.push(PreviewStep::Plan(Vec::new()));
        PreviewRequest::Copy(items)
    }

    /// The finished plan, or all reasons to refuse it.
    fn finish(mut self, undo: Undo) -> Result<ActionPlan, Refusal> {
        let title = self.intent.title();
        let excluded: Vec<&NodeName> = self.excluded_nodes.iter().collect();
        let of_drbd = || {
            drbd_node(&self.intent, self.situation).and_then(|node| Some((self.situation.key_of(node)?, node.clone())))
        };
        let of_stack = || {
            let mut nodes = self.situation.cluster.connected().filter(|_| self.intent.is_of_stack());
            nodes.find_map(|(node, _)| Some((self.situation.key_of(node)?, node.clone())))
        };
        let command_node = self.situation.command_node(&excluded).or_else(of_drbd).or_else(of_stack);
        if command_node.is_none() {
            let message = if excluded.is_empty() {
                "no connected node has a current Pacemaker status".to_owned()
            } else {
                format!("no connected node except {} has a current Pacemaker status", super::operands::list(&excluded))
            };
            let members = self.situation.status().into_iter().flat_map(|status| &status.members);
            let mut running = members.filter(|member| member.state().is_up()).map(|member| &member.name).peekable();
            if !excluded.is_empty() && running.peek().is_some() && running.all(|node| excluded.contains(&node)) {
                let message = format!("no other node is up: {} cannot act on itself", super::operands::list(&excluded));
                self.refuse(message, "start another node first");
            } else {
                self.refuse(message, fix!["connect one: ", Remedy::Watch("NODE".into())]);
            }
        }
        self.remarks.sort_by_key(|remark| core::cmp::Reverse(remark.level));
        let (reasons, remarks): (Vec<_>, Vec<_>) =
            self.remarks.into_iter().partition(|remark| remark.level == RemarkLevel::Refuse);
        let (true, Some(command_node)) = (reasons.is_empty(), command_node) else {
            return Err(Refusal { title, reasons });
        };
        let raised = remarks.iter().filter(|remark| remark.level == RemarkLevel::Raise).count();
        let danger = (0..raised).fold(self.danger, |danger, _| danger.raised());
        let name = if self.name.is_empty() { command_node.1.to_string() } else { self.name };
        let facts = self.situation.facts(&self.keys);
        Ok(ActionPlan {
            title,
            basis: Basis { revision: None, facts },
            steps: self.steps,
            expected: self.expected,
            about: self.about,
            undo,
            confirmation: Confirmation { danger, name, statement: self.statement },
            remarks,
            request: self.request,
            asked: command_node,
            not_asked: self.excluded_nodes,
            intent: self.intent,
        })
    }
}

/// The refusal of a node that does not exist, with the existing ones.
fn no_such_node(situation: Situation<'_>, node: &NodeName) -> (RemarkMessage, String) {
    let nodes = super::operands::list(&situation.nodes());
    (RemarkMessage::unknown_name(situation.no_such_node(node)), format!("choose one of: {nodes}"))
}

/// Why a node cannot run a resource, with the next step; `None`: it can.
fn node_obstacle(situation: Situation<'_>, node: &NodeName) -> Option<(RemarkMessage, String)> {
    if situation.member(node).is_some_and(|member| member.shutdown == Some(true) && member.state().is_up()) {
        return Some((format!("{node} is shutting down").into(), format!("start {node} again first")));
    }
    let (state_text, fix) = match situation.state(node) {
        None => return Some(no_such_node(situation, node)),
        Some(NodeState::Online) => return None,
        Some(NodeState::Standby) => ("in standby", format!("node online {node}")),
        Some(NodeState::StandbyOnFail) => (
            "in standby after a failure (on-fail=standby)",
            situation.cluster.render(&Fix::cleanup_node(node).after_repair()),
        ),
        Some(NodeState::OfflineStandby | NodeState::Offline | NodeState::OfflineMaintenance) => {
            ("offline", format!("start {node} first"))
        }
        Some(NodeState::Maintenance) => ("in maintenance", format!("node ready {node}")),
        Some(NodeState::Pending) => ("not a member yet (pending)", "wait until it is online".to_owned()),
        Some(state) if state.is_unclean() => {
            return Some((format!("{node} is {}", state.word()).into(), "wait until it is fenced".to_owned()));
        }
        Some(_) => ("in an unknown state", "wait until a node reports".to_owned()),
    };
    Some((format!("{node} is {state_text}").into(), fix))
}

/// The id of the whole group or clone that contains the resource.
fn root_id(found: &FoundResource<'_>) -> ResourceId {
    found.root.id().clone()
}

/// Warns about DRBD copies that depend on a node, and refuses to stop one that the quorum of its volume needs.
fn warn_of_copies(draft: &mut PlanDraft<'_>, node: &NodeName) {
    let situation = draft.situation;
    for (name, why, fix) in situation.dependent_replicas(node) {
        draft.remark(RemarkLevel::Raise, format!("{name} on {node}: {why}"), fix);
    }
    for replica in &situation.cluster.state().replicas {
        check_emptied_nodes(draft, replica, node);
    }
    for (name, progress) in situation.incoming_resyncs(node) {
        let message = format!("{name} on {node}: target of a resync{progress}, which resumes when the node is back");
        draft.remark(RemarkLevel::Warn, message, "wait for the resync");
    }
}

/// Checks the quorum of a DRBD resource without a node, and without those that the plan empties before it.
fn check_emptied_nodes(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, node: &NodeName) {
    if matches!(draft.intent, Intent::Fence(..)) {
        return check_drbd_quorum(draft, replica, core::slice::from_ref(node), Departure::Loss);
    }
    let emptied = draft.intent.emptied().iter().take_while(|earlier| *earlier != node).chain([node]);
    let stopped = emptied.filter(|node| agents(draft.situation, replica).any(|agent| agent.on.contains(node)));
    let nodes: Vec<NodeName> = stopped.cloned().collect();
    check_drbd_quorum(draft, replica, &nodes, Departure::Stop);
}

/// Checks the quorum of a DRBD resource without the copies on these nodes.
fn check_drbd_quorum(draft: &mut PlanDraft<'_>, replica: &ReplicaSet, nodes: &[NodeName], departure: Departure) {
    if let Some(remark) = (LeavingCopies { situation: draft.situation, replica, nodes, departure }).remark()
        && draft.remarks.iter().all(|known| known.text != remark.text)
    {
        // The stop of a service comes before all other remarks of its level.
        draft.remarks.insert(0, remark);
    }
}

/// Why the cluster does not manage a resource, with the next step; `None`: it does. Maintenance of the whole cluster is
/// checked elsewhere.
fn unmanaged_reason(situation: Situation<'_>, found: &FoundResource<'_>, id: &ResourceId) -> Option<(String, String)> {
    let parts = found.parts();
    if !parts.iter().any(|part| part.managed == Some(false) || part.maintenance == Some(true)) {
        return None;
    }
    // The status shows a blocked resource as unmanaged too.
    if let Some(blocked) = parts.iter().find(|part| part.blocked == Some(true)) {
        let id = &blocked.id;
        if let Some(freeze) = situation.cluster.freeze_of(id) {
            return Some((format!("{id} is blocked: {}", freeze.cause), situation.cluster.render(&freeze.fix)));
        }
        return Some((
            format!("{id} is blocked: a stop failed"),
            format!("repair the cause, then: resource cleanup {id}"),
        ));
    }
    let maintained = |node: &&NodeName| {
        matches!(situation.state(node), Some(NodeState::Maintenance | NodeState::OfflineMaintenance))
    };
    if let Some(node) = parts.iter().flat_map(|part| &part.on).find(maintained) {
        return Some((
            format!("{node} is in maintenance: the cluster neither starts nor stops {id} there"),
            format!("end it first: node ready {node}"),
        ));
    }
    let cluster_maintenance = situation.status().and_then(|status| status.options.maintenance_mode) == Some(true);
    if cluster_maintenance {
        return None;
    }
    let root_maintenance = match found.root {
        Resource::Group(group) => group.maintenance,
        Resource::Clone(set) => set.maintenance,
        Resource::Bundle(bundle) => bundle.maintenance,
        Resource::Primitive(_) => None,
    };
    if root_maintenance == Some(true) || parts.iter().any(|part| part.maintenance == Some(true)) {
        let root = found.root.id();
        return Some((format!("{root} is in maintenance"), format!("end it first: resource maintenance {root} off")));
    }
    Some((format!("{id} is unmanaged: the cluster neither starts nor stops it"), format!("resource manage {id}")))
}

/// Whether a node could run a resource: it is online, and no known ban or failure prevents it.
fn could_run(situation: Situation<'_>, found: &FoundResource<'_>, node: &NodeName) -> bool {
    node_obstacle(situation, node).is_none()
        && situation.bans(found, node).is_empty()
        && situation.exhausted_fail_count(found, node).is_none()
}

/// The kind of a resource.
fn kind(found: &FoundResource<'_>) -> &'static str {
    match found.root {
        Resource::Primitive(_) => "resource",
        Resource::Group(_) => "group",
        Resource::Clone(set) if set.promotable => "promotable clone",
        Resource::Clone(_) => "clone",
        Resource::Bundle(_) => "bundle",
    }
}

/// The existing constraints of a resource: the effect of each, and the node that it pins the resource to.
fn existing_constraints(
    situation: Situation<'_>,
    found: &FoundResource<'_>,
) -> BTreeMap<Text, (String, Option<NodeName>)> {
    let parts: Vec<&ResourceId> = found.primitives().into_iter().map(|primitive| &primitive.id).collect();
    let applies_to = |id: &ResourceId| id == found.root.id() || parts.contains(&id);
    let all = situation.locations().into_iter().flatten();
    all.filter(|location| location.resource.as_ref().is_some_and(applies_to))
        .map(|location| {
            let node = location.node.as_ref().map_or_else(|| "some nodes".to_owned(), ToString::to_string);
            let effect = match location.score {
                Some(Score::MinusInfinity) => "bans it from",
                Some(Score::Of(score)) if score < 0 => "negative score on",
                Some(Score::Infinity) => "pins it to",
                Some(_) => "preference for",
                None => "rule for",
            };
            let pinned_node = location.node.clone().filter(|_| location.score == Some(Score::Infinity));
            (location.id.clone(), (format!("{effect} {node}"), pinned_node))
        })
        .collect()
}
