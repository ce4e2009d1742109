//! Small CIBs through `--from`, which the real tools of Pacemaker read.

use hatui_test_harness::require_command;

use super::scripts::{CommandOutput, Home, hatui};

/// The exit code of an operation that has no result yet.
const PENDING: u32 = 193;
pub(super) const DB: &str = r#"<primitive id="db" class="ocf" provider="pacemaker" type="Dummy"/>"#;

pub(super) fn has_tools() -> bool {
    require_command(&["crm_mon", "--version"])
}

/// A cluster of the nodes a and b, with the content of each `node_state`.
pub(super) fn cib(resources: &str, [on_a, on_b]: [&str; 2]) -> String {
    let online = r#"in_ccm="true" crmd="online" join="member" expected="member""#;
    format!(
        r#"<cib crm_feature_set="3.2.0" validate-with="pacemaker-3.2" admin_epoch="0" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1">
<configuration><crm_config><cluster_property_set id="options">
<nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
<resources>{resources}</resources><constraints/></configuration>
<status><node_state id="1" uname="a" {online}>{on_a}</node_state>
<node_state id="2" uname="b" {online}>{on_b}</node_state></status></cib>"#
    )
}

/// The history of a resource on a node: tasks with their exit codes, oldest first.
pub(super) fn operations(resource: &str, agent: &str, results: &[(&str, u32)]) -> String {
    let entries = results.iter().zip(1..).map(|((task, code), number)| {
        let status = if *code == PENDING { -1 } else { 0 };
        let call = if *code == PENDING { -1 } else { number };
        let key = format!("1:{number}:{}:00000000-0000-0000-0000-000000000000", if *task == "monitor" { 7 } else { 0 });
        format!(
            r#"<lrm_rsc_op id="{resource}_{task}_0" operation_key="{resource}_{task}_0" operation="{task}" call-id="{call}"
rc-code="{code}" op-status="{status}" interval="0" transition-key="{key}" transition-magic="{status}:{code};{key}"
last-rc-change="170000000{number}" migrate_source="a" migrate_target="b" exit-reason=""/>"#
        )
    });
    let entries = entries.collect::<Vec<_>>().concat();
    let provider = if agent == "podman" { "heartbeat" } else { "pacemaker" };
    format!(
        r#"<lrm_resource id="{resource}" class="ocf" provider="{provider}" type="{agent}">{entries}</lrm_resource>"#
    )
}

pub(super) fn lrm(resources: &str) -> String {
    format!("<lrm><lrm_resources>{resources}</lrm_resources></lrm>")
}

pub(super) fn history_of_db(results: &[(&str, u32)]) -> String {
    lrm(&operations("db", "Dummy", results))
}

pub(super) fn run_on(home: &Home, cib: &str, command: &str) -> CommandOutput {
    let file = home.0.join("cib.xml");
    std::fs::write(&file, cib).unwrap();
    hatui(home, &format!("--from|{}|{command}", file.display()))
}

#[test]
fn constraint_of_a_missing_resource_is_named() {
    if !has_tools() {
        return;
    }
    let rule = r#"<constraints><rsc_order id="late" first="gone" then="web"/></constraints>"#;
    let cib = cib(r#"<primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>"#, ["", ""]);
    let output = run_on(&Home::new("dangling"), &cib.replace("<constraints/>", rule), "status");
    let text = output.out + &output.err;
    assert!(text.contains("late") && text.contains("gone"), "{text}");
}

#[test]
fn objection_of_crm_verify_is_quoted() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-verify");
    let role =
        r#"><meta_attributes id="m"><nvpair id="n" name="target-role" value="Stoped"/></meta_attributes></primitive>"#;
    let running = history_of_db(&[("start", 0)]);
    let status = run_on(&home, &cib(&DB.replace("/>", role), [&running, ""]), "status").out;
    assert!(status.contains("Ignoring 'target-role' for db"), "{status}");
    let status = run_on(&home, &cib(DB, [&running, ""]), "status").out;
    assert!(!status.contains("[config-"), "{status}");
}

#[test]
fn fail_counts_are_kept_with_an_older_and_a_newer_feature_set() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-fail-count");
    let spare = history_of_db(&[("stop", 0)])
        + r#"<transient_attributes id="2"><instance_attributes id="status-2">
