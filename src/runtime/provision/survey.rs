//! Runs the queries of a [`Survey`]. They change nothing.

use core::time::Duration;

use super::Connections;
use super::local_host::read_secret;
use crate::observe::tool_path;
use crate::provision::first_login::Handshake;
use crate::provision::first_login::ListFailure::{self, NoList};
use crate::provision::platforms::{ListedMachine, Platform, PlugKind};
use crate::provision::spec::{Agent, Secret, Value};
use crate::provision::survey::{Survey, listed_names};
use crate::provision::{Facts, MachineId};
use crate::wire::Argv;

const QUERY_TIMEOUT: Duration = Duration::from_secs(20);

const LIST_TIMEOUT: Duration = Duration::from_mins(1);

/// The most pools, and the most networks, that are read. The names of others can be typed.
const MAX_NAMES: usize = 16;

struct Surveyor<'a> {
    connections: &'a Connections,
    machine: MachineId,
    survey: Survey,
}

/// Surveys the libvirt host, or else the first node; `None`: that machine could not be read.
pub(super) async fn survey(connections: &Connections, facts: &Facts) -> Option<Survey> {
    let machine = if facts.hosts.is_empty() { MachineId::Node(0) } else { MachineId::Host(0) };
    facts.machine(machine)?;
    let mut surveyor = Surveyor { connections, machine, survey: Survey::default() };
    let neighbours = surveyor.query(tool_path("ip").args(["neigh", "show"])).await;
    surveyor.survey.add_neighbours(&neighbours);
    if !facts.hosts.is_empty() {
        surveyor.read_pools().await;
        surveyor.read_networks().await;
    }
    Some(surveyor.survey)
}

/// The machines that a fence agent lists, asked from the first node; boards have none. The password is part of the agent's input.
pub(super) async fn list_machines(
    connections: &Connections,
    facts: &Facts,
    agent: &Agent,
) -> Result<Vec<ListedMachine>, ListFailure> {
    let node = facts.machine(MachineId::Node(0)).ok_or_else(|| NoList("the first node cannot be read".to_owned()))?;
    for handshake in Handshake::all_of(agent, node) {
        let output = connections.query(MachineId::Node(0), &handshake.argv(), QUERY_TIMEOUT * 2).await;
        if let Some(failure) = output.ok().and_then(|output| handshake.failure(&output)) {
            return Err(failure);
        }
    }
    let platform = Platform::of_agent(&agent.name);
    if platform.is_some_and(|platform| platform.plug == PlugKind::Board) {
        return Ok(Vec::new());
    }
    if !node.agents.contains_key(&agent.name) {
        return Err(NoList(format!("{} is not installed yet", agent.name)));
    }
    let mut input = String::from("action=list\n");
    // A later line wins, so these are only defaults.
    for (name, value) in platform.iter().flat_map(|platform| platform.missing_timeouts(|_| None, None)) {
        input.extend([name, "=", value, "\n"]);
    }
    for (name, value) in agent.parameters.iter().filter(|(name, _)| !Agent::ACTION.contains(&name.as_str())) {
        let text = match value {
            Value::Plain(text) => text.clone(),
            Value::Secret(Secret::Key(_)) => return Err(NoList(format!("{name} is not on the nodes yet"))),
            Value::Secret(secret) => String::from_utf8_lossy(&read_secret(secret).map_err(NoList)?).into_owned(),
        };
        // A second line would be another action.
        input.extend([name, "=", text.lines().next().unwrap_or_default(), "\n"]);
    }
    let answer =
        connections.query(MachineId::Node(0), &tool_path(&agent.name).with_payload(&input), LIST_TIMEOUT).await;
    let machines = ListedMachine::all_in(&answer.map_err(|error| ListFailure::of_list(&agent.name, &error))?);
    if machines.is_empty() { Err(NoList("this user sees none, or a host is offline".to_owned())) } else { Ok(machines) }
}

fn virsh(arguments: &[&str]) -> Argv {
    tool_path("virsh").args(["-c", "qemu:///system"]).args(arguments.iter().copied())
}

impl Surveyor<'_> {
    /// The output of a query. After a failure it is empty, and the survey has the reason.
    async fn query(&mut self, argv: Argv) -> String {
        match self.connections.query(self.machine, &argv, QUERY_TIMEOUT).await {
            Ok(output) => String::from_utf8_lossy(&output).into_owned(),
            Err(why) => {
                self.survey.failure.get_or_insert(why);
                String::new()
            }
        }
    }

    async fn names(&mut self, command: &str) -> Vec<String> {
        let mut names = listed_names(&self.query(virsh(&[command, "--name"])).await);
        names.sort_by_key(|name| name != "default");
        names.truncate(MAX_NAMES);
        names
    }

    async fn read_pools(&mut self) {
        for pool in self.names("pool-list").await {
            let volumes = self.query(virsh(&["vol-list", "--pool", &pool])).await;
            self.survey.add_pool(&pool, &volumes);
        }
    }

    async fn read_networks(&mut self) {
        let cards = self.query(tool_path("ip").args(["-o", "addr", "show"])).await;
        for network in self.names("net-list").await {
            let definition = self.query(virsh(&["net-dumpxml", "--network", &network])).await;
            self.survey.add_network(&network, &definition, &cards);
            if definition.contains("<dhcp>") {
                let leases = self.query(virsh(&["net-dhcp-leases", "--network", &network])).await;
                self.survey.add_used(&leases);
            }
        }
    }
}
