//! The service that the overview is about: where it runs, which node takes over, and how long that last took.

use super::command::Command;
use super::{App, Pane, Subject};
use crate::action::{Downtime, OutagePhase};
use crate::model::claim::Verdict;
use crate::model::claim::{ClaimCondition, ClaimEvidence, ClaimStanding, ClaimWord};
use crate::model::tools::chain::VolumeChain;
use crate::model::{Failovers, Item, Role, Takeover};

/// With more services than this, the headline counts the resources.
const FEW_SERVICES: usize = 3;

impl App {
    /// Selects the first service as soon as the status has arrived, unless a key comes first.
    #[must_use]
    pub fn on_service(mut self) -> Self {
        self.awaits_service = true;
        self.select_awaited_service();
        self
    }

    pub(super) fn select_awaited_service(&mut self) {
        if self.cluster().state().status.is_none() || !core::mem::take(&mut self.awaits_service) {
            return;
        }

        let rows = self.rows(Pane::Resources);
        if let Some(row) = rows.iter().find(|row| self.service_of(&row.subject).is_some()) {
            self.screen.focus = Pane::Resources;
            self.select(Pane::Resources, Some(row));
        }
    }

    fn service_of(&self, subject: &Subject) -> Option<&Item> {
        self.resource_of(subject).map(|(root, _)| root).filter(|root| root.has_clients())
    }

    /// The service of the selected row. For a node that is online, one that runs there, or else the first one.
    pub fn shown_service(&self) -> Option<&Item> {
        match self.selected()? {
            Subject::Node(node) if self.is_online(&node) => {
                self.services().min_by_key(|service| service.only_node() != Some(&node))
            }
            subject => self.service_of(&subject),
        }
    }

    /// The headline of a healthy cluster about its first service, the longest form first. Empty if the usual headline has more to say.
    pub fn service_headlines(&self) -> Vec<String> {
        let cluster = self.cluster();
        let failovers = &cluster.readiness().failovers;
        let Some(service) = self.services().next().filter(|_| self.services().nth(FEW_SERVICES).is_none()) else {
            return Vec::new();
        };
        // These headlines say themselves that the check is pending, or what the takeover of their service leaves open.
        let next = if let Some(Takeover::On(next)) = failovers.of_service(service) { Some(next) } else { None };
        let of_devices = cluster.fencing_limit_of_all();
        let is_said = |limit: &ClaimEvidence| {
            let is_of_devices = of_devices.as_ref().is_some_and(|all| all.text == limit.text);
            let condition = if is_of_devices { ClaimCondition::Fencing } else { limit.condition };
            let is_same = |own: &ClaimEvidence| {
                own.text == limit.text || (own.condition == condition && own.standing == limit.standing)
            };
            let is_named = next.is_some_and(|next| next.claim.limits().any(is_same));
            is_named || (*failovers == Failovers::Pending && limit.standing == ClaimStanding::NotChecked)
        };
        let has_caveat = !cluster.health().limits().all(is_said);
        if has_caveat || cluster.state().longest_unequal().is_some() || cluster.verdict() != Verdict::Healthy {
            return Vec::new();
        }

        let id = service.id();
        if let Some(part) = service.primitives().find(|part| part.role.is_moving()) {
            return vec![format!("{} {}", part.id, part.role)];
        }
        if let Some(part) = service.primitives().find(|part| part.on.is_empty()) {
            let stopped = if service.primitives().all(|part| part.on.is_empty()) { id } else { &part.id };
            return match service {
                _ if cluster.is_stopped_temporarily(&part.id) => vec![format!("{stopped} is stopped temporarily")],
                _ if part.target == Some(Role::Stopped) => vec![format!("{stopped} is stopped on purpose")],
                Item::Group(_) | Item::Primitive(_) => vec![format!("{stopped} is not running")],
                Item::Clone(_) | Item::Bundle(_) => Vec::new(),
            };
        }
        match (service.only_node(), failovers.of_service(service)) {
            (Some(node), Some(Takeover::On(next))) => vec![
                format!("{id} runs on {node}; {}", next.statement(ClaimWord::CanTakeOver(&next.names()))),
                format!("{id} on {node}, {}", next.statement(ClaimWord::Spares(&next.names()))),
            ],
            (Some(node), None) if *failovers == Failovers::Pending => {
                vec![
                    format!("{id} runs on {node}; checking which node can take over"),
                    format!("{id} on {node}, checking the spare"),
                ]
            }
            _ => Vec::new(),
        }
    }

    /// What a key acts on in place of a service: promote on the clone of its volume, standby and fence on its node.
    pub(super) fn carrier_of(&self, subject: &Subject, command: Command) -> Option<Subject> {
        let service = self.service_of(subject)?;
        match command {
            Command::Promote if !service.is_promotable() => self.resource_row(&self.volumes_of(service).next()?.clone),
            Command::Standby | Command::Fence => service.only_node().cloned().map(Subject::Node),
            _ => None,
        }
    }

    /// The DRBD resources whose devices a service uses.
    pub(super) fn volumes_of<'a>(&'a self, service: &'a Item) -> impl Iterator<Item = &'a VolumeChain> {
        let volumes = self.cluster().readiness().inspection.chains.volumes.iter();
        volumes.filter(|volume| volume.holders.iter().any(|holder| holder.service == *service.id()))
    }

    /// The downtime of a service at the last loss of its node. A move or a crash is no measure of that.
    pub(super) fn last_failover_of(&self, service: &Item) -> Option<Downtime> {
        let is_loss = |(word, _): &(String, u64)| word == OutagePhase::Lost.word();
        let mut measured = self.ledger().outages_of(service.id()).filter(|entry| entry.record.has_figure());
        measured.find(|entry| entry.record.kind.is_empty() && entry.record.phases.iter().any(is_loss))?.own_length()
    }
}
