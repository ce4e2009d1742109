//! The terminal is always restored: settings, screen and cursor. With a real shell on a real pty.

use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};

use clap::{CommandFactory as _, Parser as _};
use hatui::cli::command::Cli;
use hatui_test_harness::TempFolder;
use hatui_test_harness::terminal::{FRAME_END, FRAME_START, Terminal, WholeFrames};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");
const LIMIT: Duration = Duration::from_mins(1);

/// Runs hatui, and prints the settings of the terminal before and after.
fn start_between_stty(environment: &[(&str, &str)]) -> Terminal {
    let script = format!("stty -g; {HATUI} demo; echo \"exit=$?\"; stty -g");
    Terminal::start(&["sh", "-c", &script], 80, 24, environment)
}

/// The printed settings of the terminal, in order.
fn settings(terminal: &Terminal) -> Vec<String> {
    let text = String::from_utf8_lossy(&terminal.bytes()).into_owned();
    let tokens = text.split(|c: char| !c.is_ascii_hexdigit() && c != ':');
    tokens.filter(|word| word.matches(':').count() > 20).map(str::to_owned).collect()
}

/// Waits for the end and checks that the terminal is restored; returns the exit code, and the output after hatui.
fn assert_restored(mut terminal: Terminal, case: &str) -> (String, String) {
    assert_eq!(terminal.wait_for_exit(60), 0, "{case}");
    let settings = settings(&terminal);
    assert_eq!(settings.len(), 2, "{case}: {}", terminal.screen());
    assert_eq!(settings[0], settings[1], "{case}");
    let bytes = String::from_utf8_lossy(&terminal.bytes()).into_owned();
    let after = bytes.rsplit("\x1b[?1049l").next().unwrap_or_default().to_owned();
    for mode in ["1000", "1002", "1003", "1006", "2004", "2026"] {
        let (on, off) = (format!("\x1b[?{mode}h"), format!("\x1b[?{mode}l"));
        assert!(bytes.rfind(&on) <= bytes.rfind(&off), "{case}: mode {mode} of the terminal is still on");
    }
    let code = after.split("exit=").nth(1).and_then(|rest| rest.split_whitespace().next()).unwrap_or_default();
    (code.to_owned(), after)
}

/// The only child of a shell.
fn child_of(shell: u32) -> u32 {
    let children = format!("/proc/{shell}/task/{shell}/children");
    std::fs::read_to_string(children).unwrap().trim().parse().unwrap()
}

fn signal(name: &str, pid: u32) {
    assert!(hatui_test_harness::kill_command().args([name, &pid.to_string()]).status().unwrap().success());
}

#[test]
fn the_settings_are_restored_after_keys_and_signals() {
    for keys in ["q", "\x03", "?\x03", ":fen\x03"] {
        let mut terminal = start_between_stty(&[]);
        terminal.wait_for("HEALTHY", 60);
        terminal.keys(keys);
        assert_eq!(assert_restored(terminal, keys).0, "0", "{keys:?}");
    }
    for name in ["-TERM", "-HUP", "-INT"] {
        let terminal = start_between_stty(&[]);
        terminal.wait_for("HEALTHY", 60);
        signal(name, child_of(terminal.pid()));
        assert_eq!(assert_restored(terminal, name).0, "0", "{name}");
    }
}

/// Runs a shell command on a terminal in this terminal, which is closed by killing `script`.
fn closable(command: &str) -> Terminal {
    Terminal::start(&["script", "-qc", command, "/dev/null"], 120, 40, &[("SHELL", "/bin/sh")])
}

/// Closes the terminal, and waits until `file` has text.
fn after_closing(terminal: &Terminal, file: &Path) -> String {
    signal("-KILL", terminal.pid());
    let start = Instant::now();
    loop {
        let text = std::fs::read_to_string(file).unwrap_or_default();
        if text.ends_with('\n') {
            return text;
        }
        assert!(start.elapsed() < LIMIT, "no end");
        std::thread::sleep(Duration::from_millis(50));
    }
}

