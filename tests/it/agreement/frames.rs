//! Each state that the screen can show: its copies, findings, forecasts, caption and new events, and the laws for them.

use std::collections::BTreeMap;
use std::fmt;
use std::time::Duration;

use hatui_app::app::App;
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::cluster::findings::Severity;
use hatui_model::model::{
    Cluster, ConnectionState, DrbdRole, Finding, Freshness, NodeName, ObstacleKind, ReplicaSet, Rule,
};

use super::assertions::Assertion;
use super::play::LONGEST_SAMPLE;
use super::truth::{Moment, Truth};

/// The roles whose events are counted. A node that is lost stops its resources without an operation.
const COUNTED_ROLES: [&str; 8] =
    ["Starting", "Started", "Promoting", "Promoted", "Demoting", "Stopping", "Primary", "Secondary"];

/// The words of a caption around the name of a node, and the roles that it asserts there.
const CAPTIONS_OF_WORK: [(&str, &str, &[&str]); 6] = [
    ("", " hands over the data", &["Demoting"]),
    ("", " takes over the data", &["Promoting"]),
    ("", " gets the data ready", &["Promoting"]),
    ("The data is ready on ", "", &["Promoted"]),
    ("Starting ", "", &["Starting", "Started"]),
    ("Stopping ", "", &["Stopping", "Started"]),
];

/// A resource has taken a role on a node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RoleEvent {
    pub(super) resource: String,
    pub(super) role: &'static str,
    pub(super) node: usize,
}

#[derive(Debug)]
pub(super) struct Frame {
    pub(super) at: Stamp,
    /// Each with the part of the screen that makes it.
    assertions: Vec<(&'static str, Assertion)>,
    events: Vec<RoleEvent>,
    /// Whether a node has sent nothing for a while. Its facts are shown with their age then, until they count as unknown.
    has_silent_node: bool,
    pub(super) findings: Vec<(Rule, Severity)>,
    pub(super) caption: String,
}

impl Frame {
    pub(super) fn differs_from(&self, other: &Self) -> bool {
        !other.events.is_empty()
            || (&self.assertions, &self.findings, &self.caption) != (&other.assertions, &other.findings, &other.caption)
    }

    pub(super) fn severity_of(&self, rule: Rule) -> Option<Severity> {
        self.findings.iter().find(|(own, _)| *own == rule).map(|(_, severity)| *severity)
    }

    pub(super) fn asserts(&self, assertion: &Assertion) -> bool {
        self.assertions.iter().any(|(_, own)| own == assertion)
    }
}

impl fmt::Display for Frame {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {:?} {:?}", self.caption, self.findings, self.events)
    }
}

pub(super) struct FrameReader {
    nodes: Vec<NodeKey>,
    /// The number of the first event that no frame has had.
    next_event: usize,
    event_counts: BTreeMap<RoleEvent, usize>,
}

impl FrameReader {
    pub(super) fn new(app: &App, nodes: &[NodeKey]) -> Self {
        let next_event = app.session.live().log().numbers().end;
        Self { nodes: nodes.to_vec(), next_event, event_counts: BTreeMap::new() }
    }

    fn index(&self, name: &str) -> usize {
        self.nodes.iter().position(|node| node.as_str() == name).unwrap_or_else(|| panic!("no node is called {name}"))
    }

    pub(super) fn read(&mut self, app: &App) -> Frame {
        let (cluster, at) = (app.session.live(), app.session.now());
        let caption = app.caption().text;
        let mut assertions = Vec::new();
        for replica in &cluster.state().replicas {
            assertions.extend(self.of_copies(replica, cluster, at).into_iter().map(|own| ("replication", own)));
        }
        for finding in cluster.findings() {
            assertions.extend(self.of_finding(finding, cluster).map(|own| (finding.rule.id(), own)));
        }
        let mut obstacles = cluster.readiness().failovers.answers().filter_map(|(.., takeover)| takeover.obstacle());
        if obstacles.any(|obstacle| obstacle.kind == ObstacleKind::OldCopy) {
            assertions.push(("next failover", Assertion::WritesAtRisk));
        }
        assertions.extend(self.of_caption(&caption).map(|own| ("caption", own)));
        Frame {
            at,
            assertions,
            events: self.new_events(cluster),
            has_silent_node: cluster.views().values().any(|view| view.freshness(at) == Freshness::Late),
            findings: cluster.findings().iter().map(|finding| (finding.rule, finding.severity)).collect(),
            caption,
        }
    }

