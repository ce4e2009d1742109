//! The lab for all scenes, with its logs for failed ones.

use std::cell::Cell;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Output, Stdio};
use std::sync::atomic::{AtomicU8, Ordering};
use std::time::{Duration, Instant};

use crate::screen::node_row;
use crate::terminal::Terminal;

/// The pause between two checks of a condition, which leaves the processor to the lab.
pub const POLL: Duration = Duration::from_millis(100);

pub const NODES: [&str; 3] = ["ha-node-1", "ha-node-2", "ha-node-3"];

/// The commands of the lab after which data can be missing.
const FAULTS: [&str; 9] = ["power", "blackout", "stack", "link", "split", "secede", "freeze", "hang-sshd", "qnetd"];

/// How many labs this process has started.
static LABS: AtomicU8 = AtomicU8::new(0);

/// The kind of lab, with its commands: namespaces, or virtual machines with DRBD.
#[derive(Clone, Copy)]
pub struct Kind {
    check: &'static [&'static str],
    up: &'static [&'static str],
    nodes: &'static [&'static str],
}

pub const NAMESPACES: Kind = Kind { check: &["check"], up: &["up", "--nodes", "3", "--set", "demo"], nodes: &NODES };
/// For scenes that run programs of this host on a node, whatever `HATUI_LAB_SUITE` says.
pub const WITH_HOST_PROGRAMS: Kind = Kind { up: &["up", "--suite", "host"], ..NAMESPACES };
/// An upgrade that is half done: Pacemaker 2.1 on the first node, and 3.0 on the second.
pub const MIXED_PAIR: Kind = Kind { up: &["up", "--nodes", "2", "--suite", "bookworm,trixie"], ..EMPTY_PAIR };
/// Two and three nodes with nothing but fence devices.
pub const EMPTY_PAIR: Kind =
    Kind { check: &["check"], up: &["up", "--nodes", "2", "--set", "empty"], nodes: NODES.first_chunk::<2>().unwrap() };
pub const EMPTY_TRIO: Kind = Kind { check: &["check"], up: &["up", "--nodes", "3", "--set", "empty"], nodes: &NODES };
/// With the fence agents of this host.
pub const EMPTY_PAIR_OF_HOST: Kind =
    Kind { up: &["up", "--nodes", "2", "--set", "empty", "--suite", "host"], ..EMPTY_PAIR };
/// With the sshd and the sudo-rs of Debian 13.
pub const EMPTY_PAIR_OF_DEBIAN_13: Kind =
    Kind { up: &["up", "--nodes", "2", "--set", "empty", "--suite", "trixie"], ..EMPTY_PAIR };
pub const DEMO_PAIR: Kind = Kind { up: &["up", "--nodes", "2", "--set", "demo"], ..EMPTY_PAIR };
/// Two members, and a third node that runs `pacemaker-remoted`.
pub const PAIR_AND_REMOTE: Kind = Kind {
    check: &["check"],
    up: &["up", "--nodes", "2", "--remote", "--set", "empty"],
    nodes: NODES.first_chunk::<2>().unwrap(),
};
/// Records on DRBD, with a stand-in for its kernel module. The first two nodes have the copies.
pub const RECORDS_PAIR: Kind = Kind { up: &["up", "--nodes", "2", "--set", "records"], ..EMPTY_PAIR };
pub const RECORDS_TRIO: Kind = Kind { up: &["up", "--nodes", "3", "--set", "records"], nodes: &NODES, ..RECORDS_PAIR };
pub const RECORDS_PAIR_WITH_QDEVICE: Kind =
    Kind { up: &["up", "--nodes", "2", "--qdevice", "--set", "records"], ..RECORDS_PAIR };
