//! The configuration of DRBD: `drbdadm dump` prints that of the files, `drbdsetup show` the one in force.
//!
//! ```text
//! resource "store" {
//!     net {
//!         verify-alg      "crc32c";
//!     }
//!     volume 0 {
//!         disk {
//!             resync-rate     16384k; # bytes/second
//!         }
//!     }
//! }
//! ```

use crate::ParseError;
use crate::cib::is_secret;

/// The deepest nesting of blocks. The tools print 5.
const MAX_DEPTH: usize = 16;

/// A block in braces.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Block {
    /// The words before its brace: `connection`, or `volume` and `0`.
    pub head: Vec<String>,
    /// Its options, each with its values: `resync-rate` and `16384k`. Options with a secret name are left out.
    pub options: Vec<Vec<String>>,
    /// The blocks in it.
    pub blocks: Vec<Block>,
}

/// Parses the output, to a block without a head.
pub fn parse(input: &[u8]) -> Result<Block, ParseError> {
    let text = String::from_utf8_lossy(input);
    let error =
        |rest: &str, expected| ParseError::at("DRBD configuration", text.as_bytes(), text.len() - rest.len(), expected);
    let mut open = vec![Block::default()];
    let mut tokens: Vec<String> = Vec::new();
    let mut rest = without_comments(&text);
    while let Some(first) = rest.chars().next() {
        match first {
            '{' if open.len() > MAX_DEPTH => return Err(error(rest, "fewer nested blocks")),
            '{' => open.push(Block { head: core::mem::take(&mut tokens), ..Block::default() }),
            '}' => {
                let inner = open.pop().unwrap_or_default();
                let Some(outer) = open.last_mut() else { return Err(error(rest, "an open block")) };
                outer.blocks.push(inner);
            }
            ';' => {
                let option = core::mem::take(&mut tokens);
                let is_public = option.first().is_some_and(|name| !is_secret(name));
                if let Some(block) = open.last_mut().filter(|_| is_public) {
                    block.options.push(option);
                }
            }
            _ => {
                let Some((word, after)) = next_word(rest) else { return Err(error(rest, "a closed quote")) };
                tokens.push(word);
                rest = without_comments(after);
                continue;
            }
        }
        rest = without_comments(rest.get(1..).unwrap_or(""));
    }
    match open.pop() {
        Some(all) if open.is_empty() && tokens.is_empty() => Ok(all),
        _ => Err(error("", "the end of a block or option")),
    }
}

/// The text after spaces and comments.
fn without_comments(text: &str) -> &str {
    let mut rest = text.trim_start();
    while rest.starts_with('#') {
        rest = rest.split_once('\n').map_or("", |(_, after)| after.trim_start());
    }
    rest
}

/// The word at the start, and the text after it; `None`: its quote is not closed.
fn next_word(text: &str) -> Option<(String, &str)> {
    let Some(quoted) = text.strip_prefix('"') else {
        let ends = |c: char| c.is_whitespace() || matches!(c, '{' | '}' | ';');
        let (word, after) = text.split_at(text.find(ends).unwrap_or(text.len()));
        return Some((word.to_owned(), after));
    };
    let mut word = String::new();
    let mut chars = quoted.char_indices();
    while let Some((at, letter)) = chars.next() {
        match letter {
            '"' => return Some((word, quoted.get(at + 1..).unwrap_or(""))),
            '\\' => word.extend(chars.next().map(|(_, escaped)| escaped)),
            letter => word.push(letter),
        }
    }
    None
}
