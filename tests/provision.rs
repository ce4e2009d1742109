//! Golden plans of `hatui provision`: a cluster file and what the machines report → checks and steps.

#![expect(clippy::unwrap_used, reason = "a wrong cluster file ends the test")]

#[path = "provision/accepted.rs"]
mod accepted;
#[path = "provision/accepted_storage.rs"]
mod accepted_storage;
#[path = "provision/adopt.rs"]
mod adopt;
#[path = "provision/apply.rs"]
mod apply;
#[path = "provision/destroy.rs"]
mod destroy;
#[path = "provision/erase.rs"]
mod erase;
#[path = "provision/fencing.rs"]
mod fencing;
#[path = "provision/file.rs"]
mod file;
#[path = "provision/given.rs"]
mod given;
#[path = "provision/machines.rs"]
mod machines;
#[path = "support/session.rs"]
#[expect(dead_code, clippy::disallowed_methods, reason = "shared with the tests of actions, and reads the time")]
mod played;
#[path = "provision/programs.rs"]
mod programs;
#[path = "provision/proof.rs"]
mod proof;
#[path = "provision/replace.rs"]
mod replace;
#[path = "provision/sandbox.rs"]
mod sandbox;
#[path = "provision/service.rs"]
mod service;
#[path = "provision/sites.rs"]
mod sites;
#[path = "provision/storage.rs"]
mod storage;
#[path = "provision/system.rs"]
mod system;

use given::{blank, existing, facts, golden, made};
use hatui::provision::{Facts, Seen, Spec, plan};

/// The plan as the user sees it.
fn shown(spec: &Spec, facts: &Facts) -> String {
    hatui::report::provision_text(spec, facts, &plan(spec, facts))
}

#[test]
fn two_bare_machines() {
    let spec = existing();
    golden("bare", shown(&spec, &facts([blank(&spec, 0), blank(&spec, 1)])));
}

#[test]
fn machines_that_libvirt_makes() {
    let spec = made();
    let mut facts = facts([blank(&spec, 0), blank(&spec, 1)]);
    facts.nodes = vec![Seen::Absent, Seen::Absent];
    facts.hosts = vec![Seen::Read(Box::new(given::host()))];
    golden("libvirt", shown(&spec, &facts));
}
