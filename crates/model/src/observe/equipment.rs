//! What a node has installed: the program that reads it there, and its output → the model's types.

use std::collections::{BTreeMap, BTreeSet};

use hatui_parsers::cib::SECRET_WORDS;

use super::messages::public_message;
use super::node_program;
use super::saved_cibs::SavedFile;
use super::setup::{ConfiguredResource, CorosyncConf};
use crate::model::cluster::equipment::{
    AssetNeed, AssetState, ChangedFile, DataTrace, Equipment, NamedAsset, NamedProgram, ProgramUse, TraceKind,
    UmbrellaUnit,
};
use crate::model::cluster::findings::setup::NodeFault;
use crate::model::tools::assets::{Asset, AssetKind};
use crate::model::{DrbdName, NodeName, Text};
use crate::wire::Argv;

const PROGRAM: &str = concat!(
    include_str!("chain/hosts.sh"),
    include_str!("data.sh"),
    include_str!("tables.sh"),
    include_str!("trouble.sh"),
    include_str!("equipment.sh")
);

/// The most bytes of arguments. ssh passes a command as one argument of a shell, which Linux limits to 128 KiB.
const MOST_BYTES: usize = 100_000;

/// The most changed files of a node.
const MOST_CHANGED: usize = 20;

/// A disk with fewer free bytes is full.
const LEAST_ROOM: u64 = 1024 * 1024;

/// The most lines of a report.
const MOST_LINES: usize = 50_000;

/// The answer of one node.
#[derive(Debug, Default)]
pub struct EquipmentReport {
    pub equipment: Equipment,
    pub is_by_root: bool,
    pub(super) host: super::chain::HostReport,
    pub(super) faults: Vec<NodeFault>,
    pub(super) has_unfinished_completion: bool,
    /// Whether `corosync.conf` itself has the key.
    pub(super) has_inline_key: bool,
    /// `None`: unreadable.
    pub(super) corosync: Option<CorosyncConf>,
    /// `None`: a file is unreadable.
    pub(super) drbd_files: Option<Vec<ConfiguredResource>>,
    /// `None`: the module is not loaded, and the files were not read.
    pub(super) drbd_version: Option<Text>,
    pub(super) saved_cibs: Vec<SavedFile>,
    pub(super) mounted_at_boot: BTreeSet<Text>,
    /// For each disk with a name that can change at a reboot, one that does not.
    pub(super) stable_names: BTreeMap<Text, Text>,
}

/// The command that examines these assets, and the files of Corosync and DRBD.
pub fn equipment_argv(assets: &BTreeSet<Asset>) -> Result<Argv, Text> {
    let arguments: Vec<_> = assets.iter().map(|asset| format!("{}:{}", asset.kind.keyword(), asset.name)).collect();
    if arguments.iter().map(|argument| argument.len() + 3).sum::<usize>() > MOST_BYTES {
        return Err(Text::new("too many paths for one command"));
    }
    Ok(node_program("hatui-equipment", PROGRAM).args(arguments))
}

pub fn read_equipment(output: &[u8]) -> Result<EquipmentReport, Text> {
    let output = String::from_utf8_lossy(output);
    let lines: Vec<_> = output.lines().take(MOST_LINES).collect();
    if !lines.contains(&"end") {
        return Err(Text::new("the report is incomplete"));
    }
    let drbd = file_text(&lines, "drbd").and_then(|text| hatui_parsers::drbd_config::parse(text.as_bytes()).ok());
    let mut report = EquipmentReport {
        corosync: file_text(&lines, "corosync").as_deref().map(CorosyncConf::read),
        drbd_files: drbd.map(|file| ConfiguredResource::in_files(&[(file, false)])),
        ..EquipmentReport::default()
    };
    for line in &lines {
        let fields: Vec<_> = line.split('\t').collect();
        report.add(&fields).ok_or("the report is unreadable")?;
    }
    super::tables::complete(&mut report, &file_text(&lines, "firewall").unwrap_or_default());
    Ok(report)
}

