//! The only access to the nodes: argv in, bytes and an exit code out.
//!
//! Transports with the same interface: SSH, the local host, a recorded CIB, and the simulators. A program is
//! abandoned when its [`Process`] is dropped: a watcher or a query then ends because its standard input is closed; other
//! programs run to their end.

mod folder;
mod jump_host;
mod lanes;
mod lasting;
mod lifeline;
mod local;
mod login_text;
mod logins;
mod machines;
mod master;
mod recorded;
mod reserve;
mod settings;
mod simulated;
mod ssh;
mod ssh_config;
mod starter;
mod streams;
mod sudo;
mod task;
mod waiting_shell;

use core::future::poll_fn;
use core::task::Poll;
use core::time::Duration;
use std::sync::Arc;

use tokio::sync::{mpsc, watch};
use tokio::time::timeout;

pub(crate) use folder::OwnFolder;
pub(crate) use folder::{private_file, runtime_directory};
pub use lanes::Lane;
pub(crate) use lasting::{LoginFailure, NewHostKeys, close_all_kept};
pub(crate) use logins::Borrowing;
pub(crate) use machines::SharedMachines;
pub(crate) use recorded::RecordedCib;
pub use simulated::SimulatedCluster;
pub use ssh::{SshOptions, SshTarget};
pub(crate) use ssh_config::is_overridden;
use ssh_config::ssh_config;
pub(crate) use sudo::{NodeSudo, Password, SudoScope, SudoTrial};
pub(crate) use task::spawn_task;

use crate::wire::TransportError;
use crate::wire::{Argv, Exit, Output};
use lanes::{LanePermit, LaneSizes, Lanes};
use lifeline::{IfAbandoned, with_lifeline};
use local::LocalConnection;
use machines::MachineConnection;
use reserve::ReservedSession;
use simulated::SimulatedConnection;
use ssh::SshConnection;
use streams::{ClosedSignal, Streams};

/// The number of output pieces in the queue of a program. If it is full, only this program waits.
const QUEUE_CAPACITY: usize = 16;

/// The maximum size of one piece of output, in bytes.
const CHUNK_SIZE: usize = 32 * 1024;

/// The maximum output of a command, in bytes. The rest is dropped.
const LONGEST_OUTPUT: usize = 16 * 1024 * 1024;

/// How long a program waits for a permit for its lane. A full lane must lead to an error, not to an endless wait.
const LANE_TIMEOUT: Duration = Duration::from_secs(8);

/// The transport to a node.
#[derive(Debug, Clone)]
pub enum Transport {
    /// The user's own SSH.
    Ssh(SshTarget),
    /// The local host.
    Local,
    /// The simulator.
    Simulated(SimulatedCluster, crate::wire::NodeKey),
    /// A simulated machine that is no node yet, by its name.
    Machine(SharedMachines, String),
    /// A CIB of the past.
    Recorded(RecordedCib),
}

/// A connection to a node.
#[derive(Debug)]
pub struct Connection {
    kind: ConnectionKind,
    lanes: Lanes,
    /// Only a shared connection has one.
    reserved: Option<ReservedSession>,
    /// The sudo through which each program starts; `None`: programs run as the login user.
    sudo: Option<Arc<NodeSudo>>,
    /// The sudo whose rules limit the calls of `sudo -n`.
    rules_of: Option<Arc<NodeSudo>>,
    closed: watch::Sender<bool>,
    close_signal: ClosedSignal,
}

#[derive(Debug)]
enum ConnectionKind {
    Ssh(SshConnection),
    Local(LocalConnection),
    Simulated(SimulatedConnection),
    Machine(MachineConnection),
    Recorded(RecordedCib),
}

/// How a command gets its session.
enum Admission<'a> {
    Permit(Lane, LanePermit),
    /// The session that is kept for actions, and the longest wait for it.
    Reserved(&'a ReservedSession, Duration),
}

