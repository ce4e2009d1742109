//! Where common programs keep their data, unless they are configured otherwise.
//!
//! A web server is not listed, because it only reads its pages. Nor is the NFS server, whose data is what it exports.

/// The names of a program's unit, and its data directory.
const DIRECTORIES: [(&[&str], &str); 12] = [
    (&["mariadb", "mysql", "mysqld"], "/var/lib/mysql"),
    (&["redis", "redis-server"], "/var/lib/redis"),
    (&["valkey", "valkey-server"], "/var/lib/valkey"),
    (&["smb", "smbd"], "/var/lib/samba"),
    (&["postfix", "postfix@-"], "/var/spool/postfix"),
    (&["slapd"], "/var/lib/ldap"),
    (&["mosquitto"], "/var/lib/mosquitto"),
    (&["rabbitmq-server"], "/var/lib/rabbitmq"),
    (&["docker"], "/var/lib/docker"),
    (&["influxdb"], "/var/lib/influxdb"),
    (&["grafana-server"], "/var/lib/grafana"),
    (&["postgresql"], "/var/lib/postgresql"),
];

/// The usual data directory of a unit, named with or without `.service`; `None`: it has no state, or is unknown.
pub fn known_data_directory(unit: &str) -> Option<String> {
    let name = unit.strip_suffix(".service").unwrap_or(unit);
    if let Some(instance) = name.strip_prefix("postgresql@") {
        let (version, cluster) = instance.split_once('-')?;
        return Some(format!("/var/lib/postgresql/{version}/{cluster}"));
    }
    // The packages of postgresql.org for Enterprise Linux.
    if let Some(version) = name.strip_prefix("postgresql-").filter(|version| version.parse::<f32>().is_ok()) {
        return Some(format!("/var/lib/pgsql/{version}/data"));
    }
    DIRECTORIES.iter().find(|(names, _)| names.contains(&name)).map(|(_, directory)| (*directory).to_owned())
}

/// The setting that gives a program another data directory.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct DataSetting {
    pub(super) key: &'static str,
    /// Patterns between spaces, in the order in which the program reads the files.
    pub(super) files: String,
}

pub(super) fn known_data_setting(unit: &str) -> Option<DataSetting> {
    let directory = known_data_directory(unit)?;
    if let Some(cluster) = directory.strip_prefix("/var/lib/postgresql") {
        let folder = format!("/etc/postgresql{}", if cluster.is_empty() { "/*/*" } else { cluster });
        let files = format!("{folder}/postgresql.conf {folder}/conf.d/*.conf");
        return Some(DataSetting { key: "data_directory", files });
    }
    let (key, files) = match directory.strip_prefix("/var/")? {
        "lib/mysql" => ("datadir", "/etc/my.cnf /etc/my.cnf.d/*.cnf /etc/mysql/my.cnf /etc/mysql/*conf.d/*.cnf"),
        "lib/redis" => ("dir", "/etc/redis.conf /etc/redis/redis.conf"),
        "lib/valkey" => ("dir", "/etc/valkey/valkey.conf"),
        "lib/samba" => ("private dir", "/etc/samba/smb.conf"),
        "spool/postfix" => ("queue_directory", "/etc/postfix/main.cf"),
        "lib/ldap" => ("olcDbDirectory", "/etc/*ldap/slapd.d/cn=config/*.ldif"),
        "lib/mosquitto" => ("persistence_location", "/etc/mosquitto/mosquitto.conf /etc/mosquitto/conf.d/*.conf"),
        "lib/docker" => ("data-root", "/etc/docker/daemon.json"),
        "lib/grafana" => ("data", "/etc/grafana/grafana.ini"),
        other if other.starts_with("lib/pgsql") => ("data_directory", ""),
        _ => return None,
    };
    Some(DataSetting { key, files: files.to_owned() })
}

#[cfg(test)]
mod tests {
    use super::known_data_directory;

    #[test]
    fn unit_has_its_usual_directory() {
        for (unit, directory) in [
            ("postgresql@17-main", Some("/var/lib/postgresql/17/main")),
            ("postgresql@9.6-my-shop.service", Some("/var/lib/postgresql/9.6/my-shop")),
            ("postgresql-16", Some("/var/lib/pgsql/16/data")),
            ("mariadb.service", Some("/var/lib/mysql")),
            ("postgresql@main", None),
            ("postgresql-exporter", None),
            ("nginx", None),
        ] {
            assert_eq!(known_data_directory(unit).as_deref(), directory, "{unit}");
        }
    }
}
