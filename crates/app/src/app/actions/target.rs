//! The target of an action key: the selection, the marked rows, or the subject of the page on top; never a hidden row.

use crate::app::command::Command;
use crate::app::screen::Overlay;
use crate::app::{App, Subject};
use crate::model::tools::pacemaker::tree::ResourcePath;
use crate::model::{DrbdName, Item, ResourceId};
use crate::session::QueryKind;

impl App {
    /// The target of actions: the visible marked rows of the focused pane, else its selection; with a page on top, the subject
    /// of the page. Empty if the page on top has no subject.
    pub(in crate::app) fn targets(&self) -> Vec<Subject> {
        match self.screen().overlays.last() {
            Some(Overlay::Config) => self.config_subject().into_iter().collect(),
            None => self.marked_or_selected(),
            Some(Overlay::Details { subject, .. }) => vec![subject.clone()],
            Some(Overlay::Why { .. }) => {
                self.session.explanation().and_then(|shown| self.resource_row(&shown.resource)).into_iter().collect()
            }
            Some(Overlay::Stage) => self.movable_services(),
            Some(_) => self.matrix_targets(),
        }
    }

    /// The targets of one key. A fix names keys: they act on the node or resource of its finding, or on what the why page names.
    pub(in crate::app) fn targets_of(&self, command: Command) -> Vec<Subject> {
        use Command::{Cleanup, Fence, Maintenance, Restart, Standby, StartStop, Why};
        let mut targets = self.targets();
        if matches!(command, Cleanup | Fence | Maintenance | Restart | Standby | StartStop | Why) {
            targets = targets.into_iter().map(|target| self.subject_of_finding(&target).unwrap_or(target)).collect();
        }
        if self.screen().overlays.is_empty()
            && let [only] = targets.as_slice()
            && let Some(carrier) = self.carrier_of(only, command)
        {
            return vec![carrier];
        }
        let is_on_why = matches!(self.screen().overlays.last(), Some(Overlay::Why { .. }));
        let Some(why) = self.session.explanation().and_then(|shown| shown.answer.as_ref()).filter(|_| is_on_why) else {
            return targets;
        };
        match command {
            Fence => targets.extend(why.fencing.clone().map(Subject::Node)),
            Cleanup | StartStop => {
                let reasons = why.nodes.iter().flat_map(|node| &node.reasons);
                targets.extend(reasons.filter_map(|reason| self.resource_row(&reason.resource)));
            }
            _ => {}
        }
        targets
    }

    /// The node or resource that a finding is about.
    fn subject_of_finding(&self, subject: &Subject) -> Option<Subject> {
        let Subject::Finding(key) = subject else { return None };
        let problem = self.cluster().finding(key)?;
        match problem.subject.node().filter(|_| problem.rule.is_node_state()) {
            Some(node) => self.cluster().state().node(node).map(|row| Subject::Node(row.name.clone())),
            None => self.resource_row(problem.subject.resource()?),
        }
    }

    pub(in crate::app) fn resource_row(&self, id: &ResourceId) -> Option<Subject> {
        let (place, _) = ResourcePath { place: Vec::new(), id: id.clone() }
            .find(&self.cluster().state().status.as_deref()?.resources)?;
        Some(Subject::Resource(ResourcePath { place, id: id.clone() }))
    }

    /// The marked or selected rows of the focused pane, also below a page.
    pub(in crate::app) fn marked_or_selected(&self) -> Vec<Subject> {
        let marked = self.marked();
        if marked.is_empty() { self.selected().into_iter().collect() } else { marked }
    }

