//! The place of each answer in the cluster file, and the defaults.

use std::collections::BTreeMap;

use super::fencing::default_fencing;
use super::fields::Field;
use crate::provision::draft::{Draft, MachinesDraft, NodeDraft, ServiceDraft, VolumeDraft};
use crate::provision::platforms::{Platform, PlugKind};
use crate::provision::spec::{ServiceKind, is_switched_off};
use crate::provision::survey::is_iso;

/// The cloud image that is tested.
const IMAGE: &str = "debian-12-genericcloud-amd64.qcow2";

/// The parameters of fence devices that have a field of their own.
pub(super) const LOGIN: [&str; 2] = ["username", "password"];

/// The values of [`Field::Certificate`], and the parameter for the second one.
pub(super) const CERTIFICATE: [&str; 2] = ["verify", "accept any"];
const UNVERIFIED: &str = "ssl_insecure";

/// The values of [`Field::Kind`].
pub(super) const NEW_MACHINES: &str = "new";
pub(super) const EXISTING_SERVERS: &str = "existing";

/// The value of [`Field::Service`] for a service without a kind.
pub(super) const OWN_UNITS: &str = "other";

impl Field {
    /// Its value as text.
    pub(super) fn get(self, draft: &Draft) -> String {
        self.stored(draft).unwrap_or_else(|| self.implied().to_owned())
    }

    pub(super) fn is_set(self, draft: &Draft) -> bool {
        self.stored(draft).is_some()
    }

