//! Runs the programs of the failover test that number their records: the writer on the volume, and the clients of the services.
//! Each ends when its task is aborted.

use std::sync::Arc;

use tokio::sync::mpsc::UnboundedSender;

use super::connections::{Connections, describe_error};
use super::failover_test::QUERY_TIMEOUT;
use crate::observe::tool_path;
use crate::provision::MachineId;
use crate::provision::failover_test::TestEvent;
use crate::provision::failover_test::client::{ClientEvent, ClientOrder};
use crate::provision::failover_test::writer_argv;
use crate::runtime::Clock;
use crate::runtime::numbered::follow;
use crate::wire::{Argv, Stamp};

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
    follow(&connection, &connections.as_root(place, argv), report).await
}
