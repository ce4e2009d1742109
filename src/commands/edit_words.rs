//! The words of a change on the command line. They can look like options, as `--group` and `-INFINITY` do.

use std::ffi::OsString;

use clap::{Arg, Command, CommandFactory as _};

use crate::cli::command::Cli;
use crate::session::undo_list::asks_for_list;
use crate::syntax::{is_edit, join_command};

/// The words of an action as one line with the quoting of a shell. A whole action can also be one argument.
pub(super) fn quoted_line(action: &[String]) -> String {
    if action.first().is_some_and(|first| first.contains(' ')) { action.join(" ") } else { join_command(action) }
}

/// The command line with the words of a change after `--`, and hatui's own options before; `None`: it has no change.
pub(super) fn after_options(typed: &[OsString]) -> Option<Vec<OsString>> {
    typed.iter().find(|word| *word == "plan" || *word == "run")?;
    let root = Cli::command();
    let mut rest = typed.iter().peekable();
    let program = rest.next()?;
    let mut options = Vec::new();
    let mut operands = Vec::new();
    while let Some(argument) = rest.next() {
        let word = argument.to_str().filter(|word| !matches!(*word, "--" | "-h" | "--help"))?;
        let Some(option) = own_option(&root, word) else {
            operands.push(word.to_owned());
            continue;
        };
        options.push(argument.clone());
        let has_value = if word.starts_with("--") { word.contains('=') } else { word.len() > 2 };
        if option.get_action().takes_values() && !has_value {
            let value = rest
                .next_if(|next| word != "--wait" || next.as_encoded_bytes().first().is_some_and(u8::is_ascii_digit));
            options.extend(value.cloned());
        }
    }
    let (command, action) = operands.split_first()?;
    let line = quoted_line(action);
    (matches!(command.as_str(), "plan" | "run") && (is_edit(&line) || asks_for_list(&line))).then(|| {
        let start = [program.clone(), command.into()].into_iter().chain(options);
        start.chain(["--".into()]).chain(action.iter().map(OsString::from)).collect()
    })
}

fn own_option<'c>(root: &'c Command, word: &str) -> Option<&'c Arg> {
    let mut options = root.get_arguments().chain(root.find_subcommand("run")?.get_arguments());
    if let Some(long) = word.strip_prefix("--") {
        return options.find(|option| option.get_long() == long.split('=').next());
    }
    let short = word.strip_prefix('-')?.chars().next()?;
    options.find(|option| option.get_short() == Some(short))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn rewritten(line: &str) -> Option<String> {
        let typed: Vec<_> = line.split(' ').map(OsString::from).collect();
        after_options(&typed)?.join(" ".as_ref()).into_string().ok()
    }

    #[test]
    fn options_of_pcs_stay_with_their_change() {
        assert_eq!(
            rewritten("hatui -c shop run resource create a Dummy --wait --group web --yes").unwrap(),
            "hatui run -c shop --wait --yes -- resource create a Dummy --group web"
        );
        assert!(rewritten("hatui plan constraint colocation add a with b -INFINITY").unwrap().ends_with("b -INFINITY"));
        assert_eq!(rewritten("hatui run resource move web --yes"), None);
    }
}
