//! DRBD's fence handlers, which keep Pacemaker from promoting an old copy.

use super::Completer;
use super::handover::Handover;
use super::text::{has_drbd_resource, with_drbd_option};
use crate::completion::Part;
use crate::inventory::ConfiguredResource;
use crate::model::cluster::findings::failover::{FenceHandlers, handler_hangs};
use crate::model::{DrbdName, Text, argv};
use crate::plan::storage::HANDLER;
use crate::{Input, Job, Machine, MachineId};

const POLICY: &str = "resource-and-stonith";
const NO_POLICY: &str = "dont-care";

/// An option that a resource file needs.
struct NeededOption {
    section: &'static str,
    key: &'static str,
    value: String,
}

fn uses_quorum(file: &ConfiguredResource) -> bool {
    file.hosts().count() > 2 && file.option("quorum").is_some_and(|quorum| !matches!(quorum, "off" | "1"))
}

fn wrapper_path(handlers: &FenceHandlers) -> String {
    format!("/etc/hatui/crm-fence-peer{}", handlers.suffix)
}

/// What the file on a node lacks. A handler that the owner has written stays; one of drbd-utils for the other DRBD does not.
fn missing_options(file: &ConfiguredResource, machine: &Machine) -> Vec<NeededOption> {
    let handlers = FenceHandlers::of_module(&machine.drbd.module);
    let suffix = handlers.suffix;
    let handler = file.option("fence-peer");
    let [pacemaker, utils] =
        ["pacemaker", "drbd-utils"].map(|name| machine.packages.get(name).map(|version| Text::new(version)));
    let mut options: Vec<NeededOption> = Vec::new();
    let other = FenceHandlers::of_module(if machine.drbd.module.starts_with('9') { "8" } else { "9" }).suffix;
    let is_for_other_drbd = |key: &str, script: &str| {
        !machine.drbd.module.is_empty() && file.option(key) == Some(&format!("/usr/lib/drbd/{script}{other}"))
    };
    let unfence =
        |key| NeededOption { section: "handlers", key, value: format!("\"/usr/lib/drbd/crm-unfence-peer{suffix}\"") };
    let is_wrong = is_for_other_drbd("fence-peer", "crm-fence-peer");
    for key in ["unfence-peer", "after-resync-target"] {
        options.extend((is_wrong && is_for_other_drbd(key, "crm-unfence-peer")).then(|| unfence(key)));
    }
    let has_unfence = file.option("unfence-peer").is_some()
        || file.option("after-resync-target").is_some_and(|own| own.contains("unfence"));
    if !has_unfence && handler.is_none_or(|handler| handler.contains("crm-fence-peer")) {
        options.push(unfence(handlers.unfence));
    }
    let is_stock = handler == Some(&format!("/usr/lib/drbd/crm-fence-peer{suffix}"));
    if is_wrong
        || handler
            .is_none_or(|handler| is_stock && handler_hangs(handler, pacemaker.as_ref(), utils.as_ref()) == Some(true))
    {
        options.push(NeededOption {
            section: "handlers",
            key: "fence-peer",
            value: format!("\"bash {}\"", wrapper_path(&handlers)),
        });
    }
    if file.option("fencing").is_none_or(|policy| policy == NO_POLICY) {
        options.push(NeededOption { section: handlers.section, key: "fencing", value: POLICY.to_owned() });
    }
    options
}

