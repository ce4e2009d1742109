//! Each page about a task shows a command and its output. `tests/processes/examples.rs` runs those that take `--demo`.

use hatui_provision::spec::Spec;
use hatui_provision::{EXAMPLE, Probe, plan};
use hatui_ui::report::overview_text;

use super::tables::assert_generated;
use super::{files, read};
use crate::support::provision_fixtures::{facts, host};

#[test]
fn each_page_about_a_task_shows_an_output() {
    let mut pages = [files("docs/start", "md"), files("docs/guide", "md")].concat();
    pages.retain(|page| !["```console", "```text"].iter().any(|fence| read(page).contains(fence)));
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
        "docs/guide/grow.md",
        &[("plan", format!("```text\n$ hatui provision plan\n{overview}[…]\n```\n"))],
    );
}
