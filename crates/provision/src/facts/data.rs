//! The facts about the data of services: what is in their directories, and who owns that.

use hatui_parsers::frame::Frame;

use super::read::{flag, line, payload, text};
use super::{Machine, PathContent};
use crate::input::value;
use crate::kinds::{self, settings::NeededSetting};
use crate::model::tools::chain::known_data_directory;
use crate::spec::Spec;

/// A directory in which a service keeps data, or will.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Directory {
    /// `Missing`, `Empty`, `Used` or `File`.
    pub(crate) content: PathContent,
    /// Its path without links.
    pub(crate) real_path: String,
    pub(crate) owner: Option<u32>,
    /// The owners of a local one and of its entries.
    pub(crate) owners: Vec<Ownership>,
    pub(crate) is_mounted: bool,
    /// Whether a program has one of its files open.
    pub(crate) is_open: bool,
    /// In KiB; `None`: unknown.
    pub(crate) size: Option<u64>,
    /// The room on its file system, in KiB.
    pub(crate) free: Option<u64>,
    /// When its newest file was written: `2026-01-05T14:00Z`.
    pub(crate) changed: Option<String>,
    /// A link in it to a directory elsewhere.
    pub(crate) outside_link: Option<String>,
    /// The major version of PostgreSQL whose data it has.
    pub(crate) version: Option<String>,
    /// A checksum of the directory with the same name in `/etc`.
    pub(crate) settings: Option<String>,
}

impl Directory {
    pub(crate) fn has_data(&self) -> bool {
        self.content == PathContent::Used
    }
}

/// The user and the group of a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Ownership {
    pub(crate) uid: u32,
    pub(crate) gid: u32,
}

impl Ownership {
    fn parse(text: &str) -> Option<Self> {
        let (uid, gid) = text.split_once(':')?;
        Some(Self { uid: uid.parse().ok()?, gid: gid.parse().ok()? })
    }
}

/// A line of `/etc/passwd`.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Account {
    pub(crate) name: String,
    pub(crate) uid: u32,
    pub(crate) gid: u32,
    pub(crate) home: String,
    pub(crate) shell: String,
}

impl Account {
    /// Its values become arguments. An odd one is left out, but the ids still count as taken.
    fn parse(line: &str) -> Option<Self> {
        let [name, uid, gid, home, shell] = *line.split(':').collect::<Vec<_>>() else { return None };
        let path = |text: &str, default: &str| value::plain_path(text).unwrap_or_else(|_| default.to_owned());
        Some(Self {
            name: value::user(name).unwrap_or_default(),
            uid: uid.parse().ok()?,
            gid: gid.parse().ok()?,
            home: path(home, "/nonexistent"),
            shell: path(shell, "/usr/sbin/nologin"),
        })
    }
}

/// The arguments of `facts.sh` that ask for the directories of the services.
pub(super) fn arguments(spec: &Spec) -> Vec<String> {
    let mut arguments = Vec::new();
    for volume in spec.volumes.iter().filter(|_| !spec.is_adopted) {
        for directory in kinds::SYSTEMS.into_iter().flat_map(|os| volume.data_directories(os)) {
            arguments.extend([&volume.mount, &directory.on_volume].map(|path| format!("volume={path}")));
            arguments.extend(directory.local.map(|path| format!("local={path}")));
        }
        let usual = volume.service.units.iter().filter_map(|unit| known_data_directory(unit));
        arguments.extend(usual.map(|path| format!("local={path}")));
        let needed = volume.service.units.iter().filter_map(|unit| NeededSetting::of(unit));
        arguments.extend(needed.map(|setting| format!("setting={}={}", setting.file, setting.pattern)));
    }
    arguments.sort();
    arguments.dedup();
    arguments
}

impl Machine {
    /// Adds a frame of `data.sh`. Others are ignored.
    pub(super) fn add_data_frame(&mut self, frame: &Frame) {
        let optional = |key: &str| Some(text(frame, key)).filter(|value| !value.is_empty());
        match frame.kind.as_str() {
            "directory" => {
                let directory = Directory {
                    content: PathContent::named(&text(frame, "content")),
                    real_path: text(frame, "real"),
                    owner: text(frame, "uid").parse().ok(),
                    owners: text(frame, "owners").split(',').filter_map(Ownership::parse).collect(),
                    is_mounted: flag(frame, "mounted"),
                    is_open: flag(frame, "used"),
                    size: text(frame, "size").parse().ok(),
                    free: text(frame, "free").parse().ok(),
                    changed: optional("changed"),
                    outside_link: optional("outside"),
                    version: optional("version"),
                    settings: optional("settings"),
                };
                self.directories.insert(line(frame), directory);
            }
            "users" => self.users = payload(frame).unwrap_or_default().lines().filter_map(Account::parse).collect(),
            "groups" => {
                let lines = payload(frame).unwrap_or_default();
                let pairs = lines.lines().filter_map(|line| line.split_once(':'));
                self.groups = pairs.filter_map(|(name, gid)| Some((gid.parse().ok()?, name.to_owned()))).collect();
            }
            "postgresql" => self.postgresql_directories.push(line(frame)),
            "site" => self.nginx_sites.push(line(frame)),
            "default-site" => self.nginx_default_sites.push(line(frame)),
            "setting" => self.needed_settings.push(line(frame)),
            "export" => self.exports.push(line(frame)),
            _ => {}
        }
    }
}
