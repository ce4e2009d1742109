//! Checks the imports in `src` and `parsers` against the table of ARCHITECTURE.md.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use clap::CommandFactory as _;
use regex::{Captures, Regex};

/// A layer, the layers of hatui it may import, and the crates.
struct Layer {
    name: &'static str,
    layers: Vec<&'static str>,
    crates: Vec<String>,
}

/// The rows of the table whose imports are limited.
static LAYERS: LazyLock<Vec<Layer>> = LazyLock::new(|| {
    let list = |cell: &'static str| cell.split(", ").filter(|name| *name != "–");
    let layer = |row: &'static str| match row.split(" | ").collect::<Vec<_>>()[..] {
        [name, _, layers, crates] if layers != "all" => Some(Layer {
            name: name.strip_prefix("| `")?.strip_suffix('`')?,
            layers: list(layers).collect(),
            crates: list(crates.trim_end_matches(" |")).map(|name| name.replace('-', "_")).collect(),
        }),
        _ => None,
    };
    include_str!("../../ARCHITECTURE.md").lines().filter_map(layer).filter(|layer| layer.name != "parsers/").collect()
});

/// Crates that an import may begin with; anything else is a module or a word in a comment.
const CRATES: &[&str] = &[
    "hatui_parsers",
    "serde",
    "serde_json",
    "toml",
    "toml_edit",
    "annotate_snippets",
    "sha2",
    "regex_lite",
    "tokio",
    "openssh",
    "openssh_mux_client_error",
    "thiserror",
    "ratatui",
    "crossterm",
    "clap",
    "clap_complete",
    "futures_util",
    "rustix",
    "nom",
    "memchr",
    "roxmltree",
    "unicode_width",
    "similar",
    "strsim",
    "base64",
    "jiff",
    "color_eyre",
];

/// The modules of `action`, from the bottom up: each imports only those listed before it.
#[rustfmt::skip]
const ACTION: &[&str] = &[
    "intent", "command", "full_stop", "lease", "situation", "dependencies", "stack_state", "expect", "change", "basis", "danger",
    "remark", "edits", "headline", "journal", "plan", "drbd_quorum", "downtime", "evidence", "preview", "why", "whatif", "rolling",
    "validation", "editing", "catalog", "verdict", "execution", "service_snapshot", "stopwatch", "options", "names", "syntax",
];

fn sources(folder: &Path, found: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        if path.is_dir() {
            sources(&path, found);
        } else if path.extension().is_some_and(|ending| ending == "rs") {
            found.push(path);
        }
    }
}

/// The code of a file without its comments, and without what is compiled for tests only at its end.
fn code(path: &Path) -> String {
    let text = std::fs::read_to_string(path).unwrap();
    let text = text.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().to_owned();
    text.lines().filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

/// What follows each `marker` as a path segment.
fn segments<'a>(code: &'a str, marker: &'a str) -> impl Iterator<Item = &'a str> {
    code.match_indices(marker).filter_map(move |(at, _)| {
        let before = code.get(..at)?.chars().next_back();
        if before.is_some_and(|c| c.is_alphanumeric() || c == '_') {
            return None;
        }
        let rest = code.get(at + marker.len()..)?;
        Some(rest.split(|c: char| !c.is_alphanumeric() && c != '_').next().unwrap_or_default())
    })
}

fn imported_layers(code: &str) -> BTreeSet<&str> {
    let plain = segments(code, "crate::");
    // `use crate::{a, b::c}` names layers within braces.
    let braces = code.match_indices("crate::{").flat_map(|(at, marker)| {
        let rest = code.get(at + marker.len()..).unwrap_or_default();
        let inside = rest.split('}').next().unwrap_or_default();
        inside.split(',').map(|part| part.trim().split(':').next().unwrap_or_default())
    });
    plain.chain(braces).filter(|word| !word.is_empty()).collect()
}

fn violations(layer: &Layer, code: &str) -> Vec<String> {
    let known: BTreeSet<&str> = LAYERS.iter().map(|layer| layer.name).chain(["runtime", "commands", "main"]).collect();
    let mut bad = Vec::new();
    for word in imported_layers(code) {
        if known.contains(word) && word != layer.name && !layer.layers.contains(&word) {
            bad.push(format!("{} may not import {word}", layer.name));
        }
    }
    for name in CRATES {
        let used = code.contains(&format!("{name}::")) && segments(code, &format!("{name}::")).next().is_some();
        if used && !layer.crates.iter().any(|own| own == name) && !code.contains(&format!("crate::{name}::")) {
            bad.push(format!("{} may not use the crate {name}", layer.name));
        }
    }
    bad
}

#[test]
fn imports_go_downwards_only() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut bad = Vec::new();
    let mut files = 0;
    for layer in &*LAYERS {
        let mut found = Vec::new();
        let folder = src.join(layer.name);
        if folder.is_dir() {
            sources(&folder, &mut found);
        }
        let file = src.join(format!("{}.rs", layer.name));
        if file.is_file() {
            found.push(file);
        }
        assert!(!found.is_empty(), "there is no layer {}", layer.name);
        files += found.len();
        for path in found {
            for violation in violations(layer, &code(&path)) {
                bad.push(format!("{}: {violation}", path.display()));
            }
        }
    }
    assert!(files > 60, "only {files} files were looked at");
    assert!(bad.is_empty(), "{}", bad.join("\n"));
}

