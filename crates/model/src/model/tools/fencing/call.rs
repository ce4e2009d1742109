//! The parameters with which Pacemaker's fencer calls the agent of a device for a node.
//!
//! The fencer passes the device's own parameters, `nodename`, and the node's plug under one name, the host argument. An agent reads
//! `plug` and `port` as one option, and takes the last. Their order is that of a hash table, so any other parameter can change it.

use std::collections::BTreeMap;

use super::host_map::HostMap;
use crate::model::tools::cib::{CibElement, CibSetting, SetKind, is_true};
use crate::model::tools::known_agents::{FencePlug, FenceSwitch, FenceTraits, KnownFenceAgent};
use crate::model::values::version::Version;

pub const HOST_ARGUMENT: &str = "pcmk_host_argument";

/// The two names of an agent's plug.
pub(crate) const PLUG_NAMES: [&str; 2] = ["plug", "port"];

/// The value of a parameter that cibsecret keeps on the nodes.
pub(crate) const ON_NODES: &str = "lrm://";

/// The fencer that is assumed for a configuration without `dc-version`.
const USUAL_FENCER: Version = Version(2, 1, 5);

/// Which names of the plug the metadata of an agent has.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum DeclaredPlug {
    /// As each agent of fence-agents that switches something.
    #[default]
    Both,
    Plug,
    Port,
    Neither,
}

impl DeclaredPlug {
    pub fn of(has_parameter: impl Fn(&str) -> bool) -> Self {
        match PLUG_NAMES.map(has_parameter) {
            [true, true] => Self::Both,
            [true, false] => Self::Plug,
            [false, true] => Self::Port,
            [false, false] => Self::Neither,
        }
    }
}

/// A device as the fencer has it.
#[derive(Debug, Clone)]
pub struct RegisteredDevice<'a> {
    /// Without its class: `fence_pve`, `external/ipmi`.
    pub agent: &'a str,
    pub parameters: BTreeMap<&'a str, &'a str>,
    pub declared: DeclaredPlug,
    /// The version of Pacemaker; `None`: unknown.
    pub fencer: Option<Version>,
}

/// One call of an agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FencerCall {
    /// All but the action.
    pub parameters: BTreeMap<String, String>,
    /// The one of them by which the fencer has added the node's plug.
    pub host_argument: Option<String>,
}

/// Why a call does not select the machine that the configuration means.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CallFlaw {
    /// The agent gets the device's own plug, and the name of the node under the other name.
    Ambiguous {
        own: FixedPlug,
        /// Whether that plug is meant for this node: the device names no other.
        is_meant_for_node: bool,
    },
    /// The device has one plug for several nodes.
    Shared { own: FixedPlug },
    /// The device itself has `plug` and `port`, with different values.
    TwoPlugs { plug: String, port: String },
    /// The fencer passes the device's own plug in place of that of `pcmk_host_map`, or beside it.
    AgainstMap { own: FixedPlug, mapped: String },
    /// The device switches one machine, and its `pcmk_host_check` makes the fencer use it for other nodes too.
    AnyNode {
        check: String,
        /// The one node that the device names.
        meant_for: Option<String>,
        /// Whether bans keep all other nodes from it, so that only a node that fences itself would use it.
        is_only_for_self: bool,
    },
}

/// A plug among the parameters of a device.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct FixedPlug {
    /// `plug` or `port`.
    pub name: &'static str,
    pub value: String,
}

impl<'a> RegisteredDevice<'a> {
    /// Without its secrets. The DC has the oldest Pacemaker of the cluster.
    pub fn of(device: CibElement<'a>) -> Self {
        Self::with_values(device, CibSetting::text)
    }

    /// Only for the standard input of its agent.
    pub(crate) fn with_secrets(device: CibElement<'a>) -> Self {
        Self::with_values(device, CibSetting::for_agent)
    }

