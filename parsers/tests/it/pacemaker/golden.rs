//! Compares the facts of every fixture with its golden file. `HATUI_BLESS=1` writes these files.

use std::fmt::Write as _;
use std::fs;

use super::fixtures::{all, crate_root, texts};

/// The maximum width of a value that is put on one line.
const WIDTH: usize = 300;

#[test]
fn pacemaker_fixtures_match_goldens() {
    let bless = std::env::var_os("HATUI_BLESS").is_some();
    let mut mismatches = Vec::new();
    for fixture in all().into_iter().chain(texts()) {
        if fixture.is_cib() {
            assert!(fixture.can_parse(&fixture.bytes), "{}", fixture.name);
            continue;
        }
        let facts = fixture.facts().unwrap_or_else(|error| panic!("{}: {error}", fixture.name));
        let facts = compact(&facts);
        let golden = crate_root()
            .join("tests/golden")
            .join(fixture.name.replace(".xml", ".facts").replace(".txt", ".txt.facts"));
        if bless {
            fs::create_dir_all(golden.parent().unwrap()).unwrap();
            fs::write(&golden, &facts).unwrap();
            continue;
        }
        match fs::read_to_string(&golden) {
            Err(error) => mismatches.push(format!("{}: no golden facts: {error}", fixture.name)),
            Ok(expected) if expected != facts => {
                let line = expected.lines().zip(facts.lines()).position(|(was, is)| was != is);
                let at = line.unwrap_or_else(|| expected.lines().count().min(facts.lines().count()));
                mismatches.push(format!(
                    "{} line {}:\n  expected {}\n  found    {}",
                    fixture.name,
                    at + 1,
                    expected.lines().nth(at).unwrap_or("the end"),
                    facts.lines().nth(at).unwrap_or("the end"),
                ));
            }
            Ok(_) => {}
        }
    }
    assert!(mismatches.is_empty(), "{} fixtures differ:\n{}", mismatches.len(), mismatches.join("\n"));
}

/// Pretty `Debug` output without absent fields, and with short values on one line.
fn compact(pretty: &str) -> String {
    let mut lines =
        pretty.lines().map(str::trim).filter(|line| !line.ends_with(": None,") && !line.ends_with(": [],")).peekable();
    let mut out = String::new();
    while lines.peek().is_some() {
        render(&node(&mut lines), 0, &mut out);
    }
    out
}

struct Node {
    open: String,
    children: Vec<Node>,
    close: String,
}

fn node<'a>(lines: &mut impl Iterator<Item = &'a str>) -> Node {
    let open = lines.next().unwrap_or_default().to_owned();
    let mut parent = Node { open, children: Vec::new(), close: String::new() };
    if !parent.open.ends_with(['{', '(', '[']) {
        return parent;
    }
    loop {
        let child = node(lines);
        if child.children.is_empty() && child.close.is_empty() && child.open.starts_with(['}', ')', ']']) {
            parent.close = child.open;
            return parent;
        }
        assert!(!child.open.is_empty(), "Debug output ends within {}", parent.open);
        parent.children.push(child);
    }
}

fn flat(node: &Node) -> String {
    let mut line = node.open.clone();
    for child in &node.children {
        let child = flat(child);
        write!(line, "{}{child}", if line.ends_with(['(', '[']) { "" } else { " " }).unwrap();
    }
    if !node.close.is_empty() {
        if line.ends_with(',') {
            line.pop();
        }
        if node.close.starts_with('}') {
            line.push(' ');
        }
        line.push_str(&node.close);
    }
    // `Some` is left out, and so are absent values.
    if let Some((name, inner)) = line.split_once("Some(")
        && (name.is_empty() || name.ends_with(": "))
        && let Some(inner) = inner.strip_suffix("),").or_else(|| inner.strip_suffix(')'))
    {
        line = format!("{name}{inner},");
    }
    line
}

fn render(node: &Node, depth: usize, out: &mut String) {
    let indent = " ".repeat(depth);
    let line = flat(node);
    if node.children.is_empty() || line.len() + indent.len() <= WIDTH {
        writeln!(out, "{indent}{line}").unwrap();
        return;
    }
    writeln!(out, "{indent}{}", node.open).unwrap();
    for child in &node.children {
        render(child, depth + 1, out);
    }
    writeln!(out, "{indent}{}", node.close).unwrap();
}