#[test]
fn closed_terminal_causes_no_panic() {
    let folder = TempFolder::new("closed");
    let file = folder.join("closed");
    let terminal = closable(&format!("trap '' HUP; {HATUI} demo; echo $? >{}", file.display()));
    terminal.wait_for("HEALTHY", 60);
    assert_ne!(after_closing(&terminal, &file), "101\n");
}

/// The kernel sends SIGHUP and SIGCONT.
#[test]
fn action_is_finished_after_the_terminal_was_closed() {
    let folder = TempFolder::new("undone");
    let file = folder.join("undone");
    let mut terminal = closable(&format!("exec {HATUI} demo two-nodes 2>{}", file.display()));
    // Quorum data that came later would refresh the preview.
    terminal.wait_for("quorum yes (2/2)", 60);
    terminal.wait_for("HEALTHY", 60);
    terminal.keys(":resource restart web\r");
    terminal.wait_for("Run it", 60);
    terminal.deliberate_keys("\t\r");
    terminal.wait_for("): waiting until web", 60);
    let stderr = after_closing(&terminal, &file);
    assert!(stderr.contains("restart web: done"), "{stderr}");
}

#[test]
fn a_panic_while_drawing_restores_the_terminal_and_is_reported() {
    let terminal = start_between_stty(&[("HATUI_TEST_PANIC", "drawing")]);
    let (code, after) = assert_restored(terminal, "a panic while drawing");
    assert_eq!(code, "101", "{after}");
    assert_panic_report(&after);
    assert!(!after.contains("BACKTRACE ━"), "{after}");
}

/// Asserts that a text has the message and the place of the panic, the version, and what to send in.
fn assert_panic_report(text: &str) {
    let version = concat!("This is a bug in hatui ", env!("CARGO_PKG_VERSION"));
    for part in ["a panic on purpose", "test_panic.rs", version, "RUST_BACKTRACE=1 and --log FILE"] {
        assert!(text.contains(part), "no {part:?} in:\n{text}");
    }
}

#[test]
fn panic_report_has_function_names_on_request() {
    let terminal = start_between_stty(&[("HATUI_TEST_PANIC", "drawing"), ("RUST_BACKTRACE", "1")]);
    let (_, after) = assert_restored(terminal, "a panic with a backtrace");
    assert!(after.contains("BACKTRACE ━") && after.contains("::commands::test_panic::"), "{after}");
}

#[test]
fn every_command_reports_a_panic_without_colours_in_a_pipe() {
    for command in ["status", "provision", "man"] {
        let output = Command::new(HATUI).arg(command).env("HATUI_TEST_PANIC", "start").output().unwrap();
        let stderr = String::from_utf8(output.stderr).unwrap();
        assert_panic_report(&stderr);
        assert!(output.status.code() == Some(101) && !stderr.contains('\x1b'), "{stderr}");
    }
}

#[test]
fn unexpected_error_is_reported_with_its_causes() {
    // The event loop needs more file descriptors. The loader needs number 3, which the caller of the tests can have left open.
    let mut command = Command::new("sh");
    let output = command.args(["-c", "exec 3>&-; ulimit -n 4; exec \"$0\" man", HATUI]).output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    let version = concat!("hatui ", env!("CARGO_PKG_VERSION"));
    for part in ["0: cannot start the event loop", "1: Too many open files", version, "--log FILE"] {
        assert!(stderr.contains(part), "no {part:?} in:\n{stderr}");
    }
    assert_eq!(output.status.code(), Some(69));
}

#[test]
fn user_error_keeps_its_form_with_a_backtrace_requested() {
    let output = Command::new(HATUI).args(["sudoers", "--user", "a b"]).env("RUST_BACKTRACE", "1").output().unwrap();
    let stderr = String::from_utf8(output.stderr).unwrap();
    assert!(stderr.starts_with("hatui: ") && stderr.contains("\n  fix:   "), "{stderr}");
    assert_eq!((output.status.code(), stderr.lines().count()), (Some(64), 2));
}

