//! `corosync-quorumtool -s` of Corosync 2.x to 3.1.x, with or without votequorum.
//!
//! The exit code 2 means "not quorate"; the output is still complete.

use nom::bytes::complete::take_till1;
use nom::character::complete::{space0, space1};
use nom::combinator::cond;
use nom::sequence::preceded;
use nom::{IResult, Parser};

use crate::ParseError;
use crate::text::number;

/// The quorum status of one node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Status {
    /// The id of this node.
    pub node: u32,
    /// The ring id: nodes with the same ring id are in the same partition.
    pub ring: String,
    /// Whether the partition has quorum.
    pub quorate: bool,
    /// `None` without votequorum.
    pub votes: Option<Votes>,
    /// The nodes of the partition, in the order of the output.
    pub members: Vec<Member>,
    /// The votes of the quorum device, if there is one.
    pub qdevice: Option<u32>,
}

/// The votes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Votes {
    /// The expected votes of the whole cluster.
    pub expected: u32,
    /// The highest expected votes of any member.
    pub highest_expected: Option<u32>,
    /// The votes of this partition.
    pub total: u32,
    /// The votes that are needed.
    pub quorum: u32,
    /// Whether `Activity blocked` is printed: no quorum.
    pub blocked: bool,
    /// The flags: `2Node`, `Quorate`, `WaitForAll`, `Qdevice`, …
    pub flags: Vec<String>,
}

/// A node of the partition.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Member {
    /// Its node id.
    pub node: u32,
    /// `None` without votequorum.
    pub votes: Option<u32>,
    /// Its host name or address; may be empty.
    pub name: String,
}

/// Parses `corosync-quorumtool -s`.
///
/// Fails if the section "Quorum information" or the section of votes is incomplete.
pub fn status(input: &[u8]) -> Result<Status, ParseError> {
    let text = String::from_utf8_lossy(input);
    let value = |key: &str| text.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(':')).map(str::trim);
    let digits = |key: &str| value(key)?.split(' ').next()?.parse::<u32>().ok();
    let missing = |expected| ParseError::at("corosync-quorumtool", input, input.len(), expected);

    let votes = match (digits("Expected votes"), digits("Total votes"), digits("Quorum")) {
        (None, None, None) => None,
        (Some(expected), Some(total), Some(quorum)) => Some(Votes {
            expected,
            highest_expected: digits("Highest expected"),
            total,
            quorum,
            blocked: value("Quorum").is_some_and(|line_value| line_value.contains("blocked")),
            flags: value("Flags").unwrap_or_default().split_whitespace().map(str::to_owned).collect(),
        }),
        (None, ..) => return Err(missing("`Expected votes:` and a number")),
        (_, None, _) => return Err(missing("`Total votes:` and a number")),
        (.., None) => return Err(missing("`Quorum:` and a number")),
    };
    let mut table = text.lines().skip_while(|line| !line.trim_start().starts_with("Nodeid"));
    let header = table.next().unwrap_or_default();
    let rows = table.filter_map(|line| Some(member(line, header).ok()?.1));
    // The id 0 is the quorum device.
    let (device, members): (Vec<_>, Vec<_>) = rows.partition(|row| row.node == 0);
    Ok(Status {
        node: digits("Node ID").ok_or_else(|| missing("`Node ID:` and a number"))?,
        ring: value("Ring ID").ok_or_else(|| missing("`Ring ID:`"))?.to_owned(),
        quorate: match value("Quorate") {
            Some("Yes") => true,
            Some("No") => false,
            _ => return Err(missing("`Quorate:` and Yes or No")),
        },
        votes,
        members,
        qdevice: device.first().and_then(|row| row.votes),
    })
}

/// The members that have registered no quorum device: `NR` in the column `Qdevice`, which only a node with one prints.
pub fn members_without_qdevice(input: &[u8]) -> Vec<u32> {
    let text = String::from_utf8_lossy(input);
    let id_of = |line: &str| match line.split_whitespace().collect::<Vec<_>>()[..] {
        [id, _, "NR", _, ..] => id.parse().ok(),
        _ => None,
    };
    text.lines().filter_map(id_of).collect()
}

/// A row of the table: the columns in its header, then the name.
fn member<'a>(line: &'a str, header: &str) -> IResult<&'a str, Member> {
    let votes = cond(header.contains("Votes"), preceded(space1, number));
    let device = cond(header.contains("Qdevice"), preceded(space1, take_till1(char::is_whitespace)));
    let (rest, (node, votes, _)) = (preceded(space0, number), votes, device).parse(line)?;
    // After the name come `(local)` and, in some versions, text in brackets.
    let name = rest.split_whitespace().next().filter(|name| *name != "(local)").unwrap_or_default();
    Ok(("", Member { node, votes, name: name.to_owned() }))
}
