//! The meta attributes with which an administrator holds a resource back, where they are set, and how they are lifted.

use std::collections::BTreeMap;

use super::resource::Role;
use crate::model::tools::cib::{
    CibElement, CibSetting, CibXml, Resolution, RuleInputs, SetKind, SettingOrigin, parse_bool,
};
use crate::model::tools::fencing::fence_setup::is_nonzero;
use crate::model::values::fixes::argv;
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;
use crate::wire::Argv;

/// A meta attribute with a value that holds a resource back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Restriction {
    Stopped,
    Unpromoted,
    Unmanaged,
    Maintenance,
}

/// Meta attributes by their names.
pub(crate) type Meta = BTreeMap<Text, Text>;

/// The meta attributes that decide about placement.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MetaAttributes {
    /// What each resource sets itself, or by its template.
    pub own: BTreeMap<ResourceId, Meta>,
    in_force: BTreeMap<ResourceId, BTreeMap<&'static str, MetaInForce>>,
    /// Those of `rsc_defaults`.
    pub defaults: Meta,
}

/// The meta attributes that hatui explains.
const EXPLAINED: [&str; 4] = ["target-role", "is-managed", "maintenance", "multiple-active"];

#[derive(Debug, Clone, PartialEq, Eq)]
struct MetaInForce {
    value: Text,
    pub(crate) origin: RestrictionOrigin,
}

/// Where a restriction comes from.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum RestrictionOrigin {
    Resource(ResourceId),
    /// `rsc_defaults`, for this top-level resource.
    Defaults(ResourceId),
    /// This resource, where deleting the value would not help: it is shared with others, or a default would take its place.
    OverDefault(ResourceId),
    /// This resource, where `crm_resource` cannot help: it refuses to choose among several sets, and gives its own set no score.
    Contested {
        resource: ResourceId,
        /// What `cibadmin --modify` must write.
        change: String,
    },
}

impl RestrictionOrigin {
    pub(crate) fn resource(&self) -> &ResourceId {
        match self {
            Self::Resource(resource)
            | Self::Defaults(resource)
            | Self::OverDefault(resource)
            | Self::Contested { resource, .. } => resource,
        }
    }
}

impl Restriction {
    pub const ALL: [Self; 4] = [Self::Stopped, Self::Unpromoted, Self::Unmanaged, Self::Maintenance];

    pub fn attribute(self) -> &'static str {
        match self {
            Self::Stopped | Self::Unpromoted => "target-role",
            Self::Unmanaged => "is-managed",
            Self::Maintenance => "maintenance",
        }
    }

    /// The value of the attribute that holds nothing back.
    pub(crate) fn normal_value(self) -> &'static str {
        match self {
            Self::Stopped | Self::Unpromoted => "Started",
            Self::Unmanaged => "true",
            Self::Maintenance => "false",
        }
    }

    pub fn is_set_by(self, value: &str) -> bool {
        let is_one_of = |words: &[&str]| words.iter().any(|word| value.eq_ignore_ascii_case(word));
        match self {
            Self::Stopped => is_one_of(&[Role::Stopped.word()]),
            Self::Unpromoted => is_one_of(&[Role::Unpromoted.word(), "Slave"]),
            Self::Unmanaged => parse_bool(value) == Some(false),
            Self::Maintenance => parse_bool(value) == Some(true),
        }
    }

    /// The command that lifts it. A default stays: without it, other resources would start too.
    pub(crate) fn fix(self, origin: &RestrictionOrigin) -> Argv {
        let name = self.attribute();
        match origin {
            RestrictionOrigin::Contested { change, .. } => {
                argv!["cibadmin", "--modify", "-o", "resources", "--xml-text", change]
            }
            RestrictionOrigin::Resource(id) => argv!["crm_resource", "-r", id, "--meta", "-d", name],
            RestrictionOrigin::Defaults(id) | RestrictionOrigin::OverDefault(id) => {
                argv!["crm_resource", "-r", id, "--meta", "-p", name, "-v", self.normal_value()]
            }
        }
    }
}

impl MetaInForce {
    fn of(resource: CibElement<'_>, resolution: &Resolution<'_>) -> Option<Self> {
        let setting = resolution.certain(&RuleInputs::of(resource))?;
        // The restriction of a parent is lifted there.
        let mut weaker = resolution.overridden.iter().filter(|weaker| weaker.origin != SettingOrigin::Parent);
        let hides_restriction = weaker.any(|weaker| restricts(weaker.name, weaker.text().unwrap_or_default()));
        let owner = ResourceId::new(setting.owner.id());
        let origin = match setting.origin {
            SettingOrigin::Defaults => RestrictionOrigin::Defaults(ResourceId::new(resource.top_resource().id())),
            SettingOrigin::Template => RestrictionOrigin::OverDefault(ResourceId::new(resource.id())),
            _ if hides_restriction || !setting.is_in_owner() => RestrictionOrigin::OverDefault(owner),
            SettingOrigin::Own | SettingOrigin::Parent => RestrictionOrigin::Resource(owner),
        };
        Some(Self { value: Text::new(setting.text()?), origin: contested(resource, setting).unwrap_or(origin) })
    }
}

