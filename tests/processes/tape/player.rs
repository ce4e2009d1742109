//! Plays a tape as VHS does: starts bash in a terminal, sends keys and reads the screen.

use core::cell::Cell;
use core::time::Duration;
use std::path::{Path, PathBuf};
use std::thread;
use std::time::Instant;

use regex::Regex;

use super::cast::{self, Cut};
use super::grammar::{self, Command, ModifiedKey, Scope, Step, Tape};
use super::keys::{self, Modifiers};
use super::settings::Setting;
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

fn text_in_scope(screen: &vt100::Screen, scope: Scope) -> String {
    let rows = rows(screen);
    match scope {
        Scope::Screen => rows.join("\n"),
        Scope::Line => rows.into_iter().nth(usize::from(screen.cursor_position().0)).unwrap_or_default(),
    }
}

/// The current settings, with the defaults of VHS.
struct Settings {
    pause: Duration,
    limit: Duration,
    pattern: Regex,
}

impl Default for Settings {
    fn default() -> Self {
        let (pause, limit) = (Duration::from_millis(50), Duration::from_secs(15));
        Self { pause, limit, pattern: Regex::new(">$").unwrap() }
    }
}

impl Settings {
    fn set(&mut self, setting: &Setting) {
        match setting {
            Setting::TypingSpeed(pause) => self.pause = *pause,
            Setting::WaitTimeout(limit) => self.limit = *limit,
            Setting::WaitPattern(pattern) => self.pattern = pattern.0.clone(),
            // The shell is checked before the start; the others are for VHS.
            Setting::Shell(_) | Setting::Number(..) | Setting::Text(..) | Setting::CursorBlink(_) => {}
        }
    }
}

struct Player<'a> {
    name: &'a str,
    pace: u32,
    settings: Settings,
    terminal: Terminal,
    clipboard: String,
    hidden: Option<Instant>,
    cuts: Vec<Cut>,
    screenshots: Vec<Screenshot>,
}

/// Plays a tape; `name` is used in error messages.
pub(crate) fn play(tape: &Tape, name: &str, options: &PlayOptions) -> Playback {
    let path = format!("{}:{}", options.programs.display(), std::env::var("PATH").unwrap());
    for step in &tape.steps {
        match &step.command {
            Command::Require(program) => {
                let found = std::env::split_paths(&path).any(|folder| folder.join(program).is_file());
                assert!(found, "{name}:{}: {program} not found in {path}", step.position.line);
            }
            Command::Set(Setting::Shell(shell)) => {
                assert_eq!(shell, "bash", "{name}:{}: only bash is supported", step.position.line);
            }
            _ => {}
        }
    }
    let home = options.home.to_str().unwrap();
    let mut environment = vec![("PATH", path.as_str()), ("HOME", home), ("PS1", "> "), ("XDG_STATE_HOME", home)];
    environment.extend(["XDG_CONFIG_HOME", "XDG_DATA_HOME", "XDG_CACHE_HOME"].map(|name| (name, home)));
    environment.extend(tape.steps.iter().filter_map(|step| match &step.command {
        Command::Env { name, value } => Some((name.as_str(), value.as_str())),
        _ => None,
    }));
    let size = tape.size.unwrap_or((80, 24));
    let shell = ["bash", "--noprofile", "--norc", "--login", "+o", "history"];
    let terminal = Terminal::start(&shell, size.0, size.1, &environment);
    let (pace, clipboard) = (options.pace, String::new());
    let (settings, hidden, cuts, screenshots) = (Settings::default(), None, Vec::new(), Vec::new());
    let mut player = Player { name, pace, settings, terminal, clipboard, hidden, cuts, screenshots };
    player.wait("the first prompt", Duration::from_secs(20), Scope::Line, &player.settings.pattern);
    let start = clock();
    for step in &tape.steps {
        player.step(step, true);
    }
    player.show();
    let Player { terminal, cuts, screenshots, .. } = player;
    let end = terminal.bytes().len();
    Playback { terminal, screenshots, size, start, cuts, end }
}

