//! The data of services: directories on the machines and on the volumes, their owners, and the program that prepares them.

use std::collections::BTreeMap;

use super::machine::SimMachine;
use super::{CommandOutput, SimulatedMachines};

/// The content that a package or `initdb` makes. Each other number is data of someone.
const FIRST_DATA: u64 = 0;

/// The directory of Debian 12's PostgreSQL, and its unit.
const POSTGRESQL: &str = "/var/lib/postgresql/15/main";
const POSTGRESQL_UNIT: &str = "postgresql@15-main.service";

/// The link with which the package of nginx enables its own site.
pub(super) const DEFAULT_SITE: &str = "/etc/nginx/sites-enabled/default";

/// A directory with files.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) struct SimData {
    pub(super) content: u64,
    pub(super) owner: u32,
}

impl SimMachine {
    /// What the scripts of a server's package do: a user with the next free id, and an empty database.
    pub(super) fn set_up_server(&mut self, package: &str) {
        let (user, directory) = match package {
            "mariadb-server" => ("mysql", "/var/lib/mysql"),
            "postgresql-15" => ("postgres", POSTGRESQL),
            "nginx" => return self.put(DEFAULT_SITE, 0o777, b"../sites-available/default"),
            _ => return,
        };
        let free = (100..1000).find(|id| self.users.values().all(|taken| taken != id)).unwrap_or_default();
        let owner = *self.users.entry(user.to_owned()).or_insert(free);
        let is_declined =
            self.text("/etc/postgresql-common/createcluster.d/hatui.conf").contains("create_main_cluster = false");
        if directory == POSTGRESQL && is_declined {
            self.units.entry(POSTGRESQL_UNIT.to_owned()).or_default().is_enabled = false;
        } else {
            self.directories.entry(directory.to_owned()).or_insert(SimData { content: FIRST_DATA, owner });
        }
    }

    /// Whether a server that runs outside Pacemaker has a directory open.
    fn has_open(&self, path: &str) -> bool {
        self.runs(if path == POSTGRESQL { POSTGRESQL_UNIT } else { "mariadb.service" })
            && [POSTGRESQL, "/var/lib/mysql"].contains(&path)
    }

    /// Whether a drop-in of a unit requires a mount point that `is_mounted` denies.
    pub(super) fn fails_assertion(&self, unit: &str, is_mounted: impl Fn(&str) -> bool) -> bool {
        let folder = format!("/etc/systemd/system/{unit}.d/");
        let lines = self.files.keys().filter(|path| path.starts_with(&folder)).flat_map(|path| self.text(path).lines());
        lines.filter_map(|line| line.strip_prefix("AssertPathIsMountPoint=")).any(|path| !is_mounted(path))
    }

    fn set_user(&mut self, name: &str, id: u32) -> CommandOutput {
        if self.users.iter().any(|(other, taken)| other != name && *taken == id) {
            return CommandOutput::failed(4, format!("useradd: UID {id} is not unique\n"));
        }
        if let Some(old) = self.users.insert(name.to_owned(), id) {
            self.directories.values_mut().filter(|data| data.owner == old).for_each(|data| data.owner = id);
        }
        CommandOutput::ok("", 1)
    }

    fn set_aside(&mut self, path: &str) -> CommandOutput {
        if self.has_open(path) {
            return CommandOutput::failed(1, format!("{path} is in use: stop that\n"));
        }
        if let Some(data) = self.directories.remove(path) {
            let names = (1..100).map(|number| if number == 1 { String::new() } else { format!(".{number}") });
            let kept = names
                .map(|suffix| format!("{path}.before-hatui{suffix}"))
                .find(|name| !self.directories.contains_key(name));
            self.directories.insert(kept.unwrap_or_default(), data);
        }
        CommandOutput::ok("", 1)
    }
}

impl SimulatedMachines {
    /// The volume that has a path and is mounted on a machine.
    fn volume_with(&self, at: usize, path: &str) -> Option<&str> {
        let mounts = std::path::Path::new(path).ancestors().filter_map(|folder| self.mounted(at, folder.to_str()?));
        let device = mounts.last()?;
        self.machines[at].replicas.iter().find(|(_, up)| up.device == device).map(|(name, _)| name.as_str())
    }

    /// What a machine sees in a directory.
    pub(super) fn data_at(&self, at: usize, path: &str) -> Option<SimData> {
        let path = self.mounted(at, path).filter(|source| !source.starts_with("/dev/")).unwrap_or(path);
        match self.volume_with(at, path) {
            Some(volume) => self.machines[at].copy(volume)?.directories.get(path).copied(),
            None => self.machines[at].directories.get(path).copied(),
        }
    }