/// The files of one program as one text; `None`: one of them is unreadable.
fn file_text(lines: &[&str], program: &str) -> Option<String> {
    let prefix = format!("text\t{program}\t");
    let text: Vec<_> = lines.iter().filter_map(|line| line.strip_prefix(&prefix)).collect();
    lines.iter().all(|line| line.strip_prefix("unread\t") != Some(program)).then(|| text.join("\n"))
}

impl EquipmentReport {
    /// Notes what the files of Corosync and DRBD name for this node.
    pub fn name_stack_assets(&mut self, node: &NodeName) {
        self.name_stack_programs(node);
        let details = &mut self.equipment.details;
        for file in self
            .drbd_files
            .iter()
            .flatten()
            .filter(|file| file.has_internal_metadata(node) && !file.has_several_volumes())
        {
            details.disks.extend(file.disk(node).map(|path| (DrbdName::new(&file.name), Text::new(path))));
        }
        let mut name = |kind: AssetKind, value: &str, origin: String| {
            details.named.push(NamedAsset { asset: kind.named(value), origin: origin.into() });
        };
        for file in self.drbd_files.iter().flatten().filter(|file| file.hosts().any(|host| host == node.as_str())) {
            for key in ["disk", "meta-disk"] {
                let path =
                    file.setting(node, key).or(file.option(key)).and_then(|value| value.split([' ', '[']).next());
                if let Some(path) = path.filter(|path| path.starts_with('/')) {
                    name(AssetKind::Path, path, format!("the {key} of DRBD {}", file.name));
                }
            }
            if let Some(address) = file.address(node).filter(|address| !address.is_unspecified()) {
                name(AssetKind::Address, &address.to_string(), format!("its address for DRBD {}", file.name));
            }
        }
        let Some(conf) = &self.corosync else { return };
        if let Some((folder, _)) =
            conf.option("logfile").rsplit_once('/').filter(|_| conf.option("to_logfile") == "yes")
        {
            name(AssetKind::Path, folder, "the folder of the logfile in corosync.conf".to_owned());
        }
        if conf.option("keyfile").starts_with('/') {
            name(AssetKind::Path, conf.option("keyfile"), "the keyfile in corosync.conf".to_owned());
        }
    }

    fn name_stack_programs(&mut self, node: &NodeName) {
        let equipment = &mut self.equipment;
        let members: Vec<&str> = self.corosync.iter().flat_map(CorosyncConf::names).collect();
        for file in self.drbd_files.iter().flatten() {
            let name = DrbdName::new(&file.name);
            equipment.read_volumes.insert(name.clone());
            // DRBD knows a node by its host name or its address, which need not be its name in the cluster.
            if file.hosts().all(|host| host != node.as_str()) && file.hosts().any(|host| members.contains(&host)) {
                continue;
            }
            let fences = file.option("fencing").is_some_and(|policy| policy != "dont-care");
            for (key, command) in file.handlers() {
                let other = ProgramUse::Other(format!("the {key} handler of DRBD {name}").into());
                let first = match key {
                    "fence-peer" | "outdate-peer" if fences => ProgramUse::FencePeer(name.clone()),
                    "fence-peer" | "outdate-peer" | "unfence-peer" if !fences => continue,
                    _ => other.clone(),
                };
                equipment.stack_programs.extend(NamedProgram::of_command(command, &first, &other));
            }
        }
        for (key, command) in self.corosync.iter().flat_map(CorosyncConf::heuristics) {
            // A failed heuristic only loses a tie, and the last node that runs has none. No shell reads the line.
            let used_for = ProgramUse::Other(format!("{key} in corosync.conf").into());
            let programs = NamedProgram::of_command(
                command.split([';', '&', '|']).next().unwrap_or(command),
                &used_for,
                &used_for,
            );
            equipment.stack_programs.extend(programs);
        }
    }

