//! The questions: which page has which fields, what they mean, and when an answer is invalid.

use super::answers::{LOGIN, has_copy, platform_of};
use super::completion::{part_explanation, part_label};
use super::{Wizard, WizardPage};
use crate::app::form::{ChoiceRisk, FieldInput, FormField};
use crate::model::units::count;
use crate::provision::completion::Part;
use crate::provision::draft::Draft;
use crate::provision::platforms::PlugKind;
use crate::provision::spec::{ServiceKind, SpecError};

/// A field. An index is that of a node.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Field {
    /// New machines, or servers that exist.
    Kind,
    /// The image or the ISO.
    System,
    NodeCount,
    Names,
    Memory,
    Host,
    Pool,
    /// The login of a server that exists.
    Server(usize),
    Network,
    NodeAddress(usize),
    Link(usize),
    /// The machine of a qdevice.
    ThirdVote,
    Cluster,
    Mirror,
    Proxy,
    Size,
    Mount,
    Filesystem,
    Disk(usize),
    Drbd,
    DrbdVersion,
    Repository,
    PatchServer,
    /// The ready service, or units of one's own.
    Service,
    ServiceAddress,
    Clients,
    Units,
    Packages,
    Data,
    Bmc(usize),
    Password,
    User,
    Agent,
    Options,
    /// Whether a part of a completion is wanted.
    Part(Part),
    FenceWay,
    FenceHost,
    DeviceOptions(usize),
    /// The address of a platform that has all machines.
    FenceAddress,
    /// Whether its certificate is verified.
    Certificate,
    Plug(usize),
}

impl Wizard {
    /// The fields of the open page. Those without a default come first.
    pub(super) fn fields(&self) -> Vec<Field> {
        let creates_machines = self.draft.machines.is_some();
        let nodes = 0..self.draft.nodes.len();
        let asks_for_vote = nodes.len().is_multiple_of(2) || !Field::ThirdVote.get(&self.draft).is_empty();
        let site =
            [Field::Cluster, Field::Mirror, Field::Proxy].into_iter().chain(asks_for_vote.then_some(Field::ThirdVote));
        match self.page {
            page if self.is_completing() => self.completion_fields(page),
            WizardPage::Machines if self.asks_for_kind => vec![Field::Kind],
            WizardPage::Machines if creates_machines => {
                vec![Field::System, Field::NodeCount, Field::Names, Field::Memory, Field::Host, Field::Pool]
            }
            WizardPage::Machines => nodes.map(Field::Server).chain([Field::NodeCount]).collect(),
            WizardPage::Network if creates_machines => {
                [Field::Network].into_iter().chain(nodes.map(Field::NodeAddress)).chain(site).collect()
            }
            WizardPage::Network => nodes.map(Field::Link).chain(site).collect(),
            WizardPage::Storage if creates_machines => [Field::Size].into_iter().chain(self.volume_fields()).collect(),
            WizardPage::Storage => nodes
                .filter(|index| has_copy(&self.draft, *index))
                .map(Field::Disk)
                .chain(self.volume_fields())
                .collect(),
            WizardPage::Service => self.service_fields(),
            WizardPage::Fencing => self.fencing_fields(),
            WizardPage::Review | WizardPage::Run | WizardPage::Proof => Vec::new(),
        }
    }

    fn volume_fields(&self) -> Vec<Field> {
        let mut fields = vec![Field::Mount, Field::Filesystem, Field::Drbd];
        if let Some(drbd) = &self.draft.drbd {
            // The checksum of a tarball belongs to one version.
            fields.extend(drbd.tarball.is_none().then_some(Field::DrbdVersion));
            fields.extend(drbd.git.is_some().then_some(Field::Repository));
            fields.extend(self.drbd_consent().map(|_| Field::PatchServer));
        }
        fields
    }

    fn service_fields(&self) -> Vec<Field> {
        let kind = ServiceKind::named(&Field::Service.get(&self.draft));
        let mut fields = vec![Field::Service, Field::ServiceAddress];
        fields.extend(kind.filter(|kind| kind.restricts_clients()).map(|_| Field::Clients));
        // A cluster file can have both a kind and units.
        if kind.is_none() || !Field::Units.get(&self.draft).is_empty() {
            fields.extend([Field::Units, Field::Packages, Field::Data]);
        }
        fields
    }

