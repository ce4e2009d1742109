//! The ready services. Each kind is one file that describes it, and one that has its shell functions.
//!
//! A kind plans nothing itself. `plan/service` turns its description into checks and steps, the same that a service of plain
//! units with `data` gets. The shell functions of a kind are called by `kinds/steps.sh` and by the client of the failover test.

mod nfs;
mod postgresql;
pub(super) mod settings;
mod web;

use core::net::IpAddr;

use super::facts::Directory;
use super::os::Os;
use super::spec::{Service, Volume};
use super::{Input, Job, Machine};
use crate::model::states;
use crate::wire::Argv;

states! {
    /// A ready service.
    ServiceKind {
        /// A web site, served by nginx.
        Web = "web",
        /// A PostgreSQL server.
        Postgresql = "postgresql",
        /// An NFS share.
        Nfs = "nfs",
    }
}

/// The systems for which the kinds are written.
pub(super) const SYSTEMS: [Os; 8] = [
    Os::Debian(12),
    Os::Debian(13),
    Os::Ubuntu(22, 4),
    Os::Ubuntu(24, 4),
    Os::Ubuntu(24, 10),
    Os::Ubuntu(25, 4),
    Os::Ubuntu(25, 10),
    Os::Ubuntu(26, 4),
];

/// The packages that hatui installs for a service, and that are no part of its server.
const TOOLS: [&str; 2] = ["curl", "rsync"];

/// The file with the password of a kind that has one.
pub(super) const PASSWORD_FILE: &str = "/etc/hatui/postgresql-password";

/// What the planner must know of a ready service.
pub(super) trait Kind {
    /// Its name for people: `PostgreSQL`.
    fn title(&self) -> &'static str;

    /// The packages of its server and its client.
    fn packages(&self, os: Os) -> Vec<String>;

    /// The name of its directory on the volume.
    fn folder(&self) -> &'static str;

    /// Where its package keeps the data; `None`: nowhere.
    fn local_directory(&self, os: Os) -> Option<String>;

    /// The unit that Pacemaker starts.
    fn unit(&self) -> &'static str;

    fn timeouts(&self) -> Timeouts {
        Timeouts { start: 100, stop: 100 }
    }

    /// The units of its package that must not run by themselves.
    fn displaced_units(&self, _os: Os) -> Vec<String> {
        Vec::new()
    }

    /// The OCF agents that run the same server. A cluster has one such server.
    fn agents(&self) -> &'static [&'static str];

    /// The user who owns the data; `None`: the ids are the same everywhere.
    fn user(&self) -> Option<SystemUser> {
        None
    }

    /// Whether it admits only the networks of `clients`.
    fn restricts_clients(&self) -> bool;

    /// Whether its clients need a password.
    fn has_password(&self) -> bool {
        false
    }

    /// Whether the service address starts after it, and so stops before it.
    fn precedes_address(&self) -> bool {
        false
    }

    /// The files that change how its packages are installed.
    fn installation_files(&self) -> Vec<ServiceFile> {
        Vec::new()
    }

    fn files(&self, site: &Site<'_>) -> Vec<ServiceFile>;

    /// The file whose change takes effect only with a restart, unless Pacemaker restarts the server for that change anyway.
    fn start_file(&self) -> Option<&'static str> {
        None
    }

    /// The links on a node with which its package serves something of its own. Their removal needs a restart.
    fn displaced_links<'m>(&self, _machine: &'m Machine) -> &'m [String] {
        &[]
    }

    /// What can happen on a node that lacks a precaution, as those of release 0.4.0 do.
    fn risk(&self, machine: &Machine) -> Option<&'static str>;

    /// What on a node keeps it from being set up. `uses_volume`: whether the operator has chosen data that the volume has.
    fn obstacle(&self, site: &Site<'_>, machine: &Machine, uses_volume: bool) -> Option<Obstacle>;

    /// Why it cannot start on the data that the volume has.
    fn obstacle_in_data(&self, _site: &Site<'_>, _found: &Directory) -> Option<Obstacle> {
        None
    }

    /// How its users reach it.
    fn connection(&self, address: IpAddr, directory: &str) -> String;

    fn programs(&self) -> &'static KindPrograms;
}

