//! The phrases that tests on clusters and machines wait for. Those tests run seldom, so this one notices when hatui is reworded.

use std::path::Path;

use regex::Regex;

/// What those tests have named: resources, volumes, and anything with a digit or a hyphen.
const NAMES: &str = r"\b(?:web|store|fresh|slow|\w*[\d-][\w-]*)\b";

fn texts(folder: &Path) -> Vec<String> {
    let entries = folder.read_dir().unwrap().map(|entry| entry.unwrap().path());
    let read = |path: std::path::PathBuf| match std::fs::read_to_string(&path) {
        Ok(text) => vec![text],
        Err(_) if path.is_dir() => texts(&path),
        Err(_) => Vec::new(),
    };
    entries.flat_map(read).collect()
}

/// The texts that a test expects on the screen or in an answer.
fn awaited(code: &str) -> Vec<&str> {
    let single = r#"(?:screen(?:\(\))?\.contains|wait_for|says|refuses)\("[^"\\]*""#;
    let listed = r#"\[(?:"[^"]*",?\s*)+\]\s*\.iter\(\)\s*\.a\w\w\(\|\w+\| screen"#;
    let calls = Regex::new(&format!("{single}|{listed}")).unwrap();
    calls.find_iter(code).flat_map(|call| call.as_str().split('"').skip(1).step_by(2)).collect()
}

#[test]
fn hatui_still_has_the_words_that_slow_tests_wait_for() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut shown = texts(&root.join("snapshots")).concat();
    for folder in crate::support::sources::source_folders() {
        shown += &texts(&folder).concat();
    }
    let shown: String = shown.lines().filter(|line| !line.trim_start().starts_with("//")).collect();
    let code = ["tests/cluster", "tests/machines"].map(|folder| texts(&root.join(folder)).concat()).concat();

    let (names, words) = (Regex::new(NAMES).unwrap(), Regex::new(r"\b[a-z]+(?: [a-z]+)+\b").unwrap());
    let phrases = awaited(&code);
    assert!(phrases.len() > 100, "{phrases:?}");
    let is_shown =
        |phrase: &&str| words.find_iter(&names.replace_all(phrase, "|")).all(|run| shown.contains(run.as_str()));
    let missing: Vec<&str> = phrases.into_iter().filter(|phrase| !is_shown(phrase)).collect();
    assert!(missing.is_empty(), "{missing:#?}");
}
