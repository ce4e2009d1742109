//! SBD: a watchdog resets a node that has lost its quorum, or that finds a fence message on a shared disk.

use super::{Level, Planner, cluster, erase, fencing};
use crate::spec::Spec;
use crate::wire::Argv;
use crate::{ExpectedDisk, Job, Machine, MachineId, Sbd};

const TIMEOUT: &str = "/etc/systemd/system/sbd.service.d/hatui.conf";
const DRIVER: &str = "/etc/systemd/system/sbd.service.d/hatui-watchdog.conf";

impl Sbd {
    /// After this time a node counts as reset, in seconds.
    pub(super) fn reset_wait(&self) -> u32 {
        2 * self.timeout
    }
}

/// How long SBD delays the start of the cluster, in seconds. A node must not be back before it counts as fenced.
pub(super) fn start_delay(spec: &Spec) -> u32 {
    spec.sbd.as_ref().map_or(0, |sbd| fencing::detection_time(spec) + fencing::delay(spec) + sbd.reset_wait())
}

fn config(spec: &Spec, sbd: &Sbd) -> String {
    let devices = if sbd.is_diskless() { String::new() } else { format!("SBD_DEVICE=\"{}\"\n", sbd.devices.join(";")) };
    format!(
        "# Written by hatui.\n{devices}SBD_PACEMAKER=yes\nSBD_STARTMODE=always\nSBD_DELAY_START={}\n\
         SBD_WATCHDOG_DEV=/dev/watchdog\nSBD_WATCHDOG_TIMEOUT={}\nSBD_SYNC_RESOURCE_STARTUP=yes\n",
        start_delay(spec),
        sbd.timeout
    )
}

/// Whether SBD must start on a machine, which it can only do with Corosync. The delay of its next start does not matter.
pub(super) fn needs_restart(spec: &Spec, machine: &Machine) -> bool {
    let Some(sbd) = &spec.sbd else { return false };
    let matters = |line: &&str| line.starts_with("SBD_DEVICE") || line.starts_with("SBD_WATCHDOG");
    let current = machine.text(machine.sbd_config()).unwrap_or_default().lines().filter(matters);
    !machine.unit("sbd").active || current.ne(config(spec, sbd).lines().filter(matters))
}

/// Checks the watchdogs, and creates the headers on the shared disks.
pub(super) fn prepare(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let Some(sbd) = &spec.sbd else { return };
    if sbd.softdog || planner.machines.iter().any(|machine| machine.watchdog.as_deref() == Some("Software Watchdog")) {
        let what = "software watchdog: a node with a frozen kernel counts as fenced, but is not reset";
        planner.check(Level::Warning, None, what, "use a hardware watchdog");
    }
    for index in spec.node_indexes() {
        let (machine, place) = (planner.machines[index].clone(), MachineId::Node(index));
        // The sbd package enables its unit. With the configuration of the package, Corosync may not start after a reboot.
        if !machine.files.contains_key(TIMEOUT)
            && (!machine.packages.contains_key("sbd") || machine.unit("sbd").enabled)
        {
            planner.step(place, "disable SBD until it is configured", Job::run("systemctl", &["disable", "sbd"]), 1);
        }
        if machine.watchdog.is_none() && sbd.softdog {
            planner.step(place, "load the software watchdog", Job::run("modprobe", &["softdog"]), 1);
        } else if machine.watchdog.is_none() && planner.facts.machine(place).is_some() {
            planner.refuse(
                index,
                "no watchdog: /dev/watchdog is missing",
                "load its driver, or under [sbd]: softdog = true",
            );
        }
        for name in &sbd.devices {
            match machine.disk(name) {
                None if planner.facts.machine(place).is_none() => {
                    let what = format!("no disk {name} for SBD: apply stops after the first boot");
                    let fix = "attach the shared disk at that point, and apply again";
                    planner.check(Level::Warning, Some(&spec.nodes[index].name), what, fix);
                }
                None => planner.refuse(index, format!("no disk {name} for SBD"), "attach the shared disk to all nodes"),
                Some(disk) if disk.is_free() => {}
                Some(disk) if disk.signatures == ["sbd"] && is_own(planner, name) => {}
                Some(disk) => {
                    let what = format!(
                        "cannot use disk {name} for SBD: {}",
                        [&disk.signatures[..], &disk.used].concat().join(", ")
                    );
                    let clear = if disk.signatures == ["sbd"] {
                        format!("; {}", clear_header_hint(name))
                    } else {
                        String::new()
                    };
                    planner.refuse(index, what, format!("use a blank disk{clear}"));
                }
            }
        }
    }
    for name in &sbd.devices {
        create(planner, sbd, name);
    }
}

