//! Where Pacemaker runs the services: a scheduler for volumes and what is mounted and started on them.

use std::collections::BTreeMap;

use super::replica::CopyData;
use super::{CommandOutput, SimulatedMachines};
use crate::pacemaker::xml::Element;
use crate::wire::Stepwise;

/// The resources of a configuration, without clones and groups around them.
fn primitives<'a>(element: &'a Element, found: &mut Vec<&'a Element>) {
    if element.name == "primitive" {
        found.push(element);
    }
    element.children.iter().for_each(|child| primitives(child, found));
}

/// The value of a name-value pair below an element.
pub(super) fn value<'a>(element: &'a Element, name: &str) -> Option<&'a str> {
    if element.name == "nvpair" && element.get("name") == Some(name) {
        return element.get("value");
    }
    element.children.iter().find_map(|child| value(child, name))
}

fn has_type(element: &Element, kind: &str) -> bool {
    element.get("type") == Some(kind)
}

pub(super) fn resources(configuration: &Element) -> impl Iterator<Item = &Element> {
    Stepwise(configuration.child("resources").into_iter().flat_map(|all| &all.children))
}

fn constraints<'a>(configuration: &'a Element, kind: &'a str) -> impl Iterator<Item = &'a Element> {
    configuration.child("constraints").into_iter().flat_map(move |all| all.all(kind))
}

/// Whether a location constraint names a node, or has a rule against all nodes but another one.
fn excludes(ban: &Element, node: &str) -> bool {
    let mut tests = ban.all("rule").flat_map(|rule| rule.all("expression"));
    ban.get("node") == Some(node)
        || tests.any(|test| test.get("attribute") == Some("#uname") && test.get("value") != Some(node))
}

/// The volumes with their clones, as far as those are managed.
fn volumes(configuration: &Element) -> impl Iterator<Item = (&str, &Element)> {
    let managed = resources(configuration).filter(|clone| value(clone, "is-managed") != Some("false"));
    managed.filter_map(|clone| Some((value(clone, "drbd_resource")?, clone)))
}

/// The primitives that must run where a clone is promoted.
fn colocated_resources<'a>(configuration: &'a Element, clone: &Element) -> Vec<&'a Element> {
    let colocations = constraints(configuration, "rsc_colocation").filter(|colocation| {
        colocation.get("with-rsc") == clone.get("id")
            && matches!(colocation.get("with-rsc-role"), Some("Promoted" | "Master"))
    });
    let mut all = Vec::new();
    for colocation in colocations {
        resources(configuration)
            .filter(|resource| resource.get("id") == colocation.get("rsc"))
            .for_each(|resource| primitives(resource, &mut all));
    }
    all
}

impl SimulatedMachines {
    /// The node of the first service if all services run, or why one does not.
    pub fn service(&self) -> Result<&str, &str> {
        let first = self.active.values().next().filter(|_| self.idle_reason.is_empty());
        first.map(|at| self.machines[*at].name.as_str()).ok_or(self.idle_reason.as_str())
    }

    /// Whether the service of a volume runs on a machine.
    pub(super) fn serves(&self, at: usize, volume: &str) -> bool {
        self.active.get(volume) == Some(&at)
    }

    fn configuration(&self, at: usize) -> Option<&Element> {
        self.machines[at].cib.as_ref()?.child("configuration")
    }

    /// The volumes that Pacemaker manages on a machine, and whether each may run there.
    fn managed(&self, at: usize) -> Vec<(String, bool)> {
        let all = self.configuration(at).into_iter().flat_map(volumes);
        let is_stopped = self.configuration(at).is_some_and(|cib| value(cib, "stop-all-resources") == Some("true"));
        let is_banned = |clone: &Element| {
            let mut bans = self.configuration(at).into_iter().flat_map(|cib| constraints(cib, "rsc_location"));
            bans.any(|ban| {
                ban.get("rsc") == clone.get("id")
                    && ban.get("node") == Some(&self.machines[at].name)
                    && ban.get("role").is_none()
            })
        };
        all.map(|(name, clone)| {
            (name.to_owned(), value(clone, "target-role") != Some("Stopped") && !is_banned(clone) && !is_stopped)
        })
        .collect()
    }

