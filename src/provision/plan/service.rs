//! The resources of the service in Pacemaker: the replicated volume, and a group with its file system, address and units.

use core::fmt::Write as _;

use hatui_parsers::cib::{Value, parameters};

use super::storage::DEVICE;
use super::{Level, Planner, cib};
use crate::provision::{Input, Job, Machine, Place, Spec};
use crate::wire::Argv;

/// An operation: its name, interval and timeout in seconds, and its role if it has one.
type Operation<'a> = (&'a str, u32, u32, &'a str);

pub(super) fn steps(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let pacemaker = planner.machines[0].packages.get("pacemaker");
    // Pacemaker 2.1 renamed the roles.
    let is_old = pacemaker.is_some_and(|version| version.starts_with("2.0.") || version.starts_with("1."));
    let wanted = configuration(spec, if is_old { ["Master", "Slave"] } else { ["Promoted", "Unpromoted"] });
    let is_configured =
        planner.machines.iter().any(|machine| machine.cib.as_ref().is_some_and(|actual| cib::holds(actual, &wanted)));
    let mut before = Vec::new();
    for (at, node) in spec.nodes.iter().enumerate() {
        let fstab = planner.machines[at].files.get("/etc/fstab").and_then(|file| file.text.as_deref());
        let mounts = fstab.unwrap_or_default().lines().filter(|line| !line.trim_start().starts_with('#'));
        if mounts.filter_map(|line| line.split_whitespace().nth(1)).any(|mount| mount == spec.volume.mount) {
            let what = format!("{} is in /etc/fstab, but Pacemaker mounts it", spec.volume.mount);
            planner.check(Level::Refused, Some(&node.name), what, "remove the line from /etc/fstab");
        }
        for name in &spec.service.units {
            let unit = planner.machines[at].units.get(name).copied();
            if unit.is_none() {
                check_missing(planner, at, name);
            }
            let unit = unit.unwrap_or_default();
            // Before Pacemaker starts it, it must not run.
            if unit.enabled || (unit.active && !is_configured) {
                let argv = Argv::new("systemctl").arg("disable").args((!is_configured).then_some("--now")).arg(name);
                let words = format!("disable {name}: Pacemaker starts it");
                before.push(planner.step(Place::Node(at), words, Job::Run(argv, Input::Empty), 2));
            }
        }
    }
    if is_configured {
        let is_primary = |machine: &Machine| {
            machine.drbd.replicas.get(&spec.volume.name).is_some_and(|replica| replica.role == "Primary")
        };
        if !planner.machines.iter().any(is_primary) {
            let what = format!("the service does not run: {} is Primary on no node", spec.volume.name);
            planner.check(Level::Warning, None, what, "hatui status");
        }
        return;
    }
    for at in [0, 1] {
        let argv = Argv::new("mkdir").args(["-p", &spec.volume.mount]);
        let words = format!("create the mount point {}", spec.volume.mount);
        before.push(planner.step(Place::Node(at), words, Job::Run(argv, Input::Empty), 1));
    }
    let argv = Argv::new("cibadmin").args(["--modify", "--allow-create", "--xml-pipe"]);
    let configured = planner.step(Place::Node(0), "configure the service", Job::Run(argv, Input::Text(wanted)), 1);
    planner.after(configured, &before);
    let argv = Argv::new("crm_resource").args(["--wait", "--timeout=300s"]);
    planner.step(Place::Node(0), "wait until the service runs", Job::Run(argv, Input::Empty), 30);
}

/// Reports a unit that does not exist, unless a package is still to be installed.
fn check_missing(planner: &mut Planner<'_>, at: usize, unit: &str) {
    let (spec, installed) = (planner.spec, &planner.machines[at].packages);
    if spec.service.packages.iter().any(|package| !installed.contains_key(package)) {
        return;
    }
    let (level, what) = if planner.facts.nodes[at].read().is_some() {
        (Level::Refused, format!("{unit} does not exist"))
    } else {
        (Level::Warning, format!("{unit} does not exist on a new machine, unless its image contains it"))
    };
    let package = unit.split(['.', '@']).next().unwrap_or_default();
    let fix = format!("add its package under [[service]] in the cluster file, for example: packages = [\"{package}\"]");
    planner.check(level, Some(&spec.nodes[at].name), what, fix);
}

