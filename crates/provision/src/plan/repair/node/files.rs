//! The files that a new machine gets from its peer. They pass through memory only, and keep their owner and mode.

use std::collections::BTreeSet;
use std::path::Path;

use super::Pair;
use crate::facts::PathContent;
use crate::model::tools::cib::CibElement;
use crate::model::tools::known_agents::KnownAgent;
use crate::observe::setup::with_agent;
use crate::plan::{Level, Planner};
use crate::wire::without_domain;
use crate::{Job, Machine};

/// With a slash, all files below it.
const OF_STACK: [&str; 8] = [
    "/etc/corosync/corosync.conf",
    "/etc/corosync/authkey",
    "/etc/corosync/uidgid.d/",
    "/etc/drbd.conf",
    "/etc/drbd.d/",
    "/etc/hatui/",
    "/etc/pacemaker/authkey",
    "/var/lib/pacemaker/lrm/secrets/",
];

/// What a handler names there is no file of the configuration.
const NOT_CARRIED: [&str; 7] = ["/dev/", "/proc/", "/sys/", "/run/", "/tmp/", "/var/log/", "/var/run/"];

/// The parameters of a fence device with one of these in their names can name a file. Others can be a password.
const FILE_PARAMETERS: [&str; 5] = ["file", "script", "path", "cert", "ssh_options"];

const HOSTS: &str = "/etc/hosts";
const AGENTS: [&str; 3] = ["/usr/lib/ocf/resource.d/", "/usr/sbin/fence_", "/etc/init.d/"];

pub(super) fn agent_path(primitive: CibElement<'_>) -> Option<String> {
    match primitive.class() {
        "ocf" => Some(format!("{}{}/{}", AGENTS[0], primitive.provider(), primitive.agent())),
        "stonith" => Some(format!("{}{}", AGENTS[1], primitive.agent().strip_prefix("fence_")?)),
        "lsb" => Some(format!("{}{}", AGENTS[2], primitive.agent())),
        _ => None,
    }
}

pub(super) fn is_agent(path: &str) -> bool {
    AGENTS.iter().any(|start| path.starts_with(start))
}

/// The paths that both machines are asked about: those of the stack, and all that its configuration names.
pub(super) fn carried_paths(survivor: &Machine, cib: Option<CibElement<'_>>) -> Vec<String> {
    let (resources, corosync) = (survivor.configured_resources(), survivor.corosync_conf().unwrap_or_default());
    let mut texts: Vec<&str> = vec![corosync.option("keyfile")];
    texts.extend(resources.iter().flat_map(|file| file.handlers().into_values()));
    let primitives = cib.map_or_default(|cib| cib.all("primitive"));
    for device in primitives.iter().filter(|part| part.is_fence_device()) {
        texts.extend(crate::observe::setup::plugs::parameters_named(*device, &FILE_PARAMETERS));
    }
    texts.extend(cib.iter().flat_map(|cib| cib.all("alert")).map(|alert| alert.get("path")));

    let volumes: Vec<_> = survivor
        .mounts
        .iter()
        .filter(|mount| mount.device.starts_with("/dev/drbd"))
        .map(|mount| format!("{}/", mount.directory))
        .collect();
    let mut paths: BTreeSet<String> = OF_STACK.map(str::to_owned).into();
    for path in texts.iter().flat_map(|text| text.split([' ', ';', '=', '"', '\'', '&', '|', '<', '>'])) {
        let is_elsewhere =
            NOT_CARRIED.into_iter().chain(volumes.iter().map(String::as_str)).any(|start| path.starts_with(start));
        if path.starts_with('/') && !path.ends_with('/') && !is_elsewhere {
            paths.insert(path.to_owned());
        }
    }
    paths.extend(
        survivor
            .files
            .iter()
            .filter(|(path, file)| file.written.is_some() && *path != HOSTS)
            .map(|(path, _)| path.clone()),
    );
    paths.extend(primitives.into_iter().filter_map(agent_path));
    paths.into_iter().collect()
}