#[test]
fn a_panic_in_a_task_is_shown_and_hatui_keeps_running() {
    let mut terminal = start_between_stty(&[("HATUI_TEST_PANIC", "task")]);
    terminal.wait_for("a panic on purpose", 60);
    terminal.wait_for("DEMO", 60);
    terminal.wait_for_stable_screen();
    terminal.keys("\x1b");
    terminal.wait("the message closed", LIMIT, |screen| !screen.contains("a panic on purpose"));
    terminal.keys("v");
    terminal.wait_for("per-node view", 60);
    terminal.keys("q");
    terminal.wait("the per-node view closed", LIMIT, |screen| screen.contains("HEALTHY") && screen.contains("Nodes"));
    terminal.deliberate_keys("q");
    let (code, after) = assert_restored(terminal, "a panic in a task");
    assert_eq!(code, "0");
    assert_panic_report(&after);
}

#[test]
fn an_error_at_the_start_does_not_change_the_terminal() {
    let script = format!("stty -g; {HATUI} demo no-such-scenario; echo \"exit=$?\"; stty -g");
    let mut terminal = Terminal::start(&["sh", "-c", &script], 80, 24, &[]);
    assert_eq!(terminal.wait_for_exit(60), 0);
    let printed_settings = settings(&terminal);
    assert!(printed_settings.len() == 2 && printed_settings[0] == printed_settings[1], "{}", terminal.screen());
    assert!(terminal.screen().contains("exit=64"), "{}", terminal.screen());
    assert!(!terminal.bytes().windows(8).any(|part| part == b"\x1b[?1049h"), "the screen was taken");
}

#[test]
fn with_read_only_no_state_directory_is_needed() {
    let mut terminal = Terminal::start(
        &[HATUI, "--read-only", "--node", "127.0.0.1:1"],
        100,
        30,
        &[("XDG_STATE_HOME", "/proc/none"), ("HATUI_CONFIG", "/dev/null")],
    );
    terminal.wait_for("READ-ONLY", 60);
    terminal.keys("q");
    assert_eq!(terminal.wait_for_exit(60), 0);
}

#[test]
fn ctrl_z_suspends_hatui_and_fg_resumes_it() {
    let mut terminal = Terminal::start(&["bash", "--norc", "--noprofile", "-i"], 80, 24, &[("PS1", "ready> ")]);
    terminal.wait_for("ready> ", 60);
    terminal.keys(&format!("stty -g; {HATUI} demo\r"));
    terminal.wait_for("HEALTHY", 60);
    // Redrawing must not wait for an answer of the terminal: this one gives none.
    terminal.keys("\x0c");
    for _ in 0..2 {
        terminal.keys("\x1a");
        terminal.wait("the shell's prompt, hatui stopped", LIMIT, |screen| {
            screen.contains("Stopped") && !screen.contains("DEMO") && screen.trim_end().ends_with("ready>")
        });
        terminal.keys("fg\r");
        terminal.wait("the whole screen again", LIMIT, |screen| {
            screen.contains("DEMO") && screen.contains("HEALTHY") && screen.contains("quit")
        });
    }
    terminal.deliberate_keys("q");
    // The earlier prompts show before hatui has ended: only the last line counts.
    terminal.wait("the shell again", LIMIT, |screen| !screen.contains("DEMO") && screen.trim_end().ends_with("ready>"));
    terminal.keys("stty -g; exit\r");
    assert_eq!(terminal.wait_for_exit(60), 0);
    let printed_settings = settings(&terminal);
    assert!(printed_settings.len() == 2 && printed_settings[0] == printed_settings[1], "{printed_settings:?}");
}

