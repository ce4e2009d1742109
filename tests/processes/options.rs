//! Global options: each one that `--help` lists for a command works there, and `--read-only` stops every change.

use std::process::{Command, Stdio};
use std::time::Duration;

use hatui_test_harness::terminal::Terminal;
use hatui_test_harness::{TempFolder, write_executable};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");

const CLUSTER: &str = r#"
name = "shop"
[[node]]
name = "db-1"
address = "127.0.0.11"
[[node]]
name = "db-2"
address = "127.0.0.12"
ssh = "second"
[[volume]]
name = "store"
mount = "/srv/store"
"#;

/// The commands that change the cluster of `cluster.toml` without a question.
const CHANGES: [&str; 4] = [
    "provision apply --yes",
    "provision apply --yes --replace db-1",
    "provision test --confirm shop",
    "provision destroy --confirm shop --delete-data store",
];

/// A home directory with a cluster file, and an ssh that only records its arguments and its configuration.
struct Workstation(TempFolder);

struct Call {
    code: i32,
    output: String,
    /// The log of the ssh stub; empty: hatui did not connect.
    ssh: String,
}

impl Workstation {
    fn new(name: &str, config: &str) -> Self {
        let home = TempFolder::new(&format!("options-{name}"));
        std::fs::create_dir_all(home.join(".config/hatui")).unwrap();
        std::fs::write(home.join(".config/hatui/clusters.toml"), config).unwrap();
        std::fs::write(home.join("cluster.toml"), CLUSTER).unwrap();
        let ssh = "#!/bin/sh\necho \"$*\" >>\"$HOME/ssh.log\"\n\
                   while [ $# != 0 ]; do [ \"$1\" != -F ] || cat \"$2\" >>\"$HOME/ssh.log\"; shift; done\nexit 255\n";
        write_executable(home.join("ssh"), ssh);
        Self(home)
    }

    fn hatui(&self, arguments: &str) -> Call {
        let log = self.0.join("ssh.log");
        std::fs::write(&log, "").unwrap();
        let mut command = Command::new(HATUI);
        command.args(arguments.split(' ')).current_dir(&self.0).stdin(Stdio::null()).env_clear();
        command.env("HOME", &self.0).env("PATH", format!("{}:/usr/bin:/bin", self.0.display())).env("LANG", "C.UTF-8");
        let output = command.output().unwrap();
        Call {
            code: output.status.code().unwrap(),
            output: String::from_utf8([output.stdout, output.stderr].concat()).unwrap(),
            ssh: std::fs::read_to_string(log).unwrap(),
        }
    }

    /// Asserts that a call ends with an exit code and a message before it connects.
    fn assert_refused(&self, arguments: &str, code: i32, message: &str) {
        let call = self.hatui(arguments);
        assert_eq!((call.code, call.ssh.as_str()), (code, ""), "{arguments}\n{}", call.output);
        assert!(call.output.contains(message), "{arguments}\n{}", call.output);
    }
}

#[test]
fn read_only_option_refuses_every_provisioning_change() {
    let workstation = Workstation::new("option", "");
    for change in CHANGES.into_iter().chain(["provision", "demo provision"]) {
        workstation.assert_refused(&format!("--read-only {change}"), 64, "remove --read-only");
        workstation.assert_refused(&format!("{change} --read-only"), 64, "remove --read-only");
    }
    assert!(workstation.hatui("--read-only provision plan").ssh.contains("127.0.0.11"));
}

#[test]
fn read_only_entry_protects_its_cluster_under_any_name() {
    for (name, node) in
        [("shop", "alias"), ("prod", "root@127.0.0.11"), ("prod", "db-2.example.org"), ("prod", "second")]
    {
        let workstation = Workstation::new("entry", &format!("[cluster.{name}]\nnodes = ['{node}']\nread-only = true"));
        for change in CHANGES {
            workstation.assert_refused(change, 64, &format!("the cluster {name} is read-only"));
        }
    }
    let other = Workstation::new("entry", "[cluster.prod]\nnodes = ['web-1']\nread-only = true");
    assert!(other.hatui(CHANGES[0]).ssh.contains("127.0.0.11"));
}

#[test]
fn own_entry_lifts_the_protection_by_node_names_only() {
    let own = "[cluster.shop]\nnodes = ['127.0.0.11']\n[cluster.prod]\nread-only = true\n";
    let workstation = Workstation::new("own", &format!("{own}nodes = ['db-1.prod.example.org']"));
    assert!(workstation.hatui(CHANGES[0]).ssh.contains("127.0.0.11"));
    let workstation = Workstation::new("own-address", &format!("{own}nodes = ['127.0.0.11']"));
    workstation.assert_refused(CHANGES[0], 64, "the cluster prod is read-only");
}

