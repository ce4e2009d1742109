//! A sudo that asks for a password: how often it is tried, where it can be found, and the sudos that hatui cannot serve.

use std::fs::File;
use std::process::Command;

use hatui_test_harness::lab::{EMPTY_PAIR_OF_DEBIAN_13, Lab, NODES};
use hatui_test_harness::terminal::Terminal;
use hatui_test_harness::wait_until;

use crate::prompts::{LIMIT, reply};

const USER: &str = "admin";
pub(super) const PASSWORD: &str = "admin-s3cret\n";
const OTHER_PASSWORD: &str = "other-s3cret\n";
const FIRST: &str = "ha-node-1.admin";
const BOTH: &str = "ha-node-1.admin,ha-node-2.admin";

/// Prints the files and the processes of this network that have a password. The pattern does not match itself.
const SEARCH: &str = r#"for process in /proc/[0-9]*; do
      [ "$process/ns/net" -ef /proc/self/ns/net ] && set -- "$@" "$process/cmdline" "$process/environ"
    done
    grep -rlsa -D skip 's3cre[t]' "$@"; true"#;

/// Locks the account after three failures in a row, and counts all of them, because a success resets `pam_faillock`.
const COUNT_FAILURES: &str = "mkdir -p /run/faillock; : >/run/failures; cat >/etc/pam.d/common-auth <<END
auth required pam_faillock.so preauth
auth [success=2 default=ignore] pam_unix.so
auth optional pam_exec.so quiet seteuid log=/run/failures /bin/echo failure
auth [default=die] pam_faillock.so authfail
auth sufficient pam_faillock.so authsucc
auth requisite pam_deny.so
END";

pub(super) fn sudo_prompt(host: &str) -> String {
    format!("[sudo] password for {USER} on {host}:")
}

pub(super) fn assert_password_is_nowhere(lab: &Lab, terminal: &Terminal, nodes: &[&str]) {
    assert!(!String::from_utf8_lossy(&terminal.bytes()).contains("s3cret"));
    assert_eq!(lab.run(&["enter", "sh", "-c", SEARCH, "sh", lab.home().to_str().unwrap()]), "");
    for node in nodes {
        let folders = ["/var/log", "/var/lib/sudo", "/var/lib/hatui-rolling", "/run", "/tmp", "/home", "/root", "/etc"];
        assert_eq!(lab.run(&[&["exec", node, "sh", "-c", SEARCH, "sh"][..], &folders].concat()), "");
    }
}

/// The lab, with a key for the user's ssh.
struct SudoLab {
    lab: Lab,
}

impl SudoLab {
    fn shell(&self, node: &str, script: &str) -> String {
        self.lab.run(&["exec", node, "sh", "-ec", script])
    }

    fn set_rules(&self, node: &str, rules: &str) {
        self.shell(node, &format!("printf '{rules}\\n' >/etc/sudoers.d/admin; : >/var/log/sudo.log"));
    }

    fn set_password(&self, node: &str, line: &str) {
        self.shell(node, &format!("echo admin:{} | chpasswd -c SHA256", line.trim()));
    }

    fn in_log(&self, node: &str, text: &str) -> usize {
        self.shell(node, "cat /var/log/sudo.log").matches(text).count()
    }

    /// The failed tries since the last call, once each sudo has ended.
    fn take_failures(&self, node: &str) -> usize {
        wait_until("the end of sudo", || self.shell(node, "pgrep -x -r R,S,D sudo || true").is_empty());
        self.shell(node, "cat /run/failures; : >/run/failures; faillock --user admin --reset")
            .matches("failure")
            .count()
    }

    fn status_of_first(&self) -> Terminal {
        self.start(&["--sudo", "status", "--full", "--wait", "60", "-n", FIRST])
    }

    fn start(&self, arguments: &[&str]) -> Terminal {
        self.lab.hatui(arguments, 160, 100)
    }

    fn status(&self) -> Terminal {
        self.start(&["--sudo", "status", "--full", "--wait", "60", "-n", BOTH])
    }
}

const ALL: &str = "Defaults logfile=/var/log/sudo.log\\nadmin ALL=(ALL:ALL) ALL";

pub(super) fn all_work() {
    let lab = Lab::up(EMPTY_PAIR_OF_DEBIAN_13, env!("CARGO_BIN_EXE_hatui"));
    lab.expect_gaps();
    let lab = &SudoLab { lab };
    for node in lab.lab.nodes {
        lab.shell(node, "sed -i '/^Match User admin/,$d' /etc/ssh/sshd_config; pkill -HUP -o -x sshd");
        lab.set_rules(node, ALL);
        lab.shell(node, COUNT_FAILURES);
    }
    scripts_get_one_line(lab);
    wrong_password_costs_one_try(lab);
    monitor_offers_sudo_and_is_quiet(lab);
    unusable_sudo_is_named(lab);
    other_settings_work(lab);
    tries_are_spared(lab, "Defaults noninteractive_auth\\n", "sudo");
    sudo_rs_works(lab);
    tries_are_spared(lab, "", "sudo-rs");
}

