//! The power of the other nodes: what to ask the fence devices of a stored CIB, and their answers.

use core::time::Duration;
use std::collections::BTreeMap;

use crate::model::tools::cib::{CibElement, CibSetting, SetKind};
use crate::model::tools::fencing::call::{FencerCall, HOST_ARGUMENT, ON_NODES, PLUG_NAMES, RegisteredDevice};
use crate::model::tools::fencing::evidence::SwitchOrder;
use crate::model::tools::known_agents::FenceTraits;
use crate::model::tools::outage::stored::PowerReport;
use crate::model::{NodeName, ResourceId};
use crate::observe::setup::plugs::DeviceReader;
use crate::observe::{fence_setup, node_program};
use crate::wire::Argv;

const PROGRAM: &str = include_str!("power.sh");

/// The result of a call for the plugs of one node.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SwitchAnswer {
    On,
    Off,
    /// The order was `on`, and the agent had nothing to do.
    AlreadyOn,
    /// The agent has failed, or has not ended in time.
    Failed,
    /// The agent was not run, or its plugs differ.
    Unknown,
}

impl SwitchAnswer {
    /// Reads the output of a [`switch_command`].
    pub fn read(order: SwitchOrder, output: &[u8]) -> Self {
        let of_plug = |line: &str| {
            let [_, _, code] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
            Some(match (order, code) {
                (SwitchOrder::Check | SwitchOrder::On, "0") => Self::On,
                (SwitchOrder::Check, "2") | (SwitchOrder::Off, "0") => Self::Off,
                (SwitchOrder::On, "already-on") => Self::AlreadyOn,
                (_, code) => code.parse::<u8>().ok().map(|_| Self::Failed)?,
            })
        };
        let answers: Vec<Self> = String::from_utf8_lossy(output).lines().filter_map(of_plug).collect();
        match answers.first() {
            _ if answers.contains(&Self::Failed) => Self::Failed,
            Some(first) if answers.iter().all(|answer| answer == first) => *first,
            // One plug is enough to start a machine.
            Some(_) if order == SwitchOrder::On => Self::AlreadyOn,
            _ => Self::Unknown,
        }
    }
}

/// The command with which the node `asking` asks for the others; `None`: no device knows their power.
pub fn power_command(cib: CibElement<'_>, asking: &str) -> Option<Argv> {
    let devices: Vec<_> = cib.resources().filter(|own| own.is_fence_device() && knows_power(own.agent())).collect();
    let fencing = fence_setup(cib);
    let reader = DeviceReader::new(cib, &fencing);
    let mut all = String::new();
    for device in &devices {
        let mut questions = questions(*device);
        questions.retain(|question| question.node != asking);
        // The "off" of a refuted device is that of another machine, and an edit is no evidence against that.
        for question in &mut questions {
            let targets = reader.targets(&NodeName::new(&question.node));
            let mut own = targets.iter().filter(|target| target.id.as_str() == device.id());
            if own.any(|target| target.refutation().is_some() || target.is_doubted()) {
                question.kind = QuestionKind::Unknown;
            }
        }
        all += &orders(*device, &questions, SwitchOrder::Check);
    }
    (!devices.is_empty()).then(|| command(&all).args(devices.iter().map(|device| device.id())))
}

/// The fencer's call for one node, which may take `limit` to switch; `None`: the device has none for it.
pub fn switch_command(device: CibElement<'_>, node: &str, order: SwitchOrder, limit: Duration) -> Option<Argv> {
    let mut question = questions(device).into_iter().find(|question| question.node.eq_ignore_ascii_case(node))?;
    node.clone_into(&mut question.node);
    let option = match order {
        SwitchOrder::Check => "--check",
        SwitchOrder::Off => "--off",
        SwitchOrder::On => "--on",
    };
    let arguments = [option, device.id(), node, &limit.as_secs().to_string()];
    knows_power(device.agent()).then(|| command(&orders(device, &[question], order)).args(arguments))
}

/// With the program in its payload it counts as a tool, which gets `sudo` where that is configured.
fn command(orders: &str) -> Argv {
    node_program("hatui-power", PROGRAM).with_input("").with_payload(&format!("{PROGRAM}{orders}"))
}

fn orders(device: CibElement<'_>, questions: &[PowerQuestion], order: SwitchOrder) -> String {
    let registered = RegisteredDevice::with_secrets(device);
    let mut orders = vec![format!("agent {}", device.agent())];
    for PowerQuestion { node, kind } in questions {
        let verb = match kind {
            QuestionKind::Ask => "ask",
            QuestionKind::IfListed => "if-listed",
            QuestionKind::Unknown => {
                orders.push(format!("unknown {node}"));
                continue;
            }
        };
        let call = registered.call(node);
        let usual = call.host_argument.as_deref().filter(|_| !registered.parameters.contains_key(HOST_ARGUMENT));
        let calls = if order == SwitchOrder::Check { for_each_plug(&call) } else { vec![call.parameters.clone()] };
        for parameters in calls {
            orders.extend(settings(&parameters, usual));
            orders.push(format!("{verb} {node}"));
        }
    }
    if questions.iter().any(|question| question.kind == QuestionKind::IfListed) {
        orders.extend(settings(&registered.own_parameters(), None));
        orders.push("list".to_owned());
    }
    orders.push("end".to_owned());
    // A second line in a value would be another order, or another action of the agent.
    orders.iter().filter(|order| !order.contains(['\n', '\r'])).flat_map(|order| [order, "\n"]).collect()
}

