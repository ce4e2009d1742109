//! Where a name and its value are written, so that the value is in force and nothing else changes.
//!
//! | the value in force | the new value goes |
//! |---|---|
//! | is written in the element itself | into that pair; only with `--force` if others refer to it |
//! | comes from a template or through an `id-ref` | into a set of the element with a higher score |
//! | is inherited, or there is none | into a set of the element that nothing else uses |

use core::iter::successors;

use super::editor::{Editor, refusal, see_config};
use super::values::{cib_value, element, require_distinct};
use super::{Assignment, Checked};
use crate::model::tools::cib::{
    CibBranch, CibDocument, CibElement, CibRevision, CibSetting, CibValue, SetKind, SettingOrigin,
};
use crate::model::units::list;
use crate::model::{Fix, Score};

const BOOTSTRAP_OPTIONS: &str = "cib-bootstrap-options";
const EDIT_XML: &str = "change it with `pcs cluster edit` or `crm configure edit`";

/// An element with sets, which is found again in each revision.
#[derive(Clone, Copy)]
pub(super) enum SetOwner<'a> {
    Section(&'static str),
    Element { name: &'a str, id: &'a str },
}

impl<'a> SetOwner<'a> {
    pub(super) fn of(element: CibElement<'a>) -> Self {
        Self::Element { name: element.name(), id: element.id() }
    }

    pub(super) fn find(self, document: &CibDocument) -> Option<CibElement<'_>> {
        match self {
            Self::Section(name) => document.root().section(name),
            Self::Element { name, id } => document.root().lookup(name, id),
        }
    }
}

impl Editor<'_> {
    pub(super) fn write_pairs(&mut self, owner: SetOwner<'_>, kind: SetKind, values: &[Assignment]) -> Checked {
        require_distinct(values)?;
        for assignment in values {
            let value = cib_value(assignment)?;
            if let (SetOwner::Section(name), Some(_), None) = (owner, &value, owner.find(&self.document())) {
                self.append_to(name, []);
            }
            let before = self.document();
            let Some(old) = owner.find(&before) else { continue };
            match &value {
                Some(value) => self.write_pair(old, kind, &assignment.name, value.clone())?,
                None => self.remove_pairs(old, kind, &assignment.name)?,
            }
            if let Some(new) = owner.find(&self.document()) {
                self.check_effect(new, kind, &assignment.name, value.as_ref())?;
            }
        }
        Ok(())
    }

    fn write_pair(&mut self, owner: CibElement<'_>, kind: SetKind, name: &str, value: CibValue) -> Checked {
        let resolution = owner.resolve(kind, name);
        let rival = resolution.unconditional.filter(is_near);
        match rival {
            Some(setting) if *setting.value == value => return Ok(()),
            Some(setting) if is_own(setting) => {
                self.check_unshared(owner, setting.pair, name);
                let pair = CibBranch::of(setting.pair).with_value("value", Some(value));
                self.commit(CibRevision::default().replace(setting.pair, [pair]));
                return Ok(());
            }
            // A new pair could take precedence over the rule.
            _ if resolution.conditional.iter().any(is_near) => return Err(decided_by_rule(owner, name)),
            Some(setting) => {
                self.note(format!("{} gets its own {name}; that of {} stays", label(owner), holder(setting.pair)));
            }
            None => {}
        }
        // The versions of Pacemaker order sets with the same score differently.
        let rival_score = rival.and_then(|_| highest_score(owner, kind, name));
        let mut usable: Vec<_> = unconditional_sets(owner, kind)
            .filter(|set| Some(score(*set)) > rival_score && other_users(owner, *set).is_empty())
            .collect();
        usable.sort_by_key(|set| set.id() != BOOTSTRAP_OPTIONS);
        let set_id = usable.first().map_or_else(|| self.free_id(&set_id(owner, kind)), |set| set.id().to_owned());
        let pair = element("nvpair", &self.free_id(&format!("{set_id}-{name}")), &[]);
        let pair = pair.with("name", name).with_value("value", Some(value));
        if let Some(set) = usable.first() {
            self.commit(CibRevision::default().append(*set, [pair]));
        } else {
            let score = rival_score.map(|score| Assignment::plain("score", &above(score).to_string()));
            let set = element(kind.tag(), &set_id, score.as_slice()).with_children([pair]);
            self.commit(CibRevision::default().append(owner, [set]));
        }
        Ok(())
    }

    /// Removes the overridden pairs too, because one of them would come into force.
    fn remove_pairs(&mut self, owner: CibElement<'_>, kind: SetKind, name: &str) -> Checked {
        let pairs: Vec<_> = unconditional_sets(owner, kind).flat_map(|set| pairs_named(set, name)).collect();
        if pairs.is_empty() {
            let resolution = owner.resolve(kind, name);
            if let Some(setting) = resolution.unconditional.filter(is_near) {
                let message = format!("{name} of {} is set in {}", label(owner), holder(setting.pair));
                return Err(refusal(message, Fix::advice("remove it there, or give another value")));
            }
            return if resolution.conditional.iter().any(is_near) { Err(decided_by_rule(owner, name)) } else { Ok(()) };
        }
        for set in pairs.iter().filter_map(|pair| pair.parent()) {
            self.check_unshared(owner, set, name);
        }
        self.commit_removal(CibRevision::default().remove(pairs));
        Ok(())
    }

    /// Asks the resolver whether the change has the effect that the operator expects.
    fn check_effect(&mut self, owner: CibElement<'_>, kind: SetKind, name: &str, value: Option<&CibValue>) -> Checked {
        let subject = format!("{name} of {}", label(owner));
        let resolution = owner.resolve(kind, name);
        if let Some(rule) = resolution.conditional.first().and_then(|setting| setting.rule?.referenced()) {
            self.warn(format!("{subject} has another value while the rule {} applies", rule.id()), see_config());
        }
        if value.is_some() && resolution.unconditional.map(|setting| setting.value) != value {
            return Err(refusal(format!("the new {subject} would not be in force"), Fix::advice(EDIT_XML)));
        }
        if let Some(setting) = resolution.unconditional.filter(|_| value.is_none()) {
            self.note(format!("{subject} now comes from {}", holder(setting.pair)));
        }
        let members = owner.resources().skip(1).filter(|member| {
            let own = member.resolve(kind, name).unconditional.filter(is_near);
            own.zip(value).is_some_and(|(own, value)| own.value != value)
        });
        let members: Vec<_> = members.map(CibElement::id).collect();
        if !members.is_empty() {
            self.warn(format!("{name} is also set in {}", list(&members)), Fix::advice("remove it there"));
        }
        Ok(())
    }

    /// Objects to a change of `part` that would reach other elements than its owner.
    pub(super) fn check_unshared(&mut self, owner: CibElement<'_>, part: CibElement<'_>, subject: &str) {
        let others = other_users(owner, part);
        if !others.is_empty() {
            let message = format!("{subject} of {} is shared: it also changes for {}", label(owner), list(&others));
            self.object(message, Fix::advice("remove the id-ref with pcs or crm"));
        }
    }
}

