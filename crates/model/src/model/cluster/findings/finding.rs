//! A finding: a problem of the cluster, or information about it.

use core::cmp::{Ordering, Reverse};

use super::down_title::{DownState, DownTitle};
use super::{Rule, Severity, Topic};
use crate::model::tools::pacemaker::quotations::{LineWeight, LoggedLine};
use crate::model::tools::pacemaker::resource::Item;
use crate::model::values::fixes::{Fix, FixReader, Remedy, fix};
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;
use crate::wire::{Argv, NodeKey, Stamp};

/// How the C library words the errors of system calls. Such a line has a reason, where its neighbours often only report the failure.
const SYSTEM_ERRORS: [&str; 10] = [
    "No such file",
    "No such device",
    "Permission denied",
    "not permitted",
    "already in use",
    "Cannot assign",
    "No space left",
    "Read-only file",
    "resource busy",
    "Input/output error",
];

/// The identity of a finding over time. Keys are ordered by their text.
#[derive(Debug, Clone, PartialEq, Eq, Hash)]
pub struct FindingKey {
    pub rule: Rule,
    /// The node, resource or link; `cluster` for the whole cluster.
    pub subject: Text,
}

impl FindingKey {
    pub(super) fn of(rule: Rule, subject: &Topic) -> Self {
        Self { rule, subject: Text::from(subject.to_string()) }
    }
}

impl Ord for FindingKey {
    fn cmp(&self, other: &Self) -> Ordering {
        (self.rule.id(), &self.subject).cmp(&(other.rule.id(), &other.subject))
    }
}

impl PartialOrd for FindingKey {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

/// A fact that a finding is based on.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Evidence {
    /// The source: the node that reports it.
    pub node: NodeKey,
    /// Since when it reports it, by hatui's clock.
    pub at: Stamp,
    /// The fact, in the words of the tool.
    pub description: Text,
}

/// A problem of the cluster, or information about it. Its rule and its subject identify it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finding {
    pub rule: Rule,
    pub subject: Topic,
    pub key: FindingKey,
    pub severity: Severity,
    /// State and cause in one line, without a full stop.
    pub title: Text,
    /// The parts of the title, if it says that a resource is down.
    pub(crate) down: Option<Box<DownTitle>>,
    /// The consequence, unless the title contains it.
    pub meaning: Option<Text>,
    /// What the cluster itself has logged about it.
    pub quotes: Vec<Quote>,
    pub evidence: Vec<Evidence>,
    /// By hatui's clock.
    pub since: Stamp,
    pub steps: Vec<Fix>,
    /// Whether the operator accepts it, so that it does not count for the verdict.
    pub is_ignored: bool,
    /// Whether it is only the work of a drill or a rolling run, whose turn goes as planned. It counts for the verdict, and alerts nobody.
    pub is_planned: bool,
    /// For whom its fix is worded.
    pub(crate) reader: FixReader,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Quote {
    pub line: Evidence,
    pub weight: LineWeight,
    shape: String,
}

impl Quote {
    pub(super) fn new(node: &NodeKey, at: Stamp, line: LoggedLine) -> Self {
        let evidence = Evidence { node: node.clone(), at, description: line.quote().into() };
        Self { line: evidence, weight: line.weight, shape: line.shape }
    }
}

impl Finding {
    /// A problem without evidence and fix, which begins when it is first found.
    pub(super) fn new(rule: Rule, subject: impl Into<Topic>, severity: Severity, title: impl AsRef<str>) -> Self {
        let subject = subject.into();
        Self {
            rule,
            key: FindingKey::of(rule, &subject),
            subject,
            severity,
            title: Text::new(title.as_ref()),
            down: None,
            meaning: None,
            quotes: Vec::new(),
            evidence: Vec::new(),
            since: Stamp::from_micros(u64::MAX),
            steps: Vec::new(),
            is_ignored: false,
            is_planned: false,
            reader: FixReader::default(),
        }
    }

    /// The critical problem of a resource that does not run.
    pub(super) fn of_down(rule: Rule, id: &ResourceId, state: DownState, cause: impl Into<String>) -> Self {
        let title = DownTitle::new(id, state, cause);
        let problem = Self::new(rule, id, Severity::Critical, title.to_string());
        Self { down: Some(Box::new(title)), ..problem }
    }

    /// Adds a clause to the title, and to its parts.
    pub(super) fn extend_title(&mut self, clause: &str) {
        self.title = format!("{}; {clause}", self.title).into();
        if let Some(down) = &mut self.down {
            down.cause = format!("{}; {clause}", down.cause);
        }
    }

    /// Sets the moment at which it began, where that is known.
    pub(super) fn since(self, since: Stamp) -> Self {
        Self { since, ..self }
    }

    /// Adds a fact that a node has reported since `at`.
    pub(super) fn evidence(mut self, node: &NodeKey, at: Stamp, text: impl AsRef<str>) -> Self {
        self.evidence.push(Evidence { node: node.clone(), at, description: Text::new(text.as_ref()) });
        self
    }

    /// Adds the lines that a node has logged at `at`, unless another node has logged the same.
    pub(super) fn add_quotes(&mut self, node: &NodeKey, at: Stamp, lines: impl IntoIterator<Item = LoggedLine>) {
        for line in lines {
            if !self.quotes.iter().any(|known| known.shape == line.shape) {
                self.quotes.push(Quote::new(node, at, line));
            }
        }
    }

