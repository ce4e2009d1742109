//! The real binary on a real cluster: three nodes of Corosync, Pacemaker and sshd in namespaces (`tests/lab`).
//!
//! One cluster is watched. On another one, keys start actions: the preview and the verdict must be correct, and nothing may be
//! left over. Both mostly wait, so they run side by side. A scene that fails does not hide the others.
#![expect(clippy::unwrap_used, clippy::disallowed_methods, clippy::print_stderr, reason = "a test with real processes")]

mod action_faults;
mod agreement;
mod cluster_identity;
mod complete;
mod databases;
mod delays;
mod drill;
mod edits;
mod failover;
mod failures;
mod faults;
mod fencer_call;
mod first_steps;
mod fixes;
mod hidden_causes;
mod leftovers;
mod logins;
mod measure;
mod missing_nodes;
mod monitoring;
mod moves;
mod nodes;
mod on_node;
mod ordinary_states;
mod outages;
mod own_lab;
mod placement;
mod platform_timeouts;
mod platforms;
mod program;
mod prompts;
mod quit;
mod remote_node;
mod repairs;
mod stack;
mod standby;
mod sudo;
mod versions;
mod what_if;
mod why;

use std::process::ExitCode;
use std::time::Duration;

use hatui_test_harness::lab;
use hatui_test_harness::lab::{Lab, NODES};
use hatui_test_harness::may_skip;
use hatui_test_harness::scenes;
use hatui_test_harness::scenes::After::{AsBefore, Changed};
use hatui_test_harness::scenes::Scene;
use hatui_test_harness::screen;
use libtest_mimic::{Arguments, Completion, Trial};

const WATCHING: &[Scene] = &[
    ("all nodes and resources appear as in crm_mon", AsBefore, all_nodes_and_resources_appear),
    ("hatui status prints the verdict", AsBefore, status_prints_verdict),
    ("status, the next failover and config", AsBefore, versions::answers),
    ("hatui why has the scores of the scheduler", AsBefore, why::scores_match_scheduler),
    ("hatui logs has the latest lines, without secrets", AsBefore, why::logs),
    ("standby and online", AsBefore, faults::standby),
    ("a failed resource", Changed, faults::resource_dies),
    ("a disconnected link", AsBefore, faults::link_cut),
    ("a frozen sshd: data late, then missing; other nodes not affected", AsBefore, faults::frozen_sshd),
    ("a node without power is fenced and recovered", Changed, faults::power_off),
    ("a split cluster, seen from both sides", Changed, faults::split),
    ("exit codes of hatui status, and a start while a node is off", Changed, missing_nodes::exit_codes_and_late_start),
    ("a user with sudo sees everything", AsBefore, logins::sudoer),
    ("a plain user gets a fix, and no false states", AsBefore, logins::plain),
    ("an unknown host key is never accepted", AsBefore, logins::unknown_host_key),
    ("hatui on a node finds its cluster", AsBefore, cluster_identity::discovery_on_node),
    ("stack: one of three nodes survives", Changed, stack::survive),
    ("no processes left after q, SIGTERM and SIGKILL", AsBefore, quit::no_processes_after_exit),
];

const ACTING: &[Scene] = &[
    ("failover of a group", AsBefore, moves::group),
    ("fencing needs the name of the node", Changed, nodes::fence),
    ("standby and online", AsBefore, nodes::standby),
    ("the configuration changes before the confirmation", AsBefore, action_faults::changed_before_confirmation),
    ("connection lost during a command", Changed, action_faults::connection_lost),
    ("hatui is killed during a move", AsBefore, action_faults::killed),
    ("a node is lost, with the result of the what-if matrix", Changed, what_if::node_lost),
    ("exit codes, and plan changes nothing", AsBefore, program::exit_codes),
    ("a change is undone by a later session", AsBefore, edits::change_and_undo),
    ("adopt, and a drift", AsBefore, program::adopt),
];

/// On a lab of its own, so that all labs end at about the same time.
const STOPPING: &[Scene] = &[("stack: stop and start, of one node and of all", AsBefore, stack::stop_and_start)];

/// A short pass on the Pacemaker of this host.
const ON_HOST: &[Scene] = &[
    ("monitoring: the series of ha_cluster_exporter", AsBefore, monitoring::exporter_has_the_same_series),
    ("status, the next failover and config", AsBefore, versions::answers),
    ("a change is undone by a later session", AsBefore, edits::change_and_undo),
    ("fencing needs the name of the node", Changed, nodes::fence),
];