fn scripts_get_one_line(lab: &SudoLab) {
    for silent in [&["check"][..], &["status", "--json"]] {
        assert_eq!(lab.start(&[silent, &["--sudo", "-n", BOTH]].concat()).wait_for_exit(60), 3);
    }
    let (code, text) = lab.lab.run_hatui(&["status", "--sudo", "-n", BOTH]);
    assert!(code == 3 && text.contains("sudo needs a password") && text.lines().count() < 14, "exit {code}\n{text}");
    assert_eq!(text.matches("fix:").count(), 1, "{text}");
    assert!(text.contains("hatui sudoers --user admin"), "{text}");
}

fn wrong_password_costs_one_try(lab: &SudoLab) {
    lab.set_password(NODES[1], OTHER_PASSWORD);
    let mut terminal = lab.status();
    reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), "wrong-s3cret\n");
    terminal.wait_for("ha-node-1.admin: sudo has refused the password", 60);
    assert_eq!(lab.take_failures(NODES[1]), 0);
    reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), PASSWORD);
    reply(&mut terminal, &sudo_prompt("ha-node-2.admin"), OTHER_PASSWORD);
    assert_eq!(terminal.wait_for_exit(90), 0);
    assert_eq!([NODES[0], NODES[1]].map(|node| lab.take_failures(node)), [1, 1]);
    assert_password_is_nowhere(&lab.lab, &terminal, lab.lab.nodes);
    lab.set_password(NODES[1], PASSWORD);
}

fn monitor_offers_sudo_and_is_quiet(lab: &SudoLab) {
    lab.set_rules(NODES[0], ALL);
    let mut terminal = lab.start(&["-n", BOTH]);
    terminal.wait_for(&format!("to use sudo as {USER}, press I"), 60);
    assert_eq!(lab.in_log(NODES[0], "COMMAND="), 0, "sudo has run before the user asked for it");
    terminal.keys("I");
    reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), PASSWORD);
    terminal.wait("root's view", LIMIT, |screen| screen.contains("HEALTHY") && !screen.contains("not checked"));
    assert_password_is_nowhere(&lab.lab, &terminal, lab.lab.nodes);

    // Each call of this function takes at least a second. The slowest poll has an interval of ten.
    let calls_after = |times: usize| {
        (0..times).for_each(|_| terminal.wait_for_stable_screen());
        lab.in_log(NODES[0], "COMMAND=")
    };
    // On a busy host, the checks of the start come late. A poll would be in each period.
    assert!((0..4).any(|_| calls_after(3) == calls_after(10)), "a quiet monitor keeps calling sudo");

    terminal.keys("\x03");
    terminal.wait_for_exit(30);
    lab.lab.wait_no_strays(LIMIT);
}

/// The second node differs from the first. The password must not be seen, whether sudo reads it or not.
fn unusable_sudo_is_named(lab: &SudoLab) {
    for (rules, code, texts) in [
        ("admin ALL=(ALL) NOPASSWD: ALL", 0, ["HEALTHY", "quorum yes"]),
        ("admin ALL=(ALL) /usr/bin/true", 1, ["sudo refuses this user", "hatui sudoers --user admin --act"]),
        ("Defaults requiretty\\nadmin ALL=(ALL) ALL", 1, ["sudo has requiretty", "Defaults:admin !requiretty"]),
        ("Defaults noexec\\nadmin ALL=(ALL) ALL", 1, ["sudo has noexec", "Defaults:admin !noexec"]),
    ] {
        lab.set_rules(NODES[1], &format!("Defaults logfile=/var/log/sudo.log\\n{rules}"));
        let mut terminal = lab.status();
        reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), PASSWORD);
        assert_eq!(terminal.wait_for_exit(90), code, "{rules}");
        assert!(terminal.screen().contains(texts[0]) && terminal.screen().matches(texts[1]).count() == 1);
        assert_password_is_nowhere(&lab.lab, &terminal, lab.lab.nodes);
    }

    lab.set_rules(NODES[1], "Defaults requiretty\\nDefaults:admin !requiretty\\nadmin ALL=(ALL) ALL");
    let mut terminal = lab.status();
    reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), PASSWORD);
    assert_eq!(terminal.wait_for_exit(90), 0, "the fix for requiretty");
}

fn assert_has_status(terminal: &mut Terminal) {
    terminal.wait_for_exit(90);
    assert!(
        terminal.screen().contains("quorum yes") && !terminal.screen().contains("UNKNOWN"),
        "{}",
        terminal.screen()
    );
}