/// The programs of a kind for a node, and the name of what its client counts.
pub(super) struct KindPrograms {
    /// The functions that `steps.sh` calls.
    pub(super) steps: &'static str,
    /// Those functions and `client.sh`, joined by the compiler: the input of an [`Argv`] is static.
    pub(super) client: &'static str,
    /// `commit`.
    pub(super) record: &'static str,
    /// Whether the client writes; otherwise it only reads.
    pub(super) writes: bool,
}

/// A ready service in its place.
pub(super) struct Site<'a> {
    pub(super) volume: &'a Volume,
    pub(super) address: IpAddr,
    /// Its directory on the volume.
    pub(super) directory: String,
    pub(super) os: Os,
}

/// A file that each node with a copy gets.
pub(super) struct ServiceFile {
    pub(super) path: String,
    pub(super) text: String,
}

/// The time that Pacemaker allows a server, in seconds.
pub(super) struct Timeouts {
    pub(super) start: u32,
    pub(super) stop: u32,
}

/// A user as its package would create it.
pub(super) struct SystemUser {
    pub(super) name: &'static str,
    pub(super) home: &'static str,
    pub(super) shell: &'static str,
}

pub(super) struct Obstacle {
    pub(super) what: String,
    pub(super) fix: String,
}

impl ServiceKind {
    pub(super) fn get(self) -> &'static dyn Kind {
        match self {
            Self::Web => &web::Web,
            Self::Postgresql => &postgresql::Postgresql,
            Self::Nfs => &nfs::Nfs,
        }
    }

    /// Whether the ready services are written for the system of a machine.
    pub fn runs_on(machine: &Machine) -> bool {
        SYSTEMS.contains(&machine.os())
    }

    /// Whether it admits only the networks of `clients`.
    pub fn restricts_clients(self) -> bool {
        self.get().restricts_clients()
    }
}

impl Service {
    pub(super) fn ready(&self) -> Option<&'static dyn Kind> {
        self.kind.map(ServiceKind::get)
    }

    /// The units that Pacemaker starts, that of its kind first.
    pub fn all_units(&self) -> impl Iterator<Item = &str> {
        self.ready().map(Kind::unit).into_iter().chain(self.units.iter().map(String::as_str))
    }

    /// The packages that hatui installs for it. rsync copies data that exists.
    pub(super) fn all_packages(&self, os: Os) -> Vec<String> {
        let of_kind = self.ready().map_or_default(|kind| kind.packages(os));
        let copies = !self.data.is_empty() || self.ready().is_some_and(|kind| kind.local_directory(os).is_some());
        let mut packages = Vec::new();
        for name in of_kind.into_iter().chain(self.packages.clone()).chain(copies.then(|| "rsync".to_owned())) {
            if !packages.contains(&name) {
                packages.push(name);
            }
        }
        packages
    }

    /// How the names of the packages begin whose upgrade can stop its servers. Most units have the name of their package.
    pub(super) fn server_packages(&self, os: Os) -> impl Iterator<Item = String> {
        let of_units = self.units.iter().filter_map(|unit| unit.split(['.', '@']).next()).map(str::to_owned);
        self.all_packages(os).into_iter().chain(of_units).filter(|name| !TOOLS.contains(&name.as_str()))
    }

    /// The timeouts of its ready service.
    pub(super) fn kind_timeouts(&self) -> Option<Timeouts> {
        let usual = self.ready()?.timeouts();
        Some(self.timeout.map_or(usual, |timeout| Timeouts { start: timeout, stop: timeout }))
    }

    /// Its kind in a few words: `PostgreSQL for 10.0.0.0/24`.
    pub fn summary(&self) -> Option<String> {
        let title = self.ready()?.title();
        Some(if self.clients.is_empty() { title.to_owned() } else { format!("{title} for {}", self.client_list()) })
    }

    pub(super) fn client_list(&self) -> String {
        crate::model::units::joined(&self.clients, ", ")
    }
}

