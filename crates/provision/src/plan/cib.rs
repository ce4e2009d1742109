//! Pacemaker's configuration: writing parts of it, and finding out whether they are there.
//!
//! It is merged three ways. Each node keeps the parts that hatui configured last, and only what is in them is ever
//! deleted.

use std::collections::BTreeSet;

use super::{Level, Planner};
use crate::model::HANDLER_PREFIX;
use crate::model::tools::cib::{CibChange, CibDocument, CibElement, CibXml, SetKind, changes};
use crate::model::tools::known_agents::KnownAgent;
use crate::observe::read_cib;
use crate::wire::Argv;
use crate::{Input, Job, MachineId};

/// How the id of the set ends that stops a resource before its deletion.
const STOP_SET: &str = ".before-deletion";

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
    /// The ids of what hatui configured, someone changed, and this would restore.
    drifted: Vec<String>,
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
        let path = record_path(name);
        let before: BTreeSet<&str> = planner.machines.iter().filter_map(|machine| machine.text(&path)).collect();
        let mut is_missing = true;
        let mut drifted = Vec::new();
        let (mut stale, mut dependents, mut stops) = (Vec::new(), Vec::new(), Vec::new());
        if let (Some(actual), Ok(wanted)) = (planner.cib().root(), read_cib(wanted.as_bytes())) {
            let records: Vec<_> = before.iter().filter_map(|text| read_cib(text.as_bytes()).ok()).collect();
            let before: Vec<_> = records.iter().map(CibDocument::configuration).collect();
            let wanted = wanted.configuration();
            is_missing = !contains(actual, wanted);
            if !before.is_empty() {
                drifted = lacking_ids(actual, wanted);
            }
            for record in &before {
                let changed = lacking_ids(actual, *record);
                drifted.retain(|id| changed.contains(id));
            }
            // The ids of nodes are numbers.
            for section in actual.children().filter(|section| section.name() != "nodes") {
                find_stale(section, &before, wanted, &mut stale);
            }
            stale.reverse();
            let is_other = |id: &&str| {
                !id.is_empty()
                    && !id.starts_with(HANDLER_PREFIX)
                    && !id.contains(STOP_SET)
                    && before.iter().chain([&wanted]).all(|own| own.find(id).is_none())
            };
            dependents = stale
                .iter()
                .flat_map(|(_, id)| dependents_of(actual, id, wanted.find(id).is_some()))
                .filter(is_other)
                .map(str::to_owned)
                .collect();
            let is_stopped = |current: &CibElement<'_>| {
                stale.iter().any(|(_, id)| id == current.id())
                    || wanted.find(current.id()).is_some_and(|new| has_other_parameters(*current, new))
            };
            stops =
                actual.all("primitive").into_iter().filter(is_stopped).map(|current| current.id().to_owned()).collect();
        }
        Self { path, wanted, is_missing, drifted, stale, dependents, stops }
    }

    /// Whether the configuration must change.
    pub(super) fn is_due(&self) -> bool {
        self.is_missing || !self.stale.is_empty()
    }

    /// Adds what is missing. `what`: `the fence devices`.
    pub(super) fn add(&self, planner: &mut Planner<'_>, what: &str) {
        if !self.drifted.is_empty() {
            let what = format!("the configuration of {what} was changed by hand: the change will be lost");
            let fix = format!("to keep it, make it in the cluster file too: {}", self.drifted.join(", "));
            planner.check(Level::Warning, None, what, fix);
        }
        if self.is_missing {
            planner.step(planner.leader_place(), format!("configure {what}"), modify(self.wanted.clone()), 1);
        }
    }

    /// Whether an element is wanted in this part, or is deleted from it.
    pub(super) fn is_about(&self, id: &str) -> bool {
        self.stale.iter().any(|(_, stale)| stale == id) || ids(&self.wanted).iter().any(|wanted| wanted == id)
    }

    /// The XML of this part.
    pub(super) fn wanted(&self) -> &str {
        &self.wanted
    }

    /// Deletes what is not wanted any more. `waits`: whether each resource stops before it is deleted, because Pacemaker stops
    /// deleted resources in any order, and allows each only 20 s.
    pub(super) fn delete(&self, planner: &mut Planner<'_>, waits: bool) {
        if !self.dependents.is_empty() {
            let what = format!(
                "the change would delete or break what hatui did not configure: {}",
                self.dependents.join(", ")
            );
            planner.check(Level::Refused, None, what, "delete that from the CIB first, and add it again afterwards");
        }
        for (name, id) in &self.stale {
            if waits && name == "primitive" {
                planner.step(planner.leader_place(), format!("stop {id}"), stop(id), 1);
                wait(planner, &format!("{id} has stopped"), 10);
            }
            planner.step(planner.leader_place(), format!("delete {id} from the CIB"), delete(name, id), 1);
        }
    }

    /// Records the part on all nodes, after the other steps.
    pub(super) fn record(&self, planner: &mut Planner<'_>) {
        let (spec, path, lead) = (planner.spec, &self.path, planner.leader().unwrap_or_default());
        // The order of the cluster file changes only the order of the elements.
        let is_same = |text: &str| match (read_cib(text.as_bytes()), read_cib(self.wanted.as_bytes())) {
            (Ok(recorded), Ok(wanted)) => changes(recorded.root(), wanted.root()).into_iter().all(is_harmless_move),
            _ => false,
        };
        // Any parameter of a fence device can be a key.
        let has_devices = read_cib(self.wanted.as_bytes())
            .is_ok_and(|part| part.root().all("primitive").into_iter().any(CibElement::is_fence_device));
        let mode = if has_devices { 0o600 } else { 0o644 };
        let is_old = |index: &usize| {
            let machine = &planner.machines[*index];
            let is_exposed = has_devices && machine.files.get(path).is_some_and(|file| file.is_public);
            !machine.text(path).is_some_and(is_same) || (is_exposed && planner.adds_precautions())
        };
        let old: Vec<_> = spec.node_indexes().filter(is_old).collect();
        let written = old.contains(&lead).then(|| planner.write(lead, path, &self.wanted, mode));
        for index in old.into_iter().filter(|index| *index != lead) {
            let description = format!("copy {path} from {}", spec.nodes[lead].name);
            let copied = planner.step(
                MachineId::Node(index),
                description,
                Job::copy(MachineId::Node(lead), path, path, mode),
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

fn record_path(name: &str) -> String {
    format!("/etc/hatui/cib-{name}.xml")
}

/// The ids of what hatui configured last in the part with this name.
pub(super) fn recorded_ids(planner: &Planner<'_>, name: &str) -> Vec<String> {
    let path = record_path(name);
    planner.inventory.nodes().filter_map(|node| node.report.text(&path)).flat_map(ids).collect()
}

/// Collects the elements below `actual` that hatui configured before, and that are not wanted there.
fn find_stale(
    actual: CibElement<'_>,
    before: &[CibElement<'_>],
    wanted: CibElement<'_>,
    stale: &mut Vec<(String, String)>,
) {
    // New members of a group are added at its end: those that must follow them are added again.
    let group = wanted.find(actual.id()).filter(|_| actual.name() == "group");
    let mut members =
        group.into_iter().flat_map(CibElement::children).filter(|member| member.name() == "primitive").peekable();
    for child in actual.children() {
        let id = child.id();
        let is_stale = match wanted.find(id) {
            _ if id.is_empty() => false,
            // Merged into the other class, it would keep its provider, and be stopped without its parameters.
            Some(new) if new.get("class") != child.get("class") => true,
            Some(_) => {
                group.is_some() && child.name() == "primitive" && members.next_if(|member| member.id() == id).is_none()
            }
            // An interrupted run has stopped a resource that is to stay after all.
            None if id.ends_with(STOP_SET) => wanted.find(actual.id()).is_some(),
            None => before.iter().any(|before| before.find(id).is_some()),
        };
        if is_stale {
            stale.push((child.name().to_owned(), id.to_owned()));
        } else {
            find_stale(child, before, wanted, stale);
        }
    }
}

/// The ids of the resources in an element and of the constraints on them; if it `is_recreated`, also of their settings.
fn dependents_of<'c>(actual: CibElement<'c>, id: &str, is_recreated: bool) -> Vec<&'c str> {
    let Some(deleted) = actual.find(id) else { return Vec::new() };
    let refers_to =
        |part: CibElement<'_>| part.attributes().any(|(_, value)| !value.is_empty() && deleted.find(value).is_some());
    let constraints =
        actual.all("constraints").into_iter().flat_map(CibElement::children).filter(|one| one.tree().any(refers_to));
    let inner = deleted
        .tree()
        .filter(|one| one.name() == "primitive" || (is_recreated && matches!(one.name(), "nvpair" | "op")));
    constraints.chain(inner).map(CibElement::id).collect()
}

/// The ids of all elements in the XML of a part.
pub(super) fn ids(xml: &str) -> Vec<String> {
    let Ok(part) = read_cib(xml.as_bytes()) else { return Vec::new() };
    part.root().tree().map(|entry| entry.id().to_owned()).filter(|id| !id.is_empty()).collect()
}

/// Merges XML into the CIB, by ids.
pub(super) fn modify(xml: String) -> Job {
    Job::Run(Argv::new("cibadmin").args(["--modify", "--allow-create", "--xml-pipe"]), Input::Text(xml))
}

fn stop(primitive: &str) -> Job {
    let set = CibXml::set(SetKind::Meta, &format!("{primitive}{STOP_SET}"), [("target-role", "Stopped")]);
    let xml = CibXml::with_id("primitive", primitive).child(set.attribute("score", "INFINITY"));
    Job::run("cibadmin", &["--modify", "--xml-text", &xml.into_line()])
}

/// Deletes an element, if it exists.
pub(super) fn delete(name: &str, id: &str) -> Job {
    Job::run("cibadmin", &["--delete", "--xml-text", CibXml::with_id(name, id).into_text().trim_end()])
}

/// Waits until Pacemaker has nothing left to do. `seconds`: how long that normally takes.
pub(super) fn wait(planner: &mut Planner<'_>, until: &str, seconds: u64) {
    let own = planner.spec.volumes.iter().map(super::service::further_seconds);
    let limit = 300 + own.max().unwrap_or_default();
    let job = Job::run("crm_resource", &["--wait", &format!("--timeout={limit}s")]);
    planner.step(planner.leader_place(), format!("wait until {until}"), job, seconds);
}

/// Whether a configuration contains all elements and attributes of `wanted`, whatever else it contains. Elements with an id are
/// the same if the id is. The members of groups and resource sets must have the same order.
fn contains(actual: CibElement<'_>, wanted: CibElement<'_>) -> bool {
    lacking_ids(actual, wanted).is_empty()
}

/// The ids of the elements for which [`contains`] fails; for one without an id, its name.
fn lacking_ids(actual: CibElement<'_>, wanted: CibElement<'_>) -> Vec<String> {
    let lacking = changes(actual, wanted).into_iter().filter(|change| !is_tolerated(*change)).map(CibChange::element);
    lacking.map(|element| element.attribute("id").unwrap_or(element.name()).to_owned()).collect()
}

fn is_tolerated(change: CibChange<'_>) -> bool {
    match change {
        CibChange::Removed(_) => true,
        CibChange::Modified { old, new } => old.has_attributes_of(new),
        CibChange::Added(_) | CibChange::Moved(_) => is_harmless_move(change),
    }
}

/// Whether an element has only moved, and is no member of a group or resource set.
fn is_harmless_move(change: CibChange<'_>) -> bool {
    let CibChange::Moved(element) = change else { return false };
    !matches!(
        (element.parent().map(CibElement::name), element.name()),
        (Some("group"), "primitive") | (Some("resource_set"), _)
    )
}

/// Whether a primitive shall get a parameter that it lacks, or another value for one.
fn has_other_parameters(current: CibElement<'_>, wanted: CibElement<'_>) -> bool {
    let present = current.possible_settings(SetKind::Instance);
    let mut settings = wanted.possible_settings(SetKind::Instance).into_iter();
    settings.any(|new| !present.iter().any(|old| old.name == new.name && old.value == new.value))
}

/// The XML of a part with these sections.
pub(super) fn part(sections: impl IntoIterator<Item = CibXml>) -> String {
    CibXml::new("configuration").children(sections).into_text()
}

/// The section with these options of the cluster.
pub(super) fn options<'p>(options: impl IntoIterator<Item = (&'p str, &'p str)>) -> CibXml {
    CibXml::new("crm_config").child(CibXml::set(SetKind::Options, "cib-bootstrap-options", options))
}

pub(super) fn ocf_primitive(id: &str, agent: KnownAgent) -> CibXml {
    CibXml::with_id("primitive", id)
        .attribute("class", "ocf")
        .attribute("provider", agent.provider())
        .attribute("type", agent.name())
}

/// The set with the parameters of a primitive.
pub(super) fn parameters<'p>(id: &str, parameters: impl IntoIterator<Item = (&'p str, &'p str)>) -> CibXml {
    CibXml::set(SetKind::Instance, &format!("{id}-instance_attributes"), parameters)
}

