//! Logins that ask for a password, on a pseudo-terminal; kept connections, and those of the user.

use std::process::Stdio;
use std::time::Duration;

use hatui_test_harness::lab::{EMPTY_PAIR, Lab, NODES};
use hatui_test_harness::operator::{Operator, has_good_result};
use hatui_test_harness::screen::row_contains;
use hatui_test_harness::terminal::Terminal;
use hatui_test_harness::wait_until;

use crate::own_lab::{configure, try_all, wait_until_idle};

const BOTH: &str = "ha-node-1.typist,ha-node-2.typist";
const PASSWORD: &str = "lab-password\n";
pub(super) const LIMIT: Duration = Duration::from_secs(90);

struct LoginScene {
    name: &'static str,
    play: fn(&Lab),
}

const SCENES: &[LoginScene] = &[
    LoginScene { name: "password: the monitor, and a reboot", play: monitor_asks_again_only_by_its_key },
    LoginScene { name: "password: refusals, a jump host, kept logins", play: commands },
    LoginScene { name: "password: a drill", play: drill_asks_after_its_fencing },
    LoginScene { name: "password: the shared connection of the user", play: shared_connection },
];

pub(super) fn all_work() {
    try_all(
        SCENES.iter().collect(),
        2,
        |scene| scene.name.to_owned(),
        |scene| {
            let lab = Lab::up(EMPTY_PAIR, env!("CARGO_BIN_EXE_hatui"));
            lab.expect_gaps();
            (scene.play)(&lab);
        },
    );
}

fn answer(terminal: &mut Terminal, node: &str, text: &str) {
    reply(terminal, &format!("typist@{node}'s password:"), text);
}

/// Keeps a monitor to the one node that it was given.
pub(super) fn decline_members(terminal: &mut Terminal) {
    reply(terminal, "too? [Y/n]", "n\n");
}

/// Answers a prompt. After an answer, the cursor is on the next line.
pub(super) fn reply(terminal: &mut Terminal, prompt: &str, text: &str) {
    terminal.wait_raw(prompt, LIMIT, |parser, _, _| {
        let (screen, (row, _)) = (parser.screen(), parser.screen().cursor_position());
        screen.rows(0, screen.size().1.into()).nth(row.into()).is_some_and(|line| line.contains(prompt))
    });
    terminal.keys(text);
}

/// A node that has rebooted can be off again, because it is being fenced.
fn in_sshd_log(lab: &Lab, node: &str, text: &str) -> usize {
    let log = std::cell::OnceCell::new();
    wait_until("the node is on", || {
        let output = lab.output(&["exec", node, "cat", "/var/log/sshd.log"]);
        output.status.success() && log.set(output.stdout).is_ok()
    });
    String::from_utf8_lossy(log.get().unwrap()).matches(text).count()
}

/// The lab's ssh configuration after these lines.
pub(super) fn config_with(lab: &Lab, lines: &str) -> String {
    let path = lab.home().join("ssh_config");
    std::fs::write(&path, format!("{lines}\nMatch all\nInclude {}\n", lab.ssh_config())).unwrap();
    path.to_str().unwrap().to_owned()
}

fn monitor_asks_again_only_by_its_key(lab: &Lab) {
    let mut terminal = lab.hatui(&["-n", BOTH], 160, 50);
    answer(&mut terminal, NODES[0], PASSWORD);
    answer(&mut terminal, NODES[1], PASSWORD);
    terminal.wait_for("monitoring 2/2", 60);

    let attempts = || in_sshd_log(lab, NODES[1], "authenticating user typist");
    let before_reboot = attempts();
    lab.run(&["power", "cycle", NODES[1]]);
    terminal.wait("login needed", LIMIT, |screen| row_contains(screen, NODES[1], "login needed"));
    wait_until("sshd has logged the refusal", || attempts() > before_reboot);
    let before = attempts();
    lab.run(&["wait-online", NODES[1], "90"]);
    terminal.keys("I");
    answer(&mut terminal, NODES[1], "");
    terminal.interrupt_prompt();
    terminal.wait("the screen after Ctrl-C", LIMIT, |screen| row_contains(screen, NODES[1], "login needed"));
    terminal.keys("I");
    answer(&mut terminal, NODES[1], PASSWORD);
    terminal.wait_for("monitoring 2/2", 60);
    let log = lab.run(&["exec", NODES[1], "cat", "/var/log/sshd.log"]);
    assert!(attempts() <= before + 1, "hatui has tried a login by itself:\n{log}");
    assert!(!String::from_utf8_lossy(&terminal.bytes()).contains(PASSWORD.trim()));

    terminal.keys("\x03");
    terminal.wait_for_exit(30);
    wait_until("no login is left", || {
        lab.run(&["exec", NODES[0], "ss", "-Htn", "state", "established", "sport", "22"]).is_empty()
    });
}