/// A directory of a service that is on the volume.
pub(super) struct DataDirectory {
    /// The id of the resource that uses it.
    pub(super) id: String,
    pub(super) on_volume: String,
    /// Where the program keeps this data outside a cluster; `None`: nowhere.
    pub(super) local: Option<String>,
    /// Whether it is mounted on the local directory. Otherwise it belongs to a kind, which is configured to use it.
    pub(super) is_bound: bool,
}

impl DataDirectory {
    /// The parameters of its bind mount. Without `safe`, the stop would kill each program that uses any part of the volume.
    pub(super) fn bind_parameters(&self) -> [(&'static str, &str); 5] {
        [
            ("device", &self.on_volume),
            ("directory", self.local.as_deref().unwrap_or_default()),
            ("fstype", "none"),
            ("options", "bind"),
            ("force_unmount", "safe"),
        ]
    }
}

/// The `Filesystem` resource of a directory on the volume.
pub struct BindMount {
    pub id: String,
    pub parameters: Vec<(&'static str, String)>,
}

impl Volume {
    /// The id of the group with its file system and its service.
    pub fn group_id(&self) -> String {
        self.service.name.clone().unwrap_or_else(|| format!("{}-group", self.name))
    }

    pub fn bind_mounts(&self) -> Vec<BindMount> {
        let mount = |directory: DataDirectory| {
            let parameters = directory.bind_parameters().map(|(name, value)| (name, value.to_owned())).into();
            BindMount { id: directory.id, parameters }
        };
        self.data_directories(SYSTEMS[0]).into_iter().filter(|directory| directory.is_bound).map(mount).collect()
    }

    /// The site of its ready service; `None`: it has none.
    pub(super) fn site(&self, os: Os) -> Option<Site<'_>> {
        Some(Site { volume: self, address: self.service.address?.addr(), directory: self.kind_directory()?, os })
    }

    /// How to connect to its ready service.
    pub fn connection(&self) -> Option<String> {
        Some(self.service.ready()?.connection(self.service.address?.addr(), &self.kind_directory()?))
    }

    /// The directory of its ready service.
    pub(crate) fn kind_directory(&self) -> Option<String> {
        Some(format!("{}/{}", self.mount, self.service.ready()?.folder()))
    }

    /// The id of the resource of its ready service. No unit gets this id, because no name of a volume contains a dot.
    pub(super) fn kind_id(&self) -> Option<String> {
        Some(format!("{}.{}", self.name, self.service.kind?))
    }

    /// How the ids of its bind mounts begin.
    pub(super) fn bind_id_prefix(&self) -> String {
        format!("{}.data", self.name)
    }

    pub(super) fn data_directories(&self, os: Os) -> Vec<DataDirectory> {
        let of_kind = self.kind_id().zip(self.kind_directory()).map(|(id, on_volume)| {
            let local = self.service.ready().and_then(|kind| kind.local_directory(os));
            DataDirectory { id, on_volume, local, is_bound: false }
        });
        let bound = self.service.data.iter().map(|path| DataDirectory {
            id: self.bind_id_prefix() + &path.replace(|c: char| !c.is_ascii_alphanumeric() && c != '_', "-"),
            on_volume: format!("{}{path}", self.mount),
            local: Some(path.clone()),
            is_bound: true,
        });
        of_kind.into_iter().chain(bound).collect()
    }
}

/// A step of `kinds/steps.sh`, with the functions of a kind.
pub(super) fn job(kind: Option<&dyn Kind>, arguments: &[&str]) -> Job {
    let of_kind = kind.map_or("", |kind| kind.programs().steps);
    let program = [of_kind, include_str!("kinds/links.sh"), include_str!("kinds/steps.sh")].concat();
    Job::Run(Argv::new("bash").args(["-s", "service"]).args(arguments.iter().copied()), Input::Text(program))
}

/// The path of hatui's additions to a unit.
pub(super) fn drop_in(unit: &str, name: &str) -> String {
    format!("/etc/systemd/system/{unit}.d/hatui-{name}.conf")
}

/// The line that keeps a unit from starting without a mount.
pub(super) fn assertion(path: &str) -> String {
    format!("AssertPathIsMountPoint={path}\n")
}

/// An address as it stands before a port or a path.
fn host(address: IpAddr) -> String {
    if address.is_ipv6() { format!("[{address}]") } else { address.to_string() }
}
