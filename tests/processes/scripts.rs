//! `hatui status`, `events`, `plan`, `run` and `what-if` in scripts: exit codes, standard output and standard error.

use std::collections::BTreeSet;
use std::io::{BufRead as _, BufReader};
use std::path::Path;
use std::process::{Command, Stdio};

use hatui_action::action::Outcome;
use hatui_test_harness::{TempFolder, write_executable};
use serde_json::Value;

/// A temporary home directory, removed after the test.
pub(super) struct Home(pub(super) TempFolder);

impl Home {
    pub(super) fn new(name: &str) -> Self {
        let path = TempFolder::new(&format!("scripts-{name}"));
        Self(path)
    }
}

/// The result of a call.
pub(super) struct CommandOutput {
    pub(super) code: i32,
    pub(super) out: String,
    pub(super) err: String,
}

impl CommandOutput {
    pub(super) fn json(&self) -> Value {
        serde_json::from_str(&self.out).unwrap_or_else(|error| panic!("{error}: {}", self.out))
    }
}

/// Calls hatui with the arguments between `|`.
pub(super) fn hatui(home: &Home, call: &str) -> CommandOutput {
    let output = Command::new(env!("CARGO_BIN_EXE_hatui"))
        .args(call.split('|'))
        .env("HOME", &home.0)
        .env("XDG_STATE_HOME", home.0.join("state"))
        .env_remove("HATUI_CONFIG")
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).unwrap();
    CommandOutput { code: output.status.code().unwrap(), out: text(output.stdout), err: text(output.stderr) }
}