    /// The frame about a directory, without its path.
    pub(super) fn directory_frame(&self, at: usize, path: &str) -> String {
        let data = self.data_at(at, path);
        let (content, owner) = data.map_or(("missing", String::new()), |data| ("used", data.owner.to_string()));
        let version = if data.is_some() && path.contains("postgresql") { "15" } else { "" };
        let yes_no = |is: bool| if is { "yes" } else { "no" };
        let (mounted, used) = (yes_no(self.mounted(at, path).is_some()), yes_no(self.machines[at].has_open(path)));
        format!(
            "directory content={content} real={path} uid={owner} mounted={mounted} used={used} size=40960 free=3900000 version={version}"
        )
    }

    /// `bash -s service VERB ARGUMENT…`.
    pub(super) fn prepare_data(&mut self, at: usize, args: &[&str]) -> CommandOutput {
        match *args {
            ["create" | "copy" | "reload" | "restart", mount, ..] if self.mounted(at, mount).is_none() => {
                CommandOutput::failed(76, format!("{mount} is not mounted here\n"))
            }
            ["create", _, target, _] if self.data_at(at, target).is_some() => CommandOutput::failed(76, "not empty\n"),
            ["create", _, target, local] => {
                let owner = self.machines[at].users.get("postgres").filter(|_| local == POSTGRESQL).copied();
                self.store(at, target, SimData { content: FIRST_DATA, owner: owner.unwrap_or_default() })
            }
            ["copy", _, _, source] if self.machines[at].has_open(source) => CommandOutput::failed(1, "in use\n"),
            ["copy", _, target, source] => match (self.data_at(at, source), self.data_at(at, target)) {
                (None, _) => CommandOutput::failed(76, format!("{source} is empty\n")),
                (Some(data), Some(copy)) if data != copy => {
                    CommandOutput::failed(1, format!("{target} differs from {source}\n"))
                }
                (Some(data), _) => self.store(at, target, data),
            },
            ["set-aside", path] if self.mounted(at, path).is_some() => CommandOutput::failed(76, "mounted\n"),
            ["set-aside", path] => self.machines[at].set_aside(path),
            ["user", name, id, ..] => self.machines[at].set_user(name, id.parse().unwrap_or_default()),
            ["release-postgresql", instance, ref now @ ..] => {
                self.systemctl(at, &[&["disable", &format!("postgresql@{instance}.service")], now].concat())
            }
            ["remove-link", path] => {
                self.machines[at].files.remove(path);
                CommandOutput::ok("", 1)
            }
            ["reload" | "restart" | "clean", ..] => CommandOutput::ok("", 1),
            _ => CommandOutput::unknown("bash", args),
        }
    }

    fn store(&mut self, at: usize, path: &str, data: SimData) -> CommandOutput {
        let volume = self.volume_with(at, path).unwrap_or_default().to_owned();
        self.replicate(at, &volume, |copy| copy.directories.extend([(path.to_owned(), data)]));
        CommandOutput::ok("", 3)
    }

    /// Notes a mount that hides data of someone.
    pub(super) fn check_hidden_data(&mut self, at: usize) {
        let mut directories = self.machines[at].directories.iter();
        if let Some((path, _)) =
            directories.find(|(path, data)| data.content != FIRST_DATA && self.mounted(at, path).is_some())
        {
            self.record_violation(4, format!("{}: a mount hides the data in {path}", self.machines[at].name));
        }
    }
}

impl SimulatedMachines {
    /// Gives a machine a user with this id.
    pub fn add_user(&mut self, hostname: &str, name: &str, id: u32) {
        if let Some(at) = self.index_of(hostname) {
            self.machines[at].users.insert(name.to_owned(), id);
        }
    }

    /// Enables the site of nginx's package, as release 0.4.0 left it.
    pub fn enable_default_site(&mut self, hostname: &str) {
        if let Some(at) = self.index_of(hostname) {
            self.machines[at].set_up_server("nginx");
        }
    }

    /// Installs and starts a server outside the cluster, whose directory then gets a content other than 0.
    pub fn run_server(&mut self, hostname: &str, package: &str, directory: &str, content: u64) {
        let Some(at) = self.index_of(hostname) else { return };
        let machine = &mut self.machines[at];
        machine.install(package);
        machine.directories.entry(directory.to_owned()).or_insert(SimData { content, owner: 0 }).content = content;
        let with_needs = super::packages::find(package).into_iter().flat_map(|known| known.needs).chain([&package]);
        for unit in with_needs.filter_map(|name| super::packages::find(name)).flat_map(|known| known.units) {
            let _ = self.start_unit(at, &format!("{unit}.service"));
        }
    }

    /// The content of a directory on the mounted volume; `None`: it is empty, or not mounted.
    pub fn served_data(&self, path: &str) -> Option<u64> {
        let at = (0..self.machines.len()).find(|at| self.volume_with(*at, path).is_some())?;
        Some(self.data_at(at, path)?.content)
    }

    /// The contents of the directories on the system disk of a machine, by their paths.
    pub fn local_data(&self, hostname: &str) -> BTreeMap<String, u64> {
        let directories = self.index_of(hostname).into_iter().flat_map(|at| &self.machines[at].directories);
        directories.map(|(path, data)| (path.clone(), data.content)).collect()
    }
}
