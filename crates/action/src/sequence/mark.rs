//! Sets, changes and removes the mark of a run (`model/tools/run_mark.rs`).
//!
//! Pacemaker guards each write. It creates the set of the mark only once, so of two runs one is refused. The pair in the set has
//! the id of its writer, so a hatui whose run was taken over or ended elsewhere finds nothing to change or to delete.

use core::time::Duration;

use super::surprise::Surprise;
use crate::model::tools::run_mark::{EXISTS, NO_SUCH_ELEMENT, RunMark, RunTurn};
use crate::model::{NodeName, Text, fix, shell};
use crate::situation::Situation;
use crate::wire::{Argv, Exit, NodeKey, Stamp};

/// The timeout of one write, and the time after which no further one is tried.
pub const WRITE_LIMIT: Duration = Duration::from_secs(45);

/// The pause after a write that has failed.
const PAUSE: Duration = Duration::from_secs(1);

/// How long the nodes may take to report a write.
const REPORT_TIME: Duration = Duration::from_secs(5);

/// A command for a node. Its end goes to [`MarkKeeper::ended`].
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct MarkOrder {
    pub node: NodeKey,
    pub argv: Argv,
}

#[derive(Debug)]
pub(crate) enum MarkProgress {
    Done,
    Waiting,
    Send(MarkOrder),
}

#[derive(Debug, Clone, PartialEq, Eq)]
enum MarkWrite {
    Create(RunMark),
    Modify(RunMark),
    Delete(Text),
    /// Deletes the set that is left if someone has deleted the mark as an option.
    Sweep,
}

/// What the cluster has of this keeper's mark.
#[derive(Debug, Clone, PartialEq, Eq)]
enum OwnMark {
    Absent,
    /// The result of a write is unknown. `exists`: Pacemaker has reported a mark, which can be this one.
    Possible {
        exists: bool,
    },
    /// The set exists without this mark.
    Blocked,
    Set(RunMark),
}

#[derive(Debug)]
pub struct MarkKeeper {
    template: RunMark,
    /// The id of a mark that is taken over or ended, until it is deleted.
    replaces: Option<Text>,
    own: OwnMark,
    /// Whether the next claim writes even an unchanged mark.
    is_in_doubt: bool,
    has_swept: bool,
    running: Option<MarkWrite>,
    last_end: Stamp,
    /// Since when writes fail or find no node, and why.
    trouble: Option<(Stamp, String)>,
    conflict: Option<Surprise>,
}

/// The refusal of a run beside another one.
pub fn refusal(mark: &RunMark, situation: Situation<'_>) -> Surprise {
    let fix = mark.way_on();
    Surprise::new(situation.cluster.describe_run(mark, situation.now)).help(fix)
}

impl MarkWrite {
    fn argv(&self) -> Argv {
        match self {
            Self::Create(mark) => mark.creation(),
            Self::Modify(mark) => mark.modification(),
            Self::Delete(id) => RunMark::deletion(id),
            Self::Sweep => RunMark::sweep(),
        }
    }
}

impl MarkKeeper {
    pub(crate) fn new(template: RunMark) -> Self {
        let last_end = Stamp::default();
        Self {
            template,
            replaces: None,
            own: OwnMark::Absent,
            is_in_doubt: false,
            has_swept: false,
            running: None,
            last_end,
            trouble: None,
            conflict: None,
        }
    }

    /// Lets the first write delete the mark of an earlier hatui. The run keeps its start.
    pub fn take_over(&mut self, earlier: &RunMark) {
        (self.replaces, self.template.since) = (Some(earlier.id.clone()), earlier.since);
    }

    /// Lets Pacemaker confirm, by the next claim, that nobody has ended this run.
    pub(crate) fn doubt(&mut self) {
        self.is_in_doubt = true;
    }

    /// The mark of another run.
    pub(crate) fn foreign(&self, situation: Situation<'_>) -> Option<RunMark> {
        situation.cluster.run_mark().filter(|mark| mark.id != self.template.id)
    }

    /// Whether the cluster may have a mark that this keeper is to remove.
    pub fn is_held(&self) -> bool {
        self.own != OwnMark::Absent || self.running.is_some() || self.replaces.is_some()
    }

    /// Gets the mark to name these nodes. Other nodes than before, or other expectations, begin this turn.
    pub(crate) fn claim(
        &mut self,
        nodes: &[NodeName],
        turn: RunTurn,
        situation: Situation<'_>,
    ) -> Result<MarkProgress, Surprise> {
        let goes_on =
            self.template.turn.as_ref().is_some_and(|own| *own == RunTurn { began: own.began, ..turn.clone() });
        if self.template.nodes != nodes || !goes_on {
            self.template.nodes = nodes.to_vec();
            self.template.turn = (!nodes.is_empty()).then_some(turn);
        }
        self.keep(Some(&self.template.clone()), situation)
    }