fn other_settings_work(lab: &SudoLab) {
    lab.shell(NODES[0], &format!("echo root:{} | chpasswd -c SHA256", OTHER_PASSWORD.trim()));
    for (setting, user, password) in [
        ("admin ALL=(root) NOPASSWD: /usr/sbin/corosync-cfgtool", USER, PASSWORD),
        ("Defaults log_output", USER, PASSWORD),
        ("Defaults targetpw", "root", OTHER_PASSWORD),
    ] {
        lab.set_rules(NODES[0], &format!("{ALL}\\n{setting}"));
        let mut terminal = lab.status_of_first();
        reply(&mut terminal, &format!("[sudo] password for {user} on {FIRST}:"), password);
        assert_has_status(&mut terminal);
    }
    lab.set_rules(NODES[0], "Defaults listpw=always\\nadmin ALL=(ALL) NOPASSWD: ALL");
    let (_, text) = lab.lab.run_hatui(&["status", "--sudo", "--wait", "60", "-n", FIRST]);
    assert!(text.contains("quorum yes"), "a script whose sudo hides its rules: {text}");
}

/// With these settings, each refused `sudo -n` counts as a failure.
fn tries_are_spared(lab: &SudoLab, settings: &str, dialect: &str) {
    let (node, prompt) = (NODES[0], sudo_prompt(FIRST));
    lab.set_rules(node, &format!("{settings}admin ALL=(ALL:ALL) ALL"));
    lab.take_failures(node);
    let after_typos = |typos: usize, last: &str| {
        let mut terminal = lab.status_of_first();
        for typo in 1..=typos {
            reply(&mut terminal, &prompt, "wrong-s3cret\n");
            terminal.wait("the refusal", LIMIT, |screen| screen.matches("has refused the password").count() == typo);
        }
        reply(&mut terminal, &prompt, last);
        terminal
    };
    assert_has_status(&mut after_typos(2, PASSWORD));
    assert_eq!(lab.take_failures(node), 2, "{dialect}: two typos");
    after_typos(1, "\x03").wait_for_exit(60);
    assert_eq!(lab.take_failures(node), 1, "{dialect}: a typo and Ctrl-C");
    assert_eq!(lab.lab.run_hatui(&["status", "--json", "--sudo", "--wait", "60", "-n", FIRST]).0, 3);
    assert_eq!(lab.take_failures(node), 1, "{dialect}: no terminal");

    let mut monitor = lab.start(&["--sudo", "-n", FIRST]);
    crate::prompts::decline_members(&mut monitor);
    reply(&mut monitor, &prompt, PASSWORD);
    monitor.wait_for("online", 60);
    lab.set_password(node, OTHER_PASSWORD);
    monitor.keys(&format!(":node standby {node}\r"));
    wait_until("the refusal", || !lab.shell(node, "cat /run/failures").is_empty());
    assert_eq!(lab.take_failures(node), 1, "{dialect}: a changed password");
    drop(monitor);
    lab.set_password(node, PASSWORD);

    let mut print_rules = Command::new(env!("CARGO_BIN_EXE_hatui"));
    let rules = print_rules.args(["sudoers", "--user", USER, "--for", dialect]).output().unwrap().stdout;
    lab.shell(node, &format!("cat >>/etc/sudoers.d/admin <<'END'\n{}END", String::from_utf8(rules).unwrap()));
    assert_has_status(&mut lab.status_of_first());
    let (code, text) = lab.lab.run_hatui(&["status", "--sudo", "--wait", "60", "-n", FIRST]);
    assert!(code != 3 && text.contains("quorum yes"), "{text}");
    lab.lab.run_hatui(&["plan", "node", "standby", node, "--sudo", "--wait", "60", "-n", FIRST]);
    assert_eq!(lab.take_failures(node), 0, "{dialect}: the rules for watching");
}

fn sudo_rs_works(lab: &SudoLab) {
    let tools = Command::new(concat!(env!("CARGO_MANIFEST_DIR"), "/tests/lab/rust-tools")).output().unwrap();
    let program = format!("{}/root/usr/bin/sudo-rs", String::from_utf8(tools.stdout).unwrap().trim());
    for node in lab.lab.nodes {
        let install = ["install", "-m", "4755", "/dev/stdin", "/usr/bin/sudo"];
        lab.lab.exec_with_stdin(node, &install, File::open(&program).unwrap().into());
        lab.shell(node, "echo '@include /etc/sudoers.d/admin' >/etc/sudoers; sudo -V 2>&1 | grep -q sudo-rs");
        lab.set_rules(node, "admin ALL=(ALL:ALL) ALL");
    }
    let mut terminal = lab.start(&["--sudo", "node", "standby", NODES[1], "--yes", "--wait", "60", "-n", BOTH]);
    reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), "wrong-s3cret\n");
    terminal.wait_for("ha-node-1.admin: sudo has refused the password", 60);
    reply(&mut terminal, &sudo_prompt("ha-node-1.admin"), PASSWORD);
    assert_eq!(terminal.wait_for_exit(120), 0);
    assert_eq!(lab.shell(NODES[0], "crm_standby -N ha-node-2 -G -q").trim(), "on");
    assert_password_is_nowhere(&lab.lab, &terminal, lab.lab.nodes);
}