/// A program on a node.
#[derive(Debug)]
pub struct Process {
    /// Its output, with the exit as the last item.
    output: mpsc::Receiver<Output>,
    /// Its standard input, closed when dropped.
    input: Option<mpsc::Sender<Vec<u8>>>,
}

impl Transport {
    pub(crate) fn ssh(&self) -> Option<&SshTarget> {
        if let Self::Ssh(target) = self { Some(target) } else { None }
    }

    /// The machine, for a question or a message.
    pub(crate) fn host(&self) -> &str {
        self.ssh().map_or("this host", |target| &target.host)
    }

    /// The user that ssh logs in as.
    pub(crate) async fn user(&self) -> Option<String> {
        self.ssh()?.settings().await.get("user").map(str::to_owned)
    }

    /// Connects, within `limit`. A longer `ConnectTimeout` in the options of ssh extends it.
    pub async fn connect(&self, limit: Duration) -> Result<Connection, TransportError> {
        let limit = if let Self::Ssh(target) = self { target.options.connect_limit(limit) } else { limit };
        let kind = async {
            match self {
                Self::Ssh(target) => target.open().await.map(ConnectionKind::Ssh),
                Self::Recorded(cib) => Ok(ConnectionKind::Recorded(cib.clone())),
                Self::Local => Ok(ConnectionKind::Local(LocalConnection)),
                Self::Simulated(cluster, node) => {
                    SimulatedConnection::open(cluster.clone(), node.clone()).await.map(ConnectionKind::Simulated)
                }
                Self::Machine(machines, name) => {
                    MachineConnection::open(machines.clone(), name.clone()).map(ConnectionKind::Machine)
                }
            }
        };
        let kind = timeout(limit, kind)
            .await
            .map_err(|_| TransportError::Other(format!("timed out after {} s", limit.as_secs())))??;
        let (closed, close_signal) = ClosedSignal::channel();
        let is_shared = matches!(&kind, ConnectionKind::Ssh(connection) if connection.is_shared());
        let lanes = if is_shared { LaneSizes::SHARED } else { LaneSizes::OWN }.open();
        Ok(Connection { kind, lanes, reserved: None, sudo: None, rules_of: None, closed, close_signal })
    }

    /// Leaves a connection on which nothing runs to the next [`Self::connect`], which saves a login.
    pub(crate) fn hand_back(&self, connection: Connection) {
        if let (Self::Ssh(target), ConnectionKind::Ssh(ssh)) = (self, connection.kind) {
            target.keep_prepared(ssh);
        }
    }

    /// Connects for a session that watches a node, and can change it.
    pub(crate) async fn connect_for_actions(&self, limit: Duration) -> Result<Connection, TransportError> {
        let mut connection = self.connect_with_rights(limit).await?;
        if let (Self::Ssh(target), ConnectionKind::Ssh(ssh)) = (self, &connection.kind)
            && ssh.is_shared()
            && target.options.borrowing() == Borrowing::IfRefused
        {
            let reserved =
                ReservedSession::open(ssh.session.clone(), connection.lanes.clone(), connection.close_signal.clone());
            let timed_out = |_| TransportError::Other(format!("timed out after {} s", limit.as_secs()));
            connection.reserved = Some(timeout(limit, reserved).await.map_err(timed_out)?);
        }
        Ok(connection)
    }
}

impl Connection {
    /// Whether it is still open, as far as this host knows. ssh closes a connection that is unused for some seconds.
    pub fn is_open(&self) -> bool {
        if let ConnectionKind::Ssh(connection) = &self.kind { connection.is_open() } else { true }
    }

    fn is_local(&self) -> bool {
        matches!(self.kind, ConnectionKind::Local(_))
    }