    /// The value that a cluster file without its key has.
    fn implied(self) -> &'static str {
        match self {
            Self::Kind => EXISTING_SERVERS,
            Self::Memory => "2 GiB",
            Self::Pool | Self::Network => "default",
            Self::Filesystem => "ext4",
            Self::Service => OWN_UNITS,
            Self::Certificate => CERTIFICATE[0],
            _ => "",
        }
    }

    fn stored(self, draft: &Draft) -> Option<String> {
        let machines = draft.machines.as_ref();
        let node = self.node().and_then(|index| draft.nodes.get(index));
        let fencing = draft.fencing.as_ref();
        Some(match self {
            Self::Kind => machines.map(|_| NEW_MACHINES.to_owned())?,
            Self::System => machines?.installer.as_ref().unwrap_or(&machines?.image).clone(),
            Self::NodeCount => draft.nodes.len().to_string(),
            Self::Names => draft.nodes.iter().map(|node| node.name.as_str()).collect::<Vec<_>>().join(" "),
            Self::Memory => machines?.memory.clone()?,
            Self::Host => machines?.libvirt.clone(),
            Self::Pool => machines?.pool.clone()?,
            Self::Server(_) => node?.user.as_ref().map_or_else(String::new, |user| format!("{user}@")) + &node?.address,
            Self::Network => machines?.network.clone()?,
            Self::NodeAddress(_) => node?.address.clone(),
            Self::Link(_) => node?.link.clone()?,
            Self::ThirdVote => draft.corosync.as_ref()?.qdevice.clone()?,
            Self::Cluster => draft.name.clone(),
            Self::Mirror => draft.packages.as_ref()?.mirror.clone()?,
            Self::Proxy => draft.packages.as_ref()?.proxy.clone()?,
            Self::Size => draft.volumes.first()?.size.clone()?,
            Self::Mount => draft.volumes.first()?.mount.clone(),
            Self::Filesystem => draft.volumes.first()?.filesystem.as_ref()?.to_lowercase(),
            Self::Disk(_) => node?.disk.clone()?,
            Self::Drbd | Self::DrbdVersion => draft.drbd.as_ref()?.version.clone(),
            Self::Repository => draft.drbd.as_ref()?.git.clone()?,
            Self::PatchServer => if draft.drbd.as_ref()?.patch_server? { "yes" } else { "no" }.to_owned(),
            Self::ServiceAddress => draft.services.first()?.address.clone()?,
            Self::Service => draft.services.first()?.kind.clone()?,
            Self::Clients => draft.services.first()?.clients.join(" "),
            Self::Data => draft.services.first()?.data.join(" "),
            Self::Units => draft.services.first()?.units.join(" "),
            Self::Packages => draft.services.first()?.packages.join(" "),
            Self::Bmc(_) => node?.fence.get("ip")?.clone(),
            Self::Plug(_) => node?.fence.get("plug")?.clone(),
            Self::FenceAddress => fencing?.parameters.get("ip")?.clone(),
            Self::Certificate if is_switched_off(UNVERIFIED, fencing?.parameters.get(UNVERIFIED)?) => return None,
            Self::Certificate => CERTIFICATE[1].to_owned(),
            Self::Password => fencing?.parameters.get("password")?.clone(),
            Self::User => fencing?.parameters.get("username")?.clone(),
            Self::Agent => fencing?.agent.clone(),
            Self::Options => {
                let options =
                    fencing?.parameters.iter().filter(|(name, _)| !with_own_field(draft).contains(&name.as_str()));
                options_text(options)
            }
            Self::Part(part) => if draft.completion.as_ref()?.wants(part) { "yes" } else { "no" }.to_owned(),
            Self::FenceWay => return None,
            Self::FenceHost => draft.completion.as_ref()?.libvirt.clone()?,
            Self::DeviceOptions(_) => options_text(node?.fence.iter()),
        })
    }

    /// Puts a text into the draft, valid or not. `None`: the draft has no place for it.
    pub(super) fn set(self, draft: &mut Draft, value: &str) -> Option<()> {
        let text = value.to_owned();
        let optional = (!value.is_empty() && value != self.implied()).then(|| value.to_owned());
        match self {
            // These choices replace whole tables.
            Self::Kind | Self::Drbd | Self::FenceWay => return None,
            Self::Part(part) => drop(draft.completion.as_mut()?.choices.insert(part, value == "yes")),
            Self::FenceHost => draft.completion.as_mut()?.libvirt = Some(text),
            Self::DeviceOptions(index) => draft.nodes.get_mut(index)?.fence = options(value),
            Self::System => {
                let machines = draft.machines.as_mut()?;
                machines.installer = optional.filter(|path| is_iso(path));
                machines.image = if is_iso(value) { String::new() } else { text };
            }
            Self::NodeCount => set_node_count(draft, value.parse().ok()?),
            Self::Names => {
                let all = items(value).join(" ");
                let mut names = all.splitn(draft.nodes.len(), ' ');
                for node in &mut draft.nodes {
                    names.next().unwrap_or_default().clone_into(&mut node.name);
                }
            }
            Self::Memory => draft.machines.as_mut()?.memory = optional,
            Self::Host => draft.machines.as_mut()?.libvirt = text,
            Self::Pool => draft.machines.as_mut()?.pool = optional,
            Self::Server(index) => {
                let node = draft.nodes.get_mut(index)?;
                let login = value.split_once('@');
                node.user = login.map(|(user, _)| user.to_owned());
                node.address = login.map_or(text, |(_, address)| address.to_owned());
            }
            Self::Network => draft.machines.as_mut()?.network = optional,
            Self::NodeAddress(index) => draft.nodes.get_mut(index)?.address = text,
            Self::Link(index) => draft.nodes.get_mut(index)?.link = optional,
            Self::ThirdVote => draft.set_qdevice(optional),
            Self::Cluster => draft.name = text,
            Self::Mirror => draft.packages.get_or_insert_default().mirror = optional,
            Self::Proxy => draft.packages.get_or_insert_default().proxy = optional,
            Self::Size => draft.volumes.first_mut()?.size = optional,
            Self::Mount => draft.volumes.first_mut()?.mount = text,
            Self::Filesystem => draft.volumes.first_mut()?.filesystem = optional,
            Self::Disk(index) => draft.nodes.get_mut(index)?.disk = optional,
            Self::DrbdVersion => {
                let drbd = draft.drbd.as_mut()?;
                drbd.version = text;
                drbd.tag = None;
            }
            Self::Repository => draft.drbd.as_mut()?.git = Some(text),
            Self::PatchServer => draft.drbd.as_mut()?.patch_server = Some(value == "yes"),
            Self::ServiceAddress => draft.services.first_mut()?.address = optional,
            Self::Service => {
                let service = draft.services.first_mut()?;
                let kind = ServiceKind::named(value);
                if !kind.is_some_and(ServiceKind::restricts_clients) {
                    service.clients.clear();
                }
                // A name from the file stays.
                if service.name == service.kind {
                    service.name.clone_from(&optional);
                }
                service.kind = optional;
            }
            Self::Clients => draft.services.first_mut()?.clients = items(value),
            Self::Data => draft.services.first_mut()?.data = items(value),
            Self::Units => draft.services.first_mut()?.units = items(value),
            Self::Packages => draft.services.first_mut()?.packages = items(value),
            Self::Bmc(index) => put(&mut draft.nodes.get_mut(index)?.fence, "ip", optional),
            Self::Plug(index) => put(&mut draft.nodes.get_mut(index)?.fence, "plug", optional),
            Self::FenceAddress => put(&mut draft.fencing.as_mut()?.parameters, "ip", optional),
            Self::Certificate => {
                put(&mut draft.fencing.as_mut()?.parameters, UNVERIFIED, optional.map(|_| "1".to_owned()));
            }
            Self::Password => put(&mut draft.fencing.as_mut()?.parameters, "password", optional),
            Self::User => put(&mut draft.fencing.as_mut()?.parameters, "username", optional),
            Self::Agent => draft.fencing.as_mut()?.agent = text,
            Self::Options => {
                let kept = with_own_field(draft);
                let parameters = &mut draft.fencing.as_mut()?.parameters;
                parameters.retain(|name, _| kept.contains(&name.as_str()));
                parameters.extend(options(value).into_iter().filter(|(name, _)| !kept.contains(&name.as_str())));
                add_needed_options(draft);
            }
        }
        draft.packages.take_if(|packages| packages.mirror.is_none() && packages.proxy.is_none());
        Some(())
    }
}

