//! The change behind the current action: it gets what its request needs, and is prepared again for each epoch.

use std::sync::Arc;

use super::checks::NodeChecks;
use crate::action::intent::Intent;
use crate::edit::apply::EditCommand;
use crate::edit::prepare::{
    EditIntent, EditNeed, EditRecord, EditRecords, EditRequest, LocalAnswer, PreparedEdit, Unprepared,
};
use crate::model::CibVersion;
use crate::model::tools::pacemaker::agents::AgentQuestion;
use crate::session::context::SessionContext;
use crate::session::effect::Effect;
use crate::text::LineEdit;

#[derive(Debug)]
pub(super) struct CurrentEdit {
    request: EditRequest,
    /// The collected commands that it sends.
    pub(super) collected: Vec<EditCommand>,
    pub(super) prepared: Result<Arc<PreparedEdit>, Unprepared>,
    /// The version of the configuration for which it was prepared or refused.
    basis: Option<CibVersion>,
    /// Whether the preview has found another configuration than that of `basis`.
    is_outdated: bool,
    pub(super) was_shown: bool,
    pub(super) checks: NodeChecks,
    pub(super) typed_secret: LineEdit,
    /// Its record, once it may have taken effect.
    pub(super) sent: Option<EditRecord>,
}

impl CurrentEdit {
    pub(super) fn new(request: EditRequest, collected: Vec<EditCommand>) -> Self {
        Self {
            request,
            collected,
            prepared: Err(Unprepared::Needs(EditNeed::Configuration)),
            basis: None,
            is_outdated: false,
            was_shown: false,
            checks: NodeChecks::default(),
            typed_secret: LineEdit::default(),
            sent: None,
        }
    }

    pub(super) fn need(&self) -> Option<&EditNeed> {
        if let Err(Unprepared::Needs(need)) = &self.prepared { Some(need) } else { None }
    }

    pub(super) fn intent(&self) -> Intent {
        let title = self.prepared.as_ref().map_or_else(|_| self.request.title(), |edit| edit.title().to_owned());
        Intent::Edit(Box::new(EditIntent { title, prepared: self.prepared.clone(), checks: self.checks.remarks() }))
    }

    /// Prepares it if that is due; `true`: it needs a new plan.
    pub(super) fn advance(&mut self, records: &EditRecords, context: &mut SessionContext) -> bool {
        context.want_cib();
        let present = context.cluster.current_cib().and_then(|cib| cib.ok()?.version());
        let is_same = present.zip(self.basis).map(|(present, basis)| present.epochs() == basis.epochs());
        let is_due = match self.need() {
            Some(EditNeed::Local(_) | EditNeed::Prompt(_)) => false,
            Some(EditNeed::Configuration | EditNeed::Agents(_)) => !(self.is_outdated && is_same == Some(true)),
            None => is_same.map_or_else(|| context.is_reconfigured(self.basis), |is_same| !is_same),
        };
        if !is_due {
            return false;
        }
        let prepared = self.request.prepare(&context.cluster, records).map(Arc::new);
        let has_changed = prepared.is_ok() || prepared.as_ref().err() != self.prepared.as_ref().err();
        self.basis = present;
        self.is_outdated = false;
        self.checks = NodeChecks::default();
        match &prepared {
            Ok(edit) => self.checks = NodeChecks::start(edit, context),
            Err(Unprepared::Needs(EditNeed::Agents(needs))) => want_agents(needs, context),
            Err(Unprepared::Needs(EditNeed::Local(question))) => {
                context.effects.push(Effect::ReadForEdit(question.clone()));
            }
            Err(_) => {}
        }
        self.prepared = prepared;
        has_changed
    }

    /// Waits for the next configuration if the preview has run on another one; `false`: it has not.
    pub(super) fn outdate_by(&mut self, previewed: CibVersion) -> bool {
        self.is_outdated = self.prepared.as_ref().is_ok_and(|edit| edit.version.epochs() != previewed.epochs());
        if self.is_outdated {
            self.prepared = Err(Unprepared::Needs(EditNeed::Configuration));
        }
        self.is_outdated
    }

    pub(super) fn provide(&mut self, answer: LocalAnswer, records: &mut EditRecords) {
        let failure = self.request.provide(answer, records).err();
        self.prepared = Err(failure.unwrap_or(Unprepared::Needs(EditNeed::Configuration)));
        self.basis = None;
    }
}

pub(super) fn want_agents(needs: &[AgentQuestion], context: &mut SessionContext) {
    for need in needs {
        context.want_agent(need.clone());
    }
}