#[test]
fn every_folder_of_src_is_a_layer_of_the_table() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    for entry in std::fs::read_dir(src).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let known = LAYERS.iter().any(|layer| layer.name == name)
            || ["lib", "main", "compat", "commands", "runtime"].contains(&name.as_str());
        assert!(known, "{name} stands in no row of the table");
    }
}

#[test]
fn every_command_of_the_command_line_has_a_file() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/commands");
    for command in hatui::cli::command::Cli::command().get_subcommands() {
        let file = match command.get_name() {
            "run" => "plan.rs".to_owned(),
            // These commands only print static text.
            "help" | "completions" | "man" => continue,
            name => name.replace('-', "_") + ".rs",
        };
        assert!(folder.join(&file).is_file(), "there is no src/commands/{file}");
    }
}

#[test]
fn action_modules_have_no_import_cycle() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/action");
    let mut found = Vec::new();
    sources(&folder, &mut found);
    for path in found {
        let place = path.strip_prefix(&folder).unwrap().with_extension("");
        let place: Vec<&str> = place.iter().filter_map(std::ffi::OsStr::to_str).filter(|part| *part != "mod").collect();
        let Some(own) = place.first() else { continue };
        let at =
            ACTION.iter().position(|name| name == own).unwrap_or_else(|| panic!("{own} has no place in the order"));
        let (code, up) = (code(&path), "super::".repeat(place.len()));
        for name in segments(&code, &up).chain(segments(&code, "crate::action::")).filter(|name| !name.is_empty()) {
            assert!(ACTION[..=at].contains(&name), "{} may not import {name}", path.display());
        }
    }
}

#[test]
fn the_parsers_use_nom_memchr_and_roxmltree_and_nothing_else() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/src");
    let mut found = Vec::new();
    sources(&src, &mut found);
    for path in found {
        let code = code(&path);
        for name in CRATES.iter().filter(|name| !["nom", "memchr", "roxmltree"].contains(name)) {
            assert!(!code.contains(&format!("{name}::")), "{} uses {name}", path.display());
        }
        for word in ["std::fs", "std::env", "std::time", "std::net", "std::process", "std::thread"] {
            assert!(!code.contains(word), "{} uses {word}", path.display());
        }
    }
}

#[test]
fn upward_import_is_detected_in_every_form() {
    let layer = LAYERS.iter().find(|layer| layer.name == "model").unwrap();
    for code in [
        "use crate::observe::Decoded;",
        "use crate::{wire::Stamp, observe::Decoded};",
        "fn f() { crate::ui::draw(); }",
        "use ratatui::Frame;",
        "fn f() -> tokio::time::Instant {}",
    ] {
        assert_eq!(violations(layer, code).len(), 1, "{code}");
    }
    assert!(violations(layer, "use crate::wire::Stamp;\nuse serde::Serialize;").is_empty());
}

/// The only statement that may name `compat`.
static REEXPORT: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"pub use crate::compat::(\w+)::\*;").unwrap());

/// A source file of either crate.
struct Module {
    /// `crate::action::why`.
    path: String,
    code: String,
}

