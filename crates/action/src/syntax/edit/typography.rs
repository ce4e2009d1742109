//! The characters that a web page or a word processor puts in place of those that were typed.
//!
//! None is replaced, because it can also be meant: as part of a password, say.

use super::Parsed;
use crate::edit::apply::is_unprintable;

fn is_quote(c: char) -> bool {
    matches!(c, '\u{2018}'..='\u{201f}' | '«' | '»' | '‹' | '›' | '′' | '″' | '´' | '＂' | '＇')
}

fn is_dash(c: char) -> bool {
    matches!(c, '\u{2010}'..='\u{2015}' | '\u{2212}')
}

fn is_invisible(c: char) -> bool {
    (c.is_whitespace() && c != ' ')
        || matches!(c, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
}

/// Whether a character is refused outside of quotes.
pub(super) fn is_typographic(c: char) -> bool {
    is_quote(c) || is_dash(c) || c == '…'
}

/// The error for such a character.
pub(super) fn typographic(c: char) -> String {
    match c {
        _ if is_quote(c) => format!("typographic quote {c}: write \" or ' in its place"),
        _ if is_dash(c) => format!("typographic dash {c}: write - or -- in its place"),
        _ => format!("{c} stands for something that is left out: write it in full"),
    }
}

/// Checks arguments whose quotes are gone, which a shell may have done.
pub(super) fn require_as_typed(tokens: &[String]) -> Parsed<()> {
    for (number, token) in (1..).zip(tokens) {
        if token.contains("\x1b[") {
            return Err(format!("argument {number} contains colour codes of a terminal: copy the plain text"));
        }
        if token.contains(is_unprintable) {
            return Err(format!("argument {number} contains a control character"));
        }
        if let Some(c) = token.chars().find(|c| is_invisible(*c)) {
            return Err(format!("argument {number} contains the invisible character U+{:04X}", u32::from(c)));
        }
        if let Some(c) = token.split('=').filter_map(|part| part.chars().next()).find(|c| is_typographic(*c)) {
            return Err(typographic(c));
        }
    }
    Ok(())
}
