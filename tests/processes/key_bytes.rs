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
