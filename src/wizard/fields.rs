//! The fields of the pages: their place in the cluster file, their meaning, and what the machines offer for them.

use std::collections::BTreeMap;

use super::{Discovery, WizardPage};
use crate::app::units::size;
use crate::provision::{
    Disk, Draft, Erasure, FencingDraft, MachinesDraft, NodeDraft, Probe, ServiceDraft, SpecError, VolumeDraft,
};

/// The cloud image that is tested.
const IMAGE: &str = "debian-12-genericcloud-amd64.qcow2";

/// The parameters of fence devices that have a field of their own.
const LOGIN: [&str; 2] = ["username", "password"];

/// A field.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Field {
    /// The addresses of machines that exist, or the libvirt connection for new ones.
    Machines,
    Image,
    Links,
    Cluster,
    Addresses,
    Names,
    Size,
    Mount,
    Filesystem,
    /// The disk of the node with this index.
    Disk(usize),
    Address,
    Units,
    Packages,
    Devices,
    Password,
    User,
    Agent,
    Options,
}

/// A value that can be chosen.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct FieldChoice {
    pub(super) value: String,
    pub(super) label: String,
    /// The permission that it needs, if data is destroyed.
    pub(super) erasure: Option<Erasure>,
}

impl WizardPage {
    /// The fields. The first one is the question of the page; the others have a value, as far as possible.
    pub(super) fn fields(self, draft: &Draft) -> &'static [Field] {
        let creates_machines = draft.machines.is_some();
        match self {
            Self::Machines if creates_machines => &[Field::Machines, Field::Image],
            Self::Machines => &[Field::Machines],
            Self::Network if creates_machines => &[Field::Addresses, Field::Names, Field::Cluster],
            Self::Network => &[Field::Links, Field::Cluster],
            Self::Storage if creates_machines => &[Field::Size, Field::Mount, Field::Filesystem],
            Self::Storage => &[Field::Mount, Field::Disk(0), Field::Disk(1), Field::Filesystem],
            Self::Service => &[Field::Address, Field::Units, Field::Packages],
            Self::Fencing if draft.fencing.is_some() => {
                &[Field::Devices, Field::Password, Field::User, Field::Agent, Field::Options]
            }
            Self::Fencing | Self::Review | Self::Run | Self::Proof => &[],
        }
    }
}

impl Field {
    /// Its name on the screen.
    pub(super) fn label(self, draft: &Draft) -> String {
        let label = match self {
            Self::Machines => "Machines",
            Self::Image => "Image",
            Self::Links => "Second link",
            Self::Cluster => "Cluster name",
            Self::Addresses => "Addresses",
            Self::Devices => "BMC addresses",
            Self::Names => "Names",
            Self::Size => "Size",
            Self::Mount => "Mount point",
            Self::Filesystem => "File system",
            Self::Disk(index) => {
                return format!("Disk {}", draft.nodes.get(index).map_or("", |node| node.name.as_str()));
            }
            Self::Address => "Address",
            Self::Units => "systemd units",
            Self::Packages => "Packages",
            Self::Password => "Password",
            Self::User => "User",
            Self::Agent => "Agent",
            Self::Options => "Options",
        };
        label.to_owned()
    }

