//! One action of hatui, judged by what its preview has said.

use std::time::Duration;

use hatui_action::action::plan::ActionPlan;
use hatui_action::action::{Expect, Outcome, StackState};
use hatui_action::situation::remark::{Remark, RemarkLevel};
use hatui_app::session::actions::Stage;

use super::history::{Cause, Interruption};
use super::shape::{Protection, nodes_in, numbered};
use super::site::Site;
use super::workstation::{Shown, Workstation};
use super::{Law, Reached};

/// The operator kills an action that takes longer. Nothing in these clusters takes half as long.
const PATIENCE: Duration = Duration::from_mins(4);

/// The commands that stop all services.
const STOPS: [&str; 2] = ["cluster stop", "cluster stop --no-wait"];

/// An action that waits for its confirmation.
pub(super) struct Action {
    command: String,
    workstation: Workstation,
    pub(super) shown: Shown,
}

impl Action {
    pub(super) fn preview(site: &mut Site, command: &str) -> Self {
        site.note(format!("  hatui {command}"));
        let mut workstation = Workstation::connect(site);
        let shown = workstation.enter(site, command);
        site.judge_remarks(&shown.remarks);
        Self { command: command.to_owned(), workstation, shown }
    }

    pub(super) fn decline(self, site: &mut Site) {
        self.workstation.close(site);
    }

    /// Runs the plan unless it is refused, and waits until the cluster has come to rest.
    pub(super) fn confirm(mut self, site: &mut Site, interruption: Option<Interruption>) {
        let servers: Vec<_> = site.volumes().map(|volume| site.server(volume)).collect();
        let replicas: Vec<_> = site.volumes().map(|volume| site.replicas(volume)).collect();
        let earlier_fencings = site.sim.fencings().len();
        let Some(plan) = self.begin(site) else { return self.decline(site) };
        site.ledger.is_acting = true;
        let is_whole = self.run(site, &plan, interruption);
        self.workstation.close(site);
        site.settle();
        if !std::mem::take(&mut site.ledger.is_acting) {
            return;
        }
        site.judge_fencings(&plan, earlier_fencings);
        for volume in site.volumes().filter(|_| is_whole) {
            site.judge_service(&self.command, &plan, volume, servers[volume]);
            if let Some(server) = servers[volume].filter(|server| site.server(volume) == Some(*server)) {
                let outdated = site.sim.copies(volume).into_iter().filter(|copy| copy.disk == "Outdated");
                let left = outdated.filter(|copy| replicas[volume].contains(&copy.node));
                site.ledger.volumes[volume].outdated_by.extend(left.map(|copy| (copy.node, server)));
            }
        }
    }

    /// Confirms until the first command is sent: hatui refreshes a preview whose facts have changed.
    fn begin(&mut self, site: &mut Site) -> Option<ActionPlan> {
        for _ in 0..3 {
            let plan = self.shown.plan.take()?;
            self.workstation.confirm(site, &plan);
            while self.workstation.stage().is_running() && self.workstation.changes == 0 {
                self.workstation.step(site);
            }
            if self.workstation.changes > 0 || matches!(self.workstation.stage(), Stage::Over { .. }) {
                site.accept(&plan.remarks);
                if self.command.starts_with("drbd resolve") {
                    site.keep_only(numbered(&self.command, "vol")[0], &nodes_in(&self.command));
                }
                site.reached.extend(self.command.contains("survive").then_some(Reached::SurviveBegun));
                return Some(plan);
            }
            self.shown = self.workstation.read(site);
            site.judge_remarks(&self.shown.remarks);
        }
        None
    }

