//! Names the resource behind an address or a mount point in a quoted line, with the node on which it runs.

use super::Quote;
use super::context::on;
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::tools::chain::agents::HeldThing;
use crate::model::values::ids::ResourceId;

/// One line for each thing that the quotes name. The things of `subject` are no news.
pub(super) fn owners_in<'q>(
    cluster: &Cluster,
    index: &ResourceIndex<'_>,
    quotes: impl Iterator<Item = &'q Quote>,
    subject: Option<&ResourceId>,
) -> Vec<String> {
    let tokens: Vec<&str> = quotes.flat_map(|quote| address_or_path_tokens(&quote.line.description)).collect();
    let mut lines = Vec::new();
    for holding in cluster.readiness().inspection.chains.holdings.iter().filter(|_| !tokens.is_empty()) {
        let thing = match &holding.claim {
            HeldThing::Address(address) => address.to_string(),
            HeldThing::MountPoint(folder) => folder.to_string(),
            HeldThing::Drbd(_) | HeldThing::Volumes { .. } | HeldThing::Unit(_) => continue,
        };
        if subject != Some(&holding.primitive) && tokens.iter().any(|token| names(token, &thing)) {
            let nodes: Vec<_> = index.parts(&holding.primitive).iter().flat_map(|part| &part.on).collect();
            let state = if nodes.is_empty() { "is stopped".to_owned() } else { format!("runs{}", on(&nodes)) };
            lines.push(format!("{thing} belongs to {}, which {state}", holding.primitive));
        }
    }
    lines
}

/// The parts of a line that can be an address or a path.
fn address_or_path_tokens(line: &str) -> impl Iterator<Item = &str> {
    let tokens = line.split(|c: char| c.is_whitespace() || "\"'`()[]<>=,;".contains(c));
    tokens.map(|token| token.trim_end_matches(['.', ':'])).filter(|token| token.contains(['.', ':', '/']))
}

/// A port, a prefix length or the rest of a path can follow.
fn names(token: &str, thing: &str) -> bool {
    let has_port = |rest: &str| rest.starts_with(':') && !thing.contains(':');
    token.strip_prefix(thing).is_some_and(|rest| rest.is_empty() || rest.starts_with('/') || has_port(rest))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_whole_address_or_folder_is_named() {
        let is_named = |line: &str, thing: &str| address_or_path_tokens(line).any(|token| names(token, thing));
        for line in [
            "server at \"10.0.0.1\", port 5432",
            "bind() to 10.0.0.1:80 failed",
            "no route to 10.0.0.1.",
            "host=10.0.0.1/24",
        ] {
            assert!(is_named(line, "10.0.0.1"), "{line}");
        }
        assert!(!is_named("10.0.0.10 and 110.0.0.1", "10.0.0.1"));
        assert!(is_named("listen on [fd00::1]:80", "fd00::1") && !is_named("fd00::1:2", "fd00::1"));
        assert!(is_named("open /srv/db/pid: no such file", "/srv/db") && !is_named("/srv/db2 /old/srv/db", "/srv/db"));
    }
}
