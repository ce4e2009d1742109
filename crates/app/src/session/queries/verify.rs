//! Asks Pacemaker's own checker about the configuration, once for each epoch.

use super::cib::{CibRequest, TIMEOUT};
use super::{CheckScope, ModelChange, NodeQuery};
use crate::forecast::whatif;
use crate::observe::{is_denied, read_verify_errors};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::{Argv, RunId};

#[derive(Debug, Default)]
pub(super) struct VerifyQuery {
    last: Option<CibRequest>,
    run: Option<RunId>,
    /// It is not asked again then, because each attempt adds a line to a log of the node.
    is_denied: bool,
}

impl NodeQuery for VerifyQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        // It runs the scheduler, so it belongs to the check that does, and waits for an idle cluster like that.
        let is_wanted = context.check_scope == CheckScope::Failover && !self.is_denied && self.run.is_none();
        if is_wanted
            && self.last.is_none_or(|last| last.is_outdated(context) && !context.defers_checks())
            && context.cluster.whole_cib().is_some()
            && context.situation().is_cluster_idle()
            && let Some(((node, _), version)) = whatif::command_node(context.situation()).zip(context.cib())
        {
            self.last = Some(CibRequest { at: context.now, version });
            self.run = Some(context.run_query(node, NodeJob::Ask(Argv::new("crm_verify").args(["-L", "-V"])), TIMEOUT));
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        if self.run.take_if(|own| *own == run).is_none() {
            return ModelChange::None;
        }
        self.is_denied = is_denied(&ended.stderr);
        // With this code it has judged the configuration. Any other error is about the tool.
        let is_verdict = ended.exit == crate::wire::Exit::Code(78);
        let errors = if is_verdict { read_verify_errors(&ended.stderr) } else { Vec::new() };
        let old = core::mem::replace(&mut context.cluster.readiness_mut().verify_errors, errors);
        ModelChange::when(old != context.cluster.readiness().verify_errors)
    }

    fn is_checking(&self) -> bool {
        self.run.is_some()
    }
}
