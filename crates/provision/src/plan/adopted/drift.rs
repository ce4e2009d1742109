//! The differences between an adopted cluster and its file.

use std::collections::{BTreeMap, BTreeSet};

use crate::adopt::describe::{HIDDEN, describe_with, devices_of, parameters};
use crate::model::NodeName;
use crate::model::tools::cib::{CibDocument, CibElement};
use crate::observe::{fence_setup, public_value};
use crate::plan::{Level, Planner};
use crate::spec::{Spec, Value};

/// The values of a specification that can be compared with the machines, by name.
fn values(spec: &Spec) -> BTreeMap<String, String> {
    let mut all = BTreeMap::new();
    let mut put = |owner: &str, key: &str, value: Option<String>| {
        all.extend(value.filter(|value| !value.is_empty()).map(|value| (format!("{key} of {owner}"), value)));
    };
    put("the cluster", "name", Some(spec.name.clone()));
    put("Corosync", "transport", Some(if spec.corosync.udpu { "udpu" } else { "knet" }.to_owned()));
    put("Corosync", "token", Some(format!("{} ms", spec.corosync.token.as_millis())));
    put("Corosync", "qdevice", spec.corosync.qdevice.map(|address| address.to_string()));
    put("SBD", "devices", spec.sbd.as_ref().map(|sbd| sbd.devices.join(", ")));
    put("SBD", "timeout", spec.sbd.as_ref().map(|sbd| format!("{} s", sbd.timeout)));
    for node in &spec.nodes {
        put(&node.name, "address", Some(node.address.to_string()));
        put(&node.name, "link", node.link.map(|link| link.to_string()));
        for (volume, disk) in &node.disks {
            put(&format!("{volume} on {}", node.name), "disk", Some(disk.clone()));
        }
    }
    for (id, text) in &spec.other {
        put(id, "configuration", Some(format!("`{text}`")));
    }
    for volume in &spec.volumes {
        put(&volume.name, "mount", Some(format!("{} ({})", volume.mount, volume.filesystem.word())));
        put(&volume.name, "tiebreaker", volume.tiebreaker.map(|index| spec.nodes[index].name.clone()));
        put(&volume.name, "service address", volume.service.address.map(|net| net.to_string()));
        put(&volume.name, "units", Some(volume.service.units.join(", ")));
    }
    all
}

/// A fence device as one value. The file has no level for the first one. A secret within a parameter is not compared.
fn device<'a>(
    node: &str,
    index: usize,
    (agent, level): (&str, u8),
    pairs: impl Iterator<Item = (&'a str, &'a String)>,
) -> (String, String) {
    let level = (index > 0).then(|| format!("at level {level}"));
    let tokens: Vec<_> = [agent.to_owned()]
        .into_iter()
        .chain(pairs.map(|(name, value)| format!("{name}={}", public_value(name, value).unwrap_or_default())))
        .chain(level)
        .collect();
    (format!("fence device {} of {node}", index + 1), tokens.join(" "))
}

/// Adds a check for each value that differs. `found`: the description of the cluster now.
pub(super) fn check(planner: &mut Planner<'_>, found: &Spec, document: &CibDocument) {
    let mut all = differences(planner.spec, found, document.configuration());
    if !all.is_empty()
        && let Some(fewer) = own_differences(planner, document).filter(|own| own.len() < all.len())
    {
        let note =
            "the file lacks what resources have from a template, an id-ref or their group, so that is not compared";
        planner.check(Level::Note, None, note, "adopt the cluster again");
        all = fewer;
    }
    for difference in all {
        planner.check(Level::Drift, None, difference, "");
    }
}

/// The differences in what is written in each resource itself. The files of releases up to 0.2.0 contain no more.
fn own_differences(planner: &Planner<'_>, document: &CibDocument) -> Option<Vec<String>> {
    let document = document.clone().without_inheritance();
    let found = Spec::of(&describe_with(planner.facts, Some(document.configuration()))).ok()?;
    Some(differences(planner.spec, &found, document.configuration()))
}

fn differences(spec: &Spec, found: &Spec, cib: CibElement<'_>) -> Vec<String> {
    let setup = &fence_setup(cib);
    let (mut file, mut actual) = (values(spec), values(found));
    // A broken level is reported as such.
    for node in
        spec.nodes.iter().map(|node| &node.name).filter(|name| setup.broken_levels(&NodeName::new(name)).is_empty())
    {
        let levels = spec.fencing.iter().map(|_| 1).chain(spec.fences.iter().map(|fence| fence.level));
        for (index, (agent, level)) in spec.agents().zip(levels).enumerate() {
            let pairs = agent
                .parameters_of(node)
                .into_iter()
                .filter_map(|(name, value)| if let Value::Plain(text) = value { Some((name, text)) } else { None });
            file.extend([device(node, index, (&agent.name, level), pairs)]);
        }
        // A description has only the devices that all nodes have.
        let described = spec.agents().count().max(found.agents().count());
        for (index, (level, entry)) in devices_of(cib, setup, node).into_iter().take(described).enumerate() {
            actual.extend([device(
                node,
                index,
                (entry.agent(), level),
                parameters(entry).iter().map(|(name, value)| (name.as_str(), value)),
            )]);
        }
    }
    let mut all = Vec::new();
    for key in file.keys().chain(actual.keys()).collect::<BTreeSet<_>>() {
        let [file, actual] = [&file, &actual].map(|values| values.get(key).map_or("none", String::as_str));
        if !is_same(file, actual) {
            all.push(format!("{key}: {actual} in the cluster, {file} in the file"));
        }
    }
    all
}

/// Whether two descriptions differ only where the file hides a value.
fn is_same(file: &str, actual: &str) -> bool {
    let Some((before, after)) = file.split_once(HIDDEN) else { return file == actual };
    let Some(rest) = actual.strip_prefix(before) else { return false };
    let value_end = rest.find(' ').unwrap_or(rest.len());
    is_same(after, &rest[value_end..])
}
