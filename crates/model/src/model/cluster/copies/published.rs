//! What the CIB tells about one copy, and the texts of its profile with that copy's values.

use crate::model::cluster::reducer::Cluster;
use crate::model::tools::copies::profiles::{Marks, ProfileStep, SignSource, fill};
use crate::model::tools::copies::{CopyRole, CopySet, DataCopy};
use crate::model::tools::pacemaker::config::Score;
use crate::model::tools::pacemaker::status::Failure;
use crate::model::values::fixes::{Fix, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Argv;

/// The copy of a database on one node, as the CIB has it.
#[derive(Clone, Copy)]
pub struct PublishedCopy<'a> {
    cluster: &'a Cluster,
    set: &'a CopySet,
    node: &'a NodeName,
}

impl Cluster {
    pub fn published<'a>(&'a self, set: &'a CopySet, node: &'a NodeName) -> PublishedCopy<'a> {
        PublishedCopy { cluster: self, set, node }
    }

    /// The attribute of a node, or of the host of its bundle. The status lacks those of a node that is away.
    fn node_attribute(&self, node: &NodeName, name: &str) -> Option<&str> {
        let status = self.state().status.as_deref()?;
        let host = status.host_of(node);
        let is_wanted = |owner: &str, own: &str| {
            own == name && (owner == node.as_str() || host.is_some_and(|host| host.as_str() == owner))
        };
        let shown = status.attributes.iter().find(|(owner, own, _)| is_wanted(owner, own));
        shown.map(|(.., value)| value.as_str()).or_else(|| {
            let source = self.views().get(&self.state().source.as_ref()?.0)?;
            let mut permanent = source.node_attributes.as_ref()?.value.iter();
            permanent.find(|(owner, own, _)| is_wanted(owner, own)).map(|(.., value)| value.as_str())
        })
    }

    /// The promotion score that an agent has set on a node.
    pub fn promotion_score(&self, id: &ResourceId, node: &NodeName) -> Option<&str> {
        self.node_attribute(node, &format!("master-{}", id.without_instance()))
    }

    /// That score if it is negative: the agent's veto against a promotion.
    pub fn veto(&self, id: &ResourceId, node: &NodeName) -> Option<Score> {
        Score::parse(self.promotion_score(id, node)?).filter(|score| *score < Score::Of(0))
    }
}

impl<'a> PublishedCopy<'a> {
    /// The copy with the state of the first sign that is there.
    pub(super) fn read(self, copy: DataCopy) -> DataCopy {
        let profile = self.set.profile;
        let signs = if copy.role == CopyRole::Stopped { profile.stopped_signs } else { profile.signs };
        let Some(sign) = signs.iter().find(|sign| self.shows(sign.marks)) else { return copy };
        let cause = (!sign.cause.is_empty()).then(|| Text::new(sign.cause));
        DataCopy { state: sign.state, cause, commit_wait: sign.commit_wait, ..copy }
    }

    /// Whether the configuration names this node, or an agent has left something there.
    pub(super) fn has_trace(self) -> bool {
        let profile = self.set.profile;
        let lists = profile.members.iter().filter_map(|name| self.parameter(name));
        let mut named = lists.flat_map(|list| list.split([',', ';', ':', '/', ' ']));
        let sources = profile.stopped_signs.iter().filter_map(|sign| Some(sign.marks.first()?.0));
        sources.chain([SignSource::Score]).any(|source| self.value(source).is_some())
            || self.failure().is_some()
            || self.shows(profile.last_primary)
            || named.any(|name| name == self.node.as_str())
    }

    /// Whether its agent would offer it while no primary runs.
    pub fn may_be_first(self) -> bool {
        self.set.last_primary.as_ref().is_none_or(|last| last == self.node)
            || !self.shows(self.set.profile.no_first_promotion)
    }

