//! `hatui config backup`, the restore of its file, and `hatui agents`.

use std::os::unix::fs::PermissionsExt as _;

use crate::scripts::{CommandOutput, Home, documented, hatui, keys};

/// `FILE` stands for a path with a space.
fn on_demo(home: &Home, call: &str) -> CommandOutput {
    let call = format!("{call} --demo two-nodes").replace(' ', "|");
    hatui(home, &call.replace("FILE", &home.0.join("a b.xml").display().to_string()))
}

/// A home with a backup of the demo, in which a text is replaced.
fn with_backup(name: &str, old: &str, new: &str) -> Home {
    let home = Home::new(name);
    on_demo(&home, "config backup FILE");
    let file = home.0.join("a b.xml");
    let text = std::fs::read_to_string(&file).unwrap();
    assert!(text.contains(old), "{text}");
    std::fs::write(file, text.replace(old, new)).unwrap();
    home
}

#[test]
fn backup_is_private_and_overwrites_only_with_force() {
    let home = Home::new("backup");
    let file = home.0.join("a b.xml");
    std::fs::write(&file, "mine").unwrap();
    let refused = on_demo(&home, "config backup FILE");
    assert!(refused.code == 64 && refused.err.contains("--force"), "{}", refused.err);
    assert_eq!(std::fs::read_to_string(&file).unwrap(), "mine");

    let saved = on_demo(&home, "--read-only pcs config backup --force FILE");
    assert!(saved.code == 0 && saved.out.contains("2 secrets in plain text"), "{}{}", saved.out, saved.err);
    assert_eq!(file.metadata().unwrap().permissions().mode() & 0o777, 0o600);
    assert!(on_demo(&home, "config restore FILE --yes").out.contains("nothing to do"));
}

#[test]
fn restore_is_previewed_and_run_as_an_edit() {
    let home = with_backup("restore", "10.10.0.100", "10.10.0.101");
    for call in ["config restore FILE", "pcs config restore FILE web-ip", "crm configure load update FILE"] {
        let preview = on_demo(&home, &format!("{call} --dry-run"));
        assert!(
            preview.out.contains("10.10.0.101") && preview.out.contains("hatui --demo two-nodes undo"),
            "{call}: {}",
            preview.out
        );
    }
    assert_eq!(on_demo(&home, "config restore FILE").code, 64);
    assert!(on_demo(&home, "config restore FILE --yes").out.contains(": done"));
}

#[test]
fn restore_without_effect_names_the_state_that_it_keeps() {
    let mode = "<nvpair id='mode' name='maintenance-mode' value='true'/></cluster_property_set>";
    let home = with_backup("kept", "</cluster_property_set>", mode);
    let output = on_demo(&home, "config restore FILE --yes");
    assert!(output.code == 0 && output.out.contains("differs: maintenance; to restore"), "{}", output.out);
}

#[test]
fn file_of_another_cluster_is_refused_without_its_name() {
    let home = with_backup("other", "my_cluster", "lab");
    let file = home.0.join("a b.xml");
    std::fs::write(&file, std::fs::read_to_string(&file).unwrap().replace("10.10.0.100", "10.10.0.101")).unwrap();
    let refused = on_demo(&home, "config restore FILE --yes");
    assert!(refused.code == 2 && refused.err.contains("--confirm other-cluster:lab"), "{}", refused.err);
    assert_eq!(on_demo(&home, "config restore FILE --yes --confirm other-cluster:lab").code, 0);
}

#[test]
fn load_takes_commands_and_restore_only_a_whole_cib() {
    let home = with_backup("load", "</cib>", "");
    assert!(on_demo(&home, "plan config restore FILE").out.contains("is no whole CIB"));
    std::fs::write(home.0.join("a b.xml"), "primitive cache Dummy\n").unwrap();
    assert!(on_demo(&home, "plan config restore FILE").out.contains("is no backup"));
    assert!(on_demo(&home, "plan configure load update FILE").out.contains("start cache"));
}

