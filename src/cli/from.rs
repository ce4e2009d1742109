//! The option `--from`.

use std::ffi::{OsStr, OsString};
use std::os::unix::ffi::OsStrExt as _;
use std::path::PathBuf;

use super::command::CliCommand;

/// The files of `--from`, and what the command needs of them.
#[derive(Debug, Clone, Default)]
pub(crate) struct GivenFiles {
    pub(crate) paths: Vec<PathBuf>,
    pub(crate) need: RecordsNeed,
}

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
    pub(crate) fn of(command: Option<&CliCommand>) -> Self {
        match command {
            None => Self::Screen,
            Some(CliCommand::History(_)) => Self::Past,
            Some(CliCommand::Status { .. }) => Self::Status,
            Some(CliCommand::Config(_)) => Self::Configuration,
            Some(_) => Self::WholeCib,
        }
    }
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
