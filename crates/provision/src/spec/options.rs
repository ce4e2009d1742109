//! Checks the other sections of a cluster file: machines, Corosync, fencing and the DRBD module.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::check::{Checker, position_among, remaining_nodes};
use super::fence_parameters::{Texts, as_meant, encrypt, is_switched_off};
use super::{Agent, Corosync, Failover, Fence, Machines, Module, ModuleSource, PackageAccess, Sbd, Secret, Value};
use crate::draft::{Draft, DrbdDraft, MachinesDraft, NodeDraft};
use crate::input::{needs_reference, quoted, value};
use crate::{PackagesDraft, SbdDraft};

/// The parameters of fence agents that name a file with a key.
const KEY_FILES: [&str; 2] = ["key_file", "identity_file"];

/// The libvirt connection of a node.
pub(super) fn connection<'a>(file: &'a Draft, node: &'a NodeDraft) -> Option<&'a String> {
    node.libvirt.as_ref().or(file.machines.as_ref().map(|machines| &machines.libvirt))
}

/// The libvirt connections of all nodes.
pub(super) fn connections(file: &Draft) -> BTreeSet<&String> {
    file.nodes.iter().filter_map(|node| connection(file, node)).collect()
}

pub(super) fn host(key: &str, text: &str, checker: &mut Checker) -> Option<String> {
    if text == "qemu:///system" {
        return None;
    }
    let expected = "`qemu:///system`, or `qemu+ssh://USER@HOST/system`";
    checker.read(key, text, expected, |text| {
        let host = text.strip_prefix("qemu+ssh://").and_then(|rest| rest.strip_suffix("/system"));
        ssh_host(host.ok_or_else(|| format!("not supported: write {expected}"))?)
    })
}

pub(super) fn ssh_host(text: &str) -> Result<String, String> {
    if text.rsplit_once('@').is_some_and(|(login, _)| login.contains(':')) {
        return Err("a password does not belong here: ssh logs in with a key".to_owned());
    }
    let host = value::plain(text, "-_.@:[]")?;
    if host.is_empty() || host.starts_with('-') { Err("write [USER@]HOST[:PORT]".to_owned()) } else { Ok(host) }
}

impl Failover {
    pub(super) fn of(file: &Draft, checker: &mut Checker) -> Self {
        let draft = file.failover.clone().unwrap_or_default();
        let network = checker.choice("failover.replication", draft.replication.as_deref(), &["link", "address"]);
        let expected = "the path of a program on the nodes";
        Self {
            migration_threshold: draft.migration_threshold,
            failure_timeout: checker.within(
                "failover.failure-timeout",
                draft.failure_timeout,
                " seconds",
                0..=2_000_000,
            ),
            write_check: draft.write_check.unwrap_or_default(),
            replicates_over_link: network == Some("link"),
            alert: draft.alert.and_then(|text| checker.read("failover.alert", &text, expected, value::plain_path)),
        }
    }
}

impl PackageAccess {
    pub(super) fn of(draft: &PackagesDraft, checker: &mut Checker) -> Self {
        Self {
            mirror: draft
                .mirror
                .as_ref()
                .and_then(|text| checker.read("packages.mirror", text, "a URL", value::http_url)),
            proxy: draft.proxy.as_ref().and_then(|text| checker.read("packages.proxy", text, "a URL", value::http_url)),
        }
    }
}

