//! A strict parser for VHS tapes: what VHS would ignore or only warn about is an error here, with its place.

use core::fmt;
use core::time::Duration;

use regex::Regex;

use super::lexer::{Kind, Position, Token, tokens};
use super::settings::{self, Setting};

/// A syntax error, with its place.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct SyntaxError {
    position: Position,
    message: String,
}

impl SyntaxError {
    pub(crate) fn at(position: Position, message: String) -> Self {
        Self { position, message }
    }
}

impl fmt::Display for SyntaxError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.position.line, self.position.column, self.message)
    }
}

/// A tape.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Tape {
    /// Columns and rows, from the comment `# hatui-player: cols=120 rows=36`; VHS computes them from pixels and fonts.
    pub(crate) size: Option<(u16, u16)>,
    /// The commands, in order.
    pub(crate) steps: Vec<Step>,
}

/// A command with its place.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Step {
    pub(crate) position: Position,
    pub(crate) command: Command,
}

/// A command of a tape.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Command {
    /// Type a text, one character at a time.
    Type { pause: Option<Duration>, text: String },
    /// Press a key, once or several times.
    Press { key: Key, pause: Option<Duration>, count: u16 },
    /// Press a key with Ctrl, and perhaps Alt or Shift, held down.
    Ctrl { alt: bool, shift: bool, key: ModifiedKey },
    /// Press a key, or type a text, with Alt held down.
    Alt(ModifiedKey),
    /// Press a key, or type a text, with Shift held down.
    Shift(ModifiedKey),
    /// Do nothing for a while.
    Sleep(Duration),
    /// Wait until the screen, or the line of the cursor, matches.
    Wait { scope: Scope, limit: Option<Duration>, pattern: Option<Pattern> },
    /// Change a setting.
    Set(Setting),
    /// The file of the recording.
    Output(String),
    /// A program that must be installed.
    Require(String),
    /// Stop recording.
    Hide,
    /// Record again.
    Show,
    /// Save a screenshot.
    Screenshot(String),
    /// Copy to the clipboard.
    Copy(String),
    /// Paste from the clipboard.
    Paste,
    /// Set an environment variable.
    Env { name: String, value: String },
    /// Run another tape.
    Source(String),
}

/// A key that VHS knows by name. Home, End and function keys are missing.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Key {
    Backspace,
    Delete,
    Insert,
    Enter,
    Escape,
    Tab,
    Space,
    Up,
    Down,
    Left,
    Right,
    PageUp,
    PageDown,
    ScrollUp,
    ScrollDown,
}

const KEYS: &[(&str, Key)] = &[
    ("Backspace", Key::Backspace),
    ("Delete", Key::Delete),
    ("Insert", Key::Insert),
    ("Enter", Key::Enter),
    ("Escape", Key::Escape),
    ("Tab", Key::Tab),
    ("Space", Key::Space),
    ("Up", Key::Up),
    ("Down", Key::Down),
    ("Left", Key::Left),
    ("Right", Key::Right),
    ("PageUp", Key::PageUp),
    ("PageDown", Key::PageDown),
    ("ScrollUp", Key::ScrollUp),
    ("ScrollDown", Key::ScrollDown),
];

/// A key or text that is combined with a modifier.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum ModifiedKey {
    Key(Key),
    Text(String),
}

/// Where to search for a pattern.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scope {
    /// In the line that has the cursor.
    Line,
    /// On the whole screen.
    Screen,
}

/// A regular expression; compared by its text.
#[derive(Debug, Clone)]
pub(crate) struct Pattern(pub(crate) Regex);

impl PartialEq for Pattern {
    fn eq(&self, other: &Self) -> bool {
        self.0.as_str() == other.0.as_str()
    }
}

/// The longest time in a tape, in seconds.
const LONGEST: f64 = 3600.0;

/// The remaining tokens.
pub(super) struct Parser {
    rest: std::collections::VecDeque<Token>,
    position: Position,
}

impl Parser {
    pub(super) fn peek(&self) -> Option<&Token> {
        self.rest.front()
    }

