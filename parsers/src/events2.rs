//! One line of `drbdsetup events2`, all modes, DRBD 8.4 and 9 (drbd-utils 8.9.6 to 9.34).
//!
//! ```text
//! line     = [timestamp SP] ("exists -" / "- skipped " N / event)
//! event    = kind SP object *(SP key ":" value)
//! kind     = exists | create | change | destroy | call | response | rename
//! object   = resource | device | connection | peer-device | path | helper
//! ```
//!
//! A line contains only what changed. The tool quotes nothing: a value ends at the next space and may contain colons,
//! as in an address. States are the words of the tool; unknown keys and unreadable values count as missing. Parsing a line
//! allocates nothing.

use std::str::FromStr;

use nom::bytes::complete::take_till1;
use nom::character::complete::char;
use nom::sequence::separated_pair;
use nom::{IResult, Parser};

use crate::ParseError;

const FORMAT: &str = "drbdsetup events2";

/// Statistics from this value on are −1 in the kernel: unknown.
const ABSENT: u64 = 1 << 62;

/// A line of the output.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(clippy::large_enum_variant, reason = "almost every line is an event, and a box would be an allocation each")]
pub enum Line<'a> {
    /// `exists -`: the dump is complete.
    DumpEnd,
    /// `- skipped N`: events were lost, a new dump is needed (DRBD 8.4 and drbd-utils before 9.14).
    Skipped,
    /// An event.
    Event(Event<'a>),
}

/// An event.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Event<'a> {
    /// The kind of event, such as `exists`, `change` or `destroy`.
    pub kind: &'a str,
    /// Its object, with the values in the line.
    pub object: Object<'a>,
}

/// The object of an event. `None`: the key is missing, since the value is unchanged or unknown.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Object<'a> {
    /// `resource`
    Resource(Resource<'a>),
    /// `device`: a volume on this node.
    Device(Device<'a>),
    /// `connection` to a peer.
    Connection(Connection<'a>),
    /// `peer-device`: a volume on a peer.
    PeerDevice(PeerDevice<'a>),
    /// `helper`: the kernel calls a program.
    Helper(Helper<'a>),
    /// Another object, which hatui does not use: `path`, or an unknown one.
    Other(&'a str),
}

/// A resource.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Resource<'a> {
    /// Its name.
    pub name: &'a str,
    /// The new name, after a `rename`.
    pub new_name: Option<&'a str>,
    /// The role of this node.
    pub role: Option<&'a str>,
    /// Why I/O is suspended: `no`, or reasons separated by commas.
    pub suspended: Option<&'a str>,
}

/// A volume on this node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Device<'a> {
    /// The resource.
    pub name: &'a str,
    /// The volume number in the resource.
    pub volume: u32,
    /// The number of `/dev/drbdN`.
    pub minor: Option<u32>,
    /// The state of the copy on this node.
    pub disk: Option<&'a str>,
    /// Whether it is diskless on purpose; old kernels do not report it.
    pub client: Option<bool>,
    /// Whether it has DRBD quorum (drbd-utils ≥ 9.2).
    pub quorum: Option<bool>,
    /// The size of the device, in KiB.
    pub size: Option<u64>,
    /// The data read from the disk since it was attached, in KiB.
    pub read: Option<u64>,
    /// The data written to the disk since it was attached, in KiB.
    pub written: Option<u64>,
}

/// A connection to a peer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Connection<'a> {
    /// The resource.
    pub name: &'a str,
    /// The DRBD node id of the peer; always 0 in 8.4.
    pub peer_node_id: Option<u32>,
    /// The host name of the peer; `peer` in 8.4.
    pub conn_name: Option<&'a str>,
    /// The state of the connection.
    pub connection: Option<&'a str>,
    /// The role of the peer.
    pub role: Option<&'a str>,
    /// The writes in flight to the peer, in sectors of 512 bytes (DRBD 9).
    pub in_flight: Option<u64>,
}

/// A volume on a peer.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct PeerDevice<'a> {
    /// The resource.
    pub name: &'a str,
    /// The DRBD node id of the peer; always 0 in 8.4.
    pub peer_node_id: Option<u32>,
    /// The host name of the peer; `peer` in 8.4.
    pub conn_name: Option<&'a str>,
    /// The volume number in the resource.
    pub volume: u32,
    /// The replication state.
    pub replication: Option<&'a str>,
    /// The state of the copy on the peer.
    pub peer_disk: Option<&'a str>,
    /// Whether the peer is diskless on purpose.
    pub peer_client: Option<bool>,
    /// Why the resync is paused: `no`, or reasons separated by commas.
    pub resync_suspended: Option<&'a str>,
    /// The progress of a resync or verify, in hundredths of a percent, at most 10000; never printed in 8.4.
    pub done: Option<u16>,
    /// The data out of sync, in KiB.
    pub out_of_sync: Option<u64>,
    /// The rate of the last 3 to 6 s, in hundredths of MiB/s (drbd-utils ≥ 9.4).
    pub dbdt1: Option<u64>,
    /// The seconds left at that rate (drbd-utils ≥ 9.4); missing without progress.
    pub eta: Option<u64>,
    /// The data received from the peer since the connection, in KiB.
    pub received: Option<u64>,
    /// The data sent to the peer since the connection, in KiB.
    pub sent: Option<u64>,
    /// The requests to the peer that it has not answered yet.
    pub pending: Option<u64>,
    /// The requests of the peer that are not answered yet.
    pub unacked: Option<u64>,
}

/// A call of a helper program, by which the kernel reports what no state shows.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Helper<'a> {
    /// The resource.
    pub name: &'a str,
    /// The DRBD node id of the peer; always 0 in 8.4.
    pub peer_node_id: Option<u32>,
    /// The reason, such as `split-brain`.
    pub helper: Option<&'a str>,
}

