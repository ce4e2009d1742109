//! The explanation of an incident: one ranked list from all that hatui has. The views only draw it.
//!
//! An incident is a group of the outline, so its first entry is the cause in the headline. `involved.rs` decides what else belongs to it.

use std::collections::BTreeSet;

use super::involved::InvolvedThings;
use super::last_change::changes_behind;
use super::outline::is_same_failure;
use super::owners::owners_in;
use super::{Finding, FindingGroup, GroupRelation, Quote, Rule, Severity};
use crate::model::cluster::equipment::TroubleComparison;
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::values::fixes::{Fix, Remedy, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::state_macros::states;
use crate::model::values::text::Text;
use crate::wire::Stamp;

/// The most quoted lines of an entry at the top, so that the fix is among the first ten lines.
pub const FIRST_QUOTES: usize = 3;

const MOST_CHANGES: usize = 3;

states! {
    /// What an entry tells, in the order of their rank.
    EntryKind {
        /// The finding from which the others follow.
        Cause = "cause",
        /// What began it, by the nodes' records.
        FirstFailure = "first-failure",
        /// What was logged when a state began in which no operation has failed.
        Earlier = "earlier",
        /// The resource whose address, mount point or device a quoted line names.
        Owner = "owner",
        /// Whether the device of a failed fencing answers.
        Ping = "ping",
        /// A finding that can cause such a trouble.
        Suspect = "suspect",
        /// How a node in trouble differs from its peer.
        Difference = "difference",
        /// What was changed since it last worked.
        LastChange = "last-change",
        /// Any other file that differs, and has changed just before.
        ChangedFile = "changed-file",
        /// A line that Corosync keeps logging.
        Logged = "logged",
        /// Another finding about the same thing.
        Finding = "finding",
        /// A finding that follows from the cause.
        Consequence = "consequence",
        /// What differs on most pairs of nodes, or has changed on both.
        Background = "background",
    }
}

impl EntryKind {
    /// How many entries of this kind the top of the list has.
    fn most_at_top(self) -> usize {
        match self {
            Self::Cause | Self::FirstFailure | Self::LastChange | Self::Finding => 1,
            Self::Earlier
            | Self::Owner
            | Self::Ping
            | Self::Suspect
            | Self::Difference
            | Self::ChangedFile
            | Self::Logged => 2,
            Self::Consequence | Self::Background => 0,
        }
    }
}

#[derive(Debug, Clone)]
pub struct ExplanationEntry {
    pub kind: EntryKind,
    pub title: Text,
    /// When it happened; `None`: it is a state.
    pub at: Option<Stamp>,
    /// The position of its finding.
    pub finding: Option<usize>,
    /// The lines that tell most, and that no entry of a higher rank has.
    pub quotes: Vec<Quote>,
    /// All lines in their order, if there are more.
    pub(super) whole_quotation: Option<Vec<Quote>>,
    /// Its own fix, as far as the fix of the incident lacks it.
    pub steps: Vec<Fix>,
}

#[derive(Debug, Clone)]
pub struct IncidentExplanation {
    pub severity: Severity,
    /// By rank. The first is the cause.
    pub entries: Vec<ExplanationEntry>,
    /// What brings the services back now, then the fix of the cause, then the cleanups that it needs.
    steps: Vec<Fix>,
    /// Whether only the scheduler's answer for each node can tell more.
    is_unexplained: bool,
    pub has_differing_files: bool,
}

/// Which incidents are asked for.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub enum ExplanationScope {
    #[default]
    Cluster,
    Node(NodeName),
    Resource(ResourceId),
}

impl ExplanationEntry {
    pub(super) fn new(kind: EntryKind, title: impl Into<Text>) -> Self {
        let (quotes, steps) = (Vec::new(), Vec::new());
        Self { kind, title: title.into(), at: None, finding: None, quotes, whole_quotation: None, steps }
    }

    fn of_finding(kind: EntryKind, cluster: &Cluster, position: usize) -> Self {
        let problem = &cluster.findings()[position];
        let entry =
            Self { finding: Some(position), steps: problem.steps.clone(), ..Self::new(kind, problem.title.clone()) };
        entry.quoting(problem, 0, None)
    }

