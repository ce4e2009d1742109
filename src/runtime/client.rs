//! The tasks of the client: its requests from this host, and its writer on a node.

use core::net::SocketAddr;
use core::time::Duration;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio::time::{MissedTickBehavior, interval, timeout};

use super::clock::Clock;
use super::node_task::MonitoredNode;
use super::numbered::follow;
use super::user_program;
use crate::model::Text;
use crate::provision::failover_test::client::ClientEvent;
use crate::sequence::drill::client::{ClientTarget, WriterNews};
use crate::sequence::drill::records::writer;
use crate::sequence::drill::requests::{ClientRequest, REQUEST_INTERVAL, REQUEST_TIMEOUT, RequestEnd};
use crate::session::ClusterEvent;
use crate::transport::SimulatedCluster;
use crate::wire::{Argv, Exit};

const CONNECT_TIMEOUT: Duration = Duration::from_secs(15);

/// Sends requests until the task is aborted. None waits for an earlier one, so that a request that hangs hides no recovery. With a
/// simulated cluster, nothing leaves this process.
pub(super) async fn send_requests(
    target: ClientTarget,
    demo: Option<SimulatedCluster>,
    events: mpsc::Sender<ClusterEvent>,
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
        let (_, end) =
            tokio::join!(events.send(ClusterEvent::Request(ClientRequest { sent, end: RequestEnd::Open })), result);
        let _ = events.send(ClusterEvent::Request(ClientRequest { sent, end })).await;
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
        ClientTarget::Port(place) => connect(place).await,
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

/// Opens a connection to `HOST:PORT`. A name is left to bash, because the name service of glibc can crash the static program.
async fn connect(place: &str) -> Result<(), String> {
    if let Ok(address) = place.parse::<SocketAddr>() {
        let connected = timeout(REQUEST_TIMEOUT, TcpStream::connect(address)).await;
        return connected.map_err(|_| Exit::TimedOut.to_string())?.map(drop).map_err(|error| error.to_string());
    }
    let (host, port) = place.rsplit_once(':').unwrap_or_default();
    let shell = Argv::new("bash").args(["--norc", "-p", "-c", r#"LC_ALL=C; : <"/dev/tcp/$1/$2""#, "hatui-connect"]);
    let connected = run(&shell.args([host.trim_matches(['[', ']']), port])).await;
    connected.map_err(|error| error.rsplit(": ").next().unwrap_or_default().to_owned())
}

async fn run(argv: &Argv) -> Result<(), String> {
    user_program::run(argv, REQUEST_TIMEOUT).await
}

/// Writes records on a node, over a connection of its own, until that ends or the task is aborted.
pub(super) async fn write_records(node: MonitoredNode, mount: String, events: mpsc::Sender<ClusterEvent>) {
    let (sender, mut receiver) = mpsc::unbounded_channel();
    let writing = async move {
        let report = |event| drop(sender.send(event));
        report(match node.transport.connect_with_rights(CONNECT_TIMEOUT).await {
            Ok(connection) => follow(&connection, &writer(&mount, node.program_options().sudo), &report).await,
            Err(error) => ClientEvent::Ended(error.to_string()),
        });
    };
    let forwarding = async {
        while let Some(event) = receiver.recv().await {
            let news = match event {
                ClientEvent::Found(number) => WriterNews::Found(number),
                ClientEvent::Acknowledged(number) => WriterNews::Wrote(number),
                ClientEvent::Lost(why) | ClientEvent::Ended(why) | ClientEvent::Waiting(why) => WriterNews::Ended(why),
            };
            let _ = events.send(ClusterEvent::Writer(news)).await;
        }
    };
    tokio::join!(writing, forwarding);
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn port_is_reached_by_address_and_by_name() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        for host in ["127.0.0.1", "localhost"] {
            assert_eq!(connect(&format!("{host}:{}", listener.local_addr().unwrap().port())).await, Ok(()));
        }
    }
}
