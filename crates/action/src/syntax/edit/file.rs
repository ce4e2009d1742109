//! A file of commands or a pasted block, which is one change.

use std::collections::BTreeMap;

use super::passed::{PassReason, PassedLines};
use super::programs::{is_beside_changes, is_subject, is_tool, only_shows, without_sudo};
use super::tokens::ShellCommand;
use super::transcript::{LinePlace, Reading, RefusedLine, Transcript, has_hash_prompts};
use super::typography::require_as_typed;
use super::{LiteralSecrets, Operands, Parsed, crmsh, parse_as, verbs};
use crate::edit::apply::{ConfigEdit, EditCommand};
use crate::edit::prepare::is_maintenance_setting;
use crate::model::Text;
use crate::model::units::joined;

/// The most commands in one change. The time of `cibadmin --patch` grows with their square.
const MOST_COMMANDS: usize = 2000;

/// The most refused lines whose causes are given.
const MOST_CAUSES: usize = 5;

/// The commands of pcs and crmsh in a text.
#[derive(Default)]
pub(super) struct CommandFile {
    commands: Vec<EditCommand>,
    /// The commands for a copy of the CIB, by its name, until it is pushed.
    copies: BTreeMap<String, Vec<EditCommand>>,
    /// The copy that crmsh has been told to use.
    shadow: Option<String>,
    pub(super) passed: PassedLines,
}

#[derive(PartialEq, Eq)]
pub(super) enum CommandEffect {
    Changes,
    /// The changes of a copy take effect.
    Pushes,
    Passed,
}

/// Parses a file of commands. The error names the lines. The first command also lists the lines that are skipped.
pub fn parse_edit_file(text: &str) -> Result<Vec<EditCommand>, String> {
    let text = with_plain_line_ends(text.trim_start_matches('\u{feff}'));
    let reading = Reading { hash_is_prompt: has_hash_prompts(&text), takes_listings: false };
    let mut transcript = Transcript::read(&text, reading);
    // Beside changes, `crm configure show` displays their result. Alone, it is there to be copied.
    if transcript.refused.is_empty() && transcript.file.commands.is_empty() {
        transcript = Transcript::read(&text, Reading { takes_listings: true, ..reading });
    }

    let Transcript { file, mut refused, .. } = transcript;
    if refused.is_empty() {
        refused.extend(file.unpushed().or_else(|| file.beyond_limit()));
    }
    if !refused.is_empty() {
        return Err(Text::from(refusal(refused)).to_string());
    }

    let mut commands = crmsh::defined_before_use(file.commands);
    let bracket = maintenance_bracket(&commands);
    let first = commands.first_mut().ok_or("no command changes the configuration")?;
    first.edits.extend(file.passed.into_edits());
    first.edits.extend(bracket);
    if reading.hash_is_prompt {
        first.edits.push(ConfigEdit::PassOver { text: "# is read as the prompt of root".to_owned(), fix: None });
    }
    Ok(commands)
}

/// tmux pastes each CR LF as two line ends, which would cut a line after its `\`.
fn with_plain_line_ends(text: &str) -> String {
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_doubled = text.contains("\\\n\n") && !text.trim_end().replace("\n\n", "").contains('\n');
    if is_doubled { text.replace("\n\n", "\n") } else { text }
}

/// Finds a line that begins a maintenance, and a later one that ends it. That would protect nothing.
fn maintenance_bracket(commands: &[EditCommand]) -> Option<ConfigEdit> {
    let mut earlier = BTreeMap::new();
    for command in commands {
        for edit in &command.edits {
            let ConfigEdit::Set { target, values } = edit else { continue };
            for own in values.iter().filter(|own| is_maintenance_setting(&own.name)) {
                let (before, first) = *earlier.entry((target, &own.name)).or_insert((&own.value, command.line));
                if *before != own.value {
                    let text = format!(
                        "line {} undoes the {} of line {}: all lines take effect at once, so it protects nothing",
                        command.line?, own.name, first?
                    );
                    return Some(ConfigEdit::SkipMaintenance { text });
                }
            }
        }
    }
    None
}