    pub(super) fn next(&mut self) -> Option<Token> {
        let next = self.rest.pop_front()?;
        self.position = next.position;
        Some(next)
    }

    /// An error at the next token, or at the last one.
    pub(super) fn error(&self, wanted: &str) -> SyntaxError {
        match self.peek() {
            Some(token) => SyntaxError::at(token.position, format!("{wanted}, not {:?}", token.text)),
            None => SyntaxError::at(self.position, format!("{wanted}, not the end of the tape")),
        }
    }

    pub(super) fn sign(&mut self, sign: char) -> bool {
        let found = self.peek().is_some_and(|token| token.kind == Kind::Sign(sign));
        if found {
            self.next();
        }
        found
    }

    pub(super) fn word(&mut self, choices: &[&str]) -> Option<String> {
        let found = self.peek().filter(|token| matches!(token.kind, Kind::Keyword | Kind::Text));
        let found = found.filter(|token| choices.contains(&token.text.as_str())).map(|token| token.text.clone())?;
        self.next();
        Some(found)
    }

    pub(super) fn kind(&mut self, kind: &Kind, wanted: &str) -> Result<Token, SyntaxError> {
        if self.peek().is_some_and(|token| token.kind == *kind) {
            return self.next().ok_or_else(|| self.error(wanted));
        }
        let unit = self.peek().is_some_and(|token| token.kind == Kind::Keyword && *kind == Kind::Text);
        Err(self.error(&format!("{wanted}{}", if unit { " (quote keywords)" } else { "" })))
    }

    pub(super) fn number(&mut self, wanted: &str) -> Result<f64, SyntaxError> {
        let token = self.kind(&Kind::Number, wanted)?;
        let number = token
            .text
            .parse()
            .map_err(|_| SyntaxError::at(token.position, format!("{:?} is not a number", token.text)));
        number.and_then(|number: f64| {
            if number < 1e6 {
                Ok(number)
            } else {
                Err(SyntaxError::at(token.position, format!("{} is too large", token.text)))
            }
        })
    }

    /// A number with a unit; the default is seconds.
    pub(super) fn time(&mut self) -> Result<Duration, SyntaxError> {
        let position = self.peek().map_or(self.position, |token| token.position);
        let number = self.number("expected a time")?;
        let unit = match self.word(&["ms", "s", "m"]).as_deref() {
            Some("ms") => 0.001,
            Some("m") => 60.0,
            _ => 1.0,
        };
        if number * unit > LONGEST {
            return Err(SyntaxError::at(position, "longer than an hour".to_owned()));
        }
        Ok(Duration::from_secs_f64(number * unit))
    }

    pub(super) fn pattern(&mut self) -> Result<Pattern, SyntaxError> {
        let token = self.kind(&Kind::Pattern, "expected a /pattern/")?;
        let to_fault = |error: regex::Error| SyntaxError::at(token.position, format!("/{}/: {error}", token.text));
        Regex::new(&token.text).map(Pattern).map_err(to_fault)
    }

    fn pause(&mut self) -> Result<Option<Duration>, SyntaxError> {
        if self.sign('@') { self.time().map(Some) } else { Ok(None) }
    }

    /// One or more strings, joined by spaces.
    fn texts(&mut self, command: &str) -> Result<String, SyntaxError> {
        let mut texts = vec![self.kind(&Kind::Text, &format!("{command}: expected a string"))?.text];
        while self.peek().is_some_and(|token| token.kind == Kind::Text) {
            texts.extend(self.next().map(|token| token.text));
        }
        Ok(texts.join(" "))
    }

    fn path(&mut self, command: &str, endings: &[&str]) -> Result<String, SyntaxError> {
        let token = self.kind(&Kind::Text, &format!("{command}: expected a path"))?;
        if endings.iter().any(|ending| token.text.ends_with(ending)) {
            return Ok(token.text);
        }
        let message = format!("{command}: expected a path that ends in {}, not {:?}", endings.join(" or "), token.text);
        Err(SyntaxError::at(token.position, message))
    }

