//! The configuration of Pacemaker, parsed.

use crate::model::HANDLER_PREFIX;
use crate::model::option_name_in_force;
use crate::model::tools::cib::{CibDocument, CibElement, parse_bool};
use crate::model::tools::known_agents::AgentJob;
use crate::model::tools::outage::stored::StopMarks;
use crate::observe::read_cib;
use crate::observe::stored::stop_marks;

/// The configuration of Pacemaker on a machine.
pub(crate) enum Cib {
    /// Pacemaker never ran there.
    Missing,
    /// It cannot be parsed, with the reason.
    Unknown(String),
    Parsed(CibDocument),
}

impl Cib {
    pub(crate) fn parse(text: Option<&str>) -> Self {
        match text.map(|text| read_cib(text.as_bytes())) {
            None => Self::Missing,
            Some(Ok(document)) => Self::Parsed(document),
            Some(Err(error)) => Self::Unknown(error.to_string()),
        }
    }

    /// The element `configuration`.
    pub(crate) fn root(&self) -> Option<CibElement<'_>> {
        if let Self::Parsed(document) = self { Some(document.configuration()) } else { None }
    }

    /// The elements with this name.
    pub(crate) fn all(&self, name: &str) -> Vec<CibElement<'_>> {
        self.root().map_or_default(|root| root.all(name))
    }

    /// The element with this id.
    pub(crate) fn find(&self, id: &str) -> Option<CibElement<'_>> {
        self.root()?.find(id)
    }

    /// The name that a command must use for the cluster option with this old name.
    pub(crate) fn option_name<'n>(&self, name: &'n str) -> &'n str {
        option_name_in_force(name, |name| self.root().is_some_and(|root| root.option(name).is_some()))
    }

    /// What it says about a stop of all services.
    pub(crate) fn stop_marks(&self) -> StopMarks {
        self.root().map_or_default(stop_marks)
    }

    /// Whether it has resources, or may have some.
    pub(crate) fn has_resources(&self) -> bool {
        self.may_have(|_| true)
    }

    /// Whether it has other resources than fence devices, or may have some.
    pub(crate) fn has_services(&self) -> bool {
        self.may_have(|primitive| !primitive.is_fence_device())
    }

    /// Whether Pacemaker manages the DRBD resource of a volume, or may do so.
    pub(crate) fn manages(&self, volume: &str) -> bool {
        self.may_have(|primitive| primitive.parameter("drbd_resource") == Some(volume))
    }

    fn may_have(&self, is_wanted: impl Fn(CibElement<'_>) -> bool) -> bool {
        matches!(self, Self::Unknown(_)) || self.all("primitive").into_iter().any(is_wanted)
    }

    /// The group with the file system that hatui has configured for a volume.
    pub(crate) fn group_of(&self, volume: &str) -> Option<CibElement<'_>> {
        self.find(&format!("{volume}-fs"))?.parent().filter(|parent| parent.name() == "group")
    }

    /// The resource that runs a systemd unit.
    pub(crate) fn resource_of_unit(&self, unit: &str) -> Option<CibElement<'_>> {
        let stem = |name: &'_ str| name.trim_end_matches(".service").to_owned();
        let is_unit = |primitive: &CibElement<'_>| primitive.class() != "ocf" && stem(primitive.agent()) == stem(unit);
        self.all("primitive").into_iter().find(is_unit)
    }

    /// The resource that has a service address.
    pub(crate) fn resource_of_address(&self, address: core::net::IpAddr) -> Option<CibElement<'_>> {
        let has_address = |primitive: &CibElement<'_>| {
            primitive.job() == Some(AgentJob::Address)
                && primitive.parameter("ip").and_then(|ip| ip.parse().ok()) == Some(address)
        };
        self.all("primitive").into_iter().find(has_address)
    }

    /// Whether there are resources that Pacemaker would not stop.
    pub(crate) fn has_unmanaged(&self) -> bool {
        self.all("nvpair").into_iter().any(unmanages)
    }

    /// Whether the constraint of DRBD's fence handler allows a volume on this node only, or may do so.
    pub(crate) fn pins(&self, volume: &str, node: &str) -> bool {
        let prefix = format!("{HANDLER_PREFIX}{volume}-");
        let names_node = |entry: CibElement<'_>| entry.attributes().any(|(_, value)| value == node);
        let is_pin =
            |constraint: &CibElement<'_>| constraint.id().starts_with(&prefix) && constraint.tree().any(names_node);
        matches!(self, Self::Unknown(_)) || self.all("rsc_location").iter().any(is_pin)
    }
}

/// Whether a pair keeps Pacemaker from starting and stopping something.
pub(crate) fn unmanages(pair: CibElement<'_>) -> bool {
    match pair.get("name") {
        "maintenance" | "maintenance-mode" => parse_bool(pair.get("value")) == Some(true),
        name => name == "is-managed" && parse_bool(pair.get("value")) == Some(false),
    }
}
