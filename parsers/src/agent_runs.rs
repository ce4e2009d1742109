//! What an agent has written in each of its runs, from the log of Pacemaker or from `journalctl -o short-iso`.
//!
//! The controller logs the start and the result of an operation, and the agent's lines stand between them. A recurring monitor has no
//! line for its start, and one for its result only if that has changed: there the process id tells the runs apart.

use std::collections::BTreeMap;

use crate::history::meaning::{Meaning, meaning};
use crate::log::{Entry, When, file_entry};

/// One run of a resource agent or a fence agent.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Run<'a> {
    /// `start`, `probe`, `monitor`, or the action of a fencing.
    pub task: &'a str,
    /// How it has ended.
    pub end: RunEnd,
    /// The time of its first line.
    pub began: When,
    /// The time of its result, or else that of its first line.
    pub ended: When,
    /// Its lines of any level and its error output, in their order.
    pub lines: Vec<Entry<'a>>,
    processes: Vec<&'a str>,
    /// Whether the log has its result. A recurring monitor without one is good.
    is_reported: bool,
}

/// How a run has ended.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[allow(missing_docs, reason = "the names say it")]
pub enum RunEnd {
    Good,
    Failed,
    /// The log has no result.
    Open,
}

const MONITOR: &str = "monitor";

/// Older lines are of an earlier monitor: one that fails can be silent.
const LONGEST_MONITOR_S: u64 = 180;

/// Without process ids, lines that are further apart belong to different monitors.
const PAUSE_IN_RUN_S: u64 = 2;

/// How far before its result the output of a fence agent is searched, in lines.
const MOST_FENCER_LINES: usize = 300;

/// How long before the last line of Pacemaker its end begins.
const LAST_MOMENTS_S: u64 = 60;

/// Of daemons that have ended without an error, these last lines count.
const LAST_LINES: usize = 2;

const ERROR_LEVEL: u8 = 3;

impl<'a> Run<'a> {
    fn new(task: &'a str, end: RunEnd, at: When) -> Self {
        Self { task, end, began: at, ended: at, lines: Vec::new(), processes: Vec::new(), is_reported: false }
    }
}

/// Whether an agent has written a line, itself or as its error output.
pub fn is_of_agent(entry: &Entry<'_>) -> bool {
    resource_of(entry).is_some() || Output::of(entry.text).is_some() || entry.text.contains("] stderr: [ ")
}

/// An agent logs as `Filesystem(web-fs)`.
fn resource_of<'a>(entry: &Entry<'a>) -> Option<&'a str> {
    Some(entry.program.strip_suffix(')')?.split_once('(').filter(|(agent, _)| !agent.is_empty())?.1)
}

/// The runs of one resource on one node, oldest first.
pub fn of_resource<'a>(log: &'a str, resource: &str) -> Vec<Run<'a>> {
    let mut all = AllRuns::default();
    for (line, entry) in log.lines().filter_map(|line| Some((line, file_entry(line)?))) {
        all.add(between(line, ")[", "]"), entry);
    }
    all.0.remove(resource).map_or_default(|runs| runs.all)
}

/// The runs of each resource in one log of one node, oldest first.
pub fn by_resource<'a>(entries: impl IntoIterator<Item = Entry<'a>>) -> BTreeMap<&'a str, Vec<Run<'a>>> {
    let mut all = AllRuns::default();
    entries.into_iter().for_each(|entry| all.add(None, entry));
    all.0.into_iter().map(|(resource, runs)| (resource, runs.all)).collect()
}

/// The runs of the fence agents for each target, oldest first.
pub fn by_target<'a>(entries: &[Entry<'a>]) -> BTreeMap<&'a str, Vec<Run<'a>>> {
    let mut runs: BTreeMap<&str, Vec<Run<'_>>> = BTreeMap::new();
    for (position, entry) in entries.iter().enumerate().filter(|(_, entry)| entry.text.contains("Operation '")) {
        let Some(Meaning::FenceAgent { target, failure, .. }) = meaning(entry) else { continue };
        let end = if failure.is_some() { RunEnd::Failed } else { RunEnd::Good };
        runs.entry(target).or_default().extend(fence_run(&entries[..position], entry, end));
    }
    runs
}

/// The failed runs of a fence device that had no target: its start, its monitors and its lists. The fencer logs no good one.
pub fn of_device<'a>(entries: &[Entry<'a>], device: &str) -> Vec<Run<'a>> {
    let marks = [format!("] using {device} "), format!("] for device '{device}' ")];
    let mut runs = Vec::new();
    for (position, entry) in entries.iter().enumerate() {
        if entry.text.contains("Operation '") && marks.iter().any(|mark| entry.text.contains(mark)) {
            runs.extend(fence_run(&entries[..position], entry, RunEnd::Failed));
        }
    }
    runs
}

