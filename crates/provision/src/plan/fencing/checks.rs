//! What the fence devices cannot do, and how long fencing takes.

use std::collections::BTreeMap;

use super::{PlannedDevice, SCRIPTS, delay, detection_time, devices, timeout};
use crate::Sbd;
use crate::model::NodeName;
use crate::model::tools::cib::CibElement;
use crate::model::tools::fencing::call::HOST_ARGUMENT;
use crate::model::tools::fencing::evidence::{Identities, NodeDevice};
use crate::model::tools::fencing::identity::MachineIdentity;
use crate::model::tools::known_agents::{FenceTool, FenceTraits};
use crate::observe::fence_setup;
use crate::observe::setup::plugs::DeviceReader;
use crate::plan::{Level, Planner};
use crate::spec::{Agent, Secret, Value};

/// The time to turn off a node, in seconds.
pub(in crate::plan) const POWER_OFF: u32 = 5;
/// How long DRBD waits for the fencing of its peer before it gives up, in seconds.
pub(in crate::plan) const DRBD_TIMEOUT: u32 = 90;

/// Refuses devices that would not stop their node, or would show a secret.
pub(in crate::plan) fn check_devices(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    check_levels(planner);
    for (name, value) in spec.fence_parameters() {
        if matches!(value, Value::Secret(Secret::File(_) | Secret::Env(_)))
            && !SCRIPTS.iter().any(|(secret, _)| secret == name)
        {
            let what = format!("fencing: the secret `{name}` would be readable in the CIB");
            planner.check(Level::Refused, None, what, "use `password`; for SNMP, version 3");
        }
    }
    for index in spec.node_indexes() {
        for device in devices(spec, planner.facts, index).unwrap_or_default() {
            check_parameters(planner, &device);
            check_identity(planner, &device);
            check_call(planner, &device);
            check_method(planner, &device);
        }
    }
}

pub(in crate::plan) fn check(planner: &mut Planner<'_>, is_new: bool) {
    let spec = planner.spec;
    check_devices(planner);
    let detected = detection_time(spec);
    let latest = detected + delay(spec) + spec.sbd.as_ref().map_or(POWER_OFF, Sbd::reset_wait);
    let reboot_timeout = |device: &PlannedDevice<'_>| {
        device.parameters.get("pcmk_reboot_timeout")?.trim_end_matches('s').parse::<u16>().ok()
    };
    let first = devices(spec, planner.facts, 0).unwrap_or_default();
    // Diskless SBD is the last level, without a device.
    let last = usize::from(spec.sbd.as_ref().is_none_or(|sbd| !sbd.is_diskless()));
    let levels = first.chunk_by(|one, other| one.level == other.level).rev().skip(last);
    let (count, failing) = levels.fold((0, 0), |(count, sum), level| {
        (count + 1, sum + reboot_timeout(&level[0]).map_or(timeout(spec), u32::from))
    });
    let is_waited_for = spec.volumes.iter().any(|volume| volume.members().len() == 2);
    if latest > DRBD_TIMEOUT && is_waited_for {
        let what = format!("a lost node would be fenced after up to {latest} s, but DRBD waits only {DRBD_TIMEOUT} s");
        let sbd = if spec.sbd.is_some() { ", or `timeout` under `[sbd]`" } else { "" };
        planner.check(Level::Refused, None, what, format!("a shorter `token` under `[corosync]`{sbd}"));
    } else if latest + failing > DRBD_TIMEOUT && is_waited_for {
        let what = format!(
            "if the earlier fencing levels hang, the last one ends after {} s, but DRBD waits only {DRBD_TIMEOUT} s",
            latest + failing
        );
        let fix = match (DRBD_TIMEOUT - latest) / count {
            0..10 => "a shorter `token` under `[corosync]`, or fewer levels".to_owned(),
            each => format!("for the devices of the first levels: pcmk_reboot_timeout = \"{}\"", each.min(20)),
        };
        planner.check(Level::Warning, None, what, fix);
    } else if is_new && spec.has_fence_devices() {
        let what = format!("a lost node is fenced after {detected} to {latest} s, before its service starts elsewhere");
        let fix = if spec.is_pair() {
            "a third vote saves most of that: `qdevice` under `[corosync]`"
        } else {
            "a lower `token` fences sooner, but also a node that only stalls"
        };
        planner.check(Level::Note, None, what, fix);
    } else if let Some(sbd) = spec.sbd.as_ref().filter(|_| is_new) {
        let what = format!(
            "a lost node is fenced after about {latest} s: SBD alone waits {} s for its reset",
            sbd.reset_wait()
        );
        planner.check(Level::Note, None, what, "for less: a device that cuts the power, under [fencing]");
    }
}

/// Each level must stop the node, and one must work without its host.
fn check_levels(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let mut levels: BTreeMap<u8, Vec<Option<&Agent>>> = BTreeMap::new();
    let first = (spec.fencing.is_some() || spec.fences_by_host()).then_some((1, spec.fencing.as_ref()));
    for (level, agent) in first.into_iter().chain(spec.fences.iter().map(|fence| (fence.level, Some(&fence.agent)))) {
        levels.entry(level).or_default().push(agent);
    }
    let mut refuse = |what: &str, fix: &str| planner.check(Level::Refused, None, what, fix);
    for (level, _) in levels.iter().filter(|(_, agents)| agents.iter().all(|agent| agent.is_some_and(Agent::is_fabric)))
    {
        let what =
            format!("fencing level {level} only cuts off shared disks: the node could still write to its DRBD copy");
        refuse(&what, &format!("add a [[fence]] that cuts the power, with: level = {level}"));
    }
    if spec.sbd.is_none() && levels.is_empty() {
        refuse(
            "no fencing: the service of a failed node cannot be recovered safely",
            "in the cluster file: [fencing] with the name of an agent",
        );
    }
    if spec.is_pair() && spec.sbd.as_ref().is_some_and(Sbd::is_diskless) {
        refuse(
            "diskless SBD needs three votes: two nodes never lose their quorum",
            "add a third node, a `qdevice`, or shared `devices` under [sbd]",
        );
    }
    let needs_host = |agent: Option<&Agent>| {
        agent.is_none_or(|agent| matches!(FenceTraits::of(&agent.name).tool, Some(FenceTool::Virsh | FenceTool::Virtd)))
    };
    if spec.sbd.is_none()
        && spec.hosts().len() > 1
        && levels.values().all(|agents| agents.iter().copied().any(needs_host))
    {
        refuse(
            "a node whose libvirt host has failed could not be fenced",
            "add a [[fence]] for the BMC or PDU of each host, or [sbd]",
        );
    }
}