/// An operation of a primitive, with a timeout in seconds.
pub(super) fn operation(id: &str, name: &str, interval: &str, timeout: u32) -> CibXml {
    CibXml::with_id("op", &format!("{id}-{name}-{interval}"))
        .attribute("name", name)
        .attribute("interval", interval)
        .attribute("timeout", &format!("{timeout}s"))
}

/// A constraint that keeps a resource off a node.
pub(super) fn ban(id: &str, resource: &str, node: &str) -> CibXml {
    CibXml::with_id("rsc_location", id)
        .attribute("rsc", resource)
        .attribute("node", node)
        .attribute("score", "-INFINITY")
}

/// A ban with which the resource is not even looked for on the node: its programs may be missing there.
pub(super) fn ban_without_probe(id: &str, resource: &str, node: &str) -> CibXml {
    ban(id, resource, node).attribute("resource-discovery", "never")
}

/// After this many failures on a node, a service moves.
const MIGRATION_THRESHOLD: u32 = 3;

/// After this many seconds without a new one, the failures of a resource are forgotten.
const FAILURE_TIMEOUT: u32 = 900;

/// The `migration-threshold` of a resource; `None`: hatui sets none.
pub(super) fn migration_threshold(planner: &Planner<'_>, id: &str) -> Option<u32> {
    let default = || takes_default(planner, id, "migration-threshold").then_some(MIGRATION_THRESHOLD);
    planner.spec.failover.migration_threshold.or_else(default)
}