#[test]
fn read_only_entry_refuses_actions_on_its_named_nodes() {
    let workstation = Workstation::new("named", "[cluster.prod]\nnodes = ['127.0.0.11']\nread-only = true");
    workstation.assert_refused("-n root@127.0.0.11 run --yes node standby db-1", 64, "read-only");
    assert!(workstation.hatui("-n 127.0.0.11:2222 run --wait 1 --yes node standby db-1").ssh.contains("127.0.0.11"));
}

#[test]
fn mistyped_configuration_lifts_no_protection() {
    let workstation = Workstation::new("mistyped", "[cluster.shop]\nnodes = ['db-1']\nread-only = true");
    workstation.assert_refused(&format!("--config prdo.toml {}", CHANGES[0]), 64, "the cluster shop is read-only");
    for change in CHANGES[2..].iter().chain(&["-c shop provision plan"]) {
        workstation.assert_refused(&format!("--config prdo.toml {change}"), 78, "prdo.toml");
    }
}

#[test]
fn short_node_name_does_not_identify_the_selected_cluster() {
    let config = "[cluster.shop]\nnodes = ['db-1.prod.example.org']\n[cluster.prod]\nnodes = ['db-1']";
    let workstation = Workstation::new("short", config);
    workstation.assert_refused(&format!("-c shop {}", CHANGES[3]), 64, "has other nodes");
    std::fs::write(workstation.0.join("cluster.toml"), format!("adopted = true{CLUSTER}")).unwrap();
    workstation.assert_refused(&format!("-c prod {}", CHANGES[2]), 64, "the cluster file describes shop");
}

#[test]
fn wizard_is_refused_for_a_read_only_cluster_only_with_its_final_answers() {
    let workstation = Workstation::new("wizard", "[cluster.shop]\nnodes = ['127.0.0.11']\nread-only = true");
    let home = workstation.0.to_str().unwrap();
    let path = format!("{home}:/usr/bin:/bin");
    let argv =
        ["env", "-i", "-C", home, &format!("HOME={home}"), &format!("PATH={path}"), "TERM=xterm", HATUI, "provision"];
    let terminal = Terminal::start(&argv, 120, 40, &[]);
    terminal.wait_for("What will the cluster run?", 20);
    terminal.wait("a read of the machines", Duration::from_secs(20), |_| {
        std::fs::read_to_string(workstation.0.join("ssh.log")).is_ok_and(|log| log.contains("127.0.0.11"))
    });
    assert!(!terminal.screen().contains("read-only"), "{}", terminal.screen());
    drop(terminal);
    let answers = format!("{CLUSTER}[[service]]\n[fencing]\nagent = 'fence_ipmilan'\n");
    std::fs::write(workstation.0.join("cluster.toml"), answers).unwrap();
    let mut terminal = Terminal::start(&argv, 120, 40, &[]);
    assert_eq!(terminal.wait_for_exit(20), 64);
    assert!(terminal.screen().contains("the cluster shop is read-only"), "{}", terminal.screen());
}

#[test]
fn unreadable_configuration_refuses_changes_but_not_the_plan() {
    let workstation = Workstation::new("unreadable", "[cluster.shop]\nnodes = ['db-1']\nreadonly = true");
    for change in CHANGES {
        workstation.assert_refused(change, 78, "readonly");
    }
    assert!(workstation.hatui("provision plan").ssh.contains("127.0.0.11"));
    let workstation = Workstation::new("new", "");
    assert!(workstation.hatui("--config new.toml provision apply --yes").ssh.contains("127.0.0.11"));
}

#[test]
fn cluster_option_must_name_the_cluster_of_the_file() {
    let config = "[cluster.staging]\nnodes = ['127.0.0.11']\n[cluster.shop]\nnodes = ['web-1']";
    let workstation = Workstation::new("other", config);
    for task in CHANGES.into_iter().chain(["provision plan", "provision plan --out files"]) {
        workstation.assert_refused(&format!("-c staging {task}"), 64, "the cluster file describes shop");
        workstation.assert_refused(&format!("-c typo {task}"), 64, "the cluster file describes shop");
        workstation.assert_refused(&format!("-c shop {task}"), 64, "has other nodes");
        workstation.assert_refused(&format!("-n web-1 {task}"), 64, "--node web-1: no node of shop");
    }
    assert!(workstation.hatui("-n db-1 -n root@second provision plan").ssh.contains("127.0.0.11"));
    workstation.assert_refused("-c shop provision", 64, "--cluster cannot be used");
}

