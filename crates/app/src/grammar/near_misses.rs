//! Command lines that are almost right: a keyword in capitals, or the option of another tool.

use std::ffi::OsString;

use clap::error::{ContextKind, ContextValue};

use super::mistake::with_fix;

/// What other tools call an option, and how hatui does it.
const FOREIGN_OPTIONS: [(&[&str], &str); 3] = [
    (&["-y", "--assume-yes", "--no-confirm"], "to run an action without a prompt, use --yes"),
    (&["-o", "--format", "--output", "--output-as", "--output-format"], "for JSON, use --json"),
    (&["--demo"], "for simulated machines, run: hatui demo provision"),
];

fn text(error: &clap::Error, kind: ContextKind) -> Option<&str> {
    if let ContextValue::String(text) = error.get(kind)? { Some(text) } else { None }
}

/// Parses a command line whose keywords can have any letter case.
pub fn parse_in_any_case<T>(
    typed: &[OsString],
    parse: impl Fn(&[OsString]) -> Result<T, clap::Error>,
) -> Result<T, clap::Error> {
    let mut typed = typed.to_vec();
    loop {
        match parse(&typed) {
            Err(error) if lower_keyword(&error, &mut typed) => {}
            result => return result,
        }
    }
}

/// Lowers the value or the subcommand that clap has refused only for its capitals. Returns whether it did.
fn lower_keyword(error: &clap::Error, typed: &mut [OsString]) -> bool {
    let Some(wrong) = text(error, ContextKind::InvalidValue).or(text(error, ContextKind::InvalidSubcommand)) else {
        return false;
    };
    let lower = wrong.to_ascii_lowercase();
    let is_known = match error.get(ContextKind::ValidValue) {
        Some(ContextValue::Strings(valid)) => valid.contains(&lower),
        _ => error.get(ContextKind::InvalidSubcommand).is_some(),
    };
    let own = typed.split_mut(|word| word == "--").next().unwrap_or_default();
    let mut places = own.iter_mut().filter(|word| word.to_string_lossy().split(['=', ',']).any(|part| part == wrong));
    // If a name is spelled the same, either of them can be the keyword.
    let (Some(word), None) = (places.next(), places.next()) else { return false };
    let is_lowered = is_known && lower != wrong;
    if is_lowered {
        *word = word.to_string_lossy().replace(wrong, &lower).into();
    }
    is_lowered
}

/// Gives the error for a well-known option its fix.
pub fn with_tip(error: clap::Error, typed: &[OsString]) -> clap::Error {
    let option =
        text(&error, ContextKind::InvalidArg).filter(|_| error.kind() == clap::error::ErrorKind::UnknownArgument);
    let fits = |option: &&str| *option != "--demo" || typed.iter().any(|word| word == "provision");
    let known =
        option.filter(fits).and_then(|option| FOREIGN_OPTIONS.iter().find(|(names, _)| names.contains(&option)));
    match known {
        Some((_, tip)) => with_fix(error, (*tip).to_owned()),
        None => error,
    }
}
