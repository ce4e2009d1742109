//! Corosync and Pacemaker: which nodes find each other, their configuration, and the tools that change it.

use core::net::IpAddr;
use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::config::ConfigSection;
use super::machine::{COROSYNC, SimMachine};
use super::{CommandOutput, SimulatedMachines};
use crate::pacemaker::xml::Element;
use crate::wire::Stamp;

/// The time until a daemon has found its peers, and until the first election (`dc-deadtime`).
const JOIN: Duration = Duration::from_secs(2);
const ELECTION: Duration = Duration::from_secs(20);

const PACEMAKER: &str = "pacemaker.service";

/// Corosync, with the configuration and the key that it read at its start.
#[derive(Debug, Clone)]
pub(super) struct Ring {
    since: Stamp,
    /// What must be the same on all members: the name of the cluster and the transport.
    kind: [String; 2],
    key: Vec<u8>,
    pub(super) number: u32,
    /// The name of this node in the node list.
    pub(super) name: String,
    /// The first address of each node, by name.
    nodes: BTreeMap<String, IpAddr>,
    has_device: bool,
    pub(super) has_two_nodes: bool,
    /// `wait_for_all`: the first quorum needs all votes.
    is_waiting: bool,
    /// `expected_votes`; `None`: those of the nodes. A qdevice is expected only beside all nodes.
    least_expected: Option<usize>,
    forced: Option<ForcedQuorum>,
    /// The token timeout in milliseconds, and the one from which knet's timers were derived.
    pub(super) token: u64,
    pub(super) token_of_timers: u64,
    /// The values of the file that it has read last.
    values: BTreeMap<String, String>,
}

/// How a node got quorum alone. A reload or a restart of Corosync ends it.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum ForcedQuorum {
    FewerExpected,
    AddedVote,
}

impl Ring {
    /// What `corosync-cmapctl` prints.
    pub(super) fn values_in_force(&self) -> BTreeMap<String, String> {
        let mut all = self.values.clone();
        let consensus = all.get("totem.consensus").cloned().unwrap_or_else(|| (self.token * 6 / 5).to_string());
        all.insert("runtime.config.totem.consensus".to_owned(), consensus);
        all.insert("runtime.config.totem.token".to_owned(), self.token.to_string());
        all.insert("nodelist.local_node_pos".to_owned(), "0".to_owned());
        if matches!(self.kind[1].as_str(), "" | "knet") {
            let timeout = (self.token_of_timers / 2).to_string();
            all.insert("runtime.config.totem.interface.0.knet_ping_timeout".to_owned(), timeout);
        }
        all
    }

    pub(super) fn force_quorum(&mut self) {
        self.forced = Some(ForcedQuorum::FewerExpected);
    }
}

impl SimMachine {
    /// `corosync -t` for a file with this text.
    pub(super) fn check_corosync(&self, text: &[u8]) -> CommandOutput {
        let mut copy = self.clone();
        copy.put(COROSYNC, 0o644, text);
        match copy.start_corosync(Stamp::default()) {
            Ok(()) => CommandOutput::ok("", 1),
            Err(why) => CommandOutput::failed(8, why),
        }
    }

    /// The values of a key in all sections of `corosync.conf`.
    pub(super) fn corosync_settings(&self, key: &str) -> Vec<&str> {
        let settings = self.text(COROSYNC).lines().filter_map(|line| line.split_once(':'));
        settings.filter(|(name, _)| name.trim() == key).map(|(_, value)| value.trim()).collect()
    }

    /// The key that Corosync would read now.
    pub(super) fn corosync_key(&self) -> Option<Vec<u8>> {
        let path = match (self.corosync_settings("keyfile").pop(), self.corosync_settings("key").pop()) {
            (Some(path), _) => path,
            (None, Some(key)) => return Some(key.into()),
            (None, None) => "/etc/corosync/authkey",
        };
        self.files.get(path).map(|file| file.content.clone())
    }

