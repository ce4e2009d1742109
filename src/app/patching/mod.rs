//! Rolling maintenance with a command: one preview and one confirmation, then each node in turn.
//!
//! Standby, stop, start and online are ordinary actions. Each is confirmed only if its own preview stays within the first one.
//! Each step reads from the node's record and from the cluster whether it is due, so a resumed run simply begins again.

mod calls;
mod preview;
mod steps;

use std::collections::{BTreeMap, VecDeque};

use self::calls::Calls;
pub(crate) use self::steps::PatchStep;
use super::runs::CommandResult;
use super::screen::Overlay;
use super::{App, CheckScope, KeyTarget};
use crate::action::remark::Remark;
use crate::model::{NodeName, PreviewOutput, Text};
use crate::sequence::rolling::order::{Continuation, PatchOrder};
use crate::sequence::rolling::record::{CommandState, NodeStage, RollingRecord, StoredOrder};
use crate::sequence::rolling::whole::PastTrouble;
use crate::wire::{RunId, Stamp};

/// The number of lines that the log keeps.
const LOG_LENGTH: usize = 2000;

#[derive(Debug)]
pub(crate) struct Patching {
    /// Its nodes are in the order of their turns.
    pub(crate) run: StoredOrder,
    /// The name under which this preview changes the records.
    driver: String,
    pub(crate) phase: PatchPhase,
    /// When the phase or its step began.
    since: Stamp,
    pub(crate) records: BTreeMap<NodeName, RollingRecord>,
    calls: Calls,
    simulation: Option<RunId>,
    itinerary: Option<PreviewOutput>,
    /// The refusals and warnings of the preview, and the notes of the run.
    pub(crate) remarks: Vec<Remark>,
    past: PastTrouble,
    /// Whether the present step has sent its request.
    has_asked: bool,
    /// How many previews of the present step were incomplete.
    failed_previews: u8,
    /// What the present step waits for.
    pub(crate) awaited: String,
    wish: StopWish,
    pub(crate) log: PatchLog,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum PatchPhase {
    /// The nodes are asked for their records.
    Reading,
    Previewing,
    Refused,
    Ready,
    /// The nodes get the order.
    Beginning,
    Working(NodeName, PatchStep),
    /// The records are deleted.
    Finishing,
    Done,
    Stopped(Surprise),
}

/// Why a run has stopped.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Surprise {
    /// `None`: it was between two nodes.
    pub(crate) place: Option<(NodeName, PatchStep)>,
    pub(crate) cause: String,
    /// What must happen before it is resumed.
    pub(crate) fix: Option<String>,
    /// Whether hatui does not know what has happened.
    pub(crate) is_unknown: bool,
}

/// When the operator wants the run to end.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum StopWish {
    No,
    /// The terminal is gone.
    AfterNode,
    AfterAction,
}

#[derive(Debug, Default)]
pub(crate) struct PatchLog {
    pub(crate) lines: VecDeque<PatchLine>,
    /// With those that were dropped.
    pub(crate) total: usize,
}

#[derive(Debug)]
pub(crate) struct PatchLine {
    pub(crate) node: NodeName,
    pub(crate) text: Text,
    /// Whether the user's command has printed it.
    pub(crate) is_output: bool,
}

impl PatchLog {
    fn add(&mut self, node: &NodeName, text: impl Into<Text>, is_output: bool) {
        if self.lines.len() == LOG_LENGTH {
            self.lines.pop_front();
        }
        self.lines.push_back(PatchLine { node: node.clone(), text: text.into(), is_output });
        self.total += 1;
    }
}

impl Surprise {
    fn new(cause: impl Into<String>) -> Self {
        Self { place: None, cause: cause.into(), fix: None, is_unknown: false }
    }

    fn unknown(cause: impl Into<String>) -> Self {
        Self { is_unknown: true, ..Self::new(cause) }
    }

    fn help(self, fix: Option<String>) -> Self {
        Self { fix, ..self }
    }
}

impl Patching {
    pub(crate) fn is_running(&self) -> bool {
        matches!(self.phase, PatchPhase::Beginning | PatchPhase::Working(..) | PatchPhase::Finishing)
    }

    pub(crate) fn is_previewing(&self) -> bool {
        matches!(self.phase, PatchPhase::Reading | PatchPhase::Previewing)
    }

    pub(super) fn is_over(&self) -> bool {
        matches!(self.phase, PatchPhase::Refused | PatchPhase::Done)
    }

    pub(crate) fn is_abandoning(&self) -> bool {
        self.run.order.continuation == Continuation::Abandon
    }

    pub(crate) fn stage_of(&self, node: &NodeName) -> NodeStage {
        self.records.get(node).map_or(NodeStage::Waiting, |record| record.stage)
    }

    pub(crate) fn command_on(&self, node: &NodeName) -> CommandState {
        self.records.get(node).map_or(CommandState::NotStarted, |record| record.command)
    }

    /// The node that has left and is not whole again.
    pub(crate) fn open_node(&self) -> Option<&NodeName> {
        self.run.order.nodes.iter().find(|node| matches!(self.stage_of(node), NodeStage::Taken | NodeStage::Worked))
    }