/// The expected result of a call: exit code, and parts of standard output and standard error.
const CALLS: &[(&str, i32, &str, &str)] = &[
    ("plan|--demo|two-nodes|resource|move|web|ha-node-2", 0, "start web-app on ha-node-2", ""),
    (
        "plan|--demo|two-nodes|node standby ha-node-1",
        0,
        "fence-ha-node-2 cannot run until ha-node-1 is online again",
        "",
    ),
    ("plan|--demo|split-brain|drbd|resolve|store|--keep|ha-node-1", 0, "drbdadm connect --discard-my-data store", ""),
    (
        "run|--demo|split-brain|--yes|--confirm|ha-node-1|drbd resolve store --keep ha-node-1",
        64,
        "keeping ha-node-1 loses",
        "the action affects ha-node-2, but --confirm names ha-node-1",
    ),
    (
        "run|--demo|two-nodes|--yes|resource delete store-fs --force",
        2,
        "replicated data",
        "--confirm data-loss:web-app",
    ),
    ("run|--demo|two-nodes|--yes|--confirm|data-loss:web-app|resource delete store-fs", 0, "done", ""),
    ("plan|--demo|two-nodes|resource meta store-clone promoted-max=2", 0, "lacks allow-two-primaries", ""),
    ("plan|--demo|two-nodes|node online ha-node-1", 0, "nothing to do: ha-node-1 is not in standby", ""),
    ("plan|--demo|two-nodes|--ascii|node online ha-node-1", 0, "nothing to do: ha-node-1 is not in standby", ""),
    (
        "plan|--demo|two-nodes|node fly ha-node-1",
        64,
        "",
        "hatui: unknown command `node fly`\n  fix:   hatui --demo two-nodes node -h",
    ),
    ("plan|--demo|two-nodes|resource move web ha-node-1", 0, "nothing to do: web already runs on ha-node-1", ""),
    (
        "plan|--demo|two-nodes|node standby ha-node-7",
        64,
        "",
        "hatui: no such node: ha-node-7\n  fix:   choose one of: ha-node-1, ha-node-2",
    ),
    ("run|--demo|two-nodes|--yes|resource move web ha-node-7", 64, "", "fix:   choose one of: ha-node-1, ha-node-2"),
    ("plan|--demo|two-nodes|resource move nothing ha-node-2", 64, "", "hatui: no such resource: nothing"),
    (
        "plan|--demo|two-nodes|resource mve web",
        64,
        "",
        "`\n  fix:   hatui --demo two-nodes plan resource move RESOURCE [NODE]",
    ),
    ("run|--demo|two-nodes|--yes|resource stop store-clone --promoted", 64, "", "unknown option: --promoted"),
    ("run|--demo|two-nodes|restart|web", 64, "", "fix:   hatui --demo two-nodes resource restart RESOURCE"),
    ("run|--demo|two-nodes|stonith|history", 64, "", "fix:   hatui --demo two-nodes stonith history"),
    ("run|--demo|two-nodes|fly", 64, "", "fix:   hatui -h"),
    ("node|standby|ha-node-2|--demo|two-nodes", 64, "Preview: standby ha-node-2", "fix:   add --yes"),
    ("--yes|pcs node online ha-node-1|--demo|two-nodes", 0, "nothing to do", ""),
    ("--read-only|cluster|start|--demo|two-nodes", 64, "", "the cluster is read-only"),
    ("cluster", 64, "", "survive"),
    ("resource|mve|check", 64, "", "fix:   hatui resource move RESOURCE"),
    ("plan|--demo|two-nodes|resource move web ha-node-2", 0, "Preview: move web to ha-node-2\n", ""),
    ("status|--all", 64, "", "hatui/clusters.toml: see"),
    (
        "plan|--demo|two-nodes|node standby",
        64,
        "",
        "missing argument: NODE…\n  fix:   hatui --demo two-nodes plan node standby NODE…",
    ),
    ("plan|--demo|nowhere|node standby ha-node-1", 64, "", "no such scenario: nowhere"),
    (
        "run|--demo|two-nodes|--yes|node standby ha-node-2",
        0,
        "● standby ha-node-2: done in",
        "put ha-node-2 in standby …",
    ),
    ("run|--demo|two-nodes|--yes|node online ha-node-1", 0, "nothing to do: ha-node-1 is not in standby", ""),
    (
        "why|--demo|two-nodes|web",
        0,
        "  web must run with store-clone (Promoted), which is on ha-node-1\n    constraint web-with-store",
        "",
    ),
    ("why|--demo|two-nodes|web", 0, "ha-node-2  is allowed here: follows store-clone (Promoted)", ""),
    ("why|--demo|two-nodes|nothing", 64, "", "hatui: no such resource: nothing"),
    (
        "logs|--demo|two-nodes|web-ip",
        0,
        " ha-node-1 pacemaker-controld: notice: Result of start operation for web-ip",
        "",
    ),
    ("logs|--demo|two-nodes|ha-node-2", 0, "operation for store on ha-node-2: ok", ""),
    ("logs|--demo|two-nodes|nothing", 64, "", "hatui: no such node or resource: nothing"),
    (
        "status|--demo|two-nodes|--line",
        0,
        "; my_cluster (SIMULATED): 2 of 2 nodes online, quorum yes, no service down; 2026-01-0",
        "",
    ),
    ("events|--demo|two-nodes", 0, "  info      web-app Started on ha-node-1 (history, source: ha-node-", ""),
    // Without confirmation, the plan is printed and not run.
    (
        "run|--demo|two-nodes|node standby ha-node-2",
        64,
        "Preview: standby ha-node-2",
        "not started: not confirmed\n  fix:   add --yes",
    ),
    ("fence|ha-node-2|--demo|two-nodes", 64, "Preview: fence ha-node-2", "fix:   add --yes --confirm ha-node-2\n"),
    ("resource|delete|store-fs|--demo|two-nodes", 2, "replicated data", "anyway: --yes --confirm data-loss:web-app\n"),
    (
        "run|--demo|two-nodes|--yes|node fence ha-node-2",
        64,
        "Preview: fence ha-node-2 (reboot)",
        "fix:   add --confirm ha-node-2",
    ),
    (
        "run|--demo|two-nodes|--yes|--confirm|ha-node-1|node fence ha-node-2",
        64,
        "Preview: fence ha-node-2 (reboot)",
        "the action affects ha-node-2, but --confirm names ha-node-1",
    ),
    (
        "run|--demo|two-nodes|--yes|--confirm|ha-node-2|node fence ha-node-2",
        0,
        "● fence ha-node-2 (reboot): done in",
        "power-cycle ha-node-2 …",
    ),
    // The name alone does not confirm the statement.
    (
        "run|--demo|two-nodes|--yes|--confirm|ha-node-1 ha-node-2|node standby ha-node-1 ha-node-2",
        64,
        "no other node can run resources",
        "confirm the statement \"I know what this does\"",
    ),
    (
        "run|--demo|two-nodes|--yes|--confirm|ha-node-1 ha-node-2|--i-know-what-this-does|node standby ha-node-1 ha-node-2",
        0,
        "● standby ha-node-1, ha-node-2: done in",
        "put ha-node-2 in standby …",
    ),
];

