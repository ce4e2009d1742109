//! Each link between the documents has a target, and each page can be found from the index.

use std::path::Path;

use super::{files, pages, read, root};

/// The lines of a document outside its blocks of code.
fn prose(text: &str) -> impl Iterator<Item = &str> {
    text.split("```").step_by(2).flat_map(str::lines)
}

/// The targets of the relative links in a line.
fn targets(line: &str) -> impl Iterator<Item = &str> {
    line.split("](").skip(1).filter_map(|rest| rest.split(')').next()).filter(|target| !target.contains("://"))
}

/// The anchor of a heading, as forges derive it.
fn anchor(heading: &str) -> String {
    let title = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
    title.chars().filter(|c| c.is_alphanumeric() || matches!(c, '-' | '_')).collect()
}

fn has_anchor(path: &Path, wanted: &str) -> bool {
    let text = std::fs::read_to_string(path).unwrap();
    prose(&text).any(|line| line.starts_with('#') && anchor(line) == wanted)
}

#[test]
fn every_relative_link_has_a_target() {
    let mut broken = Vec::new();
    for page in [files(".", "md"), files("docs", "md"), files("tests", "md"), pages()].concat() {
        let (text, own) = (read(&page), root().join(&page));
        for target in prose(&text).flat_map(targets) {
            let (file, wanted) = target.split_once('#').unwrap_or((target, ""));
            let path = if file.is_empty() { own.clone() } else { own.parent().unwrap().join(file) };
            let is_found = path.exists() && (wanted.is_empty() || has_anchor(&path, wanted));
            if !is_found {
                broken.push(format!("{page}: {target}"));
            }
        }
    }
    assert!(broken.is_empty(), "links without a target: {broken:#?}");
}

#[test]
fn every_page_is_in_the_index() {
    let index = read("docs/README.md");
    let rows = index.lines().filter(|line| line.starts_with('|'));
    let listed: Vec<_> = rows.flat_map(targets).map(|target| format!("docs/{target}")).collect();

    let mut missing = pages();
    missing.retain(|page| !listed.contains(page));
    assert!(missing.is_empty(), "docs/README.md does not list {missing:?}");
    assert_eq!(files("docs", "md"), ["docs/README.md"], "a page belongs into one of the folders");
}