    /// Starts a program in a lane. If the lane is full, it waits for at most 8 s.
    pub async fn start(&self, argv: &Argv, lane: Lane) -> Result<Process, Exit> {
        if let Some(Finished { exit, stderr, .. }) = self.sudo_refusal(argv).await {
            let (sender, output) = mpsc::channel(2);
            for piece in [Output::Stderr(stderr), Output::Exit(exit)] {
                let _ = sender.try_send(piece);
            }
            return Ok(Process { output, input: None });
        }
        let permit = self.lanes.enter(lane, LANE_TIMEOUT, self.close_signal.clone()).await?;
        self.launch(argv, Admission::Permit(lane, permit), IfAbandoned::Close).await
    }

    async fn launch(&self, argv: &Argv, admission: Admission<'_>, abandoned: IfAbandoned) -> Result<Process, Exit> {
        let replaced = if let ConnectionKind::Recorded(cib) = &self.kind { Some(cib.command(argv)?) } else { None };
        let argv = replaced.as_ref().unwrap_or(argv);
        let guarded = (abandoned == IfAbandoned::Kill).then(|| with_lifeline(argv));
        let argv = guarded.as_ref().unwrap_or(argv);
        let Some(sudo) = &self.sudo else {
            let with_rules = self.with_sudo_rules(argv);
            let argv = with_rules.as_ref().unwrap_or(argv);
            let (output, input) = self.open_streams(argv, admission, abandoned).await?;
            return Ok(Process { output, input: Some(input) });
        };
        let request = waiting_shell::request(argv)?;
        let turn = sudo.turn().await?;
        let lane = if let Admission::Permit(lane, _) = admission { lane } else { Lane::Action };
        let streams = self.open_streams(&turn.command(self.is_local()), admission, abandoned).await?;
        let (output, input) = turn.answer(streams, self.starter(), lane).await?;
        let _ = input.try_send(request);
        Ok(Process { output, input: Some(input) })
    }

    /// Starts a program as the login user, and sends its first input.
    async fn open_streams(
        &self,
        argv: &Argv,
        admission: Admission<'_>,
        abandoned: IfAbandoned,
    ) -> Result<Streams, Exit> {
        let (lane, permit) = match admission {
            Admission::Permit(lane, permit) => (lane, permit),
            Admission::Reserved(reserved, wait) => return reserved.start(argv, wait).await,
        };
        let close_signal = self.close_signal.clone();
        let (output, input) = match &self.kind {
            ConnectionKind::Recorded(_) => LocalConnection.start(argv, lane, abandoned, permit, close_signal)?,
            ConnectionKind::Ssh(connection) => connection.session.start(argv, permit, close_signal).await?,
            ConnectionKind::Local(connection) => connection.start(argv, lane, abandoned, permit, close_signal)?,
            ConnectionKind::Simulated(connection) => connection.start(argv, permit, close_signal),
            ConnectionKind::Machine(connection) => connection.start(argv, permit, close_signal),
        };
        // The queue is still empty. The simulator recognises programs by name.
        let first_input = [argv.input(), argv.payload()].concat();
        if !first_input.is_empty() && !matches!(self.kind, ConnectionKind::Simulated(_) | ConnectionKind::Machine(_)) {
            let _ = input.try_send(first_input.into());
        }
        Ok((output, input))
    }

    /// Runs a command in a lane, and collects its output (up to 16 MiB). `limit` is its timeout. If the lane is full for that
    /// time, or for 8 s, the command is not started.
    pub async fn run(&self, argv: &Argv, lane: Lane, limit: Duration) -> Finished {
        self.collect_if_allowed(argv, lane, limit, IfAbandoned::Close).await
    }

    /// Like [`Self::run`], but a query leaves no process after its timeout, or after the end of hatui. A change runs to its end.
    pub async fn run_attended(&self, argv: &Argv, lane: Lane, limit: Duration) -> Finished {
        let is_simulated = matches!(self.kind, ConnectionKind::Simulated(_) | ConnectionKind::Machine(_));
        let abandoned = if lane == Lane::Action || is_simulated { IfAbandoned::Close } else { IfAbandoned::Kill };
        self.collect_if_allowed(argv, lane, limit, abandoned).await
    }

