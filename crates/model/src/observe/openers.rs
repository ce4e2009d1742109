//! What keeps the DRBD devices and the file systems of a node open: the program that reads it there, and its output → the model's types.

use std::collections::BTreeMap;

use super::node_program;
use crate::model::tools::drbd::openers::{NodeOpeners, OpenProgram, Opener, OpenerKind, ProgramOwner};
use crate::model::tools::known_agents::program_of;
use crate::model::{DrbdName, Primitive, Text, View};
use crate::wire::Argv;

/// Begins the device number of each DRBD device.
const MAJOR: &str = "147:";

/// The programs whose processes systemd puts into units of their own: a part of the program's name, and the starts of those units.
const DELEGATED: [(&str, &[&str]); 5] = [
    ("nfs", &["nfs", "rpc-", "fsidd"]),
    ("virsh", &["machine-", "virtlogd", "virtlockd"]),
    ("docker", &["docker-"]),
    ("podman", &["libpod-"]),
    ("lxc", &["lxc"]),
];

pub fn argv() -> Argv {
    node_program("hatui-openers", include_str!("openers.sh"))
}

/// The openers in the output of a node. Its view has the resource of each minor number.
pub fn read(output: &[u8], view: &View, running: &[&Primitive]) -> NodeOpeners {
    let resources = view.drbd.iter().flat_map(|status| &status.value.resources);
    let minors =
        resources.flat_map(|(name, own)| own.volumes.values().filter_map(move |volume| Some((volume.minor?, name))));
    let minors = minors.collect();
    let output = String::from_utf8_lossy(output);
    let (of_devices, of_programs) = output.split_once("programs:\n").unwrap_or((&output, ""));

    let programs: Vec<_> = of_programs.lines().filter_map(|line| program(line, running)).collect();
    let mut devices: Vec<_> = of_devices.lines().filter_map(|line| opener(line, &minors)).collect();
    devices.extend(programs.iter().filter_map(|program| device_user(program, &minors)));
    let programs = match of_programs.lines().last() {
        Some("complete") => Ok(programs),
        Some("hidden") => Err(Text::new("that needs root")),
        _ => Err(Text::new("timed out")),
    };
    NodeOpeners { devices, programs }
}

fn program(line: &str, running: &[&Primitive]) -> Option<OpenProgram> {
    let [pid, name, unit, instance, place] = line.splitn(5, '\t').collect::<Vec<_>>()[..] else { return None };
    let instance = instance.split(':').next().unwrap_or_default();
    let by_instance = running.iter().find(|part| part.id.without_instance() == instance);
    let owner = match by_instance.or_else(|| running.iter().find(|part| runs_in(&part.agent, unit))) {
        Some(part) => ProgramOwner::Resource(part.id.clone()),
        None if instance.is_empty() && unit.starts_with("pacemaker") => ProgramOwner::SomeResource,
        None => ProgramOwner::Outside,
    };
    let below = place.strip_prefix("below:");
    let (place, is_below) = (Text::new(below.unwrap_or(place)), below.is_some());
    Some(OpenProgram { pid: pid.parse().ok()?, name: Text::new(name), place, is_below, owner })
}

/// Whether the stop of a resource with this agent ends a unit of systemd. `postgresql` ends its instances too.
fn runs_in(agent: &str, unit: &str) -> bool {
    let Some((class, name)) = agent.split_once(':') else { return false };
    let is_own = matches!(class, "systemd" | "service" | "lsb")
        && unit.strip_prefix(name).is_some_and(|rest| rest.is_empty() || rest == ".service" || rest.starts_with('@'));
    let mut delegated =
        DELEGATED.iter().filter(|(part, _)| program_of(name).contains(part)).flat_map(|(_, units)| *units);
    is_own || delegated.any(|start| unit.starts_with(start))
}

fn device_user(program: &OpenProgram, minors: &BTreeMap<u32, &DrbdName>) -> Option<Opener> {
    let minor = program.place.strip_prefix("/dev/drbd")?.parse().ok()?;
    // udev probes a device for a moment after each change.
    let is_outside = program.owner == ProgramOwner::Outside && !program.name.contains("udev");
    let resource = (*minors.get(&minor).filter(|_| is_outside)?).clone();
    Some(Opener { resource, minor, kind: OpenerKind::Program, place: program.to_string().into() })
}

fn opener(line: &str, minors: &BTreeMap<u32, &DrbdName>) -> Option<Opener> {
    if let Some(path) = line.strip_prefix("/sys/block/drbd") {
        let minor = path.split_once('/')?.0.parse().ok()?;
        let resource = (*minors.get(&minor)?).clone();
        return Some(Opener {
            resource,
            minor,
            kind: OpenerKind::MappedDevice,
            place: Text::new(path.split_once(':')?.1),
        });
    }

    let (mount, file_system) = line.split_once(" - ")?;
    let [_, _, device, "/", directory, ..] = mount.split(' ').collect::<Vec<_>>()[..] else { return None };
    // Btrfs has device numbers of its own.
    let minor = device.strip_prefix(MAJOR).or_else(|| file_system.split(' ').nth(1)?.strip_prefix("/dev/drbd"))?;
    let minor = minor.parse().ok()?;
    let resource = (*minors.get(&minor)?).clone();
    Some(Opener { resource, minor, kind: OpenerKind::Mount, place: Text::from(directory.replace("\\040", " ")) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn unit_belongs_to_the_resource_that_stops_it() {
        for (agent, unit, is_own) in [
            ("systemd:nginx", "nginx.service", true),
            ("systemd:nginx.service", "nginx.service", true),
            ("systemd:postgresql", "postgresql@17-main.service", true),
            ("systemd:hatui-nfs", "nfsdcld.service", true),
            ("ocf:heartbeat:VirtualDomain", "machine-qemu-1-db.scope", true),
            ("systemd:nginx", "nginx-backup.service", false),
            ("ocf:heartbeat:nginx", "session-4.scope", false),
            ("systemd:nginx", "", false),
        ] {
            assert_eq!(runs_in(agent, unit), is_own, "{agent} {unit}");
        }
    }

    #[test]
    fn whole_mounts_and_mapped_devices_of_known_minors_are_openers() {
        let store = DrbdName::new("store");
        for (line, place) in [
            (r"36 25 147:1 / /srv/my\040data rw shared:1 - ext4 /dev/drbd1 rw", Some("/srv/my data")),
            ("36 25 0:50 / /mnt rw - btrfs /dev/drbd1 rw", Some("/mnt")),
            ("/sys/block/drbd1/holders/dm-3/dm/name:data-www", Some("data-www")),
            ("36 25 147:1 /nfs /var/lib/nfs rw - ext4 /dev/drbd1 rw", None),
            ("36 25 147:10 / /mnt rw - ext4 /dev/drbd10 rw", None),
        ] {
            let found = opener(line, &BTreeMap::from([(1, &store)]));
            assert_eq!(found.as_ref().map(|found| found.place.as_str()), place, "{line}");
        }
    }
}
