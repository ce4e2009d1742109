//! Each page about a task begins with a command and its output. `tests/processes/examples.rs` runs those that take `--demo`.

use hatui::provision::plan::plan;
use hatui::provision::spec::Spec;
use hatui::provision::{EXAMPLE, Probe};
use hatui::report::overview_text;

use super::tables::assert_generated;
use super::{pages, read};
use crate::support::provision_fixtures::{facts, host};

/// The pages that are for looking something up, beside those of the JSON formats.
const REFERENCES: &[&str] = &[
    "docs/reference/agents.md",
    "docs/reference/cluster-file.md",
    "docs/reference/clusters-toml.md",
    "docs/reference/keys.md",
    "docs/reference/provision-files.md",
    "docs/reference/screen.md",
    "docs/reference/edit-syntax.md",
    "docs/reference/systems.md",
    "docs/reference/tested.md",
    "docs/reference/upgrading.md",
];

/// Whether the text before the first section has an output that a test writes.
fn begins_with_output(page: &str) -> bool {
    let text = read(page);
    let opening = text.split("\n## ").next().unwrap();
    ["```console", "<!-- generated: ", "<!-- wizard: "].iter().any(|mark| opening.contains(mark))
}

#[test]
fn each_page_about_a_task_begins_with_an_output() {
    let mut pages = pages();
    pages.retain(|page| !page.contains("/json/") && !REFERENCES.contains(&page.as_str()));
    pages.retain(|page| !begins_with_output(page));
    assert!(pages.is_empty(), "pages without a command and its output: {pages:?}");
}

#[test]
fn provisioning_begins_with_the_plan_of_the_example_file() {
    let spec = Spec::parse(EXAMPLE).unwrap();
    let mut facts = facts([]);
    facts.nodes = vec![Probe::Absent, Probe::Absent];
    facts.hosts = vec![Probe::Read(Box::new(host()))];
    let plan = plan(&spec, &facts);
    let overview = overview_text(&spec, &facts, &plan, plan.is_new);
    assert_generated(
        "docs/reference/provision.md",
        &[("plan", format!("```text\n$ hatui provision plan\n{overview}[…]\n```\n"))],
    );
}
