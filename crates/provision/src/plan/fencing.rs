//! Fence devices: each targets one node. The other nodes test and use it.

mod checks;
mod limits;

pub(super) use checks::{DRBD_TIMEOUT, POWER_OFF};
use core::fmt::Write as _;
use core::time::Duration;
use std::collections::BTreeMap;

pub(super) use checks::{check, check_devices};
pub(super) use limits::name_limits;

use super::downtime::DowntimeCause;
use super::{Level, Planner, Section, cib};
use crate::model::tools::cib::{CibXml, SetKind};
use crate::model::tools::fencing::call::{DeclaredPlug, HOST_ARGUMENT, RegisteredDevice};
use crate::model::tools::fencing::platforms::{FENCE_KEY, Platform};
use crate::model::tools::known_agents::{FenceTraits, KnownFenceAgent};
use crate::model::{FenceLevel, Version, option_names};
use crate::observe::read_cib;
use crate::observe::setup::limits::fencing_timeout;
use crate::spec::{Agent, Node, Secret, Spec, Value};
use crate::wire::Argv;
use crate::{Facts, Input, Job, Machine, MachineId, Probe, Sbd};

/// The key for the libvirt hosts.
pub(super) const KEY: &str = FENCE_KEY;
pub(super) const PUBLIC_KEY: &str = "/etc/hatui/fence_key.pub";
/// The ssh host keys of the libvirt host, and the setting that only these are accepted. The agent accepts any key.
const KNOWN_HOSTS: &str = "/etc/hatui/fence_known_hosts";
pub(super) const SSH_CONFIG: &str = "/etc/ssh/ssh_config.d/hatui.conf";

/// The most by which a fence device delays, in seconds, so that two nodes do not fence each other at the same time.
pub const RANDOM_DELAY: u32 = 5;
/// The delay before the node with the service is fenced, in seconds: that node wins if the connection is cut.
pub const PRIORITY_DELAY: u32 = 15;
/// The delay of one of the two devices that a completion adds, in seconds. Its node wins if the link between them fails.
pub const FIXED_DELAY: u32 = 10;
/// The level of SBD: the last.
const SBD_LEVEL: u8 = 9;

/// Secrets, and the parameters for a script that prints them: other parameters can be read in the CIB.
const SCRIPTS: [(&str, &str); 3] =
    [("password", "password_script"), ("passwd", "passwd_script"), ("snmp_priv_passwd", "snmp_priv_passwd_script")];

/// The time to detect a lost node, in seconds: the token timeout plus the consensus timeout, which is 1.2 times as long.
pub(super) fn detection_time(spec: &Spec) -> u32 {
    u32::try_from(spec.token_in_force().as_millis() * 11 / 5000).unwrap_or_default()
}

/// The longest delay before a node is fenced, in seconds.
pub(super) fn delay(spec: &Spec) -> u32 {
    if spec.is_pair() { RANDOM_DELAY + PRIORITY_DELAY } else { 0 }
}

/// How long Pacemaker waits for a device without a timeout of its own, in seconds.
fn timeout(spec: &Spec) -> u32 {
    spec.sbd.as_ref().map_or(60, |sbd| (sbd.reset_wait() * 6 / 5).max(60) + detection_time(spec))
}

/// The `stonith-timeout` after the plan. hatui sets it only for SBD.
fn timeout_of_cluster(spec: &Spec, facts: &Facts) -> Option<Duration> {
    if spec.sbd.is_some() && spec.completion().is_none() {
        return Some(Duration::from_secs(timeout(spec).into()));
    }
    let text = facts.nodes.iter().find_map(|node| node.read()?.cib.as_ref())?;
    let is_set = option_names("stonith-timeout").any(|name| text.contains(name));
    fencing_timeout(is_set.then(|| read_cib(text.as_bytes()).ok())??.configuration())
}

/// Whether the cluster has this device already, and without a host argument.
fn lacks_host_argument(facts: &Facts, id: &str) -> bool {
    let text = facts.nodes.iter().find_map(|node| node.read()?.cib.as_ref());
    let Some(Ok(document)) = text.map(|text| read_cib(text.as_bytes())) else { return false };
    document.configuration().find(id).is_some_and(|device| device.parameter(HOST_ARGUMENT).is_none())
}

