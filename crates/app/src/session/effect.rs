//! What a session asks of the runtime: plain data, so that tests need no terminal, clock or connection.

use super::{Audit, DurationRecord};
use crate::action::journal::JournalEntry;
use crate::edit::action_record::ActionRecord;
use crate::edit::prepare::LocalQuestion;
use crate::forecast::preview::PreviewStep;
use crate::forecast::settle::SETTLE;
use crate::history::{History, Period};
use crate::model::{DrbdName, NodeName, Text};
use crate::secrets::without_secrets;
use crate::sequence::drill::client::ClientTarget;
use crate::situation::native;
use crate::wire::{Argv, Exit, NodeKey, RunId};
use core::time::Duration;
use std::sync::Arc;

/// A line of the log of commands.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CommandLine {
    /// The node.
    pub node: NodeKey,
    /// The command as typed in a shell; a long script is replaced by its name.
    pub description: Text,
    /// Its exit and its duration; `None`: still running.
    pub ended: Option<(Exit, Duration)>,
}

/// A command to run on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeJob {
    /// A tool that changes nothing; without environment and sudo. A program with an input runs as it is.
    Ask(Argv),
    /// A tool that changes something: a channel is reserved for it.
    Change(Argv),
    /// The query for the whole CIB.
    WholeCib,
    /// The program that asks the agents about themselves.
    Agents(Argv),
    /// The preview program.
    Preview {
        args: Vec<String>,
        /// The patches that they name.
        patches: Patches,
    },
    /// The program that prints the last log lines of the node.
    Logs,
    /// The program that reads the copies of a DRBD resource.
    Copies(DrbdName),
    /// The program that reads the newest files of logical volumes, from temporary snapshots.
    Files(Vec<String>),
    /// The program that reads the CIB and the DRBD metadata from the disks.
    Stored {
        /// Whether it also looks for signs of life of the other nodes.
        with_peers: bool,
    },
}

/// Patches of the CIB. They can contain secrets, so `Debug` prints nothing of them.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Patches(pub String);

impl core::fmt::Debug for Patches {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str("hidden")
    }
}

impl NodeJob {
    /// What removes the secrets from its standard output. A whole CIB keeps them, because an undo and a fence agent need them; its
    /// reader stores them in a type that cannot be printed. The metadata of agents only names secrets.
    pub fn cleaner(&self) -> fn(Vec<u8>) -> Vec<u8> {
        match self {
            Self::WholeCib | Self::Agents(_) | Self::Stored { .. } => core::convert::identity,
            _ => without_secrets,
        }
    }

    pub(super) fn preview(steps: &[PreviewStep]) -> Self {
        let args = [SETTLE.to_owned()].into_iter().chain(steps.iter().flat_map(PreviewStep::args)).collect();
        Self::Preview { args, patches: Patches(steps.iter().map(PreviewStep::payload).collect()) }
    }

    /// A preview without patches.
    pub fn preview_of(args: Vec<String>) -> Self {
        Self::Preview { args, patches: Patches::default() }
    }
}

impl core::fmt::Display for NodeJob {
    /// Formats the job for the log of commands.
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        match self {
            Self::Ask(program) | Self::Agents(program) if !program.input().is_empty() => {
                let named = program.as_slice().iter().skip_while(|argument| !argument.starts_with("hatui-"));
                write!(f, "{}", Argv::new("bash").args(["-c", "…"]).args(named))
            }
            Self::Ask(argv) | Self::Agents(argv) | Self::Change(argv) => write!(f, "{argv}"),
            Self::WholeCib => write!(f, "{}", native::whole_cib()),
            Self::Preview { args, .. } => {
                write!(f, "sh -c '…' hatui-preview {}", Argv::new("on a copy:").args(args.iter().cloned()))
            }
            Self::Logs => f.write_str("sh -c '…' hatui-logs"),
            Self::Files(volumes) => write!(f, "sh -c '…' hatui-files {}", volumes.join(" ")),
            Self::Stored { .. } => f.write_str("bash -c '…' hatui-stored"),
            Self::Copies(name) => write!(f, "sh -c '…' hatui-copies {name}"),
        }
    }
}

/// An effect: something that the runtime has to do.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Effect {
    /// End hatui.
    Quit,
    /// Suspend hatui; redraw when it resumes.
    Suspend,
    /// Leave the screen, so that ssh can ask for the logins that were refused.
    LogIn,
    /// Leave the screen, and begin to use sudo. These nodes lack a permission.
    UseSudo(Vec<NodeKey>),
    /// Clear the terminal and redraw.
    Redraw,
    /// Put this into the terminal's clipboard.
    Copy(String),
    /// Run a command on a node and report its end.
    Run {
        run: RunId,
        node: NodeKey,
        job: NodeJob,
        deadline: Duration,
        /// Whether an action waits for the command: then it is never queued behind read-only queries.
        for_action: bool,
        /// The temporary change that the command makes: written to the journal first. If that fails, the command is not run.
        first: Option<JournalEntry>,
    },
    /// Remove an undone change from the journal.
    Forget(JournalEntry),
    /// Write a command that changed something to the audit.
    Audit(Audit),
    /// Store the duration of a failover or action.
    KeepTime(DurationRecord),
    /// Store an ended action, for its undo.
    KeepAction(ActionRecord),
    /// Read the stored actions and edits.
    ReadChanges,
    /// Make a node send Pacemaker documents, or headers only.
    Pace {
        node: NodeKey,
        /// Whether headers are enough.
        headers_only: bool,
    },
    /// Tell the watchers of a node what they may spend.
    Budget { node: NodeKey, budget: crate::observe::WatcherBudget },
    /// Make the watcher of a feed ask its tool now.
    Wake { node: NodeKey, feed: crate::model::Feed },
    /// Break or repair something in the demo.
    Inject(char),
    /// Monitor a member that was not named by the user.
    Watch(NodeKey),
    /// Stop monitoring a node that belongs to another cluster.
    Dismiss(NodeKey, NodeName),
    /// Read each cluster of `clusters.toml`.
    ReadClusters,
    /// Read the history of a period, instead of an earlier reading.
    ReadHistory(Period),
    /// Stop reading the history.
    CancelHistory,
    /// Read what an edit needs from this machine.
    ReadForEdit(LocalQuestion),
    /// Ask this several times a second, until the session ends.
    StartClient(ClientTarget),
    /// Send no more requests.
    StopClient,
    /// Write records to a file system on a node, instead of the earlier writer; `None`: only end that.
    Write(Option<(NodeKey, String)>),
    /// Save a report of the history.
    SaveReport(ReportRequest),
}

/// A report to save: of one incident, or of all.
#[derive(Debug, Clone)]
pub struct ReportRequest {
    pub history: Arc<History>,
    pub incident: Option<usize>,
    pub format: ReportFormat,
}

impl PartialEq for ReportRequest {
    /// Histories are compared by identity.
    fn eq(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.history, &other.history) && self.incident == other.incident && self.format == other.format
    }
}

impl Eq for ReportRequest {}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ReportFormat {
    Text,
    Markdown,
    Json,
}