fn refusal(mut refused: Vec<RefusedLine>) -> String {
    refused.sort_by_key(|one| one.line);
    let causes = refused.iter().take(MOST_CAUSES).map(|RefusedLine { line, cause }| format!("line {line}: {cause}"));
    let more = refused.get(MOST_CAUSES..).filter(|more| !more.is_empty());
    joined(causes.chain(more.map(|more| format!("{} more from line {} on", more.len(), more[0].line))), "; ")
}

impl CommandFile {
    /// Reads one command of pcs or crmsh.
    pub(super) fn read(&mut self, words: &[String], shell: &ShellCommand, place: &LinePlace) -> Parsed<CommandEffect> {
        let mut operands = Operands::new(words, LiteralSecrets::Accepted);
        let copy = operands.option("-f");
        let shows = only_shows(operands.rest()) || operands.flag("--help");
        if shows || is_beside_changes(operands.rest()) {
            let reason = if shows { PassReason::Shows } else { PassReason::NotRun };
            self.passed.add(reason, place.lines.clone(), &verb_words(operands.rest()));
            return Ok(CommandEffect::Passed);
        }

        place.require_exact()?;
        require_as_typed(words)?;
        let before = self.commands.len();
        if self.follows_copies(&mut operands, shell, place)? {
            return Ok(if self.commands.len() > before { CommandEffect::Pushes } else { CommandEffect::Passed });
        }
        shell.require_no_redirection()?;
        let verb = verbs::find_in_file(operands.rest()).ok_or_else(|| no_edit(operands.rest()))?;
        let command = parse_as(verb, &mut operands).map_err(|what| verb.error(what).to_string())?;
        if command.edits.is_empty() {
            self.passed.add(PassReason::NoEffect, place.lines.clone(), verb.name);
            return Ok(CommandEffect::Passed);
        }
        let copy = copy.or_else(|| self.shadow.clone());
        let commands = copy.map_or(&mut self.commands, |name| self.copies.entry(name).or_default());
        commands.push(EditCommand { line: Some(place.lines.start), ..command });
        Ok(CommandEffect::Changes)
    }

