//! The programs that exist to serve clients over TCP. Only these show that a service address needs a listener.

use super::PortListener;
use crate::model::tools::known_agents::program_of;

/// The names of the programs and their units, and those of their processes.
const SERVERS: [(&[&str], &[&str]); 7] = [
    (&["nginx"], &["nginx"]),
    (
        &["apache", "apache2", "httpd"],
        &["apache2", "httpd", "httpd-prefork", "httpd2", "/usr/sbin/apach", "/usr/sbin/httpd"],
    ),
    (&["mysql", "mysqld", "mariadb"], &["mysqld", "mariadbd"]),
    (&["postgresql"], &["postgres", "postmaster"]),
    (&["redis", "redis-server", "valkey", "valkey-server"], &["redis-server", "valkey-server"]),
    (&["haproxy"], &["haproxy"]),
    (&["smb", "smbd"], &["smbd"]),
];

/// The ports of ssh, of the cluster's own daemons, and of the usual agents for monitoring.
const OF_NODE: [u16; 14] = [22, 111, 2224, 3121, 5355, 5403, 5665, 5666, 6556, 7630, 9090, 9100, 9664, 10050];

/// The processes of an agent such as `systemd:postgresql@17-main`; empty: it is no known server.
pub fn programs_of(agent: &str) -> &'static [&'static str] {
    let name = program_of(agent).split(['@', '.']).next().unwrap_or_default();
    let name = name.split_once('-').filter(|(_, version)| version.parse::<u8>().is_ok()).map_or(name, |(name, _)| name);
    SERVERS.iter().find(|(names, _)| names.contains(&name)).map_or(&[], |(_, programs)| programs)
}

impl PortListener {
    /// Any other program can stand before a server that listens only locally.
    pub(crate) fn may_serve(&self) -> bool {
        self.is_of_server()
            || !(OF_NODE.contains(&self.port) || matches!(self.program.as_str(), "" | "sshd" | "rpc.statd"))
    }

    pub(crate) fn is_of_server(&self) -> bool {
        SERVERS.iter().any(|(_, programs)| programs.contains(&self.program.as_str()))
    }
}
