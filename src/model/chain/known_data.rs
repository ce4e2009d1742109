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
pub(crate) fn known_data_directory(unit: &str) -> Option<String> {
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
