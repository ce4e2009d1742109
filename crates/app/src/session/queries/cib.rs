//! Reads the configuration for all who want it, once for each epoch, and stores it in the model.
//!
//! The default rules of sudo allow only some sections. They are read for a page when the whole CIB is refused.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use super::{CheckScope, ModelChange, NodeQuery, ShownAnswer};
use crate::forecast::whatif;
use crate::model::tools::cib::CibFailure;
use crate::model::tools::cib::CibReading;
use crate::model::tools::pacemaker::agents::AgentQuestion;
use crate::model::{CibVersion, FailCount, QueryAnswer};
use crate::observe::{
    configuration_of, is_denied, read_cib, read_cib_sections, read_fail_counts, read_permission_hint,
};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::{Effect, NodeJob};
use crate::session::runs::CommandResult;
use crate::wire::{Argv, RunId, Stamp};

/// The timeout of `cibadmin`.
pub(super) const TIMEOUT: Duration = Duration::from_secs(10);

/// The shortest time between two readings for which nobody waits.
const MIN_INTERVAL: Duration = Duration::from_secs(5);

/// The longest time before a failed reading is repeated.
const RETRY_INTERVAL: Duration = Duration::from_mins(1);

/// The sections that the default rules of sudo allow.
const OPEN_SECTIONS: [&str; 3] = ["crm_config", "nodes", "constraints"];

#[derive(Debug, Default)]
pub(super) struct CibQuery {
    last: Option<CibRequest>,
    whole_run: Option<RunId>,
    /// How many readings in a row have failed. The pause before the next one doubles with each.
    failures: u32,
    /// The last refusal. The checks do not ask again after one, because each attempt adds a line to a log of the node.
    refusal: Option<CibRefusal>,
    section_runs: Vec<RunId>,
    sections: BTreeMap<RunId, Vec<u8>>,
}

/// When the configuration was asked for, and its version at that time.
#[derive(Debug, Clone, Copy)]
pub(super) struct CibRequest {
    pub(super) at: Stamp,
    pub(super) version: CibVersion,
}

#[derive(Debug)]
struct CibRefusal {
    at: Stamp,
    why: CibFailure,
    /// The version at which the open sections were asked for since.
    sections_at: Option<CibVersion>,
}

/// Who needs the configuration, from the most patient to the least.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum CibDemand {
    Nobody,
    Checks,
    /// The fencing board, or the details of a resource.
    Page,
    /// A caller of [`SessionContext::want_cib`].
    Waiting,
}

impl CibDemand {
    fn of(context: &SessionContext) -> Self {
        match context.wanted.shown {
            _ if context.wanted.cib => Self::Waiting,
            ShownAnswer::Fencing | ShownAnswer::Resource => Self::Page,
            _ if context.check_scope == CheckScope::Nothing => Self::Nobody,
            _ => Self::Checks,
        }
    }
}

impl CibRequest {
    /// Whether to repeat it, if it succeeded.
    pub(super) fn is_outdated(self, context: &SessionContext) -> bool {
        context.now.since(self.at) >= MIN_INTERVAL && !is_present_epoch(self.version, context)
    }

    /// Whether to repeat it, if it failed.
    pub(super) fn may_retry(self, context: &SessionContext) -> bool {
        context.now.since(self.at) >= RETRY_INTERVAL
    }
}

fn is_present_epoch(version: CibVersion, context: &SessionContext) -> bool {
    context.cib().is_none_or(|present| present.epochs() == version.epochs())
}

impl CibQuery {
    fn is_running(&self) -> bool {
        self.whole_run.is_some() || !self.section_runs.is_empty()
    }

    /// Whether the stored reading is of the present epoch. The node that answered can be ahead of the status that hatui has.
    fn is_current(&self, context: &SessionContext) -> bool {
        let mut versions = self.last.map(|last| last.version).into_iter().chain(stored_version(context));
        !self.is_running() && versions.any(|version| is_present_epoch(version, context))
    }

    fn is_whole_due(&self, demand: CibDemand, context: &SessionContext) -> bool {
        if let Some(refusal) = &self.refusal {
            return demand >= CibDemand::Page && context.now.since(refusal.at) >= RETRY_INTERVAL;
        }
        let Some(last) = self.last else { return true };
        let Some(document) = context.cluster.whole_cib() else {
            // The node may have been asked just as its Pacemaker stopped.
            let is_awaited = demand == CibDemand::Waiting || context.wanted.is_failover_awaited;
            let factor = if is_awaited { 1 } else { 2_u32.saturating_pow(self.failures.saturating_sub(1)) };
            return context.now.since(last.at) >= (MIN_INTERVAL * factor).min(RETRY_INTERVAL);
        };
        if demand == CibDemand::Waiting {
            // The node that answered can also have been behind.
            let as_answered = CibRequest { version: document.version().unwrap_or(last.version), ..last };
            return !self.is_current(context) || as_answered.is_outdated(context);
        }
        let can_wait = demand == CibDemand::Checks && !context.wanted.is_failover_awaited && context.defers_checks();
        !self.is_current(context) && last.is_outdated(context) && !can_wait
    }