fn decided_by_rule(owner: CibElement<'_>, name: &str) -> super::EditError {
    refusal(format!("{name} of {} is set by a rule, which hatui does not edit", label(owner)), Fix::advice(EDIT_XML))
}

/// Whether a setting competes by its score with the sets of the element.
fn is_near(setting: &CibSetting<'_>) -> bool {
    setting.origin <= SettingOrigin::Template
}

fn is_own(setting: CibSetting<'_>) -> bool {
    setting.origin == SettingOrigin::Own && setting.is_in_owner() && setting.pair.get("name") == setting.name
}

fn unconditional_sets(owner: CibElement<'_>, kind: SetKind) -> impl Iterator<Item = CibElement<'_>> {
    owner.each(kind.tag()).filter(|set| set.attribute("id-ref").is_none() && set.child("rule").is_none())
}

fn pairs_named<'c>(set: CibElement<'c>, name: &str) -> impl Iterator<Item = CibElement<'c>> {
    set.each("nvpair")
        .filter(move |pair| pair.attribute("name").or_else(|| pair.referenced()?.attribute("name")) == Some(name))
}

fn score(set: CibElement<'_>) -> Score {
    Score::parse(set.get("score")).unwrap_or(Score::Of(0))
}

fn highest_score(owner: CibElement<'_>, kind: SetKind, name: &str) -> Option<Score> {
    let sets = owner.template().into_iter().chain([owner]).flat_map(|holder| holder.each(kind.tag()));
    sets.filter_map(CibElement::referenced).filter(|set| pairs_named(*set, name).next().is_some()).map(score).max()
}

fn above(score: Score) -> Score {
    match score {
        Score::MinusInfinity => Score::Of(0),
        Score::Of(number) => Score::new(i64::from(number) + 1),
        Score::Infinity => Score::Infinity,
    }
}

/// The id that Pacemaker's own tools give to such a set.
fn set_id(owner: CibElement<'_>, kind: SetKind) -> String {
    match (owner.name(), kind) {
        (_, SetKind::Options) => BOOTSTRAP_OPTIONS.to_owned(),
        ("node", SetKind::Instance) => format!("nodes-{}", owner.id()),
        ("node", _) => format!("nodes-{}-{}", owner.id(), kind.tag()),
        _ => format!("{}-{}", label(owner), kind.tag()),
    }
}

/// The elements that refer to `part` of `owner`, or to the set around it.
fn other_users<'c>(owner: CibElement<'c>, part: CibElement<'c>) -> Vec<&'c str> {
    let ids: Vec<_> = outwards(part).take_while(|outer| !outer.is_same(owner)).map(CibElement::id).collect();
    let all = outwards(owner).last().unwrap_or(owner).tree();
    let mut users: Vec<_> =
        all.filter(|element| element.attribute("id-ref").is_some_and(|id| ids.contains(&id))).map(holder).collect();
    users.dedup();
    users
}

fn outwards(element: CibElement<'_>) -> impl Iterator<Item = CibElement<'_>> {
    successors(Some(element), |inner| inner.parent())
}

/// The resource, template, node or section in which a pair, a set or a list of operations is written.
pub(super) fn holder(part: CibElement<'_>) -> &str {
    outwards(part).nth(if matches!(part.name(), "nvpair" | "op") { 2 } else { 1 }).map_or("", label)
}

fn label(element: CibElement<'_>) -> &str {
    element.attribute("uname").or(element.attribute("id")).unwrap_or(element.name())
}
