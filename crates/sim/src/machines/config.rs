//! The configuration files of Corosync and DRBD, as their daemons read them.

use std::collections::BTreeMap;

/// A section: its values, and the sections in it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub(super) struct ConfigSection {
    pub(super) name: String,
    values: Vec<(String, String)>,
    sections: Vec<Self>,
}

impl ConfigSection {
    /// Reads a file in which `end` ends a value: a line feed for Corosync, `;` for DRBD. `None`: a brace is missing.
    pub(super) fn parse(text: &str, end: char) -> Option<Self> {
        let mut open = vec![Self::default()];
        let mut pending = String::new();
        let lines = text.lines().map(|line| line.split('#').next().unwrap_or_default());
        for c in lines.flat_map(|line| line.chars().chain(['\n'])) {
            match c {
                '{' => {
                    let name = core::mem::take(&mut pending).trim().to_owned();
                    open.push(Self { name, ..Self::default() });
                }
                '}' => {
                    let section = open.pop()?;
                    open.last_mut()?.sections.push(section);
                }
                c if c == end => {
                    let pending = core::mem::take(&mut pending);
                    let pending = pending.trim();
                    let split = pending.split_once(|c: char| c == ':' || c.is_whitespace());
                    let (key, value) = split.unwrap_or((pending, ""));
                    if !key.is_empty() {
                        open.last_mut()?.values.push((key.to_owned(), value.trim().to_owned()));
                    }
                }
                '"' => {}
                '\n' => pending.push(' '),
                c => pending.push(c),
            }
        }
        let file = open.pop()?;
        open.is_empty().then_some(file)
    }

    /// The value of a key; empty if it is missing.
    pub(super) fn get(&self, key: &str) -> &str {
        self.values.iter().find(|(name, _)| name == key).map_or("", |(_, value)| value)
    }

    /// All values of corosync.conf, by the keys of `corosync-cmapctl`.
    pub(super) fn by_key(&self, prefix: &str) -> BTreeMap<String, String> {
        let own = self.values.iter().filter(|(key, _)| key != "linknumber" && key != "ringnumber");
        let mut all: BTreeMap<_, _> = own.map(|(key, value)| (format!("{prefix}{key}"), value.clone())).collect();
        for (number, section) in self.sections.iter().enumerate() {
            let name = match section.name.as_str() {
                "node" => format!("node.{number}"),
                "interface" => {
                    format!("interface.{}", section.find("linknumber").or(section.find("ringnumber")).unwrap_or("0"))
                }
                name => name.to_owned(),
            };
            all.extend(section.by_key(&format!("{prefix}{name}.")));
            if let Some(ring) = section.find("ringnumber") {
                // Corosync 3 does not know this key, and keeps it as it stands in the file.
                all.insert(format!("{prefix}interface.ringnumber"), ring.to_owned());
            }
        }
        all
    }

    /// The sections with this name.
    pub(super) fn all<'a>(&'a self, name: &'a str) -> impl Iterator<Item = &'a Self> {
        self.sections.iter().filter(move |section| section.name == name)
    }

    /// The sections `on NAME` of a DRBD resource, each with its name and address.
    pub(super) fn hosts(&self) -> impl Iterator<Item = (String, String)> {
        self.sections
            .iter()
            .filter_map(|host| Some((host.name.strip_prefix("on ")?.to_owned(), host.get("address").to_owned())))
    }

    /// The value of a key here or in a volume of this section.
    pub(super) fn find(&self, key: &str) -> Option<&str> {
        let volumes = self.sections.iter().filter(|section| section.name.starts_with("volume "));
        core::iter::once(self).chain(volumes).map(|section| section.get(key)).find(|value| !value.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn corosync_and_drbd_formats_are_parsed() {
        let corosync = "totem {\n\tversion: 2 # the only one\n}\nnodelist {\n\tnode {\n\t\tname: n1\n\t}\n\tnode {\n\t\tname: n2\n\t}\n}\n";
        let file = ConfigSection::parse(corosync, '\n').unwrap();
        assert_eq!(file.all("totem").next().unwrap().get("version"), "2");
        let nodes: Vec<_> =
            file.all("nodelist").flat_map(|list| list.all("node")).map(|node| node.get("name")).collect();
        assert_eq!(nodes, ["n1", "n2"]);
        let drbd = "resource store { net { protocol C; }\n on n1 { volume 0 { device \"/dev/drbd0\"; }\n address 10.0.0.1:7788;\n } }";
        let file = ConfigSection::parse(drbd, ';').unwrap();
        let host = file.all("resource store").next().unwrap().all("on n1").next().unwrap();
        assert_eq!((host.find("device"), host.get("address")), (Some("/dev/drbd0"), "10.0.0.1:7788"));
        assert_eq!(ConfigSection::parse("a { b 1;", ';'), None);
    }
}
