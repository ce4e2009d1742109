//! What makes a repair or a completion an action like any other: its lock, its lines in the audit log, and its row in the list of
//! changes. The command line and the wizard share it.

use std::path::PathBuf;
use std::sync::Arc;

use tokio::sync::Mutex;

use super::driver::{last_line, step_command};
use super::repair_lock::{MarkWriter, RepairLock};
use super::{Connections, Log};
use crate::edit::action_record::{ActionRecord, ChangeResult, RecordedCluster, RecordedUndo};
use crate::error::UserError;
use crate::model::tools::run_mark::{RunKind, RunMark};
use crate::model::units::joined;
use crate::model::{NodeName, Text};
use crate::observe::tool_path;
use crate::provision::complete::PlannedChange;
use crate::provision::{ApplyOutcome, Facts, MachineId, ProvisionSession, Step};
use crate::runtime::Clock;
use crate::runtime::state::StateDir;
use crate::sequence::mark::WRITE_LIMIT;
use crate::session::Audit;
use crate::transport::Lane;
use crate::wire::{Argv, Exit, NodeKey, Stamp};

/// Who repairs a cluster, and where that is recorded.
#[derive(Debug, Clone, Default)]
pub(crate) struct RepairOperator {
    /// `USER@HOST`.
    pub(crate) name: String,
    /// That of [`super::LocalHost`].
    pub(crate) lock_name: String,
    /// The name of the cluster in `clusters.toml`.
    pub(crate) entry: Option<String>,
    pub(crate) state: StateDir,
    /// The directory of the log; `None`: the cluster is simulated.
    pub(crate) folder: Option<PathBuf>,
}

/// A repair from its plan to its last words.
pub(crate) struct RepairRun {
    connections: Arc<Connections>,
    state: StateDir,
    clock: Clock,
    log: Arc<Log>,
    mark: RunMark,
    began: Stamp,
    title: String,
    place: RecordedCluster,
    progress: Mutex<Progress>,
}

struct Progress {
    lock: RepairLock,
    /// The reading before the first change, and the last one.
    first: Facts,
    latest: Facts,
    has_changed: bool,
    is_on_way_back: bool,
}

/// What is left to say when a repair has ended.
#[derive(Debug, Default)]
pub(crate) struct RepairEnd {
    pub(crate) last_words: Vec<String>,
    pub(crate) has_fencing: bool,
}

impl RepairRun {
    /// `node`: the one that it works on.
    pub(crate) fn new(
        operator: RepairOperator,
        kind: RunKind,
        node: Option<&str>,
        session: &ProvisionSession,
        connections: Arc<Connections>,
        clock: Clock,
    ) -> Result<Self, UserError> {
        let (spec, facts, now) = (session.spec(), session.facts(), clock.now());
        let log = match &operator.folder {
            Some(folder) => Log::unlocked(&spec.name, folder, clock)?,
            None => Log::nowhere(clock),
        };
        let mut mark = RunMark::new(kind, &format!("{}-{}", operator.lock_name, now.micros()), &operator.name, now);
        mark.nodes.extend(node.map(NodeName::new));

        let site = facts.lock_site();
        let place = RecordedCluster { cluster: site.cluster.clone(), nodes: spec.names(), entry: operator.entry };
        let progress = Progress {
            lock: RepairLock::new(mark.clone(), &operator.lock_name, site),
            first: facts.clone(),
            latest: facts.clone(),
            has_changed: false,
            is_on_way_back: false,
        };
        Ok(Self {
            connections,
            state: operator.state,
            clock,
            log: Arc::new(log),
            mark,
            began: now,
            title: session.plan().purpose.clone().unwrap_or_else(|| "complete the cluster".to_owned()),
            place,
            progress: Mutex::new(progress),
        })
    }

    pub(crate) fn log(&self) -> Arc<Log> {
        Arc::clone(&self.log)
    }

    /// Takes note of a new reading of the nodes.
    pub(crate) async fn see(&self, facts: &Facts) {
        let mut progress = self.progress.lock().await;
        progress.lock.see(facts.lock_site());
        if !progress.has_changed {
            progress.first.clone_from(facts);
        }
        progress.latest.clone_from(facts);
    }

    /// From now on the steps only put back what this run has written, so they wait for no lock.
    pub(crate) async fn turn_back(&self) {
        self.progress.lock().await.is_on_way_back = true;
    }

    /// Takes or releases the lock for a step. The error says why the step must not run.
    pub(super) async fn before(&self, step: &Step) -> Result<(), String> {
        let mut progress = self.progress.lock().await;
        if step.job.awaits_resync() {
            // A resync can take hours, in which another disk can fail.
            self.release(&mut progress).await;
        } else if step.is_change() && !progress.is_on_way_back {
            self.log.lock().map_err(|error| format!("{}; {}", error.what, error.hint))?;
            progress.lock.take(self).await?;
            progress.has_changed = true;
        }
        Ok(())
    }

