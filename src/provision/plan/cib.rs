//! Pacemaker's configuration: writing parts of it, and finding out whether they are there.
//!
//! It is merged three ways. Each node keeps the parts that hatui configured last, and only what is in them is ever
//! deleted.

use core::fmt::Write as _;
use std::collections::BTreeSet;

use hatui_parsers::cib::{Entry, configuration};

use super::{Level, Planner};
use crate::provision::{Input, Job, MachineId, Service};
use crate::wire::Argv;

/// The difference between a part of the configuration and what it shall be.
///
/// The part that hatui configured last is in a file on each node. Only what is in that file is ever deleted: all that operators
/// added stays.
pub(super) struct CibDiff {
    /// The path of that file.
    path: String,
    wanted: String,
    /// Whether something must be added or modified.
    is_missing: bool,
    /// Whether someone changed what hatui configured.
    has_drifted: bool,
    /// The names and ids of the elements to delete; constraints before their resources, and those in the reverse order of their start.
    stale: Vec<(String, String)>,
    /// The ids of what operators added to the stale elements, or made depend on them.
    dependents: Vec<String>,
    /// The ids of the resources that Pacemaker stops for this change, in the order of the configuration.
    pub(super) stops: Vec<String>,
}

impl CibDiff {
    /// Compares the part with this name.
    pub(super) fn of(planner: &Planner<'_>, name: &str, wanted: String) -> Self {
        let path = format!("/etc/hatui/cib-{name}.xml");
        let before: BTreeSet<&str> = planner.machines.iter().filter_map(|machine| machine.text(&path)).collect();
        let (mut is_missing, mut is_as_before) = (true, before.is_empty());
        let (mut stale, mut dependents, mut stops) = (Vec::new(), Vec::new(), Vec::new());
        if let (Some(actual), Ok(wanted)) = (planner.cib().root(), configuration(wanted.as_bytes())) {
            let before: Vec<_> = before.iter().filter_map(|text| configuration(text.as_bytes()).ok()).collect();
            is_missing = !contains(actual, &wanted);
            is_as_before |= before.iter().any(|before| contains(actual, before));
            // The ids of nodes are numbers.
            for section in actual.children.iter().filter(|section| section.name != "nodes") {
                find_stale(section, &before, &wanted, &mut stale);
            }
            stale.reverse();
            let is_other = |id: &&str| {
                !id.is_empty()
                    && !id.starts_with("drbd-fence-by-handler-")
                    && before.iter().chain([&wanted]).all(|own| own.find(id).is_none())
            };
            dependents = stale
                .iter()
                .flat_map(|(_, id)| dependents_of(actual, id, wanted.find(id).is_some()))
                .filter(is_other)
                .map(str::to_owned)
                .collect();
            let is_stopped = |current: &&Entry<'_>| {
                let differs = |new: &Entry<'_>| {
                    let sets = new.children.iter().filter(|set| set.name == "instance_attributes");
                    sets.flat_map(|set| set.all("nvpair"))
                        .any(|pair| current.value(pair.get("name")) != Some(pair.get("value")))
                };
                stale.iter().any(|(_, id)| id == current.get("id"))
                    || wanted.find(current.get("id")).is_some_and(differs)
            };
            stops = actual
                .all("primitive")
                .into_iter()
                .filter(is_stopped)
                .map(|current| current.get("id").to_owned())
                .collect();
        }
        Self { path, wanted, is_missing, has_drifted: is_missing && !is_as_before, stale, dependents, stops }
    }

    /// Whether the configuration must change.
    pub(super) fn is_due(&self) -> bool {
        self.is_missing || !self.stale.is_empty()
    }

    /// Adds what is missing. `what`: `the fence devices`.
    pub(super) fn add(&self, planner: &mut Planner<'_>, what: &str) {
        if self.has_drifted {
            let what = format!("the configuration of {what} was changed by hand: the change will be lost");
            planner.check(Level::Warning, None, what, "compare it with the plan");
        }
        if self.is_missing {
            planner.step(planner.leader_place(), format!("configure {what}"), modify(self.wanted.clone()), 1);
        }
    }

    /// The XML of this part.
    pub(super) fn wanted(&self) -> &str {
        &self.wanted
    }

    /// Deletes what is not wanted any more. `waits`: whether each resource stops before the next one is deleted, because
    /// Pacemaker stops deleted resources in any order.
    pub(super) fn delete(&self, planner: &mut Planner<'_>, waits: bool) {
        if !self.dependents.is_empty() {
            let what = format!(
                "the change would delete or break what hatui did not configure: {}",
                self.dependents.join(", ")
            );
            planner.check(Level::Refused, None, what, "delete that from the CIB first, and add it again afterwards");
        }
        for (name, id) in &self.stale {
            planner.step(planner.leader_place(), format!("delete {id} from the CIB"), delete(name, id), 1);
            if waits && name == "primitive" {
                wait(planner, &format!("{id} has stopped"), 10);
            }
        }
    }

    /// Records the part on all nodes, after the other steps.
    pub(super) fn record(&self, planner: &mut Planner<'_>) {
        let (spec, path, lead) = (planner.spec, &self.path, planner.leader().unwrap_or_default());
        // The order of the cluster file changes only the order of the elements.
        let is_same = |text: &str| match (configuration(text.as_bytes()), configuration(self.wanted.as_bytes())) {
            (Ok(recorded), Ok(wanted)) => contains(&recorded, &wanted) && contains(&wanted, &recorded),
            _ => false,
        };
        let is_old = |index: &usize| !planner.machines[*index].text(path).is_some_and(is_same);
        let old: Vec<_> = spec.node_indexes().filter(is_old).collect();
        let written = old.contains(&lead).then(|| planner.write(lead, path, &self.wanted));
        for index in old.into_iter().filter(|index| *index != lead) {
            let description = format!("copy {path} from {}", spec.nodes[lead].name);
            let copied = planner.step(
                MachineId::Node(index),
                description,
                Job::copy(MachineId::Node(lead), path, path, 0o644),
                1,
            );
            planner.after(copied, written.as_slice());
        }
    }

    /// Whether a node has the record.
    pub(super) fn is_recorded(&self, planner: &Planner<'_>) -> bool {
        planner.machines.iter().any(|machine| machine.files.contains_key(&self.path))
    }

    /// The path of the file that records the part.
    pub(super) fn path(&self) -> &str {
        &self.path
    }
}