/// The meta attributes with which a resource recovers from failures. `moves`: whether it leaves a node on which it keeps failing.
pub(super) fn failure_settings(planner: &Planner<'_>, id: &str, moves: bool) -> Option<CibXml> {
    let default = || takes_default(planner, id, "failure-timeout").then_some(FAILURE_TIMEOUT);
    let timeout = planner
        .spec
        .failover
        .failure_timeout
        .or_else(default)
        .map(|seconds| ("failure-timeout", format!("{seconds}s")));
    let threshold =
        migration_threshold(planner, id).filter(|_| moves).map(|count| ("migration-threshold", count.to_string()));
    let settings: Vec<_> = threshold.into_iter().chain(timeout).collect();
    let pairs = settings.iter().map(|(name, value)| (*name, value.as_str()));
    (!settings.is_empty()).then(|| CibXml::set(SetKind::Meta, &format!("{id}.failover"), pairs))
}

/// Whether a resource gets hatui's default for a meta attribute: not if the operator has set it there, or for all resources.
fn takes_default(planner: &Planner<'_>, id: &str, name: &str) -> bool {
    let (cib, own) = (planner.cib(), format!("{id}.failover-{name}"));
    let places = cib.all("rsc_defaults").into_iter().chain(cib.find(id));
    let mut pairs = places.flat_map(CibElement::children).flat_map(CibElement::children);
    planner.upgrades() && !pairs.any(|pair| pair.name() == "nvpair" && pair.get("name") == name && pair.id() != own)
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
        contains(read_cib(ACTUAL.as_bytes()).unwrap().root(), read_cib(wanted.as_bytes()).unwrap().root())
    }

    #[test]
    fn contains_ignores_extra_elements() {
        let option = |pair: &str| {
            is_contained(&format!(
                r#"<crm_config><cluster_property_set id="options">{pair}</cluster_property_set></crm_config>"#
            ))
        };
        assert!(option(r#"<nvpair id="b" name="b" value="2"/>"#));
        assert!(!option(r#"<nvpair id="b" name="b" value="3"/>"#));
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
        assert_eq!(
            CibXml::pair("x", "a", r#"1"/><&"#).into_text(),
            "<nvpair id=\"x-a\" name=\"a\" value=\"1&quot;/>&lt;&amp;\"/>\n"
        );
    }
}
