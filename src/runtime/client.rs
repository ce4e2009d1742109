//! The tasks of the client: its requests from this host, and its writer on a node.

use core::net::SocketAddr;
use core::time::Duration;
use std::sync::OnceLock;

use futures_util::StreamExt as _;
use futures_util::stream::FuturesUnordered;
use tokio::net::TcpStream;
use tokio::sync::mpsc;
use tokio::time::{MissedTickBehavior, interval, sleep, timeout};

use super::clock::Clock;
use super::node_task::MonitoredNode;
use super::numbered::follow;
use super::user_program;
use crate::model::Text;
use crate::provision::failover_test::client::ClientEvent;
use crate::sequence::drill::client::{ClientTarget, WriterNews, blocking_server};
use crate::sequence::drill::records::writer;
use crate::sequence::drill::requests::{ClientRequest, REQUEST_INTERVAL, REQUEST_TIMEOUT, RequestEnd};
use crate::session::ClusterEvent;
use crate::transport::{Lane, SimulatedCluster, Transport};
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
    let port = match &target {
        ClientTarget::Port(place) if demo.is_none() => Some(place),
        _ => None,
    };
    let danger = OnceLock::new();
    let examine_server = async {
        let Some(place) = port else { return };
        if let Some(why) = blocking_server(&greeting(place).await) {
            danger.get_or_init(|| format!("hatui does not connect, because {why}"));
        }
    };
    // Such a server greets at once, so it gets no request at all. One that is silent must not delay the requests for long.
    let mut tick = interval(REQUEST_INTERVAL);
    tick.set_missed_tick_behavior(MissedTickBehavior::Delay);
    if port.is_some() {
        tick.reset();
    }
    let request = async || {
        let sent = clock.now();
        let result = async {
            let result = match &demo {
                Some(demo) => {
                    demo.with_sim(|sim| sim.answers_client()).then_some(()).ok_or_else(|| "no answer".to_owned())
                }
                None => match danger.get() {
                    Some(why) => Err(why.clone()),
                    None => ask(&target).await,
                },
            };
            result.map_or_else(|why| RequestEnd::Failed(Text::from(why)), |()| RequestEnd::Answered(clock.now()))
        };
        let (_, end) =
            tokio::join!(events.send(ClusterEvent::Request(ClientRequest { sent, end: RequestEnd::Open })), result);
        let _ = events.send(ClusterEvent::Request(ClientRequest { sent, end })).await;
    };
    let mut open = FuturesUnordered::new();
    let send = async {
        loop {
            tokio::select! {
                _ = tick.tick() => open.push(request()),
                Some(()) = open.next() => {}
            }
        }
    };
    tokio::join!(examine_server, send);
}

/// The first bytes that the server at `HOST:PORT` sends by itself. It waits for a server that is down, because that can start later.
async fn greeting(place: &str) -> Vec<u8> {
    loop {
        if let Some(bytes) = first_bytes(place).await {
            return bytes;
        }
        sleep(REQUEST_INTERVAL).await;
    }
}

/// `None`: there was no connection. The `+` tells that from a server that sends nothing.
async fn first_bytes(place: &str) -> Option<Vec<u8>> {
    const SCRIPT: &str = r#"exec 3<"/dev/tcp/$1/$2" || exit; printf +; exec dd bs=64 count=1 <&3"#;
    let here = Transport::Local.connect(REQUEST_TIMEOUT).await.ok()?;
    let finished = here.run_attended(&with_bash(SCRIPT, place), Lane::Command, REQUEST_TIMEOUT).await;
    finished.stdout.strip_prefix(b"+").map(<[u8]>::to_vec)
}

/// A script with the host and the port as its arguments.
fn with_bash(script: &str, place: &str) -> Argv {
    let (host, port) = place.rsplit_once(':').unwrap_or_default();
    Argv::new("bash").args(["--norc", "-p", "-c", script, "hatui-connect", host.trim_matches(['[', ']']), port])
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
    let connected = run(&with_bash(r#"LC_ALL=C; : <"/dev/tcp/$1/$2""#, place)).await;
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

    /// The first ended request that `is_wanted` accepts, to a server with this greeting.
    async fn first_request(greeting: &'static [u8], is_wanted: fn(&RequestEnd) -> bool) -> RequestEnd {
        let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
        let target = ClientTarget::Port(listener.local_addr().unwrap().to_string());
        let serve = async {
            let mut open = Vec::new();
            while let Ok((stream, _)) = listener.accept().await {
                stream.writable().await.unwrap();
                let _ = stream.try_write(greeting);
                open.push(stream);
            }
        };
        let (events, mut received) = mpsc::channel(8);
        let follow = async {
            loop {
                match received.recv().await {
                    Some(ClusterEvent::Request(request)) if is_wanted(&request.end) => return request.end,
                    _ => {}
                }
            }
        };
        tokio::select! {
            () = serve => panic!("the server has ended"),
            () = send_requests(target, None, events, Clock::start()) => panic!("the client has ended"),
            end = timeout(Duration::from_secs(20), follow) => end.unwrap(),
        }
    }

    #[tokio::test]
    async fn server_that_would_block_this_host_gets_no_further_connections() {
        let end = first_request(b"\x5a\0\0\0\x0a11.8.3-MariaDB\0", |end| matches!(end, RequestEnd::Failed(_))).await;
        assert!(matches!(&end, RequestEnd::Failed(why) if why.contains("MariaDB")), "{end:?}");
        for greeting in [&b""[..], b"220 mail.example ESMTP\r\n"] {
            let end = first_request(greeting, |end| *end != RequestEnd::Open).await;
            assert!(matches!(end, RequestEnd::Answered(_)), "{end:?}");
        }
    }

    #[tokio::test]
    async fn port_is_reached_by_address_and_by_name() {
        let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
        for host in ["127.0.0.1", "localhost"] {
            assert_eq!(connect(&format!("{host}:{}", listener.local_addr().unwrap().port())).await, Ok(()));
        }
    }
}
