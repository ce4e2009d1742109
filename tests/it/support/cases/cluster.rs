//! The data of each node of a simulated cluster, and its change by a step.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::Duration;

use hatui_base::wire::{NodeKey, Stamp};
use hatui_model::model::reports::observation::{CibHeader, DrbdMode, Identity, Observation, Observed, TotemTimers};
use hatui_model::model::*;

use super::situation::{Base, Case, Drbd, Step};
use super::{observations, replication};

/// The data of a node.
#[derive(Debug, Clone)]
pub(crate) struct NodeData {
    pub(crate) name: String,
    pub(crate) status: PacemakerStatus,
    pub(crate) cib: CibVersion,
    pub(crate) options: Option<Vec<(Text, Text)>>,
    pub(crate) locations: Option<Vec<Location>>,
    pub(crate) orders: Vec<StartOrder>,
    pub(crate) quorum: QuorumStatus,
    pub(crate) links: Vec<Link>,
    pub(crate) latency: Latencies,
    pub(crate) token: Option<Duration>,
    pub(crate) ping_timeout: Option<Duration>,
    pub(crate) drbd: Option<DrbdStatus>,
    pub(crate) versions: BTreeMap<String, String>,
    pub(crate) ahead_ms: Option<i64>,
    pub(crate) drbd_service: Option<String>,
    snapshots: Option<Vec<String>>,
    kernel: Option<Vec<String>>,
    pub(crate) policies: Option<DrbdPolicies>,
    pub(crate) silent: BTreeSet<Feed>,
    pub(crate) named: bool,
    pub(crate) old_drbd: bool,
}

/// The node ids and names.
pub(crate) fn node_ids(base: Base) -> Vec<(u32, &'static str)> {
    match base {
        Base::Three | Base::Unheard => vec![(1, "ha-node-1"), (2, "ha-node-2"), (3, "ha-node-3")],
        Base::Two | Base::Two84 => vec![(1, "ha-node-1"), (2, "ha-node-2")],
    }
}

fn text(value: &str) -> Text {
    Text::new(value)
}

/// The data of the nodes of a healthy cluster.
pub(crate) fn healthy_nodes(case: &Case) -> BTreeMap<String, NodeData> {
    let nodes = node_ids(case.base);
    let watched = nodes.iter().filter(|(_, name)| !case.unwatched.iter().any(|node| node == name));
    watched.map(|(id, name)| ((*name).to_owned(), healthy_node(case, *id, name, &nodes))).collect()
}

fn healthy_node(case: &Case, id: u32, name: &str, nodes: &[(u32, &str)]) -> NodeData {
    let member = |(id, name): &(u32, &str)| Member {
        id: Some(NodeId(*id)),
        online: Some(true),
        unclean: Some(false),
        pending: Some(false),
        standby: Some(false),
        standby_on_fail: Some(false),
        maintenance: Some(false),
        shutdown: Some(false),
        feature_set: Some(text("3.16.2")),
        ..Member::named(name)
    };
    let two = nodes.len() == 2;
    let mut status = PacemakerStatus {
        dc: Dc::Node { name: NodeName::new("ha-node-1"), with_quorum: Some(true) },
        version: Some(text("2.1.8")),
        mixed_version: Some(false),
        options: ClusterOptions {
            fencing_enabled: Some(true),
            symmetric: Some(true),
            no_quorum_policy: Some(text("stop")),
            maintenance_mode: Some(false),
            stop_all_resources: Some(false),
        },
        members: nodes.iter().map(member).collect(),
        fencing: Some(Vec::new()),
        ..PacemakerStatus::default()
    };
    for (at, (_, node)) in nodes.iter().enumerate() {
        let (_, host) = nodes[(at + 1) % nodes.len()];
        observations::resource(&mut status, &format!("fence-{node}"), &[&format!("Started {host}")]);
    }
    observations::resource(&mut status, "web/web-fs", &["Started ha-node-1"]);
    observations::resource(&mut status, "web/web-ip", &["Started ha-node-1"]);
    let copies = ["Promoted ha-node-1", "Unpromoted ha-node-2", "Unpromoted ha-node-3"];
    let clone = if two { "store-clone+/store" } else { "db-clone+/db" };
    observations::resource(&mut status, clone, &copies[..nodes.len()]);
    let voters = nodes.iter().map(|(id, name)| Voter { id: NodeId(*id), votes: Some(1), name: NodeName::new(name) });
    let count = u32::try_from(nodes.len()).unwrap();
    let quorum = QuorumStatus {
        local: Some(NodeId(id)),
        ring: Some(RingId::new("1.2f")),
        quorate: Some(true),
        expected_votes: Some(count),
        highest_expected: Some(count),
        total_votes: Some(count),
        quorum: Some(if two { 1 } else { 2 }),
        flags: if two { vec![text("2Node"), text("Quorate"), text("WaitForAll")] } else { vec![text("Quorate")] },
        members: voters.collect(),
        ..QuorumStatus::default()
    };
    let link = |number: u32| Link {
        number,
        address: Some(text(&format!("10.{number}.0.{id}"))),
        peers: nodes
            .iter()
            .filter(|(peer, _)| *peer != id)
            .map(|(peer, _)| (NodeId(*peer), LinkState::Connected))
            .collect(),
        whole: None,
    };
    let old_drbd = case.base == Base::Two84;
    NodeData {
        name: name.to_owned(),
        status,
        cib: CibVersion { admin_epoch: 0, epoch: 12, num_updates: 30 },
        options: (!case.untold)
            .then(|| vec![(text("stonith-enabled"), text("true")), (text("have-watchdog"), text("false"))]),
        locations: (!case.untold).then(Vec::new),
        orders: Vec::new(),
        quorum,
        links: vec![link(0), link(1)],
        latency: Latencies::new(),
        token: None,
        ping_timeout: None,
        drbd: two.then(|| healthy_drbd(id, old_drbd)),
        versions: BTreeMap::from([("corosync".to_owned(), "3.1.7".to_owned())]),
        ahead_ms: Some(0),
        drbd_service: (two && !case.untold).then(|| "disabled".to_owned()),
        snapshots: None,
        kernel: None,
        policies: (two && !case.untold).then(|| DrbdPolicies {
            fencing: Some(text("resource-and-stonith")),
            fence_peer: Some(text("/usr/lib/drbd/crm-fence-peer.9.sh --timeout 60")),
            ..DrbdPolicies::default()
        }),
        silent: if case.mute.iter().any(|node| node == name) { Feed::ALL.into() } else { BTreeSet::new() },
        named: !case.nameless.iter().any(|node| node == name),
        old_drbd,
    }
}

