//! The debug log of `--log FILE`.

use std::fs::File;
use std::io::Write as _;
use std::path::Path;

use log::{LevelFilter, Log, Metadata, Record};

use super::clock::Clock;
use crate::error::UserError;
use crate::model::Text;
use crate::secrets::Outgoing;
use crate::text::clock::rfc3339;
use crate::transport::private_file;

/// A log file with one line per record.
struct FileLogger {
    file: File,
    clock: Clock,
}

impl Log for FileLogger {
    fn enabled(&self, _: &Metadata<'_>) -> bool {
        true
    }

    fn log(&self, record: &Record<'_>) {
        let line = format!(
            "{} {:5} {}\n",
            rfc3339(self.clock.now()),
            record.level(),
            Text::foreign(&record.args().to_string())
        );
        // hatui keeps running if the disk is full.
        let _ = (&self.file).write_all(Outgoing::of(&line).as_bytes());
    }

    fn flush(&self) {}
}

/// Starts the log, in a file that only the user can read.
pub(crate) fn start(path: &Path) -> Result<(), UserError> {
    let file = private_file(path).map_err(|error| {
        let what = format!("cannot write the log {}", path.display());
        UserError::outside(what, error.to_string(), "choose another file with --log")
    })?;
    if log::set_boxed_logger(Box::new(FileLogger { file, clock: Clock::start() })).is_ok() {
        log::set_max_level(LevelFilter::Debug);
    }
    Ok(())
}