/// Real databases that replicate themselves.
pub const PAF_TRIO: Kind = Kind { up: &["up", "--nodes", "3", "--set", "paf"], ..EMPTY_TRIO };
pub const PAF_PAIR: Kind = Kind { up: &["up", "--nodes", "2", "--set", "paf"], ..EMPTY_PAIR };
pub const REDIS_PAIR: Kind = Kind { up: &["up", "--nodes", "2", "--set", "redis"], ..EMPTY_PAIR };
pub const MACHINES: Kind =
    Kind { check: &["check", "--machines"], up: &["up", "--machines"], nodes: NODES.first_chunk::<2>().unwrap() };

/// A running lab. A guard process stops it on drop, and also if this test is killed.
pub struct Lab {
    pub directory: PathBuf,
    pub nodes: &'static [&'static str],
    /// The path of the binary.
    hatui: &'static str,
    /// `None`: the lab ran before, and stays.
    guard: Option<Child>,
    started: Cell<u32>,
    /// Whether hatui must know everything: no fault was caused since the lab was started or healed.
    is_sound: Cell<bool>,
}

fn lab_script() -> PathBuf {
    Path::new(crate::REPOSITORY).join("tests/lab/lab")
}

impl Lab {
    pub fn up(kind: Kind, hatui: &'static str) -> Self {
        if let Some(running) = std::env::var_os("HATUI_RUNNING_LAB") {
            return Self {
                directory: running.into(),
                nodes: kind.nodes,
                hatui,
                guard: None,
                started: Cell::new(0),
                is_sound: Cell::new(true),
            };
        }
        let number = LABS.fetch_add(1, Ordering::Relaxed);
        let directory = std::env::temp_dir().join(format!("hatui-cluster-{}-{number}", std::process::id()));
        // In its own session: a signal to the process group of this test must not end the guard.
        let mut guard = Command::new("setsid");
        guard.args(["sh", "-c", "trap '' HUP INT TERM; read -r _; exec \"$0\" down"]).arg(lab_script());
        let guard = guard.env("HATUI_LAB_DIR", &directory).stdin(Stdio::piped()).spawn().unwrap();
        let lab = Self {
            directory,
            nodes: kind.nodes,
            hatui,
            guard: Some(guard),
            started: Cell::new(0),
            is_sound: Cell::new(true),
        };
        lab.run(kind.up);
        lab
    }

    /// From now until the lab is healed, hatui may say "unknown" or "not checked".
    pub fn expect_gaps(&self) {
        self.is_sound.set(false);
    }

    pub fn output(&self, args: &[&str]) -> Output {
        if args.first().is_some_and(|verb| FAULTS.contains(verb)) {
            self.expect_gaps();
        }
        Command::new(lab_script()).args(args).env("HATUI_LAB_DIR", &self.directory).output().unwrap()
    }

    /// Starts a command in the background.
    pub fn start(&self, args: &[&str], stdout: Stdio) -> Child {
        Command::new(lab_script()).args(args).env("HATUI_LAB_DIR", &self.directory).stdout(stdout).spawn().unwrap()
    }

    /// Runs a command that must succeed; returns its output.
    pub fn run(&self, args: &[&str]) -> String {
        let output = self.output(args);
        let text = String::from_utf8_lossy(&output.stdout).into_owned();
        assert!(output.status.success(), "lab {args:?}: {text}{}", String::from_utf8_lossy(&output.stderr));
        text
    }

    pub fn ssh_config(&self) -> String {
        self.run(&["ssh-config"]).trim().to_owned()
    }

    /// Starts hatui in the network of the lab.
    pub fn hatui(&self, arguments: &[&str], columns: u16, rows: u16) -> Terminal {
        self.hatui_with_config(&self.ssh_config(), arguments, columns, rows)
    }

    /// Starts hatui with the given ssh configuration.
    pub fn hatui_with_config(&self, config: &str, arguments: &[&str], columns: u16, rows: u16) -> Terminal {
        self.hatui_with_state(&self.home().join("state"), config, arguments, columns, rows)
    }