    /// The fields of the open page, for its form.
    pub(super) fn form_fields(&self) -> Vec<FormField> {
        let errors = self.errors();
        self.fields().into_iter().map(|field| self.form_field(field, &errors)).collect()
    }

    fn form_field(&self, field: Field, errors: &[SpecError]) -> FormField {
        let choices = self.choices(field);
        let value = match field {
            Field::Drbd => self.drbd_title(),
            Field::FenceWay => self.fence_way().to_owned(),
            Field::Password if let Some(password) = self.typed_password() => password.to_owned(),
            Field::Disk(index) => {
                self.disk(index).map_or_else(|| field.get(&self.draft), |disk| disk.lasting_name().to_owned())
            }
            _ => field.get(&self.draft),
        };
        let input = match field {
            Field::Kind => FieldInput::Menu,
            Field::NodeCount
            | Field::Filesystem
            | Field::PatchServer
            | Field::Service
            | Field::Part(_)
            | Field::Certificate => FieldInput::Switch,
            Field::FenceWay => FieldInput::List,
            Field::Drbd | Field::Disk(_) if !choices.is_empty() => FieldInput::List,
            Field::Plug(_) if !choices.is_empty() => FieldInput::Search,
            Field::Password if !is_reference(&value) => FieldInput::Masked,
            _ => FieldInput::Text,
        };
        let can_pick = input == FieldInput::List && choices.iter().any(|choice| choice.risk != ChoiceRisk::Unavailable);
        let unpicked = (can_pick && value.is_empty()).then(|| "not chosen: Space opens the list".to_owned());
        let of_plug = if let Field::Plug(index) = field { self.plug_problem(index) } else { None };
        let placeholder = match field {
            Field::Plug(_) if input == FieldInput::Search => "type its name",
            Field::Plug(_) if of_plug.is_some() => "type its id",
            _ => field.placeholder(),
        };
        let of_choice = match field {
            Field::PatchServer => self.drbd_consent(),
            Field::Service | Field::FenceWay => {
                choices.iter().find(|choice| choice.value == value).and_then(|choice| choice.explanation)
            }
            _ => None,
        };
        FormField {
            label: field.label(&self.draft),
            value,
            placeholder: placeholder.to_owned(),
            input,
            choices,
            explanation: of_choice.unwrap_or(field.explanation()).to_owned(),
            problem: of_plug.or_else(|| field.problem(&self.draft, errors)).or(unpicked),
            ..FormField::default()
        }
    }
}

/// Whether a password is a reference, or the start of one. Any other text is not shown.
pub(super) fn is_reference(text: &str) -> bool {
    ["file:", "env:"].iter().any(|start| text.starts_with(start) || start.starts_with(text))
}

impl Field {
    /// The index of its node, if each node has such a field.
    pub(super) fn node(self) -> Option<usize> {
        match self {
            Self::Server(index)
            | Self::NodeAddress(index)
            | Self::Link(index)
            | Self::Disk(index)
            | Self::DeviceOptions(index)
            | Self::Plug(index)
            | Self::Bmc(index) => Some(index),
            _ => None,
        }
    }

    fn label(self, draft: &Draft) -> String {
        let node = self.node().and_then(|index| draft.nodes.get(index)).map_or("", |node| node.name.as_str());
        let label = match self {
            Self::Kind => "Machines",
            Self::System => "System",
            Self::NodeCount => "Nodes",
            Self::Names => "Names",
            Self::Memory => "Memory",
            Self::Host | Self::FenceHost => "Host",
            Self::Part(part) => part_label(part),
            Self::FenceWay => "Fence by",
            Self::Certificate => "Certificate",
            Self::Plug(_) => return format!("Machine of {node}"),
            Self::DeviceOptions(_) => return format!("For {node}"),
            Self::Pool => "Pool",
            Self::Server(index) => return format!("Server {}", index + 1),
            Self::Network => "Network",
            Self::NodeAddress(_) => node,
            Self::Link(_) => return format!("Link 1 of {node}"),
            Self::ThirdVote => part_label(Part::ThirdVote),
            Self::Cluster => "Cluster name",
            Self::Mirror => "Mirror",
            Self::Proxy => "Proxy",
            Self::Size => "Size",
            Self::Mount => "Mount point",
            Self::Filesystem => "File system",
            Self::Disk(_) => return format!("Disk of {node}"),
            Self::Drbd => "DRBD",
            Self::DrbdVersion => "Version",
            Self::Repository => "Repository",
            Self::PatchServer => "Patch server",
            Self::Service => "Service",
            Self::ServiceAddress | Self::FenceAddress => "Address",
            Self::Clients => "Clients",
            Self::Data => "Data",
            Self::Units => "systemd units",
            Self::Packages => "Packages",
            Self::Bmc(_) => return format!("BMC of {node}"),
            Self::Password => "Password",
            Self::User => "User",
            Self::Agent => "Agent",
            Self::Options => "Options",
        };
        label.to_owned()
    }

