//! Tests of changes by operators: temporary constraints, cleanup, fencing, DRBD; and of the preview.

use super::world::{Bench, NODE_1};
use crate::wire::Exit;
use crate::{FaultTarget, policy};

const UNTIL: &str = "2099-11-25 22:00:00Z";

fn lease(rsc: &str, node: &str, role: &str, end: &str) -> String {
    format!(
        "<rsc_location id=\"hatui-move-{rsc}\" rsc=\"{rsc}\"><rule id=\"hatui-move-{rsc}-rule\" score=\"INFINITY\" \
         boolean-op=\"and\"{role}><expression id=\"hatui-move-{rsc}-node\" attribute=\"#uname\" operation=\"eq\" \
         value=\"{node}\"/><date_expression id=\"hatui-move-{rsc}-until\" operation=\"lt\" end=\"{end}\"/></rule></rsc_location>"
    )
}

fn create(bench: &mut Bench, node: &str, text: &str) -> (String, Exit) {
    bench.run(node, &["sudo", "-n", "/usr/sbin/cibadmin", "--create", "--scope", "constraints", "--xml-text", text])
}

#[test]
fn temporary_constraint_moves_group_and_removal_leaves_it() {
    let mut bench = Bench::new("three-nodes", 1);
    let text = lease("batch", "ha-node-1", "", UNTIL);
    assert_eq!(create(&mut bench, "ha-node-2", &text), (String::new(), Exit::Code(0)));
    bench.wait_until("ha-node-1", "batch Started ha-node-1", 20);
    let (out, exit) = create(&mut bench, "ha-node-2", &text);
    assert!(out.contains("reason=\"File exists\"") && exit == Exit::Code(108), "{out} {exit:?}");
    let (out, _) = bench.run("ha-node-1", &["cibadmin", "-Q", "-o", "constraints"]);
    assert!(out.contains("<date_expression id=\"hatui-move-batch-until\" operation=\"lt\""), "{out}");
    let to_delete = "<rsc_location id=\"hatui-move-batch\"/>";
    let (_, exit) =
        bench.run("ha-node-1", &["cibadmin", "--delete", "--scope", "constraints", "--xml-text", to_delete]);
    assert_eq!(exit, Exit::Code(0));
    bench.wait(3000);
    assert!(bench.mon("ha-node-1").contains("batch Started ha-node-1"));
}

#[test]
fn expired_constraint_has_no_effect() {
    let mut bench = Bench::new("three-nodes", 1);
    create(&mut bench, "ha-node-2", &lease("batch", "ha-node-1", "", "2001-01-01 00:00:00Z"));
    bench.wait(15_000);
    assert!(bench.mon("ha-node-1").contains("batch Started ha-node-3"));
}

#[test]
fn dependent_resources_follow_promoted_role() {
    let mut bench = Bench::new("two-nodes", 1);
    create(&mut bench, "ha-node-1", &lease("store-clone", "ha-node-2", " role=\"Promoted\"", UNTIL));
    bench.wait_until("ha-node-1", "store Promoted ha-node-2", 20);
    bench.wait_until("ha-node-1", "web-app Started ha-node-2", 20);
}

#[test]
fn preview_matches_actual_placement() {
    let ban = "<rsc_location id=\"cli-ban-db-clone-on-ha-node-2\" rsc=\"db-clone\" role=\"Promoted\" node=\"ha-node-2\" \
               score=\"-INFINITY\"/>";
    for (scenario, args, on_copy) in [
        (
            "two-nodes",
            vec!["crm_standby", "-N", "ha-node-1", "-v", "on"],
            vec!["set", "node", "ha-node-1", "standby", "on"],
        ),
        (
            "three-nodes",
            vec!["crm_standby", "-N", "ha-node-1", "-v", "on"],
            vec!["set", "node", "ha-node-1", "standby", "on"],
        ),
        (
            "three-nodes",
            vec!["crm_resource", "--ban", "-r", "db-clone", "-N", "ha-node-2", "--promoted"],
            vec!["try", "6", "cibadmin", "--create", "--scope", "constraints", "--xml-text", ban],
        ),
        (
            "three-nodes",
            vec!["crm_resource", "-r", "nfs", "--meta", "-p", "target-role", "-v", "Stopped"],
            vec!["set", "resource", "nfs", "target-role", "Stopped"],
        ),
    ] {
        let mut bench = Bench::new(scenario, 1);
        let mut argv = vec!["timeout", "20", "sh", "-c", "SCRIPT", "hatui-preview", "0123456789abcdef", "-"];
        argv.extend(on_copy);
        argv.extend(["plan", "0"]);
        let (text, exit) = bench.run("ha-node-2", &argv);
        assert_eq!(exit, Exit::Code(0), "{text}");
        assert!(text.contains("@hatui 0123456789abcdef bye why=done\n"), "{text}");
        assert!(text.contains("tried n=1 rc=0") && text.contains("plan n=2 how=simulate rc=0"), "{text}");
        let predicted = text.split("<revised_cluster_status>").nth(1).and_then(|rest| rest.split("<resources>").nth(1));
        let predicted = predicted.unwrap().split("</resources>").next().unwrap().to_owned();
        let before = bench.run("ha-node-2", &["cibadmin", "-Q", "-n"]).0;
        assert!(before.contains("epoch=\"24\""), "the preview changed the cluster: {before}");
        bench.run("ha-node-2", &args);
        bench.wait(40_000);
        let (text, _) = bench.run("ha-node-2", &["crm_mon", "-1", "--output-as=xml", "-r"]);
        let real = text.split("<resources>").nth(1).unwrap().split("</resources>").next().unwrap();
        assert_eq!(placed(real), placed(&predicted), "{args:?}");
    }
}