impl Completer<'_, '_> {
    /// Why a resource cannot get the handlers that it lacks.
    pub(super) fn handler_obstacle(&self, file: &ConfiguredResource) -> Option<&'static str> {
        if uses_quorum(file) {
            return None;
        }
        for (index, machine) in self.planner.machines.iter().enumerate() {
            if file.hosts().all(|host| host != machine.name) {
                continue;
            }
            let Some(own) = self.planner.inventory.resource(index, &file.name) else {
                return Some("has no readable file on one of its nodes");
            };
            for option in missing_options(own, machine) {
                if file.hosts().count() != 2 {
                    return Some("needs DRBD's quorum for its three or more nodes");
                }
                if option.key == "after-resync-target"
                    && own.option(option.key).is_some_and(|own| !own.contains("unfence"))
                {
                    return Some("has another handler for after-resync-target");
                }
            }
        }
        None
    }

    /// Writes the wrapper where a resource file names it and it is missing or empty, as after a reinstallation. DRBD calls it already,
    /// so this needs neither a fencing nor the clone.
    pub(super) fn restore_handlers(&mut self) {
        let inventory = self.planner.inventory;
        for index in self.planner.spec.node_indexes() {
            for path in ["8", "9"].map(|module| wrapper_path(&FenceHandlers::of_module(module))) {
                let own_files =
                    inventory.distinct_resources().into_iter().filter_map(|file| inventory.resource(index, &file.name));
                let is_named = own_files
                    .filter_map(|file| file.option("fence-peer"))
                    .any(|command| command.split_whitespace().any(|word| word == path));
                let file = self.planner.machines[index].files.get(&path);
                let is_lost = file.is_none_or(|file| file.text.as_deref() == Some(""));
                if is_named && is_lost && self.offer(Part::Drbd) {
                    self.begin_change();
                    self.planner.write(index, &path, HANDLER, 0o644);
                    let node = self.node_names(&[index]);
                    self.record(Part::Drbd, format!("restore {path} on {node}"), format!("on {node}: rm {path}"));
                }
            }
        }
    }

    /// The handlers look for the clone, so they come after it.
    pub(super) fn add_handlers(&mut self, handovers: &[Handover<'_>]) {
        let inventory = self.planner.inventory;
        for file in inventory.distinct_resources() {
            let name = &file.name;
            if !self.will_manage(name, handovers) || uses_quorum(file) || DrbdName::other_meaning(name).is_some() {
                continue;
            }
            if let Some(why) = self.handler_obstacle(file) {
                self.leave_out(Part::Drbd, &format!("{name} {why}"), "");
                continue;
            }
            let mut undo: Option<String> = None;
            for index in self.planner.spec.node_indexes() {
                if let Some(own) = inventory.resource(index, name)
                    && own.disk(&self.planner.machines[index].name).is_some()
                {
                    undo = self.add_handlers_on(index, own).or(undo);
                }
            }
            if let Some(undo) = undo {
                self.record(Part::Drbd, format!("add the fence handlers to DRBD {name}"), undo);
            }
        }
    }

    /// Returns the undo; `None`: nothing changes.
    fn add_handlers_on(&mut self, index: usize, file: &ConfiguredResource) -> Option<String> {
        let name = &file.name;
        let machine = self.planner.machines[index].clone();
        let options = missing_options(file, &machine);
        let marker = format!("fencing-of-{name}");
        if (options.is_empty() && !self.planner.is_due(index, &marker)) || !self.offer_with_fencing(Part::Drbd) {
            return None;
        }
        let mut paths = machine.drbd_files().map(|(path, _)| path);
        let path = paths.find(|path| has_drbd_resource(machine.text(path).unwrap_or_default(), name))?;
        let mut text = machine.text(path)?.to_owned();
        let handlers = FenceHandlers::of_module(&machine.drbd.module);
        for option in &options {
            text = with_drbd_option(&text, name, option.section, option.key, &option.value)?;
            if option.key == "fence-peer" {
                self.planner.ensure_file(index, &wrapper_path(&handlers), HANDLER);
            }
        }
        self.planner.mark_due(index, &marker);
        let check: Vec<&str> =
            ["has_drbd_options", name].into_iter().chain(options.iter().map(|one| one.key)).collect();
        self.planner.amend(index, path, &text, &format!("set the fencing of {name}"), &check);
        // `adjust` would also detach or disconnect, if the owner has changed a disk or an address in the file.
        // The drbdadm of 8.4 passes no option of the file with this verb.
        let load = |policy: &str| {
            argv!["drbdadm", format!("{}-options", handlers.section), format!("--fencing={policy}"), name]
        };
        let old = file.option("fencing").unwrap_or(NO_POLICY);
        let job = Job::Run(load(if old == NO_POLICY { POLICY } else { old }), Input::Empty);
        self.planner.step(MachineId::Node(index), format!("load the fencing policy of {name}"), job, 1);
        self.planner.clear_marker(index, &marker);
        Some(format!(
            "on each node, remove the new lines from {path} (see {path}.before-hatui); if no fencing is left: {}",
            load(NO_POLICY)
        ))
    }
}
