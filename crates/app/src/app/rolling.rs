//! Rolling maintenance: runs the checks and actions of the sequence, each with its preview.

use super::acts::Act;
use super::command::Command;
use super::screen::Overlay;
use super::{App, Subject};
use crate::forecast::whatif::Question;
use crate::model::NodeName;
use crate::sequence::rolling::by_hand::{Rolling, RollingPhase};
use crate::sequence::rolling::request::RollingRequest;
use crate::sequence::rolling::run::PatchPhase;
use crate::session::QueryKind;
use crate::situation::Situation;
use crate::text::ActKind;

impl App {
    /// The running or last rolling maintenance.
    pub fn rolling(&self) -> Option<&Rolling> {
        self.rolling.as_ref()
    }

    /// Starts rolling maintenance of the marked nodes, or of all if none is marked; or shows the running one.
    pub(super) fn open_rolling(&mut self) {
        if self.session.patching().is_some_and(|own| !own.is_over()) {
            return self.screen.open(Overlay::Rolling { scroll: 0 });
        }
        self.session.patching = None;
        let name = |subject: &Subject| if let Subject::Node(name) = subject { Some(name.clone()) } else { None };
        let marked: Vec<NodeName> = self.screen().marked.iter().filter_map(name).collect();
        // Nodes can also be marked after the page was first opened.
        let replaced = |rolling: &Rolling| rolling.is_over() || (!marked.is_empty() && rolling.is_untouched());
        if self.rolling.as_ref().is_none_or(replaced) {
            let rolling = Rolling::new(self.session.situation(), &marked);
            if !marked.is_empty() && rolling.stops().is_empty() {
                return self.session.context.notify("rolling maintenance: no full cluster node is marked");
            }
            self.rolling = Some(rolling);
        }
        self.screen.open(Overlay::Rolling { scroll: 0 });
        self.poll_rolling();
    }

    /// Continues the sequence after an update of the cluster state.
    pub(super) fn poll_rolling(&mut self) {
        if let Some(rolling) = &mut self.rolling
            && *rolling.phase() == RollingPhase::Checking
            && let Some(row) = self.session.queries.of(QueryKind::Check).and_then(|query| query.matrix.rows().first())
            && let Some(answer) = &row.answer
            && rolling.node().is_some_and(|node| row.question == Question::Reboot(node.clone()))
        {
            rolling.answered(answer.clone());
        }
        self.advance_rolling(Rolling::advance);
    }

    /// Runs a command on the page; `false`: it has its usual meaning. A key only controls the sequence: each action still needs
    /// its own confirmation.
    pub(super) fn run_on_rolling(&mut self, command: Command) -> bool {
        let phase = self.session.patching().map(|own| own.phase.clone());
        match command {
            Command::Edit if !self.session.is_patching() => self.open_patch_form(),
            Command::Apply if phase == Some(PatchPhase::Ready) => self.guard.request(Act::RunPatching, ActKind::Answer),
            Command::Apply
                if matches!(phase, Some(PatchPhase::Reading | PatchPhase::Previewing | PatchPhase::Planning(_))) =>
            {
                self.session.context.notify("not run: the preview was not ready; press y again");
            }
            Command::Apply => self.session.context.notify("no run is previewed: press e"),
            Command::Edit => self.session.context.notify("this rolling maintenance is still running"),
            Command::Open => self.advance_rolling(|rolling, situation, _| rolling.next_step(situation)),
            Command::Skip if self.rolling.is_none() => {}
            Command::Skip => self.request_stop(Act::SkipNode),
            Command::Cancel => self.request_stop(Act::CancelRolling),
            _ => return false,
        }
        true
    }

    pub(super) fn cancel_rolling(&mut self) {
        if self.session.patching.is_none() {
            return self.advance_rolling(Rolling::cancel);
        }
        self.session.cancel_patching();
        if self.session.patching.is_none() {
            self.screen.close(|overlay| matches!(overlay, Overlay::Rolling { .. }));
        }
    }

    pub(super) fn skip_node(&mut self) {
        self.advance_rolling(|rolling, situation, _| rolling.skip_node(situation));
    }

    /// Advances the sequence and performs its next step.
    fn advance_rolling(&mut self, step: impl FnOnce(&mut Rolling, Situation<'_>, bool) -> RollingRequest) {
        let Some(rolling) = &mut self.rolling else { return };
        match step(rolling, self.session.context.situation(), self.session.actions.is_active()) {
            RollingRequest::Nothing => {}
            RollingRequest::Check(node) => {
                self.session.queries.series.start(
                    QueryKind::Check,
                    vec![Question::Reboot(node)],
                    &mut self.session.context,
                );
            }
            RollingRequest::Do(intent) => self.session.actions.start(&intent, &mut self.session.context),
            RollingRequest::Refuse(why) => self.session.context.notify(why),
        }
    }
}