fn printed(arguments: &[&str]) -> String {
    let output = Command::new(HATUI).args(arguments).stdin(Stdio::null()).output().unwrap();
    assert!(output.status.success(), "{arguments:?}");
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn completions_and_manual_name_every_option() {
    let root = Cli::command();
    let mut options = BTreeSet::new();
    for command in root.get_subcommands().chain([&root]) {
        options.extend(command.get_arguments().filter_map(|one| one.get_long()).map(str::to_owned));
    }
    assert!(options.len() >= 15, "{options:?}");
    for arguments in [&["completions", "bash"][..], &["completions", "zsh"], &["completions", "fish"], &["man"]] {
        let text = printed(arguments).replace("\\-", "-");
        for option in &options {
            // Fish names long options without their dashes.
            let wanted = if arguments.contains(&"fish") { option.clone() } else { format!("--{option}") };
            assert!(text.contains(&wanted), "{arguments:?} does not name {wanted}");
        }
    }
}

#[test]
fn every_command_takes_the_nodes_before_and_after_it() {
    for command in Cli::command().get_subcommands() {
        let name = command.get_name();
        if name == "help" {
            continue;
        }
        let more: &[&str] = match name {
            "completions" => &["bash"],
            "plan" | "run" => &["node standby ha-node-1"],
            "what-if" => &["matrix"],
            "why" | "logs" => &["web"],
            "may-go" | "rebuild" => &["ha-node-1"],
            "token" => &["5000"],
            "replace-disk" => &["store", "ha-node-1"],
            _ => &[],
        };
        let node = ["--node", "root@ha-node-1:22"];
        for args in [[&["hatui"][..], &node, &[name], more].concat(), [&["hatui", name][..], more, &node].concat()] {
            let cli = Cli::try_parse_from(&args).unwrap_or_else(|error| panic!("{args:?}: {error}"));
            assert_eq!(cli.options.node, ["root@ha-node-1:22"], "{args:?}");
        }
    }
}

#[test]
fn late_answer_of_a_light_terminal_selects_the_theme_and_presses_no_key() {
    let selection = |terminal: &vt100::Parser, text: u8, background: u8| {
        let screen = terminal.screen();
        let mut cells = (0..24).flat_map(|row| (0..80).filter_map(move |column| screen.cell(row, column)));
        cells.any(|cell| [cell.fgcolor(), cell.bgcolor()] == [text, background].map(vt100::Color::Idx))
    };
    let has_asked = |terminal: &Terminal| String::from_utf8_lossy(&terminal.bytes()).contains("\x1b]11;?");
    for (arguments, first_page) in [(&["demo"][..], "1 Nodes"), (&["demo", "provision"], "Where will the cluster")] {
        let mut terminal = Terminal::start(&[&[HATUI], arguments].concat(), 80, 24, &[]);
        terminal.wait_for(first_page, 60);
        terminal.wait_raw("a selection with both colours", LIMIT, |parser, _, _| selection(parser, 255, 237));
        assert!(has_asked(&terminal));
        terminal.keys("\x1b]11;rgb:fd");
        terminal.keys("fd/f6f6/e3e3\x1b\\");
        terminal.wait_raw("the light theme", LIMIT, |parser, _, _| selection(parser, 16, 254));
        terminal.wait("the same page", LIMIT, |screen| screen.contains(first_page));
    }
    for theme in ["dark", "16", "none"] {
        let terminal = Terminal::start(&[HATUI, "demo", "--theme", theme], 80, 24, &[]);
        terminal.wait_for("1 Nodes", 60);
        assert!(!has_asked(&terminal), "{theme}");
    }
}

#[test]
fn a_slow_connection_shows_no_half_frame() {
    for (program, title) in [(&[HATUI, "demo"][..], "HEALTHY"), (&[HATUI, "demo", "provision"], "Where will")] {
        let terminal = Terminal::start(program, 80, 24, &[]);
        terminal.wait_for(title, 60);
        let mut frames = WholeFrames::default();
        let mut parser = vt100::Parser::default();
        let mut changes = 0;
        for byte in terminal.bytes() {
            let before = parser.screen().contents();
            let output = frames.push(&[byte]);
            parser.process(output);
            if parser.screen().contents() != before {
                assert!(output.ends_with(FRAME_END.as_bytes()), "{program:?}: {}", parser.screen().contents());
                changes += 1;
            }
        }
        assert!(changes > 0, "{program:?}");
    }
}

#[test]
fn the_last_output_of_a_killed_program_is_shown() {
    let mut terminal = Terminal::start(&["printf", &format!("{FRAME_START}half a frame")], 80, 24, &[]);
    terminal.wait_for_exit(60);
    assert_eq!(terminal.screen(), "half a frame");
}
