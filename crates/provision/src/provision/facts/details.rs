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
    pub(in crate::provision) paths: BTreeMap<String, PathContent>,
    /// The directories of the services, by their paths. A missing one is unknown.
    pub(in crate::provision) directories: BTreeMap<String, Directory>,
    /// The local users, and the names of the local groups by their ids. They are read only for a service with directories.
    pub(in crate::provision) users: Vec<Account>,
    pub(in crate::provision) groups: BTreeMap<u32, String>,
    /// Where the servers of PostgreSQL that are configured in `/etc` have data.
    pub(in crate::provision) postgresql_directories: Vec<String>,
    /// The directories that its NFS server exports, except hatui's.
    pub(in crate::provision) exports: Vec<String>,
    /// The files that configure a site of nginx, except hatui's and the default of the package.
    pub(in crate::provision) nginx_sites: Vec<String>,
    /// The links that enable that default.
    pub(in crate::provision) nginx_default_sites: Vec<String>,
    /// The files that have the line which their program needs in a cluster.
    pub(in crate::provision) needed_settings: Vec<String>,
    /// The units that only start others, each with those.
    pub(in crate::provision) umbrellas: BTreeMap<String, Vec<String>>,
    /// The units that a generator of systemd enables at each boot.
    pub(in crate::provision) generated_units: BTreeSet<String>,
    /// The metadata on the disks, by the names of the DRBD resources. A missing one is unknown.
    pub(in crate::provision) metadata: BTreeMap<String, CopyMetadata>,
    pub(in crate::provision) fail_counts: Vec<ResourceFailures>,
    /// Whether it has more than one vote in Corosync.
    pub(in crate::provision) has_added_votes: bool,
    /// Those of the CIB on its disk; `None`: unknown.
    pub(in crate::provision) admin_epoch: Option<u64>,
    pub(in crate::provision) schema: Option<crate::model::Version>,
    /// Whether its processor is emulated.
    pub(in crate::provision) is_emulated: bool,
    /// The programs, agents and kernel headers that were looked for in vain.
    pub(in crate::provision) missing: BTreeSet<String>,
    pub(in crate::provision) selinux: Selinux,
    /// The rules of a running firewalld; `None`: not read.
    pub(in crate::provision) firewalld: Option<Zones>,
    /// The entries in the source lists of the distribution, in their order.
    pub(in crate::provision) apt_sources: Vec<AptSource>,
    /// On a libvirt host, this is about the release on the medium. `None`: no mirror was asked.
    pub(in crate::provision) mirror: Option<MirrorAnswer>,
    /// By network card, the name of the file of systemd-networkd that configures it without `KeepConfiguration`.
    pub(in crate::provision) networkd_files: BTreeMap<String, String>,
    /// The kernel module of its watchdog; `None`: built in, or unknown.
    pub(in crate::provision) watchdog_driver: Option<String>,
    /// The UUID in its SMBIOS tables, which under libvirt is that of its machine; `None`: unknown.
    pub(in crate::provision) uuid: Option<String>,
    /// The vendors of its system and of its firmware.
    pub(in crate::provision) vendors: String,
    /// The address of its management board, as the board reports it through the node; `None`: unknown.
    pub(in crate::provision) bmc: Option<IpAddr>,
    /// The files in `/etc/drbd.d` that have a resource, and that drbdadm does not read.
    pub(in crate::provision) unused_drbd_files: BTreeSet<String>,
    /// The mounted block devices.
    pub(in crate::provision) mounts: Vec<Mount>,
    /// By mount point, the units and programs that have files open there. They are read only for a completion.
    pub(in crate::provision) holders: BTreeMap<String, Vec<String>>,
    /// What its cluster forecasts for the plan of these facts; `None`: not asked.
    pub(in crate::provision) impact: Option<Impact>,
}

/// A line of `/proc/mounts` or `/etc/fstab`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::provision) struct Mount {
    pub(in crate::provision) device: String,
    pub(in crate::provision) directory: String,
    pub(in crate::provision) filesystem: String,
    pub(in crate::provision) options: String,
}

