//! Adds a cluster to the end of `clusters.toml`. The text before it stays as it is.
#![expect(clippy::disallowed_methods, reason = "this adds to clusters.toml")]

use std::io::{ErrorKind, Write as _};
use std::path::{Path, PathBuf};

use super::Context;
use crate::config::file::Config;
use crate::input::value::expand_home;
use crate::runtime::start_folder;
use crate::secrets::{Exception, Outgoing};
use crate::transport::private_file;

/// `None`: there is no home directory.
pub(super) fn path(context: &Context) -> Option<PathBuf> {
    let path = context.options.config.as_deref().or(context.paths.clusters_file.as_deref())?;
    Some(start_folder::resolve(expand_home(path, context.paths.home.as_deref())))
}

/// The text of the file, which may be missing; `None`: lines in UTF-8 would damage it.
pub(super) fn read(path: &Path) -> Option<String> {
    match std::fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Some(String::new()),
        text => text.ok(),
    }
}

pub(super) fn nodes_line(nodes: impl Iterator<Item = String>) -> String {
    format!("nodes = {}\n", toml::Value::from(nodes.collect::<Vec<_>>()))
}

/// Adds the lines of a cluster; `false`: the file is as it was.
pub(super) fn append(path: &Path, lines: &str) -> bool {
    let Some(added) = read(path).and_then(|text| text_to_append(&text, lines, path)) else { return false };
    if let Some(folder) = path.parent() {
        let _ = std::fs::create_dir_all(folder);
    }
    let Ok(mut file) = private_file(path) else { return false };
    let Ok(before) = file.metadata() else { return false };
    let is_written = file
        .write_all(Outgoing::whole(added, Exception::Configuration).as_bytes())
        .and_then(|()| file.sync_all())
        .is_ok();
    if !is_written {
        // On a full disk, half an entry would make all clusters unreadable.
        let _ = file.set_len(before.len());
    }
    is_written
}

/// What to add to the file with this text; `None`: it would not be valid afterwards.
pub(super) fn text_to_append(text: &str, lines: &str, path: &Path) -> Option<String> {
    let gap = if text.is_empty() { "" } else { "\n" };
    let end = if text.is_empty() || text.ends_with('\n') { "" } else { "\n" };
    let added = format!("{end}{gap}{lines}");
    Config::parse(&format!("{text}{added}"), path).is_ok().then_some(added)
}