    /// Starts Corosync, unless its configuration is wrong.
    fn start_corosync(&mut self, now: Stamp) -> Result<(), String> {
        let text = self.text(COROSYNC).to_owned();
        let file = ConfigSection::parse(&text, '\n').ok_or("parse error in config: missing closing brace")?;
        let is_own = |address: IpAddr| {
            address == self.address || address.is_loopback() || self.more_addresses.contains(&address)
        };
        let nodes: Vec<&ConfigSection> = file.all("nodelist").flat_map(|list| list.all("node")).collect();
        let address_of = |node: &ConfigSection| {
            let name = node.get("ring0_addr");
            name.parse::<IpAddr>().ok().or_else(|| self.resolve(name).first()?.parse().ok())
        };
        let mut addresses = BTreeMap::new();
        for node in &nodes {
            let address = address_of(node).ok_or("failed to parse node address")?;
            addresses.insert(node.find("name").unwrap_or(node.get("nodeid")).to_owned(), address);
        }
        let node = nodes.iter().find(|node| address_of(node).is_some_and(is_own));
        let node = node.ok_or("No valid name found for local host")?;
        let totem = file.all("totem").next().ok_or("No totem section")?;
        let key = self.corosync_key().unwrap_or_default();
        let is_encrypted = !matches!(totem.get("crypto_cipher"), "" | "none");
        if is_encrypted && key.len() < 128 {
            return Err(
                "Could not open /etc/corosync/authkey: No such file or directory, or the key is too short".into()
            );
        }
        if is_encrypted && matches!(totem.get("transport"), "udp" | "udpu") {
            return Err("crypto_cipher & crypto_hash are only valid for the Knet transport.".into());
        }
        let quorum = file.all("quorum").next().filter(|quorum| quorum.get("provider") == "corosync_votequorum");
        let quorum = quorum.ok_or("no quorum provider: Pacemaker cannot start")?;
        let token = totem.get("token").parse().unwrap_or(3000) + 650 * nodes.len().saturating_sub(2) as u64;
        let mut values = file.by_key("");
        if let Some(address) = values.get_mut("totem.interface.0.bindnetaddr") {
            node.get("ring0_addr").clone_into(address);
        }
        self.ring = Some(Ring {
            token,
            token_of_timers: token,
            values,
            since: now,
            number: node.get("nodeid").parse().map_err(|_| "nodeid is required")?,
            name: node.find("name").unwrap_or(&self.name).to_owned(),
            nodes: addresses,
            has_device: quorum.all("device").next().is_some(),
            has_two_nodes: quorum.get("two_node") == "1",
            is_waiting: quorum.find("wait_for_all").unwrap_or(quorum.get("two_node")) == "1",
            least_expected: quorum.get("expected_votes").parse().ok(),
            forced: None,
            kind: ["cluster_name", "transport"].map(|key| totem.get(key).to_owned()),
            key: if is_encrypted { key } else { Vec::new() },
        });
        Ok(())
    }
}

impl SimulatedMachines {
    fn ring(&self, at: usize) -> Option<&Ring> {
        self.machines[at].ring.as_ref().filter(|_| self.is_up(at))
    }

    /// The machines in the membership of this one, itself included; empty: Corosync does not run there.
    pub(super) fn members(&self, at: usize) -> Vec<usize> {
        let Some(own) = self.ring(at) else { return Vec::new() };
        let is_ready = |ring: &Ring| self.now >= ring.since + JOIN;
        let is_listed =
            |ring: &Ring| [&ring.name, &own.name].iter().all(|name| ring.nodes.get(*name) == own.nodes.get(*name));
        let is_same =
            |ring: &Ring| ring.kind == own.kind && is_listed(ring) && ring.key == own.key && ring.number != own.number;
        let has_joined = |ring: &Ring| is_ready(ring) && is_ready(own) && is_same(ring);
        (0..self.machines.len()).filter(|other| *other == at || self.ring(*other).is_some_and(has_joined)).collect()
    }

    pub(super) fn is_quorate(&self, at: usize) -> bool {
        self.ring(at).is_some_and(|ring| {
            let (votes, expected) = self.votes(at, ring);
            let may_begin = !ring.is_waiting || votes >= expected;
            (may_begin && (2 * votes > expected || ring.has_two_nodes)) || ring.forced.is_some()
        })
    }

