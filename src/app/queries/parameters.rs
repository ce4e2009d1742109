//! The parameters of resources: read when they are shown, and again after the configuration changed.
//!
//! Addresses are read once for each version of the configuration.

use core::time::Duration;

use super::Queries;
use crate::action::{native, whatif};
use crate::app::context::AppContext;
use crate::app::runs::CommandResult;
use crate::app::{App, NodeJob, Overlay, Subject};
use crate::model::{CibVersion, Parameters, Primitive, ResourceId, Text};
use crate::observe::{read_parameters, read_permission_hint};
use crate::wire::{Argv, RunId, Stamp};

/// The timeout of `cibadmin`.
const TIMEOUT: Duration = Duration::from_secs(10);

/// The shortest time between two queries while the configuration changes.
const MIN_INTERVAL: Duration = Duration::from_secs(5);

/// The time before a failed query is repeated.
const RETRY_INTERVAL: Duration = Duration::from_mins(1);

/// A query of the configuration and its result.
#[derive(Debug)]
pub(super) struct ConfigQuery<T = Parameters> {
    run: RunId,
    since: Stamp,
    /// The version of the CIB at that time.
    revision: CibVersion,
    /// The answer, or the error; `None`: no answer yet.
    pub(super) result: Option<Result<T, Text>>,
    pub(super) is_running: bool,
}

impl<T> ConfigQuery<T> {
    pub(super) fn is_outdated(&self, context: &AppContext) -> bool {
        context.is_reconfigured(Some(self.revision))
    }

    /// Parses the output if `run` is the command of this query. Returns whether it is.
    pub(super) fn on_run_ended(
        &mut self,
        run: RunId,
        output: &CommandResult,
        read: fn(&[u8]) -> Result<T, Text>,
    ) -> bool {
        if self.run == run {
            self.is_running = false;
            let error = || Err(Text::from(output.error_message() + read_permission_hint(&output.stderr)));
            self.result = Some(if output.exit.success() { read(&output.stdout) } else { error() });
        }
        self.run == run
    }
}

/// Queries the configuration if there is no answer yet or it changed since. The old answer stays until the new one arrives.
pub(super) fn refresh<T>(query: &mut Option<ConfigQuery<T>>, command: fn() -> Argv, context: &mut AppContext) {
    if let Some(query) = query {
        let failed = matches!(query.result, Some(Err(_)));
        let pause = if failed { RETRY_INTERVAL } else { MIN_INTERVAL };
        if context.now.since(query.since) < pause || !(failed || query.is_outdated(context)) {
            return;
        }
    }
    let (Some(revision), Some((node, _))) = (context.cib(), whatif::command_node(context.situation())) else { return };
    let run = context.run_query(node, NodeJob::Ask(command()), TIMEOUT);
    let result = query.take().and_then(|before| before.result);
    *query = Some(ConfigQuery { run, since: context.now, revision, result, is_running: true });
}

impl Queries {
    /// Reads the parameters that are shown and missing or outdated.
    pub(super) fn poll_parameters(&mut self, context: &mut AppContext) {
        if let Some(Overlay::Details { subject: Subject::Resource(_), .. }) = context.screen.overlays.last() {
            refresh(&mut self.parameters, native::resources, context);
        }
        let status = context.cluster.state().status.as_deref();
        let any_address = status.is_some_and(|status| status.primitives().any(Primitive::has_address));
        if context.screen.is_drawn && any_address {
            refresh(&mut self.addresses, native::addresses, context);
        }
    }

    /// Handles the end of a command.
    pub(super) fn on_parameters_ended(&mut self, run: RunId, ended: &CommandResult) {
        for query in self.parameters.iter_mut().chain(&mut self.addresses) {
            query.on_run_ended(run, ended, read_parameters);
        }
    }
}

impl App {
    /// The parameters of all resources, or why they are unknown; `None`: not read yet.
    pub(in crate::app) fn parameters(&self) -> Option<&Result<Parameters, Text>> {
        self.queries.parameters.as_ref()?.result.as_ref()
    }

    /// The IP address that a resource manages; `None`: it has none, or it is unknown.
    pub fn address_of(&self, resource: &ResourceId) -> Option<&Text> {
        let parameters = self.queries.addresses.as_ref()?.result.as_ref()?.as_ref().ok()?;
        parameters.get(resource)?.iter().find(|(name, _)| *name == "ip")?.1.as_ref()
    }
}
