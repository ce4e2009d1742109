//! The programs that report the facts, and their frames.

use core::net::{IpAddr, SocketAddr};
use core::time::Duration;
use std::collections::BTreeSet;

use hatui_parsers::frame::{Bounds, Frame, Item, Nonce, WatchFrames};
use ipnet::IpNet;

use super::firewalld::Zones;
use super::{
    Address, AptSource, CarriedFile, ClosedFolder, CopyMetadata, Disk, DiskLayer, Domain, DrbdCopy, File, FileRights,
    Host, HostUser, Installer, LoginObstacle, Machine, MirrorAnswer, Mount, Parameter, PastFencing, PathContent,
    ResourceFailures, Selinux, Unit,
};
use crate::format::{MACHINE_METADATA, NewerFormat};
use crate::input::value;
use crate::model::Version;
use crate::observe::node_program;
use crate::spec::{Service, Spec};
use crate::wire::{Argv, Stamp};
use crate::{Medium, kinds, os, pool, signature};

/// The program on a machine.
const PROGRAM: &str = concat!(
    include_str!("../common.sh"),
    include_str!("../os/debian.sh"),
    include_str!("../os/mirror.sh"),
    include_str!("../kinds/links.sh"),
    include_str!("data.sh"),
    include_str!("../facts.sh")
);

/// The program on a libvirt host.
const HOST_PROGRAM: &str = concat!(
    include_str!("../common.sh"),
    include_str!("../os/debian.sh"),
    include_str!("../os/mirror.sh"),
    include_str!("../host.sh"),
    include_str!("../facts.sh")
);

/// The command that prints the facts of a machine, with those about the names, addresses, units, packages and fence agents of
/// a specification.
pub fn facts_argv(nonce: &str, spec: Option<&Spec>) -> Argv {
    let lists = spec.map(|spec| {
        let services = || spec.volumes.iter().map(|volume| &volume.service);
        let mut units: Vec<_> = services().flat_map(Service::all_units).map(str::to_owned).collect();
        for kind in services().filter_map(Service::ready) {
            units.extend(kinds::SYSTEMS.into_iter().flat_map(|os| kind.displaced_units(os)).collect::<BTreeSet<_>>());
        }
        if let Some(completion) = spec.completion() {
            units.extend(completion.units.iter().cloned().chain(["dlm".to_owned()]));
        }
        units.extend(spec.origin.units.iter().cloned());
        let of_systems = |service: &Service| kinds::SYSTEMS.map(|os| service.all_packages(os)).concat();
        let mut packages = Vec::from_iter(services().flat_map(of_systems).collect::<BTreeSet<_>>());
        packages.extend(spec.module.iter().flat_map(os::possible_module_packages));
        let agents: BTreeSet<_> = spec.agents().map(|agent| agent.name.clone()).collect();
        [spec.names(), service_addresses(spec), units, packages, agents.into_iter().collect()]
    });
    let paths =
        spec.iter().flat_map(|spec| spec.volumes.iter().map(|volume| &volume.mount).chain(&spec.failover.alert));
    let program =
        node_program("hatui-facts", PROGRAM).arg(nonce).args(lists.unwrap_or_default().map(|list| list.join(",")));
    // Pool, network and volumes are for a libvirt host.
    let mut program = program.args([""; 3]).args(paths).args(spec.map_or_default(super::data::arguments));
    if let Some(spec) = spec.filter(|spec| spec.completion().is_some()) {
        program = program.args(spec.volumes.iter().map(|volume| format!("holders={}", volume.mount)));
    }
    program = program.args(spec.iter().flat_map(|spec| &spec.origin.carried).map(|path| format!("carried={path}")));
    program = program.args(spec.iter().flat_map(|spec| &spec.origin.mount_points));
    with_variables(program, spec.map_or_default(mirror_variables))
}