    /// Returns whether nothing has interrupted the action.
    fn run(&mut self, site: &mut Site, plan: &ActionPlan, mut interruption: Option<Interruption>) -> bool {
        let mut end = site.now + PATIENCE;
        while self.workstation.stage().is_running() && site.now < end && site.breach.is_none() {
            if let Some(due) =
                interruption.take_if(|due| 100 * self.workstation.changes > due.percent * plan.steps.len())
            {
                site.note(format!("    interrupted: {:?}", due.cause));
                site.reached.insert(Reached::Interrupted);
                match due.cause {
                    Cause::HatuiKilled => return false,
                    Cause::PowerCut(node) if site.present().contains(&node) => site.sim.power_off(node),
                    Cause::Boot(node) if site.absent().contains(&node) => site.boot(node),
                    _ => continue,
                }
                site.ledger.is_acting = false;
                end = site.now + PATIENCE / 4;
            }
            self.workstation.step(site);
        }
        match self.workstation.stage() {
            Stage::Over { verdict, .. } => {
                site.note(format!("    {}: {:.300}", verdict.outcome.word(), verdict.notes.join("; ")));
                if matches!(verdict.outcome, Outcome::Done | Outcome::DoneWithWarnings) {
                    site.count_success(&self.command);
                    site.judge_complete_copies(&verdict.notes);
                }
            }
            _ => site.note("    no end: killed".to_owned()),
        }
        site.ledger.is_acting
    }
}

impl Site {
    fn count_success(&mut self, command: &str) {
        let is_survive = command.contains("survive");
        let has_quorum = self.shape.volumes.iter().any(|volume| volume.protection != Protection::FenceHandler);
        let kinds = [
            (STOPS.contains(&command), Reached::Stopped),
            (command.contains("start"), Reached::Started),
            (command.contains("resolve"), Reached::SplitResolved),
            (is_survive, Reached::Survived),
            (is_survive && self.present().len() > 1, Reached::SeveralSurvived),
            (is_survive && self.shape.qdevice && !self.is_qnetd_up, Reached::SurvivedWithoutQnetd),
            (is_survive && self.shape.sbd, Reached::SurvivedWithSbd),
            (is_survive && has_quorum, Reached::SurvivedWithDrbdQuorum),
        ];
        self.reached.extend(kinds.into_iter().filter(|(is_so, _)| *is_so).map(|(_, kind)| kind));
    }

    /// Each copy that the verdict of a stop calls complete has every write.
    fn judge_complete_copies(&mut self, notes: &[String]) {
        for note in notes.iter().filter(|note| note.contains("complete cop")) {
            let volume = numbered(note, "vol")[0];
            for copy in self.present_copies(volume) {
                let is_filling = copy.disk == "Inconsistent";
                self.reached.extend(is_filling.then_some(Reached::StoppedDuringResync));
                if nodes_in(note).contains(&copy.node) && (is_filling || !self.ledger.is_complete(volume, &copy)) {
                    self.fail(
                        Law::Writes,
                        format!("vol{volume} on n{} is not complete, against the verdict", copy.node),
                    );
                }
            }
        }
    }

    /// The nodes to which the Primary replicates.
    fn replicas(&self, volume: usize) -> Vec<usize> {
        self.sim.copies(volume).into_iter().filter(|copy| copy.is_primary).flat_map(|copy| copy.connected).collect()
    }

    fn judge_remarks(&mut self, remarks: &[Remark]) {
        for Remark { level, text: words, fix: helps, .. } in remarks {
            let fix = helps.as_ref().map_or_default(|fix| format!(" (fix: {fix})"));
            self.note(format!("    {level:?}: {words}{fix}"));
        }
        for Remark { text: words, .. } in remarks {
            let Some(&volume) = numbered(words, "vol").first() else { continue };
            let Some(proof) = self.proof_of_currency(volume) else { continue };
            if words.contains("Lost: ") || words.contains("may have a newer copy") {
                self.fail(Law::Recovery, format!("a warning about vol{volume}, although {proof}"));
            } else if words.contains("is current") {
                self.reached.insert(Reached::ProvenCurrent);
            }
        }
    }

