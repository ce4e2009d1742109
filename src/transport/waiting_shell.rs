//! A shell that reads a command from its standard input, and replaces itself with it.

use crate::wire::{Argv, Exit};

/// Reads the number of words, and the words. Each ends with a zero byte.
const SCRIPT: &str =
    r#"set --; read -rd '' n || exit; while ((n--)); do IFS= read -rd '' w || exit; set -- "$@" "$w"; done; exec "$@""#;

/// The command of the shell, which `ps` shows as `name`. It runs `preparation` first.
pub(super) fn command(name: &str, preparation: &str) -> Argv {
    Argv::new("bash").args(["--norc", "-p", "-c", &format!("{preparation}{SCRIPT}"), name])
}

/// The input that makes the shell run `argv`, with the first input of that command.
pub(super) fn request(argv: &Argv) -> Result<Vec<u8>, Exit> {
    let arguments = argv.as_slice();
    if arguments.iter().any(|argument| argument.contains('\0')) {
        return Err(Exit::NotStarted("an argument contains a zero byte".into()));
    }
    Ok(format!("{}\0{}\0{}{}", arguments.len(), arguments.join("\0"), argv.input(), argv.payload()).into_bytes())
}
