//! A node in trouble: what the configuration names and it lacks, and how it differs from its peer.
//!
//! A difference is evidence, and is never called the cause.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::{AssetState, Equipment, Equipments, Lack, ServiceNeeds, SpareComparison};
use crate::model::cluster::findings::Rule;
use crate::model::cluster::open_incident::PastIncident;
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::drbd::replication::DiskState;
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{DrbdName, NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::model::values::units::{count, format_seconds, joined};
use crate::wire::Stamp;

const MOST_TROUBLED: usize = 4;
const MOST_PACKAGES: usize = 6;

/// A change that all nodes have got is mentioned only within this time before the trouble.
const JUST_BEFORE: Duration = Duration::from_mins(15);

/// What a node reports only in trouble.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct NodeInventory {
    /// What the files of Corosync and DRBD name for it.
    pub(crate) named: Vec<NamedAsset>,
    /// The disk of each DRBD resource whose metadata is on that disk.
    pub(crate) disks: BTreeMap<DrbdName, Text>,
    /// By disk. One that is missing here was not read.
    pub(crate) signatures: BTreeMap<Text, BTreeSet<Text>>,
    /// The newest first.
    pub(crate) changed: Vec<ChangedFile>,
    pub(crate) packages: BTreeMap<Text, Text>,
    /// The owner and the mode of each path.
    pub(crate) rights: BTreeMap<Text, Text>,
    pub(crate) contents: BTreeMap<Text, Vec<Text>>,
    /// Corosync's messages of the last minutes, oldest first.
    pub(crate) logged: Vec<Text>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct NamedAsset {
    pub(crate) asset: Asset,
    /// Where it is named: `the disk of DRBD store`.
    pub(crate) origin: Text,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ChangedFile {
    pub(crate) path: Text,
    /// By the clock of its node.
    pub(crate) epoch: u64,
}

/// A node on which something has failed or hangs, or whose stack does not run.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TroubledNode {
    pub node: NodeName,
    pub resource: Option<ResourceId>,
    /// When its trouble began, to the second.
    since: Stamp,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct TroubleComparison {
    pub troubled: TroubledNode,
    pub peer: Option<NodeName>,
    /// The most telling first. Each names its node.
    pub evidence: Vec<Text>,
    /// The other files that differ, and have changed just before.
    pub changed_files: Vec<Text>,
    /// What gives the node that which it lacks.
    pub(crate) fixes: Vec<Fix>,
    /// What fills a disk of DRBD that has no signature.
    pub(crate) blank_disk_fix: Option<Fix>,
    /// What differs on most pairs of nodes, or has changed on both.
    pub background: Vec<Text>,
    pub files: Vec<DifferingFile>,
    /// Whether the evidence is about more than what both nodes lack.
    pub(crate) differs: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DifferingFile {
    pub path: Text,
    /// On the peer and on the node; `None`: not asked for, or no small text that every user may read.
    pub lines: Option<[Vec<Text>; 2]>,
}

impl Cluster {
    fn has_attached_disk(&self, name: &DrbdName, node: &NodeName) -> bool {
        let mut copies = self
            .state()
            .replicas
            .iter()
            .filter(|replica| replica.name == *name)
            .flat_map(|replica| replica.copies_on(node));
        copies.any(|copy| copy.self_reported && copy.disk.as_ref().is_some_and(|disk| *disk != DiskState::Diskless))
    }

    /// The node of the first failure comes first.
    pub fn troubled_nodes(&self, now: Stamp) -> Vec<TroubledNode> {
        let mut all: Vec<TroubledNode> = Vec::new();
        let mut add = |node: &NodeName, id: Option<&ResourceId>, since: Stamp| {
            let resource = id.map(|id| ResourceId::new(id.without_instance()));
            if all.iter().all(|known| known.node != *node || (resource.is_some() && known.resource != resource)) {
                all.push(TroubledNode { node: node.clone(), resource, since: Stamp::from_secs(since.secs()) });
            }
        };
        for past in self.open_incident(now).into_iter().flat_map(PastIncident::first_failures) {
            add(&past.failure.node, Some(&past.failure.resource), past.ended);
        }
        let Some(newest) = self.newest_trouble() else { return Vec::new() };
        if let Some(status) = self.state().status.as_deref() {
            for failure in &status.failures {
                add(&failure.node, Some(&failure.resource), self.time_of_failure(failure).unwrap_or(newest));
            }
            for slow in self.findings().iter().filter(|problem| problem.rule == Rule::OperationSlow) {
                for part in status.primitives().filter(|part| slow.subject.resource() == Some(&part.id)) {
                    part.on
                        .iter()
                        .filter(|_| part.role.is_moving())
                        .for_each(|node| add(node, Some(&part.id), slow.since));
                }
            }
            for probe in status.failed_probes.iter().filter(|probe| self.is_down(&probe.resource, now)) {
                add(&probe.node, Some(&probe.resource), self.time_of_failure(probe).unwrap_or(newest));
            }
        }
        for diskless in self.findings().iter().filter(|problem| problem.rule == Rule::DrbdDiskless) {
            if let Some(node) = diskless.subject.host() {
                add(node, None, diskless.since);
            }
        }
        for (node, _) in self.connected().filter(|(_, view)| view.runs_pacemaker() == Some(false)) {
            add(node, None, newest);
        }
        all.truncate(MOST_TROUBLED);
        all
    }
}

impl TroubledNode {
    fn named<'a>(&self, needs: &'a ServiceNeeds, own: &'a Equipment) -> impl Iterator<Item = &'a NamedAsset> + use<'a> {
        let of_resource = self.resource.as_ref().and_then(|id| needs.named.get(id));
        of_resource.into_iter().flatten().chain(&own.details.named)
    }

    /// What to ask all nodes. The answers raise the next questions.
    pub fn assets(
        troubled_nodes: &[Self],
        needs: &ServiceNeeds,
        all: &Equipments<'_>,
        cluster: &Cluster,
    ) -> BTreeSet<Asset> {
        let first = troubled_nodes.first().map(|first| AssetKind::Trouble.named(&first.since.secs().to_string()));
        let mut assets = BTreeSet::from_iter(first);
        for troubled in troubled_nodes {
            let Some(Ok(own)) = all.get(&troubled.node) else { continue };
            let named = troubled.named(needs, own).map(|named| named.asset.clone());
            assets.extend(named.filter(|asset| asset.kind != AssetKind::Address));
            let disks = own.details.disks.iter().filter(|(name, _)| !cluster.has_attached_disk(name, &troubled.node));
            assets.extend(disks.map(|(_, path)| AssetKind::Signatures.named(path)));
            assets.extend(own.details.changed.iter().map(|file| AssetKind::File.named(&file.path)));
        }
        assets
    }
}

impl TroubleComparison {
    /// `None`: its node has sent no report.
    pub fn of(
        troubled: TroubledNode,
        earlier: &[Self],
        needs: &ServiceNeeds,
        all: &Equipments<'_>,
        cluster: &Cluster,
    ) -> Option<Self> {
        let own = *all.get(&troubled.node)?.as_ref().ok()?;
        let mut peers: Vec<(&NodeName, &Equipment)> = Vec::new();
        for (node, report) in all.iter().filter(|(node, _)| ***node != troubled.node) {
            peers.extend(report.as_ref().ok().map(|equipment| (*node, *equipment)));
        }
        let parts = || cluster.state().status.iter().flat_map(|status| status.primitives());
        let runs_on = |node: &NodeName| {
            parts().any(|part| Some(&part.id) == troubled.resource.as_ref() && part.on.contains(node))
        };
        let peer = peers.iter().find(|(node, _)| runs_on(node)).or(peers.first()).copied();
        let mut result = Self {
            troubled,
            peer: peer.map(|(node, _)| node.clone()),
            evidence: Vec::new(),
            changed_files: Vec::new(),
            fixes: Vec::new(),
            blank_disk_fix: None,
            background: Vec::new(),
            files: Vec::new(),
            differs: false,
        };
        result.add_missing_metadata(own, cluster);
        let missing = result.add_missing(needs, own, peer.map(|(_, other)| other), earlier);
        if let Some((name, other)) = peer {
            let sides = Sides { own, other, peer: name };
            let of_missing = result.evidence.len();
            let described = result.add_needs(needs, &missing, sides);
            result.differs |= result.evidence.len() > of_missing;
            result.add_changes(&described, sides, earlier, cluster);
            result.add_packages(sides, cluster);
            // Of two nodes with the same failure, each differs from the other in the same files.
            if earlier.iter().any(|one| one.mirrors(&result)) {
                let mut repeated: Vec<usize> = described.into_values().collect();
                repeated.sort_unstable();
                repeated.into_iter().rev().for_each(|position| drop(result.evidence.remove(position)));
            }
        }
        Some(result)
    }

    /// The questions for the lines of the files that differ.
    pub fn content_assets(&self) -> impl Iterator<Item = Asset> {
        self.files.iter().map(|file| AssetKind::Content.named(&file.path))
    }

    fn mirrors(&self, other: &Self) -> bool {
        self.peer.as_ref() == Some(&other.troubled.node)
            && other.peer.as_ref() == Some(&self.troubled.node)
            && self.troubled.resource == other.troubled.resource
    }

    /// A disk with a signature can be another one, or an enlarged copy, so only a blank one gets the command.
    fn add_missing_metadata(&mut self, own: &Equipment, cluster: &Cluster) {
        let node = &self.troubled.node;
        for (name, path) in own.details.disks.iter().filter(|(name, _)| !cluster.has_attached_disk(name, node)) {
            let Some(found) = own.details.signatures.get(path).filter(|found| !found.contains(&Text::new("drbd")))
            else {
                continue;
            };
            let content =
                if found.is_empty() { "it is blank".to_owned() } else { format!("it has {}", joined(found, ", ")) };
            self.evidence.push(format!("{path} on {node} has no metadata of DRBD {name}: {content}").into());
            self.differs = true;
            if found.is_empty() {
                self.blank_disk_fix =
                    Some(fix!["copy the data to it: ", argv!["hatui", "drbd", "replace-disk", name, node]]);
            }
        }
    }

    fn add_missing(
        &mut self,
        needs: &ServiceNeeds,
        own: &Equipment,
        other: Option<&Equipment>,
        earlier: &[Self],
    ) -> BTreeSet<Asset> {
        let lacks = |equipment: &Equipment, asset: &Asset| match asset.name.parse() {
            Ok(address) if asset.kind == AssetKind::Address => {
                let known = &equipment.tables.addresses;
                known.keys().any(|own| !own.is_loopback()) && !known.contains_key(&address)
            }
            _ => equipment.state(asset) == Some(AssetState::Missing),
        };
        let mut missing = BTreeSet::new();
        for NamedAsset { asset, origin } in self.troubled.named(needs, own) {
            if lacks(own, asset) && missing.insert(asset.clone()) {
                let is_shared = asset.kind != AssetKind::Address && other.is_some_and(|other| lacks(other, asset));
                if is_shared && earlier.iter().any(|one| one.mirrors(self)) {
                    continue;
                }
                let place = if is_shared { "each node" } else { self.troubled.node.as_str() };
                self.fixes.push(Fix::advice(format!("give {place} {asset}, or correct {origin}")));
                self.differs |= !is_shared && other.is_some();
                let peer = self.peer.as_ref().filter(|_| is_shared).map(|peer| format!("; so does {peer}"));
                self.evidence
                    .push(format!("{} lacks {asset}, {origin}{}", self.troubled.node, peer.unwrap_or_default()).into());
            }
        }
        missing
    }

    /// Returns the paths that differ, each with the position of its line in the evidence.
    fn add_needs(
        &mut self,
        needs: &ServiceNeeds,
        missing: &BTreeSet<Asset>,
        sides: Sides<'_>,
    ) -> BTreeMap<Text, usize> {
        let mut described = BTreeMap::new();
        let Sides { own, other, peer } = sides;
        let TroubledNode { node, resource: Some(id), .. } = self.troubled.clone() else { return described };
        let mut comparison = SpareComparison::new(&id, peer, &node);
        comparison.add_resource(needs, [other, own]);
        for lack in
            comparison.lacks.iter().filter(|lack| !matches!(lack, Lack::Missing(asset) if missing.contains(asset)))
        {
            self.evidence.push(format!("{node} lacks {}, unlike {peer}", lack.description()).into());
            self.fixes.push(fix![format!("on {node}: "), lack.fix(peer)]);
        }
        let needed = needs.by_resource.get(&id).into_iter().flatten().map(|need| &need.asset);
        let of_units =
            needed.clone().filter_map(|unit| own.unit_needs.get(&unit.name)).flatten().map(|need| &need.asset);
        let named = needs.named.get(&id).into_iter().flatten().map(|named| &named.asset);
        for asset in needed.chain(of_units).chain(named).collect::<BTreeSet<_>>() {
            let ids = own.accounts.get(asset).zip(other.accounts.get(asset));
            if let Some((own, others)) = ids.filter(|(own, others)| own != others) {
                self.evidence.push(format!("{asset} has id {own} on {node}, and {others} on {peer}").into());
            }
            if let Some(difference) = self.file_difference(&asset.name, sides) {
                described.insert(asset.name.clone(), self.evidence.len());
                self.evidence.push(format!("{asset} on {node} {difference}").into());
            }
        }
        for difference in &comparison.differences {
            if difference.file.as_ref().is_none_or(|path| !described.contains_key(path)) {
                self.background.push(format!("on {node}, unlike on {peer}: {}", difference.description).into());
            }
        }
        described
    }

    /// A clause about a path of the node.
    fn file_difference(&mut self, path: &Text, Sides { own, other, peer }: Sides<'_>) -> Option<String> {
        let rights = own.details.rights.get(path).zip(other.details.rights.get(path));
        let mut clauses = Vec::new();
        if let Some((own, others)) = rights.filter(|(own, others)| own != others) {
            clauses.push(format!("has owner and mode {own}, not {others} as on {peer}"));
        }
        if own.checksums.get(path).zip(other.checksums.get(path)).is_some_and(|(own, others)| own != others) {
            clauses.push(format!("differs from that on {peer}"));
            if self.files.iter().all(|file| file.path != *path) {
                let lines = other.details.contents.get(path).zip(own.details.contents.get(path));
                self.files.push(DifferingFile {
                    path: path.clone(),
                    lines: lines.map(|(old, new)| [old.clone(), new.clone()]),
                });
            }
        }
        (!clauses.is_empty()).then(|| clauses.join(", and "))
    }

    fn add_changes(
        &mut self,
        described: &BTreeMap<Text, usize>,
        sides: Sides<'_>,
        earlier: &[Self],
        cluster: &Cluster,
    ) {
        let (node, since) = (self.troubled.node.clone(), self.troubled.since);
        let mut same = 0;
        for ChangedFile { path, epoch } in &sides.own.details.changed {
            // A difference stands once, with the node of the first failure.
            let mut failed = earlier.iter().filter(|one| one.troubled.resource.is_some());
            if !described.contains_key(path) && failed.any(|one| one.files.iter().any(|file| file.path == *path)) {
                continue;
            }
            let before = since.since(cluster.by_clock_of(&node, *epoch));
            let change = format!("changed {} before", format_seconds(before.as_secs()));
            let is_own = sides.other.state(&AssetKind::File.named(path)) == Some(AssetState::Missing);
            let difference =
                if is_own { Some(format!("is not on {}", sides.peer)) } else { self.file_difference(path, sides) };
            if let Some(line) = described.get(path).and_then(|position| self.evidence.get_mut(*position)) {
                *line = format!("{line}; it {change}").into();
            } else if let Some(difference) = difference {
                let list = if before <= JUST_BEFORE { &mut self.changed_files } else { &mut self.background };
                list.push(format!("{path} on {node} {change}, and {difference}").into());
            } else if before <= JUST_BEFORE {
                if [sides.own, sides.other].iter().all(|side| side.checksums.contains_key(path)) {
                    same += 1;
                } else {
                    self.background
                        .push(format!("{path} on {node} {change}, and was not compared with {}", sides.peer).into());
                }
            }
        }
        if same > 0 {
            let (peer, files) = (sides.peer, count(same, "file"));
            self.background
                .push(format!("{files} changed shortly before on {node}, with the same content on {peer}").into());
        }
    }

    fn add_packages(&mut self, Sides { own, other, peer }: Sides<'_>, cluster: &Cluster) {
        let node = &self.troubled.node;
        let [own, others] = [(own, node), (other, peer)].map(|(equipment, node)| {
            let mut all: BTreeMap<&str, &str> =
                equipment.details.packages.iter().map(|(name, version)| (name.as_str(), version.as_str())).collect();
            for component in ["pacemaker", "drbd", "drbd-utils"] {
                if let Some(version) = cluster.version_on(node, component) {
                    all.entry(component).or_insert(version);
                }
            }
            all
        });
        let has_lists = own.len() > 3 && others.len() > 3;
        let all: BTreeSet<&str> = own.keys().chain(others.keys()).copied().collect();
        let mut names: Vec<&str> = all.into_iter().collect();
        names.retain(|name| {
            own.get(name) != others.get(name) && (has_lists || (own.contains_key(name) && others.contains_key(name)))
        });
        names.sort_by_key(|name| !["pacemaker", "corosync", "drbd", "agents"].iter().any(|part| name.contains(part)));
        let describe = |name: &&str| {
            format!("{name} {}, not {}", own.get(name).unwrap_or(&"missing"), others.get(name).unwrap_or(&"missing"))
        };
        let more = names.len().checked_sub(MOST_PACKAGES).filter(|more| *more > 0).map(|more| format!("; {more} more"));
        if !names.is_empty() {
            let list = joined(names.iter().take(MOST_PACKAGES).map(describe), "; ");
            self.background
                .push(format!("packages on {node}, unlike on {peer}: {list}{}", more.unwrap_or_default()).into());
        }
    }
}

#[derive(Clone, Copy)]
struct Sides<'a> {
    own: &'a Equipment,
    other: &'a Equipment,
    peer: &'a NodeName,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn file_that_differs_and_has_just_changed_has_one_line() {
        let (id, path) = (ResourceId::new("web"), Text::new("/etc/web.conf"));
        let mut needs = ServiceNeeds::default();
        let file = NamedAsset { asset: AssetKind::File.named(&path), origin: Text::new("a parameter") };
        needs.named.insert(id.clone(), vec![file]);
        let (mut changed, mut unchanged) = (Equipment::default(), Equipment::default());
        changed.checksums.insert(path.clone(), Text::new("new"));
        unchanged.checksums.insert(path.clone(), Text::new("old"));
        changed.details.changed.push(ChangedFile { path, epoch: 970 });

        let (node, peer, since) = (NodeName::new("a"), NodeName::new("b"), Stamp::from_secs(1000));
        let all = Equipments::from([(&node, Ok(&changed)), (&peer, Ok(&unchanged))]);
        let troubled = TroubledNode { node: node.clone(), resource: Some(id), since };
        let comparison = TroubleComparison::of(troubled, &[], &needs, &all, &Cluster::new([], since)).unwrap();
        assert_eq!(
            comparison.evidence,
            [Text::new("/etc/web.conf on a differs from that on b; it changed 30 s before")]
        );
        assert!(comparison.background.is_empty(), "{comparison:?}");
    }
}
