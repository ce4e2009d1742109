//! Runs a plan in a simulated situation.

use hatui_action::action::catalog::plan;
use hatui_action::action::journal::TemporaryChange;
use hatui_action::action::plan::ActionPlan;
use hatui_action::action::{ActionVerdict, Execution, ExecutionOrder};
use hatui_action::forecast::preview::Preview;
use hatui_action::syntax::parse;
use hatui_base::steps::RunTag;
use hatui_base::wire::{Argv, Exit, NodeKey};
use hatui_model::model::{Change, ChangeKind, CibVersion, Placement, SimulatedStatus, Simulation, placements_of};

use super::actions::ActionCase;
use super::faults::Fault;
use crate::support::world::World;

/// The result of running a plan.
#[derive(Debug)]
pub(crate) struct Report {
    pub(crate) verdict: ActionVerdict,
    /// The commands that were run: the number of the step, and the exit.
    pub(crate) ran: Vec<(usize, String)>,
    /// The numbers of the steps that undo a temporary change.
    pub(crate) undo_steps: Vec<usize>,
    /// The temporary changes that stayed in the journal.
    pub(crate) left: Vec<TemporaryChange>,
    /// Whether the constraint of the move still exists.
    pub(crate) lease_exists: bool,
    pub(crate) ran_on_fence_target: bool,
}

fn placement(world: &World) -> Placement {
    let status = world.nodes.values().map(|node| &node.status).next_back().expect("a node");
    placements_of(&status.resources)
}

fn simulation(before: &Placement, world: &World) -> Simulation {
    let resources = world.nodes.values().next_back().expect("a node").status.resources.clone();
    let after = placements_of(&resources);
    let moved = before.iter().filter(|(id, nodes)| after.get(*id) != Some(nodes));
    let change = |id: &hatui_model::model::ResourceId| Change {
        kind: ChangeKind::Move,
        resource: id.clone(),
        from: None,
        to: None,
        roles: None,
        reason: None,
        blocked: false,
    };
    Simulation {
        changes: Some(moved.map(|(id, _)| change(id)).collect()),
        after: Some(SimulatedStatus { members: Vec::new(), resources }),
        ..Simulation::default()
    }
}

/// The preview from the cluster: the final effect of the action.
fn preview(action: &ActionCase, world: &World) -> Preview {
    let mut world = world.clone();
    let several =
        matches!(action.name, "move" | "move-after-one-that-is-over" | "promote" | "restart" | "restart-by-sudo");
    let mut before = placement(&world);
    let mut simulations = Vec::new();
    for effect in action.steps {
        world.apply(&effect.immediate.replace("{until}", "x"));
        world.apply(effect.delayed);
        simulations.push(simulation(&before, &world));
        // Each stage starts from the previous one. Several steps of one change are a single stage.
        if several {
            before = placement(&world);
        }
    }
    let last = simulations.pop();
    let (first, cleared) = if several { (simulations.pop(), last) } else { (last, None) };
    Preview { revision: Some(version(&world)), simulation: first, cleared, ..Preview::default() }
}

pub(crate) fn version(world: &World) -> CibVersion {
    world.nodes.values().map(|node| node.cib).max().expect("a node")
}

/// The expiry time of the temporary constraint, as written in the plan.
fn lease_expiry(plan: &ActionPlan) -> String {
    let commands: Vec<String> = plan.steps.iter().map(|step| step.argv.to_string()).collect();
    let end = commands.iter().find_map(|commands| commands.split("end=\"").nth(1)?.split('"').next());
    end.unwrap_or("never").replace(' ', "_")
}

struct Run<'a> {
    action: &'a ActionCase,
    fault: Fault,
    at: usize,
    world: World,
    execution: Execution,
    until: String,
    ran: Vec<(usize, String)>,
    left: Vec<TemporaryChange>,
    /// The reactions of the services, with their times.
    scheduled: Vec<(u64, String)>,
    cancel_at: Option<u64>,
    resume_at: Option<u64>,
    ran_on_fence_target: bool,
    second: u64,
}

