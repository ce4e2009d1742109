//! The help of a verb. It stands in the row of its grammar, so that no verb lacks it.

use super::request::OWN_VERBS;
use super::verbs::ACTIONS;
use crate::syntax::edit::edit_help;

/// What a verb does to the cluster.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum VerbKind {
    /// It only prints.
    Reading,
    /// It writes a file on this machine.
    Saving,
    /// It has steps of its own.
    Action,
    /// It stands for the subcommand with this name, which has its options and its page of the help.
    Subcommand(&'static str),
    /// It is a change of the configuration in the syntax of pcs or crmsh.
    Edit,
    /// It changes the configuration as a file or a record says.
    StoredEdit,
}

/// A verb, for the help, the shell completions and the manual page.
#[derive(Debug, Clone)]
pub struct VerbHelp {
    pub kind: VerbKind,
    /// Its spellings, each with its noun: `resource move`, `failover`.
    pub names: Vec<&'static str>,
    pub arguments: String,
    /// Verbs with the same effect have the same description.
    pub description: &'static str,
    /// The arguments of each example.
    pub examples: &'static [&'static str],
    pub terms: &'static [HelpTerm],
}

/// An argument or option that needs an explanation.
#[derive(Debug, Clone, Copy)]
pub struct HelpTerm {
    /// `NODE`, `--keep NODE`.
    pub spelling: &'static str,
    pub description: &'static str,
}

pub const fn term(spelling: &'static str, description: &'static str) -> HelpTerm {
    HelpTerm { spelling, description }
}

impl VerbHelp {
    /// The usage with one of its names.
    pub fn usage(&self, name: &str) -> String {
        command_line(name, &self.arguments)
    }

    /// The examples with one of its names.
    pub fn example_lines(&self, name: &str) -> Vec<String> {
        self.examples.iter().map(|arguments| command_line(name, arguments)).collect()
    }
}

fn command_line(name: &str, arguments: &str) -> String {
    format!("hatui {name} {arguments}").trim_end().to_owned()
}

/// The help of all verbs that change a cluster.
pub fn changing_verbs() -> impl Iterator<Item = VerbHelp> {
    let actions = ACTIONS.iter().map(|grammar| VerbHelp {
        kind: VerbKind::Action,
        names: grammar.names.to_vec(),
        arguments: grammar.arguments().replace('…', "..."),
        description: grammar.description,
        examples: grammar.examples,
        terms: grammar.terms,
    });
    let own = OWN_VERBS.map(|verb| VerbHelp {
        kind: VerbKind::StoredEdit,
        names: vec![verb.name],
        arguments: verb.arguments.to_owned(),
        description: verb.description,
        examples: verb.examples,
        terms: verb.terms,
    });
    actions.chain(edit_help()).chain(own)
}
