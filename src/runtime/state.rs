//! The files that sessions share: the journal of changes to undo, the audit log, and the times of actions and failovers.
//!
//! Each session holds a lock while it runs, so that no other session undoes its changes.
#![expect(clippy::disallowed_methods, reason = "these are files")]

mod audited;
mod edits;
mod lines;
mod writer;

use std::io::{self};
use std::os::unix::fs::DirBuilderExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use serde::{Deserialize, Serialize};
use tokio::task::JoinHandle;

use lines::{AUDIT, JOURNAL, LineFile, TIMES};
pub(crate) use writer::PendingWrite;

use super::user_file::{PRIVATE, write_at_once};
use crate::action::journal::JournalEntry;
use crate::format::NewerFormat;
use crate::session::{Audit, ClusterEvent, DurationRecord};
use crate::transport::{OwnFolder, private_file};

/// The number of times that are read.
const KEPT_TIMES: usize = 200;

/// The directory with a subdirectory for each running session.
const SESSIONS: &str = "sessions";

/// The state directory, or none (in the demo and in tests).
#[derive(Debug, Clone, Default)]
pub struct StateDir {
    directory: Option<PathBuf>,
    user: String,
    host: String,
    /// The lock that shows other sessions that this one runs.
    session: Arc<Mutex<Option<OwnFolder>>>,
    /// The last task that was started outside the event loop.
    last_task: Arc<Mutex<Option<JoinHandle<()>>>>,
    /// The first write that has failed.
    failure: Arc<OnceLock<String>>,
}

/// A line of the journal.
#[derive(Debug, Serialize, Deserialize)]
struct JournalLine {
    #[serde(flatten)]
    entry: JournalEntry,
    /// The session that wrote it.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    session: String,
}

/// A line of the audit log.
#[derive(Debug, Serialize)]
struct AuditLine<'a> {
    time: String,
    user: &'a str,
    host: &'a str,
    cluster: &'a str,
    node: &'a str,
    argv: Vec<String>,
    exit: &'a str,
    #[serde(skip_serializing_if = "str::is_empty")]
    stderr: &'a str,
    ms: u128,
    plan: &'a str,
    title: &'a str,
}

/// The failovers and actions of all clusters in a state directory, oldest first.
pub(crate) fn stored_times(directory: &Path) -> Vec<DurationRecord> {
    let mut times: Vec<DurationRecord> = Vec::new();
    for time in TIMES.read::<DurationRecord>(directory) {
        // A later line can replace an earlier one about the same interruption.
        match times.iter_mut().rev().take(KEPT_TIMES).find(|earlier| earlier.is_same(&time)) {
            Some(earlier) => *earlier = time,
            None => times.push(time),
        }
    }
    times
}

impl StateDir {
    /// A state that is not saved.
    pub fn nowhere() -> Self {
        Self::default()
    }

    /// The state in `directory`, which is created if missing. `user` and `host` are written to the audit log.
    pub fn within(directory: &Path, user: &str, host: &str) -> io::Result<Self> {
        std::fs::DirBuilder::new().recursive(true).mode(0o700).create(directory)?;
        let (directory, user, host) = (Some(directory.to_owned()), user.to_owned(), host.to_owned());
        Ok(Self { directory, user, host, ..Self::default() })
    }

    /// The directory, for error messages.
    pub fn place(&self) -> String {
        self.directory.as_ref().map_or_else(|| "nothing".to_owned(), |directory| directory.display().to_string())
    }

    /// Reads the times, and what earlier sessions left behind; `None` if the state is not saved. Entries of running sessions
    /// are skipped.
    pub fn read_past(&self) -> Option<ClusterEvent> {
        let directory = self.directory.as_ref()?;
        let mut times = stored_times(directory);
        times.drain(..times.len().saturating_sub(KEPT_TIMES));
        let sessions = directory.join(SESSIONS);
        let is_running =
            |name: &str| !name.is_empty() && !name.contains('/') && OwnFolder::is_held(&sessions.join(name));
        let journal: Vec<JournalLine> = JOURNAL.read(directory);
        let left = journal.into_iter().filter(|line| !is_running(&line.session)).map(|line| line.entry);
        Some(ClusterEvent::Past { left: left.collect(), times })
    }

    /// A message for each file with lines of a later release, which [`StateDir::read_past`] leaves out.
    fn newer_formats(&self) -> Vec<String> {
        let Some(directory) = &self.directory else { return Vec::new() };
        let message = |file: LineFile| {
            let newer = file.newer_format(directory)?;
            Some(format!(
                "lines of {} not read: {newer}; fix: {}",
                directory.join(file.name).display(),
                NewerFormat::FIX
            ))
        };
        [JOURNAL, TIMES].into_iter().filter_map(message).collect()
    }