    pub(crate) fn has_quote(&self, quote: &Quote) -> bool {
        self.quotes.iter().any(|own| own.shape == quote.shape)
    }

    /// A routine line or a warning gives way as soon as another one tells of an error. The server's log leaves one line to its agent.
    pub(super) fn telling_quotes(&self, most: usize) -> Vec<&Quote> {
        let weights = self.quotes.iter().map(|quote| quote.weight);
        let best = weights.filter(|weight| *weight != LineWeight::Output).max().unwrap_or(LineWeight::Routine);
        let mut telling: Vec<&Quote> = self.quotes.iter().collect();
        telling.retain(|quote| quote.weight >= best.min(LineWeight::Closing));
        let has_reason = |quote: &Quote| SYSTEM_ERRORS.iter().any(|error| quote.line.description.contains(error));
        let of_agent =
            telling.iter().copied().find(|quote| quote.weight == LineWeight::Error && best == LineWeight::OfProgram);
        let mut numbered: Vec<(usize, &Quote)> = telling.into_iter().enumerate().collect();
        numbered.sort_by_key(|(_, quote)| Reverse((has_reason(quote), Some(*quote) == of_agent, quote.weight)));
        // A log can begin with an earlier trouble, and a message ends with its reason. So the last line of its source has a place too.
        let is_of_best_source = |quote: &Quote| match numbered.first() {
            _ if best == LineWeight::OfProgram => quote.weight == best,
            Some((_, first)) => {
                quote.weight > LineWeight::Closing
                    && (&quote.line.node, quote.line.at) == (&first.line.node, first.line.at)
            }
            None => false,
        };
        let last = numbered.iter().copied().filter(|(_, quote)| is_of_best_source(quote));
        let last = last.max_by_key(|(position, _)| *position);
        numbered.truncate(most);
        if let Some(last) = last.filter(|last| !numbered.contains(last))
            && let Some(weakest) = numbered.last_mut()
            && !has_reason(weakest.1)
            && Some(weakest.1) != of_agent
        {
            *weakest = last;
        }
        numbered.sort_by_key(|(position, _)| *position);
        numbered.into_iter().map(|(_, quote)| quote).collect()
    }

    /// The quotes, and then the other evidence.
    pub fn all_evidence(&self) -> impl Iterator<Item = &Evidence> {
        self.quotes.iter().map(|quote| &quote.line).chain(&self.evidence)
    }

    pub(super) fn meaning(self, text: impl AsRef<str>) -> Self {
        Self { meaning: Some(Text::new(text.as_ref())), ..self }
    }

    pub(super) fn further_meaning(self, sentence: &str) -> Self {
        let text = self.meaning.as_ref().map_or_else(|| sentence.to_owned(), |first| format!("{first}. {sentence}"));
        self.meaning(text)
    }

    /// Adds a step to the fix.
    pub(super) fn help(mut self, step: impl Into<Fix>) -> Self {
        self.steps.push(step.into());
        self
    }

    pub(super) fn steps(self, steps: impl IntoIterator<Item: Into<Fix>>) -> Self {
        steps.into_iter().fold(self, Self::help)
    }

    /// Puts `hatui provision complete` before the steps so far, which remain as the way by hand.
    pub(super) fn completable(mut self) -> Self {
        let mut by_hand = core::mem::take(&mut self.steps).into_iter().map(Fix::without_keys);
        let first = by_hand.next().map(|step| fix!["by hand, ", step]);
        self.help(Remedy::Complete).steps(first).steps(by_hand)
    }

    /// The title as it is shown.
    pub fn description(&self) -> Text {
        if self.is_ignored { Text::from(format!("ignored: {}", self.title)) } else { self.title.clone() }
    }

    /// The steps as text. A command without a node runs on any node of the cluster, `ha-node-1# command` on this one.
    pub fn fix(&self) -> Vec<Text> {
        self.fix_with_keys(|_| false)
    }

    /// The same for a page on which the keys of some remedies act on the subject of this finding.
    pub fn fix_with_keys(&self, has_key: impl Fn(&Remedy) -> bool) -> Vec<Text> {
        let mut lines = Vec::new();
        for step in &self.steps {
            let step = if step.names(|remedy| !has_key(remedy)) { step.clone().without_keys() } else { step.clone() };
            lines.push(Text::from(step.render(self.reader)));
        }
        lines
    }

    pub fn is_completable(&self) -> bool {
        self.steps.first().is_some_and(|step| step.names(|remedy| *remedy == Remedy::Complete))
    }

    pub fn reports_outage_of(&self, service: &Item) -> bool {
        self.down.iter().flat_map(|title| &title.services).any(|id| service.has_part(id))
    }

    pub fn is(&self, rule: Rule, subject: &Topic) -> bool {
        self.rule == rule && self.subject == *subject
    }

    /// The constraint, if the problem is that it was left over.
    pub fn left_over(&self) -> Option<&Text> {
        self.subject.constraint().filter(|_| self.rule == Rule::LeftOver)
    }

    /// The change of the configuration that ends it, in the syntax of pcs.
    pub fn edit(&self) -> Option<&Argv> {
        self.steps.iter().find_map(Fix::edit_command)
    }
}
