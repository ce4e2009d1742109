//! The smaller parts of the reports of a machine and of a libvirt host.

/// A line of `/proc/mounts` or `/etc/fstab`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct Mount {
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
pub struct AptSource {
    /// The path of the list that names it.
    pub(crate) file: String,
    /// Without a final slash.
    pub(crate) url: String,
}

/// What a mirror answers when it is asked for a release.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum MirrorAnswer {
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
pub enum Selinux {
    /// It is missing, off or permissive.
    #[default]
    Nothing,
    /// It enforces the policy of the distribution, under which DRBD fails.
    DeniesDrbd,
    AllowsDrbd,
}

/// What is at a path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PathContent {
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
pub struct CopyMetadata {
    /// The current generation of the data.
    pub(crate) generation: u64,
    /// With DRBD 8.4: the copy is consistent, not Primary, and its bitmap marks nothing for the peer.
    pub(crate) is_clean: bool,
}

/// The fail count of a resource on a node.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ResourceFailures {
    pub(crate) node: String,
    pub(crate) resource: String,
    pub(crate) count: u32,
}

/// A user of a libvirt host who is not root.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct HostUser {
    pub(crate) name: String,
    pub(crate) home: String,
    /// Whether the user is a member of the group `libvirt`.
    pub(crate) is_in_group: bool,
}

/// An option of sshd that keeps hatui's user from logging in with a key. Each is named as in `sshd_config`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum LoginObstacle {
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
pub struct ClosedFolder {
    pub(crate) path: String,
    pub(crate) user: String,
}

/// An ISO, by its content.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Installer {
    Debian,
    /// A live system of Ubuntu.
    Ubuntu,
    Other,
}

/// A file that a disk of a virtual machine needs.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DiskLayer {
    pub(crate) domain: String,
    /// `vda`.
    pub(crate) device: String,
    pub(crate) path: String,
    pub(crate) exists: bool,
}