/// `None`: no platform has its agent, or its nodes are on several hosts.
pub(super) fn platform_of(draft: &Draft) -> Option<&'static Platform> {
    let has_own_addresses = draft.nodes.iter().any(|node| node.fence.contains_key("ip"));
    Platform::of_agent(&draft.fencing.as_ref()?.agent)
        .filter(|platform| platform.plug == PlugKind::Board || !has_own_addresses)
}

/// The options of a platform can be changed, but not removed, because typing replaces the whole field.
pub(super) fn add_needed_options(draft: &mut Draft) {
    let Some(platform) = platform_of(draft).filter(|platform| platform.plug != PlugKind::Board) else { return };
    for (name, value) in options(platform.defaults) {
        draft.fencing.get_or_insert_default().parameters.entry(name).or_insert(value);
    }
}

/// The parameters that are not among the options.
fn with_own_field(draft: &Draft) -> Vec<&'static str> {
    let mut names = LOGIN.to_vec();
    if let Some(platform) = platform_of(draft) {
        names.extend((platform.plug != PlugKind::Board).then_some("ip"));
        names.extend(platform.uses_https().then_some(UNVERIFIED));
    }
    names
}

pub(super) fn options(text: &str) -> BTreeMap<String, String> {
    let pairs = text.split_whitespace().map(|option| option.split_once('=').unwrap_or((option, "")));
    pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect()
}

fn options_text<'o>(options: impl Iterator<Item = (&'o String, &'o String)>) -> String {
    options.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
}

fn items(list: &str) -> Vec<String> {
    list.split([' ', ',']).filter(|item| !item.is_empty()).map(str::to_owned).collect()
}

fn put(parameters: &mut BTreeMap<String, String>, name: &str, value: Option<String>) {
    match value {
        Some(value) => parameters.insert(name.to_owned(), value),
        None => parameters.remove(name),
    };
}

