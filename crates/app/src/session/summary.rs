//! A cluster in a few figures: for the list of clusters, and for monitoring.

use core::cmp::Ordering;

use crate::model::claim::Verdict;
use crate::model::cluster::headline::headline;
use crate::model::{Cluster, ConnectionErrorKind, Contact, Takeover, Text, WatchCondition};
use crate::session::Session;
use crate::text::{Tone, labels};
use crate::wire::Stamp;

/// A cluster at one moment.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ClusterSummary {
    /// Its name in `clusters.toml`.
    pub name: String,
    pub verdict: Verdict,
    pub headline: Text,
    pub figures: ClusterFigures,
    /// When it was read; `None`: its entry is invalid.
    pub at: Option<Stamp>,
}

/// Each is `None` without current data.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, serde::Serialize)]
pub struct ClusterFigures {
    pub nodes: Option<usize>,
    pub nodes_online: Option<usize>,
    pub quorum: Option<bool>,
    pub services_down: Option<usize>,
    /// The services that would stay down after the loss of one node.
    pub no_failover: Option<usize>,
}

impl ClusterFigures {
    pub fn of(session: &Session) -> Self {
        let (situation, state) = (session.situation(), session.live().state());
        let Some(down) = situation.services_down() else { return Self::default() };
        let failovers = &session.live().readiness().failovers;
        let blocked = failovers.answers().filter(|(.., takeover)| matches!(takeover, Takeover::Impossible(_)));
        let blocked: std::collections::BTreeSet<_> = blocked.map(|(_, service, _)| service).collect();
        let is_checked = session.live().is_failover_checked();
        Self {
            nodes: Some(state.nodes.len()),
            nodes_online: Some(state.nodes.iter().filter(|row| row.state.is_up()).count()),
            quorum: situation.has_quorum(),
            services_down: Some(down.len()),
            no_failover: (is_checked || !blocked.is_empty()).then_some(blocked.len()),
        }
    }
}

/// Whether no node answers on the network. A refused login is an answer.
pub fn is_unreachable(cluster: &Cluster) -> bool {
    use ConnectionErrorKind::{Broken, Jump, Name, TimedOut, Unreachable};
    cluster.views().values().all(|view| match &view.contact.value {
        Contact::Connecting | Contact::NotMonitored => true,
        Contact::Lost { trouble, .. } => matches!(trouble.kind, Unreachable | Broken | Jump | Name | TimedOut),
        Contact::Connected | Contact::Refused(_) => false,
    })
}

impl Session {
    /// From now on, the cluster is not healthy while data of a connected node is still to come.
    pub fn require_complete_data(&mut self) {
        self.context.cluster.observe_condition(WatchCondition::NeedsCompleteData);
    }
}

/// The headline when the wait for data is over.
pub fn final_headline(session: &Session) -> Text {
    let is_silent = session.live().views().values().all(|view| view.contact.value == Contact::Connecting);
    if is_silent {
        Text::new("cluster status unknown: no node answers")
    } else {
        headline(session.live(), session.now())
    }
}

impl ClusterSummary {
    pub fn of(name: &str, session: &Session) -> Self {
        let (verdict, figures) = (session.live().verdict(), ClusterFigures::of(session));
        Self { name: name.to_owned(), verdict, headline: final_headline(session), figures, at: Some(session.now()) }
    }

    /// A cluster that cannot be opened.
    pub fn invalid(name: &str, what: &str, cause: &str) -> Self {
        let headline = Text::from(if cause.is_empty() { what.to_owned() } else { format!("{what}: {cause}") });
        Self {
            name: name.to_owned(),
            verdict: Verdict::Unknown,
            headline,
            figures: ClusterFigures::default(),
            at: None,
        }
    }

    pub fn worst_first(&self, other: &Self) -> Ordering {
        other.verdict.cmp(&self.verdict).then_with(|| self.name.cmp(&other.name))
    }

    /// Its row in the list.
    pub fn cells(&self) -> Vec<(Tone, String)> {
        let nodes = self.figures.nodes_online.zip(self.figures.nodes);
        vec![
            (Tone::Title, Text::new(&self.name).to_string()),
            (labels::verdict_tone(self.verdict), self.verdict.word().to_owned()),
            (Tone::Plain, nodes.map_or_else(|| "-".to_owned(), |(online, all)| format!("{online}/{all} online"))),
            (Tone::Plain, self.headline.to_string()),
        ]
    }
}