    /// Lets the cluster start, move or stop the services.
    pub(super) fn schedule(&mut self) {
        let quorate: Vec<_> =
            (0..self.machines.len()).filter(|at| !self.online(*at).is_empty() && self.is_quorate(*at)).collect();
        for &at in &quorate {
            self.start_replicas(at);
        }
        let mut active = BTreeMap::new();
        let mut idle = Vec::new();
        // A node that is still joining has its own, older configuration.
        let joined = quorate.iter().find(|at| self.online(**at).contains(at));
        if let Some((at, cib)) = joined.and_then(|at| Some((*at, self.configuration(*at)?))) {
            for (name, clone) in volumes(cib) {
                match self.choose_node(at, cib, name, clone) {
                    Ok(at) => drop(active.insert(name.to_owned(), at)),
                    Err(why) => idle.push(why),
                }
            }
        }
        let nothing = if quorate.is_empty() { "no nodes with quorum" } else { "no resources" };
        self.idle_reason = if idle.is_empty() && active.is_empty() { nothing.to_owned() } else { idle.join("; ") };
        for (name, at) in core::mem::replace(&mut self.active, active.clone()) {
            self.outages += usize::from(!self.serves(at, &name));
            self.set_role(at, &name, false);
        }
        for (name, at) in active {
            self.set_role(at, &name, true);
            if let Some(own) = &mut self.machines[at].by_hand {
                own.mounts.remove(&name);
            }
            self.check_hidden_data(at);
            let hidden = self.machines[at].used_folders.iter().find(|folder| self.mounted(at, folder).is_some());
            if let Some(folder) = hidden {
                self.record_violation(4, format!("{}: a volume hides the files in {folder}", self.machines[at].name));
            }
        }
    }

    /// The agent of DRBD brings its resources up or down.
    fn start_replicas(&mut self, at: usize) {
        for (name, is_enabled) in self.managed(at) {
            if !is_enabled {
                self.machines[at].replicas.remove(&name);
            } else if !self.machines[at].replicas.contains_key(&name)
                && let Some(backing) = self.machines[at].backing(&name)
            {
                self.bring_up(at, &name, false, backing);
            }
        }
    }

    /// Pacemaker stops its resources before it ends.
    pub(super) fn stop_replicas(&mut self, at: usize) {
        for (name, _) in self.managed(at) {
            self.machines[at].replicas.remove(&name);
        }
    }

    /// The machine for the service of a volume, or why there is none.
    fn choose_node(&self, dc: usize, cib: &Element, name: &str, clone: &Element) -> Result<usize, String> {
        let has_sbd = value(cib, "stonith-watchdog-timeout").is_some()
            || resources(cib).any(|element| has_type(element, "fence_sbd"));
        let has_device = has_sbd || resources(cib).any(|element| element.get("class") == Some("stonith"));
        let is_disabled = value(cib, "stonith-enabled") == Some("false");
        // Only an owner may run services without fencing.
        if (is_disabled && self.machines[dc].by_hand.is_none()) || (!is_disabled && !has_device) {
            return Err("no fencing: nothing starts".to_owned());
        }
        if has_sbd && !self.online(dc).iter().all(|at| self.machines[*at].runs("sbd.service")) {
            return Err("SBD is configured, but does not run".to_owned());
        }
        if !is_disabled && let Some(name) = self.unclean_node(dc) {
            return Err(format!("{name} is UNCLEAN and cannot be fenced"));
        }
        let colocated = colocated_resources(cib, clone);
        if colocated.is_empty() {
            return Err("the resources can run without the volume: no colocation with its promoted copy".to_owned());
        }
        if !constraints(cib, "rsc_order")
            .any(|element| element.get("first") == clone.get("id") && element.get("first-action") == Some("promote"))
        {
            return Err("the file system can start before the volume: no order after its promotion".to_owned());
        }
        if value(clone, "notify") != Some("true") || value(clone, "promotable") != Some("true") {
            return Err("the DRBD agent needs a promotable clone with notify=true".to_owned());
        }
        let (mut why, mut service) = (String::new(), Vec::new());
        primitives(clone, &mut service);
        service.extend(colocated);
        let mut nodes = self.online(dc);
        let tied = constraints(cib, "rsc_colocation").filter(|tie| tie.get("with-rsc") == clone.get("id"));
        let ids: Vec<_> = tied.map(|tie| tie.get("rsc")).chain([clone.get("id")]).collect();
        nodes.retain(|at| {
            !constraints(cib, "rsc_location")
                .any(|ban| ids.contains(&ban.get("rsc")) && excludes(ban, &self.machines[*at].name))
        });
        nodes.sort_by_key(|at| !self.serves(*at, name));
        for at in nodes {
            match (0..service.len()).find_map(|next| self.start_error(at, name, service[next], &service[..next])) {
                None => return Ok(at),
                Some(reason) => why = format!("{}: {reason}", self.machines[at].name),
            }
        }
        Err(why)
    }