    /// Starts hatui with the given state directory and ssh configuration.
    pub fn hatui_with_state(
        &self,
        state: &Path,
        config: &str,
        arguments: &[&str],
        columns: u16,
        rows: u16,
    ) -> Terminal {
        let script = lab_script();
        let home = self.home();
        self.started.set(self.started.get() + 1);
        let log = home.join(format!("hatui-{:03}.log", self.started.get()));
        let mut args = vec![script.to_str().unwrap(), "enter", self.hatui, "--ssh-config", config];
        args.extend(["--log", log.to_str().unwrap()]);
        args.extend(arguments);
        let directory = self.directory.to_str().unwrap();
        let home = home.to_str().unwrap();
        let state = state.to_str().unwrap();
        let environment =
            [("HATUI_LAB_DIR", directory), ("HOME", home), ("XDG_CONFIG_HOME", home), ("XDG_STATE_HOME", state)];
        Terminal::start(&args, columns, rows, &environment)
    }

    /// Starts hatui on a node, without arguments and without files of this host.
    pub fn hatui_on(&self, node: &str, program: &str) -> Terminal {
        self.terminal(&["exec", node, program, "--log", "/root/hatui.log"])
    }

    /// Starts a command of the lab on a terminal.
    pub fn terminal(&self, args: &[&str]) -> Terminal {
        let script = lab_script();
        let args = [&[script.to_str().unwrap()], args].concat();
        Terminal::start(&args, 160, 60, &[("HATUI_LAB_DIR", self.directory.to_str().unwrap())])
    }

    /// The home directory of hatui in this lab.
    pub fn home(&self) -> PathBuf {
        let home = self.directory.join("home");
        std::fs::create_dir_all(&home).unwrap();
        home
    }

    /// Runs a command on a node with standard input.
    pub fn exec_with_stdin(&self, node: &str, command: &[&str], input: Stdio) {
        let mut args = vec!["exec", node];
        args.extend(command);
        let mut run = Command::new(lab_script());
        let status = run.args(&args).env("HATUI_LAB_DIR", &self.directory).stdin(input).status().unwrap();
        assert!(status.success(), "lab {args:?}");
    }

    pub fn start_monitor(&self) -> Terminal {
        let node_args: Vec<&str> = self.nodes.iter().flat_map(|node| ["-n", node]).collect();
        let terminal = self.hatui(&node_args, 160, 60);
        let live = format!("monitoring {0}/{0}", self.nodes.len());
        terminal.wait("live nodes", Duration::from_mins(1), |screen| {
            screen.contains(&live) && self.nodes.iter().all(|node| node_row(screen, node).is_some())
        });
        terminal
    }

    pub fn run_hatui(&self, arguments: &[&str]) -> (i32, String) {
        self.run_hatui_with_config(&self.ssh_config(), arguments)
    }

    pub fn run_hatui_with_config(&self, config: &str, arguments: &[&str]) -> (i32, String) {
        let output = self.hatui_output(config, arguments);
        (output.status.code().unwrap_or(-1), String::from_utf8_lossy(&output.stdout).into_owned())
    }

    pub fn hatui_output(&self, config: &str, arguments: &[&str]) -> Output {
        let home = self.home();
        let (home, state) = (format!("HOME={}", home.display()), format!("XDG_STATE_HOME={}/state", home.display()));
        // Linux shares the processor between sessions first. Without its own, hatui has one share together with all tests.
        let mut args = vec!["enter", "setsid", "--wait", "env", &home, &state, self.hatui, "--ssh-config", config];
        args.extend(arguments);
        // The usual 10 s are too short on a busy host.
        let reads_once = matches!(arguments, ["status" | "why" | "what-if" | "plan" | "run" | "resource" | "undo", ..]);
        if reads_once && !arguments.contains(&"--wait") {
            args.extend(["--wait", "60"]);
        }
        let output = self.output(&args);

        // Other users log in as `ha-node-1.operator`.
        let is_root = !arguments.iter().any(|word| word.starts_with("ha-node-") && word.contains('.'));
        if self.is_sound.get() && is_root && output.status.success() && !matches!(arguments, ["logs" | "metrics", ..]) {
            crate::gaps::assert_none(&String::from_utf8_lossy(&output.stdout));
        }
        output
    }

