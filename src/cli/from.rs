//! The option `--from`.

use std::ffi::{OsStr, OsString};
use std::os::unix::ffi::OsStrExt as _;
use std::path::PathBuf;

/// What a command needs of its files.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum RecordsNeed {
    /// The monitor shows a status, or else the past.
    #[default]
    Screen,
    Past,
    Status,
    Configuration,
    /// For the scheduler.
    WholeCib,
}

impl RecordsNeed {
    pub(super) fn of(command: Option<&str>) -> Self {
        match command {
            None => Self::Screen,
            Some("history") => Self::Past,
            Some("status") => Self::Status,
            Some("config") => Self::Configuration,
            Some(_) => Self::WholeCib,
        }
    }
}

pub(super) fn option() -> clap::Arg {
    let help =
        "Read files in place of a cluster: a CIB, logs, a report, a folder, or - for standard input. Can be repeated";
    clap::Arg::new("from")
        .long("from")
        .value_name("FILE")
        .value_parser(clap::value_parser!(PathBuf))
        .action(clap::ArgAction::Append)
        .global(true)
        .help(help)
}

/// Its values in a valid command line. clap drops those before the command if there are more after it.
pub(super) fn paths(arguments: &[OsString]) -> Vec<PathBuf> {
    let options = arguments.iter().take_while(|argument| *argument != "--").enumerate();
    let values = options.filter_map(|(position, argument)| match argument.as_bytes().strip_prefix(b"--from")? {
        [] => arguments.get(position + 1).map(PathBuf::from),
        [b'=', value @ ..] => Some(OsStr::from_bytes(value).into()),
        _ => None,
    });
    values.collect()
}
