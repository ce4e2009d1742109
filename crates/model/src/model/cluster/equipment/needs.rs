//! What each resource needs on its node, by its agent and its parameters.

use core::net::Ipv4Addr;
use std::collections::{BTreeMap, BTreeSet};

use super::{AssetNeed, Equipment, NamedAsset, NamedProgram};
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::cib::{CibElement, CibValue, SetKind};
use crate::model::tools::known_agents::{AgentJob, creates_cards, creates_devices};
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;

/// Files in these folders exist only while a service runs, or since it has first run.
pub(super) const RUNTIME_FOLDERS: [&str; 10] =
    ["/run", "/var/run", "/tmp", "/var/tmp", "/var/log", "/var/lock", "/var/cache", "/proc", "/sys", "/dev"];

/// Files in these folders are installed, and not written by a service.
const SYSTEM_FOLDERS: [&str; 5] = ["/etc", "/usr", "/bin", "/sbin", "/lib"];

/// Parts of the names of parameters, by the kind of path that such a parameter has.
const OUTPUT_NAMES: [&str; 10] = ["pid", "log", "state", "status", "sock", "lock", "tmp", "pipefs", "tickle", "out"];
const PROGRAM_NAMES: [&str; 9] = ["bin", "exe", "prog", "script", "cmd", "command", "hook", "ctl", "httpd"];
const FILE_NAMES: [&str; 6] = ["conf", "cfg", "cnf", "cert", "key", "env"];
const FOLDER_NAMES: [&str; 4] = ["dir", "data", "home", "root"];

/// The needs of all resources of a configuration.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct ServiceNeeds {
    pub(super) by_resource: BTreeMap<ResourceId, BTreeSet<AssetNeed>>,
    /// What its parameters name, and the file of its agent. Only in trouble is it worth knowing whether no node has these.
    pub(crate) named: BTreeMap<ResourceId, Vec<NamedAsset>>,
    /// The parameters that a rule decides about. Each node can have another value.
    pub(super) conditional: BTreeMap<ResourceId, Vec<Text>>,
    /// What the cluster stack runs for itself.
    pub(super) of_stack: Vec<NamedProgram>,
    /// The mount points and links that the cluster itself provides.
    provided: BTreeSet<Text>,
    /// Whether it also mounts in places that the configuration does not name.
    has_unnamed_mounts: bool,
    creates_cards: bool,
    creates_devices: bool,
}

impl ServiceNeeds {
    pub fn of(cib: CibElement<'_>) -> Self {
        let mut needs = Self { of_stack: NamedProgram::of_cib(cib), ..Self::default() };
        let mut primitives = cib.all("primitive");
        // What a bundle runs is in its image.
        primitives.retain(|primitive| !primitive.is_fence_device() && primitive.top_resource().name() != "bundle");
        for primitive in &primitives {
            needs.note_provided(*primitive);
        }
        for primitive in primitives {
            needs.add(primitive);
        }
        needs
    }

    pub fn assets(&self) -> impl Iterator<Item = &Asset> {
        self.by_resource
            .values()
            .flatten()
            .map(|need| &need.asset)
            .chain(self.of_stack.iter().map(|program| &program.asset))
    }

    /// Whether a node can lack this path only because the service does not run there.
    pub(super) fn is_transient(&self, path: &str) -> bool {
        let provided = self.provided.iter().map(Text::as_str);
        RUNTIME_FOLDERS.into_iter().chain(provided).any(|folder| is_within(path, folder))
            || (self.has_unnamed_mounts && path.starts_with('/') && !is_installed(path))
    }