impl Mount {
    /// `None`: it is a comment, or too short.
    pub(in crate::provision) fn parse(line: &str) -> Option<Self> {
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
pub(in crate::provision) struct AptSource {
    /// The path of the list that names it.
    pub(in crate::provision) file: String,
    /// Without a final slash.
    pub(in crate::provision) url: String,
}

/// What a mirror answers when it is asked for a release.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::provision) enum MirrorAnswer {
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
pub(in crate::provision) enum Selinux {
    /// It is missing, off or permissive.
    #[default]
    Nothing,
    /// It enforces the policy of the distribution, under which DRBD fails.
    DeniesDrbd,
    AllowsDrbd,
}

/// What is at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::provision) enum PathContent {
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
pub(in crate::provision) struct CopyMetadata {
    /// The current generation of the data.
    pub(in crate::provision) generation: u64,
    /// With DRBD 8.4: the copy is consistent, not Primary, and its bitmap marks nothing for the peer.
    pub(in crate::provision) is_clean: bool,
}

/// The fail count of a resource on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::provision) struct ResourceFailures {
    pub(in crate::provision) node: String,
    pub(in crate::provision) resource: String,
    pub(in crate::provision) count: u32,
}

/// More facts of a libvirt host.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct HostDetails {
    /// The free space of the pool in bytes; `None`: unknown.
    pub(in crate::provision) free: Option<u64>,
    /// By the names of the machines.
    pub(in crate::provision) domains: BTreeMap<String, DomainDetails>,
    /// The machines of this cluster whose memory libvirt has saved.
    pub(in crate::provision) saved: BTreeSet<String>,
    /// The names of the machines that run, by their UUIDs. They are read only for a completion.
    pub(in crate::provision) guests: BTreeMap<String, String>,
    /// The files of the disks of machines, each disk from its top file to its last backing file.
    pub(in crate::provision) layers: Vec<DiskLayer>,
    /// Its processor, as `uname -m` prints it; `None`: unknown.
    pub(in crate::provision) architecture: Option<String>,
    /// Where programs accept TCP connections; `None`: unknown.
    pub(in crate::provision) listeners: Option<Vec<SocketAddr>>,
    pub(in crate::provision) login_obstacles: Vec<LoginObstacle>,
    /// `None`: root.
    pub(in crate::provision) user: Option<HostUser>,
    /// The files of machines that this user cannot read. Any volume can be their backing file.
    pub(in crate::provision) unreadable_layers: Vec<DiskLayer>,
    /// The temporary volumes of a copy or an installation.
    pub(in crate::provision) unfinished: BTreeSet<String>,
    /// The room that the image or the installer takes, in bytes; `None`: unknown.
    pub(in crate::provision) source_size: Option<u64>,
    /// The size of the disk in that image, in bytes; `None`: unknown.
    pub(in crate::provision) source_capacity: Option<u64>,
    /// The pool at libvirt's usual folder. It is read only if the pool of the machines is missing or off.
    pub usual_pool: Option<String>,
    /// Whether the network of the machines stays off after a boot of the host.
    pub(in crate::provision) has_manual_network: bool,
    /// Its path, if this user has to read it and may not.
    pub(in crate::provision) unreadable_source: Option<String>,
    /// The folders that QEMU needs and may not enter.
    pub(in crate::provision) closed_folders: Vec<ClosedFolder>,
    /// What the installer of the cluster file is; `None`: not read.
    pub(in crate::provision) installer: Option<Installer>,
    /// The label of that ISO: `Ubuntu-Server 24.10 amd64`.
    pub(in crate::provision) iso_label: Option<String>,
}

/// A user of a libvirt host who is not root.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::provision) struct HostUser {
    pub(in crate::provision) name: String,
    pub(in crate::provision) home: String,
    /// Whether the user is a member of the group `libvirt`.
    pub(in crate::provision) is_in_group: bool,
}

/// An option of sshd that keeps hatui's user from logging in with a key. Each is named as in `sshd_config`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::provision) enum LoginObstacle {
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
pub(in crate::provision) struct ClosedFolder {
    pub(in crate::provision) path: String,
    pub(in crate::provision) user: String,
}

/// An ISO, by its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(in crate::provision) enum Installer {
    Debian,
    /// A live system of Ubuntu.
    Ubuntu,
    Other,
}

/// More facts of a virtual machine.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(in crate::provision) struct DomainDetails {
    /// The id of its cluster and its address; `None`: not recorded, as by release 0.1.0.
    pub(in crate::provision) id: Option<String>,
    pub(in crate::provision) address: Option<IpAddr>,
    /// The address that this host has known it by, if none is recorded.
    pub(in crate::provision) known_address: Option<IpAddr>,
    pub(in crate::provision) snapshots: Vec<String>,
}

/// A file that a disk of a virtual machine needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(in crate::provision) struct DiskLayer {
    pub(in crate::provision) domain: String,
    /// `vda`.
    pub(in crate::provision) device: String,
    pub(in crate::provision) path: String,
    pub(in crate::provision) exists: bool,
}

impl super::Host {
    /// Adds the address at which each machine was known, by its public host key.
    pub fn recall_addresses(&mut self, address_of: impl Fn(&str) -> Option<IpAddr>) {
        for (name, domain) in &self.domains {
            self.details.domains.entry(name.clone()).or_default().known_address = address_of(&domain.host_key);
        }
    }
}
