//! Compares each other node with the one that runs a service.

use std::collections::{BTreeMap, BTreeSet};

use super::{AssetNeed, AssetState, Equipment, Equipments, MissingReport, ServiceNeeds};
use crate::model::cluster::readiness::{FailoverObstacle, ObstacleKind, Takeover};
use crate::model::cluster::reducer::Cluster;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::chain::agents::validates_before_stop;
use crate::model::tools::pacemaker::member::NodeKind;
use crate::model::tools::pacemaker::resource::Item;
use crate::model::tools::pacemaker::status::PacemakerStatus;
use crate::model::values::claim::{ClaimCondition, ClaimEvidence, ClaimStanding};
use crate::model::values::fixes::{Fix, argv, fix};
use crate::model::values::ids::{NodeName, ResourceId};
use crate::model::values::text::Text;
use crate::model::values::units::list;

/// How a node differs from the one that runs a service.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SpareComparison {
    /// The top-level resource.
    pub service: ResourceId,
    pub(crate) active: NodeName,
    pub spare: NodeName,
    pub lacks: BTreeSet<Lack>,
    /// A primitive that would also fail to stop for one of these.
    pub unstoppable: Option<ResourceId>,
    pub differences: BTreeSet<StandbyDifference>,
    /// What was not compared, each with the reason.
    pub omissions: BTreeSet<Text>,
}

/// A difference that does not prevent the start of a service.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub struct StandbyDifference {
    pub description: Text,
    /// The file, if its content is what differs.
    pub(crate) file: Option<Text>,
}

impl From<String> for StandbyDifference {
    fn from(description: String) -> Self {
        Self { description: description.into(), file: None }
    }
}

/// Why a service would not start on a node.
#[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord)]
pub enum Lack {
    Missing(Asset),
    Unusable(Asset),
    Broken(Asset),
    /// The symbolic link that leads this path to a volume.
    Link {
        path: Text,
        target: Text,
    },
    /// The service runs as this user, who would not own its files there.
    OtherId {
        user: Text,
        id: u32,
        volume: Text,
    },
    /// Another program listens on a port of the service.
    Port {
        port: u16,
        program: Text,
    },
    /// The service runs as this user.
    Unreadable {
        path: Text,
        user: Text,
    },
    /// The disk with this path is full.
    Room(Text),
    /// The agent's `validate-all` has failed.
    Invalid {
        resource: ResourceId,
        reason: Text,
    },
}

struct Comparer<'a> {
    needs: &'a ServiceNeeds,
    active: &'a Equipment,
    spare: &'a Equipment,
    result: &'a mut SpareComparison,
}

/// The comparisons that have something to report, for each service that runs on one node.
pub fn compare(status: &PacemakerStatus, needs: &ServiceNeeds, all: &Equipments<'_>) -> Vec<SpareComparison> {
    let machines = status.members.iter().filter(|member| !matches!(member.kind, NodeKind::Guest(_)));
    let nodes: Vec<_> = machines
        .filter(|member| member.state().is_up() || all.contains_key(&member.name))
        .map(|member| &member.name)
        .collect();
    let mut comparisons = Vec::new();
    for service in &status.resources {
        let Some(active) = service.only_node() else { continue };
        // An instance that runs on a node already has all that it needs.
        for spare in nodes.iter().filter(|node| !service.primitives().any(|part| part.on.contains(node))) {
            let mut result = SpareComparison::new(service.id(), active, spare);
            match [active, *spare].map(|node| equipment_of(node, all)) {
                [Ok(active), Ok(spare)] => Comparer { needs, active, spare, result: &mut result }.service(service),
                [Err(why), _] | [_, Err(why)] => result.omissions.extend([why]),
            }
            if !(result.lacks.is_empty() && result.differences.is_empty() && result.omissions.is_empty()) {
                comparisons.push(result);
            }
        }
    }
    comparisons
}

