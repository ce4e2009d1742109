//! The stages of an action: intent → preview → confirmation → commands → verdict.

use core::time::Duration;

use super::leaving::Leaving;
use super::{Acts, Current, Stage};
use crate::action::preview::Item;
use crate::action::{
    At, Danger, Execution, Intent, JournalEntry, Level, Order, Outcome, Plan, Preview, Request, Situation, native,
    plan, whatif,
};
use crate::app::desk::Desk;
use crate::app::runs::Ended;
use crate::app::{Aim, Job, LineEdit, Overlay};
use crate::model::Text;
use crate::observe::PREVIEW_LIMIT;
use crate::wire::RunId;

/// The time limit of a dry run.
const DRY_RUN: Duration = Duration::from_secs(10);

impl Acts {
    /// Plans an action and starts its preview.
    pub(in crate::app) fn intend(&mut self, intent: &Intent, desk: &mut Desk) {
        if desk.read_only {
            return desk.say("read-only: nothing can be changed");
        }
        if self.is_running() {
            desk.screen.lay(Overlay::Action { scroll: 0 });
            return desk.say("one action at a time: this one is still running");
        }
        // An action needs the live state.
        desk.paused = None;
        self.plan_again(intent, None, LineEdit::default(), desk);
    }

    /// Plans and previews an action. `reason`: why the preview is refreshed; `typed`: the confirmation typed so far.
    pub(super) fn plan_again(&mut self, intent: &Intent, reason: Option<Text>, typed: LineEdit, desk: &mut Desk) {
        let mut out = None;
        let stage = match plan(intent, desk.situation()) {
            Err(refusal) => Stage::Refused { intent: Box::new(intent.clone()), refusal },
            Ok(plan) => {
                out = ask(&plan, desk);
                if out.is_some() {
                    Stage::Previewing { plan: Box::new(plan), since: desk.now }
                } else {
                    ready(plan, Preview::default(), desk.situation())
                }
            }
        };
        self.runs = out.into_iter().map(|run| (run, None)).collect();
        // A refreshed preview does not open a closed page: the user may be typing elsewhere.
        if reason.is_none() || desk.screen.shows_action() {
            desk.screen.lay(Overlay::Action { scroll: 0 });
        }
        desk.screen.turned.remove(&Aim::Action);
        if reason.is_some() {
            desk.screen.turned.insert(Aim::Action, desk.now);
        }
        self.plans += 1;
        self.current = Some(Current { stage, typed, stated: false, chosen: false, refreshed: reason });
    }

    /// Handles the end of a command of the action.
    pub(in crate::app) fn ran(&mut self, run: RunId, ended: &Ended, desk: &mut Desk) {
        let Some(current) = &self.current else { return };
        match (self.runs.remove(&run), &current.stage) {
            (Some(None), Stage::Previewing { plan, .. }) => {
                let preview = match plan.request {
                    Request::DryRun(_) => dry_run(ended),
                    _ => Preview::of(ended.previewed()),
                };
                let stage = ready((**plan).clone(), preview, desk.situation());
                self.set(stage, desk);
            }
            (Some(Some(tag)), Stage::Running { .. }) => self.carry(desk, |execution, situation| {
                execution.ran(tag, &ended.exit, &ended.stdout, &ended.stderr, situation)
            }),
            _ => {}
        }
    }

    fn set(&mut self, stage: Stage, desk: &mut Desk) {
        let Some(current) = &mut self.current else { return };
        let by_itself = match (&current.stage, &stage) {
            (Stage::Ready { .. }, Stage::Refused { .. }) | (Stage::Running { .. }, Stage::Over { .. }) => true,
            (Stage::Previewing { .. }, _) => current.refreshed.is_some(),
            _ => false,
        };
        if by_itself {
            desk.screen.turned.insert(Aim::Action, desk.now);
        }
        // Progress and verdict are at the top of the page.
        if matches!(stage, Stage::Running { .. } | Stage::Over { .. }) {
            for overlay in &mut desk.screen.overlays {
                if let Overlay::Action { scroll } = overlay {
                    *scroll = 0;
                }
            }
        }
        current.stage = stage;
    }