    /// Records a change that may have to be undone. It is on disk when this returns.
    pub fn add_to_journal(&self, entry: &JournalEntry) -> io::Result<()> {
        let Some(directory) = &self.directory else { return Ok(()) };
        let session = self.session_name(directory)?;
        self.append(JOURNAL, &JournalLine { entry: entry.clone(), session })
    }

    /// Removes the entry of a change that was undone.
    pub fn remove_from_journal(&self, undone: &JournalEntry) -> io::Result<()> {
        let Some(directory) = &self.directory else { return Ok(()) };
        let path = directory.join(JOURNAL.name);
        let lock = private_file(&directory.join("lock"))?;
        lock.lock()?;
        let bytes = match std::fs::read(&path) {
            Ok(bytes) => bytes,
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(()),
            Err(error) => return Err(error),
        };
        let mut kept = Vec::new();
        for line in bytes.split(|byte| *byte == b'\n').filter(|line| !line.is_empty()) {
            // Damaged lines and those of a later release are kept.
            if JOURNAL.parse::<JournalLine>(line).is_some_and(|line| line.entry == *undone) {
                continue;
            }
            kept.extend_from_slice(line);
            kept.push(b'\n');
        }
        write_at_once(&path, &kept, PRIVATE)
    }

    /// The name of this session. The first call creates its lock.
    fn session_name(&self, directory: &Path) -> io::Result<String> {
        let mut own = self.session.lock().unwrap_or_else(PoisonError::into_inner);
        if own.is_none() {
            *own = Some(OwnFolder::create(&directory.join(SESSIONS))?);
        }
        let name = own.as_ref().and_then(|own| own.path.file_name()).unwrap_or_default();
        Ok(name.to_string_lossy().into_owned())
    }

    /// Writes a command that changed something to the audit log.
    pub fn audit(&self, audit: &Audit) -> io::Result<()> {
        let line = AuditLine {
            time: crate::text::clock::rfc3339(audit.at),
            user: &self.user,
            host: &self.host,
            cluster: &audit.cluster,
            node: audit.node.as_str(),
            argv: audit.argv.shown(),
            exit: &audit.exit.as_ref().map_or_else(|| "unknown: hatui ended first".to_owned(), ToString::to_string),
            stderr: audit.stderr.as_str(),
            ms: audit.took.as_millis(),
            plan: &audit.plan,
            title: &audit.title,
        };
        self.append(AUDIT, &line)
    }

    /// Records the time of an action or failover.
    pub fn keep_time(&self, time: &DurationRecord) -> io::Result<()> {
        self.append(TIMES, time)
    }

    fn append(&self, file: LineFile, line: &impl Serialize) -> io::Result<()> {
        let Some(directory) = &self.directory else { return Ok(()) };
        let lock = private_file(&directory.join("lock"))?;
        lock.lock()?;
        file.append(directory, line)
    }
}

#[cfg(test)]
mod tests {
    use hatui_test_harness::TempFolder;

    use std::os::unix::fs::PermissionsExt as _;

    use super::lines::FULL;
    use super::*;
    use crate::action::journal::TemporaryChange;
    use crate::model::Text;