impl SpareComparison {
    /// Compares what one resource needs, wherever it runs.
    pub(super) fn add_resource(&mut self, needs: &ServiceNeeds, [active, spare]: [&Equipment; 2]) {
        let id = self.service.clone();
        Comparer { needs, active, spare, result: self }.resource(&id);
    }
}

fn report_of<'a>(node: &NodeName, all: &Equipments<'a>) -> Result<&'a Equipment, MissingReport> {
    match all.get(node).copied() {
        Some(report) => report.map_err(|why| MissingReport::Failed(why.clone())),
        None => Err(MissingReport::NotAsked),
    }
}

fn equipment_of<'a>(node: &NodeName, all: &Equipments<'a>) -> Result<&'a Equipment, Text> {
    report_of(node, all).map_err(|why| format!("programs and files of {node} not compared ({why})").into())
}

/// The members that are online and have sent no report, each with the reason.
pub fn unread_members(status: &PacemakerStatus, all: &Equipments<'_>) -> BTreeMap<NodeName, MissingReport> {
    let mut unread = BTreeMap::new();
    for member in status.members.iter().filter(|member| member.is_cluster_node() && member.state().is_up()) {
        if let Err(why) = report_of(&member.name, all) {
            unread.insert(member.name.clone(), why);
        }
    }
    unread
}

/// Whether each file has the same owner on all nodes, whatever its ids are.
pub fn have_same_accounts(all: &Equipments<'_>) -> bool {
    let known: Vec<_> = all.values().flatten().collect();
    known.windows(2).all(|pair| pair[0].accounts == pair[1].accounts)
}

