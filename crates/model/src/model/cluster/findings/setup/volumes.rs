//! What DRBD does when a node is lost, and whether each copy can take over.

use super::super::failover::{
    FenceHandlers, edit_resource_file, fence_handler, handler_hangs, hanging_handler, outside_pacemaker,
    without_drbd_fencing,
};
use super::super::info;
use super::{VolumePlacement, critical, placement, warning};
use crate::model::cluster::findings::finding::Finding;
use crate::model::cluster::findings::rules::Rule;
use crate::model::cluster::findings::topic::Topic;
use crate::model::tools::drbd::replication::DrbdPolicies;
use crate::model::values::fixes::{Fix, argv, fix, shell};
use crate::model::values::ids::{DrbdName, NodeName};
use crate::model::values::text::Text;

/// A DRBD resource.
pub enum VolumeSetup {
    Managed {
        file: Box<VolumeFile>,
        copies: Vec<CopySetup>,
        /// `None`: the configuration may not be read.
        placement: Option<VolumePlacement>,
    },
    /// Pacemaker manages it, and its files were not read.
    Configured(VolumePlacement),
    /// Pacemaker manages it, but its file was not found.
    WithoutFile(DrbdName),
    OutsidePacemaker(DrbdName),
}

/// A resource file, with the versions on the node that has it.
pub struct VolumeFile {
    pub name: DrbdName,
    pub source: NodeName,
    pub hosts: usize,
    pub policies: DrbdPolicies,
    pub has_unfence_handler: bool,
    pub module_version: Text,
    pub utils_version: Option<Text>,
    pub pacemaker_version: Option<Text>,
}

impl VolumeFile {
    pub fn has_hanging_handler(&self) -> bool {
        let hangs = |handler| handler_hangs(handler, self.pacemaker_version.as_ref(), self.utils_version.as_ref());
        fence_handler(&self.policies).and_then(hangs) == Some(true)
    }
}

/// A DRBD resource on one node.
pub struct CopySetup {
    pub node: NodeName,
    pub has_same_file: bool,
    /// `None`: the node is a client without a disk.
    pub disk: Option<Text>,
    /// A name of the disk that stays the same at a reboot, if the file has one that may not.
    pub stable_name: Option<Text>,
    pub readiness: CopyReadiness,
    /// The mount point, if /etc/fstab mounts it at boot.
    pub mounted_at_boot: Option<Text>,
}

/// Whether a copy has the newest data; otherwise its state as DRBD prints it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum CopyReadiness {
    Current,
    Unknown,
    MaybeOld(Text),
    Unusable(Text),
}

pub(super) fn check(volume: &VolumeSetup) -> Vec<Finding> {
    match volume {
        VolumeSetup::Configured(placement) => placement::check(placement, &[]),
        VolumeSetup::OutsidePacemaker(name) => vec![outside_pacemaker(name, None)],
        VolumeSetup::WithoutFile(name) => {
            let title = format!("{name} is not checked: no readable file in /etc/drbd.d has it");
            vec![warning(Rule::DrbdFileMissing, name, title).help(argv!["drbdadm", "dump", name])]
        }
        VolumeSetup::Managed { file, copies, placement } => {
            let mut problems = policies(file);
            problems.extend(handlers(file));
            problems.extend(copies.iter().flat_map(|copy| of_copy(file, copy)));
            problems.extend(placement.iter().flat_map(|placement| placement::check(placement, copies)));
            problems
        }
    }
}

fn has_quorum(file: &VolumeFile) -> bool {
    file.policies.quorum.as_deref().is_some_and(|quorum| !matches!(quorum, "off" | "1"))
}

fn policies(file: &VolumeFile) -> Vec<Finding> {
    let name = &file.name;
    let mut problems = Vec::new();
    if has_quorum(file) && file.hosts < 3 {
        let title = format!("DRBD {name}: quorum with two nodes: a Secondary that is left alone cannot be promoted");
        problems.push(warning(Rule::DrbdQuorumOfTwo, name, title).help(edit_resource_file(name, "quorum off")));
    }
    if let Some(protocol) = file.policies.weak_protocol() {
        let title = format!("DRBD {name}: protocol {protocol}: a failover can lose the last writes");
        problems.push(info(Rule::DrbdAsynchronous, name, title).help(edit_resource_file(name, "protocol C")));
    }
    for (primaries, policy) in file.policies.discarding() {
        let title = format!("DRBD {name}: after-sb-{primaries}pri {policy} discards data after a split brain");
        let fix = edit_resource_file(name, &format!("after-sb-{primaries}pri disconnect"));
        problems.push(info(Rule::DrbdDiscards, name, title).help(fix));
    }
    problems
}

fn handlers(file: &VolumeFile) -> Vec<Finding> {
    let name = &file.name;
    let module = file.module_version.as_str();
    let Some(handler) = fence_handler(&file.policies) else {
        return Vec::from_iter((!has_quorum(file) || file.hosts < 3).then(|| without_drbd_fencing(name, Some(module))));
    };
    let expected = FenceHandlers::of_module(module);
    let fix = edit_resource_file(name, &expected.lines());
    let mut problems = Vec::from_iter(file.has_hanging_handler().then(|| hanging_handler(name, handler)));
    // Another handler may power the peer off, and set no constraint.
    if !handler.contains("crm-fence-peer") {
        return problems;
    }
    if !handler.contains(&format!("peer{}", expected.suffix)) {
        let title = format!("DRBD {name}: its fence-peer handler is not for DRBD {module}");
        problems.push(warning(Rule::DrbdWrongHandler, name, title).help(fix));
    } else if !file.has_unfence_handler {
        let title = format!("DRBD {name}: no handler removes the fence constraint: the second failover fails");
        problems.push(warning(Rule::DrbdNoUnfence, name, title).help(fix));
    }
    problems
}

fn of_copy(file: &VolumeFile, copy: &CopySetup) -> Vec<Finding> {
    let name = &file.name;
    let subject = Topic::from(name).on(&copy.node);
    let mut problems = Vec::new();
    if !copy.has_same_file {
        let title = format!("the configuration of {name} differs from that on {}", file.source);
        problems.push(
            warning(Rule::DrbdFileDiffers, &subject, title).help(fix!["compare: ", argv!["drbdadm", "dump", name]]),
        );
    }
    // The report of one node does not show the cause, which the monitor finds by comparing all of them.
    let not_ready = match &copy.readiness {
        CopyReadiness::Current | CopyReadiness::Unknown => None,
        CopyReadiness::MaybeOld(state) => {
            Some(warning(Rule::DrbdNotReady, &subject, format!("DRBD {name} is {state}: this copy may be old")))
        }
        CopyReadiness::Unusable(state) => {
            Some(critical(Rule::DrbdNotReady, &subject, format!("DRBD {name} is {state}: this copy cannot take over")))
        }
    };
    problems.extend(not_ready.map(|problem| problem.help(shell!["status"])));
    if let Some(disk) = &copy.disk
        && let Some(stable) = &copy.stable_name
    {
        let title = format!("DRBD {name} is on {disk}, a name that can change at a reboot");
        problems.push(
            info(Rule::DrbdDiskName, &subject, title)
                .help(Fix::advice(format!("in its resource file: disk {stable};"))),
        );
    }
    if let Some(folder) = &copy.mounted_at_boot {
        let title = format!("{folder} is in /etc/fstab: the next boot tries to mount it");
        problems.push(
            warning(Rule::MountInFstab, &subject, title)
                .help(Fix::advice("remove the line from /etc/fstab"))
                .completable(),
        );
    }
    problems
}
