//! More facts of a machine and of a libvirt host, which only the planner reads.

use core::net::{IpAddr, SocketAddr};
use std::collections::{BTreeMap, BTreeSet};

use super::firewalld::Zones;
use super::{Account, Directory};
use crate::forecast::impact::Impact;

/// More facts of a machine. What could not be read is in [`super::Machine::unread`].
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct MachineDetails {
    /// What is at the paths that the cluster file names.
    pub(crate) paths: BTreeMap<String, PathContent>,
    /// The directories of the services, by their paths. A missing one is unknown.
    pub(crate) directories: BTreeMap<String, Directory>,
    /// The local users, and the names of the local groups by their ids. They are read only for a service with directories.
    pub(crate) users: Vec<Account>,
    pub(crate) groups: BTreeMap<u32, String>,
    /// Where the servers of PostgreSQL that are configured in `/etc` have data.
    pub(crate) postgresql_directories: Vec<String>,
    /// The directories that its NFS server exports, except hatui's.
    pub(crate) exports: Vec<String>,
    /// The files that configure a site of nginx, except hatui's and the default of the package.
    pub(crate) nginx_sites: Vec<String>,
    /// The links that enable that default.
    pub(crate) nginx_default_sites: Vec<String>,
    /// The files that have the line which their program needs in a cluster.
    pub(crate) needed_settings: Vec<String>,
    /// The units that only start others, each with those.
    pub(crate) umbrellas: BTreeMap<String, Vec<String>>,
    /// The units that a generator of systemd enables at each boot.
    pub(crate) generated_units: BTreeSet<String>,
    /// The metadata on the disks, by the names of the DRBD resources. A missing one is unknown.
    pub(crate) metadata: BTreeMap<String, CopyMetadata>,
    pub(crate) fail_counts: Vec<ResourceFailures>,
    /// Whether it has more than one vote in Corosync.
    pub(crate) has_added_votes: bool,
    /// Those of the CIB on its disk; `None`: unknown.
    pub(crate) admin_epoch: Option<u64>,
    pub(crate) schema: Option<crate::model::Version>,
    /// Whether its processor is emulated.
    pub(crate) is_emulated: bool,
    /// The programs, agents and kernel headers that were looked for in vain.
    pub(crate) missing: BTreeSet<String>,
    pub(crate) selinux: Selinux,
    /// The rules of a running firewalld; `None`: not read.
    pub(crate) firewalld: Option<Zones>,
    /// The entries in the source lists of the distribution, in their order.
    pub(crate) apt_sources: Vec<AptSource>,
    /// On a libvirt host, this is about the release on the medium. `None`: no mirror was asked.
    pub(crate) mirror: Option<MirrorAnswer>,
    /// By network card, the name of the file of systemd-networkd that configures it without `KeepConfiguration`.
    pub(crate) networkd_files: BTreeMap<String, String>,
    /// The kernel module of its watchdog; `None`: built in, or unknown.
    pub(crate) watchdog_driver: Option<String>,
    /// The UUID in its SMBIOS tables, which under libvirt is that of its machine; `None`: unknown.
    pub(crate) uuid: Option<String>,
    /// The vendors of its system and of its firmware.
    pub(crate) vendors: String,
    /// The address of its management board, as the board reports it through the node; `None`: unknown.
    pub(crate) bmc: Option<IpAddr>,
    /// The files in `/etc/drbd.d` that have a resource, and that drbdadm does not read.
    pub(crate) unused_drbd_files: BTreeSet<String>,
    /// The mounted block devices.
    pub(crate) mounts: Vec<Mount>,
    /// By mount point, the units and programs that have files open there. They are read only for a completion.
    pub(crate) holders: BTreeMap<String, Vec<String>>,
    /// What its cluster forecasts for the plan of these facts; `None`: not asked.
    pub(crate) impact: Option<Impact>,
}

/// A line of `/proc/mounts` or `/etc/fstab`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct Mount {
    pub(crate) device: String,
    pub(crate) directory: String,
    pub(crate) filesystem: String,
    pub(crate) options: String,
}

impl Mount {
    /// `None`: it is a comment, or too short.
    pub(crate) fn parse(line: &str) -> Option<Self> {
        let mut fields = line.split_whitespace().take_while(|field| !field.starts_with('#'));
        Some(Self {
            device: fields.next()?.to_owned(),
            directory: fields.next()?.trim_end_matches('/').to_owned(),
            filesystem: fields.next()?.to_owned(),
            options: fields.next().unwrap_or_default().to_owned(),
        })
    }
}

/// A place from which apt gets packages.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct AptSource {
    /// The path of the list that names it.
    pub(crate) file: String,
    /// Without a final slash.
    pub(crate) url: String,
}

/// What a mirror answers when it is asked for a release.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum MirrorAnswer {
    Current,
    /// Only Ubuntu's archive of old releases has it. `supported`: an LTS release that the mirror has, such as `26.04`.
    Ended {
        supported: Option<String>,
    },
    Missing,
    Unreachable,
}

/// What `SELinux` does.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Selinux {
    /// It is missing, off or permissive.
    #[default]
    Nothing,
    /// It enforces the policy of the distribution, under which DRBD fails.
    DeniesDrbd,
    AllowsDrbd,
}

/// What is at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PathContent {
    Missing,
    /// A directory without files.
    Empty,
    /// A directory with files.
    Used,
    /// A mounted file system.
    Mounted,
    /// A mounted file system that is read-only or full.
    Unwritable,
    File,
    Program,
}