/// The hint for removing the SBD header, which `wipefs` does not recognize.
pub(super) fn clear_header_hint(disk: &str) -> String {
    format!("if no cluster uses it: dd if=/dev/zero of={disk} bs=4096 count=1 oflag=direct")
}

/// The file that records the timeout in the header that hatui wrote to a disk.
fn marker_path(disk: &str) -> String {
    format!("/etc/hatui/sbd{}", disk.replace('/', "-"))
}

fn is_own(planner: &Planner<'_>, disk: &str) -> bool {
    planner.machines.iter().any(|machine| machine.files.contains_key(&marker_path(disk)))
}

/// Writes the header on one node. All others must see it then.
fn create(planner: &mut Planner<'_>, sbd: &Sbd, name: &str) {
    let (spec, path, text) = (planner.spec, marker_path(name), format!("timeout = {}\n", sbd.timeout));
    let blank: Vec<_> = spec
        .node_indexes()
        .filter_map(|index| {
            Some((index, ExpectedDisk::of(planner.machines[index].disk(name).filter(|disk| disk.is_free())?)))
        })
        .collect();
    let is_new = blank.len() == spec.nodes.len();
    let old = planner.machines.iter().find_map(|machine| machine.text(&path)).filter(|old| !is_new && *old != text);
    if let Some(old) = old.map(|old| old.trim().to_owned()) {
        let what = format!("the timeout of SBD is in the header of {name}, and cannot change");
        planner.check(Level::Refused, None, what, format!("under [sbd]: {old}, or a new disk"));
    }
    for index in spec.node_indexes() {
        planner.ensure_file(index, &path, &text);
    }
    match blank.into_iter().next() {
        Some((index, blank)) if is_new => {
            erase::wipe_if_permitted(planner, index, name);
            let argv = Argv::new("sbd").args([
                "-d",
                name,
                "-1",
                &sbd.timeout.to_string(),
                "-4",
                &sbd.reset_wait().to_string(),
                "create",
            ]);
            planner.step(
                MachineId::Node(index),
                format!("create the SBD header on {name}"),
                Job::Erase(blank, argv),
                2,
            );
        }
        Some((index, _)) => {
            planner.refuse(
                index,
                format!("{name} is not shared: only here it is blank"),
                "attach one disk to all nodes",
            );
        }
        None => {}
    }
}

/// Lets SBD start with Corosync.
pub(super) fn enable(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    let Some(sbd) = &spec.sbd else { return };
    let text = config(spec, sbd);
    // Ubuntu does not load watchdogs at boot.
    let load = if sbd.softdog { "ExecStartPre=/sbin/modprobe softdog\n" } else { "" };
    let unit = format!("# Written by hatui.\n[Service]\nTimeoutStartSec={}\n{load}", start_delay(spec) + 90);
    for index in spec.node_indexes() {
        load_driver_at_boot(planner, index, sbd);
        let path = planner.machines[index].sbd_config();
        // The last step shows that the others have run.
        if planner.ensure_file(index, TIMEOUT, &unit).is_some()
            || planner.machines[index].text(path) != Some(&text)
            || !planner.machines[index].unit("sbd").enabled
        {
            planner.step(MachineId::Node(index), "start SBD with Corosync", cluster::enable(&["sbd"]), 1);
            planner.write(index, path, &text, 0o644);
        }
    }
}

/// Ubuntu blacklists all watchdog drivers, and `modules-load.d` obeys that. Without the driver, SBD and Corosync do not start.
fn load_driver_at_boot(planner: &mut Planner<'_>, node_index: usize, sbd: &Sbd) {
    let Some(driver) = &planner.machines[node_index].watchdog_driver else { return };
    let is_loaded_anyway = sbd.softdog && driver == "softdog";
    if planner.adds_precautions() && !is_loaded_anyway {
        let text = format!("# Written by hatui.\n[Service]\nExecStartPre=-/sbin/modprobe {driver}\n");
        planner.ensure_file(node_index, DRIVER, &text);
    }
}

/// Disables an SBD that is not wanted any more, after Pacemaker has stopped relying on it.
pub(super) fn retire(planner: &mut Planner<'_>) {
    let spec = planner.spec;
    for index in spec.node_indexes().filter(|_| spec.sbd.is_none()) {
        if planner.machines[index].files.contains_key(TIMEOUT) {
            let what = "SBD runs until Corosync stops: keep its disks attached until then";
            planner.check(Level::Warning, Some(&spec.nodes[index].name), what, "reboot one node at a time");
            planner.step(MachineId::Node(index), "disable SBD", Job::run("systemctl", &["disable", "sbd"]), 1);
            planner.remove(index, &[planner.machines[index].sbd_config(), DRIVER, TIMEOUT]);
        }
    }
}
