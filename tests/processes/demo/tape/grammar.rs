//! The part of VHS's syntax that `demo.tape` uses, with one command on each line. Anything else is an error.

use core::time::Duration;

use regex::Regex;

/// The settings that only VHS needs: the player takes its size from a comment.
const LOOKS: [&str; 8] =
    ["FontFamily", "FontSize", "Width", "Height", "Padding", "Framerate", "CursorBlink", "TypingSpeed"];

pub(crate) const ESCAPE: &str = "\x1b";

#[derive(Debug, Default)]
pub(crate) struct Tape {
    /// Columns and rows, from the comment `# hatui-player: cols=120 rows=36`; VHS computes them from pixels and fonts.
    pub(crate) size: Option<(u16, u16)>,
    pub(crate) steps: Vec<Step>,
}

#[derive(Debug)]
pub(crate) struct Step {
    pub(crate) line: usize,
    pub(crate) command: Command,
}

#[derive(Debug)]
pub(crate) enum Command {
    /// Send a text or the byte of a key, one character at a time.
    Type(String),
    Sleep,
    /// Wait until the screen matches; without a pattern, until the cursor is at the prompt.
    Wait {
        limit: Option<Duration>,
        pattern: Option<Regex>,
    },
    WaitTimeout(Duration),
    /// A setting for VHS alone.
    Set,
    /// The file of the recording.
    Output(String),
    /// A program that must be installed.
    Require(String),
    /// Stop recording.
    Hide,
    /// Record again.
    Show,
    Screenshot(String),
}

impl Command {
    /// Whether VHS reads it only before the other commands.
    fn is_preamble(&self) -> bool {
        matches!(self, Self::WaitTimeout(_) | Self::Set | Self::Output(_) | Self::Require(_))
    }
}

/// Parses a tape. The error begins with the number of the line.
pub(crate) fn read(text: &str) -> Result<Tape, String> {
    let mut tape = Tape::default();
    for (line, text) in (1..).zip(text.lines()) {
        let error = || format!("{line}: not supported here: {text}");
        if let Some(value) = text.strip_prefix("# hatui-player: ") {
            tape.size = Some(size(value).ok_or_else(error)?);
        } else if !text.is_empty() && !text.starts_with('#') {
            let is_at_start = tape.steps.last().is_none_or(|step| step.command.is_preamble());
            let command = command(text).filter(|command| is_at_start || !command.is_preamble()).ok_or_else(error)?;
            tape.steps.push(Step { line, command });
        }
    }
    Ok(tape)
}

fn size(text: &str) -> Option<(u16, u16)> {
    let (columns, rows) = text.strip_prefix("cols=")?.split_once(" rows=")?;
    columns.parse().ok().zip(rows.parse().ok())
}

fn command(text: &str) -> Option<Command> {
    Some(match text.split_once(' ').unwrap_or((text, "")) {
        ("Type", text) => Command::Type(between(text, '"')?.to_owned()),
        ("Enter", "") => Command::Type("\r".to_owned()),
        ("Tab", "") => Command::Type("\t".to_owned()),
        ("Escape", "") => Command::Type(ESCAPE.to_owned()),
        ("Ctrl+C", "") => Command::Type("\x03".to_owned()),
        ("Sleep", pause) => time(pause).map(|_| Command::Sleep)?,
        ("Set", setting) => set(setting)?,
        ("Output", path) => Command::Output(path.to_owned()),
        ("Require", program) => Command::Require(program.to_owned()),
        ("Hide", "") => Command::Hide,
        ("Show", "") => Command::Show,
        ("Screenshot", path) => Command::Screenshot(path.to_owned()),
        ("Wait", "") => Command::Wait { limit: None, pattern: None },
        (wait, pattern) => {
            let limit = match wait.strip_prefix("Wait+Screen")? {
                "" => None,
                limit => Some(time(limit.strip_prefix('@')?)?),
            };
            Command::Wait { limit, pattern: Some(Regex::new(between(pattern, '/')?).ok()?) }
        }
    })
}

fn set(setting: &str) -> Option<Command> {
    match setting.split_once(' ')? {
        ("WaitTimeout", limit) => time(limit).map(Command::WaitTimeout),
        ("Shell", "bash") => Some(Command::Set),
        (name, _) => LOOKS.contains(&name).then_some(Command::Set),
    }
}

/// The text between two marks. For VHS, a third one would end it.
fn between(text: &str, mark: char) -> Option<&str> {
    text.strip_prefix(mark)?.strip_suffix(mark).filter(|inner| !inner.contains(mark))
}

fn time(text: &str) -> Option<Duration> {
    match text.strip_suffix("ms") {
        Some(milliseconds) => milliseconds.parse().ok().map(Duration::from_millis),
        None => text.strip_suffix('s')?.parse().ok().map(Duration::from_secs),
    }
}

#[test]
fn other_syntax_is_an_error_with_its_line() {
    for line in ["Jump", "Type x", "Enter 2", "Sleep ten", "Wait /a/", "Wait+Screen /(/", "Set Width 80", "Require a"] {
        assert_eq!(read(&format!("Hide\n{line}")).unwrap_err(), format!("2: not supported here: {line}"));
    }
}
