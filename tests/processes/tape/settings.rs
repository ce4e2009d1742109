//! The settings of a tape.

use core::time::Duration;

use super::grammar::{Parser, Pattern, SyntaxError};
use super::lexer::Kind;

/// A setting and its value; the player uses the first four, the others are for VHS.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Setting {
    /// The program on the terminal.
    Shell(String),
    /// The pause after each key.
    TypingSpeed(Duration),
    /// The default timeout of `Wait`.
    WaitTimeout(Duration),
    /// The default pattern of `Wait`.
    WaitPattern(Pattern),
    /// A number with its name.
    Number(&'static str, f64),
    /// A string with its name.
    Text(&'static str, String),
    /// Whether the cursor blinks.
    CursorBlink(bool),
}

const NUMBERS: &[&str] = &[
    "FontSize",
    "LetterSpacing",
    "LineHeight",
    "Framerate",
    "PlaybackSpeed",
    "Height",
    "Width",
    "Padding",
    "Margin",
    "WindowBarSize",
    "BorderRadius",
];

const BARS: &[&str] = &["", "Colorful", "ColorfulRight", "Rings", "RingsRight"];

fn text(parser: &mut Parser, name: &'static str) -> Result<String, SyntaxError> {
    Ok(parser.kind(&Kind::Text, &format!("{name}: expected a string"))?.text)
}

/// Whether this is a colour (`#` and six hexadecimal digits) or a file name.
fn is_fill(fill: &str) -> bool {
    let digits = |digits: &str| digits.len() == 6 && digits.bytes().all(|digit| digit.is_ascii_hexdigit());
    !fill.is_empty() && fill.strip_prefix('#').is_none_or(digits)
}

/// Parses the arguments of `Set`.
pub(super) fn read(parser: &mut Parser) -> Result<Setting, SyntaxError> {
    let Some(name) = parser.peek().cloned() else { return Err(parser.error("Set: expected a setting")) };
    let unknown = || SyntaxError::at(name.position, format!("unknown setting {:?}", name.text));
    if name.kind != Kind::Keyword {
        return Err(unknown());
    }
    parser.next();
    if let Some(number) = NUMBERS.iter().find(|number| **number == name.text) {
        return Ok(Setting::Number(number, parser.number(&format!("{number}: expected a number"))?));
    }
    let value = parser.peek().map_or(name.position, |token| token.position);
    Ok(match name.text.as_str() {
        "Shell" => Setting::Shell(text(parser, "Shell")?),
        "TypingSpeed" => Setting::TypingSpeed(parser.time()?),
        "WaitTimeout" => Setting::WaitTimeout(parser.time()?),
        "WaitPattern" => Setting::WaitPattern(parser.pattern()?),
        "LoopOffset" => {
            let number = parser.number("LoopOffset: expected a number")?;
            parser.sign('%');
            Setting::Number("LoopOffset", number)
        }
        "FontFamily" => Setting::Text("FontFamily", text(parser, "FontFamily")?),
        "Theme" if parser.peek().is_some_and(|token| token.kind == Kind::Json) => {
            let json = parser.kind(&Kind::Json, "Theme: expected a name or JSON")?.text;
            let valid = serde_json::from_str::<serde_json::Value>(&json);
            valid.map_err(|error| SyntaxError::at(value, format!("Theme: {error}")))?;
            Setting::Text("Theme", json)
        }
        "Theme" => Setting::Text("Theme", text(parser, "Theme")?),
        "MarginFill" => {
            let fill = text(parser, "MarginFill")?;
            if !is_fill(&fill) {
                return Err(SyntaxError::at(value, format!("{fill:?} is not a colour or file")));
            }
            Setting::Text("MarginFill", fill)
        }
        "WindowBar" => {
            let bar = text(parser, "WindowBar")?;
            if !BARS.contains(&bar.as_str()) {
                return Err(SyntaxError::at(value, format!("unknown window bar {bar:?}")));
            }
            Setting::Text("WindowBar", bar)
        }
        "CursorBlink" => match parser.word(&["true", "false"]).as_deref() {
            Some(word) => Setting::CursorBlink(word == "true"),
            None => return Err(parser.error("CursorBlink: expected true or false")),
        },
        _ => return Err(unknown()),
    })
}
