//! The picture of the cluster, as data. `ui/wizard` draws it.
//!
//! There is one picture from the first question to the last test. The answers give its parts (`planned`); the run (`building`)
//! and the monitor of the failover test (`live`) then set their states.

mod building;
mod live;
mod planned;

pub(super) use live::LiveCluster;

use super::{Wizard, WizardPage};

/// How far a part of the cluster is.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PartState {
    /// Its question, or its phase of the run, is still to come.
    Pending,
    /// The open page asks about it.
    Asked,
    Answered,
    Changing,
    Ready,
    Failed,
}

/// A part of the cluster.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PicturePart {
    pub(crate) state: PartState,
    pub(crate) text: String,
}

impl PartState {
    pub(super) fn with(self, text: impl Into<String>) -> PicturePart {
        PicturePart { state: self, text: text.into() }
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct PictureNode {
    pub(crate) name: String,
    /// Its system, and later its state.
    pub(crate) machine: PicturePart,
    pub(crate) address: PicturePart,
    pub(crate) fencing: PicturePart,
    /// The state of the service, if that is on this node.
    pub(crate) service: Option<PartState>,
    /// Its copy of the volume, if it has one.
    pub(crate) copy: Option<PicturePart>,
    pub(crate) is_primary: bool,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ClusterPicture {
    pub(crate) nodes: Vec<PictureNode>,
    /// The Corosync links, by their numbers.
    pub(crate) links: Vec<PartState>,
    /// What the service consists of, the most important first.
    pub(crate) service: Vec<String>,
    pub(crate) volume: String,
    /// The file system and the mount point.
    pub(crate) mount: String,
    /// The connection between the copies, with the version of DRBD.
    pub(crate) replication: PicturePart,
}

/// The forms of the picture.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum PictureSize {
    Large,
    Compact,
}

impl PictureSize {
    pub(crate) fn rows(self) -> u16 {
        match self {
            Self::Large => 14,
            Self::Compact => 8,
        }
    }
}

impl Wizard {
    pub(crate) fn picture(&self) -> ClusterPicture {
        let mut picture = self.planned_picture();
        self.fill_in_present_state(&mut picture);
        if let Some(session) = self.session.as_ref().filter(|_| self.page >= WizardPage::Run) {
            building::fill_in(&mut picture, session, self.output.facts().unwrap_or(session.facts()), self.now);
        }
        if let Some(frame) = &self.failover_test.frame {
            frame.cluster.fill_in(&mut picture);
        }
        picture
    }
}
