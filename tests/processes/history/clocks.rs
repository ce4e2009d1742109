//! Clocks that jump: after a boot, by a time service, and at the end of daylight saving time.

use serde_json::Value;

use super::Home;
use super::handmade::{HandmadeRecords, downtimes};
use super::intake::run;

fn membership(second: u32, node: &str, id: u32) -> String {
    format!("{second} {node} corosync[1]: [TOTEM ] A new membership (1.{id}) was formed. Members joined: 2\n")
}

fn assert_gap(history: &Value, text: &str) {
    assert!(history["gaps"].to_string().contains(text), "{text}\n{history:#}");
}

/// The service fails at 500, and starts 10 s later on the node whose clock has jumped.
fn after_jump(name: &str, [steady, jumping]: [&str; 2], boot: &str, ahead: i32) -> Value {
    let lines = [
        membership(10, steady, 1),
        membership(10, jumping, 1),
        format!("20 {steady} start db ok\n300 {jumping} probe db not running\n"),
        format!("{} {jumping} {boot}\n", 400 + ahead),
        membership(420, steady, 2),
        membership(420_u32.saturating_add_signed(ahead), jumping, 2),
        format!("500 {steady} stop db ok\n{} {jumping} start db ok", 510 + ahead),
    ];
    HandmadeRecords::new(name, &["a", "b"], &lines.concat()).history(1000)
}

#[test]
fn a_wrong_clock_after_a_boot_is_corrected_on_either_node() {
    for nodes in [["a", "b"], ["b", "a"]] {
        for (ahead, text) in [(-17, "17.0 s behind"), (-250, "250.0 s behind"), (90, "90.0 s ahead")] {
            let history = after_jump("clocks-boot", nodes, "kernel[0]: Linux version 6.1", ahead);
            assert_eq!(downtimes(&history), ["db down 10"], "{history:#}");
            assert_gap(&history, &format!("the clock of {} was {text}", nodes[1]));
        }
    }
}

#[test]
fn the_start_of_pacemaker_stands_in_for_a_boot() {
    let history = after_jump("clocks-start", ["b", "a"], "pacemakerd[1]: Starting Pacemaker 2.1.5", 90);
    assert_gap(&history, "the clock of a was 90.0 s ahead");
}

#[test]
fn a_jump_at_an_unknown_moment_is_named() {
    let history = after_jump("clocks-unlogged", ["a", "b"], "cron[1]: tick", 90);
    assert_eq!(downtimes(&history), ["db down 10"], "{history:#}");
    assert_gap(&history, "may have jumped by 90.0 s");
}

#[test]
fn a_logged_step_changes_no_downtime() {
    for (step, start) in [
        ("602 a chronyd[1]: System clock was stepped by 100.000000 seconds", 604),
        ("402 a ntpd[1]: time reset -100.000000 s", 404),
        ("502 a ntpd[1]: 0.0.0.0 c61c 0c clock_step -100.000000 s", 404),
    ] {
        let lines = format!("200 a start db ok\n500 a stop db ok\n{step}\n{start} a start db ok");
        let history = HandmadeRecords::new("clocks-step", &["a"], &lines).history(1000);
        assert_eq!(downtimes(&history), ["db down 4"], "{step}\n{history:#}");
    }
}

#[test]
fn a_step_back_without_evidence_leaves_no_certain_cause() {
    let lines = "200 a start db ok\n500 a monitor db not running\n401 a stop db ok\n410 a start db ok";
    let history = HandmadeRecords::new("clocks-back", &["a"], lines).history(1000);
    assert_gap(&history, "may have jumped by 99.0 s");
    assert!(!history["incidents"].to_string().contains("\"certain\""), "{history:#}");
}

#[test]
fn the_repeated_hour_of_another_zone_changes_no_downtime() {
    let log = [("01:10:00", "start"), ("01:59:58", "stop"), ("01:00:02", "start")]
        .map(|(time, task)| format!("2021-11-07 {time}.1 a crmd[1]: Result of {task} operation for db on a: ok\n"));
    let history = run(&Home::new("clocks-summer"), "history|--json|--from|-", log.concat()).json();
    assert_eq!(downtimes(&history), ["db down 4"], "{history:#}");
}

#[test]
fn a_start_that_is_logged_a_second_before_the_stop_follows_it() {
    let lines = "10 a probe db not running\n20 b start db ok\n500 a start db ok\n501 b stop db ok";
    let history = HandmadeRecords::new("clocks-handover", &["a", "b"], lines).history(1000);
    assert_eq!(downtimes(&history), ["db down 0"], "{history:#}");
}
