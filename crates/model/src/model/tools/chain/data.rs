//! Which applications have a replicated volume, and where to look for their data.

use std::path::Path;

use super::known_data::{DataSetting, known_data_directory, known_data_setting};
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::model::values::ids::ResourceId;
use crate::model::values::text::Text;

/// The parameters by which agents name a data directory.
const DATA_PARAMETERS: [&str; 6] = ["pgdata", "datadir", "data_dir", "data_directory", "dbpath", "nfs_shared_infodir"];

/// What a configuration says about the data of its applications.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct DataLayout {
    pub users: Vec<VolumeUser>,
    /// The directories on which the cluster mounts a device or a share.
    pub(crate) mounts: Vec<Text>,
    /// The bind mounts and links of the cluster that lead into these.
    pub(crate) aliases: Vec<Text>,
}

/// An application that runs together with a file system on DRBD.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct VolumeUser {
    pub resource: ResourceId,
    /// The mount point of that file system.
    pub volume: Text,
    /// Its group, if a mount just before it would follow that of the volume.
    pub(crate) group: Option<ResourceId>,
    pub(crate) source: DataClue,
}

/// What shows where an application keeps its data.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(crate) struct DataClue {
    /// A unit, or a pid file.
    processes: Option<Text>,
    directory: Option<Text>,
    /// It outranks `directory`.
    setting: Option<DataSetting>,
}

impl DataLayout {
    /// What the nodes must be asked.
    pub fn assets(&self) -> impl Iterator<Item = Asset> {
        let folders = self.mounts.iter().chain(&self.aliases).filter(|_| !self.users.is_empty());
        folders.map(|folder| AssetKind::MountPoint.named(folder)).chain(self.users.iter().map(VolumeUser::question))
    }

    /// Whether a path has the same files on each node that runs its service.
    pub(crate) fn follows_service(&self, path: &str) -> bool {
        self.mounts.iter().chain(&self.aliases).any(|folder| Path::new(path).starts_with(folder.as_str()))
    }
}

impl VolumeUser {
    fn question(&self) -> Asset {
        let DataClue { processes, directory, setting } = &self.source;
        let fields = [
            self.resource.as_str(),
            processes.as_deref().unwrap_or_default(),
            setting.as_ref().map_or("", |setting| setting.key),
            setting.as_ref().map_or("", |setting| &setting.files),
            directory.as_deref().unwrap_or_default(),
        ];
        AssetKind::Data.named(&fields.join("|"))
    }
}

impl DataClue {
    /// `None`: nothing shows it.
    pub(crate) fn of(primitive: CibElement<'_>) -> Option<Self> {
        let agent = primitive.agent();
        let source = if primitive.class() == "ocf" {
            let pid_file = ["pidfile", "pid"].into_iter().find_map(|name| path_parameter(primitive, name));
            Self { processes: pid_file.map(Text::new), ..Self::of_agent(primitive) }
        } else {
            let unit = Asset::of_agent(&format!("systemd:{agent}"));
            Self { processes: unit.map(|unit| unit.name), ..Self::of_program(agent) }
        };
        (source != Self::default()).then_some(source)
    }

    fn of_program(name: &str) -> Self {
        let directory = known_data_directory(name).map(Text::from);
        Self { processes: None, directory, setting: known_data_setting(name) }
    }

    fn of_agent(primitive: CibElement<'_>) -> Self {
        let named = DATA_PARAMETERS.into_iter().find_map(|name| path_parameter(primitive, name));
        let has_own_file = ["config", "config_dir"].into_iter().any(|name| primitive.parameter(name).is_some());
        let directory = match primitive.known_agent() {
            Some(KnownAgent::Redis | KnownAgent::Postfix | KnownAgent::Slapd) if !has_own_file => {
                return Self::of_program(primitive.agent());
            }
            // These two agents pass their default to the server.
            Some(KnownAgent::Mysql) => named.or(Some("/var/lib/mysql")),
            Some(KnownAgent::Pgsql) => named.or(Some("/var/lib/pgsql/data")),
            Some(KnownAgent::Exportfs) => writable_export(primitive),
            _ => named,
        };
        // `pgdata` can be a folder with only the configuration.
        Self { directory: directory.filter(|path| !path.starts_with("/etc/")).map(Text::new), ..Self::default() }
    }
}

fn path_parameter<'c>(primitive: CibElement<'c>, name: &str) -> Option<&'c str> {
    primitive.parameter(name).filter(|path| path.starts_with('/'))
}

/// The root of NFS version 4 only leads to the other exports.
fn writable_export(primitive: CibElement<'_>) -> Option<&str> {
    let is_root = matches!(primitive.parameter("fsid"), Some("0" | "root"));
    let is_writable = primitive.parameter("options")?.split(',').any(|option| option == "rw");
    path_parameter(primitive, "directory").filter(|_| is_writable && !is_root)
}
