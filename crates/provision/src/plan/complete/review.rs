//! Runs the monitor's findings on the cluster as the plan will leave it.
//!
//! Fencing and handlers arm settings that were harmless without them. So no part has a list of dangers: the plan is made, and judged.

use std::collections::BTreeSet;

use super::{Completer, Outline, is_stopped_midway};
use crate::completion::Part;
use crate::model::cluster::findings::Severity;
use crate::model::cluster::findings::setup::{failed_start, is_harm, stray_node};
use crate::model::tools::cib::CibElement;
use crate::model::{Finding, Fix, ResourceId, Rule};
use crate::observe::fence_setup;
use crate::plan::{Level, Planner, Section, adopted};

/// A part that is left out, because the cluster would have this problem with it.
#[derive(Clone)]
pub(super) struct BarredPart {
    pub(super) part: Part,
    pub(super) harm: Finding,
}

/// A completion without some parts.
struct Attempt<'a> {
    /// It has the steps and checks of this attempt.
    planner: Planner<'a>,
    outline: Outline,
    /// The harm that the cluster does not have now.
    new_harm: Vec<Finding>,
    /// The number of parts that it leaves out, beside the barred ones.
    left_out: usize,
}

/// Plans again, each time without one more part, until the plan brings no harm.
pub(super) fn plan_without_harm<'a>(planner: &mut Planner<'a>, cib: CibElement<'a>) -> Outline {
    let mut barred = Vec::new();
    let mut attempt = plan_without(&barred, planner, cib);
    while let Some(harm) = attempt.new_harm.first().cloned() {
        let Some(repair) = without_cause(&harm, &attempt.outline, &barred, planner, cib) else {
            let what = format!("the plan would lead to this finding: {}", harm.title);
            attempt.planner.check(Level::Refused, None, what, way_by_hand(&harm));
            break;
        };
        barred.push(repair.cause);
        attempt = repair.attempt;
    }
    *planner = attempt.planner;
    attempt.outline
}

/// The part that causes a harm, and the plan without it.
struct Repair<'a> {
    cause: BarredPart,
    attempt: Attempt<'a>,
}

/// Leaves out each part of a plan in turn. Later parts go first, because they rely on earlier ones. `None`: the harm always stays.
fn without_cause<'a>(
    harm: &Finding,
    outline: &Outline,
    barred: &[BarredPart],
    start: &Planner<'a>,
    cib: CibElement<'a>,
) -> Option<Repair<'a>> {
    let mut parts: Vec<Part> = outline.changes.iter().rev().map(|change| change.part).collect();
    parts.dedup();
    let mut best: Option<Repair<'a>> = None;
    for part in parts {
        let cause = BarredPart { part, harm: harm.clone() };
        let mut left_out = barred.to_vec();
        left_out.push(cause.clone());
        let attempt = plan_without(&left_out, start, cib);
        if attempt.new_harm.iter().any(|finding| finding.key == harm.key) {
            continue;
        }
        // A part that ends the harm only because it takes another one along is not its cause.
        if best.as_ref().is_none_or(|best| attempt.left_out < best.attempt.left_out) {
            best = Some(Repair { cause, attempt });
        }
    }
    best
}

fn plan_without<'a>(barred: &[BarredPart], start: &Planner<'a>, cib: CibElement<'a>) -> Attempt<'a> {
    let mut planner = start.clone();
    let devices = fence_setup(cib);
    let setup = &adopted::setup::cluster(&planner, cib, &devices);
    let mut completer = Completer {
        planner: &mut planner,
        cib,
        setup,
        outline: Outline::default(),
        has_fencing: false,
        vote: None,
        has_restarted: false,
        changed_cib: None,
        barred,
        left_out: BTreeSet::new(),
        next_change: 0,
    };
    completer.plan();
    let left_out = completer.left_out.iter().filter(|part| barred.iter().all(|one| one.part != **part)).count();
    if completer.planner.is_refused() {
        return Attempt { outline: completer.outline, new_harm: Vec::new(), left_out, planner };
    }
    let mut problems = completer.planned_problems();
    completer.report(&problems);
    completer.report_unchanged();
    let known: BTreeSet<_> = setup.problems().into_iter().filter(is_harm).map(|finding| finding.key).collect();
    problems.retain(|problem| is_harm(problem) && !known.contains(&problem.key));
    Attempt { outline: completer.outline, new_harm: problems, left_out, planner }
}

/// The fix of a problem without this command.
pub(super) fn way_by_hand(problem: &Finding) -> String {
    Fix::joined(problem.steps[usize::from(problem.is_completable())..].to_vec()).to_string()
}

impl Completer<'_, '_> {
    fn planned_problems(&self) -> Vec<Finding> {
        let cib = self.planned_cib();
        let mut problems = adopted::setup::cluster(self.planner, cib, &fence_setup(cib)).problems();
        if is_stopped_midway(self.planner.inventory) {
            // The plan starts the cluster.
            problems.retain(|problem| {
                ![Rule::NodeOffline, Rule::DrbdNotReady, Rule::QdeviceNoVote].contains(&problem.rule)
            });
        }
        problems
    }

    /// Reports the findings that no part brings about.
    fn report_unchanged(&mut self) {
        let mut problems = adopted::setup::umbrellas(self.planner);
        if !self.wants(Part::StrayNodes) {
            problems.extend(adopted::setup::stray_nodes(self.planner, self.cib).iter().map(stray_node));
        }
        for problem in &problems {
            self.add_finding(Level::Warning, problem, way_by_hand(problem));
        }
        if !is_stopped_midway(self.planner.inventory) {
            for id in BTreeSet::from_iter(self.planner.machines[0].failed.clone()) {
                let problem = failed_start(&ResourceId::new(&id));
                self.add_finding(Level::Critical, &problem, way_by_hand(&problem));
            }
        }
    }

    fn report(&mut self, problems: &[Finding]) {
        const NEED_FENCING: [Rule; 4] =
            [Rule::QuorumFragile, Rule::QuorumIgnored, Rule::DrbdUnmanaged, Rule::DrbdUnfenced];
        self.planner.enter(Section::Storage);
        for problem in problems {
            let mut fix = way_by_hand(problem);
            if problem.is_completable() && !self.has_fencing && NEED_FENCING.contains(&problem.rule) {
                fix = format!("first make fencing work; {fix}");
            }
            self.add_finding(
                if problem.severity == Severity::Info { Level::Note } else { Level::Warning },
                problem,
                fix,
            );
        }
    }

    fn add_finding(&mut self, level: Level, problem: &Finding, fix: String) {
        self.planner.check(level, None, format!("{} [{}]", problem.title, problem.rule), fix);
    }
}
