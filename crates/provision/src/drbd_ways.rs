//! The ways to get the DRBD module that work on a system.

use super::Medium;
use super::os::Os;
use crate::draft::DrbdDraft;

/// The release of DRBD 9 that has passed the failover test.
const VERSION: &str = "9.3.3";
const REPOSITORY: &str = "https://github.com/LINBIT/drbd";

const PATCH_SERVER_CONSENT: &str = "Each build sends the kernel's features to spaas.drbd.io, and compiles the patch that this server of LINBIT returns.";

/// A way to get the DRBD module.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DrbdWay {
    pub title: String,
    pub explanation: &'static str,
    /// What the user must agree to first; `None`: nothing.
    pub consent: Option<&'static str>,
    /// The table `[drbd]` of the cluster file.
    pub draft: Option<DrbdDraft>,
}

impl Medium {
    /// The ways that work on this system, the default first.
    pub fn drbd_ways(&self) -> Vec<DrbdWay> {
        vec![self.packaged_drbd(), self.drbd_from_git()]
    }

    /// Whether a build of DRBD may be unable to make its patch for the kernel by itself.
    pub(super) fn needs_patch_server(&self) -> bool {
        !self.is_known() || !self.os().is_some_and(Os::has_usable_coccinelle)
    }

    fn packaged_drbd(&self) -> DrbdWay {
        let (title, explanation) = if self.os().is_some_and(Os::installs) {
            ("8.4, from the kernel", "Needs no build, and follows kernel updates. A volume has two copies.")
        } else {
            (
                "from the packages of the system",
                "If the module is missing, the plan shows the commands that install it.",
            )
        };
        DrbdWay { title: title.to_owned(), explanation, consent: None, draft: None }
    }

    fn drbd_from_git(&self) -> DrbdWay {
        DrbdWay {
            title: format!("{VERSION}, built from git"),
            explanation: "Allows up to four copies, and quorum. Each node builds it, also after each kernel update.",
            consent: self.needs_patch_server().then_some(PATCH_SERVER_CONSENT),
            draft: Some(DrbdDraft {
                version: VERSION.to_owned(),
                git: Some(REPOSITORY.to_owned()),
                patch_server: self.needs_patch_server().then_some(true),
                ..DrbdDraft::default()
            }),
        }
    }
}
