//! The client of a service: what it asks, and what it has seen.

use core::fmt;
use core::net::{IpAddr, SocketAddr};

use super::records::VolumeRecords;
use super::requests::RequestLog;
use super::serving_node;
use crate::model::tools::known_agents::program_of;
use crate::model::{Item, NodeName, Primitive, ResourceId, Text};
use crate::situation::Situation;
use crate::wire::{Argv, RunId, Stamp};

/// The programs that take no harm from four requests a second, by parts of their names, with their usual
/// port. Others count a connection without a login against its host: MariaDB blocks that host after 100.
const HARMLESS_PORTS: [(&[&str], u16); 4] = [
    (&["apache", "httpd", "nginx", "caddy"], 80),
    (&["postgres"], 5432),
    (&["nfs"], 2049),
    (&["redis", "valkey"], 6379),
];

/// The usual port of MariaDB. [`blocking_server`] finds it on any other one.
const MYSQL_PORT: u16 = 3306;

const BLOCKED_BY_MYSQL: &str = "MariaDB and MySQL block this host after 100 connections without a login";

/// The first release of OpenSSH with `PerSourcePenalties`, which is on by default.
const PENALISING_OPENSSH: [u32; 2] = [9, 8];

/// Why a server that begins a connection with these bytes must get no further one; `None`: it is harmless, or unknown.
pub fn blocking_server(greeting: &[u8]) -> Option<&'static str> {
    // A short packet with the number 0: the handshake of protocol 10, or the error for a host that may not connect.
    if let [_, 0, 0, 0, 10 | 0xff, ..] = greeting {
        return Some(BLOCKED_BY_MYSQL);
    }
    let version = String::from_utf8_lossy(greeting.strip_prefix(b"SSH-2.0-OpenSSH_")?);
    let mut numbers = version.split(|c: char| !c.is_ascii_digit()).map(str::parse::<u32>);
    let release = [numbers.next()?.ok()?, numbers.next()?.ok()?];
    (release >= PENALISING_OPENSSH).then_some("OpenSSH blocks this host after a few connections without a login")
}

/// What the client asks.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClientTarget {
    Url(String),
    /// `HOST:PORT`.
    Port(String),
    Command(Argv),
}

/// What the user wants the client to ask.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ClientChoice {
    /// The address of the service, and its usual port if requests to that are harmless.
    Proposed,
    Nothing,
    Given(ClientTarget),
}

impl ClientChoice {
    /// `Err`: what is wrong, without the text, which can have a password.
    pub fn parse(text: &str) -> Result<Self, &'static str> {
        let (scheme, rest) = text.split_once("://").unwrap_or(("tcp", text));
        let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
        let has_port = |host: &str| {
            host.rsplit_once(':')
                .is_some_and(|(name, port)| !name.is_empty() && port.parse().is_ok_and(|port: u16| port > 0))
        };
        let has_wrong_port = host.rsplit(']').next().is_some_and(|end| end.contains(':')) && !has_port(host);
        match (text, scheme.to_ascii_lowercase().as_str()) {
            ("auto", _) => Ok(Self::Proposed),
            ("none", _) => Ok(Self::Nothing),
            _ if host.contains('@') => Err(
                "it has a login, which other users of this host could read; for a login, use a command as the client",
            ),
            _ if text.contains(char::is_whitespace) || text.contains(char::is_control) => Err("it has a space"),
            _ if has_wrong_port => Err("its port is no number from 1 to 65535"),
            (_, "http" | "https") if !host.is_empty() => Ok(Self::Given(ClientTarget::Url(text.to_owned()))),
            (_, "tcp") if host.rsplit(':').next().is_some_and(|port| port.parse() == Ok(MYSQL_PORT)) => {
                Err(BLOCKED_BY_MYSQL)
            }
            (_, "tcp") if host == rest && has_port(host) => Ok(Self::Given(ClientTarget::Port(host.to_owned()))),
            _ => Err("it is neither an HTTP or HTTPS URL nor HOST:PORT"),
        }
    }
}

