//! A cluster for plans: a situation after all its steps, in which further changes are possible.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

pub(crate) use crate::support::cases::cluster::NodeData;
use crate::support::cases::cluster::{healthy_nodes, node_ids};
use crate::support::cases::situation::{Base, Case, Step};
use crate::support::cases::{Cache, FINDINGS, parse};
use hatui_action::situation::Situation;
use hatui_app::app::App;
use hatui_app::session::ClusterKind;
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::reports::observation::{Observation, Observed};
use hatui_model::model::{Cluster, Feed, Item, PacemakerStatus};
use std::sync::LazyLock;

const START: u64 = 1_800_000_000;

/// The cluster, and the data that its nodes report.
#[derive(Debug, Clone)]
pub(crate) struct World {
    pub(crate) name: String,
    pub(crate) nodes: BTreeMap<String, NodeData>,
    pub(crate) cluster: Cluster,
    pub(crate) now: Stamp,
    base: Base,
}

static WORLDS: LazyLock<Cache<World>> = LazyLock::new(|| {
    let own = parse("situations", include_str!("../plans/situations.toml"));
    let shared = FINDINGS.iter().filter(|(file, _)| !["links", "hosts", "log"].contains(file));
    Cache::new(own.into_iter().chain(shared.map(|(_, case)| case.clone())), World::play)
});

/// Gives the resource `store` the agent of DRBD: the situations use dummy agents.
fn set_drbd_agent(node: &mut NodeData) {
    for item in &mut node.status.resources {
        let Item::Clone(set) = item else { continue };
        for instance in &mut set.instances {
            if let Item::Primitive(primitive) = instance
                && primitive.id.as_str() == "store"
            {
                primitive.agent = "ocf:linbit:drbd".into();
            }
        }
    }
}

impl World {
    /// The situation whose name starts with `start`, after all its steps.
    pub(crate) fn named(start: &str) -> Self {
        WORLDS.named(start)
    }

    /// Every situation.
    pub(crate) fn all() -> Vec<Self> {
        WORLDS.all()
    }

    fn play(case: &Case) -> Self {
        let mut nodes = healthy_nodes(case);
        nodes.values_mut().for_each(set_drbd_agent);
        let now = Stamp::from_secs(START);
        let watched = node_ids(case.base).into_iter().filter(|(_, name)| !case.unwatched.iter().any(|it| it == name));
        let cluster = Cluster::new(watched.map(|(_, name)| NodeKey::new(name)), now);
        let mut world = Self { name: case.name.clone(), nodes, cluster, now, base: case.base };
        world.cluster.refresh(now);
        if case.base != Base::Unheard {
            let observations: Vec<_> = world.nodes.values().filter(|node| node.silent.is_empty()).collect();
            let observations: Vec<Observation> =
                observations.into_iter().flat_map(|node| node.initial_observations(now)).collect();
            world.apply_all(observations);
        }
        let end = case.at.unwrap_or_else(|| case.step.iter().map(|step| step.at).max().unwrap_or(0));
        for second in 0..=end {
            world.now = Stamp::from_secs(START + second);
            if case.base != Base::Unheard {
                world.beat();
            }
            for step in case.step.iter().filter(|step| step.at == second) {
                world.step(step);
            }
        }
        world
    }

    fn apply_all(&mut self, observations: Vec<Observation>) {
        for observation in observations {
            self.cluster.observe(&observation);
        }
        self.cluster.refresh(self.now);
    }

    fn beat(&mut self) {
        let beats = self.nodes.values().flat_map(|node| node.beat(self.now)).collect();
        self.apply_all(beats);
    }

    fn step(&mut self, step: &Step) {
        let (base, now) = (self.base, self.now);
        let senders = self.nodes.iter_mut().filter(|(name, _)| step.by.is_empty() || step.by.contains(name));
        let observations = senders.flat_map(|(_, node)| {
            let mut sent = node.step(step, base, now);
            set_drbd_agent(node);
            sent.extend(node.observations([Observed::Pacemaker(Arc::new(node.status.clone()))], now));
            // The state of the connection comes from hatui itself, not from the node.
            let is_silent = !node.silent.is_empty();
            sent.retain(|it| !is_silent || matches!(it.seen, Observed::Contact(_)));
            sent
        });
        let observations = observations.collect();
        self.apply_all(observations);
    }

    /// Applies a change, written as in the situations.
    pub(crate) fn apply(&mut self, toml: &str) {
        let step: Step = toml::from_str(toml).unwrap_or_else(|error| panic!("{error}"));
        self.step(&step);
    }

    /// Advances the time second by second; all connected nodes keep reporting.
    pub(crate) fn advance(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now = self.now + Duration::from_secs(1);
            self.beat();
        }
    }

    /// Advances the time by 1 s, and leaves the state of the cluster as it is: rebuilding it takes most of the time of a test.
    pub(crate) fn idle(&mut self) {
        self.now = self.now + Duration::from_secs(1);
        for beat in self.nodes.values().flat_map(|node| node.beat(self.now)) {
            self.cluster.observe(&beat);
        }
    }

    /// Changes the Pacemaker status on all connected nodes.
    pub(crate) fn status(&mut self, change: impl Fn(&mut PacemakerStatus)) {
        let now = self.now;
        for node in self.nodes.values_mut() {
            change(&mut node.status);
        }
        self.send_facts(now);
    }

    pub(crate) fn use_sudo_rules(&mut self) {
        let seen = |node: &NodeKey| Observation { node: node.clone(), at: self.now, seen: Observed::WithoutTriggers };
        let observations = self.cluster.views().keys().map(seen).collect();
        self.apply_all(observations);
    }

    /// Increases the epoch of the configuration.
    pub(crate) fn bump_epoch(&mut self, by: u64) {
        let now = self.now;
        for node in self.nodes.values_mut() {
            node.cib.epoch += by;
        }
        self.send_facts(now);
    }

    /// Stops the reports of all nodes.
    pub(crate) fn silence(&mut self) {
        self.nodes.values_mut().for_each(|node| node.silent = Feed::ALL.into());
    }

    /// Resumes the reports of all nodes, with all data.
    pub(crate) fn resume(&mut self) {
        self.nodes.values_mut().for_each(|node| node.silent.clear());
        let now = self.now;
        let observations = self.nodes.values().flat_map(|node| node.initial_observations(now)).collect();
        self.apply_all(observations);
    }

    fn send_facts(&mut self, at: Stamp) {
        let senders = self.nodes.values().filter(|node| node.silent.is_empty());
        let observations = senders.flat_map(|node| node.observations(node.facts(), at)).collect();
        self.apply_all(observations);
    }

    /// An app that shows the cluster.
    pub(crate) fn app(&self) -> App {
        App::new(ClusterKind::Real, None, &[], self.now).with_cluster(self.cluster.clone())
    }

    /// The current state of the cluster.
    pub(crate) fn situation(&self) -> Situation<'_> {
        Situation { cluster: &self.cluster, now: self.now }
    }
}
