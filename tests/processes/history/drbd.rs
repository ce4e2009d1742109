//! The faults of DRBD 8.4 and 9, the return of the redundancy, and frozen writes.

use serde_json::Value;

use super::handmade::{HandmadeRecords, START, downtimes};

/// Each case is its result after `=`, and its lines. A result has the kind of each incident with the second at which the redundancy
/// was back, and the frozen writes.
const CASES: &str = "
    = split-brain unknown
    10 a drbd r0/0 drbd0 b: Split-Brain detected during attach but unresolved, dropping connection!
    10 a drbd r0 b: conn( Connected -> Disconnecting ) peer( Primary -> Unknown )
    = split-brain 20
    10 a drbd r0/0 drbd0 b: Split-Brain detected, 0 primaries, automatically solved. Sync from peer node
    20 a drbd r0/0 drbd0 b: Resync done (total 1 sec; paused 0 sec; 4 K/sec)
    = split-brain 910
    10 a block drbd0: Split-Brain detected but unresolved, dropping connection!
    900 b block drbd0: Split-Brain detected, manually solved. Sync from peer node
    910 b block drbd0: Resync done (total 1 sec; paused 0 sec; 4 K/sec)
    = replication-lost unknown
    10 a drbd r0: peer( Secondary -> Unknown ) conn( SyncSource -> NetworkFailure )
    = disk-failed unknown
    10 a drbd r0/0 drbd0: Local IO failed in __req_mod. Detaching...
    20 a drbd r1/0 drbd1 b: Resync done (total 1 sec; paused 0 sec; 4 K/sec)
    30 a drbd r0/1 drbd2 b: Resync done (total 1 sec; paused 0 sec; 4 K/sec)
    = disk-failed 600
    10 b drbd r0/0 drbd0 a: pdsk( UpToDate -> Failed )
    600 b drbd r0/0 drbd0 a: pdsk( Inconsistent -> UpToDate ) repl( SyncSource -> Established )
    = replication-lost 20
    10 a drbd r0 b: conn( Connected -> NetworkFailure ) peer( Secondary -> Unknown )
    20 a drbd r0/0 drbd0 b: pdsk( DUnknown -> UpToDate ) repl( Off -> Established )
    = replication-lost unknown
    10 a drbd r0 b: conn( Connected -> Timeout ) peer( Secondary -> Unknown )
    20 a drbd r0/0 drbd0 c: pdsk( Inconsistent -> UpToDate ) repl( SyncSource -> Established )
    = replication-lost 90, DRBD r0 frozen 5
    10 a drbd r0: peer( Secondary -> Unknown ) conn( Connected -> BrokenPipe ) pdsk( UpToDate -> DUnknown ) susp( 0 -> 1 )
    15 a drbd r0: susp( 1 -> 0 )
    50 a drbd r0: conn( WFConnection -> WFReportParams )
    50 a block drbd0: conn( WFReportParams -> Connected ) pdsk( DUnknown -> UpToDate )
    50 a block drbd1: conn( WFReportParams -> WFBitMapS ) pdsk( DUnknown -> Consistent )
    90 a block drbd1: conn( SyncSource -> Connected ) pdsk( Inconsistent -> UpToDate )
    = replication-lost unknown
    10 b drbd r0: susp-io( no -> quorum)
    10 b drbd r0 a: conn( Connected -> NetworkFailure ) peer( Primary -> Unknown )
    = writes-frozen kept, DRBD r0 frozen 30
    10 a drbd r0: susp-io( no -> user)
    40 a drbd r0: susp-io( user -> no)
    = drbd-fault unknown
    10 a block drbd0: Online verify found 3 4k block out of sync!
    10 a block drbd0: conn( VerifyS -> Connected )
    = replication-lost unknown
    10 a drbd r0 b: conn( Connected -> NetworkFailure )
    90 a drbd r0/0 drbd0 b: Resync done (total 1 sec; paused 0 sec; 4 K/sec)
    90 a drbd r0/0 drbd0 b:             12 failed blocks
    = drbd-fault 500
    90 a block drbd0:             1 failed blocks
    500 a block drbd0: Resync done (total 1 sec; paused 0 sec; 4 K/sec)
    = nothing
    10 a drbd r0 b: Failed: conn( Connected -> NetworkFailure )
    20 a drbd r0: peer( Primary -> Unknown ) conn( Connected -> Disconnecting ) pdsk( UpToDate -> DUnknown )
    20 a block drbd0: disk( UpToDate -> Failed )";

fn outcome(incident: &Value) -> String {
    let redundancy = &incident["redundancy"];
    let back =
        redundancy["at"].as_str().map(|at| (at.parse::<jiff::Timestamp>().unwrap().as_second() - START).to_string());
    format!(
        "{} {}",
        incident["cause"]["kind"].as_str().unwrap(),
        back.as_deref().or(redundancy["state"].as_str()).unwrap()
    )
}

#[test]
fn each_volume_and_peer_is_followed_from_its_fault_to_its_return() {
    for (expected, lines) in CASES.split("= ").skip(1).filter_map(|case| case.split_once('\n')) {
        let history = HandmadeRecords::new("history-drbd", &["a", "b"], lines).history(1000);
        let found: Vec<_> =
            history["incidents"].as_array().unwrap().iter().map(outcome).chain(downtimes(&history)).collect();
        assert_eq!(found.join(", "), expected.replace("nothing", ""), "{lines}");
    }
}

#[test]
fn a_warning_without_an_event_is_shown_and_routine_is_not() {
    let lines = "10 a drbd r0 b: Authentication of peer failed\n20 a drbd r0 b: Restarting receiver thread";
    let warnings = HandmadeRecords::new("history-drbd-warning", &["a"], lines).history(1000)["warnings"].to_string();
    assert!(warnings.contains("Authentication") && !warnings.contains("Restarting"), "{warnings}");
}

#[test]
fn lost_connection_is_shown_with_its_reason() {
    let lines = "10 a drbd r0 b: PingAck did not arrive in time.\n10 a drbd r0 b: conn( Connected -> NetworkFailure )";
    let history = HandmadeRecords::new("history-drbd-reason", &["a"], lines).history(1000);
    assert!(history["incidents"][0]["warnings"].to_string().contains("PingAck"), "{history:#}");
}
