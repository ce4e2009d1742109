//! Confirmation of an action on a terminal, at the level of its danger.

use core::time::Duration;

use crate::action::Danger;
use crate::action::plan::ActionPlan;
use crate::runtime::console::Console;
use crate::runtime::headless::{HeadlessSession, StepResult};
use crate::secrets::Outgoing;
use crate::session::Session;
use crate::session::actions::Stage;
use crate::situation::remark::RemarkLevel;

/// The time to see that a preview was replaced. An earlier answer may be meant for the old one.
const TIME_TO_NOTICE: Duration = Duration::from_secs(1);

/// Why a plan is not confirmed.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Unconfirmed {
    /// Another answer than yes, the end of the input, or a signal.
    Declined,
    WrongName,
    /// The plan changed before the last answer.
    Outdated,
}

/// What tells one preview from the next.
#[derive(PartialEq, Eq)]
struct PreviewIdentity {
    plan_number: u64,
    /// Warnings come and go without a new plan. They are only counted, because their text can hold the progress of a resync.
    warnings: usize,
}

impl PreviewIdentity {
    fn of(session: &Session) -> Option<Self> {
        let Stage::Ready { plan, .. } = &session.actions().current()?.stage else { return None };
        let warnings = plan.remarks.iter().filter(|remark| remark.level != RemarkLevel::Note).count();
        Some(Self { plan_number: session.actions().plan_number(), warnings })
    }
}

/// The questions about one action, whose plan can change several times.
pub(super) struct Dialogue<'a, C> {
    console: &'a mut C,
    /// How long answers to the next question do not count.
    delay: Duration,
}

impl<'a, C: Console> Dialogue<'a, C> {
    pub(super) fn new(console: &'a mut C) -> Self {
        Self { console, delay: Duration::ZERO }
    }

    /// Shows the preview of the current plan, and asks for all that the plan requires.
    pub(super) async fn confirm(
        &mut self,
        session: &mut HeadlessSession,
        plan: &ActionPlan,
        preview: &Outgoing,
    ) -> Result<(), Unconfirmed> {
        session.listen();
        self.console.show(preview);
        let required = &plan.confirmation;
        if required.danger == Danger::Confirm {
            let answer = self.ask(session, &format!("{}? [y/N] ", plan.title)).await?;
            let is_yes = matches!(answer.to_lowercase().as_str(), "y" | "yes");
            return if is_yes { Ok(()) } else { Err(Unconfirmed::Declined) };
        }
        self.console.show(&format!("{}\n", plan.title).into());
        if let Some(consequence) = plan.meaning_of_name() {
            self.console.show(&format!("This {consequence}.\n").into());
        }
        let name = self.ask(session, &format!("Type {} to confirm: ", required.name)).await?;
        if !required.is_named(&name) {
            return Err(if name.is_empty() { Unconfirmed::Declined } else { Unconfirmed::WrongName });
        }
        if required.danger == Danger::Statement {
            let answer = self.ask(session, &format!("Type yes to state \"{}\": ", required.statement)).await?;
            if !answer.eq_ignore_ascii_case("yes") {
                return Err(Unconfirmed::Declined);
            }
        }
        Ok(())
    }

    /// Runs the session until the question is answered.
    async fn ask(&mut self, session: &mut HeadlessSession, question: &str) -> Result<String, Unconfirmed> {
        let shown = PreviewIdentity::of(&session.inner);
        let earliest = session.inner.now() + core::mem::take(&mut self.delay);
        self.console.ask(question);
        while PreviewIdentity::of(&session.inner) == shown {
            let answer = tokio::select! {
                // A signal or a change of the cluster wins against an answer of the same moment.
                biased;
                step = session.step() => match step {
                    StepResult::Handled => continue,
                    StepResult::Interrupted(_) | StepResult::Ended => None,
                },
                answer = self.console.answer() => answer,
            };
            let Some(answer) = answer else {
                self.console.show(&Outgoing::of("\n"));
                return Err(Unconfirmed::Declined);
            };
            if session.inner.now() >= earliest {
                return Ok(answer);
            }
            self.console.show(&Outgoing::of("The preview has just changed. Read it, then answer again.\n"));
            self.console.ask(question);
        }
        self.console.show(&Outgoing::of("\n\nThe cluster has changed. Nothing was run.\n\n"));
        self.delay = TIME_TO_NOTICE;
        Err(Unconfirmed::Outdated)
    }
}