impl Comparer<'_> {
    fn service(&mut self, service: &Item) {
        for part in service.primitives().filter(|part| !part.on.is_empty()) {
            let earlier = self.result.lacks.len();
            self.resource(&part.id);
            // After another lack, its turn may never come.
            if earlier == 0 && !self.result.lacks.is_empty() && validates_before_stop(&part.agent) {
                self.result.unstoppable = Some(part.id.clone());
            }
            self.ports(&part.agent);
            for name in self.needs.conditional.get(&part.id).into_iter().flatten() {
                self.result.omissions.insert(format!("{name} of {} not compared: a rule sets it", part.id).into());
            }
        }
    }

    fn resource(&mut self, id: &ResourceId) {
        let (active, spare) = (self.active, self.spare);
        let mut all: Vec<&AssetNeed> = self.needs.by_resource.get(id).into_iter().flatten().collect();
        // The files on the spare decide what they include there.
        let mut next = 0;
        while let Some(file) = all.get(next).map(|need| &need.asset) {
            let included = spare.unit_needs.get(&file.name).filter(|_| file.kind == AssetKind::File);
            for need in included.into_iter().flatten().filter(|need| !self.needs.is_transient(&need.asset.name)) {
                all.extend((!all.contains(&need)).then_some(need));
            }
            next += 1;
        }
        let needs = all.iter().copied();
        for need in needs.clone() {
            self.need(need);
        }
        let of_units = needs.clone().filter_map(|unit| spare.unit_needs.get(&unit.asset.name)).flatten();
        let users: Vec<&Text> = needs
            .clone()
            .chain(of_units)
            .filter(|own| own.asset.kind == AssetKind::User)
            .map(|own| &own.asset.name)
            .collect();
        // systemd reads the files of a unit itself, as root.
        let mut paths: Vec<&Asset> = needs.map(|need| &need.asset).collect();
        paths.retain(|asset| matches!(asset.kind, AssetKind::File | AssetKind::Path));
        paths.retain(|asset| active.state(asset) == Some(AssetState::Present) && !self.comes_with_service(&asset.name));
        for path in paths.iter().map(|asset| &asset.name) {
            let may_read = |node: &Equipment, user: &Text| node.may_read.get(user)?.get(path).copied();
            for user in
                users.iter().filter(|user| may_read(spare, user) == Some(false) && may_read(active, user) == Some(true))
            {
                self.result.lacks.insert(Lack::Unreadable { path: path.clone(), user: (*user).clone() });
            }
        }
        // A file system that is only read can be full on all nodes.
        let is_full =
            |path: &&Text| spare.has_room.get(*path) == Some(&false) && active.has_room.get(*path) == Some(&true);
        let full = paths.iter().map(|asset| &asset.name).filter(is_full).min_by_key(|path| path.len());
        self.result.lacks.extend(full.cloned().map(Lack::Room));
    }

    /// The same program can be a second instance, which both nodes have. systemd hands its socket over.
    fn ports(&mut self, agent: &str) {
        for own in self.active.tables.listeners_of(agent) {
            for other in self.spare.tables.listeners.iter().filter(|other| other.conflicts_with(own)) {
                let is_shared = self
                    .active
                    .tables
                    .listeners
                    .iter()
                    .any(|known| known.port == other.port && known.program == other.program);
                if !is_shared && !matches!(other.program.as_str(), "" | "systemd") {
                    self.result.lacks.insert(Lack::Port { port: own.port, program: other.program.clone() });
                }
            }
        }
    }

    fn need(&mut self, need: &AssetNeed) {
        let asset = &need.asset;
        if asset.kind != AssetKind::MountPoint && (self.comes_with_service(&asset.name) || self.lacks_link(need)) {
            return;
        }
        match (self.active.state(asset), self.spare.state(asset)) {
            // The service runs without it.
            (Some(AssetState::Missing | AssetState::Unusable | AssetState::Broken), _) | (_, None) => {}
            (_, Some(AssetState::Broken)) => self.result.lacks.extend([Lack::Broken(asset.clone())]),
            (_, Some(AssetState::Unusable)) if self.leads_to_transient(&asset.name) => {}
            (Some(AssetState::Hidden), _) | (_, Some(AssetState::Hidden)) => self.not_permitted(asset),
            (_, Some(AssetState::Missing | AssetState::Unusable)) if !need.is_required => {
                self.differs(format!("{asset} is missing"));
            }
            (_, Some(AssetState::Missing)) => self.result.lacks.extend([Lack::Missing(asset.clone())]),
            (_, Some(AssetState::Unusable)) => self.result.lacks.extend([Lack::Unusable(asset.clone())]),
            (_, Some(AssetState::Present | AssetState::Enabled)) => match asset.kind {
                AssetKind::File => self.content(&asset.name),
                AssetKind::Agent => asset.agent_file().iter().for_each(|file| self.content(file)),
                AssetKind::Unit => self.unit(asset),
                AssetKind::User => self.own_files(asset),
                AssetKind::MountPoint => self.owners(&asset.name),
                _ => {}
            },
        }
    }

    fn leads_to_transient(&self, path: &str) -> bool {
        self.spare.link_targets.get(path).is_some_and(|target| self.needs.is_transient(target))
    }

    /// Whether links put a path of the spare into a place that exists only while the service runs there.
    fn comes_with_service(&self, path: &str) -> bool {
        self.leads_to_transient(path)
            || self.needs.target_on_volume(path, self.spare).is_some()
            || self.needs.is_in_linked_mount(path, self.spare)
    }

    /// Reports a path that leads to a volume only on the active node. A local folder in its place has other data.
    fn lacks_link(&mut self, need: &AssetNeed) -> bool {
        let path = &need.asset.name;
        let is_known = self.spare.state(&need.asset).is_some_and(|state| state != AssetState::Hidden);
        let Some(target) = self.needs.target_on_volume(path, self.active).filter(|_| is_known) else { return false };
        if need.is_required {
            self.result.lacks.insert(Lack::Link { path: path.clone(), target: target.clone() });
        } else {
            self.differs(format!("{path} does not lead to {target}"));
        }
        true
    }

    fn content(&mut self, path: &Text) {
        let sums = self.active.checksums.get(path).zip(self.spare.checksums.get(path));
        if sums.is_some_and(|(one, other)| one != other) {
            let description = format!("{path} has other content").into();
            self.result.differences.insert(StandbyDifference { description, file: Some(path.clone()) });
        }
    }

    /// The files of the unit on the spare decide what it needs there.
    fn unit(&mut self, unit: &Asset) {
        let needs = self.spare.unit_needs.get(&unit.name);
        if needs != self.active.unit_needs.get(&unit.name) {
            self.differs(format!("{unit} has other files or settings"));
        }
        for need in needs.into_iter().flatten() {
            if need.asset.kind != AssetKind::Unit && !self.needs.is_transient(&need.asset.name) {
                self.need(need);
            }
        }

        // A program can change to its user by itself, and a package names that user after it: `postgres`.
        let active = self.active;
        let owners = active.owners.values().flatten();
        let namesakes =
            owners.filter(|owner| owner.kind == AssetKind::User && unit.name.starts_with(owner.name.as_str()));
        for user in namesakes.chain(active.unit_users.get(&unit.name).into_iter().flatten()) {
            self.own_files(user);
        }
    }

    fn own_files(&mut self, user: &Asset) {
        let Some(id) = self.changed_id(user) else { return };
        let Some((volume, _)) = self.active.owners.iter().find(|(_, owners)| owners.contains(user)) else { return };
        self.result.lacks.insert(if self.spare.accounts.contains_key(user) {
            Lack::OtherId { user: user.name.clone(), id, volume: volume.clone() }
        } else {
            Lack::Missing(user.clone())
        });
    }

    fn owners(&mut self, volume: &Text) {
        let question = AssetKind::Owners.named(volume);
        if self.active.state(&question) == Some(AssetState::Hidden) {
            self.not_permitted(&question);
        }
        for owner in self.active.owners.get(volume).into_iter().flatten() {
            let Some(id) = self.changed_id(owner) else { continue };
            let state = match self.spare.accounts.get(owner) {
                Some(other) => format!("has id {other}, not {id}"),
                None => "is missing".to_owned(),
            };
            self.differs(format!("{owner}, an owner of files in {volume}, {state}"));
        }
    }

    /// The id of an account on the active node, unless the spare has the same.
    fn changed_id(&self, account: &Asset) -> Option<u32> {
        self.active.accounts.get(account).filter(|id| self.spare.accounts.get(account) != Some(*id)).copied()
    }

    fn differs(&mut self, difference: String) {
        self.result.differences.insert(difference.into());
    }

    fn not_permitted(&mut self, asset: &Asset) {
        self.result.omissions.insert(format!("{asset} not compared: no permission").into());
    }
}

