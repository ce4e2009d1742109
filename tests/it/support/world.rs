//! A cluster for plans: a situation after all its steps, in which further changes are possible.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

pub(crate) use crate::support::cases::cluster::NodeData;
use crate::support::cases::cluster::{numbers, voices};
use crate::support::cases::situation::{Base, Case, Step};
use crate::support::cases::{Cache, FINDINGS, parse};
use hatui::action::Situation;
use hatui::model::{Cluster, Feed, Item, Observation, Observed, PacemakerStatus};
use hatui::wire::{NodeKey, Stamp};
use std::sync::LazyLock;

const START: u64 = 1_800_000_000;

/// The cluster, and the data that its nodes report.
#[derive(Debug, Clone)]
pub(crate) struct World {
    pub(crate) name: String,
    pub(crate) voices: BTreeMap<String, NodeData>,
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
fn by_drbd(voice: &mut NodeData) {
    for item in &mut voice.status.resources {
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
        let mut voices = voices(case);
        voices.values_mut().for_each(by_drbd);
        let now = Stamp::from_secs(START);
        let watched = numbers(case.base).into_iter().filter(|(_, name)| !case.unwatched.iter().any(|it| it == name));
        let cluster = Cluster::new(watched.map(|(_, name)| NodeKey::new(name)), now);
        let mut world = Self { name: case.name.clone(), voices, cluster, now, base: case.base };
        world.cluster.refresh(now);
        if case.base != Base::Unheard {
            let spoken: Vec<_> = world.voices.values().filter(|voice| voice.silent.is_empty()).collect();
            let spoken: Vec<Observation> = spoken.into_iter().flat_map(|voice| voice.all(now)).collect();
            world.hear(spoken);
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

    fn hear(&mut self, spoken: Vec<Observation>) {
        for observation in spoken {
            self.cluster.apply(&observation);
        }
        self.cluster.refresh(self.now);
    }

    fn beat(&mut self) {
        let beats = self.voices.values().flat_map(|voice| voice.beat(self.now)).collect();
        self.hear(beats);
    }

    fn step(&mut self, step: &Step) {
        let (base, now) = (self.base, self.now);
        let speakers = self.voices.iter_mut().filter(|(name, _)| step.by.is_empty() || step.by.contains(name));
        let spoken = speakers.flat_map(|(_, voice)| {
            let mut sent = voice.step(step, base, now);
            by_drbd(voice);
            sent.extend(voice.observations([Observed::Pacemaker(Arc::new(voice.status.clone()))], now));
            // The state of the connection comes from hatui itself, not from the node.
            let deaf = !voice.silent.is_empty();
            sent.retain(|it| !deaf || matches!(it.seen, Observed::Contact(_)));
            sent
        });
        let spoken = spoken.collect();
        self.hear(spoken);
    }

    /// Applies a change, written as in the situations.
    pub(crate) fn happens(&mut self, toml: &str) {
        let step: Step = toml::from_str(toml).unwrap_or_else(|error| panic!("{error}"));
        self.step(&step);
    }

    /// Advances the time second by second; all connected nodes keep reporting.
    pub(crate) fn pass(&mut self, seconds: u64) {
        for _ in 0..seconds {
            self.now = self.now + Duration::from_secs(1);
            self.beat();
        }
    }

    /// Changes the Pacemaker status on all connected nodes.
    pub(crate) fn status(&mut self, change: impl Fn(&mut PacemakerStatus)) {
        let now = self.now;
        for voice in self.voices.values_mut() {
            change(&mut voice.status);
        }
        self.send_facts(now);
    }

    /// Increases the epoch of the configuration.
    pub(crate) fn bump(&mut self, by: u64) {
        let now = self.now;
        for voice in self.voices.values_mut() {
            voice.cib.epoch += by;
        }
        self.send_facts(now);
    }

    /// Stops the reports of all nodes.
    pub(crate) fn silence(&mut self) {
        self.voices.values_mut().for_each(|voice| voice.silent = Feed::ALL.into());
    }

    /// Resumes the reports of all nodes, with all data.
    pub(crate) fn speak(&mut self) {
        self.voices.values_mut().for_each(|voice| voice.silent.clear());
        let now = self.now;
        let spoken = self.voices.values().flat_map(|voice| voice.all(now)).collect();
        self.hear(spoken);
    }

    fn send_facts(&mut self, at: Stamp) {
        let speaking = self.voices.values().filter(|voice| voice.silent.is_empty());
        let spoken = speaking.flat_map(|voice| voice.observations(voice.facts(), at)).collect();
        self.hear(spoken);
    }

    /// The current state of the cluster.
    pub(crate) fn situation(&self) -> Situation<'_> {
        Situation { cluster: &self.cluster, now: self.now }
    }
}
