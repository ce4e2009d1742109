//! hatui's own ways to end or examine a problem, each in the palette and in a shell. The screen knows their keys.

use super::{argv, shell_line};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::wire::Argv;

/// An action or a page of hatui that a fix names.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Remedy {
    Cleanup(ResourceId),
    CleanupOn {
        resource: ResourceId,
        node: NodeName,
    },
    /// The cleanup of all resources on the selected node. It has only a key.
    CleanupNode,
    Refresh(ResourceId),
    Start(ResourceId),
    Manage(ResourceId),
    EndResourceMaintenance(ResourceId),
    Clear(ResourceId),
    RemoveConstraint(Text),
    Online(NodeName),
    EndNodeMaintenance(NodeName),
    EndClusterMaintenance,
    Fence(NodeName),
    ConfirmOff(NodeName),
    StartCluster,
    Survive,
    SurviveOn(NodeName),
    Resolve(DrbdName),
    /// Any other action, by its words on the command line.
    Action(Argv),
    /// A command that each reader types into a shell. It gets no marks, so the words around it decide on them.
    Shell(Argv),
    /// A change of the configuration, in the syntax of pcs.
    Edit(Argv),
    /// The wizard that completes a cluster which was made by hand.
    Complete,
    Why(ResourceId),
    Logs(ResourceId),
    WhatIfLost(NodeName),
    Watch(NodeName),
    /// The prompts for a login or for sudo, with the advice for a shell, which has no such command.
    LogIn(String),
    PerNodeView,
    RawOutput,
    /// A pane of the screen, by its name in the palette.
    Pane(&'static str),
}

impl Remedy {
    /// `cluster VERB NODE…`.
    pub fn on_nodes<'n>(verb: &str, nodes: impl IntoIterator<Item = &'n str>) -> Self {
        Self::Action(argv!["cluster", verb].args(nodes))
    }

    pub(in crate::model) fn command(&self) -> Argv {
        match self {
            Self::Cleanup(resource) => argv!["resource", "cleanup", resource],
            Self::CleanupOn { resource, node } => argv!["resource", "cleanup", resource, node],
            Self::CleanupNode => argv!["cleanup"],
            Self::Refresh(resource) => argv!["resource", "refresh", resource],
            Self::Start(resource) => argv!["resource", "start", resource],
            Self::Manage(resource) => argv!["resource", "manage", resource],
            Self::EndResourceMaintenance(resource) => argv!["resource", "maintenance", resource, "off"],
            Self::Clear(resource) => argv!["resource", "clear", resource],
            Self::RemoveConstraint(id) => argv!["constraint", "remove", id],
            Self::Online(node) => argv!["node", "online", node],
            Self::EndNodeMaintenance(node) => argv!["node", "ready", node],
            Self::EndClusterMaintenance => argv!["cluster", "maintenance", "off"],
            Self::Fence(node) => argv!["node", "fence", node],
            Self::ConfirmOff(node) => argv!["stonith", "confirm", node],
            Self::StartCluster => argv!["cluster", "start"],
            Self::Survive => argv!["cluster", "survive", "NODE"],
            Self::SurviveOn(node) => argv!["cluster", "survive", node],
            Self::Resolve(name) => argv!["drbd", "resolve", name, "--keep", "NODE"],
            Self::Action(command) | Self::Shell(command) | Self::Edit(command) => command.clone(),
            Self::Complete => argv!["provision", "complete"],
            Self::Why(resource) => argv!["why", resource],
            Self::Logs(resource) => argv!["logs", resource],
            Self::WhatIfLost(node) => argv!["what-if", "node-down", node],
            Self::Watch(node) => argv!["watch", node],
            Self::LogIn(_) => argv!["login"],
            Self::PerNodeView => argv!["per-node"],
            Self::RawOutput => argv!["raw"],
            Self::Pane(name) => argv![name],
        }
    }

    /// What its key does: `clean up web`.
    pub(super) fn purpose(&self) -> String {
        match self {
            Self::Cleanup(resource) | Self::CleanupOn { resource, .. } => format!("clean up {resource}"),
            Self::CleanupNode => "clean up the node's failures".to_owned(),
            Self::Start(resource) => format!("start {resource}"),
            Self::Manage(resource) => format!("manage {resource}"),
            Self::EndResourceMaintenance(resource) => format!("end maintenance of {resource}"),
            Self::Clear(resource) => format!("clear the constraints of {resource}"),
            Self::RemoveConstraint(id) => format!("remove constraint {id}"),
            Self::Online(node) => format!("end standby of {node}"),
            Self::EndNodeMaintenance(node) => format!("end maintenance of {node}"),
            Self::EndClusterMaintenance => "end maintenance mode".to_owned(),
            Self::Fence(node) => format!("fence {node}"),
            Self::ConfirmOff(node) => format!("confirm that {node} is off"),
            Self::StartCluster => "start the cluster stack".to_owned(),
            Self::Survive | Self::SurviveOn(_) => "run the cluster without the dead nodes".to_owned(),
            Self::Resolve(name) => format!("compare the copies of {name}"),
            Self::Complete => "complete the cluster with the wizard".to_owned(),
            Self::Why(resource) => format!("explain {resource}"),
            Self::Logs(subject) => format!("read the logs of {subject}"),
            Self::WhatIfLost(node) => format!("see what the loss of {node} would do"),
            Self::LogIn(_) => "log in".to_owned(),
            Self::PerNodeView => "compare the nodes".to_owned(),
            Self::RawOutput => "read the output of the tools".to_owned(),
            Self::Edit(_) | Self::Action(_) | Self::Shell(_) | Self::Refresh(_) | Self::Watch(_) | Self::Pane(_) => {
                format!("preview `{}`", shell_line(&self.command()))
            }
        }
    }

    /// Of the commands for a shell, only `status` counts as harmless.
    pub(super) fn changes_cluster(&self) -> bool {
        if let Self::Shell(command) = self {
            return *command != argv!["status"];
        }
        !matches!(
            self,
            Self::Pane(_)
                | Self::Why(_)
                | Self::Logs(_)
                | Self::WhatIfLost(_)
                | Self::Watch(_)
                | Self::LogIn(_)
                | Self::PerNodeView
                | Self::RawOutput
        )
    }

    pub(super) fn is_subcommand(&self) -> bool {
        !matches!(self, Self::CleanupNode | Self::Watch(_) | Self::LogIn(_) | Self::PerNodeView | Self::RawOutput)
    }

    /// The command of the palette, if there is one that names its subject.
    pub(super) fn in_palette(&self) -> Option<String> {
        let exists = !matches!(self, Self::CleanupNode | Self::WhatIfLost(_) | Self::Shell(_));
        exists.then(|| format!(":{}", shell_line(&self.command())))
    }

    /// What to do in a shell. A command stands between two `marks`.
    pub(super) fn in_shell(&self, marks: &str) -> String {
        let command = shell_line(&self.command());
        match self {
            Self::Watch(node) => format!("add {}", shell_line(&argv!["--node", node])),
            Self::LogIn(advice) => advice.clone(),
            Self::Shell(_) => format!("hatui {command}"),
            Self::Pane(_) => format!("{marks}hatui status{marks}"),
            // The plan compares the copies, and discards nothing.
            Self::Resolve(_) => format!("{marks}hatui plan {command}{marks}"),
            _ if self.is_subcommand() => format!("{marks}hatui {command}{marks}"),
            _ => format!("`:{command}` in the monitor"),
        }
    }
}
