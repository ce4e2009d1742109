//! What could not be read on a machine that answered. It is unknown: never blank, stopped or gone.

use super::{Cib, ConfiguredResource};
use crate::Machine;

/// A fact that is unknown.
pub(crate) struct Gap {
    pub(crate) about: UnknownFact,
    /// Its name in the report, and the reason.
    pub(crate) what: String,
    pub(crate) why: String,
}

/// What a gap is about.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum UnknownFact {
    /// The clock, or whether an address is in use. They can only add a warning or a refusal.
    Surroundings,
    /// The configuration of DRBD as a whole. Its files were read one by one.
    DrbdConfiguration,
    /// Corosync, Pacemaker or the CIB.
    Cluster,
    /// The disks, or all copies on them.
    Storage,
    /// The copy of the DRBD resource with this name.
    Copy(String),
    /// The address of a name.
    Name,
    /// What is at a mount point.
    Path,
    /// Packages, units, files and all else.
    System,
}

/// The gaps of a report, and of what was parsed from it.
pub(super) fn find(report: &Machine, cib: &Cib, resources: &[ConfiguredResource]) -> Vec<Gap> {
    let mut unread = report.unread.clone();
    if let Cib::Unknown(why) = cib {
        unread.push(("cib".to_owned(), why.clone()));
    }
    for resource in resources {
        let disk = resource.disk(&report.name).and_then(|name| report.disk(name));
        if let Some(disk) = disk.filter(|disk| disk.is_unreadable()) {
            unread.push((format!("replica-{}", resource.name), format!("{}: unreadable", disk.path)));
        }
    }
    unread.into_iter().map(|(what, why)| Gap { about: UnknownFact::named(&what), what, why }).collect()
}

impl UnknownFact {
    fn named(what: &str) -> Self {
        match what.split_once('-').unwrap_or((what, "")) {
            ("clock" | "taken", _) => Self::Surroundings,
            ("name", _) => Self::Name,
            ("path", _) => Self::Path,
            ("configuration", _) => Self::DrbdConfiguration,
            ("cib" | "corosync" | "pacemaker", _) => Self::Cluster,
            ("drbd" | "disks", _) => Self::Storage,
            ("replica", name) => Self::Copy(name.to_owned()),
            _ => Self::System,
        }
    }
}
