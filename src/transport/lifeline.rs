//! Ends a query, with all that it has started, as soon as hatui no longer waits for it.
//!
//! ssh passes on no signal, and a killed hatui sends none. But in each case the standard input of the query closes. So hatui keeps
//! it open, and a subshell beside the query waits for its end.

use crate::wire::Argv;

/// The query replaces this shell, which leads a process group: sshd and the local transport create one. Anywhere else no group has
/// this number, and nothing is killed. SIGTERM lets a program remove its files, and sudo passes it on.
const SCRIPT: &str = r#"exec "${@:2}" < <(exec 2>&-; [ "$1" = 0 ] || head -c "$1"; exec >&-; read -r; kill -- -$$)"#;

/// What becomes of a program that hatui has abandoned.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum IfAbandoned {
    /// Its input and output are closed.
    Close,
    /// It is killed, with its children.
    Kill,
}

/// The command that runs `argv` for as long as its standard input is open. `argv` sees the end of its input all the same.
pub(super) fn with_lifeline(argv: &Argv) -> Argv {
    let length = argv.input().len() + argv.payload().len();
    // With `-p`, bash does not run the file in BASH_ENV.
    let shell = Argv::new("bash").args(["--norc", "-p", "-c", SCRIPT, "hatui-query", &length.to_string()]);
    shell.args(argv.as_slice()).with_input(argv.input()).with_payload(argv.payload())
}
