//! The resources of the service in Pacemaker: the replicated volume, and a group with its file system, address and units.

use core::fmt::Write as _;

use super::{Level, Planner, cib, resource_file, restart, storage};
use crate::provision::{Input, Job, MachineId, Probe, Volume};
use crate::wire::Argv;

/// An operation: its name, interval and timeout in seconds, and its role if it has one.
type OperationSpec<'a> = (&'a str, u32, u32, &'a str);

/// The name of the part of the CIB for a volume.
pub(super) fn cib_part_name(volume: &str) -> String {
    format!("service-{volume}")
}

pub(super) fn steps(planner: &mut Planner<'_>, volumes: &[&Volume]) {
    for volume in volumes {
        let name = &volume.name;
        let change = cib::CibDiff::of(planner, &cib_part_name(name), configuration(planner, volume));
        for &index in &volume.nodes {
            prepare(planner, volume, index, &change);
        }
        let (stops, runs) = (&change.stops, planner.active_node(name).is_some());
        // After a restart of the cluster the service runs again, and is then stopped a second time.
        let ran = planner.facts.nodes.iter().filter_map(Probe::read).any(|machine| machine.replica(name).is_primary());
        if ran && !stops.is_empty() {
            restart::require_managed(planner);
            let what = format!("{name} down for about 30 s: the change stops {}", stops.join(", "));
            planner.check(Level::Downtime, None, what, "");
        }
        if change.is_due() {
            if !planner.cib().has_services() {
                planner.mark_as_new();
            }
            planner.barrier();
            // An old unit can use the port of a new one.
            change.delete(planner, true);
            if runs && !change.is_recorded(planner) {
                let what =
                    format!("no record of what hatui configured for {name}: resources that the file has lost stay");
                planner.check(Level::Warning, None, what, "apply the unchanged file first");
            }
            change.add(planner, &format!("the service of {name}"));
            cib::wait(planner, &format!("the service of {name} runs"), 30);
        } else if !runs && planner.leader().is_some() {
            let what = format!("the service does not run: {name} is Primary on no node");
            planner.check(Level::Warning, None, what, "hatui status");
        }
        change.record(planner);
    }
}

/// Leaves the mount point and the units on a node to Pacemaker.
fn prepare(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, change: &cib::CibDiff) {
    let (place, mount) = (MachineId::Node(node_index), &volume.mount);
    if planner.machines[node_index].fstab_line(mount).is_some() {
        planner.refuse(
            node_index,
            format!("{mount} is in /etc/fstab, but Pacemaker mounts it"),
            "remove the line from /etc/fstab",
        );
    }
    for name in &volume.service.units {
        if !planner.machines[node_index].units.contains_key(name) {
            check_missing(planner, volume, node_index, name);
        }
        let unit = planner.machines[node_index].unit(name);
        // The unit must not run before Pacemaker starts it.
        let is_new = planner.cib().find(&unit_id(volume, name)).is_none();
        if is_new && planner.cib().resource_of_unit(name).is_some() {
            planner.refuse(
                node_index,
                format!("{name} is in Pacemaker already, outside the service of {}", volume.name),
                "remove it there first",
            );
        }
        if unit.enabled || (unit.active && is_new) {
            let argv = Argv::new("systemctl").arg("disable").args(is_new.then_some("--now")).arg(name);
            planner.step(place, format!("disable {name}: Pacemaker starts it"), Job::Run(argv, Input::Empty), 2);
        }
    }
    if change.is_due() || !planner.machines[node_index].files.contains_key(change.path()) {
        planner.step(place, format!("create the mount point {mount}"), Job::run("mkdir", &["-p", mount]), 1);
    }
}

/// Reports a unit that does not exist, unless a package is still to be installed.
fn check_missing(planner: &mut Planner<'_>, volume: &Volume, node_index: usize, unit: &str) {
    let (spec, installed) = (planner.spec, &planner.machines[node_index].packages);
    if volume.service.packages.iter().any(|package| !installed.contains_key(package)) {
        return;
    }
    let (level, what) = if planner.facts.nodes[node_index].read().is_some() {
        (Level::Refused, format!("{unit} does not exist"))
    } else {
        (Level::Warning, format!("{unit} does not exist on a new machine, unless its image contains it"))
    };
    let package = unit.split(['.', '@']).next().unwrap_or_default();
    let fix = format!("add its package under [[service]] in the cluster file, for example: packages = [\"{package}\"]");
    planner.check(level, Some(&spec.nodes[node_index].name), what, fix);
}

fn unit_id(volume: &Volume, unit: &str) -> String {
    let name = unit.trim_end_matches(".service");
    format!("{}-{}", volume.name, name.replace(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c), "_"))
}

