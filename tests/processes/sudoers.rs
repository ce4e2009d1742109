//! The rules of `hatui sudoers --act`: they allow every command that hatui runs by sudo, and none with another option.
//!
//! Uses the real sudo as root with the packages of `.ci/packages`; else that test prints `skipped`.

use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;
use std::time::Duration;

use hatui::commands::sudoers::{Allow, text as sudoers};
use hatui_action::action::Lease;
use hatui_action::situation::{ActionTarget, DrbdTask, FenceAction, native};
use hatui_base::wire::{Argv, Stamp};
use hatui_model::model::{CibVersion, ConnectionErrorKind, DrbdName, NodeName, ResourceId};
use hatui_model::observe::{sudo_refused, tool_error};
use hatui_test_harness::{Sandbox, TempFolder, require_file};
use regex::Regex;

/// The queries that are run on demand.
fn query_commands() -> Vec<Argv> {
    let web = ResourceId::new("web");
    vec![
        native::why(&web, None),
        native::why(&web, Some(&NodeName::new("ha-node-1"))),
        native::revision(),
        native::resources(),
        native::addresses(),
        native::drbd_file(),
        native::drbd_in_force(false),
        native::drbd_in_force(true),
        native::whole_cib(),
        native::check_device(&web),
        Argv::new("stonith_admin").args(["--list", "ha-node-1"]),
    ]
}

/// Every form of a command that hatui runs, for actions and queries.
fn all_commands() -> Vec<Argv> {
    let (node, web, r0) = (NodeName::new("ha-node-1"), ResourceId::new("web"), DrbdName::new("r0"));
    let lease = |role, keep| Lease::new(&web, &node, role, keep, Stamp::from_secs(1_800_000_000));
    let mut all = query_commands();
    all.extend([
        native::standby(&node),
        native::online(&node),
        native::claim(CibVersion { admin_epoch: 0, epoch: 17, num_updates: 4 }),
        native::controller_state(&node),
        native::node_maintenance(&node, true),
        native::node_maintenance(&node, false),
        native::cluster_maintenance(true),
        native::cluster_maintenance(false),
        native::meta(&web, "target-role", Some("Stopped")),
        native::meta(&web, "target-role", None),
        native::meta(&web, "is-managed", Some("false")),
        native::meta(&web, "maintenance", Some("true")),
        native::ban(&web, &node, None),
        native::ban(&web, &node, Some("Master")),
        native::ban(&web, &node, Some("Promoted")),
        lease(None, false).add(),
        lease(Some("Promoted"), false).add(),
        lease(Some("Master"), true).add(),
        lease(None, false).remove(),
    ]);
    for of in [
        ActionTarget::Cluster,
        ActionTarget::Node(node.clone()),
        ActionTarget::Resource(web.clone()),
        ActionTarget::ResourceOn(web.clone(), node.clone()),
    ] {
        all.extend([native::cleanup(&of), native::refresh(&of)]);
    }
    for mode in [FenceAction::Reboot, FenceAction::Off, FenceAction::On, FenceAction::Confirm] {
        all.push(native::fence(&node, mode, Duration::from_mins(1)));
    }
    for task in DrbdTask::ALL {
        let command = native::drbd(task, &r0);
        all.extend([native::dry_run(&command), command]);
    }
    let discard = native::drbd_discard(&r0);
    all.extend([native::dry_run(&discard), discard]);
    all.extend([Some(4096), None].map(|size| native::snapshot("store-before-1800000000", size, "vg0/store")));
    let id = "drbd-fence-by-handler-r0-web";
    all.extend([true, false].map(|is_there| native::promote_only_on(&node, &web, id, "Master", is_there)));
    // The commands of the program that reads the copies.
    let lvs =
        "--noheadings --nosuffix --units k --separator / -o vg_name,lv_name,lv_size,vg_free,pool_lv /dev/vg0/store";
    let tools = [("drbdsetup", "get-gi r0 1 0"), ("drbdsetup", "get-gi 0"), ("drbdsetup", "show r0"), ("lvs", lvs)];
    all.extend(["dump", "list"].map(|query| Argv::new("sbd").args(["-d", "/dev/disk/by-id/scsi-1", query])));
    all.extend(tools.map(|(tool, args)| Argv::new(tool).args(args.split(' '))));
    all
}

/// A rule: a tool, and its arguments as text or regular expression.
fn rules(text: &str) -> Vec<(String, String)> {
    let rules = text.lines().filter_map(|line| line.split_once("NOPASSWD: ")).map(|(_, rule)| rule);
    rules.filter_map(|rule| rule.split_once(' ')).map(|(tool, rest)| (tool.to_owned(), rest.to_owned())).collect()
}

