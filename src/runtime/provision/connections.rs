//! The machines of a cluster: how to reach them, and what they report.

use core::net::IpAddr;
use core::time::Duration;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

use futures_util::future::join_all;
use tokio::sync::OnceCell;
use tokio::time::sleep;

use super::access::{Access, Purpose};
use super::known_hosts::KnownHosts;
use super::local_host::secret_sums;
use super::new_keys;
use super::prompts::until_answered;
use crate::app::App;
use crate::config::NodeAddress;
use crate::error::UserError;
use crate::model::{ConnectionError, ConnectionErrorKind, Text};
use crate::observe::FeedOptions;
use crate::provision::spec::Spec;
use crate::provision::{
    Facts, Host, Machine, MachineId, NewKeys, Probe, facts_argv, host_argv, host_key, is_new_machine, read_host,
    read_machine,
};
use crate::runtime::Clock;
use crate::runtime::headless::HeadlessSession;
use crate::runtime::logins::has_terminal;
use crate::runtime::node_task::{MonitoredNode, login_error, nonce};
use crate::runtime::reader::ReadMode;
use crate::runtime::select::{HostPaths, prepare_ssh};
use crate::runtime::start_folder::resolve;
use crate::runtime::state::StateDir;
use crate::session::ClusterKind;
use crate::sim::machines::HOST;
use crate::transport::{
    Borrowing, Connection, Lane, SharedMachines, SimulatedCluster, SshOptions, SshTarget, SudoScope, Transport,
    runtime_directory,
};
use crate::wire::{Argv, Exit, NodeKey, Stamp};

/// The timeout of a connection attempt.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(20);

/// The timeout for the report of a machine: twice that of each tool in it.
const READ_TIMEOUT: Duration = Duration::from_secs(90);

/// The pause before a busy machine is read again.
const PAUSE: Duration = Duration::from_secs(5);

/// How to reach a machine.
#[derive(Debug, Clone)]
pub(crate) struct Endpoint {
    /// The transport.
    pub(crate) transport: Transport,
    /// Whether its commands need sudo.
    pub(crate) sudo: bool,
}

impl Endpoint {
    /// A machine that is reached by ssh. Users other than root need sudo there; `sudo`: so does the user of an address that
    /// names none.
    pub(crate) fn ssh(address: NodeAddress, options: &Arc<SshOptions>, sudo: bool) -> Self {
        let NodeAddress { user, host, port } = address;
        let sudo = user.as_deref().map_or(sudo, |user| user != "root");
        Self { transport: Transport::Ssh(SshTarget { host, user, port, options: Arc::clone(options) }), sudo }
    }
}

/// The machines of a cluster.
#[derive(Debug)]
pub(crate) struct Connections {
    /// `None`: a running cluster that no file describes yet.
    spec: Option<Arc<Spec>>,
    targets: BTreeMap<MachineId, Endpoint>,
    /// The way to qnetd, if it runs on a libvirt host. Its address may be that of another machine here.
    qnetd_on_host: std::sync::OnceLock<Endpoint>,
    /// Whether steps may run.
    purpose: Purpose,
    /// The names of the nodes.
    names: Vec<String>,
    /// The file for the ssh host keys of the machines that hatui makes.
    known_hosts: PathBuf,
    paths: HostPaths,
    clock: Clock,
    open: Mutex<BTreeMap<MachineId, Arc<Connection>>>,
    new_keys: OnceCell<NewKeys>,
}

