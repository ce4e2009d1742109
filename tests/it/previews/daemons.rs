//! The commands of the preview program: none contacts the live daemons, and the copy changes as the cluster would.

use std::os::unix::process::CommandExt;
use std::path::Path;
use std::process::{Command, Output};

use hatui_action::action::catalog::plan;
use hatui_action::action::plan::PreviewRequest;
use hatui_action::forecast::preview::{PROGRAM, PreviewStep};
use hatui_action::situation::Situation;
use hatui_action::syntax::parse;
use hatui_test_harness::{TempFolder, require_command, write_executable};

use super::real::{app, tool_path};
use crate::support::world::World;

/// All cluster commands that a node may have.
const TOOLS: [&str; 12] = [
    "attrd_updater",
    "cibadmin",
    "crm",
    "crm_attribute",
    "crm_mon",
    "crm_node",
    "crm_resource",
    "crm_shadow",
    "crm_simulate",
    "crm_standby",
    "crmadmin",
    "pcs",
];

/// A stub that records its name, `CIB_file` and its arguments. As `cibadmin` it prints a CIB, or a match.
const STUB: &str = "#!/bin/sh
printf '%s|%s|%s\\n' \"${0##*/}\" \"$CIB_file\" \"$*\" >>\"${0%/*}/calls\"
case ${0##*/}:$* in
  'cibadmin:-Q --xpath '*) echo '<node id=\"1\"/>' ;;
  cibadmin:-Q) echo '<cib admin_epoch=\"0\" epoch=\"7\" num_updates=\"1\">' ;;
  crm_simulate:*) echo '<actions/><revised_cluster_status/>' ;;
esac
";

/// The arguments of the program, and the first command for the cluster.
fn preview_args(line: &str, situation: Situation<'_>) -> (Vec<String>, Vec<String>) {
    let intent = parse(line, situation).unwrap_or_else(|error| panic!("{line}: {error}"));
    let plan = plan(&intent, situation).unwrap_or_else(|refusal| panic!("{line}: {refusal}"));
    let PreviewRequest::Copy(items) = &plan.request else { panic!("{line}: no preview on a copy") };
    (items.iter().flat_map(PreviewStep::args).collect(), plan.steps[0].argv.as_slice().to_vec())
}

fn run(folder: &Path, items: &[String]) -> Output {
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap_or_default());
    let mut program = Command::new("sh");
    program.args(["-c", PROGRAM, "hatui-preview", "0123456789abcdef", "-"]).args(items);
    program.env("PATH", path).env_remove("CIB_file").process_group(0).output().unwrap()
}

#[test]
fn a_preview_runs_nothing_that_could_reach_a_daemon() {
    if !hatui_test_harness::require_linux() {
        return;
    }
    let folder = TempFolder::new("stand-ins");
    for tool in TOOLS {
        write_executable(folder.join(tool), STUB);
    }
    let calls = || std::fs::read_to_string(folder.join("calls")).unwrap();
    for (situation, command) in [
        ("three nodes, healthy", "node standby ha-node-1"),
        ("plans: standby of the second node", "node online ha-node-2"),
        ("three nodes, healthy", "node maintenance ha-node-1"),
        ("plans: a node is in maintenance", "node ready ha-node-1"),
        ("three nodes, healthy", "cluster maintenance on"),
        ("three nodes, healthy", "resource move web ha-node-2"),
        ("three nodes, healthy", "resource ban web ha-node-1"),
        ("three nodes, healthy", "resource stop web"),
        ("plans: disabled resources", "resource start web-ip"),
        ("three nodes, healthy", "resource restart web"),
        ("three nodes, healthy", "resource demote db-clone"),
        ("three nodes, healthy", "resource unmanage web"),
        ("plans: a resource failed at its threshold", "resource cleanup web-ip"),
        ("plans: constraints of all kinds", "constraint remove cli-prefer-db"),
    ] {
        let world = World::named(situation);
        let output = run(&folder, &preview_args(command, world.situation()).0);
        let text = String::from_utf8_lossy(&output.stdout);
        assert!(text.ends_with(" bye why=done\n"), "{command}: {text}{}", String::from_utf8_lossy(&output.stderr));
        let calls = calls();
        assert!(calls.lines().count() > 2, "{command}: {calls}");
        for (at, call) in calls.lines().enumerate() {
            let parts: Vec<&str> = call.splitn(3, '|').collect();
            let allowed = match parts[..] {
                ["cibadmin", "", "-Q"] => at == 0,
                ["cibadmin", file, _] => file.contains("/hatui-preview."),
                ["crm_simulate", "", command] => command.contains("--xml-file") && !command.contains("--live"),
                _ => false,
            };
            assert!(allowed, "{command}: {call}");
        }
        std::fs::remove_file(folder.join("calls")).unwrap();
    }
    // For any input.
    let output = run(&folder, &["try", "4", "crm_standby", "-N", "ha-node-1", "-D"].map(ToOwned::to_owned));
    assert_eq!((output.status.code(), calls().as_str()), (Some(64), "cibadmin||-Q\n"));
}