/// Collects the elements below `actual` that hatui configured before, and that are not wanted there.
fn find_stale(actual: &Entry<'_>, before: &[Entry<'_>], wanted: &Entry<'_>, stale: &mut Vec<(String, String)>) {
    // New members of a group are added at its end: those that must follow them are added again.
    let group = wanted.find(actual.get("id")).filter(|_| actual.name == "group");
    let mut members =
        group.into_iter().flat_map(|group| &group.children).filter(|member| member.name == "primitive").peekable();
    for child in &actual.children {
        let id = child.get("id");
        let is_stale = match wanted.find(id) {
            _ if id.is_empty() => false,
            Some(_) => {
                group.is_some()
                    && child.name == "primitive"
                    && members.next_if(|member| member.get("id") == id).is_none()
            }
            None => before.iter().any(|before| before.find(id).is_some()),
        };
        if is_stale {
            stale.push((child.name.to_owned(), id.to_owned()));
        } else {
            find_stale(child, before, wanted, stale);
        }
    }
}

/// The ids of the resources in an element and of the constraints on them; if it `is_recreated`, also of their settings.
fn dependents_of<'c>(actual: &'c Entry<'_>, id: &str, is_recreated: bool) -> Vec<&'c str> {
    let Some(deleted) = actual.find(id) else { return Vec::new() };
    let refers_to =
        |part: &&Entry<'_>| part.attributes.values().any(|value| !value.is_empty() && deleted.find(value).is_some());
    let constraints = actual
        .all("constraints")
        .into_iter()
        .flat_map(|all| &all.children)
        .filter(|one| one.tree().iter().any(refers_to));
    let inner = deleted
        .tree()
        .into_iter()
        .filter(|one| one.name == "primitive" || (is_recreated && matches!(one.name, "nvpair" | "op")));
    constraints.chain(inner).map(|one| one.get("id")).collect()
}

