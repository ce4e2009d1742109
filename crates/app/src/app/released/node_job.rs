//! The commands for nodes as released. The newer ones are an `Ask`, and are known by their arguments.

use core::fmt;

use crate::model::DrbdName;
use crate::observe::agents;
use crate::session::effect::{NodeJob as WorkingJob, Patches};
use crate::situation::native;
use crate::wire::Argv;
use crate::wire::released::convert;

/// The program of an `Ask` that stands for a preview with patches.
const PREVIEW: &str = "hatui-preview";

/// A command to run on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum NodeJob {
    /// A tool that changes nothing; without environment and sudo. A program with an input runs as it is.
    Ask(Argv),
    /// A tool that changes something: a channel is reserved for it.
    Change(Argv),
    /// The preview program, with its arguments.
    Preview(Vec<String>),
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

impl fmt::Display for NodeJob {
    /// Formats the job for the log of commands.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        WorkingJob::from(self.clone()).fmt(f)
    }
}

impl From<NodeJob> for WorkingJob {
    fn from(job: NodeJob) -> Self {
        convert!(job, NodeJob => Self: Change(argv), Logs, Copies(name), Files(volumes), Stored { with_peers };
            NodeJob::Preview(args) => Self::preview_of(args),
            NodeJob::Ask(argv) if argv.program() == PREVIEW => {
                Self::Preview { args: argv.arguments().to_vec(), patches: Patches(argv.payload().to_owned()) }
            }
            NodeJob::Ask(argv) if argv == native::whole_cib() => Self::WholeCib,
            NodeJob::Ask(argv) if argv.input() == agents::PROGRAM => Self::Agents(argv),
            NodeJob::Ask(argv) => Self::Ask(argv),
        )
    }
}

impl From<WorkingJob> for NodeJob {
    fn from(job: WorkingJob) -> Self {
        convert!(job, WorkingJob => Self: Ask(argv), Change(argv), Logs, Copies(name), Files(volumes), Stored { with_peers };
            WorkingJob::Preview { args, patches, .. } if patches.0.is_empty() => Self::Preview(args),
            WorkingJob::Preview { args, patches, .. } => Self::Ask(Argv::new(PREVIEW).args(args).with_payload(&patches.0)),
            WorkingJob::WholeCib => Self::Ask(native::whole_cib()),
            WorkingJob::Agents(argv) => Self::Ask(argv),
        )
    }
}