/// Whether Pacemaker manages the DRBD resource of a volume.
pub(super) fn manages(machine: &Machine, volume: &str) -> bool {
    let Some(cib) = &machine.cib else { return false };
    // In doubt it does.
    parameters(cib.as_bytes()).map_or(true, |primitives| {
        primitives.iter().flat_map(|primitive| &primitive.properties).any(|pair| {
            pair.name.as_deref() == Some("drbd_resource") && pair.value.as_ref().and_then(Value::plain) == Some(volume)
        })
    })
}

/// The id of the DRBD resource in Pacemaker.
pub(super) fn drbd_id(spec: &Spec) -> String {
    format!("{}-drbd", spec.volume.name)
}

/// The configuration of the service, to be merged by id. The checked values of a specification need no quoting.
fn configuration(spec: &Spec, [promoted, unpromoted]: [&str; 2]) -> String {
    let volume = spec.volume.name.as_str();
    let meta = [("promotable", "true"), ("notify", "true"), ("clone-max", "2"), ("interleave", "true")];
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
    let drbd = primitive(&drbd_id(spec), agent, &[("drbd_resource", volume)], &operations);
    format!(
        r#"<configuration>
<resources>
<clone id="{volume}-clone">
<meta_attributes id="{volume}-clone-meta_attributes">
{meta}</meta_attributes>
{drbd}</clone>
<group id="{volume}-group">
{}</group>
</resources>
<constraints>
<rsc_colocation id="{volume}-with-promoted" rsc="{volume}-group" with-rsc="{volume}-clone" with-rsc-role="{promoted}" score="INFINITY"/>
<rsc_order id="{volume}-after-promote" first="{volume}-clone" first-action="promote" then="{volume}-group" then-action="start"/>
</constraints>
</configuration>
"#,
        members(spec)
    )
}

/// The members of the group, in the order of their start.
fn members(spec: &Spec) -> String {
    let volume = &spec.volume;
    let parameters = [("device", DEVICE), ("directory", volume.mount.as_str()), ("fstype", volume.filesystem.word())];
    let operations = [("start", 0, 120, ""), ("stop", 0, 60, ""), ("monitor", 20, 40, "")];
    let agent = r#"class="ocf" provider="heartbeat" type="Filesystem""#;
    let mut members = primitive(&format!("{}-fs", volume.name), agent, &parameters, &operations);
    if let Some(net) = spec.service.address {
        let (ip, prefix) = (net.address.to_string(), net.prefix.to_string());
        let parameters = [("ip", ip.as_str()), ("cidr_netmask", prefix.as_str())];
        let operations = [("start", 0, 60, ""), ("stop", 0, 60, ""), ("monitor", 10, 60, "")];
        let agent = r#"class="ocf" provider="heartbeat" type="IPaddr2""#;
        members += &primitive(&format!("{}-ip", volume.name), agent, &parameters, &operations);
    }
    for unit in &spec.service.units {
        let name = unit.trim_end_matches(".service");
        let id = name.replace(|c: char| !c.is_ascii_alphanumeric() && !"-_.".contains(c), "_");
        let operations = [("start", 0, 100, ""), ("stop", 0, 100, ""), ("monitor", 30, 100, "")];
        let agent = format!(r#"class="systemd" type="{name}""#);
        members += &primitive(&format!("{}-{id}", volume.name), &agent, &[], &operations);
    }
    members
}

fn primitive(id: &str, agent: &str, parameters: &[(&str, &str)], operations: &[Operation<'_>]) -> String {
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