impl SpareComparison {
    pub fn new(service: &ResourceId, active: &NodeName, spare: &NodeName) -> Self {
        Self {
            service: service.clone(),
            active: active.clone(),
            spare: spare.clone(),
            lacks: BTreeSet::new(),
            unstoppable: None,
            differences: BTreeSet::new(),
            omissions: BTreeSet::new(),
        }
    }

    /// Why the service would not start on the spare; `None`: nothing is missing.
    pub fn obstacle(&self) -> Option<FailoverObstacle> {
        let fixes = self.lacks.iter().take(3).map(|lack| lack.fix(&self.active));
        let fix = fix![format!("on {}: ", self.spare), Fix::joined(fixes).if_any()?];
        let lacks: Vec<_> = self.lacks.iter().map(Lack::description).collect();
        Some(FailoverObstacle {
            disabled: None,
            failing: None,
            kind: ObstacleKind::Equipment,
            description: format!("{} lacks {}", self.spare, list(&lacks)).into(),
            fix: Some(fix),
        })
    }

    /// `/etc/app.conf differs`; `None`: no file has other content.
    fn differing_files(&self) -> Option<String> {
        let mut files = self.differences.iter().filter_map(|difference| difference.file.as_ref());
        let first = files.next()?;
        Some(match files.count() {
            0 => format!("{first} differs"),
            more => format!("{first} and {more} more differ"),
        })
    }

