//! The checks of a change that run on the nodes beside its preview. They only warn, so the preview does not wait for them.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::edit::prepare::{PreparedEdit, cluster_file};
use crate::edit::validation::ValidationResult;
use crate::model::cluster::equipment::{DataCheck, Equipment, Equipments};
use crate::model::units::joined;
use crate::model::{Fix, NodeName, ResourceId, Text};
use crate::observe::{equipment_argv, read_equipment};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::situation::remark::{Remark, RemarkLevel};
use crate::wire::{Argv, NodeKey, RunId};

const TIMEOUT: Duration = Duration::from_secs(20);

/// How many checks run at a time. A file can create more resources than a node has channels.
const MOST_RUNNING: usize = 4;

#[derive(Debug, Default)]
pub(super) struct NodeChecks {
    due: VecDeque<NodeCheck>,
    running: BTreeMap<RunId, CheckSubject>,
    /// The nodes that have each complaint.
    complaints: BTreeMap<AgentComplaint, Vec<NodeName>>,
    of_cluster_file: Vec<Remark>,
    /// What the nodes have of the new units and applications.
    equipments: BTreeMap<NodeName, Result<Equipment, Text>>,
    of_equipment: Vec<Remark>,
}

#[derive(Debug)]
struct NodeCheck {
    node: NodeKey,
    command: Argv,
    subject: CheckSubject,
}

#[derive(Debug)]
enum CheckSubject {
    ClusterFile,
    Equipment(NodeName),
    Parameters { resource: ResourceId, node: NodeName },
}

#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct AgentComplaint {
    resource: ResourceId,
    level: RemarkLevel,
    reason: Text,
}

impl NodeChecks {
    pub(super) fn start(edit: &PreparedEdit, context: &mut SessionContext) -> Self {
        let mut checks = Self::default();
        let situation = context.situation();
        let Some((node, _)) = situation.command_node(&[]).filter(|_| !situation.cluster.is_recorded()) else {
            return checks;
        };
        if !edit.overwritten.is_empty() && !edit.record.is_undo() {
            checks.due.push_back(NodeCheck {
                node,
                command: cluster_file::query(),
                subject: CheckSubject::ClusterFile,
            });
        }
        let assets: BTreeSet<_> = edit.new_units.values().cloned().chain(edit.new_data.assets()).collect();
        if let Some(command) = equipment_argv(&assets).ok().filter(|_| !assets.is_empty()) {
            for (name, _) in situation.cluster.connected() {
                let subject = CheckSubject::Equipment(name.clone());
                checks.due.extend(situation.key_of(name).map(|node| NodeCheck {
                    node,
                    command: command.clone(),
                    subject,
                }));
            }
        }
        for (resource, validation) in &edit.validations {
            for name in validating_nodes(resource, context) {
                let Some(node) = situation.key_of(name) else {
                    let reason = Text::new("not connected");
                    let complaint = AgentComplaint { resource: resource.clone(), level: RemarkLevel::Note, reason };
                    checks.complaints.entry(complaint).or_default().push(name.clone());
                    continue;
                };
                let subject = CheckSubject::Parameters { resource: resource.clone(), node: name.clone() };
                checks.due.push_back(NodeCheck { node, command: validation.command(), subject });
            }
        }
        checks.start_due(context);
        checks
    }

    fn start_due(&mut self, context: &mut SessionContext) {
        while self.running.len() < MOST_RUNNING
            && let Some(NodeCheck { node, command, subject }) = self.due.pop_front()
        {
            self.running.insert(context.run_query(node, NodeJob::Ask(command), TIMEOUT), subject);
        }
    }

    pub(super) fn is_running(&self) -> bool {
        !self.running.is_empty()
    }

    /// Takes the result of a command; `false`: it was no check.
    pub(super) fn on_run_ended(
        &mut self,
        run: RunId,
        ended: &CommandResult,
        edit: &PreparedEdit,
        context: &mut SessionContext,
    ) -> bool {
        match self.running.remove(&run) {
            None => return false,
            Some(CheckSubject::ClusterFile) => {
                self.of_cluster_file = cluster_file::warnings(&edit.overwritten, &ended.stdout);
            }
            Some(CheckSubject::Equipment(node)) => {
                let report = if ended.exit.success() {
                    read_equipment(&ended.stdout)
                } else {
                    Err(ended.error_message().into())
                };
                self.equipments.insert(node, report.map(|report| report.equipment));
                self.of_equipment = self.equipment_remarks(edit);
            }
            Some(CheckSubject::Parameters { resource, node }) => {
                let result =
                    edit.validations.get(&resource).map(|validation| validation.read(&ended.stdout, &ended.stderr));
                if let Some(complaint) = result.and_then(|result| AgentComplaint::of(resource, result)) {
                    let nodes = self.complaints.entry(complaint).or_default();
                    nodes.push(node);
                    nodes.sort();
                }
            }
        }
        self.start_due(context);
        true
    }

    fn equipment_remarks(&self, edit: &PreparedEdit) -> Vec<Remark> {
        let all: Equipments<'_> = self.equipments.iter().map(|(node, report)| (node, report.as_ref())).collect();
        let umbrellas = edit.new_units.iter().filter_map(|(resource, unit)| {
            Some(all.values().flatten().find_map(|equipment| equipment.umbrella(unit))?.problem(resource))
        });
        let mut remarks: Vec<_> = umbrellas.map(|problem| Remark::of_problem(&problem)).collect();

        let data = DataCheck::of(&edit.new_data, &all);
        remarks.extend(data.local.iter().map(|local| {
            let fix = format!("keep the data in {}, or bind a folder of it to {}", local.user.volume, local.path);
            Remark::of_problem(&local.problem()).help(Fix::advice(fix))
        }));
        remarks.extend(data.unchecked.values().map(|text| Remark::new(RemarkLevel::Note, text.as_str())));
        remarks
    }

    pub(super) fn remarks(&self) -> Vec<Remark> {
        let mut remarks = [self.of_cluster_file.as_slice(), &self.of_equipment].concat();
        for (AgentComplaint { resource, level, reason }, nodes) in &self.complaints {
            let result = if *level == RemarkLevel::Note { "did not run" } else { "fails" };
            remarks.push(Remark::new(
                *level,
                format!("validate-all of {resource} {result} on {}: {reason}", joined(nodes, ", ")),
            ));
        }
        remarks.extend(self.is_running().then(|| Remark::new(RemarkLevel::Note, "checks on the nodes still running")));
        remarks
    }
}

impl AgentComplaint {
    fn of(resource: ResourceId, result: ValidationResult) -> Option<Self> {
        match result {
            ValidationResult::Valid => None,
            ValidationResult::Invalid(reason) => Some(Self { resource, level: RemarkLevel::Warn, reason }),
            ValidationResult::NotChecked(reason) => Some(Self { resource, level: RemarkLevel::Note, reason }),
        }
    }
}

/// The nodes on which a resource runs, because its data may be missing on the others. If it runs nowhere, all that are up.
fn validating_nodes<'a>(resource: &ResourceId, context: &'a SessionContext) -> Vec<&'a NodeName> {
    let Some(status) = &context.cluster.state().status else { return Vec::new() };
    let running: Vec<_> = status.primitives().filter(|part| part.id == *resource).flat_map(|part| &part.on).collect();
    if running.is_empty() {
        return status.members.iter().filter(|member| member.state().is_up()).map(|member| &member.name).collect();
    }
    running
}