    fn add(&mut self, fields: &[&str]) -> Option<()> {
        let equipment = &mut self.equipment;
        match *fields {
            ["has", kind, state, name, ref target @ ..] => {
                equipment.states.insert(asset(kind, name)?, asset_state(state)?);
                let target = target.first().filter(|target| !target.is_empty());
                equipment.link_targets.extend(target.map(|target| (Text::new(name), Text::new(target))));
            }
            ["uses", level, kind, name, unit] => {
                let need = AssetNeed { asset: asset(kind, name)?, is_required: level == "required" };
                equipment.unit_needs.entry(Text::new(unit)).or_default().insert(need);
            }
            ["sum", sum, path] => equipment.checksums.extend([(Text::new(path), Text::new(sum))]),
            ["reads", user, answer, path] => {
                equipment.may_read.entry(user.into()).or_default().insert(path.into(), answer == "yes");
            }
            ["room", blocks, size, free_inodes, inodes, path] => {
                let bytes = blocks
                    .parse::<u64>()
                    .ok()
                    .zip(size.parse::<u64>().ok())
                    .map(|(blocks, size)| blocks.saturating_mul(size));
                // Some file systems count no inodes.
                let has_inodes = free_inodes != "0" || inodes == "0";
                equipment.has_room.extend(bytes.map(|bytes| (Text::new(path), bytes >= LEAST_ROOM && has_inodes)));
            }
            ["logged", ref line @ ..] => {
                // The message begins with its subsystem, in a file as in the journal: `[KNET  ] rx: …`.
                let line = line.join(" ");
                let is_subsystem = |at: &usize| line[at + 1..].starts_with(|c: char| c.is_ascii_uppercase());
                let start = line.match_indices('[').map(|(at, _)| at).find(is_subsystem);
                equipment.details.logged.extend(start.map(|start| public_message(&line[start..])));
            }
            // The lines for NIS have no id.
            ["account", kind, id, name] => equipment.accounts.extend(asset(kind, name).zip(id.parse().ok())),
            ["owner", kind, id, volume] => {
                let owner = equipment.account_with_id(AssetKind::from_keyword(kind)?, id.parse().ok()?);
                equipment.owners.entry(Text::new(volume)).or_default().extend(owner);
            }
            ["runs", id, unit] => {
                let user = equipment.account_with_id(AssetKind::User, id.parse().ok()?);
                equipment.unit_users.entry(Text::new(unit)).or_default().extend(user);
            }
            ["umbrella", unit, members] => {
                let members = members.split_whitespace().map(Text::new).collect();
                equipment.umbrellas.push(UmbrellaUnit { name: Text::new(unit), members });
            }
            ["mounted", device, folder] => equipment.data.devices.extend([(Text::new(folder), Text::new(device))]),
            ["data", "hidden", resource, what] => {
                let what = if what == "processes" { "its open files" } else { what };
                equipment.data.hidden.insert(resource.into(), Text::new(what));
            }
            ["data", kind, resource, device, fstype, path] => {
                let trace = DataTrace {
                    kind: trace_kind(kind)?,
                    path: path.into(),
                    device: device.into(),
                    fstype: fstype.into(),
                };
                equipment.data.traces.entry(resource.into()).or_default().push(trace);
            }
            ["host", ref fact @ ..] => self.host.add(fact),
            ["table", ref fact @ ..] => _ = super::tables::add(&mut equipment.tables, fact),
            ["changed", seconds, path] => {
                let changed = seconds.parse().ok().map(|epoch| ChangedFile { path: path.into(), epoch });
                // The peer is asked for these files, so a node must not name others.
                let is_searched = ["/etc/", "/usr/local/", "/usr/lib/ocf/"].iter().any(|root| path.starts_with(root));
                let is_wanted = is_searched && !path.contains("/..") && path.len() < 300;
                let has_room = equipment.details.changed.len() < MOST_CHANGED;
                equipment.details.changed.extend(changed.filter(|_| is_wanted && has_room));
            }
            ["package", name, version] => equipment.details.packages.extend([(name.into(), version.into())]),
            ["details", path, rights] => equipment.details.rights.extend([(path.into(), rights.into())]),
            ["signatures", path, ref types @ ..] => {
                equipment.details.signatures.insert(path.into(), types.iter().copied().map(Text::new).collect());
            }
            ["content", path, ref line @ ..] => {
                equipment.details.contents.entry(path.into()).or_default().push(configuration_line(&line.join("    ")));
            }
            ["saved", ref file @ ..] => self.saved_cibs.extend(SavedFile::read(file)),
            ["fstab", folder] => self.mounted_at_boot.extend([Text::new(folder)]),
            ["alias", disk, link] => self.stable_names.extend([(Text::new(disk), Text::new(link))]),
            ["node", "uid", id] => self.is_by_root = id == "0",
            ["node", "uuid", uuid] => equipment.identity.uuid = Some(uuid.to_owned()),
            ["node", "bmc", address] => equipment.identity.bmc = address.parse().ok(),
            ["node", "drbd", version] => self.drbd_version = Some(Text::new(version)),
            ["node", "pacemaker", "disabled"] => self.faults.push(NodeFault::NoPacemakerAtBoot),
            ["node", "completion", "unfinished"] => self.has_unfinished_completion = true,
            ["node", "key", "inline"] => self.has_inline_key = true,
            ["node", "sbd", "stopped"] => self.faults.push(NodeFault::NoSbd),
            _ => {}
        }
        Some(())
    }
}

