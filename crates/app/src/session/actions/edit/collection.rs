//! Changes that are collected to be sent as one, so that a new service never starts without its constraints.

use std::sync::Arc;

use super::current::want_agents;
use crate::edit::apply;
use crate::edit::apply::{EditCommand, EditError};
use crate::edit::prepare::EditRequest;
use crate::model::tools::cib::CibDocument;
use crate::session::Session;
use crate::session::context::SessionContext;

#[derive(Debug, Default)]
pub(super) struct EditCollection {
    commands: Vec<EditCommand>,
    /// The index of the first command of each change. A form replaces a constraint with two commands, which are dropped together.
    starts: Vec<usize>,
    /// The configuration to which the commands were applied last; `None`: they have changed since.
    basis: Option<Arc<CibDocument>>,
    /// The result of that; `None`: they were refused.
    result: Option<Arc<CibDocument>>,
}

impl EditCollection {
    /// Removes the first commands, which have taken effect. More can have been collected meanwhile.
    pub(super) fn remove_sent(&mut self, sent: &[EditCommand]) {
        self.change(|commands| commands.retain(|command| !sent.contains(command)));
        self.starts = self.starts.iter().filter_map(|start| start.checked_sub(sent.len())).collect();
    }

    fn change(&mut self, change: impl FnOnce(&mut Vec<EditCommand>)) {
        change(&mut self.commands);
        self.basis = None;
        self.result = None;
    }

    /// Applies the commands to the present configuration, so that a mistake is reported at once.
    pub(super) fn poll(&mut self, context: &mut SessionContext) {
        if self.commands.is_empty() {
            return;
        }
        context.want_cib();
        let Some(cib) = context.cluster.current_cib().and_then(Result::ok).cloned() else { return };
        if self.basis.as_ref().is_some_and(|basis| Arc::ptr_eq(basis, &cib)) {
            return;
        }
        // Secrets are read only when the changes are sent.
        let mut commands = self.commands.clone();
        for command in &mut commands {
            while command.unread_secret().is_some() {
                command.provide_secret("0".to_owned());
            }
        }
        self.result = match apply::apply(&commands, &cib, context.cluster.agents()) {
            Ok(edited) => Some(Arc::new(edited.document)),
            Err(EditError::Needs(needs)) => return want_agents(&needs, context),
            Err(EditError::Refused(reasons)) => {
                let reason = reasons.first().map_or("", |reason| reason.text.as_str());
                context.notify(format!("the collected changes would be refused: {reason}"));
                None
            }
        };
        self.basis = Some(cib);
    }
}

impl Session {
    pub(crate) fn collect_edit(&mut self, commands: Vec<EditCommand>) {
        if self.context.refuse_read_only() {
            return;
        }
        let collection = &mut self.actions.edits.collection;
        collection.starts.push(collection.commands.len());
        collection.change(|collected| collected.extend(commands));
        self.context.notify(format!("{} collected, not sent yet (press A)", collection.commands.len()));
        collection.poll(&mut self.context);
    }

    pub(crate) fn collected_edits(&self) -> &[EditCommand] {
        &self.actions.edits.collection.commands
    }

    pub(crate) fn are_collected_edits_refused(&self) -> bool {
        let collection = &self.actions.edits.collection;
        collection.basis.is_some() && collection.result.is_none()
    }

    /// Drops the last collected change.
    pub(crate) fn drop_collected_edit(&mut self) {
        let start = self.actions.edits.collection.starts.pop().unwrap_or(0);
        self.actions.edits.collection.change(|collected| collected.truncate(start));
        self.actions.edits.collection.poll(&mut self.context);
    }

    pub(crate) fn send_collected_edits(&mut self) {
        let commands = self.collected_edits().to_vec();
        if commands.is_empty() {
            return self.context.notify("no changes collected");
        }
        self.actions.start_edit(EditRequest::Commands(commands.clone()), commands, &mut self.context);
    }

    /// The configuration with the collected changes, or without them if they are refused.
    pub(crate) fn document_with_collected(&self) -> Option<Arc<CibDocument>> {
        self.actions.edits.collection.result.as_ref().or_else(|| self.context.cluster.cib().whole()?.ok()).cloned()
    }
}
