//! The failover policies in the output of `drbdadm -d dump` and `drbdsetup show`. A later value replaces an earlier one.

use std::collections::BTreeMap;

use crate::model::bounds::RESOURCES;
use crate::model::{DrbdName, DrbdPolicies, Text};

/// The policies by resource, from a payload of `policies`. Lines before the first resource are common options, which
/// `drbdadm` repeats in each resource.
pub(super) fn policies(payload: &[u8]) -> BTreeMap<DrbdName, DrbdPolicies> {
    let text = String::from_utf8_lossy(payload);
    let mut all: BTreeMap<DrbdName, DrbdPolicies> = BTreeMap::new();
    let mut resource: Option<DrbdName> = None;
    // Only `drbdsetup show` tells to which peer the options of a connection belong.
    let mut peer: Option<u32> = None;
    for (key, value) in text.lines().filter_map(|line| line.trim().split_once([' ', '\t'])) {
        let value = value.trim_end_matches([';', '{', ' ']).trim_start().trim_matches('"');
        if key == "resource" {
            if all.len() >= RESOURCES {
                break;
            }
            let name = DrbdName::new(value);
            all.entry(name.clone()).or_default();
            (resource, peer) = (Some(name), None);
            continue;
        }
        let Some(policies) = resource.as_ref().and_then(|name| all.get_mut(name)) else { continue };
        match (key, value) {
            ("_peer_node_id", _) => peer = value.parse().ok(),
            ("allow-remote-read", "no") => policies.unreadable_peers.extend(peer),
            ("peer-tiebreaker", "no") => policies.no_tiebreakers.extend(peer),
            _ => {}
        }
        let [none, one, two] = &mut policies.after_split;
        let slot = match key {
            "fencing" => &mut policies.fencing,
            "quorum" => &mut policies.quorum,
            "quorum-minimum-redundancy" => &mut policies.minimum_redundancy,
            "fence-peer" => &mut policies.fence_peer,
            "after-sb-0pri" => none,
            "after-sb-1pri" => one,
            "after-sb-2pri" => two,
            // A is the weakest.
            "protocol" if policies.protocol.as_ref().is_none_or(|known| value < known.as_str()) => {
                &mut policies.protocol
            }
            _ => continue,
        };
        *slot = Some(Text::new(value));
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weakest_protocol_of_a_resource_counts() {
        let all = policies(
            b"protocol B;\nresource a {\nprotocol   \tA;\nprotocol C;\nresource c {\nprotocol C;\nresource d {",
        );
        let weak: Vec<_> = all.values().map(|own| own.weak_protocol().map(Text::as_str)).collect();
        assert_eq!(weak, [Some("A"), None, None]);
    }

    #[test]
    fn options_of_a_connection_belong_to_its_peer() {
        let all = policies(
            b"resource a {\nallow-remote-read no;\nresource \"a\" {\nquorum-minimum-redundancy\t2;\n_peer_node_id 1;\n\
              _peer_node_id 2;\nallow-remote-read\tno;\n_peer_node_id 3;\npeer-tiebreaker \tno;\n\
              resource b {\nallow-remote-read no;",
        );
        let [a, b] = ["a", "b"].map(|name| &all[&DrbdName::new(name)]);
        assert_eq!((&a.unreadable_peers, &a.no_tiebreakers), (&[2].into(), &[3].into()));
        assert_eq!(a.minimum_redundancy, Some(Text::new("2")));
        assert_eq!(*b, DrbdPolicies::default());
    }

    #[test]
    fn policies_are_read_by_resource() {
        let dump = b"after-sb-0pri    discard-zero-changes;
resource store {
after-sb-0pri    discard-zero-changes;
fencing          resource-and-stonith;
after-sb-1pri    discard-secondary;
fence-peer       \"/usr/lib/drbd/crm-fence-peer.9.sh --timeout 90\";
resource \"data-2\" {
quorum           majority;
";
        let all = policies(dump);
        let store = &all[&DrbdName::new("store")];
        let text = |value: &str| Some(Text::new(value));
        assert_eq!(store.fence_peer, text("/usr/lib/drbd/crm-fence-peer.9.sh --timeout 90"));
        assert_eq!(store.fencing, text("resource-and-stonith"));
        assert_eq!(store.after_split, [text("discard-zero-changes"), text("discard-secondary"), None]);
        let data = DrbdPolicies { quorum: text("majority"), ..DrbdPolicies::default() };
        assert_eq!(all.get(&DrbdName::new("data-2")), Some(&data));
        assert_eq!(all.len(), 2);
    }
}
