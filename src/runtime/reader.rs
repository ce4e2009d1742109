//! Reads a node for one answer. One program sends all feeds once, and runs the questions that follow from them.

use core::time::Duration;
use std::collections::BTreeMap;
use std::sync::Arc;

use hatui_parsers::frame::Nonce;
use tokio::sync::{Notify, mpsc};
use tokio::time::{interval, timeout};

use super::clock::instant;
use super::node_task::{Disconnect, MonitoredNode, NodeEvents, NodeOrder, START_TIMEOUT, nonce};
use super::runs::RunRequest;
use crate::model::Feed;
use crate::observe::reader::{ReaderDecoder, ReaderItem, reader_argv, request_line};
use crate::observe::{STREAM_DEADLINE, connection_error};
use crate::session::ClusterEvent;
use crate::transport::{Connection, Finished, Lane, Process};
use crate::wire::{Exit, Output};

/// How a session gets the data of its nodes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum ReadMode {
    /// Watchers send each change.
    Watch,
    /// A reader sends the data once, and again on request.
    Once,
}

/// The reader of a connected node.
pub(super) struct NodeReader<'a> {
    node: &'a MonitoredNode,
    connection: &'a Arc<Connection>,
    events: &'a NodeEvents,
    open: BTreeMap<u32, RunRequest>,
    last_id: u32,
}

impl<'a> NodeReader<'a> {
    pub(super) fn new(node: &'a MonitoredNode, connection: &'a Arc<Connection>, events: &'a NodeEvents) -> Self {
        Self { node, connection, events, open: BTreeMap::new(), last_id: 0 }
    }

    /// Runs the reader. `Ok`: it has failed, but the connection still works.
    pub(super) async fn run(
        mut self,
        orders: &mut mpsc::Receiver<NodeOrder>,
        again: &Notify,
    ) -> Result<(), Disconnect> {
        let Ok(nonce) = Nonce::new(&nonce()) else { return Ok(()) };
        for feed in Feed::ALL {
            self.send(ClusterEvent::FeedStarted {
                node: self.node.key.clone(),
                feed,
                nonce: nonce.as_str().to_owned(),
            })
            .await?;
        }
        let argv = reader_argv(&nonce, self.node.program_options());
        let exit = match timeout(START_TIMEOUT, self.connection.start(&argv, Lane::Stream)).await {
            Ok(Ok(process)) => self.serve(process, ReaderDecoder::new(&nonce), orders, again).await?,
            Ok(Err(exit)) => exit,
            Err(_) => return Err(self.failure("timed out starting a program")),
        };
        for feed in Feed::ALL {
            self.send(ClusterEvent::FeedEnded { node: self.node.key.clone(), feed, exit: exit.clone() }).await?;
        }
        if matches!(exit, Exit::Lost | Exit::NotStarted(_)) { Err(self.failure(&exit.to_string())) } else { Ok(()) }
    }

    async fn serve(
        &mut self,
        mut process: Process,
        mut decoder: ReaderDecoder,
        orders: &mut mpsc::Receiver<NodeOrder>,
        again: &Notify,
    ) -> Result<Exit, Disconnect> {
        let mut tick = interval(Duration::from_secs(1));
        let mut last_data = instant();
        loop {
            tokio::select! {
                biased;
                order = orders.recv() => self.order(order.ok_or(Disconnect::Closed)?, &process),
                () = again.notified() => {
                    process.write(b"w\n");
                }
                output = process.next() => match output {
                    Output::Stdout(bytes) => {
                        self.deliver(decoder.push(&bytes)).await?;
                        last_data = instant();
                    }
                    Output::Stderr(_) => {}
                    Output::Exit(exit) => return Ok(exit),
                },
                _ = tick.tick() => {
                    if instant() >= last_data + STREAM_DEADLINE {
                        return Err(Disconnect::silent(&self.node.key));
                    }
                    process.write(b"k\n");
                    self.end_overdue();
                }
            }
        }
    }

    fn order(&mut self, order: NodeOrder, process: &Process) {
        match order {
            NodeOrder::Pace(headers_only) => {
                process.write(if headers_only { b"h\n" } else { b"d\n" });
            }
            NodeOrder::Run(request) => {
                self.last_id += 1;
                let line = request_line(self.last_id, &request.argv, request.limit);
                if request.lane == Lane::Command && line.is_some_and(|line| process.write(line.as_bytes())) {
                    self.open.insert(self.last_id, request);
                } else {
                    request.start(Arc::clone(self.connection));
                }
            }
        }
    }

    async fn deliver(&mut self, items: Vec<ReaderItem>) -> Result<(), Disconnect> {
        for item in items {
            match item {
                ReaderItem::Part(feed, bytes) => {
                    self.send(ClusterEvent::FeedBytes { node: self.node.key.clone(), feed, bytes }).await?;
                }
                ReaderItem::Answer { id, exit, stdout, stderr } => {
                    if let Some(request) = self.open.remove(&id) {
                        request.finish(Finished { exit, stdout, stderr });
                    }
                }
            }
        }
        Ok(())
    }

    /// The limit on the node does not count the time that a request waits behind others.
    fn end_overdue(&mut self) {
        for (_, request) in self.open.extract_if(.., |_, request| instant() >= request.asked + request.limit) {
            request.finish(Finished { exit: Exit::TimedOut, stdout: Vec::new(), stderr: Vec::new() });
        }
    }

    fn failure(&self, message: &str) -> Disconnect {
        Disconnect::Failed(connection_error(self.node.key.as_str(), message))
    }

    async fn send(&self, event: ClusterEvent) -> Result<(), Disconnect> {
        self.events.send(event).await.map_err(|_| Disconnect::Closed)
    }
}
