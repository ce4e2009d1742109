//! The findings as a reader gets them: each first cause once, with what follows from it.
//!
//! Findings are named by their positions in the list of the cluster, which begins with the worst.

use core::cmp::Reverse;
use std::collections::{BTreeMap, VecDeque};

use super::causes::direct_causes;
use super::rule::CanCause;
use super::{Finding, Rule, Severity};
use crate::model::cluster::reducer::Cluster;
use crate::model::values::text::Text;
use crate::model::values::units::count;
use crate::wire::Stamp;

/// From this number on, the findings of one rule and severity stand under the first of them.
const MANY_ALIKE: usize = 4;

#[derive(Debug, Clone, Default)]
pub struct FindingOutline {
    /// The worst first.
    pub groups: Vec<FindingGroup>,
    /// For each finding; `None`: it is a first cause.
    links: Vec<Option<CauseLink>>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct CauseLink {
    pub direct: usize,
    pub first: usize,
}

/// A finding, and those that stand under it.
#[derive(Debug, Clone)]
pub struct FindingGroup {
    pub lead: usize,
    pub members: Vec<usize>,
    pub relation: GroupRelation,
    /// That of its worst finding.
    pub severity: Severity,
    /// The title of the lead, with the size of the group.
    pub title: Text,
    /// That end of the title: `; web waits for it`.
    pub(crate) size_clause: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum GroupRelation {
    /// The members follow from the lead.
    Consequences,
    /// They only have its rule and severity.
    Alike,
}

impl FindingOutline {
    pub(in crate::model) fn of(cluster: &Cluster, now: Stamp) -> Self {
        let problems = cluster.findings();
        // A service that is stopped for no known reason explains less than any other finding.
        let links = select_links(&direct_causes(cluster, now), |position| !problems[position].rule.is_stop());
        let mut members: BTreeMap<usize, Vec<usize>> = BTreeMap::new();
        for (position, link) in links.iter().enumerate() {
            members.entry(link.map_or(position, |link| link.first)).or_default().extend(link.map(|_| position));
        }
        let mut groups: Vec<_> = members.into_iter().map(|(lead, all)| FindingGroup::new(cluster, lead, all)).collect();
        groups.sort_by_cached_key(|group| {
            let worst = &problems[group.worst()];
            // Among stopped services, the cause with the most of them comes first.
            let rule = if worst.rule.is_stop() { Rule::ResourceDown } else { worst.rule };
            // A standing risk gives way to each failure, and stays before the lesser faults of the set-up.
            let is_standing = rule.is_standing() && group.services(cluster).next().is_none();
            let rule = if is_standing { Rule::NoWatchdog } else { rule };
            (worst.is_ignored, Reverse(group.severity), rule, Reverse(group.services(cluster).count()), group.worst())
        });
        let mut groups = join_alike(&groups, problems);
        // The first failure follows the worst finding at once, unless that is the same failure.
        let is_first_failure = |group: &FindingGroup| problems[group.lead].rule == Rule::FirstFailure;
        if let Some(place) = groups.iter().position(|group| is_first_failure(group) && group.members.is_empty()) {
            let first = groups.remove(place);
            if groups.first().is_some_and(|worst| !is_same_failure(&problems[worst.lead], &problems[first.lead])) {
                groups.insert(1, first);
            }
        }
        Self { groups, links }
    }

    pub fn link(&self, position: usize) -> Option<CauseLink> {
        self.links.get(position).copied().flatten()
    }

    /// The group that a finding leads.
    pub fn group_of(&self, position: usize) -> Option<&FindingGroup> {
        self.groups.iter().find(|group| group.lead == position)
    }
}

impl Cluster {
    /// The worst trouble while the nodes still report. That data is missing is no news then.
    pub fn worst_so_far(&self) -> Option<&FindingGroup> {
        self.outline().groups.iter().find(|group| {
            let lead = &self.findings()[group.lead];
            group.severity > Severity::Info
                && !lead.is_ignored
                && !lead.rule.is_missing_data()
                && lead.rule != Rule::Blind
        })
    }
}

impl FindingGroup {
    fn new(cluster: &Cluster, lead: usize, members: Vec<usize>) -> Self {
        let finding = &cluster.findings()[lead];
        let (severity, title) = (&finding.severity, &finding.description());
        let mut group = Self {
            lead,
            members,
            relation: GroupRelation::Consequences,
            severity: *severity,
            title: title.clone(),
            size_clause: String::new(),
        };
        group.severity = cluster.findings()[group.worst()].severity;
        let services: Vec<_> = group.services(cluster).collect();
        group.size_clause = match services.as_slice() {
            [] => String::new(),
            // The connection of a Remote node has the name of that node.
            [one] if one.subject.to_string() == cluster.findings()[lead].subject.to_string() => String::new(),
            [one] => format!("; {} waits for it", one.subject),
            many => format!("; {} wait for it", count(many.len(), "service")),
        };
        group.title = format!("{title}{}", group.size_clause).into();
        group
    }