/// The constraints that keep a service off the nodes without a copy. Its programs may be missing there, so that it is not even
/// looked for.
fn bans(planner: &Planner<'_>, volume: &Volume, promoted: &str) -> String {
    let (mut xml, never) = (String::new(), r#" resource-discovery="never""#);
    for (index, node) in planner.spec.nodes.iter().enumerate().filter(|(index, _)| !volume.nodes.contains(index)) {
        let role = format!(r#" role="{promoted}""#);
        let clone = if volume.tiebreaker == Some(index) {
            ("clone", "unpromoted", role.as_str())
        } else {
            ("clone", "not", never)
        };
        for (kind, relation, more) in [clone, ("group", "not", never)] {
            let resource = format!("{}-{kind}", volume.name);
            xml += &cib::ban(&format!("{resource}-{relation}-on-{}", node.name), &resource, &node.name, more);
        }
    }
    xml
}

/// The configuration of a service, to be merged by id. The checked values of a specification need no quoting.
fn configuration(planner: &Planner<'_>, volume: &Volume) -> String {
    let pacemaker = planner.machines[0].packages.get("pacemaker");
    // Pacemaker 2.1 renamed the roles.
    let is_old = pacemaker.is_some_and(|version| version.starts_with("2.0.") || version.starts_with("1."));
    let [promoted, unpromoted] = if is_old { ["Master", "Slave"] } else { ["Promoted", "Unpromoted"] };
    let (members, bans) = (members(volume, &resource_file::device(planner, volume)), bans(planner, volume, promoted));
    // After a kernel update without the module, the start then fails with a clear reason.
    let required = storage::uses_drbd9(planner, volume).then_some(("require_drbd_module_version_ge", "9.0.0"));
    let (count, volume) = (volume.members().len().to_string(), volume.name.as_str());
    let parameters: Vec<_> = [("drbd_resource", volume)].into_iter().chain(required).collect();
    let meta = [("promotable", "true"), ("notify", "true"), ("clone-max", count.as_str()), ("interleave", "true")];
    let meta = cib::pairs(&format!("{volume}-clone-meta_attributes"), meta);
    // DRBD's fence-peer handler can take 90 s, and the promotion waits for it.
    let operations = [
        ("start", 0, 240, ""),
        ("stop", 0, 100, ""),
        ("promote", 0, 120, ""),
        ("demote", 0, 90, ""),
        ("notify", 0, 90, ""),
        // A timeout restarts the service: a busy node needs a reserve.
        ("monitor", 10, 60, promoted),
        ("monitor", 20, 60, unpromoted),
    ];
    let agent = r#"class="ocf" provider="linbit" type="drbd""#;
    let drbd = primitive(&format!("{volume}-drbd"), agent, &parameters, &operations);
    format!(
        r#"<configuration>
<resources>
<clone id="{volume}-clone">
<meta_attributes id="{volume}-clone-meta_attributes">
{meta}</meta_attributes>
{drbd}</clone>
<group id="{volume}-group">
{members}</group>
</resources>
<constraints>
<rsc_colocation id="{volume}-with-promoted" rsc="{volume}-group" with-rsc="{volume}-clone" with-rsc-role="{promoted}" score="INFINITY"/>
<rsc_order id="{volume}-after-promote" first="{volume}-clone" first-action="promote" then="{volume}-group" then-action="start"/>
{bans}</constraints>
</configuration>
"#
    )
}

/// The members of the group, in the order of their start.
fn members(volume: &Volume, device: &str) -> String {
    let limit = |default: u32| volume.service.timeout.unwrap_or(default);
    let parameters = [("device", device), ("directory", volume.mount.as_str()), ("fstype", volume.filesystem.word())];
    // A mount can wait for the fence-peer handler.
    let operations = [("start", 0, limit(0).max(120), ""), ("stop", 0, limit(60), ""), ("monitor", 20, 40, "")];
    let agent = r#"class="ocf" provider="heartbeat" type="Filesystem""#;
    let mut members = primitive(&format!("{}-fs", volume.name), agent, &parameters, &operations);
    if let Some(net) = volume.service.address {
        let (ip, prefix) = (net.address.to_string(), net.prefix.to_string());
        let parameters = [("ip", ip.as_str()), ("cidr_netmask", prefix.as_str())];
        let operations = [("start", 0, limit(60), ""), ("stop", 0, limit(60), ""), ("monitor", 10, 60, "")];
        let agent = r#"class="ocf" provider="heartbeat" type="IPaddr2""#;
        members += &primitive(&format!("{}-ip", volume.name), agent, &parameters, &operations);
    }
    for unit in &volume.service.units {
        let name = unit.trim_end_matches(".service");
        let operations = [("start", 0, limit(100), ""), ("stop", 0, limit(100), ""), ("monitor", 30, 100, "")];
        let agent = format!(r#"class="systemd" type="{name}""#);
        members += &primitive(&unit_id(volume, unit), &agent, &[], &operations);
    }
    members
}

fn primitive(id: &str, agent: &str, parameters: &[(&str, &str)], operations: &[OperationSpec<'_>]) -> String {
    let mut xml = format!("<primitive id=\"{id}\" {agent}>\n");
    if !parameters.is_empty() {
        let set = format!("{id}-instance_attributes");
        let pairs = cib::pairs(&set, parameters.iter().copied());
        let _ = writeln!(xml, "<instance_attributes id=\"{set}\">\n{pairs}</instance_attributes>");
    }
    xml += "<operations>\n";
    for (name, interval, timeout, role) in operations {
        let role = if role.is_empty() { String::new() } else { format!(" role=\"{role}\"") };
        let (id, times) =
            (format!("{id}-{name}-{interval}s"), format!("interval=\"{interval}s\" timeout=\"{timeout}s\""));
        let _ = writeln!(xml, "<op id=\"{id}\" name=\"{name}\" {times}{role}/>");
    }
    xml + "</operations>\n</primitive>\n"
}
