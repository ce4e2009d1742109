//! All about a change that follows from the configuration alone. It is computed once for each epoch, and planned at each update.

use core::iter::successors;
use std::collections::{BTreeMap, BTreeSet};

use super::cluster_file::OverwrittenElement;
use super::record::{EditRecord, RecordedEpoch};
use super::request::Unprepared;
use super::watchdog::WatchdogChange;
use crate::edit::apply;
use crate::edit::apply::{Assignment, ConfigEdit, ConstraintType, EditCommand, NewConstraint, SettingTarget};
use crate::edit::validation::Validation;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::chain::{Chains, DataLayout};
use crate::model::tools::cib::{CibChange, CibDocument, CibEdit, CibElement, SetKind, changes};
use crate::model::tools::listing::{ConfigDifference, differences};
use crate::model::{CibVersion, Cluster, Finding, Fix, ResourceId, TEMPORARY_STOP, Text};
use crate::observe::setup::new_problems;
use crate::observe::{chains, data_layout};
use crate::situation::ban::TimedBan;
use crate::situation::change::ConfigChange;
use crate::situation::command::native::TARGET_ROLE;
use crate::situation::remark::Remark;

#[derive(Debug, PartialEq, Eq)]
pub struct PreparedEdit {
    /// The version of the configuration that it was made for.
    pub version: CibVersion,
    pub record: EditRecord,
    pub differences: Vec<ConfigDifference>,
    /// The primitives with new parameters that their agents can check.
    pub validations: BTreeMap<ResourceId, Validation>,
    pub overwritten: Vec<OverwrittenElement>,
    /// Those of the configuration after it.
    pub(crate) chains: Chains,
    /// The units that it creates, or puts into another group.
    pub new_units: BTreeMap<ResourceId, Asset>,
    /// With only the applications that it gives a volume, or another place for their data.
    pub new_data: DataLayout,
    /// The stops before a deletion. Each raises the epoch by one, and the next patch is bound to that.
    pub(crate) stops: Vec<DeletionStop>,
    pub(crate) patch: ConfigChange,
    /// The primitives and bundles that it deletes.
    pub(crate) deleted: Vec<ResourceId>,
    /// The resources that it creates or changes.
    pub(crate) changed: Vec<ResourceId>,
    /// The primitives with other parameters. Pacemaker clears their failures by itself.
    pub(crate) reconfigured: Vec<ResourceId>,
    /// The findings that it would bring.
    pub(crate) problems: Vec<Finding>,
    pub(crate) notes: Vec<Remark>,
    pub(crate) watchdog: Option<WatchdogChange>,
}

/// The stop of a resource that is to be deleted. Pacemaker would stop a deleted one without its timeouts and its order.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct DeletionStop {
    pub(crate) resource: ResourceId,
    pub(crate) means: StopMeans,
    /// Whether resources that stay can stop with it.
    pub(crate) has_followers: bool,
}

#[derive(Debug, PartialEq, Eq)]
pub(crate) enum StopMeans {
    /// A ban that ends by itself, because other resources stop with it. The patch of the edit removes the ban.
    Ban,
    TargetRole {
        /// Its own one before.
        before: Option<Text>,
        patch: ConfigChange,
    },
}

