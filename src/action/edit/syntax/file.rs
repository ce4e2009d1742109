//! A file of commands, which is one change.

use std::collections::BTreeMap;

use super::tokens::Tokenizer;
use super::{LiteralSecrets, Operands, Parsed, parse_as, require_printable, verbs};
use crate::action::edit::apply::EditCommand;

/// The words of pcs and crmsh that only name a subject. Without a verb, pcs prints that subject.
const SUBJECTS: [&str; 14] = [
    "cluster",
    "colocation",
    "configure",
    "constraint",
    "defaults",
    "group",
    "level",
    "location",
    "node",
    "op",
    "order",
    "property",
    "resource",
    "stonith",
];

/// The verbs that change nothing.
const READING: [&str; 10] =
    ["agents", "commit", "config", "describe", "list", "providers", "show", "standards", "status", "verify"];

#[derive(Default)]
struct CommandFile {
    commands: Vec<EditCommand>,
    /// The commands with `-f`, by the name of that copy of the CIB, until it is pushed.
    copies: BTreeMap<String, Vec<EditCommand>>,
}

/// Parses a file of commands. The error names the line.
pub fn parse_edit_file(text: &str) -> Result<Vec<EditCommand>, String> {
    let mut tokenizer = Tokenizer::new(text.trim_start_matches('\u{feff}'));
    let mut file = CommandFile::default();
    while !tokenizer.is_at_end() {
        let line = tokenizer.line;
        tokenizer
            .command()
            .and_then(|tokens| file.read(tokens, line))
            .map_err(|error| format!("line {line}: {error}"))?;
    }
    if let Some((name, line)) = file.copies.iter().find_map(|(name, commands)| Some((name, commands.first()?.line?))) {
        return Err(format!("line {line}: {name} is changed but never pushed: add `pcs cluster cib-push {name}`"));
    }
    if file.commands.is_empty() {
        return Err("no command changes the configuration".to_owned());
    }
    Ok(file.commands)
}

impl CommandFile {
    fn read(&mut self, mut tokens: Vec<String>, line: usize) -> Parsed<()> {
        require_printable(&tokens)?;
        if is_within_configure(&tokens) {
            tokens.insert(0, "configure".to_owned());
        }
        let mut operands = Operands::new(&tokens, LiteralSecrets::Accepted);
        let copy = operands.option("-f");
        match *operands.rest() {
            ["cluster", "cib"] => return Ok(()),
            ["cluster", "cib", name] | ["cluster", "cib", ">", name] if copy.is_none() => return self.save(name),
            ["cluster", "cib-push", ..] if copy.is_none() => return self.push(&mut operands),
            _ if changes_nothing(operands.rest()) => return Ok(()),
            _ => {}
        }
        let verb = verbs::find_in_file(operands.rest()).ok_or_else(|| no_edit(operands.rest()))?;
        let command = parse_as(verb, &mut operands).map_err(|what| verb.error(what).to_string())?;
        let commands = copy.map_or(&mut self.commands, |name| self.copies.entry(name).or_default());
        commands.push(EditCommand { line: Some(line), ..command });
        Ok(())
    }

    fn save(&mut self, name: &str) -> Parsed<()> {
        if self.copies.entry(name.to_owned()).or_default().is_empty() {
            Ok(())
        } else {
            Err(format!("{name} is overwritten before its changes are pushed"))
        }
    }

    fn push(&mut self, operands: &mut Operands<'_>) -> Parsed<()> {
        operands.skip(2);
        let name = operands.name("FILE")?;
        operands.flag("--config");
        operands.take_if(|token| token == "scope=configuration" || token.starts_with("diff-against="));
        operands.require_end()?;
        let commands = self.copies.get_mut(&name);
        self.commands
            .append(commands.ok_or_else(|| format!("no earlier line writes {name}; XML files are not supported"))?);
        Ok(())
    }
}

/// Whether this is a line as `crm configure show` prints it. pcs has `property` and `node` too.
fn is_within_configure(tokens: &[String]) -> bool {
    let Some(first) = tokens.first() else { return false };
    let is_shared = matches!(first.as_str(), "property" | "node");
    let command = ["configure", first];
    (!is_shared || tokens.get(1).is_some_and(|second| second.contains(['=', ':'])))
        && first != "set"
        && (verbs::find(&command).is_some() || verbs::refusal(&command).is_some())
}

/// Whether a line is empty, or only prints something.
fn changes_nothing(operands: &[&str]) -> bool {
    let subjects = operands.iter().take_while(|token| SUBJECTS.contains(token)).count();
    // After the verb of an edit, `config` or `node` can be the id of a resource.
    let arguments = verbs::find(operands).map(|verb| operands.len() - verb.length());
    match operands.get(subjects..).unwrap_or_default() {
        [] => arguments.is_none_or(|count| count == 0),
        ["config", "restore" | "checkpoint" | "update", ..] => false,
        [verb, ..] => READING.contains(verb) && arguments.is_none_or(|count| count == 1),
    }
}

fn no_edit(operands: &[&str]) -> String {
    let name = operands.iter().take(2).filter_map(|token| token.split('=').next()).collect::<Vec<_>>().join(" ");
    if let Some(refusal) = verbs::refusal(operands) {
        refusal
    } else if crate::action::syntax::begins_with_verb(operands) {
        format!("`{name}` is an action with steps of its own: run it apart from this file")
    } else {
        let nearest = crate::action::syntax::nearest(&operands.join(" ")).map(|usage| format!("; nearest: {usage}"));
        format!("unknown command `{name}`{}", nearest.unwrap_or_default())
    }
}
