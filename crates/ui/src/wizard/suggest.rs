//! Fills in the unanswered fields from the reports of the machines.

use core::net::IpAddr;

use ipnet::IpNet;

use super::fields::Field;
use super::{Wizard, WizardPage};
use crate::app::form::ChoiceRisk;
use crate::provision::Medium;
use crate::provision::spec::ServiceKind;

impl Wizard {
    /// Proposes values that fit the reports and the other answers.
    pub(super) fn suggest(&mut self) {
        if self.is_completing() {
            return;
        }
        let proposes_service = self.is_unanswered(WizardPage::Service, Field::ServiceAddress);
        if proposes_service {
            // The nodes get their addresses first.
            Field::ServiceAddress.set(&mut self.draft, "");
        }
        if self.draft.machines.is_some() {
            self.suggest_listed(WizardPage::Machines, Field::Pool);
            self.suggest_listed(WizardPage::Network, Field::Network);
            self.suggest_medium();
            self.suggest_node_addresses();
        } else {
            self.take_server_names();
            self.suggest_links();
            self.suggest_fence_way();
        }
        if proposes_service && let Some(address) = self.free_addresses(Field::ServiceAddress).first() {
            Field::ServiceAddress.set(&mut self.draft, address);
        }
        if self.is_unanswered(WizardPage::Service, Field::Service) && !self.typed.contains(&Field::Units) {
            let mut machines = (0..self.draft.nodes.len()).filter_map(|index| self.machine(index));
            let is_possible = !Field::ServiceAddress.get(&self.draft).is_empty() && machines.all(ServiceKind::runs_on);
            Field::Service.set(&mut self.draft, if is_possible { ServiceKind::Web.word() } else { "" });
        }
        // The network stands in its field, so that the next Enter confirms it.
        let kind = ServiceKind::named(&Field::Service.get(&self.draft));
        if kind.is_some_and(ServiceKind::restricts_clients) && self.is_unanswered(WizardPage::Service, Field::Clients) {
            let network =
                Field::ServiceAddress.get(&self.draft).parse::<IpNet>().ok().map(|net| net.trunc().to_string());
            Field::Clients.set(&mut self.draft, &network.unwrap_or_default());
        }
    }

    /// Whether a field of a page is unanswered, so that a proposal may replace its value.
    fn is_unanswered(&self, page: WizardPage, field: Field) -> bool {
        !self.answered.contains(&page) && !self.typed.contains(&field)
    }

    fn is_listed(&self, field: Field) -> bool {
        let value = field.get(&self.draft);
        self.choices(field).iter().any(|choice| choice.value == value)
    }

    /// Replaces a default that the host does not have.
    fn suggest_listed(&mut self, page: WizardPage, field: Field) {
        let is_default = field.get(&self.draft) == "default";
        if !is_default || !self.is_unanswered(page, field) || self.is_listed(field) {
            return;
        }
        // virt-install also makes a pool of the folder of each ISO.
        let usual = self.found.as_ref().and_then(|found| found.facts.host(0)?.usual_pool.clone());
        let mut choices = self.choices(field);
        choices.retain(|choice| choice.risk == ChoiceRisk::Harmless);
        let of_images = choices.iter().find(|choice| field == Field::Pool && Some(&choice.value) == usual.as_ref());
        if let Some(choice) = of_images.or(choices.first()) {
            field.set(&mut self.draft, &choice.value);
        }
    }

    fn suggest_medium(&mut self) {
        if self.is_listed(Field::System) {
            return;
        }
        let value = Field::System.get(&self.draft);
        let media = &self.survey.media;
        // After a change of the pool, the same image goes by its path instead of its name, or the reverse.
        let same = media.iter().find(|medium| medium.name == value || medium.path == value);
        let known = media.iter().find(|medium| Medium::named(&medium.name).title().is_some());
        let is_open = self.is_unanswered(WizardPage::Machines, Field::System);
        let proposal = same.filter(|_| is_open || self.typed.contains(&Field::Pool)).or(known.filter(|_| is_open));
        if let Some(choice) = proposal.map(|medium| self.medium_choice(medium)) {
            Field::System.set(&mut self.draft, &choice.value);
        }
    }

    /// Moves new machines to free addresses of their network.
    fn suggest_node_addresses(&mut self) {
        for index in 0..self.draft.nodes.len() {
            let field = Field::NodeAddress(index);
            let host = self.found.as_ref().and_then(|found| found.facts.host(0));
            // A machine from an earlier run uses its address itself.
            let exists = host.is_some_and(|host| host.domains.contains_key(&self.draft.nodes[index].name));
            let is_stranded = self.typed.contains(&Field::Network)
                && !self.typed.contains(&field)
                && self.network().zip(self.node_address(index)).is_some_and(|(network, own)| !network.contains(&own));
            // While one address is typed, the others stay.
            let is_open = self.is_unanswered(WizardPage::Network, field) && !self.form.is_typing();
            if !exists
                && (is_open || is_stranded)
                && let Some(address) = self.free_addresses(field).first()
            {
                field.set(&mut self.draft, address);
            }
        }
    }

    fn take_server_names(&mut self) {
        for index in 0..self.draft.nodes.len() {
            if let Some(name) = self.machine(index).map(|machine| machine.name.clone()).filter(|name| !name.is_empty())
            {
                self.draft.nodes[index].name = name;
            }
        }
    }

    fn suggest_links(&mut self) {
        let is_open = (self.draft.nodes.iter().enumerate())
            .all(|(index, node)| node.link.is_none() && self.is_unanswered(WizardPage::Network, Field::Link(index)));
        if is_open && let Some(links) = self.second_network() {
            for (node, link) in self.draft.nodes.iter_mut().zip(links) {
                node.link = Some(link.to_string());
            }
        }
    }

    /// The addresses of all servers in a network that is not that of the first link.
    fn second_network(&self) -> Option<Vec<IpAddr>> {
        let first_link = self.node_address(0)?;
        let mut others = self.machine(0)?.addresses.iter().map(|own| own.net).filter(|net| !net.contains(&first_link));
        others.find_map(|network| {
            let mut links = Vec::new();
            for index in 0..self.draft.nodes.len() {
                let mut addresses = self.machine(index)?.addresses.iter().map(|own| own.net.addr());
                // Bridges for virtual machines and containers have the same address on each host.
                links.push(addresses.find(|own| network.contains(own) && !links.contains(own))?);
            }
            Some(links)
        })
    }
}