/// The command that prints the facts of a libvirt host, and what exists there for this cluster.
pub fn host_argv(nonce: &str, spec: &Spec) -> Argv {
    if spec.completion().is_some() {
        return node_program("hatui-facts", HOST_PROGRAM).arg(nonce).args([""; 8]);
    }
    let names: Vec<_> = spec.nodes.iter().chain(&spec.leaving).map(|node| node.name.clone()).collect();
    let addresses = spec.nodes.iter().map(|node| node.address.to_string()).chain(service_addresses(spec));
    let mut volumes: Vec<_> = names.iter().flat_map(|name| pool::volumes_of(spec, name)).collect();
    let (mut paths, images): (Vec<_>, Vec<_>) =
        spec.machines.iter().map(|machines| machines.image.clone()).partition(|image| image.starts_with('/'));
    volumes.extend(images);
    paths.extend(spec.machines.iter().filter_map(|machines| machines.installer.clone()));
    let place = spec.machines.as_ref().map(|machines| [machines.pool.clone(), machines.network.clone()]);
    let lists = [names.join(","), addresses.collect::<Vec<_>>().join(",")];
    let program = node_program("hatui-facts", HOST_PROGRAM).arg(nonce).args(lists).args([""; 3]);
    let medium = spec.machines.as_ref().map_or_default(|machines| Medium::on_host(machines, None));
    let mut variables = mirror_variables(spec);
    variables.extend(medium.codename().map(|codename| format!("HATUI_RELEASE={}/{codename}", medium.system)));
    with_variables(program.args(place.unwrap_or_default()).arg(volumes.join(",")).args(paths), variables)
}

/// The environment that `mirror.sh` reads.
fn mirror_variables(spec: &Spec) -> Vec<String> {
    let access = &spec.packages;
    let mirror = access.mirror.iter().map(|url| format!("HATUI_MIRROR={url}"));
    let proxy = access.proxy.iter().map(|url| format!("HATUI_PROXY={url}"));
    mirror.chain(proxy).chain((!spec.is_adopted).then(|| "HATUI_ASKS_MIRROR=yes".to_owned())).collect()
}

fn with_variables(program: Argv, variables: Vec<String>) -> Argv {
    if variables.is_empty() {
        return program;
    }
    Argv::new("env").args(variables).args(program.as_slice()).with_input(program.input())
}

fn service_addresses(spec: &Spec) -> Vec<String> {
    spec.volumes.iter().filter_map(|volume| Some(volume.service.address?.addr().to_string())).collect()
}

/// Reads the output of [`facts_argv`], which was started at `began` and ended at `now`.
pub fn read_machine(nonce: &str, output: &[u8], began: Stamp, now: Stamp) -> Result<Machine, String> {
    let mut machine = Machine::default();
    let clock = read_frames(nonce, output, (began, now), |frame| machine.add_frame(frame))?;
    // The tool says "Cannot initialize" if Corosync does not run, but also if it cannot reach it.
    let runs = machine.unit("corosync").active || !machine.online.is_empty();
    if runs && machine.members.is_empty() && machine.unread.iter().all(|(what, _)| what != "corosync") {
        machine.unread.push(("corosync".to_owned(), "it runs, but corosync-quorumtool reports no members".to_owned()));
    }
    Ok(Machine { clock, ..machine })
}

/// Reads the output of [`host_argv`], which was started at `began` and ended at `now`.
pub fn read_host(nonce: &str, output: &[u8], began: Stamp, now: Stamp) -> Result<Host, String> {
    let mut host = Host::default();
    host.machine.clock = read_frames(nonce, output, (began, now), |frame| host.add_frame(frame))?;
    // Without libvirt's answer, nothing is known about the machines: they may exist.
    let why = host.machine.unread.iter().find(|(what, _)| what == "libvirt").map(|(_, why)| format!("libvirt: {why}"));
    why.map_or(Ok(host), Err)
}

/// Reads the frames of a report, and compares the clocks.
fn read_frames(
    nonce: &str,
    output: &[u8],
    local: (Stamp, Stamp),
    mut on_frame: impl FnMut(&Frame),
) -> Result<Option<(Duration, Duration)>, String> {
    let nonce = Nonce::new(nonce).map_err(|error| error.to_string())?;
    let mut frames = WatchFrames::new(&nonce, Bounds::default());
    frames.push(output);
    let (mut first, mut is_complete) = (None, false);
    let mut last = None;
    while let Some(item) = frames.next() {
        match item {
            Item::Frame(frame) => {
                let remote = frame.text("now").and_then(|now| now.parse().ok()).map(Stamp::from_micros);
                first = first.or(remote);
                last = remote.or(last);
                is_complete |= frame.kind == "bye";
                on_frame(&frame);
            }
            // Output of login scripts.
            Item::Raw(_) => {}
            Item::Error(error) => return Err(format!("unreadable report: {error}")),
        }
    }
    if is_complete {
        Ok(first.zip(last).map(|remote| clock_offset(remote, local)))
    } else {
        Err("the report is incomplete".to_owned())
    }
}

