//! Plans and runs of `hatui provision`, as the user sees them. The tests that need no report are in `crates/provision/tests`.

mod adopt;
mod apply;
mod failover_test;
mod machines;
mod plain_secrets;
mod service_data;
mod sites;
mod tutorial;

use crate::support::provision_fixtures;
use crate::support::provision_fixtures::{blank, existing, facts, golden, libvirt_spec};
use hatui_provision::spec::Spec;
use hatui_provision::{Facts, Probe, plan};

/// The plan as the user sees it.
fn plan_text(spec: &Spec, facts: &Facts) -> String {
    hatui_ui::report::provision::provision_text(spec, facts, &plan(spec, facts))
}

#[test]
fn plan_for_bare_machines_matches_golden() {
    let spec = existing();
    golden("bare", plan_text(&spec, &facts([blank(&spec, 0), blank(&spec, 1)])));
}

#[test]
fn plan_for_libvirt_machines_matches_golden() {
    let spec = libvirt_spec();
    let mut facts = facts([blank(&spec, 0), blank(&spec, 1)]);
    facts.nodes = vec![Probe::Absent, Probe::Absent];
    facts.hosts = vec![Probe::Read(Box::new(provision_fixtures::host()))];
    golden("libvirt", plan_text(&spec, &facts));
}
