//! Names that the tools of DRBD read as something else. The lists are those of drbd-utils 9.22.

use crate::model::DrbdName;

/// Words that end a resource file with a parse error, which disables `drbdadm` for every resource of the node.
const KEYWORDS: &str = "\
    address ask cmd-timeout-long cmd-timeout-medium cmd-timeout-short common device dialog-refresh \
    disable-ip-verification disk flexible-meta-disk floating global handlers include inside ipv4 ipv6 meta-disk \
    minor minor-count net no on options outside proxy resource sci sdp skip ssocks stacked-on-top-of startup syncer \
    udev-always-use-vnr usage-count volume yes";

/// More keywords, with the module 8.4 only.
const KEYWORDS_OF_8: &str = "\
    after after-resync-target after-sb-0pri after-sb-1pri after-sb-2pri al-extents al-updates allow-two-primaries \
    alternate-link-address always-asbp become-primary-on before-resync-source before-resync-target bwlimit \
    c-delay-target c-fill-target c-max-rate c-min-rate c-plan-ahead compression congestion-extents congestion-fill \
    connect-int cpu-mask cram-hmac-alg csums-after-crash-only csums-alg data-integrity-alg degr-wfc-timeout \
    disable-write-same discard-my-data discard-zeroes-if-aligned disk-barrier disk-drain disk-flushes disk-timeout \
    fence-peer fencing ignore-on initial-split-brain ko-count local-io-error max-bio-bvecs max-buffers \
    max-epoch-size md-flushes memlimit no-disk-barrier no-disk-drain no-disk-flushes no-md-flushes no-tcp-cork \
    on-congestion on-io-error on-no-data-accessible out-of-sync outdate-peer outdated-wfc-timeout ping-int \
    ping-timeout plugin pri-lost pri-lost-after-sb pri-on-incon-degr protocol rate rcvbuf-size read-balancing \
    read-loops resync-after resync-rate rr-conflict rs-discard-granularity shared-secret size sndbuf-size \
    socket-check-timeout split-brain stacked-timeouts tcp-cork timeout unfence-peer unplug-watermark use-bmbv \
    use-rle verify-alg wait-after-sb wfc-timeout";

/// More keywords, with the module 9 only.
const KEYWORDS_OF_9: &str = "\
    connection connection-mesh host hosts node-id path port require-drbd-module-version-eq \
    require-drbd-module-version-ge require-drbd-module-version-gt require-drbd-module-version-le \
    require-drbd-module-version-lt require-drbd-module-version-ne template-file via";

fn contains(keywords: &str, name: &str) -> bool {
    keywords.split(' ').any(|keyword| keyword == name)
}

/// Why no node can have this name; `None`: it can.
pub(super) fn node_name_conflict(name: &str) -> Option<&'static str> {
    contains(KEYWORDS, name).then_some("a keyword of DRBD's configuration")
}

/// Why no volume can have this name; `None`: it can.
pub(super) fn volume_name_conflict(name: &str) -> Option<&'static str> {
    DrbdName::other_meaning(name).or_else(|| node_name_conflict(name))
}

/// Whether a name is a keyword with this version of the module. A cluster with the other version may have it.
pub(crate) fn is_keyword_of(module: &str, name: &str) -> bool {
    contains(KEYWORDS, name)
        || match module.split('.').next() {
            Some("8") => contains(KEYWORDS_OF_8, name),
            Some("9") => contains(KEYWORDS_OF_9, name),
            _ => false,
        }
}
