//! The manual uses plain words, and the changelog keeps its order.

use super::{pages, read};

/// The groups of a release, in their order. A release need not have all.
const GROUPS: [&str; 3] = ["Safety", "New and changed", "Other fixes"];

/// Names from the code, and what the manual writes instead.
const DIALECT: [(&str, &str); 5] = [
    ("gate", "pre-check"),
    ("guard", "checks"),
    ("story", "timeline"),
    ("surprise", "unexpected event"),
    ("quotation", "log excerpt"),
];

#[test]
fn the_manual_uses_no_dialect_of_the_code() {
    for page in pages() {
        let text = read(&page).to_lowercase();
        let outside_code = text.split('`').step_by(2);
        for word in outside_code.flat_map(|prose| prose.split(|c: char| !c.is_alphabetic())) {
            let found = DIALECT.iter().find(|(term, _)| *term == word.trim_end_matches('s'));
            assert_eq!(found, None, "{page}");
        }
    }
}

#[test]
fn each_release_groups_its_changes_with_safety_first() {
    let changelog = read("CHANGELOG.md");
    for release in changelog.split("\n## ").skip(1) {
        let mut parts = release.split("\n### ");
        let head = parts.next().unwrap();
        assert!(!head.contains("\n- "), "changes outside a group: {head}");
        let rank = |group: &str| GROUPS.iter().position(|name| group.lines().next() == Some(*name)).expect(group);
        let ranks: Vec<usize> = parts.map(rank).collect();
        assert!(!ranks.is_empty() && ranks.is_sorted_by(|one, next| one < next), "{head}");
    }
}