    fn failure(self) -> Option<&'a Failure> {
        let mut failures = self.cluster.state().status.iter().flat_map(|status| &status.failures);
        failures.find(|failure| failure.node == *self.node && failure.is_of(&self.set.name))
    }

    pub(crate) fn shows(self, marks: Marks) -> bool {
        !marks.is_empty()
            && marks.iter().all(|(source, test)| test.passes(self.value(*source), |text| self.filled(text)))
    }

    pub(crate) fn value(self, source: SignSource) -> Option<&'a str> {
        let Self { cluster, set, node } = self;
        match source {
            SignSource::ScoreWhileAway if cluster.state().node(node)?.state.is_up() => None,
            SignSource::Score | SignSource::ScoreWhileAway => cluster.promotion_score(&set.name, node),
            SignSource::Attribute(name) => cluster.node_attribute(node, &self.filled(name)),
            SignSource::Property(name) => {
                let name = self.filled(name);
                let shown = || cluster.option(&name).map(Text::as_str);
                cluster.whole_cib().and_then(|cib| cib.root().option(&name)).or_else(shown)
            }
            SignSource::Parameter(name) => self.parameter(name),
            SignSource::ExitReason => self.failure()?.reason.as_deref(),
            SignSource::CheckLevel => {
                let operations = cluster.configured_resource(&set.name)?.operations().into_iter();
                operations.filter_map(|own| own.parameter("OCF_CHECK_LEVEL")).find(|level| *level != "0")
            }
        }
    }

    fn parameter(self, name: &str) -> Option<&'a str> {
        self.cluster.configured_resource(&self.set.name)?.parameter(name).filter(|value| !value.is_empty())
    }

    /// A text of the profile with its values.
    fn filled(self, text: &str) -> String {
        fill(text, |name| self.named(name))
    }

    fn named(self, name: &str) -> String {
        let value = match name {
            "id" => Some(self.set.name.to_string()),
            "service" => Some(self.set.service.to_string()),
            "node" => Some(self.node.to_string()),
            "primary" => Some(self.set.primary().map_or("the primary", |copy| &copy.node).to_owned()),
            "sid" => self.parameter("SID").or_else(|| self.published_sid()).map(str::to_lowercase),
            "site" => self.value(SignSource::Attribute("hana_{sid}_site")).map(str::to_owned),
            _ => self
                .parameter(name)
                .map(str::to_owned)
                .or_else(|| Some(self.filled(self.set.profile.default_of(name)?))),
        };
        value.unwrap_or_default()
    }

    /// For a user who may not read the resources.
    fn published_sid(self) -> Option<&'a str> {
        let mut attributes = self.cluster.state().status.iter().flat_map(|status| &status.attributes);
        attributes.find_map(|(_, name, _)| name.strip_prefix("hana_")?.strip_suffix("_clone_state"))
    }

    /// The arguments with which its instance is asked; empty: it cannot be.
    pub fn question(self, role: CopyRole) -> Vec<String> {
        let profile = self.set.profile;
        let question = if role == CopyRole::Stopped { profile.stopped_question } else { profile.question };
        question.iter().map(|text| self.filled(text)).collect()
    }

    fn steps(self, steps: &[ProfileStep]) -> Vec<Fix> {
        let step = |(text, command): &ProfileStep| match command.split_first() {
            Some((program, rest)) => {
                fix![self.filled(text), Argv::new(program).args(rest.iter().map(|word| self.filled(word)))]
            }
            None => Fix::advice(self.filled(text)),
        };
        steps.iter().map(step).collect()
    }

    /// The work that makes an old primary a replica.
    pub(crate) fn repair_steps(self) -> Vec<Fix> {
        let Some(repair) = self.set.profile.repair else { return Vec::new() };
        let is_last = self.set.last_primary.as_ref() == Some(self.node) && !repair.last_steps.is_empty();
        self.steps(if is_last { repair.last_steps } else { repair.steps })
    }

    /// The maker's procedure for a takeover, where a move is none.
    pub(crate) fn procedure(self) -> Vec<Fix> {
        self.steps(self.set.profile.procedure)
    }

    /// What this copy must be after it was lost as the primary: `rewound or rebuilt`. `None`: it follows by itself.
    pub fn need_after_loss(self) -> Option<&'static str> {
        let repair = self.set.profile.repair?;
        let switch = repair.switch.and_then(|name| self.parameter(name));
        (!crate::model::tools::cib::is_true(switch)).then_some(repair.need)
    }
}
