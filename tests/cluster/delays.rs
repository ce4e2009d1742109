//! `status`, `check` and `why` report a finding that must last some seconds first.

use hatui_test_harness::lab::{Lab, NODES, RECORDS_PAIR};

use super::own_lab::{configure, hatui, shell};
use super::placement::Placement;

/// DRBD's fence constraint stays, although both copies are UpToDate.
pub(super) fn one_answer_has_them() {
    let lab = Lab::up(RECORDS_PAIR, env!("CARGO_BIN_EXE_hatui"));
    hatui_test_harness::wait_until("the service", || !Placement::settled(&lab).active_node("web-ip").is_empty());
    let primary = Placement::now(&lab).active_node("store").to_owned();
    let id = "drbd-fence-by-handler-store-store-clone";
    configure(
        &lab,
        &format!(
            "<configuration><constraints><rsc_location id='{id}' rsc='store-clone'>
             <rule id='drbd-fence-by-handler-store-rule-store-clone' role='Master' score='-INFINITY'>
             <expression id='drbd-fence-by-handler-store-expr-store-clone' attribute='#uname' operation='ne' value='{primary}'/>
             </rule></rsc_location></constraints></configuration>"
        ),
    );

    let nodes = ["-n", NODES[0], "-n", NODES[1]];
    let check = lab.run_hatui(&[&["check", "-t", "60"], &nodes[..]].concat()).1;
    assert!(check.contains(&format!("[left-over:{id}]")), "{check}");
    let why = lab.run_hatui(&[&["why", "store-clone"], &nodes[..]].concat()).1;
    assert!(why.contains("cibadmin --delete") && !why.contains("wait until"), "{why}");

    let status = hatui(&lab, &["status"]).1;
    let fix = status["failover"].as_array().unwrap().iter().find_map(|answer| answer["fix"].as_str());
    assert!(status["findings"].to_string().contains("DRBD fence constraint left over"), "{status:#}");
    shell(&lab, fix.unwrap().split_once("all nodes: ").unwrap().1);
    assert!(!shell(&lab, "cibadmin -Q -o constraints").contains(id));
}