    /// Follows a command that makes, selects or pushes a copy of the CIB; `false`: it is another one.
    fn follows_copies(&mut self, operands: &mut Operands<'_>, shell: &ShellCommand, place: &LinePlace) -> Parsed<bool> {
        let is_option = |word: &&str| word.starts_with("scope=") || word.starts_with("diff-against=");
        let words: Vec<_> = operands.rest().iter().copied().filter(|word| !is_option(word)).collect();
        match words[..] {
            ["cluster", "cib"] => match &shell.output {
                Some(name) => self.save(name)?,
                None => self.passed.add(PassReason::Shows, place.lines.clone(), "cluster cib"),
            },
            ["cluster", "cib", name] => self.save(name)?,
            ["cluster", "cib-push", name] | ["cluster", "push", "cib", name] => {
                if operands.rest().iter().any(|word| word.starts_with("scope=") && *word != "scope=configuration") {
                    return Err("only the whole configuration can be pushed: remove scope=".to_owned());
                }
                operands.skip(operands.rest().len());
                operands.flag("--config");
                operands.require_end()?;
                self.push(name)?;
            }
            ["cib", "new", name] => {
                self.save(name)?;
                self.shadow = Some(name.to_owned());
            }
            ["cib", "use"] | ["cib", "use", "live"] => self.shadow = None,
            ["cib", "use", name] if self.copies.contains_key(name) => self.shadow = Some(name.to_owned()),
            ["cib", "commit", name] => self.push(name)?,
            ["cib", "commit"] => self.push(&self.shadow.clone().ok_or("no copy of the CIB is in use")?)?,
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn save(&mut self, name: &str) -> Parsed<()> {
        if self.copies.entry(name.to_owned()).or_default().is_empty() {
            Ok(())
        } else {
            Err(format!("{name} is overwritten before its changes are pushed"))
        }
    }

    fn push(&mut self, name: &str) -> Parsed<()> {
        let commands = self.copies.get_mut(name);
        self.commands
            .append(commands.ok_or_else(|| format!("no earlier line writes {name}; XML files are not supported"))?);
        Ok(())
    }

    /// Whether the last change is in the syntax of crmsh, so that an `exit` leaves only that program.
    pub(super) fn ends_with_crmsh(&self) -> bool {
        self.commands.last().is_some_and(crmsh::is_configure)
    }

    fn unpushed(&self) -> Option<RefusedLine> {
        let (name, first) = self.copies.iter().find_map(|(name, commands)| Some((name, commands.first()?)))?;
        let push = if self.shadow.is_some() { "crm cib commit" } else { "pcs cluster cib-push" };
        Some(RefusedLine {
            line: first.line?,
            cause: format!("{name} is changed but never pushed: add `{push} {name}`"),
        })
    }

    fn beyond_limit(&self) -> Option<RefusedLine> {
        let cause = format!("one change has at most {MOST_COMMANDS} commands: divide them");
        Some(RefusedLine { line: self.commands.get(MOST_COMMANDS)?.line?, cause })
    }
}

/// The words of a command with the level of crmsh before them; `None`: they are no command of pcs or crmsh.
pub(super) fn in_level(words: &[String], level: Option<&str>) -> Option<Vec<String>> {
    if is_tool(words.first()?) {
        return Some(words.to_vec());
    }
    let own: Vec<_> = words.iter().map(String::as_str).collect();
    let levels = level.into_iter().chain(is_within_configure(&own).then_some("configure")).chain([""]);
    let mut candidates = levels.map(|level| level.split_whitespace().chain(own.iter().copied()).collect::<Vec<_>>());
    let known = candidates.find(|command| {
        verbs::find_in_file(command).is_some()
            || verbs::refusal(command).is_some()
            || only_shows(command)
            || crate::syntax::begins_with_verb(command)
    });
    Some(known?.into_iter().map(str::to_owned).collect())
}

/// Whether a line begins as a change of the configuration does. After `pcs` or `crm`, it can be one that is not supported.
pub(super) fn is_change(line: &str) -> bool {
    let words: Vec<_> = line.split_whitespace().collect();
    let operands = Operands::new(&words, LiteralSecrets::Refused);
    let rest = operands.rest();
    let has_tool = without_sudo(&words).first().is_some_and(|word| is_tool(word));
    let is_edit = verbs::find_in_file(rest).is_some() || (has_tool && verbs::refusal(rest).is_some());
    // Lines of output begin with these words too, as `monitor interval=10s` does.
    let is_definition = is_within_configure(rest)
        && !matches!(rest, ["monitor" | "delete", ..] | [_])
        && verbs::find(&["configure", rest[0]]).is_some();
    (is_edit && !only_shows(rest)) || is_definition
}

/// Whether this is a line as `crm configure show` prints it. pcs has `property` and `node` too.
fn is_within_configure(words: &[&str]) -> bool {
    let command = ["configure", words.first().copied().unwrap_or_default()];
    match words {
        ["property", second, ..] => second.contains(['=', ':']),
        ["node", _, ..] => {
            verbs::find(words).is_none()
                && verbs::refusal(words).is_none()
                && !only_shows(words)
                && !crate::syntax::begins_with_verb(words)
        }
        ["property" | "node" | "set", ..] => false,
        _ => verbs::find(&command).is_some() || verbs::refusal(&command).is_some(),
    }
}

/// The subjects and the verb of a command, without its arguments.
fn verb_words(operands: &[&str]) -> String {
    let subjects = operands.iter().take_while(|word| is_subject(word) || **word == "host").count();
    joined(operands.iter().take(subjects + 1).filter(|word| !word.contains('=')), " ")
}

fn no_edit(operands: &[&str]) -> String {
    // The second word of any other line can be a password.
    let shown = if operands.iter().take(2).any(|word| is_subject(word)) { 2 } else { 1 };
    let name = operands.iter().take(shown).filter_map(|token| token.split('=').next()).collect::<Vec<_>>().join(" ");
    if let Some(refusal) = verbs::refusal(operands) {
        refusal
    } else if crate::syntax::begins_with_verb(operands) {
        format!("`{name}` is an action with steps of its own: run it apart from this file")
    } else if let [first @ ("params" | "meta" | "op"), ..] = operands {
        format!("`{first}` begins no command: if it continues the line before, add \\ there")
    } else {
        let nearest = crate::syntax::nearest(&operands.join(" ")).map(|usage| format!("; nearest: {usage}"));
        format!("unknown command `{name}`{}", nearest.unwrap_or_default())
    }
}