#[test]
fn run_exit_code_matches_outcome() {
    let home = Home::new("calls");
    for (call, code, out, err) in CALLS {
        let output = hatui(&home, call);
        assert_eq!(output.code, *code, "{call}\n{}{}", output.out, output.err);
        assert!(output.out.contains(out), "{call}\n{}", output.out);
        assert!(output.err.contains(err), "{call}\n{}", output.err);
        assert!(output.out.is_empty() == out.is_empty(), "{call}\n{}", output.out);
        assert!(!call.contains("--ascii") || output.out.is_ascii(), "{call}");
    }
    assert!(!home.0.join("state").exists(), "what is done to a simulated cluster is kept nowhere");
}

#[test]
fn every_outcome_has_its_exit_code() {
    for (outcome, code) in [
        (Outcome::Done, 0),
        (Outcome::DoneWithWarnings, 1),
        (Outcome::NotDone, 2),
        (Outcome::Cancelled, 2),
        (Outcome::Unknown, 3),
        (Outcome::Moved(Vec::new()), 4),
    ] {
        assert_eq!(outcome.exit_code(), code, "{outcome:?}");
    }
}

#[test]
fn unknown_cluster_exits_with_3_and_json_error() {
    let home = Home::new("nothing");
    // No process listens there.
    assert_eq!(hatui(&home, "events|--node|127.0.0.1:1|--wait|2").code, 3);
    for call in ["plan|node standby x", "run|--yes|node standby x", "what-if|matrix"] {
        let plain = hatui(&home, &format!("{call}|--node|127.0.0.1:1|--wait|2"));
        assert_eq!((plain.code, plain.out.as_str()), (3, ""), "{call}\n{}", plain.err);
        assert!(plain.err.starts_with("hatui: cluster status unknown\n  cause: no node"), "{}", plain.err);
        let output = hatui(&home, &format!("{call}|--json|--node|127.0.0.1:1|--wait|2"));
        assert_eq!((output.code, &output.err), (3, &plain.err), "{call}");
        let json = output.json();
        assert_eq!(json["error"]["what"], "cluster status unknown", "{call}");
        assert!(json["error"]["helps"].as_str().is_some_and(|fix| fix.contains("hatui status")), "{call}");
        assert!(json["simulated"] == false && (json["state"] == "unknown" || json["outlook"] == "unknown"), "{json}");
    }
}

/// Every key of a value, as `commands[].argv`.
pub(super) fn keys(value: &Value, path: &str, found: &mut BTreeSet<String>) {
    match value {
        Value::Object(map) => {
            for (key, value) in map {
                let path = if path.is_empty() { key.clone() } else { format!("{path}.{key}") };
                found.insert(path.clone());
                keys(value, &path, found);
            }
        }
        Value::Array(list) => list.iter().for_each(|value| keys(value, &format!("{path}[]"), found)),
        _ => {}
    }
}

pub(super) fn documented(document: &str) -> BTreeSet<String> {
    let text = std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(document)).unwrap();
    let rows = text.lines().filter_map(|line| line.strip_prefix("| `"));
    rows.filter_map(|line| line.split('`').next()).map(ToOwned::to_owned).collect()
}

#[test]
fn json_keys_match_documentation() {
    let home = Home::new("keys");
    let mut written = BTreeSet::new();
    let mut tops: Option<BTreeSet<String>> = None;
    for (call, state) in [
        ("plan|--demo|two-nodes|resource move web ha-node-2", "ready"),
        ("plan|--demo|two-nodes|resource meta web priority=2", "ready"),
        ("plan|--demo|two-nodes|node online ha-node-1", "refused"),
        ("run|--demo|two-nodes|--yes|node standby ha-node-1", "over"),
        ("plan|--node|127.0.0.1:1|--wait|2|node standby x", "unknown"),
    ] {
        let json = hatui(&home, &format!("{call}|--json")).json();
        assert_eq!((json["hatui_plan"].as_u64(), json["state"].as_str()), (Some(2), Some(state)), "{call}");
        let top: BTreeSet<String> = json.as_object().unwrap().keys().cloned().collect();
        assert_eq!(tops.get_or_insert(top.clone()), &top, "{call}: every key is always there");
        keys(&json, "", &mut written);
    }
    // `claims.md` has the keys within a claim.
    written.retain(|path| !path.contains("claim."));
    let documented_keys = documented("docs/reference/json/plan.md");
    let missing: Vec<_> = written.difference(&documented_keys).collect();
    assert!(missing.is_empty(), "not in docs/reference/json/plan.md: {missing:#?}");
    let stale: Vec<_> = documented_keys.difference(&written).collect();
    assert!(stale.is_empty(), "only in docs/reference/json/plan.md: {stale:#?}");
    let what_if = hatui(&home, "what-if|matrix|--json|--node|127.0.0.1:1|--wait|2").json();
    let mut written = BTreeSet::new();
    keys(&what_if, "", &mut written);
    let missing: Vec<_> = written.difference(&documented("docs/reference/json/what-if.md")).cloned().collect();
    assert!(missing.is_empty(), "not in docs/reference/json/what-if.md: {missing:#?}");
    let why = hatui(&home, "why|web|--demo|two-nodes|--json").json();
    let mut written = BTreeSet::new();
    keys(&why, "", &mut written);
    let missing: Vec<_> = written.difference(&documented("docs/reference/json/why.md")).cloned().collect();
    assert!(missing.is_empty(), "not in docs/reference/json/why.md: {missing:#?}");
    let logs = hatui(&home, "logs|web|--demo|two-nodes|--json").out;
    let mut written = BTreeSet::new();
    keys(&serde_json::from_str(logs.lines().next().unwrap()).unwrap(), "", &mut written);
    assert_eq!(written, documented("docs/reference/json/logs.md"));
}

