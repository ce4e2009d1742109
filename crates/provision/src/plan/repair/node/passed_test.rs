//! The test of a fence device that has passed in this rebuild, so that the next attempt need not shut the machine down again.
//!
//! It is an attribute of the node. Its value is a checksum of the machine's identity and of the device's parameters, so it ends with either.
//! Secrets are left out: a password could be guessed from the checksum, and it selects no machine.

use super::Pair;
use crate::model::argv;
use crate::model::tools::cib::{CibElement, SetKind};
use crate::model::tools::fencing::evidence::DeviceTarget;
use crate::plan::Planner;
use crate::wire::sha256_hex;
use crate::{Input, Job};

/// The name of the attribute, before the id of the device.
const PREFIX: &str = "hatui-rebuild-tested-";

/// `None`: nothing tells this machine from another one.
fn value(pair: &Pair<'_>, device: &DeviceTarget) -> Option<String> {
    let machine = pair.target.report;
    if machine.id.is_empty() && machine.uuid.is_none() {
        return None;
    }
    let element = pair.cib.find(&device.id)?;
    let mut parts = vec![machine.id.as_str(), machine.uuid.as_deref().unwrap_or_default(), element.agent()];
    for setting in element.usual_settings(SetKind::Instance) {
        parts.extend([setting.name, setting.text().unwrap_or_default()]);
    }
    Some(format!("{:.16}", sha256_hex(parts.join("\n"))))
}

fn node_entry<'a>(pair: &Pair<'a>) -> Option<CibElement<'a>> {
    pair.cib.all("node").into_iter().find(|node| node.get("uname") == pair.target_name)
}

pub(super) fn is_stored(pair: &Pair<'_>, device: &DeviceTarget) -> bool {
    let stored = node_entry(pair).and_then(|node| node.parameter(&format!("{PREFIX}{}", device.id)));
    // What was seen of the device since then counts more.
    let still_holds = device.is_recorded() && device.failed_call().is_none();
    pair.has_begun() && still_holds && stored.is_some() && stored == value(pair, device).as_deref()
}

pub(super) fn store(planner: &mut Planner<'_>, pair: &Pair<'_>, device: &DeviceTarget) {
    let Some(value) = value(pair, device) else { return };
    let command = argv!["crm_attribute", "-N", pair.target_name, "-n", format!("{PREFIX}{}", device.id), "-v", value];
    let work = format!("record that {} needs no further test", device.id);
    planner.step(pair.on_survivor(), work, Job::Run(command, Input::Empty), 1);
}

/// `work`: the description of each step, before the id of its device.
pub(super) fn delete_all(planner: &mut Planner<'_>, pair: &Pair<'_>, work: &str) {
    for attribute in node_entry(pair).into_iter().flat_map(CibElement::tree) {
        let name = attribute.get("name");
        if let Some(device) = name.strip_prefix(PREFIX) {
            let job = Job::Run(argv!["crm_attribute", "-N", pair.target_name, "-n", name, "-D"], Input::Empty);
            planner.step(pair.on_survivor(), format!("{work} {device}"), job, 1);
        }
    }
}
