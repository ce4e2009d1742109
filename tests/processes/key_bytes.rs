//! Keys as the bytes that a real terminal sends.

use hatui_test_harness::terminal::Terminal;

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
    terminal.wait_for("done in", 60);
}

#[test]
fn repeated_q_quits() {
    let mut terminal = demo();
    terminal.keys("qqqq");
    assert_eq!(terminal.wait_for_exit(60), 0);
}
