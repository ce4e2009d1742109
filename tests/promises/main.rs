//! The two promises: a program that follows the manual of a release keeps working, and what a release stored still opens.
//!
//! `released/` has what the releases really printed and wrote; see `ORIGIN.md` there. Never change those files: a release adds
//! its own.
#![expect(clippy::disallowed_methods, reason = "tests with files and real processes")]

mod completion;
mod edits;
mod fencing;
mod runs;
mod services;
mod stored;
mod surface;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use hatui_test_harness::TempFolder;

use serde_json::Value;

const RELEASE_0_10: &str = "7e9c240";
const RELEASE_0_9: &str = "de7ee04";
const RELEASE_0_8: &str = "3ef75f3";
const RELEASE_0_7: &str = "32c340b";
const RELEASE_0_6: &str = "01fcd7b";
const RELEASE_0_5: &str = "2855358";
const RELEASE_0_4: &str = "e616241";
const RELEASE_0_3: &str = "a49fdaa";
const RELEASE_0_2: &str = "dd2e9a8";
const RELEASE_0_1: &str = "0473c7f";
/// The release before 0.1.0.
const EARLIER_RELEASE: &str = "25b6147";

fn released_path(release: &str, name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/promises/released").join(release).join(name)
}

/// A file that a release printed or wrote.
fn released(release: &str, name: &str) -> String {
    std::fs::read_to_string(released_path(release, name)).unwrap()
}

/// Each key of a document, and each key with the type of a value that is not null: `nodes[].name`, `nodes[].name string`.
fn shape(document: &Value) -> BTreeSet<String> {
    fn add(path: &str, value: &Value, found: &mut BTreeSet<String>) {
        let kind = match value {
            Value::Null => None,
            Value::Bool(_) => Some("bool"),
            Value::Number(_) => Some("number"),
            Value::String(_) => Some("string"),
            Value::Array(_) => Some("list"),
            Value::Object(_) => Some("object"),
        };
        found.insert(path.to_owned());
        found.extend(kind.map(|kind| format!("{path} {kind}")));
        for element in value.as_array().into_iter().flatten() {
            add(&format!("{path}[]"), element, found);
        }
        for (key, inner) in value.as_object().into_iter().flatten() {
            add(&format!("{path}.{key}"), inner, found);
        }
    }
    let mut found = BTreeSet::new();
    add("", document, &mut found);
    found
}

/// A temporary home directory.
struct Home(TempFolder);

impl Home {
    fn new(name: &str) -> Self {
        let path = TempFolder::new(&format!("promises-{name}"));
        Self(path)
    }

    /// Runs hatui here, with arguments that are separated by spaces.
    fn hatui(&self, arguments: &str) -> std::process::Output {
        self.command(arguments).output().unwrap()
    }

    fn command(&self, arguments: &str) -> std::process::Command {
        let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_hatui"));
        command.args(arguments.split(' ')).current_dir(&self.0).stdin(std::process::Stdio::null());
        command.env_clear().env("PATH", "/usr/bin:/bin").env("HOME", &self.0);
        command
    }
}
