//! Clusters that hatui did not make are compared with their file and reviewed, and never changed.
//! In a cluster that hatui made, what an operator has set by hand is reported, and is not changed either.
//!
//! Drift is the difference between the file and a new description. The findings are those of `model::findings::setup`.

mod drift;
mod findings;
pub(super) mod setup;

use std::collections::BTreeSet;

use super::{Level, Planner, Section, checks, survival};
use crate::adopt::configured;
use crate::inventory::Cib;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::observe::fence_setup;
use crate::spec::Spec;
use crate::{adoption_obstacle, describe_cluster};

pub(super) fn refuse_replacement(planner: &mut Planner<'_>, node: &str) {
    let what = "--replace builds only nodes that hatui has made";
    planner.check(
        Level::Refused,
        None,
        what,
        format!("hatui node rebuild {node}; for only a new disk: hatui drbd replace-disk RESOURCE {node}"),
    );
}

/// The plan of an adopted cluster: what will break a failover, what differs from the file, and what the file does not contain.
pub(super) fn check(planner: &mut Planner<'_>) {
    planner.section(Section::Service, survival::report);
    if !checks::check_readable(planner) {
        return;
    }
    if let Some((what, fix)) = adoption_obstacle(planner.facts) {
        return planner.check(Level::Refused, None, what, fix);
    }
    let document = match planner.cib() {
        Cib::Parsed(document) => document,
        Cib::Unknown(why) => return planner.check(Level::Unread, None, why, "crm_verify --live-check"),
        Cib::Missing => return planner.check(Level::Unread, None, "no CIB", "crm_verify --live-check"),
    };
    let cib = document.configuration();
    let setup = fence_setup(cib);
    findings::report_all(planner, cib, &setup);
    match Spec::of(&describe_cluster(planner.facts)) {
        Ok(found) => drift::check(planner, &found, document),
        Err(errors) => {
            for spec_error in errors {
                planner.check(Level::Drift, None, format!("no file can describe the cluster now: {spec_error}"), "");
            }
        }
    }
    let spec = planner.spec;
    let is_known = |agent: &str| agent == KnownFenceAgent::Sbd.name() || spec.agents().any(|named| named.name == agent);
    report_unlisted(planner, cib, &|id| {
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
    let recorded: BTreeSet<String> =
        files.filter_map(|(_, file)| file.text.as_deref()).flat_map(super::cib::ids).collect();
    if let Some(cib) = planner.cib().root() {
        findings::report_state(planner, cib, &|id| recorded.contains(id), &[]);
        report_unlisted(planner, cib, &|id| recorded.is_empty() || recorded.contains(id));
    }
}

/// Names what the cluster has and its file does not.
fn report_unlisted(planner: &mut Planner<'_>, cib: CibElement<'_>, is_in_file: &dyn Fn(&str) -> bool) {
    let spec = planner.spec;
    let mut others: Vec<_> = configured(cib).map(|one| one.id().to_owned()).filter(|id| !is_in_file(id)).collect();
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
