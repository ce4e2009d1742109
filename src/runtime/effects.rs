//! Performs the effects of the app, for the monitor and the subcommands.

use std::collections::VecDeque;

use super::clock::Clock;
use super::node_pool::NodePool;
use super::node_task::NodeOrder;
use super::state::{PendingWrite, StateDir};
use crate::edit::prepare::PatchResult;
use crate::model::Text;
use crate::session::effect::{Effect, NodeJob};
use crate::session::{ClusterEvent, Recipient};

/// Passes each effect to `perform`, the events that this returns to the app, and so on.
pub(super) fn dispatch(
    app: &mut impl Recipient,
    effects: Vec<Effect>,
    clock: Clock,
    mut perform: impl FnMut(Effect) -> Option<ClusterEvent>,
) {
    let mut effects = VecDeque::from(effects);
    while let Some(effect) = effects.pop_front() {
        if let Some(event) = perform(effect) {
            effects.extend(app.receive(event, clock.now()));
        }
    }
}

/// Performs an effect. Those that only the monitor has, such as effects on the terminal, are returned as `Err`, for the caller.
///
/// A failure is reported to the app as an event, returned or sent later.
pub fn carry_out(effect: Effect, pool: &mut NodePool, state: &StateDir) -> Result<Option<ClusterEvent>, Box<Effect>> {
    Ok(match effect {
        Effect::Pace { node, headers_only } => {
            pool.order(&node, NodeOrder::Pace(headers_only));
            None
        }
        Effect::Budget { node, budget } => {
            pool.set_budget(&node, budget);
            None
        }
        Effect::Wake { node, feed } => {
            pool.wake(&node, feed);
            None
        }
        Effect::Watch(node) => {
            let watched = pool.watch(&node);
            let message = "no connection settings for this node: add it with --node";
            (!watched).then(|| ClusterEvent::Failed(Text::new(message)))
        }
        Effect::Dismiss(node, _) => {
            pool.dismiss(&node);
            None
        }
        Effect::Run { run, node, job, deadline, for_action, first } => {
            let first = first.map(|entry| {
                // A full disk is a reason to move a service away. The constraint of a move expires, and the status shows it.
                let is_move = entry.constraint.is_some();
                let line = state.write("the journal", move |state| state.add_to_journal(&entry));
                if is_move { line.unless_disk_is_full() } else { line }
            });
            let record =
                if let NodeJob::Change(argv) = &job { state.record_edit(argv, PatchResult::Unknown) } else { None };
            let first = record.or(first);
            if matches!(job, NodeJob::Change(_)) {
                log::info!("{node}: sending a change");
            }
            pool.run_command(run, &node, pool.command(&node, job, deadline, for_action), first);
            None
        }
        Effect::Forget(entry) => {
            report_failure(pool, state.write("the journal", move |state| state.remove_from_journal(&entry)))
        }
        Effect::Audit(audit) => {
            if let Some(line) =
                audit.exit.as_ref().and_then(|exit| state.record_edit(&audit.argv, PatchResult::of(exit)))
            {
                report_failure(pool, line);
            }
            report_failure(pool, state.write("the audit log", move |state| state.audit(&audit)))
        }
        Effect::KeepTime(time) => {
            report_failure(pool, state.write("the list of times", move |state| state.keep_time(&time)))
        }
        Effect::KeepAction(action) => report_failure(pool, state.record_action(action)),
        Effect::StartClient(target) => {
            pool.start_client(target);
            None
        }
        Effect::StopClient => {
            pool.stop_client();
            None
        }
        Effect::Write(place) => {
            pool.replace_writer(place);
            None
        }
        Effect::ReadChanges => {
            pool.send_when_ready(state.clone().load_changes());
            None
        }
        effect @ (Effect::Quit
        | Effect::Suspend
        | Effect::LogIn
        | Effect::UseSudo(_)
        | Effect::Redraw
        | Effect::Copy(_)
        | Effect::Inject(_)
        | Effect::ReadClusters
        | Effect::ReadHistory(_)
        | Effect::CancelHistory
        | Effect::ReadForEdit(_)
        | Effect::SaveReport(_)) => {
            return Err(Box::new(effect));
        }
    })
}

/// Writes a line without waiting for it. A failure is sent to the app.
fn report_failure(pool: &NodePool, line: PendingWrite) -> Option<ClusterEvent> {
    pool.send_when_ready(async move {
        let message = line.wait().await.err()?;
        log::error!("{message}");
        Some(ClusterEvent::Failed(Text::from(message)))
    });
    None
}
