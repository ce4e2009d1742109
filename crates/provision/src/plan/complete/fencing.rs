//! A device for each node that has none, the delay against a race, and `stonith-enabled`.

use core::time::Duration;

use super::Completer;
use super::edits::{in_place, outline};
use super::review::way_by_hand;
use crate::completion::Part;
use crate::model::tools::cib::{CibElement, CibXml, SetKind};
use crate::model::tools::fencing::call::HOST_ARGUMENT;
use crate::model::tools::fencing::evidence::{DeviceState, DeviceTarget, Identities, SwitchOrder};
use crate::model::tools::fencing::identity::MachineIdentity;
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::model::{NodeName, argv};
use crate::observe::fence_setup;
use crate::observe::setup::limits::missing_timeouts;
use crate::observe::setup::plugs::DeviceReader;
use crate::observe::stored::switch_command;
use crate::os::Need;
use crate::plan::fencing::{self, PlannedDevice};
use crate::plan::machines::fencing::{allow_guests, has_current_program, install};
use crate::plan::{Level, Section, cib};
use crate::wire::Argv;
use crate::{Input, Job, MachineId, Probe};

#[derive(Default)]
pub(super) struct FencingChange<'a> {
    pub(super) works_already: bool,
    devices: Vec<PlannedDevice<'a>>,
    /// The tests of the owner's devices.
    tests: Vec<DeviceTest>,
    /// The owner's device that gets the delay.
    delayed: Option<String>,
}

struct DeviceTest {
    executor: usize,
    description: String,
    job: Job,
}

/// Whether hatui has written a device, by the ids of its parameters, its monitor and its ban.
fn is_by_hatui(device: CibElement<'_>, cib: CibElement<'_>) -> bool {
    let ends = ["instance_attributes-pcmk_host_list", "monitor-120s", "elsewhere"];
    ends.iter().all(|end| cib.find(&format!("{}-{end}", device.id())).is_some())
}