    fn with_values(device: CibElement<'a>, value_of: fn(CibSetting<'a>) -> Option<&'a str>) -> Self {
        let mut parameters = BTreeMap::new();
        for setting in device.usual_settings(SetKind::Instance) {
            parameters.extend(value_of(setting).map(|value| (setting.name, value)));
        }
        let fencer = device.option("dc-version").and_then(Version::parse);
        Self { agent: device.agent(), parameters, declared: DeclaredPlug::default(), fencer }
    }

    fn version(&self) -> Version {
        self.fencer.unwrap_or(USUAL_FENCER)
    }

    fn parameter(&self, name: &str) -> Option<&'a str> {
        self.parameters.get(name).copied()
    }

    fn host_map(&self) -> HostMap {
        HostMap::parse(self.parameter("pcmk_host_map").unwrap_or_default(), self.version())
    }

    /// The nodes of `pcmk_host_list` and `pcmk_host_map`, each once.
    pub fn named_nodes(&self) -> Vec<String> {
        let listed = self.parameter("pcmk_host_list").unwrap_or_default().split([' ', '\t', ',', ';']);
        let map = self.host_map();
        let mut nodes: Vec<String> = Vec::new();
        for node in listed.chain(map.nodes()) {
            if !node.is_empty() && !nodes.iter().any(|known| known.eq_ignore_ascii_case(node)) {
                nodes.push(node.to_owned());
            }
        }
        nodes
    }

    /// The parameters of a call without a node, such as `list`.
    pub(crate) fn own_parameters(&self) -> BTreeMap<String, String> {
        let passed = self.parameters.iter().filter(|(name, _)| !is_kept_by_fencer(name, self.version()));
        passed.map(|(name, value)| ((*name).to_owned(), (*value).to_owned())).collect()
    }

    /// The call for a node. A parameter of the device replaces what the fencer would add, also if its value is `dynamic`.
    pub fn call(&self, node: &str) -> FencerCall {
        let mut parameters = self.own_parameters();
        parameters.entry("nodename".to_owned()).or_insert_with(|| node.to_owned());
        let host_argument = self.host_argument().filter(|name| self.parameter(name).is_none()).map(str::to_owned);
        if let Some(name) = &host_argument {
            parameters.insert(name.clone(), self.host_map().plug_of(node).unwrap_or(node).to_owned());
        }
        FencerCall { parameters, host_argument }
    }

    fn host_argument(&self) -> Option<&'a str> {
        // The plugins of cluster-glue get `nodename` only.
        if !self.agent.starts_with("fence_") {
            return None;
        }
        if let Some(name) = self.parameter(HOST_ARGUMENT) {
            return Some(name).filter(|name| !name.eq_ignore_ascii_case("none"));
        }
        match self.declared {
            _ if self.version() < Version(2, 0, 4) => Some("port"),
            DeclaredPlug::Both if self.version() >= Version(3, 0, 1) => Some("plug"),
            DeclaredPlug::Both | DeclaredPlug::Port => Some("port"),
            DeclaredPlug::Plug => Some("plug"),
            DeclaredPlug::Neither => (self.version() < Version(3, 0, 0)).then_some("port"),
        }
    }

    /// Whether its agent selects the machine by a plug. With `port_as_ip`, the plug is the address of a board.
    pub(crate) fn uses_plug(&self) -> bool {
        FenceTraits::of(self.agent).plug != FencePlug::Ignored || is_true(self.parameter("port_as_ip"))
    }

    pub(crate) fn fixed_plug(&self) -> Option<FixedPlug> {
        PLUG_NAMES.into_iter().find_map(|name| Some(FixedPlug { name, value: self.parameter(name)?.to_owned() }))
    }

    /// The plug that the call for a node selects; of two, the device's own. `None`: the agent gets none.
    pub fn plug_of(&self, node: &str) -> Option<String> {
        /// The other parameters by which an agent of fence-agents finds a machine.
        const SELECTORS: [&str; 4] = ["ip", "ipaddr", "uuid", "domain"];

        if let Some(own) = self.fixed_plug() {
            return Some(own.value);
        }
        let mut call = self.call(node);
        let is_read = |name: &String| PLUG_NAMES.contains(&name.as_str()) || SELECTORS.contains(&name.as_str());
        let needs_plug = self.uses_plug()
            && FenceTraits::of(self.agent).plug != FencePlug::Node
            && KnownFenceAgent::ALL.iter().any(|known| known.name() == self.agent);
        match call.host_argument.filter(|name| is_read(name) || !needs_plug) {
            Some(name) => call.parameters.remove(&name),
            None => (!needs_plug).then(|| node.to_owned()),
        }
    }

    pub fn flaw(&self, node: &str) -> Option<CallFlaw> {
        let own = self.fixed_plug().filter(|_| self.uses_plug() && self.agent.starts_with("fence_"))?;
        if let [Some(plug), Some(port)] = PLUG_NAMES.map(|name| self.parameter(name))
            && plug != port
        {
            return Some(CallFlaw::TwoPlugs { plug: plug.to_owned(), port: port.to_owned() });
        }
        let call = self.call(node);
        // With another host argument, the map gives something else, such as an address.
        let maps_plug = call.host_argument.as_deref().is_none_or(|name| PLUG_NAMES.contains(&name));
        if let Some(mapped) = self.host_map().plug_of(node)
            && maps_plug
            && ![mapped, ON_NODES].contains(&own.value.as_str())
        {
            return Some(CallFlaw::AgainstMap { own, mapped: mapped.to_owned() });
        }
        if maps_plug && self.named_nodes().len() > 1 {
            return Some(CallFlaw::Shared { own });
        }
        let differs = PLUG_NAMES.iter().filter_map(|name| call.parameters.get(*name)).any(|value| *value != own.value);
        differs.then(|| CallFlaw::Ambiguous { own, is_meant_for_node: self.named_nodes().len() == 1 })
    }

    /// The flaw of a device that the fencer may use for this node and for another one.
    pub(crate) fn flaw_of_host_check(&self, node: &str, is_only_for_self: bool) -> Option<CallFlaw> {
        // With `status`, the fencer asks the agent about the node, and the agent answers for its own machine.
        let is_blind = |check: &&str| ["none", "status"].iter().any(|blind| check.eq_ignore_ascii_case(blind));
        let check = self.parameter("pcmk_host_check").filter(is_blind)?;
        let is_board = FenceTraits::of(self.agent).switches == FenceSwitch::Board;
        let has_one_machine = if self.uses_plug() { self.fixed_plug().is_some() } else { is_board };
        // With another host argument, the map gives something else, such as an address.
        let gets_only_plug = self.call(node).host_argument.is_none_or(|name| PLUG_NAMES.contains(&name.as_str()));
        let meant_for = <[String; 1]>::try_from(self.named_nodes()).ok().map(|[only]| only);
        let is_meant = meant_for.as_ref().is_some_and(|own| own.eq_ignore_ascii_case(node));
        let is_flawed = self.agent.starts_with("fence_") && has_one_machine && gets_only_plug && !is_meant;
        is_flawed.then(|| CallFlaw::AnyNode { check: check.to_owned(), meant_for, is_only_for_self })
    }

    /// The `pcmk_host_argument` without which some version of Pacemaker would pass the node's name beside the device's own plug.
    pub fn missing_host_argument(&self, node: &str) -> Option<&'static str> {
        let own = self.fixed_plug().filter(|own| self.uses_plug() && own.value != node)?;
        self.parameter(HOST_ARGUMENT).is_none().then_some(own.name)
    }
}