impl PathContent {
    /// From its name in a report. What is unknown may be data.
    pub(super) fn named(name: &str) -> Self {
        match name {
            "missing" => Self::Missing,
            "empty" => Self::Empty,
            "mounted" => Self::Mounted,
            "unwritable" => Self::Unwritable,
            "file" => Self::File,
            "program" => Self::Program,
            _ => Self::Used,
        }
    }
}

/// DRBD's metadata on a disk.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct CopyMetadata {
    /// The current generation of the data.
    pub(crate) generation: u64,
    /// With DRBD 8.4: the copy is consistent, not Primary, and its bitmap marks nothing for the peer.
    pub(crate) is_clean: bool,
}

/// The fail count of a resource on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ResourceFailures {
    pub(crate) node: String,
    pub(crate) resource: String,
    pub(crate) count: u32,
}

/// More facts of a libvirt host.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HostDetails {
    /// The free space of the pool in bytes; `None`: unknown.
    pub(crate) free: Option<u64>,
    /// By the names of the machines.
    pub(crate) domains: BTreeMap<String, DomainDetails>,
    /// The machines of this cluster whose memory libvirt has saved.
    pub(crate) saved: BTreeSet<String>,
    /// The names of the machines that run, by their UUIDs. They are read only for a completion.
    pub(crate) guests: BTreeMap<String, String>,
    /// The files of the disks of machines, each disk from its top file to its last backing file.
    pub(crate) layers: Vec<DiskLayer>,
    /// Its processor, as `uname -m` prints it; `None`: unknown.
    pub(crate) architecture: Option<String>,
    /// Where programs accept TCP connections; `None`: unknown.
    pub(crate) listeners: Option<Vec<SocketAddr>>,
    pub(crate) login_obstacles: Vec<LoginObstacle>,
    /// `None`: root.
    pub(crate) user: Option<HostUser>,
    /// The files of machines that this user cannot read. Any volume can be their backing file.
    pub(crate) unreadable_layers: Vec<DiskLayer>,
    /// The temporary volumes of a copy or an installation.
    pub(crate) unfinished: BTreeSet<String>,
    /// The room that the image or the installer takes, in bytes; `None`: unknown.
    pub(crate) source_size: Option<u64>,
    /// The size of the disk in that image, in bytes; `None`: unknown.
    pub(crate) source_capacity: Option<u64>,
    /// The pool at libvirt's usual folder. It is read only if the pool of the machines is missing or off.
    pub usual_pool: Option<String>,
    /// Whether the network of the machines stays off after a boot of the host.
    pub(crate) has_manual_network: bool,
    /// Its path, if this user has to read it and may not.
    pub(crate) unreadable_source: Option<String>,
    /// The folders that QEMU needs and may not enter.
    pub(crate) closed_folders: Vec<ClosedFolder>,
    /// What the installer of the cluster file is; `None`: not read.
    pub(crate) installer: Option<Installer>,
    /// The label of that ISO: `Ubuntu-Server 24.10 amd64`.
    pub(crate) iso_label: Option<String>,
}

/// A user of a libvirt host who is not root.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct HostUser {
    pub(crate) name: String,
    pub(crate) home: String,
    /// Whether the user is a member of the group `libvirt`.
    pub(crate) is_in_group: bool,
}

/// An option of sshd that keeps hatui's user from logging in with a key. Each is named as in `sshd_config`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LoginObstacle {
    PermitRootLogin,
    PubkeyAuthentication,
    AuthorizedKeysFile,
    AllowUsers,
    AllowGroups,
    DenyUsers,
    StrictModes,
}

impl LoginObstacle {
    /// From the name that `sshd -T` prints.
    pub(super) fn parse(option: &str) -> Option<Self> {
        Some(match option {
            "permitrootlogin" => Self::PermitRootLogin,
            "pubkeyauthentication" => Self::PubkeyAuthentication,
            "authorizedkeysfile" => Self::AuthorizedKeysFile,
            "allowusers" => Self::AllowUsers,
            "allowgroups" => Self::AllowGroups,
            "denyusers" => Self::DenyUsers,
            "strictmodes" => Self::StrictModes,
            _ => return None,
        })
    }
}

/// A folder that the user of QEMU may not enter.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ClosedFolder {
    pub(crate) path: String,
    pub(crate) user: String,
}

/// An ISO, by its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Installer {
    Debian,
    /// A live system of Ubuntu.
    Ubuntu,
    Other,
}

/// More facts of a virtual machine.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct DomainDetails {
    /// The id of its cluster and its address; `None`: not recorded, as by release 0.1.0.
    pub(crate) id: Option<String>,
    pub(crate) address: Option<IpAddr>,
    /// The address that this host has known it by, if none is recorded.
    pub(crate) known_address: Option<IpAddr>,
    pub(crate) snapshots: Vec<String>,
}

/// A file that a disk of a virtual machine needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct DiskLayer {
    pub(crate) domain: String,
    /// `vda`.
    pub(crate) device: String,
    pub(crate) path: String,
    pub(crate) exists: bool,
}

impl super::Host {
    /// Adds the address at which each machine was known, by its public host key.
    pub fn recall_addresses(&mut self, address_of: impl Fn(&str) -> Option<IpAddr>) {
        for (name, domain) in &self.domains {
            self.details.domains.entry(name.clone()).or_default().known_address = address_of(&domain.host_key);
        }
    }
}
