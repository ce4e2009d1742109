//! Any other agent: only its name and the paths in its parameters are known.

use super::{AgentProfile, AgentPurpose, value};
use crate::model::tools::chain::ProgramLog;
use crate::model::tools::chain::known_data::known_data_directory;
use crate::model::tools::cib::{CibElement, CibSetting, SetKind};
use crate::model::tools::known_agents::{AgentData, KnownAgent, program_of};

pub(super) fn profile(primitive: CibElement<'_>) -> AgentProfile<'_> {
    let agent = primitive.agent();
    let data = match KnownAgent::named(agent) {
        _ if primitive.is_fence_device() => None,
        Some(known) => known.data(),
        None => Some(AgentData::Any),
    };
    if data.is_none() {
        return AgentProfile::new(primitive, AgentPurpose::WithoutData);
    }

    let values = primitive.usual_settings(SetKind::Instance).into_iter().filter_map(CibSetting::text);
    let paths: Vec<_> =
        values.flat_map(|value| value.split([' ', '=', ','])).filter(|word| word.starts_with('/')).collect();
    let has_files = data == Some(AgentData::Files) || (data == Some(AgentData::Paths) && !paths.is_empty());
    let purpose = if has_files { AgentPurpose::Application } else { AgentPurpose::Unknown };
    AgentProfile {
        device: paths.iter().copied().find(|path| path.starts_with("/dev/") && *path != "/dev/null"),
        paths: if paths.is_empty() && has_files {
            usual_paths(program_of(agent))
        } else {
            paths.into_iter().map(str::to_owned).collect()
        },
        ..AgentProfile::new(primitive, purpose)
    }
}

/// The log that the parameters of an agent name, or their defaults.
pub(super) fn program_log(primitive: CibElement<'_>) -> Option<ProgramLog> {
    let or = |name: &str, default| value(primitive, name).map(|text| if text.is_empty() { default } else { text });
    let new = |user: &str, paths: &[&str]| ProgramLog {
        primitive: primitive.id().into(),
        paths: paths
            .iter()
            .filter(|path| path.starts_with('/') && !path.starts_with("/dev/"))
            .map(ToString::to_string)
            .collect(),
        key: "",
        configuration: String::new(),
        user: user.into(),
    };
    let by_setting = |key, file: &str, log| ProgramLog { key, configuration: file.to_owned(), ..log };
    let log = match primitive.known_agent()? {
        KnownAgent::Mysql | KnownAgent::Mariadb | KnownAgent::Galera => {
            new(or("user", "mysql")?, &[or("log", "/var/log/mysqld.log")?])
        }
        KnownAgent::Pgsql | KnownAgent::Pgsqlms => {
            let data = or("datadir", or("pgdata", "/var/lib/pgsql/data")?)?.trim_end_matches('/');
            let instance = data.rsplit("/postgresql/").next()?.replace('/', "-");
            let of_debian = format!("/var/log/postgresql/postgresql-{instance}.log");
            let paths = [or("logfile", "")?, &format!("{data}/log/"), &format!("{data}/pg_log/"), &of_debian];
            by_setting(
                "stderr",
                &format!("{data}/current_logfiles"),
                new(or("pgdba", or("system_user", "postgres")?)?, &paths),
            )
        }
        KnownAgent::Redis => {
            by_setting("logfile", or("config", "/etc/redis/redis.conf")?, new(or("user", "redis")?, &[]))
        }
        KnownAgent::Nginx => by_setting("error_log", or("configfile", "/etc/nginx/nginx.conf")?, new("root", &[])),
        KnownAgent::Apache => by_setting(
            "ErrorLog",
            or("configfile", "")?,
            new("root", &["/var/log/apache2/error.log", "/var/log/httpd/error_log"]),
        ),
        KnownAgent::Anything => new(or("user", "root")?, &[or("errlogfile", or("logfile", "")?)?]),
        KnownAgent::Tomcat => new(or("tomcat_user", "root")?, &[or("catalina_out", "")?]),
        _ => return None,
    };
    (!log.paths.is_empty() || !log.key.is_empty()).then_some(log)
}

/// Where the packages of a program keep its data, or its pages.
pub(super) fn usual_paths(program: &str) -> Vec<String> {
    let others: &[&str] = match program {
        "postgresql" => &["/var/lib/pgsql/data"],
        "apache" | "apache2" | "httpd" => &["/var/www/html"],
        _ => &[],
    };
    known_data_directory(program).into_iter().chain(others.iter().map(|path| (*path).to_owned())).collect()
}