#[test]
fn events_print_documented_json_lines_and_follow_until_sigint() {
    let home = Home::new("events");
    let output = hatui(&home, "events|--demo|two-nodes|--json");
    let mut written = BTreeSet::new();
    let mut last = String::new();
    for line in output.out.lines() {
        let event: Value = serde_json::from_str(line).unwrap();
        assert_eq!(event["from_history"], true, "{line}");
        let at = event["at"].as_str().unwrap().to_owned();
        assert!(last <= at, "oldest first: {}", output.out);
        last = at;
        keys(&event, "", &mut written);
    }
    assert_eq!(written, documented("docs/reference/json/events.md"));
    let mut following = Command::new(env!("CARGO_BIN_EXE_hatui"))
        .args(["events", "--demo", "two-nodes", "--follow"])
        .env("HOME", &home.0)
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut first = String::new();
    BufReader::new(following.stdout.take().unwrap()).read_line(&mut first).unwrap();
    assert!(first.contains("(history, source: "), "{first}");
    assert!(following.try_wait().unwrap().is_none(), "it goes on");
    hatui_test_harness::kill_command().args(["-INT", &following.id().to_string()]).status().unwrap();
    assert_eq!(following.wait().unwrap().code(), Some(0));
}

#[test]
fn connect_defaults_to_configured_nodes() {
    let home = Home::new("connect");
    let (ssh, clusters) = (home.0.join("ssh"), home.0.join("clusters.toml"));
    write_executable(&ssh, "#!/bin/sh\necho \"$@\"\n");
    let text = "[cluster.shop]\nnodes = [\"ha-node-8\", \"admin@ha-node-9:2222\"]\nuser = \"root\"\n";
    std::fs::write(&clusters, text).unwrap();
    let output = Command::new(env!("CARGO_BIN_EXE_hatui"))
        .arg("connect")
        .env("HOME", &home.0)
        .env("HATUI_CONFIG", &clusters)
        .env("PATH", format!("{}:/usr/bin:/bin", home.0.display()))
        .stdin(Stdio::null())
        .output()
        .unwrap();
    let ssh_args = String::from_utf8(output.stdout).unwrap();
    assert_eq!(ssh_args, "-l root -- ha-node-8 true\n-l admin -p 2222 -- ha-node-9 true\n", "{:?}", output.stderr);
}