impl PreparedEdit {
    pub(super) fn new(
        mut record: EditRecord,
        old: &CibDocument,
        new: &CibDocument,
        cluster: &Cluster,
    ) -> Result<Self, Unprepared> {
        if record.edit.is_empty() {
            return Err(Unprepared::Refused(vec![Remark::needless("the configuration has this already")]));
        }
        let version = old.version().ok_or_else(|| {
            Unprepared::because("the CIB has no epoch", Fix::advice("use the whole output of `cibadmin -Q`"))
        })?;
        let deleted = deleted_resources(old, new);
        let mut stops = Vec::new();
        let mut stopped = None;
        let mut next = version;
        for resource in deleted.iter().rev().filter(|resource| !is_disabled(**resource)) {
            let present = stopped.as_ref().unwrap_or(old);
            let id = ResourceId::new(resource.id());
            let has_followers = has_followers(*resource, old, new);
            let ban = ban_command(*resource, old).filter(|_| TimedBan::is_allowed(cluster) && has_followers);
            let is_ban = ban.is_some();
            let edited = apply::apply(&[ban.unwrap_or_else(|| stop_command(&id))], present, cluster.agents())?.document;
            let means = if is_ban {
                StopMeans::Ban
            } else {
                StopMeans::TargetRole { before: own_role(*resource), patch: patch_between(present, &edited, next)? }
            };
            stops.push(DeletionStop { resource: id, means, has_followers });
            stopped = Some(edited);
            next.epoch = next.epoch.saturating_add(1);
        }
        record.epoch = Some(RecordedEpoch::of(CibVersion { epoch: next.epoch.saturating_add(1), ..next }));
        let changes = changes(old.configuration(), new.configuration());
        Ok(Self {
            version,
            record,
            differences: differences_hiding(old, new, &cluster.hidden_pairs().ids_in(old)),
            validations: BTreeMap::new(),
            overwritten: changes.iter().filter_map(|change| OverwrittenElement::of(*change)).collect(),
            chains: chains(new.configuration(), cluster),
            new_units: new_units(old, new),
            new_data: new_data(old, new, cluster),
            stops,
            patch: patch_between(stopped.as_ref().unwrap_or(old), new, next)?,
            deleted: deleted.iter().map(|resource| ResourceId::new(resource.id())).collect(),
            reconfigured: changes.iter().filter_map(|change| owner_of_parameter(change.element())).collect(),
            changed: changed_resources(&changes, new),
            problems: new_problems(old, new, cluster),
            notes: super::verifications::warnings(old, new, cluster)
                .into_iter()
                .chain(super::members::notes(old, new))
                .collect(),
            watchdog: WatchdogChange::between(old, new),
        })
    }

    pub fn title(&self) -> &str {
        &self.record.title
    }
}

/// The differences as they may be shown: without the values of the pairs with these ids.
pub(super) fn differences_hiding(
    old: &CibDocument,
    new: &CibDocument,
    ids: &BTreeSet<String>,
) -> Vec<ConfigDifference> {
    if ids.is_empty() {
        return differences(old.configuration(), new.configuration());
    }
    let (mut old, mut new) = (old.clone(), new.clone());
    old.hide_pairs(ids);
    new.hide_pairs(ids);
    differences(old.configuration(), new.configuration())
}

fn patch_between(old: &CibDocument, new: &CibDocument, version: CibVersion) -> Result<ConfigChange, Unprepared> {
    match CibEdit::between(old, new).patch(version) {
        Ok(xml) if would_be_garbled(&xml, old) => Err(Unprepared::because(
            "a value has &, < or \" after a character that is not ASCII, which Pacemaker 2 can write as broken XML",
            Fix::advice("use only ASCII in that value"),
        )),
        Ok(xml) => Ok(ConfigChange::patch(&xml)),
        Err(withheld) => {
            let message = format!("{} has stars in place of a secret, which the change would write", withheld.element);
            Err(Unprepared::because(message, Fix::advice("set that secret in the same change")))
        }
    }
}

/// `crm_xml_escape` of Pacemaker 2.1.5 stops at the first character that is not ASCII. 3.0 escapes all of a value.
fn would_be_garbled(patch: &str, cib: &CibDocument) -> bool {
    cib.root().option("dc-version").is_some_and(|version| version.starts_with("2."))
        && patch.split('"').any(|value| value.trim_start_matches(|c: char| c.is_ascii()).contains('&'))
}

fn deleted_resources<'c>(old: &'c CibDocument, new: &CibDocument) -> Vec<CibElement<'c>> {
    let kept: BTreeSet<_> = new.root().resources().map(CibElement::id).collect();
    let deleted = old.root().resources().filter(|resource| !kept.contains(resource.id()));
    deleted.filter(|resource| matches!(resource.name(), "primitive" | "bundle")).collect()
}

fn new_units(old: &CibDocument, new: &CibDocument) -> BTreeMap<ResourceId, Asset> {
    let known: BTreeSet<_> = old.root().resources().map(|one| [one.id(), one.top_resource().id()]).collect();
    let mut primitives = new.configuration().all("primitive");
    primitives.retain(|one| !known.contains(&[one.id(), one.top_resource().id()]));
    let agents = primitives.iter().filter_map(|one| Some((one.id().into(), Asset::of_agent(&one.agent_name())?)));
    agents.filter(|(_, agent)| agent.kind == AssetKind::Unit).collect()
}