    fn press(&mut self, key: Key) -> Result<Command, SyntaxError> {
        let pause = self.pause()?;
        let mut count = 1;
        if let Some(token) = self.peek().filter(|token| token.kind == Kind::Number).cloned() {
            let whole = token.text.parse().ok().filter(|count| (1..=1000).contains(count));
            count = whole.ok_or_else(|| {
                SyntaxError::at(token.position, format!("{} is not a count from 1 to 1000", token.text))
            })?;
            self.next();
        }
        Ok(Command::Press { key, pause, count })
    }

    /// The key or text after `Ctrl+`, `Alt+` or `Shift+`.
    fn held(&mut self, keys: &[Key], signs: &str, characters: usize, wanted: &str) -> Result<ModifiedKey, SyntaxError> {
        let Some(token) = self.peek().cloned() else { return Err(self.error(wanted)) };
        let held = match token.kind {
            Kind::Text if (1..=characters).contains(&token.text.chars().count()) => Some(ModifiedKey::Text(token.text)),
            Kind::Sign(sign) if signs.contains(sign) => Some(ModifiedKey::Text(token.text)),
            Kind::Keyword => {
                let key = KEYS.iter().find(|(word, key)| *word == token.text && keys.contains(key));
                key.map(|(_, key)| ModifiedKey::Key(*key))
            }
            _ => None,
        };
        let held = held.ok_or_else(|| self.error(wanted))?;
        self.next();
        Ok(held)
    }

    fn ctrl(&mut self) -> Result<Command, SyntaxError> {
        const KEYS: &[Key] = &[Key::Enter, Key::Space, Key::Backspace, Key::Left, Key::Right, Key::Up, Key::Down];
        const WANTED: &str = "Ctrl: expected + and one character or key (quote a letter that is a unit)";
        let (mut alt, mut shift) = (false, false);
        loop {
            if !self.sign('+') {
                return Err(self.error(WANTED));
            }
            match self.word(&["Alt", "Shift"]).as_deref() {
                Some("Alt") => alt = true,
                Some(_) => shift = true,
                None => return Ok(Command::Ctrl { alt, shift, key: self.held(KEYS, "-@[]^\\", 1, WANTED)? }),
            }
        }
    }

    fn with(&mut self, modifier: &str) -> Result<ModifiedKey, SyntaxError> {
        let wanted = format!("{modifier}: expected + and a character, Enter, Tab, [ or ]");
        if !self.sign('+') {
            return Err(self.error(&wanted));
        }
        self.held(&[Key::Enter, Key::Tab], "[]", usize::MAX, &wanted)
    }

    fn wait(&mut self) -> Result<Command, SyntaxError> {
        let mut scope = Scope::Line;
        if self.sign('+') {
            scope = match self.word(&["Screen", "Line"]).as_deref() {
                Some("Screen") => Scope::Screen,
                Some(_) => Scope::Line,
                None => return Err(self.error("Wait+: expected Screen or Line")),
            };
        }
        let limit = self.pause()?;
        if limit == Some(Duration::ZERO) {
            return Err(SyntaxError::at(self.position, "Wait: the timeout must not be 0".to_owned()));
        }
        let given = self.peek().is_some_and(|token| token.kind == Kind::Pattern);
        let pattern = if given { Some(self.pattern()?) } else { None };
        Ok(Command::Wait { scope, limit, pattern })
    }

    fn env(&mut self) -> Result<Command, SyntaxError> {
        let name = self.kind(&Kind::Text, "Env: expected a name")?;
        let plain = |character: char| character.is_ascii_alphanumeric() || character == '_';
        if name.text.is_empty() || !name.text.chars().all(plain) {
            return Err(SyntaxError::at(name.position, format!("{:?} is not a variable name", name.text)));
        }
        let value = self.kind(&Kind::Text, "Env: expected a name and a string")?;
        Ok(Command::Env { name: name.text, value: value.text })
    }

