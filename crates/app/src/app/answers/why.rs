//! The page of why.

use crate::app::command::Command;
use crate::app::screen::Overlay;
use crate::app::{App, Subject};
use crate::forecast::why::answer;
use crate::model::cluster::findings::explanation::ExplanationScope;
use crate::model::{NodeName, ResourceId};

impl App {
    /// Opens the page for the selected resource or node, or else for the cluster; on the page itself, refreshes it.
    pub(in crate::app) fn open_why(&mut self) {
        let scope = match (self.screen.overlays.last(), self.targets_of(Command::Why).into_iter().next()) {
            (Some(Overlay::Why { .. }), _) => self.session.explanation_scope(),
            (_, Some(Subject::Resource(path))) => ExplanationScope::Resource(path.id),
            (_, Some(Subject::Node(node))) => ExplanationScope::Node(node),
            _ => ExplanationScope::Cluster,
        };
        match scope {
            ExplanationScope::Resource(resource) => self.show_why(&resource),
            scope => self.show_incidents(scope),
        }
    }

    /// Opens the page for a resource, or for the node with that name.
    pub(in crate::app) fn show_why(&mut self, resource: &ResourceId) {
        let node = NodeName::new(resource);
        if answer::can_explain(self.session.situation(), resource) {
            self.screen.open(Overlay::Why { scroll: 0 });
            self.session.start_explanation(resource);
        } else if self.session.live().state().node(&node).is_some() {
            self.show_incidents(ExplanationScope::Node(node));
        } else {
            self.session.context.notify(self.session.situation().no_such_node_or_resource(resource));
        }
    }

    fn show_incidents(&mut self, scope: ExplanationScope) {
        self.screen.open(Overlay::Why { scroll: 0 });
        self.session.explain_scope(scope);
    }
}
