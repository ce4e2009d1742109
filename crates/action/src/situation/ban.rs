//! A ban that ends by itself: it stops a resource for a restart, or keeps it off a node during a rolling run.
//!
//! A `target-role` with a date would not do. `crm_resource` writes somebody's own stop into the pair that is there, so that
//! this stop would end with hatui's.

use core::time::Duration;

use crate::model::tools::cib::CibXml;
use crate::model::{BAN_PREFIX, Cluster, NodeName, ResourceId, Text, Version, is_nonzero};
use crate::situation::command::native;
use crate::wire::{Argv, Stamp};

/// For how long the stop of a restart or a deletion lasts unless hatui renews it.
pub(crate) const STOP_LIFETIME: Duration = Duration::from_secs(15);

/// The first version of Pacemaker whose scheduler runs again at the date of a rule.
const DATED_RECHECK: Version = Version(2, 0, 3);

/// When the cluster acts on the expiry of a ban, if nothing else changes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum BanExpiry {
    OnTime,
    /// After up to `cluster-recheck-interval`.
    AtRecheck,
    /// With `cluster-recheck-interval=0` the controller starts no timer, also not for the date of a rule.
    Never,
    Unknown,
}

impl BanExpiry {
    pub(crate) fn of(cluster: &Cluster) -> Self {
        match cluster.option("dc-version").and_then(|version| Version::parse(version)) {
            _ if cluster.option("cluster-recheck-interval").is_some_and(|value| !is_nonzero(value)) => Self::Never,
            Some(version) if version < DATED_RECHECK => Self::AtRecheck,
            Some(_) => Self::OnTime,
            None => Self::Unknown,
        }
    }
}

/// The one rule of a constraint of hatui.
pub(crate) struct OwnRule<'a> {
    pub(crate) score: &'static str,
    /// `None`: all nodes.
    pub(crate) node: Option<&'a NodeName>,
    pub(crate) role: Option<&'static str>,
    pub(crate) ends: Option<Stamp>,
}

impl OwnRule<'_> {
    pub(crate) fn constraint(&self, id: &Text, resource: &ResourceId) -> CibXml {
        let mut rule = CibXml::with_id("rule", &format!("{id}-rule"))
            .attribute("score", self.score)
            .attribute("boolean-op", "and");
        if let Some(role) = self.role {
            rule = rule.attribute("role", role);
        }
        let on_node = self.node.map(|node| {
            CibXml::with_id("expression", &format!("{id}-node"))
                .attribute("attribute", "#uname")
                .attribute("operation", "eq")
                .attribute("value", node.as_str())
        });
        let location = CibXml::with_id("rsc_location", id).attribute("rsc", resource.as_str());
        location.child(rule.children(on_node).children(self.ends.map(|ends| expiry(id, ends))))
    }
}

/// Characters that are not allowed in an XML id become `_`.
pub(crate) fn constraint_id(text: &str) -> Text {
    let id: String =
        text.chars().map(|c| if c.is_ascii_alphanumeric() || "-_.".contains(c) { c } else { '_' }).collect();
    Text::from(id)
}

/// The date in the rule of a constraint, after which that has no effect.
fn expiry(id: &Text, ends: Stamp) -> CibXml {
    CibXml::with_id("date_expression", &format!("{id}-until"))
        .attribute("operation", "lt")
        .attribute("end", &ends.utc())
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct TimedBan {
    pub(crate) resource: ResourceId,
    /// `None`: all nodes.
    node: Option<NodeName>,
    /// As the cluster's version spells it; `None`: any role.
    role: Option<&'static str>,
}

impl TimedBan {
    pub(crate) fn everywhere(resource: &ResourceId) -> Self {
        Self { resource: resource.clone(), node: None, role: None }
    }

    pub(crate) fn from_node(resource: &ResourceId, node: &NodeName, role: Option<&'static str>) -> Self {
        Self { resource: resource.clone(), node: Some(node.clone()), role }
    }

    /// The rules of `hatui sudoers` allow none.
    pub(crate) fn is_allowed(cluster: &Cluster) -> bool {
        !cluster.views().values().any(crate::model::View::has_sudo_rules)
    }

    pub(crate) fn id(&self) -> Text {
        let node = self.node.as_ref().map_or_default(|node| format!("-on-{node}"));
        constraint_id(&format!("{BAN_PREFIX}{}{node}", self.resource))
    }

    pub(crate) fn xml(&self, ends: Stamp) -> CibXml {
        let rule = OwnRule { score: "-INFINITY", node: self.node.as_ref(), role: self.role, ends: Some(ends) };
        rule.constraint(&self.id(), &self.resource)
    }

    pub(crate) fn add(&self, ends: Stamp) -> Argv {
        native::add_constraint(&self.xml(ends).into_line())
    }

    /// One write, so that the cluster moves all in one transition.
    pub(crate) fn add_all(bans: &[Self], ends: Stamp) -> Argv {
        native::add_constraint(&CibXml::new("constraints").children(bans.iter().map(|ban| ban.xml(ends))).into_line())
    }

    /// It fails if the ban is gone.
    pub(crate) fn renew(&self, ends: Stamp) -> Argv {
        native::modify_constraint(&expiry(&self.id(), ends).into_line())
    }
}