/// Whether a node has a copy of the volume.
pub(super) fn has_copy(draft: &Draft, index: usize) -> bool {
    match draft.volumes.first().filter(|volume| !volume.nodes.is_empty()) {
        Some(volume) => draft.nodes.get(index).is_some_and(|node| volume.nodes.contains(&node.name)),
        None => index < 2,
    }
}

fn set_node_count(draft: &mut Draft, count: usize) {
    // Names that were typed for more nodes than there were go to the new nodes.
    let names = items(&Field::Names.get(draft));
    draft.nodes.resize_with(count, NodeDraft::default);
    for (node, name) in draft.nodes.iter_mut().zip(&names) {
        node.name.clone_from(name);
    }
    for dropped in names.iter().skip(count) {
        for volume in &mut draft.volumes {
            volume.nodes.retain(|name| name != dropped);
            volume.tiebreaker.take_if(|name| name == dropped);
        }
    }
    complete(draft);
}

/// New machines on this host.
pub(super) fn local_machines() -> MachinesDraft {
    MachinesDraft { libvirt: "qemu:///system".to_owned(), ..MachinesDraft::default() }
}

/// The same cluster on the other kind of machines.
pub(super) fn with_other_kind(draft: &Draft) -> Draft {
    let machines = draft.machines.is_none().then(local_machines);
    let mut other = Draft { machines, nodes: Vec::new(), fencing: None, ..draft.clone() };
    other.set_qdevice(None);
    for volume in &mut other.volumes {
        *volume = VolumeDraft { size: None, nodes: Vec::new(), tiebreaker: None, ..volume.clone() };
    }
    complete(&mut other);
    other
}

/// Gives the simulated servers of the demo what a user would have to type.
pub(super) fn describe_demo_servers(draft: &mut Draft) {
    let Some(fencing) = &mut draft.fencing else { return };
    fencing.parameters.entry("password".to_owned()).or_insert_with(|| "env:IPMI_PASSWORD".to_owned());
    let has_boards = Platform::of_agent(&fencing.agent).is_none_or(|platform| platform.plug == PlugKind::Board);
    for (node, number) in draft.nodes.iter_mut().zip(11_u32..) {
        fill(&mut node.address, &format!("192.0.2.{number}"));
        if has_boards {
            node.fence.entry("ip".to_owned()).or_insert_with(|| format!("203.0.113.{number}"));
        }
    }
}

fn fill(text: &mut String, default: &str) {
    if text.is_empty() {
        default.clone_into(text);
    }
}

/// Fills in what has a default.
pub(super) fn complete(draft: &mut Draft) {
    fill(&mut draft.name, "my_cluster");
    draft.nodes.resize_with(draft.nodes.len().max(2), NodeDraft::default);
    let named = items(&Field::Names.get(draft));
    for (index, node) in draft.nodes.iter_mut().enumerate() {
        let mut names = (index..=index + named.len()).map(|number| format!("ha-node-{}", number + 1));
        fill(&mut node.name, &names.find(|name| !named.contains(name)).unwrap_or_default());
        if draft.machines.is_some() {
            fill(&mut node.address, &format!("192.168.122.{}", 220 + 2 * index));
        }
    }
    if draft.volumes.is_empty() {
        draft.volumes.push(VolumeDraft {
            name: "store".to_owned(),
            mount: "/srv/store".to_owned(),
            ..VolumeDraft::default()
        });
    }
    if draft.services.is_empty() {
        draft.services.push(ServiceDraft::default());
    }
    if let Some(machines) = &mut draft.machines {
        if machines.installer.is_none() {
            fill(&mut machines.image, IMAGE);
        }
        for volume in &mut draft.volumes {
            volume.size.get_or_insert_with(|| "4 GiB".to_owned());
        }
    } else {
        draft.fencing.get_or_insert_with(|| default_fencing(Platform::ipmi()));
    }
}
