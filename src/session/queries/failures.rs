//! Reads what the status omits about failures and fencings. A cluster without any gets no command.

use core::time::Duration;
use std::collections::BTreeMap;

use super::cib::TIMEOUT;
use super::{CheckScope, ModelChange, NodeQuery};
use crate::forecast::whatif;
use crate::model::equipment::{Asset, AssetKind};
use crate::model::pacemaker::failure_details::{FailureKey, UnitJournal};
use crate::model::{Cluster, Failure, NodeName, PacemakerStatus};
use crate::observe::{journal_argv, read_agent_output, read_journal, read_recorded_operations};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::{RunId, Stamp};

/// The least time between two readings for one resource, which can fail many times a second.
const PAUSE: Duration = Duration::from_secs(5);

/// The journals of further failures are not read, so that the other queries keep their channels.
const MOST_JOURNALS: usize = 8;

#[derive(Debug, Default)]
pub(super) struct FailureQuery {
    journals: BTreeMap<FailureKey, JournalRequest>,
    /// What the operations were last read for.
    gaps: StatusGaps,
    operations_run: Option<RunId>,
}

#[derive(Debug)]
struct JournalRequest {
    failure: Failure,
    is_of_unit: bool,
    at: Stamp,
    run: Option<RunId>,
}

/// What only the operations in the CIB explain.
#[derive(Debug, Default, PartialEq, Eq)]
struct StatusGaps {
    probes: Vec<Failure>,
    /// The offline nodes that were fenced before this session, and may have been back since.
    fenced: Vec<NodeName>,
}

impl NodeQuery for FailureQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let status = context.cluster.state().status.clone();
        if let Some(status) = status.filter(|_| context.check_scope != CheckScope::Nothing) {
            self.ask_for_operations(&status, context);
            self.ask_for_journals(&status, context);
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let details = &mut context.cluster.failure_details;
        if self.operations_run.take_if(|own| *own == run).is_some() {
            details.operations = read_recorded_operations(&ended.stdout).unwrap_or_default();
            return ModelChange::Changed;
        }

        let own = self.journals.iter_mut().find(|(_, request)| request.run == Some(run));
        let Some((key, request)) = own else { return ModelChange::None };
        request.run = None;
        let journal = if !request.is_of_unit {
            read_agent_output(&ended.stdout, &request.failure)
        } else if ended.exit.success() {
            Some(read_journal(&ended.stdout))
        } else {
            Some(UnitJournal::Unread(ended.error_message().into()))
        };
        details.journals.extend(journal.map(|journal| (key.clone(), journal)));
        ModelChange::Changed
    }

    fn is_checking(&self) -> bool {
        self.operations_run.is_some() || self.journals.values().any(|request| request.run.is_some())
    }
}

impl FailureQuery {
    fn ask_for_operations(&mut self, status: &PacemakerStatus, context: &mut SessionContext) {
        // A user who may not read the CIB is not refused once more.
        if self.operations_run.is_some() || context.cluster.whole_cib().is_none() {
            return;
        }
        let gaps = StatusGaps::of(status, &context.cluster);
        if gaps != self.gaps && gaps != StatusGaps::default() {
            let Some((node, _)) = whatif::command_node(context.situation()) else { return };
            self.operations_run = Some(context.run_query(node, NodeJob::WholeCib, TIMEOUT));
        }
        self.gaps = gaps;
    }

    fn ask_for_journals(&mut self, status: &PacemakerStatus, context: &mut SessionContext) {
        if context.cluster.is_recorded() {
            return;
        }
        self.journals.retain(|_, request| {
            request.run.is_some() || status.failures.contains(&request.failure) || context.now.since(request.at) < PAUSE
        });
        context.cluster.failure_details.journals.retain(|key, _| self.journals.contains_key(key));

        for failure in &status.failures {
            if self.journals.len() < MOST_JOURNALS
                && !self.journals.contains_key(&failure.key())
                && let unit = unit_of(failure, status)
                && let Some(command) = journal_argv(unit.as_ref().map(|unit| unit.name.as_str()), failure)
                && let Some(node) = context.situation().key_of(&failure.node)
            {
                let run = Some(context.run_query(node, NodeJob::Ask(command), TIMEOUT));
                let request =
                    JournalRequest { failure: failure.clone(), is_of_unit: unit.is_some(), at: context.now, run };
                self.journals.insert(failure.key(), request);
            }
        }
    }
}

impl StatusGaps {
    fn of(status: &PacemakerStatus, cluster: &Cluster) -> Self {
        let gone = status.members.iter().filter(|member| member.state().is_gone());
        let fencings = gone.filter_map(|member| cluster.standing_fencing(&member.name));
        let earlier = fencings.filter(|event| cluster.time_of_fencing(event) < cluster.first_status());
        Self { probes: status.failed_probes.clone(), fenced: earlier.map(|event| event.target.clone()).collect() }
    }
}

fn unit_of(failure: &Failure, status: &PacemakerStatus) -> Option<Asset> {
    let part = status.primitives().find(|part| failure.is_of(&part.id))?;
    Asset::of_agent(&part.agent).filter(|agent| agent.kind == AssetKind::Unit)
}