/// A fence device.
#[derive(Default)]
pub(super) struct PlannedDevice<'a> {
    pub(super) id: String,
    /// The name of the node that it fences.
    pub(super) target: &'a str,
    level: u8,
    /// Its name: `fence_ipmilan`.
    pub(super) agent: &'a str,
    pub(super) parameters: BTreeMap<&'a str, String>,
    /// The secrets by the path of their files.
    secrets: Vec<(String, &'a Secret)>,
    /// Whether it cuts the node off shared disks. The node itself must undo that.
    is_fabric: bool,
}

/// The devices that target a node, by level. `None`: the address of its libvirt host is unknown.
pub(super) fn devices<'a>(spec: &'a Spec, facts: &Facts, node_index: usize) -> Option<Vec<PlannedDevice<'a>>> {
    let target = spec.nodes[node_index].name.as_str();
    let device = |suffix: &str, level| PlannedDevice {
        id: format!("fence-{target}{suffix}"),
        target,
        level,
        ..PlannedDevice::default()
    };
    let mut all: Vec<_> = spec.fencing.iter().map(|agent| device("", 1).with_agent(agent)).collect();
    if spec.fences_by_host() {
        let (ip, port) = host_of(spec, facts, node_index)?;
        let user = facts.host(spec.nodes[node_index].host)?.user();
        // The machines of others can have any name.
        let plug = match spec.completion() {
            Some(_) => facts.machine(MachineId::Node(node_index))?.uuid.as_deref()?,
            None => target,
        };
        let own = [("ip", ip.as_str()), ("username", user), ("identity_file", KEY), ("plug", plug)];
        let parameters = own.into_iter().chain(port.map(|port| ("ipport", port)));
        let parameters = parameters.map(|(name, value)| (name, value.to_owned())).collect();
        all.push(PlannedDevice { agent: KnownFenceAgent::Virsh.name(), parameters, ..device("", 1) });
    }
    // No host name contains `_`.
    all.extend(
        spec.fences.iter().map(|fence| device(&format!("_{}", fence.name), fence.level).with_agent(&fence.agent)),
    );
    if let Some(sbd) = spec.sbd.as_ref().filter(|sbd| !sbd.is_diskless()) {
        let parameters =
            [("devices", sbd.devices.join(",")), ("power_timeout", (sbd.reset_wait() + 20).to_string())].into();
        all.push(PlannedDevice { agent: KnownFenceAgent::Sbd.name(), parameters, ..device("-sbd", SBD_LEVEL) });
    }
    all.sort_by_key(|device| device.level);
    if !spec.is_adopted || spec.completion().is_some() {
        let of_cluster = timeout_of_cluster(spec, facts);
        for device in &mut all {
            device.add_timeouts(of_cluster);
            device.add_host_argument(facts);
        }
    }
    Some(all)
}

/// The address and the ssh port at which the nodes reach the libvirt host of a node.
fn host_of<'a>(spec: &'a Spec, facts: &Facts, node_index: usize) -> Option<(String, Option<&'a str>)> {
    let node = &spec.nodes[node_index];
    let net = facts.host(node.host)?.network.iter().find(|net| net.contains(&node.address))?;
    Some((net.addr().to_string(), ssh_port(spec, node)))
}

/// The ssh port of the libvirt host of a node; `None`: the usual one.
pub(super) fn ssh_port<'a>(spec: &'a Spec, node: &Node) -> Option<&'a str> {
    spec.hosts().get(node.host)?.as_deref().and_then(port)
}

/// The port in `[USER@]HOST[:PORT]`.
fn port(address: &str) -> Option<&str> {
    let (host, port) = address.rsplit_once(':')?;
    (!port.ends_with(']') && (host.ends_with(']') || !host.contains(':'))).then_some(port)
}

impl<'a> PlannedDevice<'a> {
    fn with_agent(mut self, agent: &'a Agent) -> Self {
        (self.agent, self.is_fabric) = (&agent.name, agent.is_fabric());
        for (name, value) in agent.parameters_of(self.target) {
            let path = format!("/etc/hatui/{}.{name}", self.id);
            self.parameters.extend(match value {
                Value::Plain(text) => Some((name, text.clone())),
                Value::Secret(Secret::Key(_)) => Some((name, path.clone())),
                Value::Secret(_) => SCRIPTS
                    .iter()
                    .find(|(secret, _)| *secret == name)
                    .map(|(_, script_parameter)| (*script_parameter, format!("cat {path}"))),
            });
            if let Value::Secret(secret) = value {
                self.secrets.push((path, secret));
            }
        }
        self
    }