    /// Advances the execution and performs its orders.
    pub(super) fn carry(&mut self, desk: &mut Desk, go: impl FnOnce(&mut Execution, Situation<'_>) -> Vec<Order>) {
        if let Some(Current { stage: Stage::Running { execution, .. }, .. }) = &mut self.current {
            let orders = go(execution, desk.situation());
            self.obey(orders, desk);
        }
    }

    fn obey(&mut self, orders: Vec<Order>, desk: &mut Desk) {
        let Some(Current { stage: Stage::Running { execution, .. }, .. }) = &self.current else { return };
        let title = execution.plan().title.clone();
        for order in orders {
            match order {
                Order::Run { tag, node, argv, deadline, changes } => {
                    let run = if changes {
                        desk.change(node, argv, deadline, (self.plans, &title))
                    } else {
                        desk.check(node, Job::Ask(argv), deadline)
                    };
                    self.runs.insert(run, Some(tag));
                }
                Order::Remember(left) => {
                    let nodes = desk.members().map(ToString::to_string).collect();
                    let entry = JournalEntry::new((&desk.name(), nodes), &title, desk.now.micros(), &left);
                    self.own.push(entry.clone());
                    // Written together with the next change, which is not run if that fails.
                    desk.runs.unwritten = Some(entry);
                }
                Order::Forget(left) => {
                    desk.runs.unwritten = None;
                    self.forget(&[left], desk);
                }
            }
        }
        self.finish_if_ended(desk);
    }

    /// Turns an ended execution into a verdict, or into a new preview if the state had changed before the first command.
    fn finish_if_ended(&mut self, desk: &mut Desk) {
        let Some(Current { stage: Stage::Running { execution, .. }, .. }) = &self.current else { return };
        let Some(verdict) = execution.verdict().cloned() else { return };
        let (plan, begun, began) = (execution.plan().clone(), execution.has_begun(), execution.began());
        if begun && !matches!(verdict.outcome, Outcome::Moved(_)) {
            self.stopwatch.settle(desk.now);
        } else {
            self.stopwatch.abandon();
        }
        let leaves = matches!(self.leaving, Leaving::Since(_));
        if let Outcome::Moved(moved) = &verdict.outcome {
            if !leaves {
                let what = moved.iter().map(ToString::to_string).collect::<Vec<_>>().join("; ");
                let reason = Text::from(format!("nothing was run; preview refreshed: {what}"));
                self.plan_again(&plan.intent, Some(reason), LineEdit::default(), desk);
            }
        } else {
            self.forget_undone(&plan, &verdict.outcome, desk);
            let course = self.stopwatch.of_action(began).cloned();
            self.set(Stage::Over { plan: Box::new(plan), verdict, course }, desk);
            self.keep_outcome(desk);
        }
        if leaves {
            desk.quit();
        }
    }

    /// Starts the confirmed action.
    pub(in crate::app) fn confirm(&mut self, desk: &mut Desk) {
        let Some(Current { stage: Stage::Ready { plan, preview }, typed, stated, .. }) = &self.current else { return };
        if plan.refused() || !plan.confirmation.is_given(typed.text(), *stated) {
            return;
        }
        self.stopwatch.begin(&plan.title, desk.now);
        let (execution, orders) = Execution::start((**plan).clone(), preview, desk.situation());
        let stage = Stage::Running { execution: Box::new(execution), preview: preview.clone() };
        self.set(stage, desk);
        // The marks were for this action.
        desk.screen.marked.clear();
        self.obey(orders, desk);
    }

    /// Reacts to an update of the cluster state: advances the execution, or refreshes an outdated preview.
    pub(in crate::app) fn poll(&mut self, desk: &mut Desk) {
        self.stopwatch.observe(desk.situation());
        self.keep_times(desk);
        self.offer_left_over(desk);
        if self.is_done_leaving(desk) {
            return desk.quit();
        }
        let situation = desk.situation();
        let Some(current) = &mut self.current else { return };
        let (intent, why) = match &mut current.stage {
            Stage::Running { .. } => return self.carry(desk, Execution::poll),
            Stage::Previewing { .. } | Stage::Over { .. } => return,
            Stage::Refused { intent, refusal } => {
                if let Err(fresh) = plan(intent, situation) {
                    *refusal = fresh;
                    return;
                }
                ((**intent).clone(), "possible now".to_owned())
            }
            Stage::Ready { plan: shown, preview } => {
                let moved = what_moved(shown, preview, desk);
                let why = match plan(&shown.intent, situation) {
                    _ if !moved.is_empty() => format!("preview refreshed: {}", moved.join("; ")),
                    Ok(fresh) => {
                        // Remarks such as the progress of a resync change without a new preview.
                        let fresh = fresh.previewed(preview, situation);
                        if weight(&fresh) == weight(shown) {
                            shown.remarks = fresh.remarks;
                            return;
                        }
                        "preview refreshed: warnings changed".to_owned()
                    }
                    // A short delay of the data does not close the preview; the state is checked again on confirmation.
                    Err(_) if whatif::asked(situation).is_none() => return,
                    Err(refusal) => {
                        let intent = Box::new(shown.intent.clone());
                        return self.set(Stage::Refused { intent, refusal }, desk);
                    }
                };
                (shown.intent.clone(), why)
            }
        };
        let typed = current.typed.clone();
        self.plan_again(&intent, Some(why.into()), typed, desk);
    }
}

/// Starts the preview; `None`: the plan has none.
fn ask(plan: &Plan, desk: &mut Desk) -> Option<RunId> {
    let asked = plan.asked.0.clone();
    match &plan.request {
        Request::Copy(items) => {
            let args = items.iter().flat_map(Item::args).collect();
            Some(desk.check(asked, Job::Preview(args), PREVIEW_LIMIT))
        }
        Request::DryRun(argv) => {
            let tried = plan.steps.iter().find(|step| native::dry_run(&step.argv) == *argv);
            let node = match tried.or(plan.steps.first()).map(|step| &step.at) {
                Some(At::Node(name)) => desk.cluster.picture().node(name).and_then(|row| row.key.clone()),
                _ => None,
            };
            Some(desk.check(node.unwrap_or(asked), Job::Ask(argv.clone()), DRY_RUN))
        }
        Request::None(_) => None,
    }
}

/// The result of a dry run.
fn dry_run(ended: &Ended) -> Preview {
    if !ended.exit.success() {
        let stderr = Text::from_bytes(&ended.stderr);
        return Preview::missing(format!("dry run of drbdadm failed ({}): {stderr}", ended.exit));
    }
    let lines = String::from_utf8_lossy(&ended.stdout);
    Preview { dry_run: lines.lines().take(40).map(Text::new).collect(), ..Preview::default() }
}

fn ready(plan: Plan, preview: Preview, situation: Situation<'_>) -> Stage {
    let plan = plan.previewed(&preview, situation);
    Stage::Ready { plan: Box::new(plan), preview: Box::new(preview) }
}

/// The facts that the plan relies on and that have changed since its preview.
fn what_moved(plan: &Plan, preview: &Preview, desk: &Desk) -> Vec<String> {
    let keys: Vec<_> = plan.basis.facts.keys().cloned().collect();
    let mut moved: Vec<String> = plan.basis.moved(&keys, desk.situation()).iter().map(ToString::to_string).collect();
    if desk.is_reconfigured(preview.revision) {
        moved.push("configuration changed".to_owned());
    }
    moved
}

/// The danger and the warnings of a plan. Notes are left out: they change without a new preview.
fn weight(plan: &Plan) -> (Danger, Vec<Level>) {
    let levels = plan.remarks.iter().map(|remark| remark.level);
    (plan.confirmation.danger, levels.filter(|level| matches!(level, Level::Raise | Level::Refuse)).collect())
}
