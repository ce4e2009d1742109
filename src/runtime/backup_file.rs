//! The file of `config backup` and `config restore`.

use std::fs::File;
use std::io::{Error, ErrorKind, Write as _};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::Path;
use std::sync::Arc;

use super::edit_input::commands_in;
use super::user_file::{PRIVATE, read_bytes, write_at_once};
use crate::edit::prepare::LocalAnswer;
use crate::input;
use crate::observe::read_cib;
use crate::secrets::Outgoing;

/// The largest backup, in bytes. The output of `cibadmin -Q` is one too, and most of that is the status.
const MAX_BACKUP: u64 = 64 << 20;

const USE_BACKUP: &str = "use a file of `hatui config backup` or `cibadmin -Q`";

/// Reads a backup. With `may_be_commands`, a file that is no XML is a file of commands.
pub(super) fn read(path: &str, may_be_commands: bool) -> LocalAnswer {
    let path = if path == "-" { "/dev/stdin" } else { path };
    let text = match read_bytes(Path::new(path), MAX_BACKUP) {
        Ok(bytes) => input::decode(&bytes),
        Err(error) => {
            return LocalAnswer::Failed { cause: format!("cannot read {path}: {}", error.cause), fix: error.fix };
        }
    };

    match text {
        Ok(text) if text.trim_start().starts_with('<') => match read_cib(text.as_bytes()) {
            Ok(document) => LocalAnswer::Backup(Arc::new(document)),
            // The message of the parser can quote a secret.
            Err(error) => {
                let cause = format!("{path} is no whole CIB: invalid or unexpected XML in line {}", error.line);
                LocalAnswer::Failed { cause, fix: USE_BACKUP }
            }
        },
        Ok(text) if may_be_commands => commands_in(path, &text),
        Ok(_) => {
            let fix = "use a file of `hatui config backup` or `cibadmin -Q`; for commands, `hatui edit FILE`";
            LocalAnswer::Failed { cause: format!("{path} is no backup: it has no XML"), fix }
        }
        Err(cause) => {
            let fix = "save a text as UTF-8; from an archive of `pcs config backup`, unpack cib.xml";
            LocalAnswer::Failed { cause: format!("{path} is not a text file: {cause}"), fix }
        }
    }
}

/// Creates a file that only its owner can read. It fails if the name exists, also as a link.
pub(crate) fn create(path: &Path, text: &Outgoing) -> std::io::Result<()> {
    let mut file = File::options().write(true).create_new(true).mode(PRIVATE).open(path)?;
    file.write_all(text.as_bytes()).and_then(|()| file.sync_all()).inspect_err(|_| drop(std::fs::remove_file(path)))
}

/// The same in place of a plain file. A crash leaves the old file or the new one.
pub(crate) fn overwrite(path: &Path, text: &Outgoing) -> std::io::Result<()> {
    if path.symlink_metadata().is_ok_and(|found| !found.is_file()) {
        return Err(Error::new(ErrorKind::InvalidInput, "it is a link, a directory or a device"));
    }
    write_at_once(path, text.as_bytes(), PRIVATE)
}
