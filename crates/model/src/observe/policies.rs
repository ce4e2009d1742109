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
    for (key, value) in text.lines().filter_map(|line| line.trim().split_once(' ')) {
        let value = value.trim_end_matches([';', '{', ' ']).trim_start().trim_matches('"');
        if key == "resource" {
            if all.len() >= RESOURCES {
                break;
            }
            let name = DrbdName::new(value);
            all.entry(name.clone()).or_default();
            resource = Some(name);
            continue;
        }
        let Some(policies) = resource.as_ref().and_then(|name| all.get_mut(name)) else { continue };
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