    /// A configured node without a machine: Pacemaker must fence it first, and cannot.
    pub(super) fn unclean_node(&self, at: usize) -> Option<&str> {
        let nodes = self.machines[at].cib.as_ref()?.child("configuration")?.child("nodes")?;
        let mut names = nodes.children.iter().filter_map(|node| node.get("uname"));
        names.find(|name| self.machines.iter().all(|machine| machine.name != *name))
    }

    /// Why a resource cannot start on a machine.
    fn start_error(&self, at: usize, name: &str, resource: &Element, started: &[&Element]) -> Option<String> {
        let machine = &self.machines[at];
        let parameter = |name: &str| value(resource, name).unwrap_or_default();
        let volume = machine.replicas.get_key_value(name);
        let stored = |path: &str| machine.copy(name)?.directories.get(path);
        match resource.get("type").unwrap_or_default() {
            "drbd" => {
                let others = (0..self.machines.len()).filter(|other| *other != at && !self.serves(*other, name));
                let mut up = others.filter_map(|other| self.machines[other].replicas.get(name));
                if up.any(|up| up.is_primary) {
                    return Some(format!("{name} is still Primary on the other node"));
                }
                let Some(data) = machine.copy(name) else { return Some(format!("{name} cannot start")) };
                (!self.may_promote(at, name, data)).then(|| format!("{name} has no UpToDate data"))
            }
            "Filesystem" if parameter("options") == "bind" => {
                let Some(data) = stored(parameter("device")) else {
                    return Some("special device does not exist".to_owned());
                };
                let user = machine.users.get("mysql").filter(|_| parameter("directory") == "/var/lib/mysql");
                user.is_some_and(|id| *id != data.owner).then(|| "Permission denied".to_owned())
            }
            "hatui-postgresql" => {
                let unit = machine.text("/etc/systemd/system/hatui-postgresql.service");
                let data = unit.split_whitespace().skip_while(|word| *word != "-D").nth(1).and_then(stored);
                let is_writable = data.is_some_and(|data| machine.users.get("postgres") == Some(&data.owner));
                let is_ready = is_writable && machine.files.contains_key("/etc/hatui/postgresql.conf");
                let is_free = !machine.runs("postgresql@15-main.service");
                (!is_ready || !is_free).then(|| "Failed to start hatui-postgresql.service".to_owned())
            }
            "Filesystem" => {
                let (folder, kind) = (parameter("directory"), parameter("fstype"));
                let found =
                    volume.filter(|(_, up)| up.device == parameter("device")).and_then(|(name, _)| machine.copy(name));
                let found = found.and_then(|data| data.filesystem.as_deref()).unwrap_or("nothing");
                if found != kind {
                    return Some(format!("{} has {found}, not {kind}", parameter("device")));
                }
                (!machine.folders.contains(folder)).then(|| format!("Couldn't find directory [{folder}]"))
            }
            unit if resource.get("class") == Some("systemd") => {
                let name = format!("{}.service", unit.trim_end_matches(".service"));
                if machine
                    .fails_assertion(&name, |path| started.iter().any(|mount| value(mount, "directory") == Some(path)))
                {
                    return Some(format!("Assertion failed on job for {name}"));
                }
                let has_file = machine.files.contains_key(&format!("/etc/systemd/system/{name}"));
                (!has_file && !machine.units.contains_key(&name)).then(|| format!("Unit {name} not found"))
            }
            _ => None,
        }
    }