fn rule_matches((tool, arguments): &(String, String), argv: &Argv) -> bool {
    let line = argv.arguments().join(" ");
    let same = if arguments.starts_with('^') {
        Regex::new(arguments).unwrap().is_match(&line)
    } else {
        arguments.replace('\\', "") == line
    };
    same && *tool == format!("/usr/sbin/{}", argv.program())
}

#[test]
fn preview_rules_allow_all_queries() {
    let rules = rules(&sudoers("night", Allow::Preview));
    for argv in query_commands() {
        assert!(rules.iter().any(|rule| rule_matches(rule, &argv)), "no rule for {argv}");
    }
}

#[test]
fn action_rules_and_commands_cover_each_other() {
    let (rules, commands) = (rules(&sudoers("night", Allow::Act)), all_commands());
    for argv in &commands {
        assert!(rules.iter().any(|rule| rule_matches(rule, argv)), "no rule for {argv}");
    }
    for rule in rules.iter().filter(|(_, arguments)| arguments.starts_with('^')) {
        assert!(commands.iter().any(|argv| rule_matches(rule, argv)), "nothing needs {rule:?}");
        // An older sudo takes these for patterns of a shell, where an asterisk matches anything, and a comma or colon is an error.
        assert!(!rule.1.contains(['*', ',', ':']), "{rule:?}");
    }
}

/// The watchers find a snapshot by its name.
#[test]
fn action_rules_allow_only_snapshots_that_hatui_reports() {
    let rules = rules(&sudoers("night", Allow::Act));
    let is_allowed = |name| rules.iter().any(|rule| rule_matches(rule, &native::snapshot(name, None, "vg0/store")));
    assert_eq!(["store-before-1800000000", "store-before-1", "store"].map(is_allowed), [true, false, false]);
}

/// The programs of a sudo, and the value of `--for` to try on them.
struct Sudo {
    dialect: &'static str,
    program: String,
    visudo: String,
}

impl Sudo {
    fn classic(dialect: &'static str) -> Self {
        Self { dialect, program: "sudo".to_owned(), visudo: "/usr/sbin/visudo".to_owned() }
    }

    /// The sudo-rs of Debian 13.
    fn in_rust() -> Option<Self> {
        let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lab/rust-tools");
        let is_root = rustix::process::geteuid().is_root();
        let made =
            is_root.then(|| Command::new(script).output().ok()).flatten().filter(|output| output.status.success());
        hatui_test_harness::require(made.is_some(), "root, and tests/lab/rust-tools to succeed");
        let folder = String::from_utf8(made?.stdout).unwrap().trim().to_owned();
        Some(Self { dialect: "sudo-rs", program: format!("{folder}/sudo"), visudo: format!("{folder}/visudo") })
    }

    fn rules(&self) -> String {
        let arguments = ["sudoers", "--user", "nobody", "--act", "--for", self.dialect];
        String::from_utf8(Command::new(env!("CARGO_BIN_EXE_hatui")).args(arguments).output().unwrap().stdout).unwrap()
    }
}

/// The command lines that sudo allows to a user with only these rules. A sandbox has them for
/// `/etc/sudoers`, and stand-ins for the tools.
fn allowed(sudo: &Sudo, text: &str, lines: &[Vec<String>]) -> Option<Vec<bool>> {
    let folder = TempFolder::new("sudoers");
    let at = |name: &str| folder.join(name).display().to_string();
    let put = |name: &str, text: &str, mode: u32| {
        std::fs::write(folder.join(name), text).unwrap();
        std::fs::set_permissions(folder.join(name), std::fs::Permissions::from_mode(mode)).unwrap();
    };
    std::fs::create_dir_all(folder.join("sbin")).unwrap();
    for line in lines {
        put(&line[0].replace("/usr/", ""), "#!/bin/sh\n", 0o755);
    }
    put("rules", &format!("root ALL=(ALL) ALL\n{text}"), 0o440);
    let Sudo { program, visudo, .. } = sudo;
    let (rules, tools) = (at("rules"), at("sbin"));
    let mut script =
        format!("mount --bind {rules} /etc/sudoers && {visudo} -c >&2 && mount --bind {tools} /usr/sbin || exit\n");
    script.extend(lines.iter().map(|line| {
        let quoted: Vec<String> = line.iter().map(|word| format!("'{}'", word.replace('\'', "'\\''"))).collect();
        format!("{program} -l -U nobody -- {} >/dev/null 2>&1; echo $?\n", quoted.join(" "))
    }));
    put("script", &script, 0o600);
    let sandbox = Sandbox::start().filter(|_| require_file(visudo))?;
    let output = sandbox.command("sh").arg(at("script")).output().unwrap();
    assert!(output.status.success(), "visudo: {}", String::from_utf8_lossy(&output.stderr));
    Some(String::from_utf8(output.stdout).unwrap().lines().map(|code| code == "0").collect())
}