#[test]
fn provision_init_never_overwrites_and_plan_out_works_offline() {
    let home = Home::new("provision");
    let file = home.0.join("shop.toml").display().to_string();
    let first = hatui(&home, &format!("provision|init|{file}"));
    assert!(first.code == 0 && first.out.contains("hatui provision plan"), "{}{}", first.out, first.err);
    let text = std::fs::read_to_string(&file).unwrap();
    assert_eq!(hatui(&home, "provision|init|-").out, text);
    let again = hatui(&home, &format!("provision|init|{file}"));
    assert!(again.code == 69 && again.err.contains("File exists"), "{}", again.err);
    let folder = home.0.join("files");
    let files = hatui(&home, &format!("provision|plan|{file}|--out|{}", folder.display()));
    assert!(files.code == 0 && folder.join("ha-node-2/etc/corosync/corosync.conf").is_file(), "{}", files.out);
    let service = std::fs::read_to_string(folder.join("ha-node-1/etc/hatui/cib-service-store.xml")).unwrap();
    assert!(service.contains(r#"type="IPaddr2""#), "{service}");
    std::fs::write(&file, "name = \"no spaces\"\n").unwrap();
    let invalid = hatui(&home, &format!("provision|plan|{file}|--json"));
    assert!(invalid.code == 64 && invalid.err.contains("name: `no spaces`: "), "{}", invalid.err);
    assert!(invalid.json()["error"]["why"].as_str().unwrap().contains("node: 0 nodes"), "{}", invalid.out);
    assert_eq!(hatui(&home, "provision").code, 64);
}

#[test]
fn plan_out_masks_a_plain_key_of_a_fence_device() {
    let home = Home::new("provision-key");
    let file = home.0.join("shop.toml");
    let fencing = "[fencing]\nagent = 'fence_ipmilan'\nhexadecimal_kg = 'C0FFEE42'";
    std::fs::write(&file, format!("{}\n{fencing}", hatui_provision::EXAMPLE)).unwrap();
    let paths = hatui(&home, &format!("provision|plan|{}|--out|{}", file.display(), home.0.join("files").display()));
    let files: String = paths.out.lines().map(|path| std::fs::read_to_string(path).unwrap()).collect();
    assert!(files.contains(r#"name="hexadecimal_kg" value="****""#) && !files.contains("C0FFEE42"), "{}", paths.err);
}

#[test]
fn plan_out_fails_for_unreadable_machines() {
    if !hatui_test_harness::require_ssh() {
        return;
    }
    let home = Home::new("provision-away");
    let (file, folder) = (home.0.join("shop.toml"), home.0.join("files"));
    let nodes = ["127.0.0.1", "127.0.0.2"].map(|address| {
        let number = &address[8..];
        format!("[[node]]\nname = \"away-{number}\"\naddress = \"{address}\"\n")
    });
    let text = format!("name = \"shop\"\n{}[[volume]]\nname = \"store\"\nmount = \"/srv/store\"\n", nodes.concat());
    std::fs::write(&file, text).unwrap();
    let output = hatui(&home, &format!("provision|plan|{}|--out|{}", file.display(), folder.display()));
    assert!(output.code == 3 && output.err.contains("away-2: cannot be read"), "{} {}", output.code, output.err);
}

#[test]
fn run_prints_the_warnings_before_the_first_step() {
    let home = Home::new("warnings");
    let call = "run|--demo|two-nodes|--yes|--confirm|ha-node-2|drbd disconnect store ha-node-2";
    let text = hatui(&home, call);
    let json = hatui(&home, &call.replace("--yes", "--yes|--json"));
    assert_eq!(json.json()["state"], "over");
    for output in [text, json] {
        assert!(output.err.starts_with("danger: store: redundancy reduced"), "{}", output.err);
    }
}

#[test]
fn errors_of_the_parser_have_the_form_of_all_errors() {
    let home = Home::new("parser-errors");
    for (call, what, fix) in [
        ("ban|web", "unknown command `ban`", "hatui resource ban RESOURCE [NODE]"),
        ("start|web", "unknown command `start`", "hatui resource start RESOURCE"),
        ("stats", "unknown command `stats`; did you mean status?", "hatui -h"),
        ("provision|start", "unknown command `start`", "hatui provision -h"),
        ("status|--jsn", "unknown option: --jsn; did you mean --json?", "hatui status -h"),
        ("node|standby|a|--bogus", "unknown option: --bogus", "hatui node standby -h"),
        ("logs|a|b", "unexpected argument: b", "hatui logs -h"),
        ("logs|a|password=hunter2", "unexpected argument: password=***", "hatui logs -h"),
        ("logs", "missing argument: NODE|RESOURCE", "hatui logs -h"),
        ("provision|complete|--details", "missing argument: --dry-run", "hatui provision complete -h"),
        ("status|-c", "--cluster needs a value", "hatui status -h"),
        (
            "rolling|--reboot|nevr",
            "invalid value `nevr` for --reboot; did you mean never?",
            "choose one of: never, if-needed, always",
        ),
        ("status|--wait|0", "invalid value `0` for --wait", "write whole seconds from 1 to 600"),
        ("demo|--seed|x", "invalid value `x` for --seed", "write a whole number"),
        ("status|--json=1", "invalid value `1` for --json", "leave the value out"),
        ("status|--line|--json", "--line cannot be used with --json", "leave one out"),
        ("status|--json|--json", "--json is given twice", "leave one out"),
        ("-c|a|status|--demo", "--cluster cannot be used with --demo", "hatui status -h"),
    ] {
        let output = hatui(&home, call);
        assert_eq!((output.code, output.out.as_str()), (64, ""), "{call}");
        assert_eq!(output.err, format!("hatui: {what}\n  fix:   {fix}\n"), "{call}");
    }
}
