//! Reads `corosync.conf`.

use std::collections::{BTreeMap, BTreeSet};

use crate::model::cluster::findings::setup::{LoneQuorum, Voting};
use crate::model::tools::outage::stored::{StoredVotes, TieRule};
use crate::model::units::list;

/// The beginnings of the keys for which each node may have a value of its own.
const LOCAL_KEYS: [&str; 9] =
    ["bindnetaddr", "nodeid", "to_", "logfile", "syslog_", "debug", "timestamp", "fileline", "subsys"];

/// The values in the file.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct CorosyncConf {
    /// The values outside the node list, of all sections.
    pub options: BTreeMap<String, String>,
    /// The same values by their sections: `totem.interface 1.mcastport`.
    settings: BTreeMap<String, String>,
    /// The values of each node.
    pub nodes: Vec<BTreeMap<String, String>>,
    /// Whether it has the section of a qdevice.
    has_device: bool,
}

struct OpenSection<'a> {
    name: &'a str,
    values: Vec<(&'a str, &'a str)>,
}

impl CorosyncConf {
    /// Reads the file.
    pub fn read(text: &str) -> Self {
        let mut found = Self::default();
        let mut open: Vec<OpenSection<'_>> = Vec::new();
        for line in text.lines().map(str::trim).filter(|line| !line.starts_with('#')) {
            if let Some((name, _)) = line.split_once('{').filter(|(name, _)| !name.contains(':')) {
                let name = name.trim_end();
                found.has_device |= name == "device";
                found.nodes.extend((name == "node").then(BTreeMap::new));
                open.push(OpenSection { name, values: Vec::new() });
            } else if line.starts_with('}') {
                found.close(&mut open);
            } else if let Some((key, value)) = line.split_once(':') {
                let (key, value) = (key.trim_end(), value.trim_start());
                let section = open.last_mut();
                let is_node = section.as_ref().is_some_and(|section| section.name == "node");
                let values = found.nodes.last_mut().filter(|_| is_node).unwrap_or(&mut found.options);
                values.insert(key.to_owned(), value.to_owned());
                match section {
                    Some(section) if !is_node => section.values.push((key, value)),
                    Some(_) => {}
                    None => found.settings.extend([(key.to_owned(), value.to_owned())]),
                }
            }
        }
        while !open.is_empty() {
            found.close(&mut open);
        }
        found
    }

    /// Ends the innermost section. Those of the links have one name, and differ in their numbers.
    fn close(&mut self, open: &mut Vec<OpenSection<'_>>) {
        let mut path = open.iter().map(|section| section.name).collect::<Vec<_>>().join(".");
        let Some(OpenSection { name, mut values }) = open.pop() else { return };
        if name == "interface" {
            let number = values.extract_if(.., |(key, _)| matches!(*key, "linknumber" | "ringnumber")).last();
            path = format!("{path} {}", number.map_or("0", |(_, number)| number));
        }
        self.settings.extend(values.into_iter().map(|(key, value)| (format!("{path}.{key}"), value.to_owned())));
    }

    /// Forgets the values with these keys, in each section but the node list.
    pub fn forget(&mut self, keys: &[&str]) {
        self.options.retain(|key, _| !keys.contains(&key.as_str()));
        self.settings.retain(|path, _| !keys.contains(&key_of(path)));
    }

    /// All values, by the keys that `corosync-cmapctl` has for them.
    pub fn by_runtime_key(&self) -> BTreeMap<String, String> {
        let mut all: BTreeMap<_, _> =
            self.settings.iter().map(|(path, value)| (path.replace(' ', "."), value.clone())).collect();
        for (number, node) in self.nodes.iter().enumerate() {
            all.extend(node.iter().map(|(key, value)| (format!("nodelist.node.{number}.{key}"), value.clone())));
        }
        all
    }

    /// A value outside the node list; empty if it is missing.
    pub fn option(&self, key: &str) -> &str {
        self.options.get(key).map_or("", String::as_str)
    }

    /// The commands that the qdevice runs, by their keys.
    pub(in crate::observe) fn heuristics(&self) -> impl Iterator<Item = (&str, &str)> {
        let mode = self.settings.get("quorum.device.heuristics.mode");
        let is_on = mode.is_some_and(|mode| matches!(mode.as_str(), "on" | "sync" | "yes" | "1"));
        let commands =
            self.settings.iter().filter(move |(path, _)| is_on && path.starts_with("quorum.device.heuristics.exec_"));
        commands.map(|(path, command)| (key_of(path), command.as_str()))
    }

    pub fn voting(&self) -> Voting {
        match (self.option("model"), self.option("two_node")) {
            ("", "1") => Voting::TwoNode,
            ("", _) => Voting::Majority,
            _ => Voting::Qdevice,
        }
    }

    /// The settings with which one of two nodes would not wait for the other under `two_node`.
    pub fn settings_against_waiting(&self) -> Vec<LoneQuorum> {
        let all = [
            LoneQuorum { key: "expected_votes", value: "1", safe_value: "2" },
            LoneQuorum { key: "wait_for_all", value: "0", safe_value: "1" },
        ];
        all.into_iter().filter(|one| digits(self.option(one.key)) == one.value).collect()
    }

    /// The one of them that takes effect now.
    pub fn lone_quorum(&self) -> Option<LoneQuorum> {
        let mut settings = self.settings_against_waiting().into_iter();
        settings.find(|one| one.key == "expected_votes" || self.voting() == Voting::TwoNode)
    }

