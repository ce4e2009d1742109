//! Clusters that hatui did not make are compared with their file and reviewed, and never changed. Nor is what was set by hand.
//!
//! Drift is the difference between the file and a new description. Risks are checks on the facts; those about fencing
//! ask `model::FenceSetup`, as the fencing board does.

mod drift;
mod risks;

use std::collections::BTreeSet;

use hatui_parsers::cib::{Entry, configuration};
use hatui_parsers::skeleton::parse_bool;

use super::{Level, Planner, Section, checks, survival};
use crate::observe::read_fence_setup;
use crate::provision::adopt::configured;
use crate::provision::inventory::Cib;
use crate::provision::{Spec, adopt, adoption_obstacle};

/// The plan of an adopted cluster: what will break a failover, what differs from the file, and what the file does not contain.
pub(super) fn check(planner: &mut Planner<'_>) {
    planner.section(Section::Service, survival::report);
    if !checks::check_readable(planner) {
        return;
    }
    if let Some((what, fix)) = adoption_obstacle(planner.facts) {
        return planner.check(Level::Refused, None, what, fix);
    }
    let cib = match planner.cib() {
        Cib::Parsed(cib) => cib,
        Cib::Unknown(why) => return planner.check(Level::Unread, None, why, "crm_verify --live-check"),
        Cib::Missing => return planner.check(Level::Unread, None, "no CIB", "crm_verify --live-check"),
    };
    let setup = read_fence_setup(planner.inventory.cib_text().as_bytes()).unwrap_or_default();
    risks::check(planner, cib, &setup);
    match Spec::of(&adopt(planner.facts)) {
        Ok(found) => drift::check(planner, &found, cib, &setup),
        Err(errors) => {
            for spec_error in errors {
                planner.check(Level::Drift, None, format!("no file can describe the cluster now: {spec_error}"), "");
            }
        }
    }
    let spec = planner.spec;
    let is_known = |agent: &str| agent == "fence_sbd" || spec.agents().any(|named| named.name == agent);
    report_overrides(planner, cib, &|id| {
        setup.devices.iter().all(|device| device.id.as_str() != id || is_known(&device.agent))
    });
    planner.check(Level::Note, None, "adopted: hatui compares this cluster with its file, and never changes it", "");
    for loss in &planner.request.node_losses {
        planner.section(Section::Service, |planner| planner.check(loss.level, None, &loss.what, &loss.fix));
    }
}

/// Reports the manual changes in a cluster that hatui made.
pub(super) fn report_manual_changes(planner: &mut Planner<'_>) {
    let files = planner
        .machines
        .iter()
        .flat_map(|machine| &machine.files)
        .filter(|(path, _)| path.starts_with("/etc/hatui/cib-"));
    let parts = files.filter_map(|(_, file)| configuration(file.text.as_ref()?.as_bytes()).ok());
    let ids = |part: Entry<'_>| part.tree().iter().map(|entry| entry.get("id").to_owned()).collect::<Vec<_>>();
    let recorded: BTreeSet<String> = parts.flat_map(ids).collect();
    if let Some(cib) = planner.cib().root() {
        risks::check_stray_nodes(planner, cib);
        risks::check_failed_starts(planner, &|id| recorded.contains(id));
        report_overrides(planner, cib, &|id| recorded.is_empty() || recorded.contains(id));
    }
}

/// Shows what was set by hand, and what the file does not contain. Neither is ever changed back.
fn report_overrides(planner: &mut Planner<'_>, cib: &Entry<'_>, is_in_file: &dyn Fn(&str) -> bool) {
    let spec = planner.spec;
    let standby: Vec<_> = planner.machines.iter().flat_map(|machine| machine.standby.clone()).collect();
    let mut warn = |what: String, fix: String| {
        planner.check(Level::Warning, None, format!("set by hand, and left so: {what}"), fix);
    };
    let is_on = |entry: &Entry<'_>, name: &str| entry.value(name).and_then(parse_bool);
    if cib.option("maintenance-mode").and_then(parse_bool) == Some(true) {
        warn("maintenance-mode; nothing fails over".to_owned(), "crm_attribute -n maintenance-mode -D".to_owned());
    }
    for node in cib.all("node") {
        let name = node.get("uname");
        if standby.iter().any(|one| one == name) && is_on(node, "standby") != Some(true) {
            warn(
                format!("{name} in standby until it restarts"),
                format!("crm_attribute -N {name} -n standby -l reboot -D"),
            );
        }
        for state in ["standby", "maintenance"].into_iter().filter(|state| is_on(node, state) == Some(true)) {
            warn(format!("{name} in {state}; it takes over nothing"), format!("crm_attribute -N {name} -n {state} -D"));
        }
    }
    for resource in ["primitive", "group", "clone", "master"].into_iter().flat_map(|kind| cib.all(kind)) {
        let is_override = |(name, value): &(&str, &str)| match *name {
            "target-role" => ["stopped", "slave", "unpromoted"].contains(&value.to_lowercase().as_str()),
            "maintenance" => parse_bool(value) == Some(true),
            name => name == "is-managed" && parse_bool(value) == Some(false),
        };
        for (name, value) in resource.pairs().filter(is_override) {
            let id = resource.get("id");
            warn(format!("{id} has {name}={value}"), format!("crm_resource -r {id} --meta -d {name}"));
        }
    }
    for one in cib.all("rsc_location").into_iter().filter(|one| one.get("id").starts_with("cli-")) {
        warn(
            format!("constraint {} of a move or ban", one.get("id")),
            format!("crm_resource --clear -r {}", one.get("rsc")),
        );
    }
    let mut others: Vec<_> = configured(cib).map(|one| one.get("id").to_owned()).filter(|id| !is_in_file(id)).collect();
    let resources = planner
        .inventory
        .nodes()
        .flat_map(|node| &node.resources)
        .filter(|file| !file.is_own && !spec.volume_names().any(|name| name == file.name));
    others.extend(resources.map(|file| format!("DRBD {}", file.name)).collect::<BTreeSet<_>>());
    if !others.is_empty() {
        planner.check(
            Level::Note,
            None,
            format!("not in the file, so neither compared nor changed: {}", others.join(", ")),
            "",
        );
    }
}