    /// Whether the scheduler would choose this spare. Another node may never be meant to run the service.
    pub fn is_next(&self, cluster: &Cluster) -> bool {
        match cluster.readiness().failovers.after_loss(&self.active, &self.service) {
            Some(Takeover::On(next)) => next.nodes.contains(&self.spare),
            Some(Takeover::Impossible(obstacle)) => self.obstacle().as_ref() == Some(obstacle),
            Some(Takeover::Confined | Takeover::NotChecked(_)) | None => false,
        }
    }
}

impl Cluster {
    /// How a node differs from the one that runs a top-level resource; `None`: in nothing that is known.
    pub fn comparison(&self, node: &NodeName, service: &ResourceId) -> Option<&SpareComparison> {
        self.readiness().inspection.spares.iter().find(|one| one.spare == *node && one.service == *service)
    }

    /// Whether a node has the programs and files for a top-level resource.
    pub fn equipment_evidence(&self, node: &NodeName, service: &ResourceId) -> ClaimEvidence {
        let unchecked = ClaimCondition::Equipment.not_checked("files not checked");
        let mut compared = core::iter::once(node).chain(self.comparison(node, service).map(|one| &one.active));
        if let Some(lack) = self.lack_on(node, service) {
            ClaimCondition::Equipment.refuted(lack.description.to_string())
        } else if let Some((unread, why)) =
            compared.find_map(|own| self.readiness().inspection.unread.get_key_value(own))
        {
            let text = format!("takeover by {node} not checked, because {unread} was not read ({why})");
            ClaimCondition::Equipment.is(ClaimStanding::Withheld, text)
        } else if let Some(why) = self.comparison(node, service).and_then(|one| one.omissions.first()) {
            unchecked.because(why.as_str())
        } else if let Some(why) = self.readiness().inspection.programs.unchecked.get(node) {
            unchecked.because(why.as_str())
        } else if let Some(files) = self.comparison(node, service).and_then(SpareComparison::differing_files) {
            // Nodes may differ on purpose, and nothing shows whether the other content works.
            ClaimCondition::Equipment.not_checked(files)
        } else if self.readiness().inspection.is_compared {
            ClaimCondition::Equipment.shown(format!("{node} has the programs and files"))
        } else {
            unchecked.because("the nodes were not read")
        }
    }

    /// What a node lacks to start a top-level resource.
    pub fn lack_on(&self, node: &NodeName, service: &ResourceId) -> Option<FailoverObstacle> {
        self.comparison(node, service)?.obstacle()
    }
}

impl Lack {
    /// The unit, if this is the lack of its file.
    pub(crate) fn unit(&self) -> Option<&Text> {
        if let Self::Missing(Asset { kind: AssetKind::Unit, name }) = self { Some(name) } else { None }
    }

    /// The object of "lacks".
    pub(super) fn description(&self) -> String {
        match self {
            Self::Missing(asset) => asset.to_string(),
            Self::Unusable(asset) => match asset.kind {
                AssetKind::Unit => format!("{asset} (masked)"),
                AssetKind::MountPoint => format!("{asset} (no directory)"),
                _ => format!("{asset} (not executable)"),
            },
            Self::Broken(asset) => format!("{asset} (empty, or without its interpreter)"),
            Self::Link { path, target } => format!("the link that leads {path} to {target}"),
            Self::OtherId { user, id, volume } => format!("id {id} for user {user}, who owns files in {volume}"),
            Self::Port { port, program } => format!("a free port {port} ({program} listens on it)"),
            Self::Unreadable { path, user } => format!("the right of {user} to read {path} (permission denied)"),
            Self::Room(path) => format!("room for {path} (disk full)"),
            Self::Invalid { resource, reason } => format!("what the agent of {resource} requires ({reason})"),
        }
    }

