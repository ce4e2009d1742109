//! The tasks of the client: its requests from this host, and its writer on a node.

use core::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio::time::{MissedTickBehavior, interval, timeout};

use super::clock::Clock;
use super::node_task::MonitoredNode;
use super::numbered::follow;
use crate::app::event::Event;
use crate::model::Text;
use crate::provision::failover_test::client::ClientEvent;
use crate::secrets::errors_without_secrets;
use crate::sequence::drill::client::{ClientTarget, WriterNews};
use crate::sequence::drill::records::writer;
use crate::sequence::drill::requests::{ClientRequest, REQUEST_INTERVAL, REQUEST_TIMEOUT, RequestEnd};
use crate::transport::{Lane, SimulatedCluster, Transport};
use crate::wire::{Argv, Exit};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);

/// Sends requests until the task is aborted. None waits for an earlier one, so that a request that hangs hides no recovery. With a
/// simulated cluster, nothing leaves this process.
pub(super) async fn send_requests(
    target: ClientTarget,
    demo: Option<SimulatedCluster>,
    events: mpsc::Sender<Event>,
    clock: Clock,
) {
    let mut tick = interval(REQUEST_INTERVAL);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    let request = async || {
        let sent = clock.now();
        let result = async {
            let result = match &demo {
                Some(demo) => {
                    demo.with_sim(|sim| sim.answers_client()).then_some(()).ok_or_else(|| "no answer".to_owned())
                }
                None => ask(&target).await,
            };
            result.map_or_else(|why| RequestEnd::Failed(Text::from(why)), |()| RequestEnd::Answered(clock.now()))
        };
        let (_, end) = tokio::join!(events.send(Event::Request(ClientRequest { sent, end: RequestEnd::Open })), result);
        let _ = events.send(Event::Request(ClientRequest { sent, end })).await;
    };
    let mut open = FuturesUnordered::new();
    loop {
        tokio::select! {
            _ = tick.tick() => open.push(request()),
            Some(()) = open.next() => {}
        }
    }
}

async fn ask(target: &ClientTarget) -> Result<(), String> {
    match target {
        ClientTarget::Port(place) => match timeout(REQUEST_TIMEOUT, TcpStream::connect(place.as_str())).await {
            Ok(connected) => connected.map(drop).map_err(|error| error.to_string()),
            Err(_) => Err(Exit::TimedOut.to_string()),
        },
        // A proxy would answer in place of the service.
        ClientTarget::Url(url) => {
            let options =
                ["-q", "--fail", "--silent", "--show-error", "--globoff", "--noproxy", "*", "--output", "/dev/null"];
            // Other users of this host can read the arguments, and a URL can have a token.
            let config = format!("url = \"{}\"\n", url.replace('\\', r"\\").replace('"', "\\\""));
            run(&Argv::new("curl").args(options).args(["--config", "-"]).with_payload(&config)).await
        }
        ClientTarget::Command(argv) => run(argv).await,
    }
}

async fn run(argv: &Argv) -> Result<(), String> {
    let here = Transport::Local.connect(REQUEST_TIMEOUT).await.map_err(|error| error.0)?;
    let finished = here.run_attended(argv, Lane::Command, REQUEST_TIMEOUT).await;
    let errors = errors_without_secrets(finished.stderr);
    match (finished.exit, errors.trim_ascii().split(|byte| *byte == b'\n').next().unwrap_or_default()) {
        (Exit::Code(0), _) => Ok(()),
        (Exit::Code(127), _) => Err(format!("{} is not installed on this host", argv.program())),
        (exit, []) => Err(exit.to_string()),
        (_, error) => Err(Text::from_bytes(error).to_string()),
    }
}

/// Writes records on a node, over a connection of its own, until that ends or the task is aborted.
pub(super) async fn write_records(node: MonitoredNode, mount: String, events: mpsc::Sender<Event>) {
    let (sender, mut receiver) = mpsc::unbounded_channel();
    let writing = async move {
        let report = |event| drop(sender.send(event));
        report(match node.transport.connect_with_rights(CONNECT_TIMEOUT).await {
            Ok(connection) => follow(&connection, &writer(&mount, node.program_options().sudo), &report).await,
            Err(error) => ClientEvent::Ended(error.0),
        });
    };
    let forwarding = async {
        while let Some(event) = receiver.recv().await {
            let news = match event {
                ClientEvent::Found(number) => WriterNews::Found(number),
                ClientEvent::Acknowledged(number) => WriterNews::Wrote(number),
                ClientEvent::Lost(why) | ClientEvent::Ended(why) | ClientEvent::Waiting(why) => WriterNews::Ended(why),
            };
            let _ = events.send(Event::Writer(news)).await;
        }
    };
    tokio::join!(writing, forwarding);
}
