//! Golden plans of `hatui provision`: a cluster file and what the machines report → checks and steps.

mod accepted;
mod accepted_at_random;
mod accepted_storage;
mod adopt;
mod apply;
mod client;
mod destroy;
mod erase;
mod failover_test;
mod fencing;
mod file;
mod in_sandbox;
mod machines;
mod plain_secrets;
mod programs;
mod replace;
mod service;
mod service_data;
mod sites;
mod storage;
mod system;
mod systems;
mod tutorial;

use crate::support::provision_fixtures;
use crate::support::provision_fixtures::{blank, existing, facts, golden, libvirt_spec};
use hatui::provision::plan::plan;
use hatui::provision::spec::Spec;
use hatui::provision::{Facts, Probe};

/// The plan as the user sees it.
fn plan_text(spec: &Spec, facts: &Facts) -> String {
    hatui::report::provision::provision_text(spec, facts, &plan(spec, facts))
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
