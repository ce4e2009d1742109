//! What a machine says of itself and of the other members of its cluster, without root.
//!
//! The list is only a proposal: from the workstation, the same name or address can lead to a machine of another cluster.

use core::net::IpAddr;

use super::setup::CorosyncConf;
use super::sources::node_program;
use crate::wire::{Argv, without_domain};

/// The most members that are proposed. Corosync allows 32.
const MOST_MEMBERS: usize = 32;

pub fn argv() -> Argv {
    node_program("hatui-members", include_str!("members.sh"))
}

/// The answer of one machine.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct MemberSurvey {
    pub host: String,
    pub is_root: bool,
    addresses: Vec<IpAddr>,
    pub cluster_name: String,
    /// Itself too; none if it cannot read `corosync.conf`. Remote and guest nodes are not in that file.
    pub members: Vec<ListedMember>,
}

/// A node of `corosync.conf`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct ListedMember {
    /// Its name in the file, or else that of its first ring address.
    pub name: Option<String>,
    pub(crate) addresses: Vec<IpAddr>,
}

/// Whether a machine is a member.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum MemberMatch {
    /// It has the member's host name, and a ring address of it.
    Proved,
    /// It has one of them, and the other is unknown or another name.
    Likely,
    Other,
}

/// A line `ring`: what a node's tables have for a ring address.
struct RingEntry<'a> {
    written: &'a str,
    address: IpAddr,
    name: &'a str,
}

/// Whether ssh can get it as a host. A proxy's command passes that to a shell.
fn is_host_name(name: &str) -> bool {
    name.starts_with(|c: char| c.is_ascii_alphanumeric())
        && name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '.' | '-' | '_'))
}

impl MemberSurvey {
    pub fn read(output: &[u8]) -> Self {
        let output = String::from_utf8_lossy(output);
        let mut survey = Self::default();
        let mut conf = String::new();
        let mut rings = Vec::new();
        for (kind, value) in output.lines().filter_map(|line| line.split_once(' ')) {
            match kind {
                "host" => value.clone_into(&mut survey.host),
                "uid" => survey.is_root = value == "0",
                "address" => survey.addresses.extend(value.parse::<IpAddr>()),
                "conf" => conf.extend([value, "\n"]),
                "ring" => {
                    if let [written, address, name] = value.split(' ').collect::<Vec<_>>()[..]
                        && let Ok(address) = address.parse()
                    {
                        rings.push(RingEntry { written, address, name });
                    }
                }
                _ => {}
            }
        }

        let conf = CorosyncConf::read(&conf);
        conf.option("cluster_name").clone_into(&mut survey.cluster_name);
        for node in conf.nodes.iter().take(MOST_MEMBERS) {
            let mut name = node.get("name").map(String::as_str);
            let mut addresses = Vec::new();
            for (_, written) in node.iter().filter(|(key, _)| key.starts_with("ring") && key.ends_with("_addr")) {
                let mut entries = rings.iter().filter(|entry| entry.written == written);
                if let Ok(address) = written.parse() {
                    addresses.push(address);
                    name = name.or(entries.next().map(|entry| entry.name));
                } else {
                    addresses.extend(entries.map(|entry| entry.address));
                    name = name.or(Some(written));
                }
            }
            let member = ListedMember { name: name.filter(|name| is_host_name(name)).map(str::to_owned), addresses };
            if !member.hosts().is_empty() {
                survey.members.push(member);
            }
        }
        survey
    }

    pub fn compare(&self, member: &ListedMember) -> MemberMatch {
        let has_address = member.routable().any(|address| self.addresses.contains(address));
        let host = without_domain(&self.host);
        let has_name = member.name.as_deref().is_some_and(|name| without_domain(name).eq_ignore_ascii_case(host));
        if has_address && has_name {
            MemberMatch::Proved
        } else if has_address || (has_name && member.routable().next().is_none()) {
            MemberMatch::Likely
        } else {
            MemberMatch::Other
        }
    }
}