#[test]
fn listing_of_crmsh_is_loaded_with_the_guards_of_a_restore() {
    let home = Home::new("load-listing");
    let listing = "node 1: ha-node-1 attributes standby=on
        location drbd-fence-by-handler-store-store-clone store-clone rule $role=Master -inf: #uname ne ha-node-2
        property cib-bootstrap-options: cluster-name=lab maintenance-mode=true stop-all-resources=true batch-limit=7";
    std::fs::write(home.0.join("a b.xml"), listing).unwrap();

    let preview = on_demo(&home, "configure load update FILE --dry-run").out;
    for shown in
        ["batch-limit", "differs: maintenance, nodes, DRBD's fence constraint", "stop-all", "another cluster: lab"]
    {
        assert!(preview.contains(shown), "{shown}: {preview}");
    }
    let added = preview.lines().filter(|line| line.trim_start().starts_with('+')).collect::<String>();
    assert!(added.contains("batch-limit"), "{preview}");
    assert!(["standby", "drbd-fence", "maintenance", "stop-all"].iter().all(|kept| !added.contains(kept)), "{preview}");
    assert!(on_demo(&home, "configure load update FILE --yes").err.contains("--confirm other-cluster:lab"));
}

#[test]
fn resource_named_like_a_verb_is_still_printed() {
    for verb in ["backup", "restore"] {
        let home = with_backup(verb, "\"web-app\"", &format!("\"{verb}\""));
        let output = hatui(&home, &format!("config|{verb}|--from|{}", home.0.join("a b.xml").display()));
        assert!(output.code == 0 && output.out.contains("nginx"), "{}{}", output.out, output.err);
        assert!(on_demo(&home, &format!("config {verb}")).err.contains("missing argument: FILE"));
    }
}

#[test]
fn each_spelling_lists_or_describes_agents() {
    let home = Home::new("agents");
    for (call, shown, left_out) in [
        ("pcs resource list", "ocf:linbit:drbd\n", "web-app"),
        ("resource agents ocf:heartbeat", "ocf:heartbeat:IPaddr2\n", "linbit"),
        ("crm ra list ocf pacemaker", "ocf:pacemaker:ping\n", "heartbeat"),
        ("stonith list", "stonith:fence_ipmilan\n", "ocf:"),
        ("resource describe ipaddr2", "  ip (required, string", "meta-data"),
        ("ra info ocf:linbit:drbd", "role=", "meta-data"),
        ("stonith describe fence_ipmilan", "passwd (use password)", "passwd (string"),
        ("resource list", "web-app", "ocf:linbit:drbd\n"),
    ] {
        let output = on_demo(&home, call);
        assert!(output.out.contains(shown) && !output.out.contains(left_out), "{call}: {}{}", output.out, output.err);
    }
    assert!(on_demo(&home, "resource list").err.contains("hatui resource agents"));
}

#[test]
fn unknown_agent_is_a_usage_error() {
    let home = Home::new("agent-errors");
    for (call, message) in [
        ("resource describe IPadr2", "did you mean ocf:heartbeat:IPaddr2?"),
        ("resource describe systemd:ngin", "did you mean systemd:nginx?"),
        ("resource describe ocf:../x:y", "invalid name"),
        ("resource describe", "one agent expected"),
        ("stonith list nothing", "no installed agent matches"),
    ] {
        let output = on_demo(&home, call);
        assert!(output.code == 64 && output.err.contains(message), "{call}: {}", output.err);
    }
}

#[test]
fn json_of_an_agent_has_only_documented_keys() {
    let json = on_demo(&Home::new("agent-json"), "resource describe IPaddr2 --json").json();
    let mut written = std::collections::BTreeSet::new();
    keys(&json, "", &mut written);
    assert!(written.contains("agent.parameters[].required"));
    assert_eq!(written.difference(&documented("docs/reference/json/agents.md")).collect::<Vec<_>>(), [""; 0]);
}
