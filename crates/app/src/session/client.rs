//! The client of a session. There is none unless the command line, a drill or a rolling run has asked for it, or the cluster is
//! simulated.

use core::time::Duration;

use super::effect::Effect;
use crate::model::units::joined;
use crate::model::{Item, Primitive, ResourceId};
use crate::sequence::drill::client::{ClientChoice, ClientTarget, ServiceClient};
use crate::sequence::drill::records::record_file;
use crate::sequence::drill::requests::RequestLog;
use crate::sequence::drill::{service_item, serving_node};
use crate::sequence::rolling::run::Patching;
use crate::session::Session;
use crate::situation::Situation;
use crate::wire::Argv;

const REMOVAL_TIMEOUT: Duration = Duration::from_secs(20);

/// The client that the command line asks for.
#[derive(Debug, Clone)]
pub struct WantedClient {
    /// `None`: the first one with an address.
    pub service: Option<ResourceId>,
    /// What it asks.
    pub choice: ClientChoice,
    /// Whether it also writes records to the file system of the service.
    pub writes: bool,
}

#[derive(Debug, Default)]
pub(crate) struct ClientSlot {
    /// It waits for the status and the configuration.
    wanted: Option<WantedClient>,
    pub(crate) running: Option<ServiceClient>,
    /// That of a rolling run, while it sends nothing.
    resting: Option<ServiceClient>,
    /// Whether the running one is that of a rolling run. Any other one never rests.
    is_of_run: bool,
    /// Whether its writer may run. In a drill, nothing is written before the confirmation.
    pub(crate) may_write: bool,
    /// Whether a drill is only previewed, so that it sends no request.
    pub(super) is_dry_run: bool,
}

impl Session {
    pub fn want_client(&mut self, wanted: WantedClient) {
        self.client.may_write = self.is_simulated() && self.drill.is_none();
        self.client.wanted = Some(wanted);
    }

    /// The name of the service that a resource is a part of: that of its group, or else its own.
    pub(crate) fn service_name<'a>(&'a self, part: &'a str) -> &'a str {
        let mut groups = self
            .live()
            .state()
            .status
            .iter()
            .flat_map(|status| &status.resources)
            .filter(|item| item.has_clients() && matches!(item, Item::Group(_)));
        let group = groups.find(|group| group.primitives().any(|member| member.id.as_str() == part));
        group.map_or(part, |group| group.id().as_str())
    }

    pub(crate) fn stop_client(&mut self) {
        (self.client.wanted, self.client.running) = (None, None);
        self.context.effects.push(Effect::StopClient);
    }

    pub fn send_no_requests(&mut self) {
        self.client.is_dry_run = true;
    }

    pub fn client(&self) -> Option<&ServiceClient> {
        self.client.running.as_ref()
    }

    /// Whether the client waits only for the configuration.
    pub fn is_client_starting(&self) -> bool {
        self.client.wanted.is_some() && self.wanted_service().is_ok()
    }

    /// `Err`: why there is no such service.
    pub fn wanted_service(&self) -> Result<&Item, String> {
        let resources = self.live().state().status.iter().flat_map(|status| &status.resources);
        let mut services = resources.filter(|item| item.has_clients());
        if let Some(id) = self.client.wanted.as_ref().and_then(|wanted| wanted.service.as_ref()) {
            let has_name = |item: &&Item| {
                item.id() == id || item.primitives().any(|part| part.id.without_instance() == id.as_str())
            };
            let names = joined(services.clone().map(Item::id), ", ");
            return services.find(has_name).ok_or_else(|| format!("no such service: {id}; the cluster has {names}"));
        }
        let single = services.filter(|item| item.only_node().is_some());
        let first = single.min_by_key(|item| (!item.primitives().any(Primitive::has_address), !item.is_promotable()));
        first.ok_or_else(|| "no service runs on exactly one node".to_owned())
    }

    /// Gives a rolling run the client that the session has, or else the one of its offer.
    pub(super) fn choose_client_of(&mut self, run: &mut Patching) {
        self.let_client_rest();
        let situation = self.situation();
        let offered = run.client.offer.choice.clone();
        let own = offered.and_then(|choice| self.client_of_run(&choice, situation));
        run.choose_client(self.client().map_or_else(|| own.as_ref().map_err(String::clone), Ok), situation.now);
        self.client.resting = own.ok();
    }

