//! The situations of the findings, played to their end, for other tests.

use crate::support::cases::play::{OUTCOMES, Outcome};
use hatui_app::app::{App, Pane, Subject};
use hatui_app::session::ClusterKind;
use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::Cluster;
use hatui_model::model::reports::observation::{Observation, Observed};

/// A cluster after all steps of a situation.
#[derive(Clone)]
pub(crate) struct Situation {
    /// Its name.
    pub(crate) name: String,
    pub(crate) cluster: Cluster,
    pub(crate) now: Stamp,
}

fn situation(outcome: &Outcome) -> Situation {
    Situation { name: outcome.name.clone(), cluster: outcome.cluster.clone(), now: outcome.now }
}

/// All situations.
pub(crate) fn all() -> Vec<Situation> {
    OUTCOMES.all().iter().map(|outcome| situation(outcome)).collect()
}

/// The situation whose name starts with this text.
pub(crate) fn named(start: &str) -> Situation {
    situation(&OUTCOMES.named(start))
}

impl Situation {
    /// Adds data from a node.
    pub(crate) fn observe(&mut self, node: &str, observed: impl IntoIterator<Item = Observed>) {
        for observed in observed {
            self.cluster.observe(&Observation { node: NodeKey::new(node), at: self.now, seen: observed });
        }
        self.cluster.refresh(self.now);
    }

    /// An app that shows this situation.
    pub(crate) fn app(&self) -> App {
        App::new(ClusterKind::Real, Some("my_cluster"), &[], self.now).with_cluster(self.cluster.clone())
    }

    /// All subjects that can be selected.
    pub(crate) fn subjects(&self) -> Vec<Subject> {
        let app = self.app();
        Pane::ALL.into_iter().flat_map(|pane| app.rows(pane)).map(|row| row.subject).collect()
    }
}
