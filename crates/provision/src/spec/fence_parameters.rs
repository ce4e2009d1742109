//! The parameters of a fence agent as their writer means them, and those that cannot work. The wizards, the cluster file and the
//! answers file all pass through here.

use std::collections::BTreeMap;

use super::Agent;
use crate::draft::is_reference;
use crate::model::tools::known_agents::KnownFenceAgent;
use crate::platforms::{Platform, PlugKind};

pub(super) type Texts = BTreeMap<String, String>;

/// The switches that weaken a device. Agents only ask whether they are there, so `0` turns them on.
const UNSAFE_SWITCHES: [&str; 4] = ["ssl_insecure", "missing_as_off", "notls", "tls1.0"];

const ADDRESSES: [&str; 2] = ["ip", "ipaddr"];

/// Whether a parameter is an unsafe switch that is meant to be off.
pub fn is_switched_off(name: &str, value: &str) -> bool {
    UNSAFE_SWITCHES.contains(&name.replace('-', "_").as_str())
        && !["1", "yes", "on", "true"].contains(&value.to_ascii_lowercase().as_str())
}

/// What an address or a URL names.
struct DeviceAddress<'t> {
    /// An IPv6 address keeps its brackets.
    host: &'t str,
    port: Option<&'t str>,
    is_https: bool,
}

impl<'t> DeviceAddress<'t> {
    fn parse(text: &'t str) -> Option<Self> {
        let (scheme, rest) = text.split_once("://").unwrap_or(("", text));
        let authority = rest.split(['/', '?', '#']).next()?;
        let with_port = authority.rsplit_once(':').filter(|(host, _)| host.ends_with(']') || !host.contains(':'));
        let (host, port) = with_port.map_or((authority, None), |(host, port)| (host, Some(port)));
        let is_host = !host.is_empty() && host.chars().all(|c| c.is_alphanumeric() || "-._:[]%".contains(c));
        let is_https = scheme.eq_ignore_ascii_case("https");
        (is_host && port.is_none_or(is_port)).then_some(Self { host, port, is_https })
    }
}

fn is_port(text: &str) -> bool {
    matches!(text.parse::<u16>(), Ok(1..))
}

/// Whether an agent is known to take a plain host as its address.
fn takes_host(agent: &str) -> bool {
    let named = Agent { name: agent.to_owned(), parameters: BTreeMap::new(), nodes: BTreeMap::new() };
    Platform::of_agent(agent).is_some() || named.is_ipmi()
}

/// One table of parameters, as the agent must get it.
pub(super) fn as_meant(agent: &str, written: &Texts) -> Texts {
    let mut meant = written.clone();
    meant.retain(|name, value| !is_switched_off(name, value));
    let web = Platform::of_agent(agent).filter(|platform| platform.uses_https());
    for name in ADDRESSES.into_iter().filter(|_| takes_host(agent)) {
        let Some(text) = written.get(name) else { continue };
        let Some(DeviceAddress { host, port, is_https }) = DeviceAddress::parse(text) else { continue };
        // The agents for HTTPS put the host into a URL. The port of a board's web page is not that of IPMI.
        meant.insert(name.to_owned(), if web.is_some() { host } else { host.trim_matches(['[', ']']) }.to_owned());
        if let Some(port) = port.filter(|_| web.is_some() || !text.to_ascii_lowercase().starts_with("http")) {
            meant.insert("ipport".to_owned(), port.to_owned());
        } else if is_https && web.is_some_and(|platform| platform.plug != PlugKind::Board) {
            meant.entry("ipport".to_owned()).or_insert_with(|| "443".to_owned());
        }
    }
    meant
}

/// Adds `ssl` where the agent would send the password in clear text without it.
pub(super) fn encrypt(agent: &str, shared: &mut Texts) {
    let needs_it =
        Platform::of_agent(agent).is_some_and(|platform| platform.defaults.split(' ').any(|one| one == "ssl=1"));
    if needs_it && !shared.keys().any(|name| name.starts_with("ssl")) {
        shared.insert("ssl".to_owned(), "1".to_owned());
    }
}

/// Why no login can work with this value.
pub(super) fn flaw(agent: &str, name: &str, value: &str) -> Option<&'static str> {
    match name {
        _ if is_reference(value) => None,
        "ipport" => (!is_port(value)).then_some("write a port from 1 to 65535"),
        "username" | "login" if agent == KnownFenceAgent::Pve.name() => {
            (!value.contains('@')).then_some("the realm is missing: add @pam or @pve")
        }
        _ if ADDRESSES.contains(&name) && takes_host(agent) => DeviceAddress::parse(value)
            .is_none()
            .then_some("write one address, name or URL, without a login, and with no port above 65535"),
        _ => None,
    }
}
