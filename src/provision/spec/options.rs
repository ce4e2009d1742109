//! Checks the other sections of a cluster file: machines, Corosync, fencing and the DRBD module.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::check::{Checker, IDENTIFIER, identifier, path, remaining_nodes};
use super::{Agent, Corosync, Fence, Machines, Module, ModuleSource, Sbd, Secret, Value};
use crate::provision::{Draft, DrbdDraft, MachinesDraft, NodeDraft, SbdDraft};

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

fn host(text: &str, checker: &mut Checker) -> Option<String> {
    if text == "qemu:///system" {
        return None;
    }
    checker.read("machines.libvirt", text, "`qemu:///system`, or `qemu+ssh://USER@HOST/system`", |text| {
        ssh_host(text.strip_prefix("qemu+ssh://")?.strip_suffix("/system")?)
    })
}

pub(super) fn ssh_host(host: &str) -> Option<String> {
    let is_valid = !host.starts_with('-') && host.chars().all(|c| c.is_ascii_alphanumeric() || "-_.@:[]".contains(c));
    (is_valid && !host.is_empty()).then(|| host.to_owned())
}

impl Machines {
    pub(super) fn of(file: &Draft, draft: &MachinesDraft, checker: &mut Checker) -> Self {
        let hosts: Vec<_> = connections(file).into_iter().map(|text| host(text, checker)).collect();
        let image = |text: &str| {
            if text.contains('/') { path(text) } else { path(&format!("/{text}")).map(|_| text.to_owned()) }
        };
        let (mut installer, key) = (None, "machines.installer");
        let image = if let Some(text) = &draft.installer {
            installer = checker.read(key, text, "an absolute path on the host", path);
            if !draft.image.is_empty() {
                checker.report(key, "either `image` or `installer`");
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
            text.map_or(Some("default".to_owned()), |text| checker.read(key, text, IDENTIFIER, identifier))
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
        let transport = draft.transport.as_deref();
        if !matches!(transport, None | Some("knet" | "udpu")) {
            checker.report("corosync.transport", "`knet` (encrypted) or `udpu` (not encrypted)");
        }
        let token = checker.within("corosync.token", draft.token, "milliseconds", 1000..=60_000).unwrap_or(5000);
        let qdevice = draft.qdevice.and_then(|text| checker.unique_ip("corosync.qdevice", &text));
        if qdevice.is_some() && remaining_nodes(file).count() % 2 == 1 && !file.adopted {
            checker.report("corosync.qdevice", "only for an even number of nodes");
        }
        Self { udpu: transport == Some("udpu"), token: Duration::from_millis(u64::from(token)), qdevice }
    }
}

type Texts = BTreeMap<String, String>;

/// The fence agent and the other devices.
pub(super) fn fencing(file: &Draft, checker: &mut Checker) -> (Option<Agent>, Vec<Fence>) {
    let first = file.fencing.as_ref().and_then(|draft| {
        let own = |index: usize| (format!("node.{index}.fence"), file.nodes[index].fence.clone());
        agent(file, ("fencing", &draft.agent, &draft.parameters), own, checker)
    });
    let mut fences: Vec<Fence> = Vec::new();
    for (index, draft) in file.fences.iter().enumerate() {
        let key = format!("fence.{index}");
        let name = checker.read(&format!("{key}.name"), &draft.name, IDENTIFIER, identifier);
        checker.check_unique(&format!("{key}.name"), "fence", &draft.name);
        checker.within(&format!("{key}.level"), draft.level.map(u32::from), "a level", 1..=8);
        for name in draft.nodes.keys().filter(|name| file.nodes.iter().all(|node| node.name != **name)) {
            checker.report(format!("{key}.node"), format!("`{name}`: no such node"));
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
    let is_agent = |text: &str| identifier(text).filter(|name| name.starts_with("fence_"));
    let name = checker.read(&format!("{key}.agent"), name, "the name of a fence agent: `fence_ipmilan`", is_agent)?;
    let mut agent = Agent { name, parameters: values(key, shared, checker), nodes: BTreeMap::new() };
    let nodes =
        || file.nodes.iter().enumerate().filter(|(_, node)| !node.remove).map(|(index, node)| (&node.name, own(index)));
    agent.nodes = nodes().map(|(name, (key, own))| (name.clone(), values(&key, &own, checker))).collect();
    if file.adopted {
        return Some(agent);
    }
    check_safe(key, shared, checker);
    let some_have = |name: &str| agent.nodes.values().any(|own| own.contains_key(name));
    let outlet = if some_have("plug") { "plug" } else { "ip" };
    let is_needed = some_have("plug") || (some_have("ip") && !shared.contains_key("ip"));
    for (name, (key, own)) in nodes() {
        check_safe(&key, &own, checker);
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

    pub(super) fn of(draft: &SbdDraft, has_qdevice: bool, checker: &mut Checker) -> Self {
        if draft.devices.len() > 3 {
            checker.report("sbd.devices", "at most 3 disks");
        }
        let devices: Vec<_> = draft.devices.iter().filter_map(|text| checker.device("sbd.devices", text)).collect();
        // Corosync blocks for up to 30 s while it waits for the qdevice.
        let (least, unit) = if has_qdevice { (35, "with a qdevice: seconds") } else { (5, "seconds") };
        let timeout = checker.within("sbd.timeout", draft.timeout, unit, least..=120).unwrap_or(least);
        Self { devices, timeout, softdog: draft.softdog }
    }
}

impl Module {
    pub(super) fn of(draft: &DrbdDraft, checker: &mut Checker) -> Option<Self> {
        let plain = |more: &'static str| {
            move |text: &str| {
                let is_valid = text.chars().all(|c| c.is_ascii_alphanumeric() || "-._".contains(c) || more.contains(c));
                (is_valid && text.starts_with(|c: char| c.is_ascii_alphanumeric() || c == '/')).then(|| text.to_owned())
            }
        };
        let number = |text: &str| plain("")(text).filter(|text| text.starts_with("9.") || text.starts_with("8.4."));
        let version = checker.read("drbd.version", &draft.version, "a version such as `9.2.12`", number)?;
        // Without `@`: a password in a URL would be in the plan and in the list of processes.
        let location = |text: &str| plain("/:~+%")(text).filter(|text| text.starts_with('/') || text.contains("://"));
        let why = "a URL without a login, or an absolute path on the nodes";
        let source = match (&draft.git, &draft.tarball, draft.packages.as_slice()) {
            (Some(git), None, []) => {
                let tag = draft.tag.clone().unwrap_or_else(|| format!("drbd-{version}"));
                ModuleSource::Git(
                    checker.read("drbd.git", git, why, location)?,
                    checker.read("drbd.tag", &tag, "a tag", plain("/"))?,
                )
            }
            (None, Some(tarball), []) => {
                let sum = |text: &str| {
                    (text.len() == 64 && text.chars().all(|c| c.is_ascii_hexdigit())).then(|| text.to_owned())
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
                checker.report("drbd", "exactly one of `git`, `tarball` and `packages`");
                return None;
            }
        };
        Some(Self { version, source })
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
            if crate::provision::draft::is_secret(name) {
                checker.report(
                    format!("{key}.{name}"),
                    "a secret does not belong into this file: use `file:PATH` or `env:NAME`",
                );
            }
            Value::Plain(text.clone())
        };
        if identifier(name).is_none() || text.chars().any(char::is_control) {
            checker.report(format!("{key}.{name}"), "not a parameter of a fence agent");
        }
        values.insert(name.clone(), value);
    }
    values
}
