//! The commands that change the configuration: those of pcs and crmsh, `edit FILE` and `undo`.

use super::help::{HelpTerm, term};
use super::{LiteralSecrets, SyntaxError, is_edit_in, parse_edit, split_command};
use crate::action::edit::apply::SecretSource;
use crate::action::edit::prepare::{EditRequest, UndoRequest};
use crate::action::situation::Situation;

/// One of hatui's own commands.
pub(super) struct OwnVerb {
    pub(super) name: &'static str,
    pub(super) arguments: &'static str,
    pub(super) description: &'static str,
    pub(super) examples: &'static [&'static str],
    pub(super) terms: &'static [HelpTerm],
}

const EDIT: OwnVerb = OwnVerb {
    name: "edit",
    arguments: "FILE",
    description: "make all changes of a file as one",
    examples: &["database.pcs"],
    terms: &[term("FILE", "Commands of pcs or crmsh; - is standard input")],
};

const UNDO: OwnVerb = OwnVerb {
    name: "undo",
    arguments: "[NUMBER] [NAME=file:PATH|env:VARIABLE]...",
    description: "undo the last change of the configuration",
    examples: &["", "2"],
    terms: &[
        term("NUMBER", "1 is the last change, 2 the one before"),
        term("NAME=...", "A secret to restore, because hatui stores none"),
        term("--list", "List your actions and edits, newest first"),
    ],
};

pub(super) const OWN_VERBS: [OwnVerb; 2] = [EDIT, UNDO];

impl OwnVerb {
    fn error(&self, what: &str) -> SyntaxError {
        SyntaxError::Wrong { what: what.to_owned(), usage: format!("{} {}", self.name, self.arguments) }
    }
}

pub(in crate::action) fn has_own_verb(command: &str) -> bool {
    OWN_VERBS.iter().any(|verb| command.split_whitespace().next() == Some(verb.name))
}

/// Parses a typed command; `None`: it is no change of the configuration.
pub(crate) fn parse_request(command: &str, situation: Situation<'_>) -> Option<Result<EditRequest, SyntaxError>> {
    (has_own_verb(command) || is_edit_in(command, situation)).then(|| request_of(command))
}

fn request_of(command: &str) -> Result<EditRequest, SyntaxError> {
    let argv = split_command(command)
        .map_err(|what| SyntaxError::Wrong { what, usage: "COMMAND NAME='VALUE WITH SPACES'".to_owned() })?;
    match argv.as_slice() {
        [verb, path] if verb == EDIT.name => Ok(EditRequest::File(path.clone())),
        [verb, ..] if verb == EDIT.name => Err(EDIT.error("one file expected")),
        [verb, arguments @ ..] if verb == UNDO.name => parse_undo(arguments).map(EditRequest::Undo),
        _ => Ok(EditRequest::Commands(vec![parse_edit(&argv, LiteralSecrets::Refused)?])),
    }
}

/// No error repeats an argument, because it can be a secret.
fn parse_undo(arguments: &[String]) -> Result<UndoRequest, SyntaxError> {
    let mut request = UndoRequest::default();
    for (position, argument) in arguments.iter().enumerate() {
        if let Some((name, source)) = argument.split_once('=') {
            let source = SecretSource::parse(source)
                .ok_or_else(|| UNDO.error("a secret must come from prompt:, file: or env:"))?;
            request.sources.insert(name.to_owned(), source);
        } else {
            let skipped =
                argument.parse::<usize>().ok().and_then(|number| number.checked_sub(1)).filter(|_| position == 0);
            request.skipped = skipped.ok_or_else(|| UNDO.error("one number from 1 expected"))?;
        }
    }
    Ok(request)
}