    /// The option that continues the run which the nodes have; `None`: they have none.
    pub(super) fn way_on(&self) -> Option<&'static str> {
        let has_run = self.records.values().any(|record| record.order.is_some());
        has_run.then(|| if self.records.values().any(RollingRecord::has_failed) { "--retry" } else { "--resume" })
    }

    /// 0: done or possible. 2: refused or stopped. 3: unknown.
    pub(crate) fn exit_code(&self) -> u8 {
        match &self.phase {
            PatchPhase::Done | PatchPhase::Ready => 0,
            PatchPhase::Refused | PatchPhase::Stopped(Surprise { is_unknown: false, .. }) => 2,
            _ => 3,
        }
    }

    fn enter(&mut self, phase: PatchPhase, now: Stamp) {
        (self.phase, self.since, self.has_asked, self.failed_previews) = (phase, now, false, 0);
        self.awaited.clear();
    }

    fn stop(&mut self, surprise: Surprise, now: Stamp) {
        let place = if let PatchPhase::Working(node, step) = &self.phase { Some((node.clone(), *step)) } else { None };
        self.enter(PatchPhase::Stopped(Surprise { place, ..surprise }), now);
    }
}

impl App {
    /// The running or last rolling maintenance with a command.
    pub(crate) fn patching(&self) -> Option<&Patching> {
        self.patching.as_deref()
    }

    pub(super) fn is_patching(&self) -> bool {
        self.patching().is_some_and(Patching::is_running)
    }

    /// Tells the app the name of the machine that it runs on, which it cannot reboot.
    #[must_use]
    pub(crate) fn on_host(mut self, host: Option<&str>) -> Self {
        self.own_host = host.map(Text::new);
        self
    }

    /// Begins the preview of an order.
    pub(crate) fn preview_patching(&mut self, order: PatchOrder) {
        if self.context.refuse_read_only() {
            return;
        }
        self.context.screen.open(Overlay::Rolling { scroll: 0 });
        if self.is_patching() {
            return self.context.notify("one rolling maintenance at a time: this one is still running");
        }
        (self.rolling, self.context.check_scope) = (None, CheckScope::Failover);
        let id = self.context.plan_id(self.context.now.micros());
        self.patching = Some(Box::new(Patching {
            driver: id.clone(),
            run: StoredOrder { id, order, ..StoredOrder::default() },
            phase: PatchPhase::Reading,
            since: self.context.now,
            records: BTreeMap::new(),
            calls: Calls::default(),
            simulation: None,
            itinerary: None,
            remarks: Vec::new(),
            past: PastTrouble::default(),
            has_asked: false,
            failed_previews: 0,
            awaited: String::new(),
            wish: StopWish::No,
            log: PatchLog::default(),
        }));
    }

    pub(crate) fn confirm_patching(&mut self) {
        let Some(patching) = self.patching.as_mut().filter(|own| own.phase == PatchPhase::Ready) else { return };
        patching.past = PastTrouble::of(self.context.situation());
        patching.remarks.clear();
        let phase = if patching.is_abandoning() { PatchPhase::Finishing } else { PatchPhase::Beginning };
        patching.enter(phase, self.context.now);
    }

    /// Stops the run once no action of it is running. The user's command goes on.
    pub(crate) fn cancel_patching(&mut self) {
        self.patching.take_if(|own| !own.is_running());
        self.patching.iter_mut().for_each(|own| own.wish = StopWish::AfterAction);
    }

    /// Without a terminal, the present node is finished.
    pub(crate) fn stop_patching_after_node(&mut self) {
        self.patching.iter_mut().for_each(|own| own.wish = own.wish.max(StopWish::AfterNode));
    }

    pub(super) fn on_patching_run_ended(&mut self, run: RunId, ended: &CommandResult) {
        let Some(patching) = &mut self.patching else { return };
        if patching.simulation.take_if(|own| *own == run).is_some() {
            patching.itinerary = Some(ended.preview_output());
        }
        patching.on_call_ended(run, ended, self.context.now);
    }

    /// Goes on as far as the state of the cluster and of the nodes allows.
    pub(super) fn poll_patching(&mut self) {
        let Some(mut patching) = self.patching.take() else { return };
        loop {
            let before = patching.phase.clone();
            let result = match before.clone() {
                PatchPhase::Reading => self.read_records(&mut patching),
                PatchPhase::Previewing => self.judge_order(&mut patching),
                PatchPhase::Beginning => self.begin_run(&mut patching),
                PatchPhase::Working(node, step) => self.take_step(&mut patching, &node, step),
                PatchPhase::Finishing => self.finish_run(&mut patching),
                PatchPhase::Refused | PatchPhase::Ready | PatchPhase::Done | PatchPhase::Stopped(_) => Ok(()),
            };
            match result {
                Err(surprise) if patching.is_previewing() => patching.refuse(surprise, self.context.now),
                Err(surprise) => patching.stop(surprise, self.context.now),
                Ok(()) => {}
            }
            if patching.phase == before {
                break;
            }
            self.changed = true;
            if patching.phase == PatchPhase::Ready {
                self.context.screen.turned.insert(KeyTarget::Box, self.context.now);
            }
        }
        self.patching = Some(patching);
    }
}