/// Where Pacemaker or the owner mounts something. One within another comes with that file system.
pub(super) fn mount_points(survivor: &Machine, cib: Option<CibElement<'_>>) -> Vec<String> {
    let managed = cib.map_or_default(|cib| with_agent(cib, KnownAgent::Filesystem));
    let mut all: BTreeSet<&str> = managed.iter().filter_map(|mount| mount.parameter("directory")).collect();
    all.extend(
        survivor
            .mounts
            .iter()
            .filter(|mount| mount.device.starts_with("/dev/drbd"))
            .map(|mount| mount.directory.as_str()),
    );
    let is_within_other =
        |path: &str| all.iter().any(|other| Path::new(path) != Path::new(other) && Path::new(path).starts_with(other));
    let outer = all.iter().filter(|path| path.starts_with('/') && !is_within_other(path));
    Vec::from_iter(outer.map(|path| path.trim_end_matches('/').to_owned()).collect::<BTreeSet<_>>())
}

pub(super) fn copy(planner: &mut Planner<'_>, pair: &Pair<'_>) {
    let (survivor, target) = (pair.survivor.report, pair.target.report);
    let asked = &planner.spec.origin.carried;
    let is_asked = |path: &str| {
        !path.contains("/../")
            && asked.iter().any(|own| own == path || (own.ends_with('/') && path.starts_with(own.as_str())))
    };
    for (path, file) in survivor.carried.iter().filter(|(path, _)| is_asked(path)) {
        // The owner installs programs. The marks of unfinished changes are those of one node.
        let is_installed = is_agent(path) || (file.package.is_some() && !path.starts_with("/etc/"));
        let is_same = target.carried.get(path).is_some_and(|own| own.sum == file.sum && own.rights == file.rights);
        if !is_installed && !is_same && !path.starts_with("/etc/hatui/due-") && !path.contains(".before-hatui") {
            let job = Job::Carry {
                from: pair.on_survivor(),
                path: path.clone(),
                sum: file.sum.clone(),
                rights: file.rights.clone(),
                folder_rights: file.folder_rights.clone(),
            };
            planner.step(pair.on_target(), format!("copy {path}"), job, 1);
        }
    }
    for path in &planner.spec.origin.mount_points {
        if target.paths.get(path) == Some(&PathContent::Missing) {
            planner.step(pair.on_target(), format!("make the mount point {path}"), Job::run("mkdir", &["-p", path]), 1);
        }
    }
    let named = planner.spec.origin.carried.iter().filter(|path| !OF_STACK.contains(&path.as_str()) && !is_agent(path));
    for path in named.filter(|path| !survivor.carried.contains_key(*path) && !target.carried.contains_key(*path)) {
        let what = format!("the configuration names {path}, which is no file of up to 1 MiB on {}", pair.survivor_name);
        planner.check(Level::Warning, Some(pair.target_name), what, "if this node needs it, put it there");
    }
    if let Some((own, peers)) = target.text(HOSTS).zip(survivor.text(HOSTS)) {
        let text = with_node_lines(own, peers, [pair.survivor_name, pair.target_name], pair);
        planner.amend(pair.target_index, HOSTS, &text, "add the lines of the nodes", &[]);
    }
}

/// Adds the peer's lines about the nodes, and disables those that would bind Corosync to a loopback address.
fn with_node_lines(own: &str, peers: &str, nodes: [&str; 2], pair: &Pair<'_>) -> String {
    let fields = |line: &str| -> Vec<String> {
        line.split('#').next().unwrap_or_default().split_whitespace().map(str::to_owned).collect()
    };
    let rings: Vec<&String> = pair
        .survivor
        .corosync
        .iter()
        .flat_map(|file| &file.nodes)
        .flatten()
        .filter(|(key, _)| key.starts_with("ring"))
        .map(|(_, value)| value)
        .collect();
    let is_of_node = |field: &String| {
        rings.contains(&field) || nodes.iter().any(|node| without_domain(field) == without_domain(node))
    };
    let is_loopback =
        |line: &[String]| line.first().is_some_and(|address| address.starts_with("127.") || address == "::1");
    let wanted: Vec<Vec<String>> =
        peers.lines().map(fields).filter(|line| !is_loopback(line) && line.iter().any(is_of_node)).collect();

    let mut text = String::new();
    for line in own.lines() {
        let present = fields(line);
        let hides_node = present.first().is_some_and(|address| address == "127.0.1.1")
            && present.iter().any(|name| wanted.iter().any(|line| line.contains(name)));
        text.extend([if hides_node { "# " } else { "" }, line, "\n"]);
    }
    for line in wanted.iter().filter(|line| !own.lines().any(|present| fields(present) == **line)) {
        text.extend([line.join(" ").as_str(), "\n"]);
    }
    text
}
