//! The IP addresses in the list of resources. Without the whole configuration they have a query of their own, which the default
//! rules of sudo allow.

use super::cib::{CibRequest, TIMEOUT};
use super::{CheckScope, ModelChange, NodeQuery};
use crate::forecast::whatif;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::tools::logs::Parameters;
use crate::model::{CibVersion, Primitive, ResourceId, Text};
use crate::observe::{parameters_of, read_parameters};
use crate::session::Session;
use crate::session::context::SessionContext;
use crate::session::effect::NodeJob;
use crate::session::runs::CommandResult;
use crate::situation::native;
use crate::wire::RunId;

#[derive(Debug, Default)]
pub(super) struct AddressQuery {
    /// The parameters of the resources that manage an address; `None`: unknown.
    parameters: Option<Parameters>,
    /// The version of the whole configuration, if they come from that.
    derived_from: Option<CibVersion>,
    last: Option<CibRequest>,
    run: Option<RunId>,
}

impl AddressQuery {
    fn is_due(&self, context: &SessionContext) -> bool {
        let is_whole_coming = context.check_scope != CheckScope::Nothing && context.cluster.cib().whole().is_none();
        match self.last {
            _ if is_whole_coming => false,
            None => true,
            Some(_) if context.defers_checks() => false,
            Some(last) if self.parameters.is_some() => last.is_outdated(context),
            Some(last) => last.may_retry(context),
        }
    }
}

impl NodeQuery for AddressQuery {
    fn poll(&mut self, context: &mut SessionContext) -> ModelChange {
        let status = context.cluster.state().status.as_deref();
        if !context.wanted.has_screen || !status.is_some_and(|status| status.primitives().any(Primitive::has_address)) {
            return ModelChange::None;
        }
        if let Some(document) = context.cluster.whole_cib() {
            if self.derived_from != document.version() {
                let primitives = document
                    .configuration()
                    .resources()
                    .filter(|resource| resource.known_agent() == Some(KnownAgent::IpAddr2));
                let parameters = Some(parameters_of(primitives));
                *self = Self { parameters, derived_from: document.version(), last: None, run: None };
            }
        } else if self.is_due(context)
            && let Some(version) = context.cib()
            && let Some((node, _)) = whatif::command_node(context.situation())
        {
            self.derived_from = None;
            self.last = Some(CibRequest { at: context.now, version });
            self.run = Some(context.run_query(node, NodeJob::Ask(native::addresses()), TIMEOUT));
        }
        ModelChange::None
    }

    fn on_run_ended(&mut self, run: RunId, ended: &CommandResult, _: &mut SessionContext) -> ModelChange {
        if self.run == Some(run) {
            self.parameters = read_parameters(&ended.stdout).ok().filter(|_| ended.exit.success());
        }
        ModelChange::None
    }
}

impl Session {
    /// The IP address that a resource manages; `None`: it has none, or it is unknown.
    pub fn address_of(&self, resource: &ResourceId) -> Option<&Text> {
        self.queries.addresses.parameters.as_ref()?.get(resource)?.iter().find(|(name, _)| *name == "ip")?.1.as_ref()
    }
}