    /// Whether it has the section `totem`, and no knet with a key there. `crypto_cipher` overrides `secauth`.
    pub fn lacks_key(&self) -> bool {
        let has_cipher = match self.option("crypto_cipher") {
            "" => self.option("secauth") == "on",
            cipher => cipher != "none",
        };
        let is_knet = matches!(self.option("transport"), "" | "knet");
        self.options.contains_key("version") && !(is_knet && has_cipher)
    }

    /// Whether Corosync reads a key. `crypto_cipher` and `crypto_hash` override `secauth`.
    pub fn uses_key(&self) -> bool {
        ["crypto_cipher", "crypto_hash"].into_iter().any(|key| match self.option(key) {
            "" => self.option("secauth") == "on",
            value => value != "none",
        })
    }

    /// What the file says about quorum.
    pub fn votes(&self) -> StoredVotes {
        let tie = if self.is_on("auto_tie_breaker") {
            TieRule::OneHalf
        } else if self.is_on("two_node") {
            TieRule::BothHalves
        } else {
            TieRule::Never
        };
        let waiting_key = if self.options.contains_key("wait_for_all") { "wait_for_all" } else { "two_node" };
        let mut weights = self.nodes.iter().filter_map(|node| node.get("quorum_votes")).map(|votes| digits(votes));

        StoredVotes {
            qdevice: self.has_device.then(|| self.device_votes()),
            tie,
            waits_for_all: self.is_on(waiting_key),
            is_weighted: weights.any(|votes| !["", "1"].contains(&votes)),
        }
    }

    fn is_on(&self, key: &str) -> bool {
        self.option(key).starts_with('1')
    }

    /// With the algorithm `lms`, the default is one vote less than there are nodes.
    fn device_votes(&self) -> usize {
        match digits(self.option("votes")) {
            "" if self.option("algorithm").starts_with("lms") => {
                self.nodes.iter().filter(|node| node.contains_key("ring0_addr")).count().checked_sub(1).unwrap_or(1)
            }
            votes => votes.parse::<u8>().map_or(1, usize::from),
        }
    }

    /// What differs between two nodes: `corosync.conf (totem.token)`; `None`: nothing that matters to the cluster.
    pub fn difference(&self, other: &Self, has_same_authkey: bool) -> Option<String> {
        let is_local = |path: &str| LOCAL_KEYS.iter().any(|local| key_of(path).starts_with(local));
        let paths: BTreeSet<&str> = self.settings.keys().chain(other.settings.keys()).map(String::as_str).collect();
        let mut differing: Vec<&str> = paths.into_iter().filter(|path| !is_local(path)).collect();
        differing.retain(|path| self.settings.get(*path) != other.settings.get(*path));
        if self.nodes.iter().collect::<BTreeSet<_>>() != other.nodes.iter().collect::<BTreeSet<_>>() {
            differing.push("nodelist");
        }
        if !differing.is_empty() {
            return Some(format!("corosync.conf ({})", list(&differing)));
        }
        (self.may_use_key() && !has_same_authkey).then(|| "authkey".to_owned())
    }

    /// The default depends on the version of Corosync, so only a setting rules the key out.
    pub(super) fn may_use_key(&self) -> bool {
        self.uses_key() || (self.option("crypto_hash") != "none" && self.option("secauth") != "off")
    }

    /// The names of the nodes.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.nodes.iter().filter_map(|node| node.get("name")).map(String::as_str)
    }

    /// A value of the node with this name.
    pub fn of_node(&self, name: &str, key: &str) -> Option<&str> {
        let node = self.nodes.iter().find(|node| node.get("name").is_some_and(|own| own == name))?;
        node.get(key).map(String::as_str)
    }

    /// A difference from `other` that a running Corosync cannot reload; `None`: it can reload all.
    pub fn change_needing_restart(&self, other: &Self) -> Option<&'static str> {
        let differs = |key: &str| self.option(key) != other.option(key);
        // A link can be added and removed.
        let changes = |key: &str| {
            let values = |name| self.of_node(name, key).zip(other.of_node(name, key));
            self.names().filter_map(values).any(|(old, new)| old != new)
        };
        let parts = [
            ("the name of the cluster", differs("cluster_name")),
            ("the transport of Corosync", differs("transport")),
            ("the qdevice", differs("host")),
            ("the number of a node", changes("nodeid")),
            ("the address of a node", changes("ring0_addr") || changes("ring1_addr")),
        ];
        parts.into_iter().find(|(_, is_changed)| *is_changed).map(|(part, _)| part)
    }
}

fn key_of(path: &str) -> &str {
    path.rsplit('.').next().unwrap_or(path)
}

/// The number at the start of a value. Corosync 2 ignores what follows.
fn digits(value: &str) -> &str {
    value.split(|c: char| !c.is_ascii_digit()).next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_link_is_compared_whatever_the_order_of_the_sections() {
        let file = |links: [(u32, u32); 2]| {
            let sections =
                links.map(|(link, port)| format!("interface {{\nmcastport: {port}\nlinknumber: {link}\n}}\n"));
            CorosyncConf::read(&format!("totem {{\n{}}}\n", sections.concat()))
        };
        let usual = file([(0, 5405), (1, 5406)]);
        assert_eq!(usual.difference(&file([(1, 5406), (0, 5405)]), true), None);
        let other_port = usual.difference(&file([(0, 5415), (1, 5406)]), true);
        assert_eq!(other_port.as_deref(), Some("corosync.conf (totem.interface 0.mcastport)"));
    }
}