    /// Gives it the timeouts of its platform.
    fn add_timeouts(&mut self, of_cluster: Option<Duration>) {
        let Some(platform) = Platform::of_agent(self.agent) else { return };
        for (name, value) in platform.missing_timeouts(|name| self.parameters.get(name).map(String::as_str), of_cluster)
        {
            self.parameters.insert(name, value.to_owned());
        }
    }

    /// Whether it switches the power.
    fn is_power_switch(&self) -> bool {
        !self.is_fabric && self.level != SBD_LEVEL
    }

    /// Keeps the fencer from passing the node's name beside the device's own plug.
    fn add_host_argument(&mut self, facts: &Facts) {
        // Any new parameter of a device that unfences restarts all resources.
        let name = self.registered().missing_host_argument(self.target);
        let is_kept = || self.unfences() && lacks_host_argument(facts, &self.id);
        if let Some(name) = name.filter(|_| !is_kept()) {
            self.parameters.insert(HOST_ARGUMENT, name.to_owned());
        }
    }

    fn unfences(&self) -> bool {
        FenceTraits::of(self.agent).switches.only_cuts_off()
    }

    fn registered(&self) -> RegisteredDevice<'_> {
        let parameters = self.parameters.iter().map(|(name, value)| (*name, value.as_str())).collect();
        RegisteredDevice { agent: self.agent, parameters, declared: DeclaredPlug::default(), fencer: None }
    }

    /// The device as the fencer of a machine has it.
    fn registered_on(&self, machine: &Machine) -> RegisteredDevice<'_> {
        let mut device = self.registered();
        device.fencer = machine.packages.get("pacemaker").and_then(|version| Version::parse(version));
        if let Some(known) = machine.agents.get(self.agent) {
            device.declared = DeclaredPlug::of(|name| known.iter().any(|parameter| parameter.name == name));
        }
        device
    }

    /// The job with which another node makes the fencer's call.
    fn job(&self, action: &str, executor: Option<&Machine>) -> Job {
        let device = executor.map_or_else(|| self.registered(), |machine| self.registered_on(machine));
        let mut input = format!("action={action}\n");
        // The device of an adopted cluster can have an action of its own, which would replace this one.
        for (name, value) in device.call(self.target).parameters {
            if !Agent::ACTION.contains(&name.as_str()) {
                let _ = writeln!(input, "{name}={value}");
            }
        }
        Job::Run(Argv::new(self.agent), Input::Text(input))
    }

    /// Its resource in the CIB.
    pub(super) fn xml(&self, planner: &Planner<'_>, is_delayed: bool) -> CibXml {
        let Self { id, agent, target, .. } = self;
        let delay = format!("{RANDOM_DELAY}s");
        let own =
            [("pcmk_host_list", *target)].into_iter().chain(is_delayed.then_some(("pcmk_delay_max", delay.as_str())));
        let own = own.filter(|(name, _)| !self.parameters.contains_key(name));
        let parameters = self.parameters.iter().map(|(name, value)| (*name, value.as_str()));
        let unfencing = CibXml::set(SetKind::Meta, &format!("{id}-unfencing"), [("provides", "unfencing")]);
        let operations = [cib::operation(id, "start", "0", 120), cib::operation(id, "monitor", "120s", 120)];
        CibXml::with_id("primitive", id)
            .attribute("class", "stonith")
            .attribute("type", agent)
            .child(cib::parameters(id, parameters.chain(own)))
            .children(self.is_fabric.then_some(unfencing))
            .children(cib::failure_settings(planner, id, false))
            .child(CibXml::new("operations").children(operations))
    }
}

/// The name to write for the cluster option with this old name. From Pacemaker 3.0.2 on, `crm_verify` fails with an old name.
fn option_name<'n>(planner: &Planner<'_>, name: &'n str) -> &'n str {
    let versions: Vec<_> =
        planner.machines.iter().map(|machine| Version::parse(machine.packages.get("pacemaker")?)).collect();
    // After an upgrade of the package, daemons that know only the old names may still run.
    let has_old_names = planner
        .cib()
        .root()
        .is_some_and(|root| root.option(name).is_some() || root.option("stonith-enabled").is_some());
    let may_use_new_name = !has_old_names && versions.iter().all(Option::is_some) && planner.adds_precautions();
    match versions.into_iter().flatten().min() {
        Some(oldest) if oldest < Version(3, 0, 2) => name,
        Some(_) if may_use_new_name => option_names(name).next().unwrap_or(name),
        _ => planner.cib().option_name(name),
    }
}