fn fence_run<'a>(before: &[Entry<'a>], result: &Entry<'a>, end: RunEnd) -> Option<Run<'a>> {
    let mark = format!("[{}] stderr: [ ", between(result.text, "[", "]")?);
    let mut run = Run::new(between(result.text, "'", "'").unwrap_or_default(), end, result.when);
    for earlier in &before[before.len().saturating_sub(MOST_FENCER_LINES)..] {
        if let Some((program, text)) = earlier.text.split_once(&mark) {
            let text = text.strip_suffix(']').unwrap_or(text).trim_end();
            run.lines.push(Entry { program, level: None, text, ..*earlier });
        }
    }
    Some(run)
}

/// How the daemons of Pacemaker have ended, from the end of their log. It is good only if that says so.
pub fn of_daemons(log: &str) -> Option<Run<'_>> {
    let mut lines = crate::log::file(log);
    lines.retain(|line| line.program.starts_with("pacemaker"));
    let at = lines.last()?.when;
    lines.retain(|line| seconds(line.when).abs_diff(seconds(at)) <= LAST_MOMENTS_S);
    lines.drain(..lines.iter().rposition(|line| meaning(line) == Some(Meaning::Start)).unwrap_or(0));
    let mut ends = lines.iter().filter_map(meaning);
    let first_end = ends.find(|line| matches!(line, Meaning::DaemonEnded { .. } | Meaning::ShutdownComplete));
    if first_end == Some(Meaning::ShutdownComplete) {
        return Some(Run::new("", RunEnd::Good, at));
    }
    let is_grave = |line: &Entry<'_>| {
        line.level.is_some_and(|level| level <= ERROR_LEVEL)
            || matches!(meaning(line), Some(Meaning::DaemonEnded { .. }))
    };
    if lines.iter().any(is_grave) {
        lines.retain(is_grave);
    } else {
        lines.drain(..lines.len().saturating_sub(LAST_LINES));
    }
    Some(Run { lines, ..Run::new("", RunEnd::Failed, at) })
}

#[derive(Default)]
struct AllRuns<'a>(BTreeMap<&'a str, Runs<'a>>);

impl<'a> AllRuns<'a> {
    fn of(&mut self, instance: &'a str) -> &mut Runs<'a> {
        self.0.entry(instance.split(':').next().unwrap_or(instance)).or_default()
    }

    /// `process`: that of an agent which logs itself.
    fn add(&mut self, process: Option<&'a str>, entry: Entry<'a>) {
        if let Some(resource) = resource_of(&entry) {
            self.of(resource).add(process, entry);
        } else if let Some(output) = Output::of(entry.text) {
            let entry = Entry { program: "", level: None, text: output.text, ..entry };
            match output.process {
                Some(process) => self.of(output.resource).add(Some(process), entry),
                None => self.of(output.resource).add_to_ended(entry),
            }
        } else {
            match meaning(&entry) {
                Some(Meaning::Requested { task, resource, .. }) => self.of(resource).begin(task, entry.when),
                Some(
                    Meaning::Result { task, resource, result, .. } | Meaning::LocalResult { task, resource, result },
                ) => self.of(resource).end(task, result, entry.when),
                _ => {}
            }
        }
    }
}

#[derive(Default)]
struct Runs<'a> {
    all: Vec<Run<'a>>,
    /// Whether the last run was requested, and has no result yet.
    is_requested: bool,
}

impl<'a> Runs<'a> {
    fn begin(&mut self, task: &'a str, at: When) {
        self.all.push(Run::new(task, RunEnd::Open, at));
        self.is_requested = true;
    }

    fn add(&mut self, process: Option<&'a str>, entry: Entry<'a>) {
        // A child of an agent can write after the result.
        let recent = self.all.len().saturating_sub(3)..self.all.len();
        let known = recent.rev().find(|at| process.is_some_and(|process| self.all[*at].processes.contains(&process)));
        let goes_on = self.all.last().filter(|run| !run.is_reported).is_some_and(|run| {
            let is_recent = |last: &Entry<'_>| seconds(last.when).abs_diff(seconds(entry.when)) <= PAUSE_IN_RUN_S;
            (process.is_none() || run.processes.is_empty()) && run.lines.last().is_some_and(is_recent)
        });
        if known.is_none() && !self.is_requested && !goes_on {
            self.all.push(Run::new(MONITOR, RunEnd::Good, entry.when));
        }
        let position = known.unwrap_or(self.all.len().saturating_sub(1));
        if let Some(run) = self.all.get_mut(position) {
            run.processes.extend(process.filter(|_| known.is_none()));
            run.lines.push(entry);
        }
    }