    /// Its explanation, in two sentences.
    pub(super) fn explanation(self) -> &'static str {
        match self {
            Self::Machines => {
                "For machines that exist: their two IP addresses, with Debian or Ubuntu and ssh as root. For new virtual \
                 machines: qemu:///system on this host, or qemu+ssh://root@HOST/system."
            }
            Self::Image => {
                "The cloud image of the new machines: a volume of the libvirt pool. Each machine gets a copy of it."
            }
            Self::Links => {
                "The addresses of both nodes in a second network, with a space between them. Corosync uses both networks, so \
                 that one of them can fail."
            }
            Self::Cluster => {
                "The name of the cluster, for Corosync and for `hatui --cluster NAME`. It cannot be changed while the cluster \
                 runs."
            }
            Self::Addresses => {
                "The fixed addresses of the new machines in the libvirt network. ssh, Corosync and DRBD use them."
            }
            Self::Names => "The host names of the new machines. Pacemaker and DRBD use the same names.",
            Self::Size => "The size of the replicated volume. Each node gets a disk of this size.",
            Self::Mount => {
                "The directory for the data of the service. The volume is mounted there on the node where the service runs."
            }
            Self::Filesystem => "The file system of the volume. ext4 can be made smaller later, XFS cannot.",
            Self::Disk(_) => "The disk for the copy of this node. DRBD uses the whole disk, partition or LVM volume.",
            Self::Address => {
                "The address for the clients of the service, with its prefix length. It moves with the service."
            }
            Self::Units => {
                "The systemd units of the service, such as nginx.service. Pacemaker starts them in this order, where the \
                 volume is mounted."
            }
            Self::Packages => {
                "The Debian packages of these units, such as nginx. They are installed on both nodes; new machines have no \
                 others."
            }
            Self::Devices => {
                "The addresses of the two fence devices, such as BMCs, in the order of the nodes. Each node turns \
                 off the other one with its device."
            }
            Self::Password => {
                "Where the password of the fence devices is on this host: file:PATH or env:NAME. The cluster file contains no \
                 password."
            }
            Self::User => "The user of the fence devices. It needs the permission to turn the machine off and on.",
            Self::Agent => {
                "The fence agent: fence_ipmilan for IPMI, iLO and iDRAC. Its manual page describes its options."
            }
            Self::Options => {
                "More options of the fence agent, for both nodes. Options for one node are added in the cluster file."
            }
        }
    }

    /// Whether an error with this key belongs to this field.
    fn owns(self, key: &str, draft: &Draft) -> bool {
        let of_node = |name: &str| ["node.0.", "node.1."].iter().any(|node| key.strip_prefix(node) == Some(name));
        let option = || key.strip_prefix("fencing.");
        match self {
            Self::Machines if draft.machines.is_some() => key == "machines.libvirt",
            Self::Machines => ["address", "user", "name"].into_iter().any(of_node),
            Self::Image => key == "machines.image",
            Self::Links => of_node("link"),
            Self::Cluster => key == "name",
            Self::Addresses => of_node("address"),
            Self::Names => of_node("name"),
            Self::Size => key == "volume.0.size",
            Self::Mount => key == "volume.0.mount",
            Self::Filesystem => key == "volume.0.filesystem",
            Self::Disk(index) => key == format!("node.{index}.disk"),
            Self::Address => key == "service.0.address",
            Self::Units => key == "service.0.units",
            Self::Packages => key == "service.0.packages",
            Self::Devices => of_node("fence.ip"),
            Self::Password => option() == Some("password"),
            Self::User => option() == Some("username"),
            Self::Agent => option() == Some("agent"),
            Self::Options => option().is_some_and(|name| name != "agent" && !LOGIN.contains(&name)),
        }
    }

    /// Why the value of this field is invalid. `errors`: the errors of the draft.
    pub(super) fn problem(self, draft: &Draft, errors: &[SpecError]) -> Option<String> {
        let names = Self::Names.get(draft).replace(' ', " and ");
        let devices = format!("the addresses of the BMCs of {names}, in this order");
        let missing = match self {
            Self::Machines if draft.machines.is_none() => {
                Some("two IP addresses with a space between them, or qemu:///system")
            }
            Self::Addresses => Some("two IP addresses with a space between them"),
            Self::Names => Some("two host names with a space between them"),
            Self::Devices => Some(devices.as_str()),
            _ => None,
        };
        let values = self.get(draft).split_whitespace().count();
        match missing {
            Some(what) if values < 2 => return Some(format!("missing: {what}")),
            Some(what) if values > draft.nodes.len().max(2) => {
                return Some(format!("{values} values, expected: {what}"));
            }
            _ => {}
        }
        if self == Self::Password && self.get(draft).is_empty() && !Self::User.get(draft).is_empty() {
            return Some("missing: file:PATH or env:NAME".to_owned());
        }
        errors.iter().find(|error| self.owns(&error.key, draft)).map(|error| error.why.clone())
    }

    /// Its value as text.
    pub(super) fn get(self, draft: &Draft) -> String {
        let volume = |value_of: fn(&VolumeDraft) -> Option<&String>| draft.volumes.first().and_then(value_of).cloned();
        let option = |name: &str| draft.fencing.as_ref().and_then(|fencing| fencing.parameters.get(name)).cloned();
        match self {
            Self::Machines => match &draft.machines {
                Some(machines) => machines.libvirt.clone(),
                None => of_both_nodes(draft, |node| {
                    node.user.as_ref().map_or_else(|| node.address.clone(), |user| format!("{user}@{}", node.address))
                }),
            },
            Self::Image => draft.machines.as_ref().map(|machines| machines.image.clone()).unwrap_or_default(),
            Self::Links => of_both_nodes(draft, |node| node.link.clone().unwrap_or_default()),
            Self::Cluster => draft.name.clone(),
            Self::Addresses => of_both_nodes(draft, |node| node.address.clone()),
            Self::Names => of_both_nodes(draft, |node| node.name.clone()),
            Self::Size => volume(|volume| volume.size.as_ref()).unwrap_or_default(),
            Self::Mount => volume(|volume| Some(&volume.mount)).unwrap_or_default(),
            Self::Filesystem => volume(|volume| volume.filesystem.as_ref()).unwrap_or_else(|| "ext4".to_owned()),
            Self::Disk(index) => draft.nodes.get(index).and_then(|node| node.disk.clone()).unwrap_or_default(),
            Self::Address => draft.services.first().and_then(|service| service.address.clone()).unwrap_or_default(),
            Self::Units => draft.services.first().map(|service| service.units.join(" ")).unwrap_or_default(),
            Self::Packages => draft.services.first().map(|service| service.packages.join(" ")).unwrap_or_default(),
            Self::Devices => of_both_nodes(draft, |node| node.fence.get("ip").cloned().unwrap_or_default()),
            Self::Password => option("password").unwrap_or_default(),
            Self::User => option("username").unwrap_or_default(),
            Self::Agent => draft.fencing.as_ref().map(|fencing| fencing.agent.clone()).unwrap_or_default(),
            Self::Options => {
                let all = draft.fencing.iter().flat_map(|fencing| &fencing.parameters);
                let more = all.filter(|(name, _)| !LOGIN.contains(&name.as_str()));
                more.map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
            }
        }
    }

    /// Puts a text into the draft, valid or not.
    pub(super) fn set(self, draft: &mut Draft, text: &str) {
        let value = text.trim();
        match self {
            Self::Machines => set_machines(draft, value),
            Self::Image => {
                if let Some(machines) = &mut draft.machines {
                    value.clone_into(&mut machines.image);
                }
            }
            Self::Links => set_both(draft, value, |node, value| node.link = non_empty(value)),
            Self::Cluster => value.clone_into(&mut draft.name),
            Self::Addresses => set_both(draft, value, |node, value| value.clone_into(&mut node.address)),
            Self::Names => set_both(draft, value, |node, value| value.clone_into(&mut node.name)),
            Self::Devices => set_both(draft, value, |node, value| put(&mut node.fence, "ip", value)),
            Self::Disk(index) => {
                if let Some(node) = draft.nodes.get_mut(index) {
                    node.disk = non_empty(value);
                }
            }
            Self::Size | Self::Mount | Self::Filesystem => {
                let Some(volume) = draft.volumes.first_mut() else { return };
                match self {
                    Self::Size => volume.size = non_empty(value),
                    Self::Mount => value.clone_into(&mut volume.mount),
                    _ => volume.filesystem = non_empty(value).filter(|name| name != "ext4"),
                }
            }
            Self::Address | Self::Units | Self::Packages => {
                let Some(service) = draft.services.first_mut() else { return };
                let names = || value.split([' ', ',']).filter(|name| !name.is_empty()).map(str::to_owned).collect();
                match self {
                    Self::Address => service.address = non_empty(value),
                    Self::Units => service.units = names(),
                    _ => service.packages = names(),
                }
            }
            Self::Password | Self::User | Self::Agent | Self::Options => {
                let Some(FencingDraft { agent, parameters }) = &mut draft.fencing else { return };
                match self {
                    Self::Password => put(parameters, "password", value),
                    Self::User => put(parameters, "username", value),
                    Self::Agent => value.clone_into(agent),
                    _ => {
                        parameters.retain(|name, _| LOGIN.contains(&name.as_str()));
                        let pairs = value.split_whitespace().map(|word| word.split_once('=').unwrap_or((word, "")));
                        parameters.extend(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())));
                    }
                }
            }
        }
    }

    /// The values to choose from; empty: the value is typed.
    pub(super) fn choices(self, draft: &Draft, found: Option<&Discovery>) -> Vec<FieldChoice> {
        let plain = |value: &str| FieldChoice { value: value.to_owned(), label: value.to_owned(), erasure: None };
        match self {
            Self::Filesystem => ["ext4", "xfs"].map(plain).into(),
            Self::Image => {
                let images = found.map_or(&[][..], |found| found.images.as_slice());
                if images.contains(&self.get(draft)) {
                    images.iter().map(|name| plain(name)).collect()
                } else {
                    Vec::new()
                }
            }
            Self::Disk(index) => {
                let machine = found.and_then(|found| found.facts.nodes.get(index)).and_then(Probe::read);
                let disks = machine.map_or(&[][..], |machine| machine.disks.as_slice());
                // What DRBD uses is shown, but not offered.
                let is_usable = |disk: &&Disk| disk.used.is_empty() && !disk.signatures.iter().any(|one| one == "drbd");
                let node = draft.nodes.get(index).map_or("", |node| node.name.as_str());
                disks.iter().filter(is_usable).map(|disk| disk_choice(node, disk)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// The index of the chosen value. Without one, the only blank disk is used.
    pub(super) fn chosen(self, draft: &Draft, choices: &[FieldChoice]) -> Option<usize> {
        let value = self.get(draft);
        let mut blank = choices.iter().enumerate().filter(|(_, choice)| choice.erasure.is_none());
        match (value.is_empty(), blank.next(), blank.next()) {
            (true, Some((only, _)), None) => Some(only),
            _ => choices.iter().position(|choice| choice.value == value),
        }
    }
}

fn disk_choice(node: &str, disk: &Disk) -> FieldChoice {
    let mut label = format!("{}  {}", disk.path, size(disk.size / 1024));
    if !disk.serial.is_empty() {
        label = format!("{label}  serial {}", disk.serial);
    }
    let erasure = (!disk.signatures.is_empty()).then(|| Erasure::of(node, disk));
    if erasure.is_some() {
        label = format!("{label}  ERASE {}", disk.signatures.join(", "));
    }
    FieldChoice { value: disk.lasting_name().to_owned(), label, erasure }
}

/// The values of both nodes, with a space between them.
fn of_both_nodes(draft: &Draft, value_of: impl Fn(&NodeDraft) -> String) -> String {
    let values: Vec<String> = draft.nodes.iter().take(2).map(value_of).filter(|value| !value.is_empty()).collect();
    values.join(" ")
}

fn set_both(draft: &mut Draft, text: &str, set: impl Fn(&mut NodeDraft, &str)) {
    let (first, second) = text.split_once([' ', ',']).unwrap_or((text, ""));
    for (node, value) in draft.nodes.iter_mut().zip([first, second.trim_start_matches([' ', ','])]) {
        set(node, value);
    }
}

fn non_empty(value: &str) -> Option<String> {
    (!value.is_empty()).then(|| value.to_owned())
}

fn put(parameters: &mut BTreeMap<String, String>, name: &str, value: &str) {
    if value.is_empty() {
        parameters.remove(name);
    } else {
        parameters.insert(name.to_owned(), value.to_owned());
    }
}

/// Two addresses, each with a user if it is not root, or a libvirt connection.
fn set_machines(draft: &mut Draft, text: &str) {
    if text.contains("://") {
        if draft.machines.is_none() {
            (draft.nodes, draft.fencing) = (Vec::new(), None);
        }
        text.clone_into(&mut draft.machines.get_or_insert_default().libvirt);
    } else {
        if draft.machines.take().is_some() {
            // On existing machines, the size of the disks counts.
            draft.volumes.iter_mut().for_each(|volume| volume.size = None);
        }
        set_both(draft, text, |node, value| {
            let (user, address) = value.split_once('@').unwrap_or(("", value));
            (node.user, node.address) = (non_empty(user), address.to_owned());
        });
    }
    complete(draft);
}

/// Fills in what has a default.
pub(super) fn complete(draft: &mut Draft) {
    let fill = |text: &mut String, value: &str| {
        if text.is_empty() {
            value.clone_into(text);
        }
    };
    fill(&mut draft.name, "my_cluster");
    let creates_machines = draft.machines.is_some();
    draft.nodes.resize_with(draft.nodes.len().max(2), NodeDraft::default);
    for (index, node) in draft.nodes.iter_mut().enumerate() {
        fill(&mut node.name, &format!("ha-node-{}", index + 1));
        if creates_machines {
            fill(&mut node.address, &format!("192.168.122.{}", 220 + 2 * index));
        }
    }
    if draft.volumes.is_empty() {
        let (name, mount) = ("store".to_owned(), "/srv/store".to_owned());
        draft.volumes.push(VolumeDraft { name, mount, ..VolumeDraft::default() });
    }
    if draft.services.is_empty() {
        draft.services.push(ServiceDraft::default());
    }
    if let Some(MachinesDraft { image, .. }) = &mut draft.machines {
        fill(image, IMAGE);
        for volume in &mut draft.volumes {
            volume.size.get_or_insert_with(|| "4 GiB".to_owned());
        }
    } else {
        draft.fencing.get_or_insert_with(|| {
            let parameters = [("lanplus", "1"), ("username", "admin")];
            let parameters = parameters.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
            FencingDraft { agent: "fence_ipmilan".to_owned(), parameters }
        });
    }
}
