//! The preview program on generated CIBs, and what a query leaves behind.

use std::process::Command;
use std::time::Duration;

use hatui::transport::{Lane, Transport};
use hatui_action::forecast::preview::{PROGRAM, phrase};
use hatui_base::wire::{Argv, Exit};
use hatui_model::model::{PreviewOutput, ResourceId};
use hatui_model::observe::{preview_argv, read_preview};
use hatui_test_harness::{TempFolder, require_command};
use tokio::io::AsyncReadExt as _;

const NONCE: &str = "0123456789abcdef";
const LIMIT: Duration = Duration::from_mins(2);

fn generated(resources: u32) -> String {
    let generator = concat!(env!("CARGO_MANIFEST_DIR"), "/benches/large_cib.py");
    String::from_utf8(Command::new(generator).args([&resources.to_string(), "2"]).output().unwrap().stdout).unwrap()
}

/// The output of the preview program, run as a session runs it.
async fn preview(cib: &str, items: &str, patch: &str) -> String {
    let folder = TempFolder::new("large");
    let file = folder.join("cib.xml");
    std::fs::write(&file, cib).unwrap();
    let items: Vec<String> = items.split(' ').map(str::to_owned).collect();
    let program = preview_argv(PROGRAM, NONCE, false, &items);
    let argv = Argv::new("env").arg(format!("CIB_file={}", file.display())).args(program.arguments());
    let connection = Transport::Local.connect(LIMIT).await.unwrap();
    let finished = connection.run_attended(&argv.with_input(PROGRAM).with_payload(patch), Lane::Command, LIMIT).await;
    assert_eq!(finished.exit, Exit::Code(0));
    String::from_utf8(finished.stdout).unwrap()
}

fn read(output: &str) -> PreviewOutput {
    let previewed = read_preview(NONCE, output.as_bytes(), None);
    assert_eq!(previewed.failed, None);
    previewed
}

#[tokio::test]
async fn plan_of_a_large_cib_is_not_carried_out_but_has_the_same_result() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let clone = r#"<resources><clone id="db-clone"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/>
        </meta_attributes><primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/></clone>"#;
    let small = generated(10).replace("<resources>", clone);
    let large = small.replace("<status>", &format!("<status><!--{}-->", "x".repeat(200_000)));
    for items in [
        "plan 2 --node-fail node-1",
        "set cluster cluster stonith-enabled false plan 2 --node-fail node-1",
        "set node node-2 standby on plan 0",
        "set resource service-2 target-role Stopped plan 0",
    ] {
        let carried_out = read(&preview(&small, items, "").await).simulations.remove(0);
        let derived = read(&preview(&large, items, "").await).simulations.remove(0);
        assert!(carried_out.steps.is_some() && derived.steps.is_none(), "{items}");
        assert_eq!(derived.after.unwrap().placements(), carried_out.after.unwrap().placements(), "{items}");
    }
}

#[tokio::test]
async fn changes_of_a_large_cib_keep_its_status_and_its_schema() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let large = generated(2).replace("<status>", &format!("<status><!--{}-->", "x".repeat(200_000)));
    let restart = "set resource service-1 target-role Stopped plan 0 unset resource service-1 target-role plan 0";
    let stages = read(&preview(&large, restart, "").await).simulations;
    let changes: Vec<_> = stages.iter().flat_map(|stage| stage.changes.iter().flatten()).map(phrase).collect();
    assert_eq!(changes, ["stop service-1 on node-1", "start service-1 on node-1"]);
    let unsettled = preview(&large, "settle set resource service-1 target-role Stopped plan 0", "").await;
    assert!(unsettled.contains("open why=large"), "{unsettled}");
    let invalid = "try 6 cibadmin --create --scope constraints --xml-text <unknown/> brief plan 0";
    assert!(preview(&large, invalid, "").await.contains("bye why=failed"));
}

#[test]
fn only_the_unchanged_cib_of_a_cluster_is_not_validated_again() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let empty = String::from_utf8(Command::new("cibadmin").arg("--empty").output().unwrap().stdout).unwrap();
    // No cluster has such a CIB. Here it shows whether the schema was applied.
    let invalid = empty.replace("<nodes/>", r#"<nodes unknown="1"/>"#);
    let program = format!("sudo() {{ echo \"$LIVE_CIB\"; }}\n{PROGRAM}");
    for (items, end) in [("brief plan 0", "done"), ("plan 0", "failed"), ("stored brief plan 0", "failed")] {
        let mut shell = Command::new("sh");
        shell.args(["-c", &program, "hatui-preview", NONCE, "sudo"]).args(items.split(' ')).env("LIVE_CIB", &invalid);
        let output = String::from_utf8(shell.output().unwrap().stdout).unwrap();
        assert!(output.contains(&format!("bye why={end}")), "{items}: {output}");
    }
}

#[tokio::test]
async fn skeleton_follows_references_and_no_secret_leaves_the_node() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let resource = r#"<resources><primitive id="db" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="i"><nvpair id="v" name="fake" value="hunter2"/></instance_attributes>
        <meta_attributes id-ref="resource-stickiness-set"/></primitive>"#;
    let patch = r#"<diff format="2"><version><source admin_epoch="0" epoch="1" num_updates="1"/>
        <target admin_epoch="0" epoch="2" num_updates="0"/></version>
        <change operation="create" path="/cib/configuration/resources" position="0">
        <primitive id="added" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="j">
        <nvpair id="w" name="passwd" value="hunter2"/></instance_attributes></primitive></change></diff>"#;
    let cib = generated(1).replace("<resources>", resource);
    let output = preview(&cib, &format!("patch {} plan 0", patch.len()), patch).await;
    assert!(!output.contains("hunter2"), "{output}");
    let previewed = read(&output);
    assert_eq!(previewed.skeleton.own_meta(&ResourceId::new("db"), "resource-stickiness").unwrap().as_str(), "100");
    assert!(previewed.simulations[0].changes.iter().flatten().any(|change| change.resource.as_str() == "added"));
}

#[tokio::test]
async fn abandoned_query_ends_with_its_children() {
    // The connection stays open for as long as any process of the query lives.
    let listener = tokio::net::TcpListener::bind("127.0.0.1:0").await.unwrap();
    let script = format!("exec 3<>/dev/tcp/127.0.0.1/{}; sleep 300; true", listener.local_addr().unwrap().port());
    let argv = Argv::new("timeout").args(["300", "bash", "-c", &script]);
    let connection = Transport::Local.connect(LIMIT).await.unwrap();
    let mut from_query = tokio::select! {
        finished = connection.run_attended(&argv, Lane::Command, LIMIT) => panic!("{finished:?}"),
        accepted = listener.accept() => accepted.unwrap().0,
    };
    tokio::time::timeout(LIMIT, from_query.read_to_end(&mut Vec::new())).await.unwrap().unwrap();
}