/// The difference of two clocks, and its largest error: half of the time that the connection took.
fn clock_offset(remote: (Stamp, Stamp), local: (Stamp, Stamp)) -> (Duration, Duration) {
    let duration = |(from, to): (Stamp, Stamp)| to.since(from);
    let middle = |span: (Stamp, Stamp)| span.0 + duration(span) / 2;
    let (one, other) = (middle(remote), middle(local));
    (one.since(other).max(other.since(one)), duration(local).saturating_sub(duration(remote)) / 2)
}

/// A value without control characters; empty if it is missing.
pub(super) fn text(frame: &Frame, key: &str) -> String {
    frame.text(key).unwrap_or_default().chars().filter(|c| !c.is_control()).collect()
}

/// A value that becomes part of a path or a command; `None`: it has other characters than letters, digits and `more`.
fn plain(frame: &Frame, key: &str, more: &str) -> Option<String> {
    value::plain(frame.text(key)?, more).ok().filter(|text| !text.is_empty() && !text.starts_with(['-', '.']))
}

pub(super) fn flag(frame: &Frame, key: &str) -> bool {
    frame.text(key) == Some("yes")
}

fn list(frame: &Frame, key: &str) -> Vec<String> {
    text(frame, key).split(',').filter(|word| !word.is_empty()).map(str::to_owned).collect()
}

pub(super) fn payload(frame: &Frame) -> Option<String> {
    frame.payload.as_deref().map(|bytes| String::from_utf8_lossy(bytes).into_owned())
}

/// A payload for the screen: in one line, without control characters.
pub(super) fn line(frame: &Frame) -> String {
    let payload = payload(frame).unwrap_or_default();
    payload.split(char::is_control).filter(|line| !line.is_empty()).collect::<Vec<_>>().join("; ")
}

/// An address as `ss` prints it: `*:22`, `[::]:22`, `127.0.0.53%lo:53`.
fn listener(text: &str) -> Option<SocketAddr> {
    let (address, port) = text.rsplit_once(':')?;
    let address = address.split('%').next()?.trim_matches(['[', ']']).replace('*', "::");
    Some(SocketAddr::new(address.parse().ok()?, port.parse().ok()?))
}

fn carried_file(frame: &Frame) -> Option<CarriedFile> {
    let rights = |key: &str| {
        let text = plain(frame, key, "._-:")?;
        let (mode, owner) = text.split_once(':')?;
        Some(FileRights { mode: u32::from_str_radix(mode, 8).ok()? & 0o777, owner: owner.to_owned() })
    };
    let package = plain(frame, "package", ".+-_");
    Some(CarriedFile { sum: text(frame, "sum"), rights: rights("rights")?, folder_rights: rights("folder")?, package })
}

/// A line of `corosync-cmapctl`: `totem.token (u32) = 1000`.
fn corosync_value(line: &str) -> Option<(String, String)> {
    let (key, rest) = line.split_once(" (")?;
    Some((key.to_owned(), rest.split_once(") =")?.1.trim().to_owned()))
}

fn layer(frame: &Frame) -> DiskLayer {
    DiskLayer {
        domain: text(frame, "domain"),
        device: text(frame, "device"),
        path: line(frame),
        exists: flag(frame, "exists"),
    }
}