impl Connections {
    /// The machines of a specification. Existing ones keep the logins that they have in `earlier`.
    pub(crate) fn of(
        spec: &Arc<Spec>,
        access: &Access,
        known_hosts: PathBuf,
        paths: &HostPaths,
        clock: Clock,
        earlier: Option<&Self>,
    ) -> Result<Self, UserError> {
        let ssh_config = access.ssh_config.as_deref();
        let mut options = if spec.machines.is_some() { known_hosts_options(&known_hosts) } else { Vec::new() };
        options.extend(proxy_command(spec, ssh_config).map(|command| ("ProxyCommand".to_owned(), command)));
        options.extend(access.ssh_options.iter().cloned());
        let mut ssh = Arc::new(prepare_ssh(ssh_config, &options, paths)?);
        let first_node = earlier.and_then(|earlier| earlier.targets.get(&MachineId::Node(0))?.transport.ssh());
        if let Some(target) = first_node.filter(|target| target.options.is_configured_as(&ssh)) {
            ssh = Arc::clone(&target.options);
        }
        // The user's own known hosts count for the machines that hatui does not make.
        let users = Arc::new(prepare_ssh(ssh_config, &[], paths)?);
        let mut targets = BTreeMap::new();
        for (place, address) in addresses(spec)? {
            let target = match (address, place.node(spec)) {
                (None, _) => Endpoint { transport: Transport::Local, sudo: false },
                (Some(address), None) => Endpoint { sudo: false, ..Endpoint::ssh(address, &users, false) },
                (Some(address), Some(node)) => {
                    let target = Endpoint::ssh(address, &ssh, access.sudo);
                    Endpoint { sudo: target.sudo || node.user != "root", ..target }
                }
            };
            targets.insert(place, target);
        }
        Ok(Self {
            spec: Some(Arc::clone(spec)),
            targets,
            purpose: access.purpose(),
            known_hosts,
            ..Self::running(Vec::new(), spec.names(), paths, clock)
        })
    }

    /// Machines that exist, without a specification. They are only read.
    pub(crate) fn running(nodes: Vec<Endpoint>, names: Vec<String>, paths: &HostPaths, clock: Clock) -> Self {
        Self {
            spec: None,
            targets: (0..).map(MachineId::Node).zip(nodes).collect(),
            qnetd_on_host: std::sync::OnceLock::new(),
            purpose: Purpose::Read,
            names,
            known_hosts: PathBuf::new(),
            paths: paths.clone(),
            clock,
            open: Mutex::default(),
            new_keys: OnceCell::new(),
        }
    }

    /// Simulated machines, for the demo. Nothing is written on this host.
    pub(crate) fn simulated(spec: &Arc<Spec>, machines: &SharedMachines, clock: Clock) -> Self {
        let target =
            |name: &str| Endpoint { transport: Transport::Machine(machines.clone(), name.to_owned()), sudo: false };
        let name = |place: MachineId| place.node(spec).map_or(HOST, |node| &node.name);
        let targets = spec.machine_ids().into_iter().map(|place| (place, target(name(place)))).collect();
        let new_keys = OnceCell::from(new_keys::simulated(&spec.names()));
        Self {
            spec: Some(Arc::clone(spec)),
            targets,
            purpose: Purpose::Change,
            new_keys,
            ..Self::running(Vec::new(), spec.names(), &HostPaths::default(), clock)
        }
    }

    /// The nodes of a simulated cluster, for the failover test of the demo.
    pub(crate) fn simulated_cluster(cluster: &SimulatedCluster, names: Vec<String>, clock: Clock) -> Self {
        let transport = |name: &String| Transport::Simulated(cluster.clone(), NodeKey::new(name));
        let nodes = names.iter().map(|name| Endpoint { transport: transport(name), sudo: false }).collect();
        Self { purpose: Purpose::Change, ..Self::running(nodes, names, &HostPaths::default(), clock) }
    }

    /// Whether the machines are simulated. They get no secret of this host.
    pub(crate) fn is_simulated(&self) -> bool {
        !self.targets.values().any(|target| matches!(target.transport, Transport::Ssh(_)))
    }

    /// Whether steps and actions are refused.
    pub(crate) fn is_read_only(&self) -> bool {
        self.purpose == Purpose::Read
    }

    /// These machines and connections with another description; `None`: that description needs other connections.
    pub(crate) fn with_spec(&self, spec: &Arc<Spec>, access: &Access, known_hosts: &Path) -> Option<Self> {
        let old = self.spec.as_ref()?;
        let has_other_keys = spec.machines.is_some() && (self.known_hosts != known_hosts || self.names != spec.names());
        if addresses(old).ok()? != addresses(spec).ok()? || has_other_keys {
            return None;
        }
        let connections = self.open.lock().unwrap_or_else(PoisonError::into_inner).clone();
        Some(Self {
            spec: Some(Arc::clone(spec)),
            targets: self.targets.clone(),
            qnetd_on_host: self.qnetd_on_host.clone(),
            purpose: access.purpose(),
            names: spec.names(),
            known_hosts: self.known_hosts.clone(),
            paths: self.paths.clone(),
            clock: self.clock,
            open: Mutex::new(connections),
            new_keys: self.new_keys.clone(),
        })
    }

