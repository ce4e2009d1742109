//! The configuration of Pacemaker, parsed.

use hatui_parsers::cib::{Entry, configuration};
use hatui_parsers::skeleton::parse_bool;

use crate::model::stored::StopMarks;
use crate::observe::stored::stop_marks;

/// The configuration of Pacemaker on a machine.
pub(in crate::provision) enum Cib<'a> {
    /// Pacemaker never ran there.
    Missing,
    /// It cannot be parsed, with the reason.
    Unknown(String),
    Parsed(Entry<'a>),
}

impl<'a> Cib<'a> {
    pub(super) fn parse(text: Option<&'a str>) -> Self {
        match text.map(|text| configuration(text.as_bytes())) {
            None => Self::Missing,
            Some(Ok(root)) => Self::Parsed(root),
            Some(Err(error)) => Self::Unknown(error.to_string()),
        }
    }

    /// The element `configuration`.
    pub(in crate::provision) fn root(&self) -> Option<&Entry<'a>> {
        if let Self::Parsed(root) = self { Some(root) } else { None }
    }

    /// The elements with this name.
    pub(in crate::provision) fn all(&self, name: &str) -> Vec<&Entry<'a>> {
        self.root().map(|root| root.all(name)).unwrap_or_default()
    }

    /// The element with this id.
    pub(in crate::provision) fn find(&self, id: &str) -> Option<&Entry<'a>> {
        self.root()?.find(id)
    }

    /// What it says about a stop of all services.
    pub(in crate::provision) fn stop_marks(&self) -> StopMarks {
        self.root().map(stop_marks).unwrap_or_default()
    }

    /// Whether it has resources, or may have some.
    pub(in crate::provision) fn has_resources(&self) -> bool {
        self.may_have(|_| true)
    }

    /// Whether it has other resources than fence devices, or may have some.
    pub(in crate::provision) fn has_services(&self) -> bool {
        self.may_have(|primitive| primitive.get("class") != "stonith")
    }

    /// Whether Pacemaker manages the DRBD resource of a volume, or may do so.
    pub(in crate::provision) fn manages(&self, volume: &str) -> bool {
        self.may_have(|primitive| primitive.value("drbd_resource") == Some(volume))
    }

    fn may_have(&self, is_wanted: impl Fn(&Entry<'_>) -> bool) -> bool {
        matches!(self, Self::Unknown(_)) || self.all("primitive").into_iter().any(is_wanted)
    }

    /// The resource that runs a systemd unit.
    pub(in crate::provision) fn resource_of_unit(&self, unit: &str) -> Option<&Entry<'a>> {
        let stem = |name: &'_ str| name.trim_end_matches(".service").to_owned();
        let is_unit =
            |primitive: &&Entry<'_>| primitive.get("class") != "ocf" && stem(primitive.get("type")) == stem(unit);
        self.all("primitive").into_iter().find(is_unit)
    }

    /// The resource that has a service address.
    pub(in crate::provision) fn resource_of_address(&self, address: core::net::IpAddr) -> Option<&Entry<'a>> {
        let has_address = |primitive: &&Entry<'_>| {
            primitive.get("type").starts_with("IPaddr")
                && primitive.value("ip").and_then(|ip| ip.parse().ok()) == Some(address)
        };
        self.all("primitive").into_iter().find(has_address)
    }

    /// Whether there are resources that Pacemaker would not stop.
    pub(in crate::provision) fn has_unmanaged(&self) -> bool {
        self.all("nvpair").iter().any(|pair| match pair.get("name") {
            "maintenance" | "maintenance-mode" => parse_bool(pair.get("value")) == Some(true),
            name => name == "is-managed" && parse_bool(pair.get("value")) == Some(false),
        })
    }

    /// Whether the constraint of DRBD's fence handler allows a volume on this node only, or may do so.
    pub(in crate::provision) fn pins(&self, volume: &str, node: &str) -> bool {
        let prefix = format!("drbd-fence-by-handler-{volume}-");
        let names_node = |entry: &&Entry<'_>| entry.attributes.values().any(|value| value == node);
        let is_pin = |constraint: &&Entry<'_>| {
            constraint.get("id").starts_with(&prefix) && constraint.tree().iter().any(names_node)
        };
        matches!(self, Self::Unknown(_)) || self.all("rsc_location").iter().any(is_pin)
    }
}
