//! The questions on the terminal before a command answers or the monitor opens.

use core::time::Duration;

use tokio::time::sleep;

use super::Context;
use super::context::SelectedCluster;
use crate::config::file::Config;
use crate::error::UserError;
use crate::observe::members::MemberSurvey;
use crate::runtime::clock::instant;
use crate::runtime::interrupts::Interrupt;
use crate::runtime::logins::{self, FailedLogin, FirstLogin, Patience};
use crate::runtime::members;
use crate::runtime::select::Selection;
use crate::session::{ClusterEvent, ClusterKind};
use crate::transport::SudoScope;

/// Whether a user who has not asked for sudo is offered it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum SudoOffer {
    Made,
    NotMade,
}

/// What the nodes of a selection have answered.
pub(super) struct JoinedCluster {
    /// In the order of the nodes.
    pub(super) logins: Vec<FirstLogin>,
    pub(super) surveys: Vec<MemberSurvey>,
}

impl SelectedCluster {
    /// On a terminal, asks for the logins that need it. After `limit`, the command goes on without them.
    pub(super) async fn logged_in(mut self, limit: Option<Duration>) -> Result<Self, UserError> {
        if !allow_prompts(&self.selection) {
            return Ok(self);
        }
        enable_sudo(&self.selection);
        let nodes = self.selection.transports();
        let asking =
            Box::pin(async { logins::unlock_sudo(&nodes, &logins::log_in(&nodes, Patience::FirstNode).await?).await });
        let end = limit.map(|limit| instant() + limit);
        let is_over = async || {
            sleep(Duration::from_millis(100)).await;
            end.is_some_and(|end| instant() >= end).then_some(Interrupt::End)
        };
        let asked = logins::ask_while_watching(asking, || true, is_over).await;
        self.note_logins(asked.failed.filter(|_| asked.signal.is_none()))?;
        Ok(self)
    }

    /// The same for the monitor, which offers the other members if it was given one node. `context` gets those that it connects to.
    pub(super) async fn logged_in_with_members(mut self, context: &mut Context) -> Result<Self, UserError> {
        if context.options.node.len() != 1 || !allow_prompts(&self.selection) {
            return self.logged_in(None).await;
        }
        let failed = join_cluster(&mut self.selection, &context.config()?, SudoOffer::NotMade).await.err();
        enable_sudo(&self.selection);
        let members = self.selection.nodes.iter().skip(1).filter_map(|node| node.transport.ssh());
        context.options.node.extend(members.map(crate::transport::SshTarget::address));
        let mut selected = Self::new(ClusterKind::Real, self.selection, self.clock, None);
        selected.note_logins(failed)?;
        Ok(selected)
    }

    fn note_logins(&mut self, failed: Option<FailedLogin>) -> Result<(), UserError> {
        self.session.set_terminal();
        let Some(failed) = failed else { return Ok(()) };
        let message = failed.message().ok_or_else(|| failed.error())?;
        self.session.take_event(ClusterEvent::Failed(message));
        Ok(())
    }
}

/// `false`: nobody can answer, or the nodes are not real.
pub(super) fn allow_prompts(selection: &Selection) -> bool {
    let Some(ssh) = selection.ssh.as_ref().filter(|_| logins::has_terminal()) else { return false };
    ssh.set_may_ask(true);
    true
}

fn enable_sudo(selection: &Selection) {
    for node in selection.nodes.iter().filter(|node| node.options.sudo) {
        if let Some(sudo) = node.transport.sudo().filter(|sudo| !sudo.was_asked_for()) {
            sudo.enable(SudoScope::Tools);
        }
    }
}

/// Logs in to the nodes, adds the other members, and unlocks sudo on all.
pub(super) async fn join_cluster(
    selection: &mut Selection,
    config: &Config,
    offer: SudoOffer,
) -> Result<JoinedCluster, FailedLogin> {
    let mut logins = logins::log_in(&selection.transports(), Patience::AllNodes).await?;
    let mut surveys = members::survey_all(&selection.transports(), &logins).await;
    logins.extend(members::offer(selection, &surveys, config).await?);

    let lacks_rights =
        surveys.iter().any(|survey| !survey.is_root) && !selection.nodes.iter().any(|node| node.options.sudo);
    if offer == SudoOffer::Made && lacks_rights && accepts_sudo(selection).await? {
        selection.nodes.iter_mut().for_each(|node| node.options.sudo = true);
    }
    enable_sudo(selection);
    logins::unlock_sudo(&selection.transports(), &logins).await?;

    // Perhaps only root may read the list of members.
    let is_root_now =
        selection.nodes.iter().any(|node| node.transport.sudo().is_some_and(|sudo| sudo.takes_password()));
    if is_root_now && surveys.iter().all(|survey| survey.members.is_empty()) {
        surveys = members::survey_all(&selection.transports(), &logins).await;
        logins.extend(members::offer(selection, &surveys, config).await?);
        enable_sudo(selection);
        logins::unlock_sudo(&selection.transports(), &logins).await?;
    }
    Ok(JoinedCluster { logins, surveys })
}

async fn accepts_sudo(selection: &Selection) -> Result<bool, FailedLogin> {
    logins::show("This login is not root, and the tools of Corosync and DRBD need root.");
    let host = selection.nodes.first().map_or_default(|node| node.key.to_string());
    logins::confirm("Use sudo?", &host).await
}