impl Host {
    /// Adds one frame of the report.
    fn add_frame(&mut self, frame: &Frame) {
        match frame.kind.as_str() {
            "kvm" => {
                self.kvm = flag(frame, "works");
                self.architecture = Some(text(frame, "architecture")).filter(|name| !name.is_empty());
            }
            "listeners" => {
                self.listeners = Some(list(frame, "at").iter().filter_map(|at| listener(at)).collect());
            }
            "sshd" => {
                self.login_obstacles =
                    list(frame, "obstacles").iter().filter_map(|name| LoginObstacle::parse(name)).collect();
            }
            "user" => {
                self.user = Some(HostUser {
                    name: text(frame, "name"),
                    home: line(frame),
                    is_in_group: flag(frame, "libvirt"),
                });
            }
            "unfinished" => drop(self.unfinished.insert(text(frame, "name"))),
            "source" => {
                self.source_size = text(frame, "size").parse().ok();
                self.source_capacity = text(frame, "capacity").parse().ok();
                self.unreadable_source = (!flag(frame, "readable")).then(|| line(frame));
            }
            "closed" => self.closed_folders.push(ClosedFolder { path: line(frame), user: text(frame, "user") }),
            "usual-pool" => self.usual_pool = plain(frame, "name", "._-"),
            "manual-network" => self.has_manual_network = true,
            "iso" => self.iso_label = Some(text(frame, "label")),
            "installer" => {
                self.installer = Some(match text(frame, "kind").as_str() {
                    "debian" => Installer::Debian,
                    "ubuntu" => Installer::Ubuntu,
                    _ => Installer::Other,
                });
            }
            "domain" => {
                if let Ok(Err(newer)) = text(frame, "version").parse().map(|version| MACHINE_METADATA.check(version)) {
                    let why = format!("metadata of {}: {newer}: {}", text(frame, "name"), NewerFormat::FIX);
                    self.machine.unread.push(("libvirt".to_owned(), why));
                }
                let cluster = Some(text(frame, "cluster")).filter(|cluster| !cluster.is_empty());
                let disk =
                    |disk: &String| disk.split_once(':').map(|(device, volume)| (device.to_owned(), volume.to_owned()));
                let disks = list(frame, "disks").iter().filter_map(disk).collect();
                let domain = Domain {
                    running: flag(frame, "running"),
                    cluster,
                    host_key: line(frame),
                    disks,
                    id: Some(text(frame, "id")).filter(|id| !id.is_empty()),
                    address: text(frame, "address").parse().ok(),
                    known_address: None,
                    snapshots: list(frame, "snapshots"),
                };
                self.domains.insert(text(frame, "name"), domain);
            }
            "saved" => drop(self.saved.insert(text(frame, "name"))),
            "guest" => drop(self.guests.insert(text(frame, "uuid"), line(frame))),
            "layer" => self.layers.push(layer(frame)),
            "unreadable-layer" => self.unreadable_layers.push(layer(frame)),
            "volume" => {
                if let Ok(size) = text(frame, "size").parse() {
                    self.volumes.insert(text(frame, "name"), size);
                }
            }
            "pool" => (self.pool, self.free) = (line(frame), text(frame, "free").parse().ok()),
            "network" => self.network.extend(text(frame, "net").parse::<IpNet>()),
            "key" => drop(self.keys.insert(text(frame, "node"), line(frame))),
            _ => self.machine.add_frame(frame),
        }
    }
}

impl Machine {
    /// Adds one frame of the report. Unknown frames are ignored.
    fn add_frame(&mut self, frame: &Frame) {
        let text = |key: &str| text(frame, key);
        let flag = |key: &str| flag(frame, key);
        let list = |key: &str| list(frame, key);
        match frame.kind.as_str() {
            "system" => {
                (self.system, self.version, self.kernel) = (text("id"), text("version"), text("kernel"));
                (self.name, self.id, self.boot, self.is_root) =
                    (text("name"), text("machine"), text("boot"), flag("root"));
            }
            "clock" => self.is_synchronised = Some(flag("synchronised")),
            "package" => drop(self.packages.insert(text("name"), text("version"))),
            "packages" => self.packages_broken = flag("broken"),
            "address" => {
                let net = frame.text("net").and_then(|net| net.parse().ok());
                self.addresses.extend(net.map(|net| Address { device: text("device"), mac: text("mac"), net }));
            }
            "name" => {
                let addresses = list("is").iter().filter_map(|address| address.parse().ok()).collect();
                self.names.insert(text("of"), addresses);
            }
            "disk" => self.disks.push(Disk {
                path: text("path"),
                link: text("link"),
                is_imported: false,
                aliases: list("aliases"),
                filled: text("filled").parse().unwrap_or_default(),
                serial: text("serial"),
                size: text("size").parse().unwrap_or_default(),
                kind: text("kind"),
                signatures: list("signatures"),
                uuids: list("content").iter().filter_map(|one| signature::split(one)).collect(),
                used: list("used"),
            }),
            "unit" => drop(self.units.insert(text("name"), Unit { enabled: flag("enabled"), active: flag("active") })),
            "file" => {
                let written = Some(text("written")).filter(|sum| !sum.is_empty());
                let file = File { sum: text("sum"), written, text: payload(frame), is_public: flag("public") };
                self.files.insert(text("path"), file);
            }
            "corosync" => {
                self.members = list("members").iter().filter_map(|number| number.parse().ok()).collect();
                (self.quorate, self.has_vote) = (flag("quorate"), flag("vote"));
                self.has_added_votes = flag("added");
            }
            "revision" => {
                self.admin_epoch = text("admin_epoch").parse().ok();
                self.schema = Version::parse(&format!("{}.0", text("schema")));
            }
            "pacemaker" => {
                [self.online, self.unclean, self.standby, self.unfenced, self.failed] =
                    ["online", "unclean", "standby", "unfenced", "failed"].map(list);
            }
            "parameter" => {
                self.agents.entry(text("agent")).or_default().push(Parameter {
                    name: text("name"),
                    old: text("old"),
                    is_required: flag("required"),
                });
            }
            "cib" => self.cib = payload(frame),
            "drbd" => self.drbd.module = text("module"),
            "module" => drop(self.drbd.kernels.insert(text("kernel"), text("version"))),
            "watchdog" => self.watchdog = Some(line(frame)),
            "replica" => {
                let replica = DrbdCopy {
                    peers: text("peers").parse().unwrap_or_default(),
                    format: text("format").parse().unwrap_or_default(),
                    is_new: flag("new"),
                    role: text("role"),
                    disk: text("disk"),
                    connection: text("connection"),
                    filesystem: text("filesystem"),
                    size: text("size").parse().unwrap_or_default(),
                };
                self.drbd.replicas.insert(text("name"), replica);
                if let Ok(generation) = u64::from_str_radix(&text("generation"), 16) {
                    self.metadata.insert(text("name"), CopyMetadata { generation, is_clean: flag("clean") });
                }
            }
            "taken" => self.taken.extend(frame.text("address").and_then(|address| address.parse::<IpAddr>().ok())),
            "busy" => self.busy = Some(line(frame)),
            "unread" => self.unread.push((text("what"), line(frame))),
            _ => self.add_planning_frame(frame),
        }
    }