    /// The same nodes with their connections, as a description has them, with its libvirt host and its new qnetd.
    pub(crate) fn described_by(&self, spec: &Arc<Spec>, purpose: Purpose) -> Result<Self, UserError> {
        let mut targets = self.targets.clone();
        let mut open = self.open.lock().unwrap_or_else(PoisonError::into_inner).clone();
        if self.spec.as_ref().is_none_or(|old| old.hosts() != spec.hosts()) {
            targets.remove(&MachineId::Host(0));
            open.remove(&MachineId::Host(0));
        }
        targets.remove(&MachineId::Qnetd);
        open.remove(&MachineId::Qnetd);
        let nodes: Vec<Transport> =
            targets.range(MachineId::Node(0)..).map(|(_, node)| node.transport.clone()).collect();
        let qnetd =
            spec.corosync.qdevice.filter(|_| spec.completion().is_some()).map(|address| format!("root@{address}"));
        let host = spec.hosts().first().map(|host| (MachineId::Host(0), host.as_deref()));
        for (place, address) in
            host.into_iter().chain(qnetd.as_deref().map(|address| (MachineId::Qnetd, Some(address))))
        {
            let transport = match (nodes.last(), address, nodes.iter().find_map(Transport::ssh)) {
                (Some(Transport::Machine(machines, _)), ..) => Transport::Machine(machines.clone(), HOST.to_owned()),
                (_, Some(address), Some(node)) => {
                    Endpoint::ssh(NodeAddress::parse(address)?, &node.options, false).transport
                }
                _ => Transport::Local,
            };
            targets.insert(place, Endpoint { transport, sudo: false });
        }
        let new_keys =
            if self.is_simulated() { OnceCell::from(new_keys::simulated(&[])) } else { self.new_keys.clone() };
        Ok(Self {
            spec: Some(Arc::clone(spec)),
            targets,
            purpose,
            open: Mutex::new(open),
            new_keys,
            ..Self::running(Vec::new(), spec.names(), &self.paths, self.clock)
        })
    }

    /// Lets existing machines use kept and shared logins, and on a terminal ask for theirs. The machines that hatui makes take its key.
    pub(crate) fn with_logins(self, may_ask: bool) -> Self {
        if self.spec.as_ref().is_some_and(|spec| spec.machines.is_some()) {
            return self;
        }
        for endpoint in self.targets.values() {
            let (Some(target), Some(sudo)) = (endpoint.transport.ssh(), endpoint.transport.sudo()) else { continue };
            target.options.set_borrowing(Borrowing::IfRefused);
            target.options.set_may_ask(may_ask && has_terminal());
            if endpoint.sudo && target.options.may_ask() && !sudo.is_enabled() {
                sudo.enable(SudoScope::Everything);
            }
        }
        self
    }

    pub(super) fn transports(&self) -> Vec<Transport> {
        self.targets.values().map(|target| target.transport.clone()).collect()
    }

    /// The description.
    pub(crate) fn spec(&self) -> Option<&Arc<Spec>> {
        self.spec.as_ref()
    }

    /// Starts to monitor the cluster, and waits for the first data.
    pub(crate) async fn monitor(&self, cluster: &str, state: StateDir) -> HeadlessSession<App> {
        let nodes = self.watched();
        let keys: Vec<_> = nodes.iter().map(|node| node.key.clone()).collect();
        let mut app =
            App::new(ClusterKind::Real, Some(cluster), &keys, self.clock.now()).read_only(self.is_read_only());
        if nodes.iter().filter_map(|node| node.transport.ssh()).any(|target| target.options.may_ask()) {
            app.session.set_terminal();
        }
        let mut session = HeadlessSession::connect(app, nodes, self.clock, state, ReadMode::Watch);
        session.gather(Duration::from_secs(15)).await;
        session
    }

    /// The nodes for the monitor.
    pub(super) fn watched(&self) -> Vec<MonitoredNode> {
        let watched = |(name, target): (&String, &Endpoint)| MonitoredNode {
            key: NodeKey::new(name),
            transport: target.transport.clone(),
            options: FeedOptions { sudo: target.sudo, ..FeedOptions::default() },
        };
        self.names.iter().zip(self.targets.range(MachineId::Node(0)..).map(|(_, target)| target)).map(watched).collect()
    }