    /// The client of the service whose address it asks, and else that of the first service.
    fn client_of_run(&self, choice: &ClientChoice, situation: Situation<'_>) -> Result<ServiceClient, String> {
        let first = self.wanted_service()?;
        let resources = situation.status().into_iter().flat_map(|status| &status.resources);
        let others = resources.filter(|item| item.has_clients() && item.only_node().is_some());
        let client_of = |service| ServiceClient::new(service, choice.clone(), false, situation);
        let owner = [first].into_iter().chain(others).map(client_of).find(|client| client.asks_service_address);
        Ok(owner.unwrap_or_else(|| client_of(first)))
    }

    /// It forgets its requests, because a time without requests shows nothing about an outage.
    fn let_client_rest(&mut self) {
        // A drill that is previewed meanwhile uses it too.
        if self.drill.is_some() || !core::mem::take(&mut self.client.is_of_run) {
            return;
        }
        if let Some(mut client) = self.client.running.take() {
            (client.is_started, client.requests) = (false, RequestLog::default());
            self.client.resting = Some(client);
            self.context.effects.push(Effect::StopClient);
        }
    }

    pub(super) fn poll_client(&mut self) {
        if !self.patching().is_some_and(Patching::wants_requests) {
            self.let_client_rest();
        } else if self.client.running.is_none() {
            (self.client.running, self.client.is_of_run) = (self.client.resting.take(), true);
        }
        if self.is_client_starting() {
            self.context.want_cib();
            self.start_client();
        }
        let situation = self.context.situation();
        let Some(client) = &mut self.client.running else { return };
        // A command can write too, and the preview warns of a port.
        let is_harmless = !self.client.is_dry_run
            && !client.may_be_blocked
            && !matches!(client.target, Some(ClientTarget::Command(_)));
        let is_held = self.drill.is_some() && !self.client.may_write && !is_harmless && !self.client.is_of_run;
        if let Some(target) = client.target.clone().filter(|_| !client.is_started && !is_held) {
            client.is_started = true;
            return self.context.effects.push(Effect::StartClient(target));
        }
        if !self.client.may_write {
            return;
        }
        let key = client.writer_due(situation).and_then(|node| situation.key_of(&node));
        if let Some((key, writing)) = key.zip(client.writing.as_ref()) {
            self.context.effects.push(Effect::Write(Some((key, writing.mount.clone()))));
        }
    }

    fn start_client(&mut self) {
        let (Some(wanted), Ok(service)) = (&self.client.wanted, self.wanted_service()) else { return };
        if self.live().cib().whole().is_none() {
            return;
        }
        let client = ServiceClient::new(service, wanted.choice.clone(), wanted.writes, self.situation());
        if client.target.is_none() && wanted.choice == ClientChoice::Proposed && !self.is_simulated() {
            self.context.notify(format!(
                "no client: {} has no address, or no port that is known to be harmless; name one with --client",
                client.service
            ));
        }
        (self.client.wanted, self.client.running) = (None, Some(client));
    }

    /// Ends the writer, and removes its file where the service runs.
    pub(super) fn stop_writing(&mut self) {
        let Some(client) = self.client.running.as_mut().filter(|_| self.client.may_write) else { return };
        let Some(writing) = client.writing.as_mut().filter(|writing| writing.records.has_writer()) else { return };
        self.client.may_write = false;
        self.context.effects.push(Effect::Write(None));
        let situation = self.context.situation();
        let node =
            serving_node(situation, &client.service).or_else(|| service_item(situation, &client.service)?.only_node());
        if let Some(key) = node.and_then(|node| situation.key_of(node)) {
            let argv = Argv::new("env").args(["rm", "-f", "--", &record_file(&writing.mount)]);
            writing.removal = Some(self.context.run_change(key, argv, REMOVAL_TIMEOUT, (0, "drill")));
        }
    }
}

/// Whether the client's requests show if this resource serves: it is a part of its service, or has no clients of its own.
pub(crate) fn is_seen_by(client: &ServiceClient, part: &ResourceId, situation: Situation<'_>) -> bool {
    situation.find(part).is_some_and(|found| *found.root.id() == client.service || !found.root.has_clients())
}
