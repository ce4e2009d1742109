//! Plays a tape as VHS does: starts bash in a terminal, sends keys and reads the screen.

use core::cell::Cell;
use core::time::Duration;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Instant;

use regex::Regex;

use super::cast::{self, Cut};
use super::grammar::{Command, Step, Tape};
use hatui_test_harness::terminal::Terminal;

/// The options for playing a tape.
pub(crate) struct PlayOptions {
    /// The factor for the pauses of the tape: 1 for a recording, 0 for tests.
    pub(crate) pace: u32,
    /// The first directory of the search path for programs.
    pub(crate) programs: PathBuf,
    /// The home directory of the shell.
    pub(crate) home: PathBuf,
}

/// A screenshot.
pub(crate) struct Screenshot {
    pub(crate) path: String,
    /// The rows, without trailing spaces.
    pub(crate) rows: Vec<String>,
    /// The bytes that draw the screen.
    formatted: String,
}

/// A played tape; its shell is still running.
pub(crate) struct Playback {
    pub(crate) terminal: Terminal,
    pub(crate) screenshots: Vec<Screenshot>,
    size: (u16, u16),
    start: Instant,
    cuts: Vec<Cut>,
    /// The number of bytes at the end of the tape.
    end: usize,
}

impl Playback {
    /// Writes the recording to a file, and each screenshot to a file beside it.
    pub(crate) fn write(&self, path: &Path) {
        let (mut arrivals, bytes) = (self.terminal.arrivals(), self.terminal.bytes());
        arrivals.retain(|(_, length)| *length <= self.end);
        std::fs::write(path, cast::recording(self.size, self.start, &self.cuts, &arrivals, &bytes)).unwrap();
        for screenshot in &self.screenshots {
            let name = Path::new(&screenshot.path).with_extension("cast");
            std::fs::write(
                path.with_file_name(name.file_name().unwrap()),
                cast::screenshot(self.size, &screenshot.formatted),
            )
            .unwrap();
        }
    }
}

/// The rows of a screen, as VHS sees them.
pub(crate) fn rows(screen: &vt100::Screen) -> Vec<String> {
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

/// The start of a hidden part.
#[derive(Clone, Copy)]
struct Hidden {
    from: Instant,
    bytes_before: usize,
}

struct Player<'a> {
    name: &'a str,
    pace: u32,
    typing_speed: Duration,
    wait_timeout: Duration,
    terminal: Terminal,
    hidden: Option<Hidden>,
    cuts: Vec<Cut>,
    screenshots: Vec<Screenshot>,
}

/// Plays a tape; `name` is used in error messages.
pub(crate) fn play(tape: &Tape, name: &str, options: &PlayOptions) -> Playback {
    let path = format!("{}:{}", options.programs.display(), std::env::var("PATH").unwrap());
    for step in &tape.steps {
        if let Command::Require(program) = &step.command {
            let found = std::env::split_paths(&path).any(|folder| folder.join(program).is_file());
            assert!(found, "{name}:{}: {program} not found in {path}", step.line);
        }
    }
    let home = options.home.to_str().unwrap();
    let mut environment = vec![("PATH", path.as_str()), ("HOME", home), ("PS1", "> "), ("XDG_STATE_HOME", home)];
    environment.extend(["XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"].map(|name| (name, home)));
    let size = tape.size.unwrap_or((80, 24));
    let shell = ["bash", "--noprofile", "--norc", "--login", "+o", "history"];
    let terminal = Terminal::start(&shell, size.0, size.1, &environment);
    let mut player = Player {
        name,
        pace: options.pace,
        // The defaults of VHS.
        typing_speed: Duration::from_millis(50),
        wait_timeout: Duration::from_secs(15),
        terminal,
        hidden: None,
        cuts: Vec::new(),
        screenshots: Vec::new(),
    };
    player.wait("the first prompt", Duration::from_secs(20), None);
    let start = clock();
    for step in &tape.steps {
        player.step(step);
    }
    let Player { terminal, cuts, screenshots, hidden, .. } = player;
    let end = hidden.map_or_else(|| terminal.bytes().len(), |hidden| hidden.bytes_before);
    Playback { terminal, screenshots, size, start, cuts, end }
}

#[expect(clippy::disallowed_methods, reason = "a recording has times")]
fn clock() -> Instant {
    Instant::now()
}

impl Player<'_> {
    fn sleep(&self, pause: Duration) {
        // For viewers; the next commands wait for text on the screen.
        if self.pace > 0 {
            thread::sleep(pause * self.pace);
        }
    }

    fn wait(&self, what: &str, limit: Duration, pattern: Option<&Regex>) {
        let found = Cell::new(false);
        self.terminal.wait_raw(what, limit, |parser, ended, _| {
            found.set(shows(parser.screen(), pattern));
            found.get() || ended
        });
        assert!(found.get(), "{what}: the shell has ended; the screen was:\n{}", self.terminal.screen());
    }

    fn show(&mut self) {
        if let Some(Hidden { from, .. }) = self.hidden.take() {
            self.cuts.push(Cut { from, to: clock() });
        }
    }

    fn step(&mut self, step: &Step) {
        match &step.command {
            Command::Type(text) => {
                for character in text.chars() {
                    self.terminal.keys(&character.to_string());
                    self.sleep(self.typing_speed);
                }
            }
            // hatui takes keys without a pause for a text.
            Command::Sleep(_) if self.pace == 0 => self.terminal.pause(),
            Command::Sleep(pause) => self.sleep(*pause),
            Command::Wait { limit, pattern } => {
                let what = format!("{}:{}: {:?}", self.name, step.line, step.command);
                self.wait(&what, limit.unwrap_or(self.wait_timeout), pattern.as_ref());
            }
            Command::TypingSpeed(pause) => self.typing_speed = *pause,
            Command::WaitTimeout(limit) => self.wait_timeout = *limit,
            Command::Hide => {
                self.hidden.get_or_insert(Hidden { from: clock(), bytes_before: self.terminal.bytes().len() });
            }
            Command::Show => self.show(),
            Command::Screenshot(path) => {
                let path = path.clone();
                let screenshot = self.terminal.read(|screen| Screenshot {
                    path,
                    rows: rows(screen),
                    formatted: screen.contents_formatted(),
                });
                self.screenshots.push(screenshot);
            }
            // Handled before the start, or only for VHS.
            Command::Output(_) | Command::Require(_) | Command::Set => {}
        }
    }
}