/// How to lift a restriction that `crm_resource` cannot lift; `None`: it can, or the setting is no restriction.
fn contested<'c>(resource: CibElement<'c>, setting: CibSetting<'c>) -> Option<RestrictionOrigin> {
    let name = setting.name;
    let value = setting.text()?;
    let restriction = Restriction::ALL.into_iter().find(|one| one.attribute() == name && one.is_set_by(value))?;
    let holder = match setting.origin {
        SettingOrigin::Defaults => return None,
        SettingOrigin::Template => resource,
        SettingOrigin::Own | SettingOrigin::Parent => setting.owner,
    };
    let pairs = holder.each("meta_attributes").flat_map(|set| set.each("nvpair"));
    let written = pairs.filter(|pair| pair.get("name") == name).count();
    let change = if setting.origin != SettingOrigin::Template && setting.is_in_owner() {
        (written > 1)
            .then(|| CibXml::with_id("nvpair", setting.pair.id()).attribute("value", restriction.normal_value()))?
    } else {
        let mut sets = holder.each("meta_attributes").chain(setting.owner.each("meta_attributes"));
        let is_ranked = sets.any(|set| is_nonzero(set.referenced().unwrap_or(set).attribute("score").unwrap_or("0")));
        if !is_ranked && written == 0 && setting.origin == SettingOrigin::Template {
            return None;
        }
        // The value is shared with other resources, so this one gets a stronger set of its own.
        let set =
            CibXml::set(SetKind::Meta, &format!("{}-override", holder.id()), [(name, restriction.normal_value())]);
        CibXml::with_id(holder.name(), holder.id()).child(set.attribute("score", "INFINITY"))
    };
    Some(RestrictionOrigin::Contested { resource: ResourceId::new(holder.id()), change: change.into_text() })
}

fn restricts(name: &str, value: &str) -> bool {
    Restriction::ALL.iter().any(|restriction| restriction.attribute() == name && restriction.is_set_by(value))
}

impl MetaAttributes {
    pub(crate) fn of(cib: CibElement<'_>) -> Self {
        let section = cib.section("rsc_defaults");
        let defaults =
            EXPLAINED.into_iter().filter_map(|name| Some((Text::new(name), Text::new(section?.meta(name)?))));
        let mut all = Self { defaults: defaults.collect(), ..Self::default() };
        cib.resources().for_each(|resource| all.add(resource));
        all
    }

    fn add(&mut self, resource: CibElement<'_>) {
        let own = self.own.entry(ResourceId::new(resource.id())).or_default();
        let in_force = self.in_force.entry(ResourceId::new(resource.id())).or_default();
        let resolutions = resource.resolve_all(SetKind::Meta);
        for name in EXPLAINED {
            let Some(resolution) = resolutions.get(name) else { continue };
            let Some(found) = MetaInForce::of(resource, resolution) else { continue };
            if resolution
                .certain(&RuleInputs::of(resource))
                .is_some_and(|setting| setting.origin <= SettingOrigin::Template)
            {
                own.insert(Text::new(name), found.value.clone());
            }
            in_force.insert(name, found);
        }
    }

    /// The value that is in force for a resource. One that Pacemaker makes itself, such as the container of a bundle, has the default.
    pub fn value(&self, id: &ResourceId, name: &str) -> Option<&Text> {
        self.in_force(id, name).map(|found| &found.value).or_else(|| self.defaults.get(name))
    }

    fn in_force(&self, id: &ResourceId, name: &str) -> Option<&MetaInForce> {
        self.in_force.get(&ResourceId::new(id.without_instance()))?.get(name)
    }

    pub(crate) fn is_default(&self, restriction: Restriction) -> bool {
        self.defaults.get(restriction.attribute()).is_some_and(|value| restriction.is_set_by(value))
    }

    /// Where a restriction of a resource is set.
    pub fn origin(&self, id: &ResourceId, restriction: Restriction) -> Option<RestrictionOrigin> {
        match self.in_force(id, restriction.attribute()) {
            Some(found) => restriction.is_set_by(&found.value).then(|| found.origin.clone()),
            None => self.is_default(restriction).then(|| RestrictionOrigin::Defaults(id.clone())),
        }
    }
}
