//! Names the resource behind an address, a mount point or a device in a quoted line, with the node on which it runs.

use super::context::on;
use crate::model::cluster::reducer::Cluster;
use crate::model::cluster::resource_index::ResourceIndex;
use crate::model::tools::chain::agents::HeldThing;
use crate::model::tools::pacemaker::resource::{Primitive, Role};
use crate::model::values::ids::ResourceId;

/// One line for each thing that the quotes name. The things of `subject` are no news.
pub(super) fn owners_in<'q>(
    cluster: &Cluster,
    index: &ResourceIndex<'_>,
    quotes: impl Iterator<Item = &'q str>,
    subject: Option<&ResourceId>,
) -> Vec<String> {
    let tokens: Vec<&str> = quotes.flat_map(address_or_path_tokens).collect();
    let chains = &cluster.readiness().inspection.chains;
    let mut lines = Vec::new();
    let mut add = |thing: &str, owner: &ResourceId| {
        let line = format!("{thing} belongs to {owner}, which {}", state_of(index.parts(owner)));
        if subject != Some(owner) && !lines.contains(&line) {
            lines.push(line);
        }
    };
    for holding in chains.holdings.iter().filter(|_| !tokens.is_empty()) {
        let thing = match &holding.claim {
            HeldThing::Address(address) => address.to_string(),
            HeldThing::MountPoint(folder) => folder.to_string(),
            HeldThing::Drbd(_) | HeldThing::Volumes { .. } | HeldThing::Unit(_) => continue,
        };
        if tokens.iter().any(|token| names(token, &thing)) {
            add(&thing, &holding.primitive);
        }
    }
    for token in tokens {
        // A folder sorts before what is in it, so the last match is the nearest.
        if let Some((_, owner)) = chains.devices.iter().rfind(|(path, _)| names(token, path)) {
            add(token, owner);
        }
    }
    lines
}

fn state_of(instances: &[&Primitive]) -> String {
    let promoted = instances.iter().filter(|part| part.role == Role::Promoted);
    let promoted: Vec<_> = promoted.flat_map(|part| &part.on).collect();
    let running: Vec<_> = instances.iter().flat_map(|part| &part.on).collect();
    if !promoted.is_empty() {
        format!("is promoted{}", on(&promoted))
    } else if running.is_empty() {
        "is stopped".to_owned()
    } else if instances.iter().any(|part| part.role == Role::Unpromoted) {
        format!("runs unpromoted{}", on(&running))
    } else {
        format!("runs{}", on(&running))
    }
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
