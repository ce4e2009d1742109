//! `/proc/drbd` of DRBD 8.4; the configuration of DRBD 8.4 and 9.
#![expect(clippy::unwrap_used, reason = "a test that cannot go on fails")]

use crate::support_lines::{compact, fixture, fixtures, golden};
use hatui_parsers::drbd_config::{self, Block};
use hatui_parsers::proc_drbd::{self, Progress};

#[test]
fn proc_drbd_recordings_match_goldens() {
    for (name, input) in fixtures(|name| name.ends_with("proc-drbd.out")) {
        let facts = proc_drbd::parse(&input).unwrap();
        let input = String::from_utf8(input).unwrap();
        assert_eq!(facts.len(), input.matches("cs:").count(), "{name}");
        if ["s12", "s14", "s22", "s30"].iter().any(|state| name.contains(state)) {
            golden(&format!("{name}.facts"), &(input + &compact(&format!("{facts:#?}"))));
        }
    }
}

#[test]
fn verify_reports_progress_and_speed() {
    let input = fixture("drbd-8.4.11/s22-verify-running/node-1/proc-drbd.out");
    let progress = Progress { done: 1100, finish_seconds: Some(25), speed: Some(18_248) };
    assert_eq!(proc_drbd::parse(&input).unwrap()[0].progress, Some(progress));
}

#[test]
fn large_stalled_resync_in_mebibytes_is_parsed() {
    let input = b"version: 8.4.11 (api:1/proto:86-101)\n 7: cs:SyncTarget ro:Secondary/Primary ds:Inconsistent/UpToDate C r-----\n    ns:0 nr:1 dw:2 dr:3 al:0 bm:0 lo:4 pe:5 ua:6 ap:7 ep:1 wo:d oos:8\n\t[>....................] sync'ed:  0.1% (102396/102400)M\n\tfinish: 123:04:05 speed: 1,234,567 (2,000 -- 3,000) want: 4,000 K/sec (stalled)\n\t  0% sector pos: 8/209715200\n";
    let device = &proc_drbd::parse(input).unwrap()[0];
    let progress = Progress { done: 10, finish_seconds: Some(443_045), speed: Some(1_234_567) };
    assert_eq!((device.minor, device.out_of_sync, device.progress), (7, Some(8), Some(progress)));
}

#[test]
fn unconfigured_minor_is_listed_as_device() {
    let devices = proc_drbd::parse(b"version: 8.4.11\n 3: cs:Unconfigured\n").unwrap();
    assert_eq!((devices[0].minor, devices[0].progress), (3, None));
}

#[test]
fn drbd_9_lists_no_devices() {
    assert!(proc_drbd::parse(&fixture("drbd-9.2.18/s12-initial-sync-5s/node-1/proc-drbd.out")).unwrap().is_empty());
    assert!(proc_drbd::parse(b"cat: /proc/drbd: No such file or directory\n").is_err());
}

/// All options below a block, as `block > block > option value`.
fn options(block: &Block, prefix: &str, found: &mut Vec<String>) {
    found.extend(block.options.iter().map(|tokens| format!("{prefix}{}", tokens.join(" "))));
    for inner in &block.blocks {
        options(inner, &format!("{prefix}{} > ", inner.head.join(" ")), found);
    }
}

fn configured(path: &str) -> Vec<String> {
    let mut found = Vec::new();
    options(&drbd_config::parse(&fixture(path)).unwrap(), "", &mut found);
    found
}

#[test]
fn config_options_keep_their_block_path() {
    let file = configured("drbd-9.2.18/s40-reconnected-after-outdate/node-1/drbdadm-dump.out");
    let in_force = configured("drbd-9.2.18/s40-reconnected-after-outdate/node-1/drbdsetup-show.out");
    assert!(file.contains(&"resource store > on node-2 > address ipv4 10.78.0.12:7788".to_owned()), "{file:?}");
    assert!(file.contains(&"resource store > net > verify-alg crc32c".to_owned()), "{file:?}");
    for option in ["net > verify-alg crc32c", "net > _name node-2", "volume 0 > disk > resync-rate 307200k"] {
        assert!(in_force.contains(&format!("resource store > connection > {option}")), "{in_force:?}");
    }
    let old = configured("drbd-8.4.11/s40-split-brain/node-1/drbdsetup-show.out");
    assert!(old.contains(&"resource store > _this_host > volume 0 > disk /dev/vdb".to_owned()), "{old:?}");
}

#[test]
fn shared_secret_is_dropped_from_config() {
    let text = br#"resource r { net { shared-secret "a \" b;c{ # d"; cram-hmac-alg sha1; } }"#;
    let mut found = Vec::new();
    options(&drbd_config::parse(text).unwrap(), "", &mut found);
    assert_eq!(found, ["resource r > net > cram-hmac-alg sha1"]);
}

#[test]
fn truncated_config_is_error() {
    for text in ["resource r {", "resource r", "}", "a \"b", &"a {".repeat(100_000)] {
        assert!(drbd_config::parse(text.as_bytes()).is_err(), "{text}");
    }
    assert_eq!(drbd_config::parse(b"# No currently configured DRBD found.\n").unwrap(), Block::default());
}
