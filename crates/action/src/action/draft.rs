//! An unfinished plan, and the checks that many plans share.

use core::time::Duration;

use super::basis::Basis;
use super::danger::{Confirmation, Danger, Statement};
use super::expect::Expect;
use super::intent::Intent;
use super::plan::{ActionPlan, ActionStep, Guard, PreviewRequest, StepNode, Undo, Wait};
use crate::forecast::whatif::Votes;
use crate::model::{Dc, FactKey, Fix, NodeName, Remedy, ResourceId, Restriction, Rule, StartObstacle, Topic, fix};
use crate::situation::change::{ConfigChange, PreviewStep};
use crate::situation::remark::{Refusal, Remark, RemarkLevel, RemarkMessage};
use crate::situation::{FoundResource, Situation};
use crate::wire::Argv;

/// The timeout of a command that only changes the CIB.
pub(super) const QUICK: Duration = Duration::from_secs(20);

/// The timeout of a wait without a preview.
pub(super) const WAIT: Duration = Duration::from_mins(3);

impl ActionStep {
    /// A short command on the best connected node, which does not change the configuration.
    pub(super) fn new(description: impl Into<String>, argv: Argv, guard: Guard, effect: Vec<Expect>) -> Self {
        Self {
            description: description.into(),
            named_node: None,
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
    pub(super) situation: Situation<'a>,
    pub(super) intent: Intent,
    pub(super) steps: Vec<ActionStep>,
    pub(super) expected: Vec<Expect>,
    pub(super) about: Vec<ResourceId>,
    pub(super) remarks: Vec<Remark>,
    pub(super) danger: Danger,
    pub(super) name: String,
    pub(super) statement: Statement,
    pub(super) keys: Vec<FactKey>,
    /// The facts that earlier steps change: later steps do not rely on them.
    pub(super) changed_keys: Vec<FactKey>,
    /// The changes so far, for a copy of the CIB.
    pub(super) on_copy: Vec<PreviewStep>,
    pub(super) request: PreviewRequest,
    pub(super) excluded_nodes: Vec<NodeName>,
    /// Why some operands need no step.
    skipped: Vec<String>,
}

impl<'a> PlanDraft<'a> {
    pub(super) fn new(intent: &Intent, situation: Situation<'a>) -> Self {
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
            skipped: Vec::new(),
        }
    }

    pub(super) fn remark(&mut self, level: RemarkLevel, message: impl Into<RemarkMessage>, fix: impl Into<Fix>) {
        let fix = self.situation.cluster.safe_for_fencing(fix.into());
        self.remarks.push(Remark::new(level, message).help(fix));
    }

    /// Gives the last remark the id and the fix of the finding about the same fault.
    pub(super) fn cite(&mut self, rules: &[Rule], subject: &Topic) {
        let mut problems = self.situation.cluster.findings().iter();
        if let Some(problem) = problems.find(|problem| rules.contains(&problem.rule) && problem.subject == *subject)
            && let Some(remark) = self.remarks.pop()
        {
            self.remarks.push(remark.citing(problem));
        }
    }

    /// The value with which `crm_resource` lifts a restriction; `None`: it removes the attribute. Refuses where neither would work.
    pub(super) fn value_against(&mut self, id: &ResourceId, restriction: Restriction) -> Option<&'static str> {
        if let Some(command) = self.situation.cluster.contested_lifting(id, restriction) {
            self.refuse(
                format!("{} of {id} is in several sets, or in one that is shared", restriction.attribute()),
                command,
            );
        }
        self.situation.cluster.value_against(id, restriction)
    }

    pub(super) fn refuse(&mut self, message: impl Into<RemarkMessage>, fix: impl Into<Fix>) {
        self.remark(RemarkLevel::Refuse, message, fix);
    }

    /// Returns whether there is an obstacle.
    pub(super) fn refuse_for(&mut self, obstacle: Option<StartObstacle>) -> bool {
        let cluster = self.situation.cluster;
        obstacle.inspect(|obstacle| self.refuse(obstacle.description(), obstacle.fix_in(cluster))).is_some()
    }

    /// Refuses a resource that the cluster neither starts nor stops. Returns whether it does.
    pub(super) fn require_managed(&mut self, found: &FoundResource<'_>, id: &ResourceId) -> bool {
        let (cluster, parts) = (self.situation.cluster, found.parts());
        !self.refuse_for(cluster.management_obstacle(found.root, id, parts))
    }

    /// Refuses an action without effect: its target state is already reached.
    pub(super) fn refuse_needless(&mut self, message: &str) {
        self.remarks.push(Remark::needless(message));
    }

    /// Leaves out an operand that is in its target state. The action is needless only if all are.
    pub(super) fn skip_operand(&mut self, why: String) {
        self.skipped.push(why);
    }

    /// Refuses an action on a node that does not exist.
    pub(super) fn no_such_node(&mut self, node: &NodeName) {
        let (message, fix) = no_such_node(self.situation, node);
        self.refuse(message, Fix::advice(fix));
    }

    pub(super) fn warn(&mut self, message: impl Into<RemarkMessage>) {
        self.remark(RemarkLevel::Warn, message, Fix::default());
    }