    pub fn all_quotes(&self) -> &[Quote] {
        self.whole_quotation.as_deref().unwrap_or(&self.quotes)
    }

    /// `shown`: the finding whose lines are left out.
    fn quoting(mut self, problem: &Finding, most: usize, shown: Option<&Finding>) -> Self {
        let is_new = |quote: &&Quote| shown.is_none_or(|shown| !shown.has_quote(quote));
        self.quotes = problem.telling_quotes(FIRST_QUOTES).into_iter().filter(is_new).take(most).cloned().collect();
        let whole: Vec<Quote> = problem.quotes.iter().filter(is_new).cloned().collect();
        self.whole_quotation = (whole.len() > self.quotes.len()).then_some(whole);
        self
    }
}

impl IncidentExplanation {
    /// The entries that `status` shows.
    pub fn top(&self) -> Vec<&ExplanationEntry> {
        let kinds = self.entries.chunk_by(|one, next| one.kind == next.kind);
        kinds.flat_map(|entries| entries.iter().take(entries[0].kind.most_at_top())).collect()
    }

    /// The fix below the top. It names `why` only if that has more to show.
    pub fn steps_at_top(&self) -> Vec<Fix> {
        let is_evidence =
            |entry: &&ExplanationEntry| entry.kind.most_at_top() > 0 && entry.kind != EntryKind::LastChange;
        let has_more_entries =
            self.entries.iter().filter(is_evidence).count() > self.top().into_iter().filter(is_evidence).count();
        let has_more_quotes = self.entries.iter().any(|entry| entry.whole_quotation.is_some());
        let has_more = self.is_unexplained || self.has_differing_files || has_more_entries || has_more_quotes;
        self.without_searches(&self.steps, has_more)
    }

    /// The fix below the whole list.
    pub fn steps(&self) -> Vec<Fix> {
        self.without_searches(&self.steps, false)
    }

    /// The fix of an entry within the whole list.
    pub fn steps_of(&self, entry: &ExplanationEntry) -> Vec<Fix> {
        self.without_searches(&entry.steps, false)
    }

    fn without_searches(&self, steps: &[Fix], keeps_why: bool) -> Vec<Fix> {
        let has_quotes = self.entries.iter().any(|entry| !entry.quotes.is_empty());
        let is_shown = |search: &Remedy| if matches!(search, Remedy::Why(_)) { !keeps_why } else { has_quotes };
        steps.iter().filter_map(|step| step.clone().without_search(is_shown).if_any()).collect()
    }
}

impl Cluster {
    /// The explanation of the trouble in the headline.
    pub fn first_explanation(&self, now: Stamp) -> Option<IncidentExplanation> {
        let group = self.outline().groups.first().filter(|group| group.severity > Severity::Info)?;
        self.explanation_of(group, now)
    }

    /// `None`: its finding is ignored.
    pub fn explanation_of(&self, group: &FindingGroup, now: Stamp) -> Option<IncidentExplanation> {
        let index = ResourceIndex::of(self);
        Some(OpenIncident::of(self, &index, group, now)?.explain())
    }

    /// Why each of these services is down: the cause of the critical incident that is about it, or else of the first in its scope.
    pub fn causes_of(&self, services: &[&ResourceId], now: Stamp) -> Vec<Option<&Finding>> {
        let index = ResourceIndex::of(self);
        let critical = self.outline().groups.iter().filter(|group| group.severity == Severity::Critical);
        let incidents: Vec<_> = critical.filter_map(|group| OpenIncident::of(self, &index, group, now)).collect();
        let mut causes = Vec::new();
        for id in services {
            let (scope, asked) = (ExplanationScope::Resource((*id).clone()), InvolvedThings::of_resource(&index, id));
            let is_own = |problem: &&Finding| {
                let root = problem.subject.resource().and_then(|part| index.root(part));
                problem.rule != Rule::FirstFailure && root.is_some_and(|root| root.id() == *id)
            };
            let own = incidents.iter().find(|incident| incident.problems.iter().any(is_own));
            let incident = own.or_else(|| incidents.iter().find(|incident| incident.is_in(&scope, &asked)));
            causes.push(incident.map(|incident| &self.findings()[incident.group.lead]));
        }
        causes
    }