    /// Reads all machines at the same time; the libvirt host first, for their states and host keys.
    pub(crate) async fn read(&self) -> Facts {
        self.read_all(true).await
    }

    /// Reads all machines for a report. A finished machine that runs but does not answer counts as unreadable, not as booting.
    pub(crate) async fn inspect(&self) -> Facts {
        self.read_all(false).await
    }

    pub(super) async fn read_hosts(&self) -> Vec<Probe<Host>> {
        let Some(spec) = &self.spec else { return Vec::new() };
        let hosts = self.targets.range(..MachineId::Node(0));
        join_all(hosts.map(|(place, _)| self.report(*place, |nonce| host_argv(nonce, spec), read_host))).await
    }

    async fn read_all(&self, waits: bool) -> Facts {
        let others: Vec<MachineId> = self.targets.range(MachineId::Node(0)..).map(|(place, _)| *place).collect();
        let hosts = self.read_hosts().await;
        let mut facts = Facts { hosts, fresh: self.current_keys().await, ..Facts::default() };
        facts.secrets = self.spec.as_deref().filter(|_| !self.is_simulated()).map_or_default(secret_sums);
        let known = KnownHosts::read(&self.known_hosts);
        for host in &mut facts.hosts {
            if let Probe::Read(host) = host {
                host.recall_addresses(|key| known.address_of(key));
            }
        }
        self.write_known_hosts(&facts);
        if let Some(index) = self.spec.as_ref().and_then(|spec| facts.host_at(spec.corosync.qdevice?))
            && let Some(host) = self.targets.get(&MachineId::Host(index))
        {
            let sudo = facts.host(index).is_some_and(|host| !host.machine.is_root);
            self.qnetd_on_host.get_or_init(|| Endpoint { transport: host.transport.clone(), sudo });
        }
        let probes = join_all(others.iter().map(|place| self.read_machine(*place, &facts, waits))).await;
        others.into_iter().zip(probes).for_each(|(place, probes)| facts.add(place, probes));
        facts
    }

    /// The number of nodes.
    pub(super) fn node_count(&self) -> usize {
        self.names.len()
    }

    /// Reads all machines once no step of an earlier run is running. `notify` gets the first step that still runs.
    pub(crate) async fn read_when_free(&self, notify: impl Fn(&str)) -> Facts {
        let mut is_notified = false;
        loop {
            let facts = self.read().await;
            match facts.busy() {
                None => return facts,
                Some(step) if !is_notified => notify(step),
                Some(_) => {}
            }
            is_notified = true;
            sleep(PAUSE).await;
        }
    }

    async fn read_machine(&self, place: MachineId, facts: &Facts, waits: bool) -> Probe<Machine> {
        let spec = self.spec.as_deref();
        if let Some(spec) = spec
            && spec.machines.is_some()
            && let Some(node) = place.node(spec)
            && let Some(host) = facts.host(node.host)
        {
            let is_running = host.domains.get(&node.name).is_some_and(|domain| domain.running);
            if !is_running || ((waits || is_new_machine(spec, facts, node)) && self.is_starting(place).await) {
                return Probe::Absent;
            }
        }
        self.report(place, |nonce| facts_argv(nonce, spec), read_machine).await
    }

    /// Whether a machine runs, but does not answer yet. The plan waits for it.
    async fn is_starting(&self, place: MachineId) -> bool {
        let connection = self.connection(place).await;
        let is_unreachable = |kind| {
            matches!(kind, ConnectionErrorKind::Unreachable | ConnectionErrorKind::Broken | ConnectionErrorKind::Jump)
        };
        connection.is_err_and(|error| is_unreachable(error.kind))
    }

    /// Runs a program that prints facts, and reads its output.
    async fn report<T>(
        &self,
        place: MachineId,
        argv: impl Fn(&str) -> Argv,
        read: impl Fn(&str, &[u8], Stamp, Stamp) -> Result<T, String>,
    ) -> Probe<T> {
        let (nonce, began) = (nonce(), self.clock.now());
        let output = self.query(place, &argv(&nonce), READ_TIMEOUT).await;
        match output.and_then(|output| read(&nonce, &output, began, self.clock.now())) {
            Ok(report) => Probe::Read(Box::new(report)),
            Err(why) => Probe::Unread(why),
        }
    }

