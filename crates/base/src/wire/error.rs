//! Why a connection fails, or a program does not start.

use core::fmt;

use super::SudoRefusal;

/// A part of what ssh says of a host that it does not know yet.
pub const UNKNOWN_HOST_KEY: &str = "host key is known for";

/// A failure that hatui has found by itself has a variant of its own.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum TransportError {
    /// Only the user can log in.
    LoginNeeded,
    /// A shared connection is full.
    NoFreeSession,
    Sudo(SudoRefusal),
    /// In the words of ssh or of the system.
    Other(String),
}

impl From<String> for TransportError {
    fn from(message: String) -> Self {
        Self::Other(message)
    }
}

impl From<&str> for TransportError {
    fn from(message: &str) -> Self {
        Self::Other(message.to_owned())
    }
}

impl fmt::Display for TransportError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::LoginNeeded => "ssh asks for a password or a code",
            Self::NoFreeSession => "too few free sessions on the ssh connection (MaxSessions of sshd)",
            Self::Sudo(refusal) => refusal.cause(),
            Self::Other(message) => message,
        })
    }
}

impl core::error::Error for TransportError {}