    pub(super) fn fix(&self, active: &NodeName) -> Fix {
        match self {
            Self::Missing(asset) => Fix::advice(match asset.kind {
                AssetKind::Unit => format!("install {asset} as on {active}, and disable it"),
                AssetKind::Agent | AssetKind::Program => format!("install {asset} as on {active}"),
                AssetKind::User | AssetKind::Group => format!("create {asset} with the same id as on {active}"),
                AssetKind::Card | AssetKind::Network => format!("set up {asset} as on {active}"),
                AssetKind::Absence => format!("move {} away", asset.name),
                AssetKind::Path => {
                    format!("copy {asset} from {active}, unless it has data that changes: that belongs on a volume")
                }
                _ => format!("copy {asset} from {active}"),
            }),
            Self::Broken(asset) => Fix::advice(format!("install {asset} again, and the program in its first line")),
            Self::Unusable(asset) => match asset.kind {
                AssetKind::Unit => argv!["systemctl", "unmask", asset.name].into(),
                AssetKind::Program => argv!["chmod", "+x", asset.name].into(),
                AssetKind::MountPoint => {
                    fix!["move away what is in its place, then: ", argv!["mkdir", "-p", asset.name]]
                }
                _ => Fix::advice(format!("make {asset} executable")),
            },
            Self::Link { path, .. } => {
                Fix::advice(format!("link {path} to the volume as on {active}, and copy no data"))
            }
            Self::OtherId { user, id, .. } => {
                fix!["change its id, and then the owner of its local files: ", argv!["usermod", "-u", id, user]]
            }
            Self::Port { program, .. } => Fix::advice(format!("stop and disable {program}, or give it another port")),
            Self::Unreadable { path, .. } => {
                Fix::advice(format!("give {path} the owner and the mode that it has on {active}"))
            }
            Self::Room(path) => fix!["make room, or enlarge that disk: ", argv!["df", "-h", path]],
            Self::Invalid { resource, .. } => {
                fix!["its agent tells more: ", argv!["crm_resource", "--validate", "-r", resource]]
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn compared(change: impl Fn(&mut Equipment, &mut Equipment)) -> SpareComparison {
        let id = ResourceId::new("db");
        let assets = [
            AssetKind::Agent.named("ocf:heartbeat:mysql"),
            AssetKind::File.named("/etc/db.conf"),
            AssetKind::Path.named("/srv/db"),
            AssetKind::User.named("mysql"),
        ];
        let mut needs = ServiceNeeds::default();
        needs.by_resource.insert(id.clone(), assets.clone().map(|asset| AssetNeed { asset, is_required: true }).into());
        let mut active =
            Equipment { states: assets.map(|asset| (asset, AssetState::Present)).into(), ..Equipment::default() };
        let mut spare = active.clone();
        change(&mut active, &mut spare);
        let mut comparison = SpareComparison::new(&id, &NodeName::new("a"), &NodeName::new("b"));
        comparison.add_resource(&needs, [&active, &spare]);
        comparison
    }

    #[test]
    fn unreadable_file_and_full_disk_refute_a_takeover_if_the_active_node_is_sound() {
        let set = |node: &mut Equipment, is_sound: bool| {
            node.may_read.insert("mysql".into(), [("/etc/db.conf".into(), is_sound)].into());
            node.has_room.insert("/srv/db".into(), is_sound);
        };
        let with_active = |is_sound: Option<bool>| {
            let comparison = compared(|active, spare| {
                if let Some(is_sound) = is_sound {
                    set(active, is_sound);
                }
                set(spare, false);
            });
            comparison.obstacle().map(|obstacle| obstacle.description)
        };
        assert_eq!(
            with_active(Some(true)).as_deref(),
            Some(
                "b lacks the right of mysql to read /etc/db.conf (permission denied) and room for /srv/db (disk full)"
            )
        );
        assert_eq!([with_active(Some(false)), with_active(None)], [None, None]);
    }

    #[test]
    fn other_agent_is_named_and_refutes_nothing() {
        let file = "/usr/lib/ocf/resource.d/heartbeat/mysql";
        let comparison = compared(|active, spare| {
            active.checksums.insert(file.into(), "1".into());
            spare.checksums.insert(file.into(), "2".into());
        });
        assert_eq!((comparison.obstacle(), comparison.differing_files()), (None, Some(format!("{file} differs"))));
    }
}
