//! PostgreSQL, run by a unit of hatui's own, which is active once the server accepts connections.
//!
//! Debian's units report success before that. The agent `pgsql` fails to stop if the data has a wrong owner, so that the node is
//! fenced; it deletes the `backup_label` of a restored backup, and waits without end for a server that has died.
//!
//! The server's own `postgresql.conf` is on the volume, so that it is the same on each node. hatui's file includes it, and then
//! sets what a failover relies on.

use core::fmt::Write as _;
use core::net::IpAddr;

use super::{Kind, KindPrograms, Obstacle, PASSWORD_FILE, ServiceFile, Site, SystemUser, Timeouts, drop_in};
use crate::Machine;
use crate::facts::Directory;
use crate::os::Os;

const CONFIGURATION: &str = "/etc/hatui/postgresql.conf";
const ACCESS: &str = "/etc/hatui/postgresql-hba.conf";
const UNIT: &str = "hatui-postgresql.service";
const UNIT_FILE: &str = "/etc/systemd/system/hatui-postgresql.service";

pub(super) struct Postgresql;

/// The major version in the archive of a system.
fn version(os: Os) -> &'static str {
    match os {
        Os::Ubuntu(22, _) => "14",
        Os::Debian(12) => "15",
        Os::Ubuntu(24, _) => "16",
        Os::Ubuntu(26, _) => "18",
        _ => "17",
    }
}

/// The unit. `stop_timeout`: that of Pacemaker, in seconds; systemd ends the server in time for it.
fn unit_text(site: &Site<'_>, stop_timeout: u32) -> String {
    format!(
        "[Unit]\n\
         Description=PostgreSQL\n\
         [Service]\n\
         Type=notify\n\
         User=postgres\n\
         ExecStart=/usr/lib/postgresql/{version}/bin/postgres -D {directory} -c config_file={CONFIGURATION}\n\
         ExecReload=/bin/kill -HUP $MAINPID\n\
         # A fast shutdown: it does not wait for the clients.\n\
         KillSignal=SIGINT\n\
         KillMode=mixed\n\
         # Pacemaker limits the start.\n\
         TimeoutStartSec=infinity\n\
         TimeoutStopSec={seconds}\n\
         # If memory runs out, the kernel ends one session, and the server recovers.\n\
         OOMScoreAdjust=-900\n\
         OOMPolicy=continue\n\
         Environment=PG_OOM_ADJUST_FILE=/proc/self/oom_score_adj\n",
        version = version(site.os),
        directory = site.directory,
        seconds = stop_timeout * 3 / 4,
    )
}

impl Kind for Postgresql {
    fn title(&self) -> &'static str {
        "PostgreSQL"
    }

    /// The package without a version can bring another one, which cannot read the data.
    fn packages(&self, os: Os) -> Vec<String> {
        vec![format!("postgresql-{}", version(os))]
    }

    fn folder(&self) -> &'static str {
        "postgresql"
    }

    fn local_directory(&self, os: Os) -> Option<String> {
        Some(format!("/var/lib/postgresql/{}/main", version(os)))
    }

    fn unit(&self) -> &'static str {
        UNIT
    }

    /// A start after a power cut replays the write-ahead log.
    fn timeouts(&self) -> Timeouts {
        Timeouts { start: 600, stop: 120 }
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
        let mut access = "local all all peer\nlocal replication all peer\n".to_owned();
        let clients = site.volume.service.clients.iter().map(ToString::to_string);
        for network in ["127.0.0.1/32", "::1/128"].map(str::to_owned).into_iter().chain(clients) {
            let _ =
                writeln!(access, "host all all {network} scram-sha-256\nhost replication all {network} scram-sha-256");
        }
        let timeouts = site.volume.service.kind_timeouts().unwrap_or_else(|| self.timeouts());
        vec![
            ServiceFile {
                path: "/etc/apt/apt.conf.d/53hatui-postgresql".to_owned(),
                text: format!(
                    "// After an upgrade of the system, the data still needs this version.\n\
                     APT::NeverAutoRemove {{ \"^postgresql.*-{}\"; }};\n",
                    version(site.os)
                ),
            },
            ServiceFile { path: CONFIGURATION.to_owned(), text: configuration },
            ServiceFile { path: ACCESS.to_owned(), text: access },
            ServiceFile {
                path: drop_in(&self.displaced_units(site.os).concat(), "original"),
                text: format!(
                    "[Unit]\n# Its data is older than that on the volume.\nAssertPathExists=!{CONFIGURATION}\n"
                ),
            },
            ServiceFile { path: UNIT_FILE.to_owned(), text: unit_text(site, timeouts.stop) },
        ]
    }

    fn risk(&self, machine: &Machine) -> Option<&'static str> {
        (!machine.files.contains_key(UNIT_FILE))
            .then_some("a wrong owner of the data can fence each node in turn, and a restored base backup loses rows")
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
        let other = machine.postgresql_directories.iter().find(|found| **found != usual && !uses_volume)?;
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