/// The ids of all elements in the XML of a part.
pub(super) fn ids(xml: &str) -> Vec<String> {
    let Ok(part) = configuration(xml.as_bytes()) else { return Vec::new() };
    part.tree().iter().map(|entry| entry.get("id").to_owned()).filter(|id| !id.is_empty()).collect()
}

/// Merges XML into the CIB, by ids.
pub(super) fn modify(xml: String) -> Job {
    Job::Run(Argv::new("cibadmin").args(["--modify", "--allow-create", "--xml-pipe"]), Input::Text(xml))
}

/// Deletes an element, if it exists.
pub(super) fn delete(name: &str, id: &str) -> Job {
    Job::run("cibadmin", &["--delete", "--xml-text", &format!(r#"<{name} id="{}"/>"#, escape(id))])
}

/// Waits until Pacemaker has nothing left to do. `seconds`: how long that normally takes.
pub(super) fn wait(planner: &mut Planner<'_>, until: &str, seconds: u64) {
    // A service with a timeout of its own may need it for its file system, its address and each unit.
    let own = |service: &Service| u64::from(service.timeout.unwrap_or_default()) * (2 + service.units.len() as u64);
    let limit = 300 + planner.spec.volumes.iter().map(|volume| own(&volume.service)).max().unwrap_or_default();
    let job = Job::run("crm_resource", &["--wait", &format!("--timeout={limit}s")]);
    planner.step(planner.leader_place(), format!("wait until {until}"), job, seconds);
}

/// Whether a configuration contains all elements and attributes of `wanted`, whatever else it contains. Elements with an id are
/// the same if the id is. The members of groups and resource sets must have the same order.
fn contains(actual: &Entry<'_>, wanted: &Entry<'_>) -> bool {
    let mut from = 0;
    wanted.attributes.iter().all(|(name, value)| actual.attributes.get(*name) == Some(value))
        && wanted.children.iter().all(|child| {
            let is_same = |other: &Entry<'_>| {
                other.name == child.name && other.attributes.get("id") == child.attributes.get("id")
            };
            let is_ordered = matches!((wanted.name, child.name), ("group", "primitive") | ("resource_set", _));
            let start = if is_ordered { from } else { 0 };
            let Some(index) = actual.children.iter().skip(start).position(is_same) else { return false };
            let found = start + index;
            if is_ordered {
                from = found + 1;
            }
            contains(&actual.children[found], child)
        })
}

/// A text as the value of an attribute.
pub(super) fn escape(text: &str) -> String {
    text.replace('&', "&amp;").replace('<', "&lt;").replace('"', "&quot;")
}

/// A constraint that keeps a resource off a node. `more`: other attributes, each after a space.
pub(super) fn ban(id: &str, resource: &str, node: &str, more: &str) -> String {
    format!("<rsc_location id=\"{id}\" rsc=\"{resource}\" node=\"{node}\" score=\"-INFINITY\"{more}/>\n")
}

/// After this many failures on a node, a service moves.
const MIGRATION_THRESHOLD: u32 = 3;

/// After this many seconds without a new one, the failures of a resource are forgotten.
const FAILURE_TIMEOUT: u32 = 900;

/// The `migration-threshold` of a resource; `None`: hatui sets none.
pub(super) fn migration_threshold(planner: &Planner<'_>, id: &str) -> Option<u32> {
    let default = || Some(MIGRATION_THRESHOLD).filter(|_| takes_default(planner, id, "migration-threshold"));
    planner.spec.failover.migration_threshold.or_else(default)
}

/// The meta attributes with which a resource recovers from failures. `moves`: whether it leaves a node on which it keeps failing.
pub(super) fn failure_settings(planner: &Planner<'_>, id: &str, moves: bool) -> String {
    let default = || Some(FAILURE_TIMEOUT).filter(|_| takes_default(planner, id, "failure-timeout"));
    let timeout = planner
        .spec
        .failover
        .failure_timeout
        .or_else(default)
        .map(|seconds| ("failure-timeout", format!("{seconds}s")));
    let threshold =
        migration_threshold(planner, id).filter(|_| moves).map(|count| ("migration-threshold", count.to_string()));
    let settings: Vec<_> = threshold.into_iter().chain(timeout).collect();
    let set = format!("{id}.failover");
    let pairs = pairs(&set, settings.iter().map(|(name, value)| (*name, value.as_str())));
    if pairs.is_empty() { pairs } else { format!("<meta_attributes id=\"{set}\">\n{pairs}</meta_attributes>\n") }
}

/// Whether a resource gets hatui's default for a meta attribute: not if the operator has set it there, or for all resources.
fn takes_default(planner: &Planner<'_>, id: &str, name: &str) -> bool {
    let (cib, own) = (planner.cib(), format!("{id}.failover-{name}"));
    let places = cib.all("rsc_defaults").into_iter().chain(cib.find(id));
    let mut pairs = places.flat_map(|place| &place.children).flat_map(|set| &set.children);
    planner.upgrades() && !pairs.any(|pair| pair.name == "nvpair" && pair.get("name") == name && pair.get("id") != own)
}

/// The names and values of a set. Their ids are those that Pacemaker's own tools give.
pub(super) fn pairs<'p>(set: &str, pairs: impl IntoIterator<Item = (&'p str, &'p str)>) -> String {
    let mut text = String::new();
    for (name, value) in pairs {
        let _ = writeln!(text, r#"<nvpair id="{set}-{name}" name="{name}" value="{}"/>"#, escape(value));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    const ACTUAL: &str = r#"<configuration>
        <crm_config><cluster_property_set id="options"><nvpair id="a" name="a" value="1"/><nvpair id="b" name="b" value="2"/>
        </cluster_property_set></crm_config>
        <resources><group id="web"><primitive id="fs"/><primitive id="more"/><primitive id="ip"/></group></resources>
        </configuration>"#;

    fn is_contained(wanted: &str) -> bool {
        let wanted = format!("<configuration>{wanted}</configuration>");
        contains(&configuration(ACTUAL.as_bytes()).unwrap(), &configuration(wanted.as_bytes()).unwrap())
    }

    #[test]
    fn contains_ignores_extra_elements() {
        let option = |pair: &str| {
            is_contained(&format!(
                r#"<crm_config><cluster_property_set id="options">{pair}</cluster_property_set></crm_config>"#
            ))
        };
        assert!(option(r#"<nvpair id="b" value="2"/>"#));
        assert!(!option(r#"<nvpair id="b" value="3"/>"#));
        assert!(!option(r#"<nvpair id="c" value="2"/>"#));
    }

    #[test]
    fn contains_requires_group_order() {
        let group = |members: [&str; 2]| {
            let members = members.map(|id| format!(r#"<primitive id="{id}"/>"#)).concat();
            is_contained(&format!(r#"<resources><group id="web">{members}</group></resources>"#))
        };
        assert!(group(["fs", "ip"]));
        assert!(!group(["ip", "fs"]));
    }

    #[test]
    fn attribute_values_are_escaped() {
        assert_eq!(pairs("x", [("a", r#"1"/><&"#)]), "<nvpair id=\"x-a\" name=\"a\" value=\"1&quot;/>&lt;&amp;\"/>\n");
    }
}