/// Part of `.ci/run --long lab`.
const MORE_WATCHING: &[Scene] = &[
    ("a clean stop of a node", Changed, faults::clean_stop),
    ("monitoring: all clusters, worst first", Changed, monitoring::all_clusters_are_listed_worst_first),
    ("monitoring: a power cut in Prometheus and Icinga", Changed, monitoring::power_cut_fires_an_alert),
    ("a frozen node: data late, missing, fenced, back", Changed, missing_nodes::frozen_node),
    ("a member of haclient, and few failing queries to Corosync", AsBefore, logins::operator),
    ("nodes of two clusters", Changed, cluster_identity::two_clusters),
    ("no processes left without a network", Changed, quit::no_processes_without_network),
];

/// Part of `.ci/run --long lab`. Each `cargo test` plays these on the simulator, and checks the rules for actions with the real sudo.
const MORE_ACTING: &[Scene] = &[
    ("cleanup after a failure", Changed, failures::cleanup),
    ("read-only mode has no actions", AsBefore, program::read_only),
    ("promotion on another node", AsBefore, moves::promoted_role),
    ("maintenance of a node, a resource, the cluster", AsBefore, nodes::maintenance),
    ("a move blocked by a failed stop", AsBefore, failures::stop_fails),
    ("the target of a move fails", Changed, action_faults::target_dies),
    ("connection lost during a command without effect", Changed, action_faults::connection_lost_without_effect),
    ("rolling maintenance of one node", AsBefore, what_if::rolling),
    ("actions of a haclient member and of a user with sudo", AsBefore, program::without_root),
];

/// Measurements for BENCHMARKS.md; run by hand on an idle machine.
const MEASURING: &[Scene] =
    &[("time to preview", AsBefore, measure::previews), ("accuracy of the stopwatch", AsBefore, measure::stopwatch)];

/// Labs mostly wait. So also on two cores, the short tests run one after the other beside the two long ones.
const FEWEST_LABS: usize = 3;

/// Unlike the built-in test runner, this one can report a test as ignored when it finds that the lab cannot run.
fn main() -> ExitCode {
    let tests = vec![
        test("watching_a_real_cluster", WATCHING, |_| (), Lab::heal),
        test("acting_on_a_real_cluster", ACTING, leftovers::assert_no_leftovers, leftovers::heal),
        test("measuring_a_real_cluster", MEASURING, leftovers::assert_no_leftovers, leftovers::heal)
            .with_ignored_flag(true),
        on_labs("some_outages_end_well", outages::some_end_well),
        on_labs("all_outages_end_well", outages::all_end_well).with_ignored_flag(true),
        on_labs("some_databases_keep_their_rows", databases::some_keep_their_rows),
        on_labs("more_databases_keep_their_rows", databases::more_keep_their_rows).with_ignored_flag(true),
        on_labs("logins_with_a_password_work", prompts::all_work),
        on_labs("one_name_and_two_passwords_are_enough", first_steps::one_name_and_two_passwords_are_enough),
        on_labs("jump_host_never_blocks_the_user", first_steps::jump_host_never_blocks_the_user),
        on_labs("sudo_with_a_password_works", sudo::all_work),
        on_labs("move_on_the_serving_node_is_completed", on_node::move_is_completed),
        on_labs("remote_node_is_left_alone", remote_node::is_left_alone),
        test("more_watching", MORE_WATCHING, |_| (), Lab::heal).with_ignored_flag(true),
        test("more_acting", MORE_ACTING, leftovers::assert_no_leftovers, leftovers::heal).with_ignored_flag(true),
        test("stopping_a_real_cluster", STOPPING, leftovers::assert_no_leftovers, leftovers::heal),
        on_labs("short_pass_on_this_host", || play(lab::WITH_HOST_PROGRAMS, ON_HOST, |_| (), Lab::heal)),
        on_labs("one_answer_has_delayed_findings", delays::one_answer_has_them),
        test("version_answers", versions::ANSWERING, leftovers::assert_no_leftovers, leftovers::heal)
            .with_ignored_flag(true),
        test("version_acts", versions::ACTING, leftovers::assert_no_leftovers, leftovers::heal).with_ignored_flag(true),
        on_labs("mixed_pair_answers_and_acts", versions::mixed_pair).with_ignored_flag(true),
        on_labs("some_failovers_are_as_answered", failover::some_answers_come_true),
        on_labs("all_failovers_are_as_answered", failover::all_answers_come_true).with_ignored_flag(true),
        on_labs("fence_agents_receive_what_hatui_computes", fencer_call::agents_receive_what_hatui_computes),
        on_labs("ordinary_states_are_shown", ordinary_states::all_are_shown),
        on_labs("standby_answers_come_true", standby::answers_come_true).with_ignored_flag(true),
        on_labs("standby_is_validated", standby::validation_finds_what_no_parameter_names).with_ignored_flag(true),
        on_labs("hidden_causes_are_named", hidden_causes::all_are_named).with_ignored_flag(true),
        on_labs("drill_measures_some_faults", drill::some_faults_are_measured),
        on_labs("drill_measures_all_faults", drill::all_faults_are_measured).with_ignored_flag(true),
        on_labs("drill_guards_refuse", drill::guards_refuse),
        on_labs("drill_leaves_nothing_after_a_kill", drill::nothing_stays_after_a_kill).with_ignored_flag(true),
        on_labs("completion_keeps_the_mount_of_the_classic_tutorial", complete::classic_tutorial),
        on_labs("completion_of_guides_passes_a_drill", complete::guides_pass_a_drill).with_ignored_flag(true),
        on_labs("completion_on_vmware_by_the_wizard", platforms::vmware_by_the_wizard),
        on_labs("platform_passes_a_drill_with_each_agent", platforms::each_agent_passes_a_drill)
            .with_ignored_flag(true),
        on_labs("platform_never_switches_a_wrong_machine", platforms::wrong_machine_is_never_switched)
            .with_ignored_flag(true),
        on_labs("platform_timeouts_fit_slow_and_dead_machines", platform_timeouts::fit_slow_and_dead_machines)
            .with_ignored_flag(true),
        on_labs("platform_timeouts_let_a_lost_node_fail_over", platform_timeouts::let_a_lost_node_fail_over)
            .with_ignored_flag(true),
        on_labs("completion_refuses_harm", complete::harm_is_refused).with_ignored_flag(true),
        on_labs("repair_is_checked_locked_and_recorded", repairs::token_is_an_action).with_ignored_flag(true),
        on_labs("some_fixes_work_as_printed", fixes::some_work),
        on_labs("all_fixes_work_as_printed", fixes::all_work).with_ignored_flag(true),
    ];
    let mut arguments = Arguments::from_args();
    let cores = std::thread::available_parallelism().map_or(1, usize::from);
    arguments.test_threads.get_or_insert(cores.max(FEWEST_LABS));
    libtest_mimic::run(&arguments, tests).exit_code()
}