    /// The name of the target, for the footer; `None`: it has none.
    pub fn target(&self) -> Option<String> {
        let targets = self.targets();
        let [only] = targets.as_slice() else {
            return (!targets.is_empty()).then(|| format!("{} marked", targets.len()));
        };
        match only {
            Subject::Node(name) => Some(name.to_string()),
            Subject::Resource(path) => Some(path.id.to_string()),
            Subject::Replica(name) => Some(name.to_string()),
            Subject::Copy(name, _, node) | Subject::Sync(name, _, _, node) | Subject::Tie(name, node, _) => {
                Some(format!("{name} on {node}"))
            }
            Subject::Finding(key) => Some(key.subject.to_string()),
            Subject::Quorum | Subject::Partition(_) | Subject::Link(..) | Subject::Happening(_) => None,
        }
    }

    /// The visible marked rows of the focused pane.
    pub(in crate::app) fn marked(&self) -> Vec<Subject> {
        // Called for each key of the footer, in each frame: without marks, no rows are needed.
        if self.screen().marked.is_empty() {
            return Vec::new();
        }
        let rows = self.rows(self.screen().focus).into_iter().map(|row| row.subject);
        rows.filter(|subject| self.screen().marked.contains(subject)).collect()
    }

    /// The lost nodes of the selected case of the matrix.
    fn matrix_targets(&self) -> Vec<Subject> {
        let row = match self.screen().overlays.last() {
            Some(Overlay::Matrix { chosen, .. }) => *chosen,
            Some(Overlay::Answer { row, .. }) => *row,
            _ => return Vec::new(),
        };
        let rows = self.session.queries().of(QueryKind::Matrix).map_or(&[][..], |query| query.matrix.rows());
        let lost = rows.get(row).map_or(&[][..], |row| row.question.lost());
        lost.iter().cloned().map(Subject::Node).collect()
    }

    /// Whether the page on top hides the target of a key. The stage has one only for a failover.
    pub(in crate::app) fn hides_target_of(&self, command: Command) -> bool {
        let top = self.screen().overlays.last();
        top.is_some_and(|top| self.targets().is_empty() || (*top == Overlay::Stage && command != Command::Failover))
    }

    /// Whether a key is the failover of the stage, and no service runs there.
    pub(in crate::app) fn lacks_service_on_stage(&self, command: Command) -> bool {
        command == Command::Failover
            && self.screen().overlays.last() == Some(&Overlay::Stage)
            && self.targets().is_empty()
    }

    /// The DRBD resource of the target, if it has a split brain.
    pub(in crate::app) fn selected_split_brain(&self) -> Option<DrbdName> {
        let targets = self.targets();
        let [subject] = targets.as_slice() else { return None };
        let only = || if let [only] = self.cluster().state().replicas.as_slice() { Some(only) } else { None };
        self.replica_of(subject)
            .or_else(only)
            .filter(|replica| replica.split().is_some())
            .map(|replica| replica.name.clone())
    }

    /// The top-level resource of a row, and the ID for actions on the row: members of a group have their own, else it is the ID
    /// of the top-level resource.
    pub(in crate::app) fn resource_of(&self, subject: &Subject) -> Option<(&Item, ResourceId)> {
        let Subject::Resource(path) = subject else { return None };
        let resources = &self.cluster().state().status.as_deref()?.resources;
        let root = resources.get(*path.find(resources)?.0.first()?)?;
        let id = if let Item::Group(_) = root { &path.id } else { root.id() };
        Some((root, id.clone()))
    }

    /// The subject of the open page, if it no longer exists.
    pub(in crate::app) fn missing_subject(&self) -> Option<String> {
        let state = self.cluster().state();
        let status = state.status.as_deref()?;
        let Some(Overlay::Details { subject, .. }) = self.screen().overlays.last() else { return None };
        match subject {
            Subject::Resource(path) => path.find(&status.resources).is_none().then(|| path.id.to_string()),
            Subject::Node(name) => state.node(name).is_none().then(|| name.to_string()),
            Subject::Finding(key) => {
                let exists = self.cluster().findings().iter().any(|finding| finding.key == *key);
                (!exists).then(|| format!("finding {} {}", key.rule.id(), key.subject))
            }
            _ => None,
        }
    }
}
