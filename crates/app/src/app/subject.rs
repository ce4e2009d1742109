//! Subjects that can be selected, and the rows of each pane.

use super::folding::Folding;
use crate::model::tools::copies::CopySet;
use crate::model::tools::pacemaker::tree::{Branch, ResourcePath};
use crate::model::{
    Attention, Cluster, ClusterState, DrbdName, FindingKey, Item, LinkRow, NodeName, ReplicaSet, ReplicaVolume, Rule,
};

/// A pane of the overview.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub enum Pane {
    /// The nodes.
    #[default]
    Nodes,
    /// The resources, as a tree.
    Resources,
    /// Replication.
    Replication,
    /// Quorum and links.
    Quorum,
    /// The events.
    Events,
    /// The findings.
    Findings,
}

impl Pane {
    /// All panes, in the order of their numbers, of the screen, and of Tab.
    pub const ALL: [Self; 6] =
        [Self::Nodes, Self::Resources, Self::Replication, Self::Quorum, Self::Events, Self::Findings];

    /// The title.
    pub fn title(self) -> &'static str {
        match self {
            Self::Nodes => "Nodes",
            Self::Resources => "Resources",
            Self::Replication => "Replication",
            Self::Quorum => "Quorum & links",
            Self::Events => "Events",
            Self::Findings => "Findings",
        }
    }

    /// The key that focuses it: `1` and up, in the order of declaration.
    pub fn number(self) -> char {
        char::from(b'1' + self as u8)
    }
}

/// A thing that can be selected.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Subject {
    /// A node.
    Node(NodeName),
    /// A resource, group, clone or bundle, by its place in the tree.
    Resource(ResourcePath),
    /// A DRBD resource.
    Replica(DrbdName),
    /// One copy of a DRBD volume.
    Copy(DrbdName, u32, NodeName),
    /// A running resync or verify: resource, volume, source, target.
    Sync(DrbdName, u32, NodeName, NodeName),
    /// A DRBD connection: resource and both nodes.
    Tie(DrbdName, NodeName, NodeName),
    /// The votes.
    Quorum,
    /// A partition, by its index.
    Partition(usize),
    /// A link: number and both nodes.
    Link(u32, NodeName, NodeName),
    /// An event, by its number in the log.
    Happening(usize),
    /// A finding.
    Finding(FindingKey),
}

impl Subject {
    /// The DRBD resource that it is, or is a part of.
    pub fn replica(&self) -> Option<&DrbdName> {
        match self {
            Self::Replica(name) | Self::Copy(name, ..) | Self::Sync(name, ..) | Self::Tie(name, ..) => Some(name),
            _ => None,
        }
    }

    /// The database that it is, or is a copy of.
    pub fn database<'a>(&self, cluster: &'a Cluster) -> Option<&'a CopySet> {
        let name = self.replica()?;
        cluster.databases().sets.iter().find(|set| set.service.as_str() == name.as_str())
    }
}

/// A row of a pane.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Row {
    /// Its subject.
    pub subject: Subject,
    /// Its depth in the tree; 0 for a root.
    pub depth: u16,
    /// Whether its branch is open; `None`: it has no children.
    pub open: Option<bool>,
}

impl Row {
    fn flat(subject: Subject) -> Self {
        Self { subject, depth: 0, open: None }
    }
}

/// The rows of a pane, without a filter.
pub(super) fn rows(cluster: &Cluster, pane: Pane, folding: Folding<'_>) -> Vec<Row> {
    let state = cluster.state();
    match pane {
        Pane::Nodes => {
            cluster.nodes_by_attention().iter().map(|row| Row::flat(Subject::Node(row.name.clone()))).collect()
        }
        Pane::Resources => resource_rows(cluster, folding),
        Pane::Replication => replication_rows(state).into_iter().chain(database_rows(cluster)).collect(),
        Pane::Quorum => quorum_rows(state),
        Pane::Events => cluster.log().numbers().rev().map(|at| Row::flat(Subject::Happening(at))).collect(),
        Pane::Findings => finding_rows(cluster, folding),
    }
}

/// Each first cause, with what stands under it.
fn finding_rows(cluster: &Cluster, folding: Folding<'_>) -> Vec<Row> {
    let mut rows = Vec::new();
    for group in &cluster.outline().groups {
        let mut keys = group.positions().filter_map(|at| cluster.findings().get(at)).map(|finding| finding.key.clone());
        let Some(lead) = keys.next() else { continue };
        let members: Vec<_> = keys.map(Subject::Finding).collect();
        let open = (!members.is_empty()).then(|| folding.is_group_open(&lead, &members));
        rows.push(Row { subject: Subject::Finding(lead), depth: 0, open });
        if open == Some(true) {
            rows.extend(members.into_iter().map(|subject| Row { depth: 1, ..Row::flat(subject) }));
        }
    }
    rows
}