#[test]
fn no_signal_leaves_the_copy() {
    if !hatui_test_harness::require_linux() {
        return;
    }
    // Each stub signals the process group of the preview at the worst moment.
    for (tool, script) in [
        ("mktemp", r#"mkdir "${0%/*}/copy"; kill 0; echo "${0%/*}/copy""#),
        ("cibadmin", "kill 0"),
        ("rm", r#"kill 0; exec /bin/rm "$@""#),
    ] {
        let folder = TempFolder::new("signals");
        write_executable(folder.join("cibadmin"), STUB);
        write_executable(folder.join("mktemp"), "#!/bin/sh\nmkdir \"${0%/*}/copy\"; echo \"${0%/*}/copy\"\n");
        write_executable(folder.join(tool), format!("#!/bin/sh\n: >\"$0.ran\"\n{script}\n"));
        let output = run(&folder, &[]);
        assert!(folder.join(format!("{tool}.ran")).exists(), "{tool}: {output:?}");
        assert!(!folder.join("copy").exists(), "{tool}: {output:?}");
    }
}

#[test]
fn preview_changes_cib_copy_like_real_command() {
    if !require_command(&["crm_simulate", "--version"]) {
        return;
    }
    let cluster = "moved-cli-prefer/node-1";
    let app = app(cluster);
    let folder = TempFolder::new("same");
    let cib = Path::new(env!("CARGO_MANIFEST_DIR"));
    let cib = cib.join(format!("parsers/fixtures/pacemaker-2.1.5-namespaces/{cluster}/cibadmin-Q.xml"));
    let (file, copy) = (folder.join("real.xml"), folder.join("copy.xml"));
    let cibadmin = tool_path("cibadmin");
    let live = format!(
        "#!/bin/sh\n[ -n \"$CIB_file\" ] || exec cat '{}'\nexec {} \"$@\"\n",
        cib.display(),
        cibadmin.display()
    );
    write_executable(folder.join("cibadmin"), live);
    // Only the input of the simulation counts here.
    write_executable(folder.join("crm_simulate"), format!("#!/bin/sh\ncp \"$3\" '{}'\n", copy.display()));
    let read_cib = |file: &Path| {
        let output = Command::new(&cibadmin).arg("-Q").env("CIB_file", file).output().unwrap();
        let text = String::from_utf8(output.stdout).unwrap();
        let lines: Vec<String> =
            text.lines().filter(|line| !line.starts_with("<cib ")).map(ToOwned::to_owned).collect();
        assert!(lines.len() > 10, "{}", String::from_utf8_lossy(&output.stderr));
        lines
    };
    for input in [
        "node standby node-2",
        "node maintenance node-2",
        "cluster maintenance on",
        "resource stop slow",
        "resource stop g-web",
        "resource unmanage ms-db",
        "resource ban slow node-1",
    ] {
        let (items, command) = preview_args(input, app.session.situation());
        std::fs::copy(&cib, &file).unwrap();
        let changed = Command::new(tool_path(&command[0])).args(&command[1..]).env("CIB_file", &file).output().unwrap();
        assert!(changed.status.success(), "{input}: {changed:?}");
        let output = run(&folder, &items);
        assert!(output.status.success(), "{input}: {output:?}");
        assert_eq!(read_cib(&copy), read_cib(&file), "{input}");
        assert_ne!(read_cib(&copy), read_cib(&cib), "{input}");
        for left in [&file, &copy] {
            std::fs::remove_file(left).unwrap();
        }
        let _ = std::fs::remove_file(folder.join("real.xml.sig"));
    }
}
