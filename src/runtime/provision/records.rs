//! Runs the programs of the failover test that number their records: the writer on the volume, and the clients of the services.
//! Each ends when its task is aborted.

use std::sync::Arc;

use tokio::sync::mpsc::UnboundedSender;

use super::connections::{Connections, describe_error};
use super::failover_test::QUERY_TIMEOUT;
use crate::model::Text;
use crate::observe::{tool_path, without_secrets};
use crate::provision::failover_test::client::{ClientEvent, ClientOrder};
use crate::provision::{MachineId, TestEvent, writer_argv};
use crate::runtime::Clock;
use crate::transport::Lane;
use crate::wire::{Argv, Exit, Output, Stamp};

/// The exit code of a client whose service has lost something.
const LOST: u8 = 65;

/// Runs the writer on a node, and reports each record.
pub(super) async fn write(
    connections: Arc<Connections>,
    at: usize,
    mount: String,
    events: UnboundedSender<(TestEvent, Stamp)>,
    clock: Clock,
) {
    let report = |event| {
        let event = match event {
            ClientEvent::Found(number) => TestEvent::Found(number),
            ClientEvent::Acknowledged(number) => TestEvent::Wrote(number),
            ClientEvent::Lost(why) | ClientEvent::Ended(why) => TestEvent::Silent(why),
            ClientEvent::Waiting(_) => return,
        };
        let _ = events.send((event, clock.now()));
    };
    report(run(&connections, MachineId::Node(at), &writer_argv(&mount), &report).await);
}

/// Runs the client of a service, and reports each record with the index of its volume.
pub(super) async fn use_service(
    connections: Arc<Connections>,
    order: ClientOrder,
    events: UnboundedSender<(usize, ClientEvent, Stamp)>,
    clock: Clock,
) {
    let report = |event| drop(events.send((order.volume, event, clock.now())));
    report(run(&connections, MachineId::Node(order.node), &order.argv, &report).await);
}

/// Runs a program that prints numbers, and returns how it ended.
async fn run(
    connections: &Connections,
    place: MachineId,
    argv: &Argv,
    report: &(impl Fn(ClientEvent) + Sync),
) -> ClientEvent {
    // This opens a new connection, if the node was restarted.
    if let Err(why) = connections.query(place, &tool_path("true"), QUERY_TIMEOUT).await {
        connections.forget(place);
        return ClientEvent::Ended(why);
    }
    let connection = match connections.connection(place).await {
        Ok(connection) => connection,
        Err(error) => return ClientEvent::Ended(describe_error(&error)),
    };
    let mut process = match connection.start(&connections.as_root(place, argv), Lane::Command).await {
        Ok(process) => process,
        Err(exit) => return ClientEvent::Ended(exit.to_string()),
    };
    let (mut line, mut error, mut is_first) = (Vec::new(), String::new(), true);
    loop {
        match process.next().await {
            Output::Stdout(bytes) => {
                for byte in bytes {
                    if byte != b'\n' {
                        // A `u64` has at most 20 digits.
                        if line.len() < 20 {
                            line.push(byte);
                        }
                        continue;
                    }
                    let Ok(number) = String::from_utf8_lossy(&core::mem::take(&mut line)).parse::<u64>() else {
                        return ClientEvent::Ended("the program printed something else than a number".to_owned());
                    };
                    let is_found = core::mem::take(&mut is_first);
                    report(if is_found { ClientEvent::Found(number) } else { ClientEvent::Acknowledged(number) });
                }
            }
            Output::Stderr(bytes) => {
                let bytes = without_secrets(bytes);
                let Some(first) = bytes.trim_ascii().split(|byte| *byte == b'\n').find(|line| !line.is_empty()) else {
                    continue;
                };
                error = Text::from_bytes(first).to_string();
                report(ClientEvent::Waiting(error.clone()));
            }
            Output::Exit(Exit::Code(LOST)) => return ClientEvent::Lost(error),
            Output::Exit(Exit::Code(_)) if !error.is_empty() => return ClientEvent::Ended(error),
            Output::Exit(exit) => return ClientEvent::Ended(exit.to_string()),
        }
    }
}
