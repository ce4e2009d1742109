//! The calls of a node's fence agent, by Pacemaker or by `hatui-power`, and what they really switch.

use core::fmt::Write as _;

use super::Sim;
use super::answers::ToolOutput;
use super::pacemaker::status::Ix;
use super::platform::{FencePlatform, PluggedMachine, PowerAction};
use super::world::World;

/// A call of a fence agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FenceCall {
    /// The node that the device is meant for.
    pub target: usize,
    pub action: PowerAction,
    /// The machine of its plug, before the call.
    pub machine: PluggedMachine,
    pub has_failed: bool,
}

impl Sim {
    pub const fn platform(&mut self) -> &mut FencePlatform {
        &mut self.world.platform
    }

    /// All calls so far, oldest first, without those of monitors.
    pub fn fence_calls(&self) -> &[FenceCall] {
        &self.world.fence_calls
    }

    /// Whether the agent of a node's device takes the node's name in place of the device's own plug.
    pub fn fencer_replaces_plug(&self, node: usize) -> bool {
        self.world.is_plug_replaced(node)
    }

    /// The host of a node dies, and the node with it, until [`Self::repair_node`]. Each call for that node fails, but
    /// the monitor of its device only lists the machines, and passes.
    pub fn kill_host(&mut self, node: usize) {
        self.world.dead_hosts.insert(node);
        self.kill_node(node);
    }
}

impl World {
    fn device_parameter(&self, target: Ix, names: [&str; 2]) -> Option<&str> {
        let (_, device) = self.configured(&self.device_of(target)?)?;
        names.into_iter().find_map(|name| device.pair(name))
    }

    /// The plug that the agent takes. The fencer adds the node's name as `port`, unless the device has that parameter or names another.
    /// Of two plugs, an agent takes the last, which can be either; here it is the fencer's.
    fn plug_of(&self, target: Ix) -> &str {
        let device = self.device_of(target).and_then(|id| self.configured(&id)).map(|(_, device)| device);
        let parameter = |name: &str| device.as_ref().and_then(|device| device.pair(name));
        let argument = parameter("pcmk_host_argument").unwrap_or("port");
        let is_added = matches!(argument, "plug" | "port") && parameter(argument).is_none();
        parameter("plug").or(parameter("port")).filter(|_| !is_added).unwrap_or_else(|| self.name(target))
    }

    fn is_plug_replaced(&self, target: Ix) -> bool {
        self.device_parameter(target, ["plug", "port"]).is_some_and(|own| own != self.plug_of(target))
    }

    fn plugged_machine(&self, target: Ix) -> PluggedMachine {
        let listed = self.platform.plugs.get(self.plug_of(target)).cloned();
        listed.unwrap_or_else(|| PluggedMachine::Node(self.name(target).to_owned()))
    }

    /// Gives each miswired device of the scenario a running machine outside the cluster.
    pub(super) fn plug_in_other_machines(&mut self) {
        let miswired = self.scenario.fence.iter().filter(|device| device.is_miswired);
        let plugs = miswired.filter_map(|device| self.find(&device.target)).map(|node| self.plug_of(node).to_owned());
        self.platform.plugs = plugs.map(|plug| (plug, PluggedMachine::Other { is_on: true })).collect();
    }

    /// The node that the device of `target` really switches; `None`: a machine outside the cluster.
    pub(super) fn plugged_node(&self, target: Ix) -> Option<Ix> {
        match self.plugged_machine(target) {
            PluggedMachine::Node(name) => self.find(&name),
            PluggedMachine::Other { .. } => None,
        }
    }

    fn is_plug_on(&self, target: Ix) -> bool {
        self.plugged_node(target).is_some_and(|node| self.machines[node].powered)
            || self.plugged_machine(target) == PluggedMachine::Other { is_on: true }
    }

    /// Whether the platform carries out this action for the device of `target`.
    pub(super) fn platform_obeys(&self, target: Ix, action: PowerAction) -> bool {
        let user = self.device_parameter(target, ["username", "login"]).unwrap_or_default();
        let is_unknown = self.is_plug_replaced(target) && !self.platform.plugs.contains_key(self.plug_of(target));
        !is_unknown
            && self.plugged_node(target).is_none_or(|node| !self.dead_hosts.contains(&node))
            && self.platform.allows(user, action, self.is_plug_on(target))
    }

    /// Notes a call, and switches a machine outside the cluster. The caller switches a node.
    pub(super) fn call_platform(&mut self, target: Ix, action: PowerAction, has_failed: bool) {
        self.fence_calls.push(FenceCall { target, action, machine: self.plugged_machine(target), has_failed });
        if !has_failed {
            let plug = self.plug_of(target).to_owned();
            self.platform.switch_other(&plug, action);
        }
    }

    /// `hatui-power --off|--on DEVICE NODE …`, or a question to some devices. `orders`: its standard input.
    pub(super) fn power_call(&mut self, node: Ix, args: &[&str], orders: &str) -> ToolOutput {
        match args {
            ["--off", device, name, ..] => self.switch_directly(device, name, PowerAction::Off),
            ["--on", device, name, ..] => self.switch_directly(device, name, PowerAction::On),
            devices => self.report_power(node, devices, orders),
        }
    }

    /// What these devices report of the other nodes. An agent exits with 0 for on, and with 2 for off.
    fn report_power(&mut self, node: Ix, devices: &[&str], orders: &str) -> ToolOutput {
        let mut text = String::new();
        for other in (0..self.machines.len()).filter(|other| *other != node) {
            let Some(device) = self.device_of(other).filter(|device| devices.contains(&device.as_str())) else {
                continue;
            };
            let is_asked = orders.lines().all(|order| order.strip_prefix("unknown ") != Some(self.name(other)));
            let fails =
                !is_asked || self.fence_broken.contains(&other) || !self.platform_obeys(other, PowerAction::Status);
            if is_asked {
                self.call_platform(other, PowerAction::Status, fails);
            }
            let code = if fails { 1 } else { 2 * u8::from(!self.is_plug_on(other)) };
            let _ = writeln!(text, "{} {device} {code}", self.name(other));
        }
        ToolOutput::text(text, 50)
    }

    fn switch_directly(&mut self, device: &str, name: &str, action: PowerAction) -> ToolOutput {
        let target = self.find(name).filter(|node| self.device_of(*node).as_deref() == Some(device));
        let working = target.filter(|node| {
            (!self.fence_broken.contains(node) || self.scenario.only_reboot_breaks)
                && self.platform_obeys(*node, action)
        });
        let code = match working {
            Some(target) if action == PowerAction::On && self.is_plug_on(target) => "already-on",
            Some(_) => "0",
            None => "1",
        };
        if let Some(target) = target {
            self.call_platform(target, action, working.is_none());
        }
        match working.and_then(|target| self.plugged_node(target)) {
            Some(node) if action == PowerAction::On => self.power_on(node),
            Some(node) => self.power_off(node),
            None => {}
        }
        ToolOutput::text(format!("{name} {device} {code}\n"), 600)
    }
}