<nvpair id="count" name="fail-count-db#start_0" value="INFINITY"/></instance_attributes></transient_attributes>"#;
    for feature_set in ["3.2.0", "3.99.0"] {
        let cib = cib(DB, [&history_of_db(&[("start", 0)]), &spare]).replace("3.2.0", feature_set);
        let status = run_on(&home, &cib, "status").out;
        assert!(status.contains("[fail-count-reached]"), "{status}");
        let answer = run_on(&home, &cib, "what-if|node-down|a").out;
        assert!(answer.contains("fail count") && !answer.contains("recovers"), "{answer}");
    }
}

#[test]
fn fail_count_that_crm_mon_omits_explains_a_failover() {
    if !has_tools() {
        return;
    }
    let spare = history_of_db(&[("monitor", 7)])
        + r#"<transient_attributes id="2"><instance_attributes id="status-2">
<nvpair id="count" name="fail-count-db#start_0" value="INFINITY"/></instance_attributes></transient_attributes>"#;
    let cib = cib(DB, [&history_of_db(&[("start", 0)]), &spare]);
    let answer = run_on(&Home::new("recorded-probed"), &cib, "what-if|node-down|a").out;
    assert!(answer.contains("db failed on b (fail count INFINITY)"), "{answer}");
}

#[test]
fn change_is_previewed_on_a_file_and_cannot_be_run() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-change");
    let cib = cib(DB, [&history_of_db(&[("start", 0)]), &history_of_db(&[("stop", 0)])]);
    let preview = run_on(&home, &cib, "plan|resource|delete|db").out;
    assert!(preview.contains("stops db") && preview.contains("After the deletion"), "{preview}");
    assert!(run_on(&home, &cib, "resource|delete|db|--yes").err.contains("--from cannot be used"));
}

#[test]
fn fence_constraint_of_drbd_is_known_whatever_its_rule_is_called() {
    if !has_tools() {
        return;
    }
    let fence = "<constraints><rsc_location id='drbd-fence-by-handler-r0-db' rsc='db'><rule id='r' score='-INFINITY'>
        <expression id='e' attribute='#uname' operation='ne' value='a'/></rule></rsc_location></constraints>";
    let cib = cib(DB, [&history_of_db(&[("start", 0)]), &history_of_db(&[("stop", 0)])]);
    let why = run_on(&Home::new("recorded-drbd-fence"), &cib.replace("<constraints/>", fence), "why|db").out;
    assert!(why.contains("wait until all DRBD copies are UpToDate"), "{why}");
}

#[test]
fn watchdog_timeout_needs_sbd() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-watchdog");
    let plain = cib("", ["", ""]);
    for setting in ["stonith-watchdog-timeout=10", "fencing-watchdog-timeout=10s|--force"] {
        let refused = run_on(&home, &plain, &format!("plan|property|set|{setting}"));
        assert!(refused.code == 2 && refused.out.contains("Pacemaker would exit on all nodes"), "{}", refused.out);
    }
    assert_eq!(run_on(&home, &plain, "plan|property|set|stonith-watchdog-timeout=0").code, 0);

    let with_sbd = plain.replace("<nvpair ", r#"<nvpair id="sbd" name="have-watchdog" value="true"/><nvpair "#);
    let unread = run_on(&home, &with_sbd, "plan|property|set|stonith-watchdog-timeout=10");
    assert!(unread.code == 2 && unread.out.contains("its SBD settings were not read"), "{}", unread.out);
}

/// A promotable bundle whose first replica runs on a. `task` is the last operation of the database in it.
fn bundle(replicas: u32, target_role: &str, task: &str) -> String {
    let bundle = format!(
        r#"<bundle id="box"><podman image="db" replicas="{replicas}" promoted-max="1"/><network control-port="3123"/>
<meta_attributes id="meta"><nvpair id="role" name="target-role" value="{target_role}"/></meta_attributes>{DB}</bundle>"#
    );
    let host = operations("box-podman-0", "podman", &[("start", 0)]) + &operations("box-0", "remote", &[("start", 0)]);
    let guest = history_of_db(&[(task, 0)]);
    let guest = format!(
        r#"<node_state id="box-0" uname="box-0" remote_node="true" in_ccm="true">{guest}</node_state></status>"#
    );
    cib(&bundle, [&lrm(&host), ""]).replace("</status>", &guest)
}