    /// Those that a machine sees, and those that it expects.
    fn votes(&self, at: usize, ring: &Ring) -> (usize, usize) {
        let members = self.members(at).len();
        let expected = ring.least_expected.unwrap_or(ring.nodes.len()).max(members + usize::from(ring.has_device));
        (members + usize::from(self.has_vote(at)), expected)
    }

    pub(super) fn has_added_vote(&self, at: usize) -> bool {
        self.ring(at).is_some_and(|ring| ring.forced == Some(ForcedQuorum::AddedVote))
    }

    /// Members without enough votes wait again at once.
    pub(super) fn cancel_waiting(&mut self, at: usize) -> CommandOutput {
        let Some((votes, expected)) = self.ring(at).map(|ring| self.votes(at, ring)) else {
            return CommandOutput::failed(1, "Failed to initialize the cmap API. Error CS_ERR_LIBRARY\n");
        };
        for member in self.members(at) {
            if let Some(ring) = &mut self.machines[member].ring {
                ring.is_waiting &= 2 * votes <= expected;
            }
        }
        CommandOutput::ok("", 1)
    }

    /// `corosync-quorumtool -v 2`.
    pub(super) fn add_vote(&mut self, at: usize) -> CommandOutput {
        if let Some(ring) = &mut self.machines[at].ring {
            ring.forced = Some(ForcedQuorum::AddedVote);
        }
        CommandOutput::ok("", 1)
    }

    /// The machines that are online in Pacemaker, seen from one of them; empty: it does not run, or has no DC yet.
    pub(super) fn online(&self, at: usize) -> Vec<usize> {
        if !self.machines[at].runs(PACEMAKER) {
            return Vec::new();
        }
        let since = |at: &usize| self.machines[*at].units.get(PACEMAKER).and_then(|unit| unit.since);
        let is_older = |at: &usize, age: Duration| since(at).is_some_and(|since| self.now >= since + age);
        let members = self.members(at);
        if !members.iter().any(|member| is_older(member, ELECTION)) {
            return Vec::new();
        }
        members.into_iter().filter(|member| is_older(member, JOIN)).collect()
    }

    /// Shares the newest configuration among the nodes that are online together.
    pub(super) fn join(&mut self) {
        for at in 0..self.machines.len() {
            let has_all =
                self.ring(at).map(|ring| self.votes(at, ring)).is_some_and(|(votes, expected)| votes >= expected);
            let has_quorum = self.members(at).into_iter().any(|other| other != at && self.is_quorate(other));
            if let Some(ring) = &mut self.machines[at].ring {
                ring.is_waiting &= !has_all && !has_quorum;
            }
            let online = self.online(at);
            let cibs = online.iter().rev().filter_map(|at| self.machines[*at].cib.as_ref());
            let Some(newest) = cibs.max_by_key(|cib| (admin_epoch(cib), epoch(cib))) else { continue };
            let is_listed = |cib: &Element, name: &str| {
                let nodes = cib.child("configuration").and_then(|all| all.child("nodes"));
                nodes.is_some_and(|nodes| nodes.children.iter().any(|node| node.get("uname") == Some(name)))
            };
            let rings = online.iter().filter_map(|at| self.ring(*at));
            let new: Vec<_> = rings.filter(|ring| !is_listed(newest, &ring.name)).collect();
            if new.is_empty() && online.iter().all(|at| self.machines[*at].cib.as_ref() == Some(newest)) {
                continue;
            }
            let mut cib = newest.clone();
            for ring in new {
                let node = Element::new("node", &[("id", &ring.number.to_string()), ("uname", &ring.name)]);
                cib.child_mut("configuration").child_mut("nodes").children.push(node);
            }
            self.share(&online, &cib);
        }
    }

    fn share(&mut self, online: &[usize], cib: &Element) {
        for at in online {
            self.machines[*at].cib = Some(cib.clone());
        }
    }