    /// Waits until no process of hatui runs on any node.
    pub fn wait_no_strays(&self, limit: Duration) -> Duration {
        let start = Instant::now();
        loop {
            let strays: String = self.nodes.iter().map(|node| self.run(&["strays", node])).collect();
            if strays.trim().is_empty() {
                return start.elapsed();
            }
            assert!(start.elapsed() < limit, "waited {limit:?} for no process on the nodes; left:\n{strays}");
            std::thread::sleep(POLL);
        }
    }

    /// Restores the initial state of the cluster.
    pub fn heal(&self) {
        for node in NODES {
            let _ = self.output(&["thaw", node]);
            let _ = self.output(&["unhang-sshd", node]);
            let _ = self.output(&["fence-fault", node, "ok"]);
            for link in ["0", "1", "mgmt"] {
                let _ = self.output(&["link", "up", node, link]);
            }
        }
        let _ = self.output(&["heal"]);
        for node in NODES {
            let _ = self.output(&["power", "on", node]);
            let _ = self.output(&["rejoin", node]);
            let _ = self.output(&["stack", "start", node]);
            let _ = self.output(&["exec", NODES[0], "crm_standby", "-N", node, "-D"]);
        }
        for node in NODES {
            self.run(&["wait-online", node, "90"]);
        }
        let _ = self.output(&["exec", NODES[0], "crm_attribute", "-t", "op_defaults", "-n", "on-fail", "-D"]);
        let _ = self.output(&["exec", NODES[0], "crm_resource", "--cleanup"]);
        // The next scene must not see the fencing history of this one.
        let _ = self.output(&["exec", NODES[0], "stonith_admin", "--cleanup", "--history", "*"]);
        self.run(&["settle", "90"]);
        self.is_sound.set(true);
    }

    /// How often a fence device was asked to switch a node.
    pub fn fencings(&self) -> usize {
        std::fs::read_to_string(self.directory.join("log/power.log")).unwrap_or_default().matches(": asked").count()
    }

    /// The number of times that hatui was started.
    pub fn started(&self) -> u32 {
        self.started.get()
    }

    /// Prints the state of the lab, the ends of the nodes' logs, and the logs of hatui since start number `since`.
    pub fn print_logs(&self, since: u32) {
        for args in [&["status"][..], &["tails", "40"][..]] {
            let output = self.output(args);
            let text = [output.stdout, output.stderr].concat();
            eprintln!("--- lab {}\n{}", args[0], String::from_utf8_lossy(&text));
        }
        for number in since + 1..=self.started.get() {
            let text = std::fs::read(self.home().join(format!("hatui-{number:03}.log"))).unwrap_or_default();
            let text = String::from_utf8_lossy(&text);
            let lines: Vec<&str> = text.lines().collect();
            eprintln!("--- the log of hatui {number}, {} lines", lines.len());
            for line in &lines[lines.len().saturating_sub(60)..] {
                eprintln!("{}", line.chars().take(300).collect::<String>());
            }
        }
    }
}

impl Drop for Lab {
    fn drop(&mut self) {
        // At the end of its input, the guard stops the lab.
        if let Some(guard) = &mut self.guard {
            drop(guard.stdin.take());
            let _ = guard.wait();
        }
    }
}

/// Why the lab cannot run on this host; `None`: it can.
pub fn missing_requirement(kind: Kind) -> Option<String> {
    let output = Command::new(lab_script()).args(kind.check).output().unwrap();
    (output.status.code() == Some(77)).then(|| String::from_utf8_lossy(&output.stderr).trim().replace("skipped: ", ""))
}