    fn are_sections_due(&self, demand: CibDemand, context: &SessionContext) -> bool {
        let Some(refusal) = &self.refusal else { return false };
        demand == CibDemand::Waiting && !refusal.sections_at.is_some_and(|version| is_present_epoch(version, context))
    }

    fn start(&mut self, job: NodeJob, context: &mut SessionContext) -> Option<RunId> {
        let (node, _) = whatif::command_node(context.situation())?;
        self.last = Some(CibRequest { at: context.now, version: context.cib()? });
        Some(context.run_query(node, job, TIMEOUT))
    }

    fn start_due(&mut self, demand: CibDemand, context: &mut SessionContext) {
        if self.is_whole_due(demand, context) {
            self.whole_run = self.start(NodeJob::WholeCib, context);
        } else if self.are_sections_due(demand, context) {
            for section in OPEN_SECTIONS {
                let run = self.start(NodeJob::Ask(Argv::new("cibadmin").args(["-Q", "-o", section])), context);
                self.section_runs.extend(run);
            }
        }
    }

    fn on_whole_ended(&mut self, ended: &CommandResult, context: &mut SessionContext) {
        self.refusal = None;
        if ended.exit.success() {
            let reading = match read_cib(&ended.stdout) {
                Ok(document) => CibReading::Whole(Arc::new(document.read_at(context.now))),
                Err(error) => CibReading::Failed(CibFailure::new(error.to_string(), "")),
            };
            store(reading, read_fail_counts(&ended.stdout), context);
            return;
        }
        let why = CibFailure::new(ended.error_message(), read_permission_hint(&ended.stderr));
        if is_denied(&ended.stderr) {
            self.refusal = Some(CibRefusal { at: context.now, why: why.clone(), sections_at: None });
            if matches!(context.cluster.cib(), CibReading::Partial { .. }) {
                return;
            }
        }
        store(CibReading::Failed(why), Vec::new(), context);
    }

    fn on_section_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) {
        self.section_runs.retain(|other| *other != run);
        if ended.exit.success() {
            self.sections.insert(run, ended.stdout.clone());
        }
        if self.section_runs.is_empty()
            && let Some(refusal) = &mut self.refusal
        {
            refusal.sections_at = self.last.map(|last| last.version);
            let document = read_cib_sections(core::mem::take(&mut self.sections).values()).read_at(context.now);
            let denied = document.missing_sections();
            store(
                CibReading::Partial { document: Arc::new(document), denied, why: refusal.why.clone() },
                Vec::new(),
                context,
            );
        }
    }
}

impl NodeQuery for CibQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let demand = CibDemand::of(context);
        let mut change = ModelChange::None;
        if demand > CibDemand::Nobody && !self.is_running() {
            self.start_due(demand, context);
        } else if !self.is_running() && !self.is_current(context) && context.cluster.whole_cib().is_some() {
            // Findings must not come from a configuration that nobody keeps current.
            self.last = None;
            store(CibReading::Unread, Vec::new(), context);
            change = ModelChange::Changed;
        }
        if demand >= CibDemand::Page {
            await_agents(context);
        }
        context.cluster.observe_answer(QueryAnswer::CibIsCurrent(self.is_current(context)));
        context.wanted.cib &= context.cluster.current_cib().is_none();
        change
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if self.whole_run.take_if(|own| *own == run).is_some() {
            self.on_whole_ended(ended, context);
            self.failures = if context.cluster.whole_cib().is_some() { 0 } else { self.failures.saturating_add(1) };
        } else if self.section_runs.contains(&run) {
            self.on_section_ended(run, ended, context);
        } else {
            return ModelChange::None;
        }
        ModelChange::Changed
    }

    fn is_checking(&self) -> bool {
        self.is_running()
    }
}

fn stored_version(context: &SessionContext) -> Option<CibVersion> {
    context.cluster.whole_cib()?.version()
}

/// Passes a reading, and what is derived from it, to the model.
fn store(reading: CibReading, fail_counts: Vec<FailCount>, context: &mut SessionContext) {
    let configuration = reading.whole().and_then(Result::ok).map(|document| Arc::new(configuration_of(document)));
    context.cluster.observe_answer(QueryAnswer::Cib { reading, configuration, fail_counts });
}

fn await_agents(context: &mut SessionContext) {
    for agent in context.cluster.cib_store().awaited_agents.clone() {
        context.want_agent(AgentQuestion::Metadata(agent));
    }
}

impl Session {
    /// Reads the configuration, unless that of the present epoch is known.
    pub fn read_cib(&mut self) -> Vec<Effect> {
        self.context.want_cib();
        self.take_effects()
    }
}