/// The order of resources: services first, then fence devices, then resources that only measure nodes (ping, health).
fn rank(item: &Item) -> u8 {
    let mut first: Option<u8> = None;
    item.each_primitive(&mut |primitive| {
        let own = if primitive.only_observes() { 2 } else { u8::from(primitive.is_fence_device()) };
        first = Some(first.map_or(own, |first| first.min(own)));
    });
    first.unwrap_or(0)
}

/// In a large cluster, the resources that need attention come first, and the branches that show no more than their summary are closed.
fn resource_rows(cluster: &Cluster, folding: Folding<'_>) -> Vec<Row> {
    fn walk(
        cluster: &Cluster,
        branch: Branch<'_>,
        place: Vec<usize>,
        closed: &dyn Fn(&ResourcePath) -> bool,
        rows: &mut Vec<Row>,
    ) {
        let path = ResourcePath { place, id: branch.id().clone() };
        let children = branch.children();
        let open = (!children.is_empty()).then(|| !closed(&path));
        let depth = u16::try_from(path.place.len() - 1).unwrap_or(u16::MAX);
        let place = path.place.clone();
        rows.push(Row { subject: Subject::Resource(path), depth, open });
        if open == Some(true) {
            let surplus = cluster.surplus_instances(branch.id());
            for (index, child) in children.into_iter().enumerate().filter(|(index, _)| !surplus.contains(index)) {
                let mut place = place.clone();
                place.push(index);
                walk(cluster, child, place, closed, rows);
            }
        }
    }
    let mut rows = Vec::new();
    let mut items: Vec<_> = cluster.state().status.iter().flat_map(|status| &status.resources).enumerate().collect();
    let attention = Attention::of(cluster);
    items.sort_by_cached_key(|(_, item)| {
        (attention.as_ref().and_then(|all| all.rank(item)).unwrap_or(usize::MAX), rank(item))
    });
    for (index, item) in items {
        let is_folded = !matches!(item, Item::Primitive(_))
            && attention.as_ref().is_some_and(|attention| !attention.shows_parts(item))
            && !folding.keeps_open(&ResourcePath { place: vec![index], id: item.id().clone() });
        walk(cluster, Branch::Item(item), vec![index], &|path| is_folded || folding.is_closed(path), &mut rows);
    }
    let unlisted = cluster.findings().iter().filter(|finding| finding.rule == Rule::ResourceUnlisted);
    rows.extend(unlisted.map(|finding| Row::flat(Subject::Finding(finding.key.clone()))));
    rows
}

/// The DRBD resources and their volumes, each with those first that lack a copy or connection. A resync stands above its copies.
fn replication_rows(state: &ClusterState) -> Vec<Row> {
    let mut rows = Vec::new();
    let mut replicas: Vec<&ReplicaSet> = state.replicas.iter().collect();
    replicas.sort_by_key(|replica| replica.is_in_sync());
    for replica in replicas {
        let name = || replica.name.clone();
        rows.push(Row { open: Some(true), ..Row::flat(Subject::Replica(name())) });
        let mut push_child = |subject: Subject| rows.push(Row { depth: 1, ..Row::flat(subject) });
        let mut volumes: Vec<&ReplicaVolume> = replica.volumes.iter().collect();
        volumes.sort_by_key(|volume| volume.up_to_date() >= volume.wanted());
        for volume in volumes {
            for resync in &volume.syncs {
                push_child(Subject::Sync(name(), volume.number, resync.source.clone(), resync.target.clone()));
            }
            for copy in &volume.copies {
                push_child(Subject::Copy(name(), volume.number, copy.node.clone()));
            }
        }
        for connection in &replica.ties {
            push_child(Subject::Tie(name(), connection.a.clone(), connection.b.clone()));
        }
    }
    rows
}

/// A database has the name of its clone here, which a DRBD resource is not given.
fn database_rows(cluster: &Cluster) -> Vec<Row> {
    let mut rows = Vec::new();
    for set in &cluster.databases().sets {
        let name = || DrbdName::new(&set.service);
        rows.push(Row { open: Some(true), ..Row::flat(Subject::Replica(name())) });
        let copies = set.copies.iter().map(|copy| Subject::Copy(name(), 0, copy.node.clone()));
        rows.extend(copies.map(|subject| Row { depth: 1, ..Row::flat(subject) }));
    }
    rows
}

fn quorum_rows(state: &ClusterState) -> Vec<Row> {
    let mut rows = Vec::new();
    if state.is_partitioned() {
        rows.extend((0..state.partitions.len()).map(|at| Row::flat(Subject::Partition(at))));
    } else if state.quorum.is_some() {
        rows.push(Row::flat(Subject::Quorum));
    }
    let link = |row: &LinkRow| Row::flat(Subject::Link(row.number, row.a.clone(), row.b.clone()));
    rows.extend(state.links.iter().map(link));
    rows
}
