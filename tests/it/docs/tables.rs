//! The tables of `docs/` that the code knows. `HATUI_BLESS=1` writes the generated ones again.
//!
//! Tables that are private to the library are read from its source.

use std::collections::BTreeSet;
use std::path::Path;

use hatui::config::file::Config;
use hatui_app::app::command::{HelpGroup, KeyLabel, KeyPage};
use hatui_app::app::pages::page_keys;
use hatui_model::model::cluster::findings::rule_names;
use regex::Regex;

use super::{files, read, root};

const HELP: &str = "crates/app/src/app/pages/help.rs";

/// The groups of each match. There must be a match, so that another form of the source cannot empty a table.
fn groups<const N: usize>(pattern: &str, text: &str) -> Vec<[String; N]> {
    let regex = Regex::new(pattern).unwrap();
    let found: Vec<_> = regex.captures_iter(text).map(|found| found.extract::<N>().1.map(str::to_owned)).collect();
    assert!(!found.is_empty(), "nothing matches {pattern}");
    found
}

/// The source of the value of a constant.
fn constant(file: &str, name: &str) -> String {
    let [value] = groups::<1>(&format!(r"(?s)const {name}:[^=]*=\s*(.*?);\n"), &read(file)).remove(0);
    value
}

/// The first and the last text in each row of a table of the help.
fn help_rows(name: &str) -> Vec<[String; 2]> {
    groups(r#"\(\s*"([^"]+)",[^"]*"([^"]+)",?\s*\)"#, &constant(HELP, name))
}

fn table(head: &[&str], rows: impl Iterator<Item = String>) -> String {
    let mut lines = vec![format!("| {} |\n", head.join(" | ")), format!("|{}\n", "---|".repeat(head.len()))];
    lines.extend(rows.map(|row| format!("| {row} |\n")));
    lines.concat()
}

fn help_table(name: &str, head: &[&str]) -> String {
    table(head, help_rows(name).into_iter().map(|[word, meaning]| format!("`{word}` | {meaning}")))
}

/// Compares the generated parts of a page, each given with its name.
pub(super) fn assert_generated(page: &str, parts: &[(&str, String)]) {
    let mut text = read(page);
    for (name, part) in parts {
        let mark = format!("<!-- generated: {name} -->\n");
        let start = text.find(&mark).expect("the mark of a generated part") + mark.len();
        let end = start + text[start..].find("<!-- end -->").unwrap();
        text.replace_range(start..end, &format!("\n{part}\n"));
    }
    if std::env::var_os("HATUI_BLESS").is_some() && text != read(page) {
        std::fs::write(root().join(page), &text).unwrap();
    }
    assert!(text == read(page), "{page} is not up to date: HATUI_BLESS=1 cargo test --test it docs");
}

/// Compares the first column of the tables of a page, where it is one name in lower case.
fn assert_rows(page: &str, names: impl Iterator<Item = String>) {
    let documented: BTreeSet<String> =
        groups::<1>(r"(?m)^\| `([a-z0-9-]+)` \|", &read(page)).into_iter().flatten().collect();
    let known: BTreeSet<String> = names.collect();
    let different: Vec<_> = known.symmetric_difference(&documented).collect();
    assert!(different.is_empty(), "only in {page}, or only in the code: {different:?}");
}

fn command_table(group: HelpGroup) -> String {
    let rows = KeyPage::Any.entries().iter().filter(|entry| entry.group == group).map(|entry| {
        let keys: Vec<_> = entry.keys.iter().map(|key| format!("`{}`", key.label())).collect();
        format!("{} | `{}` | {}", keys.join(", "), entry.word, entry.doc)
    });
    table(&["key", "name", "effect"], rows)
}

fn key_table(keys: Vec<KeyLabel>) -> String {
    table(&["keys", "effect"], keys.into_iter().map(|key| format!("`{}` | {}", key.keys, key.label)))
}

#[test]
fn keys_are_those_of_the_help() {
    let groups = [HelpGroup::Act, HelpGroup::Look, HelpGroup::Move, HelpGroup::Program];
    let sections = groups.map(|group| format!("## {}\n\n{}", group.word(), command_table(group)));
    let parts = [
        ("keys", sections.join("\n")),
        ("config keys", command_table(HelpGroup::Configure)),
        ("config page keys", key_table([KeyPage::Configuration.help(), KeyPage::Form.help()].concat())),
        ("history keys", key_table(KeyPage::History.help())),
        ("page keys", key_table(page_keys())),
        ("mouse", help_table("MOUSE", &["mouse", "effect"])),
    ];
    assert_generated("docs/reference/keys.md", &parts);
}

#[test]
fn signs_and_terms_are_those_of_the_help() {
    let [unicode, ascii] = ["SIGNS", "ASCII_SIGNS"].map(|name| constant("crates/ui/src/ui/symbols.rs", name));
    let to_ascii =
        |sign: char| unicode.chars().zip(ascii.chars()).find(|pair| pair.0 == sign).map_or(sign, |pair| pair.1);
    let rows = help_rows("SIGNS").into_iter().map(|[sign, meaning]| {
        let replaced: String = sign.chars().map(to_ascii).collect();
        format!("`{sign}` | `{replaced}` | {meaning}")
    });
    let parts =
        [("signs", table(&["sign", "ASCII", "meaning"], rows)), ("terms", help_table("TERMS", &["term", "meaning"]))];
    assert_generated("docs/reference/screen.md", &parts);
}

#[test]
fn every_finding_has_a_row() {
    assert_rows("docs/reference/findings.md", rule_names().map(str::to_owned));
}

#[test]
fn findings_have_the_levels_of_their_test_cases() {
    let rows = groups::<2>(r"(?m)^\| `([a-z-]+)` \| ([a-z, ]+) \|", &read("docs/reference/findings.md"));
    let cases: String = files("tests/it/findings", "toml").iter().map(String::as_str).map(read).collect();
    for [level, id] in groups::<2>(r#""(info|warning|critical) ([a-z-]+) [^":]+:"#, &cases) {
        // Events have the same form, with a subject in place of the id.
        let row = rows.iter().find(|row| row[0] == id);
        assert!(row.is_none_or(|row| row[1].contains(&level)), "docs/reference/findings.md: {id} can also be {level}");
    }
}

#[test]
fn every_key_of_the_configuration_has_a_row() {
    let fields = groups::<1>(r#"FileKey::\w+\(\s*"([a-z-]+)""#, &read("src/config/file.rs"));
    // `cluster` is the name of the tables; `version` is read before the fields.
    let keys = fields.into_iter().flatten().filter(|key| key != "cluster");
    assert_rows("docs/reference/clusters-toml.md", keys.chain(["version".to_owned()]));
}

#[test]
fn examples_of_the_configuration_are_valid() {
    for [example] in groups::<1>(r"(?s)```toml\n(.*?)```", &read("docs/reference/clusters-toml.md")) {
        Config::parse(&example, Path::new("clusters.toml")).unwrap();
    }
}
