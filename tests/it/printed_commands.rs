//! Each command of hatui in a golden file runs where it is shown: `hatui …` in a shell, and `:…` in the palette.

use std::path::Path;

use hatui::cli::command::CliCommand;
use hatui::commands::parse_command_line;
use hatui_action::syntax::{parse, parse_edit_file};
use regex::Regex;

use crate::support::world::World;

/// The words with which a command begins. After another one, `hatui` is the subject of a sentence.
const FIRST_WORDS: &str = "cluster|node|resource|drbd|stonith|constraint|property|plan|why|logs|what-if|history|status|config|connect|undo|drill";

/// A command is accepted if one of these has what it names.
const WORLDS: [&str; 2] = ["two nodes with DRBD 9, healthy", "plans: a clone with disabled promotion"];

/// Each line of the golden files that are not folded to a width.
fn lines() -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("snapshots");
    let files =
        ["plans", "previews", "edit_syntax", "report"].into_iter().flat_map(|name| root.join(name).read_dir().unwrap());
    let texts = files.map(|file| std::fs::read_to_string(file.unwrap().path()).unwrap());
    texts.flat_map(|text| text.lines().map(str::to_owned).collect::<Vec<_>>()).collect()
}

/// The commands behind a prefix, with names for their placeholders.
fn commands(prefix: &str) -> Vec<String> {
    let pattern = Regex::new(&format!(r"{prefix}((?:{FIRST_WORDS})(?: [\w=:./-]*[\w=])*)")).unwrap();
    let found = |line: &String| pattern.captures_iter(line).map(|found| found[1].to_owned()).collect::<Vec<_>>();
    let named = |command: String| command.replace("NODE", "ha-node-1").replace("RESOURCE", "store-clone");
    lines().iter().flat_map(found).map(named).collect()
}

fn is_action(command: &str, worlds: &[World]) -> bool {
    worlds.iter().any(|world| parse(command, world.situation()).is_ok())
        || parse_edit_file(command).is_ok_and(|edits| !edits.is_empty())
}

fn runs_in_shell(command: &str, worlds: &[World]) -> bool {
    let arguments = ["hatui"].into_iter().chain(command.split(' ')).map(Into::into).collect();
    match parse_command_line(arguments).map(|parsed| parsed.command) {
        Ok(Some(CliCommand::Run { .. } | CliCommand::Plan { .. })) => {
            is_action(command.trim_start_matches("plan "), worlds)
        }
        parsed => parsed.is_ok(),
    }
}

#[test]
fn each_printed_command_is_accepted_where_it_is_shown() {
    let worlds = WORLDS.map(World::named);
    let mut in_shell = commands("hatui ");
    assert!(in_shell.len() > 100, "{in_shell:?}");
    in_shell.retain(|command| !runs_in_shell(command, &worlds));
    let mut in_palette = commands("[ (]:");
    in_palette.retain(|command| !is_action(command, &worlds) && !command.starts_with("why "));
    assert!(in_shell.is_empty() && in_palette.is_empty(), "{in_shell:#?}\n{in_palette:#?}");
}

#[test]
fn no_fix_has_a_command_without_its_place() {
    let worlds = WORLDS.map(World::named);
    let mut bare = commands(r"(?:\(|fix: )[^()]*?[a-z]: ");
    bare.retain(|command| is_action(command, &worlds));
    assert!(bare.is_empty(), "{bare:#?}");
}