    pub(super) fn note(&mut self, message: impl Into<RemarkMessage>) {
        self.remark(RemarkLevel::Note, message, Fix::default());
    }

    /// The resource, or a refusal if it does not exist.
    pub(super) fn find(&self, id: &ResourceId) -> Result<FoundResource<'a>, Refusal> {
        self.situation.find(id).ok_or_else(|| {
            Refusal::because(
                self.intent.title(),
                RemarkMessage::unknown_name(self.situation.no_such_resource(id)),
                fix!["see ", Remedy::Pane("resources")],
            )
        })
    }

    /// Refuses any change that moves resources without current data, without quorum or in maintenance mode.
    pub(super) fn require_working_cluster(&mut self) {
        let situation = self.situation;
        if !situation.is_fresh() {
            self.refuse("no current Pacemaker status", Fix::advice("wait until a node reports"));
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
                self.refuse_for(Some(StartObstacle::NoQuorum));
                self.cite(&[Rule::NoQuorum, Rule::WaitsForAll], &Topic::Cluster);
            }
            None => self.warn("quorum unknown"),
        }
        self.require_dc();
        if options.and_then(|options| options.maintenance_mode) == Some(true) {
            self.refuse_for(Some(StartObstacle::MaintenanceMode));
            self.cite(&[Rule::MaintenanceMode], &Topic::Cluster);
        }
        if options.and_then(|options| options.stop_all_resources) == Some(true) {
            self.refuse_for(Some(StartObstacle::StopAll));
            self.cite(&[Rule::StopAllResources], &Topic::Cluster);
        }
        if options.and_then(|options| options.fencing_enabled) == Some(false) {
            self.warn("fencing disabled: after a failed stop, a service may run twice");
            self.cite(&[Rule::FencingDisabled, Rule::TwoWithoutFencing], &Topic::Cluster);
        }
        for node in situation.unclean() {
            let fix = format!("fence {node}, or check why its fencing does not finish");
            self.remark(
                RemarkLevel::Warn,
                format!("{node} is UNCLEAN: recovery waits for its fencing"),
                Fix::advice(fix),
            );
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
    pub(super) fn require_dc(&mut self) {
        if matches!(self.situation.status().map(|status| &status.dc), Some(Dc::None)) {
            self.refuse("no DC elected: the cluster accepts no changes", Fix::advice("wait for the election"));
        }
    }

    /// The facts that a step relies on: all facts of the plan, except those that earlier steps change.
    pub(super) fn relied_on(&self) -> Vec<FactKey> {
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
    pub(super) fn change(&mut self, description: impl Into<String>, change: ConfigChange, effect: Vec<Expect>) {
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
    pub(super) fn wait(
        &mut self,
        description: impl Into<String>,
        until: Vec<Expect>,
        cancel_leaves: impl Into<String>,
    ) {
        if let Some(step) = self.steps.last_mut() {
            let (description, cancel_leaves) = (description.into(), cancel_leaves.into());
            step.wait = Some(Wait { description, until, at_least: Duration::ZERO, at_most: WAIT, cancel_leaves });
        }
    }

    /// The preview of all changes so far.
    pub(super) fn preview_request(&self) -> PreviewRequest {
        let mut items = self.on_copy.clone();
        items.push(PreviewStep::Plan(Vec::new()));
        PreviewRequest::Copy(items)
    }

    /// The finished plan, or all reasons to refuse it.
    pub(super) fn finish(mut self, undo: Undo) -> Result<ActionPlan, Refusal> {
        for why in core::mem::take(&mut self.skipped) {
            if self.steps.is_empty() { self.refuse_needless(&why) } else { self.note(why) }
        }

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
                format!(
                    "no connected node except {} has a current Pacemaker status",
                    crate::situation::operands::list(&excluded)
                )
            };
            let members = self.situation.status().into_iter().flat_map(|status| &status.members);
            let mut running = members.filter(|member| member.state().is_up()).map(|member| &member.name).peekable();
            if !excluded.is_empty() && running.peek().is_some() && running.all(|node| excluded.contains(&node)) {
                let message = format!(
                    "this needs a node other than {}, and none is up",
                    crate::situation::operands::list(&excluded)
                );
                self.refuse(message, Fix::advice("start another node first"));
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
        let raised = remarks.iter().filter(|remark| remark.raises_danger()).count();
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
            forecast: None,
        })
    }
}

/// The node of an action on DRBD alone, where no Pacemaker runs.
pub(super) fn drbd_node<'i>(intent: &'i Intent, situation: Situation<'_>) -> Option<&'i NodeName> {
    let (Intent::Drbd { node, .. } | Intent::Resolve { keep: node, .. }) = intent else { return None };
    situation.cluster.is_without_pacemaker().then_some(node)
}

/// The refusal of a node that does not exist, with the existing ones.
pub(super) fn no_such_node(situation: Situation<'_>, node: &NodeName) -> (RemarkMessage, String) {
    let nodes = crate::situation::operands::list(&situation.nodes());
    (RemarkMessage::unknown_name(situation.no_such_node(node)), format!("choose one of: {nodes}"))
}
