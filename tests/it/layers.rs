//! Checks the imports of all crates against the table of ARCHITECTURE.md, and that only the table of agents has their names.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use clap::CommandFactory as _;
use hatui_model::model::tools::known_agents::{KnownAgent, KnownFenceAgent};
use regex::Regex;

use crate::support::sources::{has_one_layer, layer_folder, packages, source_folder_of, source_folders};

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

/// The crates that an import may begin with: all that the packages depend on.
static CRATES: LazyLock<BTreeSet<String>> = LazyLock::new(|| {
    let mut folders = packages();
    folders.push(Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers"));
    let read = |folder: &PathBuf| std::fs::read_to_string(folder.join("Cargo.toml")).unwrap();
    let tables: Vec<toml::Table> = folders.iter().map(|folder| read(folder).parse().unwrap()).collect();
    let names = tables.iter().flat_map(|table| table["dependencies"].as_table().unwrap().keys());
    // hatui has modules with this name.
    names.filter(|name| *name != "log").map(|name| name.replace('-', "_")).collect()
});

/// The modules of `action`, from the bottom up: each imports only those listed before it.
#[rustfmt::skip]
const ACTION: &[&str] = &[
    "intent", "full_stop", "lease", "stack_state", "expect", "basis", "danger", "journal", "plan", "evidence", "review", "draft", "catalog",
    "verdict", "open_outage", "execution", "service_snapshot", "stopwatch",
];

/// The place in [`ACTION`] of the module that has a path; `None`: it is none of them.
fn height_in_action(path: &str) -> Option<usize> {
    let inner = format!("{}::", path.strip_prefix("crate::action::")?);
    ACTION.iter().position(|name| inner.starts_with(&format!("{name}::")))
}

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
    for name in &*CRATES {
        let used = code.contains(&format!("{name}::")) && segments(code, &format!("{name}::")).next().is_some();
        if used && !layer.crates.iter().any(|own| own == name) && !code.contains(&format!("crate::{name}::")) {
            bad.push(format!("{} may not use the crate {name}", layer.name));
        }
    }
    bad
}

#[test]
fn imports_go_downwards_only() {
    let mut bad = Vec::new();
    let mut files = 0;
    for layer in &*LAYERS {
        let src = source_folder_of(layer.name);
        let mut found = Vec::new();
        let folder = layer_folder(layer.name);
        if folder.is_dir() {
            sources(&folder, &mut found);
        }
        let file = src.join(format!("{}.rs", layer.name));
        if file.is_file() {
            found.push(file);
        }
        files += found.len();
        for path in found {
            let mut code = code(&path);
            if has_one_layer(&src) {
                // Its `lib.rs` names the layers below, and a module of its own can have the name of another layer.
                code = code.replace("\nuse hatui_", "\nuse ").replace("crate::session", "self::session");
            }
            for violation in violations(layer, &code) {
                bad.push(format!("{}: {violation}", path.display()));
            }
        }
    }
    assert!(files > 600, "only {files} files were looked at");
    assert!(bad.is_empty(), "{}", bad.join("\n"));
}

#[test]
fn every_folder_of_src_is_a_layer_of_the_table() {
    for entry in source_folders().iter().filter(|src| !has_one_layer(src)).flat_map(|src| src.read_dir().unwrap()) {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_string_lossy().into_owned();
        let known = LAYERS.iter().any(|layer| layer.name == name)
            || ["lib", "main", "commands", "runtime"].contains(&name.as_str());
        assert!(known, "{name} stands in no row of the table");
    }
}

#[test]
fn every_command_of_the_command_line_has_a_file() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/commands");
    for command in hatui::cli::command::Cli::command().get_subcommands() {
        let file = match command.get_name() {
            "run" => "plan.rs".to_owned(),
            "wait" | "may-go" => "gates.rs".to_owned(),
            "corosync-conf" | "token" => "provision/corosync.rs".to_owned(),
            "replace-disk" | "rebuild" => "provision/repair.rs".to_owned(),
            // These commands only print static text.
            "help" | "completions" | "man" => continue,
            name => name.replace('-', "_") + ".rs",
        };
        assert!(folder.join(&file).is_file(), "there is no src/commands/{file}");
    }
}

#[test]
fn action_modules_have_no_import_cycle() {
    let modules = Module::all(&[source_folder_of("action")]);
    let inner = modules.iter().filter(|module| module.path.starts_with("crate::action::"));
    let mut bad = Vec::new();
    for module in inner {
        let own = height_in_action(&module.path).unwrap_or_else(|| panic!("{} has no place in the order", module.path));
        let paths = module.paths().into_iter().filter(|path| path.starts_with("crate::action::"));
        let upward = paths.filter(|path| height_in_action(path).is_none_or(|height| height > own));
        bad.extend(upward.map(|path| format!("{} may not import {path}", module.path)));
    }
    assert!(bad.is_empty(), "{bad:#?}");
}

/// The floors of `model`, from the bottom up.
const FLOORS: [&str; 5] = ["values", "tools", "reports", "state", "cluster"];