/// Runs an action with a fault at a step (counted from 0).
pub(crate) fn drive(action: &ActionCase, fault: Fault, at: usize) -> Report {
    let mut world = World::named(action.situation);
    if action.name == "restart-by-sudo" {
        world.use_sudo_rules();
    }
    let intent = parse(action.command, world.situation()).unwrap_or_else(|error| panic!("{}: {error}", action.command));
    let plan = plan(&intent, world.situation()).unwrap_or_else(|refusal| panic!("{refusal}"));
    let preview = preview(action, &world);
    let plan = plan.previewed(&preview, world.situation());
    let until = lease_expiry(&plan);
    match fault {
        Fault::ConfigurationMoved => world.bump_epoch(1),
        Fault::NodeMoved => world.apply("nodes = { ha-node-2 = \"unclean\" }"),
        _ => {}
    }
    let (execution, orders) = Execution::begin(plan, &preview, world.situation());
    let mut run = Run {
        action,
        fault,
        at,
        world,
        execution,
        until,
        ran: Vec::new(),
        left: Vec::new(),
        scheduled: Vec::new(),
        cancel_at: None,
        resume_at: None,
        ran_on_fence_target: false,
        second: 0,
    };
    run.apply_orders(orders);
    while run.execution.verdict().is_none() {
        assert!(
            run.second < 3600,
            "{}: {fault:?} at {at}: no end: {:?}",
            action.name,
            run.execution.progress(run.world.now)
        );
        run.tick();
    }
    let Run { execution, ran, left, world, ran_on_fence_target, .. } = run;
    let verdict = execution.verdict().expect("a verdict").clone();
    let locations = world.nodes.values().filter_map(|node| node.locations.as_ref()).flatten();
    let own =
        |id: &str| execution.plan().steps.iter().any(|step| step.leaves.is_some()) && id.starts_with("hatui-move-");
    let foreign = matches!(fault, Fault::LeaseOfAnother | Fault::LeaseOfAnotherLost);
    // The constraint of an earlier move does not count.
    let lease_exists =
        !foreign && locations.into_iter().any(|location| own(&location.id) && !location.is_over(world.now));
    let steps = &execution.plan().steps;
    let undo_steps = (0..steps.len()).filter(|at| steps[*at].releases).collect();
    Report { verdict, ran, undo_steps, left, lease_exists, ran_on_fence_target }
}