impl Module {
    /// The modules below a directory, except `compat`.
    fn all(src: &Path) -> Vec<Self> {
        let mut files = Vec::new();
        sources(src, &mut files);
        let modules = files.iter().map(|file| {
            let name = file.strip_prefix(src).unwrap().with_extension("").display().to_string();
            Self { path: format!("crate::{}", name.trim_end_matches("/mod").replace('/', "::")), code: code(file) }
        });
        modules.filter(|module| !module.path.starts_with("crate::compat")).collect()
    }

    /// The items of `compat` that it re-exports, each behind the name of this module: `why::Place`.
    fn reexports(&self, compat: &str) -> Vec<String> {
        static ITEM: LazyLock<Regex> = LazyLock::new(|| {
            Regex::new(r"\n    pub (?:use [^;]*[ :]|(?:async |const )?(?:struct|enum|type|fn|const) )(\w+)").unwrap()
        });
        let Some(found) = REEXPORT.captures(&self.code) else { return Vec::new() };
        let block = compat.split(&format!("mod {} {{", &found[1])).nth(1).unwrap().split("\n}").next().unwrap();
        let name = self.path.rsplit("::").next().unwrap();
        ITEM.captures_iter(block).map(|item| format!("{name}::{}", &item[1])).collect()
    }

    /// The paths in its code, without braces and without `super`.
    fn paths(&self) -> BTreeSet<String> {
        static GROUP: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"([a-zA-Z0-9_:]+)::\{([^{}]*)\}").unwrap());
        let mut code = REEXPORT.replace_all(&self.code, "").into_owned();
        while GROUP.is_match(&code) {
            let flat = GROUP.replace_all(&code, |group: &Captures<'_>| {
                group[2].split(',').map(|item| format!("{}::{}", &group[1], item.trim())).collect::<Vec<_>>().join(",")
            });
            code = flat.into_owned();
        }
        let names = code.split(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != ':');
        names.filter(|name| name.contains("::")).map(|path| self.resolve(path)).collect()
    }

    fn resolve(&self, path: &str) -> String {
        match path.matches("super::").count() {
            0 => path.to_owned(),
            levels => {
                let parent = self.path.rsplitn(levels + 1, "::").last().unwrap();
                format!("{parent}::{}", path.trim_start_matches("super::"))
            }
        }
    }

    fn uses_of_compat(&self, reexports: &BTreeSet<String>) -> Vec<String> {
        let used = self.paths().into_iter().filter(|path| {
            let names: Vec<_> = path.split("::").collect();
            // The released function `adopt` has the name of a module.
            let is_module = path.contains("provision::adopt::");
            names.contains(&"compat")
                || (!is_module && names.windows(2).any(|pair| reexports.contains(&pair.join("::"))))
        });
        used.map(|path| format!("{} uses {path}", self.path)).collect()
    }
}

/// The compiler reports the use of a deprecated method.
#[test]
fn compat_is_only_reexported() {
    let mut reexports = BTreeSet::new();
    for folder in ["parsers/src", "src"] {
        let src = Path::new(env!("CARGO_MANIFEST_DIR")).join(folder);
        let compat = code(&src.join("compat.rs"));
        let modules = Module::all(&src);
        reexports.extend(modules.iter().flat_map(|module| module.reexports(&compat)));
        let bad: Vec<_> = modules.iter().flat_map(|module| module.uses_of_compat(&reexports)).collect();
        assert!(bad.is_empty(), "{bad:#?}");
    }
    assert!(reexports.len() > 100, "{reexports:?}");
}

#[test]
fn use_of_compat_is_detected_also_through_a_released_path() {
    let compat = "pub(crate) mod action {\n    pub use crate::action::ActionPlan as Plan;\n    pub enum Intent {}\n}";
    let action = Module { path: "crate::action".to_owned(), code: "pub use crate::compat::action::*;".to_owned() };
    let reexports = action.reexports(compat).into_iter().collect();
    assert!(action.uses_of_compat(&reexports).is_empty());
    for (code, uses) in [
        ("use crate::compat::model::Sight;", 1),
        ("use crate::{action::{ActionStep, Plan}, wire};", 1),
        ("fn f() { super::super::Intent::Stop }", 1),
        ("use crate::action::intent::Intent;", 0),
    ] {
        let module = Module { path: "crate::action::why::cause".to_owned(), code: code.to_owned() };
        assert_eq!(module.uses_of_compat(&reexports).len(), uses, "{code}");
    }
}
