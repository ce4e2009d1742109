//! Lets a node ping the fence device with which it has failed.

use core::time::Duration;
use std::collections::BTreeMap;

use super::cib::TIMEOUT;
use super::{CheckScope, ModelChange, NodeQuery};
use crate::model::QueryAnswer;
use crate::model::cluster::fencing::pings::{DevicePing, PingResult};
use crate::observe::{ping_argv, read_ping};
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::wire::{RunId, Stamp};

/// Pacemaker retries every few seconds. A fencing that fails this much later gets a ping of its own.
const PAUSE: Duration = Duration::from_mins(2);

#[derive(Debug, Default)]
pub(super) struct PingQuery {
    requests: BTreeMap<DevicePing, PingRequest>,
}

#[derive(Debug)]
struct PingRequest {
    at: Stamp,
    run: Option<RunId>,
    result: Option<PingResult>,
}

impl NodeQuery for PingQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let cluster = &context.cluster;
        if context.check_scope == CheckScope::Nothing || cluster.is_recorded() {
            return ModelChange::None;
        }
        let wanted = cluster.wanted_pings();
        let failures = cluster.state().nodes.iter().filter_map(|row| cluster.standing_fence_failure(&row.name));
        let last_failure = failures.filter_map(|event| cluster.time_of_fencing(event)).max();
        let before = self.requests.len();
        self.requests.retain(|ping, request| wanted.contains(ping) && last_failure < Some(request.at + PAUSE));
        let change = if self.requests.len() < before { self.publish(context) } else { ModelChange::None };
        for ping in wanted {
            if !self.requests.contains_key(&ping)
                && let Some(node) = context.situation().key_of(&ping.from)
            {
                let run = Some(context.run_query(node, NodeJob::Ask(ping_argv(&ping.host)), TIMEOUT));
                // A clock that is ahead must not make each ping look older than the failure.
                let at = context.now.max(last_failure.unwrap_or_default());
                self.requests.insert(ping, PingRequest { at, run, result: None });
            }
        }
        change
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, context: &mut SessionContext) -> ModelChange {
        let own = self.requests.iter_mut().find(|(_, request)| request.run == Some(run));
        let Some((ping, request)) = own else { return ModelChange::None };
        request.run = None;
        request.result = read_ping(&ended.stdout).map(|has_answered| PingResult {
            ping: ping.clone(),
            at: context.now,
            has_answered,
        });
        self.publish(context)
    }

    fn is_checking(&self) -> bool {
        self.requests.values().any(|request| request.run.is_some())
    }
}

impl PingQuery {
    fn publish(&self, context: &mut SessionContext) -> ModelChange {
        let results = self.requests.values().filter_map(|request| request.result.clone());
        context.cluster.observe_answer(QueryAnswer::Pings(results.collect()));
        ModelChange::Changed
    }
}
