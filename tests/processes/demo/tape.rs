//! Plays `demo.tape` on the real binary in a real terminal.

mod grammar;
mod player;

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::time::Duration;

use grammar::{Command, ESCAPE, Tape, read};
use hatui_test_harness::{TempFolder, terminal};
use player::play;

fn demo() -> Tape {
    let text = std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("demo.tape")).unwrap();
    read(&text).unwrap_or_else(|error| panic!("demo.tape:{error}"))
}

/// The error of a small tape that fails.
fn failure_message(tape: &str) -> String {
    let home = TempFolder::new("fails");
    let tape = read(tape).unwrap();
    let failed = catch_unwind(AssertUnwindSafe(|| play(&tape, "a.tape", &home)));
    let Err(message) = failed else { panic!("the tape did not fail") };
    message.downcast_ref::<String>().cloned().unwrap_or_default()
}

#[test]
fn the_demo_tape_runs_to_its_end() {
    let home = TempFolder::new("demo");
    let mut playback = play(&demo(), "demo.tape", &home);
    for screenshot in &playback.screenshots {
        assert!(screenshot.rows.iter().any(|row| row.contains("DEMO")), "{}: {:?}", screenshot.path, screenshot.rows);
    }
    let shown = |screen: &vt100::Screen| (screen.alternate_screen(), screen.hide_cursor());
    assert_eq!(playback.terminal.read(shown), (false, false), "the terminal is not restored");
    playback.terminal.keys("echo it ended with $?\r");
    playback.terminal.wait_for("it ended with 0", 10);
    playback.terminal.keys("exit\r");
    assert_eq!(playback.terminal.wait_for_exit(10), 0);
}

#[test]
fn the_demo_tape_needs_only_hatui_and_no_timing() {
    let tape = demo();
    assert!(tape.size.is_some());
    let commands: Vec<&Command> = tape.steps.iter().map(|step| &step.command).collect();
    let required: Vec<_> = commands
        .iter()
        .filter_map(|command| if let Command::Require(name) = command { Some(name) } else { None })
        .collect();
    assert_eq!(required, ["hatui"]);
    for (place, command) in commands.iter().enumerate() {
        match command {
            // A terminal sends Escape and the next key like Alt and the key.
            Command::Type(key) if key == ESCAPE => {
                assert!(matches!(commands.get(place + 1), Some(Command::Wait { .. })), "no Wait after Escape");
            }
            Command::Screenshot(path) => assert!(path.starts_with("docs/pictures/"), "{path}"),
            _ => {}
        }
    }
    let last = commands.iter().rfind(|command| matches!(command, Command::Wait { .. }));
    assert!(matches!(last, Some(Command::Wait { pattern: None, .. })), "the tape does not end at the prompt");
}

#[test]
fn the_readme_shows_the_pictures_of_the_tape() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    let readme = std::fs::read_to_string(folder.join("README.md")).unwrap();
    for step in demo().steps {
        let (Command::Output(path) | Command::Screenshot(path)) = step.command else { continue };
        assert!(readme.contains(&format!("({path})")), "README does not show {path}");
        let size =
            std::fs::metadata(folder.join(&path)).unwrap_or_else(|_| panic!("no {path}: run vhs demo.tape")).len();
        assert!(size < 2_000_000, "{path} is too large for a README: {size} bytes");
    }
}

/// VHS takes a screenshot from the next frame of the film.
#[test]
fn each_screenshot_has_a_frame() {
    let steps = demo().steps;
    let mut is_filmed = true;
    for (place, step) in steps.iter().enumerate() {
        match step.command {
            Command::Hide => is_filmed = false,
            Command::Show => is_filmed = true,
            Command::Screenshot(_) => {
                assert!(is_filmed, "demo.tape:{}: a Screenshot under Hide", step.line);
                assert!(
                    matches!(steps[place + 1].command, Command::Sleep),
                    "demo.tape:{}: no Sleep follows",
                    step.line
                );
            }
            _ => {}
        }
    }
}

#[test]
fn a_failed_wait_reports_its_place_and_the_screen() {
    let message = failure_message(
        "Type \"echo on the screen\"\nEnter\nWait+Screen /(?m)^on the screen$/\nWait+Screen@200ms /never/",
    );
    for word in ["a.tape:4:", "never", "waited 200ms", "the screen was:", "\non the screen\n"] {
        assert!(message.contains(word), "{word:?} is not in {message}");
    }
}

#[test]
fn a_wait_fails_when_the_shell_ends() {
    let message = failure_message("Type \"exit\"\nEnter\nWait+Screen@1800s /never/");
    assert!(message.contains("the shell has ended") && message.contains("a.tape:3:"), "{message}");
}

#[test]
fn a_missing_program_is_reported_first() {
    let message = failure_message("Require no-such-program\nEnter");
    assert!(message.contains("a.tape:1: no-such-program not found"), "{message}");
}

#[test]
fn a_wait_without_a_timeout_uses_the_setting() {
    let message =
        failure_message("Set WaitTimeout 2s\nType \"echo on; sleep 9\"\nEnter\nWait+Screen@30s /(?m)^on$/\nWait");
    assert!(message.contains("waited 2s") && message.contains("a.tape:5:"), "{message}");
}

/// This test takes as long as the tape, and both mostly wait: here they run in parallel.
#[test]
fn the_wizard_needs_only_enter_on_simulated_machines() {
    let mut terminal = terminal::Terminal::start(&[env!("CARGO_BIN_EXE_hatui"), "demo", "provision"], 80, 24, &[]);
    for page in
        ["Where will", "Which machines?", "Which name and network?", "Where is the data?", "What will the cluster run?"]
    {
        terminal.wait(page, Duration::from_secs(20), |screen| screen.contains(page) && !screen.contains("reading"));
        assert!(terminal.screen().contains("DEMO"));
        terminal.keys("\r");
    }
    terminal.wait_for("Type yes to start", 20);
    terminal.deliberate_keys("yes\r");
    terminal.wait_for("open the monitor", 240);
    let report = terminal.screen();
    assert!(report.contains("(Primary): down ") && report.contains("no record lost"), "{report}");
    terminal.deliberate_keys("\r");
    terminal.wait_for("HEALTHY", 20);
    terminal.wait_for("store-ip", 20);
    let monitor = terminal.screen();
    assert!(monitor.contains("store-nginx") && !monitor.contains("web-app"), "{monitor}");
    terminal.keys("H");
    terminal.wait_for("Incidents: 4", 20);
    terminal.keys("\x03");
    assert_eq!(terminal.wait_for_exit(10), 0);
}