impl ListedMember {
    /// Each machine has a loopback address.
    fn routable(&self) -> impl Iterator<Item = &IpAddr> {
        self.addresses.iter().filter(|address| !address.is_loopback() && !address.is_unspecified())
    }

    /// The hosts under which ssh may reach it: its name first.
    pub fn hosts(&self) -> Vec<String> {
        self.name.iter().cloned().chain(self.routable().map(IpAddr::to_string)).collect()
    }
}

/// The members that the first machine lists, and that are none of these machines. A machine that is not in its own list has none.
pub fn missing_members(surveys: &[MemberSurvey]) -> Vec<ListedMember> {
    let Some(source) = surveys.iter().find(|survey| !survey.members.is_empty()) else { return Vec::new() };
    let is_among = |member: &ListedMember| surveys.iter().any(|own| own.compare(member) != MemberMatch::Other);
    if source.members.iter().all(|member| source.compare(member) == MemberMatch::Other) {
        return Vec::new();
    }
    source.members.iter().filter(|member| !is_among(member)).cloned().collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn survey(host: &str, address: &str, nodes: &[&str], rings: &str) -> MemberSurvey {
        let nodes: String = nodes.iter().flat_map(|node| ["node {\n", node, "\n}\n"]).collect();
        let conf: String = nodes.lines().flat_map(|line| ["conf ", line, "\n"]).collect();
        MemberSurvey::read(format!("host {host}\naddress 127.0.0.1\naddress {address}\n{conf}{rings}").as_bytes())
    }

    fn proposed(survey: MemberSurvey) -> Vec<Vec<String>> {
        missing_members(&[survey]).iter().map(ListedMember::hosts).collect()
    }

    #[test]
    fn members_are_proposed_by_name_and_then_by_address() {
        let named = ["name: a\nring0_addr: 10.0.0.1", "name: b\nring0_addr: 10.0.0.2\nring1_addr: 10.0.1.2"];
        assert_eq!(proposed(survey("a.example", "10.0.0.1", &named, "")), [["b", "10.0.0.2", "10.0.1.2"]]);
        let nameless = ["ring0_addr: 10.0.0.1", "ring0_addr: 10.0.0.2"];
        assert_eq!(proposed(survey("a", "10.0.0.1", &nameless, "")), [["10.0.0.2"]]);
        assert_eq!(proposed(survey("a", "10.0.0.1", &nameless, "ring 10.0.0.2 10.0.0.2 b\n")), [["b", "10.0.0.2"]]);
        let by_name = ["ring0_addr: a", "ring0_addr: b"];
        let tables = "ring a 127.0.1.1 a\nring b 10.0.0.2 b.example\n";
        assert_eq!(proposed(survey("a", "10.0.0.1", &by_name, tables)), [["b", "10.0.0.2"]]);
    }

    #[test]
    fn hostile_names_and_foreign_lists_are_not_proposed() {
        let hostile = ["name: a\nring0_addr: 10.0.0.1", "name: -oProxyCommand=x", "name: $(x)\nring0_addr: 10.0.0.3"];
        assert_eq!(proposed(survey("a", "10.0.0.1", &hostile, "")), [["10.0.0.3"]]);
        assert!(proposed(survey("a", "10.0.0.1", &["name: node1\nring0_addr: 127.0.0.1"], "")).is_empty());
    }

    #[test]
    fn only_name_and_ring_address_together_prove_a_member() {
        let member = ListedMember { name: Some("b".to_owned()), addresses: vec!["10.0.0.2".parse().unwrap()] };
        let compare = |host, address| survey(host, address, &[], "").compare(&member);
        assert_eq!(compare("B.example", "10.0.0.2"), MemberMatch::Proved);
        assert_eq!(compare("c", "10.0.0.2"), MemberMatch::Likely);
        assert_eq!(compare("b", "10.9.0.2"), MemberMatch::Other);
    }
}