    /// The pane marks the facts of a silent node as last known.
    fn of_copies(&self, replica: &ReplicaSet, cluster: &Cluster, now: Stamp) -> Vec<Assertion> {
        let mut all = Vec::new();
        for (name, role) in &replica.roles {
            if *role != DrbdRole::Unknown && !cluster.is_silent(name, now) {
                all.push(Assertion::Role { node: self.index(name), is_primary: *role == DrbdRole::Primary });
            }
        }
        for copy in replica.volumes.iter().flat_map(|volume| &volume.copies) {
            if let Some(disk) = copy.disk.as_ref().filter(|_| !cluster.is_silent(&copy.node, now)) {
                all.push(Assertion::Disk { node: self.index(&copy.node), state: disk.word().to_owned() });
            }
        }
        for name in replica.holders() {
            for end in replica.ends(name) {
                let (node, peer) = (self.index(name), self.index(end.peer));
                let is_connected = end.report == Some(&ConnectionState::Connected);
                if end.report.is_some() && !cluster.is_silent(name, now) {
                    all.push(Assertion::Connection { node, peer, is_connected });
                }
                if is_connected && end.peer_report == Some(&ConnectionState::Connecting) {
                    all.push(Assertion::OneSided { node, peer });
                }
            }
        }
        all.extend(replica.resyncs().map(|_| Assertion::Resync));
        all
    }

    fn of_finding(&self, finding: &Finding, cluster: &Cluster) -> Option<Assertion> {
        let node = finding.subject.node().map(NodeName::as_str);
        // A status that is not live is shown with its age.
        let is_live = cluster.state().source.as_ref().is_some_and(|(_, freshness)| *freshness == Freshness::Live);
        Some(match finding.rule {
            Rule::DrbdTwoPrimaries => Assertion::TwoPrimaries,
            Rule::DrbdSplitBrain | Rule::DrbdStandalone | Rule::DrbdDisconnected => Assertion::CopiesApart,
            Rule::DrbdResync => Assertion::Resync,
            Rule::DrbdNoGoodCopy => Assertion::NoGoodCopy,
            Rule::SplitCluster => Assertion::Split,
            Rule::NoQuorum if is_live => Assertion::NoQuorum,
            Rule::NodeUnreachable => Assertion::Unreachable(self.index(node?)),
            Rule::NodeUnclean if is_live => Assertion::MustBeFenced(self.index(node?)),
            _ => return None,
        })
    }

    fn of_caption(&self, caption: &str) -> Option<Assertion> {
        let node = self.nodes.iter().position(|node| caption.contains(node.as_str()))?;
        let name = self.nodes[node].as_str();
        for (before, after, roles) in CAPTIONS_OF_WORK {
            if caption.starts_with(before) && caption.ends_with(&format!("{name}{after}")) {
                return Some(Assertion::Works { node, roles });
            }
        }
        if let Some((service, _)) = caption.split_once(&format!(" runs on {name}")) {
            return Some(Assertion::Hosts { node, service: service.to_owned() });
        }
        match caption.strip_prefix(name) {
            Some(" does not answer") => Some(Assertion::Unreachable(node)),
            Some(" catches up on the data that it missed") => Some(Assertion::Resync),
            Some(" is switched off, and can no longer write") => Some(Assertion::Fenced(node)),
            _ => (caption.starts_with("Fencing ") && caption.contains("switching"))
                .then_some(Assertion::MustBeFenced(node)),
        }
    }

    fn new_events(&mut self, cluster: &Cluster) -> Vec<RoleEvent> {
        let numbers = self.next_event..cluster.log().numbers().end;
        self.next_event = numbers.end;
        let mut events = Vec::new();
        for event in numbers.filter_map(|number| cluster.log().get(number)).filter(|event| !event.from_history) {
            let Some((word, node)) = event.description.split_once(" on ") else { continue };
            if let Some(role) = COUNTED_ROLES.into_iter().find(|role| *role == word) {
                events.push(RoleEvent { resource: event.subject.to_string(), role, node: self.index(node) });
            }
        }
        events
    }

    /// What has not held at one recent moment, and the events that have not happened so often.
    pub(super) fn faults(&mut self, frame: &Frame, truth: &Truth) -> Vec<String> {
        let mut faults = Vec::new();
        let until = frame.at + LONGEST_SAMPLE;
        let least = if frame.has_silent_node { Freshness::SILENT + Duration::from_secs(1) } else { Duration::ZERO };
        for (source, assertion) in &frame.assertions {
            let since = frame.at.before(assertion.allowed_delay(truth).max(least));
            if !assertion.has_held(truth.between(since, until)) {
                faults.push(format!("{source} asserts what has not held: {assertion:?}"));
            }
        }
        for event in &frame.events {
            let count = self.event_counts.entry(event.clone()).or_default();
            *count += 1;
            if *count > event.occurrences(truth.between(Stamp::default(), until)) {
                faults.push(format!("an event has not happened: {event:?}"));
            }
        }
        faults
    }
}

impl RoleEvent {
    fn is_state_of(&self, moment: &Moment) -> bool {
        match self.role {
            "Primary" => moment.copy(self.node).is_some_and(|copy| copy.is_primary),
            "Secondary" => moment.copy(self.node).is_some_and(|copy| !copy.is_primary),
            role => moment
                .roles
                .iter()
                .any(|own| own.node == self.node && own.role == role && own.resource == self.resource),
        }
    }

    /// How often it has happened.
    pub(super) fn occurrences(&self, moments: &[Moment]) -> usize {
        moments.array_windows().filter(|[before, after]| !self.is_state_of(before) && self.is_state_of(after)).count()
    }
}