    /// Whether DRBD accepts a promotion. With the fencing handlers, an older copy is outdated and cannot be promoted.
    fn may_promote(&self, at: usize, name: &str, data: &CopyData) -> bool {
        let text = self.machines[at].text(&format!("/etc/drbd.d/{name}.res"));
        let is_fenced = text.contains("resource-and-stonith") && text.contains("crm-fence-peer");
        if self.machines[at].uses_quorum(name) {
            let has_quorum = self.machines[at].replicas.get(name).is_some_and(|up| up.has_quorum);
            let mut peers = self.peers(at, name).into_iter().filter_map(|peer| self.machines[peer].copy(name));
            return data.is_complete && has_quorum && peers.all(|peer| data.writes.is_superset(&peer.writes));
        }
        let is_current = self.acknowledged.get(name).is_none_or(|writes| data.writes.is_superset(writes));
        data.is_complete && (is_current || !is_fenced)
    }

    /// The service writes a record, which is acknowledged when all connected copies have it.
    pub(super) fn write_record(&mut self) {
        let mut writers: Vec<(String, usize)> = self.active.clone().into_iter().collect();
        for (at, machine) in self.machines.iter().enumerate() {
            writers.extend(machine.hand_mounts().map(|(name, _)| (name.clone(), at)));
        }
        for (name, at) in writers {
            let record = 1 + self
                .acknowledged
                .values()
                .chain(&self.abandoned)
                .map(std::collections::BTreeSet::len)
                .sum::<usize>();
            self.replicate(at, &name, |data| data.writes.extend([record]));
            self.acknowledged.entry(name).or_default().insert(record);
        }
    }

    /// The addresses of the services that run on this machine, with their prefix lengths.
    pub(super) fn service_addresses(&self, at: usize) -> Vec<(&str, &str)> {
        let Some(cib) = self.configuration(at) else { return Vec::new() };
        let all = volumes(cib)
            .filter(|(name, _)| self.serves(at, name))
            .flat_map(|(_, clone)| colocated_resources(cib, clone));
        all.filter_map(|resource| Some((value(resource, "ip")?, value(resource, "cidr_netmask").unwrap_or("24"))))
            .collect()
    }

    /// The device that a service has mounted on a folder of this machine.
    pub(super) fn mounted(&self, at: usize, folder: &str) -> Option<&str> {
        let cib = self.configuration(at)?;
        let all = volumes(cib)
            .filter(|(name, _)| self.serves(at, name))
            .flat_map(|(_, clone)| colocated_resources(cib, clone));
        all.filter(|resource| value(resource, "directory") == Some(folder))
            .find_map(|resource| value(resource, "device"))
    }

    /// `crm_resource --wait`.
    pub(super) fn wait_for_cluster(&self, at: usize) -> CommandOutput {
        if self.online(at).is_empty() {
            return CommandOutput::failed(
                102,
                "crm_resource: Could not connect to the cluster: Transport endpoint is not connected\n",
            );
        }
        match self.unclean_node(at) {
            Some(name) => {
                CommandOutput::failed(124, format!("Pending actions:\n\tAction 1: reboot {name} on {name}\n"))
            }
            None => CommandOutput::ok("", 5),
        }
    }
}