impl Run<'_> {
    /// Advances the time by 1 s.
    fn tick(&mut self) {
        self.second += 1;
        // A plan that runs for longer waits for a timeout. It is still polled each second.
        if self.second <= 20 || self.second.is_multiple_of(10) {
            self.world.advance(1);
        } else {
            self.world.idle();
        }
        if self.resume_at == Some(self.second) {
            self.world.resume();
        }
        let (now, later): (Vec<_>, Vec<_>) =
            core::mem::take(&mut self.scheduled).into_iter().partition(|(at, _)| *at <= self.second);
        self.scheduled = later;
        for (_, toml) in now {
            self.world.apply(&toml);
            // The agent has made DRBD Primary before Pacemaker shows the promotion.
            if toml.contains("store-clone") && toml.contains("Promoted ha-node-2") {
                self.world.apply("by = ['ha-node-1']\ndrbd.store = { role = 'Secondary' }");
                self.world.apply("by = ['ha-node-2']\ndrbd.store = { role = 'Primary' }");
            }
        }
        let mut orders = self.execution.poll(self.world.situation());
        if self.cancel_at == Some(self.second) {
            orders.extend(self.execution.cancel(self.world.situation()));
        }
        self.apply_orders(orders);
    }

    fn apply_orders(&mut self, orders: Vec<ExecutionOrder>) {
        for order in orders {
            match order {
                ExecutionOrder::Remember(left) => self.left.push(left),
                ExecutionOrder::Forget(left) => self.left.retain(|it| *it != left),
                ExecutionOrder::Run { tag, argv, changes: false, .. } => self.answer_query(tag, &argv),
                ExecutionOrder::Run { tag, node, argv, .. } => self.run_change(tag, &node, &argv),
            }
        }
    }

    fn answer_query(&mut self, tag: RunTag, argv: &Argv) {
        let command = argv.to_string();
        if command.starts_with("cibadmin") {
            let number = self.ran.iter().map(|(number, _)| number + 1).max().unwrap_or(0);
            if self.fault == Fault::ConfigurationMovesBefore && number == self.at {
                self.world.bump_epoch(1);
            }
            let version = version(&self.world);
            let cib = format!(
                "<cib admin_epoch=\"{}\" epoch=\"{}\" num_updates=\"{}\"/>",
                version.admin_epoch, version.epoch, version.num_updates
            );
            self.send_result(tag, &Exit::Code(0), &cib, "");
        } else if command.starts_with("crmadmin") {
            self.send_result(tag, &Exit::Code(0), "Status of crmd@ha-node-1: S_IDLE (ok)", "");
        } else {
            self.send_result(tag, &Exit::Code(1), "", "");
        }
    }

    fn send_result(&mut self, tag: RunTag, exit: &Exit, stdout: &str, stderr: &str) {
        let orders = self.execution.ran(tag, exit, stdout.as_bytes(), stderr.as_bytes(), self.world.situation());
        self.apply_orders(orders);
    }

    /// Applies the effect of a command.
    fn apply_effect(&mut self, number: usize, follows: bool) {
        let effect = self.action.steps[number];
        let bumps = self.execution.plan().steps[number].bumps;
        let immediate = effect.immediate.replace("{until}", &self.until);
        if bumps > 0 && self.fault != Fault::EpochStays {
            self.world.bump_epoch(bumps);
        }
        self.world.apply(&immediate);
        if follows {
            self.scheduled.push((self.second + 2, effect.delayed.to_owned()));
        }
    }

    fn run_change(&mut self, tag: RunTag, node: &NodeKey, argv: &Argv) {
        // The renewal of a ban is no step.
        if argv.to_string().contains("cibadmin --modify --scope constraints") {
            self.world.bump_epoch(1);
            return self.send_result(tag, &Exit::Code(0), "", "");
        }
        let plan = self.execution.plan();
        let same: Vec<usize> = (0..plan.steps.len()).filter(|at| plan.steps[*at].argv == *argv).collect();
        // Two steps may have the same command: this is the next one, or else the last one again.
        let due = self.ran.last().map_or(0, |(last, exit)| last + usize::from(!exit.starts_with("not started")));
        let number = same.iter().find(|at| **at >= due).or(same.last()).copied().expect("a command that is in no step");
        self.ran_on_fence_target |= plan.not_asked.iter().any(|not| not.as_str() == node.as_str());
        let times = self.ran.iter().filter(|(other, _)| *other == number).count();
        let fault = if number == self.at { self.fault } else { Fault::None };
        let not_started = || Exit::NotStarted("no connection".into());
        let (exit, takes_effect) = match fault {
            Fault::Fails => (Exit::Code(1), false),
            Fault::FailsButWorks => (Exit::Code(1), true),
            Fault::LostButWorks | Fault::LostForAWhile => (Exit::Lost, true),
            Fault::LostWithoutEffect | Fault::LostAndSilent => (Exit::Lost, false),
            Fault::TimesOut => (Exit::TimedOut, false),
            Fault::NotStartedOnce if times == 0 => (not_started(), false),
            Fault::NeverStarted => (not_started(), false),
            Fault::LeaseOfAnother => (Exit::Code(76), false),
            Fault::LeaseOfAnotherLost => (Exit::Lost, false),
            _ => (Exit::Code(0), true),
        };
        self.ran.push((number, exit.to_string()));
        match fault {
            Fault::CancelledWhileRunning => {
                let orders = self.execution.cancel(self.world.situation());
                self.apply_orders(orders);
            }
            Fault::CancelledWhileWaiting => self.cancel_at = Some(self.second + 1),
            Fault::LostAndSilent => self.world.silence(),
            Fault::LostForAWhile => {
                self.apply_effect(number, true);
                self.world.silence();
                self.resume_at = Some(self.second + 30);
            }
            Fault::LeaseOfAnother | Fault::LeaseOfAnotherLost
                if self.execution.plan().steps[number].leaves.is_some() =>
            {
                self.world.bump_epoch(1);
                self.world.apply("locations = [\"hatui-move-web web ha-node-3 INFINITY until=2027-01-15_09:30:00Z\", \"hatui-move-store-clone store-clone ha-node-1 INFINITY until=2027-01-15_09:30:00Z\"]");
            }
            _ => {}
        }
        let no_reaction = matches!(
            fault,
            Fault::NothingFollows | Fault::TargetDies | Fault::StopBlocks | Fault::StartFails | Fault::QuorumLost
        );
        if takes_effect && fault != Fault::LostForAWhile {
            self.apply_effect(number, !no_reaction);
        }
        let followup = match fault {
            Fault::TargetDies => "nodes = { ha-node-2 = \"unclean\" }",
            Fault::StopBlocks => {
                "resources = { \"web/web-ip\" = \"Started ha-node-1 failed blocked\" }\nfailures = [\"web-ip ha-node-1 stop 1 no such address\"]"
            }
            Fault::StartFails => {
                "resources = { \"web/web-ip\" = \"Stopped\" }\nfailures = [\"web-ip ha-node-2 start 1 no such address\"]\nfail_counts = [\"web-ip ha-node-2 INFINITY/INFINITY\"]"
            }
            Fault::QuorumLost => "with_quorum = false\nquorum = { quorate = false, flags = [] }",
            _ => "",
        };
        self.scheduled.push((self.second + 3, followup.to_owned()));
        if fault == Fault::NeverReported {
            return;
        }
        let stderr = if exit == Exit::Code(0) { "" } else { "Could not do it" };
        self.send_result(tag, &exit, "", stderr);
    }
}
