//! PostgreSQL, run by the agent `pgsql`: Debian's units report success before the server accepts a query.
//!
//! The server's own `postgresql.conf` is on the volume, so that it is the same on each node. hatui's file includes it, and then
//! sets what a failover relies on.

use core::fmt::Write as _;
use core::net::IpAddr;

use super::{Kind, KindPrograms, KindResource, Obstacle, PASSWORD_FILE, ServiceFile, Site, SystemUser, drop_in};
use crate::provision::Machine;
use crate::provision::facts::Directory;
use crate::provision::os::Os;

const CONFIGURATION: &str = "/etc/hatui/postgresql.conf";
const ACCESS: &str = "/etc/hatui/postgresql-hba.conf";

pub(super) struct Postgresql;

/// The major version in the archive of a system.
fn version(os: Os) -> &'static str {
    if os == Os::Debian(12) { "15" } else { "17" }
}

impl Kind for Postgresql {
    fn title(&self) -> &'static str {
        "PostgreSQL"
    }

    fn packages(&self) -> &'static [&'static str] {
        &["postgresql"]
    }

    fn folder(&self) -> &'static str {
        "postgresql"
    }

    fn local_directory(&self, os: Os) -> Option<String> {
        Some(format!("/var/lib/postgresql/{}/main", version(os)))
    }

    fn unit(&self) -> Option<&'static str> {
        None
    }

    fn displaced_units(&self, os: Os) -> Vec<String> {
        vec![format!("postgresql@{}-main.service", version(os))]
    }

    fn agents(&self) -> &'static [&'static str] {
        &["pgsql", "pgsqlms"]
    }

    fn user(&self) -> Option<SystemUser> {
        Some(SystemUser { name: "postgres", home: "/var/lib/postgresql", shell: "/bin/bash" })
    }

    fn restricts_clients(&self) -> bool {
        true
    }

    fn has_password(&self) -> bool {
        true
    }

    fn installation_files(&self) -> Vec<ServiceFile> {
        let path = "/etc/postgresql-common/createcluster.d/hatui.conf".to_owned();
        vec![ServiceFile { path, text: "create_main_cluster = false\n".to_owned() }]
    }

    fn files(&self, site: &Site<'_>) -> Vec<ServiceFile> {
        let Site { directory, address, .. } = site;
        let configuration = format!(
            "# Your settings belong into the included file.\n\
             include_if_exists '{directory}/postgresql.conf'\n\
             data_directory = '{directory}'\n\
             hba_file = '{ACCESS}'\n\
             ident_file = '{directory}/pg_ident.conf'\n\
             external_pid_file = '/run/postgresql/hatui.pid'\n\
             listen_addresses = 'localhost,{address}'\n\
             port = 5432\n\
             unix_socket_directories = '/run/postgresql'\n\
             fsync = on\n\
             synchronous_commit = on\n\
             full_page_writes = on\n"
        );
        let mut access = "local all all peer\n".to_owned();
        let clients = site.volume.service.clients.iter().map(ToString::to_string);
        for network in ["127.0.0.1/32", "::1/128"].map(str::to_owned).into_iter().chain(clients) {
            let _ = writeln!(access, "host all all {network} scram-sha-256");
        }
        vec![
            ServiceFile { path: CONFIGURATION.to_owned(), text: configuration },
            ServiceFile { path: ACCESS.to_owned(), text: access },
            ServiceFile {
                path: drop_in(&self.displaced_units(site.os).concat(), "original"),
                text: format!(
                    "[Unit]\n# Its data is older than that on the volume.\nAssertPathExists=!{CONFIGURATION}\n"
                ),
            },
        ]
    }

    /// A start after a power cut replays the write-ahead log.
    fn resource(&self, site: &Site<'_>) -> KindResource {
        let programs = format!("/usr/lib/postgresql/{}/bin", version(site.os));
        let parameters = vec![
            ("pgctl", format!("{programs}/pg_ctl")),
            ("psql", format!("{programs}/psql")),
            ("pgdata", site.directory.clone()),
            ("config", CONFIGURATION.to_owned()),
            ("socketdir", "/run/postgresql".to_owned()),
            ("logfile", format!("/var/log/postgresql/postgresql-{}.log", site.volume.name)),
        ];
        KindResource { agent: Some("pgsql"), parameters, start: 600, stop: 120 }
    }

    fn obstacle_in_data(&self, site: &Site<'_>, found: &Directory) -> Option<Obstacle> {
        let (wanted, directory) = (version(site.os), &site.directory);
        Some(match found.version.as_deref() {
            Some(found) if found == wanted => return None,
            Some(found) => Obstacle {
                what: format!("{directory} has data of PostgreSQL {found}, but this system has {wanted}"),
                fix: "convert the data with pg_upgrade first".to_owned(),
            },
            None => Obstacle {
                what: format!("{directory} has files, but is no data directory of PostgreSQL: it lacks PG_VERSION"),
                fix: format!("mv {directory} {directory}.old; if it has a data directory, move that to {directory}"),
            },
        })
    }

    fn obstacle(&self, site: &Site<'_>, machine: &Machine, uses_volume: bool) -> Option<Obstacle> {
        let directory = &site.directory;
        let usual = self.local_directory(site.os)?;
        let other = machine.details.postgresql_directories.iter().find(|found| **found != usual && !uses_volume)?;
        Some(Obstacle {
            what: format!("PostgreSQL has data in {other}, but hatui copies only {usual}"),
            fix: format!(
                "stop that server, copy its data and its postgresql.conf to {directory}, and set: data-from = \"volume\""
            ),
        })
    }

    fn connection(&self, address: IpAddr, _directory: &str) -> String {
        format!("To use PostgreSQL: psql -h {address} -U hatui (password: {PASSWORD_FILE} on a node)")
    }

    fn programs(&self) -> &'static KindPrograms {
        &KindPrograms {
            steps: include_str!("postgresql.sh"),
            client: concat!(include_str!("postgresql.sh"), include_str!("client.sh")),
            record: "commit",
            writes: true,
        }
    }
}