fn commands(lab: &Lab) {
    let (code, text) = lab.run_hatui(&["status", "-n", BOTH]);
    assert!(code == 3 && text.contains("hatui connect ha-node-1.typist --keep 8h"), "exit {code}\n{text}");
    for silent in [&["check"][..], &["status", "--json"]] {
        assert_ne!(lab.hatui(&[silent, &["-n", BOTH]].concat(), 160, 50).wait_for_exit(60), 0);
    }
    let mut terminal = lab.hatui(&["status", "-n", BOTH], 160, 80);
    answer(&mut terminal, NODES[0], "wrong\n");
    assert_eq!(terminal.wait_for_exit(60), 3);
    assert_eq!([NODES[0], NODES[1]].map(|node| in_sshd_log(lab, node, "Failed password")), [1, 0]);

    let config = config_with(lab, "Host ha-node-2.typist\n  ProxyJump ha-node-1.typist");
    let status = || lab.run_hatui_with_config(&config, &["status", "-n", "ha-node-2.typist"]);
    assert!(status().1.contains("login refused"), "the refusal of the jump host");
    for (time, close) in [("1h", true), ("20s", false)] {
        let mut terminal = lab.hatui_with_config(&config, &["connect", "ha-node-2.typist", "--keep", time], 160, 50);
        answer(&mut terminal, NODES[0], PASSWORD);
        answer(&mut terminal, NODES[1], PASSWORD);
        assert_eq!(terminal.wait_for_exit(60), 0, "{}", terminal.screen());
        drop(terminal);
        if close {
            assert_eq!(status().0, 0);
            lab.run_hatui_with_config(&config, &["connect", "--close", "ha-node-2.typist"]);
        }
        // Its use does not extend its time.
        wait_until("the end of the kept login", || status().0 == 3);
    }
}

fn drill_asks_after_its_fencing(lab: &Lab) {
    let resources = "<primitive id='app' class='ocf' provider='pacemaker' type='Dummy'>\
        <meta_attributes id='m'><nvpair id='s' name='resource-stickiness' value='100'/></meta_attributes>\
        <operations><op id='o' name='monitor' interval='5s'/></operations></primitive>";
    configure(lab, &format!("<configuration><resources>{resources}</resources></configuration>"));
    wait_until_idle(lab, None);
    let mut terminal = lab.hatui(&["connect", BOTH, "--keep", "10min"], 160, 50);
    answer(&mut terminal, NODES[0], PASSWORD);
    answer(&mut terminal, NODES[1], PASSWORD);
    assert_eq!(terminal.wait_for_exit(60), 0);

    let drill = ["drill", "-n", BOTH, "--only", "fence-passive", "--wait", "60", "--confirm", "hatui-lab"];
    let rolling = ["cluster", "rolling", "-n", BOTH, "--reboot", "always", "--wait", "60", "--yes"];
    for run in [&drill[..], &rolling] {
        let (code, text) = lab.run_hatui(run);
        assert!(code != 0 && text.contains("refused: after a reboot") && lab.fencings() == 0, "exit {code}\n{text}");
    }

    let mut terminal = lab.hatui(&drill, 160, 100);
    terminal.wait_for("would need a password or a code", 90);
    terminal.wait("the prompt", 2 * LIMIT, |screen| screen.trim_end().ends_with("password:"));
    terminal.keys(PASSWORD);
    assert_eq!(terminal.wait_for_exit(240), 0, "{}", terminal.screen());
    lab.run_hatui(&["connect", "--close", BOTH]);
}

fn shared_connection(lab: &Lab) {
    let (node, socket) = ("ha-node-1.typist", lab.home().join("shared"));
    let config = config_with(lab, &format!("Host {node}\n  ControlPath {}", socket.display()));
    let ssh = ["enter", "ssh", "-F", &config];
    let mut master = lab.terminal(&[&ssh[..], &["-M", "-N", node]].concat());
    answer(&mut master, NODES[0], PASSWORD);
    wait_until("the socket", || socket.exists());
    assert_eq!(lab.run_hatui_with_config(&config, &["status", "-n", node]).0, 0);

    let mut terminal = lab.hatui_with_config(&config, &["-n", node], 160, 50);
    decline_members(&mut terminal);
    terminal.wait_for("HEALTHY", 60);
    terminal.keys(":node standby ha-node-2\r");
    terminal.wait("the preview", LIMIT, |screen| screen.contains("[ Cancel ]") && screen.contains("Enter "));
    terminal.keys("\x1b");
    // The user takes each session that is free. That of the next action is not among them.
    let take = || lab.start(&[&ssh[..], &["-n", "-o", "BatchMode=yes", node, "sleep", "300"]].concat(), Stdio::null());
    let mut sessions: Vec<_> = std::iter::repeat_with(take).take(8).collect();
    wait_until("a refused session", || sessions.iter_mut().any(|own| own.try_wait().unwrap().is_some()));
    assert!(lab.run(&["exec", NODES[0], "ps", "-eo", "args"]).contains("hatui-action"));
    // A query of the monitor that ends frees another session, so the user takes that one too.
    wait_until("a status without a free session", || {
        let (code, text) = lab.run_hatui_with_config(&config, &["status", "-n", node]);
        let is_refused = code == 3 && text.contains("no free ssh session");
        if !is_refused {
            sessions.push(take());
        }
        is_refused
    });
    let mut operator = Operator { terminal, state: lab.home().into() };
    operator.terminal.keys(":node standby ha-node-2\r");
    operator.confirm();
    let mut terminal = operator.terminal;
    terminal.wait("the result", Duration::from_mins(1), |screen| has_good_result(screen) || screen.contains(": done"));
    for mut session in sessions {
        let _ = session.kill();
        session.wait().unwrap();
    }
    lab.run(&["exec", NODES[0], "pkill", "-xf", "sleep 300"]);
    terminal.keys("\x03");
    terminal.wait_for_exit(30);

    let online = ["node", "online", NODES[1], "-n", node, "--yes", "--wait", "60"];
    let (code, text) = lab.run_hatui_with_config(&config, &online);
    assert_eq!(code, 0, "{text}");
    assert!(lab.output(&[&ssh[..], &["-O", "check", node]].concat()).status.success(), "hatui has closed it");
    assert_eq!(in_sshd_log(lab, NODES[0], "Accepted password"), 1);
}