fn healthy_drbd(id: u32, old: bool) -> DrbdStatus {
    let (role, peer_role) = if id == 1 { ("Primary", "Secondary") } else { ("Secondary", "Primary") };
    let mut status = DrbdStatus::default();
    let set = Drbd {
        role: Some(role.into()),
        disk: Some("UpToDate".into()),
        client: Some(false),
        quorum: Some(true),
        suspended: Some(Vec::new()),
        connection: Some("Connected".into()),
        peer_role: Some(peer_role.into()),
        peer_disk: Some("UpToDate".into()),
        replication: Some("Established".into()),
        out_of_sync: Some(0),
        held_by: Some(Vec::new()),
        ..Drbd::default()
    };
    replication::change(&mut status, "store", &set, id, old);
    if let Some(volume) = status.resources.values_mut().flat_map(|resource| resource.volumes.values_mut()).next() {
        volume.size_kib = Some(4 * 1024 * 1024);
    }
    status
}

impl NodeData {
    pub(crate) fn key(&self) -> NodeKey {
        NodeKey::new(&self.name)
    }

    /// All data after a new connection.
    pub(crate) fn initial_observations(&self, at: Stamp) -> Vec<Observation> {
        let mut observed = vec![Observed::Contact(Contact::Connected)];
        observed.extend(self.hellos());
        observed.extend(self.facts());
        self.observations(observed, at)
    }

    /// The first message of each feed.
    fn hellos(&self) -> [Observed; 3] {
        let name = self.named.then(|| NodeName::new(&self.name));
        let identity = Identity { host: text(&self.name), name, uid: Some(0) };
        Feed::ALL.map(|feed| Observed::Hello(feed, identity.clone()))
    }

    /// The node's current Pacemaker, Corosync and DRBD data.
    pub(crate) fn facts(&self) -> Vec<Observed> {
        let versions = self.versions.iter().map(|(component, version)| (text(component), text(version))).collect();
        let mut observed = vec![
            Observed::Pacemaker(Arc::new(self.status.clone())),
            Observed::Cib(CibHeader { version: self.cib, have_quorum: self.quorum.quorate }),
            Observed::Quorum(self.quorum.clone()),
            Observed::Links(self.links.clone()),
            Observed::Versions(versions),
        ];
        observed.extend(self.options.clone().map(Observed::Options));
        if self.locations.is_some() || !self.orders.is_empty() {
            let relations = Relations { orders: self.orders.clone(), ..Relations::default() };
            observed.push(Observed::Constraints { locations: self.locations.clone().unwrap_or_default(), relations });
        }
        if let Some(token) = self.token {
            observed.push(Observed::Timers(TotemTimers { token, consensus: None, ping_timeout: self.ping_timeout }));
        }
        observed.extend(self.ahead_ms.map(Observed::Clock));
        observed.extend(self.drbd_service.as_deref().map(|word| Observed::DrbdService(text(word))));
        observed.extend(
            self.snapshots.as_ref().map(|all| Observed::Snapshots(all.iter().map(|name| text(name)).collect())),
        );
        observed.extend(self.kernel.as_ref().map(|words| {
            Observed::KernelMismatch(words.first().map(|kernel| {
                hatui_model::model::reports::observation::KernelMismatch {
                    kernel: text(kernel),
                    loaded: text(&words[1]),
                    module: words.get(2).map(|version| text(version)),
                }
            }))
        }));
        let policies = self.policies.clone().map(|policies| BTreeMap::from([(DrbdName::new("store"), policies)]));
        observed.extend(policies.map(Observed::DrbdPolicies));
        if !self.latency.is_empty() {
            observed.push(Observed::Latency(self.latency.clone()));
        }
        match &self.drbd {
            None => observed.push(Observed::DrbdMode(DrbdMode::Absent)),
            Some(status) => {
                observed.push(Observed::DrbdMode(if self.old_drbd { DrbdMode::Polled } else { DrbdMode::Events }));
                observed.push(Observed::Drbd(Arc::new(status.clone())));
            }
        }
        observed
    }