    /// Adds a frame that only the checks of a plan need.
    fn add_planning_frame(&mut self, frame: &Frame) {
        match frame.kind.as_str() {
            "corosync-values" => {
                self.corosync_values =
                    payload(frame).iter().flat_map(|text| text.lines()).filter_map(corosync_value).collect();
            }
            "corosync-key" => self.corosync_key = Some(text(frame, "sum")),
            "fenced" => {
                self.fencings.insert(PastFencing { target: text(frame, "target"), completed: text(frame, "at") });
            }
            "carried" => self.carried.extend(carried_file(frame).map(|file| (line(frame), file))),
            "emulated" => self.is_emulated = true,
            "smbios" => self.uuid = plain(frame, "uuid", "-").map(|uuid| uuid.to_ascii_lowercase()),
            "vendors" => self.vendors = text(frame, "names"),
            "bmc" => {
                self.bmc = text(frame, "address").parse().ok().filter(|address: &IpAddr| !address.is_unspecified());
            }
            "unused-drbd-file" => drop(self.unused_drbd_files.insert(line(frame))),
            "mount" => self.mounts.extend(Mount::parse(&line(frame))),
            "holders" => drop(self.holders.insert(line(frame), list(frame, "names"))),
            "apt-source" => {
                let source = plain(frame, "file", "/.").zip(plain(frame, "url", "-._/:~+%"));
                self.apt_sources.extend(source.map(|(file, url)| AptSource { file, url }));
            }
            "mirror" => {
                self.mirror = Some(match text(frame, "state").as_str() {
                    "current" => MirrorAnswer::Current,
                    "ended" => MirrorAnswer::Ended { supported: plain(frame, "supported", ".") },
                    "missing" => MirrorAnswer::Missing,
                    _ => MirrorAnswer::Unreachable,
                });
            }
            "networkd" => {
                self.networkd_files.extend(plain(frame, "file", "-._:@").map(|file| (text(frame, "device"), file)));
            }
            "watchdog-driver" => self.watchdog_driver = plain(frame, "name", "-_"),
            "missing" => drop(self.missing.insert(text(frame, "name"))),
            "selinux" => self.selinux = if flag(frame, "drbd") { Selinux::AllowsDrbd } else { Selinux::DeniesDrbd },
            "firewalld" => self.firewalld = payload(frame).map(|zones| Zones::parse(&text(frame, "default"), &zones)),
            "path" => drop(self.paths.insert(line(frame), PathContent::named(&text(frame, "kind")))),
            "umbrella" => drop(self.umbrellas.insert(text(frame, "name"), list(frame, "of"))),
            "generated" => drop(self.generated_units.insert(text(frame, "name"))),
            "failures" => self.fail_counts.push(ResourceFailures {
                node: text(frame, "node"),
                resource: text(frame, "resource"),
                // Pacemaker writes INFINITY after a failed start.
                count: text(frame, "count").parse().unwrap_or(u32::MAX),
            }),
            _ => self.add_data_frame(frame),
        }
    }
}