impl Machines {
    pub(super) fn of(file: &Draft, draft: &MachinesDraft, checker: &mut Checker) -> Self {
        let hosts: Vec<_> = connections(file).into_iter().map(|text| host("machines.libvirt", text, checker)).collect();
        let image = |text: &str| {
            if text.contains('/') { value::path(text) } else { value::plain(text, "-_.:+@=") }
        };
        let (mut installer, key) = (None, "machines.installer");
        let image = if let Some(text) = &draft.installer {
            installer = checker.read(key, text, "an absolute path on the host", value::plain_path);
            if !draft.image.is_empty() {
                checker.report(key, "write either `image` or `installer`");
            }
            // The image is deleted with its cluster, and another cluster on that host can have the same name.
            Some(format!("hatui_{}_{}.qcow2", file.name, file.nodes.first().map_or("", |node| &node.name)))
        } else {
            checker.read("machines.image", &draft.image, "a volume of the pool, or a path on the host", image)
        };
        // The default network of libvirt ends at its host.
        if hosts.len() > 1 && (draft.network.is_none() || draft.gateway.is_none()) {
            checker.report("machines.network", "several hosts need a bridged `network` and its `gateway`");
        }
        let mut named = |key: &str, text: Option<&String>| {
            checker
                .read(key, text.map_or("default", String::as_str), "its name in libvirt", value::libvirt_name)
                .unwrap_or_default()
        };
        let (network, pool) =
            (named("machines.network", draft.network.as_ref()), named("machines.pool", draft.pool.as_ref()));
        Self {
            hosts,
            installer,
            gateway: draft.gateway.as_ref().and_then(|text| checker.ip("machines.gateway", text)),
            image: image.unwrap_or_default(),
            memory: checker.size_or("machines.memory", draft.memory.as_deref(), 2 << 30),
            cpus: draft.cpus.map(|cpus| cpus.max(1)),
            disk: checker.size_or("machines.disk", draft.disk.as_deref(), 20 << 30),
            network,
            pool,
        }
    }
}

impl Corosync {
    pub(super) fn of(file: &Draft, checker: &mut Checker) -> Self {
        let draft = file.corosync.clone().unwrap_or_default();
        let transport = checker.choice("corosync.transport", draft.transport.as_deref(), &["knet", "udpu"]);
        let token = checker.within("corosync.token", draft.token, " milliseconds", 1000..=60_000);
        let token = token.map_or(Self::default().token, |millis| Duration::from_millis(millis.into()));
        let qdevice = draft.qdevice.and_then(|text| checker.unique_ip("corosync.qdevice", &text));
        if qdevice.is_some_and(|address| address.is_loopback() || address.is_unspecified() || address.is_multicast()) {
            checker.report("corosync.qdevice", "write the IP address of a third machine");
        }
        if qdevice.is_some() && remaining_nodes(file).count() % 2 == 1 && !file.adopted {
            checker.report("corosync.qdevice", "only for an even number of nodes");
        }
        Self { udpu: transport == Some("udpu"), token, qdevice }
    }
}

/// The fence agent and the other devices.
pub(super) fn fencing(file: &Draft, checker: &mut Checker) -> (Option<Agent>, Vec<Fence>) {
    let first = file.fencing.as_ref().and_then(|draft| {
        let own = |index: usize| (format!("node.{index}.fence"), file.nodes[index].fence.clone());
        agent(file, ("fencing", &draft.agent, &draft.parameters), own, checker)
    });
    let mut fences: Vec<Fence> = Vec::new();
    for (index, draft) in file.fences.iter().enumerate() {
        let key = format!("fence.{index}");
        let name = checker.name(&format!("{key}.name"), &draft.name);
        checker.check_unique(&format!("{key}.name"), "fence", &draft.name);
        checker.within(&format!("{key}.level"), draft.level.map(u32::from), "", 1..=8);
        for name in draft.nodes.keys() {
            let known = |name: &str| position_among(name, file.nodes.iter().map(|node| &node.name), "node");
            checker.read(&format!("{key}.node"), name, "the name of a node", known);
        }
        let own = |index: usize| {
            let node = &file.nodes[index].name;
            (format!("{key}.node.{node}"), draft.nodes.get(node).cloned().unwrap_or_default())
        };
        let agent = agent(file, (&key, &draft.agent, &draft.parameters), own, checker);
        if let Some(same) = fences.iter().find(|fence| Some(&fence.agent) == agent.as_ref() && !file.adopted) {
            checker.report(format!("{key}.ip"), format!("the same device as {}", same.name));
        }
        fences.extend(name.zip(agent).map(|(name, agent)| Fence { name, level: draft.level.unwrap_or(2), agent }));
    }
    (first, fences)
}