    /// The incidents in a scope, the worst first. One that is an entry of an earlier one is left out.
    pub fn explanations(&self, scope: &ExplanationScope, now: Stamp) -> Vec<IncidentExplanation> {
        let index = ResourceIndex::of(self);
        let asked = match scope {
            ExplanationScope::Resource(id) => InvolvedThings::of_resource(&index, id),
            ExplanationScope::Cluster | ExplanationScope::Node(_) => InvolvedThings::default(),
        };
        let mut all = Vec::new();
        let mut shown = BTreeSet::new();
        for group in &self.outline().groups {
            let Some(incident) = OpenIncident::of(self, &index, group, now) else { continue };
            if !shown.contains(&group.lead) && incident.is_in(scope, &asked) {
                let explanation = incident.explain();
                shown.extend(explanation.entries.iter().filter_map(|entry| entry.finding));
                all.push(explanation);
            }
        }
        all
    }
}

struct OpenIncident<'a> {
    cluster: &'a Cluster,
    index: &'a ResourceIndex<'a>,
    group: &'a FindingGroup,
    now: Stamp,
    /// The cause, what follows from it, and the first failure.
    problems: Vec<&'a Finding>,
    /// Its position, unless the cause is that failure.
    first_failure: Option<usize>,
    is_in_headline: bool,
    things: InvolvedThings,
}

impl<'a> OpenIncident<'a> {
    fn of(cluster: &'a Cluster, index: &'a ResourceIndex<'a>, group: &'a FindingGroup, now: Stamp) -> Option<Self> {
        let all = cluster.findings();
        let cause = all.get(group.lead).filter(|cause| !cause.is_ignored)?;
        if cause.rule == Rule::FirstFailure && group.members.is_empty() {
            return None;
        }
        let is_in_headline = cluster.outline().groups.first().is_some_and(|first| first.lead == group.lead);
        let mut first_failure = cluster.counted_findings().position(|own| own.rule == Rule::FirstFailure);
        first_failure.take_if(|first| !is_in_headline || *first == group.lead || is_same_failure(cause, &all[*first]));
        let problems: Vec<&Finding> = group.positions().chain(first_failure).map(|position| &all[position]).collect();
        let things = InvolvedThings::of(cluster, index, &problems);
        Some(Self { cluster, index, group, now, problems, first_failure, is_in_headline, things })
    }