    #[test]
    fn journal_entry_stays_until_undone() {
        let folder = TempFolder::new("state");
        let state = StateDir::within(&folder, "night", "desk").unwrap();
        // Entries of the first session are hidden while it holds its lock.
        let next = StateDir::within(&folder, "night", "desk").unwrap();
        let left = |id: &str| TemporaryChange::Constraint { id: Text::new(id) };
        let entry = |cluster: &str, id: &str| JournalEntry::new((cluster, Vec::new()), "move", 1, &left(id));
        for (cluster, id) in [("shop", "hatui-move-a"), ("shop", "hatui-move-b"), ("other", "hatui-move-a")] {
            state.add_to_journal(&entry(cluster, id)).unwrap();
        }
        state.remove_from_journal(&entry("shop", "hatui-move-a")).unwrap();
        let Some(ClusterEvent::Past { left: read, .. }) = next.read_past() else { panic!("no state") };
        assert!(read.is_empty(), "entries of a running session are skipped: {read:?}");
        drop(state);
        let Some(ClusterEvent::Past { left: read, .. }) = next.read_past() else { panic!("no state") };
        let read: Vec<_> =
            read.iter().map(|entry| (entry.cluster.as_str(), entry.constraint.as_deref().unwrap())).collect();
        assert_eq!(read, [("shop", "hatui-move-b"), ("other", "hatui-move-a")]);
        assert_eq!(folder.join(SESSIONS).read_dir().unwrap().count(), 2, "one session, and the lock for making them");
        let mode = std::fs::metadata(folder.join("journal.jsonl")).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    #[tokio::test]
    async fn failed_write_is_kept_for_the_end_of_the_session() {
        let folder = TempFolder::new("state-full");
        let state = StateDir::within(&folder, "night", "desk").unwrap();
        drop(state.write("audit.jsonl", |_| Err(io::ErrorKind::StorageFull.into())));
        state.finish().await;
        assert!(state.failure.get().unwrap().starts_with("no space for the journal and the audit log in "));
    }

    #[test]
    fn truncated_line_leaves_other_lines_intact() {
        let folder = TempFolder::new("state-cut");
        let state = StateDir::within(&folder, "night", "desk").unwrap();
        let entry = |id: &str| {
            JournalEntry::new(("shop", Vec::new()), "move", 1, &TemporaryChange::Constraint { id: Text::new(id) })
        };
        std::fs::write(folder.join("journal.jsonl"), b"\xff\xfe not ours\n{\"cluster\":\"sh").unwrap();
        state.add_to_journal(&entry("hatui-move-a")).unwrap();
        state.add_to_journal(&entry("hatui-move-b")).unwrap();
        state.remove_from_journal(&entry("hatui-move-a")).unwrap();
        drop(state);
        let next = StateDir::within(&folder, "night", "desk").unwrap();
        let Some(ClusterEvent::Past { left, .. }) = next.read_past() else { panic!("no state") };
        assert_eq!(left, [entry("hatui-move-b")]);
        let kept = std::fs::read(folder.join("journal.jsonl")).unwrap();
        assert!(kept.starts_with(b"\xff\xfe not ours\n{\"cluster\":\"sh\n"), "unreadable lines are kept");
    }

    #[test]
    fn audit_log_has_user_command_node_and_exit() {
        let folder = TempFolder::new("state-audit");
        let state = StateDir::within(&folder, "night", "desk").unwrap();
        let mut audit = Audit {
            at: crate::wire::Stamp::from_secs(1_800_000_000),
            cluster: "shop".to_owned(),
            node: crate::wire::NodeKey::new("ha-node-1"),
            argv: crate::wire::Argv::new("crm_standby").arg("-N").arg("ha-node-2"),
            exit: Some(crate::wire::Exit::Code(1)),
            stderr: Text::new("no such node"),
            took: core::time::Duration::from_millis(42),
            plan: "6-1".to_owned(),
            title: "standby ha-node-2".to_owned(),
        };
        state.audit(&audit).unwrap();
        audit.exit = None;
        state.audit(&audit).unwrap();
        let lines: Vec<serde_json::Value> = AUDIT.read(&folder);
        let wanted = serde_json::json!({
            "time": "2027-01-15T08:00:00.000Z", "user": "night", "host": "desk", "cluster": "shop", "node": "ha-node-1",
            "argv": ["crm_standby", "-N", "ha-node-2"], "exit": "exit 1", "stderr": "no such node", "ms": 42,
            "plan": "6-1", "title": "standby ha-node-2", "version": 2,
        });
        assert_eq!(lines.first(), Some(&wanted));
        assert_eq!(lines.get(1).map(|line| line["exit"].clone()), Some("unknown: hatui ended first".into()));
        let mode = std::fs::metadata(folder.join("audit.jsonl")).unwrap().permissions().mode();
        assert_eq!(mode & 0o777, 0o600);
    }

    #[test]
    fn long_files_are_rotated() {
        let folder = TempFolder::new("state-long");
        let state = StateDir::within(&folder, "night", "desk").unwrap();
        let length = |name: &str| std::fs::metadata(folder.join(name)).map(|file| file.len()).ok();
        for round in 1..=2 {
            for file in [AUDIT, JOURNAL] {
                private_file(&folder.join(file.name)).unwrap().set_len(FULL + round).unwrap();
                state.append(file, &serde_json::json!({})).unwrap();
                state.append(file, &serde_json::json!({})).unwrap();
            }
            assert_eq!(length("audit.jsonl"), Some(2 * "{\"version\":2}\n".len() as u64));
            assert_eq!(length("audit.jsonl.1"), Some(FULL + round), "the older file is replaced");
            assert_eq!(length("journal.jsonl.1"), None, "the journal is not rotated");
        }
        std::fs::write(folder.join("audit.jsonl.1"), "{\"version\":3}").unwrap();
        private_file(&folder.join("audit.jsonl")).unwrap().set_len(FULL).unwrap();
        state.append(AUDIT, &serde_json::json!({})).unwrap();
        assert_eq!(length("audit.jsonl.1"), Some(13), "lines of a later release are not replaced");
    }
}