    /// The controller repeats the error output of a failed run after its result.
    fn add_to_ended(&mut self, entry: Entry<'a>) {
        let last = self.all.last_mut().filter(|run| run.lines.iter().all(|known| known.text != entry.text));
        if let Some(run) = last.filter(|run| run.end == RunEnd::Failed) {
            run.lines.push(entry);
        }
    }

    fn end(&mut self, task: &'a str, result: &str, when: When) {
        let result = result.to_ascii_lowercase();
        let end = match result.split(" (").next().unwrap_or_default() {
            "cancelled" | "pending" => return,
            "ok" | "promoted" | "master" if !result.contains("(failed)") => RunEnd::Good,
            "not running" if task == "probe" => RunEnd::Good,
            _ => RunEnd::Failed,
        };
        let was_requested = core::mem::take(&mut self.is_requested);
        let is_recent = |line: &Entry<'_>| seconds(line.when).abs_diff(seconds(when)) <= LONGEST_MONITOR_S;
        let is_this = |run: &Run<'_>| {
            run.task == task && !run.is_reported && (was_requested || run.lines.last().is_some_and(is_recent))
        };
        if !self.all.last().is_some_and(is_this) {
            self.all.push(Run::new(task, end, when));
        }
        if let Some(run) = self.all.last_mut() {
            (run.end, run.ended, run.is_reported) = (end, when, true);
        }
    }
}

/// A line of error output: `db_start_0[463] error output [ TEXT ]` and `db_start_0:463:stderr [ TEXT ]` of the executor, or
/// `db_start_0@NODE output [ TEXT ]` of the controller.
struct Output<'a> {
    resource: &'a str,
    process: Option<&'a str>,
    text: &'a str,
}

impl<'a> Output<'a> {
    fn of(message: &'a str) -> Option<Self> {
        let (head, text) = message.split_once(" [ ")?;
        if !head.ends_with(" output") && !head.ends_with(":stderr") {
            return None;
        }
        let (key, _) = head.split_once(['[', '@']).or_else(|| head.strip_suffix(":stderr")?.rsplit_once(':'))?;
        let (name, _interval) = key.rsplit_once('_')?;
        let name = name.strip_suffix("_to").or(name.strip_suffix("_from")).unwrap_or(name);
        let (resource, _) = name.rsplit_once('_').filter(|(_, task)| *task != "meta-data")?;
        let process = between(head, "[", "]").or_else(|| head.strip_suffix(":stderr")?.rsplit(':').next());
        let text = text.strip_suffix(" ]").unwrap_or(text);
        Some(Self { resource, process, text: text.strip_suffix("\\n").unwrap_or(text) })
    }
}

/// Good for short distances only.
fn seconds(when: When) -> u64 {
    match when {
        When::Epoch(micros) | When::Boot(micros) => micros / 1_000_000,
        When::Wall { month, day, micros } => (u64::from(month) * 31 + u64::from(day)) * 86_400 + micros / 1_000_000,
    }
}