    /// Writes a step that has ended to the audit log.
    pub(super) fn after(&self, step: &Step, began: Stamp, exit: &Exit, output: &[u8]) {
        if let Some(command) = step_command(step).filter(|_| step.is_change()) {
            self.audit(step.place, command, began, exit, output);
        }
    }

    fn audit(&self, place: MachineId, argv: Argv, at: Stamp, exit: &Exit, output: &[u8]) {
        let node = self.connections.spec().map_or("", |spec| place.name(spec));
        let audit = Audit {
            at,
            cluster: self.place.entry.clone().unwrap_or_else(|| self.place.cluster.clone()),
            node: NodeKey::new(node),
            argv,
            exit: Some(exit.clone()),
            stderr: if exit.success() { Text::new("") } else { last_line(output) },
            took: self.clock.now().since(at),
            plan: self.mark.id.to_string(),
            title: self.title.clone(),
        };
        // A failed write is reported at the end.
        drop(self.state.write("the audit log", move |state| state.audit(&audit)));
    }

    /// Returns whether the mark is gone. Without the lock of the log, a mark of this workstation is that of a hatui that still runs.
    async fn release(&self, progress: &mut Progress) -> bool {
        let is_gone = !progress.lock.is_set() || self.log.lock().is_err() || progress.lock.release(self).await;
        self.log.unlock();
        is_gone
    }

    /// Ends a confirmed run. `outcome`: `None` if the user has left while steps run.
    pub(crate) async fn finish(&self, outcome: Option<&ApplyOutcome>, undo: RecordedUndo) -> RepairEnd {
        let has_changed = self.progress.lock().await.has_changed;
        // A run that is done has just read the nodes.
        if has_changed && outcome.is_some_and(|outcome| *outcome != ApplyOutcome::Done) {
            self.see(&self.connections.read().await).await;
        }
        let mut progress = self.progress.lock().await;
        let fencings = progress.latest.fencings_since(&progress.first);
        let mut end = RepairEnd { has_fencing: !fencings.is_empty(), ..RepairEnd::default() };
        let has_lock = if outcome.is_some() { !self.release(&mut progress).await } else { progress.lock.is_set() };
        if has_lock {
            end.last_words.push("its lock stays in the cluster\n  fix: run the same command again".to_owned());
        }
        end.last_words.extend(fencings.iter().map(|fencing| fencing_notice(fencing)));

        if has_changed {
            let result = match outcome {
                Some(ApplyOutcome::Done) if !end.has_fencing => ChangeResult::Done,
                Some(ApplyOutcome::Done | ApplyOutcome::Failed(_) | ApplyOutcome::Refused(_)) => ChangeResult::Failed,
                Some(ApplyOutcome::Cancelled) => ChangeResult::Cancelled,
                Some(ApplyOutcome::Unknown(_)) | None => ChangeResult::Unknown,
            };
            let (plan, at) = (self.mark.id.to_string(), self.began.micros());
            let (place, title) = (self.place.clone(), self.title.clone());
            drop(self.state.record_action(ActionRecord { plan, at, place, title, result, undo }));
        }
        self.state.finish().await;
        end
    }
}

/// The undo of a completion that has begun these changes. One that resumes another has steps, but no change of its own.
pub(crate) fn completion_undo(changes: &[PlannedChange]) -> RecordedUndo {
    if changes.is_empty() {
        return RecordedUndo::Impossible(
            "it has only continued or prepared a change; audit.jsonl has its commands".to_owned(),
        );
    }
    RecordedUndo::Advice(joined(changes.iter().rev().map(|change| &change.undo), "; "))
}

/// The last words about a sentence of [`Facts::fencings_since`].
pub(crate) fn fencing_notice(fencing: &str) -> String {
    format!("unexpected: {}\n  fix: hatui history", Text::new(fencing))
}

impl MarkWriter for RepairRun {
    async fn write(&self, node: usize, command: Argv) -> Exit {
        let (place, began) = (MachineId::Node(node), self.clock.now());
        let call = tool_path(command.program()).args(command.arguments().iter().cloned());
        let (exit, error) = match self.connections.connection(place).await {
            Ok(connection) => {
                let done = connection.run(&self.connections.as_root(place, &call), Lane::Action, WRITE_LIMIT).await;
                (done.exit, done.stderr)
            }
            Err(error) => (Exit::NotStarted(error.cause.to_string().into()), Vec::new()),
        };
        self.audit(place, command, began, &exit, &error);
        exit
    }
}
