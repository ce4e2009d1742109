//! A resource as Pacemaker sees it: with its template, and within its group, clone or bundle.

use core::iter::successors;
use std::collections::BTreeSet;

use super::{CibElement, RuleInputs, SetKind, is_true};
use crate::model::tools::pacemaker::resource::Role;
use crate::wire::Stepwise;

/// The most operations that a primitive takes from its template. Thousands of primitives can share one.
const MOST_TEMPLATE_OPERATIONS: usize = 64;

impl<'c> CibElement<'c> {
    /// `master` is a promotable clone in the notation before Pacemaker 2.0.
    pub fn is_resource(self) -> bool {
        matches!(self.name(), "primitive" | "group" | "clone" | "master" | "bundle")
    }

    /// The resources in its tree, each before its members.
    pub fn resources(self) -> impl Iterator<Item = Self> {
        Stepwise(self.tree().filter(|element| element.is_resource()))
    }

    /// This element, and the resources directly around it from the inside out.
    pub fn outwards(self) -> impl Iterator<Item = Self> {
        successors(Some(self), |inner| inner.parent().filter(|outer| outer.is_resource()))
    }

    /// The outermost resource around this one, or itself.
    pub fn top_resource(self) -> Self {
        self.outwards().last().unwrap_or(self)
    }

    pub fn template(self) -> Option<Self> {
        self.lookup("template", self.attribute("template")?)
    }

    /// The resources that an id in a constraint stands for: those of a tag, those that use a template, or the one with this id.
    pub fn resources_named<'a>(self, id: &'a str) -> Vec<&'a str>
    where
        'c: 'a,
    {
        if let Some(tag) = self.lookup("tag", id) {
            return tag.each("obj_ref").map(Self::id).collect();
        }
        let Some(all) = self.lookup("template", id).and_then(Self::parent) else { return vec![id] };
        all.resources().filter(|resource| resource.get("template") == id).map(Self::id).collect()
    }

    /// The resources that a constraint names, also through a set, a tag or a template.
    pub(crate) fn constrained_ids(self) -> impl Iterator<Item = &'c str> {
        let members = self.all("resource_ref").into_iter().map(Self::id);
        let ids = ["rsc", "with-rsc", "first", "then"].into_iter().filter_map(move |key| self.attribute(key));
        ids.chain(members).flat_map(move |id| self.resources_named(id))
    }

    /// The attribute of a `ping` resource, with its value on a node that reaches all hosts.
    pub(crate) fn full_ping_attribute(self) -> Option<(&'c str, usize)> {
        let hosts = self.parameter("host_list")?.split_whitespace().count();
        let multiplier = self.parameter("multiplier").and_then(|number| number.parse().ok()).unwrap_or(1_usize);
        Some((self.parameter("name").unwrap_or("pingd"), multiplier.saturating_mul(hosts)))
    }

    /// The class of the agent of a primitive: `ocf`, `stonith`.
    pub fn class(self) -> &'c str {
        self.template().unwrap_or(self).get("class")
    }

    pub fn provider(self) -> &'c str {
        self.template().unwrap_or(self).get("provider")
    }

    /// The name of the agent of a primitive: `Filesystem`.
    pub fn agent(self) -> &'c str {
        self.template().unwrap_or(self).get("type")
    }

    /// The full name of the agent of a primitive: `ocf:heartbeat:Filesystem`, `systemd:nginx`.
    pub fn agent_name(self) -> String {
        match self.class() {
            "ocf" => format!("ocf:{}:{}", self.provider(), self.agent()),
            class => format!("{class}:{}", self.agent()),
        }
    }

    pub fn is_fence_device(self) -> bool {
        self.class() == "stonith"
    }

    pub fn is_promotable(self) -> bool {
        self.name() == "master" || (self.name() == "clone" && is_true(self.meta("promotable")))
    }

    /// The operations of a primitive. One of its own replaces those of its template with the same name and role, at any interval.
    pub fn operations(self) -> Vec<Self> {
        let mut operations: Vec<_> = self.own_operations().collect();
        if let Some(template) = self.template() {
            let replaced: BTreeSet<_> = operations.iter().map(|operation| operation.operation_key()).collect();
            let inherited = template.own_operations().take(MOST_TEMPLATE_OPERATIONS);
            operations.extend(inherited.filter(|operation| !replaced.contains(&operation.operation_key())));
        }
        operations
    }

    /// The extract that a preview sends lacks the element `operations` around them.
    fn own_operations(self) -> impl Iterator<Item = Self> {
        let list = self.children().find(|child| matches!(child.name(), "operations" | "op"));
        list.filter(|list| list.name() == "operations").and_then(Self::referenced).unwrap_or(self).each("op")
    }

    fn operation_key(self) -> [&'c str; 2] {
        let role = self.attribute("role").filter(|role| !matches!(Role::from(*role), Role::Started | Role::Unpromoted));
        [self.get("name"), role.unwrap_or("")]
    }

    /// A property of an operation, such as `timeout`: its attribute, or else its meta attribute. `op_defaults` is not applied.
    pub fn operation_property(self, name: &str) -> Option<&'c str> {
        self.attribute(name).or_else(|| self.meta(name))
    }

    /// A property of the operations that do not set it.
    pub fn operation_default(self, name: &str) -> Option<&'c str> {
        self.operation_default_for(name, &RuleInputs::of(self))
    }

    /// The same for one operation, which the rules of `op_defaults` can select.
    pub(crate) fn operation_default_for(self, name: &str, inputs: &RuleInputs<'_>) -> Option<&'c str> {
        self.section("op_defaults")?.resolve(SetKind::Meta, name).certain(inputs)?.text()
    }
}