    fn placeholder(self) -> &'static str {
        match self {
            Self::Server(_) => "IP address, or USER@ADDRESS",
            Self::NodeAddress(_) | Self::Bmc(_) => "IP address",
            Self::Password => "type it, or file:PATH or env:NAME",
            Self::FenceAddress => "IP address, name or URL",
            Self::Plug(_) => "Enter lists the machines",
            Self::Mirror => "the distribution's own",
            Self::ThirdVote => "none, or its IP address",
            Self::Disk(_) => "not chosen",
            Self::Clients => "the network of the address",
            _ => "none",
        }
    }

    /// Its explanation, which fits into two lines of 76 columns.
    fn explanation(self) -> &'static str {
        match self {
            // These are explained by their choices, and by the consent that they ask for.
            Self::Kind | Self::PatchServer | Self::Service | Self::FenceWay => "",
            Self::Part(part) => part_explanation(part),
            Self::System => {
                "A cloud image is copied to each machine; an ISO is installed once, and then copied. Pick one, or \
                 type its path on the host."
            }
            Self::NodeCount => {
                "Two nodes have a copy of the data, and can run the service. A third node has no copy: its vote \
                 decides when the network splits."
            }
            Self::Names => {
                "The host names of the new machines, with spaces between them. libvirt, Pacemaker and DRBD use the \
                 same names."
            }
            Self::Memory => {
                "The memory of each machine. 2 GiB are enough for the cluster; add what your service needs."
            }
            Self::Host | Self::FenceHost => {
                "Where libvirt runs: qemu:///system on this host, or qemu+ssh://root@HOST/system on another one."
            }
            Self::Pool => "The libvirt storage pool for the disks of the machines. It cannot be changed later.",
            Self::Server(_) => {
                "A server that you log in to by ssh, as root or as a user with sudo. Enter reads its name, system, \
                 networks and disks."
            }
            Self::Network => "The libvirt network of the machines. They install their packages through it.",
            Self::NodeAddress(_) => {
                "The fixed address of this machine, for ssh, Corosync and DRBD. The list leaves out the addresses \
                 that the host has seen in use."
            }
            Self::Link(_) => {
                "The address of this node in a second network, if it has one. Corosync then uses both networks, so \
                 that one of them can fail."
            }
            Self::ThirdVote => part_explanation(Part::ThirdVote),
            Self::Cluster => {
                "The name of the cluster, for Corosync and for `hatui --cluster NAME`. It cannot be changed while \
                 the cluster runs."
            }
            Self::Mirror => "The URL of your site's package mirror, such as http://mirror.example/ubuntu.",
            Self::Proxy => {
                "The HTTP proxy through which the nodes get their packages, such as http://proxy.example:3128."
            }
            Self::Size => {
                "The size of the replicated volume. Each copy gets a disk of this size, which can grow later."
            }
            Self::Mount => {
                "The directory for the data of the service. The volume is mounted there on the node where the \
                 service runs."
            }
            Self::Filesystem => "The file system of the volume. ext4 can be made smaller later, XFS cannot.",
            Self::Disk(_) => {
                "The disk, partition or LVM volume for the copy of this node. Data on it is erased only after you \
                 have confirmed the plan."
            }
            Self::Drbd => {
                "The kernel module that replicates the volume. The list has the ways to get it that work on this \
                 system."
            }
            Self::DrbdVersion => {
                "The release of DRBD that the nodes must load. From git, the tag drbd-VERSION is built."
            }
            Self::Repository => "The git repository of DRBD: a URL that the nodes can reach, or a path on the nodes.",
            Self::ServiceAddress => {
                "The address that clients connect to, with its prefix length. It moves with the service to the \
                 node that takes over."
            }
            Self::Units => {
                "The systemd units of the service, such as nginx.service. Pacemaker starts them in this order, where \
                 the volume is mounted."
            }
            Self::Packages => "The packages of these units, such as nginx. hatui installs them on the nodes.",
            Self::Clients => {
                "The networks whose machines may connect, with spaces between them. All others are turned away."
            }
            Self::Data => {
                "The data directories of these units, such as /var/lib/mysql. hatui puts them on the volume: data \
                 elsewhere stays behind in a failover."
            }
            _ => self.fencing_explanation(),
        }
    }

    /// Whether an error with this key of the cluster file belongs to this field.
    fn owns(self, key: &str) -> bool {
        let of_node = self.node().and_then(|index| key.strip_prefix(&format!("node.{index}.")));
        match self {
            Self::Kind | Self::NodeCount | Self::PatchServer | Self::Part(_) | Self::FenceWay | Self::Certificate => {
                false
            }
            Self::FenceAddress => key == "fencing.ip",
            Self::Plug(_) => of_node == Some("fence.plug"),
            Self::FenceHost => key == "libvirt",
            Self::DeviceOptions(_) => of_node.is_some_and(|key| key.starts_with("fence.")),
            Self::System => matches!(key, "machines.image" | "machines.installer"),
            Self::Names => key.starts_with("node.") && key.split('.').nth(2) == Some("name"),
            Self::Memory => key == "machines.memory",
            Self::Host => key == "machines.libvirt",
            Self::Pool => key == "machines.pool",
            Self::Server(_) => matches!(of_node, Some("address" | "user" | "name")),
            Self::Network => key == "machines.network",
            Self::NodeAddress(_) => of_node == Some("address"),
            Self::Link(_) => of_node == Some("link"),
            Self::ThirdVote => key == "corosync.qdevice",
            Self::Cluster => key == "name",
            Self::Mirror => key == "packages.mirror",
            Self::Proxy => key == "packages.proxy",
            Self::Size => key == "volume.0.size",
            Self::Mount => key == "volume.0.mount",
            Self::Filesystem => key == "volume.0.filesystem",
            Self::Disk(_) => of_node == Some("disk"),
            Self::Drbd => key == "drbd",
            Self::DrbdVersion => key == "drbd.version",
            Self::Repository => key == "drbd.git",
            Self::ServiceAddress => key == "service.0.address",
            Self::Service => key == "service.0.kind",
            Self::Clients => key == "service.0.clients",
            Self::Data => key == "service.0.data",
            Self::Units => key == "service.0.units",
            Self::Packages => key == "service.0.packages",
            Self::Bmc(_) => of_node == Some("fence.ip"),
            Self::Password => key == "fencing.password",
            Self::User => key == "fencing.username",
            Self::Agent => key == "fencing.agent",
            Self::Options => key.strip_prefix("fencing.").is_some_and(|name| name != "agent" && !LOGIN.contains(&name)),
        }
    }

    /// Why the value of this field is invalid. `errors`: those of the draft. The rules for values are there, and not here, so that
    /// files pass them too.
    fn problem(self, draft: &Draft, errors: &[SpecError]) -> Option<String> {
        let values = self.get(draft).split_whitespace().count();
        let nodes = draft.nodes.len();
        let problem = match self {
            Self::Names if values != nodes => {
                return Some(format!("{} for {nodes} nodes: the field Nodes sets their number", count(values, "name")));
            }
            Self::Server(_) if values > 1 && nodes == 2 => "one address only: for a third server, set Nodes to 3",
            Self::Server(_) if values > 1 => "one address only: add further nodes to the cluster file later",
            Self::Bmc(_) | Self::FenceAddress if values == 0 => "missing: its address, name or URL",
            Self::Password if values == 0 && !Self::User.get(draft).is_empty() => {
                "missing: type it, or file:PATH or env:NAME"
            }
            Self::User
                if values == 0 && platform_of(draft).is_some_and(|platform| platform.plug != PlugKind::Board) =>
            {
                "missing"
            }
            Self::PatchServer if self.get(draft) != "yes" => "this build needs it: answer yes, or pick another DRBD",
            // The address has a field of its own.
            Self::Options if platform_of(draft).is_some_and(|platform| platform.plug != PlugKind::Board) => {
                &errors.iter().find(|error| self.owns(&error.key) && !Self::FenceAddress.owns(&error.key))?.why
            }
            _ => &errors.iter().find(|error| self.owns(&error.key))?.why,
        };
        Some(problem.to_owned())
    }
}
