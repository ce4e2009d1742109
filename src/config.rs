//! `clusters.toml`: clusters, their nodes, and how to connect to them.
//!
//! ```toml
//! theme = "dark"
//!
//! [cluster.shop]
//! nodes = ["ha-node-1", "admin@ha-node-2:2222"]
//! user = "operator"
//! sudo = true
//! read-only = true
//! ssh-options = { ProxyJump = "bastion" }
//! slow-interval = 30
//! ```

pub mod file;

use core::fmt;

use crate::error::UserError;
use crate::input::{self, quoted};

/// The address of a node, as given by the user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NodeAddress {
    /// The user, if given.
    pub user: Option<String>,
    /// A host name, address or ssh alias.
    pub host: String,
    /// The port, if given.
    pub port: Option<u16>,
}

impl NodeAddress {
    /// Parses `[USER@]HOST[:PORT]`. An IPv6 address with a port must be in brackets.
    pub(crate) fn parse(text: &str) -> Result<Self, UserError> {
        let bad = |why: &str| {
            Err(UserError::usage(
                format!("invalid node address {}: {why}", quoted(text)),
                "use [USER@]HOST[:PORT], for example root@ha-node-1",
            ))
        };
        let (user, rest) = match text.rsplit_once('@') {
            Some((user, rest)) => (Some(user.to_owned()), rest),
            None => (None, text),
        };
        let (host, port) = if let Some(bracketed) = rest.strip_prefix('[') {
            match bracketed.split_once(']') {
                Some((host, "")) => (host, None),
                Some((host, port)) if port.starts_with(':') => (host, port.strip_prefix(':')),
                _ => return bad("missing `]`"),
            }
        } else if rest.matches(':').count() == 1 {
            rest.split_once(':').map_or((rest, None), |(host, port)| (host, Some(port)))
        } else {
            (rest, None)
        };
        let port = match port.map(str::parse::<u16>) {
            None => None,
            Some(Ok(port)) if port > 0 => Some(port),
            Some(_) => return bad("the port must be a number from 1 to 65535"),
        };
        let is_invalid = |word: &str| {
            word.is_empty() || word.starts_with('-') || word.chars().any(|c| c.is_whitespace() || c.is_control())
        };
        if is_invalid(host) {
            return bad("the host name is missing or invalid");
        }
        if user.as_deref().is_some_and(is_invalid) {
            return bad("the user name is empty or invalid");
        }
        if has_password(text) {
            return bad("ssh takes no password there, use a key");
        }
        let without_prefix = input::value::address(host).ok().filter(|_| host.contains('/'));
        Ok(Self { user, host: without_prefix.map_or_else(|| host.to_owned(), |address| address.to_string()), port })
    }

    /// Whether both have the same host and port.
    pub(crate) fn is_same_machine(&self, other: &Self) -> bool {
        self.host.eq_ignore_ascii_case(&other.host) && self.port.unwrap_or(22) == other.port.unwrap_or(22)
    }
}

/// Whether an address has the form `USER:PASSWORD@HOST`.
fn has_password(address: &str) -> bool {
    address.rsplit_once('@').is_some_and(|(user, _)| user.contains(':'))
}

impl fmt::Display for NodeAddress {
    /// Writes `[USER@]HOST[:PORT]`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(user) = &self.user {
            write!(f, "{user}@")?;
        }
        match self.port {
            Some(port) if self.host.contains(':') => write!(f, "[{}]:{port}", self.host),
            Some(port) => write!(f, "{}:{port}", self.host),
            None => f.write_str(&self.host),
        }
    }
}