fn asset(kind: &str, name: &str) -> Option<Asset> {
    Some(AssetKind::from_keyword(kind)?.named(name))
}

fn trace_kind(keyword: &str) -> Option<TraceKind> {
    Some(match keyword {
        "folder" => TraceKind::Directory,
        "file" => TraceKind::WrittenFile,
        "cwd" => TraceKind::WorkingDirectory,
        _ => return None,
    })
}

fn asset_state(keyword: &str) -> Option<AssetState> {
    Some(match keyword {
        "present" => AssetState::Present,
        "enabled" => AssetState::Enabled,
        "missing" => AssetState::Missing,
        "unusable" => AssetState::Unusable,
        "broken" => AssetState::Broken,
        "hidden" => AssetState::Hidden,
        _ => return None,
    })
}

/// A file can have any syntax, so all is hidden after a word that may introduce a secret.
fn configuration_line(line: &str) -> Text {
    let lower = line.to_ascii_lowercase();
    let signs = SECRET_WORDS.iter().chain(&["auth", "community", "key", "token", "credential"]);
    let Some(start) = signs.filter_map(|sign| lower.find(sign)).min() else { return Text::foreign(line) };
    let is_in_word = |c: char| c.is_ascii_alphabetic() || matches!(c, '_' | '-');
    let end = lower[start..].find(|c| !is_in_word(c)).map_or(line.len(), |length| start + length);
    Text::foreign(&format!("{}{}", &line[..end], if end < line.len() { " ****" } else { "" }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lines_of_a_file_lose_their_secrets_and_changed_files_are_only_the_searched_ones() {
        let lines = ["stats auth admin:s3cret", "user a insecure-password s3cret", "rocommunity s3cret", "listen 81;"];
        let rows: String = lines.iter().flat_map(|line| ["content\t/etc/a\t", line, "\n"]).collect();
        let output = format!("{rows}changed\t1\t/proc/kcore\nchanged\t1\t/etc/../dev/sda\nchanged\t1\t/etc/a\nend\n");
        let details = read_equipment(output.as_bytes()).unwrap().equipment.details;
        let shown = format!("{:?}", details.contents);
        assert!(!shown.contains("s3cret") && shown.contains("listen 81;"), "{shown}");
        assert_eq!(details.changed, [ChangedFile { path: "/etc/a".into(), epoch: 1 }]);
    }
}
