//! The lines of DRBD 8 and 9 in the kernel's log.
//!
//! A line is `SUBJECT: MESSAGE`. Both versions log each change of a state as `field( Old -> New )`, several in one line.

mod event;
mod warning;

pub use event::{DiscardedCopy, DrbdEvent, FreezeReason};

/// A line of DRBD.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DrbdLine<'a> {
    /// The resource. Before Linux 6.2, DRBD 8.4 often names only the device: `drbd0`.
    pub name: &'a str,
    /// The line from that name on.
    pub rest: &'a str,
    names_resource: bool,
}

/// What a line is about. A line names only some of these.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DrbdSubject<'a> {
    /// The resource.
    pub resource: Option<&'a str>,
    /// The number of the volume within the resource.
    pub volume: Option<u32>,
    /// The number of the device.
    pub minor: Option<u32>,
    /// The other node. DRBD 8 has only one, and does not name it.
    pub peer: Option<&'a str>,
}

/// A change of a state: `conn( Connected -> NetworkFailure )`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StateChange<'a> {
    /// The state before.
    pub from: &'a str,
    /// The state afterwards.
    pub to: &'a str,
}

/// What a line means for a history.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Relevance {
    /// It has [events](DrbdLine::events).
    Understood,
    /// It reports a trouble for which there is no event.
    Warning,
    /// It belongs to normal operation, or repeats what an event reports.
    Routine,
}

/// Parses a message of the kernel: `drbd store/0 drbd0 peer: …`, `drbd store: …`, `d-con store: …` or `block drbd0: …`.
pub fn drbd_line(text: &str) -> Option<DrbdLine<'_>> {
    let (prefix, rest) = text.split_once(' ')?;
    let names_resource = match prefix {
        "drbd" | "d-con" => true,
        "block" if rest.starts_with("drbd") => false,
        _ => return None,
    };
    let rest = rest.strip_prefix("/unregistered/").unwrap_or(rest);
    Some(DrbdLine { name: rest.split([' ', '/', ':']).next()?, rest, names_resource })
}

fn minor(device: &str) -> Option<u32> {
    device.strip_prefix("drbd")?.parse().ok()
}

impl<'a> DrbdLine<'a> {
    /// What stands before the message.
    pub fn subject(self) -> DrbdSubject<'a> {
        if !self.names_resource {
            return DrbdSubject { resource: None, volume: None, minor: minor(self.name), peer: None };
        }
        let mut names = self.rest.split(": ").next().unwrap_or_default().split(' ');
        let volume = names.next().and_then(|name| name.split_once('/')?.1.parse().ok());
        let minor = volume.and_then(|_| minor(names.next()?));
        // A transport puts its own name first: `tcp:peer`.
        let peer = names.next().and_then(|name| name.rsplit(':').next());
        DrbdSubject { resource: Some(self.name), volume, minor, peer }
    }

    /// What follows the subject.
    pub fn message(self) -> &'a str {
        self.rest.split_once(": ").map_or("", |(_, message)| message.trim())
    }

    /// Each changed field with its change. DRBD 9 also logs changes that it has refused, after other text: these are none.
    fn changes(self) -> impl Iterator<Item = (&'a str, StateChange<'a>)> {
        self.message().split_inclusive(')').map_while(|part| {
            let (field, states) = part.trim_start().strip_suffix(')')?.split_once("( ")?;
            let (from, to) = states.trim_end().split_once(" -> ")?;
            (!field.contains(' ')).then_some((field, StateChange { from, to }))
        })
    }

    /// The change of one kind of state, such as `conn`.
    pub fn change(self, kind: &str) -> Option<StateChange<'a>> {
        self.changes().find(|(field, _)| *field == kind).map(|(_, change)| change)
    }

    /// What has happened, in the order of the line.
    pub fn events(self) -> impl Iterator<Item = DrbdEvent> {
        let changes = self.changes().filter_map(|(field, change)| event::of_change(field, change));
        changes.chain(event::of_message(self.message()))
    }

    /// What the line means for a history.
    pub(crate) fn relevance(self) -> Relevance {
        if self.events().next().is_some() {
            Relevance::Understood
        } else if self.changes().next().is_none() && warning::is_warning(self.message()) {
            Relevance::Warning
        } else {
            Relevance::Routine
        }
    }
}