    fn command(&mut self, first: &Token) -> Result<Command, SyntaxError> {
        if first.kind != Kind::Keyword {
            return Err(SyntaxError::at(first.position, format!("unknown command {:?}", first.text)));
        }
        if let Some((_, key)) = KEYS.iter().find(|(word, _)| *word == first.text) {
            return self.press(*key);
        }
        Ok(match first.text.as_str() {
            "Type" => Command::Type { pause: self.pause()?, text: self.texts("Type")? },
            "Ctrl" => self.ctrl()?,
            "Alt" => Command::Alt(self.with("Alt")?),
            "Shift" => Command::Shift(self.with("Shift")?),
            "Sleep" => Command::Sleep(self.time()?),
            "Wait" => self.wait()?,
            "Set" => Command::Set(settings::read(self)?),
            "Output" => {
                let endings = [".gif", ".mp4", ".webm", ".txt", ".ascii", ".test", ".png", "/"];
                Command::Output(self.path("Output", &endings)?)
            }
            "Require" => Command::Require(self.kind(&Kind::Text, "Require: expected a program")?.text),
            "Hide" => Command::Hide,
            "Show" => Command::Show,
            "Screenshot" => Command::Screenshot(self.path("Screenshot", &[".png"])?),
            "Copy" => Command::Copy(self.texts("Copy")?),
            "Paste" => Command::Paste,
            "Env" => self.env()?,
            "Source" => Command::Source(self.path("Source", &[".tape"])?),
            word => return Err(SyntaxError::at(first.position, format!("unknown command {word:?}"))),
        })
    }
}

/// Columns and rows from a comment for the player; `None`: an ordinary comment.
fn size(comment: &Token) -> Result<Option<(u16, u16)>, SyntaxError> {
    let Some(value) = comment.text.trim().strip_prefix("hatui-player:") else { return Ok(None) };
    let invalid =
        || SyntaxError::at(comment.position, format!("expected cols=… rows=… (20 to 500, 5 to 200), not {value:?}"));
    let fields: Vec<&str> = value.split_whitespace().collect();
    let [columns, rows] = fields[..] else { return Err(invalid()) };
    let columns = columns.strip_prefix("cols=").and_then(|number| number.parse().ok());
    let rows = rows.strip_prefix("rows=").and_then(|number| number.parse().ok());
    match (columns, rows) {
        (Some(columns @ 20..=500), Some(rows @ 5..=200)) => Ok(Some((columns, rows))),
        _ => Err(invalid()),
    }
}

/// The error for a command that VHS would ignore at this place.
fn misplaced(command: &Command) -> Option<&'static str> {
    match command {
        Command::Set(Setting::TypingSpeed(_)) => None,
        Command::Set(_) => Some("Set must be at the start, except for TypingSpeed"),
        Command::Output(_) => Some("Output must be at the start"),
        Command::Require(_) => Some("Require must be at the start"),
        _ => None,
    }
}

/// Parses a tape.
pub(crate) fn read(tape: &str) -> Result<Tape, SyntaxError> {
    let (mut steps, mut tape_size, mut playing) = (Vec::new(), None, false);
    let (comments, rest): (Vec<_>, Vec<_>) = tokens(tape)?.into_iter().partition(|token| token.kind == Kind::Comment);
    for comment in &comments {
        let Some(found) = size(comment)? else { continue };
        if tape_size.replace(found).is_some() {
            return Err(SyntaxError::at(comment.position, "duplicate size".to_owned()));
        }
    }
    let mut parser = Parser { rest: rest.into(), position: Position { line: 1, column: 1 } };
    while let Some(first) = parser.next() {
        let command = parser.command(&first)?;
        if let Some(message) = misplaced(&command).filter(|_| playing) {
            return Err(SyntaxError::at(first.position, message.to_owned()));
        }
        playing |= !matches!(command, Command::Set(_) | Command::Output(_) | Command::Require(_));
        steps.push(Step { position: first.position, command });
    }
    Ok(Tape { size: tape_size, steps })
}
