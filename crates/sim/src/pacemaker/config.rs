//! Queries on the `configuration` section of a CIB: options, nodes, resources and constraints.

use std::collections::BTreeSet;
use std::hash::{BuildHasher as _, BuildHasherDefault, DefaultHasher};

use super::status::{AgentTask, SimRole};
use super::xml::Element;
use crate::wire::Stepwise;

impl Element {
    /// The value of a pair in the sets of this element.
    pub(crate) fn pair(&self, name: &str) -> Option<&str> {
        let pairs = self.children.iter().flat_map(|set| &set.children);
        pairs.filter(|pair| pair.get("name") == Some(name)).find_map(|pair| pair.get("value"))
    }

    pub(crate) fn is_on(&self, name: &str) -> bool {
        matches!(self.pair(name), Some("on" | "true"))
    }

    /// An option of the cluster.
    pub(crate) fn option(&self, name: &str) -> Option<&str> {
        self.child("crm_config")?.pair(name)
    }

    pub(crate) fn has_fencing(&self) -> bool {
        self.option("stonith-enabled") == Some("true")
    }

    /// Whether a permanent attribute of a node is on.
    pub(crate) fn node_is(&self, node: &str, attribute: &str) -> bool {
        let nodes = self.child("nodes").map_or(&[][..], |nodes| &nodes.children);
        nodes.iter().any(|found| found.get("uname") == Some(node) && found.is_on(attribute))
    }

    /// Whether a resource may never run on a node.
    pub(crate) fn is_banned(&self, rsc: &str, node: &str) -> bool {
        let never = [("rsc", rsc), ("node", node), ("score", "-INFINITY")];
        let rules = self.child("constraints").map_or(&[][..], |constraints| &constraints.children);
        rules.iter().any(|rule| never.iter().all(|(key, value)| rule.get(key) == Some(*value)))
    }

    /// The top-level resources.
    pub(crate) fn resources(&self) -> &[Self] {
        self.child("resources").map_or(&[][..], |resources| &resources.children)
    }

    /// Every primitive with the top-level resource it belongs to.
    pub(crate) fn primitives(&self) -> impl Iterator<Item = (&Self, &Self)> {
        Stepwise(self.resources().iter().flat_map(|top| top.members().map(move |member| (top, member))))
    }

    pub(crate) fn primitive(&self, id: &str) -> Option<(&Self, &Self)> {
        self.primitives().find(|(_, member)| member.id() == id)
    }

    /// The primitives of a top-level resource; it may be one itself.
    pub(crate) fn members(&self) -> impl Iterator<Item = &Self> {
        let itself = (self.name == "primitive").then_some(self);
        itself.into_iter().chain(self.all("primitive"))
    }

    /// The agent of a primitive as `crm_mon` prints it: `ocf:heartbeat:IPaddr2`, `systemd:nginx`.
    pub(crate) fn agent(&self) -> String {
        let parts: Vec<&str> = ["class", "provider", "type"].into_iter().filter_map(|part| self.get(part)).collect();
        parts.join(":")
    }

    /// A fingerprint of the parameters of a primitive. It is not Pacemaker's, so the status has it as `sim-digest`.
    pub(crate) fn parameter_digest(&self) -> String {
        let pairs = self.all("instance_attributes").flat_map(|set| set.all("nvpair"));
        let parameters: BTreeSet<_> = pairs.map(|pair| [pair.get("name"), pair.get("value")]).collect();
        format!("{:016x}", BuildHasherDefault::<DefaultHasher>::new().hash_one(parameters))
    }

    fn operations(&self, task: AgentTask) -> impl Iterator<Item = &Self> {
        let operations = self.all("operations").flat_map(|operations| &operations.children);
        operations.filter(move |op| op.get("name") == Some(task.name()))
    }

    pub(crate) fn timeout_seconds(&self, task: AgentTask) -> Option<u64> {
        self.operations(task).find_map(|op| op.get("timeout"))?.trim_end_matches('s').parse().ok()
    }

    /// Milliseconds between the monitors of a primitive in a role.
    pub(crate) fn monitor_ms(&self, role: SimRole) -> u32 {
        let mut monitors = self.operations(AgentTask::Monitor);
        let monitor = monitors.find(|op| op.get("role").is_none_or(|wanted| wanted == role.name()));
        let interval = monitor.and_then(|op| op.get("interval")).unwrap_or_default();
        interval.trim_end_matches('s').parse().map_or(0, |seconds: u32| 1000 * seconds)
    }

    /// Whether a top-level resource is disabled.
    pub(crate) fn is_disabled(&self) -> bool {
        self.pair("target-role").is_some_and(|role| role.eq_ignore_ascii_case("stopped"))
    }
}
