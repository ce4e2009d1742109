//! The command that does a job on a node.

use core::time::Duration;

use super::node_task::nonce;
use crate::forecast::preview::PROGRAM;
use crate::observe::{copies_argv, files_argv, logs_argv, preview_argv_within, stored, tool_argv};
use crate::session::effect::NodeJob;
use crate::situation::native;
use crate::transport::Lane;
use crate::wire::Argv;

pub(super) struct NodeCommand {
    pub(super) argv: Argv,
    pub(super) lane: Lane,
    pub(super) limit: Duration,
    /// What marks the frames of its output; `None`: it prints no frames.
    pub(super) nonce: Option<String>,
    /// What removes the secrets from its standard output.
    pub(super) clean: fn(Vec<u8>) -> Vec<u8>,
}

impl NodeCommand {
    pub(super) fn of(job: NodeJob, limit: Duration, query_lane: Lane, sudo: bool) -> Self {
        let clean = job.cleaner();
        let lane = if matches!(job, NodeJob::Change(_)) { Lane::Action } else { query_lane };
        let (mark, niceness) = (nonce(), niceness(&job, lane));
        let (argv, nonce) = match job {
            NodeJob::Ask(program) if !program.input().is_empty() => (program, None),
            NodeJob::Agents(program) => (program, None),
            NodeJob::WholeCib => (tool_argv(&native::whole_cib(), sudo), None),
            NodeJob::Preview { args, patches, .. } => {
                (preview_argv_within(limit, PROGRAM, &mark, sudo, &args).with_payload(&patches.0), Some(mark))
            }
            NodeJob::Ask(argv) | NodeJob::Change(argv) => (tool_argv(&argv, sudo), None),
            NodeJob::Logs => (logs_argv(&mark), Some(mark)),
            NodeJob::Copies(name) => (copies_argv(&mark, sudo, &name), Some(mark)),
            NodeJob::Stored { with_peers } => (stored::argv(&mark, sudo, with_peers), Some(mark)),
            NodeJob::Files(volumes) => (files_argv(&mark, &volumes), Some(mark)),
        };
        Self { argv: argv.with_niceness(niceness), lane, limit, nonce, clean }
    }
}

/// How far a job gives way to the work of the cluster. What can hold a lock of DRBD or LVM does not, nor does a step of an action.
fn niceness(job: &NodeJob, lane: Lane) -> u8 {
    match job {
        NodeJob::Change(_) | NodeJob::Copies(_) | NodeJob::Files(_) | NodeJob::Stored { .. } => 0,
        _ if lane == Lane::Command => 10,
        NodeJob::Preview { is_urgent: false, .. } => 5,
        _ => 0,
    }
}
