//! The errors of clap, in the form of all other errors: what is wrong, and the fix.

use core::error::Error as _;

use clap::error::{ContextKind, ContextValue, ErrorKind};

use crate::input::quoted;
use crate::model::units::joined;
use crate::spelling::closest;
use crate::syntax::SyntaxError;

/// A mistake in a command line.
#[derive(Debug)]
pub struct UsageMistake {
    pub what: String,
    pub fix: String,
}

/// `help`: the command that prints the help. It is the fix unless there is a better one.
pub fn describe(error: &clap::Error, help: &str) -> UsageMistake {
    let arguments = texts(error, ContextKind::InvalidArg);
    let argument = arguments.first().map_or("", |argument| name(argument));
    let value = texts(error, ContextKind::InvalidValue).concat();
    let invalid = || format!("invalid value {} for {argument}", quoted(&value));
    let (what, fix) = match error.kind() {
        ErrorKind::UnknownArgument => {
            let typed = arguments.concat();
            let kind = if typed.starts_with('-') { "unknown option" } else { "unexpected argument" };
            let meant = question(texts(error, ContextKind::SuggestedArg).first().map(String::as_str));
            (format!("{kind}: {}{meant}", quoted(&typed).trim_matches('`')), None)
        }
        ErrorKind::InvalidSubcommand => {
            let typed = texts(error, ContextKind::InvalidSubcommand).concat();
            let similar = texts(error, ContextKind::SuggestedSubcommand);
            let meant = question(closest(&typed, similar.iter().map(String::as_str)));
            (format!("{} {}{meant}", SyntaxError::NoAction, quoted(&typed)), None)
        }
        ErrorKind::MissingRequiredArgument if !arguments.is_empty() => {
            let missing = arguments.iter().map(|argument| argument.replace(['<', '>'], ""));
            (format!("missing argument: {}", joined(missing, " and ")), None)
        }
        ErrorKind::InvalidValue if !arguments.is_empty() => {
            let valid = texts(error, ContextKind::ValidValue);
            let meant = question(closest(&value, valid.iter().map(String::as_str)));
            let what = if value.is_empty() { format!("{argument} needs a value") } else { invalid() + &meant };
            (what, (!valid.is_empty()).then(|| format!("choose one of: {}", valid.join(", "))))
        }
        ErrorKind::ValueValidation => (invalid(), error.source().map(reason_as_fix)),
        ErrorKind::TooManyValues => (invalid(), Some("leave the value out".to_owned())),
        ErrorKind::ArgumentConflict if !arguments.is_empty() => {
            let others = texts(error, ContextKind::PriorArg);
            let what = match joined(others.iter().map(|other| name(other)), " or ") {
                others if others == argument => format!("{argument} is given twice"),
                others if others.is_empty() => format!("{argument} cannot be used with the other options"),
                others => format!("{argument} cannot be used with {others}"),
            };
            (what, Some("leave one out".to_owned()))
        }
        // These are hatui's own sentences, or rare ones of clap.
        _ => (error.to_string().lines().next().unwrap_or_default().trim_start_matches("error: ").to_owned(), None),
    };
    let own_fix = texts(error, ContextKind::Custom).pop();
    UsageMistake { what, fix: own_fix.or(fix).unwrap_or_else(|| help.to_owned()) }
}

/// Gives an error its fix, which replaces the guesses of clap.
pub fn with_fix(mut error: clap::Error, fix: String) -> clap::Error {
    error.remove(ContextKind::SuggestedArg);
    error.remove(ContextKind::SuggestedSubcommand);
    error.insert(ContextKind::Custom, ContextValue::String(fix));
    error
}

/// The parsers of hatui say what to write. That of a number says only what is wrong.
fn reason_as_fix(reason: &(dyn core::error::Error + 'static)) -> String {
    if reason.is::<core::num::ParseIntError>() { "write a whole number".to_owned() } else { reason.to_string() }
}

fn texts(error: &clap::Error, kind: ContextKind) -> Vec<String> {
    match error.get(kind) {
        Some(ContextValue::String(text)) => vec![text.clone()],
        Some(ContextValue::Strings(texts)) => texts.clone(),
        _ => Vec::new(),
    }
}

/// `--wait` of `--wait <SECONDS>`, and `NAME` of `[NAME]...`.
fn name(argument: &str) -> &str {
    argument.split(' ').next().unwrap_or_default().trim_matches(['<', '>', '[', ']', '.'])
}

fn question(meant: Option<&str>) -> String {
    meant.map_or_default(|meant| format!("; did you mean {meant}?"))
}