/// Parses one line without its line end.
///
/// Fails if the line is not UTF-8, or has no kind, object or name, or no volume for a device.
pub fn parse_line(line: &[u8]) -> Result<Line<'_>, ParseError> {
    let text = std::str::from_utf8(line).map_err(|error| ParseError::at(FORMAT, line, error.valid_up_to(), "UTF-8"))?;
    let rest = match text.split_once(' ') {
        Some((time, rest)) if time.starts_with(|c: char| c.is_ascii_digit()) => rest,
        _ => text,
    };
    if rest == "exists -" {
        return Ok(Line::DumpEnd);
    }
    if rest.starts_with("- skipped ") {
        return Ok(Line::Skipped);
    }
    let fail = |expected| Err(ParseError::at(FORMAT, line, line.len() - rest.len(), expected));
    let Ok((pairs, (kind, object))) = separated_pair(word, char(' '), word).parse(rest) else {
        return fail("a kind and an object");
    };
    let pairs = Pairs::new(pairs);
    let name = pairs.get("name").unwrap_or_default();
    let object = match (object, pairs.number("volume")) {
        ("resource" | "device" | "connection" | "peer-device", _) if name.is_empty() => return fail("name:"),
        ("device" | "peer-device", None) => return fail("volume:"),
        ("resource", _) => Object::Resource(Resource {
            name,
            new_name: pairs.get("new_name"),
            role: pairs.get("role"),
            suspended: pairs.get("suspended"),
        }),
        ("device", Some(volume)) => Object::Device(Device {
            name,
            volume,
            minor: pairs.number("minor"),
            disk: pairs.get("disk"),
            client: pairs.boolean("client"),
            quorum: pairs.boolean("quorum"),
            size: pairs.statistic("size"),
            read: pairs.statistic("read"),
            written: pairs.statistic("written"),
        }),
        ("connection", _) => Object::Connection(Connection {
            name,
            peer_node_id: pairs.number("peer-node-id"),
            conn_name: pairs.get("conn-name"),
            connection: pairs.get("connection"),
            role: pairs.get("role"),
            in_flight: pairs.statistic("ap-in-flight"),
        }),
        ("peer-device", Some(volume)) => Object::PeerDevice(PeerDevice {
            name,
            peer_node_id: pairs.number("peer-node-id"),
            conn_name: pairs.get("conn-name"),
            volume,
            replication: pairs.get("replication"),
            peer_disk: pairs.get("peer-disk"),
            peer_client: pairs.boolean("peer-client"),
            resync_suspended: pairs.get("resync-suspended"),
            // `out-of-sync` can exceed the total for a moment: then the tool prints less than 0 or more than 100 %.
            done: pairs.hundredths("done").map(|done| done.min(10_000) as u16),
            out_of_sync: pairs.statistic("out-of-sync"),
            dbdt1: pairs.hundredths("dbdt1"),
            eta: pairs.number("eta"),
            received: pairs.statistic("received"),
            sent: pairs.statistic("sent"),
            pending: pairs.statistic("pending"),
            unacked: pairs.statistic("unacked"),
        }),
        ("helper", _) if !name.is_empty() => {
            Object::Helper(Helper { name, peer_node_id: pairs.number("peer-node-id"), helper: pairs.get("helper") })
        }
        (other, _) => Object::Other(other),
    };
    Ok(Line::Event(Event { kind, object }))
}

/// The keys and values of a line, also those that no [`Object`] has.
pub fn pairs(line: &str) -> impl Iterator<Item = (&str, &str)> {
    line.split(' ').filter_map(|word| word.split_once(':'))
}

fn word(input: &str) -> IResult<&str, &str> {
    take_till1(|c: char| c == ' ').parse(input)
}

/// The key-value pairs of a line; no tool prints more than 32. A word without a colon is part of a path with spaces.
struct Pairs<'a>([(&'a str, &'a str); 32]);

impl<'a> Pairs<'a> {
    fn new(text: &'a str) -> Self {
        let mut slots = [("", ""); 32];
        for (slot, pair) in slots.iter_mut().zip(pairs(text)) {
            *slot = pair;
        }
        Self(slots)
    }

    fn get(&self, key: &str) -> Option<&'a str> {
        self.0.iter().find(|(known, _)| *known == key).map(|(_, value)| *value)
    }

    fn number<N: FromStr>(&self, key: &str) -> Option<N> {
        self.get(key)?.parse().ok()
    }

    fn boolean(&self, key: &str) -> Option<bool> {
        match self.get(key)? {
            "yes" => Some(true),
            "no" => Some(false),
            _ => None,
        }
    }

    fn statistic(&self, key: &str) -> Option<u64> {
        self.number::<u64>(key).filter(|&number| number < ABSENT)
    }

    /// A decimal number in hundredths; negative numbers become 0.
    fn hundredths(&self, key: &str) -> Option<u64> {
        let number = self.number::<f64>(key).filter(|number| number.is_finite())?;
        Some((number * 100.0).round() as u64)
    }
}
