//! Clusters that hatui did not make: they are described, compared with their file and reviewed, and never changed.

mod describe;
mod drift;
mod risks;

use std::collections::BTreeMap;

pub use describe::adopt;
use hatui_parsers::cib::{Entry, configuration};
use hatui_parsers::skeleton::parse_bool;

use super::plan::corosync_conf::{CorosyncConf, PATH};
use super::plan::resource_file::ConfiguredResource;
use super::plan::{Level, Planner};
use super::{Facts, Machine, Probe, Spec};
use crate::observe::read_fence_setup;

/// Whether a machine belongs to a cluster that hatui did not make. The Corosync package's default cluster does not count.
pub(super) fn is_foreign(machine: &Machine) -> bool {
    let is_real =
        |node: &BTreeMap<String, String>| node.get("ring0_addr").is_some_and(|address| address != "127.0.0.1");
    machine.files.get(PATH).is_some_and(|file| file.written.is_none())
        && CorosyncConf::on(machine).is_some_and(|corosync| corosync.nodes.iter().any(is_real))
}

/// The package of LINSTOR on a machine.
pub(super) fn linstor(machine: &Machine) -> Option<&String> {
    machine.packages.keys().find(|name| name.starts_with("linstor-"))
}

/// The line of `/etc/fstab` for a mount point.
pub(super) fn fstab<'a>(machine: &'a Machine, mount: &str) -> Option<&'a str> {
    let mut lines = machine.text("/etc/fstab")?.lines().filter(|line| !line.trim_start().starts_with('#'));
    lines.find(|line| line.split_whitespace().nth(1) == Some(mount))
}

/// Why the machines that were read cannot be described as one cluster, and the fix.
pub fn adoption_obstacle(facts: &Facts) -> Option<(String, String)> {
    let machines: Vec<_> = facts.nodes.iter().filter_map(Probe::read).collect();
    machines.iter().find_map(|machine| {
        let name = &machine.name;
        if linstor(machine).is_some() || machine.unit("linstor-satellite").active {
            return Some((format!("LINSTOR manages DRBD on {name}"), "use the tools of LINSTOR".to_owned()));
        }
        if !machine.is_root {
            return Some((
                format!("not root on {name}"),
                "use root@HOST, or USER@HOST with sudo without a password".to_owned(),
            ));
        }
        let (Some(file), Some(_)) = (CorosyncConf::on(machine), &machine.cib) else {
            return Some((
                format!("{name} has no readable corosync.conf or CIB"),
                format!("on {name}: cibadmin -Q; ls -l {PATH}"),
            ));
        };
        if let Some(other) =
            machines.iter().find(|other| !file.nodes.iter().any(|node| describe::is_same_node(node, other)))
        {
            return Some((
                format!("{} is not in the node list of {name}", other.name),
                "name only nodes of one cluster".to_owned(),
            ));
        }
        let missing =
            file.nodes.iter().find(|node| !machines.iter().any(|other| describe::is_same_node(node, other)))?;
        let missing = missing.get("name").or(missing.get("ring0_addr"))?;
        Some((
            format!("the node {missing} was not read"),
            format!("hatui provision adopt, with all nodes and --node {missing}"),
        ))
    })
}

/// The plan of an adopted cluster: what will break a failover, what differs from the file, and what the file does not contain.
pub(super) fn compare(planner: &mut Planner<'_>) {
    if let Some((what, fix)) = adoption_obstacle(planner.facts) {
        return planner.check(Level::Refused, None, what, fix);
    }
    let text = planner.cib().to_owned();
    let cib = match configuration(text.as_bytes()) {
        Ok(cib) => cib,
        Err(error) => return planner.check(Level::Unread, None, error.to_string(), "crm_verify --live-check"),
    };
    let setup = read_fence_setup(text.as_bytes()).unwrap_or_default();
    risks::check(planner, &cib, &setup);
    match Spec::of(&adopt(planner.facts)) {
        Ok(found) => drift::check(planner, &found, &cib, &setup),
        Err(errors) => {
            for spec_error in errors {
                planner.check(Level::Drift, None, format!("no file can describe the cluster now: {spec_error}"), "");
            }
        }
    }
    let spec = planner.spec;
    let is_known = |agent: &str| agent == "fence_sbd" || spec.agents().any(|named| named.name == agent);
    report_overrides(planner, &cib, &|id| {
        setup.devices.iter().all(|device| device.id.as_str() != id || is_known(&device.agent))
    });
    planner.check(Level::Note, None, "adopted: hatui compares this cluster with its file, and never changes it", "");
}

/// The resources and constraints, without temporary constraints.
fn configured<'c, 'a>(cib: &'c Entry<'a>) -> impl Iterator<Item = &'c Entry<'a>> {
    let constraints = cib.all("constraints").into_iter().flat_map(|all| &all.children);
    let is_permanent = |constraint: &&Entry<'_>| {
        !["cli-", "hatui-", "drbd-fence-by-handler-"].iter().any(|start| constraint.get("id").starts_with(start))
    };
    cib.all("primitive").into_iter().chain(constraints.filter(is_permanent))
}

/// Reports the manual changes in a cluster that hatui made.
pub(super) fn report_manual_changes(planner: &mut Planner<'_>) {
    let files = planner
        .machines
        .iter()
        .flat_map(|machine| &machine.files)
        .filter(|(path, _)| path.starts_with("/etc/hatui/cib-"));
    let recorded: String = files.filter_map(|(_, file)| file.text.as_deref()).collect();
    let text = planner.cib().to_owned();
    if let Ok(cib) = configuration(text.as_bytes()) {
        risks::check_stray_nodes(planner, &cib);
        risks::check_failed_starts(planner, &|id| recorded.contains(&format!("id=\"{id}\"")));
        report_overrides(planner, &cib, &|id| recorded.is_empty() || recorded.contains(&format!("id=\"{id}\"")));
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
        .machines
        .iter()
        .flat_map(ConfiguredResource::all)
        .filter(|file| !file.is_own && !spec.volume_names().any(|name| name == file.name));
    others.extend(resources.map(|file| format!("DRBD {}", file.name)).collect::<std::collections::BTreeSet<_>>());
    if !others.is_empty() {
        planner.check(
            Level::Note,
            None,
            format!("not in the file, so neither compared nor changed: {}", others.join(", ")),
            "",
        );
    }
}