/// An agent with its key in the file, its name and its parameters. `own`: the key and the parameters of a node.
fn agent(
    file: &Draft,
    (key, name, shared): (&str, &str, &Texts),
    own: impl Fn(usize) -> (String, Texts),
    checker: &mut Checker,
) -> Option<Agent> {
    let is_agent = |text: &str| match value::name(text.strip_prefix("stonith:").unwrap_or(text))? {
        name if name.starts_with("fence_") => Ok(name),
        name => Err(format!("not a fence agent; did you mean `fence_{}`?", name.trim_start_matches("fence-"))),
    };
    let name = checker.read(&format!("{key}.agent"), name, "the name of a fence agent: `fence_ipmilan`", is_agent)?;
    // The file of an adopted cluster says what its devices have.
    let is_compared = file.adopted && file.completion.is_none();
    let meant = |written: &Texts| if is_compared { written.clone() } else { as_meant(&name, written) };
    let mut shared = meant(shared);
    if !is_compared {
        encrypt(&name, &mut shared);
    }
    let mut agent = Agent { name: name.clone(), parameters: values(key, &shared, checker), nodes: BTreeMap::new() };
    let nodes =
        || file.nodes.iter().enumerate().filter(|(_, node)| !node.remove).map(|(index, node)| (&node.name, own(index)));
    agent.nodes = nodes().map(|(name, (key, own))| (name.clone(), values(&key, &meant(&own), checker))).collect();
    if is_compared {
        return Some(agent);
    }
    check_safe(key, &shared, checker);
    let some_have = |name: &str| agent.nodes.values().any(|own| own.contains_key(name));
    let outlet = if some_have("plug") { "plug" } else { "ip" };
    let is_needed = some_have("plug") || (some_have("ip") && !shared.contains_key("ip"));
    for (name, (key, own)) in nodes() {
        check_safe(&key, &own, checker);
        for (switch, _) in
            own.iter().filter(|(switch, value)| is_switched_off(switch, value) && shared.contains_key(*switch))
        {
            checker.report(format!("{key}.{switch}"), "it is on for all nodes: set it only for those that need it");
        }
        let key = format!("{key}.{outlet}");
        if let Some(other) = agent.shared_with(name) {
            checker.report(key, format!("two nodes have the same fence device: it is that of {other}"));
        } else if is_needed && !own.contains_key(outlet) {
            checker.report(key, "missing: other nodes have one");
        }
    }
    Some(agent)
}

/// Reports parameters with which a device would fence another node than its own, or none.
fn check_safe(key: &str, parameters: &Texts, checker: &mut Checker) {
    for (name, value) in parameters {
        let why = match name.as_str() {
            "pcmk_host_list" | "pcmk_host_map" | "pcmk_host_check" => {
                "could fence the wrong node: each node gets a device of its own; name its `ip` or `plug` instead"
            }
            name if Agent::ACTION.contains(&name) => {
                "Pacemaker sets the action; to leave a node off: pcmk_reboot_action = \"off\""
            }
            "pcmk_reboot_action" | "pcmk_off_action" if !["off", "reboot"].contains(&value.as_str()) => {
                "would not stop the node: use `off` or `reboot`"
            }
            _ => continue,
        };
        checker.report(format!("{key}.{name}"), why);
    }
}

impl Sbd {
    /// Whether a node is fenced by its watchdog, without a shared disk.
    pub fn is_diskless(&self) -> bool {
        self.devices.is_empty()
    }

    /// The shortest timeout in seconds. Corosync blocks for up to 30 s while it waits for the qdevice.
    pub(crate) const LEAST_WITH_QDEVICE: u32 = 35;

