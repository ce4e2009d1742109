//! The commands of an operator, run by the real `Apply` on simulated machines.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use hatui_base::wire::Argv;
use hatui_provision::spec::Spec;
use hatui_provision::{
    Apply, ApplyOrder, ApplyOutcome, Erasure, Facts, Job, Plan, PlanFn, Step, destroy, plan_erasing, replace,
};

use crate::provision_properties::deployment::Deployment;

/// A command line of `hatui provision`.
#[derive(Debug, Clone)]
pub(crate) enum Command {
    Apply(Vec<Erasure>),
    Replace(String),
    Destroy { deletes_data: bool },
}

/// What a command showed and did.
pub(crate) struct Transcript {
    /// The plan that was confirmed.
    pub plan: Plan,
    pub ran: Vec<Step>,
    /// `None`: the plan was refused.
    pub outcome: Option<ApplyOutcome>,
}

fn planner(spec: Spec, command: Command) -> PlanFn {
    Arc::new(move |facts: &Facts| match &command {
        Command::Apply(permissions) => plan_erasing(&spec, facts, permissions),
        Command::Replace(node) => replace(&spec, facts, node).unwrap_or_else(|| plan_erasing(&spec, facts, &[])),
        Command::Destroy { deletes_data } => {
            let volumes: Vec<_> = spec.volume_names().filter(|_| *deletes_data).map(str::to_owned).collect();
            destroy(&spec, facts, &volumes)
        }
    })
}

/// Runs a command with `--yes`.
pub(crate) fn run(deployment: &mut Deployment, command: &Command) -> Transcript {
    deployment.waits_for_boot = true;
    deployment.renew_keys();
    let planner = planner(deployment.spec.clone(), command.clone());
    let facts = deployment.read();
    let mut transcript = Transcript { plan: planner(&facts), ran: Vec::new(), outcome: None };
    if transcript.plan.is_refused() {
        return transcript;
    }
    let mut apply = Apply::new(deployment.spec.names(), planner);
    let mut orders = VecDeque::from(apply.read(&facts, deployment.world.now()));
    let mut postponed = 0;
    while apply.outcome().is_none() {
        match orders.pop_front() {
            None => {
                deployment.world.advance(Duration::from_mins(2));
                orders.extend(apply.tick(deployment.world.now()));
            }
            Some(ApplyOrder::Read) => orders.extend(apply.read(&deployment.read(), deployment.world.now())),
            Some(ApplyOrder::Run { tag, step, deadline }) => {
                let (exit, output) = deployment.run(&step);
                // A wait runs beside the other steps.
                if !exit.success() && matches!(step.job, Job::Await(..)) && postponed < orders.len() {
                    postponed += 1;
                    orders.push_back(ApplyOrder::Run { tag, step, deadline });
                    continue;
                }
                postponed = 0;
                orders.extend(apply.ended(tag, &exit, &output, deployment.world.now()));
                transcript.ran.push(*step);
            }
        }
    }
    transcript.outcome = apply.outcome().cloned();
    transcript
}

/// The commands in a fix line, except those whose text names the loss of files or writes.
pub(crate) fn commands_in(fix: &str) -> Vec<Argv> {
    let harmless = ["to lose", "nobody needs", "else:"].iter().fold(fix, |text, loss| text.split(loss).next().unwrap());
    let command = |part: &str| {
        let mut words =
            part.split_whitespace().skip_while(|word| !["virsh", "drbdadm", "systemctl", "wipefs"].contains(word));
        Some(Argv::new(words.next()?).args(words))
    };
    harmless.split([';', '`', ',']).filter_map(command).collect()
}