#[test]
fn sudo_allows_hatui_commands_and_refuses_extra_options() {
    assert_exact(&Sudo::classic("sudo"), &all_commands());
}

/// No sudo before 1.9.10 is at hand. These rules use only what the manual of 1.9.5 has: fixed commands.
#[test]
fn rules_without_regular_expressions_are_accepted_and_no_wider() {
    let newest = rules(&sudoers("nobody", Allow::Act));
    for sudo in [Some(Sudo::classic("old-sudo")), Sudo::in_rust()].into_iter().flatten() {
        let text = sudo.rules();
        for (tool, arguments) in rules(&text) {
            assert!(!arguments.contains(['^', '*', '?']), "{arguments}");
            let argv = Argv::new(tool.trim_start_matches("/usr/sbin/")).args(arguments.replace('\\', "").split(' '));
            assert!(newest.iter().any(|rule| rule_matches(rule, &argv)), "wider than for the newest sudo: {argv}");
        }
        assert!(text.contains("# Left out: all actions of DRBD"), "{text}");
        let without_names = [native::whole_cib(), native::addresses(), native::cluster_maintenance(true)];
        assert_exact(&sudo, &without_names);
    }
}

/// Checks that a sudo allows these commands and all fixed rules, and none of them with another option.
fn assert_exact(sudo: &Sudo, commands: &[Argv]) {
    let text = sudo.rules();
    let line = |tool: &str, arguments: &[String]| [&[tool.to_owned()][..], arguments].concat();
    let mut wanted: Vec<Vec<String>> =
        commands.iter().map(|argv| line(&format!("/usr/sbin/{}", argv.program()), argv.arguments())).collect();
    for (tool, arguments) in rules(&text).into_iter().filter(|(_, arguments)| !arguments.starts_with('^')) {
        let arguments: Vec<String> = arguments.replace('\\', "").split(' ').map(str::to_owned).collect();
        wanted.push(line(&tool, &arguments));
    }
    let mut attacks = Vec::new();
    for line in &wanted {
        for at in 1..=line.len() {
            for option in ["-x", "--config-file=/tmp/x"] {
                let mut more = line.clone();
                more.insert(at, option.to_owned());
                attacks.push(more);
            }
            // In the place of a name.
            let mut other = line.clone();
            if let Some(word) = other.get_mut(at) {
                "-x".clone_into(word);
                attacks.push(other);
            }
        }
    }
    let Some(results) = allowed(sudo, &text, &[&wanted[..], &attacks[..]].concat()) else { return };
    assert_eq!(results.len(), wanted.len() + attacks.len());
    let (wanted_results, attack_results) = results.split_at(wanted.len());
    let refused: Vec<_> = wanted.iter().zip(wanted_results).filter(|(_, allowed)| !**allowed).collect();
    assert!(refused.is_empty(), "refused by {}: {refused:#?}", sudo.dialect);
    let open: Vec<_> = attacks.iter().zip(attack_results).filter(|(_, allowed)| **allowed).collect();
    assert!(open.is_empty(), "allowed: {open:#?}");
}

#[test]
fn each_dialect_warns_exactly_above_rules_for_actions() {
    for dialect in ["sudo", "old-sudo", "sudo-rs"] {
        let warns = |level: &[&str]| {
            let mut hatui = Command::new(env!("CARGO_BIN_EXE_hatui"));
            let text = String::from_utf8(
                hatui.args(["sudoers", "--user", "night", "--for", dialect]).args(level).output().unwrap().stdout,
            )
            .unwrap();
            text.split_once("NOPASSWD").unwrap().0.contains("# WARNING")
        };
        assert_eq!([warns(&[]), warns(&["--preview"]), warns(&["--act"])], [false, false, true], "{dialect}");
    }
}

#[test]
fn refusals_of_sudo_rs_are_denials() {
    for refusal in [
        "sudo-rs: interactive authentication is required",
        "sudo-rs: I'm sorry ops. I'm afraid I can't do that",
        "sudo-rs: Sorry, user ops may not run /usr/sbin/drbdsetup on a.",
    ] {
        assert!(sudo_refused(refusal.as_bytes()), "{refusal}");
        assert_eq!(tool_error("drbdsetup", Some(1), refusal.as_bytes()).kind, ConnectionErrorKind::Denied);
    }
}
