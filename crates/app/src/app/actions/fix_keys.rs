//! Whether the key of a remedy offers it now. If not, a fix names its command instead.

use crate::action::intent::Intent;
use crate::app::App;
use crate::app::command::Command;
use crate::model::Remedy;
use crate::situation::{FenceAction, StackTask, Switch};

impl App {
    /// Whether its key leads to a remedy from the page on top.
    pub(in crate::app) fn has_key_for(&self, remedy: &Remedy) -> bool {
        match remedy {
            Remedy::Edit(_) | Remedy::Complete => self.selected_fix().as_ref() == Some(remedy),
            _ => match Command::of_remedy(remedy) {
                Some(command) if command.changes_cluster() => {
                    self.offers(command).iter().any(|offer| is_remedy(&offer.intent, remedy))
                }
                command => command.is_some(),
            },
        }
    }
}

fn is_remedy(intent: &Intent, remedy: &Remedy) -> bool {
    match (intent, remedy) {
        // The key cleans up the clone of a resource, on all nodes.
        (Intent::Cleanup(_), Remedy::Cleanup(_) | Remedy::CleanupOn { .. } | Remedy::CleanupNode)
        | (Intent::Maintenance(_, Switch::Off), Remedy::EndResourceMaintenance(_) | Remedy::EndNodeMaintenance(_)) => {
            !intent.is_about_the_whole_cluster()
        }
        (Intent::Maintenance(_, Switch::Off), Remedy::EndClusterMaintenance) => intent.is_about_the_whole_cluster(),
        (Intent::Start(offered), Remedy::Start(id)) | (Intent::Manage(offered, Switch::On), Remedy::Manage(id)) => {
            offered == id
        }
        (Intent::Clear(ids), Remedy::RemoveConstraint(id)) => ids.contains(id),
        (Intent::Standby(nodes, Switch::Off), Remedy::Online(node)) => nodes.contains(node),
        (Intent::Fence(offered, FenceAction::Reboot), Remedy::Fence(node))
        | (Intent::Fence(offered, FenceAction::Confirm), Remedy::ConfirmOff(node)) => offered == node,
        (Intent::Clear(_), Remedy::Clear(_))
        | (Intent::Stack(StackTask::Start(_)), Remedy::StartCluster)
        | (Intent::Stack(StackTask::Survive(_)), Remedy::Survive | Remedy::SurviveOn(_)) => true,
        _ => false,
    }
}
