//! The files that may have a state of the cluster, and could not be read.
//!
//! An older state must not stand in for such a file, because the file may be the one that shows the failure.

use hatui_parsers::history::input;

use super::{FileOrigin, Unusable};
use crate::model::Text;
use crate::wire::Stamp;
use crate::{Records, SavedCib};

/// A root tag is much shorter, so a longer one is not parsed.
const LONGEST_ROOT_TAG: usize = 4096;

/// What is known about the content of a file that could not be read.
#[derive(Debug, Clone, Copy)]
pub enum UnreadContent<'a> {
    /// A CIB, as far as it was read.
    Cib(&'a str),
    /// The XML of `crm_mon`.
    Status,
    /// An archive or a folder, whose rest can have any file.
    Files,
    /// Only the name of the file tells what it is.
    Unknown,
}

/// A state that may be in the files, and was not read.
#[derive(Debug, Clone)]
pub struct UnreadState {
    /// Names the file, and says what is wrong with it.
    pub cause: Text,
    file_time: Option<Stamp>,
    /// `None`: it is no CIB, or its root tag is damaged too.
    header: Option<CibHeader>,
    is_of_crm_mon: bool,
}

/// What the root tag of a CIB tells about its age.
#[derive(Debug, Clone, Copy)]
struct CibHeader {
    /// `None`: it is no scheduler input.
    executed: Option<Stamp>,
    version: [u64; 3],
}

impl CibHeader {
    fn of(cib: &str) -> Option<Self> {
        let end = cib.find('>').filter(|end| *end < LONGEST_ROOT_TAG)?;
        let root = format!("{}</cib>", &cib[..=end]);
        let header = input(root.as_bytes()).ok()?;
        let executed = match header.executed {
            Some(seconds) => Some(Stamp::from_secs(u32::try_from(seconds).ok()?.into())),
            None => None,
        };
        // Each CIB of Pacemaker has an epoch.
        (header.version != [0; 3]).then_some(Self { executed, version: header.version })
    }
}

impl UnreadState {
    /// Whether the evidence shows that `state` is at least as new. The number of an input is no evidence, because it wraps around.
    pub(crate) fn is_superseded_by(&self, state: &SavedCib) -> bool {
        if self.is_of_crm_mon && state.has_configuration {
            // It would not have been used beside a CIB.
            return true;
        }
        match self.header {
            Some(CibHeader { executed: Some(at), version }) => (Some(at), version) <= (state.at, state.version),
            Some(CibHeader { version, .. }) if !state.is_input && state.has_configuration => version <= state.version,
            // A copy has a later time than its content, and the times in a zip can all be off by hours. So both must agree.
            _ => self.file_time.is_some() && self.file_time < state.at.min(state.file_time),
        }
    }
}

impl FileOrigin {
    /// Whether it has the name of a scheduler input, such as `pe-input-7.bz2`.
    fn is_named_like_input(&self) -> bool {
        let (stem, ending) = self.name().split_once('.').unwrap_or((self.name(), ""));
        let is_of_series = ["pe-input-", "pe-warn-", "pe-error-"].iter().any(|series| stem.starts_with(series));
        is_of_series && !matches!(ending, "dot" | "png" | "svg" | "txt")
    }

    /// Whether its name is that of a CIB, of a status, or of an archive that can contain them.
    fn is_named_like_state(&self) -> bool {
        let mut parts = self.name().split('.');
        let is_of_pacemaker = parts.next().is_some_and(|stem| stem.contains("cib") || stem.contains("crm_mon"));
        let is_telling = |ending| match ending {
            "xml" => is_of_pacemaker,
            _ => matches!(ending, "tar" | "tgz" | "tbz2" | "txz" | "zip" | "7z" | "rar"),
        };
        self.is_named_like_input() || parts.any(is_telling)
    }

    /// Whether a file of which nothing is used should have had a state.
    pub(super) fn hides_state(&self, kind: Unusable) -> bool {
        match kind {
            Unusable::OtherArchive | Unusable::Encrypted | Unusable::EncodedMail | Unusable::NulBytes => {
                self.is_named || self.is_named_like_state()
            }
            // A report has an empty cib.xml for each node without Pacemaker, and links to the files that are equal.
            Unusable::Empty | Unusable::Link => self.is_named || self.is_named_like_input(),
            Unusable::Other => {
                // These get the error of a tool whose output was redirected.
                let is_saved_output = matches!(self.name(), "cib.xml" | "crm_mon.xml");
                is_saved_output || self.is_named_like_input() || (self.is_named && self.name().contains(".xml"))
            }
            _ => false,
        }
    }
}

impl Records {
    /// Names a file that could not be read, or only in part.
    pub fn add_unread_file(&mut self, origin: &FileOrigin, content: UnreadContent<'_>, cause: &str) {
        self.add_gap(cause);
        let may_have_state = match content {
            // The backups of the configuration, such as `cib-12.raw`, have no status.
            UnreadContent::Cib(_) => !origin.is_shadow() && !origin.name().contains(".raw"),
            UnreadContent::Status | UnreadContent::Files => true,
            UnreadContent::Unknown if origin.is_named_like_state() => true,
            UnreadContent::Unknown => {
                origin.is_named && self.files.logs.iter().all(|log| log.origin.path != origin.path)
            }
        };
        if may_have_state {
            self.add_unread_state(origin, content, cause);
        }
    }

    pub(super) fn add_unread_state(&mut self, origin: &FileOrigin, content: UnreadContent<'_>, cause: &str) {
        self.files.unread_states.push(UnreadState {
            cause: Text::foreign(cause),
            file_time: origin.modified,
            header: if let UnreadContent::Cib(text) = content { CibHeader::of(text) } else { None },
            is_of_crm_mon: matches!(content, UnreadContent::Status),
        });
    }

    pub fn unread_states(&self) -> &[UnreadState] {
        &self.files.unread_states
    }
}