    /// Starts a unit and what it needs.
    pub(super) fn start_unit(&mut self, at: usize, name: &str) -> Result<(), String> {
        let now = self.now;
        if self.machines[at].runs(name) {
            return Ok(());
        }
        if self.machines[at].fails_assertion(name, |path| self.mounted(at, path).is_some()) {
            return Err(format!("Assertion failed on job for {name}."));
        }
        match name {
            "corosync.service" => {
                self.machines[at].start_corosync(now)?;
                if self.machines[at].units.get("sbd.service").is_some_and(|unit| unit.is_enabled) {
                    self.start_unit(at, "sbd.service")?;
                }
            }
            "sbd.service" => {
                let machine = &mut self.machines[at];
                let unit = machine.files.get("/etc/systemd/system/sbd.service.d/hatui.conf");
                let loads =
                    unit.is_some_and(|unit| String::from_utf8_lossy(&unit.content).contains("modprobe softdog"));
                machine.watchdog = machine.watchdog.or(loads.then_some(super::SOFTDOG));
                machine.watchdog.ok_or("Cannot open watchdog device: /dev/watchdog")?;
            }
            "corosync-qdevice.service" => {
                self.start_unit(at, "corosync.service")?;
                self.machines[at]
                    .ring
                    .as_ref()
                    .filter(|ring| ring.has_device)
                    .ok_or("Can't read quorum.device.model cmap key.")?;
            }
            PACEMAKER => {
                self.start_unit(at, "corosync.service")?;
                self.machines[at].cib.get_or_insert_with(empty_cib);
            }
            "drbd.service" => {
                for name in self.machines[at].resources() {
                    if let Some(backing) = self.machines[at].backing(&name) {
                        self.bring_up(at, &name, false, backing);
                    }
                }
            }
            _ => {}
        }
        if let Some(unit) = self.machines[at].units.get_mut(name) {
            unit.since = Some(now);
        }
        Ok(())
    }

    /// Stops a unit and what needs it.
    pub(super) fn stop_unit(&mut self, at: usize, name: &str) {
        match name {
            "corosync.service" => {
                for unit in [PACEMAKER, "corosync-qdevice.service", "sbd.service"] {
                    self.stop_unit(at, unit);
                }
                self.machines[at].ring = None;
            }
            PACEMAKER if self.machines[at].runs(PACEMAKER) => self.stop_replicas(at),
            "drbd.service" => self.machines[at].replicas.clear(),
            _ => {}
        }
        if let Some(unit) = self.machines[at].units.get_mut(name) {
            unit.since = None;
        }
    }

    /// `cibadmin`: `--modify` merges elements with the same id, `--delete` removes one.
    pub(super) fn cibadmin(&mut self, at: usize, args: &[&str], input: &[u8]) -> CommandOutput {
        let has = |options: [&str; 2]| args.iter().any(|word| options.contains(word));
        let online = self.online(at);
        let Some(old) = self.machines[at].cib.clone().filter(|_| !online.is_empty()) else {
            return CommandOutput::failed(102, "Could not connect to the CIB: Transport endpoint is not connected\n");
        };
        if let Some(path) = args.iter().position(|word| *word == "--xpath").and_then(|at| args.get(at + 1)) {
            if let Some(test) = path.strip_prefix("//cluster_property_set[").filter(|_| has(["--delete", "-D"])) {
                return self.delete_option_set(at, &old, test);
            }
            return self.find_states(path, &online);
        }
        if has(["--query", "-Q"]) {
            return CommandOutput::ok(old.to_string(), 1);
        }
        let text = args.iter().position(|word| ["--xml-text", "-X"].contains(word));
        let text = text.and_then(|at| args.get(at + 1)).copied().or(core::str::from_utf8(input).ok());
        let Some(update) = text.and_then(|text| Element::parse(text).ok()) else {
            return CommandOutput::failed(65, "Couldn't parse input file: standard input\n");
        };
        let mut cib = old.clone();
        let configuration = cib.child_mut("configuration");
        if has(["--delete", "-D"]) {
            delete(configuration, &update);
        } else if args.starts_with(&["--create", "--scope", "crm_config"]) {
            if old.find_id(update.id()).is_some() {
                return CommandOutput::failed(108, "Call cib_create failed (-76): Name not unique on network\n");
            }
            configuration.child_mut("crm_config").children.push(update);
        } else if has(["--modify", "-M"]) && update.name == "primitive" {
            merge_in_place(configuration, &update);
        } else if !has(["--modify", "-M"]) || !has(["--allow-create", "-c"]) {
            return CommandOutput::unknown("cibadmin", args);
        } else if update.name == "configuration" {
            merge(configuration, &update);
        } else {
            merge(configuration.child_mut(&update.name), &update);
        }
        if let Some(why) = schema_error(configuration) {
            return CommandOutput::failed(
                78,
                format!("Call cib_modify failed (-203): Update does not conform to the schema: {why}\n"),
            );
        }
        if cib != old {
            cib.set("epoch", &(epoch(&cib) + 1).to_string());
            self.share(&online, &cib);
        }
        CommandOutput::ok("", 1)
    }

