//! Stopping and starting Pacemaker and Corosync.
//!
//! These plans need no journal: each is made from what the nodes have on their disks, and leaves out what is done. So any
//! workstation can repeat one that was interrupted.
//!
//! Start and survive know first, and change afterwards: which nodes take part (`lineup`), whose CIB they will have (`winner`),
//! whether they have quorum (`votes`), what each volume allows (`volume`, `age`), which copy of a database is the newest
//! (`databases`), and what the scheduler makes of all that (`forecast`). `boot` keeps a survivor from joining by itself.

mod age;
mod boot;
mod corosync_files;
mod databases;
mod drbd_quorum;
mod ending;
mod forecast;
mod lineup;
mod members;
mod primaries;
mod resync;
mod reunion;
mod start;
mod steps;
mod stop;
mod survive;
mod volume;
mod votes;
mod winner;

pub(in crate::action) use ending::{cancel_result, closing_notes, shortfalls};
use members::{ConnectedMember, Members};
pub(in crate::action) use volume::AFTERWARDS;

use super::{ActionPlan, Expect, Intent, PlanDraft, PreviewRequest, Refusal, RemarkLevel, Undo};
use crate::action::full_stop::Daemon;
use crate::action::stack_state::StackState;
use crate::model::tools::outage::stored::ForecastQuestion;
use crate::model::units::joined;
use crate::model::{Fix, NodeName};
use crate::situation::Situation;
use crate::situation::command::native;
use crate::situation::operands::{ResyncAtStop, StackTask, list};
use crate::situation::remark::{RemarkKind, RemarkMessage};

/// A result that may have to wait for an answer of the scheduler.
type Answered<T> = Result<T, ForecastQuestion>;

/// Why something will not run, and what to do about it.
#[derive(Clone)]
struct Hindrance {
    cause: String,
    fix: Fix,
}

impl Hindrance {
    fn new(cause: impl Into<String>, fix: impl Into<Fix>) -> Self {
        Self { cause: cause.into(), fix: fix.into() }
    }
}

pub(super) fn plan(mut draft: PlanDraft<'_>, task: &StackTask) -> Result<ActionPlan, Refusal> {
    let members = Members::read(&draft)?;
    let title = match task {
        StackTask::Survive(_) if (2..members.names.len()).contains(&members.connected.len()) => {
            format!("run the cluster on {} alone", names(members.connected.keys().copied()))
        }
        _ => draft.intent.title(),
    };
    if let Err(question) = fill(&mut draft, &members, task) {
        let text = format!("the scheduler on {} has not answered yet", question.node);
        let message = RemarkMessage { kind: RemarkKind::AwaitsScheduler(Box::new(question)), text };
        return Err(Refusal::because(title, message, Fix::advice("wait for it")));
    }
    let undo = undo(task, &members);
    match draft.finish(undo) {
        Ok(plan) => Ok(ActionPlan { title, ..plan }),
        Err(refusal) => Err(Refusal { title, ..refusal }),
    }
}

fn fill<'a>(draft: &mut PlanDraft<'a>, members: &Members<'a>, task: &StackTask) -> Answered<()> {
    draft.request =
        PreviewRequest::None("no preview from the scheduler: the plan follows the disks of the nodes".to_owned());
    match task {
        StackTask::StopAll(resync) => stop::all(draft, members, *resync),
        StackTask::Stop(node) => stop::one(draft, members, node),
        StackTask::Start(nodes) => start::plan(draft, members, nodes)?,
        StackTask::Survive(node) => survive::plan(draft, members, node)?,
    }
    Ok(())
}

fn undo(task: &StackTask, members: &Members<'_>) -> Undo {
    Undo::By(Intent::Stack(match task {
        StackTask::StopAll(_) => StackTask::Start(Vec::new()),
        StackTask::Stop(node) => StackTask::Start(vec![node.clone()]),
        StackTask::Start(named) => {
            let is_meant = |node: &NodeName| named.is_empty() || named.contains(node);
            let idle = members.connected.iter().filter(|(_, member)| !member.runs_pacemaker());
            let started: Vec<&NodeName> = idle.map(|(node, _)| *node).filter(|node| is_meant(node)).collect();
            match started[..] {
                [] => return Undo::Words("nothing to restore: it starts Pacemaker on no node".to_owned()),
                [node] => StackTask::Stop(node.clone()),
                _ if members.connected.values().all(|member| !member.runs_pacemaker()) => {
                    StackTask::StopAll(ResyncAtStop::Await)
                }
                _ => return Undo::Words(format!("cluster stop NODE, for each of {}", names(started))),
            }
        }
        StackTask::Survive(_) => return Undo::No("the services write to this copy".to_owned()),
    }))
}

/// Nodes in a sentence.
fn names<'n>(nodes: impl IntoIterator<Item = &'n NodeName>) -> String {
    joined(nodes, ", ")
}