/// An agent reports several plugs as on if one of them is, which would hide a wrong one. So each is asked alone.
fn for_each_plug(call: &FencerCall) -> Vec<BTreeMap<String, String>> {
    let all = PLUG_NAMES.iter().find_map(|name| call.parameters.get(*name));
    let separator = call.parameters.get("plug_separator").map_or(",", String::as_str);
    let Some(all) = all.filter(|_| !separator.is_empty()) else { return vec![call.parameters.clone()] };
    let mut calls = Vec::new();
    for plug in all.split(separator) {
        let mut parameters = call.parameters.clone();
        for name in PLUG_NAMES {
            parameters.entry(name.to_owned()).and_modify(|value| plug.clone_into(value));
        }
        calls.push(parameters);
    }
    calls
}

/// `usual`: the parameter whose name the fencer would take from the agent's metadata.
fn settings(parameters: &BTreeMap<String, String>, usual: Option<&str>) -> Vec<String> {
    let mut orders = Vec::new();
    for (name, value) in parameters {
        // `option` is an old name of the action, and `delay` only decides a race.
        if !is_plain_name(name) || matches!(name.as_str(), "option" | "delay") {
            continue;
        }
        orders.push(match value.as_str() {
            _ if usual == Some(name) => format!("usual {name}={value}"),
            ON_NODES => format!("stored {name}"),
            _ => format!("set {name}={value}"),
        });
    }
    orders
}

/// Whether a fence agent has a switch. Its metadata tells whether that is one for the power.
pub fn knows_power(agent: &str) -> bool {
    agent.strip_prefix("fence_").is_some_and(is_plain_name) && FenceTraits::of(agent).switches.has_state()
}

fn is_plain_name(name: &str) -> bool {
    name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.'))
}

struct PowerQuestion {
    node: String,
    kind: QuestionKind,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum QuestionKind {
    Ask,
    /// Like Pacemaker, ask a device that names no node for its list.
    IfListed,
    /// The fencer's call is unknown, or may select another machine.
    Unknown,
}

fn questions(device: CibElement<'_>) -> Vec<PowerQuestion> {
    let registered = RegisteredDevice::with_secrets(device);
    let settings = device.possible_settings(SetKind::Instance);
    let has_rule = settings.iter().any(|setting| setting.rule.is_some() && parameter_selects_power(setting.name));
    let hides_nodes = settings.iter().copied().any(hides_nodes);
    let mut nodes = if hides_nodes { Vec::new() } else { registered.named_nodes() };
    let names_nodes = !nodes.is_empty();
    if !names_nodes {
        nodes.extend(device.in_section("nodes", "node").map(|node| node.get("uname").to_owned()));
    }
    let mut all = Vec::new();
    for node in nodes {
        // Without a report of this device, the "off" of another one would decide alone.
        let kind = if hides_nodes || has_rule || registered.flaw(&node).is_some() {
            QuestionKind::Unknown
        } else if names_nodes {
            QuestionKind::Ask
        } else if registered.fixed_plug().is_none() {
            QuestionKind::IfListed
        } else {
            continue;
        };
        all.push(PowerQuestion { node, kind });
    }
    all
}

/// Delays and the other options of the fencer do not change what an agent answers.
fn parameter_selects_power(name: &str) -> bool {
    name == HOST_ARGUMENT || (!name.starts_with("pcmk_") && name != "delay")
}

/// Whether a setting leaves open which nodes its device can fence.
fn hides_nodes(setting: CibSetting<'_>) -> bool {
    matches!(setting.name, "pcmk_host_map" | "pcmk_host_list")
        && (setting.rule.is_some() || setting.text().is_none_or(|text| text == ON_NODES))
}

pub fn read_power(output: &[u8]) -> Vec<PowerReport> {
    String::from_utf8_lossy(output).lines().filter_map(report).collect()
}

/// A fence agent exits with 0 for on, and with 2 for off.
fn report(line: &str) -> Option<PowerReport> {
    let [node, device, code] = line.split(' ').collect::<Vec<_>>()[..] else { return None };
    let is_on = matches!(code, "0" | "2").then_some(code == "0");
    Some(PowerReport { node: NodeName::new(node), device: ResourceId::new(device), is_on })
}
