//! Which value is in force, and where it is set.
//!
//! The order is that of Pacemaker's scheduler, with which `tests/processes/resolver.rs` compares it:
//!
//! 1. A resource comes before the resources around it, and those before `rsc_defaults`.
//! 2. The sets of one element go by their scores. Those of its template count as written before its own.
//! 3. Of sets with the same score, the last one wins. `cib-bootstrap-options` wins with any score.
//! 4. Within a set, the first pair wins.
//! 5. A meta attribute that `#default` has left without a value gets that of the parent.
//!
//! A [`Resolution`] lists the settings that a rule decides about; `rule.rs` selects among them for a node and a time.

use core::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::{CibElement, CibValue, RuleInputs};
use crate::model::tools::pacemaker::config::Score;
use crate::model::tools::pacemaker::options::option_names;

/// The kinds of sets of names and values.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SetKind {
    /// The parameters of a resource, or the attributes of a node.
    Instance,
    Meta,
    Utilization,
    /// The options of the cluster. Any element of the document can be asked for them.
    Options,
}

/// Where a setting is, as seen from the element that was asked.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum SettingOrigin {
    Own,
    Template,
    /// A group, clone or bundle around it.
    Parent,
    /// `rsc_defaults`.
    Defaults,
}

/// One name with its value.
#[derive(Clone, Copy)]
pub struct CibSetting<'c> {
    pub name: &'c str,
    pub value: &'c CibValue,
    pub origin: SettingOrigin,
    /// The resource, template, node or section that has the set, or refers to it.
    pub owner: CibElement<'c>,
    /// The `nvpair` with the value. Behind an `id-ref`, it is outside of the owner.
    pub pair: CibElement<'c>,
    /// The rule of its set.
    pub rule: Option<CibElement<'c>>,
}

/// All settings of one name for one element.
#[derive(Clone, Default)]
pub struct Resolution<'c> {
    /// Of these, the first one whose rule holds is in force.
    pub conditional: Vec<CibSetting<'c>>,
    /// What is in force otherwise; `None`: the default of Pacemaker or of the agent.
    pub unconditional: Option<CibSetting<'c>>,
    /// The settings that the unconditional one overrides, the strongest first.
    pub overridden: Vec<CibSetting<'c>>,
}

/// A set, with the element that it counts for.
struct OwnedSet<'c> {
    set: CibElement<'c>,
    owner: CibElement<'c>,
    origin: SettingOrigin,
}

impl SetKind {
    pub fn tag(self) -> &'static str {
        match self {
            Self::Instance => "instance_attributes",
            Self::Meta => "meta_attributes",
            Self::Utilization => "utilization",
            Self::Options => "cluster_property_set",
        }
    }
}

impl<'c> CibSetting<'c> {
    /// Its value without secrets; `None`: all of it is secret.
    pub fn text(self) -> Option<&'c str> {
        self.value.public()
    }

    /// Its value with secrets, only for the standard input of its agent; `None`: it is withheld.
    pub(crate) fn for_agent(self) -> Option<&'c str> {
        self.value.exact()
    }

    fn is_reset(self) -> bool {
        self.text().is_some_and(|text| text.eq_ignore_ascii_case("#default"))
    }

    /// The same setting, as a member of its resource sees it.
    fn inherited(self) -> Self {
        Self { origin: self.origin.max(SettingOrigin::Parent), ..self }
    }

    /// Whether it is written in its owner, and not reached through an `id-ref`.
    pub fn is_in_owner(self) -> bool {
        self.pair.parent().and_then(CibElement::parent).is_some_and(|holder| holder.position == self.owner.position)
    }
}

impl<'c> Resolution<'c> {
    /// The setting for a reader that needs one answer for all nodes: the one that is known to apply, or else the first that may.
    pub fn usual(&self) -> Option<CibSetting<'c>> {
        let Some(first) = self.conditional.first() else { return self.unconditional };
        let inputs = RuleInputs::of(first.owner);
        self.certain(&inputs).or_else(|| self.conditional.iter().copied().find(|one| one.applies(&inputs).is_err()))
    }

    /// Adds the next weaker setting.
    fn add(&mut self, setting: CibSetting<'c>, kind: SetKind) {
        if setting.is_reset() {
            // This value deletes the stronger ones. Pacemaker collects the meta attributes of the parents apart from the others.
            let is_apart = kind == SetKind::Meta && setting.origin == SettingOrigin::Parent;
            let deleted_from = if is_apart { SettingOrigin::Parent } else { SettingOrigin::Own };
            if setting.rule.is_none() {
                self.conditional.retain(|stronger| stronger.origin < deleted_from);
                self.overridden.retain(|stronger| stronger.origin < deleted_from);
                self.unconditional = self.unconditional.filter(|stronger| stronger.origin < deleted_from);
            }
        } else if self.unconditional.is_some() {
            self.overridden.push(setting);
        } else if setting.rule.is_some() {
            self.conditional.push(setting);
        } else {
            self.unconditional = Some(setting);
        }
    }
}