    async fn collect_if_allowed(&self, argv: &Argv, lane: Lane, limit: Duration, abandoned: IfAbandoned) -> Finished {
        match self.sudo_refusal(argv).await {
            Some(refusal) => refusal,
            None => self.collect(argv, lane, limit, abandoned).await,
        }
    }

    async fn collect(&self, argv: &Argv, lane: Lane, limit: Duration, abandoned: IfAbandoned) -> Finished {
        let mut finished = Finished { exit: Exit::TimedOut, stdout: Vec::new(), stderr: Vec::new() };
        let wait = limit.min(LANE_TIMEOUT);
        let admission = if let Some(reserved) = self.reserved.as_ref().filter(|_| lane == Lane::Action) {
            Ok(Admission::Reserved(reserved, wait))
        } else {
            let permit = self.lanes.enter(lane, wait, self.close_signal.clone()).await;
            permit.map(|permit| Admission::Permit(lane, permit))
        };
        let work = async {
            let started = match admission {
                Ok(admission) => match self.launch(argv, admission, abandoned).await {
                    Err(exit) if lane == Lane::Check => self.start_in_reserve(argv, abandoned, exit).await,
                    started => started,
                },
                Err(exit) => Err(exit),
            };
            let mut process = match started {
                Ok(process) => process,
                Err(exit) => return exit,
            };
            if abandoned == IfAbandoned::Close {
                process.close_input();
            }
            loop {
                match process.next().await {
                    Output::Stdout(bytes) => append(&mut finished.stdout, &bytes),
                    Output::Stderr(bytes) => append(&mut finished.stderr, &bytes),
                    Output::Exit(exit) => return exit,
                }
            }
        };
        if let Ok(exit) = timeout(limit, work).await {
            finished.exit = exit;
        }
        finished
    }

    /// An action needs its preview and its checks, so they too get its session when no other is free.
    async fn start_in_reserve(&self, argv: &Argv, abandoned: IfAbandoned, refusal: Exit) -> Result<Process, Exit> {
        let is_full = refusal == Exit::NotStarted(TransportError::NoFreeSession);
        let reserved = self.reserved.as_ref().filter(|_| is_full).ok_or(refusal)?;
        self.launch(argv, Admission::Reserved(reserved, LANE_TIMEOUT), abandoned).await
    }

    /// Closes the connection and stops its programs, within 2 s.
    pub async fn close(&self) {
        let _ = self.closed.send(true);
        if let ConnectionKind::Ssh(connection) = &self.kind {
            // A master that does not stop in time exits by itself soon.
            let _ = timeout(Duration::from_secs(2), connection.close()).await;
        }
    }
}

fn append(all: &mut Vec<u8>, bytes: &[u8]) {
    let room = LONGEST_OUTPUT.saturating_sub(all.len()).min(bytes.len());
    all.extend_from_slice(bytes.get(..room).unwrap_or_default());
}

/// The result of a command.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Finished {
    /// Its exit.
    pub exit: Exit,
    /// Its standard output.
    pub stdout: Vec<u8>,
    /// Its error output.
    pub stderr: Vec<u8>,
}

impl Process {
    /// The next piece of output, or the exit. After the exit, always [`Exit::Lost`].
    pub async fn next(&mut self) -> Output {
        poll_fn(|context| self.poll_next(context)).await
    }

    /// The polling form of [`Self::next`], to poll several processes at once.
    pub(crate) fn poll_next(&mut self, context: &mut core::task::Context<'_>) -> Poll<Output> {
        self.output.poll_recv(context).map(|output| output.unwrap_or(Output::Exit(Exit::Lost)))
    }

    /// Writes to its standard input; `false`: it is closed, or its queue is full.
    pub fn write(&self, bytes: &[u8]) -> bool {
        self.input.as_ref().is_some_and(|input| input.try_send(bytes.to_vec()).is_ok())
    }

    /// Closes its standard input.
    pub fn close_input(&mut self) {
        self.input = None;
    }
}