    /// Runs a command that changes nothing, and returns its output.
    pub(super) async fn query(&self, place: MachineId, argv: &Argv, limit: Duration) -> Result<Vec<u8>, String> {
        let mut is_retry = false;
        loop {
            let connection = self.connection(place).await.map_err(|error| describe_error(&error))?;
            let done = connection.run(&self.as_root(place, argv), Lane::Command, limit).await;
            match done.exit {
                Exit::Code(0) => return Ok(done.stdout),
                // The connection may have been lost since its last use.
                Exit::Lost | Exit::NotStarted(_) if !is_retry => {
                    self.forget(place);
                    is_retry = true;
                }
                exit => {
                    let stderr = Text::from_bytes(done.stderr.trim_ascii());
                    return Err(if stderr.is_empty() { exit.to_string() } else { format!("{exit}: {stderr}") });
                }
            }
        }
    }

    fn target(&self, place: MachineId) -> Option<&Endpoint> {
        self.qnetd_on_host.get().filter(|_| place == MachineId::Qnetd).or_else(|| self.targets.get(&place))
    }

    /// The connection to a machine.
    pub(super) async fn connection(&self, place: MachineId) -> Result<Arc<Connection>, ConnectionError> {
        let known = self.open.lock().unwrap_or_else(PoisonError::into_inner).get(&place).cloned();
        if let Some(connection) = known.filter(|connection| connection.is_open()) {
            return Ok(connection);
        }
        let transport = &self.target(place).unwrap_or_else(|| &self.targets[&place]).transport;
        let connection = loop {
            match transport.connect_with_rights(CONNECT_TIMEOUT).await {
                Ok(connection) => break connection,
                Err(_) if until_answered(transport).await => {}
                Err(error) => return Err(login_error(transport, "localhost", &error)),
            }
        };
        let connection = Arc::new(connection);
        let mut connections = self.open.lock().unwrap_or_else(PoisonError::into_inner);
        connections.insert(place, Arc::clone(&connection));
        Ok(connection)
    }

    /// Drops a lost connection: the next command opens a new one.
    pub(super) fn forget(&self, place: MachineId) {
        self.open.lock().unwrap_or_else(PoisonError::into_inner).remove(&place);
    }

    /// A command with the privileges that the machine needs.
    pub(super) fn as_root(&self, place: MachineId, argv: &Argv) -> Argv {
        match self.target(place) {
            Some(target) if target.sudo && !target.transport.sudo().is_some_and(|sudo| sudo.takes_password()) => {
                let call = Argv::new("sudo").arg("-n").args(argv.as_slice().iter().cloned());
                call.with_input(argv.input()).with_payload(argv.payload())
            }
            _ => argv.clone(),
        }
    }

    /// Adds random keys for what does not exist yet. They are made once, and are part of all later facts.
    pub(crate) async fn add_new_keys(&self, facts: &mut Facts) -> Result<(), UserError> {
        let make = async {
            let directory = runtime_directory(self.paths.xdg_runtime.as_deref()).map_err(|error| error.to_string())?;
            new_keys::make(&directory, self.paths.home.as_deref(), &self.names).await
        };
        self.new_keys.get_or_try_init(|| make).await.map_err(|why| {
            UserError::outside("cannot create keys for the new cluster", why, "install the OpenSSH client")
        })?;
        facts.fresh = self.current_keys().await;
        self.write_known_hosts(facts);
        Ok(())
    }

    /// Only new machines need the user's own keys.
    async fn current_keys(&self) -> NewKeys {
        match self.new_keys.get().cloned() {
            Some(keys) if self.spec.as_ref().is_some_and(|spec| spec.machines.is_some()) => {
                new_keys::with_logins(keys, self.paths.home.as_deref()).await
            }
            keys => keys.unwrap_or_default(),
        }
    }

