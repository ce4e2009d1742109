//! The column `uses`: what an agent uses on its node, unless a parameter names something else.

use crate::model::tools::assets::AssetKind;
use crate::model::tools::assets::AssetKind::{File, Program, User};

pub(crate) struct AgentDefault {
    /// Empty: no parameter replaces it.
    pub(crate) parameter: &'static str,
    pub(crate) kind: AssetKind,
    /// Those count that the active node has, because the names differ between distributions.
    pub(crate) names: &'static [&'static str],
    /// `None`: the names need no folder.
    pub(crate) folder: Option<FolderParameter>,
}

#[derive(Clone, Copy)]
pub(crate) struct FolderParameter {
    pub(crate) parameter: &'static str,
    pub(crate) default: &'static str,
}

const PGDATA: Option<FolderParameter> = Some(FolderParameter { parameter: "pgdata", default: "/var/lib/pgsql/data" });
const POSTFIX_FOLDER: Option<FolderParameter> =
    Some(FolderParameter { parameter: "config_dir", default: "/etc/postfix" });

const fn default(parameter: &'static str, kind: AssetKind, names: &'static [&'static str]) -> AgentDefault {
    AgentDefault { parameter, kind, names, folder: None }
}

pub(super) const APACHE: &[AgentDefault] = &[
    default("httpd", Program, &["apache2", "httpd"]),
    default("configfile", File, &["/etc/apache2/apache2.conf", "/etc/httpd/conf/httpd.conf"]),
];
pub(super) const NGINX: &[AgentDefault] =
    &[default("httpd", Program, &["nginx"]), default("configfile", File, &["/etc/nginx/nginx.conf"])];
pub(super) const MYSQL: &[AgentDefault] = &[
    default("binary", Program, &["mysqld_safe"]),
    default("config", File, &["/etc/mysql/my.cnf", "/etc/my.cnf"]),
    default("user", User, &["mysql"]),
];
pub(super) const PGSQL: &[AgentDefault] = &[
    default("pgctl", Program, &["/usr/bin/pg_ctl"]),
    default("psql", Program, &["/usr/bin/psql"]),
    default("pgdba", User, &["postgres"]),
    AgentDefault { folder: PGDATA, ..default("config", File, &["postgresql.conf", "pg_hba.conf"]) },
];
pub(super) const POSTFIX: &[AgentDefault] = &[
    default("binary", Program, &["postfix"]),
    AgentDefault { folder: POSTFIX_FOLDER, ..default("", File, &["main.cf", "master.cf"]) },
];
pub(super) const NAMED: &[AgentDefault] = &[default("named", Program, &["named"])];
pub(super) const REDIS: &[AgentDefault] = &[default("bin", Program, &["redis-server"])];
pub(super) const IP: &[AgentDefault] = &[default("", Program, &["ip"])];
pub(super) const MOUNT_TOOLS: &[AgentDefault] =
    &[default("", Program, &["modprobe", "fuser", "fsck", "mount", "umount"])];
pub(super) const IPTABLES: &[AgentDefault] = &[default("firewall", Program, &["iptables"])];
pub(super) const EXPORTFS: &[AgentDefault] = &[default("", Program, &["exportfs"])];
pub(super) const NFSD: &[AgentDefault] = &[default("", Program, &["rpc.nfsd"])];
pub(super) const VIRSH: &[AgentDefault] = &[default("", Program, &["virsh"])];
pub(super) const LVM_TOOLS: &[AgentDefault] = &[default("", Program, &["lvm", "dmsetup", "pgrep"])];
pub(super) const DOCKER: &[AgentDefault] = &[default("", Program, &["docker"])];
pub(super) const PODMAN: &[AgentDefault] = &[default("", Program, &["podman"])];