impl<'a> Completer<'_, 'a> {
    /// Decides what changes, and gives the nodes and their host what the new devices need.
    pub(super) fn prepare_fencing(&mut self, keeps_strays: bool) -> FencingChange<'a> {
        let setup = self.setup.fencing;
        let names: Vec<&NodeName> = self.setup.nodes.iter().map(|node| &node.name).collect();
        let mut lacking: Vec<usize> = Vec::new();
        for (index, target) in names.iter().enumerate() {
            if !setup.relies_on_watchdog(target) && !names.iter().any(|user| setup.can_fence(user, target)) {
                lacking.push(index);
            }
        }
        if lacking.is_empty() {
            self.update_host();
        }
        let is_decided = setup.has_watchdog || (self.vote.is_some() && !self.keeps_ignoring_quorum());
        let pair = self.setup.pair().or_else(|| self.vote.and(<[&NodeName; 2]>::try_from(names.as_slice()).ok()));
        let has_race = !is_decided && pair.is_some_and(|pair| setup.race_guard(pair).is_none());
        let mut change =
            FencingChange { works_already: setup.is_enabled && lacking.is_empty(), ..FencingChange::default() };
        if let Some(harm) = self.setup.fencing_harm().filter(|_| change.works_already) {
            self.leave_out(Part::Fencing, &format!("of this finding: {}", harm.title), &way_by_hand(&harm));
            return change;
        }
        self.has_fencing = change.works_already && !has_race;
        if self.has_fencing {
            return change;
        }
        if let Some(why) = self.fencing_obstacle(&lacking, keeps_strays) {
            self.leave_out(Part::Fencing, &why, super::REPAIR_FIRST);
            return change;
        }
        self.outline.needs_devices = !lacking.is_empty();
        if !self.offer(Part::Fencing) {
            return change;
        }
        if !setup.is_enabled {
            let Some(tests) = self.tests_of_owned_devices() else { return change };
            change.tests = tests;
        }
        self.has_fencing = true;
        if !lacking.is_empty() {
            change.devices = self.prepare_devices(&lacking);
        }
        if setup.is_enabled && setup.devices.is_empty() && self.planner.cib().has_services() {
            let what = "Pacemaker will start the resources that have been waiting for a fence device";
            self.planner.check(Level::Warning, None, what, "to keep one stopped, first: hatui resource stop NAME");
        }
        if has_race {
            self.add_delay(&mut change);
        }
        change
    }

    /// Replaces the program that an earlier completion has left on the libvirt host.
    fn update_host(&mut self) {
        let machines = &self.planner.machines;
        self.outline.has_fence_key = machines.iter().any(|machine| machine.files.contains_key(fencing::PUBLIC_KEY));
        let Some(host) = self.planner.facts.host(0) else { return };
        let is_used = machines.iter().flat_map(|machine| &machine.uuid).any(|uuid| host.keys.contains_key(uuid));
        if is_used && !has_current_program(host) && self.offer(Part::Fencing) {
            install(self.planner, 0, host);
            self.record(Part::Fencing, "update the fencing script on the libvirt host", "none is needed");
        }
    }

    fn fencing_obstacle(&self, lacking: &[usize], keeps_strays: bool) -> Option<String> {
        let setup = self.setup.fencing;
        if keeps_strays {
            return Some("Pacemaker would wait for the fencing of a node that only the CIB has".to_owned());
        }
        if self.setup.ignores_quorum && self.setup.pair().is_none() && !self.wants(Part::Quorum) {
            return Some("with no-quorum-policy=ignore, a node that is cut off could fence all others".to_owned());
        }
        for node in lacking.iter().map(|index| &self.setup.nodes[*index].name) {
            if setup.levels.iter().any(|level| level.target.as_ref().is_none_or(|target| target == node)) {
                return Some(format!("the fencing levels of {node} have no device that can fence it"));
            }
        }
        None
    }

    /// `None`: a device cannot be asked, so nothing shows that it works.
    fn tests_of_owned_devices(&mut self) -> Option<Vec<DeviceTest>> {
        let setup = self.setup;
        let reader = DeviceReader::new(self.cib, setup.fencing);
        // The plug of another node is the worse fault, and has its own refusal.
        let has_wrong_plug = setup.nodes.iter().any(|node| node.wrong_plug.is_some());
        let mut tests: Vec<DeviceTest> = Vec::new();
        for target in setup.nodes.iter().map(|node| &node.name) {
            for device in setup.fencing.fence_methods(target).into_iter().flat_map(|(_, devices)| devices) {
                let element = self.cib.find(&device.id)?;
                let flawed = reader.targets(target).into_iter().find(|own| own.id == device.id && own.flaw.is_some());
                if let Some(device) = flawed.filter(|_| !has_wrong_plug).map(|own| own.judged(&Identities::new())) {
                    self.leave_out(Part::Fencing, &device.description(), &device.target.way_to_verify().to_string());
                    return None;
                }
                let Some(command) = switch_command(element, target, SwitchOrder::Check, Duration::from_mins(1)) else {
                    let why = format!("hatui cannot ask {} for the power of {target}", device.id);
                    let fix = format!("test the device, then: hatui property set {}=true", setup.fencing_option);
                    self.leave_out(Part::Fencing, &why, &fix);
                    return None;
                };
                let description = format!("test the fence device {} for {target}", device.id);
                let job =
                    Job::Run(Argv::new("is_powered").args(command.as_slice()), Input::Hidden(command.payload().into()));
                for (executor, node) in setup.nodes.iter().enumerate() {
                    let is_known =
                        tests.iter().any(|test| test.executor == executor && test.description == description);
                    if node.name != *target && device.serves(&node.name) && !is_known {
                        tests.push(DeviceTest { executor, description: description.clone(), job: job.clone() });
                    }
                }
            }
        }
        Some(tests)
    }

    /// Names the devices of the planned cluster that are not verified, and the limits of their platforms.
    fn review_devices(&mut self) {
        let planned = self.changed_cib.clone();
        let cib = planned.as_ref().map_or(self.cib, |document| document.configuration());
        let mut identities = Identities::new();
        for (node, machine) in self.setup.nodes.iter().zip(self.planner.machines.iter()) {
            let identity = MachineIdentity { uuid: machine.uuid.clone(), bmc: machine.bmc };
            identities.insert(node.name.clone(), identity);
        }
        let setup = fence_setup(cib);
        let reader = DeviceReader::new(cib, &setup);
        for target in identities.keys().flat_map(|node| reader.targets(node)).filter(|target| !target.is_disabled) {
            let device = target.judged(&identities);
            if device.state == DeviceState::NotVerified {
                let fix = if device.target.can_follow && device.target.flaw.is_none() {
                    "compare its address and plug now; afterwards: hatui drill --only shutdown".to_owned()
                } else {
                    device.fix().to_string()
                };
                self.planner.check(Level::Warning, None, device.description(), fix);
            }
        }
        fencing::name_limits(self.planner, cib);
    }

    /// Gives the devices of an earlier completion the timeouts of their platform, and one plug.
    fn correct_own_devices(&mut self) {
        let (cib, setup) = (self.cib, self.setup.fencing);
        let reader = DeviceReader::new(cib, setup);
        let targets: Vec<DeviceTarget> = self.setup.nodes.iter().flat_map(|node| reader.targets(&node.name)).collect();
        for device in
            setup.devices.iter().filter_map(|device| cib.find(&device.id)).filter(|own| is_by_hatui(*own, cib))
        {
            let mut missing = missing_timeouts(device, cib);
            let mut gains = Vec::new();
            if !missing.is_empty() {
                gains.push("timeouts, so that a machine that cannot start counts as fenced");
            }
            let target = targets.iter().find(|target| target.id.as_str() == device.id());
            if let Some(name) = target.and_then(DeviceTarget::missing_host_argument) {
                missing.push((HOST_ARGUMENT, name));
                gains.push("pcmk_host_argument, so that its agent gets only one plug");
            }
            if missing.is_empty() || !self.offer(Part::Fencing) {
                continue;
            }
            let undo = argv!["hatui", "stonith", "update", device.id()]
                .args(missing.iter().map(|(name, _)| format!("{name}=")));
            let what = format!("give {} {}", device.id(), gains.join("; and "));
            self.reconfigure(
                &what,
                vec![in_place(device, outline(device).child(cib::parameters(device.id(), missing)))],
            );
            self.record(Part::Fencing, what, undo.to_string());
        }
    }

    fn prepare_devices(&mut self, lacking: &[usize]) -> Vec<PlannedDevice<'a>> {
        let spec = self.planner.spec;
        let all: Vec<usize> = spec.node_indexes().collect();
        if let Some(agent) = &spec.fencing {
            self.install(
                Part::Fencing,
                Need::FenceAgent(if agent.is_ipmi() { KnownFenceAgent::Ipmilan.name() } else { &agent.name }),
                &all,
            );
            self.install(Part::Fencing, Need::ToolOf(agent), &all);
            fencing::check_devices(self.planner);
        } else if spec.fences_by_host() {
            self.install(Part::Fencing, Need::FenceAgent(KnownFenceAgent::Virsh.name()), &all);
            self.prepare_host();
        } else {
            let what = format!("no fence device for {}, and no answer names one", self.node_names(lacking));
            let fix = "answer in the wizard; or in the file of --answers, write `libvirt` or [fencing]";
            self.planner.check(Level::Refused, None, what, fix);
        }
        lacking.iter().filter_map(|index| fencing::devices(spec, self.planner.facts, *index)).flatten().collect()
    }

    /// Finds each node's machine by its UUID, because a clone has the machine id and the host keys of its original.
    fn prepare_host(&mut self) {
        const OTHER_WAY: &str = "name the libvirt host of all nodes, or choose another way to fence";
        let facts = self.planner.facts;
        let Some(host) = facts.host(0) else {
            let why = if let Some(Probe::Unread(why)) = facts.hosts.first() { why } else { "no data" };
            return self.planner.check(
                Level::Unread,
                None,
                format!("the libvirt host cannot be read: {why}"),
                OTHER_WAY,
            );
        };
        let mut uuids: Vec<&String> = Vec::new();
        let mut machines: Vec<String> = Vec::new();
        for (index, node) in self.planner.spec.nodes.iter().enumerate() {
            let uuid = self.planner.machines[index].uuid.clone().unwrap_or_else(|| "unknown".to_owned());
            let objection = match host.guests.get_key_value(&uuid) {
                None => format!("no machine that runs on the libvirt host has its SMBIOS UUID ({uuid})"),
                Some((uuid, _)) if uuids.contains(&uuid) => format!("another node has the same SMBIOS UUID ({uuid})"),
                Some(_) if !host.network.iter().any(|net| net.contains(&node.address)) => {
                    format!("the libvirt host has no address in the network of {}", node.address)
                }
                Some((uuid, name)) => {
                    uuids.push(uuid);
                    machines.push(format!("{name} ({})", node.name));
                    continue;
                }
            };
            self.planner.refuse(index, objection, OTHER_WAY);
        }
        if self.planner.is_refused() {
            return;
        }
        let forbid = allow_guests(self.planner, host, &uuids);
        fencing::trust_hosts(self.planner);
        let what = format!("let the nodes turn the machines {} off and on", machines.join(", "));
        let undo =
            format!("on the libvirt host: {forbid}; on each node: rm /etc/hatui/fence_* {}", fencing::SSH_CONFIG);
        self.record(Part::Fencing, what, undo);
        self.planner.check(
            Level::Note,
            None,
            "all nodes run on one libvirt host, which is a single point of failure",
            "",
        );
    }

    fn add_delay(&self, change: &mut FencingChange<'a>) {
        let mut answered = change.devices.iter().flat_map(|device| device.parameters.keys());
        if answered.any(|name| *name == "delay" || name.starts_with("pcmk_delay")) {
            return;
        }
        // The order of the nodes on the command line must not decide.
        if let Some(device) = change.devices.iter_mut().min_by_key(|device| device.target) {
            device.parameters.insert("pcmk_delay_base", format!("{}s", fencing::FIXED_DELAY));
        } else if let Some(node) = self.setup.nodes.iter().map(|node| &node.name).min() {
            let methods = self.setup.fencing.switching_methods(node);
            change.delayed = methods.iter().flatten().next().map(|device| device.id.to_string());
        }
    }

    /// Asks each device from the nodes that will use it.
    pub(super) fn test_devices(&mut self, change: &FencingChange<'_>) {
        for (executor, node) in self.planner.spec.nodes.iter().enumerate() {
            for device in change.devices.iter().filter(|device| device.target != node.name) {
                fencing::install_secrets_and_test(self.planner, executor, device, true);
            }
        }
        for test in &change.tests {
            self.planner.step(MachineId::Node(test.executor), &test.description, test.job.clone(), 5);
        }
        self.planner.barrier();
        self.begin_change();
    }

    pub(super) fn enable_fencing(&mut self, change: &FencingChange<'_>) {
        let earlier_changes = self.outline.changes.len();
        self.correct_own_devices();
        if let Some(first) = change.devices.first() {
            let mut resources: Vec<CibXml> = Vec::new();
            let mut bans: Vec<CibXml> = Vec::new();
            for device in &change.devices {
                resources.push(device.xml(self.planner, false));
                bans.push(cib::ban(&format!("{}-elsewhere", device.id), &device.id, device.target));
            }
            self.create("add the fence devices", resources, bans);
            let ids: Vec<&str> = change.devices.iter().map(|device| device.id.as_str()).collect();
            let what = format!("add {} ({})", ids.join(", "), first.agent);
            self.record(Part::Fencing, what, argv!["hatui", "stonith", "delete"].args(ids).to_string());
            cib::wait(self.planner, "the fence devices are running", 15);
            self.begin_change();
        }
        // The owner's device may serve both nodes, so its delay is random.
        if let Some(device) = change.delayed.as_ref().and_then(|id| self.cib.find(id)) {
            let own = format!("{}-instance_attributes", device.id());
            let id = device.child("instance_attributes").map_or(own.as_str(), |set| set.id());
            let set = CibXml::set(SetKind::Instance, id, [("pcmk_delay_max", "15s")]);
            let what = format!("delay {} by up to 15 s", device.id());
            self.reconfigure(&what, vec![in_place(device, outline(device).child(set))]);
            let undo = argv!["hatui", "stonith", "update", device.id(), "pcmk_delay_max="];
            self.record(Part::Fencing, what, undo.to_string());
        }
        if self.has_fencing && !self.setup.fencing.is_enabled {
            self.change_option(Part::Fencing, "stonith-enabled", "true");
        }
        if self.outline.changes.len() > earlier_changes {
            self.section(Section::Fencing, Self::review_devices);
        }
        self.planner.barrier();
    }
}