    /// Lets the next claim begin a turn, even on the same nodes.
    pub(crate) fn close_turn(&mut self) {
        self.template.nodes.clear();
    }

    /// Gets a mark that this keeper has set to say that the run has stopped at these nodes.
    pub(crate) fn stop(&mut self, nodes: &[NodeName], situation: Situation<'_>) -> Result<MarkProgress, Surprise> {
        if self.own == OwnMark::Absent && self.running.is_none() {
            return Ok(MarkProgress::Done);
        }
        self.keep(Some(&RunMark { nodes: nodes.to_vec(), has_stopped: true, ..self.template.clone() }), situation)
    }

    pub(crate) fn release(&mut self, situation: Situation<'_>) -> Result<MarkProgress, Surprise> {
        self.keep(None, situation)
    }

    fn keep(&mut self, wanted: Option<&RunMark>, situation: Situation<'_>) -> Result<MarkProgress, Surprise> {
        let now = situation.now;
        if let Some(conflict) = self.conflict.take() {
            return Err(conflict);
        }
        if self.running.is_some() {
            return Ok(MarkProgress::Waiting);
        }
        let Some(write) = self.next_write(wanted) else {
            let is_reported =
                situation.cluster.run_mark().as_ref() == wanted || now.since(self.last_end) >= REPORT_TIME;
            return Ok(if is_reported { MarkProgress::Done } else { MarkProgress::Waiting });
        };
        if let Some((_, why)) = self.trouble.take_if(|(since, _)| now.since(*since) >= WRITE_LIMIT) {
            return Err(Surprise::unknown(format!("the lock of the run cannot be written: {why}")));
        }
        let Some((node, _)) = situation.command_node(&[]) else {
            self.trouble.get_or_insert_with(|| (now, "no current Pacemaker status".to_owned()));
            return Ok(MarkProgress::Waiting);
        };
        if self.trouble.is_some() && now.since(self.last_end) < PAUSE {
            return Ok(MarkProgress::Waiting);
        }
        let argv = self.running.insert(write).argv();
        Ok(MarkProgress::Send(MarkOrder { node, argv }))
    }

    fn next_write(&self, wanted: Option<&RunMark>) -> Option<MarkWrite> {
        if let Some(id) = &self.replaces {
            return Some(MarkWrite::Delete(id.clone()));
        }
        match (&self.own, wanted) {
            (OwnMark::Absent, None) => None,
            (OwnMark::Absent, Some(mark)) => Some(MarkWrite::Create(mark.clone())),
            (OwnMark::Blocked, _) => Some(MarkWrite::Sweep),
            (OwnMark::Set(own), Some(mark)) if own == mark && !self.is_in_doubt => None,
            (_, Some(mark)) => Some(MarkWrite::Modify(mark.clone())),
            (_, None) => Some(MarkWrite::Delete(self.template.id.clone())),
        }
    }

    /// `error`: the exit status and the error output.
    pub fn ended(&mut self, exit: &Exit, error: String, now: Stamp) {
        let Some(write) = self.running.take() else { return };
        self.last_end = now;
        let trouble = self.trouble.take();
        match (write, exit) {
            (MarkWrite::Create(mark) | MarkWrite::Modify(mark), Exit::Code(0)) => {
                (self.own, self.is_in_doubt) = (OwnMark::Set(mark), false);
            }
            (MarkWrite::Delete(_), Exit::Code(0 | NO_SUCH_ELEMENT)) => {
                (self.replaces, self.own) = (None, OwnMark::Absent);
            }
            (MarkWrite::Sweep, _) => (self.own, self.has_swept) = (OwnMark::Absent, true),
            (MarkWrite::Modify(_), Exit::Code(NO_SUCH_ELEMENT))
                if self.own == (OwnMark::Possible { exists: true }) && !self.has_swept =>
            {
                self.own = OwnMark::Blocked;
            }
            (MarkWrite::Modify(_), Exit::Code(NO_SUCH_ELEMENT)) => {
                self.conflict = match core::mem::replace(&mut self.own, OwnMark::Absent) {
                    OwnMark::Set(_) => Some(Surprise::new("another hatui has taken over this run, or ended it")),
                    OwnMark::Possible { exists: true } => {
                        Some(Surprise::new("another run has begun").help(fix![shell!["status"], " names it"]))
                    }
                    OwnMark::Possible { exists: false } | OwnMark::Absent | OwnMark::Blocked => None,
                };
                self.trouble = trouble.filter(|_| self.conflict.is_none());
            }
            (write, exit) => {
                if matches!(write, MarkWrite::Create(_)) {
                    self.own = OwnMark::Possible { exists: *exit == Exit::Code(EXISTS) };
                }
                self.trouble = Some((trouble.map_or(now, |(since, _)| since), error));
            }
        }
    }
}