    /// A heartbeat of each feed that is not silent.
    pub(crate) fn beat(&self, at: Stamp) -> Vec<Observation> {
        let feeds = Feed::ALL.into_iter().filter(|feed| !self.silent.contains(feed));
        self.observations(feeds.map(Observed::Beat), at)
    }

    /// Wraps data as observations of this node.
    pub(crate) fn observations(&self, observed: impl IntoIterator<Item = Observed>, at: Stamp) -> Vec<Observation> {
        observed.into_iter().map(|observed| Observation { node: self.key(), at, seen: observed }).collect()
    }

    /// Applies a step. Returns the observations.
    pub(crate) fn step(&mut self, step: &Step, base: Base, at: Stamp) -> Vec<Observation> {
        let before: Vec<Observed> = self.facts();
        observations::pacemaker(&mut self.status, step);
        self.cib.admin_epoch = step.admin_epoch.unwrap_or(self.cib.admin_epoch);
        self.cib.num_updates = step.updates.unwrap_or(self.cib.num_updates);
        observations::corosync(self, step, &node_ids(base));
        for (option, value) in &step.options {
            let options = self.options.get_or_insert_default();
            options.retain(|(known, _)| *known != option.as_str());
            options.push((text(option), text(value)));
        }
        if let Some(lines) = &step.locations {
            self.locations = Some(lines.iter().map(|line| observations::location(line)).collect());
        }
        if let Some(lines) = &step.orders {
            self.orders = lines.iter().map(|line| observations::order(line)).collect();
        }
        let id = self.quorum.local.map_or(0, |id| id.0);
        for (resource, change) in &step.drbd {
            let status = self.drbd.get_or_insert_default();
            replication::change(status, resource, change, id, self.old_drbd);
        }
        self.versions.extend(step.versions.clone());
        self.ahead_ms = step.ahead_ms.or(self.ahead_ms);
        self.drbd_service = step.drbd_service.clone().or(self.drbd_service.take());
        self.kernel = step.kernel.clone().or(self.kernel.take());
        self.snapshots = step.snapshots.clone().or(self.snapshots.take());
        self.policies = step.policies.as_ref().map(replication::policies).or(self.policies.take());
        if let Some(silent) = step.silent {
            self.silent = if silent { Feed::ALL.into() } else { BTreeSet::new() };
        }
        if let Some(feeds) = &step.silent_feeds {
            self.silent = feeds.iter().map(|feed| observations::feed(feed)).collect();
        }
        let mut observed: Vec<Observed> = Vec::new();
        if let Some(contact) = &step.contact {
            observed.push(Observed::Contact(observations::contact(contact, at)));
        }
        if step.greets {
            observed.extend(self.hellos());
        }
        for (tool, kind) in &step.tools {
            let (feed, tool) = tool.split_once(' ').expect("feed and tool");
            observed.push(match kind.as_str() {
                "works" => Observed::ToolWorks(observations::feed(feed), text(tool), text(frame_kind(tool))),
                kind => Observed::ToolFailed(
                    observations::feed(feed),
                    text(tool),
                    text(frame_kind(tool)),
                    observations::connection_error(kind),
                ),
            });
        }
        observed.extend(step.ended.iter().map(|(feed, why)| Observed::Ended(observations::feed(feed), text(why))));
        observed.extend(
            step.unreadable.iter().map(|(feed, why)| Observed::Unreadable(observations::feed(feed), text(why))),
        );
        if let Some(kind) = &step.no_status {
            observed.push(Observed::NoPacemaker(observations::connection_error(kind)));
        }
        observed.extend(step.copies.iter().map(|(name, copy)| {
            let status = self.drbd.as_ref().and_then(|drbd| drbd.resources.get(&DrbdName::new(name)));
            let report = replication::report(copy, status.cloned().unwrap_or_default(), at);
            Observed::Copies(DrbdName::new(name), Arc::new(report))
        }));
        observed.extend(self.facts().into_iter().filter(|observed| !before.contains(observed)));
        self.observations(observed, at)
    }
}

/// The kind of frame that a tool sends, if there is only one.
fn frame_kind(tool: &str) -> &'static str {
    match tool {
        "corosync-quorumtool" => "quorum",
        "corosync-cfgtool" => "links",
        "drbdsetup" => "poll",
        _ => "",
    }
}