#[expect(clippy::disallowed_methods, reason = "a recording has times")]
fn clock() -> Instant {
    Instant::now()
}

impl Player<'_> {
    fn sleep(&self, pause: Duration) {
        // For viewers only; the next commands wait for text on the screen.
        if self.pace > 0 {
            thread::sleep(pause * self.pace);
        }
    }

    fn wait(&self, what: &str, limit: Duration, scope: Scope, pattern: &Regex) {
        let found = Cell::new(false);
        self.terminal.wait_raw(what, limit, |parser, ended, _| {
            found.set(pattern.is_match(&text_in_scope(parser.screen(), scope)));
            found.get() || ended
        });
        assert!(found.get(), "{what}: the shell has ended; the screen was:\n{}", self.terminal.screen());
    }

    fn send(&mut self, bytes: &str, pause: Option<Duration>) {
        self.terminal.keys(bytes);
        self.sleep(pause.unwrap_or(self.settings.pause));
    }

    fn press(&mut self, key: &ModifiedKey, modifiers: Modifiers, what: &str) {
        let bytes = keys::held(key, modifiers);
        self.send(&bytes.unwrap_or_else(|| panic!("{what}: a terminal has no bytes for this")), None);
    }

    fn show(&mut self) {
        if let Some(from) = self.hidden.take() {
            self.cuts.push(Cut { from, to: clock() });
        }
    }

    fn step(&mut self, step: &Step, may_source: bool) {
        let what = format!("{}:{}:{}: {:?}", self.name, step.position.line, step.position.column, step.command);
        match &step.command {
            Command::Type { pause, text } => {
                for character in text.chars() {
                    self.send(&character.to_string(), *pause);
                }
            }
            Command::Press { key, pause, count } => {
                for _ in 0..*count {
                    let application = self.terminal.read(vt100::Screen::application_cursor);
                    let bytes = keys::plain(*key, application);
                    self.send(&bytes.unwrap_or_else(|| panic!("{what}: the player has no scrollback")), *pause);
                }
            }
            Command::Ctrl { alt, shift, key } => {
                self.press(key, Modifiers { ctrl: true, alt: *alt, shift: *shift }, &what);
            }
            Command::Alt(key) => self.press(key, Modifiers { alt: true, ..Modifiers::default() }, &what),
            Command::Shift(key) => self.press(key, Modifiers { shift: true, ..Modifiers::default() }, &what),
            Command::Sleep(pause) => self.sleep(*pause),
            Command::Wait { scope, limit, pattern } => {
                let pattern = pattern.as_ref().map_or(&self.settings.pattern, |pattern| &pattern.0);
                self.wait(&what, limit.unwrap_or(self.settings.limit), *scope, pattern);
            }
            Command::Set(setting) => self.settings.set(setting),
            Command::Hide => {
                self.hidden.get_or_insert_with(clock);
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
            Command::Copy(text) => self.clipboard.clone_from(text),
            Command::Paste => {
                let brackets = self.terminal.read(vt100::Screen::bracketed_paste);
                let (begin, end) = if brackets { ("\x1b[200~", "\x1b[201~") } else { ("", "") };
                let bytes = format!("{begin}{}{end}", self.clipboard);
                self.send(&bytes, None);
            }
            Command::Source(path) => {
                assert!(may_source, "{what}: a sourced tape cannot source another one");
                let text = std::fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path));
                let text = text.unwrap_or_else(|error| panic!("{what}: {error}"));
                let tape = grammar::read(&text).unwrap_or_else(|fault| panic!("{what}: {path}:{fault}"));
                for step in &tape.steps {
                    self.step(step, false);
                }
            }
            // Handled before the start, or only for VHS.
            Command::Output(_) | Command::Require(_) | Command::Env { .. } => {}
        }
    }
}
