//! The keys of the cluster file. `docs/reference/cluster-file.md` describes each one.

use core::time::Duration;

use crate::input::{FileKey, FileValue};

/// Manuals write the parameters of fence agents without quotes: `lanplus = 1`.
const PARAMETER: FileValue = FileValue::Verbatim(["1", "0"]);
pub(crate) const PARAMETERS: FileValue = FileValue::map(&PARAMETER);

const MACHINES: FileValue = FileValue::table(&[
    FileKey::required("libvirt", FileValue::Text),
    FileKey::optional("image", FileValue::Text),
    FileKey::optional("installer", FileValue::Text),
    FileKey::optional("gateway", FileValue::Text),
    FileKey::optional("memory", FileValue::Text),
    FileKey::optional("cpus", FileValue::Number(255)),
    FileKey::optional("disk", FileValue::Text),
    FileKey::optional("network", FileValue::Text),
    FileKey::optional("pool", FileValue::Text),
]);

const NODE: FileValue = FileValue::table(&[
    FileKey::required("name", FileValue::Text),
    FileKey::required("address", FileValue::Text),
    FileKey::optional("user", FileValue::Text),
    FileKey::optional("ssh", FileValue::Text),
    FileKey::optional("link", FileValue::Text),
    FileKey::optional("disk", FileValue::Text),
    FileKey::optional("disks", FileValue::map(&FileValue::Text)),
    FileKey::optional("libvirt", FileValue::Text),
    FileKey::optional("fence", PARAMETERS),
    FileKey::optional("remove", FileValue::Switch),
]);

const VOLUME: FileValue = FileValue::table(&[
    FileKey::required("name", FileValue::Text),
    FileKey::optional("size", FileValue::Text),
    FileKey::required("mount", FileValue::Text),
    FileKey::optional("filesystem", FileValue::Text),
    FileKey::optional("nodes", FileValue::List),
    FileKey::optional("tiebreaker", FileValue::Text),
    FileKey::optional("remove", FileValue::Switch),
]);

const SERVICE: FileValue = FileValue::table(&[
    FileKey::optional("name", FileValue::Text),
    FileKey::optional("volume", FileValue::Text),
    FileKey::optional("kind", FileValue::Text),
    FileKey::optional("address", FileValue::Text),
    FileKey::optional("units", FileValue::List),
    FileKey::optional("packages", FileValue::List),
    FileKey::optional("data", FileValue::List),
    FileKey::optional("data-from", FileValue::Text),
    FileKey::optional("clients", FileValue::List),
    FileKey::optional("password", FileValue::Text),
    FileKey::optional("timeout", FileValue::SECONDS),
]);

const FAILOVER: FileValue = FileValue::table(&[
    FileKey::optional("migration-threshold", FileValue::Number(1_000_000)),
    FileKey::optional("failure-timeout", FileValue::SECONDS),
    FileKey::optional("write-check", FileValue::Switch),
    FileKey::optional("replication", FileValue::Text),
    FileKey::optional("alert", FileValue::Text),
]);

const COROSYNC: FileValue = FileValue::table(&[
    FileKey::optional("transport", FileValue::Text),
    FileKey::optional("token", FileValue::Duration { unit: Duration::from_millis(1), most: u32::MAX }),
    FileKey::optional("qdevice", FileValue::Text),
]);

pub(crate) const FENCING: FileValue =
    FileValue::Table { fields: &[FileKey::required("agent", FileValue::Text)], others: Some(&PARAMETER) };

const FENCE: FileValue = FileValue::Table {
    fields: &[
        FileKey::required("name", FileValue::Text),
        FileKey::optional("level", FileValue::Number(255)),
        FileKey::required("agent", FileValue::Text),
        FileKey::optional("node", FileValue::map(&PARAMETERS)),
    ],
    others: Some(&PARAMETER),
};

const SBD: FileValue = FileValue::table(&[
    FileKey::optional("devices", FileValue::List),
    FileKey::optional("timeout", FileValue::SECONDS),
    FileKey::optional("softdog", FileValue::Switch),
]);

const DRBD: FileValue = FileValue::table(&[
    FileKey::required("version", FileValue::Text),
    FileKey::optional("git", FileValue::Text),
    FileKey::optional("tag", FileValue::Text),
    FileKey::optional("tarball", FileValue::Text),
    FileKey::optional("sha256", FileValue::Text),
    FileKey::optional("packages", FileValue::List),
    FileKey::optional("patch-server", FileValue::Switch),
]);

const PACKAGES: FileValue =
    FileValue::table(&[FileKey::optional("mirror", FileValue::Text), FileKey::optional("proxy", FileValue::Text)]);

pub(super) const FIELDS: &[FileKey] = &[
    FileKey::optional("name", FileValue::Text),
    FileKey::optional("adopted", FileValue::Switch),
    FileKey::optional("machines", MACHINES),
    FileKey::optional("node", FileValue::Tables(&NODE)),
    FileKey::optional("volume", FileValue::Tables(&VOLUME)),
    FileKey::optional("service", FileValue::Tables(&SERVICE)),
    FileKey::optional("failover", FAILOVER),
    FileKey::optional("corosync", COROSYNC),
    FileKey::optional("fencing", FENCING),
    FileKey::optional("fence", FileValue::Tables(&FENCE)),
    FileKey::optional("sbd", SBD),
    FileKey::optional("drbd", DRBD),
    FileKey::optional("packages", PACKAGES),
    FileKey::optional("other", FileValue::Unlimited(&PARAMETER)),
];

#[cfg(test)]
mod tests {
    use super::*;

    const REFERENCE: &str = include_str!("../../../../docs/reference/cluster-file.md");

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
        for FileKey { key, kind, .. } in FIELDS {
            let (heading, fields) = match kind {
                FileValue::Table { fields, .. } => (format!("`[{key}]`"), *fields),
                FileValue::Unlimited(_) => (format!("`[{key}]`"), &[][..]),
                FileValue::Tables(FileValue::Table { fields, .. }) => (format!("`[[{key}]]`"), *fields),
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