/// `None`: the path is a name that `model/mod.rs` gives to the other layers.
fn floor_of(path: &str) -> Option<usize> {
    let folder = path.strip_prefix("crate::model::")?.split("::").next()?;
    FLOORS.iter().position(|floor| *floor == folder)
}

fn imports_past_the_floor(module: &Module) -> Vec<String> {
    let floor = floor_of(&module.path).unwrap_or_else(|| panic!("{} is on no floor", module.path));
    let mut paths = module.paths();
    paths.retain(|path| path.starts_with("crate::model::") && floor_of(path).is_none_or(|other| other > floor));
    paths.iter().map(|path| format!("{} may not import {path}", module.path)).collect()
}

#[test]
fn floors_of_the_model_import_only_downwards() {
    let mut modules = Module::all(&[source_folder_of("model")]);
    modules.retain(|module| module.path.starts_with("crate::model::"));
    for module in &mut modules {
        // A macro is expanded in other crates, which know only the names of `model/mod.rs`.
        module.code = module.code.replace("$crate::", "");
    }
    let bad: Vec<_> = modules.iter().flat_map(imports_past_the_floor).collect();
    assert!(bad.is_empty() && modules.len() > 200, "{bad:#?}");
}

#[test]
fn import_past_a_floor_is_detected_in_every_form() {
    for (code, count) in [
        ("use crate::model::cluster::reducer::Cluster;", 1),
        ("use crate::model::{Cluster, values::text::Text};", 1),
        ("impl super::super::state::ClusterState {}", 1),
        ("use super::cib::CibElement;\nuse crate::model::values::text::Text;", 0),
    ] {
        let module = Module { path: "crate::model::tools::logs".to_owned(), code: code.to_owned() };
        assert_eq!(imports_past_the_floor(&module).len(), count, "{code}");
    }
}

