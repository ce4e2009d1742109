//! The configuration of DRBD → the options of one resource.

use hatui_parsers::drbd_config::{self, Block};

use crate::model::{DrbdName, DrbdOption, Text};

/// How many options of a resource are read: enough for 16 volumes on 16 nodes.
const MAX_OPTIONS: usize = 4000;

/// The place of a block in the configuration.
#[derive(Debug, Clone, Copy)]
struct BlockScope<'a> {
    /// The node that printed it.
    host: &'a str,
    volume: Option<u32>,
    peer: Option<&'a str>,
}

/// The options of a resource in the output of `drbdadm dump` or `drbdsetup show` from the node with this host name.
///
/// # Errors
///
/// The output is unreadable; the reason.
pub fn read_drbd_options(output: &[u8], resource: &DrbdName, host: &str) -> Result<Vec<DrbdOption>, Text> {
    let all = drbd_config::parse(output).map_err(|error| Text::from(error.to_string()))?;
    let mut found = Vec::new();
    for block in &all.blocks {
        let is_wanted = match block.head.as_slice() {
            [kind] => kind == "common",
            [kind, name] => kind == "resource" && *name == resource.as_str(),
            _ => false,
        };
        if is_wanted {
            read(block, BlockScope { host, volume: None, peer: None }, &mut found);
        }
    }
    found.truncate(MAX_OPTIONS);
    Ok(found)
}

/// Adds the options of a block and of those in it, as far as they apply to this node.
fn read<'a>(block: &'a Block, place: BlockScope<'a>, found: &mut Vec<DrbdOption>) {
    let has_options = block.head.first().is_some_and(|kind| ["net", "disk", "options"].contains(&kind.as_str()));
    for tokens in &block.options {
        let Some((name, values)) = tokens.split_first() else { continue };
        // Elsewhere are addresses and names, which DRBD prints in several forms, and the backing device.
        if name.starts_with('_') || !(has_options || name == "disk") {
            continue;
        }
        let value = if values.is_empty() { "yes".to_owned() } else { values.join(" ") };
        let peer = place.peer.map(Text::new);
        found.push(DrbdOption { name: Text::new(name), volume: place.volume, peer, value: Text::from(value) });
    }
    for inner in &block.blocks {
        let mut place = place;
        let head: Vec<&str> = inner.head.iter().map(String::as_str).collect();
        match head.as_slice() {
            ["net" | "disk" | "options" | "_this_host"] => {}
            ["on", hosts @ ..] if hosts.contains(&place.host) => {}
            ["volume", number] => place.volume = number.parse().ok(),
            // A connection of this node has the name of the peer; the file also contains those between other nodes.
            ["connection", ..] if peer(inner).is_some() => place.peer = peer(inner),
            _ => continue,
        }
        read(inner, place, found);
    }
}

/// The name of the peer of a connection.
fn peer(connection: &Block) -> Option<&str> {
    let options = connection.blocks.iter().filter(|block| block.head == ["net"]).flat_map(|block| &block.options);
    options.filter_map(|tokens| tokens.split_first()).find(|(name, _)| *name == "_name")?.1.first().map(String::as_str)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::DrbdSetting;

    /// By drbdadm 9.22 on the node `a`, shortened.
    const FILE: &str = r#"
common {
    net {
        protocol           C;
        max-buffers      4000;
    }
}
# resource store on a: not ignored, not stacked
resource store {
    volume 0 {
        disk             /dev/vdb;
    }
    on a {
        node-id 0;
        address          ipv4 127.0.0.1:7788;
    }
    on c {
        volume 0 {
            disk         none;
        }
    }
    connection {
        host a;
        host b;
        net {
            _name          b;
            protocol       A;
        }
    }
    connection {
        host c;
        host b;
        net {
            protocol       B;
        }
    }
    net {
        shared-secret    "hunter2";
        allow-two-primaries;
    }
    handlers {
        split-brain      "/usr/lib/drbd/notify-split-brain.sh root";
    }
}
resource other { net { protocol A; } }
"#;

    fn describe(options: &[DrbdOption]) -> Vec<String> {
        let place = |option: &DrbdOption| match (&option.volume, &option.peer) {
            (None, None) => String::new(),
            (volume, peer) => format!(" {volume:?} {peer:?}"),
        };
        options.iter().map(|option| format!("{}={}{}", option.name, option.value, place(option))).collect()
    }

    #[test]
    fn local_node_options_are_read_without_secrets() {
        let found = read_drbd_options(FILE.as_bytes(), &DrbdName::new("store"), "a").unwrap();
        assert_eq!(
            describe(&found),
            [
                "protocol=C",
                "max-buffers=4000",
                "disk=/dev/vdb Some(0) None",
                "protocol=A None Some(\"b\")",
                "allow-two-primaries=yes"
            ]
        );
        assert!(read_drbd_options(b"resource {", &DrbdName::new("store"), "a").is_err());
    }

    #[test]
    fn rate_changed_at_runtime_differs_from_file() {
        let file = include_bytes!(
            "../../../../parsers/fixtures/drbd-9.2.18/s40-reconnected-after-outdate/node-1/drbdadm-dump.out"
        );
        let show = include_bytes!(
            "../../../../parsers/fixtures/drbd-9.2.18/s40-reconnected-after-outdate/node-1/drbdsetup-show.out"
        );
        let read = |output: &[u8]| read_drbd_options(output, &DrbdName::new("store"), "node-1").unwrap();
        let in_force = read(show);
        let settings = DrbdSetting::all(&read(file), &in_force, &in_force);
        let shown: Vec<_> = settings
            .iter()
            .map(|setting| (setting.in_force.name.as_str(), setting.value(), setting.file.is_some(), setting.differs()))
            .collect();
        assert_eq!(
            shown,
            [
                ("disk", "/dev/vdb".to_owned(), true, false),
                ("verify-alg", "crc32c".to_owned(), true, false),
                ("resync-rate", "300M".to_owned(), false, true),
                ("c-plan-ahead", "0".to_owned(), false, true),
            ]
        );
    }
}