#[test]
fn a_bundle_that_is_promoted_nowhere_is_critical() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-bundle");
    for (cib, code, text) in [
        (bundle(1, "Started", "start"), 2, "box: no instance promoted"),
        (bundle(2, "Started", "start"), 2, "box: no instance promoted"),
        (bundle(2, "Started", "promote"), 1, "box: 1 of 2 replicas stopped"),
        (bundle(1, "Unpromoted", "start"), 1, "box not promoted (target-role=Unpromoted)"),
    ] {
        let status = run_on(&home, &cib, "status");
        assert!(status.code == code && status.out.contains(text), "{text}\n{}{}", status.out, status.err);
    }
}

fn status_of_migration(home: &Home, on_source: &[(&str, u32)], on_target: &[(&str, u32)]) -> CommandOutput {
    run_on(home, &cib(DB, [&history_of_db(on_source), &history_of_db(on_target)]), "status")
}

#[test]
fn no_stage_of_a_live_migration_is_critical() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-migration");
    let sent = [("start", 0), ("migrate_to", 0)];
    for (on_source, on_target, role) in [
        (&[("start", 0), ("migrate_to", PENDING)][..], ("monitor", 7), "Migrating"),
        (&sent, ("monitor", 7), "Migrating"),
        (&sent, ("migrate_from", PENDING), "Migrating"),
        (&sent, ("migrate_from", 0), "Started"),
        (&[("migrate_to", 0), ("stop", PENDING)], ("migrate_from", 0), "Migrating"),
        (&[("monitor", 0), ("migrate_to", 0), ("stop", PENDING)], ("migrate_from", 0), "Migrating"),
        (&[("migrate_to", 0), ("stop", 0)], ("migrate_from", 0), "Started"),
    ] {
        let CommandOutput { code, out, .. } = status_of_migration(&home, on_source, &[on_target]);
        assert!(code == 1 && out.contains(role) && !out.contains("--force-stop"), "{on_source:?} {on_target:?}\n{out}");
    }
}

#[test]
fn an_earlier_migration_to_the_same_target_does_not_make_the_resource_stopped() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-repeated-migration");
    let on_target = [("migrate_from", 0), ("stop", 0)];
    let repeated = status_of_migration(&home, &[("monitor", 7), ("start", 0), ("migrate_to", 0)], &on_target);
    assert!(repeated.code == 1 && repeated.out.contains("Migrating"), "{}", repeated.out);
    let stopped_since = status_of_migration(&home, &[("migrate_to", 0)], &on_target);
    assert!(stopped_since.out.contains("db DOWN"), "{}", stopped_since.out);
}

#[test]
fn a_resource_that_is_active_twice_is_critical_also_after_a_migration() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-twice");
    for (on_source, on_target) in [
        (&[("start", 0)][..], ("monitor", 0)),
        (&[("migrate_to", 0), ("stop", 0), ("monitor", 0)], ("migrate_from", 0)),
        (&[("start", 0), ("migrate_to", 0)], ("migrate_from", 1)),
    ] {
        let CommandOutput { code, out, .. } = status_of_migration(&home, on_source, &[on_target]);
        assert!(code == 2 && out.contains("--force-stop"), "{on_source:?} {on_target:?}\n{out}");
    }
}

#[test]
fn a_password_in_an_exit_reason_reaches_no_output() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-secret");
    let reason = r#"exit-reason="refused: -phunter2 db://app:hunter2@host psk=&quot;a hunter2&quot; password=hunter2""#;
    let cib = cib(DB, [&history_of_db(&[("start", 1)]), ""]).replace(r#"exit-reason="""#, reason);
    for command in ["status", "status|--json", "why|db", "history", "what-if|node-down|b"] {
        let CommandOutput { code, out, err } = run_on(&home, &cib, command);
        assert!(code <= 3 && !out.contains("hunter2") && !err.contains("hunter2"), "{command}\n{out}{err}");
        assert!(command != "status" || out.contains("db://app:****@host"), "{out}");
    }
}

