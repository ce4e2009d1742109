//! Starts a program of the login user from a task that does not own the connection.

use super::lanes::Lanes;
use super::lifeline::IfAbandoned;
use super::local::LocalConnection;
use super::ssh::SharedSession;
use super::streams::{ClosedSignal, Streams};
use super::{Connection, ConnectionKind, LANE_TIMEOUT, Lane};
use crate::wire::{Argv, Exit};

pub(super) struct ProgramStarter {
    /// `None`: the node is this host.
    session: Option<SharedSession>,
    lanes: Lanes,
    closed: ClosedSignal,
}

impl Connection {
    /// Only for a real node.
    pub(super) fn starter(&self) -> ProgramStarter {
        let session = if let ConnectionKind::Ssh(ssh) = &self.kind { Some(ssh.session.clone()) } else { None };
        ProgramStarter { session, lanes: self.lanes.clone(), closed: self.close_signal.clone() }
    }
}

impl ProgramStarter {
    pub(super) async fn start(self, argv: &Argv, lane: Lane) -> Result<Streams, Exit> {
        let permit = self.lanes.enter(lane, LANE_TIMEOUT, self.closed.clone()).await?;
        let (output, input) = match self.session {
            Some(session) => session.start(argv, permit, self.closed).await?,
            None => LocalConnection.start(argv, lane, IfAbandoned::Close, permit, self.closed)?,
        };
        let _ = input.try_send(argv.input().into());
        Ok((output, input))
    }
}