/// Refuses a device whose plug or address is known to be that of another node.
fn check_identity(planner: &mut Planner<'_>, device: &PlannedDevice<'_>) {
    let spec = planner.spec;
    let own = spec.node_indexes().find(|index| spec.nodes[*index].name == device.target);
    for name in ["plug", "port", "ip", "ipaddr"] {
        let Some(value) = device.parameters.get(name) else { continue };
        let names_node = |index: usize| {
            let machine = &planner.machines[index];
            let identity = MachineIdentity { uuid: machine.uuid.clone(), bmc: machine.bmc };
            identity.has(value) || (!name.starts_with("ip") && spec.nodes[index].name == *value)
        };
        if let Some(other) =
            spec.node_indexes().find(|index| names_node(*index)).filter(|_| !own.is_some_and(names_node))
        {
            let what = format!("{name}={value} of {} belongs to another node, {}", device.id, spec.nodes[other].name);
            planner.check(Level::Refused, Some(device.target), what, "correct it: the wrong node would be fenced");
        }
    }
}

fn writes_devices(planner: &Planner<'_>) -> bool {
    !planner.spec.is_adopted || planner.spec.completion().is_some()
}

/// Refuses a device that would get two plugs, by the parameters that its owner has given it.
fn check_call(planner: &mut Planner<'_>, device: &PlannedDevice<'_>) {
    let has_flaw = planner.machines.iter().any(|machine| device.registered_on(machine).flaw(device.target).is_some());
    if has_flaw && writes_devices(planner) && !device.unfences() {
        let what = format!("{} would get two plugs, and its agent could take either", device.id);
        let fix = format!("give it only `plug` or `port`, and no `{HOST_ARGUMENT}`, in {}", planner.spec.source());
        planner.check(Level::Refused, Some(device.target), what, fix);
    }
}

/// No device is added that can report success too early. A refusal does not help one that the cluster has already.
fn check_method(planner: &mut Planner<'_>, device: &PlannedDevice<'_>) {
    let has = |name: &str, value: &str| device.parameters.get(name).is_some_and(|own| own == value);
    if has("method", "cycle") && !has("pcmk_reboot_action", "off") {
        let is_present = planner.cib().root().is_some_and(|cib| cib.resources().any(|own| own.id() == device.id));
        let level = if writes_devices(planner) && !is_present { Level::Refused } else { Level::Warning };
        let what = format!("with method = \"cycle\", {} can report success before the node is off", device.id);
        let fix = format!("remove `method` from {}", planner.spec.source());
        planner.check(level, Some(device.target), what, fix);
    }
}

/// Refuses a planned device whose plug and address a run has refuted. The file can still have them after a correction by hand.
pub(super) fn refuse_refuted(planner: &mut Planner<'_>, planned: CibElement<'_>) {
    let Some(present) = planner.cib().root() else { return };
    let fencing = fence_setup(planned);
    let reader = DeviceReader::with_evidence_of(present, planned, &fencing);
    let targets = planner.spec.nodes.iter().flat_map(|node| reader.targets(&NodeName::new(&node.name)));
    let devices: Vec<NodeDevice> = targets.map(|target| target.judged(&Identities::new())).collect();
    for device in devices.iter().filter(|device| device.state.is_refuted()) {
        let fix = format!("correct its plug or address in {}", planner.spec.source());
        planner.check(Level::Refused, None, device.description(), fix);
    }
}

/// Compares a device with the metadata of its agent. Agents ignore unknown parameters.
fn check_parameters(planner: &mut Planner<'_>, PlannedDevice { agent, parameters, target, .. }: &PlannedDevice<'_>) {
    let Some(known) = planner.machines.iter().find_map(|machine| machine.agents.get(*agent)).cloned() else { return };
    let node = Some(*target);
    // An agent from before `disable_timeout` always has its timeouts.
    for name in parameters.keys().filter(|name| !name.starts_with("pcmk_") && **name != "disable_timeout") {
        if known.iter().all(|parameter| parameter.name != *name) {
            let fix = format!("correct it in {}; the parameters: man {agent}", planner.spec.source());
            planner.check(Level::Refused, node, format!("{agent} has no parameter `{name}`"), fix);
        }
    }
    // Pacemaker passes the first three.
    let is_set = |name: &str| {
        ["action", "plug", "port"].contains(&name)
            || parameters.keys().any(|set| set.trim_end_matches("_script") == name)
    };
    for missing in
        known.iter().filter(|parameter| parameter.is_required && !is_set(&parameter.name) && !is_set(&parameter.old))
    {
        let what = format!("{agent} needs the parameter `{}`", missing.name);
        planner.check(Level::Refused, node, what, format!("add it under [fencing] in {}", planner.spec.source()));
    }
}
