//! The local host, if hatui runs on a cluster node.
#![expect(clippy::disallowed_methods, reason = "this is the transport that starts programs here")]

use core::time::Duration;
use std::process::Stdio;

use tokio::time::sleep;

use super::lanes::LanePermit;
use super::lifeline::IfAbandoned;
use super::login_text::LoginText;
use super::streams::{ClosedSignal, Streams, exit_of, relay, streams};
use super::{Lane, spawn_task};
use crate::wire::{Argv, Exit};

/// How long an abandoned program may take to end by itself. A watcher ends when its standard input is closed.
const GRACE: Duration = Duration::from_secs(2);

#[derive(Debug)]
pub(super) struct LocalConnection;

impl LocalConnection {
    /// Starts a program. An abandoned program is killed after a short time, or at once when the connection closes. A change
    /// always runs to its end, in its own process group, out of reach of Ctrl-C in hatui's terminal: half a change is worse
    /// than a late one.
    pub(super) fn start(
        &self,
        argv: &Argv,
        lane: Lane,
        abandoned: IfAbandoned,
        permit: LanePermit,
        closed: ClosedSignal,
    ) -> Result<Streams, Exit> {
        let Self = self;
        let mut command = tokio::process::Command::new(argv.program());
        command.args(argv.arguments()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        if lane == Lane::Action || abandoned == IfAbandoned::Kill {
            command.process_group(0);
        } else {
            command.kill_on_drop(true);
        }
        let mut child = command.spawn().map_err(|error| match error.kind() {
            std::io::ErrorKind::NotFound => Exit::Code(127),
            _ => Exit::NotStarted(error.to_string().into()),
        })?;
        let pipes = (child.stdin.take(), child.stdout.take(), child.stderr.take());
        let (streams, ends) = streams();
        let sender = ends.0.clone();
        let end = async move {
            let abandoned = async {
                sender.closed().await;
                if lane == Lane::Action {
                    core::future::pending::<()>().await;
                }
                sleep(GRACE).await;
            };
            let status = tokio::select! {
                status = child.wait() => status,
                () = abandoned => {
                    let _ = child.start_kill();
                    child.wait().await
                }
            };
            status.map_or(Exit::Lost, exit_of)
        };
        spawn_task(relay(pipes, ends, LoginText::Over, end, permit, closed));
        Ok(streams)
    }
}
