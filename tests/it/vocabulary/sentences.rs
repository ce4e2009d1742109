//! The sentences of the demo and of the help: none is a chain of colons, and none has a wording that was replaced.

use std::collections::BTreeSet;

use hatui_sim::Scenario;
use regex::Regex;

use super::demo_texts;

/// What stands before a sentence, and says of which kind it is. `cluster` is the name of the cluster.
const LABEL: &str = r"^\W*(?:(?:fix|also|cause|then|refused|unexpected|critical|warning|info|usage|cluster|scheduler|follows|Preview|[A-Z][A-Z ]+): )*";

/// Replaced wordings, as patterns.
const REPLACED: &[&str] = &[
    r": no node left$",
    r"stays down: \S+$",
    r"plus power",
    r"cluster split: \S+ \(",
    r"down\? [\d.]+ s: \S+ lost, fencing pending",
    r"until lost; ",
    r"no stop, but frozen",
    r"no other change between",
    r"not restored within the records",
    r"preview refreshed: drbd",
    r"If you cancel now \(x\)",
    r"\d nodes: \d yes",
    r"both Primary since generation",
    r"no promotion score: the agent",
    r"Chain, in the order",
    r"no fitting module|passed over|all the same|also if",
    r"data beside the volume",
    r"no surprise",
    r"is whole again",
    r"fence \S+ \(on\)",
    r"not all copies are known to be current",
    r"its own finding shows how",
    r"The monitored nodes have what",
    r"The same, behind",
    r"by its own word|written here since|out of sight",
    r"the health of \S+ is red",
    r"set standby of \S+ to on",
    r"allow for \d boot",
    r"Ask the service",
];

struct Reader {
    label: Regex,
    /// Commands, the words of a tool and the brackets of clap, whose colons are not hatui's. `or:` is the label of a native command.
    foreign: Regex,
    /// The end of a sentence, of a table's cell, or of a step of a fix.
    end: Regex,
    colon: Regex,
}

impl Reader {
    fn new() -> Self {
        let [label, foreign, end, colon] = [
            LABEL,
            r#"`[^`]*`|"[^"]*"|\bor: |\brc \d+.*|journal: .*|connect to host .*|\[(?:default|possible values|env|alias|aliases): [^\]]*\]"#,
            r"\. |; | {2,}| · ",
            r":(?: |$)",
        ]
        .map(|own| Regex::new(own).unwrap());
        Self { label, foreign, end, colon }
    }

    fn has_chain(&self, line: &str) -> bool {
        let own = self.foreign.replace_all(line, "…");
        self.end.split(&own).any(|sentence| self.colon.find_iter(&self.label.replace(sentence, "")).count() > 1)
    }
}

fn assert_plain(lines: &BTreeSet<String>) {
    let (reader, replaced) = (Reader::new(), Regex::new(&REPLACED.join("|")).unwrap());
    let is_bad = |line: &&String| reader.has_chain(line) || replaced.is_match(line);
    let bad: Vec<&String> = lines.iter().filter(is_bad).collect();
    assert!(bad.is_empty(), "{bad:#?}");
}

#[test]
fn colons_of_labels_and_commands_make_no_chain() {
    let reader = Reader::new();
    assert!(reader.has_chain("warning: no failover for web: without n2, quorum lost (0 votes left): no node left"));
    assert!(reader.has_chain("✗ n1 is lost: stays down: web"));
    assert!(!reader.has_chain("fix: find the cause: `hatui why web`; after the repair: `a: b`, or: crm_resource"));
    assert!(!reader.has_chain("08:00:01  web: down  DRBD store: resync"));
}

/// `HATUI_TRACE=1` prints the collection.
#[tokio::test(start_paused = true)]
async fn demo_speaks_in_plain_sentences() {
    let mut lines = BTreeSet::new();
    // The others are the pair with a past.
    for scenario in Scenario::names().iter().filter(|name| !["last-night", Scenario::DEFAULT].contains(name)) {
        demo_texts::collect(scenario, &mut lines).await;
    }
    if std::env::var_os("HATUI_TRACE").is_some() {
        for line in &lines {
            eprintln!("{line}");
        }
    }
    assert!(lines.len() > 1000, "{}", lines.len());
    assert_plain(&lines);
}

/// The paragraphs and the cells of the lists of a help page, each on one line.
fn unwrapped(page: &str) -> Vec<String> {
    let mut cells: Vec<String> = Vec::new();
    for line in page.lines() {
        let (text, indent) = (line.trim(), line.len() - line.trim_start().len());
        // A row of a list is indented by 2 to 6 columns, and its description by more.
        let is_row = (2..=6).contains(&indent) || text.starts_with("- ") || text.contains("  ");
        match cells.last_mut() {
            Some(cell) if !is_row && !text.is_empty() => cell.extend([" ", text]),
            _ => cells.extend(text.split("  ").map(str::to_owned)),
        }
    }
    cells
}

#[test]
fn chains_are_found_across_the_lines_of_a_help_page() {
    let page = "Prove it: cause\nfaults: all.\n\n  --only  Faults to cause: all,\n          or one: move\n  --plain  fix: Wait: `a: b` [default: 1]";
    let chains: Vec<String> = unwrapped(page).into_iter().filter(|cell| Reader::new().has_chain(cell)).collect();
    assert_eq!(chains, ["Prove it: cause faults: all.", "Faults to cause: all, or one: move"]);
}

#[test]
fn help_speaks_in_plain_sentences() {
    let lines: BTreeSet<String> = crate::command_help::pages().iter().flat_map(|page| unwrapped(page)).collect();
    assert!(lines.len() > 300, "{}", lines.len());
    assert_plain(&lines);
}