    /// Writes the host keys of the machines that hatui makes. Without a report of their host, the file stays as it is.
    fn write_known_hosts(&self, facts: &Facts) {
        let Some(spec) = self.spec.as_ref().filter(|_| self.known_hosts != Path::new("")) else { return };
        let mut known = KnownHosts::read(&self.known_hosts);
        for node in spec.nodes.iter().chain(&spec.leaving) {
            let Some(key) = host_key(spec, facts, node) else { return };
            let exists = facts.host(node.host).is_some_and(|host| host.domains.contains_key(&node.name));
            // The key for a machine that does not exist is new in each run, and must not replace that of a running one.
            if exists {
                known.set(node.address, key, false);
            } else if facts.host(node.host).is_some_and(|host| !host.machine.taken.contains(&node.address))
                && self.purpose == Purpose::Change
            {
                known.set(node.address, key, true);
            }
        }
        known.write(&self.known_hosts);
    }

    /// Closes all connections.
    pub(crate) async fn close(&self) {
        let connections = core::mem::take(&mut *self.open.lock().unwrap_or_else(PoisonError::into_inner));
        for connection in connections.into_values() {
            connection.close().await;
        }
    }
}

/// How each machine is reached by ssh; `None`: it is this host.
fn addresses(spec: &Spec) -> Result<Vec<(MachineId, Option<NodeAddress>)>, UserError> {
    let at = |user: &str, address: IpAddr| NodeAddress {
        user: Some(user.to_owned()),
        host: address.to_string(),
        port: None,
    };
    let address = |place: MachineId| match (place, place.node(spec)) {
        (_, Some(node)) => {
            node.ssh.as_deref().map_or_else(|| Ok(at(&node.user, node.address)), NodeAddress::parse).map(Some)
        }
        (MachineId::Host(at), _) => spec.hosts()[at].as_deref().map(NodeAddress::parse).transpose(),
        _ => Ok(spec.corosync.qdevice.map(|address| at("root", address))),
    };
    // Nothing is compared on the qnetd of an adopted cluster, which may belong to others.
    let reached = spec.machine_ids().into_iter().filter(|place| !spec.is_adopted || *place != MachineId::Qnetd);
    reached.map(|place| Ok((place, address(place)?))).collect()
}

/// Why a machine cannot be reached, and the fix.
pub(super) fn describe_error(error: &ConnectionError) -> String {
    format!("{}; {}", error.cause, error.hint)
}

/// The `ProxyCommand` to machines on a libvirt host elsewhere: only that host reaches its libvirt network. For the host itself,
/// the user's own configuration counts. `None`: the machines can be reached directly.
pub(crate) fn proxy_command(spec: &Spec, ssh_config: Option<&Path>) -> Option<String> {
    let [Some(only)] = spec.hosts() else { return None };
    let NodeAddress { user, host, port } = NodeAddress::parse(only).ok()?;
    let mut command = "ssh -o BatchMode=yes -W '[%h]:%p'".to_owned();
    // A path in quotes may contain anything but a quote. ssh replaces a percent sign.
    let config =
        ssh_config.and_then(|path| std::path::absolute(resolve(path)).ok()).map(|path| path.display().to_string());
    command.extend(config.filter(|path| !path.contains(['\'', '%', '\n'])).map(|path| format!(" -F '{path}'")));
    command.extend(user.map(|user| format!(" -l {user}")));
    command.extend(port.map(|port| format!(" -p {port}")));
    Some(format!("{command} -- {host}"))
}

/// The options that let ssh accept the keys in this file, and no others.
fn known_hosts_options(path: &Path) -> Vec<(String, String)> {
    let option = |name: &str, value: String| (name.to_owned(), value);
    vec![
        option("UserKnownHostsFile", format!("\"{}\"", path.display())),
        option("GlobalKnownHostsFile", "/dev/null".to_owned()),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remote_libvirt_host_gives_proxy_command() {
        let command = |libvirt: &str, config| {
            let text = crate::provision::EXAMPLE.replacen("\"qemu:///system\"", &format!("\"{libvirt}\""), 1);
            proxy_command(&Spec::parse(&text).unwrap(), config)
        };
        assert_eq!(command("qemu:///system", None), None);
        let expected = "ssh -o BatchMode=yes -W '[%h]:%p' -l root -p 2222 -- kvm-1";
        assert_eq!(command("qemu+ssh://root@kvm-1:2222/system", None).as_deref(), Some(expected));
        let expected = "ssh -o BatchMode=yes -W '[%h]:%p' -F '/x/my config' -- kvm-1";
        assert_eq!(command("qemu+ssh://kvm-1/system", Some(Path::new("/x/my config"))).as_deref(), Some(expected));
    }
}
