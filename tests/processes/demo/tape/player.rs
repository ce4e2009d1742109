//! Plays a tape as VHS does: starts bash in a terminal, sends keys and reads the screen. It records nothing.

use core::cell::Cell;
use core::time::Duration;
use std::path::Path;

use regex::Regex;

use super::grammar::{Command, Step, Tape};
use hatui_test_harness::terminal::Terminal;

/// A screenshot.
pub(crate) struct Screenshot {
    pub(crate) path: String,
    /// The rows, without trailing spaces.
    pub(crate) rows: Vec<String>,
}

/// A played tape; its shell is still running.
pub(crate) struct Playback {
    pub(crate) terminal: Terminal,
    pub(crate) screenshots: Vec<Screenshot>,
}

/// The rows of a screen, as VHS sees them.
fn rows(screen: &vt100::Screen) -> Vec<String> {
    let columns = screen.size().1.get();
    screen.rows(0, columns).map(|row| row.trim_end().to_owned()).collect()
}

/// Whether the screen matches; without a pattern, whether the cursor is at the prompt.
fn shows(screen: &vt100::Screen, pattern: Option<&Regex>) -> bool {
    let rows = rows(screen);
    match pattern {
        Some(pattern) => pattern.is_match(&rows.join("\n")),
        None => rows[usize::from(screen.cursor_position().0)].ends_with('>'),
    }
}

struct Player<'a> {
    name: &'a str,
    wait_timeout: Duration,
    terminal: Terminal,
    screenshots: Vec<Screenshot>,
}

/// Plays a tape; `name` is used in error messages, and `home` is the home directory of the shell.
pub(crate) fn play(tape: &Tape, name: &str, home: &Path) -> Playback {
    let programs = Path::new(env!("CARGO_BIN_EXE_hatui")).parent().unwrap();
    let path = format!("{}:{}", programs.display(), std::env::var("PATH").unwrap());
    for step in &tape.steps {
        if let Command::Require(program) = &step.command {
            let found = std::env::split_paths(&path).any(|folder| folder.join(program).is_file());
            assert!(found, "{name}:{}: {program} not found in {path}", step.line);
        }
    }
    let home = home.to_str().unwrap();
    let mut environment = vec![("PATH", path.as_str()), ("HOME", home), ("PS1", "> "), ("XDG_STATE_HOME", home)];
    environment.extend(["XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"].map(|name| (name, home)));
    let size = tape.size.unwrap_or((80, 24));
    let shell = ["bash", "--noprofile", "--norc", "--login", "+o", "history"];
    let terminal = Terminal::start(&shell, size.0, size.1, &environment);
    // The limit is the default of VHS.
    let mut player = Player { name, wait_timeout: Duration::from_secs(15), terminal, screenshots: Vec::new() };
    player.wait("the first prompt", Duration::from_secs(20), None);
    for step in &tape.steps {
        player.step(step);
    }
    Playback { terminal: player.terminal, screenshots: player.screenshots }
}

impl Player<'_> {
    fn wait(&self, what: &str, limit: Duration, pattern: Option<&Regex>) {
        let found = Cell::new(false);
        self.terminal.wait_raw(what, limit, |parser, ended, _| {
            found.set(shows(parser.screen(), pattern));
            found.get() || ended
        });
        assert!(found.get(), "{what}: the shell has ended; the screen was:\n{}", self.terminal.screen());
    }

    fn step(&mut self, step: &Step) {
        match &step.command {
            Command::Type(text) => {
                for character in text.chars() {
                    self.terminal.keys(&character.to_string());
                }
            }
            // hatui takes keys without a pause for a text.
            Command::Sleep => self.terminal.pause(),
            Command::Wait { limit, pattern } => {
                let what = format!("{}:{}: {:?}", self.name, step.line, step.command);
                self.wait(&what, limit.unwrap_or(self.wait_timeout), pattern.as_ref());
            }
            Command::WaitTimeout(limit) => self.wait_timeout = *limit,
            Command::Screenshot(path) => {
                self.screenshots.push(Screenshot { path: path.clone(), rows: self.terminal.read(rows) });
            }
            // Handled before the start, or only for VHS.
            Command::Output(_) | Command::Require(_) | Command::Set | Command::Hide | Command::Show => {}
        }
    }
}