/// The resources with their nodes and roles.
fn placed(resources: &str) -> Vec<String> {
    let (mut found, mut now) = (Vec::new(), String::new());
    for line in resources.lines().map(str::trim) {
        let value = |key: &str| line.split(&format!(" {key}=\"")).nth(1).and_then(|rest| rest.split('"').next());
        if line.starts_with("<resource ") {
            now = format!("{} {}", value("id").unwrap(), value("role").unwrap());
        } else if line.starts_with("<node ") {
            found.push(format!("{now} {}", value("name").unwrap()));
        }
    }
    found.sort();
    found
}

#[test]
fn failed_preview_reports_error_and_skips_remaining_items() {
    let mut bench = Bench::new("two-nodes", 1);
    let argv = [
        "sh",
        "-c",
        "S",
        "hatui-preview",
        "0123456789abcdef",
        "-",
        "set",
        "node",
        "nope",
        "standby",
        "on",
        "plan",
        "0",
    ];
    let (text, _) = bench.run("ha-node-1", &argv);
    assert!(text.contains("tried n=1 rc=105") && text.contains("Could not map name=nope"), "{text}");
    assert!(text.ends_with("bye why=failed\n") && !text.contains("plan n="), "{text}");
    assert!(text.contains("<primitive id=\"web-ip\"") && text.contains("password"), "{text}");
    assert!(text.lines().all(|line| !line.contains("password") || line.contains(r#"value="****""#)), "{text}");
}

#[test]
fn preview_of_node_failure_predicts_fencing() {
    let mut bench = Bench::new("two-nodes", 1);
    let argv = ["sh", "-c", "S", "hatui-preview", "0123456789abcdef", "-", "plan", "2", "--node-fail", "ha-node-1"];
    let (text, _) = bench.run("ha-node-2", &argv);
    assert!(text.contains("<node_action task=\"Fence (reboot)\" node=\"ha-node-1\""), "{text}");
    assert!(
        text.contains("<rsc_action action=\"move\" resource=\"web-app\" source=\"ha-node-1\" dest=\"ha-node-2\"/>"),
        "{text}"
    );
}

#[test]
fn cleanup_clears_failures() {
    let mut bench = Bench::new("three-nodes", 1);
    for _ in 0..3 {
        bench.inject_fault(FaultTarget::Resource("batch".to_owned()));
        bench.wait(25_000);
    }
    assert!(!bench.mon("ha-node-1").contains("batch Started ha-node-3"));
    let (out, exit) = bench.run("ha-node-1", &["crm_resource", "--cleanup", "-r", "batch"]);
    assert!(out.starts_with("Cleaned up batch on ha-node-3\n") && exit == Exit::Code(0), "{out}");
    bench.wait(500);
    assert!(!bench.mon("ha-node-1").contains("failed"));
    let (_, exit) = bench.run("ha-node-1", &["crm_resource", "--cleanup", "-r", "nope"]);
    assert_eq!(exit, Exit::Code(105));
}

#[test]
fn requested_fencing_ends_when_node_is_off() {
    let mut bench = Bench::new("two-nodes", 1);
    let run =
        bench.start("ha-node-2", &["sudo", "-n", "/usr/sbin/stonith_admin", "--fence", "ha-node-1", "--timeout", "60"]);
    bench.wait(1000);
    assert_eq!(bench.exit(run), None);
    bench.wait(12_000);
    assert_eq!(bench.exit(run), Some(Exit::Code(0)));
    bench.wait_until("ha-node-2", "ha-node-1 offline", 20);
    assert!(!bench.sim.world.machines[0].powered);
    let (_, exit) = bench.run("ha-node-2", &["stonith_admin", "--reboot", "nope"]);
    assert_eq!(exit, Exit::Code(105));
    let run = bench.start("ha-node-2", &["stonith_admin", "--unfence", "ha-node-1"]);
    bench.wait(60_000);
    assert_eq!(bench.exit(run), Some(Exit::Code(0)));
    bench.wait_until("ha-node-2", "ha-node-1 online\nha-node-2 online", 20);
}

#[test]
fn broken_device_fails_fencing_until_manual_confirm() {
    let mut bench = Bench::new("two-nodes", 1);
    bench.inject_fault(FaultTarget::Fencing(NODE_1));
    let run = bench.start("ha-node-2", &["stonith_admin", "--reboot", "ha-node-1"]);
    bench.wait(20_000);
    assert_eq!(bench.exit(run), Some(Exit::Code(1)));
    bench.inject_fault(FaultTarget::Power(NODE_1));
    bench.wait_until("ha-node-2", "UNCLEAN", 20);
    let (_, exit) = bench.run("ha-node-2", &["stonith_admin", "--confirm", "ha-node-1"]);
    assert_eq!(exit, Exit::Code(0));
    bench.wait_until("ha-node-2", "store Promoted ha-node-2", 20);
}

#[test]
fn drbdadm_refuses_unsafe_commands_and_runs_others() {
    let mut bench = Bench::new("two-nodes", 1);
    let drbdadm = |bench: &mut Bench, node: &str, verb: &str| bench.run(node, &["drbdadm", verb, "store"]).1;
    assert_eq!(drbdadm(&mut bench, "ha-node-2", "primary"), Exit::Code(11));
    assert_eq!(drbdadm(&mut bench, "ha-node-1", "secondary"), Exit::Code(11));
    assert_eq!(drbdadm(&mut bench, "ha-node-1", "invalidate"), Exit::Code(17));
    assert_eq!(drbdadm(&mut bench, "ha-node-2", "verify"), Exit::Code(0));
    bench.wait(4000);
    let events = |bench: &mut Bench, node: &str| bench.run(node, &["drbdsetup", "events2", "--now", "--statistics"]).0;
    let text = events(&mut bench, "ha-node-2");
    assert!(
        text.contains("replication:VerifyS") && text.contains(" done:") && text.contains("disk:UpToDate"),
        "{text}"
    );
    bench.wait(300_000);
    assert!(events(&mut bench, "ha-node-2").contains("replication:Established"));
    assert_eq!(drbdadm(&mut bench, "ha-node-2", "invalidate"), Exit::Code(0));
    bench.wait(3000);
    assert!(events(&mut bench, "ha-node-2").contains("replication:SyncTarget"));
    assert_eq!(drbdadm(&mut bench, "ha-node-1", "pause-sync"), Exit::Code(0));
    bench.wait(1000);
    let paused = events(&mut bench, "ha-node-1");
    assert!(paused.contains("replication:PausedSyncS") && paused.contains("resync-suspended:user"), "{paused}");
    bench.wait(10_000);
    let missing = |text: &str| text.split("out-of-sync:").nth(1).map(|rest| rest.split(' ').next().unwrap().to_owned());
    assert_eq!(missing(&events(&mut bench, "ha-node-1")), missing(&paused));
    assert_eq!(drbdadm(&mut bench, "ha-node-1", "resume-sync"), Exit::Code(0));
    bench.wait(300_000);
    assert!(events(&mut bench, "ha-node-1").contains("replication:Established peer-disk:UpToDate"));
    assert_eq!(drbdadm(&mut bench, "ha-node-2", "disconnect"), Exit::Code(0));
    bench.wait(500);
    assert!(events(&mut bench, "ha-node-2").contains("connection:StandAlone"));
    assert_eq!(drbdadm(&mut bench, "ha-node-2", "primary"), Exit::Code(17));
    assert_eq!(drbdadm(&mut bench, "ha-node-2", "connect"), Exit::Code(0));
    bench.wait(60_000);
    assert!(events(&mut bench, "ha-node-2").contains("replication:Established peer-disk:UpToDate"));
}

#[test]
fn healthy_cluster_has_empty_transition() {
    for scenario in ["two-nodes", "three-nodes"] {
        let mut bench = Bench::new(scenario, 1);
        let cib = bench.run("ha-node-1", &["cibadmin", "-Q"]).0;
        let simulated = policy::simulate(&cib, &[], true, bench.now.secs()).unwrap();
        assert!(simulated.out.contains("<actions/>"), "{}", simulated.out);
    }
}

#[test]
fn crm_resource_why_reports_disabled_resource() {
    let mut bench = Bench::new("three-nodes", 1);
    let why = ["crm_resource", "--why", "-r", "nfs-ip", "--output-as=xml"];
    assert!(bench.run("ha-node-1", &why).0.contains("<reason running=\"true\">\n    <check id=\"nfs\"/>"));
    bench.run("ha-node-1", &["crm_resource", "-r", "nfs", "--meta", "-p", "target-role", "-v", "Stopped"]);
    bench.wait(15_000);
    let (text, _) = bench.run("ha-node-1", &why);
    assert!(text.contains("<reason running=\"false\">\n    <check id=\"nfs\" remain_stopped=\"true\"/>"), "{text}");
    let (_, exit) = bench.run("ha-node-1", &["crm_resource", "--why", "-r", "nope", "--output-as=xml"]);
    assert_eq!(exit, Exit::Code(105));
}
