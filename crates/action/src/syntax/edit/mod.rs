//! The commands of pcs and crmsh that change the configuration → [`EditCommand`]s. No cluster is needed to read them.
//!
//! | file | reads |
//! |---|---|
//! | `tokens` | quotes, comments and continuation lines |
//! | `typography` | the characters that a web page has replaced |
//! | `operands` | options, assignments and secrets |
//! | `verbs` | the first words: which grammar applies, or that none does |
//! | `settings`, `resources`, `constraints`, `levels` | the commands of pcs |
//! | `crmsh` | `crm configure` |
//! | `rules` | the expressions of both |
//! | `file` | several commands as one change |
//! | `transcript`, `prompts` | which lines of a guide or a terminal are commands |
//! | `programs`, `passed` | the commands that make no change, and their list for the preview |
//! | `completion` | an unfinished command |

mod completion;
mod constraints;
mod crmsh;
mod file;
mod levels;
mod operands;
mod passed;
mod programs;
mod prompts;
mod resources;
mod rules;
mod settings;
mod tokens;
mod transcript;
mod typography;
mod verbs;

pub use completion::{completion_question, edit_completions};
pub use file::parse_edit_file;
pub use prompts::without_prompt;
pub use tokens::split_command;
pub(super) use verbs::{edit_help, edit_verbs};

use crate::edit::apply::{ConfigEdit, EditCommand};
use crate::model::units::joined;
use crate::syntax::SyntaxError;
use operands::Operands;
use verbs::EditVerb;

/// The error is a message for the user.
type Parsed<T> = Result<T, String>;
type ParsedEdits = Parsed<Vec<ConfigEdit>>;

/// Whether a secret may be written in the command itself.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LiteralSecrets {
    /// The command is visible to others, or is kept in a history.
    Refused,
    /// The command comes from a file or a form.
    Accepted,
}

/// Parses the arguments of one command.
pub fn parse_edit(tokens: &[String], literals: LiteralSecrets) -> Result<EditCommand, SyntaxError> {
    let mut operands = Operands::new(tokens, literals);
    let verb = verbs::find(operands.rest()).ok_or(SyntaxError::NoAction)?;
    typography::require_as_typed(tokens).and_then(|()| parse_as(verb, &mut operands)).map_err(|what| verb.error(what))
}

fn parse_as(verb: EditVerb, operands: &mut Operands<'_>) -> Parsed<EditCommand> {
    operands.skip(verb.length());
    let forced = operands.flag("--force") || operands.flag("-F");
    // A grammar stops at the first argument that it misses.
    let missing = verb.missing_arguments(operands.rest());
    let edits = (verb.grammar.parse)(operands)
        .map_err(|first| missing.filter(|_| operands.peek().is_none()).unwrap_or(first))?;
    operands.require_end()?;
    Ok(EditCommand { text: operands.public_text(), line: None, forced, edits })
}

/// The verb of a command, whatever its arguments and quotes are.
pub(super) fn verb_of(command: &str) -> Option<EditVerb> {
    let tokens: Vec<&str> = command.split_whitespace().collect();
    verbs::find(Operands::new(&tokens, LiteralSecrets::Refused).rest())
}

/// The arguments of the command line as one text. Only the grammars of changes know quotes.
pub fn join_command(arguments: &[String]) -> String {
    let plain = arguments.join(" ");
    if verb_of(&plain).is_none() && !crate::syntax::request::has_own_verb(&plain) {
        return plain;
    }
    joined(arguments.iter().map(|token| tokens::quoted(token)), " ")
}

/// The answer to a command of pcs or crmsh that makes a change which hatui cannot make; `None`: it is no such command.
pub fn refused_edit(command: &str) -> Option<String> {
    let tokens: Vec<&str> = command.split_whitespace().collect();
    verbs::refusal(Operands::new(&tokens, LiteralSecrets::Refused).rest())
}