    pub(crate) fn worst(&self) -> usize {
        self.members.first().map_or(self.lead, |first| self.lead.min(*first))
    }

    pub fn positions(&self) -> impl Iterator<Item = usize> {
        core::iter::once(self.lead).chain(self.members.iter().copied())
    }

    /// The findings of the services that are down because of the lead.
    pub(crate) fn services<'a>(&self, cluster: &'a Cluster) -> impl Iterator<Item = &'a Finding> {
        let members = self.members.iter().filter(|_| self.relation == GroupRelation::Consequences);
        let problems = members.filter_map(|position| cluster.findings().get(*position));
        problems.filter(|problem| problem.rule.is_stop() && problem.severity == Severity::Critical)
    }

    /// The failed or hanging action, if the lead is only its probable cause.
    pub(crate) fn failed_action<'a>(&self, cluster: &'a Cluster) -> Option<&'a Finding> {
        let lead = &cluster.findings()[self.lead];
        let mut members = self.members.iter().map(|position| &cluster.findings()[*position]);
        let effect = members.find(|one| one.rule.is_failure() || one.rule == Rule::OperationSlow);
        let foretells =
            matches!(lead.rule.row().causes, Some(CanCause::Action | CanCause::Promotion | CanCause::Volume));
        effect.filter(|_| foretells && self.relation == GroupRelation::Consequences)
    }

    /// The number of first causes in it.
    pub(crate) fn causes(&self) -> usize {
        match self.relation {
            GroupRelation::Consequences => 1,
            GroupRelation::Alike => 1 + self.members.len(),
        }
    }
}

pub(super) fn is_same_failure(worst: &Finding, first: &Finding) -> bool {
    const ROUNDING: u64 = 3;
    let is_same_time = worst.since.secs().abs_diff(first.since.secs()) <= ROUNDING;
    let has_no_news = first.quotes.iter().all(|quote| worst.has_quote(quote));
    worst.rule.is_failure()
        && worst.subject.resource() == first.subject.resource()
        && (is_same_time || has_no_news && worst.subject.resource().is_some() && !first.quotes.is_empty())
}

fn join_alike(groups: &[FindingGroup], problems: &[Finding]) -> Vec<FindingGroup> {
    let runs = groups.chunk_by(|one, next| {
        one.members.is_empty() && next.members.is_empty() && is_alike(&problems[one.lead], &problems[next.lead])
    });
    let mut joined = Vec::new();
    for run in runs {
        match run {
            [first, others @ ..] if run.len() >= MANY_ALIKE => {
                let size_clause = format!("; {} more of this kind", others.len());
                joined.push(FindingGroup {
                    members: others.iter().map(|other| other.lead).collect(),
                    relation: GroupRelation::Alike,
                    title: format!("{}{size_clause}", first.title).into(),
                    size_clause,
                    ..first.clone()
                });
            }
            _ => joined.extend_from_slice(run),
        }
    }
    joined
}

fn is_alike(one: &Finding, other: &Finding) -> bool {
    one.rule == other.rule && one.severity == other.severity && one.is_ignored == other.is_ignored
}

/// Selects one cause for each finding, so that no circle remains. The search goes outwards from the first causes.
struct LinkSelection {
    consequences: Vec<Vec<usize>>,
    is_reached: Vec<bool>,
    links: Vec<Option<CauseLink>>,
}

fn select_links(causes: &[Vec<usize>], is_telling: impl Fn(usize) -> bool) -> Vec<Option<CauseLink>> {
    let total = causes.len();
    let mut selection = LinkSelection {
        consequences: vec![Vec::new(); total],
        is_reached: vec![false; total],
        links: vec![None; total],
    };
    for (position, direct) in causes.iter().enumerate() {
        for cause in direct {
            selection.consequences[*cause].push(position);
        }
    }
    let mut first_causes: Vec<usize> = (0..total).filter(|position| causes[*position].is_empty()).collect();
    first_causes
        .sort_by_cached_key(|position| (!is_telling(*position), Reverse(selection.consequences[*position].len())));
    for first in first_causes {
        selection.spread(first);
    }
    // What is left depends on a circle. The first finding that a walk along the causes meets twice is a part of it.
    let mut is_walked = vec![false; total];
    for mut position in 0..total {
        while !selection.is_reached[position] && !core::mem::replace(&mut is_walked[position], true) {
            position = causes[position].first().copied().unwrap_or(position);
        }
        selection.spread(position);
    }
    selection.links
}

impl LinkSelection {
    fn spread(&mut self, first: usize) {
        if core::mem::replace(&mut self.is_reached[first], true) {
            return;
        }
        let mut open = VecDeque::from([first]);
        while let Some(direct) = open.pop_front() {
            for &position in &self.consequences[direct] {
                if !core::mem::replace(&mut self.is_reached[position], true) {
                    self.links[position] = Some(CauseLink { direct, first });
                    open.push_back(position);
                }
            }
        }
    }
}
