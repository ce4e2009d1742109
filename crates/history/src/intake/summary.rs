//! What was found in the files, and what was skipped.

use crate::model::Text;

/// The most files that are named in one line.
pub(super) const MOST_NAMED: usize = 4;

/// Short lines for the user. Both are empty for the records of live nodes.
#[derive(Debug, Clone, Default)]
pub struct IntakeSummary {
    pub found: Vec<Text>,
    pub passed_over: Vec<Text>,
}

/// What a file is of which nothing is used.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Unusable {
    OtherArchive,
    Encrypted,
    BinaryJournal,
    UndatedLog,
    UnknownDates,
    EncodedMail,
    DrbdStatusText,
    StatusText,
    ConfigurationText,
    Shadow,
    OtherHost,
    Repeated,
    OtherLog,
    Link,
    Empty,
    NulBytes,
    Other,
}

impl Unusable {
    /// What a line that is neither XML nor a log line tells about its file.
    pub fn of_line(line: &str) -> Self {
        let line = line.trim_start_matches([' ', '*']);
        let bracketed = line.strip_prefix('[').and_then(|rest| rest.trim_start().split([']', ' ']).next());
        let has_boot_time = bracketed.is_some_and(|time| time.contains('.') && time.parse::<f64>().is_ok());
        if has_boot_time || line.starts_with("notice: ") || line.starts_with("[TOTEM ]") {
            Self::UndatedLog
        } else if [" pacemaker-", " corosync[", " kernel: drbd"].iter().any(|tag| line.contains(tag))
            && line.contains("]: ")
            || bracketed.is_some() && line.contains("] drbd ")
        {
            Self::UnknownDates
        } else if line.eq_ignore_ascii_case("Content-Transfer-Encoding: base64") {
            Self::EncodedMail
        } else if [" role:Primary", " role:Secondary", " ro:Primary/", " ro:Secondary/"]
            .iter()
            .any(|role| line.contains(role))
        {
            Self::DrbdStatusText
        } else if line.starts_with("Current DC:") {
            Self::StatusText
        } else if ["primitive ", "property cib-bootstrap-options", "Pacemaker Nodes:"]
            .iter()
            .any(|start| line.starts_with(start))
        {
            Self::ConfigurationText
        } else {
            Self::Other
        }
    }

    pub(super) fn description(self) -> &'static str {
        match self {
            Self::OtherArchive => "a compression that hatui does not read (unpack it first)",
            Self::Encrypted => "encrypted (unpack it first)",
            Self::BinaryJournal => "a binary journal (use `journalctl --file FILE -o export`)",
            Self::UndatedLog => "a log without dates (use `journalctl -o short-iso-precise` or `dmesg -T`)",
            Self::UnknownDates => {
                "a log with dates in another form or language (use `journalctl -o short-iso-precise`)"
            }
            Self::EncodedMail => "a mail in base64 (save its text or its attachment first)",
            Self::DrbdStatusText => "the status or the events of DRBD (use the kernel's log: `journalctl -k`)",
            Self::StatusText => "the status as text (use `cibadmin -Q`)",
            Self::ConfigurationText => "the configuration as text (use `cibadmin -Q`)",
            Self::Shadow => "a shadow CIB (give it as a file of its own)",
            Self::OtherHost => "lines of hosts that are no cluster nodes",
            Self::Repeated => "lines that another log has too",
            Self::OtherLog => "a log without lines of the cluster",
            Self::Link => "a link or a special file",
            Self::Empty => "empty",
            Self::NulBytes => "no text (save a log or a CIB as UTF-8)",
            Self::Other => "neither a CIB nor a log",
        }
    }
}

/// The first names of many.
#[derive(Debug, Default)]
pub(super) struct FileNames {
    names: Vec<String>,
    more: usize,
}

impl FileNames {
    pub(super) fn of<'a>(names: impl Iterator<Item = &'a str>) -> Self {
        let mut all = Self::default();
        names.for_each(|name| all.add(name));
        all
    }

    pub(super) fn add(&mut self, name: &str) {
        let name = format!("{name:.60}");
        if self.names.len() < MOST_NAMED && !self.names.contains(&name) {
            self.names.push(name);
        } else {
            self.more += 1;
        }
    }

    /// `None`: there are no files.
    pub(super) fn line(&self, label: &str) -> Option<Text> {
        let more = if self.more > 0 { format!(" and {} more", self.more) } else { String::new() };
        (!self.names.is_empty()).then(|| format!("{label}: {}{more}", self.names.join(", ")).into())
    }
}