/// The options of the cluster and the fence devices, as a part of the CIB.
fn configuration(planner: &Planner<'_>, devices: &[PlannedDevice<'_>]) -> String {
    let spec = planner.spec;
    let mut times = Vec::from_iter(spec.is_pair().then_some(("priority-fencing-delay", PRIORITY_DELAY)));
    if let Some(sbd) = &spec.sbd {
        times.push(("stonith-timeout", timeout(spec)));
        times.extend(sbd.is_diskless().then_some(("stonith-watchdog-timeout", sbd.reset_wait())));
    }
    let times: Vec<_> = times.into_iter().map(|(name, seconds)| (name, format!("{seconds}s"))).collect();
    let options = [("stonith-enabled", "true"), ("no-quorum-policy", "stop")].into_iter();
    let options = options.chain(times.iter().map(|(name, time)| (*name, time.as_str())));
    let options = cib::options(options.map(|(name, value)| (option_name(planner, name), value)));
    // Without a priority, no node is preferred in a fencing race.
    let defaults = CibXml::set(SetKind::Meta, "rsc-options", [("priority", "1"), ("resource-stickiness", "100")]);
    let mut resources = Vec::new();
    let mut constraints = Vec::new();
    let mut levels = Vec::new();
    for level in devices.chunk_by(|one, other| (one.target, one.level) == (other.target, other.level)) {
        for (position, device @ PlannedDevice { id, target, .. }) in level.iter().enumerate() {
            resources.push(device.xml(planner, spec.is_pair() && position == 0));
            constraints.extend((!device.is_fabric).then(|| cib::ban(&format!("{id}-elsewhere"), id, target)));
        }
        let PlannedDevice { target, level: index, .. } = level[0];
        let ids = level.iter().map(|device| device.id.as_str()).collect::<Vec<_>>().join(",");
        levels.push(level_xml(target, index, &ids));
    }
    // With levels, Pacemaker waits for the watchdog only if one of them names it.
    for node in spec.nodes.iter().filter(|_| spec.sbd.as_ref().is_some_and(Sbd::is_diskless)) {
        levels.push(level_xml(&node.name, SBD_LEVEL, FenceLevel::WATCHDOG));
    }
    let topology = (devices.len() > spec.nodes.len()).then(|| CibXml::new("fencing-topology").children(levels));
    let sections = [
        options,
        CibXml::new("rsc_defaults").child(defaults),
        CibXml::new("resources").children(resources),
        CibXml::new("constraints").children(constraints),
    ];
    cib::part(sections.into_iter().chain(topology))
}

/// The devices of all nodes; `None`: the address of a libvirt host is unknown.
fn all_devices<'a>(planner: &Planner<'a>) -> Option<Vec<PlannedDevice<'a>>> {
    let by_node: Option<Vec<_>> =
        planner.spec.node_indexes().map(|index| devices(planner.spec, planner.facts, index)).collect();
    Some(by_node?.into_iter().flatten().collect())
}

/// The ids that the fence devices have in the CIB.
pub(super) fn ids(planner: &Planner<'_>) -> Vec<String> {
    cib::ids(&configuration(planner, &all_devices(planner).unwrap_or_default()))
}

fn level_xml(target: &str, index: u8, ids: &str) -> CibXml {
    CibXml::with_id("fencing-level", &format!("level-{index}-of-{target}"))
        .attribute("target", target)
        .attribute("index", &index.to_string())
        .attribute("devices", ids)
}