    /// Where the links of a node lead a path, if that is on a volume. The mount point can be a link too.
    pub(super) fn target_on_volume<'e>(&self, path: &str, node: &'e Equipment) -> Option<&'e Text> {
        let target = node.link_targets.get(path)?;
        (self.provided.iter().any(|folder| is_within(target, folder)) || self.is_in_linked_mount(target, node))
            .then_some(target)
    }

    pub(super) fn is_in_linked_mount(&self, path: &str, node: &Equipment) -> bool {
        self.provided.iter().filter_map(|folder| node.link_targets.get(folder)).any(|folder| is_within(path, folder))
    }

    fn note_provided(&mut self, primitive: CibElement<'_>) {
        let job = primitive.job();
        self.has_unnamed_mounts |= job == Some(AgentJob::Pool) || primitive.agent().rsplit('.').next() == Some("mount");
        self.creates_cards |= creates_cards(primitive);
        self.creates_devices |= creates_devices(primitive);
        let path = match job {
            Some(AgentJob::Mount) => primitive.parameter("directory"),
            Some(AgentJob::Link) => primitive.parameter("link"),
            _ => None,
        };
        self.provided.extend(path.and_then(folder_name).map(Text::new));
    }

    fn add(&mut self, primitive: CibElement<'_>) {
        let id = ResourceId::new(primitive.id());
        let mut needs: BTreeSet<_> = self.of_agent(primitive).into_iter().map(required).collect();
        if let Some(agent) = Asset::of_agent(&primitive.agent_name()) {
            needs.extend(usual_files(&agent));
            needs.insert(required(agent));
        }
        for (name, resolution) in primitive.resolve_all(SetKind::Instance) {
            let setting = resolution.unconditional.or(resolution.conditional.first().copied());
            let Some(CibValue::Plain(value)) = setting.map(|setting| setting.value) else { continue };
            let need = self.of_parameter(&name.to_ascii_lowercase(), value);
            if resolution.conditional.is_empty() {
                let named = self.named_by(&id, name, value, need.as_ref());
                self.named.entry(id.clone()).or_default().extend(named);
            }
            let Some(need) = need else { continue };
            if resolution.conditional.is_empty() {
                needs.insert(need);
            } else {
                self.conditional.entry(id.clone()).or_default().push(Text::new(name));
            }
        }
        if let Some(file) = Asset::of_agent(&primitive.agent_name()).and_then(|agent| agent.agent_file()) {
            let agent = NamedAsset { asset: AssetKind::File.named(&file), origin: format!("the agent of {id}").into() };
            self.named.entry(id.clone()).or_default().push(agent);
        }
        needs.retain(|need| need.asset.kind == AssetKind::MountPoint || !self.is_transient(&need.asset.name));
        self.by_resource.insert(id, needs);
    }

    /// A program creates its output, but rarely the folder for it.
    fn named_by(&self, id: &ResourceId, name: &str, value: &str, need: Option<&AssetNeed>) -> Option<NamedAsset> {
        let is_device = value.starts_with("/dev/") && !value.starts_with("/dev/drbd") && !self.creates_devices;
        let (asset, part) = match need {
            Some(need) if is_device || (need.is_required && !value.starts_with("/dev/")) => (need.asset.clone(), ""),
            None if value.starts_with('/') && !value.contains(' ') => {
                let is_folder = mentions(name, &FOLDER_NAMES);
                let folder = if is_folder { value } else { value.rsplit_once('/')?.0 };
                (AssetKind::Path.named(folder_name(folder)?), if is_folder { "" } else { "folder of the " })
            }
            _ => return None,
        };
        let is_provided = self.provided.iter().any(|folder| is_within(&asset.name, folder));
        (!is_provided && !self.has_unnamed_mounts)
            .then(|| NamedAsset { asset, origin: format!("the {part}{name} of {id}").into() })
    }

    fn of_agent(&self, primitive: CibElement<'_>) -> Vec<Asset> {
        let Some(agent) = primitive.known_agent() else { return Vec::new() };
        let defaults = agent.uses().iter().filter(|row| primitive.parameter(row.parameter).is_none());
        let mut assets = Vec::new();
        for row in defaults {
            let folder = row.folder.map(|folder| primitive.parameter(folder.parameter).unwrap_or(folder.default));
            let prefix = folder.map_or_else(String::new, |folder| format!("{}/", folder.trim_end_matches('/')));
            assets.extend(row.names.iter().map(|name| row.kind.named(&format!("{prefix}{name}"))));
        }
        match agent.job() {
            AgentJob::Mount => {
                let folder = primitive.parameter("directory").and_then(folder_name);
                assets.extend(folder.map(|folder| AssetKind::MountPoint.named(folder)));
                let helper = primitive.parameter("fstype").map(|kind| format!("mount.{kind}"));
                assets.extend(helper.map(|helper| AssetKind::Program.named(&helper)));
            }
            // An address with a card brings its network, also for the next addresses of its group.
            AgentJob::Address if !self.creates_cards && !names_card(primitive.top_resource()) => {
                let address = primitive.parameter("ip").filter(|address| address.parse::<Ipv4Addr>().is_ok());
                assets.extend(address.map(|address| AssetKind::Network.named(address)));
            }
            _ => {}
        }
        assets
    }

    fn of_parameter(&self, name: &str, value: &str) -> Option<AssetNeed> {
        let first_word = value.split_whitespace().next()?;
        if value.starts_with('/') {
            return of_path(name, value, first_word);
        }
        Some(required(match name {
            "user" | "owner" | "pgdba" | "system_user" | "named_user" | "tomcat_user" => AssetKind::User.named(value),
            "group" => AssetKind::Group.named(value),
            "binary" | "binfile" => AssetKind::Program.named(first_word),
            // A label can follow the name: `eth0:1`.
            "nic" | "interface" | "device" if !self.creates_cards => AssetKind::Card.named(value.split(':').next()?),
            _ => return None,
        }))
    }
}

fn of_path(name: &str, path: &str, first_word: &str) -> Option<AssetNeed> {
    let is_output = mentions(name, &OUTPUT_NAMES) && !mentions(name, &["conf", "script", "bin"]);
    if is_output || matches!(path.rsplit('.').next(), Some("pid" | "log" | "sock" | "lock" | "state")) {
        return None;
    }
    Some(if mentions(name, &PROGRAM_NAMES) {
        required(AssetKind::Program.named(first_word))
    } else if mentions(name, &FILE_NAMES) || is_within(path, "/etc") {
        required(AssetKind::File.named(path))
    } else {
        // The service itself may create any other path.
        let is_required = mentions(name, &FOLDER_NAMES) || is_installed(path);
        AssetNeed { asset: AssetKind::Path.named(path), is_required }
    })
}

/// A unit rarely names its configuration file, but most have it in one of these places.
fn usual_files(agent: &Asset) -> Vec<AssetNeed> {
    let name = agent.name.strip_suffix(".service").filter(|_| agent.kind == AssetKind::Unit);
    let Some(name) = name else { return Vec::new() };
    let paths = [format!("/etc/{name}.conf"), format!("/etc/{name}/{name}.conf"), format!("/etc/{name}/{name}.cfg")];
    paths.iter().map(|path| AssetNeed { asset: AssetKind::File.named(path), is_required: false }).collect()
}

fn required(asset: Asset) -> AssetNeed {
    AssetNeed { asset, is_required: true }
}

fn names_card(service: CibElement<'_>) -> bool {
    service.resources().any(|member| member.parameter("nic").is_some())
}

fn mentions(name: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| name.contains(part))
}

fn folder_name(path: &str) -> Option<&str> {
    Some(path.trim_end_matches('/')).filter(|folder| folder.starts_with('/'))
}

fn is_installed(path: &str) -> bool {
    SYSTEM_FOLDERS.iter().any(|folder| is_within(path, folder))
}

fn is_within(path: &str, folder: &str) -> bool {
    path.strip_prefix(folder).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}
