//! DRBD's lines in the kernel's log.

/// A line of DRBD.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct DrbdLine<'a> {
    /// The resource. Before Linux 6.2, DRBD 8.4 often names only the device: `drbd0`.
    pub name: &'a str,
    /// The line from that name on.
    pub rest: &'a str,
}

/// A change of a state: `conn( Connected -> NetworkFailure )`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StateChange<'a> {
    /// The state before.
    pub from: &'a str,
    /// The state afterwards.
    pub to: &'a str,
}

/// Parses a message of the kernel: `drbd store/0 drbd0 peer: …`, `drbd store: …` or `block drbd0: …`.
pub fn drbd_line(text: &str) -> Option<DrbdLine<'_>> {
    let rest =
        text.strip_prefix("drbd ").or_else(|| text.strip_prefix("block ").filter(|rest| rest.starts_with("drbd")))?;
    Some(DrbdLine { name: rest.split([' ', '/', ':']).next()?, rest })
}

impl<'a> DrbdLine<'a> {
    /// The change of one kind of state, such as `conn`. DRBD 9 also logs changes that it has refused: these are none.
    pub fn change(self, kind: &str) -> Option<StateChange<'a>> {
        let (before, states) = self.rest.split_once(&format!(" {kind}( "))?;
        let (from, to) = states.split_once(" )")?.0.split_once(" -> ")?;
        (!before.contains("Failed:")).then_some(StateChange { from, to })
    }
}