/// Gives the nodes what the devices need, and tests them before Pacemaker relies on them. Returns what must change in the CIB;
/// `None`: the address of a libvirt host is unknown.
pub(super) fn prepare(planner: &mut Planner<'_>) -> Option<cib::CibDiff> {
    let spec = planner.spec;
    let all = all_devices(planner)?;
    let mut seen = std::collections::BTreeSet::new();
    if let Some(id) = ids(planner).into_iter().find(|id| !seen.insert(id.clone())) {
        let what = format!("two fence devices need the id {id} in the CIB");
        planner.check(Level::Refused, None, what, "choose another name for the node or the device");
    }
    let wanted = configuration(planner, &all);
    let change = cib::CibDiff::of(planner, "fencing", wanted.clone());
    if let Some(document) = read_cib(wanted.as_bytes()).ok().filter(|_| change.is_due()) {
        planner.section(Section::Fencing, |planner| {
            checks::refuse_refuted(planner, document.configuration());
            name_limits(planner, document.configuration());
        });
    }
    if spec.fences_by_host() {
        trust_hosts(planner);
    }
    let running = planner.running_volumes();
    if !running.is_empty() && all.iter().any(|device| device.is_fabric && planner.cib().find(&device.id).is_none()) {
        let what =
            format!("{} down for about 30 s: Pacemaker restarts all resources for unfencing", running.join(", "));
        planner.announce(DowntimeCause::Unfencing, &running, what);
    }
    // A device that still has its old password has been failing since the password changed: it needs a cleanup.
    let mark = |device: &PlannedDevice<'_>| format!("cleanup-{}", device.id);
    let mut renewed = Vec::new();
    for device in &all {
        let is_old = |machine: &Machine| {
            device.secrets.iter().any(|(path, secret)| differs(planner.facts, machine, path, secret) == Some(true))
        };
        let becomes_due = planner.machines.iter().any(is_old)
            && planner.machines.iter().any(|machine| machine.failed.contains(&device.id));
        if becomes_due {
            planner.mark_due(0, &mark(device));
        }
        if planner.is_due(0, &mark(device)) {
            planner.barrier();
            renewed.push(device);
        }
    }
    for (executor, node) in spec.nodes.iter().enumerate() {
        for device in all.iter().filter(|device| device.target != node.name) {
            let is_new = change.is_due() || !planner.machines[executor].files.contains_key(change.path());
            install_secrets_and_test(planner, executor, device, is_new);
        }
    }
    for device @ PlannedDevice { id, .. } in renewed {
        planner.barrier();
        planner.step(
            planner.leader_place(),
            format!("clean up {id}"),
            Job::run("crm_resource", &["--cleanup", "--resource", id]),
            1,
        );
        cib::wait(planner, &format!("{id} runs"), 15);
        planner.barrier();
        planner.clear_marker(0, &mark(device));
    }
    Some(change)
}

/// Whether a machine has another secret than this host; `None`: it has none.
fn differs(facts: &Facts, machine: &Machine, path: &str, secret: &Secret) -> Option<bool> {
    machine.files.get(path).map(|file| facts.secrets.get(secret).is_some_and(|sum| *sum != file.sum))
}

/// Gives a node the secrets of a device, and tests it from there. A secret is replaced only after the new one has worked.
pub(super) fn install_secrets_and_test(
    planner: &mut Planner<'_>,
    executor: usize,
    device: &PlannedDevice<'_>,
    is_new: bool,
) {
    let write = |planner: &mut Planner<'_>, path: &str, secret: &Secret| {
        let job = Job::Write { path: path.to_owned(), mode: 0o600, content: Input::Secret(secret.clone()) };
        planner.step(MachineId::Node(executor), format!("write {path}"), job, 1);
    };
    let mut test = device.job(if device.is_fabric { "monitor" } else { "status" }, Some(&planner.machines[executor]));
    let mut changed = Vec::new();
    for (path, secret) in &device.secrets {
        let new = format!("{path}-new");
        match (differs(planner.facts, &planner.machines[executor], path, secret), &mut test) {
            (None, _) => write(planner, path, secret),
            (Some(true), Job::Run(_, Input::Text(options))) => {
                *options = options.replace(&format!("{path}\n"), &format!("{new}\n"));
                write(planner, &new, secret);
                changed.push((path, *secret, new));
            }
            _ => planner.remove(executor, &[&new]),
        }
    }
    // All nodes have reported the disks of SBD. A node is not registered at a shared disk yet.
    if (is_new || !changed.is_empty()) && device.level != SBD_LEVEL {
        planner.step(MachineId::Node(executor), format!("test the fence device {}", device.id), test, 5);
    }
    for (path, secret, new) in &changed {
        write(planner, path, secret);
        planner.step(MachineId::Node(executor), format!("remove {new}"), Job::Remove(vec![new.clone()]), 1);
    }
}