#[test]
fn names_in_a_fix_are_quoted() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-quoted-name");
    let standby = r#"uname="b"><instance_attributes id="set"><nvpair id="standby" name="standby" value="on"/></instance_attributes></node>"#;
    let cib = cib(DB, [&history_of_db(&[("start", 0)]), ""]).replace(r#"uname="b"/>"#, standby);
    for (name, quoted) in [("b; echo", "'b; echo'"), ("b'$x", r"'b'\''$x'")] {
        let status = run_on(&home, &cib.replace(r#"uname="b""#, &format!(r#"uname="{name}""#)), "status").out;
        assert!(status.contains(&format!("`hatui node online {quoted}`, or: crm_standby -N {quoted} -D")), "{status}");
    }
}

fn target_role(id: &str, score: u32, role: &str) -> String {
    format!(
        r#"<meta_attributes id="{id}" score="{score}"><nvpair id="{id}-role" name="target-role" value="{role}"/></meta_attributes>"#
    )
}

#[test]
fn set_with_the_higher_score_enables_a_fence_device() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-scores");
    for score in [1, 20] {
        let sets = target_role("off", score, "Stopped") + &target_role("on", 10, "Started");
        let device = format!(
            r#"<primitive id="fence" class="stonith" type="fence_ipmilan">{sets}<instance_attributes id="set">
<nvpair id="hosts" name="pcmk_host_list" value="a b"/></instance_attributes></primitive>"#
        );
        let cib = cib(&device, ["", ""]).replace(r#"value="false""#, r#"value="true""#);
        let status = run_on(&home, &cib, "status").out;
        assert_eq!(status.contains("cannot be fenced"), score == 20, "{status}");
    }
}

#[test]
fn fix_overrides_the_target_role_of_a_template() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-template");
    let stopped = target_role("off", 0, "Stopped");
    let resources = format!(
        r#"<template id="base" class="ocf" provider="pacemaker" type="Dummy">{stopped}</template><primitive id="db" template="base"/>"#
    );
    let answer = run_on(&home, &cib(&resources, ["", ""]), "why|db").out;
    let args = "-r db --meta -p target-role -v Started";
    assert!(answer.contains(&format!("crm_resource {args}")), "{answer}");
    let file = home.0.join("cib.xml");
    std::process::Command::new("crm_resource").args(args.split(' ')).env("CIB_file", &file).output().unwrap();
    let answer = run_on(&home, &std::fs::read_to_string(file).unwrap(), "why|db").out;
    assert!(answer.contains("would start here") && !answer.contains("target-role"), "{answer}");
}

#[test]
fn fix_lifts_a_target_role_that_has_a_score_or_is_in_several_sets() {
    if !has_tools() {
        return;
    }
    let home = Home::new("recorded-contested");
    let agent = r#"class="ocf" provider="pacemaker" type="Dummy""#;
    let strong = target_role("strong", 10, "Stopped");
    let weak = target_role("weak", 1, "Stopped");
    for resources in [
        format!(r#"<template id="base" {agent}>{strong}</template><primitive id="db" template="base"/>"#),
        format!(r#"<primitive id="db" {agent}>{weak}{strong}</primitive>"#),
    ] {
        let answer = run_on(&home, &cib(&resources, ["", ""]), "why|db|--json").out.replace("\\\"", "\"");
        let change = answer
            .split_once("cibadmin --modify -o resources --xml-text '")
            .and_then(|(_, rest)| rest.split('\'').next());
        let args = ["--modify", "-o", "resources", "--xml-text", change.unwrap_or_else(|| panic!("{answer}"))];
        let file = home.0.join("cib.xml");
        std::process::Command::new("cibadmin").args(args).env("CIB_file", &file).output().unwrap();
        let answer = run_on(&home, &std::fs::read_to_string(file).unwrap(), "why|db").out;
        assert!(answer.contains("would start here") && !answer.contains("target-role"), "{answer}");
    }
}

#[test]
fn restart_of_all_instances_of_a_clone_is_announced() {
    if !has_tools() {
        return;
    }
    let clone = |id: &str, interleave: bool| {
        format!(
            "<clone id='{id}-clone'><meta_attributes id='{id}-meta'><nvpair id='{id}-pairs' name='interleave' value='{interleave}'/>\
             </meta_attributes>{}</clone>",
            DB.replace("db", id)
        )
    };
    let [running, absent] = [("start", 0), ("monitor", 7)]
        .map(|result| lrm(&["base", "app"].map(|id| operations(id, "Dummy", &[result])).concat()));
    let standby = "uname='b'><instance_attributes id='b'><nvpair id='b-standby' name='standby' value='on'/></instance_attributes></node>";
    let order = "<constraints><rsc_order id='order' first='base-clone' then='app-clone'/></constraints>";
    for interleave in [false, true] {
        let cib = cib(&[clone("base", interleave), clone("app", interleave)].concat(), [&running, &absent]);
        let cib = cib.replace("uname=\"b\"/>", standby).replace("<constraints/>", order);
        // Without the digest of its empty parameters, a resource counts as changed.
        let cib = cib.replace("exit-reason=", "op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' exit-reason=");
        let preview = run_on(&Home::new("recorded-clones"), &cib, "plan|node|online|b").out;
        for text in ["app-clone would be interrupted on all nodes", "set interleave=true on app-clone", "a, restarted"]
        {
            assert_eq!(preview.contains(text), !interleave, "{text}: {preview}");
        }
    }
}

#[test]
fn stop_of_each_instance_is_announced_when_a_clone_becomes_one_resource() {
    if !has_tools() {
        return;
    }
    let running = history_of_db(&[("start", 0)]);
    let cib = cib(&format!("<clone id='db-clone'>{DB}</clone>"), [&running, &running]);
    let cib = cib.replace("exit-reason=", "op-digest='f2317cad3d54cec5d7d7aa7d0bf35cf8' exit-reason=");
    let preview = run_on(&Home::new("recorded-unclone"), &cib, "plan|--json|resource|unclone|db-clone").out;
    let plan: serde_json::Value = serde_json::from_str(&preview).unwrap();
    assert_eq!(plan["forecast"]["interrupted"][0], "db-clone", "{preview}");
}

#[test]
fn clone_without_an_instance_is_a_service_that_is_down() {
    if !has_tools() {
        return;
    }
    let stopped = history_of_db(&[("stop", 0)]);
    let cib = cib(&format!("<clone id='db-clone'>{DB}</clone>"), [&stopped; 2]);
    let line = run_on(&Home::new("recorded-stopped-clone"), &cib, "status|--line").out;
    assert!(line.contains("1 service down: db-clone"), "{line}");
}

#[test]
fn service_that_is_down_is_dated_at_its_stop() {
    if !has_tools() {
        return;
    }
    let cib = cib(DB, [&history_of_db(&[("stop", 0)]), &history_of_db(&[("monitor", 7)])]);
    let status = run_on(&Home::new("recorded-since"), &cib, "status|--json").out;
    let status: serde_json::Value = serde_json::from_str(&status).unwrap();
    let finding = status["findings"].as_array().unwrap().iter().find(|finding| finding["subject"] == "db").unwrap();
    assert_eq!(finding["since"], "2023-11-14T22:13:21.000Z", "{finding}");
}

/// The entry of a recurring monitor. `id` tells its last success from its last failure.
fn monitor_entry(id: &str, code: u32, second: u32) -> String {
    let (status, call) = if code == PENDING { (-1, -1) } else { (0, 3) };
    format!(
        r#"<lrm_rsc_op id="{id}" operation_key="db_monitor_10000" operation="monitor" call-id="{call}" rc-code="{code}"
op-status="{status}" transition-key="2:1:0:00000000-0000-0000-0000-000000000000" interval="10000"
last-rc-change="{}"/></lrm_resource>"#,
        1_700_000_000 + second
    )
}

#[test]
fn service_whose_failure_is_ignored_runs_again_only_after_a_successful_monitor() {
    if !has_tools() {
        return;
    }
    let operation =
        r#"><operations><op id="m" name="monitor" interval="10s" on-fail="ignore"/></operations></primitive>"#;
    for (success, runs_again) in [(2, false), (200, true)] {
        let mut history = history_of_db(&[("start", 0)]);
        for entry in [monitor_entry("db_monitor_10000", 0, success), monitor_entry("db_last_failure_0", 7, 100)] {
            history = history.replace("</lrm_resource>", &entry);
        }
        let status =
            run_on(&Home::new("ignored-failure"), &cib(&DB.replace("/>", operation), [&history, ""]), "status");
        assert_eq!(status.out.contains("db runs again"), runs_again, "{}", status.out);
        assert_eq!(status.out.contains("No monitor has succeeded since"), !runs_again, "{}", status.out);
    }
}

#[test]
fn promotion_without_a_result_is_not_hidden_by_a_monitor() {
    if !has_tools() {
        return;
    }
    let clone = r#"<clone id="db-clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
<primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>"#;
    let history = operations("db", "Stateful", &[("start", 0), ("promote", PENDING)]);
    let history = lrm(&history.replace("</lrm_resource>", &monitor_entry("db_monitor_10000", PENDING, 9)));
    let status = run_on(&Home::new("hidden-promotion"), &cib(clone, [&history, ""]), "status|--json");
    assert!(status.out.contains(r#""role": "Promoting""#), "{}", status.out);
    assert!(!status.out.contains(r#""role": "Promoted""#), "{}", status.out);
}
