//! `hatui plan` and `hatui run` with the demo cluster.

use std::process::{Command, Output};

use hatui_test_harness::TempFolder;

fn hatui(args: &[&str]) -> Output {
    let home = TempFolder::new("plan");
    Command::new(env!("CARGO_BIN_EXE_hatui"))
        .args(args)
        .env("HOME", &home)
        .env_remove("XDG_STATE_HOME")
        .env_remove("XDG_CONFIG_HOME")
        .output()
        .unwrap()
}

fn code_and_output(output: &Output) -> (i32, String, String) {
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).into_owned();
    (output.status.code().unwrap(), text(&output.stdout), text(&output.stderr))
}

#[test]
fn each_command_of_a_plan_has_its_own_line_for_copying() {
    let (code, text, _) = code_and_output(&hatui(&["plan", "--demo", "two-nodes", "resource move web ha-node-2"]));
    assert_eq!(code, 0, "{text}");
    let (_, json, _) =
        code_and_output(&hatui(&["plan", "--json", "--demo", "two-nodes", "resource move web ha-node-2"]));
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    let commands = json["commands"].as_array().unwrap();
    assert_eq!(commands.len(), 2, "{json}");
    for command in commands {
        let argv = command["argv"].as_array().unwrap().iter().map(|word| word.as_str().unwrap());
        let mut argv: Vec<&str> = argv.collect();
        // The expiry time of the constraint differs in each run: only the text before it is compared.
        let last = argv.pop().unwrap().split("end=").next().unwrap();
        let line = text.lines().find(|line| line.contains(last)).unwrap_or_else(|| panic!("{last}\n{text}"));
        assert!(line.trim_start().starts_with(&argv.join(" ")), "{line}");
        assert!(!line.contains("-1# "), "no prompt before it: {line}");
    }
}

#[test]
fn the_dry_run_of_drbdadm_is_in_the_json_too() {
    let (code, json, _) =
        code_and_output(&hatui(&["plan", "--json", "--demo", "two-nodes", "drbd verify store ha-node-1"]));
    let json: serde_json::Value = serde_json::from_str(&json).unwrap();
    assert_eq!(code, 0, "{json}");
    assert_eq!(json["preview"]["dry_run"][0], "drbdsetup verify store 1 0", "{json}");
}

/// A wrong name means that the caller expects another target.
#[test]
fn wrong_confirm_name_is_refused() {
    let run = |confirm: &[&str], command: &str| {
        code_and_output(&hatui(&[&["run", "--demo", "two-nodes", "--yes"], confirm, &[command]].concat()))
    };
    for (confirm, command, expected) in [
        (
            &["--confirm", "ha-node-2"][..],
            "node standby ha-node-1",
            "the action affects ha-node-1, but --confirm names ha-node-2",
        ),
        (
            &["--confirm", "ha-node-1"],
            "node standby ha-node-1 ha-node-2",
            "the action affects ha-node-1 ha-node-2, but --confirm names ha-node-1",
        ),
        (&[], "node standby ha-node-1 ha-node-2", "confirm it with the name ha-node-1 ha-node-2"),
        (
            &["--confirm", "ha-node-2"],
            "node fence ha-node-1",
            "the action affects ha-node-1, but --confirm names ha-node-2",
        ),
        (&[], "node fence ha-node-1", "confirm it with the name ha-node-1"),
    ] {
        let (code, text, error) = run(confirm, command);
        assert_eq!(code, 64, "{command}: {text}{error}");
        assert!(error.contains(expected), "{command}: {error}");
    }
}
