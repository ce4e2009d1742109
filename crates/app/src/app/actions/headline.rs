//! The downtime of services, for the header.

use crate::action::intent::{Intent, Tense};
use crate::app::App;
use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::down_title::{DownState, DownTitle};
use crate::model::cluster::headline::{HeaderLine, header_line, moving_line};
use crate::model::units::list;
use crate::model::{Finding, Item, Rule, Text, Topic};
use crate::session::actions::Stage;

impl App {
    /// The line beside the verdict. If it begins with a service that does not run: with the time since then, such as
    /// `web possibly down for 23.1 s: ha-node-1 lost, must be fenced`.
    pub fn headline(&self) -> String {
        if let Some(text) = moving_line(self.cluster()) {
            return text;
        }
        let line = header_line(self.cluster(), self.shown_at());
        if self.paused.is_none()
            && let HeaderLine::Down(title) = &line
            && let Some(text) = self.with_downtime(title)
        {
            return Text::from(text).to_string();
        }
        line.text().to_string()
    }

    /// The headline with the downtime of its first service; `None`: there is none, or it is unknown.
    fn with_downtime(&self, title: &DownTitle) -> Option<String> {
        let DownTitle { services, state, cause } = title;
        let service = services.first()?.as_str();
        let mut items = self.session.context.cluster.state().status.iter().flat_map(|status| &status.resources);
        let is_service = |item: &&Item| {
            item.id().as_str() == service || item.primitives().any(|primitive| primitive.id.as_str() == service)
        };
        let item = items.find(is_service)?;
        let figure = self.session.ledger().running_figure()?;
        let parts = item.service_parts();
        let stopped = &self.session.actions.stopwatch.latest()?.down;
        let is_stopped = parts.iter().any(|part| stopped.get(&part.id).is_some_and(|down| down.back.is_none()));
        let is_own = if figure.is_of_client { figure.service == item.id().as_str() } else { is_stopped };
        let downtime = is_own.then_some(figure.length)?;
        let word = if *state == DownState::Unknown { "possibly down for" } else { state.word() };
        // The figure is that of the whole service, which can have gone down before this part.
        if services.len() == 1 && item.id().as_str() != service {
            return Some(format!("{} {word} {downtime}: {service} {cause}", item.id()));
        }
        Some(format!("{} {word} {downtime}: {cause}", list(services)))
    }

    /// The service that is down because of the running action: `web down 0.4 s: moving web to ha-node-2`. `None`: none is, or
    /// there is a critical problem that the preview did not show.
    pub fn planned_downtime(&self) -> Option<String> {
        let Stage::Running { execution, preview } = &self.session.actions.current.as_ref()?.stage else { return None };
        let (cluster, now) = (&self.session.context.cluster, self.session.context.now);
        let outage = self.session.actions.stopwatch.running().filter(|outage| outage.by_action)?;
        let down = outage.down.iter().filter(|(_, service_outage)| service_outage.back.is_none());
        let (id, _) = down.max_by_key(|(_, service_outage)| service_outage.span(now).most())?;
        let mut findings = cluster.findings().iter().filter(|finding| finding.severity == Severity::Critical);
        let deferred = execution.plan().forecast.as_ref().map_or_default(|own| own.deferred_changes());
        let interrupts = |item: &Item| {
            let mut changes = preview.changes().iter().chain(deferred).filter(|change| change.kind.interrupts());
            changes.any(|change| item.primitives().any(|part| part.id == change.resource))
        };
        let services = self.session.situation().services_down()?;
        let mut items = cluster.state().status.iter().flat_map(|status| &status.resources);
        let fenced = if let Intent::Fence(node, _) = &execution.plan().intent { Some(Topic::from(node)) } else { None };
        let is_fenced_node =
            |finding: &Finding| fenced.as_ref().is_some_and(|node| finding.is(Rule::NodeOffline, node));
        let planned = findings.all(|finding| finding.rule.is_stop() || is_fenced_node(finding))
            && items.all(|item| !services.contains(item.id()) || interrupts(item));
        let title = execution.plan().intent.phrase(Tense::Progress);
        (planned && self.paused.is_none()).then(|| match self.session.ledger().running_figure() {
            Some(figure) => format!("{} down {}: {title}", figure.service, figure.length),
            None => format!("{}: {title}", self.session.service_name(id)),
        })
    }
}