fn between<'a>(text: &'a str, open: &str, close: &str) -> Option<&'a str> {
    Some(text.split_once(open)?.1.split_once(close)?.0)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn summary(runs: &[Run<'_>]) -> Vec<String> {
        let texts = |run: &Run<'_>| run.lines.iter().map(|line| line.text).collect::<Vec<_>>().join(" | ");
        runs.iter().map(|run| format!("{} {:?}: {}", run.task, run.end, texts(run))).collect()
    }

    fn log(lines: &str) -> String {
        let line = |line: &str| match line.trim().split_once(' ') {
            Some(("agent", rest)) => format!("Jan 01 01:20:19  {rest}\n"),
            Some((daemon, rest)) => format!("Jan 01 01:20:19.491 n1 pacemaker-{daemon}  [127] (function) \t{rest}\n"),
            None => String::new(),
        };
        lines.lines().map(line).collect()
    }

    #[test]
    fn lines_belong_to_the_run_that_wrote_them() {
        let log = log("controld notice: Requesting local execution of start operation for db on n1 | op_key=db_start_0
            agent mysql(db)[463]:    INFO: starting
            agent mysql(db_2)[470]:    INFO: of another resource
            execd info: db_start_0[463] error output [ a warning ]
            controld notice: Result of start operation for db on n1: OK | rc=0
            agent mysql(db)[463]:    INFO: of a child
            agent mysql(db)[500]:    INFO: all is well
            agent mysql(db)[510]:    INFO: checking
            execd info: db_monitor_10000[510] error output [ no [socket] ]
            controld notice: Result of monitor operation for db on n1: Not running | rc=7
            controld notice: db_monitor_10000@n1 output [ no [socket] ]
            controld notice: db_monitor_10000@n1 output [ only here ]
            controld notice: db_2_monitor_10000@n1 output [ of another resource ]
            controld notice: Requesting local execution of stop operation for db on n1 | op_key=db_stop_0
            controld info: Result of monitor operation for db on n1: Cancelled | call=22
            agent mysql(db)[520]:    INFO: waiting");
        let expected = [
            "start Good: starting | a warning | of a child",
            "monitor Good: all is well",
            "monitor Failed: checking | no [socket] | only here",
            "stop Open: waiting",
        ];
        assert_eq!(summary(&of_resource(&log, "db")), expected);
    }

    #[test]
    fn journal_and_older_executor_are_read() {
        let log = "2027-01-01T01:20:19+0000 n1 drbd(store)[46]: ERROR: store: Called drbdadm primary\n\
            2027-01-01T01:20:19+0000 n1 pacemaker-execd[9]:  notice: store_promote_0:46:stderr [ Need access to UpToDate data ]\n\
            2027-01-01T01:20:19+0000 n1 pacemaker-controld[9]:  notice: Result of monitor operation for store on n1: error";
        let expected = ["monitor Failed: store: Called drbdadm primary | Need access to UpToDate data"];
        assert_eq!(summary(&of_resource(log, "store")), expected);
    }

    #[test]
    fn silent_monitor_does_not_get_the_lines_of_an_old_one() {
        let log = "Jan 01 03:00:00  mysql(db)[463]:    WARNING: slow\n\
            Jan 01 15:00:00.491 n1 pacemaker-controld[7]: notice: Result of monitor operation for db on n1: not running";
        assert_eq!(summary(&of_resource(log, "db")), ["monitor Good: slow", "monitor Failed: "]);
    }

    #[test]
    fn fence_agent_is_known_by_its_process() {
        let log = log("fenced warning: fence_x[523] stderr: [ first attempt ]
            fenced warning: fence_x[526] stderr: [ no such plug ]
            fenced error: Operation 'reboot' [526] targeting n2 using fence-2 returned 1 | call 2 from stonith_admin.522
            fenced warning: fence_x[530] stderr: [ of another target ]
            fenced error: Operation 'reboot' [530] targeting n3 using fence-3 returned 1 | call 3 from stonith_admin.529");
        assert_eq!(summary(&by_target(&crate::log::file(&log))["n2"]), ["reboot Failed: no such plug"]);
    }

    #[test]
    fn device_has_only_the_lines_of_its_own_run() {
        let log = log("fenced warning: fence_x[523] stderr: [ wrong password ]
            fenced warning: fence_x[526] stderr: [ of another device ]
            fenced notice: Operation 'monitor' [523] using bmc returned 1 | call 2 from lrmd.52
            fenced notice: Operation 'monitor' [526] using bmc-2 returned 1 | call 3 from lrmd.52");
        assert_eq!(summary(&of_device(&crate::log::file(&log), "bmc")), ["monitor Failed: wrong password"]);
    }

    #[test]
    fn line_can_have_the_agent_before_the_time() {
        let log = "pgsqlms(db)[46]:\tJan 01 03:00:00  ERROR: no such instance\n\
            Jan 01 03:00:01.491 n1 pacemaker-controld[7]: notice: Result of monitor operation for db on n1: error";
        assert_eq!(summary(&of_resource(log, "db")), ["monitor Failed: no such instance"]);
    }

    #[test]
    fn monitors_without_process_ids_are_divided_by_pauses() {
        let log = "Jan 01 03:00:00  mysql(db)[1]:    INFO: all is well\n\
            Jan 01 03:00:10  mysql(db)[2]:    INFO: checking\n\
            Jan 01 03:00:11  mysql(db)[2]:    INFO: no answer\n\
            Jan 01 03:00:11.491 n1 pacemaker-controld[7]: notice: Result of monitor operation for db on n1: not running";
        let expected = ["monitor Good: all is well", "monitor Failed: checking | no answer"];
        assert_eq!(summary(&by_resource(crate::log::file(log))["db"]), expected);
    }

    #[test]
    fn end_of_the_daemons_is_good_only_by_their_own_word() {
        let end = |lines: &[&str]| {
            let log: String =
                lines.iter().flat_map(|line| ["Jan 01 01:20:19 n1 pacemakerd[7]: ", line, "\n"]).collect();
            summary(&Vec::from_iter(of_daemons(&log))).concat()
        };
        let (complete, fatal) =
            ("notice: Shutdown complete", "warning: Shutting cluster down because crmd[9] had fatal failure");
        assert_eq!(end(&[]), "");
        assert_eq!(end(&[fatal, "notice: Starting Pacemaker 3.0.0", complete]), " Good: ");
        assert_eq!(end(&[fatal, complete]), " Failed: Shutting cluster down because crmd[9] had fatal failure");
        assert_eq!(end(&["info: one", "info: two", "info: three"]), " Failed: two | three");
    }
}