impl ClientTarget {
    /// `None`: it is a command, or has a host name.
    fn address(&self) -> Option<IpAddr> {
        let host = match self {
            Self::Url(url) => url.split_once("://")?.1.split(['/', '?', '#']).next()?,
            Self::Port(place) => place,
            Self::Command(_) => return None,
        };
        let with_port = host.parse::<SocketAddr>().map(|socket| socket.ip());
        with_port.or_else(|_| host.trim_matches(['[', ']']).parse()).ok()
    }
}

impl fmt::Display for ClientTarget {
    /// The query and the fragment of a URL and the arguments of a command can have secrets.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Url(url) => {
                let url = Text::foreign(url);
                let start = url.split_inclusive(['?', '#']).next().unwrap_or_default();
                write!(f, "{start}{}", if start.len() < url.len() { "…" } else { "" })
            }
            Self::Port(place) => f.write_str(place),
            Self::Command(argv) => {
                write!(f, "{}{}", argv.program(), if argv.arguments().is_empty() { "" } else { " …" })
            }
        }
    }
}

/// What the writer on a node reports.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum WriterNews {
    Found(u64),
    Wrote(u64),
    Ended(String),
}

#[derive(Debug)]
pub struct ServiceClient {
    pub service: ResourceId,
    /// `None`: it sends no requests.
    pub target: Option<ClientTarget>,
    /// Whether it connects to a port of which hatui does not know that this is harmless.
    pub may_be_blocked: bool,
    /// Whether it sends its requests to an address that moves with the service.
    pub asks_service_address: bool,
    /// Whether its requests have begun.
    pub is_started: bool,
    pub requests: RequestLog,
    pub writing: Option<VolumeWriting>,
}

/// The records on the file system of the service.
#[derive(Debug, Default)]
pub struct VolumeWriting {
    pub mount: String,
    pub records: VolumeRecords,
    /// When a new writer has last found all records.
    pub verified: Option<Stamp>,
    /// The last loss of records, and when it was found.
    pub loss: Option<(Stamp, String)>,
    /// The command that removes the file, until it has ended.
    pub removal: Option<RunId>,
    pub is_removed: bool,
    /// Why the records are not flowing; `None`: they are.
    pub(super) missing: Option<String>,
}

impl ServiceClient {
    /// Needs the configuration. `writes`: whether it also writes records, if the service has a file system.
    pub fn new(service: &Item, choice: ClientChoice, writes: bool, situation: Situation<'_>) -> Self {
        let (parts, is_proposed) = (parts_beside(service, situation), choice == ClientChoice::Proposed);
        let proposed = proposal(&parts, situation);
        let target = match choice {
            ClientChoice::Given(target) => Some(target),
            _ => proposed.clone().filter(|_| is_proposed),
        };
        let may_be_blocked = matches!(target, Some(ClientTarget::Port(_))) && target != proposed;
        let asked = target.as_ref().and_then(ClientTarget::address);
        let asks_service_address = addresses(&parts, situation).any(|address| Some(address) == asked);
        let mut mounts = service.primitives().filter(|part| writes && part.is_mount());
        let mount = mounts.find_map(|part| parameter(situation, part, "directory")).map(str::to_owned);
        let writing = mount.map(|mount| VolumeWriting { mount, ..VolumeWriting::default() });
        let (service, requests) = (service.id().clone(), RequestLog::default());
        Self { service, target, may_be_blocked, asks_service_address, is_started: false, requests, writing }
    }

    /// The node on which the writer must be started now, instead of an earlier one.
    pub fn writer_due(&mut self, situation: Situation<'_>) -> Option<NodeName> {
        let (writing, node) = (self.writing.as_mut()?, serving_node(situation, &self.service)?);
        let needed = writing.records.needs_writer(node, &writing.mount, situation.now);
        let is_due = needed == Ok(true);
        writing.missing = if is_due { Some("the first test record".to_owned()) } else { needed.err() };
        is_due.then(|| node.clone())
    }

    pub fn take_writer_news(&mut self, news: WriterNews, at: Stamp) {
        let Some(writing) = &mut self.writing else { return };
        match news {
            WriterNews::Wrote(number) => writing.records.add(number, at),
            WriterNews::Ended(why) => writing.records.writer_error = why,
            WriterNews::Found(number) => match writing.records.find(number, at) {
                Ok(()) => writing.verified = Some(at),
                Err(why) => writing.loss = Some((at, why)),
            },
        }
    }
}