fn new_data(old: &CibDocument, new: &CibDocument, cluster: &Cluster) -> DataLayout {
    let [before, mut after] = [old, new].map(|document| data_layout(document.configuration(), cluster));
    after.users.retain(|user| !before.users.contains(user));
    after
}

fn changed_resources(changes: &[CibChange<'_>], new: &CibDocument) -> Vec<ResourceId> {
    let owners = changes
        .iter()
        .filter_map(|change| successors(Some(change.element()), |inner| inner.parent()).find(|one| one.is_resource()));
    let ids: BTreeSet<_> = owners.map(CibElement::id).collect();
    new.root().resources().map(CibElement::id).filter(|id| ids.contains(id)).map(ResourceId::new).collect()
}

fn owner_of_parameter(element: CibElement<'_>) -> Option<ResourceId> {
    let set = successors(Some(element), |inner| inner.parent()).find(|one| one.name() == "instance_attributes")?;
    set.parent().filter(|owner| owner.name() == "primitive").map(|owner| ResourceId::new(owner.id()))
}

fn is_disabled(resource: CibElement<'_>) -> bool {
    resource.meta(TARGET_ROLE).is_some_and(|role| role.eq_ignore_ascii_case("stopped"))
}

fn own_role(resource: CibElement<'_>) -> Option<Text> {
    let setting = resource.resolve(SetKind::Meta, TARGET_ROLE).unconditional?;
    setting.text().filter(|_| setting.owner.id() == resource.id()).map(Text::new)
}

/// Whether a resource that stays can stop with this one: a later member of its group, or one that a constraint ties to it.
fn has_followers(resource: CibElement<'_>, old: &CibDocument, new: &CibDocument) -> bool {
    let kept: BTreeSet<_> = new.root().resources().map(CibElement::id).collect();
    let top = resource.top_resource();
    let is_own = |id: &str| id == resource.id() || id == top.id();
    let mut later = top.resources().skip_while(|member| member.id() != resource.id());
    let mut ties =
        old.root().in_section("constraints", "rsc_order").chain(old.root().in_section("constraints", "rsc_colocation"));
    later.any(|member| kept.contains(member.id()))
        || ties.any(|tie| {
            let in_sets: Vec<_> = tie.all("resource_ref").into_iter().map(CibElement::id).collect();
            let pair =
                [("first", "then"), ("with-rsc", "rsc")].map(|(needed, follower)| (tie.get(needed), tie.get(follower)));
            pair.iter().any(|(needed, follower)| is_own(needed) && kept.contains(follower))
                || (in_sets.iter().any(|id| is_own(id)) && in_sets.iter().any(|id| kept.contains(id)))
        })
}

/// A constraint with the id of the ban, which is all that its removal needs. `None`: a ban would stop a whole clone.
fn ban_command(resource: CibElement<'_>, cib: &CibDocument) -> Option<EditCommand> {
    let id = TimedBan::everywhere(&ResourceId::new(resource.id())).id();
    if !matches!(resource.top_resource().name(), "primitive" | "group") || cib.root().find(&id).is_some() {
        return None;
    }
    let node = cib.root().in_section("nodes", "node").next()?.get("uname");
    let values = [("id", id.as_str()), ("rsc", resource.id()), ("node", node), ("score", "-INFINITY")];
    let attributes = values.into_iter().map(|(name, value)| Assignment::plain(name, value)).collect();
    let constraint = NewConstraint { kind: ConstraintType::Location, attributes, sets: Vec::new(), rules: Vec::new() };
    let edits = vec![ConfigEdit::Constrain(constraint)];
    Some(EditCommand { text: format!("resource stop {}", resource.id()), line: None, forced: true, edits })
}

fn stop_command(id: &str) -> EditCommand {
    let values = vec![Assignment::plain(TARGET_ROLE, TEMPORARY_STOP)];
    let edits = vec![ConfigEdit::Set { target: SettingTarget::Meta(id.to_owned()), values }];
    EditCommand { text: format!("resource stop {id}"), line: None, forced: false, edits }
}