/// Changes the CIB. An old device is deleted only after the new ones are there.
pub(super) fn configure(planner: &mut Planner<'_>, change: &cib::CibDiff) {
    planner.barrier();
    change.add(planner, "the fence devices");
    change.delete(planner, false);
    if change.is_due() {
        cib::wait(planner, "the fence devices are running", 15);
    }
    change.record(planner);
}

/// Gives all nodes the same key, and ssh access to the libvirt hosts and no others. A new node gets the key from another one,
/// because the hosts accept no other.
pub(super) fn trust_hosts(planner: &mut Planner<'_>) {
    let (spec, key) = (planner.spec, &planner.facts.fresh.fence_key);
    planner.share(KEY, 0o600, &key.private);
    planner.share(PUBLIC_KEY, 0o644, &Input::Text(format!("{}\n", key.public.trim())));
    let hosts: BTreeMap<_, _> = spec
        .node_indexes()
        .filter_map(|index| Some((host_of(spec, planner.facts, index)?, spec.nodes[index].host)))
        .collect();
    for index in spec.node_indexes() {
        let mut config = "# Written by hatui.\n".to_owned();
        for ((ip, port), host) in &hosts {
            let path = format!("{KNOWN_HOSTS}-{ip}");
            let _ = write!(config, "Host {ip}\n  StrictHostKeyChecking yes\n  UserKnownHostsFile {path}\n");
            if !planner.machines[index].files.contains_key(&path) {
                let argv = Argv::new("ssh-keyscan").args(["-p", port.unwrap_or("22"), ip]);
                let job = Job::Fetch { from: MachineId::Host(*host), argv, path, mode: 0o644 };
                planner.step(
                    MachineId::Node(index),
                    format!("copy the ssh host keys of the libvirt host {ip}"),
                    job,
                    2,
                );
            }
        }
        planner.ensure_file(index, SSH_CONFIG, &config);
    }
}

/// `None`: no single device turns the node off and on.
fn power_switch<'a>(spec: &'a Spec, facts: &Facts, node_index: usize) -> Option<PlannedDevice<'a>> {
    let mut all = devices(spec, facts, node_index)?;
    all.retain(PlannedDevice::is_power_switch);
    // One of two PDUs leaves the node on.
    let level = all.chunk_by(|one, other| one.level == other.level).find(|level| level.len() == 1)?[0].level;
    all.into_iter().find(|device| device.level == level)
}

pub(crate) fn power_switch_id(spec: &Spec, facts: &Facts, node_index: usize) -> Option<String> {
    Some(power_switch(spec, facts, node_index)?.id)
}

/// The job with which another node turns a node `on` or `off`.
pub(crate) fn power(spec: &Spec, facts: &Facts, node_index: usize, action: &str) -> Option<Job> {
    Some(power_switch(spec, facts, node_index)?.job(action, facts.nodes.iter().find_map(Probe::read)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn job_action_overrides_device_action() {
        let device = PlannedDevice {
            target: "a",
            agent: "fence_pve",
            parameters: [("action", "off".to_owned())].into(),
            ..PlannedDevice::default()
        };
        assert_eq!(device.job("status", None).input(), &Input::Text("action=status\nnodename=a\nport=a\n".to_owned()));
    }

    #[test]
    fn ipv6_address_is_not_parsed_as_port() {
        assert_eq!(
            ["host", "root@host:2222", "root@[fd00::1]", "[fd00::1]:22"].map(port),
            [None, Some("2222"), None, Some("22")]
        );
    }

    #[test]
    fn device_that_unfences_gets_a_host_argument_only_when_it_is_created() {
        let existing = "<configuration><resources><primitive id='san' class='stonith'/></resources></configuration>";
        for (agent, cib, is_added) in [
            ("fence_brocade", None, true),
            ("fence_brocade", Some(existing), false),
            ("fence_pve", Some(existing), true),
        ] {
            let machine = Machine { cib: cib.map(str::to_owned), ..Machine::default() };
            let facts = Facts { nodes: vec![Probe::Read(Box::new(machine))], ..Facts::default() };
            let parameters = [("plug", "3".to_owned())].into();
            let mut device =
                PlannedDevice { id: "san".to_owned(), target: "a", agent, parameters, ..PlannedDevice::default() };
            device.add_host_argument(&facts);
            assert_eq!(device.parameters.contains_key(HOST_ARGUMENT), is_added, "{agent} {cib:?}");
        }
    }
}