fn parameter<'a>(situation: Situation<'a>, part: &Primitive, name: &str) -> Option<&'a str> {
    situation.cluster.whole_cib()?.configuration().find(part.id.without_instance())?.parameter(name)
}

/// The parts of a service, and of a promotable clone on the same node. Either can have the address or the program.
fn parts_beside<'a>(service: &'a Item, situation: Situation<'a>) -> Vec<&'a Primitive> {
    let is_partner =
        |other: &&Item| other.only_node() == service.only_node() && (other.is_promotable() || service.is_promotable());
    let partners = situation.status().into_iter().flat_map(|status| &status.resources).filter(is_partner);
    [service].into_iter().chain(partners).flat_map(Item::primitives).collect()
}

fn addresses(parts: &[&Primitive], situation: Situation<'_>) -> impl Iterator<Item = IpAddr> {
    parts
        .iter()
        .filter(|part| part.has_address())
        .filter_map(move |part| parameter(situation, part, "ip")?.parse().ok())
}

/// The first address with the usual port of the program.
fn proposal(parts: &[&Primitive], situation: Situation<'_>) -> Option<ClientTarget> {
    let address = addresses(parts, situation).next()?;
    let (part, usual) = parts.iter().find_map(|part| Some((part, usual_port(&part.agent)?)))?;
    let own = ["port", "pgport"].into_iter().find_map(|name| parameter(situation, part, name)?.parse().ok());
    let socket = SocketAddr::new(address, own.unwrap_or(usual)).to_string();
    Some(if usual == 80 {
        ClientTarget::Url(format!("http://{}/", socket.strip_suffix(":80").unwrap_or(&socket)))
    } else {
        ClientTarget::Port(socket)
    })
}

fn usual_port(agent: &str) -> Option<u16> {
    let name = program_of(agent).to_ascii_lowercase();
    HARMLESS_PORTS.iter().find(|(names, _)| names.iter().any(|known| name.contains(known))).map(|(_, port)| *port)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn server_that_would_block_this_host_is_known_by_its_greeting() {
        let table: [(&[u8], bool); 8] = [
            (b"\x5a\0\0\0\x0a5.5.5-10.11.6-MariaDB\0", true),
            (b"\x48\0\0\0\xff\x6a\x04Host", true),
            (b"SSH-2.0-OpenSSH_9.8\r\n", true),
            (b"SSH-2.0-OpenSSH_10.0p2 Debian-7\r\n", true),
            (b"SSH-2.0-OpenSSH_9.2p1 Debian-2\r\n", false),
            (b"SSH-2.0-OpenSSH_", false),
            (b"220 mail.example ESMTP\r\n", false),
            (b"", false),
        ];
        for (greeting, blocks) in table {
            assert_eq!(blocking_server(greeting).is_some(), blocks, "{}", greeting.escape_ascii());
        }
    }

    #[test]
    fn target_is_a_url_or_a_port_and_shows_no_secret() {
        let shown = |text| match ClientChoice::parse(text) {
            Ok(ClientChoice::Given(target)) => Some(target.to_string()),
            _ => None,
        };
        let table = [
            ("https://shop.example/health?token=1", Some("https://shop.example/health?…")),
            ("tcp://[fd00::1]:5432", Some("[fd00::1]:5432")),
            ("db.example:5432", Some("db.example:5432")),
            ("db.example:3306", None),
            ("tcp://[fd00::1]:3306", None),
            ("db.example:13306", Some("db.example:13306")),
            ("http://me:secret@shop.example/", None),
            ("https://app:a/b@shop.example/", None),
            ("https://app:12#b@shop.example/", Some("https://app:****@shop.example/")),
            ("https://shop.example/#access_token=1", Some("https://shop.example/#…")),
            ("https://shop.example:99999/", None),
            ("http://[fd00::1]/", Some("http://[fd00::1]/")),
            ("file:///etc/passwd", None),
            ("db.example", None),
            ("db.example:0", None),
            ("pg_isready -h db:1", None),
        ];
        for (text, expected) in table {
            assert_eq!(shown(text).as_deref(), expected, "{text}");
        }
        assert_eq!(ClientTarget::Command(Argv::new("mysql").arg("-psecret")).to_string(), "mysql …");
    }
}
