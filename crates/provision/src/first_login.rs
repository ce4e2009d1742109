//! Why the first login to a fencing platform fails. The agents say "Unable to connect/login" for all causes, and more only in their
//! verbose mode, which logs the password. So a node first opens a connection without a login.

use super::Machine;
use super::platforms::Platform;
use crate::model::Text;
use crate::observe::tool_path;
use crate::spec::{Agent, Value};
use crate::wire::Argv;

/// Each fence agent needs Python. Its version 3.13 is stricter with certificates than the agents' libcurl, unless the flags say otherwise.
const HANDSHAKE: &str = r#"import socket, ssl, sys
host, port, verify = sys.argv[1:]
context = ssl.create_default_context()
context.verify_flags = getattr(ssl, "VERIFY_X509_PARTIAL_CHAIN", ssl.VERIFY_DEFAULT)
try:
    connection = socket.create_connection((host, int(port)), 10)
except OSError:
    print("unreachable")
    sys.exit()
try:
    if verify == "yes":
        context.wrap_socket(connection, server_hostname=host)
except ssl.CertificateError:
    print("certificate")
"#;

/// Why there is no list of machines.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum ListFailure {
    /// No connection to this `HOST:PORT`.
    Unreachable(String),
    /// The node does not trust the certificate of this host.
    Certificate(String),
    /// The agent cannot log in. If the platform has HTTPS, its address and its certificate are not the cause.
    Denied,
    /// The login works, or was not tried, and the machines must be typed.
    NoList(String),
}

impl ListFailure {
    pub fn is_before_login(&self) -> bool {
        matches!(self, Self::Unreachable(_) | Self::Certificate(_))
    }

    /// From the error of the action `list`, in which `·` separates the lines.
    pub fn of_list(agent: &str, error: &str) -> Self {
        if error.contains("Unable to connect/login") {
            Self::Denied
        } else if error.contains("Traceback") || error.contains("TypeError") {
            Self::NoList(format!("this version of {agent} cannot list them"))
        } else {
            Self::NoList(error.rsplit('·').next().unwrap_or_default().trim().to_owned())
        }
    }
}

/// A connection to a platform with HTTPS, which sends no login.
#[derive(Debug, PartialEq, Eq)]
pub struct Handshake {
    host: String,
    port: String,
    verifies: bool,
}

impl Handshake {
    /// One for each address of an agent. `node`: the one that connects.
    pub fn all_of(agent: &Agent, node: &Machine) -> Vec<Self> {
        let Some(usual_port) = Platform::of_agent(&agent.name).and_then(|platform| platform.https_port) else {
            return Vec::new();
        };
        // An old `fence_pve` has no such parameter, and verifies nothing.
        let can_verify =
            node.agents.get(&agent.name).is_none_or(|known| known.iter().any(|one| one.name == "ssl_insecure"));
        let mut all = Vec::new();
        for parameters in agent.nodes.keys().map(|target| agent.parameters_of(target)) {
            let plain =
                |name: &str| if let Value::Plain(text) = parameters.get(name)? { Some(text.as_str()) } else { None };
            all.extend(plain("ip").map(|host| Self {
                host: host.to_owned(),
                port: plain("ipport").unwrap_or(usual_port).to_owned(),
                verifies: can_verify && plain("ssl_insecure").is_none(),
            }));
        }
        all.dedup();
        all
    }

    pub fn argv(&self) -> Argv {
        let verify = if self.verifies { "yes" } else { "no" };
        tool_path("python3").args(["-I", "-c", HANDSHAKE, self.host.trim_matches(['[', ']']), &self.port, verify])
    }

    /// `None`: its output shows no obstacle.
    pub fn failure(&self, output: &[u8]) -> Option<ListFailure> {
        let host = Text::new(&self.host);
        match output.trim_ascii() {
            b"unreachable" => Some(ListFailure::Unreachable(format!("{host}:{}", self.port))),
            b"certificate" => Some(ListFailure::Certificate(host.to_string())),
            _ => None,
        }
    }
}