fn is_kept_by_fencer(name: &str, fencer: Version) -> bool {
    const OPTIONS: [&str; 7] =
        ["action_limit", "delay_base", "delay_max", "host_argument", "host_check", "host_list", "host_map"];

    if name.eq_ignore_ascii_case("action") || name.contains("CRM_meta") {
        return true;
    }
    if fencer < Version(2, 1, 0) {
        return name.contains("pcmk_");
    }
    let Some(option) = name.strip_prefix("pcmk_") else { return matches!(name, "provides" | "stonith-timeout") };
    OPTIONS.contains(&option) || matches!(option.split_once('_'), Some((_, "action" | "timeout" | "retries")))
}

#[cfg(test)]
mod tests {
    use super::*;

    const OLD: Version = Version(3, 0, 0);
    const NEW: Version = Version(3, 0, 1);

    fn device(agent: &'static str, parameters: &'static str, fencer: Version) -> RegisteredDevice<'static> {
        let parameters = parameters.split_whitespace().map(|pair| pair.split_once('=').unwrap()).collect();
        RegisteredDevice { agent, parameters, declared: DeclaredPlug::Both, fencer: Some(fencer) }
    }

    #[test]
    fn host_argument_follows_the_version() {
        for (parameters, fencer, expected) in [
            ("pcmk_host_list=a", OLD, "nodename=a port=a"),
            ("pcmk_host_list=a", NEW, "nodename=a plug=a"),
            ("pcmk_host_map=A:7;b:8 action=off pcmk_off_timeout=9", OLD, "nodename=a port=7"),
            ("plug=7", OLD, "nodename=a plug=7 port=a"),
            ("plug=7", NEW, "nodename=a plug=7"),
            ("port=7", NEW, "nodename=a plug=a port=7"),
            ("plug=7 pcmk_host_argument=plug nodename=host", OLD, "nodename=host plug=7"),
            ("pcmk_host_argument=None", OLD, "nodename=a"),
        ] {
            let call = device("fence_pve", parameters, fencer).call("a");
            let passed: Vec<String> = call.parameters.iter().map(|(name, value)| format!("{name}={value}")).collect();
            assert_eq!(passed.join(" "), expected, "{parameters} {fencer:?}");
        }
    }

    #[test]
    fn only_two_plugs_of_an_agent_that_uses_one_are_a_flaw() {
        for (agent, parameters, fencer, expected) in [
            ("fence_pve", "plug=7", OLD, "ambiguous"),
            ("fence_pve", "port=7", NEW, "ambiguous"),
            ("fence_pve", "plug=7 pcmk_host_argument=port", NEW, "ambiguous"),
            ("fence_pve", "plug=lrm:// pcmk_host_map=a:7", OLD, "ambiguous"),
            ("fence_ipmilan", "plug=7 port_as_ip=1", OLD, "ambiguous"),
            ("fence_pve", "plug=7 port=8 pcmk_host_argument=plug", OLD, "two"),
            ("fence_pve", "port=7 pcmk_host_map=a:8", OLD, "map"),
            ("fence_pve", "plug=7 pcmk_host_map=a:8", OLD, "map"),
            ("fence_pve", "port=7 pcmk_host_list=a,b", OLD, "shared"),
            ("fence_apc", "port=7 pcmk_host_argument=ip pcmk_host_map=a:left;b:right", OLD, ""),
            ("fence_pve", "port=7", OLD, ""),
            ("fence_pve", "plug=7", NEW, ""),
            ("fence_pve", "plug=7 port=7", OLD, ""),
            ("fence_pve", "plug=7 pcmk_host_map=a:7", OLD, ""),
            ("fence_pve", "plug=7 pcmk_host_argument=plug", OLD, ""),
            ("fence_pve", "plug=7 pcmk_host_argument=none", OLD, ""),
            ("fence_pve", "plug=7 pcmk_host_argument=ip pcmk_host_map=a:host", OLD, ""),
            ("fence_virsh", "plug=a", OLD, ""),
            ("fence_ipmilan", "plug=7", OLD, ""),
            ("external/vcenter", "plug=7", OLD, ""),
        ] {
            let found = match device(agent, parameters, fencer).flaw("a") {
                Some(CallFlaw::Ambiguous { .. }) => "ambiguous",
                Some(CallFlaw::Shared { .. }) => "shared",
                Some(CallFlaw::TwoPlugs { .. }) => "two",
                Some(CallFlaw::AgainstMap { .. }) => "map",
                Some(CallFlaw::AnyNode { .. }) => "any",
                None => "",
            };
            assert_eq!(found, expected, "{agent} {parameters} {fencer:?}");
        }
    }

    #[test]
    fn only_one_machine_for_any_node_is_a_flaw_of_the_host_check() {
        for (agent, parameters, is_flawed) in [
            ("fence_apc", "port=7 pcmk_host_check=none", true),
            ("fence_apc", "port=7 pcmk_host_check=status pcmk_host_list=b", true),
            ("fence_ipmilan", "ip=board pcmk_host_check=none pcmk_host_list=b", true),
            ("fence_apc", "port=7 pcmk_host_check=none pcmk_host_list=a", false),
            ("fence_apc", "port=7 pcmk_host_check=static-list pcmk_host_list=b", false),
            ("fence_apc", "pcmk_host_check=none pcmk_host_map=a:7;b:8", false),
            ("fence_ipmilan", "pcmk_host_check=none pcmk_host_argument=ip pcmk_host_map=a:left;b:right", false),
            ("fence_sbd", "pcmk_host_check=none", false),
        ] {
            assert_eq!(
                device(agent, parameters, OLD).flaw_of_host_check("a", false).is_some(),
                is_flawed,
                "{parameters}"
            );
        }
    }

    #[test]
    fn map_selects_nothing_if_the_agent_does_not_get_it() {
        for (agent, parameters, expected) in [
            ("fence_pve", "pcmk_host_map=a:7", Some("7")),
            ("fence_pve", "pcmk_host_map=a:7 port=8", Some("8")),
            ("fence_pve", "pcmk_host_map=a:7 pcmk_host_argument=none", None),
            ("fence_pve", "pcmk_host_map=a:7 pcmk_host_argument=vmid", None),
            ("fence_site", "pcmk_host_map=a:7 pcmk_host_argument=vmid", Some("7")),
            ("fence_site", "pcmk_host_map=a:7 pcmk_host_argument=none", Some("a")),
        ] {
            assert_eq!(device(agent, parameters, OLD).plug_of("a").as_deref(), expected, "{agent} {parameters}");
        }
    }
}