    fn cause(&self) -> &'a Finding {
        &self.cluster.findings()[self.group.lead]
    }

    fn is_in(&self, scope: &ExplanationScope, asked: &InvolvedThings) -> bool {
        let is_trouble = self.group.severity > Severity::Info;
        let is_of_all = self.things.has_membership && self.group.severity == Severity::Critical;
        match scope {
            ExplanationScope::Cluster => is_trouble,
            ExplanationScope::Node(node) => {
                let involves = self.problems.iter().any(|own| own.subject.involves(node));
                is_trouble && (is_of_all || involves || self.things.nodes.contains(node))
            }
            ExplanationScope::Resource(id) => {
                let is_subject = self.problems.iter().any(|own| asked.is_subject(self.cluster, self.index, own));
                let is_hit = !self.things.resources.is_disjoint(&asked.resources);
                // Any trouble can be why a service is down, and the state of a node concerns each resource.
                let is_of_node = self.things.has_membership || self.cause().rule.is_node_state();
                let may_concern = self.is_in_headline && (is_of_node || self.cluster.is_down(id, self.now));
                (is_subject && (is_trouble || self.cause().rule.row().causes.is_some()))
                    || (is_trouble && (is_hit || may_concern))
            }
        }
    }

    fn explain(&self) -> IncidentExplanation {
        let (cluster, cause) = (self.cluster, self.cause());
        let mut entries = vec![self.cause_entry()];
        if let Some(position) = self.first_failure {
            let first = &cluster.findings()[position];
            let entry = ExplanationEntry::of_finding(EntryKind::FirstFailure, cluster, position);
            entries.push(ExplanationEntry {
                at: Some(first.since),
                steps: Vec::new(),
                ..entry.quoting(first, FIRST_QUOTES, None)
            });
        }
        if self.is_in_headline && cluster.open_incident(self.now).is_none_or(|incident| incident.failures.is_empty()) {
            entries.extend(super::beginning::entries(cluster, self.index, &self.problems, &self.things, self.now));
        }
        entries.extend(self.related_findings());
        let quotes = entries.iter().flat_map(ExplanationEntry::all_quotes).map(|quote| quote.line.description.as_str());
        // The title of a failure quotes the exit reason of its agent.
        let failures = [cause].into_iter().chain(self.first_failure.map(|position| &cluster.findings()[position]));
        let failures = failures.filter(|own| own.rule.is_failure() || own.rule == Rule::FirstFailure);
        let lines = quotes.chain(failures.map(|failure| failure.title.as_str()));
        let owners = owners_in(cluster, self.index, lines, cause.subject.resource());
        entries.extend(owners.into_iter().map(|line| ExplanationEntry::new(EntryKind::Owner, line)));
        for result in cluster.failure_details().pings.iter().filter(|_| self.things.has_fencing) {
            let entry = ExplanationEntry::new(EntryKind::Ping, result.to_string());
            entries.push(ExplanationEntry { at: Some(result.at), ..entry });
        }
        let has_differing_files = self.add_comparisons(&mut entries);
        // A fencing that follows from the first failure has worked.
        let doubts_devices = self.things.has_fencing && cause.rule != Rule::FirstFailure;
        let changes = changes_behind(cluster, self.index, &self.problems, doubts_devices, self.now);
        let without_failure = cluster.open_incident(self.now).filter(|incident| incident.first_failures().is_empty());
        let beginning = without_failure.map(|incident| incident.began);
        for change in changes.into_iter().take(MOST_CHANGES) {
            // An incident without a failure can have begun with nothing but this change.
            if beginning == Some(change.at) {
                entries.retain(|entry| entry.kind != EntryKind::FirstFailure);
            }
            let entry = ExplanationEntry::new(EntryKind::LastChange, change.description.clone());
            entries.push(ExplanationEntry { at: Some(change.at), ..entry });
        }
        for line in cluster.readiness().inspection.repeated_lines.iter().filter(|_| self.things.has_membership) {
            entries.push(ExplanationEntry::new(EntryKind::Logged, line.description()));
        }
        let follows = self.group.relation == GroupRelation::Consequences;
        for position in &self.group.members {
            let kind = if follows { EntryKind::Consequence } else { EntryKind::Background };
            let entry = ExplanationEntry::of_finding(kind, cluster, *position);
            let ends_with_cause = follows && cluster.findings()[*position].rule.ends_with_cause();
            let steps = if ends_with_cause { Vec::new() } else { entry.steps.clone() };
            entries.push(ExplanationEntry { steps, whole_quotation: None, ..entry });
        }
        entries.sort_by_key(|entry| entry.kind);
        let steps = self.steps();
        for entry in &mut entries {
            entry.steps.retain(|step| !steps.contains(step));
        }
        let is_unexplained = cause.rule.is_stop() || cause.rule == Rule::KeptOff;
        IncidentExplanation { severity: self.group.severity, entries, steps, is_unexplained, has_differing_files }
    }

    /// After a first failure with lines of its own, only a later failure is quoted at the top.
    fn cause_entry(&self) -> ExplanationEntry {
        let cause = self.cause();
        let first = self.first_failure.map(|position| &self.cluster.findings()[position]);
        let first = first.filter(|first| !first.quotes.is_empty());
        let most = if first.is_some() { usize::from(cause.rule.is_failure()) } else { FIRST_QUOTES };
        let quoted = self.group.failed_action(self.cluster).unwrap_or(cause);
        let mut entry = ExplanationEntry::of_finding(EntryKind::Cause, self.cluster, self.group.lead);
        entry.steps.retain(|_| cause.rule != Rule::FirstFailure);
        entry.quoting(quoted, most, first)
    }

    fn related_findings(&self) -> Vec<ExplanationEntry> {
        let mut entries = Vec::new();
        for other in self.cluster.outline().groups.iter().filter(|other| other.lead != self.group.lead) {
            let problem = &self.cluster.findings()[other.lead];
            if !problem.is_ignored && self.things.is_related(self.cluster, self.index, problem) {
                let kind = if problem.rule.row().causes.is_some() { EntryKind::Suspect } else { EntryKind::Finding };
                entries.push(ExplanationEntry::of_finding(kind, self.cluster, other.lead));
            }
        }
        entries
    }

    fn comparisons(&self) -> impl Iterator<Item = &'a TroubleComparison> {
        self.cluster.readiness().inspection.troubles.iter().filter(|comparison| {
            let root = comparison.troubled.resource.as_ref().and_then(|id| self.index.root(id));
            self.is_in_headline || root.is_some_and(|root| self.things.chain.contains(root.id()))
        })
    }

    /// Returns whether files differ.
    fn add_comparisons(&self, entries: &mut Vec<ExplanationEntry>) -> bool {
        let mut has_differing_files = false;
        let mut shown = BTreeSet::new();
        for comparison in self.comparisons() {
            has_differing_files |= !comparison.files.is_empty();
            for (kind, lines) in [
                (EntryKind::Difference, &comparison.evidence),
                (EntryKind::ChangedFile, &comparison.changed_files),
                (EntryKind::Background, &comparison.background),
            ] {
                let new = lines.iter().filter(|line| shown.insert(*line));
                entries.extend(new.map(|line| ExplanationEntry::new(kind, line.clone())));
            }
        }
        has_differing_files
    }

    fn steps(&self) -> Vec<Fix> {
        let (cluster, cause) = (self.cluster, self.cause());
        // What a node lacks is the repair that the cleanup of its failure waits for.
        let lacking = self.comparisons().filter(|own| {
            own.troubled.resource.is_some() && own.troubled.resource.as_ref() == cause.subject.resource()
        });
        let blank = self.comparisons().filter_map(|own| own.blank_disk_fix.as_ref());
        // A first failure is over, and what ends the trouble belongs to the state that it has left.
        let is_left =
            |position: &&usize| cluster.outline().link(**position).is_some_and(|link| link.direct == link.first);
        let left = self.group.members.iter().find(is_left).filter(|_| cause.rule == Rule::FirstFailure);
        let to_end = left.map_or(cause, |position| &cluster.findings()[*position]);
        let repair = blank.chain(lacking.flat_map(|comparison| &comparison.fixes)).next();
        let mut steps = to_end.steps.clone();
        // What may run twice is stopped before anything is repaired.
        let is_unproven = cause.rule == Rule::StopUnproven;
        if let Some(repair) = repair {
            steps.insert(usize::from(is_unproven).min(steps.len()), repair.clone());
        }
        let absent = cluster.absent_nodes(self.now);
        let roots = self.things.resources.iter().filter_map(|id| self.index.root(id));
        for way in
            roots.filter(|root| root.is_down(&absent)).filter_map(|root| cluster.way_back(self.index, root, self.now))
        {
            // The findings lack it if the cause of a fencing must be repaired first.
            let is_offered = self.problems.iter().any(|problem| problem.steps.first() == Some(&way.fix));
            if is_offered && !steps.first().is_some_and(|step| way.is_in(step)) {
                steps.retain(|step| *step != way.fix);
                steps.insert(0, way.fix);
            }
        }
        let consequences = self.group.members.iter().filter(|_| self.group.relation == GroupRelation::Consequences);
        for failed in consequences.map(|position| &cluster.findings()[*position]).filter(|own| own.rule.is_failure()) {
            let cleanup = failed.subject.resource().map(|id| Remedy::Cleanup(id.clone()));
            if let Some(cleanup) =
                cleanup.filter(|cleanup| failed.steps.iter().any(|step| step.names(|own| own == cleanup)))
                && let Remedy::Cleanup(id) = &cleanup
                && !cause.rule.is_failure()
                && !is_unproven
            {
                steps.push(fix!["then: ", Fix::cleanup(id)].without_keys());
            }
        }
        steps
    }
}