    /// Deletes the set of options that passes the test `nvpair/@id='ID']`, or `@id='ID' and not(nvpair)]`.
    fn delete_option_set(&mut self, at: usize, cib: &Element, test: &str) -> CommandOutput {
        let id = test.split('\'').nth(1).unwrap_or_default();
        let sets = cib.child("configuration").and_then(|all| all.child("crm_config"));
        let found = sets.iter().flat_map(|sets| &sets.children).find(|set| {
            if test.starts_with("nvpair/") {
                set.find_id(id).is_some()
            } else {
                set.id() == id && set.children.is_empty()
            }
        });
        match found {
            Some(set) => self.cibadmin(at, &["-D"], set.to_string().as_bytes()),
            None => CommandOutput::ok("", 1),
        }
    }

    /// `crm_attribute` for a cluster option. It changes the pair with that name, whatever its id is, and refuses if there are two.
    pub(super) fn crm_attribute(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        const SET: &str = "cib-bootstrap-options";
        let ["-t", "crm_config", "-n", name, change @ ..] = args else {
            return CommandOutput::unknown("crm_attribute", args);
        };
        let pairs = self.machines[at].cib.iter().filter_map(|cib| cib.find_id(SET)).flat_map(|set| &set.children);
        let id = match pairs.filter(|pair| pair.get("name") == Some(name)).collect::<Vec<_>>()[..] {
            [] => format!("{SET}-{name}"),
            [pair] => pair.id().to_owned(),
            _ => return CommandOutput::failed(109, format!("Multiple attributes match name={name}\n")),
        };
        let mut pair = Element::new("nvpair", &[("id", &id), ("name", name)]);
        match change {
            ["-D"] => self.cibadmin(at, change, pair.to_string().as_bytes()),
            ["-v", value] => {
                pair.set("value", value);
                let set = Element::new("cluster_property_set", &[("id", SET)]).with(pair);
                self.cibadmin(at, &["-M", "-c"], Element::new("crm_config", &[]).with(set).to_string().as_bytes())
            }
            _ => CommandOutput::unknown("crm_attribute", args),
        }
    }

    /// A query for the nodes that are members: `//status[node_state[@uname='NAME'][@join='member'] and …]`.
    fn find_states(&self, path: &str, online: &[usize]) -> CommandOutput {
        let mut names = path.split("@uname='").skip(1).filter_map(|rest| rest.split('\'').next());
        let is_member = |name: &str| online.iter().filter_map(|at| self.ring(*at)).any(|ring| ring.name == name);
        if path.starts_with("//status[node_state[") && names.all(is_member) {
            return CommandOutput::ok("<status/>\n", 1);
        }
        CommandOutput::failed(105, "Call cib_query failed (-6): No such device or address\n")
    }

    /// `corosync-cfgtool -R`: all members read their configuration and their key again.
    pub(super) fn reload(&mut self, at: usize) -> CommandOutput {
        let members = self.members(at);
        for at in &members {
            let machine = &mut self.machines[*at];
            let Some(old) = machine.ring.take() else { continue };
            let new = machine.start_corosync(old.since).ok().and(machine.ring.take());
            // Other settings are ignored, as is a file in which a link has another address.
            let new =
                new.filter(|new| new.nodes.iter().all(|(name, own)| old.nodes.get(name).is_none_or(|was| was == own)));
            let Ring { nodes, has_two_nodes, token, values, key, .. } = new.unwrap_or_else(|| old.clone());
            let token_of_timers = old.token;
            machine.ring =
                Some(Ring { nodes, has_two_nodes, token, values, key, token_of_timers, forced: None, ..old });
        }
        if members.is_empty() {
            CommandOutput::failed(1, "Could not initialize corosync configuration API error 2\n")
        } else {
            CommandOutput::ok("Reloading corosync.conf...\nDone\n", 1)
        }
    }

