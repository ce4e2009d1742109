//! The fixtures of Pacemaker, and which grammar reads which.

use std::fmt::Debug;
use std::path::{Path, PathBuf};

use hatui_parsers::{ParseError, cib, crm_mon, simulate, why};

/// One file of a tool's verbatim output.
pub(crate) struct Fixture {
    /// Relative to `fixtures`.
    pub(crate) name: String,
    pub(crate) bytes: Vec<u8>,
}

/// The root of the crate.
pub(crate) fn crate_root() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR"))
}

/// All fixtures of Pacemaker, in the order of their names.
pub(crate) fn all() -> Vec<Fixture> {
    let root = crate_root().join("fixtures");
    let mut found = Vec::new();
    for family in std::fs::read_dir(&root).unwrap() {
        let family = family.unwrap().path();
        if family.file_name().is_some_and(|name| name.to_string_lossy().starts_with("pacemaker-")) {
            collect(&root, &family, "", "xml", &mut found);
        }
    }
    found.sort_by(|a, b| a.name.cmp(&b.name));
    assert!(found.len() > 40, "only {} fixtures found under {}", found.len(), root.display());
    found
}

/// Text output of `crm_simulate`, sorted by name. A truncated one may still be valid.
pub(crate) fn texts() -> Vec<Fixture> {
    let root = crate_root().join("fixtures");
    let mut found = Vec::new();
    collect(&root, &root, "crm_simulate", "txt", &mut found);
    found.sort_by(|a, b| a.name.cmp(&b.name));
    assert!(found.len() > 15, "only {} texts found under {}", found.len(), root.display());
    found
}

fn collect(root: &Path, folder: &Path, prefix: &str, extension: &str, into: &mut Vec<Fixture>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            collect(root, &path, prefix, extension, into);
        } else if path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(prefix))
            && path.extension().is_some_and(|actual| actual == extension)
        {
            let name = path.strip_prefix(root).unwrap().to_string_lossy().replace('\\', "/");
            into.push(Fixture { name, bytes: std::fs::read(&path).unwrap() });
        }
    }
}

impl Fixture {
    fn file(&self) -> &str {
        self.name.rsplit('/').next().unwrap()
    }

    /// A CIB has no facts here: the model interprets its parts.
    pub(crate) fn is_cib(&self) -> bool {
        self.file().starts_with("cibadmin")
    }

    /// Parses the fixture with the grammar of its tool, and returns the result as debug text.
    pub(crate) fn facts(&self) -> Result<String, ParseError> {
        read_as(self.file(), &self.bytes)
    }

    /// Whether other bytes can be parsed with the grammar of this fixture.
    pub(crate) fn can_parse(&self, bytes: &[u8]) -> bool {
        read_quietly(self.file(), bytes).is_ok()
    }

    /// Parses other bytes with the grammar of this fixture, only to check that the parser returns.
    pub(crate) fn parse_ignoring_errors(&self, bytes: &[u8]) {
        drop(read_quietly(self.file(), bytes));
    }
}

fn read_as(file: &str, bytes: &[u8]) -> Result<String, ParseError> {
    fn show(facts: impl Debug) -> String {
        format!("{facts:#?}")
    }
    if file.starts_with("crm_simulate") {
        simulate::parse(bytes).map(show)
    } else if file == "crm_resource_why.xml" {
        why::parse(bytes).map(show)
    } else {
        crm_mon::parse(bytes).map(show)
    }
}

fn read_quietly(file: &str, bytes: &[u8]) -> Result<(), ParseError> {
    if file.starts_with("cibadmin") {
        cib::parts(bytes, &["cib", "crm_config", "nodes", "constraints"], cib::Extent::Whole).map(drop)
    } else if file.starts_with("crm_simulate") {
        simulate::parse(bytes).map(drop)
    } else if file == "crm_resource_why.xml" {
        why::parse(bytes).map(drop)
    } else {
        crm_mon::parse(bytes).map(drop)
    }
}