    pub(super) fn of(draft: &SbdDraft, has_qdevice: bool, checker: &mut Checker) -> Self {
        if draft.devices.len() > 3 {
            checker.report("sbd.devices", "at most 3 disks");
        }
        let devices: Vec<_> = draft.devices.iter().filter_map(|text| checker.device("sbd.devices", text)).collect();
        let (least, unit) =
            if has_qdevice { (Self::LEAST_WITH_QDEVICE, " seconds, with a qdevice") } else { (5, " seconds") };
        let timeout = checker.within("sbd.timeout", draft.timeout, unit, least..=120).unwrap_or(least);
        Self { devices, timeout, softdog: draft.softdog }
    }
}

impl Module {
    pub(super) fn of(draft: &DrbdDraft, checker: &mut Checker) -> Option<Self> {
        let plain = |more: &'static str| {
            move |text: &str| {
                if text.starts_with(['-', '.']) {
                    Err("must begin with a letter or a digit".to_owned())
                } else {
                    value::plain(text, more)
                }
            }
        };
        let number = |text: &str| match text.strip_prefix("drbd-").unwrap_or(text) {
            text if text.starts_with("9.") || text.starts_with("8.4.") => plain("-._")(text),
            _ => Err("not a version of DRBD: write for example `9.3.3`".to_owned()),
        };
        let version = checker.read("drbd.version", &draft.version, "a version such as `9.3.3`", number)?;
        let why = "a URL without a login, or an absolute path on the nodes";
        // Without `@`: a password in a URL would be in the plan and in the list of processes.
        let location = |text: &str| {
            if !text.contains('@') && (text.starts_with('/') || text.contains("://")) {
                plain("-._/:~+%")(text)
            } else {
                Err(format!("write {why}"))
            }
        };
        let source = match (&draft.git, &draft.tarball, draft.packages.as_slice()) {
            (Some(git), None, []) => {
                let tag = draft.tag.clone().unwrap_or_else(|| format!("drbd-{version}"));
                ModuleSource::Git(
                    checker.read("drbd.git", git, why, location)?,
                    checker.read("drbd.tag", &tag, "a tag", plain("-._/"))?,
                )
            }
            (None, Some(tarball), []) => {
                let sum = |text: &str| {
                    let is_sum = text.len() == 64 && text.chars().all(|c| c.is_ascii_hexdigit());
                    if is_sum { Ok(text.to_owned()) } else { Err("not a SHA-256 sum: write its 64 digits".to_owned()) }
                };
                let sum = checker.read(
                    "drbd.sha256",
                    draft.sha256.as_deref().unwrap_or_default(),
                    "the SHA-256 sum of the tarball",
                    sum,
                );
                ModuleSource::Tarball(checker.read("drbd.tarball", tarball, why, location)?, sum?)
            }
            (None, None, names @ [_, ..]) => ModuleSource::Packages(checker.packages("drbd.packages", names)),
            _ => {
                checker.report("drbd", "write exactly one of `git`, `tarball` and `packages`");
                return None;
            }
        };
        Some(Self { version, source, patch_server: draft.patch_server.unwrap_or(false) })
    }
}

fn values(key: &str, parameters: &Texts, checker: &mut Checker) -> BTreeMap<String, Value> {
    let mut values = BTreeMap::new();
    for (name, text) in parameters {
        let value = if let Some(path) = text.strip_prefix("file:") {
            let kind = if KEY_FILES.contains(&name.as_str()) { Secret::Key } else { Secret::File };
            Value::Secret(kind(path.to_owned()))
        } else if let Some(variable) = text.strip_prefix("env:") {
            Value::Secret(Secret::Env(variable.to_owned()))
        } else {
            if needs_reference(name) {
                checker.report(
                    format!("{key}.{name}"),
                    "a secret does not belong into this file: use `file:PATH` or `env:NAME`",
                );
            }
            Value::Plain(text.clone())
        };
        if value::name(name).is_err() {
            checker.report(key, format!("{}: not a parameter of a fence agent", quoted(name)));
        } else if text.chars().any(char::is_control) {
            checker.report(
                format!("{key}.{name}"),
                "its value contains a control character, such as a line break: remove it",
            );
        }
        values.insert(name.clone(), value);
    }
    values
}
