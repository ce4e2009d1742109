//! What to do about a problem: advice, commands of the cluster's tools, and hatui's own commands.
//!
//! A fix becomes text only when its reader is known. A command that contains a name is a list of arguments until then,
//! so that no name from a node can add a second command to what the operator pastes.

mod common;
mod premise;
mod remedy;

use core::fmt::{self, Display};

use serde::{Serialize, Serializer};

use crate::model::values::ids::NodeName;
use crate::wire::Argv;

pub(crate) use premise::Premise;
pub use remedy::Remedy;

/// Joins advice, commands and other fixes to one line: `fix!["repair the disk, then: ", argv!["drbdadm", "attach", name]]`.
#[macro_export]
macro_rules! fix {
    ($($part:expr),+ $(,)?) => { $crate::model::Fix::default()$(.and($part))+ };
}

/// A command. Each value is one argument, whatever it contains.
#[macro_export]
macro_rules! argv {
    ($program:expr $(, $argument:expr)* $(,)?) => { $crate::model::command($program, &[$(&$argument),*]) };
}

/// An action of hatui: `own!["node", "online", node]`. The shell shows `hatui node online …`, and the screen `:node online …`.
#[macro_export]
macro_rules! own {
    ($($word:expr),+ $(,)?) => { $crate::model::Remedy::Action($crate::model::argv![$($word),+]) };
}

/// A command of hatui that is typed into a shell, also by the reader of a screen: `shell!["sudoers", "--act"]`.
#[macro_export]
macro_rules! shell {
    ($($word:expr),+ $(,)?) => { $crate::model::Remedy::Shell($crate::model::argv![$($word),+]) };
}

pub use {argv, fix, own, shell};

pub fn command(program: &str, arguments: &[&dyn Display]) -> Argv {
    Argv::new(program).args(arguments.iter().map(ToString::to_string))
}

/// Gives the key that offers a remedy while its subject is selected, if there is one.
pub(crate) type RemedyKey = fn(&Remedy) -> Option<String>;

/// Where a fix is read.
#[derive(Debug, Clone, Copy, Default)]
pub enum FixReader {
    /// In the text or JSON of a command.
    #[default]
    Shell,
    Screen(RemedyKey),
    /// On a screen whose keys show pages, but cannot change the cluster.
    ReadOnlyScreen(RemedyKey),
}

/// A program has one table of keys, so only the variant counts.
impl PartialEq for FixReader {
    fn eq(&self, other: &Self) -> bool {
        core::mem::discriminant(self) == core::mem::discriminant(other)
    }
}

impl Eq for FixReader {}

/// One step towards the end of a problem, printed as one line.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Fix {
    parts: Vec<FixPart>,
    /// Whether it is shown where a key would act on something else.
    avoids_keys: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum FixPart {
    Advice(String),
    /// It is said as a condition, until a check has shown that it holds.
    Condition(Premise),
    /// A premise that the words of the fix, or the step before it, have said already.
    Implied(Premise),
    /// The words before and behind a command that only looks for the cause.
    BeforeSearch,
    BehindSearch,
    Command(Argv),
    CommandOn {
        node: NodeName,
        command: Argv,
    },
    Own(Remedy),
    /// Two ways to do the same.
    Either {
        own: Remedy,
        command: Argv,
    },
}

impl Fix {
    fn of(part: FixPart) -> Self {
        Self { parts: vec![part], ..Self::default() }
    }

    /// Words to a person. A command of hatui belongs in `own![…]` or `shell![…]`.
    pub fn advice(text: impl Into<String>) -> Self {
        let text: String = text.into();
        if text.is_empty() { Self::default() } else { Self::of(FixPart::Advice(text)) }
    }

    /// A command behind the prompt of its node: `ha-node-1# drbdadm connect store`.
    pub(crate) fn at_prompt(node: &NodeName, command: Argv) -> Self {
        Self::of(FixPart::CommandOn { node: node.clone(), command })
    }

    /// hatui's own way, and the command of the cluster's tools that does the same.
    pub fn either(own: Remedy, command: Argv) -> Self {
        Self::of(FixPart::Either { own, command })
    }

