//! Sets `HATUI_VERSION`, the version of the package with the commit where it is known, and `HATUI_PROFILE`.
#![expect(clippy::disallowed_methods, reason = "a build script asks git")]

use std::path::Path;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");
    println!("cargo::rustc-env=HATUI_PROFILE={}", std::env::var("PROFILE").unwrap_or_default());
    let commit = commit().map_or_default(|commit| format!(" ({commit})"));
    println!("cargo::rustc-env=HATUI_VERSION={}{commit}", env!("CARGO_PKG_VERSION"));
}

/// The commit of this checkout. Unpacked sources have none, also inside the repository of another project.
fn commit() -> Option<String> {
    if !Path::new(".git").exists() {
        return None;
    }
    // A commit alone does not rebuild the library. So this is the commit at which its sources were last built.
    for sources in ["src", "crates", "parsers/src", "Cargo.lock"] {
        println!("cargo::rerun-if-changed={sources}");
    }
    git(&["rev-parse", "--short=7", "HEAD"])
}

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok().filter(|output| output.status.success())?;
    Some(String::from_utf8(output.stdout).ok()?.trim().to_owned())
}
