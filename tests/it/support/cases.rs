//! Reads the situations in `findings/*.toml` and `plans/situations.toml`, and plays them on the model.

pub(crate) mod cluster;
pub(crate) mod observations;
pub(crate) mod play;
pub(crate) mod replication;
pub(crate) mod situation;

use std::sync::{LazyLock, OnceLock};

use situation::{Case, File};

/// The cases in `findings/`, each with the name of its file. They are parsed once for all tests.
pub(crate) static FINDINGS: LazyLock<Vec<(&str, Case)>> = LazyLock::new(|| {
    let files = [
        ("well", include_str!("../findings/well.toml")),
        ("nodes", include_str!("../findings/nodes.toml")),
        ("quorum", include_str!("../findings/quorum.toml")),
        ("fencing", include_str!("../findings/fencing.toml")),
        ("resources", include_str!("../findings/resources.toml")),
        ("replication", include_str!("../findings/replication.toml")),
        ("links", include_str!("../findings/links.toml")),
        ("config", include_str!("../findings/config.toml")),
        ("feeds", include_str!("../findings/feeds.toml")),
        ("hosts", include_str!("../findings/hosts.toml")),
        ("log", include_str!("../findings/log.toml")),
    ];
    files.into_iter().flat_map(|(name, text)| parse(name, text).into_iter().map(move |case| (name, case))).collect()
});

/// The cases of one file.
pub(crate) fn parse(name: &str, text: &str) -> Vec<Case> {
    toml::from_str::<File>(text).unwrap_or_else(|error| panic!("{name}.toml: {error}")).case
}

/// Cases with what is computed from each. That is computed at its first use, once for all tests.
pub(crate) struct Cache<T> {
    entries: Vec<(Case, OnceLock<T>)>,
    compute: fn(&Case) -> T,
}

impl<T: Clone> Cache<T> {
    pub(crate) fn new(cases: impl Iterator<Item = Case>, compute: fn(&Case) -> T) -> Self {
        Self { entries: cases.map(|case| (case, OnceLock::new())).collect(), compute }
    }

    fn value(&self, (case, value): &(Case, OnceLock<T>)) -> T {
        value.get_or_init(|| (self.compute)(case)).clone()
    }

    pub(crate) fn all(&self) -> Vec<T> {
        self.entries.iter().map(|entry| self.value(entry)).collect()
    }

    /// The value of the first case whose name starts with `start`.
    pub(crate) fn named(&self, start: &str) -> T {
        let entry = self.entries.iter().find(|(case, _)| case.name.starts_with(start));
        self.value(entry.unwrap_or_else(|| panic!("no situation starts with `{start}`")))
    }
}