impl<'c> OwnedSet<'c> {
    fn all_of(owner: CibElement<'c>, kind: SetKind, origin: SettingOrigin) -> impl Iterator<Item = Self> {
        owner.each(kind.tag()).filter_map(CibElement::referenced).map(move |set| Self { set, owner, origin })
    }

    fn settings(self) -> impl Iterator<Item = CibSetting<'c>> {
        let Self { set, owner, origin } = self;
        let rule = set.child("rule");
        set.each("nvpair").filter_map(move |written| {
            let pair = written.referenced()?;
            // Before Pacemaker 3.0, a reference can give the value another name.
            let name = written.attribute("name").or_else(|| pair.attribute("name"))?;
            Some(CibSetting { name, value: pair.value("value")?, origin, owner, pair, rule })
        })
    }
}

impl<'c> CibElement<'c> {
    /// The settings of one name.
    pub fn resolve(self, kind: SetKind, name: &str) -> Resolution<'c> {
        let mut resolution = Resolution::default();
        let mut has_reset = false;
        for setting in self.settings(kind).filter(|setting| setting.name == name) {
            has_reset |= setting.is_reset();
            resolution.add(setting, kind);
        }
        if has_reset
            && kind == SetKind::Meta
            && resolution.unconditional.is_none()
            && let Some(parent) = self.outwards().nth(1)
        {
            let outer = parent.resolve(kind, name);
            resolution.conditional.extend(outer.conditional.into_iter().map(CibSetting::inherited));
            resolution.unconditional = outer.unconditional.map(CibSetting::inherited);
        }
        resolution
    }

    /// The settings of all names.
    pub fn resolve_all(self, kind: SetKind) -> BTreeMap<&'c str, Resolution<'c>> {
        let mut all: BTreeMap<_, Resolution<'c>> = BTreeMap::new();
        let mut reset = BTreeSet::new();
        for setting in self.settings(kind) {
            reset.extend(setting.is_reset().then_some(setting.name));
            all.entry(setting.name).or_default().add(setting, kind);
        }
        for name in reset {
            all.insert(name, self.resolve(kind, name));
        }
        all
    }

    /// The usual setting of each name, in the order in which they are written.
    pub fn usual_settings(self, kind: SetKind) -> Vec<CibSetting<'c>> {
        as_written(self.resolve_all(kind).values().filter_map(Resolution::usual).collect())
    }

    /// The settings that can be in force on some node or at some time, in the order in which they are written.
    pub fn possible_settings(self, kind: SetKind) -> Vec<CibSetting<'c>> {
        let resolutions = self.resolve_all(kind).into_values();
        as_written(resolutions.flat_map(|one| one.conditional.into_iter().chain(one.unconditional)).collect())
    }

    /// A parameter of a resource, or a permanent attribute of a node.
    pub fn parameter(self, name: &str) -> Option<&'c str> {
        self.resolve(SetKind::Instance, name).usual()?.text()
    }

    /// A meta attribute. A set whose rule cannot be evaluated is left out.
    pub fn meta(self, name: &str) -> Option<&'c str> {
        self.resolve(SetKind::Meta, name).certain(&RuleInputs::of(self))?.text()
    }

    /// An option of the cluster. One that Pacemaker has renamed is found by its old name.
    pub fn option(self, name: &str) -> Option<&'c str> {
        option_names(name).find_map(|name| self.resolve(SetKind::Options, name).usual())?.text()
    }

    /// All settings that count for this element, the strongest first.
    pub(super) fn settings(self, kind: SetKind) -> impl Iterator<Item = CibSetting<'c>> {
        let owner = if kind == SetKind::Options { self.section("crm_config").unwrap_or(self) } else { self };
        let mut sets = owner.ranked_sets(kind, SettingOrigin::Own);
        if self.is_resource() && matches!(kind, SetKind::Instance | SetKind::Meta) {
            sets.extend(self.outwards().skip(1).flat_map(|outer| outer.ranked_sets(kind, SettingOrigin::Parent)));
            if let Some(defaults) = self.section("rsc_defaults") {
                sets.extend(defaults.ranked_sets(kind, SettingOrigin::Defaults));
            }
        }
        sets.into_iter().flat_map(OwnedSet::settings)
    }

    /// The sets of this element and of its template, the strongest first.
    fn ranked_sets(self, kind: SetKind, origin: SettingOrigin) -> Vec<OwnedSet<'c>> {
        let mut sets = Vec::new();
        if let Some(template) = self.template() {
            sets.extend(OwnedSet::all_of(template, kind, SettingOrigin::Template));
        }
        sets.extend(OwnedSet::all_of(self, kind, origin));
        sets.reverse();
        sets.sort_by_key(|owned| {
            let is_first = kind == SetKind::Options && owned.set.id() == "cib-bootstrap-options";
            Reverse((is_first, owned.set.attribute("score").and_then(Score::parse).unwrap_or(Score::Of(0))))
        });
        sets
    }
}

fn as_written(mut settings: Vec<CibSetting<'_>>) -> Vec<CibSetting<'_>> {
    settings.sort_by_key(|setting| (setting.origin, setting.pair.position));
    settings
}
