//! The page about a split brain.

use crate::action::intent::Intent;
use crate::app::command::Command;
use crate::app::screen::Overlay;
use crate::app::{App, Subject};
use crate::model::{DrbdName, ReplicaSet};

impl App {
    /// The DRBD resource of a subject, or of a finding about DRBD.
    pub(in crate::app) fn replica_of(&self, subject: &Subject) -> Option<&ReplicaSet> {
        let name = match subject {
            Subject::Replica(name) | Subject::Copy(name, ..) | Subject::Sync(name, ..) | Subject::Tie(name, ..) => {
                name.as_str()
            }
            Subject::Finding(key) => self.cluster().finding(key)?.subject.drbd()?.as_str(),
            _ => return None,
        };
        self.cluster().state().replicas.iter().find(|replica| replica.name.as_str() == name)
    }

    /// Opens the page about the copies of the selected DRBD resource, else of one with a split brain, or the only one.
    pub(in crate::app) fn compare_copies(&mut self) {
        let replicas = &self.cluster().state().replicas;
        let only = replicas.iter().find(|replica| replicas.len() == 1 || replica.split().is_some());
        match self
            .targets()
            .first()
            .and_then(|subject| self.replica_of(subject))
            .or(only)
            .map(|replica| replica.name.clone())
        {
            Some(name) => self.open_copies(&name),
            None => self.session.context.notify("select a DRBD resource first (3)"),
        }
    }

    /// Opens the page about a split brain, and reads the copies.
    pub(in crate::app) fn open_copies(&mut self, name: &DrbdName) {
        self.screen.open(Overlay::Copies { name: name.clone(), keep: None, scroll: 0 });
        self.session.read_copies(name);
    }

    /// Runs a command on the page about a split brain; `false`: it has its usual meaning.
    pub(in crate::app) fn run_on_copies(&mut self, command: Command) -> bool {
        let Some(Overlay::Copies { name, keep, .. }) = self.screen.overlays.last().cloned() else {
            return false;
        };
        let replicas = &self.session.live().state().replicas;
        let Some(replica) = replicas.iter().find(|replica| replica.name == name) else { return false };
        match command {
            Command::NextNode | Command::PreviousNode => {
                let choices = self.session.live().choices(replica);
                let current = self.session.node_to_keep(&name, keep.as_ref());
                let at = choices.iter().position(|choice| Some(&choice.keep) == current.as_ref());
                let step = if command == Command::PreviousNode { choices.len().max(1) - 1 } else { 1 };
                let next = at.map_or(0, |at| (at + step) % choices.len().max(1));
                let next = choices.into_iter().nth(next).map(|choice| choice.keep);
                if let Some(Overlay::Copies { keep, .. }) = self.screen.overlays.last_mut() {
                    *keep = next;
                }
            }
            Command::Open if replica.split().is_none() => self.session.context.notify("no split brain now"),
            Command::Open => match self.session.node_to_keep(&name, keep.as_ref()) {
                Some(keep) => self.session.begin_action(&Intent::Resolve { resource: name, keep, snapshot: true }),
                None => self.session.context.notify("select the node to keep first (Tab)"),
            },
            Command::Refresh => self.session.read_copies(&name),
            Command::Files => self.session.queries.query_files(&mut self.session.context),
            Command::Drbd => {
                let offers = self.drbd_commands(&Subject::Replica(name));
                self.screen.open(Overlay::Choose { title: "drbd".to_owned(), offers, chosen: 0 });
            }
            _ => return false,
        }
        true
    }
}
