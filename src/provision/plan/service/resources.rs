//! The XML of a service: the replicated volume, and a group with its file system, address and units.

use core::fmt::Write as _;

use super::{card, mount_point};
use crate::provision::Volume;
use crate::provision::plan::{Planner, cib, module, resource_file, storage};

/// An operation: its name, interval and timeout in seconds, and its role if it has one.
type OperationSpec<'a> = (&'a str, u32, u32, &'a str);

pub(super) fn unit_id(volume: &Volume, unit: &str) -> String {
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
pub(super) fn configuration(planner: &Planner<'_>, volume: &Volume) -> String {
    let pacemaker = planner.machines[0].packages.get("pacemaker");
    // Pacemaker 2.1 renamed the roles.
    let is_old = pacemaker.is_some_and(|version| version.starts_with("2.0.") || version.starts_with("1."));
    let [promoted, unpromoted] = if is_old { ["Master", "Slave"] } else { ["Promoted", "Unpromoted"] };
    let (members, bans) = (members(planner, volume), bans(planner, volume, promoted));
    let card = card::configuration(planner, volume);
    let (monitor, needs_card) = (card.resources, card.constraints);
    let clone_recovery = cib::failure_settings(planner, &format!("{}-clone", volume.name), false);
    let group_recovery = cib::failure_settings(planner, &format!("{}-group", volume.name), true);
    // After a kernel update without the module, the start then fails with a clear reason.
    let required = storage::uses_drbd9(planner, volume).then_some(("require_drbd_module_version_ge", "9.0.0"));
    let is_refused = required.is_some() && planner.machines.iter().any(module::agent_refuses_new_modules);
    let allowed = is_refused.then_some(("require_drbd_module_version_lt", "10.0.0"));
    let (count, volume) = (volume.members().len().to_string(), volume.name.as_str());
    let parameters: Vec<_> = [("drbd_resource", volume)].into_iter().chain(required).chain(allowed).collect();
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
{clone_recovery}{drbd}</clone>
<group id="{volume}-group">
{group_recovery}{members}</group>
{monitor}</resources>
<constraints>
<rsc_colocation id="{volume}-with-promoted" rsc="{volume}-group" with-rsc="{volume}-clone" with-rsc-role="{promoted}" score="INFINITY"/>
<rsc_order id="{volume}-after-promote" first="{volume}-clone" first-action="promote" then="{volume}-group" then-action="start"/>
{bans}{needs_card}</constraints>
</configuration>
"#
    )
}

/// The members of the group, in the order of their start.
fn members(planner: &Planner<'_>, volume: &Volume) -> String {
    let device = &*resource_file::device(planner, volume);
    let limit = |default: u32| volume.service.timeout.unwrap_or(default);
    let parameters = [("device", device), ("directory", volume.mount.as_str()), ("fstype", volume.filesystem.word())];
    // A mount can wait for the fence-peer handler.
    let operations = [("start", 0, limit(0).max(120), ""), ("stop", 0, limit(60), ""), ("monitor", 20, 40, "")];
    let agent = r#"class="ocf" provider="heartbeat" type="Filesystem""#;
    let id = format!("{}-fs", volume.name);
    let checks_writes = planner.spec.failover.write_check
        && planner.upgrades()
        && !mount_point::would_fail_write_check(planner, volume);
    let write_check = if checks_writes { write_check(&id) } else { String::new() };
    let mut members = primitive_with(&id, agent, &parameters, &operations, &write_check);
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

/// A second monitor, which writes a file: the first one does not notice a file system that has become read-only. Writes stand
/// still while DRBD's fence-peer handler runs, for up to 90 s.
fn write_check(id: &str) -> String {
    let set = format!("{id}.write-level");
    format!(
        "<op id=\"{id}.write\" name=\"monitor\" interval=\"60s\" timeout=\"150s\">\n<instance_attributes id=\"{set}\">\n{}</instance_attributes>\n</op>\n",
        cib::pairs(&set, [("OCF_CHECK_LEVEL", "20")])
    )
}

fn primitive(id: &str, agent: &str, parameters: &[(&str, &str)], operations: &[OperationSpec<'_>]) -> String {
    primitive_with(id, agent, parameters, operations, "")
}

/// `more`: the XML of other operations.
fn primitive_with(
    id: &str,
    agent: &str,
    parameters: &[(&str, &str)],
    operations: &[OperationSpec<'_>],
    more: &str,
) -> String {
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
    xml + more + "</operations>\n</primitive>\n"
}