#[test]
fn cluster_option_supplies_nodes_and_ssh_options() {
    let config = "[cluster.shop]\nnodes = ['127.0.0.11']\nuser = 'admin'\nssh-options = { ProxyJump = 'bastion' }";
    let workstation = Workstation::new("settings", config);
    let adopt = workstation.hatui("-c shop provision adopt adopted.toml");
    assert!(adopt.output.contains("admin@127.0.0.11 cannot be read"), "{}", adopt.output);
    for call in [adopt, workstation.hatui("-c shop provision plan")] {
        assert!(call.ssh.contains("127.0.0.11") && call.ssh.contains("bastion"), "{}", call.ssh);
    }
}

#[test]
fn node_option_takes_a_list() {
    let workstation = Workstation::new("list", "");
    for arguments in ["--node root@a,admin@b status", "connect root@a,admin@b"] {
        let ssh = workstation.hatui(arguments).ssh;
        assert!(ssh.contains("-l root -- a") && ssh.contains("-l admin -- b"), "{arguments}\n{ssh}");
    }
}

#[test]
fn ssh_options_set_timeouts_but_not_required_options() {
    let config = "[cluster.shop]\nnodes = ['127.0.0.11']\n[cluster.shop.ssh-options]\nconnecttimeout = '45'\n\
                  ServerAliveInterval = '7'\nServerAliveCountMax = '8'\nstricthostkeychecking = 'no'\nBatchMode = 'yes'";
    let workstation = Workstation::new("timeouts", config);
    for arguments in ["-c shop status", "-c shop provision plan"] {
        let call = workstation.hatui(arguments);
        let ssh = call.ssh.to_lowercase();
        // ssh uses the first value of an option.
        for line in ["connecttimeout 45", "serveraliveinterval 7", "serveralivecountmax 8", "stricthostkeychecking yes"]
        {
            let (name, _) = line.split_once(' ').unwrap();
            assert_eq!(ssh.lines().find(|line| line.starts_with(name)), Some(line), "{arguments}");
        }
        let warnings: Vec<_> = call.output.lines().filter(|line| line.contains("no effect")).collect();
        assert_eq!(warnings, ["hatui: `stricthostkeychecking` in ssh-options has no effect: hatui sets this option"]);
    }
}

#[test]
fn fix_for_unknown_ssh_option_names_ssh_options() {
    let config = "[cluster.shop]\nnodes = ['127.0.0.11']\nssh-options = { ProxyJmp = 'b' }";
    let workstation = Workstation::new("typo", config);
    // The real ssh ends before it connects.
    std::fs::remove_file(workstation.0.join("ssh")).unwrap();
    if hatui_test_harness::require_file("/usr/bin/ssh") {
        let output = workstation.hatui("-c shop status").output;
        assert!(output.contains("correct `proxyjmp` under `ssh-options`"), "{output}");
    }
}

#[test]
fn two_selections_conflict_on_both_sides_of_the_command() {
    let workstation = Workstation::new("conflict", "[cluster.shop]\nnodes = ['127.0.0.11']");
    workstation.assert_refused("-c shop run --yes -n 127.0.0.12 node standby db-1", 64, "cannot be used with");
    workstation.assert_refused("-c shop status --demo two-nodes", 64, "cannot be used with");
}

#[test]
fn help_lists_only_options_with_an_effect() {
    let workstation = Workstation::new("help", "");
    let lists = |command: &str, option: &str| {
        let help = workstation.hatui(&format!("{command} --help")).output;
        help.lines().any(|line| line.split([' ', ',']).filter(|word| !word.is_empty()).take(2).any(|it| it == option))
    };
    assert!(
        lists("provision destroy", "--read-only") && lists("provision adopt", "--node") && lists("demo", "--stage")
    );
    assert!(!lists("provision", "--node") && !lists("check", "--stage") && !lists("man", "--cluster"));
    // A shell alias may add them to every command.
    assert_eq!(workstation.hatui("--theme dark --no-mouse status --demo two-nodes").code, 0);
    assert_eq!(workstation.hatui("--read-only --sudo -c shop sudoers").code, 0);
}

#[test]
fn ascii_option_covers_progress_lines() {
    let workstation = Workstation::new("ascii", "");
    for command in ["connect 127.0.0.11", "run --demo two-nodes --yes resource cleanup", "provision plan"] {
        let output = workstation.hatui(&format!("--ascii {command}")).output;
        assert!(output.is_ascii() && !output.is_empty(), "{command}\n{output}");
    }
}
