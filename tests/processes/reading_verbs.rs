//! What users of pcs and crmsh type to look at a cluster.

use crate::scripts::{CommandOutput, Home, hatui};

fn on_demo(home: &Home, call: &str) -> CommandOutput {
    hatui(home, &format!("--read-only {call} --demo last-night").replace(' ', "|"))
}

#[test]
fn each_verb_prints_its_part_under_the_verdict() {
    let home = Home::new("reading-verbs");
    let whole = on_demo(&home, "pcs status --full");
    for (call, shown, left_out) in [
        ("pcs resource", "store-clone", "NODES"),
        ("resource status web-ip", "web-ip", "store-fs"),
        ("pcs status resources node=ha-node-1", "fence-ha-node-2", "fence-ha-node-1"),
        ("crm node show ha-node-1", "ha-node-1  online", "ha-node-2  online"),
        ("drbd status", "Primary", "RESOURCES"),
        ("quorum status", "votes 2", "Primary"),
        ("stonith status", "fence-ha-node-1", "store-clone"),
        ("stonith history", "ha-node-1  reboot done", "none"),
        ("stonith history show ha-node-2", "none", "reboot"),
        ("resource failcount show web", "web-app on ha-node-2: fail count 1", "none"),
        ("crm resource failcount web-app show ha-node-1", "none", "fail count"),
    ] {
        let output = on_demo(&home, call);
        let (head, part) = output.out.split_once("\n\n").unwrap_or_else(|| panic!("{call}: {}", output.err));
        assert!(part.contains(shown) && !part.contains(left_out), "{call}: {part}");
        assert_eq!((output.code, head.split(':').next()), (whole.code, whole.out.split(':').next()), "{call}");
    }
}

#[test]
fn wrong_names_and_changes_are_refused() {
    let home = Home::new("reading-errors");
    for (call, message) in [
        ("resource status wbe", "did you mean web?"),
        ("drbd status stroe", "did you mean store?"),
        ("resource status web --json", "cannot be used with"),
        ("resource failcount web-app delete ha-node-2", "hatui --demo last-night resource cleanup"),
        ("stonith history cleanup", "is not supported"),
        ("cluster reload corosync", "only if all nodes have the same"),
    ] {
        let output = on_demo(&home, call);
        assert!(output.code == 64 && output.err.contains(message), "{call}: {}", output.err);
    }
}

#[test]
fn part_without_data_is_unknown() {
    let home = Home::new("reading-unknown");
    let config = home.0.join("ssh_config");
    std::fs::write(&config, "ProxyCommand false\n").unwrap();
    for verb in ["resource failcount web", "stonith history", "drbd status store"] {
        let output = hatui(&home, &format!("{verb}|--node|127.0.0.1|--wait|1|--ssh-config|{}", config.display()));
        assert!(output.code == 3 && output.out.contains("\n  unknown: no "), "{verb}: {}", output.out);
    }
}
