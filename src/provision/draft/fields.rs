//! The keys of the cluster file. `docs/reference/cluster-file.md` describes each one.

use core::time::Duration;

use crate::input::{Field, Kind};

/// Manuals write the parameters of fence agents without quotes: `lanplus = 1`.
const PARAMETER: Kind = Kind::Verbatim(["1", "0"]);
const PARAMETERS: Kind = Kind::map(&PARAMETER);

const MACHINES: Kind = Kind::table(&[
    Field::required("libvirt", Kind::Text),
    Field::optional("image", Kind::Text),
    Field::optional("installer", Kind::Text),
    Field::optional("gateway", Kind::Text),
    Field::optional("memory", Kind::Text),
    Field::optional("cpus", Kind::Number(255)),
    Field::optional("disk", Kind::Text),
    Field::optional("network", Kind::Text),
    Field::optional("pool", Kind::Text),
]);

const NODE: Kind = Kind::table(&[
    Field::required("name", Kind::Text),
    Field::required("address", Kind::Text),
    Field::optional("user", Kind::Text),
    Field::optional("ssh", Kind::Text),
    Field::optional("link", Kind::Text),
    Field::optional("disk", Kind::Text),
    Field::optional("disks", Kind::map(&Kind::Text)),
    Field::optional("libvirt", Kind::Text),
    Field::optional("fence", PARAMETERS),
    Field::optional("remove", Kind::Switch),
]);

const VOLUME: Kind = Kind::table(&[
    Field::required("name", Kind::Text),
    Field::optional("size", Kind::Text),
    Field::required("mount", Kind::Text),
    Field::optional("filesystem", Kind::Text),
    Field::optional("nodes", Kind::List),
    Field::optional("tiebreaker", Kind::Text),
    Field::optional("remove", Kind::Switch),
]);

const SERVICE: Kind = Kind::table(&[
    Field::optional("volume", Kind::Text),
    Field::optional("kind", Kind::Text),
    Field::optional("address", Kind::Text),
    Field::optional("units", Kind::List),
    Field::optional("packages", Kind::List),
    Field::optional("data", Kind::List),
    Field::optional("data-from", Kind::Text),
    Field::optional("clients", Kind::List),
    Field::optional("password", Kind::Text),
    Field::optional("timeout", Kind::SECONDS),
]);

const FAILOVER: Kind = Kind::table(&[
    Field::optional("migration-threshold", Kind::Number(1_000_000)),
    Field::optional("failure-timeout", Kind::SECONDS),
    Field::optional("write-check", Kind::Switch),
    Field::optional("replication", Kind::Text),
    Field::optional("alert", Kind::Text),
]);

const COROSYNC: Kind = Kind::table(&[
    Field::optional("transport", Kind::Text),
    Field::optional("token", Kind::Duration { unit: Duration::from_millis(1), most: u32::MAX }),
    Field::optional("qdevice", Kind::Text),
]);

const FENCING: Kind = Kind::Table { fields: &[Field::required("agent", Kind::Text)], others: Some(&PARAMETER) };

const FENCE: Kind = Kind::Table {
    fields: &[
        Field::required("name", Kind::Text),
        Field::optional("level", Kind::Number(255)),
        Field::required("agent", Kind::Text),
        Field::optional("node", Kind::map(&PARAMETERS)),
    ],
    others: Some(&PARAMETER),
};

const SBD: Kind = Kind::table(&[
    Field::optional("devices", Kind::List),
    Field::optional("timeout", Kind::SECONDS),
    Field::optional("softdog", Kind::Switch),
]);

const DRBD: Kind = Kind::table(&[
    Field::required("version", Kind::Text),
    Field::optional("git", Kind::Text),
    Field::optional("tag", Kind::Text),
    Field::optional("tarball", Kind::Text),
    Field::optional("sha256", Kind::Text),
    Field::optional("packages", Kind::List),
    Field::optional("patch-server", Kind::Switch),
]);

const PACKAGES: Kind = Kind::table(&[Field::optional("mirror", Kind::Text), Field::optional("proxy", Kind::Text)]);

pub(super) const FIELDS: &[Field] = &[
    Field::optional("name", Kind::Text),
    Field::optional("adopted", Kind::Switch),
    Field::optional("machines", MACHINES),
    Field::optional("node", Kind::Tables(&NODE)),
    Field::optional("volume", Kind::Tables(&VOLUME)),
    Field::optional("service", Kind::Tables(&SERVICE)),
    Field::optional("failover", FAILOVER),
    Field::optional("corosync", COROSYNC),
    Field::optional("fencing", FENCING),
    Field::optional("fence", Kind::Tables(&FENCE)),
    Field::optional("sbd", SBD),
    Field::optional("drbd", DRBD),
    Field::optional("packages", PACKAGES),
    Field::optional("other", PARAMETERS),
];

#[cfg(test)]
mod tests {
    use super::*;

    const REFERENCE: &str = include_str!("../../../docs/reference/cluster-file.md");

    /// The keys in the table below a heading. Each must have a type and a default.
    fn documented(heading: &str) -> Vec<&'static str> {
        let section = REFERENCE.split("\n## ").find(|section| section.starts_with(heading)).expect(heading);
        let rows = section.lines().filter_map(|line| line.strip_prefix("| `"));
        let key = |row: &'static str| {
            let cells: Vec<_> = row.split(" | ").collect();
            assert!(cells.len() == 4 && cells.iter().all(|cell| !cell.trim().is_empty()), "{row}");
            cells[0].trim_end_matches('`')
        };
        rows.map(key).collect()
    }

    #[test]
    fn reference_has_each_key_and_no_other() {
        let mut top = vec!["version"];
        for Field { key, kind, .. } in FIELDS {
            let (heading, fields) = match kind {
                Kind::Table { fields, .. } => (format!("`[{key}]`"), *fields),
                Kind::Tables(Kind::Table { fields, .. }) => (format!("`[[{key}]]`"), *fields),
                _ => {
                    top.push(key);
                    continue;
                }
            };
            assert_eq!(documented(&heading), fields.iter().map(|field| field.key).collect::<Vec<_>>(), "{heading}");
        }
        assert_eq!(documented("Before the first table"), top);
    }
}