fn test(name: &str, scenes: &'static [Scene], check: fn(&Lab), heal: fn(&Lab)) -> Trial {
    on_labs(name, move || play(lab::NAMESPACES, scenes, check, heal))
}

fn play(kind: lab::Kind, scenes: &[Scene], check: fn(&Lab), heal: fn(&Lab)) {
    scenes::play(env!("CARGO_BIN_EXE_hatui"), kind, scenes, check, heal);
}

fn on_labs(name: &str, run: impl FnOnce() + Send + 'static) -> Trial {
    Trial::ignorable_test(name, move || {
        if let Some(obstacle) = lab::missing_requirement(lab::NAMESPACES).filter(|_| may_skip()) {
            return Ok(Completion::ignored_with(obstacle));
        }
        run();
        Ok(Completion::Completed)
    })
}

fn all_nodes_and_resources_appear(lab: &Lab) {
    let terminal = lab.start_monitor();
    agreement::wait_for_agreement(lab, &terminal, NODES[0], "store Promoted");
    terminal.wait("how many resources each node runs", Duration::from_secs(20), |screen| {
        screen.contains("HEALTHY") && NODES.iter().all(|node| screen::row_contains(screen, node, " res "))
    });
    // The comparison relies on crm_mon; these resources are known to exist in the lab.
    for id in ["fence-1", "fence-2", "fence-3", "web-fs", "web-ip", "web-app", "store", "ping", "batch", "slow"] {
        assert!(terminal.screen().contains(id), "no {id}:\n{}", terminal.screen());
    }
    assert!(!String::from_utf8_lossy(&terminal.bytes()).contains("lab-fence-password"));
}

fn status_prints_verdict(lab: &Lab) {
    let nodes = ["-n", NODES[0], "-n", NODES[1], "-n", NODES[2]];
    let (code, text) = lab.run_hatui(&[&["status", "--wait", "60"], &nodes[..]].concat());
    assert!(code == 0 && text.contains("HEALTHY"), "exit {code}\n{text}");
    let (code, json) = lab.run_hatui(&[&["status", "--json", "--wait", "60"], &nodes[..]].concat());
    let parsed: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!((code, parsed["verdict"].as_str()), (0, Some("healthy")), "{json}");
    assert_eq!(parsed["nodes"].as_array().unwrap().len(), 3);
    let (code, text) = lab.run_hatui(&["status", "-n", "no-such-host.invalid"]);
    assert!(code == 3, "exit {code}\n{text}");
}