#[test]
fn the_parsers_use_only_their_libraries() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers/src");
    let mut found = Vec::new();
    sources(&src, &mut found);
    for path in found {
        let code = code(&path);
        for name in CRATES.iter().filter(|name| !["jiff", "nom", "memchr", "roxmltree"].contains(&name.as_str())) {
            assert!(segments(&code, &format!("{name}::")).next().is_none(), "{} uses {name}", path.display());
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

/// A source file. Each crate names the layers below it as its own modules, so all paths begin with `crate`.
struct Module {
    /// `crate::action::why`.
    path: String,
    code: String,
}

impl Module {
    fn all(folders: &[PathBuf]) -> Vec<Self> {
        folders.iter().flat_map(|src| Self::below(src)).collect()
    }

    fn below(src: &Path) -> Vec<Self> {
        let mut files = Vec::new();
        sources(src, &mut files);
        let modules = files.iter().map(|file| {
            let name = file.strip_prefix(src).unwrap().with_extension("").display().to_string();
            // In a module within the file, `super` is the file itself.
            let code = code(file).replace(" {\n    use super::", " {\n    use self::");
            Self { path: format!("crate::{}", name.trim_end_matches("/mod").replace('/', "::")), code }
        });
        modules.collect()
    }

    /// The paths in its code, without braces and without `super`.
    fn paths(&self) -> Vec<String> {
        let mut paths = Vec::new();
        let mut prefixes: Vec<String> = Vec::new();
        for piece in self.code.split_inclusive(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != ':') {
            let name = piece.trim_end_matches(|c: char| !c.is_ascii_alphanumeric() && c != '_' && c != ':');
            if piece.ends_with("::{") {
                prefixes.push(name.to_owned());
            } else if name.contains("::") || (!name.is_empty() && !prefixes.is_empty()) {
                paths.push(self.resolve(&(prefixes.concat() + name)));
            }
            if piece.ends_with('}') {
                prefixes.pop();
            }
        }
        paths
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
}

#[test]
fn a_cluster_changes_only_by_observations() {
    let block = Regex::new(r"(?ms)^impl (?:[\w:]+::)?Cluster \{.*?^\}").unwrap();
    let changing = Regex::new(r"pub(?:\([a-z: ]+\))? fn (\w+)\(\s*&mut self").unwrap();
    let (mut methods, mut fields) = (BTreeSet::new(), String::new());
    for module in Module::all(&source_folders()) {
        if !module.path.contains("model") {
            continue;
        }
        for code in block.find_iter(&module.code) {
            let is_private = |method: &str| method.starts_with("pub(super)") && module.path.contains("::reducer");
            let public = changing.captures_iter(code.as_str()).filter(|found| !is_private(&found[0]));
            methods.extend(public.map(|found| found[1].to_owned()));
        }
        fields.extend(module.code.split("pub struct Cluster {").nth(1).and_then(|rest| rest.split("\n}").next()));
    }
    assert_eq!(Vec::from_iter(methods), ["observe", "observe_answer", "observe_condition", "refresh"]);
    assert!(fields.contains("views:") && !fields.contains("pub"), "{fields}");
}

#[test]
fn only_the_writers_behind_the_gate_write() {
    let mut files = Vec::new();
    sources(Path::new("src"), &mut files);
    sources(Path::new("crates"), &mut files);
    files.retain(|path| !path.starts_with("crates/provision/tests"));
    let mut wrong = Vec::new();
    for path in files.iter().filter(|path| !path.starts_with("src/transport") && !path.ends_with("tests.rs")) {
        let code = code(path);
        let code = code.split("\nmod tests {").next().unwrap();
        let is_stream = path.ends_with("runtime/stream.rs") || path.ends_with("runtime/terminal.rs");
        let opens_stream = ["::stdout", "::stderr", " stdout()", " stderr()", "(stdout()", "(stderr()"];
        let writes = code.contains(".write_all(") || code.contains("fs::write(");
        let skips_gate = code.contains("output_queue::write")
            || code.contains(".write_blocking(") && !path.ends_with("output_queue.rs");
        // These keep the lines that a file has already, or add host keys to it.
        let is_copy = path.ends_with("runtime/state.rs") || path.ends_with("known_hosts.rs");
        if !is_stream && (skips_gate || opens_stream.iter().any(|call| code.contains(call)))
            || writes && !is_copy && !code.contains("Outgoing")
        {
            wrong.push(path.display().to_string());
        }
    }
    assert!(wrong.is_empty(), "these must write through runtime::stream, or take an Outgoing: {wrong:?}");
}

#[test]
fn no_assertion_is_switched_off_in_the_tests() {
    let manifest: toml::Table = include_str!("../../Cargo.toml").parse().unwrap();
    let mut folders = packages();
    folders.push(Path::new(env!("CARGO_MANIFEST_DIR")).join("parsers"));
    for folder in folders {
        let own: toml::Table = std::fs::read_to_string(folder.join("Cargo.toml")).unwrap().parse().unwrap();
        let name = own["package"]["name"].as_str().unwrap();
        let profile = manifest["profile"]["dev"]["package"].get(name);
        let is_on = profile.and_then(|profile| profile.get("debug-assertions")?.as_bool()) == Some(true);
        let mut files = Vec::new();
        sources(&folder.join("src"), &mut files);
        files.retain(|file| code(file).contains("debug_assert"));
        assert!(is_on || files.is_empty(), "{name} needs debug-assertions in Cargo.toml: {files:?}");
    }
}

/// The names of agents that are also those of programs, units or other things.
const ORDINARY_NAMES: &str = "apache crypt docker drbd galera lxc mariadb mysql nginx ping pingd podman postfix redis remote sg_persist slapd ssh";

/// The texts in a line of code that are the name of an agent. A sentence or an example may mention one.
fn agent_names(line: &str) -> Vec<&str> {
    static TEXT: LazyLock<Regex> = LazyLock::new(|| Regex::new(r#""([\w:/-]+)""#).unwrap());
    static FULL_NAME: LazyLock<Regex> = LazyLock::new(|| Regex::new(r"^(ocf:+\w+:|stonith:|external/)\w").unwrap());
    static COMPARISON: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"\bagent(\(\)|\.name)?(\.as_str\(\))?( [!=]= |\.ends_with\()$").unwrap());

    if line.trim_start().starts_with("examples:") {
        return Vec::new();
    }
    let mut names = Vec::new();
    for found in TEXT.find_iter(line) {
        let text = found.as_str().trim_matches('"');
        let is_known =
            KnownAgent::named(text).is_some() || KnownFenceAgent::ALL.iter().any(|agent| agent.name() == text);
        let is_ordinary = ORDINARY_NAMES.split(' ').any(|name| name == text);
        if (is_known && !is_ordinary) || FULL_NAME.is_match(text) || COMPARISON.is_match(&line[..found.start()]) {
            names.push(text);
        }
    }
    names
}

#[test]
fn only_the_table_of_agents_has_their_names() {
    const MAY_NAME_AGENTS: [&str; 4] =
        ["model/tools/known_agents/", "provision/src/kinds/", "provision/src/spec/service.rs", "crates/sim/"];
    let mut files = Vec::new();
    for folder in source_folders() {
        sources(&folder, &mut files);
    }
    let mut bad = Vec::new();
    for path in files {
        let name = path.strip_prefix(env!("CARGO_MANIFEST_DIR")).unwrap().display().to_string();
        if path.ends_with("tests.rs") || MAY_NAME_AGENTS.iter().any(|folder| name.contains(folder)) {
            continue;
        }
        let code = code(&path);
        let lines = code.lines().take_while(|line| *line != "mod tests {");
        bad.extend(lines.flat_map(agent_names).map(|agent| format!("{name}: {agent}")));
    }
    assert!(bad.is_empty(), "ask a column of model/tools/known_agents instead:\n{}", bad.join("\n"));
}

#[test]
fn the_name_of_an_agent_is_found_in_each_form() {
    assert_eq!(agent_names(r#"["Filesystem", ":drbd", "fence_scsi"]"#), ["Filesystem", ":drbd", "fence_scsi"]);
    assert_eq!(agent_names(r#"is("ocf:shop:till") || part.agent() == "remote""#), ["ocf:shop:till", "remote"]);
    assert!(agent_names(r#"argv!["drbd", "connect"], "add a Filesystem resource""#).is_empty());
}
