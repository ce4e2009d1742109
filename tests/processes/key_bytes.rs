//! Keys as the bytes that a real terminal sends, and a terminal that takes no output.

use std::time::{Duration, Instant};

use hatui_test_harness::TempFolder;
use hatui_test_harness::terminal::Terminal;
use rustix::fs::{Mode, OFlags, open};
use rustix::termios::{Action, tcflow};

const HATUI: &str = env!("CARGO_BIN_EXE_hatui");

fn demo() -> Terminal {
    let terminal = Terminal::start(&[HATUI, "demo", "two-nodes"], 120, 35, &[]);
    terminal.wait_for("ha-node-2 can take over", 60);
    terminal
}

#[test]
fn key_that_arrives_with_an_esc_cancels() {
    let mut terminal = demo();
    terminal.keys("f");
    terminal.wait_for("Run it", 60);
    terminal.deliberate_keys("\x1by");
    terminal.wait_for("cancelled: nothing was run", 60);

    terminal.keys(":node fence ha-node-1\r");
    terminal.wait_for("to confirm", 60);
    terminal.keys("ha-node-1");
    terminal.wait_for("to confirm: ha-node-1", 60);
    terminal.deliberate_keys("\x1b\r");
    terminal.wait_for("cancelled: nothing was run", 60);
}

#[test]
fn key_that_arrives_with_an_esc_opens_its_page() {
    let mut terminal = demo();
    terminal.keys("\r");
    terminal.wait_for("resource web", 60);
    terminal.keys("\x1bw");
    terminal.wait_for("why web", 60);
    terminal.keys("\x1bq");
    terminal.wait_for("q right after Esc was ignored", 60);
}

#[test]
fn preview_that_text_has_opened_closes_by_itself() {
    let mut terminal = demo();
    terminal.keys("ls");
    terminal.wait_for("the preview was closed", 60);
}

#[test]
fn tail_of_a_split_key_opens_nothing() {
    let mut terminal = demo();
    // The terminal library ends a key after two Esc, as it does at the end of a read.
    terminal.keys("\x1b\x1b[F");
    terminal.wait_for("part of an arrow key", 60);
    terminal.keys("v");
    terminal.wait_for("d only differences", 60);
}

#[test]
fn y_and_enter_run_a_preview_that_quick_keys_have_opened() {
    let mut terminal = demo();
    terminal.keys("eqjkf");
    terminal.wait_for("Run it", 60);
    terminal.wait_for_stable_screen();
    terminal.deliberate_keys("y\r");
    terminal.wait("the result", Duration::from_mins(1), hatui_test_harness::operator::has_good_result);
}

#[test]
fn repeated_q_quits() {
    let mut terminal = demo();
    terminal.keys("qqqq");
    assert_eq!(terminal.wait_for_exit(60), 0);
}

fn set_flow(terminal: &Terminal, action: Action) {
    tcflow(open(terminal.device(), OFlags::RDWR | OFlags::NOCTTY, Mode::empty()).unwrap(), action).unwrap();
}

#[test]
fn restart_starts_its_service_while_the_terminal_takes_no_output() {
    for (words, opening, question) in [("", ":resource restart web\r", "Run it"), ("resource restart web", "", "[y/N]")]
    {
        let folder = TempFolder::new("stalled");
        let log = folder.join("log");
        let line = format!("exec {HATUI} {words} --demo two-nodes --log {}", log.display());
        let mut terminal = Terminal::start(&["sh", "-c", &line], 120, 60, &[("XDG_CONFIG_HOME", "/nonexistent")]);
        if !opening.is_empty() {
            terminal.wait_for("ha-node-2 can take over", 60);
            terminal.keys(opening);
            terminal.wait_for(question, 60);
            terminal.wait_for_stable_screen();
        }
        terminal.wait_for(question, 60);
        set_flow(&terminal, Action::OOff);
        terminal.deliberate_keys("y\r");

        let began = Instant::now();
        loop {
            let text = std::fs::read_to_string(&log).unwrap();
            if text.matches("sending a change").count() == 2 {
                break;
            }
            assert!(began.elapsed() < Duration::from_mins(1), "web was not started again:\n{text}");
            std::thread::sleep(Duration::from_millis(50));
        }
        set_flow(&terminal, Action::OOn);
        terminal.wait("the result", Duration::from_mins(1), |screen| {
            ["restart web: done", "● restarted web in"].iter().any(|result| screen.contains(result))
        });
    }
}

#[test]
fn old_text_is_cleared_on_a_terminal_without_an_alternate_screen() {
    let terminal = Terminal::start(&[HATUI, "demo"], 80, 24, &[]);
    terminal.wait_for("HEALTHY", 60);
    let mut parser = vt100::Parser::default();
    parser.process(&[b'Q'; 80 * 24]);
    parser.process(String::from_utf8_lossy(&terminal.bytes()).replace("\x1b[?1049h", "").as_bytes());
    assert!(!parser.screen().contents().contains("QQ"), "{}", parser.screen().contents());
}