    /// A change of the configuration in the syntax of pcs, and the command of the cluster's tools that does the same.
    pub(crate) fn edit(change: Argv, command: Argv) -> Self {
        Self::either(Remedy::Edit(change), command)
    }

    pub(crate) fn edit_command(&self) -> Option<&Argv> {
        self.parts.iter().find_map(|part| match part {
            FixPart::Own(Remedy::Edit(change)) | FixPart::Either { own: Remedy::Edit(change), .. } => Some(change),
            _ => None,
        })
    }

    /// Whether it is more than advice, or a page to look at.
    pub(crate) fn may_change_cluster(&self) -> bool {
        self.parts.iter().any(|part| match part {
            FixPart::Advice(_) | FixPart::Condition(_) | FixPart::Implied(_) => false,
            FixPart::BeforeSearch | FixPart::BehindSearch => false,
            FixPart::Own(own) | FixPart::Either { own, .. } => own.changes_cluster(),
            FixPart::Command(_) | FixPart::CommandOn { .. } => true,
        })
    }

    /// Whether it names such a way of hatui.
    pub(crate) fn names(&self, is_wanted: impl Fn(&Remedy) -> bool) -> bool {
        self.parts.iter().any(|part| matches!(part, FixPart::Own(own) | FixPart::Either { own, .. } if is_wanted(own)))
    }

    /// Whether nothing comes before this way of hatui.
    pub(crate) fn begins_with(&self, remedy: &Remedy) -> bool {
        matches!(self.parts.first(), Some(FixPart::Own(own)) if own == remedy)
    }

    pub fn and(mut self, next: impl FixPiece) -> Self {
        let next = next.into_fix();
        self.parts.extend(next.parts);
        self.avoids_keys |= next.avoids_keys;
        self
    }

    /// Begins with its premise as a condition.
    pub(crate) fn assuming(self, premise: Premise) -> Self {
        Self::of(FixPart::Condition(premise)).and(self)
    }

    /// Has a premise, and no words for it.
    pub(crate) fn implying(self, premise: Premise) -> Self {
        Self::of(FixPart::Implied(premise)).and(self)
    }

    pub(crate) fn premises(&self) -> impl Iterator<Item = &Premise> {
        self.parts.iter().filter_map(|part| match part {
            FixPart::Condition(premise) | FixPart::Implied(premise) => Some(premise),
            _ => None,
        })
    }

    /// Drops the condition of a premise that holds.
    pub(crate) fn grant(&mut self, premise: &Premise) {
        self.parts.retain(|part| !matches!(part, FixPart::Condition(own) if own == premise));
    }

    /// Several steps in one line.
    pub fn joined(steps: impl IntoIterator<Item = Self>) -> Self {
        steps.into_iter().reduce(|all, next| fix![all, "; ", next]).unwrap_or_default()
    }

    /// `None`: it has no part.
    pub fn if_any(self) -> Option<Self> {
        (!self.parts.is_empty()).then_some(self)
    }

    /// Names commands of the palette instead of keys that act on the selection.
    pub fn without_keys(self) -> Self {
        Self { avoids_keys: true, ..self }
    }

    /// Leaves out the search for the cause, if the reader already sees what its command would show.
    pub fn without_search(mut self, is_shown: impl Fn(&Remedy) -> bool) -> Self {
        if let Some(at) = self.parts.iter().position(|part| *part == FixPart::BeforeSearch)
            && matches!(self.parts.get(at + 1), Some(FixPart::Own(search)) if is_shown(search))
        {
            let length = if self.parts.get(at + 2) == Some(&FixPart::BehindSearch) { 3 } else { 2 };
            self.parts.drain(at..at + length);
        }
        self
    }

    /// Leaves out hatui's own way wherever the cluster's tools have one.
    pub fn with_tools_only(mut self) -> Self {
        for part in &mut self.parts {
            if let FixPart::Either { command, .. } = part {
                *part = FixPart::Command(command.clone());
            }
        }
        self
    }