    /// `crm_node --remove NAME`: refused for a node that is online.
    pub(super) fn remove_node(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        let name = args.iter().position(|word| ["-R", "--remove"].contains(word)).and_then(|at| args.get(at + 1));
        let Some(name) = name.copied() else { return CommandOutput::unknown("crm_node", args) };
        let online = self.online(at);
        let Some(mut cib) = self.machines[at].cib.clone().filter(|_| !online.is_empty()) else {
            return CommandOutput::failed(102, "crm_node: Connection to cluster failed\n");
        };
        if online.iter().filter_map(|at| self.ring(*at)).any(|ring| ring.name == name) {
            return CommandOutput::failed(1, format!("Could not remove node {name}: it is active\n"));
        }
        cib.child_mut("configuration").child_mut("nodes").children.retain(|node| node.get("uname") != Some(name));
        cib.set("epoch", &(epoch(&cib) + 1).to_string());
        self.share(&online, &cib);
        CommandOutput::ok("", 1)
    }
}

fn empty_cib() -> Element {
    let sections = ["crm_config", "nodes", "resources", "constraints"];
    let configuration =
        sections.iter().fold(Element::new("configuration", &[]), |all, name| all.with(Element::new(name, &[])));
    let cib = Element::new("cib", &[("epoch", "1"), ("validate-with", "pacemaker-3.9")]);
    cib.with(configuration).with(Element::new("status", &[]))
}

pub(super) fn admin_epoch(cib: &Element) -> u64 {
    cib.get("admin_epoch").and_then(|epoch| epoch.parse().ok()).unwrap_or_default()
}

fn epoch(cib: &Element) -> u64 {
    cib.get("epoch").and_then(|epoch| epoch.parse().ok()).unwrap_or_default()
}

/// Merges an element into the one with its id, wherever that is.
fn merge_in_place(element: &mut Element, update: &Element) {
    if element.name == update.name && element.id() == update.id() {
        return merge(element, update);
    }
    element.children.iter_mut().for_each(|child| merge_in_place(child, update));
}

/// Replaces attributes, and adds what has no counterpart.
fn merge(target: &mut Element, update: &Element) {
    for (key, value) in &update.attributes {
        target.set(key, value);
    }
    for child in &update.children {
        match target.children.iter_mut().find(|old| old.name == child.name && old.get("id") == child.get("id")) {
            Some(old) => merge(old, child),
            None => target.children.push(child.clone()),
        }
    }
}

fn delete(target: &mut Element, removed: &Element) {
    target.children.retain(|child| child.name != removed.name || child.get("id") != removed.get("id"));
    target.children.iter_mut().for_each(|child| delete(child, removed));
}

/// What the schema forbids: an id that is used twice, or a constraint for a resource that does not exist.
fn schema_error(configuration: &Element) -> Option<String> {
    fn walk<'a>(element: &'a Element, ids: &mut BTreeSet<&'a str>, twice: &mut Option<String>) {
        if let Some(id) = element.get("id")
            && !ids.insert(id)
        {
            *twice = Some(format!("id {id} is used twice"));
        }
        element.children.iter().for_each(|child| walk(child, ids, twice));
    }
    let (mut ids, mut error) = (BTreeSet::new(), None);
    // The number of a node can be that of an old one.
    for section in configuration.children.iter().filter(|section| section.name != "nodes") {
        walk(section, &mut ids, &mut error);
    }
    let constraints = configuration.child("constraints").into_iter().flat_map(|all| &all.children);
    let keys = ["rsc", "with-rsc", "first", "then"];
    let mut named = constraints.flat_map(|constraint| keys.into_iter().filter_map(move |key| constraint.get(key)));
    error.or_else(|| named.find(|name| !ids.contains(name)).map(|name| format!("no resource {name}")))
}
