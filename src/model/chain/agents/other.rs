//! Any other agent: only its name and the paths in its parameters are known.

use super::{AgentProfile, AgentPurpose, value};
use crate::model::chain::{ProgramLog, known_data_directory};
use crate::model::cib::{CibElement, CibSetting, SetKind};

/// A link may be created before its target exists.
const WITHOUT_DATA: [&str; 11] = [
    "IPv6addr",
    "IPsrcaddr",
    "Route",
    "SendArp",
    "portblock",
    "ping",
    "pingd",
    "ethmonitor",
    "MailTo",
    "Delay",
    "symlink",
];

/// The agents that are known to open no block device.
const WITH_FILES: [&str; 12] = [
    "apache",
    "nginx",
    "tomcat",
    "mysql",
    "pgsql",
    "redis",
    "postfix",
    "named",
    "slapd",
    "nfsserver",
    "exportfs",
    "anything",
];

pub(super) fn profile(primitive: CibElement<'_>) -> AgentProfile<'_> {
    let agent = primitive.agent();
    if primitive.is_fence_device() || WITHOUT_DATA.contains(&agent) {
        return AgentProfile::new(primitive, AgentPurpose::WithoutData);
    }

    let values = primitive.usual_settings(SetKind::Instance).into_iter().filter_map(CibSetting::text);
    let paths: Vec<_> =
        values.flat_map(|value| value.split([' ', '=', ','])).filter(|word| word.starts_with('/')).collect();
    let has_files = WITH_FILES.contains(&agent) || (agent == "Dummy" && !paths.is_empty());
    let purpose = if has_files { AgentPurpose::Application } else { AgentPurpose::Unknown };
    AgentProfile {
        device: paths.iter().copied().find(|path| path.starts_with("/dev/") && *path != "/dev/null"),
        paths: if paths.is_empty() && has_files {
            usual_paths(agent)
        } else {
            paths.into_iter().map(str::to_owned).collect()
        },
        ..AgentProfile::new(primitive, purpose)
    }
}

/// The log that the parameters of an agent name, or their defaults.
pub(super) fn program_log(primitive: CibElement<'_>) -> Option<ProgramLog> {
    let or = |name: &str, default| value(primitive, name).map(|text| if text.is_empty() { default } else { text });
    let (path, user) = match [primitive.class(), primitive.agent()] {
        ["ocf", "mysql" | "mariadb" | "galera"] => (or("log", "/var/log/mysqld.log")?, or("user", "mysql")?),
        ["ocf", "pgsql"] => (or("logfile", "")?, or("pgdba", "postgres")?),
        ["ocf", "anything"] => (or("errlogfile", or("logfile", "")?)?, or("user", "root")?),
        ["ocf", "tomcat"] => (or("catalina_out", "")?, or("tomcat_user", "root")?),
        _ => return None,
    };
    let is_file = path.starts_with('/') && !path.starts_with("/dev/");
    is_file.then(|| ProgramLog { primitive: primitive.id().into(), path: path.into(), user: user.into() })
}

/// Where the packages of a program keep its data, or its pages.
pub(super) fn usual_paths(program: &str) -> Vec<String> {
    let others: &[&str] = match program {
        "postgresql" => &["/var/lib/pgsql/data"],
        "pgsql" => &["/var/lib/postgresql", "/var/lib/pgsql/data"],
        "apache" | "apache2" | "httpd" => &["/var/www/html"],
        _ => &[],
    };
    known_data_directory(program).into_iter().chain(others.iter().map(|path| (*path).to_owned())).collect()
}