    pub fn render(&self, reader: FixReader) -> String {
        let mut line = String::new();
        for (index, part) in self.parts.iter().enumerate() {
            let text = match part {
                FixPart::Advice(advice) => advice.clone(),
                FixPart::Condition(premise) => premise.condition(),
                FixPart::Implied(_) => continue,
                FixPart::BeforeSearch => "find the cause: ".to_owned(),
                FixPart::BehindSearch => "; ".to_owned(),
                FixPart::Command(command) => shell_line(command),
                FixPart::CommandOn { node, command } => format!("{}# {}", quoted(node), shell_line(command)),
                FixPart::Own(own) => match self.on_screen(own, reader, index) {
                    Some(text) => text,
                    // At the end of the line, a command needs no marks around it.
                    None if index + 1 == self.parts.len() => own.in_shell(""),
                    None => own.in_shell("`"),
                },
                FixPart::Either { own, command } => match self.on_screen(own, reader, index) {
                    Some(text) => format!("{text}, or: {}", shell_line(command)),
                    None if own.is_subcommand() => format!("{}, or: {}", own.in_shell("`"), shell_line(command)),
                    None => shell_line(command),
                },
            };
            // `then: :why web` would be hard to read.
            if text.starts_with(':') && line.ends_with(": ") {
                line.push_str("type ");
            }
            line.push_str(&text);
        }
        line
    }

    /// The key or the command of the palette; `None`: this reader has neither. `index`: the place of the part.
    fn on_screen(&self, own: &Remedy, reader: FixReader, index: usize) -> Option<String> {
        let key = match reader {
            FixReader::Shell => return None,
            FixReader::ReadOnlyScreen(_) if own.changes_cluster() => return None,
            FixReader::Screen(key_of) | FixReader::ReadOnlyScreen(key_of) => key_of(own),
        };
        match key {
            // The key for logins needs no selection, and works on the page of an action too.
            Some(key) if !self.avoids_keys || matches!(own, Remedy::LogIn(_)) => {
                // The words before a page say what to look for there.
                let is_explained = index > 0 && (!own.changes_cluster() || matches!(own, Remedy::Resolve(_)));
                Some(if is_explained { format!("press {key}") } else { format!("press {key} to {}", own.purpose()) })
            }
            _ => own.in_palette(),
        }
    }
}

/// A command as it is typed into a shell.
pub fn shell_line(command: &Argv) -> String {
    command.as_slice().iter().map(|argument| quoted(argument)).collect::<Vec<_>>().join(" ")
}

/// Single quotes within an argument are easier to read between double quotes, which are safe if a shell expands nothing there.
pub fn quoted(argument: &str) -> String {
    if argument.contains('\'') && !argument.contains(['"', '$', '`', '\\', '!']) {
        format!("\"{argument}\"")
    } else {
        crate::wire::shell_word(argument)
    }
}

impl Display for Fix {
    /// The form for a shell.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.render(FixReader::Shell))
    }
}

impl Serialize for Fix {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// What `fix![…]` joins. Text is advice there; it has no other implicit conversion to a fix.
pub trait FixPiece {
    fn into_fix(self) -> Fix;
}

impl FixPiece for Fix {
    fn into_fix(self) -> Fix {
        self
    }
}

impl FixPiece for Argv {
    fn into_fix(self) -> Fix {
        self.into()
    }
}

impl FixPiece for Remedy {
    fn into_fix(self) -> Fix {
        self.into()
    }
}

impl FixPiece for String {
    fn into_fix(self) -> Fix {
        Fix::advice(self)
    }
}

impl FixPiece for &String {
    fn into_fix(self) -> Fix {
        Fix::advice(self)
    }
}

impl FixPiece for &str {
    fn into_fix(self) -> Fix {
        Fix::advice(self)
    }
}

impl From<Argv> for Fix {
    fn from(command: Argv) -> Self {
        Self::of(FixPart::Command(command))
    }
}

impl From<Remedy> for Fix {
    fn from(own: Remedy) -> Self {
        Self::of(FixPart::Own(own))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_command_for_a_shell_can_change_the_cluster() {
        assert!(fix!["end it: ", shell!["drill", "--abandon"]].may_change_cluster());
        assert!(!fix![shell!["status"], " shows the steps"].may_change_cluster());
    }
}