    /// Why the present nodes can know that one of them has every write.
    fn proof_of_currency(&self, volume: usize) -> Option<&'static str> {
        let spec = &self.shape.volumes[volume];
        let copies = self.present_copies(volume);
        let best = self.best_copy(volume).filter(|best| best.disk != "Outdated")?;
        let absent: Vec<_> = self.absent().into_iter().filter(|node| spec.nodes.contains(node)).collect();
        // After a forcing, or with a blank disk, neither DRBD's marks nor its quorum prove anything.
        let is_untouched = !self.reached.contains(&Reached::SurviveBegun) && !self.reached.contains(&Reached::Replaced);
        let outdated_by = &self.ledger.volumes[volume].outdated_by;
        let complete = copies.iter().filter(|copy| copy.disk != "Inconsistent");
        let has_majority = match spec.protection {
            Protection::FenceHandler => false,
            // A copy that the handler has fenced loses its vote, so Pacemaker's quorum decides.
            Protection::QuorumAndFenceHandler => {
                2 * complete.filter(|copy| copy.disk != "Outdated").count() > self.shape.nodes
            }
            Protection::QuorumAndRedundancy => 2 * complete.count() > spec.nodes.len(),
        };
        // An Inconsistent copy may have been in use since, and have resynced the absent ones.
        let are_complete = copies.iter().all(|copy| copy.disk != "Inconsistent");
        if absent.is_empty() {
            Some("all its copies are present")
        } else if self.server(volume).is_some() {
            Some("it is in use")
        } else if is_untouched && are_complete && absent.iter().all(|node| outdated_by.get(node) == Some(&best.node)) {
            Some("its last Primary saw all absent copies become Outdated")
        } else if is_untouched && has_majority {
            Some("DRBD's quorum has put each write on a present copy")
        } else {
            None
        }
    }

    fn judge_fencings(&mut self, plan: &ActionPlan, earlier: usize) {
        let phrases = ["the cluster would fence", "side effect on"];
        let remarks = plan.remarks.iter().filter(|remark| remark.level > RemarkLevel::Note);
        let named = remarks.filter_map(|remark| phrases.iter().find_map(|phrase| remark.text.split_once(phrase)));
        let mut announced: Vec<_> = named.flat_map(|(_, rest)| nodes_in(rest)).collect();
        let steps = plan.commands().filter(|argv| argv.program() == "stonith_admin");
        announced.extend(steps.flat_map(|argv| nodes_in(&argv.to_string())));
        let fencings = self.sim.fencings()[earlier..].to_vec();
        for fencing in fencings {
            if announced.contains(&fencing.target) {
                self.reached.insert(Reached::FencedAsAnnounced);
            } else {
                let state = if fencing.was_powered { "running" } else { "powerless" };
                self.fail(Law::Fencing, format!("the {state} node n{} was fenced", fencing.target));
            }
        }
    }

    fn judge_service(&mut self, command: &str, plan: &ActionPlan, volume: usize, before: Option<usize>) {
        let Some(nodes) = self.promised_nodes(command, plan, volume, before) else { return };
        let verb = command.split(' ').nth(1).unwrap();
        match self.server(volume) {
            Some(node) if nodes.contains(&node) => self.reached.extend([Reached::PromiseKept]),
            Some(node) => self.fail(Law::Promises, format!("fs{volume} runs on n{node}, against the preview")),
            None => self.fail(Law::Promises, format!("fs{volume} does not run, against the preview of {verb}")),
        }
    }

    /// The nodes of which one is to run the service of a volume; `None`: the preview promises nothing.
    fn promised_nodes(
        &self,
        command: &str,
        plan: &ActionPlan,
        volume: usize,
        before: Option<usize>,
    ) -> Option<Vec<usize>> {
        let mut forecasts = plan.remarks.iter().filter_map(|remark| remark.text.split_once(" will "));
        if let Some((_, forecast)) = forecasts.find(|(services, _)| numbered(services, "fs").contains(&volume)) {
            let place = forecast.strip_prefix("run on ")?;
            let (place, condition) = place.split_once(", if ").unwrap_or((place, ""));
            let is_unmet = (condition.contains("qdevice") && !self.is_qnetd_up)
                || (condition.contains("powered on") && self.present() != nodes_in(command))
                || (condition.contains("fenc") && !self.broken_devices.is_empty());
            return (!is_unmet).then(|| nodes_in(place));
        }
        let expects_all = plan.expected.contains(&Expect::Stack(StackState::ServicesRun))
            && !plan.remarks.iter().any(|remark| remark.text.contains("stay down"));
        let looks_harmless =
            !STOPS.contains(&command) && plan.remarks.iter().all(|remark| remark.level < RemarkLevel::Raise);
        (expects_all || (looks_harmless && before.is_some())).then(|| self.shape.volumes[volume].nodes.clone())
    }
}
