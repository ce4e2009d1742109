//! Pasted text never runs as keys.

use hatui_test_harness::terminal::Terminal;

const LINES: &str = "pcs resource config web\rpcs resource create Db ocf:pacemaker:Dummy\rquit\r";

fn demo() -> Terminal {
    let terminal = Terminal::start(&[env!("CARGO_BIN_EXE_hatui"), "demo"], 80, 24, &[]);
    terminal.wait_for("HEALTHY", 60);
    terminal
}

/// As a terminal does: it marks a paste only for a program that has asked for that.
fn paste(terminal: &mut Terminal, text: &str) {
    assert!(terminal.read(vt100::Screen::bracketed_paste));
    terminal.keys(&format!("\x1b[200~{text}\x1b[201~"));
}

#[test]
fn line_goes_only_into_a_field_and_does_not_submit_it() {
    let mut terminal = demo();
    paste(&mut terminal, "quorum status\r");
    terminal.wait_for("paste ignored", 60);

    terminal.keys(":");
    paste(&mut terminal, "show web\r");
    terminal.keys("-ip\r");
    terminal.wait_for("agent", 60);
    assert!(terminal.screen().contains("IPaddr2"));
}

#[test]
fn lines_become_one_preview_with_or_without_the_palette() {
    for keys in ["", ":"] {
        let mut terminal = demo();
        terminal.keys(keys);
        paste(&mut terminal, LINES);
        terminal.wait_for("starts Db", 60);
        assert!(terminal.screen().contains("line 1 (resource config)"), "{}", terminal.screen());

        paste(&mut terminal, LINES);
        terminal.wait_for("several lines pasted, none run", 60);
    }
}

#[test]
fn refused_line_of_a_paste_has_its_number() {
    let mut terminal = demo();
    paste(&mut terminal, "pcs status\rpcs resource update web-ip ip=“10.10.0.7”\r");
    terminal.wait_for("line 2: typographic quote", 60);
}

#[test]
fn one_line_loses_its_prompt() {
    let mut terminal = demo();
    terminal.keys(":");
    paste(&mut terminal, "crm(live)configure# primitive Db ocf:pacemaker:Dummy");
    terminal.wait_for("configure primitive Db", 60);
}

#[test]
fn lines_wait_for_enter_on_a_terminal_that_does_not_mark_them() {
    for lines in [LINES.to_owned(), LINES.replace('\r', "\r\n")] {
        let mut terminal = demo();
        terminal.keys(&format!(":{lines}"));
        terminal.wait_for("press Enter for their preview", 60);
        terminal.keys("\r");
        terminal.wait_for("starts Db", 60);
        assert!(terminal.screen().contains("line 3 (quit)"), "{}", terminal.screen());
    }
}

#[test]
fn wizard_takes_no_paste_for_a_choice() {
    let mut terminal = Terminal::start(&[env!("CARGO_BIN_EXE_hatui"), "demo", "provision"], 80, 24, &[]);
    terminal.wait_for("Where will the cluster run?", 60);
    paste(&mut terminal, LINES);
    terminal.wait_for("paste ignored", 60);
    assert!(terminal.screen().contains("Where will the cluster run?"));
}

/// The test starts itself on a terminal, as that program.
#[test]
fn program_with_its_own_loop_gets_a_paste_as_keys() {
    const IS_PROGRAM: &str = "HATUI_TEST_OWN_LOOP";
    if std::env::var_os(IS_PROGRAM).is_some() {
        let _guard = hatui::runtime::terminal::TerminalGuard::take(false).unwrap();
        println!("terminal taken");
        crossterm::event::read().unwrap();
        return;
    }

    let tests = std::env::current_exe().unwrap();
    let program = [tests.to_str().unwrap(), "--nocapture", "program_with_its_own_loop"];
    let mut terminal = Terminal::start(&program, 200, 24, &[(IS_PROGRAM, "yes")]);
    terminal.wait_for("terminal taken", 60);
    assert!(!terminal.read(vt100::Screen::bracketed_paste));
    terminal.keys("q");
    assert_eq!(terminal.wait_for_exit(10), 0);
}
