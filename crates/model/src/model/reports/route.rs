//! The way that ssh takes to a node.

use crate::model::values::text::Text;

/// One machine on that way, as ssh's configuration resolves it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SshHop {
    /// The name that was given, which can be an alias.
    pub name: Text,
    /// The host name or address to which ssh connects.
    pub host: Text,
    pub port: u16,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SshRoute {
    pub destination: SshHop,
    /// Those of `ProxyJump`, and of a `ProxyCommand` that is an ssh.
    pub jump_hosts: Vec<SshHop>,
}
